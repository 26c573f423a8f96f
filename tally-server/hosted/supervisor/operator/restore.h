/*
 * restore.h: restores a whole server, one election or the database from a backup.
 *
 * Invariant: server.ini appears last, so the server cannot start with half of a backup. Every
 * interrupted restore can be repeated.
 */
#ifndef KALPIS_OPERATOR_RESTORE_H
#define KALPIS_OPERATOR_RESTORE_H

#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/supervisor/settings.h"

struct restore_request {
	const struct dir *home;
	const struct settings *settings;   /* for restore_one */
	struct offsite from;    /* its folder is PARTS_WORK; without a place, local parts are used */
	const char *recovery_key;
	const char *time;       /* as generations_find takes it; NULL: the newest generation */
	const char *election;   /* for restore_one: its number or name */
	bool is_confirmed;      /* an existing election or database may be replaced */
	bool is_undo;           /* put back a state that was set aside */
	bool *is_move;          /* restore_server sets it if the backup is the last one of a move */
	bool may_ask;           /* restore_server may ask whether the old machine is off */
	enum gap_answer answer; /* did any machine take ballots since the backup? */
	int keep;               /* for recovery_merge; see struct merging */
};

/* Refuses a home folder that already has settings or elections. Elections left by an interrupted
 * restore do not count. */
MUST_USE enum status restore_check_empty(const struct dir *home, struct fault *fault);

/* Each of these prints what it has done. Only restore_server needs an empty home folder; the
 * others also work while the server runs. If restore_server fails although SETTINGS_FILE exists
 * afterwards, it has restored everything except the elections that it named. */
typedef enum status restore_action(const struct restore_request *request, struct fault *fault);
restore_action restore_server, restore_one, restore_database, restore_list;

#endif
