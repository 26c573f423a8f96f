/*
 * web_folder.h: the folder of a meeting on a server.
 *
 * It is an ordinary meeting's folder (state.h), with the gateway's folders of an online election
 * (layout.h) and a private subfolder for the chair's web interface. Only the API process writes to
 * it until the meeting starts, and only the meeting's service process while the meeting runs.
 */
#ifndef KALPIS_HOST_MEETING_WEB_WEB_FOLDER_H
#define KALPIS_HOST_MEETING_WEB_WEB_FOLDER_H

#include "common/http/envelope.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"

#include <jansson.h>

#define WEB_VIEW      STATE_MEETING_VIEW
#define WEB_MISSING   "missing"                 /* a command: list who has not voted yet */

enum { WEB_KEEP_DAYS = 90 };   /* members' names are deleted this long after the meeting */
enum { WEB_IDLE_DAYS = 90 };   /* a meeting is finished this long after the last command */
enum { WEB_DAY_S = 86400 };
/* Older kernels let other elections' processes reach the socket, but not read WEB_TOKEN. */
enum { WEB_TOKEN_TEXT = 64 + 1 };

/* From now on, this process uses the draft's language and time zone. */
void web_folder_set_language(const json_t *draft);
/* Allocates an empty meeting for this folder; the caller frees it. NULL: out of memory. */
struct meeting *web_folder_new(const struct dir *home);
/* Loads the meeting with meeting_load, and sets h->dir. */
MUST_USE enum status web_folder_load(struct meeting *h, struct fault *fault);

/* Deletes the uploaded member list, which may have columns that the meeting does not need. */
MUST_USE enum status web_folder_forget_upload(const struct meeting *h, struct fault *fault);

/* Logs the fault, whose text may name files, and makes the response a failure. */
void web_folder_fail(struct envelope *response, const struct fault *fault);
/* Deletes the meeting's files and member list. The public pages remain, and so does WEB_FOLDER,
 * without the email addresses, and with keeps_minutes the minutes.
 * Call it again after an interruption. */
MUST_USE enum status web_folder_delete(const struct dir *home, bool keeps_minutes,
                                       struct fault *fault);

#endif
