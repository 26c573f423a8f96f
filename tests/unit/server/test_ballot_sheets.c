/*
 * test_ballot_sheets.c: on drawn paper and sample ballots, every box is below its question's title
 * on the same sheet, and the sheets are numbered. pdftotext reads the pages back.
 */
#include "common/base/file.h"
#include "common/base/subprocess.h"
#include "common/words/words.h"
#include "tally-server/officer/papers/papers.h"
#include "tests/unit/lib/acts.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { QUESTIONS = 8, OPTIONS_MAX = 40, SHORT = 12, NAME_BYTES = 32, TITLE_BYTES = 320 };

static struct manifest_contest contests[QUESTIONS];

/* Question i has a title that begins "Question i", and options called "Option i k". */
static void draw_questions(struct prng *r)
{
	static struct manifest_option options[QUESTIONS][OPTIONS_MAX];
	static char names[QUESTIONS][OPTIONS_MAX][NAME_BYTES], titles[QUESTIONS][TITLE_BYTES];

	for (unsigned int i = 0; i < QUESTIONS; i++) {
		const uint16_t count = (uint16_t)(2 + prng_below(r, i % 4 == 3 ? OPTIONS_MAX - 1 : 3));
		int len = snprintf(titles[i], TITLE_BYTES, "Question %u", i);

		for (uint64_t words = prng_below(r, 10); words > 0; words--)
			len += snprintf(titles[i] + len, NAME_BYTES, " that the branch shall resolve");
		for (unsigned int k = 0; k < count; k++) {
			(void)snprintf(names[i][k], NAME_BYTES, "Option %u %u", i, k);
			options[i][k] = (struct manifest_option){ .name.in = { names[i][k] } };
		}
		contests[i] = (struct manifest_contest){
			.title.in = { titles[i] }, .type = CONTEST_CHOOSE, .max = 1, .options = options[i],
			.options_len = count, .sure_len = count, .blank = prng_below(r, 2) == 0,
			.has_outcome = true, .outcome.seats = 1 + (uint16_t)prng_below(r, 2),
		};
	}
}

/* The caller frees *text. */
static void print_as_text(uint8_t **text, const struct print_paper *paper, bool is_sample)
{
	char *path = strdup(scratch_path("ballot.pdf"));
	struct fault fault;
	uint8_t *bytes;
	size_t len;

	assert_int_equal(is_sample ? print_ballot(&bytes, &len, paper->m, 0, paper->size, &fault) :
	                 print_paper_ballot(&bytes, &len, paper, &fault), ST_OK);
	assert_int_equal(file_write(path, bytes, len, FILE_REPLACE, FILE_PUBLIC), ST_OK);
	free(bytes);
	assert_int_equal(subprocess_run(&(struct subprocess){
		.argv = ARGV("pdftotext", "-raw", path) }), 0);
	free(path);
	assert_int_equal(file_read(scratch_path("ballot.txt"), text, &len, 1 << 20), ST_OK);
}

static void check_sheet(char *sheet, unsigned int seen[static QUESTIONS])
{
	unsigned long owner = QUESTIONS;
	const char *option;

	for (char *line, *end; (line = strsep(&sheet, "\n")) != NULL;)
		if (strncmp(line, "Question ", strlen("Question ")) == 0) {
			owner = strtoul(line + strlen("Question "), NULL, 10);
			assert_true(seen[owner] == 0 || contests[owner].options_len > SHORT);
		} else if ((option = strstr(line, "Option ")) != NULL &&
		           strchr("01234567", option[strlen("Option ")]) != NULL) {
			assert_int_equal(strtoul(option + strlen("Option "), &end, 10), owner);
			assert_int_equal(strtoul(end, NULL, 10), seen[owner % QUESTIONS]++);
		}
}

static void check_ballot(char *text, const char *language)
{
	unsigned int seen[QUESTIONS] = { 0 }, sheets = 0;
	char *rest = strchr(text, '\f') + 1, number[TITLE_BYTES];   /* after the instructions */

	for (const char *c = rest; *c != '\0'; c++)
		sheets += *c == '\f';
	assert_true(sheets > 1);
	for (unsigned int i = 1; i <= sheets; i++) {
		char *sheet = strsep(&rest, "\f");

		(void)snprintf(number, sizeof(number),
		               words_in(language, "Ballot sheet %u of %u. Return all sheets together."), i,
		               sheets);
		assert_non_null(strstr(sheet, number));
		check_sheet(sheet, seen);
	}
	for (unsigned int i = 0; i < QUESTIONS; i++)
		assert_int_equal(seen[i], contests[i].options_len);
}

/* The rules that follow the questions repeat their titles. */
static void check_sample(char *text)
{
	unsigned int seen[QUESTIONS] = { 0 };

	while (seen[QUESTIONS - 1] < contests[QUESTIONS - 1].options_len) {
		assert_non_null(text);
		check_sheet(strsep(&text, "\f"), seen);
	}
}

static void no_box_is_apart_from_its_title(void **state)
{
	struct town *t = acts_town(ACTS_TOWN, PHASE_COMMIT, 0, 0);
	struct manifest m = *t->m;
	struct manifest_style style = m.styles[0];
	struct manifest_style_contest order[QUESTIONS];
	size_t languages = 0;
	struct prng r;

	for (uint8_t i = 0; i < QUESTIONS; i++) {
		order[i] = (struct manifest_style_contest){ .contest = i };
		m.counting_order[i] = i;
	}
	style.contests = order;
	m.contests = contests;
	m.styles = &style;
	m.posts_len = m.contests_len = style.contests_len = QUESTIONS;
	m.styles_len = m.languages_len = 1;
	assert_int_equal(words_start(), ST_OK);
	while (words_language(languages) != NULL)
		languages++;
	assert_true(languages > 1);
	prng_seed(&r, "sheets");
	for (unsigned int i = 0; i < effort(16, 800); i++) {
		const struct print_paper paper = { &m, "", "", "Here",
		                                   .size = i % 2 == 0 ? PDF_A4 : PDF_LETTER };
		uint8_t *text;

		m.languages[0] = words_language(i / 2 % languages);
		draw_questions(&r);
		print_as_text(&text, &paper, true);
		check_sample((char *)text);
		free(text);
		print_as_text(&text, &paper, false);
		check_ballot((char *)text, m.languages[0]);
		free(text);
	}
	town_free(t);
	free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(no_box_is_apart_from_its_title) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
