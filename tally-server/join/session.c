/*
 * session.c: the loop of the live view (session.h).
 */
#include "tally-server/join/session.h"

#include "common/base/subprocess.h"
#include "common/desk/answer.h"
#include "common/net/lookup.h"
#include "common/text/fold.h"
#include "common/text/hex.h"
#include "common/text/text.h"
#include "tally-server/join/invite.h"
#include "tally-server/join/service.h"
#include "tally-server/join/view.h"

#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

enum { SETTLE_MS = 30, ROUTINE_MS = 30000, COLUMNS = 80 };

/* What makes a dialogue a new one.  After a person declines one, it does not start again by itself
 * until this changes. */
struct occasion {
	uint8_t ballot[32];
	unsigned int role, step, act, machines, is_admitted, has_files;
};

struct session {
	const struct member *member;
	uint64_t minutes;
	struct visitor visitor;
	struct snapshot *now;
	struct next next;
	struct occasion offered;
	uint64_t handed;                     /* the state that a staying program saw last */
	int changes;                         /* inotify */
	char *shown;                         /* the view's text, if it is the last thing printed */
	struct fault trouble;                /* why `now` has no desk */
	bool is_current, is_done;
};

/* --- drawing --------------------------------------------------------------------------------- */

/* talk_say wraps its lines.  Only paths and invitations can be wider than the terminal. */
static unsigned int count_rows(const char *text, unsigned int columns)
{
	unsigned int rows = 0;

	for (const char *end; (end = strchr(text, '\n')) != NULL; text = end + 1) {
		const size_t len = (size_t)(end - text);
		const size_t width = memchr(text, '\033', len) != NULL ? 0 : text_width(text, len);

		rows += width == 0 ? 1 : (unsigned int)((width - 1) / columns + 1);
	}
	return rows;
}

/* Ends the view's prompt.  Where the terminal allows it, the view is erased, so that it changes in
 * place and what came before it stays on the screen. */
static void take_down(struct session *s, bool has_answer)
{
	const char *term = getenv("TERM");
	struct winsize size = { .ws_row = 0 };
	unsigned int rows;

	if (s->shown == NULL)
		return;
	(void)ioctl(STDOUT_FILENO, TIOCGWINSZ, &size);
	rows = size.ws_col >= COLUMNS ? count_rows(s->shown, size.ws_col) : UINT_MAX;
	if (!has_answer && term != NULL && term[0] != '\0' && strcmp(term, "dumb") != 0 &&
	    rows < size.ws_row)
		printf("\r\033[%uA\033[J", rows);
	else if (!has_answer)
		printf("\n");
	free(s->shown);
	s->shown = NULL;
}

static void draw(struct session *s)
{
	FILE *terminal = stdout, *page;
	char *text = NULL;
	size_t len;

	if ((page = open_memstream(&text, &len)) == NULL)
		return;
	stdout = page;
	talk_gap();
	if (s->trouble.st != ST_OK)
		talk_fault(&s->trouble);
	else
		view_state(s->now);
	view_commands(s->now, s->next);
	stdout = terminal;
	if (fclose(page) != 0 || (s->shown != NULL && strcmp(text, s->shown) == 0)) {
		free(text);
		return;
	}
	take_down(s, false);
	printf("%s> ", text);
	(void)fflush(stdout);
	s->shown = text;
}

/* --- dialogues ------------------------------------------------------------------------------- */

static enum status set_voting(const struct member *m, bool is_voting, struct fault *fault)
{
	return member_written(m, member_update(member_path(m, MEMBER_IS_VOTING).text, "1", is_voting),
	                      fault);
}

static enum status visit(struct session *s, enum desk_role role, enum handover_task task,
                         struct fault *fault)
{
	enum status st = set_voting(s->member, next_is_admitted(s->now), fault);

	take_down(s, false);
	if (task != HANDOVER_UNATTENDED)
		talk_gap();
	if (st == ST_OK)
		st = visit_run(&s->visitor, s->now, role, task, fault);
	return st == ST_OK ? set_voting(s->member, false, fault) : st;
}

static struct occasion occasion_of(const struct session *s)
{
	const struct desk *d = &s->now->desk;
	struct occasion o = {
		.role = s->next.role, .step = desk_step(d), .act = d->has_chain ? d->due.act : 0,
		.is_admitted = next_is_admitted(s->now),
		.has_files = stick_find(&d->stick, USB_FILE_CARD, d->me.role, d->me.number) != NULL,
	};

	memcpy(o.ballot, s->now->ballot, sizeof(o.ballot));
	for (size_t i = 0; d->has_chain && o.role == DESK_OFFICER && i < d->stick.count; i++)
		o.machines += desk_is_new_machine(d, &d->stick.items[i]);
	if (o.role == DESK_MACHINE || o.role == DESK_REGISTRAR || o.machines > 0)
		o.step = o.act = 0;   /* their dialogues span several steps */
	return o;
}

