/*
 * situation.c: combines the workflow's turns (turn.c) with the clock and with what is known of each
 * computer (situation.h).
 */
#include "common/desk/situation.h"

#include "common/desk/checks.h"
#include "common/desk/motion.h"
#include "common/ledger/certificate.h"
#include "common/office/decrypt_policy.h"

#include <stdlib.h>
#include <string.h>

/* Nodes refuse a block whose time is more than a minute ahead of their own (consensus.md R3). */
enum { CLOCK_TOLERANCE_S = 60, BATTERY_LOW_PERCENT = 20 };

struct survey {
	struct situation *out;
	const struct workspace *d;
	const struct computers *computers;
	uint64_t now_min;
};

static struct participant *find(const struct survey *v, enum person_role role, unsigned int number)
{
	return &v->out->of[people_find(&v->d->people, role, number) - v->d->people.list];
}

static struct obstacle *add(const struct survey *v, enum obstacle_kind kind,
                            const struct person *who, bool is_blocking)
{
	struct situation *s = v->out;
	struct obstacle *o = &s->obstacle[s->obstacles];

	*o = (struct obstacle){ .kind = kind, .who = who, .is_blocking = is_blocking };
	s->obstacles += s->obstacles + 1 < SITUATION_OBSTACLES; /* the last place is scratch space */
	return o;
}

static bool is_at(const struct workspace *d, enum due_act act)
{
	return d->has_chain && d->due.act == act;
}

/* --- computers ------------------------------------------------------------------------------- */

/* Returns 0 if most clocks agree with this one.  Otherwise returns its largest difference from
 * another, in minutes.  Of two groups of equal size, neither can be called right.  Voting
 * machines have no say, so that they cannot hold up the signing. */
static unsigned int clock_error_min(const struct survey *v, const struct computer *c)
{
	unsigned int known = 0, agreeing = 0;
	int64_t most_s = 0;

	for (const struct participant *p = v->out->of; p < v->out->of + v->out->count; p++) {
		int64_t apart_s;

		if (!p->has_row || !p->computer->has_health || p->person->role == PERSON_MACHINE)
			continue;
		apart_s = llabs(p->computer->clock_ahead_s - c->clock_ahead_s);
		known++;
		agreeing += apart_s <= CLOCK_TOLERANCE_S;
		most_s = apart_s > most_s ? apart_s : most_s;
	}
	return !c->has_health || 2 * agreeing > known ? 0 : (unsigned int)((most_s + 30) / 60);
}

static enum computer_state node_state(const struct computer *c)
{
	if (c->has_lost_node)
		return COMPUTER_NO_NODE;
	switch (c->has_health ? c->node : NODE_HEALTH_UNKNOWN) {
	case NODE_HEALTH_OFF:
		return COMPUTER_NODE_OFF;
	case NODE_HEALTH_WAITING:
		return COMPUTER_NODE_WAITING;
	case NODE_HEALTH_VOTING:
		return COMPUTER_RUNNING;
	case NODE_HEALTH_UNKNOWN:
		break;
	}
	return COMPUTER_NODE_UNKNOWN;
}

/* Returns the newest admitted machine at this location, as a kiosk index, or LIMIT_KIOSKS. */
static unsigned int newest_kiosk(const struct workspace *d, const struct person *location)
{
	struct params_device known;
	unsigned int found = LIMIT_KIOSKS;

	for (unsigned int k = location->number - 1U; k < LIMIT_KIOSKS; k += PEOPLE_MACHINES)
		if (d->has_chain && election_device(d->audit.election, k, &known) == ST_OK)
			found = k;
	return found;
}

static bool has_closed(const struct workspace *d, const struct person *p)
{
	const unsigned int kiosk = p->role == PERSON_MACHINE ? newest_kiosk(d, p) : LIMIT_KIOSKS;

	return kiosk < LIMIT_KIOSKS &&
	       (d->params->phase > PHASE_CLOSED || !election_is_owing(d->audit.election, kiosk));
}

static enum computer_state machine_state(const struct workspace *d, const struct participant *p)
{
	if (newest_kiosk(d, p->person) == LIMIT_KIOSKS)
		return d->has_chain && d->due.act >= DUE_ENROL ? COMPUTER_NOT_APPROVED : COMPUTER_CONNECTED;
	if (p->computer->has_health && !p->computer->is_attended && !people_is_gateway(p->person))
		return COMPUTER_NOT_STARTED;
	return d->params->phase == PHASE_CLOSED ? COMPUTER_NOT_CLOSED : COMPUTER_CONNECTED;
}

