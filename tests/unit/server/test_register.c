/*
 * test_register.c: reading voter lists as town halls and clubs keep them. Each row becomes a voter,
 * an error with its cell, or a reported omission.
 */
#include "common/table/zip.h"
#include "tally-server/officer/register/quantity.h"
#include "tally-server/officer/register/register.h"
#include "tests/unit/lib/attack.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static struct town *t;   /* town: an election in memory */
static struct manifest weighted;   /* t's manifest, with weights allowed */
static struct voters v;

static enum status read_with(const struct manifest *m, const char *text,
                             const struct voters_config *config)
{
	struct fault fault = { 0 };

	v = (struct voters){ 0 };
	return register_read(&v, m, "file", config, text, strlen(text), &fault);
}

static enum status read_text(const struct manifest *m, const char *text)
{
	return read_with(m, text, &(struct voters_config){ .sheet = NULL });
}

static void assert_voter(size_t i, uint16_t style, uint32_t weight, const char *note)
{
	assert_true(i < v.count);
	assert_int_equal(v.list[i].style, style);
	assert_int_equal(v.list[i].weight, weight);
	assert_string_equal(v.list[i].note, note);
}

static void assert_note(const char *note)
{
	for (size_t i = 0; i < v.found.notes; i++)
		if (strstr(v.found.note[i], note) != NULL)
			return;
	fail_msg("nothing says \"%s\"", note);
}

static void assert_error(size_t i, uint32_t row, const char *cell, const char *text)
{
	assert_true(i < v.found.mistakes);
	assert_int_equal(v.found.mistake[i].row, row);
	assert_string_equal(v.found.mistake[i].cell, cell);
	if (strstr(v.found.mistake[i].text, text) == NULL)
		fail_msg("\"%s\" was expected: \"%s\"", text, v.found.mistake[i].text);
}

static void columns_are_found_by_their_names_in_four_languages(void **state)
{
	static const char *const SAME[] = {
		"Reg. no.;Surname;District;Votes\nA-1;Lee;North;2\nA-2;Ray;n;3\n",
		"Stimmen;Name;Wahlkreis;Nr.\n2;Lee;NORTH;A-1\n3;Ray;North;A-2\n",
		"Nom,Voix,N\xc2\xb0,Circonscription\nLee,2,A-1,north\nRay,3,A-2,north\n",
		"Votos\tApellidos\tN\xc3\xbamero (DNI)\tDistrito\n2\tLee\tA-1\tNorth\n3\tRay\tA-2\tNorth\n",
		"Voters of 2027;;;\n;;;\nNo;District;Style;Weight\nA-1;South;n;2\n;;;\nA-2;;n;3\n\
No;District;Style;Weight\nTotal;;;5\n",
	};

	for (size_t i = 0; i < sizeof(SAME) / sizeof(SAME[0]); i++) {
		assert_int_equal(read_text(&weighted, SAME[i]), ST_OK);
		assert_int_equal(v.found.mistakes, 0);
		assert_int_equal(v.count, 2);
		assert_voter(0, ATTACK_STYLE_NORTH, 2, "A-1");
		assert_voter(1, ATTACK_STYLE_NORTH, 3, "A-2");
		assert_note("the cards show the numbers from the column");
		if (i == 4)
			assert_note("row 8 contains totals");
		voters_free(&v);
	}
	assert_int_equal(read_text(&weighted, "n;2;A-1\nn;3;A-2\n"), ST_NOT_FOUND);
	voters_free(&v);
}

static void a_list_of_belenios_has_addresses_logins_and_weights(void **state)
{
	static const char LIST[] = "ann@example.org\nbob@example.org,bob\ncy@example.org,,3\n";
	struct manifest one = weighted;

	assert_int_equal(read_text(&weighted, LIST), ST_STYLE);   /* no ballot style is given */
	voters_free(&v);
	one.styles_len = 1;
	assert_int_equal(read_text(&one, LIST), ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 3);
	assert_voter(0, 0, 1, "ann@example.org");
	assert_voter(1, 0, 1, "bob");
	assert_voter(2, 0, 3, "cy@example.org");
	assert_note("a Belenios voter list");
	voters_free(&v);
}

/* Each name gets a row, and there are too many. */
static void too_many_names_are_reported(void **state)
{
	enum { LINES = TABLE_ROWS_MAX / TABLE_COLUMNS_MAX + 1, NAME = 4 };
	struct manifest one = *t->m;
	struct fault fault = { 0 };
	char *text = malloc((size_t)LINES * TABLE_COLUMNS_MAX * NAME + 1);

	assert_non_null(text);
	for (size_t i = 0; i < (size_t)LINES * TABLE_COLUMNS_MAX; i++)
		memcpy(text + i * NAME, (i + 1) % TABLE_COLUMNS_MAX == 0 ? "A B\n" : "A B;", NAME + 1);
	one.styles_len = 1;
	v = (struct voters){ 0 };
	assert_int_equal(register_read(&v, &one, "file", &(struct voters_config){ .sheet = NULL }, text,
	                               strlen(text), &fault), ST_LIMIT);
	assert_non_null(strstr(fault.what, "file is too large"));
	voters_free(&v);
	free(text);
}

