/*
 * usb_mount_open.c: mounts a USB drive that is plugged in but not yet mounted.
 */
#include "common/transport/usb/usb_mount.h"

#include "common/base/file.h"
#include "common/base/subprocess.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NAMES_MAX = 1024, LINE = 64 };

/* Reads the first line of sys/name/file, or "" if that fails. */
static void read_line(char out[static LINE], const char *sys, const char *name, const char *file)
{
	char path[LIMIT_PATH_BYTES];
	int len = snprintf(path, sizeof(path), "%s/%s/%s", sys, name, file);
	FILE *f = len > 0 && len < LIMIT_PATH_BYTES ? fopen(path, "re") : NULL;

	if (f == NULL || fgets(out, LINE, f) == NULL)
		out[0] = '\0';
	out[strcspn(out, "\n")] = '\0';
	if (f != NULL)
		(void)fclose(f);
}

/* Is the device mounted?  `numbers` is its major:minor, such as "8:17", which is the third field in
 * mountinfo. */
static bool is_mounted(const char *mounts, const char *numbers)
{
	size_t cap = 0, len = strlen(numbers);
	char *line = NULL;
	bool is_there = false;
	FILE *f = fopen(mounts, "re");

	while (f != NULL && !is_there && getline(&line, &cap, f) > 0) {
		const char *field = line;

		for (unsigned int i = 0; i < 2; i++) {
			field += strcspn(field, " ");
			field += *field == ' ';
		}
		is_there = strncmp(field, numbers, len) == 0 && field[len] == ' ';
	}
	free(line);
	if (f != NULL)
		(void)fclose(f);
	return is_there;
}

enum status usb_mount_closed(char out[static USB_MOUNT_DEVICE], const char *mounts, const char *sys)
{
	struct file_names names;
	enum status st = ST_NOT_FOUND;

	if (file_list(&names, sys, NAMES_MAX) != ST_OK)
		return ST_NOT_FOUND;
	for (size_t i = 0; i < names.count && st != ST_OK; i++) {
		char part[LINE], removable[LINE], numbers[LINE];

		/* In sysfs, a partition's folder is inside the folder of its disk. */
		read_line(part, sys, names.name[i], "partition");
		read_line(removable, sys, names.name[i], "../removable");
		read_line(numbers, sys, names.name[i], "dev");
		if (part[0] == '\0' || strcmp(removable, "1") != 0 || numbers[0] == '\0' ||
		    strlen(names.name[i]) + sizeof("/dev/") > USB_MOUNT_DEVICE ||
		    is_mounted(mounts, numbers))
			continue;
		(void)snprintf(out, USB_MOUNT_DEVICE, "/dev/%s", names.name[i]);
		st = ST_OK;
	}
	file_names_free(&names);
	return st;
}

enum status usb_mount_open(const char *device)
{
	return subprocess_run(&(struct subprocess){
		.argv = ARGV("udisksctl", "mount", "--no-user-interaction", "--block-device", device),
		.output = SUBPROCESS_NULL, .error = SUBPROCESS_NULL,
	}) == 0 ? ST_OK : ST_NOT_FOUND;
}
