/*
 * test_slip_code.c: the QR codes on a voter's slip round-trip, and verify only for their kiosk,
 * election and ballot. The upper half commits to the ballot; the lower half has its status
 * ("fate").
 */
#include "common/ballot/ballot.h"
#include "common/ballot/slip_code.h"
#include "common/text/base32.h"
#include "common/text/hex.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

static struct parties parties;
static struct manifest *m;
static struct sign_secret kiosk;
static uint8_t key[32];

/* A slip as a kiosk makes it. */
static struct slip_code make(bool is_fate, enum slip_fate fate)
{
	struct slip_code c = { .is_fate = is_fate, .fate = fate, .top = { .kiosk = 3,
	                                                                  .sequence = 17 } };

	rng_bytes(c.top.tracker, sizeof(c.top.tracker));
	memcpy(c.election_id, m->election_id, sizeof(c.election_id));
	if (is_fate) {
		slip_sign_fate(c.signature, m, c.top.tracker, fate, &kiosk);
		return c;
	}
	rng_bytes(c.before, sizeof(c.before));
	rng_bytes(c.blinding, sizeof(c.blinding));
	slip_sign_top(c.signature, m, &c.top, &kiosk);
	return c;
}

static void assert_reads(const char *text, const struct slip_code *wanted)
{
	struct slip_code got;

	assert_int_equal(slip_code_read(&got, text, strlen(text)), ST_OK);
	assert_int_equal(got.is_fate, wanted->is_fate);
	assert_int_equal(got.fate, wanted->fate);
	assert_memory_equal(got.top.tracker, wanted->top.tracker, 32);
	assert_int_equal(got.top.kiosk, wanted->top.kiosk);
	assert_int_equal(got.top.sequence, wanted->top.sequence);
	assert_memory_equal(got.before, wanted->before, 32);
	assert_memory_equal(got.blinding, wanted->blinding, 32);
	assert_int_equal(slip_code_check(&got, m, key), ST_OK);
}

static void each_half_is_read_as_it_was_written(void **state)
{
	static const enum slip_fate fates[] = { SLIP_CAST, SLIP_TESTED, SLIP_VOID };
	char text[SLIP_CODE_TEXT], number[BALLOT_TRACKER_TEXT];
	struct slip_code c = make(false, 0);

	ballot_tracker_format(number, c.top.tracker);
	slip_code_write(text, &c, "");
	assert_memory_equal(text, "BALLOT.", 7);
	assert_memory_equal(text + 7, number, strlen(number));
	assert_reads(text, &c);
	/* Only characters of the alphanumeric QR mode. */
	assert_int_equal(strspn(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-"), strlen(text));
	for (size_t i = 0; i < 3; i++) {
		c = make(true, fates[i]);
		slip_code_write(text, &c, "https://vote.example.org/council/#top");
		assert_memory_equal(text, "https://vote.example.org/council/#top#", 38);
		assert_reads(text, &c);
	}
}

static void a_slip_of_another_election_or_kiosk_is_refused(void **state)
{
	struct slip_code c = make(false, 0), other = c;
	uint8_t stranger[32];
	struct sign_secret secret;
	const uint8_t seed[32] = { 7 };

	other.election_id[0] ^= 1;
	assert_int_equal(slip_code_check(&other, m, key), ST_ELECTION);
	sign_from_seed(&secret, stranger, seed);
	assert_int_equal(slip_code_check(&c, m, stranger), ST_SIGNATURE);
	other = c;
	other.top.sequence++;
	assert_int_equal(slip_code_check(&other, m, key), ST_SIGNATURE);
	other = make(true, SLIP_TESTED);
	other.fate = SLIP_CAST;
	assert_int_equal(slip_code_check(&other, m, key), ST_SIGNATURE);
	assert_int_equal(slip_code_check(&c, m, key), ST_OK);
}

static void every_shorter_or_longer_text_is_refused(void **state)
{
	const struct slip_code c = make(false, 0);
	struct slip_code got;
	char text[SLIP_CODE_TEXT + 1];
	size_t len;

	slip_code_write(text, &c, "");
	len = strlen(text);
	for (size_t i = 0; i < len; i++)
		assert_int_equal(slip_code_read(&got, text, i), ST_FORMAT);
	text[len] = '0';
	assert_int_equal(slip_code_read(&got, text, len + 1), ST_FORMAT);
	text[len] = '\n';   /* as programs print it */
	assert_int_equal(slip_code_read(&got, text, len + 1), ST_OK);
	text[0] = 'C';
	assert_int_equal(slip_code_read(&got, text, len), ST_FORMAT);
}

/* The lines that matter, as slip_text.c writes them. */
static int write_file(char *out, size_t cap, const struct slip_code *top,
                      const struct slip_code *fate)
{
	char tracker[64], election[65], before[65], blinding[65], sig[2][129];

	base32_encode(tracker, 0, top->top.tracker, 32);
	hex_encode(election, top->election_id, 32);
	hex_encode(before, top->before, 32);
	hex_encode(blinding, top->blinding, 32);
	hex_encode(sig[0], top->signature, 64);
	hex_encode(sig[1], fate->signature, 64);
	return snprintf(out, cap, "A title\n\ntracker=%s\nkiosk=3\nsequence=17\nelection=%s\n"
	                "device-before=%s\ndevice-blinding=%s\nsignature=%s\nfate=CAST\n"
	                "fate-signature=%s\n", tracker, election, before, blinding, sig[0], sig[1]);
}

static void a_slips_file_says_the_same_as_its_last_half(void **state)
{
	struct slip_code top = make(false, 0), fate = top, got;
	char text[1024], *cut;
	int len;

	fate.is_fate = true;
	fate.fate = SLIP_CAST;
	memset(fate.before, 0, 32);
	memset(fate.blinding, 0, 32);
	slip_sign_fate(fate.signature, m, fate.top.tracker, SLIP_CAST, &kiosk);
	len = write_file(text, sizeof(text), &top, &fate);
	assert_true(len > 0 && (size_t)len < sizeof(text));
	assert_reads(text, &fate);
	cut = strstr(text, "fate=");
	*cut = '\0';
	assert_reads(text, &top);
	strstr(text, "kiosk=")[6] = 'x';
	assert_int_equal(slip_code_read(&got, text, strlen(text)), ST_FORMAT);
}

static int setup(void **state)
{
	if (crypto_init() != ST_OK)
		return -1;
	parties_make(&parties, 4, 7);
	m = parties_manifest(&parties, PARTIES_DEFINITION);
	sign_keygen(&kiosk, key);
	return 0;
}

static int teardown(void **state)
{
	manifest_free(m);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_half_is_read_as_it_was_written),
		cmocka_unit_test(a_slip_of_another_election_or_kiosk_is_refused),
		cmocka_unit_test(every_shorter_or_longer_text_is_refused),
		cmocka_unit_test(a_slips_file_says_the_same_as_its_last_half),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
