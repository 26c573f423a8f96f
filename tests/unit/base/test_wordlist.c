/*
 * test_wordlist.c: the lists of words that encode numbers, and looking up typed words.
 */
#include "common/text/wordlist.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static unsigned int find(const char *typed)
{
	return wordlist_find(WORDLIST_ENGLISH, typed, strlen(typed));
}

static const char *const *const LISTS[] = {
	WORDLIST_ENGLISH, WORDLIST_GERMAN, WORDLIST_SPANISH, WORDLIST_FRENCH
};
enum { LISTS_LEN = sizeof(LISTS) / sizeof(LISTS[0]) };

static void words_are_sorted_and_differ_in_their_first_four_letters(void **state)
{
	char before[WORDLIST_WORD_MAX + 1], word[WORDLIST_WORD_MAX + 1];

	for (size_t l = 0; l < LISTS_LEN; l++) {
		before[0] = '\0';
		for (size_t i = 0; i < WORDLIST_WORDS; i++) {
			const char *text = LISTS[l][i];

			assert_non_null(text);
			assert_in_range(wordlist_plain(word, text, strlen(text)), 3, WORDLIST_WORD_MAX);
			assert_int_equal(strspn(word, "abcdefghijklmnopqrstuvwxyz"), strlen(word));
			assert_true(strncmp(before, word, 4) < 0);
			memcpy(before, word, sizeof(before));
		}
	}
}

static void words_match_in_full_by_prefix_and_in_capitals(void **state)
{
	for (size_t l = 0; l < LISTS_LEN; l++)
		for (unsigned int i = 0; i < WORDLIST_WORDS; i++) {
			char plain[WORDLIST_WORD_MAX + 1], capitals[WORDLIST_WORD_MAX + 1] = "";
			const char *word = LISTS[l][i];
			size_t len = wordlist_plain(plain, word, strlen(word));

			for (size_t k = 0; k < len; k++)
				capitals[k] = (char)(plain[k] - 'a' + 'A');
			assert_int_equal(wordlist_find(LISTS[l], word, strlen(word)), i);
			assert_int_equal(wordlist_find(LISTS[l], plain, len), i);
			assert_int_equal(wordlist_find(LISTS[l], plain, len < 4 ? len : 4), i);
			assert_int_equal(wordlist_find(LISTS[l], capitals, len), i);
		}
}

/* Both precomposed and combining accents. */
static void accents_do_not_matter(void **state)
{
	static const char *const ways[] = { "\xc3\xa9""cole", "\xc3\x89""COLE", "e\xcc\x81""cole",
	                                    "ecole", "\xc3\xa9""col" };
	unsigned int school = wordlist_find(WORDLIST_FRENCH, "ecole", 5);

	assert_int_not_equal(school, WORDLIST_NONE);
	for (size_t i = 0; i < sizeof(ways) / sizeof(ways[0]); i++)
		assert_int_equal(wordlist_find(WORDLIST_FRENCH, ways[i], strlen(ways[i])), school);
}

static void unlisted_words_are_not_found(void **state)
{
	static const char *const wrong[] = { "", "a", "xyzzy", "anchr", "anchors", "anch0r", "zzzz",
	                                     "harves", "harvested", "aaaa", "\xc3\xa9t\xc3\xa9" };

	assert_int_not_equal(find("anchor"), WORDLIST_NONE);
	assert_int_not_equal(find("harvest"), WORDLIST_NONE);
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++)
		assert_int_equal(find(wrong[i]), WORDLIST_NONE);
}

static void a_poster_shows_the_first_66_bits(void **state)
{
	uint8_t print[32] = { 0 };
	const char *word[WORDLIST_POSTER];

	wordlist_poster(word, print);
	for (size_t i = 0; i < WORDLIST_POSTER; i++)
		assert_ptr_equal(word[i], WORDLIST_ENGLISH[0]);
	print[1] = 0x20;   /* bit 11 of the text: the last of the first word */
	print[8] = 0x40;   /* the last bit that counts */
	wordlist_poster(word, print);
	assert_ptr_equal(word[0], WORDLIST_ENGLISH[1]);
	assert_ptr_equal(word[5], WORDLIST_ENGLISH[1]);
	print[8] = 0x7f;   /* later bits are ignored */
	wordlist_poster(word, print);
	assert_ptr_equal(word[5], WORDLIST_ENGLISH[1]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(words_are_sorted_and_differ_in_their_first_four_letters),
		cmocka_unit_test(words_match_in_full_by_prefix_and_in_capitals),
		cmocka_unit_test(accents_do_not_matter),
		cmocka_unit_test(unlisted_words_are_not_found),
		cmocka_unit_test(a_poster_shows_the_first_66_bits),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
