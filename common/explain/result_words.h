/*
 * result_words.h: describes a result in sentences, for the terminal, the web page, the projector
 * display, the printed sheet and images.
 *
 * Texts have no markup, and every name in them is wrapped in Unicode bidi isolates
 * (common/text/bidi.h).  Functions return "" when there is nothing to say.  Headlines and labels
 * state outcomes, so the result page's script compares them with its own
 * (voter-client/observer/page/src/outcome_words.ts).  In all other sentences it checks only the
 * names and numbers.
 */
#ifndef KALPIS_EXPLAIN_RESULT_WORDS_H
#define KALPIS_EXPLAIN_RESULT_WORDS_H

#include "common/audit/result.h"
#include "common/text/bidi.h"

enum {
	RESULT_TEXT = 8192, /* buffer size */
	/* A list with more names and more bytes than these ends in "and 3 more". */
	RESULT_NAMES_MAX = 5,
	RESULT_LIST_BYTES = 800
};

struct result_locale {
	uint16_t names;              /* language of the names, as an index into the manifest's
	                              * languages */
	const char *tag;             /* language of the program's own text, for words_in */
};

/* Receives a list of sentences, one call for each. */
struct result_lines {
	void (*line)(void *ctx, const char *text);
	void *ctx;
};

/* Returns the contest or uncontested post at this position on the ballot, below r->posts_len. */
const struct result_contest *result_post(const struct result *r, uint16_t position);
/* Does the publisher say that the options are things, which are "chosen" and not "elected"? */
bool result_has_things(const struct result_contest *c);
/* Does the contest fill seats with people, as opposed to a motion, things, projects or lists? */
bool result_elects_people(const struct result_contest *c);
bool result_is_motion(const struct result_contest *c);
/* Is this the contest's last count, and not one that a decline has replaced? */
bool result_is_current(const struct result_contest *c);
/* Is the contest a motion that was carried? */
bool result_is_carried(const struct result_contest *c, struct result_locale l);

struct bidi_text result_title(const struct result_contest *c, struct result_locale l);
struct bidi_text result_name(const struct result_contest *c, uint16_t option,
                             struct result_locale l);
/* A slot's name: "Ada", the ranking "1 Ada, 2 Alan", the pair "Ada > Alan", or "(blank)". */
const char *result_slot_name(char out[static RESULT_TEXT], const struct result_contest *c,
                             uint16_t slot, struct result_locale l);
/* Joins the options' names: "Ada, Alan and Emmy".  len must be at least 1. */
const char *result_names(char out[static RESULT_TEXT], const struct result_contest *c,
                         const uint16_t *options, uint16_t len, struct result_locale l);
/* Does result_names give all of these names? */
bool result_names_fit(const struct result_contest *c, const uint16_t *options, uint16_t len,
                      struct result_locale l);
/* result_names for a set of a ranked contest's options. */
const char *result_set_names(char out[static RESULT_TEXT], const struct result_contest *c,
                             uint64_t set, struct result_locale l);
/* Returns the heading of a row of result_table.h, without isolates. */
const char *result_row_name(const struct result_contest *c, uint16_t row, struct result_locale l);
/* Says what happens to the row's option in this cell's round: "elected", "eliminated". */
const char *result_cell_note(const struct result_contest *c, uint16_t row, struct result_cell cell,
                             struct result_locale l);
/* Says how to read the table of rounds or pairs. */
const char *result_table_caption(const struct result_contest *c, struct result_locale l);
/* Returns the label shown beside an option's name: "elected", "tied", "withdrawn". */
const char *result_label(const struct result_contest *c, uint16_t option, struct result_locale l);
/* Returns the name with its label: "Ada Lovelace (elected)". */
const char *result_labelled_name(char out[static RESULT_TEXT], const struct result_contest *c,
                                 uint16_t option, struct result_locale l);

/* States the outcome: "Ada Lovelace is elected". */
const char *result_headline(char out[static RESULT_TEXT], const struct result_contest *c,
                            struct result_locale l);
/* Emits what must accompany a headline in every view: the contest's decisions, any winners for
 * whom it had no room, each tie and lot, each seat that is not filled, and the next step. A plain
 * win has none of these. */
void result_outcome_notes(const struct result_lines *to, const struct result_contest *c,
                          struct result_locale l);
/* States the margin: "Ada Lovelace is 412 votes ahead of Alan Turing. That is 7.0 percentage
 * points." */
const char *result_margin(char out[static RESULT_TEXT], const struct result_contest *c,
                          struct result_locale l);
/* Returns the caption that says what a table's numbers mean, such as "First choices." */
const char *result_caption(char out[static RESULT_TEXT], const struct result_contest *c,
                           const struct view *v, struct result_locale l);
/* The same for a summary, which gives STV's final totals instead of the first choices. */
const char *result_summary_caption(char out[static RESULT_TEXT], const struct result_contest *c,
                                   const struct view *v, struct result_locale l);
/* States the base of a table's percentages: "Percentages are of 5,897 ballots." */
const char *result_shares(char out[static RESULT_TEXT], const struct view *v, const char *tag);
/* The first half of result_round: whose votes are transferred before this stage. */
const char *result_transfer(char out[static RESULT_TEXT], const struct result_contest *c,
                            unsigned int stage, struct result_locale l);
/* Describes one STV round: "Alan Turing is eliminated. Ada Lovelace reaches the quota and is
 * elected."  stage counts from 0. */
const char *result_round(char out[static RESULT_TEXT], const struct result_contest *c,
                         unsigned int stage, struct result_locale l);

/* Explains how the outcome follows from the counts: the rule, the votes needed, ties, each
 * round. */
void result_explain_outcome_only(const struct result_lines *to, const struct result_contest *c,
                                 struct result_locale l);
/* The same, and the next step if the outcome leaves a seat open. */
void result_explain(const struct result_lines *to, const struct result_contest *c,
                    struct result_locale l);
/* Emits the contest's corrections, withdrawals and call-off: "Withdrawn (Ada Lovelace): ..." */
void result_notices(const struct result_lines *to, const struct result_contest *c,
                    struct result_locale l);
/* The decisions that stand directly below a contest's headline: "Tie settled (Ada): ..." */
void result_contest_decisions(const struct result_lines *to, const struct result_contest *c,
                              struct result_locale l);
/* The other decisions: those on the whole election, or all of them if it has no result. */
void result_election_decisions(const struct result_lines *to, const struct result *r,
                               struct result_locale l);
/* All decisions, as one list: "Mayor. Tie settled (Ada Lovelace): ..." */
void result_decisions(const struct result_lines *to, const struct result *r,
                      struct result_locale l);
/* Emits the notes shown beside the verdict, about online voting and late voters. */
void result_remarks(const struct result_lines *to, const struct result *r, struct result_locale l);

#endif
