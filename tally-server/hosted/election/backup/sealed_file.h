/*
 * sealed_file.h: encrypts a backup to a public key, whose secret half is the recovery key
 * (docs/spec/online.md 6.3).
 */
#ifndef KALPIS_HOST_BACKUP_SEALED_FILE_H
#define KALPIS_HOST_BACKUP_SEALED_FILE_H

#include "common/desk/talk.h"
#include "crypto/box.h"
#include "tally-server/hosted/election/base/dir.h"

enum { SEALED_FILE_KEY_BYTES = BOX_KEY_BYTES };

/* Encrypts the file `from` to the file `to`, both in dir. */
MUST_USE enum status sealed_file_write(const struct dir *dir, const char *to, const char *from,
                                       const uint8_t public_key[static SEALED_FILE_KEY_BYTES],
                                       struct fault *fault);
/* Decrypts a backup of any release to the file `to`, and closes in.  A failure leaves no file. */
MUST_USE enum status sealed_file_read(const struct dir *dir, const char *to, FILE *in,
                                      const char *recovery_key, struct fault *fault);

MUST_USE enum status sealed_file_public_key(uint8_t out[static SEALED_FILE_KEY_BYTES],
                                            const char *recovery_key, struct fault *fault);

#endif