/* A club has departments, and one ballot for all. */
static void departments_are_ignored_with_one_ballot_style(void **state)
{
	struct manifest one = *t->m;

	one.styles_len = 1;
	assert_int_equal(read_text(&one, "No;Department\nA-1;Rowing\nA-2;Chess\n"), ST_OK);
	assert_int_equal(v.count, 2);
	assert_note("the column \"Department\" was ignored");
	voters_free(&v);
	assert_int_equal(read_text(&one, "No;District\nA-1;North\nA-2;Elsewhere\n"), ST_OK);
	assert_error(0, 3, "B3", "there is no district \"Elsewhere\"");
	voters_free(&v);
}

static void columns_are_selected_by_name_or_letter(void **state)
{
	static const char TEXT[] = "Who;Where;Key\nLee;North;A-1\n";
	struct voters_config config = { .sheet = NULL };

	assert_int_equal(read_text(t->m, TEXT), ST_STYLE);   /* no column is named */
	voters_free(&v);
	config.columns.named[COLUMN_DISTRICT] = "where";
	config.columns.named[COLUMN_NUMBER] = "C";
	assert_int_equal(read_with(t->m, TEXT, &config), ST_OK);
	assert_int_equal(v.count, 1);
	assert_voter(0, ATTACK_STYLE_NORTH, 1, "A-1");
	voters_free(&v);
	config.columns.named[COLUMN_DISTRICT] = "B";
	assert_int_equal(read_with(t->m, TEXT, &config), ST_OK);   /* by letters alone */
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 1);
	assert_voter(0, ATTACK_STYLE_NORTH, 1, "A-1");
	voters_free(&v);
	assert_int_equal(read_with(t->m, "Lee;North;A-1\nRay;North;A-2\n", &config), ST_OK);
	assert_int_equal(v.count, 2);
	voters_free(&v);
	config.columns.named[COLUMN_WEIGHT] = "Floor";
	assert_int_equal(read_with(t->m, TEXT, &config), ST_USAGE);
	voters_free(&v);
	config = (struct voters_config){ .sheet = NULL };
	config.columns.named[COLUMN_WEIGHT] = "none";
	assert_int_equal(read_with(t->m, "No;District;Votes\nA-1;north;7\n", &config), ST_OK);
	assert_voter(0, ATTACK_STYLE_NORTH, 1, "A-1");
	voters_free(&v);
}

/* German Excel adds a row of totals, which would become a card with everybody's weight. */
static void a_row_of_totals_is_not_a_voter(void **state)
{
	static const char *const SUMS[] = { "Ergebnis", "Gesamtergebnis", "Anzahl", "Total" };
	struct manifest one = weighted;
	char text[128];

	one.styles_len = 1;
	for (size_t i = 0; i < sizeof(SUMS) / sizeof(SUMS[0]); i++) {
		(void)snprintf(text, sizeof(text), "Nr;Name;Stimmen\n1;Lee;2\n2;Ray;3\n%s;;5\n", SUMS[i]);
		assert_int_equal(read_text(&one, text), ST_OK);
		assert_int_equal(v.found.mistakes, 0);
		assert_int_equal(v.count, 2);
		assert_note("row 4 contains totals");
		voters_free(&v);
	}
	assert_int_equal(read_text(&one, "Stimmen;Name;Nr\n2;Lee;1\n3;Ray;2\n5;;Summe\n"), ST_OK);
	assert_int_equal(v.count, 2);   /* wherever the column stands */
	voters_free(&v);
	assert_int_equal(read_text(t->m, "No;Ward\nlee1;n\nray2;n\nkim3;n\nann;n\n"), ST_OK);
	assert_int_equal(v.count, 4);
	voters_free(&v);
	one.weights_reveal = false;
	assert_int_equal(read_text(&one, "No\nlee1\nray2\nkim3\nann\n"), ST_OK);
	assert_int_equal(v.count, 4);
	voters_free(&v);
	assert_int_equal(read_text(&one, "lee1@x.org\nray2@x.org\nkim3@x.org\nann@x.org\n"), ST_OK);
	assert_int_equal(v.count, 4);
	voters_free(&v);
}

/* Long lists are printed in two blocks side by side. A house number is not such a repeat. */
static void side_by_side_lists_are_refused(void **state)
{
	struct manifest one = *t->m;

	one.styles_len = 1;
	assert_int_equal(read_text(&one, "No;Name;;No;Name\n1;Lee;;3;Kim\n2;Ray;;4;Ann\n"), ST_OK);
	assert_error(0, 1, "D1", "put all voters in one continuous list");
	voters_free(&v);
	assert_int_equal(read_text(&one, "No;Name;Street;No;Town\n1;Lee;High;3;X\n"), ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 1);
	voters_free(&v);
}

