/*
 * snapshot.c: opens the election from a member's files, and judges the archives that arrive
 * (snapshot.h).
 */
#include "tally-server/join/snapshot.h"

#include "common/base/alloc.h"
#include "common/define/vote_number.h"
#include "common/desk/absence.h"
#include "common/office/gateway_conf.h"
#include "common/office/office.h"
#include "common/transport/network/comparison.h"
#include "common/transport/network/votes.h"
#include "tally-server/join/archive_tail.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>


enum { CHECKSUM = 32, NAME_BYTES = 48 };

struct snapshot *snapshot_load(const struct member *m)
{
	struct snapshot *s = alloc_zero(1, sizeof(*s));

	if (s == NULL)
		return NULL;
	s->member = m;
	member_files_load(&s->held, m);
	(void)member_read(&s->report, sizeof(s->report), member_path(m, MEMBER_REPORT).text);
	return s;
}

void snapshot_free(struct snapshot *s)
{
	if (s == NULL)
		return;
	workspace_close(&s->workspace);
	member_files_free(&s->held);
	free(s);
}

bool snapshot_find_file(struct bundle_file *out, const uint8_t *list, size_t len,
                        enum workflow_file_kind kind)
{
	struct reader r;

	reader_init(&r, list, len);
	while (bundle_next_file(&r, out) == ST_OK)
		if (out->is.kind == kind)
			return true;
	return false;
}

/* --- the workspace --------------------------------------------------------------------------- */

static bool has_my_key(const struct snapshot *s)
{
	const struct manifest *m = s->workspace.manifest;
	const unsigned int slot = s->member->slot;
	const struct card *named = slot == SLOT_REGISTRAR  ? m->registrar :
	                           slot <= m->trustees_len ? &m->trustees[slot - 1] :
	                                                     NULL;
	struct file_bytes mine;
	struct card card;
	bool has;

	member_files_read(&mine, member_path(s->member, MEMBER_OWN_CARD).text, CARD_BYTES_MAX);
	has = m->trustees_len == s->workspace.people.trustees && named != NULL && mine.len > 0 &&
	      card_read(&card, NULL, mine.bytes, mine.len) == ST_OK &&
	      memcmp(card.sign_key, named->sign_key, sizeof(card.sign_key)) == 0;
	free(mine.bytes);
	return has;
}

static enum status describe(struct snapshot *s, struct fault *fault)
{
	const unsigned int slot = s->member->slot;
	const struct person *me = slot_person(&s->workspace.people, slot);

	if (me == NULL)
		return fault_set(fault, ST_ROLE, "you are no longer on the organiser's list of people");
	if (slot != SLOT_ORGANISER && s->workspace.manifest != NULL && !s->workspace.has_chain &&
	    s->held.pinned.len == 0 &&
	    comparison_refuse_deputies(s->workspace.manifest, fault) != ST_OK)
		return ST_ROLE;
	/* Such a claim would borrow another election's poster (hall.md 5.5). */
	if (s->workspace.manifest != NULL &&
	    manifest_vote_number(s->workspace.manifest) != votes_number(s->member))
		return workspace_refuse_later_vote(fault);
	s->workspace.me = *me;
	s->has_workspace = true;
	for (unsigned int i = 1; i <= s->workspace.people.trustees; i++)
		absence_set(&s->workspace, people_find(&s->workspace.people, PERSON_SERVER, i),
		                 s->report.result[i] == REACH_NO || snapshot_has_lost_node(s, i));
	for (size_t i = 0; i < s->workspace.files.count; i++) {
		const struct held_file *item = &s->workspace.files.items[i];

		if (!item->is_gone && item->is.kind == WORKFLOW_FILE_MANIFEST)
			memcpy(s->ballot, item->bytes + item->len - CHECKSUM, CHECKSUM);
	}
	/* On a replacement, the trustee's program compares the fingerprint with the poster instead. */
	s->lacks_my_key = (slot_is_trustee(slot) ||
	                   (slot == SLOT_REGISTRAR && !s->workspace.has_chain)) &&
	                  s->workspace.manifest != NULL && !s->member->is_replacement && !has_my_key(s);
	return ST_OK;
}

