/*
 * test_secret.c: five secret words give the same passphrase however they are typed, and a mistyped
 * word is identified.
 */
#include "common/base/secret.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static struct passphrase *line(const char *text)
{
	static struct passphrase p;

	p.len = strlen(text);
	memcpy(p.text, text, p.len);
	return &p;
}

static void five_words_are_read_however_they_are_typed(void **state)
{
	static const char *const ways[] = {
		" Anchor  VELVET piano\tharvest tunnel ",
		"anch velv pian harv tunn", "anchor-velvet-piano-harvest-tunnel",
		"anchor,velvet,piano,harv,tunn",
	};
	struct secret_line found;

	for (size_t i = 0; i < sizeof(ways) / sizeof(ways[0]); i++) {
		struct passphrase out;

		assert_true(secret_read(&out, &found, line(ways[i])));
		assert_int_equal(out.len, strlen("anchor velvet piano harvest tunnel"));
		assert_memory_equal(out.text, "anchor velvet piano harvest tunnel", out.len);
	}
}

static void abbreviated_words_give_the_same_passphrase(void **state)
{
	struct passphrase out;

	assert_true(passphrase_form(&out, line("ANCH velv pian harv tunn"), PASSPHRASE_WORDS));
	assert_int_equal(out.len, strlen("anchor velvet piano harvest tunnel"));
	assert_false(passphrase_form(&out, line("anchor velvet piano harvest tunnel"),
	                             PASSPHRASE_WORDS));   /* already normalised */
	assert_false(passphrase_form(&out, line("five words of my own"), PASSPHRASE_WORDS));
}

static void a_mistyped_word_is_identified(void **state)
{
	struct passphrase out;
	struct secret_line found;

	assert_false(secret_read(&out, &found, line("anchor velvet pinao harvest tunnel")));
	assert_int_equal(found.words, 5);
	assert_int_equal(found.unknown, 3);
	assert_false(secret_read(&out, &found, line("anchor velvet piano harvest tunne")));
	assert_int_equal(found.unknown, 5);   /* neither a word nor its four-letter prefix */
	assert_false(secret_read(&out, &found, line("anchor velvet piano harvest")));
	assert_int_equal(found.words, 4);
	assert_int_equal(found.unknown, 0);
	assert_false(secret_read(&out, &found, line("copper lantern river violin maple stone")));
	assert_int_equal(found.words, 6);
	assert_false(secret_read(&out, &found, line("")));
	assert_int_equal(found.words, 0);
}

static void one_word_can_be_corrected(void **state)
{
	struct passphrase typed = *line("anchor velvet pinao harvest tunnel"), out;
	struct secret_line found;

	assert_true(secret_correct(&typed, 3, line("piano")));
	assert_true(secret_read(&out, &found, &typed));
	assert_false(secret_correct(&typed, 3, line("")));
	assert_false(secret_correct(&typed, 6, line("piano")));
}

static void a_correction_may_repeat_all_five_words(void **state)
{
	struct passphrase typed = *line("anchor velvet pinao harvest tunnel"), out;
	struct secret_line found;

	assert_true(secret_correct(&typed, 3, line("anchor velvet piano harvest tunnel")));
	assert_true(secret_read(&out, &found, &typed));
	assert_int_equal(out.len, strlen("anchor velvet piano harvest tunnel"));
}

static void shown(const char *typed, const char *want)
{
	char out[PASSPHRASE_ECHO];

	secret_echo(out, line(typed));
	assert_string_equal(out, want);
}

static void known_words_are_echoed_as_numbers(void **state)
{
	shown("", "");
	shown("anc", "");
	shown("anch", "1 ");
	shown("ancho", "1 ");
	shown("anchor", "1 ");
	shown("anchors", "");
	shown("anchor xyzzy", "1 ");
	shown("anchor xyzzy ", "1 ? ");
	shown("anchor xyzzy piano harvest tunnel", "1 ? 3 4 5 ");
}

static void generated_words_round_trip(void **state)
{
	struct passphrase made, other, out;
	struct secret_line found;

	for (unsigned int i = 0; i < 200; i++) {
		secret_make_in(&made, "en");
		assert_true(secret_read(&out, &found, &made));
		assert_int_equal(out.len, made.len);
		assert_memory_equal(out.text, made.text, made.len);
		assert_null(passphrase_flaw(&made));   /* strong enough for a key file */
		secret_make_in(&other, "en");
		assert_true(other.len != made.len || memcmp(other.text, made.text, made.len) != 0);
	}
}

/* Words may be typed in full, as their first four letters, or with accents. */
static void passphrases_round_trip_in_every_language(void **state)
{
	static const char *const locales[] = { "de", "es-MX", "fr_CH", "en", "pl" };
	struct passphrase made, typed, out;
	char shown[SECRET_SHOWN];
	struct secret_line found;

	for (unsigned int i = 0; i < 2000; i++) {
		size_t letters = 0;

		secret_make_in(&made, locales[i % 5]);
		secret_show(shown, &made);
		assert_true(secret_read(&out, &found, line(shown)));
		assert_true(out.len == made.len && memcmp(out.text, made.text, made.len) == 0);
		typed.len = 0;
		for (size_t k = 0; k < made.len; k++) {
			letters = made.text[k] == ' ' ? 0 : letters + 1;
			if (letters <= 4)
				typed.text[typed.len++] = made.text[k];
		}
		assert_true(secret_read(&out, &found, &typed));
		assert_true(out.len == made.len && memcmp(out.text, made.text, made.len) == 0);
	}
	assert_true(secret_is_word(line("ecole maison"), 0, "\xc3\x89""COLE"));
	assert_false(secret_is_word(line("ecole maison"), 1, "ecole"));
	assert_false(secret_is_word(line("ecole maison"), 2, ""));
}

/*
 * Four of these French words share a prefix with English ones. The first four bytes of "pièce" hold
 * only three letters, so a prefix must be counted in letters.
 */
static void accented_french_words_are_not_read_as_english(void **state)
{
	static const char *const ways[] = {
		"automne pièce victoire causer million", "auto pièc vict caus mill",
	};
	struct secret_line found;
	struct passphrase out;

	for (size_t i = 0; i < sizeof(ways) / sizeof(ways[0]); i++) {
		assert_true(secret_read(&out, &found, line(ways[i])));
		assert_int_equal(out.len, strlen("automne piece victoire causer million"));
		assert_memory_equal(out.text, "automne piece victoire causer million", out.len);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(five_words_are_read_however_they_are_typed),
		cmocka_unit_test(abbreviated_words_give_the_same_passphrase),
		cmocka_unit_test(a_mistyped_word_is_identified),
		cmocka_unit_test(one_word_can_be_corrected),
		cmocka_unit_test(a_correction_may_repeat_all_five_words),
		cmocka_unit_test(known_words_are_echoed_as_numbers),
		cmocka_unit_test(generated_words_round_trip),
		cmocka_unit_test(passphrases_round_trip_in_every_language),
		cmocka_unit_test(accented_french_words_are_not_read_as_english),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
