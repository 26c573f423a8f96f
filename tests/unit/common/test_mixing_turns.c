/*
 * test_mixing_turns.c: an exhaustive search over the count of a mixed contest, on the real rules
 * and with the tools' own policy (ranked.md §6, decrypt_policy.h).  It continues
 * where test_ceremonies.c ends: the key exists, and voting is over.
 *
 * Any set of fewer than t trustees is dishonest.  They stall when they like, refuse to approve, and
 * rebuild `mixers` from the honest approvals and their own.  Any honest trustees are absent, one
 * may hold a spare key, and enough nodes have cosigned the end or have not.  What must hold:
 *   - a new turn has only the members that honest trustees chose, and each of them can mix;
 *   - a trustee who stalls costs one turn at most;
 *   - if t honest trustees are present there is a result, and a spare key counts as one of them
 *     exactly when the end is cosigned.
 *
 * TRUSTEES=5 takes committees of up to five: tests/unit/full_mixing_turns.
 */
#include "common/office/decrypt_policy.h"
#include "common/office/due.h"
#include "common/rules/mixing.h"
#include "common/rules/state.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/dkg_sim.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum wrong { WRONG_INTRUDER, WRONG_CANNOT_MIX, WRONG_STALLS_TWICE, WRONG_NO_RESULT,
             WRONG_UNSAFE_SPARE, WRONGS };

static const char *const WRONG_NAMES[WRONGS] = {
	"a turn has a member whom honest trustees did not choose",
	"an honest trustee approves a turn in which it cannot mix",
	"a trustee stalls a second turn",
	"t honest trustees are present and get no result",
	"a spare key mixes although the end is not cosigned",
};

static struct {
	struct dkg_sim w;
	struct town *t;
	trustee_set liars, absent, spare;
	bool is_cosigned;
	unsigned long runs, results, found[WRONGS];
} x;

static void found(enum wrong fault)
{
	if (x.found[fault]++ == 0)
		print_message("%s: %u of %u, liars 0x%x, absent 0x%x, spare key 0x%x, %scosigned:%s\n",
		              WRONG_NAMES[fault], x.t->m->threshold, x.t->n, x.liars, x.absent, x.spare,
		              x.is_cosigned ? "" : "not ", x.w.trace);
}

/* --- honest trustees ------------------------------------------------------------------------- */

static trustee_set present(void)
{
	return town_everyone(x.t) & (trustee_set)~(x.liars | x.absent);
}

/* The trustees who should be able to finish, computed independently of the tools' policy. */
static trustee_set able(void)
{
	return x.is_cosigned ? present() : present() & (trustee_set)~x.spare;
}

static struct decrypt_view view_of(unsigned int trustee)
{
	const unsigned int needed = (x.t->n + x.t->m->threshold - 1) / 2 + 1;

	return (struct decrypt_view){ .election = x.t->e, .cosigners = needed - (x.is_cosigned ? 0 : 1),
	                              .is_spare_key = trustee_in(x.spare, trustee) };
}

static bool would_mix(unsigned int trustee)
{
	const struct decrypt_view view = view_of(trustee);

	return trustee_in(present(), trustee) && decrypt_policy_check(&view) == ST_OK;
}

static trustee_set would_approve(void)
{
	trustee_set set = 0;

	for (unsigned int i = 1; i <= x.t->n; i++) {
		const struct decrypt_view view = view_of(i);

		if (trustee_in(present(), i) && decrypt_policy_approve(&view, TX_MIXERS) == ST_OK)
			set |= trustee_bit(i);
	}
	return set;
}

/* The ballots are mixed; what is still to be decrypted needs t honest trustees. */
static void finish(void)
{
	const struct dkg_sim_mark mark = dkg_sim_save(&x.w);
	unsigned int shares = 0;

	for (unsigned int i = 1; x.t->e->now.params->sums != NULL && i <= x.t->n; i++) {
		if (shares == x.t->m->threshold || !would_mix(i))
			continue;
		assert_int_equal(dkg_sim_play_one(&x.w, town_share(x.t, i)), ST_OK);
		shares++;
	}
	if (x.t->e->now.params->sums != NULL && shares < x.t->m->threshold) {
		found(WRONG_NO_RESULT);
	} else {
		assert_int_equal(dkg_sim_play_one(&x.w, town_result(x.t, 0)), ST_OK);
		x.results++;
	}
	dkg_sim_undo(&x.w, &mark);
}

