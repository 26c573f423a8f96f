/*
 * state.c: the meeting's state is one file, which is replaced atomically after every change, so
 * that the meeting can resume after a crash.  Each line has a keyword and its values.
 */
#include "tally-server/hosted/election/meeting/agenda/state.h"

#include "common/base/file.h"
#include "common/text/number.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/amendments.h"
#include "tally-server/hosted/election/meeting/agenda/body.h"
#include "tally-server/hosted/election/meeting/agenda/outcomes.h"
#include "tally-server/hosted/election/meeting/agenda/restored.h"
#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/record.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define CARDS_FOLDER "cards"   /* in a roll's folder: the registrar writes the codes here */

/* The state file of release 0.1.0: its one question, then a line for each trustee. */
#define SINGLE_STATE "not-over"
/* The contents of the state file while a finished meeting's secrets are being deleted. */
#define OVER "over\n"
enum { STATE_BYTES = 1 << 24, ENTRIES_MAX = 4096 };

/* --- what members' phones poll at /meeting (remote.md 1.4) ------------------------------------ */

#define PHONES_STATE "meeting" /* tells the members' phones which vote is open */

enum { GOODBYE_S = 5 }; /* phones poll every three seconds */
enum { RESULTS_SHOWN = 20 };

/* The fingerprints of the cancelled rounds. */
static void put_cancelled(json_t *list, const struct meeting *h)
{
	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++) {
		struct election_dir round;
		char digits[2 * HASH256_BYTES + 1];

		if (e->kind != EVENT_CANCELLED)
			continue;
		meeting_locate(&round, h, (unsigned int)e->n[0]);
		if (layout_fingerprint_hex(digits, &round.work, NULL) == ST_OK)
			json_append(list, json_of_text(digits));
	}
}

/* The outcomes, newest first. */
static void put_results(json_t *list, const struct meeting *h)
{
	const struct meeting_question *q[MEETING_QUESTIONS];
	const unsigned int count = meeting_list_decided(q, h);

	for (unsigned int i = 1; i <= count && i <= RESULTS_SHOWN; i++)
		json_append(list,
		            json_pack("{so so}", "question", json_of_text(meeting_title(q[count - i]).text),
		                      "outcome", json_of_text(meeting_outcome(h, q[count - i]))));
}

static enum status publish(const struct meeting *h, const char *state, struct fault *fault)
{
	const char *folder = h->is_hosted ? LAYOUT_STATUS : PHONES_FOLDER;
	const struct meeting_event *restore = meeting_recent_restore(h);
	json_t *value;
	struct dir home;
	enum status st;

	if (h->origin[0] == '\0')
		return ST_OK;
	if ((st = dir_open(&home, h->folder.path, fault)) != ST_OK ||
	    (st = dir_make(&home, fault, folder, FILE_PRIVATE)) != ST_OK)
		return st;
	value = json_pack("{ss}", "state", state);
	put_cancelled(json_put(value, "cancelled", json_array()), h);
	put_results(json_put(value, "results", json_array()), h);
	if (restore != NULL)
		json_put_number(value, "restored", restore->n[1]);
	if (h->chair[0] != '\0' && h->is_open)
		json_put_text(value, "chair", h->chair);
	if (h->is_open && meeting_entitled_count(h) < h->members)
		json_put(value, "excludes", json_true());
	if (h->ended_min != 0)
		json_put(value, "page", json_true());
	st = json_publish(&home, FORMAT("%s/" PHONES_STATE, folder), value, fault);
	json_decref(value);
	return st;
}

enum status meeting_tell_members(const struct meeting *h, struct fault *fault)
{
	return publish(h, h->is_open ? "voting" : "waiting", fault);
}

/* A server goes on serving this state, so only a laptop waits for the phones to ask. */
void meeting_dismiss_members(const struct meeting *h)
{
	struct fault ignored; /* phones then report that the meeting does not answer */

	if ((h->gateway > 0 || h->is_hosted) && publish(h, "ended", &ignored) == ST_OK && !h->is_hosted)
		(void)sleep(GOODBYE_S);
}

/* --- writing --------------------------------------------------------------------------------- */

