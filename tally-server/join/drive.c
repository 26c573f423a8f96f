/*
 * drive.c: fills folders from the bundles, and collects this computer's files (drive.h).
 */
#include "tally-server/join/drive.h"

#include "common/base/alloc.h"
#include "common/desk/handover.h"
#include "common/desk/route.h"
#include "common/desk/usb_copy.h"
#include "common/ledger/archive.h"
#include "common/office/gateway_conf.h"
#include "common/office/office.h"
#include "common/text/hex.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define OWN_ARCHIVE "work/archive-%u"
#define OWN_CARD    "work/card"
#define PINNED      "work/pinned"
#define TAKEN       "work/service/taken"
#define FORK        "contradiction"
#define SUFFIX      ".kalpis"

enum { CHECKSUM = 32, NAME_BYTES = 48, HEAD_BYTES = 16, LENGTH_BYTES = 4 };

/* --- loading --------------------------------------------------------------------------------- */

static void read_bytes(struct file_bytes *out, const char *path, size_t max)
{
	if (file_read(path, &out->bytes, &out->len, max) != ST_OK)
		out->len = 0;
}

struct snapshot *snapshot_load(const struct member *m)
{
	struct snapshot *s = alloc_zero(1, sizeof(*s));

	if (s == NULL)
		return NULL;
	s->member = m;
	(void)member_read(&s->roster, sizeof(s->roster), member_path(m, MEMBER_ROSTER).text);
	(void)member_read(&s->report, sizeof(s->report), member_path(m, MEMBER_REPORT).text);
	s->roster.slot[SLOT_ORGANISER] = m->organiser;
	s->roster.slot[m->slot] = m->own;
	for (unsigned int i = 0; i < SLOTS; i++) {
		if (!roster_has(&s->roster, i))
			continue;
		read_bytes(&s->encoded[i], (i == m->slot ? member_path(m, MEMBER_OWN_BUNDLE) :
		                            member_path(m, MEMBER_BUNDLE, i)).text, bundle_limit(i));
		if (bundle_read(&s->bundle[i], s->encoded[i].bytes, s->encoded[i].len, m->desk,
		                &s->roster) != ST_OK || s->bundle[i].slot != i)
			memset(&s->bundle[i], 0, sizeof(s->bundle[i]));
	}
	for (unsigned int user = 0; user < DRIVE_USERS; user++)
		read_bytes(&s->own[user], member_path(m, MEMBER_OWN_FILES, user).text, BUNDLE_BYTES);
	read_bytes(&s->pinned, member_path(m, PINNED).text, BUNDLE_BYTES);
	return s;
}

void snapshot_free(struct snapshot *s)
{
	if (s == NULL)
		return;
	for (size_t i = 0; i < SLOTS; i++)
		free(s->encoded[i].bytes);
	for (size_t i = 0; i < DRIVE_USERS; i++)
		free(s->own[i].bytes);
	free(s->pinned.bytes);
	desk_close(&s->desk);
	free(s);
}

/* --- filling a folder ------------------------------------------------------------------------ */

/* Calls visit for each workflow file and archive in a folder and in its subfolder for them. */
static enum status each_file(const char *folder, enum status (*visit)(void *ctx, const char *path),
                             void *ctx)
{
	char inner[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES];
	const char *const places[] = { folder, inner };
	enum status st = file_join(inner, sizeof(inner), folder, STICK_WAITING_FOLDER);

	for (size_t p = 0; p < 2 && st == ST_OK && file_is_folder(places[p]); p++) {
		struct file_names names = { .count = 0 };

		st = file_list(&names, places[p], (size_t)SLOTS * STICK_FILES_MAX);
		for (size_t i = 0; i < names.count && st == ST_OK; i++) {
			const char *dot = strrchr(names.name[i], '.');

			if (dot != NULL && strcmp(dot, SUFFIX) == 0 &&
			    (st = file_join(path, sizeof(path), places[p], names.name[i])) == ST_OK)
				st = visit(ctx, path);
		}
		file_names_free(&names);
	}
	return st;
}

