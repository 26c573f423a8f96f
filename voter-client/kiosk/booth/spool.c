/*
 * spool.c: one sealed file for each ballot, written anew at each step.
 *
 * A file's plaintext: "kalpis-spool-1\n", NUL, election_id, kiosk u16, sequence u32, state u8,
 * tracker, before, blinding, bytes (u32 length).  A group's plaintext is a list of these, each
 * behind a u32 length; it supersedes what earlier groups say of the same records.
 */
#include "voter-client/kiosk/booth/spool.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/base/file_version.h"
#include "common/base/reader.h"
#include "common/base/writer.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum {
	HEAD_BYTES = 16 + 32 + 2 + 4 + 1 + 3 * 32 + 4,
	GROUP_BYTES_MAX = 64 << 20,
	FILES_MAX = 3 * SPOOL_RECORDS_MAX    /* two groups for each record, and temporary files */
};

static const char MAGIC[16] = "kalpis-spool-1\n";
static const char PURPOSE[] = "spool", GROUP_PURPOSE[] = "spool-group";

struct spool {
	char folder[LIMIT_PATH_BYTES];
	int lock;
	bool is_held;
	bool is_broken;
	uint32_t unsure;                 /* the record that could not be written; 0: none */
	struct spool_owner *owner;       /* secret memory */
	struct spool_record *record;     /* SPOOL_RECORDS_MAX */
	size_t count;
	uint32_t in_state[SPOOL_VOID + 1];
	uint32_t groups;                 /* files; 0 at a kiosk */
	uint8_t chain[32];               /* after the last record */
};

void spool_key(uint8_t out[static SEAL_KEY_BYTES], const uint8_t device_secret[static 32],
               const uint8_t election_id[static 32])
{
	struct hash h;

	hash256_purpose(&h, "spool-key");
	hash_field(&h, election_id, 32);
	hash_field(&h, device_secret, 32);
	hash256_final(&h, out);
}

/* --- one record ------------------------------------------------------------------------------ */

static enum status path_of(char out[static LIMIT_PATH_BYTES], const struct spool *s,
                           uint32_t sequence)
{
	char name[32];

	(void)snprintf(name, sizeof(name), "%06u.ballot", sequence);
	return file_join(out, LIMIT_PATH_BYTES, s->folder, name);
}

static enum status encode(const struct spool *s, const struct spool_record *r, uint8_t *out,
                          size_t cap, size_t *len)
{
	struct writer w;

	writer_init(&w, out, cap);
	writer_bytes(&w, MAGIC, sizeof(MAGIC));
	writer_bytes(&w, s->owner->election_id, 32);
	writer_u16(&w, s->owner->kiosk);
	writer_u32(&w, r->sequence);
	writer_u8(&w, (uint8_t)r->state);
	writer_bytes(&w, r->tracker, 32);
	writer_bytes(&w, r->before, 32);
	writer_bytes(&w, r->blinding, 32);
	writer_vec32(&w, r->bytes, r->bytes_len);
	return writer_end(&w, len);
}

static enum status read_owner(const struct spool *s, struct reader *r)
{
	char magic[sizeof(MAGIC)];
	uint8_t id[32];
	uint16_t kiosk;
	enum status st;

	if ((st = reader_bytes(r, magic, sizeof(magic))) != ST_OK)
		return st;
	if (memcmp(magic, MAGIC, sizeof(MAGIC)) != 0)
		return file_version_is_newer(magic, MAGIC, sizeof(MAGIC)) ? ST_VERSION : ST_FORMAT;
	if ((st = reader_bytes(r, id, sizeof(id))) != ST_OK ||
	    (st = reader_u16(r, &kiosk)) != ST_OK)
		return st;
	return kiosk == s->owner->kiosk && memcmp(id, s->owner->election_id, sizeof(id)) == 0 ?
	       ST_OK : ST_ELECTION;
}

static bool has_bytes(enum spool_state state)
{
	return state == SPOOL_SEALED || state == SPOOL_CAST_REQUESTED || state == SPOOL_TESTED;
}

