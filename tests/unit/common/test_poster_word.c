/*
 * test_poster_word.c: a trustee types a missing word of the fingerprint on the poster. A wrong word
 * is refused, but a typing error raises no alarm.
 */
#include "common/base/file.h"
#include "common/desk/review/pages.h"
#include "common/text/wordlist.h"
#include "tests/unit/lib/town_case.h"
#include "tests/unit/lib/test.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

/* Runs the dialogue. %s in `typed` stands for all six words, since any of them may be asked for. */
static enum status run_dialogue(const char *typed)
{
	const char *word[WORDLIST_POSTER], *path = scratch_path("typed");
	char six[128] = "", text[512];

	wordlist_poster(word, t->m->election_id);
	for (unsigned int i = 0; i < WORDLIST_POSTER; i++)
		(void)snprintf(six + strlen(six), sizeof(six) - strlen(six), "%s%s", i > 0 ? ", " : "",
		               word[i]);
	(void)snprintf(text, sizeof(text), typed, six);
	assert_int_equal(file_write(path, text, strlen(text), FILE_REPLACE, FILE_PUBLIC), ST_OK);
	assert_non_null(freopen(path, "r", stdin));
	return pages_poster(t->m);
}

static void typing_all_six_words_is_accepted(void **state)
{
	assert_int_equal(run_dialogue("%s.\n"), ST_OK);
}

static void a_typo_raises_no_alarm(void **state)
{
	assert_int_equal(run_dialogue("zzz\nqqq www\nzzz\n%s\n"), ST_OK);
}

static void another_poster_is_refused(void **state)
{
	const char *word[WORDLIST_POSTER];
	unsigned int other = 0;
	char typed[64];

	wordlist_poster(word, t->m->election_id);
	for (unsigned int i = 0; i < WORDLIST_POSTER; i++)
		if (strcmp(WORDLIST_ENGLISH[other], word[i]) == 0) {
			other++;
			i = UINT_MAX;   /* restart the loop */
		}
	(void)snprintf(typed, sizeof(typed), "%s\n%s\n%%s\n", WORDLIST_ENGLISH[other],
	               WORDLIST_ENGLISH[other]);
	assert_int_equal(run_dialogue(typed), ST_ELECTION);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(typing_all_six_words_is_accepted),
		cmocka_unit_test(a_typo_raises_no_alarm),
		cmocka_unit_test(another_poster_is_refused),
	};

	return cmocka_run_group_tests(tests, start, finish);
}
