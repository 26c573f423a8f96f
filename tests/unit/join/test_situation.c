/*
 * test_situation.c: a property test of situation_of.  It walks through elections in a random order
 * of steps, and draws the state of every computer many times at each point.  The trustees' real
 * steps judge who can act.
 */
#include "common/desk/situation.h"
#include "tally-server/trustee/trustee.h"
#include "tests/unit/lib/acts.h"
#include "tests/unit/lib/guided_election.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>

enum { DRAWS = 150, QUORUM = 3, STEPS_MAX = 100 };
enum key { FIRST_KEY, SPARE_KEY, DECLARED_SPARE_KEY, KEYS };

struct trustee_options opt;

static struct prng r;
static struct guided_election *g;
static struct computers computers;
static struct situation now;
static bool can_act[GUIDED_TRUSTEES + 1][KEYS];
static unsigned int states, awaited, stopped;

static bool one_in(size_t n)
{
	return prng_below(&r, n) == 0;
}

static const struct participant *trustee(unsigned int number)
{
	return situation_find(&now, people_find(&g->workspace.people, PERSON_TRUSTEE, number));
}

static bool is_present(const struct computer *c)
{
	return c->has_joined && c->contact != CONTACT_SILENT;
}

/* Runs the step, lets the chain judge its first transaction, and takes its files away again. */
static bool try_step(unsigned int number, enum key key)
{
	struct file_set *files = &g->workspace.files;
	const size_t before = files->count;
	const bool is_blocked = turn_count(&g->workspace, TX_MIX) > 0;
	bool works;

	(void)guided_user(g, number, key != FIRST_KEY);
	g->ring.conditions.has_declared = key == DECLARED_SPARE_KEY;
	works = guided_step(g) == ST_OK && files->count > before;
	if (works && files->items[before].is.kind == WORKFLOW_FILE_TX && !is_blocked) {
		const struct workflow_file *made = &files->items[before].is;
		const struct town_tx tx = { (uint8_t *)(uintptr_t)made->bytes, made->len };

		works = town_try(&g->town, &tx) == ST_OK;
	}
	while (files->count > before)
		free(files->items[--files->count].bytes);
	return works;
}

static void set_healthy(void)
{
	for (size_t i = 0; i < g->workspace.people.count; i++)
		computers.of[i] = (struct computer){
			.has_joined = true,
			.is_here = i == 0,
			.contact = CONTACT_ANSWERS,
			.has_health = true,
			.node = NODE_HEALTH_VOTING,
			.is_attended = true,
		};
}

/* The organiser is looking.  A spare key exists only once the election key does. */
static void draw_computers(void)
{
	set_healthy();
	for (struct computer *c = computers.of + 1; c < computers.of + g->workspace.people.count; c++) {
		c->contact = one_in(6) ? CONTACT_SILENT : one_in(12) ? CONTACT_UNKNOWN : CONTACT_ANSWERS;
		c->has_health = c->contact == CONTACT_ANSWERS && !one_in(10);
		c->is_replacement = g->workspace.due.act > DUE_CONFIRM && one_in(6);
		c->has_lost_node = c->is_replacement && one_in(2);
		c->needs_cosignatures = c->is_replacement && one_in(2);
		c->is_locked = one_in(12);
		c->node = one_in(4) ? (enum node_health)prng_below(&r, 4) : NODE_HEALTH_VOTING;
		c->is_attended = !one_in(6);
		c->clock_ahead_s = one_in(12) ? 3600 : 0;
	}
}

static enum key key_of(const struct computer *c)
{
	return !c->is_replacement ? FIRST_KEY : c->needs_cosignatures ? SPARE_KEY : DECLARED_SPARE_KEY;
}

/* Two replaced nodes of four are too many for the cosignatures to rule out a fork. */
static bool may_act(unsigned int number)
{
	const enum key key = key_of(trustee(number)->computer);
	const enum due_act act = g->workspace.due.act;
	unsigned int replaced = 0;

	for (unsigned int i = 1; i <= GUIDED_TRUSTEES; i++)
		replaced += trustee(i)->computer->is_replacement;
	return can_act[number][key] &&
	       !(key == SPARE_KEY && replaced > 1 && (act == DUE_MIX || act == DUE_SHARE));
}

