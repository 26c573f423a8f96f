/*
 * bench_election.c: what the production path costs, ballot by ballot: made as a kiosk makes it,
 * checked from the bytes of the transaction as a node and an observer check it.
 *
 * Prints key=value lines in units of D (unit.h, bench.md).
 */
#include "tests/bench/unit.h"
#include "tests/unit/lib/town.h"

#include "common/base/alloc.h"
#include "common/count/ranking.h"
#include "crypto/group/dlog.h"
#include "tests/unit/lib/must.h"

#include <setjmp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { BALLOTS = 1024, TABLES = 256, OPTIONS = 5, MADE = 64, ALONE = 32, ADDED = 4096, COUNTS = 8,
       TEN = 10 };

#define PARTIES "\"title\": {\"en\": \"Bench\"}, \"languages\": [\"en\"], " \
	"\"suite\": \"ristretto255\", \"threshold\": 2, " \
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\", \"t4.card\"], " \
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", " \
	"\"units\": [{\"id\": \"all\", \"name\": {\"en\": \"All\"}}], " \
	"\"styles\": [{\"id\": \"a\", \"unit\": \"all\", \"contests\": [\"c\"]}]"

static char *definition(char *out, size_t cap, unsigned int options, unsigned int max)
{
	size_t at = (size_t)snprintf(out, cap, "{\"format\": 1, " PARTIES ", \"contests\": [{"
	                             "\"id\": \"c\", \"type\": \"choose\", \"min\": %u, "
	                             "\"max\": %u, "
	                             "\"title\": {\"en\": \"C\"}, \"options\": [",
	                             max == 1 ? 1u : 0u, max);

	for (unsigned int i = 0; i < options; i++)
		at += (size_t)snprintf(out + at, cap - at, "%s{\"id\": \"o%u\", \"name\": "
		                       "{\"en\": \"O%u\"}}", i == 0 ? "" : ", ", i, i);
	(void)snprintf(out + at, cap - at, "]}]}");
	return out;
}

/* Ten names are put in order, and a ballot holds the number of its order. */
static char *definition_of_ten(char *out, size_t cap)
{
	size_t at = (size_t)snprintf(out, cap, "{\"format\": 3, " PARTIES ", \"contests\": [{"
	                             "\"id\": \"c\", \"type\": \"ranked\", \"rule\": \"stv\", "
	                             "\"ranks\": 9, "
	                             "\"title\": {\"en\": \"C\"}, \"options\": [");

	for (unsigned int i = 0; i < TEN; i++)
		at += (size_t)snprintf(out + at, cap - at, "%s{\"id\": \"o%u\", \"name\": "
		                       "{\"en\": \"O%u\"}}", i == 0 ? "" : ", ", i, i);
	(void)snprintf(out + at, cap - at, "]}]}");
	return out;
}

static void open_town(struct town *t, const char *text, uint32_t voters)
{
	town_new(t, 4, text);
	town_ceremony(t, town_everyone(t));
	town_enrol(t, NULL, NULL, voters);
	town_open(t);
}

/* --- ballots ---------------------------------------------------------------------------------- */

struct ballots {
	struct town *t;
	struct town_tx wire[BALLOTS];
	struct tx txs[BALLOTS];
	enum status results[BALLOTS];
	struct verdict verdicts[BALLOTS];
	size_t len;                          /* how many one round checks */
};

/* A kiosk has tables of all bases (booth.c), and `kalpis vote` has one (polls.c). */
static void have_tables(struct town *t, size_t tables)
{
	const struct element y = t->setup->y;

	ballot_setup_free(t->setup);
	must_ok(ballot_setup_new(&t->setup, t->m, &y, tables));
}

/* All at once: encrypt, prove, check, sign. */
static void make_some(void *ctx)
{
	static const uint32_t SELECTIONS[OPTIONS] = { 0, 1, 0, 0, 0 };
	struct ballots *b = ctx;

	for (uint32_t i = 0; i < MADE; i++) {
		struct town_tx tx = town_ballot(b->t, i, 0, SELECTIONS, OPTIONS);

		town_tx_free(&tx);
	}
}