static void duplicates_without_numbers_are_reported(void **state)
{
	struct manifest one = *t->m;

	one.styles_len = 1;
	assert_int_equal(read_text(&one, "Name;Born\nLee;1950\nRay;1960\nLee;1980\nRay;1960\n"), ST_OK);
	assert_error(0, 5, "", "this row is a duplicate of row 3");
	assert_int_equal(v.found.mistakes, 1);
	voters_free(&v);
}

static void possible_duplicates_are_noted(void **state)
{
	static const char *const TWICE[] = {
		"Name;Phone\nAnn Lee;555 0101\nBo Kim;\nLEE, Ann;\n",
		"Email;District\na@example.org;North\nb@example.org;North\nA@example.org;North\n",
		"No;Name;Born\n1;Ann Lee;1.1.1960\n2;Ann Lee;2.2.1970\n3;Ann Lee;1.1.1960\n",
	};
	struct manifest one = *t->m;

	one.styles_len = 1;
	for (size_t i = 0; i < sizeof(TWICE) / sizeof(TWICE[0]); i++) {
		assert_int_equal(read_with(&one, TWICE[i], &(struct voters_config){ .is_screened = true }),
		                 ST_OK);
		assert_int_equal(v.found.mistake[0].row, 4);
		assert_non_null(strstr(v.found.mistake[0].text, "another row has the same name"));
		voters_free(&v);
	}
}

static void two_files_may_be_joined(void **state)
{
#define BEGINNING "\xef\xbb\xbf\"No\";\"Name\"\n"
	struct manifest one = *t->m;

	one.styles_len = 1;
	assert_int_equal(read_text(&one, BEGINNING "1;Ann\n2;Bo\n" BEGINNING "3;Cy\n"), ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 3);
	voters_free(&v);
#undef BEGINNING
}

static void unused_numbers_are_not_voters(void **state)
{
	static const char *const LISTS[] = {
		"No;Name\n1;Lee\n2;Ray\n3;Kim\n4;\n5;\n",
		"No;Owner\n1;Lee\n2;Ray\n3;Kim\n4;\n5;\nTotal;3\n",
	};
	struct manifest one = *t->m;

	one.styles_len = 1;
	for (size_t i = 0; i < sizeof(LISTS) / sizeof(LISTS[0]); i++) {
		assert_int_equal(read_text(&one, LISTS[i]), ST_OK);
		assert_error(0, 5, "", "a number without a name. If this is a voter, use --keep 5");
		assert_int_equal(v.found.mistakes, 2);
		voters_free(&v);
	}
	/* A column of comments may be mostly empty. */
	assert_int_equal(read_text(&one, "No;Note of ours\n1;\n2;ill\n3;\n4;\n5;\n"), ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 5);
	voters_free(&v);
}

static void a_footnote_is_not_a_voter(void **state)
{
	static const char *const LISTS[] = {
		"No;Name\n1;Lee\n2;Ray\nAs of 1 May 2027\n", "No\n1\n2\nAs of May\n",
		"Name\nLee Ann\nRay Bob\nAs of 1 May 2027\n",
	};
	struct manifest one = *t->m;

	one.styles_len = 1;
	for (size_t i = 0; i < sizeof(LISTS) / sizeof(LISTS[0]); i++) {
		assert_int_equal(read_text(&one, LISTS[i]), ST_OK);
		assert_error(0, 4, "",
		             "other rows. If this is a voter, use --keep 4; if not, use --leave-out 4");
		assert_int_equal(v.found.mistakes, 1);
		assert_int_equal(v.count, 2);
		voters_free(&v);
	}
	assert_int_equal(read_text(&one, "No;Name\nA 1;Lee\nA 2\nA 3;\n"), ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 3);
	voters_free(&v);
}

/* In a list without numeric columns, "Sum" is a name. */
static void people_may_be_called_sum(void **state)
{
	static const char *const TWO[] = {
		"Surname;First name\nSum;Ann\nRay;Bob\nTotal;2\n", "Name\nSuma Reddy\nRay\nTotal: 2\n",
		"Name;Ward\nRay;North\nSomme Luc;North\nTotal;2\nSum;North\n",
	};
	struct manifest one = *t->m;

	one.styles_len = 1;
	for (size_t i = 0; i < sizeof(TWO) / sizeof(TWO[0]); i++) {
		assert_int_equal(read_text(&one, TWO[i]), ST_OK);
		assert_int_equal(v.found.mistakes, 0);
		assert_int_equal(v.count, 2);
		assert_note("contains totals");
		voters_free(&v);
	}
	assert_int_equal(read_text(&one, "Name;First name;No\nSum;Ann;\nRay;Bob;2\n"), ST_OK);
	assert_error(0, 2, "C2", "the number is missing");
	voters_free(&v);
}

