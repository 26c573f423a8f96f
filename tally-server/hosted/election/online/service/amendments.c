/*
 * amendments.c: proposes the oldest waiting amendment to the trustees, and announces it.
 */
#include "tally-server/hosted/election/online/service/amendments.h"

#include "common/audit/run_off.h"
#include "common/audit/succession/result_run_off.h"
#include "common/explain/result_words.h"
#include "common/ledger/amend.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/online/joint/awaited.h"
#include "tally-server/hosted/election/online/service/notices.h"
#include "tally-server/hosted/election/online/service/personal.h"
#include "tally-server/hosted/election/online/service/propose.h"

#include <string.h>

enum { LOT_EXPECTED_MIN = 2 };

enum amendment_kind amendments_next_kind(const struct election_dir *dir)
{
	struct amendments list;

	amendments_read(&list, dir);
	return list.count > 0 ? list.at[0].kind : AMENDMENT_PLAIN;
}

bool amendments_can_win(const struct result *r, const struct amendment *a)
{
	const struct result_contest *c = a->contest < r->contests_len ? &r->contests[a->contest] : NULL;

	if (c == NULL || a->option >= c->contest->options_len)
		return false;
	return c->option[a->option].status == RESULT_TIED ||
	       (a->kind == AMENDMENT_RUN_OFF ? result_is_contender :
	                                       result_is_equal_leader)(c, a->option);
}

bool amendments_is_winner(const struct result_contest *c, uint16_t option)
{
	const struct amendment a = {
		.type = TX_DECISION, .kind = AMENDMENT_WINNER, .contest = c->index, .option = option
	};

	return amendments_find(c->result->election, &a) != 0;
}

uint32_t amendments_open_seats(const struct result_contest *c)
{
	uint32_t seats = result_is_motion(c) ? 0 : run_off_missed_seats(c);

	for (uint16_t i = 0; seats > 0 && i < c->contest->options_len; i++)
		seats -= c->option[i].status == RESULT_NOT_ELECTED && amendments_is_winner(c, i);
	return seats;
}

/* --- the step --------------------------------------------------------------------------------- */

const char *amendments_order(const struct amendment *a)
{
	return a->kind == AMENDMENT_CORRECTION ? "correct" :
	       a->type == TX_NOTICE            ? "withdraw" :
	       amendment_names_winner(a)       ? "lot" :
	                                         "decline";
}

bool amendments_is_on_ballot(const struct manifest *m, const struct amendment *a)
{
	if (a->kind >= AMENDMENT_DECLINE)
		return a->contest < m->posts_len && a->option < m->contests[a->contest].options_len;
	/* sure_len counts the named options, without the spare ones. */
	return a->contest < m->contests_len &&
	       (a->option < m->contests[a->contest].sure_len ||
	        (a->kind == AMENDMENT_CORRECTION && a->option == AMEND_WHOLE));
}

static uint8_t kind_on_chain(const struct amendment *a)
{
	if (a->kind >= AMENDMENT_WINNER)
		return a->kind == AMENDMENT_WINNER ? DECISION_OTHER : DECISION_RUN_OFF;
	if (a->type == TX_DECISION)
		return amendment_is_lot(a) ? DECISION_LOT : DECISION_DECLINED;
	return a->kind == AMENDMENT_CORRECTION ? NOTICE_CORRECTION : NOTICE_WITHDRAWAL;
}

size_t amendments_find(const struct election *e, const struct amendment *a)
{
	const bool is_notice = a->type == TX_NOTICE;
	struct election_notice n;

	for (size_t i = 0; (is_notice ? election_notice_at : election_decision_at)(e, i, 0, &n); i++)
		if (n.kind == kind_on_chain(a) && n.contest == a->contest && n.option == a->option &&
		    (a->kind != AMENDMENT_CORRECTION || strcmp(n.text, a->text) == 0))
			return i + 1;
	return 0;
}

static bool has_lapsed(const struct online *o, const struct amendment *a)
{
	struct result *r = NULL;
	bool is_possible = online_phase(o) == (a->type == TX_NOTICE ? ONLINE_OPEN : ONLINE_FINAL);

	if (is_possible && (amendment_is_lot(a) || a->kind == AMENDMENT_RUN_OFF) &&
	    result_new(&r, o->conductor.chain.election, false) == ST_OK)
		is_possible = amendments_can_win(r, a);
	result_free(r);
	return !is_possible || (a->type == TX_DECISION && awaited_is_refused(o)) ||
	       clock_unix_min() >= a->asked + PROPOSE_REQUEST_MIN;
}

bool amendments_expect_lot(const struct online *o)
{
	struct amendments list;
	const struct amendment *last;

	amendments_read(&list, &o->dir);
	last = list.count == 0 ? NULL : &list.at[list.count - 1];
	return last != NULL && last->type == TX_DECISION && o->conductor.chain.election != NULL &&
	       clock_unix_min() < last->asked + LOT_EXPECTED_MIN &&
	       amendments_find(o->conductor.chain.election, last) == 0 && !has_lapsed(o, last);
}

