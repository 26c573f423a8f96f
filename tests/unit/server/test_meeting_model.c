/*
 * test_meeting_model.c: holds random meetings with arrivals, departures, proxies, revocations,
 * exclusions and shares. It compares each roll, quorum, number of votes needed and outcome with a
 * model that shares no code with the meeting, and that finds every threshold by counting upwards.
 *
 * Votes are shows of hands, so no node runs. The roll is the one that a secret ballot would get.
 */
#include "crypto/mem.h"
#include "tally-server/hosted/election/meeting/actions/attendance.h"
#include "tally-server/hosted/election/meeting/actions/hands.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/changes.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"
#include "tally-server/hosted/election/meeting/round/cards.h"
#include "tally-server/hosted/election/meeting/round/voting.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { MEETINGS = 25, STEPS = 60, MEMBERS = 9, PEOPLE = MEMBERS + 2, NOBODY = PEOPLE };
enum { ALL, PRESENT, VOTED, YES, NO, BLANK, SUMS };

struct host_options host_opt;
static struct meeting meeting, *const h = &meeting;
static struct fault fault;
static struct prng r;

/* People from MEMBERS on are guests. */
static struct {
	unsigned int voter[MEMBERS];                 /* who votes with each card, or NOBODY */
	unsigned int weight[MEMBERS], limit;
	char withdrawn[STEPS][CREDENTIAL_CODE_TEXT]; /* the codes that former holders know */
	unsigned int withdrawals;
	unsigned int n, d;                           /* the majority: n/d or, if d is 0, n votes */
	bool is_strict;
} model;
static struct {
	unsigned int refusals, withdrawals, carried, lost, without_quorum;
} seen;

static unsigned int pick(unsigned int bound)
{
	return (unsigned int)prng_below(&r, bound);
}

/* --- the chair -------------------------------------------------------------------------------- */

static void say(enum talk_sign sign, const char *text)
{
	(void)sign, (void)text;
}

static void show_bar(const char *label, unsigned int permille, const char *figure)
{
	(void)label, (void)permille, (void)figure;
}

static enum status agree(unsigned int *answer, enum chair_question id,
                         const struct chair_choices *c, struct fault *f)
{
	(void)id, (void)c, (void)f;
	*answer = CHAIR_YES;
	return ST_OK;
}

static void write_codes(const char *name, unsigned int first, unsigned int count)
{
	struct draft d;   /* a text built in memory */

	assert_int_equal(draft_open(&d, &fault), ST_OK);
	for (unsigned int i = 0; i < count; i++)
		(void)fprintf(d.f, "%0*u\n", CREDENTIAL_CODE_TEXT - 1, first + i);
	assert_int_equal(draft_save(&d, &h->dir.home, name, FILE_PRIVATE, &fault), ST_OK);
}

static void begin_meeting(void)
{
	memset(&model, 0, sizeof(model));
	meeting_reset_state(h);
	(void)snprintf(h->folder.path, sizeof(h->folder.path), "%s", scratch_folder());
	(void)snprintf(h->title, sizeof(h->title), "Owners");
	meeting_locate(&h->dir, h, 1);
	assert_int_equal(dir_make(&h->dir.work, &fault, ".", FILE_PRIVATE), ST_OK);
	write_codes(MEETING_CODES, 100, MEMBERS);
	write_codes(MEETING_RESERVE_CODES, 200, STEPS);
	h->decimals = 1;
	for (unsigned int i = 0; i < MEMBERS; i++) {
		model.voter[i] = i;
		assert_true(meeting_add_member(h, FORMAT("Owner %u", i), model.weight[i] = 2 + pick(12)));
	}
	assert_int_equal(meeting_limit_proxies(h, model.limit = pick(3), &fault), ST_OK);
}

/* --- attendance ------------------------------------------------------------------------------- */

/* How many proxies a person holds, other than that for `except`. */
static unsigned int held_by(unsigned int person, unsigned int except)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < MEMBERS; i++)
		count += model.voter[i] == person && i != person && i != except;
	return count;
}