/* bytes is copied. */
static enum status decode(const struct spool *s, struct spool_record *out, const uint8_t *plain,
                          size_t len)
{
	struct reader r;
	const uint8_t *bytes;
	uint8_t state;
	enum status st;

	reader_init(&r, plain, len);
	if ((st = read_owner(s, &r)) != ST_OK ||
	    (st = reader_u32(&r, &out->sequence)) != ST_OK ||
	    (st = reader_u8(&r, &state)) != ST_OK ||
	    (st = reader_bytes(&r, out->tracker, 32)) != ST_OK ||
	    (st = reader_bytes(&r, out->before, 32)) != ST_OK ||
	    (st = reader_bytes(&r, out->blinding, 32)) != ST_OK ||
	    (st = reader_vec32(&r, &bytes, &out->bytes_len, SPOOL_BYTES_MAX)) != ST_OK ||
	    (st = reader_end(&r)) != ST_OK)
		return st;
	if (state < SPOOL_SEALED || state > SPOOL_VOID)
		return ST_FORMAT;
	out->state = (enum spool_state)state;
	if (out->state != SPOOL_VOID && has_bytes(out->state) != (out->bytes_len > 0))
		return ST_FORMAT;
	out->bytes = NULL;
	if (out->bytes_len == 0)
		return ST_OK;
	out->bytes = malloc(out->bytes_len);
	if (out->bytes == NULL)
		return ST_NO_MEMORY;
	memcpy(out->bytes, bytes, out->bytes_len);
	return ST_OK;
}

static enum status write_record(struct spool *s, const struct spool_record *r, enum file_mode mode)
{
	size_t cap = HEAD_BYTES + r->bytes_len, len;
	uint8_t *plain = malloc(cap);
	uint8_t *sealed = malloc(cap + SEAL_KEY_OVERHEAD_BYTES);
	char path[LIMIT_PATH_BYTES];
	enum status st = ST_NO_MEMORY;

	if (s->is_broken)
		st = ST_IO;
	else if (plain != NULL && sealed != NULL &&
	         (st = encode(s, r, plain, cap, &len)) == ST_OK &&
	         (st = path_of(path, s, r->sequence)) == ST_OK &&
	         (st = seal_key_close(sealed, plain, len, PURPOSE, s->owner->key)) == ST_OK)
		st = file_write(path, sealed, len + SEAL_KEY_OVERHEAD_BYTES, mode, FILE_PRIVATE);
	if (st != ST_OK && !s->is_broken)
		s->unsure = r->sequence;
	if (st != ST_OK)
		s->is_broken = true;   /* the disk may be ahead of us */
	if (plain != NULL)
		mem_wipe(plain, cap);
	free(plain);
	free(sealed);
	return st;
}

static enum status read_record(struct spool *s, struct spool_record *out, const char *path)
{
	uint8_t *sealed = NULL, *plain = NULL;
	size_t len, plain_len;
	enum status st = file_read(path, &sealed, &len,
	                           HEAD_BYTES + SPOOL_BYTES_MAX + SEAL_KEY_OVERHEAD_BYTES);

	if (st != ST_OK)
		return st;
	plain = malloc(len + 1);
	st = plain == NULL ? ST_NO_MEMORY :
	     seal_key_open(plain, &plain_len, sealed, len, PURPOSE, s->owner->key);
	if (st == ST_OK)
		st = decode(s, out, plain, plain_len);
	if (plain != NULL)
		mem_wipe(plain, len + 1);
	free(plain);
	free(sealed);
	return st;
}

/* --- the folder ------------------------------------------------------------------------------ */

static bool ends_in(const char *name, const char *end)
{
	size_t len = strlen(name), want = strlen(end);

	return len > want && strcmp(name + len - want, end) == 0;
}

/* r is the next record, or a later state of one.  The spool owns its bytes from now on. */
static void put(struct spool *s, const struct spool_record *r)
{
	struct spool_record *place = &s->record[r->sequence - 1];

	if (r->sequence > s->count) {
		s->count++;
		slip_chain_next(s->chain, s->chain, r->tracker, r->blinding);
	} else {
		s->in_state[place->state]--;
		free(place->bytes);
	}
	*place = *r;
	s->in_state[r->state]++;
}

/* The next record must be this one: its number and its place in the chain. */
static enum status take_next(struct spool *s, const struct spool_record *r)
{
	enum status st = s->count == SPOOL_RECORDS_MAX ? ST_LIMIT :
	                 r->sequence != s->count + 1 ||
	                 memcmp(r->before, s->chain, sizeof(s->chain)) != 0 ? ST_HASH : ST_OK;

	if (st == ST_OK)
		put(s, r);
	else
		free(r->bytes);
	return st;
}

static enum status take(struct spool *s, const char *path)
{
	struct spool_record r;
	enum status st = read_record(s, &r, path);

	return st == ST_OK ? take_next(s, &r) : st;
}

static enum status group_path(char out[static LIMIT_PATH_BYTES], const struct spool *s,
                              uint32_t number)
{
	char name[32];

	(void)snprintf(name, sizeof(name), "%06u.group", number);
	return file_join(out, LIMIT_PATH_BYTES, s->folder, name);
}

