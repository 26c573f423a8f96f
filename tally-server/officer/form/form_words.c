/*
 * form_words.c: the template of an empty election form, and the recognition of its terms in every
 * supported language.
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/table/xlsx_write.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A leading '*' marks a bold heading. A leading '~' marks a grey explanation, which is not one of
 * the terms that form_word recognises. */
static const char *const ELECTION[][FORM_COLUMNS] = {
	{ "*" WORDS("Question"), "*" WORDS("Your answer"), "*" WORDS("What it means") },
	{ WORDS("Name of the election"), "", "~" WORDS("As it appears on every ballot") },
	/* Translators: name your own language first, as "English, German" does. */
	{ WORDS("Languages"), FORM_LANGUAGE,
	  "~" WORDS("For example \"English, German\"; then add a row \"Name of the election in "
	            "German\"") },
	{ WORDS("Day of voting"), "", "~2027-05-03" },
	{ WORDS("Polls open at"), "", "~8:00" },
	{ WORDS("Polls close at"), "",
	  "~" WORDS("18:00. The polls then cannot close earlier. For a meeting, leave the day and both "
	            "times empty") },
	{ WORDS("Hours ahead of UTC"), "",
	  "~" WORDS("For example 2 for Paris in summer, -4 for New York; leave empty to use this "
	            "computer's time zone") },
	{ WORDS("Districts"), "",
	  "~" WORDS("Only if voters have different ballots: list the districts with commas, largest "
	            "first") },
	{ WORDS("Votes have a weight"), WORDS("no"),
	  "~" WORDS("yes: for example, by shares held.  The weight of each vote is public") },
	{ WORDS("Voters may change their vote"), WORDS("no"), "~" WORDS("yes: the last vote counts") },
	{ WORDS("Fewest votes that are shown"), "",
	  "~" WORDS("A district with fewer votes is counted together with the first district. With "
	            "fewer votes in all, no result is published") },
	{ WORDS("Minutes to finish after the close"), "30",
	  "~" WORDS("For voters who are still voting when the polls close") },
	{ WORDS("Trustees who can count"), "",
	  "~" WORDS("How many trustees are needed to count the votes; leave empty for a majority") },
	{ WORDS("Checked with Belenios"), WORDS("no"),
	  "~" WORDS("yes: the count can also be checked with the Belenios software") },
	{ WORDS("Rehearsal"), WORDS("no"),
	  "~" WORDS("yes: every screen says that this is not a real "
	            "election") },
	{ WORDS("Website for voting"), "",
	  "~" WORDS("Only for voting from home: vote.example.org. Use it only if voters are unlikely "
	            "to be pressured") },
	{ WORDS("Help for voters"), "", "~" WORDS("With a website: whom voters can call or write to") },
	{ WORDS("Introduction for voters"), "", "~" WORDS("Voters read it before the first question") },
	{ WORDS("One post each"), "",
	  "~" WORDS("yes: whoever wins a post is not counted for those further down the ballot") },
	{ WORDS("Count again if a winner declines"), "",
	  "~" WORDS("no or empty: the seat stays vacant") },
	{ WORDS("Unopposed candidates need a vote"), "",
	  "~" WORDS("no: they are elected without one. yes: members can reject them. "
	            "With either, a post without names is vacant") },
	{ WORDS("Website for the result"), "",
	  "~" WORDS("Where you will put the result page, like example.org/election. The cards, the "
	            "poster and the slips then show this address") },
	{ WORDS("Paper record"), WORDS("no"),
	  "~" WORDS("yes: each voting machine prints the voter's choices for a ballot box, so that "
	            "they can be counted by hand. Each machine needs a receipt printer") },
};

/* The empty cells between the first column and the column "Post or motion". */
#define TO_KIND "", "", "", "", "", "", "", "", ""

