/*
 * fuzz_mix.c: fuzzes the verifier of mix steps ("layers", protocol-mix.md).
 *
 * The first byte selects one of three steps, and whether the rest replaces the step or edits a
 * valid one. An edit is a u16 offset and a byte to XOR. Every status must be one that mix.h
 * documents, and every altered step must be refused.
 */
#include "crypto/mem.h"
#include "tests/unit/lib/mixforge.h"
#include "tests/unit/lib/must.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);
const uint32_t fuzz_runs = 4000;

enum { CHANGE_BYTES = 3 };

static struct mixforge f[MIXFORGE_LAYERS];   /* valid steps, each with its statement `s` */
static void *work;

static void set_up(void)
{
	static const uint32_t numbers[] = { 6, 0, 2 };

	must(crypto_init() == ST_OK);
	for (uint8_t k = 0; k < MIXFORGE_LAYERS; k++) {
		mixforge_init(&f[k]);
		mixforge_inputs(&f[k], k, numbers, sizeof(numbers) / sizeof(numbers[0]));
		mixforge_make(&f[k], MIXFORGE_HONEST);
	}
	must((work = aligned_alloc(64, (mix_room_bytes(f[0].s.g) + 63) / 64 * 64)) != NULL);
	for (uint8_t k = 0; k < MIXFORGE_LAYERS; k++)
		must(mix_verify_var(&f[k].s, f[k].layer, mix_len(&f[k].s), work) == ST_OK);
}

static bool is_documented(enum status st)
{
	return st == ST_OK || st == ST_FORMAT || st == ST_ELEMENT || st == ST_SCALAR ||
	       st == ST_RANGE || st == ST_PROOF;
}

static void change(uint8_t *layer, size_t layer_len, const uint8_t *data, size_t len)
{
	for (size_t i = 0; i + CHANGE_BYTES <= len; i += CHANGE_BYTES)
		layer[(size_t)(data[i] << 8 | data[i + 1]) % layer_len] ^= data[i + 2];
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	static uint8_t layer[sizeof(f[0].layer)];
	const struct mixforge *of;
	size_t layer_len;

	if (work == NULL)
		set_up();
	if (len == 0)
		return 0;
	of = &f[data[0] % MIXFORGE_LAYERS];
	layer_len = mix_len(&of->s);
	if (data[0] >= 128) {
		must(is_documented(mix_verify_var(&of->s, data + 1, len - 1, work)));
		return 0;
	}
	memcpy(layer, of->layer, layer_len);
	change(layer, layer_len, data + 1, len - 1);
	must((mix_verify_var(&of->s, layer, layer_len, work) == ST_OK) ==
	     (memcmp(layer, of->layer, layer_len) == 0));
	return 0;
}
