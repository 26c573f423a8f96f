/*
 * pages_motion.c: shows an official's ad hoc proposal (a notice, decision, cancellation, extension
 * or change to the roll) in plain words before it is signed.  Declared in pages.h.
 */
#include "common/desk/review/pages.h"

#include "common/base/clock.h"
#include "common/define/credential.h"
#include "common/desk/talk.h"
#include "common/ledger/amend.h"
#include "common/office/show.h"
#include "common/words/words.h"

#include <stdlib.h>

/* --- public announcements -------------------------------------------------------------------- */

static void show_texts(const struct manifest *m, const struct amend_texts *t)
{
	talk_say(TALK_PLAIN, "This text will be published:");
	for (unsigned int i = 0; i < t->count; i++)
		talk_say(TALK_LIST, "%s: %.*s", words_name(m->languages[i]), (int)t->len[i],
		         (const char *)t->text[i]);
}

static void say_notice(unsigned int kind, const char *contest, const char *option)
{
	if (kind == NOTICE_CALLED_OFF)
		talk_say(TALK_WAIT, "\"%s\" is called off permanently. Its votes will never be counted.",
		         contest);
	else if (kind == NOTICE_WITHDRAWAL)
		talk_say(TALK_PLAIN, "%s withdraws from \"%s\".", option, contest);
	else if (kind == NOTICE_NAMED)
		talk_say(TALK_PLAIN, "A candidate is added to \"%s\".", contest);
	else
		talk_say(TALK_PLAIN, "A correction to \"%s\".", option == NULL ? contest : option);
}

static void say_decision(unsigned int kind, const char *contest, const char *option)
{
	static const char *const what[] = {
		[DECISION_LOT] = WORDS("A lot was drawn"),
		[DECISION_DECLINED] = WORDS("An elected candidate declined"),
		[DECISION_ANNULLED] = WORDS("The result was annulled"),
		[DECISION_OTHER] = WORDS("A decision"),
		[DECISION_RUN_OFF] = WORDS("Run-off won"),
	};

	talk_say(TALK_PLAIN, "%s: %s%s%s.", talk_word(what[kind]), contest, option == NULL ? "" : ", ",
	         option == NULL ? "" : option);
	if (kind == DECISION_LOT && option != NULL)
		talk_say(TALK_PLAIN, "This means that %s has won the tie.", option);
}

static enum status show_notice(const struct election *e, const struct tx *tx)
{
	const struct manifest *m = election_manifest(e);
	const struct manifest_contest *c;
	const char *contest, *option;
	struct amend_notice n;
	enum status st = amend_notice_decode(&n, tx, m->languages_len);

	if (st != ST_OK)
		return st;
	c = n.contest == AMEND_WHOLE ? NULL : &m->contests[n.contest];
	contest = c == NULL ? m->title.in[0] : c->title.in[0];
	option = c == NULL || n.option == AMEND_WHOLE ? NULL : c->options[n.option].name.in[0];
	if (tx->type == TX_NOTICE)
		say_notice(n.kind, contest, option);
	else
		say_decision(n.kind, contest, option);
	show_texts(m, &n.texts);
	return tx->type == TX_DECISION ? show_succession(e, &n) : ST_OK;
}

static enum status show_cancel(const struct manifest *m, const struct tx *tx)
{
	struct amend_cancel c;
	enum status st = amend_cancel_decode(&c, tx, m->languages_len);

	if (st != ST_OK)
		return st;
	talk_say(TALK_STOP, "The election is cancelled permanently. No votes will be counted, and "
	         "there will be no result.");
	show_texts(m, &c.texts);
	return ST_OK;
}

static enum status show_extend(const struct election *e, const struct tx *tx)
{
	char then[CLOCK_TEXT_BYTES], now[CLOCK_TEXT_BYTES];
	struct amend_extend x;
	struct election_day day;
	enum status st = amend_extend_decode(&x, tx);

