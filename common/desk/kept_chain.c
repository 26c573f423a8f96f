/*
 * kept_chain.c: a list of resumable audits, newest first (kept_chain.h).
 */
#include "common/desk/kept_chain.h"

#include "common/audit/cache.h"
#include "common/base/alloc.h"
#include "common/office/office.h"
#include "common/office/office_judge.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { IDLE_MAX = 2 }; /* one window can have two roles */
enum { VERDICTS_MAX = 1024 };

struct entry {
	struct kept_chain chain;
	struct reading *resume;
	bool is_lent, is_usable;
	struct entry *next;
};

static struct entry *entries;

/* NULL if memory has run out, which only costs time. */
static struct verdict_cache *kept_verdicts(void)
{
	static struct verdict_cache *cache;

	if (cache == NULL && verdict_cache_new(&cache, VERDICTS_MAX) != ST_OK)
		return NULL;
	return cache;
}

enum status kept_chain_check(const struct election_params *p, const struct tx *tx,
                             struct verdict *verdict)
{
	enum status st;

	if (tx->type != TX_MIX && tx->type != TX_ROLL)
		return election_check(p, tx, verdict);
	tx_plain_id(verdict->id, tx);
	memcpy(verdict->params, p->hash, sizeof(verdict->params));
	if (verdict_cache_has(kept_verdicts(), verdict))
		return ST_OK;
	if ((st = election_check(p, tx, verdict)) == ST_OK)
		verdict_cache_put(kept_verdicts(), verdict);
	return st;
}

static size_t folder_len(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash == NULL ? 0 : (size_t)(slash + 1 - path);
}

static bool is_beside(const struct entry *e, const char *path)
{
	return folder_len(e->chain.copy.path) == folder_len(path) &&
	       strncmp(e->chain.copy.path, path, folder_len(path)) == 0;
}

static struct entry *entry_of(const struct audit *a)
{
	struct entry *e = entries;

	while (e != NULL && !(e->is_lent && e->chain.audit.election == a->election))
		e = e->next;
	return e;
}

static struct entry *find_continued(const char *path, int fd)
{
	if (strcmp(path + folder_len(path), KEPT_ARCHIVE) != 0)
		return NULL;
	for (struct entry *e = entries; e != NULL; e = e->next)
		if (e->is_usable && !e->is_lent && is_beside(e, path) &&
		    archive_has_tip(fd, &e->chain.place))
			return e;
	return NULL;
}

static void sweep(void)
{
	size_t idle = 0;

	for (struct entry **at = &entries, *e; (e = *at) != NULL;) {
		if (e->is_lent || (e->is_usable && idle++ < IDLE_MAX)) {
			at = &e->next;
			continue;
		}
		*at = e->next;
		audit_resume_free(e->resume);
		audit_free(&e->chain.audit);
		free(e);
	}
}

/* --- verifying ------------------------------------------------------------------------------- */

static void record_tx(void *ctx, const struct audit *a, const struct tx *tx, uint64_t height)
{
	(void)height;
	chronicle_add(ctx, a, tx);
}

/* Reads the file from its position, which stands for the end of e's blocks, if it has any. */
static enum status read_on(struct entry *e, FILE *file, const uint8_t *fingerprint,
                           struct fault *fault)
{
	struct kept_chain *k = &e->chain;
	const off_t start = ftello(file);
	char cache[LIMIT_PATH_BYTES];
	const struct audit_options o = {
		.fingerprint = fingerprint,
		.each = record_tx,
		.ctx = &k->chronicle,
		.hears_again = true, /* call record_tx for cached blocks too */
		.memory = cache_folder(cache) == ST_OK ? cache : NULL,
		.memory_least = KEPT_CACHE_BYTES,
	};
	enum status st = e->resume == NULL ?
	                     audit_begin(&k->audit, &e->resume, file, &o, kept_verdicts()) :
	                     audit_resume(e->resume, file, &o);

