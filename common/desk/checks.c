/*
 * checks.c: which transport makes which check (checks.h).  The registrar and the nodes make the
 * same checks on both.  `make checks-mutants` removes each row, and expects a scenario to fail.
 */
#include "common/desk/checks.h"

enum { DRIVE = 1, NETWORK = 2 };

/* clang-format off */
static const unsigned int TRUSTEE[TRUSTEE_CHECKS] = {
	[TRUSTEE_COMPARES_POSTER] = DRIVE,
	[TRUSTEE_COMPARES_CODE] = NETWORK,
	[TRUSTEE_REFUSES_DEPUTIES] = NETWORK,
	[TRUSTEE_TESTS_SPARE_EARLY] = DRIVE,
	[TRUSTEE_TESTS_SPARE_LATE] = NETWORK,
	[TRUSTEE_DROPS_OTHER_ENDS] = NETWORK,
	[TRUSTEE_KEEPS_MIXING_TURN] = NETWORK,
	[TRUSTEE_READS_REPLACEMENTS] = NETWORK,
	[TRUSTEE_ASKS_DECLARATION] = NETWORK,
	[TRUSTEE_PASSES_DIGEST] = DRIVE,
};

static const unsigned int OFFICER[OFFICER_CHECKS] = {
	[OFFICER_REVIEWS_BALLOT] = DRIVE,
	[OFFICER_COMPARES_CHECK_NUMBER] = NETWORK,
};

static const unsigned int KIOSK[KIOSK_CHECKS] = {
	[KIOSK_COMPARES_CODE] = NETWORK,
};
/* clang-format on */

static bool includes(unsigned int transports, const struct transport *t)
{
	return (transports & (t->is_network ? NETWORK : DRIVE)) != 0;
}

bool checks_trustee(const struct transport *t, enum trustee_check check)
{
	return includes(TRUSTEE[check], t);
}

bool checks_officer(const struct transport *t, enum officer_check check)
{
	return includes(OFFICER[check], t);
}

bool checks_kiosk(const struct transport *t, enum kiosk_check check)
{
	return includes(KIOSK[check], t);
}
