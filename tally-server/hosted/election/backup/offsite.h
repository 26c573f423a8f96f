/*
 * offsite.h: copies backups to and from their destination with rsync. The destination is a folder
 * on another host, reached over SSH, or a local folder.
 */
#ifndef KALPIS_HOST_BACKUP_OFFSITE_H
#define KALPIS_HOST_BACKUP_OFFSITE_H

#include "tally-server/hosted/election/base/dir.h"

struct offsite {
	const struct dir *dir;   /* has the SSH key, the known hosts and the local files */
	const char *place;       /* USER@HOST:FOLDER, or an absolute path */
	unsigned int port;
	bool waits_if_busy;      /* only for a process that may block for a minute */
	char *output;            /* unless NULL, it receives as much of rsync's output as fits */
	size_t output_size;
};

/* Would rsync read `place` as a folder on another host, or as an absolute path? */
bool offsite_is_place(const char *place);
/* Refuses a local folder that the systemd unit of `kalpis server` makes read-only. */
MUST_USE enum status offsite_check_visible(const char *place, struct fault *fault);

/* Returns the public SSH key that is used to log in to the backup server. Generates the key pair in
 * dir if there is none. */
MUST_USE enum status offsite_ssh_key(const struct dir *dir, char out[static DIR_TEXT],
                                     struct fault *fault);

/* These copy the file or folder `name`, which has that name on both sides. `options` holds up to
 * eight options for rsync, and ends with NULL. ST_TIMEOUT: ssh could not connect to the backup
 * server. */
MUST_USE enum status offsite_upload(const struct offsite *o, const char *name,
                                    const char *const options[], struct fault *fault);
MUST_USE enum status offsite_download(const struct offsite *o, const char *name,
                                      const char *const options[], struct fault *fault);
/* Downloads into this subfolder of o->dir, or uploads if it is NULL. */
MUST_USE enum status offsite_transfer(const struct offsite *o, const char *name, const char *folder,
                                      const char *const options[], struct fault *fault);
/* Tests the destination by uploading a small file and downloading it again. */
MUST_USE enum status offsite_test(const struct offsite *o, struct fault *fault);

#endif
