/*
 * test_ready.c: the checklist that the officer and the trustees see before a step. A line is red if
 * votes or a result would be lost.
 */
#include "common/office/ready.h"
#include "common/rules/state.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/attack.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static struct town *t;
static struct ready list;   /* the checklist */

static void make_checklist(enum tx_type step)
{
	ready_free(&list);
	assert_int_equal(ready_make(&list, t->e, step), ST_OK);
}

/* Counts the lines of this colour that contain `what`. */
static unsigned int lines(enum ready_colour colour, const char *what)
{
	unsigned int count = 0;

	for (size_t i = 0; i < list.count; i++)
		count += list.lines[i].colour == colour && strstr(list.lines[i].text, what) != NULL;
	return count;
}

/* The town's definition with one thing changed. */
static const char *with(const char *from, const char *to)
{
	static char changed[8192];
	const char *at = strstr(ACTS_TOWN, from);

	assert_non_null(at);
	assert_true(strlen(ACTS_TOWN) + strlen(to) < sizeof(changed));
	(void)snprintf(changed, sizeof(changed), "%.*s%s%s", (int)(at - ACTS_TOWN), ACTS_TOWN, to,
	               at + strlen(from));
	return changed;
}

static void done(void)
{
	ready_free(&list);
	acts_town_free(t);
}

static void voters_are_listed_by_unit_and_style(void **state)
{
	t = acts_town(ACTS_TOWN, PHASE_ENROL, 5, 4);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_GOOD, "unit \"north\", ballot style \"n\": 5 voters"), 1);
	assert_int_equal(lines(READY_GOOD, "unit \"south\", ballot style \"s\": 4 voters"), 1);
	assert_int_equal(lines(READY_GOOD, "has the weight 1"), 1);
	assert_int_equal(lines(READY_GOOD, "any 2 of 3 trustees"), 1);
	assert_int_equal(lines(READY_GOOD, "1 kiosk is admitted, 0 to 0"), 1);
	assert_int_equal(list.red, 0);
	done();
	t = acts_town(ACTS_TOWN, PHASE_ENROL, 5, 0);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_NOTE, "ballot style \"s\": 0 voters"), 1);
	done();
}

static void a_contest_with_too_few_voters_is_red(void **state)
{
	t = acts_town(ACTS_TOWN, PHASE_ENROL, 5, 2);
	make_checklist(TX_OPEN);
	assert_int_equal(list.red, 1);
	assert_int_equal(lines(READY_RED, "contest \"parks\" in unit \"south\" can NEVER be published: "
	                       "2 may vote, and 3 ballots are needed"), 1);
	/* The mayor is counted, but the south is merged with another unit. */
	assert_int_equal(lines(READY_NOTE, "contest \"mayor\": 1 unit is too small to be counted "
	                       "alone; \"south\" is counted with \"north\""), 1);
	done();
	t = acts_town(with("\"type\": \"score\"", "\"type\": \"score\", \"too_small\": \"publish\""),
	              PHASE_ENROL, 5, 2);
	make_checklist(TX_OPEN);
	assert_int_equal(list.red, 0);
	done();
	t = acts_town(ACTS_TOWN, PHASE_ENROL, 5, 3);
	make_checklist(TX_OPEN);
	assert_int_equal(list.red, 0);
	assert_int_equal(lines(READY_NOTE, "too small"), 0);
	done();
}

/* The plain-language version of the red line that contains `what`, or NULL. */
static const char *plain_red(const char *what)
{
	for (size_t i = 0; i < list.count; i++)
		if (list.lines[i].colour == READY_RED && strstr(list.lines[i].text, what) != NULL)
			return list.lines[i].plain;
	return NULL;
}

/* Referendum questions can be very long. */
static void a_long_question_hides_no_warning(void **state)
{
	static const char WARNING[] = "The result can NEVER be published";
	char question[501], title[600];
	const char *plain;

	memset(question, 'q', sizeof(question) - 1);
	question[sizeof(question) - 1] = '\0';
	(void)snprintf(title, sizeof(title), "\"title\": {\"en\": \"%s\"", question);
	t = acts_town(with("\"title\": {\"en\": \"Parks\"", title), PHASE_ENROL, 5, 2);
	make_checklist(TX_OPEN);
	plain = plain_red("contest \"parks\"");
	assert_non_null(plain);
	assert_memory_equal(plain, WARNING, strlen(WARNING));
	assert_non_null(strstr(plain, question));
	assert_non_null(strstr(plain, "\" in South."));
	done();
}

/* --- who can decrypt -------------------------------------------------------------------------- */

/*
 * Runs the key ceremony. The trustees in `deal` commit and deal, and those in `complain` send their
 * complaint lists. The others time out.
 */
