/*
 * commands.c: the operator's commands of kalpis-server: setup, restore, recover, move, backup,
 * token, status, proxy, approve, partner, block, election and bounce.
 */
#include "tally-server/hosted/supervisor/operator/commands.h"

#include "common/base/clock.h"
#include "common/text/number.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/system/home.h"
#include "tally-server/hosted/election/system/prompts.h"
#include "tally-server/hosted/supervisor/api/tokens.h"
#include "tally-server/hosted/supervisor/bounces/reports.h"
#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/copies/moving.h"
#include "tally-server/hosted/supervisor/copies/recovery.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/operator/backups.h"
#include "tally-server/hosted/supervisor/operator/control.h"
#include "tally-server/hosted/supervisor/operator/overview.h"
#include "tally-server/hosted/supervisor/operator/partner_commands.h"
#include "tally-server/hosted/supervisor/operator/parts.h"
#include "tally-server/hosted/supervisor/operator/proxy_config.h"
#include "tally-server/hosted/supervisor/operator/restore.h"
#include "tally-server/hosted/supervisor/operator/setup.h"
#include "tally-server/hosted/supervisor/operator/site.h"
#include "tally-server/hosted/supervisor/operator/site_check.h"
#include "tally-server/hosted/supervisor/signin/command.h"

#include <fnmatch.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define OPERATOR_LOG "operator.log"   /* in the home folder */

enum { DAY_S = 24 * 3600 };

static const char *words[COMMANDS_WORDS_MAX];
struct commands_options commands_options = { .days = 365, .port = 22, .reason = "",
                                             .words = { words, 0, COMMANDS_WORDS_MAX } };
static const struct commands_options *const opt = &commands_options;
static enum cli_exit verdict; /* the exit code of a command that has not failed */
static bool is_move;

static int finish(enum status st, struct fault *fault)
{
	container_adapt(fault->next, sizeof(fault->next));
	return st == ST_OK ? cli_done((int)verdict) : cli_fault(fault);
}

static enum status open_home(struct dir *home, bool may_create, struct fault *fault)
{
	const char *path = opt->home != NULL ? opt->home : SETTINGS_HOME;
	enum status st;

	talk_begin();
	if (opt->home != NULL && may_create)
		(void)mkdir(path, 0700);   /* dir_open reports a failure */
	if (opt->home == NULL && access(path, W_OK) != 0) {
		(void)fault_set(fault, ST_DENIED, "the folder %s cannot be written", path);
		fault_next(fault, "Install the package kalpis-server, and use sudo.");
		return ST_DENIED;
	}
	return (st = dir_open(home, path, fault)) == ST_OK ? home_become_owner(home, fault) : st;
}

static int with_settings(enum status (*command)(const struct settings *, struct fault *))
{
	static struct settings s;
	struct fault fault = { 0 };
	const bool is_root = geteuid() == 0;
	struct dir home = { 0 };
	enum status st = open_home(&home, false, &fault);

	home_drop_root();
	if (st == ST_OK && (st = settings_read(&s, home.path, &fault)) == ST_OK)
		st = command(&s, &fault);
	else if (st == ST_DENIED && is_root)
		(void)!site_check_owners(&home, &fault); /* it may replace the explanation */
	settings_release(&s);
	return finish(st, &fault);
}

static int misuse(const char *what)
{
	struct fault fault;

	(void)fault_set(&fault, ST_USAGE, "%s", fault_word(what));
	return cli_misuse(&fault);
}

static enum gap_answer given_answer(void)
{
	if (opt->ballots_taken == NULL)
		return GAP_UNKNOWN;
	return strcmp(opt->ballots_taken, "no") == 0  ? GAP_NO :
	       strcmp(opt->ballots_taken, "yes") == 0 ? GAP_YES :
	                                                GAP_UNKNOWN;
}

static const char NO_ANSWER[] = FAULT_TEXT("give --ballots-taken=no or --ballots-taken=yes");

static bool is_answer_malformed(void)
{
	return opt->ballots_taken != NULL && given_answer() == GAP_UNKNOWN;
}

/* --- setup and restore ------------------------------------------------------------------------ */

static enum status ask_bounces(const struct settings *s, struct fault *fault)
{
	return questions_ask_bounces(&s->home, fault);
}

