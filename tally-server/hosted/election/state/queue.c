/*
 * queue.c: names, writes and parses the files of the mail queue.
 *
 * Messages are in the folder `outbox`. The folder `queued` holds three kinds of record: a file for
 * each notice's key, so that the notice is queued only once; `failed-NAME` for a message's last
 * failure; and `seen-N` if member N's queued code may already have reached somebody.
 */
#include "tally-server/hosted/election/state/queue.h"

#include "common/base/alloc.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/officer/cards/bulk.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

enum { FILES_MAX = 1 << 22, CODE_FILE_BYTES = 1024, STAGES = QUEUE_REFUSED + 1 };
/* A mailing syncs this many files one by one. The rest share one sync of the file system, which
 * also waits for other programs' files. */
enum { SYNCED_SINGLY = 50 };

static const char *const SUFFIXES[STAGES] = { "", ".later", ".refused" };

static const char *file_of(char out[static FORMAT_BYTES], const struct queue_entry *e)
{
	return format_into(out, STATE_OUTBOX "/%s%s", e->name, SUFFIXES[e->stage]);
}

/* --- adding ----------------------------------------------------------------------------------- */

static struct {
	bool is_open;
	bool is_large_opening;
	size_t count;
} mailing;

void queue_begin_mailing(void)
{
	mailing.is_open = true;
	mailing.is_large_opening = false;
	mailing.count = 0;
}

void queue_begin_opening(size_t count)
{
	queue_begin_mailing();
	mailing.is_large_opening = count > SYNCED_SINGLY;
	mailing.count = mailing.is_large_opening ? SYNCED_SINGLY : 0;
}

enum status queue_end_mailing(const struct election_dir *dir, enum status st, struct fault *fault)
{
	const enum status synced = mailing.count > SYNCED_SINGLY ? bulk_sync(dir->work.path) : ST_OK;

	mailing.is_open = mailing.is_large_opening = false;
	return st != ST_OK || synced == ST_OK ? st :
	                                        dir_refuse(&dir->work, fault, synced, STATE_OUTBOX);
}

static enum status put_file(const struct dir *work, const char *file, const char *bytes, size_t len,
                            struct fault *fault)
{
	/* Landlock version 1 forbids every rename from one folder to another. */
	const char *temp = FORMAT("%s.part", file);
	enum status st;

	if (!mailing.is_open || ++mailing.count <= SYNCED_SINGLY)
		return dir_write(work, fault, file, bytes, len, FILE_PRIVATE);
	/* An opening that is cut short is repeated, and then replaces a partial file below. */
	if (mailing.is_large_opening &&
	    bulk_write(dir_path(work, file).text, bytes, len, FILE_PRIVATE) == ST_OK)
		return ST_OK;
	(void)dir_remove(work, temp);   /* a crash may have left it */
	st = bulk_write(dir_path(work, temp).text, bytes, len, FILE_PRIVATE);
	return st == ST_OK ? dir_rename(work, fault, temp, file) : dir_refuse(work, fault, st, file);
}

static enum status put_message(const struct election_dir *dir, const char *file, const char *to,
                               const char *text, struct fault *fault)
{
	char bytes[QUEUE_TEXT_BYTES];
	const size_t len = (size_t)snprintf(bytes, sizeof(bytes), "%s\n%s", to, text);
	const enum status st = len >= sizeof(bytes) ?
	                       fault_set(fault, ST_LIMIT, "the message is too long") :
	                       put_file(&dir->work, file, bytes, len, fault);

	mem_wipe(bytes, len < sizeof(bytes) ? len : sizeof(bytes));
	return st;
}

uint64_t queue_key_time(const struct election_dir *dir, const char *key)
{
	return dir_number(&dir->work, FORMAT(STATE_QUEUED "/%s", key));
}

enum status queue_key_mark(const struct election_dir *dir, const char *key, struct fault *fault)
{
	return dir_mark(&dir->work, fault, FORMAT(STATE_QUEUED "/%s", key));
}

