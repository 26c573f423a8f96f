/*
 * view.c: composes the text of the officials' screen from the situation (view.h).
 */
#include "tally-server/join/screen/view.h"

#include "common/base/alloc.h"
#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/define/vote_number.h"
#include "common/desk/network.h"
#include "common/desk/review/pages.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_complaints.h"
#include "common/explain/result_words.h"
#include "common/net/ports.h"
#include "common/prompt/platform.h"
#include "common/prompt/prompt.h"
#include "common/text/hex.h"
#include "common/text/wordlist.h"
#include "common/transport/network/comparison.h"
#include "common/view/describe.h"
#include "common/words/words.h"
#include "tally-server/join/further/next_step.h"
#include "tally-server/join/hand_count/step.h"
#include "tally-server/join/nearby/further_machine.h"
#include "tally-server/join/invite.h"
#include "tally-server/join/leave/request.h"
#include "tally-server/join/register_step.h"
#include "tally-server/join/replace.h"
#include "tally-server/join/run_off/offer.h"
#include "tally-server/join/screen/desk_view.h"
#include "tally-server/join/screen/public_view.h"
#include "tally-server/join/nearby/pairing_dialogue.h"
#include "tally-server/join/screen/warnings.h"
#include "tally-server/join/result_folder.h"
#include "tally-server/join/usb_export.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- the election ---------------------------------------------------------------------------- */

static void write_title(char out[static VIEW_TEXT], const struct workspace *d)
{
	(void)snprintf(out, VIEW_TEXT, "%s%s",
	               d->people.is.is_rehearsal ? talk_word("REHEARSAL. ") : "", d->people.title);
}

void view_print_heading(const struct workspace *d)
{
	char title[VIEW_TEXT], stage[WORKFLOW_STAGE];

	write_title(title, d);
	workflow_stage(stage, d);
	talk_say(TALK_PLAIN, "%s. %s", title, stage);
}

void view_turnout(char out[static VIEW_TEXT], const struct workspace *d)
{
	struct state_summary now;

	out[0] = '\0';
	if (!d->has_chain || d->due.act < DUE_CLOSE || d->due.act >= DUE_NOTHING)
		return;
	election_summary(d->audit.election, &now);
	(void)snprintf(out, VIEW_TEXT,
	               words_count(words_locale(), "%u vote has been cast so far.",
	                           "%u votes have been cast so far.", now.live),
	               now.live);
}

static void add_note(void *to, const char *text)
{
	notices_add(to, TALK_LIST, "%s", text);
}

static void add_remark(void *to, const char *text)
{
	notices_add(to, TALK_PLAIN, "%s", text);
}

/* v may be NULL. */
static void add_chart(struct officials_view *v, size_t headline, const struct result_contest *c,
                      struct result_locale l)
{
	struct view_chart *chart;

	if (v == NULL || v->charts == LIMIT_CONTESTS)
		return;
	chart = &v->chart[v->charts++];
	*chart = (struct view_chart){ .headline = headline, .before = v->body.count };
	for (unsigned int way = 0; way < c->ways; way++)
		describe_counts(&chart->bars, c, way, l);
}

static void add_complaints(struct notices *to, const struct workspace *d, const char *tag)
{
	const struct audit *a = &d->audit;
	char text[RESULT_TEXT];
	uint32_t voters;

	for (const struct audit_report *r = a->reports; r < a->reports + a->reports_len; r++)
		if (complaints_is_current(&voters, a, r) && voters > 0) {
			const struct person *machine = people_machine(&d->people, r->about.index + 1U);

			add_remark(to,
			           result_complaints_text(text, r, machine != NULL ? machine->name : "", tag));
		}
}

