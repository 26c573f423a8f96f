/*
 * unprintable.h: warns, before the start, of characters that letters and the report cannot show.
 */
#ifndef KALPIS_HOST_ONLINE_SETUP_UNPRINTABLE_H
#define KALPIS_HOST_ONLINE_SETUP_UNPRINTABLE_H

#include "tally-server/hosted/election/online/online.h"

/* Each returns true, and sets the warning, if no installed font has one of the characters. */
bool unprintable_in_ballot(struct fault *warning, const struct online *o, const struct manifest *m);
bool unprintable_in_letters(struct fault *warning, const struct online *o);

#endif
