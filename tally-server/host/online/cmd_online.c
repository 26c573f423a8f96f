/*
 * cmd_online.c: the command line of `kalpis online`.
 */
#include "tally-server/host/online/online.h"

#include "common/base/alloc.h"
#include "common/base/cli.h"
#include "crypto/mem.h"
#include "tally-server/host/online/orders.h"
#include "tally-server/host/online/rehearse.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char SYSTEM_HOME[] = "/var/lib/kalpis-online";

static const char *from_start(char out[static LIMIT_PATH_BYTES], const struct online *o,
                              const char *path)
{
	return path[0] != '/' && file_join(out, LIMIT_PATH_BYTES, o->from, path) == ST_OK ? out : path;
}

static bool is_service_running(void)
{
	int lock;

	if (file_lock(&lock, "../service.lock") != ST_OK)
		return true;
	file_unlock(lock);
	return false;
}

static void warn_if_stopped(const struct online *o)
{
	if (!is_service_running())
		talk_say(TALK_STOP, "The service is not running. Start it with: %s", o->is_system ?
		         "systemctl start kalpis-online" : "kalpis online --home FOLDER serve");
}

static enum status show_status(const struct online *o, struct fault *fault)
{
	char text[2 * ONLINE_TEXT];
	bool is_there = store_get(text, sizeof(text), host_opt.json ? "status.json" : "status.txt");

	(void)fputs(text, stdout);
	if (!host_opt.json)
		warn_if_stopped(o);
	if (is_there && is_service_running())
		return ST_OK;
	return fault_set(fault, ST_AGAIN, "the service has not reported the current state");
}

static enum status show_menu(struct online *o, struct fault *fault)
{
	char line[TALK_LINE];
	enum status st = show_status(o, fault);

	if (!o->is_asking)
		return st;
	if (talk_ask(line, "Type one of these commands, or press Enter: %s", file_is_there("over") ?
	             "delete" : "add, resend, remind, extend, cancel") != ST_OK || line[0] == '\0')
		return ST_OK;
	return order_give(o, (const char *[]){ line, NULL }, fault);
}

static enum status restore(struct online *o, const char *file, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES], key[TALK_LINE] = "";
	enum status st;

	if (file == NULL)
		return fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
	if (o->is_asking ? talk_ask(key, "Paste the recovery key from where you keep it") != ST_OK :
	                   fgets(key, sizeof(key), stdin) == NULL)
		return talk_interrupted(fault);
	key[strcspn(key, "\r\n")] = '\0';
	st = backup_restore(from_start(path, o, file), key, fault);
	mem_wipe(key, sizeof(key));
	answers_load(o);
	if (st == ST_OK && (st = web_configure(o, fault)) == ST_OK && o->is_system)
		st = web_install(o, fault);
	if (st == ST_OK && (st = store_mark(fault, "started")) == ST_OK)
		talk_say(TALK_OK, "The election is restored. Never start the old server again.");
	return st;
}

static enum status set_up(struct online *o, const char *const *words, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = step_disk(o, fault);

	(void)unlink("deleting");   /* if the last deletion was interrupted at its very end */
	if (st != ST_OK)
		return st;
	if (words[0] != NULL && strcmp(words[0], "restore") == 0)
		return restore(o, words[1], fault);
	if (words[0] != NULL && strcmp(words[0], "status") != 0 && strcmp(words[0], "password") != 0 &&
	    (st = order_check_name(words[0], fault)) != ST_OK)
		return st;
	if (words[0] != NULL || (host_opt.config == NULL ? !o->is_asking : !host_opt.yes)) {
		(void)fault_set(fault, ST_USAGE, "no election has been set up");
		fault_next(fault, "Run kalpis online in a terminal, or give --config FILE and --yes.");
		return ST_USAGE;
	}
	st = host_opt.config == NULL ? setup_ask(o, fault) :
	     setup_read(o, from_start(path, o, host_opt.config), fault);
	if (st == ST_OK) {
		talk_say(TALK_OK, "The trustees are being invited. You will get a mail when you are "
		         "needed.");
		warn_if_stopped(o);
	}
	return st;
}

static enum status run_command(struct online *o, const char *const *words, struct fault *fault)
{
	enum status st;
	int lock;

	if (host_opt.rehearse)
		return rehearse(o, fault);
	if (words[0] != NULL && strcmp(words[0], "serve") == 0)
		return service_run(o, NULL, fault);
	if (!file_is_there("started")) {
		if ((st = store_lock(&lock, fault)) == ST_OK) {
			st = set_up(o, words, fault);
			file_unlock(lock);
		}
		return st;
	}
	if (host_opt.config != NULL || (words[0] != NULL && strcmp(words[0], "restore") == 0))
		return fault_set(fault, ST_EXISTS, "this folder already has an election");
	if (words[0] == NULL)
		return show_menu(o, fault);
	if (strcmp(words[0], "password") == 0)
		return setup_password(o, fault);
	return strcmp(words[0], "status") == 0 ? show_status(o, fault) : order_give(o, words, fault);
}

static enum status run_in_home(struct online *o, struct fault *fault)
{
	char scratch[] = "/tmp/kalpis-rehearsal-XXXXXX";
	const bool is_scratch = host_opt.rehearse && host_opt.home == NULL;
	const char *home = is_scratch ? mkdtemp(scratch) : o->is_system ? SYSTEM_HOME : host_opt.home;
	enum status st;

	if (home == NULL)
		return fault_set(fault, ST_IO, "the disk is full");
	if (o->is_system && access(home, W_OK) != 0) {
		(void)fault_set(fault, ST_DENIED, "the folder %s cannot be written", home);
		fault_next(fault, "Install the service with make install-online, and use sudo. To try it "
		           "without that, run: kalpis online --rehearse");
		return ST_DENIED;
	}
	if ((st = store_enter(o, home, fault)) == ST_OK) {
		answers_load(o);
		st = run_command(o, host_opt.words, fault);
	}
	if (is_scratch && st == ST_OK) {
		store_empty(scratch);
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
	o->is_asking = talk_is_there() && !host_opt.yes;
	talk_begin();
	st = run_in_home(o, &fault);
	form_free(o->form);
	mem_wipe(o, sizeof(*o));
	free(o);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}
