/*
 * html.h: what the server's plain pages share: the status page, and those for lost links and
 * sign-in.
 */
#ifndef KALPIS_HOST_HTML_H
#define KALPIS_HOST_HTML_H

#include <stdio.h>

struct brand;

/* Escapes a text for an element's contents or a quoted attribute. */
void html_put_text(FILE *f, const char *text);
/* Begins a page, up to its heading. The organisation may be "", and the brand NULL. */
void html_put_branded_head(FILE *f, const char *language, const char *title,
                           const char *organisation, const struct brand *brand);

#endif