/* The prefixes "~" and "*" are concatenated with their strings on purpose. */
/* NOLINTBEGIN(bugprone-suspicious-missing-comma) */
static const char *const BALLOT[][FORM_COLUMNS] = {
	{ "~" WORDS("Use one row for each name on the ballot.  Write the question next to the first "
	            "name, and in the column \"Post or motion\" write post, motion or poll.") },
	{ "~" WORDS("For another language, add columns such as \"Question in German\" and \"Name on "
	            "the ballot in German\".") },
	{ "~" WORDS("Under \"Choose\", write how many names a voter may choose.  Or write \"in order\" "
	            "to let voters rank the names; \"in order, 2\" elects two.") },
	{ "~" WORDS("All rankings are then published, so a vote buyer could demand an unusual one.  "
	            "\"in order, compared\" compares candidates in pairs and publishes no rankings."),
	  TO_KIND,
	  "~" WORDS("For a motion, write its majority beside the answer in favour: \"motion, more than "
	            "half\" or \"motion, two thirds\".") },
	{ "~" WORDS("With \"in order, compared, equal\", voters give points, and candidates with the "
	            "same points rank equally. You can also name a method: \"in order, 2, meek\"."),
	  TO_KIND,
	  "~" WORDS("If abstentions count like votes against, add \", all ballots\". Beside an answer "
	            "that is no person, write abstention, or vacant if it leaves the seat empty.") },
	{ "~" WORDS("If a candidate may be named later, write \"free place\" instead of a name.  It "
	            "can be filled until the polls open."),
	  TO_KIND,
	  "~" WORDS("Under \"Same person as\", write a candidate's other spelling from further up. For "
	            "another person of the same name, write nobody.") },
	/* Translators: how many names a voter may choose. */
	{ "*" WORDS("Question"), "*" WORDS("Choose"), "*" WORDS("For voters in"),
	  "*" WORDS("Blank vote"), "*" WORDS("Name on the ballot"), "*" WORDS("Description"),
	  "*" WORDS("Link"), "*" WORDS("Cost"), "*" WORDS("List"), "*" WORDS("Category"),
	  "*" WORDS("Post or motion"), "*" WORDS("Same person as") },
	{ "", "1", WORDS("all"), WORDS("yes"), "" },
};

static const char *const PEOPLE[][FORM_COLUMNS] = {
	{ "~" WORDS("Choose at least four trustees who are independent of each other and are not "
	            "candidates.") },
	/* Translators: "Part" is a person's role in the election. */
	{ "*" WORDS("Part"), "*" WORDS("Name"), "*" WORDS("Telephone"),
	  "*" WORDS("Who looks after the server") },
	{ WORDS("Officer") },
	{ WORDS("Registrar") },
	{ WORDS("Trustee") },
	{ WORDS("Trustee") },
	{ WORDS("Trustee") },
	{ WORDS("Trustee") },
	{ WORDS("Voting machine") },
	{ WORDS("Voting machine") },
};

