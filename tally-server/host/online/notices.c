/*
 * notices.c: what the service tells trustees, members and the organiser, and what it does after the
 * count: see online.h.
 */
#include "tally-server/host/online/notices.h"

#include "common/audit/result.h"
#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/words/words.h"
#include "tally-server/host/online/members.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* A trustee whose page is open acts within this time, and gets no mail. */
enum { SUMMON_AFTER_MIN = 10, TELL_ORGANISER_DAYS = 3 };
enum { REMIND_FROM_MIN = 2 * DAY_MIN };   /* shorter elections get no reminder by themselves */
enum { KEEP_MIN = ONLINE_KEEP_DAYS * DAY_MIN, NOTICE_MIN = ONLINE_NOTICE_DAYS * DAY_MIN };

static enum status invite(const struct online *o, unsigned int i, const char *to,
                          struct fault *fault)
{
	char link[ONLINE_TEXT], text[2 * ONLINE_TEXT];

	if (!invitation_link(link, o, i))
		return ST_OK;
	(void)snprintf(text, sizeof(text), words_in(o->language, "%s asks you to be one of three "
	               "trustees of this election. Any two of you can count the votes. Please begin "
	               "today, and bookmark this page:\n\n%s\n\nCheck with the organiser that the "
	               "address is right. Whoever runs that website could forge the page, steal the "
	               "trustees' keys and read each vote. For more safety, get the file trustee.html "
	               "from the Kalpis project, not from the organiser. Open that file, and paste the "
	               "link into it instead of clicking the link."),
	               o->answer[ANSWER_ORGANISER], link);
	return outbox_notice(host_name("invitation-%u", i + 1), to, text, fault);
}

/* `open` needs one signature besides that of the last trustee to confirm.  The last dealer has
 * saved a visit by confirming at once, and is therefore asked first. */
static bool is_spared(const struct online *o, unsigned int i, uint64_t since)
{
	const unsigned int dealer = (unsigned int)store_number("last-dealer");
	const uint64_t now = clock_unix_min(), opens = answer_time(o, ANSWER_OPENS);

	return online_phase(o) == ONLINE_ENROLMENT && dealer != 0 && dealer != i + 1 &&
	       online_task(o, dealer - 1) == TASK_APPROVE && now < since + DAY_MIN &&
	       (opens == 0 || now + DAY_MIN < opens);
}

static enum status note_last_dealer(const struct online *o, unsigned int i, struct fault *fault)
{
	struct due due;

	if (online_phase(o) != ONLINE_CEREMONY)
		return ST_OK;
	due_of(&due, o->chain.election);
	return due.act == DUE_DEAL && due.need == 1 ? store_put(fault, "last-dealer", "%u", i + 1) :
	                                              ST_OK;
}

static const char *advice_on_silence(const struct online *o)
{
	if (!file_is_there("opened"))
		return words_in(o->language, "Voting cannot open before all three trustees are ready. To "
		                "replace a trustee, run kalpis online cancel, then kalpis online delete, "
		                "and set the election up again.");
	return words_in(o->language, "Any two trustees are enough.");
}

static enum status summon(const struct online *o, unsigned int i, struct fault *fault)
{
	const enum task task = online_task(o, i);
	const uint64_t opens = answer_time(o, ANSWER_OPENS);
	char name[TALK_LINE], to[MAIL_ADDRESS_BYTES], file[32], text[ONLINE_TEXT];
	unsigned long long since, days;
	enum status st;

	(void)answer_trustee(o, i, name, to);
	(void)snprintf(file, sizeof(file), "awaited-%u", i + 1);
	if (task == TASK_WAIT || task == TASK_DONE) {
		(void)unlink(file);
		return ST_OK;
	}
	if ((st = invite(o, i, to, fault)) != ST_OK || (st = note_last_dealer(o, i, fault)) != ST_OK ||
	    !file_is_there(file))
		return st == ST_OK ? store_mark(fault, file) : st;
	since = store_number(file);
	if (clock_unix_min() < since + (task == TASK_CARD ? DAY_MIN : SUMMON_AFTER_MIN) ||
	    is_spared(o, i, since))
		return ST_OK;
	days = (clock_unix_min() - since) / DAY_MIN;
	st = outbox_notice(host_name("turn-%u-%llu-%llu", i + 1, since, days), to,
	                   words_in(o->language, "It is your turn as a trustee. Open the page from "
	                            "your invitation. Never send anybody your key file or your words."),
	                   fault);
	if (st != ST_OK || (days < TELL_ORGANISER_DAYS &&
	                    (file_is_there("opened") || opens == 0 || clock_unix_min() < opens)))
		return st;
	(void)snprintf(text, sizeof(text), words_in(o->language, "The election is waiting for %s (%s). "
	               "Please get in touch. %s"), name, to, advice_on_silence(o));
	return outbox_notice(host_name("late-%u-%llu-%llu", i + 1, since, days / TELL_ORGANISER_DAYS),
	                     o->answer[ANSWER_ORGANISER], text, fault);
}

