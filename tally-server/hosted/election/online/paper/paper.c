/*
 * paper.c: checks envelopes in, by giving each member's place on the roll the key of a paper.
 *
 * An envelope's outcome is always read from the chain, so a crash or an online vote at any moment
 * leaves exactly one of the two ways to vote.
 */
#include "tally-server/hosted/election/online/paper/paper.h"

#include "common/base/alloc.h"
#include "common/ledger/amend.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/online/members/places.h"
#include "tally-server/hosted/election/online/members/reissue.h"
#include "tally-server/hosted/election/online/members/sign_in.h"
#include "tally-server/hosted/election/online/paper/pile.h"
#include "tally-server/hosted/election/state/delivery.h"

#include <stdlib.h>
#include <string.h>

enum { ATTEMPTS = 3 };   /* in one round of the service */

/* --- check-ins by mistake (docs/spec/paper.md 3.5) -------------------------------------------- */

/* The member's own place may have the number of somebody else's paper, so a new code costs the
 * place of a spare number instead. */

static enum status check_can_add(const struct online *o, const struct members *m,
                                 struct fault *fault)
{
	const struct dir *work = &o->dir.work;

	if (m->count - dir_number(work, STATE_ENROLLED) >= dir_number(work, STATE_VACANT))
		return fault_set(fault, ST_QUOTA, "all places for late voters have been given out");
	return facts_load(&o->dir).stage <= STAGE_VOTING ?
	           ST_OK :
	           fault_set(fault, ST_PHASE, "voting has closed");
}

static enum status tell_of_mistake(const struct online *o, size_t member, const struct member *who,
                                   struct fault *fault)
{
	char text[ONLINE_TEXT];

	(void)snprintf(
		text, sizeof(text),
		words_in(o->language,
	             "The tellers recorded a paper ballot "
	             "from %s by mistake, and have corrected this. Your voting link no longer works. "
	             "If you still want to vote, write to %s at once."),
		members_name(who), o->answer[ANSWER_ORGANISER]);
	return who->address[0] == '\0' ?
	           ST_OK :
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
		st = tell_of_mistake(o, e->member, &m->at[e->member - 1], fault);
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

	(void)snprintf(
		text, sizeof(text),
		words_in(o->language,
	             "No new code could be issued for %s. "
	             "That needs an unused paper number and a place for a late voter, before voting "
	             "closes."),
		members_describe(name, who));
	return outbox_tell_organiser(o,
	                             FORMAT("refused-%zu-%llu", e->member,
	                                    (unsigned long long)clock_unix_min()),
	                             text, fault);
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

/* In the service: takes the next step towards each new code that was requested. */
static enum status mistakes_release(struct online *o, struct envelopes *list, struct fault *fault)
{
	enum status st = ST_OK;

	for (struct paper_envelope *e = list->at; st == ST_OK && e < list->at + list->count; e++)
		if (e->state == ENVELOPE_RELEASING && (st = pile_follow(o, fault)) == ST_OK)
			st = release(o, list, e, fault);
	return st;
}

/* --- checking in ------------------------------------------------------------------------------ */

/* A paper place that was removed still counts against the limit. */
static size_t papers_left(const struct roll *roll, const struct envelopes *list)
{
	const size_t used = roll->papers + envelopes_count(list, ENVELOPE_RELEASED);
	const size_t limit = roll->manifest->day.card_changes[CARD_PAPER - 1];

	return used < limit ? limit - used : 0;
}

/* Once no envelope can be accepted, the answer must not tell who has voted online. */
static enum envelope_state outcome_of(const struct online *o, const struct delivery *d,
                                      const struct paper_envelope *envelope, size_t left)
{
	const struct election *e = o->conductor.chain.election;
	const struct change *pending = changes_find(&d->changes, envelope->member);
	const struct roll *roll = election_roll(e);
	const bool has_place = envelope->place < roll->count;
	struct ballot_record ballot;

	if (envelope->member > d->members.count)
		return ENVELOPE_NO_PLACE;
	if (has_place && roll_is_paper(roll, envelope->place))
		return ENVELOPE_ACCEPTED;
	if (online_phase(o) != ONLINE_OPEN)
		return ENVELOPE_LATE;
	if (left == 0)
		return ENVELOPE_LIMIT;
	if (has_place && election_find_voter(e, envelope->place, &ballot) == ST_OK)
		return ENVELOPE_VOTED;
	if (d->state[envelope->member - 1] == DELIVERY_REMOVED ||
	    (pending != NULL && pending->is_removal))
		return ENVELOPE_REMOVED;
	return has_place ? ENVELOPE_WAITING : ENVELOPE_NO_PLACE;
}

/* The mail lets a member notice a paper that somebody else sent. */
static enum status tell_member(const struct online *o, size_t member, const struct member *who,
                               struct fault *fault)
{
	char text[ONLINE_TEXT];

