/*
 * trustee_link.c: follows the server's /state, and passes each task to the offline program
 * (docs/spec/online.md §3 and §4, common/office/trustee_tasks.h).
 */
#include "tally-server/start/trustee_link.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/base/sandbox.h"
#include "common/base/sibling.h"
#include "common/base/subprocess.h"
#include "common/desk/data_home.h"
#include "common/desk/talk.h"
#include "common/http/fetch.h"
#include "common/office/trustee_tasks.h"
#include "common/text/hex.h"
#include "common/text/text.h"
#include "crypto/hash.h"
#include "crypto/mem.h"

#include <jansson.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum {
	TOKEN_CHARS = 32, JSON_BYTES = 1 << 17, PAPER_BYTES = 2 << 20, STEP_BYTES = 256,
	POLL_MS = 1000, UPLOAD_TRIES = 120, STARTING_TRIES = 15,
	REPEAT_MS = 60000   /* if a task is still ours after this time, its upload was lost */
};

static const char *link_option, *key_option;

struct path { char text[LIMIT_PATH_BYTES + 32]; };

struct courier {
	struct url server;
	char token[TOKEN_CHARS + 1], folder[LIMIT_PATH_BYTES];
	size_t index;               /* of this trustee, from 0 */
	json_t *state;
	char step[STEP_BYTES];      /* identifies the task in `state` */
	char restore[STEP_BYTES];   /* the ID of the restore about which the trustee has answered */
	char absent[LIMIT_TEXT_BYTES + 1];   /* without whom the trustee was offered to count */
	struct sibling offline;
	bool has_ended;             /* the offline program stopped, and has said why */
};

static struct path in_folder(const struct courier *c, const char *name)
{
	struct path p;

	(void)snprintf(p.text, sizeof(p.text), "%s/%s", c->folder, name);
	return p;
}

static const char *text_of(const json_t *object, const char *key)
{
	const char *text = json_string_value(json_object_get(object, key));

	return text == NULL ? "" : text;
}

static bool is(const json_t *object, const char *key, const char *value)
{
	return strcmp(text_of(object, key), value) == 0;
}

static const json_t *own_entry(const struct courier *c)
{
	return json_array_get(json_object_get(c->state, "trustees"), c->index);
}

/* --- requests --------------------------------------------------------------------------------- */

static enum status get_json(const struct courier *c, json_t **out, const char *path,
                            const char *body, struct fault *fault)
{
	struct https_request r = { .status = 503 };   /* the election's gateway is starting */
	enum status st = ST_TIMEOUT;

	for (unsigned int i = 0; r.status == 503 && i < (body == NULL ? 1 : STARTING_TRIES); i++) {
		(void)poll(NULL, 0, i == 0 ? 0 : POLL_MS);
		r = (struct https_request){ .body = body, .max_bytes = JSON_BYTES };
		st = fetch_request(&r, c->server.origin, path, fault);
	}
	if (st != ST_OK)
		return st;
	json_decref(*out);
	*out = json_loadb(r.response, r.len, 0, NULL);
	https_release(&r);
	return *out != NULL ? ST_OK :
	       fault_set(fault, ST_FORMAT, "What the server sent did not pass the checks.");
}

static enum status get_state(struct courier *c, struct fault *fault)
{
	const enum status st = get_json(c, &c->state, "/state", NULL, fault);
	const json_t *s = c->state;

	(void)snprintf(c->step, sizeof(c->step), "%s %s %s %s %lld", text_of(own_entry(c), "task"),
	               text_of(s, "phase"), text_of(s, "fingerprint"), text_of(s, "proposal"),
	               is(own_entry(c), "task", "ceremony") ?
	               json_integer_value(json_object_get(s, "height")) : 0);
	return st;
}

/* The server takes only a few papers at a time, and sending one again is harmless. */
static enum status upload(const struct courier *c, const char *path, const void *bytes, size_t len,
                          struct fault *fault)
{
	char *body = malloc(TOKEN_CHARS + len);
	struct https_request r = { .status = 0 };
	enum status st = ST_TIMEOUT;

