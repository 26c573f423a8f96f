/*
 * test_auto_policy.c: each clause of docs/spec/auto-trustee.md, and the sentences about the key.
 */
#include "common/office/auto_record.h"
#include "common/office/key_holders.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

static struct card cards[LIMIT_TRUSTEES];
static struct manifest_contest contest;
static struct manifest m;
static struct auto_facts f;

static void name(unsigned int trustee, const char *text)
{
	(void)snprintf(cards[trustee].name, sizeof(cards[trustee].name), "%s", text);
}

static void expect(enum auto_answer answer, enum auto_clause clause)
{
	const struct auto_verdict verdict = auto_policy_decide(&f);

	assert_string_equal(auto_policy_clause_name(verdict.clause), auto_policy_clause_name(clause));
	assert_int_equal(verdict.answer, answer);
}

static void expect_yes(void)
{
	expect(AUTO_YES, AUTO_NO_CLAUSE);
}

/* Facts that allow the task.  The proposal matters only for AUTO_APPROVE. */
static void begin(enum auto_task task, enum tx_type proposal)
{
	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++)
		key_holders_name(cards[i].name, "vote.example.org", i + 1);
	contest = (struct manifest_contest){ .publish_small = false };
	m = (struct manifest){
		.format = MANIFEST_FORMAT_4, .engine = "kalpis", .trustees = cards, .trustees_len = 3,
		.threshold = 2, .publish_min = 5, .contests = &contest, .contests_len = 1,
		.day.closes_automatically = true, .remote.gateways_len = 1,
	};
	f = (struct auto_facts){
		.task = task, .m = &m, .is_due = true, .confirmed = 3, .cosigners = 3,
		.proposal = proposal, .is_proposal_valid = true,
	};
	expect_yes();
}

static void holders_are_three_keys_of_one_server_of_which_two_decrypt(void **state)
{
	begin(AUTO_SIGN, TX_GENESIS);
	name(2, "Ruth Okafor");
	expect(AUTO_NEVER, AUTO_HOLDERS);
	name(2, "server:vote.example.org.net/3");
	expect(AUTO_NEVER, AUTO_HOLDERS);
	begin(AUTO_SIGN, TX_GENESIS);
	m.threshold = 1;
	expect(AUTO_NEVER, AUTO_HOLDERS);
	begin(AUTO_SIGN, TX_GENESIS);
	m.trustees_len = 4;
	name(3, "Ruth Okafor");
	expect(AUTO_NEVER, AUTO_HOLDERS);
}

static void format_is_the_usual_one_and_only_a_meeting_closes_by_hand(void **state)
{
	begin(AUTO_SIGN, TX_GENESIS);
	m.engine = "cometbft";
	expect(AUTO_NEVER, AUTO_FORMAT);
	begin(AUTO_SIGN, TX_GENESIS);
	m.belenios.administrator = "Town hall";
	expect(AUTO_NEVER, AUTO_FORMAT);
	begin(AUTO_SIGN, TX_GENESIS);
	m.day.closes_automatically = false;
	expect(AUTO_NEVER, AUTO_FORMAT);
	f.is_meeting = true;
	m.format = MANIFEST_FORMAT_3;
	expect_yes();
	m.format = MANIFEST_FORMAT_2;
	expect(AUTO_NEVER, AUTO_FORMAT);
}

static void a_key_signs_one_manifest_except_at_a_meeting(void **state)
{
	begin(AUTO_SIGN, TX_GENESIS);
	f.has_signed_other = true;
	expect(AUTO_NEVER, AUTO_FRESH_KEY);
	f.is_meeting = true;
	expect_yes();
}

static void an_exclusion_stops_the_setup_but_not_a_cancellation(void **state)
{
	begin(AUTO_CEREMONY, TX_OPEN);
	f.excluded = 1;
	expect(AUTO_NEVER, AUTO_EXCLUSION);
	f.task = AUTO_APPROVE;
	expect(AUTO_NEVER, AUTO_EXCLUSION);
	f.proposal = TX_CANCEL;
	expect_yes();
}

