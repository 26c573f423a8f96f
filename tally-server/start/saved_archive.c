/*
 * saved_archive.c: decides whether a download continues the saved archive (saved_archive.h).
 */
#include "tally-server/start/saved_archive.h"

#include "common/base/cli.h"
#include "common/base/file.h"
#include "common/define/manifest.h"
#include "common/ledger/archive.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "crypto/hash.h"

#include <stdlib.h>
#include <string.h>

static const char SUFFIX[] = ".kalpis";
enum { NAME_HASH_BYTES = 8 };

struct digests {
	uint8_t (*at)[HASH256_BYTES];
	size_t count, capacity;
};

/* What an archive holds, as far as it can be read. */
struct contents {
	struct digests blocks; /* ids of the blocks that are intact and linked to block 0 */
	struct digests others; /* hashes of the other records, but not of those blocks' certificates */
	size_t final_blocks;   /* so many are covered by a valid certificate */
	struct certificate last; /* the last one that finalises a block */
	size_t last_height;
	size_t cursor;              /* the block of the latest certificate */
	struct committee committee; /* n is 0 if this release cannot read the manifest */
};

enum relation { CONTINUES, OTHER_ELECTION, LACKS_SOME, DIFFERS };

/* --- reading ---------------------------------------------------------------------------------- */

static enum status add(struct digests *d, const uint8_t digest[static HASH256_BYTES])
{
	if (d->count == d->capacity) {
		const size_t capacity = d->capacity == 0 ? 64 : 2 * d->capacity;
		void *more = realloc(d->at, capacity * sizeof(*d->at));

		if (more == NULL)
			return ST_NO_MEMORY;
		d->at = more;
		d->capacity = capacity;
	}
	memcpy(d->at[d->count++], digest, HASH256_BYTES);
	return ST_OK;
}

static void read_committee(struct contents *c, const struct archive_record *rec)
{
	struct manifest *m = NULL;
	struct tx tx;

	if (archive_genesis(&tx, rec) != ST_OK ||
	    manifest_load(&m, NULL, tx.payload, tx.payload_len) != ST_OK ||
	    manifest_committee(&c->committee, m) != ST_OK)
		c->committee.n = 0;
	manifest_free(m);
}

static bool is_next_block(const struct contents *c, const struct archive_record *rec)
{
	uint8_t body[BLOCK_HASH_BYTES];

	if (rec->kind != ARCHIVE_BLOCK)
		return false;
	block_body_hash(body, rec->body, rec->body_len);
	return memcmp(body, rec->header.body_hash, sizeof(body)) == 0 &&
	       (c->blocks.count == 0 ||
	        memcmp(rec->header.parent, c->blocks.at[c->blocks.count - 1], BLOCK_ID_BYTES) == 0);
}

/* Certificates ascend, so the search only goes forward.  After a miss, it finds nothing more. */
static bool seek_block(struct contents *c, const uint8_t id[static BLOCK_ID_BYTES])
{
	while (c->cursor < c->blocks.count && memcmp(c->blocks.at[c->cursor], id, BLOCK_ID_BYTES) != 0)
		c->cursor++;
	return c->cursor < c->blocks.count;
}

/* Copies hold different certificates for one chain, so those are compared by what they cover. */
static enum status take(struct contents *c, const struct archive_record *rec)
{
	uint8_t digest[HASH256_BYTES];
	struct certificate certificate;

	if (is_next_block(c, rec)) {
		if (c->blocks.count == 0)
			read_committee(c, rec);
		block_id(digest, &rec->header);
		return add(&c->blocks, digest);
	}
	if (rec->kind == ARCHIVE_END)
		return ST_OK;
	if (rec->kind == ARCHIVE_CERTIFICATE && c->committee.n > 0 &&
	    certificate_decode(&certificate, rec->bytes, rec->len) == ST_OK &&
	    certificate.type != VOTE_NULLIFY && seek_block(c, certificate.block)) {
		if (certificate.type == VOTE_FINALIZE) {
			c->last = certificate;
			c->last_height = c->cursor;
		}
		return ST_OK;
	}
	hash256(digest, rec->bytes, rec->len);
	return add(&c->others, digest);
}

static int compare_digests(const void *a, const void *b)
{
	return memcmp(a, b, HASH256_BYTES);
}

/* A file that is missing or no archive has no contents. */
static enum status read_contents(struct contents *c, const char *path)
{
	FILE *file = fopen(path, "rbe");
	struct archive_reader in = { .offset = 0 };
	struct archive_record rec;
	enum status st = ST_OK, read;

	if (file == NULL)
		return file_is_there(path) ? ST_IO : ST_OK;
	read = archive_read_begin(&in, file);
	while (st == ST_OK && read == ST_OK && (read = archive_read_next(&in, &rec)) == ST_OK)
		st = take(c, &rec);
	archive_read_end(&in);
	(void)fclose(file);
	if (c->last.type == VOTE_FINALIZE && certificate_check(&c->last, &c->committee) == ST_OK)
		c->final_blocks = c->last_height + 1;
	if (c->others.count > 0)
		qsort(c->others.at, c->others.count, sizeof(*c->others.at), compare_digests);
	return read == ST_IO || read == ST_NO_MEMORY ? read : st;
}

static void free_contents(struct contents *c)
{
	free(c->blocks.at);
	free(c->others.at);
	*c = (struct contents){ .final_blocks = 0 };
}

/* --- comparing -------------------------------------------------------------------------------- */

static size_t common_blocks(const struct contents *a, const struct contents *b)
{
	size_t n = 0;

	while (n < a->blocks.count && n < b->blocks.count &&
	       memcmp(a->blocks.at[n], b->blocks.at[n], BLOCK_ID_BYTES) == 0)
		n++;
	return n;
}

