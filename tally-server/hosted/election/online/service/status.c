/*
 * status.c: the state of the election, for trustees' programs, members and the organiser.
 */
#include "tally-server/hosted/election/online/service/service.h"

#include "common/base/clock.h"
#include "common/ledger/amend.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/election/conductor/embargo.h"
#include "tally-server/hosted/election/conductor/objection.h"
#include "tally-server/hosted/election/online/joint/awaited.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/online/mail/objections.h"
#include "tally-server/hosted/election/online/members/sign_in.h"
#include "tally-server/hosted/election/online/paper/paper.h"
#include "tally-server/hosted/election/online/service/amendments.h"
#include "tally-server/hosted/election/online/service/notices.h"
#include "tally-server/hosted/election/online/service/restores.h"
#include "tally-server/hosted/election/online/service/server_keys.h"

#include <string.h>

static const char *const PHASES[] = {
	[ONLINE_KEYS] = WORDS("The trustees are making their keys."),
	[ONLINE_SIGNING] = WORDS("The trustees are checking the ballot."),
	[ONLINE_CEREMONY] = WORDS("The trustees are making their keys."),
	[ONLINE_ENROLMENT] = WORDS("The trustees are checking the ballot."),
	[ONLINE_READY] = WORDS("Everything is ready for voting."),
	[ONLINE_OPEN] = WORDS("Voting is open."),
	[ONLINE_CLOSED] = WORDS("Voting has closed."),
	[ONLINE_COUNTING] = WORDS("The trustees are counting the votes."),
	[ONLINE_FINAL] = WORDS("The votes have been counted."),
	[ONLINE_CANCELLED] = WORDS("This election was cancelled. No votes will be counted."),
	[ONLINE_FAILED] = WORDS("This election was cancelled. No votes will be counted."),
};

static const char *describe_phase(const struct online *o, const struct facts *s)
{
	const enum online_phase phase = s->phase == ONLINE_OPEN && s->stage == STAGE_COUNTING ?
	                                ONLINE_CLOSED : s->phase;

	if (s->stage == STAGE_TYPING)
		return words_in(o->language, "Voting has closed. The tellers are typing paper ballots.");
	if (watch_interruption(o) != NULL)
		return watch_interruption(o);
	if (!online_has_people(o) && phase < ONLINE_READY)
		return words_in(o->language, "The election is being prepared.");
	if (!online_has_people(o) && phase == ONLINE_COUNTING)
		return words_in(o->language, "The votes are being counted.");
	return words_in(o->language, PHASES[phase]);
}

/* --- outputs ---------------------------------------------------------------------------------- */

static void put_trustees(json_t *list, const struct online *o)
{
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];

	for (unsigned int i = 0; i < online_trustees(o); i++) {
		json_t *trustee = json_append(list, json_object());

		(void)answer_trustee(o, i, name, address);
		json_put_text(trustee, "name", name);
		json_put_text(trustee, "task", conductor_task_name(online_task(o, i)));
		objection_put_json(trustee, &o->dir, i);
		count_guard_put_json(trustee, &o->dir.work, i);
		count_requests_put_json(trustee, o, i);
	}
}

/* For programs, the stage becomes "counting" only once the nodes have closed the polls. */
static void put_schedule(json_t *to, const struct online *o, const struct facts *s)
{
	static const char *const STAGES[] = {
		[STAGE_DRAFT] = "preparing", [STAGE_PREPARING] = "preparing", [STAGE_VOTING] = "voting",
		[STAGE_TYPING] = "typing", [STAGE_COUNTING] = "counting", [STAGE_HELD] = "held",
		[STAGE_PUBLISHED] = "published", [STAGE_CANCELLED] = "cancelled",
	};
	const enum facts_stage stage = s->stage != STAGE_COUNTING || s->phase != ONLINE_OPEN ?
	                               s->stage : s->typing_ends != 0 ? STAGE_TYPING : STAGE_VOTING;
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];

	to = json_put(to, "schedule", json_pack("{ss}", "stage", STAGES[stage]));
	json_put_number(to, "closes", 60 * s->closes);
	json_put_number(to, "typing_ends", 60 * s->typing_ends);
	json_put_number(to, "announce_by", 60 * s->announce_by);
	json_put_number(to, "members", s->members);
	json_put_number(to, "quorum", s->quorum);
	json_put_number(to, "papers_waiting", stage <= STAGE_TYPING ? paper_untyped(&o->dir) : 0);
	to = json_put(to, "awaited", json_array());
	for (unsigned int i = 0; i < online_trustees(o); i++)
		if (online_awaits(o, i) && answer_trustee(o, i, name, address))
			json_append(to, json_of_text(name));
}

