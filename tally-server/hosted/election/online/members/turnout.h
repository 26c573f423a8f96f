/*
 * turnout.h: what the console shows of participation, so that it need not verify the chain.
 *
 * The file `turnout` in the home folder has lines "MINUTES BALLOTS": the beginning of an interval,
 * and the ballots by its end.  Lines differ by at least TURNOUT_STEP ballots, so none stands for
 * one voter.  The file `voted` in the work folder has '0' or '1' for each member, and no times.
 */
#ifndef KALPIS_HOST_ONLINE_MEMBERS_TURNOUT_H
#define KALPIS_HOST_ONLINE_MEMBERS_TURNOUT_H

#include "tally-server/hosted/election/online/online.h"

enum { TURNOUT_STEP = 5 };

/* Writes these files of a hosted election, if the chain has grown. */
online_step step_turnout;

#endif
