/*
 * observer.h: what the commands of voter-observer share.
 *
 * The observer's tool needs an archive and the fingerprint from the poster, no network and no
 * trust in anybody.
 *
 * Invariant: exit code 0 only for what was wholly checked and held; 1 for what does not hold; 3 for
 * what could not be told; 65 for a file that is no archive, or has something foreign behind a chain
 * that holds.
 */
#ifndef KALPIS_OBSERVER_OBSERVER_H
#define KALPIS_OBSERVER_OBSERVER_H

#include "common/audit/counted.h"
#include "common/audit/listing.h"
#include "common/audit/result.h"
#include "common/base/cli.h"
#include "common/office/office.h"
#include "common/office/poster.h"
#include "common/rules/judge.h"
#include "voter-client/observer/sighting/sighting.h"

struct observer_options {
	const char *archive;
	const char *fingerprint;
	const char *file;
	const char *number;
	const char *proof;
	const char *counted;
	const char *evidence;
	const char *card;         /* its fingerprint */
	const char *belenios;
	const char *out;
	const char *language;
	const char *format;
	const char *contest;
	const char *rule;
	const char *reopen;
	const char *link;
	const char *trustee_page;
	const char *hall, *hall_folder;
	const char *logo, *colour;
	bool has_one_operator;
	bool omits_documents;
	bool embeds;
	bool is_meeting;
	bool is_letter;           /* paper as in North America */
	struct cli_list files;
	const char *both[2];      /* to be compared */
	const char *list;         /* of fingerprints */
	bool json, compares_rules, has_details;
	bool replace;
	const char *stated;       /* see common/audit/stated.h */
	uint64_t unreached;       /* members who never got a code */
	uint64_t seats;
	uint64_t gamma;
	uint64_t jobs;
	uint64_t port;
	uint64_t block;           /* UINT64_MAX: none was asked for */
};
extern struct observer_options opt;

/* Where archives come from. */
extern const char FETCH[];

/* --- messages.c ------------------------------------------------------------------------------ */

/* The language for words_in and words_count; observer_speak: from now on that of this computer, for
 * faults as well, unless a program reads what is printed. */
extern const char *tongue;
void observer_speak(void);
/* The language of an election's names, as an index: that one, where the election has it. */
uint16_t observer_names(const struct manifest *m);
/* For the durations of checks. */
uint64_t observer_clock_ns(void);
/* A sentence in lines that fit a terminal; tell_more: all of it indented, below a verdict. */
__attribute__((format(printf, 1, 2)))
void tell(const char *format, ...);
__attribute__((format(printf, 1, 2)))
void tell_more(const char *format, ...);

/* --- checking -------------------------------------------------------------------------------- */

/* Each accepted transaction is shown to `each` (audit.h). */
struct observe_hook {
	void (*each)(void *ctx, const struct audit *a, const struct tx *tx, uint64_t height);
	/* If no check failed, gets the same file again, from its start.  May be NULL. */
	enum status (*reread)(void *ctx, const struct audit *a, FILE *file);
	void *ctx;
	bool needs_no_fingerprint;
	bool takes_page;          /* opt.archive may be a result page (result_page.h) */
	bool hears_belenios;      /* of a Belenios election alone */
	bool hears_again;         /* manifest and head are all that it looks at */
};
/*
 * Check the archive of opt; *a is the caller's to audit_free.  The fingerprint is taken from opt
 * when given.  For a meeting's later vote it may be the poster's, if the earlier archives are
 * beside that one.  ST_OK: *a holds the verdict, whatever it is.
 */
MUST_USE enum status observe_each(struct audit *a, const struct observe_hook *hook,
                                  struct fault *fault);

/* The same with another file than that of opt, and the fingerprint that it must have. */
MUST_USE enum status observe_file(struct audit *a, const char *path,
                                  const uint8_t fingerprint[static 32],
                                  const struct observe_hook *hook, struct fault *fault);

/* ST_OK if a single paper may be judged by this archive, because nobody can have made it up. */
MUST_USE enum status judge_archive(const struct audit *a, const char *path, bool needs_fingerprint,
                                   struct fault *fault);
/* observe_each, and then judge_archive. */
MUST_USE enum status open_archive(struct audit *a, const struct observe_hook *hook,
                                  struct fault *fault);

/* The result of an archive that has been checked.  *out is NULL if a check failed. */
MUST_USE enum status observe_result(struct result **out, const struct audit *a,
                                    struct fault *fault);

