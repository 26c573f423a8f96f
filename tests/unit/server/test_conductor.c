/*
 * test_conductor.c: one process conducts two elections side by side, with real nodes, trustees and
 * kiosks, while its current directory is one that has been deleted.
 */
#include "tests/unit/lib/test.h"

#include "common/audit/result.h"
#include "common/base/clock.h"
#include "common/base/sibling.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/conductor/officials.h"
#include "tally-server/hosted/election/conductor/proposals.h"
#include "tally-server/officer/cards/card_files.h"
#include "tests/unit/lib/cheap_seal.h"
#include "tests/unit/lib/scratch.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { ELECTIONS = 2, VOTERS = 5, PATIENCE_MS = 300000, PAUSE_US = 50000 };

static struct dir programs;
static struct conductor conductors[ELECTIONS];

enum status __wrap_sibling_path(char out[static LIMIT_PATH_BYTES], const char *name);
enum status __wrap_sibling_path(char out[static LIMIT_PATH_BYTES], const char *name)
{
	return file_join(out, LIMIT_PATH_BYTES, programs.path, name);
}

static void succeed(enum status st, const struct fault *fault)
{
	if (st != ST_OK)
		fail_msg("%s: %s", status_name(st), fault->what);
}

static enum status list_voters(void *ctx, struct fault *fault)
{
	const struct conductor *c = ctx;

	return dir_put(&c->dir.work, fault, LAYOUT_VOTERS,
	               "all 1 1\nall 1 2\nall 1 3\nall 1 4\nall 1 5\n");
}

static enum status admit_kiosk(void *ctx, struct fault *fault)
{
	const struct conductor *c = ctx;
	const struct dir *work = &c->dir.work;

	if (!dir_has(work, "kiosk/kiosk.pub"))
		succeed(program_run(work,
		                    ARGV("voter-client", "keygen", "--out", "kiosk", "--passphrase-file",
		                         LAYOUT_PASSPHRASE),
		                    fault),
		        fault);
	succeed(dir_put(work, fault, "kiosk.ini", "[kiosk]\nnumber = 0\nmanifest = manifest.json\n"
	                "fingerprint = %s\nkey = kiosk/kiosk.key\npassphrase_file = pass\n"
	                "spool = spool\nreceipts = receipts\nslips = slips\ncard = none\n",
	                c->fingerprint), fault);
	return officials_admit(c, 0, "kiosk/kiosk.pub", "Hall", "kiosk.tx", fault);
}

static void write_definition(const struct conductor *c)
{
	struct fault fault = { 0 };
	struct draft d;   /* a text built in memory */

	succeed(draft_open(&d, &fault), &fault);
	(void)fprintf(d.f, "{\"format\": 4, \"title\": {\"en\": \"Board\"}, \"languages\": [\"en\"], "
	              "\"threshold\": %u, \"trustees\": [", c->threshold);
	for (unsigned int i = 0; i < c->trustees; i++)
		(void)fprintf(d.f, "%s\"%s\"", i > 0 ? ", " : "", layout_name(TRUSTEE_CARD, i).text);
	(void)fputs("], \"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	            "\"publish_min\": 5, \"finish_minutes\": 0, "
	            "\"units\": [{\"id\": \"all\", \"name\": {\"en\": \"All\"}}], "
	            "\"styles\": [{\"id\": \"all\", \"unit\": \"all\", \"contests\": [\"chair\"]}], "
	            "\"contests\": [{\"id\": \"chair\", \"type\": \"choose\", \"min\": 1, \"max\": 1, "
	            "\"blank\": false, \"title\": {\"en\": \"Chair\"}, \"options\": ["
	            "{\"id\": \"a\", \"name\": {\"en\": \"Ada\"}}, "
	            "{\"id\": \"b\", \"name\": {\"en\": \"Ben\"}}]}]}", d.f);
	succeed(draft_save(&d, &c->dir.work, LAYOUT_DEFINITION, FILE_PRIVATE, &fault), &fault);
}

static void set_up(struct conductor *c, const char *name, unsigned int trustees,
                   unsigned int threshold)
{
	static const struct conductor_hooks HOOKS = { list_voters, admit_kiosk, NULL };
	struct fault fault = { 0 };
	struct passphrase p;
	struct dir home;

	*c = (struct conductor){
		.trustees = trustees, .threshold = threshold, .hooks = &HOOKS, .ctx = c,
		.node_host = "127.0.0.1", .officer = "Officer", .registrar = "Registrar",
		.minutes_reason = "Test",
	};
	assert_int_equal(file_make_folder(scratch_path(name), FILE_PRIVATE), ST_OK);
	succeed(dir_open(&home, scratch_path(name), &fault), &fault);
	layout_online(&c->dir, &home);
	succeed(dir_make(&c->dir.work, &fault, ".", FILE_PRIVATE), &fault);
	for (unsigned int i = 0; i < trustees; i++) {
		(void)snprintf(c->trustee[i].name, sizeof(c->trustee[i].name), "Trustee %u", i + 1);
		(void)snprintf(c->trustee[i].key, sizeof(c->trustee[i].key), "key-%u", i);
	}
	passphrase_make_key(&p);
	succeed(dir_write(&c->dir.work, &fault, LAYOUT_PASSPHRASE, p.text, p.len, FILE_PRIVATE),
	        &fault);
	write_definition(c);
}

