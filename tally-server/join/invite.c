/*
 * invite.c: stores the organiser's invitations, and matches claims with them (invite.h).
 */
#include "tally-server/join/invite.h"

#include "common/base/clock.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <string.h>

enum { LIST_BYTES = SLOTS * (INVITATION_SECRET_BYTES + 8) };

void invite_load(struct invitations *out, const struct member *m)
{
	uint8_t bytes[LIST_BYTES];
	struct reader r;

	(void)member_read(bytes, sizeof(bytes), member_path(m, MEMBER_INVITATIONS).text);
	reader_init(&r, bytes, sizeof(bytes));
	for (size_t i = 0; i < SLOTS; i++)
		if (reader_bytes(&r, out->slot[i].secret, INVITATION_SECRET_BYTES) != ST_OK ||
		    reader_u64(&r, &out->slot[i].expires_s) != ST_OK)
			out->slot[i].expires_s = 0;
}

enum status invite_renew(const struct member *m, unsigned int slot, uint64_t minutes,
                         struct fault *fault)
{
	const struct member_path path = member_path(m, MEMBER_INVITATIONS);
	uint8_t bytes[LIST_BYTES];
	struct invitations all;
	struct writer w;
	enum status st;

	invite_load(&all, m);
	rng_bytes(all.slot[slot].secret, INVITATION_SECRET_BYTES);
	all.slot[slot].expires_s = clock_unix_s() + minutes * 60;
	writer_init(&w, bytes, sizeof(bytes));
	for (size_t i = 0; i < SLOTS; i++) {
		writer_bytes(&w, all.slot[i].secret, INVITATION_SECRET_BYTES);
		writer_u64(&w, all.slot[i].expires_s);
	}
	st = member_update(path.text, bytes, sizeof(bytes));
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be written", path.text);
}

void invite_format(char out[static INVITATION_TEXT], const struct invitations *all,
                   const struct member *m, unsigned int slot)
{
	struct invitation i = { .address = m->address };

	invitation_pin(i.pin, m->own.transport);
	memcpy(i.secret, all->slot[slot].secret, sizeof(i.secret));
	invitation_format(out, &i);
}

/* Returns false if the slot has no invitation. */
static bool claim_of(struct claim *out, const struct member *organiser, const struct member *m)
{
	struct invitations all;

	invite_load(&all, organiser);
	invitation_digest(out->digest, all.slot[m->slot].secret);
	out->keys = m->own;
	return all.slot[m->slot].expires_s != 0;
}

enum status invite_claim(const struct member *organiser, const struct member *m,
                         struct fault *fault)
{
	struct claim claim;

	return member_written(organiser,
	                      !claim_of(&claim, organiser, m) ?
	                          ST_NOT_FOUND :
	                          member_update(member_path(organiser, MEMBER_CLAIM, m->slot).text,
	                                        &claim, sizeof(claim)),
	                      fault);
}

bool invite_is_replaced(const struct member *organiser, const struct member *m)
{
	struct claim own, stored;

	return claim_of(&own, organiser, m) &&
	       member_read(&stored, sizeof(stored),
	                   member_path(organiser, MEMBER_CLAIM, m->slot).text) &&
	       !mem_is_equal(&own, &stored, sizeof(own));
}

void invite_plan(struct open_invitation out[static SLOTS], struct roster *joined,
                 const struct member *m)
{
	struct invitations all;
	struct claim claim;

	invite_load(&all, m);
	for (unsigned int i = 1; i < SLOTS; i++) {
		if (all.slot[i].expires_s == 0)
			continue;
		memset(&joined->slot[i], 0, sizeof(joined->slot[i]));
		invitation_digest(out[i].digest, all.slot[i].secret);
		out[i].expires_s = all.slot[i].expires_s;
		if (member_read(&claim, sizeof(claim), member_path(m, MEMBER_CLAIM, i).text) &&
		    mem_is_equal(claim.digest, out[i].digest, sizeof(claim.digest)))
			joined->slot[i] = claim.keys;
	}
}
