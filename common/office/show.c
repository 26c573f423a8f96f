/*
 * show.c: prints a proposal (a transaction that needs several signatures) for the people who are
 * about to sign it.  There is one function for each type of transaction.
 */
#include "common/office/show.h"

#include "common/audit/result_count.h"
#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/define/credential.h"
#include "common/ledger/amend.h"
#include "common/office/draft.h"
#include "common/office/trustee_list.h"
#include "common/rules/mixing.h"
#include "common/text/hex.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MARGIN "             "   /* as wide as the labels before it */

enum { LABEL_BYTES = 32, TEXT_BYTES = 512 };

static const char *language_label(char out[static LABEL_BYTES], const char *language)
{
	(void)snprintf(out, LABEL_BYTES, MARGIN "%-8s ", language);
	return out;
}

/* Prints a translated text, indented to the column after the labels. */
__attribute__((format(printf, 1, 2)))
static void show_indented(const char *format, ...)
{
	char text[TEXT_BYTES];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(text, sizeof(text), fault_word(format), args);
	va_end(args);
	for (char *line = text, *end; line != NULL; line = end == NULL ? NULL : end + 1) {
		end = strchr(line, '\n');
		printf(MARGIN "%.*s\n", end == NULL ? (int)strlen(line) : (int)(end - line), line);
	}
}

void show_text(const char *label, const struct manifest *m, const struct manifest_text *text)
{
	char other[LABEL_BYTES];

	cli_words(label, "%s", text->in[0]);
	for (unsigned int i = 1; i < m->languages_len; i++)
		cli_words(language_label(other, m->languages[i]), "%s", text->in[i]);
}

/* --- phase changes ---------------------------------------------------------------------------- */

static enum status show_result(const struct election *e, const struct tx *tx)
{
	const struct manifest *m = election_manifest(e);
	const struct tally *t = election_tally(e);
	struct tx_result r;
	enum status st = tx_result_decode(&r, tx, m->format);

	if (st != ST_OK)
		return st;
	for (uint32_t i = 0; i < r.counts_len && i < t->aggregates_len; i++) {
		const struct tally_aggregate *a = &t->aggregates[i];
		const struct manifest_contest *c = &m->contests[a->contest];
		const struct manifest_option *o = manifest_slot_option(c, a->slot % c->ciphertexts_len);

		bool is_weighted = c->count == COUNT_WEIGHT || a->slot >= c->ciphertexts_len;
		char text[DIGITS_TEXT];

		cli_words(MARGIN, "%s, %s%s: %s %s", c->title.in[0],
		          m->units[t->groups[a->group].unit].name.in[0],
		          c->count != COUNT_BOTH ? "" : is_weighted ? fault_word(", weighted") :
		          fault_word(", one vote per voter"),
		                     o == NULL ? fault_word("blank") : o->name.in[0],
		          digits_text(text, words_locale(), tx_result_count(&r, i),
		                      is_weighted ? c->weight_decimals : 0));
	}
	return ST_OK;
}

static void show_advance(const struct election *e, const struct state_summary *now)
{
	const struct manifest *m = election_manifest(e);
	enum election_phase last = manifest_has_rounds(m) ? PHASE_COMPLAIN : PHASE_CONFIRM;

	if (manifest_is_belenios(m))
		show_indented(
			"END THE KEY CEREMONY: a Belenios election cannot exclude a trustee, so the\n"
			"ceremony fails, and a new manifest is needed without these missing trustees:");
	else if (now->phase == last)
		show_indented(
			"end the last step without waiting for these trustees, who are not excluded:");
	else
		show_indented("continue, and permanently EXCLUDE these missing trustees:");
	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (!trustee_in(now->acted, i) && !trustee_in(now->excluded, i))
			cli_words(MARGIN, "%u %s", i, m->trustees[i - 1].name);
}

static void show_step(const struct election *e, enum tx_type type)
{
	struct state_summary now;

	election_summary(e, &now);
	if (type == TX_ADVANCE)
		show_advance(e, &now);
	else if (type == TX_OPEN)
		show_indented("open the polls for %u voters; the roll is frozen", now.voters);
	else if (type == TX_CLOSE)
		show_indented("close the polls; ballots so far: %u", now.live);
	else if (type == TX_END)
		show_indented("no further ballots will be counted; ballots so far: %u", now.live);
}

/* Shows a proposal to restart the mixing: the trustee who is stalling it, those who stalled it
 * earlier, and the new mixers (ranked.md 6.8). */
