/*
 * booth_vote.c: looking a voter up, locking, casting and testing: see booth_impl.h.
 *
 * Invariant: EV_LOCKED is answered only after the record is on the disk and the slip's top half is
 * written; a ballot is submitted only after its signed transaction is on the disk.
 */
#include "voter-client/kiosk/booth/booth_impl.h"

#include "common/base/crash.h"
#include "common/net/lookup.h"
#include "common/view/public_page.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static struct session_event event_of(enum session_event_kind kind)
{
	return (struct session_event){ .kind = kind };
}

/* --- who ------------------------------------------------------------------------------------- */

/* What the code of the card that was typed leads to. */
static enum status derive(const struct booth *b, struct credential *out)
{
	const struct session *s = b->session;

	return session_is_belenios(s) ?
	       credential_derive_belenios(out, b->m->suite, b->m->belenios.uuid, s->belenios_code) :
	       credential_derive(out, b->m->suite, b->m->election_id, &s->code);
}

/* The record of a ballot of this credential that was cast here and is not on the chain yet. */
static const struct spool_record *find_waiting(const struct booth *b, const uint8_t *credential)
{
	const struct chainview *view = chainlink_view(b->link);
	size_t len = group_element_len(b->m->suite);
	struct ballot ballot;
	struct tx tx;

	for (size_t i = 0; i < spool_count(b->spool); i++) {
		const struct spool_record *r = spool_at(b->spool, i);

		if (r->state == SPOOL_CAST_REQUESTED && tx_decode(&tx, r->bytes, r->bytes_len) == ST_OK &&
		    ballot_decode(&ballot, b->m, &tx) == ST_OK &&
		    memcmp(ballot.credential, credential, len) == 0 &&
		    chainview_prospect(view, r->bytes, r->bytes_len) == PROSPECT_OPEN)
			return r;
	}
	return NULL;
}

/* Two ballots of one card that wait would race, and the wrong one could win. */
static void look_for_waiting(const struct booth *b, struct session_found *found)
{
	const struct spool_record *r = find_waiting(b, b->voter->credential.key_bytes);
	char number[BALLOT_TRACKER_TEXT];

	found->waiting_tracker = NULL;
	found->is_refused = false;
	if (r == NULL)
		return;
	found->waiting_tracker = r->tracker;
	found->is_refused = chainlink_is_refused(b->link, r->tracker);
	ballot_tracker_format(number, r->tracker);
	booth_tell(b, "waiting", number);
}

struct session_event booth_lookup(struct booth *b, struct session_found *found)
{
	const struct election *e = chainview_election(chainlink_view(b->link));
	const struct roll *roll = e == NULL ? NULL : election_roll(e);
	struct voter *v = b->voter;
	struct session_event ev = event_of(EV_UNKNOWN);
	struct ballot_record live;
	struct election_day day;
	struct roll_entry entry;

	mem_wipe(v, sizeof(*v));
	if (roll == NULL || election_give_names(e) != ST_OK || derive(b, &v->credential) != ST_OK)
		return ev;
	v->index = roll_find(roll, v->credential.key_bytes);
	if (v->index == ROLL_NONE) {
		ev.value = election_was_card(e, v->credential.key_bytes);
		return ev;
	}
	roll_at(roll, v->index, &entry);
	found->style = entry.style;
	found->weight = entry.weight;
	for (uint16_t i = 0; i < b->m->styles[entry.style].contests_len; i++) {
		const uint16_t contest = b->m->styles[entry.style].contests[i].contest;
		uint16_t order[LIMIT_OPTIONS];
		const uint16_t named = election_option_order(e, order, entry.key, contest);

		session_found_order(found, i, order, named);
	}
	found->fingerprint = credential_fingerprint(b->m->election_id, entry.key,
	                                            group_element_len(b->m->suite));
	found->live_tracker = NULL;
	if (election_find_voter(e, v->index, &live) == ST_OK) {
		v->has_live = true;
		memcpy(v->live, live.tracker, sizeof(v->live));
		found->live_tracker = v->live;
	}
	found->notices = b->notices;
	found->notices_len = election_notices(e, b->session->set.language, b->notices);
	election_day(e, &day);
	found->may_miss_notices = day.notices >= LIMIT_NOTICES;
	look_for_waiting(b, found);
	ev.kind = EV_FOUND;
	ev.found = found;
	return ev;
}

