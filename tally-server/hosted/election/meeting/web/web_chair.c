/*
 * web_chair.c: the chair's user interface in a browser. It collects the meeting's messages,
 * publishes its state as JSON (the "view"), and exchanges commands ("orders") and prompts with the
 * API process.
 */
#include "tally-server/hosted/election/meeting/web/web_chair.h"

#include "common/base/clock.h"
#include "common/paper/qr.h"
#include "common/text/hex.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tally-server/hosted/election/api/api.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/restored.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/roll.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"
#include "tally-server/hosted/election/meeting/round/trustees.h"
#include "tally-server/hosted/election/meeting/web/web_folder.h"
#include "tally-server/hosted/election/meeting/web/web_item.h"
#include "tally-server/hosted/election/meeting/web/web_mail.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { MESSAGES_MAX = 200, TRANSFER_MS = 5000, FILE_BYTES = 1 << 24, PROMPT_POLL_MS = 1000 };
enum { GRACE_S = 3600 };

static const char *const ANSWER_WORDS[CHAIR_NAME] = {
	[CHAIR_YES] = "yes", [CHAIR_NO] = "no", [CHAIR_LOT] = "lot", [CHAIR_VOTE] = "vote",
};

/* This is global because the functions of a chair_view take no context argument. */
static struct web_chair *current;

/* --- the view -------------------------------------------------------------------------------- */

json_t *web_chair_qr(const char *text)
{
	const struct qr q = meeting_make_qr(text);
	json_t *rows = json_array();
	char row[UINT8_MAX + 1] = "";

	for (int y = 0; y < q.side; y++) {
		for (int x = 0; x < q.side; x++)
			row[x] = qr_is_dark(&q, x, y) ? '1' : '0';
		json_append(rows, json_string(row));
	}
	return rows;
}

/* Returns the projector's first page as JSON. It shows a result that is not recorded yet, while the
 * chair decides how to go on. */
static json_t *projector_lines(const struct meeting *h)
{
	json_t *lines = json_array();
	uint8_t *posted = NULL;
	size_t len;
	char *at = dir_read(&h->dir.home, MEETING_POSTED, &posted, &len, FILE_BYTES) == ST_OK ?
	           (char *)posted : NULL, *page;

	(void)strsep(&at, "\n");   /* the fingerprint */
	page = strsep(&at, MEETING_NEW_PAGE);
	for (char *line; (line = strsep(&page, "\n")) != NULL;) {
		const char *name, *figure;
		unsigned int permille;

		if (meeting_read_bar(line, &name, &permille, &figure))
			json_append(lines, json_pack("{s:s, s:i, s:s}", "text", name, "permille", (int)permille,
			                             "figure", figure));
		else if (line[0] != '\0')
			json_append(lines, json_pack("{s:s}", "text", line));
	}
	free(posted);
	return lines;
}

static json_t *describe_members(const struct web_chair *c)
{
	json_t *members = json_array();

	for (unsigned int i = 0; i < c->h->members; i++) {
		const struct meeting_member *m = &c->h->member[i];

		json_append(members, json_pack("{s:s, s:o, s:b, s:s, s:i, s:s}", "name", m->label, "shares",
		                               web_item_figure(m->weight, c->h->decimals), "is_absent",
		                               m->is_absent, "proxy", m->holder, "holder",
		                               (int)m->holder_card, "mail", web_mail_state(c->mailed[i])));
	}
	return members;
}

static json_t *describe_restore(const struct meeting *h)
{
	const struct meeting_event *restore = meeting_recent_restore(h);

	return restore == NULL ? NULL :
	       json_pack("{s:s, s:s, s:o*}", "what", restore->text, "next",
	                 meeting_restore_advice(h, true), "round",
	                 meeting_offers_repeat(h) ? json_integer(h->round) : NULL);
}

