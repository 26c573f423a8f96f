/*
 * member.c: creates, stores and finds the folders of this computer's roles (member.h).
 */
#include "tally-server/join/member.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/nonstring.h"
#include "common/base/subprocess.h"
#include "common/desk/handover.h"
#include "common/net/link.h"
#include "common/net/ports.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/inotify.h>
#include <unistd.h>

#define FOLDER "joined"

static const char MAGIC[16] NONSTRING = "kalpis-member-1\n";

enum { SETTINGS_BYTES = 1024, FIRST_PORT = 4000, NAME_BYTES = 256, LOCK_MS = 60000, POLL_MS = 20 };

struct member_path member_path(const struct member *m, const char *format, ...)
{
	struct member_path path;
	char name[NAME_BYTES];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(name, sizeof(name), format, args);
	va_end(args);
	(void)snprintf(path.text, sizeof(path.text), "%s/%s", m->dir, name);
	return path;
}

static enum status put_keys(struct member *m, const struct computer_keys *k)
{
	const enum status st = file_write(member_path(m, MEMBER_TRANSPORT_KEY).text, k->transport,
	                                  sizeof(k->transport), FILE_REPLACE, FILE_PRIVATE);

	m->own = k->own;
	return st != ST_OK ? st : file_write(member_path(m, MEMBER_SIGNING_KEY).text, k->seed,
	                                     sizeof(k->seed), FILE_REPLACE, FILE_PRIVATE);
}

static enum status make_keys(struct member *m)
{
	struct sign_secret signing;
	struct computer_keys k;
	enum status st;

	link_keygen(k.own.transport, k.transport);
	rng_bytes(k.seed, sizeof(k.seed));
	sign_from_seed(&signing, k.own.signing, k.seed);
	st = put_keys(m, &k);
	sign_secret_wipe(&signing);
	mem_wipe(&k, sizeof(k));
	return st;
}

enum status member_back_up(const struct member *m, struct fault *fault)
{
	struct computer_keys k = { .slot = (uint8_t)m->slot, .own = m->own, .organiser = m->organiser };
	enum status st = ST_KEY;

	if (member_read(k.transport, sizeof(k.transport), member_path(m, MEMBER_TRANSPORT_KEY).text) &&
	    member_read(k.seed, sizeof(k.seed), member_path(m, MEMBER_SIGNING_KEY).text))
		st = file_write(member_path(m, MEMBER_KEYS "/" HANDOVER_COMPUTER).text, &k, sizeof(k),
		                FILE_REPLACE, FILE_PRIVATE);
	mem_wipe(&k, sizeof(k));
	return member_written(m, st, fault);
}

enum status member_restore(struct member *m, struct computer_keys *k)
{
	const enum status st = put_keys(m, k);

	mem_wipe(k->transport, sizeof(k->transport));
	mem_wipe(k->seed, sizeof(k->seed));
	m->slot = k->slot % SLOT_HOSTS;
	m->organiser = k->organiser;
	m->is_replacement = true;
	return st;
}

enum status member_create(struct member *m, const char *home, struct fault *fault)
{
	const char *const *inside = ARGV(MEMBER_KEYS, MEMBER_NODE, MEMBER_WORK, MEMBER_OUT, MEMBER_IN);
	char parent[LIMIT_PATH_BYTES];
	uint16_t random;
	enum status st = file_join(parent, sizeof(parent), home, FOLDER);

	*m = (struct member){ .slot = SLOT_ORGANISER };
	rng_bytes(&random, sizeof(random));
	if (st != ST_OK || snprintf(m->dir, sizeof(m->dir), "%s/%" PRIu64 "-%04x", parent,
	                            clock_unix_s(), random) >= (int)sizeof(m->dir))
		return fault_set(fault, ST_LIMIT, "the folder name is too long");
	if ((st = file_make_folder(parent, FILE_PRIVATE)) == ST_OK || st == ST_EXISTS)
		st = file_make_folder(m->dir, FILE_PRIVATE);
	for (; st == ST_OK && *inside != NULL; inside++)
		st = file_make_folder(member_path(m, "%s", *inside).text, FILE_PRIVATE);
	if (st == ST_OK)
		st = make_keys(m);
	return st == ST_OK ? member_save(m, fault) : member_written(m, st, fault);
}

