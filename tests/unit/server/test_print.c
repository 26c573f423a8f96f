/*
 * test_print.c: PDF documents that cannot be made are refused with a reason. End-to-end tests check
 * their contents.
 */
#include "common/desk/people.h"
#include "common/paper/pdf.h"
#include "common/words/words.h"
#include "tally-server/officer/papers/papers.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static uint8_t *bytes;
static size_t len;

static void write_text(struct pdf *p, void *ctx)
{
	pdf_paragraph(p, &PDF_TEXT, ctx);
}

/* Fits a text into a square of one centimetre. */
static void fit_text(struct pdf *p, void *ctx)
{
	double high = pdf_fit(p, pdf_left(p), pdf_y(p), 10, 10, &PDF_TITLE, ctx);

	assert_true(high > 0 && high <= 10.1);
}

static enum status make(void (*draw)(struct pdf *p, void *ctx), const char *text,
                        struct fault *fault)
{
	const struct pdf_about about = { .title = "A title", .language = "en",
	                                 .needs_all_fonts = true };
	char copy[2048];

	(void)snprintf(copy, sizeof(copy), "%s", text);
	free(bytes);
	return pdf_make(&bytes, &len, &about, draw, copy, fault);
}

static void missing_glyphs_are_an_error(void **state)
{
	struct fault fault = { 0 };

	/* U+0378 is an unassigned code point in the Greek block. */
	assert_int_equal(make(write_text, "Ada \u0378", &fault), ST_NOT_FOUND);
	assert_null(bytes);
	assert_non_null(strstr(fault.what, "Ada"));
	assert_non_null(strstr(fault.next, "apt install"));
	assert_int_equal(make(write_text, "Ada, \u0623\u062d\u0645\u062f, \u03bb\u03ad\u03bd\u03b7",
	                      &fault), ST_OK);
	assert_memory_equal(bytes, "%PDF-1.", 7);
}

static void write_long_text(struct pdf *p, void *ctx)
{
	static char lines[6000];

	for (size_t i = 0; i + 1 < sizeof(lines); i++)
		lines[i] = i % 40 == 39 ? '\n' : 'a';
	pdf_format(p, &PDF_TEXT, "%s %s", (const char *)ctx, lines);
	assert_true(pdf_y(p) < pdf_bottom(p) + 2);
}

static void a_long_text_without_a_font_continues_on_further_pages(void **state)
{
	const struct pdf_about about = { .title = "A title", .language = "en" };
	struct fault fault = { 0 };
	char text[] = "Ada \u0378";

	free(bytes);
	assert_false(pdf_has_fonts(text, strlen(text)));
	assert_int_equal(pdf_make(&bytes, &len, &about, write_long_text, text, &fault), ST_OK);
}

static void a_text_stays_in_its_box(void **state)
{
	struct fault fault = { 0 };
	char text[100];

	memset(text, 'm', sizeof(text) - 1);
	text[sizeof(text) - 1] = '\0';
	assert_int_equal(make(fit_text, text, &fault), ST_OK);
	assert_int_equal(make(fit_text, "mmm", &fault), ST_OK);
}

static void write_two_pages(struct pdf *p, void *ctx)
{
	pdf_paragraph(p, &PDF_TEXT, ctx);
	pdf_new_page(p);
	pdf_paragraph(p, &PDF_TEXT, ctx);
}

/* Variant i of one text: regular, bold or code, at one of 13 widths. */
enum { VARIANTS = 3 * 13 };
static double heights[VARIANTS];
static size_t variant;

static double measure_variant(struct pdf *p, size_t i)
{
	const struct pdf_type type = { .points = 10, .is_bold = i % 3 == 1, .is_code = i % 3 == 2 };
	const size_t step = i / 3;

	return pdf_measure(p, 10 + 3 * (double)step, &type, "Anybody who has this card can vote with "
	                   "it, so do not show it to others. It is for one vote only.");
}

static void measure_alone(struct pdf *p, void *ctx)
{
	heights[variant] = measure_variant(p, variant);
}

static void measure_in_turn(struct pdf *p, void *ctx)
{
	for (size_t i = 0; i < VARIANTS; i++)
		for (size_t earlier = 0; earlier <= i; earlier++)
			assert_true(measure_variant(p, earlier) == heights[earlier]);
}

static void a_recurring_text_keeps_its_own_font_and_width(void **state)
{
	const struct pdf_about about = { .title = "", .language = "en" };
	struct fault fault;

	for (variant = 0; variant <= VARIANTS; variant++) {
		free(bytes);
		assert_int_equal(pdf_make(&bytes, &len, &about, variant < VARIANTS ? measure_alone :
		                          measure_in_turn, NULL, &fault), ST_OK);
	}
}

static void a_picture_has_one_page(void **state)
{
	struct pdf_about about = { .kind = PDF_PNG, .title = "A title", .language = "en" };
	struct fault fault = { 0 };
	char text[] = "Ada";

	free(bytes);
	assert_int_equal(pdf_make(&bytes, &len, &about, write_two_pages, text, &fault), ST_LIMIT);
	assert_null(bytes);
	assert_non_null(strstr(fault.what, "more than one page"));
	assert_int_equal(pdf_make(&bytes, &len, &about, write_text, text, &fault), ST_OK);
	assert_memory_equal(bytes, "\x89PNG", 4);
	free(bytes);
	about.kind = PDF_PAGES;
	assert_int_equal(pdf_make(&bytes, &len, &about, write_two_pages, text, &fault), ST_OK);
}

