/*
 * booth_fate.c: what becomes of ballots after the voter has left, or the power: see booth_impl.h.
 *
 * Invariant: a record says CAST only when its receipt is on the disk and its slip says so.
 */
#include "voter-client/kiosk/booth/booth_impl.h"

#include "common/base/crash.h"
#include "common/base/file.h"
#include "common/base/log.h"

#include <string.h>

enum { MEND_MS = 30000 };

/* --- fates ----------------------------------------------------------------------------------- */

/* kept: the bytes of a ballot that is lost; NULL: it is not. */
static enum status end_as_void(struct booth *b, const struct spool_record *r, const uint8_t *kept,
                               size_t kept_len)
{
	enum status st = spool_change(b->spool, r->sequence, SPOOL_VOID, kept, kept_len);

	if (st != ST_OK)
		return st;
	crash_point("void-recorded");
	return booth_write_slip(b, r, SLIP_DECIDED, SLIP_VOID, 0);
}

enum status booth_make_void(struct booth *b, const struct spool_record *r)
{
	return end_as_void(b, r, NULL, 0);
}

enum status booth_open_paper(struct booth *b, const struct spool_record *r)
{
	enum status st = booth_write_paper(b, PAPER_OPENING, r->tracker, r->bytes, r->bytes_len);

	if (st != ST_OK)
		return st;
	crash_point("test-opening");
	return booth_write_slip(b, r, SLIP_DECIDED, SLIP_TESTED, 0);
}

enum status booth_say_waiting(struct booth *b, const struct spool_record *r)
{
	struct slip slip;

	booth_slip(b, &slip, r, SLIP_WAITING, SLIP_CAST, 0);
	booth_print_end(b, &slip);
	return booth_write_slip(b, r, SLIP_WAITING, SLIP_CAST, 0);
}

/* --- after a power cut ----------------------------------------------------------------------- */

static enum status recover_one(struct booth *b, const struct spool_record *r)
{
	enum status st = ST_OK;
	struct slip slip;

	switch (r->state) {
	case SPOOL_SEALED:   /* its voter may still stand there with half a slip */
		if ((st = booth_make_void(b, r)) == ST_OK) {
			booth_slip(b, &slip, r, SLIP_DECIDED, SLIP_VOID, 0);
			booth_print_end(b, &slip);
		}
		break;
	case SPOOL_TESTED:
		if (!booth_slip_is_decided(b, r->tracker))
			st = booth_open_paper(b, r);
		break;
	case SPOOL_VOID:
		if (!booth_slip_is_decided(b, r->tracker))
			st = booth_write_slip(b, r, SLIP_DECIDED, SLIP_VOID, 0);
		break;
	case SPOOL_CAST:
		booth_drop_promise(b, r->tracker);
		break;
	case SPOOL_CAST_REQUESTED:   /* sent again, by booth_look_at_pending */
		if (!booth_slip_has_end(b, r->tracker))
			st = booth_say_waiting(b, r);
		break;
	}
	return st;
}

enum status booth_recover(struct booth *b, struct fault *fault)
{
	enum status st = ST_OK;
	uint32_t sealed = spool_count_in(b->spool, SPOOL_SEALED);

	if (b->c.is_gateway)
		return ST_OK;   /* it has no slips, and no ballot without a decision */
	for (size_t i = 0; st == ST_OK && i < spool_count(b->spool); i++)
		st = recover_one(b, spool_at(b->spool, i));
	if (st != ST_OK) {
		(void)fault_set(fault, st, "what was interrupted cannot be completed: %s",
		                status_text(st));
		fault_why(fault, "A ballot was locked here and must end as cast, tested or void.");
		fault_next(fault, "Check the disk and the folders of slips and receipts.");
		return st;
	}
	if (spool_count(b->spool) > 0)
		booth_print_remember(b, spool_at(b->spool, spool_count(b->spool) - 1));
	if (sealed > 0)
		LOG_EVENT(LOG_LEVEL_WARN, "interrupted-ballot-void", LOG_NUMBER("count", sealed));
	return ST_OK;
}

void booth_mend(struct booth *b)
{
	struct fault unsaid = { 0 };   /* the log has what failed */

	if (!b->is_broken || b->is_mended || b->session->at != AT_OUT || b->now_ms < b->mend_ms)
		return;
	b->mend_ms = b->now_ms + MEND_MS;
	b->is_mended = spool_read_again(b->spool) == ST_OK && booth_recover(b, &unsaid) == ST_OK;
}

/* --- receipts -------------------------------------------------------------------------------- */

static const struct spool_record *find(const struct booth *b, const uint8_t tracker[static 32])
{
	for (size_t i = spool_count(b->spool); i-- > 0;)
		if (memcmp(spool_at(b->spool, i)->tracker, tracker, 32) == 0)
			return spool_at(b->spool, i);
	return NULL;
}

