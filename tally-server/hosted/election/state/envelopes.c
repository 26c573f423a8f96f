/*
 * envelopes.c: reads and writes the list of checked-in envelopes.
 */
#include "tally-server/hosted/election/state/envelopes.h"

#include "common/base/alloc.h"

#include <stdlib.h>

enum { FILE_BYTES_MAX = 64 << 20 };

static bool parse_line(struct paper_envelope *out, char **at)
{
	unsigned long state;

	out->member = strtoul(*at, at, 10);
	state = strtoul(*at, at, 10);
	out->time = strtoull(*at, at, 10);
	out->place = (uint32_t)strtoul(*at, at, 10);
	if (out->member == 0 || state > ENVELOPE_RELEASED || **at != '\n')
		return false;
	out->state = (enum envelope_state)state;
	return true;
}

enum status envelopes_read(struct envelopes *out, const struct election_dir *dir, size_t spare,
                           struct fault *fault)
{
	uint8_t *text = NULL;
	size_t len = 0, lines = 0;
	enum status st = !dir_has(&dir->work, STATE_ENVELOPES) ? ST_OK :
	                 dir_read(&dir->work, STATE_ENVELOPES, &text, &len, FILE_BYTES_MAX);

	for (size_t i = 0; st == ST_OK && i < len; i++)
		lines += text[i] == '\n';
	*out = (struct envelopes){ .at = alloc_zero(lines + spare + 1, sizeof(*out->at)) };
	if (out->at == NULL)
		st = ST_NO_MEMORY;
	for (char *at = (char *)text; st == ST_OK && out->count < lines; out->count += st == ST_OK)
		st = parse_line(&out->at[out->count], &at) ? ST_OK : ST_FORMAT;
	free(text);
	if (st == ST_OK)
		return st;
	(void)fault_set(fault, ST_IO, "%s cannot be read: %s", STATE_ENVELOPES, fault_reason(st));
	return ST_IO;
}

enum status envelopes_save(const struct envelopes *list, const struct election_dir *dir,
                           struct fault *fault)
{
	struct draft d;
	const enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	for (const struct paper_envelope *e = list->at; e < list->at + list->count; e++)
		(void)fprintf(d.f, "%zu %d %llu %u\n", e->member, (int)e->state,
		              (unsigned long long)e->time, e->place);
	return draft_save(&d, &dir->work, STATE_ENVELOPES, FILE_PRIVATE, fault);
}

void envelopes_free(struct envelopes *list)
{
	free(list->at);
	*list = (struct envelopes){ .at = NULL };
}

struct paper_envelope *envelopes_find(const struct envelopes *list, size_t member)
{
	for (size_t i = 0; i < list->count; i++)
		if (list->at[i].member == member)
			return &list->at[i];
	return NULL;
}

size_t envelopes_count(const struct envelopes *list, enum envelope_state state)
{
	size_t count = 0;

	for (size_t i = 0; i < list->count; i++)
		count += list->at[i].state == state;
	return count;
}

enum status envelopes_check_change(const struct election_dir *dir, size_t member,
                                   struct fault *fault)
{
	struct envelopes list;
	enum status st = envelopes_read(&list, dir, 0, fault);
	const struct paper_envelope *e = envelopes_find(&list, member);

	if (e != NULL && e->state >= ENVELOPE_MISTAKEN) {
		st = fault_set(fault, ST_VOTED, "this member was checked in by mistake, and has no code");
		fault_next(fault, "You can send a new link under \"Paper ballots\".");
	}
	envelopes_free(&list);
	return st;
}

enum status envelopes_mark(const struct election_dir *dir, bool *has_voted, size_t count,
                           struct fault *fault)
{
	struct envelopes list;
	const enum status st = envelopes_read(&list, dir, 0, fault);

	for (size_t i = 0; i < list.count; i++)
		if (list.at[i].state == ENVELOPE_ACCEPTED && list.at[i].member <= count)
			has_voted[list.at[i].member - 1] = true;
	envelopes_free(&list);
	return st;
}
