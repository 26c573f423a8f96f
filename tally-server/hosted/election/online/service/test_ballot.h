/*
 * test_ballot.h: lets the organiser of a hosted draft vote on its ballot, as a member would.
 *
 * The test is a rehearsal with keys, nodes, a chain and mail of its own, in the folder `test`.  It
 * borrows the draft's address and ports.  Its only voter is the tester, with a code for each of the
 * first ballot styles, and it is never counted.  It is deleted after TEST_BALLOT_MINUTES, at the
 * next test, or when the election starts.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_TEST_BALLOT_H
#define KALPIS_HOST_ONLINE_SERVICE_TEST_BALLOT_H

#include "tally-server/hosted/election/online/setup/setup.h"

enum { TEST_BALLOT_MINUTES = 120 };

/* Completes o->form for a test, in place of setup_complete. It needs no members, times or key
 * holders, and opens no file. */
MUST_USE enum status test_ballot_complete(struct online *o, struct fault *fault);
/* Prepares a test under the election's lock. The time zone, the organisation's name and the
 * personal message are taken from o, and need not be saved. The service must then be run (see
 * hosted_need); it mails the voting link to the tester. */
MUST_USE enum status test_ballot_start(const struct online *o, const struct setup_definition *d,
                                       const char *tester, struct fault *fault);

/* --- for the service -------------------------------------------------------------------------- */

/* A new test is waiting, or the election has started during a test. */
bool test_ballot_is_replaced(const struct dir *home);
/* Deletes a test that is over, takes up a new one, and sets o->dir and o->is_test. */
online_step test_ballot_follow;

#endif
