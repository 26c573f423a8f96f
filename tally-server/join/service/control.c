/*
 * control.c: starts and stops the service from the terminal (service.h).
 */
#include "tally-server/join/service/service_impl.h"

#include "common/base/derived.h"
#include "common/base/subprocess.h"
#include "tally-server/join/service/autostart.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static enum status await_service(const struct member *m, bool runs, struct fault *fault)
{
	for (int waited = 0; waited < WAIT_MS; waited += POLL_MS) {
		if (member_is_locked(m, MEMBER_SERVICE_LOCK) == runs)
			return ST_OK;
		(void)usleep(POLL_MS * 1000);
	}
	(void)fault_set(fault, ST_TIMEOUT, "the background program does not respond");
	fault_next(fault, "The reason is at the end of the log file %s",
	           member_path(m, MEMBER_LOG).text);
	return ST_TIMEOUT;
}

/* Tells one installation of this program from another. */
struct build {
	uint64_t inode, size, modified_s;
};

static struct build own_build(void)
{
	struct stat info = { .st_ino = 0 };

	(void)stat("/proc/self/exe", &info);
	return (struct build){ info.st_ino, (uint64_t)info.st_size, (uint64_t)info.st_mtime };
}

enum status service_renew(const struct member *m, struct fault *fault)
{
	const struct build own = own_build();
	struct build running;
	enum status st;

	if (!member_is_locked(m, MEMBER_SERVICE_LOCK) ||
	    (member_read(&running, sizeof(running), member_path(m, MEMBER_SERVICE_BUILD).text) &&
	     memcmp(&running, &own, sizeof(own)) == 0))
		return ST_OK;
	st = service_stop(m, fault);
	return st == ST_OK && slot_is_trustee(m->slot) ? service_stop_node(m, fault) : st;
}

enum status service_start(const struct member *m, struct fault *fault)
{
	const struct build build = own_build();
	const struct member_path log = member_path(m, MEMBER_LOG);
	pid_t pid;

	if (member_is_locked(m, MEMBER_SERVICE_LOCK))
		return ST_OK;
	(void)unlink(member_path(m, MEMBER_STOP).text);
	service_forget_reports(m);
	if (derived_write(member_path(m, MEMBER_SERVICE_BUILD).text, &build, sizeof(build),
	                  FILE_PRIVATE) != ST_OK)
		(void)unlink(member_path(m, MEMBER_SERVICE_BUILD).text); /* it is restarted once more */
	if (!autostart_install(m) &&
	    subprocess_start(&pid, &(struct subprocess){
								   .argv = ARGV("kalpis-join", "service", "--", m->dir),
								   .is_sibling = true,
								   .input = SUBPROCESS_NULL,
								   .output.file = log.text,
								   .error = SUBPROCESS_FD(STDOUT_FILENO),
								   .group = SUBPROCESS_OWN_SESSION,
							   }) != ST_OK)
		return fault_set(fault, ST_IO, "%s cannot be started", "kalpis-join");
	return await_service(m, true, fault);
}

enum status service_stop(const struct member *m, struct fault *fault)
{
	const enum status st = file_write(member_path(m, MEMBER_STOP).text, "", 0, FILE_REPLACE,
	                                  FILE_PRIVATE);

	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be written", m->dir);
	autostart_remove(m);
	return await_service(m, false, fault);
}
