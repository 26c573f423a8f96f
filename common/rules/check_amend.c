/*
 * check_amend.c: checks the officials' transactions of amend.h against a snapshot of the election's
 * state (protocol.md §7).
 *
 * Invariant: a transaction passes only if the officials or trustees whom its type requires have
 * signed it.  The exception is check_amend_draft, which checks a transaction before it is signed.
 */
#include "common/rules/check_amend.h"

#include "common/ledger/amend.h"
#include "common/ledger/statement.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "crypto/sign.h"

#include <string.h>

/* The transaction being checked.  A draft has zeros in place of its signatures. */
struct amendment {
	const struct election_params *p;
	const struct tx *tx;
	bool is_draft;
};

/* Verifies the signature of an official or of that official's deputy (protocol.md 5.5). */
static enum status official_signed(const struct amendment *l, const uint8_t *body, size_t len,
                                   const struct amend_official *by, const struct card *official,
                                   const struct card *deputy)
{
	const struct signable m = check_message(l->p, l->tx->type, body, len);

	if (l->is_draft)
		return ST_OK;
	if (by->is_deputy && deputy == NULL)
		return ST_ROLE;
	return sign_verify(by->is_deputy ? deputy->sign_key : official->sign_key, by->sig, &m);
}

static enum status both_signed(const struct amendment *l, const struct amend_both *by)
{
	const struct manifest *m = l->p->manifest;
	enum status st;

	if ((st = official_signed(l, by->body, by->body_len, &by->registrar, m->registrar,
	                          m->day.registrar_deputy)) != ST_OK)
		return st;
	return official_signed(l, by->body, by->body_len, &by->officer, m->officer,
	                       m->day.officer_deputy);
}

static enum status cosigned(const struct amendment *l, const struct tx_cosigned *by)
{
	return l->is_draft ? ST_OK : check_cosigned(l->p, l->tx, by);
}

static enum status check_texts(const struct amend_texts *t)
{
	enum status st = ST_OK;

	for (unsigned int i = 0; i < t->count && st == ST_OK; i++)
		st = text_check((const char *)t->text[i], t->len[i], LIMIT_REPORT_TEXT);
	return st;
}

bool check_has_party(const struct manifest *m, const struct report_party *p)
{
	if (p->role == PARTY_TRUSTEE)
		return p->index <= m->trustees_len;
	return p->role != PARTY_NODE || p->index < m->trustees_len;
}

const uint8_t *check_reporter(const struct manifest *m, const struct report_party *by)
{
	if (!check_has_party(m, by))
		return NULL;
	switch (by->role) {
	case PARTY_TRUSTEE:
		return m->trustees[by->index - 1].sign_key;
	case PARTY_NODE:
		return m->trustees[by->index].node_key;
	case PARTY_OFFICER:
		return m->officer->sign_key;
	case PARTY_REGISTRAR:
		return m->registrar->sign_key;
	case PARTY_KIOSK:
		break;
	}
	return NULL;
}

/* --- the roll -------------------------------------------------------------------------------- */

/* A correction changes something, lists the removed keys in order, keeps the vacant places, and is
 * signed by both officials (protocol.md 7.4). */
static enum status check_roll_change(const struct amendment *l)
{
	size_t key_len = group_element_len(l->p->manifest->suite);
	struct amend_roll msg;
	enum status st;

	if ((st = amend_roll_decode(&msg, l->tx)) != ST_OK)
		return st;
	if (msg.struck_len % key_len != 0 || msg.struck_len + msg.added_len == 0)
		return ST_FORMAT;
	if (msg.struck_len / key_len > LIMIT_ROLL_CHUNK)
		return ST_LIMIT;
	for (size_t at = key_len; at < msg.struck_len; at += key_len)
		if (memcmp(msg.struck + at - key_len, msg.struck + at, key_len) >= 0)
			return ST_ORDER;
	for (size_t at = 0; at < msg.struck_len; at += key_len)
		if (manifest_is_vacant_key(l->p->manifest, msg.struck + at))
			return ST_ROLL;   /* `open` needs the vacant places, and removal is final (7.20) */
	if ((st = both_signed(l, &msg.by)) != ST_OK || msg.added_len == 0)
		return st;
	return roll_chunk_check(l->p->manifest, NULL, msg.added, msg.added_len);
}

/* Card changes have a reason that the format allows and valid new credentials, and are signed by
 * both officials (protocol.md 7.6, 7.24). */
static enum status check_card_change(const struct amendment *l)
{
	const struct manifest *m = l->p->manifest;
	const bool has_lists = manifest_has_change_lists(m);
	struct amend_card msg;
	struct element key;
	enum status st;