	if (body == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	memcpy(body, c->token, TOKEN_CHARS);
	memcpy(body + TOKEN_CHARS, bytes, len);
	for (unsigned int i = 0; st == ST_TIMEOUT && i < UPLOAD_TRIES; i++) {
		(void)poll(NULL, 0, i == 0 ? 0 : POLL_MS);
		r = (struct https_request){ .body = body, .body_len = TOKEN_CHARS + len,
		                            .max_bytes = JSON_BYTES };
		st = fetch_request(&r, c->server.origin, path, fault);
		https_release(&r);
	}
	free(body);
	if (r.status == 409) {
		(void)fault_set(fault, st, "Another key was already sent in your name");
		fault_next(fault, "If you made it, try again with that key file. If not, tell the other "
		           "trustees.");
	}
	return st == ST_NOT_FOUND ? ST_DENIED : st;
}

static enum status upload_file(const struct courier *c, const char *path, const char *name,
                               struct fault *fault)
{
	uint8_t *bytes;
	size_t len;
	enum status st = file_read(in_folder(c, name).text, &bytes, &len, PAPER_BYTES);

	if (st != ST_OK)
		return fault_set(fault, ST_IO, "%s cannot be read", in_folder(c, name).text);
	st = upload(c, path, bytes, len, fault);
	free(bytes);
	(void)unlink(in_folder(c, name).text);   /* otherwise the next task replaces it */
	return st;
}

/* Only the offline program knows whether there are pictures, and it reports missing ones. */
static enum status download_ballot(const struct courier *c, struct fault *fault)
{
	const char *origin = c->server.origin;
	struct fault ignored;

	(void)!fetch_file(in_folder(c, TASKS_BRAND).text, origin, "/brand", NULL, TASKS_PICTURES_BYTES,
	                  &ignored);
	(void)!fetch_file(in_folder(c, TASKS_PHOTOGRAPHS).text, origin, "/photographs", NULL,
	                  TASKS_PICTURES_BYTES, &ignored);
	return fetch_file(in_folder(c, TASKS_MANIFEST).text, origin, "/manifest", NULL,
	                  LIMIT_MANIFEST_BYTES, fault);
}

/* While a result is held, only trustees get the chain beyond `end`. */
static enum status download(const struct courier *c, struct fault *fault)
{
	const bool is_held = json_object_get(c->state, "announce_by") != NULL;
	const char *origin = c->server.origin;
	enum status st = ST_OK;

	if (is(own_entry(c), "task", "card"))
		return ST_OK;
	if (is(own_entry(c), "task", "sign"))
		return download_ballot(c, fault);
	if (is(own_entry(c), "task", "approve"))
		st = fetch_file(in_folder(c, TASKS_PROPOSAL).text, origin, "/proposal", NULL, PAPER_BYTES,
		                fault);
	return st != ST_OK ? st :
	       fetch_file(in_folder(c, TASKS_CHAIN).text, origin, is_held ? "/trustee-chain" : "/chain",
	                  is_held ? c->token : NULL, FETCH_CHAIN_BYTES, fault);
}

/* --- the invitation --------------------------------------------------------------------------- */

static enum status read_link(struct courier *c, struct fault *fault)
{
	const char *token, *server;
	enum status st = link_option != NULL ? url_take_argument(&c->server, link_option, fault) :
	                 url_ask(&c->server, fault_word("Paste the link from your invitation."), fault);

	if (st != ST_OK)
		return st;
	token = strstr(c->server.fragment, "token=");
	if (token == NULL || strspn(token + strlen("token="), "0123456789abcdef") != TOKEN_CHARS) {
		(void)fault_set(fault, ST_FORMAT, "this is not a trustee's invitation link");
		fault_next(fault, "Copy all of it from your invitation, and try again.");
		return ST_FORMAT;
	}
	memcpy(c->token, token + strlen("token="), TOKEN_CHARS);
	server = strstr(c->server.fragment, "server=");
	return server == NULL ? ST_OK : url_parse(&c->server, server + strlen("server="), fault);
}

/* Each invitation has its own folder, whose name does not reveal the token. */
static enum status store_invitation(struct courier *c, const json_t *invitation,
                                    struct fault *fault)
{
	static const char *const KEYS[] = { TASKS_NAME, TASKS_ADDRESS, TASKS_NODE };
	char name[32] = "trustee-";
	uint8_t digest[HASH256_BYTES];
	enum status st;