struct session_event booth_old_slip(struct booth *b)
{
	struct voter *v = b->voter;
	const uint8_t *key = chainview_slip_key(chainlink_view(b->link), v->index);
	bool is_good;

	is_good = key != NULL &&
	          slip_secret_derive(&v->old_slip, b->m->suite, b->m->election_id,
	                             &b->session->code) == ST_OK &&
	          mem_is_equal(key, v->old_slip.key_bytes, group_element_len(b->m->suite));
	if (!is_good)
		credential_wipe(&v->old_slip);
	return event_of(is_good ? EV_OLD_GOOD : EV_OLD_BAD);
}

/* --- lock ------------------------------------------------------------------------------------ */

struct ballot_intent booth_intent(const struct booth *b, const uint8_t *device)
{
	const struct voter *v = b->voter;
	bool replaces = v->has_live && b->m->revote == REVOTE_LAST;

	return (struct ballot_intent){
		.style = b->session->style, .credential = &v->credential, .blinding = v->blinding,
		.device = device, .replaced = replaces ? v->live : NULL,
		.old_slip = replaces ? &v->old_slip.secret : NULL,
		.slip = b->m->revote == REVOTE_LAST ? &v->slip.secret : NULL,
		.device_secret = b->c.key->device_secret,
		.device_secret_len = sizeof(b->c.key->device_secret),
		.room = b->room,
	};
}

/* A fresh secret code for this ballot's slip. */
static void draw_slip(struct booth *b)
{
	struct voter *v = b->voter;

	if (b->m->revote != REVOTE_LAST)
		return;
	do
		credential_code_generate(&v->slip_code);
	while (slip_secret_derive(&v->slip, b->m->suite, b->m->election_id, &v->slip_code) != ST_OK);
}

/* Is the slip's secret a file?  A printed one is the voter's alone. */
static bool keeps_secret(const struct booth *b)
{
	return b->m->revote == REVOTE_LAST && b->c.printer == NULL;
}

/* Voters are sent to the page of the first trustee whose computer answers. */
static void choose_hall_page(struct booth *b)
{
	char url[PUBLIC_PAGE_URL_BYTES];

	b->hall_page[0] = '\0';
	for (uint16_t i = 0; b->c.has_hall_page && i < b->m->trustees_len; i++) {
		struct address address = b->m->trustees[i].address;

		if (!chainlink_has_heard(b->link, i, b->now_ms))
			continue;
		lookup_follow_move(&address);
		address.base += PUBLIC_PAGE_PORT;
		public_page_url(url, &address);
		if (strlen(url) < sizeof(b->hall_page))
			memcpy(b->hall_page, url, strlen(url) + 1);
		return;
	}
}

/* Encrypt, and keep the record; then the paper. */
static enum status lock(struct booth *b)
{
	struct voter *v = b->voter;
	uint8_t before[32], blinding[32], device[32];
	uint32_t sequence = spool_next(b->spool, before);
	const struct ballot_intent intent = booth_intent(b, device);
	size_t len;
	enum status st;

	choose_hall_page(b);
	draw_slip(b);
	rng_bytes(v->blinding, sizeof(v->blinding));
	rng_bytes(blinding, sizeof(blinding));
	slip_device(device, b->c.session.kiosk, sequence, before, blinding);
	len = session_selections(b->session, v->selections);
	st = ballot_lock(&b->locked, b->setup, &intent, v->selections, len);
	mem_wipe(v->selections, sizeof(v->selections));
	if (st != ST_OK)
		return st;
	crash_point("lock-made");
	if ((st = spool_seal(b->spool, b->locked->tracker, blinding, b->locked->wire,
	                     b->locked->body_len)) != ST_OK)
		return st;
	b->sequence = sequence;
	crash_point("lock-sealed");
	if ((st = booth_write_slip(b, spool_at(b->spool, sequence - 1), SLIP_TOP_ONLY, SLIP_VOID,
	                           0)) != ST_OK)
		return st;
	return keeps_secret(b) ? booth_write_secret(b, b->locked->tracker, &v->slip_code) : ST_OK;
}

