/*
 * outbox.c: sends an online election's queued mail. It chooses the next message, hands it to the
 * sender process, and records whether the mail server accepted it.
 *
 * The sender's reply may arrive in a later round of the service, after a command has changed the
 * queue. It is therefore applied to the message's file only if that file is unchanged.
 */
#include "tally-server/hosted/election/online/online.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/mail/bounce_inbox.h"
#include "tally-server/hosted/election/online/mail/compose.h"
#include "tally-server/hosted/election/online/mail/mail_id.h"
#include "tally-server/hosted/election/online/mail/scrutineer.h"
#include "tally-server/hosted/election/state/members.h"

#include <stdlib.h>
#include <string.h>

#define REPORTED_KEY "reported-%zu"   /* the organiser knows that this member's mail is refused */

enum { START_WITHIN_MS = 1500, ROUND_MS = 2000, TEST_POLL_MS = 1000 };
enum { RETRY_FIRST_MIN = 5, RETRY_MAX_MIN = 6 * HOUR_MIN, REJECTIONS_MAX = 3 };
enum { LISTED_PER_REUSE_MS = 2, LISTED_MAX_MS = 10000, SENDER_IDLE_MS = 20000 };
enum { REPORT_BYTES = QUEUE_TEXT_BYTES / 2 };

/* --- one message ------------------------------------------------------------------------------ */

static enum status submit_mail(struct sender *sender, const struct online *o, const char *name,
                               struct mail_message *message, struct fault *fault)
{
	struct sender_settings settings = {
		.account = { .server = o->answer[ANSWER_MAIL_SERVER], .user = o->answer[ANSWER_MAIL_USER],
		             .password = o->answer[ANSWER_MAIL_PASSWORD],
		             .origin = o->answer[ANSWER_ADDRESS] },
		.sendmail = o->answer[ANSWER_SENDMAIL], .dir = &o->dir.work
	};
	char subject[SUBJECT_BYTES];
	struct mail_envelope *e;
	enum status st;

	if (o->hosted != NULL) {
		settings.account.connections = o->hosted->mail.connections;
		settings.account.lock_folder = o->hosted->mail.lock_folder;
		settings.account.return_path = o->hosted->mail.return_path;
		settings.account.oauth = o->hosted->mail.oauth;
	}
	subject_of(subject, o, name);
	message->subject = subject;
	message->from = o->answer[ANSWER_FROM];
	message->organisation = o->answer[ANSWER_ORGANISATION];
	message->unix_s = clock_unix_s();
	zone_enter(o->answer[ANSWER_ZONE]);
	st = scrutineer_envelope_new(&e, o, name, message, fault);
	zone_leave();
	if (st == ST_OK)
		st = sender_give(sender, &settings, e, fault);
	message->subject = NULL;
	mail_envelope_free(e);
	return st;
}

static enum status give_notice(struct sender *sender, const struct online *o, const char *name,
                               const char *to, const char *text, struct fault *fault)
{
	return submit_mail(sender, o, name, &(struct mail_message){ .kind = MAIL_NOTICE, .to = to,
	                                                            .text = text }, fault);
}

enum status outbox_test(const struct online *o, const char *text, struct fault *fault)
{
	struct sender sender = { .pid = 0 };
	struct smtp_result result;
	const enum status st = give_notice(&sender, o, "a-test", o->answer[ANSWER_ORGANISER], text,
	                                   fault);

	if (st != ST_OK)
		return st;
	while (!sender_take(&sender, &result, TEST_POLL_MS))
		continue;
	sender_stop(&sender);
	return smtp_explain(&result, o->answer[ANSWER_ORGANISER], fault);
}

static const char *operator_of(const struct online *o)
{
	return o->hosted != NULL ? o->hosted->operator_address : o->answer[ANSWER_ORGANISER];
}

