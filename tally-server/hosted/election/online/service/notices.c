/*
 * notices.c: an online election's automatic mails (invitations, reminders and the result), the
 * publication of the result, and the deletion of personal data.
 */
#include "tally-server/hosted/election/online/service/notices.h"

#include "common/audit/result.h"
#include "common/base/clock.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/election/conductor/embargo.h"
#include "tally-server/hosted/election/conductor/objection.h"
#include "tally-server/hosted/election/online/joint/partners.h"
#include "tally-server/hosted/election/online/service/amendments.h"
#include "tally-server/hosted/election/online/service/api_result.h"
#include "tally-server/hosted/election/online/service/personal.h"
#include "tally-server/hosted/election/online/service/service.h"
#include "tally-server/hosted/election/online/service/statements.h"
#include "tally-server/hosted/election/pictures/election_pictures.h"
#include "tally-server/hosted/election/state/delivery.h"

#include <string.h>

/* A trustee is mailed about a task only after MAIL_AFTER_MIN, because one who has the trustee
 * page open acts sooner. */
enum { MAIL_AFTER_MIN = 10, TELL_ORGANISER_DAYS = 3 };
enum { TURN_TEXT = 2 * ONLINE_TEXT };
enum { KEEP_MIN = ONLINE_KEEP_DAYS * DAY_MIN, NOTICE_MIN = ONLINE_NOTICE_DAYS * DAY_MIN };

/* --- trustees --------------------------------------------------------------------------------- */

enum status notices_invite(const struct online *o, unsigned int trustee, const char *key,
                           struct fault *fault)
{
	char link[ONLINE_TEXT], text[2 * ONLINE_TEXT], name[TALK_LINE], to[MAIL_ADDRESS_BYTES];

	if (!answer_trustee(o, trustee, name, to) || !invitation_link(link, o, trustee))
		return ST_OK;
	if (strncmp(key, "turn-", 5) == 0) {
		(void)snprintf(text, sizeof(text), words_in(o->language, "The organiser asks you to open "
		               "your page again, in the same way as before. It shows what there is to do, "
		               "such as counting the votes.\n\n%s\n\nNever send anybody your key file or "
		               "your words."), link);
		return queue_notice(&o->dir, key, to, text, fault);
	}
	(void)snprintf(text, sizeof(text), words_in(o->language, "%s asks you to be one of %u "
	               "trustees of this election. Any %u of you can count the votes. Please begin "
	               "today, and bookmark this page:\n\n%s\n\nCheck with the organiser that the "
	               "address is right. Whoever runs that website could forge the page, steal the "
	               "trustees' keys and read each vote. For more safety, get the file trustee.html "
	               "from the Kalpis project, not from the organiser. Open that file, and paste the "
	               "link into it instead of clicking the link."),
	               o->answer[ANSWER_ORGANISER], online_trustees(o), online_threshold(o), link);
	return queue_notice(&o->dir, key, to, text, fault);
}

/* Returns true if trustee i should not be mailed yet. With a threshold of 2, opening the polls
 * needs only one signature besides that of the last trustee to confirm the key ceremony. The
 * trustee who dealt shares last could confirm in the same visit, and so has made one visit fewer;
 * that trustee is asked first. */
static bool is_mail_deferred(const struct online *o, unsigned int i, uint64_t since)
{
	const unsigned int dealer = (unsigned int)dir_number(&o->dir.work, STATE_LAST_DEALER);
	const uint64_t now = clock_unix_min(), opens = answer_time(o, ANSWER_OPENS);

	return online_phase(o) == ONLINE_ENROLMENT && online_threshold(o) == 2 && dealer != 0 &&
	       dealer != i + 1 && online_task(o, dealer - 1) == TASK_APPROVE &&
	       now < since + DAY_MIN && (opens == 0 || now + DAY_MIN < opens);
}