	if ((st = amend_card_decode(&msg, l->tx)) != ST_OK)
		return st;
	if (msg.old_len != group_element_len(m->suite) || msg.new_len != msg.old_len ||
	    msg.reason < CARD_LOST || msg.reason > (has_lists ? CARD_REMOVED : CARD_ADDED) ||
	    (msg.count > 1 && !has_lists))
		return ST_FORMAT;
	/* The reason must be `added` exactly if the old credential is that of a vacant place, which is
	 * a roll entry reserved for a late voter (protocol.md 7.21).  Formats without vacant places
	 * therefore reject this reason. */
	for (size_t i = 0; i < msg.count; i++)
		if ((msg.reason == CARD_ADDED) != manifest_is_vacant_key(m, amend_card_at(&msg, i).old_key))
			return ST_FORMAT;
	st = both_signed(l, &msg.by);
	for (size_t i = 0; st == ST_OK && i < msg.count; i++)
		if ((st = group_decode_var(m->suite, &key, amend_card_at(&msg, i).new_key)) == ST_OK &&
		    group_is_identity(m->suite, &key))
			st = ST_IDENTITY;
	return st;
}

/* --- closing time, notices and cancellation -------------------------------------------------- */

/* An extension names the last phase change, and is signed by enough trustees (protocol.md 7.13). */
static enum status check_extend(const struct amendment *l)
{
	struct amend_extend msg;
	enum status st = amend_extend_decode(&msg, l->tx);

	if (st != ST_OK)
		return st;
	if ((msg.members_close != 0) != manifest_has_paper(l->p->manifest))
		return ST_FORMAT;   /* protocol.md 7.27 */
	if (!mem_is_equal(msg.anchor, l->p->anchor, sizeof(l->p->anchor)))
		return ST_HASH;
	return cosigned(l, &msg.by);
}

/* Checks that the notice's contest and option exist.  Either may be AMEND_WHOLE, but if the contest
 * is, the option must be too. */
static enum status check_subject(const struct manifest *m, const struct amend_notice *n,
                                 bool is_decision)
{
	if (n->contest == AMEND_WHOLE)
		return n->option == AMEND_WHOLE ? ST_OK : ST_RANGE;
	if (n->contest >= (is_decision ? m->posts_len : m->contests_len))   /* slate.md 1.1 */
		return ST_RANGE;
	return n->option == AMEND_WHOLE || n->option < m->contests[n->contest].options_len ? ST_OK
	                                                                                   : ST_RANGE;
}

static int max_notice_kind(const struct manifest *m)
{
	return manifest_has_late_names(m) ? NOTICE_NAMED : NOTICE_CALLED_OFF;
}

static int max_decision_kind(const struct manifest *m)
{
	return m->format >= MANIFEST_FORMAT_10 ? DECISION_RUN_OFF : DECISION_OTHER;
}

/* run-off.md 2.1 */
static enum status check_run_off(const struct manifest *m, const struct amend_notice *n)
{
	if (n->option == AMEND_WHOLE || !manifest_allows_run_off(&m->contests[n->contest]) ||
	    outcome_is_reopen(&m->contests[n->contest].outcome, n->option))
		return ST_RANGE;
	return n->run_off != NULL && mem_is_equal(n->run_off, m->election_id, sizeof(m->election_id)) ?
	           ST_ELECTION :
	           ST_OK;
}

/* A notice or decision has a kind that fits its contest and option, and is signed by the officer
 * and enough trustees (protocol.md 7.16). */
static enum status check_notice(const struct amendment *l)
{
	const struct manifest *m = l->p->manifest;
	bool is_decision = l->tx->type == TX_DECISION;
	struct amend_notice msg;
	enum status st;

	if ((st = amend_notice_decode(&msg, l->tx, m->languages_len)) != ST_OK ||
	    (st = check_subject(m, &msg, is_decision)) != ST_OK ||
	    (st = check_texts(&msg.texts)) != ST_OK)
		return st;
	if (msg.kind < 1 || msg.kind > (is_decision ? max_decision_kind(m) : max_notice_kind(m)))
		return ST_FORMAT;
	if (msg.kind == DECISION_RUN_OFF && (st = check_run_off(m, &msg)) != ST_OK)
		return st;
	if (!is_decision && (msg.contest == AMEND_WHOLE ||
	                     ((msg.kind == NOTICE_WITHDRAWAL || msg.kind == NOTICE_NAMED) &&
	                      msg.option == AMEND_WHOLE) ||
	                     (msg.kind == NOTICE_CALLED_OFF && msg.option != AMEND_WHOLE)))
		return ST_RANGE;
	if (!is_decision && msg.kind == NOTICE_WITHDRAWAL &&   /* protocol.md 7.16 */
	    outcome_is_reopen(&m->contests[msg.contest].outcome, msg.option))
		return ST_RANGE;
	if ((st = official_signed(l, msg.body, msg.body_len, &msg.officer, m->officer,
	                          m->day.officer_deputy)) != ST_OK)
		return st;
	return cosigned(l, &msg.by);
}

/* A cancellation has valid texts, names the last phase change, and is signed by enough trustees
 * (protocol.md 7.17). */
static enum status check_cancel(const struct amendment *l)
{
	struct amend_cancel msg;
	enum status st;