static void make_orders(void *ctx)
{
	static const uint32_t NUMBER = 6235300;
	struct ballots *b = ctx;

	for (uint32_t i = 0; i < MADE; i++) {
		struct town_tx tx = town_ballot(b->t, i, 0, &NUMBER, 1);

		town_tx_free(&tx);
	}
}

/* The same in two halves: before the last choice, and after it. */
struct halves {
	struct town *t;
	struct ballot_room *room[MADE];
};

static void prepare_some(void *ctx)
{
	static const uint8_t SECRET[32];
	struct halves *h = ctx;

	for (uint32_t i = 0; i < MADE; i++) {
		const struct ballot_intent intent = { .credential = &h->t->voter[i],
		                                      .device_secret = SECRET,
		                                      .device_secret_len = sizeof(SECRET) };

		ballot_room_begin(h->room[i], h->t->setup, &intent, &i, sizeof(i));
		while (ballot_room_work(h->room[i], h->t->setup))
			continue;
	}
}

static void finish_some(void *ctx)
{
	static const uint32_t SELECTIONS[OPTIONS] = { 0, 1, 0, 0, 0 };
	static const uint8_t BYTES[32];
	struct halves *h = ctx;

	for (uint32_t i = 0; i < MADE; i++) {
		const struct ballot_intent intent = { .credential = &h->t->voter[i], .blinding = BYTES,
		                                      .device = BYTES, .room = h->room[i] };
		struct ballot_locked *locked;

		must_ok(ballot_lock(&locked, h->t->setup, &intent, SELECTIONS, OPTIONS));
		must_ok(ballot_cast(locked, h->t->setup, &intent));
		ballot_locked_free(locked);
	}
}

static void bench_halves(struct town *t)
{
	struct halves h = { .t = t };

	for (size_t i = 0; i < MADE; i++)
		must_ok(ballot_room_new(&h.room[i], t->setup, BALLOT_ROOM_ALL));
	unit_print("prepare", unit_cost(prepare_some, &h, MADE, 9));
	unit_print("after_last_choice", unit_cost_after(prepare_some, finish_some, &h, MADE, 9));
	for (size_t i = 0; i < MADE; i++)
		ballot_room_free(h.room[i]);
}

static void make_all(struct ballots *b)
{
	static const uint32_t SELECTIONS[OPTIONS] = { 0, 1, 0, 0, 0 };

	for (uint32_t i = 0; i < BALLOTS; i++)
		b->wire[i] = town_ballot(b->t, i, 0, SELECTIONS, OPTIONS);
}

/* As a node does with what has come in, and an observer with a chain: from the bytes. */
static void check_batch(void *ctx)
{
	struct ballots *b = ctx;
	const struct election_params *p = election_params(b->t->e);

	for (size_t i = 0; i < b->len; i++)
		must_ok(tx_decode(&b->txs[i], b->wire[i].wire, b->wire[i].len));
	checker_run(b->t->checker, p, b->txs, b->len, b->results, b->verdicts);
	params_unref(p);
}

static void check_alone(void *ctx)
{
	struct ballots *b = ctx;
	const struct election_params *p = election_params(b->t->e);

	for (size_t i = 0; i < ALONE; i++) {
		must_ok(tx_decode(&b->txs[i], b->wire[i].wire, b->wire[i].len));
		must_ok(election_check(p, &b->txs[i], &b->verdicts[i]));
	}
	params_unref(p);
}

static void need_refused(const struct ballots *b, size_t want)
{
	size_t refused = 0;

	for (size_t i = 0; i < b->len; i++)
		refused += b->results[i] != ST_OK;
	if (refused != want)
		fail_msg("%zu ballots were refused, not %zu", refused, want);
}

static void say_batch(struct ballots *b, const char *name, size_t len, size_t rounds)
{
	b->len = len;
	unit_print(name, unit_cost(check_batch, b, len, rounds));
}