static enum computer_state state_of(const struct survey *v, const struct participant *p)
{
	const struct computer *c = p->computer;

	if (has_closed(v->d, p->person))
		return COMPUTER_CLOSED; /* it may be switched off */
	if (!c->has_joined)
		return COMPUTER_NOT_JOINED;
	if (c->contact != CONTACT_ANSWERS)
		return c->contact == CONTACT_SILENT ? COMPUTER_SILENT : COMPUTER_UNKNOWN;
	if (clock_error_min(v, c) > 0)
		return COMPUTER_WRONG_CLOCK;
	if (p->person->role == PERSON_MACHINE)
		return machine_state(v->d, p);
	return p->person->role == PERSON_TRUSTEE && v->d->has_chain ? node_state(c) :
	                                                              COMPUTER_CONNECTED;
}

static bool is_away(const struct participant *p)
{
	return p->state == COMPUTER_NOT_JOINED || p->state == COMPUTER_SILENT;
}

/* A trustee without the secret words may try again, but nobody waits for that. */
static bool is_unavailable(const struct participant *p)
{
	return is_away(p) || p->computer->is_locked;
}

static bool is_isolated(const struct survey *v)
{
	unsigned int silent = 0;

	for (const struct participant *p = v->out->of; p < v->out->of + v->out->count; p++) {
		if (!p->has_row || p->computer->is_here)
			continue;
		if (p->computer->contact == CONTACT_ANSWERS)
			return false;
		silent += p->state == COMPUTER_SILENT;
	}
	return silent > 1; /* of two computers, either may be at fault */
}

/* --- tasks ----------------------------------------------------------------------------------- */

static enum task trustee_task(const struct workspace *d, const struct person *p)
{
	if (d->manifest == NULL)
		return TASK_MAKE_KEY;
	if (!d->has_chain)
		return TASK_SIGN;
	if (turn_awaits_list(d, p))
		return TASK_CEREMONY;
	if (d->due.act <= DUE_CONFIRM)
		return trustee_in(d->due.by, p->number) ? TASK_CEREMONY : TASK_SKIP;
	if (turn_has_remix(d) &&
	    !(checks_trustee(&d->transport, TRUSTEE_KEEPS_MIXING_TURN) && p->number == turn_mixer(d)))
		return TASK_SKIP;
	return d->due.act == DUE_OPEN  ? TASK_OPEN :
	       d->due.act == DUE_CLOSE ? TASK_CLOSE :
	       d->due.act == DUE_END   ? TASK_END :
	                                 TASK_COUNT;
}

/* Whose turn it is, according to the files and the chain alone. */
static enum task turn_of(const struct workspace *d, const struct person *p)
{
	if (!turn_awaits_step(d, p))
		return TASK_NONE;
	switch (p->role) {
	case PERSON_OFFICER:
		if (d->has_chain)
			return d->due.act == DUE_NOTHING ? TASK_PUBLISH : TASK_APPROVE_MACHINES;
		return file_set_find(&d->files, WORKFLOW_FILE_CARD, p->role, 1) == NULL ? TASK_MAKE_KEY :
		                                                                     TASK_SEND_BALLOT;
	case PERSON_REGISTRAR:
		return d->has_chain ? TASK_MAKE_CARDS : TASK_MAKE_KEY;
	case PERSON_TRUSTEE:
		return trustee_task(d, p);
	case PERSON_SERVER:
		return TASK_SUBMIT;
	case PERSON_MACHINE:
		break;
	}
	return TASK_MAKE_KEY;
}

/* The ballot has the trustees' addresses, so it is made and signed only once they work. */
static bool is_ready_to_sign(const struct survey *v)
{
	const unsigned int trustees = v->d->people.trustees;
	const trustee_set all = (trustee_set)((1U << trustees) - 1U);

	for (unsigned int i = 1; i <= trustees; i++) {
		const struct participant *p = find(v, PERSON_TRUSTEE, i);
		const struct computer *c = p->computer;

		if (((c->reached | trustee_bit(i)) & all) != all || p->state == COMPUTER_WRONG_CLOCK ||
		    (v->d->manifest != NULL && (c->lacks_ballot || c->has_moved)))
			return false;
	}
	return true;
}