enum status queue_notice(const struct election_dir *dir, const char *key, const char *to,
                         const char *text, struct fault *fault)
{
	enum status st;

	if (queue_key_time(dir, key) != 0)
		return ST_OK;
	st = put_message(dir, FORMAT(STATE_OUTBOX "/a-%s", key), to, text, fault);
	return st == ST_OK ? queue_key_mark(dir, key, fault) : st;
}

enum status queue_for_member(const struct election_dir *dir, const char *key, size_t member,
                             const char *to, const char *text, struct fault *fault)
{
	return put_message(dir, FORMAT(STATE_OUTBOX "/member-%s-%zu", key, member), to, text, fault);
}

enum status queue_draft(const struct election_dir *dir, const char *key, size_t member,
                        const char *to, struct draft *d, enum status st, struct fault *fault)
{
	if (fclose(d->f) != 0)
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if (st == ST_OK)
		st = queue_for_member(dir, key, member, to, d->text, fault);
	wipe_and_free(d->text, d->len);
	return st;
}

/* --- codes ------------------------------------------------------------------------------------ */

/* Returns the name of a file in which a member's unsent code may be stored. An index below STAGES
 * selects a stage of the mail queue, and STAGES selects the code for a printed letter. */
static const char *code_file(char out[static FORMAT_BYTES], size_t member, unsigned int index)
{
	return index < STAGES ? format_into(out, STATE_OUTBOX "/code-%zu%s", member, SUFFIXES[index]) :
	                        format_into(out, STATE_MEMBER_LETTER, member);
}

/* The lines are the code, its fingerprint, the holder, and "new" for a replacement.  Files of
 * earlier releases have only the first two. */
static void parse_code(struct queue_code *out, const char *text)
{
	char mark[8];
	const struct {
		char *text;
		size_t size;
	} field[] = {
		{ out->card.code, sizeof(out->card.code) }, { out->card.print, sizeof(out->card.print) },
		{ out->holder, sizeof(out->holder) }, { mark, sizeof(mark) }
	};

	*out = (struct queue_code){ .is_replacement = false };
	for (size_t i = 0; i < sizeof(field) / sizeof(field[0]); i++) {
		const size_t len = strcspn(text, "\n");

		(void)snprintf(field[i].text, field[i].size, "%.*s", (int)len, text);
		text += len + (text[len] == '\n');
	}
	out->is_replacement = mark[0] != '\0';
}

enum status queue_code_put(const struct election_dir *dir, size_t member, const char *to,
                           const struct queue_code *code, struct fault *fault)
{
	const unsigned int kept = to[0] == '\0' ? STAGES : QUEUE_FRESH;
	char text[CODE_FILE_BYTES];
	enum status st;

	(void)snprintf(text, sizeof(text), "%s\n%s\n%s\n%s", code->card.code, code->card.print,
	               code->holder, code->is_replacement ? "new" : "");
	st = put_message(dir, code_file(FORMAT_BUFFER, member, kept), to, text, fault);
	mem_wipe(text, sizeof(text));
	if (st != ST_OK)
		return st;
	if (mailing.is_large_opening) {   /* no code was tried yet, so none has failed or was seen */
		(void)dir_remove(&dir->work,
		                 code_file(FORMAT_BUFFER, member, kept == STAGES ? QUEUE_FRESH : STAGES));
		return ST_OK;
	}
	for (unsigned int i = 0; i <= STAGES; i++)
		if (i != kept)
			(void)dir_remove(&dir->work, code_file(FORMAT_BUFFER, member, i));
	(void)dir_remove(&dir->work, FORMAT(QUEUE_CODE_FAILED, member));
	return queue_code_set_unseen(dir, member, true, fault);
}

bool queue_code_get(struct queue_code *out, const struct election_dir *dir, size_t member)
{
	char text[CODE_FILE_BYTES];
	const char *rest = NULL;

	for (unsigned int i = 0; i <= STAGES && rest == NULL; i++)
		if (dir_get(&dir->work, text, sizeof(text), code_file(FORMAT_BUFFER, member, i)))
			rest = strchr(text, '\n');
	if (rest != NULL)
		parse_code(out, rest + 1);
	mem_wipe(text, sizeof(text));
	return rest != NULL;
}

