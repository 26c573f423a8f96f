/*
 * pick_election.h: lets the user pick an election when a USB drive or laptop holds several.
 */
#ifndef KALPIS_USB_PICK_ELECTION_H
#define KALPIS_USB_PICK_ELECTION_H

#include "common/desk/workspace.h"

/* Picks an election on the drive at root.  If there are several and this laptop knows exactly one,
 * picks that; otherwise asks.  Returns ST_NOT_FOUND if there is none, ST_DENIED if the user
 * declines. */
MUST_USE enum status pick_election_on(uint8_t out[static WORKFLOW_ID_BYTES], const char *root,
                                      const char *home);
/* Picks one of the elections that this laptop has copies of, preferring unfinished ones. */
MUST_USE enum status pick_election_at_home(uint8_t out[static WORKFLOW_ID_BYTES], const char *home);

/* Like pick_election_at_home, but picks only among unfinished elections.  Returns ST_NOT_FOUND if
 * there is none. */
MUST_USE enum status pick_election_unfinished(uint8_t out[static WORKFLOW_ID_BYTES],
                                              const char *home);

/* pick_election_label writes an election's title.  If this computer knows another with the same
 * title, it appends four characters of the election's random id, which are the same on every
 * computer: "Town council (3F2A)". */
enum { PICK_ELECTION_TITLE = LIMIT_TEXT_BYTES + 16 };
void pick_election_label(char out[static PICK_ELECTION_TITLE], const struct workspace *d);

/* Writes the label of another unfinished election for which this computer has a key for one of
 * these roles, or "" if there is none. */
void pick_election_other(char out[static PICK_ELECTION_TITLE], const struct workspace *d,
                         const char *home, const enum person_role *roles);

#endif
