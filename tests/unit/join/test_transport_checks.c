/*
 * test_transport_checks.c: for each of a trustee's checks that only one transport makes
 * (common/desk/checks.h), a scenario in which that check matters.  `make checks-mutants` shows that
 * each fails without its check.
 *
 * The trustee's answers, the spare drive and the member's folder are replaced with --wrap.
 */
#include "common/desk/motion.h"
#include "common/desk/remix.h"
#include "common/member/role_program.h"
#include "common/transport/network/replacement.h"
#include "tally-server/trustee/guided.h"
#include "tests/unit/lib/guided_election.h"
#include "tests/unit/lib/test.h"

#include <string.h>

struct trustee_options opt;

static struct guided_election *g;
static struct {
	bool has_other_poster, has_other_code, is_retired, accepts_any_proposal, types_keyword;
	unsigned int consents, spare_tests;
} scene;

#define WRAP(type, name, parameters) \
	type __wrap_##name parameters; \
	type __wrap_##name parameters

WRAP(enum status, pages_ballot, (const struct manifest *m, bool *changes))
{
	return ST_OK;
}

WRAP(enum status, pages_accept_groups, (const struct notices *groups))
{
	return ST_OK;
}

WRAP(enum status, pages_poster, (const struct manifest *m))
{
	return scene.has_other_poster ? ST_ELECTION : ST_OK;
}

WRAP(enum status, comparison_ask, (const uint8_t id[static 32], const struct roster *r))
{
	return scene.has_other_code ? ST_CONFLICT : ST_DENIED;
}

WRAP(enum status, keyring_open, (struct keyring * s, const char *what_for, struct fault *fault))
{
	scene.consents++;
	return ST_OK;
}

WRAP(enum status, answer_word, (bool *is_typed, const char *question, ...))
{
	*is_typed = scene.types_keyword;
	return ST_OK;
}

WRAP(enum status, answer_menu,
     (unsigned int *which, char rest[static TALK_LINE], const char *question, ...))
{
	*which = 1;
	rest[0] = '\0';
	return ST_OK;
}

WRAP(enum status, spare_test, (const struct keyring *s, struct fault *fault))
{
	scene.spare_tests++;
	return ST_OK;
}

enum status __real_act_judge(const struct election *e, const struct proposal *p);

WRAP(enum status, act_judge, (const struct election *e, const struct proposal *p))
{
	return scene.accepts_any_proposal ? ST_OK : __real_act_judge(e, p);
}

/* --- `tally-trustee joined`, on the election in memory ---------------------------------------- */

WRAP(const struct member_files *, role_program_files, (void))
{
	static const struct member MEMBER = { .dir = "/nonexistent", .slot = 1 };
	static struct member_files files;

	files.member = &MEMBER;
	return &files;
}

WRAP(enum status, role_program_load,
     (struct workflow_options * o, const char *folder, enum person_role role, struct fault *fault))
{
	return ST_OK;
}

WRAP(enum status, keyring_begin,
     (struct keyring * s, const struct workflow_options *o, struct fault *fault))
{
	return ST_OK;
}

WRAP(enum status, keyring_identify,
     (struct keyring * s, const enum person_role *roles, struct fault *fault))
{
	*s = g->ring;
	s->key = &g->key[0];
	return ST_OK;
}

WRAP(bool, keyring_has_key, (const struct keyring *s))
{
	return true;
}

WRAP(int, keyring_end, (struct keyring * s, enum status st, struct fault *fault))
{
	*s = (struct keyring){ .key = NULL };
	return st == ST_OK ? CLI_YES : CLI_NO;
}

WRAP(void, role_program_observe, (void))
{
}

WRAP(void, replacements_read,
     (struct replacements * out, const struct member_files *f, const struct manifest *m))
{
	*out = (struct replacements){ .is_retired = scene.is_retired };
}

/* --- scenarios -------------------------------------------------------------------------------- */

enum transport_kind { DRIVE, NETWORK };

static void begin(enum transport_kind kind, bool is_ranked, unsigned int cosigners)
{
	memset(&scene, 0, sizeof(scene));
	g = guided_new(is_ranked, cosigners);
	g->workspace.transport.is_network = kind == NETWORK;
}

static int finish(void **state)
{
	guided_free(g);
	return 0;
}

static void assert_signing_stops(enum status expected)
{
	struct fault fault = { 0 };

	assert_int_equal(guided_sign(guided_user(g, 1, false), &fault), expected);
	assert_int_equal(scene.consents, 0);
}

static void nobody_signs_a_ballot_that_is_not_the_posters(void **state)
{
	begin(DRIVE, false, 4);
	scene.has_other_poster = true;
	assert_signing_stops(ST_ELECTION);
}

static void nobody_signs_if_the_codes_differ(void **state)
{
	begin(NETWORK, false, 4);
	scene.has_other_code = true;
	assert_signing_stops(ST_AGAIN);
}

static void nobody_signs_a_ballot_with_a_deputy(void **state)
{
	static struct card deputy = { .name = "Piet Vos" };

	begin(NETWORK, false, 4);
	g->workspace.manifest->day.officer_deputy = &deputy;
	assert_signing_stops(ST_ROLE);
	g->workspace.manifest->day.officer_deputy = NULL;
}

