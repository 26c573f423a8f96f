/*
 * figures.c: adds up the kiosks' close-of-poll reports, and records each count that differs from
 * the chain.
 *
 * Invariant: a mismatch never affects the verdict.  All mismatches are counted, and they are listed
 * by importance: the ballot total, then missing reports, then each kiosk's number of audits.
 */
#include "common/audit/figures.h"

#include <stdarg.h>
#include <stdio.h>

void figures_add(struct reading *r, const struct tx *tx)
{
	struct tx_closing c;

	if (tx->type == TX_KIOSK_CLOSING &&
	    tx_closing_decode(&c, tx, r->a->manifest->format) == ST_OK)
		r->closings[c.kiosk] = (struct closing){ .said = true, .cast = c.cast,
		                                         .tested = c.tested };
}

/* Appends incident i with the formatted text.  If the list is full, the incident is only
 * counted. */
__attribute__((format(printf, 3, 4)))
static void note(struct audit *a, struct audit_incident i, const char *format, ...)
{
	va_list args;

	if (a->incidents_len == AUDIT_INCIDENTS) {
		a->incidents_more++;
		return;
	}
	va_start(args, format);
	(void)vsnprintf(i.text, sizeof(i.text), format, args);
	va_end(args);
	a->incidents[a->incidents_len++] = i;
}

/* Ballots do not identify their kiosk, so only the total can be compared. */
static void compare_ballots(const struct reading *r, const struct state_summary *s)
{
	struct audit_incident i = { .figure = FIGURE_BALLOTS, .found = s->ballots };
	char said[24];

	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++)
		i.said += r->closings[k].cast;
	(void)snprintf(said, sizeof(said), "%llu", (unsigned long long)i.said);
	if (s->closings == s->kiosks ? i.said != i.found : i.said > i.found)
		note(r->a, i, fault_word("ballots cast at kiosks: %s said, %u on the chain"), said,
		     s->ballots);
}

void figures_compare(const struct reading *r)
{
	struct audit *a = r->a;
	struct state_summary s;

	election_summary(a->election, &s);
	if (election_phase(a->election) != PHASE_FINAL)
		return;   /* kiosks may still submit reports */
	compare_ballots(r, &s);
	if (s.closings != s.kiosks)
		note(a, (struct audit_incident){ .figure = FIGURE_CLOSINGS, .said = s.closings,
		                                 .found = s.kiosks },
		     fault_word("kiosks that signed their closing: %u said, %u on the chain"),
		     s.closings, s.kiosks);
	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++) {
		const struct closing *c = &r->closings[k];
		unsigned int tests = election_kiosk_tests(a->election, k);

		if (c->said && c->tested != tests)
			note(a, (struct audit_incident){ .figure = FIGURE_TESTS, .kiosk = k,
			                                 .said = c->tested, .found = tests },
			     fault_word("tests of kiosk %u: %u said, %u on the chain"), k, c->tested, tests);
	}
}

const char *audit_figure_name(enum audit_figure figure)
{
	static const char *const NAME[] = {
		[FIGURE_BALLOTS] = "ballots", [FIGURE_CLOSINGS] = "closings", [FIGURE_TESTS] = "tests",
	};

	return NAME[figure];
}
