/*
 * hosted.h: an online election that `kalpis server` runs: the settings that the server's operator
 * decides, and when the election's service must run (docs/spec/online.md §8).
 *
 * The supervisor writes the settings to a folder outside the election's, and passes that folder as
 * --hosted. They override the corresponding setup answers, which the organiser therefore cannot
 * set.
 */
#ifndef KALPIS_HOST_HOSTED_H
#define KALPIS_HOST_HOSTED_H

#include "tally-server/hosted/election/mail/bounce.h"
#include "tally-server/hosted/election/mail/smtp.h"
#include "tally-server/hosted/election/mail/throttle.h"
#include "tally-server/hosted/election/state/facts.h"

/* Paths from the settings folder. The mail account lies outside it, because the API process can
 * read the whole folder. It has a folder of its own, because Landlock would deny a running service
 * a single file that has been replaced. */
#define HOSTED_SETTINGS "settings"
#define HOSTED_ACCOUNT_NAME "mail-account"
#define HOSTED_ACCOUNT "../" HOSTED_ACCOUNT_NAME
/* From the supervisor: exists unless its last request to the public address succeeded. */
#define HOSTED_UNREACHED "unreached"

/*
 * Elections share ports (docs/spec/server.md 4.5). Their first ports differ by multiples of
 * NODE_PORTS, and a node uses at most half as many. Without partners, nodes use the lower halves
 * at a loopback address of the election's own. The one node of an election with partners listens on
 * all addresses, so it uses the upper half after the first port.
 */
enum { HOSTED_HALF_PORTS = 16 };

/* Returns that loopback address, 127.75.X.Y, in host byte order. On a machine that lacks it, this
 * is 127.0.0.1, and the election cannot share its ports. Only the supervisor may call it. */
uint32_t hosted_node_address(unsigned int first_port);

/* Every text is one line, and none is NULL. */
struct hosted {
	const char *origin;               /* http://NAME.localhost:PORT makes a rehearsal */
	const char *console;              /* the election's page in the console */
	const char *operator_address;     /* gets mail about persistent problems */
	const char *socket;               /* absolute path of the gateway's socket */
	unsigned int first_port;          /* first of the election's 7 * NODE_PORTS ports */
	char node_host[16];               /* set by hosted_read: hosted_node_address as text */
	const char *from;                 /* the sender address of mails */
	struct smtp_account mail;         /* mail.origin is ignored */
	struct throttle_limits limits;
	const char *throttle_folder;      /* shared by all elections: see throttle_take */
	bool has_backup;                  /* codes are sent only after a backup (backup.h) */
	uint64_t account_version;         /* changes when the account is changed or repaired */
	struct bounce_key bounce_key;     /* read with the password; election 0: there is none */
	struct dir folder;                /* set by hosted_read; also has the list of partners */
	char *storage;                    /* owns the strings after hosted_read */
};

/* Writes the settings and the mail account to their files. `folder` must exist. */
MUST_USE enum status hosted_write(const struct hosted *h, const struct dir *folder,
                                  struct fault *fault);
/* Reads the settings. The mail password is "" unless needs_password is true. Call hosted_free
 * afterwards, also after a failure. */
MUST_USE enum status hosted_read(struct hosted *out, const struct dir *folder, bool needs_password,
                                 struct fault *fault);
void hosted_free(struct hosted *h);

/* Writes operator_address, from, mail and limits for all elections, into HOSTED_ACCOUNT. */
MUST_USE enum status hosted_write_account(const struct hosted *h, const struct dir *account,
                                          struct fault *fault);
/* Tells running services that an unchanged account works again. */
void hosted_note_repair(const struct dir *account);
uint64_t hosted_account_version(const struct dir *account);
/* Rereads the account if it has a new version, and then returns true. */
bool hosted_follow_account(struct hosted *h);

/* --- when the service runs -------------------------------------------------------------------- */

enum hosted_need {
	HOSTED_NEVER,    /* a draft, or the personal data has been deleted */
	HOSTED_DAILY,    /* run daily and after each command, without a gateway; exits with 0 */
	HOSTED_ALWAYS    /* with its gateway, until it exits with 0 */
};

/* Returns true if the nodes have been stopped, and the service only has to send mail and delete the
 * personal data. */
bool hosted_is_cleaning_up(const struct election_dir *dir);
enum hosted_need hosted_need(const struct election_dir *dir);
/* True while the nodes run or may have to run again, to record how a tie was settled. */
bool hosted_needs_ports(const struct election_dir *dir);

#endif
