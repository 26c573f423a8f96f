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
	struct submit_said *said;     /* where it is kept what became of each; NULL: it is printed */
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

static void print_item(const struct job *j, const struct item *it, const char *what)
{
	char hex[2 * TX_ID_BYTES + 1];

	hex_encode(hex, it->id, sizeof(it->id));
	if (j->said == NULL)
		printf("%s=%s file=%s", what, hex, it->file);
}

/* What follows print_item on the same line. */
__attribute__((format(printf, 2, 3)))
static void print_more(const struct job *j, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	if (j->said == NULL)
		(void)vprintf(format, args);
	va_end(args);
}

static void keep(struct job *j, const struct item *it, enum status st)
{
	if (j->said != NULL)
		j->said[it - j->items].why = st;
}

/* The same transaction once more is promised like the first: a duplicate is another one. */
static void print_refused(struct job *j, const struct item *it, enum tx_type type,
                          const struct message_response *r)
{
	enum status why = r->answer == ANSWER_REFUSED ? r->status : ST_AGAIN;

	keep(j, it, why);
	print_item(j, it, "refused");
	print_more(j, " why=%s text=", status_name(why));
	if ((why == ST_DUPLICATE || why == ST_ROLL) && type == TX_ROLL)
		print_more(j, "Another roll is on the chain. Cards made with this one are worth nothing: "
		           "hand out those of the other.\n");
	else if (why == ST_DUPLICATE && type == TX_DEVICE)
		print_more(j, "Another paper admitted this kiosk's number, or its keys.\n");
	else
		print_more(j, "%.*s\n", (int)r->text_len, r->text_len > 0 ? r->text : "");
}

/*
 * A share that came when enough others were there: nodes bring the result by themselves, so the
 * last trustees may always be late (protocol.md 8.6).
 */
static bool is_unneeded(struct job *j, enum tx_type type, const struct message_response *r)
{
	const struct message_request req = { .kind = MESSAGE_STATUS };
	struct fault ignored = { 0 };
	struct message_response now;   /* what r borrows is gone after this */

	return type == TX_SHARE && r->answer == ANSWER_REFUSED && r->status == ST_PHASE &&
	       own_ask(&j->own, &now, &req, ASK_TIMEOUT_MS, &ignored) == ST_OK &&
	       now.answer == ANSWER_OK && now.node.phase == PHASE_FINAL;
}

static enum status submit_one(struct job *j, struct item *it, const uint8_t *wire, size_t len,
                              struct fault *fault)
{
	const struct message_request req = { .kind = MESSAGE_SUBMIT, .tx = wire, .tx_len = len };
	struct message_response r;
	struct facts f;
	bool again = it->promised;
	char text[MESSAGE_TEXT_MAX];
	enum status st = facts_of(&f, j->own.manifest, wire, len);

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
	if (it->promised && !again) {
		print_item(j, it, "promised");
		print_more(j, "\n");
	}
	if (it->promised)
		return ST_OK;
	memcpy(text, r.text, r.text_len);
	if (is_unneeded(j, f.tx.type, &r)) {
		keep(j, it, ST_OK);
		print_item(j, it, "unneeded");
		print_more(j, " text=Enough others had opened the sums: the result stands.\n");
		it->height = 1;   /* nothing is waited for */
		j->final++;
		return ST_OK;
	}
	r.text = text;
	j->refused++;
	print_refused(j, it, f.tx.type, &r);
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
		keep(j, it, ST_OK);
		print_item(j, it, "final");
		print_more(j, " height=%" PRIu64 "\n", height);
		(void)fflush(stdout);
	}
}

static enum status look_at_block(struct job *j, const uint8_t *bytes, size_t len)
{
	struct block_header h;
	struct facts f;
	struct reader r;
	const uint8_t *item;
	size_t item_len;
	enum status st;

	reader_init(&r, bytes, len);
	if ((st = block_header_read(&r, &h)) != ST_OK ||
	    (st = block_body_check(&h, r.buf + r.pos, reader_left(&r))) != ST_OK)
		return st;
	while (h.height > 0 && block_item_next(&r, &item, &item_len) == ST_OK)
		if (facts_of(&f, j->own.manifest, item, item_len) == ST_OK)
			found(j, f.id, h.height);
	return h.height == j->next ? ST_OK : ST_PARENT;
}

