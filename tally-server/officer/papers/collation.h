/*
 * collation.h: compares texts in a language's own alphabetical order, with ICU.  The C library
 * could do that only for the locales that happen to be installed.
 */
#ifndef KALPIS_OFFICER_COLLATION_H
#define KALPIS_OFFICER_COLLATION_H

struct collation;

/* Case is ignored, and digits are compared as numbers.  Returns NULL without memory. */
struct collation *collation_open(const char *language);
/* Like strcmp, for UTF-8. */
int collation_compare(const struct collation *c, const char *one, const char *other);
void collation_close(struct collation *c);

#endif
