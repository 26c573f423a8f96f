/*
 * site.h: the public page of an election, made from its archive alone, in each of its languages.
 *
 * One file of HTML that holds its own style, asks nothing of any other place, and runs nothing but
 * the verifier, which waits for an archive.  It says what everybody may know at a glance, and
 * leaves out what the archive tells only to whoever digs: which card voted, when a ballot came,
 * figures of few people.
 *
 * Invariant: every word that somebody wrote into the archive, and every translation, passes
 * html_text, html_in or html_say.  What is not stated is never shown as a figure, and nothing is
 * green unless every check held.
 *
 * Every name, figure and outcome is inside an element with the attribute data-fact, whose key the
 * page's script looks up in its own count (page/src/facts.ts).  Within data-of="c2" the keys are
 * those of that contest.  The script ignores the wording of all other text.
 */
#ifndef KALPIS_OBSERVER_SITE_SITE_H
#define KALPIS_OBSERVER_SITE_SITE_H

#include "voter-client/observer/site/day.h"
#include "voter-client/observer/site/live.h"

#include "common/audit/audit.h"
#include "common/audit/result_explain.h"
#include "common/audit/risk.h"
#include "common/words/digits.h"

#include <stdio.h>

/* What the publisher says, and no archive shows. */
struct site_publisher {
	const char *link;                 /* where the page will be; NULL: nobody knows */
	const char *trustee_page;         /* to which the trustees were invited, if hosted elsewhere */
	bool has_one_operator;            /* who was registrar, and ran the gateway and all nodes */
	bool is_meeting;
};

struct site {
	FILE *out;
	const struct audit *a;
	struct site_day *day;
	const struct manifest *m;         /* NULL: the archive has none that is sound */
	uint16_t language;                /* of the names: an index into the manifest's */
	const char *tag;                  /* of the words, for words_in */
	const struct result *result;      /* NULL: a check failed, or the page is a live one */
	bool has_result;                  /* the election has reached its result */
	struct state_summary sum;
	struct risk risk;
	const struct site_copy *copy;
	struct site_publisher publisher;
	const struct site_live *live;     /* NULL: made from an archive */
};

/* The copy of the archive that the page is made from. */
struct site_copy {
	uint64_t len;                     /* bytes */
	char mark[65];                    /* tells it from other copies: page/src/report.ts */
};

/* style.css and wall.css, with a NUL behind each. */
extern const char site_style[], site_wall_style[];

enum { SITE_NAME = 96 };

/* The whole page of what was found, in one language (an index; 0 where there is no manifest); *out
 * is the caller's to free.  ST_NO_MEMORY. */
MUST_USE enum status site_make(char **out, size_t *len, const struct audit *a,
                               const struct result *r, struct site_day *day,
                               const struct site_copy *copy,
                               const struct site_publisher *publisher, uint16_t language);
/* A page for a wall display, which reloads itself: the turnout while people vote, or the result. */
MUST_USE enum status site_wall_make(char **out, size_t *len, const struct audit *a,
                                    const struct site_live *live, uint16_t language);
MUST_USE enum status site_wall_result(char **out, size_t *len, const struct result *r,
                                      uint16_t language);
/* "contest-1": the name of a contest's picture, for site_name. */
const char *site_picture(char out[static SITE_NAME / 2], uint16_t contest);

/* Are results.csv, results.xlsx, results.json and result.pdf to stand beside the page?  It offers
 * them then. */
bool site_has_tables(const struct audit *a);

/* The name of a file of the page: "index.html" in the first language, "index.fr.html" in another.
 * m may be NULL. */
const char *site_name(char out[static SITE_NAME], const struct manifest *m, uint16_t language,
                      const char *stem, const char *end);

/* --- html.c: writing ------------------------------------------------------------------------- */

