/*
 * commands.h: the operator's commands of kalpis-server (docs/run/server.md).
 *
 * If root starts a command, it runs as the owner of the home folder. Only `setup` and `restore`
 * become root again, to read the file given with --config and to configure Caddy and systemd.
 */
#ifndef KALPIS_OPERATOR_COMMANDS_H
#define KALPIS_OPERATOR_COMMANDS_H

#include "common/base/cli.h"

enum { COMMANDS_WORDS_MAX = 32 };

struct commands_options {
	const char *home;        /* NULL: the installed server */
	const char *operand;     /* NULL: none was given */
	struct cli_list words;   /* further operands */
	const char *config, *revoke, *election, *at, *reason;   /* --config and so on; see --help */
	const char *names, *proxy, *rolled_back, *keep, *ballots_taken;
	uint64_t days, port;     /* a token's lifetime; the backup server's SSH port */
	bool watch, yes, no, list, database, lift;   /* watch: keep making backups; lift: unblock */
	bool undo, check, overrule, new_key, bounces;
};
extern struct commands_options commands_options;

/* Each returns an exit code. */
int commands_setup(void);
int commands_bounce(void);
int commands_proxy(void);
int commands_token(void);
int commands_status(void);
int commands_approve(void);
int commands_partner(void);
int commands_provider(void);
int commands_block(void);
int commands_election(void);
int commands_backup(void);
int commands_restore(void);
int commands_recover(void);
int commands_move(void);

#endif
