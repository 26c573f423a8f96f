/*
 * offsite.c: runs rsync and ssh-keygen, and explains their failures.
 */
#include "tally-server/hosted/election/backup/offsite.h"

#include "common/desk/talk.h"
#include "tally-server/hosted/election/system/tools.h"

#include <fnmatch.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define RRSYNC_BUSY "Another instance of rrsync"

enum { OPTIONS_MAX = 8, LONGEST_PAUSE_S = 32 };

/* rsync takes a name for a local path if a slash comes before the first colon. */
bool offsite_is_place(const char *place)
{
	return place[0] == '/' || (place[0] != '-' && place[strcspn(place, ":/")] == ':');
}

/* The patterns follow ReadWritePaths in kalpis-server.service. */
enum status offsite_check_visible(const char *place, struct fault *fault)
{
	struct dir real;

	if (place[0] != '/')
		return ST_OK;
	const char *folder = dir_open(&real, place, NULL) == ST_OK ? real.path : place;

	if (fnmatch("/mnt", folder, FNM_LEADING_DIR) == 0 ||
	    fnmatch("/srv", folder, FNM_LEADING_DIR) == 0)
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT, "the service is not allowed to write to %s", place);
	fault_next(fault, "Give a folder on another server, or one under /mnt or /srv.");
	return ST_FORMAT;
}

enum status offsite_ssh_key(const struct dir *dir, char out[static DIR_TEXT], struct fault *fault)
{
	enum status st = ST_OK;

	if (!dir_has(dir, OFFSITE_PUBLIC_KEY)) {
		(void)dir_remove(dir, OFFSITE_KEY);
		st = tool_run(dir, fault, ARGV("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C",
		                               "kalpis-online", "-f", OFFSITE_KEY));
	}
	(void)dir_get(dir, out, DIR_TEXT, OFFSITE_PUBLIC_KEY);
	out[strcspn(out, "\n")] = '\0';
	return st;
}

/* Chooses the advice by the message of ssh or rsync, and returns the status for that cause. */
static enum status advise(const struct dir *dir, struct fault *fault)
{
	static const struct {
		const char *message, *advice;
		enum status st;
	} CAUSES[] = {
		{ "Could not resolve", WORDS("Check the name of the backup server."), ST_IO },
		{ "connect to host", WORDS("Check that the backup server is running, and that its SSH port "
		                           "is right and open."), ST_TIMEOUT },
		{ "rsync: not found", WORDS("Install rsync on the backup server."), ST_IO },
		{ "command not found", WORDS("Install rsync on the backup server."), ST_IO },
		{ "No space left", WORDS("Free some space where the backups go."), ST_IO },
		{ "quota exceeded", WORDS("Free some space where the backups go."), ST_IO },
		{ RRSYNC_BUSY, WORDS("Try again later, or add -no-lock after rrsync in the backup server's "
		                     "authorized_keys."), ST_IO },
		{ "rsync: [", WORDS("Check that the backup folder exists and can be written."), ST_IO },
	};
	char key[DIR_TEXT];

	if (strstr(fault->what, ": Permission denied (") != NULL &&
	    strstr(fault->what, "Permission denied (13)") == NULL &&
	    offsite_ssh_key(dir, key, NULL) == ST_OK) {
		fault_next(fault, "Allow this SSH key on the backup server: %s", key);
		return fault->st;
	}
	if (strstr(fault->what, "IDENTIFICATION HAS CHANGED") != NULL) {
		const char *fingerprint = strstr(fault->what, "SHA256:");

		if (fingerprint != NULL)
			(void)fault_set(fault, ST_IO, "the backup server has the unknown host key %s",
			                FORMAT("%.50s", fingerprint));
		fault_next(fault, "The backup server's host key has changed. If you expected that, delete "
		           "the file %s.", dir_path(dir, OFFSITE_KNOWN_HOSTS).text);
		return ST_IO;
	}
	for (size_t i = 0; i < sizeof(CAUSES) / sizeof(CAUSES[0]); i++)
		if (strstr(fault->what, CAUSES[i].message) != NULL) {
			fault_next(fault, "%s", fault_word(CAUSES[i].advice));
			return CAUSES[i].st;
		}
	return fault->st;
}

/* Runs rsync so that it can open only the SSH key, the known hosts and `local`, which it uploads or
 * downloads. Landlock needs these to exist, so a single file must be downloaded in place. */
