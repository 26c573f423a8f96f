/*
 * sent_log.c: keeps a file of fixed-size records, and looks in it for runs of returned mail.
 */
#include "tally-server/hosted/election/mail/sent_log.h"

#include "common/base/clock.h"

#include <ctype.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LOG_FILE BOUNCE_RECORDS "/sent"

enum { KEPT = 1 << 14, RECORD_BYTES = sizeof(struct sent_mail), NEAR_S = 24 * 60 * 60 };
enum { RUN = 20, RETURNED_LEAST = 5, BLAMED_LEAST = 3, BLAMED_WITHIN_S = 60 * 60 };

_Static_assert(RECORD_BYTES == 64, "a record has no padding");

/* --- the file --------------------------------------------------------------------------------- */

void sent_log_domain(char out[static SENT_DOMAIN_BYTES], const char *address)
{
	const char *at = strrchr(address, '@');

	memset(out, 0, SENT_DOMAIN_BYTES);
	for (size_t i = 0; at != NULL && at[i + 1] != '\0' && i + 1 < SENT_DOMAIN_BYTES; i++)
		out[i] = (char)tolower((unsigned char)at[i + 1]);
}

struct sent_log sent_log_read(const struct dir *work)
{
	uint8_t *bytes = NULL;
	size_t len = 0;
	struct sent_log log = { .count = 0 };

	if (dir_read(work, LOG_FILE, &bytes, &len, (size_t)4 * KEPT * RECORD_BYTES) == ST_OK)
		log = (struct sent_log){ (void *)bytes, len / RECORD_BYTES };
	for (size_t i = 0; i < log.count; i++)
		log.at[i].domain[SENT_DOMAIN_BYTES - 1] = '\0';
	return log;
}

