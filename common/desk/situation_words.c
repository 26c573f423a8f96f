/*
 * situation_words.c: the sentences and names of situation_words.h.
 */
#include "common/desk/situation_words.h"

#include "common/base/clock.h"
#include "common/desk/workflow.h"
#include "common/text/bounded.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

enum { NAMES_MAX = 8 };

struct short_text {
	char text[WORKFLOW_NAME];
};

static struct short_text name_of(const struct person *p)
{
	struct short_text name = { "" };

	if (p != NULL && p->role == PERSON_MACHINE)
		(void)bounded_printf(name.text, sizeof(name.text), "%s", p->name);
	else if (p != NULL)
		workflow_name(name.text, p);
	return name;
}

/* "21:00 CET" for today, and with the date for any other day. */
static struct short_text time_of(uint64_t unix_min)
{
	enum { DATE = sizeof("2027-01-03") };
	char then[CLOCK_TEXT_BYTES], now[CLOCK_TEXT_BYTES];
	struct short_text time;

	clock_format_here(then, unix_min);
	clock_format_here(now, clock_unix_min());
	(void)snprintf(time.text, sizeof(time.text), "%s",
	               memcmp(then, now, DATE) == 0 ? then + DATE : then);
	return time;
}

/* --- obstacles ------------------------------------------------------------------------------- */

static void say_silent(struct notices *to, enum talk_sign sign, const struct obstacle *o)
{
	if (o->who->role == PERSON_MACHINE)
		notices_add(to, sign,
		            "The voting machine \"%s\" does not answer. A poll worker should "
		            "check its power and network, and after a restart type: kalpis join",
		            o->who->name);
	else if (o->number > 0)
		notices_add(to, sign, "%s has stopped taking part. To come back, they type: kalpis join",
		            name_of(o->who).text);
	else
		notices_add(to, sign,
		            "The computer of %s does not answer. Ask them to wake it and check "
		            "its network. After a restart, they type: kalpis join",
		            name_of(o->who).text);
}

static void say_machine_open(struct notices *to, const struct obstacle *o,
                             const struct workspace *d)
{
	notices_add(to, TALK_WAIT,
	            "The voting machine \"%s\" has not reported its last votes. It does "
	            "so by itself if it is connected and started, once its last voter has finished.",
	            o->who->name);
	if (o->number > 0)
		notices_add(to, TALK_LIST,
		            "    This means its old computer, not the one that replaced it.");
	if (o->time != 0)
		notices_add(to, TALK_LIST, "    The count cannot begin without it before %s.",
		            time_of(o->time).text);
	if (d->transport.is_network)
		notices_add(to, TALK_LIST,
		            o->time != 0 ?
		                WORDS("    After that, the trustees can type count. Any votes that it has "
		                      "not sent are then lost.") :
		                WORDS("    If it cannot be brought back, the trustees can type count. "
		                      "Any votes that it has not sent are then lost."));
}

static void say_time(struct notices *to, const struct obstacle *o, const struct workspace *d)
{
	if (d->due.act == DUE_OPEN)
		notices_add(to, TALK_OK,
		            "The trustees have agreed. The servers will open the polls "
		            "automatically at %s.",
		            time_of(o->time).text);
	else if (d->due.act == DUE_CLOSE)
		notices_add(to, TALK_OK, "The polls will close automatically at %s.",
		            time_of(o->time).text);
	else
		notices_add(to, TALK_WAIT, "The count cannot begin before %s.", time_of(o->time).text);
}

static void say_too_few(struct notices *to, enum talk_sign sign, const struct obstacle *o)
{
	notices_add(to, sign,
	            words_count(words_locale(),
	                        "The next step needs %u more trustee, but too few can take it now.",
	                        "The next step needs %u more trustees, but too few can take it now.",
	                        o->number),
	            o->number);
	notices_add(to, TALK_LIST,
	            "    If that cannot be put right, there is no result, and the election must be "
	            "held again.");
}

/* The obstacles that concern one trustee's key. */
static void say_of_key(struct notices *to, enum talk_sign sign, const struct obstacle *o)
{
	const struct short_text who = name_of(o->who);

	if (o->kind == OBSTACLE_SPARE_KEY)
		notices_add(to, sign,
		            "%s uses a spare key, which cannot close the polls or count in this "
		            "election. The other trustees must do that.",
		            who.text);
	else if (o->kind == OBSTACLE_SECRET_WORDS)
		notices_add(to, sign,
		            "%s did not type the right secret words, and cannot sign or count without "
		            "them. That computer should stay on, because its server still works.",
		            who.text);
	else
		notices_add(to, sign,
		            "The key of your server is not on your red USB drive, so a replacement for "
		            "this computer would have no server. To save it there, type: more");
}

