/*
 * audit.c: reads an archive once, from its beginning, and gives each thing in it to its check.
 *
 * Invariant: the first failure stops the reading; what was not reached stays AUDIT_NOT_RUN.
 */
#include "common/audit/audit.h"

#include "common/audit/audit_impl.h"
#include "common/audit/audit_report.h"
#include "common/audit/figures.h"
#include "common/base/alloc.h"
#include "common/belenios/crew.h"
#include "common/rules/genesis.h"
#include "crypto/hash.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct {
	const char *name;
	const char *text;
} CHECKS[AUDIT_CHECKS] = {
	[AUDIT_MANIFEST] = { "manifest",
		WORDS("the election's setup is valid and its keys are signed") },
	[AUDIT_FINGERPRINT] = { "fingerprint",
		WORDS("this is the election whose fingerprint you gave") },
	[AUDIT_CONSTITUTION] = { "constitution",
		WORDS("every trustee signed the setup") },
	[AUDIT_BLOCKS] = { "blocks",
		WORDS("each block follows the one before it") },
	[AUDIT_CEREMONY] = { "ceremony",
		WORDS("the trustees generated the election key together") },
	[AUDIT_ROLL] = { "roll",
		WORDS("the officials signed the voter list and the devices") },
	[AUDIT_PHASES] = { "phases",
		WORDS("every step of the election was properly authorised") },
	[AUDIT_BALLOTS] = { "ballots",
		WORDS("every ballot is valid and comes from a listed voter") },
	[AUDIT_TESTS] = { "tests",
		WORDS("every audited ballot matches its published opening") },
	[AUDIT_CLOSINGS] = { "closings",
		WORDS("the devices' closing reports are signed") },
	[AUDIT_REPORTS] = { "reports",
		WORDS("all reports are signed, and any evidence is valid") },
	[AUDIT_SHARES] = { "shares",
		WORDS("each trustee's part of the decryption is proved") },
	[AUDIT_RESULT] = { "result",
		WORDS("the published counts match the encrypted ballots") },
	[AUDIT_LOG] = { "log",
		WORDS("every block summarises the record correctly") },
	[AUDIT_CERTIFICATES] = { "certificates",
		WORDS("enough servers signed the record as final") },
	[AUDIT_COSIGNATURES] = { "cosignatures",
		WORDS("any optional cosignatures by servers are valid") },
	[AUDIT_COMPLETE] = { "complete",
		WORDS("the election is over and the file is complete") },
};

const char *audit_check_name(enum audit_check check)
{
	return (unsigned int)check < AUDIT_CHECKS ? CHECKS[check].name : "unknown";
}

const char *audit_check_text(enum audit_check check)
{
	return (unsigned int)check < AUDIT_CHECKS ? CHECKS[check].text : "";
}

static void held(struct audit *a, enum audit_check check, uint64_t count)
{
	a->lines[check].count += count;
	if (a->lines[check].outcome == AUDIT_NOT_RUN)
		a->lines[check].outcome = AUDIT_HELD;
}

/* The cause as far as it is known at once.  `judge` may find that CAUSE_CHANGED was signed. */
static enum audit_cause cause_of(const struct reading *r, enum audit_check check, enum status st)
{
	if (check == AUDIT_FINGERPRINT)
		return CAUSE_STRANGER;
	if (st == ST_FORK || (check != AUDIT_CERTIFICATES && readahead_kind(r->in) == ARCHIVE_BLOCK))
		return CAUSE_CHANGED;
	if (st == ST_CONFLICT)
		return CAUSE_CONTRADICTION;
	return st == ST_PARENT ? CAUSE_OLD : CAUSE_FOREIGN;
}

static enum status refuse(struct reading *r, enum audit_check check, enum status st,
                          uint64_t height, uint32_t item)
{
	struct audit *a = r->a;

	a->lines[check].outcome = AUDIT_FAILED;
	a->cause = cause_of(r, check, st);
	a->failed = check;
	a->failed_st = st;
	a->failed_height = height;
	a->failed_item = item;
	a->failed_offset = readahead_offset(r->in);
	return st;
}