static void put_state(json_t *to, const struct online *o, const struct facts *s)
{
	const struct conductor *c = &o->conductor;
	const struct election *e = c->chain.election;

	json_put_text(to, "title", o->title);
	json_put_text(to, "phase", facts_phase_name(online_phase(o)));
	json_put_text(to, "fingerprint", c->fingerprint[0] == '\0' ? NULL : c->fingerprint);
	json_put_number(to, "height", e == NULL ? 0 : election_height(e));
	json_put_number(to, "opens", 60 * s->opens);
	json_put_number(to, "closes", 60 * s->closes);
	json_put_number(to, "voters", s->members);
	json_put_number(to, "vacant", s->vacant);
	json_put_number(to, "ballots", s->ballots);
	json_put_number(to, "threshold", online_threshold(o));
	json_put_text(to, "proposal", proposal_pending(c));
	put_trustees(json_put(to, "trustees", json_array()), o);
	json_put_text(to, "key_holders",
	              online_has_people(o) ? "people" : o->answer[ANSWER_KEY_HOLDERS]);
	json_put(to, "lost_link", json_boolean(status_page_offers_lost_links(o)));
	if (embargo_until(&o->dir) != 0)
		json_put_number(to, "announce_by", 60 * embargo_until(&o->dir));
	put_schedule(to, o, s);
	awaited_put_json(to, o);
	sign_in_put_json(to, o);
}

/* Returns the time of the next automatic reminder in minutes since 1970, or 0 if none is
 * planned. */
static uint64_t next_reminder(const struct online *o)
{
	const uint64_t opened = facts_since(&o->dir.work, FACT_OPENED);
	uint64_t times[2];
	const size_t count = opened == 0 || online_phase(o) != ONLINE_OPEN ? 0 :
	                     schedule_reminders(times, o->answer[ANSWER_ZONE], opened,
	                                        online_closes(o));

	for (size_t i = 0; i < count; i++)
		if (times[i] > clock_unix_min())
			return times[i];
	return 0;
}

/* Returns the time at which the next pending card change is due, or 0 if none is pending. */
static uint64_t next_batch(const struct online *o)
{
	struct changes list;
	uint64_t first = 0;

	if (changes_read(&list, &o->dir, NULL) == ST_OK)
		for (size_t i = 0; i < list.count; i++)
			if (first == 0 || changes_due(&list.at[i], online_closes(o)) < first)
				first = changes_due(&list.at[i], online_closes(o));
	changes_free(&list);
	return first;
}

static void put_notices(json_t *to, const struct election *e)
{
	json_t *withdrawn = json_put(to, "withdrawn", json_array());
	json_t *corrections = json_put(to, "corrections", json_array());
	struct election_notice n;

	for (size_t i = 0; e != NULL && election_notice_at(e, i, 0, &n); i++)
		if (n.kind == NOTICE_WITHDRAWAL)
			json_append(withdrawn, json_pack("[ii]", (int)n.contest, (int)n.option));
		else if (n.kind == NOTICE_CORRECTION)
			json_append(corrections, json_pack("{si so so*}", "question", (int)n.contest,
				"text", json_of_text(n.text),
				"option", n.option == AMEND_WHOLE ? NULL : json_integer(n.option)));
}

/* Lists the organiser's requests that await the trustees' approval. */
static void put_requests(json_t *to, const struct online *o)
{
	const char *pending = proposal_pending(&o->conductor);
	struct amendments list;

	if (pending != NULL && (strcmp(pending, "extend") == 0 || strcmp(pending, "cancel") == 0))
		json_append(to, json_pack("{ss sI}", "kind", pending, "closes", pending[0] == 'c' ? 0 :
			60 * (json_int_t)dir_number(&o->dir.work, STATE_EXTEND_UNTIL)));
	amendments_read(&list, &o->dir);
	for (const struct amendment *a = list.at; a < list.at + list.count; a++)
		json_append(to, json_pack("{ss sI sI}", "kind", amendments_order(a),
			"contest", (json_int_t)a->contest, "option", (json_int_t)a->option));
}

static void put_private_state(json_t *to, const struct online *o)
{
	const struct outbox_count mails = outbox_count_in(&o->dir);
	struct auto_question q;

	json_put_number(to, "backup", 60 * dir_number(&o->dir.work, STATE_BACKED_UP));
	json_put_number(to, "mails_waiting", mails.fresh + mails.refused);
	json_put_number(to, "mails_refused", mails.refused);
	mail_status_json(to, o);
	json_put_number(to, "reminded", 60 * dir_number(&o->dir.work, STATE_REMINDED));
	json_put_number(to, "next_reminder", 60 * next_reminder(o));
	json_put_number(to, "next_batch", 60 * next_batch(o));
	json_put_number(to, "deletion", 60 * notices_deletion_time(o));
	json_put(to, "tied", json_boolean(facts_is(&o->dir.work, FACT_TIED)));
	put_notices(to, o->conductor.chain.election);
	put_requests(json_put(to, "requests", json_array()), o);
	json_put_text(to, "question", server_keys_question(&q, o) ? q.text : NULL);
	json_put(to, "problem_lasts", json_boolean(online_problem_lasts(o)));
	json_put_text(to, "problem_next", o->problem_since == 0 ? NULL : o->problem.next);
	json_put_text(to, "problem", o->problem_since == 0 ? NULL : o->problem.what);
}

