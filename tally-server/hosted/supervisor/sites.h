/*
 * sites.h: what the supervisor tells the web processes, through the folder HOME/sites.
 *
 * The file SITES_LIST has a line "NAME ID" for each host name that is served. If ID is 0, the HTTP
 * front end serves that name from HOME/sites/NAME, which has copies of the election's public pages.
 * Otherwise the gateway of election ID serves it. So the front end needs no access to any
 * election's folder.
 *
 * The folder also has the list of partners (partner_list.h), for the gateways and fetchers. No
 * election can have that file's name.
 */
#ifndef KALPIS_SUPERVISOR_SITES_H
#define KALPIS_SUPERVISOR_SITES_H

#include "tally-server/hosted/supervisor/records.h"

#define SITES_LIST "sites/.list"

MUST_USE enum status sites_write_list(struct store *store, const struct dir *home,
                                      struct fault *fault);
/* Brings the copies of an election's pages up to date. */
MUST_USE enum status sites_publish(const struct dir *home, const struct record *r,
                                   struct fault *fault);
bool sites_is_published(const struct dir *home, const char *name);

#endif
