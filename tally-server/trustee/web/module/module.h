/*
 * module.h: the interface between trustee.html and its WebAssembly module (src/module.ts).
 *
 * Data passes through named files, which the page keeps in memory. Below, "a" -> "b" means that a
 * function reads the file "a" and writes "b". Results such as signatures and transactions are
 * appended to the file "papers", for the page to upload or show.
 *
 * Invariant: apart from making its own public-key file (module_card), the trustee's key signs and
 * decrypts only for the manifest or chain that this module accepted last.
 */
#ifndef KALPIS_TRUSTEE_MODULE_H
#define KALPIS_TRUSTEE_MODULE_H

#include "crypto/status.h"

#include <stddef.h>
#include <stdint.h>

/* --- supplied by the page -------------------------------------------------------------------- */

/* Returns the size of a file, or -1 if it does not exist. */
long page_size(const char *name);
void page_read(const char *name, void *out);
void page_write(const char *name, const void *p, size_t len);
void page_random(void *out, size_t len);
/* The browser's clock, in minutes since 1970. */
uint32_t page_minutes(void);
void page_progress(size_t done, size_t of);
/* Writes the translation into the file "translation".  many is NULL for a text without plural. */
void page_translate(const char *one, const char *many, unsigned long n);

/* --- called by the page ---------------------------------------------------------------------- */

/* Writes "status", the name of st, and "why", an English sentence about the last failure. */
void module_explain(enum status st);
/* Generates a key: "name", "language" -> "key" (encrypted), "words" (its passphrase). The key is
 * then wiped, so it must be loaded with module_unlock. */
enum status module_make_key(void);
/* Unlocks the key: "key", "words" -> "public". On failure, "unknown" holds the position of the
 * first word that is not on the word list, or 0. */
enum status module_unlock(void);
/* "name", "address", "node" -> the trustee's public-key file. */
enum status module_card(void);
/* Loads a manifest: "manifest" -> "facts". Returns ST_ROLE if the key is not one of its
 * trustees'. */
enum status module_read_manifest(void);
/* Signs the loaded manifest, and performs the first step of the key ceremony. */
enum status module_sign(void);
/* Verifies an archive: "archive" -> "facts", "manifest". If the file "fingerprint" exists, the
 * election must match it. */
enum status module_read_chain(void);
/* "archive" -> "facts". Applies the blocks that are new since the last chain was read, without
 * checking their quorum certificates. */
enum status module_follow_chain(void);

/*
 * Describes the loaded election in "language", by appending the lines of consent.h to "papers".
 * Each line has a digit for its kind, the label, a tab and the text. A line of kind L starts the
 * ballot in one language of the manifest; its label is the language tag and its text the title.
 * Times are written as minutes since 1970 between two U+0001 characters.
 */
enum status module_describe(void);

/* Performs the due step of the key ceremony. This and the functions below use the loaded chain. */
enum status module_ceremony(void);
/* Checks that this key can decrypt the trustee's share of the election key. */
enum status module_try_key(void);
/* Validates a proposal: "proposal" -> "kind", "detail". Depending on the kind, the detail is the
 * closing time, a bit mask of the trustees who mix, the number of delayed ballots, the reason to
 * cancel, or the kind, contest, option and text of a notice or decision, separated by spaces. A
 * reason or text has one line for each language. */
enum status module_judge(void);
/* Validates "proposal" again and signs an approval of it. */
enum status module_approve(void);
/* Checks that decryption is allowed. Returns ST_EARLY if voting is not over by the browser's
 * clock. */
enum status module_may_decrypt(void);
/* Makes whichever are due: the decryption share, and a mix step for each list of ranked ballots. */
enum status module_decrypt(void);

#endif
