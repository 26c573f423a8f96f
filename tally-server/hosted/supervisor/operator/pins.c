/*
 * pins.c: reads and writes the file that maps pinned parts to the Unix time when they expire.
 */
#include "tally-server/hosted/supervisor/operator/pins.h"

#include "common/base/clock.h"

json_t *pins_read(const struct dir *home)
{
	json_t *all = json_read(home, PINS_FILE), *pins = json_object(), *until;
	const char *part;

	json_object_foreach(all, part, until)
		if ((uint64_t)json_integer_value(until) > clock_unix_s())
			(void)json_object_set(pins, part, until);
	json_decref(all);
	return pins;
}

void pins_set(json_t *pins, const char *part, uint64_t kept_s)
{
	const uint64_t until_s = clock_unix_s() + kept_s;

	if (part[0] != '\0' && json_uint(pins, part) < until_s)
		(void)json_object_set_new(pins, part, json_integer((json_int_t)until_s));
}

enum status pins_add(const struct dir *home, const char *part, uint64_t kept_s, struct fault *fault)
{
	json_t *pins = pins_read(home);
	enum status st;

	pins_set(pins, part, kept_s);
	st = json_save(home, PINS_FILE, pins, fault);
	json_decref(pins);
	return st;
}
