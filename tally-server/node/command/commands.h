/*
 * commands.h: what the commands of tally-server share.
 */
#ifndef KALPIS_COMMAND_COMMANDS_H
#define KALPIS_COMMAND_COMMANDS_H

#include "common/base/cli.h"
#include "common/desk/workflow.h"

enum { SUBMIT_FILES_MAX = 4096, SUBMIT_WAIT_MAX = 86400 };

/* Options of all commands; each fills what it takes. */
struct server_options {
	const char *config;
	const char *passphrase_file;
	const char *out;
	const char *from;
	const char *tlog;
	bool replace;
	bool json;
	bool first_start;
	bool import;
	bool unless_stalled;
	uint64_t wait_s;
	struct cli_list files, configs;
	struct workflow_options flow;
	const char *member;
	bool stops;
};
extern struct server_options opt;

/* submit, for a program that says it in its own words.  said has what became of each of opt.files.
 * ST_OK: it is final; ST_TIMEOUT: promised, but not final yet. */
MUST_USE enum status submit_files(enum status *said, struct fault *fault);
/* export, the same: into FILE, which is replaced. */
MUST_USE enum status export_file(const char *path, struct fault *fault);

/* status, the same.  ST_TIMEOUT, ST_AGAIN: no node runs. */
struct node_status;
MUST_USE enum status status_ask(struct node_status *out, struct fault *fault);

int run_stick(void);
int run_joined(void);
int run_keygen(void);
int run_node(void);
int run_submit(void);
int run_status(void);
int run_export(void);
int run_backup(void);
int run_restore(void);
int run_repair(void);
int run_doctor(void);

#endif
