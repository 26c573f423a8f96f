/*
 * lookalikes.h: finds options of one question that voters could mistake for each other.
 */
#ifndef KALPIS_OFFICER_LOOKALIKES_H
#define KALPIS_OFFICER_LOOKALIKES_H

#include <stdbool.h>

/* Do the names differ only in case, accents, punctuation, spaces or letters of the same shape? */
bool lookalikes_match(const char *one, const char *other);

#endif