enum status outbox_alarm(struct online *o, const char *text, struct fault *fault)
{
	outbox_stop(o);
	return give_notice(&o->outbox.sender, o, "a-problem-", operator_of(o), text, fault);
}

void outbox_stop(struct online *o)
{
	sender_stop(&o->outbox.sender);
	o->outbox.entry.name[0] = '\0';
	queue_free(&o->outbox.listed);
}

enum status outbox_tell_organiser(const struct online *o, const char *key, const char *text,
                                  struct fault *fault)
{
	char linked[QUEUE_TEXT_BYTES];

	if (o->hosted != NULL) {
		(void)snprintf(linked, sizeof(linked), "%s\n\n%s\n%s", text,
		               words_in(o->language, "Manage the election here:"), o->hosted->console);
		text = linked;
	}
	return queue_notice(&o->dir, key, o->answer[ANSWER_ORGANISER], text, fault);
}

enum status outbox_tell_operator(const struct online *o, const char *key, const char *text,
                                 struct fault *fault)
{
	return queue_notice(&o->dir, key, operator_of(o), text, fault);
}

/* --- outcomes of delivery attempts ------------------------------------------------------------ */

static bool is_for_non_voter(const struct queue_entry *e)
{
	return strstr(e->name, "member-" PERSONAL_NON_VOTERS_KEY) == e->name;
}

/* True if a failure to deliver is not reported. A notice of an intervention often goes to an
 * address known to be invalid, and a bounced reminder would reveal who has not voted. */
static bool is_optional(const struct queue_entry *e)
{
	return queue_is_intervention(e->name) || is_for_non_voter(e);
}

static bool is_for_member(const struct queue_entry *e)
{
	return e->kind != QUEUE_OFFICIAL || queue_is_intervention(e->name) ||
	       mail_id_is_about_nominations(e);
}

static enum status postpone(const struct online *o, struct queue_entry *e,
                            const struct smtp_result *result, bool is_paused, struct fault *fault)
{
	uint64_t wait = RETRY_FIRST_MIN;
	struct queue_failure failure;
	bool is_final;

	queue_failure_get(&failure, &o->dir, e->name);
	for (unsigned int i = 0; i < failure.tries && wait < RETRY_MAX_MIN; i++)
		wait *= 2;
	failure.tries++;
	failure.retry_at = clock_unix_min() + (wait < RETRY_MAX_MIN ? wait : RETRY_MAX_MIN);
	memcpy(failure.reason, result->reason, sizeof(failure.reason));
	is_final = result->verdict == SMTP_BAD_ADDRESS ||
	           ((result->verdict == SMTP_REJECTED || is_optional(e)) && !is_paused &&
	            failure.tries >= REJECTIONS_MAX);
	if (!is_final || !is_optional(e))
		return queue_failure_put(&o->dir, e, is_final ? QUEUE_REFUSED : QUEUE_LATER, &failure,
		                         fault);
	queue_remove(&o->dir, e);
	return ST_OK;
}

static bool is_unchanged(const struct online *o)
{
	struct queue_message message;
	const bool is_same = queue_read(&message, &o->dir, &o->outbox.entry) &&
	                     mem_is_equal(message.hash, o->outbox.hash, sizeof(message.hash));

	mem_wipe(&message, sizeof(message));
	return is_same;
}

/* The folder of the limits that all hosted elections share. */
static struct dir shared_folder(const struct online *o)
{
	return dir_child(&o->dir.home, o->hosted->throttle_folder);
}

/* Updates the count of consecutive failures, which pauses the queue. Another refusal of a message
 * that has failed before says nothing about the mail account, so it counts only if the message was
 * the trial message during a pause. */
static void count_result(struct throttle *t, const struct queue_entry *e, enum smtp_verdict verdict)
{
	if (verdict == SMTP_UNAVAILABLE && t->sent[0] > 0)
		t->sent[0]--;
	if (verdict == SMTP_ACCEPTED || verdict == SMTP_BAD_ADDRESS)
		t->failures = 0;
	else if (verdict == SMTP_UNAVAILABLE || e->stage == QUEUE_FRESH || throttle_is_paused(t))
		throttle_fail(t);
}

