/*
 * result_ranked.h: counts a ranked contest from the rankings or pairs that the chain publishes.
 */
#ifndef KALPIS_AUDIT_RESULT_RANKED_H
#define KALPIS_AUDIT_RESULT_RANKED_H

#include "common/audit/result.h"

/* For result.c: fills c->piles or c->pairs from c->total. */
MUST_USE enum status result_read_ranked(struct result_contest *c);
/* For result_count.c: fills c->count, c->outcome, c->view and c->table from those. */
MUST_USE enum status result_count_ranked(struct result_contest *c);

#endif
