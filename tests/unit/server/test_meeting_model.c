/*
 * test_meeting_model.c: holds random meetings with arrivals, departures, proxies, revocations,
 * exclusions, shares, corrections and amendments. It compares each roll, quorum, number of votes
 * needed, outcome and wording, and the minutes, with a model that shares no code with the meeting,
 * and that finds every threshold by counting upwards.
 *
 * No node runs: the model's ballot box takes the place of a secret ballot's chain.
 */
#include "crypto/mem.h"
#include "tally-server/hosted/election/meeting/actions/attendance.h"
#include "tally-server/hosted/election/meeting/actions/hands.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/amendments.h"
#include "tally-server/hosted/election/meeting/agenda/body.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/minutes.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/round/cards.h"
#include "tally-server/hosted/election/meeting/round/results.h"
#include "tally-server/hosted/election/meeting/round/voting.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { MEETINGS = 25, STEPS = 60, MEMBERS = 9, PEOPLE = MEMBERS + 2, NOBODY = PEOPLE };
enum { ALL, PRESENT, VOTED, YES, NO, BLANK, SUMS };
enum { VOTE_STEPS = 12, MOVES = STEPS * VOTE_STEPS, CLAUSES = 4 };
enum { BALLOTS = 1, CORRECTIONS = 2, AMENDMENTS = 4 }; /* what else may happen at a meeting */

/* A fraction n/d or, if d is 0, the number n. */
struct amount {
	unsigned int n, d;
	bool is_strict;
};

struct item {
	struct amount majority, quorum;
	unsigned int quorum_counts, quorum_base; /* indexes of sums */
	bool is_quorum_in_shares;
	bool is_excluded[MEMBERS], is_present[MEMBERS];
	unsigned int choice[MEMBERS]; /* YES, NO or BLANK; 0: no vote */
	bool is_decided, is_secret, is_carried;
	unsigned int clause[CLAUSES];           /* a motion's original numbers */
	unsigned int amends, changed, from, to; /* an amendment changes one of them */
};

struct host_options host_opt;
static struct meeting meeting, *const h = &meeting;
static struct fault fault;
static struct prng r;

/* People from MEMBERS on are guests. */
static struct {
	unsigned int voter[MEMBERS];                 /* who votes with each card, or NOBODY */
	unsigned int weight[MEMBERS], limit;
	char withdrawn[MOVES][CREDENTIAL_CODE_TEXT]; /* the codes that former holders know */
	unsigned int withdrawals;
	struct item vote[MEETING_QUESTIONS], *open;
	unsigned int decided[MEETING_QUESTIONS], decisions; /* in the order of their first result */
	bool has_valid_card[MEMBERS];                       /* in the open vote */
	unsigned int moving, last_number;
} model;
static struct {
	unsigned int refusals, withdrawals, carried, lost, without_quorum;
	unsigned int left_unvoted, left_voted, corrected, merged, outdated;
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
	h->stated_minimum = MINIMUM_SMALL;
	(void)snprintf(h->folder.path, sizeof(h->folder.path), "%s", scratch_folder());
	(void)snprintf(h->title, sizeof(h->title), "Owners");
	meeting_locate(&h->dir, h, 1);
	assert_int_equal(dir_make(&h->dir.work, &fault, ".", FILE_PRIVATE), ST_OK);
	write_codes(MEETING_CODES, 100, MEMBERS);
	write_codes(MEETING_RESERVE_CODES, 200, MOVES);
	h->decimals = 1;
	for (unsigned int i = 0; i < MEMBERS; i++) {
		model.voter[i] = i;
		assert_true(meeting_add_member(h, FORMAT("Owner %u", i), model.weight[i] = 2 + pick(12)));
	}
	assert_int_equal(meeting_limit_proxies(h, model.limit = pick(3), &fault), ST_OK);
	assert_int_equal(meeting_set_uncollected(h, 0, &fault), ST_OK); /* all are here */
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

