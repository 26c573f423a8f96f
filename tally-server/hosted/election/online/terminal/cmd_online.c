/*
 * cmd_online.c: the command line of `kalpis online`, which finishes the elections that it has
 * stored, and of the service that `kalpis server` starts.
 */
#include "common/base/alloc.h"
#include "common/base/cli.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/online/online.h"
#include "tally-server/hosted/election/online/service/service.h"
#include "tally-server/hosted/election/online/terminal/orders.h"
#include "tally-server/hosted/election/online/terminal/unfinished.h"
#include "tally-server/hosted/election/system/caddy.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char SYSTEM_HOME[] = "/var/lib/kalpis-online";

enum { STATUS_BYTES_MAX = 1 << 20 };

static bool is_action(const char *const *words, const char *name)
{
	return words[0] != NULL && strcmp(words[0], name) == 0;
}

/* --- the state -------------------------------------------------------------------------------- */

static bool is_service_running(const struct online *o)
{
	return dir_probe_lock(&o->dir.home, STATE_SERVICE_LOCK) != ST_OK;
}

/* Prints the status file with control characters masked, because the service, which wrote it, must
 * not be able to control the organiser's terminal. */
static enum status show_status(const struct online *o, struct fault *fault)
{
	uint8_t *text;
	size_t len;
	const bool is_there = dir_read(&o->dir.work,
	                               host_opt.json ? STATE_STATUS_JSON : STATE_STATUS_TEXT, &text,
	                               &len, STATUS_BYTES_MAX) == ST_OK;

	for (char *rest = (char *)text, *line; (line = strsep(&rest, "\n")) != NULL;) {
		text_mask(line);
		printf("%s%s", line, rest != NULL ? "\n" : "");
	}
	free(text);
	if (!host_opt.json && !is_service_running(o))
		talk_say(TALK_STOP, "The service is not running. Start it with: %s", o->is_system ?
		         "systemctl start kalpis-online" : "kalpis online --home FOLDER serve");
	if (is_there && is_service_running(o))
		return ST_OK;
	return fault_set(fault, ST_AGAIN, "the service has not reported the current state");
}

/* --- restoring a backup ----------------------------------------------------------------------- */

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
	(void)rollback_end(&r, st != ST_OK); /* it prints its own errors */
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
	st = tool_run(work, fault,
	              ARGV("curl", "-fsS", "--max-time", "10", "--retry", "12", "--retry-delay", "4",
	                   "--retry-max-time", "60", "--retry-all-errors", "-o", SETUP_PROBE, url));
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

/* Asks for the recovery key. The caller holds the lock of home_lock, and the folder has no started
 * election. An interrupted call can be repeated. */
static enum status restore_from_backup(struct online *o, const char *path, struct fault *fault)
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

/* --- a folder without a started election ------------------------------------------------------ */

static enum status refuse_setup(struct fault *fault)
{
	(void)fault_set(fault, ST_USAGE, "kalpis online no longer sets up elections");
	fault_why(fault, "It only finishes those that have already started.");
	fault_next(fault, "Hold new ones from a browser, on a server: install kalpis-server, and run "
	           "sudo kalpis server setup. To rehearse, run kalpis try.");
	return ST_USAGE;
}

static enum status explain_empty_folder(const struct online *o, struct fault *fault)
{
	if (facts_is(&o->dir.work, FACT_RESTORED)) {
		(void)fault_set(fault, ST_EXISTS, "the restore of an election was not finished");
		fault_next(fault, "Run kalpis online restore again, or kalpis online delete.");
		return ST_EXISTS;
	}
	return refuse_setup(fault);
}

static enum status restore(struct online *o, const char *file, struct fault *fault)
{
	enum status st;

	if (file == NULL)
		return fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
	if ((st = step_disk(o, fault)) == ST_OK &&
	    (st = restore_from_backup(o, dir_path(&o->from, file).text, fault)) == ST_OK)
		talk_say(TALK_OK, "The election is restored. Never start the old server again.");
	return st;
}

/* The caller holds the election's lock. */
static enum status restore_or_discard(struct online *o, const char *const *words,
                                      struct fault *fault)
{
	enum status st;

