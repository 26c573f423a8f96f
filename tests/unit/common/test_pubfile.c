/*
 * test_pubfile.c: public-key files of nodes and kiosks tolerate the white space that mail and
 * editors add, but no other change.
 */
#include "common/wire/pubfile.h"
#include "crypto/mem.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

static struct pubfile kiosk;
static char text[PUBFILE_TEXT_MAX];
static size_t text_len;

static int setup(void **state)
{
	struct keyfile k;

	if (crypto_init() != ST_OK)
		return -1;
	keyfile_generate(&k, KEYFILE_KIOSK, NULL);
	return pubfile_of(&kiosk, &k) == ST_OK &&
	       pubfile_format(&kiosk, text, sizeof(text), &text_len) == ST_OK ? 0 : -1;
}

/* Parses the file with these line endings, and with extra text before and after it. */
static enum status reads(const char *before, const char *line_end, const char *behind)
{
	char out[2 * PUBFILE_TEXT_MAX];
	struct pubfile read;
	size_t len = (size_t)snprintf(out, sizeof(out), "%s", before);
	enum status st;

	for (size_t i = 0; i < text_len; i++)
		len += (size_t)snprintf(out + len, sizeof(out) - len, text[i] == '\n' ? "%s" : "%.1s",
		                        text[i] == '\n' ? line_end : text + i);
	len += (size_t)snprintf(out + len, sizeof(out) - len, "%s", behind);
	if ((st = pubfile_parse(&read, out, len)) == ST_OK) {
		assert_true(read.is_kiosk);
		assert_memory_equal(read.signing, kiosk.signing, 32);
		assert_memory_equal(read.transport, kiosk.transport, 32);
	}
	return st;
}

static void white_space_does_not_count(void **state)
{
	assert_int_equal(reads("", "\n", ""), ST_OK);
	assert_int_equal(reads("", "\r\n", ""), ST_OK);
	assert_int_equal(reads("\xef\xbb\xbf", " \n", "\n\n"), ST_OK);
	assert_int_equal(reads("  ", "\n\n", ""), ST_OK);
}

static void other_changes_are_refused(void **state)
{
	struct pubfile read;

	assert_int_equal(reads("x", "\n", ""), ST_FORMAT);
	assert_int_equal(reads("", "", ""), ST_FORMAT);
	assert_int_equal(reads("", "\n", "x"), ST_FORMAT);
	assert_int_equal(reads("", "0\n", ""), ST_FORMAT);
	for (size_t i = 0; i + 1 < text_len; i++)   /* all but the last line feed */
		assert_int_equal(pubfile_parse(&read, text, i), ST_FORMAT);
}

/* Earlier releases wrote a node's file without its CometBFT keys. */
static void a_nodes_cometbft_keys_are_optional(void **state)
{
	struct keyfile k;
	struct pubfile node, read;
	char out[PUBFILE_TEXT_MAX];
	const char *more;
	size_t len;

	keyfile_generate(&k, KEYFILE_NODE, NULL);
	assert_int_equal(pubfile_of(&node, &k), ST_OK);
	assert_int_equal(pubfile_format(&node, out, sizeof(out), &len), ST_OK);
	assert_int_equal(pubfile_parse(&read, out, len), ST_OK);
	assert_true(read.has_engine);
	assert_memory_equal(read.engine_vote, node.engine_vote, 32);
	assert_memory_equal(read.engine_peer, node.engine_peer, 32);
	assert_memory_not_equal(read.engine_vote, read.engine_peer, 32);
	more = strstr(out, "cometbft-votes");
	assert_non_null(more);
	assert_int_equal(pubfile_parse(&read, out, (size_t)(more - out)), ST_OK);
	assert_false(read.has_engine);
	assert_int_equal(pubfile_parse(&read, out, (size_t)(strstr(out, "cometbft-peer") - out)),
	                 ST_FORMAT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(white_space_does_not_count),
		cmocka_unit_test(other_changes_are_refused),
		cmocka_unit_test(a_nodes_cometbft_keys_are_optional),
	};
	return cmocka_run_group_tests(tests, setup, NULL);
}
