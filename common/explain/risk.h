/*
 * risk.h: the risk that remains after every check has passed: would the kiosk audits have detected
 * a fraud large enough to change the outcome?
 *
 * Ballots that no kiosk's close-of-poll report accounts for count as unaudited.  A gateway's report
 * is ignored, because two gateways may have relayed the same ballot.
 *
 * Invariant: nothing here is the probability that a result is right.
 */
#ifndef KALPIS_EXPLAIN_RISK_H
#define KALPIS_EXPLAIN_RISK_H

#include "common/audit/ballot_audit/odds.h"
#include "common/audit/chronicle.h"
#include "common/explain/result_words.h"

struct risk {
	struct odds_machine machine[LIMIT_KIOSKS + 1];   /* the last may hold the unaccounted ballots */
	size_t machines;
	uint64_t ballots;
	uint64_t unaccounted;                           /* ballots in no kiosk's close-of-poll report */
	uint64_t tests;                                 /* audited ballots */
	uint32_t kiosks, least;      /* kiosks (not gateways), and the fewest audits at any of them */
	bool is_remote;              /* the election allows online voting */
	bool has_stations;           /* people voted at polling stations, with kiosks and printed
	                              * slips */
};
/* Collects the ballots and audits of each kiosk.  The caller supplies is_meeting, because an
 * archive does not distinguish a meeting from a polling station. */
void risk_make(struct risk *out, const struct election *e, const struct chronicle *day,
               bool is_meeting);
/* Says how many ballots were audited.  Returns "" if there were no polling stations. */
const char *risk_summary(char out[static RESULT_TEXT], const struct risk *r, const char *tag);
/* Returns the summary, followed by how the audits were spread and which ballots they do not
 * cover. */
const char *risk_tests(char out[static RESULT_TEXT], const struct risk *r, const char *tag);

enum risk_kind {
	RISK_UNKNOWN,                /* no estimate; risk_why_unknown gives the reason */
	RISK_CLOSE,                  /* the probability of detecting a decisive fraud is below 95% */
	RISK_TESTED                  /* that probability is at least 95% */
};

struct risk_contest {
	enum risk_kind kind;
	uint64_t changed;            /* ballots that a fraud would have had to change */
	unsigned int caught;         /* probability of detecting such a fraud, in percent */
	uint64_t wanted;             /* audits needed for 95% detection; 0 if that is unreachable */
};
void risk_assess(struct risk_contest *out, const struct risk *r, const struct result_contest *c);
/* Returns why there is no estimate, as a static English string for words_in to translate. */
const char *risk_why_unknown(const struct result_contest *c);

/* In an online election, explains why the reported number of ballots may differ from the chain's.
 * Returns "" for any other incident or election. The string is static. */
const char *risk_explain_mismatch(const struct manifest *m, const struct audit_incident *i,
                                  const char *tag);

/* A question that verification cannot answer, with advice.  risk_reason returns these by number,
 * from 0, and NULL after the last.  They are static. */
struct risk_reason {
	const char *title, *text;    /* in English, for words_in to translate */
};
const struct risk_reason *risk_reason(const struct risk *r, unsigned int number);

#endif