static void put_member(FILE *f, const struct meeting_member *m)
{
	(void)fprintf(f, "member %u %u %s\n", m->weight, m->is_excluded, m->label);
	if (m->holder[0] != '\0')
		(void)fprintf(f, "by %s\n", m->holder);
	if (m->holder_card != 0)
		(void)fprintf(f, "holder %u\n", m->holder_card);
	if (m->is_revoked)
		(void)fputs("revoked\n", f);
	if (m->is_absent || m->is_blocked)
		(void)fprintf(f, "absent %u %u\n", m->is_absent, m->is_blocked);
	if (m->has_left)
		(void)fputs("left\n", f);
}

/* Writes each line of a long text after the keyword, including an empty last line. */
static void put_lines(FILE *f, const char *word, const char *text)
{
	for (bool has_line = *text != '\0'; has_line; has_line = *text++ == '\n') {
		const size_t len = strcspn(text, "\n");

		(void)fprintf(f, "%s %.*s\n", word, (int)len, text);
		text += len;
	}
}

static void put_question(FILE *f, const struct meeting_question *q)
{
	(void)fprintf(f, "question %s\nis %u %u %u %u %u %u %u %u %u %u\n", q->text, q->state, q->round,
	              q->seats, q->needed, q->base, q->ranked != NULL ? 2u : q->is_motion, q->quorum,
	              q->draws_lots, q->count_by, q->present);
	for (unsigned int i = 0; i < q->names; i++) {
		(void)fprintf(f, "name %s\n", q->name[i]);
		if (q->state == MEETING_DONE)
			(void)fprintf(f, "seat %u %u\n", q->seat[i], q->ahead[i]);
	}
	if (q->office != 0 || q->candidate[0] != '\0')
		(void)fprintf(f, "office %u %u %s\n", q->office, q->is_runoff, q->candidate);
	if (q->amends != 0)
		(void)fprintf(f, "amends %u %s\n", q->amends, q->wording);
	if (q->old_wording[0] != '\0')
		(void)fprintf(f, "old-wording %s\n", q->old_wording);
	if (q->repeats != 0)
		(void)fprintf(f, "repeats %u\n", q->repeats);
	if (meeting_named_method(q) != NULL)
		(void)fprintf(f, "method %s\n", q->ranked->name);
	if (q->has_things)
		(void)fputs("things\n", f);
	if (q->needed == NEEDED_OTHER)
		(void)fprintf(f, "majority %u 0 0 %s\n", q->majority.is_strict, q->majority.amount);
	if (q->quorum_rule.amount[0] != '\0')
		(void)fprintf(f, "quorum %u %u %u %s\n", q->quorum_rule.is_strict, q->quorum_rule.is_shares,
		              q->quorum_rule.of, q->quorum_rule.amount);
	for (unsigned int i = 0; i < MEETING_MEMBERS; i++)
		if (q->excluded[i])
			(void)fprintf(f, "without %u\n", i);
	put_lines(f, "body", q->rules.body);
	put_lines(f, "old-body", q->old_body);
	put_lines(f, "new-body", q->new_body);
	meeting_rules_write(f, &q->rules);
	if (q->outcome[0] != '\0')
		(void)fprintf(f, "said %s\n", q->outcome);
}

void meeting_write_state(const struct meeting *h, FILE *f)
{
	(void)fprintf(f, "title %s\n", h->title);
	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		(void)fprintf(f, "trustee %s\nsealed %s\nsince %u\n", h->trustee[i], h->sealed[i],
		              h->joined_after[i]);
	(void)fprintf(f, "cards %u %u %u %u\nround %u %u\npapers %s\n", h->reserves, h->uncollected,
	              h->decimals, h->has_cards, h->round, h->is_open, h->documents.path);
	(void)fprintf(f, "record %u %u %s\n", h->has_attendance, h->gateway_port, h->origin);
	if (h->has_phone_trustees)
		(void)fprintf(f, "trustee-page %s\n", h->trustee_page);
	if (h->is_hosted)
		(void)fprintf(f, "hosted %llu\nplace %s\nchair %s\n", (unsigned long long)h->begun_min,
		              h->place, h->chair);
	(void)fprintf(f, "minimum %u %u\n", h->stated_minimum, h->minimum);
	if (h->proxies_max > 0)
		(void)fprintf(f, "proxies %u\n", h->proxies_max);
	if (h->is_open && h->progress != PROGRESS_VOTING)
		(void)fprintf(f, "progress %u\n", h->progress);
	if (h->is_open && h->present_at_opening > 0)
		(void)fprintf(f, "present-at-opening %u\n", h->present_at_opening);
	if (h->laptops > 0)
		(void)fprintf(f, "laptops %u %s\n", h->laptops, h->address);
	for (unsigned int i = 0; i < h->members; i++)
		put_member(f, &h->member[i]);
	for (unsigned int i = 0; i < h->questions; i++)
		put_question(f, &h->question[i]);
	meeting_write_events(h, f);
}

