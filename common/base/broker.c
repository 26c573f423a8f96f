/*
 * broker.c: both ends of the file broker's protocol. A request is a struct request. The answer is
 * an errno value or 0, and carries the descriptor if a file was opened.
 */
#include "common/base/broker.h"

#include "common/base/limits.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

enum call { CALL_OPEN, CALL_RENAME, CALL_MKDIR };

struct request {
	unsigned int call, flags;
	char path[LIMIT_PATH_BYTES], to[LIMIT_PATH_BYTES];   /* `to` is only for CALL_RENAME */
};

struct answer {
	int error;
	_Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))];
	struct iovec data;
	struct msghdr message;
};

static bool is_attached;

static void prepare(struct answer *a)
{
	*a = (struct answer){ .data = { &a->error, sizeof(a->error) } };
	a->message = (struct msghdr){ .msg_iov = &a->data, .msg_iovlen = 1, .msg_control = a->control,
	                              .msg_controllen = sizeof(a->control) };
}

static int perform(enum call call, const char *path, const char *to, unsigned int flags)
{
	switch (call) {
	case CALL_OPEN:
		return open(path, (int)flags | O_CLOEXEC, 0600);
	case CALL_RENAME:
		return flags == 0 ? rename(path, to) : renameat2(AT_FDCWD, path, AT_FDCWD, to, flags);
	case CALL_MKDIR:
		break;
	}
	return mkdir(path, 0700);
}

/* --- the confined process --------------------------------------------------------------------- */

void broker_attach(void)
{
	int type = 0;
	socklen_t len = sizeof(type);

	is_attached = getsockopt(BROKER_SOCKET, SOL_SOCKET, SO_TYPE, &type, &len) == 0 &&
	              type == SOCK_SEQPACKET && fcntl(BROKER_SOCKET, F_SETFD, FD_CLOEXEC) == 0;
}

static int ask(enum call call, const char *path, const char *to, unsigned int flags)
{
	struct request r = { .call = call, .flags = flags };
	struct answer a;
	int result = 0;

	(void)snprintf(r.path, sizeof(r.path), "%s", path);
	(void)snprintf(r.to, sizeof(r.to), "%s", to);
	prepare(&a);
	if (send(BROKER_SOCKET, &r, sizeof(r), MSG_NOSIGNAL) != sizeof(r) ||
	    recvmsg(BROKER_SOCKET, &a.message, MSG_CMSG_CLOEXEC) != sizeof(a.error))
		a.error = EACCES;
	else if (CMSG_FIRSTHDR(&a.message) != NULL)
		memcpy(&result, CMSG_DATA(CMSG_FIRSTHDR(&a.message)), sizeof(result));
	else if (call == CALL_OPEN && a.error == 0)
		a.error = EMFILE;
	errno = a.error;
	return a.error == 0 ? result : -1;
}

static int attempt(enum call call, const char *path, const char *to, unsigned int flags)
{
	const int result = perform(call, path, to, flags);

	return result < 0 && errno == EACCES && is_attached ? ask(call, path, to, flags) : result;
}

int broker_open(const char *path, int flags)
{
	return attempt(CALL_OPEN, path, "", (unsigned int)flags);
}

FILE *broker_fopen(const char *path)
{
	const int fd = broker_open(path, O_RDONLY);
	FILE *f = fd < 0 ? NULL : fdopen(fd, "rb");

	if (fd >= 0 && f == NULL)
		(void)close(fd);
	return f;
}

int broker_rename(const char *from, const char *to, unsigned int flags)
{
	return attempt(CALL_RENAME, from, to, flags);
}

int broker_mkdir(const char *path)
{
	return attempt(CALL_MKDIR, path, "", 0);
}

/* --- the broker ------------------------------------------------------------------------------- */

static bool is_allowed(struct request *r, broker_policy *allows, const void *context)
{
	struct stat from;

	r->path[sizeof(r->path) - 1] = r->to[sizeof(r->to) - 1] = '\0';
	if (r->call == CALL_RENAME)
		return (r->flags & ~(unsigned int)RENAME_NOREPLACE) == 0 &&
		       allows(r->path, true, context) && allows(r->to, true, context) &&
		       lstat(r->path, &from) == 0 && S_ISREG(from.st_mode);
	r->flags = (r->flags & (O_ACCMODE | O_CREAT | O_EXCL | O_NONBLOCK)) | O_NOFOLLOW | O_NOCTTY;
	return r->call <= CALL_MKDIR &&
	       allows(r->path, r->call == CALL_MKDIR || (r->flags & (O_ACCMODE | O_CREAT)) != O_RDONLY,
	              context);
}

void broker_serve(int socket, broker_policy *allows, const void *context)
{
	struct request r;
	struct answer a;

	while (recv(socket, &r, sizeof(r), 0) == sizeof(r)) {
		const bool may_perform = is_allowed(&r, allows, context);
		const int result = may_perform ? perform((enum call)r.call, r.path, r.to, r.flags) : -1;
		const bool has_file = r.call == CALL_OPEN && result >= 0;

		prepare(&a);
		a.error = result >= 0 ? 0 : may_perform ? errno : EACCES;
		if (has_file) {
			struct cmsghdr *head = CMSG_FIRSTHDR(&a.message);

			head->cmsg_len = CMSG_LEN(sizeof(result));
			head->cmsg_level = SOL_SOCKET;
			head->cmsg_type = SCM_RIGHTS;
			memcpy(CMSG_DATA(head), &result, sizeof(result));
		} else {
			a.message.msg_controllen = 0;
		}
		(void)sendmsg(socket, &a.message, MSG_NOSIGNAL);   /* a closed socket ends the loop */
		if (has_file)
			(void)close(result);
	}
}
