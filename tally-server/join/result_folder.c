/*
 * result_folder.c: has `voter-observer publish` write the result, and moves its files into the
 * election's visible folder (result_folder.h).
 *
 * A hidden record in that folder only grows.  Its first line is the election's fingerprint.  Each
 * other line identifies a file that was put there, or a version that was saved completely.
 */
#include "tally-server/join/result_folder.h"

#include "common/audit/hall.h"
#include "common/audit/succession/succession.h"
#include "common/base/cli.h"
#include "common/base/derived.h"
#include "common/base/scratch.h"
#include "common/base/subprocess.h"
#include "common/define/vote_number.h"
#include "common/desk/print_folder.h"
#include "common/desk/website.h"
#include "common/prompt/platform.h"
#include "common/paper/pdf.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "common/transport/network/votes.h"
#include "tally-server/join/service/public.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define RECORD ".kalpis-result"
#define VOTES "result-votes"
#define STAGING ".kalpis-new"
#define PROBLEM MEMBER_LIVE_OUT "/result.problem"
#define LOCK "../result.lock" /* shared by the two roles of an organiser who is a trustee */
#define VERSION "\nversion "

enum { NAMESAKES = 99, FILES_MAX = 1024, RECORD_BYTES = 1 << 22, LINE = 512 };

struct folder {
	char path[LIMIT_PATH_BYTES];
	char fingerprint[65];
	char *record; /* owned; NULL if the folder does not exist yet */
};

static struct member_path inside(const char *folder, const char *name)
{
	struct member_path path;

	if (file_join(path.text, sizeof(path.text), folder, name) != ST_OK)
		path.text[0] = '\0'; /* no operation succeeds on this */
	return path;
}

/* --- finding the folder ---------------------------------------------------------------------- */

static bool read_record(struct folder *f, const char *path)
{
	uint8_t *bytes;
	size_t len;

	if (file_read(inside(path, RECORD).text, &bytes, &len, RECORD_BYTES) != ST_OK)
		return false;
	if (strncmp((char *)bytes, f->fingerprint, strlen(f->fingerprint)) == 0)
		f->record = (char *)bytes;
	else
		free(bytes);
	return f->record != NULL;
}

/* Finds this election's folder, or else the first free name. */
static enum status find(struct folder *f, const struct manifest *m)
{
	char stem[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES], number[8] = "";
	const enum status st = print_folder_stem(stem, m->title.in[0], m->rehearsal);
	struct stat info;

	*f = (struct folder){ .record = NULL };
	hex_encode(f->fingerprint, m->election_id, sizeof(m->election_id));
	if (st != ST_OK)
		return st;
	for (unsigned int n = 1; n <= NAMESAKES && f->record == NULL; n++) {
		if (n > 1)
			(void)snprintf(number, sizeof(number), " (%u)", n);
		if (!bounded_printf(path, sizeof(path), "%s%s", stem, number))
			return ST_LIMIT;
		if (lstat(path, &info) != 0 ? f->path[0] == '\0' :
		                              S_ISDIR(info.st_mode) && read_record(f, path))
			memcpy(f->path, path, sizeof(path));
	}
	return f->path[0] != '\0' ? ST_OK : ST_EXISTS;
}

static unsigned int saved_version(const struct folder *f)
{
	unsigned long saved = 0;

	for (const char *at = f->record; at != NULL && (at = strstr(at, VERSION)) != NULL; at++)
		saved = strtoul(at + strlen(VERSION), NULL, 10);
	return (unsigned int)saved;
}

static bool has_version(const struct folder *f, unsigned int version)
{
	return saved_version(f) >= version && file_is_there(inside(f->path, "index.html").text) &&
	       file_is_there(inside(f->path, "election.kalpis").text);
}

bool result_folder_is_due(const struct snapshot *s)
{
	return s->member->slot < SLOT_HOSTS && s->has_workspace && s->workspace.has_chain &&
	       s->workspace.due.act == DUE_NOTHING;
}