static enum status note_last_dealer(const struct online *o, unsigned int i, struct fault *fault)
{
	struct due due;

	if (online_phase(o) != ONLINE_CEREMONY)
		return ST_OK;
	due_of(&due, o->conductor.chain.election);
	return due.act != DUE_DEAL || due.need != 1 ? ST_OK :
	       dir_put(&o->dir.work, fault, STATE_LAST_DEALER, "%u", i + 1);
}

/* Returns advice for the organiser about a trustee who does not respond. It is a printf format that
 * may take the threshold as %u. */
static const char *advice_on_silence(const struct online *o)
{
	if (!facts_is(&o->dir.work, FACT_OPENED))
		return online_advice(
			o,
			WORDS("Voting cannot open before all trustees are ready. If one "
		          "cannot take part, run kalpis online cancel, and hold a new election."),
			WORDS("Voting cannot "
		          "open before all trustees are ready. In the console, you can replace "
		          "one who has not made a key. Otherwise, cancel this election and "
		          "start a copy of it."));
	return words_in(o->language, "Any %u trustees are enough.");
}

/* Writes the mail that tells a trustee what is asked, so that they know without opening the trustee
 * page. */
static void describe_turn(char out[static TURN_TEXT], const struct online *o, unsigned int trustee)
{
	const enum task task = online_task(o, trustee);
	const char *step = task == TASK_APPROVE ? proposal_pending(&o->conductor) : NULL;
	const char *l = o->language, *request = "";
	char reason[TALK_LINE], cancellation[2 * TALK_LINE], link[ONLINE_TEXT] = "";

	if (step == NULL || strcmp(step, "mixers") == 0) {
		request = step == NULL && task != TASK_DECRYPT ? "" :
		          words_in(l, "Voting has closed. Please count the votes.");
	} else if (strcmp(step, "cancel") == 0 &&
	           dir_get(&o->dir.work, reason, sizeof(reason), STATE_CANCEL_REASON)) {
		(void)snprintf(cancellation, sizeof(cancellation), words_in(l, "The organiser asks you to "
		               "cancel the election. The reason given is: %s"), reason);
		request = cancellation;
	} else if (strcmp(step, "extend") == 0) {
		request = words_in(l, "The organiser asks you to extend the voting period.");
	} else if (strcmp(step, "notice") == 0) {
		request = amendments_next_kind(&o->dir) == AMENDMENT_CORRECTION ?
		          words_in(l, "The organiser asks you to confirm a correction.") :
		          words_in(l, "The organiser asks you to confirm a candidate's withdrawal.");
	} else if (strcmp(step, "decision") == 0) {
		request = amendments_next_kind(&o->dir) != AMENDMENT_PLAIN ?
		          words_in(l, "The organiser asks you to confirm that a candidate declines a "
		                      "seat.") :
		          words_in(l, "The organiser asks you to confirm how a tie was settled.");
	}
	(void)invitation_link(link, o, trustee);
	(void)snprintf(out, TURN_TEXT, "%s\n\n%s\n\n%s", request[0] != '\0' ? request :
	               words_in(l, "It is your turn as a trustee."), link,
	               words_in(l, "If you used a bookmark or the file trustee.html before, open that "
	                        "again instead. Never send anybody your key file or your words."));
}

static enum status mail_trustee(const struct online *o, unsigned int i, struct fault *fault)
{
	const enum task task = online_task(o, i);
	const uint64_t opens = answer_time(o, ANSWER_OPENS);
	const char *file = FORMAT(STATE_AWAITED, i + 1);
	char name[TALK_LINE], to[MAIL_ADDRESS_BYTES], text[TURN_TEXT], advice[TALK_LINE];
	unsigned long long since, days;
	struct objection objection;
	enum status st;

