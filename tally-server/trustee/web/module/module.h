/*
 * module.h: the interface between trustee.html and its WebAssembly module (src/module.ts).
 *
 * Data passes through named files, which the page keeps in memory.  Each function lists the files
 * that it reads and writes.  Papers for the service are appended to the file "papers".
 *
 * Invariant: the key is used only on a manifest or chain that has just been verified here.
 */
#ifndef KALPIS_TRUSTEE_MODULE_H
#define KALPIS_TRUSTEE_MODULE_H

#include "crypto/status.h"

#include <stddef.h>
#include <stdint.h>

/* --- supplied by the page -------------------------------------------------------------------- */

/* -1 if there is no such file. */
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
/* "name", "language" -> "key", "words".  The new key is forgotten: only module_unlock gives one. */
enum status module_make_key(void);
/* "key", "words" -> "public".  On failure "unknown" numbers the first unknown word, or is 0. */
enum status module_unlock(void);
/* "name", "address", "node" -> the trustee's public-key file. */
enum status module_card(void);
/* "manifest" -> "facts".  ST_ROLE: this key is not a trustee's. */
enum status module_read_manifest(void);
/* Signs that manifest, and makes the first step of the ceremony. */
enum status module_sign(void);
/* "archive" -> "facts", "manifest".  If "fingerprint" exists, it must be that of the election. */
enum status module_read_chain(void);
/* "archive" -> "facts".  Applies the blocks that follow the last chain, without certificates. */
enum status module_follow_chain(void);

/*
 * "language" -> the lines of consent.h for that manifest or chain, as papers.  Each is the kind's
 * digit, the label, a tab and the text.  The kind L begins the ballot in one language of the
 * manifest, and has its tag and the title.  A time is its minutes between two characters U+0001.
 */
enum status module_describe(void);

/* The rest act on that chain. */
enum status module_ceremony(void);
/* Does this key decrypt its share of the election key? */
enum status module_try_key(void);
/* "proposal" -> "kind", and "detail": the closing time, the mixers, the reason to cancel, or the
 * kind, contest, option and text of a notice or decision, separated by spaces.  A reason or text
 * has one line for each language. */
enum status module_judge(void);
/* "proposal" -> the approval. */
enum status module_approve(void);
/* ST_EARLY: by the browser's clock, voting is not over. */
enum status module_may_decrypt(void);
/* The decryption share, and a mix step for each list. */
enum status module_decrypt(void);

#endif
