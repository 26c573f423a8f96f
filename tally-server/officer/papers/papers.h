/*
 * papers.h: the PDF documents that officials hand out, sign, post and keep. The result's document
 * is in common/print/print.h.
 *
 * Sample ballots use all of the election's languages; posters and voting cards use those that have
 * a translation, and cards only as many as fit. Documents that officials sign use the first
 * language that has a translation, and checklists before a step are in English.
 *
 * Invariant: the same inputs give the same document, except that times are in the local time zone.
 * The caller frees *out. After a failure *fault has the reason.
 */
#ifndef KALPIS_OFFICER_PAPERS_H
#define KALPIS_OFFICER_PAPERS_H

#include "common/audit/audit.h"
#include "common/define/credential.h"
#include "common/define/manifest.h"
#include "common/office/brand.h"
#include "common/paper/pdf.h"
#include "tally-server/officer/papers/register_lines.h"

enum { PRINT_NOTE_BYTES = 201 };

/* A sample ballot of one style in every language, then the rules and lines for trustees to sign. */
MUST_USE enum status print_ballot(uint8_t **out, size_t *len, const struct manifest *m,
                                  uint16_t style, enum pdf_size size, struct fault *fault);

enum { PRINT_RULE_BYTES = 512 };
/* Says how many options or points a voter may give.  Returns out. */
const char *print_rule_text(char out[static PRINT_RULE_BYTES], const struct manifest_contest *c,
                            const char *language);
/* Writes that sentence. */
void print_ballot_rule(struct pdf *p, const struct manifest_contest *c, const char *language);
/* Writes the caps, the reserved seats, and what re-opens nominations. */
void print_ballot_limits(struct pdf *p, const struct manifest_contest *c, uint16_t language,
                         const char *tag);

/* Lists a style's contests and the uncontested posts in the ballot's order. Returns how many. */
uint16_t print_ballot_posts(const struct manifest_contest *out[static LIMIT_CONTESTS],
                            const struct manifest *m, uint16_t style);
/* Writes the candidates of an uncontested post, and why it has no boxes. */
void print_uncontested(struct pdf *p, const struct manifest *m, const struct manifest_contest *c,
                       uint16_t language);
/* Returns the millimetres for pdf_need that keep a question with its boxes. */
double print_question_room(struct pdf *p, void (*draw)(struct pdf *p, void *ctx), void *ctx);
/* Writes a name with its description and link, if it has either. */
void print_statement(struct pdf *p, const struct pdf_type *type, const char *name,
                     const struct manifest_details *d, uint16_t language);

struct print_paper {
	const struct manifest *m;
	const char *organisation, *help;   /* may be "" */
	const char *address;               /* where the ballot is returned */
	uint32_t deadline;                 /* shown in the local time zone */
	enum pdf_size size;
	bool is_invalid_blank;             /* an invalid answer spoils only its question */
	struct brand brand;
};
/* Instructions, the descriptions, and a ballot to fill in. */
void print_paper_sheets(struct pdf *p, const struct print_paper *paper, uint16_t style,
                        uint16_t language);
/* Those sheets for each style and language. */
MUST_USE enum status print_paper_ballot(uint8_t **out, size_t *len, const struct print_paper *paper,
                                        struct fault *fault);

/* The poster for polling places, with the fingerprint as digits, six words and a QR code. */
MUST_USE enum status print_poster(uint8_t **out, size_t *len, const struct manifest *m,
                                  enum pdf_size size, struct fault *fault);

struct print_card {
	char code[CREDENTIAL_CODE_TEXT];             /* secret */
	char print[CREDENTIAL_FINGERPRINT_TEXT];     /* the card's fingerprint, or "" */
	char note[PRINT_NOTE_BYTES];                 /* the envelope's label, or "" */
	uint16_t style;                              /* MANIFEST_NONE: a reserve card */
	unsigned int number;                         /* its place in the list, from 1 */
	const char *owner;                           /* at a meeting: the name in its link, or NULL */
	bool is_for_phone_only;                      /* there is no voting machine to scan it */
};

/* The advice on testing, on every card that a voting machine takes.  Translate it with words_in. */
extern const char PRINT_CARD_TESTING[];