	is_named[model.moving = card] = true;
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
		model.has_valid_card[card] = model.has_valid_card[card] || to != NOBODY;
	}
}

static void move_any_card(void)
{
	const unsigned int card = pick(MEMBERS), kind = pick(6);

	move_card(card, kind == 0 ? NOBODY : kind < 3 ? card : pick(PEOPLE));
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

/* The smallest number that reaches, or exceeds, the amount. A plain number counts in units. */
static unsigned int smallest(struct amount a, unsigned int base, unsigned int unit)
{
	const unsigned int d = a.d == 0 ? 1 : a.d, goal = (a.d == 0 ? unit : base) * a.n;
	unsigned int k = 0;

	while (a.is_strict ? k * d <= goal : k * d < goal)
		k++;
	return k;
}

static void draw_quorum(struct meeting_question *q, struct item *v)
{
	static const char *const WHO[] = { "", " present", " turnout" };
	const unsigned int who = pick(3), form = pick(3), n = 1 + pick(6), tenth = 125 * n;
	const char *amount = form == 0 ? FORMAT("%u", n) : form == 1 ? FORMAT("%u/7", n) :
	                     FORMAT("%u.%u%%", tenth / 10, tenth % 10);

	v->quorum = (struct amount){ n, form == 0 ? 0 : form == 1 ? 7 : 8, pick(2) };
	v->is_quorum_in_shares = pick(2) && (who == 1 || q->count_by != MEETING_HEADS);
	v->quorum_counts = who == 1 ? PRESENT : VOTED;
	v->quorum_base = who == 2 ? PRESENT : ALL;
	amount = FORMAT("%s%s%s%s", v->quorum.is_strict ? "more than " : "", amount,
	                v->is_quorum_in_shares ? " of shares" : "", WHO[who]);
	assert_int_equal(meeting_parse_quorum(q, amount, &fault), ST_OK);
}

static void draw_majority(struct meeting_question *q, struct item *v)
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

	assert_int_equal(meeting_parse_majority(q, INVALID[i], &fault), ST_AGAIN);
	assert_non_null(strstr(fault.what, "Write the majority"));
	v->majority = (struct amount){ RULES[i].n, RULES[i].d, strstr(RULES[i].text, "more") != NULL };
	q->base = v->majority.d == 0 ? BASE_VOTES : pick(4);
	if (i < 3)
		q->needed = NEEDED_HALF + i;
	else
		assert_int_equal(meeting_parse_majority(q, RULES[i].text, &fault), ST_OK);
}

static unsigned int votes_needed(const struct meeting_question *q, const struct item *v,
                                 const unsigned int *sum, unsigned int unit)
{
	const unsigned int bases[] = { [BASE_VOTES] = sum[YES] + sum[NO], [BASE_BALLOTS] = sum[VOTED],
	                               [BASE_CARDS] = sum[PRESENT], [BASE_ROLL] = sum[ALL] };
	const unsigned int needed = smallest(v->majority, bases[q->base], unit);
	const unsigned int least = q->rules.min_votes > 0 ? q->rules.min_votes * unit : 1;

	return needed > least ? needed : least;
}

static unsigned int draw_choice(void)
{
	return pick(3) > 0 ? YES : YES + pick(3);
}

/* Fills sum[0] and f[0] with unweighted counts, and sum[1] and f[1] with shares. */
static void add_up(unsigned int sum[2][SUMS], struct meeting_figures f[2], const struct item *v)
{
	for (unsigned int way = 0; way < 2; way++) {
		memset(sum[way], 0, sizeof(sum[way]));
		for (unsigned int i = 0; i < MEMBERS; i++) {
			const unsigned int weight = v->is_excluded[i] ? 0 : way == 0 ? 1 : model.weight[i];

			sum[way][ALL] += weight;
			sum[way][PRESENT] += v->is_present[i] * weight;
			sum[way][VOTED] += v->choice[i] != 0 ? weight : 0;
			sum[way][v->choice[i]] += v->choice[i] != 0 ? weight : 0;
		}
		f[way] = (struct meeting_figures){ .votes = { sum[way][YES], sum[way][NO] },
			                               .blank = sum[way][BLANK],
			                               .all = sum[way][VOTED] };
	}
}

