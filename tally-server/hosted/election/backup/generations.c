/*
 * generations.c: the retention rules of a server's backup.
 *
 * The backup's folder is "kalpis-server-" and 12 hexadecimal digits of a hash of the public key. A
 * part is named SUBJECT.SECONDS.STAMP.DIGEST:
 *
 * - SUBJECT is an election's number, or "server".
 * - SECONDS is when packing began, since 1970.
 * - STAMP has three fields, separated by hyphens: a hash of the files' names, sizes and times; a
 *   hash of those with unsent codes or an uploaded list, or zeros; and the stage, followed by "a"
 *   for a state that was set aside or "d" for a damaged folder. Parts of 0.4.0 have only the first.
 *   It ignores the status and the trustees' clock record, so an idle election uploads nothing.
 * - DIGEST is the first 16 bytes of a SHA-256 of the public key, the other fields and the file.
 */
#include "tally-server/hosted/election/backup/generations.h"

#include "common/base/clock.h"

#include <stdlib.h>
#include <string.h>

enum { HOUR_S = 3600, DAY_S = 24 * HOUR_S, SET_ASIDE_S = 7 * DAY_S };

/* A generation is the state at a multiple of every_s. The daily ones come first. */
static const struct {
	uint32_t every_s, kept_s;
} TIERS[] = { { DAY_S, 14 * DAY_S }, { HOUR_S, DAY_S }, { HOUR_S / 6, HOUR_S } };

struct generations_part generations_parse(const char *name)
{
	const char *time = strchr(name, '.'), *label = strchr(name, '-');
	struct generations_part part = { .election = strtoull(name, NULL, 10),
	                                 .unix_s = time == NULL ? 0 : strtoull(time + 1, NULL, 10) };
	char *rest;

	if (label == NULL)
		return part;
	part.secrets = (uint32_t)strtoul(label + 1, &rest, 16);
	part.is_labelled = rest[0] == '-' && rest[1] >= '0' && rest[1] <= '0' + GENERATIONS_NO_MEMBERS;
	if (part.is_labelled)
		part.stage = (enum generations_stage)(rest[1] - '0');
	if (part.is_labelled && (rest[2] == GENERATIONS_SET_ASIDE || rest[2] == GENERATIONS_DAMAGED))
		part.mark = (enum generations_mark)rest[2];
	return part;
}

/* A damaged folder may have lost its secrets, and not erased them. The digest in the server's own
 * part changes whenever an election is erased. */
static bool has_erased_data(struct generations_part old, struct generations_part current)
{
	return !old.is_labelled || old.stage < current.stage ||
	       ((old.secrets != 0 || old.election == 0) && old.secrets != current.secrets &&
	        (current.mark != GENERATIONS_DAMAGED || old.mark == GENERATIONS_DAMAGED));
}

bool generations_has_erased_data(const char *name, const char *current)
{
	return has_erased_data(generations_parse(name), generations_parse(current));
}

/* Does a generation that is still kept fall into the time when a part was the newest? */
static bool is_in_generation(uint64_t from_s, uint64_t until_s, uint64_t now_s, bool is_daily_only)
{
	for (size_t i = 0; i < (is_daily_only ? 1 : sizeof(TIERS) / sizeof(TIERS[0])); i++) {
		const uint64_t last = until_s - until_s % TIERS[i].every_s;

		if (last > from_s && last + TIERS[i].kept_s >= now_s)
			return true;
	}
	return false;
}

/* Drops other parts not dated before the current one (a wrong clock): restore would pick them. */
void generations_plan(bool *keep, char *const *names, size_t count, const char *current,
                      uint64_t now_s, bool is_daily_only)
{
	const struct generations_part newest = generations_parse(current);
	uint64_t until_s = newest.unix_s;
	bool needs_sound = newest.mark == GENERATIONS_DAMAGED;

	for (size_t i = count; i-- > 0;) {
		const struct generations_part part = generations_parse(names[i]);

		keep[i] = strcmp(names[i], current) == 0;
		if (keep[i] || has_erased_data(part, newest))
			continue;
		if (part.mark == GENERATIONS_SET_ASIDE) {
			keep[i] = now_s < part.unix_s + SET_ASIDE_S;
			continue;
		}
		keep[i] = needs_sound && part.mark == GENERATIONS_PLAIN;
		needs_sound = needs_sound && !keep[i];
		if (part.unix_s >= newest.unix_s)
			continue;
		keep[i] = keep[i] || is_in_generation(part.unix_s, until_s, now_s, is_daily_only);
		until_s = part.unix_s;
	}
}

size_t generations_span(char *const *names, size_t count)
{
	const size_t len = strcspn(names[0], ".") + 1;
	size_t span = 1;

	while (span < count && strncmp(names[0], names[span], len) == 0)
		span++;
	return span;
}

size_t generations_find(char *const *names, size_t count, const char *time)
{
	char packed[CLOCK_TEXT_BYTES];

	for (size_t i = count; i-- > 0;) {
		clock_format(packed, generations_parse(names[i]).unix_s, true);
		if (strcmp(packed, time) <= 0)
			return i;
	}
	return count;
}
