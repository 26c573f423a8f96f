/*
 * visit.c: runs the command `joined` of the person's program (visit.h).
 */
#include "tally-server/join/visit.h"

#include "common/base/subprocess.h"
#include "common/desk/kept_words.h"
#include "common/desk/talk.h"
#include "common/transport/network/votes.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

enum { ARGUMENTS_MAX = 16, MESSAGES_BYTES = 1 << 20, TICK_MS = 5000, KIOSK_TICK_MS = 250 };

static void do_nothing(int number)
{
	(void)number;
}

/* The program decides what the keyboard's signals mean.  If they ended or suspended this process,
 * a voter at a kiosk would get a shell.  A handler, unlike SIG_IGN, is not inherited. */
void visit_leave_signals(bool leaves, enum person_role role)
{
	static const int SIGNALS[] = { SIGINT, SIGQUIT, SIGTSTP };
	static struct sigaction usual[3];
	const struct sigaction quiet = { .sa_handler = do_nothing };

	for (size_t i = 0; i < (role == PERSON_MACHINE ? 3 : 2); i++)
		(void)sigaction(SIGNALS[i], leaves ? &quiet : &usual[i], leaves ? &usual[i] : NULL);
}

static enum status start(struct visitor *v, const struct member *m, enum person_role role,
                         enum role_request request, struct fault *fault)
{
	const struct visit_options *o = v->options;
	const struct member_path first_key = member_home_file(v->organiser != NULL ? v->organiser : m,
	                                                      PROGRAM_PERSON, "officer-1.key");
	const char *argv[ARGUMENTS_MAX] = {
		role == PERSON_TRUSTEE ? "tally-trustee" :
		role == PERSON_MACHINE ? "voter-client" :
								 "tally-officer",
		"joined",
		"--member",
		m->dir,
	};
	const char **more = argv + 4;
	int ends[2];
	enum status st = ST_IO;

	if (o->spare != NULL && role != PERSON_MACHINE) {
		*more++ = "--spare";
		*more++ = o->spare;
	}
	if (o->definition != NULL && role == PERSON_OFFICER && request != ROLE_REQUEST_NEXT) {
		*more++ = "--definition";
		*more++ = o->definition;
	}
	if (v->organiser != NULL) {
		*more++ = "--first-key";
		*more++ = first_key.text;
	}
	*more = request == ROLE_REQUEST_REGISTER                       ? "--signatures" :
	        request == ROLE_REQUEST_COMPLAINT                      ? "--complaints" :
	        request == ROLE_REQUEST_NEXT                           ? "--next" :
	        request == ROLE_REQUEST_PACK                           ? "--pack" :
	        role == PERSON_MACHINE && o->is_plain                  ? "--plain" :
	        role == PERSON_OFFICER && o->is_rehearsal              ? "--rehearse" :
	        role == PERSON_TRUSTEE && request == ROLE_REQUEST_MORE ? "--more" :
	        role == PERSON_REGISTRAR                               ? "--registrar" :
	                                                                 NULL;
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) == 0) {
		kept_words_lend(ends[0]);
		st = subprocess_start(&v->pid, &(struct subprocess){
										   .argv = argv,
										   .is_sibling = true,
										   .extra = SUBPROCESS_FD(ends[1]),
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

/* Returns when a kiosk has ended, or has been told to.  One that has missed the close, or whose
 * vote was cancelled, would otherwise never go on to the next vote. */
static void watch_kiosk(const struct visitor *v, const struct member *m)
{
	siginfo_t ended = { .si_pid = 0 };

	while (waitid(P_PID, (id_t)v->pid, &ended, WEXITED | WNOHANG | WNOWAIT) == 0 &&
	       ended.si_pid == 0 && !(votes_has_later(m) && kill(v->pid, SIGTERM) == 0))
		(void)poll(NULL, 0, KIOSK_TICK_MS);
}

static bool stays(const struct visitor *v)
{
	char byte;
	ssize_t len;

	while (poll(&(struct pollfd){ .fd = v->requests, .events = POLLIN }, 1, TICK_MS) <= 0) {
		kept_words_expire();
		if (v->tick != NULL)
			v->tick(v->context);
	}
	while ((len = read(v->requests, &byte, 1)) < 0 && errno == EINTR)
		continue;
	return len == 1;
}

enum status visit_run(struct visitor *v, const struct member *m, enum person_role role,
                      enum role_request request, struct fault *fault)
{
	const char byte = (char)request;
	enum status st;

	(void)fflush(stdout);
	visit_take_messages(NULL, m);
	if (v->pid != 0 && send(v->requests, &byte, 1, MSG_NOSIGNAL) != 1)
		visit_finish(v);   /* its consent has just lapsed */
	if (v->pid == 0 && request == ROLE_REQUEST_UNATTENDED)
		return ST_OK;
	v->code = 0;
	visit_leave_signals(true, role);
	st = v->pid != 0 ? ST_OK : start(v, m, role, request, fault);
	if (st == ST_OK && role == PERSON_MACHINE)
		watch_kiosk(v, m);
	if (st == ST_OK && !stays(v))
		visit_finish(v);
	if (role == PERSON_MACHINE && votes_has_later(m))
		v->code = 0;
	visit_leave_signals(false, role);
	return st == ST_OK && v->code == SUBPROCESS_NO_EXIT ? talk_interrupted(fault) : st;
}

/* Each line begins with the number of its sign. */
void visit_take_messages(struct notices *to, const struct member *m)
{
	const struct member_path path = member_path(m, MEMBER_MESSAGES);
	struct file_bytes all = { .bytes = NULL };

	if (to != NULL)
		member_files_read(&all, path.text, MESSAGES_BYTES);
	for (size_t at = 0, len; at < all.len; at += len + 1) {
		const char *line = (const char *)all.bytes + at, *end = memchr(line, '\n', all.len - at);

		len = end == NULL ? all.len - at : (size_t)(end - line);
		if (len > 1 && line[0] >= '0' && line[0] <= '0' + TALK_VERBATIM)
			notices_add(to, (enum talk_sign)(line[0] - '0'), "%.*s", (int)len - 1, line + 1);
	}
	free(all.bytes);
	(void)unlink(path.text);
}