static const char *const RULES[][FORM_COLUMNS] = {
	{ "~" WORDS("This sheet is optional. Fill in a value for each rule that you need, and copy its "
	            "row to use it again.") },
	{ "~" WORDS("Costs, lists and categories go into the last columns of the sheet \"Ballot\". "
	            "Separate several categories with semicolons.") },
	{ "*" WORDS("Question"), "*" WORDS("Rule"), "*" WORDS("Value"), "*" WORDS("Category or list"),
	  "*" WORDS("What it means") },
	{ "", WORDS("Seats"), "", "", "~" WORDS("How many are elected") },
	{ "", WORDS("Majority needed"), "", "",
	  "~" WORDS("most votes, more than half, two thirds, or a share such as more than 3/5") },
	{ "", WORDS("Majority of"), "", "",
	  "~" WORDS("votes cast, all ballots (including blank ones) or all members; empty: votes "
	            "cast") },
	{ "", WORDS("Quorum"), "", "",
	  "~" WORDS("How many members must vote for the result to be valid?") },
	{ "", WORDS("A tie is settled by"), "", "", "~" WORDS("another vote or drawing lots") },
	{ "", WORDS("Votes needed to win"), "", "",
	  "~" WORDS("A name or project with fewer votes cannot win") },
	{ "", WORDS("Votes for one name"), "", "",
	  "~" WORDS("3: a voter may give up to 3 of their votes to the same name") },
	{ "", WORDS("Ranks"), "", "",
	  "~" WORDS("How many names a voter may put in order; empty: all of them") },
	{ "", WORDS("At most"), "", "",
	  "~" WORDS("No more from this category can win. Without a category, it applies to each one") },
	{ "", WORDS("At least"), "", "", "~" WORDS("Seats that are reserved for this category") },
	{ "", WORDS("Method for lists"), "", "", "~" WORDS("D'Hondt, Sainte-Laguë or Hare") },
	{ "", WORDS("Threshold in percent"), "", "",
	  "~" WORDS("A list with a smaller share of the votes gets no seat") },
	{ "", WORDS("First divisor"), "", "", "~" WORDS("Only for Sainte-Laguë, for example 1.4") },
	{ "", WORDS("Size of list"), "", "",
	  "~" WORDS("The most seats that this list can fill; the others go to other lists") },
	{ "", WORDS("Budget"), "", "",
	  "~" WORDS("Projects are funded in order of votes until this amount is spent") },
	{ "", WORDS("Currency"), "", "", "~EUR" },
	{ "", WORDS("Stop when a project does not fit"), "", "",
	  "~" WORDS("yes: no project after it is funded; empty: it is skipped") },
	{ "", WORDS("Description"), "", "", "~" WORDS("Voters can read it with the question") },
	{ "", WORDS("Link"), "", "", "~https://example.org/page" },
	{ "", WORDS("Quorum by weight"), "", "",
	  "~" WORDS("The weight that must take part. Either quorum can be a share, such as 1/3") },
	{ "", WORDS("Shuffle the names"), "", "",
	  "~" WORDS("yes: each voter sees the names in a different order") },
	{ "", WORDS("Re-open nominations"), "", "",
	  "~" WORDS("The name on the ballot that means \"none of these\". A seat that it wins stays "
	            "vacant") },
	{ "", WORDS("No further places"), "", "",
	  "~" WORDS("yes, only if your bylaws say so: once that name wins a seat, the count ends. "
	            "With 3 seats, just over a quarter of the voters can keep all vacant") },
	{ "", WORDS("As written"), "", "",
	  "~" WORDS("A title or name that Kalpis has asked about, and that is right as it is") },
};
/* NOLINTEND(bugprone-suspicious-missing-comma) */

#define ROWS(table) (table), sizeof(table) / sizeof((table)[0])

const struct form_sheet FORM_SHEET[FORM_SHEETS] = {
	{ WORDS("Election"), { 34, 36 }, ROWS(ELECTION) },
	{ WORDS("Ballot"), { 40, 10, 24, 12, 40, 40, 30, 12, 20, 20, 30, 30 }, ROWS(BALLOT) },
	{ WORDS("People"), { 18, 36, 18, 36 }, ROWS(PEOPLE) },
	{ WORDS("Rules"), { 40, 36, 20, 24 }, ROWS(RULES) },
};

/* --- recognising translated terms ------------------------------------------------------------- */

enum { KNOWN_MAX = 2048, TERM_BYTES = 72 };

static struct known {
	const char *term;              /* in English */
	char folded[TERM_BYTES];       /* one translation of it, normalised by fold_words */
	size_t len;
} known[KNOWN_MAX];
static size_t known_len;

static void add_term(const char *term)
{
	char folded[FOLD_BYTES];
	const char *language;

	for (size_t i = 0; (language = words_language(i)) != NULL && known_len < KNOWN_MAX; i++) {
		struct known *k = &known[known_len];

		fold_words(folded, words_in(language, term));
		k->len = strlen(folded);
		if (k->len == 0 || k->len >= TERM_BYTES)
			continue;
		memcpy(k->folded, folded, k->len + 1);
		k->term = term;
		known_len++;
	}
}

