/*
 * print_folder.c: finds, creates and fills the visible folder of documents to print
 * (print_folder.h).  A hidden file in it has the election's workflow id.
 */
#include "common/desk/print_folder.h"

#include "common/text/bounded.h"
#include "common/text/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define PREFIX "Kalpis"
#define MARK ".kalpis-print"

enum { TITLE_BYTES = 80, NAMESAKES = 99, NAMES_MAX = 2 * LIMIT_VOTERS };

/* A title has no control characters. */
static void name_after(char out[static TITLE_BYTES + 1], const char *title)
{
	const size_t len = text_fit(title, strlen(title), TITLE_BYTES);
	size_t used = 0;

	for (size_t i = 0; i < len; i++)
		if (strchr(" /\\:*?\"<>|$`", title[i]) == NULL)
			out[used++] = title[i];
		else if (used > 0 && out[used - 1] != ' ')
			out[used++] = ' ';
	while (used > 0 && (out[used - 1] == ' ' || out[used - 1] == '.'))
		used--;
	out[used] = '\0';
}

static const char *home_folder(void)
{
	const char *home = getenv("HOME");

	return home != NULL && home[0] == '/' ? home : NULL;
}

/* The prefix keeps a title from making a hidden folder, or one that means something to another
 * program. */
enum status print_folder_stem(char out[static LIMIT_PATH_BYTES], const char *title,
                              bool is_rehearsal)
{
	const char *home = home_folder();
	char name[TITLE_BYTES + 1];

	if (home == NULL)
		return ST_NOT_FOUND;
	name_after(name, title);
	return bounded_printf(out, LIMIT_PATH_BYTES, "%s/" PREFIX "%s%s%s", home,
	                      is_rehearsal ? " REHEARSAL" : "", name[0] == '\0' ? "" : " - ", name) ?
	           ST_OK :
	           ST_LIMIT;
}

static bool is_ours(const char *folder, const uint8_t election[static WORKFLOW_ID_BYTES])
{
	char path[LIMIT_PATH_BYTES];
	uint8_t id[WORKFLOW_ID_BYTES];
	size_t len;

	return file_join(path, sizeof(path), folder, MARK) == ST_OK &&
	       file_read_into(path, id, &len, sizeof(id)) == ST_OK && len == sizeof(id) &&
	       memcmp(id, election, sizeof(id)) == 0;
}

bool print_folder_find(char out[static LIMIT_PATH_BYTES],
                       const uint8_t election[static WORKFLOW_ID_BYTES])
{
	const char *home = home_folder();
	struct file_names names;
	bool is_found = false;

	if (home == NULL || file_list(&names, home, NAMES_MAX) != ST_OK)
		return false;
	for (size_t i = 0; i < names.count && !is_found; i++)
		is_found = strncmp(names.name[i], PREFIX, strlen(PREFIX)) == 0 &&
		           file_join(out, LIMIT_PATH_BYTES, home, names.name[i]) == ST_OK &&
		           is_ours(out, election);
	file_names_free(&names);
	return is_found;
}

static enum status create(char out[static LIMIT_PATH_BYTES], const struct workspace *d)
{
	char stem[LIMIT_PATH_BYTES], mark[LIMIT_PATH_BYTES], number[8] = "";
	enum status st = print_folder_stem(stem, d->people.title, d->people.is.is_rehearsal);

	if (st != ST_OK)
		return st;
	st = ST_EXISTS;
	for (unsigned int n = 1; n <= NAMESAKES && st == ST_EXISTS; n++) {
		if (n > 1)
			(void)snprintf(number, sizeof(number), " (%u)", n);
		if (!bounded_printf(out, LIMIT_PATH_BYTES, "%s%s - to print", stem, number))
			return ST_LIMIT;
		st = file_is_there(out) ? ST_EXISTS : file_make_folder(out, FILE_PRIVATE);
	}
	if (st == ST_OK && ((st = file_join(mark, sizeof(mark), out, MARK)) != ST_OK ||
	                    (st = file_write(mark, d->files.workflow_id, WORKFLOW_ID_BYTES, FILE_NEW,
	                                     FILE_PRIVATE)) != ST_OK))
		(void)rmdir(out);
	return st;
}

enum status print_folder_put(char path[static LIMIT_PATH_BYTES], const struct workspace *d,
                             const char *name, const void *bytes, size_t len)
{
	char folder[LIMIT_PATH_BYTES];
	enum status st = print_folder_find(folder, d->files.workflow_id) ? ST_OK : create(folder, d);

	if (st == ST_OK)
		st = file_join(path, LIMIT_PATH_BYTES, folder, name);
	return st == ST_OK ? file_write(path, bytes, len, FILE_REPLACE, FILE_PRIVATE) : st;
}

bool print_folder_delete_in(const char *folder, const char *begin)
{
	char path[LIMIT_PATH_BYTES];
	struct file_names names;
	bool is_gone = true;

	if (file_list(&names, folder, NAMES_MAX) != ST_OK)
		return false;
	for (size_t i = 0; i < names.count; i++)
		if (strncmp(names.name[i], begin, strlen(begin)) == 0 &&
		    (file_join(path, sizeof(path), folder, names.name[i]) != ST_OK || unlink(path) != 0))
			is_gone = false;
	file_names_free(&names);
	return file_sync_folder(folder) == ST_OK && is_gone;
}

bool print_folder_delete_cards(const uint8_t election[static WORKFLOW_ID_BYTES])
{
	char folder[LIMIT_PATH_BYTES];

	return !print_folder_find(folder, election) ||
	       print_folder_delete_in(folder, PRINT_FOLDER_CARDS);
}
