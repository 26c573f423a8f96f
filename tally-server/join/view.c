/*
 * view.c: the text of the live view and of `kalpis status` (view.h).
 */
#include "tally-server/join/view.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/desk/handover.h"
#include "common/desk/motion.h"
#include "common/desk/pages.h"
#include "common/desk/talk.h"
#include "common/desk/workflow.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/join/invite.h"

#include <stdio.h>

static const char *name_of(const struct snapshot *s, unsigned int slot)
{
	return slot_person(&s->desk.people, slot)->name;
}

static bool is_used(const struct snapshot *s, unsigned int slot)
{
	return slot_person(&s->desk.people, slot) != NULL;
}

void view_heading(const struct desk *d)
{
	char stage[WORKFLOW_STAGE];

	workflow_stage(stage, d);
	talk_say(TALK_PLAIN, "%s%s. %s", d->people.is.is_rehearsal ? talk_word("REHEARSAL. ") : "",
	         d->people.title, stage);
}

void view_progress(const struct desk *d)
{
	struct state_summary now;

	if (workflow_is_abandoned(d)) {
		talk_say(TALK_PLAIN, "No votes were counted, and there is no result.");
	} else if (d->has_chain && d->due.act == DUE_NOTHING) {
		talk_say(TALK_OK, "This computer has checked the election and counted this result:");
		pages_result(d->audit.election);
	} else if (d->has_chain && d->due.act >= DUE_CLOSE) {
		election_summary(d->audit.election, &now);
		talk_say(TALK_PLAIN, words_count(words_locale(), "%u vote has been cast so far.",
		                                 "%u votes have been cast so far.", now.live), now.live);
	}
}

/* --- who has joined, and who reaches whom ---------------------------------------------------- */

static void say_invitation(const struct snapshot *s, const struct invitations *all,
                           unsigned int slot)
{
	char text[INVITATION_TEXT];

	if (all->slot[slot].expires_s <= clock_unix_s()) {
		talk_say(TALK_WAIT, "The invitation for %s has expired. For a new one, type: invite",
		         name_of(s, slot));
		return;
	}
	invite_format(text, all, s->member, slot);
	talk_say(TALK_PLAIN, slot_is_trustee(slot) ? WORDS("Invitation for %s, trustee:") :
	         slot == SLOT_REGISTRAR ? WORDS("Invitation for %s, who keeps the list of voters:") :
	         people_is_gateway(slot_person(&s->desk.people, slot)) ?
	         WORDS("Invitation for the server of the voting website %s:") :
	         WORDS("Invitation for the voting machine \"%s\":"), name_of(s, slot));
	printf("kalpis join %s\n", text);
}

static void say_absent(const struct snapshot *s)
{
	const bool is_organiser = s->member->slot == SLOT_ORGANISER;
	struct invitations all;
	bool has_any = false;

	invite_load(&all, s->member);
	for (unsigned int slot = 1; slot < SLOTS; slot++) {
		if (!is_used(s, slot) || roster_has(&s->roster, slot))
			continue;
		if (is_organiser)
			say_invitation(s, &all, slot);
		else if (slot < SLOT_HOSTS)
			talk_say(TALK_WAIT, "%s has not joined yet.", name_of(s, slot));
		has_any = true;
	}
	if (is_organiser && has_any)
		talk_say(TALK_PLAIN, "Send each line privately to its owner, who types it in a terminal. "
		         "It works once. Keep this computer switched on.");
}

static void say_connections(const struct snapshot *s)
{
	bool has_failure = false, is_testing = false;

	for (unsigned int from = 1; from < SLOTS; from++)
		for (unsigned int to = 1; to <= s->desk.people.trustees; to++) {
			const struct address *at = &s->bundle[to].address;

			if (from == to || from == SLOT_REGISTRAR || !is_used(s, from) ||
			    s->bundle[from].version == 0 || s->bundle[to].version == 0)
				continue;
			is_testing |= slot_is_trustee(from) && next_reach(s, from, to) == REACH_UNKNOWN;
			if (next_reach(s, from, to) != REACH_NO)
				continue;
			talk_say(TALK_STOP, "%s cannot reach %s at %s, ports %u to %u.", name_of(s, from),
			         name_of(s, to), at->host, at->base, at->base + PORT_BLOCK - 1);
			has_failure = true;
		}
	if (has_failure)
		talk_say(TALK_PLAIN, "Nobody can sign until the trustees reach each other. Open these "
		         "ports, or connect the computers with a VPN such as WireGuard. To use another "
		         "address, a trustee types quit, and then: kalpis join --address ADDRESS");
	else if (is_testing)
		talk_say(TALK_WAIT, "The connections between the trustees are being tested.");
}

