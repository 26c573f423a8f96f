/*
 * cmd_meeting.c: `kalpis meeting`: starts or resumes a meeting at a terminal, and runs the
 * chair's main prompt.
 *
 * Invariant: the limits of voting on one computer are shown before any card is made.  At the
 * main prompt, Enter alone changes nothing.
 */
#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/desk/data_home.h"
#include "common/prompt/answer.h"
#include "common/text/number.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/actions/acceptance.h"
#include "tally-server/hosted/election/meeting/actions/finish.h"
#include "tally-server/hosted/election/meeting/actions/rehearsal.h"
#include "tally-server/hosted/election/meeting/actions/undo.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/round/cards.h"
#include "tally-server/hosted/election/meeting/round/laptops.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"
#include "tally-server/hosted/election/meeting/round/phones.h"
#include "tally-server/hosted/election/meeting/round/recovery.h"
#include "tally-server/hosted/election/meeting/round/voting.h"
#include "tally-server/hosted/election/meeting/terminal/terminal.h"
#include "tally-server/officer/officer.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { TRIES = 60 };

struct meeting_options meeting_opt = { .trustee_page = "" };

/* --- starting --------------------------------------------------------------------------------- */

static enum status make_folder(struct meeting *h, const char *home, struct fault *fault)
{
	uint64_t now = clock_unix_s();
	enum status st = ST_EXISTS;

	/* The folder's name contains the time in seconds. If it is taken, the following seconds are
	 * tried. */
	for (unsigned int i = 0; i < TRIES && st == ST_EXISTS; i++) {
		const char *name = FORMAT("evening-%llu", (unsigned long long)now + i);

		if ((st = file_join(h->folder.path, sizeof(h->folder.path), home, name)) == ST_OK)
			st = file_make_folder(h->folder.path, FILE_PRIVATE);
	}
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "the folder %s cannot be made", h->folder.path);
}

static enum status ask_title(struct meeting *h, struct fault *fault)
{
	const struct meeting_prompt before = meeting_set_prompt(
		(struct meeting_prompt){ .may_go_back = false });
	enum status st = meeting_ask_name(h->title, sizeof(h->title), false,
	                                  WORDS("What is this meeting called?"));

	(void)meeting_set_prompt(before);
	return st == ST_OK ? ST_OK : talk_interrupted(fault);
}

static enum status begin(struct meeting *h, const char *home, struct fault *fault)
{
	enum status st = ST_OK;

	h->stated_minimum = h->is_rehearsal ? 0 : (unsigned int)meeting_opt.minimum;
	if (h->is_rehearsal) {
		talk_say(TALK_PLAIN, "REHEARSAL. Made-up members hold a meeting on this computer.");
		meeting_fill_rehearsal(h);
	} else {
		talk_say(TALK_PLAIN, "You can type back or help at any question.");
		if ((st = ask_title(h, fault)) != ST_OK)
			return st;
	}
	if ((st = make_folder(h, home, fault)) != ST_OK || (st = meeting_lock(h)) != ST_OK)
		return st;
	return meeting_save(h, fault);
}

static enum status prepare_phones(struct meeting *h, struct fault *fault)
{
	enum status st;

	if (meeting_opt.phones != NULL && !h->has_cards && !h->is_rehearsal)
		return (st = meeting_use_phones(h, meeting_opt.phones, fault)) == ST_OK &&
		       meeting_opt.phone_trustees && h->trustee[0][0] == '\0' ?
		       meeting_use_phone_trustees(h, meeting_opt.trustee_page, fault) : st;
	if (meeting_opt.phones != NULL && strstr(h->origin, meeting_opt.phones) == NULL)
		talk_say(TALK_WAIT, "The cards have been made, so the address for phones cannot be "
		         "changed.");
	return h->origin[0] == '\0' || h->is_open ? ST_OK : meeting_serve_placeholder(h, fault);
}

/* Asks for the members and then the trustees. The chair can go back from each step to the previous
 * one. */
static enum status ask_people(struct meeting *h, struct fault *fault)
{
	for (;;) {
		enum status st = h->trustee[0][0] == '\0' && !h->has_cards ? meeting_ask_members(h, fault) :
		                 ST_OK;

		if (st != ST_OK) {
			if (meeting_went_back() == BACK_NOT || (st = ask_title(h, fault)) != ST_OK)
				return st;
		} else if (h->has_phone_trustees) {
			return h->is_open ? ST_OK : meeting_register_phones(h, false, fault);
		} else if (h->is_rehearsal) {
			return meeting_give_words(h, fault);
		} else if ((st = meeting_register_trustees(h, fault)) == ST_OK ||
		           meeting_went_back() == BACK_NOT) {
			return st;
		}
	}
}

