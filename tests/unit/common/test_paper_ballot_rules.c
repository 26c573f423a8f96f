/*
 * test_paper_ballot_rules.c: paper ballots and the rest of format 5, from a plan to block building.
 * tests/reference/make/mutants/paper_ballots.py has a refusal for each clause.
 */
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */

#include "common/count/outcome.h"
#include "common/define/plan.h"   /* struct plan: an election definition in memory */
#include "common/ledger/amend.h"
#include "common/office/consent.h"

#include <stdlib.h>
#include <string.h>

enum { DEADLINE = 29001000, FINISH = 30 };   /* 2025-02-20T14:00Z */

static const unsigned int OFFICIALS[] = { ACT_REGISTRAR, ACT_OFFICER, 0 }, TRUSTEES[] = { 1, 2, 0 };
static const uint32_t YES[] = { 0, 1, 0 };

static struct town town, *t = &town;
static struct plan plan;
static struct proposal proposal;
static uint8_t body[LIMIT_TX_BYTES];
static char shown[MANIFEST_LONG_TEXT_BYTES + 1];

static void begin_plan(void)
{
	static const char *const CARDS[] = { "t1.card", "t2.card", "t3.card" };

	memset(&plan, 0, sizeof(plan));
	memcpy(plan.trustee, CARDS, sizeof(CARDS));
	plan.trustees = 3;
	plan.registrar = "registrar.card";
	plan.officer = "officer.card";
	plan.closes = "2025-02-21T14:00+00:00";
	plan.publish_min = plan.contests = 1;
	plan.title.in[0] = plan.contest[0].title.in[0] = "Bylaw";
	plan.contest[0].option[0].name.in[0] = "Yes";
	plan.contest[0].option[1].name.in[0] = "No";
	plan.contest[0].options = 2;
}

static void define(void)
{
	char *text;
	size_t len;

	plan_complete(&plan);
	assert_int_equal(plan_write(&text, &len, &plan), ST_OK);
	town_new(t, 3, text);
	free(text);
}

/* Joins the lines of a description, without their prefixes. */
static void keep_note(enum consent_kind kind, const char *label, const char *text)
{
	const size_t len = strlen(shown);

	if (kind == CONSENT_NOTE && (text[0] == '>' || strncmp(text, "Description: ", 13) == 0))
		(void)snprintf(shown + len, sizeof(shown) - len, "%s", strchr(text, ' ') + 1);
}

static void trustees_see_all_of_the_longest_text(void **state)
{
	static char text[MANIFEST_LONG_TEXT_BYTES + 1];

	for (size_t at = 0; at < MANIFEST_LONG_TEXT_BYTES; at += 5)
		memcpy(text + at, at < 9000 ? "é€" : "word ", 6);
	begin_plan();
	plan.description.in[0] = text;
	define();
	consent_ballot(&(struct consent){ keep_note, t->m, "en", 0, false });
	assert_string_equal(shown, text);
	town_free(t);
}

static void quorums_round_as_specified(void **state)
{
	const struct quorum_share third = { 1, 3, false }, over_half = { 1, 2, true };

	assert_int_equal(outcome_quorum(0, third, 0), 1);
	assert_int_equal(outcome_quorum(0, third, 9), 3);
	assert_int_equal(outcome_quorum(0, third, 10), 4);
	assert_int_equal(outcome_quorum(0, over_half, 9), 5);
	assert_int_equal(outcome_quorum(0, over_half, 10), 6);
}

static void a_card_change_has_at_most_4096_changes(void **state)
{
	static const uint8_t ZEROS[130];

	for (uint32_t count = AMEND_CHANGES_MAX; count <= AMEND_CHANGES_MAX + 1; count++) {
		struct amend_card c = { .old_key = ZEROS, .old_len = 32, .new_key = ZEROS, .new_len = 32 };
		struct writer w;
		struct tx tx;

		writer_init(&w, body, sizeof(body));
		tx_begin(&w, TX_CARD_CHANGE);
		for (c.place = 0; c.place < count; c.place++)
			amend_card_body(&w, &c);
		writer_bytes(&w, ZEROS, sizeof(ZEROS));
		assert_int_equal(tx_decode(&tx, body, w.pos), ST_OK);
		assert_int_equal(amend_card_decode(&c, &tx), count == AMEND_CHANGES_MAX ? ST_OK : ST_LIMIT);
	}
}

