/*
 * election_pictures.c: writes, reads and copies an election's brand and photographs.
 */
#include "tally-server/hosted/election/pictures/election_pictures.h"

#include "common/text/hex.h"
#include "crypto/hash.h"
#include "tally-server/hosted/election/pictures/picture_store.h"

#include <stdlib.h>

const struct brand *election_pictures_brand(struct brand *buffer, const struct dir *work)
{
	uint8_t bytes[BRAND_WIRE_BYTES];
	size_t len;

	return file_read_into(dir_path(work, STATE_BRAND).text, bytes, &len, sizeof(bytes)) == ST_OK &&
	       brand_decode(buffer, bytes, len) == ST_OK ? buffer : NULL;
}

enum status election_pictures_save_brand(const struct dir *work, const struct brand *brand,
                                         struct fault *fault)
{
	uint8_t bytes[BRAND_WIRE_BYTES];
	struct writer w;

	writer_init(&w, bytes, sizeof(bytes));
	brand_encode(&w, brand);
	return dir_write(work, fault, STATE_BRAND, bytes, w.pos, FILE_PRIVATE);
}

size_t election_pictures_count_photographs(const struct manifest *m)
{
	size_t count = 0;

	for (const struct manifest_contest *c = m->contests; c < m->contests + m->contests_len; c++)
		for (uint16_t i = 0; i < c->options_len; i++)
			count += c->options[i].picture != NULL;
	return count;
}

static bool put_photographs(struct writer *w, const struct dir *work, const struct manifest *m)
{
	char hash[PICTURE_HASH_TEXT];
	struct picture p;

	for (const struct manifest_contest *c = m->contests; c < m->contests + m->contests_len; c++)
		for (uint16_t i = 0; i < c->options_len; i++) {
			if (c->options[i].picture == NULL)
				continue;
			hex_encode(hash, c->options[i].picture, HASH256_BYTES);
			if (!picture_store_get(&p, work, hash))
				return false;
			writer_vec32(w, p.bytes, p.len);
		}
	return !w->failed;
}

enum status election_pictures_save_photographs(const struct dir *work, const struct manifest *m,
                                               struct fault *fault)
{
	uint8_t *bytes;
	struct writer w;
	enum status st;

	(void)dir_remove(work, STATE_PHOTOGRAPHS);
	if (election_pictures_count_photographs(m) == 0)
		return ST_OK;
	if ((bytes = malloc(ELECTION_PHOTOGRAPHS_BYTES)) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	writer_init(&w, bytes, ELECTION_PHOTOGRAPHS_BYTES);
	st = put_photographs(&w, work, m) ?
	     dir_write(work, fault, STATE_PHOTOGRAPHS, bytes, w.pos, FILE_PRIVATE) :
	     fault_set(fault, ST_IO, "the photographs cannot be read");
	free(bytes);
	return st;
}

static enum status copy(const struct dir *to, const struct dir *from, const char *name,
                        struct fault *fault)
{
	return dir_has(from, name) && !dir_has(to, name) ? dir_publish(to, fault, name, from, name) :
	                                                   ST_OK;
}

enum status election_pictures_copy(const struct dir *to, const struct dir *from,
                                   struct fault *fault)
{
	const enum status st = copy(to, from, STATE_BRAND, fault);

	return st == ST_OK ? copy(to, from, STATE_PHOTOGRAPHS, fault) : st;
}
