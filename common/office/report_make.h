/*
 * report_make.h: how officer, registrar and trustees write a report (ledger/report.h): offline,
 * from words on a command line, into a file that any node submits.
 *
 * In format 2 the chain has only hashes of what is said; the words go into a paper beside the
 * transaction (report_words.h).
 *
 * Invariant: what is made would be taken by the chain that the caller has checked, or is refused
 * here with the reason.
 */
#ifndef KALPIS_OFFICE_REPORT_MAKE_H
#define KALPIS_OFFICE_REPORT_MAKE_H

#include "common/audit/audit.h"
#include "common/office/office.h"
#include "common/office/report_words.h"
#include "crypto/sign.h"

/* As given; NULL where it is not.  One of the first four says which report it is. */
struct report_wish {
	const char *evidence;     /* a file NAME.evidence */
	const char *about;        /* "trustee:3", "node:2", "kiosk:17", "officer", "registrar" */
	const char *category;     /* "equipment", ... */
	const char *complaints;   /* how many voters complained about the kiosk */
	const char *kiosk;        /* of an incident or of complaints: its number */
	const char *tx;           /* of a complaint: 64 digits */
	const char *text;
	const char *attach;       /* a file; format 2 */
};
/* The options of a command that fill it. */
#define REPORT_OPTIONS(wish) \
	{ "evidence", 'E', CLI_TEXT, &(wish).evidence, "FILE", \
	  "report the misconduct that this file (NAME.evidence) proves", 0, 0, false }, \
	{ "about", 'A', CLI_TEXT, &(wish).about, "PARTY", \
	  "complain about trustee:N, node:N, kiosk:N, officer or registrar", 0, 0, false }, \
	{ "transaction", 'T', CLI_TEXT, &(wish).tx, "HEX", \
	  "for a complaint: the transaction that it concerns", 0, 0, false }, \
	{ "category", 'C', CLI_TEXT, &(wish).category, "CATEGORY", \
	  "report an incident: equipment, power, network, access, papers, security, other", 0, 0, \
	  false }, \
	{ "complaints", 0, CLI_TEXT, &(wish).complaints, "NUMBER", \
	  "after the close: how many voters said that a kiosk had the wrong choices", 0, 0, false }, \
	{ "kiosk", 'n', CLI_TEXT, &(wish).kiosk, "NUMBER", \
	  "the kiosk of an incident or of complaints", 0, 0, false }, \
	{ "text", 't', CLI_TEXT, &(wish).text, "TEXT", \
	  "what happened; this text is public and permanent", 0, 0, false }, \
	{ "attach", 0, CLI_TEXT, &(wish).attach, "FILE", \
	  "a file to attach (format 2 and later)", 0, 0, false }

/* What is about to be signed. */
struct report_made {
	uint8_t *wire;               /* owned: the transaction, with room for the signature */
	size_t len;
	bool has_words;              /* format 2 */
	struct report_words words;
	uint8_t *file;               /* owned: the attachment is in it */
};

/* "trustee:3": nodes are counted from 1, as trustees are.  ST_FORMAT. */
MUST_USE enum status report_party_parse(struct report_party *out, const char *text);

/* *a is the election as far as it is known.  report_free in any case. */
MUST_USE enum status report_draft(struct report_made *r, const struct report_party *by,
                                  const struct report_wish *wish, const struct audit *a,
                                  struct fault *fault);
/* Signs the draft, and tries it on the chain.  r->wire is then the whole transaction. */
MUST_USE enum status report_sign(struct report_made *r, const struct sign_secret *secret,
                                 const struct audit *a, struct fault *fault);
/* Say on stdout what is about to be signed, and that it stays. */
void report_show(const struct report_made *r, const struct audit *a);
/* Sign it, try it on the chain, and write the file; and OUT.words with what it says. */
MUST_USE enum status report_finish(struct report_made *r, const struct sign_secret *secret,
                                   const struct audit *a, const char *out, struct fault *fault);
void report_free(struct report_made *r);

#endif