static void add_result(struct notices *to, struct officials_view *v, const struct workspace *d)
{
	const struct result_locale l = { 0, words_user_language() };
	char text[RESULT_TEXT];
	struct result *r;

	if (workflow_is_abandoned(d))
		notices_add(to, TALK_PLAIN, "No votes were counted, and there is no result.");
	if (!d->has_chain || d->due.act != DUE_NOTHING)
		return;
	if (result_new(&r, d->audit.election, false) != ST_OK) {
		notices_add(to, TALK_STOP, "There is not enough memory to show the result.");
		return;
	}
	register_step_add_result(to, d, r);
	add_complaints(to, d, l.tag);
	notices_add(to, declare_all(r).state == DECLARED_IN_DOUBT ? TALK_PLAIN : TALK_OK,
	            "This computer has checked the election and counted this result:");
	for (uint16_t i = 0; i < r->posts_len; i++) {
		const struct result_contest *c = result_post(r, i);
		const struct declared_text note = declared_note(c, l.tag);
		const size_t headline = to->count;

		notices_add(to, TALK_PLAIN, "%s%s %s", result_title(c, l).text,
		            strchr(result_title(c, l).text, '?') != NULL ? "" : ":",
		            result_headline(text, c, l));
		if (note.text[0] != '\0')
			notices_add(to, note.state == DECLARED_IN_DOUBT ? TALK_STOP : TALK_LIST, "%s",
			            note.text);
		add_chart(v, headline, c, l);
		result_outcome_notes(&(struct result_lines){ add_note, to }, c, l);
		result_notices(&(struct result_lines){ add_note, to }, c, l);
	}
	result_election_decisions(&(struct result_lines){ add_remark, to }, r, l);
	result_remarks(&(struct result_lines){ add_remark, to }, r, l);
	result_free(r);
}

void view_add_result(struct notices *to, const struct workspace *d)
{
	add_result(to, NULL, d);
}

/* Where ballots are shuffled, a trustee's shuffle comes before the shares. */
static void add_shares(struct officials_view *v, const struct workspace *d)
{
	const unsigned int needed = d->manifest->threshold;
	const bool shuffles = d->due.act == DUE_MIX;
	struct state_summary now;
	trustee_set done;

	election_summary(d->audit.election, &now);
	done = shuffles ? d->params->mixing.members & (trustee_set)~d->due.by : now.shared;
	for (unsigned int i = 1; i <= d->manifest->trustees_len; i++)
		pane_add_bar(&v->shares, trustee_in(done, i) ? STYLE_GOOD : STYLE_PLAIN,
		             d->manifest->trustees[i - 1].name, trustee_in(done, i) ? 1000 : PANE_ENCRYPTED,
		             !trustee_in(done, i) ? talk_word("not yet") :
		             shuffles             ? talk_word("has shuffled") :
		                                    talk_word("share has arrived"));
	if (!shuffles)
		notices_add(&v->body, TALK_PLAIN,
		            words_count(words_locale(), "%u share has arrived. The result needs %u.",
		                        "%u shares have arrived. The result needs %u.",
		                        trustee_count(done)),
		            trustee_count(done), needed);
}

/* Only the result folder has the earlier votes' archives beside the last. */
static void add_evening(struct notices *to, const struct snapshot *s)
{
	char folder[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES], file[CLI_TYPED_BYTES], fingerprint[65];

	if (s->workspace.manifest->previous.number == 0 || !result_folder_is_due(s) ||
	    !result_folder_is_current(folder, s) ||
	    file_join(path, sizeof(path), folder, "election.kalpis") != ST_OK)
		return;
	hex_encode(fingerprint, manifest_poster_id(s->workspace.manifest), 32);
	notices_add(to, TALK_PLAIN, "To verify all the votes, with the fingerprint on the poster:");
	notices_add(to, TALK_VERBATIM, "kalpis verify %s --fingerprint %s", cli_typed(file, path),
	            fingerprint);
}

