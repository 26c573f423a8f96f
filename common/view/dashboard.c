/*
 * dashboard.c: draws the overview from top to bottom. Each part returns the next free row.
 */
#include "common/view/dashboard.h"

#include "common/base/clock.h"
#include "common/desk/talk.h"
#include "common/text/hex.h"
#include "common/view/describe.h"

#include <string.h>

enum { ROWS_MIN = 20, COLUMNS_MIN = 64, ANY_WIDTH = 1000, RECENT_S = 2 };
enum { BOX_COLUMNS = 18, BOX_ROWS = 5, BOX_STEP = BOX_COLUMNS + 2, BOXES_MAX = 12 };
enum { REPLICA_CELLS = 12, LABEL_COLUMNS = 14, METER_COLUMNS = 12, PROGRESS_ROWS = 2 };

static int put(int row, int column, enum style style, const char *text)
{
	return canvas_put(row, column, ANY_WIDTH, style, text);
}

static void put_right(int row, int end, enum style style, const char *text)
{
	(void)put(row, end - canvas_width(text), style, text);
}

static void draw_title(const struct dashboard *d)
{
	const struct manifest *m = d->watcher->m;
	const enum style style = d->watcher->alarm.text[0] != '\0' ? STYLE_ALARM : STYLE_BANNER;
	const char *badge = d->badge != NULL ? d->badge :
	                    m->rehearsal ? talk_word("REHEARSAL - not an election") : "";

	(void)canvas_repeat(0, 0, canvas_columns(), style, " ");
	(void)canvas_put(0, 1, canvas_columns() - canvas_width(badge) - 4, style,
	                 describe_title(m).text);
	put_right(0, canvas_columns() - 1, style, badge);
}

static void draw_phases(const struct watcher *w)
{
	static const struct { enum election_phase first, last; const char *name; } STAGES[] = {
		{ PHASE_COMMIT, PHASE_CONFIRM, WORDS("Key generation") },
		{ PHASE_ENROL, PHASE_CLOSED, WORDS("Voting") },
		{ PHASE_ENDED, PHASE_ENDED, WORDS("Decryption") },
		{ PHASE_FINAL, PHASE_FINAL, WORDS("Result") },
	};
	const enum election_phase phase = w->progress.summary.phase;
	int at = 1;

	if (phase > PHASE_FINAL)
		(void)put(1, 1, STYLE_BAD, describe_phase(w));
	for (size_t i = 0; phase <= PHASE_FINAL && i < sizeof(STAGES) / sizeof(STAGES[0]); i++) {
		if (i > 0)
			at = put(1, at, STYLE_FAINT, " ── ");
		if (phase > STAGES[i].last)
			at = put(1, at, STYLE_GOOD, phrase("✓ %s", talk_word(STAGES[i].name)).text);
		else if (phase >= STAGES[i].first)
			at = put(1, at, STYLE_ACCENT, phrase("● %s", describe_phase(w)).text);
		else
			at = put(1, at, STYLE_FAINT, phrase("○ %s", talk_word(STAGES[i].name)).text);
	}
}

/* --- nodes ------------------------------------------------------------------------------------ */

static struct phrase age_of(const struct watched_source *s)
{
	const unsigned int seconds = (unsigned int)((clock_mono_ms() - s->answered_ms) / 1000);

	if (s->answered_ms == 0)
		return phrase("-");
	if (seconds < RECENT_S)
		return phrase("%s", talk_word("just now"));
	return seconds < 120 ? phrase(talk_word("%u s ago"), seconds) :
	                       phrase(talk_word("%u min ago"), seconds / 60);
}

/* The part of the chain that the source has shown. The bar is full only if no block is missing. */
static void draw_replica(const struct watcher *w, const struct watched_source *s, int row,
                         int column, enum style style)
{
	const uint64_t blocks = w->progress.height + 1;
	const uint64_t cells = blocks < REPLICA_CELLS ? blocks : REPLICA_CELLS;
	const bool is_known = s->answered_ms != 0 && s->state != STAND_FORKED &&
	                      s->state != STAND_FALSE;

	for (uint64_t i = 1; i <= cells; i++)
		column = canvas_repeat(row, column, 1, style,
		                       is_known && i * blocks <= (s->height + 1) * cells ? "■" : "·");
}

