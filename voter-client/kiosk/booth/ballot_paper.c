/*
 * ballot_paper.c: puts a voter's marks into the boxes of the ballot paper (ballot_paper.h).
 */
#include "voter-client/kiosk/booth/ballot_paper.h"

#include "common/define/paper_record.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/session/votes.h"

#include <stdio.h>

_Static_assert((int)PAPER_RECORD_BYTES + 64 <= (int)SHEET_BYTES, "a sheet holds a ballot paper");

enum { MARK_BYTES = 12 };

struct marking {
	struct sheet *out;
	const struct session *s;
};

static bool has_numbers(const struct manifest_contest *c)
{
	return votes_in_points(c) || votes_in_order(c);
}

/* The digits of the contest's largest number.  All its boxes are that wide, whatever they hold. */
static int box_width(const struct manifest_contest *c)
{
	return snprintf(NULL, 0, "%u", manifest_is_ranked(c) ? c->options_len : c->each_max);
}

/* Points that only express a ranking are printed as its places, as the review shows them. */
static uint32_t value_of(const struct session *s, uint16_t place, uint16_t option)
{
	const struct manifest_contest *c = votes_contest(s, place);
	uint32_t encrypted[LIMIT_CHOICES + 1], value;
	uint8_t places[LIMIT_OPTIONS];

	if (!c->may_be_equal)
		return votes_of(s, place, option);
	(void)votes_encrypted(s, place, encrypted);
	votes_places_of(places, c, encrypted);
	value = places[option];
	mem_wipe(encrypted, sizeof(encrypted));
	mem_wipe(places, sizeof(places));
	return value;
}

static bool counts_as_blank(const struct session *s, uint16_t place)
{
	const enum votes_state state = votes_state(s, place);

	return state == VOTES_BLANK || state == VOTES_TO_BLANK;
}

static void add_box(const struct marking *k, const struct paper_record_line *line)
{
	const struct manifest_contest *c = votes_contest(k->s, line->place);
	const bool is_option = line->kind == PAPER_RECORD_OPTION;
	const uint32_t value = is_option ? value_of(k->s, line->place, line->option) :
	                                   counts_as_blank(k->s, line->place);
	char mark[MARK_BYTES] = "";

	if (value != 0 && is_option && has_numbers(c))
		(void)snprintf(mark, sizeof(mark), "%u", value);
	else if (value != 0)
		mark[0] = 'X';
	sheet_add(k->out, "box", "%*s|%s", box_width(c), mark, line->text);
	mem_wipe(mark, sizeof(mark));
}

static void add_line(void *ctx, const struct paper_record_line *line)
{
	static const char *const KINDS[] = { [PAPER_RECORD_TITLE] = "title",
		                                 [PAPER_RECORD_TEXT] = "text",
		                                 [PAPER_RECORD_QUESTION] = "label" };
	const struct marking *k = ctx;

	if (line->kind == PAPER_RECORD_OPTION || line->kind == PAPER_RECORD_BLANK)
		add_box(k, line);
	else if (line->kind == PAPER_RECORD_RULE)
		sheet_add(k->out, "line", "%s", "");
	else
		sheet_add(k->out, KINDS[line->kind], "%s", line->text);
}

void ballot_paper_write(struct sheet *out, const struct session *s)
{
	struct marking k = { .out = out, .s = s };

	out->len = 0;
	out->is_full = false;
	sheet_add(out, "language", "%s", s->c.manifest->languages[0]);
	if (!paper_record_write(s->c.manifest, s->style, add_line, &k))
		out->is_full = true;
}