enum status step_summon(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	if (o->chain.election == NULL && file_is_there("genesis.kalpis"))
		return ST_OK;   /* the tasks are not known until the nodes answer */
	for (unsigned int i = 0; st == ST_OK && i < ONLINE_TRUSTEES; i++)
		st = summon(o, i, fault);
	return st;
}

enum status step_remind(struct online *o, struct fault *fault)
{
	const uint64_t now = clock_unix_min(), opened = store_number("opened");
	const uint64_t closes = online_closes(o), asked = store_number("remind");
	char when[CLOCK_TEXT_BYTES], text[ONLINE_TEXT], key[64];

	if (online_phase(o) != ONLINE_OPEN || opened == 0 || closes <= now)
		return ST_OK;
	if (asked != 0 && !file_is_there(host_name("queued/remind-%llu", (unsigned long long)asked)))
		(void)snprintf(key, sizeof(key), "remind-%llu", (unsigned long long)asked);
	else if (closes - opened < REMIND_FROM_MIN || now < opened + (closes - opened) / 2)
		return ST_OK;
	else if (closes - now > DAY_MIN)
		(void)snprintf(key, sizeof(key), "remind-half-time");
	else
		(void)snprintf(key, sizeof(key), "remind-last-day-%llu", (unsigned long long)closes);
	clock_format_here(when, closes);
	(void)snprintf(text, sizeof(text), words_in(o->language, "Voting closes on %s. If you have not "
	               "voted yet, use the link in the mail with your voting code. This reminder goes "
	               "to all members."), when);
	return outbox_to_members(key, text, fault);
}

static enum status publish_result(const struct online *o, char link[static ONLINE_TEXT],
                                  struct fault *fault)
{
	const char *page = o->answer[ANSWER_PAGE];
	enum status st;

	(void)snprintf(link, ONLINE_TEXT, "%s/result/", o->answer[ANSWER_ADDRESS]);
	if (file_is_there("result-current"))
		return ST_OK;
	st = host_run(fault, NULL, "voter-observer", "publish", "--replace", "--fingerprint",
	              o->fingerprint, "election.kalpis", "../result", "--one-operator",
	              page[0] == '\0' ? NULL : "--trustee-page", page, NULL);
	return st == ST_OK ? store_mark(fault, "result-current") : st;
}

/* What the organiser has to do about the result; "": nothing. */
static const char *advice_on_result(const struct online *o)
{
	uint16_t tied[LIMIT_OPTIONS];
	const char *advice = "";
	struct result *r;

	if (online_phase(o) != ONLINE_FINAL || result_new(&r, o->chain.election, false) != ST_OK)
		return advice;
	for (const struct result_contest *c = r->contests; c < r->contests + r->contests_len; c++)
		if (c->state == RESULT_WITHHELD)
			advice = words_in(o->language, "Too few members voted, so a result is withheld to keep "
			                  "their votes secret.");
		else if (result_with_status(c, RESULT_TIED, tied) > 0)
			advice = words_in(o->language, "There is a tie. Settle it as your bylaws say, and tell "
			                  "the members.");
	result_free(r);
	return advice;
}

/* Except those who get the same text as members. */
static enum status tell_trustees(const struct online *o, const char *text, struct fault *fault)
{
	char name[TALK_LINE], to[MAIL_ADDRESS_BYTES];
	struct members m;
	enum status st = members_load(&m, fault);

	for (unsigned int i = 0; st == ST_OK && i < ONLINE_TRUSTEES; i++)
		if (answer_trustee(o, i, name, to) &&
		    (!file_is_there("opened") || members_find(&m, to) == m.count))
			st = outbox_notice(host_name("over-%u", i + 1), to, text, fault);
	members_free(&m);
	return st;
}

/* A cancellation that trustees signed is published like a result, so that it can be verified. */
enum status step_result(struct online *o, struct fault *fault)
{
	const enum online_phase phase = online_phase(o);
	char link[ONLINE_TEXT] = "", text[2 * ONLINE_TEXT];
	enum status st = ST_OK;

	if (phase < ONLINE_FINAL)
		return ST_OK;
	if (phase != ONLINE_FAILED && !file_is_there("abandoned"))
		st = publish_result(o, link, fault);
	if (st != ST_OK || file_is_there("over"))
		return st;
	if (phase == ONLINE_FINAL)
		(void)snprintf(text, sizeof(text), words_in(o->language, "The votes have been counted. You "
		               "can see and check the result here:\n\n%s"), link);
	else
		(void)snprintf(text, sizeof(text), "%s\n\n%s", words_in(o->language, "This election was "
		               "cancelled. No votes will be counted."), link);
	if (file_is_there("opened"))
		st = outbox_to_members("result", text, fault);
	if (st == ST_OK)
		st = tell_trustees(o, text, fault);
	(void)snprintf(text + strlen(text), sizeof(text) - strlen(text), "\n\n%s", advice_on_result(o));
	if (st == ST_OK)
		st = outbox_notice("over", o->answer[ANSWER_ORGANISER], text, fault);
	return st == ST_OK ? store_mark(fault, "over") : st;
}