static enum status remove_file(void *unused, const char *path)
{
	(void)unused;
	return unlink(path) == 0 ? ST_OK : file_status(errno);
}

static bool is_pinned_kind(enum usb_file_kind kind)
{
	return kind == USB_FILE_PEOPLE || kind == USB_FILE_MANIFEST;
}

/* A person's workflow gets other trustees' mix steps only from the chain.  An author withdraws a
 * step as soon as it is final, perhaps before this computer has that block.  The next mixer would
 * then lose the turn for a moment, and discard any step built on the withdrawn one. */
static bool is_withheld(const struct snapshot *s, enum drive_user user, unsigned int author,
                        const struct usb_file *file)
{
	struct tx tx;

	return user == DRIVE_PERSON && author != s->member->slot && desk_is_mix_step(file, &tx);
}

/* The folder is filled again before each use, so its files need not be synced.  The organiser's
 * bundle was judged by her own roster, so each file is checked against this computer's too. */
static enum status put_files(const char *folder, unsigned int *count, const struct snapshot *s,
                             enum drive_user user, unsigned int author, const uint8_t *list,
                             size_t len)
{
	struct bundle_file file;
	struct reader r;
	enum status st;

	reader_init(&r, list, len);
	while ((st = bundle_next_file(&r, &file)) == ST_OK) {
		char path[LIMIT_PATH_BYTES + NAME_BYTES];
		bool is_written;
		FILE *f;

		if (!slot_may_send(&s->roster, author, &file.is) ||
		    is_withheld(s, user, author, &file.is) ||
		    (s->pinned.len > 0 && list != s->pinned.bytes && is_pinned_kind(file.is.kind)))
			continue;
		(void)snprintf(path, sizeof(path), "%s/%06u" SUFFIX, folder, (*count)++);
		if ((f = fopen(path, "wbe")) == NULL)
			return ST_IO;
		is_written = fwrite(file.bytes, 1, file.len, f) == file.len;
		if (fclose(f) != 0 || !is_written)
			return ST_IO;
	}
	return st == ST_NOT_FOUND ? ST_OK : st;
}

enum status drive_link(const char *from, const char *to)
{
	char temp[LIMIT_PATH_BYTES + NAME_BYTES];
	enum status st;

	(void)snprintf(temp, sizeof(temp), "%s.new", to);
	(void)unlink(temp);
	st = link(from, temp) == 0 && rename(temp, to) == 0 ? ST_OK : file_status(errno);
	(void)unlink(temp);   /* rename keeps it if both names were already one file */
	return st;
}

static enum status make_folder(const char *path)
{
	const enum status st = file_make_folder(path, FILE_PRIVATE);

	return st == ST_EXISTS ? ST_OK : st;
}

static enum status fill(const struct snapshot *s, enum drive_user user, const char *folder)
{
	char path[LIMIT_PATH_BYTES];
	unsigned int count = 0;
	enum status st;

	if ((st = make_folder(folder)) != ST_OK ||
	    (st = each_file(folder, remove_file, NULL)) != ST_OK ||
	    (st = put_files(folder, &count, s, user, SLOT_ORGANISER, s->pinned.bytes,
	                    s->pinned.len)) != ST_OK)
		return st;
	for (size_t i = 0; i < DRIVE_USERS && st == ST_OK; i++)
		st = put_files(folder, &count, s, user, s->member->slot, s->own[i].bytes, s->own[i].len);
	for (unsigned int i = 0; i < SLOTS && st == ST_OK; i++)
		if (i != s->member->slot)
			st = put_files(folder, &count, s, user, i, s->bundle[i].files, s->bundle[i].files_len);
	if (st == ST_OK && (st = file_join(path, sizeof(path), folder, "election" SUFFIX)) == ST_OK)
		st = drive_link(member_path(s->member, MEMBER_ARCHIVE).text, path);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

struct member_path drive_root(const struct member *m, enum drive_user user)
{
	return member_path(m, user == DRIVE_SERVER ? MEMBER_WORK "/server" : MEMBER_WORK "/files");
}

struct member_path drive_home_file(const struct member *m, enum drive_user user, const char *name)
{
	char hex[2 * USB_FILE_DESK_BYTES + 1];