/* Returns the last occurrence of part. */
static const char *find_last(const char *text, const char *part)
{
	const char *last = NULL;

	for (; (text = strstr(text, part)) != NULL; text++)
		last = text;
	assert_non_null(last);
	return last;
}

/* The minutes end with the latest result. */
static void check_minutes(const struct meeting_question *q, const unsigned int *sum,
                          bool has_quorum)
{
	static const char ROW[] = "Present or represented";
	const char *section, *row;
	char *minutes = NULL;
	size_t len;
	FILE *f = open_memstream(&minutes, &len);

	assert_true(meeting_minutes_text(f, h, 1));
	assert_int_equal(fclose(f), 0);
	section = find_last(minutes, "Rule: ");
	row = strstr(section, ROW);
	assert_int_equal(row == NULL ? 0 : strtoul(row + strlen(ROW), NULL, 10), sum[PRESENT]);
	assert_non_null(strstr(section, has_quorum ? "Quorum (reached)" : "Quorum (not reached)"));
	assert_non_null(strstr(section, q->outcome));
	assert_non_null(strstr(minutes, FORMAT(". %s\n", q->text)));
	free(minutes);
}

/* e: the first event of the result. */
static void check_outcome(const struct meeting_question *q, struct item *v,
                          const struct meeting_event *e)
{
	unsigned int sum[2][SUMS];
	const unsigned int *counted = sum[v->is_quorum_in_shares];
	struct meeting_figures f[2];
	bool has_quorum;

	add_up(sum, f, v);
	v->is_carried = has_quorum = counted[v->quorum_counts] >=
	                             smallest(v->quorum, counted[v->quorum_base],
	                                      v->is_quorum_in_shares ? 10 : 1);
	for (unsigned int way = q->count_by == MEETING_SHARES;
	     way <= (q->count_by != MEETING_HEADS); way++, e++) {
		const unsigned int needed = votes_needed(q, v, sum[way], way == 0 ? 1 : 10);

		while (e->kind != EVENT_TOTAL)
			assert_true(++e < h->event + h->events);
		if (sum[way][YES] + sum[way][NO] > 0)
			assert_int_equal(e->n[2], needed);   /* n[2]: the votes needed */
		v->is_carried = v->is_carried && sum[way][YES] >= needed && sum[way][YES] > sum[way][NO];
	}
	assert_int_equal(strstr(q->outcome, "No quorum") == NULL, has_quorum);
	assert_int_equal(strstr(q->outcome, "Carried") != NULL, v->is_carried);
	check_minutes(q, sum[0], has_quorum);
	++*(v->is_carried ? &seen.carried : has_quorum ? &seen.lost : &seen.without_quorum);
	if (!v->is_decided)
		model.decided[model.decisions++] = (unsigned int)(v - model.vote);
	v->is_decided = true;
}

/* Also corrects a show of hands, with the members who were present for it. */
static void raise_hands(struct meeting_question *q, struct item *v)
{
	const struct meeting_event *first = h->event + h->events;
	unsigned int sum[2][SUMS];
	struct meeting_figures f[2];

	for (unsigned int i = 0; i < MEMBERS; i++) {
		v->is_present[i] = v->is_decided ? v->is_present[i] : model.voter[i] != NOBODY;
		v->choice[i] = v->is_present[i] && pick(8) > 0 ? draw_choice() : 0;
	}
	add_up(sum, f, v);
	assert_int_equal(meeting_quorum_needed(h, q),
	                 smallest(v->quorum, sum[v->is_quorum_in_shares][v->quorum_base],
	                          v->is_quorum_in_shares ? 10 : 1));
	assert_int_equal(meeting_enter_hands(h, q, &f[0], &f[1], &fault), ST_OK);
	check_outcome(q, v, first);
}