	(void)answer_trustee(o, i, name, to);
	if (!online_awaits(o, i)) {
		(void)dir_remove(&o->dir.work, file);
		return ST_OK;
	}
	if ((st = notices_invite(o, i, FORMAT("invitation-%u", i + 1), fault)) != ST_OK ||
	    (st = note_last_dealer(o, i, fault)) != ST_OK || !dir_has(&o->dir.work, file))
		return st == ST_OK ? dir_mark(&o->dir.work, fault, file) : st;
	since = dir_number(&o->dir.work, file);
	if (clock_unix_min() < since + (task == TASK_CARD ? DAY_MIN : MAIL_AFTER_MIN) ||
	    is_mail_deferred(o, i, since))
		return ST_OK;
	days = (clock_unix_min() - since) / DAY_MIN;
	describe_turn(text, o, i);
	if (!objection_find(&objection, &o->dir, i))
		st = queue_notice(&o->dir, FORMAT("turn-%s%u-%llu-%llu", task == TASK_DECRYPT ? "count-" :
		                                  "", i + 1, since, days), to, text, fault);
	if (st != ST_OK || (days < TELL_ORGANISER_DAYS && (facts_is(&o->dir.work, FACT_OPENED) ||
	                                                   opens == 0 || clock_unix_min() < opens)))
		return st;
	(void)snprintf(advice, sizeof(advice), advice_on_silence(o), online_threshold(o));
	(void)snprintf(text, sizeof(text), words_in(o->language, "The election is waiting for %s (%s). "
	               "Please get in touch. %s"), name, to, advice);
	return outbox_tell_organiser(o,
	                             FORMAT("late-%u-%llu-%llu", i + 1, since,
	                                    days / TELL_ORGANISER_DAYS),
	                             text, fault);
}

enum status step_mail_trustees(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	if (!online_has_people(o))
		return ST_OK;
	if (o->conductor.chain.election == NULL && dir_has(&o->dir.work, LAYOUT_GENESIS))
		return ST_OK;   /* the tasks are not known until the nodes answer */
	for (unsigned int i = 0; st == ST_OK && i < online_trustees(o); i++)
		st = mail_trustee(o, i, fault);
	return st;
}

/* --- members ---------------------------------------------------------------------------------- */

enum status notices_tell_members(const struct online *o, const char *key, const char *text,
                                 struct fault *fault)
{
	char help[2 * TALK_LINE], all[QUEUE_TEXT_BYTES];
	struct delivery d;
	enum status st;

	if (queue_key_time(&o->dir, key) != 0)
		return ST_OK;
	(void)snprintf(help, sizeof(help), words_in(o->language, "Help: %s"),
	               o->answer[ANSWER_ORGANISER]);
	(void)snprintf(all, sizeof(all), "%s\n\n%s", text, help);
	st = delivery_read(&d, &o->dir, fault);
	queue_begin_mailing();
	for (size_t i = 0; st == ST_OK && i < d.members.count; i++)
		if (d.members.at[i].address[0] != '\0' && !delivery_ends(&d, i))
			st = queue_for_member(&o->dir, key, i + 1, d.members.at[i].address, all, fault);
	st = queue_end_mailing(&o->dir, st, fault);
	delivery_free(&d);
	return st == ST_OK ? queue_key_mark(&o->dir, key, fault) : st;
}

/* Mails members a sentence with a time in it, once for each time. */
static enum status announce_time(const struct online *o, const char *key, unsigned long long time,
                                 const char *format, struct fault *fault)
{
	char when[WORDS_MOMENT], text[ONLINE_TEXT];

	online_time_in_words(when, o, time);
	(void)snprintf(text, sizeof(text), words_in(o->language, format), when);
	return notices_tell_members(o, FORMAT("%s-%llu", key, time), text, fault);
}

static enum status announce_new_dates(const struct online *o, const struct facts *s,
                                      struct fault *fault)
{
	const struct manifest *m = o->conductor.chain.manifest;
	enum status st = ST_OK;

