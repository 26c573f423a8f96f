/*
 * result_page.c: opens the archive of a result page (result_page.h).
 */
#include "voter-client/observer/result_page.h"

#include "common/audit/succession/succession.h"
#include "common/base/cli.h"
#include "common/base/file.h"
#include "common/base/filetype.h"
#include "common/office/office.h"
#include "common/text/bounded.h"
#include "crypto/base64.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

/* More than `voter-observer publish` ever writes. */
enum { PAGE_BYTES_MAX = 256 << 20 };

static const char RESULT_MARK[] = "<main id=\"page\"";
static const char EMBEDDED[] = "<template id=\"embedded\">";

/* Returns NULL for any other file. */
static char *read_page(const char *path, size_t *len)
{
	uint8_t *text = NULL;

	if (!cli_is_regular_file(path) || filetype_of_file(path) == NULL ||
	    file_read(path, &text, len, PAGE_BYTES_MAX) != ST_OK)
		return NULL;
	if (memmem(text, *len, RESULT_MARK, strlen(RESULT_MARK)) != NULL)
		return (char *)text;
	free(text);
	return NULL;
}

static bool is_too_large(const char *path)
{
	struct stat info;

	return stat(path, &info) == 0 && info.st_size > PAGE_BYTES_MAX &&
	       filetype_of_file(path) == filetype_of("<html", strlen("<html"));
}

bool result_page_is(const char *path)
{
	size_t len;
	char *text = read_page(path, &len);
	const bool is_page = text != NULL || is_too_large(path);

	free(text);
	return is_page;
}

/* Damaged letters give an empty file, which is then refused as no archive. */
static enum status open_embedded(FILE **out, const char *letters)
{
	const size_t count = strcspn(letters, "<");
	uint8_t *bytes = malloc(count + 1);
	size_t len = 0;
	enum status st = ST_IO;

	if (bytes == NULL)
		return ST_NO_MEMORY;
	if (base64_decode(bytes, &len, letters, count) != ST_OK)
		len = 0;
	if ((*out = tmpfile()) != NULL) {
		if (fwrite(bytes, 1, len, *out) == len && fseek(*out, 0, SEEK_SET) == 0)
			st = ST_OK;
		else
			(void)fclose(*out);
	}
	free(bytes);
	return st;
}

static enum status open_beside(FILE **out, const char *path, struct fault *fault)
{
	const char *slash = strrchr(path, '/');
	char beside[LIMIT_PATH_BYTES];

	if (!bounded_printf(beside, sizeof(beside), "%.*selection.kalpis",
	                    slash == NULL ? 0 : (int)(slash + 1 - path), path) ||
	    !file_is_there(beside)) {
		(void)fault_set(fault, ST_FORMAT, "%s does not contain its archive", path);
		fault_next(fault, "Download election.kalpis from the result page into the same folder.");
		return ST_FORMAT;
	}
	return office_open(out, beside, "", fault);
}

static enum status open_archive(FILE **out, bool *is_inside, const char *path, struct fault *fault)
{
	size_t len = 0;
	char *text = read_page(path, &len);
	const char *embedded = text == NULL ? NULL : memmem(text, len, EMBEDDED, strlen(EMBEDDED));
	enum status st;

	*is_inside = embedded != NULL;
	if (is_too_large(path)) {
		st = fault_set(fault, ST_LIMIT, "%s is too large: a result page has at most %d MB", path,
		               PAGE_BYTES_MAX >> 20);
		fault_next(fault, "Download election.kalpis from the result page, and check that instead.");
	} else if (embedded == NULL) {
		st = open_beside(out, path, fault);
	} else if ((st = open_embedded(out, embedded + strlen(EMBEDDED))) != ST_OK) {
		(void)fault_set(fault, st, "%s could not be read: %s", path, fault_reason(st));
	}
	free(text);
	return st;
}

enum status result_page_open(FILE **out, const char *path, struct fault *fault)
{
	bool is_inside;
	const enum status st = open_archive(out, &is_inside, path, fault);

	if (st == ST_OK)
		(void)fprintf(stderr, "%s\n\n",
		              is_inside ?
		                  fault_word("Only the archive inside this page is checked, and not the "
		                             "page's text. Compare the page with what follows.") :
		                  fault_word("Only the archive election.kalpis beside this page is "
		                             "checked, and not the page's text. Compare the page with "
		                             "what follows."));
	return st;
}

struct manifest *result_page_peek(const char *path)
{
	struct fault unused;
	bool is_inside;
	FILE *file = NULL;

	return open_archive(&file, &is_inside, path, &unused) == ST_OK ? succession_peek_file(file) :
	                                                                 NULL;
}
