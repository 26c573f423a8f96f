/*
 * cache.c: one cache file per election and purpose, in a folder that only this user can write.
 *
 * A file consists of an authentication tag followed by the serialised content.  The tag is H(name,
 * H(content)), where `name` is a secret derived from the user's key file.
 */
#include "common/audit/cache.h"

#include "common/base/file.h"
#include "common/text/hex.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <fcntl.h>
#include <link.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { KEY_BYTES = 32, CHUNK = 1 << 16, NAMES_MAX = 1000 };

#define KEY_NAME "key"
#define CACHE_SUFFIX ".memory"

/* --- the folder ------------------------------------------------------------------------------ */

enum status cache_folder(char out[static LIMIT_PATH_BYTES])
{
	const char *state = getenv("XDG_STATE_HOME"), *home = getenv("HOME");
	struct stat s;
	int len = -1;

	/* Ignore HOME if it belongs to another user, as it may under sudo. */
	if (home != NULL && (stat(home, &s) != 0 || s.st_uid != geteuid()))
		home = NULL;
	if (state != NULL && state[0] == '/')
		len = snprintf(out, LIMIT_PATH_BYTES, "%s/kalpis", state);
	else if (home != NULL && home[0] == '/')
		len = snprintf(out, LIMIT_PATH_BYTES, "%s/.local/state/kalpis", home);
	return len > 0 && len < LIMIT_PATH_BYTES ? ST_OK : ST_NOT_FOUND;
}

/* Creates the folder and its missing parents. */
static void make_folder(const char *folder)
{
	char path[LIMIT_PATH_BYTES];
	size_t len = strlen(folder);

	if (len >= sizeof(path))
		return;
	memcpy(path, folder, len + 1);
	for (size_t i = 1; i <= len; i++) {
		if (folder[i] != '/' && folder[i] != '\0')
			continue;
		path[i] = '\0';
		(void)mkdir(path, 0700);   /* the caller checks the result */
		path[i] = folder[i];
	}
}

/* Is the file of this type, owned by the user, and without any permission bit in `mask`? */
static bool is_private(const struct stat *s, mode_t kind, mode_t mask)
{
	return (s->st_mode & S_IFMT) == kind && s->st_uid == geteuid() && (s->st_mode & mask) == 0;
}

static bool is_own_folder(const char *folder)
{
	struct stat s;

	return lstat(folder, &s) == 0 && is_private(&s, S_IFDIR, 022);
}

/* Opens a regular file for reading.  Returns -1 if that fails or is_private rejects it. */
static int open_own(const char *path, mode_t mask)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NOCTTY | O_NONBLOCK);
	struct stat s;

	if (fd >= 0 && (fstat(fd, &s) != 0 || !is_private(&s, S_IFREG, mask))) {
		(void)close(fd);
		return -1;
	}
	return fd;
}

/* --- key and file name ----------------------------------------------------------------------- */

static enum status read_key(uint8_t key[static KEY_BYTES], const char *path)
{
	int fd = open_own(path, 077);
	bool is_whole = fd >= 0 && read(fd, key, KEY_BYTES) == KEY_BYTES;

	if (fd >= 0)
		(void)close(fd);
	return is_whole ? ST_OK : ST_NOT_FOUND;
}

static enum status find_key(uint8_t key[static KEY_BYTES], const char *folder, bool make)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_join(path, sizeof(path), folder, KEY_NAME);

	if (st != ST_OK || (st = read_key(key, path)) == ST_OK || !make)
		return st;
	rng_bytes(key, KEY_BYTES);
	st = file_write(path, key, KEY_BYTES, FILE_NEW, FILE_PRIVATE);
	/* If another process created the key first, use that one. */
	return st == ST_EXISTS ? read_key(key, path) : st;
}

static size_t round_up(size_t len, size_t align)
{
	return (len + align - 1) / align * align;
}

/* Hashes the build ID among these ELF notes. Returns false if there is none. */
static bool hash_build_id(struct hash *h, const uint8_t *notes, size_t len, size_t align)
{
	ElfW(Nhdr) note;

	for (size_t at = 0; at + sizeof(note) <= len;) {
		const size_t name = at + sizeof(note);
		size_t content;

		memcpy(&note, notes + at, sizeof(note));
		content = round_up(name + note.n_namesz, align);
		if (content + note.n_descsz > len)
			break;
		if (note.n_type == NT_GNU_BUILD_ID && note.n_namesz == sizeof(ELF_NOTE_GNU) &&
		    memcmp(notes + name, ELF_NOTE_GNU, sizeof(ELF_NOTE_GNU)) == 0) {
			hash_field(h, notes + content, note.n_descsz);
			return true;
		}
		at = round_up(content + note.n_descsz, align);
	}
	return false;
}

/* dl_iterate_phdr callback: hashes the executable's build ID, because another build may interpret
 * cached data differently. Returns 1, or -1 if there is no ID; either ends the iteration. */
static int hash_program(struct dl_phdr_info *program, size_t size, void *hash)
{
	(void)size;
	for (size_t i = 0; i < program->dlpi_phnum; i++) {
		const ElfW(Phdr) *part = &program->dlpi_phdr[i];

		if (part->p_type == PT_NOTE &&
		    hash_build_id(hash, (const uint8_t *)(program->dlpi_addr + part->p_vaddr),
		                  part->p_filesz, part->p_align == 8 ? 8 : 4))
			return 1;
	}
	return -1;
}

