/*
 * properties.h: the fairness properties that a counting rule can declare (docs/spec/outcomes.md
 * §12). tests/unit/count/test_count_properties.c checks each declared property, and must find a
 * counterexample to each one that a rule does not declare.
 */
#ifndef KALPIS_COUNT_PROPERTIES_H
#define KALPIS_COUNT_PROPERTIES_H

enum count_property {
	PROPERTY_SYMMETRY = 1 << 0,
	PROPERTY_MONOTONE = 1 << 1,
	/* Rules that elect candidates. */
	PROPERTY_MAJORITY = 1 << 2,
	PROPERTY_DROOP = 1 << 3,
	PROPERTY_CONDORCET_WINNER = 1 << 4,
	PROPERTY_CONDORCET_LOSER = 1 << 5,
	/* Rules that share seats among lists. */
	PROPERTY_LOWER_QUOTA = 1 << 6,
	PROPERTY_UPPER_QUOTA = 1 << 7,
	PROPERTY_HOUSE_MONOTONE = 1 << 8
};

#endif
