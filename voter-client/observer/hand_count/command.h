/*
 * command.h: `voter-observer hand-count`, for the table of commands.
 */
#ifndef KALPIS_OBSERVER_HAND_COUNT_COMMAND_H
#define KALPIS_OBSERVER_HAND_COUNT_COMMAND_H

#include "common/base/cli.h"

extern const struct cli_option HAND_COUNT_OPTIONS[];
int run_hand_count(void);

#endif
