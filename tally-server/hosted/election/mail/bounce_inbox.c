/*
 * bounce_inbox.c: stores reports of permanent failures, and counts each once.
 */
#include "tally-server/hosted/election/mail/bounce_inbox.h"

#include "common/base/clock.h"

#include <string.h>

#define REPORT_FILE  BOUNCE_INBOX "/%s"
#define COUNTED_FILE BOUNCE_RECORDS "/%s"       /* a copy of the report */

enum { REPORTS_MAX = 1 << 22, ROUND_MS = 3000 };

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

bool bounce_inbox_is_paused(const struct dir *work)
{
	struct fault ignored;

	return bounce_inbox_check_pause(work, &ignored) != ST_OK;
}

enum status bounce_inbox_check_pause(const struct dir *work, struct fault *fault)
{
	struct bounce_pauses p;

	bounce_pauses_read(&p, work);
	return bounce_pauses_stop_mailing(&p, work) ? bounce_pauses_explain(&p, fault) : ST_OK;
}

enum problem_kind bounce_inbox_add_problem(struct problems *list, const struct dir *work)
{
	struct bounce_pauses p;
	struct fault cause = { 0 };
	enum problem_kind kind;

	bounce_pauses_read(&p, work);
	if (!bounce_pauses_hold_any(&p))
		return PROBLEM_KINDS;
	kind = bounce_pauses_stop_mailing(&p, work) ? PROBLEM_MAIL : PROBLEM_MAIL_DOMAIN;
	(void)bounce_pauses_explain(&p, &cause);
	problems_add(list, kind, &cause);
	return kind;
}

/* --- reading ---------------------------------------------------------------------------------- */

static enum status prepare(const struct bounce_inbox *inbox, struct fault *fault)
{
	enum status st = ST_OK;

	if (!dir_has(inbox->work, BOUNCE_RECORDS))
		st = dir_make(inbox->work, fault, BOUNCE_RECORDS, FILE_PRIVATE);
	if (st == ST_OK && !dir_has(inbox->work, BOUNCE_INBOX))
		st = dir_make(inbox->work, fault, BOUNCE_INBOX, FILE_PRIVATE);
	return st != ST_OK ? st :
	       bounce_pauses_follow_account(inbox->work, inbox->account_version, fault);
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
		st = bounce_pauses_count(inbox->work, &b, &id, inbox->account_version, inbox->closes,
		                         fault);
		if (st == ST_OK)
			st = inbox->take(inbox->context, &b, &id, fault);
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
	enum status st;

	if (!dir_has(work, BOUNCE_RECORDS))
		return ST_OK;
	sent_log_clear(work);
	if ((st = put_all(work, other, BOUNCE_RECORDS, fault)) != ST_OK)
		return st;
	return put_all(work, other, BOUNCE_INBOX, fault);
}
