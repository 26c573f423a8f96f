/*
 * attendance.c: records arrivals, departures and proxies.
 */
#include "tally-server/hosted/election/meeting/actions/attendance.h"

#include "common/text/clean.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/documents.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/round/cards.h"
#include "tally-server/hosted/election/meeting/round/voting.h"

#include <string.h>

static struct meeting_holder holder_of(const struct meeting_member *m)
{
	return (struct meeting_holder){ m->holder_card, m->holder };
}

bool meeting_holds(struct meeting_holder holder, const struct meeting_member *m)
{
	return m->holder[0] != '\0' && m->holder_card == holder.card &&
	       (holder.card != 0 || fold_is_same(m->holder, holder.name));
}

unsigned int meeting_count_proxies(const struct meeting *h, struct meeting_holder holder)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < h->members; i++)
		count += meeting_holds(holder, &h->member[i]);
	return count;
}

/* The sheet is signed before the first vote, and lists the proxies. */
static void update_sign_in(struct meeting *h)
{
	struct fault fault;

	if (h->has_cards && meeting_first_vote(h) == NULL && meeting_print_sign_in(h, &fault) != ST_OK)
		chair_report(&fault);
}

/* --- arriving and leaving --------------------------------------------------------------------- */

/* Refuses if a member who is leaving holds the proxy of one who would stay represented. */
static enum status check_leaving(const struct meeting *h,
                                 const bool is_leaving[static MEETING_MEMBERS], struct fault *fault)
{
	for (unsigned int i = 0; i < h->members; i++) {
		const struct meeting_member *m = &h->member[i];

		if (m->holder_card != 0 && is_leaving[m->holder_card - 1] && !is_leaving[i])
			return chair_refuse(fault, "%s holds the proxy of %s. First end that proxy, or pass it "
			                    "on.", m->holder, m->label);
	}
	return ST_OK;
}

static void record_presence(struct meeting *h, unsigned int card, bool is_absent)
{
	if (h->member[card].is_absent != is_absent && meeting_first_vote(h) != NULL)
		meeting_record(h, EVENT_PRESENCE, NULL, card, is_absent, 0);
	h->member[card].is_absent = is_absent;
}

/* A member who leaves during a vote keeps the right to take part in that vote. The holder of a
 * proxy that ends does not, so that card is replaced at once. */
static enum status leave(struct meeting *h, unsigned int card, bool is_voting, struct fault *fault)
{
	struct meeting_member *m = &h->member[card];
	enum status st;

	if (is_voting && m->holder[0] != '\0' && !m->is_blocked && !m->is_excluded &&
	    (st = meeting_renew_card(h, card, fault)) != ST_OK)
		return st;
	m->has_left = m->has_left || (is_voting && !m->is_blocked && !m->is_excluded);
	record_presence(h, card, true);
	m->is_blocked = m->is_blocked || !h->is_open;
	if (m->holder[0] == '\0')
		return ST_OK;
	m->holder[0] = '\0';
	m->holder_card = 0;
	m->is_revoked = true;
	meeting_record_proxy(h, card);
	return ST_OK;
}

static enum status arrive(struct meeting *h, unsigned int card, struct fault *fault)
{
	struct meeting_member *m = &h->member[card];
	enum status st = m->is_revoked ? meeting_renew_card(h, card, fault) : ST_OK;

	if (st == ST_OK && m->has_left && meeting_is_closed(h)) { /* too late to count as present */
		record_presence(h, card, false);
		return ST_OK;
	}
	if (st == ST_OK && h->is_open && m->is_blocked && !m->is_excluded)
		st = meeting_unblock_card(h, card, fault);
	if (st != ST_OK && st != ST_PHASE)
		return st;
	record_presence(h, card, false);
	m->has_left = false;
	m->is_blocked = st == ST_PHASE;   /* too late for a vote that is waiting for its count */
	return ST_OK;
}

/* A holder who was given only by name is a guest, but may be the member who has just left. */
static void warn_about_namesakes(const struct meeting *h,
                                 const bool has_left[static MEETING_MEMBERS])
{
	for (const struct meeting_member *m = h->member; m < h->member + h->members; m++)
		for (unsigned int i = 0; m->holder[0] != '\0' && m->holder_card == 0 && i < h->members; i++)
			if (has_left[i] && meeting_match_name(h->member[i].label, m->holder) != MATCH_NONE)
				chair_say(TALK_WAIT, "A guest called %s still holds the proxy of %s. If that "
				          "person has left, end the proxy or pass it on.", m->holder, m->label);
}

enum status meeting_set_absent(struct meeting *h, const bool is_named[static MEETING_MEMBERS],
                               bool is_absent, struct fault *fault)
{
	const bool is_voting = is_absent && h->is_open && !meeting_is_closed(h);
	bool ends_proxy = false, has_leavers = false;
	enum status st = is_absent ? check_leaving(h, is_named, fault) : ST_OK;

	if (st != ST_OK)
		return st;
	for (unsigned int i = 0; i < h->members; i++) {
		if (!is_named[i])
			continue;
		ends_proxy = ends_proxy || (is_absent && h->member[i].holder[0] != '\0');
		if ((st = is_absent ? leave(h, i, is_voting, fault) : arrive(h, i, fault)) != ST_OK)
			return st;
		chair_say(TALK_LIST, "%u %s: %s", i + 1, h->member[i].label,
		          is_absent ? talk_word("absent") : talk_word("present"));
		has_leavers = has_leavers || h->member[i].has_left;
		if (h->member[i].holder[0] != '\0')
			chair_say(TALK_LIST, "%s still holds this card. To revoke the proxy, type proxy %u.",
			          h->member[i].holder, i + 1);
	}
	if (is_voting && has_leavers)
		chair_say(TALK_PLAIN, "They count as present in this vote only if they have voted. Their "
		                      "cards are blocked from the next vote on.");
	if (is_absent)
		warn_about_namesakes(h, is_named);
	if (ends_proxy)
		update_sign_in(h);
	return meeting_save(h, fault);
}