/* --- secret ballots --------------------------------------------------------------------------- */

static unsigned int count_ballots(void)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < MEMBERS; i++)
		count += model.open->choice[i] != 0;
	return count;
}

/* A member who has left can still vote. */
static void cast(unsigned int card)
{
	if (model.has_valid_card[card] && !model.open->is_excluded[card] &&
	    model.open->choice[card] == 0)
		model.open->choice[card] = draw_choice();
}

enum status __wrap_meeting_open_round(struct meeting *m, struct fault *f);
enum status __wrap_meeting_open_round(struct meeting *m, struct fault *f)
{
	m->question[model.open - model.vote].state = MEETING_OPEN;
	m->is_open = true;
	meeting_record(m, EVENT_OPENED, NULL, ++m->round, 0, 0);
	(void)dir_remove(&m->dir.work, MEETING_TURNOUT);
	return meeting_save(m, f);
}

void __wrap_nodes_status(const struct dir *work, const char *key, char out[static NODES_VALUE]);
void __wrap_nodes_status(const struct dir *work, const char *key, char out[static NODES_VALUE])
{
	(void)work;
	(void)snprintf(out, NODES_VALUE, "%s",
	               strcmp(key, "phase") == 0 ? "open" : FORMAT("%u", count_ballots()));
}

enum status __wrap_meeting_swap_card(const struct meeting *m, const char *old, const char *code,
                                     struct fault *f);
enum status __wrap_meeting_swap_card(const struct meeting *m, const char *old, const char *code,
                                     struct fault *f)
{
	(void)m, (void)old, (void)code, (void)f;
	return model.open->choice[model.moving] != 0 ? ST_DUPLICATE : ST_OK;
}

enum status __wrap_meeting_find_missing(bool is_missing[static MEETING_MEMBERS],
                                        const struct meeting *m, struct fault *f);
enum status __wrap_meeting_find_missing(bool is_missing[static MEETING_MEMBERS],
                                        const struct meeting *m, struct fault *f)
{
	(void)m, (void)f;
	for (unsigned int i = 0; i < MEMBERS; i++)
		is_missing[i] = model.has_valid_card[i] && model.open->choice[i] == 0;
	return ST_OK;
}

/* A last ballot may arrive after the chair has confirmed the close. */
enum status __wrap_meeting_prepare_count(struct meeting *m, const bool *by, struct fault *f);
enum status __wrap_meeting_prepare_count(struct meeting *m, const bool *by, struct fault *f)
{
	(void)m, (void)by, (void)f;
	cast(pick(MEMBERS));
	return ST_OK;
}

enum status __wrap_meeting_count_round(const struct meeting *m, struct fault *f);
enum status __wrap_meeting_count_round(const struct meeting *m, struct fault *f)
{
	(void)m, (void)f;
	return ST_OK;
}

/* Without an archive, the totals are announced like those of a show of hands. */
enum status __wrap_meeting_announce_round(struct meeting *m, struct fault *f);
enum status __wrap_meeting_announce_round(struct meeting *m, struct fault *f)
{
	unsigned int sum[2][SUMS];
	struct meeting_figures figures[2];
	enum status st;

	add_up(sum, figures, model.open);
	st = meeting_announce_hands(m, &m->question[model.open - model.vote], &figures[0], &figures[1],
	                            f);
	m->is_open = false;
	return st == ST_OK ? meeting_save(m, f) : st;
}