static void say_silent(const struct snapshot *s)
{
	const unsigned int trustees = s->desk.people.trustees;
	char own[ADDRESS_TEXT_MAX + 1];
	unsigned int silent = 0;
	bool has_any = false;

	address_format(own, &s->member->address);
	for (unsigned int i = 1; i <= trustees; i++)
		if (snapshot_has_lost_node(s, i) && s->report.result[i] != REACH_NO) {
			talk_say(TALK_WAIT, "%s uses a replacement computer, which has no server.",
			         name_of(s, i));
			silent++;
		}
	for (unsigned int slot = 0; slot < SLOT_HOSTS; slot++) {
		if (!is_used(s, slot) || s->report.result[slot] != REACH_NO ||
		    (slot_is_trustee(slot) && !s->desk.has_chain && s->member->slot != SLOT_ORGANISER))
			continue;
		talk_say(TALK_WAIT, "The computer of %s does not answer.", name_of(s, slot));
		silent += slot_is_trustee(slot);
		has_any = true;
	}
	if (has_any && s->desk.has_chain && s->member->slot < SLOT_HOSTS) {
		talk_say(TALK_PLAIN, "If a computer is lost for good, its owner types this on another:");
		printf("kalpis join %s" INVITATION_SPARE "\n", own);
	}
	if (s->desk.has_chain && silent > (trustees - 1) / 3)
		talk_say(TALK_STOP, "Too few trustees' computers answer. If their servers are off, "
		         "nothing can be put on record, including votes.");
}

/* --- the ballot ------------------------------------------------------------------------------ */

static void say_ballot(const struct snapshot *s)
{
	const struct desk *d = &s->desk;
	uint8_t code[32];

	for (unsigned int i = 1; !d->has_chain && i <= d->people.trustees; i++)
		if (next_has_other_ballot(s, i) && !mem_is_zero(s->bundle[i].ballot, 32))
			talk_say(TALK_STOP, "%s has been shown a different ballot. Nobody can sign while this "
			         "is so. Unless the organiser has just made a correction, call the other "
			         "trustees.", name_of(s, i));
	talk_say(TALK_PLAIN, "The election's fingerprint:");
	pages_digits(d->manifest->election_id);
	if (!d->has_chain && d->me.role == DESK_TRUSTEE) {
		handover_code(code, d->manifest->election_id, &s->roster.slot[1], ROSTER_TRUSTEE_BYTES);
		talk_say(TALK_PLAIN, "Before they sign, the trustees compare this code of 64 characters:");
		pages_digits(code);
	}
}

static void say_trouble(const struct snapshot *s)
{
	struct fault trouble;

	if (member_is_voting(s->member))
		talk_say(TALK_WAIT, "While this machine is in use, what follows may be out of date.");
	if (!member_is_locked(s->member, MEMBER_SERVICE_LOCK) && !next_is_over(s))
		talk_say(TALK_STOP, "This computer is not connected to the others, so what follows may be "
		         "out of date. To connect it, type: kalpis join");
	else if (member_read(&trouble, sizeof(trouble), member_path(s->member, MEMBER_PROBLEM).text) &&
	         trouble.st != ST_OK)
		talk_fault(&trouble);
	if (file_is_there(member_path(s->member, MEMBER_EVIDENCE).text)) {
		talk_say(TALK_STOP, "A server has signed a false record of this election, which this "
		         "computer ignores. Call the observers, and give them this folder:");
		printf("%s\n", member_path(s->member, MEMBER_EVIDENCE).text);
	}
	if (s->report.is_unconfined != 0)
		talk_say(TALK_WAIT, "This computer's Linux lacks Landlock, so the program that talks to "
		         "the network is not kept away from your files.");
}

static void say_awaited(const struct snapshot *s)
{
	const struct desk *d = &s->desk;
	char when[CLOCK_TEXT_BYTES];

	if (d->has_chain && d->due.act == DUE_OPEN && desk_trustees_needed(d) == 0 &&
	    d->due.not_before > clock_unix_min()) {
		clock_format_here(when, d->due.not_before);
		talk_say(TALK_OK, "The trustees have agreed. The servers will open the polls automatically "
		         "at %s.", when);
	} else if (!d->has_chain || d->due.act != DUE_CLOSE || desk_count(d, TX_CLOSE) > 0) {
		workflow_awaited(d);
	}
	if (d->has_chain && d->params->phase == PHASE_ENDED && d->me.role == DESK_TRUSTEE)
		pages_digest(d);
}