	if (s->is_postponed)
		st = announce_time(o, "postponed", facts_count_time(s), WORDS("Because of an extension, "
		                   "the result comes later than announced. The votes are counted after %s, "
		                   "and the result is then published at once."), fault);
	if (st != ST_OK || s->closes <= clock_unix_min() ||
	    s->closes == (manifest_has_paper(m) ? m->day.members_close : m->day.closes))
		return st;
	return announce_time(o, "extended", s->closes, WORDS("The voting period was extended. Voting "
	                     "now closes on %s. Your voting code stays the same, and a vote that you "
	                     "have already cast still counts."), fault);
}

enum status step_remind(struct online *o, struct fault *fault)
{
	const struct facts s = online_facts(o);
	const unsigned long long now = clock_unix_min(), closes = s.closes;
	const unsigned long long opened = facts_since(&o->dir.work, FACT_OPENED);
	const unsigned long long asked = dir_number(&o->dir.work, STATE_REMIND);
	char key[64], message[ONLINE_MESSAGE_BYTES + 1];
	uint64_t times[2];
	size_t count;
	enum status st;

	if (online_phase(o) > ONLINE_OPEN)
		dir_empty(&o->dir.work, STATE_REMINDER_CODES);
	if (online_phase(o) != ONLINE_OPEN || opened == 0)
		return ST_OK;
	if ((st = announce_new_dates(o, &s, fault)) != ST_OK || closes <= now)
		return st;
	(void)snprintf(key, sizeof(key), "%s%llu", dir_number(&o->dir.work, PERSONAL_NON_VOTERS) != 0 ?
	               PERSONAL_NON_VOTERS_KEY : "remind-", asked);
	if (asked != 0 && queue_key_time(&o->dir, key) == 0) {
		(void)dir_get(&o->dir.work, message, sizeof(message), STATE_REMIND_MESSAGE);
		return personal_remind(o, key, message, fault);
	}
	count = schedule_reminders(times, o->answer[ANSWER_ZONE], opened, closes);
	if (count == 0 || now < times[0])
		return ST_OK;
	(void)snprintf(key, sizeof(key), "%s%s", dir_number(&o->dir.work, STATE_REMIND_SOME) != 0 ?
	               PERSONAL_NON_VOTERS_KEY : "remind-",
	               now < times[count - 1] ? "half-time" : FORMAT("last-day-%llu", closes));
	return personal_remind(o, key, "", fault);
}

/* --- the result ------------------------------------------------------------------------------- */

static bool has_tie(const struct result *r)
{
	uint16_t tied[LIMIT_OPTIONS];

	for (const struct result_contest *c = r->contests; c < r->contests + r->contests_len; c++)
		if (c->state != RESULT_WITHHELD && result_with_status(c, RESULT_TIED, tied) > 0)
			return true;
	return false;
}

static enum status note_tie(const struct online *o, struct fault *fault)
{
	struct result *r;
	enum status st = result_new(&r, o->conductor.chain.election, false);

	if (st != ST_OK)
		return fault_set(fault, st, "not enough memory");
	if (has_tie(r))
		st = dir_put(&o->dir.work, fault, STATE_TIED, "%s", "");
	else
		(void)dir_remove(&o->dir.work, STATE_TIED);
	result_free(r);
	return st;
}

