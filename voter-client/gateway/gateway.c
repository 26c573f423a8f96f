/*
 * gateway.c: the core of the gateway, which relays ballots from browsers to the nodes. It reuses
 * the kiosk's storage and networking (booth.h), passes each block to receipts.h and open_proof.h,
 * and tracks whether voting is possible.
 */
#include "voter-client/gateway/gateway.h"

#include "common/base/alloc.h"
#include "common/base/crash.h"
#include "common/base/file.h"
#include "common/base/log.h"
#include "common/rules/check.h"
#include "voter-client/gateway/intake.h"

#include <stdlib.h>
#include <string.h>

/* --- following the chain --------------------------------------------------------------------- */

static void free_chain_data(struct gateway *g)
{
	receipts_free(g->receipts);
	open_proof_free(g->open_proof);
	g->receipts = NULL;
	g->open_proof = NULL;
}

static enum status on_reset(void *ctx)
{
	struct gateway *g = ctx;

	free_chain_data(g);
	memset(g->heads, 0, sizeof(g->heads));
	if (receipts_new(&g->receipts, g->c.manifest) == ST_OK &&
	    open_proof_new(&g->open_proof) == ST_OK)
		return ST_OK;
	free_chain_data(g);
	return ST_NO_MEMORY;
}

static void on_head(void *ctx, const struct certified_head *head)
{
	struct gateway *g = ctx;

	g->heads[1] = g->heads[0];
	g->heads[0] = *head;
}

/* If one of the two stored certified block headers is the tip or its child, hands it to the
 * receipts and to the proof that the polls opened. Blocks are applied only up to one of the last
 * two certified headers or its parent, so no older header is needed.
 *
 * If the result is announced later, no header after `end` is used: the counts could be found by
 * trying values until the hashes match. */
static void match_heads(struct gateway *g, const struct election *e, const struct block_header *tip)
{
	const uint64_t last = g->c.manifest->claims.announce_by != 0 ? election_end_height(e) : 0;
	uint8_t tip_id[BLOCK_ID_BYTES], id[BLOCK_ID_BYTES];

	block_id(tip_id, tip);
	for (size_t i = 0; i < 2; i++) {
		const struct certified_head *head = &g->heads[i];

		if (last != 0 && head->header.height > last)
			continue;
		block_id(id, &head->header);
		if (memcmp(id, tip_id, sizeof(id)) != 0 &&
		    memcmp(head->header.parent, tip_id, sizeof(id)) != 0)
			continue;
		receipts_certify(g->receipts, head);
		open_proof_certify(g->open_proof, head);
	}
}

static enum status on_block(void *ctx, const struct election *e, const struct block_header *h,
                            const uint8_t *body)
{
	struct gateway *g = ctx;
	const uint8_t *item;
	struct reader r;
	struct tx tx;
	size_t len;
	enum status st;

	reader_init(&r, body, h->body_len);
	while (block_item_next(&r, &item, &len) == ST_OK) {
		if ((st = tx_decode(&tx, item, len)) != ST_OK ||
		    (st = receipts_append(g->receipts, &tx)) != ST_OK)
			return st;
		open_proof_add_tx(g->open_proof, e, &tx);
	}
	open_proof_add_header(g->open_proof, h);
	match_heads(g, e, h);
	return ST_OK;
}

const struct election *gateway_election(const struct gateway *g)
{
	return g->receipts == NULL ? NULL : chainview_election(chainlink_view(booth_link(g->booth)));
}

bool gateway_has_work(const struct gateway *g)
{
	return chainview_has_work(chainlink_view(booth_link(g->booth)));
}

/* --- start and stop -------------------------------------------------------------------------- */

static enum status open_booth(struct gateway *g, struct fault *fault)
{
	const struct booth_config config = {
		.session = { .manifest = g->c.manifest, .kiosk = g->c.number, .prints_nothing = true },
		.key = g->c.key, .spool = g->spool_folder, .receipts = g->report_folder,
		.port = g->c.port, .minute = g->c.minute, .is_gateway = true,
	};

