/*
 * cmd_export.c: tally-server export: the chain and its proofs, as anybody may have them.
 *
 * Invariant: FILE is the old one or a whole new one, also after a crash.
 */
#include "tally-server/node/command/commands.h"

#include "common/base/file.h"
#include "common/rules/chain_store.h"
#include "common/words/words.h"
#include "tally-server/node/settings.h"

#include <inttypes.h>
#include <stdio.h>

/* A running node may be between two blocks that only the later one's certificate makes final, so
 * an archive ends with the newest certified block. */
static enum status export_archive(struct store *s, struct fault *fault)
{
	struct certified_head newest;
	struct block_header tip;
	uint8_t id[BLOCK_ID_BYTES];
	enum status st;

	if ((st = store_tip(s, &tip, id)) == ST_OK &&
	    store_certified(s, &newest, 0, tip.height) == ST_OK)
		tip = newest.header;
	if (st == ST_OK)
		st = store_export_file(s, opt.out, STORE_CERTIFIED, opt.replace);
	if (st == ST_OK) {
		printf("archive=%s\nheight=%" PRIu64 "\n", opt.out, tip.height);
		return ST_OK;
	}
	(void)fault_set(fault, st, "%s cannot be written: %s", opt.out, fault_reason(st));
	if (st == ST_EXISTS)
		fault_next(fault, "Choose another name, or use --replace.");
	else
		fault_next(fault, "Check that the folder exists and that its disk is not full.");
	return st;
}

/* What to do about a folder that cannot be written. */
static const char *folder_advice(enum status st)
{
	if (st == ST_NOT_FOUND && !file_is_folder(opt.tlog))
		return "The folder in which it would stand is not there: make that, or correct --tlog.";
	if (st == ST_EXISTS)
		return "There is a file of that name: give another name with --tlog.";
	if (st == ST_DENIED)
		return "Run it as a user who may write there, or give another folder with --tlog.";
	return "Check that the folder exists and that its disk is not full.";
}

static enum status export_tlog(struct store *s, struct fault *fault)
{
	struct manifest *m = NULL;
	enum status st = chain_store_manifest(s, &m);

	if (st == ST_OK)
		st = chain_store_tlog(s, m, opt.tlog);
	manifest_free(m);
	if (st == ST_OK) {
		printf("tlog=%s\n", opt.tlog);
		return ST_OK;
	}
	if (st == ST_PHASE) {
		(void)fault_set(fault, st, "no node has cosigned the log yet");
		fault_why(fault, "Nodes sign the log when the election has ended, and again with its "
		          "result.");
		fault_next(fault, "Export it again when the status says: ended.");
		return st;
	}
	if (st == ST_ELECTION) {
		(void)fault_set(fault, st, "%s contains the log of another election", opt.tlog);
		fault_why(fault, "The old log would be mixed with the new one, and neither could be "
		          "read.");
		fault_next(fault, "Give another folder with --tlog: each election needs one of its own.");
		return st;
	}
	(void)fault_set(fault, st, "%s cannot be written: %s", opt.tlog, fault_reason(st));
	fault_next(fault, "%s", folder_advice(st));
	return st;
}

/* Opens the store of opt.config for reading.  After a failure, *out is NULL. */
static enum status open_store(struct store **out, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	struct settings set;
	enum status st = settings_load(&set, opt.config, fault);

	*out = NULL;
	if (st == ST_OK && (st = settings_data(&set, path, "chain.db")) == ST_OK)
		st = store_open(out, path, STORE_READ, fault);
	settings_free(&set);
	return st;
}

enum status export_file(const char *path, struct fault *fault)
{
	struct store *s;
	enum status st = open_store(&s, fault);

	if (st == ST_OK && (st = store_export_file(s, path, STORE_CERTIFIED, true)) != ST_OK)
		(void)fault_set(fault, st, "%s cannot be written: %s", path, fault_reason(st));
	store_close(s);
	return st;
}

int run_export(void)
{
	struct fault fault = { 0 };
	struct store *s;
	enum status st;

	words_use_locale();
	if (opt.out == NULL && opt.tlog == NULL) {
		(void)fault_set(&fault, ST_USAGE, "no output was given");
		fault_next(&fault, "Give --out FILE, --tlog FOLDER, or both.");
		return cli_fault(&fault);
	}
	if ((st = open_store(&s, &fault)) == ST_OK && opt.out != NULL)
		st = export_archive(s, &fault);
	if (st == ST_OK && opt.tlog != NULL)
		st = export_tlog(s, &fault);
	store_close(s);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}