/* One block of all, built and undone: what the rulebook costs when every verdict is there. */
struct built {
	struct ballots *ballots;
	struct chain_candidate candidates[BALLOTS];
	uint8_t body[BLOCK_BODY_BYTES_MAX];
};

static void apply_all(void *ctx)
{
	struct built *x = ctx;
	struct town *t = x->ballots->t;
	struct block_header h = { .version = BLOCK_VERSION, .height = election_height(t->e) + 1,
	                          .time_min = (uint32_t)t->minutes };

	must_ok(chain_build(t->e, x->candidates, BALLOTS, &h, x->body));
	assert_int_equal(h.n_items, BALLOTS);
	must_ok(election_pop(t->e));
}

static void bench_apply(struct ballots *b)
{
	const struct election_params *p = election_params(b->t->e);
	struct built *x = alloc_zero(1, sizeof(*x));
	struct verdict v;

	assert_non_null(x);
	x->ballots = b;
	memcpy(v.params, p->hash, sizeof(v.params));
	for (size_t i = 0; i < BALLOTS; i++) {
		must_ok(chain_tx_id(v.id, b->t->m, &b->txs[i]));
		must_ok(chain_candidate_init(&x->candidates[i], b->t->m, &b->txs[i], &v));
	}
	unit_print("apply", unit_cost(apply_all, x, BALLOTS, 7));
	params_unref(p);
	free(x);
}

static void bench_choose(struct town *t)
{
	struct ballots *b = alloc_zero(1, sizeof(*b));
	char text[4096];
	uint8_t *f;

	assert_non_null(b);
	b->t = t;
	open_town(t, definition(text, sizeof(text), OPTIONS, 1), BALLOTS);
	have_tables(t, 1);
	unit_print("encrypt_prove_sign_one_table", unit_cost(make_some, b, MADE, 9));
	unit_compare("make_ballot", make_some, b, MADE, 31);
	have_tables(t, TABLES);
	make_all(b);
	unit_print_size("choose_1_of_5_bytes", b->wire[0].len);
	unit_print("encrypt_prove_sign", unit_cost(make_some, b, MADE, 9));
	bench_halves(t);
	unit_print("verify_single", unit_cost(check_alone, b, ALONE, 15));
	say_batch(b, "verify_batch_16", 16, 31);
	say_batch(b, "verify_batch_256", 256, 15);
	unit_compare("verify_ballot", check_batch, b, b->len, 15);
	say_batch(b, "verify_batch_1024", BALLOTS, 9);
	need_refused(b, 0);
	/* One false response among all: a byte of one f. */
	f = &b->wire[77].wire[2 + 32 + 320 + 448 - 20];
	*f ^= 1;
	say_batch(b, "verify_batch_1024_one_bad", BALLOTS, 9);
	need_refused(b, 1);
	*f ^= 1;
	check_batch(b);
	bench_apply(b);
	for (size_t i = 0; i < BALLOTS; i++)
		town_tx_free(&b->wire[i]);
	free(b);
}

static void bench_many(struct town *t)
{
	static uint32_t selections[100];
	char text[16384];
	struct town_tx tx;

	selections[3] = selections[50] = 1;
	open_town(t, definition(text, sizeof(text), 100, 5), 4);
	tx = town_ballot(t, 0, 0, selections, 100);
	unit_print_size("at_most_5_of_100_bytes", tx.len);
	town_tx_free(&tx);
}

static void bench_orders(struct town *t)
{
	struct ballots *b = alloc_zero(1, sizeof(*b));
	char text[4096];

	assert_non_null(b);
	b->t = t;
	open_town(t, definition_of_ten(text, sizeof(text)), MADE);
	have_tables(t, TABLES);
	unit_print("encrypt_order_of_10", unit_cost(make_orders, b, MADE, 9));
	free(b);
}

