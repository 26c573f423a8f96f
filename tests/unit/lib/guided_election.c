/*
 * guided_election.c: the fixture of guided_election.h.
 */
#include "tests/unit/lib/guided_election.h"

#include "common/base/file.h"
#include "common/count/ranking.h"
#include "common/desk/motion.h"
#include "common/rules/state.h"
#include "tally-server/trustee/guided.h"
#include "tests/unit/lib/acts.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

#define OPTION(id) "{\"id\": \"" id "\", \"name\": {\"en\": \"" id "\"}}"
#define DEFINITION(kind) \
	"{\"format\": 5, \"title\": {\"en\": \"Club\"}, \"languages\": [\"en\"], \"threshold\": 3, " \
	"\"publish_min\": 1, \"finish_minutes\": 10, \"registrar\": \"registrar.card\", " \
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\", \"t4.card\"], " \
	"\"officer\": \"officer.card\", \"units\": [" OPTION( \
		"all") "], " \
			   "\"styles\": [{\"id\": \"all\", \"unit\": \"all\", \"contests\": [\"board\"]}], " \
			   "\"contests\": [{\"id\": \"board\", " kind \
			   ", \"title\": {\"en\": \"Board\"}, \"options\": [" OPTION("a") ", " OPTION( \
				   "b") ", " OPTION("c") ", " OPTION("d") ", " OPTION("e") "]}]}"

enum { ROUNDS_MAX = 100 };

static const char RANKED[] = DEFINITION("\"type\": \"ranked\", \"rule\": \"stv\", \"ranks\": 4");
static const char CHOICE[] = DEFINITION("\"type\": \"choose\", \"min\": 1, \"max\": 1");
static const char PEOPLE[] =
	"title\tClub\nofficer\tAnna\t\nserver\tRuth\t\nserver\tTom\t\nserver\tMina\t\nserver\tKarl\t\n"
	"trustee\tRuth\t\ntrustee\tTom\t\ntrustee\tMina\t\ntrustee\tKarl\t\nregistrar\tPiet\t\n"
	"machine\tHall\t\n\n{}";

void guided_refresh(struct guided_election *g)
{
	struct fault fault = { 0 };
	char name[32];
	FILE *f;

	(void)snprintf(name, sizeof(name), "chain-%zu.kalpis", g->town.blocks);
	assert_non_null(f = fopen(scratch_path(name), "wb"));
	town_archive(&g->town, f, g->town.blocks > 1 ? GUIDED_TRUSTEES : 0);
	assert_int_equal(fclose(f), 0);
	assert_int_equal(workspace_take_chain(&g->workspace, scratch_path(name), &fault), ST_OK);
	if (g->workspace.params->phase >= PHASE_ENDED)
		g->workspace.audit.cosigned[COSIGNED_END - 1] = (trustee_set)((1U << g->cosigners) - 1);
}

struct guided_election *guided_new(bool is_ranked, unsigned int cosigners)
{
	struct guided_election *g = aligned_alloc(64, (sizeof(*g) + 63) / 64 * 64);
	struct fault fault = { 0 };
	struct refusal why = { "", "", 0 };
	struct workspace *d;

	assert_non_null(g);
	memset(g, 0, sizeof(*g));
	d = &g->workspace;
	g->cosigners = cosigners;
	town_new(&g->town, GUIDED_TRUSTEES, is_ranked ? RANKED : CHOICE);
	for (size_t i = 0; i < GUIDED_TRUSTEES; i++) {
		keyfile_generate(&g->key[i], KEYFILE_TRUSTEE, g->town.m->suite);
		memcpy(g->key[i].sign_seed, g->town.trustee[i].bytes, SIGN_SEED_BYTES);
		g->key[i].enc = g->town.self[i].key;
	}
	assert_int_equal(workspace_begin(d, transport_usb(scratch_folder()), scratch_path("home"),
	                                 PEOPLE, sizeof(PEOPLE) - 1, &fault),
	                 ST_OK);
	assert_int_equal(manifest_load(&d->manifest, &why, g->town.m->bytes, g->town.m->len), ST_OK);
	d->transport.is_network = true;
	guided_refresh(g);
	return g;
}

void guided_free(struct guided_election *g)
{
	workspace_close(&g->workspace);
	town_free(&g->town);
	free(g);
	scratch_remove();
}

struct keyring *guided_user(struct guided_election *g, unsigned int trustee, bool is_spare_key)
{
	struct fault fault = { 0 };
	char name[32];

