/*
 * test_consent_groups.c: the smallest group that is decrypted, and the question about a small one.
 */
#include "common/desk/review/pages.h"
#include "common/desk/talk.h"
#include "common/office/consent.h"
#include "crypto/mem.h"
#include "tests/unit/lib/test.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const struct manifest_contest CONTEST = { .title = { { "Mayor" } } };
static const struct manifest_unit UNITS[] = {
	{ .name = { { "North" } } }, { .name = { { "South" } } }
};
static struct manifest m = {
	.contests = &CONTEST, .contests_len = 1, .units = UNITS, .units_len = 2, .publish_min = 10
};

static char said[1024];
static const char *typed;
static unsigned int questions;

static void keep(enum consent_kind kind, const char *label, const char *text)
{
	const size_t len = strlen(said);

	(void)snprintf(said + len, sizeof(said) - len, "%s: %s\n",
	               kind == CONSENT_WARNING ? "warning" : label, text);
}

static uint32_t smallest(struct tally_group north, struct tally_group south)
{
	const struct consent consent = { keep, &m, "en", 0, false };
	struct tally_group groups[] = { north, south };

	groups[1].unit = 1;
	said[0] = '\0';
	return consent_groups(&consent, &(struct tally){ .groups = groups, .groups_len = 2 });
}

static struct tally_group of(uint32_t ballots)
{
	return (struct tally_group){ .ballots = ballots };
}

static void every_group_is_listed_and_fewer_than_five_get_a_warning(void **state)
{
	assert_int_equal(smallest(of(12), of(5)), 5);
	assert_string_equal(said, "Mayor, North: 12 ballots\nMayor, South: 5 ballots\n");
	assert_int_equal(smallest(of(4), of(12)), 4);
	assert_non_null(strstr(said, "warning: One result comes from only 4 ballots."));
	assert_int_equal(smallest(of(1), of(1)), 1);
	assert_non_null(strstr(said, "warning: 2 results each come from a single ballot."));
	assert_int_equal(smallest(of(9), (struct tally_group){ .ballots = 12, .papers = 8 }), 4);
	assert_non_null(strstr(said, "warning: In one result, only 4 ballots are not from paper."));
}

static void empty_and_withheld_groups_are_not_decrypted(void **state)
{
	const struct tally_group withheld = { .ballots = 1, .withheld = true };

	assert_int_equal(smallest(of(0), of(7)), 7);
	assert_int_equal(smallest(withheld, of(0)), 0);
	assert_string_equal(said, "Mayor, North: 1 ballot (too few: never decrypted)\n"
	                          "Mayor, South: 0 ballots\n");
}

static bool type(char answer[static TALK_LINE])
{
	(void)snprintf(answer, TALK_LINE, "%s", typed);
	return ++questions < 3;
}

/* With standard input and output on a terminal, or else on /dev/null. */
static enum status ask(uint32_t publish_min, bool is_terminal, const char *answer)
{
	static const struct talk_input input = { .read = type };
	const int master = posix_openpt(O_RDWR | O_NOCTTY), out = dup(STDOUT_FILENO);
	enum status st;
	int fd;

	assert_true(master >= 0 && out >= 0 && unlockpt(master) == 0);
	fd = open(is_terminal ? ptsname(master) : "/dev/null", O_RDWR | O_NOCTTY | O_CLOEXEC);
	(void)fflush(stdout);
	assert_true(dup2(fd, STDIN_FILENO) >= 0 && dup2(fd, STDOUT_FILENO) >= 0);
	m.publish_min = publish_min;
	typed = answer;
	questions = 0;
	talk_set_input(&input);
	st = pages_groups(&m, NULL);
	(void)fflush(stdout);
	assert_true(dup2(out, STDOUT_FILENO) >= 0);
	assert_true(close(fd) == 0 && close(master) == 0 && close(out) == 0);
	return st;
}

static void only_a_person_at_a_terminal_is_asked_and_enter_refuses(void **state)
{
	assert_int_equal(ask(4, true, ""), ST_AGAIN);
	assert_int_equal(ask(4, true, "agree"), ST_OK);
	assert_int_equal(questions, 1);
	assert_int_equal(ask(5, true, "no"), ST_OK);
	assert_int_equal(ask(4, false, "no"), ST_OK);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_group_is_listed_and_fewer_than_five_get_a_warning),
		cmocka_unit_test(empty_and_withheld_groups_are_not_decrypted),
		cmocka_unit_test(only_a_person_at_a_terminal_is_asked_and_enter_refuses),
	};

	if (crypto_init() != ST_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