/* The obstacles that concern one computer. */
static void say_of_computer(struct notices *to, enum talk_sign sign, const struct obstacle *o)
{
	const struct short_text who = name_of(o->who);

	if (o->kind == OBSTACLE_NOT_JOINED)
		notices_add(to, TALK_WAIT,
		            "%s has not joined yet, and needs the invitation from the "
		            "organiser's screen.",
		            who.text);
	else if (o->kind == OBSTACLE_OTHER_BALLOT)
		notices_add(to, sign,
		            "%s has been shown a different ballot. Nobody can sign while this is "
		            "so. Unless the organiser has just made a correction, call the other trustees.",
		            who.text);
	else if (o->kind == OBSTACLE_NODE_OFF)
		notices_add(to, sign,
		            "The server of %s is not running. It restarts by itself; if not, "
		            "that computer's screen says why.",
		            who.text);
	else if (o->kind == OBSTACLE_CLOCK)
		notices_add(
			to, sign,
			words_count(
				words_locale(),
				"%s: this clock differs from others by %u minute. Compare it with a phone, and "
				"correct the date, time or time zone if they are wrong.",
				"%s: this clock differs from others by %u minutes. Compare it with a phone, "
				"and correct the date, time or time zone if they are wrong.",
				o->number),
			who.text, o->number);
	else if (o->kind == OBSTACLE_UNATTENDED)
		notices_add(to, sign, "%s has closed the window. Ask them to type: kalpis join", who.text);
	else if (o->kind == OBSTACLE_MISSING_TRUSTEE && o->time != 0)
		notices_add(to, sign,
		            "The next step belongs to %s, who cannot take it now. The other trustees must "
		            "wait until %s before they can go on without them.",
		            who.text, time_of(o->time).text);
	else if (o->kind == OBSTACLE_MISSING_TRUSTEE)
		notices_add(to, sign,
		            "The next step belongs to %s, who cannot take it now. To go on "
		            "without them, the other trustees type: more",
		            who.text);
	else if (o->kind == OBSTACLE_BATTERY)
		notices_add(to, sign, "%s: the battery is down to %u %%. Plug this computer in.", who.text,
		            o->number);
	else
		notices_add(to, sign, "%s: the disk is nearly full. Delete other files on this computer.",
		            who.text);
}

static void say_slow_drives(struct notices *to, const struct obstacle *list, size_t len)
{
	char names[NAMES_MAX * (WORKFLOW_NAME + 2) + 8] = "";
	unsigned int count = 0;

	for (const struct obstacle *o = list; o < list + len; o++)
		if (o->kind == OBSTACLE_SLOW_DRIVE && count++ <= NAMES_MAX)
			bounded_append(names, sizeof(names), "; ", "%s",
			               count > NAMES_MAX ? "…" : name_of(o->who).text);
	if (count > 0)
		notices_add(to, TALK_WAIT,
		            words_count(words_locale(),
		                        "%s: this computer's drive is slow, so steps and votes may take "
		                        "longer. Please be patient, and use a faster drive next time.",
		                        "%s: these computers' drives are slow, so steps and votes may take "
		                        "longer. Please be patient, and use faster drives next time.",
		                        count),
		            names);
}

void situation_say_slow_drives(struct notices *to, const struct situation *s)
{
	say_slow_drives(to, s->obstacle, s->obstacles);
}

void situation_say_obstacle(struct notices *to, const struct obstacle *o, const struct workspace *d)
{
	const enum talk_sign sign = o->is_blocking ? TALK_STOP : TALK_WAIT;

	if (o->kind == OBSTACLE_ISOLATED)
		notices_add(to, sign,
		            "This computer reaches none of the others, so what it shows may be "
		            "out of date. Check its cable or Wi-Fi, and the router. Guest Wi-Fi often "
		            "keeps its computers apart; a phone's hotspot or your own router does not.");
	else if (o->kind == OBSTACLE_NODES_LOST)
		notices_add(to, sign,
		            "Too many trustees' computers have been replaced, and their replacements "
		            "have no server. Nothing more can be put on record, so the election must be "
		            "held again.");
	else if (o->kind == OBSTACLE_NO_QUORUM)
		notices_add(to, sign,
		            "Nothing can be put on record, not even a vote, until %u of the %u "
		            "trustees' computers are running and reach each other.",
		            o->number, d->people.trustees);
	else if (o->kind == OBSTACLE_TOO_FEW_TRUSTEES)
		say_too_few(to, sign, o);
	else if (o->kind == OBSTACLE_SPARE_KEY || o->kind == OBSTACLE_SECRET_WORDS ||
	         o->kind == OBSTACLE_OLD_SPARE)
		say_of_key(to, sign, o);
	else if (o->kind == OBSTACLE_LATE_VOTES)
		notices_add(to, sign,
		            "A voting machine has late votes. They will be LOST unless enough "
		            "trustees approve them before the count.");
	else if (o->kind == OBSTACLE_UNREACHABLE)
		notices_add(to, sign, "%s cannot reach %s.", name_of(o->who).text, name_of(o->other).text);
	else if (o->kind == OBSTACLE_SILENT)
		say_silent(to, sign, o);
	else if (o->kind == OBSTACLE_MACHINE_OPEN)
		say_machine_open(to, o, d);
	else if (o->kind == OBSTACLE_TIME)
		say_time(to, o, d);
	else if (o->kind == OBSTACLE_SLOW_DRIVE)
		say_slow_drives(to, o, 1);
	else
		say_of_computer(to, sign, o);
}

