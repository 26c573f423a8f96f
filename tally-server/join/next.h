/*
 * next.h: what the person at this computer does next.  The situation (situation.h) says whose turn
 * it is.  This adds only what the other computers cannot know, such as which files are here.
 */
#ifndef KALPIS_JOIN_NEXT_H
#define KALPIS_JOIN_NEXT_H

#include "tally-server/join/roles.h"

enum next_kind {
	NEXT_NOTHING,
	NEXT_DIALOGUE, /* typing `go` starts it, unless it has started by itself */
	NEXT_OPEN,     /* these three wait until a trustee asks for them */
	NEXT_CLOSE,
	NEXT_COUNT
};

struct next {
	enum next_kind kind;
	enum person_role role;     /* whose dialogue: the organiser may be the registrar too */
	bool is_advised;           /* false: it can be done, but waiting is better */
	bool has_request;          /* an official's proposal awaits this trustee */
};

struct next next_of(const struct role *r);
/* The word that starts it, or "" for NEXT_NOTHING. */
const char *next_word(enum next_kind kind);
/* Describes what the command `more` does now, untranslated.  NULL: it is not offered. */
const char *next_more(const struct role *r);

/* A file of the person's program, such as "trustee-2.key". */
struct member_path next_own_file(const struct member *m, unsigned int number, const char *end);
/* These return the number of this member's key, or this kiosk's; 0 if it has none. */
unsigned int next_key_number(const struct member *m);
unsigned int next_machine_number(const struct snapshot *s);
/* Is this kiosk admitted to the election? */
bool next_is_admitted(const struct snapshot *s);
struct member_path next_machine_config(const struct snapshot *s);
struct member_path next_machine_receipts(const struct snapshot *s);
/* Does this computer have the registrar's role, alone or with the officer's? */
bool next_is_registrar(const struct snapshot *s);
bool next_is_over(const struct snapshot *s);
/* Does the result wait for a lot?  Also true if memory runs out. */
bool next_has_tie(const struct election *e);

#endif
