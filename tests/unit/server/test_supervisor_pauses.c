/*
 * test_supervisor_pauses.c: simulated mailings to 600 members, whose bounces arrive minutes later
 * and newest first. It checks which mail pauses, how soon, and who is reached in the end.
 */
#include "tally-server/hosted/election/mail/bounce_pause.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { MEMBERS = 600, PER_MINUTE = 60, LAG_MIN = 2, END_MIN = 24 * 60, START_S = 1800000000 };

struct scenario {
	unsigned int large_percent;    /* of the members are at large.example */
	unsigned int other_domains;    /* share the rest */
	unsigned int broken_percent;   /* of the mailboxes always fail, with `broken` */
	struct bounce broken, block;
	unsigned int block_min;        /* mail that is sent in these first minutes gets `block` */
	bool blocks_only_large;
};

struct member {
	char address[64];
	bool is_large, is_broken, is_reached, has_report;
	uint64_t due_min, report_min, retries;   /* due_min 0: nothing is queued */
	struct bounce_id id;
	struct bounce report;
};

static struct member members[MEMBERS];
static size_t reports, reports_until_pause, sent;
static bool has_stopped, has_held_others, has_gone_on;
static uint64_t now_s;
static struct dir work;

uint64_t __wrap_clock_unix_s(void);   /* NOLINT(bugprone-reserved-identifier): for the linker */
uint64_t __wrap_clock_unix_s(void)    /* NOLINT(bugprone-reserved-identifier) */
{
	return now_s;
}

uint64_t __wrap_clock_unix_min(void);   /* NOLINT(bugprone-reserved-identifier) */
uint64_t __wrap_clock_unix_min(void)    /* NOLINT(bugprone-reserved-identifier) */
{
	return now_s / 60;
}

static int set_up(void **state)
{
	(void)state;
	now_s = START_S;
	work = (struct dir){ "/tmp/kalpis-pauses-XXXXXX" };
	return mkdtemp(work.path) == NULL;
}

static int tear_down(void **state)
{
	(void)state;
	dir_empty(&work, ".");
	return rmdir(work.path);
}

static unsigned int below(uint64_t *seed, unsigned int limit)
{
	*seed = *seed * 6364136223846793005U + 1442695040888963407U;
	return (unsigned int)(*seed >> 33) % limit;
}

static void send_due(const struct scenario *s)
{
	struct bounce_pauses pauses;

	bounce_pauses_read(&pauses, &work);
	if (bounce_pauses_hold(&pauses, "a@large.example") &&
	    !bounce_pauses_stop_mailing(&pauses, &work))
		has_gone_on = true;
	for (size_t i = 0, count = 0; i < MEMBERS && count < PER_MINUTE; i++) {
		struct member *m = &members[i];
		const bool is_blocked = now_s < START_S + 60 * s->block_min &&
		                        (m->is_large || !s->blocks_only_large);

		if (m->due_min == 0 || m->due_min > now_s / 60 || bounce_pauses_hold(&pauses, m->address))
			continue;
		count++;
		sent++;
		m->id = (struct bounce_id){ .recipient = (uint32_t)i, .sent_s = (uint32_t)now_s };
		sent_log_add(&work, &m->id, m->address);
		m->due_min = 0;
		m->has_report = is_blocked || m->is_broken;
		m->is_reached = !m->has_report;
		m->report = is_blocked ? s->block : s->broken;
		m->report_min = now_s / 60 + LAG_MIN;
	}
}

static void read_reports(void)
{
	struct bounce_pauses pauses;

	for (struct member *m = members + MEMBERS; m-- > members;) {
		if (!m->has_report || m->report_min > now_s / 60)
			continue;
		m->has_report = false;
		reports++;
		assert_int_equal(bounce_pauses_count(&work, &m->report, &m->id, 1, 0, NULL), ST_OK);
		if (m->report.deserves_retry && m->retries < BOUNCE_RETRIES_MAX)
			m->due_min = bounce_retry_time(m->retries++, START_S / 60 + 7 * END_MIN);
		bounce_pauses_read(&pauses, &work);
		if (reports_until_pause == 0 && bounce_pauses_hold_any(&pauses))
			reports_until_pause = reports;
		has_stopped = has_stopped || bounce_pauses_stop_mailing(&pauses, &work);
		has_held_others = has_held_others || bounce_pauses_hold(&pauses, "a@other0.example");
	}
}

/* Every member whose own mailbox works must be reached in the end. */
static void simulate(const struct scenario *s, uint64_t seed)
{
	dir_empty(&work, ".");
	reports = reports_until_pause = sent = 0;
	has_stopped = has_held_others = has_gone_on = false;
	for (size_t i = 0; i < MEMBERS; i++) {
		struct member *m = &members[i];

		*m = (struct member){ .due_min = 1, .is_large = below(&seed, 100) < s->large_percent };
		m->is_broken = below(&seed, 100) < s->broken_percent;
		(void)snprintf(m->address, sizeof(m->address), "m%zu@%s.example", i, m->is_large ? "Large" :
		               FORMAT("other%u", below(&seed, s->other_domains)));
	}
	for (now_s = START_S; now_s < START_S + 60 * END_MIN; now_s += 60) {
		read_reports();
		send_due(s);
	}
	for (size_t i = 0; i < MEMBERS; i++)
		assert_int_equal(members[i].is_reached, !members[i].is_broken);
}