/* --- turns ----------------------------------------------------------------------------------- */

static void explore_turn(void);

/* The same proposal with these signatures, if the chain takes it. */
static void submit(const struct proposal *p, trustee_set chosen, trustee_set by)
{
	const struct dkg_sim_mark mark = dkg_sim_save(&x.w);

	if (dkg_sim_play_one(&x.w, town_cosign(x.t, p->tx, p->tx_len, by)) != ST_OK)
		return;
	dkg_sim_trace(&x.w, " mixers 0x%x signed by 0x%x;", chosen, by);
	if (x.t->e->now.mixing.is.members != chosen)
		found(WRONG_INTRUDER);
	else if ((chosen & present() & (trustee_set)~able()) != 0)
		found(WRONG_CANNOT_MIX);
	else
		explore_turn();
	dkg_sim_undo(&x.w, &mark);
}

/* The officer names members as the tool suggests, and replaces those who do not approve. */
static void explore_proposal(trustee_set unwilling)
{
	struct election_params known = *x.t->e->now.params;
	uint8_t body[64];
	struct proposal p = { .tx = body };
	trustee_set chosen, approvals, missing;

	known.mixing.stalled |= unwilling;
	chosen = mixing_suggest(&known);
	if ((chosen & (known.mixing.stalled | trustee_bit(mixing_next(&known)))) != 0) {
		found(WRONG_NO_RESULT);
		return;
	}
	assert_int_equal(act_propose_mixers(x.t->e, chosen, body, sizeof(body), &p.tx_len), ST_OK);
	approvals = chosen & would_approve();
	for (trustee_set by = 0; by <= town_everyone(x.t); by++)
		if ((by & (trustee_set)~(approvals | x.liars)) == 0 &&
		    trustee_count(by) >= x.t->m->threshold)
			submit(&p, chosen, by);
	missing = chosen & (trustee_set)~approvals;
	for (unsigned int i = 1; i <= x.t->n; i++)
		if (trustee_in(missing, i))
			explore_proposal(unwilling | trustee_bit(i));
}

static void explore_turn(void)
{
	const struct dkg_sim_mark mark = dkg_sim_save(&x.w);
	const unsigned int next = mixing_next(x.t->e->now.params);

	if (next == 0) {
		finish();
		return;
	}
	if (would_mix(next) && !trustee_in(able(), next))
		found(WRONG_UNSAFE_SPARE);
	if (would_mix(next) || trustee_in(x.liars, next)) {
		assert_int_equal(dkg_sim_play_one(&x.w, town_layer(x.t, 0)), ST_OK);
		dkg_sim_trace(&x.w, " %u mixes;", next);
		explore_turn();
		dkg_sim_undo(&x.w, &mark);
	}
	if (would_mix(next))
		return;
	dkg_sim_trace(&x.w, " %u stalls;", next);
	if (trustee_in(x.t->e->now.mixing.is.stalled, next))
		found(WRONG_STALLS_TWICE);
	else
		explore_proposal(0);
	dkg_sim_undo(&x.w, &mark);
}

/* --- committees ------------------------------------------------------------------------------ */

static void explore_spare_keys(void)
{
	for (unsigned int i = 0; i <= x.t->n; i++) {
		if (i > 0 && !trustee_in(present(), i))
			continue;
		x.spare = trustee_bit(i);
		for (unsigned int cosigned = i == 0; cosigned <= 1; cosigned++) {
			x.is_cosigned = cosigned == 1;
			if (trustee_count(able()) < x.t->m->threshold)
				continue;
			x.runs++;
			explore_turn();
		}
	}
}

static void explore_roles(void)
{
	const trustee_set all = town_everyone(x.t);

	for (x.liars = 0; x.liars <= all; x.liars++)
		for (x.absent = 0; x.absent <= all; x.absent++)
			if ((x.liars & x.absent) == 0 && trustee_count(x.liars) < x.t->m->threshold)
				explore_spare_keys();
}