/* Completes whatever is still missing before the first vote. */
static enum status prepare(struct meeting *h, struct fault *fault)
{
	enum status st;

	if (h->is_single)
		return ST_OK;
	if ((st = prepare_phones(h, fault)) != ST_OK || (st = ask_people(h, fault)) != ST_OK)
		return st;
	return meeting_make_cards(h, fault);
}

/* Offers to resume an unfinished meeting. */
static enum status ask_resume(struct meeting *h, const char *home, bool *resumes,
                              struct fault *fault)
{
	bool is_new;
	enum status st = ST_OK;

	*resumes = !h->is_rehearsal && meeting_find(h, home);
	if (!*resumes)
		return ST_OK;
	if (meeting_lock(h) == ST_AGAIN)
		return ST_OK;   /* it runs in another window */
	talk_say(TALK_PLAIN, "The meeting \"%s\" is not over. No vote is lost.", h->title);
	meeting_yes_means("", NULL);
	st = answer_word(&is_new, "To go on with it, press Enter. To begin another one, type [new]");
	meeting_yes_means(NULL, NULL);
	*resumes = !is_new;
	if (is_new) {
		file_unlock(h->lock);
		h->lock = 0;
		meeting_reset_state(h);
	}
	return st == ST_OK ? ST_OK : fault_set(fault, st, "nothing was done");
}

/* --- the main prompt -------------------------------------------------------------------------- */

static enum status ask_command(enum meeting_command *out, char rest[static TALK_LINE],
                               const struct meeting *h)
{
	const struct meeting_prompt prompt = { .may_go_back = true,
	                                    .commands = ~(1u << COMMAND_END | 1u << COMMAND_STOP) };
	const char *question = meeting_ready_count(h) > 0 ?
		talk_word("What next? Type vote, new or help. Enter shows the agenda") :
		talk_word("What next? Type new, finish or help. Enter shows the agenda");

	talk_gap();
	return meeting_ask_command(out, rest, prompt, question);
}

static enum status ask_laptops(struct meeting *h, struct fault *fault)
{
	char line[TALK_LINE], found[NETWORK_ADDRESS];
	uint64_t count = 0;
	enum status st;

	do
		st = talk_ask(line, "On how many further laptops will members vote? They must be on the "
		                    "same network as this one. For none, press Enter");
	while (st == ST_OK && line[0] != '\0' &&
	       number_decode(&count, line, strlen(line), MEETING_LAPTOPS) != ST_OK);
	if (st == ST_OK && count == 0)
		return meeting_set_laptops(h, 0, "", fault);
	network_own(found);
	while (st == ST_OK) {
		st = found[0] == '\0' ?
		     talk_ask(line, "What is the address of this laptop in the room's network?") :
		     talk_ask(line, "What is the address of this laptop in the room's network? If it is "
		              "%s, press Enter", found);
		if (st != ST_OK)
			break;
		st = meeting_set_laptops(h, (unsigned int)count, line[0] == '\0' ? found : line, fault);
		if (st != ST_AGAIN)
			return st;
		st = ST_OK;
	}
	return talk_interrupted(fault);
}

static uint32_t who_may_answer(const struct meeting_question *q, enum meeting_command command)
{
	return command == COMMAND_DECLINED ? meeting_may_decline(q) : meeting_seat_holders(q);
}

/* Finds the candidate with the typed name who can accept or decline. Returns their question and
 * sets *who, or returns NULL unless exactly one candidate matches. */
static struct meeting_question *find_person(unsigned int *who, struct meeting *h,
                                            enum meeting_command command, const char *typed)
{
	struct meeting_question *found = NULL;
	unsigned int count = 0;

	for (struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		for (unsigned int i = 0; i < q->names; i++)
			if ((who_may_answer(q, command) >> i & 1) != 0 &&
			    meeting_match_name(meeting_person(q, i), typed) != MATCH_NONE) {
				found = q;
				*who = i;
				count++;
			}
	return count == 1 ? found : NULL;
}

/* The commands `accepted` and `declined`, with the number of a question or a person's name. */
static enum status answer_election(struct meeting *h, enum meeting_command command,
                                   const char *rest, struct fault *fault)
{
	struct meeting_question *q = meeting_find_question(h, rest);
	unsigned int who = 0;

	if (q != NULL && who_may_answer(q, command) != 0)
		return command == COMMAND_ACCEPTED ? meeting_accept(h, q, meeting_seat_holders(q), fault) :
		       meeting_ask_who_declines(h, q, who_may_answer(q, command), fault);
	if (q == NULL && (q = find_person(&who, h, command, rest)) != NULL)
		return command == COMMAND_ACCEPTED ? meeting_accept(h, q, 1u << who, fault) :
		       meeting_decline(h, q, who, fault);
	talk_say(TALK_PLAIN, "Add the number of a question in which somebody was elected, or a name "
	         "that fits only one of those elected.");
	return ST_AGAIN;
}

static enum status add_question(struct meeting *h, struct fault *fault)
{
	bool votes_now = false;
	enum status st = meeting_ask_new_question(h, &votes_now, fault);