static void hold_ceremony(trustee_set deal, trustee_set complain)
{
	struct town_tx txs[LIMIT_TRUSTEES];
	size_t len;

	for (int step = 0; step < 3; step++) {
		trustee_set by = step < 2 ? deal : complain;

		len = 0;
		for (unsigned int i = 1; i <= t->n; i++)
			if (trustee_in(by, i))
				txs[len++] = step == 0 ? town_commit(t, i) : step == 1 ? town_deal(t, i)
				                                                     : town_complain(t, i);
		town_block(t, txs, len);
		t->minutes += t->m->dkg_min_minutes;
		if ((by | t->e->now.excluded) != town_everyone(t))
			town_block_one(t, town_phase(t, TX_ADVANCE, by));
	}
	assert_int_equal(election_phase(t->e), PHASE_ENROL);
	town_enrol(t, NULL, NULL, 5);
}

static void having_no_spare_trustee_is_red(void **state)
{
	char format3[8192];

	(void)snprintf(format3, sizeof(format3), "%s", ACTS_TOWN);
	*strchr(format3, '2') = '3';   /* the first such digit is the format */
	t = acts_town(format3, PHASE_COMMIT, 0, 0);
	hold_ceremony(0x3, 0x3);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_RED, "there may be NO result: only the minimum of 2 trustees"), 1);
	assert_int_equal(lines(READY_RED, "Trustee 1, Trustee 2"), 1);
	assert_int_equal(lines(READY_GOOD, "can decrypt the totals"), 0);
	done();
}

/* Format 3 accepts a late complaint, so a bad secret share can still be replaced. */
static void an_unconfirmed_secret_share_is_red(void **state)
{
	char format3[8192];

	(void)snprintf(format3, sizeof(format3), "%s", ACTS_TOWN);
	*strchr(format3, '2') = '3';
	t = acts_town(format3, PHASE_COMMIT, 0, 0);
	hold_ceremony(0x7, 0x5);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_RED, "have not checked theirs with tally-trustee ceremony: "
	                       "Trustee 2"), 1);
	assert_int_equal(lines(READY_RED, "only the minimum"), 0);   /* it is not lost yet */
	town_block_one(t, town_complain(t, 2));
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_RED, "trustee"), 0);
	assert_int_equal(lines(READY_GOOD, "any 2 of 3 trustees can decrypt the totals"), 1);
	done();
}

/* In format 2, a trustee who missed the complaint phase may be left with a bad secret share. */
static void a_silent_trustee_is_not_relied_on(void **state)
{
	t = acts_town(ACTS_TOWN, PHASE_COMMIT, 0, 0);
	hold_ceremony(0x7, 0x5);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_NOTE, "do not rely on these"), 1);
	assert_int_equal(lines(READY_NOTE, "in time: Trustee 2"), 1);
	assert_int_equal(lines(READY_RED, "Remaining: Trustee 1, Trustee 3"), 1);
	assert_int_equal(lines(READY_GOOD, "can decrypt the totals"), 0);
	done();
	t = aligned_alloc(64, (sizeof(*t) + 63) / 64 * 64);
	assert_non_null(t);
	town_new(t, 4, with("\"t3.card\"", "\"t3.card\", \"t4.card\""));
	hold_ceremony(0xf, 0xe);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_NOTE, "in time: Trustee 1"), 1);
	assert_int_equal(lines(READY_GOOD, "any 2 of these 3 trustees can decrypt the totals: "
	                       "Trustee 2, Trustee 3, Trustee 4"), 1);
	done();
}

/* Format 1 never merges top-level units, so one with too few ballots is not published. */
static void format_1_checks_top_level_units_separately(void **state)
{
	static const char FORMAT1[] =
		"{\"format\": 1, \"title\": {\"en\": \"T\"}, \"languages\": [\"en\"], \"threshold\": 2, "
		"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\"], "
		"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", \"publish_min\": 4, "
		"\"units\": [{\"id\": \"u\", \"name\": {\"en\": \"U\"}}, "
		"{\"id\": \"v\", \"name\": {\"en\": \"V\"}}], "
		"\"styles\": [{\"id\": \"a\", \"unit\": \"u\", \"contests\": [\"mayor\"]}, "
		"{\"id\": \"b\", \"unit\": \"v\", \"contests\": [\"mayor\"]}], "
		"\"contests\": [{\"id\": \"mayor\", \"type\": \"choose\", \"max\": 1, "
		"\"title\": {\"en\": \"M\"}, \"options\": [{\"id\": \"a\", \"name\": {\"en\": \"A\"}}]}]}";

	t = acts_town(FORMAT1, PHASE_ENROL, 5, 3);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_RED, "contest \"mayor\" in unit \"v\" can NEVER be published: 3 "
	                       "may vote"), 1);
	assert_int_equal(list.red, 1);
	done();
}