/* A negative index appends, over any partial record that a crash has left. Returns the index. */
static off_t put_record(const struct dir *work, const struct sent_mail *m, off_t index)
{
	const int fd = open(dir_path(work, LOG_FILE).text, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

	if (fd < 0)
		return -1;
	if (index < 0)
		index = lseek(fd, 0, SEEK_END) / RECORD_BYTES;
	(void)!pwrite(fd, m, RECORD_BYTES, index * RECORD_BYTES);
	(void)close(fd);
	return index;
}

void sent_log_add(const struct dir *work, const struct bounce_id *id, const char *to)
{
	struct sent_mail m = { .recipient = id->recipient, .sent_s = id->sent_s };
	struct sent_log log;

	sent_log_domain(m.domain, to);
	if (!dir_has(work, BOUNCE_RECORDS))
		(void)!dir_make(work, NULL, BOUNCE_RECORDS, FILE_PRIVATE);
	if (put_record(work, &m, -1) < (off_t)2 * KEPT)
		return;
	log = sent_log_read(work);
	if (log.count < KEPT || dir_write(work, NULL, LOG_FILE, log.at + log.count - KEPT,
	                                  (size_t)KEPT * RECORD_BYTES, FILE_PRIVATE) != ST_OK)
		sent_log_clear(work);
	free(log.at);
}

void sent_log_clear(const struct dir *work)
{
	(void)dir_remove(work, LOG_FILE);
}

struct sent_mail *sent_log_find(const struct sent_log *log, const struct bounce_id *id)
{
	for (size_t i = 0; i < log->count; i++)
		if (log->at[i].recipient == id->recipient && log->at[i].sent_s == id->sent_s)
			return &log->at[i];
	return NULL;
}

const struct sent_mail *sent_log_earlier_failure(const struct sent_log *log,
                                                 const struct sent_mail *m)
{
	for (size_t i = (size_t)(m - log->at); i-- > 0;)
		if (log->at[i].recipient == m->recipient)
			return log->at[i].outcome != SENT_NO_REPORT ? &log->at[i] : NULL;
	return NULL;
}

void sent_log_set(const struct dir *work, const struct sent_log *log, struct sent_mail *m,
                  enum sent_outcome outcome)
{
	m->outcome = (uint8_t)outcome;
	m->returned_s = (uint32_t)clock_unix_s();
	(void)put_record(work, m, m - log->at);
}

/* --- runs ------------------------------------------------------------------------------------- */

struct scope {
	uint64_t since_s;
	const char *only, *except;   /* domains; each may be NULL */
	const char *const *known;    /* more domains to leave out; may be NULL */
};

/* Up to RUN - 1 recipients on either side of one message, in the order of sending. */
struct neighbours {
	const struct sent_mail *at[2 * RUN - 1];
	size_t first, end;
};

static bool is_in_scope(const struct sent_mail *other, const struct sent_mail *m,
                        const struct scope *s)
{
	for (const char *const *known = s->known; known != NULL && *known != NULL; known++)
		if (strcmp(other->domain, *known) == 0)
			return false;
	return other->outcome != SENT_IGNORED && other->sent_s > s->since_s &&
	       llabs((long long)other->sent_s - m->sent_s) < NEAR_S &&
	       (s->only == NULL || strcmp(other->domain, s->only) == 0) &&
	       (s->except == NULL || strcmp(other->domain, s->except) != 0);
}

/* Returns false if the recipient is not among the neighbours yet. */
static bool merge(struct neighbours *n, const struct sent_mail *other)
{
	for (size_t i = n->first; i < n->end; i++)
		if (n->at[i]->recipient == other->recipient) {
			n->at[i] = other->outcome > n->at[i]->outcome ? other : n->at[i];
			return true;
		}
	return false;
}

static struct neighbours gather(const struct sent_log *log, const struct sent_mail *m,
                                const struct scope *s)
{
	struct neighbours n = { .first = RUN - 1, .end = RUN - 1 };
	const size_t index = (size_t)(m - log->at);

	for (size_t i = index; i < log->count && n.end < 2 * RUN - 1; i++)
		if (is_in_scope(&log->at[i], m, s) && !merge(&n, &log->at[i]))
			n.at[n.end++] = &log->at[i];
	for (size_t i = index; i-- > 0 && n.first > 0;)
		if (is_in_scope(&log->at[i], m, s) && !merge(&n, &log->at[i]))
			n.at[--n.first] = &log->at[i];
	return n;
}

/* Tries each run of RUN neighbours, or all of them if there are fewer. Wording counts only in a
 * mailing that is too small for a whole run. */
static bool has_blocked_run(const struct sent_log *log, const struct sent_mail *m,
                            const struct neighbours *n)
{
	const struct neighbours all = gather(log, m, &(struct scope){ .since_s = 0 });
	const size_t len = n->end - n->first < RUN ? n->end - n->first : RUN;

	for (size_t start = n->first; start + len <= n->end; start++) {
		size_t returned = 0, blamed = 0;

		for (size_t i = start; i < start + len; i++) {
			returned += n->at[i]->outcome >= SENT_RETURNED;
			blamed += n->at[i]->outcome == SENT_BLAMED &&
			          m->returned_s - n->at[i]->returned_s < BLAMED_WITHIN_S;
		}
		if ((returned >= RETURNED_LEAST && 2 * returned > len) ||
		    (all.end - all.first < RUN && blamed >= BLAMED_LEAST && 4 * blamed >= len))
			return true;
	}
	return false;
}

/* Returns the domain that has most of the failures, or NULL. */
static const char *main_domain(const struct neighbours *n)
{
	for (size_t i = n->first; i < n->end; i++) {
		int lead = 0;

		for (size_t k = n->first; k < n->end; k++)
			if (n->at[k]->outcome >= SENT_RETURNED)
				lead += strcmp(n->at[k]->domain, n->at[i]->domain) == 0 ? 1 : -1;
		if (lead > 0)
			return n->at[i]->domain;
	}
	return NULL;
}

bool sent_log_blocks_domain(const struct sent_log *log, const struct sent_mail *m, uint64_t since_s)
{
	const struct neighbours n = gather(log, m, &(struct scope){ since_s, .only = m->domain });

	return has_blocked_run(log, m, &n);
}

bool sent_log_blocks_all(const struct sent_log *log, const struct sent_mail *m, uint64_t since_s,
                         const char *const *known)
{
	struct scope scope = { since_s, .known = known };
	struct neighbours n = gather(log, m, &scope);

	if ((scope.except = main_domain(&n)) != NULL)
		n = gather(log, m, &scope);
	return has_blocked_run(log, m, &n);
}
