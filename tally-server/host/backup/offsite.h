/*
 * offsite.h: copies files to and from the place of the backups, with rsync over SSH.
 */
#ifndef KALPIS_HOST_BACKUP_OFFSITE_H
#define KALPIS_HOST_BACKUP_OFFSITE_H

#include "tally-server/host/dir.h"

struct offsite {
	const struct dir *dir;   /* has the SSH key, the known hosts and the local files */
	const char *place;       /* USER@HOST:FOLDER, or an absolute path */
	unsigned int port;
};

/* Would rsync read it as a folder on another host, or as an absolute path? */
bool offsite_is_place(const char *place);
/* Refuses a local folder that the systemd units hide, or make read-only. */
MUST_USE enum status offsite_check_visible(const char *place, struct fault *fault);

/* The public SSH key, which is created if there is none. */
MUST_USE enum status offsite_ssh_key(const struct dir *dir, char out[static DIR_TEXT],
                                     struct fault *fault);

/* Copies the file or folder `name`, which has that name on both sides.  options are rsync's, and
 * end with NULL.  ST_TIMEOUT: nothing answers at the port. */
MUST_USE enum status offsite_upload(const struct offsite *o, const char *name,
                                    const char *const options[], struct fault *fault);
MUST_USE enum status offsite_download(const struct offsite *o, const char *name,
                                      const char *const options[], struct fault *fault);
/* Writes a small file and reads it back. */
MUST_USE enum status offsite_test(const struct offsite *o, struct fault *fault);

#endif