	if (who->address[0] == '\0')
		return ST_OK;
	(void)snprintf(text, sizeof(text), words_in(o->language, "The tellers have received a paper "
	               "ballot from %s. It takes the place of an online vote.\n\nIf you did not send a "
	               "paper ballot, write to %s at once."),
	               members_name(who), o->answer[ANSWER_ORGANISER]);
	return queue_for_member(&o->dir, "paper", member, who->address, text, fault);
}

static enum status settle(struct online *o, const struct delivery *d, struct envelopes *list,
                          struct fault *fault)
{
	size_t left = papers_left(election_roll(o->conductor.chain.election), list), taken = 0;
	enum status st = ST_OK;

	queue_begin_mailing();
	for (struct paper_envelope *e = list->at; st == ST_OK && e < list->at + list->count; e++) {
		if (e->state != ENVELOPE_WAITING || (left > 0 && taken == left))
			continue;   /* those before it may reach the limit */
		e->state = outcome_of(o, d, e, left);
		taken += e->state == ENVELOPE_WAITING;
		if (e->state == ENVELOPE_ACCEPTED)
			st = tell_member(o, e->member, &d->members.at[e->member - 1], fault);
	}
	o->turnout_height = 0;
	if ((st = queue_end_mailing(&o->dir, st, fault)) == ST_OK)
		st = pile_follow(o, fault);   /* first, so that an accepted paper can be typed */
	return st == ST_OK ? envelopes_save(list, &o->dir, fault) : st;
}

/* Gives each waiting envelope the next number in its style's pile, and returns how many. */
static size_t assign_keys(struct draft_place *changes, uint32_t *sizes, const struct roll *roll,
                          const struct envelopes *list, const char *secret)
{
	struct roll_entry entry;
	size_t n = 0, left = papers_left(roll, list);

	for (size_t i = 0; i < list->count && n < AMEND_CHANGES_MAX && n < left; i++) {
		if (list->at[i].state != ENVELOPE_WAITING)
			continue;
		changes[n].place = list->at[i].place;
		roll_at(roll, changes[n].place, &entry);
		pile_key(changes[n++].new_key, roll->manifest, secret, entry.style, ++sizes[entry.style]);
	}
	return n;
}

static enum status offer_waiting(struct online *o, const struct envelopes *list,
                                 struct fault *fault)
{
	const struct roll *roll = election_roll(o->conductor.chain.election);
	struct draft_place *changes = alloc_zero(AMEND_CHANGES_MAX, sizeof(*changes));
	uint32_t *sizes = pile_sizes(roll, list);
	char secret[PILE_SECRET_TEXT];
	enum status st;

	if (changes == NULL || sizes == NULL)
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	else if ((st = pile_secret(secret, &o->dir, fault)) == ST_OK)
		st = places_change(o, changes, assign_keys(changes, sizes, roll, list, secret), CARD_PAPER,
		                   fault);
	mem_wipe(secret, sizeof(secret));
	free(changes);
	free(sizes);
	return st;
}

/* The first `settle` saves the roll indices: places_find misses late members after check-in. */
static enum status check_in(struct online *o, struct envelopes *list, struct fault *fault)
{
	uint32_t *places = NULL;
	struct delivery d;
	enum status st = delivery_read(&d, &o->dir, fault);

	if (st == ST_OK && (st = conductor_read_chain(&o->conductor, fault)) == ST_OK)
		st = places_find(&places, o, d.members.count, fault);
	for (struct paper_envelope *e = list->at; st == ST_OK && e < list->at + list->count; e++)
		if (e->place == ROLL_NONE && e->member <= d.members.count)
			e->place = places[e->member - 1];
	if (st == ST_OK)
		st = settle(o, &d, list, fault);
	for (int i = 0; st == ST_OK && envelopes_count(list, ENVELOPE_WAITING) > 0; i++)
		if (i == ATTEMPTS)
			st = fault_set(fault, ST_AGAIN, "the nodes do not answer");
		else if ((st = offer_waiting(o, list, fault)) == ST_OK)
			st = settle(o, &d, list, fault);
	free(places);
	delivery_free(&d);
	return st;
}

/* The service cannot know of envelopes that nobody has checked in, so this is always sent. */
static enum status call_tellers(const struct online *o, const char *end, struct fault *fault)
{
	char text[ONLINE_TEXT];

