/*
 * test_languages.c: in every language, each voter screen is fully translated, can be spoken, and
 * truncates nothing that fits in English.
 */
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tests/unit/lib/snapshot.h"
#include "tests/unit/lib/scenes.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/voice/spoken.h"

#include <stdlib.h>
#include <string.h>

enum { TEXTS_MAX = 2048, SAID_BYTES = 1 << 16 };

/* The displayed or spoken texts of one screen. */
struct texts {
	size_t len;
	const char *text[TEXTS_MAX];
	size_t said_len;
	char said[SAID_BYTES];
};

static struct manifest *m;
static struct session *s;
static struct screen *screen;
static struct texts *english, *other;

static void play(const char *language, const struct scene *scene)
{
	m->languages[0] = language;
	scene->play();
	session_screen(s, screen);
}

/* --- truncation ------------------------------------------------------------------------------- */

/* Counts the texts that end in "...". */
static unsigned int cuts(const char *language, const struct scene *scene, uint16_t columns,
                         uint16_t rows)
{
	unsigned int n = 0;

	play(language, scene);
	for (const char *at = snapshot_render(screen, columns, rows); (at = strstr(at, "...")) != NULL;
	     at += 3)
		n++;
	return n;
}

static void nothing_is_truncated_that_fits_in_english(void **state)
{
	static const uint16_t size[][2] = { { 40, 12 }, { 80, 24 }, { 120, 33 } };

	for (size_t i = 0; i < SCENES_LEN; i++)
		for (size_t k = 0; k < sizeof(size) / sizeof(size[0]); k++) {
			unsigned int usual = cuts("en", &SCENES[i], size[k][0], size[k][1]);

			for (size_t l = 1; words_language(l) != NULL; l++)
				if (cuts(words_language(l), &SCENES[i], size[k][0], size[k][1]) > usual)
					fail_msg("%s, %s:\n%s", words_language(l), SCENES[i].name,
					         snapshot_render(screen, size[k][0], size[k][1]));
		}
}

/* Does the rendered screen contain the text, ignoring line breaks? */
static bool shows(const char *sheet, const char *text)
{
	for (; *sheet != '\0'; sheet++) {
		const char *at = sheet, *want = text;

		for (; *want != '\0' && (*at == *want || (*want == ' ' && *at == '\n')); want++)
			at += *at == '\n' ? strspn(at, "\n| ") : 1;
		if (*want == '\0')
			return true;
	}
	return false;
}

/* A voter decides by what a button says that it does, and must be able to reach every button. */
static void the_smallest_screen_explains_every_button(void **state)
{
	for (size_t l = 0; words_language(l) != NULL; l++)
		for (size_t i = 0; i < SCENES_LEN; i++) {
			const char *sheet;

			play(words_language(l), &SCENES[i]);
			sheet = snapshot_render(screen, 40, 12);
			for (uint16_t k = 0; screen->over != OVER_HELP && k < screen->items_len; k++) {
				const struct screen_item *item = &screen->item[k];
				const char *says = item->detail_brief != NULL ? item->detail_brief : item->detail;

				if (item->kind == MENU_COMMAND && item->place == PLACE_BODY && says != NULL &&
				    !shows(sheet, says))
					fail_msg("%s: \"%s\" is missing:\n%s", SCENES[i].name, says, sheet);
			}
		}
}

/* --- English --------------------------------------------------------------------------------- */

/* Stores a copy, because the screen's buffer is reused. */
static void add(struct texts *t, const char *text)
{
	size_t len = text == NULL ? 0 : strlen(text) + 1;

	if (len <= 1)
		return;
	assert_true(t->len < TEXTS_MAX && t->said_len + len < SAID_BYTES);
	t->text[t->len++] = memcpy(t->said + t->said_len, text, len);
	t->said_len += len;
}

static void on_sentence(void *ctx, const char *language, const char *text)
{
	(void)language;
	add(ctx, text);
}

