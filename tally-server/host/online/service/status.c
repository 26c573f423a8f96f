/*
 * status.c: the state of the election, for trustees' programs, members and the organiser.
 */
#include "tally-server/host/online/online.h"

#include "common/base/clock.h"
#include "common/ledger/amend.h"
#include "common/words/words.h"
#include "tally-server/host/conductor/count_guard.h"
#include "tally-server/host/conductor/embargo.h"
#include "tally-server/host/conductor/objection.h"
#include "tally-server/host/online/joint/awaited.h"
#include "tally-server/host/online/mail/mail.h"
#include "tally-server/host/online/mail/notices.h"
#include "tally-server/host/online/mail/objections.h"
#include "tally-server/host/online/members/sign_in.h"
#include "tally-server/host/online/service/amendments.h"
#include "tally-server/host/online/service/restores.h"
#include "tally-server/host/online/service/schedule.h"
#include "tally-server/host/online/service/server_keys.h"
#include "tally-server/host/online/service/status_page.h"
#include "tally-server/host/online/service/watch.h"

#include <stdlib.h>
#include <string.h>

enum { TRANSIENT_MIN = 2 };

static const struct {
	const char *name, *text;
} PHASES[] = {
	[ONLINE_KEYS] = { "keys", WORDS("The trustees are making their keys.") },
	[ONLINE_SIGNING] = { "signing", WORDS("The trustees are checking the ballot.") },
	[ONLINE_CEREMONY] = { "ceremony", WORDS("The trustees are making their keys.") },
	[ONLINE_ENROLMENT] = { "enrolment", WORDS("The trustees are checking the ballot.") },
	[ONLINE_READY] = { "ready", WORDS("Everything is ready for voting.") },
	[ONLINE_OPEN] = { "open", WORDS("Voting is open.") },
	[ONLINE_CLOSED] = { "closed", WORDS("Voting has closed.") },
	[ONLINE_COUNTING] = { "counting", WORDS("The trustees are counting the votes.") },
	[ONLINE_FINAL] = { "final", WORDS("The votes have been counted.") },
	[ONLINE_CANCELLED] = { "cancelled", WORDS("This election was cancelled. No votes will be "
	                                          "counted.") },
	[ONLINE_FAILED] = { "failed", WORDS("This election was cancelled. No votes will be counted.") },
};

enum online_phase online_phase(const struct online *o)
{
	const struct election *e = o->conductor.chain.election;

	if (dir_has(&o->dir.work, STATE_ABANDONED))
		return ONLINE_CANCELLED;
	if (e == NULL)
		return o->conductor.fingerprint[0] == '\0' ? ONLINE_KEYS : ONLINE_SIGNING;
	switch (election_phase(e)) {
	case PHASE_COMMIT:
	case PHASE_DEAL:
	case PHASE_COMPLAIN:
	case PHASE_CONFIRM:
		return ONLINE_CEREMONY;
	case PHASE_ENROL:
		if (trustee_count(election_left(e)) < online_trustees(o))
			break;   /* a trustee was excluded: too little margin for lost keys */
		return dir_has(&o->dir.work, LAYOUT_PROPOSAL_TX) ? ONLINE_READY : ONLINE_ENROLMENT;
	case PHASE_OPEN:
		return ONLINE_OPEN;
	case PHASE_CLOSED:
		return ONLINE_CLOSED;
	case PHASE_ENDED:
		return ONLINE_COUNTING;
	case PHASE_FINAL:   /* with too few ballots, no trustee is needed to get here */
		return count_guard_is_held(o->conductor.hosted, &o->dir.work) ? ONLINE_COUNTING :
		                                                                ONLINE_FINAL;
	case PHASE_CANCELLED:
		return ONLINE_CANCELLED;
	case PHASE_FAILED:
		break;
	}
	return ONLINE_FAILED;
}

const char *online_phase_name(enum online_phase phase)
{
	return PHASES[phase].name;
}

static const char *describe_phase(const struct online *o, const struct schedule *s)
{
	const enum online_phase phase = online_phase(o);

	if (s->stage == SCHEDULE_TYPING)
		return words_in(o->language, "Voting has closed. The tellers are typing paper ballots.");
	if (watch_interruption(o) != NULL)
		return watch_interruption(o);
	if (!online_has_people(o) && phase < ONLINE_READY)
		return words_in(o->language, "The election is being prepared.");
	if (!online_has_people(o) && phase == ONLINE_COUNTING)
		return words_in(o->language, "The votes are being counted.");
	return words_in(o->language, PHASES[phase].text);
}

bool online_has_lapsed(const struct online *o)
{
	return !dir_has(&o->dir.work, STATE_OPENED) && online_phase(o) < ONLINE_FINAL &&
	       online_closes(o) != 0 && clock_unix_min() >= online_closes(o);
}

