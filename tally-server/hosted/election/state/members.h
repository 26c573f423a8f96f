/*
 * members.h: the stored list of an online election's members.
 *
 * The file `members` has one line per member: address, ballot style, weight, member number and
 * name, separated by tabs.  Files of earlier releases have no names.  A member who signs in has a
 * sixth field, the identifier, and a seventh may hold a postal address.  A member's card carries
 * only the number of that line, so lines are never removed or reordered.
 */
#ifndef KALPIS_HOST_STATE_MEMBERS_H
#define KALPIS_HOST_STATE_MEMBERS_H

#include "tally-server/hosted/election/base/layout.h"

#include <stdbool.h>
#include <stdint.h>

/* The strings point into the list's text. members_read sets none of them to NULL. */
struct member {
	const char *address;   /* "": the member gets a printed letter.  Members may share one. */
	const char *style, *weight;
	const char *label;     /* the member number in the organiser's list, or "" */
	const char *name;      /* "" if unknown; members_write also accepts NULL */
	const char *identifier;   /* identifier.h; "" or NULL: the code is mailed or printed */
	const char *postal;    /* without the name, with '|' between its lines; "" or NULL: none */
};

struct members {
	char *text;
	struct member *at;
	size_t count;
};

enum { MEMBERS_DESCRIPTION_BYTES = 768 };

/* Reads the list, and allocates one spare entry so that a member can be appended. Call members_free
 * afterwards, also after a failure. */
MUST_USE enum status members_read(struct members *out, const struct election_dir *dir,
                                  struct fault *fault);
MUST_USE enum status members_write(const struct members *m, const struct election_dir *dir,
                                   struct fault *fault);
/* Writes one line of the file. */
void members_put(FILE *f, const struct member *who);
void members_free(struct members *m);

bool members_signs_in(const struct member *who);   /* true if the member has an identifier */
/* Returns the name or, if that is unknown, the email address. */
const char *members_name(const struct member *who);
/* The index of the first member with this address or member number; m->count if there is none. */
size_t members_find(const struct members *m, const char *who);
/*
 * Finds the member whom the organiser means by an address, a member number, a name, or "#7" for
 * line 7. Returns ST_NOT_FOUND if nobody matches. Returns ST_DUPLICATE if several match; the error
 * then says how to name each.
 */
MUST_USE enum status members_identify(size_t *index, const struct members *m, const char *who,
                                      struct fault *fault);
/* "Dino Eck [4] <dino@example.org>", without the parts that are unknown, or the identifier if all
 * are.  Returns out. */
const char *members_describe(char out[static MEMBERS_DESCRIPTION_BYTES], const struct member *who);

/* Returns the number of places on the roll that are kept for late voters, for a list of `count`
 * members. */
uint32_t members_vacant(size_t count);

#endif
