/*
 * server_keys.c: if this server holds keys, alone or with partners, mails the operator when the
 * automatic trustees need approval, and erases the decryption keys at the end. If people hold the
 * keys, asks whether they counted before a restore.
 */
#include "tally-server/hosted/election/online/service/server_keys.h"

#include "common/base/clock.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/election/conductor/local_trustees.h"
#include "tally-server/hosted/election/online/service/service.h"

#include <string.h>

enum { QUESTIONS_PER_DAY = 10 };

/* --- a count that may be the second ----------------------------------------------------------- */

/* After a restore without a record of counts, the people who hold the key are asked whether they
 * have counted (docs/spec/server-backup.md, "One count only"). The operator may answer for those
 * who do not use their links. */

enum { OPERATOR_AFTER_MIN = 60 };

static enum status ask_trustee(const struct online *o, const char *key, unsigned int trustee,
                               const char *address, struct fault *fault)
{
	char link[ONLINE_TEXT], text[2 * ONLINE_TEXT];

	if (!invitation_link(link, o, trustee))
		return ST_OK;
	(void)snprintf(
		text, sizeof(text),
		words_in(o->language,
	             "The election server was restored "
	             "from a backup, and does not know whether the votes have been counted. A second "
	             "count could reveal how somebody voted.\n\nPlease open your link, and say "
	             "whether you have already used your key to count this election. The count waits "
	             "until every trustee has answered.\n\n%s"),
		link);
	return queue_notice(&o->dir, FORMAT("%s-%u", key, trustee), address, text, fault);
}

static enum status report_count(const struct online *o, const char *key, unsigned int trustee,
                                const char *name, struct fault *fault)
{
	char text[ONLINE_TEXT];

	(void)snprintf(
		text, sizeof(text),
		words_in(o->language,
	             "%s says that they counted before the "
	             "server was restored. A second count could reveal votes, so there will be "
	             "none.\n\nIf that answer was a mistake, they can change it with their link. "
	             "Otherwise ask the server's operator to restore the server from a newer backup. "
	             "Without one, hold the election again."),
		name);
	return outbox_tell_organiser(o, FORMAT("%s-counted-%u", key, trustee), text, fault);
}

/* Fills in the operator's question, and sets *is_due if it is to be asked. */
static enum status ask_everybody(struct auto_question *q, bool *is_due, const struct online *o,
                                 struct fault *fault)
{
	const char *key = FORMAT("own-restored-%s", q->id);
	char name[TRUSTEE_NAME_BYTES], address[MAIL_ADDRESS_BYTES];
	enum status st = outbox_tell_organiser(
		o, key,
		words_in(o->language,
	             "The server was restored "
	             "after voting had closed. The count waits until every trustee has confirmed "
	             "that they have not counted already. They are being asked by email."),
		fault);

	*is_due = true;
	(void)snprintf(
		q->text, sizeof(q->text), "%s",
		words_in(o->language,
	             "The server was restored "
	             "after voting had closed, so the votes may have been counted already. A second "
	             "count could reveal votes. Approve only when each of these trustees has told "
	             "you that they have not counted:"));
	for (unsigned int i = 0; st == ST_OK && i < online_trustees(o); i++) {
		const enum count_guard_answer answer = count_guard_answer(&o->dir.work, i);
		const size_t len = strlen(q->text);

		(void)answer_trustee(o, i, name, address);
		if (answer == COUNT_GUARD_COUNTED) {
			*is_due = false;
			st = report_count(o, key, i, name, fault);
		} else if (answer == COUNT_GUARD_SILENT) {
			(void)snprintf(q->text + len, sizeof(q->text) - len, " %s", address);
			st = ask_trustee(o, key, i, address, fault);
			*is_due = *is_due &&
			          clock_unix_min() >=
			              queue_key_time(&o->dir, FORMAT("%s-%u", key, i)) + OPERATOR_AFTER_MIN;
		}
	}
	return st;
}

/* Queues the mails that are due, and stores or withdraws the operator's question. It can be
 * repeated. Only for an election whose key people hold. */
static enum status ask_about_count(const struct online *o, struct fault *fault)
{
	const struct dir folder = dir_child(&o->dir.work, LAYOUT_AUTOMATIC);
	const char *id = count_guard_awaited(FORMAT_BUFFER, &o->dir.work);
	struct auto_question q, stored;
	const bool is_asked = auto_record_question(&stored, folder.path);
	bool is_due = false;
	enum status st;