static enum status refuse_fork(const struct member *m, struct fault *fault)
{
	*fault = (struct fault){ .st = ST_OK };
	(void)fault_set(fault, ST_FORK, "two copies of this election contradict each other");
	fault_why(fault, "They are in the folder %s. Nothing was signed or changed.",
	          member_path(m, MEMBER_FORK).text);
	fault_next(fault, "Keep both, and call the election officer and the observers.");
	return ST_FORK;
}

/* Removes the archives that contradict themselves, and returns whether there were any.  One node
 * can make such a thing, so it must neither stop this computer nor hide the other archives.  The
 * first is kept as evidence.  If a longer archive is valid, there is a fork instead. */
static bool set_aside_contradictions(const struct snapshot *s)
{
	const struct audit_options o = { .fingerprint = s->workspace.manifest->election_id };
	bool has_any = false;

	for (size_t i = 0; i < s->workspace.files.chains_len; i++) {
		const char *path = s->workspace.files.chains[i].path;
		const struct member_path kept = member_path(s->member, MEMBER_EVIDENCE "%s",
		                                            strrchr(path, '/'));
		struct audit a;

		if (office_archive_with(&a, path, &o, &(struct fault){ .st = ST_OK }) != ST_OK &&
		    a.cause == CAUSE_CONTRADICTION) {
			const bool keeps = file_make_folder(member_path(s->member, MEMBER_EVIDENCE).text,
			                                    FILE_PRIVATE) == ST_OK;

			has_any |= (keeps ? rename(path, kept.text) : unlink(path)) == 0;
			if (keeps) /* after a failure, it stays at least until the power is cut */
				(void)!file_sync_folder(member_path(s->member, MEMBER_EVIDENCE).text);
		}
		audit_free(&a);
	}
	return has_any;
}

enum status snapshot_open(struct snapshot *s, const char *scratch, bool is_service,
                          struct fault *fault)
{
	const struct member *m = s->member;
	const struct member_path home = member_path(m, MEMBER_WORK "/%s", scratch);
	struct transport network;
	enum status st;

	if (file_is_there(member_path(m, MEMBER_FORK).text))
		return refuse_fork(m, fault);
	if (m->slot != SLOT_ORGANISER && s->held.bundle[SLOT_ORGANISER].version == 0 &&
	    s->held.pinned.len == 0)
		return ST_OK;
	if ((st = member_written(m, archive_tail_recover(m), fault)) != ST_OK ||
	    (st = member_files_transport(&network, &s->held,
	                                 is_service ? PROGRAM_SERVER : PROGRAM_PERSON, scratch,
	                                 fault)) != ST_OK)
		return st;
	if (is_service && (st = arrivals_take(&s->arrivals, &s->held)) != ST_OK)
		return member_written(m, st, fault);
	st = workspace_open_on(&s->workspace, network, home.text, m->workflow_id, fault);
	if (st != ST_OK && is_service && s->workspace.manifest != NULL && !s->workspace.has_chain &&
	    set_aside_contradictions(s)) {
		workspace_close(&s->workspace);
		*fault = (struct fault){ .st = ST_OK };
		st = workspace_open_on(&s->workspace, network, home.text, m->workflow_id, fault);
	}
	arrivals_judge(&s->arrivals, &s->workspace);
	if (st == ST_FORK && rename(s->held.archives.text, member_path(m, MEMBER_FORK).text) == 0) {
		/* The fork must be reported even if these fail. */
		(void)!file_sync_folder(member_path(m, MEMBER_FORK).text);
		(void)!file_sync_folder(m->dir);
		return refuse_fork(m, fault);
	}
	return st == ST_OK ? describe(s, fault) : st;
}

bool snapshot_has_lost_node(const struct snapshot *s, unsigned int trustee)
{
	return s->held.bundle[trustee].reach[trustee].result == REACH_NO;
}

enum status snapshot_pin(struct snapshot *s)
{
	const struct file_set *files = &s->workspace.files;
	uint8_t then[ROSTER_TRUSTEE_BYTES];
	char *bytes = NULL;
	size_t len;
	FILE *list;
	enum status st;

