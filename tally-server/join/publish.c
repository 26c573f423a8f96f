/*
 * publish.c: updates what the exchange process sends and whom it trusts (publish.h).
 */
#include "tally-server/join/publish.h"

#include "common/base/clock.h"
#include "common/base/derived.h"
#include "common/desk/kept_chain.h"
#include "common/net/ports.h"
#include "crypto/mem.h"
#include "tally-server/join/archive_tail.h"
#include "tally-server/join/nearby/further_machine.h"
#include "tally-server/join/invite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Removes the computers that the list of people does not name, so that they can send nothing. */
static void drop_unlisted(struct roster *offered, const struct snapshot *s)
{
	const struct bundle *b = &s->held.bundle[SLOT_ORGANISER];
	struct people people = { .text = NULL };
	struct bundle_file file;
	const bool is_pinned = s->held.pinned.len > 0;
	const bool has_list = snapshot_find_file(&file, is_pinned ? s->held.pinned.bytes : b->files,
	                                         is_pinned ? s->held.pinned.len : b->files_len,
	                                         WORKFLOW_FILE_PEOPLE) &&
	                      people_read(&people, file.is.bytes, file.is.len) == ST_OK;

	for (unsigned int i = 1; i < SLOTS; i++)
		if (!has_list || slot_person(&people, i) == NULL)
			memset(&offered->slot[i], 0, sizeof(offered->slot[i]));
	people_free(&people);
}

/* Follows the organiser's roster, except for the hosts once there is a chain.  Returns whether it
 * has changed. */
static bool update_roster(struct snapshot *s, struct exchange_plan *plan)
{
	const struct member *m = s->member;
	const bool is_organiser = m->slot == SLOT_ORGANISER;
	struct roster offered = is_organiser ? s->held.roster : s->held.bundle[SLOT_ORGANISER].roster;
	bool has_changed = false;

	if (is_organiser)
		invite_plan(plan->invitation, &offered, m);
	else if (s->held.bundle[SLOT_ORGANISER].version == 0)
		return false;
	else
		drop_unlisted(&offered, s);
	for (unsigned int i = 1; i < SLOTS; i++) {
		if (i == m->slot ||
		    (i < SLOT_HOSTS && s->held.pinned.len > 0 && roster_has(&s->held.roster, i)))
			continue;
		has_changed |= memcmp(&s->held.roster.slot[i], &offered.slot[i], sizeof(offered.slot[i])) !=
		               0;
		s->held.roster.slot[i] = offered.slot[i];
	}
	return has_changed;
}

/* Lists the trustees who answer at another host than the manifest has, or else state one, for this
 * computer's node or kiosk.  A node keeps its ports. */
static enum status write_moved(const struct snapshot *s)
{
	char text[LIMIT_TRUSTEES * (2 * ADDRESS_TEXT_MAX + 8)];
	size_t len = 0;

	for (unsigned int i = 1; i <= s->workspace.manifest->trustees_len; i++) {
		const struct address *then = &s->workspace.manifest->trustees[i - 1].address;
		struct address reached;
		const char *now = report_reached(&reached, &s->report, i) ? reached.host :
		                                                            s->held.bundle[i].address.host;
		const char *from = then->host + (then->host[0] == '['), *to = now + (now[0] == '[');

		if (i != s->member->slot && now[0] != '\0' && strcmp(now, then->host) != 0)
			len += (size_t)snprintf(text + len, sizeof(text) - len, "%.*s %u %.*s\n",
			                        (int)strcspn(from, "]"), from, then->base,
			                        (int)strcspn(to, "]"), to);
	}
	return derived_write(member_path(s->member, MEMBER_MOVED).text, text, len, FILE_PRIVATE);
}

static enum status keep_chain(struct snapshot *s)
{
	enum status st = s->held.pinned.len > 0 ? ST_OK : snapshot_pin(s);

	if (st == ST_OK)
		st = write_moved(s);
	return st == ST_OK ? archive_tail_replace(s->member, s->workspace.chain.path) : st;
}