static unsigned int count_lost_nodes(const struct survey *v)
{
	unsigned int count = 0;

	for (unsigned int i = 1; i <= v->d->people.trustees; i++)
		count += find(v, PERSON_TRUSTEE, i)->computer->has_lost_node;
	return count;
}

static trustee_set replaced_trustees(const struct survey *v)
{
	trustee_set set = 0;

	for (unsigned int i = 1; i <= v->d->people.trustees; i++) {
		const struct computer *c = find(v, PERSON_TRUSTEE, i)->computer;

		set |= c->is_replacement || c->has_lost_log ? trustee_bit(i) : 0;
	}
	return set;
}

/* Whoever ends the voting has to mix, so a spare key that needs cosignatures may close or end it
 * only if enough nodes are left.  Returns ST_ONCE or ST_EARLY, as decrypt_policy_check does. */
static enum status check_policy(const struct survey *v, const struct participant *p)
{
	const struct workspace *d = v->d;
	const struct decrypt_view view = {
		.election = d->audit.election,
		.cosigners = audit_cosigners(&d->audit, COSIGNED_END),
		.is_spare_key = p->computer->is_replacement,
		.minutes = v->now_min,
		.replaced_cosigners = trustee_count(replaced_trustees(v) &
		                                    d->audit.cosigned[COSIGNED_END - 1]),
		.has_declared = !p->computer->needs_cosignatures, /* or will, when asked */
	};

	if (p->person->role != PERSON_TRUSTEE || !d->has_chain || d->due.act < DUE_CLOSE)
		return ST_OK;
	if (d->due.act == DUE_MIX || d->due.act == DUE_SHARE)
		return decrypt_policy_check(&view);
	return !view.has_declared && decrypt_policy_cosigners(view.election) + count_lost_nodes(v) >
	                                 d->people.trustees ?
	           ST_ONCE :
	           ST_OK;
}

/* Is this step held up only by work that the computers do by themselves, or by an obstacle that is
 * reported elsewhere? */
static bool is_premature(const struct survey *v, const struct participant *p)
{
	const struct workspace *d = v->d;

	if (p->task == TASK_MAKE_KEY && p->person->role == PERSON_TRUSTEE)
		return file_set_find(&d->files, WORKFLOW_FILE_SERVER, PERSON_SERVER, p->person->number) ==
		       NULL;
	if (p->task == TASK_SEND_BALLOT || p->task == TASK_SIGN)
		return !is_ready_to_sign(v);
	return p->task == TASK_COUNT && d->due.act == DUE_MIX &&
	       (turn_count(d, TX_MIX) > 0 || p->computer->has_sent_mix);
}

static bool has_open_machine(const struct workspace *d)
{
	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++)
		if (election_is_owing(d->audit.election, k))
			return true;
	return false;
}

/* Trustees can close the polls at any time, and end the voting without a machine.  But the election
 * does not wait for them to do so. */
static bool is_wanted(const struct survey *v, enum task task)
{
	const struct workspace *d = v->d;

	if (task == TASK_CLOSE)
		return turn_count(d, TX_CLOSE) > 0 ||
		       (d->due.not_before != 0 && d->due.not_before <= v->now_min);
	return task != TASK_NONE && (task != TASK_END || !has_open_machine(d));
}

static void settle_task(const struct survey *v, struct participant *p)
{
	const enum status policy = p->task == TASK_NONE ? ST_OK : check_policy(v, p);

	if (p->task == TASK_SUBMIT || is_premature(v, p)) {
		v->out->is_working |= p->task != TASK_SUBMIT || !v->d->has_chain || !v->d->due.is_automatic;
		p->task = TASK_NONE;
	}
	if (policy == ST_ONCE && p->task != TASK_NONE)
		(void)add(v, OBSTACLE_SPARE_KEY, p->person, false);
	if (policy != ST_OK || p->task == TASK_PUBLISH)
		p->task = TASK_NONE;
	v->out->is_working |= p->has_request && p->person->role == PERSON_SERVER;
	p->has_request &= p->person->role != PERSON_SERVER;
	p->is_awaited_for_task = !is_unavailable(p) && is_wanted(v, p->task);
	p->is_awaited = p->is_awaited_for_task || (!is_unavailable(p) && p->has_request);
}