	if (member_read(then, sizeof(then),
	                comparison_record(s->member, s->workspace.manifest->election_id).text))
		memcpy(&s->held.roster.slot[1], then, sizeof(then));
	st = member_update(member_path(s->member, MEMBER_ROSTER).text, &s->held.roster,
	                   sizeof(s->held.roster));
	if (st != ST_OK)
		return st;
	if ((list = open_memstream(&bytes, &len)) == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < files->count; i++)
		if (!files->items[i].is_gone && slot_is_pinned_kind(files->items[i].is.kind))
			member_files_append(list, files->items[i].bytes, files->items[i].len);
	st = fclose(list) != 0 ? ST_NO_MEMORY :
	                         member_update(member_path(s->member, MEMBER_PINNED).text, bytes, len);
	free(bytes);
	return st;
}

/* --- files that no role's program writes ----------------------------------------------------- */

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
		st = gateway_folder(folder, sizeof(folder), &c, s->workspace.manifest->election_id);
		if (st == ST_OK) {
			(void)snprintf(path, sizeof(path), "%s/report/closing-%u.proposal", folder, number - 1);
			st = file_read(path, &out->bytes, &out->len, WORKFLOW_FILE_PAYLOAD_MAX);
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

static enum status write_own_file(const struct member *m, const struct workflow_file *is)
{
	const size_t cap = is->len + WORKFLOW_FILE_BYTES_MAX - WORKFLOW_FILE_PAYLOAD_MAX;
	uint8_t *file = malloc(cap);
	char *bytes = NULL;
	size_t file_len, len;
	FILE *list = open_memstream(&bytes, &len);
	enum status st = file == NULL || list == NULL ? ST_NO_MEMORY :
	                                                workflow_file_encode(is, file, cap, &file_len);

	if (st == ST_OK)
		member_files_append(list, file, file_len);
	if (list != NULL && fclose(list) != 0)
		st = ST_NO_MEMORY;
	if (st == ST_OK)
		st = member_update(member_path(m, MEMBER_OWN_FILES, PROGRAM_SERVER).text, bytes, len);
	free(bytes);
	free(file);
	return st;
}

enum status snapshot_send_report(const struct snapshot *s, const char *config, unsigned int number,
                                 struct fault *fault)
{
	struct file_bytes report = { .bytes = NULL };
	enum status st = read_report(&report, s, config, number, fault);

	if (st == ST_OK && report.len > 0) {
		struct workflow_file is = { .kind = WORKFLOW_FILE_PROPOSAL,
			                   .role = PERSON_MACHINE,
			                   .number = (uint8_t)number,
			                   .bytes = report.bytes,
			                   .len = report.len };

		memcpy(is.workflow_id, s->member->workflow_id, sizeof(is.workflow_id));
		st = member_written(s->member, write_own_file(s->member, &is), fault);
	}
	free(report.bytes);
	return st;
}

enum status snapshot_drop_registrar(const struct member *m, struct fault *fault)
{
	struct snapshot *s = snapshot_load(m);
	enum status st = s == NULL ? fault_set(fault, ST_NO_MEMORY, "not enough memory") :
	                             snapshot_open(s, "files", false, fault);

	if (s != NULL && st == ST_OK && !s->workspace.has_chain) {
		struct file_set *files = &s->workspace.files;
		struct roster *roster = &s->held.roster;

		for (struct held_file *f = files->items; f < files->items + files->count; f++)
			f->is_gone |= f->is.kind == WORKFLOW_FILE_MANIFEST || f->is.role == PERSON_REGISTRAR;
		/* The service does this too, but a new ballot could be made before it has. */
		memset(&roster->slot[SLOT_REGISTRAR], 0, sizeof(roster->slot[0]));
		st = member_written(
			m, member_update(member_path(m, MEMBER_ROSTER).text, roster, sizeof(*roster)), fault);
		if (st == ST_OK)
			st = workspace_save(&s->workspace, fault);
	}
	snapshot_free(s);
	return st;
}