static void there_is_no_record_before_there_is_a_key(void **state)
{
	static struct audit a;
	struct fault fault = { 0 };
	struct town *t = acts_town(ACTS_TOWN, PHASE_COMMIT, 0, 0);

	free(bytes);
	a = (struct audit){ .manifest = t->m, .election = t->e };
	assert_int_equal(print_ceremony(&bytes, &len, &a, PDF_A4, &fault), ST_PHASE);
	assert_null(bytes);
	assert_int_equal(print_readiness(&bytes, &len, t->e, TX_OPEN, PDF_A4, &fault), ST_PHASE);
	assert_null(bytes);
	acts_town_free(t);

	t = acts_town(ACTS_TOWN, PHASE_ENROL, 5, 4);
	a = (struct audit){ .manifest = t->m, .election = t->e };
	assert_int_equal(print_ceremony(&bytes, &len, &a, PDF_A4, &fault), ST_OK);
	free(bytes);
	assert_int_equal(print_readiness(&bytes, &len, t->e, TX_OPEN, PDF_LETTER, &fault), ST_OK);
	acts_town_free(t);
}

static bool has(const char *text)
{
	return memmem(bytes, len, text, strlen(text)) != NULL;
}

static void a_record_is_in_the_language_of_its_election(void **state)
{
	static const char TITLE[] = "(Record of the key ceremony)";
	struct fault fault = { 0 };
	struct town *t = acts_town(ACTS_TOWN, PHASE_ENROL, 5, 4);
	struct manifest m = *t->m;
	struct audit a = { .manifest = &m, .election = t->e };

	m.languages[0] = "fr";
	free(bytes);
	assert_int_equal(print_ceremony(&bytes, &len, &a, PDF_A4, &fault), ST_OK);
	assert_true(has("/Lang (fr)") && !has(TITLE));
	m.languages[0] = "tlh";               /* nobody has translated it */
	m.languages_len = 1;
	free(bytes);
	assert_int_equal(print_ceremony(&bytes, &len, &a, PDF_A4, &fault), ST_OK);
	assert_true(has("/Lang (en)") && has(TITLE));
	acts_town_free(t);
}

/* The schedule names the ballot's signers, and the minutes name those of each step. */
static void schedule_and_minutes_describe_their_election(void **state)
{
	static const char PEOPLE[] =
		"title\tTown council\nofficer\tAnna\t555 0142\nserver\tBen\t\ntrustee\tRuth\t\n"
		"registrar\tPiet\t\n\n{}";
	struct town *t = acts_town(ACTS_TOWN, PHASE_CLOSED, 5, 4);
	struct fault fault = { 0 };
	struct people people;
	FILE *f = fopen(scratch_path("chain"), "wb");

	assert_int_equal(people_read(&people, PEOPLE, sizeof(PEOPLE) - 1), ST_OK);
	free(bytes);
	assert_int_equal(print_visits(&bytes, &len, t->m, &people, PDF_A4, &fault), ST_OK);
	assert_true(has("(Who gets the white USB drive, in order)"));
	free(bytes);
	assert_int_equal(print_minutes(&bytes, &len, t->m, scratch_path("none"), PDF_A4, &fault),
	                 ST_NOT_FOUND);
	assert_null(bytes);
	town_archive(t, f, 3);
	assert_int_equal(fclose(f), 0);
	assert_int_equal(print_minutes(&bytes, &len, t->m, scratch_path("chain"), PDF_A4, &fault),
	                 ST_OK);
	assert_true(has("(Who agreed to what, and when)"));
	people_free(&people);
	acts_town_free(t);
	scratch_remove();
}

/* Sixty votes of one meeting, each with its fingerprint, take four pages. */
static void fingerprints_stay_on_the_sheet(void **state)
{
	enum { VOTES = 60 };
	static uint8_t print[VOTES][32];
	unsigned int round[VOTES];
	struct print_meeting e = { .title = "Sailing club", .day = "14 March 2027", .tag = "en",
	                           .print = print, .round = round, .prints_len = VOTES };
	struct fault fault = { 0 };

	for (unsigned int i = 0; i < VOTES; i++) {
		memset(print[i], (int)i, sizeof(print[i]));
		round[i] = i + 1;
	}
	free(bytes);
	assert_int_equal(print_take_home(&bytes, &len, &e, PDF_A4, &fault), ST_OK);
assert_true(has("/Count 4"));
}

static int free_bytes(void **state)
{
	free(bytes);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(missing_glyphs_are_an_error),
		cmocka_unit_test(a_long_text_without_a_font_continues_on_further_pages),
		cmocka_unit_test(a_text_stays_in_its_box),
		cmocka_unit_test(a_recurring_text_keeps_its_own_font_and_width),
		cmocka_unit_test(a_picture_has_one_page),
		cmocka_unit_test(there_is_no_record_before_there_is_a_key),
		cmocka_unit_test(a_record_is_in_the_language_of_its_election),
		cmocka_unit_test(schedule_and_minutes_describe_their_election),
		cmocka_unit_test(fingerprints_stay_on_the_sheet),
	};

	if (words_start() != ST_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, free_bytes);
}