static bool may_move(unsigned int card, unsigned int to)
{
	if (to == card || to == NOBODY)
		return to == card || held_by(card, NOBODY) == 0;
	return held_by(card, NOBODY) == 0 && (to >= MEMBERS || model.voter[to] == to) &&
	       (model.limit == 0 || held_by(to, card) < model.limit);
}

static void move_card(unsigned int card, unsigned int to)
{
	const unsigned int from = model.voter[card];
	const bool was_held = from != card && from != NOBODY;
	const struct meeting_holder holder = { to < MEMBERS && to != card ? to + 1 : 0,
	                                       to >= MEMBERS ? FORMAT("Guest %u", to) : "" };
	bool is_named[MEETING_MEMBERS] = { false };
	enum status st;

	is_named[card] = true;
	assert_int_equal(meeting_read_card_code(model.withdrawn[model.withdrawals], h, card, &fault),
	                 ST_OK);
	if (to == NOBODY || (to == card && !was_held))
		st = meeting_set_absent(h, is_named, to == NOBODY, &fault);
	else
		st = meeting_set_proxy(h, card, holder, &fault);
	assert_int_equal(st, may_move(card, to) ? ST_OK : ST_AGAIN);
	seen.refusals += st != ST_OK;
	if (st == ST_OK) {
		model.voter[card] = to;
		model.withdrawals += was_held && to != from;
	}
}

static void check_roll(const bool *excluded)
{
	char roll[DIR_TEXT], code[CREDENTIAL_CODE_TEXT];

	assert_int_equal(meeting_copy_codes(h, &fault), ST_OK);
	assert_true(dir_get(&h->dir.work, roll, sizeof(roll), LAYOUT_CODES));
	for (unsigned int i = 0; i < MEMBERS; i++) {
		assert_int_equal(meeting_read_card_code(code, h, i, &fault), ST_OK);
		assert_int_equal(strstr(roll, code) != NULL, model.voter[i] != NOBODY && !excluded[i]);
	}
	for (unsigned int i = 0; i < model.withdrawals; i++)
		assert_null(strstr(roll, model.withdrawn[i]));
}

/* --- votes ------------------------------------------------------------------------------------ */

/* The smallest number that reaches, or exceeds, n/d of the base. */
static unsigned int smallest(unsigned int base, unsigned int n, unsigned int d, bool is_strict)
{
	unsigned int k = 0;

	while (is_strict ? k * d <= base * n : k * d < base * n)
		k++;
	return k;
}

/* Gives q a random quorum. Returns what that requires, and sets *reached. */
static unsigned int draw_quorum(struct meeting_question *q, unsigned int *reached,
                                unsigned int sum[2][SUMS])
{
	static const char *const WHO[] = { "", " present", " turnout" };
	const unsigned int who = pick(3), form = pick(3), n = 1 + pick(6), tenth = 125 * n;
	const bool is_strict = pick(2),
			   is_shares = pick(2) && (who == 1 || q->count_by != MEETING_HEADS);
	const unsigned int base = sum[is_shares][who == 2 ? PRESENT : ALL];
	const char *amount = form == 0 ? FORMAT("%u", n) : form == 1 ? FORMAT("%u/7", n) :
	                     FORMAT("%u.%u%%", tenth / 10, tenth % 10);

	amount = FORMAT("%s%s%s%s", is_strict ? "more than " : "", amount,
	                is_shares ? " of shares" : "", WHO[who]);
	assert_int_equal(meeting_parse_quorum(q, amount, &fault), ST_OK);
	*reached = sum[is_shares][who == 1 ? PRESENT : VOTED];
	return form == 0 ? smallest(is_shares ? 10 : 1, n, 1, is_strict) :
	                   smallest(base, n, form == 1 ? 7 : 8, is_strict);
}

