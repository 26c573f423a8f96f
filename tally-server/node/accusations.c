/*
 * accusations.c: what consensus shows of other nodes: a file each, which waits for who reports it
 * (consensus.md, R14; protocol.md 7.15).
 *
 * The files are data/evidence/KIND-nodeN-viewV.evidence, N counted from 1, each with the manifest:
 * whoever has one and the poster needs no node.
 *
 * Invariant: an act has one file; of one node and kind there are at most FILES_OF files.
 */
#include "tally-server/node/node.h"

#include "common/base/file.h"
#include "common/base/log.h"
#include "common/ledger/evidence.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
	FILES_OF = 8,                 /* of one kind and node: who cheats for ever fills no disk */
	FILES_MAX = 4096,             /* looked at in the folder, whoever put them there */
	NAME_MAX_BYTES = 128
};

static const char FOLDER[] = "evidence", SUFFIX[] = ".evidence";

static bool has_suffix(const char *name)
{
	size_t len = strlen(name), suffix = strlen(SUFFIX);

	return len > suffix && strcmp(name + len - suffix, SUFFIX) == 0;
}

/* --- one file -------------------------------------------------------------------------------- */

enum status accusations_path(const struct node *n, char path[static LIMIT_PATH_BYTES],
                             const char *name)
{
	char folder[LIMIT_PATH_BYTES];
	enum status st = settings_data(n->set, folder, FOLDER);

	return st != ST_OK ? st : file_join(path, LIMIT_PATH_BYTES, folder, name);
}

static void name_of(char out[static NAME_MAX_BYTES], const struct evidence *e)
{
	(void)snprintf(out, NAME_MAX_BYTES, "%s-node%u-view%" PRIu64 "%s",
	               evidence_kind_name(e->kind), e->a.signer + 1u, e->a.view, SUFFIX);
}

/* Are there as many files of this kind and node as are kept? */
static bool is_full(const struct node *n, const struct evidence *e)
{
	char folder[LIMIT_PATH_BYTES], prefix[NAME_MAX_BYTES];
	struct file_names names = { 0 };
	unsigned int count = 0;

	(void)snprintf(prefix, sizeof(prefix), "%s-node%u-", evidence_kind_name(e->kind),
	               e->a.signer + 1u);
	if (settings_data(n->set, folder, FOLDER) != ST_OK ||
	    file_list(&names, folder, FILES_MAX) != ST_OK)
		return true;
	for (size_t i = 0; i < names.count; i++)
		count += strncmp(names.name[i], prefix, strlen(prefix)) == 0;
	file_names_free(&names);
	return count >= FILES_OF;
}

static enum status write_file(const struct node *n, const char *path, const struct evidence *e)
{
	size_t room = EVIDENCE_HEAD_BYTES + n->manifest->len + EVIDENCE_BYTES_MAX, len, bytes_len;
	uint8_t *file = malloc(room), *bytes = malloc(EVIDENCE_BYTES_MAX);
	enum status st = ST_NO_MEMORY;

	if (file != NULL && bytes != NULL &&
	    (st = evidence_encode(e, bytes, EVIDENCE_BYTES_MAX, &bytes_len)) == ST_OK &&
	    (st = evidence_file_encode(file, room, &len, n->manifest->bytes, n->manifest->len, bytes,
	                               bytes_len)) == ST_OK)
		st = file_write(path, file, len, FILE_NEW, FILE_PUBLIC);
	free(file);
	free(bytes);
	return st;
}

/* ST_EXISTS: it is there already; ST_QUOTA: enough of this kind and node are. */
static enum status keep(const struct node *n, const struct evidence *e,
                        char name[static NAME_MAX_BYTES])
{
	char path[LIMIT_PATH_BYTES];
	enum status st;

	name_of(name, e);
	if ((st = settings_data(n->set, path, FOLDER)) != ST_OK)
		return st;
	st = file_make_folder(path, FILE_PUBLIC);
	if (st != ST_OK && st != ST_EXISTS)
		return st;
	if ((st = accusations_path(n, path, name)) != ST_OK)
		return st;
	if (file_is_there(path))
		return ST_EXISTS;
	return is_full(n, e) ? ST_QUOTA : write_file(n, path, e);
}

/* --- from consensus -------------------------------------------------------------------------- */

/* As evidence.h has it.  A body goes along only where the header alone does not show the fault. */
static void translate(const struct node *n, struct evidence *out,
                      const struct consensus_evidence *e)
{
	struct consensus_app app = branch_app(n->branch);
	struct block_header header;

	*out = (struct evidence){ .kind = EVIDENCE_DOUBLE_VOTE, .a = e->a, .b = e->b };
	if (e->type == CONSENSUS_DOUBLE_VOTE)
		return;
	*out = (struct evidence){ .kind = EVIDENCE_UNSOUND_BLOCK, .a = e->a, .header = e->header };
	out->has_body = evidence_block_fault(&n->committee, e->a.view, &e->header, NULL, 0) == ST_OK &&
	                app.get(app.ctx, &header, &out->body, &out->body_len, e->a.block) == ST_OK;
	if (out->has_body && out->body == NULL)
		out->body = (const uint8_t *)"";
}

void accusations_take(struct node *n, const struct consensus_evidence *found)
{
	char name[NAME_MAX_BYTES];
	struct evidence e;
	enum status st;

	translate(n, &e, found);
	st = keep(n, &e, name);
	branch_end_loans(n->branch);
	if (st == ST_EXISTS)
		return;
	LOG_EVENT(LOG_LEVEL_ERROR, st == ST_OK ? "evidence-kept" : "evidence-not-kept",
	          LOG_TEXT("file", name), LOG_STATUS(st));
	n->evidence_ms = 0;
	n->evidence_open = true;
}

/* --- what there is ---------------------------------------------------------------------------- */

size_t accusations_each(const struct settings *set, accusations_is *is, void *ctx)
{
	char folder[LIMIT_PATH_BYTES];
	struct file_names names = { 0 };
	size_t count = 0;

	if (settings_data(set, folder, FOLDER) != ST_OK ||
	    file_list(&names, folder, FILES_MAX) != ST_OK)
		return 0;   /* nobody was ever found out */
	for (size_t i = 0; i < names.count; i++)
		if (has_suffix(names.name[i]) && (is == NULL || is(ctx, names.name[i])))
			count++;
	file_names_free(&names);
	return count;
}
