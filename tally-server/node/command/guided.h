/*
 * guided.h: shared declarations of `tally-server stick`, the guided USB workflow for a server's
 * operator, and of `tally-server joined`.
 */
#ifndef KALPIS_COMMAND_GUIDED_H
#define KALPIS_COMMAND_GUIDED_H

#include "common/desk/workflow.h"
#include "common/desk/talk.h"
#include "common/wire/address.h"
#include "tally-server/node/command/commands.h"

/* The paths of one server's files, which are named server-N.* in the election's home folder. */
struct node_files {
	struct workspace *workspace;
	char key[LIMIT_PATH_BYTES];
	char pass[LIMIT_PATH_BYTES];
	char config[LIMIT_PATH_BYTES];
	char genesis[LIMIT_PATH_BYTES];
	char log[LIMIT_PATH_BYTES];
	char address[LIMIT_PATH_BYTES];  /* the address that the operator confirmed */
	char chain[LIMIT_PATH_BYTES];    /* the most recent export of the chain */
};

/* Fills in the paths for d->me, and sets opt.config. */
MUST_USE enum status server_find_files(struct node_files *h, struct workspace *d,
                                       struct fault *fault);
/* Create the server's key pair unless it exists, and put the public keys and the server's address
 * on the USB drive (guided_start.c). */
MUST_USE enum status server_make_key(const struct node_files *h, const char *address,
                                     struct fault *fault);
/* Ask for the server's public address, with the previous answer as default (guided_address.c). */
MUST_USE enum status server_address(const struct node_files *h,
                                    char address[static ADDRESS_TEXT_MAX + 1], struct fault *fault);
/* Tries the addresses of the servers to which this one will connect. If one fails and the user
 * wants it checked, *back_to is its operator; otherwise NULL. */
MUST_USE enum status server_test_others(const struct person **back_to, const struct workspace *d);
/* Servers on one computer use ports that are this far apart (guided_ports.c). */
enum { SERVER_PORT_STEP = 32 };
/* A free base port that no other election on this computer has chosen. */
unsigned int server_find_port(const struct node_files *h);
/*
 * Checks that a server can listen on the ports from base on.  If the server of a finished election
 * holds them, offers to stop it.  ST_EXISTS: another election's server still holds them, and the
 * user was told which.  ST_AGAIN: some other program holds them.
 */
MUST_USE enum status server_clear_ports(const struct node_files *h, unsigned int base);
/* Whether this server is running although its election is over.  Only then offer to stop it. */
bool server_is_finished(void);
bool server_is_responding(void);
/* Stops the server with this configuration file, and returns whether its ports are free. */
bool server_stop_at(const char *config_path, unsigned int base);
void server_offer_stop(const struct node_files *h);
/* Whether the server has peers and has reached the chain height on the USB drive. If not, tell the
 * user. Also true if no other server should be running yet. */
bool server_is_in_sync(const struct node_files *h);
/* Returns st, the outcome of writing one of the server's files, and explains a failure. */
MUST_USE enum status server_written(const struct node_files *h, enum status st,
                                    struct fault *fault);
/* For a key that was restored from a spare drive: makes its first start one under the guard of
 * consensus.md R15.  Later calls change nothing. */
MUST_USE enum status server_require_guard(const struct node_files *h, struct fault *fault);
/* Start the server for this election, unless it is already running. */
MUST_USE enum status server_spawn(const struct node_files *h, struct fault *fault);

/* Submit the drive's pending transactions, and copy the newest chain to it (guided_submit.c). */
MUST_USE enum status server_submit(const struct node_files *h, struct fault *fault);

#endif
