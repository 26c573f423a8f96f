/*
 * pace.c: tells a held key from repeated presses by their timing (pace.h).
 */
#include "voter-client/kiosk/full/pace.h"

#include "voter-client/kiosk/session/votes.h"

void pace_init(struct pace *p)
{
	*p = (struct pace){ .at = AT_COUNT, .turn = { .kind = PRESS_OTHER } };
}

void pace_new_page(struct pace *p, uint64_t now_ms)
{
	p->is_new = true;
	p->is_waiting = false;
	p->since_ms = now_ms;
}

bool pace_show(struct pace *p, const struct session *s, uint64_t now_ms)
{
	if (p->at == s->at && p->over == s->over && p->place == s->place &&
	    p->from_review == s->from_review && p->in_order == s->in_order && p->test == s->test &&
	    p->paper == s->paper)
		return false;
	p->at = s->at;
	p->over = s->over;
	p->place = s->place;
	p->from_review = s->from_review;
	p->in_order = s->in_order;
	p->test = s->test;
	p->paper = s->paper;
	pace_new_page(p, now_ms);
	return true;
}

/* The pause that is needed between two selections in a row. */
static uint64_t min_pause_ms(const struct session *s)
{
	/* manifest_named counts the options, without placeholder candidates. */
	bool gives_points = s->at == AT_CONTEST && s->over == OVER_NONE &&   /* over: the overlay */
	                    (s->in_order || votes_in_points(votes_contest(s, s->place))) &&
	                    s->focus < manifest_named(votes_contest(s, s->place));

	return gives_points || session_is_typing(s) ? PACE_AGAIN_MS : PACE_REST_MS;
}

/*
 * Handles a key that turns pages, which must not skip contests while it is held.  A person may
 * repeat it at any steady speed.  Auto-repeat is recognised by a long first gap followed by very
 * short ones.
 */
static enum pace_verdict filter_paging(struct pace *p, const struct press *key, uint64_t now_ms)
{
	uint64_t pause_ms = p->was_quiet ? now_ms - p->turn_ms : 0;
	bool is_again = p->turn.kind == key->kind && p->turn.c == key->c && pause_ms < PACE_DELAY_MS;

	p->is_stream = is_again && (p->is_stream || pause_ms == 0 || pause_ms >= PACE_SOON_MS);
	p->turn = *key;
	p->turn_ms = now_ms;
	p->was_quiet = false;
	if (!p->is_stream)
		return PACE_YES;
	if (pause_ms < PACE_TURN_MS)
		return PACE_NO;
	p->is_waiting = true;
	p->waiting = *key;
	return PACE_LATER;
}

static bool moves_focus(const struct press *key, const struct session *s)
{
	return key->kind == PRESS_UP || key->kind == PRESS_DOWN ||
	       (key->kind == PRESS_CHAR && key->c == '1' && s->set.scan == 0);
}

void pace_quiet(struct pace *p, uint64_t now_ms)
{
	p->quiet_ms = now_ms;
	p->was_quiet = true;
}

/* press_hand: input state between keys. */
enum pace_verdict pace_filter(struct pace *p, const struct press *key,
                              const struct press_hand *hand, const struct session *s,
                              uint64_t now_ms)
{
	uint64_t pause_ms = p->quiet_ms > p->since_ms ? p->quiet_ms - p->since_ms : 0;
	bool is_select = press_is_select(key, hand, s), is_again = is_select && p->was_select;

	if (key->kind == PRESS_TOUCH)   /* a touch selects only on release */
		return PACE_YES;
	p->since_ms = now_ms;
	p->was_select = is_select && key->kind != PRESS_RELEASE;
	p->is_waiting = false;
	if (press_is_of_code(key, hand, s))
		return PACE_YES;
	if (pause_ms >= PACE_REST_MS)
		p->is_new = false;
	if (press_is_turn(key, s))
		return filter_paging(p, key, now_ms);
	p->turn.kind = PRESS_OTHER;
	/* A keyboard repeats only the latest key, so no selection key is held from the last screen. */
	if (moves_focus(key, s))
		p->is_new = false;
	if (!is_select)
		return PACE_YES;
	if (p->is_new || (is_again && pause_ms < min_pause_ms(s)))
		return PACE_NO;
	if (!is_again || key->kind == PRESS_RELEASE || pause_ms >= PACE_DELAY_MS)
		return PACE_YES;
	p->is_waiting = true;
	p->waiting = *key;
	return PACE_LATER;
}

bool pace_due(struct pace *p, struct press *key, uint64_t now_ms)
{
	if (!p->is_waiting || now_ms - p->since_ms < PACE_HELD_MS)
		return false;
	p->is_waiting = false;
	p->is_stream = false;
	*key = p->waiting;
	return true;
}
