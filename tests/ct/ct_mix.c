/*
 * ct_mix.c: checks under valgrind that no branch or address in a mix step depends on the key share
 * or on random values, as ct_ceremony.c does.
 *
 * The only secret that a wrapper declassifies is the permutation (crypto/mix/mix_draw.c). Two more
 * wrappers declassify public outputs where they are hashed.
 *
 * Exits with 0 on success, 1 on failure, and 2 if not run under valgrind.
 */
#include "crypto/mem.h"
#include "tests/unit/lib/mixforge.h"
#include "tests/unit/lib/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <valgrind/memcheck.h>

enum { KEY_FITS = 1 };   /* one allowed branch: is the share this trustee's? */

static struct mixforge f;

void __real_mix_order(const struct group *g, uint16_t *order, const struct mix_draw *from,
                      size_t len);
void __wrap_mix_order(const struct group *g, uint16_t *order, const struct mix_draw *from,
                      size_t len);
void __real_mix_digest(uint8_t *d, const struct mix_statement *s, const struct mix_place *p,
                       const uint8_t *layer);
void __wrap_mix_digest(uint8_t *d, const struct mix_statement *s, const struct mix_place *p,
                       const uint8_t *layer);
void __real_mix_challenge(const struct mix_statement *s, struct scalar *x, const uint8_t *d,
                          const uint8_t *layer);
void __wrap_mix_challenge(const struct mix_statement *s, struct scalar *x, const uint8_t *d,
                          const uint8_t *layer);

void __wrap_mix_order(const struct group *g, uint16_t *order, const struct mix_draw *from,
                      size_t len)
{
	struct mix_draw known = *from;

	VALGRIND_MAKE_MEM_DEFINED(&known, sizeof(known));
	__real_mix_order(g, order, &known, len);
}

static void publish(const struct mix_statement *s, const uint8_t *layer, enum mix_part first,
                    enum mix_part last)
{
	for (size_t i = 0; i < s->len; i++)
		VALGRIND_MAKE_MEM_DEFINED(mix_at(s, layer, i, first),
		                          mix_offset(s, i, last) + MIX_PART_BYTES -
		                          mix_offset(s, i, first));
}

void __wrap_mix_digest(uint8_t *d, const struct mix_statement *s, const struct mix_place *p,
                       const uint8_t *layer)
{
	publish(s, layer, MIX_ALPHA, MIX_C);
	__real_mix_digest(d, s, p, layer);
}

void __wrap_mix_challenge(const struct mix_statement *s, struct scalar *x, const uint8_t *d,
                          const uint8_t *layer)
{
	publish(s, layer, MIX_CHAIN, MIX_T);
	VALGRIND_MAKE_MEM_DEFINED(mix_head(s, layer), (size_t)MIX_ELEMENTS * MIX_PART_BYTES);
	__real_mix_challenge(s, x, d, layer);
}

int main(void)
{
	static const uint32_t numbers[] = { 6, 2, 9, 4 };
	unsigned long seen;
	void *secrets, *room;
	int bad = 0;

	if (!RUNNING_ON_VALGRIND) {
		(void)fputs("ct_mix: runs under valgrind only: make ct\n", stderr);
		return 2;
	}
	must_ok(crypto_init());
	mixforge_init(&f);
	secrets = calloc(1, mix_secret_bytes());
	room = aligned_alloc(64, mix_room_bytes(f.s.g) / 64 * 64 + 64);
	must(secrets != NULL && room != NULL);
	for (uint8_t layer = 0; layer < MIXFORGE_LAYERS; layer++) {
		struct scalar x;
		enum status st;

		mixforge_inputs(&f, layer, numbers, 4);
		f.s.width = layer == 1 ? 2 : 1;   /* one mix step has long rankings */
		f.s.len /= f.s.width;
		x = f.x[mix_trustee(f.s.members, layer) - 1];
		VALGRIND_MAKE_MEM_UNDEFINED(&x, sizeof(x));
		seen = VALGRIND_COUNT_ERRORS;
		st = mix_prove(f.layer, &f.s, &x, secrets, room);
		seen = VALGRIND_COUNT_ERRORS - seen;
		VALGRIND_MAKE_MEM_DEFINED(&st, sizeof(st));
		if (st == ST_OK && seen == KEY_FITS)
			continue;
		printf("layer %u: %s, %lu jumps or addresses depend on secrets, 1 may: the share is its "
		       "own\n", (unsigned int)layer, status_name(st), seen);
		bad = 1;
	}
	printf("constant time: a trustee mixes, %s\n", bad ? "NOT as expected" : "all as expected");
	free(secrets);
	free(room);
	return bad;
}