static enum status take_group_records(struct spool *s, const uint8_t *plain, size_t len)
{
	struct spool_record r;
	struct reader in;
	const uint8_t *item;
	size_t item_len;
	enum status st = ST_OK;

	reader_init(&in, plain, len);
	while (st == ST_OK && reader_left(&in) > 0) {
		if ((st = reader_vec32(&in, &item, &item_len, GROUP_BYTES_MAX)) != ST_OK ||
		    (st = decode(s, &r, item, item_len)) != ST_OK)
			break;
		if (r.sequence >= 1 && r.sequence <= s->count)
			put(s, &r);
		else
			st = take_next(s, &r);
	}
	return st;
}

static enum status take_group(struct spool *s, const char *path)
{
	char expected[LIMIT_PATH_BYTES];
	uint8_t *sealed = NULL, *plain;
	size_t len, plain_len;
	enum status st;

	if (group_path(expected, s, ++s->groups) != ST_OK || strcmp(path, expected) != 0)
		return ST_HASH;
	if ((st = file_read(path, &sealed, &len, GROUP_BYTES_MAX + SEAL_KEY_OVERHEAD_BYTES)) != ST_OK)
		return st;
	plain = malloc(len + 1);
	st = plain == NULL ? ST_NO_MEMORY :
	     seal_key_open(plain, &plain_len, sealed, len, GROUP_PURPOSE, s->owner->key);
	if (st == ST_OK)
		st = take_group_records(s, plain, plain_len);
	free(plain);
	free(sealed);
	return st;
}

/* Records in the order of their names; what a crash left half written is removed. */
static enum status read_folder(struct spool *s, struct fault *fault)
{
	struct file_names names = { NULL, 0 };
	char path[LIMIT_PATH_BYTES];
	enum status st = file_list(&names, s->folder, FILES_MAX);

	for (size_t i = 0; st == ST_OK && i < names.count; i++) {
		if ((st = file_join(path, sizeof(path), s->folder, names.name[i])) != ST_OK)
			break;
		if (ends_in(names.name[i], ".tmp"))
			(void)unlink(path);
		else if (ends_in(names.name[i], ".ballot"))
			st = take(s, path);
		else if (ends_in(names.name[i], ".group"))
			st = take_group(s, path);
		if (st == ST_VERSION) {
			(void)file_version_refuse(fault, path);
		} else if (st != ST_OK) {
			(void)fault_set(fault, st, "the kiosk's record %s is not sound: %s", path,
			                status_text(st));
			fault_why(fault, "It says what became of a ballot that was locked here.");
			fault_next(fault, "Do not use this kiosk. Keep its disk, and call the election "
			           "officer.");
		}
	}
	file_names_free(&names);
	return st;
}

static enum status hold(struct spool *s, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_make_folder(s->folder, FILE_PRIVATE);

	if (st != ST_OK && st != ST_EXISTS)
		return fault_set(fault, st, "the folder %s cannot be made: %s", s->folder,
		                 status_text(st));
	if ((st = file_join(path, sizeof(path), s->folder, "lock")) != ST_OK ||
	    (st = file_lock(&s->lock, path)) != ST_OK) {
		(void)fault_set(fault, st, "the spool %s cannot be used: %s", s->folder, status_text(st));
		fault_next(fault, st == ST_AGAIN ? "Another voter-client runs with it: stop that first." :
		           "Check the folder's owner and the disk.");
		return st;
	}
	s->is_held = true;
	return ST_OK;
}

static enum status spool_new(struct spool **out, const char *folder,
                             const struct spool_owner *owner)
{
	struct spool *s = alloc_zero(1, sizeof(*s));

	*out = s;
	if (s == NULL)
		return ST_NO_MEMORY;
	s->owner = mem_secret_alloc(sizeof(*s->owner));
	s->record = alloc_sparse(SPOOL_RECORDS_MAX, sizeof(*s->record));
	if (s->owner == NULL || s->record == NULL)
		return ST_NO_MEMORY;
	*s->owner = *owner;
	slip_chain_start(s->chain, owner->election_id, owner->kiosk);
	return (size_t)snprintf(s->folder, sizeof(s->folder), "%s", folder) < sizeof(s->folder) ?
	       ST_OK : ST_LIMIT;
}

enum status spool_open(struct spool **out, const char *folder, const struct spool_owner *owner,
                       struct fault *fault)
{
	struct spool *s;
	enum status st = spool_new(&s, folder, owner);

