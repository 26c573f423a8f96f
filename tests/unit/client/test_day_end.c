/*
 * test_day_end.c: random polling days with two kiosks and four nodes. They include votes, ballot
 * audits, lost connections, partitions, restarts, lists of late ballots, kiosks that go offline
 * after writing their list, and trustees who end the election early.
 *
 * Each kiosk must close, and every voter who was told that the vote is safe must have a ballot on
 * the chain (the last one, with revoting). A ballot may be missing only if the trustees did not
 * wait, its kiosk went offline or the card was used elsewhere, and its kiosk must report it. If the
 * trustees waited, there is no evidence against an honest node. The same days are then run with
 * automatic closing, which must lose no ballot or audit.
 *
 * WORLDS sets the number of days (tests/kiosk/full_day_end).
 */
#include "tests/unit/client/cluster/cluster.h"

#include "common/base/file.h"
#include "common/rules/judge.h"
#include "crypto/mem.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/booth/closing.h"

#include <glob.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
	DAYS_SHORT = 6, CLOSES = 29000100, A_MINUTE_MS = 60000, STEPS = 6, TIMEOUT_MS = 900000,
	CROWD = 33,                   /* one more than a kiosk submits at once */
	KIOSKS = CLUSTER_KIOSKS
};

/* The events of each phase, as letters for apply_event. A failure prints them. */
static const char OPEN[] = "vvvvvaatchbpjrw", CLOSED[] = "chbpjrwl";

/* A ballot whose voter was told that it is safe, or that the nodes reject it for now. */
struct promised {
	uint32_t voter;
	unsigned int kiosk;
	uint8_t tracker[32];
};

static struct booths b[KIOSKS];   /* both share one election */
static struct cluster *nodes;
static struct prng r;
static char trace[256];          /* the seed and the events, for failure messages */
static struct promised safe[2 * BOOTHS_VOTERS], rejected[2 * BOOTHS_VOTERS];
static uint32_t safe_len, rejected_len, voters;
static uint32_t refusals[KIOSKS];  /* voters who were told of a refusal */
static uint32_t tests_made[KIOSKS];
static bool went_away[KIOSKS];    /* offline since writing its list */
static bool is_automatic;        /* nodes submit `close` and `end` (protocol.md 7.18) */
static uint64_t late_min;         /* minutes added to the clocks */

/* --- time and voters -------------------------------------------------------------------------- */

static void run(uint32_t ms)
{
	for (uint64_t until = b[0].now + ms; b[0].now < until;) {
		booths_minutes = b[0].town.minutes = CLOSES - 10 + late_min + b[0].now / A_MINUTE_MS;
		cluster_tick(nodes, b[0].now);
		for (unsigned int k = 0; k < KIOSKS; k++)
			booths_run(&b[k], 50);
	}
}

static void run_until(uint64_t until, const char *what)
{
	if (b[0].now > until)
		fail_msg("%s: %s", trace, what);
	run(250);
}

/* Adds the ballot that kiosk k's final screen names to a list. */
static void record(struct promised *list, uint32_t *len, unsigned int k, uint32_t voter)
{
	const char *number = booths_session(&b[k])->tracker;
	const struct spool *spool = booth_spool(b[k].booth);
	struct promised *p = &list[*len];
	char text[BALLOT_TRACKER_TEXT] = "";

	*p = (struct promised){ .voter = voter, .kiosk = k };
	for (size_t i = spool_count(spool); i-- > 0 && strcmp(text, number) != 0;) {
		memcpy(p->tracker, spool_at(spool, i)->tracker, sizeof(p->tracker));
		ballot_tracker_format(text, p->tracker);
	}
	assert_string_equal(text, number);
	for (uint32_t i = 0; i < *len; i++)
		if (memcmp(list[i].tracker, p->tracker, sizeof(p->tracker)) == 0)
			return;   /* already recorded */
	++*len;
}

/* A voter leaves if the kiosk knows that the card has been used. */
static void vote(unsigned int k, uint32_t voter, enum session_command what)
{
	const struct session *s = booths_session(&b[k]);

	booths_line(&b[k], b[k].card[voter]);
	if (s->at == AT_BALLOT && s->has_live)
		booths_command(&b[k], CMD_LEAVE);
	if (s->at != AT_BALLOT)
		return;
	booths_command(&b[k], CMD_YES);
	booths_choose_and_lock(&b[k], 1);
	if (s->at == AT_DECIDE) {
		booths_command(&b[k], what);
		tests_made[k] += what == CMD_TEST && s->at != AT_DECIDE;
		run(SESSION_PATIENCE_MS + 1000);
	}
}

