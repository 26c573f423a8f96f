/*
 * test_further_review.c: what a further signing shows, and which vote the organiser's words serve.
 */
#include "common/desk/kept_words.h"
#include "common/desk/review/pages.h"
#include "common/prompt/pager.h"
#include "tests/unit/lib/acts.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct town *make(const char *more)
{
	char definition[4096];

	(void)snprintf(definition, sizeof(definition), "{%s%s", more, &ACTS_TOWN[1]);
	return acts_town(definition, PHASE_ENROL, 4, 4);
}

static bool review_has(const struct town *next, const struct town *last, const char *text)
{
	char *said;
	bool has_text;

	assert_true(pager_capture());
	pages_further_vote(next->m, last->m);
	said = pager_take();
	assert_non_null(said);
	has_text = strstr(said, text) != NULL;
	free(said);
	return has_text;
}

static void only_the_rules_that_differ_are_shown(void **state)
{
	struct town *usual = make(""), *weighted = make("\"weights_reveal\": \"accepted\", ");

	assert_true(review_has(usual, usual, "rules are those of the last vote"));
	assert_true(review_has(usual, usual, "Mayor"));
	assert_false(review_has(usual, usual, "Counting"));

	assert_true(review_has(weighted, usual, "new since the last vote:\n  Weights"));
	assert_false(review_has(weighted, usual, "rules are those of the last vote"));
	assert_false(review_has(weighted, usual, "Counting"));

	assert_true(review_has(usual, weighted, "no longer apply:\n  Weights"));
	assert_false(review_has(usual, weighted, "rules are those of the last vote"));
	acts_town_free(usual);
	acts_town_free(weighted);
}

static void kept_words_serve_one_draft_until_its_polls_open(void **state)
{
	struct town *sent = make(""), *other = make("\"weights_reveal\": \"accepted\", ");
	const struct proposal draft = kept_words_draft(sent->m), changed = kept_words_draft(other->m);

	kept_words_set_two_roles(true);
	kept_words_put(&(struct passphrase){ .len = 1 }, KEPT_FOR_DRAFT, &draft);
	assert_true(kept_words_are_for(KEPT_FOR_DRAFT, &draft));
	assert_false(kept_words_are_for(KEPT_FOR_DRAFT, &changed));
	assert_false(kept_words_are_for(KEPT_FOR_REQUEST, &draft));
	assert_false(kept_words_are_for(KEPT_FOR_SET_UP, NULL));
	kept_words_end_set_up(other->m);
	assert_true(kept_words_are_for(KEPT_FOR_DRAFT, &draft));
	kept_words_end_set_up(sent->m);
	assert_false(kept_words_are_for(KEPT_FOR_DRAFT, &draft));
	acts_town_free(sent);
	acts_town_free(other);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_rules_that_differ_are_shown),
		cmocka_unit_test(kept_words_serve_one_draft_until_its_polls_open),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