bool online_problem_lasts(const struct online *o)
{
	return o->problem_since != 0 && clock_unix_min() >= o->problem_since + TRANSIENT_MIN;
}

enum task online_task(const struct online *o, unsigned int trustee)
{
	if (online_phase(o) >= ONLINE_FINAL)
		return online_phase(o) == ONLINE_FINAL && proposal_awaits(&o->conductor, trustee) ?
		       TASK_APPROVE : TASK_DONE;
	return online_has_lapsed(o) ? TASK_WAIT : conductor_task(&o->conductor, trustee);
}

/* --- outputs ---------------------------------------------------------------------------------- */

static void put_state(FILE *f, const struct online *o, const struct schedule *s)
{
	const struct election *e = o->conductor.chain.election;
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];

	(void)fputs("{\"title\": ", f);
	put_json_text(f, o->title);
	(void)fprintf(f, ", \"phase\": \"%s\", \"fingerprint\": ", PHASES[online_phase(o)].name);
	put_json_text(f, o->conductor.fingerprint[0] == '\0' ? NULL : o->conductor.fingerprint);
	(void)fprintf(f, ", \"height\": %llu, \"opens\": %llu, \"closes\": %llu, \"voters\": %llu, "
	              "\"vacant\": %llu, \"ballots\": %llu, \"threshold\": %u, \"proposal\": ",
	              e == NULL ? 0ULL : election_height(e), 60ULL * answer_time(o, ANSWER_OPENS),
	              60ULL * s->closes, (unsigned long long)s->members, (unsigned long long)s->vacant,
	              (unsigned long long)s->ballots, online_threshold(o));
	put_json_text(f, proposal_pending(&o->conductor));
	(void)fputs(", \"trustees\": [", f);
	for (unsigned int i = 0; i < online_trustees(o); i++) {
		(void)answer_trustee(o, i, name, address);
		(void)fputs(i == 0 ? "{\"name\": " : ", {\"name\": ", f);
		put_json_text(f, name);
		(void)fprintf(f, ", \"task\": \"%s\"", conductor_task_name(online_task(o, i)));
		objection_put_json(f, &o->dir, i);
		count_guard_put_json(f, &o->dir.work, i);
		(void)fputc('}', f);
	}
	(void)fprintf(f, "], \"key_holders\": \"%s\", \"lost_link\": %s",
	              online_has_people(o) ? "people" : o->answer[ANSWER_KEY_HOLDERS],
	              status_page_offers_lost_links(o) ? "true" : "false");
	if (embargo_until(&o->dir) != 0)
		(void)fprintf(f, ", \"announce_by\": %llu", 60ULL * embargo_until(&o->dir));
	schedule_put_json(f, o, s);
	awaited_put_json(f, o);
	sign_in_put_json(f, o);
}

static void put_public_json(FILE *f, const struct online *o, const struct schedule *s)
{
	put_state(f, o, s);
	(void)fputs("}\n", f);
}

/* Returns the time of the next automatic reminder in minutes since 1970, or 0 if none is
 * planned. */
