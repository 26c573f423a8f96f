/*
 * sequential.c: stubs that make kalpis-verify read an archive's records one at a time, without
 * read-ahead, and that omit voter-observer's hints and statistics.
 */
#include "common/audit/figures.h"
#include "common/audit/readahead.h"
#include "common/base/alloc.h"
#include "common/base/filetype.h"
#include "common/text/nearest.h"

#include <stdlib.h>

/* --- reading records -------------------------------------------------------------------------- */

struct readahead {
	struct archive_reader in;
	enum status end;            /* the error that ended reading, or ST_OK */
	enum archive_kind kind;
	uint64_t offset;
};

enum status readahead_new(struct readahead **out, FILE *file, unsigned int jobs)
{
	(void)jobs;
	if ((*out = alloc_zero(1, sizeof(**out))) == NULL)
		return ST_NO_MEMORY;
	(*out)->in.file = file;
	return ST_OK;
}

void readahead_free(struct readahead *a)
{
	if (a != NULL)
		archive_read_end(&a->in);
	free(a);
}

enum status readahead_begin(struct readahead *a)
{
	return archive_read_begin(&a->in, a->in.file);
}

/* An archive is always read from its start. */
enum status readahead_resume(struct readahead *a, const struct readahead_place *place)
{
	(void)a, (void)place;
	return ST_NOT_FOUND;
}

struct readahead_place readahead_place(const struct readahead *a)
{
	(void)a;
	return (struct readahead_place){ .count = 0 };
}

enum status readahead_next(struct readahead *a, const struct election *e,
                           struct archive_record *out)
{
	(void)e;
	if (a->end != ST_OK)
		return a->end;
	a->offset = a->in.offset;
	a->end = archive_read_next(&a->in, out);
	a->kind = a->in.last;
	if (a->end != ST_OK)
		a->offset = a->in.offset;
	return a->end;
}

/* No ballot has been verified in advance, so the state-transition function verifies each. */
struct chain_checked readahead_checked(const struct readahead *a)
{
	(void)a;
	return (struct chain_checked){ .len = 0 };
}

enum archive_kind readahead_kind(const struct readahead *a)
{
	return a->kind;
}

uint64_t readahead_offset(const struct readahead *a)
{
	return a->offset;
}

const uint8_t *readahead_beginning(const struct readahead *a, size_t *len)
{
	*len = a->in.begins;
	return a->in.buf;
}

/* --- hints and statistics: none --------------------------------------------------------------- */

const struct filetype *filetype_of(const void *bytes, size_t len)
{
	(void)bytes, (void)len;
	return NULL;
}

void figures_add(struct reading *r, const struct tx *tx)
{
	(void)r, (void)tx;
}

void figures_compare(const struct reading *r)
{
	(void)r;
}

void nearest_init(struct nearest *n, const char *wanted)
{
	*n = (struct nearest){ .wanted = wanted };
}

void nearest_offer(struct nearest *n, const char *word)
{
	(void)n, (void)word;
}

const char *nearest_best(const struct nearest *n)
{
	return n->best;
}