static enum status record(struct online *o, struct throttle *t, const struct smtp_result *result,
                          struct fault *fault)
{
	struct queue_entry *e = &o->outbox.entry;
	const bool was_paused = throttle_is_paused(t), is_accepted = result->verdict == SMTP_ACCEPTED;
	enum status st = ST_OK;

	crash_point("online-mailed");
	count_result(t, e, result->verdict);
	o->needs_backup = o->needs_backup || result->verdict != SMTP_UNAVAILABLE;
	if (!is_accepted && (!is_for_non_voter(e) || result->verdict == SMTP_UNAVAILABLE))
		st = dir_put(&o->dir.work, fault, STATE_LAST_REFUSAL, "%s", result->reason);
	if (st == ST_OK && o->hosted != NULL && throttle_is_paused(t))
		st = dir_put(&o->dir.work, fault, STATE_PAUSED_ACCOUNT, "%llu",
		             (unsigned long long)o->outbox.account_version);
	if (st == ST_OK && o->hosted != NULL && result->verdict == SMTP_UNAVAILABLE) {
		const struct dir shared = shared_folder(o);

		st = throttle_give_back(&shared, fault);
	}
	if (st != ST_OK || !is_unchanged(o))
		return st;
	if (is_accepted && mail_id_is_invitation(e))
		(void)dir_remove(&o->dir.work, FORMAT(DELIVERY_BOUNCED, e->member));
	if (is_accepted) {
		kept_codes_add(o, e);
		queue_remove(&o->dir, e);
	}
	if (e->kind == QUEUE_CODE &&
	    (is_accepted || (o->outbox.was_unseen && !result->may_have_arrived)))
		st = queue_code_set_unseen(&o->dir, e->member, true, fault);
	if (st != ST_OK || is_accepted || result->verdict == SMTP_UNAVAILABLE)
		return st;
	return postpone(o, e, result, was_paused, fault);
}

/* --- sending ---------------------------------------------------------------------------------- */

static struct throttle_limits outbox_limits(const struct online *o)
{
	return (struct throttle_limits){ .per_minute = strtoull(o->answer[ANSWER_PER_MINUTE], NULL, 10),
	                                 .per_hour = strtoull(o->answer[ANSWER_PER_HOUR], NULL, 10),
	                                 .per_day = strtoull(o->answer[ANSWER_PER_DAY], NULL, 10) };
}

/* Starts sending a message. The attempt is recorded on disk first, so that a crash cannot hide
 * it. */
static enum status begin(struct online *o, struct throttle *t, const struct queue_entry *e,
                         struct queue_message *m, struct fault *fault)
{
	struct compose_texts texts;
	struct mail_message message = compose_mail(&texts, m, o, e, is_for_member(e));
	struct smtp_result failure = { .verdict = SMTP_UNAVAILABLE };
	struct fault cause;
	char id[BOUNCE_ID_TEXT];
	enum status st;

	message.id = mail_id_make(id, o, e, m->to);
	o->outbox.entry = *e;
	o->outbox.account_version = o->hosted != NULL ? o->hosted->account_version : 0;
	memcpy(o->outbox.hash, m->hash, sizeof(m->hash));
	o->outbox.was_unseen = e->kind == QUEUE_CODE && queue_code_is_unseen(&o->dir, e->member);
	t->sent[0]++;
	if ((st = throttle_save(t, &o->dir.work, fault)) != ST_OK ||
	    (e->kind == QUEUE_CODE &&
	     (st = queue_code_set_unseen(&o->dir, e->member, false, fault)) != ST_OK) ||
	    submit_mail(&o->outbox.sender, o, e->name, &message, &cause) == ST_OK)
		return st;
	if (cause.st == ST_FORMAT || cause.st == ST_LIMIT)
		failure.verdict = SMTP_BAD_ADDRESS;
	memcpy(failure.reason, cause.what, sizeof(failure.reason));
	return record(o, t, &failure, fault);
}

