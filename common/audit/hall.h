/*
 * hall.h: compares the statements from a hall with the chain (docs/spec/hall.md §4, 6.1).
 *
 * Invariant: nothing here changes a verdict or an outcome.
 */
#ifndef KALPIS_AUDIT_HALL_H
#define KALPIS_AUDIT_HALL_H

#include "common/ledger/statement.h"
#include "common/rules/election.h"

#include <stdio.h>

enum { HALL_AUTHORS = 2 + LIMIT_TRUSTEES };

/* One author's current entry. A value is a number of signatures, or an enum statement_finding. */
struct hall_entry {
	struct report_party by;
	uint32_t value;
	uint32_t first;  /* the value of this author's earliest entry */
	uint32_t papers; /* only in a hand count */
};

/* The current entries about one district or contest. */
struct hall_entries {
	struct hall_entry at[HALL_AUTHORS]; /* the officer, the registrar, then the trustees */
	unsigned int count;                 /* 0: this copy has none */
	uint32_t leading;                   /* the least favourable value (4.3, 4.4) */
	bool is_witnessed;                  /* a trustee who is no official stated that one */
};

/* The register beside the ballots. It is all zero without `hall`, and outside phases 8 and 9. */
struct hall_count {
	const struct election *election;
	bool is_due; /* the ballots are final, so they can be compared */
	uint32_t ballots[LIMIT_UNITS], surplus[LIMIT_UNITS]; /* by district */
	uint32_t all_surplus;
	uint32_t lost; /* ballots that kiosks listed and the chain lacks */
};

/* How many statements the chain has. Each one outdates the result's documents. */
unsigned int hall_statements(const struct election *e);
/* e is borrowed. */
void hall_count(struct hall_count *out, const struct election *e);
/* The entries about a district's register. In a count that is not due, `leading` means nothing. */
void hall_register(struct hall_entries *out, const struct hall_count *count, uint16_t unit);
/* The entries about a contest's hand count. */
void hall_findings(struct hall_entries *out, const struct election *e, uint16_t contest);
/* A contest's extra ballots, with those that lost ballots may hide (4.5). */
uint32_t hall_extra_ballots(const struct hall_count *count, uint16_t contest);
/* An author's name in the manifest. */
const char *hall_person(const struct manifest *m, const struct report_party *by);

/* "officer", "trustee-2", and "too-close": names for programs, which are never translated. */
const char *hall_author_name(char out[static PARTY_TEXT], const struct report_party *by);
const char *hall_finding_name(enum statement_finding finding);
/* Prints the lines of 6.1. */
void hall_print_lines(FILE *out, const struct election *e);

#endif