static void check_draw(void)
{
	const struct workspace *d = &g->workspace;
	unsigned int may_vote = 0, surely_votes = 0, able = 0;
	bool is_anybody_called = false;

	situation_of(&now, d, &computers, g->town.minutes);
	for (unsigned int i = 1; i <= GUIDED_TRUSTEES; i++) {
		const struct participant *p = trustee(i);
		const struct computer *c = p->computer;
		const bool has_node = is_present(c) && !c->has_lost_node;
		const bool votes = has_node && c->has_health && c->node == NODE_HEALTH_VOTING;
		const bool acts = is_present(c) && !c->is_locked && may_act(i);

		assert_true(p->state != COMPUTER_RUNNING || votes);
		assert_true(!p->is_awaited || acts);
		assert_true(p->task == TASK_NONE || may_act(i));
		may_vote += has_node && (votes || !c->has_health || c->node == NODE_HEALTH_UNKNOWN);
		surely_votes += votes;
		able += acts;
		awaited += p->is_awaited;
	}
	states++;
	assert_true(now.spare_nodes <= (int)surely_votes - QUORUM ||
	            now.spare_nodes == SPARE_NODES_UNKNOWN);
	if (now.is_over)
		return;
	for (const struct participant *p = now.of; p < now.of + now.count; p++)
		is_anybody_called |= p->is_awaited || p->task == TASK_CLOSE;
	assert_true(is_anybody_called || now.is_working || now.obstacles > 0);
	if ((may_vote < QUORUM && d->chain.height > 0) ||
	    (d->due.act != DUE_MIX && able < turn_trustees_needed(d)) ||
	    (able == 0 && !turn_has_pending_tx(d) &&
	     (d->due.act <= DUE_CONFIRM || d->due.act == DUE_MIX))) {
		stopped++;
		if (now.obstacles == 0 || !now.obstacle[0].is_blocking)
			fail_msg("no obstacle at step %u, where %u trustees can act and %u nodes may vote",
			         d->due.act, able, may_vote);
	}
}

/* Returns false if no trustee has anything to do. */
static bool let_one_act(void)
{
	const size_t first = prng_below(&r, GUIDED_TRUSTEES);

	set_healthy();
	situation_of(&now, &g->workspace, &computers, g->town.minutes);
	for (unsigned int i = 0; i < GUIDED_TRUSTEES; i++) {
		const unsigned int number = (unsigned int)((first + i) % GUIDED_TRUSTEES) + 1;

		if (trustee(number)->task != TASK_NONE) {
			(void)guided_user(g, number, false);
			assert_int_equal(guided_step(g), ST_OK);
			return true;
		}
	}
	return false;
}

static void check_this_point(void)
{
	const bool has_step = g->workspace.due.act != DUE_ENROL && g->workspace.due.act < DUE_RESULT;

	for (unsigned int i = 1; i <= GUIDED_TRUSTEES; i++) {
		const bool is_tried = has_step || turn_awaits_list(&g->workspace, trustee(i)->person);

		for (enum key key = FIRST_KEY; key < KEYS; key++)
			can_act[i][key] = is_tried &&
			                  (key == FIRST_KEY || g->workspace.due.act > DUE_CONFIRM) &&
			                  try_step(i, key);
	}
	for (unsigned int i = 0; i < DRAWS; i++) {
		draw_computers();
		check_draw();
	}
}

/* The kiosk reports late, or the trustees wait until they may go on without it. */
static bool let_time_pass(void)
{
	if (g->workspace.due.not_before <= g->town.minutes)
		return false;
	g->town.minutes = g->workspace.due.not_before;
	if (one_in(2)) {
		town_block_one(&g->town, acts_closing(&g->town, NULL, 0));
		guided_refresh(g);
	}
	return true;
}

static void walk(bool is_ranked, unsigned int cosigners)
{
	g = guided_new(is_ranked, cosigners);
	set_healthy();
	situation_of(&now, &g->workspace, &computers, g->town.minutes);
	for (unsigned int i = 0; i < STEPS_MAX && g->workspace.due.act != DUE_NOTHING; i++) {
		const bool is_voting = g->workspace.due.act == DUE_CLOSE && g->town.setup == NULL;

		check_this_point();
		if (!((is_voting || one_in(3)) && guided_advance(g)) && !let_one_act() &&
		    !guided_advance(g) && !let_time_pass())
			fail_msg("nobody can go on at step %u", g->workspace.due.act);
	}
	assert_int_equal(g->workspace.due.act, DUE_NOTHING);
	check_this_point();
	guided_free(g);
}

static void whoever_is_awaited_can_act_and_a_stop_has_an_obstacle(void **state)
{
	prng_seed(&r, "situation");
	walk(true, 4);
	walk(false, 3); /* too few nodes cosign for a spare key to decrypt */
	print_message("%u states: %u trustees awaited, %u stopped\n", states, awaited, stopped);
	assert_true(states > 5000 && awaited > 1000 && stopped > 1000);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(whoever_is_awaited_can_act_and_a_stop_has_an_obstacle),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