static void hold_ballot(struct meeting_question *q, struct item *v)
{
	static const bool BY[MEETING_TRUSTEES] = { true, true, true };
	const struct meeting_event *first;

	model.open = v;
	v->is_secret = true;
	for (unsigned int i = 0; i < MEMBERS; i++)
		model.has_valid_card[i] = model.voter[i] != NOBODY;
	assert_int_equal(meeting_begin_vote(h, &fault), ST_OK);
	for (unsigned int step = 0; step < VOTE_STEPS; step++)
		if (pick(3) == 0)
			move_any_card();
		else
			cast(pick(MEMBERS));
	for (unsigned int i = 0; i < MEMBERS && count_ballots() < MINIMUM_SMALL; i++)
		cast(i);
	assert_int_equal(meeting_load(h), ST_OK); /* as after a restart */
	assert_int_equal(meeting_may_close(h, &fault), ST_OK);
	first = h->event + h->events;
	assert_int_equal(meeting_end_vote(h, MEETING_COUNT, BY, &fault), ST_OK);
	for (unsigned int i = 0; i < MEMBERS; i++) {
		v->is_present[i] = model.voter[i] != NOBODY || v->choice[i] != 0;
		if (model.has_valid_card[i] && model.voter[i] == NOBODY)
			++*(v->choice[i] != 0 ? &seen.left_voted : &seen.left_unvoted);
	}
	check_outcome(q, v, first);
}

/* --- motions and amendments ------------------------------------------------------------------- */

/* A motion's numbers: the original ones, changed by each amendment that was carried. */
static void derive(unsigned int clause[CLAUSES], unsigned int motion)
{
	memcpy(clause, model.vote[motion].clause, sizeof(model.vote[motion].clause));
	for (unsigned int i = 0; i < model.decisions; i++) {
		const struct item *a = &model.vote[model.decided[i]];

		if (a->amends == motion + 1 && a->is_carried)
			clause[a->changed] = a->to;
	}
}

static void write_motion(char *text, char *body, const unsigned int clause[CLAUSES])
{
	(void)snprintf(text, MEETING_TEXT, "Charge %u euros a month from week %u?", clause[0],
	               clause[1]);
	(void)snprintf(body, MEETING_TEXT, "Students pay %u euros.\nThe board may waive %u fees.",
	               clause[2], clause[3]);
}

static void check_wordings(void)
{
	char text[MEETING_TEXT], body[MEETING_TEXT];
	unsigned int clause[CLAUSES];

	for (unsigned int i = 0; i < h->questions; i++) {
		if (model.vote[i].amends != 0)
			continue;
		derive(clause, i);
		write_motion(text, body, clause);
		assert_string_equal(h->question[i].text, text);
		assert_string_equal(h->question[i].rules.body, body);
	}
}

static void add_motion(void)
{
	static struct meeting_question draft;
	struct item *v = &model.vote[h->questions];

	draft = (struct meeting_question){ .seats = 1 };
	for (unsigned int i = 0; i < CLAUSES; i++)
		v->clause[i] = ++model.last_number;
	write_motion(draft.text, draft.rules.body, v->clause);
	draw_majority(&draft, v);
	draft.count_by = pick(3);
	draft.rules.min_votes = pick(6) == 0 ? 1 + pick(5) : 0;
	meeting_make_motion(&draft);
	for (unsigned int i = 0; i < MEMBERS; i += 2)
		draft.excluded[i] = v->is_excluded[i] = pick(8) == 0;
	draw_quorum(&draft, v);
	assert_int_equal(meeting_add_question(h, &draft, &fault), ST_OK);
}

static void add_amendment(unsigned int motion)
{
	struct item *v = &model.vote[h->questions];
	char text[MEETING_TEXT], body[MEETING_TEXT];
	unsigned int clause[CLAUSES];

	derive(clause, motion);
	*v = model.vote[motion];
	v->majority = (struct amount){ 1, 2, true };
	v->amends = motion + 1;
	v->changed = pick(CLAUSES);
	v->from = clause[v->changed];
	v->to = clause[v->changed] = ++model.last_number;
	write_motion(text, body, clause);
	assert_int_equal(meeting_add_amendment(h, &h->question[motion], text, body, &fault), ST_OK);
}

/* Drops an amendment whose number has been replaced meanwhile, after checking that it cannot be
 * opened. Any other must show the motion as it would then read. */