char *meeting_state_text(const struct meeting *h)
{
	struct draft d;

	if (draft_open(&d, NULL) != ST_OK)
		return NULL;
	meeting_write_state(h, d.f);
	if (fclose(d.f) == 0)
		return d.text;
	free(d.text);
	return NULL;
}

enum status meeting_save(const struct meeting *h, struct fault *fault)
{
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	meeting_write_state(h, d.f);
	st = draft_save(&d, &h->folder, MEETING_STATE, FILE_PRIVATE, fault);
	return st == ST_OK ? meeting_tell_members(h, fault) : st;
}

/* --- reading --------------------------------------------------------------------------------- */

static bool read_settings(struct meeting_question *q, const char *text)
{
	unsigned int kind;

	q->state = (enum meeting_question_state)meeting_take(&text, MEETING_DROPPED);
	q->round = meeting_take(&text, MEETING_ROUNDS);
	q->seats = meeting_take(&text, MEETING_OPTIONS);
	q->needed = (enum outcome_needed)meeting_take(&text, NEEDED_OTHER);
	q->base = (enum outcome_base)meeting_take(&text, BASE_ROLL);
	kind = meeting_take(&text, 2);
	q->is_motion = kind == 1;
	q->ranked = plan_default_rule(kind == 2, false);
	q->quorum = meeting_take(&text, MEETING_QUORUM);
	q->draws_lots = meeting_take(&text, 1) != 0;
	q->count_by = (enum meeting_count_by)meeting_take(&text, MEETING_BOTH);
	return meeting_take_only(&q->present, MEETING_MEMBERS, text);
}

/* Parses the seat status and rank of the option that was read last. */
static bool read_seat(struct meeting_question *q, const char *text)
{
	q->seat[q->names - 1] = (enum meeting_seat)meeting_take(&text, MEETING_DECLINED);
	return meeting_take_only(&q->ahead[q->names - 1], MEETING_OPTIONS, text);
}

static bool read_office(struct meeting_question *q, unsigned int earlier, const char *text)
{
	q->office = meeting_take(&text, earlier);
	q->is_runoff = meeting_take(&text, 1) != 0;
	return meeting_copy(q->candidate, MEETING_NAME, text);
}

static bool read_quorum(struct meeting_quorum *rule, const char *text)
{
	rule->is_strict = meeting_take(&text, 1) != 0;
	rule->is_shares = meeting_take(&text, 1) != 0;
	rule->of = (enum meeting_quorum_of)meeting_take(&text, QUORUM_VOTED_OF_PRESENT);
	return meeting_copy(rule->amount, sizeof(rule->amount), text);
}