/* Grows with each decision, statement, report or signature of the archive.  It is never 0. */
static unsigned int version_of(const struct snapshot *s)
{
	const struct audit *a = &s->workspace.audit;
	struct election_day day;

	election_day(a->election, &day);
	return (1 + 2U * (day.decisions + hall_statements(a->election) + (unsigned int)a->reports_len) +
	        (a->verdict == AUDIT_GOOD)) *
	           (2 * LIMIT_TRUSTEES + 1) +
	       audit_cosigners(a, COSIGNED_END) + audit_cosigners(a, COSIGNED_RESULT);
}

bool result_folder_is_current(char path[static LIMIT_PATH_BYTES], const struct snapshot *s)
{
	struct folder f;
	const bool is_current = find(&f, s->workspace.manifest) == ST_OK &&
	                        has_version(&f, version_of(s));

	memcpy(path, f.path, sizeof(f.path));
	free(f.record);
	return is_current;
}

bool result_folder_is_awaited(const struct snapshot *s)
{
	return public_awaits_result(&(struct public_result){ .url = "" }, s, version_of(s));
}

/* --- filling it ------------------------------------------------------------------------------ */

static enum status add_to_record(const struct folder *f, const char *line, bool syncs)
{
	FILE *record = fopen(inside(f->path, RECORD).text, "ae");
	bool is_written;

	if (record == NULL)
		return file_status(errno);
	is_written = fputs(line, record) >= 0 && fflush(record) == 0 &&
	             (!syncs || fsync(fileno(record)) == 0);
	return fclose(record) == 0 && is_written ? ST_OK : ST_IO;
}

/* Writes the record's line for a file, which renaming does not change.  False if it is missing. */
static bool identify(char line[static LINE], const char *folder, const char *name)
{
	struct stat info;

	return lstat(inside(folder, name).text, &info) == 0 &&
	       bounded_printf(line, LINE, "\nfile %s %lld %lld.%09ld", name, (long long)info.st_size,
	                      (long long)info.st_mtim.tv_sec, (long)info.st_mtim.tv_nsec);
}

/* A file that the user has changed or put there gets another name. */
static enum status keep_users_file(const struct folder *f, const char *name)
{
	char line[LINE];
	struct stat info;

	if (!identify(line, f->path, name) || (f->record != NULL && strstr(f->record, line) != NULL))
		return ST_OK;
	for (unsigned int n = 1; n <= NAMESAKES; n++)
		if (bounded_printf(line, sizeof(line), "edited-%u-%s", n, name) &&
		    lstat(inside(f->path, line).text, &info) != 0)
			return rename(inside(f->path, name).text, inside(f->path, line).text) == 0 ?
			           ST_OK :
			           file_status(errno);
	return ST_EXISTS;
}

/* Removes the files of earlier versions that the new one lacks, since they show an old result. */
static enum status remove_outdated(const struct folder *f, const char *staging)
{
	struct file_names old = { .count = 0 };
	char line[LINE];
	enum status st = f->record == NULL ? ST_OK :
	                                     file_list(&old, f->path, (size_t)FILES_MAX * FILES_MAX);

	for (size_t i = 0; st == ST_OK && i < old.count; i++)
		if (!file_is_there(inside(staging, old.name[i]).text) &&
		    identify(line, f->path, old.name[i]) && strstr(f->record, line) != NULL &&
		    unlink(inside(f->path, old.name[i]).text) != 0)
			st = file_status(errno);
	file_names_free(&old);
	return st;
}

/* The record names all files before any is moved, and the version only once all are durable. */
static enum status move_in(const struct folder *f, const char *staging, unsigned int version)
{
	struct file_names new = { .count = 0 };
	char line[LINE];
	enum status st = remove_outdated(f, staging);