/* After any failure the mail server must keep the message, and try again. */
int commands_bounce(void)
{
	struct fault fault = { 0 };
	struct dir home;
	const enum status st = open_home(&home, false, &fault);

	home_drop_root();
	if (st == ST_OK && reports_take_input(&home, &fault) == ST_OK)
		return CLI_YES;
	(void)cli_fault(&fault);
	return CLI_TEMPORARY;
}

int commands_setup(void)
{
	struct fault fault = { 0 };
	struct dir home;
	const struct questions_request request = { &home, opt->home == NULL, opt->config, opt->proxy,
	                                           opt->names };

	if (opt->bounces && (opt->config != NULL || opt->proxy != NULL || opt->names != NULL ||
	                     !talk_is_terminal()))
		return misuse(FAULT_TEXT("use --bounces alone and in a terminal, or give --config a file "
		                         "with the section [bounces]"));
	if (opt->bounces)
		return with_settings(ask_bounces);
	if (opt->proxy != NULL && settings_proxy_kind(opt->proxy) == PROXY_KINDS)
		return misuse(FAULT_TEXT("give one of these: nginx, apache, traefik, caddy, none"));
	if (open_home(&home, true, &fault) != ST_OK)
		return cli_fault(&fault);
	if (opt->config == NULL && !talk_is_terminal())
		return misuse(FAULT_TEXT("run the setup in a terminal, or give --config FILE"));
	return finish(setup_run(&request, &fault), &fault);
}

static enum status print_proxy(const struct settings *s, struct fault *fault)
{
	if (s->proxy.kind == PROXY_NONE) {
		(void)fault_set(fault, ST_CONFIG, "this server is not set up behind a proxy");
		fault_next(fault, "Run: %s", "sudo kalpis server setup --proxy KIND");
		return ST_CONFIG;
	}
	proxy_config_put(stdout, s);
	return ST_OK;
}

int commands_proxy(void)
{
	return with_settings(print_proxy);
}

static enum status read_recovery_key(char line[static TALK_LINE], struct fault *fault)
{
	const char *question = talk_word("Paste the recovery key from where you keep it");

	if (talk_is_terminal() ? prompts_ask_hidden(line, question) != ST_OK :
	                         fgets(line, TALK_LINE, stdin) == NULL)
		return fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
	line[strcspn(line, "\r\n")] = '\0';
	return ST_OK;
}

static enum status with_recovery_key(restore_action *act, const struct dir *home,
                                     const struct settings *s, struct fault *fault)
{
	const struct dir work = dir_child(home, PARTS_WORK);
	char key[DIR_TEXT];
	const struct restore_request request = {
		home,
		s,
		{ &work, opt->operand, (unsigned int)opt->port, .waits_if_busy = true },
		key,
		opt->at,
		opt->election,
		opt->yes,
		opt->undo,
		&is_move,
		.may_ask = talk_is_terminal() && !opt->yes && (opt->home == NULL || container_is_inside()),
		.answer = given_answer(),
		.keep = opt->keep == NULL                ? 0 :
		        strcmp(opt->keep, "backup") == 0 ? 1 :
		                                           -1
	};
	enum status st = dir_make(&work, fault, ".", FILE_PRIVATE);

	if (st == ST_OK && opt->operand != NULL && opt->operand[0] != '/')
		st = offsite_ssh_key(&work, key, fault);
	if (st == ST_OK && (st = read_recovery_key(key, fault)) == ST_OK)
		st = act(&request, fault);
	mem_wipe(key, sizeof(key));
	return st;
}

static enum status restore_in_place(const struct settings *s, struct fault *fault)
{
	if (opt->database)   /* a stopped copy may need that before it can recover */
		return with_recovery_key(restore_database, &s->home, s, fault);
	return stale_check(&s->home, fault) != ST_OK ? fault->st :
	       with_recovery_key(restore_one, &s->home, s, fault);
}

/* A restore into a folder is usually a test, so it does not say how to start a second server. */
static enum status finish_test(const struct dir *home, struct fault *fault)
{
	struct settings s;
	enum status st = settings_read(&s, home->path, fault);

	if (st == ST_OK && (st = site_write(&s, fault)) == ST_OK)
		talk_say(TALK_NEXT, "If you are only testing the backup, start nothing, and delete this "
		         "folder. It holds keys and member lists. To replace a lost server, repeat the "
		         "command on the new machine with sudo, and without --home.");
	settings_release(&s);
	return st;
}