static bool read_question(struct meeting *h, const char *word, const char *text)
{
	struct meeting_question *q = h->questions == 0 ? NULL : &h->question[h->questions - 1];
	unsigned int card;

	if (strcmp(word, "question") == 0 && h->questions < MEETING_QUESTIONS) {
		q = &h->question[h->questions++];
		*q = (struct meeting_question){ .names = 0 };
		return meeting_copy(q->text, sizeof(q->text), text);
	}
	if (q == NULL)
		return false;
	if (strcmp(word, "is") == 0)
		return read_settings(q, text);
	if (strcmp(word, "method") == 0)
		return (q->ranked = meeting_find_method(text)) != NULL;
	if (strcmp(word, "things") == 0)
		return q->has_things = true;
	if (strcmp(word, "office") == 0)
		return read_office(q, h->questions - 1, text);
	if (strcmp(word, "amends") == 0) {
		q->amends = meeting_take(&text, MEETING_QUESTIONS);
		return meeting_copy(q->wording, MEETING_TEXT, text);
	}
	if (strcmp(word, "old-wording") == 0)
		return meeting_copy(q->old_wording, MEETING_TEXT, text);
	if (strcmp(word, "repeats") == 0)
		return meeting_take_only(&q->repeats, MEETING_QUESTIONS, text);
	if (strcmp(word, "seat") == 0)
		return q->names > 0 && read_seat(q, text);
	if (strcmp(word, "name") == 0 && q->names < MEETING_OPTIONS)
		return meeting_copy(q->name[q->names++], MEETING_NAME, text);
	if (strcmp(word, "said") == 0)
		return meeting_copy(q->outcome, sizeof(q->outcome), text);
	if (strcmp(word, "quorum") == 0)
		return read_quorum(&q->quorum_rule, text);
	if (strcmp(word, "majority") == 0)
		return read_quorum(&q->majority, text);
	if (strcmp(word, "without") == 0 && meeting_take_only(&card, MEETING_MEMBERS - 1, text))
		return q->excluded[card] = true;
	if (strcmp(word, "body") == 0)
		return meeting_append_line(q->rules.body, text);
	if (strcmp(word, "old-body") == 0)
		return meeting_append_line(q->old_body, text);
	if (strcmp(word, "new-body") == 0)
		return meeting_append_line(q->new_body, text);
	/* Release 0.4.0 stored a question's text as its description. */
	if (q->amends == 0 && strcmp(word, "description") == 0 && strncmp(text, "0 ", 2) == 0)
		return meeting_append_line(q->rules.body, text + 2);
	return meeting_rules_read(&q->rules, word, text);
}

static bool read_member(struct meeting *h, const char *word, const char *text)
{
	struct meeting_member *m = &h->member[h->members];

	if (strcmp(word, "by") == 0)
		return h->members > 0 && meeting_copy(m[-1].holder, MEETING_LABEL, text);
	if (strcmp(word, "holder") == 0)
		return h->members > 0 && meeting_take_only(&m[-1].holder_card, MEETING_MEMBERS, text);
	if (strcmp(word, "revoked") == 0)
		return h->members > 0 && (m[-1].is_revoked = true);
	if (strcmp(word, "left") == 0)
		return h->members > 0 && (m[-1].has_left = true);
	if (strcmp(word, "absent") == 0) {
		if (h->members == 0)
			return false;
		m[-1].is_absent = meeting_take(&text, 1) != 0;
		m[-1].is_blocked = meeting_take(&text, 1) != 0;
		return text != NULL;
	}
	if (h->members == MEETING_MEMBERS)
		return false;
	*m = (struct meeting_member){ .weight = meeting_take(&text, LIMIT_WEIGHT) };
	m->is_excluded = meeting_take(&text, 1) != 0;
	h->members++;
	return m->weight > 0 && meeting_copy(m->label, MEETING_LABEL, text);
}

static bool read_record(struct meeting *h, const char *text)
{
	h->has_attendance = meeting_take(&text, 1) != 0;
	h->gateway_port = meeting_take(&text, UINT16_MAX);
	return meeting_copy(h->origin, sizeof(h->origin), text);
}

static bool read_cards(struct meeting *h, const char *text)
{
	h->reserves = meeting_take(&text, MEETING_MEMBERS);
	h->uncollected = meeting_take(&text, MEETING_MEMBERS);
	h->decimals = meeting_take(&text, MEETING_DECIMALS);
	h->has_cards = meeting_take(&text, 1) != 0;
	return meeting_is_taken(text);
}