	hex_encode(hex, m->desk, sizeof(m->desk));
	return member_path(m, "%s/%s/%s", user == DRIVE_SERVER ? MEMBER_NODE : MEMBER_KEYS, hex, name);
}

enum status drive_fill(const struct snapshot *s, enum drive_user user, struct fault *fault)
{
	const struct member_path root = drive_root(s->member, user);
	char folder[LIMIT_PATH_BYTES], keys[LIMIT_PATH_BYTES];
	enum status st;

	if ((st = make_folder(root.text)) == ST_OK &&
	    (st = file_join(folder, sizeof(folder), root.text, DESK_FOLDER)) == ST_OK &&
	    (st = fill(s, user, folder)) == ST_OK && user == DRIVE_PERSON &&
	    (st = file_join(keys, sizeof(keys), folder, HANDOVER_KEYS)) == ST_OK)
		st = member_update(keys, &s->roster.slot[1], ROSTER_TRUSTEE_BYTES);
	return member_written(s->member, st, fault);
}

/* --- the desk -------------------------------------------------------------------------------- */

static struct member_path arrived(const struct member *m, unsigned int i)
{
	return i < SLOT_HOSTS ? member_path(m, MEMBER_PEER_ARCHIVE, i) :
	                        member_path(m, OWN_ARCHIVE, i - SLOT_HOSTS);
}

/* Moves the archives that have arrived into the folder.  Those from the exchange process are
 * copied, because it could still change a file after the file has been verified.  They are first
 * renamed over an empty file, which fails for a folder. */
static void take_archives(const struct member *m, const char *folder)
{
	const struct member_path taken = member_path(m, TAKEN);

	for (unsigned int i = 0; i < SLOT_HOSTS + DRIVE_USERS; i++) {
		const struct member_path from = arrived(m, i);
		char path[LIMIT_PATH_BYTES + NAME_BYTES];
		struct usb_copy_source source;

		(void)snprintf(path, sizeof(path), "%s/arrived-%u" SUFFIX, folder, i);
		if (i >= SLOT_HOSTS) {
			(void)rename(from.text, path);
		} else if (file_is_there(from.text) && member_update(taken.text, "", 0) == ST_OK &&
		           rename(from.text, taken.text) == 0 &&
		           usb_copy_open(&source, taken.text) == ST_OK) {
			if (usb_copy_file(path, &source) != ST_OK ||
			    stick_look(&(struct stick_chain){ .height = 0 }, path) != ST_OK)
				(void)unlink(path);   /* it could be a workflow file in disguise */
			(void)close(source.fd);
		}
	}
	(void)unlink(taken.text);
}

static bool has_my_key(const struct snapshot *s)
{
	const struct manifest *m = s->desk.manifest;
	const unsigned int slot = s->member->slot;
	const struct card *named = slot == SLOT_REGISTRAR ? m->registrar :
	                           slot <= m->trustees_len ? &m->trustees[slot - 1] : NULL;
	struct file_bytes mine;
	struct card card;
	bool has;

	read_bytes(&mine, member_path(s->member, OWN_CARD).text, CARD_BYTES_MAX);
	has = m->trustees_len == s->desk.people.trustees && named != NULL && mine.len > 0 &&
	      card_read(&card, NULL, mine.bytes, mine.len) == ST_OK &&
	      memcmp(card.sign_key, named->sign_key, sizeof(card.sign_key)) == 0;
	free(mine.bytes);
	return has;
}

static enum status describe(struct snapshot *s, struct fault *fault)
{
	const unsigned int slot = s->member->slot;
	const struct person *me = slot_person(&s->desk.people, slot);