static enum status run_publish(const struct online *o, const struct stated *stated,
                               bool has_documents, struct fault *fault)
{
	const char *page = o->answer[ANSWER_PAGE];
	const struct path logo = dir_path(&o->dir.home, STATE_LOGO);
	const struct dir site = embargo_until(&o->dir) != 0 ? embargo_folder(&o->dir) : o->dir.result;
	char list[STATED_TEXT], colour[sizeof("--colour=#rrggbb")];
	const char *argv[20] = { "voter-observer", "publish", "--replace", "--stated",
	                         stated_format(list, stated), "--fingerprint", o->conductor.fingerprint,
	                         restores_attach(o), site.path };
	const char **next = argv;
	struct brand brand;
	enum status st;

	while (*next != NULL)
		next++;
	if (!has_documents)
		*next++ = "--no-documents";
	if (!online_has_partners(o))
		*next++ = "--one-operator";
	if (!online_has_partners(o) && page[0] != '\0') {
		*next++ = "--trustee-page";
		*next++ = page;
	}
	if (file_is_there(logo.text)) {
		*next++ = "--logo";
		*next++ = logo.text;
	}
	if (election_pictures_brand(&brand, &o->dir.work) != NULL && brand.has_colour) {
		(void)snprintf(colour, sizeof(colour), "--colour=#%06x", brand.colour & 0xffffff);
		*next = colour;
	}
	zone_enter(o->answer[ANSWER_ZONE]);   /* for the date on the page */
	st = program_run(&o->dir.work, argv, fault);
	zone_leave();
	return st;
}

/* Publishes the result even if the report or the pictures cannot be made. They are left out only if
 * they fail again after the rest has succeeded, which rules out a cause such as a full disk. */
static enum status write_site(const struct online *o, const struct stated *stated,
                              struct fault *fault)
{
	enum status st = ST_OK;

	for (int attempt = 0; st == ST_OK && attempt < 2; attempt++) {
		if (run_publish(o, stated, true, fault) == ST_OK)
			return ST_OK;
		st = run_publish(o, stated, false, fault);
	}
	if (st != ST_OK || o->own != 0)
		return st;
	return outbox_tell_organiser(o, "no-report", words_in(o->language, "The printable report could "
	                             "not be made. The result is not affected. You can print the "
	                             "result page from your browser instead."), fault);
}

static enum status publish_result(const struct online *o, char link[static ONLINE_TEXT],
                                  struct fault *fault)
{
	struct stated stated;
	enum status st;

	(void)snprintf(link, ONLINE_TEXT, "%s/result/", o->answer[ANSWER_ADDRESS]);
	/* Lots that are entered together are published together. */
	if (facts_is(&o->dir.work, FACT_RESULT_CURRENT) || amendments_expect_lot(o))
		return ST_OK;
	stated = statements_collect(o);
	st = write_site(o, &stated, fault);
	if (st == ST_OK)
		st = note_tie(o, fault);
	if (st == ST_OK && o->hosted != NULL)
		st = api_result_save(&o->dir, o->conductor.chain.election, &stated, fault);
	return st == ST_OK ? dir_mark(&o->dir.work, fault, STATE_RESULT_CURRENT) : st;
}

static void append(char *text, size_t size, const char *paragraph)
{
	const size_t len = strlen(text);

	(void)snprintf(text + len, size - len, "\n\n%s", paragraph);
}

/* Appends what the organiser has to do about the result. */
static void advise_on_result(char *text, size_t size, const struct online *o)
{
	bool is_withheld = false;
	struct result *r;

	if (online_phase(o) != ONLINE_FINAL ||
	    result_new(&r, o->conductor.chain.election, false) != ST_OK)
		return;
	for (const struct result_contest *c = r->contests; c < r->contests + r->contests_len; c++)
		is_withheld = is_withheld || c->state == RESULT_WITHHELD;
	result_free(r);
	if (is_withheld)
		append(text, size, words_in(o->language, "Too few members voted, so a result is withheld "
		                            "to keep their votes secret."));
	if (facts_is(&o->dir.work, FACT_TIED))
		append(text, size, online_advice(o, WORDS("There is a tie. Settle it as your bylaws say. "
		       "To record the winner and tell the members, run within 30 days: kalpis online lot "
		       "NAME"), WORDS("There is a tie. Settle it as your bylaws say, and record the winner "
		       "within 30 days. The members are then told.")));
	if (statements_collect(o).count[STATED_UNREACHED] > 0)
		append(text, size, online_advice(o, WORDS("Some members never got a code. To list them, "
		       "run: kalpis online members unsent"), WORDS("Some members never got a code. The "
		       "list of members shows who they are.")));
}