static enum status finish(struct online *o, struct throttle *t, uint64_t until_ms,
                          struct fault *fault)
{
	const uint64_t now_ms = clock_mono_ms();
	struct smtp_result result;

	if (!o->outbox.sender.is_busy ||
	    !sender_take(&o->outbox.sender, &result, until_ms > now_ms ? until_ms - now_ms : 0) ||
	    o->outbox.entry.name[0] == '\0')
		return ST_OK;
	return record(o, t, &result, fault);
}

static bool invites_to_vote(const struct queue_entry *e)
{
	return mail_id_is_invitation(e) || strncmp(e->name, "member-remind-", 14) == 0 ||
	       strncmp(e->name, "member-extended-", 16) == 0 ||
	       strncmp(e->name, "member-link-", 12) == 0;
}

/* True if a voting link would be useless now, so that none should be mailed. */
static bool are_links_useless(const struct online *o)
{
	return o->are_keys_lost ||
	       (o->hosted != NULL && !o->is_test && dir_has(&o->hosted->folder, HOSTED_UNREACHED));
}

bool outbox_may_invite(const struct online *o)
{
	const uint64_t opened = facts_since(&o->dir.work, FACT_OPENED), closes = online_closes(o);
	const uint64_t tenth = closes > opened ? (closes - opened) / 10 : HOUR_MIN;

	return online_phase(o) == ONLINE_OPEN && opened != 0 &&
	       (!backup_delays_codes(o) ||
	        clock_unix_min() >= opened + (tenth < HOUR_MIN ? tenth : HOUR_MIN));
}

/* Returns a message's priority; lower values are sent first. Urgent kinds come first, and untried
 * messages first within a kind. During a pause all untried messages come first, so that the trial
 * message tests the mail account and not a doubtful address. */
static unsigned int rank(const struct queue_entry *e, bool is_paused)
{
	const unsigned int has_failed = e->stage != QUEUE_FRESH;
	const unsigned int kind = e->kind == QUEUE_OFFICIAL && is_for_member(e) ? QUEUE_CODE : e->kind;

	return is_paused ? has_failed * QUEUE_KINDS + kind : kind * 2 + has_failed;
}

static bool is_due(const struct online *o, const struct queue_entry *e, uint64_t now)
{
	struct queue_failure failure;

	if (e->stage != QUEUE_LATER)
		return e->stage == QUEUE_FRESH;
	queue_failure_get(&failure, &o->dir, e->name);
	return now >= failure.retry_at || failure.retry_at > now + RETRY_MAX_MIN;
}

static enum status send_entry(struct online *o, struct throttle *t, const struct queue_entry *e,
                              uint64_t until_ms, struct fault *fault)
{
	const uint64_t per_minute = outbox_limits(o).per_minute;
	struct queue_message message;
	enum status st = ST_OK;

	if (queue_read(&message, &o->dir, e)) {
		o->outbox.sent_ms = clock_mono_ms();
		o->outbox.next_mail_ms += 60000 / (per_minute > 0 ? per_minute : 1);
		st = begin(o, t, e, &message, fault);
	}
	mem_wipe(&message, sizeof(message));
	return st == ST_OK ? finish(o, t, until_ms, fault) : st;
}

/* Identifies a hosted election among those that share the mail account. */
static const char *mailing_name(const struct online *o)
{
	const char *slash = strrchr(o->dir.home.path, '/');

	return slash != NULL ? slash + 1 : o->dir.home.path;
}

