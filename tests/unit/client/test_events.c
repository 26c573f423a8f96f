/*
 * test_events.c: the kiosk's event log is numbered without gaps, survives a power cut, and does not
 * reveal when a single voter came.
 */
#include "common/base/file.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/booth/events.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

static uint64_t now_min;

static uint64_t minute(void)
{
	return now_min;
}

static struct events *open_log(const char *name)
{
	struct fault fault = { 0 };
	struct events *e;

	if (events_open(&e, scratch_path(name), minute, &fault) != ST_OK)
		fail_msg("%s", fault.what);
	return e;
}

/* The whole file, which the caller frees. */
static char *read_log(const char *name)
{
	uint8_t *text;
	size_t len;
	char *copy;

	assert_int_equal(file_read(scratch_path(name), &text, &len, 65536), ST_OK);
	copy = strndup((const char *)text, len);
	assert_non_null(copy);
	free(text);
	return copy;
}

static void assert_log(const char *name, const char *has, const char *has_not)
{
	char *text = read_log(name);

	if (has != NULL && strstr(text, has) == NULL)
		fail_msg("no \"%s\" in\n%s", has, text);
	if (has_not != NULL && strstr(text, has_not) != NULL)
		fail_msg("\"%s\" in\n%s", has_not, text);
	free(text);
}

static void an_event_has_all_required_fields(void **state)
{
	struct events *e;

	now_min = 29695605;   /* 2026-06-17T22:45Z */
	e = open_log("one");
	events_add(e, EVENT_PAUSED, ROLE_POLL_WORKER, true, NULL);
	events_add(NULL, EVENT_PAUSED, ROLE_POLL_WORKER, true, NULL);
	events_close(e);
	assert_log("one", "{\"@type\":\"EventLogging.Event\",\"Sequence\":\"1\","
	           "\"TimeStamp\":\"2026-06-17T22:45:00Z\",\"Id\":\"paused\",\"Type\":\"polls\","
	           "\"Disposition\":\"success\",\"UserId\":\"poll-worker\","
	           "\"Description\":\"Voting was paused\","
	           "\"Details\":\"source=kiosk\"}\n", "\"2\"");
}

static void a_single_voter_leaves_no_line(void **state)
{
	struct events *e;

	now_min = 29695140;   /* 15:00 */
	e = open_log("few");
	for (unsigned int i = 0; i + 1 < EVENTS_CROWD; i++)   /* the fewest visits that are logged */
		events_visit(e, VISIT_CAST);
	events_visit(e, VISIT_CALLED);   /* the same voter once more */
	now_min += 60;
	events_tick(e);
	assert_log("few", NULL, "voters");
	/* One more visit, in the next hour. The line is written when that hour ends. */
	events_visit(e, VISIT_TESTED);
	now_min += 59;
	events_tick(e);
	assert_log("few", NULL, "voters");
	now_min += 1;
	events_tick(e);
	assert_log("few", "cast=4 recorded=0 tested=1 void=0 left=0 called=1", NULL);
	assert_log("few", "T17:00:00Z\",\"Id\":\"voters\"", NULL);
	events_close(e);
}

static void a_truncated_line_is_dropped_and_numbering_continues(void **state)
{
	struct events *e = open_log("cut");
	char *text;
	FILE *f;

	events_add(e, EVENT_STARTED, ROLE_MACHINE, true, NULL);
	events_add(e, EVENT_FAULT, ROLE_MACHINE, false, "at=disk");
	events_close(e);
	f = fopen(scratch_path("cut"), "a");
	assert_non_null(f);
	assert_true(fputs("{\"@type\":\"EventLogging.Event\",\"Sequ", f) >= 0);
	assert_int_equal(fclose(f), 0);
	e = open_log("cut");
	events_add(e, EVENT_STOPPED, ROLE_MACHINE, true, NULL);
	events_close(e);
	text = read_log("cut");
	assert_non_null(strstr(text, "at=disk\"}\n{\"@type\":\"EventLogging.Event\","
	                       "\"Sequence\":\"3\""));
	free(text);
}

static void a_foreign_file_is_left_alone(void **state)
{
	struct fault fault = { 0 };
	struct events *e;

	assert_int_equal(file_write(scratch_path("key"), "a sealed key", 12, FILE_NEW, FILE_PRIVATE),
	                 ST_OK);
	assert_int_equal(events_open(&e, scratch_path("key"), minute, &fault), ST_FORMAT);
	assert_null(e);
	assert_log("key", "a sealed key", NULL);
}

static void logging_resumes_after_a_full_disk(void **state)
{
	struct events *e = open_log("full");
	struct rlimit before, tight;
	char *text;

	events_add(e, EVENT_STARTED, ROLE_MACHINE, true, NULL);
	text = read_log("full");
	assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
	tight = before;
	tight.rlim_cur = strlen(text) + 100;   /* for half a line */
	free(text);
	(void)signal(SIGXFSZ, SIG_IGN);
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &tight), 0);
	events_add(e, EVENT_FAULT, ROLE_MACHINE, false, "at=disk");
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
	events_add(e, EVENT_CLOSED, ROLE_POLL_WORKER, true, NULL);   /* with room again */
	events_close(e);
	text = read_log("full");
	assert_non_null(strstr(text, "source=kiosk\"}\n{\"@type\":\"EventLogging.Event\","
	                       "\"Sequence\":\"2\","));
	assert_non_null(strstr(text, "\"Id\":\"closed\""));
	assert_null(strstr(text, "\"Id\":\"fault\""));
	free(text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_event_has_all_required_fields),
		cmocka_unit_test(a_single_voter_leaves_no_line),
		cmocka_unit_test(a_truncated_line_is_dropped_and_numbering_continues),
		cmocka_unit_test(a_foreign_file_is_left_alone),
		cmocka_unit_test(logging_resumes_after_a_full_disk),
	};

	return cmocka_run_group_tests(tests, test_start, scratch_end);
}
