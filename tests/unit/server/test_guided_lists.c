/*
 * test_guided_lists.c: after the registrar's laptop is lost, the spare USB drive and the five
 * secret words restore the list of issued cards.
 *
 * The user is faked with --wrap.
 */
#include "common/base/file.h"
#include "crypto/mem.h"
#include "tally-server/officer/guided/guided.h"
#include "tests/unit/lib/cheap_seal.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static const char ISSUED[] = "0123-4567-89AB all 1 A-1\n", RESERVE[] = "1 0123-4567-89AB 00\n";

struct officer_options opt;

enum status __wrap_keyring_open(struct keyring *s, const char *what_for, struct fault *fault);
enum status __wrap_keyring_open(struct keyring *s, const char *what_for, struct fault *fault)
{
	(void)what_for;
	(void)fault;
	s->is_open = true;
	return ST_OK;
}

static void put(const char *path, const char *text)
{
	assert_int_equal(file_write(scratch_path(path), text, strlen(text), FILE_NEW, FILE_PRIVATE),
	                 ST_OK);
}

static void assert_file(const char *path, const char *text)
{
	uint8_t *bytes;
	size_t len;

	assert_int_equal(file_read(scratch_path(path), &bytes, &len, 4096), ST_OK);
	assert_string_equal((const char *)bytes, text);
	free(bytes);
}

static void the_lists_survive_a_lost_laptop(void **state)
{
	static const char *const FOLDERS[] = { "red", "old", "old/voters", "old/voters-2", "new" };
	struct workspace d = { .me = { .role = PERSON_REGISTRAR, .number = 1, .name = "Piet Vos" } };
	struct keyring s = { .workspace = &d, .is_open = true };
	struct fault fault = { 0 };
	char red[SCRATCH_PATH_BYTES];   /* the spare drive */

	cheap_seal();   /* low Argon2id cost, to unlock keys quickly */
	assert_int_equal(crypto_init(), ST_OK);
	s.words = mem_secret_alloc(sizeof(*s.words));
	for (size_t i = 0; i < sizeof(FOLDERS) / sizeof(FOLDERS[0]); i++)
		assert_int_equal(file_make_folder(scratch_path(FOLDERS[i]), FILE_PRIVATE), ST_OK);
	put("old/voters/issued.txt", ISSUED);
	put("old/voters/reserve.txt", RESERVE);
	put("old/voters-2/issued.txt", "another\n");
	memcpy(s.words->text, "anchor velvet", 13);
	s.words->len = 13;
	(void)snprintf(red, sizeof(red), "%s", scratch_path("red"));
	s.spare = red;
	(void)snprintf(d.home, sizeof(d.home), "%s", scratch_path("old"));
	assert_int_equal(guided_keep_lists(&s, &fault), ST_OK);

	(void)snprintf(d.home, sizeof(d.home), "%s", scratch_path("new"));
	s.words->text[0] = 'b';             /* a finder of the spare drive lacks the words */
	assert_int_equal(guided_take_lists(&s, &fault), ST_SEAL);
	assert_int_equal(guided_folders(&d), 0);
	s.words->text[0] = 'a';
	assert_int_equal(guided_take_lists(&s, &fault), ST_OK);
	assert_file("new/voters/issued.txt", ISSUED);
	assert_file("new/voters/reserve.txt", RESERVE);
	assert_file("new/voters-2/issued.txt", "another\n");
	mem_secret_free(s.words);
	scratch_remove();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_lists_survive_a_lost_laptop),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