static uint64_t next_reminder(const struct online *o)
{
	const uint64_t opened = dir_number(&o->dir.work, STATE_OPENED);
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

static void put_withdrawn(FILE *f, const struct election *e)
{
	struct election_notice n;
	const char *comma = "";

	(void)fputs(", \"withdrawn\": [", f);
	for (size_t i = 0; e != NULL && election_notice_at(e, i, 0, &n); i++)
		if (n.kind == NOTICE_WITHDRAWAL) {
			(void)fprintf(f, "%s[%u, %u]", comma, n.contest, n.option);
			comma = ", ";
		}
	(void)fputc(']', f);
}

static void put_corrections(FILE *f, const struct election *e)
{
	struct election_notice n;
	const char *comma = "";

	(void)fputs(", \"corrections\": [", f);
	for (size_t i = 0; e != NULL && election_notice_at(e, i, 0, &n); i++) {
		if (n.kind != NOTICE_CORRECTION)
			continue;
		(void)fprintf(f, "%s{\"question\": %u, \"text\": ", comma, n.contest);
		put_json_text(f, n.text);
		if (n.option != AMEND_WHOLE)
			(void)fprintf(f, ", \"option\": %u", n.option);
		(void)fputc('}', f);
		comma = ", ";
	}
	(void)fputc(']', f);
}

/* Writes the JSON list of the organiser's requests that await the trustees' approval. */
static void put_requests(FILE *f, const struct online *o)
{
	const char *pending = proposal_pending(&o->conductor), *comma = "";
	struct amendments list;

	(void)fputs(", \"requests\": [", f);
	if (pending != NULL && (strcmp(pending, "extend") == 0 || strcmp(pending, "cancel") == 0)) {
		(void)fprintf(f, "{\"kind\": \"%s\", \"closes\": %llu}", pending, pending[0] == 'c' ? 0 :
		              60ULL * dir_number(&o->dir.work, STATE_EXTEND_UNTIL));
		comma = ", ";
	}
	amendments_read(&list, &o->dir);
	for (const struct amendment *a = list.at; a < list.at + list.count; a++, comma = ", ")
		(void)fprintf(f, "%s{\"kind\": \"%s\", \"contest\": %u, \"option\": %u}", comma,
		              amendments_order(a), a->contest, a->option);
	(void)fputc(']', f);
}

static void put_private_json(FILE *f, const struct online *o, const struct schedule *s)
{
	const struct outbox_count mails = outbox_count_in(&o->dir);
	struct auto_question q;

	put_state(f, o, s);
	(void)fprintf(f, ", \"backup\": %llu, \"mails_waiting\": %zu, \"mails_refused\": %zu",
	              60ULL * dir_number(&o->dir.work, STATE_BACKED_UP), mails.fresh + mails.refused,
	              mails.refused);
	mail_status_json(f, o);
	(void)fprintf(f,
	              ", \"reminded\": %llu, \"next_reminder\": %llu, \"next_batch\": %llu, "
	              "\"deletion\": %llu, \"tied\": %s",
	              60ULL * dir_number(&o->dir.work, STATE_REMINDED), 60ULL * next_reminder(o),
	              60ULL * next_batch(o), 60ULL * notices_deletion_time(o),
	              dir_has(&o->dir.work, STATE_TIED) ? "true" : "false");
	put_withdrawn(f, o->conductor.chain.election);
	put_corrections(f, o->conductor.chain.election);
	put_requests(f, o);
	(void)fputs(", \"question\": ", f);
	put_json_text(f, server_keys_question(&q, o) ? q.text : NULL);
	(void)fprintf(f, ", \"problem_lasts\": %s", online_problem_lasts(o) ? "true" : "false");
	(void)fputs(", \"problem_next\": ", f);
	put_json_text(f, o->problem_since == 0 ? NULL : o->problem.next);
	(void)fputs(", \"problem\": ", f);
	put_json_text(f, o->problem_since == 0 ? NULL : o->problem.what);
	(void)fputs("}\n", f);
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

static void put_summary(FILE *f, const struct online *o, const struct schedule *s)
{
	const enum online_phase phase = online_phase(o);
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];

	if (phase < ONLINE_OPEN)
		put_time(f, o, words_in(o->language, "Opening time:"), answer_time(o, ANSWER_OPENS));
	if (s->stage <= SCHEDULE_TYPING) {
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
		if (s->is_awaited[i] && answer_trustee(o, i, name, address))
			(void)fprintf(f, "%s %s\n", words_in(o->language, "Waiting for:"), name);
	awaited_put_lines(f, o, put_plain_text);
}

static void put_private_text(FILE *f, const struct online *o, const struct schedule *s)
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

static void put_page(FILE *f, const struct online *o, const struct schedule *s)
{
	status_page_put(f, o, s, describe_phase(o, s));
}

enum status step_status(struct online *o, struct fault *fault)
{
	const struct {
		const struct dir *dir;
		const char *name;
		void (*put)(FILE *f, const struct online *o, const struct schedule *s);
	} outputs[] = {
		{ &o->dir.public, LAYOUT_PUBLIC_STATE, put_public_json },
		{ &o->dir.status, LAYOUT_INDEX, put_page },
		{ &o->dir.work, STATE_STATUS_JSON, put_private_json },
		{ &o->dir.work, STATE_STATUS_TEXT, put_private_text },
	};
	const struct schedule s = schedule_of(o);
	enum status st = ST_OK;
	struct draft d;

	if (o->conductor.chain.election == NULL && dir_has(&o->dir.work, LAYOUT_ARCHIVE))
		return ST_OK;   /* after a restart, the old state stays until the nodes answer */
	for (size_t i = 0; st == ST_OK && i < sizeof(outputs) / sizeof(outputs[0]); i++)
		if ((st = draft_open(&d, fault)) == ST_OK) {
			outputs[i].put(d.f, o, &s);
			st = draft_save(&d, outputs[i].dir, outputs[i].name, FILE_PUBLIC, fault);
		}
	/* Copy the state and the title to the home folder, so that they outlive the deletion of the
	 * work folder. */
	if (st == ST_OK && o->hosted != NULL && dir_has(&o->dir.work, STATE_OVER))
		st = dir_publish(&o->dir.home, fault, STATE_FINAL, &o->dir.public, LAYOUT_PUBLIC_STATE);
	if (st == ST_OK && status_page_has_result(o))
		st = dir_put(&o->dir.home, fault, STATE_RESULT_TITLE, "%s", o->title);
	return st;
}