	hash256(digest, c->token, TOKEN_CHARS);
	hex_encode(name + strlen(name), digest, 8);
	st = data_home_child(c->folder, name, fault);
	for (size_t i = 0; st == ST_OK && i < sizeof(KEYS) / sizeof(KEYS[0]); i++) {
		const char *text = text_of(invitation, KEYS[i]);

		if ((st = file_write(in_folder(c, KEYS[i]).text, text, strlen(text), FILE_REPLACE,
		                     FILE_PRIVATE)) != ST_OK)
			(void)fault_set(fault, st, "%s cannot be written", c->folder);
	}
	return st;
}

static enum status accept_invitation(struct courier *c, struct fault *fault)
{
	json_t *invitation = NULL;
	enum status st = get_json(c, &invitation, "/invitation", c->token, fault);
	const char *name = text_of(invitation, "name");

	c->index = (size_t)json_integer_value(json_object_get(invitation, "trustee")) - 1;
	if (st == ST_NOT_FOUND) {
		(void)fault_set(fault, st, "The server does not know this invitation");
		fault_next(fault, "Use the link in your newest invitation, or ask the organiser for one.");
	} else if (is(invitation, "kind", "meeting")) {
		st = fault_set(fault, ST_USAGE, "this link is for a meeting");
		fault_next(fault, "Open the link in a browser.");
	} else if (st == ST_OK && (c->index >= LIMIT_TRUSTEES ||
	                           text_check(name, strlen(name), LIMIT_TEXT_BYTES) != ST_OK)) {
		st = fault_set(fault, ST_FORMAT, "What the server sent did not pass the checks.");
	} else if (st == ST_OK) {
		talk_say(TALK_PLAIN, "%s, you are a trustee of the election at %s.", name,
		         url_host(c->server.origin));
		st = store_invitation(c, invitation, fault);
	}
	json_decref(invitation);
	return st;
}

/* --- the offline program ---------------------------------------------------------------------- */

static enum status start_offline(struct courier *c, struct fault *fault)
{
	const struct path key = in_folder(c, "trustee.key");
	int ends[2];
	enum status st;

	(void)unlink(in_folder(c, TASKS_OBJECTION).text);   /* usually there is none */
	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
		return fault_set(fault, ST_IO, "%s cannot be started", "tally-trustee");
	st = subprocess_start(&c->offline.pid, &(struct subprocess){
		.argv = ARGV("tally-trustee", "tasks", "--folder", c->folder, "--key",
		             key_option != NULL ? key_option : key.text),
		.is_sibling = true, .extra = SUBPROCESS_FD(ends[1]), .orphan_signal = SIGTERM,
	});
	(void)close(ends[1]);
	c->offline.fd = ends[0];
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, ST_NOT_FOUND, "%s cannot be started", "tally-trustee");
	fault_next(fault, "Install the package kalpis-trustee.");
	return ST_NOT_FOUND;
}

static enum status perform(struct courier *c, struct fault *fault)
{
	static const char WITHDRAWAL[] = "kalpis-objection none\n";
	const char *task = text_of(own_entry(c), "task");
	uint32_t count = 0;
	enum status st = ST_OK;

	(void)fflush(stdout);
	c->has_ended = send(c->offline.fd, task, strlen(task) + 1, MSG_NOSIGNAL) < 0 ||
	               read(c->offline.fd, &count, sizeof(count)) != sizeof(count);
	/* Photographs are personal data. Most tasks have none. */
	(void)unlink(in_folder(c, TASKS_PHOTOGRAPHS).text);
	(void)unlink(in_folder(c, TASKS_PICTURE_PAGE).text);
	for (uint32_t i = 0; st == ST_OK && i < count; i++) {
		char name[32];

		(void)snprintf(name, sizeof(name), TASKS_ANSWER, i);
		st = upload_file(c, strcmp(task, "card") == 0 ? "/card" : "/paper", name, fault);
	}
	if (st == ST_OK && count > 0)
		talk_say(TALK_OK, "Your part of this step was sent.");
	if (st == ST_OK && !c->has_ended && is(own_entry(c), "objection", "lost-key"))
		st = upload(c, "/paper", WITHDRAWAL, strlen(WITHDRAWAL), fault);
	if (c->has_ended && file_is_there(in_folder(c, TASKS_OBJECTION).text) &&
	    (st = upload_file(c, "/paper", TASKS_OBJECTION, fault)) == ST_OK)
		talk_say(TALK_OK, "The server has your message for the organiser.");
	return st;
}

