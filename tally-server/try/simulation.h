/*
 * simulation.h: simulated voters, who type at a real kiosk in line mode, one after another. Their
 * choices are listed in TRIAL_VOTES.
 */
#ifndef KALPIS_TRY_SIMULATION_H
#define KALPIS_TRY_SIMULATION_H

#include "tally-server/try/trial.h"

/* Lets the next voter vote if that is due. One code is left until the user has voted. */
MUST_USE enum status simulation_step(struct trial *t, const struct election *e,
                                     struct fault *fault);
void simulation_stop(struct trial *t);

#endif
