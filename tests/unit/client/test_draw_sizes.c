/*
 * test_draw_sizes.c: at every size from 40x12 to 160x45, whatever the texts: the focus can be
 * seen, the way on is there, every choice can be reached and read in full, nothing lies over
 * anything (kiosk.md: K1, K3, K6).
 */
#include "crypto/mem.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/full/draw_impl.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

enum { TEXTS = 8192, TURNS = 1024, ALL_BYTES = 1 << 20, RANDOM_SCREENS = 10, SIZES_EACH = 2 };

static struct screen *s;
static struct grid *g;
static struct draw_place at;
static char texts[TEXTS][LIMIT_TEXT_BYTES + 1];
static size_t texts_len;
static char all[ALL_BYTES];      /* what was seen on all pages, without blanks */
static size_t all_len;
static uint16_t choices;         /* the first items */

/* --- screens out of a hat -------------------------------------------------------------------- */

static const char *text(struct prng *r, size_t longest)
{
	static const char *const word[] = { "a", "of", "town", "Kovalevskaya", ("G\xc3\xb6" "del"),
	                                    "\xe6\x97\xa5\xe6\x9c\xac\xe8\xaa\x9e", "e\xcc\x81",
	                                    "Donaudampfschifffahrtsgesellschaftskapitaen", "Ng" };
	char *out = texts[texts_len++];
	size_t len = 0, goal = 1 + prng_below(r, longest);

	assert_true(texts_len <= TEXTS);
	while (len < goal) {
		const char *w = word[prng_below(r, sizeof(word) / sizeof(word[0]))];

		if (len + strlen(w) + 1 > longest)
			break;
		if (len > 0)
			out[len++] = ' ';
		memcpy(out + len, w, strlen(w));
		len += strlen(w);
	}
	out[len] = '\0';
	if (len == 0)
		(void)snprintf(out, 3, "x");
	return out;
}

static size_t longest_of(struct prng *r)
{
	static const size_t longest[] = { 20, 60, 200, LIMIT_TEXT_BYTES };

	return longest[prng_below(r, sizeof(longest) / sizeof(longest[0]))];
}

static struct screen_item *add_item(struct prng *r, enum menu_kind kind, size_t longest)
{
	struct screen_item *item = &s->item[s->items_len++];

	*item = (struct screen_item){ .kind = kind, .text = text(r, longest) };
	item->is_marked = kind == MENU_OPTION && prng_below(r, 3) == 0;
	/* A notice below an option is rare; a review says something of every other contest. */
	if ((kind == MENU_CONTEST && prng_below(r, 2) == 0) ||
	    (kind == MENU_OPTION && prng_below(r, 8) == 0))
		item->detail = text(r, longest);
	item->is_flagged = kind == MENU_CONTEST && prng_below(r, 2) == 0;
	return item;
}

static void add_command(struct prng *r, enum menu_place place, enum session_command command)
{
	struct screen_item *item = add_item(r, MENU_COMMAND, 60);

	item->place = place;
	item->command = command;
	item->brief = "Brief";
}

/* With at most so many choices. */
static void random_screen(struct prng *r, size_t most)
{
	bool is_contest = prng_below(r, 3) > 0;
	enum menu_kind kind = is_contest ? MENU_OPTION : MENU_CONTEST;
	size_t longest = longest_of(r), n = prng_below(r, is_contest || most < 64 ? most : 64) + 1;
	bool has_points = is_contest && prng_below(r, 4) == 0;

	texts_len = 0;
	memset(s, 0, offsetof(struct screen, text));
	s->language = "en";
	s->election = "Town council 2026";
	s->at = is_contest ? AT_CONTEST : AT_REVIEW;
	s->step = 10;
	s->steps = 67;
	s->progress = is_contest ? "Question 10 of 64" : NULL;
	s->title = text(r, longest_of(r));
	s->ask = "Choose 1.";
	s->banner = prng_below(r, 2) == 0 ? "REHEARSAL - not an election" : NULL;
	for (size_t i = prng_below(r, 4); i > 0; i--)
		s->line[s->lines_len++] = (struct screen_line){ .role = LINE_PLAIN,
		                                                .text = text(r, longest_of(r)) };
	for (size_t i = 0; i < n; i++)
		(void)add_item(r, kind, longest);
	for (uint16_t i = 0; has_points && i < n; i++) {
		s->item[i].has_points = true;
		s->item[i].standing = "1 of 5";
		s->item[i].points_max = prng_below(r, 2) == 0 ? 5 : LIMIT_EACH_MAX;
		s->item[i].points = (uint32_t)prng_below(r, s->item[i].points_max);
	}
	choices = (uint16_t)n;
	add_command(r, PLACE_PAGES, CMD_BEFORE);
	add_command(r, PLACE_PAGES, CMD_MORE);
	add_command(r, PLACE_PAGES, CMD_FIND);
	add_command(r, PLACE_NEXT, CMD_NEXT);
	add_command(r, PLACE_BACK, CMD_BACK);
	add_command(r, PLACE_HELP, CMD_HELP);
	if (is_contest)
		add_item(r, MENU_ASK, 20)->place = PLACE_ASK;
	s->status = text(r, 200);
}