static void tell_papers(const struct booth *b)
{
	char number[BALLOT_TRACKER_TEXT], path[LIMIT_PATH_BYTES];

	ballot_tracker_format(number, b->locked->tracker);
	booth_tell(b, "tracker", number);
	if (booth_path(b, path, PAPER_SLIP, b->locked->tracker) == ST_OK)
		booth_tell(b, "slip", path);
	if (keeps_secret(b) && booth_path(b, path, PAPER_SECRET, b->locked->tracker) == ST_OK)
		booth_tell(b, "slip-secret", path);
}

static struct session_event tell_locked(const struct booth *b)
{
	struct session_event ev = event_of(EV_LOCKED);

	tell_papers(b);
	ev.tracker = b->locked->tracker;
	return ev;
}

bool booth_lock(struct booth *b, struct session_event *answer)
{
	enum status st = b->setup == NULL ? ST_PHASE : lock(b);

	if (st != ST_OK) {
		booth_void(b);
		booth_break(b, "lock", st);
		*answer = event_of(EV_FAILED);
		return true;
	}
	crash_point("lock-slip");
	if (booth_print_lock(b, spool_at(b->spool, b->sequence - 1)))
		return false;
	*answer = tell_locked(b);
	return true;
}

void booth_locked(struct booth *b)
{
	struct session_event ev = tell_locked(b);

	booth_step(b, &ev);
}

/* --- cast ------------------------------------------------------------------------------------ */

static void drop_locked(struct booth *b)
{
	ballot_locked_free(b->locked);
	b->locked = NULL;
}

static void keep_smart(struct booth *b)
{
	memcpy(b->voter->smart, b->locked->smart, sizeof(b->voter->smart));
	if (b->voter->smart[0] != '\0')
		booth_tell(b, "smart-tracker", b->voter->smart);
}

struct session_event booth_sign(struct booth *b)
{
	struct session_event ev = event_of(EV_SIGNED);
	/* The device commitment stands in the ballot; the intent need not repeat it. */
	const struct ballot_intent intent = booth_intent(b, NULL);
	const struct spool_record *r;
	enum status st = ballot_cast(b->locked, b->setup, &intent);

	crash_point("cast-signed");
	if (st == ST_OK)
		st = spool_change(b->spool, b->sequence, SPOOL_CAST_REQUESTED, b->locked->wire,
		                  b->locked->wire_len);
	crash_point("cast-recorded");
	r = spool_at(b->spool, b->sequence - 1);
	if (st != ST_OK) {
		booth_void(b);
		booth_break(b, "cast", st);
		ev.kind = EV_FAILED;
		ev.value = r->state != SPOOL_VOID;   /* the disk may say that it is cast */
		return ev;
	}
	keep_smart(b);
	drop_locked(b);
	(void)booth_bring(b, r);   /* if not now, then later, as one that is pending */
	b->is_casting = true;
	ev.smart = b->voter->smart[0] == '\0' ? NULL : b->voter->smart;
	return ev;
}

/* --- test ------------------------------------------------------------------------------------ */

static void print_end(struct booth *b, const struct spool_record *r, enum slip_fate fate)
{
	struct slip slip;

	booth_slip(b, &slip, r, SLIP_DECIDED, fate, 0);
	booth_print_end(b, &slip);
}

/* The signed opening: a whole test transaction. */
static enum status open_and_sign(struct booth *b, uint8_t **out, size_t *len)
{
	size_t cap = ballot_test_wire_len(b->setup, b->locked->style);
	struct signable m = { .purpose = tx_purpose(TX_TEST), .group = b->m->suite,
	                     .election_id = b->m->election_id, .y = b->setup->y_bytes,
	                     .y_len = b->setup->y_len };
	enum status st;

