/*
 * trustee_tasks.h: how `kalpis trustee online`, which has the network, hands tasks to
 * `tally-trustee tasks`, which has the key (docs/spec/trustee-page.md §6).
 *
 * They share a folder and a packet socket. kalpis downloads the files of a task and sends its name
 * (docs/spec/online.md 4.3). The reply is a uint32_t: the number of answers to upload. The offline
 * program trusts none of these files.
 */
#ifndef KALPIS_OFFICE_TRUSTEE_TASKS_H
#define KALPIS_OFFICE_TRUSTEE_TASKS_H

enum { TASKS_FD = 3, TASKS_NAME_BYTES = 16, TASKS_PICTURES_BYTES = 8 << 20 };

/* Written by kalpis. The first three are the invitation's values of those names. */
#define TASKS_NAME      "name"
#define TASKS_ADDRESS   "address"
#define TASKS_NODE      "node"
#define TASKS_MANIFEST  "manifest"
#define TASKS_CHAIN     "chain"
#define TASKS_PROPOSAL  "proposal"
#define TASKS_BRAND       "brand"
#define TASKS_PHOTOGRAPHS "photographs"
/* Written by tally-trustee. Answers count from 0, and an objection ends the visit. */
#define TASKS_ANSWER    "answer-%u"
#define TASKS_OBJECTION "objection"
#define TASKS_PICTURE_PAGE "pictures.html"

#endif