static void visit(unsigned int k, uint32_t voter, enum session_command what)
{
	const struct session *s = booths_session(&b[k]);
	uint64_t until = b[0].now + TIMEOUT_MS;

	if (s->at != AT_CREDENTIAL)
		return;   /* the kiosk is out of service */
	b[k].told_len = 0;   /* discards the kiosk's output so far */
	vote(k, voter, what);
	if (s->at == AT_END && (s->end <= END_KEPT || s->end == END_LATE))
		record(safe, &safe_len, k, voter);
	if (s->at == AT_END && s->end == END_REJECTED) {
		record(rejected, &rejected_len, k, voter);
		refusals[k]++;
	}
	if (s->at == AT_END)
		booths_command(&b[k], CMD_DONE);
	while (s->at > AT_CREDENTIAL)
		run_until(until, "a voter never leaves");
}

/* --- events ----------------------------------------------------------------------------------- */

static void restart(unsigned int k)
{
	struct fault fault = { 0 };

	booths_down(&b[k]);
	if (booths_start(&b[k], &fault) != ST_OK)
		fail_msg("%s: the kiosk does not start: %s", trace, fault.what);
	run(5000);
}

static void apply_event(char what, unsigned int k)
{
	switch (what) {
	case 'v':
		visit(k, voters++, CMD_CAST);
		break;
	case 't':
		visit(k, voters++, CMD_TEST);
		break;
	case 'a':   /* a card that was used, perhaps elsewhere */
		if (voters > 0)
			visit(k, voters - 1, CMD_CAST);
		break;
	case 'm':   /* many voters */
		for (unsigned int i = 0; i < CROWD; i++)
			visit(k, voters++, CMD_CAST);
		break;
	case 'c':   /* the kiosk is cut off */
		cluster_reach(nodes, k, 0);
		break;
	case 'h':   /* it reaches half of the nodes */
		cluster_reach(nodes, k, 3);
		break;
	case 'b':   /* it is back online */
		cluster_reach(nodes, k, CLUSTER_ALL);
		break;
	case 'p':   /* partition the nodes, two and two */
		cluster_partition(nodes, 3);
		break;
	case 'j':   /* join them again */
		cluster_partition(nodes, CLUSTER_ALL);
		break;
	case 'r':
		restart(k);
		break;
	case 'l':   /* later than the grace period */
		late_min += 16;
		run(5000);
		break;
	default:
		run(A_MINUTE_MS);
	}
}

static void log_event(char what, unsigned int k)
{
	size_t len = strlen(trace);

	trace[len] = what;
	trace[len + 1] = (char)('0' + k);
	apply_event(what, k);
}

static void random_events(const char *letters, size_t most)
{
	for (size_t n = prng_below(&r, most + 1); n > 0; n--)
		log_event(letters[prng_below(&r, strlen(letters))], (unsigned int)prng_below(&r, KIOSKS));
}

/* --- officials -------------------------------------------------------------------------------- */

static const unsigned int SIGNERS[] = { 1, 2, 3, 0 };

static void officials_end(void)
{
	uint8_t tx[4096];
	struct proposal p = { .tx = tx };

	if (is_automatic) {   /* trustees are called only if the nodes cannot end it */
		late_min += 16;
		run(A_MINUTE_MS);
		if (election_phase(b[0].town.e) >= PHASE_ENDED)
			return;
	}
	memcpy(p.election_id, b[0].town.m->election_id, sizeof(p.election_id));
	assert_int_equal(act_propose(b[0].town.e, TX_END, tx, sizeof(tx), &p.tx_len), ST_OK);
	assert_false(act_is_automatic(b[0].town.m, &p));
	cluster_submit(nodes, acts_sign(&b[0].town, &p, SIGNERS));
	run(5000);
}

/* Sometimes ends the election without waiting for the kiosks that still have ballots. */
static bool is_cut_short(void)
{
	if (prng_below(&r, 5) != 0 || election_phase(b[0].town.e) != PHASE_CLOSED)
		return false;
	trace[strlen(trace)] = 'E';
	late_min += 60;
	run(250);
	officials_end();
	return true;
}

/* Trustees sign a kiosk's list. If the kiosk goes offline, only promised ballots can arrive. */
static void sign(const struct closing *c, unsigned int k)
{
	uint64_t until = b[0].now + TIMEOUT_MS;
	struct proposal p;
	uint8_t *encoded;
	size_t len;

	assert_int_equal(closing_paper(c, &encoded, &len), ST_OK);
	assert_int_equal(proposal_decode(&p, encoded, len), ST_OK);
	went_away[k] = prng_below(&r, 3) == 0;
	if (went_away[k])
		log_event('c', k);
	cluster_submit(nodes, acts_sign(&b[0].town, &p, SIGNERS));
	free(encoded);
	if (went_away[k]) {
		run(A_MINUTE_MS);
		return;
	}
	while (!chainview_has_closing(chainlink_view(booth_link(b[k].booth)), b[k].number))
		run_until(until, "the signed list is never read");
}