static bool has_all(const struct digests *sorted, const struct digests *wanted)
{
	for (size_t i = 0; i < wanted->count; i++)
		if (sorted->count == 0 || bsearch(wanted->at[i], sorted->at, sorted->count,
		                                  sizeof(*sorted->at), compare_digests) == NULL)
			return false;
	return true;
}

static enum relation relate(const struct contents *saved, const struct contents *fresh)
{
	const size_t common = common_blocks(saved, fresh);

	if (common < saved->blocks.count && common < fresh->blocks.count)
		return common == 0 ? OTHER_ELECTION : DIFFERS;
	return common == saved->blocks.count && fresh->final_blocks >= saved->final_blocks &&
	               has_all(&fresh->others, &saved->others) ?
	           CONTINUES :
	           LACKS_SOME;
}

/* --- storing ---------------------------------------------------------------------------------- */

/* Turns HOST.kalpis into HOST.HASH.kalpis. */
static enum status add_to_name(char file[static LIMIT_PATH_BYTES], const uint8_t *hash)
{
	const size_t stem = strlen(file) - strlen(SUFFIX);
	char hex[2 * NAME_HASH_BYTES + 1];

	hex_encode(hex, hash, NAME_HASH_BYTES);
	return bounded_printf(file + stem, LIMIT_PATH_BYTES - stem, ".%s%s", hex, SUFFIX) ? ST_OK :
	                                                                                    ST_LIMIT;
}

/* Names a download after its bytes, so that it can replace only an identical file. */
static enum status name_by_bytes(char file[static LIMIT_PATH_BYTES], const char *download)
{
	FILE *in = fopen(download, "rbe");
	uint8_t buffer[BUFSIZ], digest[HASH256_BYTES];
	struct hash h;
	bool is_read;

	if (in == NULL)
		return ST_IO;
	hash256_init(&h);
	for (size_t len = sizeof(buffer); len == sizeof(buffer);) {
		len = fread(buffer, 1, sizeof(buffer), in);
		hash_update(&h, buffer, len);
	}
	hash256_final(&h, digest);
	is_read = ferror(in) == 0;
	(void)fclose(in);
	return is_read ? add_to_name(file, digest) : ST_IO;
}

static void report_conflict(const struct contents *saved, const struct contents *fresh,
                            const char *kept, const char *file)
{
	const size_t common = common_blocks(saved, fresh);

	(void)fprintf(stderr,
	              fault_word("WARNING: the two copies of this election differ from block "
	                         "%llu on."),
	              (unsigned long long)common);
	(void)fprintf(stderr, "\n%s\n  kalpis observer compare %s %s -f FINGERPRINT\n",
	              saved->final_blocks > common && fresh->final_blocks > common ?
	                  fault_word("The nodes signed both. Keep both files as evidence, and run:") :
	                  fault_word("One of them may only be damaged. Keep both files, and run:"),
	              cli_typed((char[CLI_TYPED_BYTES]){ 0 }, kept),
	              cli_typed((char[CLI_TYPED_BYTES]){ 0 }, file));
}

/* Chooses the download's name, and says why if the saved copy stays. */
static enum status choose_name(char file[static LIMIT_PATH_BYTES], const char *download,
                               struct contents *saved, const struct contents *fresh)
{
	char first[LIMIT_PATH_BYTES], kept[LIMIT_PATH_BYTES];
	enum relation relation = relate(saved, fresh);
	enum status st = ST_OK;

	if (relation == CONTINUES)
		return ST_OK;
	memcpy(first, file, sizeof(first));
	if (relation == OTHER_ELECTION) { /* each election of this address has a copy of its own */
		free_contents(saved);
		if ((st = add_to_name(file, fresh->blocks.at[0])) != ST_OK ||
		    (st = read_contents(saved, file)) != ST_OK)
			return st;
		relation = relate(saved, fresh);
	}
	memcpy(kept, file, sizeof(kept));
	memcpy(file, relation == CONTINUES ? kept : first, sizeof(first));
	if (relation != CONTINUES && (st = name_by_bytes(file, download)) != ST_OK)
		return st;
	(void)fprintf(stderr, "%s\n  %s\n",
	              relation == CONTINUES ?
	                  fault_word(
						  "That file has another election, so it was kept. The download is in:") :
	                  fault_word("Your saved copy has records that the download lacks, so it was "
	                             "kept. The download is in:"),
	              file);
	if (relation == DIFFERS)
		report_conflict(saved, fresh, kept, file);
	return ST_OK;
}

enum status saved_archive_store(char file[static LIMIT_PATH_BYTES], const char *download,
                                struct fault *fault)
{
	struct contents saved = { .final_blocks = 0 }, fresh = { .final_blocks = 0 };
	enum status st = read_contents(&saved, file);

	if (st == ST_OK && saved.blocks.count > 0 && (st = read_contents(&fresh, download)) == ST_OK)
		st = choose_name(file, download, &saved, &fresh);
	if (st == ST_OK)
		st = file_name(download, file, FILE_REPLACE);
	free_contents(&saved);
	free_contents(&fresh);
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "%s cannot be written", file);
	fault_why(fault, "%s", fault_reason(st));
	return st;
}

bool saved_archive_conflicts(const char *one, const char *other)
{
	struct contents a = { .final_blocks = 0 }, b = { .final_blocks = 0 };
	const bool conflicts = read_contents(&a, one) != ST_OK || read_contents(&b, other) != ST_OK ||
	                       relate(&a, &b) == DIFFERS || relate(&a, &b) == OTHER_ELECTION;

	free_contents(&a);
	free_contents(&b);
	return conflicts;
}