/* Do the limits that all hosted elections share allow this election another mail now? */
static bool has_turn(const struct online *o, const struct throttle *own, bool is_for_members)
{
	const struct dir shared = shared_folder(o);
	struct throttle all;

	throttle_load(&all, &shared, own->now);
	return !is_for_members ? throttle_spares_logins(&all, &o->hosted->limits, false) :
	       throttle_is_fair(own, &all, &o->hosted->limits, (struct throttle_demand){
	           o->outbox.listed.count, throttle_backlog(&shared, mailing_name(o)) });
}

/* Counts the message against the limits that all hosted elections share. Returns ST_QUOTA if a
 * limit has been reached. */
static enum status take_shared_turn(const struct online *o, const struct throttle *own,
                                    const struct queue_entry *e, struct fault *fault)
{
	struct dir shared;

	if (o->hosted == NULL)
		return ST_OK;
	shared = shared_folder(o);
	return !has_turn(o, own, is_for_member(e)) ? ST_QUOTA :
	       throttle_take(&shared, &o->hosted->limits, is_for_member(e), fault);
}

bool outbox_is_limited(const struct online *o)
{
	struct throttle own;

	throttle_load(&own, &o->dir.work, clock_unix_min());
	return !has_turn(o, &own, true) && outbox_count_in(&o->dir).fresh > 0;
}

uint64_t outbox_estimate(const struct online *o, uint64_t count)
{
	const struct throttle_limits limits = outbox_limits(o);
	const uint64_t now = clock_unix_min(), opens = answer_time(o, ANSWER_OPENS);
	struct throttle own, all;
	struct dir shared;

	if (o->hosted == NULL)
		return throttle_estimate(&limits, count);
	shared = shared_folder(o);
	throttle_load(&own, &o->dir.work, opens > now ? opens : now);
	throttle_load(&all, &shared, own.now);
	return throttle_forecast(&own, &all, &o->hosted->limits, count,
	                         throttle_backlog(&shared, mailing_name(o)));
}

static enum status note_backlog(const struct online *o, const struct queue *q, struct fault *fault)
{
	const struct dir shared = shared_folder(o);
	uint64_t fresh = 0;

	for (size_t i = 0; i < q->count; i++)
		fresh += q->at[i].stage == QUEUE_FRESH;
	return throttle_note_backlog(&shared, mailing_name(o), fresh, fault);
}

bool outbox_is_held(const struct online *o, const struct bounce_pauses *pauses,
                    const struct queue_entry *e)
{
	struct queue_message message;
	bool is_held;

	if (!mail_id_may_pause(e) || !bounce_pauses_hold_any(pauses))
		return false;
	if (bounce_pauses_hold(pauses, ""))
		return true;
	is_held = queue_read(&message, &o->dir, e) && bounce_pauses_hold(pauses, message.to);
	mem_wipe(&message, sizeof(message));
	return is_held;
}

/* The time that this takes is added to *begun_ms, or held mail could use up every round. */
static bool skip_if_held(const struct online *o, const struct bounce_pauses *pauses,
                         struct queue_entry *e, uint64_t *begun_ms)
{
	const uint64_t before_ms = clock_mono_ms();

	if (!outbox_is_held(o, pauses, e))
		return false;
	e->stage = QUEUE_REFUSED;   /* in memory only */
	*begun_ms += clock_mono_ms() - before_ms;
	return true;
}

/* Sends from o->outbox.listed. A message is tried at most once for each listing. */
static enum status send_due(struct online *o, struct throttle *t, struct fault *fault)
{
	const struct queue *q = &o->outbox.listed;
	const struct throttle_limits limits = outbox_limits(o);
	uint64_t begun_ms = clock_mono_ms();
	const bool is_paused = throttle_is_paused(t);
	const bool may_invite = outbox_may_invite(o) && !are_links_useless(o);
	struct bounce_pauses pauses;
	bool is_all_held;
	enum status st = ST_OK;