	if (facts_is(&o->dir.work, FACT_STARTED))
		return fault_set(fault, ST_EXISTS, "this folder already has an election");
	if (is_action(words, "restore"))
		return restore(o, words[1], fault);
	if (!service_has_unfinished_setup(o) ||
	    (facts_is(&o->dir.work, FACT_RESTORED) && !is_action(words, "delete")))
		return explain_empty_folder(o, fault);
	if (is_action(words, "members"))
		return unfinished_print_members(o, fault);
	if (!is_action(words, "delete")) {
		unfinished_show(o);
		return fault_set(fault, ST_USAGE, "the election has not started yet");
	}
	if ((st = files_erase(&o->dir.home, fault)) == ST_OK)
		talk_say(TALK_OK, "The unfinished setup was deleted, with its member list and mail "
		         "password.");
	return st;
}

static enum status ask_missing_password(struct online *o, struct fault *fault)
{
	enum status st;

	if (o->answer[ANSWER_MAIL_USER][0] == '\0' || o->is_saved[ANSWER_MAIL_PASSWORD])
		return ST_OK;
	talk_say(TALK_WAIT, "The backup does not contain the mail password. No mail can be sent "
	         "without it.");
	if ((st = mail_settings_password(o, fault)) != ST_OK)
		fault_next(fault, "Run: kalpis online password");
	return st;
}

static enum status run_without_election(struct online *o, const char *const *words,
                                        struct fault *fault)
{
	int lock;
	enum status st = home_lock(&o->dir, &lock, fault);

	if (st != ST_OK)
		return st;
	st = restore_or_discard(o, words, fault);
	file_unlock(lock);
	home_drop_root();
	return st == ST_OK && is_action(words, "restore") ? ask_missing_password(o, fault) : st;
}

/* --- commands --------------------------------------------------------------------------------- */

static enum status run_action(struct online *o, const char *const *words, struct fault *fault)
{
	const bool serves = is_action(words, "serve");

	if (is_action(words, "restore") || (!serves && !facts_is(&o->dir.work, FACT_STARTED)))
		return run_without_election(o, words, fault);
	if (!is_action(words, "letters"))   /* it needs root */
		home_drop_root();
	if (serves)
		return service_run(o, fault);
	return words[0] == NULL || is_action(words, "status") ? show_status(o, fault) :
	       terminal_order_give(o, words, fault);
}

static enum status run_in_home(struct online *o, const char *const *words, struct fault *fault)
{
	const char *home = o->is_system ? SYSTEM_HOME : host_opt.home;
	enum status st;

	if (host_opt.rehearse || host_opt.config != NULL || is_action(words, "change") ||
	    (!file_is_there(home) && !is_action(words, "restore") && !is_action(words, "serve")))
		return refuse_setup(fault);
	if (o->is_system && access(home, W_OK) != 0) {
		(void)fault_set(fault, ST_DENIED, "the folder %s cannot be written", home);
		fault_next(fault, "Install the package kalpis-online, and use sudo.");
		return ST_DENIED;
	}
	if (dir_open(&o->from, ".", NULL) != ST_OK)   /* then only absolute names work */
		o->from.path[0] = '\0';
	if (host_opt.hosted != NULL && (o->is_system || !is_action(words, "serve")))
		return fault_set(fault, ST_USAGE, "--hosted needs --home and the action serve");
	if ((host_opt.hosted != NULL &&
	     (st = online_use_hosted(o, host_opt.hosted, true, fault)) != ST_OK) ||
	    (st = home_attach(&o->dir, home, fault)) != ST_OK)
		return st;
	answers_load(o);
	return run_action(o, words, fault);
}

int run_online(void)
{
	struct online *o = alloc_zero(1, sizeof(*o));
	struct fault fault = { 0 };
	enum status st;

	if (o == NULL)
		return CLI_OS;
	o->is_system = host_opt.home == NULL;
	o->is_asking = talk_is_terminal() && !host_opt.yes;
	o->order_steps = order_steps;
	talk_begin();
	st = run_in_home(o, host_opt.words, &fault);
	online_free(o);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}
