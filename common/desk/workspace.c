/*
 * workspace.c: loads an election from a transport, verifies its chain, and discards the workflow
 * files that the chain has made obsolete.
 */
#include "common/desk/workspace.h"

#include "common/base/file.h"
#include "common/base/reader.h"
#include "common/base/writer.h"
#include "common/desk/checks.h"
#include "common/desk/kept_chain.h"
#include "common/desk/memo.h"
#include "common/desk/motion.h"
#include "common/office/office.h"
#include "common/rules/genesis.h"
#include "common/rules/mixing.h"
#include "common/text/hex.h"
#include "common/transport/usb/usb_drive.h"
#include "crypto/rng.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- approvals ------------------------------------------------------------------------------- */

enum status approval_file_read(struct approval_file *out, const struct workflow_file *s)
{
	const uint8_t *tx, *approval;
	size_t tx_len, len;
	struct reader r;

	*out = (struct approval_file){ .proposal = { .by_len = 0 } };
	reader_init(&r, s->bytes, s->len);
	if (s->kind != WORKFLOW_FILE_APPROVAL ||
	    reader_vec32(&r, &tx, &tx_len, LIMIT_TX_BYTES) != ST_OK ||
	    reader_vec32(&r, &approval, &len, APPROVAL_BYTES) != ST_OK || reader_end(&r) != ST_OK ||
	    approval_decode(&out->approval, approval, len) != ST_OK)
		return ST_FORMAT;
	if (tx_len == 0 || !tx_is_known(tx[0]))
		return ST_FORMAT;
	out->proposal.tx = tx;
	out->proposal.tx_len = tx_len;
	memcpy(out->proposal.election_id, out->approval.election_id, 32);
	return ST_OK;
}

enum status approval_file_write(const struct proposal *p, const struct approval *a, uint8_t *out,
                                size_t cap, size_t *len)
{
	uint8_t bytes[APPROVAL_BYTES];
	struct writer w;
	size_t approval_len;
	enum status st = approval_encode(a, bytes, sizeof(bytes), &approval_len);

	if (st != ST_OK)
		return st;
	writer_init(&w, out, cap);
	writer_vec32(&w, p->tx, p->tx_len);
	writer_vec32(&w, bytes, approval_len);
	return writer_end(&w, len);
}

/* --- discarding obsolete files --------------------------------------------------------------- */

/* Would the chain accept this transaction, or refuse it only as too early? */
static bool is_current_tx(const struct workspace *d, const struct workflow_file *s)
{
	struct verdict verdict;
	struct tx tx;
	enum status st = tx_decode(&tx, s->bytes, s->len);

	if (st != ST_OK || !check_is_of_phase(d->manifest, tx.type, d->params->phase) ||
	    kept_chain_check(d->params, &tx, &verdict) != ST_OK)
		return false;
	st = election_would_apply(d->audit.election, 0, &tx, &verdict);
	return st == ST_OK || st == ST_EARLY;
}

static bool is_current_approval(const struct workspace *d, const struct workflow_file *s)
{
	struct approval_file a;

	return approval_file_read(&a, s) == ST_OK && s->role == PERSON_TRUSTEE &&
	       a.approval.signer == s->number && act_judge(d->audit.election, &a.proposal) == ST_OK &&
	       act_check(d->params, &a.proposal, &a.approval) == ST_OK;
}

/* Is this trustee's signature on the manifest still needed?  It is kept until the chain exists,
 * provided that it matches the current manifest, which the officer may have changed. */
static bool is_current_signature(const struct workspace *d, const struct workflow_file *s)
{
	const struct signable m = genesis_message(d->manifest);

	return !d->has_chain && s->number >= 1 && s->number <= d->manifest->trustees_len &&
	       s->len == TX_SIG_BYTES &&
	       sign_verify(d->manifest->trustees[s->number - 1].sign_key, s->bytes, &m) == ST_OK;
}

