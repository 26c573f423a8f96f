/*
 * session_commands.c: the words that can be typed on the officials' screen (session.h).
 */
#include "tally-server/join/session.h"

#include "common/base/subprocess.h"
#include "common/desk/review/pages.h"
#include "common/member/role_program.h"
#include "common/prompt/answer.h"
#include "common/prompt/frame.h"
#include "common/prompt/pager.h"
#include "common/text/fold.h"
#include "common/text/hex.h"
#include "common/transport/network/comparison.h"
#include "tally-server/join/further/next_step.h"
#include "tally-server/join/hand_count/step.h"
#include "tally-server/join/nearby/further_machine.h"
#include "tally-server/join/invite.h"
#include "tally-server/join/leave/leave.h"
#include "tally-server/join/leave/request.h"
#include "tally-server/join/nearby/pairing_dialogue.h"
#include "tally-server/join/register_step.h"
#include "tally-server/join/screen/public_view.h"
#include "tally-server/join/usb_export.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const struct workspace *main_desk(const struct session *s)
{
	return &roles_main(&s->roles)->now->workspace;
}

/* Sets *has_acted if the user chose something from the dialogue's menu, even in vain, or if the
 * dialogue has made a file. */
static enum status visit_registrar(bool *has_acted, struct session *s, size_t i,
                                   struct fault *fault)
{
	const struct member_path path = member_path(&s->roles.role[i].member, MEMBER_OWN_FILES,
	                                            PROGRAM_PERSON);
	const struct member_path choice = member_path(&s->roles.role[i].member, ROLE_CHOICE);
	struct file_bytes before = { .bytes = NULL }, after = { .bytes = NULL };
	struct bundle_file file;
	struct reader r;
	enum status st;

	member_files_read(&before, path.text, BUNDLE_BYTES);
	(void)unlink(choice.text); /* there is usually none */
	st = session_visit(s, i, PERSON_REGISTRAR, ROLE_REQUEST_MORE, fault);
	*has_acted = unlink(choice.text) == 0;
	member_files_read(&after, path.text, BUNDLE_BYTES);
	reader_init(&r, after.bytes, after.len);
	while (before.len > 0 && bundle_next_file(&r, &file) == ST_OK)
		*has_acted |= memmem(before.bytes, before.len, file.bytes, file.len) == NULL;
	free(before.bytes);
	free(after.bytes);
	return st;
}

/* Goes through the person's roles, last to first.  A trustee who has approved a request came for
 * that alone. */
static enum status do_more(struct session *s, struct fault *fault)
{
	enum status st = ST_OK;

	for (size_t i = s->roles.count; i-- > 0 && st == ST_OK;) {
		const struct role *r = &s->roles.role[i];
		const enum person_role role = slot_role(r->member.slot);
		const bool had_request = next_of(r).has_request;
		bool has_acted = false;

		if (!had_request && next_more(r) == NULL)
			continue;
		if (role == PERSON_OFFICER && next_is_registrar(r->now) && r->now->workspace.has_chain &&
		    !next_is_over(r->now))
			st = visit_registrar(&has_acted, s, i, fault);
		if (st == ST_OK && !has_acted)
			st = session_visit(s, i, role, ROLE_REQUEST_MORE, fault);
		if (st == ST_OK && i > 0 && had_request && (st = session_refresh(s, fault)) == ST_OK &&
		    !next_of(r).has_request)
			break;
	}
	return st;
}

static enum status confirm_replacement(bool *replaces, const struct workspace *d, unsigned int slot)
{
	struct params_device known;

	if (slot >= SLOT_HOSTS && d->has_chain &&
	    election_device(d->audit.election, slot - SLOT_HOSTS, &known) == ST_OK)
		talk_say(TALK_WAIT,
		         "The old machine stays approved, and can still take votes. If it "
		         "works, leave it running until it has reported at the close. If it was stolen, "
		         "tell the trustees.");
	return answer_word(replaces, "The old invitation has been used. To invite another computer in "
	                             "its place, type [replace]. To keep it, press Enter");
}