static void proposal_types_are_the_organisers_requests(void **state)
{
	static const enum tx_type APPROVED[] = {
		TX_OPEN, TX_EXTEND, TX_CANCEL, TX_END, TX_MIXERS, TX_NOTICE, TX_DECISION, TX_KIOSK_CLOSING,
	};
	static const enum tx_type REFUSED[] = { TX_RESULT, TX_CARD_CHANGE, TX_ADVANCE, TX_CLOSE };

	for (size_t i = 0; i < sizeof(APPROVED) / sizeof(APPROVED[0]); i++)
		begin(AUTO_APPROVE, APPROVED[i]);
	for (size_t i = 0; i < sizeof(REFUSED) / sizeof(REFUSED[0]); i++) {
		f.proposal = REFUSED[i];
		expect(AUTO_NEVER, AUTO_PROPOSAL_TYPE);
	}
	f.is_meeting = true;
	expect_yes();
	f.proposal = TX_ADVANCE;
	expect(AUTO_NEVER, AUTO_PROPOSAL_TYPE);
}

static void an_invalid_proposal_is_refused(void **state)
{
	begin(AUTO_APPROVE, TX_EXTEND);
	f.is_proposal_valid = false;
	expect(AUTO_NEVER, AUTO_PROPOSAL_VALID);
}

static void no_approval_allows_a_second_tally(void **state)
{
	begin(AUTO_DECRYPT, TX_GENESIS);
	f.has_other_tally = f.is_interrupted = true;
	for (enum auto_clause c = AUTO_HOLDERS; c < AUTO_CLAUSES; c++)
		f.reply[c] = AUTO_APPROVED;
	expect(AUTO_NEVER, AUTO_ONE_TALLY);
}

static void a_step_waits_until_it_is_due(void **state)
{
	static const enum auto_task TASKS[] = { AUTO_CEREMONY, AUTO_DECRYPT, AUTO_ERASE };

	for (size_t i = 0; i < sizeof(TASKS) / sizeof(TASKS[0]); i++) {
		begin(TASKS[i], TX_GENESIS);
		f.is_due = false;
		expect(AUTO_WAIT, AUTO_DUE);
	}
}

static void open_waits_for_every_confirmation(void **state)
{
	begin(AUTO_APPROVE, TX_OPEN);
	f.confirmed = 2;
	expect(AUTO_WAIT, AUTO_CONFIRMED);
}

static void counting_waits_for_the_finish_time(void **state)
{
	begin(AUTO_DECRYPT, TX_MIXERS);
	f.is_early = true;
	expect(AUTO_WAIT, AUTO_FINISH_TIME);
	f.task = AUTO_APPROVE;
	expect(AUTO_WAIT, AUTO_FINISH_TIME);
	f.proposal = TX_EXTEND;
	expect_yes();
}

static void decryption_waits_for_every_cosignature(void **state)
{
	begin(AUTO_DECRYPT, TX_GENESIS);
	f.cosigners = 2;
	expect(AUTO_WAIT, AUTO_COSIGNED);
}

static void expect_question(enum auto_clause clause)
{
	expect(AUTO_ASK, clause);
	f.reply[clause] = AUTO_REFUSED;
	expect(AUTO_NEVER, clause);
	f.reply[clause] = AUTO_APPROVED;
	expect_yes();
	f.reply[clause] = AUTO_UNANSWERED;
}

static void groups_below_five_or_three_at_a_meeting_are_asked_about(void **state)
{
	begin(AUTO_SIGN, TX_GENESIS);
	m.publish_min = 4;
	expect_question(AUTO_SMALL_GROUPS);
	f.is_meeting = true;
	m.publish_min = 3;
	expect_yes();
	m.publish_min = 2;
	expect_question(AUTO_SMALL_GROUPS);
	begin(AUTO_SIGN, TX_GENESIS);
	contest.publish_small = true;
	expect_question(AUTO_SMALL_GROUPS);
}

static void rare_weights_are_asked_about_as_soon_as_they_are_known(void **state)
{
	begin(AUTO_APPROVE, TX_OPEN);
	f.rare_weights = 1;
	expect_question(AUTO_WEIGHTS);
	f.proposal = TX_CANCEL;
	expect_yes();
	f.task = AUTO_DECRYPT;
	expect_question(AUTO_WEIGHTS);
	begin(AUTO_SIGN, TX_GENESIS);
	m.weights_reveal = true;
	expect_yes();
	f.is_meeting = true;
	expect_question(AUTO_WEIGHTS);
}