	if (file_join(g->spool_folder, sizeof(g->spool_folder), g->c.folder, "spool") != ST_OK ||
	    file_join(g->report_folder, sizeof(g->report_folder), g->c.folder, "report") != ST_OK)
		return fault_set(fault, ST_LIMIT, "the folder's name is too long");
	return booth_new(&g->booth, &config, fault);
}

enum status gateway_new(struct gateway **out, const struct gateway_config *c, struct fault *fault)
{
	struct gateway *g = alloc_zero(1, sizeof(*g));
	const struct chainview_observer observer = { g, on_head, on_block, on_reset };
	enum status st;

	*out = NULL;
	if (g == NULL)
		return fault_set(fault, ST_NO_MEMORY, "no memory");
	g->c = *c;
	st = open_booth(g, fault);
	if (st == ST_OK &&
	    ((g->manifest = blob_new(c->manifest->bytes, c->manifest->len)) == NULL ||
	     on_reset(g) != ST_OK || checker_new(&g->checker) != ST_OK ||
	     relay_new(&g->relay, g->booth, &observer) != ST_OK))
		st = fault_set(fault, ST_NO_MEMORY, "no memory");
	if (st != ST_OK) {
		gateway_free(g);
		return st;
	}
	*out = g;
	return ST_OK;
}

void gateway_free(struct gateway *g)
{
	if (g == NULL)
		return;
	closing_free(g->closing);
	for (size_t i = 0; i < g->bad_ballots_len; i++)
		free(g->bad_ballots[i]);
	free(g->bad_ballots);
	checker_free(g->checker);
	openings_free(&g->openings);
	relay_free(g->relay);
	booth_free(g->booth);
	free_chain_data(g);
	blob_unref(g->manifest);
	free(g);
}

/* --- the close-of-poll report ----------------------------------------------------------------- */

/* After `close`, a gateway signs and submits its report (closing.h) without being asked
 * (protocol.md 7.10).  If ballots arrive too late for that, it writes a proposal for the
 * trustees. */

bool gateway_has_reported(const struct gateway *g)
{
	return g->closing_state == CLOSING_DONE || g->closing_state == CLOSING_CANCELLED;
}

static void log_report(const struct gateway *g, enum closing_state state, const char *path,
                       enum status st)
{
	const struct spool *spool = booth_spool(g->booth);
	uint32_t lost = booth_lost(g->booth);
	bool is_fine = st == ST_OK && lost == 0 && state != CLOSING_PAPER && state != CLOSING_LATE;
	struct log_line line;

	log_begin(&line, is_fine ? LOG_LEVEL_INFO : LOG_LEVEL_WARN,
	          state == CLOSING_PAPER ? "closing-needs-trustees" :
	          state == CLOSING_LATE  ? "closing-too-late" :
	                                   "closing-done");
	log_number(&line, "cast", spool_count_in(spool, SPOOL_CAST));
	log_number(&line, "void", spool_count_in(spool, SPOOL_VOID));
	log_number(&line, "lost", lost);
	log_number(&line, "waiting", booth_pending(g->booth));
	if (st == ST_OK)
		log_text(&line, "file", path);
	else
		log_status(&line, st);
	log_end(&line);
}

/* Call it about once a second when the polls have closed.  A step that fails is tried again. */
static void report_step(struct gateway *g)
{
	uint32_t pending = booth_pending(g->booth);
	char path[LIMIT_PATH_BYTES];
	enum closing_state state;
	enum status st;

	if (gateway_has_reported(g) || g->closing_state == CLOSING_LATE)
		return;
	if (g->closing == NULL || pending != g->closing_pending) {
		/* Start again: an earlier report may list ballots that are no longer pending. */
		closing_free(g->closing);
		if (closing_new(&g->closing, g->booth, g->c.key) != ST_OK)
			return;
		g->closing_pending = pending;
	}
	state = closing_step(g->closing, g->now_ms);
	/* CLOSING_WAITS: a block is being read. CLOSING_PAPER: trustees must sign the report. */
	if (state == g->closing_state || state == CLOSING_WAITS)
		return;
	g->closing_state = state;
	if (state == CLOSING_TESTS || state == CLOSING_SIGNS) /* audits or report still being sent */
		return;
	crash_point("gateway-closed");
	st = state == CLOSING_PAPER ?
	         closing_write_paper(path, g->closing, g->report_folder) :
	         closing_write_list(path, booth_spool(g->booth), g->report_folder, g->c.number);
	if (state == CLOSING_PAPER && g->c.inbox != NULL)
		st = closing_write_paper(path, g->closing, g->c.inbox);
	log_report(g, state, path, st);
}

