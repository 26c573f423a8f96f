/*
 * votes.c: names and finds the folders of an evening's votes (votes.h).
 */
#include "common/transport/network/votes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/file.h"
#include "common/text/bounded.h"
#include "common/transport/network/member_files.h"

#define SUFFIX "-vote-"

static const char *suffix_of(const struct member *m)
{
	const char *name = strrchr(m->dir, '/');

	return strstr(name == NULL ? m->dir : name, SUFFIX);
}

unsigned int votes_number(const struct member *m)
{
	const char *suffix = suffix_of(m);
	const unsigned long number = suffix == NULL ? 1 : strtoul(suffix + strlen(SUFFIX), NULL, 10);

	return number >= 1 && number <= MANIFEST_VOTES_MAX ? (unsigned int)number : 1;
}

struct member votes_member(const struct member *m, unsigned int number)
{
	const char *suffix = suffix_of(m);
	const size_t len = suffix == NULL ? strlen(m->dir) : (size_t)(suffix - m->dir);
	struct member other = *m;

	memset(other.dir + len, 0, sizeof(other.dir) - len);
	if (number > 1 &&
	    !bounded_printf(other.dir + len, sizeof(other.dir) - len, SUFFIX "%u", number))
		(void)snprintf(other.dir, sizeof(other.dir), "/dev/null/vote"); /* it cannot exist */
	return other;
}

/* A restore passes through the earlier votes without making their folders members. */
static unsigned int newest_vote(const struct member *m)
{
	unsigned int newest = votes_number(m);

	for (unsigned int n = newest + 1; n <= MANIFEST_VOTES_MAX; n++) {
		const struct member later = votes_member(m, n);

		if (!file_is_folder(later.dir))
			break;
		if (file_is_there(member_path(&later, MEMBER_SETTINGS).text) ||
		    file_is_there(member_path(&later, MEMBER_RETIRED).text))
			newest = n;
	}
	return newest;
}

bool votes_has_later(const struct member *m)
{
	return newest_vote(m) != votes_number(m);
}

bool votes_follow(struct member *m)
{
	const unsigned int newest = newest_vote(m);
	struct member later;

	if (newest == votes_number(m) || member_load(&later, votes_member(m, newest).dir) != ST_OK)
		return false;
	*m = later;
	return true;
}

struct manifest *votes_manifest(const struct member *m, unsigned int number)
{
	const struct member then = votes_member(m, number);
	struct file_bytes pinned = { .bytes = NULL };
	struct refusal why = { "", "", 0 };
	struct manifest *manifest = NULL;
	struct bundle_file file;
	struct reader r;

	member_files_read(&pinned, member_path(&then, MEMBER_PINNED).text, BUNDLE_BYTES);
	reader_init(&r, pinned.bytes, pinned.len);
	while (manifest == NULL && bundle_next_file(&r, &file) == ST_OK)
		if (file.is.kind == WORKFLOW_FILE_MANIFEST &&
		    manifest_load(&manifest, &why, file.is.bytes, file.is.len) != ST_OK)
			manifest = NULL;
	free(pinned.bytes);
	return manifest;
}
