/*
 * test_clocks.c: nodes exchange their times to detect a wrong clock. The network and the clock are
 * faked with --wrap.
 */
#include "common/base/alloc.h"
#include "tally-server/node/node.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { NOW = 1800000000, HOUR = 3600, NODES = 4, SELF = 1 };

static uint64_t clock_now = NOW;
static uint8_t said[16];              /* the last broadcast */
static size_t said_len;
static int32_t ahead[LIMIT_TRUSTEES];

uint64_t __wrap_clock_unix_s(void);
uint64_t __wrap_clock_unix_s(void)
{
	return clock_now;
}

uint32_t __wrap_link_broadcast(struct link *l, enum link_lane lane, const void *bytes,
                               size_t len);
uint32_t __wrap_link_broadcast(struct link *l, enum link_lane lane, const void *bytes, size_t len)
{
	(void)l;
	(void)lane;
	assert_in_range(len, 1, sizeof(said));
	memcpy(said, bytes, len);
	said_len = len;
	return NODES - 1;
}

/* Delivers the message that a peer with this time would send. */
static void receive_time(struct node *n, uint32_t peer, uint64_t unix_s)
{
	struct node *other = alloc_zero(1, sizeof(*other));

	assert_non_null(other);
	other->committee.n = NODES;
	clock_now = unix_s;
	clocks_look(other, 1000);   /* periodic check */
	clock_now = NOW;
	free(other);
	n->peer[peer].up = true;
	clocks_hear(n, peer, said, said_len);   /* handles a peer's message */
}

static struct node *node_among(uint64_t first, uint64_t third, uint64_t fourth)
{
	struct node *n = alloc_zero(1, sizeof(*n));

	assert_non_null(n);
	n->committee.n = NODES;
	n->self = SELF;
	receive_time(n, 0, first);
	receive_time(n, 2, third);
	receive_time(n, 3, fourth);
	clocks_compare(n, ahead);
	return n;
}

static void one_clock_that_is_behind_is_known_to_all(void **state)
{
	free(node_among(NOW + 2, NOW - HOUR, NOW - 1));
	assert_true(clocks_is_off(ahead[2]));
	assert_in_range(-ahead[2], HOUR - 5, HOUR + 5);
	for (int i = 0; i < NODES; i++)
		assert_true(i == 2 || !clocks_is_off(ahead[i]));
	free(node_among(NOW + HOUR, NOW + HOUR + 3, NOW + HOUR));   /* this node is wrong */
	assert_int_equal(ahead[SELF], -HOUR);
	assert_false(clocks_is_off(ahead[0]) || clocks_is_off(ahead[2]) || clocks_is_off(ahead[3]));
}

static void one_lying_peer_cannot_discredit_a_clock(void **state)
{
	static const uint64_t lies[] = { 0, NOW + 50 * HOUR, UINT64_MAX };

	for (size_t i = 0; i < sizeof(lies) / sizeof(lies[0]); i++) {
		free(node_among(NOW + 1, lies[i], NOW - 1));
		assert_true(clocks_is_off(ahead[2]));
		assert_false(clocks_is_off(ahead[0]) || clocks_is_off(ahead[1]) ||
		             clocks_is_off(ahead[3]));
	}
}

static void a_silent_peer_has_no_known_offset(void **state)
{
	static const uint8_t cut[] = { GOSSIP_CLOCK, 1, 2 };
	struct node *n = node_among(NOW, NOW - HOUR, NOW);

	n->peer[2].up = false;
	clocks_compare(n, ahead);
	assert_int_equal(ahead[2], CLOCKS_UNKNOWN);
	assert_false(clocks_is_off(ahead[2]));
	n->peer[0].has_clock = false;
	clocks_hear(n, 0, cut, sizeof(cut));   /* malformed */
	assert_false(n->peer[0].has_clock);
	free(n);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(one_clock_that_is_behind_is_known_to_all),
		cmocka_unit_test(one_lying_peer_cannot_discredit_a_clock),
		cmocka_unit_test(a_silent_peer_has_no_known_offset),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
