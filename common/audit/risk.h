/*
 * risk.h: the risk that remains after every check has passed: would the kiosk audits have detected
 * a fraud large enough to change the outcome?
 *
 * Ballots that no kiosk's close-of-poll report accounts for count as unaudited.  A gateway's report
 * is ignored, because two gateways may have relayed the same ballot.
 *
 * Invariant: nothing here is the probability that a result is right.
 */
#ifndef KALPIS_AUDIT_RISK_H
#define KALPIS_AUDIT_RISK_H

#include "common/audit/chronicle.h"
#include "common/audit/odds.h"
#include "common/audit/result_words.h"

struct risk {
	struct odds_machine machine[LIMIT_KIOSKS + 1];   /* the last may hold the unaccounted ballots */
	size_t machines;
	uint64_t ballots;
	uint64_t unaccounted;
	uint64_t tests;
	uint32_t kiosks, least;      /* without gateways; least: the fewest audits at one kiosk */
	bool is_remote;
	bool has_stations;           /* people voted at polling stations, with kiosks and slips */
};
/* is_meeting: the publisher says so; an archive does not tell a meeting from a polling station. */
void risk_make(struct risk *out, const struct election *e, const struct chronicle *day,
               bool is_meeting);
/* "96 ballots were audited at a kiosk, and all were correct."; "" without polling stations. */
const char *risk_summary(char out[static RESULT_TEXT], const struct risk *r, const char *tag);
/* The summary, then how the audits were spread and which ballots they do not cover. */
const char *risk_tests(char out[static RESULT_TEXT], const struct risk *r, const char *tag);

enum risk_kind {
	RISK_UNKNOWN,                /* risk_why says why */
	RISK_CLOSE,                  /* the audits would detect fewer than 95 of 100 such frauds */
	RISK_TESTED
};

struct risk_contest {
	enum risk_kind kind;
	uint64_t changed;            /* ballots that a fraud would have had to change */
	unsigned int caught;         /* of 100 such frauds */
	uint64_t wanted;             /* audits that would detect 95 of them; 0: no number would */
};
void risk_look(struct risk_contest *out, const struct risk *r, const struct result_contest *c);
/* Why there is no estimate.  Static, in English, for words_in. */
const char *risk_why(const struct result_contest *c);

/* What can make a gateway's count of ballots differ from the chain's; else "".  Static. */
const char *risk_explain_mismatch(const struct manifest *m, const struct audit_incident *i,
                                  const char *tag);

/* What the checks cannot show, and what can be done about it.  Static; NULL after the last. */
struct risk_reason {
	const char *title, *text;    /* in English, for words_in */
};
const struct risk_reason *risk_reason(const struct risk *r, unsigned int number);

#endif
