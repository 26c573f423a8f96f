/*
 * history_notices.c: tells members which of two ballots counts, lists abandoned orders for the
 * organiser, and reports merged, overruled and unchecked copies of the server, and late answers.
 */
#include "tally-server/hosted/election/online/service/history_notices.h"

#include "common/base/alloc.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/election/backup/replay.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/online/service/notices.h"
#include "tally-server/hosted/election/online/service/personal.h"
#include "tally-server/hosted/election/online/service/restores.h"
#include "tally-server/hosted/election/state/members.h"
#include "tally-server/officer/register/voters.h"

#include <stdlib.h>
#include <string.h>

enum { FILE_BYTES_MAX = 1 << 26, LIST_BYTES = ONLINE_TEXT / 2 };

/* `key` identifies the mails and the report, and `text` is the file's contents. */
typedef enum status announcer(struct online *o, const char *key, char *text, struct fault *fault);

/* A report whose number another one has taken is signed again in the next round. */
enum status history_notices_file_report(struct online *o, const char *key, const char *text,
                                        struct fault *fault)
{
	const struct report_wish request = { .category = "equipment", .text = text };
	const struct dir *work = &o->dir.work;
	const char *tx = FORMAT("%s.tx", key);
	enum status st = officials_report(&o->conductor, &request, tx, fault);

	if (st != ST_OK)
		return st == ST_QUOTA ? ST_OK : st;
	if ((st = nodes_offer(work, tx, fault)) == ST_DENIED) {
		(void)dir_remove(work, tx);
		return fault_set(fault, ST_AGAIN, "the nodes do not answer");
	}
	(void)dir_remove(work, STATE_RESULT_CURRENT);
	return st;
}

static enum status report(struct online *o, const char *key, const char *text, struct fault *fault)
{
	enum status st = outbox_tell_organiser(o, FORMAT("own-%s", key), text, fault);

	if (st != ST_OK || !facts_is(&o->dir.work, FACT_OPENED) || online_phase(o) > ONLINE_FINAL ||
	    (st = conductor_refresh(&o->conductor, fault)) != ST_OK ||
	    (st = history_notices_file_report(o, key, text, fault)) != ST_OK)
		return st;
	return conductor_refresh(&o->conductor, fault);
}

/* --- members with two ballots ----------------------------------------------------------------- */

struct counted {
	uint64_t print;       /* of the card */
	const char *number;   /* of its ballot that counts */
};

struct doubles {
	struct counted *at;   /* sorted */
	size_t count;
};

static int by_card(const void *a, const void *b)
{
	const struct counted *x = a, *y = b;

	return (x->print > y->print) - (x->print < y->print);
}

/* `member` counts from 1. */
static enum status tell_member(const struct online *o, const char *key, const struct members *all,
                               size_t member, const struct doubles *d, uint64_t print,
                               struct fault *fault)
{
	const struct counted wanted = { .print = print };
	const struct counted *found = bsearch(&wanted, d->at, d->count, sizeof(wanted), by_card);
	char text[ONLINE_TEXT];

	if (found == NULL || member < 1 || member > all->count ||
	    all->at[member - 1].address[0] == '\0')
		return ST_OK;
	(void)snprintf(text, sizeof(text), words_in(o->language, "The election server was restored, "
	               "and two ballots from you were found. Only the one with this ballot number "
	               "counts:\n\n%s\n\nIt may be the earlier one. You cannot vote again. If you "
	               "chose differently on your other ballot, please tell the organiser: %s"),
	               found->number, o->answer[ANSWER_ORGANISER]);
	return queue_for_member(&o->dir, key, member, all->at[member - 1].address, text, fault);
}

static enum status tell_members(const struct online *o, const char *key, const struct doubles *d,
                                struct fault *fault)
{
	struct voters issued = { 0 };
	char card[FORMAT_BYTES];
	struct members all;
	uint64_t print;
	enum status st = members_read(&all, &o->dir, fault);

