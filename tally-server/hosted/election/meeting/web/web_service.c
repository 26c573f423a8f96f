/*
 * web_service.c: the process that runs one meeting on a server. It carries out the chair's commands
 * ("orders") one at a time, and publishes the meeting's state (the "view") and turnout.
 *
 * Invariant: the process may be killed at any moment. Its successor continues from the saved state,
 * the chain, and the last accepted order.
 */
#include "tally-server/hosted/election/meeting/web/web_service.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/http/unix_socket.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/api/api.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/election/gateway_check.h"
#include "tally-server/hosted/election/hosted.h"
#include "tally-server/hosted/election/meeting/agenda/restored.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/round/abandon.h"
#include "tally-server/hosted/election/meeting/round/card_change.h"
#include "tally-server/hosted/election/meeting/round/cards.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"
#include "tally-server/hosted/election/meeting/round/phones.h"
#include "tally-server/hosted/election/meeting/round/recovery.h"
#include "tally-server/hosted/election/meeting/round/trustees.h"
#include "tally-server/hosted/election/meeting/round/voting.h"
#include "tally-server/hosted/election/meeting/web/web_folder.h"
#include "tally-server/hosted/election/meeting/web/web_mail.h"
#include "tally-server/hosted/election/meeting/web/web_orders.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <unistd.h>

enum { TICK_MS = 1000, MAIL_MS = 20 };

/* --- the chair's request to abandon a vote ---------------------------------------------------- */

enum { POLL_MS = 50, REQUEST_POLLS = 80, WATCHDOG_S = 7 };

enum status web_abandon_request(const struct dir *home, unsigned int round, struct fault *fault)
{
	const enum status st = dir_put(home, fault, WEB_ABANDON, "%u\n", round);

	for (unsigned int i = 0; st == ST_OK && i < REQUEST_POLLS && dir_has(home, WEB_ABANDON); i++)
		(void)usleep(POLL_MS * 1000);
	return st;
}

/* Starts the watchdog, which ends with this process. Call it before taking locks or secrets. The
 * API process cannot kill the service: its sandbox lets it signal only its own children. */
static void web_abandon_start_watchdog(const struct dir *home)
{
	const pid_t service = getpid();
	unsigned int ignored_s = 0;

	if (fork() != 0)
		return;
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) == 0)
		while (getppid() == service) {
			ignored_s = dir_has(home, WEB_ABANDON) ? ignored_s + 1 : 0;
			if (ignored_s > WATCHDOG_S)
				(void)kill(service, SIGKILL);
			(void)sleep(1);
		}
	_exit(0);
}

/* A frozen gateway may be why the vote hung. Abandoning must work even if this request fails. */
static void request_gateway_check(const struct dir *gateway)
{
	const char *next = FORMAT("%llu", (unsigned long long)dir_number(gateway, GATEWAY_CHECK) + 1);

	(void)!dir_write(gateway, NULL, GATEWAY_CHECK, next, strlen(next), FILE_PUBLIC);
}

/* Carries out the request, if there is one. */
static enum status web_abandon_carry_out(struct web_chair *c, struct fault *fault)
{
	struct meeting *h = c->h;
	const struct dir *home = &h->dir.home;
	enum status st = ST_OK;

	if (!dir_has(home, WEB_ABANDON))
		return ST_OK;
	(void)dir_remove(home, WEB_PENDING);
	request_gateway_check(&h->dir.gateway);
	web_chair_begin(c, NULL);
	if (h->is_open && h->round == dir_number(home, WEB_ABANDON)) {
		web_chair_offer_undo(c, NULL, NULL);
		if ((st = chair_explain(meeting_abandon(h, fault), fault)) == ST_OK)
			chair_say(TALK_OK, "The vote was abandoned. Its questions are back on the agenda.");
	} else {
		chair_say(TALK_WAIT, "The step that was under way has been stopped. A result that was "
		                     "already shown stands.");
	}
	if (st != ST_OK && st != ST_AGAIN)
		return st;
	if (!h->is_open) {
		meeting_reset_roll(h);
		meeting_release_phones(h);
	}
	web_chair_publish(c);
	(void)dir_remove(home, WEB_ABANDON);
	return ST_OK;
}

/* --- starting -------------------------------------------------------------------------------- */

/* Replaces the view that the previous process left, then locks WEB_RUNNING until this process ends,
 * to show that the view is current. The call waits for the lock, because the API process takes it
 * briefly to test it. */
static enum status announce(struct web_chair *c, struct fault *fault)
{
	const struct dir *home = &c->h->dir.home;
	const int fd = open(dir_path(home, WEB_RUNNING).text, O_RDWR | O_CREAT | O_CLOEXEC, 0600);

