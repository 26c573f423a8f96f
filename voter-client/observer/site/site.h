/*
 * site.h: generates an election's result page from its archive, in each of its languages.
 *
 * The page is one HTML file with inline style. It contacts no other host, and its only script is
 * the verifier. It omits details that the archive reveals only to a close reader: which card voted,
 * when a ballot arrived, and figures about small groups.
 *
 * Invariant: all text from the archive or a translation is escaped by html_text, html_in or
 * html_say. An unknown value is never shown as a number, and nothing is green unless every check
 * passed.
 *
 * Names, figures and outcomes that the page's script confirms are inside elements with the
 * attribute data-fact. The script looks up that attribute's value, the key, in its own count
 * (page/src/facts.ts). Within data-of="c2" the keys are those of that contest. The script does not
 * compare the wording of other text, but once it has confirmed the page, it removes passages there
 * that contain a digit or an option's name (page/src/shown.ts).
 */
#ifndef KALPIS_OBSERVER_SITE_SITE_H
#define KALPIS_OBSERVER_SITE_SITE_H

#include "common/office/brand.h"
#include "voter-client/observer/site/day.h"
#include "voter-client/observer/site/live.h"

#include "common/audit/audit.h"
#include "common/define/vote_number.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_summary.h"
#include "common/explain/risk.h"
#include "common/words/digits.h"

#include <stdio.h>

/* Statements by the publisher, which the archive cannot confirm. */
struct site_publisher {
	const char *link;                 /* the page's public URL, or NULL */
	const char *trustee_page;         /* URL of the trustees' page, if hosted elsewhere */
	bool has_one_operator;            /* one party ran the roll, gateway and all nodes */
	bool is_meeting;
	bool omits_documents;             /* there is no printable sheet, and no picture */
	const struct brand *brand;        /* or NULL */
	struct site_earlier earlier;      /* for the wall display */
};

struct site {
	FILE *out;
	const struct audit *a;
	struct site_day *day;
	const struct manifest *m;         /* NULL if the archive has no valid manifest */
	uint16_t language;                /* index of the manifest's language for names */
	const char *tag;                  /* language tag for the page's own sentences */
	const struct result *result;      /* NULL if a check failed, and on a live page */
	bool has_result;                  /* the election has reached its result */
	bool has_summary;                 /* see result_has_summary; details are then folded */
	struct state_summary sum;
	struct risk risk;
	const struct site_copy *copy;
	struct site_publisher publisher;
	const struct site_live *live;     /* NULL unless this is a live page */
};

/* The copy of the archive that the page is made from. */
struct site_copy {
	uint64_t len;                     /* bytes */
	char mark[65];                    /* identifies this copy (page/src/report.ts) */
	char *base64;                     /* unless NULL, the page embeds it, and offers no downloads */
	char *earlier_base64;             /* unless NULL: the other votes, one on each line */
	unsigned int last_vote;           /* the number of the last run-off that was applied, or 0 */
	unsigned int later_decisions;     /* the votes up to it, plus their site_decisions_in */
};

/* style.css and wall.css, NUL-terminated. */
extern const char site_style[], site_wall_style[];

enum { SITE_NAME = 96 };

/* The number of decisions and statements, by which a page's script tells that it is out of date. */
unsigned int site_decisions_in(const struct election *e);

/* Render the page in one language: an index into the manifest's, or 0 without a manifest. The
 * caller frees *out. Error: ST_NO_MEMORY. */
MUST_USE enum status site_make(char **out, size_t *len, const struct audit *a,
                               const struct result *r, struct site_day *day,
                               const struct site_copy *copy,
                               const struct site_publisher *publisher, uint16_t language);
/* Render a page for a wall display, which reloads itself. site_wall_make shows the turnout while
 * people vote, and site_wall_result shows the result. The caller frees *out. */
MUST_USE enum status site_wall_make(char **out, size_t *len, const struct audit *a,
                                    const struct site_live *live, uint16_t language);
