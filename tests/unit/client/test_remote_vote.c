/*
 * test_remote_vote.c: `kalpis vote` in line mode, against a real gateway in memory whose answers
 * are dropped, delayed or forged (docs/spec/remote.md §7). The voter has only the screen.
 */
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/acts.h"
#include "tests/unit/lib/gateways.h"
#include "tests/unit/lib/snapshot.h"

#include "common/office/draft.h"
#include "common/text/wordlist.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/remote/remote_booth.h"
#include "voter-client/kiosk/voice/spoken.h"

#include <fcntl.h>
#include <poll.h>
#include <pty.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define FIRST "https://first.example.org"   /* the link's; the manifest names GATEWAYS_ORIGIN */

static enum behaviour {
	HONEST, FORGES_RECEIPT, SWAPS_RECEIPT, DROPS_BALLOT, REFUSES_BALLOT, LOSES_ANSWERS, HANGS,
	FIRST_HANGS, FIRST_DROPS, FORGES_KEY, FORGES_OPENING, RESTORED, OTHER_WEBSITE
} behaviour;

static struct gateways g;
static struct credential_code codes[GATEWAYS_VOTERS];
static uint32_t codes_made, voter, ballots_sent, distinct_ballots;
static uint8_t last_ballot[HASH256_BYTES], other_tracker[BALLOT_TRACKER_BYTES];
static uint8_t first_proof[sizeof(g.answer)];   /* /open, as it was when voting opened */
static size_t first_proof_len;

static struct polls polls;
static struct face face;
static struct remote_booth *booth;
static struct screen screen;
static int keyboard[2], display[2];
static char shown[1 << 16];

/* --- the network and the clock ---------------------------------------------------------------- */

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl*): the linker prescribes these names. */
void __real_credential_code_generate(struct credential_code *out);
void __wrap_credential_code_generate(struct credential_code *out);
uint64_t __wrap_clock_mono_ms(void);
bool __wrap_https_wait(struct https *h, unsigned int wait_ms);
void __wrap_https_start(struct https *h, struct https_request *r);

void __wrap_credential_code_generate(struct credential_code *out)
{
	__real_credential_code_generate(out);
	if (codes_made < GATEWAYS_VOTERS)
		codes[codes_made++] = *out;
}

uint64_t __wrap_clock_mono_ms(void)
{
	return g.now_ms;
}

bool __wrap_https_wait(struct https *h, unsigned int wait_ms)
{
	gateways_run(&g, wait_ms);
	return false;
}

static void count_ballot(const struct https_request *r)
{
	uint8_t digest[HASH256_BYTES];

	hash256(digest, r->body, r->body_len);
	ballots_sent++;
	distinct_ballots += memcmp(digest, last_ballot, sizeof(digest)) != 0;
	memcpy(last_ballot, digest, sizeof(digest));
}

void __wrap_https_start(struct https *h, struct https_request *r)
{
	const enum api_endpoint endpoint = api_find(strrchr(r->url, '/'));
	const bool is_first = strncmp(r->url, FIRST, strlen(FIRST)) == 0;
	const bool drops = behaviour == DROPS_BALLOT || behaviour == SWAPS_RECEIPT ||
	                   behaviour == REFUSES_BALLOT || (behaviour == FIRST_DROPS && is_first);

	if (endpoint == API_BALLOT)
		count_ballot(r);
	r->st = ST_AGAIN;
	if (behaviour == HANGS || (behaviour == FIRST_HANGS && is_first))
		return;
	g.answer_len = 0;
	if (behaviour == OTHER_WEBSITE)
		r->status = 200;
	else if (endpoint == API_BALLOT && drops)
		r->status = behaviour == REFUSES_BALLOT ? 409 : 202;
	else if (endpoint == API_RECEIPT && behaviour == SWAPS_RECEIPT)
		r->status = gateways_ask(&g, endpoint, other_tracker, sizeof(other_tracker));
	else
		r->status = gateways_ask(&g, endpoint, r->body, r->body_len);
	if (r->status == 200 && ((endpoint == API_RECEIPT && behaviour == FORGES_RECEIPT) ||
	                         (endpoint == API_CHECK && behaviour == FORGES_OPENING)))
		g.answer[g.answer_len - 65] ^= 1;   /* in a node's signature, or the last selection */
	if (endpoint == API_OPEN && behaviour == FORGES_KEY)
		g.answer[90] ^= 1;
	if (endpoint == API_OPEN && behaviour == RESTORED)
		memcpy(g.answer, first_proof, g.answer_len = first_proof_len);
	r->st = behaviour == LOSES_ANSWERS ? ST_IO : ST_OK;
	assert_non_null(r->response = calloc(1, g.answer_len + 1));
	memcpy(r->response, g.answer, r->len = g.answer_len);
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl*) */