/* --- looking at a page ----------------------------------------------------------------------- */

static bool is_blank(const struct grid_cell *c)
{
	return c->len == 0 || (c->len == 1 && c->text[0] == ' ');
}

static const struct draw_target *target_of(enum menu_place place)
{
	for (uint16_t i = 0; i < at.targets_len; i++)
		if (s->item[at.target[i].item].place == place)
			return &at.target[i];
	return NULL;
}

/* Whatever has the focus and whatever is read: the way on is bottom right, Back bottom left, and
 * the focus is seen where the cursor is. */
static void assert_way_is_seen(void)
{
	const struct draw_target *next = target_of(PLACE_NEXT), *back = target_of(PLACE_BACK);

	assert_non_null(next);
	assert_non_null(back);
	assert_int_equal(next->row, back->row);
	assert_true(next->row >= g->rows - 5);
	assert_true(next->column > back->column + back->columns);
	assert_int_not_equal(at.focus, DRAW_NOWHERE);
	assert_true(at.row < g->rows);
	assert_true(at.column < g->columns);
	assert_true(grid_at(g, at.row, at.column)->attr == GRID_FOCUS ||
	            grid_at(g, at.row, at.column)->attr == GRID_HOLE);
}

/* No two things that can be pressed share a cell. */
static void assert_targets_are_apart(void)
{
	for (uint16_t i = 0; i < at.targets_len; i++)
		for (uint16_t k = 0; k < i; k++) {
			const struct draw_target *a = &at.target[i], *b = &at.target[k];
			bool is_apart = a->row >= b->row + b->rows || b->row >= a->row + a->rows ||
			                a->column >= b->column + b->columns ||
			                b->column >= a->column + a->columns;

			assert_true(is_apart);
		}
}

static bool is_ask(uint16_t r)
{
	char row[GRID_ROW_BYTES];

	(void)grid_row_text(g, r, row);
	return strstr(row, s->ask) != NULL;
}

/* What is in the middle of the page, without blanks and lines; of a page that is read, without what
 * stands above each. */
static void remember_page(void)
{
	bool is_big = g->columns >= 150 && g->rows >= 40, is_small = g->columns < 80 || g->rows < 24;
	uint16_t below = is_big ? 11 : is_small ? 3 : 6;

	for (uint16_t r = 1; r < g->rows - below; r++)
		for (uint16_t k = 2; !(at.is_reading && is_ask(r)) && k + 2 < g->columns; k++) {
			const struct grid_cell *c = grid_at(g, r, k);

			/* Brackets mean: press me. */
			if (c->text[0] == '[' || c->text[0] == ']')
				continue;
			if (is_blank(c) || c->attr == GRID_LINE || c->attr == GRID_EDGE ||
			    c->attr == GRID_STRIP || c->attr == GRID_STRIP_HERE ||
			    (at.is_reading && c->attr == GRID_TITLE))
				continue;
			assert_true(all_len + c->len < ALL_BYTES);
			memcpy(all + all_len, c->text, c->len);
			all_len += c->len;
		}
	all[all_len] = '\0';
}

static bool was_seen(const char *wanted)
{
	char bare[LIMIT_TEXT_BYTES + 1];
	size_t len = 0;

	for (; *wanted != '\0'; wanted++)
		if (*wanted != ' ')
			bare[len++] = *wanted;
	bare[len] = '\0';
	return strstr(all, bare) != NULL;
}

/* --- paging ---------------------------------------------------------------------------------- */

/* From the first page to the last by turning pages alone; remembers all that is seen. */
static void go_through(uint16_t columns, uint16_t rows)
{
	uint16_t reading = 0, turns = 0;

	all_len = 0;
	s->focus = (uint16_t)(choices + 5);      /* help: nothing is said beside a name */
	s->top = 0;
	for (;;) {
		draw_screen(g, &at, s, columns, rows, reading);
		assert_way_is_seen();
		assert_targets_are_apart();
		remember_page();
		assert_true(++turns < TURNS);
		if (at.is_reading) {
			assert_int_equal(at.reading, reading);
			reading++;
		} else if (at.page_after != DRAW_NOWHERE) {
			assert_true(at.page_after > s->top);
			s->top = at.page_after;
		} else {
			return;
		}
	}
}