static void open_with_paper(uint32_t voters)
{
	begin_plan();
	plan.papers = voters;
	plan.members_close = "2025-02-20T14:00+00:00";
	define();
	assert_int_equal(t->m->day.members_close, DEADLINE);
	town_ceremony(t, 0x7);
	town_enrol(t, NULL, NULL, voters);
	town_open(t);
}

/* Drafts the check-in of the first voters.  If that succeeds, they hold the tellers' codes. */
static enum status check_in(uint32_t count)
{
	static struct draft_place changes[TOWN_VOTERS];
	static struct credential pile[TOWN_VOTERS];
	struct fault fault = { 0 };
	enum status st;

	for (uint32_t i = 0; i < count; i++) {
		town_credential(t, &pile[i]);
		changes[i].place = roll_find(election_roll(t->e), t->voter[i].key_bytes);
		memcpy(changes[i].new_key, pile[i].key_bytes, ROLL_CARD_BYTES);
	}
	st = draft_cards(&proposal, body, 1 + (size_t)count * DRAFT_PLACE_BYTES, t->e, changes, count,
	                 CARD_PAPER, &fault);
	if (st == ST_OK)
		memcpy(t->voter, pile, count * sizeof(*pile));
	return st;
}

static void a_thousand_papers_are_checked_in_together_or_not_at_all(void **state)
{
	open_with_paper(1001);
	town_block_one(t, town_ballot(t, 1000, 0, YES, 3));
	assert_int_equal(check_in(1001), ST_VOTED);
	assert_int_equal(election_roll(t->e)->papers, 0);
	assert_int_equal(check_in(1000), ST_OK);
	town_block_one(t, acts_sign(t, &proposal, OFFICIALS));
	assert_int_equal(election_roll(t->e)->papers, 1000);
	assert_int_equal(check_in(1), ST_VOTED);
	town_block_one(t, town_ballot(t, 0, 0, YES, 3));
	t->minutes = t->m->day.closes + FINISH;
	acts_step(t, TX_CLOSE);
	acts_step(t, TX_END);
	assert_int_equal(tally_fewest_beside_papers(election_tally(t->e)), 1);
	town_free(t);
}

static void a_waiting_ballot_beats_a_check_in_until_the_members_deadline(void **state)
{
	const struct draft_request later = { .members_close = "2025-02-20T20:00+00:00" };
	struct town_tx ballots[5], change;
	struct fault fault = { 0 };

	open_with_paper(5);
	for (uint32_t i = 0; i < 5; i++)
		ballots[i] = town_ballot(t, i, 0, YES, 3);
	assert_int_equal(check_in(4), ST_OK);
	change = acts_sign(t, &proposal, OFFICIALS);
	t->minutes = DEADLINE + FINISH - 1;
	for (uint32_t i = 0; i < 5; i++)
		assert_int_equal(acts_first(t, &change, &ballots[i]), i < 4 ? TX_BALLOT : TX_CARD_CHANGE);
	t->minutes++;
	assert_int_equal(acts_first(t, &ballots[0], &change), TX_CARD_CHANGE);
	town_block(t, ballots, 0);   /* town_try uses the time of the last block */
	assert_int_equal(town_try(t, &ballots[4]), ST_PHASE);
	assert_int_equal(draft_make(&proposal, body, sizeof(body), TX_EXTEND, &later, t->e, &fault),
	                 ST_OK);
	town_block_one(t, acts_sign(t, &proposal, TRUSTEES));
	town_block(t, ballots, 5);
	assert_int_equal(town_try(t, &change), ST_VOTED);
	town_tx_free(&change);
	town_free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(trustees_see_all_of_the_longest_text),
		cmocka_unit_test(quorums_round_as_specified),
		cmocka_unit_test(a_card_change_has_at_most_4096_changes),
		cmocka_unit_test(a_thousand_papers_are_checked_in_together_or_not_at_all),
		cmocka_unit_test(a_waiting_ballot_beats_a_check_in_until_the_members_deadline),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