static bool drop_if_outdated(struct meeting_question *q, const struct item *v,
                             const struct meeting_selection *s)
{
	char text[MEETING_TEXT], body[MEETING_TEXT];
	unsigned int clause[CLAUSES];

	derive(clause, v->amends - 1);
	if (clause[v->changed] != v->from) {
		assert_int_equal(meeting_select(h, s, true, &fault), ST_AGAIN);
		assert_int_equal(meeting_drop_question(h, q, &fault), ST_OK);
		seen.outdated++;
		return true;
	}
	for (unsigned int i = 0; i < CLAUSES; i++)
		seen.merged += clause[i] > v->to;
	clause[v->changed] = v->to;
	write_motion(text, body, clause);
	assert_non_null(strstr(q->text, text));
	return false;
}

static void hold_vote(unsigned int index, bool is_secret)
{
	struct meeting_question *q = &h->question[index];
	struct item *v = &model.vote[index];
	struct meeting_selection s = { .question = { false } };
	unsigned int voters = 0;

	s.question[index] = true;
	assert_int_equal(meeting_load(h), ST_OK);   /* as after a restart */
	if (v->amends != 0 && drop_if_outdated(q, v, &s))
		return;
	for (unsigned int i = 0; i < MEMBERS; i++) {
		if (i % 2 == 1)
			s.excluded[i] = v->is_excluded[i] = pick(8) == 0;
		voters += !v->is_excluded[i] && model.voter[i] != NOBODY;
	}
	is_secret = is_secret && voters >= MINIMUM_SMALL;
	assert_int_equal(meeting_select(h, &s, !is_secret, &fault), ST_OK);
	check_roll(v->is_excluded);
	if (is_secret)
		hold_ballot(q, v);
	else
		raise_hands(q, v);
}

/* An amendment may be beyond correction once something else has been decided. */
static void correct(unsigned int nth)
{
	const unsigned int index = model.decided[nth];
	struct meeting_selection s = { .question = { false } };
	struct item *v = &model.vote[index];

	s.question[index] = true;
	if (v->is_secret || (v->amends != 0 && nth + 1 < model.decisions &&
	                     !meeting_may_correct(h, &h->question[index])))
		return;
	assert_int_equal(meeting_select(h, &s, true, &fault), ST_OK);
	raise_hands(&h->question[index], v);
	seen.corrected++;
}

/* Takes one step on the waiting motion, whose amendments follow it on the agenda. */
static void debate(unsigned int features)
{
	unsigned int motion = h->questions, next;

	while (motion > 0 && model.vote[motion - 1].amends != 0)
		motion--;
	if (motion == 0 || model.vote[motion - 1].is_decided) {
		add_motion();
		motion = h->questions;
	}
	next = --motion;
	for (unsigned int i = motion + 1; i < h->questions; i++)
		if (h->question[i].state == MEETING_READY && (next == motion || pick(2) == 0))
			next = i;
	if ((features & AMENDMENTS) != 0 && pick(h->questions - motion + 1) < 3)
		add_amendment(motion);
	else
		hold_vote(next, (features & BALLOTS) != 0 && pick(2) == 0);
}

static void hold_meetings(const char *name, unsigned int features)
{
	prng_seed(&r, name);
	memset(&seen, 0, sizeof(seen));
	for (unsigned int i = 0; i < effort(8, MEETINGS); i++) {
		begin_meeting();
		for (unsigned int step = 0; step < STEPS && h->questions + 1 < MEETING_QUESTIONS; step++) {
			const unsigned int kind = pick(8);

			meeting_reset_roll(h);
			if (kind < 3)
				debate(features);
			else if (kind == 3 && (features & CORRECTIONS) != 0 && model.decisions > 0)
				correct(model.decisions - 1 - pick(model.decisions < 4 ? model.decisions : 4));
			else
				move_any_card();
			check_wordings();
		}
		seen.withdrawals += model.withdrawals;
	}
	printf("carried=%u lost=%u without_quorum=%u withdrawn_cards=%u refusals=%u left_unvoted=%u "
	       "left_voted=%u corrected=%u merged=%u outdated=%u\n",
	       seen.carried, seen.lost, seen.without_quorum, seen.withdrawals, seen.refusals,
	       seen.left_unvoted, seen.left_voted, seen.corrected, seen.merged, seen.outdated);
	assert_true(seen.carried > 0 && seen.lost > 0 && seen.without_quorum > 0 &&
	            seen.withdrawals > 0 && seen.refusals > 0);
}

