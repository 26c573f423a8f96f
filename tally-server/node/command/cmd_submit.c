/*
 * cmd_submit.c: tally-server submit: transactions from files to the running node.
 *
 * Invariant: "final" is said of a transaction only when it stood in a block at or below a head
 * that q nodes certified.
 */
#include "tally-server/node/command/commands.h"

#include "common/ballot/facts.h"
#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/ledger/receipt.h"
#include "common/ledger/stretch.h"
#include "common/office/office.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "tally-server/node/command/own.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum {
	SUBMIT_TIMEOUT_MS = 30000,
	ASK_TIMEOUT_MS = 5000,
	FILE_MS = 250, /* more for each file: a node is silent while it checks a roll */
	LOOK_EVERY_MS = 20,
	LOOK_FIRST_MS = 3, /* at first: on one machine, a block takes a few milliseconds */
	FIRST_LOOKS_MS = 100,
	STALL_EVERY_MS = 250,
	RECENT_BLOCKS = 32, /* are searched after FIRST_LOOKS_MS */
	LOOK_BACK_MS = 3000 /* not found by then: it may have been there before */
};

struct item {
	const char *file;
	uint8_t id[TX_ID_BYTES];
	bool promised;
	uint64_t height;              /* where it is final; 0: not yet */
};

struct job {
	struct own own;
	struct item *items;
	size_t len;
	size_t refused, final;
	uint64_t next;                /* height to look at */
	uint64_t oldest, span;        /* the lowest height looked at; the last look back's blocks */
	enum status *said;            /* where it is kept what became of each; NULL: it is printed */
};

/* --- promises -------------------------------------------------------------------------------- */

static enum status check_promise(const struct job *j, const struct promise *p,
                                 const uint8_t id[static TX_ID_BYTES])
{
	uint8_t body[PROMISE_BODY_BYTES];
	const struct signable m = {
		.purpose = "promise", .group = j->own.manifest->suite,
		.election_id = j->own.manifest->election_id, .body = body, .body_len = sizeof(body),
	};

	promise_body(body, p);
	if (p->node != j->own.index || memcmp(p->tx_id, id, sizeof(p->tx_id)) != 0)
		return ST_SIGNATURE;
	return sign_verify(j->own.committee.node_key[p->node], p->sig, &m);
}

/* Prints a line about an item, or keeps `why` in j->said. */
__attribute__((format(printf, 5, 6))) static void report(struct job *j, const struct item *it,
                                                         enum status why, const char *what,
                                                         const char *format, ...)
{
	char hex[2 * TX_ID_BYTES + 1];
	va_list args;

	if (j->said != NULL) {
		j->said[it - j->items] = why;
		return;
	}
	hex_encode(hex, it->id, sizeof(it->id));
	printf("%s=%s file=%s", what, hex, it->file);
	va_start(args, format);
	(void)vprintf(format, args);
	va_end(args);
}

/* The same transaction once more is promised like the first: a duplicate is another one. */
static void report_refused(struct job *j, const struct item *it, enum tx_type type, enum status why,
                           const char *text)
{
	if ((why == ST_DUPLICATE || why == ST_ROLL) && type == TX_ROLL)
		text = "Another roll is on the chain. Cards made with this one are worth nothing: hand out "
			   "those of the other.";
	else if (why == ST_DUPLICATE && type == TX_DEVICE)
		text = "Another paper admitted this kiosk's number, or its keys.";
	report(j, it, why, "refused", " why=%s text=%s\n", status_name(why), text);
}

/* All zeros but `pending` if the node does not answer. */
static struct node_status status_of(struct job *j)
{
	const struct message_request req = { .kind = MESSAGE_STATUS };
	struct message_response r;

	return own_ask(&j->own, &r, &req, ASK_TIMEOUT_MS, NULL) == ST_OK && r.answer == ANSWER_OK ?
	           r.node :
	           (struct node_status){ .pending = UINT32_MAX };
}

/*
 * A share that came when enough others were there: nodes bring the result by themselves, so the
 * last trustees may always be late (protocol.md 8.6).
 */
static bool is_unneeded(struct job *j, enum tx_type type, enum status why)
{
	return type == TX_SHARE && why == ST_PHASE && status_of(j).phase == PHASE_FINAL;
}

static enum status submit_one(struct job *j, struct item *it, const uint8_t *wire, size_t len,
                              struct fault *fault)
{
	const struct message_request req = { .kind = MESSAGE_SUBMIT, .tx = wire, .tx_len = len };
	struct message_response r;
	struct facts f;
	bool again = it->promised;
	char text[MESSAGE_TEXT_MAX + 1];
	enum status why, st = facts_of(&f, j->own.manifest, wire, len);

