/*
 * snapshot.c: packs a folder that is in use into a consistent tar file. The copy is consistent if
 * the folder's stamp, a digest of its files' metadata, is the same before and after packing. If the
 * stamp has changed, the processes that use the folder are paused during the next attempt.
 */
#include "tally-server/hosted/supervisor/operator/snapshot.h"

#include "common/base/crash.h"
#include "common/text/hex.h"
#include "crypto/hash.h"
#include "tally-server/hosted/election/backup/presence.h"
#include "tally-server/hosted/election/system/tools.h"

#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { ATTEMPTS = 8, PAUSE_MAX_MS = 60000, FILES_DIGITS = 32 };
/* Longer than the resolution of file times, so that a later write changes the stamp. */
enum { SETTLE_US = 25000 };

static const char LIST[] = "snapshot-files";

static void add_entry(struct hash *h, FILE *list, const char *name, const struct stat *info)
{
	hash_field_text(h, name);
	hash_field_u32(h, info->st_mode);
	if (!S_ISDIR(info->st_mode)) {
		hash_field_u64(h, info->st_ino);
		hash_field_u64(h, (uint64_t)info->st_size);
		hash_field_u64(h, (uint64_t)info->st_mtim.tv_sec);
		hash_field_u64(h, (uint64_t)info->st_mtim.tv_nsec);
	}
	if (list != NULL)
		(void)fprintf(list, "%s%c", name, '\0');
}

/* Leaves out what a restore changes: the inode, and fractions of a second. */
static void add_secret(uint8_t digest[static HASH256_BYTES], const char *name,
                       const struct stat *info)
{
	struct hash h;

	hash256_purpose(&h, "snapshot");
	hash_field(&h, digest, HASH256_BYTES);
	hash_field_text(&h, name);
	hash_field_u64(&h, (uint64_t)info->st_size);
	hash_field_u64(&h, (uint64_t)info->st_mtim.tv_sec);
	hash256_final(&h, digest);
}

static int by_name(const FTSENT **a, const FTSENT **b)
{
	return strcmp((*a)->fts_name, (*b)->fts_name);
}

/* Computes the stamp, and writes the file names to `list` unless that is NULL. Symbolic links are
 * not followed, and sockets are left out. With is_strict, the stamp covers every packed file. */
static enum status walk(const struct snapshot *s, char stamp[static SNAPSHOT_STAMP_TEXT],
                        FILE *list, bool is_strict, struct fault *fault)
{
	struct dir root = s->folder;
	FTS *tree = fts_open((char *[]){ root.path, NULL }, FTS_PHYSICAL | FTS_NOCHDIR, by_name);
	enum status st = tree == NULL ? fault_set(fault, ST_NO_MEMORY, "not enough memory") : ST_OK;
	uint8_t digest[HASH256_BYTES], secrets[HASH256_BYTES] = { 0 };
	struct hash h;

	hash256_purpose(&h, "snapshot");
	for (FTSENT *e; st == ST_OK && (e = fts_read(tree)) != NULL;) {
		const char *name = e->fts_level == 0 ? "." : e->fts_path + strlen(root.path) + 1;
		const int kind = e->fts_info;
		const bool is_secret = kind == FTS_F && files_have(s->table, name, BACKUP_SECRET);

		if (is_secret && !s->omits_secrets)
			add_secret(secrets, name, e->fts_statp);
		if (files_have(s->table, name, BACKUP_NEVER | (is_strict ? 0U : BACKUP_UNSTAMPED)) ||
		    (is_secret && s->omits_secrets) ||
		    (files_have(s->table, name, BACKUP_UNSHARED) && dir_has(&root, IN_WORK(OFFER_FILE))))
			(void)fts_set(tree, e, FTS_SKIP);
		else if (kind == FTS_F || kind == FTS_D || kind == FTS_SL)
			add_entry(&h, list, name, e->fts_statp);
		else if ((kind == FTS_DNR || kind == FTS_NS || kind == FTS_ERR) && e->fts_errno != ENOENT)
			st = fault_set(fault, ST_IO, "%s cannot be read: %s", e->fts_path,
			               strerror(e->fts_errno));
	}
	if (tree != NULL)
		(void)fts_close(tree);
	hash256_final(&h, digest);
	hex_encode(stamp, digest, FILES_DIGITS / 2);
	stamp[FILES_DIGITS] = '-';
	hex_encode(stamp + FILES_DIGITS + 1, secrets, sizeof(uint32_t));
	return st;
}

