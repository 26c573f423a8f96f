/*
 * next.c: the next action of each role (next.h).
 */
#include "tally-server/join/next.h"

#include "common/desk/motion.h"
#include "common/office/decrypt_policy.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

enum reach_result next_reach(const struct snapshot *s, unsigned int from, unsigned int to)
{
	const struct reach *r = &s->bundle[from].reach[to];

	return s->bundle[to].version != 0 && r->tag == bundle_tag(&s->bundle[to].address) ? r->result :
	       REACH_UNKNOWN;
}

/* Do all trustees reach each other, at the addresses that their servers will have? */
static bool is_connected(const struct snapshot *s)
{
	const struct desk *d = &s->desk;

	for (unsigned int to = 1; to <= d->people.trustees; to++) {
		if (d->manifest != NULL &&
		    (to > d->manifest->trustees_len ||
		     !roster_is_same_address(&d->manifest->trustees[to - 1].address,
		                             &s->bundle[to].address)))
			return false;
		for (unsigned int from = 1; from <= d->people.trustees; from++)
			if (from != to && next_reach(s, from, to) != REACH_YES)
				return false;
	}
	return true;
}

bool next_has_other_ballot(const struct snapshot *s, unsigned int trustee)
{
	return trustee != s->member->slot &&
	       memcmp(s->bundle[trustee].ballot, s->ballot, sizeof(s->ballot)) != 0;
}

static bool may_sign(const struct snapshot *s)
{
	for (unsigned int i = 1; i <= s->desk.people.trustees; i++)
		if (next_has_other_ballot(s, i))
			return false;
	return is_connected(s);
}

static enum next_kind trustee_next(const struct snapshot *s)
{
	const struct desk *d = &s->desk;

	if (!desk_awaits_step(d, &d->me))
		return NEXT_NOTHING;
	if (d->manifest == NULL)
		return stick_find(&d->stick, USB_FILE_SERVER, DESK_SERVER, d->me.number) != NULL ?
		       NEXT_DIALOGUE : NEXT_NOTHING;
	if (!d->has_chain)
		return may_sign(s) ? NEXT_DIALOGUE : NEXT_NOTHING;
	if (d->due.act <= DUE_CONFIRM || desk_awaits_list(d, &d->me))
		return NEXT_DIALOGUE;
	/* Whoever ends the voting has to mix, which a spare key may do only if enough nodes cosign. */
	if (s->member->is_replacement && d->due.act >= DUE_CLOSE &&
	    decrypt_policy_cosigners(d->audit.election) >= d->people.trustees)
		return NEXT_NOTHING;
	return d->due.act == DUE_OPEN ? NEXT_OPEN : d->due.act == DUE_CLOSE ? NEXT_CLOSE : NEXT_COUNT;
}

static bool awaits_officer(const struct snapshot *s)
{
	const struct desk *d = &s->desk;
	const struct member_path root = drive_root(s->member, DRIVE_PERSON);
	char path[LIMIT_PATH_BYTES];
	struct election_day day = { .decisions = 0 };
	struct stat copy;

	if (d->manifest == NULL && stick_find(&d->stick, USB_FILE_CARD, DESK_OFFICER, 1) != NULL &&
	    !is_connected(s))
		return false;
	if (d->has_chain)
		election_day(d->audit.election, &day);
	if (d->has_chain && d->due.act == DUE_NOTHING)   /* the workflow awaits the officer for ever */
		return file_join(path, sizeof(path), root.text,
		                 DESK_FOLDER "/" STICK_RESULT_FOLDER "/election.kalpis") == ST_OK &&
		       (stat(path, &copy) != 0 ||   /* a decision outdates the published result */
		        (day.decisions > 0 && (uint64_t)copy.st_size < d->chain.size));
	return desk_awaits(d, &d->me);
}

static struct member_path machine_file(const struct snapshot *s, unsigned int n, const char *end)
{
	char name[32];

	(void)snprintf(name, sizeof(name), "%s-%u.%s", people_role_name(DESK_MACHINE), n, end);
	return drive_home_file(s->member, DRIVE_PERSON, name);
}

unsigned int next_machine_number(const struct snapshot *s)
{
	for (unsigned int n = s->desk.me.number; n <= UINT8_MAX; n += PEOPLE_MACHINES)
		if (file_is_there(machine_file(s, n, "key").text))
			return n;
	return 0;
}

struct member_path next_machine_config(const struct snapshot *s)
{
	return machine_file(s, next_machine_number(s), "ini");
}

bool next_is_admitted(const struct snapshot *s)
{
	const unsigned int number = s->has_desk && s->desk.has_chain ? next_machine_number(s) : 0;
	struct params_device known;

	return s->member->slot >= SLOT_HOSTS && number > 0 &&
	       election_device(s->desk.audit.election, number - 1, &known) == ST_OK;
}

static bool awaits_kiosk(const struct snapshot *s)
{
	const struct desk *d = &s->desk;

	if (!d->has_chain || d->params->phase < PHASE_ENROL || d->params->phase > PHASE_CLOSED)
		return false;
	if (next_is_admitted(s))
		return !people_is_gateway(&d->me) &&
		       election_is_owing(d->audit.election, next_machine_number(s) - 1);
	return desk_takes_machines(d) && s->own[DRIVE_PERSON].len == 0;
}

bool next_is_registrar(const struct snapshot *s)
{
	return s->member->slot == (people_has_one_official(&s->desk.people) ? SLOT_ORGANISER :
	                                                                      SLOT_REGISTRAR);
}

bool next_is_over(const struct snapshot *s)
{
	return s->has_desk && s->desk.has_chain && s->desk.due.act >= DUE_NOTHING;
}

struct next next_of(const struct snapshot *s)
{
	const struct desk *d = &s->desk;
	struct next n = { .role = slot_role(s->member->slot) };
	struct proposal request;

	if (!s->has_desk || s->lacks_my_key)
		return n;
	if (n.role == DESK_TRUSTEE) {
		n.kind = trustee_next(s);
		n.has_request = motion_for(&request, d, &d->me);
	} else if (n.role == DESK_MACHINE) {
		n.kind = awaits_kiosk(s) ? NEXT_DIALOGUE : NEXT_NOTHING;
	} else if (n.role == DESK_OFFICER && awaits_officer(s)) {
		n.kind = NEXT_DIALOGUE;
	} else if (next_is_registrar(s) && desk_awaits(d, people_find(&d->people, DESK_REGISTRAR, 1))) {
		n = (struct next){ .kind = NEXT_DIALOGUE, .role = DESK_REGISTRAR };
	}
	return n;
}
