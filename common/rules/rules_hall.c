/*
 * rules_hall.c: statements about the room, and the next vote (hall.md §3, §5).
 *
 * Invariant: now.statements holds the signed parts of all statements, in chain order.
 */
#include "common/rules/state.h"

#include "common/base/reader.h"
#include "common/ledger/amend.h"
#include "common/ledger/statement.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

bool election_next_statement(const struct election *e, size_t *at, struct statement *out)
{
	const struct params_blob *all = &e->now.statements;
	struct reader r;
	enum status st;

	if (*at >= all->len)
		return false;
	reader_init(&r, all->bytes + *at, all->len - *at);
	st = statement_read(&r, out, e->m->format);
	assert(st == ST_OK);
	*at += r.pos;
	return true;
}

unsigned int election_statements(const struct election *e)
{
	struct statement s;
	unsigned int count = 0;

	for (size_t at = 0; election_next_statement(e, &at, &s);)
		count++;
	return count;
}

unsigned int election_statements_seen(const struct election *e)
{
	return e->now.successor.is_recorded ? e->now.successor.statements : election_statements(e);
}

unsigned int election_statements_by(const struct election *e, const struct report_party *by)
{
	struct statement s;
	unsigned int count = 0;

	for (size_t at = 0; election_next_statement(e, &at, &s);)
		count += party_slot(&s.by) == party_slot(by);
	return count;
}

/* The old list stays until no rollback can need it. */
static enum status keep_statement(struct election *e, const struct tx_signed *sig)
{
	const struct params_blob old = e->now.statements;
	uint8_t *all = malloc(old.len + sig->body_len);

	if (all == NULL || state_own(e, all, free) != ST_OK)
		return ST_NO_MEMORY;
	if (old.len > 0)
		memcpy(all, old.bytes, old.len);
	memcpy(all + old.len, sig->body, sig->body_len);
	e->now.statements = (struct params_blob){ .bytes = all, .len = old.len + sig->body_len };
	return old.len > 0 ? state_spend(e, old.bytes) : ST_OK;
}

/* hall.md 3.2, 3.5 */
enum status rule_statement(struct election *e, const struct tx *tx)
{
	struct statement s;
	enum status st = statement_decode(&s, tx, e->m->format);

	if (st != ST_OK)
		return st;
	if (s.number != election_statements_by(e, &s.by) + 1)
		return ST_ORDER;
	for (size_t i = 0; i < s.count; i++)
		if (statement_entry_at(&s, i).decisions > e->now.decisions)
			return ST_RANGE;
	return keep_statement(e, &s.sig);
}

/* hall.md 5.2, 5.3 */
enum status rule_next_vote(struct election *e, const struct tx *tx)
{
	struct state_successor *next = &e->now.successor;
	struct amend_next_vote msg;
	enum status st = amend_next_vote_decode(&msg, tx, e->m->format);

	if (st != ST_OK)
		return st;
	if (next->is_recorded)
		return ST_DUPLICATE;
	if (next->is_in_cancel && memcmp(next->id, msg.successor, sizeof(next->id)) != 0)
		return ST_ELECTION;
	if (msg.statements > election_statements(e))
		return ST_RANGE;
	next->statements = msg.statements;
	memcpy(next->id, msg.successor, sizeof(next->id));
	next->is_recorded = true;
	return ST_OK;
}

const uint8_t *election_successor(const struct election *e)
{
	return e->now.successor.is_recorded ? e->now.successor.id : NULL;
}
