/*
 * rules_format2.c: state transitions that format 2 added: roll corrections, late ballots, notices,
 * cancellation, decisions and reports (protocol.md §7).
 *
 * Invariant: a voter's credential (a "key") that has left the roll never returns.  Each notice
 * number and each decision number is used once.  A report number is used once for each pair of
 * reporter and reported party.
 */
#include "common/rules/state.h"

#include "common/base/alloc.h"
#include "common/ledger/amend.h"
#include "common/rules/check_amend.h"
#include "crypto/hash.h"
#include "crypto/mem.h"

#include <stdlib.h>
#include <string.h>

/* --- the roll -------------------------------------------------------------------------------- */

static void drop_roll(void *object)
{
	roll_free(object);
}

/* Records that this credential has left the roll, so that it cannot be added again. */
static enum status put_former(struct election *e, const uint8_t *key)
{
	uint8_t hash[HASH256_BYTES];

	hash256(hash, key, group_element_len(e->m->suite));
	return index_put(&e->former, e->journal, hash);
}

bool election_was_card(const struct election *e, const uint8_t *key)
{
	uint8_t hash[HASH256_BYTES];

	hash256(hash, key, group_element_len(e->m->suite));
	return index_find(&e->former, hash) != NULL;
}

/* Counts the removed or added roll entries for each district ("unit").  `keys` holds one record of
 * `stride` bytes per entry, which begins with the entry's credential. */
static enum status count_units(struct election *e, const struct roll *roll, const uint8_t *keys,
                               size_t len, size_t stride, bool is_struck)
{
	enum status st = journal_keep(e->journal, e->units, sizeof(e->units));
	struct roll_entry entry;

	for (size_t at = 0; at < len && st == ST_OK; at += stride) {
		struct state_unit *unit;

		roll_at(roll, roll_find(roll, keys + at), &entry);
		unit = &e->units[e->m->styles[entry.style].unit];
		if (is_struck)
			unit->struck++;
		else
			unit->added++;
	}
	return st;
}

/* protocol.md 7.4. */
enum status rule_roll_change(struct election *e, const struct tx *tx)
{
	size_t key_len = group_element_len(e->m->suite), entry_len = roll_entry_len(e->m->suite);
	struct amend_roll msg;
	struct roll *roll = NULL;
	enum status st;

	if ((st = amend_roll_decode(&msg, tx)) != ST_OK)
		return st;
	if (e->now.roll == NULL || !mem_is_equal(msg.root, e->now.roll->root, 32))
		return ST_ROLL;
	for (size_t at = 0; at < msg.added_len; at += entry_len)
		if (election_was_card(e, msg.added + at))
			return ST_DUPLICATE;
	if ((st = roll_correct(&roll, NULL, e->now.roll, msg.struck, msg.struck_len / key_len,
	                       msg.added, msg.added_len / entry_len)) != ST_OK ||
	    (st = state_own(e, roll, drop_roll)) != ST_OK)
		return st;
	if (!mem_is_equal(msg.new_root, roll->root, 32) || msg.count != roll->count ||
	    msg.weight_sum != roll->weight_sum)
		return ST_ROLL;
	for (size_t at = 0; at < msg.struck_len; at += key_len)
		if ((st = put_former(e, msg.struck + at)) != ST_OK)
			return st;
	if ((st = count_units(e, e->now.roll, msg.struck, msg.struck_len, key_len, true)) != ST_OK ||
	    (st = count_units(e, roll, msg.added, msg.added_len, entry_len, false)) != ST_OK ||
	    (st = state_spend(e, e->now.roll)) != ST_OK)   /* now needed only for a rollback */
		return st;
	e->now.roll = roll;
	e->now.roll_changes++;
	e->now.struck += (uint32_t)(msg.struck_len / key_len);
	e->now.added += (uint32_t)(msg.added_len / entry_len);
	return ST_OK;
}

/* protocol.md 7.6, 7.25. */
static enum status change_card(struct election *e, struct amend_card msg)
{
	struct roll_entry entry;
	struct roll *roll = NULL;
	enum status st;

