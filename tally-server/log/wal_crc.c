/*
 * wal_crc.c: CRC-32C, the Castagnoli polynomial (RFC 3720, B.4): by the processor's own instruction
 * where there is one, else four bits at a time.
 *
 * It finds accidents quickly; the chain of hashes in wal_record.c is what cannot be forged.
 */
#include "tally-server/log/wal.h"

#include <string.h>

#if defined(__x86_64__)
#include <immintrin.h>
#endif

/* The remainders of four bits by the reflected polynomial 0x82f63b78; a test divides anew. */
static const uint32_t TABLE[16] = {
	0x00000000, 0x105ec76f, 0x20bd8ede, 0x30e349b1, 0x417b1dbc, 0x5125dad3, 0x61c69362, 0x7198540d,
	0x82f63b78, 0x92a8fc17, 0xa24bb5a6, 0xb21572c9, 0xc38d26c4, 0xd3d3e1ab, 0xe330a81a, 0xf36e6f75,
};

static uint32_t by_table(uint32_t crc, const uint8_t *p, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		crc ^= p[i];
		crc = (crc >> 4) ^ TABLE[crc & 0xf];
		crc = (crc >> 4) ^ TABLE[crc & 0xf];
	}
	return crc;
}

#if defined(__x86_64__)

static __attribute__((target("sse4.2"))) uint32_t by_processor(uint32_t crc, const uint8_t *p,
                                                               size_t len)
{
	uint64_t wide = crc, word;

	for (; len >= sizeof(word); len -= sizeof(word), p += sizeof(word)) {
		memcpy(&word, p, sizeof(word));
		wide = _mm_crc32_u64(wide, word);
	}
	return by_table((uint32_t)wide, p, len);
}

uint32_t wal_crc32c(uint32_t crc, const void *p, size_t len)
{
	return ~(__builtin_cpu_supports("sse4.2") ? by_processor(~crc, p, len)
	                                          : by_table(~crc, p, len));
}

#else

uint32_t wal_crc32c(uint32_t crc, const void *p, size_t len)
{
	return ~by_table(~crc, p, len);
}

#endif
