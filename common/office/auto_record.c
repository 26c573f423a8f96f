/*
 * auto_record.c: reads and writes the files that an automatic trustee keeps beside its key: `clock`
 * (when the server was running), `question` (for the operator) and `reply-ID` (the answer).
 */
#include "common/office/auto_record.h"

#include "common/base/file.h"
#include "common/base/nonstring.h"
#include "common/base/reader.h"
#include "common/base/writer.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { CLOCK_BYTES = 16 + 8 * 8 + 32, REPLY_NAME = 32 };
enum { SHORT_CLOCK_BYTES = CLOCK_BYTES - 4 * 8 };   /* an older record, which ends at gap_to */

static const char CLOCK[] = "clock", QUESTION[] = "question";
static const char CLOCK_MAGIC[16] NONSTRING = "kalpis-clock-01\n";
static const char APPROVED[] = "approved\n", REFUSED[] = "refused\n";

static bool load(void *out, size_t *len, size_t cap, const char *folder, const char *name)
{
	char path[LIMIT_PATH_BYTES];

	return file_join(path, sizeof(path), folder, name) == ST_OK &&
	       file_read_into(path, out, len, cap) == ST_OK;
}

/* Replaces the file `name` in `folder` with these bytes, or removes it if bytes is NULL. */
static enum status save(const char *folder, const char *name, const void *bytes, size_t len,
                        struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_join(path, sizeof(path), folder, name);

	if (st == ST_OK && bytes != NULL)
		st = file_write(path, bytes, len, FILE_REPLACE, FILE_PRIVATE);
	else if (st == ST_OK && file_is_there(path) && unlink(path) != 0)
		st = ST_IO;
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "%s cannot be written: %s", path, fault_reason(st));
}

/* --- interruptions ---------------------------------------------------------------------------- */

struct auto_clock auto_record_next(const struct auto_clock *last, const struct auto_clock *seen,
                                   bool is_strict)
{
	const bool had_end = !mem_is_zero(last->end_block, sizeof(last->end_block));
	const bool is_gap = seen->now > last->now + AUTO_GAP_MINUTES &&
	                    ((is_strict && last->now != 0) ||
	                     (last->finish != 0 && seen->now > last->finish));
	struct auto_clock next = *seen;

	/* The same `end` block was recorded before.  Every backup made since then has the same tally,
	 * so restoring one is harmless and no interruption is recorded. */
	if (had_end && memcmp(last->end_block, seen->end_block, sizeof(last->end_block)) == 0) {
		next = *last;
		next.mix_step = seen->mix_step;
		next.mix_since = last->mix_step == seen->mix_step ? last->mix_since : seen->now;
		return next;
	}
	/* A later, harmless gap must not hide an earlier one from the operator. */
	next.gap_from = (is_gap || had_end) && last->gap_to == 0 ? last->now : last->gap_from;
	next.gap_to = is_gap || had_end ? seen->now : last->gap_to;
	/* An older record has no count. */
	next.gaps = (last->gaps == 0 ? last->gap_to != 0 : last->gaps) + (is_gap || had_end);
	next.signed_at = last->signed_at;
	next.mix_since = seen->now;
	return next;
}

bool auto_record_clock(struct auto_clock *out, const char *folder)
{
	uint8_t bytes[CLOCK_BYTES];
	struct reader r;
	size_t len;

	if (!load(bytes, &len, sizeof(bytes), folder, CLOCK))
		return false;
	memset(bytes + len, 0, sizeof(bytes) - len);
	reader_init(&r, bytes, len == SHORT_CLOCK_BYTES ? sizeof(bytes) : len);
	return reader_magic(&r, CLOCK_MAGIC, sizeof(CLOCK_MAGIC)) == ST_OK &&
	       reader_u64(&r, &out->now) == ST_OK && reader_u64(&r, &out->finish) == ST_OK &&
	       reader_bytes(&r, out->end_block, sizeof(out->end_block)) == ST_OK &&
	       reader_u64(&r, &out->gap_from) == ST_OK && reader_u64(&r, &out->gap_to) == ST_OK &&
	       reader_u64(&r, &out->signed_at) == ST_OK && reader_u64(&r, &out->mix_step) == ST_OK &&
	       reader_u64(&r, &out->mix_since) == ST_OK && reader_u64(&r, &out->gaps) == ST_OK;
}

static enum status save_clock(const char *folder, const struct auto_clock *c, struct fault *fault)
{
	uint8_t bytes[CLOCK_BYTES];
	struct writer w;