	bounce_pauses_read(&pauses, &o->dir.work);
	is_all_held = bounce_pauses_hold(&pauses, "");
	if (o->outbox.next_mail_ms + ROUND_MS < begun_ms)
		o->outbox.next_mail_ms = begun_ms - ROUND_MS;
	for (unsigned int turn = 0; turn < 2 * QUEUE_KINDS; turn++)
		for (size_t i = 0; i < q->count; i++) {
			struct queue_entry *e = &q->at[i];

			if (e->stage == QUEUE_REFUSED || (is_all_held && mail_id_may_pause(e)) ||
			    rank(e, is_paused) != turn || (!may_invite && invites_to_vote(e)))
				continue;
			throttle_advance(t, clock_unix_min());
			if (st != ST_OK || o->outbox.sender.is_busy ||
			    o->outbox.next_mail_ms > clock_mono_ms() ||
			    clock_mono_ms() >= begun_ms + START_WITHIN_MS)
				return st;
			if (!throttle_allows(t, &limits, is_for_member(e)))
				break;
			if (!is_due(o, e, t->now) || skip_if_held(o, &pauses, e, &begun_ms))
				continue;
			if ((st = take_shared_turn(o, t, e, fault)) == ST_QUOTA)
				return ST_OK;
			if (st == ST_OK)
				st = send_entry(o, t, e, begun_ms + ROUND_MS, fault);
			e->stage = QUEUE_REFUSED;   /* in memory only, so this listing skips it */
		}
	return st;
}

/* --- reports ---------------------------------------------------------------------------------- */

/* A member is reported once, and again only if a new code is refused. */
static bool is_unreported(struct queue_failure *failure, const struct online *o,
                          const struct queue_entry *e)
{
	if (e->stage == QUEUE_FRESH || is_optional(e) ||
	    (e->kind == QUEUE_MEMBER && queue_key_time(&o->dir, FORMAT(REPORTED_KEY, e->member)) != 0))
		return false;
	queue_failure_get(failure, &o->dir, e->name);
	return failure->tries > 0 && !failure->is_reported;
}

/* Appends a refused recipient and the reason to the report. Returns false if the report is full. */
static bool list_refusal(char list[static REPORT_BYTES], const struct online *o,
                         const struct members *m, const struct queue_entry *e, const char *reason)
{
	const size_t len = strlen(list);
	char who[MEMBERS_DESCRIPTION_BYTES] = "";
	struct queue_message message;

	if (len + sizeof(who) + FAULT_TEXT_BYTES + 8 > REPORT_BYTES)
		return false;
	if (e->member >= 1 && e->member <= m->count)
		(void)members_describe(who, &m->at[e->member - 1]);
	else if (queue_read(&message, &o->dir, e) &&
	         strcmp(message.to, o->answer[ANSWER_ORGANISER]) != 0)
		(void)snprintf(who, sizeof(who), "%s", message.to);
	mem_wipe(&message, sizeof(message));
	if (who[0] != '\0')
		(void)snprintf(list + len, REPORT_BYTES - len, "%s\n    %s\n", who, reason);
	return true;
}

static enum status queue_report(const struct online *o, const char *list, struct fault *fault)
{
	char text[REPORT_BYTES + ONLINE_TEXT], key[64];
	unsigned long long number = clock_unix_s();
	enum status st;

	do
		(void)snprintf(key, sizeof(key), "refusals-%llu", number++);
	while (queue_key_time(&o->dir, key) != 0);
	(void)snprintf(text, sizeof(text), "%s\n\n%s", online_advice(o, WORDS("The mail server refused "
	               "messages to the addresses below. They will be tried again, unless the server "
	               "said that this is pointless. If a member's address is wrong, run: kalpis "
	               "online resend MEMBER NEW-ADDRESS. To see who is still without a code, run: "
	               "kalpis online members refused"), WORDS("The mail server refused messages to "
	               "the addresses below. They will be tried again, unless the server said that "
	               "this is pointless. You can correct an address in the list of members.")), list);
	st = outbox_tell_organiser(o, key, text, fault);
	return st == ST_OK ? dir_mark(&o->dir.work, fault, STATE_REFUSALS_TOLD) : st;
}

