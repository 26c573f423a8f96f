/*
 * classify.h: decides what a mail reports. In doubt, it is not a failure.
 */
#ifndef KALPIS_BOUNCES_CLASSIFY_H
#define KALPIS_BOUNCES_CLASSIFY_H

#include "tally-server/hosted/bounces/excerpt.h"

struct bounce classify_mail(const struct excerpt *e);

#endif