	if (st == ST_OK)
		st = file_list(&new, staging, FILES_MAX);
	for (size_t i = 0; st == ST_OK && i < new.count; i++)
		if ((st = keep_users_file(f, new.name[i])) == ST_OK)
			st = identify(line, staging, new.name[i]) ? add_to_record(f, line, i + 1 == new.count) :
			                                            ST_IO;
	for (size_t i = 0; st == ST_OK && i < new.count; i++)
		if (rename(inside(staging, new.name[i]).text, inside(f->path, new.name[i]).text) != 0)
			st = file_status(errno);
	file_names_free(&new);
	if (st == ST_OK)
		st = file_sync_folder(f->path);
	(void)snprintf(line, sizeof(line), VERSION "%u", version);
	return st == ST_OK ? add_to_record(f, line, true) : st;
}

/* `publish` finds the earlier votes beside the archive, and copies them into the result folder.
 * The archive gets a second name, which keeps these bytes if the service stores a longer one. */
static enum status gather_votes(struct member_path *archive, const struct member *m,
                                unsigned int earlier)
{
	const struct member_path folder = member_path(m, VOTES), own = member_path(m, MEMBER_ARCHIVE);
	char name[SUCCESSION_NAME_BYTES];
	enum status st;

	*archive = inside(folder.text, succession_name(name, votes_number(m)));
	if ((st = member_make_folder(folder.text)) == ST_OK &&
	    (st = public_link_earlier(m, folder.text)) == ST_OK)
		st = member_link(own.text, archive->text);
	if (earlier != 0)
		*archive = inside(folder.text, succession_name(name, earlier));
	return st;
}

/* Writes to `staging`, to the public page, or with one verification to both. `earlier` is the
 * number of the vote to publish, or 0 for the present one. */
static enum status run_publish(const char *staging, const struct public_result *page,
                               const struct snapshot *s, unsigned int earlier)
{
	struct member_path archive;
	const enum status st = gather_votes(&archive, s->member, earlier);
	const struct member_path log = member_path(s->member, MEMBER_LOG);
	char link[WEBSITE_BYTES], poster[65];
	const bool has_link = website_find(link, s->workspace.manifest->details.description.in[0])[0];
	const char *argv[16] = { "voter-observer", "publish",
		                     archive.text,     staging != NULL ? staging : page->folder,
		                     "--fingerprint",  poster };
	const char **more = argv + 6;
	int code;

	if (st != ST_OK)
		return st;
	hex_encode(poster, manifest_poster_id(s->workspace.manifest), ELECTION_ID_BYTES);
	if (pdf_local_size() == PDF_LETTER)
		*more++ = "--letter";
	*more++ = staging != NULL ? "--embed" : "--no-documents";
	if (staging == NULL) {
		*more++ = "--replace";
	} else if (page != NULL) {
		*more++ = "--hall";
		*more++ = page->url;
		*more++ = "--hall-folder";
		*more++ = page->folder;
	}
	more[0] = has_link || staging == NULL ? "--link" : NULL;
	more[1] = staging == NULL ? page->url : link;
	code = subprocess_run(&(struct subprocess){
		.argv = argv,
		.is_sibling = true,
		.input = SUBPROCESS_NULL,
		.output = SUBPROCESS_NULL,
		.error.file = log.text,
	});
	if (code != CLI_YES && (code != CLI_UNSURE || s->workspace.audit.verdict == AUDIT_GOOD))
		return ST_IO;
	return page != NULL ? public_take_result(page, archive.text, version_of(s)) : ST_OK;
}

static enum status create(const struct folder *f)
{
	enum status st = file_make_folder(f->path, FILE_PUBLIC);

	if (st == ST_OK && (st = file_write(inside(f->path, RECORD).text, f->fingerprint,
	                                    strlen(f->fingerprint), FILE_NEW, FILE_PUBLIC)) != ST_OK)
		(void)rmdir(f->path);
	return st;
}

/* A run-off changes the result of the vote whose seats it fills, and so on back to the first. A
 * folder that its owner has moved away is not made again. */
static enum status renew_repeated(const struct snapshot *s)
{
	const struct manifest *own = s->workspace.manifest;
	unsigned int n = own->format >= MANIFEST_FORMAT_10 ? own->previous.run_off_vote : 0;
	enum status st = ST_OK;

