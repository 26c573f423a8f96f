/*
 * roles.h: the roles that one window serves, each with its view of the election.  There are two if
 * the organiser is also a trustee.  Each then has its own member folder, service and ports, so the
 * other computers see two members at one address.
 */
#ifndef KALPIS_JOIN_ROLES_H
#define KALPIS_JOIN_ROLES_H

#include "common/desk/situation.h"
#include "common/transport/network/replacement.h"
#include "tally-server/join/snapshot.h"

enum { ROLES_MAX = 2 };

struct role {
	struct member member;
	struct snapshot *now;       /* owned */
	struct fault trouble;       /* why `now` has no workspace, if there is an error */
	bool is_connected;          /* its service runs */
	struct replacements replacements;
	struct computers computers; /* these two are valid if now->has_workspace */
	struct situation situation;
};

/* All zeros can be freed. */
struct roles {
	struct role role[ROLES_MAX]; /* the organiser's comes first */
	size_t count;
};

/* Verifies the role's files and chain again, in the scratch folder of snapshot_open.  Fails only if
 * memory runs out. */
MUST_USE enum status roles_load(struct role *r, const char *scratch, struct fault *fault);
/* Brings every situation up to date with the clock, and with what the computers have reported. */
void roles_survey(struct roles *all);
void roles_free(struct roles *all);

/* Has it a workspace, and a ballot that names its key? */
bool role_is_sound(const struct role *r);
/* This role's own entry, or that of its registrar.  The role must have a workspace. */
const struct participant *role_participant(const struct role *r, enum person_role which);
/* The role whose view of the election is shown.  A trustee's has the newest blocks. */
const struct role *roles_main(const struct roles *all);
/* Is `other` the second role of the person whose role r is?  r must be loaded. */
bool roles_belong_together(const struct role *r, const struct member *other);

#endif