/* All of forty candidates are ranked. */
static char *definition_of_forty(char *out, size_t cap)
{
	size_t at = (size_t)snprintf(out, cap, "{\"format\": 4, " PARTIES ", \"contests\": [{"
	                             "\"id\": \"c\", \"type\": \"ranked\", \"rule\": \"stv\", "
	                             "\"title\": {\"en\": \"C\"}, \"options\": [");

	for (unsigned int i = 0; i < RANKING_OPTIONS_MAX; i++)
		at += (size_t)snprintf(out + at, cap - at, "%s{\"id\": \"o%u\", \"name\": "
		                       "{\"en\": \"O%u\"}}", i == 0 ? "" : ", ", i, i);
	(void)snprintf(out + at, cap - at, "]}]}");
	return out;
}

static void make_wide(void *ctx)
{
	static const uint32_t NUMBERS[RANKING_WIDTH_MAX] = { 1, 2, 3, 4, 5, 6, 7, 8 };
	struct ballots *b = ctx;

	for (uint32_t i = 0; i < ALONE; i++)
		b->wire[i] = town_ballot(b->t, i, 0, NUMBERS, RANKING_WIDTH_MAX);
}

static void bench_wide(struct town *t)
{
	struct ballots *b = alloc_zero(1, sizeof(*b));
	char text[8192];

	assert_non_null(b);
	b->t = t;
	open_town(t, definition_of_forty(text, sizeof(text)), ALONE);
	have_tables(t, TABLES);
	unit_print("encrypt_order_of_40", unit_cost(make_wide, b, ALONE, 1));
	unit_print("verify_order_of_40", unit_cost(check_alone, b, ALONE, 5));
	unit_print_size("order_of_40_bytes", b->wire[0].len);
	for (size_t i = 0; i < ALONE; i++)
		town_tx_free(&b->wire[i]);
	free(b);
}

/* --- the tally -------------------------------------------------------------------------------- */

struct sums {
	struct ciphertext sum, one;
	struct dlog dlog;
	struct dlog_slot *slots;
	size_t slots_len;
	struct element targets[COUNTS];
};

static void add(void *ctx)
{
	struct sums *s = ctx;

	for (int i = 0; i < ADDED; i++)
		ciphertext_add_var(group_ristretto255(), &s->sum, &s->sum, &s->one);
}

static void make_table(void *ctx)
{
	struct sums *s = ctx;

	must_ok(dlog_init(&s->dlog, group_ristretto255(), s->slots, s->slots_len));
}

static void find(void *ctx)
{
	struct sums *s = ctx;
	uint64_t m;

	for (int i = 0; i < COUNTS; i++)
		must_ok(dlog_solve_var(&s->dlog, &m, &s->targets[i], 1000000));
}

static void bench_sums(void)
{
	const struct group *g = group_ristretto255();
	struct sums *s = alloc_zero(1, sizeof(*s));
	struct scalar k;

	assert_non_null(s);
	s->slots_len = dlog_slots(1000000, COUNTS);
	s->slots = alloc_zero(s->slots_len, sizeof(*s->slots));
	assert_non_null(s->slots);
	ciphertext_zero(g, &s->sum);
	group_generator(g, &s->one.a);
	s->one.b = s->one.a;
	for (uint64_t i = 0; i < COUNTS; i++) {
		group_scalar_u64(g, &k, 999000 + i);
		group_mul_base(g, &s->targets[i], &k);
	}
	unit_print("tally_add", unit_cost(add, s, ADDED, 15));
	unit_print_size("discrete_log_table_bytes", s->slots_len * sizeof(*s->slots));
	unit_print("discrete_log_table", unit_cost(make_table, s, 1, 9));
	unit_print("discrete_log", unit_cost(find, s, COUNTS, 15));
	free(s->slots);
	free(s);
}

static void bench(void **state)
{
	struct town *t = alloc_zero(1, sizeof(*t));

	(void)state;
	assert_non_null(t);
	bench_choose(t);
	town_free(t);
	bench_many(t);
	town_free(t);
	bench_orders(t);
	town_free(t);
	bench_wide(t);
	town_free(t);
	bench_sums();
	unit_print_decode();
	free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(bench) };

	unit_init();
	cmocka_set_message_output(CM_OUTPUT_SUBUNIT);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