/* ST_AGAIN: the task changed during the download, so the files may not belong together. */
static enum status download_and_perform(struct courier *c, struct fault *fault)
{
	char step[STEP_BYTES];
	enum status st = download(c, fault);

	memcpy(step, c->step, sizeof(step));
	if (st != ST_OK || (st = get_state(c, fault)) != ST_OK)
		return st;
	return strcmp(step, c->step) == 0 ? perform(c, fault) : ST_AGAIN;
}

/* --- one visit -------------------------------------------------------------------------------- */

/* online.md 3.8. ST_DENIED: the trustee has counted, or gave no answer. */
static enum status ask_about_restore(struct courier *c, struct fault *fault)
{
	const char *id = text_of(own_entry(c), "restore");
	char line[2 * STEP_BYTES];
	unsigned int choice;
	enum status st;

	if (id[0] == '\0' || strcmp(id, c->restore) == 0 || is(own_entry(c), "task", "done"))
		return ST_OK;
	talk_say(TALK_WAIT, "The server was restored from a backup, and does not know whether the "
	         "votes have been counted. A second count could reveal how somebody voted.");
	talk_say(TALK_LIST, "%u %s", 1U, talk_word("No, I have not counted"));
	talk_say(TALK_LIST, "%u %s", 2U, talk_word("Yes, I have counted"));
	if (talk_choose(&choice, 2, WORDS("Have you already counted this election?")) != ST_OK ||
	    choice == 0)
		return fault_set(fault, ST_DENIED, "nothing was changed, because an answer is missing");
	(void)snprintf(line, sizeof(line), "kalpis-restore %s %s", id,
	               choice == 1 ? "not-counted" : "counted");
	if ((st = upload(c, "/paper", line, strlen(line), fault)) != ST_OK)
		return st;
	(void)snprintf(c->restore, sizeof(c->restore), "%s", id);
	if (choice == 1)
		return ST_OK;
	(void)fault_set(fault, ST_DENIED, "The votes must not be counted again.");
	fault_next(fault, "Do not go on. Call the other trustees today.");
	return ST_DENIED;
}

/* online.md 3.9. The question must not block, because a task may arrive before the answer. */
static enum status offer_to_count(struct courier *c, struct fault *fault)
{
	static const char REQUEST[] = "kalpis-count-now";
	const char *absent = text_of(own_entry(c), "count_without");
	const bool is_new = strcmp(absent, c->absent) != 0;
	struct pollfd keyboard = { .fd = STDIN_FILENO, .events = POLLIN };

	(void)snprintf(c->absent, sizeof(c->absent), "%s", absent);
	if (absent[0] == '\0' || text_check(absent, strlen(absent), LIMIT_TEXT_BYTES) != ST_OK)
		return ST_OK;
	if (is_new) {
		url_discard_input();
		talk_say(TALK_NEXT, "To count without %s, press Enter.", absent);
	}
	if (poll(&keyboard, 1, 0) <= 0 || keyboard.revents != POLLIN)
		return ST_OK;
	url_discard_input();
	return upload(c, "/paper", REQUEST, strlen(REQUEST), fault);
}

/* While the key is being made and during the count, the next task may come at any moment. */
static bool is_last_task(const struct courier *c)
{
	return is(own_entry(c), "task", "done") ||
	       (is(own_entry(c), "task", "wait") &&
	        (is(c->state, "phase", "ready") || is(c->state, "phase", "open") ||
	         is(c->state, "phase", "final")));
}

