/*
 * network_client.c: forks and confines the child, which answers through shared memory.
 */
#include "tally-server/hosted/election/base/network_client.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "tally-server/hosted/election/base/confinement.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

enum { WAIT_MS = 500 };

struct network_outcome {
	enum status st;
	struct fault fault;
	_Alignas(max_align_t) uint8_t answer[];
};

bool network_client_confine(const char *const *write, const char *const *read)
{
	const enum status st = confinement_enter(&(struct confinement){ write, read, NULL, true });

	return st == ST_OK || st == ST_NOT_FOUND;
}

bool network_client_isolate(int keep, pid_t parent)
{
	const uid_t user = geteuid();

	if (setsid() < 0 || setresuid(user, user, user) != 0 || prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 ||
	    getppid() != parent || dup2(keep, NETWORK_CLIENT_FD) < 0 ||
	    fcntl(NETWORK_CLIENT_FD, F_SETFD, FD_CLOEXEC) != 0 ||
	    dup2(open("/dev/null", O_RDWR), STDIN_FILENO) < 0 || dup2(STDIN_FILENO, STDOUT_FILENO) < 0)
		return false;
	closefrom(NETWORK_CLIENT_FD + 1);
	return true;
}

void network_client_start(struct network_client *c, const struct network_job *job)
{
	const pid_t parent = getpid();
	struct network_outcome *out = mmap(NULL, sizeof(*out) + job->answer_size,
	                                   PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	int ends[2];

	*c = (struct network_client){
		.pid = -1, .outcome = out == MAP_FAILED ? NULL : out, .answer_size = job->answer_size,
		.deadline_ms = job->timeout_ms == 0 ? UINT64_MAX : clock_mono_ms() + job->timeout_ms,
	};
	if (c->outcome == NULL)
		return;
	out->st = fault_set(&out->fault, ST_IO,
	                    "the process for the connection ended without an answer");
	if (pipe2(ends, O_CLOEXEC) != 0)
		return;
	if ((c->pid = fork()) == 0) {
		struct fault fault = { 0 };

		if (network_client_isolate(ends[1], parent) &&
		    network_client_confine(job->write, job->read)) {
			out->st = job->work(out->answer, job->argument, &fault);
			out->fault = fault;
		}
		_exit(0);
	}
	c->ended = ends[0];
	(void)close(ends[1]);
	if (c->pid < 0)
		(void)close(ends[0]);
}

bool network_client_wait(const struct network_client *c, unsigned int wait_ms)
{
	return c->pid <= 0 || clock_mono_ms() >= c->deadline_ms ||
	       poll(&(struct pollfd){ .fd = c->ended, .events = POLLIN }, 1, (int)wait_ms) == 1;
}

/* The child may have written anything, so each text is bounded and cleaned again. */
static enum status copy_outcome(const struct network_outcome *from, struct fault *fault)
{
	const enum status claimed = from->st;
	const enum status st = (unsigned int)claimed < ST_COUNT ? claimed : ST_IO;
	struct fault f = from->fault;

	if (st == ST_OK)
		return ST_OK;
	f.what[sizeof(f.what) - 1] = f.why[sizeof(f.why) - 1] = f.next[sizeof(f.next) - 1] = '\0';
	(void)fault_set(fault, st, "%s", f.what);
	fault_why(fault, "%s", f.why);
	fault_next(fault, "%s", f.next);
	return st;
}

enum status network_client_finish(struct network_client *c, void *answer, struct fault *fault)
{
	enum status st;

	if (c->outcome == NULL) {
		if (answer != NULL)
			memset(answer, 0, c->answer_size);
		*c = (struct network_client){ 0 };
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	}
	while (!network_client_wait(c, WAIT_MS))
		continue;
	if (c->pid > 0) {
		(void)kill(c->pid, SIGKILL);
		(void)subprocess_wait(c->pid);
		(void)close(c->ended);
	}
	if (answer != NULL)
		memcpy(answer, c->outcome->answer, c->answer_size);
	st = copy_outcome(c->outcome, fault);
	(void)munmap(c->outcome, sizeof(*c->outcome) + c->answer_size);
	*c = (struct network_client){ 0 };
	return st;
}

void network_client_cancel(struct network_client *c)
{
	c->deadline_ms = 0;
	(void)!network_client_finish(c, NULL, NULL);   /* nobody wants the outcome */
}

enum status network_client_run(const struct network_job *job, void *answer, struct fault *fault)
{
	struct network_client c;

	network_client_start(&c, job);
	return network_client_finish(&c, answer, fault);
}