	if (me == NULL)
		return fault_set(fault, ST_ROLE, "you are no longer on the organiser's list of people");
	s->desk.me = *me;
	s->has_desk = true;
	for (unsigned int i = 1; i <= s->desk.people.trustees; i++)
		route_set_absent(&s->desk, people_find(&s->desk.people, DESK_SERVER, i),
		                 s->report.result[i] == REACH_NO || snapshot_has_lost_node(s, i));
	for (size_t i = 0; i < s->desk.stick.count; i++) {
		const struct stick_item *item = &s->desk.stick.items[i];

		if (!item->is_gone && item->is.kind == USB_FILE_MANIFEST)
			memcpy(s->ballot, item->bytes + item->len - CHECKSUM, CHECKSUM);
	}
	/* On a replacement, the trustee's program compares the fingerprint with the poster instead. */
	s->lacks_my_key = (slot_is_trustee(slot) || (slot == SLOT_REGISTRAR && !s->desk.has_chain)) &&
	                  s->desk.manifest != NULL && !s->member->is_replacement && !has_my_key(s);
	desk_drop_other_ends(&s->desk);
	return ST_OK;
}

static enum status refuse_fork(const struct member *m, struct fault *fault)
{
	*fault = (struct fault){ .st = ST_OK };
	(void)fault_set(fault, ST_FORK, "two copies of this election contradict each other");
	fault_why(fault, "They are in the folder %s. Nothing was signed or changed.",
	          member_path(m, FORK).text);
	fault_next(fault, "Keep both, and call the election officer and the observers.");
	return ST_FORK;
}

/* Removes the archives that contradict themselves, and returns whether there were any.  One node
 * can make such a thing, so it must neither stop this computer nor hide the other archives.  The
 * first is kept as evidence.  If a longer archive is valid, there is a fork instead. */
static bool set_aside_contradictions(const struct snapshot *s)
{
	const struct audit_options o = { .fingerprint = s->desk.manifest->election_id };
	bool has_any = false;

	for (size_t i = 0; i < s->desk.stick.chains_len; i++) {
		const char *path = s->desk.stick.chains[i].path;
		const struct member_path kept = member_path(s->member, MEMBER_EVIDENCE "%s",
		                                            strrchr(path, '/'));
		struct audit a;

		if (office_archive_with(&a, path, &o, &(struct fault){ .st = ST_OK }) != ST_OK &&
		    a.cause == CAUSE_CONTRADICTION) {
			const bool keeps = file_make_folder(member_path(s->member, MEMBER_EVIDENCE).text,
			                                    FILE_PRIVATE) == ST_OK;

			has_any |= (keeps ? rename(path, kept.text) : unlink(path)) == 0;
		}
		audit_free(&a);
	}
	return has_any;
}

/* The files go where a laptop keeps its own copy, so that desk_open need not copy the archive. */
enum status snapshot_open(struct snapshot *s, const char *scratch, bool is_service,
                          struct fault *fault)
{
	const struct member *m = s->member;
	const struct member_path home = member_path(m, MEMBER_WORK "/%s", scratch);
	char hex[2 * USB_FILE_DESK_BYTES + 1];
	struct member_path store;
	enum status st;

	if (file_is_there(member_path(m, FORK).text))
		return refuse_fork(m, fault);
	if (m->slot != SLOT_ORGANISER && s->bundle[SLOT_ORGANISER].version == 0 && s->pinned.len == 0)
		return ST_OK;
	hex_encode(hex, m->desk, sizeof(m->desk));
	store = member_path(m, MEMBER_WORK "/%s/%s/" DESK_STORE, scratch, hex);
	if ((st = make_folder(home.text)) != ST_OK ||
	    (st = make_folder(member_path(m, MEMBER_WORK "/%s/%s", scratch, hex).text)) != ST_OK ||
	    (st = fill(s, is_service ? DRIVE_SERVER : DRIVE_PERSON, store.text)) != ST_OK)
		return member_written(m, st, fault);
	if (is_service)
		take_archives(m, store.text);
	st = desk_open(&s->desk, "", home.text, m->desk, fault);
	if (st != ST_OK && is_service && s->desk.manifest != NULL && !s->desk.has_chain &&
	    set_aside_contradictions(s)) {
		desk_close(&s->desk);
		*fault = (struct fault){ .st = ST_OK };
		st = desk_open(&s->desk, "", home.text, m->desk, fault);
	}
	if (st == ST_FORK && rename(store.text, member_path(m, FORK).text) == 0)
		return refuse_fork(m, fault);
	return st == ST_OK ? describe(s, fault) : st;
}

bool snapshot_has_lost_node(const struct snapshot *s, unsigned int trustee)
{
	return s->bundle[trustee].reach[trustee].result == REACH_NO;
}

static void append(FILE *list, const uint8_t *file, size_t len)
{
	uint8_t head[LENGTH_BYTES];
	struct writer w;

	writer_init(&w, head, sizeof(head));
	writer_u32(&w, (uint32_t)len);
	(void)fwrite(head, 1, sizeof(head), list);   /* fclose reports errors */
	(void)fwrite(file, 1, len, list);
}

enum status snapshot_pin(struct snapshot *s)
{
	const struct stick *files = &s->desk.stick;
	uint8_t then[ROSTER_TRUSTEE_BYTES];
	char name[HANDOVER_NAME_BYTES];
	char *bytes = NULL;
	size_t len;
	FILE *list;
	enum status st;