	if (st == ST_OK)
		st = voters_read_issued(&issued, o->conductor.chain.manifest,
		                        dir_path(&o->dir.work, LAYOUT_ISSUED).text, fault);
	queue_begin_mailing();
	for (size_t i = 0; st == ST_OK && i < issued.count; i++)
		st = tell_member(o, key, &all, strtoul(issued.list[i].note, NULL, 10), d,
		                 issued.list[i].print, fault);
	for (size_t member = 1; st == ST_OK && member <= all.count; member++)
		if (dir_get(&o->dir.work, card, sizeof(card), FORMAT(STATE_MEMBER_CARD, member)) &&
		    credential_fingerprint_parse(&print, card) == ST_OK)
			st = tell_member(o, key, &all, member, d, print, fault);
	st = queue_end_mailing(&o->dir, st, fault);
	voters_free(&issued);
	members_free(&all);
	return st == ST_OK ? queue_key_mark(&o->dir, key, fault) : st;
}

static enum status announce_doubles(struct online *o, const char *key, char *text,
                                    struct fault *fault)
{
	struct doubles d = { alloc_zero(strlen(text) / 2 + 1, sizeof(*d.at)), 0 };
	char fact[ONLINE_TEXT];
	enum status st = ST_OK;

	if (d.at == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		const char *card = strsep(&line, "\t");

		if (line != NULL && credential_fingerprint_parse(&d.at[d.count].print, card) == ST_OK)
			d.at[d.count++].number = line;
	}
	qsort(d.at, d.count, sizeof(*d.at), by_card);
	if (queue_key_time(&o->dir, key) == 0)
		st = tell_members(o, key, &d, fault);
	free(d.at);
	(void)snprintf(fact, sizeof(fact), words_count(o->language, "After a restore, %zu member had "
	               "two ballots. Only one counts, which may be the earlier one.",
	               "After a restore, %zu members had two ballots each. Only one counts, which may "
	               "be the earlier one.", d.count), d.count);
	return st == ST_OK ? report(o, key, fact, fault) : st;
}

/* --- the other files -------------------------------------------------------------------------- */

/* Members have been told of the decline or the lot, unless the result is still held. */
static enum status correct_result(const struct online *o, const char *key, struct fault *fault)
{
	char text[ONLINE_TEXT + PERSONAL_RESULT_BYTES];

	if (online_phase(o) != ONLINE_FINAL || !facts_is(&o->dir.work, FACT_OVER))
		return ST_OK;
	(void)snprintf(
		text, ONLINE_TEXT, "%s\n\n",
		words_in(o->language,
	             "The election server was "
	             "restored, and a decline or a lot that was announced earlier no longer applies. "
	             "The result below replaces the earlier emails."));
	personal_describe_result(text + strlen(text), o);
	return notices_tell_members(o, key, text, fault);
}

/* A long list takes several mails. */
static enum status announce_orders(struct online *o, const char *key, char *text,
                                   struct fault *fault)
{
	const char *decision = FORMAT("\t%s\t", replay_describe(&(struct tx){ .type = TX_DECISION }));
	char mail[ONLINE_TEXT], when[WORDS_MOMENT];
	enum status st = strstr(text, decision) != NULL ? correct_result(o, key, fault) : ST_OK;

	for (unsigned int n = 1; st == ST_OK && text != NULL && text[0] != '\0'; n++) {
		(void)snprintf(mail, sizeof(mail), "%s\n", words_in(o->language, "These changes were made "
		               "on a copy of the server that has been given up, so they do not apply. "
		               "Repeat those that you still want."));
		for (size_t len; (len = strlen(mail)) < LIST_BYTES && text != NULL && text[0] != '\0';) {
			char *line = strsep(&text, "\n");
			const uint32_t minute = (uint32_t)strtoul(strsep(&line, "\t"), NULL, 10);
			const char *kind = strsep(&line, "\t");

			online_time_in_words(when, o, minute);
			if (line != NULL)
				(void)snprintf(mail + len, sizeof(mail) - len, "\n%s: %s %s\n", when,
				               words_in(o->language, kind), line);
		}
		st = outbox_tell_organiser(o, FORMAT("own-%s-%u", key, n), mail, fault);
	}
	return st;
}

static enum status announce_merge(struct online *o, const char *key, char *text,
                                  struct fault *fault)
{
	const unsigned long long saved = strtoull(text, &text, 10), invalid = strtoull(text, NULL, 10);
	char fact[ONLINE_TEXT];

