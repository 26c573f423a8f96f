/*
 * test_officer_review.c: when an organiser who is also a trustee reads the ballot before she sends
 * it (common/desk/checks.h).  Others have handled a USB drive since she typed it.
 */
#include "tally-server/officer/guided/guided.h"
#include "tests/unit/lib/test.h"

struct officer_options opt;

static unsigned int reviews;

enum status __wrap_define_compile(struct manifest **out);
enum status __wrap_define_compile(struct manifest **out)
{
	static const struct manifest BALLOT = { .len = 0 };

	*out = (struct manifest *)(uintptr_t)&BALLOT;
	return ST_OK;
}

void __wrap_manifest_free(struct manifest *m);
void __wrap_manifest_free(struct manifest *m)
{
}

/* She declines, and nothing can be saved, so that the dialogue ends here either way. */
enum status __wrap_pages_ballot(void);
enum status __wrap_pages_ballot(void)
{
	reviews++;
	return ST_DENIED;
}

enum status __wrap_workspace_add(void);
enum status __wrap_workspace_add(void)
{
	return ST_IO;
}

static bool is_reviewed(bool is_network, const char *trustee)
{
	static struct workspace d;
	struct keyring s = { .workspace = &d };
	struct fault fault = { 0 };
	char people[256];
	const int len = snprintf(people, sizeof(people),
	                         "title\tClub\nofficer\tAnna\t\nserver\tRuth\t\ntrustee\t%s\t\n"
	                         "registrar\tPiet\t\nmachine\tHall\t\n\n{}",
	                         trustee);

	d.transport.is_network = is_network;
	assert_int_equal(people_read(&d.people, people, (size_t)len), ST_OK);
	reviews = 0;
	assert_int_not_equal(guided_define(&s, &fault), ST_OK);
	people_free(&d.people);
	return reviews == 1;
}

static void a_ballot_from_a_usb_drive_is_always_reviewed(void **state)
{
	assert_true(is_reviewed(false, "Ruth"));
	assert_true(is_reviewed(false, "Anna"));
}

static void over_a_network_a_trustee_reads_it_only_when_she_signs(void **state)
{
	assert_true(is_reviewed(true, "Ruth"));
	assert_false(is_reviewed(true, "Anna"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_ballot_from_a_usb_drive_is_always_reviewed),
		cmocka_unit_test(over_a_network_a_trustee_reads_it_only_when_she_signs),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
