/*
 * hall.h: compares the statements from a hall with the chain (docs/spec/hall.md §4, 6.1).
 *
 * Invariant: nothing here changes a verdict. Only the number present affects an outcome.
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
	uint32_t without_card; /* only in the register */
	uint16_t decisions;    /* only in a hand count: those that the compared result had */
	bool has_settled;      /* this author is one of the trustees who settled an entry (3.8) */
};

/* The current entries about one district or contest. */
struct hall_entries {
	struct hall_entry at[HALL_AUTHORS]; /* the officer, the registrar, then the trustees */
	unsigned int count;                 /* 0: this copy has none */
	uint32_t leading;                   /* the settled or least favourable value (4.3, 4.4) */
	bool is_witnessed;                  /* a trustee who is no official stated that one */
	bool is_settled;
	struct hall_entry settled; /* then the final count, or the settled finding (3.8) */
};

/* The members present in a district, by the register alone (8.2): 0 to UINT32_MAX if unknown. */
struct hall_attendance {
	uint32_t least, most;
	bool is_final;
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
static inline unsigned int hall_statements(const struct election *e)
{
	return election_statements(e);
}

/* e is borrowed. */
void hall_count(struct hall_count *out, const struct election *e);
/* The entries about a district's register. In a count that is not due, `leading` means nothing. */
void hall_register(struct hall_entries *out, const struct hall_count *count, uint16_t unit);
/* The entries about a contest's hand count. */
void hall_findings(struct hall_entries *out, const struct election *e, uint16_t contest);
/* Only the first `statements` statements count, unless there is a final count (8.3). */
struct hall_attendance hall_attendance(const struct election *e, uint16_t unit,
                                       unsigned int statements);
/* A contest's extra ballots (4.5). */
uint32_t hall_extra_ballots(const struct hall_count *count, uint16_t contest);
/* An author's name in the manifest. */
const char *hall_person(const struct manifest *m, const struct report_party *by);

/* "officer", "trustee-2", and "too-close": names for programs, which are never translated. */
const char *hall_author_name(char out[static PARTY_TEXT], const struct report_party *by);
const char *hall_finding_name(enum statement_finding finding);
/* Prints the lines of 6.1. */
void hall_print_lines(FILE *out, const struct election *e);

/* --- those present (§8; present.c) ----------------------------------------------------------- */

/* One author's entries alone never narrow a bound. Bounds that two have narrowed can only widen,
 * until t trustees make a count final. */
struct present {
	bool is_bounded;      /* 8.1 applies; otherwise all of this is zero */
	uint64_t least, most; /* members */
	bool is_final;        /* no further count of the register can change the bounds */
};

/* 8.2, for a district. `statements` is the number of 8.3: see election_statements_seen. */
struct present present_in_district(const struct election *e, uint16_t unit,
                                   unsigned int statements);
/* 8.4, for a contest's unweighted count. with_removed: see outcomes.md 1.6. */
struct present present_in_contest(const struct election *e, uint16_t contest,
                                  unsigned int statements, bool with_removed);
/* Would some outcome wait for the register, if only so many statements counted? True if that cannot
 * be computed. */
bool present_is_awaited(const struct election *e, unsigned int statements);

#endif