static enum status show_mixers(const struct election *e, const struct tx *tx)
{
	const struct election_params *p = election_params(e);
	const trustee_set stalling = trustee_bit(mixing_next(p)), stalled = p->mixing.stalled;
	const struct manifest *m = election_manifest(e);
	char names[TRUSTEE_LIST_TEXT];
	struct tx_mixers msg;
	enum status st = mixing_decode(&msg, m, tx);

	params_unref(p);
	if (st != ST_OK)
		return st;
	cli_words(MARGIN, fault_word("stop waiting for: %s"), trustee_list_format(names, m, stalling));
	if (stalled != 0)
		cli_words(MARGIN, fault_word("held up earlier turns: %s"),
		          trustee_list_format(names, m, stalled));
	if (manifest_names_mixers(m))
		cli_words(MARGIN, fault_word("the votes are mixed again by: %s"),
		          trustee_list_format(names, m, msg.members));
	else
		show_indented("the votes are mixed again by the first %u trustees who sign this",
		              m->threshold);
	return ST_OK;
}

/* Shows a proposal to accept a kiosk's late close-of-poll report (protocol.md 7.10). */
static enum status show_closing(const struct manifest *m, const struct tx *tx)
{
	struct tx_closing c;
	enum status st = tx_closing_decode(&c, tx, m->format);

	if (st == ST_OK)
		show_indented("kiosk %u was offline, or somebody was voting there when the polls closed;\n"
		              "%zu of its %u ballots have not arrived yet, and count if they arrive\n"
		              "before the end", c.kiosk, c.waiting_len, c.cast);
	return st;
}

/* --- notices, decisions, cancellation and extension ------------------------------------------- */

static void show_words(const struct manifest *m, const struct amend_texts *t)
{
	char label[LABEL_BYTES];

	for (unsigned int i = 0; i < t->count; i++)
		cli_words(language_label(label, m->languages[i]), "%.*s", (int)t->len[i],
		          (const char *)t->text[i]);
}

static void show_new_winners(const struct result *r, const struct result_contest *c)
{
	const char *post = c->contest->title.in[0];

	if (c->after_decision == r->decisions && !c->contest->is_uncontested)
		cli_words("", fault_word(WORDS("\"%s\" will be counted again. Its other winners keep "
		                               "their seats.")), post);
	if (c->after_decision == r->decisions && c->rule.seats > 1 && c->ways > 0)
		cli_words("", "%s", fault_word(WORDS("If several winners decline, the order can change who "
		          "replaces them. Record the declines in the order in which they were received.")));
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		const char *name = c->contest->options[i].name.in[0];

		if (c->won_in[i] == r->decisions + 1)
			cli_words("", fault_word(WORDS("%s will be elected in \"%s\".")), name, post);
		else if (result_may_move_up(c, i))
			cli_words("", fault_word(WORDS("%s may then win a tie in \"%s\".")), name, post);
		if (c->after_decision == r->decisions && c->option[i].status == RESULT_ANNULLED &&
		    c->settled.is_elected[i])
			cli_words("",
			          fault_word(WORDS("A seat in \"%s\" will stay vacant, because it goes to "
			                           "%s, whose candidacy was annulled.")),
			          post, name);
		if (result_may_move_up(c, i))
			cli_words("", fault_word(WORDS("Ask %s first, because they would give up \"%s\". If "
			          "they would rather keep it, do not sign this yet: first record that they "
			          "decline \"%s\".")), name,
			          r->manifest->contests[c->moved_from[i]].title.in[0], post);
	}
}

/* slate.md 2.1 */
static void show_annulment(const struct result_contest *c, uint16_t option)
{
	bool frees_nobody = false;

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		frees_nobody |= (option == AMEND_WHOLE || option == i) && c->won_in[i] > 0 &&
		                c->contest->options[i].person != NULL;
	if (option != AMEND_WHOLE)
		cli_words("", "%s",
		          fault_word(
					  WORDS("An annulled candidate stays in the count. A seat "
		                    "that they have, or get after somebody declines, stays vacant.")));
	if (frees_nobody)
		cli_words("", "%s",
		          fault_word(WORDS("Whoever has won this post is still not counted for "
		                           "the posts further down the ballot.")));
}

enum status show_succession(const struct election *e, const struct amend_notice *d)
{
	const struct manifest *m = election_manifest(e);
	struct result *r;
	enum status st;

