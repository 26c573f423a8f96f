/*
 * objections.h: tells the organiser that a trustee does not agree, or has lost their key.
 */
#ifndef KALPIS_HOST_ONLINE_MAIL_OBJECTIONS_H
#define KALPIS_HOST_ONLINE_MAIL_OBJECTIONS_H

#include "tally-server/hosted/election/online/online.h"

/* Mails each objection to the organiser, and drops objections to requests that are no longer
 * pending. It must run after the trustees' uploads are read and before the state is published,
 * because the published state tells the trustee that the organiser has been informed. */
online_step step_objections;

/* What the trustee, who counts from 0, objects to, and what the organiser can do.  False if there
 * is no objection. */
bool objections_describe(char out[static ONLINE_TEXT], const struct online *o,
                         unsigned int trustee);

#endif