static void add_files(struct officials_view *v, const struct roles *all)
{
	struct notices *to = &v->verification;
	const struct role *main = roles_main(all);
	char file[CLI_TYPED_BYTES], fingerprint[65];

	if (result_folder_is_due(main->now))
		result_folder_describe(&v->awaited, main->now);
	if (!platform()->has_shell)
		return;
	/* The frame is too narrow for a path and a fingerprint, and this command asks for that. */
	if (prompt_is_full() && result_folder_is_due(main->now)) {
		notices_add(to, TALK_PLAIN,
		            "To verify the election, type this in the folder with the sheet to sign, or in "
		            "a copy of it:");
		notices_add(to, TALK_VERBATIM, "%s", "kalpis election.kalpis");
		return;
	}
	hex_encode(fingerprint, main->now->workspace.manifest->election_id, 32);
	notices_add(to, TALK_PLAIN, "Anybody who has a copy of this file can verify the election:");
	notices_add(to, TALK_VERBATIM, "kalpis verify %s --fingerprint %s",
	            cli_typed(file, member_path(&main->member, MEMBER_ARCHIVE).text), fingerprint);
	add_evening(to, main->now);
}

/* --- this computer --------------------------------------------------------------------------- */

/* A trustee who replaces another sees the old ballot until their own server has its key. */
static bool awaits_files(const struct snapshot *s)
{
	return !s->has_workspace || (s->lacks_my_key && s->workspace.me.role == PERSON_TRUSTEE &&
	                             !s->workspace.has_chain && s->held.own[PROGRAM_PERSON].len == 0);
}

/* A machine's copy of the record stands still while it takes votes. */
static bool is_behind_own_closing(const struct snapshot *s)
{
	char path[LIMIT_PATH_BYTES];

	return s->has_workspace && s->workspace.has_chain && next_is_admitted(s) &&
	       s->workspace.params->phase < PHASE_CLOSED &&
	       file_join(path, sizeof(path), next_machine_receipts(s).text,
	                 phrase("closing-%u.txt", next_machine_number(s) - 1).text) == ST_OK &&
	       file_is_there(path);
}

static void add_problems(struct notices *to, const struct role *r)
{
	const struct member *m = &r->member;
	struct fault trouble;

	warnings_of_disk(to, m);
	if (r->trouble.st != ST_OK) {
		notices_fault(to, &r->trouble);
		return;
	}
	if (member_is_voting(m))
		notices_add(to, TALK_WAIT,
		            "While this machine is in use, what follows may be out of "
		            "date.");
	if (!r->is_connected && !next_is_over(r->now))
		notices_add(to, TALK_STOP,
		            "This computer is not connected to the others, so what follows "
		            "may be out of date. To connect it, type: kalpis join");
	else if (member_read(&trouble, sizeof(trouble), member_path(m, MEMBER_PROBLEM).text) &&
	         trouble.st != ST_OK)
		notices_fault(to, &trouble);
	if (file_is_there(member_path(m, MEMBER_EVIDENCE).text)) {
		notices_add(to, TALK_STOP,
		            "A server has signed a false record of this election, which "
		            "this computer ignores. Call the observers, and give them this folder:");
		notices_add(to, TALK_VERBATIM, "%s", member_path(m, MEMBER_EVIDENCE).text);
	}
	if (r->now->report.is_unconfined != 0)
		notices_add(to, TALK_WAIT,
		            "This computer's Linux lacks Landlock, so the program that "
		            "talks to the network is not kept away from your files.");
	if (r->now->lacks_my_key && !awaits_files(r->now))
		notices_add(to, TALK_STOP,
		            "The ballot that the organiser sent does not have your key. "
		            "Somebody else could act in your name. Call the trustees now, and tell them "
		            "not to sign.");
}

/* The organiser can find two ballots with the same six words, so they appear only after the code
 * has been compared. */
static void add_identity(struct notices *to, const struct roles *all)
{
	const struct role *main = roles_main(all);
	const struct workspace *d = &main->now->workspace;
	char words[WORDLIST_TEXT];

	notices_add(to, TALK_PLAIN,
	            all->count > 1               ? WORDS("You are %s, the organiser and a trustee.") :
	            people_is_gateway(&d->me)    ? WORDS("This is the server of %s.") :
	            d->me.role == PERSON_MACHINE ? WORDS("This is the voting machine \"%s\".") :
	            d->me.role == PERSON_TRUSTEE ? WORDS("You are %s, a trustee.") :
	            d->me.role == PERSON_OFFICER ? WORDS("You are %s, the organiser.") :
	                                           WORDS("You are %s, and keep the list of voters."),
	            d->me.name);
	if (!d->has_chain || d->due.act < DUE_OPEN || d->due.act > DUE_CLOSE || !role_is_sound(main) ||
	    d->me.role == PERSON_MACHINE)
		return;
	wordlist_text(words, manifest_poster_id(d->manifest));
	notices_add(to, TALK_PLAIN, "On the poster: %s", words);
}