static void add_terms(void)
{
	(void)words_start();   /* without translation catalogues, only English is recognised */
	add_term(WORDS("in order"));
	add_term(WORDS("compared"));
	add_term(WORDS("equal"));
	add_term(WORDS("free place"));
	add_term(WORDS("nobody"));
	add_term(WORDS("Version of the counting rules"));   /* only in stored forms */
	for (unsigned int s = 0; s < FORM_SHEETS; s++) {
		add_term(FORM_SHEET[s].name);
		for (size_t r = 0; r < FORM_SHEET[s].rows; r++)
			for (unsigned int c = 0; c < FORM_COLUMNS; c++) {
				const char *cell = FORM_SHEET[s].row[r][c];

				if (cell != NULL && *cell != '~')
					add_term(cell + (*cell == '*'));
			}
	}
}

/* Returns the language name in the text that follows a question, such as "in german", "auf
 * deutsch", "en allemand" or "german". Returns NULL if the text has none of these forms. */
static const char *language_of(const char *rest)
{
	static const char *const BEFORE[] = { "in ", "auf ", "en " };
	char tag[LIMIT_LANGUAGE_BYTES + 1];

	for (size_t i = 0; i < sizeof(BEFORE) / sizeof(BEFORE[0]); i++)
		if (strncmp(rest, BEFORE[i], strlen(BEFORE[i])) == 0)
			return rest + strlen(BEFORE[i]);
	return form_language(tag, rest) == ST_OK ? rest : NULL;
}

void form_word(char out[static FOLD_BYTES], const char *text)
{
	const struct known *best = NULL;
	char folded[FOLD_BYTES], term[FOLD_BYTES];
	const char *language = NULL;

	if (known_len == 0)
		add_terms();
	fold_words(folded, text);
	for (size_t i = 0; i < known_len; i++) {
		const struct known *k = &known[i];
		const char *rest = folded + k->len;

		if (strncmp(folded, k->folded, k->len) != 0 || (best != NULL && best->len >= k->len) ||
		    (*rest != '\0' && (*rest != ' ' || language_of(rest + 1) == NULL)))
			continue;
		best = k;
		language = *rest == '\0' ? NULL : language_of(rest + 1);
	}
	if (best == NULL) {
		memcpy(out, folded, FOLD_BYTES);
		return;
	}
	fold_words(term, best->term);
	(void)snprintf(out, FOLD_BYTES, "%.*s%s%s", TERM_BYTES, term, language == NULL ? "" : " in ",
	               language == NULL ? "" : language);
}

/* --- writing an empty form -------------------------------------------------------------------- */

static void put_cell(struct xlsx_writer *w, const char *language, const char *cell)
{
	enum xlsx_style style = *cell == '*' ? XLSX_HEADING : *cell == '~' ? XLSX_REMARK : XLSX_PLAIN;

	cell += style != XLSX_PLAIN;
	if (*cell != '\0' && cell[strspn(cell, "0123456789")] == '\0')
		xlsx_write_number(w, strtoul(cell, NULL, 10), 0);
	else
		xlsx_write_styled(w, style,
		                  *cell == '\0'                    ? "" :
		                  strcmp(cell, FORM_LANGUAGE) == 0 ? words_name(language) :
		                                                     words_in(language, cell));
}

static void put_sheet(struct xlsx_writer *w, const struct form_sheet *s, const char *language)
{
	xlsx_write_sheet(w, words_in(language, s->name));
	for (unsigned int c = 0; c < FORM_COLUMNS; c++)
		w->sheet[w->len - 1].width[c] = s->width[c];
	for (size_t r = 0; r < s->rows; r++) {
		for (unsigned int c = 0; c < FORM_COLUMNS && s->row[r][c] != NULL; c++)
			put_cell(w, language, s->row[r][c]);
		xlsx_write_row_end(w);
	}
}

enum status form_empty(uint8_t **out, size_t *len, const char *language)
{
	struct xlsx_writer w;

	xlsx_write_begin(&w);
	for (unsigned int i = 0; i < FORM_SHEETS; i++)
		put_sheet(&w, &FORM_SHEET[i], language);
	return xlsx_write_end(&w, out, len);
}