/* Blocks from j->next on, as many as come at once.  *none: there is none yet. */
static enum status look(struct job *j, bool *none, struct fault *fault)
{
	const struct message_request req = {
		.kind = MESSAGE_BLOCKS, .from_height = j->next, .max_bytes = MESSAGE_BLOCKS_BYTES,
	};
	struct certified_head head;
	struct message_response r;
	struct reader in;
	const uint8_t *bytes;
	size_t len;
	enum status st = own_ask(&j->own, &r, &req, ASK_TIMEOUT_MS + FILE_MS * (uint32_t)j->len, fault);

	if (st != ST_OK)
		return st;
	*none = r.answer != ANSWER_OK || r.blocks == 0;
	if (*none)
		return ST_OK;
	reader_init(&in, r.bytes, r.bytes_len);
	for (uint32_t i = 0; st == ST_OK && i < r.blocks; i++) {
		st = reader_vec32(&in, &bytes, &len, BLOCK_HEADER_BYTES + BLOCK_BODY_BYTES_MAX);
		if (st == ST_OK && (st = look_at_block(j, bytes, len)) == ST_OK)
			j->next++;
	}
	if (st == ST_OK && (st = certified_head_read(&in, &head)) == ST_OK &&
	    (st = certified_head_check(&head, &j->own.committee)) == ST_OK &&
	    head.header.height + 1 < j->next)
		st = ST_CERTIFICATE;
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

/* All zeros but `pending` if the node does not answer. */
static struct node_status status_of(struct job *j)
{
	const struct message_request req = { .kind = MESSAGE_STATUS };
	struct fault ignored = { 0 };
	struct message_response r;

	return own_ask(&j->own, &r, &req, ASK_TIMEOUT_MS, &ignored) == ST_OK && r.answer == ANSWER_OK ?
	           r.node :
	           (struct node_status){ .pending = UINT32_MAX };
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

static int tell(const struct job *j, enum status st, const struct fault *fault, bool waiting)
{
	if (st == ST_TIMEOUT && waiting) {
		printf("waiting=%zu\n", j->len - j->final - j->refused);
		return cli_done(CLI_TEMPORARY);
	}
	if (st != ST_OK) {
		int code = cli_fault(fault);

		return st == ST_TIMEOUT || st == ST_AGAIN ? CLI_UNAVAILABLE : code;
	}
	return cli_done(j->refused == 0 ? CLI_YES : CLI_NO);
}

enum status submit_files(struct submit_said *said, struct fault *fault)
{
	struct job j = { .len = opt.files.count, .said = said };
	enum status st = ST_NO_MEMORY;

	for (size_t i = 0; i < j.len; i++)
		said[i].why = ST_TIMEOUT;
	j.items = alloc_zero(j.len + 1, sizeof(*j.items));
	if (j.items == NULL)
		(void)fault_set(fault, st, "no memory");
	else if ((st = connect_own(&j, fault)) == ST_OK && (st = note_tip(&j, fault)) == ST_OK &&
	         (st = submit_all(&j, false, fault)) == ST_OK && (st = wait_final(&j, fault)) ==
	         ST_TIMEOUT && fault->st == ST_OK)
		st = ST_OK;   /* said tells what is not final */
	own_close(&j.own);
	free(j.items);
	return st;
}

int run_submit(void)
{
	struct job j = { .len = opt.files.count };
	struct fault fault = { 0 };
	bool waiting = false;
	enum status st;
	int code;

	words_use_locale();
	j.items = alloc_zero(j.len, sizeof(*j.items));
	if (j.items == NULL) {
		(void)fault_set(&fault, ST_NO_MEMORY, "no memory");
		return cli_fault(&fault);
	}
	if ((st = connect_own(&j, &fault)) == ST_OK && (st = note_tip(&j, &fault)) == ST_OK &&
	    (st = submit_all(&j, false, &fault)) == ST_OK && opt.wait_s > 0) {
		waiting = true;
		fault.st = ST_OK;
		st = wait_final(&j, &fault);
		waiting = fault.st == ST_OK;
	}
	code = tell(&j, st, &fault, waiting);
	own_close(&j.own);
	free(j.items);
	return code;
}