	*out = NULL;
	if (st != ST_OK)
		(void)fault_set(fault, st, "the spool %s cannot be used: %s", folder, status_text(st));
	if (st != ST_OK || (st = hold(s, fault)) != ST_OK || (st = read_folder(s, fault)) != ST_OK) {
		spool_close(s);
		return st;
	}
	*out = s;
	return ST_OK;
}

static enum status rewrite_last_group(const struct spool *s)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *sealed = NULL;
	size_t len;
	enum status st;

	if ((st = group_path(path, s, s->groups)) == ST_OK &&
	    (st = file_read(path, &sealed, &len, GROUP_BYTES_MAX + SEAL_KEY_OVERHEAD_BYTES)) == ST_OK)
		st = file_write(path, sealed, len, FILE_REPLACE, FILE_PRIVATE);
	free(sealed);
	return st;
}

/* What a disk shows after an error it may not keep: that record is written once more. */
static enum status settle(struct spool *s, uint32_t unsure)
{
	if (s->groups > 0)
		return rewrite_last_group(s);
	return unsure < 1 || unsure > s->count ? ST_OK :
	       write_record(s, &s->record[unsure - 1], FILE_REPLACE);
}

enum status spool_read_again(struct spool *s)
{
	struct fault unsaid = { 0 };   /* it has been said that the disk failed */
	struct spool *fresh, old = *s;
	enum status st = spool_new(&fresh, s->folder, s->owner);

	if (st == ST_OK && (st = read_folder(fresh, &unsaid)) == ST_OK &&
	    (st = settle(fresh, s->unsure)) == ST_OK) {
		*s = *fresh;
		s->lock = old.lock;
		s->is_held = old.is_held;
		*fresh = old;
		fresh->is_held = false;
	}
	spool_close(fresh);
	return st;
}

void spool_close(struct spool *s)
{
	if (s == NULL)
		return;
	for (size_t i = 0; s->record != NULL && i < s->count; i++)
		free(s->record[i].bytes);
	if (s->is_held)
		file_unlock(s->lock);
	mem_secret_free(s->owner);
	free(s->record);
	free(s);
}

/* --- looking --------------------------------------------------------------------------------- */

size_t spool_count(const struct spool *s)
{
	return s->count;
}

const struct spool_record *spool_at(const struct spool *s, size_t index)
{
	return &s->record[index];
}

bool spool_is_lost(const struct spool_record *r)
{
	return r->state == SPOOL_VOID && r->bytes_len > 0;
}

uint32_t spool_count_in(const struct spool *s, enum spool_state state)
{
	return s->in_state[state];
}

uint32_t spool_next(const struct spool *s, uint8_t before[static 32])
{
	memcpy(before, s->chain, 32);
	return (uint32_t)s->count + 1;
}

/* --- changing -------------------------------------------------------------------------------- */

static enum status copy_bytes(uint8_t **out, const uint8_t *bytes, size_t len)
{
	*out = NULL;
	if (len == 0)
		return ST_OK;
	*out = malloc(len);
	if (*out == NULL)
		return ST_NO_MEMORY;
	memcpy(*out, bytes, len);
	return ST_OK;
}

enum status spool_seal(struct spool *s, const uint8_t tracker[static 32],
                       const uint8_t blinding[static 32], const uint8_t *body, size_t body_len)
{
	struct spool_record r = { .state = SPOOL_SEALED, .bytes_len = body_len };
	enum status st;

	if (s->count == SPOOL_RECORDS_MAX || body_len == 0 || body_len > SPOOL_BYTES_MAX)
		return ST_LIMIT;
	r.sequence = spool_next(s, r.before);
	memcpy(r.tracker, tracker, 32);
	memcpy(r.blinding, blinding, 32);
	if ((st = copy_bytes(&r.bytes, body, body_len)) != ST_OK)
		return st;
	if ((st = write_record(s, &r, FILE_NEW)) != ST_OK) {
		free(r.bytes);
		return st;
	}
	put(s, &r);
	return ST_OK;
}

static bool may_become(enum spool_state from, enum spool_state to)
{
	if (from == SPOOL_SEALED)
		return to == SPOOL_CAST_REQUESTED || to == SPOOL_TESTED || to == SPOOL_VOID;
	return from == SPOOL_CAST_REQUESTED && (to == SPOOL_CAST || to == SPOOL_VOID);
}