	g->ring = (struct keyring){ .workspace = &g->workspace,
		                        .key = &g->key[trustee - 1],
		                        .is_open = true };
	g->workspace.me = *people_find(&g->workspace.people, PERSON_TRUSTEE, trustee);
	(void)snprintf(name, sizeof(name), "%s-%u.key", is_spare_key ? "spare" : "first", trustee);
	(void)snprintf(g->ring.path, sizeof(g->ring.path), "%s", scratch_path(name));
	(void)snprintf(name, sizeof(name), "spare-%u.key.from-spare", trustee);
	assert_int_equal(file_write(scratch_path(name), "", 0, FILE_REPLACE, FILE_PRIVATE), ST_OK);
	opt.key = g->ring.path;
	assert_int_equal(bind_election(g->town.m->election_id, &fault), ST_OK);
	return &g->ring;
}

static void ignore_progress(size_t i, size_t of)
{
	(void)i;
	(void)of;
}

static enum status quiet_ceremony(struct keyring *ring, struct fault *fault)
{
	FILE *terminal = stdout;
	enum status st;

	assert_non_null(stdout = fopen("/dev/null", "w"));
	st = guided_ceremony(ring, fault);
	assert_int_equal(fclose(stdout), 0);
	stdout = terminal;
	return st;
}

enum status guided_step(struct guided_election *g)
{
	struct workspace *d = &g->workspace;
	struct fault fault = { 0 };
	struct visit key;
	struct step step;
	enum status st;

	if (d->due.act <= DUE_CONFIRM || turn_awaits_list(d, &d->me))
		return quiet_ceremony(&g->ring, &fault);
	assert_int_equal(guided_key(&g->ring, &key, &fault), ST_OK);
	if ((st = step_prepare(&step, d, guided_conditions(&g->ring), &fault)) == ST_OK)
		st = step_take(&step, d, &key, ignore_progress, &fault);
	step_free(&step);
	return st;
}

static bool submit_transactions(struct guided_election *g)
{
	const size_t before = g->town.blocks;
	const struct file_set *files = &g->workspace.files;

	for (const struct held_file *s = files->items; s < files->items + files->count; s++) {
		const struct town_tx tx = { (uint8_t *)(uintptr_t)s->is.bytes, s->is.len };

		if (!s->is_gone && s->is.kind == WORKFLOW_FILE_TX && town_try(&g->town, &tx) == ST_OK)
			town_block_one(&g->town, town_tx_copy(&tx));
	}
	return g->town.blocks > before;
}

static bool submit_approvals(struct guided_election *g)
{
	static const unsigned int SIGNERS[] = { 1, 2, 3, 0 };
	const struct workspace *d = &g->workspace;
	struct approval_file a;

	if (d->due.not_before > g->town.minutes)
		return false;
	for (const struct held_file *s = d->files.items; s < d->files.items + d->files.count; s++)
		if (!s->is_gone && approval_file_read(&a, &s->is) == ST_OK &&
		    motion_approvals_needed(d, &a.proposal) == 0) {
			town_block_one(&g->town, acts_sign(&g->town, &a.proposal, SIGNERS));
			return true;
		}
	return false;
}

/* Half of the voters rank only one candidate, and the others only a second, so that they tie. */
static void vote(struct town *t, bool is_ranked)
{
	const uint32_t first[] = { 1, 0, 0, 0, 0 };
	const uint32_t second = ranking_number(&(struct ranking){ 1, { 1 } }, 5, 4);
	struct town_tx ballots[GUIDED_VOTERS];

	assert_int_equal(ballot_setup_new(&t->setup, t->m, &t->e->now.keys->y, 4), ST_OK);
	for (uint32_t i = 0; i < GUIDED_VOTERS; i++)
		ballots[i] = town_ballot(t, i, 0, is_ranked && i % 2 == 1 ? &second : first,
		                         is_ranked ? 1 : 5);
	town_block(t, ballots, GUIDED_VOTERS);
}

bool guided_advance(struct guided_election *g)
{
	struct town *t = &g->town;
	const enum due_act act = g->workspace.due.act;

	if (submit_transactions(g) || submit_approvals(g))
		;
	else if (act == DUE_ENROL)
		town_enrol(t, NULL, NULL, GUIDED_VOTERS);
	else if (act == DUE_CLOSE && t->setup == NULL)
		vote(t, t->m->contests[0].type == CONTEST_RANKED);
	else if (act == DUE_RESULT)
		town_block_one(t, town_result(t, 0));
	else
		return false;
	guided_refresh(g);
	return true;
}

void guided_run_until(struct guided_election *g, enum due_act act)
{
	for (unsigned int round = 0; round < ROUNDS_MAX && g->workspace.due.act != act; round++) {
		if (guided_advance(g))
			continue;
		if (g->workspace.due.not_before > g->town.minutes)
			g->town.minutes = g->workspace.due.not_before;
		for (unsigned int i = 1; i <= GUIDED_TRUSTEES; i++)
			if (turn_awaits_step(&g->workspace, &guided_user(g, i, false)->workspace->me))
				assert_int_equal(guided_step(g), ST_OK);
	}
	assert_int_equal(g->workspace.due.act, act);
}