static enum status sign_bundle(uint8_t **out, size_t *len, const struct member *m,
                               const struct bundle *b)
{
	struct {
		uint8_t seed[SIGN_SEED_BYTES];
		struct sign_secret secret;
	} *k = mem_secret_alloc(sizeof(*k));
	uint8_t key[SIGN_KEY_BYTES];
	enum status st = ST_KEY;

	if (k != NULL &&
	    member_read(k->seed, sizeof(k->seed), member_path(m, MEMBER_SIGNING_KEY).text)) {
		sign_from_seed(&k->secret, key, k->seed);
		st = bundle_write(out, len, b, m->workflow_id, &k->secret);
	}
	mem_secret_free(k);
	return st;
}

/* Signatures are deterministic, so the same version gives the same bytes if nothing has changed.
 * A new version is at least the time, in case this folder was restored from a backup. */
static enum status write_bundle(struct snapshot *s, struct bundle *b)
{
	const struct member *m = s->member;
	const struct file_bytes *old = &s->held.encoded[m->slot];
	const uint64_t now = clock_unix_s() * 1000;
	uint8_t *bytes = NULL;
	size_t len = 0;
	enum status st = sign_bundle(&bytes, &len, m, b);

	if (st == ST_OK && (len != old->len || memcmp(bytes, old->bytes, len) != 0)) {
		free(bytes);
		bytes = NULL;
		s->held.bundle[m->slot].version = b->version = b->version < now ? now : b->version + 1;
		if ((st = sign_bundle(&bytes, &len, m, b)) == ST_OK)
			st = member_update(member_path(m, MEMBER_OWN_BUNDLE).text, bytes, len);
	}
	free(bytes);
	return st;
}

/* Is this a transaction that the chain already has, or can no longer take? */
static bool is_spent(const struct snapshot *s, const struct bundle_file *file)
{
	const struct file_set *known = &s->workspace.files;

	for (size_t i = 0; s->has_workspace && file->is.kind == WORKFLOW_FILE_TX && i < known->count;
	     i++)
		if (known->items[i].len == file->len &&
		    memcmp(known->items[i].bytes, file->bytes, file->len) == 0)
			return known->items[i].is_gone;
	return false;
}

static void put_own_files(struct writer *w, const struct snapshot *s)
{
	struct bundle_file file;
	struct reader r;

	for (size_t i = 0; i < MEMBER_PROGRAMS; i++) {
		reader_init(&r, s->held.own[i].bytes, s->held.own[i].len);
		while (bundle_next_file(&r, &file) == ST_OK)
			if (!is_spent(s, &file))
				writer_vec32(w, file.bytes, file.len);
	}
}

static enum status publish_bundle(struct snapshot *s, bool has_chain)
{
	const struct member *m = s->member;
	struct bundle b = { .slot = m->slot,
		                .version = s->held.bundle[m->slot].version,
		                .address = m->address,
		                .roster = s->held.roster };
	const size_t room = s->held.own[PROGRAM_PERSON].len + s->held.own[PROGRAM_SERVER].len + 1;
	uint8_t *files = malloc(room);
	struct writer w;
	enum status st;

	if (files == NULL)
		return ST_NO_MEMORY;
	writer_init(&w, files, room);
	put_own_files(&w, s);
	b.files = files;
	b.files_len = w.pos;
	memcpy(b.ballot, s->ballot, sizeof(b.ballot));
	/* Later results would only make everybody fetch the bundle again. */
	for (unsigned int i = 1; i <= LIMIT_TRUSTEES; i++)
		if (has_chain)
			b.reach[i] = s->held.bundle[m->slot].reach[i];
		else if (s->report.result[i] <= REACH_NO)
			b.reach[i] = (struct reach){ s->report.tag[i], (enum reach_result)s->report.result[i] };
	if (m->is_replacement && slot_is_trustee(m->slot))
		b.reach[m->slot].result = REACH_NO;
	st = write_bundle(s, &b);
	free(files);
	return st;
}

/* Only a roll and a mix are large, and each has its own author and step. */
static void plan_sizes(struct exchange_plan *plan, const struct workspace *d)
{
	plan->may_be_large[people_has_one_official(&d->people) ? SLOT_ORGANISER : SLOT_REGISTRAR] =
		d->due.act <= DUE_OPEN;
	for (unsigned int i = 1; i <= d->people.trustees; i++)
		plan->may_be_large[i] = d->due.act == DUE_MIX;
}

