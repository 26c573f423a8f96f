/*
 * test_roll_cards.c: cards that are changed while the polls are open: each place has its newest
 * key, and as many changes as a manifest allows fit into memory.
 */
#include "common/base/marshal.h"
#include "common/define/roll.h"
#include "crypto/mem.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

#include <malloc.h>
#include <stdlib.h>
#include <string.h>

enum {
	KEY = 32, ENTRY = KEY + 6, VOTERS = 60, CHANGES = 400,
	MOST = 10000,                 /* cards changed for one reason */
	MEMORY = 128 << 20
};

static const char DEFINITION[] =
	"{\"format\": 2, \"title\": {\"en\": \"A\"}, \"languages\": [\"en\"], \"threshold\": 3,"
	" \"trustees\": [\"1.card\", \"2.card\", \"3.card\", \"4.card\"],"
	" \"registrar\": \"registrar.card\", \"officer\": \"officer.card\","
	" \"units\": [{\"id\": \"u\", \"name\": {\"en\": \"U\"}}],"
	" \"styles\": [{\"id\": \"s\", \"unit\": \"u\", \"contests\": [\"c\"]}],"
	" \"contests\": [{\"id\": \"c\", \"type\": \"choose\", \"max\": 1, \"title\": {\"en\": \"C\"},"
	" \"options\": [{\"id\": \"o\", \"name\": {\"en\": \"O\"}}]}]}";

static struct parties people;
static struct manifest *manifest;
static struct roll *rolls[MOST + 1];
static uint8_t keys[MOST + 1][KEY];       /* of the changes, from 1 */
static uint32_t places[MOST + 1];

/* Makes ascending dummy keys, which are never decoded. */
static void key_of(uint8_t key[static KEY], uint32_t number, uint8_t kind)
{
	memset(key, 0, KEY);
	key[0] = (uint8_t)(number >> 16);
	key[1] = (uint8_t)(number >> 8);
	key[2] = (uint8_t)number;
	key[3] = kind;
}

static void begin(uint32_t voters)
{
	uint8_t *entries = calloc(voters, ENTRY);
	struct roll_chunk chunk = { entries, voters * (size_t)ENTRY };

	must(entries != NULL);
	for (uint32_t i = 0; i < voters; i++) {
		key_of(entries + i * (size_t)ENTRY, i, 0);
		entries[i * (size_t)ENTRY + KEY + 3] = 1;   /* the weight */
	}
	must_ok(roll_assemble(&rolls[0], NULL, manifest, &chunk, 1));
	free(entries);
}

static void change(uint32_t i, uint32_t place)
{
	key_of(keys[i], i * 7919 % 65536, 1);
	places[i] = place;
	must_ok(roll_change_card(&rolls[i], rolls[i - 1], place, keys[i], CARD_LOST));
}

/* Frees the rolls newest first, as the election's state does. */
static void end(uint32_t changes)
{
	for (uint32_t i = changes + 1; i > 0; i--)
		roll_free(rolls[i - 1]);
}

/* Compares the roll with a simple model after this many changes. */
static void expect(const struct roll *r, uint32_t changes)
{
	uint32_t newest[VOTERS] = { 0 };
	struct roll_entry entry;
	uint8_t first[KEY];

	for (uint32_t i = 1; i <= changes; i++)
		newest[places[i]] = i;
	for (uint32_t i = 1; i <= changes; i++)
		assert_int_equal(roll_find(r, keys[i]), newest[places[i]] == i ? places[i] : ROLL_NONE);
	for (uint32_t place = 0; place < VOTERS; place++) {
		key_of(first, place, 0);
		assert_int_equal(roll_find(r, first), newest[place] == 0 ? place : ROLL_NONE);
		roll_at(r, place, &entry);
		assert_memory_equal(entry.key, newest[place] == 0 ? first : keys[newest[place]], KEY);
	}
}

static void each_place_has_its_newest_key_and_older_rolls_stay_as_they_were(void **state)
{
	struct prng rng;

	prng_seed(&rng, "cards");
	begin(VOTERS);
	for (uint32_t i = 1; i <= CHANGES; i++)
		change(i, (uint32_t)prng_below(&rng, VOTERS));
	for (uint32_t i = 0; i <= CHANGES; i++)
		expect(rolls[i], i);
	end(CHANGES);
}

static void a_serialised_roll_needs_no_older_one(void **state)
{
	FILE *file = tmpfile();
	struct roll *again;
	struct marshal t;

	assert_non_null(file);
	begin(VOTERS);
	for (uint32_t i = 1; i <= CHANGES; i++)
		change(i, i * 31 % VOTERS);
	marshal_write(&t, file);
	roll_pass(&rolls[CHANGES], manifest, &t);   /* pass: serialise or load */
	assert_int_equal(t.st, ST_OK);
	rewind(file);
	marshal_read(&t, file);
	roll_pass(&again, manifest, &t);
	assert_int_equal(t.st, ST_OK);
	end(CHANGES);
	expect(again, CHANGES);
	roll_free(again);
	(void)fclose(file);
}

static size_t memory(void)
{
	struct mallinfo2 info = mallinfo2();

	return info.uordblks + info.hblkhd;
}

/* All rolls are kept as long as the election. */
static void as_many_cards_as_a_manifest_allows_fit_into_memory(void **state)
{
	size_t before;
	uint32_t i;

	begin(LIMIT_ROLL_CHUNK);
	before = memory();
	for (i = 0; i < MOST && (i % 100 > 0 || memory() - before < MEMORY); i++)
		change(i + 1, i % LIMIT_ROLL_CHUNK);
	assert_int_equal(i, MOST);
	end(i);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_place_has_its_newest_key_and_older_rolls_stay_as_they_were),
		cmocka_unit_test(a_serialised_roll_needs_no_older_one),
		cmocka_unit_test(as_many_cards_as_a_manifest_allows_fit_into_memory),
	};
	int failed;

	must_ok(crypto_init());
	parties_make(&people, 4, 1);
	manifest = parties_manifest(&people, DEFINITION);
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	manifest_free(manifest);
	return failed;
}
