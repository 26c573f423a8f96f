/*
 * test_guided_result.c: in a trustee's USB workflow, format 1 counts are shown before they are
 * signed, and refusing one proposal leads to the next.
 *
 * The trustee is faked with --wrap.
 */
#include "common/base/file.h"
#include "tally-server/trustee/guided.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/attack.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct trustee_options opt;

static unsigned int asked;

enum status __wrap_keyring_open(struct keyring *s, const char *what_for, struct fault *fault);
enum status __wrap_keyring_open(struct keyring *s, const char *what_for, struct fault *fault)
{
	(void)s;
	(void)what_for;
	(void)fault;
	asked++;
	return ST_AGAIN;
}

/* Only Enter. */
enum status __wrap_answer_word(bool *is_typed, const char *question, ...);
enum status __wrap_answer_word(bool *is_typed, const char *question, ...)
{
	(void)question;
	*is_typed = false;
	return ST_OK;
}

/* The officer asks for two notices, and this trustee agrees to neither. */
static void refusing_one_proposal_shows_the_next(void **state)
{
	static const char *const TEXTS[] = { "fr=Une erreur.", "en=A mistake." };
	static uint8_t tx[2][4096], encoded[2][8192];
	struct town *t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	struct held_file items[2] = { 0 };
	struct workspace d = { .has_chain = true,
		                   .manifest = t->m,
		                   .audit.election = t->e,
		                   .params = election_params(t->e),
		                   .files = { .items = items, .count = 2 },
		                   .me = { .role = PERSON_TRUSTEE, .number = 1 } };
	struct keyring s = { .workspace = &d };
	struct fault fault = { 0 };
	bool was_due = false, is_all = false;

	due_of(&d.due, t->e);
	for (size_t i = 0; i < 2; i++) {
		const struct draft_request request = { .kind = "correction", .texts = TEXTS, .texts_len = 2,
		                                       .contest = i == 0 ? "mayor" : "parks" };
		struct workflow_file *is = &items[i].is;
		struct proposal p;

		assert_int_equal(draft_make(&p, tx[i], sizeof(tx[i]), TX_NOTICE, &request, t->e, &fault),
		                 ST_OK);
		p.by[0] = acts_approve(t, &p, ACT_OFFICER);
		p.by_len = 1;
		*is = (struct workflow_file){
			.kind = WORKFLOW_FILE_PROPOSAL, .role = PERSON_OFFICER, .number = 1, .bytes = encoded[i]
		};
		assert_int_equal(proposal_encode(&p, encoded[i], sizeof(encoded[i]), &is->len), ST_OK);
	}
	asked = 0;
	assert_int_equal(guided_motions(&s, &was_due, &is_all, &fault), ST_OK); /* proposals */
	assert_int_equal(asked, 2);
	params_unref(d.params);
	acts_town_free(t);
}

static void the_counts_are_shown_before_they_are_signed(void **state)
{
	struct town *t = attack_town(ATTACK_NEVER, PHASE_ENDED);   /* an election without revoting */
	struct workspace d = { .has_chain = true, .manifest = t->m };
	struct keyring s = { .workspace = &d };
	struct fault fault = { 0 };
	uint8_t *said;
	size_t len;
	int terminal = dup(STDOUT_FILENO);
	enum status st;

	for (unsigned int i = 1; i <= t->m->threshold; i++)
		town_block_one(t, town_share(t, i));
	d.audit.election = t->e;
	d.params = election_params(t->e);
	due_of(&d.due, t->e);
	assert_int_equal(d.due.act, DUE_RESULT);
	asked = 0;
	(void)fflush(stdout);
	assert_non_null(freopen(scratch_path("said"), "we", stdout));
	st = step_consent_ask(&s, NULL, &fault);
	(void)fflush(stdout);
	assert_true(dup2(terminal, STDOUT_FILENO) == STDOUT_FILENO);
	assert_int_equal(close(terminal), 0);
	assert_int_equal(st, ST_AGAIN);
	assert_int_equal(asked, 1);
	assert_int_equal(file_read(scratch_path("said"), &said, &len, 1 << 16), ST_OK);
	for (uint16_t i = 0; i < t->m->contests_len; i++)
		assert_non_null(strstr((const char *)said, t->m->contests[i].title.in[0]));
	free(said);
	params_unref(d.params);
	attack_town_free(t);
	scratch_remove();
}

/* Trustee 1 has approved an `end` that names the kiosk, which has closed since. */
static void an_end_that_names_a_kiosk_has_a_warning(void **state)
{
	struct town *t = acts_town(ACTS_TOWN, PHASE_CLOSED, 4, 4);
	uint8_t tx[256], encoded[1024];
	struct held_file item = { .is = { .kind = WORKFLOW_FILE_APPROVAL,
		                              .role = PERSON_TRUSTEE,
		                              .number = 1,
		                              .bytes = encoded } };
	struct workspace d = { .has_chain = true, .files = { .items = &item, .count = 1 } };
	struct proposal p = { .tx = tx };
	struct fault fault = { 0 };
	struct approval a;
	struct step step;

	memcpy(p.election_id, t->m->election_id, sizeof(p.election_id));
	assert_int_equal(act_propose(t->e, TX_END, tx, sizeof(tx), &p.tx_len), ST_OK);
	a = acts_approve(t, &p, 1);
	assert_int_equal(approval_file_write(&p, &a, encoded, sizeof(encoded), &item.is.len), ST_OK);
	town_block_one(t, acts_closing(t, NULL, 0));
	d.manifest = t->m;
	d.audit.election = t->e;
	due_of(&d.due, t->e);
	assert_int_equal(act_judge(t->e, &p), ST_OK);
	assert_int_equal(step_prepare(&step, &d, command_conditions(), &fault), ST_OK);
	assert_memory_equal(step.proposal.tx, tx, p.tx_len);
	assert_int_equal(step_warnings(&step), 1);
	step_free(&step);
	tx[p.tx_len - 1] = 7;   /* there is no such kiosk */
	assert_int_equal(act_judge(t->e, &p), ST_ROLE);
	acts_town_free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(refusing_one_proposal_shows_the_next),
		cmocka_unit_test(an_end_that_names_a_kiosk_has_a_warning),
		cmocka_unit_test(the_counts_are_shown_before_they_are_signed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