/* Steps the first `count` elections in turn, until each is in this phase. */
static void reach(size_t count, enum election_phase phase)
{
	const uint64_t begun = clock_mono_ms();
	struct fault fault = { 0 };

	for (size_t arrived = 0; arrived < count; (void)usleep(PAUSE_US)) {
		if (clock_mono_ms() - begun > PATIENCE_MS)
			fail_msg("%s is not reached: %s", election_phase_name(phase), fault.what);
		arrived = 0;
		for (size_t i = 0; i < count; i++) {
			const enum status st = conductor_is_in(&conductors[i], phase) ? ST_OK :
			                       conductor_step(&conductors[i], &fault);

			succeed(st == ST_AGAIN ? ST_OK : st, &fault);
			arrived += conductor_is_in(&conductors[i], phase);
		}
	}
}

static void vote(const struct conductor *c, size_t for_first)
{
	const struct dir *work = &c->dir.work;
	struct card_files cards = { 0 };
	struct fault fault = { 0 };

	succeed(card_files_read(&cards, c->chain.manifest, dir_path(work, LAYOUT_ROLL).text, &fault),
	        &fault);
	assert_int_equal(cards.count, VOTERS);
	for (size_t i = 0; i < cards.count; i++) {
		succeed(dir_put(work, &fault, "typed", "%s\n%d\nnext\nlock\ncast\n", cards.list[i].code,
		                i < for_first ? 1 : 2), &fault);
		assert_int_equal(program_show(work, "typed", ARGV("voter-client", "serve", "--config",
		                                                  "kiosk.ini", "--once", "--plain")), 0);
	}
	card_files_free(&cards);
}

static void request(enum tx_type type)
{
	struct fault fault = { 0 };

	for (size_t i = 0; i < ELECTIONS; i++) {
		succeed(conductor_refresh(&conductors[i], &fault), &fault);
		succeed(proposal_request(&conductors[i], &(struct proposal_request){ .type = type },
		                         &fault), &fault);
	}
}

static void assert_counts(const struct conductor *c, uint64_t first, uint64_t second)
{
	struct result *r;

	assert_int_equal(result_new(&r, c->chain.election, false), ST_OK);
	assert_int_equal(r->contests[0].view[0].counts[0], first);
	assert_int_equal(r->contests[0].view[0].counts[1], second);
	result_free(r);
}

static void one_process_conducts_two_elections(void **state)
{
	struct conductor *small = &conductors[0], *large = &conductors[1];
	struct fault fault = { 0 };

	set_up(small, "small", 3, 2);
	set_up(large, "large", 5, 3);
	/* As on a server, the ports are assigned. Ranges chosen separately could overlap. */
	small->first_port = nodes_choose_ports(small->trustees + large->trustees, 0);
	large->first_port = small->first_port + small->trustees * NODE_PORTS;
	reach(ELECTIONS, PHASE_OPEN);
	assert_int_equal(large->chain.manifest->trustees_len, 5);
	assert_int_equal(large->chain.manifest->threshold, 3);
	vote(small, 4);
	vote(large, 2);

	/* Nothing that matters is only in memory. */
	conductor_stop(small);
	reach(1, PHASE_OPEN);

	/* With three of five trustees paused, the threshold is not met. */
	request(TX_CLOSE);
	large->trustee[0].is_paused = large->trustee[2].is_paused = large->trustee[3].is_paused = true;
	for (int i = 0; i < 2; i++)
		succeed(conductor_step(large, &fault), &fault);
	assert_true(conductor_is_in(large, PHASE_OPEN));
	assert_int_equal(conductor_task(large, 3), TASK_APPROVE);
	large->trustee[3].is_paused = false;

	reach(ELECTIONS, PHASE_CLOSED);
	for (size_t i = 0; i < ELECTIONS; i++)
		succeed(program_run(&conductors[i].dir.work,
		                    ARGV("voter-client", "close", "--config", "kiosk.ini"), &fault),
		        &fault);
	request(TX_END);
	reach(ELECTIONS, PHASE_FINAL);
	assert_counts(small, 4, 1);
	assert_counts(large, 2, 3);
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(one_process_conducts_two_elections) };
	const char *build = getenv("BUILD");
	struct fault fault;
	int failed;

	if (crypto_init() != ST_OK || dir_open(&programs, build ? build : "build", &fault) != ST_OK ||
	    file_make_folder(scratch_path("gone"), FILE_PRIVATE) != ST_OK ||
	    chdir(scratch_path("gone")) != 0 || rmdir(scratch_path("gone")) != 0)
		return 1;
	programs = dir_child(&programs, "cheap");   /* built with a low Argon2id cost */
	cheap_seal();   /* low Argon2id cost, to unlock keys quickly */
	program_end_with_parent(SIGKILL);
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	for (size_t i = 0; i < ELECTIONS; i++)
		conductor_stop(&conductors[i]);
	scratch_remove();
	return failed;
}
