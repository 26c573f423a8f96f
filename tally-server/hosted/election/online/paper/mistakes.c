/*
 * mistakes.c: undoes a check-in. The member's own place may have the number of somebody else's
 * paper, so a new code costs the place of a spare number instead.
 */
#include "tally-server/hosted/election/online/paper/mistakes.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/online/members/places.h"
#include "tally-server/hosted/election/online/members/reissue.h"
#include "tally-server/hosted/election/online/members/sign_in.h"
#include "tally-server/hosted/election/online/paper/pile.h"

#include <string.h>

static enum status check_can_add(const struct online *o, const struct members *m,
                                 struct fault *fault)
{
	const struct dir *work = &o->dir.work;

	if (m->count - dir_number(work, STATE_ENROLLED) >= dir_number(work, STATE_VACANT))
		return fault_set(fault, ST_QUOTA, "all places for late voters have been given out");
	return facts_load(&o->dir).stage <= STAGE_VOTING ? ST_OK :
	       fault_set(fault, ST_PHASE, "voting has closed");
}

static enum status tell_member(const struct online *o, size_t member, const struct member *who,
                               struct fault *fault)
{
	char text[ONLINE_TEXT];

	(void)snprintf(text, sizeof(text), words_in(o->language, "The tellers recorded a paper ballot "
	               "from %s by mistake, and have corrected this. Your voting link no longer works. "
	               "If you still want to vote, write to %s at once."),
	               members_name(who), o->answer[ANSWER_ORGANISER]);
	return who->address[0] == '\0' ? ST_OK :
	       queue_for_member(&o->dir, "mistake", member, who->address, text, fault);
}

static enum status record(const struct online *o, struct paper_envelope *e, const struct members *m,
                          bool wants_code, struct fault *fault)
{
	enum status st = ST_OK;

	if (e == NULL || e->member > m->count ||
	    (e->state != ENVELOPE_ACCEPTED && e->state != ENVELOPE_MISTAKEN))
		return fault_set(fault, ST_PHASE, "this member is not checked in");
	if (wants_code)
		st = check_can_add(o, m, fault);
	if (st == ST_OK && e->state == ENVELOPE_ACCEPTED)
		st = tell_member(o, e->member, &m->at[e->member - 1], fault);
	e->state = wants_code ? ENVELOPE_RELEASING : ENVELOPE_MISTAKEN;
	return st;
}

enum status mistakes_record(const struct online *o, size_t member, bool wants_code,
                            struct fault *fault)
{
	struct members m = { .count = 0 };
	struct envelopes list;
	enum status st = envelopes_read(&list, &o->dir, 0, fault);

	if (st == ST_OK && (st = members_read(&m, &o->dir, fault)) == ST_OK &&
	    (st = record(o, envelopes_find(&list, member), &m, wants_code, fault)) == ST_OK)
		st = envelopes_save(&list, &o->dir, fault);
	envelopes_free(&list);
	members_free(&m);
	return st;
}

/* --- a new code ------------------------------------------------------------------------------- */

static enum status give_up(const struct online *o, const struct paper_envelope *e,
                           const struct member *who, struct fault *fault)
{
	char text[ONLINE_TEXT], name[MEMBERS_DESCRIPTION_BYTES];

	(void)snprintf(text, sizeof(text), words_in(o->language, "No new code could be issued for %s. "
	               "That needs an unused paper number and a place for a late voter, before voting "
	               "closes."), members_describe(name, who));
	return outbox_tell_organiser(o, FORMAT("refused-%zu-%llu", e->member,
	                                       (unsigned long long)clock_unix_min()), text, fault);
}

/* The envelopes exchange places first, so that e->place shows afterwards whether it worked. */
static enum status remove_spare(struct online *o, struct envelopes *list, struct paper_envelope *e,
                                const struct members *m, struct fault *fault)
{
	const struct roll *roll = election_roll(o->conductor.chain.election);
	struct draft_place change;
	enum status st;

	if (check_can_add(o, m, fault) != ST_OK || !pile_find_spare(&change, o, e->place) ||
	    roll->removed >= roll->manifest->day.card_changes[CARD_REMOVED - 1]) {
		e->state = ENVELOPE_MISTAKEN;
		return give_up(o, e, &m->at[e->member - 1], fault);
	}
	for (struct paper_envelope *other = list->at; other < list->at + list->count; other++)
		if (other->place == change.place)
			other->place = e->place;
	e->place = change.place;
	st = envelopes_save(list, &o->dir, fault);
	return st == ST_OK ? places_change(o, &change, 1, CARD_REMOVED, fault) : st;
}

static bool is_listed_again(const struct reissue *r, size_t member)
{
	const size_t enrolled = dir_number(&r->o->dir.work, STATE_ENROLLED);
	const struct members *m = &r->delivery.members;
	const struct member *who = &m->at[member - 1];

	for (size_t i = member > enrolled ? member : enrolled; i < m->count; i++)
		if (strcmp(m->at[i].name, who->name) == 0 && strcmp(m->at[i].label, who->label) == 0 &&
		    strcmp(m->at[i].address, who->address) == 0 && !reissue_is_removed(r, i))
			return true;
	return false;
}

/* As in reissue_add_member, the request is saved before the new line of the list. */
static enum status list_again(struct reissue *r, size_t member, struct fault *fault)
{
	const struct election_dir *dir = &r->o->dir;
	struct members *m = &r->delivery.members;
	struct change change = { .asked = clock_unix_min(), .member = m->count + 1, .is_urgent = true };
	enum status st = delivery_mark(dir, member, DELIVERY_REMOVED, fault);

	queue_code_drop(dir, member);
	if (st != ST_OK ||
	    (st = sign_in_store(r->o, member, &m->at[member - 1], NULL, fault)) != ST_OK ||
	    is_listed_again(r, member) ||
	    (st = changes_save(&r->delivery.changes, dir, &change, fault)) != ST_OK)
		return st;
	m->at[m->count++] = m->at[member - 1];
	return members_write(m, dir, fault);
}

static bool is_removed(const struct online *o, const struct paper_envelope *e)
{
	const struct roll *roll = election_roll(o->conductor.chain.election);

	return e->place < roll->count && roll_is_removed(roll, e->place);
}

static enum status release(struct online *o, struct envelopes *list, struct paper_envelope *e,
                           struct fault *fault)
{
	struct reissue r;
	enum status st = reissue_borrow(&r, o, fault);

	if (st == ST_OK && e->member > r.delivery.members.count)
		st = fault_set(fault, ST_FORMAT, "the list of members cannot be read");
	if (st == ST_OK && !is_removed(o, e))
		st = remove_spare(o, list, e, &r.delivery.members, fault);
	if (st == ST_OK && is_removed(o, e) && (st = list_again(&r, e->member, fault)) == ST_OK)
		e->state = ENVELOPE_RELEASED;
	reissue_close(&r);
	return st == ST_OK ? envelopes_save(list, &o->dir, fault) : st;
}

enum status mistakes_release(struct online *o, struct envelopes *list, struct fault *fault)
{
	enum status st = ST_OK;

	for (struct paper_envelope *e = list->at; st == ST_OK && e < list->at + list->count; e++)
		if (e->state == ENVELOPE_RELEASING && (st = pile_follow(o, fault)) == ST_OK)
			st = release(o, list, e, fault);
	return st;
}