void situation_say_margin(struct notices *to, const struct situation *s, const struct workspace *d)
{
	const unsigned int spare = (unsigned int)s->spare_nodes;

	if (!d->has_chain || d->chain.height == 0 || s->is_over ||
	    (s->obstacles > 0 && s->obstacle[0].kind <= OBSTACLE_NO_QUORUM))
		return;
	if (s->spare_nodes == SPARE_NODES_UNKNOWN && d->due.act <= DUE_CONFIRM)
		return; /* the servers have only just started */
	if (s->spare_nodes == SPARE_NODES_UNKNOWN)
		notices_add(to, TALK_WAIT,
		            "It is not known whether the election would survive the failure "
		            "of a trustee's computer.");
	else if (spare == 0 && !situation_can_replace_node(d))
		notices_add(to, TALK_PLAIN, "The election needs every trustee's computer until the end.");
	else if (spare == 0)
		notices_add(to, TALK_WAIT, "The election stops if one more trustee's computer fails.");
	else
		notices_add(to, TALK_OK,
		            words_count(words_locale(),
		                        "The election goes on even if %u trustee's computer fails.",
		                        "The election goes on even if %u trustees' computers fail.", spare),
		            spare);
}

/* --- who is awaited -------------------------------------------------------------------------- */

/* A person with two roles is named once. */
static bool is_first_mention(const struct situation *s, const struct participant *p)
{
	for (const struct participant *q = s->of; q < p && p->person->role != PERSON_SERVER; q++)
		if (q->is_awaited && strcmp(q->person->name, p->person->name) == 0)
			return false;
	return p->is_awaited;
}

/* A full screen has no room for a line each, so over a network the names share a sentence. */
void situation_say_awaited(struct notices *to, const struct situation *s, const struct workspace *d)
{
	char names[NAMES_MAX * (WORKFLOW_NAME + 2) + 8] = "";
	unsigned int trustees = 0, said = 0;
	const unsigned int need = s->trustees_needed;
	const char *separator = ", ";
	const char *enough = words_count(words_locale(), "    Any %u of these trustees is enough.",
	                                 "    Any %u of these trustees are enough.", need);

	for (size_t i = 0; i < s->count; i++)
		trustees += s->of[i].person->role == PERSON_TRUSTEE &&
		            (d->transport.is_network ? s->of[i].is_awaited_for_task : s->of[i].is_awaited);
	for (const struct participant *p = s->of; p < s->of + s->count; p++)
		if (is_first_mention(s, p) && strchr(name_of(p->person).text, ',') != NULL)
			separator = "; ";
	if (need > 0 && need < trustees && !d->transport.is_network)
		notices_add(to, TALK_LIST, enough, need);
	for (const struct participant *p = s->of; p < s->of + s->count; p++) {
		if (!is_first_mention(s, p) || said++ >= NAMES_MAX)
			continue;
		if (d->transport.is_network)
			bounded_append(names, sizeof(names), separator, "%s", name_of(p->person).text);
		else
			notices_add(to, TALK_LIST,
			            p->person->role != PERSON_SERVER ?
			                WORDS("    We are waiting for %s.") :
			            d->me.role != 0 && strcmp(p->person->name, d->me.name) == 0 ?
			                WORDS("    We are waiting for your server.") :
			                WORDS("    We are waiting for the server that %s runs."),
			            p->person->name);
	}
	if (names[0] == '\0')
		return;
	if (said > NAMES_MAX)
		bounded_append(names, sizeof(names), separator, "%s", "…");
	if (d->has_chain && d->due.act == DUE_OPEN && turn_count(d, TX_OPEN) > 0 && need > 0)
		notices_add(to, TALK_PLAIN, "The trustees have begun to approve opening the polls.");
	if (d->has_chain && d->due.act == DUE_CLOSE && turn_count(d, TX_CLOSE) > 0 && need > 0)
		notices_add(to, TALK_PLAIN, "The trustees have begun to approve closing the polls.");
	notices_add(to, TALK_WAIT, "We are waiting for %s.", names);
	if (need > 0 && need < trustees)
		notices_add(to, TALK_LIST, enough, need);
}

