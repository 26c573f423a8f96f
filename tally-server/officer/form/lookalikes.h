/*
 * lookalikes.h: finds options of one question that voters could mistake for each other.
 */
#ifndef KALPIS_OFFICER_LOOKALIKES_H
#define KALPIS_OFFICER_LOOKALIKES_H

#include "common/define/manifest.h"

/* Do the names differ only in case, accents, punctuation, spaces or letters of the same shape? */
bool lookalikes_match(const char *one, const char *other);
/* Passes `warn` a translated sentence for each option that looks like an earlier one. */
void lookalikes_report(const struct manifest *m, void (*warn)(const char *sentence));

#endif