enum status member_save(const struct member *m, struct fault *fault)
{
	uint8_t bytes[SETTINGS_BYTES];
	struct writer w;
	size_t len;
	enum status st;

	writer_init(&w, bytes, sizeof(bytes));
	writer_bytes(&w, MAGIC, sizeof(MAGIC));
	writer_u8(&w, (uint8_t)m->slot);
	writer_bytes(&w, m->desk, sizeof(m->desk));
	writer_u8(&w, m->has_given_address);
	writer_u8(&w, m->is_replacement);
	roster_put_address(&w, &m->address);
	roster_put_address(&w, &m->organiser_address);
	writer_bytes(&w, &m->own, sizeof(m->own));
	writer_bytes(&w, &m->organiser, sizeof(m->organiser));
	if ((st = writer_end(&w, &len)) == ST_OK)
		st = member_update(member_path(m, MEMBER_SETTINGS).text, bytes, len);
	return member_written(m, st, fault);
}

enum status member_load(struct member *m, const char *dir)
{
	uint8_t bytes[SETTINGS_BYTES], slot, is_given, is_replacement;
	struct reader r;
	size_t len;
	enum status st;

	memset(m, 0, sizeof(*m));
	if (snprintf(m->dir, sizeof(m->dir), "%s", dir) >= (int)sizeof(m->dir))
		return ST_LIMIT;
	if ((st = file_read_into(member_path(m, MEMBER_SETTINGS).text, bytes, &len,
	                         sizeof(bytes))) != ST_OK)
		return st;
	reader_init(&r, bytes, len);
	if ((st = reader_magic(&r, MAGIC, sizeof(MAGIC))) != ST_OK ||
	    (st = reader_u8(&r, &slot)) != ST_OK || (st = limit_check(slot, SLOTS - 1)) != ST_OK ||
	    (st = reader_bytes(&r, m->desk, sizeof(m->desk))) != ST_OK ||
	    (st = reader_u8(&r, &is_given)) != ST_OK ||
	    (st = reader_u8(&r, &is_replacement)) != ST_OK ||
	    (st = roster_get_address(&r, &m->address)) != ST_OK ||
	    (st = roster_get_address(&r, &m->organiser_address)) != ST_OK ||
	    (st = reader_bytes(&r, &m->own, sizeof(m->own))) != ST_OK ||
	    (st = reader_bytes(&r, &m->organiser, sizeof(m->organiser))) != ST_OK)
		return st;
	m->slot = slot;
	m->has_given_address = is_given != 0;
	m->is_replacement = is_replacement != 0;
	return reader_end(&r);
}

size_t member_list(struct member **out, const char *home)
{
	char parent[LIMIT_PATH_BYTES], dir[LIMIT_PATH_BYTES];
	struct file_names names;
	size_t count = 0;

	*out = NULL;
	if (file_join(parent, sizeof(parent), home, FOLDER) != ST_OK ||
	    file_list(&names, parent, MEMBERS_MAX) != ST_OK)
		return 0;
	*out = alloc_zero(names.count + 1, sizeof(**out));
	for (size_t i = 0; i < names.count && *out != NULL; i++)
		count += file_join(dir, sizeof(dir), parent, names.name[i]) == ST_OK &&
		         member_load(&(*out)[count], dir) == ST_OK;
	file_names_free(&names);
	return count;
}

bool member_has_election(const struct member *m)
{
	return !mem_is_zero(m->desk, sizeof(m->desk));
}

bool member_is_voting(const struct member *m)
{
	return member_read(&(char){ 0 }, 1, member_path(m, MEMBER_IS_VOTING).text);
}

bool member_is_locked(const struct member *m, const char *name)
{
	int lock;
	const enum status st = file_lock(&lock, member_path(m, "%s", name).text);

	if (st == ST_OK)
		file_unlock(lock);
	return st == ST_AGAIN;
}

