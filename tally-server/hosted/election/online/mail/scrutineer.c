/*
 * scrutineer.c: queues the scrutineer's mails, and attaches the list of who voted to them.
 *
 * A mail has a fixed maximum size, so a long list is sent in parts. Part n has the heading, and the
 * rows that begin in the nth stretch of PART_BYTES.
 */
#include "tally-server/hosted/election/online/mail/scrutineer.h"

#include "common/ledger/amend.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/json.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define LIST_KEY "scrutineer-list-"

enum { PART_BYTES = 80000, LIST_BYTES_MAX = 256 << 20 };

static size_t count_parts(size_t len)
{
	return (len + PART_BYTES - 1) / PART_BYTES;
}

/* --- queueing --------------------------------------------------------------------------------- */

static enum status appoint(const struct online *o, const char *to, struct fault *fault)
{
	char text[2 * ONLINE_TEXT];

	(void)snprintf(text, sizeof(text), words_in(o->language, "%s has named you as the scrutineer "
	               "of this election. You check that the ballots came from real members.\n\n"
	               "Please begin today:\n\n"
	               "1. Get the file scrutineer.html and its guide from a release of the Kalpis "
	               "project. Never use a copy from the organiser or from this server.\n\n"
	               "2. Get the register of members, with their email addresses, from somebody "
	               "other than the organiser.\n\n"
	               "3. Open the file in your browser, and follow its steps. It asks for the "
	               "election's fingerprint:\n\n%s\n\n"
	               "When the result is published, you will get the list of who voted."),
	               o->answer[ANSWER_ORGANISER], o->conductor.fingerprint);
	return queue_notice(&o->dir, "scrutineer", to, text, fault);
}

static enum status queue_list_parts(const struct online *o, const char *to, struct fault *fault)
{
	char text[2 * ONLINE_TEXT], part[ONLINE_TEXT / 2] = "";
	uint8_t *list = NULL;
	size_t len = 0;
	enum status st = dir_read(&o->dir.work, TURNOUT_LIST, &list, &len, LIST_BYTES_MAX);
	const size_t parts = count_parts(len);

	free(list);
	if (st != ST_OK)
		return dir_refuse(&o->dir.work, fault, st, TURNOUT_LIST);
	for (size_t i = 1; st == ST_OK && i <= parts; i++) {
		if (parts > 1)
			(void)snprintf(part, sizeof(part), words_in(o->language, "This is part %zu of %zu. "
			               "You need all of them."), i, parts);
		(void)snprintf(text, sizeof(text), words_in(o->language, "The result has been published. "
		               "The list of who voted is attached. Keep it confidential. %s\n\n"
		               "Download the election's archive:\n\n%s/result/election.kalpis\n\n"
		               "Then open your own copy of scrutineer.html again, and add both files."),
		               part, o->answer[ANSWER_ADDRESS]);
		st = queue_notice(&o->dir, FORMAT(LIST_KEY "%zu", i), to, text, fault);
	}
	return st;
}

/* A report holds only for the winners of the archive on which it rests. */
static enum status queue_decisions(const struct online *o, const char *to, struct fault *fault)
{
	const struct manifest *m = o->conductor.chain.manifest;
	char text[2 * ONLINE_TEXT];
	struct election_notice d;
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && election_decision_at(o->conductor.chain.election, i, 0, &d);
	     i++) {
		(void)snprintf(
			text, sizeof(text),
			words_in(o->language,
		             "A decision about “%s” was added "
		             "to the result:\n\n%s\n\nThis can change who is elected, and whether false "
		             "ballots could have mattered. Download the archive again, add it to your "
		             "copy of scrutineer.html, and read your report again:\n\n"
		             "%s/result/election.kalpis"),
			(d.contest == AMEND_WHOLE ? m->title : m->contests[d.contest].title).in[0], d.text,
			o->answer[ANSWER_ADDRESS]);
		st = queue_notice(&o->dir, FORMAT("scrutineer-decision-%zu", i + 1), to, text, fault);
	}
	return st;
}

static enum status queue_mails(const struct online *o, const char *to, struct fault *fault)
{
	enum status st;

	if (online_phase(o) > ONLINE_FINAL)
		return queue_key_time(&o->dir, "scrutineer") == 0 ? ST_OK :
		       queue_notice(&o->dir, "cancelled-scrutineer", to, words_in(o->language, "This "
		                    "election was cancelled. No votes will be counted."), fault);
	if ((st = appoint(o, to, fault)) != ST_OK || !facts_is(&o->dir.work, FACT_OVER) ||
	    !dir_has(&o->dir.work, TURNOUT_LIST))
		return st;
	st = queue_list_parts(o, to, fault);
	return st == ST_OK ? queue_decisions(o, to, fault) : st;
}

enum status step_scrutineer(struct online *o, struct fault *fault)
{
	const struct manifest *m = o->conductor.chain.manifest;
	char to[MAIL_ADDRESS_BYTES];
	json_t *draft;
	bool is_named;

	if (o->hosted == NULL || m == NULL || !m->claims.has_voted_list ||
	    online_phase(o) < ONLINE_ENROLMENT)
		return ST_OK;
	draft = json_read(&o->dir.work, API_DRAFT);
	is_named = mail_address(to, json_text(json_object_get(draft, "scrutineer"), "address"));
	json_decref(draft);
	return is_named ? queue_mails(o, to, fault) : ST_OK;
}

/* --- attaching -------------------------------------------------------------------------------- */

/* The offset of the first line that begins at `at` or later, which is at least 1. */
static size_t line_from(const uint8_t *list, size_t len, size_t at)
{
	const uint8_t *end = at < len ? memchr(list + at - 1, '\n', len - at + 1) : NULL;

	return end == NULL ? len : (size_t)(end - list) + 1;
}

/* Moves the rows of a part to just after the heading. Returns the length of both together. */
static size_t cut_part(uint8_t *list, size_t len, size_t part)
{
	const size_t heading = line_from(list, len, 1);
	const size_t from = line_from(list, len, MAX((part - 1) * PART_BYTES, 1));
	const size_t to = line_from(list, len, part * PART_BYTES);

	memmove(list + heading, list + from, to - from);
	return heading + to - from;
}

enum status scrutineer_envelope_new(struct mail_envelope **out, const struct online *o,
                                    const char *name, const struct mail_message *message,
                                    struct fault *fault)
{
	struct mail_message plain = *message;
	uint8_t *list = NULL;
	size_t len = 0, part;
	enum status st;

	if (strstr(name, "a-" LIST_KEY) != name)
		return mail_envelope_new(out, message, fault);
	part = strtoul(name + strlen("a-" LIST_KEY), NULL, 10);
	plain.origin = NULL;   /* an HTML part with a logo would leave too little room */
	*out = NULL;
	/* ST_FORMAT fails only this mail. Another status would pause all of the election's mail. */
	if (dir_read(&o->dir.work, TURNOUT_LIST, &list, &len, LIST_BYTES_MAX) != ST_OK || part == 0 ||
	    part > count_parts(len)) {
		free(list);
		return fault_set(fault, ST_FORMAT, "the list of who voted could not be attached");
	}
	const char *numbered = FORMAT("voted-%zu-of-%zu.csv", part, count_parts(len));

	plain.csv = (struct mime_file){ count_parts(len) == 1 ? TURNOUT_LIST : numbered, list,
	                                cut_part(list, len, part) };
	st = mail_envelope_new(out, &plain, fault);
	free(list);
	return st;
}
