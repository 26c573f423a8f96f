/*
 * earlier.c: reads and verifies the votes before the one that is published (earlier.h).
 */
#include "voter-client/observer/earlier.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/explain/declaration.h"
#include "crypto/base64.h"

#include <stdlib.h>
#include <string.h>

enum { ARCHIVE_BYTES_MAX = 1 << 30 };

static enum status read_next(struct earlier *e, struct fault *fault)
{
	struct succession *s = &e->votes;
	const unsigned int i = e->count++;
	struct audit *a = e->audit[i] = alloc_zero(1, sizeof(*a));
	FILE *file = NULL;
	enum status st = a == NULL ? ST_NO_MEMORY :
	                             file_read(s->path, &e->archive[i], &e->len[i], ARCHIVE_BYTES_MAX);

	if (st == ST_OK && (file = fmemopen(e->archive[i], e->len[i], "rb")) == NULL)
		st = ST_IO;
	if (st == ST_OK) {
		st = audit_run(a, file, &(struct audit_options){ .fingerprint = s->expected });
		(void)fclose(file);
	}
	if (st != ST_OK) {
		(void)fault_set(fault, st, "%s could not be read: %s", s->path, fault_reason(st));
	} else if ((st = succession_accept(s, a, fault)) == ST_OK && s->is_unfinished) {
		st = fault_set(fault, a->verdict == AUDIT_PROBLEM ? ST_ELECTION : ST_INCOMPLETE,
		               "%s does not pass all checks", s->path);
		fault_next(fault, "Get a newer copy of vote %u from the public page or from a trustee.",
		           i + 1);
	}
	e->total_len += e->len[i];
	return st;
}

enum status earlier_read(struct earlier *out, const char *archive, struct fault *fault)
{
	struct succession *s = &out->votes;
	enum status st;

	if (!votes_begin(s, archive))
		return ST_OK;
	while ((st = succession_next(s, fault)) == ST_OK && s->count + 1 < s->given_number)
		if ((st = read_next(out, fault)) != ST_OK)
			break;
	return st;
}

enum status earlier_declare(struct earlier *e, struct result *last)
{
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < e->count; i++)
		if ((st = result_new(&e->result[i], e->audit[i]->election, false)) == ST_OK)
			st = declare_evening(e->result, i + 1);
	e->result[e->count] = last;
	return st == ST_OK ? declare_evening(e->result, e->count + 1) : st;
}

char *earlier_base64(const struct earlier *e)
{
	size_t size = 1;
	char *text, *end;

	for (unsigned int i = 0; i < e->count; i++)
		size += BASE64_CHARS(e->len[i]);
	if ((end = text = malloc(size)) == NULL)
		return NULL;
	for (unsigned int i = 0; i < e->count; i++) {
		base64_encode(end, e->archive[i], e->len[i]);
		end += strlen(end);
		*end++ = '\n';
	}
	*end = '\0';
	return text;
}

void earlier_free(struct earlier *e)
{
	while (e->count > 0) {
		free(e->archive[--e->count]);
		result_free(e->result[e->count]);
		if (e->audit[e->count] != NULL)
			audit_free(e->audit[e->count]);
		free(e->audit[e->count]);
	}
	succession_free(&e->votes);
}
