/*
 * test_booth_outage.c: hours without a quorum, a full disk and nodes that are behind: no recorded
 * ballot is lost, and no voter reads what is not so (kiosk.md: K10).
 */
#include "tests/unit/lib/booths.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

static struct booths b;

/* A port whose last node never answers, which takes its time. */
struct late {
	uint64_t request, until;
};
static struct late late[CLIENT_PENDING_MAX];
static size_t late_len;
static struct port inner;

static enum status slow_ask(void *ctx, uint64_t *request, uint32_t node, const void *bytes,
                            size_t len, uint32_t timeout_ms)
{
	static uint64_t own = (uint64_t)1 << 40;

	if (node != 3)
		return inner.ask(ctx, request, node, bytes, len, timeout_ms);
	if (late_len == CLIENT_PENDING_MAX)
		return ST_AGAIN;
	*request = own++;
	late[late_len++] = (struct late){ *request, b.now + timeout_ms };
	return ST_OK;
}

static enum status slow_poll(void *ctx, struct client_event *ev, int timeout_ms)
{
	for (size_t i = 0; i < late_len; i++) {
		if (late[i].until > b.now)
			continue;
		*ev = (struct client_event){ .kind = CLIENT_EXPIRED, .slot = 3,
		                             .request = late[i].request };
		late[i] = late[--late_len];
		return ST_OK;
	}
	return inner.poll(ctx, ev, timeout_ms);
}

static void slow(void)
{
	inner = b.port.port;
	b.port.port.ask = slow_ask;
	b.port.port.poll = slow_poll;
	late_len = 0;
}

static void wait_recorded(uint32_t v)
{
	booths_enter(&b, v);
	booths_choose_and_lock(&b, 1);
	booths_command(&b, CMD_CAST);
	for (int i = 0; i < 600 && booths_session(&b)->at != AT_END; i++)
		booths_run(&b, 100);
	b.told_len = 0;
	booths_command(&b, CMD_DONE);
	for (int i = 0; i < 600 && booths_session(&b)->at != AT_CREDENTIAL; i++)
		booths_run(&b, 100);
}

static void all_receipts_come_soon_after_an_outage(void **state)
{
	unsigned int s;

	booths_make(&b, "quorum", "never", 3);
	slow();
	booths_up(&b);
	b.port.is_mining = false;
	for (uint32_t v = 0; v < 40; v++)
		wait_recorded(v);
	b.port.is_mining = true;
	for (s = 0; s < 60 && booth_pending(b.booth) > 0; s++)
		booths_run(&b, 1000);
	assert_true(s < 60);
	booths_free(&b);
}

/* Nodes promise, but no quorum is there until the close. */
static void a_full_table_loses_no_ballot_at_the_close(void **state)
{
	booths_make(&b, "close", "never", 3);
	booths_up(&b);
	b.port.is_mining = false;
	for (uint32_t v = 0; v < 40; v++)
		wait_recorded(v);
	booths_run(&b, 60000);
	b.town.minutes += 60;
	town_block_one(&b.town, town_phase(&b.town, TX_CLOSE, town_everyone(&b.town)));
	b.port.is_mining = true;
	booths_run(&b, 60000);
	town_block_one(&b.town, town_phase(&b.town, TX_END, town_everyone(&b.town)));
	booths_run(&b, 60000);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST), 40);
	booths_free(&b);
}

/* The cable is out from before the close until just before the end. */
static void what_was_cast_before_the_close_counts_if_it_comes_before_the_end(void **state)
{
	booths_make(&b, "cut", "never", 3);
	booths_up(&b);
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	b.port.is_away = true;
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2 * SESSION_PATIENCE_MS);
	assert_string_equal(booths_told(&b, "fate"), "RECORDED");
	b.town.minutes += 60;
	town_block_one(&b.town, town_phase(&b.town, TX_CLOSE, town_everyone(&b.town)));
	booths_run(&b, 60000);
	b.port.is_away = false;
	booths_run(&b, 10000);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST), 1);
	town_block_one(&b.town, town_phase(&b.town, TX_END, town_everyone(&b.town)));
	booths_free(&b);
}

/* Meanwhile people voted elsewhere, and officials may have called a contest off.  The first node
 * that is back may not know it either. */
