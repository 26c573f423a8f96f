/*
 * image.c: runs the image's chooser of drives and files, and keeps the lock of a voting machine
 * (image.h).
 */
#include "common/desk/image.h"

#include "common/base/file.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#define LOCK "voting-machine" /* in $HOME */

bool image_is_running(void)
{
	const char *chooser = getenv(IMAGE_VARIABLE);

	return chooser != NULL && chooser[0] == '/';
}

/* --- drives ---------------------------------------------------------------------------------- */

/* The chooser talks to the user on the terminal, and writes its answer to descriptor 3. */
static enum status choose(char *out, size_t cap, const char *const *argv)
{
	const int answer = memfd_create("answer", MFD_CLOEXEC);
	ssize_t len = 0;

	talk_note_wait(true);
	(void)fflush(stdout);
	if (answer >= 0 &&
	    subprocess_run(&(struct subprocess){ .argv = argv, .extra = SUBPROCESS_FD(answer) }) == 0)
		len = pread(answer, out, cap, 0);
	talk_note_wait(false);
	(void)close(answer);
	if (len <= 0 || (size_t)len == cap) {
		out[0] = '\0';
		return ST_AGAIN;
	}
	out[len] = '\0';
	return ST_OK;
}

enum status image_choose_spreadsheet(char path[static TALK_LINE])
{
	return choose(path, TALK_LINE, ARGV(getenv(IMAGE_VARIABLE), "spreadsheet"));
}

enum status image_choose_drive(char path[static LIMIT_PATH_BYTES])
{
	return choose(path, LIMIT_PATH_BYTES, ARGV(getenv(IMAGE_VARIABLE), "drive"));
}

enum status image_save(char sentence[static TALK_LINE], const char *title, const char *const *paths)
{
	const char *argv[3 + IMAGE_PATHS + 1] = { getenv(IMAGE_VARIABLE), "save", title };

	for (size_t i = 0; i < IMAGE_PATHS && paths[i] != NULL; i++)
		argv[3 + i] = paths[i];
	return choose(sentence, TALK_LINE, argv);
}

/* --- the lock -------------------------------------------------------------------------------- */

static enum status lock_path(char out[static LIMIT_PATH_BYTES])
{
	const char *home = getenv("HOME");

	return home == NULL || !image_is_running() ? ST_NOT_FOUND :
	                                             file_join(out, LIMIT_PATH_BYTES, home, LOCK);
}

enum status image_lock(const char *config, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = lock_path(path);

	if (st == ST_OK)
		st = file_write(path, config, strlen(config), FILE_REPLACE, FILE_PRIVATE);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be written", LOCK);
}

enum status image_unlock(struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = lock_path(path);

	if (st == ST_OK && unlink(path) != 0)
		st = file_status(errno);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be removed", LOCK);
}

bool image_is_locked(void)
{
	char path[LIMIT_PATH_BYTES];

	return lock_path(path) == ST_OK && file_is_there(path);
}

enum status image_locked_config(char config[static LIMIT_PATH_BYTES], struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	size_t len = 0;
	enum status st = lock_path(path);

	if (st == ST_OK)
		st = file_read_into(path, config, &len, LIMIT_PATH_BYTES - 1);
	if (st != ST_OK)
		return fault_set(fault, st, "this computer is not a locked voting machine");
	config[len] = '\0';
	return ST_OK;
}