/* --- the computers --------------------------------------------------------------------------- */

static const char *role_text(const struct role *r, const struct person *p)
{
	if (p->role == PERSON_TRUSTEE)
		return p->number == r->computers.officer_trustee ? talk_word("organiser, trustee") :
		                                                   talk_word("trustee");
	if (p->role == PERSON_MACHINE)
		return people_is_gateway(p) ? talk_word("voting website") : talk_word("voting machine");
	return p->role == PERSON_OFFICER ? talk_word("organiser") : talk_word("list of voters");
}

static void add_rows(struct officials_view *v, const struct role *r)
{
	const struct situation *s = &r->situation;

	for (const struct participant *p = s->of; p < s->of + s->count && v->rows < SLOTS; p++) {
		struct view_row *row = &v->row[v->rows];

		/* Voting machines do not hear from each other. */
		if (!p->has_row || (r->member.slot >= SLOT_HOSTS && p->person->role == PERSON_MACHINE &&
		                    !p->computer->is_here))
			continue;
		row->of = p;
		row->role = role_text(r, p->person);
		(void)snprintf(row->name, sizeof(row->name), "%s", p->person->name);
		situation_state_text(row->state, p);
		if (p->state == COMPUTER_NOT_STARTED && !p->computer->is_here)
			notices_add(&row->obstacles, TALK_WAIT, "Go to the machine \"%s\", and start it.",
			            row->name);
		v->rows++;
	}
}

static void add_other_ways(struct officials_view *v, const struct member *m)
{
	struct network_interface all[NETWORK_INTERFACES];
	const size_t count = m->has_given_address ? 0 : network_list(all);

	notices_add(&v->awaited, TALK_NEXT, "A computer in this room needs no invitation. Type: pair");
	for (size_t i = 0; i < count; i++)
		if (strcmp(all[i].host, m->address.host) != 0)
			notices_add(&v->advice, TALK_PLAIN,
			            "If the others are on this computer's other network or VPN, type quit, and "
			            "then: kalpis join --address %s",
			            all[i].host);
}

/* The organiser's own role as a trustee needs none, even before the roster has it. */
static void add_invitations(struct officials_view *v, const struct roles *roles)
{
	const struct role *organiser = &roles->role[0];
	const struct member *m = &organiser->member;
	struct invitations all;
	bool has_any = false;

	invite_load(&all, m);
	for (struct view_row *row = v->row; row < v->row + v->rows; row++) {
		const unsigned int slot = slot_of_person(&organiser->now->workspace.people,
		                                         row->of->person);

		if (roster_has(&organiser->now->held.roster, slot) ||
		    slot == roles->role[roles->count - 1].member.slot)
			continue;
		if (all.slot[slot].expires_s <= clock_unix_s()) {
			notices_add(&v->body, TALK_WAIT,
			            "The invitation for %s has expired. For a new one, "
			            "type: invite",
			            row->name);
			continue;
		}
		invite_format(row->invitation, &all, m, slot);
		has_any = true;
	}
	if (!has_any)
		return;
	notices_add(&v->awaited, TALK_NEXT,
	            "Send each line privately to its owner, who types it in a "
	            "terminal. It works once. Keep this computer switched on.");
	if (ports_loopback(m->address.host) != NULL)
		notices_add(&v->body, TALK_WAIT,
		            "These invitations work only on this computer. For "
		            "others, connect it to a network, type quit, and then: kalpis join");
	else
		add_other_ways(v, m);
}

static struct notices *place_of(struct officials_view *v, const struct obstacle *o)
{
	for (struct view_row *row = v->row; row < v->row + v->rows; row++)
		if (row->of->person == o->who)
			return &row->obstacles;
	return &v->body;
}

