/*
 * journal.c: the journal file of attempts to send mail to voters. Reads earlier attempts into a
 * sorted list, and appends new ones.
 */
#include "tally-server/officer/mail/journal.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/text/hex.h"
#include "crypto/hash.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { JOURNAL_BYTES_MAX = 1 << 30, HEAD_BYTES = 96 };

static const char *const OUTCOMES[] = {
	[MAIL_UNTRIED] = "untried", [MAIL_FAILED] = "failed", [MAIL_DEFERRED] = "deferred",
	[MAIL_SENT] = "sent",
};

const char *mail_outcome_name(enum mail_outcome outcome)
{
	return OUTCOMES[outcome];
}

void mail_journal_key(char out[static MAIL_KEY_TEXT], const struct manifest *m, const char *kind,
                      const char *number, const char *code)
{
	uint8_t digest[HASH256_BYTES];
	struct hash h;

	hash256_purpose(&h, "mail-journal");
	hash_field(&h, m->election_id, sizeof(m->election_id));
	hash_field_text(&h, kind);
	hash_field_text(&h, number);
	hash_field_text(&h, code);
	hash256_final(&h, digest);
	hex_encode(out, digest, (MAIL_KEY_TEXT - 1) / 2);
}

/* --- reading --------------------------------------------------------------------------------- */

static bool parse_line(struct mail_entry *out, char *line)
{
	const char *outcome = strsep(&line, "\t");

	out->kind = strsep(&line, "\t");
	out->key = strsep(&line, "\t");
	out->number = line;
	for (out->outcome = MAIL_FAILED; out->number != NULL && out->outcome <= MAIL_SENT;
	     out->outcome++)
		if (strcmp(outcome, OUTCOMES[out->outcome]) == 0)
			return strlen(out->key) == MAIL_KEY_TEXT - 1;
	return false;
}

static int compare_keys(const void *a, const void *b)
{
	return strcmp(((const struct mail_entry *)a)->key, ((const struct mail_entry *)b)->key);
}

static void merge_attempts(struct mail_journal *j)
{
	size_t kept = 0;

	qsort(j->entries, j->len, sizeof(*j->entries), compare_keys);
	for (size_t i = 0; i < j->len; i++) {
		if (kept == 0 || compare_keys(&j->entries[kept - 1], &j->entries[i]) != 0)
			j->entries[kept++] = j->entries[i];
		else if (j->entries[i].outcome > j->entries[kept - 1].outcome)
			j->entries[kept - 1] = j->entries[i];
	}
	j->len = kept;
}

/* lines is the journal without its header and without any incomplete last line. */
static enum status parse(struct mail_journal *j, char *lines, struct fault *fault)
{
	size_t count = 0;

	for (const char *p = lines; *p != '\0'; p++)
		count += *p == '\n';
	if ((j->entries = alloc_zero(count, sizeof(*j->entries))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (; j->len < count; j->len++)
		if (!parse_line(&j->entries[j->len], strsep(&lines, "\n"))) {
			(void)fault_set(fault, ST_FORMAT, "line %zu of the journal %s is damaged", j->len + 2,
			                j->path);
			fault_next(fault, "Delete that line. Its message may then be sent a second time.");
			return ST_FORMAT;
		}
	merge_attempts(j);
	return ST_OK;
}

/* --- writing --------------------------------------------------------------------------------- */

static enum status cannot_use(const struct mail_journal *j, enum status st, struct fault *fault)
{
	(void)fault_set(fault, st, "the journal %s cannot be used: %s", j->path, fault_reason(st));
	if (st == ST_AGAIN)
		fault_next(fault, "Another run is using it. Wait until that one has finished.");
	else
		fault_next(fault, "Check that the folder exists and that the disk is not full.");
	return st;
}

static enum status create(struct mail_journal *j, const char *head, struct fault *fault)
{
	char folder[LIMIT_PATH_BYTES];
	const char *slash = strrchr(j->path, '/');

	(void)snprintf(folder, sizeof(folder), "%.*s.", slash == NULL ? 0 : (int)(slash + 1 - j->path),
	               j->path);
	if (dprintf(j->fd, "%s", head) < 0 || fsync(j->fd) != 0 || file_sync_folder(folder) != ST_OK)
		return cannot_use(j, ST_IO, fault);
	return ST_OK;
}

enum status mail_journal_open(struct mail_journal *j, const char *path, const struct manifest *m,
                              struct fault *fault)
{
	char head[HEAD_BYTES], id[65];
	uint8_t *bytes = NULL;
	size_t len = 0;
	enum status st;

	*j = (struct mail_journal){ .path = path, .fd = -1 };
	hex_encode(id, m->election_id, sizeof(m->election_id));
	(void)snprintf(head, sizeof(head), "kalpis-mail-1 %s\n", id);
	if ((st = file_lock(&j->fd, path)) != ST_OK ||
	    (st = file_read(path, &bytes, &len, JOURNAL_BYTES_MAX)) != ST_OK)
		return cannot_use(j, st, fault);
	j->text = (char *)bytes;
	if (len == 0)
		return create(j, head, fault);
	if (strncmp(j->text, head, strlen(head)) != 0) {
		(void)fault_set(fault, ST_ELECTION, "%s is not a mail journal of this election", path);
		fault_next(fault, "Name this election's journal, or a new file for the first run.");
		return ST_ELECTION;
	}
	len = (size_t)(strrchr(j->text, '\n') + 1 - j->text);   /* a crash may have left half a line */
	j->text[len] = '\0';
	if ((st = parse(j, j->text + strlen(head), fault)) != ST_OK)
		return st;
	if (ftruncate(j->fd, (off_t)len) != 0 || lseek(j->fd, 0, SEEK_END) < 0)
		return cannot_use(j, file_status(errno), fault);
	return ST_OK;
}

void mail_journal_close(struct mail_journal *j)
{
	file_unlock(j->fd);
	free(j->entries);
	free(j->text);
	*j = (struct mail_journal){ .fd = -1 };
}

enum mail_outcome mail_journal_find(const struct mail_journal *j, const char *key)
{
	const struct mail_entry wanted = { .key = key };
	const struct mail_entry *found = j->len == 0 ? NULL :
		bsearch(&wanted, j->entries, j->len, sizeof(wanted), compare_keys);

	return found == NULL ? MAIL_UNTRIED : found->outcome;
}

enum status mail_journal_add(struct mail_journal *j, const struct mail_entry *entry,
                             struct fault *fault)
{
	if (dprintf(j->fd, "%s\t%s\t%s\t%s\n", OUTCOMES[entry->outcome], entry->kind, entry->key,
	            entry->number) < 0 || fdatasync(j->fd) != 0)
		return cannot_use(j, ST_IO, fault);
	return ST_OK;
}