/* Trustees and the registrar are named with their keys in the manifest, so only voting machines can
 * be replaced once it is signed. */
static enum status do_invite(struct session *s, struct fault *fault)
{
	const struct role *r = &s->roles.role[0];
	const struct workspace *d = &r->now->workspace;
	unsigned int slots[SLOTS], count = 0, chosen;
	const bool may_add = further_machine_is_possible(r->now);
	bool replaces = true;
	enum status st;

	screen_lend(&s->screen);
	for (unsigned int slot = d->has_chain ? SLOT_HOSTS : 1; slot < SLOTS; slot++)
		if (slot_person(&d->people, slot) != NULL) {
			slots[count++] = slot;
			talk_say(TALK_LIST, "%u  %s", count, slot_person(&d->people, slot)->name);
		}
	if (may_add)
		talk_say(TALK_LIST, "%u  (a further voting machine)", count + 1);
	if (count == 0)
		return ST_OK;
	st = talk_choose(&chosen, count + may_add,
	                 "Who needs a new invitation? Type the number, or press Enter");
	if (st == ST_OK && chosen > count) {
		s->of[0].is_current = false;
		return further_machine_ask(&s->messages, r, fault);
	}
	if (st == ST_OK && chosen > 0 && roster_has(&r->now->held.roster, slots[chosen - 1]))
		st = confirm_replacement(&replaces, d, slots[chosen - 1]);
	if (st != ST_OK)
		return talk_interrupted(fault);
	if (chosen == 0 || !replaces)
		return ST_OK;
	if (slots[chosen - 1] < SLOT_HOSTS && d->manifest != NULL)
		notices_add(&s->messages, TALK_PLAIN,
		            "The ballot has this person's old key. When they "
		            "have joined again, you will be asked to send a new ballot, which every "
		            "trustee must sign.");
	s->of[0].is_current = false;
	st = invite_renew(&r->member, slots[chosen - 1], s->minutes, fault);
	return st == ST_OK && slots[chosen - 1] == SLOT_REGISTRAR ?
	           snapshot_drop_registrar(&r->member, fault) :
	           st;
}

static void do_watch(struct session *s)
{
	const struct role *r = roles_main(&s->roles);
	char fingerprint[65];

	hex_encode(fingerprint, r->now->workspace.manifest->election_id, 32);
	screen_lend(&s->screen);
	frame_take_terminal();
	visit_leave_signals(true, r->now->workspace.me.role);
	if (subprocess_run(&(struct subprocess){
			.argv = ARGV("voter-watch", "watch", "--fingerprint", fingerprint, "--",
	                     member_path(&r->member, MEMBER_ARCHIVE).text),
			.is_sibling = true,
		}) == SUBPROCESS_NOT_STARTED)
		notices_add(&s->messages, TALK_WAIT, "For this, install the package kalpis-observer.");
	visit_leave_signals(false, r->now->workspace.me.role);
	frame_return_terminal();
}

static enum status do_details(struct session *s, struct fault *fault)
{
	char line[TALK_LINE];

	screen_lend(&s->screen);
	talk_gap();
	pager_begin();
	pages_result(main_desk(s)->audit.election);
	return talk_ask(line, "To go on, press Enter") == ST_OK ? ST_OK : talk_interrupted(fault);
}

static enum status do_stop(struct session *s, struct fault *fault)
{
	enum leave_choice choice;
	bool goes_on;
	enum status st = register_step_may_skip(&goes_on, s, fault);

	if (st != ST_OK || !goes_on)
		return st;
	screen_lend(&s->screen);
	if ((st = leave_ask(&choice, &s->roles, fault)) != ST_OK || choice == LEAVE_NOT)
		return st;
	s->is_done = true;
	for (size_t i = 0; i < s->roles.count; i++)
		visit_finish(&s->of[i].visitor);
	return leave_now(&s->roles, choice, fault);
}

static enum status do_keep(struct session *s, struct fault *fault)
{
	const enum status st = leave_request_withdraw(&s->roles, fault);