/* And back to the first. */
static void go_back(uint16_t columns, uint16_t rows)
{
	uint16_t turns = 0;

	while (at.page_before != DRAW_NOWHERE) {
		assert_true(at.page_before < s->top);
		s->top = at.page_before;
		draw_screen(g, &at, s, columns, rows, UINT16_MAX);
		assert_true(++turns < TURNS);
	}
	assert_int_equal(s->top, 0);
}

static void every_size_shows_the_way(void **state)
{
	struct prng r;

	prng_seed(&r, "sizes");
	for (uint16_t columns = GRID_COLUMNS_MIN; columns <= GRID_COLUMNS_MAX;
	     columns = (uint16_t)(columns + (is_full_effort() ? 3 : 15)))
		for (uint16_t rows = GRID_ROWS_MIN; rows <= GRID_ROWS_MAX; rows++) {
			if ((rows - GRID_ROWS_MIN) % 8 == 0)
				random_screen(&r, 6);
			s->focus = (uint16_t)prng_below(&r, choices);
			draw_screen(g, &at, s, columns, rows, (uint16_t)prng_below(&r, 3));
			assert_way_is_seen();
			assert_targets_are_apart();
		}
}

static void every_choice_is_reached_and_read_in_full(void **state)
{
	struct prng r;

	prng_seed(&r, "paging");
	for (unsigned i = 0; i < effort(2, RANDOM_SCREENS); i++) {
		random_screen(&r, i == 0 && is_full_effort() ? 60 : 20);
		for (int k = 0; k < SIZES_EACH; k++) {
			uint16_t columns = k == 0 ? GRID_COLUMNS_MIN :
			                   (uint16_t)(GRID_COLUMNS_MIN + prng_below(&r, 121));
			uint16_t rows = k == 0 ? GRID_ROWS_MIN : (uint16_t)(GRID_ROWS_MIN + prng_below(&r, 34));

			go_through(columns, rows);
			for (uint16_t j = 0; j < choices; j++)
				if (!was_seen(s->item[j].text))
					fail_msg("%ux%u: not seen in full: %s", columns, rows, s->item[j].text);
			if (!was_seen(s->title))
				fail_msg("%ux%u: title not seen in full: %s", columns, rows, s->title);
			go_back(columns, rows);
		}
	}
}

static void a_wide_screen_names_every_contest_of_the_ballot(void **state)
{
	static char titles[12][16];
	struct prng r;

	prng_seed(&r, "side");
	random_screen(&r, 3);
	s->so_far_len = 12;
	for (uint16_t i = 0; i < s->so_far_len; i++) {
		(void)snprintf(titles[i], sizeof(titles[i]), "Committee%u.", i + 1u);
		s->so_far[i] = (struct screen_line){ .text = titles[i], .value = "Not yet" };
	}
	draw_screen(g, &at, s, 160, 45, UINT16_MAX);
	all_len = 0;
	remember_page();
	for (uint16_t i = 0; i < s->so_far_len; i++)
		assert_true(was_seen(titles[i]));
}

/* Rows that are a block of the focus, or touch one: no two blocks stand apart. */
static unsigned int count_blocks(void)
{
	unsigned int blocks = 0;
	bool was_focus = false;

	for (uint16_t r = 0; r < g->rows; r++) {
		bool is_focus = false;

		for (uint16_t c = 0; c < g->columns; c++)
			is_focus = is_focus || grid_at(g, r, c)->attr == GRID_FOCUS;
		blocks += is_focus && !was_focus;
		was_focus = is_focus;
	}
	return blocks;
}

/* A referendum: yes, no or nothing. */
static void ask_long(const char *question)
{
	static const char *const answers[] = { "Yes", "No", "Leave blank" };
	struct prng r;

	prng_seed(&r, "question");
	random_screen(&r, 3);
	while (choices != 3 || s->at != AT_CONTEST || s->item[0].has_points || s->lines_len > 0)
		random_screen(&r, 3);
	for (uint16_t i = 0; i < 3; i++) {
		s->item[i].text = answers[i];
		s->item[i].detail = NULL;
	}
	s->title = question;
	s->focus = (uint16_t)(s->items_len - 1);
}

static void a_long_question_stays_whole_above_its_answers(void **state)
{
	char question[LIMIT_TEXT_BYTES + 1];
	size_t len = 0;

	while (len < 483)
		len += (size_t)snprintf(question + len, sizeof(question) - len, "word%zu ", len);
	question[483] = '\0';
	ask_long(question);
	draw_screen(g, &at, s, 80, 24, 0);
	assert_false(at.is_reading);
	assert_int_equal(at.page_after, DRAW_NOWHERE);
	assert_int_equal(count_blocks(), 1);
	s->focus = 0;
	draw_screen(g, &at, s, 80, 24, 0);
	all_len = 0;
	remember_page();
	assert_true(was_seen(question));
	s->focus = (uint16_t)(s->items_len - 1);
	for (uint16_t i = 0; i < 3; i++)
		assert_true(was_seen(s->item[i].text));
	/* Where it is read first, the focus is on the way on alone, and then as much stands there as
	 * there is room for. */
	draw_screen(g, &at, s, 40, 12, 0);
	assert_true(at.is_reading);
	assert_int_equal(count_blocks(), 1);
	draw_screen(g, &at, s, 40, 12, UINT16_MAX);
	assert_false(at.is_reading);
	assert_int_equal(count_blocks(), 1);
	for (uint16_t r = 1; r < 9; r++)
		assert_int_not_equal(grid_row_text(g, r, (char[GRID_ROW_BYTES]){ 0 }), 0);
}

