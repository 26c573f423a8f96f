/*
 * changes.h: requests to change a member's voting card, which the service carries out in batches.
 *
 * Request N is the file `changes/N`.  Members count from 1, and times are minutes since 1970.
 */
#ifndef KALPIS_HOST_ONLINE_CHANGES_H
#define KALPIS_HOST_ONLINE_CHANGES_H

#include "common/rules/election.h"
#include "tally-server/host/layout.h"

struct change {
	unsigned int number;   /* 0: not saved yet */
	uint64_t asked;
	size_t member;
	bool is_urgent;        /* it does not wait for the next batch */
	bool is_removal;       /* the new card's code is destroyed */
	bool is_hosted;        /* its batches are five minutes apart */
};

/* The requests that have not been carried out, oldest first. */
struct changes {
	struct change *at;
	size_t count;
	unsigned int next;     /* the first unused number */
};

/* Call changes_free afterwards, also after a failure. */
MUST_USE enum status changes_read(struct changes *out, const struct election_dir *dir,
                                  struct fault *fault);
void changes_free(struct changes *list);
/* NULL if the member has no request. */
const struct change *changes_find(const struct changes *list, size_t member);
/* Gives a new request its number.  list->at is not updated. */
MUST_USE enum status changes_save(struct changes *list, const struct election_dir *dir,
                                  struct change *change, struct fault *fault);
/* Marks a request as done, and destroys its reserve card. */
MUST_USE enum status changes_finish(const struct election_dir *dir, unsigned int number,
                                    struct fault *fault);

/* Batches are daily, and hourly on the last day, so that the chain does not show whose request
 * changed which card.  A hosted election gives up most of that for a short wait.  In the last hour
 * nothing waits. */
uint64_t changes_due(const struct change *change, uint64_t closes);
/* False for a late voter who has not been given a vacant place yet. */
bool changes_has_card(const struct election_dir *dir, size_t member);
/* How many more codes the manifest allows to be replaced, after the requests in the list. */
uint32_t changes_left(const struct changes *list, const struct election_dir *dir,
                      const struct election *e);

#endif
