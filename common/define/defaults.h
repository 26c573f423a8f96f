/*
 * defaults.h: the value of each setting that an organiser leaves open (formats-files.md §2).
 *
 * Prompts, forms, the API and meetings all write a definition, which is completed here.
 */
#ifndef KALPIS_DEFINE_DEFAULTS_H
#define KALPIS_DEFINE_DEFAULTS_H

#include "crypto/status.h"

enum { DEFAULT_FINISH_MINUTES = 30 };

struct jnode;

/* Adds what the definition leaves out, and names the newest format, whichever it asks for. A value
 * of the wrong type is left for manifest_load to refuse at the same path. */
MUST_USE enum status defaults_for_new(const struct jnode *root);
/* The same for an election that a server has started. It keeps the format that it names, which is
 * at least 4. */
MUST_USE enum status defaults_for_started(const struct jnode *root);

#endif
