/*
 * cmd_online.c: the command line of `kalpis online`.
 */
#include "tally-server/hosted/election/online/setup/setup.h"

#include "common/base/alloc.h"
#include "common/base/cli.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/online/service/rehearse.h"
#include "tally-server/hosted/election/online/service/service.h"
#include "tally-server/hosted/election/online/terminal/orders.h"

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

static void warn_if_stopped(const struct online *o)
{
	if (!is_service_running(o))
		talk_say(TALK_STOP, "The service is not running. Start it with: %s", o->is_system ?
		         "systemctl start kalpis-online" : "kalpis online --home FOLDER serve");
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
	if (!host_opt.json)
		warn_if_stopped(o);
	if (is_there && is_service_running(o))
		return ST_OK;
	return fault_set(fault, ST_AGAIN, "the service has not reported the current state");
}

/* --- the setup -------------------------------------------------------------------------------- */

static bool can_set_up(const struct online *o)
{
	return host_opt.config == NULL ? o->is_asking : host_opt.yes;
}

static enum status refuse_without_input(const struct online *o, struct fault *fault)
{
	if (facts_is(&o->dir.work, FACT_STARTED))
		(void)fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
	else
		(void)fault_set(fault, ST_USAGE, "no election has been set up");
	fault_next(fault, "Run kalpis online in a terminal, or give --config FILE and --yes.");
	return ST_USAGE;
}

static enum status set_up(struct online *o, struct fault *fault)
{
	enum status st;

	if (facts_is(&o->dir.work, FACT_RESTORED)) {
		(void)fault_set(fault, ST_EXISTS, "the restore of an election was not finished");
		fault_next(fault, "Run kalpis online restore again, or kalpis online delete.");
		return ST_EXISTS;
	}
	if ((st = step_disk(o, fault)) != ST_OK ||
	    (st = dir_mark(&o->dir.work, fault, SETUP_TOUCHED)) != ST_OK)
		return st;
	st = host_opt.config == NULL ? setup_ask(o, fault) :
	     setup_read(o, dir_path(&o->from, host_opt.config).text, fault);
	if (st != ST_OK)
		return st;
	if (online_has_people(o))
		talk_say(TALK_OK, "The trustees are being invited. You will get a mail when you are "
		         "needed.");
	else
		talk_say(TALK_OK, "This server is making the keys. You will get a mail when voting opens.");
	warn_if_stopped(o);
	return ST_OK;
}

static enum status restore(struct online *o, const char *file, struct fault *fault)
{
	enum status st;

	if (file == NULL)
		return fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
	if ((st = step_disk(o, fault)) == ST_OK &&
	    (st = setup_restore(o, dir_path(&o->from, file).text, fault)) == ST_OK)
		talk_say(TALK_OK, "The election is restored. Never start the old server again.");
	return st;
}

/* Runs a command that sets up, changes, restores or discards the election's setup. The caller holds
 * the election's lock (home_lock). */
static enum status run_setup_action(struct online *o, const char *const *words, struct fault *fault)
{
	enum status st;

	answers_load(o);
	if (facts_is(&o->dir.work, FACT_STARTED)) {
		if (!is_action(words, "change"))
			return fault_set(fault, ST_EXISTS, "this folder already has an election");
		if (!can_set_up(o))
			return refuse_without_input(o, fault);
		return (st = setup_reopen(o, fault)) == ST_OK ? set_up(o, fault) : st;
	}
	(void)dir_remove(&o->dir.work, STATE_DELETING);   /* left by a deletion that was interrupted */
	if (is_action(words, "restore"))
		return restore(o, words[1], fault);
	if ((is_action(words, "delete") || is_action(words, "cancel")) && setup_is_unfinished(o)) {
		if ((st = setup_discard(o, fault)) == ST_OK)
			talk_say(TALK_OK, "The unfinished setup was deleted, with its member list and mail "
			         "password.");
		return st;
	}
	if (words[0] == NULL || is_action(words, "change"))
		return can_set_up(o) ? set_up(o, fault) : refuse_without_input(o, fault);
	if (!is_action(words, "status") && (st = terminal_order_check(words[0], fault)) != ST_OK)
		return st;
	return refuse_without_input(o, fault);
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

static enum status run_setup(struct online *o, const char *const *words, struct fault *fault)
{
	int lock;
	enum status st = home_lock(&o->dir, &lock, fault);

