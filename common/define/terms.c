/*
 * terms.c: builds the table of election-wide rules that officials read before they sign the
 * manifest.  Its rows cover rules that affect voters or officials, such as the voting hours; most
 * technical settings are left out.
 */
#include "common/define/terms.h"

#include "common/base/clock.h"
#include "common/define/online_finish.h"
#include "common/words/date.h"
#include "common/words/words.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

struct terms {
	struct term *row;
	size_t len;
	const char *language;
};

__attribute__((format(printf, 3, 4)))
static void say(struct terms *t, const char *what, const char *format, ...)
{
	struct term *row = &t->row[t->len++];
	va_list args;

	assert(t->len <= TERMS_MAX);
	row->what = what;
	va_start(args, format);
	(void)vsnprintf(row->text, sizeof(row->text), format, args);
	va_end(args);
}

static void say_hours(struct terms *t, const struct manifest *m)
{
	const char *l = t->language, *what = words_in(l, "Voting");
	const uint32_t finish = manifest_is_remote(m) ? online_finish_minutes(m) :
	                                                m->day.finish_minutes;
	char opens[CLOCK_TEXT_BYTES], closes[CLOCK_TEXT_BYTES];

	clock_format_here(opens, m->day.opens);
	clock_format_here(closes, manifest_has_paper(m) ? m->day.members_close : m->day.closes);
	if (m->day.opens != 0 && m->day.closes != 0)
		say(t, what, words_in(l, "from %s to %s"), opens, closes);
	else if (m->day.opens != 0)
		say(t, what, words_in(l, "not before %s, until the trustees close the polls"), opens);
	else if (m->day.closes != 0)
		say(t, what, words_in(l, "from when the trustees open the polls until %s"), closes);
	else
		say(t, what, "%s", words_in(l, "opened and closed by the trustees"));
	if (m->day.closes_automatically)
		say(t, words_in(l, "Closing"), "%s", words_in(l, "is automatic; the trustees can extend "
		                                                 "voting only before it closes"));
	if (finish > 0)
		say(t, words_in(l, "After the close"), words_count(l, "voters who have started get %u "
		    "minute to finish", "voters who have started get %u minutes to finish", finish),
		    finish);
}

static void say_remote(struct terms *t, const struct manifest *m)
{
	const char *l = t->language;
	const uint16_t language_index = manifest_find_language(m, l);

	if (!manifest_is_remote(m))
		return;
	for (uint16_t i = 0; i < m->remote.gateways_len; i++)   /* a row each, so none is wrapped */
		say(t, words_in(l, "Online voting"), "%s", m->remote.gateways[i]);
	say(t, words_in(l, "Help for voters"), "%s",
	    m->remote.help.in[language_index == MANIFEST_NONE ? 0 : language_index]);
}

static void say_people(struct terms *t, const struct manifest *m)
{
	const char *l = t->language;

	say(t, words_in(l, "Each voter"), "%s", m->revote == REVOTE_LAST ?
	    words_in(l, "may vote again, and the last ballot counts") : words_in(l, "votes once"));
	if (m->weights_reveal)
		say(t, words_in(l, "Weights"), "%s",
		    words_in(l, "differ, so some votes count more than others"));
	say(t, words_in(l, "Voters’ list"), words_in(l, "kept by %s"), m->registrar->name);
	say(t, words_in(l, "Election officer"), "%s", m->officer->name);
	/* A lost card cannot be replaced if it has no name. */
	if (m->day.card_changes[CARD_LOST - 1] > 0 && m->hall.is_set)
		say(t, words_in(l, "Replacement cards"),
		    words_in(l, "officials can replace up to %u lost or damaged cards"),
		    m->day.card_changes[CARD_LOST - 1]);
	else if (m->day.card_changes[CARD_LOST - 1] > 0)
		say(t, manifest_is_remote(m) ? words_in(l, "Lost voting codes") : words_in(l, "Lost cards"),
		    words_in(l, "officials can replace up to %u"), m->day.card_changes[CARD_LOST - 1]);
	if (m->day.card_changes[CARD_PROXY_GIVEN - 1] > 0)
		say(t, words_in(l, "Proxies"), words_in(l, "at most %u"),
		    m->day.card_changes[CARD_PROXY_GIVEN - 1]);
	if (manifest_vacant_count(m) > 0)
		say(t, words_in(l, "Late voters"), words_in(l, "officials can add up to %u"),
		    manifest_vacant_count(m));
}

