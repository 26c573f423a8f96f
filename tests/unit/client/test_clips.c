/*
 * test_clips.c: an audio recording replaces synthesised speech only for its own text.
 */
#include "common/base/file.h"
#include "crypto/mem.h"
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/voice/clips.h"

#include <stdio.h>
#include <string.h>

static struct manifest *m;
static char folder[256];

static void record(const char *name)
{
	char path[600];

	(void)snprintf(path, sizeof(path), "%s/en/%s", folder, name);
	assert_int_equal(file_write(path, "x", 1, FILE_NEW, FILE_PRIVATE), ST_OK);
}

/* Returns the text with recorded parts in brackets: "[Ada Lovelace] is here". */
static const char *pieces(const struct clips *c, const char *text)
{
	static char out[1024];
	size_t len = 0;

	out[0] = '\0';
	while (*text != '\0') {
		struct clips_piece p = clips_next(c, 0, text);

		assert_true(p.len > 0);
		len += (size_t)snprintf(out + len, sizeof(out) - len, p.file == NULL ? "%.*s" : "[%.*s]",
		                        (int)p.len, p.text);
		text += p.len;
	}
	return out;
}

static void a_recording_replaces_its_text(void **state)
{
	char path[LIMIT_PATH_BYTES];
	struct clips *c;

	record("Ada Lovelace.wav");
	record("Ada.wav");
	record("Yes-No.wav");
	record("Emmy Noether.txt");
	assert_int_equal(clips_open(&c, folder, m), ST_OK);
	assert_string_equal(pieces(c, "Chosen: Ada Lovelace. You can choose 1 more."),
	                    "Chosen: [Ada Lovelace]. You can choose 1 more.");
	assert_string_equal(pieces(c, "Ada, Ada Lovelace"), "[Ada], [Ada Lovelace]");
	assert_string_equal(pieces(c, "Adam, Canada"), "Adam, Canada");
	assert_string_equal(pieces(c, "Yes/No"), "[Yes/No]");
	assert_string_equal(pieces(c, "Emmy Noether"), "Emmy Noether");
	assert_int_equal(clips_path(c, 0, "Ada.wav", path, sizeof(path)), ST_OK);
	assert_true(file_is_there(path));
	clips_free(c);
}

/* The file name of a long question holds only its beginning. */
static void an_ambiguous_prefix_plays_no_recording(void **state)
{
	static char question[2][300], name[CLIPS_NAME_BYTES + 2], line[400];
	struct manifest_contest *contest = (struct manifest_contest *)m->contests;
	const char *before[2];
	struct clips *c;

	for (int i = 0; i < 2; i++) {
		memset(question[i], 'a', sizeof(question[i]) - 2);
		question[i][sizeof(question[i]) - 2] = i == 0 ? '5' : '6';
		before[i] = contest[i].title.in[0];
		contest[i].title.in[0] = question[i];
	}
	(void)snprintf(name, sizeof(name), "%.*s.wav", CLIPS_NAME_BYTES - 3, question[0]);
	record(name);
	assert_int_equal(clips_open(&c, folder, m), ST_OK);
	assert_null(clips_next(c, 0, question[1]).file);
	contest[1].title.in[0] = before[1];
	assert_non_null(clips_next(c, 0, question[0]).file);
	/* The question may be followed by the voter's choice. */
	(void)snprintf(line, sizeof(line), "%s: Ada Lovelace", question[0]);
	assert_int_equal(clips_next(c, 0, line).len, strlen(question[0]));
	/* One title may be a prefix of the other. */
	contest[1].title.in[0] = line;
	assert_null(clips_next(c, 0, line).file);
	contest[1].title.in[0] = before[1];
	contest[0].title.in[0] = before[0];
	clips_free(c);
}

static void names(void *ctx, const char *language, const char *text)
{
	assert_string_equal(language, "en");
	assert_string_not_equal(text, "Ada Lovelace");
	*(int *)ctx += strcmp(text, "Alan Turing") == 0;
}

static void missing_recordings_are_listed(void **state)
{
	struct clips *c;
	int alan = 0;
	size_t all;

	assert_int_equal(clips_open(&c, folder, m), ST_OK);
	all = clips_missing(c, names, &alan);
	assert_int_equal(alan, 1);
	assert_int_equal(clips_missing(c, NULL, NULL), all);
	clips_free(c);
	assert_int_equal(clips_open(&c, "/nowhere", m), ST_NOT_FOUND);
	assert_null(c);
	/* Without recordings everything is synthesised. */
	assert_string_equal(pieces(NULL, "Ada Lovelace"), "Ada Lovelace");
}

static int setup(void **state)
{
	char path[300];

	if (crypto_init() != ST_OK)
		return -1;
	m = precinct_manifest("never");
	(void)snprintf(folder, sizeof(folder), "%s", scratch_path("recordings"));
	(void)snprintf(path, sizeof(path), "%s/en", folder);
	return file_make_folder(folder, FILE_PRIVATE) != ST_OK ||
	       file_make_folder(path, FILE_PRIVATE) != ST_OK;
}

static int teardown(void **state)
{
	manifest_free(m);
	scratch_remove();
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_recording_replaces_its_text),
		cmocka_unit_test(an_ambiguous_prefix_plays_no_recording),
		cmocka_unit_test(missing_recordings_are_listed),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