/* --- obstacles ------------------------------------------------------------------------------- */

/* Can nothing replace this person's next step? */
static bool is_indispensable(const struct survey *v, const struct participant *p)
{
	const struct workspace *d = v->d;
	const enum task turn = turn_of(d, p->person);

	if (p->person->role == PERSON_MACHINE)
		return is_at(d, DUE_ENROL) && d->due.lacks_machine && turn != TASK_NONE;
	if (p->person->role == PERSON_OFFICER && people_has_one_official(&d->people) &&
	    find(v, PERSON_REGISTRAR, 1)->task != TASK_NONE)
		return true;
	if (p->person->role == PERSON_TRUSTEE)
		return !d->has_chain || (d->due.act <= DUE_CONFIRM && turn != TASK_NONE);
	return turn != TASK_NONE && (!d->has_chain || d->due.act <= DUE_ENROL);
}

/* After a restart, a node is started only once its computer reaches enough others. */
static bool has_enough_computers(const struct survey *v)
{
	const unsigned int nodes = v->d->people.trustees;
	unsigned int present = 0;

	for (unsigned int i = 1; i <= nodes; i++)
		present += !is_away(find(v, PERSON_TRUSTEE, i));
	return present >= committee_quorum(nodes) || !situation_can_replace_node(v->d);
}

static void check_computer(const struct survey *v, const struct participant *p)
{
	const struct computer *c = p->computer;
	const bool is_needed = is_indispensable(v, p);
	const bool is_trustee = p->person->role == PERSON_TRUSTEE;

	if (p->state == COMPUTER_CLOSED)
		return;
	if (p->state == COMPUTER_NOT_JOINED && (!v->d->has_chain || v->d->due.act < DUE_END))
		(void)add(v, OBSTACLE_NOT_JOINED, p->person, is_needed);
	if (p->state == COMPUTER_SILENT && !is_isolated(v)) {
		struct obstacle *o = add(v, OBSTACLE_SILENT, p->person, is_needed);

		o->time = c->silent_since_min;
		o->number = c->has_stopped;
	}
	if (p->state == COMPUTER_NODE_OFF && v->d->chain.height > 0 && has_enough_computers(v))
		(void)add(v, OBSTACLE_NODE_OFF, p->person, false);
	if (c->is_locked)
		(void)add(v, OBSTACLE_SECRET_WORDS, p->person, false);
	if (c->has_old_spare)
		(void)add(v, OBSTACLE_OLD_SPARE, p->person, false);
	if (p->state == COMPUTER_WRONG_CLOCK)
		add(v, OBSTACLE_CLOCK, p->person, is_trustee && !v->d->has_chain)->number =
			clock_error_min(v, c);
	if (is_away(p) || !c->has_health)
		return;
	if (p->is_awaited && !c->is_attended && !c->is_here && p->person->role != PERSON_MACHINE)
		(void)add(v, OBSTACLE_UNATTENDED, p->person, false);
	if (c->is_on_battery && c->battery_percent <= BATTERY_LOW_PERCENT)
		add(v, OBSTACLE_BATTERY, p->person, false)->number = c->battery_percent;
	if (c->is_disk_low)
		(void)add(v, OBSTACLE_DISK, p->person, false);
	if (c->is_drive_slow)
		(void)add(v, OBSTACLE_SLOW_DRIVE, p->person, false);
}

/* Such a computer is switched off or disconnected, so no firewall is to blame. */
static bool is_silent_for_all(const struct survey *v, unsigned int trustee)
{
	for (const struct participant *p = v->out->of; p < v->out->of + v->out->count; p++)
		if (p->has_row && p->person->role != PERSON_MACHINE && !is_away(p) &&
		    trustee_in(p->computer->reached, trustee))
			return false;
	return find(v, PERSON_TRUSTEE, trustee)->state == COMPUTER_SILENT;
}