/* After a move, the DNS may still lead to the old machine. */
static enum status start_restored(const struct dir *home, struct fault *fault)
{
	enum status st;

	if (is_move)
		talk_say(TALK_PLAIN, "The old server stopped before this backup, and stays stopped.");
	else if (opt->home == NULL || container_is_inside())
		talk_say(TALK_PLAIN, "Never start the old server again.");
	else
		return finish_test(home, fault);
	if ((st = setup_start(home, opt->home == NULL, fault)) == ST_OK)
		return ST_OK;
	if (!site_check_is_running(home)) {
		talk_say(TALK_NEXT, "%s", container_advice(talk_word("The restore itself is complete. "
		         "Correct the problem below, then run kalpis server setup and keep every "
		         "answer.")).text);
	} else if (is_move && st != ST_CONFIG) {
		talk_say(TALK_PLAIN, "%s", fault->next);
		return ST_OK;
	}
	return st;
}

static enum status restore(const struct dir *home, struct fault *fault)
{
	struct fault starting = { 0 };
	enum status st;

	if (opt->list)
		return with_recovery_key(restore_list, home, NULL, fault);
	if ((st = restore_check_empty(home, fault)) != ST_OK ||
	    (opt->home == NULL && (st = child_check(home, fault)) != ST_OK) ||
	    ((st = with_recovery_key(restore_server, home, NULL, fault)) != ST_OK &&
	     !dir_has(home, SETTINGS_FILE)))
		return st;
	if (start_restored(home, &starting) == ST_OK)
		return st;
	*fault = starting;
	return starting.st;
}

int commands_restore(void)
{
	struct fault fault = { 0 };
	struct dir home;
	const bool is_in_place = opt->election != NULL || opt->database;

	if (opt->operand == NULL ? !is_in_place : !offsite_is_place(opt->operand))
		return misuse(FAULT_TEXT("give a folder like backup@other.example.org:kalpis"));
	if ((opt->election != NULL) + opt->database + opt->list > 1)
		return misuse(FAULT_TEXT("give only one of --election, --database and --list"));
	if (opt->undo && !is_in_place)
		return misuse(FAULT_TEXT("--undo needs --election or --database"));
	if (opt->at != NULL &&
	    fnmatch("2[0-9][0-9][0-9]-[01][0-9]-[0-3][0-9]T[0-2][0-9]:[0-5][0-9]Z", opt->at, 0) != 0)
		return misuse(FAULT_TEXT("give the time in UTC, like 2027-03-01T18:00Z"));
	if (is_answer_malformed())
		return misuse(NO_ANSWER);
	if (opt->ballots_taken != NULL && (opt->database || opt->undo || opt->list || opt->at != NULL))
		return misuse(FAULT_TEXT("--ballots-taken does not go with --database, --undo, --list or "
		                         "--at"));
	if (is_in_place)
		return with_settings(restore_in_place);
	return open_home(&home, true, &fault) != ST_OK ? cli_fault(&fault) :
	       finish(restore(&home, &fault), &fault);
}

/* --- copies of the server --------------------------------------------------------------------- */

/* Records a command that can decide which ballots count. Returns st. */
static enum status logged(const struct settings *s, const char *command, enum status st)
{
	FILE *f = fopen(dir_path(&s->home, OPERATOR_LOG).text, "ae");
	char when[CLOCK_TEXT_BYTES];

	clock_format(when, clock_unix_s(), true);
	if (f != NULL) {   /* a full disk must not stop the command */
		(void)fprintf(f, "%s %s%s%s: %s\n", when, command, opt->yes ? " --yes" : "",
		              opt->ballots_taken == NULL ?
		                  "" :
		                  FORMAT(" --ballots-taken=%s", opt->ballots_taken),
		              st == ST_OK ? "done" : "not done");
		(void)fclose(f);
	}
	return st;
}

/* Returns 0 unless --rolled-back has a time in the past. */
static uint64_t rolled_back_min(void)
{
	char text[CLOCK_TEXT_BYTES];
	struct tm t = { 0 };
	time_t unix_s;

	if (opt->rolled_back == NULL || strptime(opt->rolled_back, "%Y-%m-%dT%H:%MZ", &t) == NULL ||
	    (unix_s = timegm(&t)) <= 0 || (uint64_t)unix_s > clock_unix_s())
		return 0;
	clock_format(text, (uint64_t)unix_s, true);
	return strcmp(text, opt->rolled_back) == 0 ? (uint64_t)unix_s / 60 : 0;
}

