/*
 * locate.c: reduces each way of naming an election to an archive or a manifest.
 */
#include "voter-client/watch/locate.h"

#include "common/audit/succession/succession.h"
#include "common/base/file.h"
#include "common/http/fetch.h"
#include "common/office/office.h"
#include "common/office/poster.h"
#include "common/rules/chain_store.h"
#include "common/transport/usb/usb_mount.h"
#include "common/view/pane.h"
#include "common/view/public_page.h"
#include "crypto/mem.h"

#include <stdlib.h>
#include <string.h>

enum { DRIVE_FILES_MAX = 65536 };

static const char NODES_CHARACTERS[] =
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-:[]=\n";

static enum status refuse(const char *name, struct fault *fault)
{
	if (name == NULL)
		(void)fault_set(fault, ST_USAGE, "no election was named");
	else
		(void)fault_set(fault, ST_NOT_FOUND, "no election could be loaded from %s", name);
	fault_why(fault, "This command needs an address that begins with http:// or https://, an "
	                 "archive, a manifest, the election's USB drive or a node's data folder.");
	fault_next(fault, "Name one of these. To watch an election of your own, type: kalpis try");
	return fault->st;
}

/* A hall's public page only introduces the election. Its blocks come from the nodes themselves,
 * which prove their identity, so the page cannot hide any. */
static enum status meet_nodes(struct location *l, struct fault *fault)
{
	size_t len = 0;
	enum status st = fetch_public(l->file, l->origin, "/" PUBLIC_PAGE_NODES, sizeof(l->nodes) - 1,
	                              fault);

	if (st == ST_OK && (file_read_into(l->file, l->nodes, &len, sizeof(l->nodes) - 1) != ST_OK ||
	                    strspn(l->nodes, NODES_CHARACTERS) != len))
		st = ST_NOT_FOUND;
	if (st == ST_OK)
		st = fetch_public(l->file, l->origin, "/" PUBLIC_PAGE_MANIFEST, LIMIT_MANIFEST_BYTES,
		                  fault);
	if (st != ST_OK)
		l->nodes[0] = '\0';
	return st;
}

static enum status download(struct location *l, const char *address, const char *folder,
                            struct fault *fault)
{
	struct url url;
	enum status st = url_take_argument(&url, address, fault);

	if (st == ST_OK) {
		memcpy(l->origin, url.origin, sizeof(l->origin));
		if (url_fingerprint(l->fingerprint, &url, NULL) == ST_OK)
			l->source.fingerprint = l->fingerprint;
		st = file_join(l->file, sizeof(l->file), folder, "download.kalpis");
	}
	mem_wipe(&url, sizeof(url));
	if (st == ST_OK)
		st = fetch_public(l->file, l->origin, "/chain", FETCH_CHAIN_BYTES, fault);
	if (st == ST_NOT_FOUND || st == ST_DENIED)
		st = fetch_public(l->file, l->origin, "/result/election.kalpis", FETCH_CHAIN_BYTES, fault);
	if (st == ST_NOT_FOUND)
		st = meet_nodes(l, fault);
	if (st != ST_NOT_FOUND)
		return st;
	(void)fault_set(fault, st, "no election could be loaded from %s", l->origin);
	fault_why(fault, "The election may not have started yet, or may have been deleted.");
	fault_next(fault, "Give the address of its voting page, or its archive.");
	return st;
}

static enum status read_node(struct location *l, const char *data, const char *folder,
                             struct fault *fault)
{
	struct manifest *m = NULL;
	struct store *store;
	enum status st = store_open(&store, phrase("%s/chain.db", data).text, STORE_READ, fault);

	if (st != ST_OK)
		return st;
	if (chain_store_manifest(store, &m) == ST_OK &&
	    file_join(l->evidence, sizeof(l->evidence), data, "evidence") == ST_OK &&
	    file_join(l->file, sizeof(l->file), folder, "manifest.json") == ST_OK)
		st = office_write(l->file, m->bytes, m->len, fault);
	else
		st = refuse(data, fault);
	manifest_free(m);
	store_close(store);
	return st;
}

/* Finds the last archive by name. False if there is none, or they are of different elections. */
static bool find_archive(struct location *l, const char *folder)
{
	uint8_t id[ELECTION_ID_BYTES], last[ELECTION_ID_BYTES];
	char path[LIMIT_PATH_BYTES];
	struct file_names names;
	unsigned int elections = 0;

	if (file_list(&names, folder, DRIVE_FILES_MAX) != ST_OK)
		return false;
	for (size_t i = 0; i < names.count; i++) {
		if (strstr(names.name[i], ".kalpis") == NULL ||
		    file_join(path, sizeof(path), folder, names.name[i]) != ST_OK ||
		    !poster_read_id(path, id))
			continue;
		elections += elections == 0 || memcmp(id, last, sizeof(id)) != 0;
		memcpy(last, id, sizeof(id));
		memcpy(l->file, path, sizeof(path));
	}
	file_names_free(&names);
	return elections == 1;
}

