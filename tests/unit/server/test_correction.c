/*
 * test_correction.c: what a changed list of voters means for the roll.
 */
#include "tally-server/officer/register/correction.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/scratch.h"

#include "common/base/file.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

enum { VOTERS = 6 };

static struct town *t;

static const char *put(const char *name, const char *text)
{
	const char *path = scratch_path(name);

	assert_int_equal(file_write(path, text, strlen(text), FILE_REPLACE, FILE_PRIVATE), ST_OK);
	return path;
}

/* The list that enrol would have kept: a line for each voter of the town, in this order. */
static const char *issued(const char *const *lines, uint32_t count)
{
	char text[4096] = "", print[CREDENTIAL_FINGERPRINT_TEXT];
	size_t at = 0;

	for (uint32_t i = 0; i < count; i++) {
		credential_fingerprint_format(print, credential_fingerprint(
			t->m->election_id, t->voter[i].key_bytes, group_element_len(t->m->suite)));
		at += (size_t)snprintf(text + at, sizeof(text) - at, "%s %s\n", print, lines[i]);
	}
	return put("issued.txt", text);
}

static enum status correct(struct correction *c, const char *old, const char *text)
{
	struct voters before, after;
	struct fault fault = { 0 };
	enum status st;

	assert_int_equal(voters_read_issued(&before, t->m, old, &fault), ST_OK);
	assert_int_equal(voters_read(&after, t->m, put("voters.txt", text), NULL, &fault), ST_OK);
	st = correction_make(c, election_roll(t->e), &before, &after, &fault);
	assert_true(st == ST_OK || fault.next[0] != '\0');
	voters_free(&before);
	voters_free(&after);
	return st;
}

/* Is this voter removed from the roll? */
static bool is_struck(const struct correction *c, uint32_t voter)
{
	return c->is_struck[roll_find(election_roll(t->e), t->voter[voter].key_bytes)];
}

static void only_leavers_are_struck_and_only_newcomers_get_a_card(void **state)
{
	static const char *const LINES[VOTERS] = { "n 1 A-1", "n 1 A-2", "n 1 A-3", "s 1 B-1",
	                                           "s 1 B-2", "s 1 B-3" };
	struct correction c;
	const char *old;

	t = acts_town(ACTS_TOWN, PHASE_ENROL, 3, 3);
	old = issued(LINES, VOTERS);
	/* Reordered. A-2 has left, B-1 has moved to the north, and A-4 is new. */
	assert_int_equal(correct(&c, old, "s 1 B-3\ns 1 B-2\nn 1 B-1\nn 1 A-3\nn 1 A-1\nn 1 A-4\n"),
	                 ST_OK);
	assert_int_equal(c.struck, 2);
	assert_int_equal(c.added, 2);
	for (uint32_t i = 0; i < VOTERS; i++)
		assert_int_equal(is_struck(&c, i), i == 1 || i == 3);
	assert_true(c.is_new[2] && c.is_new[5] && !c.is_new[0] && !c.is_new[4]);
	assert_true(c.is_kept[0] && !c.is_kept[1] && !c.is_kept[3]);
	correction_free(&c);
	assert_int_equal(correct(&c, old, "n 1 A-1\nn 1 A-2\nn 1 A-3\ns 1 B-1\ns 1 B-2\ns 1 B-3\n"),
	                 ST_OK);
	assert_int_equal(c.struck + c.added, 0);
	correction_free(&c);
	acts_town_free(t);
}

static void nobody_is_struck_by_a_guess(void **state)
{
	static const char *const LINES[VOTERS] = { "n 1", "n 1", "n 1", "s 1", "s 1", "s 1 B-3" };
	struct correction c;
	const char *old;

	t = acts_town(ACTS_TOWN, PHASE_ENROL, 3, 3);
	old = issued(LINES, VOTERS);
	assert_int_equal(correct(&c, old, "n 1\nn 1\ns 1\ns 1\ns 1 B-3\n"), ST_FORMAT);
	correction_free(&c);
	assert_int_equal(correct(&c, old, "n 1\nn 1\nn 1\nn 1\ns 1 B-3\n"), ST_OK);   /* all of them */
	assert_int_equal(c.struck, 2);
	assert_int_equal(c.added, 1);
	assert_true(is_struck(&c, 3) && is_struck(&c, 4) && !is_struck(&c, 5));
	correction_free(&c);
	acts_town_free(t);
}