/* The record after an update that names one.  Its bytes are the caller's to free. */
static enum status changed_record(const struct spool *s, struct spool_record *out,
                                  const struct spool_update *u)
{
	const struct spool_record *old;
	bool may_be_lost;

	if (u->sequence < 1 || u->sequence > s->count)
		return ST_NOT_FOUND;
	old = &s->record[u->sequence - 1];
	if (!may_become(old->state, u->state))
		return ST_CONFLICT;
	may_be_lost = old->state == SPOOL_CAST_REQUESTED && u->state == SPOOL_VOID;
	if (u->bytes_len > SPOOL_BYTES_MAX ||
	    (!may_be_lost && has_bytes(u->state) != (u->bytes_len > 0)))
		return ST_FORMAT;
	*out = *old;
	out->state = u->state;
	out->bytes_len = u->bytes_len;
	return copy_bytes(&out->bytes, u->bytes, u->bytes_len);
}

enum status spool_change(struct spool *s, uint32_t sequence, enum spool_state state,
                         const uint8_t *bytes, size_t bytes_len)
{
	const struct spool_update u = { sequence, state, NULL, bytes, bytes_len };
	struct spool_record r;
	enum status st;

	if (s->groups > 0 && sequence != 0)
		return spool_write_group(s, &u, 1);
	if ((st = changed_record(s, &r, &u)) != ST_OK)
		return st;
	if ((st = write_record(s, &r, FILE_REPLACE)) != ST_OK) {
		free(r.bytes);
		return st;
	}
	put(s, &r);
	return ST_OK;
}

/* --- groups ---------------------------------------------------------------------------------- */

/* out starts as zeros.  Its bytes are the caller's to free, also after a failure. */
static enum status updated_records(const struct spool *s, struct spool_record *out,
                                   const struct spool_update *updates, size_t len)
{
	uint8_t chain[32];
	uint32_t next = spool_next(s, chain);
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < len; i++) {
		const struct spool_update *u = &updates[i];
		struct spool_record *r = &out[i];

		if (u->sequence != 0) {
			st = changed_record(s, r, u);
			continue;
		}
		if (next > SPOOL_RECORDS_MAX || u->bytes_len == 0 || u->bytes_len > SPOOL_BYTES_MAX)
			return ST_LIMIT;
		*r = (struct spool_record){ .sequence = next++, .state = SPOOL_CAST_REQUESTED,
		                            .bytes_len = u->bytes_len };
		memcpy(r->tracker, u->tracker, sizeof(r->tracker));
		memcpy(r->before, chain, sizeof(r->before));
		slip_chain_next(chain, chain, r->tracker, r->blinding);
		st = copy_bytes(&r->bytes, u->bytes, u->bytes_len);
	}
	return st;
}

static enum status write_group(const struct spool *s, const struct spool_record *records,
                               size_t count)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *plain, *sealed;
	size_t len = 0;
	struct writer w;
	enum status st;

	for (size_t i = 0; i < count; i++)
		len += 4 + HEAD_BYTES + records[i].bytes_len;
	if (len > GROUP_BYTES_MAX)
		return ST_LIMIT;
	plain = malloc(len + 1);
	sealed = malloc(len + SEAL_KEY_OVERHEAD_BYTES);
	st = plain == NULL || sealed == NULL ? ST_NO_MEMORY : group_path(path, s, s->groups + 1);
	writer_init(&w, plain, plain == NULL ? 0 : len);
	for (size_t i = 0; st == ST_OK && i < count; i++) {
		size_t item_len = HEAD_BYTES + records[i].bytes_len;

		writer_u32(&w, (uint32_t)item_len);
		st = encode(s, &records[i], writer_room(&w, item_len), item_len, &item_len);
	}
	if (st == ST_OK &&
	    (st = seal_key_close(sealed, plain, len, GROUP_PURPOSE, s->owner->key)) == ST_OK)
		st = file_write(path, sealed, len + SEAL_KEY_OVERHEAD_BYTES, FILE_NEW, FILE_PRIVATE);
	free(plain);
	free(sealed);
	return st;
}

enum status spool_write_group(struct spool *s, const struct spool_update *updates, size_t len)
{
	struct spool_record *records = alloc_zero(len, sizeof(*records));
	enum status st;

	if (records == NULL)
		return ST_NO_MEMORY;
	st = s->is_broken ? ST_IO : updated_records(s, records, updates, len);
	if (st == ST_OK && (st = write_group(s, records, len)) != ST_OK)
		s->is_broken = true;   /* the disk may be ahead of us */
	for (size_t i = 0; i < len; i++) {
		if (st == ST_OK)
			put(s, &records[i]);
		else
			free(records[i].bytes);
	}
	s->groups += st == ST_OK;
	free(records);
	return st;
}
