/*
 * bundle_store.c: decides which received bundles are synced, and replaces torn ones
 * (bundle_store.h).
 */
#include "common/transport/network/bundle_store.h"

#include "common/base/derived.h"
#include "common/base/part.h"
#include "common/transport/network/replacement.h"

#include <stdlib.h>
#include <string.h>

#define KEPT "in/kept-%u"

static bool load(struct bundle *out, struct file_bytes *encoded, const char *path,
                 const struct member *m, const struct roster *known, unsigned int slot)
{
	member_files_read(encoded, path, bundle_limit(slot));
	if (bundle_read(out, encoded->bytes, encoded->len, m->workflow_id, known) == ST_OK &&
	    out->slot == slot)
		return true;
	memset(out, 0, sizeof(*out));
	return false;
}

void bundle_store_load(struct bundle *out, struct file_bytes *encoded, const struct member *m,
                       const struct roster *known, unsigned int slot, bool repairs)
{
	const struct member_path path = slot == m->slot ? member_path(m, MEMBER_OWN_BUNDLE) :
	                                                  member_path(m, MEMBER_BUNDLE, slot);
	const struct member_path kept = member_path(m, KEPT, slot);

	if (load(out, encoded, path.text, m, known, slot) || slot == m->slot)
		return;
	free(encoded->bytes);
	/* If the link fails, the others' checks refuse what this computer serves. */
	if (load(out, encoded, kept.text, m, known, slot) && repairs)
		(void)!member_link(kept.text, path.text);
}

static bool has_lost_node(const struct bundle *b)
{
	return slot_is_trustee(b->slot) && b->reach[b->slot].result == REACH_NO;
}

static bool says_the_same(const struct bundle *a, const struct bundle *b)
{
	const struct workflow_file one = replacement_last_report(a->files, a->files_len);
	const struct workflow_file other = replacement_last_report(b->files, b->files_len);

	return roster_is_same_address(&a->address, &b->address) &&
	       (b->slot != SLOT_ORGANISER || memcmp(&a->roster, &b->roster, sizeof(a->roster)) == 0) &&
	       has_lost_node(a) == has_lost_node(b) && one.len == other.len &&
	       (one.len == 0 || memcmp(one.bytes, other.bytes, one.len) == 0);
}

/* One sync of the folder serves both names. */
static enum status keep(const char *path, const char *kept, const uint8_t *bytes, size_t len)
{
	struct part part;
	enum status st = part_open(&part, path);

	if (st != ST_OK)
		return st;
	if ((st = fwrite(bytes, 1, len, part.file) == len ? part_sync(&part) : ST_IO) == ST_OK &&
	    (st = member_link(part.temp, kept)) == ST_OK)
		st = part_name(&part, true);
	part_drop(&part);
	return st;
}

enum status bundle_store_save(const struct member *m, const struct roster *known,
                              const struct bundle *b, const uint8_t *bytes, size_t len)
{
	const struct member_path path = member_path(m, MEMBER_BUNDLE, b->slot);
	const struct member_path kept = member_path(m, KEPT, b->slot);
	struct file_bytes encoded;
	struct bundle before;
	bool is_derived;

	(void)load(&before, &encoded, kept.text, m, known, b->slot); /* all zeros if there is none */
	is_derived = says_the_same(&before, b) && before.version < b->version;
	free(encoded.bytes);
	return is_derived ? derived_write(path.text, bytes, len, FILE_PRIVATE) :
	                    keep(path.text, kept.text, bytes, len);
}
