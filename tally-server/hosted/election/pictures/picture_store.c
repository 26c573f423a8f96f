/*
 * picture_store.c: keeps each picture in a file of its own.
 */
#include "tally-server/hosted/election/pictures/picture_store.h"

#include "tally-server/hosted/election/state/facts.h"

#include <string.h>

enum { STORED_MAX = 600, LISTED_MAX = 10 * STORED_MAX };

enum status picture_store_put(const struct dir *work, const uint8_t *bytes, size_t len,
                              struct fault *fault)
{
	const struct dir store = dir_child(work, STATE_PICTURES);
	const enum status st = dir_make(work, fault, STATE_PICTURES, FILE_PRIVATE);
	struct file_names names = { 0 };
	const bool is_full = dir_list(work, STATE_PICTURES, &names, LISTED_MAX) != ST_OK ||
	                     names.count >= STORED_MAX;
	char hash[PICTURE_HASH_TEXT];

	file_names_free(&names);
	if (st != ST_OK)
		return st;
	if (is_full) {
		(void)fault_set(fault, ST_QUOTA, "too many pictures were uploaded for this election");
		fault_next(fault, "Wait an hour, and then edit the draft. That deletes the unused ones.");
		return ST_QUOTA;
	}
	picture_hash(hash, bytes, len);
	return dir_write(&store, fault, hash, bytes, len, FILE_PRIVATE);
}

bool picture_store_get(struct picture *out, const struct dir *work, const char *hash)
{
	const struct dir store = dir_child(work, STATE_PICTURES);
	const size_t digits = strspn(hash, "0123456789abcdef");

	if (digits != PICTURE_HASH_TEXT - 1 || hash[digits] != '\0' ||
	    file_read_into(dir_path(&store, hash).text, out->bytes, &out->len,
	                   sizeof(out->bytes)) != ST_OK)
		return false;
	picture_hash(out->hash, out->bytes, out->len);
	return strcmp(out->hash, hash) == 0;
}

void picture_store_prune(const struct dir *work, const json_t *kept, uint64_t before_ns)
{
	const struct dir store = dir_child(work, STATE_PICTURES);
	struct file_names names;

	if (!facts_is(work, FACT_PICTURES) ||
	    dir_list_all(work, STATE_PICTURES, &names, LISTED_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < names.count; i++)
		if (json_object_get(kept, names.name[i]) == NULL &&
		    dir_changed_ns(&store, names.name[i]) < before_ns)
			(void)dir_remove(&store, names.name[i]);
	file_names_free(&names);
}