/* The node listens on the interface and the ports that the manifest implies, wherever it moves. */
static void plan_node(struct exchange_plan *plan, const struct snapshot *s)
{
	const struct manifest *m = s->workspace.manifest;
	const struct card *own;

	if (m == NULL || !slot_is_trustee(s->member->slot) || s->member->is_replacement ||
	    s->lacks_my_key)
		return;
	own = &m->trustees[s->member->slot - 1];
	plan->node.is_expected = true;
	plan->node.address.base = own->address.base;
	(void)snprintf(plan->node.address.host, sizeof(plan->node.address.host), "%s",
	               ports_loopback(own->address.host) != NULL ? own->address.host : "127.0.0.1");
	memcpy(plan->node.key, own->curve_key, sizeof(plan->node.key));
	plan->node.quorum = committee_quorum(m->trustees_len);
}

static void plan_refusals(struct exchange_plan *plan, const struct snapshot *s)
{
	struct exchange_plan before;

	(void)member_read(&before, sizeof(before), member_path(s->member, MEMBER_PLAN).text);
	for (size_t i = 0; i < SLOT_HOSTS; i++)
		plan->refusals[i] = (uint8_t)(before.refusals[i] + s->arrivals.is_refused[i]);
}

/* A new address outdates the manifest here, but another member may have all signatures already.
 * Its chain then prevails. */
static bool has_any_manifest(const struct workspace *d)
{
	for (size_t i = 0; i < d->files.count; i++)
		if (d->files.items[i].is.kind == WORKFLOW_FILE_MANIFEST)
			return true;
	return false;
}

struct snapshot *publish_refresh(const struct member *m, struct fault *fault)
{
	struct snapshot *s = snapshot_load(m);
	struct exchange_plan plan;
	const struct workspace *d;
	bool has_chain;
	enum status st = ST_OK;

	memset(&plan, 0, sizeof(plan));   /* with its padding, which is compared */
	if (s != NULL && update_roster(s, &plan)) {
		st = member_update(member_path(m, MEMBER_ROSTER).text, &s->held.roster,
		                   sizeof(s->held.roster));
		snapshot_free(s);
		s = snapshot_load(m);
	}
	if (s == NULL)
		return NULL;
	d = &s->workspace;
	/* The last trustee to sign makes block 0, but two may sign at the same moment. */
	if (snapshot_open(s, "service", true, fault) == ST_OK && s->has_workspace && !s->lacks_my_key &&
	    d->manifest != NULL &&
	    (d->has_chain || workspace_make_genesis(&s->workspace, fault) == ST_OK) && d->has_chain &&
	    st == ST_OK && (st = keep_chain(s)) == ST_OK) {
		plan.archive = (struct object_version){ d->chain.height, d->chain.size };
		plan.place = kept_chain_of(&d->audit)->place;
	}
	further_machine_follow(s); /* a new list wakes the service again */
	plan_refusals(&plan, s);
	has_chain = plan.archive.size > 0 || s->held.pinned.len > 0;
	memcpy(&plan.member, m, sizeof(*m));
	plan.roster = s->held.roster;
	plan.faulty = d->manifest == NULL ? 0 : (d->manifest->trustees_len - 1u) / 3;
	plan.tests_ports = !has_chain;
	plan.is_voting = member_is_voting(m);
	if (s->has_workspace && d->has_chain) {
		plan_sizes(&plan, d);
		plan_node(&plan, s);
	}
	/* A trustee's own node is a better source.  But until block 1, its workflow waits for the other
	 * servers' files, which those drop as soon as they have it. */
	plan.wants_archives = has_any_manifest(d) && !plan.is_voting &&
	                      (!slot_is_trustee(m->slot) || plan.archive.version == 0 ||
	                       m->is_replacement);
	if (st == ST_OK && (st = publish_bundle(s, has_chain)) == ST_OK)
		st = derived_write(member_path(m, MEMBER_PLAN).text, &plan, sizeof(plan), FILE_PRIVATE);
	if (fault->st == ST_OK)
		(void)member_written(m, st, fault);
	return s;
}
