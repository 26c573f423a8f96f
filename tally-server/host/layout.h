/*
 * layout.h: where the host keeps the files of one election (docs/spec/online.md §5).
 *
 * An online election has a home folder, and works in its subfolder `private`.  A meeting's folder
 * is the home of all its rounds, and each round works in a subfolder of its own.  Stored folders
 * must keep this layout, because later releases continue them.
 */
#ifndef KALPIS_HOST_LAYOUT_H
#define KALPIS_HOST_LAYOUT_H

#include "tally-server/host/dir.h"

struct election_dir {
	struct dir home;
	struct dir work;      /* keys, nodes, chain and state; child programs run here */
	struct dir public;    /* what the gateway serves to trustees */
	struct dir inbox;     /* trustees' uploads; the gateway writes it, so it is untrusted */
	struct dir gateway;   /* online: the gateway's own settings and data */
	struct dir status;    /* online: served as /status/ */
	struct dir result;    /* online: served as /result/ */
};

/* Files in `work`. */
#define LAYOUT_DEFINITION "definition.json"
#define LAYOUT_MANIFEST   "manifest.json"
#define LAYOUT_GENESIS    "genesis.kalpis"
#define LAYOUT_ARCHIVE    "election.kalpis"   /* the last export of the chain */
#define LAYOUT_PASSPHRASE "pass"              /* opens the keys of nodes and officials */
#define LAYOUT_VOTERS     "voters.txt"
#define LAYOUT_ROLL       "roll"              /* a folder: the voting cards and the roll */
#define LAYOUT_LOG        "log"               /* the output of child programs */

void layout_online(struct election_dir *out, const struct dir *home);
/* round is the subfolder's name, or "." for the meeting's folder itself. */
void layout_meeting(struct election_dir *out, const struct dir *home, const char *round);

#endif
