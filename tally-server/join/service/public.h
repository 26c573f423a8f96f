/*
 * public.h: keeps a host's public page running from the start of the chain
 * (docs/spec/public-page.md).
 *
 * Invariant: the page is served only at an address at which another member has answered, so a
 * laptop that is taken to another network shows nothing there.
 */
#ifndef KALPIS_JOIN_SERVICE_PUBLIC_H
#define KALPIS_JOIN_SERVICE_PUBLIC_H

#include "common/view/public_page.h"
#include "tally-server/join/snapshot.h"

enum public_state {
	PUBLIC_NONE,  /* there is no chain, or this member has no page */
	PUBLIC_OFF,   /* the user has switched it off */
	PUBLIC_ALONE, /* no other member has answered at this address yet */
	PUBLIC_SERVING,
	PUBLIC_BROKEN
};

/* It starts zeroed. */
struct public_service {
	struct public_page page;
	struct address address; /* the page's */
	bool is_heard;          /* another member has answered there */
	bool has_failed;        /* and has not survived a start since */
	uint64_t not_before_ms; /* of the next decision */
	uint64_t recorded;      /* what the list of nodes was made from: see inputs_of */
	bool is_archive_old;    /* the page keeps an earlier file, until relink_ms */
	uint64_t relink_ms;
};

/* Returns when it wants to be called again, by clock_mono_ms, or UINT64_MAX. Call it also when a
 * child has ended. */
uint64_t public_tend(struct public_service *p, const struct snapshot *s);
void public_stop(struct public_service *p, const struct member *m);

/* Gives the earlier votes' archives their public names in a folder, where verifiers find them. */
MUST_USE enum status public_link_earlier(const struct member *m, const char *folder);

/* --- the first vote's result, which the service publishes with the result folder -------------- */

struct public_result {
	char folder[LIMIT_PATH_BYTES], url[PUBLIC_PAGE_URL_BYTES];
};

/* Is the page being served without this version of the result?  If so, *out says where it goes. */
bool public_awaits_result(struct public_result *out, const struct snapshot *s,
                          unsigned int version);
/* Once its pages have been made from `archive`, serves that beside them. */
MUST_USE enum status public_take_result(const struct public_result *r, const char *archive,
                                        unsigned int version);

/* --- for the officials' screen --------------------------------------------------------------- */

/* What the member's service last reported. With PUBLIC_SERVING or PUBLIC_BROKEN, *address is the
 * page's. */
enum public_state public_read_state(struct address *address, const struct member *m);
/* Removes that report, so that it cannot pass for the present after a restart. */
void public_forget_state(const struct member *m);
bool public_is_switched_off(const struct member *m);
MUST_USE enum status public_switch(const struct member *m, bool is_on, struct fault *fault);

#endif
