/*
 * health.h: the exchange process's record of which members answer, and of what each says about its
 * node, clock, battery and drive.  It is written to MEMBER_CONTACTS for the screens.
 *
 * Invariant: health is only shown.  No key is used and nothing is accepted because of it.
 */
#ifndef KALPIS_JOIN_EXCHANGE_HEALTH_H
#define KALPIS_JOIN_EXCHANGE_HEALTH_H

#include "tally-server/join/plan.h"

struct exchange;

enum { HEALTH_BATTERIES = 4 };

/* Open files of each battery, which stay readable after the process has confined itself. */
struct batteries {
	int status[HEALTH_BATTERIES], capacity[HEALTH_BATTERIES];
	size_t count;
};

/* `folder` is normally /sys/class/power_supply. */
void health_open_batteries(struct batteries *out, const char *folder);
/* Returns the value for health_flags.battery. */
uint8_t health_read_batteries(const struct batteries *b);

/* Measures the drive.  Then starts the threads that watch this computer, and write the record. */
MUST_USE enum status health_start(struct exchange *x);
/* This computer's health.  Any thread. */
struct health health_own(struct exchange *x);
/* Notes a sign of life from this slot, with its health unless that is NULL.  Any thread. */
void health_note(struct exchange *x, unsigned int slot, const struct health *h);
/* Has this slot just joined, and not yet said whether its drive is slow?  If it is, the computer
 * may be busy with its first files.  Any thread. */
bool health_is_starting(struct exchange *x, unsigned int slot);
/* Can a slow drive, here or there, hold up messages between this computer and this slot?  Any
 * thread. */
bool health_has_slow_drive_with(struct exchange *x, unsigned int slot);
/* Whether this computer's drive was slow when it was last measured.  Any thread. */
bool health_is_drive_slow(struct exchange *x);
/* Notes what this slot says of its drive.  Any thread. */
void health_note_drive(struct exchange *x, unsigned int slot, bool is_slow);

#endif