static void after_an_outage_it_serves_once_it_knows_what_has_happened(void **state)
{
	const uint32_t mayor[4] = { 0, 1, 0, 0 };

	booths_make(&b, "back", "never", 3);
	booths_up(&b);
	b.port.is_away = true;
	booths_run(&b, 2 * CHAINLINK_LOST_MS);
	assert_int_equal(booths_session(&b)->service, SERVICE_UNREACHABLE);
	town_block_one(&b.town, town_ballot(&b.town, 1, 1, mayor, 4));
	b.port.is_away = false;
	for (size_t i = 0; i < 4; i++)
		b.port.character[i] = i == 2 ? NODE_STALE : NODE_SILENT;
	booths_run(&b, 10000);
	assert_int_equal(booths_session(&b)->service, SERVICE_STARTING);
	for (size_t i = 0; i < 4; i++)
		b.port.character[i] = NODE_HONEST;
	booths_run(&b, 10000);
	assert_int_equal(booths_session(&b)->service, SERVICE_READY);
	assert_int_equal(chainview_height(chainlink_view(booth_link(b.booth))), b.town.blocks - 1);
	booths_free(&b);
}

static uint64_t height(void)
{
	return chainview_height(chainlink_view(booth_link(b.booth)));
}

/* K17: a large block takes a second, and so would the key that is pressed meanwhile. */
static void no_voter_waits_for_a_block(void **state)
{
	const uint32_t mayor[4] = { 0, 1, 0, 0 };
	uint64_t before;

	booths_make(&b, "keys", "never", 3);
	booths_up(&b);
	before = height();
	booths_enter(&b, 0);
	town_block_one(&b.town, town_ballot(&b.town, 1, 1, mayor, 4));
	booths_run(&b, 10000);
	assert_int_equal(height(), before);
	booths_command(&b, CMD_STOP);
	booths_command(&b, CMD_LEAVE);
	booths_command(&b, CMD_DONE);
	booths_run(&b, 10000);
	assert_int_equal(height(), before + 1);
	booths_free(&b);
}

/* The polls close between the code and CAST. */
static void who_is_at_the_machine_at_the_close_may_finish(void **state)
{
	booths_make(&b, "finish", "never", 3);
	booths_up(&b);
	booths_enter(&b, 0);
	town_block_one(&b.town, town_phase(&b.town, TX_CLOSE, town_everyone(&b.town)));
	booths_run(&b, 10000);
	booths_choose_and_lock(&b, 1);
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2000);
	assert_int_equal(booths_session(&b)->end, END_VOTED);
	booths_command(&b, CMD_DONE);
	booths_run(&b, 2000);
	assert_int_equal(booths_session(&b)->at, AT_OUT);
	assert_int_equal(booths_session(&b)->service, SERVICE_CLOSED);
	booths_free(&b);
}

/* One node lies, and one that is honest still fetches its chain: the other two take the ballot. */
static void no_voter_is_told_that_a_good_ballot_was_refused(void **state)
{
	unsigned int rejected = 0;

	booths_make(&b, "refuse", "never", 3);
	booths_up(&b);
	b.port.character[2] = NODE_REFUSER;
	b.port.character[3] = NODE_REFUSER;
	for (uint32_t v = 0; v < 30; v++) {
		booths_enter(&b, v);
		booths_choose_and_lock(&b, 1);
		booths_command(&b, CMD_CAST);
		while (booths_session(&b)->at != AT_END)
			booths_run(&b, 100);
		rejected += booths_session(&b)->end == END_REJECTED;
		b.told_len = 0;
		booths_command(&b, CMD_DONE);
		booths_run(&b, 10000);
	}
	assert_int_equal(rejected, 0);
	booths_free(&b);
}

/* The disk takes no receipt for a while. */
static void cast_without_filing(const char *name, bool has_script, enum session_end end)
{
	char away[600];

	booths_make(&b, name, "never", 3);
	b.face.has_script = has_script;
	booths_up(&b);
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	(void)snprintf(away, sizeof(away), "%s-away", b.folder[1]);
	assert_int_equal(rename(b.folder[1], away), 0);
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2000);
	booths_run(&b, SESSION_PATIENCE_MS);
	assert_int_equal(booths_session(&b)->at, AT_END);
	assert_int_equal(booths_session(&b)->end, end);
	assert_null(booths_told(&b, "receipt"));
	assert_int_equal(rename(away, b.folder[1]), 0);
	booths_command(&b, CMD_DONE);
	booths_run(&b, 60000);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST), 1);
	booths_free(&b);
}