static bool read_line(struct meeting *h, unsigned int *trustees, const char *word, const char *text)
{
	if (strcmp(word, "laptops") == 0) {
		h->laptops = meeting_take(&text, MEETING_LAPTOPS);
		return meeting_copy(h->address, sizeof(h->address), text);
	}
	if (strcmp(word, "trustee-page") == 0)
		return h->has_phone_trustees = meeting_copy(h->trustee_page, sizeof(h->trustee_page), text);
	if (strcmp(word, "hosted") == 0)
		return h->is_hosted = number_decode(&h->begun_min, text, strlen(text), UINT32_MAX) == ST_OK;
	if (strcmp(word, "place") == 0)
		return meeting_copy(h->place, sizeof(h->place), text);
	if (strcmp(word, "chair") == 0)
		return meeting_copy(h->chair, sizeof(h->chair), text);
	if (strcmp(word, "papers") == 0)
		return meeting_copy(h->documents.path, sizeof(h->documents.path), text);
	if (strcmp(word, "title") == 0)
		return meeting_copy(h->title, sizeof(h->title), text);
	if (strcmp(word, "trustee") == 0)
		return *trustees < MEETING_TRUSTEES &&
		       meeting_copy(h->trustee[(*trustees)++], MEETING_NAME, text);
	if (strcmp(word, "sealed") == 0)
		return *trustees > 0 && meeting_copy(h->sealed[*trustees - 1], MEETING_SEALED, text);
	if (strcmp(word, "since") == 0)
		return *trustees > 0 &&
		       meeting_take_only(&h->joined_after[*trustees - 1], MEETING_ROUNDS, text);
	if (strcmp(word, "member") == 0 || strcmp(word, "by") == 0 || strcmp(word, "absent") == 0 ||
	    strcmp(word, "holder") == 0 || strcmp(word, "revoked") == 0 || strcmp(word, "left") == 0)
		return read_member(h, word, text);
	if (strcmp(word, "present-at-opening") == 0)
		return meeting_take_only(&h->present_at_opening, MEETING_MEMBERS, text);
	if (strcmp(word, "minimum") == 0) {
		h->stated_minimum = meeting_take(&text, MEETING_MEMBERS);
		return meeting_take_only(&h->minimum, MEETING_MEMBERS, text);
	}
	if (strcmp(word, "proxies") == 0)
		return meeting_take_only(&h->proxies_max, MEETING_MEMBERS, text);
	if (strcmp(word, "progress") == 0) {
		h->progress = (enum meeting_progress)meeting_take(&text, PROGRESS_SHOWN);
		return meeting_is_taken(text);
	}
	if (strcmp(word, "note") == 0)
		return meeting_copy(meeting_record(h, EVENT_NOTE, NULL, 0, 0, 0)->text, MEETING_TEXT, text);
	if (strcmp(word, "event") == 0)
		return meeting_read_event(h, text);
	if (strcmp(word, "at") == 0)
		return h->events > 0 && number_decode(&h->event[h->events - 1].minute, text, strlen(text),
		                                      UINT32_MAX) == ST_OK;
	if (strcmp(word, "record") == 0)
		return read_record(h, text);
	if (strcmp(word, "cards") == 0)
		return read_cards(h, text);
	if (strcmp(word, "round") == 0) {
		h->round = meeting_take(&text, MEETING_ROUNDS);
		h->is_open = meeting_take(&text, 1) != 0;
		return meeting_is_taken(text);
	}
	return read_question(h, word, text);
}

/* Checks the invariants on which the other modules rely. */
static bool is_consistent(const struct meeting *h)
{
	for (unsigned int i = 0; i < h->questions; i++) {
		const struct meeting_question *q = &h->question[i];

		if (q->names < 2 || q->seats == 0 || q->rules.reopen > q->names || q->round > h->round ||
		    (q->is_motion && q->names != 2) || q->amends > h->questions)
			return false;
		if (q->seats > q->names && (q->is_motion || meeting_counts_choices(q)))
			return false;
	}
	return h->uncollected <= h->members && (!h->is_open || h->round > 0);
}

void meeting_reset_state(struct meeting *h)
{
	h->laptops = h->gateway_port = h->proxies_max = h->stated_minimum = h->minimum = 0;
	h->progress = PROGRESS_VOTING;
	h->members = h->reserves = h->uncollected = h->decimals = 0;
	h->questions = h->events = h->round = h->present_at_opening = h->corrected.members = 0;
	h->is_open = h->is_single = h->has_cards = h->has_attendance = h->has_phone_trustees = false;
	h->is_hosted = false;
	h->begun_min = h->ended_min = 0;
	h->title[0] = h->place[0] = h->chair[0] = h->documents.path[0] = h->origin[0] = '\0';
	memset(h->trustee, 0, sizeof(h->trustee));
	memset(h->sealed, 0, sizeof(h->sealed));
	memset(h->joined_after, 0, sizeof(h->joined_after));
}