void queue_code_drop(const struct election_dir *dir, size_t member)
{
	for (unsigned int i = 0; i <= STAGES; i++)
		(void)dir_remove(&dir->work, code_file(FORMAT_BUFFER, member, i));
}

bool queue_code_is_unseen(const struct election_dir *dir, size_t member)
{
	bool is_waiting = false;

	for (unsigned int i = 0; i <= STAGES; i++)
		is_waiting = is_waiting || dir_has(&dir->work, code_file(FORMAT_BUFFER, member, i));
	return is_waiting && !dir_has(&dir->work, FORMAT(QUEUE_SEEN, member)) &&
	       !dir_has(&dir->work, STATE_RESTORED) && !dir_has(&dir->work, STATE_RESTORES);
}

enum status queue_code_set_unseen(const struct election_dir *dir, size_t member, bool is_unseen,
                                  struct fault *fault)
{
	const char *mark = FORMAT(QUEUE_SEEN, member);

	if (!is_unseen)
		return dir_put(&dir->work, fault, mark, "%s", "");
	(void)dir_remove(&dir->work, mark);
	return ST_OK;
}

/* --- the queue -------------------------------------------------------------------------------- */

/* Parses the name of a file in the queue. Returns false if it is not a message, such as a temporary
 * file. */
static bool parse_name(struct queue_entry *out, const char *file)
{
	const size_t len = strcspn(file, ".");
	const char *dash;

	if (len >= sizeof(out->name) || (dash = memrchr(file, '-', len)) == NULL)
		return false;
	memcpy(out->name, file, len);
	out->name[len] = '\0';
	out->kind = strncmp(file, "code-", 5) == 0 ? QUEUE_CODE :
	            strncmp(file, "member-", 7) == 0 ? QUEUE_MEMBER : QUEUE_OFFICIAL;
	out->member = out->kind == QUEUE_OFFICIAL ? 0 : strtoul(dash + 1, NULL, 10);
	for (unsigned int stage = 0; stage < STAGES; stage++)
		if (strcmp(file + len, SUFFIXES[stage]) == 0) {
			out->stage = (enum queue_stage)stage;
			return true;
		}
	return false;
}

enum status queue_scan(const struct election_dir *dir, queue_visitor *visit, void *context,
                       struct fault *fault)
{
	DIR *folder = opendir(dir_path(&dir->work, STATE_OUTBOX).text);
	const struct dirent *file;
	struct queue_entry e;
	int error = errno;

	for (errno = 0; folder != NULL && (file = readdir(folder)) != NULL; errno = 0)
		if (parse_name(&e, file->d_name))
			visit(&e, context);
	if (folder != NULL) {
		error = errno;
		(void)closedir(folder);
	}
	if (error == 0 || error == ENOENT)
		return ST_OK;
	return fault_set(fault, file_status(error), "%s cannot be read: %s", STATE_OUTBOX,
	                 fault_reason(file_status(error)));
}

enum status queue_list(struct queue *out, const struct election_dir *dir, struct fault *fault)
{
	struct file_names files;
	enum status st = dir_list(&dir->work, STATE_OUTBOX, &files, FILES_MAX);

	*out = (struct queue){ .at = NULL };
	if (st == ST_NOT_FOUND)
		return ST_OK;
	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", STATE_OUTBOX, fault_reason(st));
	if ((out->at = alloc_zero(files.count + 1, sizeof(*out->at))) == NULL)
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (size_t i = 0; out->at != NULL && i < files.count; i++)
		out->count += parse_name(&out->at[out->count], files.name[i]);
	file_names_free(&files);
	return st;
}

void queue_free(struct queue *q)
{
	free(q->at);
	*q = (struct queue){ .at = NULL };
}

