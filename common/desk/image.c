/*
 * image.c: keeps the lock and log of a voting machine that runs from the bootable drive (image.h).
 */
#include "common/desk/image.h"

#include "common/base/file.h"
#include "common/prompt/platform.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LOCK "voting-machine" /* in $HOME */
#define LOG "voting-machine.log"

static enum status home_path(char out[static LIMIT_PATH_BYTES], const char *name)
{
	const char *home = getenv("HOME");

	return home == NULL || !platform()->locks_kiosk ? ST_NOT_FOUND :
	                                                  file_join(out, LIMIT_PATH_BYTES, home, name);
}

enum status image_lock(const char *config, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = home_path(path, LOCK);

	if (st == ST_OK)
		st = file_write(path, config, strlen(config), FILE_REPLACE, FILE_PRIVATE);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be written", LOCK);
}

enum status image_unlock(struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = home_path(path, LOCK);

	if (st == ST_OK && unlink(path) != 0)
		st = file_status(errno);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be removed", LOCK);
}

bool image_is_locked(void)
{
	char path[LIMIT_PATH_BYTES];

	return home_path(path, LOCK) == ST_OK && file_is_there(path);
}

enum status image_locked_config(char config[static LIMIT_PATH_BYTES], struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	size_t len = 0;
	enum status st = home_path(path, LOCK);

	if (st == ST_OK)
		st = file_read_into(path, config, &len, LIMIT_PATH_BYTES - 1);
	if (st != ST_OK)
		return fault_set(fault, st, "this computer is not a locked voting machine");
	config[len] = '\0';
	return ST_OK;
}

int image_open_log(void)
{
	char path[LIMIT_PATH_BYTES];

	if (home_path(path, LOG) != ST_OK)
		return -1;
	return open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
}