	*out = malloc(cap);
	if (*out == NULL)
		return ST_NO_MEMORY;
	if ((st = ballot_open_test(b->locked, b->c.session.kiosk, b->sign_key, *out, cap,
	                           len)) != ST_OK)
		return st;
	assert(*len + SIGN_BYTES <= cap);
	m.body = *out + 1;
	m.body_len = *len - 1;
	sign_message(b->sign, *out + *len, &m);
	*len += SIGN_BYTES;
	return ST_OK;
}

/* What the opening itself says, not what the session chose. */
static enum status read_opening(const struct booth *b, const uint8_t *wire, size_t len,
                                uint32_t *values, size_t *count)
{
	struct ballot_test t;
	struct tx tx;
	enum status st;

	if ((st = tx_decode(&tx, wire, len)) != ST_OK ||
	    (st = ballot_test_decode(&t, b->m, &tx)) != ST_OK)
		return st;
	*count = t.body.ciphertexts_len;
	for (size_t i = 0; i < *count; i++)
		values[i] = ballot_test_selection(&t, b->m, i);
	return ST_OK;
}

static enum status test(struct booth *b, uint32_t *values, size_t *count)
{
	const struct spool_record *r;
	char path[LIMIT_PATH_BYTES];
	uint8_t *wire = NULL;
	size_t len;
	enum status st;

	if ((st = open_and_sign(b, &wire, &len)) != ST_OK ||
	    (st = spool_change(b->spool, b->sequence, SPOOL_TESTED, wire, len)) != ST_OK)
		goto out;
	crash_point("test-recorded");
	r = spool_at(b->spool, b->sequence - 1);
	if ((st = booth_open_paper(b, r)) != ST_OK ||
	    (st = read_opening(b, wire, len, values, count)) != ST_OK)
		goto out;
	print_end(b, r, SLIP_TESTED);
	crash_point("test-slip");
	if ((st = booth_path(b, path, PAPER_OPENING, r->tracker)) == ST_OK)
		booth_tell(b, "opening", path);
	booth_tell(b, "fate", slip_fate_name(SLIP_TESTED));
out:
	free(wire);
	return st;
}

struct session_event booth_test(struct booth *b, uint32_t *values)
{
	struct session_event ev = event_of(EV_OPENED);
	uint32_t used;
	enum status st = test(b, values, &ev.values_len);

	drop_locked(b);
	if (st != ST_OK) {
		booth_void(b);
		booth_break(b, "test", st);
		return event_of(EV_FAILED);
	}
	b->sequence = 0;
	events_visit(b->c.events, VISIT_TESTED);
	used = spool_count_in(b->spool, SPOOL_TESTED);
	ev.values = values;
	ev.number = used < b->m->tests_per_kiosk ? b->m->tests_per_kiosk - used : 0;
	return ev;
}

/* --- end ------------------------------------------------------------------------------------- */

void booth_void(struct booth *b)
{
	const struct spool_record *r;
	enum status st;

	drop_locked(b);
	if (b->sequence == 0)
		return;
	r = spool_at(b->spool, b->sequence - 1);
	b->sequence = 0;
	if (r->state != SPOOL_SEALED)
		return;   /* it was decided before something failed */
	if ((st = booth_make_void(b, r)) != ST_OK) {
		booth_break(b, "void", st);
		return;
	}
	print_end(b, r, SLIP_VOID);
	events_visit(b->c.events, VISIT_VOID);
	booth_tell(b, "fate", slip_fate_name(SLIP_VOID));
}

void booth_forget(struct booth *b)
{
	drop_locked(b);
	if (b->room != NULL)
		ballot_room_wipe(b->room);
	mem_wipe(b->voter, sizeof(*b->voter));
	b->is_casting = false;
	b->sequence = 0;
	if (b->c.face != NULL)
		b->c.face->forget(b->c.face->ctx);
}
