/*
 * questions.h: writes server.ini, from a dialogue or from a file, once the settings have passed
 * their tests.  It keeps the key of the backups that an earlier setup made.
 */
#ifndef KALPIS_OPERATOR_QUESTIONS_H
#define KALPIS_OPERATOR_QUESTIONS_H

#include "tally-server/host/dir.h"

/* path is a file like server.ini, and a new recovery key is then printed.  With NULL the operator
 * is asked, and the present settings are the defaults. */
MUST_USE enum status questions_answer(const struct dir *home, bool is_installed, const char *path,
                                      struct fault *fault);

#endif