	writer_init(&w, bytes, sizeof(bytes));
	writer_bytes(&w, CLOCK_MAGIC, sizeof(CLOCK_MAGIC));
	writer_u64(&w, c->now);
	writer_u64(&w, c->finish);
	writer_bytes(&w, c->end_block, sizeof(c->end_block));
	writer_u64(&w, c->gap_from);
	writer_u64(&w, c->gap_to);
	writer_u64(&w, c->signed_at);
	writer_u64(&w, c->mix_step);
	writer_u64(&w, c->mix_since);
	writer_u64(&w, c->gaps);
	return save(folder, CLOCK, bytes, sizeof(bytes), fault);
}

enum status auto_record_begin(const char *folder, const struct manifest *m, uint64_t now,
                              struct fault *fault)
{
	const struct auto_clock first = { .finish = (uint64_t)m->day.closes + m->day.finish_minutes,
	                                  .signed_at = now };
	struct auto_clock last;

	return auto_record_clock(&last, folder) ? ST_OK : save_clock(folder, &first, fault);
}

enum status auto_record_tick(const char *folder, const struct election *e, uint64_t now,
                             struct fault *fault)
{
	const struct election_params *params = election_params(e);
	struct auto_clock seen = { .now = now, .finish = election_finish_time(e) }, last, next;

	if (election_end_height(e) != 0)
		memcpy(seen.end_block, params->end_block, sizeof(seen.end_block));
	seen.mix_step = (uint64_t)params->mixing.turn << 8 | params->mixing.layers;
	params_unref(params);
	/* Without a record, nothing shows that this server has been running. */
	if (!auto_record_clock(&last, folder))
		last = (struct auto_clock){ .finish = seen.finish };
	/* With two nodes, no third one notices that both went back to an earlier block. */
	next = auto_record_next(&last, &seen, election_manifest(e)->trustees_len == 2);
	return memcmp(&next, &last, sizeof(next)) == 0 ? ST_OK : save_clock(folder, &next, fault);
}

/* --- questions for the operator --------------------------------------------------------------- */

static const char *reply_name(char out[static REPLY_NAME], const char *id)
{
	(void)snprintf(out, REPLY_NAME, "reply-%s", id);
	return out;
}

enum status auto_record_ask(const char *folder, const struct auto_question *q, struct fault *fault)
{
	char file[sizeof(*q)];

	if (q == NULL)
		return save(folder, QUESTION, NULL, 0, fault);
	(void)snprintf(file, sizeof(file), "%s\n%s", q->id, q->text);
	return save(folder, QUESTION, file, strlen(file), fault);
}

bool auto_record_question(struct auto_question *out, const char *folder)
{
	char file[sizeof(*out)] = "";
	size_t len;

	if (!load(file, &len, sizeof(file) - 1, folder, QUESTION) ||
	    strspn(file, "0123456789abcdef") != AUTO_ID_TEXT - 1 || file[AUTO_ID_TEXT - 1] != '\n')
		return false;
	file[AUTO_ID_TEXT - 1] = '\0';
	memcpy(out->id, file, sizeof(out->id));
	memcpy(out->text, file + AUTO_ID_TEXT, sizeof(out->text));
	return true;
}

bool auto_record_pending(struct auto_question *out, const char *folder)
{
	return auto_record_question(out, folder) &&
	       auto_record_reply(folder, out->id) == AUTO_UNANSWERED;
}

enum status auto_record_answer(const char *folder, const char *id, bool is_approved,
                               struct fault *fault)
{
	const char *reply = is_approved ? APPROVED : REFUSED;
	char name[REPLY_NAME];
	struct auto_question q;

	if (!auto_record_question(&q, folder) || strcmp(q.id, id) != 0)
		return fault_set(fault, ST_NOT_FOUND, "there is no question with the ID %.40s", id);
	return save(folder, reply_name(name, q.id), reply, strlen(reply), fault);
}

enum auto_reply auto_record_reply(const char *folder, const char id[static AUTO_ID_TEXT])
{
	char name[REPLY_NAME], reply[sizeof(APPROVED)] = "";
	size_t len;

	if (!load(reply, &len, sizeof(reply) - 1, folder, reply_name(name, id)))
		return AUTO_UNANSWERED;
	return strcmp(reply, APPROVED) == 0 ? AUTO_APPROVED :
	       strcmp(reply, REFUSED) == 0 ? AUTO_REFUSED : AUTO_UNANSWERED;
}
