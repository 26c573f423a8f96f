/*
 * members.h: the member list of an online election.
 */
#ifndef KALPIS_HOST_ONLINE_MEMBERS_H
#define KALPIS_HOST_ONLINE_MEMBERS_H

#include "tally-server/host/online/online.h"

/* The texts borrow from the list. */
struct member {
	const char *address, *style, *weight, *label;
};

struct members {
	char *text;
	struct member *at;
	size_t count;
};

MUST_USE enum status members_import(struct online *o, const char *path, struct fault *fault);
/* There is room for one more member.  Call members_free afterwards, also after a failure. */
MUST_USE enum status members_load(struct members *out, struct fault *fault);
MUST_USE enum status members_save(const struct members *m, struct fault *fault);
/* By address or register number.  m->count: nobody. */
size_t members_find(const struct members *m, const char *who);
void members_free(struct members *m);
/* How many can be added to a list of this size. */
uint32_t members_vacant(size_t count);

#endif