static enum status set_name(struct cache *m, const char *folder, enum cache_use use,
                            const uint8_t election_id[static 32], bool make)
{
	char file[32 + sizeof(CACHE_SUFFIX)];
	uint8_t key[KEY_BYTES];
	struct hash h;
	enum status st;

	*m = (struct cache){ .file = NULL };
	if (make)
		make_folder(folder);
	if (!is_own_folder(folder) || find_key(key, folder, make) != ST_OK)
		return ST_NOT_FOUND;
	hash256_purpose(&h, "memory");
	hash_field(&h, key, sizeof(key));
	hash_field(&h, election_id, 32);
	hash_field_u8(&h, (uint8_t)use);
	st = dl_iterate_phdr(hash_program, &h) == 1 ? ST_OK : ST_NOT_FOUND;
	hash256_final(&h, m->name);
	mem_wipe(key, sizeof(key));
	if (st != ST_OK)
		return st;
	/* The file name comes from a second hash, so it reveals nothing about the secret m->name. */
	hash256_purpose(&h, "memory-file");
	hash_field(&h, m->name, sizeof(m->name));
	hash256_final(&h, key);
	hex_encode(file, key, 16);
	memcpy(file + 32, CACHE_SUFFIX, sizeof(CACHE_SUFFIX));
	return file_join(m->path, sizeof(m->path), folder, file);
}

static void make_tag(const struct cache *m, uint8_t out[static HASH256_BYTES],
                     const uint8_t content[static HASH256_BYTES])
{
	struct hash h;

	hash256_purpose(&h, "memory-seal");
	hash_field(&h, m->name, sizeof(m->name));
	hash_field(&h, content, HASH256_BYTES);
	hash256_final(&h, out);
}

/* --- reading --------------------------------------------------------------------------------- */

static enum status check_tag(struct cache *m)
{
	uint8_t have[HASH256_BYTES], content[HASH256_BYTES], want[HASH256_BYTES];
	uint8_t *piece = malloc(CHUNK);
	struct hash h;
	size_t len;

	if (piece == NULL)
		return ST_NO_MEMORY;
	if (fread(have, 1, sizeof(have), m->file) < sizeof(have)) {
		free(piece);
		return ST_INCOMPLETE;
	}
	hash256_init(&h);
	while ((len = fread(piece, 1, CHUNK, m->file)) > 0)
		hash_update(&h, piece, len);
	hash256_final(&h, content);
	free(piece);
	make_tag(m, want, content);
	return !ferror(m->file) && mem_is_equal(have, want, sizeof(want)) ? ST_OK : ST_HASH;
}

enum status cache_open(struct cache *m, const char *folder, enum cache_use use,
                       const uint8_t election_id[static 32])
{
	enum status st = set_name(m, folder, use, election_id, false);
	int fd = st == ST_OK ? open_own(m->path, 022) : -1;

	if (fd < 0 || (m->file = fdopen(fd, "rb")) == NULL) {
		if (fd >= 0)
			(void)close(fd);
		return ST_NOT_FOUND;
	}
	if (check_tag(m) != ST_OK || fseek(m->file, HASH256_BYTES, SEEK_SET) != 0) {
		cache_close(m);
		return ST_NOT_FOUND;
	}
	marshal_read(&m->stream, m->file);
	return ST_OK;
}

/* --- writing --------------------------------------------------------------------------------- */

/* If the cache folder has CACHE_FILES_MAX files besides the key file, deletes the oldest of
 * them. */
static void evict_oldest(const char *folder)
{
	char path[LIMIT_PATH_BYTES], oldest[LIMIT_PATH_BYTES] = "";
	struct file_names names;
	size_t count = 0;
	time_t since = 0;
	struct stat s;

	if (file_list(&names, folder, NAMES_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < names.count; i++) {
		if (strcmp(names.name[i], KEY_NAME) == 0 ||
		    file_join(path, sizeof(path), folder, names.name[i]) != ST_OK || lstat(path, &s) != 0)
			continue;
		if (count++ == 0 || s.st_mtime < since) {
			since = s.st_mtime;
			memcpy(oldest, path, sizeof(oldest));
		}
	}
	file_names_free(&names);
	if (count >= CACHE_FILES_MAX)
		(void)unlink(oldest);
}

enum status cache_begin(struct cache *m, const char *folder, enum cache_use use,
                        const uint8_t election_id[static 32])
{
	static const uint8_t blank_tag[HASH256_BYTES];
	enum status st = set_name(m, folder, use, election_id, true);

	if (st != ST_OK)
		return st;
	if (!file_is_there(m->path))
		evict_oldest(folder);
	if ((st = part_open(&m->part, m->path)) != ST_OK)
		return st;
	(void)fchmod(fileno(m->part.file), 0600);
	if (fwrite(blank_tag, 1, sizeof(blank_tag), m->part.file) < sizeof(blank_tag)) {
		cache_close(m);
		return ST_IO;
	}
	marshal_write(&m->stream, m->part.file);
	return ST_OK;
}

void cache_save(struct cache *m)
{
	uint8_t content[HASH256_BYTES], hash[HASH256_BYTES];
	enum status st = m->stream.st;

	hash256_final(&m->stream.hash, content);
	make_tag(m, hash, content);
	if (st == ST_OK && (fseek(m->part.file, 0, SEEK_SET) != 0 ||
	                    fwrite(hash, 1, sizeof(hash), m->part.file) < sizeof(hash)))
		st = ST_IO;
	/* No fsync is needed: a file damaged by a crash fails authentication. */
	if (st != ST_OK || part_name_unsynced(&m->part) != ST_OK)
		part_drop(&m->part);
}

void cache_close(struct cache *m)
{
	part_drop(&m->part);
	if (m->file != NULL)
		(void)fclose(m->file);
	m->file = NULL;
	mem_wipe(m->name, sizeof(m->name));
}
