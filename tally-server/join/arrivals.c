/*
 * arrivals.c: takes what has arrived, and compares each tail with the member's chain (arrivals.h).
 */
#include "tally-server/join/arrivals.h"

#include "common/base/derived.h"
#include "common/base/file_copy.h"
#include "common/base/part.h"
#include "common/desk/kept_chain.h"
#include "tally-server/join/archive_tail.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define TAKEN "work/service/taken"
#define COPY "work/service/arrived"

enum { NAME_BYTES = 48 };

/* Moves an arrival to `copy`.  One from the exchange process is copied, because it could still
 * change a file after the file has been verified.  It is first renamed over an empty file, which
 * fails for a folder.  If it cannot be copied, it is refused, so that it is fetched again. */
static bool take_file(struct arrivals *a, const char *copy, const struct member *m,
                      unsigned int source)
{
	const struct member_path from = source < SLOT_HOSTS ?
	                                    member_path(m, MEMBER_PEER_ARCHIVE, source) :
	                                    member_path(m, MEMBER_OWN_ARCHIVE, source - SLOT_HOSTS);
	const struct member_path taken = member_path(m, TAKEN);
	struct file_copy_source file;
	bool has_copy = false;

	if (!file_is_there(from.text))
		return false;
	(void)unlink(copy);
	if (source >= SLOT_HOSTS)
		return rename(from.text, copy) == 0;
	if (derived_write(taken.text, "", 0, FILE_PRIVATE) == ST_OK &&
	    rename(from.text, taken.text) == 0 && file_copy_open(&file, taken.text) == ST_OK) {
		has_copy = file_copy_create(copy, &file) == ST_OK;
		a->is_refused[source] = !has_copy;
		(void)close(file.fd);
	}
	(void)unlink(taken.text);
	return has_copy;
}

/* Skips the tail's blocks that the chain has.  ST_OK: the tail is positioned at the end of the
 * chain's blocks, and makes a newer archive.  ST_EXISTS: it has nothing new.  Otherwise it does not
 * fit the chain. */
static enum status align(FILE *tail, int own, const struct kept_chain *k)
{
	const uint64_t offset = archive_tail_offset(fileno(tail));
	struct archive_peek theirs, ours;
	struct stat info;
	uint64_t at = offset;

	if (offset > k->place.end || fstat(fileno(tail), &info) != 0)
		return ST_PARENT;
	for (;; at += ours.len) {
		if (!archive_peek(&theirs, fileno(tail), at - offset + TAIL_HEAD_BYTES))
			return ST_INCOMPLETE;
		if (at >= k->place.end)
			break;
		if (theirs.kind == ARCHIVE_GENESIS_SIGS)
			return ST_EXISTS;
		if (!archive_peek(&ours, own, at) || theirs.kind != ARCHIVE_BLOCK ||
		    theirs.len != ours.len || memcmp(theirs.id, ours.id, sizeof(ours.id)) != 0)
			return ST_FORK;
	}
	if (at > k->place.end)
		return ST_PARENT;
	if (theirs.kind == ARCHIVE_GENESIS_SIGS &&
	    offset + (uint64_t)info.st_size - TAIL_HEAD_BYTES <= k->copy.size)
		return ST_EXISTS;
	return fseeko(tail, (off_t)(at - offset + TAIL_HEAD_BYTES), SEEK_SET) == 0 ? ST_OK : ST_IO;
}

/* Replaces the tail with its part from `from` on, whose offset in the archive is `offset`.  What
 * was skipped has not been verified, so it must not be stored. */
static enum status drop_skipped(const char *path, int fd, uint64_t from, uint64_t offset)
{
	const off_t size = lseek(fd, 0, SEEK_END);
	const struct file_copy_source rest = { .fd = fd, .offset = from, .len = (uint64_t)size - from };
	struct part part;
	enum status st = part_open(&part, path);

	if (st != ST_OK)
		return st;
	archive_tail_begin(part.file, offset);
	if ((st = fflush(part.file) == 0 ? file_copy_write(fileno(part.file), &rest) : ST_IO) ==
	        ST_OK &&
	    (st = part_sync(&part)) == ST_OK)
		st = part_name(&part, true);
	part_drop(&part);
	return st;
}

/* Verifies the tail as the continuation of the archive at `given`.  Returns as align does.  On
 * success, the file has only what was verified. */
static enum status verify_tail(bool *is_over, const char *path, const char *given)
{
	const struct kept_chain *k = NULL;
	FILE *tail = fopen(path, "rbe");
	const int own = open(given, O_RDONLY | O_CLOEXEC);
	bool is_evidence;
	enum status st = tail == NULL || own < 0 ?
	                     ST_IO :
	                     kept_chain_verify(&k, &is_evidence, given, NULL, &(struct fault){ 0 });

	if (st == ST_OK && (st = align(tail, own, k)) == ST_OK) {
		const uint64_t from = (uint64_t)ftello(tail), offset = k->place.end;

		if (kept_chain_extend(k, tail) != ST_OK)
			st = ST_UNVERIFIED;
		else if (from > TAIL_HEAD_BYTES)
			st = drop_skipped(path, fileno(tail), from, offset);
		*is_over = st == ST_OK && election_phase(k->audit.election) >= PHASE_FINAL;
	}
	if (k != NULL)
		kept_chain_release(k);
	if (tail != NULL)
		(void)fclose(tail);
	(void)close(own);
	return st;
}

static bool is_whole(const char *path)
{
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	const uint64_t offset = archive_tail_offset(fd);

	(void)close(fd);
	return offset == ARCHIVE_MAGIC_BYTES;
}

static enum status take(struct arrivals *a, const struct member_files *f, unsigned int source,
                        const char *copy)
{
	const struct member *m = f->member;
	char given[LIMIT_PATH_BYTES + NAME_BYTES], whole[sizeof(given)];
	struct chain_copy claimed;
	bool is_over = false;
	enum status st;

	(void)snprintf(given, sizeof(given), "%s/" KEPT_ARCHIVE, f->archives.text);
	(void)snprintf(whole, sizeof(whole), "%s/arrived-%u.kalpis", f->archives.text, source);
	if (is_whole(copy)) {
		st = rename(copy, whole) == 0 ? ST_OK : ST_IO;
	} else if ((st = verify_tail(&is_over, copy, given)) == ST_OK) {
		st = archive_tail_append(m, copy, is_over);
		return st == ST_OK ? member_link(member_path(m, MEMBER_ARCHIVE).text, given) : st;
	} else if (st == ST_EXISTS) {
		return ST_OK;
	} else {
		a->is_refused[source] = true;
		st = archive_tail_join(whole, m, copy);
	}
	if (st == ST_OK && chain_copy_look(&claimed, whole) == ST_OK) {
		a->height[source] = claimed.height;
	} else {
		a->is_refused[source] = true;
		(void)unlink(whole);
	}
	return ST_OK;
}

enum status arrivals_take(struct arrivals *out, const struct member_files *f)
{
	const struct member_path copy = member_path(f->member, COPY);
	enum status st = ST_OK;

	memset(out, 0, sizeof(*out));
	for (unsigned int source = 0; source < ARRIVAL_SOURCES && st == ST_OK; source++)
		if (take_file(out, copy.text, f->member, source))
			st = take(out, f, source, copy.text);
	(void)unlink(copy.text);
	return st;
}

void arrivals_judge(struct arrivals *a, const struct workspace *d)
{
	for (size_t i = 0; i < ARRIVAL_SOURCES; i++)
		a->is_refused[i] |= a->height[i] > (d->has_chain ? d->chain.height : 0);
}