static json_t *describe_meeting(const struct web_chair *c)
{
	const struct meeting *h = c->h;
	json_t *agenda = json_array(), *trust = json_array(), *trustees = json_array();
	json_t *projector = NULL;
	json_t *vote = !h->is_open ?
	                   NULL :
	                   json_pack("{s:i, s:i, s:i, s:b, s:b}", "round", (int)h->round, "ballots",
	                             (int)c->ballots, "voters", (int)meeting_present_count(h),
	                             "is_closed", c->is_closed, "has_attendance_changed",
	                             h->has_attendance && meeting_has_attendance_changed(h));

	for (unsigned int i = 0; i < h->questions; i++)
		json_append(agenda, web_item_report(h, &h->question[i]));
	for (unsigned int i = 0; meeting_trust_sentence(h, i) != NULL; i++)
		json_append(trust, json_string(meeting_trust_sentence(h, i)));
	for (unsigned int i = 0;
	     i < MEETING_TRUSTEES && h->has_phone_trustees && meeting_has_phone_keys(h); i++)
		json_append(trustees, json_string(h->trustee[i]));
	for (const struct meeting_question *q = h->question;
	     q < h->question + h->questions && projector == NULL; q++) {
		const int number = (int)(q - h->question) + 1;

		if (h->is_open ? q->state == MEETING_OPEN : number == (int)h->debated)
			projector = json_pack("{s:i, s:i, s:i}", "question", number, "page",
			                      (int)meeting_shown_page(h, q), "pages",
			                      (int)meeting_count_pages(q));
	}
	return json_pack(
		"{s:o, s:o, s:b, s:i, s:i, s:s*, s:o, s:s, s:o, s:o*, s:b, s:s*, s:O, s:O*, s:o*, s:o*, "
		"s:O*, s:I, s:o*, s:b}",
		"agenda", agenda, "members", describe_members(c), "has_shares", meeting_has_shares(h),
		"decimals", (int)h->decimals, "proxy_limit", (int)h->proxies_max, "approval",
		meeting_approval(h), "trust", trust, "holder", h->has_phone_trustees ? "phones" : "server",
		"trustees", trustees, "vote", vote, "is_result_shown",
		h->is_open && h->progress == PROGRESS_SHOWN, "busy",
		!c->is_busy      ? NULL :
		c->order == NULL ? "restart" :
						   json_text(c->order, "order"),
		"messages", c->messages, "prompt", c->prompt, "room",
		c->prompt != NULL ? projector_lines(h) : NULL, "projector", projector, "undo", c->undo_text,
		"finishes", (json_int_t)c->finishes_s, "restore", describe_restore(h), "has_attendance",
		h->has_attendance);
}

json_t *web_chair_describe(const struct web_chair *c)
{
	const struct meeting *h = c->h;

	return json_pack("{s:s, s:i, s:o*, s:o}", "phase",
	                 h->begun_min != 0 ? "open" : h->has_cards ? "ready" : "keys", "members",
	                 (int)h->members, "opens",
	                 h->begun_min != 0 ? json_integer((json_int_t)h->begun_min * 60) : NULL,
	                 "meeting", describe_meeting(c));
}

/* Writes a JSON file, and releases value. A failure is only logged, because the meeting can go
 * on. */
static void store(const struct web_chair *c, const char *name, json_t *value)
{
	struct fault fault;

	if (json_save(&c->h->dir.home, name, value, &fault) != ST_OK)
		(void)fprintf(stderr, "kalpis-host: %s\n", fault.what);
	json_decref(value);
}

void web_chair_publish(const struct web_chair *c)
{
	if (c->listener >= 0)
		store(c, WEB_VIEW, web_chair_describe(c));
}

/* --- requests and replies -------------------------------------------------------------------- */

void web_chair_finish_at(struct web_chair *c, uint64_t unix_s)
{
	const uint64_t now_s = clock_unix_s();

	c->finishes_s = unix_s;
	store(c, WEB_FINISHES, json_pack("[I]", (json_int_t)unix_s));
	(void)alarm((unsigned int)(unix_s > now_s ? unix_s - now_s : 0) + GRACE_S);
}

static bool has_token(const struct envelope *request, const struct dir *home)
{
	char token[WEB_TOKEN_TEXT] = "";

	return dir_get(home, token, sizeof(token), WEB_TOKEN) && request->len == sizeof(token) - 1 &&
	       mem_is_equal(request->body, token, request->len);
}

/* An order is dropped if it lacks the token. It is also dropped if its client has disconnected,
 * because that client has already told the chair that it failed. */