/* --- the voter -------------------------------------------------------------------------------- */

static void pass(uint32_t seconds)
{
	size_t len = strlen(shown);
	ssize_t got;

	for (uint32_t i = 0; i < 2 * seconds; i++) {
		remote_booth_tick(booth);
		gateways_run(&g, 500);
	}
	while ((got = read(display[0], shown + len, sizeof(shown) - len - 1)) > 0)
		len += (size_t)got;
	shown[len] = '\0';
}

static void type(const char *lines)
{
	struct session_event event;

	shown[0] = '\0';
	assert_true(dprintf(keyboard[1], "%s\n", lines) > 0);
	while (face.next(face.ctx, &booth->session, &event) == ST_OK)
		remote_booth_event(booth, &event);
	pass(0);
}

static void sees(const char *text)
{
	if (strstr(shown, text) == NULL)
		fail_msg("\"%s\" is not in:\n%s", text, shown);
	assert_null(strstr(shown, "poll worker"));
	assert_null(strstr(shown, "card"));
}

static void looks_like(const char *name)
{
	session_screen(&booth->session, &screen);
	(void)snapshot_render(&screen, 80, 24);
	snapshot_compare(name, 80, 24);
}

static void leave(void)
{
	if (booth == NULL)
		return;
	member_forget(&booth->member);
	face.end(face.ctx);
	polls_close(&polls);
	mem_secret_free(booth);
	booth = NULL;
}

static void start(bool is_station)
{
	leave();
	behaviour = HONEST;
	ballots_sent = distinct_ballots = 0;
	assert_int_equal(polls_load(&polls, FIRST, NULL, NULL), ST_OK);
	assert_true(polls_step(&polls));
	assert_int_equal(plain_open(&face, keyboard[0], display[1], STDERR_FILENO), ST_OK);
	assert_non_null(booth = mem_secret_alloc(sizeof(*booth)));
	booth->polls = &polls;
	booth->face = &face;
	booth->remote.is_station = is_station;
	remote_booth_start(booth, &(struct session_settings){ .language = 0 });
}

static void type_code(void)
{
	char code[CREDENTIAL_CODE_TEXT];

	credential_code_format(code, &codes[voter]);
	type(code);
}

/* The next voter chooses ben, and gets as far as the locked ballot. */
static void fill_in(bool is_station)
{
	start(is_station);
	voter++;
	type_code();
	sees("Decrypting needs 3 of these 4 people");
	type("yes\nben\nnext\nlock");
	sees("To cast your ballot");
	assert_null(strstr(shown, " test"));
}

static void cast_with(enum behaviour how)
{
	fill_in(false);
	behaviour = how;
	type("cast");
	pass(20);
}

/* --- cases ------------------------------------------------------------------------------------ */

static void another_election_is_refused(void **state)
{
	char words[WORDLIST_TEXT];

	wordlist_text(words, g.town.m->election_id);
	assert_int_equal(polls_load(&polls, FIRST, words, NULL), ST_OK);
	polls_close(&polls);
	wordlist_text(words, other_tracker);
	assert_int_equal(polls_load(&polls, FIRST, words, NULL), ST_ELECTION);
	polls_close(&polls);
	start(false);
	behaviour = FORGES_KEY;
	type_code();
	sees("could not be verified");
	looks_like("remote-false-data");
}

static void another_website_is_not_taken_for_a_meeting(void **state)
{
	leave();
	behaviour = OTHER_WEBSITE;
	assert_int_equal(polls_load(&polls, FIRST, NULL, NULL), ST_FORMAT);
	assert_false(polls_is_meeting(&polls));
	polls_close(&polls);
}

