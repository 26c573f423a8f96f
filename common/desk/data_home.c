/*
 * data_home.c: finds and creates this computer's data folder.
 */
#include "common/desk/data_home.h"

#include "common/base/file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Creates the folder and its missing parents. */
static enum status make_path(char *path)
{
	enum status st = ST_OK;

	for (char *slash = path + 1; st == ST_OK || st == ST_EXISTS; slash++) {
		slash += strcspn(slash, "/");
		if (*slash == '\0')
			return file_make_folder(path, FILE_PRIVATE);
		*slash = '\0';
		st = file_make_folder(path, FILE_PRIVATE);
		*slash = '/';
	}
	return st;
}

enum status data_home_find(char out[static LIMIT_PATH_BYTES], const char *named,
                           struct fault *fault)
{
	const char *data = getenv("XDG_DATA_HOME"), *home = getenv("HOME");
	bool has_data = data != NULL && data[0] == '/';
	int len = named != NULL ? snprintf(out, LIMIT_PATH_BYTES, "%s", named) :
	          has_data ? snprintf(out, LIMIT_PATH_BYTES, "%s/kalpis", data) :
	          snprintf(out, LIMIT_PATH_BYTES, "%s/.local/share/kalpis", home == NULL ? "" : home);
	enum status st = ST_LIMIT;

	if (len > 0 && len < LIMIT_PATH_BYTES)
		st = make_path(out);
	if (st == ST_OK || (st == ST_EXISTS && file_is_folder(out)))
		return ST_OK;
	(void)fault_set(fault, st, "the folder %s cannot be made", out);
	fault_next(fault, "Use --home to choose a folder that you can write to.");
	return st;
}

enum status data_home_child(char out[static LIMIT_PATH_BYTES], const char *name,
                              struct fault *fault)
{
	char home[LIMIT_PATH_BYTES];
	enum status st = data_home_find(home, NULL, fault);

	if (st != ST_OK)
		return st;
	if ((st = file_join(out, LIMIT_PATH_BYTES, home, name)) == ST_OK)
		st = file_make_folder(out, FILE_PRIVATE);
	return st == ST_OK || st == ST_EXISTS ? ST_OK :
	       fault_set(fault, st, "%s cannot be written", home);
}