static void weights_points_and_keys_are_listed(void **state)
{
	static const uint32_t WEIGHTS[] = { 2, 7, 2, 2, 2, 2 };
	static const uint16_t STYLES[] = { 0, 0, 0, 1, 1, 1 };

	t = acts_town(with("\"threshold\": 2", "\"threshold\": 3, \"weights_reveal\": \"accepted\""),
	              PHASE_COMMIT, 0, 0);
	town_ceremony(t, 7);
	town_enrol(t, STYLES, WEIGHTS, 6);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_NOTE, "from 2 to 7; the total weight is 17"), 1);
	assert_int_equal(lines(READY_NOTE, "the keys of ALL 3 trustees"), 1);
	/* 1 + 2 + 4 + 8 + 16: five voters */
	assert_int_equal(lines(READY_NOTE, "\"parks\" has up to 20 points: 5 voters"), 1);
	assert_int_equal(lines(READY_NOTE, "check-key"), 1);
	done();
	t = acts_town(with("\"each_max\": 20", "\"each_max\": 10"), PHASE_ENROL, 3, 3);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_NOTE, "points"), 0);
	done();
}

static void a_small_pairwise_contest_gets_a_privacy_note(void **state)
{
	char format3[8192];

	(void)snprintf(format3, sizeof(format3), "%s",
	               with("\"score\", \"each_max\": 20, \"max\": 20",
	                    "\"ranked\", \"rule\": \"borda\""));
	*strchr(format3, '2') = '3';
	t = acts_town(format3, PHASE_ENROL, 5, 4);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_NOTE, "contest \"parks\" compares names for only 4 voters"), 1);
	assert_int_equal(lines(READY_NOTE, "compares names"), 1);
	done();
}

static void without_a_kiosk_nobody_can_vote(void **state)
{
	t = acts_town(ACTS_TOWN, PHASE_COMMIT, 0, 0);
	town_ceremony(t, 7);
	assert_int_equal(ready_make(&list, t->e, TX_OPEN), ST_PHASE);   /* there is no roll */
	town_block_one(t, town_roll(t, NULL, NULL, 6));
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_RED, "no kiosk is admitted"), 1);
	town_block_one(t, town_device(t, 3));
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_GOOD, "1 kiosk is admitted, 3 to 3"), 1);
	done();
}

static void polling_hours_are_listed(void **state)
{
	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	make_checklist(TX_CLOSE);
	assert_int_equal(lines(READY_NOTE, "nodes refuse it before 2025-02-20 14:00 UTC"), 1);
	t->minutes = ACTS_CLOSES;
	town_block(t, NULL, 0);
	make_checklist(TX_CLOSE);
	assert_int_equal(lines(READY_NOTE, "nodes refuse"), 0);
	acts_step(t, TX_CLOSE);
	make_checklist(TX_END);
	assert_int_equal(lines(READY_NOTE, "nodes refuse it before 2025-02-20 14:10 UTC"), 1);
	done();
}

static void the_closing_time_is_shown_before_opening(void **state)
{
	t = acts_town(ACTS_TOWN, PHASE_ENROL, 4, 4);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_GOOD, "people can begin to vote until 2025-02-20 14:00 UTC"), 1);
	t->minutes = ACTS_CLOSES;
	town_block(t, NULL, 0);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_RED, "closing time was 2025-02-20 14:00 UTC: NOBODY can vote"), 1);
	done();
}

static void cast_ballots_decide_what_is_published(void **state)
{
	static const uint32_t ADA[3] = { 0, 1, 0 }, OAK[5] = { 0, 1, 0, 20, 0 };

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	for (uint32_t i = 0; i < 3; i++)
		town_block_one(t, town_ballot(t, i, 0, ADA, 3));
	town_block_one(t, town_ballot(t, 4, 1, OAK, 5));
	make_checklist(TX_CLOSE);
	assert_int_equal(lines(READY_GOOD, "4 of 8 voters have voted"), 1);
	assert_int_equal(lines(READY_RED, "\"parks\" in unit \"south\" would NEVER be published: 1 "
	                       "voted, and 3 ballots are needed"), 1);
	assert_int_equal(list.red, 1);
	done();
}