/* The situation knows no addresses, so the advice that needs one is added here, once. */
static void add_obstacles(struct officials_view *v, const struct role *r, bool has_invitations)
{
	struct notices *to = &v->body;
	const struct situation *s = &r->situation;
	const struct workspace *d = &r->now->workspace;
	bool has_absent = false, has_unreachable = false, has_silent = false;

	for (const struct obstacle *o = s->obstacle; o < s->obstacle + s->obstacles; o++) {
		has_absent |= o->kind == OBSTACLE_NOT_JOINED;
		has_silent |= (o->kind == OBSTACLE_SILENT && o->number == 0) ||
		              o->kind == OBSTACLE_ISOLATED;
		if (o->kind != OBSTACLE_NOT_JOINED && o->kind != OBSTACLE_SLOW_DRIVE)
			situation_say_obstacle(place_of(v, o), o, d);
		if (o->kind == OBSTACLE_UNREACHABLE) {
			const struct address *at = &r->now->held.bundle[o->other->number].address;

			notices_add(place_of(v, o), TALK_LIST, "    That is %s, ports %u to %u.", at->host,
			            at->base, at->base + PORT_BLOCK - 1);
			has_unreachable = true;
		}
	}
	if (has_absent && !has_invitations)
		notices_add(to, TALK_WAIT,
		            "Those who have not joined need their invitation, which is on "
		            "the organiser's screen.");
	if (has_unreachable)
		notices_add(to, TALK_PLAIN,
		            "Nobody can sign until the trustees reach each other. Open "
		            "these ports, or connect the computers with a VPN such as WireGuard. To use "
		            "another address, a trustee types quit, and then: kalpis join --address "
		            "ADDRESS");
	if (has_silent && r->member.slot < SLOT_HOSTS) {
		notices_add(to, TALK_PLAIN,
		            "If a computer is on this network but is not found within a minute, type this "
		            "on it:");
		notices_add(to, TALK_VERBATIM, "kalpis join %s", r->member.address.host);
	}
	replace_add_advice(to, r);
	situation_say_slow_drives(to, s);
}

static void add_body(struct officials_view *v, const struct roles *all)
{
	const struct role *r = roles_main(all), *first = &all->role[0];
	const struct situation *s = &r->situation;
	const struct workspace *d = &r->now->workspace;
	const bool invites = first->member.slot == SLOT_ORGANISER && first->now->has_workspace;
	const size_t before = v->body.count;
	/* After the last signature, the computers make block 0. */
	const bool is_signed = d->manifest != NULL && !d->has_chain && next_of(r).kind == NEXT_NOTHING;

	add_result(&v->body, v, d);
	if (!s->is_over)
		add_rows(v, r);
	if (invites)
		add_invitations(v, all);
	add_obstacles(v, r, invites);
	situation_say_awaited(&v->awaited, s, d);
	if (v->body.count == before && v->awaited.count + s->obstacles == 0 &&
	    (s->is_working || is_signed))
		notices_add(&v->awaited, TALK_WAIT, "The computers are working on the next step.");
	if (d->manifest != NULL && v->step == TURN_STEPS && d->params->phase == PHASE_ENDED)
		add_shares(v, d);
	if (r->is_connected)
		situation_say_margin(s->spare_nodes > 0 ? &v->margin : &v->body, s, d);
	if (s->is_over) {
		add_files(v, all);
	} else if (d->manifest != NULL && !d->has_chain && d->me.role != PERSON_OFFICER) {
		notices_add(&v->body, TALK_PLAIN, "The trustees compare this code before they sign:");
		comparison_add_words(&v->body, d->manifest->election_id, &r->now->held.roster);
	} else if (d->has_chain && d->params->phase == PHASE_ENDED && d->me.role == PERSON_TRUSTEE) {
		replace_add_digest(&v->body, r);
	} else if (people_is_gateway(&d->me) && next_is_admitted(r->now)) {
		notices_add(&v->body, TALK_PLAIN,
		            "This server is approved. Voters can reach it only if "
		            "your web server forwards to it, by default at 127.0.0.1:8440. Its settings "
		            "are in this file:");
		notices_add(&v->body, TALK_VERBATIM, "%s", next_machine_config(r->now).text);
	}
}