static enum status run_confined(const struct offsite *o, const char *local, bool is_upload,
                                const char *const argv[], struct fault *fault)
{
	const struct dir *dir = o->dir;
	const struct path hosts = dir_path(dir, OFFSITE_KNOWN_HOSTS), own = dir_path(dir, local);
	const bool is_new = !is_upload && mkdir(own.text, 0700) == 0;
	enum status st = dir_has(dir, OFFSITE_KNOWN_HOSTS) ? ST_OK :
	                 dir_put(dir, fault, OFFSITE_KNOWN_HOSTS, "%s", "");

	if (st == ST_OK)
		st = tool_connect(dir, o->output, o->output_size,
		                  ARGV(hosts.text, is_upload ? NULL : own.text),
		                  ARGV(dir_path(dir, OFFSITE_KEY).text, own.text), fault, argv);
	if (is_new)
		(void)rmdir(own.text);   /* succeeds only if nothing came */
	return st;
}

/* rrsync refuses a second connection to its folder, but a backup, the check for a stale copy and an
 * operator's command can overlap. A refused transfer is therefore retried for about a minute. */
static enum status run_rsync(const struct offsite *o, const char *local, bool is_upload,
                             const char *const argv[], struct fault *fault)
{
	char output[FAULT_TEXT_BYTES];
	struct offsite with = *o;

	if (with.output == NULL) {
		with.output = output;
		with.output_size = sizeof(output);
	}
	for (unsigned int pause_s = 1;; pause_s *= 2) {
		struct fault attempt = { 0 };

		if ((o->place[0] == '/' ?
		     tool_capture(o->dir, with.output, with.output_size, &attempt, argv) :
		     run_confined(&with, local, is_upload, argv, &attempt)) == ST_OK)
			return ST_OK;
		if (!o->waits_if_busy || pause_s > LONGEST_PAUSE_S ||
		    strstr(attempt.what, RRSYNC_BUSY) == NULL) {
			*fault = attempt;
			return advise(o->dir, fault);
		}
		(void)sleep(pause_s);
	}
}

/* The backup server's host key is recorded at the first contact. */
enum status offsite_transfer(const struct offsite *o, const char *name, const char *folder,
                             const char *const options[], struct fault *fault)
{
	const bool is_upload = folder == NULL;
	char ssh[2 * TALK_LINE], remote[DIR_TEXT];
	const char *argv[OPTIONS_MAX + 9] = { "rsync", "--whole-file", "--timeout=30", "-e", ssh };
	size_t count = 5;

	(void)snprintf(ssh, sizeof(ssh), "ssh -F none -i ssh-key -p %u -o IdentitiesOnly=yes "
	               "-o BatchMode=yes -o ConnectTimeout=10 -o UserKnownHostsFile=known-hosts "
	               "-o StrictHostKeyChecking=accept-new -o LogLevel=ERROR", o->port);
	(void)snprintf(remote, sizeof(remote), "%s%s%s", o->place,
	               o->place[strlen(o->place) - 1] == ':' ? "" : "/", is_upload ? "" : name);
	for (size_t i = 0; i < OPTIONS_MAX && options[i] != NULL; i++)
		argv[count++] = options[i];
	argv[count++] = "--";
	argv[count++] = is_upload ? name : remote;
	argv[count] = is_upload ? remote : folder;
	return run_rsync(o, is_upload ? name : FORMAT("%s/%s", folder, name), is_upload, argv, fault);
}

enum status offsite_upload(const struct offsite *o, const char *name, const char *const options[],
                           struct fault *fault)
{
	return offsite_transfer(o, name, NULL, options, fault);
}

enum status offsite_download(const struct offsite *o, const char *name, const char *const options[],
                             struct fault *fault)
{
	return offsite_transfer(o, name, ".", options, fault);
}

enum status offsite_test(const struct offsite *o, struct fault *fault)
{
	const char *const name = "kalpis-test";
	char key[DIR_TEXT];
	enum status st = o->place[0] == '/' ? ST_OK : offsite_ssh_key(o->dir, key, fault);

	if (st == ST_OK && (st = dir_mark(o->dir, fault, name)) == ST_OK &&
	    (st = offsite_upload(o, name, ARGV("--ignore-times"), fault)) == ST_OK)
		st = offsite_download(o, name, ARGV("--ignore-times", "--inplace", "--max-size=4096"),
		                      fault);
	(void)dir_remove(o->dir, name);
	return st;
}
