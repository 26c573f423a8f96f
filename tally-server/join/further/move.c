/*
 * move.c: links the keys into the next vote's folder, and writes its first files (move.h).
 */
#include "tally-server/join/further/move.h"

#include "common/base/file.h"
#include "common/base/scratch.h"
#include "common/base/subprocess.h"
#include "common/desk/kept_chain.h"
#include "common/rules/genesis.h"
#include "common/member/next_draft.h"
#include "common/text/hex.h"
#include "common/transport/network/replacement.h"
#include "common/transport/network/votes.h"
#include "common/wire/pubfile.h"
#include "tally-server/join/messages.h"
#include "tally-server/join/next.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

enum { FILES_MAX = 1 << 16, CONFIG_BYTES = 1 << 16 };

struct move {
	const struct snapshot *from;
	const struct member *old, *new;
	struct next_draft next;
};

static bool read_successor(struct next_draft *out, const struct snapshot *s)
{
	struct refusal why = { "", "", 0 };

	*out = (struct next_draft){ .manifest = NULL };
	return s->has_workspace && next_draft_read_successor(out, &s->workspace) &&
	       next_draft_check(out->manifest, &why, s->member) == ST_OK;
}

bool move_is_due(const struct snapshot *s)
{
	struct next_draft next;
	const bool is_due = read_successor(&next, s);

	next_draft_free(&next);
	return is_due;
}

/* --- what stays the same --------------------------------------------------------------------- */

_Static_assert(SLOT_HOSTS == 15, "the patterns below name the hosts' slots");

/*
 * The folders that the next vote has, with the files that survive in them.  All others belong to
 * one vote; tests/compat/test_stored_join fails if an unknown one stays behind beside a key.
 *
 * The hosts' bundles give their addresses.  A kiosk's would ask for its approval, and the count
 * would then wait for it even if it is gone.  A window's locks are the same files in both folders,
 * so it holds them without a gap.
 */
static const struct {
	const char *folder; /* in the member's folder; NULL: the home folder of `program` */
	const char *const *patterns;
	enum member_program program;
} CARRIED[] = {
	{ .folder = "",
	  .patterns = ARGV(MEMBER_SIGNING_KEY, MEMBER_ROSTER, MEMBER_NOTICE, "invitation",
	                   MEMBER_INVITATIONS, "paired-*", "public-off") },
	{ .folder = MEMBER_IN,
	  .patterns = ARGV("bundle-[0-9]", "bundle-1[0-4]", "kept-[0-9]", "kept-1[0-4]", "claim-*") },
	{ .folder = MEMBER_LIVE_IN, .patterns = ARGV(NULL) },
	{ .folder = MEMBER_OUT, .patterns = ARGV("transport.key", "bundle") },
	{ .folder = MEMBER_LIVE_OUT, .patterns = ARGV("window.lock", "typed-address") },
	{ .folder = MEMBER_WORK, .patterns = ARGV("card", "key-report", "terminal.lock") },
	{ .folder = MEMBER_WORK "/files", .patterns = ARGV(NULL) },
	{ .folder = MEMBER_KEYS, .patterns = ARGV("computer") },
	{ .folder = MEMBER_NODE, .patterns = ARGV(NULL) },
	{ .program = PROGRAM_SERVER, .patterns = ARGV("*.key", "*.pass", "*.ini") },
	{ .program = PROGRAM_PERSON,
	  .patterns = ARGV("*.key", "*.key.computer", "*.key.node", "*.key.node-saved",
	                   "*.key.read-back", "*.key.from-spare", "*.pin", "answers", "register.pdf") },
};

/* Makes the folder `to`, and links the files of `from` that match one of the patterns into it. */
static enum status link_files(const char *from, const char *to, const char *const *patterns)
{
	char source[LIMIT_PATH_BYTES], target[LIMIT_PATH_BYTES];
	struct file_names names = { .count = 0 };
	enum status st = member_make_folder(to);

	if (st == ST_OK && file_is_folder(from))
		st = file_list(&names, from, FILES_MAX);
	for (size_t i = 0; i < names.count && st == ST_OK; i++)
		for (const char *const *p = patterns; *p != NULL && st == ST_OK; p++)
			if (fnmatch(*p, names.name[i], 0) == 0 &&
			    (st = file_join(source, sizeof(source), from, names.name[i])) == ST_OK &&
			    (st = file_join(target, sizeof(target), to, names.name[i])) == ST_OK)
				st = member_link(source, target);
	file_names_free(&names);
	return st == ST_OK ? file_sync_folder(to) : st;
}

static struct member_path carried_folder(const struct member *m, size_t row)
{
	return CARRIED[row].folder != NULL ? member_path(m, "%s", CARRIED[row].folder) :
	                                     member_home_file(m, CARRIED[row].program, "");
}

static enum status carry_member(const struct move *v)
{
	enum status st = ST_OK;

