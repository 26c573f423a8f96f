/*
 * result_posts.c: counts the contests in order, applies decisions, and counts posts again
 * (docs/spec/slate.md §2, §3; protocol.md 8.10).
 *
 * Invariant: a count never takes back an option that an earlier count left out, so a post is
 * counted again at most once for each option.
 */
#include "common/audit/result_count.h"

#include "common/audit/result_rules.h"
#include "common/audit/succession/result_run_off.h"
#include "common/base/alloc.h"

#include <stdlib.h>
#include <string.h>

enum status result_begin_contests(struct result *r)
{
	const struct manifest *m = r->manifest;

	if ((r->contests = alloc_zero(m->posts_len, sizeof(*r->contests))) == NULL)
		return ST_NO_MEMORY;
	r->contests_len = m->contests_len;
	r->posts_len = m->posts_len;
	for (struct result_contest *c = r->contests; c < r->contests + r->posts_len; c++) {
		c->result = r;
		c->index = (uint16_t)(c - r->contests);
		c->contest = &m->contests[c->index];
		c->rule = c->contest->outcome;
		for (uint16_t i = 0; i < LIMIT_OPTIONS; i++)
			c->other_post[i] = c->moved_from[i] = MANIFEST_NONE;
	}
	return ST_OK;
}

/* 1.5 */
static bool is_counted_post(const struct result_contest *c)
{
	return c->contest->is_post && (c->ways > 0 || c->contest->is_uncontested);
}

static bool has_won(const struct result_contest *c, uint16_t option)
{
	return c->won_in[option] > 0;
}

static bool is_unsettled(const struct result_contest *c, uint16_t option)
{
	return c->option[option].status == RESULT_TIED || c->option[option].status == RESULT_UNDECIDED;
}

/* 2.1: an annulled option can hold a seat too. */
static bool holds_seat(const struct result_contest *c, uint16_t option)
{
	return (c->settled.is_elected[option] || c->drawn[option] > 0) &&
	       c->option[option].status != RESULT_DECLINED;
}

/* Returns the first post before c in which `test` holds for this option's person, or for that of
 * any option in the count if `option` is AMEND_WHOLE. Returns MANIFEST_NONE if there is none. */
static uint16_t find_earlier(const struct result_contest *c, uint16_t option,
                             bool (*test)(const struct result_contest *, uint16_t))
{
	for (const uint8_t *at = c->result->manifest->counting_order; *at != c->index; at++) {
		const struct result_contest *earlier = &c->result->contests[*at];

		for (uint16_t i = 0; is_counted_post(earlier) && i < c->contest->options_len; i++) {
			const uint16_t same = i == option || (option == AMEND_WHOLE && !c->is_passed_over[i]) ?
				manifest_find_person(earlier->contest, c->contest->options[i].person) :
				MANIFEST_NONE;

			if (same != MANIFEST_NONE && test(earlier, same))
				return *at;
		}
	}
	return MANIFEST_NONE;
}

bool result_has_won_earlier(const struct result_contest *c, uint16_t option)
{
	return find_earlier(c, option, has_won) != MANIFEST_NONE;
}

bool result_is_by_run_off(const struct result_contest *c, uint16_t option)
{
	return (c->run_off[option].decision > 0 || c->run_off[option].vote > 0) &&
	       (c->drawn[option] > 0 || c->rule.is_protected[option]);
}

/* 2.2 and 3.3: decides which options the next count leaves out, and which it protects. */
static void prepare_count(struct result *r, struct result_contest *c)
{
	const bool drops_annulled = c->rule.is_format10 && c->previous != NULL;

	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		const enum result_status status = c->option[i].status;
		const uint16_t other = find_earlier(c, i, has_won);

		if (other != MANIFEST_NONE && status == RESULT_ELECTED) {
			struct result_contest *won = &r->contests[other];

			won->moved_from[manifest_find_person(won->contest, c->contest->options[i].person)] =
				c->index;
		}
		if (other != MANIFEST_NONE && (!result_is_out(c, i) || c->other_post[i] != MANIFEST_NONE)) {
			c->option[i] = (struct result_option){ RESULT_WITHDRAWN, RESULT_BY_OTHER_POST };
			c->other_post[i] = other;
		}
		c->is_passed_over[i] |= other != MANIFEST_NONE ||
		                        (r->manifest->counts_again &&
		                         (status == RESULT_DECLINED ||
		                          (drops_annulled && status == RESULT_ANNULLED &&
		                           !holds_seat(c, i))));
		c->rule.is_protected[i] = other == MANIFEST_NONE && holds_seat(c, i);
		if (!c->rule.is_protected[i])
			c->run_off[i] = (struct result_run_off){ .decision = 0 };
	}
}

static enum status count_first(struct result *r, struct result_contest *c)
{
	if (!is_counted_post(c))
		return result_count(c, MANIFEST_NONE);
	prepare_count(r, c);
	return result_count(c, find_earlier(c, AMEND_WHOLE, is_unsettled));
}

static enum status count_again(struct result *r, struct result_contest *c)
{
	struct result_contest *old = malloc(sizeof(*old));

	if (old == NULL)
		return ST_NO_MEMORY;
	*old = *c;
	if (manifest_is_ranked(c->contest)) {
		old->view[0].contest = &old->by_option;
		old->view[0].counts = old->option_counts;
	}
	c->count = (struct count){ .round = NULL };   /* `old` owns its rounds now */
	c->previous = old;
	c->after_decision = r->decisions;
	prepare_count(r, c);
	return result_count(c, MANIFEST_NONE);
}

