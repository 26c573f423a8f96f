/*
 * cmd_backup.c: `tally-server backup` and `restore`, for the files of a node that no peer can
 * supply (node.md 2.6).
 *
 * Invariant: a restored node has no vote log, but knows that its signing key was used. It therefore
 * asks its peers how far it may have voted before it signs anything.
 */
#include "tally-server/node/command/commands.h"

#include "common/base/file.h"
#include "crypto/mem.h"
#include "tally-server/log/memory.h"
#include "tally-server/node/command/own.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

enum { SECRET_BYTES = 4096, PART_BYTES = 2 * LIMIT_TX_BYTES, PARTS = 4 };

/* One file of a backup: its name there, and its path according to node.ini, or NULL if unset. */
struct part {
	const char *name, *at;
	bool is_secret;
	bool is_optional;
};

/* The node's key file comes last, so that no node can start from an incomplete backup or
 * restore. */
static void list_parts(struct part parts[static PARTS], const struct settings *s)
{
	parts[0] = (struct part){ "genesis.kalpis", s->genesis, false, false };
	parts[1] = (struct part){ "node.key.elections", s->memory, false, true };
	parts[2] = (struct part){ "passphrase", s->passphrase_file, true, true };
	parts[3] = (struct part){ "node.key", s->key, false, false };
}

static enum status copy(const char *to, const char *from, bool is_secret, struct fault *fault)
{
	uint8_t *bytes = is_secret ? mem_secret_alloc(SECRET_BYTES) : NULL;
	size_t len = 0;
	enum status st = !is_secret ? file_read(from, &bytes, &len, PART_BYTES) :
	                 bytes == NULL ? ST_NO_MEMORY : file_read_into(from, bytes, &len, SECRET_BYTES);

	if (st != ST_OK) {
		(void)fault_set(fault, st, "%s cannot be read", from);
		fault_next(fault, "%s", file_advice(from, st));
	} else if ((st = file_write(to, bytes, len, FILE_SAME, FILE_PRIVATE)) != ST_OK) {
		(void)fault_set(fault, st, "%s cannot be written: %s", to, status_text(st));
		fault_next(fault, st == ST_EXISTS ? "It is another one.  Nothing is overwritten: move it "
		           "away if you know what it is." : "Check that the folder exists and that the "
		           "disk is not full.");
	}
	if (is_secret)
		mem_secret_free(bytes);
	else
		free(bytes);
	return st;
}

static enum status name_in(char out[static LIMIT_PATH_BYTES], const char *folder, const char *name,
                           struct fault *fault)
{
	enum status st = file_join(out, LIMIT_PATH_BYTES, folder, name);

	return st == ST_OK ? ST_OK : fault_set(fault, st, "the folder's name is too long");
}

/* --- backup ---------------------------------------------------------------------------------- */

static enum status back_up(const struct settings *s, struct fault *fault)
{
	struct part parts[PARTS];
	char to[LIMIT_PATH_BYTES];
	enum status st = file_make_folder(opt.out, FILE_PRIVATE);

	if (st != ST_OK) {
		(void)fault_set(fault, st, "the folder %s cannot be made: %s", opt.out, status_text(st));
		fault_next(fault, "Name a new one, in a folder that exists.");
		return st;
	}
	list_parts(parts, s);
	for (size_t i = 0; i < PARTS; i++) {
		if (parts[i].at == NULL || (parts[i].is_optional && !file_is_there(parts[i].at)))
			continue;
		if ((st = name_in(to, opt.out, parts[i].name, fault)) != ST_OK ||
		    (st = copy(to, parts[i].at, parts[i].is_secret, fault)) != ST_OK)
			return st;
		printf("saved=%s\n", to);
	}
	if ((st = name_in(to, opt.out, "node.ini", fault)) == ST_OK &&
	    (st = copy(to, opt.config, false, fault)) == ST_OK)
		printf("saved=%s\n", to);
	return st;
}

int run_backup(void)
{
	struct fault fault = { 0 };
	struct settings set;
	enum status st = settings_load(&set, opt.config, &fault);

	if (st == ST_OK)
		st = back_up(&set, &fault);
	if (st == ST_OK)
		printf("Next: lock %s away.  Whoever has it%s has the node's key.\n", opt.out,
		       set.passphrase_file != NULL ? "" : " and the passphrase");
	settings_free(&set);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}

/* --- restore --------------------------------------------------------------------------------- */

/* Refuse to restore over an existing data folder, whether it is current or an older copy. */
static enum status refuse_data(const struct settings *s, struct fault *fault)
{
	struct file_names there = { NULL, 0 };
	enum status st = file_list(&there, s->data, 0);

	file_names_free(&there);
	if (st == ST_NOT_FOUND || st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, ST_EXISTS, "%s holds the data of a node", s->data);
	fault_why(fault, "A node that runs needs no backup, and an older copy of its data could make "
	          "it contradict itself.");
	fault_next(fault, "If the folder is whole, start the node.  Else move it away, and restore "
	           "again: the other nodes have the chain.");
	return ST_EXISTS;
}

/*
 * The node may have voted after the backup was made. The memory file (log/memory.h) records how
 * often its logs were opened, so write an impossibly high count there: the node then treats missing
 * logs, and any old copy of them, as incomplete.
 */
static enum status mark_key_used(const struct settings *s, struct fault *fault)
{
	static const struct memory more = { UINT64_C(1) << 32, UINT64_C(1) << 32 };
	struct own o;   /* this node's settings and election */
	enum status st = own_settings(&o, opt.config, fault);

	if (st == ST_OK &&
	    (st = memory_write(s->memory, o.committee.election_id, &more)) != ST_OK) {
		(void)fault_set(fault, st, "%s cannot be written: %s", s->memory, status_text(st));
		fault_next(fault, "Check that the folder exists and that the disk is not full.");
	}
	own_close(&o);
	return st;
}

static enum status restore(const struct settings *s, struct fault *fault)
{
	struct part parts[PARTS];
	char from[LIMIT_PATH_BYTES];
	enum status st = refuse_data(s, fault);

	list_parts(parts, s);
	for (size_t i = 0; i < PARTS && st == ST_OK; i++) {
		const struct part *p = &parts[i];

		if (i == PARTS - 1 && (st = mark_key_used(s, fault)) != ST_OK)
			break;
		if (p->at == NULL || (st = name_in(from, opt.from, p->name, fault)) != ST_OK)
			continue;
		/* Keep an existing memory file, which is newer than the backup's. */
		if (p->is_optional && (!file_is_there(from) || (!p->is_secret && file_is_there(p->at))))
			continue;
		if ((st = copy(p->at, from, p->is_secret, fault)) == ST_OK)
			printf("restored=%s\n", p->at);
	}
	return st;
}

int run_restore(void)
{
	char typed[CLI_TYPED_BYTES];
	char from[LIMIT_PATH_BYTES];
	struct fault fault = { 0 };
	struct settings set;
	enum status st = name_in(from, opt.from, "node.ini", &fault);

	if (st == ST_OK)
		st = copy(opt.config, from, false, &fault);
	if (st != ST_OK)
		return cli_fault(&fault);
	if ((st = settings_load(&set, opt.config, &fault)) == ST_OK)
		st = restore(&set, &fault);
	settings_free(&set);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("Next: make sure that the old machine never starts its node again, then start this one: "
	       "tally-server --config %s\n", cli_typed(typed, opt.config));
	return cli_done(CLI_YES);
}