/* A result folder has the archives of several votes, and calls the last one election.kalpis. */
static bool find_result(struct location *l, const char *folder)
{
	struct succession s;

	return file_join(l->file, sizeof(l->file), folder, PUBLIC_PAGE_ARCHIVE) == ST_OK &&
	       succession_begin(&s, l->file);
}

static enum status find_file(struct location *l, const char *name, const char *folder,
                             struct fault *fault)
{
	if (url_has_scheme(name))
		return download(l, name, folder, fault);
	if (file_is_there(phrase("%s/chain.db", name).text))
		return read_node(l, name, folder, fault);
	if (!file_is_folder(name))
		(void)snprintf(l->file, sizeof(l->file), "%s", name);
	else if (!find_archive(l, phrase("%s/kalpis", name).text) && !find_archive(l, name) &&
	         !find_result(l, name))
		return refuse(name, fault);
	return ST_OK;
}

/* Returns NULL if the file is no manifest. The caller frees it. */
static struct manifest *read_manifest(const char *path)
{
	struct manifest *m = NULL;
	uint8_t *bytes;
	size_t len;

	if (file_read(path, &bytes, &len, LIMIT_MANIFEST_BYTES) != ST_OK ||
	    manifest_load(&m, NULL, bytes, len) != ST_OK)
		m = NULL;
	free(bytes);
	return m;
}

static bool read_manifest_id(uint8_t id[static ELECTION_ID_BYTES], const char *path)
{
	struct manifest *m = read_manifest(path);
	const bool is_read = m != NULL;

	if (is_read)
		memcpy(id, m->election_id, ELECTION_ID_BYTES);
	manifest_free(m);
	return is_read;
}

static bool is_in_a_hall(const char *manifest)
{
	struct manifest *m = read_manifest(manifest);
	const bool has_hall = m != NULL && m->hall.is_set;

	manifest_free(m);
	return has_hall;
}

static bool is_poster(const char *typed, const uint8_t id[static ELECTION_ID_BYTES])
{
	uint8_t wanted[ELECTION_ID_BYTES];
	struct fault unused;

	return typed != NULL && poster_match(wanted, typed, id, &unused) == ST_OK &&
	       memcmp(wanted, id, sizeof(wanted)) == 0;
}

/* With the first poster, the watcher begins at a meeting's first vote, whichever was named. */
static enum status go_to_first_vote(struct location *l, const char *fingerprint,
                                    struct fault *fault)
{
	struct succession s;
	struct audit a = { .cause = CAUSE_LATER_VOTE };
	enum status st = ST_OK;

	if (l->nodes[0] != '\0' && is_in_a_hall(l->file)) {
		memcpy(l->page, l->origin, sizeof(l->page));
		memcpy(l->named, l->file, sizeof(l->named));
		/* The first vote's nodes may be gone, and with them the trustees' signatures. */
		if (succession_beside(s.path, l->named, 1) &&
		    fetch_public(s.path, l->page, "/vote-1.kalpis", FETCH_CHAIN_BYTES,
		                 &(struct fault){ 0 }) == ST_OK)
			memcpy(l->file, s.path, sizeof(l->file));
	} else if (succession_begin(&s, l->file) && is_poster(fingerprint, s.first)) {
		memcpy(l->named, l->file, sizeof(l->named));
		l->named_number = s.given_number;
		if (s.given_number > 1 && !succession_beside(l->file, l->named, 1))
			st = refuse(l->named, fault);
	} else if ((a.manifest = succession_peek(l->file)) != NULL &&
	           a.manifest->previous.number != 0 &&
	           is_poster(fingerprint, a.manifest->previous.first)) {
		st = audit_explain(fault, &a, l->file);
	}
	manifest_free(a.manifest);
	return st;
}

enum status locate_election(struct location *out, const char *name, const char *fingerprint,
                            const char *folder, struct fault *fault)
{
	char drive[LIMIT_PATH_BYTES];
	uint8_t own[ELECTION_ID_BYTES];
	enum status st;

	if (name == NULL && usb_mount_find(drive, MOUNTS, "kalpis", (const char *[]){ NULL }) != ST_OK)
		return refuse(NULL, fault);
	if ((st = find_file(out, name != NULL ? name : drive, folder, fault)) != ST_OK ||
	    (st = go_to_first_vote(out, fingerprint, fault)) != ST_OK)
		return st;
	if (poster_read_id(out->file, own))
		out->source.archive = out->file;
	else if (read_manifest_id(own, out->file))
		out->source.manifest = out->file;
	else
		return refuse(out->origin[0] != '\0' ? out->origin : out->file, fault);
	if (out->nodes[0] != '\0')
		out->origin[0] = '\0';
	if (out->source.fingerprint == NULL)
		memcpy(out->fingerprint, own, sizeof(own));
	out->source.fingerprint = out->fingerprint;
	return fingerprint == NULL ? ST_OK : poster_match(out->fingerprint, fingerprint, own, fault);
}