static void an_interruption_is_asked_about_whatever_else_was_approved(void **state)
{
	begin(AUTO_DECRYPT, TX_GENESIS);
	f.is_interrupted = true;
	f.rare_weights = 1;
	f.reply[AUTO_WEIGHTS] = AUTO_APPROVED;
	expect_question(AUTO_INTERRUPTION);
}

static uint64_t gap_to(struct auto_clock last, uint64_t now, uint64_t finish, uint8_t end)
{
	const struct auto_clock seen = { .now = now, .finish = finish, .end_block = { end } };

	return auto_record_next(&last, &seen).gap_to;
}

static void a_gap_over_five_minutes_that_ends_after_the_recorded_finish_interrupts(void **state)
{
	const struct auto_clock before = { .now = 996, .finish = 1000 };
	const struct auto_clock ended = { .now = 1001, .finish = 1000, .end_block = { 1 } };

	assert_int_equal(gap_to(before, 1001, 1000, 0), 0);
	assert_int_equal(gap_to(before, 1002, 1000, 0), 1002);
	assert_int_equal(gap_to(before, 1002, 2000, 0), 1002);
	assert_int_equal(gap_to((struct auto_clock){ .now = 10, .finish = 1000 }, 1000, 1000, 0), 0);
	assert_int_equal(gap_to((struct auto_clock){ .now = 1002, .finish = 1000, .gap_to = 1002 },
	                        1003, 1000, 1), 1002);
	assert_int_equal(gap_to(ended, 5000, 1000, 1), 0);
	assert_int_equal(gap_to(ended, 1002, 1000, 2), 1002);
}

static void the_sentence_follows_the_signed_names(void **state)
{
	char text[KEY_HOLDERS_TEXT];

	begin(AUTO_SIGN, TX_GENESIS);
	name(0, "Ruth");
	assert_string_equal(key_holders_sentence(text, &m, "en"), "The server vote.example.org holds "
	                    "the key. Its operator could read your vote. Anybody can check the count.");
	name(1, "Jun");
	assert_string_equal(key_holders_sentence(text, &m, "en"), "Decrypting needs 2 of these 3 "
	                    "trustees: Ruth, Jun, server:vote.example.org/3.");
	name(2, "Lea");
	assert_string_equal(key_holders_sentence(text, &m, "en"),
	                    "Decrypting needs 2 of these 3 people: Ruth, Jun, Lea.");
	m.trustees_len = 2;
	name(0, "server:a.example/1");
	name(1, "server:b.example/2");
	assert_string_equal(key_holders_sentence(text, &m, "en"),
	                    "Decrypting needs 2 of these servers: a.example, b.example.");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(holders_are_three_keys_of_one_server_of_which_two_decrypt),
		cmocka_unit_test(format_is_the_usual_one_and_only_a_meeting_closes_by_hand),
		cmocka_unit_test(a_key_signs_one_manifest_except_at_a_meeting),
		cmocka_unit_test(an_exclusion_stops_the_setup_but_not_a_cancellation),
		cmocka_unit_test(proposal_types_are_the_organisers_requests),
		cmocka_unit_test(an_invalid_proposal_is_refused),
		cmocka_unit_test(no_approval_allows_a_second_tally),
		cmocka_unit_test(a_step_waits_until_it_is_due),
		cmocka_unit_test(open_waits_for_every_confirmation),
		cmocka_unit_test(counting_waits_for_the_finish_time),
		cmocka_unit_test(decryption_waits_for_every_cosignature),
		cmocka_unit_test(groups_below_five_or_three_at_a_meeting_are_asked_about),
		cmocka_unit_test(rare_weights_are_asked_about_as_soon_as_they_are_known),
		cmocka_unit_test(an_interruption_is_asked_about_whatever_else_was_approved),
		cmocka_unit_test(a_gap_over_five_minutes_that_ends_after_the_recorded_finish_interrupts),
		cmocka_unit_test(the_sentence_follows_the_signed_names),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