	handover_compared(name, s->desk.manifest->election_id);
	if (member_read(then, sizeof(then), drive_home_file(s->member, DRIVE_PERSON, name).text))
		memcpy(&s->roster.slot[1], then, sizeof(then));
	st = member_update(member_path(s->member, MEMBER_ROSTER).text, &s->roster, sizeof(s->roster));
	if (st != ST_OK)
		return st;
	if ((list = open_memstream(&bytes, &len)) == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < files->count; i++)
		if (!files->items[i].is_gone && is_pinned_kind(files->items[i].is.kind))
			append(list, files->items[i].bytes, files->items[i].len);
	st = fclose(list) != 0 ? ST_NO_MEMORY :
	     member_update(member_path(s->member, PINNED).text, bytes, len);
	free(bytes);
	return st;
}

/* --- collecting ------------------------------------------------------------------------------ */

struct collection {
	const struct snapshot *snapshot;
	enum drive_user user;
	FILE *list;
};

static bool is_archive(const char *path)
{
	uint8_t head[HEAD_BYTES];
	FILE *f = fopen(path, "rbe");
	const size_t len = f == NULL ? 0 : fread(head, 1, sizeof(head), f);

	if (f != NULL)
		(void)fclose(f);
	return archive_is(head, len);
}

static enum status collect_file(void *ctx, const char *path)
{
	const struct collection *c = ctx;
	const struct member *m = c->snapshot->member;
	struct file_bytes file;
	struct usb_file is;
	enum status st = ST_OK;

	if (strcmp(strrchr(path, '/'), "/election" SUFFIX) == 0)   /* the program was given this one */
		return ST_OK;
	if (is_archive(path))
		return drive_link(path, member_path(m, OWN_ARCHIVE, c->user).text);
	read_bytes(&file, path, USB_FILE_BYTES_MAX);
	if (usb_file_decode(&is, file.bytes, file.len) == ST_OK &&
	    slot_may_send(&c->snapshot->roster, m->slot, &is) &&
	    (is.role == DESK_SERVER) == (c->user == DRIVE_SERVER)) {
		append(c->list, file.bytes, file.len);
		if (is.kind == USB_FILE_CARD && m->slot != SLOT_ORGANISER)
			st = member_update(member_path(m, OWN_CARD).text, is.bytes, is.len);
	}
	free(file.bytes);
	return st;
}

enum status drive_collect(const struct snapshot *s, enum drive_user user, struct fault *fault)
{
	char folder[LIMIT_PATH_BYTES], *bytes = NULL;
	size_t len;
	struct collection c = { s, user, open_memstream(&bytes, &len) };
	enum status st = c.list == NULL ? ST_NO_MEMORY :
	                 file_join(folder, sizeof(folder), drive_root(s->member, user).text,
	                           DESK_FOLDER);