	if (st != ST_OK) {
		(void)fault_set(fault, st, "%s is not a transaction for this election", it->file);
		fault_next(fault, "Give a transaction file that a Kalpis program created.");
		return st;
	}
	memcpy(it->id, f.id, sizeof(it->id));
	if ((st = own_ask(&j->own, &r, &req, SUBMIT_TIMEOUT_MS, fault)) != ST_OK)
		return st;
	if (r.answer == ANSWER_OK && check_promise(j, &r.promise, it->id) != ST_OK)
		return fault_set(fault, ST_SIGNATURE, "the promise for %s was not signed by this node",
		                 it->file);
	crash_point("submit-answered");
	if (again && r.answer != ANSWER_OK && (r.answer != ANSWER_REFUSED || r.status == ST_AGAIN))
		return ST_OK;   /* busy just now: the first promise holds */
	it->promised = r.answer == ANSWER_OK;
	if (it->promised && !again)
		report(j, it, ST_TIMEOUT, "promised", "\n");
	if (it->promised)
		return ST_OK;
	why = r.answer == ANSWER_REFUSED ? r.status : ST_AGAIN;
	/* What r borrows is gone after the next request. */
	(void)snprintf(text, sizeof(text), "%.*s", (int)r.text_len, r.text_len > 0 ? r.text : "");
	if (is_unneeded(j, f.tx.type, why)) {
		report(j, it, ST_OK, "unneeded",
		       " text=Enough others had opened the sums: the result stands.\n");
		it->height = 1;   /* nothing is waited for */
		j->final++;
		return ST_OK;
	}
	j->refused++;
	report_refused(j, it, f.tx.type, why, text);
	return ST_OK;
}

/*
 * All of them; or again those that were promised and are not final: when another one came first,
 * the node says so.
 */
static enum status submit_all(struct job *j, bool again, struct fault *fault)
{
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < j->len; i++) {
		uint8_t *wire;
		size_t len;

		if (again && (!j->items[i].promised || j->items[i].height != 0))
			continue;
		j->items[i].file = opt.files.word[i];
		st = office_read(&wire, &len, opt.files.word[i], LIMIT_TX_BYTES, fault);
		if (st != ST_OK)
			break;
		st = submit_one(j, &j->items[i], wire, len, fault);
		free(wire);
		(void)fflush(stdout);
	}
	return st;
}

/* --- finality -------------------------------------------------------------------------------- */

static void found(struct job *j, const uint8_t id[static TX_ID_BYTES], uint64_t height)
{
	for (size_t i = 0; i < j->len; i++) {
		struct item *it = &j->items[i];

		if (!it->promised || it->height != 0 || memcmp(it->id, id, TX_ID_BYTES) != 0)
			continue;
		it->height = height;
		j->final++;
		report(j, it, ST_OK, "final", " height=%" PRIu64 "\n", height);
		(void)fflush(stdout);
	}
}

static enum status look_at_block(struct job *j, struct reader *blocks)
{
	struct block_header h;
	struct facts f;
	struct reader r;
	const uint8_t *bytes;
	size_t len;
	enum status st;

	if ((st = stretch_next(blocks, &h, &bytes, &len)) != ST_OK ||
	    (st = block_body_check(&h, bytes, len)) != ST_OK)
		return st;
	reader_init(&r, bytes, len);
	while (h.height > 0 && block_item_next(&r, &bytes, &len) == ST_OK)
		if (facts_of(&f, j->own.manifest, bytes, len) == ST_OK)
			found(j, f.id, h.height);
	j->next++;
	return ST_OK;
}

/* Blocks from j->next on, as many as come at once.  *none: there is none yet. */
static enum status look(struct job *j, bool *none, struct fault *fault)
{
	const struct message_request req = {
		.kind = MESSAGE_BLOCKS, .from_height = j->next, .max_bytes = MESSAGE_BLOCKS_BYTES,
	};
	struct message_response r;
	struct stretch blocks;
	struct reader in;
	enum status st = own_ask(&j->own, &r, &req, ASK_TIMEOUT_MS + FILE_MS * (uint32_t)j->len, fault);

	if (st != ST_OK)
		return st;
	*none = r.answer != ANSWER_OK || r.blocks == 0;
	if (*none)
		return ST_OK;
	st = stretch_open(&blocks, &r, j->next, &j->own.committee);
	in = stretch_begin(&blocks);
	while (st == ST_OK && reader_left(&in) > 0)
		st = look_at_block(j, &in);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the node's blocks are invalid: %s",
	                                       fault_reason(st));
}

