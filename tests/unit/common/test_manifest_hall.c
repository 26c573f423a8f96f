/*
 * test_manifest_hall.c: definitions of format 9, and when one vote follows another
 * (docs/spec/hall.md §1, 5.4). tests/vectors/verify/club.json has the invalid manifests.
 */
#include "common/text/hex.h"
#include "crypto/mem.h"
#include "tests/unit/lib/old_formats.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>

#define HALL "\"hall\": {},"
#define STYLE(id, unit, contest) \
	"{\"id\": \"" id "\", \"unit\": \"" unit "\", \"contests\": [\"" contest "\"]}"
#define BOTH(contest) STYLE("n", "north", contest) "," STYLE("s", "south", contest)
#define RUN_OFF(vote, post) ", \"run_off\": {\"vote\": " vote ", \"posts\": [\"" post "\"]}"

static struct parties people;
static struct refusal why;

static enum status define(struct manifest **m, const char *members, const char *styles,
                          const char *contest)
{
	static const char frame[] =
		"{ %s \"title\": {\"en\": \"%s\"}, \"languages\": [\"en\"], \"threshold\": 3,"
		"\"trustees\": [\"1.card\", \"2.card\", \"3.card\", \"4.card\"],"
		"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\","
		"\"units\": [{\"id\": \"north\", \"name\": {\"en\": \"N\"}},"
		"{\"id\": \"south\", \"name\": {\"en\": \"S\"}, \"merge_into\": \"north\"}],"
		"\"styles\": [%s], \"contests\": [{\"id\": \"%s\", \"title\": {\"en\": \"C\"},"
		"\"type\": \"choose\", \"max\": 1,"
		"\"options\": [{\"id\": \"a\", \"name\": {\"en\": \"A\"}},"
		"{\"id\": \"b\", \"name\": {\"en\": \"B\"}}]}]}";
	struct card_source cards = parties_source(&people);
	char text[2048];
	const int len = snprintf(text, sizeof(text), frame, members, contest, styles, contest);

	assert_in_range(len, 1, sizeof(text) - 1);
	return old_formats_compile(m, &why, text, (size_t)len, &cards);
}

static void a_paper_record_needs_a_hall_and_that_needs_format_9(void **state)
{
	struct manifest *m;

	(void)state;
	assert_int_equal(define(&m, HALL "\"format\": 8,", BOTH("c"), "c"), ST_DEFINITION);
	assert_int_equal(define(&m, "\"paper_record\": true,", BOTH("c"), "c"), ST_DEFINITION);
	assert_string_equal(why.path, "paper_record");
	assert_int_equal(define(&m, HALL "\"paper_record\": true,", BOTH("c"), "c"), ST_OK);
	assert_true(m->hall.has_paper_record);
	manifest_free(m);
	assert_int_equal(define(&m, "\"hall\": {\"officials\": [2]},", BOTH("c"), "c"), ST_OK);
	assert_int_equal(m->format, MANIFEST_FORMAT_10);
	assert_true(manifest_is_witness(m, 1));
	assert_false(manifest_is_witness(m, 2));
	manifest_free(m);
}

struct draft {
	unsigned int number;
	const struct manifest *first, *before;
	const char *run_off, *members, *styles, *contest;
};

static struct manifest *must_define(const struct draft *d)
{
	char first[65], before[65], members[512];
	struct manifest *m;

	hex_encode(first, d->first->election_id, ELECTION_ID_BYTES);
	hex_encode(before, d->before->election_id, ELECTION_ID_BYTES);
	(void)snprintf(members, sizeof(members),
	               "%s \"previous\": {\"number\": %u, \"draft\": 1, \"first\": \"%s\","
	               "\"before\": \"%s\"%s},", d->members, d->number, first, before, d->run_off);
	if (define(&m, members, d->styles, d->contest) != ST_OK)
		fail_msg("%s: %s: %s", members, why.path, why.reason);
	return m;
}

static void judge_third_votes(const struct manifest *const votes[static 2],
                              const struct manifest *other)
{
	const struct manifest *one = votes[0], *two = votes[1];
	const struct {
		struct draft draft;
		enum status st;
		const char *path;
	} cases[] = {
		{ { 3, one, two, RUN_OFF("1", "c"), HALL, STYLE("s", "south", "c"), "c" }, ST_OK, NULL },
		{ { 3, one, two, "", HALL "\"closes\": 30000000,", BOTH("e"), "e" }, ST_OK, NULL },
		{ { 4, one, two, "", HALL, BOTH("c"), "c" }, ST_ELECTION, "previous" },
		{ { 2, one, one, "", HALL, BOTH("c"), "c" }, ST_ELECTION, "previous" },
		{ { 3, other, two, "", HALL, BOTH("c"), "c" }, ST_ELECTION, "previous" },
		{ { 3, one, other, "", HALL, BOTH("c"), "c" }, ST_ELECTION, "previous" },
		{ { 3, one, two, RUN_OFF("2", "c"), HALL, BOTH("c"), "c" }, ST_DEFINITION, "previous" },
		{ { 3, one, two, "", HALL "\"publish_min\": 1,", BOTH("c"), "c" }, ST_DEFINITION,
		  "publish_min" },
		{ { 3, one, two, "", HALL "\"operator\": \"Kim\",", BOTH("c"), "c" }, ST_DEFINITION,
		  "operator" },
		{ { 3, one, two, "", "\"hall\": {\"officials\": [1]},", BOTH("c"), "c" }, ST_DEFINITION,
		  "hall" },
		{ { 3, one, two, "", HALL, STYLE("s", "north", "c"), "c" }, ST_DEFINITION, "styles[0]" },
		{ { 3, one, two, "", HALL, STYLE("x", "north", "c"), "c" }, ST_DEFINITION, "styles[0]" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct manifest *m = must_define(&cases[i].draft);

		assert_int_equal(manifest_follows(m, &why, votes, 2), cases[i].st);
		if (cases[i].path != NULL)
			assert_string_equal(why.path, cases[i].path);
		manifest_free(m);
	}
}

static void a_vote_follows_only_with_the_same_rules(void **state)
{
	struct manifest *one, *two, *other, *again;

	(void)state;
	assert_int_equal(define(&one, HALL, BOTH("c"), "c"), ST_OK);
	assert_int_equal(define(&other, HALL, BOTH("x"), "x"), ST_OK);
	two = must_define(&(struct draft){ 2, one, one, "", HALL, BOTH("d"), "d" });
	assert_int_equal(manifest_follows(other, &why, (const struct manifest *[]){ one }, 1),
	                 ST_ELECTION);
	assert_int_equal(manifest_follows(two, &why, (const struct manifest *[]){ one }, 1), ST_OK);
	judge_third_votes((const struct manifest *[]){ one, two }, other);
	/* The second vote cannot pose as the first of another series. */
	again = must_define(&(struct draft){ 2, two, two, "", HALL, BOTH("d"), "d" });
	assert_int_equal(manifest_follows(again, &why, (const struct manifest *[]){ two }, 1),
	                 ST_ELECTION);
	manifest_free(again);
	manifest_free(one);
	manifest_free(two);
	manifest_free(other);
}

static int make_people(void **state)
{
	(void)state;
	if (crypto_init() != ST_OK)
		return -1;
	parties_make(&people, 4, 1);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_paper_record_needs_a_hall_and_that_needs_format_9),
		cmocka_unit_test(a_vote_follows_only_with_the_same_rules),
	};

	return cmocka_run_group_tests(tests, make_people, NULL);
}
