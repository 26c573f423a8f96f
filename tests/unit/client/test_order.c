/*
 * test_order.c: rotated and shuffled options (formats-files.md 2.12). The order is derived from the
 * voter's card and the block with `open`, and each vote goes to the option that was shown.
 */
#include "crypto/hash.h"
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/session/votes.h"

#include <string.h>

static struct booths b;
static struct manifest_contest contests[8];
static uint8_t open_block[32];

static void rotate(void)
{
	assert_true(b.town.m->contests_len <= 8);
	memcpy(contests, b.town.m->contests, b.town.m->contests_len * sizeof(contests[0]));
	for (uint16_t i = 0; i < b.town.m->contests_len; i++)
		contests[i].order = ORDER_ROTATED;
	b.town.m->contests = contests;
}

static const struct election *election(void)
{
	return chainview_election(chainlink_view(booth_link(b.booth)));
}

/* Recomputes H("order", block, key, contest) independently, with length-prefixed fields. */
static uint16_t first_of(const struct credential *c, uint32_t contest, uint16_t options)
{
	size_t key_len = group_element_len(b.town.m->suite), len = 0;
	uint8_t text[256] = { 0 }, digest[32], number[4] = { 0, 0, 0, (uint8_t)contest };
	const struct { const void *at; size_t len; } field[] = {
		{ "kalpis/v1/order", 15 }, { open_block, 32 }, { c->key_bytes, key_len }, { number, 4 },
	};
	uint64_t n = 0;

	for (size_t i = 0; i < 4; i++) {
		text[len + 3] = (uint8_t)field[i].len;
		memcpy(text + len + 4, field[i].at, field[i].len);
		len += 4 + field[i].len;
	}
	hash256(digest, text, len);
	for (size_t i = 0; i < 8; i++)
		n = n << 8 | digest[i];
	return (uint16_t)(n % options);
}

static void enter(uint32_t voter)
{
	struct credential c;

	booths_enter(&b, voter);
	assert_int_equal(credential_derive(&c, b.town.m->suite, b.town.m->election_id,
	                                   &b.code[voter]), ST_OK);
	for (uint16_t p = 0; p < votes_places(booths_session(&b)); p++)
		assert_int_equal(booths_session(&b)->shift[p][0],
		                 first_of(&c, b.town.m->styles[0].contests[p].contest,
		                          votes_contest(booths_session(&b), p)->options_len));
}

static void the_first_option_depends_on_card_and_open_block(void **state)
{
	unsigned int seen = 0;

	booths_make(&b, "order", "never", 3);
	rotate();
	booths_up(&b);
	memcpy(open_block, election_tip(election()), sizeof(open_block));
	for (uint32_t voter = 0; voter < BOOTHS_VOTERS; voter += 2) {
		enter(voter);
		seen |= 1u << booths_session(&b)->shift[PRECINCT_MAYOR][0];
		booths_command(&b, CMD_STOP);
		booths_command(&b, CMD_LEAVE);
		booths_command(&b, CMD_DONE);
	}
	assert_int_equal(seen, 7);       /* each of three was first for somebody */
	booths_free(&b);
}

static void shuffled_names_are_listed_in_the_order_of_the_card(void **state)
{
	bool is_reversed = false;

	booths_make(&b, "shuffled", "never", 3);
	rotate();
	contests[b.town.m->styles[0].contests[PRECINCT_MAYOR].contest].order = ORDER_SHUFFLED;
	booths_up(&b);
	for (uint32_t voter = 0; voter < BOOTHS_VOTERS; voter += 2) {
		uint16_t order[LIMIT_OPTIONS];
		struct credential c;
		struct menu m;

		booths_enter(&b, voter);
		assert_int_equal(credential_derive(&c, b.town.m->suite, b.town.m->election_id,
		                                   &b.code[voter]), ST_OK);
		assert_int_equal(election_option_order(election(), order, c.key_bytes,
			b.town.m->styles[0].contests[PRECINCT_MAYOR].contest), 3);
		session_menu(booths_session(&b), &m);
		for (uint16_t i = 0; i < 3; i++) {
			assert_int_equal(m.item[i].slot, order[i]);
			assert_int_equal(votes_position(booths_session(&b), PRECINCT_MAYOR, order[i]), i);
		}
		is_reversed |= order[1] != (order[0] + 1) % 3;
		booths_command(&b, CMD_STOP);
		booths_command(&b, CMD_LEAVE);
		booths_command(&b, CMD_DONE);
	}
	assert_true(is_reversed);   /* no rotation gives such an order */
	booths_free(&b);
}

static void a_vote_goes_to_the_name_that_it_was_given_to(void **state)
{
	static struct screen screen;
	const struct manifest_option *next;
	const struct session *s;
	uint16_t first, options = 0;
	struct menu m;

	booths_make(&b, "given", "never", 3);
	rotate();
	booths_up(&b);
	s = booths_session(&b);
	for (uint32_t voter = 0; options == 0; voter += 2) {   /* find a rotated order */
		booths_enter(&b, voter);
		first = s->shift[PRECINCT_MAYOR][0];
		if (first != 0) {
			options = votes_contest(s, PRECINCT_MAYOR)->options_len;
			break;
		}
		booths_command(&b, CMD_STOP);
		booths_command(&b, CMD_LEAVE);
		booths_command(&b, CMD_DONE);
	}
	session_menu(s, &m);
	for (uint16_t i = 0; i < options; i++) {
		assert_int_equal(m.item[i].kind, MENU_OPTION);
		assert_int_equal(m.item[i].slot, (first + i) % options);
	}
	booth_event(b.booth, &(struct session_event){ .kind = EV_FOCUS, .number = 0 });
	booth_event(b.booth, &(struct session_event){ .kind = EV_SELECT });
	assert_int_equal(votes_of(s, PRECINCT_MAYOR, first), 1);
	assert_int_equal(votes_total(s, PRECINCT_MAYOR), 1);
	/* The refusal names the focused option. */
	booth_event(b.booth, &(struct session_event){ .kind = EV_FOCUS, .number = 1 });
	booth_event(b.booth, &(struct session_event){ .kind = EV_SELECT });
	assert_int_equal(s->notice, NOTICE_FULL);
	session_screen(s, &screen);
	next = &votes_contest(s, PRECINCT_MAYOR)->options[first + 1 < options ? first + 1 : 0];
	assert_non_null(strstr(screen.status, next->name.in[0]));
	booths_free(&b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(shuffled_names_are_listed_in_the_order_of_the_card),
		cmocka_unit_test(the_first_option_depends_on_card_and_open_block),
		cmocka_unit_test(a_vote_goes_to_the_name_that_it_was_given_to),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