	c->is_busy = true;
	web_chair_publish(c);
	c->is_busy = false;
	return fd >= 0 && flock(fd, LOCK_EX) == 0 ? ST_OK : dir_refuse(home, fault, ST_IO, WEB_RUNNING);
}

/* This changes directory, because the absolute path may be too long for a socket address. */
static enum status listen_for_orders(int *listener, const struct dir *home, struct fault *fault)
{
	char token[WEB_TOKEN_TEXT];
	enum status st;

	format_random_hex(token, WEB_TOKEN_TEXT / 2);
	if (!dir_has(home, WEB_TOKEN) && (st = dir_put(home, fault, WEB_TOKEN, "%s", token)) != ST_OK)
		return st;
	return chdir(dir_path(home, WEB_FOLDER).text) == 0 &&
	       unix_socket_listen(listener, WEB_SOCKET) == ST_OK ? ST_OK :
	       dir_refuse(home, fault, ST_IO, WEB_FOLDER);
}

static enum status make_folders(const struct dir *home, struct fault *fault)
{
	static const char *const SERVED[] = { "gateway", "public", "status", LAYOUT_RESULTS };
	enum status st = dir_make(home, fault, WEB_DOCUMENTS, FILE_PRIVATE);

	for (size_t i = 0; i < sizeof(SERVED) / sizeof(SERVED[0]) && st == ST_OK; i++)
		st = dir_make(home, fault, SERVED[i], FILE_PUBLIC);
	return st == ST_OK ? dir_make(home, fault, LAYOUT_AUTOMATIC, FILE_PRIVATE) : st;
}

/* Unlocks the automatic trustees' keys, whose passphrase is stored in the same folder. */
static enum status unlock_keys(struct meeting *h, struct fault *fault)
{
	static const char NAME[] = LAYOUT_AUTOMATIC "/" LAYOUT_PASSPHRASE;
	const struct dir *home = &h->dir.home;
	enum status st;

	if (dir_has(home, NAME)) {
		st = file_read_into(dir_path(home, NAME).text, h->key->text, &h->key->len,
		                    sizeof(h->key->text));
		if (st != ST_OK)
			(void)fault_set(fault, ST_IO, "the folder %s cannot be read", home->path);
	} else {
		passphrase_make_key(h->key);
		st = dir_write(home, fault, NAME, h->key->text, h->key->len, FILE_PRIVATE);
	}
	for (unsigned int i = 1; i < MEETING_TRUSTEES; i++)
		h->key[i] = h->key[0];
	return st;
}

static enum status prepare(struct meeting *h, struct fault *fault)
{
	enum status st = make_folders(&h->dir.home, fault);

	(void)snprintf(h->origin, sizeof(h->origin), "%s", h->hosted->origin);
	if (st != ST_OK || (st = web_folder_forget_upload(h, fault)) != ST_OK ||
	    (st = unlock_keys(h, fault)) != ST_OK || (st = meeting_update_socket(h, fault)) != ST_OK ||
	    h->is_open)
		return st;
	if ((!dir_has(&h->dir.gateway, LAYOUT_GATEWAY_SETTINGS) &&
	     (st = meeting_serve_placeholder(h, fault)) != ST_OK) ||
	    (st = meeting_request_approval(h, fault)) != ST_OK ||
	    (st = meeting_make_cards(h, fault)) != ST_OK)
		return st;
	meeting_project_outcomes(h, NULL);
	return meeting_tell_members(h, fault);
}

/* --- the open vote --------------------------------------------------------------------------- */

/* The record of presence and the answers are replaced by renaming, which dates their folder. */
static void follow_gaps(struct web_chair *c)
{
	const uint64_t changed_ns = dir_changed_ns(&c->h->folder, LAYOUT_WORK);
	const bool has_changed = changed_ns != c->gaps_ns && meeting_follow_gaps(c->h);
	struct fault ignored;

	c->gaps_ns = changed_ns;
	if (!has_changed)
		return;
	(void)!meeting_save(c->h, &ignored); /* or with the next order */
	if (c->h->is_open)
		meeting_project_turnout(c->h, c->ballots);
	else
		meeting_project_outcomes(c->h, NULL);
}

static void follow_vote(struct web_chair *c)
{
	struct fault ignored;   /* the next tick tries again */
	unsigned long count;

	follow_gaps(c);
	if (!c->h->is_open || meeting_restart_stopped_nodes(c->h, &ignored) != ST_OK)
		return;
	count = meeting_ballot_count(c->h);
	if (count > c->ballots)
		meeting_project_turnout(c->h, c->ballots = count);
	else
		meeting_show_phones_the_ballots(c->h, c->ballots);
}