static bool is_needed(const struct workspace *d, const struct workflow_file *s)
{
	struct tx tx;

	switch (s->kind) {
	case WORKFLOW_FILE_PEOPLE:
	case WORKFLOW_FILE_MANIFEST:
		return true;
	case WORKFLOW_FILE_SERVER:
	case WORKFLOW_FILE_CARD:
		return !d->has_chain;
	case WORKFLOW_FILE_SIGNATURE:
		return is_current_signature(d, s);
	case WORKFLOW_FILE_STARTED:
		return !d->has_chain || d->chain.height == 0;
	case WORKFLOW_FILE_MACHINE:
		return !d->has_chain || d->params->phase <= PHASE_ENROL || turn_takes_machines(d);
	case WORKFLOW_FILE_TX:
		return !d->has_chain || (workspace_is_mix_step(s, &tx) && !mixing_is_done(d->params)) ||
		       is_current_tx(d, s);
	case WORKFLOW_FILE_APPROVAL:
		return d->has_chain && is_current_approval(d, s);
	case WORKFLOW_FILE_PROPOSAL:
		return motion_is_current(d, s);
	case WORKFLOW_FILE_MEMO:
		return !d->has_chain || d->due.act < DUE_NOTHING;
	case WORKFLOW_FILE_DRAFT:
	case WORKFLOW_FILE_SUCCESSOR:
		return d->manifest->hall.is_set;
	}
	return true;
}

/* Discards the approvals of any `end` but the one that the chain calls for.  Over a network, a
 * trustee could otherwise show each of the others a different one, and split their approvals. */
static void drop_other_ends(struct workspace *d)
{
	uint8_t tx[2 * TX_HASH_BYTES + 2 * LIMIT_KIOSKS];
	struct approval_file a;
	size_t len;

	if (!d->has_chain || act_propose(d->audit.election, TX_END, tx, sizeof(tx), &len) != ST_OK)
		return;
	for (size_t i = 0; i < d->files.count; i++)
		if (approval_file_read(&a, &d->files.items[i].is) == ST_OK && a.proposal.tx[0] == TX_END &&
		    (a.proposal.tx_len != len || memcmp(a.proposal.tx, tx, len) != 0))
			d->files.items[i].is_gone = true;
}

static void drop_obsolete(struct workspace *d)
{
	unsigned int blocks;

	if (workspace_apply_mixes(d, &blocks) == ST_OK)
		workspace_undo_mixes(d, blocks);
	for (size_t i = 0; i < d->files.count; i++)
		if (!d->files.items[i].is_gone && !is_needed(d, &d->files.items[i].is))
			d->files.items[i].is_gone = true;
	if (checks_trustee(&d->transport, TRUSTEE_DROPS_OTHER_ENDS))
		drop_other_ends(d);
}

/* --- the chain ------------------------------------------------------------------------------- */

static void forget_chain(struct workspace *d)
{
	if (d->has_chain) {
		const struct kept_chain *kept = kept_chain_of(&d->audit);

		params_unref(d->params);
		if (kept != NULL)
			kept_chain_release(kept);
		else
			audit_free(&d->audit);
	}
	d->params = NULL;
	d->has_chain = false;
}

static void record_tx(void *ctx, const struct audit *a, const struct tx *tx, uint64_t height)
{
	(void)height;
	chronicle_add(ctx, a, tx);
}

static void set_chain(struct workspace *d, const struct audit *a, const struct chronicle *day,
                      const struct chain_copy *c)
{
	forget_chain(d);
	d->audit = *a;
	d->chronicle = *day;
	d->chain = *c;
	d->has_chain = true;
	d->params = election_params(a->election);
	due_of(&d->due, a->election);
}

/* Verifies archive c and, on success, makes it the current chain.  Sets *is_evidence if it is
 * invalid although the nodes signed it. */
static enum status check_chain(struct workspace *d, const struct chain_copy *c, bool *is_evidence,
                               struct fault *fault)
{
	struct chronicle day = { .cast = 0 };
	const struct audit_options o = {
		.fingerprint = d->manifest->election_id, .each = record_tx, .ctx = &day,
		.hears_again = true,   /* call record_tx for cached blocks too */
	};
	const struct kept_chain *kept;
	struct audit a;
	enum status st;

