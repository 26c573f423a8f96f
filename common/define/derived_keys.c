/*
 * derived_keys.c: hashes an election's id to group elements, as in protocol-ballotproof.md 3.1.
 */
#include "common/define/derived_keys.h"

#include "crypto/transcript.h"

#include <string.h>

static void begin(struct hash *h, const struct manifest *m)
{
	expand_start(h);
	hash_field(h, m->election_id, sizeof(m->election_id));
}

static enum status finish(struct element *out, struct hash *h, const struct manifest *m,
                          const char *tag)
{
	uint8_t uniform[HASH512_BYTES];

	expand_finish(h, uniform, sizeof(uniform), tag, strlen(tag));
	return group_derive(m->suite, out, uniform);
}

enum status derived_lot_base(struct element *out, const struct manifest *m)
{
	struct hash h;

	begin(&h, m);
	return finish(out, &h, m, "kalpis/v1/lot-base");
}

enum status derived_vacant_key(struct element *out, const struct manifest *m, uint32_t index)
{
	struct hash h;

	begin(&h, m);
	hash_field_u32(&h, index);
	return finish(out, &h, m, "kalpis/v1/vacant");
}
