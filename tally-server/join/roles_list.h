/*
 * roles_list.h: every election on this computer, for commands that run beside its window.  The two
 * roles of an organiser who is a trustee are one election.
 */
#ifndef KALPIS_JOIN_ROLES_LIST_H
#define KALPIS_JOIN_ROLES_LIST_H

#include "tally-server/join/roles.h"

struct roles_list {
	struct member *members; /* owned; oldest first */
	size_t count;
	bool is_second_role[MEMBERS_MAX];
	struct roles loaded;
	int locks[ROLES_MAX]; /* of the scratch folders, which all such commands share */
};

void roles_list_open(struct roles_list *list, const char *home);
/* Is this member an election's first role?  Load the members before it first. */
bool roles_list_begins(const struct roles_list *list, size_t index);
/* Loads and surveys that election into list->loaded, in place of the last. */
MUST_USE enum status roles_list_load(struct roles_list *list, size_t index, struct fault *fault);
/* Lets other commands load theirs.  The loaded chain's file must not be read afterwards. */
void roles_list_unlock(struct roles_list *list);
void roles_list_unload(struct roles_list *list);
void roles_list_close(struct roles_list *list);

#endif