static void a_kiosk_with_unsent_ballots_is_red(void **state)
{
	static const uint32_t ADA[3] = { 0, 1, 0 };
	uint8_t tracker[1][32];
	struct ballot_record found;
	struct town_tx ballot;

	t = acts_town(ACTS_TOWN, PHASE_CLOSED, 4, 4);
	make_checklist(TX_END);
	assert_int_equal(lines(READY_RED, "kiosk 0 has not closed"), 1);
	assert_int_equal(list.lines[list.count - 1].not_closed, 0);
	ballot = town_ballot(t, 0, 0, ADA, 3);
	memcpy(tracker[0], attack_decode(t, &ballot).body.tracker, sizeof(tracker[0]));
	town_block_one(t, acts_closing(t, (const uint8_t (*)[32])tracker, 1));
	make_checklist(TX_END);
	assert_int_equal(lines(READY_RED, "not closed"), 0);
	assert_int_equal(lines(READY_RED, "are not on the chain, and will be LOST: 1"), 1);
	town_block_one(t, ballot);
	assert_int_equal(election_find(t->e, tracker[0], &found), ST_OK);
	make_checklist(TX_END);
	assert_int_equal(lines(READY_RED, "kiosk"), 0);
	assert_int_equal(lines(READY_GOOD, "1 kiosk has closed, and owes nothing"), 1);
	done();
}

/* A narrower lead needs more ballot audits, and an unaudited kiosk could cheat unnoticed. */
static void kiosk_audits_are_recommended(void **state)
{
	t = acts_town(ACTS_TOWN, PHASE_ENROL, 600, 500);
	make_checklist(TX_OPEN);
	assert_int_equal(lines(READY_NOTE, "29 for a lead of 20 points, 59 for 10, 117 for 5"), 1);
	done();
	t = acts_town(ACTS_TOWN, PHASE_OPEN, 5, 4);
	make_checklist(TX_CLOSE);
	assert_int_equal(lines(READY_NOTE, "ask whether every kiosk was tested"), 1);
	done();
}

static void no_audits_are_recommended_for_a_gateway(void **state)
{
	static const char REMOTE[] =
		"{\"format\":4,\"title\":{\"en\":\"Club\"},\"languages\":[\"en\"],\"threshold\":3,"
		"\"trustees\":[\"t1.card\",\"t2.card\",\"t3.card\",\"t4.card\"],"
		"\"registrar\":\"registrar.card\",\"officer\":\"officer.card\","
		"\"remote\":{\"gateways\":[\"https://vote.example.org\"],\"help\":{\"en\":\"Ask.\"}},"
		"\"units\":[{\"id\":\"all\",\"name\":{\"en\":\"All\"}}],"
		"\"styles\":[{\"id\":\"all\",\"unit\":\"all\",\"contests\":[\"chair\"]}],"
		"\"contests\":[{\"id\":\"chair\",\"type\":\"choose\",\"max\":1,"
		"\"title\":{\"en\":\"Chair\"},\"options\":[{\"id\":\"ada\",\"name\":{\"en\":\"Ada\"}},"
		"{\"id\":\"ben\",\"name\":{\"en\":\"Ben\"}}]}]}";
	static struct town town;

	t = &town;
	town_new(t, 4, REMOTE);
	town_ceremony(t, town_everyone(t));
	town_block_one(t, town_roll(t, (const uint16_t[3]){ 0 }, (const uint32_t[]){ 1, 1, 1 }, 3));
	town_block_one(t, town_labelled_device(t, 7, "https://vote.example.org"));
	make_checklist(TX_CLOSE);
	assert_int_equal(lines(READY_NOTE, "tested"), 0);
	sign_keygen(&t->kiosk, t->kiosk_key);   /* each device needs its own key */
	town_block_one(t, town_labelled_device(t, 8, "Town hall"));
	make_checklist(TX_CLOSE);
	assert_int_equal(lines(READY_NOTE, "tested"), 1);
	ready_free(&list);
	town_free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(voters_are_listed_by_unit_and_style),
		cmocka_unit_test(a_contest_with_too_few_voters_is_red),
		cmocka_unit_test(a_long_question_hides_no_warning),
		cmocka_unit_test(having_no_spare_trustee_is_red),
		cmocka_unit_test(an_unconfirmed_secret_share_is_red),
		cmocka_unit_test(a_silent_trustee_is_not_relied_on),
		cmocka_unit_test(format_1_checks_top_level_units_separately),
		cmocka_unit_test(weights_points_and_keys_are_listed),
		cmocka_unit_test(a_small_pairwise_contest_gets_a_privacy_note),
		cmocka_unit_test(without_a_kiosk_nobody_can_vote),
		cmocka_unit_test(polling_hours_are_listed),
		cmocka_unit_test(the_closing_time_is_shown_before_opening),
		cmocka_unit_test(cast_ballots_decide_what_is_published),
		cmocka_unit_test(a_kiosk_with_unsent_ballots_is_red),
		cmocka_unit_test(kiosk_audits_are_recommended),
		cmocka_unit_test(no_audits_are_recommended_for_a_gateway),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