MUST_USE enum status site_wall_result(char **out, size_t *len, const struct result *r,
                                      const struct site_publisher *publisher, uint16_t language);
/* The stem of the file name of a contest's picture, to pass to site_name: "contest-1" for the first
 * contest. */
const char *site_picture(char out[static SITE_NAME / 2], uint16_t contest);

/* Whether results.csv, results.xlsx, results.json and result.pdf are published, and linked. */
bool site_has_tables(const struct audit *a);

/* A published file's name: "index.html" in the first language, and like "index.fr.html" in the
 * others. m may be NULL. */
const char *site_name(char out[static SITE_NAME], const struct manifest *m, uint16_t language,
                      const char *stem, const char *end);

/* --- html.c: writing ------------------------------------------------------------------------- */

struct result_locale site_locale(const struct site *s);
/* Write the text as a paragraph, or nothing if the text is empty. fact is the text's data-fact key,
 * or NULL. */
void html_paragraph(const struct site *s, const char *fact, const char *text);
/* html_prose_begin returns callbacks that write sentences into paragraphs. *state must stay valid
 * while those callbacks are used. */
struct html_prose {
	const struct site *s;
	bool is_open;   /* a paragraph has been started */
};
struct result_sentences html_prose_begin(struct html_prose *state, const struct site *s);
/* Write the state of an outcome as a paragraph, unless there is nothing to say. */
void html_declared(const struct site *s, const struct declared_text *said);
/* Write markup without escaping. */
void html(const struct site *s, const char *markup);
__attribute__((format(printf, 2, 3)))
void html_format(const struct site *s, const char *markup, ...);
/* Write text, escaped. */
void html_text(const struct site *s, const char *text);
/* Like html_format, but each %s is escaped. The only other conversions are %u and %%. */
__attribute__((format(printf, 2, 3))) void html_fill(const struct site *s, const char *markup, ...);
/* Write a manifest text, escaped and bidi-isolated. It gets a lang attribute if its language
 * differs from that of the page's own sentences. */
void html_in(const struct site *s, const struct manifest_text *text);
/* Format a translated sentence (from words_in or words_count), and write it escaped. */
__attribute__((format(printf, 2, 3)))
void html_say(const struct site *s, const char *text, ...);
/* Like html_say, but the sentence is marked with the data-fact key `fact`, so that the page's
 * script checks its names and figures. */
__attribute__((format(printf, 3, 4)))
void html_fact(const struct site *s, const char *fact, const char *text, ...);
/* Like html_say, but the part [in brackets] becomes a link to href. */
__attribute__((format(printf, 3, 4)))
void html_link(const struct site *s, const char *href, const char *text, ...);
/* Write "voter-observer TYPED --fingerprint ...", so that lines break only between words. */
void html_command(const struct site *s, const char *typed);
/* The same for another program. `option`, which may be empty, precedes the fingerprint. */
void html_command_of(const struct site *s, const char *program, const char *typed,
                     const char *option);
/* Format a number for the page's language, like "12,345" or "1,234.5". */
enum { HTML_NUMBER = DIGITS_TEXT };
const char *html_number(char out[static HTML_NUMBER], const struct site *s, uint64_t n,
                        unsigned int decimals);
/* Write count as a percentage, like "12.5 %", or nothing if the view has no base for
 * percentages. */
void html_share(const struct site *s, const struct view *v, uint64_t count);
/* Open a section with this id, up to its heading, which should be a complete sentence. */
void html_section(const struct site *s, const char *id);
/* Write a remark after a name, unless it is empty. */
void html_small(const struct site *s, const char *class, const char *text);
/* Open a <details> element, which the caller closes. */
void html_details(const struct site *s, const char *label);
/* Open and close a part that the reader can unfold. They write nothing unless the page has a
 * summary and every check passed. */