enum status member_wait_for_lock(int *lock, const char *path)
{
	enum status st = file_lock(lock, path);

	for (int waited = 0; st == ST_AGAIN && waited < LOCK_MS; waited += POLL_MS) {
		(void)usleep(POLL_MS * 1000);
		st = file_lock(lock, path);
	}
	return st;
}

/* --- ports ----------------------------------------------------------------------------------- */

static unsigned int find_block(const struct member *m, const char *home)
{
	struct member *all;
	const size_t count = member_list(&all, home);
	unsigned int base = FIRST_PORT;

	for (; base + PORT_BLOCK <= PORT_BASE_MAX; base += PORT_BLOCK) {
		bool is_taken = false;

		for (size_t i = 0; i < count; i++)
			is_taken |= strcmp(all[i].dir, m->dir) != 0 &&
			            abs((int)all[i].address.base - (int)base) < PORT_BLOCK;
		if (!is_taken && ports_are_free(base, PORT_BLOCK))
			break;
	}
	free(all);
	return base;
}

static enum status choose_address(struct member *m, const char *home, const char *text,
                                  struct fault *fault)
{
	char with_port[2 * ADDRESS_TEXT_MAX];
	struct address a;

	if (address_parse(&a, text, strlen(text)) != ST_OK) {
		(void)snprintf(with_port, sizeof(with_port), "%s:%u", text,
		               m->address.base != 0 ? m->address.base : find_block(m, home));
		if (address_parse(&a, with_port, strlen(with_port)) != ST_OK)
			a.base = 0;
	}
	if (a.base == 0 || a.base > PORT_BASE_MAX) {
		(void)fault_set(fault, ST_FORMAT, "\"%s\" is not a valid address", text);
		fault_next(fault, "Give a name or an IP address, such as court.example.org or "
		           "192.168.1.20:4000.");
		return ST_FORMAT;
	}
	m->address = a;
	return ST_OK;
}

/* The lock keeps two windows that join at the same moment from choosing the same ports. */
enum status member_set_address(struct member *m, const char *home, const char *text,
                               struct fault *fault)
{
	const struct member_path path = member_path(m, "../ports.lock");
	int lock;
	enum status st = member_wait_for_lock(&lock, path.text);

	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be written", path.text);
	if ((st = choose_address(m, home, text, fault)) == ST_OK)
		st = member_save(m, fault);
	file_unlock(lock);
	return st;
}

/* --- files that other processes watch -------------------------------------------------------- */

enum status member_not_started(const char *program, enum status st, struct fault *fault)
{
	(void)fault_set(fault, st, "%s cannot be started", program);
	fault_next(fault, "Install it beside this program.");
	return st;
}

enum status member_written(const struct member *m, enum status st, struct fault *fault)
{
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "%s cannot be written", m->dir);
	fault_next(fault, "Check that this laptop's disk is not full.");
	return st;
}

enum status member_update(const char *path, const void *bytes, size_t len)
{
	uint8_t *old;
	size_t old_len;
	const bool is_same = file_read(path, &old, &old_len, len) == ST_OK && old_len == len &&
	                     (len == 0 || memcmp(old, bytes, len) == 0);

	free(old);
	return is_same ? ST_OK : file_write(path, bytes, len, FILE_REPLACE, FILE_PRIVATE);
}

enum status member_watch(int *fd, const char *folder)
{
	if (*fd < 0)
		*fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
	return *fd >= 0 && inotify_add_watch(*fd, folder, IN_MOVED_TO) >= 0 ? ST_OK : ST_IO;
}

bool member_drain(int fd)
{
	char events[4096];
	bool has_any = false;

	while (read(fd, events, sizeof(events)) > 0)
		has_any = true;
	return has_any;
}

bool member_read(void *out, size_t len, const char *path)
{
	size_t got;

	if (file_read_into(path, out, &got, len) == ST_OK && got == len)
		return true;
	memset(out, 0, len);
	return false;
}