/* Mails the text to the trustees, except those who already get it as members. */
static enum status tell_trustees(const struct online *o, const char *key, const char *text,
                                 struct fault *fault)
{
	char name[TALK_LINE], to[MAIL_ADDRESS_BYTES];
	struct members m;
	enum status st = members_read(&m, &o->dir, fault);

	for (unsigned int i = 0; st == ST_OK && i < online_trustees(o); i++)
		if (answer_trustee(o, i, name, to) &&
		    (!facts_is(&o->dir.work, FACT_OPENED) || members_find(&m, to) == m.count))
			st = queue_notice(&o->dir, FORMAT("%s-%u", key, i + 1), to, text, fault);
	members_free(&m);
	return st;
}

static void describe_end(char *text, size_t size, const struct online *o, const char *link)
{
	char reason[TALK_LINE], sentence[2 * TALK_LINE];

	if (online_phase(o) == ONLINE_FINAL) {
		personal_describe_result(text, o);
		return;
	}
	(void)snprintf(text, size, "%s",
	               words_in(o->language, "This election was cancelled. No votes will be counted."));
	if (online_phase(o) == ONLINE_CANCELLED &&
	    dir_get(&o->dir.work, reason, sizeof(reason), STATE_CANCEL_REASON)) {
		(void)snprintf(sentence, sizeof(sentence),
		               words_in(o->language, "The organiser's reason is: %s"), reason);
		append(text, size, sentence);
	}
	append(text, size, link);
}

static enum status tell_of_held_result(const struct online *o, struct fault *fault)
{
	const uint64_t latest = online_facts(o).announce_by;
	char when[WORDS_MOMENT], text[ONLINE_TEXT];

	if (latest == 0)   /* the time has just come */
		return ST_OK;
	online_time_in_words(when, o, latest);
	(void)snprintf(text, sizeof(text), words_in(o->language, "The votes have been counted. Members "
	               "cannot see the result yet. Log in to read it and to announce it. If you do "
	               "nothing, it is published on %s."), when);
	return outbox_tell_organiser(o, "held", text, fault);
}

/* A cancellation that trustees signed is published like a result, so that it can be verified. */
enum status step_result(struct online *o, struct fault *fault)
{
	const enum online_phase phase = online_phase(o);
	const char *key = phase == ONLINE_FINAL ? "over" : "cancelled-official";
	const uint64_t until = embargo_until(&o->dir);
	char link[ONLINE_TEXT] = "", own[ONLINE_TEXT] = "", text[PERSONAL_RESULT_BYTES];
	enum status st = ST_OK;

	if (phase < ONLINE_FINAL)
		return ST_OK;
	if (until != 0 && (phase != ONLINE_FINAL || clock_unix_min() >= until) &&
	    (st = embargo_lift(&o->dir, fault)) != ST_OK)
		return st;
	if (phase != ONLINE_FAILED && !facts_is(&o->dir.work, FACT_ABANDONED))
		st = publish_result(o, link, fault);
	if (st != ST_OK || facts_is(&o->dir.work, FACT_OVER))
		return st;
	if (embargo_until(&o->dir) != 0)
		return tell_of_held_result(o, fault);
	if (o->own != 0)
		return partners_finish(o, link, fault);
	describe_end(text, sizeof(text), o, link);
	if (facts_is(&o->dir.work, FACT_OPENED))
		st = phase == ONLINE_FINAL ? personal_tell_result(o, own, text, fault) :
		                             notices_tell_members(o, "cancelled", text, fault);
	if (st == ST_OK)
		st = tell_trustees(o, key, text, fault);
	if (own[0] != '\0')
		append(text, sizeof(text), own);
	advise_on_result(text, sizeof(text), o);
	if (st == ST_OK)
		st = outbox_tell_organiser(o, key, text, fault);
	return st == ST_OK ? dir_mark(&o->dir.work, fault, STATE_OVER) : st;
}

