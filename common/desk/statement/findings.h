/*
 * findings.h: puts a hand count's findings on record. `kalpis join` has `voter-observer hand-count`
 * write them to a file, so that no program with a key reads the tellers' spreadsheet.
 */
#ifndef KALPIS_DESK_STATEMENT_FINDINGS_H
#define KALPIS_DESK_STATEMENT_FINDINGS_H

#include "common/desk/keyring.h"

/* Where the findings wait to be signed, in the folder of the person's keys. Returns ""
 * if the path is too long. */
const char *findings_path(char out[static LIMIT_PATH_BYTES], const char *keys,
                          const struct manifest *m);
/* Shows them, asks for the secret words, and signs. The file is deleted in any case. Returns
 * ST_AGAIN if the user stops. */
MUST_USE enum status findings_state(struct keyring *s, struct fault *fault);

#endif