	(void)snprintf(fact, sizeof(fact), "%s %s%s%s", words_in(o->language, "This election ran on "
	               "two copies of the server, and one of them was given up."),
	               saved == 0 ? words_in(o->language, "No ballot was taken from the other copy.") :
	               FORMAT(words_count(o->language, "%llu ballot was saved from the other copy.",
	                                  "%llu ballots were saved from the other copy.", saved),
	                      saved),
	               invalid == 0 ? "" : " ", invalid == 0 ? "" :
	               FORMAT(words_count(o->language, "%llu ballot does not count, because its code "
	                                  "was cancelled.", "%llu ballots do not count, because their "
	                                  "codes were cancelled.", invalid), invalid));
	return report(o, key, fact, fault);
}

static enum status announce_unchecked(struct online *o, const char *key, char *text,
                                      struct fault *fault)
{
	char fact[ONLINE_TEXT];

	(void)text;
	(void)restores_describe_gaps(fact, o);
	bounded_append(fact, sizeof(fact), " ", "%s",
	               words_in(o->language, "The votes were counted "
	                                     "without a check that the server had all ballots."));
	return report(o, key, fact, fault);
}

/* Members who already have the result get it again. Partners' nodes have stopped by then. */
static enum status announce_answer(struct online *o, const char *key, char *text,
                                   struct fault *fault)
{
	char fact[ONLINE_TEXT], mail[ONLINE_TEXT + PERSONAL_RESULT_BYTES];
	enum status st;
	struct gaps g;

	(void)text;
	gaps_read(&g, &o->dir.work);
	(void)snprintf(fact, sizeof(fact), "%s",
	               gaps_warn(&g) ?
	                   words_in(o->language, "The server's operator now says that votes were cast "
	                                         "while the server's records were interrupted.") :
	                   words_in(o->language,
	                            "The server's operator has confirmed that no votes were cast while "
	                            "the server's records were interrupted, so that is no longer a "
	                            "reason to doubt the result."));
	st = online_has_partners(o) ? ST_OK : report(o, key, fact, fault);
	if (st != ST_OK || online_phase(o) != ONLINE_FINAL || !facts_is(&o->dir.work, FACT_OVER))
		return st;
	(void)snprintf(mail, sizeof(mail), "%.*s\n\n", ONLINE_TEXT - 3, fact);
	personal_describe_result(mail + strlen(mail), o);
	return notices_tell_members(o, key, mail, fault);
}

enum status history_notices_announce(struct online *o, struct fault *fault)
{
	static const struct {
		const char *name, *prefix;   /* the key's prefix selects the mails' subject */
		announcer *announce;         /* NULL: `fact` is reported */
		const char *fact;
	} FILES[] = {
		{ HISTORIES_ORDERS, "restored-orders", announce_orders, NULL },
		{ HISTORIES_MERGED, "restored-merged", announce_merge, NULL },
		{ HISTORIES_DOUBLES, "restored-doubles", announce_doubles, NULL },
		{ HISTORIES_OVERRULED, "restored-overruled", NULL,
		  WORDS("The server had stopped, because a newer copy of it may exist. Its operator made "
		        "it continue. Votes and changes on the other copy do not count.") },
		{ HISTORIES_UNCHECKED, "unchecked", announce_unchecked, NULL },
		{ HISTORIES_ANSWERED, "result-answered", announce_answer, NULL },
	};
	const struct dir *work = &o->dir.work;
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < sizeof(FILES) / sizeof(FILES[0]); i++) {
		const unsigned long long written_s = dir_changed_ns(work, FILES[i].name) / 1000000000;
		const char *key = FORMAT("%s-%llu", FILES[i].prefix, written_s);
		uint8_t *text = NULL;
		size_t len;

		if (written_s == 0 || o->conductor.chain.election == NULL)
			continue;
		if ((st = dir_read(work, FILES[i].name, &text, &len, FILE_BYTES_MAX)) != ST_OK)
			return fault_set(fault, st, "%s cannot be read: %s", FILES[i].name, fault_reason(st));
		st = FILES[i].announce != NULL ? FILES[i].announce(o, key, (char *)text, fault) :
		     report(o, key, words_in(o->language, FILES[i].fact), fault);
		free(text);
		if (st == ST_OK)
			(void)dir_remove(work, FILES[i].name);
	}
	return st;
}