static void draw_majority(struct meeting_question *q)
{
	static const struct { const char *text; unsigned int n, d; } RULES[] = {
		{ "more than half", 1, 2 }, { "two thirds", 2, 3 }, { "three quarters", 3, 4 },
		{ "3/5", 3, 5 }, { "more than 2/3", 2, 3 }, { "62,5 %", 5, 8 }, { "100%", 1, 1 },
		{ "at least 1/4", 1, 4 }, { "more than 60%", 3, 5 }, { "4", 4, 0 },
	};
	static const char *const INVALID[] = { "",
		                                   "0",
		                                   "5/4",
		                                   "1/0",
		                                   "0.6",
		                                   "more than 100%",
		                                   "-3/5",
		                                   "1/10001",
		                                   "3/5 of the board",
		                                   "more than 30" };
	const unsigned int i = pick(10);

	assert_int_equal(meeting_parse_majority(q, INVALID[i], true, &fault), ST_AGAIN);
	assert_non_null(strstr(fault.what, "Write the majority"));
	model.n = RULES[i].n;
	model.d = RULES[i].d;
	model.is_strict = strstr(RULES[i].text, "more") != NULL;
	q->base = model.d == 0 ? BASE_VOTES : pick(4);
	if (i < 3)
		q->needed = NEEDED_HALF + i;
	else
		assert_int_equal(meeting_parse_majority(q, RULES[i].text, true, &fault), ST_OK);
}

static unsigned int votes_needed(const struct meeting_question *q, const unsigned int *sum,
                                 unsigned int unit)
{
	const unsigned int bases[] = { [BASE_VOTES] = sum[YES] + sum[NO], [BASE_BALLOTS] = sum[VOTED],
	                               [BASE_CARDS] = sum[PRESENT], [BASE_ROLL] = sum[ALL] };
	const unsigned int needed = model.d == 0 ? model.n * unit :
	                            smallest(bases[q->base], model.n, model.d, model.is_strict);
	const unsigned int least = q->rules.min_votes > 0 ? q->rules.min_votes * unit : 1;

	return needed > least ? needed : least;
}

/* Fills sum[0] with unweighted counts, and sum[1] with shares. */
static void raise_hands(unsigned int sum[2][SUMS], const bool *excluded)
{
	for (unsigned int i = 0; i < MEMBERS; i++) {
		const unsigned int choice = pick(3) > 0 ? YES : YES + pick(3);
		const bool is_present = model.voter[i] != NOBODY, votes = is_present && pick(8) > 0;

		for (unsigned int way = 0; way < 2 && !excluded[i]; way++) {
			const unsigned int weight = way == 0 ? 1 : model.weight[i];

			sum[way][ALL] += weight;
			sum[way][PRESENT] += is_present * weight;
			sum[way][VOTED] += votes * weight;
			sum[way][choice] += votes * weight;
		}
	}
}

static void check_outcome(const struct meeting_question *q, unsigned int sum[2][SUMS],
                          const struct meeting_event *e, bool has_quorum)
{
	bool is_carried = has_quorum;

	for (unsigned int way = q->count_by == MEETING_SHARES;
	     way <= (q->count_by != MEETING_HEADS); way++, e++) {
		const unsigned int needed = votes_needed(q, sum[way], way == 0 ? 1 : 10);

		while (e->kind != EVENT_TOTAL)
			assert_true(++e < h->event + h->events);
		if (sum[way][YES] + sum[way][NO] > 0)
			assert_int_equal(e->n[2], needed);   /* n[2]: the votes needed */
		is_carried = is_carried && sum[way][YES] >= needed && sum[way][YES] > sum[way][NO];
	}
	assert_int_equal(strstr(q->outcome, "No quorum") == NULL, has_quorum);
	assert_int_equal(strstr(q->outcome, "Carried") != NULL, is_carried);
	++*(is_carried ? &seen.carried : has_quorum ? &seen.lost : &seen.without_quorum);
}

