/*
 * layout.h: where the host keeps the files of one election (docs/spec/online.md §5).
 *
 * An online election has a home folder, and works in its subfolder `private`. A meeting's folder is
 * the home of all its rounds, and each round works in a subfolder of its own. This layout must not
 * change, because a new release continues the elections that earlier releases left on disk.
 */
#ifndef KALPIS_HOST_LAYOUT_H
#define KALPIS_HOST_LAYOUT_H

#include "tally-server/hosted/election/base/dir.h"

struct election_dir {
	struct dir home;
	struct dir work;      /* keys, nodes, chain and state; child programs run here */
	struct dir public;    /* what the gateway serves to trustees */
	struct dir inbox;     /* trustees' uploads; the gateway writes it, so it is untrusted */
	struct dir gateway;   /* online: the gateway's own settings and data */
	struct dir status;    /* online: served as /status/ */
	struct dir result;    /* online: served as /result/ */
};

/* Files in `work` that exist once for each trustee, or for each trustee's node. */
enum layout_file {
	TRUSTEE_TOKEN, TRUSTEE_CARD, TRUSTEE_SIGNATURE, TRUSTEE_APPROVAL,   /* CARD: public keys */
	TRUSTEE_KEY, TRUSTEE_ANSWER,         /* only for a local key; ANSWER: a transaction it signed */
	NODE_FOLDER, NODE_PUBLIC_KEYS, NODE_SETTINGS, NODE_ADDRESS, NODE_LOG, NODE_PID, NODE_WAL
};
struct layout_name {
	char text[48];
};
/* Returns the name of such a file for the trustee `index`, counted from 0. The text is valid until
 * the end of the full expression. */
struct layout_name layout_name(enum layout_file file, unsigned int index);

/* The election's fingerprint: the SHA-256 of LAYOUT_MANIFEST. */
MUST_USE enum status layout_fingerprint(uint8_t out[static 32], const struct dir *work,
                                        struct fault *fault);
MUST_USE enum status layout_fingerprint_hex(char out[static 65], const struct dir *work,
                                            struct fault *fault);

void layout_online(struct election_dir *out, const struct dir *home);
/* Derives a meeting's folders. `round` names the working subfolder, or is "." for the meeting's
 * folder itself. */
void layout_meeting(struct election_dir *out, const struct dir *home, const char *round);

#endif