json_t *web_chair_receive(struct web_chair *c, int wait_ms)
{
	struct envelope request;
	json_t *order = NULL;

	if (poll(&(struct pollfd){ .fd = c->listener, .events = POLLIN }, 1, wait_ms) != 1 ||
	    (c->client = accept4(c->listener, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK)) < 0)
		return NULL;
	if (envelope_read(&request, c->client, WEB_TOKEN_TEXT,
	                  clock_mono_ms() + TRANSFER_MS) == ST_OK &&
	    has_token(&request, &c->h->dir.home) &&
	    poll(&(struct pollfd){ .fd = c->client, .events = POLLIN }, 1, 0) == 0)
		order = json_incref(request.head);
	envelope_free(&request);
	if (order == NULL) {
		(void)close(c->client);
		c->client = -1;
	} else if (!api_is(order, "order", WEB_MISSING)) {
		web_chair_finish_at(c, clock_unix_s() + (uint64_t)WEB_IDLE_DAYS * WEB_DAY_S);
	}
	return order;
}

void web_chair_reply(struct web_chair *c, struct envelope *response)
{
	web_chair_publish(c);
	if (c->client >= 0) {
		if (envelope_write(response, c->client, clock_mono_ms() + TRANSFER_MS) != ST_OK)
			(void)fputs("kalpis-host: a reply was not delivered\n", stderr);
		(void)close(c->client);
	}
	c->client = -1;
	envelope_free(response);
}

static void acknowledge(struct web_chair *c)
{
	struct envelope response = { 0 };

	(void)envelope_reply(&response, 202, json_pack("{s:s}", "what", ""));
	web_chair_reply(c, &response);
}

static void hash_state(char out[static 2 * HASH256_BYTES + 1], const struct meeting *h)
{
	uint8_t hash[HASH256_BYTES] = { 0 }, *bytes = NULL;
	size_t len;

	if (dir_read(&h->dir.home, MEETING_STATE, &bytes, &len, FILE_BYTES) == ST_OK)
		hash256(hash, bytes, len);
	hex_encode(out, hash, sizeof(hash));
	free(bytes);
}

/* Stores the running order, and then tells the chair that it was accepted. If the order cannot be
 * stored, a crash would only make the chair give it again. */
static void begin_wait(void)
{
	struct web_chair *c = current;
	char state[2 * HASH256_BYTES + 1];

	if (!c->is_busy) {
		hash_state(state, c->h);
		store(c, WEB_PENDING, json_pack("{s:O, s:s}", "order", c->order, "state", state));
	}
	c->is_busy = true;
	acknowledge(c);
}

json_t *web_chair_interrupted(const struct web_chair *c)
{
	json_t *pending = json_read(&c->h->dir.home, WEB_PENDING), *order = NULL;
	char state[2 * HASH256_BYTES + 1];

	hash_state(state, c->h);
	if (api_is(pending, "state", state))
		order = json_incref(json_object_get(pending, "order"));
	json_decref(pending);
	return order;
}

void web_chair_begin(struct web_chair *c, json_t *order)
{
	(void)json_array_clear(c->messages);
	c->order = order;
	c->needs_confirmation = false;
}

void web_chair_end(struct web_chair *c, struct envelope *response, enum status st)
{
	char what[MEETING_OUTCOME_BYTES] = "";
	size_t len = 0;

	for (size_t i = 0; i < json_array_size(c->messages); i++) {
		const char *text = json_text(json_array_get(c->messages, i), "text");

		if (len + 1 + strlen(text) < sizeof(what))
			len += (size_t)snprintf(what + len, sizeof(what) - len, "%s%s", len > 0 ? " " : "",
			                        text);
	}
	if (st == ST_OK)
		(void)envelope_reply(response, 202, json_pack("{s:s}", "what", what));
	else if (st == ST_FORMAT && len == 0)
		(void)envelope_refuse(response, 422, "invalid",
		                      talk_word("This request does not fit the API's description."),
		                      NULL, NULL);
	else if (c->needs_confirmation)
		(void)envelope_refuse(response, 409, "confirm",
		                      len > 0 ? what : talk_word("Please confirm this."), NULL, NULL);
	else
		(void)envelope_refuse(response, st == ST_AGAIN ? 422 : 500,
		                      st == ST_AGAIN ? "refused" : "failed", what, NULL, NULL);
	if (c->is_busy)
		(void)dir_remove(&c->h->dir.home, WEB_PENDING);
	else
		(void)json_array_clear(c->messages);   /* they are in the response */
	c->order = NULL;
	c->is_busy = false;
}

