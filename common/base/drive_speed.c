/*
 * drive_speed.c: times the syncs of one-byte appends, which is how the logs write.
 */
#include "common/base/drive_speed.h"

#include "common/base/clock.h"
#include "common/base/file.h"

#include <errno.h>
#include <unistd.h>

enum { TRIES = 3 };

static enum status time_syncs(uint32_t *ms, int fd)
{
	uint64_t least = UINT32_MAX;

	for (unsigned int i = 0; i < TRIES && least >= DRIVE_SLOW_MS; i++) {
		const uint64_t begun = clock_mono_ms();
		uint64_t took;

		if (write(fd, "\n", 1) != 1 || fdatasync(fd) != 0)
			return file_status(errno);
		took = clock_mono_ms() - begun;
		least = took < least ? took : least;
	}
	*ms = (uint32_t)least;
	return ST_OK;
}

enum status drive_sync_ms(uint32_t *ms, const char *folder)
{
	char path[LIMIT_PATH_BYTES], temp[LIMIT_PATH_BYTES];
	int fd;
	enum status st;

	if ((st = file_join(path, sizeof(path), folder, "speed")) != ST_OK ||
	    (st = file_temp(&fd, temp, path)) != ST_OK)
		return st;
	st = time_syncs(ms, fd);
	(void)close(fd);
	(void)unlink(temp);
	return st;
}
