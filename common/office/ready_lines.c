/*
 * ready_lines.c: stores, prints and frees the lines of the checklist that officials read before
 * they open the polls, close them, or end voting.
 */
#include "common/office/ready_lines.h"

#include "common/base/cli.h"

#include <stdio.h>
#include <stdlib.h>

/* A new line, or NULL when there is no memory for it. */
static struct ready_line *add_line(struct ready *r)
{
	size_t cap = r->cap == 0 ? 64 : 2 * r->cap;
	struct ready_line *bigger;

	if (r->count < r->cap)
		return &r->lines[r->count++];
	if ((bigger = realloc(r->lines, cap * sizeof(*bigger))) == NULL) {
		r->st = ST_NO_MEMORY;
		return NULL;
	}
	r->lines = bigger;
	r->cap = cap;
	return &r->lines[r->count++];
}

void ready_lines_write(struct ready *r, const char *format, va_list args, char **out)
{
	if (vasprintf(out, format, args) >= 0)
		return;
	*out = NULL;
	r->st = ST_NO_MEMORY;
}

void ready_lines_add(struct ready *r, enum ready_colour colour, const char *format, va_list args)
{
	struct ready_line *line = r->st == ST_OK ? add_line(r) : NULL;

	if (line == NULL)
		return;
	*line = (struct ready_line){ .colour = colour, .not_closed = LIMIT_KIOSKS,
	                             .kiosk = LIMIT_KIOSKS };
	r->red += colour == READY_RED ? 1 : 0;
	ready_lines_write(r, format, args, &line->text);
}

void ready_print(const struct ready *r)
{
	static const char *const labels[] = { "ok           ", "note         ", "RED          " };

	for (size_t i = 0; i < r->count; i++)
		cli_words(labels[r->lines[i].colour], "%s", r->lines[i].text);
	for (size_t i = 0; i < r->count; i++)
		if (r->lines[i].not_closed < LIMIT_KIOSKS)
			printf("not-closed=%u\n", r->lines[i].not_closed);
}

void ready_free(struct ready *r)
{
	for (size_t i = 0; i < r->count; i++) {
		free(r->lines[i].text);
		free(r->lines[i].plain);
		free(r->lines[i].without_drive);
	}
	free(r->lines);
	*r = (struct ready){ 0 };
}