void web_chair_offer_undo(struct web_chair *c, char *before, const struct meeting_question *q)
{
	const json_t *message;
	size_t i;

	free(c->undo_state);
	json_decref(c->undo_text);
	c->undo_state = before;
	c->undo_text = before == NULL ? NULL : json_pack("[s]", meeting_title(q).text);
	json_array_foreach(before == NULL ? NULL : c->messages, i, message)
		if (api_is(message, "tone", "ok"))
			(void)json_array_append(c->undo_text, json_object_get(message, "text"));
}

/* --- messages -------------------------------------------------------------------------------- */

/* Adds a message for the browser. TALK_LIST lines are skipped, because the view has the same
 * data. */
static void say(enum talk_sign sign, const char *text)
{
	struct web_chair *c = current;

	if (sign == TALK_LIST || text[0] == '\0')
		return;
	if (json_array_size(c->messages) == MESSAGES_MAX)
		(void)json_array_remove(c->messages, 0);
	json_append(c->messages, json_pack("{s:s, s:s}", "tone",
	                                   sign == TALK_OK   ? "ok" :
	                                   sign == TALK_WAIT ? "wait" :
	                                   sign == TALK_STOP ? "stop" :
	                                                       "plain",
	                                   "text", text));
	if (c->is_busy && sign == TALK_WAIT)
		web_chair_publish(c);
}

static void show_nothing(const char *path)
{
	(void)path;
}

static void show_no_bar(const char *label, unsigned int permille, const char *figure)
{
	(void)label, (void)permille, (void)figure;
}

/* --- decisions ------------------------------------------------------------------------------- */

static json_t *make_prompt(const struct web_chair *c, const char *topic,
                           const struct chair_choices *choices)
{
	const bool is_link = strcmp(topic, "scanned") == 0, is_runoff = strcmp(topic, "run-off") == 0;
	json_t *answers = json_array(), *names = json_array();
	uint32_t id;

	rng_bytes(&id, sizeof(id));   /* a counter would repeat itself after a restart */
	for (unsigned int i = 0; i < CHAIR_NAME; i++)
		if ((choices->allowed >> i & 1) != 0 && ANSWER_WORDS[i] != NULL)
			json_append(answers, json_string(ANSWER_WORDS[i]));
	for (unsigned int i = 0; i < CHAIR_NAMES && choices->name[i] != NULL; i++)
		json_append(names, is_link || (choices->allowed >> CHAIR_NAME >> i & 1) ?
		                       json_string(choices->name[i]) :
		                       json_null());
	return json_pack("{s:I, s:s, s:o, s:o, s:s*, s:i, s:o*, s:o*}", "id", (json_int_t)id, "topic",
	                 topic, "answers", answers, "names", names, "subject", choices->subject,
	                 "seats", (int)choices->number, "qr",
	                 is_link ? web_chair_qr(choices->subject) : NULL, "item",
	                 is_runoff ? web_item_describe(&c->h->question[c->h->questions]) : NULL);
}

static bool read_answer(unsigned int *answer, const json_t *order, const json_t *prompt,
                        uint32_t allowed)
{
	const json_t *name = json_object_get(order, "name");

	*answer = 0;
	if (json_is_integer(name) && (uint64_t)json_integer_value(name) < CHAIR_NAMES)
		*answer = CHAIR_NAME + (unsigned int)json_integer_value(name);
	while (*answer < CHAIR_NAME &&
	       (ANSWER_WORDS[*answer] == NULL ||
	        strcmp(ANSWER_WORDS[*answer], json_text(order, "answer")) != 0))
		if (++*answer == CHAIR_NAME)
			return false;
	return api_is(order, "order", "answer") &&
	       json_equal(json_object_get(order, "prompt"), json_object_get(prompt, "id")) &&
	       (allowed >> *answer & 1) != 0;
}

