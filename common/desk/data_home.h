/*
 * data_home.h: the folder in which this computer keeps its keys and its copies of elections.
 */
#ifndef KALPIS_DESK_DATA_HOME_H
#define KALPIS_DESK_DATA_HOME_H

#include "common/base/fault.h"
#include "common/base/limits.h"

/* Determines the laptop's data folder, and creates it if necessary.  It is `named` or, if that is
 * NULL, $XDG_DATA_HOME/kalpis or ~/.local/share/kalpis. */
MUST_USE enum status data_home_find(char out[static LIMIT_PATH_BYTES], const char *named,
                                    struct fault *fault);

/* Creates a private folder below ~/.local/share/kalpis. */
MUST_USE enum status data_home_child(char out[static LIMIT_PATH_BYTES], const char *name,
                                       struct fault *fault);

#endif