static bool has_lost_candidate(const struct result_contest *c)
{
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if ((holds_seat(c, i) || is_unsettled(c, i)) && result_has_won_earlier(c, i))
			return true;
	return false;
}

static void note_winners(struct result_contest *c)
{
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (c->option[i].status == RESULT_ELECTED && !has_won(c, i))
			c->won_in[i] = c->result->decisions + 1;
}

enum status result_count_all(struct result *r)
{
	enum status st = ST_OK;

	for (uint16_t i = 0; st == ST_OK && i < r->posts_len; i++) {
		struct result_contest *c = &r->contests[r->manifest->counting_order[i]];

		st = count_first(r, c);
		note_winners(c);
	}
	return st;
}

void result_compare(struct result *r, const struct result *raised)
{
	for (uint16_t i = 0; i < r->posts_len; i++) {
		const struct outcome *a = &r->contests[i].outcome, *b = &raised->contests[i].outcome;

		r->contests[i].is_changed_by_removals = a->kind != b->kind ||
			memcmp(a->is_elected, b->is_elected, sizeof(a->is_elected)) != 0 ||
			memcmp(a->is_tied, b->is_tied, sizeof(a->is_tied)) != 0;
	}
}

/* --- decisions ------------------------------------------------------------------------------- */

/* protocol.md 8.10; slate.md 3.1. Returns whether this is a decline that needs a new count. */
static bool apply(struct result_contest *c, enum decision_kind kind, uint16_t option,
                  const struct result_run_off *source)
{
	bool is_due;

	if (option == AMEND_WHOLE) {
		c->is_annulled |= kind == DECISION_ANNULLED;
		for (uint16_t i = 0; c->is_annulled && i < c->contest->options_len; i++)
			if (!c->is_passed_over[i])
				c->option[i] = (struct result_option){ .status = RESULT_ANNULLED };
		return false;
	}
	if (kind == DECISION_RUN_OFF && result_may_win_run_off(c, option)) {
		c->run_off[option] = *source;
		result_give_seat(c, option, RESULT_BY_RUN_OFF);
	}
	if (kind == DECISION_OTHER || kind == DECISION_RUN_OFF || c->is_annulled ||
	    c->is_passed_over[option] ||
	    (result_decides_in_order(c) && c->has_outcome && kind != DECISION_LOT &&
	     (result_is_out(c, option) || outcome_is_reopen(&c->rule, option))))
		return false;
	is_due = kind == DECISION_DECLINED && c->result->manifest->counts_again &&
	         c->option[option].status != RESULT_NOT_ELECTED;
	if (kind == DECISION_LOT)
		result_apply_lot(c, option);
	else
		c->option[option] = (struct result_option){
			.status = kind == DECISION_DECLINED ? RESULT_DECLINED : RESULT_ANNULLED };
	return is_due;
}

/* 3.4: an option that may still win would give up the later post that its person holds. */
static void note_held_posts(struct result *r, struct result_contest *c)
{
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		if (!has_won(c, i))
			c->moved_from[i] = MANIFEST_NONE;
		for (uint16_t k = 0; is_unsettled(c, i) && k < r->posts_len; k++) {
			const uint16_t same = manifest_find_person(r->contests[k].contest,
			                                           c->contest->options[i].person);

			if (same != MANIFEST_NONE && r->contests[k].option[same].status == RESULT_ELECTED)
				c->moved_from[i] = k;
		}
	}
}

static enum status decide(struct result *r, enum decision_kind kind, uint16_t contest,
                          uint16_t option, const struct result_run_off *source)
{
	enum status st = ST_OK;

	r->decisions++;
	r->is_annulled |= kind == DECISION_ANNULLED && contest == AMEND_WHOLE;
	for (uint16_t i = 0; st == ST_OK && i < r->posts_len; i++) {
		struct result_contest *c = &r->contests[r->manifest->counting_order[i]];
		const bool is_due = (contest == c->index || contest == AMEND_WHOLE) &&
		                    apply(c, kind, option, source);

		result_vacate_lists(c);
		if (c->is_annulled)
			continue;
		if (c->waits_for != MANIFEST_NONE)
			st = count_first(r, c);
		else if (is_counted_post(c) && (is_due || has_lost_candidate(c)))
			st = count_again(r, c);
		note_winners(c);
	}
	for (uint16_t i = 0; r->manifest->counts_again && i < r->posts_len; i++)
		note_held_posts(r, &r->contests[i]);
	return st;
}

enum status result_decide(struct result *r, enum decision_kind kind, uint16_t contest,
                          uint16_t option)
{
	return decide(r, kind, contest, option,
	              &(struct result_run_off){ .decision = r->decisions + 1 });
}

enum status result_decide_run_off(struct result *r, uint16_t contest, uint16_t option,
                                  const struct result_run_off *source)
{
	return decide(r, DECISION_RUN_OFF, contest, option, source);
}

bool result_may_move_up(const struct result_contest *c, uint16_t option)
{
	const uint32_t last = c->result->decisions;

	return c->moved_from[option] != MANIFEST_NONE &&
	       (has_won(c, option) ? c->won_in[option] == last + 1 : c->after_decision == last);
}

bool result_next_mover(const struct result *r, uint16_t *post, uint16_t *option)
{
	bool is_past = *post == MANIFEST_NONE;

	for (uint16_t i = 0; i < r->posts_len; i++) {
		const struct result_contest *c = &r->contests[r->manifest->counting_order[i]];

		for (uint16_t k = 0; k < c->contest->options_len; k++) {
			if (is_past && result_may_move_up(c, k)) {
				*post = c->index;
				*option = k;
				return true;
			}
			is_past = is_past || (c->index == *post && k == *option);
		}
	}
	return false;
}