/* Starts what needs no command.  Returns ST_AGAIN if there is nothing. */
static enum status act(struct session *s, struct fault *fault)
{
	const struct desk *d = &s->now->desk;
	struct occasion o;

	if (s->next.kind == NEXT_NOTHING)
		s->offered = (struct occasion){ .role = 0 };
	if (!s->now->has_desk || s->now->lacks_my_key)
		return ST_AGAIN;
	if (s->visitor.pid != 0) {
		const uint64_t state = (d->has_chain ? d->chain.size : 0) + s->next.kind + d->stick.count;

		if (d->has_chain && state != s->handed) {
			s->handed = state;
			return visit(s, DESK_TRUSTEE, HANDOVER_UNATTENDED, fault);
		}
	}
	o = occasion_of(s);
	if (s->next.kind != NEXT_DIALOGUE || memcmp(&o, &s->offered, sizeof(o)) == 0)
		return ST_AGAIN;
	s->offered = o;
	return visit(s, s->next.role, HANDOVER_STEP, fault);
}

/* --- commands -------------------------------------------------------------------------------- */

static enum status load(struct session *s, struct fault *fault)
{
	(void)member_drain(s->changes);
	s->trouble.st = ST_OK;
	snapshot_free(s->now);
	if ((s->now = snapshot_load(s->member)) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if (snapshot_open(s->now, "terminal", false, &s->trouble) != ST_OK)
		s->now->has_desk = false;
	s->next = next_of(s->now);
	return ST_OK;
}

static enum status do_more(struct session *s, struct fault *fault)
{
	const enum desk_role role = slot_role(s->member->slot);
	enum status st = ST_OK;

	if (role == DESK_OFFICER && next_is_registrar(s->now) && s->now->desk.has_chain &&
	    !next_is_over(s->now) && (st = visit(s, DESK_REGISTRAR, HANDOVER_MORE, fault)) == ST_OK)
		st = load(s, fault);
	return st == ST_OK ? visit(s, role, HANDOVER_MORE, fault) : st;
}

/* Trustees and the registrar are named with their keys in the manifest, so only voting machines can
 * be replaced once it is signed. */
static enum status do_invite(const struct session *s, struct fault *fault)
{
	const struct desk *d = &s->now->desk;
	unsigned int slots[SLOTS], count = 0, chosen;
	bool replaces = true;
	enum status st;

	for (unsigned int slot = d->has_chain ? SLOT_HOSTS : 1; slot < SLOTS; slot++)
		if (slot_person(&d->people, slot) != NULL) {
			slots[count++] = slot;
			talk_say(TALK_LIST, "%u  %s", count, slot_person(&d->people, slot)->name);
		}
	if (count == 0)
		return ST_OK;
	st = talk_choose(&chosen, count, "Who needs a new invitation? Type the number, or press Enter");
	if (st == ST_OK && chosen > 0 && roster_has(&s->now->roster, slots[chosen - 1]))
		st = answer_word(&replaces, "The old invitation has been used. To shut out the computer "
		                 "that used it, type [replace]. To keep it, press Enter");
	if (st != ST_OK)
		return talk_interrupted(fault);
	if (chosen == 0 || !replaces)
		return ST_OK;
	if (slots[chosen - 1] < SLOT_HOSTS && d->manifest != NULL)
		talk_say(TALK_PLAIN, "The ballot has this person's old key. When they have joined again, "
		         "you will be asked to send a new ballot, which every trustee must sign.");
	st = invite_renew(s->member, slots[chosen - 1], s->minutes, fault);
	return st == ST_OK && slots[chosen - 1] == SLOT_REGISTRAR ?
	       drive_drop_registrar(s->now, fault) : st;
}

static void do_watch(const struct session *s)
{
	char fingerprint[65];

	hex_encode(fingerprint, s->now->desk.manifest->election_id, 32);
	visit_leave_signals(true, s->now->desk.me.role);
	if (subprocess_run(&(struct subprocess){
		    .argv = ARGV("voter-watch", "watch", "--fingerprint", fingerprint, "--",
		                 member_path(s->member, MEMBER_ARCHIVE).text), .is_sibling = true,
	    }) == SUBPROCESS_NOT_STARTED)
		talk_say(TALK_WAIT, "For this, install the package kalpis-observer.");
	visit_leave_signals(false, s->now->desk.me.role);
}

static enum status do_stop(struct session *s, struct fault *fault)
{
	enum status st = service_stop(s->member, fault);

	if (st == ST_OK && slot_is_trustee(s->member->slot) && !s->member->is_replacement &&
	    next_is_over(s->now))
		st = service_stop_node(s->member, fault);
	if (st == ST_OK)
		talk_say(TALK_OK, "This computer has stopped taking part. Its files are kept. To start "
		         "again, type: kalpis join");
	s->is_done = true;
	return st;
}

static enum status obey(struct session *s, const char *line, struct fault *fault)
{
	static const char *const STEPS[] = {
		[NEXT_NOTHING] = "", [NEXT_DIALOGUE] = "go", [NEXT_OPEN] = "open", [NEXT_CLOSE] = "close",
		[NEXT_COUNT] = "count",
	};
	const struct snapshot *now = s->now;
	const bool is_sound = now->has_desk && !now->lacks_my_key;