	for (size_t i = 0; i < sizeof(CARRIED) / sizeof(CARRIED[0]) && st == ST_OK; i++)
		st = link_files(carried_folder(v->old, i).text, carried_folder(v->new, i).text,
		                CARRIED[i].patterns);
	return st;
}

/* Keeps the vote that is left for members who are still in it (exchange/exchange.c). */
static enum status keep_earlier(const struct move *v)
{
	const struct snapshot *s = v->from;
	const unsigned int vote = votes_number(v->old);
	struct object_index index = { .place = kept_chain_of(&s->workspace.audit)->place };
	enum status st = member_make_folder(member_path(v->new, VOTES_EARLIER, vote).text);

	for (unsigned int n = 1; n < vote && st == ST_OK; n++)
		st = link_files(member_path(v->old, VOTES_EARLIER, n).text,
		                member_path(v->new, VOTES_EARLIER, n).text, ARGV("*"));
	for (unsigned int i = 0; i < SLOT_HOSTS && st == ST_OK; i++) {
		const struct file_bytes *bundle = &s->held.encoded[i];

		if (s->held.bundle[i].version == 0)
			continue;
		index.object[i] = (struct object_version){ s->held.bundle[i].version, bundle->len };
		st = member_update(member_path(v->new, VOTES_EARLIER_BUNDLE, vote, i).text, bundle->bytes,
		                   bundle->len);
	}
	index.object[OBJECT_ARCHIVE] = (struct object_version){ s->workspace.chain.height,
		                                                    s->workspace.chain.size };
	if (st == ST_OK)
		st = member_link(s->workspace.chain.path,
		                 member_path(v->new, VOTES_EARLIER_ARCHIVE, vote).text);
	return st == ST_OK ? member_update(member_path(v->new, VOTES_EARLIER_INDEX, vote).text, &index,
	                                   sizeof(index)) :
	                     st;
}

/* --- what is new ----------------------------------------------------------------------------- */

/* Stores the set as a list of workflow files. */
static enum status write_list(const char *path, const struct file_set *files)
{
	char *bytes = NULL;
	size_t len;
	FILE *list = open_memstream(&bytes, &len);
	enum status st;

	if (list == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < files->count; i++)
		member_files_append(list, files->items[i].bytes, files->items[i].len);
	st = fclose(list) == 0 ? member_update(path, bytes, len) : ST_NO_MEMORY;
	free(bytes);
	return st;
}

/* Every member derives the same list of people: the last one, under the new title. */
static enum status add_people(struct file_set *files, const struct move *v)
{
	const struct workflow_file *old = file_set_find(&v->from->workspace.files, WORKFLOW_FILE_PEOPLE,
	                                                PERSON_OFFICER, 1);
	const uint8_t *rest = memchr(old->bytes, '\n', old->len);
	char *text = NULL;
	size_t len;
	FILE *f = rest == NULL ? NULL : open_memstream(&text, &len);
	enum status st;

	if (f == NULL)
		return ST_NO_MEMORY;
	(void)fprintf(f, "title\t%s", v->next.manifest->title.in[0]);
	(void)fwrite(rest, 1, old->len - (size_t)(rest - old->bytes), f);
	st = fclose(f) == 0 ? file_set_add(files, WORKFLOW_FILE_PEOPLE, PERSON_OFFICER, 1, text, len) :
	                      ST_NO_MEMORY;
	free(text);
	return st;
}

static enum status write_election(const struct move *v)
{
	const struct manifest *m = v->next.manifest;
	struct file_set files;
	char *archive = NULL;
	size_t len;
	enum status st = file_set_begin(&files, "", v->old->workflow_id);

	if (st == ST_OK && (st = add_people(&files, v)) == ST_OK &&
	    (st = file_set_add(&files, WORKFLOW_FILE_MANIFEST, PERSON_OFFICER, 1, m->bytes, m->len)) ==
	        ST_OK &&
	    (st = write_list(member_path(v->new, MEMBER_PINNED).text, &files)) == ST_OK &&
	    v->old->slot == SLOT_ORGANISER)
		st = write_list(member_path(v->new, MEMBER_OWN_FILES, PROGRAM_PERSON).text, &files);
	if (st == ST_OK && (st = genesis_archive(&archive, &len, m, v->next.sigs)) == ST_OK)
		st = member_update(member_path(v->new, MEMBER_ARCHIVE).text, archive, len);
	free(archive);
	file_set_free(&files);
	return st;
}

/* Copies a text file of the person's program, if there is one, with the new fingerprint in place of
 * the old. */
static enum status rebind(const struct move *v, const char *name)
{
	char old[2 * ELECTION_ID_BYTES + 1], new[sizeof(old)], *at = NULL;
	struct file_bytes text = { .bytes = NULL };
	enum status st = ST_OK;

