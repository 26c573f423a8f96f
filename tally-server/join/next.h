/*
 * next.h: decides what the person at this computer does next.  The workflow's rules (desk.h) say
 * whose turn it is.  This adds only the tests that must pass before anybody signs.
 */
#ifndef KALPIS_JOIN_NEXT_H
#define KALPIS_JOIN_NEXT_H

#include "tally-server/join/drive.h"

enum next_kind {
	NEXT_NOTHING,
	NEXT_DIALOGUE,     /* it starts by itself, since there is no time to choose */
	NEXT_OPEN,         /* these three wait until a trustee asks for them */
	NEXT_CLOSE,
	NEXT_COUNT
};

struct next {
	enum next_kind kind;
	enum desk_role role;       /* whose dialogue: the organiser may have two roles */
	bool has_request;          /* an official's proposal awaits this trustee */
};

struct next next_of(const struct snapshot *s);
/* Has the member in slot `from` reached the trustee `to` at that trustee's present address? */
enum reach_result next_reach(const struct snapshot *s, unsigned int from, unsigned int to);
/* Does this trustee report another ballot than the one on this computer? */
bool next_has_other_ballot(const struct snapshot *s, unsigned int trustee);
/* Returns the number of this kiosk's key, or 0 if it has none. */
unsigned int next_machine_number(const struct snapshot *s);
/* Is this kiosk admitted to the election? */
bool next_is_admitted(const struct snapshot *s);
struct member_path next_machine_config(const struct snapshot *s);
/* Does this computer have the registrar's role, alone or with the officer's? */
bool next_is_registrar(const struct snapshot *s);
bool next_is_over(const struct snapshot *s);

#endif
