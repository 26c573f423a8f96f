/*
 * odds.c: computes the probability that ballot audits detect a fraud, assuming that the attacker
 * spreads it over the machines so as to avoid detection.
 */
#include "common/audit/ballot_audit/odds.h"

#include <stdbool.h>

static double power(double base, uint64_t times)
{
	double out = 1;

	while (times > 0) {
		if (times % 2 == 1)
			out *= base;
		base *= base;
		times /= 2;
	}
	return out;
}

/* Whether the attacker would alter ballots on this machine. `honest` is the number of unaltered
 * ballots per audit that the attacker leaves on each machine that is used. */
static bool is_used(const struct odds_machine *m, double honest)
{
	return m->tests > 0 && (double)m->ballots > (double)m->tests * honest;
}

/*
 * The attacker first uses the machines without audits.  On any other machine, altering one more
 * ballot lowers log P(undetected) by audits / unaltered ballots.  At the optimum this marginal cost
 * is equal on all machines used, so each has the same number (`honest`) of unaltered ballots per
 * audit.  The loop finds that number by dropping the machines that are too well audited to use.
 */
unsigned int odds_detection(const struct odds_machine *machines, size_t len, uint64_t changed)
{
	double left = (double)changed, honest = 0, missed = 1;
	bool is_settled = false;

	for (size_t i = 0; i < len; i++)
		left -= machines[i].tests == 0 ? (double)machines[i].ballots : 0;
	if (left <= 0)
		return 0;
	while (!is_settled) {
		double ballots = 0, tests = 0, next;

		for (size_t i = 0; i < len; i++) {
			ballots += is_used(&machines[i], honest) ? (double)machines[i].ballots : 0;
			tests += is_used(&machines[i], honest) ? (double)machines[i].tests : 0;
		}
		if (ballots <= left)
			return tests > 0 ? 100 : 0;      /* too few ballots for such a fraud */
		next = (ballots - left) / tests;
		is_settled = next <= honest;
		honest = is_settled ? honest : next;
	}
	for (size_t i = 0; i < len; i++)
		if (is_used(&machines[i], honest))
			missed *= power((double)machines[i].tests * honest / (double)machines[i].ballots,
			                machines[i].tests);
	return (unsigned int)((1 - missed) * 100 + 1e-9);
}

uint64_t odds_audits_needed(uint64_t ballots, uint64_t changed)
{
	const double missed = 1 - ODDS_ENOUGH / 100.0;
	uint64_t least = 1, most = ballots;

	if (changed >= ballots)
		return 1;
	if (power(1 - (double)changed / (double)ballots, most) > missed)
		return 0;
	while (least < most) {
		uint64_t middle = least + (most - least) / 2;

		if (power(1 - (double)changed / (double)ballots, middle) > missed)
			least = middle + 1;
		else
			most = middle;
	}
	return least;
}
