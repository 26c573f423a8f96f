/*
 * server_keys.c: if this server holds keys, alone or with partners, mails the operator when the
 * automatic trustees need approval, and erases the decryption keys at the end. If people hold the
 * keys, asks whether they counted before a restore.
 */
#include "tally-server/hosted/election/online/service/server_keys.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/conductor/local_trustees.h"
#include "tally-server/hosted/election/online/service/count_question.h"

#include <string.h>

enum { QUESTIONS_PER_DAY = 10 };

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

	if (online_has_people(o) && (st = count_question_ask(o, fault)) != ST_OK)
		return st;
	if (server_keys_question(&q, o))
		return ask_operator(o, &q, fault);
	return server_keys_remain(o) && online_phase(o) >= ONLINE_FINAL ? erase(o, fault) : ST_OK;
}