/* Voting cards. Anybody with the file can vote, so the caller wipes it before freeing. */
MUST_USE enum status print_cards(uint8_t **out, size_t *len, const struct manifest *m,
                                 const struct print_card *cards, size_t count, enum pdf_size size,
                                 struct fault *fault);

/* Cards without names (bag.h), twelve to a sheet.  Each district, and the reserves, begin a new
 * sheet.  The caller wipes the file too. */
MUST_USE enum status print_bag(uint8_t **out, size_t *len, const struct manifest *m,
                               const struct print_card *cards, size_t count, enum pdf_size size,
                               struct fault *fault);

struct voters;
/* The register that members sign, in the order of their list, with new pages for each district. */
MUST_USE enum status print_register(uint8_t **out, size_t *len, const struct manifest *m,
                                    const struct voters *members,
                                    const struct register_lines *lines, enum pdf_size size,
                                    struct fault *fault);

struct people;
struct print_evening {
	const struct manifest *m;
	const struct people *people;
	uint32_t members[LIMIT_STYLES];
	unsigned int reserves;
	bool has_bag; /* the cards have no names */
};
/* The checklist for an evening in a hall, on one page. */
MUST_USE enum status print_checklist(uint8_t **out, size_t *len, struct print_evening *e,
                                     enum pdf_size size, struct fault *fault);

/*
 * Like print_cards, but for a print shop, as two files that different people handle: anonymous
 * double-sided cards (print_codes), and addresses (print_addresses). Both have the card numbers, in
 * the same order. Anybody with both files could vote, and see who voted.
 */
MUST_USE enum status print_codes(uint8_t **out, size_t *len, const struct manifest *m,
                                 const struct print_card *cards, size_t count, enum pdf_size size,
                                 struct fault *fault);
struct print_address {
	const char *lines;           /* with "\n" between them */
	unsigned int number;         /* of the card */
};
MUST_USE enum status print_addresses(uint8_t **out, size_t *len, const struct manifest *m,
                                     const struct print_address *addresses, size_t count,
                                     enum pdf_size size, struct fault *fault);

/* The data for a meeting's documents, which use the chair's language. All texts are borrowed. */
struct print_person {
	const char *name;
	const char *also;            /* who holds their proxy, or "" */
};
struct print_answer {
	const char *question;
	const char *answer;
};
struct print_meeting {
	const char *title, *day, *tag;         /* tag is the language tag */
	const struct print_person *people;     /* in the order of their cards */
	size_t people_len;
	const struct print_answer *said;   /* each question with its outcome */
	size_t said_len;
	uint8_t (*print)[32];                  /* each voting round's election fingerprint */
	const unsigned int *round;             /* the number of each voting round */
	size_t prints_len;
};
/* The attendance sheet, which members sign when they receive their card. */
MUST_USE enum status print_sign_in(uint8_t **out, size_t *len, struct print_meeting *e,
                                   enum pdf_size size, struct fault *fault);
/* The handout with the meeting's decisions, and how to verify them. */
MUST_USE enum status print_take_home(uint8_t **out, size_t *len, struct print_meeting *e,
                                     enum pdf_size size, struct fault *fault);

/* The record of the key ceremony. ST_PHASE: there is no election key yet. */
MUST_USE enum status print_ceremony(uint8_t **out, size_t *len, const struct audit *a,
                                    enum pdf_size size, struct fault *fault);

/* The schedule of who has the USB drive when, with telephone numbers. */
MUST_USE enum status print_visits(uint8_t **out, size_t *len, const struct manifest *m,
                                  const struct people *people, enum pdf_size size,
                                  struct fault *fault);
/* The minutes of who approved which step and when, from a verified archive. */
MUST_USE enum status print_minutes(uint8_t **out, size_t *len, const struct manifest *m,
                                   const char *archive, enum pdf_size size, struct fault *fault);

/* The checklist before a step (common/office/ready.h). ST_PHASE: the step is not due. */
MUST_USE enum status print_readiness(uint8_t **out, size_t *len, const struct election *e,
                                     enum tx_type step, enum pdf_size size, struct fault *fault);

#endif