/* Before the signing.  Of the computers that cannot be reached, each row's first is named. */
static void check_connections(const struct survey *v, const struct participant *p)
{
	const bool is_trustee = p->person->role == PERSON_TRUSTEE;

	if (is_trustee && v->d->manifest != NULL && p->computer->has_other_ballot)
		(void)add(v, OBSTACLE_OTHER_BALLOT, p->person, true);
	for (unsigned int i = 1; i <= v->d->people.trustees; i++)
		if (trustee_in(p->computer->unreached, i) && p->person->role != PERSON_REGISTRAR &&
		    find(v, PERSON_TRUSTEE, i) != p && !is_silent_for_all(v, i)) {
			add(v, OBSTACLE_UNREACHABLE, p->person, is_trustee)->other =
				find(v, PERSON_TRUSTEE, i)->person;
			return;
		}
}

static void check_nodes(const struct survey *v)
{
	const unsigned int nodes = v->d->people.trustees, quorum = committee_quorum(nodes);
	unsigned int running = 0, unknown = 0;

	for (unsigned int i = 1; i <= nodes; i++) {
		const struct participant *p = find(v, PERSON_TRUSTEE, i);
		const enum computer_state state = p->computer->has_lost_node ? COMPUTER_NO_NODE : p->state;

		/* A node with a wrong clock may vote for some blocks, and refuse others. */
		running += state == COMPUTER_RUNNING;
		unknown += state == COMPUTER_UNKNOWN || state == COMPUTER_NODE_UNKNOWN ||
		           (state == COMPUTER_WRONG_CLOCK && p->computer->node != NODE_HEALTH_OFF &&
		            p->computer->node != NODE_HEALTH_WAITING) ||
		           (state == COMPUTER_NODE_OFF && v->d->chain.height == 0) ||
		           (state == COMPUTER_NODE_WAITING && v->d->chain.height == 0);
	}
	if (count_lost_nodes(v) > nodes - quorum)
		(void)add(v, OBSTACLE_NODES_LOST, NULL, true);
	else if (running + unknown < quorum && !is_isolated(v))
		add(v, OBSTACLE_NO_QUORUM, NULL, true)->number = quorum;
	else if (running >= quorum && (unknown == 0 || running > quorum))
		v->out->spare_nodes = (int)(running - quorum);
}

/* For the steps that any t trustees can take, and for the mix, which has a fixed order. */
static void check_trustees(const struct survey *v)
{
	const struct workspace *d = v->d;
	const bool is_ceremony = d->due.act <= DUE_CONFIRM;
	unsigned int able = 0, needed = v->out->trustees_needed;
	bool is_early = false;

	/* These obstacles come first, and have the same cause. */
	for (size_t i = 0; i < v->out->obstacles; i++)
		if (v->out->obstacle[i].kind <= OBSTACLE_NO_QUORUM)
			return;
	for (unsigned int i = 1; i <= d->people.trustees; i++) {
		const struct participant *p = find(v, PERSON_TRUSTEE, i);
		const bool is_next = is_ceremony ? p->task == TASK_CEREMONY :
		                                   turn_mixer(d) == i && !turn_has_remix(d);

		able += p->task != TASK_NONE && !is_unavailable(p);
		is_early |= check_policy(v, p) == ST_EARLY;
		if (is_next && (is_unavailable(p) || check_policy(v, p) == ST_ONCE))
			add(v, OBSTACLE_MISSING_TRUSTEE, p->person, true)->time =
				is_ceremony && d->due.not_before > v->now_min ? d->due.not_before : 0;
	}
	if (is_early)
		add(v, OBSTACLE_TIME, NULL, true)->time = election_finish_time(d->audit.election);
	else if (turn_has_remix(d) && able == 0 && !v->out->is_working)
		add(v, OBSTACLE_TOO_FEW_TRUSTEES, NULL, true)->number = 1;
	else if (d->due.act != DUE_MIX && able < needed)
		add(v, OBSTACLE_TOO_FEW_TRUSTEES, NULL, true)->number = needed;
}