	hex_encode(old, v->from->workspace.manifest->election_id, ELECTION_ID_BYTES);
	hex_encode(new, v->next.manifest->election_id, ELECTION_ID_BYTES);
	member_files_read(&text, member_home_file(v->old, PROGRAM_PERSON, name).text, CONFIG_BYTES);
	if (text.len > 0 && (at = memmem(text.bytes, text.len, old, strlen(old))) != NULL) {
		memcpy(at, new, sizeof(new) - 1);
		st = member_update(member_home_file(v->new, PROGRAM_PERSON, name).text, text.bytes,
		                   slot_is_trustee(v->old->slot) ? sizeof(new) - 1 : text.len);
	}
	free(text.bytes);
	return st;
}

/* --- voting machines ------------------------------------------------------------------------- */

/* The key is locked, so its public half comes from the chain, or from the last request. */
static enum status request_approval(const struct move *v, unsigned int number)
{
	const struct workspace *d = &v->from->workspace;
	const struct member_path own = member_path(v->new, MEMBER_OWN_FILES, PROGRAM_PERSON);
	struct pubfile keys = { .is_kiosk = true };
	char text[PUBFILE_TEXT_MAX];
	struct params_device known;
	struct file_set files;
	size_t len;
	enum status st;

	if (election_device(d->audit.election, number - 1, &known) != ST_OK)
		return member_update(own.text, v->from->held.own[PROGRAM_PERSON].bytes,
		                     v->from->held.own[PROGRAM_PERSON].len);
	memcpy(keys.signing, known.sign_key, sizeof(keys.signing));
	memcpy(keys.transport, known.curve_key, sizeof(keys.transport));
	if ((st = file_set_begin(&files, "", v->old->workflow_id)) == ST_OK &&
	    (st = pubfile_format(&keys, text, sizeof(text), &len)) == ST_OK &&
	    (st = file_set_add(&files, WORKFLOW_FILE_MACHINE, PERSON_MACHINE, number, text, len)) ==
	        ST_OK)
		st = write_list(own.text, &files);
	file_set_free(&files);
	return st;
}

static enum status move_machine(const struct move *v)
{
	const unsigned int number = next_machine_number(v->from);
	const struct manifest *m = v->next.manifest;
	char name[32];
	enum status st;

	if (number == 0)
		return ST_OK;
	(void)snprintf(name, sizeof(name), "machine-%u.ini", number);
	if ((st = rebind(v, name)) != ST_OK)
		return st;
	(void)snprintf(name, sizeof(name), "machine-%u.d", number);
	if ((st = link_files(member_home_file(v->old, PROGRAM_PERSON, name).text,
	                     member_home_file(v->new, PROGRAM_PERSON, name).text, ARGV("*.ini"))) !=
	    ST_OK)
		return st;
	(void)snprintf(name, sizeof(name), "machine-%u.json", number);
	st = member_update(member_home_file(v->new, PROGRAM_PERSON, name).text, m->bytes, m->len);
	return st == ST_OK ? request_approval(v, number) : st;
}

static enum status note_machines(const struct move *v)
{
	struct votes_machines all;
	struct params_device known;

	(void)member_read(&all, sizeof(all), member_path(v->old, VOTES_MACHINES).text); /* or zeros */
	for (unsigned int i = 0; i < UINT8_MAX; i++)
		if (election_device(v->from->workspace.audit.election, i, &known) == ST_OK) {
			memcpy(all.of[i].signing, known.sign_key, sizeof(known.sign_key));
			memcpy(all.of[i].transport, known.curve_key, sizeof(known.curve_key));
		}
	return member_update(member_path(v->new, VOTES_MACHINES).text, &all, sizeof(all));
}

/* --- the move -------------------------------------------------------------------------------- */

static enum status move_role(const struct move *v)
{
	char name[32];

	if (v->old->slot >= SLOT_HOSTS)
		return move_machine(v);
	if (!slot_is_trustee(v->old->slot))
		return note_machines(v);
	(void)snprintf(name, sizeof(name), "trustee-%u.key.election", v->old->slot);
	return rebind(v, name);
}

enum status move_prepare(struct member *later, const struct snapshot *s, struct fault *fault)
{
	struct move v = { .from = s, .old = s->member, .new = later };
	enum status st = ST_NOT_FOUND;

	*later = votes_member(s->member, votes_number(s->member) + 1);
	if (votes_has_later(s->member))
		return fault_set(fault, ST_EXISTS, "%s already exists", later->dir);
	if (read_successor(&v.next, s)) {
		scratch_remove(later->dir); /* of an interrupted move */
		if ((st = carry_member(&v)) == ST_OK && (st = keep_earlier(&v)) == ST_OK &&
		    (st = write_election(&v)) == ST_OK)
			st = move_role(&v);
	}
	next_draft_free(&v.next);
	return member_written(later, st, fault);
}
