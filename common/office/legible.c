/*
 * legible.c: checks that a kiosk's screen can display the manifest's titles and names, and records
 * the first character that it cannot.
 */
#include "common/office/legible.h"

#include "common/text/unicode.h"

#include <string.h>

struct search {
	struct legible_gap *gap;
	const struct manifest *m;
	bool (*shows)(void *ctx, const char *text, uint32_t *code);
	void *ctx;
};

static void check_text(const struct search *s, const struct manifest_text *t)
{
	for (uint16_t i = 0; i < s->m->languages_len; i++) {
		uint32_t code = 0;

		if (t->in[i] == NULL || s->shows(s->ctx, t->in[i], &code))
			continue;
		if (s->gap->texts++ > 0)
			continue;
		s->gap->text = t->in[i];
		s->gap->letter[unicode_put(s->gap->letter, code)] = '\0';
	}
}

bool legible_check(struct legible_gap *gap, const struct manifest *m,
                   bool (*shows)(void *ctx, const char *text, uint32_t *code), void *ctx)
{
	const struct search s = { .gap = gap, .m = m, .shows = shows, .ctx = ctx };

	*gap = (struct legible_gap){ .texts = 0 };
	check_text(&s, &m->title);
	for (uint16_t i = 0; i < m->units_len; i++)
		check_text(&s, &m->units[i].name);
	for (uint16_t i = 0; i < m->posts_len; i++) {
		check_text(&s, &m->contests[i].title);
		for (uint16_t k = 0; k < m->contests[i].options_len; k++)
			check_text(&s, &m->contests[i].options[k].name);
	}
	return gap->texts == 0;
}

bool legible_on_console(void *ctx, const char *text, uint32_t *code)
{
	/* The code points in the font Uni2-Terminus: see the kiosk's font_console.c. */
	static const uint16_t range[][2] = {
		{ 0x20, 0x7e }, { 0xa0, 0x113 }, { 0x116, 0x127 }, { 0x12a, 0x12b }, { 0x12e, 0x131 },
		{ 0x134, 0x137 }, { 0x139, 0x13e }, { 0x141, 0x148 }, { 0x14c, 0x14d }, { 0x150, 0x165 },
		{ 0x16a, 0x17e }, { 0x218, 0x21b }, { 0x384, 0x386 }, { 0x388, 0x38a }, { 0x38c, 0x38c },
		{ 0x38e, 0x3a1 }, { 0x3a3, 0x3ce }, { 0x400, 0x45f }, { 0x490, 0x491 }, { 0x2010, 0x2015 },
		{ 0x2018, 0x201e }, { 0x2020, 0x2022 }, { 0x2026, 0x2026 }, { 0x2030, 0x2030 },
		{ 0x2039, 0x203a }, { 0x20ac, 0x20ac }, { 0x2116, 0x2116 }, { 0x2122, 0x2122 },
	};
	size_t len = strlen(text);

	(void)ctx;
	for (size_t at = 0, step; at < len; at += step) {
		size_t i = 0;

		step = unicode_next(code, text + at, len - at);
		while (i < sizeof(range) / sizeof(range[0]) && (*code < range[i][0] || *code > range[i][1]))
			i++;
		if (i == sizeof(range) / sizeof(range[0]))
			return false;
		if (step == 0)      /* invalid UTF-8, which a manifest cannot contain */
			return true;
	}
	return true;
}
