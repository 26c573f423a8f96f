/*
 * people.h: parses the file that lists an election's officials, in the order in which they pass on
 * the USB drive, followed by the officer's definition of the election.
 *
 *     title<TAB>Town council 2027
 *     officer<TAB>Anna Lind<TAB>555 0142
 *     trustee<TAB>Ruth Okafor, County Court<TAB>
 *     ...
 *     <an empty line, then the definition in JSON>
 *
 * The definition refers to the public-key files as "trustee-1.card", ..., "registrar.card" and
 * "officer.card".
 *
 * Invariant: titles, names and phone numbers are safe to print on a terminal (text.h).  There is
 * one server per trustee, and server i belongs to trustee i.
 */
#ifndef KALPIS_DESK_PEOPLE_H
#define KALPIS_DESK_PEOPLE_H

#include "common/define/definition.h"
#include "common/desk/workflow_file.h"

enum {
	PEOPLE_MACHINES = 64,
	PEOPLE_MAX = 2 + 2 * (LIMIT_TRUSTEES) + (PEOPLE_MACHINES),
	PEOPLE_PHONE_MAX = 40
};

struct person {
	enum person_role role;
	uint8_t number;             /* position within the role, from 1 */
	const char *name;
	const char *phone;          /* "" if unknown */
};

struct people {
	char *text;                 /* owned; the other pointers point into it */
	const char *title;
	struct definition_glance is;   /* the definition's key types and rehearsal flag */
	const char *definition;
	size_t definition_len;
	struct person list[PEOPLE_MAX];
	size_t count;
	uint8_t trustees;
};

/* Fails with ST_FORMAT, ST_LIMIT or ST_NO_MEMORY.  Call people_free even after a failure. */
MUST_USE enum status people_read(struct people *out, const void *bytes, size_t len);
void people_free(struct people *p);

/* Returns a role's static name, such as "officer" or "trustee". */
const char *people_role_name(enum person_role role);
/* Returns the person with this role and number, or NULL. */
const struct person *people_find(const struct people *p, enum person_role role,
                                 unsigned int number);
/* Under `kalpis new`, a gateway is listed as a voting machine, with its web address as its name. */
bool people_is_gateway(const struct person *p);
/* Are the officer and the registrar the same person? */
bool people_has_one_official(const struct people *p);
/* Returns the number of the trustee who has the officer's name, or 0. */
unsigned int people_officer_trustee(const struct people *p);
/* Returns the entry for a voting machine's location.  A replacement machine takes the old number
 * plus PEOPLE_MACHINES, so machines 1, 65 and 129 share one entry. */
const struct person *people_machine(const struct people *p, unsigned int number);

/* Makes the text of a list of people with one more voting machine.  The caller frees *out. */
MUST_USE enum status people_add_machine(char **out, size_t *len, const struct workflow_file *list,
                                        const char *name);
/* Is `newer` valid, and the same as `older` but for one or more voting machines after its last
 * person?  None may be a gateway.  Sets *machines to how many it has in all. */
bool people_appends_machines(unsigned int *machines, const struct workflow_file *older,
                             const struct workflow_file *newer);

/* people_slug converts a name, up to its first comma, for use in file names: at most 24 characters
 * out of a-z, 0-9 and hyphens.  The result is "" if no character can be converted. */
enum { PEOPLE_SLUG = 25 };
void people_slug(char out[static PEOPLE_SLUG], const char *name);

#endif
