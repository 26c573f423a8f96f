/*
 * test_step_consent.c: when a trustee's computer may decrypt without asking.
 */
#include "common/base/clock.h"
#include "common/office/consent.h"
#include "tally-server/trustee/step_consent.h"
#include "tests/unit/lib/acts.h"
#include "tests/unit/lib/guided_election.h"
#include "tests/unit/lib/test.h"

#define MINUTES_MS(n) (UINT64_C(60000) * (n))

struct trustee_options opt;

static struct guided_election *g;
static bool has_new_warning, is_cancellation_waiting;

uint32_t __real_consent_groups(const struct consent *c, const struct tally *t);
uint32_t __wrap_consent_groups(const struct consent *c, const struct tally *t);

/* A warning that a later release might add, and that nothing else in the product knows. */
uint32_t __wrap_consent_groups(const struct consent *c, const struct tally *t)
{
	if (has_new_warning)
		c->put(CONSENT_WARNING, "", "The moon is full.");
	return __real_consent_groups(c, t);
}

bool __wrap_motion_waits(const struct workspace *d, enum tx_type type);

bool __wrap_motion_waits(const struct workspace *d, enum tx_type type)
{
	(void)d;
	return is_cancellation_waiting && type == TX_CANCEL;
}

static unsigned int typings, words_of_consent;
static uint64_t *lapses_at_the_question;

enum status __wrap_keyring_open(struct keyring *s, const char *what_for, struct fault *fault);

enum status __wrap_keyring_open(struct keyring *s, const char *what_for, struct fault *fault)
{
	typings++;
	return ST_AGAIN;
}

enum status __wrap_keyring_ask_word(struct fault *fault);

enum status __wrap_keyring_ask_word(struct fault *fault)
{
	words_of_consent++;
	if (lapses_at_the_question != NULL)
		*lapses_at_the_question = 1;
	return ST_OK;
}

enum status __real_pages_add_checklist(struct notices *to, const struct election *e,
                                       enum tx_type step, const struct workspace *d);
enum status __wrap_pages_add_checklist(struct notices *to, const struct election *e,
                                       enum tx_type step, const struct workspace *d);

enum status __wrap_pages_add_checklist(struct notices *to, const struct election *e,
                                       enum tx_type step, const struct workspace *d)
{
	if (has_new_warning)
		notices_warn(to, TALK_WAIT, "%s", "The moon is full.");
	return __real_pages_add_checklist(to, e, step, d);
}

static void reach_the_count(unsigned int cosigners)
{
	g = guided_new(false, cosigners);
	guided_run_until(g, DUE_SHARE);
}

static struct standing_consent given_at(uint64_t ms)
{
	return (struct standing_consent){ .until_ms = ms + MINUTES_MS(10),
		                              .limit_ms = ms + MINUTES_MS(120) };
}

static bool decrypts_knowing(unsigned int trustee, bool is_spare_key,
                             struct standing_consent standing, struct decrypt_conditions conditions)
{
	const unsigned int before = turn_count(&g->workspace, TX_SHARE);
	struct fault fault = { 0 };
	enum status st;

	guided_user(g, trustee, is_spare_key)->conditions = conditions;
	st = step_consent_use(&g->ring, &standing, &fault);
	assert_true(st == ST_OK || st == ST_AGAIN);
	assert_int_equal(turn_count(&g->workspace, TX_SHARE), before + (st == ST_OK));
	return st == ST_OK;
}

static bool decrypts(unsigned int trustee, bool is_spare_key, struct standing_consent standing)
{
	return decrypts_knowing(trustee, is_spare_key, standing, (struct decrypt_conditions){ 0 });
}

static void a_new_warning_stops_unattended_decryption(void **state)
{
	const struct standing_consent standing = given_at(clock_mono_ms());

	reach_the_count(4);
	has_new_warning = true;
	assert_false(decrypts(1, false, standing));
	has_new_warning = false;
	assert_false(decrypts(1, false, (struct standing_consent){ .until_ms = 0 }));
	assert_false(decrypts(1, true, standing));
	assert_true(decrypts(1, false, standing));
	guided_free(g);
}

static void a_request_to_cancel_comes_before_the_end_of_voting(void **state)
{
	struct standing_consent standing = given_at(clock_mono_ms());
	struct fault fault = { 0 };

	g = guided_new(false, 4);
	guided_run_until(g, DUE_END);
	town_block_one(&g->town, acts_closing(&g->town, NULL, 0));
	guided_refresh(g);
	is_cancellation_waiting = true;
	assert_int_equal(step_consent_use(guided_user(g, 1, false), &standing, &fault), ST_AGAIN);
	is_cancellation_waiting = false;
	assert_int_equal(step_consent_use(guided_user(g, 1, false), &standing, &fault), ST_OK);
	guided_free(g);
}

static void a_missing_cosignature_stops_it(void **state)
{
	reach_the_count(3);
	assert_false(decrypts(1, false, given_at(clock_mono_ms())));
	guided_free(g);
}