struct result_locale site_locale(const struct site *s);
/* Nothing if the text is empty.  fact may be NULL. */
void html_paragraph(const struct site *s, const char *fact, const char *text);
/* Writes sentences into paragraphs.  *state must outlive the result. */
struct html_prose {
	const struct site *s;
	bool is_open;
};
struct result_sentences html_prose_begin(struct html_prose *state, const struct site *s);
/* HTML as it stands. */
void html(const struct site *s, const char *markup);
__attribute__((format(printf, 2, 3)))
void html_format(const struct site *s, const char *markup, ...);
/* Words of others: they show as they are, and are never markup. */
void html_text(const struct site *s, const char *text);
/* A text of the manifest, isolated, and marked where its language is not that of the page. */
void html_in(const struct site *s, const struct manifest_text *text);
/* Words of the page, from words_in or words_count, and what stands in their places. */
__attribute__((format(printf, 2, 3)))
void html_say(const struct site *s, const char *text, ...);
/* The same for a sentence whose names and figures the script checks under this key. */
__attribute__((format(printf, 3, 4)))
void html_fact(const struct site *s, const char *fact, const char *text, ...);
/* Like html_say; what stands [in brackets] leads to href. */
__attribute__((format(printf, 3, 4)))
void html_link(const struct site *s, const char *href, const char *text, ...);
/* "voter-observer TYPED --fingerprint ...": no line ends between "-" and "-archive". */
void html_command(const struct site *s, const char *typed);
/* "12,345"; with decimals "1,234.5"; as the page's language has it. */
enum { HTML_NUMBER = DIGITS_TEXT };
const char *html_number(char out[static HTML_NUMBER], const struct site *s, uint64_t n,
                        unsigned int decimals);
/* Its part of the whole, "12.5 %"; nothing where the whole may not be told. */
void html_share(const struct site *s, const struct view *v, uint64_t count);
/* Begin a section, by its anchor.  One sentence that is true alone follows. */
void html_section(const struct site *s, const char *id);
/* The heads of columns; a number stands in each but the first.  Ends with NULL. */
void html_columns(const struct site *s, const char *const *names);

/* --- script.c: the verifier in the page ------------------------------------------------------ */

/* Every text of the script, in English; NULL behind the last (said.c, which `make page` writes). */
extern const char *const site_said[];
/* For one thing and for several; NULL behind the last. */
extern const char *const site_counted[][2];
/* What the browser lets the page do: run this one script, and ask no other place. */
void site_policy(const struct site *s);
void site_script(const struct site *s);
void site_checker(const struct site *s);
/* Where the archive is, which whoever checks needs first. */
void site_archive(const struct site *s);

/* --- parts of the page ----------------------------------------------------------------------- */

/* From the first line to the one before the first part. */
void site_head(const struct site *s);
void site_verdict(const struct site *s);
/* The title for the browser's tab. */
void site_headline(const struct site *s);
/* While people vote: in place of the verdict, and why. */
const char *site_phase(const struct site *s, enum election_phase phase);
void site_live_why(const struct site *s);
void site_adding(const struct site *s);
void site_results(const struct site *s);
/* How a ranked contest elects. */
void site_rounds(const struct site *s, const struct result_contest *c);
/* Where each two options are compared: how many voters put one before the other. */
void site_pairs(const struct site *s, const struct result_contest *c);
/* What officials decided about the result after the count; counts stay as they are. */
void site_decisions(const struct site *s);
void site_slip(const struct site *s);
void site_where(const struct site *s);
/* Of a contest that several districts count apart. */
void site_districts(const struct site *s, const struct result_contest *c);
/* What the checks cannot show. */
void site_risks(const struct site *s);
/* What the operator could have done, if people could vote online. */
void site_trust(const struct site *s);
void site_who(const struct site *s);
/* How many different hosts the nodes' addresses name. */
unsigned int site_hosts(const struct manifest *m);
/* What cosignatures are worth if that number is 1.  Static. */
const char *site_one_host(const char *tag);
/* A figure in a device's closing report that does not match the chain, in words. */
const char *site_incident(char out[static RESULT_TEXT], const struct manifest *m,
                          const struct audit_incident *i, const char *tag);
void site_reports(const struct site *s);
void site_check(const struct site *s);
void site_fingerprint(const struct site *s);
void site_sheet(const struct site *s);

#endif
