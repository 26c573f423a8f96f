/*
 * test_aloud.c: preparing text for speech synthesis: ballot numbers, brackets, abbreviations, and
 * names, which use the voice of the election's first language.
 */
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/voice/aloud.h"
#include "voter-client/kiosk/voice/names.h"

#include <stdio.h>
#include <string.h>

static void assert_read(const char *language, const char *text, const char *wanted)
{
	char out[1024];

	aloud(out, sizeof(out), language, text, strlen(text));
	assert_string_equal(out, wanted);
}

static void the_number_of_a_ballot_is_spelt(void **state)
{
	assert_read("en", "It has the number 3W79-P6HN-79GN-T5TM.",
	            "It has the number 3. W, as in whiskey. 7. 9. P, as in papa. 6. H, as in hotel. "
	            "N, as in november. 7. 9. G, as in golf. N, as in november. T, as in tango. 5. "
	            "T, as in tango. M, as in mike.");
	assert_read("en", "A 3W79-P6HN-79GN-T5TMX is none.", "A 3W79-P6HN-79GN-T5TMX is none.");
	assert_read("en", "3W79-P6HN", "3W79-P6HN");
}

/* "Oak park: 1 (9 points are left)" was heard as nineteen points. */
static void a_bracket_is_a_pause(void **state)
{
	assert_read("en", "Oak park: 1 (9 points are left)", "Oak park: 1, 9 points are left");
	assert_read("en", "Ada (Greens). 1 of 2.", "Ada, Greens. 1 of 2.");
	assert_read("en", "Ada (Greens) won", "Ada, Greens, won");
	assert_read("en", "(none)", "none");
}

static void abbreviations_are_expanded(void **state)
{
	assert_read("en", "Question No. 3: 2/3 of all?", "Question number 3: two thirds of all?");
	assert_read("en", "12/3, 2/3/2026, 2/34", "12/3, 2/3/2026, 2/34");
	assert_read("en", "No. 1 of 2. Not chosen.", "No. 1 of 2. Not chosen.");
	assert_read("de", "Nr. 3: \xc2\xa7 5 Abs. 2 mit 2/3-Mehrheit",
	            "Nummer 3: \xc2\xa7 5 Absatz 2 mit zwei Drittel-Mehrheit");
	assert_read("fr", "n\xc2\xb0 3, art. 5", "num\xc3\xa9ro 3, article 5");
	assert_read("es", "n.\xc2\xba 3, 1 punto", "n\xc3\xbamero 3, un punto");
}

static void output_is_truncated_to_its_buffer(void **state)
{
	char out[8];

	aloud(out, sizeof(out), "en", "Prof. Noether", 13);
	assert_string_equal(out, "Profess");
	aloud(out, sizeof(out), "en", "Ada Lovelace", 3);
	assert_string_equal(out, "Ada");
}

/* Returns the text split by voice, such as "fr:Choisi : |en:Ada Lovelace." */
static const char *voices(const struct manifest *m, const char *language, const char *text)
{
	static char out[1024];
	size_t len = 0, left = strlen(text), run;
	const char *voice;

	for (out[0] = '\0'; left > 0; text += run, left -= run) {
		run = names_run(&voice, m, language, text, left);
		assert_in_range(run, 1, left);
		len += (size_t)snprintf(out + len, sizeof(out) - len, "%s%s:%.*s", len > 0 ? "|" : "",
		                        voice, (int)run, text);
	}
	return out;
}

static void names_use_the_voice_of_the_first_language(void **state)
{
	static const char *const more[] = { "fr" };
	struct manifest *m = precinct_manifest("never");

	assert_string_equal(voices(m, "en", "Chosen: Ada Lovelace."), "en:Chosen: Ada Lovelace.");
	precinct_speak(m, more, 1);   /* adds languages */
	assert_string_equal(voices(m, "en", "Chosen: Ada Lovelace."), "en:Chosen: Ada Lovelace.");
	assert_string_equal(voices(m, "fr", "Choisi : Ada Lovelace."), "fr:Choisi : |en:Ada Lovelace.");
	assert_string_equal(voices(m, "fr", "Ada Lovelace, Grace Hopper. Encore 1."),
	                    "en:Ada Lovelace, Grace Hopper. |fr:Encore 1.");
	assert_string_equal(voices(m, "fr", "Ada Lovelaces"), "fr:Ada Lovelaces");
	/* "No" is an answer, so it is not treated as a name. */
	assert_string_equal(voices(m, "fr", "No. 2 sur 2."), "fr:No. 2 sur 2.");
	manifest_free(m);
}

static int setup(void **state)
{
	(void)words_start();
	return crypto_init() == ST_OK ? 0 : -1;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_number_of_a_ballot_is_spelt),
		cmocka_unit_test(a_bracket_is_a_pause),
		cmocka_unit_test(abbreviations_are_expanded),
		cmocka_unit_test(output_is_truncated_to_its_buffer),
		cmocka_unit_test(names_use_the_voice_of_the_first_language),
	};

	return cmocka_run_group_tests(tests, setup, NULL);
}
