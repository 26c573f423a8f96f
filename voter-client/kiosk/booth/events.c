/*
 * events.c: an append-only log with one line for each event.
 */
#include "voter-client/kiosk/booth/events.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/base/version.h"
#include "common/text/hex.h"
#include "common/text/number.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { LINE_BYTES = 512, DETAIL_BYTES = 160, HOUR_MIN = 60 };

struct events {
	int fd;
	uint64_t (*minute)(void);
	uint64_t next;                   /* sequence number */
	uint64_t hour;                   /* the hour for which visits are being counted */
	uint32_t visits[VISIT_KINDS];
};

static const struct { const char *id, *type, *text; } KINDS[EVENT_COUNT] = {
	[EVENT_STARTED] = { "started", "machine", "The kiosk was started" },
	[EVENT_STOPPED] = { "stopped", "machine", "The kiosk was stopped" },
	[EVENT_SERVICE] = { "service", "machine", "The kiosk begins or ends to serve voters" },
	[EVENT_FAULT] = { "fault", "machine", "Something in the kiosk failed" },
	[EVENT_PAPER] = { "paper", "printer", "The state of the paper changed" },
	[EVENT_REPRINT] = { "reprint", "printer", "A slip was printed again" },
	[EVENT_READY] = { "ready", "check", "The readiness report was made" },
	[EVENT_STAFF_IN] = { "staff-in", "access", "The staff screen was opened" },
	[EVENT_STAFF_REFUSED] = { "staff-refused", "access", "A wrong PIN or card" },
	[EVENT_STAFF_OUT] = { "staff-out", "access", "The staff screen was closed" },
	[EVENT_PAUSED] = { "paused", "polls", "Voting was paused" },
	[EVENT_RESUMED] = { "resumed", "polls", "Voting was resumed" },
	[EVENT_CLOSED] = { "closed", "polls", "The kiosk was closed for this election" },
	[EVENT_VOTERS] = { "voters", "voting", "What voters did since the last such line" },
};

static const char *const ROLES[] = {
	[ROLE_MACHINE] = "machine", [ROLE_POLL_WORKER] = "poll-worker", [ROLE_UNKNOWN] = "unknown",
};

static const char *const VISITS[VISIT_KINDS] = {
	[VISIT_CAST] = "cast", [VISIT_RECORDED] = "recorded", [VISIT_TESTED] = "tested",
	[VISIT_VOID] = "void", [VISIT_LEFT] = "left", [VISIT_CALLED] = "called",
};

/* --- writing ---------------------------------------------------------------------------------- */

static void write_line(struct events *e, enum event_id id, enum event_role role, bool is_success,
                       uint64_t minute, const char *detail)
{
	char line[LINE_BYTES], time[CLOCK_TEXT_BYTES];
	struct stat before;
	int len;

	assert(strspn(detail, "abcdefghijklmnopqrstuvwxyz0123456789 =.-") == strlen(detail));
	clock_format(time, minute * 60, 0);
	len = snprintf(line, sizeof(line), "{\"@type\":\"EventLogging.Event\",\"Sequence\":\"%llu\","
	               "\"TimeStamp\":\"%s\",\"Id\":\"%s\",\"Type\":\"%s\",\"Disposition\":\"%s\","
	               "\"UserId\":\"%s\",\"Description\":\"%s\",\"Details\":\"source=kiosk%s%.*s\"}\n",
	               (unsigned long long)e->next, time, KINDS[id].id, KINDS[id].type,
	               is_success ? "success" : "failure", ROLES[role], KINDS[id].text,
	               detail[0] == '\0' ? "" : " ", DETAIL_BYTES, detail);
	assert(len > 0 && len < LINE_BYTES);
	/* Each line is one write.  A partial write is truncated, or it would corrupt the next line.  A
	 * partial line after a power cut is removed at the next start. */
	if (fstat(e->fd, &before) != 0)
		return;
	if (write(e->fd, line, (size_t)len) == len && fdatasync(e->fd) == 0)
		e->next++;
	else
		(void)!ftruncate(e->fd, before.st_size);
}

void events_add(struct events *e, enum event_id id, enum event_role role, bool is_success,
                const char *detail)
{
	if (e != NULL)
		write_line(e, id, role, is_success, e->minute(), detail == NULL ? "" : detail);
}

/* --- voters ----------------------------------------------------------------------------------- */

static uint32_t count_visits(const struct events *e)
{
	uint32_t n = 0;

	for (size_t i = 0; i < VISIT_KINDS; i++)
		n += i == VISIT_CALLED ? 0 : e->visits[i];
	return n;
}

void events_tick(struct events *e)
{
	char detail[DETAIL_BYTES];
	size_t len = 0;
	uint64_t hour;

	if (e == NULL || (hour = e->minute() / HOUR_MIN) == e->hour)
		return;
	e->hour = hour;
	if (count_visits(e) < EVENTS_CROWD)
		return;   /* too few visits: they are added to those of the next hour */
	for (size_t i = 0; i < VISIT_KINDS; i++)
		len += (size_t)snprintf(detail + len, sizeof(detail) - len, "%s%s=%u", i == 0 ? "" : " ",
		                        VISITS[i], e->visits[i]);
	write_line(e, EVENT_VOTERS, ROLE_MACHINE, true, hour * HOUR_MIN, detail);
	memset(e->visits, 0, sizeof(e->visits));
}

