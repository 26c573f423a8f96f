/*
 * offer.c: the sentences and the question of offer.h.
 */
#include "tally-server/join/run_off/offer.h"

#include "common/desk/statement/register_count.h"
#include "common/explain/result_words.h"
#include "common/member/evening.h"
#include "common/member/next_ballot.h"
#include "common/member/next_draft.h"
#include "common/member/role_program.h"
#include "common/prompt/answer.h"
#include "common/prompt/busy.h"
#include "common/words/words.h"
#include "tally-server/join/further/next_step.h"

#include <stdlib.h>
#include <unistd.h>

/* Returns NULL without a result, or if memory runs out. */
static struct result *result_of(const struct role *r)
{
	const struct workspace *d = &r->now->workspace;
	struct result *result = NULL;

	if (role_is_sound(r) && d->has_chain && d->due.act == DUE_NOTHING)
		(void)!result_new(&result, d->audit.election, false);
	return result;
}

/* A motion that is tied, or misses its majority, is simply not carried. */
static bool is_unsettled(const struct result_contest *c)
{
	return !result_is_motion(c) && !run_off_has_ruling(c);
}

static bool awaits_lot(const struct result *r)
{
	uint16_t tied[LIMIT_OPTIONS];

	for (const struct result_contest *c = r->contests; c < r->contests + r->contests_len; c++)
		if (result_with_status(c, RESULT_TIED, tied) > 0 && is_unsettled(c))
			return true;
	return false;
}

static void add_for_organiser(struct notices *to, const struct roles *all, const struct evening *e)
{
	const struct result *r = evening_open_vote(e);

	if (awaits_lot(e->vote[e->count - 1]))
		notices_add(to, TALK_NEXT, "To record who has won the tie, for example by lot, type: more");
	if (register_count_is_awaited(&roles_main(all)->now->workspace))
		return; /* `next` refuses until then */
	if (next_ballot_has_any_run_off(r) && next_step_is_offered(all))
		notices_add(to, TALK_NEXT, "For a run-off on these computers, type: next");
	else if (next_ballot_has_any_run_off(e->vote[e->count - 1]))
		notices_add(to, TALK_NEXT, "For a run-off, type quit, and then: %s",
		            r->manifest->rehearsal ? "kalpis new --again --rehearse" :
		                                     "kalpis new --again");
}

static void add_for_others(struct notices *to, const struct role *role, const struct result *r)
{
	const struct workspace *d = &role->now->workspace;

	if (!next_ballot_has_any_run_off(r) || next_draft_obstacle(d, &role->now->held) != NULL)
		return;
	notices_add(to, TALK_WAIT,
	            role->member.slot < SLOT_HOSTS ?
	                WORDS("A run-off may follow, and it needs you. Ask the organiser before you "
	                      "leave.") :
	                WORDS("A run-off may follow. Leave this computer switched on."));
}

void run_off_add_next(struct notices *to, const struct roles *all)
{
	const struct role *main = roles_main(all);
	const struct workspace *d = &main->now->workspace;
	struct evening e = { .count = 0 };

	if (role_is_sound(main) && d->has_chain && d->due.act == DUE_NOTHING &&
	    !next_step_is_under_way(d) && evening_read(&e, &main->member, d->audit.election) == ST_OK) {
		if (all->role[0].member.slot == SLOT_ORGANISER)
			add_for_organiser(to, all, &e);
		else
			add_for_others(to, main, evening_open_vote(&e));
	}
	evening_free(&e);
}

/* --- kalpis new --again ---------------------------------------------------------------------- */

static enum status ask(bool *is_taken, const struct member *m, const struct people *people,
                       const struct result *r, struct fault *fault)
{
	char *text = NULL;
	size_t len;
	enum status st;

	next_ballot_print_run_off(r, NULL);
	talk_say(TALK_PLAIN, "A run-off is a new election with the same people. They all join again, "
	                     "and the voters get new cards.");
	if (answer_word(is_taken, "To hold it, type [run-off]. To start with your earlier answers "
	                          "instead, press Enter") != ST_OK)
		return talk_interrupted(fault);
	if (!*is_taken)
		return ST_OK;
	if ((st = next_ballot_write_people(&text, &len, people, r)) == ST_OK) {
		st = member_written(
			m,
			member_update(member_path(m, MEMBER_KEYS "/" ROLE_PREPARED_ELECTION).text, text, len),
			fault);
	} else {
		(void)fault_set(fault, st, "the run-off cannot be filled in: %s", fault_reason(st));
		fault_next(fault, "To answer the questions, type: kalpis new");
	}
	free(text);
	if (st == ST_OK)
		talk_say(TALK_PLAIN,
		         "Afterwards, you can record its winner in the first election, so everybody "
		         "keeps their old secret words too. To open it again, they type: "
		         "kalpis join --finished");
	return st;
}

enum status run_off_offer(bool *is_taken, const struct member *m, const struct enter_options *o,
                          struct fault *fault)
{
	static struct role last;
	struct member *all;
	size_t i = member_list(&all, o->home);
	struct result *r = NULL;
	enum status st = ST_OK;

	*is_taken = false;
	(void)unlink(
		member_path(m, MEMBER_KEYS "/" ROLE_PREPARED_ELECTION).text); /* of an earlier try */
	while (i > 0 && (all[i - 1].slot != SLOT_ORGANISER || !member_has_election(&all[i - 1])))
		i--;
	if (i > 0 && o->reuses_answers && o->visit.definition == NULL) {
		last.member = all[i - 1];
		busy_begin(busy_print);
		if ((st = roles_load(&last, "run-off", fault)) == ST_OK)
			r = result_of(&last);
		busy_end();
	}
	/* After a rehearsal, the same command begins the real election. */
	if (r != NULL && next_ballot_has_any_run_off(r) &&
	    r->manifest->rehearsal == o->visit.is_rehearsal)
		st = ask(is_taken, m, &last.now->workspace.people, r, fault);
	result_free(r);
	snapshot_free(last.now);
	last.now = NULL;
	free(all);
	return st;
}