static void attendance_may_change_during_a_ballot(void **state)
{
	hold_meetings("ballots", BALLOTS);
	assert_true(seen.left_unvoted > 0 && seen.left_voted > 0);
}

static void a_correction_keeps_the_attendance_of_its_vote(void **state)
{
	hold_meetings("corrections", CORRECTIONS);
	assert_true(seen.corrected > 0);
}

static void amendments_do_not_undo_each_other(void **state)
{
	hold_meetings("amendments", AMENDMENTS);
	assert_true(seen.merged > 0 && seen.outdated > 0);
}

static void random_meetings_agree_with_the_model(void **state)
{
	hold_meetings("test_meeting_model", BALLOTS | CORRECTIONS | AMENDMENTS);
}

/* Earlier releases stored neither the wording that an amendment replaces, nor a candidate's name
 * apart from the question. */
static void stored_wordings_go_on(void **state)
{
	struct meeting_question *q = h->question;
	struct meeting_selection s = { .question = { [2] = true } };
	const struct meeting_figures carried = { .votes = { 5, 1 }, .all = 6 };
	const struct meeting_figures lost = { .votes = { 1, 5 }, .all = 6 };

	begin_meeting();
	q[0] = (struct meeting_question){ .text = "Pay 60?", .seats = 1, .needed = NEEDED_HALF };
	q[3] = (struct meeting_question){ .text = "Who audits? Jo", .name = { "Jo" }, .names = 1,
		                              .seats = 1 };
	meeting_make_motion(&q[0]);
	meeting_make_motion(&q[3]);
	h->questions = 1;
	assert_int_equal(meeting_add_amendment(h, q, "Pay 50?", "", &fault), ST_OK);
	assert_int_equal(meeting_add_amendment(h, q, "Give 60?", "", &fault), ST_OK);
	assert_int_equal(meeting_enter_hands(h, &q[1], &carried, &carried, &fault), ST_OK);
	h->questions = 4;
	q[1].old_wording[0] = q[2].old_wording[0] = '\0';
	assert_int_equal(meeting_save(h, &fault), ST_OK);
	assert_int_equal(meeting_load(h), ST_OK);
	assert_string_equal(q[3].text, "Who audits?");
	assert_string_equal(meeting_title(&q[3]).text, "Who audits? Jo");
	assert_int_equal(meeting_select(h, &s, true, &fault), ST_AGAIN);
	s = (struct meeting_selection){ .question = { [1] = true } };
	assert_int_equal(meeting_select(h, &s, true, &fault), ST_OK);
	assert_int_equal(meeting_enter_hands(h, &q[1], &lost, &lost, &fault), ST_OK);
	assert_string_equal(q[0].text, "Pay 60?");
}

/* --- changes of a text ------------------------------------------------------------------------ */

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
		cmocka_unit_test(attendance_may_change_during_a_ballot),
		cmocka_unit_test(a_correction_keeps_the_attendance_of_its_vote),
		cmocka_unit_test(amendments_do_not_undo_each_other),
		cmocka_unit_test(random_meetings_agree_with_the_model),
		cmocka_unit_test(stored_wordings_go_on),
		cmocka_unit_test(the_changes_that_are_found_rebuild_the_new_text),
	};

	chair_use(&VIEW);
	return crypto_init() != ST_OK ? 1 : cmocka_run_group_tests(tests, NULL, scratch_end);
}