	e->is_usable = false;
	if (st != ST_OK)
		return fault_set(fault, st, "%s could not be checked: %s", k->copy.path, fault_reason(st));
	if ((st = office_judge(&k->audit, k->copy.path, fault)) != ST_OK)
		return st;
	if (k->audit.is_cut)
		return fault_set(fault, ST_INCOMPLETE, "%s cannot be read", k->copy.path);
	k->copy.size = k->place.end + (uint64_t)(ftello(file) - start);
	k->copy.height = k->audit.head.height;
	k->place = audit_place(e->resume);
	memcpy(k->copy.tip, k->place.tip, sizeof(k->copy.tip));
	memcpy(k->copy.election_id, k->audit.manifest->election_id, sizeof(k->copy.election_id));
	e->is_usable = true;
	return ST_OK;
}

static enum status verify(struct entry *e, FILE *file, const uint8_t *fingerprint,
                          struct fault *fault)
{
	struct stat info;

	if (fstat(fileno(file), &info) != 0 || fseeko(file, (off_t)e->chain.place.end, SEEK_SET) != 0)
		return fault_set(fault, ST_IO, "%s cannot be read", e->chain.copy.path);
	return e->is_usable && (uint64_t)info.st_size == e->chain.copy.size ?
	           ST_OK :
	           read_on(e, file, fingerprint, fault);
}

/* An audit that began without a fingerprint can never reach AUDIT_GOOD. */
static bool has_fingerprint(const struct kept_chain *k, const uint8_t fingerprint[static 32])
{
	return k->audit.lines[AUDIT_FINGERPRINT].outcome == AUDIT_HELD &&
	       memcmp(k->copy.election_id, fingerprint, 32) == 0;
}

enum status kept_chain_verify(const struct kept_chain **out, bool *is_evidence, const char *path,
                              const uint8_t *fingerprint, struct fault *fault)
{
	struct entry *e;
	FILE *file;
	enum status st = office_open(&file, path, "Export the archive from a node: tally-server export",
	                             fault);

	*is_evidence = false;
	if (st != ST_OK)
		return st;
	e = find_continued(path, fileno(file));
	if (e == NULL || (fingerprint != NULL && !has_fingerprint(&e->chain, fingerprint))) {
		if ((e = alloc_zero(1, sizeof(*e))) == NULL) {
			(void)fclose(file);
			return fault_set(fault, ST_NO_MEMORY, "not enough memory");
		}
		e->next = entries;
		entries = e;
	}
	(void)snprintf(e->chain.copy.path, sizeof(e->chain.copy.path), "%s", path);
	st = verify(e, file, fingerprint, fault);
	(void)fclose(file);
	*is_evidence = e->chain.audit.cause == CAUSE_CONTRADICTION;
	e->is_lent = st == ST_OK;
	for (struct entry *old = entries; old != NULL && st == ST_OK; old = old->next)
		old->is_usable &= old == e || !is_beside(old, path);
	*out = st == ST_OK ? &e->chain : NULL;
	sweep();
	return st;
}

enum status kept_chain_extend(const struct kept_chain *k, FILE *tail)
{
	return read_on(entry_of(&k->audit), tail, NULL, &(struct fault){ .st = ST_OK });
}

const struct kept_chain *kept_chain_of(const struct audit *a)
{
	const struct entry *e = entry_of(a);

	return e == NULL ? NULL : &e->chain;
}

void kept_chain_release(const struct kept_chain *k)
{
	struct entry *e = entry_of(&k->audit);

	/* A borrower may have failed to undo a tentative block. */
	e->is_usable = e->is_usable && election_height(k->audit.election) == k->copy.height;
	e->is_lent = false;
	sweep();
}

bool kept_chain_look(struct chain_copy *out, struct archive_place *place, const char *path, int fd)
{
	const struct entry *e = find_continued(path, fd);

	if (e == NULL)
		return false;
	*out = e->chain.copy;
	*place = e->chain.place;
	return true;
}
