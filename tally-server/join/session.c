/*
 * session.c: keeps the roles' services running, starts their dialogues, and waits for news
 * (session.h).
 */
#include "tally-server/join/session.h"

#include "common/audit/hall.h"
#include "common/base/clock.h"
#include "common/desk/image.h"
#include "common/desk/kept_words.h"
#include "common/desk/motion.h"
#include "common/desk/network.h"
#include "common/net/lookup.h"
#include "common/prompt/answer.h"
#include "common/prompt/busy.h"
#include "common/prompt/frame.h"
#include "common/prompt/platform.h"
#include "common/transport/network/votes.h"
#include "tally-server/join/further/next_step.h"
#include "tally-server/join/invite.h"
#include "tally-server/join/service/service.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { SETTLE_MS = 30, ROUTINE_MS = 5000, MESSAGES_MS = 20000 };

/* --- dialogues ------------------------------------------------------------------------------- */

/* What ends in a confirmation soon gives way to the screen's own lines.  Anything else stays until
 * the next command or dialogue. */
static void keep_messages(struct session *s, const struct member *m)
{
	const size_t before = s->messages.count;
	bool is_done = true, has_trouble = false;

	visit_take_messages(&s->messages, m);
	if (s->messages.count == before)
		return;
	s->messages_until_ms = clock_mono_ms() + MESSAGES_MS;
	for (size_t i = 0; i < s->messages.count; i++) {
		const enum talk_sign sign = s->messages.list[i].sign;

		is_done = sign == TALK_OK || (is_done && sign == TALK_VERBATIM);
		has_trouble |= sign == TALK_WAIT || sign == TALK_STOP || sign == TALK_NEXT;
	}
	if (has_trouble || !is_done)
		s->messages_until_ms = UINT64_MAX;
}

static bool has_open_polls(const struct snapshot *s)
{
	return s->has_workspace && s->workspace.has_chain && s->workspace.params->phase == PHASE_OPEN;
}

/* The computers stay in sight during a dialogue.  This loads nothing, so pointers into the roles
 * stay valid. */
static void show_computers(void *session)
{
	struct session *s = session;
	struct officials_view *v;

	if (!s->screen.is_full)
		return;
	roles_survey(&s->roles);
	if ((v = view_compose(&s->roles)) != NULL)
		screen_send(v, &s->messages);
	view_free(v);
}

enum status session_visit(struct session *s, size_t i, enum person_role role,
                          enum role_request request, struct fault *fault)
{
	const struct role *r = &s->roles.role[i];
	const bool is_unattended = request == ROLE_REQUEST_UNATTENDED;
	enum status st;

	if (is_unattended) {
		screen_begin_wait(&s->screen);
	} else {
		show_computers(s);
		screen_lend(&s->screen);
		talk_gap();
	}
	if (!is_unattended || s->messages_until_ms != UINT64_MAX)
		notices_free(&s->messages);
	kept_words_set_two_roles(s->roles.count > 1);
	st = visit_run(&s->of[i].visitor, &r->member, role, request, fault);
	busy_end();
	if (is_unattended || s->screen.is_full)
		keep_messages(s, &r->member);
	if (!is_unattended)
		s->messages_need_open_polls = (role == PERSON_OFFICER || role == PERSON_REGISTRAR) &&
		                              has_open_polls(r->now);
	s->messages_need_open_polls &= !notices_have_stop(&s->messages);
	s->of[i].is_current = false;
	/* No poll worker need be there when a kiosk ends.  If it stays, it takes no commands. */
	s->is_done |= image_is_locked() &&
	              (s->of[i].visitor.code != 0 || !kept_words_are_for(KEPT_FOR_NEXT_VOTE, NULL));
	/* A kiosk has taken the terminal. On the Linux console, a last frame would hide its report. */
	if (frame_is_open() && !s->is_done)
		frame_signal(FRAME_RETURN);
	return st == ST_OK ? member_set_voting(&r->member, false, fault) : st;
}

static struct occasion occasion_of(const struct snapshot *s, enum person_role role)
{
	const struct workspace *d = &s->workspace;
	struct occasion o = {
		.role = role,
		.step = turn_step(d),
		.act = d->has_chain ? d->due.act : 0,
		.is_admitted = next_is_admitted(s),
		.has_files = file_set_find(&d->files, WORKFLOW_FILE_CARD, d->me.role, d->me.number) != NULL,
	};

	memcpy(o.ballot, s->ballot, sizeof(o.ballot));
	o.draft = next_step_awaited_draft(d);
	if (o.role == PERSON_OFFICER && o.act == DUE_NOTHING) /* each one outdates the sheet */
		o.statements = hall_statements(d->audit.election) + (unsigned int)d->audit.reports_len;
	for (size_t i = 0; d->has_chain && o.role == PERSON_OFFICER && i < d->files.count; i++)
		o.machines += turn_is_new_machine(d, &d->files.items[i]);
	if (o.role == PERSON_MACHINE || o.role == PERSON_REGISTRAR || o.machines > 0)
		o.step = o.act = 0;   /* their dialogues span several steps */
	return o;
}