static enum status announce(const struct online *o, const struct amendment *a, struct fault *fault)
{
	const struct manifest_contest *c = &o->conductor.chain.manifest->contests[a->contest];
	const char *name = a->option == AMEND_WHOLE ? c->title.in[0] : c->options[a->option].name.in[0];
	char key[64], text[ONLINE_TEXT + PERSONAL_RESULT_BYTES];
	enum status st;

	(void)snprintf(key, sizeof(key), "%s-%u-%u", a->type == TX_NOTICE ? "withdrawn" :
	               amendments_order(a), a->contest, a->option);
	if (a->kind == AMENDMENT_DECLINE) {
		(void)snprintf(text, ONLINE_TEXT, words_in(o->language, "%s has declined the seat in "
		               "\"%s\".\n\nThe organiser's statement is: %s\n\n"), name, c->title.in[0],
		               a->text);
		personal_describe_result(text + strlen(text), o);
	} else if (a->kind == AMENDMENT_CORRECTION) {
		(void)snprintf(key, sizeof(key), "corrected-%zu",
		               amendments_find(o->conductor.chain.election, a));
		(void)snprintf(text, sizeof(text), words_in(o->language, "The organiser has published a "
		               "correction about \"%s\":\n\n%s\n\nVotes that were already cast still "
		               "count, and cannot be changed."), name, a->text);
	} else if (a->type == TX_NOTICE) {
		(void)snprintf(text, sizeof(text), words_in(o->language, "%s has withdrawn from \"%s\" and "
		               "cannot be elected. Votes that were already cast cannot be changed.\n\nThe "
		               "organiser's statement is: %s"), name, c->title.in[0], a->text);
	} else {
		(void)snprintf(text, ONLINE_TEXT,
		               a->kind >= AMENDMENT_WINNER ?
		                   words_in(o->language, "The open seat in \"%s\" goes to %s.\n\n"
		                                         "The organiser's statement is: %s\n\n") :
		                   words_in(o->language, "The tie in \"%s\" was settled in favour of %s."
		                                         "\n\nThe organiser's statement is: %s\n\n"),
		               c->title.in[0], name, a->text);
		personal_describe_result(text + strlen(text), o);
	}
	st = notices_tell_members(o, key, text, fault);
	return st == ST_OK ? outbox_tell_organiser(o, key, text, fault) : st;
}

static enum status propose(struct online *o, const struct amendment *a, struct fault *fault)
{
	const struct manifest_contest *c = &o->conductor.chain.manifest->contests[a->contest];
	uint8_t run_off[ELECTION_ID_BYTES];
	const bool is_verified = hex_decode(run_off, sizeof(run_off), a->run_off,
	                                    strlen(a->run_off)) == ST_OK;
	const struct proposal_request r = {
		.type = a->type, .text = a->text,
		.details = { .kind = draft_kind_name(a->type, kind_on_chain(a)), .contest = c->id,
		             .option = a->option == AMEND_WHOLE ? NULL : c->options[a->option].id,
		             .run_off = is_verified ? run_off : NULL }
	};

	return proposal_request(&o->conductor, &r, fault);
}

enum status step_amendments(struct online *o, struct fault *fault)
{
	const struct manifest *m = o->conductor.chain.manifest;
	struct amendments list;
	const struct amendment *a = list.at;
	const char *pending;
	size_t done = 1;
	enum status st;

	amendments_read(&list, &o->dir);
	if (list.count == 0 || o->conductor.chain.election == NULL)
		return ST_OK;
	if (!amendments_is_on_ballot(m, a))
		return fault_set(fault, ST_FORMAT, "%s cannot be read: %s", STATE_AMENDMENTS,
		                 fault_reason(ST_FORMAT));
	pending = proposal_pending(&o->conductor);
	if (amendments_find(o->conductor.chain.election, a) != 0) {
		st = a->kind == AMENDMENT_KEEP ? ST_OK : announce(o, a, fault);
	} else if (has_lapsed(o, a)) {
		st = propose_tell_lapse(o, amendments_order(a),
		                        FORMAT("%llu-%u-%u", (unsigned long long)a->asked, a->contest,
		                               a->option),
		                        fault);
		/* The winner's decline lapses too, or it would move up a successor who wants to stay. */
		while (done < list.count && list.at[done - 1].kind == AMENDMENT_KEEP)
			done++;
	} else {
		return pending == NULL ? propose(o, a, fault) : ST_OK;
	}
	if (st != ST_OK)
		return st;
	if (pending != NULL && strcmp(pending, tx_type_name(a->type)) == 0)
		proposal_drop(&o->conductor);
	list.count -= done;
	memmove(list.at, list.at + done, list.count * sizeof(list.at[0]));
	o->conductor.has_advanced = true;
	return amendments_write(&list, &o->dir, fault);
}
