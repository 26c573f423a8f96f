/*
 * partner_list.h: the servers that the operator has listed as partners (docs/spec/partners.md).
 *
 * A server's "host" is its domain, with ":PORT" if its public addresses have one. Its console is at
 * console.HOST, and its elections are at NAME.HOST. The supervisor keeps a copy of the list in each
 * election's settings folder (hosted.h).
 */
#ifndef KALPIS_HOST_PARTNERS_PARTNER_LIST_H
#define KALPIS_HOST_PARTNERS_PARTNER_LIST_H

#include "common/http/https.h"
#include "tally-server/hosted/election/base/dir.h"

#define PARTNER_LIST_FILE "partners"
/* Written by the supervisor beside that list: a JSON object that maps each of the draft's partners
 * to the newest election format that it supports, or to 0 if it has not answered. */
#define PARTNER_LIST_FORMATS "partner-formats"

enum {
	PARTNER_LIST_MAX = 32,
	PARTNER_LIST_HOST_BYTES = 64 + 1,   /* also holds an origin */
	PARTNER_LIST_EXCEPTIONS_BYTES = 1024
};

struct partner_list {
	char self[PARTNER_LIST_HOST_BYTES];               /* this server's host */
	char exceptions[PARTNER_LIST_EXCEPTIONS_BYTES];   /* for common/base/address_filter.h */
	char host[PARTNER_LIST_MAX][PARTNER_LIST_HOST_BYTES];
	size_t count;
	char patterns[PARTNER_LIST_MAX * (PARTNER_LIST_HOST_BYTES + 2) + 1];   /* for the policy */
};

/* A short text that is returned by value. */
struct partner_name {
	char text[PARTNER_LIST_HOST_BYTES];
};

/* A missing file gives an empty list. */
void partner_list_read(struct partner_list *out, const struct dir *folder);
MUST_USE enum status partner_list_write(const struct partner_list *list, const struct dir *folder,
                                        struct fault *fault);

/* True for a listed partner, and false for this server itself. */
bool partner_list_has(const struct partner_list *list, const char *host);
/* Allows the consoles and elections of the listed partners. The result points into `list`. */
struct https_policy partner_list_policy(struct partner_list *list);

/* Checks the form of a host, such as "vote.example.org" or "localhost:8080". */
bool partner_list_is_host(const char *host);
/* Returns the origin of `name`, which is an election's name or "console", at that server. Returns
 * "" if the name is not a single label, or the origin would be too long. */
struct partner_name partner_list_origin(const char *host, const char *name);
/* True if `origin` is that of an election at this server. */
bool partner_list_is_origin(const char *host, const char *origin);
/* Returns the name at which the nodes of that server are reached. */
struct partner_name partner_list_node_host(const char *host);

#endif
