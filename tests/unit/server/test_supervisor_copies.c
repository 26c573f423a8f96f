/*
 * test_supervisor_copies.c: for all evidence, the product decides as tests/model/copies.h does.
 * A full record of presence keeps what it knows of a lost ballot. A restore's loss is unknown until
 * all the time since its backup is cleared.
 */
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/supervisor/copies/decision.h"
#include "tests/model/copies.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { STAGES = DECISION_DELETED + 1, BALLOT_COUNTS = 3 };

static void the_constants_are_the_same(void **state)
{
	static const int PAIRS[][2] = { { M_OPEN, DECISION_OPEN },
		                            { M_HELD, DECISION_HELD },
		                            { M_RELEASED, DECISION_RELEASED },
		                            { M_UNSEEN, DECISION_UNSEEN },
		                            { M_COUNTED, DECISION_COUNTED },
		                            { M_OVER, DECISION_OVER },
		                            { M_NOTHING_NEWER, DECISION_NOTHING_NEWER },
		                            { M_SILENT, DECISION_SILENT },
		                            { M_NEWER, DECISION_NEWER },
		                            { M_NO_RIVAL, DECISION_NO_RIVAL },
		                            { M_BEHIND, DECISION_RIVAL_BEHIND },
		                            { M_NOT_BEHIND, DECISION_RIVAL_NOT_BEHIND },
		                            { M_NO_ANSWER, DECISION_NO_ANSWER },
		                            { M_APPROVED, DECISION_APPROVED },
		                            { M_REFUSED, DECISION_REFUSED } };

	for (size_t i = 0; i < sizeof(PAIRS) / sizeof(PAIRS[0]); i++)
		assert_int_equal(PAIRS[i][0], PAIRS[i][1]);
}

/* Takes the next digit, in this base, from the number of a case. */
static unsigned int digit(unsigned int *number, unsigned int base)
{
	const unsigned int value = *number % base;

	*number /= base;
	return value;
}

/* Returns false after the last case. Evidence for different decisions shares a digit. */
static bool make_case(struct decision_evidence *e, unsigned int n)
{
	e->own.stage = (enum decision_stage)digit(&n, STAGES);
	e->other.stage = (enum decision_stage)digit(&n, STAGES);
	e->own.ballots = digit(&n, BALLOT_COUNTS);
	e->other.ballots = digit(&n, BALLOT_COUNTS);
	e->destination = (enum decision_destination)digit(&n, DECISION_NEWER + 1);
	e->rival = (enum decision_rival)digit(&n, DECISION_RIVAL_NOT_BEHIND + 1);
	e->answer = (enum decision_answer)digit(&n, DECISION_REFUSED + 1);
	e->precedence = (int)digit(&n, 3) - 1;
	e->later_order = (int)digit(&n, 3) - 1;
	e->own.at_risk = 1;
	e->other.at_risk = digit(&n, 3);
	e->has_gap = digit(&n, 2) != 0;
	e->has_waited = digit(&n, 2) != 0;
	e->is_same_end = digit(&n, 2) != 0;
	e->prefers_other = digit(&n, 2) != 0;
	e->losses = e->has_gap;
	e->has_moved = e->is_same_end;
	e->has_consent = e->prefers_other;
	return n == 0;
}

static void every_decision_is_the_models(void **state)
{
	struct decision_evidence e;
	unsigned int n = 0;

	for (; make_case(&e, n); n++) {
		const struct decision d = decision_take(&e);
		const enum decision_stage kept = d.takes_other ? e.other.stage : e.own.stage;
		const enum decision_stage left = d.takes_other ? e.own.stage : e.other.stage;

		if (d.must_stop != M_MUST_STOP(e) || d.may_count != M_MAY_COUNT(e) ||
		    d.takes_other != M_TAKES_OTHER(e) || d.may_choose != M_MAY_CHOOSE(e) ||
		    d.forgets_end != M_FORGETS_END(e, left) ||
		    d.blocks_count != M_BLOCKS_COUNT(e, kept, left) || d.may_recover != M_MAY_RECOVER(e))
			fail_msg("the decisions differ in case %u", n);
	}
	assert_int_equal(n, 6718464);
}

