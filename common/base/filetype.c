/*
 * filetype.c: a table of magic numbers, each with advice for the user.
 */
#include "common/base/filetype.h"

#include "common/base/fault.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

static const struct filetype EMPTY = {
	FAULT_TEXT("it is empty"),
	FAULT_TEXT("Download or copy it again: the transfer was probably interrupted.")
};
static const struct filetype PAGE = {
	FAULT_TEXT("it is a web page"),
	FAULT_TEXT("A web server may send a page instead of a file that it cannot find. Open it in a "
	           "browser, and download the file again.")
};
static const struct filetype PACKED = {
	FAULT_TEXT("it is compressed"),
	FAULT_TEXT("Unpack it first, and give the file that was in it.")
};
static const struct filetype SHEET = {
	FAULT_TEXT("it is a zip file or a spreadsheet"),
	FAULT_TEXT("If it came by mail or as a download, unpack it, and give the file that was in it. "
	           "Save a spreadsheet as text (CSV).")
};
static const struct filetype OLD_OFFICE = {
	FAULT_TEXT("it is an office document"),
	FAULT_TEXT("Open it, and save it as text (CSV).")
};
static const struct filetype PDF = {
	FAULT_TEXT("it is a PDF, which is made for printing"),
	FAULT_TEXT("Ask for the file that it was made from.")
};
static const struct filetype PICTURE = {
	FAULT_TEXT("it is a picture"),
	FAULT_TEXT("Ask for the file that it was made from.")
};
static const struct filetype DATABASE = {
	FAULT_TEXT("it is a database, perhaps a node's"),
	FAULT_TEXT("To get an archive from a node, run: tally-server export")
};
static const struct filetype AS_TEXT = {
	FAULT_TEXT("its line endings were changed, as happens when a file is transferred as text"),
	FAULT_TEXT("Copy it again, as a binary file.")
};

static const struct {
	const char *bytes;
	size_t len;
	const struct filetype *type;
} MAGIC[] = {
	{ "\x1f\x8b", 2, &PACKED },               /* gzip */
	{ "BZh", 3, &PACKED },
	{ "\xfd" "7zXZ", 5, &PACKED },
	{ "\x28\xb5\x2f\xfd", 4, &PACKED },       /* zstd */
	{ "7z\xbc\xaf", 4, &PACKED },
	{ "PK\x03\x04", 4, &SHEET },              /* zip, including xlsx and ods */
	{ "\xd0\xcf\x11\xe0", 4, &OLD_OFFICE },   /* xls, doc */
	{ "%PDF", 4, &PDF },
	{ "\x89PNG", 4, &PICTURE },
	{ "\xff\xd8\xff", 3, &PICTURE },         /* JPEG */
	{ "GIF8", 4, &PICTURE },
	{ "SQLite format 3", 15, &DATABASE },
	{ "KALPIS1\r\n", 9, &AS_TEXT },
};

/* Does the text start like HTML or XML, after an optional byte order mark and white space? */
static bool is_page(const char *text, size_t len)
{
	static const char *const WORDS[] = { "<!doctype", "<html", "<head", "<?xml", "<!--" };
	size_t at = len >= 3 && memcmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;

	while (at < len && memchr(" \t\r\n", text[at], 4) != NULL)
		at++;
	for (size_t i = 0; i < sizeof(WORDS) / sizeof(WORDS[0]); i++)
		if (len - at >= strlen(WORDS[i]) &&
		    strncasecmp(text + at, WORDS[i], strlen(WORDS[i])) == 0)
			return true;
	return false;
}

const struct filetype *filetype_of(const void *bytes, size_t len)
{
	if (len == 0)
		return &EMPTY;
	for (size_t i = 0; i < sizeof(MAGIC) / sizeof(MAGIC[0]); i++)
		if (len >= MAGIC[i].len &&
		    memcmp(bytes, MAGIC[i].bytes, MAGIC[i].len) == 0)
			return MAGIC[i].type;
	return is_page(bytes, len) ? &PAGE : NULL;
}

static bool read_beginning(const char *path, char bytes[static FILETYPE_BYTES], size_t *len)
{
	FILE *f = fopen(path, "rbe");
	bool is_read;

	*len = f == NULL ? 0 : fread(bytes, 1, FILETYPE_BYTES, f);
	is_read = f != NULL && !ferror(f);
	if (f != NULL)
		(void)fclose(f);
	return is_read;
}

const struct filetype *filetype_of_file(const char *path)
{
	char bytes[FILETYPE_BYTES];
	size_t len;

	return read_beginning(path, bytes, &len) ? filetype_of(bytes, len) : NULL;
}

bool filetype_is_archive(const char *path)
{
	char bytes[FILETYPE_BYTES];
	size_t len;

	return read_beginning(path, bytes, &len) && len >= 8 && memcmp(bytes, "KALPIS1\n", 8) == 0;
}
