/*
 * laptops.h: sets up a meeting's voting kiosks: this laptop, and any further laptops in the room.
 */
#ifndef KALPIS_HOST_MEETING_ROUND_LAPTOPS_H
#define KALPIS_HOST_MEETING_ROUND_LAPTOPS_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Sets the number of further laptops, and this laptop's IPv4 address. ST_AGAIN: the address is
 * invalid, or there are too many laptops. */
MUST_USE enum status meeting_set_laptops(struct meeting *h, unsigned int count, const char *address,
                                         struct fault *fault);
/* Writes the settings of this laptop's kiosk, which has number 0, or of a further one. */
MUST_USE enum status meeting_configure_kiosk(const struct meeting *h, const struct dir *folder,
                                             unsigned int number, struct fault *fault);
/* Admits each further laptop to the round, and writes its folder into h->documents. */
MUST_USE enum status meeting_admit_laptops(struct meeting *h, struct fault *fault);
/* After the close, waits until the further laptops and the gateway have sent their closing
 * reports, or the chair decides to count without them. */
MUST_USE enum status meeting_await_laptops(const struct meeting *h, struct fault *fault);
/* Writes the passphrase for the keys of nodes, officials and devices. None of those keys can
 * decrypt a vote. */
MUST_USE enum status meeting_write_passphrase(const struct dir *folder, struct fault *fault);

#endif
