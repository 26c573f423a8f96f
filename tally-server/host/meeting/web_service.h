/*
 * web_service.h: `kalpis-host chair`, the process that conducts one meeting on a server.
 */
#ifndef KALPIS_HOST_MEETING_WEB_SERVICE_H
#define KALPIS_HOST_MEETING_WEB_SERVICE_H

/* Runs until the meeting in host_opt.home has ended.  After that it only deletes the names when
 * they are due.  Returns the exit code. */
int run_chair(void);

#endif