	if (id != NULL && online_phase(o) < ONLINE_FINAL) {
		(void)snprintf(q.id, sizeof(q.id), "%.*s", AUTO_ID_TEXT - 1, id);
		if ((st = ask_everybody(&q, &is_due, o, fault)) != ST_OK)
			return st;
	}
	if (!is_due)
		return is_asked ? auto_record_ask(folder.path, NULL, fault) : ST_OK;
	if (is_asked && strcmp(stored.id, q.id) == 0 && strcmp(stored.text, q.text) == 0)
		return ST_OK;
	st = dir_make(&folder, fault, ".", FILE_PRIVATE);
	return st == ST_OK ? auto_record_ask(folder.path, &q, fault) : st;
}

/* --- the server's keys ------------------------------------------------------------------------ */

bool server_keys_question(struct auto_question *out, const struct online *o)
{
	return (online_phase(o) < ONLINE_FINAL || (online_has_partners(o) && !server_keys_remain(o))) &&
	       auto_record_pending(out, dir_path(&o->dir.work, LAYOUT_AUTOMATIC).text);
}

bool server_keys_remain(const struct online *o)
{
	return !online_has_people(o) && !facts_is(&o->dir.work, FACT_KEYS_ERASED);
}

/* Other servers can cause any number of questions, and must not use up this server's mail limits.
 * Returns the key under which the next question is counted, or NULL if today's are used up. */
static const char *next_allowance(char key[static FORMAT_BYTES], const struct online *o)
{
	for (unsigned int i = 0; i < QUESTIONS_PER_DAY; i++) {
		(void)format_into(key, "asked-%llu-%u", (unsigned long long)clock_unix_min() / DAY_MIN, i);
		if (queue_key_time(&o->dir, key) == 0)
			return key;
	}
	return NULL;
}

/* The mail is repeated daily. */
static enum status ask_operator(const struct online *o, const struct auto_question *q,
                                struct fault *fault)
{
	const uint64_t first = queue_key_time(&o->dir, FORMAT("question-%s", q->id));
	const unsigned long long now = clock_unix_min();
	const unsigned long long days = first == 0 || now < first ? 0 : (now - first) / DAY_MIN;
	char text[ONLINE_TEXT + AUTO_QUESTION_TEXT], *last;
	enum status st;

	if (online_has_partners(o) && first == 0) {
		if (next_allowance(FORMAT_BUFFER, o) == NULL)
			return ST_OK;
		if ((st = queue_key_mark(&o->dir, next_allowance(FORMAT_BUFFER, o), fault)) != ST_OK)
			return st;
	}
	(void)snprintf(text, sizeof(text), words_in(o->language, "The election at %s is waiting for "
	               "your approval.\n\n%s\n\nTo approve, run this on the server: kalpis %s approve "
	               "%s"), o->answer[ANSWER_ADDRESS], q->text,
	               o->hosted == NULL ? "online" : "server", q->id);
	/* A command in the question itself is for another server's operator. */
	if ((last = strrchr(text, '\n')) != NULL)
		container_adapt(last, sizeof(text) - (size_t)(last - text));
	st = outbox_tell_operator(o,
	                          days == 0 ? FORMAT("question-%s", q->id) :
	                                      FORMAT("question-%s-%llu", q->id, days),
	                          text, fault);
	if (st != ST_OK || o->hosted == NULL || o->own != 0)
		return st;
	(void)snprintf(text, sizeof(text),
	               words_in(o->language,
	                        "The election cannot go on until the "
	                        "server's operator (%s) approves it. The question is:\n\n%s"),
	               o->hosted->operator_address, q->text);
	return outbox_tell_organiser(o, FORMAT("waiting-%s", q->id), text, fault);
}

/* Erases the automatic trustees' keys. After a result, the signing keys are kept so that a tie
 * can still be settled. Without a result nothing more is signed, so the whole key folder is
 * emptied; this also covers an abandoned election, whose chain would never tell a trustee to
 * erase its key. */
static enum status erase(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	if (online_phase(o) == ONLINE_FINAL)
		st = local_trustees_erase(&o->conductor, fault);
	else
		dir_empty(&o->dir.work, LAYOUT_AUTOMATIC);
	o->needs_backup = true;
	o->next_backup_ms = 0;
	return st == ST_OK ? dir_mark(&o->dir.work, fault, STATE_KEYS_ERASED) : st;
}

enum status step_server_keys(struct online *o, struct fault *fault)
{
	struct auto_question q;
	enum status st;

	if (online_has_people(o) && (st = ask_about_count(o, fault)) != ST_OK)
		return st;
	if (server_keys_question(&q, o))
		return ask_operator(o, &q, fault);
	return server_keys_remain(o) && online_phase(o) >= ONLINE_FINAL ? erase(o, fault) : ST_OK;
}