enum status meeting_state_attendance(struct meeting *h, const bool is_named[static MEETING_MEMBERS],
                                     bool is_absent, struct fault *fault)
{
	bool names_all = true;
	const enum status st = meeting_set_absent(h, is_named, is_absent, fault);

	for (unsigned int i = 0; i < h->members; i++)
		names_all = names_all && is_named[i];
	if (st != ST_OK || h->has_attendance || !(is_absent || names_all))
		return st;
	h->has_attendance = true;
	return meeting_save(h, fault);
}

enum status meeting_set_uncollected(struct meeting *h, unsigned int count, struct fault *fault)
{
	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		if (q->state == MEETING_OPEN && meeting_check_shares_known(q, count, fault) != ST_OK)
			return ST_AGAIN;
	h->uncollected = count < h->members ? count : h->members;
	h->has_attendance = true;
	return meeting_save(h, fault);
}

/* --- proxies ---------------------------------------------------------------------------------- */

static enum status refuse_too_many(const char *name, unsigned int held, unsigned int most,
                                   struct fault *fault)
{
	return chair_refuse(fault,
	                    words_count(words_locale(),
	                                "%s already holds %u proxy, and the limit is %u.",
	                                "%s already holds %u proxies, and the limit is %u.", held),
	                    name, held, most);
}

static enum status check_holder(const struct meeting *h, unsigned int card,
                                struct meeting_holder holder, struct fault *fault)
{
	const struct meeting_member *own = holder.card == 0 ? NULL : &h->member[holder.card - 1];
	const unsigned int held = meeting_count_proxies(h, holder);
	bool is_leaving[MEETING_MEMBERS] = { false };

	if (holder.card == card + 1 ||
	    (own == NULL && meeting_match_name(h->member[card].label, holder.name) != MATCH_NONE &&
	     meeting_match_name(holder.name, h->member[card].label) != MATCH_NONE))
		return chair_refuse(fault, "Members cannot hold their own proxy.");
	if (own != NULL && (own->is_absent || own->holder[0] != '\0'))
		return chair_refuse(fault, "%s is not here in person, and so cannot hold a proxy.",
		                    holder.name);
	if (h->proxies_max > 0 && held >= h->proxies_max && !meeting_holds(holder, &h->member[card]))
		return refuse_too_many(holder.name, held, h->proxies_max, fault);
	is_leaving[card] = true;
	return check_leaving(h, is_leaving, fault);
}

/* The card stays in the same hands if a guest turns out to be the member of that name. */
static bool is_new_holder(const struct meeting_member *m, struct meeting_holder to)
{
	return m->holder[0] != '\0' && !meeting_holds(to, m) &&
	       (m->holder_card != 0 || to.card == 0 ||
	        meeting_match_name(to.name, m->holder) < MATCH_WORDS);
}

enum status meeting_set_proxy(struct meeting *h, unsigned int card, struct meeting_holder holder,
                              struct fault *fault)
{
	const char *given = holder.card != 0 ? h->member[holder.card - 1].label : holder.name;
	const bool is_held = given[0] != '\0';
	struct meeting_member *m = &h->member[card];
	char name[MEETING_LABEL] = "";
	enum status st;

	memcpy(name, given, text_fit(given, strlen(given), sizeof(name) - 1));
	(void)clean_line(name);   /* the chair sees the result */
	holder.name = name;
	if ((is_held && (st = check_holder(h, card, holder, fault)) != ST_OK) ||
	    (is_new_holder(m, holder) && (st = meeting_renew_card(h, card, fault)) != ST_OK))
		return st;
	if (is_held && m->holder[0] == '\0' && !m->is_absent && h->uncollected > 0)
		chair_say(TALK_PLAIN, "The card now counts as handed out. If it already was, type "
		          "table %u.", h->uncollected--);
	if (is_held && (st = arrive(h, card, fault)) != ST_OK)
		return st;
	m->holder_card = holder.card;
	if (strcmp(m->holder, name) != 0) {
		memcpy(m->holder, name, sizeof(name));
		meeting_record_proxy(h, card);
		update_sign_in(h);
	}
	meeting_check_font(name);
	if (is_held)
		chair_say(TALK_OK, "%s also gets card %u, and votes once with each card. Keep the signed "
		                   "authorisation from %s.", name, card + 1, m->label);
	else
		chair_say(TALK_OK, "%s has card %u.", m->label, card + 1);
	return meeting_save(h, fault);
}

enum status meeting_limit_proxies(struct meeting *h, unsigned int most, struct fault *fault)
{
	for (const struct meeting_member *m = h->member; m < h->member + h->members && most > 0; m++)
		if (m->holder[0] != '\0' && meeting_count_proxies(h, holder_of(m)) > most)
			return refuse_too_many(m->holder, meeting_count_proxies(h, holder_of(m)), most, fault);
	h->proxies_max = most;
	if (most == 0)
		chair_say(TALK_OK, "One person may hold any number of proxies.");
	else
		chair_say(TALK_OK, words_count(words_locale(), "One person may hold at most %u proxy.",
		                               "One person may hold at most %u proxies.", most), most);
	return meeting_save(h, fault);
}
