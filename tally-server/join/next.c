/*
 * next.c: the next action of each role (next.h).
 */
#include "tally-server/join/next.h"

#include "common/audit/hall.h"
#include "common/audit/result.h"
#include "common/desk/workflow.h"
#include "common/transport/network/votes.h"
#include "tally-server/join/further/next_step.h"

#include <stdio.h>
#include <sys/stat.h>

struct member_path next_own_file(const struct member *m, unsigned int number, const char *end)
{
	char name[32];

	(void)snprintf(name, sizeof(name), "%s-%u.%s", people_role_name(slot_role(m->slot)), number,
	               end);
	return member_home_file(m, PROGRAM_PERSON, name);
}

/* A kiosk that replaced another has a higher number than its slot. */
unsigned int next_key_number(const struct member *m)
{
	for (unsigned int n = slot_number(m->slot); n <= UINT8_MAX; n += PEOPLE_MACHINES)
		if (file_is_there(next_own_file(m, n, "key").text))
			return n;
	return 0;
}

unsigned int next_machine_number(const struct snapshot *s)
{
	return s->member->slot >= SLOT_HOSTS ? next_key_number(s->member) : 0;
}

struct member_path next_machine_config(const struct snapshot *s)
{
	return next_own_file(s->member, next_machine_number(s), "ini");
}

struct member_path next_machine_receipts(const struct snapshot *s)
{
	return next_own_file(s->member, next_machine_number(s), "receipts");
}

bool next_is_admitted(const struct snapshot *s)
{
	const unsigned int number = s->has_workspace && s->workspace.has_chain ?
	                                next_machine_number(s) :
	                                0;
	struct params_device known;

	return s->member->slot >= SLOT_HOSTS && number > 0 &&
	       election_device(s->workspace.audit.election, number - 1, &known) == ST_OK;
}

static bool awaits_kiosk(const struct snapshot *s)
{
	const struct workspace *d = &s->workspace;

	if (!d->has_chain || d->params->phase < PHASE_ENROL || d->params->phase > PHASE_CLOSED)
		return false;
	if (next_is_admitted(s))
		return !people_is_gateway(&d->me) &&
		       election_is_owing(d->audit.election, next_machine_number(s) - 1);
	return turn_takes_machines(d) && s->held.own[PROGRAM_PERSON].len == 0;
}

bool next_is_registrar(const struct snapshot *s)
{
	return s->member->slot ==
	       (people_has_one_official(&s->workspace.people) ? SLOT_ORGANISER : SLOT_REGISTRAR);
}

bool next_is_over(const struct snapshot *s)
{
	return s->has_workspace && s->workspace.has_chain && s->workspace.due.act >= DUE_NOTHING;
}

static enum next_kind trustee_next(enum task task, const struct workspace *d)
{
	if (task == TASK_NONE)
		return NEXT_NOTHING;
	if (task == TASK_OPEN || task == TASK_CLOSE)
		return task == TASK_OPEN ? NEXT_OPEN : NEXT_CLOSE;
	return d->has_chain && d->due.act >= DUE_END ? NEXT_COUNT : NEXT_DIALOGUE;
}

/* A decision or a statement outdates the published result. */
static bool lacks_result_files(const struct snapshot *s)
{
	const struct member_path path = member_path(s->member, MEMBER_DOCUMENTS "/" RESULT_FOLDER_NAME
	                                                                        "/election.kalpis");
	struct election_day day;
	struct stat copy;

	if (!s->workspace.has_chain || s->workspace.due.act != DUE_NOTHING ||
	    election_successor(s->workspace.audit.election) != NULL)
		return false;
	election_day(s->workspace.audit.election, &day);
	return stat(path.text, &copy) != 0 ||
	       (day.decisions + hall_statements(s->workspace.audit.election) +
	                s->workspace.audit.reports_len > 0 &&
	        (uint64_t)copy.st_size < s->workspace.chain.size);
}

/* If the organiser waits for it, she can approve all machines at once. */
static bool is_machine_being_set_up(const struct situation *s)
{
	for (const struct participant *p = s->of; p < s->of + s->count; p++)
		if (p->person->role == PERSON_MACHINE && p->is_awaited)
			return true;
	return false;
}

struct next next_of(const struct role *r)
{
	const struct snapshot *s = r->now;
	struct next n = { .role = slot_role(r->member.slot), .is_advised = true };
	const struct participant *me;

	if (!role_is_sound(r))
		return n;
	me = role_participant(r, n.role);
	if (n.role == PERSON_TRUSTEE) {
		n.kind = trustee_next(me->task, &s->workspace);
		n.is_advised = me->task != TASK_END || me->is_awaited_for_task;
		n.has_request = me->has_request;
		if (next_step_awaited_draft(&s->workspace) != 0)
			n.kind = NEXT_DIALOGUE;
	} else if (n.role == PERSON_MACHINE) {
		n.kind = awaits_kiosk(s) ? NEXT_DIALOGUE : NEXT_NOTHING;
	} else if (n.role == PERSON_OFFICER &&
	           (me->task != TASK_NONE || me->has_request || lacks_result_files(s))) {
		n.kind = NEXT_DIALOGUE;
		n.is_advised = me->task != TASK_APPROVE_MACHINES || me->has_request ||
		               !is_machine_being_set_up(&r->situation);
	}
	/* In a further vote, an organiser who makes the cards approves the machines with them. */
	if ((n.kind == NEXT_NOTHING || !n.is_advised || votes_number(&r->member) > 1) &&
	    next_is_registrar(s) && role_participant(r, PERSON_REGISTRAR)->task != TASK_NONE)
		n = (struct next){ .kind = NEXT_DIALOGUE, .role = PERSON_REGISTRAR, .is_advised = true };
	return n;
}

const char *next_word(enum next_kind kind)
{
	static const char *const WORD[] = {
		[NEXT_NOTHING] = "",    [NEXT_DIALOGUE] = "go", [NEXT_OPEN] = "open",
		[NEXT_CLOSE] = "close", [NEXT_COUNT] = "count",
	};

	return WORD[kind];
}

bool next_has_tie(const struct election *e)
{
	uint16_t tied[LIMIT_OPTIONS];
	struct result *r;
	bool has_one = false;

	if (result_new(&r, e, false) != ST_OK)
		return true;
	for (uint16_t i = 0; i < r->contests_len; i++)
		has_one |= result_with_status(&r->contests[i], RESULT_TIED, tied) > 0;
	result_free(r);
	return has_one;
}

const char *next_more(const struct role *r)
{
	const struct workspace *d = &r->now->workspace;

	if (!role_is_sound(r) || workflow_is_abandoned(d))
		return NULL;
	if (d->me.role == PERSON_MACHINE)
		return next_is_admitted(r->now) && !people_is_gateway(&d->me) ?
		           WORDS("start this machine, or set up its printer") :
		           NULL;
	if (replacement_has_old_spare(&r->member, d))
		return WORDS("renew your spare key");
	if (d->me.role == PERSON_TRUSTEE)
		return d->has_chain && (d->due.act <= DUE_CONFIRM || d->due.act == DUE_MIX) ?
		           WORDS("go on without a trustee who is missing") :
		           NULL;
	if (!d->has_chain)
		return d->me.role == PERSON_OFFICER ? WORDS("correct the ballot or a name") : NULL;
	if (d->due.act != DUE_NOTHING)
		return WORDS("notices, voting hours, lost cards and other changes");
	if (d->me.role != PERSON_OFFICER)
		return NULL;
	return next_has_tie(d->audit.election) ?
	           WORDS("record the lot that you draw to settle a tie") :
	           WORDS("record that a winner declines, or another decision");
}