static enum audit_check check_of(enum tx_type type)
{
	switch (type) {
	case TX_DKG_COMMIT:
	case TX_DKG_DEAL:
	case TX_DKG_COMPLAIN:
	case TX_DKG_CONFIRM:
		return AUDIT_CEREMONY;
	case TX_ROLL:
	case TX_DEVICE:
	case TX_ROLL_CHANGE:
	case TX_CARD_CHANGE:
		return AUDIT_ROLL;
	case TX_ADVANCE:
	case TX_OPEN:
	case TX_CLOSE:
	case TX_END:
	case TX_EXTEND:
	case TX_NOTICE:
	case TX_CANCEL:
	case TX_DECISION:
	case TX_NEXT_VOTE:
		return AUDIT_PHASES;
	case TX_BALLOT:
		return AUDIT_BALLOTS;
	case TX_TEST:
		return AUDIT_TESTS;
	case TX_KIOSK_CLOSING:
		return AUDIT_CLOSINGS;
	case TX_EVIDENCE:
	case TX_COMPLAINT:
	case TX_INCIDENT:
	case TX_REPORT:
	case TX_STATEMENT:
		return AUDIT_REPORTS;
	case TX_SHARE:
	case TX_MIXERS:
	case TX_MIX:
		return AUDIT_SHARES;
	case TX_RESULT:
		return AUDIT_RESULT;
	case TX_GENESIS:
		break;
	}
	return AUDIT_MANIFEST;
}

/* --- block 0 --------------------------------------------------------------------------------- */

/* Nobody can change what a fingerprint stands for: then it is the election's own fault. */
static enum status refuse_manifest(struct reading *r, const struct tx *tx, enum status st)
{
	uint8_t id[32];

	hash256(id, tx->payload, tx->payload_len);
	(void)refuse(r, AUDIT_MANIFEST, st, 0, 0);
	if (r->o->fingerprint != NULL && mem_is_equal(r->o->fingerprint, id, sizeof(id)))
		r->a->cause = CAUSE_DEFINITION;
	return st;
}

static enum status read_manifest(struct reading *r, const struct archive_record *rec)
{
	struct audit *a = r->a;
	struct tx tx;
	enum status st;

	if ((st = block_body_check(&rec->header, rec->body, rec->body_len)) != ST_OK)
		return refuse(r, AUDIT_BLOCKS, st, 0, CHAIN_NO_ITEM);
	if ((st = archive_genesis(&tx, rec)) != ST_OK)
		return refuse(r, AUDIT_MANIFEST, st, 0, 0);
	if ((st = manifest_load(&a->manifest, NULL, tx.payload, tx.payload_len)) != ST_OK)
		return st == ST_NO_MEMORY || st == ST_VERSION ? st : refuse_manifest(r, &tx, st);
	held(a, AUDIT_MANIFEST, 1);
	return ST_OK;
}

static enum status read_genesis(struct reading *r, const struct archive_record *rec)
{
	struct audit *a = r->a;
	uint8_t mine[BLOCK_HEADER_BYTES];
	enum status st;

	if ((st = read_manifest(r, rec)) != ST_OK)
		return st;
	if (r->o->fingerprint == NULL)
		a->lines[AUDIT_FINGERPRINT].outcome = AUDIT_MISSING;
	else if (!mem_is_equal(r->o->fingerprint, a->manifest->election_id, 32))
		return refuse(r, AUDIT_FINGERPRINT, ST_ELECTION, 0, CHAIN_NO_ITEM);
	else
		held(a, AUDIT_FINGERPRINT, 1);
	if ((st = manifest_committee(&r->committee, a->manifest)) != ST_OK ||
	    (st = election_new(&a->election, a->manifest)) != ST_OK ||
	    (st = chain_genesis(&a->head, a->election)) != ST_OK)
		return st == ST_NO_MEMORY ? st : refuse(r, AUDIT_MANIFEST, st, 0, CHAIN_NO_ITEM);
	/* Every byte of block 0 follows from the manifest. */
	block_header_encode(mine, &a->head);
	if (memcmp(mine, rec->bytes, sizeof(mine)) != 0)
		return refuse(r, AUDIT_BLOCKS, ST_HASH, 0, CHAIN_NO_ITEM);
	return ST_OK;
}

/* --- later blocks ---------------------------------------------------------------------------- */

static enum status remember_block(struct reading *r, const uint8_t *id, uint64_t view)
{
	struct audit *a = r->a;