static void read_screen(struct texts *t)
{
	const char *const once[] = { screen->banner,      screen->progress,  screen->title,
	                             screen->ask,         screen->ask_brief, screen->status,
	                             screen->status_brief };

	t->len = t->said_len = 0;
	for (size_t i = 0; i < sizeof(once) / sizeof(once[0]); i++)
		add(t, once[i]);
	for (uint16_t i = 0; i < screen->lines_len; i++) {
		add(t, screen->line[i].text);
		add(t, screen->line[i].value);
	}
	for (uint16_t i = 0; i < screen->items_len; i++) {
		add(t, screen->item[i].text);
		add(t, screen->item[i].brief);
		add(t, screen->item[i].detail);
		add(t, screen->item[i].detail_brief);
		add(t, screen->item[i].standing);
	}
}

static void capture_speech(struct texts *t)
{
	const struct spoken_sink sink = { .emit = on_sentence, .ctx = t };

	t->len = t->said_len = 0;
	spoken_say(&sink, INPUT_KEYS, s, NULL, screen);
}

static bool holds(const char *text, const char *name)
{
	return name != NULL && strstr(text, name) != NULL;
}

/* True for texts that come from the manifest, or have no words to translate. */
static bool is_of_election(const char *text)
{
	bool is_own = strlen(text) < 3 || strpbrk(text, "abcdefghijklmnopqrstuvwxyz") == NULL ||
	              (strchr(text, ' ') == NULL && strpbrk(text, "0123456789") != NULL) ||
	              holds(text, m->title.in[0]);

	for (uint16_t c = 0; c < m->contests_len; c++) {
		is_own = is_own || holds(text, m->contests[c].title.in[0]);
		for (uint16_t i = 0; i < m->contests[c].options_len; i++)
			is_own = is_own || holds(text, m->contests[c].options[i].name.in[0]);
	}
	for (size_t i = 0; i < s->notices_len; i++)
		is_own = is_own || holds(text, s->notices[i].text);
	return is_own;
}

/* Words that are the same in another language. */
static bool is_shared(const char *text)
{
	static const char *const SHARED[] = { "Start", "Code", "Test" };

	for (size_t i = 0; i < sizeof(SHARED) / sizeof(SHARED[0]); i++)
		if (strcmp(text, SHARED[i]) == 0)
			return true;
	return false;
}

static bool has(const struct texts *t, const char *text)
{
	for (size_t i = 0; i < t->len; i++)
		if (strcmp(t->text[i], text) == 0)
			return true;
	return false;
}

static void compare(const char *language, const struct scene *scene, void (*take)(struct texts *t))
{
	play("en", scene);
	take(english);
	play(language, scene);
	take(other);
	assert_true(other->len > 0);
	for (size_t i = 0; i < other->len; i++)
		if (has(english, other->text[i]) && !is_of_election(other->text[i]) &&
		    !is_shared(other->text[i]))
			fail_msg("%s, %s: still English: %s", language, scene->name, other->text[i]);
}

static void nothing_stays_english_or_silent(void **state)
{
	for (size_t l = 1; words_language(l) != NULL; l++)
		for (size_t i = 0; i < SCENES_LEN; i++) {
			compare(words_language(l), &SCENES[i], read_screen);
			compare(words_language(l), &SCENES[i], capture_speech);
		}
}

static int setup(void **state)
{
	if (scenes_setup(&m, &s) != 0)
		return -1;
	screen = mem_secret_alloc(sizeof(*screen));
	english = calloc(1, sizeof(*english));
	other = calloc(1, sizeof(*other));
	return screen == NULL || english == NULL || other == NULL ? -1 : 0;
}

static int teardown(void **state)
{
	free(english);
	free(other);
	mem_secret_free(screen);
	scenes_free();
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_is_truncated_that_fits_in_english),
		cmocka_unit_test(the_smallest_screen_explains_every_button),
		cmocka_unit_test(nothing_stays_english_or_silent),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