/* Has the request that the organiser has just made reached her role as a trustee? */
static bool has_own_request(const struct workspace *d)
{
	struct proposal p;

	for (size_t at = 0; d->has_chain && motion_next(&p, d, &d->me, &at);)
		if (kept_words_are_for(KEPT_FOR_REQUEST, &p))
			return true;
	return false;
}

/* Starts what needs no command.  Returns ST_AGAIN if there is nothing. */
static enum status act(struct session *s, size_t i, struct fault *fault)
{
	const struct role *r = &s->roles.role[i];
	const struct workspace *d = &r->now->workspace;
	const struct next next = next_of(r);
	struct occasion o;

	if (next.kind == NEXT_NOTHING)
		s->of[i].offered = (struct occasion){ .role = 0 };
	if (!role_is_sound(r))
		return ST_AGAIN;
	if (i > 0 && next.has_request && has_own_request(d)) {
		const enum status st = session_visit(s, i, PERSON_TRUSTEE, ROLE_REQUEST_MORE, fault);

		kept_words_forget();
		return st;
	}
	if (d->has_chain && d->params->phase >= PHASE_OPEN)
		kept_words_end_set_up(d->manifest);
	if (s->of[i].visitor.pid != 0 && d->has_chain) {
		const uint64_t state = d->chain.size + next.kind + d->files.count;

		if (state != s->of[i].handed) {
			s->of[i].handed = state;
			return session_visit(s, i, PERSON_TRUSTEE, ROLE_REQUEST_UNATTENDED, fault);
		}
	}
	o = occasion_of(r->now, next.role);
	/* A dialogue must not take the rest of a half-typed command for its answer. */
	if (next.kind != NEXT_DIALOGUE || !next.is_advised || s->screen.is_typing ||
	    memcmp(&o, &s->of[i].offered, sizeof(o)) == 0)
		return ST_AGAIN;
	s->of[i].offered = o;
	s->screen.title = talk_word("Your turn");
	return session_visit(s, i, next.role, ROLE_REQUEST_STEP, fault);
}

/* --- roles ----------------------------------------------------------------------------------- */

static enum status watch_role(struct session *s, size_t i, struct fault *fault)
{
	const struct member *m = &s->roles.role[i].member;
	enum status st;

	if (i == 0)
		(void)setenv(LOOKUP_MOVED, member_path(m, MEMBER_MOVED).text, 1); /* for a kiosk */
	if ((st = folder_watch(&s->of[i].changes, member_path(m, MEMBER_IN).text)) != ST_OK ||
	    (st = folder_watch(&s->of[i].changes, member_path(m, MEMBER_OUT).text)) != ST_OK ||
	    (st = folder_watch(&s->contacts, member_path(m, MEMBER_LIVE_IN).text)) != ST_OK)
		return fault_set(fault, st, "%s cannot be read", m->dir);
	return ST_OK;
}

/* The service makes the next vote's folder, which has this window's locks too. */
static enum status follow_vote(struct session *s, size_t i, struct fault *fault)
{
	if (!votes_follow(&s->roles.role[i].member))
		return ST_OK;
	s->of[i].offered = (struct occasion){ .role = 0 };
	s->of[i].is_current = false;
	notices_free(&s->messages);
	return watch_role(s, i, fault);
}

static enum status take_role(struct session *s, const struct member *m, struct fault *fault)
{
	const size_t i = s->roles.count++;
	enum status st;

	s->roles.role[i].member = *m;
	s->of[i].visitor.options = &s->options->visit;
	s->of[i].visitor.tick = show_computers;
	s->of[i].visitor.context = s;
	s->of[i].visitor.organiser = i > 0 ? &s->roles.role[0].member : NULL;
	s->of[i].changes = s->of[i].window = -1;
	if ((st = member_make_folder(member_path(m, MEMBER_LIVE_IN).text)) != ST_OK ||
	    (st = member_make_folder(member_path(m, MEMBER_LIVE_OUT).text)) != ST_OK ||
	    (st = member_wait_for_lock(&s->of[i].window, member_path(m, MEMBER_WINDOW_LOCK).text)) !=
	        ST_OK)
		return member_written(m, st, fault);
	if ((st = watch_role(s, i, fault)) != ST_OK)
		return st;
	return (st = member_set_voting(m, false, fault)) == ST_OK ? service_renew(m, fault) : st;
}