static enum status resume_vote(struct web_chair *c, struct fault *fault)
{
	enum status st;

	if (!c->h->is_open)
		return ST_OK;
	if (meeting_start_nodes(c->h, fault) != ST_OK)
		chair_report(fault);   /* the chair can still abandon the vote */
	if ((st = meeting_tell_members(c->h, fault)) != ST_OK)
		return st;
	c->is_closed = meeting_is_closed(c->h);
	meeting_project_turnout(c->h, c->ballots = meeting_ballot_count(c->h));
	return ST_OK;
}

static void list_missing(struct envelope *response, const struct meeting *h)
{
	bool is_missing[MEETING_MEMBERS] = { false };
	struct fault fault = { 0 };
	json_t *members;

	if (h->is_open && meeting_find_missing(is_missing, h, &fault) != ST_OK) {
		(void)envelope_refuse(response, 503, "busy",
		                      talk_word("The meeting is busy. Try again in a moment."), NULL, NULL);
		return;
	}
	members = json_array();
	for (unsigned int i = 0; i < h->members; i++)
		if (is_missing[i])
			json_append(members, json_integer(i + 1));
	(void)envelope_reply(response, 200, json_pack("{s:o}", "members", members));
}

/* --- orders ---------------------------------------------------------------------------------- */

/* Carries out an order, and releases it. ST_NOT_FOUND: the meeting has ended. */
static enum status carry_out(struct web_chair *c, json_t *order, struct fault *fault)
{
	struct envelope response = { 0 };
	struct meeting *h = c->h;
	enum status st = ST_OK;

	if (api_is(order, "order", WEB_MISSING))
		list_missing(&response, h);
	else
		st = web_orders_run(c, &response, order);
	json_decref(order);
	if (st == ST_OK && h->ended_min != 0) {
		envelope_free(&response);   /* the order was answered when it began */
		return ST_NOT_FOUND;
	}
	st = st == ST_OK || st == ST_AGAIN ? ST_OK : web_folder_load(h, fault);
	if (st == ST_OK && h->is_open && !c->is_closed)
		meeting_project_turnout(h, c->ballots);
	if (st == ST_OK)
		web_chair_reply(c, &response);
	envelope_free(&response);
	return st;
}

/* Returns the order to resume after a restart, or NULL. A vote that is closed but not counted gets
 * a `close` order if no other applies, unless a restore may have lost some of its ballots. */
static json_t *find_unfinished(const struct web_chair *c)
{
	json_t *order = web_chair_interrupted(c);

	if (order != NULL && (!c->is_closed || !api_is(order, "order", "stop") ||
	                      meeting_may_cancel(c->h, meeting_stage(c->h))))
		return order;
	json_decref(order);
	return !c->h->is_open || !c->is_closed || meeting_offers_repeat(c->h) ? NULL :
	       json_pack("{s:s, s:i}", "order", "close", "round", (int)c->h->round);
}

static bool has_expired(const struct web_chair *c)
{
	return clock_unix_s() >= c->finishes_s;
}

/* Returns the order that finishes an abandoned meeting. An open vote is given up, because ending it
 * may need the chair or the trustees. If finishing fails, it is tried again after a day. */