static void a_receipt_that_cannot_be_filed_is_shown_but_not_told_to_a_script(void **state)
{
	cast_without_filing("full", false, END_VOTED);
	cast_without_filing("full-script", true, END_RECORDED);
}

/* --- one waiting ballot for each card --------------------------------------------------------- */

/* The card is typed again: no new ballot begins, and the old one is named. */
static void assert_kept(uint32_t v, enum session_end end)
{
	const struct spool_record *r = spool_at(booth_spool(b.booth), 0);
	char number[BALLOT_TRACKER_TEXT];

	ballot_tracker_format(number, r->tracker);
	b.told_len = 0;
	booths_line(&b, b.card[v]);
	assert_int_equal(booths_session(&b)->at, AT_END);
	assert_int_equal(booths_session(&b)->end, end);
	assert_string_equal(booths_session(&b)->tracker, number);
	assert_string_equal(booths_told(&b, "waiting"), number);
	assert_null(booths_told(&b, "fate"));
	booths_command(&b, CMD_DONE);
	assert_int_equal(spool_count(booth_spool(b.booth)), 1);
}

static void while_its_ballot_waits_a_card_makes_no_other(void **state)
{
	static const char *const rule[] = { "never", "last" };

	for (size_t i = 0; i < 2; i++) {
		booths_make(&b, rule[i], rule[i], 3);
		booths_up(&b);
		b.port.is_mining = false;
		wait_recorded(1);
		assert_kept(1, END_KEPT);
		booths_down(&b);
		booths_up(&b);
		assert_kept(1, END_KEPT);
		booths_enter(&b, 3);               /* another card is free to vote */
		booths_command(&b, CMD_STOP);
		booths_command(&b, CMD_LEAVE);
		booths_command(&b, CMD_DONE);
		b.port.is_mining = true;
		booths_run(&b, 10000);
		assert_int_equal(spool_at(booth_spool(b.booth), 0)->state, SPOOL_CAST);
		/* With the receipt there the rule of the election holds. */
		booths_line(&b, b.card[1]);
		if (i == 0) {
			assert_int_equal(booths_session(&b)->end, END_USED);
		} else {
			assert_int_equal(booths_session(&b)->at, AT_BALLOT);
			booths_command(&b, CMD_YES);
			assert_int_equal(booths_session(&b)->at, AT_OLD_SLIP);
		}
		booths_free(&b);
	}
}

/* "Could not be recorded" is not followed by "is kept". */
static void a_ballot_that_nodes_refuse_is_called_so_again(void **state)
{
	booths_make(&b, "refused", "never", 3);
	booths_up(&b);
	for (size_t i = 0; i < 4; i++)
		b.port.character[i] = NODE_REFUSER;
	wait_recorded(1);
	assert_kept(1, END_REJECTED);
	for (size_t i = 0; i < 4; i++)
		b.port.character[i] = NODE_HONEST;
	booths_run(&b, 20000);
	assert_int_equal(spool_at(booth_spool(b.booth), 0)->state, SPOOL_CAST);
	booths_free(&b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_receipt_that_cannot_be_filed_is_shown_but_not_told_to_a_script),
		cmocka_unit_test(a_full_table_loses_no_ballot_at_the_close),
		cmocka_unit_test(what_was_cast_before_the_close_counts_if_it_comes_before_the_end),
		cmocka_unit_test(after_an_outage_it_serves_once_it_knows_what_has_happened),
		cmocka_unit_test(no_voter_waits_for_a_block),
		cmocka_unit_test(who_is_at_the_machine_at_the_close_may_finish),
		cmocka_unit_test(no_voter_is_told_that_a_good_ballot_was_refused),
		cmocka_unit_test(all_receipts_come_soon_after_an_outage),
		cmocka_unit_test(while_its_ballot_waits_a_card_makes_no_other),
		cmocka_unit_test(a_ballot_that_nodes_refuse_is_called_so_again),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
