/*
 * moving.c: retires a copy of the server, and lets a restored one take its place.
 */
#include "tally-server/hosted/supervisor/copies/moving.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/system/tools.h"
#include "tally-server/hosted/supervisor/copies/destination.h"
#include "tally-server/hosted/supervisor/copies/recovery.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/backups.h"

#include <string.h>
#include <sys/stat.h>

#define SPOOL    IN_WORK(MOVED_SPOOL "/")
#define MAY_SIGN "has_lease"   /* an election keeps its ports while its node may have to sign */

enum { SSH_PORT = 22, LAST_HOUR_MIN = 60 };

static enum status check_partners(struct store *store, const struct dir *home, const json_t *row,
                                  struct fault *fault)
{
	const struct dir work = folders_work(home, json_uint(row, "id"));

	(void)store;
	if (!dir_has(&work, OFFER_FILE))
		return ST_OK;
	(void)fault_set(fault, ST_DENIED, "the server cannot move before the election %s has finished",
	                json_text(row, "name"));
	fault_why(fault, "That election has partners, and no backup has this server's part of its "
	          "key.");
	fault_next(fault, "Wait until it is counted and any tie is settled, or have it cancelled. If "
	           "it counts again when a winner declines, it runs for 30 days after the result.");
	return ST_DENIED;
}

/* A script gets only the warning. */
static enum status check_closing(struct store *store, const struct dir *home, const json_t *row,
                                 struct fault *fault)
{
	const struct election_dir dir = folders_of_election(home, json_uint(row, "id"));
	const uint64_t closes = facts_load_public(&dir).closes, now = clock_unix_min();
	char when[CLOCK_TEXT_BYTES];

	(void)store;
	if (closes <= now || closes > now + LAST_HOUR_MIN)
		return ST_OK;
	clock_format_here(when, closes);
	talk_say(TALK_WAIT, "Voting in the election %s closes at %s. Nobody can vote during the move, "
	         "so wait for the result, or ask the organiser to extend voting first.",
	         json_text(row, "name"), when);
	return talk_is_terminal() ? recovery_ask(fault) : ST_OK;
}

/* The gateway's close-of-poll report counts the ballots in its spool. The launcher has made that
 * readable, unless it was not running. */
static enum status copy_spool(struct store *store, const struct dir *home, const json_t *row,
                              struct fault *fault)
{
	const unsigned long long id = json_uint(row, "id");
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, id);
	const struct dir copy = dir_child(&folder, SPOOL);

	(void)store;
	folders_remove(&copy);
	if (tool_run(&folder, fault, ARGV("rsync", "-r", (LAYOUT_GATEWAY_DATA "/"), SPOOL)) == ST_OK)
		return ST_OK;
	folders_remove(&copy);
	talk_say(TALK_WAIT, "Election %llu: the gateway's own count cannot be moved, so its result "
	         "will mention a restore. No ballot with a receipt is lost.", id);
	return ST_OK;
}

/* The web user is in the home folder's group. */
enum status moving_take_spool(const struct dir *folder, const struct dir *home, struct fault *fault)
{
	const struct dir copy = dir_child(folder, SPOOL);
	enum status st = ST_OK;
	struct stat info;

	if (dir_has(&copy, ".") && stat(home->path, &info) == 0)
		st = tool_run(folder, fault, ARGV("rsync", "-rpg", "--chmod=D770,F660",
		                                  FORMAT("--chown=:%u", (unsigned int)info.st_gid), SPOOL,
		                                  LAYOUT_GATEWAY_DATA));
	folders_remove(&copy);
	return st;
}

static void explain(const struct settings *s)
{
	const unsigned int port = backups_destination(s, NULL).port;

	talk_say(TALK_OK, "This server has stopped for good, and its last backup is complete.");
	talk_say(TALK_NEXT, "Point *.%s at the new machine, and run there:", s->domain);
	printf("%s %s%s\n", container_advice("sudo kalpis server restore").text, s->backup,
	       port == SSH_PORT ? "" : FORMAT(" --port %u", port));
}

/* A first backup shows that the last one will work, before voting is interrupted. */
enum status moving_leave(const struct settings *s, struct fault *fault)
{
	enum status st = stale_each_election(&s->home, MAY_SIGN, check_partners, fault);

	if (st == ST_OK && stale_read(&s->home).cause != STALE_MOVED &&
	    (st = stale_each_election(&s->home, STALE_RUNNING, check_closing, fault)) == ST_OK)
		st = backups_make(s, BACKUPS_COMMAND, fault);
	if (st != ST_OK || (st = stale_set(s, STALE_MOVED, NULL, fault)) != ST_OK)
		return st;
	crash_point("move-stopped");
	if ((st = stale_await(&s->home, fault)) == ST_OK &&
	    (st = stale_each_election(&s->home, STALE_RUNNING, copy_spool, fault)) == ST_OK &&
	    (st = backups_pack_final(s, fault)) == ST_OK &&
	    (st = stale_each_election(&s->home, MAY_SIGN, check_partners, fault)) == ST_OK &&
	    (st = backups_make(s, BACKUPS_MOVE, fault)) == ST_OK)
		explain(s);
	else if (st != ST_EXISTS)
		talk_say(TALK_STOP, "Voting has stopped, but the last backup is missing. Correct the "
		         "problem below and repeat the command, or call off the move with: %s",
		         container_advice("sudo kalpis server recover").text);
	return st;
}

enum status moving_arrive(bool *is_move, const struct dir *stage, const char *server,
                          const struct offsite *from, struct fault *fault)
{
	struct lineage_mark mark = { 0 };
	struct settings s;
	struct lineage l;
	enum status st = settings_read(&s, stage->path, fault);

	if (st == ST_OK && (st = destination_read(&mark, &s, from, fault)) == ST_OK) {
		lineage_read(&l, &s);
		lineage_adopt(&l, &mark);
		(void)snprintf(l.restored.text, sizeof(l.restored.text), "%s", server);
		st = lineage_save(&l, stage, fault);
		lineage_wipe(&l);
	}
	settings_release(&s);
	*is_move = stale_read(stage).cause == STALE_MOVED && dir_has(stage, STALE_FINAL) &&
	           (mark.serial == 0 || strcmp(mark.part.text, server) == 0);
	return st == ST_OK && stale_is_set(stage) ? stale_clear(stage, fault) : st;
}