void events_visit(struct events *e, enum event_visit visit)
{
	if (e != NULL)
		e->visits[visit]++;
}

/* --- opening ---------------------------------------------------------------------------------- */

static const char HEAD[] = "{\"@type\":\"EventLogging.Event\",\"Sequence\":\"";

/* The sequence number of a line, or 0 if it is not an event. */
static uint64_t sequence_of(const char *line, size_t len)
{
	const char *end;
	uint64_t n;

	if (len < sizeof(HEAD) || memcmp(line, HEAD, sizeof(HEAD) - 1) != 0 || line[len - 1] != '}')
		return 0;
	line += sizeof(HEAD) - 1;
	end = memchr(line, '"', len - (sizeof(HEAD) - 1));
	return end != NULL && number_decode(&n, line, (size_t)(end - line), UINT32_MAX) == ST_OK ? n :
	                                                                                          0;
}

/* Returns the length of the complete lines, and sets *last to their highest sequence number. */
static size_t read_lines(const char *text, size_t len, uint64_t *last)
{
	size_t at = 0;
	const char *end;

	*last = 0;
	while ((end = memchr(text + at, '\n', len - at)) != NULL) {
		uint64_t n = sequence_of(text + at, (size_t)(end - text) - at);

		*last = n > *last ? n : *last;
		at = (size_t)(end - text) + 1;
	}
	return at;
}

/* Whether the file's text looks like an event log. This prevents truncating an unrelated file that
 * was named by mistake. After a power cut, a log may consist of zeros. */
static bool is_log(const char *text, size_t len)
{
	return len == 0 || text[0] == '\0' ||
	       memcmp(text, HEAD, len < sizeof(HEAD) - 1 ? len : sizeof(HEAD) - 1) == 0;
}

static enum status open_file(struct events *e, const char *path)
{
	uint8_t *text = NULL;
	size_t len = 0, whole;
	uint64_t last = 0;
	enum status st = file_read(path, &text, &len, EVENTS_BYTES_MAX);

	if (st != ST_OK && st != ST_NOT_FOUND)
		return st;
	if (!is_log((const char *)text, len)) {
		free(text);
		return ST_FORMAT;
	}
	whole = len == 0 ? 0 : read_lines((const char *)text, len, &last);
	free(text);
	e->next = last + 1;
	e->fd = open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
	if (e->fd < 0)
		return file_status(errno);
	return whole == len || ftruncate(e->fd, (off_t)whole) == 0 ? ST_OK : file_status(errno);
}

enum status events_open(struct events **out, const char *path, uint64_t (*minute)(void),
                        struct fault *fault)
{
	struct events *e = alloc_zero(1, sizeof(*e));
	enum status st;

	*out = NULL;
	if (e == NULL)
		return fault_set(fault, ST_NO_MEMORY, "no memory");
	e->fd = -1;
	e->minute = minute;
	e->hour = minute() / HOUR_MIN;
	if ((st = open_file(e, path)) != ST_OK) {
		(void)fault_set(fault, st, "the event log %s cannot be written: %s", path, status_text(st));
		fault_next(fault, "Name another file, or move a log that is too large away.");
		events_close(e);
		return st;
	}
	*out = e;
	return ST_OK;
}

void events_close(struct events *e)
{
	if (e == NULL)
		return;
	if (e->fd >= 0)
		(void)close(e->fd);
	free(e);
}

/* --- the export ------------------------------------------------------------------------------- */

static void print_events(FILE *out, const char *text, size_t len)
{
	const char *end, *before = "\n";

	for (size_t at = 0; (end = memchr(text + at, '\n', len - at)) != NULL;
	     at = (size_t)(end - text) + 1) {
		size_t line_len = (size_t)(end - text) - at;

		if (sequence_of(text + at, line_len) == 0)
			continue;
		(void)fprintf(out, "%s%.*s", before, (int)line_len, text + at);
		before = ",\n";
	}
}

enum status events_export(FILE *out, const char *path, const struct events_device *d,
                          struct fault *fault)
{
	char election[65], time[CLOCK_TEXT_BYTES];
	uint8_t *text = NULL;
	size_t len;
	enum status st = file_read(path, &text, &len, EVENTS_BYTES_MAX);

	if (st != ST_OK)
		return fault_set(fault, st, "the event log %s cannot be read: %s", path, status_text(st));
	hex_encode(election, d->election_id, 32);
	clock_format(time, d->now_s - d->now_s % 60, 0);
	(void)fprintf(out, "{\"@type\":\"EventLogging.ElectionEventLog\",\"GeneratedTime\":\"%s\","
	              "\"ElectionId\":\"%s\",\"Device\":[{\"@type\":\"EventLogging.Device\","
	              "\"Id\":\"kiosk-%u\",\"Type\":\"electronic-cast\",\"Model\":\"voter-client\","
	              "\"Version\":\"%s\",\"Event\":[", time, election, d->kiosk, KALPIS_VERSION);
	print_events(out, (const char *)text, len);
	(void)fprintf(out, "]}]}\n");
	free(text);
	return ferror(out) != 0 ? fault_set(fault, ST_IO, "the log cannot be written out") : ST_OK;
}
