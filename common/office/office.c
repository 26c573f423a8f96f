/*
 * office.c: files are read with a limit, and an archive is audited before anything is signed by it.
 */
#include "common/office/office.h"

#include "common/audit/cache.h"
#include "common/base/broker.h"
#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/office/office_judge.h"
#include "common/text/base32.h"
#include "common/text/hex.h"

#include <errno.h>
#include <string.h>

/* --- files ----------------------------------------------------------------------------------- */

enum status office_read(uint8_t **out, size_t *len, const char *path, size_t max,
                        struct fault *fault)
{
	enum status st = file_read(path, out, len, max);

	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "%s cannot be read", path);
	if (st == ST_LIMIT && max >= 1 << 20)
		fault_next(fault, "It is larger than the limit of %zu MB. Check that it is the right "
		           "file.", max >> 20);
	else if (st == ST_LIMIT)
		fault_next(fault, "A file of this kind has at most %zu bytes. Check that it is the right "
		           "file.", max);
	else
		fault_next(fault, "%s", file_advice(path, st));
	return st;
}

enum status office_write(const char *path, const void *bytes, size_t len, struct fault *fault)
{
	enum status st = file_write(path, bytes, len, FILE_SAME, FILE_PUBLIC);

	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "%s cannot be written: %s", path,
	                fault_reason(st));
	if (st == ST_EXISTS)
		fault_next(fault, "Choose another name with --out, or move the old file. Existing files "
		           "are never overwritten.");
	else
		fault_next(fault, "Check that the folder exists and that the disk is not full.");
	return st;
}

/* --- archives -------------------------------------------------------------------------------- */

enum status office_open(FILE **out, const char *path, const char *from, struct fault *fault)
{
	enum status st;

	*out = broker_fopen(path);
	if (*out == NULL) {
		st = file_status(errno);
		(void)fault_set(fault, ST_NOT_FOUND, "%s cannot be opened", path);
		fault_why(fault, "%s", fault_reason(st));
		fault_next(fault, "%s", st == ST_NOT_FOUND ? fault_word(from) : file_advice(path, st));
		return ST_NOT_FOUND;
	}
	if (!file_is_folder(path))
		return ST_OK;
	(void)fclose(*out);
	*out = NULL;
	(void)fault_set(fault, ST_IO, "%s is a folder", path);
	fault_why(fault, "An archive is a single file.");
	fault_next(fault, "Give the file election.kalpis in that folder.");
	return ST_IO;
}

enum status office_judge(const struct audit *a, const char *path, struct fault *fault)
{
	if (a->cause != CAUSE_NONE)
		return audit_explain(fault, a, path);
	if (a->lines[AUDIT_CONSTITUTION].outcome != AUDIT_HELD ||
	    (a->blocks > 1 && a->lines[AUDIT_CERTIFICATES].outcome != AUDIT_HELD)) {
		if (a->lines[AUDIT_CONSTITUTION].outcome != AUDIT_HELD)
			(void)fault_set(fault, ST_INCOMPLETE, "the manifest in %s does not have enough "
			                "signatures", path);
		else
			(void)fault_set(fault, ST_INCOMPLETE, "the newest block in %s does not have enough "
			                "signatures",
			                path);
		if (a->is_cut)
			fault_why(fault, "The file is incomplete: the copy was probably interrupted.");
		else
			fault_why(fault, "Without them, there is no proof that the nodes agree on this "
			          "record.");
		fault_next(fault, "Export the archive from a node again: tally-server export");
		return ST_INCOMPLETE;
	}
	return ST_OK;
}

static uint64_t clock_ns(void)
{
	return clock_mono_us() * 1000;
}

enum status office_archive(struct audit *a, const char *path, const uint8_t *fingerprint,
                           struct fault *fault)
{
	const struct audit_options o = { .fingerprint = fingerprint, .clock_ns = clock_ns };

	return office_archive_with(a, path, &o, fault);
}

enum status office_archive_with(struct audit *a, const char *path, const struct audit_options *o,
                                struct fault *fault)
{
	struct audit_options with = *o;
	char memory[LIMIT_PATH_BYTES];
	enum status st;
	FILE *f;

	*a = (struct audit){ .verdict = AUDIT_UNDECIDED };
	st = office_open(&f, path, "Export the archive from a node: tally-server export", fault);
	if (st != ST_OK)
		return st;
	with.memory = cache_folder(memory) == ST_OK ? memory : NULL;
	with.memory_least = AUDIT_MEMORY_LEAST;
	st = audit_run(a, f, &with);
	(void)fclose(f);
	if (st != ST_OK)
		return fault_set(fault, st, "%s could not be checked: %s", path,
		                 fault_reason(st));
	return office_judge(a, path, fault);
}

/* --- fingerprints ---------------------------------------------------------------------------- */

/* What is wrong with what a person gave: a file's name, a digit too few, something else. */
static void explain_print(struct fault *fault, const char *text)
{
	size_t digits = 0, others = 0;
	char name[CLI_TYPED_BYTES];

	for (const char *at = text; *at != '\0'; at++)
		if (strchr("0123456789abcdefABCDEF", *at) != NULL)
			digits++;
		else if (strchr(" -:", *at) == NULL)
			others++;
	if (others == 0)
		fault_why(fault, "A fingerprint has 64 characters (0-9 and a-f), but this has %zu.",
		          digits);
	else
		fault_why(fault, "A fingerprint consists of exactly 64 characters (0-9 and a-f).");
	if (file_is_there(text))
		fault_next(fault, "Give the contents of that file instead: \"$(cat %s)\"",
		           cli_typed(name, text));
	else
		fault_next(fault, "Copy it from the poster, or from the output of tally-officer define.");
}

enum status office_fingerprint(uint8_t out[static 32], const char *text, struct fault *fault)
{
	enum status st = hex_decode_typed(out, 32, text, strlen(text));

	if (st == ST_OK)
		return ST_OK;
	/* A voting link ends with it in base 32.  Hexadecimal with missing groups is not that form. */
	if (text[strspn(text, "0123456789abcdefABCDEF -")] != '\0' &&
	    base32_decode(out, 32, text, strlen(text)) == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "\"%.100s\" is not a valid fingerprint", text);
	explain_print(fault, text);
	return st;
}

void office_fingerprint_format(char out[static OFFICE_FINGERPRINT_TEXT],
                               const uint8_t fingerprint[static 32])
{
	hex_groups(out, fingerprint, 32);
}