static bool wants_to_abandon(uint64_t waited_ms)
{
	(void)waited_ms;
	return current != NULL && dir_has(&current->h->dir.home, WEB_ABANDON);
}

static enum status prompt(unsigned int *answer, const char *topic,
                          const struct chair_choices *choices)
{
	struct web_chair *c = current;
	bool is_answered = false;

	c->prompt = make_prompt(c, topic, choices);
	begin_wait();
	while (!is_answered && !wants_to_abandon(0)) {
		json_t *order = web_chair_receive(c, PROMPT_POLL_MS);
		struct envelope response = { 0 };

		is_answered = order != NULL && read_answer(answer, order, c->prompt, choices->allowed);
		if (api_is(order, "order", "help")) {
			acknowledge(c);
		} else if (!is_answered) {
			(void)envelope_refuse(&response, 409, "prompt",
			                      talk_word("First make the decision that is on the screen."), NULL,
			                      NULL);
			web_chair_reply(c, &response);
		}
		json_decref(order);
	}
	json_decref(c->prompt);
	c->prompt = NULL;
	if (strcmp(topic, "keep-waiting") == 0)
		(void)json_array_clear(c->messages);
	acknowledge(c);
	return is_answered ? ST_OK : ST_DENIED;
}

/* Answers a question of the meeting's logic, or prompts the browser. Confirmations are sent with
 * the order itself, so that the service never blocks while members vote. */
static enum status ask(unsigned int *answer, enum chair_question id,
                       const struct chair_choices *choices, struct fault *fault)
{
	*answer = CHAIR_YES;
	switch (id) {
	case ASK_TOO_FEW:
	case ASK_CLOSE_EARLY:
	case ASK_NAMESAKE:
		current->needs_confirmation = !json_is_true(json_object_get(current->order, "confirmed"));
		if (current->needs_confirmation)
			*answer = CHAIR_NO;
		else
			(void)json_array_clear(current->messages);
		return ST_OK;
	case ASK_CANCEL_UNUSED:
	case ASK_COUNT:
	case ASK_HANDS_RIGHT:
	case ASK_REPLACE_CARD:
	case ASK_END_MEETING:
		return ST_OK;   /* sending the order was the confirmation */
	case ASK_RUNOFF:
		return prompt(answer, "run-off", choices);
	case ASK_DRAWN:
		return prompt(answer, "drawn", choices);
	case ASK_SUCCESSOR:
		return prompt(answer, "successor", choices);
	case ASK_WITHOUT_DEVICE:
		return prompt(answer, "without-device", choices);
	case ASK_SCANNED:
		return prompt(answer, "scanned", choices);
	case ASK_KEEP_WAITING:
		return prompt(answer, "keep-waiting", choices);
	case ASK_MISSING_TRUSTEE:
		return prompt(answer, "missing-trustee", choices);
	case ASK_ABANDON:
		return prompt(answer, "abandon", choices);
	case ASK_ACCEPTANCE:     /* the orders `accept` and `decline` name the person */
	case ASK_WHO_DECLINES:
	case ASK_CARDS_OUT:
		break;
	}
	return fault_set(fault, ST_RANGE, "the meeting is not finished");
}

/* No key on a server is sealed with secret words. */
static enum status unlock_keys(struct meeting *h, struct fault *fault)
{
	(void)h, (void)fault;
	return ST_OK;
}

void web_chair_use(struct web_chair *c, struct meeting *h, int listener)
{
	static struct chair_view view = {
		.say = say, .show_verbatim = show_nothing, .show_bar = show_no_bar,
		.show_cards = show_nothing, .ask = ask, .unlock_keys = unlock_keys,
		.begin_wait = begin_wait, .wants_to_abandon = wants_to_abandon,
	};

	*c = (struct web_chair){ .h = h, .listener = listener, .client = -1, .messages = json_array() };
	view.descriptor = listener;
	current = c;
	chair_use(&view);
}

void web_chair_free(struct web_chair *c)
{
	web_chair_offer_undo(c, NULL, NULL);
	json_decref(c->messages);
	current = NULL;
}