/* These follow from the chain and the clock, so the USB drive has them too. */
static void check_chain(const struct survey *v)
{
	const struct workspace *d = v->d;
	const bool is_early = d->due.not_before > v->now_min;
	const bool is_late = motion_waits(d, TX_KIOSK_CLOSING);
	bool has_open = false;

	if (is_late)
		(void)add(v, OBSTACLE_LATE_VOTES, NULL, true);
	for (unsigned int k = 0; d->due.act == DUE_END && k < LIMIT_KIOSKS; k++) {
		const struct person *location = people_machine(&d->people, k + 1);

		if (location == NULL || !election_is_owing(d->audit.election, k))
			continue;
		has_open = true;
		if (file_set_find(&d->files, WORKFLOW_FILE_PROPOSAL, PERSON_MACHINE, k + 1) == NULL ||
		    !is_late) {
			struct obstacle *o = add(v, OBSTACLE_MACHINE_OPEN, location,
			                         is_early || v->out->trustees_needed > 0);

			o->time = is_early ? d->due.not_before : 0;
			o->number = newest_kiosk(d, location) != k;
		}
	}
	if (is_early && !has_open && due_step(d->due.act) != TX_GENESIS &&
	    v->out->trustees_needed == 0) {
		add(v, OBSTACLE_TIME, NULL, d->due.act != DUE_CLOSE)->time = d->due.not_before;
		v->out->is_working = turn_has_pending_tx(d);
	}
	v->out->is_working |= d->due.is_automatic && !is_early;
}

static int by_gravity(const void *one, const void *other)
{
	const struct obstacle *a = one, *b = other;

	if (a->is_blocking != b->is_blocking)
		return a->is_blocking ? -1 : 1;
	if (a->kind != b->kind)
		return a->kind < b->kind ? -1 : 1;
	return a->who == b->who ? 0 : a->who == NULL || (b->who != NULL && a->who < b->who) ? -1 : 1;
}

/* --- all of it ------------------------------------------------------------------------------- */

static bool has_row(const struct survey *v, const struct person *p)
{
	if (p->role == PERSON_OFFICER)
		return v->computers->officer_trustee == 0;
	return p->role != PERSON_SERVER &&
	       (p->role != PERSON_REGISTRAR || !people_has_one_official(&v->d->people));
}

static void survey_network(const struct survey *v)
{
	struct situation *s = v->out;
	struct participant *const end = s->of + s->count;
	bool has_request = false;

	for (struct participant *p = s->of; p < end; p++) {
		p->computer = &v->computers->of[p - s->of];
		p->has_row = has_row(v, p->person);
	}
	for (struct participant *p = s->of; p < end; p++)
		p->state = p->person->role == PERSON_SERVER ? COMPUTER_UNKNOWN : state_of(v, p);
	for (struct participant *p = s->of; p < end; p++) {
		has_request |= p->has_request;
		settle_task(v, p);
	}
	if (s->is_over && !has_request && !motion_waits(v->d, TX_STATEMENT) &&
	    !motion_waits(v->d, TX_REPORT))
		return; /* people may have switched their computers off */
	if (is_isolated(v))
		(void)add(v, OBSTACLE_ISOLATED, NULL, true);
	for (const struct participant *p = s->of; p < end; p++) {
		if (p->has_row)
			check_computer(v, p);
		if (p->has_row && !v->d->has_chain && !is_isolated(v))
			check_connections(v, p);
	}
	if (v->d->has_chain) {
		check_nodes(v);
		check_trustees(v);
	}
}

void situation_of(struct situation *out, const struct workspace *d,
                  const struct computers *computers, uint64_t now_min)
{
	const struct survey v = { out, d, computers, now_min };

	memset(out, 0, sizeof(*out));
	out->is_over = d->has_chain && d->due.act >= DUE_NOTHING;
	out->count = d->people.count;
	out->trustees_needed = turn_trustees_needed(d);
	out->spare_nodes = SPARE_NODES_UNKNOWN;
	for (size_t i = 0; i < out->count; i++) {
		struct participant *p = &out->of[i];
		struct proposal request;

		p->person = &d->people.list[i];
		p->task = turn_of(d, p->person);
		p->has_request = motion_for(&request, d, p->person);
		p->is_awaited_for_task = p->task != TASK_NONE;
		p->is_awaited = p->is_awaited_for_task || p->has_request;
	}
	if (computers == NULL)
		out->next_holder = turn_next(d);
	else
		survey_network(&v);
	if (d->has_chain)
		check_chain(&v);
	qsort(out->obstacle, out->obstacles, sizeof(out->obstacle[0]), by_gravity);
}

bool situation_can_replace_node(const struct workspace *d)
{
	return committee_quorum(d->people.trustees) < d->people.trustees;
}

const struct participant *situation_find(const struct situation *s, const struct person *p)
{
	return &s->of[p - s->of[0].person];
}
