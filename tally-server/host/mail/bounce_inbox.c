/*
 * bounce_inbox.c: stores reports of permanent failures, counts each once, and keeps the pause.
 */
#include "tally-server/host/mail/bounce_inbox.h"

#include "common/base/clock.h"
#include "common/words/words.h"

#include <stdlib.h>
#include <string.h>

#define REPORT_FILE  BOUNCE_INBOX "/%s"
#define COUNTED_FILE BOUNCE_RECORDS "/%s"       /* a copy of the report */
#define PAUSE_FILE   BOUNCE_RECORDS "/pause"    /* the numbers of struct pause, then its cause */
#define BLAMED_FILE  BOUNCE_RECORDS "/blamed"   /* the last two recipients, each with a time */

enum { REPORTS_MAX = 1 << 22, ROUND_MS = 3000 };
enum { BLAME_WINDOW_MIN = 60, SHORT_PAUSE_MIN = 15, QUOTA_PAUSE_MIN = 180, WAIT_LEAST_MIN = 10 };

struct pause {
	unsigned long long until, began_s, account_version;   /* a merge also sets began_s */
	struct bounce cause;
};

static const char *digits_of(const struct bounce *b)
{
	return b->id + strlen(BOUNCE_ID_PREFIX);
}

enum status bounce_inbox_put(const struct dir *work, const struct bounce *b, struct fault *fault)
{
	char text[BOUNCE_TEXT];

	if (!dir_has(work, BOUNCE_INBOX) || dir_has(work, FORMAT(COUNTED_FILE, digits_of(b))))
		return ST_OK;
	return dir_put(work, fault, FORMAT(REPORT_FILE, digits_of(b)), "%s", bounce_format(text, b));
}

/* --- the pause -------------------------------------------------------------------------------- */

static struct pause read_pause(const struct dir *work)
{
	char text[2 * BOUNCE_TEXT], *at = text;
	struct pause p = { .until = 0 };

	(void)dir_get(work, text, sizeof(text), PAUSE_FILE);
	p.until = strtoull(at, &at, 10);
	p.began_s = strtoull(at, &at, 10);
	p.account_version = strtoull(at, &at, 10);
	if (!bounce_parse(&p.cause, at + (*at == '\n')) || p.began_s > clock_unix_s())
		p.until = p.began_s = 0;   /* there was none, or the clock has gone back */
	return p;
}

static enum status save_pause(const struct dir *work, const struct pause *p, struct fault *fault)
{
	char text[BOUNCE_TEXT];

	return dir_put(work, fault, PAUSE_FILE, "%llu %llu %llu\n%s", p->until, p->began_s,
	               p->account_version, bounce_format(text, &p->cause));
}

bool bounce_inbox_is_paused(const struct dir *work)
{
	return clock_unix_min() < read_pause(work).until;
}

enum status bounce_inbox_check_pause(const struct dir *work, struct fault *fault)
{
	const struct pause p = read_pause(work);

	if (clock_unix_min() >= p.until)
		return ST_OK;
	return fault_set(fault, ST_AGAIN, "sending is paused after bounces from three recipients: %s",
	                 bounce_inbox_reason(FORMAT_BUFFER, &p.cause, words_locale()));
}

/* A wait takes at most a tenth of the time that is left for voting. */
static uint64_t end_of_wait(uint64_t minutes, uint64_t closes)
{
	const uint64_t now = clock_unix_min(), most = closes > now ? (closes - now) / 10 : 0;

	return now + (most < WAIT_LEAST_MIN ? WAIT_LEAST_MIN : minutes < most ? minutes : most);
}

uint64_t bounce_inbox_retry_time(uint64_t retries, uint64_t closes)
{
	return end_of_wait((uint64_t)SHORT_PAUSE_MIN << retries % BOUNCE_RETRIES_MAX, closes);
}

/* Mail from before the last pause does not count, so nobody can save up ids to prolong it. Nor is
 * there a pause that would last until the close. */
static enum status count_blame(const struct bounce_inbox *inbox, const struct bounce *b,
                               const struct bounce_id *id, struct fault *fault)
{
	const unsigned long long now = clock_unix_min();
	const struct pause last = read_pause(inbox->work), next = {
		end_of_wait(b->verdict == BOUNCE_QUOTA ? QUOTA_PAUSE_MIN : SHORT_PAUSE_MIN, inbox->closes),
		clock_unix_s(), inbox->account_version, *b
	};
	unsigned long long recipient[2], when[2];
	char text[FORMAT_BYTES], *at = text;

	(void)dir_get(inbox->work, text, sizeof(text), BLAMED_FILE);
	for (size_t i = 0; i < 2; i++) {
		recipient[i] = strtoull(at, &at, 10);
		when[i] = strtoull(at, &at, 10);
		if (recipient[i] == id->recipient && now < when[i] + BLAME_WINDOW_MIN)
			return ST_OK;
	}
	if (id->sent_s <= last.began_s || now < last.until ||
	    (now < inbox->closes && next.until + WAIT_LEAST_MIN > inbox->closes))
		return ST_OK;
	if (now >= when[1] + BLAME_WINDOW_MIN)
		return dir_put(inbox->work, fault, BLAMED_FILE, "%u %llu %llu %llu", id->recipient, now,
		               recipient[0], when[0]);
	(void)dir_remove(inbox->work, BLAMED_FILE);
	return save_pause(inbox->work, &next, fault);
}

