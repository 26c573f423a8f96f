/*
 * unix_socket.c: listens on and connects to Unix sockets.
 */
#include "common/http/unix_socket.h"

#include "common/base/file.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

enum { BACKLOG = 4096 };

static enum status open_socket(int *out, const char *path, bool is_listener)
{
	struct sockaddr_un at = { .sun_family = AF_UNIX };
	const struct sockaddr *address = (const struct sockaddr *)&at;
	struct stat old;
	enum status st;

	*out = -1;
	if (strlen(path) >= sizeof(at.sun_path))
		return ST_LIMIT;
	memcpy(at.sun_path, path, strlen(path));
	if ((*out = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)) < 0)
		return file_status(errno);
	if (is_listener && lstat(path, &old) == 0 && (S_ISSOCK(old.st_mode) || S_ISLNK(old.st_mode)))
		(void)unlink(path);   /* if this fails, bind reports the error */
	if (is_listener ? bind(*out, address, sizeof(at)) == 0 && chmod(path, 0666) == 0 &&
	                  listen(*out, BACKLOG) == 0 : connect(*out, address, sizeof(at)) == 0)
		return ST_OK;
	st = errno == EAGAIN ? ST_AGAIN : errno == EADDRINUSE ? ST_EXISTS : file_status(errno);
	(void)close(*out);
	*out = -1;
	return st;
}

enum status unix_socket_listen(int *out, const char *path)
{
	return open_socket(out, path, true);
}

enum status unix_socket_connect(int *out, const char *path)
{
	return open_socket(out, path, false);
}