	(void)snprintf(text, sizeof(text), words_in(o->language, "The members' deadline has passed. "
	               "Please check in and type all paper ballots by %s. The votes are counted then."),
	               end);
	return outbox_tell_organiser(o, "tellers", text, fault);
}

static enum status warn_of_end(const struct online *o, struct fault *fault)
{
	json_t *pile = pile_read(&o->dir);
	const struct facts s = online_facts(o);
	const unsigned long long end = s.typing_ends, now = clock_unix_min();
	const uint32_t untyped = pile_is_urgent(pile) ? pile_count(pile).untyped : 0;
	char when[WORDS_MOMENT], text[ONLINE_TEXT];
	enum status st = ST_OK;

	json_decref(pile);
	if (now >= end || online_phase(o) != ONLINE_OPEN)
		return ST_OK;
	online_time_in_words(when, o, end);
	if (s.stage == STAGE_TYPING)
		st = call_tellers(o, when, fault);
	if (st != ST_OK || untyped == 0)
		return st;
	(void)snprintf(text, sizeof(text), words_count(o->language,
	               "%u paper ballot has not been typed. Typing ends on %s, and only typed papers "
	               "are counted. Until then you can give the tellers more time.",
	               "%u paper ballots have not been typed. Typing ends on %s, and only typed papers "
	               "are counted. Until then you can give the tellers more time.", untyped),
	               untyped, when);
	return outbox_tell_organiser(o, FORMAT("untyped-%llu", end), text, fault);
}

enum status step_paper(struct online *o, struct fault *fault)
{
	struct envelopes list;
	enum status st;

	if (o->conductor.chain.election == NULL || !manifest_has_paper(o->conductor.chain.manifest) ||
	    !facts_is(&o->dir.work, FACT_OPENED) || facts_is(&o->dir.work, FACT_OVER))
		return ST_OK;
	if ((st = pile_follow(o, fault)) != ST_OK || (st = warn_of_end(o, fault)) != ST_OK)
		return st;
	if ((st = envelopes_read(&list, &o->dir, 0, fault)) == ST_OK &&
	    envelopes_count(&list, ENVELOPE_WAITING) > 0)
		st = check_in(o, &list, fault);
	if (st == ST_OK)
		st = mistakes_release(o, &list, fault);
	envelopes_free(&list);
	return st;
}

/* Envelopes whose check-in was lost may be open already, so their senders must not vote again. */
enum status paper_restored(const char **to_members, const struct online *o, const char *key,
                           struct fault *fault)
{
	enum status st;

	if (online_phase(o) != ONLINE_OPEN || !manifest_has_paper(o->conductor.chain.manifest))
		return ST_OK;
	*to_members = words_in(o->language, "If you voted on paper, do not vote again. The tellers "
	                       "keep your paper.");
	if ((st = pile_note_restore(&o->dir, fault)) != ST_OK)
		return st;
	return outbox_tell_organiser(o, FORMAT("papers-%s", key), words_in(o->language, "The server "
	                             "was restored from a backup. Paper ballots that were typed after "
	                             "that backup count only if they are typed again in time. Please "
	                             "open the console now."), fault);
}

uint32_t paper_untyped(const struct election_dir *dir)
{
	json_t *pile = pile_read(dir);
	const uint32_t untyped = pile_count(pile).untyped;

	json_decref(pile);
	return untyped;
}

void paper_add_stated(struct stated *s, const struct election_dir *dir)
{
	json_t *pile = pile_read(dir);
	const struct pile_counts n = pile_count(pile);
	json_t *confirmers = pile_confirmers(dir, n);
	struct envelopes list;

	s->count[STATED_SPOILED] = n.spoiled;
	s->count[STATED_UNTYPED] = n.untyped;
	s->count[STATED_CONFIRMERS] = (uint32_t)json_array_size(confirmers);
	s->count[STATED_SURPLUS] = n.surplus;
	s->count[STATED_INVALID] = pile_invalid_answers(dir);
	if (envelopes_read(&list, dir, 0, NULL) == ST_OK)
		for (const struct paper_envelope *e = list.at; e < list.at + list.count; e++)
			if (e->state != ENVELOPE_ACCEPTED && e->state != ENVELOPE_RELEASED)
				s->count[e->state < ENVELOPE_MISTAKEN ? STATED_UNOPENED : STATED_MISTAKEN]++;
	envelopes_free(&list);
	json_decref(confirmers);
	json_decref(pile);
}