static void close_kiosk(unsigned int k)
{
	uint64_t until = b[0].now + TIMEOUT_MS;
	enum closing_state state = CLOSING_WAITS;
	struct closing *c;

	assert_int_equal(closing_new(&c, b[k].booth, b[k].key), ST_OK);
	while (state != CLOSING_DONE && state != CLOSING_LATE) {
		run_until(until, "the kiosk does not close");
		if ((state = closing_step(c, b[0].now)) != CLOSING_PAPER)
			continue;
		sign(c, k);
		if (went_away[k])
			break;
	}
	closing_free(c);
}

/* --- invariants ------------------------------------------------------------------------------- */

static bool counts(const struct promised *p)
{
	struct ballot_record found;

	return election_find(b[0].town.e, p->tracker, &found) == ST_OK && found.fate == FATE_LIVE;
}

/* Does this voter have a counted ballot, or a later one that was called safe? */
static bool is_settled(uint32_t i)
{
	bool is_last = b[0].town.m->revote == REVOTE_LAST;

	for (uint32_t k = is_last ? i : 0; k < safe_len; k++)
		if (safe[k].voter == safe[i].voter && (k > i || counts(&safe[k])))
			return true;
	for (uint32_t k = 0; !is_last && k < rejected_len; k++)
		if (rejected[k].voter == safe[i].voter && counts(&rejected[k]))
			return true;
	return false;
}

/* The inclusion promises that a kiosk kept for missing ballots must not prove a breach. */
static void nobody_is_accused(unsigned int k)
{
	const uint8_t *manifest;
	struct judgement unused;
	struct evidence e;
	char pattern[600];
	uint8_t *bytes;
	size_t len;
	glob_t g;

	(void)snprintf(pattern, sizeof(pattern), "%s/*.evidence", b[k].folder[1]);
	if (glob(pattern, 0, NULL, &g) != 0)
		return;
	for (size_t i = 0; i < g.gl_pathc; i++) {
		assert_int_equal(file_read(g.gl_pathv[i], &bytes, &len, EVIDENCE_FILE_MAX), ST_OK);
		assert_int_equal(evidence_file_decode(&e, &manifest, &len, bytes, len), ST_OK);
		if (judge_all(&unused, &e, b[0].town.e) == ST_OK)
			fail_msg("%s: an honest node is convicted: %s", trace, g.gl_pathv[i]);
		free(bytes);
	}
	globfree(&g);
}

static void check_invariants(bool was_cut_short)
{
	uint32_t missing[KIOSKS] = { 0 }, absent[KIOSKS] = { 0 };

	for (uint32_t i = 0; i < safe_len; i++) {
		absent[safe[i].kiosk] += !counts(&safe[i]);
		missing[safe[i].kiosk] += !is_settled(i);
	}
	for (unsigned int k = 0; k < KIOSKS; k++) {
		uint32_t named = booth_lost(b[k].booth);

		if (missing[k] > named || named > absent[k] + refusals[k] ||
		    (missing[k] > 0 && !was_cut_short && !went_away[k] &&
		     b[0].town.m->revote == REVOTE_NEVER))
			fail_msg("%s: kiosk %u: %u ballots are absent, %u should count, %u are reported lost",
			         trace, k, absent[k], missing[k], named);
		if (is_automatic && !was_cut_short && !went_away[k])
			assert_int_equal(election_kiosk_tests(b[0].town.e, b[k].number), tests_made[k]);
		if (!was_cut_short)   /* an early end can break promises (formats-evidence.md 2.5) */
			nobody_is_accused(k);
	}
}

/* --- a day ------------------------------------------------------------------------------------ */

static void second_kiosk(void)
{
	struct sign_secret secret;

	b[1] = b[0];
	b[1].number = BOOTHS_KIOSK + 1;
	b[1].face.ctx = &b[1];
	b[1].key = mem_secret_alloc(sizeof(*b[1].key));
	assert_non_null(b[1].key);
	keyfile_generate(b[1].key, KEYFILE_KIOSK, NULL);
	sign_from_seed(&secret, b[0].town.kiosk_key, b[1].key->sign_seed);
	town_block_one(&b[0].town, town_device(&b[0].town, b[1].number));
	for (size_t i = 0; i < 3; i++) {
		const size_t len = strlen(b[1].folder[i]);

		(void)snprintf(b[1].folder[i] + len, sizeof(b[1].folder[i]) - len, "-second");
	}
}

