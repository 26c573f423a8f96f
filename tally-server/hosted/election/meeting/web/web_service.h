/*
 * web_service.h: `kalpis-host chair`, the process that conducts one meeting on a server.
 */
#ifndef KALPIS_HOST_MEETING_WEB_WEB_SERVICE_H
#define KALPIS_HOST_MEETING_WEB_WEB_SERVICE_H

/* Runs the meeting in host_opt.home until it ends. For a meeting that has ended, it only marks
 * the published state as final, or deletes the personal data once that is due. Returns the exit
 * code. */
int run_chair(void);

#endif
