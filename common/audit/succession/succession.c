/*
 * succession.c: finds the archives of a meeting's votes, and checks their links (succession.h).
 */
#include "common/audit/succession/succession.h"

#include "common/base/file.h"
#include "common/text/bounded.h"

#include <string.h>
#include <sys/stat.h>

const char *succession_name(char out[static SUCCESSION_NAME_BYTES], unsigned int number)
{
	(void)snprintf(out, SUCCESSION_NAME_BYTES, "vote-%u.kalpis", number);
	return out;
}

bool succession_beside(char out[static LIMIT_PATH_BYTES], const char *file, unsigned int number)
{
	const char *slash = strrchr(file, '/');
	char name[SUCCESSION_NAME_BYTES];

	return bounded_printf(out, LIMIT_PATH_BYTES, "%.*s%s",
	                      slash == NULL ? 0 : (int)(slash + 1 - file), file,
	                      succession_name(name, number));
}

struct manifest *succession_peek_file(FILE *file)
{
	struct archive_reader in = { .offset = 0 };
	struct archive_record record;
	struct manifest *m = NULL;
	struct tx tx;

	if (archive_read_begin(&in, file) != ST_OK || archive_read_next(&in, &record) != ST_OK ||
	    archive_genesis(&tx, &record) != ST_OK ||
	    manifest_load(&m, NULL, tx.payload, tx.payload_len) != ST_OK)
		m = NULL;
	archive_read_end(&in);
	(void)fclose(file);
	return m;
}

struct manifest *succession_peek(const char *path)
{
	struct stat info;
	FILE *file;

	if (stat(path, &info) != 0 || !S_ISREG(info.st_mode) || (file = fopen(path, "rbe")) == NULL)
		return NULL;
	return succession_peek_file(file);
}

/* Sets s->path, and returns whether that file exists. */
static bool locate(struct succession *s, unsigned int number)
{
	if (number == s->given_number)
		return bounded_printf(s->path, sizeof(s->path), "%s", s->given);
	return succession_beside(s->path, s->given, number) && file_is_there(s->path);
}

/* A damaged file counts, so that it is reported. A leftover from another meeting does not. */
static bool has_archive(struct succession *s, unsigned int number)
{
	struct manifest *m;
	bool is_ours;

	if (!locate(s, number))
		return false;
	m = succession_peek(s->path);
	is_ours = m == NULL || memcmp(manifest_poster_id(m), s->first, sizeof(s->first)) == 0;
	manifest_free(m);
	return is_ours;
}

bool succession_begin(struct succession *out, const char *path)
{
	return succession_begin_with(out, path, succession_peek(path));
}

bool succession_begin_with(struct succession *out, const char *path, struct manifest *m)
{
	*out = (struct succession){ .given = path };
	if (m != NULL && m->hall.is_set) {
		out->given_number = manifest_vote_number(m);
		memcpy(out->first, manifest_poster_id(m), sizeof(out->first));
		memcpy(out->expected, out->first, sizeof(out->expected));
	}
	manifest_free(m);
	if (out->given_number == 0 || !has_archive(out, 1))
		return false;
	out->last = MANIFEST_VOTES_MAX;
	while (out->last > out->given_number && !has_archive(out, out->last))
		out->last--;
	return out->last > 1;
}

enum status succession_next(struct succession *s, struct fault *fault)
{
	if (s->is_unfinished || s->count >= s->last)
		return ST_NOT_FOUND;
	if (s->count > 0 && !s->has_successor) {
		(void)fault_set(fault, ST_INCOMPLETE, "this copy of vote %u names no further vote",
		                s->count);
		fault_why(fault,
		          "Another file here claims to be vote %u. Either this copy ends too early, or "
		          "that vote was never approved.",
		          s->last);
		fault_next(fault, "Get a newer copy of vote %u from the public page or from a trustee.",
		           s->count);
		return ST_INCOMPLETE;
	}
	if (has_archive(s, s->count + 1))
		return ST_OK;
	(void)fault_set(fault, ST_INCOMPLETE, "the archive of vote %u is missing", s->count + 1);
	if (file_is_there(s->path))
		fault_why(fault, "The file of that name belongs to another meeting.");
	else
		fault_why(fault, "Without it, the later votes cannot be checked against the poster.");
	fault_next(fault, "Get it from the public page or from the result folder, and save it as %s",
	           s->path);
	return ST_INCOMPLETE;
}

static enum status refuse(const struct succession *s, bool is_approved, struct fault *fault)
{
	(void)fault_set(fault, ST_ELECTION, "%s is not vote %u of this meeting", s->path, s->count + 1);
	if (is_approved)
		fault_why(fault, "The trustees approved it, but its rules or its number do not match the "
		                 "earlier votes.");
	else
		fault_why(fault, "The poster and the earlier votes lead to another fingerprint.");
	fault_next(fault, "Check that the file has the right name. If it has, keep all the files and "
	                  "show them to a trustee: they may be evidence of fraud.");
	return ST_ELECTION;
}

enum status succession_accept(struct succession *s, const struct audit *a, struct fault *fault)
{
	const uint8_t *successor;
	struct refusal why;
	enum status st = ST_OK;

	s->is_unfinished = true;
	if (a->cause == CAUSE_NO_ARCHIVE) {
		(void)audit_explain(fault, a, s->path);
		return fault->st = ST_INCOMPLETE;
	}
	if (a->cause == CAUSE_STRANGER || a->cause == CAUSE_LATER_VOTE)
		return refuse(s, false, fault);
	if (a->manifest == NULL) /* its verdict says why */
		return ST_OK;
	if (s->count > 0)
		st = manifest_follows(a->manifest, &why, (const struct manifest *const *)s->manifest,
		                      s->count);
	if (st != ST_OK && st != ST_NO_MEMORY)
		return refuse(s, true, fault);
	if (st != ST_OK ||
	    manifest_load(&s->manifest[s->count], NULL, a->manifest->bytes, a->manifest->len) != ST_OK)
		return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	s->count++;
	s->is_unfinished = a->verdict != AUDIT_GOOD;
	s->passed += !s->is_unfinished;
	successor = s->is_unfinished ? NULL : election_successor(a->election);
	s->has_successor = successor != NULL;
	if (successor != NULL)
		memcpy(s->expected, successor, sizeof(s->expected));
	return ST_OK;
}

void succession_free(struct succession *s)
{
	while (s->count > 0)
		manifest_free(s->manifest[--s->count]);
}