/* A login or flat number may begin like a total or a comment. */
static void one_suspicious_cell_excludes_nobody(void **state)
{
	struct manifest one = *t->m;

	one.styles_len = 1;
	assert_int_equal(read_text(&one, "No;Name\nsuma.garcia@example.org;Garcia\nsum1;Lee\n"
	                           "total_ray;Ray\n"), ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 3);
	assert_voter(0, 0, 1, "suma.garcia@example.org");
	voters_free(&v);
	assert_int_equal(read_text(&one, "suma.garcia@example.org\nsum@example.org,,\n"), ST_OK);
	assert_int_equal(v.count, 2);
	voters_free(&v);
	assert_int_equal(read_text(&one, "No;Note of ours\n#101\n#102;ill\n#103\n#105;\n"
	                           "# seen by Ann\n"), ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 4);
	assert_int_equal(v.found.left_out, 1);
	assert_note("row 6 is a comment and was left out: # seen by Ann");
	voters_free(&v);
	assert_int_equal(read_text(&one, "No;Name\n1;Lee\nSum;Ann\nTotal;2\n"), ST_OK);
	assert_error(0, 3, "", "Sum, Ann: different from the other rows");
	assert_int_equal(v.found.mistakes, 1);
	assert_note("row 4 contains totals and was left out: Total, 2");
	voters_free(&v);
}

/* "Owner" is not a known heading, but its column holds names. */
static void omitted_rows_are_reported(void **state)
{
	struct manifest one = *t->m;

	one.styles_len = 1;
	assert_int_equal(read_text(&one, "No;Owner\n1;Lee\n;Ray\n;;\n3;Kim\n;As of May\n"), ST_OK);
	assert_int_equal(v.count, 2);
	assert_error(0, 3, "", "Ray: different from the other rows");
	assert_error(1, 6, "", "As of May: different from the other rows");
	voters_free(&v);
	assert_int_equal(read_text(&one, "No;Fee\n1;5\n2;5\n;23\n"), ST_OK);
	assert_int_equal(v.count, 2);
	assert_note("row 4 is empty in the relevant columns and was left out: 23");
	voters_free(&v);
}

/* An unrecognised heading is skipped, but a first voter is not. */
static void selecting_columns_by_letter_loses_nobody(void **state)
{
	struct voters_config config = { .sheet = NULL };
	struct manifest one = *t->m;

	config.columns.named[COLUMN_DISTRICT] = "B";
	config.columns.named[COLUMN_NUMBER] = "C";
	assert_int_equal(read_with(t->m, "Town;;\nWho;Where;Key\nLee;Norht;A-1\nRay;North;A-2\n",
	                           &config), ST_OK);
	assert_error(0, 3, "B3", "there is no district \"Norht\"");
	assert_int_equal(v.count, 1);
	voters_free(&v);
	assert_int_equal(read_with(t->m, "Lee;South;A-1\nRay;North;A-2\n", &config), ST_OK);
	assert_error(0, 1, "B1", "\"South\" has several ballot styles");
	voters_free(&v);
	one.styles_len = 1;
	config = (struct voters_config){ .sheet = NULL };
	config.columns.named[COLUMN_NUMBER] = "A";
	assert_int_equal(read_with(&one, "People 2027;\nKey;Who\nA-1;Lee\nA-2;Ray\n", &config),
	                 ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 2);
	assert_voter(0, 0, 1, "A-1");
	voters_free(&v);
}

/* Further heading rows hold units, explanations, or the subheadings of a merged cell. */
static void a_heading_may_have_further_rows(void **state)
{
	static const char *const SECOND[] = {
		"(laufend);(Nachname, Vorname);(Bezirk)", ";Nachname;", ";(Surname);(ward)",
		"(lfd. Nr.);(Vor- und Nachname);(wie 2024)", "Nr.;Familienname;Wahlkreis",
		"[no];[Nom de famille];\n;(Name);",
	};
	char text[512];

	for (size_t i = 0; i < sizeof(SECOND) / sizeof(SECOND[0]); i++) {
		(void)snprintf(text, sizeof(text), "No;Voter;District\n%s\n1;Lee;north\n%s\n2;Ray;north\n",
		               SECOND[i], strchr(SECOND[i], '\n') == NULL ? SECOND[i] : "");
		assert_int_equal(read_text(t->m, text), ST_OK);
		assert_int_equal(v.found.mistakes, 0);
		assert_int_equal(v.count, 2);
		assert_voter(0, ATTACK_STYLE_NORTH, 1, "1");
		assert_note("row 2 continues the heading and was left out");
		voters_free(&v);
	}
}

