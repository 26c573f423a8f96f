/*
 * odds.h: the probability that ballot audits detect a cheating voting machine.
 *
 * The tally cannot show that a machine encrypted something other than the voter's choices; only an
 * audited ballot can.  If a machine alters k of N ballots, n random audits all miss the fraud with
 * probability (1 - k/N)^n.
 *
 * Invariant: estimates are conservative.  The attacker is assumed to spread the altered ballots so
 * that detection is least likely, and probabilities are rounded down.
 */
#ifndef KALPIS_AUDIT_ODDS_H
#define KALPIS_AUDIT_ODDS_H

#include <stddef.h>
#include <stdint.h>

struct odds_machine {
	uint64_t ballots, tests;   /* tests: audited ballots */
};

/* Returns the probability, in percent, of detecting a fraud that alters `changed` ballots. */
unsigned int odds_detection(const struct odds_machine *machines, size_t len, uint64_t changed);

enum { ODDS_ENOUGH = 95 };   /* the target probability of detection, in percent */

/* Returns how many audits, spread over the machines in proportion to their ballots, give a 95%
 * probability of detecting that `changed` of the ballots were altered. Returns 0 if even one audit
 * per ballot would not be enough. */
uint64_t odds_audits_needed(uint64_t ballots, uint64_t changed);

#endif