static void begin(void)
{
	static const uint16_t numbers[KIOSKS] = { BOOTHS_KIOSK, BOOTHS_KIOSK + 1 };
	static unsigned long days;   /* a counter, for unique folder names */
	char name[32], members[96];

	memset(trace, 0, sizeof(trace));
	(void)snprintf(trace, sizeof(trace), "SEED=%" PRIu64 " WORLDS=1: ", r.state);
	safe_len = rejected_len = voters = 0;
	memset(refusals, 0, sizeof(refusals));
	memset(tests_made, 0, sizeof(tests_made));
	memset(went_away, 0, sizeof(went_away));
	late_min = 0;
	(void)snprintf(name, sizeof(name), "day%lu", days++);
	booths_revote = prng_below(&r, 3) == 0 ? "last" : "never";
	(void)snprintf(members, sizeof(members), "\"closes\":%d,\"finish_minutes\":%d,%s", CLOSES,
	               prng_below(&r, 2) == 0 ? 0 : 15,
	               is_automatic ? "\"closing\":\"automatic\"," : "");
	booths_make_with(&b[0], name, members, PHASE_ENROL);
	second_kiosk();
	town_open(&b[0].town);
	nodes = cluster_new(&b[0].town, numbers);
	for (unsigned int k = 0; k < KIOSKS; k++) {
		struct fault fault = { 0 };

		b[k].line = cluster_port(nodes, k);
		assert_int_equal(booths_start(&b[k], &fault), ST_OK);
	}
	run(5000);
}

static void end(void)
{
	booths_down(&b[1]);
	mem_secret_free(b[1].key);
	booths_down(&b[0]);
	cluster_free(nodes);
	booths_free(&b[0]);
}

/* Casts ballots that do not reach the chain before the close. */
static void last_hour(void)
{
	unsigned int k = (unsigned int)prng_below(&r, KIOSKS);

	switch (prng_below(&r, 4)) {
	case 0:
		log_event('c', k);
		log_event('v', k);
		break;
	case 1:
		log_event('p', 0);
		log_event('h', k);
		log_event(prng_below(&r, 2) == 0 ? 'm' : 'v', k);
		break;
	case 2:   /* one card at both kiosks, one of which is out of date */
		log_event('c', k);
		log_event('v', 1 - k);
		log_event('a', k);
		break;
	default:
		break;
	}
}

static void run_day(void)
{
	bool was_cut_short;

	begin();
	random_events(OPEN, STEPS);
	last_hour();
	while (b[0].town.minutes < CLOSES) {
		late_min += CLOSES - b[0].town.minutes;
		run(50);
	}
	if (!is_automatic)
		cluster_submit(nodes, town_phase(&b[0].town, TX_CLOSE, town_everyone(&b[0].town)));
	trace[strlen(trace)] = '|';
	random_events(CLOSED, 4);
	log_event('j', 0);
	run(5000);
	was_cut_short = is_cut_short();
	for (unsigned int k = 0; k < KIOSKS; k++)
		log_event("hbb"[prng_below(&r, 3)], k);
	for (unsigned int k = 0; k < KIOSKS; k++)
		close_kiosk(k);
	if (!was_cut_short)
		officials_end();
	for (unsigned int k = 0; k < KIOSKS; k++)
		if (went_away[k]) {
			log_event('b', k);
			close_kiosk(k);
		}
	run(A_MINUTE_MS);
	check_invariants(was_cut_short);
	end();
}

static void every_vote_that_was_called_safe_counts(void **state)
{
	const char *many = getenv("WORLDS");
	unsigned long worlds = many == NULL ? effort(2, DAYS_SHORT) : strtoul(many, NULL, 10);
	unsigned long ballots = 0, days = 0;

	prng_seed(&r, "the end of a day");
	/* If few people voted, it runs more days. */
	for (; days < worlds || (ballots < days && days < 2 * worlds + DAYS_SHORT); days++) {
		run_day();
		ballots += safe_len;
	}
	assert_true(ballots >= days);
}

static void automatic_closing_loses_no_vote_or_audit(void **state)
{
	is_automatic = true;
	every_vote_that_was_called_safe_counts(state);
	is_automatic = false;
}

/* The card's second ballot is promised but late. The first ballot's kiosk closes first. */
static void one_card_at_two_offline_kiosks_lets_both_close(void **state)
{
	r.state = 15291955156759847033u;
	run_day();
	assert_non_null(strstr(trace, ": c0c1v0a1|b1p0w0j0h0h1"));
	assert_int_equal(safe_len, 2);
}

/* Both ballots wait during a partition. The one that was rejected reaches the chain first. */
static void one_of_two_ballots_of_a_card_counts_after_a_partition(void **state)
{
	r.state = 986210360834026909u;
	is_automatic = true;
	run_day();
	is_automatic = false;
	assert_int_equal(rejected_len, 1);
	assert_int_equal(rejected[0].voter, safe[2].voter);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_vote_that_was_called_safe_counts),
		cmocka_unit_test(one_card_at_two_offline_kiosks_lets_both_close),
		cmocka_unit_test(one_of_two_ballots_of_a_card_counts_after_a_partition),
		cmocka_unit_test(automatic_closing_loses_no_vote_or_audit),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