/* Each of these lists has misleading headings. */
static void columns_are_judged_by_what_they_hold(void **state)
{
	static const struct {
		const char *text, *second;      /* the number of the second voter */
		uint32_t weight;
	} CASES[] = {
		{ "Nr.;Name;Anzahl Stimmrechte\n1;Lee;5\n2;Ray;7\n", "2", 7 },
		{ "No;Name;Votes;Weight\n1;Lee;5;70\n2;Ray;7;81\n", "2", 7 },
		{ "Street;No.;Votes;Member no.\nHigh St;3;1;A-1\nHigh St;5;1;A-2\n", "A-2", 1 },
		{ "Note;Voix;Code adh\xc3\xa9rent\nill;1;A-1\nowes 5;1;A-2\n", "A-2", 1 },
		{ "AHV-Nr.;Votes;Mitgl.-Nr.\n756.1;1;A-1\n756.2;1;A-2\n", "A-2", 1 },
		{ "Votes;Number;Number suffix\n1;7;0\n1;7;1\n", "7 1", 1 },
		{ "Ward;No;Votes\nOak;1;1\nElm;1;1\nOak;2;1\nElm;2;1\n", "Elm 1", 1 },
		{ "Bureau de vote;N\xc2\xb0;Voix\n4;1;1\n5;1;1\n", "5 1", 1 },
	};
	struct manifest one = weighted;

	one.styles_len = 1;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		assert_int_equal(read_text(&one, CASES[i].text), ST_OK);
		assert_int_equal(v.found.mistakes, 0);
		assert_voter(1, 0, CASES[i].weight, CASES[i].second);
		voters_free(&v);
	}
	assert_int_equal(read_text(t->m, "No;Region;Place\n1;Coast;North\n2;Hills;north\n"), ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_voter(1, ATTACK_STYLE_NORTH, 1, "2");
	assert_note("the districts were read from the column \"Place\"");
	voters_free(&v);
}

/* Defaults would give everybody weight 1, or a guessed district. */
static void required_columns_get_no_default(void **state)
{
	struct manifest one = weighted;
	struct voters_config config = { .sheet = NULL };

	one.styles_len = 1;
	assert_int_equal(read_text(&one, "No;Name\n1;Lee\n2;Ray\n"), ST_STYLE);
	voters_free(&v);
	config.columns.named[COLUMN_WEIGHT] = "none";
	assert_int_equal(read_with(&one, "No;Name\n1;Lee\n2;Ray\n", &config), ST_OK);
	assert_int_equal(v.count, 2);
	voters_free(&v);
	assert_int_equal(read_text(t->m, "No;Ward;District\n1;n;s\n2;s;n\n"),
	                 ST_STYLE);
	voters_free(&v);
	config = (struct voters_config){ .columns.named[COLUMN_DISTRICT] = "District" };
	assert_int_equal(read_with(t->m, "No;Ward;District\n1;n;s\n2;s;n\n", &config),
	                 ST_OK);
	assert_voter(1, ATTACK_STYLE_NORTH, 1, "2");
	voters_free(&v);
	config = (struct voters_config){ .columns.named[COLUMN_NUMBER] = "ward+No" };
	assert_int_equal(read_with(t->m, "Ward;No\nn;7\ns;7\n", &config), ST_OK);
	assert_voter(0, ATTACK_STYLE_NORTH, 1, "n 7");
	voters_free(&v);
}

/* Many lists include former, dead or crossed-out members. The registrar must decide. */
static void doubtful_rows_are_decided_by_an_option(void **state)
{
	static const struct {
		const char *text, *word;        /* `word` excludes one of three rows */
	} CASES[] = {
		{ "No;Name;Status\n1;Lee;\n2;Ray;Lapsed\n3;Kim;\n", "Status=lapsed" },
		{ "No;Name;Austritt\n1;Lee;\n2;Ray;31.12.2024\n3;Kim;\n", "Austritt" },
		{ "No;Name;Can vote\n1;Lee;x\n2;Ray;\n3;Kim;x\n", "Can vote=" },
		{ "No;Name\n1;Lee\nPrinted 1.5. by Ida;Page 1\n3;Kim\n", "3" },
		{ "No;Name\n1;Lee\nB;\n3;Kim\n", "unlike" },
		{ "Name\nLee Ann\nRay Bob\nGuests:\n", "2-4" },
		{ "Jm\xc3\xa9no\nJan Dvorak\nEva Mala\n", "1" },   /* an unrecognised heading */
	};
	struct manifest one = *t->m;

	one.styles_len = 1;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct voters_config config = { .leave_out = { .word = (const char *[]){ CASES[i].word },
		                                               .count = 1 } };

		assert_int_equal(read_text(&one, CASES[i].text), ST_OK);
		assert_int_equal(v.found.mistakes, 1);
		assert_non_null(strstr(v.found.mistake[0].text, "a voter, use --keep "));
		voters_free(&v);
		assert_int_equal(read_with(&one, CASES[i].text, &config), ST_OK);
		assert_int_equal(v.found.mistakes, 0);
		assert_int_equal(v.count, 2);
		voters_free(&v);
		config.keep = config.leave_out;
		assert_int_equal(read_with(&one, CASES[i].text, &config), ST_OK);
		assert_true(v.count == 3 || v.found.mistakes == 1);   /* "B" has no name, and is kept */
		voters_free(&v);
	}
}