	if (st != ST_OK)
		return st;
	election_day(e, &day);
	clock_format_here(then, x.closes);
	clock_format_here(now, day.closes);
	if (x.closes != day.closes)
		talk_say(TALK_PLAIN, "The polls stay open until %s, instead of %s.", then, now);
	clock_format_here(then, x.members_close);
	clock_format_here(now, day.members_close);
	if (x.members_close != day.members_close)
		talk_say(TALK_PLAIN, "Members can vote until %s, instead of %s.", then, now);
	return ST_OK;
}

/* --- changes to the roll --------------------------------------------------------------------- */

static void show_change(const struct manifest *m, struct amend_card c)
{
	char old[CREDENTIAL_FINGERPRINT_TEXT], new[CREDENTIAL_FINGERPRINT_TEXT];
	size_t len = group_element_len(m->suite);

	credential_fingerprint_format(old, credential_fingerprint(m->election_id, c.old_key, len));
	credential_fingerprint_format(new, credential_fingerprint(m->election_id, c.new_key, len));
	if (c.reason == CARD_PROXY_GIVEN)
		talk_say(TALK_LIST, "A proxy votes on behalf of a voter, using card %s. Card %s is "
		         "cancelled.", new, old);
	else if (c.reason == CARD_ADDED)
		talk_say(TALK_LIST, "A late voter is added, with the card %s. Write down who it is: the "
		         "trustees will ask.", new);
	else if (c.reason == CARD_PAPER)
		talk_say(TALK_LIST, "Tellers enter a voter's paper ballot with card %s. Card %s is "
		         "cancelled.", new, old);
	else if (c.reason == CARD_REMOVED)
		talk_say(TALK_LIST, "The voter with card %s is removed, and can no longer vote.", old);
	else if (c.reason == CARD_PROXY_WITHDRAWN)
		talk_say(TALK_LIST, "A proxy has been withdrawn. The voter now uses card %s. Card %s is "
		         "cancelled.", new, old);
	else
		talk_say(TALK_LIST, "The lost card %s is cancelled and replaced by card %s.",
		         old, new);
}

static enum status show_card(const struct manifest *m, const struct tx *tx)
{
	struct amend_card c;
	enum status st = amend_card_decode(&c, tx);

	for (size_t i = 0; st == ST_OK && i < c.count; i++)
		show_change(m, amend_card_at(&c, i));
	return st;
}

static enum status show_roll(const struct election *e, const struct tx *tx)
{
	const struct manifest *m = election_manifest(e);
	const struct roll *roll = election_roll(e);
	struct roll_counts n;
	struct amend_roll c;
	enum status st = amend_roll_decode(&c, tx);

	if (st != ST_OK || (st = count_roll_change(&n, e, &c)) != ST_OK)
		return st;
	for (unsigned int i = 0; i < m->styles_len; i++)
		if (n.struck[i] + n.added[i] > 0)
			talk_say(TALK_LIST, "%s: %u removed, %u added", m->units[m->styles[i].unit].name.in[0],
			         n.struck[i], n.added[i]);
	talk_say(TALK_LIST, "The number of voters changes from %u to %u.", roll_voters(roll),
	         c.count - roll->vacant);
	pages_weights(m, roll_voters_weight(roll), c.weight_sum - roll->vacant_weight);
	return ST_OK;
}

/* --- entry point ----------------------------------------------------------------------------- */

enum status pages_motion(const struct election *e, const struct proposal *p)
{
	const struct manifest *m = election_manifest(e);
	uint8_t *wire;
	struct tx tx;
	enum status st = act_unsigned(&tx, &wire, m, p);

	if (st == ST_OK && (tx.type == TX_NOTICE || tx.type == TX_DECISION))
		st = show_notice(e, &tx);
	else if (st == ST_OK && tx.type == TX_CANCEL)
		st = show_cancel(m, &tx);
	else if (st == ST_OK && tx.type == TX_EXTEND)
		st = show_extend(e, &tx);
	else if (st == ST_OK && tx.type == TX_CARD_CHANGE)
		st = show_card(m, &tx);
	else if (st == ST_OK)
		st = tx.type == TX_ROLL_CHANGE ? show_roll(e, &tx) : ST_FORMAT;
	free(wire);
	return st;
}
