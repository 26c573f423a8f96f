/*
 * invite.c: stores the organiser's invitations, and matches claims with them (invite.h).
 */
#include "tally-server/join/invite.h"

#include "common/base/clock.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <string.h>
#include <unistd.h>

enum { LIST_BYTES = SLOTS * (INVITATION_SECRET_BYTES + 8), PLAN_MS = 20000, POLL_MS = 20 };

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

static enum status store(const struct member *m, unsigned int slot,
                         const uint8_t secret[static INVITATION_SECRET_BYTES], uint64_t minutes,
                         struct fault *fault)
{
	const struct member_path path = member_path(m, MEMBER_INVITATIONS);
	uint8_t bytes[LIST_BYTES];
	struct invitations all;
	struct writer w;
	enum status st;

	invite_load(&all, m);
	memcpy(all.slot[slot].secret, secret, INVITATION_SECRET_BYTES);
	all.slot[slot].expires_s = clock_unix_s() + minutes * 60;
	writer_init(&w, bytes, sizeof(bytes));
	for (size_t i = 0; i < SLOTS; i++) {
		writer_bytes(&w, all.slot[i].secret, INVITATION_SECRET_BYTES);
		writer_u64(&w, all.slot[i].expires_s);
	}
	st = member_update(path.text, bytes, sizeof(bytes));
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be written", path.text);
}

enum status invite_renew(const struct member *m, unsigned int slot, uint64_t minutes,
                         struct fault *fault)
{
	uint8_t secret[INVITATION_SECRET_BYTES];

	rng_bytes(secret, sizeof(secret));
	return store(m, slot, secret, minutes, fault);
}

static bool is_planned(const struct member *m, unsigned int slot, const uint8_t digest[static 32])
{
	struct exchange_plan plan;

	return member_read(&plan, sizeof(plan), member_path(m, MEMBER_PLAN).text) &&
	       mem_is_equal(plan.invitation[slot].digest, digest, 32);
}

/* The secret is marked before it is stored, so that a crash cannot bring it onto the screen. */
enum status invite_replace_by_pairing(const struct member *m, unsigned int slot,
                                      const uint8_t secret[static INVITATION_SECRET_BYTES],
                                      struct fault *fault)
{
	const uint64_t until_ms = clock_mono_ms() + PLAN_MS;
	uint8_t digest[32];
	enum status st;

	invitation_digest(digest, secret);
	if ((st = member_written(m, paired_note(m, slot, digest), fault)) == ST_OK)
		st = store(m, slot, secret, INVITE_PAIRED_MINUTES, fault);
	while (st == ST_OK && !is_planned(m, slot, digest) && clock_mono_ms() < until_ms)
		(void)usleep(POLL_MS * 1000);
	return st;
}

void invite_format(char out[static INVITATION_TEXT], const struct invitations *all,
                   const struct member *m, unsigned int slot)
{
	struct invitation i = { .address = m->address };
	uint8_t digest[32];

	out[0] = '\0';
	invitation_digest(digest, all->slot[slot].secret);
	if (paired_is_secret(m, slot, digest))
		return;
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

bool invite_is_used(const struct member *organiser, unsigned int slot)
{
	struct invitations all;
	struct claim claim;
	uint8_t digest[32];

	invite_load(&all, organiser);
	invitation_digest(digest, all.slot[slot].secret);
	return member_read(&claim, sizeof(claim), member_path(organiser, MEMBER_CLAIM, slot).text) &&
	       mem_is_equal(claim.digest, digest, sizeof(digest));
}

bool invite_is_claimed(const struct member *organiser, const struct member *m)
{
	return invite_is_used(organiser, m->slot) && !invite_is_replaced(organiser, m);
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