	return st == ST_OK && votes_now ? meeting_hold_vote(h, FORMAT("%u", h->questions), fault) : st;
}

static enum status show_question(struct meeting *h, const char *number, struct fault *fault)
{
	const struct meeting_question *q = meeting_find_question(h, number);

	if (q == NULL || q->state == MEETING_DROPPED)
		return chair_refuse(fault, "Add the number of a question on the agenda.");
	meeting_project_item(h, q,
	                     h->debated == meeting_question_number(h, q) ? h->debated_page + 1 : 1);
	talk_say(TALK_OK, "Question %u is on the projector.", meeting_question_number(h, q));
	return ST_OK;
}

static enum status dispatch(struct meeting *h, enum meeting_command command, const char *rest,
                            bool *is_over, struct fault *fault)
{
	if (command == COMMAND_FINISH)
		return meeting_finish(h, is_over, fault);
	if (meeting_record_is_full(h))
		return chair_refuse(fault, "The record of this meeting is full. Type finish, then start "
		                    "another meeting.");
	if (command == COMMAND_NONE)
		meeting_show_agenda(h);
	if (command == COMMAND_VOTE)
		return meeting_hold_vote(h, rest, fault);
	if (command == COMMAND_HAND)
		return meeting_count_hands(h, rest, fault);
	if (command == COMMAND_NEW && meeting_find_question(h, rest) != NULL)
		return meeting_repeat_question(h, meeting_find_question(h, rest), fault);
	if (command == COMMAND_NEW)
		return add_question(h, fault);
	if (command == COMMAND_AGENDA)
		return meeting_load_agenda(h, rest, fault);
	if (command == COMMAND_CHANGE || command == COMMAND_DROP)
		return meeting_ask_change(h, command, rest, fault);
	if (command == COMMAND_AMEND)
		return meeting_ask_amendment(h, rest, fault);
	if (command == COMMAND_ACCEPTED || command == COMMAND_DECLINED)
		return answer_election(h, command, rest, fault);
	if (command == COMMAND_SHOW)
		return show_question(h, rest, fault);
	if (command == COMMAND_TRUSTEE)
		return meeting_replace_trustee(h, fault);
	if (command == COMMAND_LAPTOPS)
		return ask_laptops(h, fault);
	return meeting_card_command(h, command, rest, fault);
}

/* A command that the chair leaves with `back` changes nothing. */
static enum status run_command(struct meeting *h, enum meeting_command command, const char *rest,
                               bool *is_over, struct fault *fault)
{
	const unsigned int events = h->events;
	char *before = meeting_snapshot(h);
	enum status st;

	fault->what[0] = '\0';
	st = chair_explain(dispatch(h, command, rest, is_over, fault), fault);
	if ((st == ST_OK || st == ST_AGAIN) && !*is_over)
		st = meeting_ask_acceptance(h, events, fault);
	if (st != ST_OK && meeting_went_back() != BACK_NOT) {
		if (h->is_committed)
			meeting_forget_undo();
		else if (h->events > events)
			talk_say(TALK_OK, "The last change was taken back.");
		else
			talk_say(TALK_PLAIN, "Nothing was changed.");
		st = meeting_restore(h, before, fault);
		if (command == COMMAND_HAND)   /* the projector may show figures that were undone */
			meeting_project_outcomes(h, NULL);
		return st;
	}
	if (!h->is_open)
		meeting_reset_roll(h);
	meeting_keep_for_undo(h, before);
	return st;
}

static enum status run_prompt(struct meeting *h, bool *is_over, struct fault *fault)
{
	enum meeting_command command;
	char rest[TALK_LINE];
	enum meeting_back back;

	meeting_reset_roll(h);
	meeting_update_projector(h);
	if (ask_command(&command, rest, h) == ST_OK)
		return run_command(h, command, rest, is_over, fault);
	if ((back = meeting_went_back()) == BACK_NOT)
		return talk_interrupted(fault);
	if (back == BACK_UNDO)
		return chair_explain(meeting_undo(h, fault), fault);
	talk_say(TALK_PLAIN, "To take back the last change, type undo.");
	return ST_AGAIN;
}

static enum status start(struct meeting *h, const char *home, bool resumes, struct fault *fault)
{
	bool is_over = false;
	enum status st = ST_OK;