	if (d->transport.is_network) {
		if ((st = kept_chain_verify(&kept, is_evidence, c->path, o.fingerprint, fault)) == ST_OK)
			set_chain(d, &kept->audit, &kept->chronicle, &kept->copy);
		return st;
	}
	st = office_archive_with(&a, c->path, &o, fault);
	*is_evidence = a.cause == CAUSE_CONTRADICTION;
	if (st == ST_OK)
		set_chain(d, &a, &day, c);
	else
		audit_free(&a);
	return st;
}

static enum status refuse_fork(const struct chain_copy *a, const struct chain_copy *b,
                               struct fault *fault)
{
	(void)fault_set(fault, ST_FORK, "two copies of this election contradict each other");
	fault_why(fault, "They are %s and %s. Nothing was signed or changed.", a->path, b->path);
	fault_next(fault, "Keep both, and call the election officer and the observers.");
	return ST_FORK;
}

/* Did the nodes sign this archive?  True if it verifies, or if it fails with contradictory
 * signatures. */
static bool is_signed(const struct workspace *d, const struct chain_copy *c)
{
	const struct audit_options o = { .fingerprint = d->manifest->election_id };
	struct fault none = { 0 };
	struct audit a;
	bool holds = office_archive_with(&a, c->path, &o, &none) == ST_OK;

	audit_free(&a);
	return holds || a.cause == CAUSE_CONTRADICTION;
}

/* Selects the longest archive that verifies.  Every shorter one must be a prefix of it.  One that
 * is not is a fork if the nodes signed it, and otherwise counts as a damaged file. */
static enum status choose_chain(struct workspace *d, struct fault *fault)
{
	const struct file_set *s = &d->files;
	bool is_evidence;

	for (size_t i = 0; i < s->chains_len; i++) {
		struct chain_copy *c = &s->chains[i];

		if (memcmp(c->election_id, d->manifest->election_id, 32) != 0)
			continue;
		if (!d->has_chain) {
			if (check_chain(d, c, &is_evidence, fault) == ST_OK)
				*c = d->chain; /* the file may have grown since it was listed */
			else if (is_evidence)
				return fault->st;
			else
				d->files.broken++;
		} else if (c->height <= d->chain.height &&
		           chain_copy_has_block(d->chain.path, c->height, c->tip) == ST_FORK) {
			if (is_signed(d, c))
				return refuse_fork(&d->chain, c, fault);
			d->files.broken++;
		}
	}
	*fault = (struct fault){ .st = ST_OK };
	return ST_OK;
}

enum status workspace_take_chain(struct workspace *d, const char *path, struct fault *fault)
{
	struct chain_copy c;
	bool is_evidence;
	enum status st = chain_copy_look(&c, path);

	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be read", path);
	if (d->has_chain && c.height < d->chain.height)
		return ST_OK;
	if ((st = check_chain(d, &c, &is_evidence, fault)) == ST_OK)
		drop_obsolete(d);
	return st;
}

/* Collects and checks the trustees' signatures of the manifest, in the trustees' order.  Returns
 * ST_AGAIN if some are missing. */
static enum status collect(const struct workspace *d, uint8_t (*sigs)[TX_SIG_BYTES],
                           struct fault *fault)
{
	unsigned int trustee;
	enum status st;

	for (unsigned int i = 0; i < d->manifest->trustees_len; i++) {
		const struct workflow_file *entry = file_set_find(&d->files, WORKFLOW_FILE_SIGNATURE,
		                                                  PERSON_TRUSTEE, i + 1);

		if (entry == NULL || entry->len != TX_SIG_BYTES)
			return ST_AGAIN;
		memcpy(sigs[i], entry->bytes, TX_SIG_BYTES);
	}
	st = genesis_check(d->manifest, (const uint8_t (*)[TX_SIG_BYTES])sigs,
	                   d->manifest->trustees_len, &trustee);
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "%s has signed a different ballot",
	                d->manifest->trustees[trustee - 1].name);
	fault_next(fault, "Call the election officer. That trustee must sign again.");
	return st;
}