static enum status keep_receipt(struct booth *b, const struct spool_record *r,
                                const struct chainlink_outcome *o)
{
	enum status st;

	crash_point("receipt-verified");
	if ((st = booth_write_paper(b, PAPER_RECEIPT, r->tracker, o->receipt,
	                            o->receipt_len)) != ST_OK)
		return st;
	crash_point("receipt-file");
	if ((st = booth_write_slip(b, r, SLIP_DECIDED, SLIP_CAST, o->height)) != ST_OK)
		return st;
	crash_point("receipt-slip");
	if ((st = spool_change(b->spool, r->sequence, SPOOL_CAST, NULL, 0)) != ST_OK)
		return st;
	crash_point("receipt-kept");
	booth_drop_promise(b, r->tracker);
	return ST_OK;
}

static void confirm(struct booth *b, const struct slip *slip)
{
	booth_print_end(b, slip);
	events_visit(b->c.events, VISIT_CAST);
	booth_step(b, &(struct session_event){ .kind = EV_CAST, .now_ms = b->now_ms });
}

/* A voter does not wait for the filing: the signed ballot is on this disk and on a quorum's, so the
 * receipt comes again after a power cut. */
void booth_receipt(struct booth *b, const struct chainlink_outcome *o)
{
	const struct spool_record *r = find(b, o->tracker);
	const bool is_at_hand = b->is_casting && r != NULL && r->sequence == b->sequence;
	const bool shows_first = is_at_hand && b->c.face != NULL && !b->c.face->has_script;
	char path[LIMIT_PATH_BYTES];
	struct slip slip;
	enum status st;

	if (r == NULL || r->state != SPOOL_CAST_REQUESTED)
		return;
	booth_slip(b, &slip, r, SLIP_DECIDED, SLIP_CAST, o->height);
	booth_print_renew(b, &slip);
	if (shows_first) {
		confirm(b, &slip);
		booth_print_tick(b);
		b->c.face->show(b->c.face->ctx, b->session);
	}
	if ((st = keep_receipt(b, r, o)) != ST_OK)
		booth_break(b, "receipt", st);
	if (!is_at_hand || st != ST_OK)
		return;
	if (booth_path(b, path, PAPER_RECEIPT, o->tracker) == ST_OK)
		booth_tell(b, "receipt", path);
	booth_tell(b, "fate", slip_fate_name(SLIP_CAST));
	if (!shows_first)
		confirm(b, &slip);
}

/* --- what waits ------------------------------------------------------------------------------ */

/*
 * A promise outlives the kiosk's memory of it: when the chain ends without the ballot, this file
 * shows who broke it.
 */
static void keep_promise(struct booth *b, const struct spool_record *r)
{
	const struct promise *p = chainlink_promise(b->link, r->tracker);
	char path[LIMIT_PATH_BYTES];
	enum status st;

	if (p == NULL || booth_path(b, path, PAPER_PROMISE, r->tracker) != ST_OK ||
	    file_is_there(path))
		return;
	if ((st = booth_write_promise(b, r, p)) != ST_OK)
		booth_break(b, "promise", st);
}

/* Where the last ballot of a card counts, the one that is missing may be the last. */
static bool is_missing(const struct booth *b, enum ballot_prospect prospect)
{
	return prospect == PROSPECT_TAKEN ? b->m->revote == REVOTE_LAST : prospect != PROSPECT_IN;
}

/* why: PROSPECT_TAKEN or PROSPECT_LOST.  No node need keep its promise once the card has voted. */
static void give_up(struct booth *b, const struct spool_record *r, enum ballot_prospect why)
{
	bool is_lost = is_missing(b, why);
	enum status st;

	if (why == PROSPECT_LOST)
		keep_promise(b, r);
	else
		booth_drop_promise(b, r->tracker);
	chainlink_drop(b->link, r->tracker);
	if ((st = end_as_void(b, r, is_lost ? r->bytes : NULL, is_lost ? r->bytes_len : 0)) != ST_OK) {
		booth_break(b, "void", st);
		return;
	}
	log_fields(LOG_LEVEL_WARN, "recorded-ballot-void", NULL);
}

/* Does this ballot wait, and nobody stands before the kiosk for its receipt? */
static bool is_left(const struct booth *b, const struct spool_record *r)
{
	return r->state == SPOOL_CAST_REQUESTED && !(b->is_casting && r->sequence == b->sequence);
}

/* What comes late is refused until a closing lists it (protocol.md 7.13). */
static bool is_refused(const struct booth *b, const struct spool_record *r)
{
	if (!is_left(b, r))
		return false;
	if (!chainlink_is_sending(b->link, r->tracker))
		return b->turn[r->sequence] == TURN_REFUSED;
	return manifest_has_finish(b->m) ? chainlink_is_refused(b->link, r->tracker) :
	                                  chainlink_is_barred(b->link, r->tracker);
}

