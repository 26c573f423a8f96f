/*
 * print_folder.h: the visible folder that has everything to print under `kalpis join`.  It is in
 * the user's home folder, beside the result's, which is published whole and so must hold no secret.
 *
 * Its files are copies.  Whoever writes one also keeps it at its old, hidden path.
 *
 * Invariant: only a folder that was made for this election is written to, and only its owner can
 * read it.
 */
#ifndef KALPIS_DESK_PRINT_FOLDER_H
#define KALPIS_DESK_PRINT_FOLDER_H

#include "common/base/file.h"
#include "common/desk/workspace.h"

#define PRINT_FOLDER_CARDS "SECRET-voting-cards.pdf"

/* Writes "$HOME/Kalpis - TITLE", with only those characters of the title that every drive allows.
 * ST_NOT_FOUND: there is no home folder. */
MUST_USE enum status print_folder_stem(char out[static LIMIT_PATH_BYTES], const char *title,
                                       bool is_rehearsal);
/* Finds this election's folder, also after its title has changed.  False if there is none. */
bool print_folder_find(char out[static LIMIT_PATH_BYTES],
                       const uint8_t election[static WORKFLOW_ID_BYTES]);
/* Writes a private file into the folder, which it creates if needed.  `path` names the file. */
MUST_USE enum status print_folder_put(char path[static LIMIT_PATH_BYTES], const struct workspace *d,
                                      const char *name, const void *bytes, size_t len);
/* Deletes the voting cards.  Returns false if they may remain. */
bool print_folder_delete_cards(const uint8_t election[static WORKFLOW_ID_BYTES]);
/* Deletes any folder's files whose names start with `begin`, and so their temporary files too. */
bool print_folder_delete_in(const char *folder, const char *begin);

#endif