/* `restored` has the time of the backup, in minutes. */
enum status step_restored(struct online *o, struct fault *fault)
{
	const unsigned long long made = store_number("restored");
	char when[CLOCK_TEXT_BYTES], text[ONLINE_TEXT], key[64];
	enum status st = ST_OK;

	if (made == 0 || (o->chain.election == NULL && file_is_there("genesis.kalpis")))
		return ST_OK;
	clock_format_here(when, made);
	(void)snprintf(key, sizeof(key), "restored-%llu", made);
	(void)snprintf(text, sizeof(text), words_in(o->language, "The election server was restored "
	               "from a backup made on %s. Votes cast after that time may be lost. Open your "
	               "voting link again: it shows whether your vote is recorded."), when);
	if (file_is_there("opened") && online_phase(o) < ONLINE_FINAL) {
		if (!file_is_there(host_name("%s.tx", key)))
			st = host_run(fault, NULL, "tally-officer", "report", "--key", "officer.key",
			              "--passphrase-file", "pass", "--archive", "election.kalpis",
			              "--fingerprint", o->fingerprint, "--category", "equipment", "--text",
			              text, "--out", host_name("%s.tx", key), NULL);
		if (st == ST_OK && (st = outbox_to_members(key, text, fault)) == ST_OK)
			st = host_submit(fault, host_name("%s.tx", key));
	}
	(void)snprintf(text + strlen(text), sizeof(text) - strlen(text), "\n\n%s",
	               words_in(o->language, "Repeat the commands that you gave after that time."));
	if (st == ST_OK)
		st = outbox_notice(host_name("own-%s", key), o->answer[ANSWER_ORGANISER], text, fault);
	/* If the polls are due to open, members may have voted on the lost server. */
	if (st == ST_OK && (file_is_there("opened") || online_phase(o) < ONLINE_READY ||
	                    clock_unix_min() < answer_time(o, ANSWER_OPENS)))
		(void)unlink("restored");
	return st;
}

/* A backup server that is gone must not keep the data on this one. */
static enum status erase_backup(const struct online *o, struct fault *fault)
{
	char text[ONLINE_TEXT];
	struct fault failure;

	if (backup_erase(o, &failure) == ST_OK || file_is_there("queued/backup-stays"))
		return store_mark(fault, "deleting");
	(void)snprintf(text, sizeof(text), words_in(o->language, "The backup could not be deleted. "
	               "Please delete the file kalpis-backup in %s yourself, or destroy the recovery "
	               "key."), o->answer[ANSWER_BACKUP]);
	return outbox_notice("backup-stays", o->answer[ANSWER_ORGANISER], text, fault);
}

/* `started` goes last, so that an interrupted deletion is completed. */
enum status delete_personal_data(struct online *o, struct fault *fault)
{
	struct file_names names;
	enum status st = file_is_there("deleting") ? ST_OK : erase_backup(o, fault);

	if (st != ST_OK || !file_is_there("deleting"))
		return st;
	service_stop_nodes(o);
	store_empty("../inbox");
	store_empty("../public");
	(void)unlink("enrolled");
	if (o->answer[ANSWER_PORT][0] != '\0' && (st = web_configure(o, fault)) != ST_OK)
		return st;
	(void)unlink("../gateway/gateway.key");
	(void)unlink("../gateway/passphrase");
	if ((st = file_list(&names, ".", ONLINE_FILES_MAX)) != ST_OK)
		return fault_set(fault, st, "the list of members cannot be read");
	for (size_t i = 0; i < names.count; i++)
		if (strcmp(names.name[i], "started") != 0 && strcmp(names.name[i], "deleting") != 0) {
			store_empty(names.name[i]);
			(void)remove(names.name[i]);
			crash_point("online-deleted");
		}
	file_names_free(&names);
	(void)unlink("started");
	(void)unlink("deleting");
	return ST_OK;
}

enum status step_delete(struct online *o, struct fault *fault)
{
	const uint64_t over = store_number("over"), due = over + KEEP_MIN;
	const uint64_t announced = store_number("queued/deletion"), now = clock_unix_min();

	if (over == 0 || outbox_count().fresh > 0)
		return ST_OK;
	if (file_is_there("delete-now") ||
	    (announced != 0 && now >= due && now >= announced + NOTICE_MIN))
		return delete_personal_data(o, fault);
	if (now + NOTICE_MIN < due)
		return ST_OK;
	return outbox_notice("deletion", o->answer[ANSWER_ORGANISER], words_in(o->language, "In one "
	                     "week the list of members, the server's keys and the backup will be "
	                     "deleted. The result stays online. Delete your own copies of the list, "
	                     "too."), fault);
}