/* --- reading ---------------------------------------------------------------------------------- */

static enum status prepare(const struct bounce_inbox *inbox, struct fault *fault)
{
	struct pause p = read_pause(inbox->work);
	enum status st = ST_OK;

	if (!dir_has(inbox->work, BOUNCE_RECORDS))
		st = dir_make(inbox->work, fault, BOUNCE_RECORDS, FILE_PRIVATE);
	if (st == ST_OK && !dir_has(inbox->work, BOUNCE_INBOX))
		st = dir_make(inbox->work, fault, BOUNCE_INBOX, FILE_PRIVATE);
	if (st != ST_OK || p.until == 0 || p.account_version == inbox->account_version)
		return st;
	p.until = 0;
	return save_pause(inbox->work, &p, fault);
}

static enum status list_reports(struct file_names *out, const struct dir *work, const char *folder,
                                struct fault *fault)
{
	const enum status st = dir_list(work, folder, out, REPORTS_MAX);

	return st == ST_OK ? st :
	                     fault_set(fault, st, "%s cannot be read: %s", folder, fault_reason(st));
}

static bool get_report(struct bounce *out, const struct dir *work, const char *file)
{
	char text[BOUNCE_TEXT];

	return dir_get(work, text, sizeof(text), file) && bounce_parse(out, text) && out->id[0] != '\0';
}

static enum status read_report(const struct bounce_inbox *inbox, const char *name,
                               struct fault *fault)
{
	const char *file = FORMAT(REPORT_FILE, name), *counted = FORMAT(COUNTED_FILE, name);
	char text[BOUNCE_TEXT];
	struct bounce_id id;
	struct bounce b;
	enum status st = ST_OK;

	if (get_report(&b, inbox->work, file) && bounce_id_open(&id, inbox->key, b.id) &&
	    !dir_has(inbox->work, counted)) {
		st = inbox->take(inbox->context, &b, &id, fault);
		if (st == ST_OK && bounce_blames_sender(&b))
			st = count_blame(inbox, &b, &id, fault);
		if (st == ST_OK)
			st = dir_put(inbox->work, fault, counted, "%s", bounce_format(text, &b));
	}
	if (st == ST_OK)
		(void)dir_remove(inbox->work, file);
	return st == ST_AGAIN ? ST_OK : st;
}

enum status bounce_inbox_read(const struct bounce_inbox *inbox, struct fault *fault)
{
	const uint64_t until_ms = clock_mono_ms() + ROUND_MS;
	struct file_names reports;
	enum status st = prepare(inbox, fault);

	if (st != ST_OK || (st = list_reports(&reports, inbox->work, BOUNCE_INBOX, fault)) != ST_OK)
		return st;
	for (size_t i = 0; st == ST_OK && i < reports.count && clock_mono_ms() < until_ms; i++)
		st = read_report(inbox, reports.name[i], fault);
	file_names_free(&reports);
	return st;
}

static enum status put_all(const struct dir *work, const struct dir *other, const char *folder,
                           struct fault *fault)
{
	struct file_names names = { .count = 0 };
	struct bounce b;
	enum status st = dir_has(other, folder) ? list_reports(&names, other, folder, fault) : ST_OK;

	for (size_t i = 0; st == ST_OK && i < names.count; i++)
		if (get_report(&b, other, FORMAT("%s/%s", folder, names.name[i])))
			st = bounce_inbox_put(work, &b, fault);
	file_names_free(&names);
	return st;
}

/* The reports may be days apart, but are read at once, so they must not count towards a pause. */
enum status bounce_inbox_merge(const struct dir *work, const struct dir *other, struct fault *fault)
{
	struct pause p = read_pause(work);
	enum status st;

	if (!dir_has(work, BOUNCE_RECORDS))
		return ST_OK;
	p.began_s = clock_unix_s();
	if ((st = save_pause(work, &p, fault)) != ST_OK ||
	    (st = put_all(work, other, BOUNCE_RECORDS, fault)) != ST_OK)
		return st;
	return put_all(work, other, BOUNCE_INBOX, fault);
}

const char *bounce_inbox_reason(char out[static FORMAT_BYTES], const struct bounce *b,
                                const char *language)
{
	static const char *const REASONS[BOUNCE_VERDICTS] = {
		[BOUNCE_ADDRESS] = WORDS("The email came back, because the address does not exist."),
		[BOUNCE_FULL] = WORDS("The email came back, because the mailbox is full."),
		[BOUNCE_FAILED] = WORDS("The email came back undelivered."),
		[BOUNCE_SENDER] = WORDS("The email came back, because mail from this server was blocked."),
		[BOUNCE_QUOTA] = WORDS(
			"The email came back, because this server sent more than its mail provider allows."),
	};
	const char *text = words_in(language, REASONS[bounce_is_failure(b) ? b->verdict :
	                                                                     BOUNCE_FAILED]);

	return b->status[0] == '\0' ? format_into(out, "%s", text) :
	                              format_into(out, "%s (%s)", text, b->status);
}
