/*
 * curve.h: the group arithmetic of the public page, compiled to WebAssembly: multi-scalar
 * multiplication in ristretto255 (RFC 9496), and the edwards25519 operations that signature
 * verification needs (RFC 8032).
 *
 * The code is variable-time and must not be given secrets. It uses no library and shares no code
 * with crypto/. The caller provides all memory.
 *
 * Elements, points and scalars are 32 bytes; scalars are little-endian and below 2^253.
 */
#ifndef KALPIS_PAGE_CURVE_H
#define KALPIS_PAGE_CURVE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Call this once, first. `constants` holds 1/2, the constants of RFC 9496 4.1 in order, and the
 * base point of RFC 8032, 32 bytes each. Returns false if this browser or CPU computes
 * inexactly. */
bool curve_begin(const uint8_t constants[static 256]);

/* The size in bytes of the scratch buffer `room` for `count` terms. The edwards25519 functions need
 * space for 2 terms. The buffer must be 16-byte aligned. */
size_t curve_room(size_t count);

/* out = the sum of scalars[i] * points[i]. Returns false if a point is not canonically encoded. */
bool curve_sum(uint8_t out[static 32], size_t count, const uint8_t *points, const uint8_t *scalars,
               void *room);

/* Adds up some points of the curve_sum that has just succeeded in `room`, without their scalars. */
void curve_part(uint8_t out[static 32], size_t count, const uint32_t *indices, const void *room);

/* Derives a ristretto255 element from 64 uniform bytes (RFC 9496 4.3.4). */
void curve_derive(uint8_t out[static 32], const uint8_t uniform[static 64]);

/* Whether `key` is a canonical edwards25519 point, not the identity, with order * key =
 * identity. */
bool curve_is_key(const uint8_t key[static 32], const uint8_t order[static 32], void *room);

/* out = s * base - k * key. Returns false if key is not canonical or out has small order. */
bool curve_edwards(uint8_t out[static 32], const uint8_t s[static 32], const uint8_t k[static 32],
                   const uint8_t key[static 32], void *room);

#endif