static void say_paper_and_removals(struct terms *t, const struct manifest *m)
{
	const char *l = t->language;
	char deadline[CLOCK_TEXT_BYTES];

	if (m->day.card_changes[CARD_REMOVED - 1] > 0)
		say(t, words_in(l, "Removed members"), words_in(l, "officials can remove up to %u who "
		    "have not voted; this can lower a quorum or a majority"),
		    m->day.card_changes[CARD_REMOVED - 1]);
	if (m->hall.has_paper_record)
		say(t, words_in(l, "Paper record"), "%s",
		    words_in(l, "each voting machine prints the voter's choices for a ballot box"));
	if (!manifest_has_paper(m))
		return;
	clock_format_here(deadline, m->day.closes);
	say(t, words_in(l, "Paper ballots"), words_in(l, "tellers can enter up to %u; nobody else can "
	    "check that the entries match the papers"), m->day.card_changes[CARD_PAPER - 1]);
	say(t, words_in(l, "Typing of papers ends"), "%s", deadline);
}

static void say_claims(struct terms *t, const struct manifest_claims *c)
{
	const char *l = t->language;
	char latest[CLOCK_TEXT_BYTES];

	if (c->organisation != NULL)
		say(t, words_in(l, "Organisation"), "%s", c->organisation);
	if (c->operator != NULL)
		say(t, words_in(l, "Server operator"), "%s", c->operator);
	if (c->has_voted_list)
		say(t, words_in(l, "Who voted"), "%s",
		    words_in(l, "the organisers get a list after the close"));
	if (c->announce_by == 0)
		return;
	clock_format_here(latest, c->announce_by);
	say(t, words_in(l, "Announcement"),
	    words_in(l, "the organisers see the result first; it is published by %s"), latest);
}

static void add_sentence(char out[static TERM_TEXT], const char *sentence)
{
	const size_t len = strlen(out);

	(void)snprintf(out + len, TERM_TEXT - len, "%s%s", len > 0 ? " " : "", sentence);
}

const char *terms_disclosure(char out[static TERM_TEXT], const struct manifest *m,
                             const char *language)
{
	char latest[WORDS_MOMENT], promise[TERM_TEXT / 2];
	bool is_weighted = false;

	out[0] = '\0';
	for (uint16_t i = 0; m->weights_reveal && i < m->contests_len; i++)
		is_weighted = is_weighted || m->contests[i].count != COUNT_HEADS;
	if (is_weighted)
		add_sentence(out, words_in(language, "Votes have different weights, so the totals can "
		                           "reveal how somebody voted."));
	if (m->claims.has_voted_list)
		add_sentence(out, words_in(language, "Organisers and any scrutineer will see who voted. "
		                           "Totals can sometimes reveal how."));
	if (m->claims.announce_by == 0)
		return out;
	words_moment_here(latest, language, m->claims.announce_by);
	(void)snprintf(promise, sizeof(promise), words_in(language, "The organisers see the result "
	               "first. It will be published by %s, or at the count if that is later."), latest);
	add_sentence(out, promise);
	return out;
}

uint32_t terms_smallest_group(const struct manifest *m)
{
	return manifest_publishes_small(m) ? 1 : m->publish_min;
}

static void say_record(struct terms *t, const struct manifest *m)
{
	static const char *const READERS[] = {
		[READERS_ANYBODY] = WORDS("is for everybody"), [READERS_VOTERS] = WORDS("is for voters"),
		[READERS_OFFICIALS] = WORDS("is for officials"),
	};
	const char *l = t->language, *what = words_in(l, "The record");

	say(t, words_in(l, "Counting"), words_in(l, "needs %u of the %u trustees"), m->threshold,
	    m->trustees_len);
	if (m->counts_again)
		say(t, words_in(l, "If a winner declines"), "%s",
		    words_in(l, "the ballots are counted again without them"));
	say(t, words_in(l, "Small groups"), terms_smallest_group(m) > 1 ?
	    words_in(l, "no separate result is published for fewer than %u ballots") :
	    words_in(l, "results are published even for a single ballot"), m->publish_min);
	if (m->day.archive_days > 0)
		say(t, what, words_in(l, "%s, and is kept for %u days"),
		    words_in(l, READERS[m->day.archive_readers]), m->day.archive_days);
	else if (m->day.archive_readers != READERS_ANYBODY)
		say(t, what, "%s", words_in(l, READERS[m->day.archive_readers]));
	if (!manifest_is_usual_engine(m))
		say(t, words_in(l, "Servers"), words_in(l, "reach agreement using %s, which is third-party "
		                                        "software"), m->engine);
}

size_t terms_make(struct term out[static TERMS_MAX], const struct manifest *m, const char *language)
{
	struct terms t = { .row = out, .language = language };

	say_hours(&t, m);
	say_remote(&t, m);
	say_people(&t, m);
	say_paper_and_removals(&t, m);
	say_claims(&t, &m->claims);
	say_record(&t, m);
	return t.len;
}
