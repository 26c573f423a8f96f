/*
 * presence.c: records the nodes' availability and the published turnout, in a plain text file
 * (presence.h).
 */
#include "voter-client/observer/follow/presence.h"

#include "common/base/file.h"
#include "common/text/number.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { FILE_MAX = 8192, FIELDS = 7 };

static const char HEAD[] = "kalpis-presence-1";

static void silent(struct presence_node *n, uint64_t past_ms, uint64_t unix_s)
{
	n->silent_ms += past_ms;
	if (n->silence_from == 0) {
		n->silences++;
		n->silence_from = unix_s - past_ms / 1000;
	}
	n->silence_ms += past_ms;
	if (n->silence_ms >= n->longest_ms) {
		n->longest_ms = n->silence_ms;
		n->longest_from = n->silence_from;
	}
}

void presence_round(struct presence *p, uint32_t heard, uint64_t now_ms, uint64_t unix_s,
                    uint64_t limit_ms)
{
	uint64_t past = p->asked_ms == 0 ? 0 : now_ms - p->asked_ms;

	p->asked_ms = now_ms;
	if (past == 0 || past > limit_ms)
		return;
	for (uint32_t i = 0; i < p->nodes; i++) {
		struct presence_node *n = &p->node[i];

		if ((heard >> i & 1) == 0) {
			silent(n, past, unix_s);
			continue;
		}
		n->heard_ms += past;
		n->silence_ms = n->silence_from = 0;
	}
}

unsigned int presence_share(const struct presence_node *n)
{
	uint64_t all = n->heard_ms + n->silent_ms;

	return all == 0 ? 1000 : (unsigned int)(n->heard_ms * 1000 / all);
}

uint64_t presence_turnout(struct presence *p, enum election_phase phase, uint64_t live,
                          uint32_t least, uint64_t unix_s)
{
	/* If the clock was set back since the turnout was last published, restart the interval. */
	if (unix_s < p->turnout_at)
		p->turnout_at = unix_s;
	if (phase < PHASE_ENDED &&
	    (live == p->turnout ||
	     (!p->is_exact && (live < p->turnout + least || unix_s < p->turnout_at + PRESENCE_STEP_S))))
		return p->turnout;
	p->turnout = live;
	p->turnout_at = unix_s;
	return live;
}

/* --- the file -------------------------------------------------------------------------------- */

/* Skip white space, and parse the next number. */
static enum status take(uint64_t *out, const char **at)
{
	size_t len;
	enum status st;

	*at += strspn(*at, " \n");
	len = strcspn(*at, " \n");
	st = number_decode(out, *at, len, UINT64_MAX / 2);
	*at += len;
	return st;
}

static enum status decode(struct presence *p, const char *text)
{
	enum status st = ST_OK;

	if (strncmp(text, HEAD, sizeof(HEAD) - 1) != 0)
		return ST_FORMAT;
	text += sizeof(HEAD) - 1;
	if ((st = take(&p->turnout, &text)) != ST_OK || (st = take(&p->turnout_at, &text)) != ST_OK)
		return st;
	for (uint32_t i = 0; i < p->nodes; i++) {
		struct presence_node *n = &p->node[i];
		uint64_t *const field[FIELDS] = { &n->heard_ms, &n->silent_ms, &n->silences,
			&n->longest_ms, &n->longest_from, &n->silence_ms, &n->silence_from };

		for (size_t k = 0; k < FIELDS; k++)
			if ((st = take(field[k], &text)) != ST_OK)
				return st;
	}
	return text[strspn(text, " \n")] == '\0' ? ST_OK : ST_FORMAT;
}

enum status presence_load(struct presence *p, const char *path, uint32_t nodes)
{
	uint8_t *text = NULL;
	size_t len;
	enum status st = file_read(path, &text, &len, FILE_MAX);

	*p = (struct presence){ .nodes = nodes };
	if (st == ST_NOT_FOUND)
		return ST_OK;
	if (st == ST_OK && (st = decode(p, (const char *)text)) != ST_OK) {
		*p = (struct presence){ .nodes = nodes };
		st = ST_FORMAT;
	}
	free(text);
	return st;
}

enum status presence_save(const struct presence *p, const char *path)
{
	char text[FILE_MAX];
	size_t at = (size_t)snprintf(text, sizeof(text), "%s %" PRIu64 " %" PRIu64 "\n", HEAD,
	                             p->turnout, p->turnout_at);

	for (uint32_t i = 0; i < p->nodes; i++) {
		const struct presence_node *n = &p->node[i];

		at += (size_t)snprintf(text + at, sizeof(text) - at, "%" PRIu64 " %" PRIu64 " %" PRIu64
		                       " %" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRIu64 "\n", n->heard_ms,
		                       n->silent_ms, n->silences, n->longest_ms, n->longest_from,
		                       n->silence_ms, n->silence_from);
	}
	return file_write(path, text, at, FILE_REPLACE, FILE_PUBLIC);
}
