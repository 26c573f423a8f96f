/*
 * test_booth_start.c: a kiosk that reads a long chain verifies every ballot, shows its progress,
 * and seldom rewrites its cache.
 */
#include "common/audit/cache.h"
#include "common/belenios/crew.h"
#include "common/rules/replay.h"
#include "tests/unit/lib/booths.h"
#include "tests/unit/lib/precinct.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/booth/booth_impl.h"

#include <stdlib.h>
#include <string.h>

enum { BALLOTS = 3 * 128 + 1, SCALAR_BYTES = 32 };

static const uint32_t MAYOR[4] = { 0, 1, 0, 0 };
static struct booths b;
static unsigned int caches_saved, verdicts_cached;

__typeof__(cache_save) __real_cache_save, __wrap_cache_save;
__typeof__(verdict_cache_put_read) __real_verdict_cache_put_read, __wrap_verdict_cache_put_read;
__typeof__(crew_threads) __wrap_crew_threads;

void __wrap_cache_save(struct cache *m)
{
	caches_saved++;
	__real_cache_save(m);
}

void __wrap_verdict_cache_put_read(struct verdict_cache *c, const struct verdict *v,
                                   struct choices *read)
{
	verdicts_cached++;
	__real_verdict_cache_put_read(c, v, read);
}

size_t __wrap_crew_threads(uint64_t wanted)
{
	return CREW_THREADS_MAX;
}

static void write_block(struct writer *w, const struct town_block *k)
{
	writer_u32(w, BLOCK_HEADER_BYTES + k->header.body_len);
	block_header_write(w, &k->header);
	writer_bytes(w, k->body, k->header.body_len);
}

/* Replays the town's chain, with this in place of its last block. */
static enum status replay_with(const struct town *t, const struct town_block *last,
                               struct chain_fault *fault)
{
	const size_t len = 4 + BLOCK_HEADER_BYTES + last->header.body_len;
	uint8_t *stretch = malloc(len);
	struct replay *r;
	struct reader at;
	struct writer w;
	enum status st;

	assert_non_null(stretch);
	assert_int_equal(replay_new(&r, t->m), ST_OK);
	for (const struct town_block *k = t->block + 1; k < t->block + t->blocks - 1; k++)
		assert_int_equal(replay_accept(r, &k->header, k->body, k->header.body_len, fault), ST_OK);
	writer_init(&w, stretch, len);
	write_block(&w, last);
	reader_init(&at, stretch, len);
	replay_ahead(r, &at);
	st = replay_accept(r, &last->header, last->body, last->header.body_len, fault);
	replay_free(r);
	free(stretch);
	return st;
}

static void a_false_signature_is_found_on_each_of_three_threads(void **state)
{
	static char definition[PRECINCT_DEFINITION_BYTES];
	static struct town t;
	static struct town_tx ballots[BALLOTS];
	static uint32_t weights[BALLOTS];
	static uint16_t styles[BALLOTS];
	struct chain_fault fault;
	struct town_block last;

	for (size_t i = 0; i < BALLOTS; i++)
		styles[i] = (uint16_t)(weights[i] = 1);
	precinct_definition(definition, "never", 3);
	town_new(&t, 4, definition);
	town_ceremony(&t, town_everyone(&t));
	town_enrol(&t, styles, weights, BALLOTS);
	town_open(&t);
	for (uint32_t i = 0; i < BALLOTS; i++)
		ballots[i] = town_ballot(&t, i, 1, MAYOR, 4);
	town_block(&t, ballots, BALLOTS);
	last = t.block[t.blocks - 1];
	assert_int_equal(replay_with(&t, &last, &fault), ST_OK);
	for (size_t item = 0; item < BALLOTS; item += BALLOTS / 2) {
		uint8_t *response = last.body + (item + 1) * last.header.body_len / BALLOTS - SCALAR_BYTES;

		*response ^= 1;
		block_body_hash(last.header.body_hash, last.body, last.header.body_len);
		assert_int_equal(replay_with(&t, &last, &fault), ST_SIGNATURE);
		assert_int_equal(fault.item, item);
		*response ^= 1;
	}
	town_free(&t);
}

/* Verdicts on later ballots would be useless if that transaction changed the parameters. */
static void looking_ahead_stops_at_a_transaction_that_has_its_own_block(void **state)
{
	static uint8_t stretch[1 << 16];
	const struct town_block *open;
	struct chain_fault fault;
	struct replay *r;
	struct reader at;
	struct writer w;

	booths_make(&b, "ahead", "never", 3);
	open = &b.town.block[b.town.blocks - 1];
	assert_int_equal(replay_new(&r, b.town.m), ST_OK);
	for (const struct town_block *k = b.town.block + 1; k <= open; k++)
		assert_int_equal(replay_accept(r, &k->header, k->body, k->header.body_len, &fault), ST_OK);
	writer_init(&w, stretch, sizeof(stretch));
	for (uint32_t v = 1; v < 10; v += 2) {
		if (v == 7)
			write_block(&w, open);
		town_block_one(&b.town, town_ballot(&b.town, v, 1, MAYOR, 4));
		write_block(&w, &b.town.block[b.town.blocks - 1]);
	}
	reader_init(&at, stretch, w.pos);
	verdicts_cached = 0;
	replay_ahead(r, &at);
	assert_int_equal(verdicts_cached, 3);
	replay_free(r);
	booths_free(&b);
}

static void a_long_start_shows_its_progress_and_seldom_writes_the_cache(void **state)
{
	static char folder[LIMIT_PATH_BYTES];
	uint32_t percent = 0, steps = 0;
	struct fault fault = { 0 };

	(void)snprintf(folder, sizeof(folder), "%s", scratch_path("cache"));
	booths_make(&b, "long", "never", 3);
	for (uint32_t v = 1; v < 57; v += 2)
		town_block_one(&b.town, town_ballot(&b.town, v, 1, MAYOR, 4));
	while (b.town.blocks < 150)
		town_block(&b.town, NULL, 0);
	b.memory = (struct chainview_memory){ .folder = folder, .least_behind = 8000 };
	b.port.answer_blocks = 4;
	assert_int_equal(booths_start(&b, &fault), ST_OK);
	b.booth->c.session.has_start = true;   /* as on the full screen */
	booths_run(&b, 1900);
	assert_int_equal(booths_session(&b)->loaded_percent, 0);
	for (int i = 0; i < 1000 && booths_session(&b)->service == SERVICE_STARTING; i++) {
		assert_in_range(booths_session(&b)->loaded_percent, percent, 95);
		steps += booths_session(&b)->loaded_percent > percent;
		percent = booths_session(&b)->loaded_percent;
		booths_run(&b, 50);
	}
	assert_int_equal(booths_session(&b)->service, SERVICE_READY);
	assert_int_equal(booths_session(&b)->loaded_percent, 0);
	assert_in_range(steps, 10, 19);
	assert_in_range(caches_saved, 2, 6);   /* an interrupted start could resume */
	caches_saved = 0;

	/* The chain is now as large as 32 to 64 ballots, so every second one is worth a new cache. */
	for (uint32_t v = 57; v < 64; v += 2) {
		town_block_one(&b.town, town_ballot(&b.town, v, 1, MAYOR, 4));
		booths_run(&b, 3000);
	}
	assert_int_equal(caches_saved, 2);
	booths_free(&b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_false_signature_is_found_on_each_of_three_threads),
		cmocka_unit_test(looking_ahead_stops_at_a_transaction_that_has_its_own_block),
		cmocka_unit_test(a_long_start_shows_its_progress_and_seldom_writes_the_cache),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