	if (a->blocks == r->ids_cap) {
		size_t cap = r->ids_cap == 0 ? 256 : 2 * r->ids_cap;
		void *ids = realloc(r->ids, cap * sizeof(*r->ids));
		void *views;

		if (ids == NULL)
			return ST_NO_MEMORY;
		r->ids = ids;
		views = realloc(r->views, cap * sizeof(*r->views));
		if (views == NULL)
			return ST_NO_MEMORY;
		r->views = views;
		r->ids_cap = cap;
	}
	memcpy(r->ids[a->blocks], id, BLOCK_ID_BYTES);
	r->views[a->blocks] = view;
	a->blocks++;
	return ST_OK;
}

static enum status count_items(struct reading *r, const struct archive_record *rec)
{
	struct reader in;
	const uint8_t *item;
	size_t len;
	struct tx tx;
	enum status st;

	reader_init(&in, rec->body, rec->body_len);
	while (block_item_next(&in, &item, &len) == ST_OK && tx_decode(&tx, item, len) == ST_OK) {
		held(r->a, check_of(tx.type), 1);
		figures_add(r, &tx);
		if (tx_is_report(tx.type) &&
		    (st = audit_keep_report(r->a, &tx, rec->header.height)) != ST_OK)
			return st;
		if (r->o->each != NULL)
			r->o->each(r->o->ctx, r->a, &tx, rec->header.height);
	}
	return ST_OK;
}

static enum audit_check blame(const struct chain_fault *fault, const struct archive_record *rec)
{
	if (fault->item != CHAIN_NO_ITEM)
		return check_of(fault->type) == AUDIT_MANIFEST ? AUDIT_BLOCKS : check_of(fault->type);
	/* Which hash was wrong: that of the body, or those of log and state? */
	return fault->st == ST_HASH &&
	       block_body_check(&rec->header, rec->body, rec->body_len) == ST_OK ? AUDIT_LOG :
	                                                                            AUDIT_BLOCKS;
}

/* The first block after which the election is ended, or final.  Other phases are no later ones: an
 * election that failed or was cancelled has not come so far. */
static void note_head(struct reading *r, enum cosigned_head head)
{
	enum election_phase phase = election_phase(r->a->election);
	struct checkpoint *c = &r->head[head - 1];

	if (c->size != 0 ||
	    (phase != PHASE_FINAL && (phase != PHASE_ENDED || head != COSIGNED_END)))
		return;
	memcpy(c->election_id, r->a->manifest->election_id, sizeof(c->election_id));
	c->size = r->a->head.log_size;
	memcpy(c->root, r->a->head.log_root, sizeof(c->root));
}

/* Is it a block that nodes may have signed as it stands here? */
static bool is_whole(const struct audit *a, const struct archive_record *rec)
{
	return memcmp(rec->header.parent, a->head_id, sizeof(a->head_id)) == 0 &&
	       block_body_check(&rec->header, rec->body, rec->body_len) == ST_OK;
}

static enum status refuse_block(struct reading *r, const struct archive_record *rec,
                                const struct chain_fault *fault, enum status st)
{
	r->is_whole = !status_is_trouble(st) && is_whole(r->a, rec);
	r->refused = rec->header;
	return refuse(r, blame(fault, rec), st, rec->header.height, fault->item);
}

static enum status read_block(struct reading *r, const struct archive_record *rec)
{
	struct audit *a = r->a;
	struct chain_fault fault = { .item = CHAIN_NO_ITEM, .st = ST_ROLE };
	struct chain_checked checked;
	enum status st;

	if (a->manifest == NULL) {
		if ((st = read_genesis(r, rec)) != ST_OK)
			return st;
	} else {
		/* View 0 is block 0's: nobody leads it, and no other block follows in it. */
		if (rec->header.view > 0 &&
		    rec->header.proposer != committee_leader(&r->committee, rec->header.view))
			return refuse_block(r, rec, &fault, ST_ROLE);
		checked = readahead_checked(r->in);
		if (r->verdicts != NULL && election_phase(a->election) == PHASE_ENDED)
			st = chain_accept(a->election, r->checker, r->verdicts, &a->head, &rec->header,
			                  rec->body, rec->body_len, &fault);
		else
			st = chain_accept_checked(a->election, r->checker, &checked, &a->head, &rec->header,
			                          rec->body, rec->body_len, &fault);
		if (st == ST_NO_MEMORY)
			return st;
		if (st != ST_OK)
			return refuse_block(r, rec, &fault, st);
		election_seal(a->election, rec->header.height);
		a->head = rec->header;
		if ((st = count_items(r, rec)) != ST_OK)
			return st;
		note_head(r, COSIGNED_END);
		note_head(r, COSIGNED_RESULT);
	}
	memcpy(a->head_id, election_tip(a->election), sizeof(a->head_id));
	held(a, AUDIT_BLOCKS, 1);
	held(a, AUDIT_LOG, 1);
	if ((st = remember_block(r, a->head_id, rec->header.view)) != ST_OK)
		return st;
	return a->blocks == 1 ? audit_cache_load(r) : ST_OK;
}

