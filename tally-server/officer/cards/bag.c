/*
 * bag.c: the stand-ins to which cards without names are issued (bag.h).
 */
#include "tally-server/officer/cards/bag.h"

#include "common/base/alloc.h"

#include <stdio.h>
#include <string.h>

#define NOTE "unnamed card "

enum { NOTE_BYTES = sizeof(NOTE) + BAG_SERIAL_BYTES };

bool bag_is_possible(const struct manifest *m)
{
	return m->hall.is_set && !m->weights_reveal && m->revote == REVOTE_NEVER;
}

void bag_format_serial(char out[static BAG_SERIAL_BYTES], const struct manifest *m, uint16_t style,
                       uint32_t nth)
{
	if (m->styles_len == 1)
		(void)snprintf(out, BAG_SERIAL_BYTES, "%u", nth);
	else
		(void)snprintf(out, BAG_SERIAL_BYTES, "%u-%u", style + 1U, nth);
}

const char *bag_serial(const char *note)
{
	return strncmp(note, NOTE, strlen(NOTE)) == 0 ? note + strlen(NOTE) : NULL;
}

enum status bag_fill(struct voters *out, const struct manifest *m,
                     const uint32_t members[static LIMIT_STYLES], struct fault *fault)
{
	char serial[BAG_SERIAL_BYTES];
	size_t total = 0;
	enum status st = ST_OK;

	for (uint16_t s = 0; s < m->styles_len; s++)
		total += members[s];
	*out = (struct voters){ .text = alloc_zero(total + 1, NOTE_BYTES) };
	if (out->text == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (uint16_t s = 0; s < m->styles_len; s++)
		for (uint32_t nth = 1; nth <= members[s] && st == ST_OK; nth++) {
			char *note = out->text + out->count * NOTE_BYTES;
			const struct voter v = {
				.style = s, .weight = 1, .note = note, .line = (unsigned int)out->count + 1
			};

			bag_format_serial(serial, m, s, nth);
			(void)snprintf(note, NOTE_BYTES, NOTE "%s", serial);
			st = voters_add(out, &v, fault);
		}
	return st;
}

struct bag_label bag_label(const struct manifest *m, uint16_t style)
{
	const struct manifest_style *of = &m->styles[style];
	const char *district = m->units[of->unit].name.in[0];
	struct bag_label label;
	bool has_others = false;

	for (uint16_t s = 0; s < m->styles_len; s++)
		has_others |= s != style && m->styles[s].unit == of->unit;
	if (has_others)
		(void)snprintf(label.text, sizeof(label.text), "%s (%s)", district, of->id);
	else
		(void)snprintf(label.text, sizeof(label.text), "%s", district);
	return label;
}
