/*
 * presence.c: stores the record of presence as a JSON array of spans, the oldest first.
 */
#include "tally-server/hosted/election/backup/presence.h"

#include "tally-server/hosted/election/base/json.h"

#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define IS_GAP "is_restore" /* the key of is_gap in stored records */

enum { LOCK_TRIES = 100, LOCK_PAUSE_US = 20000 };

/* An election's service can write the record, and these texts reach file names and the terminal. */
static bool get_hex(char *out, size_t size, const json_t *object, const char *key)
{
	const char *text = json_text(object, key);
	const size_t len = strlen(text);

	if (len != 0 && (len != size - 1 || strspn(text, "0123456789abcdef") != len))
		return false;
	memcpy(out, text, len + 1);
	return true;
}

static bool decode(struct presence_span *out, const json_t *object)
{
	const uint64_t stage = json_uint(object, "stage");

	out->from = (uint32_t)json_uint(object, "from");
	out->to = (uint32_t)json_uint(object, "to");
	out->has_ballot = json_is_true(json_object_get(object, "has_ballot"));
	out->before.is_gap = json_is_true(json_object_get(object, IS_GAP));
	out->before.stage = stage <= PRESENCE_IDLE ? (enum presence_stage)stage : PRESENCE_VOTING;
	return get_hex(out->before.id, sizeof(out->before.id), object, "id") &&
	       get_hex(out->ballot, sizeof(out->ballot), object, "ballot") &&
	       out->before.id[0] != '\0' && out->from != 0 && out->to != 0;
}

enum status presence_read(struct presence *out, const struct dir *work)
{
	json_t *spans = json_read(work, PRESENCE_FILE);
	const size_t count = json_array_size(spans);
	bool is_sound = count > 0 && count <= PRESENCE_SPANS_MAX;

	for (size_t i = 0; is_sound && i < count; i++)
		is_sound = decode(&out->span[i], json_array_get(spans, i));
	json_decref(spans);
	out->count = is_sound ? count : 0;
	return is_sound ? ST_OK : dir_has(work, PRESENCE_FILE) ? ST_FORMAT : ST_NOT_FOUND;
}

enum status presence_save(const struct presence *p, const struct dir *work, struct fault *fault)
{
	json_t *spans = json_array();
	enum status st;

	for (const struct presence_span *s = p->span; s < p->span + p->count; s++)
		json_append(spans, json_pack("{ss si sb sI sI ss sb}", "id", s->before.id, "stage",
		                             (int)s->before.stage, IS_GAP, s->before.is_gap, "from",
		                             (json_int_t)s->from, "to", (json_int_t)s->to, "ballot",
		                             s->ballot, "has_ballot", s->has_ballot));
	st = json_save(work, PRESENCE_FILE, json_array_size(spans) == p->count ? spans : NULL, fault);
	json_decref(spans);
	return st;
}

/* The first span takes over the name of a missing ballot, so that no answer clears that loss. */
static void drop_second_span(struct presence *p)
{
	const struct presence_absence *first = &p->span[1].before;
	struct presence_absence *joined = &p->span[2].before;

	if (p->span[1].ballot[0] != '\0' && !p->span[1].has_ballot) {
		memcpy(p->span[0].ballot, p->span[1].ballot, sizeof(p->span[0].ballot));
		p->span[0].has_ballot = false;
	}
	if (first->stage != joined->stage)
		joined->stage = PRESENCE_VOTING;
	joined->is_gap = true;
	format_random_hex(joined->id, PRESENCE_ID_TEXT / 2);
	p->count--;
	memmove(&p->span[1], &p->span[2], (p->count - 1) * sizeof(*p->span));
}

struct presence_span *presence_append(struct presence *p, uint64_t minute,
                                      struct presence_absence before)
{
	if (p->count == PRESENCE_SPANS_MAX)
		drop_second_span(p);
	if (before.id[0] == '\0')
		format_random_hex(before.id, PRESENCE_ID_TEXT / 2);
	p->span[p->count] = (struct presence_span){ .before = before, .from = minute, .to = minute };
	return &p->span[p->count++];
}

int presence_lock(const struct dir *work)
{
	const int fd = open(work->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	for (int i = 0; fd >= 0 && i < LOCK_TRIES; i++) {
		if (flock(fd, LOCK_EX | LOCK_NB) == 0)
			return fd;
		(void)usleep(LOCK_PAUSE_US);
	}
	if (fd >= 0)
		(void)close(fd);
	return -1;
}
