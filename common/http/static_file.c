/*
 * static_file.c: validates a URL, opens its file, and reads the Content-Security-Policy from the
 * file's <meta> element.
 */
#include "common/http/static_file.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { HEAD_BYTES = 4096 };

const char static_file_strict_policy[] =
	"default-src 'none'; style-src 'unsafe-inline'; img-src data:";
/* Appended to the policy in the HTTP header, because frame-ancestors has no effect in a <meta>
 * element. */
static const char FRAMED[] = "; frame-ancestors 'none'";

/* --- which file ------------------------------------------------------------------------------ */

static bool is_plain(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
	       c == '-' || c == '_' || c == '.';
}

/* The file name in the URL ("index.html" for "/"), or NULL if the name begins with a dot or has
 * characters that we do not serve. */
static const char *name_of(const char *url)
{
	const char *name = url + (url[0] == '/');

	if (name[0] == '\0')
		return "index.html";
	if (name[0] == '.')
		return NULL;
	for (const char *p = name; *p != '\0'; p++)
		if (!is_plain(*p))
			return NULL;
	return name;
}

enum { LEASE_MS = 5000, LEASE_POLL_MS = 5 };

/* Open the file that the URL names. Returns -1 unless it is a regular file. Symbolic links are
 * refused, as they could lead out of the folder. */
static int open_file(int folder, const char *url, struct stat *info)
{
	const char *name = name_of(url);
	int fd = -1;

	/* A writer may hold a lease on the file for a moment. */
	for (int waited = 0; name != NULL && waited < LEASE_MS; waited += LEASE_POLL_MS) {
		fd = openat(folder, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
		if (fd >= 0 || errno != EWOULDBLOCK)
			break;
		(void)usleep(LEASE_POLL_MS * 1000);
	}
	if (fd >= 0 && (fstat(fd, info) != 0 || !S_ISREG(info->st_mode))) {
		(void)close(fd);
		return -1;
	}
	return fd;
}

static const char *type_of(const char *name)
{
	static const char *const TYPES[][2] = {
		{ ".html", "text/html; charset=utf-8" }, { ".csv", "text/csv; charset=utf-8" },
		{ ".json", "application/json" }, { ".pdf", "application/pdf" }, { ".png", "image/png" },
		{ ".xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet" },
	};
	const char *dot = strrchr(name, '.');

	for (size_t i = 0; dot != NULL && i < sizeof(TYPES) / sizeof(*TYPES); i++)
		if (strcmp(dot, TYPES[i][0]) == 0)
			return TYPES[i][1];
	return "application/octet-stream";
}

/* --- Content-Security-Policy ----------------------------------------------------------------- */

/* Make the policy for the HTTP header: the one in the file's <meta> element, or else the strict
 * default, followed by FRAMED. Browsers enforce both the header and the element, so the header must
 * allow what the element allows. */
static void read_policy(char out[static STATIC_FILE_POLICY_BYTES], int fd)
{
	static const char MARK[] = "\"Content-Security-Policy\" content=\"";
	char head[HEAD_BYTES + 1];
	ssize_t len = pread(fd, head, HEAD_BYTES, 0);
	const char *from, *policy = static_file_strict_policy;
	size_t n = sizeof(static_file_strict_policy) - 1;

	head[len > 0 ? len : 0] = '\0';
	if ((from = strstr(head, MARK)) != NULL) {
		from += sizeof(MARK) - 1;
		if (strcspn(from, "\"") < STATIC_FILE_POLICY_BYTES - sizeof(FRAMED)) {
			policy = from;
			n = strcspn(from, "\"");
		}
	}
	memcpy(out, policy, n);
	memcpy(out + n, FRAMED, sizeof(FRAMED));
}

bool static_file_open(struct static_file *out, int folder, const char *url)
{
	struct stat info;

	if ((out->fd = open_file(folder, url, &info)) < 0)
		return false;
	out->size = (uint64_t)info.st_size;
	out->type = type_of(name_of(url));
	read_policy(out->policy, out->fd);
	return true;
}