static void nobody_who_knows_of_a_replacement_decrypts_unattended(void **state)
{
	const struct standing_consent standing = given_at(clock_mono_ms());

	reach_the_count(4);
	for (unsigned int replaced = 1; replaced <= GUIDED_TRUSTEES; replaced++) {
		const struct decrypt_conditions known = { .has_declared = true,
			                                      .replaced = trustee_bit(replaced) };

		for (unsigned int i = 1; i <= GUIDED_TRUSTEES; i++)
			assert_false(decrypts_knowing(i, i == replaced, standing, known));
	}
	assert_true(decrypts(1, false, standing));
	guided_free(g);
}

/* Trustee 1 has typed the secret words for a spare key. */
static enum status count_with_spare(unsigned int cosigners, trustee_set replaced, bool has_declared)
{
	enum status st;

	reach_the_count(cosigners);
	guided_user(g, 1, true)->conditions = (struct decrypt_conditions){ .has_declared = has_declared,
		                                                               .replaced = replaced };
	st = guided_step(g);
	assert_int_equal(turn_count(&g->workspace, TX_SHARE), st == ST_OK);
	guided_free(g);
	return st;
}

static void a_spare_key_needs_gamma_cosignatures_or_a_declaration(void **state)
{
	const trustee_set one = trustee_bit(1), two = one | trustee_bit(2);

	assert_int_equal(count_with_spare(4, one, false), ST_OK);
	assert_int_equal(count_with_spare(3, one, false), ST_ONCE);
	assert_int_equal(count_with_spare(3, one, true), ST_OK);
	/* If the other two trustees are dishonest, both old nodes may have cosigned another end. */
	assert_int_equal(count_with_spare(4, two, false), ST_ONCE);
}

static void progress_renews_the_consent_up_to_its_limit(void **state)
{
	struct standing_consent standing = given_at(0), changed = given_at(0);

	reach_the_count(4);
	assert_true(step_consent_holds(&standing, &g->workspace, MINUTES_MS(9))); /* voting has ended */
	assert_true(step_consent_holds(&standing, &g->workspace, MINUTES_MS(18)));
	assert_false(step_consent_holds(&standing, &g->workspace, MINUTES_MS(19)));
	changed.card_changes++;
	assert_false(step_consent_holds(&changed, &g->workspace, 0));

	assert_true(decrypts(1, false, given_at(clock_mono_ms())));
	assert_true(guided_advance(g));
	assert_false(step_consent_holds(&standing, &g->workspace, MINUTES_MS(19))); /* it has lapsed */
	standing.until_ms = MINUTES_MS(116);
	assert_true(step_consent_holds(&standing, &g->workspace, MINUTES_MS(115)));
	assert_true(step_consent_holds(&standing, &g->workspace, MINUTES_MS(119)));
	assert_false(step_consent_holds(&standing, &g->workspace, MINUTES_MS(120)));
	guided_free(g);
}

/* A trustee who is asked for the secret words declines. */
static bool agrees_with_a_word(struct standing_consent *standing)
{
	struct fault fault = { 0 };
	enum status st;

	typings = words_of_consent = 0;
	st = step_consent_ask(guided_user(g, 1, false), standing, &fault);
	assert_int_equal(typings, st != ST_OK);
	return st == ST_OK && words_of_consent == 1;
}

static void a_word_opens_a_further_vote_only_in_time_and_without_a_warning(void **state)
{
	const struct standing_consent given = { .opens_until_ms = clock_mono_ms() + MINUTES_MS(30) };
	struct standing_consent standing = given;

	g = guided_new(false, 4);
	guided_run_until(g, DUE_OPEN);
	assert_false(agrees_with_a_word(NULL));
	assert_false(agrees_with_a_word(&(struct standing_consent){ .opens_until_ms = 1 }));
	has_new_warning = true;
	assert_false(agrees_with_a_word(&standing));
	has_new_warning = false;
	lapses_at_the_question = &standing.opens_until_ms;
	assert_false(agrees_with_a_word(&standing));
	lapses_at_the_question = NULL;
	standing = given;
	assert_int_equal(step_consent_use(&g->ring, &standing, &(struct fault){ 0 }), ST_AGAIN);
	assert_int_equal(turn_count(&g->workspace, TX_OPEN), 0);
	assert_true(agrees_with_a_word(&standing));
	assert_false(step_consent_awaits_opening(&standing, &g->workspace, clock_mono_ms()));

	guided_run_until(g, DUE_CLOSE);
	standing = given;
	assert_false(agrees_with_a_word(&standing));
	guided_free(g);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_new_warning_stops_unattended_decryption),
		cmocka_unit_test(a_request_to_cancel_comes_before_the_end_of_voting),
		cmocka_unit_test(a_missing_cosignature_stops_it),
		cmocka_unit_test(nobody_who_knows_of_a_replacement_decrypts_unattended),
		cmocka_unit_test(a_spare_key_needs_gamma_cosignatures_or_a_declaration),
		cmocka_unit_test(progress_renews_the_consent_up_to_its_limit),
		cmocka_unit_test(a_word_opens_a_further_vote_only_in_time_and_without_a_warning),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