/* Upgrades the state of an earlier release, which recorded no events and identified an office only
 * by its title. */
static void upgrade(struct meeting *h)
{
	h->has_attendance = h->round > 0;
	for (unsigned int i = 0; i < h->questions; i++)
		meeting_join_office(h, &h->question[i]);
	for (unsigned int i = 0; i < h->members; i++)
		if (h->member[i].holder[0] != '\0') {
			meeting_record_proxy(h, i);
			meeting_note(h, "%s held the card of %s as a proxy.", h->member[i].holder,
			             h->member[i].label);
		}
	if (h->is_open)
		meeting_record(h, EVENT_OPENED, NULL, h->round, 0, 0);
	for (unsigned int i = 0; i < h->events; i++)
		h->event[i].minute = 0;
}

/* Earlier releases stored an only candidate's name after the question. */
static void remove_appended_candidate(struct meeting_question *q)
{
	char *mark = strrchr(q->text, '?');

	if (q->state == MEETING_READY && q->candidate[0] != '\0' && mark != NULL && mark[1] == ' ' &&
	    strcmp(mark + 2, q->candidate) == 0)
		mark[1] = '\0';
}

bool meeting_parse_state(struct meeting *h, char *text)
{
	const bool has_record = strstr(text, "\nrecord ") != NULL;
	unsigned int trustees = 0;

	meeting_reset_state(h);
	h->stated_minimum = h->minimum = MINIMUM_SMALL; /* unless a line states them */
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		size_t len = strcspn(line, " ");
		const char *values = line[len] == ' ' ? line + len + 1 : "";

		if (line[0] == '\0')
			continue;
		line[len] = '\0';
		if (!read_line(h, &trustees, line, values))
			return false;
	}
	if (trustees != MEETING_TRUSTEES || !is_consistent(h))
		return false;
	if (!has_record)
		upgrade(h);
	for (struct meeting_question *q = h->question; q < h->question + h->questions; q++) {
		meeting_recover_old_wording(h, q);
		remove_appended_candidate(q);
	}
	return true;
}

/* Reads the file SINGLE_STATE.  It was written only once the vote was open. */
static bool read_single(struct meeting *h, char *text)
{
	char *line[1 + MEETING_TRUSTEES];

	for (unsigned int i = 0; i < 1 + MEETING_TRUSTEES; i++)
		if ((line[i] = strsep(&text, "\n")) == NULL)
			return false;
	meeting_reset_state(h);
	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		(void)meeting_copy(h->trustee[i], MEETING_NAME,
		                   line[i + 1]); /* a longer name is truncated */
	(void)meeting_copy(h->title, sizeof(h->title), line[0]);
	h->question[0] = (struct meeting_question){ .state = MEETING_OPEN, .round = 1, .seats = 1 };
	(void)meeting_copy(h->question[0].text, sizeof(h->question[0].text), line[0]);
	h->questions = h->round = 1;
	h->minimum = MINIMUM_SMALL;
	h->is_open = h->is_single = true;
	return true;
}

static bool read_file(struct meeting *h, const char *name,
                      bool (*read)(struct meeting *h, char *text))
{
	uint8_t *text;
	size_t len;
	const bool is_read = dir_read(&h->folder, name, &text, &len, STATE_BYTES) == ST_OK &&
	                     read(h, (char *)text);

	free(text);
	return is_read;
}

enum status meeting_load(struct meeting *h)
{
	uint8_t *text;
	size_t len;
	bool is_over;
	enum status st;

	if (read_file(h, MEETING_STATE, meeting_parse_state) || read_file(h, SINGLE_STATE, read_single))
		return ST_OK;
	if ((st = dir_read(&h->folder, MEETING_STATE, &text, &len, STATE_BYTES)) != ST_OK)
		return st;
	is_over = strcmp((char *)text, OVER) == 0;
	free(text);
	if (is_over)
		meeting_delete_state(h);
	return is_over ? ST_NOT_FOUND : ST_FORMAT;
}

