/*
 * page.h: the sign-in pages. They have no script, and every text from elsewhere is escaped.
 */
#ifndef KALPIS_SIGNIN_PAGE_H
#define KALPIS_SIGNIN_PAGE_H

#include "tally-server/hosted/signin/outcome.h"

#include <jansson.h>
#include <stdio.h>

struct page {
	const char *language;
	const char *name;         /* of the election, as attempt_read_name accepts it */
	const char *origin;       /* of the election, or "" */
	const char *provider;     /* its name for people, or "" */
	const char *error;        /* the provider's error code, or "" */
	const json_t *election;   /* as its service describes it; may be NULL */
	const json_t *answer;     /* of the worker; may be NULL */
};

/* Writes the page at the address that the organiser announces. */
void page_put_welcome(FILE *f, const struct page *p);
void page_put_outcome(FILE *f, const struct page *p, enum outcome outcome);

#endif