/* --- what this person can do ----------------------------------------------------------------- */

static void add_next(struct officials_view *v, const struct role *r, const struct roles *all)
{
	static const char *const SENTENCES[] = {
		[NEXT_DIALOGUE] = WORDS("It is your turn. When you are ready, type: go"),
		[NEXT_OPEN] = WORDS("When the polls are to open, type: open"),
		[NEXT_CLOSE] = WORDS("When the polls are to close, type: close"),
		[NEXT_COUNT] = WORDS("To help with the count, type: count"),
	};
	const struct next next = next_of(r);
	struct notices *to = &v->next;

	if (next.has_request)
		notices_add(to, TALK_NEXT,
		            "You are asked for your approval. To read the request, type: "
		            "more");
	desk_view_add(to, &v->advice, r);
	if (next.kind == NEXT_COUNT && next.is_advised && r->now->workspace.due.act == DUE_END)
		notices_add(to, TALK_NEXT, "To end the voting, so that the count can begin, type: count");
	else if (next.kind != NEXT_NOTHING && (next.is_advised || next.kind == NEXT_DIALOGUE))
		notices_add(to, TALK_NEXT, "%s", talk_word(SENTENCES[next.kind]));
	if (!workflow_is_abandoned(&r->now->workspace) || r->member.slot != SLOT_ORGANISER ||
	    next_step_is_under_way(&r->now->workspace))
		return;
	if (next_step_is_offered(all))
		notices_add(to, TALK_NEXT, "To vote again on these computers, type: next");
	notices_add(to, TALK_NEXT,
	            "To start again with the same answers, type quit, and then: "
	            "kalpis new --again");
}

static void offer(struct officials_view *v, bool is_offered, const char *word, const char *what)
{
	if (is_offered)
		v->command[v->commands++] = (struct view_command){ word, talk_word(what) };
}

static void offer_step(struct officials_view *v, const struct roles *all)
{
	static const char *const WHAT[] = {
		[NEXT_DIALOGUE] = WORDS("take your turn"),
		[NEXT_OPEN] = WORDS("agree to open the polls"),
		[NEXT_CLOSE] = WORDS("agree to close the polls"),
		[NEXT_COUNT] = WORDS("take part in the count"),
	};
	enum next_kind offered = NEXT_NOTHING;

	for (size_t i = 0; i < all->count; i++) {
		const struct next next = next_of(&all->role[i]);

		offer(v, next.kind != NEXT_NOTHING && next.kind != offered, next_word(next.kind),
		      WHAT[next.kind]);
		offered = next.kind;
	}
}

/* In every language, a sentence that names a command ends with it. */
static void find_action(struct officials_view *v)
{
	const struct notice *n = v->next.list, *end = n + v->next.count;

	while (n < end && n->sign != TALK_NEXT)
		n++;
	for (size_t i = 0; n < end && strrchr(n->text, ' ') != NULL && i < v->commands; i++)
		if (strcmp(strrchr(n->text, ' ') + 1, v->command[i].word) == 0)
			v->action = v->command[i].word;
}

