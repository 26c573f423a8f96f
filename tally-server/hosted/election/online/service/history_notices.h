/*
 * history_notices.h: announces what happened when one of two histories of an election was given up
 * (the files of backup/histories.h).
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_HISTORY_NOTICES_H
#define KALPIS_HOST_ONLINE_SERVICE_HISTORY_NOTICES_H

#include "tally-server/hosted/election/online/online.h"

/* Mails those concerned, and files a report on the chain. This can be repeated. */
MUST_USE enum status history_notices_announce(struct online *o, struct fault *fault);
/* Files one report, which `key` identifies. A chain that takes no more reports is no failure. */
MUST_USE enum status history_notices_file_report(struct online *o, const char *key,
                                                 const char *text, struct fault *fault);

#endif