static bool is_unfinished(struct meeting *h)
{
	const enum status st = meeting_load(h);

	if (st == ST_FORMAT)
		chair_say(TALK_WAIT, "An unfinished meeting cannot be read, and was left unchanged: %s",
		          h->folder.path);
	return st == ST_OK;
}

bool meeting_find(struct meeting *h, const char *home)
{
	struct file_names names;
	bool is_found = false;

	if (file_list(&names, home, ENTRIES_MAX) != ST_OK)
		return false;
	for (size_t i = names.count; i > 0 && !is_found; i--)   /* the newest sorts last */
		is_found = strncmp(names.name[i - 1], "evening-", 8) == 0 &&
		           file_join(h->folder.path, LIMIT_PATH_BYTES, home, names.name[i - 1]) == ST_OK &&
		           is_unfinished(h);
	file_names_free(&names);
	if (!is_found)
		meeting_reset_state(h);
	return is_found;
}

/* --- folders --------------------------------------------------------------------------------- */

void meeting_locate(struct election_dir *out, const struct meeting *h, unsigned int round)
{
	const bool has_own_folder = !h->is_single && round > 0;

	layout_meeting(out, &h->folder, has_own_folder ? FORMAT(MEETING_ROUND, round) : ".");
}

/* Deletes the files whose names have one of these prefixes, which includes their temporary
 * files. */
static void remove_files(const struct dir *folder, const char *const *prefixes, size_t count)
{
	struct file_names names;

	if (dir_list_all(folder, ".", &names, LIMIT_VOTERS) != ST_OK)
		return;
	for (size_t k = 0; k < names.count; k++)
		for (size_t i = 0; i < count; i++)
			if (strncmp(names.name[k], prefixes[i], strlen(prefixes[i])) == 0)
				(void)dir_remove(folder, names.name[k]);
	file_names_free(&names);
}

/* The registrar writes cards beside the roll, in a folder whose name may end in ".part". */
void meeting_forget_codes(const struct dir *work)
{
	static const char *const copies[] = { LAYOUT_CODES, MEETING_KIOSK_INPUT };
	static const char *const lists[] = { "issued", "reserve" }, *const all[] = { "" };
	struct file_names names;

	remove_files(work, copies, 2);
	if (dir_list(work, ".", &names, ENTRIES_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < names.count; i++) {
		const struct dir roll = dir_child(work, names.name[i]);
		const struct dir cards = dir_child(&roll, CARDS_FOLDER);

		if (strncmp(names.name[i], "roll", 4) != 0 && strncmp(names.name[i], "spare", 5) != 0)
			continue;
		remove_files(&roll, lists, 2);
		remove_files(&cards, all, 1);
	}
	file_names_free(&names);
}

/* The chains are kept, because they contain no voters' names. */
void meeting_delete_state(const struct meeting *h)
{
	static const char *const secret[] = { MEETING_CODES, MEETING_RESERVE_CODES, MEETING_CARDS,
		                                  SINGLE_STATE };
	static const char *const papers[] = { MEETING_CARDS };
	const struct path state = dir_path(&h->folder, MEETING_STATE);
	struct election_dir dir;

	if (h->documents.path[0] != '\0')   /* do this first: only the state names this folder */
		remove_files(&h->documents, papers, 1);
	if (file_write(state.text, OVER, strlen(OVER), FILE_REPLACE, FILE_PRIVATE) != ST_OK)
		return;
	for (unsigned int round = 1; round <= (h->is_single ? 1 : MEETING_ROUNDS); round++) {
		meeting_locate(&dir, h, round);
		meeting_forget_codes(&dir.work);
	}
	remove_files(&h->folder, secret, sizeof(secret) / sizeof(secret[0]));
	(void)dir_remove(&h->folder, MEETING_STATE);
}

enum status meeting_lock(struct meeting *h)
{
	return h->lock > 0 ? ST_OK : file_lock(&h->lock, dir_path(&h->folder, MEETING_LOCK).text);
}