enum status workspace_make_genesis(struct workspace *d, struct fault *fault)
{
	uint8_t sigs[LIMIT_TRUSTEES][TX_SIG_BYTES];
	char path[LIMIT_PATH_BYTES], *bytes = NULL;
	size_t len;
	enum status st = collect(d, sigs, fault);

	if (st != ST_OK)
		return st == ST_AGAIN ? ST_OK : st;
	if ((st = genesis_archive(&bytes, &len, d->manifest,
	                          (const uint8_t (*)[TX_SIG_BYTES])sigs)) == ST_OK &&
	    (st = file_join(path, sizeof(path), d->home, "genesis.kalpis")) == ST_OK)
		st = file_write(path, bytes, len, FILE_REPLACE, FILE_PUBLIC);
	free(bytes);
	return st == ST_OK ?
	           workspace_take_chain(d, path, fault) :
	           fault_set(fault, st, "the election record cannot be started: %s", fault_reason(st));
}

/* --- opening --------------------------------------------------------------------------------- */

static enum status read_people(struct workspace *d, struct fault *fault)
{
	const struct workflow_file *people = file_set_find(&d->files, WORKFLOW_FILE_PEOPLE,
	                                                   PERSON_OFFICER, 1);

	if (people != NULL && people_read(&d->people, people->bytes, people->len) == ST_OK)
		return ST_OK;
	if (d->transport.is_network)
		return fault_set(fault, ST_FORMAT, "the organiser's list of people cannot be read");
	(void)fault_set(fault, ST_FORMAT, "the list of people on this USB drive cannot be read");
	fault_next(fault, "Give the drive to the election officer, whose laptop can restore the "
	           "list.");
	return ST_FORMAT;
}

static bool is_renamed(const struct workspace *d, enum person_role role, unsigned int number,
                       const struct card *card)
{
	const struct person *p = people_find(&d->people, role, number);

	return p != NULL && card != NULL && strcmp(p->name, card->name) != 0;
}

/* Is the manifest outdated, because a server's address or key or an official's name has changed?
 * Such changes are possible until the chain exists, and the manifest must then be made again. */
static bool is_outdated(const struct workspace *d)
{
	const struct manifest *m = d->manifest;

	if (d->has_chain)
		return false;
	for (unsigned int i = 1; i <= d->people.trustees && i <= m->trustees_len; i++)
		if (turn_has_moved(d, i) || is_renamed(d, PERSON_TRUSTEE, i, &m->trustees[i - 1]))
			return true;
	return is_renamed(d, PERSON_OFFICER, 1, m->officer) ||
	       is_renamed(d, PERSON_REGISTRAR, 1, m->registrar);
}

static void drop_manifest(struct workspace *d)
{
	manifest_free(d->manifest);
	d->manifest = NULL;
	for (size_t i = 0; i < d->files.count; i++)
		if (d->files.items[i].is.kind == WORKFLOW_FILE_MANIFEST ||
		    d->files.items[i].is.kind == WORKFLOW_FILE_SIGNATURE)
			d->files.items[i].is_gone = true;
}

/* The officer can correct names until the chain exists.  A public-key file ("card") with an old
 * name is discarded, and its owner makes a new one.  Other laptops may still have copies of the old
 * file, so every laptop applies this rule. */
static void drop_renamed_cards(struct workspace *d)
{
	struct card card;

	for (size_t i = 0; i < d->files.count; i++) {
		const struct workflow_file *is = &d->files.items[i].is;

		if (is->kind == WORKFLOW_FILE_CARD && card_read(&card, NULL, is->bytes, is->len) == ST_OK &&
		    is_renamed(d, is->role, is->number, &card))
			d->files.items[i].is_gone = true;
	}
}

enum status workspace_refuse_later_vote(struct fault *fault)
{
	(void)fault_set(fault, ST_ELECTION,
	                "the organiser's ballot claims to follow a vote that this computer has "
	                "not seen");
	fault_next(fault, "Call the trustees now, and tell them not to sign.");
	return ST_ELECTION;
}