/* The exit code for what was found. */
int observed(const struct audit *a);

/* "ok", "FAILED", "missing", "not reached".  Static. */
const char *outcome_word(enum audit_outcome outcome);
/* The checks and the counts.  r is what observe_result gave. */
void print_checks(const struct audit *a);
void print_result(const struct audit *a, const struct result *r);
/* Notes and outcomes, and the verdict itself. */
void print_findings(const struct audit *a, const struct result *r);
void print_conclusion(const struct audit *a, const struct result *r);
void print_outcomes(const struct result *r, const struct audit *a);
/* All that `verify` prints before its verdict: the declaration alone, if every check passed and
 * nobody asked for the details. Returns whether it printed only that. */
bool print_election(const struct audit *a, const struct result *r);
void print_declaration(const struct audit *a, const struct result *r);
/* Which election it is, and its last block here. */
void print_title(const struct audit *a);
/* One line of an archive among several: its exit code as a word, file and title. */
void tell_archive(const char *path, const struct audit *a, int code);
/* A fingerprint, or the id of a block, behind a label, in two lines: terminals have 80 columns. */
void print_digits(const char *label, const uint8_t hash[static 32]);
/* The name of an option and its count, in columns as wide as the terminal shows them. The count
 * may have a point, as weights may. */
void print_weighted(const char *name, uint64_t count, unsigned int decimals);
/* The same as one JSON object. */
MUST_USE enum status print_json(const struct audit *a, const struct result *r);
struct json_t;
/* Adds what is known in the election's phase: nothing, the turnout, or the whole result. With
 * compares_rules, each contest also lists whom the newest format would seat or unseat. */
void json_result_add(struct json_t *root, const struct result *r, bool compares_rules);
/* What a piece of evidence shows, of whichever kind. */
struct weighed {
	bool is_accusation;        /* of a kind that stands in transactions too: by says who */
	struct sighting seen;
	struct judgement by;
};
/*
 * Judge a piece: with opt.archive where the manifest is not enough.  ST_OK: *out says what it
 * shows.  Else it shows nothing, or the archive cannot be used: *fault says which.
 */
MUST_USE enum status weigh(struct weighed *out, const struct evidence *e, const struct manifest *m,
                           struct fault *fault);
void weigh_tell(struct fault *words, const struct weighed *w, const struct evidence *e,
                const struct manifest *m);
/* Evidence as one JSON object.  is_proved: it is, and of the election that was asked about. */
MUST_USE enum status print_evidence_json(const struct evidence *e, const struct weighed *w,
                                         const struct manifest *m, const struct fault *words,
                                         bool is_proved);

/* The archive is too early to speak against a paper.  Returns CLI_UNSURE. */
int tell_early(void);
/* Signatures that were taken away are not found false, but nothing holds without them. */
bool is_certified(const struct audit *a);
/* The sentence for a ballot whose contests were all annulled, or NULL for any other. */
const char *annulled_text(const struct audit *a, const struct ballot_record *b);
/* The line fate= and a sentence, for a ballot that the archive has. */
void print_fate(const struct audit *a, const struct ballot_record *b);
/* The choices that an audited ballot revealed, contest by contest. */
void print_opened(const struct manifest *m, const struct opened *ballot);
/* The leaf of a receipt that holds, as a tlog-proof, to opt.proof. */
MUST_USE enum status write_proof(uint64_t leaf, struct fault *fault);

/*
 * The line counted=, for a ballot that the archive has: yes when a quorum of nodes signed that it
 * counts, open when the election is not over, else no.  The proof goes to opt.counted, where that
 * is given; ST_INCOMPLETE: there is none.
 */
MUST_USE enum status tell_counted(const struct audit *a, const struct ballot_record *b,
                                  struct fault *fault);
/* The same of a proof that somebody brings, against the manifest alone.  Returns the exit code. */
int judge_counted(const struct audit *a, const struct counted *c);

int run_attach(void);
int run_verify(void);
/* Several archives at once: opt.files. */
int run_together(void);
int run_compare(void);
int run_history(void);
int run_chain(void);
extern const struct cli_option COUNT_OPTIONS[];
int run_count(void);
int run_receipt(void);
int run_find(void);
int run_card(void);
int run_unused(void);
int run_tested(void);
int run_evidence(void);
int run_export(void);
int run_results(void);
int run_sheet(void);
int run_publish(void);
int run_serve(void);

#endif