	if ((st = amend_cancel_decode(&msg, l->tx, l->p->manifest->languages_len)) != ST_OK ||
	    (st = check_texts(&msg.texts)) != ST_OK)
		return st;
	if (!mem_is_equal(msg.anchor, l->p->anchor, sizeof(l->p->anchor)))
		return ST_HASH;
	return cosigned(l, &msg.by);
}

/* --- reports --------------------------------------------------------------------------------- */

/* A report is signed by a party that has a key in the manifest (protocol.md 7.15). */
static enum status check_signed_report(const struct election_params *p, const struct tx *tx)
{
	const uint8_t *key;
	struct amend_report msg;
	struct signable m;
	enum status st = amend_report_decode(&msg, tx);

	if (st != ST_OK)
		return st;
	if ((key = check_reporter(p->manifest, &msg.by)) == NULL)
		return ST_ROLE;
	m = check_message(p, tx->type, msg.sig.body, msg.sig.body_len);
	return sign_verify(key, msg.sig.sig, &m);
}

/* --- votes in a hall ------------------------------------------------------------------------- */

/* hall.md 3.4, 3.5 */
static enum status check_entries(const struct election_params *p, const struct statement *s)
{
	const struct manifest *m = p->manifest;

	if (s->subject == STATEMENT_HAND_COUNT && !m->hall.has_paper_record)
		return ST_FORMAT;
	if (s->subject == STATEMENT_HAND_COUNT && p->phase != PHASE_FINAL)
		return ST_PHASE;
	for (size_t i = 0; i < s->count; i++) {
		const struct statement_entry entry = statement_entry_at(s, i);

		if (s->subject == STATEMENT_HAND_COUNT ? entry.index >= m->contests_len :
		                                         !manifest_is_district(m, entry.index))
			return ST_RANGE;
		if (entry.without_card > 0 && !manifest_counts_present(m))
			return ST_RANGE;
	}
	return ST_OK;
}

/* A statement is signed by its author (hall.md 3.1). */
static enum status check_statement(const struct election_params *p, const struct tx *tx)
{
	const uint8_t *key;
	struct statement msg;
	struct signable m;
	enum status st;

	if ((st = statement_decode(&msg, tx, p->manifest->format)) != ST_OK ||
	    (st = check_entries(p, &msg)) != ST_OK)
		return st;
	if ((key = check_reporter(p->manifest, &msg.by)) == NULL)
		return ST_ROLE;
	m = check_message(p, tx->type, msg.sig.body, msg.sig.body_len);
	return sign_verify(key, msg.sig.sig, &m);
}

/* The next vote is another election. The officer and enough trustees name it for this very result
 * or cancellation (hall.md 5.1, 5.2). */
static enum status check_next_vote(const struct amendment *l)
{
	const struct manifest *m = l->p->manifest;
	struct amend_next_vote msg;
	enum status st = amend_next_vote_decode(&msg, l->tx, m->format);

	if (st != ST_OK)
		return st;
	if (!mem_is_equal(msg.anchor, l->p->anchor, sizeof(l->p->anchor)))
		return ST_HASH;
	if (mem_is_equal(msg.successor, m->election_id, sizeof(m->election_id)))
		return ST_ELECTION;
	if ((st = official_signed(l, msg.by.body, msg.by.body_len, &msg.officer, m->officer,
	                          m->day.officer_deputy)) != ST_OK)
		return st;
	return cosigned(l, &msg.by);
}

static enum status check_by_type(const struct amendment *l)
{
	const struct election_params *p = l->p;
	const struct tx *tx = l->tx;

	switch (tx->type) {
	case TX_ROLL_CHANGE:
		return check_roll_change(l);
	case TX_CARD_CHANGE:
		return check_card_change(l);
	case TX_EXTEND:
		return check_extend(l);
	case TX_NOTICE:
	case TX_DECISION:
		return check_notice(l);
	case TX_CANCEL:
		return check_cancel(l);
	case TX_REPORT:
		return check_signed_report(p, tx);
	case TX_STATEMENT:
		return check_statement(p, tx);
	case TX_NEXT_VOTE:
		return check_next_vote(l);
	case TX_GENESIS:
	case TX_DKG_COMMIT:
	case TX_DKG_DEAL:
	case TX_DKG_COMPLAIN:
	case TX_DKG_CONFIRM:
	case TX_ADVANCE:
	case TX_ROLL:
	case TX_DEVICE:
	case TX_OPEN:
	case TX_BALLOT:
	case TX_TEST:
	case TX_CLOSE:
	case TX_END:
	case TX_KIOSK_CLOSING:
	case TX_SHARE:
	case TX_RESULT:
	case TX_EVIDENCE:
	case TX_COMPLAINT:
	case TX_INCIDENT:
	case TX_MIXERS:
	case TX_MIX:
		break;
	}
	return ST_INTERNAL;
}

enum status check_amend(const struct election_params *p, const struct tx *tx)
{
	const struct amendment l = { .p = p, .tx = tx };

	return check_by_type(&l);
}

enum status check_amend_draft(const struct election_params *p, const struct tx *tx)
{
	const struct amendment l = { .p = p, .tx = tx, .is_draft = true };

	return check_by_type(&l);
}
