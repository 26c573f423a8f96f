/*
 * copy_check.h: the supervisor's process that checks whether this is the newest copy of the server:
 * at the start, every minute, and before each count (docs/spec/server-copies.md §2).
 */
#ifndef KALPIS_COPIES_COPY_CHECK_H
#define KALPIS_COPIES_COPY_CHECK_H

#include "tally-server/hosted/supervisor/copies/lineage.h"

enum copy_check_state { COPY_CHECK_STARTING, COPY_CHECK_RUNNING, COPY_CHECK_STOPPED };

/* The supervisor calls this once. The other functions work in it and in its forked children. */
MUST_USE enum status copy_check_open(struct fault *fault);
pid_t copy_check_start(const struct dir *home);   /* 0: it failed */
/* COPY_CHECK_STARTING lasts until the first check has ended, and at most 90 seconds. */
enum copy_check_state copy_check_state(const struct dir *home);
/* Calls challenge_answer for this supervisor, unless it has stopped. */
json_t *copy_check_answer(const struct settings *s, const json_t *query);

#endif
