/*
 * rules_notices.c: notices, decisions on the result, and cancellation (protocol.md 7.16, 7.17).
 *
 * Invariant: each notice number and each decision number is used once.
 */
#include "common/rules/state.h"

#include "common/base/alloc.h"
#include "common/ledger/amend.h"

#include <stdlib.h>
#include <string.h>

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

	if ((kept.has_run_off = msg->run_off != NULL))
		memcpy(kept.run_off, msg->run_off, sizeof(kept.run_off));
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

/* Records a notice, which must have the next number. It may call off a contest, or name a
 * placeholder candidate (protocol.md 7.16). */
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

/* Records a decision on the result, which must have the next number (protocol.md 7.16). */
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

/* Ends the election without a result (protocol.md 7.17). */
enum status rule_cancel(struct election *e, const struct tx *tx)
{
	struct amend_cancel msg;
	enum status st = amend_cancel_decode(&msg, tx, e->m->languages_len);

	if (st != ST_OK)
		return st;
	e->now.successor.is_in_cancel = msg.successor != NULL;
	if (msg.successor != NULL)
		memcpy(e->now.successor.id, msg.successor, sizeof(e->now.successor.id));
	return rule_enter(e, PHASE_CANCELLED);
}