static void only_a_verified_receipt_confirms_a_vote(void **state)
{
	static const enum behaviour DISHONEST[] = { FORGES_RECEIPT, SWAPS_RECEIPT, DROPS_BALLOT,
	                                            REFUSES_BALLOT, LOSES_ANSWERS, HANGS };

	for (size_t i = 0; i < sizeof(DISHONEST) / sizeof(DISHONEST[0]); i++) {
		cast_with(DISHONEST[i]);
		sees("ot confirmed");
		assert_null(strstr(shown, "You have voted"));
		assert_null(strstr(shown, "recorded"));
		if (behaviour == HANGS)
			continue;
		behaviour = HONEST;
		pass(25);
		sees("You have voted");
		assert_true(ballots_sent > 2);
		assert_int_equal(distinct_ballots, 1);
	}
}

static void enter_does_not_abandon_an_unconfirmed_ballot(void **state)
{
	cast_with(DROPS_BALLOT);
	type("");
	sees("To keep waiting");
	remote_booth_event(booth, &(struct session_event){ .kind = EV_SELECT });
	assert_false(booth->is_done);
	(void)snprintf(booth->session.tracker, BALLOT_TRACKER_TEXT, "BPZR-GB80-5HEG-E9NV");
	looks_like("remote-unconfirmed");
	type("done");
	assert_true(booth->is_done);
	voter--;   /* the code is still unused */
}

static void the_weight_comes_from_the_gateway(void **state)
{
	start(false);
	polls.m->weights_reveal = true;   /* the shared election has no weighted contest */
	voter++;
	type_code();
	voter--;
	sees("Votes have different weights");
	assert_int_equal(booth->session.weight, 1);
	assert_int_equal(gateways_ask(&g, API_WEIGHT, other_tracker, 32), 404);
	assert_int_equal(gateways_ask(&g, API_WEIGHT, other_tracker, 31), 400);
}

static void a_second_run_after_a_lost_answer_sends_nothing(void **state)
{
	cast_with(LOSES_ANSWERS);
	start(false);
	behaviour = FORGES_RECEIPT;
	type_code();
	sees("there is no receipt yet");
	behaviour = HONEST;
	pass(3);
	sees("This code has been used");
	assert_int_equal(ballots_sent, 0);
}

static void an_interrupt_ends_the_wait_for_a_server(void **state)
{
	static const sig_atomic_t STOP = 1;
	uint64_t began_ms;

	start(false);
	behaviour = HANGS;
	polls.pool.stop = &STOP;
	began_ms = g.now_ms;
	assert_int_equal(polls_verify(&polls), ST_TIMEOUT);
	assert_true(g.now_ms - began_ms < 1000);
}

static void a_partner_takes_over(void **state)
{
	cast_with(FIRST_HANGS);
	sees("You have voted");
	cast_with(FIRST_DROPS);
	sees("You have voted");
	assert_int_equal(distinct_ballots, 1);
}

static void an_earlier_ballot_is_not_taken_for_this_one(void **state)
{
	fill_in(false);
	town_block_one(&g.town, gateways_ballot(&g, voter));
	pass(3);
	type("cast");
	pass(10);
	sees("An earlier ballot with this code counts");
	assert_null(strstr(shown, "You have voted"));
}

static void on_sentence(void *ctx, const char *language, const char *text)
{
	(void)snprintf(shown + strlen(shown), sizeof(shown) - strlen(shown), "%s ", text);
}

static void hears(const char *text)
{
	shown[0] = '\0';
	spoken_say(&(struct spoken_sink){ .emit = on_sentence }, INPUT_KEYS, &booth->session, NULL,
	           &screen);
	sees(text);
}

