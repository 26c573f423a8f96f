/*
 * test_join_input.c: what `kalpis join` reads from people and from the computer: invitations, the
 * code to compare, and batteries.
 */
#include "common/text/wordlist.h"
#include "common/transport/network/comparison.h"
#include "tally-server/join/exchange/health.h"
#include "tally-server/join/invitation.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

static void an_invitation_survives_mail_and_chat_programs(void **state)
{
	static const struct {
		const char *before, *between, *after;
	} WRAPPED[] = {
		{ "", "", "" },
		{ "kalpis join ", "", "." },
		{ "\u201c", "", "\u201d" },
		{ "<http://", "", ">" },
		{ "> ", "\n> ", "" },
		{ "Hi Ruth/Tom, type:", " ", " Thanks, Anna" },
		{ "\u200e", "\u2011\u00ad", "\u00a0" },
	};
	struct invitation made = { .pin = { 1, 2, 3 }, .secret = { 4, 5, 6 } }, read;
	char line[INVITATION_TEXT], text[2 * INVITATION_TEXT];
	int half;

	assert_int_equal(address_parse(&made.address, "192.168.1.20:4000", 17), ST_OK);
	invitation_format(line, &made);
	half = (int)strlen(line) - 20;
	for (size_t i = 0; i < sizeof(WRAPPED) / sizeof(WRAPPED[0]); i++) {
		(void)snprintf(text, sizeof(text), "%s%.*s%s%s%s", WRAPPED[i].before, half, line,
		               WRAPPED[i].between, line + half, WRAPPED[i].after);
		assert_int_equal(invitation_parse(&read, text), ST_OK);
		assert_string_equal(read.address.host, "192.168.1.20");
		assert_memory_equal(read.secret, made.secret, sizeof(made.secret));
	}
	assert_int_equal(invitation_parse(&read, line + 1), ST_HASH); /* another address */
	line[half] = '\0';
	assert_int_equal(invitation_parse(&read, line), ST_FORMAT);
}

static void every_bit_of_the_code_changes_its_words(void **state)
{
	const char *zero[COMPARISON_WORDS], *words[COMPARISON_WORDS];
	uint8_t code[32] = { 0 };

	comparison_words(zero, code);
	assert_string_equal(zero[0], WORDLIST_ENGLISH[0]);
	for (unsigned int bit = 0; bit < 256; bit++) {
		code[bit / 8] = (uint8_t)(0x80 >> bit % 8);
		comparison_words(words, code);
		assert_string_equal(words[bit / 11], WORDLIST_ENGLISH[0x400 >> bit % 11]);
		code[bit / 8] = 0;
	}
}

static void put(const char *supply, const char *name, const char *value)
{
	char path[LIMIT_PATH_BYTES];
	FILE *f;

	(void)mkdir(scratch_path(supply), 0700);
	(void)snprintf(path, sizeof(path), "%s/%s", scratch_path(supply), name);
	assert_non_null(f = fopen(path, "w"));
	assert_true(fprintf(f, "%s\n", value) > 0);
	assert_int_equal(fclose(f), 0);
}

static void only_the_computers_own_batteries_count(void **state)
{
	struct batteries b;

	put("AC", "online", "1");
	put("mouse", "scope", "Device");
	put("mouse", "status", "Discharging");
	put("mouse", "capacity", "90");
	put("BAT0", "status", "Charging");
	put("BAT0", "capacity", "15");
	health_open_batteries(&b, scratch_folder());
	assert_int_equal(health_read_batteries(&b), 0);
	put("BAT0", "status", "Discharging");
	assert_int_equal(health_read_batteries(&b), 1 + 15);
	scratch_remove();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_invitation_survives_mail_and_chat_programs),
		cmocka_unit_test(every_bit_of_the_code_changes_its_words),
		cmocka_unit_test(only_the_computers_own_batteries_count),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