enum { FIRST_MIN = 29540900, REBOOT_MIN = 5 };

static struct dir work;
static struct presence p;
static struct gaps g;

static struct presence_span *reboot(void)
{
	return presence_append(&p, p.count == 0 ? FIRST_MIN : p.span[p.count - 1].to + REBOOT_MIN,
	                       (struct presence_absence){ .stage = PRESENCE_VOTING });
}

/* The operator denies every gap. */
static bool still_warns(void)
{
	assert_int_equal(presence_save(&p, &work, NULL), ST_OK);
	gaps_read(&g, &work);
	for (const struct gap *gap = g.at; gap < g.at + g.count; gap++)
		if (gap->is_open)
			assert_int_equal(gaps_clear(&work, gap, NULL), ST_OK);
	gaps_read(&g, &work);
	return gaps_warn(&g);
}

static bool warns_after_many_reboots(bool has_ballot)
{
	struct presence_span *second;

	p.count = 0;
	(void)reboot();
	second = reboot();
	memset(second->ballot, 'a', sizeof(second->ballot) - 1);
	second->has_ballot = has_ballot;
	for (int i = 0; i < PRESENCE_SPANS_MAX + 2; i++)
		(void)reboot();
	return still_warns();
}

static void no_answer_clears_a_lost_ballot_whose_span_was_dropped(void **state)
{
	(void)state;
	assert_false(warns_after_many_reboots(true));
	assert_true(warns_after_many_reboots(false));
}

/* Ballots may have been lost between two gaps, for example in a history that a merge dropped. */
static void only_adjoining_gaps_clear_an_entry_for_two_restores(void **state)
{
	const struct presence_absence restore = { .stage = PRESENCE_VOTING, .is_gap = true };
	const struct restore_log_entry entry = { .unix_s = UINT64_C(60) * 300,
		                                     .backup_min = 100,
		                                     .loss = RESTORE_LOG_UNKNOWN };

	(void)state;
	g = (struct gaps){ .count = 2,
		               .at = { { .absence = restore, .from = 100, .to = 130, .answer = GAP_NO },
		                       { .absence = restore, .to = 300, .answer = GAP_NO } } };
	for (g.at[1].from = 130; g.at[1].from <= 300; g.at[1].from++)
		assert_int_equal(gaps_leave_unknown(&g, &entry), g.at[1].from > 130);
}

/* In stored records, a `restore --election` soon after its backup may have left no gap. */
static void a_later_no_does_not_clear_a_restore_without_a_gap(void **state)
{
	const struct presence_absence restore = { .stage = PRESENCE_VOTING, .is_gap = true };
	struct restore_log_entry entry = { .unix_s = UINT64_C(60) * 133, .loss = RESTORE_LOG_UNKNOWN };

	(void)state;
	g = (struct gaps){ .count = 2,
		               .at = { { .absence = restore, .from = 100, .to = 130, .answer = GAP_NO },
		                       { .absence = restore, .to = 530, .answer = GAP_NO } } };
	for (entry.backup_min = 100; entry.backup_min <= 130; entry.backup_min++)
		for (g.at[1].from = 133; g.at[1].from <= 530; g.at[1].from++)
			assert_true(gaps_leave_unknown(&g, &entry));
}

static int set_up(void **state)
{
	const char *tmp = getenv("TMPDIR");

	(void)snprintf(work.path, sizeof(work.path), "%s/kalpis-XXXXXX", tmp != NULL ? tmp : "/tmp");
	return test_start(state) != 0 || mkdtemp(work.path) == NULL ? -1 : 0;
}

static int tear_down(void **state)
{
	(void)state;
	dir_empty(&work, ".");
	return rmdir(work.path);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_constants_are_the_same),
		cmocka_unit_test(every_decision_is_the_models),
		cmocka_unit_test(no_answer_clears_a_lost_ballot_whose_span_was_dropped),
		cmocka_unit_test(only_adjoining_gaps_clear_an_entry_for_two_restores),
		cmocka_unit_test(a_later_no_does_not_clear_a_restore_without_a_gap),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