void view_state(const struct snapshot *s)
{
	const struct desk *d = &s->desk;
	char file[CLI_TYPED_BYTES], fingerprint[65];

	say_trouble(s);
	/* A trustee who replaces another sees the old ballot until their own server has its key. */
	if (!s->has_desk || (s->lacks_my_key && d->me.role == DESK_TRUSTEE && !d->has_chain &&
	                     s->own[DRIVE_PERSON].len == 0)) {
		talk_say(TALK_WAIT, "Waiting for the election's files from the organiser's computer.");
		return;
	}
	view_heading(d);
	talk_say(TALK_PLAIN, people_is_gateway(&d->me) ? WORDS("This is the server of %s.") :
	         d->me.role == DESK_MACHINE ? WORDS("This is the voting machine \"%s\".") :
	         d->me.role == DESK_TRUSTEE ? WORDS("You are %s, a trustee.") :
	         d->me.role == DESK_OFFICER ? WORDS("You are %s, the organiser.") :
	         WORDS("You are %s, and keep the list of voters."), d->me.name);
	if (s->lacks_my_key) {
		talk_say(TALK_STOP, "The ballot that the organiser sent does not have your key. Somebody "
		         "else could act in your name. Call the trustees now, and tell them not to sign.");
		return;
	}
	if (d->manifest != NULL)
		say_ballot(s);
	view_progress(d);
	if (workflow_is_abandoned(d) && d->me.role == DESK_OFFICER)
		talk_say(TALK_PLAIN, "To start again with the same answers, type quit, and then: kalpis "
		         "new --again");
	if (next_is_over(s)) {
		hex_encode(fingerprint, d->manifest->election_id, 32);
		talk_say(TALK_PLAIN, "Anybody who has a copy of this file can verify the election:");
		printf("kalpis verify %s --fingerprint %s\n",
		       cli_typed(file, member_path(s->member, MEMBER_ARCHIVE).text), fingerprint);
		return;
	}
	if (people_is_gateway(&d->me) && next_is_admitted(s)) {
		talk_say(TALK_PLAIN, "This server is approved. Voters can reach it only if your web server "
		         "forwards to it, by default at 127.0.0.1:8440. Its settings are in this file:");
		printf("%s\n", next_machine_config(s).text);
	}
	say_absent(s);
	if (!d->has_chain)
		say_connections(s);
	say_silent(s);
	if (d->manifest != NULL)
		say_awaited(s);
	for (unsigned int slot = 1; d->manifest == NULL && slot < SLOT_HOSTS; slot++)
		if (is_used(s, slot) && roster_has(&s->roster, slot) &&
		    desk_awaits(d, slot_person(&d->people, slot)))
			talk_say(TALK_LIST, "    We are waiting for %s.", name_of(s, slot));
}

/* --- commands -------------------------------------------------------------------------------- */

static void say_command(const char *word, const char *what)
{
	talk_say(TALK_LIST, "%-7s %s", word, talk_word(what));
}

const char *view_more(const struct snapshot *s)
{
	const struct desk *d = &s->desk;

	if (d->me.role == DESK_MACHINE)
		return next_is_admitted(s) && !people_is_gateway(&d->me) ?
		       WORDS("start this machine, or set up its printer") : NULL;
	if (d->me.role == DESK_TRUSTEE)
		return d->has_chain && (d->due.act <= DUE_CONFIRM || d->due.act == DUE_MIX) ?
		       WORDS("go on without a trustee who is missing") : NULL;
	return d->due.act == DUE_NOTHING ? WORDS("record the lot that you draw to settle a tie") :
	       d->has_chain ? WORDS("notices, voting hours, lost cards, ties and other changes") :
	       d->me.role == DESK_OFFICER ? WORDS("correct the ballot or a name") : NULL;
}

static void say_next(const struct snapshot *s, struct next next)
{
	if (motion_waits(&s->desk, TX_KIOSK_CLOSING))
		talk_say(TALK_STOP, "A voting machine has late votes. They will be LOST unless enough "
		         "trustees approve them before the count.");
	if (next.has_request)
		talk_say(TALK_NEXT, "You are asked for your approval. To read the request, type: more");
	if (next_is_registrar(s) &&
	    file_is_there(drive_home_file(s->member, DRIVE_PERSON, "cards.pdf").text))
		talk_say(TALK_NEXT, "The voting cards are still on this computer. To print and delete "
		         "them, type: more");
	switch (next.kind) {
	case NEXT_NOTHING:
		break;
	case NEXT_DIALOGUE:
		talk_say(TALK_NEXT, "It is your turn. When you are ready, type: go");
		break;
	case NEXT_OPEN:
		talk_say(TALK_NEXT, "When the polls are to open, type: open");
		break;
	case NEXT_CLOSE:
		talk_say(TALK_NEXT, "When the polls are to close, type: close");
		break;
	case NEXT_COUNT:
		talk_say(TALK_NEXT, "To help with the count, type: count");
		break;
	}
}

void view_commands(const struct snapshot *s, struct next next)
{
	const bool is_sound = s->has_desk && !s->lacks_my_key;

	if (is_sound)
		say_next(s, next);
	talk_say(TALK_PLAIN, "This screen updates by itself. You can also type:");
	if (is_sound && view_more(s) != NULL)
		say_command("more", view_more(s));
	if (is_sound && s->member->slot == SLOT_ORGANISER && !next_is_over(s))
		say_command("invite", WORDS("replace somebody's invitation"));
	if (is_sound && s->desk.has_chain)
		say_command("watch", WORDS("see the nodes and the chain of an election, live"));
	say_command("quit", WORDS("leave this screen; this computer goes on taking part"));
	if (!is_sound || !s->desk.has_chain || next_is_over(s))
		say_command("stop", WORDS("leave this screen, and stop taking part"));
}