/* Records behind the blocks do not change what these came to. */
static void end_blocks(struct reading *r)
{
	if (r->is_past_blocks || r->a->manifest == NULL)
		return;
	r->is_past_blocks = true;
	r->place = readahead_place(r->in);
	memcpy(r->block_lines, r->a->lines, sizeof(r->block_lines));
	audit_cache_save(r);
}

/* --- proofs ---------------------------------------------------------------------------------- */

static enum status read_genesis_sigs(struct reading *r, const struct archive_record *rec)
{
	unsigned int trustee;
	enum status st = ST_FORMAT;

	if (r->a->manifest == NULL || r->constituted || rec->len % TX_SIG_BYTES != 0 ||
	    (st = genesis_check(r->a->manifest, (const uint8_t (*)[TX_SIG_BYTES])rec->bytes,
	                        rec->len / TX_SIG_BYTES, &trustee)) != ST_OK)
		return refuse(r, AUDIT_CONSTITUTION, st, 0, CHAIN_NO_ITEM);
	r->constituted = true;
	held(r->a, AUDIT_CONSTITUTION, r->a->manifest->trustees_len);
	return ST_OK;
}

/* The block of a view; views ascend with height. */
static bool find_view(const struct reading *r, uint64_t view, size_t *at)
{
	size_t low = 0, high = (size_t)r->a->blocks;

	while (low < high) {
		size_t mid = low + (high - low) / 2;

		if (r->views[mid] < view)
			low = mid + 1;
		else
			high = mid;
	}
	*at = low;
	return low < r->a->blocks && r->views[low] == view;
}

/*
 * A certificate against the chain, at height *at, and the certificate before it.  ST_PARENT: its
 * block comes after the last one here, a tail was cut off.  ST_FORK: the chain lacks its block.
 * ST_CONFLICT: a view that q nodes gave up and q nodes made final.
 */
static enum status place_certificate(struct reading *r, const struct certificate *c, size_t *at)
{
	bool is_here = find_view(r, c->view, at);

	if (c->type == VOTE_NULLIFY)
		return ST_OK;   /* a block notarized in a view given up may still have descendants */
	if (r->certificates > 0 && r->last_cert_view == c->view && r->last_cert_type == VOTE_NULLIFY)
		return ST_CONFLICT;
	if (is_here && memcmp(r->ids[*at], c->block, sizeof(c->block)) != 0)
		return ST_FORK;
	if (c->type == VOTE_NOTARIZE)
		return ST_OK;   /* of a block that led nowhere, perhaps */
	if (!is_here)
		return c->view > r->a->head.view ? ST_PARENT : ST_FORK;
	r->a->certified_height = *at;
	r->a->certificate = *c;
	return ST_OK;
}

/* protocol.md 9.5 */
static enum status judge_certificate(struct reading *r, const struct quorum *q)
{
	const struct certificate *c = &q->certificate;
	size_t at = 0;
	enum status st;

	if (r->certificates > 0 && (c->view < r->last_cert_view ||
	    (c->view == r->last_cert_view && c->type <= r->last_cert_type)))
		return refuse(r, AUDIT_CERTIFICATES, ST_ORDER, 0, CHAIN_NO_ITEM);
	if (q->st != ST_OK)
		return refuse(r, AUDIT_CERTIFICATES, q->st, 0, CHAIN_NO_ITEM);
	if ((st = place_certificate(r, c, &at)) != ST_OK)
		return refuse(r, AUDIT_CERTIFICATES, st, at, CHAIN_NO_ITEM);
	r->last_cert_view = c->view;
	r->last_cert_type = c->type;
	r->certificates++;
	held(r->a, AUDIT_CERTIFICATES, certificate_count(c));
	return ST_OK;
}

/* Those that wait are judged in their order. */
static enum status judge_certificates(struct reading *r)
{
	struct quorums *q = r->quorums;
	enum status st;

