/*
 * bag.h: voting cards without names, which members draw from a bag after they sign the register.
 *
 * They are issued to stand-ins for the members, whose notes are serial numbers: "17", or "2-17" for
 * the second of several districts.  So no file links a card to a person, and a district's serial
 * numbers stay the same when the roll is corrected.
 */
#ifndef KALPIS_OFFICER_BAG_H
#define KALPIS_OFFICER_BAG_H

#include "tally-server/officer/register/voters.h"

enum { BAG_SERIAL_BYTES = 24 };

/* Cards are interchangeable only in a hall, with equal weights, and without revoting. */
bool bag_is_possible(const struct manifest *m);
/* Makes members[i] stand-ins for each ballot style.  Call voters_free even after a failure. */
MUST_USE enum status bag_fill(struct voters *out, const struct manifest *m,
                              const uint32_t members[static LIMIT_STYLES], struct fault *fault);
/* The serial number of a style's nth card, from 1. */
void bag_format_serial(char out[static BAG_SERIAL_BYTES], const struct manifest *m, uint16_t style,
                       uint32_t nth);
/* The serial number in a stand-in's note, or NULL for any other note. */
const char *bag_serial(const char *note);

/* The name of a style's district, and its id if the district has other styles too. */
struct bag_label {
	char text[LIMIT_TEXT_BYTES + LIMIT_ID_BYTES + 4];
};
struct bag_label bag_label(const struct manifest *m, uint16_t style);

#endif