static int draw_sources(const struct watcher *w, int row)
{
	const int end = canvas_columns() < 100 ? canvas_columns() - 1 : 99;
	const int state = end - 28, replica = state - REPLICA_CELLS - 2;

	(void)put(row, 1, STYLE_FAINT,
	          !w->has_gateways ? talk_word("Node, run by") : talk_word("Gateway"));
	put_right(row, replica - 2, STYLE_FAINT, talk_word("Block"));
	(void)put(row, replica, STYLE_FAINT, talk_word("Its copy"));
	put_right(row++, end, STYLE_FAINT, talk_word("Last answer"));
	for (unsigned int i = 0; i < w->sources; i++, row++) {
		const struct watched_source *s = &w->source[i];
		enum style style;
		const char *text = describe_state(w, &style, i);

		(void)put(row, 1, STYLE_STRONG, phrase("%u", i + 1).text);
		(void)canvas_put(row, 4, replica - 13, STYLE_PLAIN, describe_source(w, i).text);
		put_right(row, replica - 2, STYLE_PLAIN,
		          s->answered_ms == 0 ? "-" : phrase("%llu", (unsigned long long)s->height).text);
		draw_replica(w, s, row, replica, style);
		(void)put(row, state, style, text);
		put_right(row, end, STYLE_FAINT, age_of(s).text);
	}
	return row;
}

static int draw_health(const struct watcher *w, int row)
{
	enum style style;
	const struct phrase health = describe_health(w, &style);
	const int width = canvas_columns() - 2;

	if (w->alarm.text[0] != '\0') {
		const int rows = canvas_wrap(row, 1, 2, width, STYLE_ALARM, w->alarm.text);

		if (style == STYLE_BAD && !w->is_forked)
			return row + rows + canvas_wrap(row + rows, 1, 1, width, style, health.text);
	} else if (w->has_gateways) {
		return row + canvas_wrap(row, 1, 4, width, style, health.text) + 1;
	} else {
		(void)canvas_wrap(row, 1, 2, width, style, health.text);
	}
	return row + 2;
}

/* --- the chain -------------------------------------------------------------------------------- */

static void draw_frame(int row, int column, bool is_selected)
{
	static const char *const FRAMES[2][3][3] = {
		{ { "┌", "─", "┐" }, { "│", " ", "│" }, { "└", "─", "┘" } },
		{ { "╔", "═", "╗" }, { "║", " ", "║" }, { "╚", "═", "╝" } },
	};

	for (int i = 0; i < BOX_ROWS; i++)
		for (int part = 0, at = column; part < 3; part++)
			at = canvas_repeat(row + i, at, part == 1 ? BOX_COLUMNS - 2 : 1,
			                   is_selected ? STYLE_ACCENT : STYLE_FAINT,
			                   FRAMES[is_selected][(i > 0) + (i == BOX_ROWS - 1)][part]);
}

static void draw_block(const struct dashboard *d, const struct watched_block *b, int row,
                       int column, bool is_compact)
{
	const struct watcher *w = d->watcher;
	const bool is_selected = b->header.height == d->selected;
	const struct phrase number = phrase(" %llu ", (unsigned long long)b->header.height);
	const struct phrase contents = describe_contents(w, b);
	const int margin = strchr(contents.text, ' ') != NULL ||
	                   canvas_width(contents.text) < BOX_COLUMNS - 2;
	char hash[2 * BLOCK_ID_BYTES + 1];

	hex_encode(hash, b->id, sizeof(b->id));
	if (b->header.height > 0 && column > 1)
		(void)put(is_compact ? row : row + 2, column - 2, STYLE_FAINT, "◄─");
	if (is_compact) {
		const enum style style = is_selected ? STYLE_BANNER : STYLE_PLAIN;

		(void)put(row, column, style, phrase("[%*s]", BOX_COLUMNS - 2, "").text);
		(void)canvas_put(row, column + 1, BOX_COLUMNS - 2, style,
		                 phrase("%s%s", number.text + 1, contents.text).text);
		return;
	}
	draw_frame(row, column, is_selected);
	(void)put(row, column + 1, STYLE_STRONG, number.text);
	put_right(row, column + BOX_COLUMNS - 1, STYLE_FAINT, phrase(" %.6s ", hash).text);
	(void)canvas_wrap(row + 1, column + 1 + margin, 2, BOX_COLUMNS - 2 - margin, STYLE_PLAIN,
	                  contents.text);
	(void)canvas_put(row + 3, column + 2, BOX_COLUMNS - 3, w->is_forked ? STYLE_BAD : STYLE_GOOD,
	                 describe_signers(w, b, BOX_COLUMNS - 3).text);
	if (dashboard_own_ballot(d, b->header.height) != NULL)
		(void)canvas_put(row + 4, column + 1, BOX_COLUMNS - 2, STYLE_BANNER,
		                 phrase(" %s ", talk_word("your ballot")).text);
}