static void a_repeated_word_is_no_heading(void **state)
{
	const struct voters_config club = { .has_names = true };
	const struct voters_config by_letter = { .columns.named[COLUMN_NUMBER] = "B" };
	struct manifest one = *t->m;

	one.styles_len = 1;
	assert_int_equal(read_with(&one, "Lee;owner\nRay;member\nKim;member\nFox;member\n", &club),
	                 ST_OK);
	assert_int_equal(v.count, 4);
	voters_free(&v);
	assert_int_equal(read_with(&one, "Name;Key;Block\nLee;1;A\nRay;2;B\nKim;3;C\n", &by_letter),
	                 ST_OK);
	assert_int_equal(v.count, 3);
	assert_voter(0, 0, 1, "1");
	voters_free(&v);
}

static void email_addresses_count_in_a_register_too(void **state)
{
	struct manifest one = *t->m;

	one.styles_len = 1;
	assert_int_equal(read_text(&one, "Name;Email\nAnn Lee;a@example.org\n;b@example.org\n"
	                           "Anne Lee;A@example.org\nDi Fox;d@@example.org\n"), ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 4);
	assert_note("rows 2 and 4 have the same email address");
	assert_note("B5: no mail can be sent to");
	voters_free(&v);
}

static void any_row_can_be_reclassified(void **state)
{
	static const char LIST[] = "Club\nNo;Name;Status\n1;Lee;paid\n\n2;Ray;dormant\nTotal;2\n";
	struct voters_config config = { .sheet = NULL };
	struct manifest one = *t->m;
	size_t count[FATE_COUNT];

	one.styles_len = 1;
	assert_int_equal(read_with(&one, LIST, &config), ST_OK);
	assert_memory_equal(v.fate, ((const uint8_t[]){ FATE_TITLE, FATE_HEADING, FATE_VOTER,
	                                                FATE_VOTER, FATE_TOTALS }), 5);
	fates_count(count, &v);
	assert_int_equal(count[FATE_EMPTY], 1);
	assert_note("the column \"Status\" contains \"paid\" (1), \"dormant\" (1)");
	voters_free(&v);
	config.leave_out = (struct cli_list){ .word = (const char *[]){ "5" }, .count = 1 };
	config.keep = (struct cli_list){ .word = (const char *[]){ "6" }, .count = 1 };
	assert_int_equal(read_with(&one, LIST, &config), ST_OK);
	assert_memory_equal(v.fate + 3, ((const uint8_t[]){ FATE_EXCLUDED, FATE_VOTER }), 2);
	assert_note("leave out row 5, which looks like an ordinary voter: 2, ");
	voters_free(&v);
}

static void a_doubt_is_returned_as_a_question(void **state)
{
	static const char LIST[] = "No;Name;Status\n1;Lee;Current\n2;Ray;Expired\n";
	struct voters_config config = { .may_ask = true };
	struct manifest one = *t->m;

	one.styles_len = 1;
	assert_int_equal(read_with(&one, LIST, &config), ST_AGAIN);
	assert_int_equal(v.questions, 1);
	assert_int_equal(v.question[0].topic, VOTERS_ROWS);
	assert_memory_equal(v.question_of, ((const uint8_t[]){ 0, 0, 1 }), 3);
	voters_free(&v);
	config.row = (const uint8_t[]){ ROW_UNDECIDED, ROW_UNDECIDED, ROW_LEAVE_OUT };
	config.rows = 3;
	assert_int_equal(read_with(&one, LIST, &config), ST_OK);
	assert_int_equal(v.count, 1);
	voters_free(&v);
}

static void a_heading_alone_has_no_voters(void **state)
{
	assert_int_equal(read_text(t->m, "No;Name;District\n"), ST_OK);
	assert_int_equal(v.count, 0);
	voters_free(&v);
	assert_int_equal(read_text(t->m, "No;Name;District\n(no);(Surname);(ward)\n"), ST_OK);
	assert_int_equal(v.count, 0);
	voters_free(&v);
}

/* Ward, Ort and Street are surnames too, and some names are in brackets. */
static void no_voter_is_taken_for_a_heading(void **state)
{
	static const char *const FIRST[] = {
		"Ward;Street", "Ort;Ward", "(Lee);(Ann)", "Name;Wahler", "Kreis;", "Nachname;Ann",
		"(Ward);Lee",
	};
	struct manifest one = *t->m;
	char text[256];

	one.styles_len = 1;
	for (size_t i = 0; i < sizeof(FIRST) / sizeof(FIRST[0]); i++) {
		(void)snprintf(text, sizeof(text), "Surname;First name\n%s\nRay;Bob\n", FIRST[i]);
		assert_int_equal(read_text(&one, text), ST_OK);
		assert_int_equal(v.found.mistakes, 0);
		assert_int_equal(v.count, 2);
		voters_free(&v);
	}
}