	if (d->contest == AMEND_WHOLE || !m->contests[d->contest].is_post)
		return ST_OK;
	if ((st = result_new(&r, e, false)) == ST_OK)
		st = result_decide(r, (enum decision_kind)d->kind, d->contest, d->option);
	for (uint16_t i = 0; st == ST_OK && i < r->posts_len; i++)
		show_new_winners(r, &r->contests[m->counting_order[i]]);
	if (st == ST_OK && r->posts_len > 0 && d->kind == DECISION_ANNULLED)
		show_annulment(&r->contests[d->contest], d->option);
	if (st == ST_OK && r->posts_len > 0 && d->kind == DECISION_DECLINED &&
	    d->option != AMEND_WHOLE && r->contests[d->contest].won_in[d->option] > 0 &&
	    m->contests[d->contest].options[d->option].person != NULL)
		cli_words("", "%s", fault_word(WORDS("A winner who declines cannot take a post further "
		          "down the ballot instead. Make sure that they know this.")));
	result_free(r);
	return st;
}

static enum status show_notice(const struct election *e, const struct tx *tx)
{
	const struct manifest *m = election_manifest(e);
	struct amend_notice n;
	enum status st = amend_notice_decode(&n, tx, m->languages_len);

	if (st != ST_OK)
		return st;
	show_indented("%s number %u: %s", tx_type_name(tx->type), n.number,
	              draft_kind_name(tx->type, n.kind));
	if (n.contest == AMEND_WHOLE)
		show_indented("about the election as a whole");
	else
		show_text(fault_word("contest      "), m, &m->contests[n.contest].title);
	if (n.option != AMEND_WHOLE)
		show_text(fault_word("option       "), m, &m->contests[n.contest].options[n.option].name);
	if (tx->type == TX_NOTICE && n.kind == NOTICE_CALLED_OFF)
		show_indented("this contest will NEVER be counted");
	if (n.run_off != NULL) {
		char fingerprint[80];

		hex_groups(fingerprint, n.run_off, ELECTION_ID_BYTES);
		show_indented("the run-off has the fingerprint %s", fingerprint);
	}
	cli_say("public text");
	show_words(m, &n.texts);
	return tx->type == TX_DECISION ? show_succession(e, &n) : ST_OK;
}

static enum status show_cancel(const struct election *e, const struct tx *tx)
{
	const struct manifest *m = election_manifest(e);
	struct amend_cancel c;
	enum status st = amend_cancel_decode(&c, tx, m->languages_len);

	if (st != ST_OK)
		return st;
	show_indented("CANCEL the election permanently: no votes are counted, and there is no result");
	if (c.successor != NULL) {
		printf(MARGIN "the election that follows it has the fingerprint\n" MARGIN);
		for (size_t i = 0; i < 32; i++)
			printf("%02x", c.successor[i]);
		printf("\n");
	}
	cli_say("public text");
	show_words(m, &c.texts);
	return ST_OK;
}

static enum status show_next_vote(const struct election *e, const struct tx *tx)
{
	char fingerprint[80];
	struct amend_next_vote n;
	enum status st = amend_next_vote_decode(&n, tx, election_manifest(e)->format);

	if (st != ST_OK)
		return st;
	hex_groups(fingerprint, n.successor, ELECTION_ID_BYTES);
	show_indented("name the only vote that can follow this one: %s", fingerprint);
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
		show_indented("keep the polls open until %s, instead of %s", then, now);
	clock_format_here(then, x.members_close);
	clock_format_here(now, day.members_close);
	if (x.members_close != day.members_close)
		show_indented("let members vote until %s, instead of %s", then, now);
	return ST_OK;
}

/* --- the roll -------------------------------------------------------------------------------- */

static void show_fingerprint(const struct manifest *m, const char *label, const uint8_t *key)
{
	char print[CREDENTIAL_FINGERPRINT_TEXT];

	credential_fingerprint_format(print, credential_fingerprint(m->election_id, key,
	                                                            group_element_len(m->suite)));
	printf("%s%s\n", label, print);
}

static enum status show_card(const struct election *e, const struct tx *tx)
{
	static const char *const reasons[] = {
		FAULT_TEXT("it was lost"), FAULT_TEXT("a proxy votes for this voter"),
		FAULT_TEXT("a proxy was withdrawn"), FAULT_TEXT("a late voter takes a vacant place"),
		FAULT_TEXT("tellers enter this voter's paper ballot"),
		FAULT_TEXT("the voter is REMOVED, and cannot vote with either card")
	};
	const struct manifest *m = election_manifest(e);
	struct amend_card c;
	struct roll_entry entry;
	struct election_day day;
	enum status st = amend_card_decode(&c, tx);

