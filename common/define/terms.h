/*
 * terms.h: the election-wide rules as a table of labels and texts.  Officials and trustees read it
 * before they sign, and it is printed on the sample ballot.
 */
#ifndef KALPIS_DEFINE_TERMS_H
#define KALPIS_DEFINE_TERMS_H

#include "common/define/manifest.h"

enum { TERMS_MAX = 30, TERM_TEXT = 640 };

struct term {
	const char *what;            /* the label, such as "Each voter" */
	char text[TERM_TEXT];        /* the rule, such as "votes once" */
};

/* The fewest ballots whose result the manifest allows to be decrypted, in any contest. */
uint32_t terms_smallest_group(const struct manifest *m);

/* Fills out with the rules of m, translated into `language`, and returns the number of rows. */
size_t terms_make(struct term out[static TERMS_MAX], const struct manifest *m,
                  const char *language);

/* What voters are told if votes have weights, or the organisers get a list of who voted or see the
 * result first, in the current time zone; otherwise "". Returns out. */
const char *terms_disclosure(char out[static TERM_TEXT], const struct manifest *m,
                             const char *language);

#endif
