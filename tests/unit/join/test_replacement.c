/*
 * test_replacement.c: which notices retire a computer.
 */
#include "common/transport/network/replacement.h"
#include "tally-server/join/setup.h"
#include "tests/unit/lib/acts.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

enum { RUTH = 1, TOM = 2, MINA = 3 };

/* One computer, and the bundles that it has received. */
struct host {
	struct member member;
	struct member_files files;
	struct replacements known;
};

static struct town *t;
static struct host old, new, newer, tom;

static void make(struct host *h, unsigned int slot)
{
	struct fault fault = { 0 };

	assert_int_equal(member_create(&h->member, scratch_folder(), &fault), ST_OK);
	h->member.slot = slot;
	member_files_load(&h->files, &h->member);
}

static int setup(void **state)
{
	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 0);
	make(&old, RUTH);
	make(&new, RUTH);
	make(&newer, RUTH);
	make(&tom, TOM);
	return 0;
}

static int teardown(void **state)
{
	member_files_free(&old.files);
	member_files_free(&new.files);
	member_files_free(&newer.files);
	member_files_free(&tom.files);
	acts_town_free(t);
	scratch_remove();
	return 0;
}

/* As the service does.  Afterwards h has no bundles. */
static void follow(struct host *h)
{
	replacements_read(&h->known, &h->files, t->m);
	assert_int_equal(replacements_report(&h->known, &h->member), ST_OK);
	member_files_free(&h->files);
	member_files_load(&h->files, &h->member);
}

static void receive(struct host *to, const struct host *from)
{
	struct bundle *b = &to->files.bundle[from->member.slot];

	b->files = from->files.own[PROGRAM_SERVER].bytes;
	b->files_len = from->files.own[PROGRAM_SERVER].len;
	follow(to);
}

static uint64_t replace(struct host *h)
{
	uint64_t version;

	assert_int_equal(replacement_sign(&version, &h->files, t->m, &t->trustee[RUTH - 1]), ST_OK);
	follow(h);
	return version;
}

static void the_newest_notice_retires_every_other_computer(void **state)
{
	const uint64_t first = replace(&new);

	receive(&old, &tom);
	assert_false(old.known.is_retired);
	receive(&tom, &new);
	receive(&old, &tom);
	receive(&new, &tom);
	assert_true(old.known.is_retired && !new.known.is_retired && !tom.known.is_retired);
	assert_int_equal(tom.known.trustees, trustee_bit(RUTH));

	receive(&newer, &tom);
	assert_true(replace(&newer) >> 48 > first >> 48 && first >> 48 > 0);
	receive(&tom, &newer);
	receive(&tom, &new); /* an older notice changes nothing */
	receive(&new, &tom);
	receive(&newer, &tom);
	follow(&new); /* without any bundle, as after a restart */
	assert_true(new.known.is_retired && !newer.known.is_retired);
}

static void only_the_owners_key_makes_a_notice(void **state)
{
	uint64_t version;

	assert_int_equal(replacement_sign(&version, &new.files, t->m, &t->trustee[TOM - 1]), ST_KEY);
	assert_int_equal(replacement_sign(&version, &new.files, t->m, &t->node[RUTH - 1]), ST_KEY);
	assert_int_equal(replacement_sign(&version, &new.files, t->m, &t->officer), ST_KEY);
	follow(&new);
	assert_int_equal(new.known.trustees, 0);
}

/* Tom can sign any bundle, so he changes each byte of the notice that he passes on. */
static void a_changed_notice_is_ignored(void **state)
{
	(void)replace(&new);
	for (size_t i = 0; i < REPLACEMENT_NOTICE_BYTES; i++) {
		tom.known = new.known;
		tom.known.notice[RUTH][i] ^= RUTH ^ MINA;
		assert_int_equal(replacements_report(&tom.known, &tom.member), ST_OK);
		member_files_free(&tom.files);
		member_files_load(&tom.files, &tom.member);
		assert_true(tom.files.own[PROGRAM_SERVER].len > REPLACEMENT_NOTICE_BYTES);
		receive(&old, &tom);
		assert_int_equal(old.known.trustees, 0);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(the_newest_notice_retires_every_other_computer, setup,
		                                teardown),
		cmocka_unit_test_setup_teardown(only_the_owners_key_makes_a_notice, setup, teardown),
		cmocka_unit_test_setup_teardown(a_changed_notice_is_ignored, setup, teardown),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
