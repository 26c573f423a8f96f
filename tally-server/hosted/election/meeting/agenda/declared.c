/*
 * declared.c: fills in a contest of a result from a meeting's own records (declared.h).
 */
#include "tally-server/hosted/election/meeting/agenda/declared.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"

#include <string.h>

/* A meeting elects no more people to an office than one ballot has names, and as many decline. */
enum { NAMES_MAX = 2 * MEETING_OPTIONS };

static struct {
	struct result result;
	struct manifest_contest def;
	struct manifest_option option[NAMES_MAX];
	uint64_t counts[WAYS][1 + NAMES_MAX]; /* the blank votes come first */
	struct result_contest contest;
} now;

struct result_locale meeting_locale(void)
{
	return (struct result_locale){ 0, words_user_language() };
}

static struct result_contest *begin(const struct meeting_question *q, unsigned int ways)
{
	struct result_contest *c = &now.contest;

	memset(&now, 0, sizeof(now));
	now.result.stated = (struct stated){ .things = q->has_things, .is_meeting = true };
	now.result.contests = c;
	now.def = (struct manifest_contest){
		.type = CONTEST_CHOOSE, .blank = true, .ciphertexts_len = 1, .options = now.option
	};
	c->result = &now.result;
	c->contest = &now.def;
	c->has_outcome = true;
	c->waits_for = MANIFEST_NONE;
	c->ways = ways;
	for (unsigned int w = 0; w < ways; w++)
		c->view[w] = (struct view){ .contest = &now.def, .counts = now.counts[w], .is_told = true };
	return c;
}

static uint16_t add_option(const char *name, enum result_status status)
{
	const uint16_t i = now.def.options_len++;

	now.def.ciphertexts_len++;
	now.option[i] = (struct manifest_option){ .id = "", .name.in = { name } };
	now.contest.option[i].status = status;
	return i;
}

const struct result_contest *meeting_declare_count(const struct meeting_question *q,
                                                   const struct counted *counted)
{
	struct result_contest *c = begin(q, counted->ways);
	const struct outcome *o = &counted->outcome;

	c->outcome = *o;
	c->rule = now.def.outcome = meeting_majority_rule(q);
	now.def.outcome.min_votes = 0; /* `o` has applied it */
	for (unsigned int i = 0; i < q->names; i++) {
		const bool is_tied = o->is_tied[i] && o->elected < q->seats;

		(void)add_option(q->name[i], o->is_elected[i] ? RESULT_ELECTED : /* it is option i */
		                                 is_tied ? RESULT_TIED :
		                                           RESULT_NOT_ELECTED);
		c->option[i].reason = counted->is_drawn[i] ? RESULT_BY_LOT : RESULT_BY_VOTES;
		c->lots += counted->is_drawn[i];
	}
	for (unsigned int w = 0; w < c->ways; w++) {
		now.counts[w][0] = counted->way[w].blank;
		memcpy(&now.counts[w][1], counted->way[w].votes, sizeof(counted->way[w].votes));
		c->view[w].decimals = counted->way[w].decimals;
	}
	if (q->is_motion) {
		now.option[0].id = "yes";
		now.option[1].id = "no";
	}
	return c;
}

const struct result_contest *meeting_declare_office(const struct meeting *h,
                                                    const struct meeting_question *q)
{
	struct result_contest *c = begin(q, 1);

	for (const struct meeting_question *v = h->question; v < h->question + h->questions; v++)
		for (unsigned int i = 0; meeting_office(h, v) == meeting_office(h, q) && i < v->names;
		     i++) {
			const bool holds = (meeting_seat_holders(v) >> i & 1) != 0;
			uint16_t option;

			if ((!holds && (v != q || v->seat[i] != MEETING_DECLINED)) ||
			    now.def.options_len == NAMES_MAX)
				continue;
			option = add_option(meeting_person(v, i), holds ? RESULT_ELECTED : RESULT_DECLINED);
			if (v > q && v->is_runoff) {
				c->run_off[option].vote = (uint32_t)(v - h->question) + 1;
				c->drawn[option] = ++c->lots;
			}
		}
	return c;
}
