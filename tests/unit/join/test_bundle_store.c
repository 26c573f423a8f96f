/*
 * test_bundle_store.c: a power cut that tears a received bundle cannot make this computer forget
 * its author's address, lost node or key report, or the organiser's roster.
 */
#include "common/transport/network/bundle_store.h"
#include "tally-server/join/setup.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct member m;
static struct roster known;
static struct sign_secret secret;
static struct bundle b;
static unsigned int syncs;

/* Overrides libc's. */
int fsync(int fd)
{
	(void)fd;
	syncs++;
	return 0;
}

static void begin(unsigned int slot)
{
	assert_int_equal(member_create(&m, scratch_folder(), &(struct fault){ 0 }), ST_OK);
	m.slot = 2;
	sign_from_seed(&secret, known.slot[slot].signing, (const uint8_t[SIGN_SEED_BYTES]){ 1 });
	known.slot[slot].transport[0] = 1;
	b = (struct bundle){ .slot = slot,
		                 .address = { .host = "10.0.0.1", .base = 4000 },
		                 .roster = known };
}

/* Stores the next version, and returns how many syncs that took. */
static unsigned int receive(void)
{
	struct bundle read;
	uint8_t *bytes;
	size_t len;

	b.version++;
	assert_int_equal(bundle_write(&bytes, &len, &b, m.workflow_id, &secret), ST_OK);
	assert_int_equal(bundle_read(&read, bytes, len, m.workflow_id, &known), ST_OK);
	syncs = 0;
	assert_int_equal(bundle_store_save(&m, &known, &read, bytes, len), ST_OK);
	free(bytes);
	return syncs;
}

static uint64_t loaded_version(bool repairs)
{
	struct file_bytes encoded;
	struct bundle loaded;

	bundle_store_load(&loaded, &encoded, &m, &known, b.slot, repairs);
	free(encoded.bytes);
	return loaded.version;
}

/* The change is synced, the next version is not, and tearing that one brings back the first. */
static void assert_kept(void)
{
	const struct member_path path = member_path(&m, MEMBER_BUNDLE, b.slot);
	size_t len;
	uint8_t *bytes;

	assert_int_equal(receive(), 2);
	b.ballot[0]++;
	assert_int_equal(receive(), 0);
	assert_int_equal(loaded_version(false), b.version);
	assert_int_equal(truncate(path.text, 40), 0);
	assert_int_equal(loaded_version(false), b.version - 1);
	assert_int_equal(loaded_version(true), b.version - 1);
	assert_int_equal(file_read(path.text, &bytes, &len, BUNDLE_BYTES), ST_OK);
	assert_true(len > 40);
	free(bytes);
}

static void an_address_and_a_lost_node_are_kept(void **state)
{
	begin(1);
	assert_int_equal(loaded_version(true), 0);
	assert_kept();
	b.address.host[7] = '2';
	assert_kept();
	b.reach[3].result = REACH_NO;
	assert_int_equal(receive(), 0);
	b.reach[1].result = REACH_NO;
	assert_kept();
}

static void each_change_of_a_key_report_is_kept(void **state)
{
	uint8_t report[17] = "kalpis-key-news\n", file[128], list[132];
	struct workflow_file is = { .kind = WORKFLOW_FILE_CARD,
		                        .role = PERSON_TRUSTEE,
		                        .number = 1,
		                        .bytes = report,
		                        .len = sizeof(report) };
	struct writer w;
	size_t len;

	begin(1);
	assert_kept();
	for (report[16] = 0; report[16] <= 8; report[16] += 8) {
		assert_int_equal(workflow_file_encode(&is, file, sizeof(file), &len), ST_OK);
		writer_init(&w, list, sizeof(list));
		writer_vec32(&w, file, len);
		b.files = list;
		b.files_len = w.pos;
		assert_kept();
	}
	b.files = NULL;
}

static void a_roster_is_kept(void **state)
{
	begin(SLOT_ORGANISER);
	assert_kept();
	b.roster.slot[SLOT_HOSTS] = known.slot[SLOT_ORGANISER];
	assert_kept();
}

static int end(void **state)
{
	scratch_remove();
	memset(&known, 0, sizeof(known));
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(an_address_and_a_lost_node_are_kept, end),
		cmocka_unit_test_teardown(each_change_of_a_key_report_is_kept, end),
		cmocka_unit_test_teardown(a_roster_is_kept, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
