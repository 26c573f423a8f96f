/*
 * recount.h: counts a file of plaintext ballots with the modules that count an election, and
 * prints the result.
 *
 * There is no election to seed a lot, so a count in rounds continues with an arbitrary but fixed
 * choice.  Both outputs say where that happened.
 */
#ifndef KALPIS_OBSERVER_COUNT_RECOUNT_H
#define KALPIS_OBSERVER_COUNT_RECOUNT_H

#include "common/count/count.h"
#include "common/explain/reopen_words.h"
#include "voter-client/observer/count/ballot_file.h"

struct recount {
	struct ballot_file file;
	const struct count_rule *rule;
	struct outcome_rule limits;
	/* recount_run sets the rest. */
	struct count count;
	struct count_pairs pairs;
	struct reopen_ballots against_reopen[RANKING_OPTIONS_MAX];
	uint32_t ballots;            /* without those that --duplicates leaves out */
	uint32_t blank;              /* ballots that rank nobody, or only withdrawn candidates */
	uint64_t winners, tied;      /* sets, as in count.h */
	uint8_t left_out;            /* in a trial: rows with any of these marks are not counted */
	bool skips_high;             /* likewise, the rows with a rank that is too high */
	uint64_t old_winners;        /* by format 7's rule for re-opening; `winners` if it is unused */
	bool has_lot;                /* a round needed a lot */
	uint8_t order[RANKING_OPTIONS_MAX];   /* all candidates by place; those without one come last */
};

/* Refuses marks that the rule cannot count, and winners that depend on an unanswered question:
 * which duplicates count, or whether a word such as "None" is a candidate. */
MUST_USE enum status recount_run(struct recount *r, struct fault *fault);
void recount_free(struct recount *r);

void recount_print(const struct recount *r);
MUST_USE enum status recount_print_json(const struct recount *r);

#endif