	if (msg.place >= e->now.roll->count)
		return ST_RANGE;
	roll_at(e->now.roll, msg.place, &entry);
	if (!mem_is_equal(entry.key, msg.old_key, msg.old_len))
		return ST_KEY;
	if (e->votes[msg.place].ballots > 0)
		return ST_VOTED;
	if (roll_is_removed(e->now.roll, msg.place))
		return ST_ROLL;
	if (roll_is_paper(e->now.roll, msg.place) && msg.reason != CARD_REMOVED)
		return ST_VOTED;
	if (e->now.cards[msg.reason - 1] >= e->m->day.card_changes[msg.reason - 1])
		return ST_QUOTA;
	if (election_was_card(e, msg.new_key))
		return ST_DUPLICATE;
	if ((st = roll_change_card(&roll, e->now.roll, msg.place, msg.new_key,
	                           (enum card_reason)msg.reason)) != ST_OK ||
	    (st = state_own(e, roll, drop_roll)) != ST_OK ||
	    (st = put_former(e, msg.old_key)) != ST_OK)
		return st;
	e->now.roll = roll;
	e->now.cards[msg.reason - 1]++;
	e->now.step_over = true;   /* the roll has changed, so a new snapshot is needed */
	return ST_OK;
}

/* protocol.md 7.24. */
enum status rule_card_change(struct election *e, const struct tx *tx)
{
	struct amend_card msg;
	enum status st = amend_card_decode(&msg, tx);

	for (size_t i = 0; st == ST_OK && i < msg.count; i++)
		st = change_card(e, amend_card_at(&msg, i));
	return st;
}

/* --- closing time and late ballots ----------------------------------------------------------- */

/* protocol.md 7.13, 7.27. */
enum status rule_extend(struct election *e, const struct tx *tx)
{
	struct amend_extend msg;
	enum status st = amend_extend_decode(&msg, tx);

	if (st != ST_OK)
		return st;
	if (e->now.closes == 0 || msg.closes < e->now.closes ||
	    msg.members_close < e->now.members_close || msg.members_close > msg.closes ||
	    (msg.closes == e->now.closes && msg.members_close == e->now.members_close))
		return ST_TIME;
	e->now.members_close = msg.members_close;
	e->now.closes = msg.closes;
	return ST_OK;
}

uint64_t election_finish_time(const struct election *e)
{
	const uint64_t closed = manifest_keeps_hours(e->m) && e->now.closes != 0 ? e->now.closes
	                                                                      : e->now.close_time;

	return closed == 0 ? 0 : closed + e->m->day.finish_minutes;
}

/* May the current block hold a ballot that no close-of-poll report lists (protocol.md 7.13)? */
static bool is_in_time(const struct election *e)
{
	const uint64_t end = election_finish_time(e);

	return end == 0 || e->now.time < end;
}

/* After the finish time, a close-of-poll report must list the ballot (protocol.md 7.7, 7.13). */
enum status rule_late(const struct election *e, const uint8_t tracker[static 32])
{
	if (!manifest_has_finish(e->m) || is_in_time(e))
		return ST_OK;
	return index_find(&e->listed, tracker) != NULL ? ST_OK : ST_PHASE;
}

/* protocol.md 7.26. */
bool election_is_closed_to_members(const struct election *e, uint64_t minutes)
{
	return manifest_has_paper(e->m) && e->now.members_close < e->now.closes &&
	       minutes >= (uint64_t)e->now.members_close + e->m->day.finish_minutes;
}

/* Records the block's time if it could have held a ballot, for election_could_hold. */
void rule_room(struct election *e)
{
	if (election_is_closed_to_members(e, e->now.time))
		return;   /* formats-evidence.md 2.5 */
	if (e->now.alone || (e->now.phase != PHASE_OPEN && e->now.phase != PHASE_CLOSED))
		return;
	e->now.listed_time = e->now.time;
	if (is_in_time(e))
		e->now.room_time = e->now.time;   /* any ballot, not only a listed one */
}

bool election_could_hold(const struct election *e, const uint8_t tracker[static 32],
                         uint64_t since)
{
	if (!manifest_has_finish(e->m))
		return since <= e->now.end_time;
	return since <= (index_find(&e->listed, tracker) != NULL ? e->now.listed_time
	                                                         : e->now.room_time);
}

