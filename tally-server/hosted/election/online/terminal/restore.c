/*
 * restore.c: decrypts and unpacks the backup of `kalpis online`, and sets up its HTTPS site.
 */
#include "tally-server/hosted/election/online/terminal/restore.h"

#include "crypto/mem.h"
#include "tally-server/hosted/election/system/caddy.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

static enum status start_services(const struct online *o, struct fault *fault)
{
	const char *origin = o->answer[ANSWER_ADDRESS], *colon = strrchr(origin, ':');
	const unsigned int port = colon == NULL ? 0 : (unsigned int)strtoul(colon + 1, NULL, 10);
	const struct listener rival = caddy_find_rival(port != 0 ? port : LISTENERS_HTTPS);
	struct rollback r = { 0 };
	enum status st;

	listeners_warn_if_stopped(&rival);
	/* A plain HTTP address is for a rehearsal, and may be the gateway's own. */
	if (rival.port != 0 && !rival.is_stopped && strncmp(origin, "https:", strlen("https:")) == 0) {
		st = listeners_refuse(&rival, fault);
		fault_next(fault, "Stop that program, or use another machine.");
	} else if ((st = caddy_configure(&r, origin, o->answer[ANSWER_PORT], fault)) == ST_OK) {
		st = caddy_start_with(&r, "caddy", ARGV("kalpis-online", "kalpis-online-gateway"), fault);
	}
	(void)rollback_end(&r, st != ST_OK);   /* it prints its own errors */
	return st;
}

/* Checks that the election's address leads to this server, by fetching a file with a random name
 * that no other server can have. */
static enum status probe(const struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	char name[17], url[ONLINE_TEXT], got[sizeof(name)];
	enum status st;

	format_random_hex(name, sizeof(name) / 2);
	(void)snprintf(url, sizeof(url), "%s/status/%s", o->answer[ANSWER_ADDRESS], name);
	if ((st = dir_write(&o->dir.status, fault, name, name, strlen(name), FILE_PUBLIC)) != ST_OK)
		return st;
	talk_say(TALK_WAIT, "Testing HTTPS. This can take a minute.");
	st = tool_run(work, fault, ARGV("curl", "-fsS", "--max-time", "10", "--retry", "12",
	                                "--retry-delay", "4", "--retry-max-time", "60",
	                                "--retry-all-errors", "-o", SETUP_PROBE, url));
	(void)dir_remove(&o->dir.status, name);
	if (st == ST_OK && (!dir_get(work, got, sizeof(got), SETUP_PROBE) || strcmp(got, name) != 0))
		st = fault_set(fault, ST_CONFIG, "another server answers at this address");
	(void)dir_remove(work, SETUP_PROBE);
	if (st == ST_OK)
		talk_say(TALK_OK, "HTTPS works.");
	else
		fault_next(fault, "Point the name at this server in the DNS, and open ports 80 and 443.");
	return st;
}

/* Sets up Caddy and the services, and checks that the address leads here. Needs root. */
static enum status install_site(const struct online *o, struct fault *fault)
{
	enum status st;

	home_as_root(true);
	st = start_services(o, fault);
	home_as_root(false);
	return st == ST_OK ? probe(o, fault) : st;
}

static enum status decrypt_backup(const struct online *o, const char *path, struct fault *fault)
{
	char key[TALK_LINE] = "";
	enum status st;
	FILE *in;
	int error;

	home_as_root(true);
	in = fopen(path, "re");
	error = errno;
	home_as_root(false);
	if (in == NULL)
		return fault_set(fault, file_status(error), "%s cannot be read: %s", path, strerror(error));
	if (o->is_asking ? talk_ask(key, "Paste the recovery key from where you keep it") != ST_OK :
	                   fgets(key, sizeof(key), stdin) == NULL) {
		(void)fclose(in);
		return talk_interrupted(fault);
	}
	key[strcspn(key, "\r\n")] = '\0';
	st = sealed_file_read(&o->dir.work, BACKUP_TAR, in, key, fault);
	mem_wipe(key, sizeof(key));
	return st;
}

enum status restore_from_backup(struct online *o, const char *path, struct fault *fault)
{
	enum status st;

	if ((st = decrypt_backup(o, path, fault)) != ST_OK ||
	    (st = files_remove(&o->dir.home, LAYOUT_WORK, KEPT_BY_UNPACK, false, fault)) != ST_OK ||
	    (st = backup_unpack(o, fault)) != ST_OK)
		return st;
	answers_load(o);
	if ((st = step_answers(o, fault)) != ST_OK ||
	    (st = backup_take_recovery_key(o, fault)) != ST_OK ||
	    (st = web_configure(o, fault)) != ST_OK ||
	    (o->is_system && (st = install_site(o, fault)) != ST_OK))
		return st;
	return dir_mark(&o->dir.work, fault, STATE_STARTED);
}