/* One node alone must not keep a ballot from being listed. */
static bool is_late(const struct booth *b, const struct spool_record *r)
{
	return is_left(b, r) && (chainlink_is_sending(b->link, r->tracker) ?
	                         chainlink_is_unwanted(b->link, r->tracker) :
	                         b->turn[r->sequence] >= TURN_LATE);
}

/* What f + 1 nodes have promised they bring without us; its receipt is fetched later.  What they
 * refuse comes again, too. */
static enum booth_turn turn_of(const struct booth *b, const struct spool_record *r)
{
	if (is_refused(b, r))
		return TURN_REFUSED;
	if (is_late(b, r))
		return TURN_LATE;
	return chainlink_is_promised(b->link, r->tracker) ? TURN_TAKEN : TURN_NONE;
}

bool booth_make_room(struct booth *b)
{
	for (size_t i = 0; i < spool_count(b->spool); i++) {
		const struct spool_record *r = spool_at(b->spool, i);
		enum booth_turn turn;

		if (!is_left(b, r) || !chainlink_is_sending(b->link, r->tracker) ||
		    (turn = turn_of(b, r)) == TURN_NONE)
			continue;
		keep_promise(b, r);
		chainlink_drop(b->link, r->tracker);
		b->turn[r->sequence] = (uint8_t)turn;
		return true;
	}
	return false;
}

/* Nodes may say something else now: what was promised before the close is refused behind it, and
 * what was refused is taken once the closing lists it. */
static bool has_another_turn(const struct booth *b, const struct spool_record *r)
{
	const struct chainview *view = chainlink_view(b->link);
	const struct election *e = chainview_election(view);

	switch ((enum booth_turn)b->turn[r->sequence]) {
	case TURN_NONE:
		return true;
	case TURN_TAKEN:
		return e != NULL && election_phase(e) >= PHASE_CLOSED;
	case TURN_LATE:
	case TURN_REFUSED:
		break;
	}
	return chainview_has_closing(view, b->c.session.kiosk);
}

/*
 * While no quorum is there more ballots may wait than there are jobs.  Each has its turn: what
 * nodes have promised outlives this kiosk.
 */
bool booth_bring(struct booth *b, const struct spool_record *r)
{
	enum status st = chainlink_send(b->link, b->now_ms, r->tracker, r->bytes, r->bytes_len);

	if (st == ST_AGAIN && !has_another_turn(b, r))
		return true;   /* it comes again when there is room */
	if (st == ST_AGAIN && booth_make_room(b))
		st = chainlink_send(b->link, b->now_ms, r->tracker, r->bytes, r->bytes_len);
	return st == ST_OK;
}

void booth_look_at_pending(struct booth *b)
{
	const struct chainview *view = chainlink_view(b->link);

	if (b->is_broken && !b->is_mended)
		return;   /* it could not be written down */
	for (size_t i = 0; i < spool_count(b->spool); i++) {
		const struct spool_record *r = spool_at(b->spool, i);
		enum ballot_prospect prospect;

		if (!is_left(b, r) || (b->c.is_gateway && r->sequence > b->overdue))
			continue;
		prospect = chainview_prospect(view, r->bytes, r->bytes_len);
		if (b->c.is_gateway && prospect == PROSPECT_IN)
			continue;   /* the relay records that */
		if (prospect == PROSPECT_TAKEN || prospect == PROSPECT_LOST)
			give_up(b, r, prospect);
		else if (chainlink_is_sending(b->link, r->tracker))
			keep_promise(b, r);
		else if (!booth_bring(b, r))
			return;   /* no room now: the others come later */
	}
}

/* --- for the closing -------------------------------------------------------------------------- */

uint32_t booth_late(const struct booth *b)
{
	uint32_t n = 0;

	for (size_t i = 0; i < spool_count(b->spool); i++)
		n += is_late(b, spool_at(b->spool, i));
	return n;
}

uint32_t booth_refused(const struct booth *b)
{
	uint32_t n = 0;

	for (size_t i = 0; i < spool_count(b->spool); i++)
		n += is_refused(b, spool_at(b->spool, i));
	return n;
}

void booth_give_up_refused(struct booth *b)
{
	for (size_t i = 0; i < spool_count(b->spool); i++) {
		const struct spool_record *r = spool_at(b->spool, i);

		if (is_refused(b, r))
			give_up(b, r, PROSPECT_LOST);
	}
}

uint32_t booth_lost(const struct booth *b)
{
	uint32_t n = 0;

	for (size_t i = 0; i < spool_count(b->spool); i++) {
		const struct spool_record *r = spool_at(b->spool, i);

		n += spool_is_lost(r) && is_missing(b, chainview_prospect(chainlink_view(b->link), r->bytes,
		                                                          r->bytes_len));
	}
	return n;
}