static void add_commands(struct officials_view *v, const struct roles *all)
{
	const struct role *main = roles_main(all), *first = &all->role[0];
	const struct workspace *d = &main->now->workspace;
	const bool is_sound = role_is_sound(main), is_over = next_is_over(main->now);
	const bool invites = role_is_sound(first) && first->member.slot == SLOT_ORGANISER && !is_over;
	const char *more = next_more(main) != NULL ? next_more(main) : next_more(first);

	if (next_of(main).has_request)
		more = WORDS("read the request that needs your approval");
	offer_step(v, all);
	offer(v, is_sound && d->has_chain && d->due.act == DUE_NOTHING, "details",
	      WORDS("see the votes for each answer"));
	offer(v, register_step_command(all) != NULL, "register", register_step_command(all));
	offer(v, hand_count_step_command(all) != NULL, "papers", hand_count_step_command(all));
	offer(v,
	      first->member.slot == SLOT_ORGANISER && is_sound && d->has_chain &&
	          d->params->phase > PHASE_OPEN && d->manifest->hall.is_set &&
	          !workflow_is_abandoned(d),
	      "complaints", WORDS("report how many voters complained about a machine"));
	offer(v, more != NULL, "more", more);
	offer(v, next_step_is_offered(all), "next", WORDS("hold another vote on these computers"));
	offer(v, next_step_offers_pack(all), "pack", WORDS("print the cards for a later vote now"));
	offer(v, invites && pairing_is_needed(first->now), "pair",
	      WORDS("let a computer in this room join without an invitation"));
	offer(v, invites, "invite",
	      invites && further_machine_is_possible(first->now) ?
	          WORDS("add a voting machine, or replace one") :
	          WORDS("replace somebody's invitation"));
	offer(v, is_sound && d->has_chain && !is_over, "code",
	      WORDS("show the 24 words to compare with a voting machine"));
	offer(v, is_sound && d->manifest != NULL && !is_over, "digits",
	      WORDS("show the election's fingerprint"));
	offer(v, is_sound && d->has_chain, "watch",
	      WORDS("see the nodes and the chain of an election, live"));
	offer(v, is_sound && main->member.slot < SLOT_HOSTS, "page",
	      WORDS("show the public page's QR code, or switch the page off or on"));
	offer(v, usb_export_is_possible(all), "save", WORDS("copy the documents to a USB drive"));
	offer(v, leave_request_is_made(all) && !is_over, "keep",
	      WORDS("withdraw the request to destroy the keys"));
	offer(v, true, "quit", WORDS("leave this screen; this computer goes on taking part"));
	offer(v, true, "stop", WORDS("leave this screen, and stop taking part"));
}

/* Once nothing else is asked of the organiser.  It follows the folder with the sheet. */
static void add_last_step(struct officials_view *v, const struct roles *all)
{
	const struct snapshot *s = all->role[0].now;
	char folder[LIMIT_PATH_BYTES];

	for (size_t i = 0; i < v->next.count; i++)
		if (v->next.list[i].sign == TALK_NEXT || v->next.list[i].sign == TALK_WAIT)
			return;
	if (all->role[0].member.slot != SLOT_ORGANISER || !role_is_sound(&all->role[0]) ||
	    !result_folder_is_due(s) || !result_folder_is_current(folder, s) ||
	    s->workspace.audit.verdict != AUDIT_GOOD || next_step_is_under_way(&s->workspace))
		return;
	notices_add(&v->awaited, TALK_NEXT,
	            next_step_is_offered(all) ?
	                WORDS("Print and sign the sheet. Then type next for another vote, or stop to "
	                      "finish.") :
	                WORDS("Print and sign the sheet. To finish, type: stop"));
}

/* --- the whole view -------------------------------------------------------------------------- */

struct officials_view *view_compose(const struct roles *all)
{
	struct officials_view *v = alloc_zero(1, sizeof(*v));
	const struct role *main = roles_main(all);

	if (v == NULL)
		return NULL;
	add_problems(&v->problems, main);
	if (v->problems.count == 0 && all->count > 1)
		add_problems(&v->problems, &all->role[main == all->role]);
	add_commands(v, all);
	usb_export_add_advice(&v->next, all);
	leave_request_announce(&v->body, all);
	if (leave_request_is_made(all) && !next_is_over(main->now))
		notices_add(&v->next, TALK_NEXT, "To withdraw the request to destroy the keys, type: keep");
	if (awaits_files(main->now)) {
		if (main->trouble.st == ST_OK)
			notices_add(&v->body, TALK_WAIT,
			            "Waiting for the election's files from the "
			            "organiser's computer.");
		return v;
	}
	write_title(v->title, &main->now->workspace);
	v->user = main->now->workspace.me.name;
	if (is_behind_own_closing(main->now)) {
		notices_add(&v->body, TALK_OK, "This machine has closed.");
		return v;
	}
	v->step = turn_step(&main->now->workspace);
	workflow_stage(v->stage, &main->now->workspace);
	if (prompt_is_full() && role_is_sound(main) && next_step_may_succeed(main->now))
		(void)snprintf(v->stage, sizeof(v->stage), "%s", talk_word("Preparing the next vote."));
	add_identity(&v->identity, all);
	if (!role_is_sound(main))
		return v;
	view_turnout(v->turnout, &main->now->workspace);
	if (v->turnout[0] != '\0') {
		struct state_summary now;

		election_summary(main->now->workspace.audit.election, &now);
		v->votes = now.live;
		v->voters = now.voters;
	}
	public_view_add(v, all);
	warnings_of_election(&v->body, all);
	next_step_add_state(&v->body, all);
	add_body(v, all);
	warnings_of_computer(&v->body, &v->advice, all);
	for (size_t i = 0; i < all->count; i++)
		if (role_is_sound(&all->role[i]))
			add_next(v, &all->role[i], all);
	register_step_add_next(&v->next, all);
	run_off_add_next(&v->next, all);
	add_last_step(v, all);
	find_action(v);
	return v;
}

