/*
 * start_doubts.h: the doubts about a draft's trustees, dates and members.  Each is a problem that
 * blocks until the order `start` lists its `accept`, which names what is in doubt.
 */
#ifndef KALPIS_HOST_API_START_DOUBTS_H
#define KALPIS_HOST_API_START_DOUBTS_H

#include "tally-server/hosted/election/api/api.h"

/* Appends the doubt to `problems`. */
void start_doubts_add(json_t *problems, const char *code, const char *subject, const char *field,
                      const struct fault *doubt);
/* Adds the doubt about the weights of the list in this folder, if they raise it. */
void start_doubts_add_weights(json_t *problems, const struct dir *home);
/* Returns the first problem that blocks in spite of the order's answers, or NULL. */
const json_t *start_doubts_obstacle(const json_t *problems, const json_t *order);
/* The problem's advice, and the key that answers it.  Valid until the next call. */
const char *start_doubts_advice(const json_t *problem);

#endif
