/*
 * member_files.h: the network as a transport (common/desk/transport.h).
 *
 * Reading gives the files of all bundles that verify, this computer's own files, and its verified
 * archive.  Writing stores the files that this computer may send, and the service publishes them in
 * its next bundle.  Nothing here uses a socket, so the offline programs can link it.
 *
 * Invariant: once there is a chain, the organiser can change neither the ballot, nor the list of
 * people, nor the hosts' places in the roster.
 */
#ifndef KALPIS_NETWORK_MEMBER_FILES_H
#define KALPIS_NETWORK_MEMBER_FILES_H

#include "common/desk/workspace.h"
#include "common/transport/network/bundle.h"
#include "common/transport/network/member.h"

#include <stdio.h>

struct file_bytes {
	uint8_t *bytes; /* owned */
	size_t len;
};

/* All zeros can be freed. */
struct member_files {
	const struct member *member;
	struct roster roster;
	struct bundle bundle[SLOTS];            /* version 0: none */
	struct file_bytes encoded[SLOTS];       /* the bundles point into these */
	struct file_bytes own[MEMBER_PROGRAMS]; /* possibly newer than the own bundle */
	struct file_bytes pinned;               /* MEMBER_PINNED */

	enum member_program program; /* whose files are written */
	struct member_path archives; /* the folder whose archives are read */
};

/* Loads and verifies the bundles.  What is missing or invalid is left empty. */
void member_files_load(struct member_files *f, const struct member *m);
void member_files_free(struct member_files *f);

/* Makes a transport, which borrows *f.  `reader` names a folder in work/ that only the caller may
 * be using.  The archive gets a second name in f->archives, so the service may replace it while it
 * is being read.  The caller may add further archives there. */
MUST_USE enum status member_files_transport(struct transport *out, struct member_files *f,
                                            enum member_program program, const char *reader,
                                            struct fault *fault);

/* Appends a workflow file to a list of vec32s.  fclose reports errors. */
void member_files_append(FILE *list, const uint8_t *file, size_t len);
/* Leaves *out empty if the file cannot be read. */
void member_files_read(struct file_bytes *out, const char *path, size_t max);

#endif