static enum status read_election(struct workspace *d, struct fault *fault)
{
	const struct workflow_file *manifest = file_set_find(&d->files, WORKFLOW_FILE_MANIFEST,
	                                                     PERSON_OFFICER, 1);
	struct refusal why = { "", "", 0 };
	enum status st;

	if (manifest == NULL)
		return ST_OK;
	if ((st = manifest_load(&d->manifest, &why, manifest->bytes, manifest->len)) != ST_OK)
		return fault_set(fault, st,
		                 d->transport.is_network ?
		                     FAULT_TEXT("the ballot that the organiser sent is invalid: %s %s") :
		                     FAULT_TEXT("the ballot on this USB drive is invalid: %s %s"),
		                 why.path, why.reason);
	/* No vote follows another on a drive.  With that claim, any ballot would have the words on the
	 * poster (hall.md 5.5). */
	if (!d->transport.is_network && d->manifest->previous.number != 0)
		return workspace_refuse_later_vote(fault);
	if ((st = choose_chain(d, fault)) != ST_OK)
		return st;
	if (is_outdated(d)) {
		drop_manifest(d);
		return ST_OK;
	}
	memo_apply(d);
	drop_obsolete(d);
	return !d->has_chain || (st = d->transport.keep(d)) == ST_OK ?
	           ST_OK :
	           fault_set(fault, st, "%s cannot be written: %s", d->home, fault_reason(st));
}

static enum status set_home(struct workspace *d, const char *home, const uint8_t *workspace,
                            struct fault *fault)
{
	char hex[2 * WORKFLOW_ID_BYTES + 1];
	enum status st = file_make_folder(home, FILE_PRIVATE);

	hex_encode(hex, workspace, WORKFLOW_ID_BYTES);
	if ((st == ST_OK || st == ST_EXISTS) &&
	    (st = file_join(d->home, sizeof(d->home), home, hex)) == ST_OK)
		st = file_make_folder(d->home, FILE_PRIVATE);
	return st == ST_OK || st == ST_EXISTS ? ST_OK :
	       fault_set(fault, st, "the folder %s cannot be made", home);
}

static enum status read_files(struct workspace *d, struct transport transport, const char *home,
                              const uint8_t *workspace, struct fault *fault)
{
	enum status st;

	*d = (struct workspace){ .transport = transport };
	st = set_home(d, home, workspace, fault);
	return st == ST_OK ? transport.read(d, workspace, fault) : st;
}

/* Lists the elections of which this laptop has a copy. */
static size_t list_home(uint8_t workflows[static WORKFLOWS_MAX][WORKFLOW_ID_BYTES],
                        const char *home)
{
	uint8_t inside[WORKFLOWS_MAX][WORKFLOW_ID_BYTES];
	char folder[LIMIT_PATH_BYTES], store[LIMIT_PATH_BYTES];
	struct file_names names;
	size_t count = 0;

	if (file_list(&names, home, FILE_SET_MAX) != ST_OK)
		return 0;
	for (size_t i = 0; i < names.count && count < WORKFLOWS_MAX; i++)
		if (strlen(names.name[i]) == (size_t)2 * WORKFLOW_ID_BYTES &&
		    hex_decode(workflows[count], WORKFLOW_ID_BYTES, names.name[i],
		               (size_t)2 * WORKFLOW_ID_BYTES) == ST_OK &&
		    file_join(folder, sizeof(folder), home, names.name[i]) == ST_OK &&
		    file_join(store, sizeof(store), folder, USB_STORE) == ST_OK &&
		    usb_workflows(inside, store) > 0)
			count++;
	file_names_free(&names);
	return count;
}

size_t workspace_list(uint8_t workflows[static WORKFLOWS_MAX][WORKFLOW_ID_BYTES],
                      const char *root, const char *home)
{
	char folder[LIMIT_PATH_BYTES];

	if (root[0] == '\0')
		return list_home(workflows, home);
	return file_join(folder, sizeof(folder), root, USB_FOLDER) == ST_OK ?
	           usb_workflows(workflows, folder) :
	           0;
}

