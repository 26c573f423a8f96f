/*
 * hosted.h: an online election that `kalpis server` runs: what the operator decides, and when the
 * service must run (docs/spec/online.md §8).
 *
 * The supervisor writes the settings to a folder outside the election's, and passes that folder as
 * --hosted.  They replace the answers of the same names, which therefore cannot be set otherwise.
 */
#ifndef KALPIS_HOST_ONLINE_HOSTED_H
#define KALPIS_HOST_ONLINE_HOSTED_H

#include "tally-server/host/layout.h"
#include "tally-server/host/online/smtp.h"
#include "tally-server/host/online/throttle.h"

/* Files in the settings folder.  Only the service needs to read the second. */
#define HOSTED_SETTINGS "settings"
#define HOSTED_PASSWORD "mail-password"

/* Every text is one line, and none is NULL. */
struct hosted {
	const char *origin;               /* http://NAME.localhost:PORT makes a rehearsal */
	const char *console;              /* the election's page in the console */
	const char *operator_address;     /* is told of problems that last */
	const char *socket;               /* of the gateway; absolute */
	unsigned int first_port;          /* of the lease, which has 7 * NODE_PORTS ports */
	const char *from;
	struct smtp_account mail;         /* its origin is ignored */
	struct throttle_limits limits;
	const char *throttle_folder;      /* shared by all elections: see throttle_take */
	bool has_backup;                  /* codes wait for the server's backup (backup.h) */
	char *storage;                    /* of the texts, after hosted_read */
};

/* The folder must exist. */
MUST_USE enum status hosted_write(const struct hosted *h, const struct dir *folder,
                                  struct fault *fault);
/* The mail password is "" unless it is asked for.  Call hosted_free afterwards, also after a
 * failure. */
MUST_USE enum status hosted_read(struct hosted *out, const struct dir *folder, bool needs_password,
                                 struct fault *fault);
void hosted_free(struct hosted *h);

/* --- when the service runs -------------------------------------------------------------------- */

enum hosted_need {
	HOSTED_NEVER,    /* a draft, or the personal data has been deleted */
	HOSTED_DAILY,    /* once a day and after each order, without a gateway; it then exits with 0 */
	HOSTED_ALWAYS    /* with its gateway, until it exits with 0 */
};

/* The service writes this file in the work folder when it has stopped the nodes for good. */
#define HOSTED_RESTING "resting"

/* Only mail and the deletion are left to do. */
bool hosted_is_resting(const struct election_dir *dir);
enum hosted_need hosted_need(const struct election_dir *dir);
/* True while the nodes run or may have to run again, to record how a tie was settled. */
bool hosted_needs_ports(const struct election_dir *dir);

#endif