void view_free(struct officials_view *v)
{
	if (v == NULL)
		return;
	notices_free(&v->problems);
	notices_free(&v->identity);
	notices_free(&v->body);
	notices_free(&v->verification);
	notices_free(&v->awaited);
	notices_free(&v->margin);
	notices_free(&v->advice);
	notices_free(&v->next);
	pane_clear(&v->shares);
	for (size_t i = 0; i < v->rows; i++)
		notices_free(&v->row[i].obstacles);
	for (size_t i = 0; i < v->charts; i++)
		pane_clear(&v->chart[i].bars);
	free(v);
}

void view_add_invitation(struct notices *to, const struct view_row *row)
{
	const struct person *p = row->of->person;

	if (row->invitation[0] == '\0')
		return;
	notices_add(to, TALK_PLAIN,
	            p->role == PERSON_TRUSTEE ?
	                WORDS("Invitation for %s, trustee:") :
	            p->role == PERSON_REGISTRAR ?
	                WORDS("Invitation for %s, who keeps the list of voters:") :
	            people_is_gateway(p) ?
	                WORDS("Invitation for the server of the voting website %s:") :
	                WORDS("Invitation for the voting machine \"%s\":"),
	            row->name);
	notices_add(to, TALK_VERBATIM, "kalpis join %s", row->invitation);
}

void view_add_lines(struct notices *to, const struct officials_view *v)
{
	notices_append(to, &v->problems);
	if (v->title[0] != '\0')
		notices_add(to, TALK_PLAIN, "%s. %s", v->title, v->stage);
	notices_append(to, &v->identity);
	if (v->turnout[0] != '\0')
		notices_add(to, TALK_PLAIN, "%s", v->turnout);
	for (const struct view_row *row = v->row; row < v->row + v->rows; row++)
		if (row->invitation[0] == '\0')
			notices_add(to, TALK_LIST, "%s (%s): %s", row->name, row->role, row->state);
		else
			view_add_invitation(to, row);
	for (size_t i = 0; i < v->rows; i++)
		notices_append(to, &v->row[i].obstacles);
	notices_append(to, &v->body);
	notices_append(to, &v->awaited);
	notices_append(to, &v->verification);
}

void view_print(const struct officials_view *v)
{
	struct notices lines = { .count = 0 };

	view_add_lines(&lines, v);
	notices_append(&lines, &v->margin);
	notices_append(&lines, &v->advice);
	notices_flush(&lines);
}

void view_add_commands(struct notices *to, const struct officials_view *v)
{
	size_t width = strlen("details");

	for (size_t i = 0; i < v->commands; i++)
		width = strlen(v->command[i].word) > width ? strlen(v->command[i].word) : width;
	notices_add(to, TALK_PLAIN, "This screen updates by itself. You can also type:");
	for (size_t i = 0; i < v->commands; i++) {
		char word[TALK_LINE];

		(void)snprintf(word, sizeof(word), "%-*s", (int)width, v->command[i].word);
		notices_add(to, TALK_LIST, "%s %s", word, v->command[i].what);
	}
}