	(void)meeting_set_prompt((struct meeting_prompt){ .may_go_back = true });
	if (resumes)
		meeting_stop_stale_nodes(h);
	else
		st = begin(h, home, fault);
	meeting_locate(&h->dir, h, h->round);
	if (st == ST_OK && (st = prepare(h, fault)) == ST_OK && h->is_open) {
		chair_say(TALK_PLAIN, "Please wait a moment.");
		(void)!meeting_start_nodes(h, fault);   /* the vote tries again, and reports a failure */
		st = meeting_continue_vote(h, fault);
	} else if (st == ST_OK && h->questions == 0) {
		st = meeting_opt.agenda == NULL ? run_command(h, COMMAND_NEW, "", &is_over, fault) :
		     run_command(h, COMMAND_AGENDA, meeting_opt.agenda, &is_over, fault);
	}
	if (st == ST_OK && resumes && (st = meeting_ask_acceptance(h, 0, fault)) != ST_OK &&
	    meeting_went_back() != BACK_NOT)
		return ST_OK;
	return st == ST_AGAIN ? ST_OK : st;
}

/* Holds a new or resumed meeting until it ends. A second window shows the projector instead. */
static enum status hold(struct meeting *h, struct fault *fault)
{
	char named[LIMIT_PATH_BYTES], home[LIMIT_PATH_BYTES];
	bool resumes = false, is_over = false;
	enum status st = programs_check(fault);

	if (st != ST_OK || (st = data_home_find(named, host_opt.home, fault)) != ST_OK)
		return st;
	if (realpath(named, home) == NULL)   /* child programs run in other folders */
		return fault_set(fault, ST_IO, "the folder %s cannot be read", named);
	if ((st = ask_resume(h, home, &resumes, fault)) != ST_OK)
		return st;
	if (resumes && meeting_lock(h) == ST_AGAIN) {
		meeting_watch_projector(h);
		return ST_OK;
	}
	if ((st = start(h, home, resumes, fault)) != ST_OK)
		return st;
	if (h->is_rehearsal) {
		st = chair_explain(meeting_hold_vote(h, "", fault), fault);
		return st == ST_OK || st == ST_AGAIN ? meeting_finish(h, &is_over, fault) : st;
	}
	while ((st == ST_OK || st == ST_AGAIN) && !is_over)   /* release 0.1.0 had one question */
		st = h->is_single ? meeting_finish(h, &is_over, fault) : run_prompt(h, &is_over, fault);
	return st;
}

int run_meeting(void)
{
	struct meeting *h;
	struct conductor conductor = { .trustees = 0 };
	struct fault fault = { 0 };
	enum status st = ST_OK;

	meeting_opt.phone_trustees = meeting_opt.phone_trustees || meeting_opt.trustee_page[0] != '\0';
	if (meeting_opt.phone_trustees && (meeting_opt.phones == NULL || host_opt.rehearse)) {
		(void)meeting_refuse_phone_trustees(&fault);
		return cli_misuse(&fault);
	}
	if (!host_opt.rehearse && !talk_is_terminal()) {
		(void)fault_set(&fault, ST_USAGE, "a meeting needs a terminal");
		fault_next(&fault, "Run this command in a terminal window, or try it with --rehearse.");
		return cli_misuse(&fault);
	}
	talk_begin();
	meeting_start_input();
	chair_use(&MEETING_TERMINAL);
	program_end_with_parent(SIGTERM);
	if ((h = alloc_sparse(1, sizeof(*h))) != NULL)
		h->key = mem_secret_alloc((size_t)2 * MEETING_TRUSTEES * sizeof(*h->key));
	if (h == NULL || h->key == NULL) {
		free(h);
		(void)fault_set(&fault, ST_NO_MEMORY, "no memory that can be kept out of swap");
		return cli_fault(&fault);
	}
	h->conductor = &conductor;
	h->words = h->key + MEETING_TRUSTEES;
	h->is_rehearsal = host_opt.rehearse;
	h->listen_port = (unsigned int)meeting_opt.port;
	if (getcwd(h->start_folder.path, sizeof(h->start_folder.path)) == NULL)
		memcpy(h->start_folder.path, ".", 2);
	st = hold(h, &fault);
	meeting_stop_gateway(h);
	meeting_forget_undo();
	conductor_stop(h->conductor);
	mem_secret_free(h->key);
	free(h);
	if (st == ST_OK)
		return cli_done(CLI_YES);
	talk_fault(&fault);
	return cli_done(cli_exit_code(st));
}
