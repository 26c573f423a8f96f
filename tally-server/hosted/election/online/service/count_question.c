/*
 * count_question.c: mails the trustees and the organiser about a count that may be the second, and
 * lets the operator answer for trustees who do not use their links.
 */
#include "tally-server/hosted/election/online/service/count_question.h"

#include "common/base/clock.h"
#include "common/office/auto_record.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/election/online/service/service.h"

#include <string.h>

enum { OPERATOR_AFTER_MIN = 60 };

static enum status ask_trustee(const struct online *o, const char *key, unsigned int trustee,
                               const char *address, struct fault *fault)
{
	char link[ONLINE_TEXT], text[2 * ONLINE_TEXT];

	if (!invitation_link(link, o, trustee))
		return ST_OK;
	(void)snprintf(text, sizeof(text), words_in(o->language, "The election server was restored "
	               "from a backup, and does not know whether the votes have been counted. A second "
	               "count could reveal how somebody voted.\n\nPlease open your link, and say "
	               "whether you have already used your key to count this election. The count waits "
	               "until every trustee has answered.\n\n%s"), link);
	return queue_notice(&o->dir, FORMAT("%s-%u", key, trustee), address, text, fault);
}

static enum status report_count(const struct online *o, const char *key, unsigned int trustee,
                                const char *name, struct fault *fault)
{
	char text[ONLINE_TEXT];

	(void)snprintf(text, sizeof(text), words_in(o->language, "%s says that they counted before the "
	               "server was restored. A second count could reveal votes, so there will be "
	               "none.\n\nIf that answer was a mistake, they can change it with their link. "
	               "Otherwise ask the server's operator to restore the server from a newer backup. "
	               "Without one, hold the election again."), name);
	return outbox_tell_organiser(o, FORMAT("%s-counted-%u", key, trustee), text, fault);
}

/* Fills in the operator's question, and sets *is_due if it is to be asked. */
static enum status ask_everybody(struct auto_question *q, bool *is_due, const struct online *o,
                                 struct fault *fault)
{
	const char *key = FORMAT("own-restored-%s", q->id);
	char name[TRUSTEE_NAME_BYTES], address[MAIL_ADDRESS_BYTES];
	enum status st = outbox_tell_organiser(o, key, words_in(o->language, "The server was restored "
	                 "after voting had closed. The count waits until every trustee has confirmed "
	                 "that they have not counted already. They are being asked by email."), fault);

	*is_due = true;
	(void)snprintf(q->text, sizeof(q->text), "%s", words_in(o->language, "The server was restored "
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
			*is_due = *is_due && clock_unix_min() >=
			          queue_key_time(&o->dir, FORMAT("%s-%u", key, i)) + OPERATOR_AFTER_MIN;
		}
	}
	return st;
}

enum status count_question_ask(const struct online *o, struct fault *fault)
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
