/*
 * form_impl.h: internal declarations shared by the files that read and write election forms.
 */
#ifndef KALPIS_OFFICER_FORM_IMPL_H
#define KALPIS_OFFICER_FORM_IMPL_H

#include "common/text/fold.h"
#include "tally-server/officer/editor/menu.h"
#include "tally-server/officer/form/rule_reader.h"
#include "tally-server/officer/form/form.h"

/* The date, the opening and closing times, and the UTC offset, as they were typed. */
struct form_hours {
	char day[FORM_MOMENT], opens[FORM_MOMENT], closes[FORM_MOMENT], ahead[FORM_MOMENT];
};

struct form_place {
	const char *sheet, *text; /* borrowed from the workbook */
	char cell[TABLE_PLACE_BYTES];
	uint32_t row;
};

/* What has been stated about a question, and where. */
struct form_stated {
	struct written_rule rule;
	struct form_place at[RULE_PARTS];
	bool abstains[LIMIT_OPTIONS]; /* the options that are marked so */
};

struct form_reading {
	struct form *f;
	const struct table *t;
	size_t row;
	unsigned int column;                         /* row and column locate the current cell in t */
	unsigned int question, answer;               /* column indices in the sheet "Election" */
	struct form_hours *hours;
	uint64_t everywhere;                         /* bit mask of the contests open to all voters */
	size_t contest_row[LIMIT_CONTESTS];          /* each contest's first row in "Ballot" */
	struct form_answers {
		uint16_t yes; /* the marked option, from 1 */
		size_t row;   /* of the keyword "motion" */
	} motion[LIMIT_CONTESTS];
	struct form_stated *stated;                  /* one for each contest */
	unsigned int kind;                           /* the column "Post or motion" */
	const struct table *ballot;                  /* the sheet "Ballot" */
	const struct table *rules;                   /* the sheet "Rules"; NULL if it is absent */
};

/* --- form_words.c ---------------------------------------------------------------------------- */

enum { FORM_SHEETS = 4, FORM_COLUMNS = 12 };
#define FORM_ORDER "in order"   /* keyword under "Choose": a ranked contest */
#define FORM_COMPARED "compared"   /* after FORM_ORDER: pairwise comparison */
#define FORM_EQUAL "equal"         /* after FORM_ORDER: also allow equal ranks */
#define FORM_FREE "free place"     /* instead of a name: a placeholder candidate */
#define FORM_LANGUAGE "@"   /* template cell that is replaced by the name of the form's language */

struct form_sheet {
	const char *name;
	unsigned int width[FORM_COLUMNS];            /* minimum column widths, in characters */
	const char *const (*row)[FORM_COLUMNS];
	size_t rows;
};
/* The template of an empty form, in English. */
extern const struct form_sheet FORM_SHEET[FORM_SHEETS];

/*
 * Normalises a heading, question or keyword of the form: folds it (lower case, without accents or
 * punctuation) and, if it is a known term in any supported language, translates it to English. For
 * example, "Name der Wahl auf Deutsch" becomes "name of the election in deutsch".
 */
void form_word(char out[static FOLD_BYTES], const char *text);

/* --- form_cells.c ---------------------------------------------------------------------------- */

/* Records an error for the current cell. */
__attribute__((format(printf, 2, 3)))
void form_mistake(const struct form_reading *r, const char *format, ...);
/* form_word ignores brackets, so call this for a cell that was read as a keyword. */
void form_note_brackets(const struct form_reading *r, const char *text);
/* Records that the spreadsheet has turned the current cell into the date `text`. */
void form_refuse_date(const struct form_reading *r, const char *text);
/* Records an error for each cell of the sheet that is partly crossed out. */
void form_check_strikes(struct form_reading *r);
/* Records an error if the current cell is crossed out. */
void form_check_not_struck(const struct form_reading *r);
/* Returns the current cell's text as the spreadsheet displays it, with numbers formatted. If the
 * cell holds an error value, or a date whose displayed form is unknown, records an error and
 * returns "". */
const char *form_cell_text(const struct form_reading *r);
/* Copies text into the plan's arena. If it is too long or has forbidden characters, records an
 * error and returns "". */
const char *form_keep(const struct form_reading *r, const char *text);
/* Like form_keep for the current cell, which is a description: it may be long and have lines. */
const char *form_keep_long(const struct form_reading *r);
void form_keep_number(const struct form_reading *r, uint32_t *out, const char *text, uint32_t max);
void form_keep_yes(const struct form_reading *r, bool *out, const char *text);
/* Copies the next item of a list separated by commas, semicolons or line breaks, and advances *at
 * past it. Returns out, or NULL at the end of the list. */
const char *form_next(char out[static FOLD_BYTES], const char **at);
/* Returns the index of the language in a normalised heading such as "name in german", or 0 if the
 * heading names none. Returns LIMIT_LANGUAGES if the election does not use that language. */