static enum status serve(struct courier *c, struct fault *fault)
{
	char done[STEP_BYTES] = "";
	bool has_said_wait = false, has_said_offline = false;
	uint64_t done_ms = 0;

	for (;; (void)poll(NULL, 0, POLL_MS)) {
		enum status st = get_state(c, fault);

		if (st == ST_OK)
			st = ask_about_restore(c, fault);
		if (st == ST_OK && is(own_entry(c), "task", "wait") && !is_last_task(c)) {
			if (!has_said_wait)
				talk_say(TALK_WAIT, "It is the others' turn. You can wait here, or leave with "
				         "Ctrl-C. You get an email when you are needed.");
			has_said_wait = true;
			st = offer_to_count(c, fault);
		} else if (st == ST_OK &&
		           (strcmp(done, c->step) != 0 || clock_mono_ms() > done_ms + REPEAT_MS)) {
			st = download_and_perform(c, fault);
			/* An election that was cancelled early has no chain. */
			if (c->has_ended || ((st == ST_OK || st == ST_NOT_FOUND) && is_last_task(c)))
				return c->has_ended ? st : ST_OK;
			(void)snprintf(done, sizeof(done), "%s", st == ST_OK ? c->step : "");
			done_ms = clock_mono_ms();
			has_said_wait = false;
			c->absent[0] = '\0';
		}
		if (st != ST_OK && st != ST_AGAIN && st != ST_TIMEOUT && st != ST_NOT_FOUND)
			return st;
		if (st != ST_OK && st != ST_AGAIN && !has_said_offline)
			talk_say(TALK_WAIT, "The voting server does not answer. This computer keeps trying.");
		has_said_offline = st != ST_OK;
	}
}

static int run_visit(void)
{
	struct courier c = { .state = NULL };
	struct fault fault = { 0 };
	int code = CLI_YES;
	enum status st;

	talk_begin();
	if (!talk_is_terminal()) {
		(void)fault_set(&fault, ST_USAGE, "there is no terminal to ask for confirmation");
		return cli_misuse(&fault);
	}
	if ((st = read_link(&c, &fault)) == ST_OK && (st = accept_invitation(&c, &fault)) == ST_OK &&
	    (st = start_offline(&c, &fault)) == ST_OK) {
		st = serve(&c, &fault);
		(void)close(c.offline.fd);
		code = subprocess_wait(c.offline.pid);
	}
	if (st == ST_OK && is(c.state, "phase", "final"))
		printf("%s\n%s/result/\n", fault_word("Once the result is published, it is at:"),
		       c.server.origin);
	if (st != ST_OK)
		talk_fault(&fault);
	else if (!c.has_ended)
		talk_say(TALK_PLAIN, "There is nothing more to do now.");
	json_decref(c.state);
	url_discard_input();
	if (st != ST_OK)
		return cli_exit_code(st);
	return code < 0 ? CLI_SOFTWARE : code;
}

bool trustee_link_is_meant(char *const *argv)
{
	return argv[1] != NULL && (strcmp(argv[1], "online") == 0 || url_has_scheme(argv[1]));
}

int trustee_link_run(char **argv)
{
	static const struct cli_option OPTIONS[] = {
		{ "key", 'k', CLI_TEXT, &key_option, "FILE",
		  "your key file (default: in ~/.local/share/kalpis)", 0, 0, false },
		{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
	};
	static const struct cli_operand A_LINK[] = {
		{ "LINK", CLI_TEXT, &link_option, 0, 0, true }, { NULL, CLI_TEXT, NULL, 0, 0, false }
	};
	static const struct cli_command COMMANDS[] = {
		{ "online", "do what is due as the trustee of an online election",
		  "Without LINK, it asks for the link in your invitation.", OPTIONS, A_LINK, run_visit },
		{ NULL, NULL, NULL, NULL, NULL, NULL }
	};
	static const struct cli_program PROGRAM = { .name = "kalpis trustee", .commands = COMMANDS,
	                                            .summary = "" };
	static char online[] = "online";
	int count = 0;

	if (url_has_scheme(argv[1]))
		link_option = argv[1];
	argv[1] = online;
	while (argv[count] != NULL)
		count++;
	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	return cli_main(&PROGRAM, count, argv);
}
