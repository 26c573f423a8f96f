/*
 * changes.h: requests to change a member's voting card, which the service carries out in batches.
 *
 * Request N is the file `changes/N`.  Members count from 1, and times are minutes since 1970.
 */
#ifndef KALPIS_HOST_STATE_CHANGES_H
#define KALPIS_HOST_STATE_CHANGES_H

#include "common/rules/election.h"
#include "tally-server/hosted/election/base/layout.h"

struct change {
	unsigned int number;   /* 0: not saved yet */
	uint64_t asked;        /* when the change was requested */
	size_t member;
	bool is_urgent;        /* it does not wait for the next batch */
	bool is_removal;       /* removes the member: nobody gets the new card's code */
	bool is_hosted;        /* `kalpis server` runs the election: batches every 5 minutes */
	bool is_letter;        /* the new code is printed, although the member has an address */
};

/* The requests that have not been carried out, oldest first. */
struct changes {
	struct change *at;
	size_t count;
	unsigned int next;     /* the first unused number */
};

/* Reads the requests that have not been carried out. Call changes_free afterwards, also after a
 * failure. */
MUST_USE enum status changes_read(struct changes *out, const struct election_dir *dir,
                                  struct fault *fault);
void changes_free(struct changes *list);
/* Returns the member's latest request in the list, or NULL if there is none. */
const struct change *changes_find(const struct changes *list, size_t member);
/* Writes a request to its file, and numbers it if it is new. list->at is not updated. */
MUST_USE enum status changes_save(struct changes *list, const struct election_dir *dir,
                                  struct change *change, struct fault *fault);
/* Marks a request as done, and deletes the files of the replacement card that was made for it. */
MUST_USE enum status changes_finish(const struct election_dir *dir, unsigned int number,
                                    struct fault *fault);

/* Returns the time at which a request is carried out. Requests are batched daily, and hourly on the
 * last day, so that the public chain does not show whose request changed which card. A hosted
 * election uses five-minute batches, which trades most of that privacy for a short wait. Urgent
 * requests, and those of the last hour, are due at once. */
uint64_t changes_due(const struct change *change, uint64_t closes);
/* Returns whether the member has a voting card. A member who was added late has none until given
 * one of the roll's vacant places. */
bool changes_has_card(const struct election_dir *dir, size_t member);
/* How many more codes the manifest allows to be replaced, after the requests in the list. */
uint32_t changes_left(const struct changes *list, const struct election_dir *dir,
                      const struct election *e);

#endif
