/*
 * public_page.h: runs the two programs behind a hall's public page (docs/spec/public-page.md).
 * voter-follow copies the chain from the nodes and writes the pages, and voter-page serves them.
 *
 *     FOLDER/copy/     voter-follow's copy of the chain
 *     FOLDER/site/     the pages that it writes
 *     FOLDER/record/   the caller's files, which come first, and which neither program can change
 *
 * Invariant: both confine themselves to these folders, and end with the caller.
 */
#ifndef KALPIS_VIEW_PUBLIC_PAGE_H
#define KALPIS_VIEW_PUBLIC_PAGE_H

#include "common/define/manifest.h"

#include <sys/types.h>

/* In the record. A later vote has vote-NUMBER.json instead of the manifest, and vote-NUMBER.kalpis
 * for itself and each vote before it. */
#define PUBLIC_PAGE_MANIFEST "manifest.json"
#define PUBLIC_PAGE_NODES "nodes.txt"
#define PUBLIC_PAGE_ARCHIVE "election.kalpis"

enum { PUBLIC_PAGE_URL_BYTES = ADDRESS_TEXT_MAX + 8 };
enum { PUBLIC_PAGE_PORT = 30 }; /* after a host's base port */

/* All zeros: it is not running. */
struct public_page {
	pid_t monitor, server;
};

struct public_page_settings {
	const char *folder, *log; /* `log` gets the programs' errors; NULL: standard error */
	struct address address;   /* `base` is the page's own port */
	bool may_be_forwarded;    /* the address may not be this computer's own */
	unsigned int own_node;    /* unless 0: the trustee whose node is on the same host */
	bool is_trial;            /* show each ballot at once */
	bool omits_result;        /* the caller publishes it in the record */
};

void public_page_url(char out[static PUBLIC_PAGE_URL_BYTES], const struct address *address);
/* The path of a file in the record. ST_LIMIT: it is too long. */
MUST_USE enum status public_page_path(char out[static LIMIT_PATH_BYTES], const char *folder,
                                      const char *name);
/* Makes the folders, and records the manifest and where the nodes are. hosts[i] replaces the host
 * of trustee i + 1 unless it is NULL. Files that are up to date are not written. */
MUST_USE enum status public_page_record(const char *folder, const struct manifest *m,
                                        const char *const hosts[static LIMIT_TRUSTEES]);
/* The record must exist. After a failure, nothing runs. */
MUST_USE enum status public_page_start(struct public_page *p, const struct manifest *m,
                                       const struct public_page_settings *settings);
/* Do both programs run? The caller may have reaped them itself. */
bool public_page_is_running(struct public_page *p);
void public_page_stop(struct public_page *p);

/* Deletes the generated pages of a page that has stopped. Its record and its copy stay. */
void public_page_remove_site(const char *folder);

#endif