/* Stores the undelivered ballots that a close-of-poll report lists (protocol.md 7.10, 7.13). */
enum status rule_waiting(struct election *e, const struct tx_closing *msg,
                         struct state_device *device)
{
	enum status st;

	if (msg->by.count > 0 && msg->by.count < e->m->threshold)
		return ST_THRESHOLD;
	if (msg->waiting_len == 0)
		return ST_OK;
	if (!is_in_time(e) && msg->by.count == 0)
		return ST_THRESHOLD;
	/* The trackers of the kiosk's waiting ballots are indexed only until the `end` transaction.
	 * After it no ballot is accepted, whether a close-of-poll report lists it or not. */
	for (size_t i = 0; e->now.phase == PHASE_CLOSED && i < msg->waiting_len; i++) {
		st = index_put(&e->listed, e->journal, msg->waiting + i * TX_HASH_BYTES);
		if (st != ST_OK && st != ST_DUPLICATE)   /* another kiosk listed this tracker */
			return st;
	}
	return state_blob(e, &device->waiting, msg->waiting, msg->waiting_len * TX_HASH_BYTES);
}

uint32_t election_kiosk_waiting(const struct election *e, unsigned int kiosk)
{
	const struct params_blob *waiting = &e->devices[kiosk < LIMIT_KIOSKS ? kiosk : 0].waiting;
	uint32_t count = 0;

	for (size_t at = 0; kiosk < LIMIT_KIOSKS && at < waiting->len; at += TX_HASH_BYTES) {
		const uint8_t *tracker = waiting->bytes + at;
		const struct tracker_record *r = index_find(&e->trackers, tracker);

		if (r == NULL || r->is_test || memcmp(r->tracker, tracker, sizeof(r->tracker)) != 0)
			count++;
	}
	return count;
}

bool election_is_owing(const struct election *e, unsigned int kiosk)
{
	return kiosk < LIMIT_KIOSKS && e->devices[kiosk].id.known &&
	       (!e->devices[kiosk].closed || election_kiosk_waiting(e, kiosk) > 0);
}

uint64_t election_may_end(const struct election *e)
{
	if (!manifest_keeps_hours(e->m) || e->now.phase != PHASE_CLOSED ||
	    e->m->day.closes_automatically)
		return election_finish_time(e);
	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++)
		if (election_is_owing(e, k))
			return election_finish_time(e);
	return 0;
}

/* `end` must name every kiosk whose report or ballots are missing (protocol.md 7.13, A3). */
enum status rule_owing(const struct election *e, const struct tx_end *msg)
{
	size_t at = 0;

	if (!manifest_has_finish(e->m))
		return ST_OK;
	if (e->now.time < election_may_end(e))
		return ST_EARLY;
	for (size_t i = 0; i < msg->kiosks_len; i++)
		if (tx_end_kiosk(msg, i) >= LIMIT_KIOSKS || !e->devices[tx_end_kiosk(msg, i)].id.known)
			return ST_ROLE;
	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++) {
		while (at < msg->kiosks_len && tx_end_kiosk(msg, at) < k)
			at++;
		if (election_is_owing(e, k) && (at == msg->kiosks_len || tx_end_kiosk(msg, at) != k))
			return ST_OWING;
	}
	return ST_OK;
}

/* --- notices, decisions and reports ---------------------------------------------------------- */

/* Appends a notice or decision to a list of len entries, which is kept for kiosks and the result to
 * show.  The state hash does not cover the list, but it covers the ids of these transactions. */
static enum status keep_notice(struct election *e, struct state_notice **list, size_t len,
                               const struct amend_notice *msg)
{
	char texts[LIMIT_LANGUAGES * (LIMIT_REPORT_TEXT + 1)];
	struct state_notice *entries = *list, kept = {
		.kind = msg->kind, .contest = msg->contest, .option = msg->option,
	};
	size_t texts_len = 0;
	enum status st;

	for (unsigned int i = 0; i < msg->texts.count; i++) {
		memcpy(texts + texts_len, msg->texts.text[i], msg->texts.len[i]);
		texts_len += msg->texts.len[i];
		texts[texts_len++] = '\0';
	}
	if (len == state_notice_room(len)) {   /* the old list stays, for a rollback */
		if ((entries = alloc_zero(state_notice_room(len + 1), sizeof(*entries))) == NULL ||
		    state_own(e, entries, free) != ST_OK)
			return ST_NO_MEMORY;
		if (len > 0)
			memcpy(entries, *list, len * sizeof(*entries));
	}
	if ((st = state_blob(e, &kept.texts, texts, texts_len)) != ST_OK)
		return st;
	/* Nothing reads beyond len, so a rollback need not restore this entry. */
	entries[len] = kept;
	*list = entries;
	return ST_OK;
}