enum status workspace_peek(struct workspace *d, const char *root, const char *home,
                           const uint8_t which[static WORKFLOW_ID_BYTES], struct fault *fault)
{
	const enum status st = read_files(d, transport_usb(root), home, which, fault);

	return st == ST_OK ? read_people(d, fault) : st;
}

enum status workspace_open_on(struct workspace *d, struct transport transport, const char *home,
                              const uint8_t which[static WORKFLOW_ID_BYTES], struct fault *fault)
{
	enum status st;

	if ((st = read_files(d, transport, home, which, fault)) == ST_OK &&
	    (st = read_people(d, fault)) == ST_OK && (st = read_election(d, fault)) == ST_OK &&
	    !d->has_chain)
		drop_renamed_cards(d);
	return st;
}

enum status workspace_open(struct workspace *d, const char *root, const char *home,
                           const uint8_t which[static WORKFLOW_ID_BYTES], struct fault *fault)
{
	return workspace_open_on(d, transport_usb(root), home, which, fault);
}

enum status workspace_move(struct workspace *d, const char *root, struct fault *fault)
{
	char folder[LIMIT_PATH_BYTES] = "";
	enum status st;

	if (root[0] != '\0' && file_join(folder, sizeof(folder), root, USB_FOLDER) != ST_OK)
		return fault_set(fault, ST_LIMIT, "the folder name is too long");
	if ((st = usb_move(&d->files, folder)) != ST_OK)
		return fault_set(fault, st, "the USB drive cannot be read");
	return ST_OK;
}

enum status workspace_begin(struct workspace *d, struct transport transport, const char *home,
                            const char *people, size_t len, struct fault *fault)
{
	uint8_t workflow_id[WORKFLOW_ID_BYTES];
	enum status st;

	rng_bytes(workflow_id, sizeof(workflow_id));
	if ((st = read_files(d, transport, home, workflow_id, fault)) != ST_OK)
		return st;
	if ((st = file_set_add(&d->files, WORKFLOW_FILE_PEOPLE, PERSON_OFFICER, 1, people, len)) !=
	    ST_OK)
		return fault_set(fault, st, "the list of people cannot be made: %s", fault_reason(st));
	return read_people(d, fault);
}

enum status workspace_change(struct workspace *d, const char *people, size_t len,
                             struct fault *fault)
{
	struct people before = d->people;
	enum status st = file_set_add(&d->files, WORKFLOW_FILE_PEOPLE, PERSON_OFFICER, 1, people, len);

	d->people = (struct people){ .text = NULL };
	st = st == ST_OK ? read_people(d, fault) :
	     fault_set(fault, st, "the ballot cannot be changed: %s", fault_reason(st));
	d->me = st == ST_OK ? *people_find(&d->people, PERSON_OFFICER, 1) :
	                      (struct person){ .role = 0 };
	drop_renamed_cards(d);
	drop_manifest(d);
	people_free(&before);
	return st;
}

enum status workspace_add(struct workspace *d, enum workflow_file_kind kind, const void *bytes,
                          size_t len, struct fault *fault)
{
	enum status st = file_set_add(&d->files, kind, d->me.role, d->me.number, bytes, len);

	return st == ST_OK ? ST_OK : fault_set(fault, st, "the file cannot be created: %s",
	                                       fault_reason(st));
}

enum status workspace_save(struct workspace *d, struct fault *fault)
{
	return d->transport.write(d, fault);
}

void workspace_close(struct workspace *d)
{
	forget_chain(d);
	manifest_free(d->manifest);
	file_set_free(&d->files);
	people_free(&d->people);
	*d = (struct workspace){ .has_chain = false };
}

enum status workspace_key_path(const struct workspace *d, enum person_role role,
                               unsigned int number, char out[static LIMIT_PATH_BYTES])
{
	int len = snprintf(out, LIMIT_PATH_BYTES, "%s/%s-%u.key", d->home, people_role_name(role),
	                   number);

	return len < 0 || len >= LIMIT_PATH_BYTES ? ST_LIMIT : ST_OK;
}