static void a_second_device_shows_the_recorded_choice(void **state)
{
	char lines[64];

	cast_with(HONEST);
	sees("it must show the same number");
	hears("To check your vote with a second device");
	type("check");
	(void)snprintf(lines, sizeof(lines), "check\n%.20s", strchr(shown, '-') - 6);
	hears("To hear the check code");
	start(false);
	type_code();
	sees("Compare its number");
	sees(booth->session.tracker);
	behaviour = FORGES_OPENING;
	type(lines);
	sees("may not say what you chose");
	behaviour = HONEST;
	type("check");
	looks_like("remote-check-code");
	type(strchr(lines, '\n') + 1);
	sees("Chair: ben.");
	sees(booth->session.tracker); /* it is random, so the picture gets another */
	(void)snprintf(booth->session.tracker, BALLOT_TRACKER_TEXT, "4RW2-W67P-7SGH-2T95");
	looks_like("remote-checked");
	type("yes");
	assert_true(booth->is_done);
}

/* A false receipt leaves a member with the tracker of a ballot that has another credential. */
static void a_second_device_does_not_open_another_cards_ballot(void **state)
{
	char text[SECOND_DEVICE_CODE_CHARS];
	struct credential_code code;
	size_t wrong_at;

	cast_with(HONEST);
	assert_true(member_offer_check(&booth->member, text));
	assert_int_equal(second_device_parse_code(&code, &wrong_at, text, sizeof(text)), ST_OK);
	assert_int_equal(member_check(&booth->member, &code), ST_OK);
	booth->member.credential.key_bytes[1] ^= 1;
	assert_int_equal(member_check(&booth->member, &code), ST_PROOF);
}

static void a_station_keeps_nothing_of_a_member(void **state)
{
	for (int casts = 0; casts <= 1; casts++) {
		fill_in(true);
		type(casts ? "cast" : "again");
		pass(casts ? 190 : 290);
		sees(casts ? "You have voted" : "You have not voted.");
		sees("Type your voting code");
		assert_true(mem_is_zero(&booth->member, sizeof(booth->member)));
		assert_true(mem_is_zero(booth->session.tracker, sizeof(booth->session.tracker)));
		assert_int_equal(distinct_ballots, casts);
		assert_false(booth->is_done);
	}
}

static void a_station_delivers_a_ballot_after_an_outage(void **state)
{
	fill_in(true);
	behaviour = DROPS_BALLOT;
	type("cast");
	pass(240);
	behaviour = HONEST;
	pass(25);
	sees("You have voted");
	assert_int_equal(distinct_ballots, 1);
}

static void a_station_discards_a_code_that_was_typed_during_an_outage(void **state)
{
	char code[CREDENTIAL_CODE_TEXT];
	struct session_event event;
	int keys, terminal;

	start(true);
	face.end(face.ctx);
	assert_int_equal(openpty(&keys, &terminal, NULL, NULL, NULL), 0);
	assert_int_equal(plain_open(&face, terminal, display[1], STDERR_FILENO), ST_OK);
	behaviour = LOSES_ANSWERS;
	pass(20);
	sees("does not answer");
	credential_code_format(code, &codes[voter]);
	assert_true(dprintf(keys, "%s\n", code) > 0);
	assert_int_equal(poll(&(struct pollfd){ .fd = terminal, .events = POLLIN }, 1, 60000), 1);
	behaviour = HONEST;
	pass(20);
	assert_int_equal(face.next(face.ctx, &booth->session, &event), ST_AGAIN);
	assert_int_equal(close(keys) | close(terminal), 0);
}

static void publish(const char *kind, const char *text)
{
	static const unsigned int SIGNERS[] = { ACT_OFFICER, 1, 2, 3, 0 };
	const struct draft_request request = { .kind = kind, .contest = "chair", .option = "ben",
	                                       .texts = &text, .texts_len = 1 };
	uint8_t bytes[4096];
	struct proposal p;

	assert_int_equal(draft_make(&p, bytes, sizeof(bytes), TX_NOTICE, &request, g.town.e, NULL), 0);
	town_block_one(&g.town, acts_sign(&g.town, &p, SIGNERS));
}