static void a_list_of_other_cards_is_refused(void **state)
{
	static const char *const LINES[VOTERS] = { "n 1 1", "n 1 2", "n 1 3", "s 1 4", "s 1 5",
	                                           "s 1 6" };
	static const char LIST[] = "n 1 1\nn 1 2\nn 1 3\ns 1 4\ns 1 5\ns 1 6\n";
	struct credential kept;
	struct correction c;
	const char *old;

	t = acts_town(ACTS_TOWN, PHASE_ENROL, 3, 3);
	assert_int_equal(correct(&c, issued(LINES, VOTERS - 1), LIST), ST_ROLL);   /* one is missing */
	correction_free(&c);
	kept = t->voter[2];
	town_credential(t, &t->voter[2]);
	old = issued(LINES, VOTERS);
	t->voter[2] = kept;
	assert_int_equal(correct(&c, old, LIST), ST_ROLL);   /* one is not on the roll */
	correction_free(&c);
	t->voter[2] = t->voter[1];
	old = issued(LINES, VOTERS);
	t->voter[2] = kept;
	assert_int_equal(correct(&c, old, LIST), ST_ROLL);   /* one is duplicated */
	correction_free(&c);
	assert_int_equal(correct(&c, issued(LINES, VOTERS), LIST), ST_OK);
	correction_free(&c);
	acts_town_free(t);
}

/* Ann has left and Eve has joined, but their cards have no register numbers. */
static void without_numbers_nobody_can_tell_who_has_left(void **state)
{
	static const char *const LINES[VOTERS] = { "n 1", "n 1", "n 1", "s 1", "s 1", "s 1" };
	struct correction c;

	t = acts_town(ACTS_TOWN, PHASE_ENROL, 3, 3);
	assert_int_equal(correct(&c, issued(LINES, VOTERS), "Name;Style\nBen;n\nCy;n\nEve;n\n"
	                         "Di;s\nFay;s\nGus;s\n"), ST_FORMAT);
	correction_free(&c);
	acts_town_free(t);
}

/* Applying the parts in sequence gives the same roll as a single correction. */
static void a_large_correction_is_cut_into_parts(void **state)
{
	const struct group *g;
	uint8_t struck[5][32], added[3 * 64], tx[4096];
	struct draft_change whole = { .struck = struck[0], .struck_count = 5, .added = added,
	                              .added_count = 3 };
	struct roll *at_once, *roll = NULL, *next;
	struct fault fault = { 0 };
	struct proposal p;
	struct writer w;
	size_t parts = 0;

	t = acts_town(ACTS_TOWN, PHASE_ENROL, 3, 3);
	g = t->m->suite;
	writer_init(&w, added, sizeof(added));
	for (uint32_t i = 0; i < 5; i++) {
		struct roll_entry entry;

		roll_at(election_roll(t->e), i, &entry);
		memcpy(struck[i], entry.key, sizeof(struck[i]));
	}
	for (uint32_t i = 0; i < 3; i++) {
		struct credential fresh;

		town_credential(t, &fresh);
		roll_entry_write(&w, g, &(struct roll_entry){ .key = fresh.key_bytes, .weight = 1 });
	}
	roll_sort(g, added, 3);
	assert_int_equal(draft_roll(&p, tx, sizeof(tx), &at_once, election_roll(t->e), &whole, &fault),
	                 ST_OK);
	for (;; parts++) {
		const struct draft_change part = correction_part(g, &whole, parts, 2);

		if (part.struck_count + part.added_count == 0)
			break;
		assert_int_equal(draft_roll(&p, tx, sizeof(tx), &next,
		                            roll == NULL ? election_roll(t->e) : roll, &part, &fault),
		                 ST_OK);
		roll_free(roll);
		roll = next;
	}
	assert_int_equal(parts, 3);
	assert_memory_equal(roll->root, at_once->root, sizeof(roll->root));
	assert_int_equal(correction_part_max(g), LIMIT_ROLL_CHUNK);
	roll_free(roll);
	roll_free(at_once);
	acts_town_free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_leavers_are_struck_and_only_newcomers_get_a_card),
		cmocka_unit_test(nobody_is_struck_by_a_guess),
		cmocka_unit_test(a_list_of_other_cards_is_refused),
		cmocka_unit_test(without_numbers_nobody_can_tell_who_has_left),
		cmocka_unit_test(a_large_correction_is_cut_into_parts),
	};

	return cmocka_run_group_tests(tests, NULL, scratch_end);
}
