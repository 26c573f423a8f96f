/*
 * cmd_joined.c: `tally-server joined`, with which the service of `kalpis join` makes the node's
 * key, and starts or stops the node (common/member/role_program.h).
 *
 * Invariant: it asks nothing.  What it prints goes to a log.
 */
#include "tally-server/node/command/guided.h"

#include "common/base/file.h"
#include "common/ledger/archive.h"
#include "common/member/role_program.h"
#include "common/net/isolate.h"
#include "common/transport/network/replacement.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Copies block 0 and its signatures. */
static enum status copy_genesis(FILE *to, FILE *from)
{
	struct archive_reader in = { .offset = 0 };
	struct archive_writer out;
	struct archive_record r = { .kind = ARCHIVE_BLOCK };
	enum status st = archive_read_begin(&in, from);

	archive_write_begin(&out, to);
	while (st == ST_OK && r.kind == ARCHIVE_BLOCK && (st = archive_read_next(&in, &r)) == ST_OK)
		if (r.kind == ARCHIVE_GENESIS_SIGS || out.records == 0)
			archive_write_record(&out, &r);
	archive_read_end(&in);
	return st == ST_OK ? archive_write_end(&out) : st;
}

/* The others may make blocks before a slow computer first starts its node. A node that began with
 * those blocks would conclude that it had lost its logs. */
static enum status begin_at_genesis(const struct node_files *h, struct fault *fault)
{
	char *bytes = NULL;
	size_t len = 0;
	FILE *from = fopen(h->workspace->chain.path, "rbe"), *to = open_memstream(&bytes, &len);
	enum status st = from == NULL || to == NULL ? ST_IO : copy_genesis(to, from);

	if (from != NULL)
		(void)fclose(from);
	if (to != NULL)
		(void)fclose(to);
	if (st == ST_OK)
		st = file_write(h->genesis, bytes, len, FILE_SAME, FILE_PUBLIC);
	free(bytes);
	return server_written(h, st, fault);
}

static enum status start(const struct node_files *h, struct fault *fault)
{
	struct replacements known;
	enum status st = ST_OK;

	replacements_read(&known, role_program_files(), h->workspace->manifest);
	if (known.is_retired)
		return replacement_refuse(fault);
	if (known.is_replacement)
		st = server_require_guard(h, fault);
	else if (h->workspace->params->phase < PHASE_OPEN && !file_is_there(h->genesis))
		st = begin_at_genesis(h, fault);
	return st == ST_OK ? server_spawn(h, fault) : st;
}

/* Release 0.10.0 submits nothing until it has every server's file WORKFLOW_FILE_STARTED. */
static enum status serve(const struct node_files *h, struct fault *fault)
{
	char address[ADDRESS_TEXT_MAX + 1];
	struct workspace *d = h->workspace;
	enum status st;

	if (!d->has_chain) {
		address_format(address, &role_program_files()->member->address);
		return server_make_key(h, address, fault);
	}
	/* CometBFT talks to its node through Unix sockets. */
	if (strcmp(d->manifest->engine, "kalpis") == 0 && (st = isolate_children()) != ST_OK)
		return fault_set(fault, st, "not enough memory");
	if ((st = start(h, fault)) != ST_OK || d->chain.height > 0)
		return st;
	return workspace_add(d, WORKFLOW_FILE_STARTED, "", 0, fault);
}

/* Reads no chain, so that it also works after a fork.  The caller checks that the node has ended,
 * because another election may have its ports by now. */
static int stop(void)
{
	char config[LIMIT_PATH_BYTES + sizeof(".ini")];
	struct fault fault = { 0 };
	struct member m;
	const enum status st = opt.member == NULL ? ST_NOT_FOUND : member_load(&m, opt.member);

	if (st != ST_OK) {
		(void)fault_set(&fault, st, "your server has a problem");
		return cli_fault(&fault);
	}
	(void)snprintf(config, sizeof(config), "%s.ini", replacement_node_files(&m).text);
	(void)server_stop_at(config, m.address.base);
	return CLI_YES;
}

int run_joined(void)
{
	static const enum person_role ROLES[] = { PERSON_SERVER, 0 };
	struct fault fault = { 0 };
	struct workflow m = { .stays = false };
	static struct node_files h; /* opt.config points into it */
	enum status st;

	talk_begin();
	if (opt.stops)
		return stop();
	if ((st = role_program_load(&opt.flow, opt.member, PERSON_SERVER, &fault)) == ST_OK &&
	    (st = workflow_begin(&m, &opt.flow, &fault)) == ST_OK &&
	    (st = workflow_identify(&m, ROLES, &fault)) == ST_OK &&
	    (st = server_find_files(&h, &m.workspace, &fault)) == ST_OK)
		st = serve(&h, &fault);
	return workflow_end(&m, st, &fault);
}
