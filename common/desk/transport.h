/*
 * transport.h: how an election's workflow files and archives travel between computers.  There are
 * two transports: the USB drive (file_set.h), and the network
 * (common/transport/network/member_files.h).
 *
 * Invariant: a transport decides nothing.  Whatever it brings is verified by workspace.c.
 */
#ifndef KALPIS_DESK_TRANSPORT_H
#define KALPIS_DESK_TRANSPORT_H

#include "common/base/fault.h"
#include "common/desk/workflow_file.h"

struct workspace;

struct transport {
	/* Fills d->files with the files and archives of this election.  d->home is set. */
	enum status (*read)(struct workspace *d, const uint8_t which[static WORKFLOW_ID_BYTES],
	                    struct fault *fault);
	/* Makes sure that d->chain.path stays readable for as long as d is open. */
	enum status (*keep)(struct workspace *d);
	/* Passes on the files and the chain that d has now, and withdraws the obsolete files. */
	enum status (*write)(struct workspace *d, struct fault *fault);
	const void *context; /* borrowed; for the three functions */
	bool is_network;     /* chooses sentences and files; checks.h says which checks are made */
};

/* root is the drive or network share that contains the folder `kalpis`, or "" to use only the
 * laptop's copy.  It is used only by `read`. */
struct transport transport_usb(const char *root);

#endif