static void no_byte_of_the_open_proof_can_be_changed(void **state)
{
	struct open_state *opened = NULL;

	assert_int_equal(gateways_ask(&g, API_OPEN, NULL, 0), 200);
	for (size_t i = 0; i < g.answer_len; i++) {
		g.answer[i] ^= 1;
		assert_int_not_equal(open_state_verify(&opened, g.town.m, g.answer, g.answer_len), ST_OK);
		g.answer[i] ^= 1;
		if (i % 32 == 0)
			assert_int_not_equal(open_state_verify(&opened, g.town.m, g.answer, i), ST_OK);
	}
	assert_int_equal(open_state_verify(&opened, g.town.m, g.answer, g.answer_len), ST_OK);
	free(opened);
}

static void a_withdrawal_during_the_visit_is_shown_before_the_lock(void **state)
{
	start(false);
	voter++;
	type_code();
	hears("Decrypting needs 3");
	type("yes\nben\nnext");
	sees("Correction: It is Benn.");
	publish("withdrawal", "en=He has moved.");
	pass(3);
	type("lock");
	sees("There is a new notice");
	sees("Withdrawn: He has moved.");
	type("review\nlock");
	sees("Your ballot is locked");
}

/* The second backup is from before the opening, so that `open` is now in another block. */
static void a_station_follows_a_restored_server(void **state)
{
	for (uint8_t is_reopened = 0; is_reopened <= 1; is_reopened++) {
		fill_in(true);
		sees("Withdrawn");
		type("cast");
		pass(190);
		behaviour = RESTORED;
		polls.opened->block[0] ^= is_reopened;
		voter++;
		type_code();
		type("yes\nben\nnext\nlock\ncast");
		pass(5);
		sees("You have voted");
		assert_null(strstr(shown, "Withdrawn"));
	}
}

static void a_voter_is_told_when_voting_closes(void **state)
{
	start(false);
	voter++;
	type_code();
	g.town.minutes = GATEWAYS_CLOSES + 3;
	pass(20);
	assert_null(strstr(shown, "Your choices were not sent."));   /* she may still finish */
	g.town.minutes = GATEWAYS_CLOSES + 4;
	pass(20);
	sees("Your choices were not sent.");
}

static int setup(void **state)
{
	struct town_tx ballot;

	if (test_start(state) != 0 || pipe(keyboard) != 0 || pipe2(display, O_NONBLOCK) != 0)
		return -1;
	gateways_make_finishing(&g, "remote", GATEWAYS_ORIGIN, 5);
	publish("correction", "en=It is Benn.");
	town_open(&g.town);
	ballot = gateways_ballot(&g, 0);
	memcpy(other_tracker, gateways_decode(&g, &ballot).body.tracker, sizeof(other_tracker));
	town_block_one(&g.town, ballot);
	gateways_up(&g);
	assert_int_equal(gateways_ask(&g, API_OPEN, NULL, 0), 200);
	memcpy(first_proof, g.answer, first_proof_len = g.answer_len);
	return 0;
}

static int teardown(void **state)
{
	leave();
	gateways_free(&g);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(another_election_is_refused),
		cmocka_unit_test(another_website_is_not_taken_for_a_meeting),
		cmocka_unit_test(no_byte_of_the_open_proof_can_be_changed),
		cmocka_unit_test(only_a_verified_receipt_confirms_a_vote),
		cmocka_unit_test(enter_does_not_abandon_an_unconfirmed_ballot),
		cmocka_unit_test(the_weight_comes_from_the_gateway),
		cmocka_unit_test(a_second_run_after_a_lost_answer_sends_nothing),
		cmocka_unit_test(an_interrupt_ends_the_wait_for_a_server),
		cmocka_unit_test(a_partner_takes_over),
		cmocka_unit_test(an_earlier_ballot_is_not_taken_for_this_one),
		cmocka_unit_test(a_second_device_shows_the_recorded_choice),
		cmocka_unit_test(a_second_device_does_not_open_another_cards_ballot),
		cmocka_unit_test(a_station_keeps_nothing_of_a_member),
		cmocka_unit_test(a_station_delivers_a_ballot_after_an_outage),
		cmocka_unit_test(a_station_discards_a_code_that_was_typed_during_an_outage),
		cmocka_unit_test(a_withdrawal_during_the_visit_is_shown_before_the_lock),
		cmocka_unit_test(a_station_follows_a_restored_server),
		cmocka_unit_test(a_voter_is_told_when_voting_closes),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