static void hold_vote(void)
{
	static struct meeting_question draft;
	struct meeting_question *q = &h->question[h->questions];
	struct meeting_selection s = { .question = { false } };
	const struct meeting_event *first = h->event + h->events;
	unsigned int sum[2][SUMS] = { { 0 } }, quorum, reached;
	struct meeting_figures f[2];
	bool excluded[MEMBERS];

	draft = (struct meeting_question){ .text = "Motion?", .seats = 1 };
	draw_majority(&draft);
	draft.count_by = pick(3);
	draft.rules.min_votes = pick(6) == 0 ? 1 + pick(5) : 0;
	meeting_make_motion(&draft);
	for (unsigned int i = 0; i < MEMBERS; i++)
		(i % 2 == 0 ? draft.excluded : s.excluded)[i] = excluded[i] = pick(8) == 0;
	raise_hands(sum, excluded);
	quorum = draw_quorum(&draft, &reached, sum);
	s.question[h->questions] = true;
	assert_int_equal(meeting_add_question(h, &draft, &fault), ST_OK);
	assert_int_equal(meeting_load(h), ST_OK);   /* as after a restart */
	assert_int_equal(meeting_select(h, &s, true, &fault), ST_OK);
	check_roll(excluded);
	assert_int_equal(meeting_quorum_needed(h, q), quorum);
	for (unsigned int way = 0; way < 2; way++)
		f[way] = (struct meeting_figures){ .votes = { sum[way][YES], sum[way][NO] },
		                                   .blank = sum[way][BLANK], .all = sum[way][VOTED] };
	assert_int_equal(meeting_enter_hands(h, q, &f[0], &f[1], &fault), ST_OK);
	check_outcome(q, sum, first, reached >= quorum);
}

static void random_meetings_agree_with_the_model(void **state)
{
	prng_seed(&r, "test_meeting_model");
	for (unsigned int i = 0; i < effort(5, MEETINGS); i++) {
		begin_meeting();
		for (unsigned int step = 0; step < STEPS; step++) {
			const unsigned int card = pick(MEMBERS), kind = pick(8);

			if (kind < 2)
				hold_vote();
			else
				move_card(card, kind == 2 ? NOBODY : kind < 5 ? card : pick(PEOPLE));
		}
		seen.withdrawals += model.withdrawals;
	}
	printf("carried=%u lost=%u without_quorum=%u withdrawn_cards=%u refusals=%u\n", seen.carried,
	       seen.lost, seen.without_quorum, seen.withdrawals, seen.refusals);
	assert_true(seen.carried > 0 && seen.lost > 0 && seen.without_quorum > 0 &&
	            seen.withdrawals > 0 && seen.refusals > 0);
}

/* --- amendments ------------------------------------------------------------------------------- */

static void draw_text(char out[static FORMAT_BYTES])
{
	const unsigned int len = pick(120);

	for (unsigned int i = 0; i < len; i++)
		out[i] = "aab  \n"[pick(6)];
	out[len] = '\0';
}

static void the_changes_that_are_found_rebuild_the_new_text(void **state)
{
	char old[FORMAT_BYTES], new[FORMAT_BYTES], out[MEETING_BODY];

	prng_seed(&r, "changes");
	for (unsigned int i = 0; i < 2000; i++) {
		draw_text(old);
		draw_text(new);
		assert_true(meeting_merge_changes(out, old, new, old));
		assert_string_equal(out, new);
		assert_true(meeting_list_changes(out, old, new));
		assert_int_equal(out[0] == '\0', strcmp(old, new) == 0);
	}
	assert_false(meeting_merge_changes(out, "at most 84 euros", "at most 70 euros",
	                                   "at most 60 euros"));
}

int main(void)
{
	static const struct chair_view VIEW = { .say = say, .show_bar = show_bar, .ask = agree };
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(random_meetings_agree_with_the_model),
		cmocka_unit_test(the_changes_that_are_found_rebuild_the_new_text),
	};

	chair_use(&VIEW);
	return crypto_init() != ST_OK ? 1 : cmocka_run_group_tests(tests, NULL, scratch_end);
}
