/*
 * guided_election.h: an in-memory election (town.h) as its four trustees see it in the guided
 * workflow.  Their steps are the product's own, and the chain judges what they produce.  A program
 * that uses it defines `struct trustee_options opt`.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_GUIDED_ELECTION_H
#define KALPIS_TESTS_UNIT_LIB_GUIDED_ELECTION_H

#include "common/desk/keyring.h"
#include "tests/unit/lib/town.h"

enum { GUIDED_TRUSTEES = 4, GUIDED_THRESHOLD = 3, GUIDED_VOTERS = 12 };

struct guided_election {
	struct town town;
	struct workspace workspace;
	struct keyfile key[GUIDED_TRUSTEES];
	struct keyring ring;
	unsigned int cosigners; /* how many nodes are taken to have cosigned the end of voting */
};

/* Begins at block 0.  A ranked question has to be mixed. */
struct guided_election *guided_new(bool is_ranked, unsigned int cosigners);
void guided_free(struct guided_election *g);
/* Gives the trustees the chain as it is now. */
void guided_refresh(struct guided_election *g);
/* Makes this trustee the user, with the key unlocked. */
struct keyring *guided_user(struct guided_election *g, unsigned int trustee, bool is_spare_key);
/* Takes the user's next step, as if they had consented to it. */
enum status guided_step(struct guided_election *g);
/* Does what nobody has to be asked for, or what others than the trustees do: it submits their
 * files, enrols, votes or counts.  Returns false if there is nothing of that kind. */
bool guided_advance(struct guided_election *g);
/* Lets everybody act until this is due. */
void guided_run_until(struct guided_election *g, enum due_act act);

#endif