static const char *definition(unsigned int format, unsigned int n, unsigned int threshold)
{
#define OPTION(id) "{\"id\": \"" id "\", \"name\": {\"en\": \"" id "\"}}"
	static const char cards[] = "\"t1.card\",\"t2.card\",\"t3.card\",\"t4.card\",\"t5.card\",";
	static char text[2048];

	(void)snprintf(text, sizeof(text),
	               "{\"format\": %u, \"title\": {\"en\": \"Test\"}, \"languages\": [\"en\"], "
	               "\"threshold\": %u, \"publish_min\": 1, \"trustees\": [%.*s], "
	               "\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	               "\"units\": [{\"id\": \"all\", \"name\": {\"en\": \"All\"}}], "
	               "\"styles\": [{\"id\": \"a\", \"unit\": \"all\", \"contests\": [\"board\"]}], "
	               "\"contests\": [{\"id\": \"board\", \"type\": \"ranked\", \"rule\": \"stv\", "
	               "\"ranks\": 4, \"title\": {\"en\": \"Board\"}, \"options\": [" OPTION("a") ", "
	               OPTION("b") ", " OPTION("c") ", " OPTION("d") ", " OPTION("e") "]}]}",
	               format, threshold, (int)(n * (sizeof(cards) - 1) / 5 - 1), cards);
	return text;
}

/* One ballot; then any t trustees sign `end`, and so are the members of turn 0. */
static void explore(unsigned int format, unsigned int n, unsigned int threshold)
{
	static const uint32_t ranking = 7;
	static struct town town;
	uint8_t end[64];
	size_t len;

	x.t = &town;
	town_new(x.t, n, definition(format, n, threshold));
	town_ceremony(x.t, town_everyone(x.t));
	town_enrol(x.t, NULL, NULL, 1);
	town_open(x.t);
	town_block_one(x.t, town_ballot(x.t, 0, 0, &ranking, 1));
	town_block_one(x.t, town_phase(x.t, TX_CLOSE, town_everyone(x.t)));
	town_block_one(x.t, acts_closing(x.t, NULL, 0));
	assert_int_equal(act_propose(x.t->e, TX_END, end, sizeof(end), &len), ST_OK);
	dkg_sim_new(&x.w, x.t);
	for (trustee_set by = 0; by <= town_everyone(x.t); by++) {
		const struct dkg_sim_mark mark = dkg_sim_save(&x.w);

		if (trustee_count(by) != threshold)
			continue;
		assert_int_equal(dkg_sim_play_one(&x.w, town_cosign(x.t, end, len, by)), ST_OK);
		dkg_sim_trace(&x.w, " end signed by 0x%x;", by);
		explore_roles();
		dkg_sim_undo(&x.w, &mark);
	}
	dkg_sim_free(&x.w);
	town_free(x.t);
}

static void explore_all(unsigned int format)
{
	const char *wanted = getenv("TRUSTEES");
	const unsigned int most = wanted == NULL ? 3 : (unsigned int)strtoul(wanted, NULL, 10);

	assert_in_range(most, 3, 5);
	memset(&x, 0, sizeof(x));
	for (unsigned int n = 3; n <= most; n++)
		for (unsigned int t = 2; t <= n; t++)
			explore(format, n, t);
	print_message("format %u: %lu situations, %lu ways to a result\n", format, x.runs, x.results);
	assert_true(x.results > 0);
}

static void assert_nothing_found(void)
{
	for (unsigned int i = 0; i < WRONGS; i++)
		assert_int_equal(x.found[i], 0);
}

static void in_format_4_each_dishonest_trustee_costs_one_turn(void **state)
{
	explore_all(4);
	assert_nothing_found();
}

/* Format 3 keeps its rules (protocol.md C2). */
static void in_format_3_a_dishonest_trustee_can_join_a_turn(void **state)
{
	explore_all(3);
	assert_true(x.found[WRONG_INTRUDER] > 0);
	x.found[WRONG_INTRUDER] = 0;
	assert_nothing_found();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(in_format_4_each_dishonest_trustee_costs_one_turn),
		cmocka_unit_test(in_format_3_a_dishonest_trustee_can_join_a_turn),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
