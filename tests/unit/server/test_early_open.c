/*
 * test_early_open.c: a node holds an `open` that trustees signed early until the opening time, and
 * discards it if the election has changed (protocol.md 7.6).
 *
 * The clock, the network and the signer are faked with --wrap.
 */
#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/rules/state.h"
#include "tally-server/node/node.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { OPENS = 29000500 };

static struct town *t;
static struct settings settings;
static struct node *n;
static uint64_t now_ms;

uint64_t __wrap_branch_minutes(const struct branch *b);
uint64_t __wrap_branch_minutes(const struct branch *b)
{
	(void)b;
	return t->minutes;
}

uint32_t __wrap_link_broadcast(struct link *l, enum link_lane lane, const void *bytes, size_t len);
uint32_t __wrap_link_broadcast(struct link *l, enum link_lane lane, const void *bytes, size_t len)
{
	(void)l;
	(void)lane;
	(void)bytes;
	(void)len;
	return 0;
}

static void begin(char format)
{
	static char definition[8192];
	char *rest;

	(void)snprintf(definition, sizeof(definition), "%s", ACTS_TOWN);
	*strchr(definition, '2') = format;
	rest = strstr(definition, "\"closes\"");
	memmove(rest + 18, rest, strlen(rest) + 1);
	memcpy(rest, "\"opens\":29000500, ", 18);
	t = acts_town(definition, PHASE_ENROL, 4, 4);
	n = alloc_zero(1, sizeof(*n));
	assert_non_null(n);
	settings.data = scratch_folder();
	n->set = &settings;
	n->manifest = t->m;
	n->election = t->e;
	n->frame = malloc(LIMIT_FRAME_BULK);
	n->asks = alloc_zero(1, sizeof(*n->asks));
	assert_non_null(n->frame);
	assert_non_null(n->asks);
	assert_int_equal(pool_new(&n->pool), ST_OK);
	assert_int_equal(intake_new(&n->intake), ST_OK);
}

static void end(void)
{
	hours_free(n);
	intake_free(n->intake);
	pool_free(n->pool);
	free(n->asks);
	free(n->frame);
	free(n);
	acts_town_free(t);
	scratch_remove();
}

static bool is_file(const char *name)
{
	return file_is_there(scratch_path(name));
}

static bool keep(const struct town_tx *tx)
{
	struct facts f;

	assert_int_equal(facts_of(&f, t->m, tx->wire, tx->len), ST_OK);
	return hours_keep(n, &f, true);   /* holds an early `open` */
}

static void tick(void)
{
	now_ms += 10000;
	hours_look(n, now_ms);   /* periodic check */
}

/* Has the node submitted tx to its own verification queue? */
static bool is_submitted(const struct town_tx *tx)
{
	struct facts f;

	assert_int_equal(facts_of(&f, t->m, tx->wire, tx->len), ST_OK);
	return intake_put(n->intake, INTAKE_OWN, &f) == ST_DUPLICATE;
}

static void it_waits_for_the_opening_time_across_a_restart(void **state)
{
	struct town_tx open;

	begin('3');
	open = town_phase(t, TX_OPEN, 0x3);
	assert_int_equal(town_try(t, &open), ST_EARLY);
	assert_true(keep(&open));
	assert_true(is_file(HOURS_WAITS));   /* the stored `open` */
	t->minutes = OPENS - 1;
	tick();
	assert_int_equal(n->open.len, open.len);
	hours_free(n);                       /* simulates a restart */
	memset(&n->open, 0, sizeof(n->open));
	t->minutes = OPENS;
	tick();
	assert_true(is_submitted(&open));
	town_block_one(t, open);
	tick();
	assert_false(is_file(HOURS_WAITS));
	assert_false(is_file(HOURS_VOID));   /* marks a discarded `open` */
	end();
}

/* A roll that was corrected since has another root. */
static void it_opens_no_other_roll(void **state)
{
	static const uint8_t ROOT[32] = { 1 };
	const struct election_params *p;
	uint8_t body[512];
	struct town_tx open;
	struct writer w;
	size_t len;

	begin('3');
	p = t->e->now.params;
	writer_init(&w, body, sizeof(body));
	tx_begin(&w, TX_OPEN);
	tx_open_body(&w, p->anchor, ROOT, 8, 8, p->y_bytes, p->y_len);
	assert_int_equal(writer_end(&w, &len), ST_OK);
	open = town_cosign(t, body, len, 0x3);
	assert_int_equal(town_try(t, &open), ST_ROLL);   /* refused at once, not at the opening time */
	assert_true(keep(&open));
	tick();
	assert_int_equal(n->open.len, 0);
	assert_false(is_file(HOURS_WAITS));
	assert_true(is_file(HOURS_VOID));
	town_tx_free(&open);
	open = town_phase(t, TX_OPEN, 0x3);
	assert_true(keep(&open));             /* signed again */
	assert_false(is_file(HOURS_VOID));
	town_tx_free(&open);
	end();
}

static void in_format_2_it_is_refused(void **state)
{
	struct town_tx open;

	begin('2');
	open = town_phase(t, TX_OPEN, 0x3);
	assert_int_equal(town_try(t, &open), ST_EARLY);
	assert_false(keep(&open));
	assert_false(is_file(HOURS_WAITS));
	town_tx_free(&open);
	end();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_waits_for_the_opening_time_across_a_restart),
		cmocka_unit_test(it_opens_no_other_roll),
		cmocka_unit_test(in_format_2_it_is_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