static void the_key_ceremony_ends_with_a_test_of_each_spare_key(void **state)
{
	begin(DRIVE, false, 4);
	guided_run_until(g, DUE_ENROL);
	assert_int_equal(scene.spare_tests, GUIDED_TRUSTEES);
}

static void the_spare_key_is_tested_before_the_polls_open(void **state)
{
	begin(NETWORK, false, 4);
	guided_run_until(g, DUE_OPEN);
	assert_int_equal(scene.spare_tests, 0);
	(void)guided_user(g, 1, false);
	assert_int_equal(run_joined(), CLI_YES);
	assert_int_equal(scene.spare_tests, 1);
	assert_int_equal(turn_count(&g->workspace, TX_OPEN), 1);
}

static void a_replaced_computer_approves_nothing(void **state)
{
	begin(NETWORK, false, 4);
	guided_run_until(g, DUE_OPEN);
	scene.is_retired = true;
	(void)guided_user(g, 1, false);
	assert_int_equal(run_joined(), CLI_NO);
	assert_int_equal(turn_count(&g->workspace, TX_OPEN), 0);
}

static void approve(unsigned int trustee, uint8_t *tx, size_t len)
{
	struct proposal p = { .tx = tx, .tx_len = len };
	struct fault fault = { 0 };

	memcpy(p.election_id, g->town.m->election_id, sizeof(p.election_id));
	assert_int_equal(guided_approve(guided_user(g, trustee, false), &p, &fault), ST_OK);
}

static bool has_approval(unsigned int trustee)
{
	return file_set_find(&g->workspace.files, WORKFLOW_FILE_APPROVAL, PERSON_TRUSTEE, trustee) !=
	       NULL;
}

/* The chain would also accept an `end` that names a further kiosk, for which another anchor stands
 * in here. */
static void one_trustee_cannot_split_the_approvals_of_the_end(void **state)
{
	uint8_t tx[256];
	size_t len;

	begin(NETWORK, false, 4);
	guided_run_until(g, DUE_END);
	assert_int_equal(act_propose(g->workspace.audit.election, TX_END, tx, sizeof(tx), &len), ST_OK);
	approve(1, tx, len);
	scene.accepts_any_proposal = true;
	tx[1] ^= 1;
	approve(2, tx, len);
	guided_refresh(g);
	assert_true(has_approval(1));
	assert_false(has_approval(2));
}

static void one_proposal_to_mix_again_leaves_the_mixer_its_turn(void **state)
{
	const struct workspace *d;
	uint8_t tx[256];
	size_t len;

	begin(NETWORK, true, 4);
	d = &g->workspace;
	guided_run_until(g, DUE_MIX);
	assert_int_equal(turn_mixer(d), 1);
	assert_int_equal(act_propose_mixers(d->audit.election, remix_suggest(d, 2), tx, sizeof(tx),
	                                    &len),
	                 ST_OK);
	approve(2, tx, len);
	assert_true(turn_has_remix(d));
	assert_true(turn_awaits_step(d, people_find(&d->people, PERSON_TRUSTEE, 1)));
}

static void a_spare_key_counts_after_its_owners_declaration(void **state)
{
	struct fault fault = { 0 };

	begin(NETWORK, false, 2);
	guided_run_until(g, DUE_SHARE);
	assert_int_equal(step_consent_ask(guided_user(g, 1, true), NULL, &fault), ST_OK);
	assert_true(g->ring.conditions.has_declared);
	assert_int_equal(turn_count(&g->workspace, TX_SHARE), 1);
}

static void the_drive_can_go_round_before_anybody_decrypts(void **state)
{
	struct fault fault = { 0 };

	begin(DRIVE, false, 2);
	guided_run_until(g, DUE_SHARE);
	scene.types_keyword = true;
	assert_int_equal(step_consent_ask(guided_user(g, 1, false), NULL, &fault), ST_OK);
	assert_int_equal(turn_count(&g->workspace, TX_SHARE), 0);
	assert_ptr_equal(g->ring.flow.next, people_find(&g->workspace.people, PERSON_TRUSTEE, 2));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(nobody_signs_a_ballot_that_is_not_the_posters, finish),
		cmocka_unit_test_teardown(nobody_signs_if_the_codes_differ, finish),
		cmocka_unit_test_teardown(nobody_signs_a_ballot_with_a_deputy, finish),
		cmocka_unit_test_teardown(the_key_ceremony_ends_with_a_test_of_each_spare_key, finish),
		cmocka_unit_test_teardown(the_spare_key_is_tested_before_the_polls_open, finish),
		cmocka_unit_test_teardown(a_replaced_computer_approves_nothing, finish),
		cmocka_unit_test_teardown(one_trustee_cannot_split_the_approvals_of_the_end, finish),
		cmocka_unit_test_teardown(one_proposal_to_mix_again_leaves_the_mixer_its_turn, finish),
		cmocka_unit_test_teardown(a_spare_key_counts_after_its_owners_declaration, finish),
		cmocka_unit_test_teardown(the_drive_can_go_round_before_anybody_decrypts, finish),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
