/*
 * envelope.c: reads and writes envelopes, the framed form in which the server's processes pass HTTP
 * requests and responses over pipes and sockets.
 */
#include "common/http/envelope.h"

#include "common/base/clock.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { LENGTH_BYTES = 4 };

static enum status await(int fd, short event, uint64_t deadline_ms)
{
	struct pollfd p = { .fd = fd, .events = event };
	int ready;

	do {
		const uint64_t now = clock_mono_ms();

		if (deadline_ms != 0 && now >= deadline_ms)
			return ST_AGAIN;
		ready = poll(&p, 1, deadline_ms == 0 ? -1 : (int)(deadline_ms - now));
	} while (ready == 0 || (ready < 0 && errno == EINTR));
	return ready > 0 ? ST_OK : ST_IO;
}

/* Reads (POLLIN) or writes (POLLOUT) exactly len bytes. A write to a blocking descriptor can
 * overrun the deadline. */
static enum status transfer(int fd, short event, void *bytes, size_t len, uint64_t deadline_ms)
{
	for (uint8_t *at = bytes; len > 0;) {
		const enum status st = await(fd, event, deadline_ms);
		ssize_t done;

		if (st != ST_OK)
			return st;
		done = event == POLLIN ? read(fd, at, len) : write(fd, at, len);
		if (done < 0 && (errno == EINTR || errno == EAGAIN))
			continue;
		if (done <= 0)
			return ST_IO;
		at += done;
		len -= (size_t)done;
	}
	return ST_OK;
}

static enum status read_part(uint8_t **out, int fd, size_t len, uint64_t deadline_ms)
{
	if ((*out = malloc(len + 1)) == NULL)
		return ST_NO_MEMORY;
	(*out)[len] = '\0';
	return transfer(fd, POLLIN, *out, len, deadline_ms);
}

enum status envelope_read(struct envelope *out, int fd, size_t body_max, uint64_t deadline_ms)
{
	uint8_t prefix[2 * LENGTH_BYTES], *head = NULL;
	size_t len[2] = { 0, 0 };
	enum status st = transfer(fd, POLLIN, prefix, sizeof(prefix), deadline_ms);

	*out = (struct envelope){ 0 };
	if (st != ST_OK)
		return st;
	for (size_t i = 0; i < sizeof(prefix); i++)
		len[i / LENGTH_BYTES] = len[i / LENGTH_BYTES] << CHAR_BIT | prefix[i];
	if (len[0] > ENVELOPE_HEAD_BYTES || len[1] > body_max)
		return ST_LIMIT;
	out->len = len[1];
	if ((st = read_part(&head, fd, len[0], deadline_ms)) == ST_OK) {
		out->head = json_loadb((const char *)head, len[0], JSON_REJECT_DUPLICATES, NULL);
		st = json_is_object(out->head) ? read_part(&out->body, fd, len[1], deadline_ms) : ST_FORMAT;
	}
	free(head);
	if (st != ST_OK)
		envelope_free(out);
	return st;
}

enum status envelope_write(const struct envelope *e, int fd, uint64_t deadline_ms)
{
	char *head = json_dumps(e->head, JSON_COMPACT);
	const size_t len[2] = { head == NULL ? 0 : strlen(head), e->len };
	uint8_t prefix[2 * LENGTH_BYTES];
	enum status st = head == NULL ? ST_NO_MEMORY : ST_LIMIT;

	for (size_t i = 0; i < sizeof(prefix); i++)
		prefix[i] = (uint8_t)(len[i / LENGTH_BYTES] >>
		                      (CHAR_BIT * (LENGTH_BYTES - 1 - i % LENGTH_BYTES)));
	if (head != NULL && len[0] <= ENVELOPE_HEAD_BYTES && len[1] <= ENVELOPE_BODY_BYTES &&
	    (st = transfer(fd, POLLOUT, prefix, sizeof(prefix), deadline_ms)) == ST_OK &&
	    (st = transfer(fd, POLLOUT, head, len[0], deadline_ms)) == ST_OK)
		st = transfer(fd, POLLOUT, e->body, len[1], deadline_ms);
	free(head);
	return st;
}

void envelope_free(struct envelope *e)
{
	json_decref(e->head);
	free(e->body);
	*e = (struct envelope){ 0 };
}

const char *envelope_text(const struct envelope *e, const char *key)
{
	const char *text = json_string_value(json_object_get(e->head, key));

	return text == NULL ? "" : text;
}

uint64_t envelope_number(const struct envelope *e, const char *key)
{
	const json_int_t number = json_integer_value(json_object_get(e->head, key));

	return number < 0 ? 0 : (uint64_t)number;
}

unsigned int envelope_reply(struct envelope *e, unsigned int status, json_t *value)
{
	free(e->body);
	e->body = value == NULL ? NULL : (uint8_t *)json_dumps(value, JSON_COMPACT);
	e->len = e->body == NULL ? 0 : strlen((const char *)e->body);
	if (e->head == NULL)
		e->head = json_object();
	/* Each of these fails only without memory, or if the key is missing. */
	(void)json_object_del(e->head, "status");
	(void)json_object_del(e->head, "filename");
	(void)json_object_set_new(e->head, "type", json_string(e->len > 0 ? "application/json" : ""));
	if (value == NULL || e->body != NULL)
		(void)json_object_set_new(e->head, "status", json_integer(status));
	json_decref(value);
	return status;
}

static const char *unless_empty(const char *text)
{
	return text == NULL || text[0] == '\0' ? NULL : text;
}

unsigned int envelope_refuse(struct envelope *e, unsigned int status, const char *code,
                             const char *what, const char *next, const char *field)
{
	json_t *error = json_pack("{si ss ss ss* ss*}", "status", (int)status, "code", code,
	                          "what", what, "next", unless_empty(next), "field",
	                          unless_empty(field));

	if (error == NULL)   /* truncation may have left invalid UTF-8 */
		error = json_pack("{si ss ss}", "status", (int)status, "code", code, "what", code);
	return envelope_reply(e, status, error);
}