enum status snapshot_stamp(const struct snapshot *s, char stamp[static SNAPSHOT_STAMP_TEXT],
                           struct fault *fault)
{
	return walk(s, stamp, NULL, false, fault);
}

struct pause {
	pid_t guard;
	int fd;
};

/* Pauses a process group. A guard process resumes it when a pipe closes, which happens even if this
 * process is killed. */
static struct pause pause_group(pid_t group)
{
	struct pause p = { .guard = -1, .fd = -1 };
	int ends[2];

	if (group <= 1 || pipe2(ends, O_CLOEXEC) != 0)
		return p;
	if ((p.guard = fork()) == 0) {
		(void)setsid();
		(void)close(ends[1]);
		(void)kill(-group, SIGSTOP);
		(void)poll(&(struct pollfd){ .fd = ends[0], .events = POLLIN }, 1, PAUSE_MAX_MS);
		(void)kill(-group, SIGCONT);
		_exit(0);
	}
	(void)close(ends[0]);
	p.fd = ends[1];
	(void)usleep(SETTLE_US);
	crash_point("server-paused");
	return p;
}

static void resume(struct pause p)
{
	if (p.fd >= 0)
		(void)close(p.fd);
	if (p.guard > 0)
		(void)waitpid(p.guard, NULL, 0);
}

static enum status try_packing(const struct snapshot *s, char stamp[static SNAPSHOT_STAMP_TEXT],
                               const struct dir *work, const char *tar, struct fault *fault)
{
	const struct path list = dir_path(work, LIST), out = dir_path(work, tar);
	char before[SNAPSHOT_STAMP_TEXT], after[SNAPSHOT_STAMP_TEXT];
	FILE *f = fopen(list.text, "we");
	enum status st;

	if (f == NULL)
		return dir_refuse(work, fault, file_status(errno), LIST);
	st = walk(s, before, f, true, fault);
	if (fclose(f) != 0 && st == ST_OK)
		st = dir_refuse(work, fault, file_status(errno), LIST);
	if (st != ST_OK || (st = snapshot_stamp(s, stamp, fault)) != ST_OK)
		return st;
	(void)usleep(SETTLE_US);
	st = tool_run(&s->folder, fault, ARGV("tar", "-cf", out.text, "--no-recursion", "--null", "-T",
	                                      list.text, s->tar_option));
	/* tar also objects if a file that is left out changes its folder's time. */
	if (walk(s, after, NULL, true, NULL) == ST_OK && strcmp(after, before) == 0 &&
	    (st == ST_OK || strstr(fault->what, "changed as we read it") == NULL))
		return st;
	return fault_set(fault, ST_AGAIN, "%s kept changing while it was being copied", s->folder.path);
}

enum status snapshot_pack(const struct snapshot *s, char stamp[static SNAPSHOT_STAMP_TEXT],
                          const struct dir *work, const char *tar, struct fault *fault)
{
	const struct dir record = dir_child(&s->folder, LAYOUT_WORK);
	enum status st = ST_AGAIN;
	int lock = -1; /* the record of presence has another writer, which is not paused */

	for (int i = 0; i < ATTEMPTS && st == ST_AGAIN; i++) {
		if (i > 0 && lock < 0)
			lock = presence_lock(&record);
		const struct pause p = pause_group(i == 0 ? 0 : s->group);

		st = try_packing(s, stamp, work, tar, fault);
		resume(p);
	}
	if (lock >= 0)
		(void)close(lock);
	(void)dir_remove(work, LIST);
	return st;
}