void html_fold(const struct site *s, const char *label);
void html_fold_end(const struct site *s);
/* Write a table's header from a NULL-terminated list of column names. All columns but the first are
 * styled as numbers. */
void html_columns(const struct site *s, const char *const *names);
/* The same for screen readers only, and then the start of the body. has_shares adds a column. */
void html_hidden_columns(const struct site *s, const char *first, const char *second,
                         bool has_shares);
/* Run `draw` with s->out set to a new buffer. The caller frees *out. Error: ST_NO_MEMORY. */
MUST_USE enum status html_render(char **out, size_t *len, struct site *s,
                                 void (*draw)(const struct site *s));

/* --- script.c: the verifier in the page ------------------------------------------------------ */

/* The script's English messages, NULL-terminated. `make page` generates them in said.c. */
extern const char *const site_said[];
/* The script's messages that have singular and plural forms, NULL-terminated. */
extern const char *const site_counted[][2];
/* Write the Content-Security-Policy: only the embedded verifier may run, and no other host may be
 * contacted. */
void site_policy(const struct site *s);
void site_script(const struct site *s);   /* the verifier and its translations */
void site_checker(const struct site *s);   /* the block in which the reader runs it */
/* The link to download the archive. */
void site_archive(const struct site *s);

/* --- parts of the page ----------------------------------------------------------------------- */

/* Everything before the first section, including the verdict. */
void site_head(const struct site *s);
void site_verdict(const struct site *s);
/* The title for the browser's tab. */
void site_headline(const struct site *s);
/* The live page's headline and explanation, which replace the verdict. */
const char *site_phase(const struct site *s, enum election_phase phase);
void site_live_why(const struct site *s);
void site_reconciliation(const struct site *s);   /* what happened to the ballots */
void site_results(const struct site *s);
/* The table of what happened during the election, and the organiser's notes. */
void site_events(const struct site *s);
/* The statement on which outcomes those events could have mattered to. */
void site_conclusion(const struct site *s);
/* The text of a report that site_events shows as a note, or NULL; and how many there are. */
const char *site_note(const struct site *s, const struct audit_report *report);
size_t site_notes(const struct site *s);
void site_introduction(const struct site *s);
void site_adopted(const struct site *s, const struct result_contest *c);
/* The chart of result_chart.h. */
void site_chart(const struct site *s, const struct result_contest *c);
/* A contest's description, unless it was adopted, and its options' statements, folded. */
void site_texts(const struct site *s, const struct result_contest *c);
/* The table of rounds or of pairwise comparisons. */
void site_ranked(const struct site *s, const struct result_contest *c);
/* Officials' decisions after the count, such as a lot. They never change the counts. */
void site_decisions(const struct site *s);
/* The sentence that introduces the six words of the fingerprint. */
void site_words_label(const struct site *s);
void site_slip(const struct site *s);   /* looking up a ballot by its number */
void site_chain(const struct site *s);  /* the list of blocks */
void site_turnout(const struct site *s);
/* A contest's results by district. */
void site_districts(const struct site *s, const struct result_contest *c);
/* The section on what the checks cannot show, such as whether the kiosks were honest. */
void site_risks(const struct site *s);
/* The section on how the operator of an online election could have cheated. Nothing is written
 * unless people could vote online. */
void site_trust(const struct site *s);
void site_officials(const struct site *s);
/* How many different hosts the nodes' addresses name. */
unsigned int site_hosts(const struct manifest *m);
/* The warning that cosignatures from a single host are not independent. A static string. */
const char *site_one_host(const char *tag);
/* A figure in a device's closing report that does not match the chain, in words. */
const char *site_incident(char out[static RESULT_TEXT], const struct manifest *m,
                          const struct audit_incident *i, const char *tag);
void site_reports(const struct site *s);
void site_check(const struct site *s);   /* how to verify the election yourself */
void site_fingerprint(const struct site *s);
void site_sheet(const struct site *s);   /* signature lines, only in print */

#endif
