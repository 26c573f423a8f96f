/*
 * test_crc.c: the write-ahead log's CRC-32C, with or without hardware support.
 */
#include "tally-server/log/wal_impl.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static struct prng random_bytes;

static void crc32c_matches_polynomial_division(void **state)
{
	uint8_t bytes[64];

	assert_int_equal(wal_crc32c(0, "123456789", 9), 0xe3069283);   /* the standard check value */
	memset(bytes, 0, 32);
	assert_int_equal(wal_crc32c(0, bytes, 32), 0x8a9136aa);
	memset(bytes, 0xff, 32);
	assert_int_equal(wal_crc32c(0, bytes, 32), 0x62a8ab43);
	for (int round = 0; round < 500; round++) {
		size_t len = prng_below(&random_bytes, sizeof(bytes)), cut;
		uint32_t crc = 0xffffffff;

		prng_bytes(&random_bytes, bytes, sizeof(bytes));
		for (size_t i = 0; i < len; i++) {
			crc ^= bytes[i];
			for (int bit = 0; bit < 8; bit++)
				crc = (crc & 1) != 0 ? (crc >> 1) ^ 0x82f63b78 : crc >> 1;   /* the polynomial */
		}
		cut = len == 0 ? 0 : prng_below(&random_bytes, len);
		assert_int_equal(wal_crc32c(0, bytes, len), ~crc);
		assert_int_equal(wal_crc32c(wal_crc32c(0, bytes, cut), bytes + cut, len - cut),
		                 ~crc);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(crc32c_matches_polynomial_division),
	};

	prng_seed(&random_bytes, "test_crc");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