	if (s->next.kind != NEXT_NOTHING && fold_is_same(line, STEPS[s->next.kind]))
		return visit(s, s->next.role, HANDOVER_STEP, fault);
	if (is_sound && fold_is_same(line, "more") &&
	    (s->next.has_request || view_more(now) != NULL))
		return do_more(s, fault);
	if (is_sound && fold_is_same(line, "invite") && s->member->slot == SLOT_ORGANISER)
		return do_invite(s, fault);
	if (fold_is_same(line, "stop") && (!is_sound || !now->desk.has_chain || next_is_over(now)))
		return do_stop(s, fault);
	if (is_sound && fold_is_same(line, "watch") && now->desk.has_chain)
		do_watch(s);
	else if (fold_is_same(line, "quit"))
		s->is_done = true;
	else if (line[0] != '\0')
		talk_say(TALK_WAIT, "That cannot be done now. Type one of the words below.");
	return ST_OK;
}

static enum status read_command(struct session *s, struct fault *fault)
{
	char line[TALK_LINE];
	const ssize_t len = read(STDIN_FILENO, line, sizeof(line) - 1);

	if (len <= 0) {   /* Ctrl-D, or the window was closed */
		s->is_done = true;
		printf("\n");
		return ST_OK;
	}
	line[len] = '\0';
	line[strcspn(line, "\r\n")] = '\0';
	take_down(s, true);
	return answer_is_secret(line) ? ST_OK : obey(s, line, fault);
}

/* --- the loop -------------------------------------------------------------------------------- */

static enum status wait_for_news(struct session *s, struct fault *fault)
{
	struct pollfd fds[] = {
		{ .fd = STDIN_FILENO, .events = POLLIN }, { .fd = s->changes, .events = POLLIN },
		{ .fd = s->visitor.pid != 0 ? s->visitor.requests : -1, .events = POLLIN },
	};

	s->is_current = poll(fds, 3, ROUTINE_MS) == 0;   /* only the time may change the view */
	if (s->is_current)
		return ST_OK;
	if (fds[2].revents != 0)   /* the trustee's consent has lapsed */
		visit_finish(&s->visitor);
	if (fds[0].revents != 0)
		return read_command(s, fault);
	(void)usleep(SETTLE_MS * 1000);
	return ST_OK;
}

/* The list of people can grow when the organiser corrects it. */
static enum status invite_everybody(const struct session *s, struct fault *fault)
{
	struct invitations all;
	enum status st = ST_OK;

	if (s->member->slot != SLOT_ORGANISER || !s->now->has_desk)
		return ST_OK;
	invite_load(&all, s->member);
	for (unsigned int slot = 1; slot < SLOTS && st == ST_OK; slot++)
		if (all.slot[slot].expires_s == 0 && !roster_has(&s->now->roster, slot) &&
		    slot_person(&s->now->desk.people, slot) != NULL)
			st = invite_renew(s->member, slot, s->minutes, fault);
	return st;
}

static enum status step(struct session *s, struct fault *fault)
{
	enum status st = service_start(s->member, fault);

	if (st == ST_OK && !s->is_current)
		st = load(s, fault);
	s->is_current = false;
	if (st != ST_OK || (st = invite_everybody(s, fault)) != ST_OK ||
	    (st = act(s, fault)) != ST_AGAIN)
		return st;
	draw(s);
	return wait_for_news(s, fault);
}

enum status session_run(const struct member *m, const struct visit_options *options,
                        uint64_t minutes, struct fault *fault)
{
	struct session s = { .member = m, .minutes = minutes, .visitor.options = options,
	                     .changes = -1 };
	enum status st;

	if ((st = member_watch(&s.changes, member_path(m, MEMBER_IN).text)) != ST_OK ||
	    (st = member_watch(&s.changes, member_path(m, MEMBER_OUT).text)) != ST_OK)
		return fault_set(fault, st, "%s cannot be read", m->dir);
	(void)setenv(LOOKUP_MOVED, member_path(m, MEMBER_MOVED).text, 1);   /* for nodes and kiosks */
	st = set_voting(m, false, fault);
	while (st == ST_OK && !s.is_done)
		st = step(&s, fault);
	take_down(&s, true);
	visit_finish(&s.visitor);
	snapshot_free(s.now);
	(void)close(s.changes);
	if (member_is_locked(m, MEMBER_SERVICE_LOCK))
		talk_say(TALK_PLAIN, "This computer goes on taking part. To come back, and after a "
		         "restart, type: kalpis join");
	return st;
}