/* Earlier releases collected the recipients in the file `refusals`. */
static enum status write_report(const struct online *o, struct queue *q, struct fault *fault)
{
	char list[REPORT_BYTES];
	struct queue_failure failure;
	struct members m;
	size_t listed = 0;
	enum status st = members_read(&m, &o->dir, fault);

	(void)dir_get(&o->dir.work, list, sizeof(list), STATE_REFUSALS);
	while (st == ST_OK && listed < q->count && (!is_unreported(&failure, o, &q->at[listed]) ||
	       list_refusal(list, o, &m, &q->at[listed], failure.reason)))
		listed++;
	members_free(&m);
	if (st == ST_OK && list[0] != '\0' && (st = queue_report(o, list, fault)) == ST_OK)
		(void)dir_remove(&o->dir.work, STATE_REFUSALS);
	for (size_t i = 0; st == ST_OK && i < listed; i++)
		if (is_unreported(&failure, o, &q->at[i])) {
			failure.is_reported = true;
			st = queue_failure_put(&o->dir, &q->at[i], q->at[i].stage, &failure, fault);
			if (st == ST_OK && q->at[i].member != 0)
				st = queue_key_mark(&o->dir, FORMAT(REPORTED_KEY, q->at[i].member), fault);
		}
	return st;
}

/* Reports refused mail to the organiser once all queued messages have been tried, or every six
 * hours if that takes longer. */
static enum status report_refusals(const struct online *o, struct queue *q, struct fault *fault)
{
	const uint64_t reported = dir_number(&o->dir.work, STATE_REFUSALS_TOLD);
	const uint64_t since = reported != 0 ? reported : facts_since(&o->dir.work, FACT_OPENED);
	const bool is_overdue = since != 0 && clock_unix_min() >= since + RETRY_MAX_MIN;
	struct queue_failure failure;
	bool has_news = facts_is(&o->dir.work, FACT_REFUSALS);

	for (size_t i = 0; i < q->count; i++) {
		const struct queue_entry *e = &q->at[i];

		if ((e->stage == QUEUE_FRESH && !is_overdue) ||
		    (e->stage != QUEUE_REFUSED && strncmp(e->name, "a-refusals", 10) == 0))
			return ST_OK;
		has_news = has_news || is_unreported(&failure, o, e);
	}
	return has_news ? write_report(o, q, fault) : ST_OK;
}

static enum status report_pause(const struct online *o, struct fault *fault)
{
	char reason[FAULT_TEXT_BYTES];

	(void)dir_get(&o->dir.work, reason, sizeof(reason), STATE_LAST_REFUSAL);
	(void)fault_set(fault, ST_AGAIN, "sending mail is paused: %s", reason);
	if (o->hosted == NULL)
		fault_next(fault, "One message is tried from time to time, and sending resumes when it is "
		           "accepted. To correct the account or its limits, run: kalpis online mail");
	else
		fault_next(fault, "One message is tried from time to time, and sending resumes when it is "
		           "accepted. Only the server's operator can correct the mail account.");
	return ST_AGAIN;
}

/* --- the step --------------------------------------------------------------------------------- */

/* Drops reminders once voting is over.  codes.c deals with the codes.  Returns how many messages
 * may still be sent. */
static size_t drop_outdated(const struct online *o, const struct queue *q)
{
	const bool is_over = online_phase(o) > ONLINE_OPEN;
	size_t left = 0;

	for (size_t i = 0; i < q->count; i++)
		if (is_over && q->at[i].kind == QUEUE_MEMBER && invites_to_vote(&q->at[i]))
			queue_remove(&o->dir, &q->at[i]);
		else
			left += q->at[i].stage != QUEUE_REFUSED;
	return left;
}

