/*
 * lineage.c: stores, compares and authenticates the marks of a server's uploads.
 *
 * The secret is a hash of the backup's public key at the first start, or random if there was no
 * key. A text's MAC is H("server-lineage", secret, context, text).
 *
 * A mark has an epoch, a serial number, a random tag and the name of the part `server`. Its time
 * and machine name are only for people. It is saved in private/lineage, and uploaded with its MAC
 * to kalpis-lineage-*. A copy knows the marks of its epoch up to its own serial number; of the last
 * 1,024, the tag must match too.
 */
#include "tally-server/hosted/supervisor/copies/lineage.h"

#include "common/base/clock.h"
#include "common/text/hex.h"
#include "common/text/text.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tally-server/hosted/supervisor/folders.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* --- marks ------------------------------------------------------------------------------------ */

const char *lineage_machine(char out[static LINEAGE_MACHINE_BYTES])
{
	if (gethostname(out, LINEAGE_MACHINE_BYTES) != 0)
		out[0] = '\0';
	text_mask(out);
	return out;
}

json_t *lineage_mark_encode(const struct lineage_mark *mark)
{
	return json_pack("{sI sI ss ss sI ss ss*}", "epoch", (json_int_t)mark->epoch,
	                 "serial", (json_int_t)mark->serial, "tag", mark->tag, "part", mark->part.text,
	                 "minute", (json_int_t)mark->unix_min, "machine", mark->machine,
	                 "next_place", mark->next_place[0] != '\0' ? mark->next_place : NULL);
}

struct lineage_mark lineage_mark_decode(const json_t *object)
{
	struct lineage_mark mark = { .epoch = json_uint(object, "epoch"),
	                             .serial = json_uint(object, "serial"),
	                             .unix_min = (uint32_t)json_uint(object, "minute") };

	(void)snprintf(mark.tag, sizeof(mark.tag), "%s", json_text(object, "tag"));
	(void)snprintf(mark.part.text, sizeof(mark.part.text), "%s", json_text(object, "part"));
	(void)snprintf(mark.machine, sizeof(mark.machine), "%s", json_text(object, "machine"));
	(void)format_into(mark.next_place, "%s", json_text(object, "next_place"));
	return mark;
}

bool lineage_is_before(const struct lineage_mark *a, const struct lineage_mark *b)
{
	return a->epoch != b->epoch ? a->epoch < b->epoch : a->serial < b->serial;
}

bool lineage_knows(const struct settings *s, const struct lineage_mark *mark)
{
	struct lineage l;

	lineage_read(&l, s);
	lineage_wipe(&l);
	const uint64_t age = l.last.serial - mark->serial;

	if (mark->serial == 0)
		return mark->unix_min == 0;
	if (mark->epoch < l.last.epoch ||
	    (l.restored.text[0] != '\0' && strcmp(l.restored.text, mark->part.text) == 0))
		return true;
	return !lineage_is_before(&l.last, mark) &&
	       (age >= strlen(l.tags) / LINEAGE_TAG_DIGITS ||
	        strncmp(l.tags + age * LINEAGE_TAG_DIGITS, mark->tag, LINEAGE_TAG_DIGITS) == 0);
}

void lineage_adopt(struct lineage *l, const struct lineage_mark *mark)
{
	if (lineage_is_before(mark, &l->last) || strcmp(mark->tag, l->last.tag) == 0)
		return;
	l->last = *mark;
	(void)snprintf(l->tags, sizeof(l->tags), "%s", mark->tag);
}

void lineage_advance(struct lineage *l, const char *part)
{
	format_random_hex(l->last.tag, LINEAGE_TAG_DIGITS / 2);
	l->last.serial++;
	l->last.unix_min = clock_unix_min();
	(void)snprintf(l->last.part.text, sizeof(l->last.part.text), "%s", part);
	(void)lineage_machine(l->last.machine);
	memmove(l->tags + LINEAGE_TAG_DIGITS, l->tags, sizeof(l->tags) - 1 - LINEAGE_TAG_DIGITS);
	memcpy(l->tags, l->last.tag, LINEAGE_TAG_DIGITS);
	l->restored.text[0] = l->last.next_place[0] = '\0';
}

/* If both copies are told to continue, their epochs may be equal. The old tags stay, so that each
 * then finds the other's marks unknown. */
void lineage_settle(struct lineage *l, const struct lineage_mark *other)
{
	l->last.epoch = (other->epoch > l->last.epoch ? other->epoch : l->last.epoch) + 1;
	lineage_advance(l, "");
}

/* --- the file --------------------------------------------------------------------------------- */

