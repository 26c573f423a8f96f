/*
 * test_cards.c: voting cards round-trip, both as separate files and as one file.
 */
#include "tally-server/officer/cards/cards.h"
#include "tests/unit/lib/town_case.h"

#include "common/base/file.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static const struct voter VOTERS[] = {
	{ .style = ATTACK_STYLE_NORTH, .weight = 1, .note = "A-1" },
	{ .style = ATTACK_STYLE_SOUTH, .weight = 1, .note = "" },
};

/* Two voters' cards and a reserve card. */
static void make(const char *file)
{
	struct cards c;

	assert_int_equal(cards_begin(&c, t->m, scratch_folder(), file), ST_OK);
	for (size_t i = 0; i < 2; i++)
		assert_int_equal(cards_issue(&c, &VOTERS[i]), ST_OK);
	assert_int_equal(cards_reserve(&c), ST_OK);
	assert_int_equal(cards_close(&c), ST_OK);
	assert_non_null(strstr(c.issued.text, " A-1\n"));
	cards_free(&c);
}

static char *read_file(const char *name)
{
	uint8_t *text;
	size_t len;

	assert_int_equal(file_read(scratch_path(name), &text, &len, 1 << 16), ST_OK);
	return (char *)text;
}

static void is_card(const char **at, const char *style, const char *note, unsigned int reserve)
{
	struct credential_code code;
	struct card_face face;

	assert_int_equal(cards_next(&face, at), ST_OK);
	assert_int_equal(credential_code_parse(&code, NULL, face.code, strlen(face.code)), ST_OK);
	assert_int_equal(strlen(face.print), CREDENTIAL_FINGERPRINT_TEXT - 1);
	assert_string_equal(face.style, style);
	assert_string_equal(face.note, note);
	assert_int_equal(face.reserve, reserve);
}

static void one_file_has_them_all_in_their_order(void **state)
{
	struct card_face face;
	const char *at;
	char *text;

	make(scratch_path("all.card"));
	at = text = read_file("all.card");
	is_card(&at, t->m->styles[ATTACK_STYLE_NORTH].id, "A-1", 0);
	is_card(&at, t->m->styles[ATTACK_STYLE_SOUTH].id, "", 0);
	is_card(&at, "", "", 1);
	assert_int_equal(cards_next(&face, &at), ST_NOT_FOUND);
	free(text);
	assert_false(file_is_there(scratch_path("0001.card")));
}

static void each_card_can_have_its_own_file(void **state)
{
	static const char *const NAMES[] = { "0001.card", "0002.card", "reserve-0001.card" };

	make(NULL);
	for (size_t i = 0; i < 3; i++) {
		char *text = read_file(NAMES[i]);
		const char *at = text;

		is_card(&at, i == 2 ? "" : t->m->styles[VOTERS[i].style].id, i == 0 ? "A-1" : "", i == 2);
		assert_string_equal(at, "");
		assert_null(strchr(text, '\f'));
		/* No slip shows the fingerprint of a card: the machine's screen does. */
		assert_null(strstr(text, "slip"));
		assert_non_null(strstr(text, "as this card.\n"));
		free(text);
	}
}

static void other_text_is_refused(void **state)
{
	static const char *const BAD[] = {
		"x", "    CODE\n", "Fingerprint   P\nBallot style  n\n", "    CODE\nFingerprint   P\n",
		"    CODE\nFingerprint   P\nReserve card  0\n",
		"    CODE\n\fFingerprint   P\nBallot style  n\n",
	};
	struct card_face face;

	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++) {
		const char *at = BAD[i];

		assert_int_equal(cards_next(&face, &at), ST_FORMAT);
		assert_ptr_equal(at, BAD[i]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(one_file_has_them_all_in_their_order),
		cmocka_unit_test(each_card_can_have_its_own_file),
		cmocka_unit_test(other_text_is_refused),
	};

	return cmocka_run_group_tests(tests, start, finish);
}