static enum status recover(const struct settings *s, struct fault *fault)
{
	const struct recovery_request request = { opt->operand != NULL, opt->yes, given_answer(),
		                                      rolled_back_min() };
	bool needs_merge;
	enum status st;

	if (opt->check) {
		verdict = recovery_check(s);
		return ST_OK;
	}
	if (opt->overrule)
		return logged(s, "recover --overrule", recovery_overrule(s, opt->yes, fault));
	st = recovery_begin(s, &needs_merge, request, fault);
	if (needs_merge)
		return logged(s, opt->keep == NULL ? "recover (merge)" :
		                 FORMAT("recover (merge) --keep=%s", opt->keep),
		              with_recovery_key(recovery_merge, &s->home, s, fault));
	return logged(s, opt->rolled_back == NULL ? "recover" :
	                 FORMAT("recover --rolled-back %s", opt->rolled_back), st);
}

int commands_recover(void)
{
	if ((opt->operand != NULL) + opt->check + opt->overrule + (opt->rolled_back != NULL) > 1)
		return misuse(FAULT_TEXT("give only one of PLACE, --check, --overrule and --rolled-back"));
	if (opt->operand != NULL && !offsite_is_place(opt->operand))
		return misuse(FAULT_TEXT("give a folder like backup@other.example.org:kalpis"));
	if (opt->keep != NULL && strcmp(opt->keep, "disk") != 0 && strcmp(opt->keep, "backup") != 0)
		return misuse(FAULT_TEXT("give --keep=disk or --keep=backup"));
	if (opt->rolled_back != NULL && rolled_back_min() == 0)
		return misuse(FAULT_TEXT("give a past time in UTC, like 2027-03-01T18:00Z"));
	if (is_answer_malformed())
		return misuse(NO_ANSWER);
	if (opt->ballots_taken != NULL && (opt->check || opt->overrule || opt->rolled_back != NULL))
		return misuse(FAULT_TEXT("--ballots-taken does not go with --check, --overrule or "
		                         "--rolled-back"));
	return with_settings(recover);
}

int commands_move(void)
{
	return with_settings(moving_leave);
}

/* --- the other commands ----------------------------------------------------------------------- */

static enum status back_up(const struct settings *s, struct fault *fault)
{
	struct parts p;
	enum status st;

	if (opt->list && s->has_backup_key)
		return (st = parts_open(&p, &s->home, s->backup_key, fault)) == ST_OK ?
		       parts_print(&p, fault) : st;
	if (opt->watch)
		backups_watch(s->home.path);
	if ((st = backups_make(s, BACKUPS_COMMAND, fault)) == ST_OK)
		talk_say(TALK_OK, "The backup at %s is up to date.", s->backup);
	return st;
}

int commands_backup(void)
{
	if (opt->new_key && (opt->list || opt->watch))
		return misuse(FAULT_TEXT("give only one of --new-key, --list and --watch"));
	return with_settings(opt->new_key ? backups_replace_key : back_up);
}

static void list_tokens(struct store *store)
{
	json_t *rows = tokens_list(store);
	char expires[CLOCK_TEXT_BYTES];

	for (size_t i = 0; i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);

		clock_format(expires, json_uint(row, "expires"), true);
		printf("number=%llu address=%s expires=%s\n",
		       (unsigned long long)json_uint(row, "id"), json_text(row, "address"), expires);
	}
	json_decref(rows);
}

static enum status change_tokens(struct store *store, const struct settings *s, struct fault *fault)
{
	const char *given = opt->revoke != NULL ? opt->revoke : opt->operand;
	char address[MAIL_ADDRESS_BYTES] = "", token[TOKENS_TEXT_BYTES];
	uint64_t number = 0;