/* The height to look from: everything before was final before anything was submitted. */
static enum status note_tip(struct job *j, struct fault *fault)
{
	const struct message_request req = { .kind = MESSAGE_STATUS };
	struct message_response r;
	enum status st = own_ask(&j->own, &r, &req, ASK_TIMEOUT_MS, fault);

	if (st == ST_OK && r.answer == ANSWER_OK)
		j->next = j->oldest = r.node.height + 1;
	return st;
}

static bool is_settled(const struct job *j)
{
	return j->final + j->refused >= j->len;
}

/* A node also promises a transaction that is final already.  Searches the blocks before those that
 * were looked at, twice as many each time. */
static enum status look_back(struct job *j, struct fault *fault)
{
	const uint64_t next = j->next, until = j->oldest;
	bool none = false;
	enum status st = ST_OK;

	j->span = j->span == 0 ? 1 : 2 * j->span;
	j->next = j->oldest = until > j->span ? until - j->span : 1;
	while (st == ST_OK && !none && j->next < until && !is_settled(j))
		st = look(j, &none, fault);
	j->next = next;
	return st;
}

static enum status wait_final(struct job *j, struct fault *fault)
{
	uint64_t begun = clock_mono_ms(), stall_ms = STALL_EVERY_MS;
	/* If nothing waits in the node, what it has promised is final. */
	bool is_old = !is_settled(j) && status_of(j).pending == 0, none = false, has_repeated = false;
	enum status st = ST_OK;

	while (st == ST_OK && !is_settled(j)) {
		const uint64_t waited = clock_mono_ms() - begun;

		if (none && j->oldest > 1 &&
		    (is_old || (waited > FIRST_LOOKS_MS && j->span < RECENT_BLOCKS))) {
			st = look_back(j, fault);
			continue;
		}
		if (none && waited > opt.wait_s * 1000)
			return ST_TIMEOUT;
		if (none && opt.unless_stalled && waited >= stall_ms) {
			if (status_of(j).is_stalled)
				return ST_TIMEOUT;
			stall_ms = waited + STALL_EVERY_MS;
		}
		if (none && !has_repeated && waited > LOOK_BACK_MS) {
			is_old = has_repeated = true;
			st = submit_all(j, true, fault);
		} else if (none) {
			(void)usleep((waited < FIRST_LOOKS_MS ? LOOK_FIRST_MS : LOOK_EVERY_MS) * 1000);
		}
		if (st == ST_OK)
			st = look(j, &none, fault);
	}
	return st;
}

/* --- all of it ------------------------------------------------------------------------------- */

static enum status connect_own(struct job *j, struct fault *fault)
{
	struct keyfile *key;
	enum status st = own_settings(&j->own, opt.config, fault);

	if (st != ST_OK)
		return st;
	st = office_key(&key, j->own.set.key, KEYFILE_NODE,
	                opt.passphrase_file != NULL ? opt.passphrase_file
	                                            : j->own.set.passphrase_file, fault);
	if (st != ST_OK)
		return st;
	st = own_connect(&j->own, key, fault);
	office_forget(key);
	return st;
}

/* Submits opt.files and, with `waits`, waits for them.  It is no failure if the time runs out. */
static enum status submit(struct job *j, bool waits, struct fault *fault)
{
	enum status st;

	j->len = opt.files.count;
	if ((j->items = alloc_zero(j->len, sizeof(*j->items))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "no memory");
	if ((st = connect_own(j, fault)) == ST_OK && (st = note_tip(j, fault)) == ST_OK &&
	    (st = submit_all(j, false, fault)) == ST_OK && waits) {
		fault->st = ST_OK;
		if ((st = wait_final(j, fault)) == ST_TIMEOUT && fault->st == ST_OK)
			st = ST_OK;
	}
	own_close(&j->own);
	free(j->items);
	return st;
}

enum status submit_files(enum status *said, struct fault *fault)
{
	for (size_t i = 0; i < opt.files.count; i++)
		said[i] = ST_TIMEOUT;
	return submit(&(struct job){ .said = said }, true, fault);
}

int run_submit(void)
{
	struct fault fault = { 0 };
	struct job j = { .said = NULL };
	enum status st;

	words_use_locale();
	if ((st = submit(&j, opt.wait_s > 0, &fault)) != ST_OK) {
		const int code = cli_fault(&fault);

		return st == ST_TIMEOUT || st == ST_AGAIN ? CLI_UNAVAILABLE : code;
	}
	if (opt.wait_s == 0 || is_settled(&j))
		return cli_done(j.refused == 0 ? CLI_YES : CLI_NO);
	printf("waiting=%zu\n", j.len - j.final - j.refused);
	return cli_done(CLI_TEMPORARY);
}
