/*
 * website.h: the website on which the organiser will publish the result page, and where voters can
 * look up their ballots (formats-files.md 2.17).
 *
 * The election's description names it, by ending in a link to the page's section "#slip".  So the
 * trustees sign it with the ballot, and older programs show it as text.
 *
 * Invariant: an address that works only on a local network is never returned.
 */
#ifndef KALPIS_DESK_WEBSITE_H
#define KALPIS_DESK_WEBSITE_H

#include <stdbool.h>

#define WEBSITE_FRAGMENT "#slip"

/* Buffer sizes, with the NUL.  A longer address would make a slip's QR code too dense. */
enum { WEBSITE_BYTES = 101, WEBSITE_SENTENCE_BYTES = 512 };

/* Converts a typed address, such as "Example.org/2027", to a link without a fragment.  Returns
 * false, with "" in `out`, unless it is a public HTTPS address that fits. */
bool website_parse(char out[static WEBSITE_BYTES], const char *typed);
/* Finds the website in an election's description, which may be NULL.  Returns out, which is "" if
 * there is none. */
const char *website_find(char out[static WEBSITE_BYTES], const char *description);
/* The link as people read and type it, without "https://". */
const char *website_shown(const char *link);
/* Tells a voter where to look up a ballot's number.  `link` is NULL or "" without a website.
 * Returns out. */
const char *website_advice(char out[static WEBSITE_SENTENCE_BYTES], const char *language,
                           const char *link);

#endif
