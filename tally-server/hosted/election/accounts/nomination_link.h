/*
 * nomination_link.h: the token in a member's link for nominations: "ELECTION-PERSON-MAC".
 *
 * PERSON and the MAC derive from a secret of the draft that is used for nothing else, so a token
 * can neither vote nor log in, and says nothing about its holder. It is checked without the list.
 */
#ifndef KALPIS_HOST_ACCOUNTS_NOMINATION_LINK_H
#define KALPIS_HOST_ACCOUNTS_NOMINATION_LINK_H

#include "tally-server/hosted/election/base/dir.h"

enum { NOMINATION_PERSON_TEXT = 2 * 12 + 1, NOMINATION_TOKEN_TEXT = 96 };

/* Wipe it after use. */
struct nomination_secret {
	char text[2 * 32 + 1];
};

bool nomination_link_load(struct nomination_secret *out, const struct dir *work);
MUST_USE enum status nomination_link_create(struct nomination_secret *out, const struct dir *work,
                                            struct fault *fault);
/* Members may share an address, so the name counts too. The address's case does not. */
void nomination_link_person(char out[static NOMINATION_PERSON_TEXT],
                            const struct nomination_secret *secret, const char *address,
                            const char *name);
/* Writes "PERSON-MAC". */
void nomination_link_sign(char out[static NOMINATION_TOKEN_TEXT],
                          const struct nomination_secret *secret, const char *person);
/* Returns whether nomination_link_sign wrote `text` for this draft. */
bool nomination_link_check(char person[static NOMINATION_PERSON_TEXT], const struct dir *work,
                           const char *text);

#endif
