/*
 * design.h: the design tokens of tokens.css, for pages, mails and PDFs that are written in C.
 */
#ifndef KALPIS_DESIGN_DESIGN_H
#define KALPIS_DESIGN_DESIGN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* tokens.css and page.css, NUL-terminated. */
extern const char design_tokens[], design_page[];

/* Returns the value of a token such as "sans", which must exist, without a final NUL. */
const char *design_value(size_t *len, const char *name, bool is_dark);
/* Returns the light value of a colour such as "accent", as 0xRRGGBB. */
uint32_t design_colour(const char *name);

#endif