static int draw_chain(struct dashboard *d, int row, bool is_compact)
{
	struct watcher *w = d->watcher;
	const int fitting = canvas_columns() / BOX_STEP;
	const uint64_t others = (uint64_t)(fitting < BOXES_MAX ? fitting : BOXES_MAX) - 1;
	struct watched_block b;

	if (!d->is_browsing)
		d->selected = w->progress.height;
	if (d->selected < w->shown_from)
		w->shown_from = d->selected;
	if (d->selected > w->shown_from + others || !d->is_browsing)
		w->shown_from = d->selected > others ? d->selected - others : 0;
	for (uint64_t i = 0; i <= others && watcher_block(w, &b, w->shown_from + i); i++) {
		draw_block(d, &b, row, 1 + (int)i * BOX_STEP, is_compact);
		w->shown_to = b.header.height;
	}
	return row + (is_compact ? 1 : BOX_ROWS);
}

/* --- progress and totals ---------------------------------------------------------------------- */

static int draw_progress(const struct watcher *w, int row)
{
	const struct state_summary *s = &w->progress.summary;
	const int trustees = w->m->trustees_len, step = 2 * trustees <= METER_COLUMNS ? 2 : 1;
	const int meter = 1 + LABEL_COLUMNS, text = meter + METER_COLUMNS + 2;
	const uint32_t filled = s->voters == 0 ? 0 : s->live * METER_COLUMNS / s->voters;
	trustee_set done;

	(void)put(row, 1, STYLE_FAINT, talk_word("Turnout"));
	(void)canvas_repeat(row, meter, METER_COLUMNS, STYLE_FAINT, "·");
	(void)canvas_repeat(row, meter, (int)filled, STYLE_ACCENT, "■");
	(void)put(row++, text, STYLE_PLAIN, describe_turnout(w).text);
	(void)put(row, 1, STYLE_FAINT, talk_word("Trustees"));
	(void)put(row, text, s->phase == PHASE_ENDED ? STYLE_STRONG : STYLE_PLAIN,
	          describe_key(w, &done).text);
	for (int i = 0; i < trustees; i++) {
		const bool has_acted = trustee_in(done, (unsigned int)i + 1);

		(void)put(row, meter + i * step, has_acted ? STYLE_ACCENT : STYLE_FAINT,
		          trustee_in(s->excluded, (unsigned int)i + 1) ? "×" : has_acted ? "●" : "○");
	}
	return row + 1;
}

/* Returns the rows that the totals need. */
static int update_totals(struct dashboard *d)
{
	const struct watcher *w = d->watcher;
	const uint64_t version = 1 + w->progress.height + w->is_forked +
	                         (clock_unix_min() >= w->m->claims.announce_by);

	if (version != d->totals_version && w->election != NULL) {
		pane_clear(&d->totals);
		describe_totals(w, &d->totals);
		d->totals_version = version;
		d->search_error = NULL; /* the new block may have that ballot */
	}
	return pane_draw(&d->totals, 0, 0, 0);
}

static void draw_totals(const struct dashboard *d, int row, int rows)
{
	if (rows > 0 && pane_draw(&d->totals, row, rows, 0) > rows) {
		(void)canvas_repeat(row + rows - 1, 0, canvas_columns(), STYLE_PLAIN, " ");
		canvas_put_keys(row + rows - 1,
		                phrase("  … [r] %s", talk_word("show all questions and results")).text);
	}
}