	if (st == ST_OK)
		st = each_file(folder, collect_file, &c);
	if (c.list != NULL && fclose(c.list) != 0)
		st = ST_NO_MEMORY;
	if (st == ST_OK)
		st = member_update(member_path(s->member, MEMBER_OWN_FILES, user).text, bytes, len);
	free(bytes);
	return member_written(s->member, st, fault);
}

/* Leaves out empty if there is no report. */
static enum status read_report(struct file_bytes *out, const struct snapshot *s, const char *config,
                               unsigned int number, struct fault *fault)
{
	char folder[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES + NAME_BYTES];
	struct conf c;
	enum status st;

	conf_init(&c, GATEWAY_KEYS);
	st = conf_load(&c, config, fault);
	if (st == ST_OK) {
		st = gateway_folder(folder, sizeof(folder), &c, s->desk.manifest->election_id);
		if (st == ST_OK) {
			(void)snprintf(path, sizeof(path), "%s/report/closing-%u.proposal", folder, number - 1);
			st = file_read(path, &out->bytes, &out->len, USB_FILE_PAYLOAD_MAX);
		}
		if (st == ST_NOT_FOUND) {
			st = ST_OK;
		} else if (st != ST_OK) {
			(void)fault_set(fault, st, "%s cannot be read: %s", conf_path(&c, "gateway", "data"),
			                fault_reason(st));
			fault_next(fault, "Check the folder's owner and the disk.");
		}
	}
	conf_free(&c);
	return st;
}

static enum status write_own_file(const struct member *m, const struct usb_file *is)
{
	const size_t cap = is->len + USB_FILE_BYTES_MAX - USB_FILE_PAYLOAD_MAX;
	uint8_t *file = malloc(cap);
	char *bytes = NULL;
	size_t file_len, len;
	FILE *list = open_memstream(&bytes, &len);
	enum status st = file == NULL || list == NULL ? ST_NO_MEMORY :
	                 usb_file_encode(is, file, cap, &file_len);

	if (st == ST_OK)
		append(list, file, file_len);
	if (list != NULL && fclose(list) != 0)
		st = ST_NO_MEMORY;
	if (st == ST_OK)
		st = member_update(member_path(m, MEMBER_OWN_FILES, DRIVE_SERVER).text, bytes, len);
	free(bytes);
	free(file);
	return st;
}

enum status drive_collect_report(const struct snapshot *s, const char *config, unsigned int number,
                                 struct fault *fault)
{
	struct file_bytes report = { .bytes = NULL };
	enum status st = read_report(&report, s, config, number, fault);

	if (st == ST_OK && report.len > 0) {
		struct usb_file is = { .kind = USB_FILE_PROPOSAL, .role = DESK_MACHINE,
		                       .number = (uint8_t)number, .bytes = report.bytes,
		                       .len = report.len };

		memcpy(is.desk, s->member->desk, sizeof(is.desk));
		st = member_written(s->member, write_own_file(s->member, &is), fault);
	}
	free(report.bytes);
	return st;
}

/* The officer's program has its own copy of each file, so the desk is opened as it would be. */
enum status drive_drop_registrar(struct snapshot *s, struct fault *fault)
{
	const struct member *m = s->member;
	struct desk d = { .has_chain = false };
	enum status st = drive_fill(s, DRIVE_PERSON, fault);

	if (st == ST_OK && (st = desk_open(&d, drive_root(m, DRIVE_PERSON).text,
	                                   member_path(m, MEMBER_KEYS).text, m->desk,
	                                   fault)) == ST_OK && !d.has_chain) {
		for (struct stick_item *f = d.stick.items; f < d.stick.items + d.stick.count; f++)
			f->is_gone |= f->is.kind == USB_FILE_MANIFEST || f->is.role == DESK_REGISTRAR;
		/* The service does this too, but a new ballot could be made before it has. */
		memset(&s->roster.slot[SLOT_REGISTRAR], 0, sizeof(s->roster.slot[0]));
		st = member_written(m, member_update(member_path(m, MEMBER_ROSTER).text, &s->roster,
		                                     sizeof(s->roster)), fault);
		if (st == ST_OK && (st = desk_save(&d, fault)) == ST_OK)
			st = drive_collect(s, DRIVE_PERSON, fault);
	}
	desk_close(&d);
	return st;
}