	if (st != ST_OK)
		return st;
	st = run_setup_action(o, words, fault);
	file_unlock(lock);
	home_drop_root();
	return st == ST_OK && is_action(words, "restore") ? ask_missing_password(o, fault) : st;
}

/* --- commands --------------------------------------------------------------------------------- */

static enum status run_action(struct online *o, const char *const *words, struct fault *fault)
{
	if (is_action(words, "change") || is_action(words, "restore") || host_opt.config != NULL ||
	    !facts_is(&o->dir.work, FACT_STARTED))
		return run_setup(o, words, fault);
	if (!is_action(words, "replace") && !is_action(words, "letters"))   /* they need root */
		home_drop_root();
	return words[0] == NULL || is_action(words, "status") ? show_status(o, fault) :
	       terminal_order_give(o, words, fault);
}

static enum status show_menu(struct online *o, struct fault *fault)
{
	const bool may_change = !facts_is(&o->dir.work, FACT_OPENED);
	const bool may_approve = !online_has_people(o) && !facts_is(&o->dir.work, FACT_OVER);
	char line[TALK_LINE];

	(void)show_status(o, fault);   /* it has already printed any warning */
	while (talk_ask(line, "Type one of these commands, or press Enter: %s%s%s",
	                may_change ? "change, " : "", may_approve ? "approve, " : "",
	                terminal_order_names(o)) == ST_OK && line[0] != '\0') {
		if (strchr(line, ' ') == NULL)
			return run_action(o, ARGV(line), fault);
		talk_say(TALK_PLAIN, "Type only the command. It then asks for the details.");
	}
	return ST_OK;
}

static enum status run_command(struct online *o, const char *const *words, struct fault *fault)
{
	if (host_opt.rehearse || is_action(words, "serve")) {
		home_drop_root();
		return host_opt.rehearse ? rehearse(o, fault) : service_run(o, NULL, fault);
	}
	if (words[0] == NULL && host_opt.config == NULL && o->is_asking &&
	    facts_is(&o->dir.work, FACT_STARTED))
		return show_menu(o, fault);
	return run_action(o, words, fault);
}

static enum status run_in_home(struct online *o, struct fault *fault)
{
	char scratch[] = "/tmp/kalpis-rehearsal-XXXXXX";
	const bool is_scratch = host_opt.rehearse && host_opt.home == NULL;
	const char *home = is_scratch ? mkdtemp(scratch) : o->is_system ? SYSTEM_HOME : host_opt.home;
	enum status st;

	if (home == NULL)
		return fault_set(fault, ST_IO, "%s cannot be written: %s", "/tmp", strerror(errno));
	if (o->is_system && access(home, W_OK) != 0) {
		(void)fault_set(fault, ST_DENIED, "the folder %s cannot be written", home);
		fault_next(fault, "Install the service with make install-online, and use sudo. To try it "
		           "without that, run: kalpis online --rehearse");
		return ST_DENIED;
	}
	if (dir_open(&o->from, ".", NULL) != ST_OK)   /* then only absolute names work */
		o->from.path[0] = '\0';
	if (host_opt.hosted != NULL && (host_opt.home == NULL || !is_action(host_opt.words, "serve")))
		return fault_set(fault, ST_USAGE, "--hosted needs --home and the action serve");
	if ((host_opt.hosted != NULL &&
	     (st = online_use_hosted(o, host_opt.hosted, true, fault)) != ST_OK) ||
	    (st = home_attach(&o->dir, home, fault)) != ST_OK)
		return st;
	answers_load(o);
	if ((st = run_command(o, host_opt.words, fault)) == ST_OK && is_scratch) {
		dir_empty(&o->dir.home, ".");
		(void)rmdir(scratch);
	}
	return st;
}

int run_online(void)
{
	struct online *o = alloc_zero(1, sizeof(*o));
	struct fault fault = { 0 };
	enum status st;

	if (o == NULL)
		return CLI_OS;
	o->is_system = host_opt.home == NULL && !host_opt.rehearse;
	o->is_asking = talk_is_terminal() && !host_opt.yes;
	o->plays_everybody = host_opt.rehearse && host_opt.yes;
	o->order_steps = order_steps;
	talk_begin();
	st = run_in_home(o, &fault);
	online_free(o);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}