uint16_t form_language_of(const struct plan *p, const char *folded);
/* True if the normalised text is this question, with or without a suffix such as " in german". */
bool form_asks(const char *folded, const char *question);
/* Searches the first ten rows for this heading. If one has it, sets *row and returns true. */
bool form_has_heading(const struct table *t, const char *word, size_t *row);
/* Returns the index of the column with this heading, or TABLE_COLUMNS_MAX if there is none. */
unsigned int form_column_of(const struct table *t, size_t heading, const char *word);

/* --- form_stated.c --------------------------------------------------------------------------- */

/* Reads `text`, from the current cell, as a rule of c with the `allowed` parts.  Records an error
 * if it conflicts with another cell.  Returns false if it is unreadable, which is also an error. */
bool form_state(struct written_rule *out, struct form_reading *r, const struct plan_contest *c,
                const char *text, unsigned int allowed);
/* The same, for a number that the caller has read from the cell. */
void form_state_part(struct form_reading *r, const struct plan_contest *c, enum rule_part part,
                     uint32_t value);
/* Adds the rules of --rule, and sets those of all contests. */
void form_apply_stated(struct form_reading *r);
/* The parts that --rule states for the contest, as a bit mask. */
unsigned int form_given_parts(const struct form *f, const struct plan_contest *c);
/* What --rule says that an answer such as "None of the above" is in the contest. */
enum rule_role form_given_role(const struct form *f, const struct plan_contest *c);
/* Records an error if this earlier row has another value in the current column. */
void form_check_repeat(const struct form_reading *r, size_t earlier);
void form_note_remark(const struct form_reading *r, const char *remark);
/* These record a translated error, with the option that settles it.  cell may be NULL, and so
 * may the option. */
void form_refuse(struct form *f, uint32_t row, const char *cell, const char *what,
                 const char *option);
void form_refuse_cell(const struct form_reading *r, const struct plan_contest *c, const char *what);

/* --- form_meaning.c -------------------------------------------------------------------------- */

/* Replaces an abstention with the blank vote, and notes that. */
void form_make_blank(struct form *f, struct plan_contest *c, uint16_t option);

/* --- the sheets ------------------------------------------------------------------------------ */

/* Reads the sheet "Ballot" (form_ballot.c). */
void form_read_ballot(struct form_reading *r);

/* Both are in form_kinds.c.  The first reads the columns "Post or motion" and "Same person as" of
 * the current row, whose option is the last of c if has_option is set.  The second completes the
 * motions and abstentions, after the sheet "Rules". */
void form_read_kind(struct form_reading *r, size_t heading, struct plan_contest *c,
                    bool has_option);
void form_read_kinds(struct form_reading *r);

/* form_read_option_rules reads the description, link, cost, list and categories of c's last option
 * from the current row. form_read_rules reads the sheet "Rules". Both are in form_rules.c. */
void form_read_option_rules(struct form_reading *r, size_t heading, struct plan_contest *c);
void form_read_rules(struct form_reading *r);
/* Reports incomplete or inapplicable rules.  Call form_apply_stated first. */
void form_check_rules(struct form *f);
/* Notes seats that must stay vacant. */
void form_note_vacancies(struct form *f);

/* Reads the current row if it is about remote voting; otherwise returns false (form_remote.c). */
bool form_read_remote(struct form_reading *r, const char *question);
/* Checks that the other settings allow remote voting. Call it after all rows have been read. Errors
 * are recorded for the current cell. */
void form_check_remote(const struct form_reading *r);

/* Warns if the election has too few trustees to survive the loss of a computer (form_ask.c). */
void form_warn_of_few_trustees(struct notices *to, const struct form *f);

/* --- form_doubts.c: the results are those of menu.h ------------------------------------------ */

/* Asks for one of the menu's items, from 1, and frees it.  Enter is no answer. */
MUST_USE enum status form_decide(unsigned int *chosen, struct menu *m, const char *format,
                                 const char *title);
/* Asks what form_settle still lacks: who stands twice, and the rules for them and for the
 * unopposed. */
MUST_USE enum status form_ask_slate(struct form *f);

/* --- form_settle.c --------------------------------------------------------------------------- */

/* False for a vote on a budget or on party lists. */
bool form_may_be_post(const struct plan_contest *c);
/* Did the organiser call it a post?  If nothing was said: is no option a word such as "Yes"? */
bool form_is_post(const struct plan_contest *c);
/* Returns the first post that is unopposed, or NULL. */
const struct plan_contest *form_first_unopposed(const struct plan *p);
/* The contests to which the rules for posts apply, as a bit mask. */
uint64_t form_posts(const struct form *f);
/* Where nobody can be asked: records an error for each question that form_ask_slate would ask. */
void form_check_persons(struct form *f);
/* Links people, settles unopposed posts and abstentions, and records notes and errors.  It adds and
 * removes options, so call it once, after all other rules are known. */
void form_settle(struct form *f);

/* --- form_website.c --------------------------------------------------------------------------- */

/* Reads the current row.  The other rows of the sheet must have been read. */
void form_read_website(struct form_reading *r);
/* ST_DENIED: the user quit. */
MUST_USE enum status form_ask_website(struct form *f);

#endif
