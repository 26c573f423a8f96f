/*
 * status_page.h: the public page /status/, which says how far an election has come.
 */
#ifndef KALPIS_HOST_ONLINE_STATUS_PAGE_H
#define KALPIS_HOST_ONLINE_STATUS_PAGE_H

#include "tally-server/hosted/election/online/online.h"

void status_page_put(FILE *f, const struct online *o, const struct facts *s,
                     const char *headline);
/* Does the page link to the form for lost links, and to the result? */
bool status_page_offers_lost_links(const struct online *o);
bool status_page_has_result(const struct online *o);

#endif
