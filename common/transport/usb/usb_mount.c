/*
 * usb_mount.c: searches the usual mount points, and waits until a USB drive appears.
 */
#include "common/transport/usb/usb_mount.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/desk/talk.h"
#include "common/prompt/platform.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { POLL_EVERY_MS = 500 };

/* Extracts the mount point (the fifth field) from a line of mountinfo, decoding escapes such as
 * "\040".  Returns true if it is under /media or /run/media. */
static bool mount_point(char out[static LIMIT_PATH_BYTES], const char *line)
{
	size_t used = 0;

	for (int field = 1; field < 5; field++) {
		line += strcspn(line, " ");
		line += *line == ' ';
	}
	for (; *line != ' ' && *line != '\0' && used < LIMIT_PATH_BYTES - 1; line++) {
		if (line[0] == '\\' && strspn(line + 1, "01234567") >= 3) {
			out[used++] = (char)((line[1] - '0') * 64 + (line[2] - '0') * 8 + line[3] - '0');
			line += 3;
		} else {
			out[used++] = *line;
		}
	}
	out[used] = '\0';
	return strncmp(out, "/media/", 7) == 0 || strncmp(out, "/run/media/", 11) == 0;
}

static bool has_folder(const char *medium, const char *folder)
{
	char path[LIMIT_PATH_BYTES];

	return file_join(path, sizeof(path), medium, folder) == ST_OK && file_is_folder(path);
}

enum status usb_mount_find(char out[static LIMIT_PATH_BYTES], const char *mounts,
                           const char *folder, const char *const *not_with)
{
	char *line = NULL, medium[LIMIT_PATH_BYTES];
	unsigned int with = 0, without = 0;
	size_t cap = 0;
	FILE *f = fopen(mounts, "re");

	out[0] = '\0';

	while (f != NULL && getline(&line, &cap, f) > 0 && with < 2) {
		bool is_other = false;

		/* A drive that is mounted on demand has two lines. */
		if (!mount_point(medium, line) || strcmp(medium, out) == 0)
			continue;
		for (size_t i = 0; not_with[i] != NULL; i++)
			is_other = is_other || has_folder(medium, not_with[i]);
		if (has_folder(medium, folder))
			with++;
		else if (with > 0 || is_other)
			continue;
		else
			without++;
		memcpy(out, medium, strlen(medium) + 1);
	}
	free(line);
	if (f != NULL)
		(void)fclose(f);
	if (with == 1 || (with == 0 && without == 1))
		return ST_OK;
	out[0] = '\0';
	return with + without == 0 ? ST_NOT_FOUND : ST_CONFLICT;
}

/* Tries to mount a plugged-in drive, and returns ST_OK on success.  The same device is not tried
 * twice in a row, because the user may have ejected it on purpose. */
static enum status open_new(void)
{
	static char tried[USB_MOUNT_DEVICE];
	char device[USB_MOUNT_DEVICE];

	if (usb_mount_closed(device, MOUNTS, USB_MOUNT_DEVICES) != ST_OK || strcmp(device, tried) == 0)
		return ST_NOT_FOUND;
	memcpy(tried, device, sizeof(tried));
	if (usb_mount_open(device) == ST_OK)
		return ST_OK;
	talk_say(TALK_WAIT, "A USB drive is plugged in but has not been opened. Click on it in the "
	         "file manager, or run this command in another window:");
	printf("      sudo mount --mkdir -o uid=%u %s /media/stick\n", (unsigned int)getuid(), device);
	return ST_NOT_FOUND;
}

enum status usb_mount_look(char out[static LIMIT_PATH_BYTES], const char *folder,
                           const char *const *not_with)
{
	enum status st = usb_mount_find(out, MOUNTS, folder, not_with);

	return st == ST_NOT_FOUND && platform()->chooser == NULL && open_new() == ST_OK ?
	           usb_mount_find(out, MOUNTS, folder, not_with) :
	           st;
}

enum status usb_mount_wait(char out[static LIMIT_PATH_BYTES], const char *folder,
                           const char *const *not_with, const char *what)
{
	enum status st, said = ST_OK;

	while ((st = usb_mount_look(out, folder, not_with)) != ST_OK) {
		if (st != said) {
			talk_say(TALK_PLAIN, "%s", st == ST_CONFLICT ?
			         talk_word("More than one USB drive is plugged in. Please unplug all but "
			                   "one.") :
			         talk_word(what));
			(void)fflush(stdout);
		}
		said = st;
		if (usleep(POLL_EVERY_MS * 1000) != 0)
			return ST_DENIED;
	}
	return ST_OK;
}

static bool is_in(const char *medium, const char *folder, const char *const *not_with)
{
	char found[LIMIT_PATH_BYTES];

	if (medium != NULL)
		return has_folder(medium, folder);
	return usb_mount_find(found, MOUNTS, folder, not_with) == ST_OK && has_folder(found, folder);
}

/* Counts the mounted drives, whatever they contain.  If the path `medium` is given, returns 1 if
 * that folder exists and 0 otherwise. */
static unsigned int count_media(const char *medium)
{
	char *line = NULL, path[LIMIT_PATH_BYTES];
	unsigned int count = 0;
	size_t cap = 0;
	FILE *f;

	if (medium != NULL)
		return file_is_folder(medium);
	f = fopen(MOUNTS, "re");
	while (f != NULL && getline(&line, &cap, f) > 0)
		count += mount_point(path, line);
	free(line);
	if (f != NULL)
		(void)fclose(f);
	return count;
}

enum status usb_mount_return(const char *medium, const char *folder, const char *const *not_with,
                             uint64_t until_ms)
{
	unsigned int least = UINT_MAX;
	bool was_out = false;

	for (;;) {
		bool is_there = is_in(medium, folder, not_with);
		unsigned int media = count_media(medium);

		if (was_out && (is_there || media > least))
			return ST_OK;
		was_out = was_out || !is_there;
		least = media < least ? media : least;
		if (clock_mono_ms() >= until_ms)
			return ST_TIMEOUT;
		if (usleep(POLL_EVERY_MS * 1000) != 0)
			return ST_DENIED;
	}
}