	if (st != ST_OK)
		return st;
	election_day(e, &day);
	for (size_t i = 0; i < c.count; i++) {
		c = amend_card_at(&c, i);
		roll_at(election_roll(e), c.place, &entry);
		show_indented("replace the card for entry %u of the roll: %s",
		              c.place, fault_word(reasons[c.reason - 1]));
		if (c.reason != CARD_ADDED)
			show_fingerprint(m, fault_word("old card     "), c.old_key);
		show_fingerprint(m, fault_word("new card     "), c.new_key);
		show_indented("ballot style %s, weight %u; %u of %u allowed replacements have been used",
		              m->styles[entry.style].id, entry.weight, day.card_changes[c.reason - 1],
		              m->day.card_changes[c.reason - 1]);
	}
	return ST_OK;
}

enum status count_roll_change(struct roll_counts *out, const struct election *e,
                              const struct amend_roll *c)
{
	const struct group *suite = election_manifest(e)->suite;
	size_t key_len = group_element_len(suite), entry_len = roll_entry_len(suite);
	struct roll_entry entry;

	*out = (struct roll_counts){ .struck = { 0 } };
	for (size_t at = 0; at < c->struck_len; at += key_len) {
		uint32_t place = roll_find(election_roll(e), c->struck + at);

		if (place == ROLL_NONE)
			return ST_ROLL;
		roll_at(election_roll(e), place, &entry);
		out->struck[entry.style]++;
	}
	for (size_t at = 0; at < c->added_len; at += entry_len) {
		roll_entry_read(&entry, suite, c->added + at);
		out->added[entry.style]++;
	}
	return ST_OK;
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
			show_indented("unit %s, style %s: %u removed, %u added",
			              m->units[m->styles[i].unit].id, m->styles[i].id, n.struck[i], n.added[i]);
	show_indented("the roll will have %u voters with a total weight of %llu; it had %u and %llu",
	              c.count - roll->vacant, (unsigned long long)(c.weight_sum - roll->vacant_weight),
	              roll_voters(roll), (unsigned long long)roll_voters_weight(roll));
	return ST_OK;
}

/* --- any proposal ----------------------------------------------------------------------------- */

static enum status show(const struct election *e, const struct tx *tx)
{
	switch (tx->type) {
	case TX_ADVANCE:
	case TX_OPEN:
	case TX_CLOSE:
	case TX_END:
		show_step(e, tx->type);
		return ST_OK;
	case TX_MIXERS:
		return show_mixers(e, tx);
	case TX_RESULT:
		return show_result(e, tx);
	case TX_KIOSK_CLOSING:
		return show_closing(election_manifest(e), tx);
	case TX_ROLL_CHANGE:
		return show_roll(e, tx);
	case TX_CARD_CHANGE:
		return show_card(e, tx);
	case TX_EXTEND:
		return show_extend(e, tx);
	case TX_NOTICE:
	case TX_DECISION:
		return show_notice(e, tx);
	case TX_CANCEL:
		return show_cancel(e, tx);
	case TX_NEXT_VOTE:
		return show_next_vote(e, tx);
	case TX_GENESIS:
	case TX_DKG_COMMIT:
	case TX_DKG_DEAL:
	case TX_DKG_COMPLAIN:
	case TX_DKG_CONFIRM:
	case TX_ROLL:
	case TX_DEVICE:
	case TX_BALLOT:
	case TX_TEST:
	case TX_SHARE:
	case TX_EVIDENCE:
	case TX_COMPLAINT:
	case TX_INCIDENT:
	case TX_REPORT:
	case TX_MIX:
	case TX_STATEMENT:
		break;
	}
	return ST_FORMAT;   /* this type is never proposed */
}

enum status show_proposal(const struct election *e, const struct proposal *p)
{
	const struct manifest *m = election_manifest(e);
	struct tx tx;
	uint8_t *wire;
	enum status st = act_unsigned(&tx, &wire, m, p);

	if (st == ST_OK) {
		cli_say("proposal     %s", tx_type_name(tx.type));
		st = show(e, &tx);
	}
	for (size_t i = 0; st == ST_OK && i < p->by_len; i++)
		cli_words(fault_word("signed by    "), "%s", act_signer_name(m, p->by[i].signer));
	free(wire);
	return st;
}