/* The row could be a subheading ("as in the register"), or a voter without a number. */
static void ambiguous_rows_are_left_to_the_registrar(void **state)
{
	struct manifest one = *t->m;

	one.styles_len = 1;
	assert_int_equal(read_text(&one, "No;Name\nnew;Lee\n2;Ray\n3;Kim\n4;Ann\n"), ST_OK);
	assert_error(0, 2, "", "new, Lee: different from the other rows");
	assert_int_equal(v.found.mistakes, 1);
	voters_free(&v);
	/* Following the error's advice resolves it. So does a column in which no cell has a digit. */
	assert_int_equal(read_text(&one, "No;Name\nnew 1;Lee\n2;Ray\n3;Kim\n4;Ann\n"), ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 4);
	voters_free(&v);
	assert_int_equal(read_text(&one, "No;Name\nlee1;Lee\nray;Ray\nkim;Kim\nann;Ann\n"), ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 4);
	voters_free(&v);
	assert_int_equal(read_text(&one, "No;Name\nnew;Lee\nold;Ray\n3;Kim\n4;Ann\n5;Bo\n"), ST_OK);
	assert_int_equal(v.found.mistakes, 0);
	assert_int_equal(v.count, 5);
	voters_free(&v);
	assert_int_equal(read_text(&one, "No;Name\nnew;Lee\n2;Ray\n"), ST_OK);
	assert_int_equal(v.count, 2);
	voters_free(&v);
}

static void every_mistake_has_its_cell(void **state)
{
	assert_int_equal(read_text(&weighted, "No;District;Votes\nA-1;Nort;1\n;north;0\nA-3;South;x\n"
	                           "A-4;;1.000\n'0012;n;\n1.2E+11;n;1\n'0013;n;1\n"), ST_OK);
	assert_error(0, 2, "B2", "there is no district \"Nort\"; did you mean \"");
	assert_error(1, 3, "C3", "\"0\" is not a weight");
	assert_error(2, 3, "A3", "the number is missing");
	assert_error(3, 4, "B4", "\"South\" has several ballot styles");
	assert_error(4, 4, "C4", "\"x\" is not a weight");
	assert_error(5, 5, "B5", "the district is missing");
	assert_error(6, 5, "C5", "is ambiguous");
	assert_error(7, 6, "C6", "the weight is missing");
	assert_error(8, 7, "A7", "has dropped the last digits");
	assert_int_equal(v.found.mistakes, 9);
	assert_int_equal(v.count, 1);
	assert_voter(0, ATTACK_STYLE_NORTH, 1, "0013");
	voters_free(&v);
}

/* Mangled numbers could collide, or differ from those in the register. */
static void mangled_numbers_are_refused(void **state)
{
	static const struct zip_member SHEET = { "content.xml",
		"<d xmlns:t='t' xmlns:x='x' xmlns:o='o'><t:table t:name='Voters'>"
		"<t:table-row><t:table-cell><x:p>No</x:p></t:table-cell></t:table-row>"
		"<t:table-row><t:table-cell o:value-type='date' o:date-value='2027-12-03'><x:p>3-12</x:p>"
		"</t:table-cell></t:table-row>"
		"<t:table-row><t:table-cell o:value-type='float' o:value='1234567890123456'/></t:table-row>"
		"<t:table-row><t:table-cell o:value-type='float' o:value='123456789012345'/></t:table-row>"
		"<t:table-row><t:table-cell o:value-type='float' o:value='12'><x:p>00000000000000012</x:p>"
		"</t:table-cell></t:table-row></t:table></d>" };
	const struct voters_config config = { .sheet = NULL };
	struct manifest one = *t->m;
	struct fault fault = { 0 };
	uint8_t *file;
	size_t len;

	one.styles_len = 1;
	v = (struct voters){ 0 };
	assert_int_equal(zip_make(&file, &len, &SHEET, 1), ST_OK);
	assert_int_equal(register_read(&v, &one, "file", &config, file, len, &fault), ST_OK);
	free(file);
	assert_error(0, 2, "A2", "turned this number into a date: 2027-12-03");
	assert_error(1, 3, "A3", "has dropped the last digits");
	assert_int_equal(v.found.mistakes, 2);
	assert_int_equal(v.count, 2);
	assert_voter(0, 0, 1, "123456789012345");
	assert_voter(1, 0, 1, "00000000000000012");
	voters_free(&v);
}