	if (q->len == 0)
		return ST_OK;
	quorums_check(q, &r->committee, crew_threads(r->o->jobs));
	for (size_t i = 0; i < q->len; i++) {
		if ((st = judge_certificate(r, &q->batch[i])) != ST_OK) {
			r->a->failed_offset = q->batch[i].offset;
			return st;
		}
	}
	return quorums_next(q);
}

static enum status read_certificate(struct reading *r, const struct archive_record *rec)
{
	enum status st, before;

	if (r->a->manifest == NULL)
		return refuse(r, AUDIT_CERTIFICATES, ST_ORDER, 0, CHAIN_NO_ITEM);
	st = quorums_add(r->quorums, rec, readahead_offset(r->in));
	if (st == ST_OK && r->quorums->len < QUORUMS_AT_ONCE)
		return ST_OK;
	before = judge_certificates(r);
	return before != ST_OK || st == ST_OK ? before :
	                                        refuse(r, AUDIT_CERTIFICATES, st, 0, CHAIN_NO_ITEM);
}

/*
 * A node's word against the chain.  ST_PARENT: of a head that is not reached here, a tail was cut
 * off.  ST_FORK: it vouched for another log than this one.
 */
static enum status place_cosignature(const struct reading *r, const struct cosignature *c)
{
	const struct checkpoint *head = &r->head[c->head - 1];

	if (head->size == 0)
		return ST_PARENT;
	if (head->size != c->size || memcmp(head->root, c->root, sizeof(c->root)) != 0)
		return ST_FORK;
	return ST_OK;
}

static enum status read_cosignature(struct reading *r, const struct archive_record *rec)
{
	const struct manifest *m = r->a->manifest;
	struct cosignature c;
	struct reader in;
	uint32_t place;
	enum status st;

	reader_init(&in, rec->bytes, rec->len);
	if (m == NULL)
		return refuse(r, AUDIT_COSIGNATURES, ST_ORDER, 0, CHAIN_NO_ITEM);
	if ((st = cosignature_read(&in, &c)) != ST_OK || (st = reader_end(&in)) != ST_OK)
		return refuse(r, AUDIT_COSIGNATURES, st, 0, CHAIN_NO_ITEM);
	place = (uint32_t)c.head << 8 | c.node;
	if (c.node >= m->trustees_len || place <= r->last_cosigned)
		return refuse(r, AUDIT_COSIGNATURES, ST_ORDER, 0, CHAIN_NO_ITEM);
	r->last_cosigned = place;
	if ((st = cosignature_check(&c, m->election_id,
	                            m->trustees[c.node].checkpoint_key)) != ST_OK ||
	    (st = place_cosignature(r, &c)) != ST_OK)
		return refuse(r, AUDIT_COSIGNATURES, st, r->a->head.height, CHAIN_NO_ITEM);
	r->a->cosigned[c.head - 1] |= (trustee_set)(1u << c.node);
	held(r->a, AUDIT_COSIGNATURES, 1);
	return ST_OK;
}

/* Which line the time of a record is booked on: that of its first item. */
static enum audit_check line_of(const struct archive_record *rec)
{
	if (rec->kind == ARCHIVE_CERTIFICATE)
		return AUDIT_CERTIFICATES;
	if (rec->kind == ARCHIVE_COSIGNATURE)
		return AUDIT_COSIGNATURES;
	if (rec->kind == ARCHIVE_GENESIS_SIGS)
		return AUDIT_CONSTITUTION;
	if (rec->kind != ARCHIVE_BLOCK)
		return AUDIT_COMPLETE;
	return rec->body_len > 4 && tx_is_known(rec->body[4]) ?
	       check_of((enum tx_type)rec->body[4]) : AUDIT_BLOCKS;
}

/* It does not begin as an archive does.  An empty file is one that broke off at once. */
static enum status refuse_file(struct reading *r, enum status st)
{
	size_t len;
	const uint8_t *bytes = readahead_beginning(r->in, &len);

	if (st == ST_FORMAT || (st == ST_INCOMPLETE && len == 0)) {
		r->a->cause = CAUSE_NO_ARCHIVE;
		r->a->guise = filetype_of(bytes, len);
	}
	return st;
}

/* Time since *start, which is then now. */
static uint64_t since(const struct reading *r, uint64_t *start)
{
	uint64_t before = *start;

	*start = r->o->clock_ns();
	return *start - before;
}

/* protocol.md 10.1 */
static enum status read_all(struct reading *r)
{
	uint64_t start = r->o->clock_ns == NULL ? 0 : r->o->clock_ns();
	struct archive_record rec;
	size_t checked = 0;
	enum status st, before;

