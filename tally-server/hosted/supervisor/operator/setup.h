/*
 * setup.h: takes a server from its settings to a console that answers.
 *
 * is_installed: it is the system service, for which these functions use home_as_root.
 */
#ifndef KALPIS_OPERATOR_SETUP_H
#define KALPIS_OPERATOR_SETUP_H

#include "tally-server/hosted/supervisor/operator/questions.h"

/* After a failure or an interruption, the settings, the web servers' files and the systemd units
 * are as they were. The exception is a server that runs, but whose public address is left for the
 * operator to connect: that is ST_INCOMPLETE, or ST_IO if it answers only over loopback. */
MUST_USE enum status setup_run(const struct questions_request *request, struct fault *fault);
/* Starts a restored server. It keeps running even if the DNS does not lead to it yet. */
MUST_USE enum status setup_start(const struct dir *home, bool is_installed, struct fault *fault);

#endif
