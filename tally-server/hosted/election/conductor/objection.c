/*
 * objection.c: stores each trustee's latest objection, a message that they disagree with what they
 * are asked to do or have lost their key.
 */
#include "tally-server/hosted/election/conductor/objection.h"

#include "common/text/clean.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/base/format.h"

#include <string.h>

enum { UPLOAD_BYTES = LIMIT_TEXT_BYTES + 64 };

static const char PREFIX[] = "kalpis-objection ";
static const char *const KIND_NAMES[OBJECTION_KINDS] = {
	[OBJECTION_BALLOT] = "ballot", [OBJECTION_PROPOSAL] = "proposal", [OBJECTION_COUNT] = "count",
	[OBJECTION_LOST_KEY] = "lost-key",
};

bool objection_has_prefix(const uint8_t *bytes, size_t len)
{
	return len >= strlen(PREFIX) && memcmp(bytes, PREFIX, strlen(PREFIX)) == 0;
}

enum status objection_take(const struct election_dir *dir, unsigned int trustee,
                           const uint8_t *bytes, size_t len, struct fault *fault)
{
	objection_drop(dir, trustee);
	return dir_write(&dir->work, fault, FORMAT(OBJECTION_FILE, trustee + 1), bytes,
	                 len < UPLOAD_BYTES ? len : UPLOAD_BYTES - 1, FILE_PRIVATE);
}

bool objection_find(struct objection *out, const struct election_dir *dir, unsigned int trustee)
{
	char upload[UPLOAD_BYTES + 1], *reason = upload + strlen(PREFIX);
	const char *kind;

	if (!dir_get(&dir->work, upload, sizeof(upload), FORMAT(OBJECTION_FILE, trustee + 1)) ||
	    !objection_has_prefix((const uint8_t *)upload, strlen(upload)))
		return false;
	kind = strsep(&reason, "\n");
	*out = (struct objection){ .kind = OBJECTION_BALLOT };
	if (reason != NULL)
		memcpy(out->reason, reason, text_fit(reason, strlen(reason), LIMIT_TEXT_BYTES));
	(void)clean_line(out->reason);   /* the upload cannot be refused any more */
	while (out->kind < OBJECTION_KINDS && strcmp(kind, KIND_NAMES[out->kind]) != 0)
		out->kind++;
	return out->kind < OBJECTION_KINDS;
}

void objection_drop(const struct election_dir *dir, unsigned int trustee)
{
	(void)dir_remove(&dir->work, FORMAT(OBJECTION_REQUEST, trustee + 1));
	(void)dir_remove(&dir->work, FORMAT(OBJECTION_FILE, trustee + 1));
}

enum status objection_follow(const struct election_dir *dir, unsigned int trustee,
                             const char *request, struct fault *fault)
{
	char answered[DIR_TEXT];
	struct objection objection;

	if (!objection_find(&objection, dir, trustee) || objection.kind == OBJECTION_LOST_KEY)
		return ST_OK;
	if (!dir_get(&dir->work, answered, sizeof(answered), FORMAT(OBJECTION_REQUEST, trustee + 1)))
		return dir_put(&dir->work, fault, FORMAT(OBJECTION_REQUEST, trustee + 1), "%s", request);
	if (strcmp(answered, request) != 0)
		objection_drop(dir, trustee);
	return ST_OK;
}

void objection_put_json(json_t *to, const struct election_dir *dir, unsigned int trustee)
{
	struct objection objection;

	if (objection_find(&objection, dir, trustee))
		json_put_text(to, "objection", KIND_NAMES[objection.kind]);
}
