/*
 * test_join_roles.c: what one official of an election over a network cannot do in another's place.
 */
#include "common/desk/memo.h"
#include "common/member/next_draft.h"
#include "common/transport/network/member_files.h"
#include "tally-server/join/screen/warnings.h"
#include "tests/unit/lib/acts.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static void each_role_makes_only_its_own_transactions(void **state)
{
	static const uint32_t MADE[PERSON_LAST + 1] = {
		[PERSON_OFFICER] = 1U << TX_DEVICE | 1U << TX_ROLL_CHANGE | 1U << TX_CARD_CHANGE |
		                   1U << TX_STATEMENT | 1U << TX_REPORT,
		[PERSON_REGISTRAR] = 1U << TX_ROLL,
		[PERSON_TRUSTEE] = 1U << TX_DKG_COMMIT | 1U << TX_DKG_DEAL | 1U << TX_DKG_COMPLAIN |
		                   1U << TX_DKG_CONFIRM | 1U << TX_SHARE | 1U << TX_MIX |
		                   1U << TX_STATEMENT,
	};

	for (enum person_role role = PERSON_OFFICER; role <= PERSON_LAST; role++)
		for (unsigned int type = 0; type <= UINT8_MAX; type++) {
			const uint8_t tx = (uint8_t)type;
			struct workflow_file file = {
				.kind = WORKFLOW_FILE_TX, .role = role, .bytes = &tx, .len = 1
			};

			assert_int_equal(slot_is_foreign_tx(&file), type >= 32 || !(MADE[role] >> type & 1));
			file.len = 0;
			assert_true(slot_is_foreign_tx(&file));
			file.kind = WORKFLOW_FILE_MEMO;
			assert_false(slot_is_foreign_tx(&file));
		}
}

static void no_memo_withdraws_a_late_report(void **state)
{
	enum { CHECKSUM = 32, FILES = 3 };
	static const uint8_t ID[WORKFLOW_ID_BYTES] = { 1 }, CLOSING[] = { TX_KIOSK_CLOSING };
	static struct workspace d;
	const struct proposal p = { .tx = CLOSING, .tx_len = sizeof(CLOSING) };
	uint8_t memo[1 + FILES * CHECKSUM] = { 0 }, approval[1024];
	struct file_set *s = &d.files;
	size_t len;

	assert_int_equal(approval_file_write(&p, &(struct approval){ .signer = 1 }, approval,
	                                     sizeof(approval), &len),
	                 ST_OK);
	assert_int_equal(file_set_begin(s, "", ID), ST_OK);
	assert_int_equal(file_set_add(s, WORKFLOW_FILE_PROPOSAL, PERSON_OFFICER, 1, "own", 3), ST_OK);
	assert_int_equal(file_set_add(s, WORKFLOW_FILE_PROPOSAL, PERSON_MACHINE, 1, "late", 4), ST_OK);
	assert_int_equal(file_set_add(s, WORKFLOW_FILE_APPROVAL, PERSON_TRUSTEE, 1, approval, len),
	                 ST_OK);
	for (size_t i = 0; i < FILES; i++)
		memcpy(memo + 1 + i * CHECKSUM, s->items[i].bytes + s->items[i].len - CHECKSUM, CHECKSUM);
	assert_int_equal(file_set_add(s, WORKFLOW_FILE_MEMO, PERSON_OFFICER, 1, memo, sizeof(memo)),
	                 ST_OK);
	memo_apply(&d);
	for (size_t i = 0; i < FILES; i++)
		assert_int_equal(s->items[i].is_gone, i == 0);
	file_set_free(s);
}

static void remove_first_voter(struct town *t, unsigned int registrar)
{
	uint8_t tx[1024];
	struct fault fault = { .st = ST_OK };
	struct roll_entry first;
	struct proposal p;
	struct roll *next;

	roll_at(election_roll(t->e), 0, &first);
	assert_int_equal(draft_roll(&p, tx, sizeof(tx), &next, election_roll(t->e),
	                            &(struct draft_change){ .struck = first.key, .struck_count = 1 },
	                            &fault),
	                 ST_OK);
	roll_free(next);
	town_block_one(t, acts_sign(t, &p, (const unsigned int[]){ ACT_OFFICER, registrar, 0 }));
}

/* Trustees with release 0.8.0 may have signed such a ballot. */
static void a_deputys_changes_are_counted_on_the_screens(void **state)
{
	static const char PEOPLE[] =
		"title\tTown\nofficer\tAnna\t\nserver\tBen\t\ntrustee\tRuth\t\nregistrar\tPiet\t\n\n{}";
	static struct snapshot now;
	static struct roles all = { .count = 1, .role = { { .now = &now } } };
	struct member *m = &all.role[0].member;
	struct town *t = acts_town(ACTS_TOWN, PHASE_ENROL, 4, 4);
	struct notices said = { .count = 0 };
	FILE *f;

	(void)snprintf(m->dir, sizeof(m->dir), "%s", scratch_folder());
	m->slot = SLOT_REGISTRAR;
	now.member = m;
	now.has_workspace = now.workspace.has_chain = true;
	now.workspace.manifest = t->m;
	assert_int_equal(people_read(&now.workspace.people, PEOPLE, sizeof(PEOPLE) - 1), ST_OK);
	remove_first_voter(t, ACT_REGISTRAR_DEPUTY);
	remove_first_voter(t, ACT_REGISTRAR);
	remove_first_voter(t, ACT_REGISTRAR_DEPUTY);
	assert_int_equal(member_make_folder(member_path(m, MEMBER_OUT).text), ST_OK);
	assert_non_null(f = fopen(member_path(m, MEMBER_ARCHIVE).text, "wb"));
	town_archive(t, f, 3);
	assert_int_equal(fclose(f), 0);
	warnings_of_election(&said, &all);
	assert_int_equal(said.count, 2);
	assert_non_null(strstr(said.list[0].text, "names a deputy"));
	assert_non_null(strstr(said.list[1].text, "has made 2 changes"));
	notices_free(&said);
	people_free(&now.workspace.people);
	acts_town_free(t);
	scratch_remove();
}

/* Its run-off would have that rule without a closing time, and so be no valid manifest. */
static void no_vote_follows_one_that_closes_by_the_clock(void **state)
{
	static struct manifest m = { .engine = "kalpis", .hall.is_set = true };
	static struct workspace d = { .manifest = &m };

	assert_null(strstr(next_draft_obstacle(&d, NULL), "cannot be followed"));
	m.day.closes_automatically = true;
	assert_non_null(strstr(next_draft_obstacle(&d, NULL), "cannot be followed"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_role_makes_only_its_own_transactions),
		cmocka_unit_test(no_memo_withdraws_a_late_report),
		cmocka_unit_test(a_deputys_changes_are_counted_on_the_screens),
		cmocka_unit_test(no_vote_follows_one_that_closes_by_the_clock),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