	if (st == ST_OK)
		notices_add(&s->messages, TALK_OK, "The request has been withdrawn. The keys are kept.");
	return st;
}

static bool is_offered(const struct officials_view *v, const char *line, const char *word)
{
	for (size_t i = 0; i < v->commands; i++)
		if (fold_is_same(v->command[i].word, word))
			return fold_is_same(line, word);
	return false;
}

static enum status obey(struct session *s, const struct officials_view *v, const char *line,
                        struct fault *fault)
{
	const struct role *main = roles_main(&s->roles);
	const struct workspace *d = &main->now->workspace;

	if (is_offered(v, line, "more"))
		return do_more(s, fault);
	if (d->me.role == PERSON_MACHINE && next_more(main) != NULL && fold_is_same(line, "start"))
		return do_more(s, fault);
	if (is_offered(v, line, "invite"))
		return do_invite(s, fault);
	if (is_offered(v, line, "pair")) {
		screen_lend(&s->screen);
		return pairing_invite(&s->messages, s->roles.role[0].now, s->minutes, fault);
	}
	if (is_offered(v, line, "details"))
		return do_details(s, fault);
	if (is_offered(v, line, "page")) {
		screen_lend(&s->screen);
		return public_view_ask(&s->roles, fault);
	}
	if (is_offered(v, line, "register"))
		return register_step_run(s, fault);
	if (s->roles.role[0].member.slot == SLOT_ORGANISER && next_is_over(s->roles.role[0].now) &&
	    fold_is_same(line, "next"))
		return next_step_run(s, fault);
	if (is_offered(v, line, "papers"))
		return hand_count_step_run(s, fault);
	if (is_offered(v, line, "complaints"))
		return session_visit(s, 0, PERSON_OFFICER, ROLE_REQUEST_COMPLAINT, fault);
	if (is_offered(v, line, "pack"))
		return session_visit(s, 0, PERSON_REGISTRAR, ROLE_REQUEST_PACK, fault);
	if (is_offered(v, line, "stop"))
		return do_stop(s, fault);
	if (is_offered(v, line, "keep"))
		return do_keep(s, fault);
	if (is_offered(v, line, "watch")) {
		do_watch(s);
	} else if (is_offered(v, line, "save")) {
		screen_lend(&s->screen);
		usb_export_run(&s->messages, &s->roles);
	} else if (is_offered(v, line, "code")) {
		notices_add(&s->messages, TALK_PLAIN, "Each voting machine must show this code:");
		comparison_add_words(&s->messages, d->manifest->election_id, &main->now->held.roster);
	} else if (is_offered(v, line, "digits")) {
		comparison_add_digits(&s->messages, d->manifest->election_id, &main->now->held.roster);
	} else if (is_offered(v, line, "quit")) {
		s->is_done = true;
	} else if (fold_is_same(line, "help") || strcmp(line, "?") == 0) {
		notices_append(&s->messages, &v->advice);
		view_add_commands(&s->messages, v);
	} else if (line[0] != '\0') {
		notices_add(&s->messages, TALK_WAIT,
		            "That cannot be done now. To see what can, type: help");
	}
	return ST_OK;
}

static enum status obey_or_visit(struct session *s, const struct officials_view *v,
                                 const char *line, struct fault *fault)
{
	for (size_t i = 0; i < v->commands; i++)
		if (fold_is_same(line, v->command[i].word))
			s->screen.title = v->command[i].what;
	for (size_t i = s->roles.count; i-- > 0;) {
		const struct next next = next_of(&s->roles.role[i]);

		if (next.kind != NEXT_NOTHING && fold_is_same(line, next_word(next.kind)))
			return session_visit(s, i, next.role, ROLE_REQUEST_STEP, fault);
	}
	return obey(s, v, line, fault);
}

enum status session_obey(struct session *s, const char *line, struct fault *fault)
{
	struct officials_view *v = view_compose(&s->roles);
	enum status st;

	if (v == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	st = obey_or_visit(s, v, line, fault);
	view_free(v);
	return st;
}