/* Checks a notice that names a placeholder candidate.  It must name the contest's next unnamed
 * placeholder, before the polls open and within the limit on notices (protocol.md 7.16). */
static enum status may_name(const struct election *e, const struct amend_notice *msg)
{
	if (e->now.phase >= PHASE_OPEN)
		return ST_PHASE;
	if (e->now.notices >= LIMIT_NOTICES)
		return ST_QUOTA;
	return msg->option == election_named(e, msg->contest) ? ST_OK : ST_ORDER;
}

/* protocol.md 7.16 */
enum status rule_notice(struct election *e, const struct tx *tx)
{
	struct amend_notice msg;
	enum status st = amend_notice_decode(&msg, tx, e->m->languages_len);

	if (st != ST_OK)
		return st;
	if (msg.number != e->now.notices + 1)
		return ST_ORDER;
	if (msg.kind == NOTICE_NAMED && (st = may_name(e, &msg)) != ST_OK)
		return st;
	if ((st = keep_notice(e, &e->now.notice, e->now.notices, &msg)) != ST_OK)
		return st;
	e->now.notices++;
	if (msg.kind == NOTICE_CALLED_OFF)
		e->now.called_off |= UINT64_C(1) << msg.contest;
	return ST_OK;
}

/* protocol.md 7.16. */
enum status rule_decision(struct election *e, const struct tx *tx)
{
	struct amend_notice msg;
	enum status st = amend_notice_decode(&msg, tx, e->m->languages_len);

	if (st != ST_OK)
		return st;
	if (msg.number != e->now.decisions + 1)
		return ST_ORDER;
	if ((st = keep_notice(e, &e->now.decision, e->now.decisions, &msg)) != ST_OK)
		return st;
	e->now.decisions++;
	return ST_OK;
}

/* protocol.md 7.17 */
enum status rule_cancel(struct election *e, const struct tx *tx)
{
	(void)tx;   /* check_amend.c has validated the payload */
	return rule_enter(e, PHASE_CANCELLED);
}

bool rule_has_party(const struct election *e, const struct report_party *p)
{
	return p->role == PARTY_KIOSK ? e->devices[p->index].id.known : check_has_party(e->m, p);
}

/* The bit set of the report numbers that `by` has used for reports about `about`. */
static uint16_t *numbers_of(const struct election *e, const struct report_party *by,
                            const struct report_party *about)
{
	return &e->reports->numbers[party_slot(by)][about != NULL ? party_slot(about)
	                                                          : (unsigned int)PARTY_SLOTS];
}

enum status election_report_number(const struct election *e, const struct report_party *by,
                                   const struct report_party *about, uint8_t *out)
{
	const uint16_t used = *numbers_of(e, by, about);

	for (*out = 0; *out < AMEND_REPORTS; (*out)++)
		if ((used >> *out & 1u) == 0)
			return ST_OK;
	return ST_QUOTA;
}

/* Applies a report, whose number must be unused (protocol.md 7.15). */
enum status rule_counted_report(struct election *e, const struct tx *tx)
{
	struct amend_report msg;
	uint16_t *numbers, bit, used;
	enum status st = amend_report_decode(&msg, tx);

	if (st != ST_OK)
		return st;
	if (msg.is_about && !rule_has_party(e, &msg.about))
		return ST_ROLE;
	numbers = numbers_of(e, &msg.by, msg.is_about ? &msg.about : NULL);
	bit = (uint16_t)(1u << msg.number);
	if ((*numbers & bit) != 0)
		return ST_DUPLICATE;
	used = (uint16_t)(*numbers | bit);
	return journal_set(e->journal, numbers, &used, sizeof(used));
}
