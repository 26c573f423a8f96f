/*
 * visit.c: runs the guided workflow of the person at this computer (visit.h).
 */
#include "tally-server/join/visit.h"

#include "common/base/subprocess.h"
#include "common/desk/talk.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

enum { ARGUMENTS_MAX = 16 };

static void do_nothing(int number)
{
	(void)number;
}

/* The program decides what the keyboard's signals mean.  If they ended or suspended this process,
 * a voter at a kiosk would get a shell.  A handler, unlike SIG_IGN, is not inherited. */
void visit_leave_signals(bool leaves, enum desk_role role)
{
	const struct sigaction action = { .sa_handler = leaves ? do_nothing : SIG_DFL };

	(void)sigaction(SIGINT, &action, NULL);
	(void)sigaction(SIGQUIT, &action, NULL);
	if (role == DESK_MACHINE)
		(void)sigaction(SIGTSTP, &action, NULL);
}

static enum status start(struct visitor *v, const struct member *m, enum desk_role role,
                         enum handover_task task, struct fault *fault)
{
	const struct member_path root = drive_root(m, DRIVE_PERSON), home = member_path(m, MEMBER_KEYS);
	const struct visit_options *o = v->options;
	const char *argv[ARGUMENTS_MAX] = {
		role == DESK_TRUSTEE ? "tally-trustee" : role == DESK_MACHINE ? "voter-client" :
		"tally-officer", "stick", "--stick", root.text, "--home", home.text,
	};
	const char **more = argv + 6;
	int ends[2];
	enum status st = ST_IO;

	if (o->spare != NULL && role != DESK_MACHINE) {
		*more++ = "--spare";
		*more++ = o->spare;
	}
	if (o->definition != NULL && role == DESK_OFFICER) {
		*more++ = "--definition";
		*more++ = o->definition;
	}
	if (role == DESK_MACHINE ? o->is_plain : role == DESK_OFFICER && o->is_rehearsal)
		*more = role == DESK_MACHINE ? "--plain" : "--rehearse";
	handover_set(role, role == DESK_REGISTRAR ? 1 : slot_number(m->slot), task);
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) == 0) {
		st = subprocess_start(&v->pid, &(struct subprocess){
			.argv = argv, .is_sibling = true,
			.extra = { .has_fd = role == DESK_TRUSTEE || role == DESK_MACHINE, .fd = ends[1] },
		});
		v->requests = ends[0];
		(void)close(ends[1]);
		if (st != ST_OK)
			(void)close(ends[0]);
	}
	return st == ST_OK ? ST_OK : member_not_started(argv[0], st, fault);
}

void visit_finish(struct visitor *v)
{
	if (v->pid == 0)
		return;
	(void)close(v->requests);
	v->code = subprocess_wait(v->pid);
	v->pid = 0;
}

static bool hands_back(const struct visitor *v)
{
	char byte;
	ssize_t len;

	while ((len = read(v->requests, &byte, 1)) < 0 && errno == EINTR)
		continue;
	return len == 1;
}

enum status visit_run(struct visitor *v, const struct snapshot *s, enum desk_role role,
                      enum handover_task task, struct fault *fault)
{
	const char byte = (char)task;
	enum status st = drive_fill(s, DRIVE_PERSON, fault);

	if (st != ST_OK)
		return st;
	(void)fflush(stdout);
	if (v->pid != 0 && send(v->requests, &byte, 1, MSG_NOSIGNAL) != 1)
		visit_finish(v);   /* its consent has just lapsed */
	if (v->pid == 0 && task == HANDOVER_UNATTENDED)
		return ST_OK;
	v->code = 0;
	visit_leave_signals(true, role);
	st = v->pid != 0 ? ST_OK : start(v, s->member, role, task, fault);
	while (st == ST_OK && role == DESK_MACHINE && hands_back(v))   /* with a late report */
		if (drive_collect(s, DRIVE_PERSON, fault) != ST_OK)
			talk_fault(fault);
	if (st == ST_OK && !hands_back(v))
		visit_finish(v);
	visit_leave_signals(false, role);
	if (st == ST_OK)
		st = drive_collect(s, DRIVE_PERSON, fault);
	return st == ST_OK && v->code == SUBPROCESS_NO_EXIT ? talk_interrupted(fault) : st;
}