/* --- deletion --------------------------------------------------------------------------------- */

/* Erases the remote backup. If that fails, the organiser is told and the deletion continues in the
 * next round, so that an unreachable backup server cannot block it. */
static enum status erase_backup(const struct online *o, struct fault *fault)
{
	char text[ONLINE_TEXT];
	struct fault failure;

	if (backup_erase(o, &failure) == ST_OK || queue_key_time(&o->dir, "backup-stays") != 0)
		return dir_mark(&o->dir.work, fault, STATE_DELETING);
	(void)snprintf(text, sizeof(text), words_in(o->language, "The backup could not be deleted. "
	               "Please delete the file kalpis-backup in %s yourself, or destroy the recovery "
	               "key."), o->answer[ANSWER_BACKUP]);
	return outbox_tell_organiser(o, "backup-stays", text, fault);
}

enum status delete_personal_data(struct online *o, struct fault *fault)
{
	enum status st = facts_is(&o->dir.work, FACT_DELETING) ? ST_OK : erase_backup(o, fault);

	if (st != ST_OK || !facts_is(&o->dir.work, FACT_DELETING))
		return st;
	online_stop_nodes(o);
	outbox_stop(o);
	if (o->hosted != NULL || o->answer[ANSWER_PORT][0] != '\0')
		st = web_configure(o, fault);
	return st == ST_OK ? files_erase(&o->dir.home, fault) : st;
}

/* Returns true if the deletion must be postponed: by up to a day while unsent mail is queued, and
 * by up to the trustees' approval period while the settlement of a tie is pending. */
static bool must_wait(const struct online *o, uint64_t due)
{
	return (clock_unix_min() < due + DAY_MIN && outbox_count_in(&o->dir).fresh > 0) ||
	       (clock_unix_min() < due + PROPOSE_REQUEST_MIN && amendments_are_pending(&o->dir));
}

/* Unless the organiser asked for the deletion, it comes at least a week after the mail that
 * announces it. */
uint64_t notices_deletion_time(const struct online *o)
{
	const uint64_t over = facts_since(&o->dir.work, FACT_OVER);
	const uint64_t held = o->own != 0 ? partners_held_until(o) :
	                                    dir_number(&o->dir.work, STATE_RUN_OFF_HOLD);
	const uint64_t kept = over + KEEP_MIN > held ? over + KEEP_MIN : held;
	const uint64_t noticed = queue_key_time(&o->dir, "deletion") + NOTICE_MIN;
	const uint64_t ordered = dir_number(&o->dir.work, STATE_DELETE_NOW);

	if (over == 0 || (ordered == 0 && held == ONLINE_HELD))
		return 0;
	return ordered != 0 ? ordered : noticed > kept ? noticed : kept;
}

enum status step_delete(struct online *o, struct fault *fault)
{
	const uint64_t due = notices_deletion_time(o), now = clock_unix_min();

	if (due == 0)
		return ST_OK;
	if (o->own != 0)   /* a partner has no personal data, so it announces nothing */
		return now < due ? ST_OK : delete_personal_data(o, fault);
	if (facts_is(&o->dir.work, FACT_DELETE_NOW) ||
	    (queue_key_time(&o->dir, "deletion") != 0 && now >= due))
		return must_wait(o, due) ? ST_OK : delete_personal_data(o, fault);
	if (now + NOTICE_MIN + (o->hosted != NULL ? DAY_MIN : 0) < due)   /* hosted: daily runs */
		return ST_OK;
	return outbox_tell_organiser(o, "deletion", words_in(o->language, "In one week the list of "
	                             "members, the server's keys and the backup will be deleted. The "
	                             "result stays online. Delete your own copies of the list, too."),
	                             fault);
}
