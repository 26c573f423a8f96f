/*
 * show.h: prints a proposal for those who are about to sign it.  Texts for voters are printed in
 * every language of the election.
 */
#ifndef KALPIS_OFFICE_SHOW_H
#define KALPIS_OFFICE_SHOW_H

#include "common/ledger/amend.h"
#include "common/office/act.h"

/* Prints the text in the first language after the label, then in each other language. */
void show_text(const char *label, const struct manifest *m, const struct manifest_text *text);

/* The number of voters of each ballot style that a roll change removes and adds. */
struct roll_counts {
	uint32_t struck[LIMIT_STYLES], added[LIMIT_STYLES];
};
/* Counts the voters that the roll change c removes and adds. Returns ST_ROLL if it removes somebody
 * who is not on the roll. */
MUST_USE enum status count_roll_change(struct roll_counts *out, const struct election *e,
                                       const struct amend_roll *c);

/* Prints whom a decision would seat in a slate of posts, and whom to ask first (slate.md §3). */
MUST_USE enum status show_succession(const struct election *e, const struct amend_notice *decision);
/* Prints what a proposal would do, and who has signed it. act_judge must have accepted the
 * proposal. After a failure it has not been shown completely, and must not be signed. */
MUST_USE enum status show_proposal(const struct election *e, const struct proposal *p);

#endif