	while (st == ST_OK && n != 0) {
		struct manifest *m = succession_peek(member_path(s->member, VOTES_EARLIER_ARCHIVE, n).text);
		struct folder f = { .record = NULL };

		if (m != NULL && find(&f, m) == ST_OK && f.record != NULL) {
			const struct member_path staging = inside(f.path, STAGING);

			scratch_remove(staging.text);
			if ((st = run_publish(staging.text, NULL, s, n)) == ST_OK)
				st = move_in(&f, staging.text, saved_version(&f));
			scratch_remove(staging.text);
		}
		n = m == NULL ? 0 : m->previous.run_off_vote;
		free(f.record);
		manifest_free(m);
	}
	return st;
}

static enum status renew(const struct folder *f, const struct snapshot *s)
{
	const struct member_path staging = inside(f->path, STAGING);
	struct public_result page;
	const bool has_page = public_awaits_result(&page, s, version_of(s));
	enum status st = f->record == NULL ? create(f) : ST_OK;

	if (st != ST_OK)
		return st;
	scratch_remove(staging.text);
	if ((st = run_publish(staging.text, has_page ? &page : NULL, s, 0)) != ST_OK && has_page) {
		scratch_remove(staging.text);
		st = run_publish(staging.text, NULL, s, 0);
	}
	if (st == ST_OK && (st = renew_repeated(s)) == ST_OK)
		st = move_in(f, staging.text, version_of(s));
	scratch_remove(staging.text);
	return st;
}

enum status result_folder_save(const struct snapshot *s, struct fault *fault)
{
	const struct member *m = s->member;
	struct public_result page;
	struct folder f;
	int lock;
	enum status st = member_wait_for_lock(&lock, member_path(m, LOCK).text);

	if (st != ST_OK)
		return member_locked(m, st, fault);
	if ((st = find(&f, s->workspace.manifest)) == ST_OK && !has_version(&f, version_of(s)))
		st = renew(&f, s);
	/* After a failure, the log has the reason, and the service tries again. */
	if (public_awaits_result(&page, s, version_of(s)))
		(void)run_publish(NULL, &page, s, 0);
	free(f.record);
	file_unlock(lock);
	(void)unlink(member_path(m, PROBLEM).text);
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "the result cannot be saved in %s",
	                f.path[0] != '\0' ? f.path : "$HOME");
	fault_next(fault,
	           "Check that you can write there, and that the disk is not full. More may be "
	           "at the end of the log file %s",
	           member_path(m, MEMBER_LOG).text);
	if (derived_write(member_path(m, PROBLEM).text, fault, sizeof(*fault), FILE_PRIVATE) != ST_OK)
		(void)fprintf(stderr, "%s\n", fault->what);
	return st;
}

/* --- the screen ------------------------------------------------------------------------------ */

static void add_place(struct notices *to, const char *path, bool has_sheet)
{
	if (has_sheet)
		platform_add_path(
			to, TALK_PLAIN,
			WORDS("The sheet to sign (result.pdf) and the page for checking slips (index.html) are "
		          "in:"),
			path);
	else if (platform()->chooser == NULL)
		platform_add_path(
			to, TALK_PLAIN,
			WORDS("The sheet to sign needs more servers' signatures. The archive is in:"), path);
	else
		notices_add(to, TALK_WAIT, "The sheet to sign needs more servers' signatures.");
}

void result_folder_describe(struct notices *to, const struct snapshot *s)
{
	char path[LIMIT_PATH_BYTES], link[WEBSITE_BYTES];
	struct fault problem;

	if (!result_folder_is_current(path, s)) {
		if (member_read(&problem, sizeof(problem), member_path(s->member, PROBLEM).text))
			notices_fault(to, &problem);
		else
			notices_add(to, TALK_WAIT,
			            "The files of this result have not been saved yet. That happens by itself "
			            "while this computer takes part.");
		return;
	}
	add_place(to, path, s->workspace.audit.verdict == AUDIT_GOOD);
	if (website_find(link, s->workspace.manifest->details.description.in[0])[0] != '\0')
		notices_add(to, TALK_PLAIN, "The organiser must publish the result for the voters at %s",
		            link);
}
