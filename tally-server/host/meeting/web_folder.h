/*
 * web_folder.h: the folder of a meeting on a server.
 *
 * It is the meeting's folder (state.h), with the gateway's folders of an online election
 * (layout.h) and a private subfolder for the browser's view.  Until the start only the API writes
 * to it, and afterwards only the service.
 */
#ifndef KALPIS_HOST_MEETING_WEB_FOLDER_H
#define KALPIS_HOST_MEETING_WEB_FOLDER_H

#include "common/http/envelope.h"
#include "tally-server/host/meeting/meeting.h"

#include <jansson.h>

#define WEB_FOLDER    "chair"
#define WEB_DRAFT     WEB_FOLDER "/draft"       /* the API's MeetingDraft */
#define WEB_ADDRESSES WEB_FOLDER "/addresses"   /* an array, by card; "": no link is mailed */
#define WEB_MAILED    WEB_FOLDER "/mailed"      /* a letter for each card: see web_mail.h */
#define WEB_PENDING   WEB_FOLDER "/pending"     /* an order that was accepted and is not done */
#define WEB_VIEW      WEB_FOLDER "/view"        /* what the API serves; exists from the start on */
#define WEB_RUNNING   WEB_FOLDER "/running"     /* locked by the service */
#define WEB_SOCKET    "socket"                  /* in WEB_FOLDER: the service takes orders here */
#define WEB_PAPERS    "papers"                  /* cards, sign-in sheet and minutes */
#define WEB_MISSING   "missing"                 /* asks the service who has not voted yet */

enum { WEB_KEEP_DAYS = 90 };   /* from the end of a meeting to the deletion of its names */

/* NULL: the file is missing or malformed. */
json_t *web_folder_read(const struct dir *home, const char *name);
MUST_USE enum status web_folder_write(const struct dir *home, const char *name, const json_t *value,
                                      struct fault *fault);
/* "" if the key is missing or not a string. */
const char *web_folder_text(const json_t *object, const char *key);

/* From now on, this process uses the draft's language and time zone. */
void web_folder_speak(const json_t *draft);
/* An empty meeting in this folder, which the caller frees.  NULL: out of memory. */
struct here *web_folder_new(const struct dir *home);
/* As here_load.  It also sets h->dir. */
MUST_USE enum status web_folder_load(struct here *h, struct fault *fault);

/* Logs the fault, whose text may name files, and makes the response a failure. */
void web_folder_fail(struct envelope *response, const struct fault *fault);
/* Deletes everything but the public pages.  Repeat it after an interruption. */
MUST_USE enum status web_folder_delete(const struct dir *home, struct fault *fault);

#endif
