/*
 * member_files.c: reads workflow files from the bundles, and stores this computer's own
 * (member_files.h).
 */
#include "common/transport/network/member_files.h"

#include "common/transport/network/bundle_store.h"
#include "common/transport/network/replacement.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define GIVEN_ARCHIVE "election.kalpis"

enum { LENGTH_BYTES = 4, ARCHIVES_MAX = 2 * SLOTS };

/* --- loading --------------------------------------------------------------------------------- */

void member_files_read(struct file_bytes *out, const char *path, size_t max)
{
	if (file_read(path, &out->bytes, &out->len, max) != ST_OK)
		out->len = 0;
}

/* The service makes the key report, and it is published after the other files. */
static void add_key_report(struct file_bytes *list, const struct member *m)
{
	struct file_bytes report = { .bytes = NULL };
	uint8_t *both;

	member_files_read(&report, member_path(m, MEMBER_KEY_REPORT).text, WORKFLOW_FILE_BYTES_MAX);
	if (report.len > 0 && (both = realloc(list->bytes, list->len + report.len)) != NULL) {
		memcpy(both + list->len, report.bytes, report.len);
		*list = (struct file_bytes){ both, list->len + report.len };
	}
	free(report.bytes);
}

void member_files_load(struct member_files *f, const struct member *m)
{
	memset(f, 0, sizeof(*f));
	f->member = m;
	(void)member_read(&f->roster, sizeof(f->roster), member_path(m, MEMBER_ROSTER).text);
	f->roster.slot[SLOT_ORGANISER] = m->organiser;
	f->roster.slot[m->slot] = m->own;
	for (unsigned int i = 0; i < SLOTS; i++)
		if (roster_has(&f->roster, i))
			bundle_store_load(&f->bundle[i], &f->encoded[i], m, &f->roster, i, false);
	for (unsigned int i = 0; i < MEMBER_PROGRAMS; i++)
		member_files_read(&f->own[i], member_path(m, MEMBER_OWN_FILES, i).text, BUNDLE_BYTES);
	add_key_report(&f->own[PROGRAM_SERVER], m);
	member_files_read(&f->pinned, member_path(m, MEMBER_PINNED).text, BUNDLE_BYTES);
}

void member_files_free(struct member_files *f)
{
	for (size_t i = 0; i < SLOTS; i++)
		free(f->encoded[i].bytes);
	for (size_t i = 0; i < MEMBER_PROGRAMS; i++)
		free(f->own[i].bytes);
	free(f->pinned.bytes);
	memset(f, 0, sizeof(*f));
}

/* --- reading --------------------------------------------------------------------------------- */

/* A person's program gets other trustees' mix steps only from the chain.  An author withdraws a
 * step as soon as it is final, perhaps before this computer has that block.  The next mixer would
 * then lose the turn for a moment, and discard any step built on the withdrawn one. */
static bool is_withheld(const struct member_files *f, unsigned int author,
                        const struct workflow_file *file)
{
	struct tx tx;

	return f->program == PROGRAM_PERSON && author != f->member->slot &&
	       workspace_is_mix_step(file, &tx);
}

/* The organiser's bundle was judged by her own roster, so each file is checked against this
 * computer's too. */
static enum status take_list(struct file_set *into, const struct member_files *f,
                             unsigned int author, const uint8_t *list, size_t len)
{
	const bool is_superseded = f->pinned.len > 0 && list != f->pinned.bytes;
	struct bundle_file file;
	struct reader r;
	enum status st;

	reader_init(&r, list, len);
	while ((st = bundle_next_file(&r, &file)) == ST_OK) {
		if (!slot_may_send(&f->roster, author, &file.is) || is_withheld(f, author, &file.is) ||
		    slot_is_foreign_tx(&file.is) || replacement_is_report(&file.is) ||
		    (is_superseded && slot_is_pinned_kind(file.is.kind)))
			continue;
		if ((st = file_set_take_file(into, file.bytes, file.len)) != ST_OK)
			return st;
	}
	return st == ST_NOT_FOUND ? ST_OK : st;
}

static enum status each_archive(const struct member_files *f, struct file_set *into)
{
	struct file_names names = { .count = 0 };
	char path[LIMIT_PATH_BYTES];
	enum status st = file_list(&names, f->archives.text, ARCHIVES_MAX);

	for (size_t i = 0; i < names.count && st == ST_OK; i++)
		if ((st = file_join(path, sizeof(path), f->archives.text, names.name[i])) == ST_OK)
			st = into != NULL      ? file_set_take_chain(into, path) :
			     unlink(path) == 0 ? ST_OK :
			                         file_status(errno);
	file_names_free(&names);
	return st;
}

