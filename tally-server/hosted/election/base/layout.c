/*
 * layout.c: derives an election's folders from its home folder.
 */
#include "tally-server/hosted/election/base/layout.h"

#include "common/text/hex.h"
#include "crypto/hash.h"

#include <stdlib.h>

static void derive(struct election_dir *out, const struct dir *home, const char *work)
{
	out->work = dir_child(home, work);
	out->public = dir_child(home, LAYOUT_PUBLIC);
	out->inbox = dir_child(home, LAYOUT_INBOX);
	out->gateway = dir_child(home, LAYOUT_GATEWAY);
	out->status = dir_child(home, LAYOUT_STATUS);
	out->result = dir_child(home, LAYOUT_RESULT);
	out->home = dir_child(home, ".");
}

void layout_online(struct election_dir *out, const struct dir *home)
{
	derive(out, home, LAYOUT_WORK);
}

void layout_meeting(struct election_dir *out, const struct dir *home, const char *round)
{
	derive(out, home, round);
}

enum status layout_fingerprint(uint8_t out[static 32], const struct dir *work, struct fault *fault)
{
	uint8_t *bytes;
	size_t len;
	enum status st = dir_read(work, LAYOUT_MANIFEST, &bytes, &len, LIMIT_MANIFEST_BYTES);

	if (st != ST_OK)
		return fault_set(fault, st, "the ballot cannot be read");
	hash256(out, bytes, len);
	free(bytes);
	return ST_OK;
}

enum status layout_fingerprint_hex(char out[static 65], const struct dir *work, struct fault *fault)
{
	uint8_t hash[32];
	enum status st = layout_fingerprint(hash, work, fault);

	if (st == ST_OK)
		hex_encode(out, hash, sizeof(hash));
	return st;
}