	st = r->a->blocks == 0 ? readahead_begin(r->in) : readahead_resume(r->in, &r->place);
	if (st != ST_OK)
		return refuse_file(r, st);
	while ((st = readahead_next(r->in, r->a->election, &rec)) == ST_OK) {
		enum audit_check line = line_of(&rec);

		if (rec.kind != ARCHIVE_BLOCK)
			end_blocks(r);
		if (rec.kind != ARCHIVE_CERTIFICATE && (before = judge_certificates(r)) != ST_OK)
			return before;
		switch (rec.kind) {
		case ARCHIVE_BLOCK:
			st = read_block(r, &rec);
			break;
		case ARCHIVE_GENESIS_SIGS:
			st = read_genesis_sigs(r, &rec);
			break;
		case ARCHIVE_CERTIFICATE:
			st = read_certificate(r, &rec);
			break;
		case ARCHIVE_COSIGNATURE:
			st = read_cosignature(r, &rec);
			break;
		case ARCHIVE_REPORT_TEXT:
		case ARCHIVE_ATTACHMENT:
			if ((st = attachments_take(&r->behind, r->a, &rec)) != ST_OK)
				st = refuse(r, AUDIT_COMPLETE, st, r->a->head.height, CHAIN_NO_ITEM);
			break;
		case ARCHIVE_END:
			st = ST_INTERNAL;
			break;
		}
		if (r->o->clock_ns != NULL)
			r->a->lines[line].ns += since(r, &start);
		checked += rec.len;
		if (r->o->progress != NULL)
			r->o->progress(r->o->progress_ctx, checked);
		if (st != ST_OK)
			return st;
	}
	if (st == ST_INCOMPLETE || st == ST_NOT_FOUND)
		end_blocks(r);
	before = judge_certificates(r);
	return before != ST_OK ? before : st;
}

/* --- what the whole says --------------------------------------------------------------------- */

/* Checks that found nothing to check held if the phase says that nothing was owed. */
static void settle_empty(struct audit *a)
{
	enum election_phase phase = election_phase(a->election);
	struct state_summary s;

	election_summary(a->election, &s);
	if (phase == PHASE_CANCELLED)   /* nothing is owed any more */
		for (int i = AUDIT_CEREMONY; i <= AUDIT_RESULT; i++)
			held(a, (enum audit_check)i, 0);
	if (phase == PHASE_ENDED || phase == PHASE_FINAL) {
		held(a, AUDIT_BALLOTS, 0);
		held(a, AUDIT_TESTS, 0);
		held(a, AUDIT_CLOSINGS, 0);
		held(a, AUDIT_REPORTS, 0);
	}
	if (phase == PHASE_FINAL)
		held(a, AUDIT_SHARES, 0);
}

unsigned int audit_cosigners(const struct audit *a, enum cosigned_head head)
{
	return (unsigned int)__builtin_popcount(a->cosigned[head - 1]);
}

/* As many as the reader asked for, of every head that is here. */
static void judge_cosigners(const struct reading *r)
{
	struct audit *a = r->a;

	held(a, AUDIT_COSIGNATURES, 0);
	for (int h = COSIGNED_END; h <= COSIGNED_RESULT; h++)
		if (audit_cosigners(a, (enum cosigned_head)h) < r->o->gamma)
			a->lines[AUDIT_COSIGNATURES].outcome = AUDIT_MISSING;
}

static void conclude(struct reading *r)
{
	struct audit *a = r->a;
	bool all = true;

	if (a->election != NULL) {
		figures_compare(r);
		settle_empty(a);
		if (election_phase(a->election) == PHASE_FINAL ||
		    election_phase(a->election) == PHASE_CANCELLED)
			held(a, AUDIT_COMPLETE, 1);
		else
			a->lines[AUDIT_COMPLETE].outcome = AUDIT_MISSING;
	}
	judge_cosigners(r);
	if (a->blocks == 0)
		a->lines[AUDIT_MANIFEST].outcome = AUDIT_MISSING;
	if (!r->constituted)
		a->lines[AUDIT_CONSTITUTION].outcome = AUDIT_MISSING;
	if (a->blocks == 0 || r->certificates == 0 || a->certified_height + 1 < a->blocks)
		a->lines[AUDIT_CERTIFICATES].outcome = AUDIT_MISSING;
	for (int i = 0; i < AUDIT_CHECKS; i++)
		all = all && a->lines[i].outcome == AUDIT_HELD;
	a->verdict = all ? AUDIT_GOOD : AUDIT_UNDECIDED;
}

