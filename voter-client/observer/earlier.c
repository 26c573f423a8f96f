/*
 * earlier.c: reads and verifies the votes around the one that is published (earlier.h).
 */
#include "voter-client/observer/earlier.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/explain/declaration.h"
#include "common/words/words.h"
#include "crypto/base64.h"

#include <stdlib.h>
#include <string.h>

enum { ARCHIVE_BYTES_MAX = 1 << 30 };

static enum status read_next(struct earlier *e, struct fault *fault)
{
	struct succession *s = &e->votes;
	const unsigned int i = s->count;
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
	e->total_len += st == ST_OK ? e->len[i] : 0;
	return st;
}

enum status earlier_read(struct earlier *out, const char *archive, struct fault *fault)
{
	struct succession *s = &out->votes;
	enum status st;

	if (!(out->is_series = votes_begin(s, archive)))
		return ST_OK;
	while ((st = succession_next(s, fault)) == ST_OK && s->count + 1 < s->given_number)
		if ((st = read_next(out, fault)) != ST_OK)
			break;
	out->count = s->count;
	out->all = out->count + 1;
	return st;
}

/* The number of the last archive here that claims to be a run-off of this vote, or of one of its
 * run-offs. Without one, it is this vote's own. */
static unsigned int find_last_run_off(const struct succession *s)
{
	bool is_related[MANIFEST_VOTES_MAX + 1] = { false };
	unsigned int last = s->given_number;
	char path[LIMIT_PATH_BYTES];

	is_related[last] = true;
	for (unsigned int n = last + 1; n <= s->last && succession_beside(path, s->given, n); n++) {
		struct manifest *m = succession_peek(path);

		is_related[n] = m != NULL && m->format >= MANIFEST_FORMAT_10 &&
		                is_related[m->previous.run_off_vote] &&
		                memcmp(manifest_poster_id(m), s->first, sizeof(s->first)) == 0;
		last = is_related[n] ? n : last;
		manifest_free(m);
	}
	return last;
}

/* A run-off that is unfinished or damaged must not keep this vote from being published. */
static enum status read_later(struct earlier *e, const struct audit *a)
{
	struct succession *s = &e->votes;
	const unsigned int last = find_last_run_off(s);
	struct fault fault;
	enum status st = e->count == 0 ? succession_accept(s, a, &fault) : ST_OK;

	while (st == ST_OK && s->count < last && (st = succession_next(s, &fault)) == ST_OK &&
	       (st = read_next(e, &fault)) == ST_OK)
		e->all++;
	if (e->all < last)
		(void)fprintf(stderr,
		              words_in(words_user_language(), "The run-off in vote %u is left out, because "
		                                              "it could not be verified.\n"),
		              last);
	return st == ST_NO_MEMORY ? st : ST_OK;
}

enum status earlier_declare(struct earlier *e, const struct audit *a, struct result *own,
                            struct fault *fault)
{
	const struct election *elections[MANIFEST_VOTES_MAX];
	enum status st;

	e->result[e->count] = own;
	e->all = e->count + 1;
	if (!e->is_series)
		return ST_OK;
	st = read_later(e, a);
	for (unsigned int i = 0; i < e->all; i++)
		elections[i] = (i == e->count ? a : e->audit[i])->election;
	return st == ST_OK && declare_evening(e->result, elections, e->all) == ST_OK ?
	           ST_OK :
	           fault_set(fault, ST_NO_MEMORY, "not enough memory");
}

char *earlier_base64(const struct earlier *e)
{
	size_t size = 1;
	char *text, *end;

	for (unsigned int i = 0; i < e->all; i++)
		size += BASE64_CHARS(e->len[i]);
	if ((end = text = malloc(size)) == NULL)
		return NULL;
	for (unsigned int i = 0; i < e->all; i++) {
		if (i == e->count)
			continue;
		base64_encode(end, e->archive[i], e->len[i]);
		end += strlen(end);
		*end++ = '\n';
	}
	*end = '\0';
	return text;
}

void earlier_free(struct earlier *e)
{
	for (unsigned int i = 0; i < MANIFEST_VOTES_MAX; i++) {
		free(e->archive[i]);
		if (e->audit[i] == NULL)
			continue;
		result_free(e->result[i]);
		audit_free(e->audit[i]);
		free(e->audit[i]);
	}
	succession_free(&e->votes);
}