/* --- names ----------------------------------------------------------------------------------- */

static const struct {
	const char *name, *text;
} STATES[] = {
	/* Translators: the state of a computer, in a table. */
	[COMPUTER_UNKNOWN] = { "unknown", WORDS("state not known") },
	[COMPUTER_NOT_JOINED] = { "not-joined", WORDS("has not joined") },
	[COMPUTER_SILENT] = { "silent", WORDS("no answer") },
	[COMPUTER_CONNECTED] = { "connected", WORDS("is connected") },
	[COMPUTER_WRONG_CLOCK] = { "wrong-clock", WORDS("its clock differs") },
	[COMPUTER_RUNNING] = { "running", WORDS("is running") },
	[COMPUTER_NODE_WAITING] = { "node-waiting", WORDS("server waits for the others") },
	[COMPUTER_NODE_OFF] = { "node-off", WORDS("server is not running") },
	[COMPUTER_NODE_UNKNOWN] = { "node-unknown", WORDS("server's state not known") },
	[COMPUTER_NO_NODE] = { "no-node", WORDS("replacement, without a server") },
	[COMPUTER_NOT_APPROVED] = { "not-approved", WORDS("not approved yet") },
	[COMPUTER_NOT_STARTED] = { "not-started", WORDS("approved, but not started") },
	[COMPUTER_NOT_CLOSED] = { "not-closed", WORDS("has not closed yet") },
	[COMPUTER_CLOSED] = { "closed", WORDS("has closed") },
};

void situation_state_text(char out[static SITUATION_STATE_TEXT], const struct participant *p)
{
	const struct computer *c = p->computer;

	out[0] = '\0';
	if (p->state == COMPUTER_SILENT && c->has_stopped)
		bounded_append(out, SITUATION_STATE_TEXT, "", "%s", talk_word("has stopped taking part"));
	else if (p->state == COMPUTER_SILENT && c->silent_since_min != 0)
		bounded_append(out, SITUATION_STATE_TEXT, "", talk_word("no answer since %s"),
		               time_of(c->silent_since_min).text);
	else
		bounded_append(out, SITUATION_STATE_TEXT, "", "%s", talk_word(STATES[p->state].text));
	if (c->has_health && c->is_on_battery)
		bounded_append(out, SITUATION_STATE_TEXT, ", ", talk_word("on battery (%u %%)"),
		               c->battery_percent);
}

const char *situation_state_name(enum computer_state state)
{
	return STATES[state].name;
}

const char *situation_task_name(enum task task)
{
	static const char *const NAMES[] = {
		[TASK_NONE] = "none",
		[TASK_MAKE_KEY] = "make-key",
		[TASK_SEND_BALLOT] = "send-ballot",
		[TASK_SIGN] = "sign",
		[TASK_CEREMONY] = "ceremony",
		[TASK_MAKE_CARDS] = "make-cards",
		[TASK_APPROVE_MACHINES] = "approve-machines",
		[TASK_OPEN] = "open",
		[TASK_CLOSE] = "close",
		[TASK_END] = "end",
		[TASK_COUNT] = "count",
		[TASK_SKIP] = "skip",
		[TASK_SUBMIT] = "submit",
		[TASK_PUBLISH] = "publish",
	};

	return NAMES[task];
}

const char *situation_obstacle_name(enum obstacle_kind kind)
{
	static const char *const NAMES[] = {
		[OBSTACLE_ISOLATED] = "isolated",
		[OBSTACLE_NODES_LOST] = "nodes-lost",
		[OBSTACLE_NO_QUORUM] = "no-quorum",
		[OBSTACLE_TOO_FEW_TRUSTEES] = "too-few-trustees",
		[OBSTACLE_LATE_VOTES] = "late-votes",
		[OBSTACLE_OTHER_BALLOT] = "other-ballot",
		[OBSTACLE_UNREACHABLE] = "unreachable",
		[OBSTACLE_NOT_JOINED] = "not-joined",
		[OBSTACLE_SILENT] = "silent",
		[OBSTACLE_NODE_OFF] = "node-off",
		[OBSTACLE_CLOCK] = "clock",
		[OBSTACLE_SPARE_KEY] = "spare-key",
		[OBSTACLE_SECRET_WORDS] = "secret-words",
		[OBSTACLE_OLD_SPARE] = "old-spare",
		[OBSTACLE_UNATTENDED] = "window-closed",
		[OBSTACLE_MISSING_TRUSTEE] = "missing-trustee",
		[OBSTACLE_MACHINE_OPEN] = "machine-open",
		[OBSTACLE_TIME] = "time",
		[OBSTACLE_BATTERY] = "battery",
		[OBSTACLE_DISK] = "disk",
		[OBSTACLE_SLOW_DRIVE] = "slow-drive",
	};

	return NAMES[kind];
}