static enum status read_all(struct workspace *d, const uint8_t which[static WORKFLOW_ID_BYTES],
                            struct fault *fault)
{
	const struct member_files *f = d->transport.context;
	const struct member *m = f->member;
	enum status st = file_set_begin(&d->files, member_path(m, MEMBER_DOCUMENTS).text, which);

	if (st == ST_OK)
		st = take_list(&d->files, f, SLOT_ORGANISER, f->pinned.bytes, f->pinned.len);
	for (size_t i = 0; i < MEMBER_PROGRAMS && st == ST_OK; i++)
		st = take_list(&d->files, f, m->slot, f->own[i].bytes, f->own[i].len);
	for (unsigned int i = 0; i < SLOTS && st == ST_OK; i++)
		if (i != m->slot)
			st = take_list(&d->files, f, i, f->bundle[i].files, f->bundle[i].files_len);
	if (st == ST_OK)
		st = each_archive(f, &d->files);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be read", m->dir);
}

static enum status keep_nothing(struct workspace *d)
{
	(void)d;
	return ST_OK;
}

/* --- writing --------------------------------------------------------------------------------- */

void member_files_append(FILE *list, const uint8_t *file, size_t len)
{
	uint8_t head[LENGTH_BYTES];
	struct writer w;

	writer_init(&w, head, sizeof(head));
	writer_u32(&w, (uint32_t)len);
	(void)fwrite(head, 1, sizeof(head), list);
	(void)fwrite(file, 1, len, list);
}

static enum status list_own(FILE *list, const struct workspace *d, const struct member_files *f)
{
	const struct member *m = f->member;
	enum status st = ST_OK;

	for (size_t i = 0; i < d->files.count && st == ST_OK; i++) {
		const struct held_file *item = &d->files.items[i];

		if (item->is_gone || !slot_may_send(&f->roster, m->slot, &item->is) ||
		    (item->is.role == PERSON_SERVER) != (f->program == PROGRAM_SERVER))
			continue;
		member_files_append(list, item->bytes, item->len);
		if (item->is.kind == WORKFLOW_FILE_CARD && m->slot != SLOT_ORGANISER)
			st = member_update(member_path(m, MEMBER_OWN_CARD).text, item->is.bytes, item->is.len);
	}
	return st;
}

static bool has_new_chain(const struct workspace *d)
{
	const struct chain_copy *given = d->files.chains_len > 0 ? &d->files.chains[0] : NULL;

	return d->has_chain &&
	       (given == NULL || given->height != d->chain.height || given->size != d->chain.size);
}

/* The chain comes first, because the files that it has made obsolete are then dropped.  A new
 * election gets its id last, so that a member never has one without its list of people. */
static enum status write_own(struct workspace *d, struct fault *fault)
{
	const struct member_files *f = d->transport.context;
	struct member m = *f->member;
	char *bytes = NULL;
	size_t len;
	FILE *list = open_memstream(&bytes, &len);
	enum status st = list == NULL ? ST_NO_MEMORY : list_own(list, d, f);

	if (list != NULL && fclose(list) != 0)
		st = ST_NO_MEMORY;
	if (st == ST_OK && has_new_chain(d))
		st = member_link(d->chain.path, member_path(&m, MEMBER_OWN_ARCHIVE, f->program).text);
	if (st == ST_OK)
		st = member_update(member_path(&m, MEMBER_OWN_FILES, f->program).text, bytes, len);
	free(bytes);
	if (st != ST_OK || member_has_election(&m))
		return member_written(&m, st, fault);
	memcpy(m.workflow_id, d->files.workflow_id, sizeof(m.workflow_id));
	return member_save(&m, fault);
}

enum status member_files_transport(struct transport *out, struct member_files *f,
                                   enum member_program program, const char *reader,
                                   struct fault *fault)
{
	const struct member *m = f->member;
	enum status st;

	*out = (struct transport){ read_all, keep_nothing, write_own, f, true };
	f->program = program;
	f->archives = member_path(m, MEMBER_WORK "/%s/archives", reader);
	if ((st = member_make_folder(member_path(m, MEMBER_WORK "/%s", reader).text)) == ST_OK &&
	    (st = member_make_folder(f->archives.text)) == ST_OK &&
	    (st = each_archive(f, NULL)) == ST_OK)
		st = member_link(member_path(m, MEMBER_ARCHIVE).text,
		                 member_path(m, MEMBER_WORK "/%s/archives/" GIVEN_ARCHIVE, reader).text);
	return member_written(m, st == ST_NOT_FOUND ? ST_OK : st, fault);
}