bool queue_read(struct queue_message *out, const struct election_dir *dir,
                const struct queue_entry *e)
{
	char *end;

	if (!dir_get(&dir->work, out->bytes, sizeof(out->bytes), file_of(FORMAT_BUFFER, e)) ||
	    (end = strchr(out->bytes, '\n')) == NULL)
		return false;
	hash256(out->hash, out->bytes, strlen(out->bytes));
	*end = '\0';
	out->to = out->bytes;
	out->text = end + 1;
	parse_code(&out->code, e->kind == QUEUE_CODE ? out->text : "");
	return true;
}

void queue_remove(const struct election_dir *dir, const struct queue_entry *e)
{
	(void)dir_remove(&dir->work, file_of(FORMAT_BUFFER, e));
	(void)dir_remove(&dir->work, FORMAT(QUEUE_FAILED, e->name));
}

static enum status move(const struct election_dir *dir, struct queue_entry *e,
                        enum queue_stage stage, struct fault *fault)
{
	const char *from = file_of(FORMAT_BUFFER, e);

	if (e->stage == stage)
		return ST_OK;
	e->stage = stage;
	return dir_rename(&dir->work, fault, from, file_of(FORMAT_BUFFER, e));
}

static enum status make_fresh(const struct election_dir *dir, struct queue_entry *e,
                              struct fault *fault)
{
	(void)dir_remove(&dir->work, FORMAT(QUEUE_FAILED, e->name));
	return move(dir, e, QUEUE_FRESH, fault);
}

enum status queue_readdress(const struct election_dir *dir, size_t member, const char *to,
                            struct fault *fault)
{
	struct queue_message message;
	struct queue q;
	enum status st = queue_list(&q, dir, fault);

	for (size_t i = 0; st == ST_OK && i < q.count; i++) {
		struct queue_entry *e = &q.at[i];

		if (e->member != member)
			continue;
		if (to[0] == '\0')
			queue_remove(dir, e);
		else if (queue_read(&message, dir, e) &&
		         (st = put_message(dir, file_of(FORMAT_BUFFER, e), to, message.text,
		                           fault)) == ST_OK)
			st = make_fresh(dir, e, fault);
	}
	mem_wipe(&message, sizeof(message));
	queue_free(&q);
	return st;
}

enum status queue_retry_all(const struct election_dir *dir, struct fault *fault)
{
	struct queue q;
	enum status st = queue_list(&q, dir, fault);

	for (size_t i = 0; st == ST_OK && i < q.count; i++)
		if (q.at[i].stage != QUEUE_FRESH)
			st = make_fresh(dir, &q.at[i], fault);
	queue_free(&q);
	return st;
}

void queue_failure_get(struct queue_failure *out, const struct election_dir *dir, const char *name)
{
	char text[2 * FAULT_TEXT_BYTES], *at = text;

	(void)dir_get(&dir->work, text, sizeof(text), FORMAT(QUEUE_FAILED, name));
	out->tries = (unsigned int)strtoul(at, &at, 10);
	out->retry_at = strtoull(at, &at, 10);
	out->is_reported = strtoul(at, &at, 10) != 0;
	(void)snprintf(out->reason, sizeof(out->reason), "%.*s", FAULT_TEXT_BYTES - 1,
	               at + (*at == '\n'));
}

enum status queue_failure_put(const struct election_dir *dir, struct queue_entry *e,
                              enum queue_stage stage, const struct queue_failure *failure,
                              struct fault *fault)
{
	const enum status st = dir_put(&dir->work, fault, FORMAT(QUEUE_FAILED, e->name),
	                               "%u %llu %d\n%s", failure->tries,
	                               (unsigned long long)failure->retry_at, failure->is_reported,
	                               failure->reason);

	return st == ST_OK ? move(dir, e, stage, fault) : st;
}

bool queue_is_intervention(const char *name)
{
	for (const char *const *kind = ARGV("printed", "moved", "blocked", "removed", "over-listed");
	     *kind != NULL; kind++)
		if (strstr(name, FORMAT("a-%s-", *kind)) == name)
			return true;
	return false;
}