static void drop_last_role(struct session *s)
{
	const size_t i = --s->roles.count;

	visit_finish(&s->of[i].visitor);
	file_unlock(s->of[i].window);
	(void)close(s->of[i].changes);
	memset(&s->of[i], 0, sizeof(s->of[i]));
}

/* The list of people can grow when the organiser corrects it.  She takes up the invitation to be a
 * trustee herself, but only the first: if she replaces it, she wants another computer for that. */
static enum status invite_everybody(struct session *s, struct fault *fault)
{
	const struct role *r = &s->roles.role[0];
	const struct people *people = &r->now->workspace.people;
	struct invitations all;
	struct member second;
	enum status st = ST_OK;

	if (r->member.slot != SLOT_ORGANISER || !r->now->has_workspace)
		return ST_OK;
	invite_load(&all, &r->member);
	for (unsigned int slot = 1; slot < SLOTS && st == ST_OK; slot++) {
		if (all.slot[slot].expires_s != 0 || roster_has(&r->now->held.roster, slot) ||
		    slot_person(people, slot) == NULL)
			continue;
		st = invite_renew(&r->member, slot, s->minutes, fault);
		if (st == ST_OK && slot == people_officer_trustee(people) && s->roles.count == 1 &&
		    (st = enter_own_invitation(&second, &r->member, slot, s->options, fault)) == ST_OK)
			st = take_role(s, &second, fault);
	}
	return st;
}

/* Has the organiser given her place as a trustee to another computer? */
static bool is_second_role_replaced(const struct session *s)
{
	return s->roles.count > 1 &&
	       invite_is_replaced(&s->roles.role[0].member, &s->roles.role[1].member);
}

/* The service changes the member's file when this computer gets a new address. */
static void follow_address(struct session *s, struct member *m)
{
	struct member stored;

	if (member_load(&stored, m->dir) != ST_OK ||
	    roster_is_same_address(&stored.address, &m->address))
		return;
	m->address = stored.address;
	if (m != &s->roles.role[0].member)
		return;
	if (s->messages.count == 0)
		s->messages_until_ms = clock_mono_ms() + MESSAGES_MS;
	notices_add(&s->messages, TALK_WAIT,
	            "This computer has a new address, %s, and is telling the others.", m->address.host);
}

enum status session_refresh(struct session *s, struct fault *fault)
{
	enum status st = ST_OK;

	kept_words_expire();
	screen_begin_wait(&s->screen);
	if (is_second_role_replaced(s)) {
		st = service_stop(&s->roles.role[1].member, fault);
		drop_last_role(s);
	}
	for (size_t i = 0;
	     i < s->roles.count && st == ST_OK && (st = follow_vote(s, i, fault)) == ST_OK; i++) {
		const bool has_changed = folder_drain(s->of[i].changes) || !s->of[i].is_current;

		s->of[i].is_current = true;
		follow_address(s, &s->roles.role[i].member);
		if ((st = service_start(&s->roles.role[i].member, fault)) == ST_OK && has_changed)
			st = roles_load(&s->roles.role[i], "terminal", fault);
		if (st == ST_OK && s->roles.role[i].replacements.is_retired)
			st = replacement_refuse(fault);
		if (st == ST_OK && i == 0)
			st = invite_everybody(s, fault);
	}
	(void)folder_drain(s->contacts);
	if (st == ST_OK)
		roles_survey(&s->roles);
	busy_end();
	return st;
}

/* --- the loop -------------------------------------------------------------------------------- */

/* The other screens show a command with an address, which can also be typed here.  A name counts
 * only in that command, because it is looked up, and secret words with dots look like one. */
static bool takes_address(struct session *s, const char *line)
{
	const bool is_command = strncmp(line, "kalpis join ", 12) == 0;
	struct address at;

	if (!invitation_parse_address(&at, is_command ? strrchr(line, ' ') + 1 : line) ||
	    !(is_command || network_is_numeric(at.host)))
		return false;
	for (size_t i = 0; i < s->roles.count; i++)
		if (enter_hint(&s->roles.role[i].member, &at) != ST_OK)
			return false;
	s->messages_until_ms = clock_mono_ms() + MESSAGES_MS;
	notices_add(&s->messages, TALK_OK, "This computer will look for the others at %s.", at.host);
	return true;
}

static enum status read_command(struct session *s, struct fault *fault)
{
	char line[TALK_LINE];
	const enum screen_input input = screen_read(&s->screen, line);

