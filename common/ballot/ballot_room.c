/*
 * ballot_room.c: allocates the workspace for a ballot's secrets as one block of guarded memory,
 * divided into buffers that are large enough for the largest ballot style in use.
 */
#include "common/ballot/ballot_room.h"

#include "common/ballot/ballot.h"
#include "crypto/mem.h"

#include <assert.h>

/* Rounds a size up to the alignment of struct scalar. */
static size_t align(size_t bytes)
{
	return (bytes + _Alignof(struct scalar) - 1) / _Alignof(struct scalar) *
	       _Alignof(struct scalar);
}

static void measure(struct ballot_room *r, const struct ballot_setup *s, uint16_t style)
{
	const struct manifest *m = s->manifest;

	for (uint16_t i = 0; i < m->styles_len; i++) {
		size_t len = m->styles[i].ciphertexts_len, secrets = 0;

		if (style != BALLOT_ROOM_ALL && i != style)
			continue;
		if (s->belenios == NULL)
			secrets = ballotproof_secrets_len(m->suite, m->styles[i].layout);
		if (len > r->ciphertexts_max)
			r->ciphertexts_max = len;
		if (secrets > r->secrets_len)
			r->secrets_len = secrets;
	}
}

enum status ballot_room_new(struct ballot_room **out, const struct ballot_setup *s, uint16_t style)
{
	struct ballot_room r = { 0 };
	size_t head = align(sizeof(r)), slip = align(sizeof(struct scalar));
	size_t signature = align(sizeof(struct schnorr_ahead));
	size_t openings, selections, values;
	uint8_t *at;

	measure(&r, s, style);
	r.openings_bytes = r.ciphertexts_max * group_scalar_len(s->manifest->suite);
	openings = align(r.openings_bytes);
	selections = align(r.ciphertexts_max * sizeof(*r.selections));
	values = align(r.ciphertexts_max * sizeof(*r.values));
	at = mem_secret_alloc(head + openings + selections + slip + signature + values +
	                      r.secrets_len * sizeof(*r.secrets));
	*out = (struct ballot_room *)(void *)at;
	if (at == NULL)
		return ST_NO_MEMORY;
	r.openings = at + head;
	r.selections = (uint32_t *)(void *)(r.openings + openings);
	r.slip = (struct scalar *)(void *)((uint8_t *)r.selections + selections);
	r.signature = (struct schnorr_ahead *)(void *)((uint8_t *)r.slip + slip);
	r.values = (uint64_t *)(void *)((uint8_t *)r.signature + signature);
	r.secrets = (struct scalar *)(void *)((uint8_t *)r.values + values);
	**out = r;
	return ST_OK;
}

void ballot_room_free(struct ballot_room *r)
{
	mem_secret_free(r);
}

void ballot_room_begin(struct ballot_room *r, const struct ballot_setup *s,
                       const struct ballot_intent *intent, const void *name, size_t name_len)
{
	struct ballotproof_setup setup;

	assert(!r->is_lent);
	if (s->belenios != NULL)
		return;
	setup = ballot_setup_style(s, intent->style);
	assert(ballotproof_secrets_len(setup.g, setup.layout) <= r->secrets_len);
	ballotproof_prepare(r->secrets, &setup, name, name_len, intent->device_secret,
	                    intent->device_secret_len);
	schnorr_begin(setup.g, r->signature, &intent->credential->secret, name, name_len);
	r->style = intent->style;
	r->is_begun = true;
}

bool ballot_room_work(struct ballot_room *r, const struct ballot_setup *s)
{
	struct ballotproof_setup setup;
	enum status st;

	if (!r->is_begun)
		return false;
	setup = ballot_setup_style(s, r->style);
	st = ballotproof_prepare_step(r->secrets, &setup);
	if (st != ST_OK && st != ST_AGAIN)
		r->is_begun = false;   /* on error, the ballot is later proved without precomputation */
	return st == ST_AGAIN;
}

void ballot_room_wipe(struct ballot_room *r)
{
	r->is_begun = false;
	mem_wipe(r->signature, sizeof(*r->signature));
	mem_wipe(r->secrets, r->secrets_len * sizeof(*r->secrets));
}
