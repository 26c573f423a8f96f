/*
 * roles.c: loads each role, and collects what it knows of every computer for situation.h.
 */
#include "tally-server/join/roles.h"

#include "common/base/clock.h"
#include "crypto/mem.h"
#include "tally-server/join/invite.h"

#include <string.h>

enum status roles_load(struct role *r, const char *scratch, struct fault *fault)
{
	r->trouble = (struct fault){ .st = ST_OK };
	snapshot_free(r->now);
	if ((r->now = snapshot_load(&r->member)) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if (snapshot_open(r->now, scratch, false, &r->trouble) != ST_OK)
		r->now->has_workspace = false;
	memset(&r->replacements, 0, sizeof(r->replacements));
	if (r->now->has_workspace && r->now->workspace.has_chain)
		replacements_read(&r->replacements, &r->now->held, r->now->workspace.manifest);
	if (r->replacements.is_retired) {
		(void)replacement_refuse(&r->trouble);
		r->now->has_workspace = false;
	}
	return ST_OK;
}

void roles_free(struct roles *all)
{
	for (size_t i = 0; i < ROLES_MAX; i++) {
		snapshot_free(all->role[i].now);
		all->role[i].now = NULL;
	}
}

/* --- what is known of each computer ---------------------------------------------------------- */

/* The transport withholds these steps from the workspace (member_files.c). */
static bool has_mix_step(const struct bundle *b)
{
	struct bundle_file file;
	struct reader r;
	struct tx tx;

	reader_init(&r, b->files, b->files_len);
	while (bundle_next_file(&r, &file) == ST_OK)
		if (workspace_is_mix_step(&file.is, &tx))
			return true;
	return false;
}

/* From the connection tests and the ballot that the member's bundle reports. */
static void read_bundle(struct computer *c, const struct snapshot *s, unsigned int slot)
{
	const struct manifest *m = s->workspace.manifest;
	const struct bundle *b = &s->held.bundle[slot];

	for (unsigned int to = 1; to <= s->workspace.people.trustees; to++) {
		const struct bundle *target = &s->held.bundle[to];

		if (target->version == 0 || b->reach[to].tag != bundle_tag(&target->address))
			continue;
		c->reached |= b->reach[to].result == REACH_YES ? trustee_bit(to) : 0;
		c->unreached |= b->reach[to].result == REACH_NO ? trustee_bit(to) : 0;
	}
	if (!slot_is_trustee(slot))
		return;
	c->lacks_ballot = slot != s->member->slot && !mem_is_equal(b->ballot, s->ballot, 32);
	c->has_other_ballot = c->lacks_ballot && !mem_is_zero(b->ballot, 32);
	c->has_sent_mix = s->workspace.due.act == DUE_MIX && slot != s->member->slot && has_mix_step(b);
	c->has_moved = m != NULL &&
	               (slot > m->trustees_len ||
	                !roster_is_same_address(&m->trustees[slot - 1].address, &b->address));
}

/* A replacement without a notice may run release 0.8.0, which has no declaration. */
static void read_key(struct computer *c, const struct role *r, unsigned int trustee)
{
	const struct replacements *known = &r->replacements;
	const bool is_own = trustee == r->member.slot;

	c->has_lost_node = is_own ? r->member.is_replacement : snapshot_has_lost_node(r->now, trustee);
	c->is_replacement = c->has_lost_node || replacements_have(known, trustee);
	c->needs_cosignatures = c->is_replacement &&
	                        (!replacements_have(known, trustee) ||
	                         (known->key_flags[trustee] & KEY_MAY_HAVE_COUNTED) != 0);
	c->has_lost_log = trustee_in(known->lost_logs, trustee);
	c->is_locked = (known->key_flags[trustee] & KEY_IS_LOCKED) != 0;
	c->has_stopped = (known->key_flags[trustee] & KEY_HAS_STOPPED) != 0;
	c->has_old_spare = is_own && replacement_has_old_spare(&r->member, &r->now->workspace);
}

/* The exchange process is not trusted, so each number is checked. */
static void read_contact(struct computer *c, const struct member_contact *from)
{
	const int64_t most_s = (int64_t)HEALTH_TIME_MAX;
	const struct health_flags *h = &from->health;

	c->contact = from->contact <= CONTACT_SILENT ? (enum contact)from->contact : CONTACT_UNKNOWN;
	c->silent_since_min = from->silent_since_min < HEALTH_TIME_MAX / 60 ? from->silent_since_min :
	                                                                      0;
	c->has_health = from->has_health != 0 && health_is_valid(h) && from->clock_ahead_s > -most_s &&
	                from->clock_ahead_s < most_s;
	if (!c->has_health)
		return;
	c->node = (enum node_health)h->node;
	c->is_attended = h->is_attended != 0;
	c->is_disk_low = h->is_disk_low != 0;
	c->is_drive_slow = from->is_drive_slow != 0;
	c->is_on_battery = h->battery != 0;
	c->battery_percent = (uint8_t)(h->battery - c->is_on_battery);
	c->clock_ahead_s = from->clock_ahead_s;
}

static void survey(struct role *r, const struct roles *all)
{
	const struct snapshot *s = r->now;
	const struct people *people = &s->workspace.people;
	const unsigned int shared = people_officer_trustee(people);
	struct exchange_contacts contacts;

	memset(&r->computers, 0, sizeof(r->computers));
	if (!member_read(&contacts, sizeof(contacts), member_path(&r->member, MEMBER_CONTACTS).text) ||
	    !r->is_connected)
		memset(&contacts, 0, sizeof(contacts));
	for (size_t i = 0; i < people->count; i++) {
		const unsigned int slot = slot_of_person(people, &people->list[i]);
		struct computer *c = &r->computers.of[i];

		if (!(c->has_joined = roster_has(&s->held.roster, slot)))
			continue;
		for (size_t k = 0; k < all->count; k++)
			c->is_here |= all->role[k].member.slot == slot;
		read_bundle(c, s, slot);
		if (slot_is_trustee(slot))
			read_key(c, r, slot);
		read_contact(c, &contacts.slot[slot]);
	}
	/* Two members on one computer share a row for as long as they fare alike. */
	if (shared != 0 && s->held.bundle[shared].version != 0 &&
	    strcmp(s->held.bundle[shared].address.host, s->held.bundle[SLOT_ORGANISER].address.host) ==
	        0 &&
	    (all->count > 1 || contacts.slot[shared].contact == contacts.slot[SLOT_ORGANISER].contact))
		r->computers.officer_trustee = shared;
	situation_of(&r->situation, &s->workspace, &r->computers, clock_unix_min());
}

void roles_survey(struct roles *all)
{
	for (struct role *r = all->role; r < all->role + all->count; r++) {
		r->is_connected = member_is_locked(&r->member, MEMBER_SERVICE_LOCK);
		if (r->now->has_workspace)
			survey(r, all);
	}
}

/* --- queries --------------------------------------------------------------------------------- */

bool role_is_sound(const struct role *r)
{
	return r->now->has_workspace && !r->now->lacks_my_key;
}

const struct participant *role_participant(const struct role *r, enum person_role which)
{
	const unsigned int number = which == PERSON_REGISTRAR ? 1 : slot_number(r->member.slot);

	return situation_find(&r->situation, people_find(&r->now->workspace.people, which, number));
}

const struct role *roles_main(const struct roles *all)
{
	const struct role *last = &all->role[all->count - 1];

	return last->now->has_workspace || last->trouble.st != ST_OK ? last : &all->role[0];
}

bool roles_belong_together(const struct role *r, const struct member *other)
{
	const struct member *m = &r->member;
	const unsigned int trustee = r->now->has_workspace || r->replacements.is_retired ?
	                                 people_officer_trustee(&r->now->workspace.people) :
	                                 0;

	return trustee != 0 &&
	       memcmp(m->workflow_id, other->workflow_id, sizeof(m->workflow_id)) == 0 &&
	       ((m->slot == SLOT_ORGANISER && other->slot == trustee) ||
	        (m->slot == trustee && other->slot == SLOT_ORGANISER)) &&
	       (mem_is_equal(&r->now->held.roster.slot[other->slot], &other->own, sizeof(other->own)) ||
	        (m->slot == SLOT_ORGANISER && invite_is_claimed(m, other)));
}