	s->is_done = input == SCREEN_CLOSED;
	if (input != SCREEN_COMMAND)
		return ST_OK;
	if (image_is_locked()) { /* whoever started this window asks for the PIN */
		s->is_done = line[0] != '\0';
		return ST_OK;
	}
	notices_free(&s->messages);
	s->messages_until_ms = UINT64_MAX;
	s->messages_need_open_polls = false;
	for (size_t i = 0; i < s->roles.count && line[0] == '\0'; i++)
		s->of[i].is_current = false;
	if (takes_address(s, line))
		return ST_OK;
	if (!s->screen.is_full)
		return answer_is_secret(line) ? ST_OK : session_obey(s, line, fault);
	if (!talk_is_secret(line))
		return session_obey(s, line, fault);
	explicit_bzero(line, sizeof(line));
	notices_add(&s->messages, TALK_STOP,
	            "Those looked like your secret words, and they were "
	            "visible. Type them only where the screen asks for them.");
	return ST_OK;
}

static bool messages_are_outdated(struct session *s)
{
	const struct snapshot *now = roles_main(&s->roles)->now;

	return clock_mono_ms() >= s->messages_until_ms ||
	       (s->messages_until_ms != UINT64_MAX && next_is_over(now)) ||
	       (s->messages_need_open_polls && !has_open_polls(now));
}

static enum status wait_for_news(struct session *s, struct fault *fault)
{
	struct pollfd fds[2 + 2 * ROLES_MAX] = {
		{ .fd = STDIN_FILENO, .events = POLLIN },
		{ .fd = s->contacts, .events = POLLIN },
	};
	nfds_t count = 2;

	for (size_t i = 0; i < s->roles.count; i++) {
		const struct visitor *v = &s->of[i].visitor;

		fds[count++] = (struct pollfd){ .fd = s->of[i].changes, .events = POLLIN };
		fds[count++] = (struct pollfd){ .fd = v->pid != 0 ? v->requests : -1, .events = POLLIN };
	}
	if (poll(fds, count, ROUTINE_MS) > 0 && fds[0].revents == 0)
		(void)usleep(SETTLE_MS * 1000);
	for (size_t i = 0; i < s->roles.count; i++)
		if (fds[3 + 2 * i].revents != 0) /* the trustee's consent has lapsed */
			visit_finish(&s->of[i].visitor);
	if (messages_are_outdated(s)) {
		s->messages_need_open_polls = false;
		notices_free(&s->messages);
	}
	s->is_done |= screen_must_close();
	return fds[0].revents != 0 && !s->is_done ? read_command(s, fault) : ST_OK;
}

/* Between two votes, anybody may stand at a locked voting machine, and it takes no commands. */
static void show_lock(struct session *s, struct officials_view *v)
{
	notices_free(&s->messages);
	notices_free(&v->next);
	notices_free(&v->advice);
	v->commands = 0;
	v->action = NULL;
	notices_add(&v->next, TALK_WAIT,
	            "This voting machine is locked. If there is another vote, it starts by itself.");
	notices_add(&v->next, TALK_PLAIN, "A poll worker can unlock it. For that, type: unlock");
}

/* The trustee's role comes first, because the others wait for its part in the key ceremony. */
static enum status step(struct session *s, struct fault *fault)
{
	struct officials_view *v;
	enum status st = session_refresh(s, fault);

	if (st != ST_OK)
		return st;
	for (size_t i = s->roles.count; i-- > 0;)
		if ((st = act(s, i, fault)) != ST_AGAIN)
			return st;
	if ((v = view_compose(&s->roles)) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if (image_is_locked())
		show_lock(s, v);
	screen_show(&s->screen, v, &s->messages);
	view_free(v);
	return wait_for_news(s, fault);
}

static enum status take_roles(struct session *s, const struct member *m, struct fault *fault)
{
	struct member both[ROLES_MAX];
	size_t count;
	enum status st = enter_other_role(both, &count, m, s->options, fault);

	for (size_t i = 0; i < count && st == ST_OK; i++)
		st = take_role(s, &both[i], fault);
	return st;
}

enum status session_run(const struct member *m, const struct enter_options *options,
                        uint64_t minutes, struct fault *fault)
{
	static struct session s;
	enum status st;

	s = (struct session){ .options = options, .minutes = minutes, .contacts = -1 };
	if ((st = take_roles(&s, m, fault)) == ST_OK)
		screen_open(&s.screen);
	while (st == ST_OK && !s.is_done && !screen_must_close())
		if ((st = step(&s, fault)) != ST_OK && screen_was_left(fault)) {
			*fault = (struct fault){ .st = ST_OK };
			st = ST_OK;
		}
	kept_words_forget();
	screen_close(&s.screen, s.messages.count > 0);
	notices_flush(&s.messages);
	while (s.roles.count > 0)
		drop_last_role(&s);
	roles_free(&s.roles);
	(void)close(s.contacts);
	if (member_is_locked(&s.roles.role[0].member, MEMBER_SERVICE_LOCK) && platform()->has_shell)
		talk_say(TALK_PLAIN, "This computer goes on taking part. To come back, and after a "
		         "restart, type: kalpis join");
	return st;
}