/* Some forwarders' reports name the listed address, and blame the sender. */
static void five_percent_who_forward_badly_pause_nothing(void **state)
{
	static const struct bounce KINDS[] = { { .verdict = BOUNCE_FAILED, .is_forwarded = true },
	                                       { .verdict = BOUNCE_FAILED },
	                                       { .verdict = BOUNCE_SENDER } };

	(void)state;
	for (unsigned int run = 0; run < 12; run++) {
		simulate(&(struct scenario){ .large_percent = run < 6 ? 100 : 40, .other_domains = 9,
		                             .broken_percent = 5, .broken = KINDS[run % 3] }, run);
		assert_true(reports > 10);
		assert_int_equal(reports_until_pause, 0);
	}
}

static void an_outdated_list_pauses_nothing_and_is_not_mailed_again(void **state)
{
	(void)state;
	simulate(&(struct scenario){ .large_percent = 100, .broken_percent = 70,
	                             .broken.verdict = BOUNCE_ADDRESS }, 1);
	assert_int_equal(reports_until_pause, 0);
	assert_int_equal(sent, MEMBERS);
}

static void a_block_in_unknown_words_pauses_within_30_reports(void **state)
{
	static const unsigned int MIXES[][2] = { { 100, 1 }, { 90, 9 }, { 50, 1 }, { 40, 9 },
	                                         { 0, 3 }, { 0, 400 } };

	(void)state;
	for (size_t i = 0; i < sizeof(MIXES) / sizeof(MIXES[0]); i++) {
		simulate(&(struct scenario){ .large_percent = MIXES[i][0], .other_domains = MIXES[i][1],
		                             .broken_percent = 5, .broken.verdict = BOUNCE_FAILED,
		                             .block.verdict = BOUNCE_FAILED,
		                             .block_min = i % 2 == 0 ? 10 : 300 }, i);
		assert_in_range(reports_until_pause, 5, 30);
		assert_true(has_stopped);
	}
}

static void a_large_domain_that_blocks_holds_up_no_other(void **state)
{
	(void)state;
	for (unsigned int run = 0; run < 6; run++) {
		simulate(&(struct scenario){ .large_percent = 30 + 30 * (run / 2), .other_domains = 5,
		                             .broken_percent = 5, .broken.verdict = BOUNCE_FAILED,
		                             .block.verdict = run % 2 == 0 ? BOUNCE_FAILED : BOUNCE_SENDER,
		                             .block_min = 300, .blocks_only_large = true }, run);
		assert_in_range(reports_until_pause, 5, 30);
		assert_false(has_held_others);
		/* With most members held, the mailing counts as stopped even after the others' mail. */
		assert_int_equal(has_stopped, run >= 2);
		assert_int_equal(has_gone_on, run < 2);
	}
}

static void a_stored_pause_of_release_0_7_holds_until_the_account_changes(void **state)
{
	struct bounce_pauses pauses;

	(void)state;
	assert_int_equal(dir_make(&work, NULL, BOUNCE_RECORDS, FILE_PRIVATE), ST_OK);
	assert_int_equal(dir_put(&work, NULL, BOUNCE_RECORDS "/pause", "30000015 1800000000 7\n"
	                         "verdict=quota\nstatus=5.4.5\nid=\n"), ST_OK);
	for (uint64_t version = 7; version <= 8; version++) {
		assert_int_equal(bounce_pauses_follow_account(&work, version, NULL), ST_OK);
		bounce_pauses_read(&pauses, &work);
		assert_int_equal(bounce_pauses_hold(&pauses, "ada@example.org"), version == 7);
		assert_string_equal(pauses.cause.status, "5.4.5");
	}
}

static void the_log_keeps_only_the_latest_mail(void **state)
{
	struct bounce_id id = { .sent_s = START_S };
	struct sent_log log;

	(void)state;
	for (id.recipient = 1; id.recipient < 33000; id.recipient++)
		sent_log_add(&work, &id, "ada@example.org");
	log = sent_log_read(&work);
	id.recipient = 32999;
	assert_ptr_equal(sent_log_find(&log, &id), &log.at[log.count - 1]);
	assert_in_range(log.count, 16384, 17000);
	free(log.at);
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(five_percent_who_forward_badly_pause_nothing),
		CASE(an_outdated_list_pauses_nothing_and_is_not_mailed_again),
		CASE(a_block_in_unknown_words_pauses_within_30_reports),
		CASE(a_large_domain_that_blocks_holds_up_no_other),
		CASE(a_stored_pause_of_release_0_7_holds_until_the_account_changes),
		CASE(the_log_keeps_only_the_latest_mail),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