static void put_time(FILE *f, const struct online *o, const char *format, uint64_t minutes)
{
	char when[CLOCK_TEXT_BYTES];

	online_format_time(when, o, minutes);
	if (minutes != 0)
		(void)fprintf(f, "%s %s\n", format, when);
}

static void put_plain_text(FILE *f, const char *text)
{
	(void)fputs(text, f);
}

static void put_summary(FILE *f, const struct online *o, const struct facts *s)
{
	const enum online_phase phase = s->phase;
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];

	if (phase < ONLINE_OPEN)
		put_time(f, o, words_in(o->language, "Opening time:"), s->opens);
	if (s->stage <= STAGE_TYPING) {
		put_time(f, o, words_in(o->language, "Closing time:"), s->closes);
		put_time(f, o, words_in(o->language, "Typing of paper ballots ends:"), s->typing_ends);
	}
	if (s->announce_by != 0) {
		char when[CLOCK_TEXT_BYTES];

		online_format_time(when, o, s->announce_by);
		(void)fprintf(f, words_in(o->language, "The result is due by %s, or at the count if that "
		                          "is later."), when);
		(void)fputc('\n', f);
	}
	if (phase >= ONLINE_OPEN && phase <= ONLINE_FINAL)
		(void)fprintf(f, words_in(o->language, "Turnout: %llu of %llu\n"),
		              (unsigned long long)s->ballots, (unsigned long long)s->members);
	for (unsigned int i = 0; i < online_trustees(o); i++)
		if (online_awaits(o, i) && answer_trustee(o, i, name, address))
			(void)fprintf(f, "%s %s\n", words_in(o->language, "Waiting for:"), name);
	awaited_put_lines(f, o, put_plain_text);
}

static void put_private_text(FILE *f, const struct online *o, const struct facts *s)
{
	struct auto_question q;
	char text[ONLINE_TEXT];

	(void)fprintf(f, "%s\n%s\n", o->title, describe_phase(o, s));
	put_summary(f, o, s);
	restores_describe(f, o);
	for (unsigned int i = 0; i < online_trustees(o); i++)
		if (objections_describe(text, o, i))
			(void)fprintf(f, "%s\n", text);
	if (server_keys_question(&q, o))
		(void)fprintf(f, words_in(o->language, "%s\nTo approve, run: kalpis online approve %s\n"),
		              q.text, q.id);
	put_time(f, o, words_in(o->language, "Last backup:"),
	         dir_number(&o->dir.work, STATE_BACKED_UP));
	if (backup_delays_codes(o) && o->backup_fault.st != ST_OK)
		(void)fprintf(f, "%s\n", words_in(o->language, "There is no backup of the opening yet. The "
		                                               "codes wait for one, for an hour at most."));
	mail_status_text(f, o);
	if (o->problem_since != 0)
		(void)fprintf(f, "STOP  %s\n%s\n", o->problem.what, o->problem.next);
}

enum status step_status(struct online *o, struct fault *fault)
{
	const struct facts s = online_facts(o);
	json_t *state;
	struct draft d;
	enum status st;

	if (o->conductor.chain.election == NULL && dir_has(&o->dir.work, LAYOUT_ARCHIVE))
		return ST_OK;   /* after a restart, the old state stays until the nodes answer */
	state = json_object();
	put_state(state, o, &s);
	if ((st = json_publish(&o->dir.public, LAYOUT_PUBLIC_STATE, state, fault)) == ST_OK &&
	    (st = draft_open(&d, fault)) == ST_OK) {
		status_page_put(d.f, o, &s, describe_phase(o, &s));
		st = draft_save(&d, &o->dir.status, LAYOUT_INDEX, FILE_PUBLIC, fault);
	}
	put_private_state(state, o);
	if (st == ST_OK &&
	    (st = json_publish(&o->dir.work, STATE_STATUS_JSON, state, fault)) == ST_OK &&
	    (st = draft_open(&d, fault)) == ST_OK) {
		put_private_text(d.f, o, &s);
		st = draft_save(&d, &o->dir.work, STATE_STATUS_TEXT, FILE_PUBLIC, fault);
	}
	json_decref(state);
	/* Copy the state and the title to the home folder, so that they outlive the deletion of the
	 * work folder. */
	if (st == ST_OK && o->hosted != NULL && facts_is(&o->dir.work, FACT_OVER))
		st = dir_publish(&o->dir.home, fault, STATE_FINAL, &o->dir.public, LAYOUT_PUBLIC_STATE);
	if (st == ST_OK && status_page_has_result(o))
		st = dir_put(&o->dir.home, fault, STATE_RESULT_TITLE, "%s", o->title);
	return st;
}