	if ((opt->revoke == NULL || number_decode(&number, given, strlen(given), INT64_MAX) != ST_OK) &&
	    !tokens_address(address, given))
		return fault_set(fault, ST_FORMAT, "\"%s\" is not an email address", given);
	if (opt->revoke != NULL) {
		if ((number = tokens_revoke(store, number, address)) == 0)
			return fault_set(fault, ST_NOT_FOUND, "there is no such token");
		printf("revoked=%llu\n", (unsigned long long)number);
		return ST_OK;
	}
	if (tokens_is_blocked(store, address))
		return fault_set(fault, ST_DENIED, "%s is blocked", address);
	if (!settings_lists(s, address) &&
	    store_number(store, "SELECT 1 FROM " STORE_STAFF " WHERE address = ?", "t", address) == 0) {
		(void)fault_set(fault, ST_DENIED, "%s is not an organiser", address);
		fault_next(fault, "Run: %s", "sudo kalpis server setup");
		return ST_DENIED;
	}
	number = tokens_issue(store, token, TOKENS_SCRIPT, address, opt->days * DAY_S);
	if (store->st == ST_OK)
		printf("number=%llu\ntoken=%s\n", (unsigned long long)number, token);
	mem_wipe(token, sizeof(token));
	return ST_OK;
}

static enum status manage_tokens(const struct settings *s, struct fault *fault)
{
	struct store store;
	enum status st = store_connect(&store, &s->home, fault);

	if (st == ST_OK) {
		if (opt->operand == NULL && opt->revoke == NULL)
			list_tokens(&store);
		else
			st = change_tokens(&store, s, fault);
		if (store.st != ST_OK)
			st = dir_refuse(&s->home, fault, store.st, STORE_FILE);
	}
	store_disconnect(&store);
	return st;
}

int commands_token(void)
{
	if (opt->operand != NULL && opt->revoke != NULL)
		return misuse(FAULT_TEXT("give either an address or --revoke"));
	return with_settings(manage_tokens);
}

static enum status block(const struct settings *s, struct fault *fault)
{
	return control_block(s, opt->operand, opt->lift, fault);
}

int commands_block(void)
{
	return opt->lift && opt->operand == NULL ? misuse(FAULT_TEXT("give the address to unblock")) :
	       with_settings(block);
}

static struct control_order order;

static enum status intervene(const struct settings *s, struct fault *fault)
{
	return stale_check(&s->home, fault) != ST_OK ? fault->st : control_election(s, &order, fault);
}

int commands_election(void)
{
	static const char *const ACTIONS[] = {
		[TAKEDOWN_NONE] = "resume", [TAKEDOWN_UNPUBLISHED] = "unpublish",
		[TAKEDOWN_STOPPED] = "stop", [TAKEDOWN_ERASED] = "erase"
	};

	for (enum takedown state = 0; state <= TAKEDOWN_ERASED; state++)
		if (strcmp(opt->operand, ACTIONS[state]) == 0) {
			order = (struct control_order){ opt->election, state, opt->reason, opt->yes };
			return with_settings(intervene);
		}
	return misuse(FAULT_TEXT("give one of these: stop, resume, unpublish, erase"));
}

static enum status show_status(const struct settings *s, struct fault *fault)
{
	return overview_status(s, &verdict, fault);
}

int commands_status(void)
{
	return with_settings(show_status);
}

static enum status approve(const struct settings *s, struct fault *fault)
{
	const enum status st = overview_approve(s, opt->operand,
	                                        opt->yes ? OVERVIEW_YES :
	                                        opt->no  ? OVERVIEW_NO :
	                                                   OVERVIEW_ASK,
	                                        given_answer(), fault);

	return opt->operand == NULL || st != ST_OK ? st :
	       logged(s, FORMAT("approve %s%s", opt->operand, opt->no ? " --no" : ""), st);
}

int commands_approve(void)
{
	const bool has_reply = opt->yes || opt->no || opt->ballots_taken != NULL;

	if (is_answer_malformed())
		return misuse(NO_ANSWER);
	if ((opt->yes && opt->no) || (has_reply && opt->operand == NULL) ||
	    (opt->operand != NULL && !has_reply && !talk_is_terminal()))
		return misuse(FAULT_TEXT("give the question's ID, and either --yes or --no"));
	return with_settings(approve);
}

int commands_provider(void)
{
	struct fault fault = { 0 };
	struct dir home;

	return open_home(&home, false, &fault) != ST_OK ? cli_fault(&fault) :
	       finish(command_provider(&home, &fault), &fault);
}

static enum status manage_partners(const struct settings *s, struct fault *fault)
{
	return partner_commands_run(s, &verdict, opt->operand, &opt->words, fault);
}

int commands_partner(void)
{
	if (!partner_commands_is_valid(opt->operand, opt->words.count))
		return misuse(FAULT_TEXT("give one of these: add HOST, check, list, remove HOST, withdraw "
		                         "NAME"));
	return with_settings(manage_partners);
}