/* What kept this program from looking says nothing of the file, which may stop early. */
static bool is_own_trouble(enum status st)
{
	return status_is_trouble(st) && st != ST_INCOMPLETE && st != ST_VERSION;
}

/* hall.md 5.5: does a vote with another fingerprint claim to follow the given one? */
static bool is_later_vote(const struct reading *r)
{
	const struct manifest *m = r->a->manifest;

	return r->o->may_be_first && r->a->failed == AUDIT_FINGERPRINT && m->previous.number != 0 &&
	       mem_is_equal(r->o->fingerprint, m->previous.first, sizeof(m->previous.first));
}

/* The reading ended with st, at a sound end or not: the verdict. protocol.md 10.2. */
static enum status judge(struct reading *r, enum status st)
{
	struct audit *a = r->a;
	bool has_failed = a->lines[a->failed].outcome == AUDIT_FAILED, is_signed = false;

	if (is_own_trouble(st))
		return st;
	if (a->cause == CAUSE_NO_ARCHIVE) {   /* gets no verdict */
		a->lines[AUDIT_MANIFEST].outcome = AUDIT_MISSING;
		return ST_OK;
	}
	if (!has_failed && (st == ST_NOT_FOUND || st == ST_INCOMPLETE)) {
		a->is_cut = st == ST_INCOMPLETE;
		conclude(r);
		if (a->is_cut) {
			a->lines[AUDIT_COMPLETE].outcome = AUDIT_MISSING;
			a->verdict = AUDIT_UNDECIDED;
		}
		return ST_OK;
	}
	if (!has_failed && st == ST_VERSION) {
		a->cause = CAUSE_UNKNOWN;
		a->lines[AUDIT_MANIFEST].outcome = AUDIT_MISSING;
		return ST_OK;
	}
	if (has_failed && is_later_vote(r)) {
		a->cause = CAUSE_LATER_VOTE;
		a->lines[AUDIT_FINGERPRINT].outcome = AUDIT_MISSING;
		return ST_OK;
	}
	if (!has_failed)
		(void)refuse(r, AUDIT_COMPLETE, st, a->head.height, CHAIN_NO_ITEM);
	a->verdict = AUDIT_PROBLEM;
	if ((r->is_whole || a->failed_st == ST_FORK) && certified_read(&is_signed, r) != ST_OK)
		return ST_NO_MEMORY;
	if (is_signed)
		a->cause = CAUSE_CONTRADICTION;
	else if (a->failed_st == ST_FORK)   /* the nodes signed only one of the two blocks */
		a->failed_st = ST_CERTIFICATE;
	return ST_OK;
}

enum status reading_run(struct reading *r, FILE *file)
{
	enum status st;

	if (r->a->blocks == 0) {
		r->closings = alloc_zero(LIMIT_KIOSKS, sizeof(*r->closings));
		r->quorums = alloc_sparse(1, sizeof(*r->quorums));
		if (r->closings == NULL || r->quorums == NULL || checker_new(&r->checker) != ST_OK)
			return ST_NO_MEMORY;
	}
	if (readahead_new(&r->in, file, r->o->jobs) != ST_OK)
		return ST_NO_MEMORY;
	st = read_all(r);
	audit_cache_end(r);
	st = judge(r, st);
	readahead_free(r->in);
	r->in = NULL;
	return st == ST_OK && r->a->election != NULL ? election_give_names(r->a->election) : st;
}

void reading_free(struct reading *r)
{
	if (r->quorums != NULL)
		quorums_free(r->quorums);
	free(r->quorums);
	checker_free(r->checker);
	free(r->ids);
	free(r->views);
	free(r->closings);
}

enum status audit_run(struct audit *out, FILE *file, const struct audit_options *options)
{
	struct reading r = { .a = out, .o = options };
	enum status st;

	*out = (struct audit){ .verdict = AUDIT_UNDECIDED };
	st = reading_run(&r, file);
	reading_free(&r);
	return st;
}

void audit_free(struct audit *a)
{
	election_free(a->election);
	manifest_free(a->manifest);
	free(a->reports);
	a->reports = NULL;
	a->election = NULL;
	a->manifest = NULL;
}