static json_t *give_up(struct web_chair *c)
{
	struct meeting *h = c->h;

	conductor_stop(h->conductor);
	meeting_note(h, "The chair did nothing for %d days, so the server finished the meeting.",
	             WEB_IDLE_DAYS);
	if (h->is_open)
		meeting_note(h, "Secret ballot %u was not completed, and has no result.", h->round);
	for (struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		q->state = q->state == MEETING_OPEN ? MEETING_READY : q->state;
	h->is_open = false;
	c->finishes_s = clock_unix_s() + WEB_DAY_S;
	(void)alarm(WEB_DAY_S);
	return json_pack("{s:s}", "order", "finish");
}

static void load_deadline(struct web_chair *c)
{
	json_t *stored = json_read(&c->h->dir.home, WEB_FINISHES);
	const uint64_t at_s = (uint64_t)json_integer_value(json_array_get(stored, 0));

	web_chair_finish_at(c, at_s != 0 ? at_s : clock_unix_s() + (uint64_t)WEB_IDLE_DAYS * WEB_DAY_S);
	json_decref(stored);
}

static enum status serve(struct web_chair *c, struct fault *fault)
{
	uint64_t tick_ms = 0;
	struct web_mail mail;
	json_t *order;
	enum status st;

	web_mail_start(&mail, c);
	load_deadline(c);
	if ((st = web_abandon_carry_out(c, fault)) == ST_OK && (st = announce(c, fault)) == ST_OK &&
	    (st = prepare(c->h, fault)) == ST_OK &&
	    !has_expired(c) && (st = resume_vote(c, fault)) == ST_OK &&
	    (order = find_unfinished(c)) != NULL)
		st = carry_out(c, order, fault);
	if (st == ST_OK)
		(void)dir_remove(&c->h->dir.home, WEB_PENDING);
	while (st == ST_OK && (st = web_abandon_carry_out(c, fault)) == ST_OK) {
		if (!has_expired(c) && clock_mono_ms() >= tick_ms) {
			follow_vote(c);
			web_chair_publish(c);
			tick_ms = clock_mono_ms() + TICK_MS;
		}
		order = has_expired(c) ? give_up(c) :
		        web_chair_receive(c, web_mail_step(&mail, c) ? MAIL_MS : TICK_MS);
		if (order != NULL) {
			follow_gaps(c);
			st = carry_out(c, order, fault);
		}
	}
	web_mail_stop(&mail);
	return st;
}

/* --- after the end --------------------------------------------------------------------------- */

/* Updates the view of a meeting that has ended. Its state file is gone, so the view is all that the
 * console can show. */
static enum status conclude(const struct dir *home, struct fault *fault)
{
	json_t *view = json_read(home, WEB_VIEW), *meeting = json_object_get(view, "meeting");
	const json_int_t now = (json_int_t)clock_unix_s();
	const json_int_t deletes = json_integer_value(json_object_get(view, "deletes"));
	enum status st = ST_OK;

	if (!dir_has(home, MEETING_RESULTS) || view == NULL) {
		st = fault_set(fault, ST_NOT_FOUND, "the folder %s cannot be read", home->path);
	} else if (!api_is(view, "phase", "final")) {
		dir_empty(home, LAYOUT_AUTOMATIC);
		(void)json_object_del(meeting, "busy");
		(void)json_object_del(meeting, "undo");
		(void)json_object_del(meeting, "restore");
		json_put(meeting, "messages", json_array());
		(void)json_object_update_new(view, json_pack(
			"{s:s, s:I, s:I}", "phase", "final", "closes", now, "deletes",
			now + (json_int_t)WEB_KEEP_DAYS * WEB_DAY_S));
		st = json_save(home, WEB_VIEW, view, fault);
	} else if (deletes != 0 && now >= deletes) {
		st = web_folder_delete(home, true, fault);
	}
	json_decref(view);
	return st;
}

static enum status lock_and_serve(struct meeting *h, const struct dir *home, struct fault *fault)
{
	json_t *draft = json_read(home, WEB_DRAFT);
	struct web_chair c;
	int listener = -1;
	enum status st;

	web_folder_set_language(draft);
	json_decref(draft);
	if ((st = meeting_lock(h)) != ST_OK)
		return dir_refuse(home, fault, st, MEETING_LOCK);
	if ((st = web_folder_load(h, fault)) == ST_OK &&
	    (st = meeting_record_restores(h, fault)) == ST_OK &&
	    (st = listen_for_orders(&listener, home, fault)) == ST_OK) {
		web_chair_use(&c, h, listener);
		st = serve(&c, fault);
		web_chair_free(&c);
		(void)close(listener);
	}
	return st == ST_NOT_FOUND && !dir_has(home, MEETING_STATE) ? conclude(home, fault) : st;
}

int run_chair(void)
{
	struct passphrase *keys = mem_secret_alloc(MEETING_TRUSTEES * sizeof(*keys));
	struct conductor conductor = { .trustees = 0 };
	struct hosted hosted = { .storage = NULL };
	struct fault fault = { 0 };
	struct dir home, settings;
	struct meeting *h = NULL;
	enum status st;

	(void)signal(SIGPIPE, SIG_IGN);
	program_end_with_parent(SIGKILL);
	if ((st = dir_open(&home, host_opt.home, &fault)) == ST_OK &&
	    (st = dir_open(&settings, host_opt.hosted, &fault)) == ST_OK &&
	    (st = hosted_read(&hosted, &settings, true, &fault)) == ST_OK) {
		web_abandon_start_watchdog(&home);
		if (keys != NULL && (h = web_folder_new(&home)) != NULL) {
			h->key = keys;
			h->conductor = &conductor;
			h->hosted = &hosted;
			st = lock_and_serve(h, &home, &fault);
		} else {
			st = fault_set(&fault, ST_NO_MEMORY, "not enough memory");
		}
	}
	conductor_stop(&conductor);
	hosted_free(&hosted);
	mem_secret_free(keys);
	free(h);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}