/* A pause ends as soon as the server's mail account has been changed or repaired. */
static enum status resume_if_repaired(const struct online *o, struct throttle *t,
                                      struct fault *fault)
{
	if (o->hosted == NULL || !throttle_is_paused(t) || o->outbox.sender.is_busy ||
	    dir_number(&o->dir.work, STATE_PAUSED_ACCOUNT) == o->hosted->account_version)
		return ST_OK;
	t->failures = 0;
	return outbox_resume(o, fault);
}

enum status step_send(struct online *o, struct fault *fault)
{
	const bool is_idle = !o->outbox.sender.is_busy;
	struct queue *q = &o->outbox.listed;
	struct throttle t;
	enum status st;

	if (is_idle && clock_mono_ms() >= o->outbox.sent_ms + SENDER_IDLE_MS)
		sender_stop(&o->outbox.sender);
	queue_free(q);
	o->outbox.listed_ms = clock_mono_ms();
	throttle_load(&t, &o->dir.work, clock_unix_min());
	if ((st = finish(o, &t, 0, fault)) != ST_OK ||
	    (st = resume_if_repaired(o, &t, fault)) != ST_OK ||
	    (st = queue_list(q, &o->dir, fault)) != ST_OK ||
	    (o->hosted != NULL && (st = note_backlog(o, q, fault)) != ST_OK) ||
	    (q->count == 0 && is_idle && t.failures == 0))
		return st == ST_OK ? bounce_inbox_check_pause(&o->dir.work, fault) : st;
	if (drop_outdated(o, q) == 0)
		t.failures = 0;
	if (!throttle_is_paused(&t) && !o->outbox.sender.is_busy)
		st = report_refusals(o, q, fault);
	if (st == ST_OK && (st = send_due(o, &t, fault)) == ST_OK)
		st = throttle_save(&t, &o->dir.work, fault);
	if (st != ST_OK)
		return st;
	return throttle_is_paused(&t) ? report_pause(o, fault) :
	                                bounce_inbox_check_pause(&o->dir.work, fault);
}

/* After a failure the caller runs all steps, and step_send then reports it. */
bool outbox_continue(struct online *o)
{
	const uint64_t age_ms = clock_mono_ms() - o->outbox.listed_ms;
	struct throttle t;
	struct fault fault;

	if (age_ms >= o->outbox.listed.count / LISTED_PER_REUSE_MS || age_ms >= LISTED_MAX_MS ||
	    o->problem_since != 0 || facts_is(&o->dir.work, FACT_ORDERED) ||
	    (online_phase(o) == ONLINE_OPEN &&
	     (!outbox_may_invite(o) || clock_unix_min() >= online_closes(o))))
		return false;
	throttle_load(&t, &o->dir.work, clock_unix_min());
	return finish(o, &t, 0, &fault) == ST_OK && send_due(o, &t, &fault) == ST_OK &&
	       throttle_save(&t, &o->dir.work, &fault) == ST_OK && !throttle_is_paused(&t);
}

enum status outbox_resume(const struct online *o, struct fault *fault)
{
	struct throttle t;
	enum status st;

	throttle_load(&t, &o->dir.work, clock_unix_min());
	t.failures = 0;
	st = throttle_save(&t, &o->dir.work, fault);
	return st == ST_OK ? queue_retry_all(&o->dir, fault) : st;
}

static void count_entry(const struct queue_entry *e, void *context)
{
	struct outbox_count *count = context;

	++*(e->stage == QUEUE_FRESH ? &count->fresh : &count->refused);
}

struct outbox_count outbox_count_in(const struct election_dir *dir)
{
	struct outbox_count count = { 0 };
	struct throttle t;

	throttle_load(&t, &dir->work, clock_unix_min());
	if (queue_scan(dir, count_entry, &count, NULL) != ST_OK || !throttle_is_paused(&t))
		return count;
	return (struct outbox_count){ .refused = count.fresh + count.refused };
}