/* Two answers in very large letters: a row between them, and one below the question. */
static void large_letters_do_not_touch_where_there_is_room(void **state)
{
	ask_long("Shall the library open on Sundays?");
	s->items_len--;                  /* the question has no focus of its own here */
	s->focus = 0;
	s->item[2].place = PLACE_BACK;   /* yes and no alone */
	draw_screen(g, &at, s, 40, 12, 0);
	assert_int_equal(at.target[0].item, 0);
	assert_int_equal(at.target[1].item, 1);
	assert_int_equal(at.target[1].row - at.target[0].row, 2);
	assert_int_equal(grid_row_text(g, (uint16_t)(at.target[0].row - 1),
	                               (char[GRID_ROW_BYTES]){ 0 }), 0);
}

static void choosing_moves_nothing_to_another_page(void **state)
{
	struct prng r;

	prng_seed(&r, "choosing");
	for (unsigned i = 0; i < effort(25, 100); i++) {
		uint16_t columns = (uint16_t)(GRID_COLUMNS_MIN + prng_below(&r, 121));
		uint16_t rows = (uint16_t)(GRID_ROWS_MIN + prng_below(&r, 34)), before, after;

		random_screen(&r, 30);
		s->at = AT_CONTEST;
		s->focus = s->top = (uint16_t)prng_below(&r, choices);
		draw_screen(g, &at, s, columns, rows, UINT16_MAX);
		before = at.page_before;
		after = at.page_after;
		s->item[s->focus].is_marked = !s->item[s->focus].is_marked;
		s->status = text(&r, LIMIT_TEXT_BYTES);
		draw_screen(g, &at, s, columns, rows, UINT16_MAX);
		assert_int_equal(at.page_before, before);
		assert_int_equal(at.page_after, after);
	}
}

/* Half a second from the key to the screen; of processor time, so that a busy machine is no excuse
 * and no fault. */
static void the_longest_list_of_the_longest_names_is_quick(void **state)
{
	enum { DRAWN = 4 };
	struct prng r;
	clock_t began;

	prng_seed(&r, "quick");
	do
		random_screen(&r, LIMIT_OPTIONS);
	while (choices < LIMIT_OPTIONS - 8 || strlen(s->item[0].text) < LIMIT_TEXT_BYTES / 2);
	began = clock();
	for (uint16_t i = 0; i < DRAWN; i++)
		draw_screen(g, &at, s, 40, 12, i);
	assert_true(clock() - began < DRAWN * CLOCKS_PER_SEC / 2);
}

static void only_where_there_are_names_is_a_first_name_promised(void **state)
{
	memset(s, 0, offsetof(struct screen, text));
	s->language = "en";
	s->items_len = 3;
	for (uint16_t i = 0; i < s->items_len; i++)
		s->item[i].kind = MENU_OPTION;
	assert_string_equal(hints_first(s), "↓ first name");
	s->item[0].has_points = true;
	assert_string_equal(hints_first(s), "↓ first answer");
	s->item[0].has_points = false;
	s->items_len = 2;                /* yes and no */
	assert_string_equal(hints_first(s), "↓ first answer");
}

static int setup(void **state)
{
	if (crypto_init() != ST_OK)
		return -1;
	s = mem_secret_alloc(sizeof(*s));
	g = mem_secret_alloc(sizeof(*g));
	return s == NULL || g == NULL ? -1 : 0;
}

static int teardown(void **state)
{
	mem_secret_free(g);
	mem_secret_free(s);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_where_there_are_names_is_a_first_name_promised),
		cmocka_unit_test(every_size_shows_the_way),
		cmocka_unit_test(every_choice_is_reached_and_read_in_full),
		cmocka_unit_test(a_wide_screen_names_every_contest_of_the_ballot),
		cmocka_unit_test(a_long_question_stays_whole_above_its_answers),
		cmocka_unit_test(large_letters_do_not_touch_where_there_is_room),
		cmocka_unit_test(choosing_moves_nothing_to_another_page),
		cmocka_unit_test(the_longest_list_of_the_longest_names_is_quick),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
