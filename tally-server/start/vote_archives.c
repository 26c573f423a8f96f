/*
 * vote_archives.c: saves the archives of one meeting in one folder (vote_archives.h).
 */
#include "tally-server/start/vote_archives.h"

#include "common/audit/succession/succession.h"
#include "common/base/file.h"
#include "common/http/fetch.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "tally-server/start/saved_archive.h"

#include <string.h>
#include <unistd.h>

enum { NAME_BYTES = 8 }; /* of the first fingerprint */

struct meeting {
	char folder[LIMIT_PATH_BYTES];
	char fresh[LIMIT_PATH_BYTES]; /* for a download, until it is stored */
	const struct url *url;
};

/* ST_NOT_FOUND: the server has no such archive. */
static enum status download(const struct meeting *m, unsigned int number, struct fault *fault)
{
	const char *slash = strrchr(m->url->path, '/');
	char name[SUCCESSION_NAME_BYTES];
	struct url u = *m->url;
	enum status st;

	if (slash == NULL ||
	    !bounded_printf(u.path, sizeof(u.path), "%.*s/%s", (int)(slash - m->url->path),
	                    m->url->path, succession_name(name, number)))
		return ST_NOT_FOUND;
	st = fetch_archive(m->fresh, &u, true, fault);
	return st == ST_DENIED ? ST_NOT_FOUND : st; /* as storage services say it */
}

/* A saved copy that has more than the download stays in its place, and is the one to be checked. */
static enum status store(char out[static LIMIT_PATH_BYTES], const struct meeting *m,
                         unsigned int number, struct fault *fault)
{
	char name[SUCCESSION_NAME_BYTES], stored[LIMIT_PATH_BYTES];
	enum status st = file_is_folder(m->folder) ? ST_OK : file_make_folder(m->folder, FILE_PUBLIC);

	if (st != ST_OK ||
	    (st = file_join(out, LIMIT_PATH_BYTES, m->folder, succession_name(name, number))) != ST_OK)
		return fault_set(fault, st, "%s cannot be written", m->folder);
	memcpy(stored, out, sizeof(stored));
	if ((st = saved_archive_store(stored, m->fresh, fault)) != ST_OK || strcmp(stored, out) == 0 ||
	    !saved_archive_conflicts(out, stored))
		return st;
	(void)fault_set(fault, ST_FORK, "vote %u differs from the copy that you saved earlier", number);
	fault_why(fault, "One of them is damaged or forged, or the servers signed two histories.");
	fault_next(fault, "Keep the folder %s, and show it to a trustee.", m->folder);
	return ST_FORK;
}

static enum status fetch_all(char file[static LIMIT_PATH_BYTES], const struct meeting *m,
                             unsigned int own, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	bool has_others = false;
	enum status st = ST_OK;

	for (unsigned int n = 1; n <= MANIFEST_VOTES_MAX; n++) {
		if (n == own || ((st = download(m, n, fault)) == ST_NOT_FOUND && n < own))
			continue;
		if (st != ST_OK || (st = store(path, m, n, fault)) != ST_OK)
			break;
		has_others = true;
	}
	if (st != ST_OK && st != ST_NOT_FOUND)
		return st;
	/* Votes that were saved earlier still count if the server now leaves them out. */
	if (!has_others && !file_is_folder(m->folder))
		return ST_OK;
	if (link(file, m->fresh) != 0)
		return fault_set(fault, ST_IO, "%s cannot be written", m->fresh);
	(void)fprintf(stderr, "%s\n  %s\n", fault_word("The archives of all votes are saved in:"),
	              m->folder);
	return store(file, m, own, fault);
}

enum status vote_archives_fetch(char file[static LIMIT_PATH_BYTES], const struct url *u,
                                struct fault *fault)
{
	struct manifest *own = succession_peek(file);
	const char *slash = strrchr(file, '/');
	struct meeting m = { .url = u };
	char first[2 * NAME_BYTES + 1];
	enum status st = ST_OK;

	if (own != NULL && own->hall.is_set && slash != NULL) {
		hex_encode(first, manifest_poster_id(own), NAME_BYTES);
		if (bounded_printf(m.folder, sizeof(m.folder), "%.*s/meeting-%s", (int)(slash - file), file,
		                   first) &&
		    bounded_printf(m.fresh, sizeof(m.fresh), "%s.%ld.new", m.folder, (long)getpid()))
			st = fetch_all(file, &m, manifest_vote_number(own), fault);
		else
			st = fault_set(fault, ST_LIMIT, "the file name is too long");
		(void)unlink(m.fresh);
	}
	manifest_free(own);
	return st;
}