/* Copies that were made before their first upgrade must arrive at the same secret. */
static void make_secret(char out[static LINEAGE_MAC_TEXT], const struct settings *s)
{
	uint8_t secret[HASH256_BYTES];
	struct hash h;

	if (s->has_backup_key) {
		hash256_purpose(&h, "server-secret");
		hash_field(&h, s->backup_key, sizeof(s->backup_key));
		hash256_final(&h, secret);
	} else {
		rng_bytes(secret, sizeof(secret));
	}
	hex_encode(out, secret, sizeof(secret));
	mem_wipe(secret, sizeof(secret));
}

void lineage_read(struct lineage *out, const struct settings *s)
{
	json_t *file = json_read(&s->home, LINEAGE_FILE);

	*out = (struct lineage){ .last = lineage_mark_decode(json_object_get(file, "last")) };
	(void)snprintf(out->secret, sizeof(out->secret), "%s", json_text(file, "secret"));
	(void)snprintf(out->tags, sizeof(out->tags), "%s", json_text(file, "tags"));
	(void)snprintf(out->restored.text, sizeof(out->restored.text), "%s",
	               json_text(file, "restored"));
	if (strlen(out->secret) != sizeof(out->secret) - 1)
		make_secret(out->secret, s);
	json_decref(file);
}

void lineage_wipe(struct lineage *l)
{
	mem_wipe(l->secret, sizeof(l->secret));
}

struct lineage_mark lineage_last(const struct settings *s)
{
	struct lineage l;

	lineage_read(&l, s);
	lineage_wipe(&l);
	return l.last;
}

enum status lineage_save(const struct lineage *l, const struct dir *home, struct fault *fault)
{
	json_t *file = json_pack("{ss so ss ss}", "secret", l->secret,
	                         "last", lineage_mark_encode(&l->last), "tags", l->tags,
	                         "restored", l->restored.text);
	const enum status st = json_save(home, LINEAGE_FILE, file, fault);

	json_decref(file);
	return st;
}

enum status lineage_create(const struct settings *s, struct fault *fault)
{
	char secret[LINEAGE_MAC_TEXT], text[FORMAT_BYTES];
	enum status st = dir_make(&s->home, fault, FOLDERS_PRIVATE, FILE_PRIVATE);

	if (st != ST_OK || dir_has(&s->home, LINEAGE_FILE))
		return st;
	make_secret(secret, s);
	(void)format_into(text, "{\"secret\": \"%s\"}", secret);
	st = file_write(dir_path(&s->home, LINEAGE_FILE).text, text, strlen(text), FILE_NEW,
	                FILE_PRIVATE);
	mem_wipe(secret, sizeof(secret));
	mem_wipe(text, sizeof(text));
	return st == ST_OK || st == ST_EXISTS ? ST_OK : dir_refuse(&s->home, fault, st, LINEAGE_FILE);
}

/* --- authentication --------------------------------------------------------------------------- */

/* The fields are framed and their number is fixed, so no input is an extension of another. */
const char *lineage_mac(char out[static LINEAGE_MAC_TEXT], const struct lineage *l,
                        const char *context, const char *text)
{
	uint8_t digest[HASH256_BYTES];
	struct hash h;

	hash256_purpose(&h, "server-lineage");
	hash_field(&h, l->secret, sizeof(l->secret) - 1);
	hash_field_text(&h, context);
	hash_field_text(&h, text);
	hash256_final(&h, digest);
	hex_encode(out, digest, sizeof(digest));
	return out;
}

bool lineage_is_mac(const char *mac, const struct lineage *l, const char *context, const char *text)
{
	char expected[LINEAGE_MAC_TEXT];

	return strlen(mac) == sizeof(expected) - 1 &&
	       mem_is_equal(mac, lineage_mac(expected, l, context, text), sizeof(expected));
}

json_t *lineage_sign(const struct lineage *l, const char *context)
{
	json_t *mark = lineage_mark_encode(&l->last), *object = NULL;
	char *text = json_dumps(mark, JSON_COMPACT), mac[LINEAGE_MAC_TEXT];

	if (text != NULL)
		object = json_pack("{ss ss}", "mark", text, "mac", lineage_mac(mac, l, context, text));
	free(text);
	json_decref(mark);
	return object;
}

bool lineage_verify(struct lineage_mark *out, const struct lineage *l, const char *context,
                    const json_t *object)
{
	const char *text = json_text(object, "mark");
	json_t *mark = lineage_is_mac(json_text(object, "mac"), l, context, text) ?
	               json_loads(text, 0, NULL) : NULL;

	if (mark == NULL)
		return false;
	*out = lineage_mark_decode(mark);
	json_decref(mark);
	return true;
}