static void only_the_first_mistakes_are_kept_and_all_are_counted(void **state)
{
	char text[4096] = "No;District\n";
	struct fault fault = { 0 };

	for (int i = 0; i < 100; i++)
		memcpy(text + strlen(text), "A;west\n", 8);
	assert_int_equal(read_text(t->m, text), ST_OK);
	assert_int_equal(v.found.mistakes, 100);
	assert_error(FINDINGS_KEPT - 1, FINDINGS_KEPT + 1, "B21", "west");
	assert_int_equal(findings_judge(&v.found, "file", &fault), ST_FORMAT);
	assert_non_null(strstr(fault.what, "file:2: B2: there is no district"));
	assert_non_null(strstr(fault.why, "100 errors"));
	voters_free(&v);
}

/* "1.200" is ambiguous until another cell of the column shows what the point means. */
static void a_column_says_what_its_points_and_commas_mean(void **state)
{
	static const struct {
		const char *column[3];    /* the last one is read */
		const char *plain;        /* NULL: refused */
	} CASES[] = {
		{ { "1", "2", "12,5" }, "12.5" }, { { "1", "2", "12.50" }, "12.5" },
		{ { "1", "12,5", "1.200" }, "1200" }, { { "1", "12.5", "1.200" }, "1.2" },
		{ { "1", "2", "1.200" }, NULL }, { { "1", "2", "1.200,5" }, "1200.5" },
		{ { "1", "2", "1,234,567" }, "1234567" }, { { "1", "1,234,567", "1.200" }, "1.2" },
		{ { "1", "2", "0,125" }, "0.125" }, { { "1", "2", "1 200" }, "1200" },
		{ { "1", "2", "1'200" }, "1200" }, { { "1", "2", "1 20" }, NULL },
		{ { "1", "2", "1,25E+01" }, "12.5" }, { { "1,5", "1.5", "2.5" }, NULL },
		{ { "1", "2", "-1" }, NULL }, { { "1", "2", "1." }, NULL }, { { "1", "2", "" }, NULL },
		{ { "1", "2", "12,34.5" }, NULL },
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct quantity_marks marks = { .is_point = false };
		char plain[QUANTITY_BYTES];
		enum status st;

		for (size_t k = 0; k < 3; k++)
			quantity_look(&marks, CASES[i].column[k]);   /* infers the decimal separator */
		st = quantity_plain(plain, CASES[i].column[2], &marks);
		assert_int_equal(st == ST_OK, CASES[i].plain != NULL);
		if (st == ST_OK)
			assert_string_equal(plain, CASES[i].plain);
	}
}

static int start(void **state)
{
	t = attack_town(ATTACK_NEVER, PHASE_COMMIT);   /* an election without revoting */
	weighted = *t->m;
	weighted.weights_reveal = true;
	return 0;
}

static int finish(void **state)
{
	attack_town_free(t);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(columns_are_found_by_their_names_in_four_languages),
		cmocka_unit_test(a_list_of_belenios_has_addresses_logins_and_weights),
		cmocka_unit_test(too_many_names_are_reported),
		cmocka_unit_test(departments_are_ignored_with_one_ballot_style),
		cmocka_unit_test(columns_are_selected_by_name_or_letter),
		cmocka_unit_test(a_row_of_totals_is_not_a_voter),
		cmocka_unit_test(side_by_side_lists_are_refused),
		cmocka_unit_test(duplicates_without_numbers_are_reported),
		cmocka_unit_test(possible_duplicates_are_noted),
		cmocka_unit_test(two_files_may_be_joined),
		cmocka_unit_test(unused_numbers_are_not_voters),
		cmocka_unit_test(a_footnote_is_not_a_voter),
		cmocka_unit_test(people_may_be_called_sum),
		cmocka_unit_test(one_suspicious_cell_excludes_nobody),
		cmocka_unit_test(omitted_rows_are_reported),
		cmocka_unit_test(selecting_columns_by_letter_loses_nobody),
		cmocka_unit_test(a_heading_may_have_further_rows),
		cmocka_unit_test(columns_are_judged_by_what_they_hold),
		cmocka_unit_test(required_columns_get_no_default),
		cmocka_unit_test(doubtful_rows_are_decided_by_an_option),
		cmocka_unit_test(a_repeated_word_is_no_heading),
		cmocka_unit_test(email_addresses_count_in_a_register_too),
		cmocka_unit_test(any_row_can_be_reclassified),
		cmocka_unit_test(a_doubt_is_returned_as_a_question),
		cmocka_unit_test(a_heading_alone_has_no_voters),
		cmocka_unit_test(no_voter_is_taken_for_a_heading),
		cmocka_unit_test(ambiguous_rows_are_left_to_the_registrar),
		cmocka_unit_test(every_mistake_has_its_cell),
		cmocka_unit_test(mangled_numbers_are_refused),
		cmocka_unit_test(only_the_first_mistakes_are_kept_and_all_are_counted),
		cmocka_unit_test(a_column_says_what_its_points_and_commas_mean),
	};

	return cmocka_run_group_tests(tests, start, finish);
}
