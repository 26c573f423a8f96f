/*
 * hash_blocks.h: accelerated compression functions of SHA-256 and SHA-512, for hash.c.  Not every
 * processor has the instructions.
 *
 * Constant time: no branch or memory address depends on the message.
 */
#ifndef KALPIS_CRYPTO_HASH_BLOCKS_H
#define KALPIS_CRYPTO_HASH_BLOCKS_H

#include <stddef.h>
#include <stdint.h>

/* Processes `blocks` blocks of 64 bytes (FIPS 180-4, 6.2.2). */
typedef void hash_blocks(uint32_t state[static 8], const uint8_t *p, size_t blocks);
/* NULL if the processor or the compiler lacks the instructions. */
hash_blocks *hash_blocks_for_cpu(void);
/* The same for SHA-512, with blocks of 128 bytes (6.4.2). */
typedef void hash512_blocks(uint64_t state[static 8], const uint8_t *p, size_t blocks);
hash512_blocks *hash512_blocks_for_cpu(void);

#endif