/* --- state ----------------------------------------------------------------------------------- */

static const char *state_name(enum gateway_state state)
{
	static const char *const NAMES[] = {
		[GATEWAY_STARTING] = "starting", [GATEWAY_NO_NODES] = "no-nodes",
		[GATEWAY_NOT_ADMITTED] = "not-admitted", [GATEWAY_NOT_OPEN] = "not-open",
		[GATEWAY_OPEN] = "open", [GATEWAY_CLOSED] = "closed", [GATEWAY_CANCELLED] = "cancelled",
		[GATEWAY_CANNOT_WRITE] = "cannot-write",
	};

	return NAMES[state];
}

/* Returns whether the chain admits this device as a gateway. A device that was admitted as a kiosk
 * must not relay ballots from browsers, because they would appear to be covered by the kiosks'
 * ballot audits. */
static bool is_gateway_on_chain(const struct gateway *g)
{
	const struct election *e = gateway_election(g);
	struct params_device device;

	return e != NULL && election_device(e, g->c.number, &device) == ST_OK && device.is_gateway;
}

static enum gateway_state current_state(const struct gateway *g)
{
	enum session_service service = booth_session(g->booth)->service;

	if (service == SERVICE_READY && is_gateway_on_chain(g))
		return GATEWAY_OPEN;
	if (service == SERVICE_NOT_OPEN && is_gateway_on_chain(g))
		return GATEWAY_NOT_OPEN;
	if (service == SERVICE_READY || service == SERVICE_NOT_OPEN ||
	    service == SERVICE_NOT_REGISTERED)
		return GATEWAY_NOT_ADMITTED;
	if (service == SERVICE_CLOSED)
		return GATEWAY_CLOSED;
	if (service == SERVICE_CANCELLED)
		return GATEWAY_CANCELLED;
	if (service == SERVICE_UNREACHABLE)
		return GATEWAY_NO_NODES;
	return service == SERVICE_BROKEN ? GATEWAY_CANNOT_WRITE : GATEWAY_STARTING;
}

static void warn_of_large_roll(const struct gateway *g)
{
	const struct roll *roll = election_roll(gateway_election(g));

	if (roll == NULL || roll->count <= SPOOL_RECORDS_MAX)
		return;
	LOG_EVENT(LOG_LEVEL_WARN, "more-voters-than-capacity", LOG_NUMBER("voters", roll->count),
	          LOG_NUMBER("capacity", SPOOL_RECORDS_MAX));
}

static void update_state(struct gateway *g)
{
	enum gateway_state state = current_state(g);
	bool is_fault = state == GATEWAY_NO_NODES || state == GATEWAY_NOT_ADMITTED ||
	                state == GATEWAY_CANNOT_WRITE;

	if (state == g->state)
		return;
	g->state = state;
	g->changed_ms = g->next_second_ms = g->now_ms;
	LOG_EVENT(is_fault ? LOG_LEVEL_WARN : LOG_LEVEL_INFO, "state",
	          LOG_TEXT("now", state_name(state)));
	if (state == GATEWAY_NOT_OPEN || state == GATEWAY_OPEN)
		warn_of_large_roll(g);
}

void gateway_tick(struct gateway *g, uint64_t now_ms)
{
	g->now_ms = now_ms;
	relay_tick(g->relay, now_ms);
	update_state(g);
	if (now_ms < g->next_second_ms)
		return;
	/* The count waits for the close-of-poll report, so the first attempts come quickly. */
	g->next_second_ms = now_ms + (now_ms < g->changed_ms + 1000 ? 20 : 1000);
	openings_expire(&g->openings, now_ms);
	if ((g->state == GATEWAY_CLOSED || g->state == GATEWAY_CANCELLED) && is_gateway_on_chain(g) &&
	    !intake_is_finishing(g))
		report_step(g);
}
