/*
 * replace.c: follows the notices of replacements, and advises when to replace (replace.h).
 */
#include "tally-server/join/replace.h"

#include "common/define/vote_number.h"
#include "common/desk/review/pages.h"
#include "common/ledger/certificate.h"
#include "common/text/wordlist.h"
#include "tally-server/join/invitation.h"

bool replace_follow(const struct snapshot *s, struct fault *fault)
{
	struct replacements known;
	enum status st;

	if (!s->has_workspace || !s->workspace.has_chain || s->member->slot >= SLOT_HOSTS)
		return false;
	replacements_read(&known, &s->held, s->workspace.manifest);
	st = replacements_report(&known, s->member);
	if (fault->st == ST_OK)
		(void)member_written(s->member, st, fault);
	return known.is_retired;
}

/* The exchange process reports a host as reached after it has fetched that host's bundles.  A
 * computer that comes late to a further vote may have been replaced in it. */
bool replace_is_ruled_out(const struct snapshot *s)
{
	static bool has_heard;
	const struct workspace *d = &s->workspace;
	const unsigned int nodes = d->people.trustees;
	unsigned int heard = 1;

	if (!d->has_chain || (d->chain.height == 0 && d->manifest->previous.number == 0) ||
	    d->due.act >= DUE_NOTHING || !situation_can_replace_node(d))
		return true;
	for (unsigned int i = 1; i <= nodes; i++)
		heard += i != s->member->slot && s->report.result[i] == REACH_YES;
	has_heard |= heard >= committee_quorum(nodes);
	return has_heard;
}

static void add_advice_before_chain(struct notices *to, bool has_organiser, bool has_other)
{
	if (has_other)
		notices_add(to, TALK_PLAIN,
		            "If a computer is lost for good, its owner needs a new invitation. For that, "
		            "the organiser types: invite");
	if (has_organiser)
		notices_add(to, TALK_PLAIN,
		            "If the organiser's computer is lost for good, the organiser starts again on "
		            "another one, and types: kalpis new");
}

/* A spare key is confirmed with the poster, which may not be printed yet.  Later, every screen has
 * its words anyway. */
static void add_poster(struct notices *to, const struct role *r)
{
	const struct workspace *d = &r->now->workspace;
	char words[WORDLIST_TEXT];

	if (r->replacements.trustees == 0 || d->due.act >= DUE_OPEN || d->me.role != PERSON_TRUSTEE ||
	    trustee_in(r->replacements.trustees, d->me.number))
		return;
	wordlist_text(words, manifest_poster_id(d->manifest));
	notices_add(to, TALK_PLAIN, "On the poster: %s", words);
}

/* After the close, no machine can be added, and the situation says what to do without one. */
static void add_machine_advice(struct notices *to, const struct role *r)
{
	const struct situation *s = &r->situation;
	const struct workspace *d = &r->now->workspace;
	bool has_machine = false;

	for (const struct obstacle *o = s->obstacle; o < s->obstacle + s->obstacles; o++)
		has_machine |= o->kind == OBSTACLE_SILENT && o->who->role == PERSON_MACHINE;
	if (has_machine && (!d->has_chain || d->due.act <= DUE_CLOSE))
		notices_add(to, TALK_PLAIN,
		            "If a voting machine is lost or broken, another computer can take its place. "
		            "For that, the organiser types: invite");
}

/* Is a machine still needed, while none is both approved and present? */
static bool lacks_machine(const struct role *r)
{
	const struct situation *s = &r->situation;
	const enum due_act act = r->now->workspace.due.act;

	for (const struct participant *p = s->of; p < s->of + s->count && act >= DUE_ENROL; p++)
		if (p->person->role == PERSON_MACHINE && p->state != COMPUTER_SILENT &&
		    p->state != COMPUTER_NOT_JOINED && p->state != COMPUTER_NOT_APPROVED)
			return false;
	return act <= DUE_CLOSE;
}

/* New nodes that all wait for their guard leave too few others to end it.  No bundle says whether a
 * node has passed its guard, so the advice has a condition. */
static void add_deadlock_advice(struct notices *to, const struct role *r)
{
	const struct situation *s = &r->situation;
	const unsigned int nodes = r->now->workspace.people.trustees;
	unsigned int waiting = 0;

	for (const struct participant *p = s->of; p < s->of + s->count; p++) {
		if (p->person->role != PERSON_TRUSTEE || p->state == COMPUTER_RUNNING)
			continue;
		if (p->state != COMPUTER_NODE_WAITING)
			return;
		waiting += trustee_in(r->replacements.trustees, p->person->number);
	}
	if (waiting > nodes - committee_quorum(nodes))
		notices_add(to, TALK_PLAIN,
		            "Several trustees' computers have been replaced. If that was done at the same "
		            "time, their servers can never start, and the election must be held again.");
}

/* Without a quorum, a new node never passes its guard, and the old one would be retired. */
void replace_add_advice(struct notices *to, const struct role *r)
{
	const struct situation *s = &r->situation;
	bool has_other = false, has_trustee = false, has_organiser = false, has_quorum = true;
	char own[ADDRESS_TEXT_MAX + 1];

	add_poster(to, r);
	add_machine_advice(to, r);
	for (const struct obstacle *o = s->obstacle; o < s->obstacle + s->obstacles; o++) {
		if (o->kind == OBSTACLE_NODES_LOST)
			return;
		has_quorum &= o->kind != OBSTACLE_NO_QUORUM;
		if (o->kind != OBSTACLE_SILENT || o->who->role == PERSON_MACHINE)
			continue;
		has_trustee |= o->who->role == PERSON_TRUSTEE;
		if (o->who->role == PERSON_OFFICER ||
		    (o->who->role == PERSON_TRUSTEE && o->who->number == r->computers.officer_trustee))
			has_organiser = true;
		else
			has_other = true;
	}
	if (!has_quorum)
		add_deadlock_advice(to, r);
	if (!(has_organiser || has_other) || r->member.slot >= SLOT_HOSTS)
		return;
	if (!r->now->workspace.has_chain) {
		add_advice_before_chain(to, has_organiser, has_other);
	} else if (has_trustee && !has_quorum) {
		notices_add(to, TALK_PLAIN,
		            "A spare key cannot help until enough computers are back. If they are lost "
		            "for good, the election must be held again.");
	} else {
		address_format(own, &r->member.address);
		notices_add(to, TALK_PLAIN,
		            "Only if a computer is lost for good, its owner types this on another. That "
		            "needs the red drive and the secret words.");
		notices_add(to, TALK_VERBATIM, "kalpis join %s" INVITATION_SPARE, own);
		if (has_organiser && lacks_machine(r))
			notices_add(to, TALK_PLAIN,
			            "No voting machine is ready, and only the organiser can approve one. If "
			            "no approved machine returns and the organiser's spare key is lost too, "
			            "the election must be held again.");
	}
}

void replace_add_digest(struct notices *to, const struct role *r)
{
	if (r->replacements.trustees != 0)
		notices_add(to, TALK_PLAIN,
		            "A trustee's computer has been replaced, so the count does not run by itself.");
	else if (r->replacements.lost_logs != 0)
		notices_add(to, TALK_PLAIN,
		            "A trustee's server has lost data, so the count does not run by itself.");
	if ((r->replacements.key_flags[r->member.slot] & KEY_MAY_HAVE_COUNTED) == 0)
		pages_add_digest(to, &r->now->workspace);
	else
		notices_add(to, TALK_PLAIN,
		            "If another trustee asks for your check digits, say that your lost computer "
		            "may have helped to count.");
}