/* --- the screen ------------------------------------------------------------------------------- */

static void draw_advice(const struct dashboard *d, int end)
{
	const int width = canvas_columns() - 2;
	const int rows = canvas_width(d->advice.text) > width || strchr(d->advice.text, '\n') ? 2 : 1;

	for (int row = end - rows; row < end; row++)
		(void)canvas_repeat(row, 0, canvas_columns(), d->advice_style, " ");
	(void)canvas_wrap(end - rows, 1, rows, width, d->advice_style, d->advice.text);
}

/* The chain shrinks to one row if many nodes or a long result need the room. */
static void draw_overview(struct dashboard *d)
{
	const struct watcher *w = d->watcher;
	const int last = canvas_rows() - 1, end = last - (d->advice.text[0] != '\0' ? 2 : 0);
	const bool shows_result = w->progress.summary.phase == PHASE_FINAL && !d->is_browsing;
	const int totals = update_totals(d);
	int row = draw_health(w, draw_sources(w, w->sources < LIMIT_TRUSTEES - 1 ? 3 : 2));

	draw_phases(w);
	row = draw_chain(d, row, row + BOX_ROWS + PROGRESS_ROWS + (shows_result ? totals : 0) > end);
	row = draw_progress(w, row + (row + PROGRESS_ROWS + totals + 1 < end));
	row += row + totals < end;
	draw_totals(d, row, end - row);
	if (end < last)
		draw_advice(d, last);
	if (w->alerts.count > 0)
		put_right(1, canvas_columns() - 1, STYLE_WARNING, talk_word(" ! alerts"));
	if (d->is_browsing)
		canvas_put_keys(last,
		                talk_word("[← →] select  [Enter] open block  [Esc] back to the newest"));
	else
		canvas_put_keys(
			last,
			d->keys != NULL ?
				d->keys :
				talk_word("[← →] select  [Enter] open block  [/] find ballot  [?] help  [q] quit"));
}

static void draw_page(struct dashboard *d)
{
	const int rows = canvas_rows() - 4, hidden = pane_draw(&d->page, 0, 0, 0) - rows;

	d->scroll = d->scroll < 0 || hidden < 0 ? 0 : d->scroll < hidden ? d->scroll : hidden;
	if (d->is_block_page)
		(void)canvas_put(1, 1, canvas_columns() - 2, STYLE_BAD, d->watcher->alarm.text);
	(void)pane_draw(&d->page, 2, rows, d->scroll);
	canvas_put_keys(canvas_rows() - 1,
	                d->page_keys != NULL ?
	                    d->page_keys :
	                    phrase("%s  %s  %s", talk_word("[Esc] back"),
	                           d->is_block_page ? talk_word("[← →] other blocks") : "",
	                           hidden > 0 ? talk_word("[↑ ↓] more") : "")
	                        .text);
}

static void draw_search(const struct dashboard *d)
{
	const int last = canvas_rows() - 1;

	for (int row = last - 2; row <= last; row++)
		(void)canvas_repeat(row, 0, canvas_columns(), STYLE_PLAIN, " ");
	if (d->search_error != NULL)
		(void)put(last - 2, 1, STYLE_WARNING, d->search_error);
	(void)put(last - 1, put(last - 1, 1, STYLE_STRONG, talk_word("Ballot number")) + 2,
	          STYLE_BANNER, phrase(" %-21s", phrase("%s_", d->query).text).text);
	canvas_put_keys(last, talk_word("[Enter] find  [Esc] back"));
}

void dashboard_draw(struct dashboard *d)
{
	canvas_clear();
	if (canvas_rows() < ROWS_MIN || canvas_columns() < COLUMNS_MIN) {
		(void)canvas_wrap(0, 0, canvas_rows(), canvas_columns(), STYLE_PLAIN,
		                  talk_word("Enlarge this window to 80 columns and 24 rows."));
	} else {
		draw_title(d);
		if (d->page.count > 0)
			draw_page(d);
		else
			draw_overview(d);
		if (d->is_searching)
			draw_search(d);
	}
	canvas_show();
}
