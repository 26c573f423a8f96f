/*
 * memo.c: reads and writes an official's memo file.  Its first byte is 1 if voting cards are
 * waiting to be printed, otherwise 0.  The SHA-256 checksum of each withdrawn file follows.
 */
#include "common/desk/memo.h"

#include <stdlib.h>
#include <string.h>

enum { CHECKSUM = 32 };

static const uint8_t *checksum_of(const struct held_file *s)
{
	return s->bytes + s->len - CHECKSUM;
}

static bool lists_proposal(const struct workflow_file *memo, const struct held_file *s)
{
	for (size_t at = 1; at + CHECKSUM <= memo->len; at += CHECKSUM)
		if (memcmp(memo->bytes + at, checksum_of(s), CHECKSUM) == 0)
			return true;
	return false;
}

/* An official who could withdraw the trustees' approvals of a regular step could stop the
 * election.  One who could withdraw a voting machine's late report could drop its votes. */
static bool can_be_withdrawn(const struct workflow_file *is)
{
	struct approval_file a;
	enum tx_type type;

	if (approval_file_read(&a, is) != ST_OK)
		return is->kind > WORKFLOW_FILE_TX && is->role != PERSON_MACHINE;
	type = (enum tx_type)a.proposal.tx[0];
	return type != TX_ADVANCE && type != TX_OPEN && type != TX_CLOSE && type != TX_END &&
	       type != TX_MIXERS && type != TX_RESULT && type != TX_KIOSK_CLOSING;
}

void memo_apply(struct workspace *d)
{
	static const enum person_role BY[] = { PERSON_OFFICER, PERSON_REGISTRAR };

	for (size_t r = 0; r < sizeof(BY) / sizeof(BY[0]); r++) {
		const struct workflow_file *memo = file_set_find(&d->files, WORKFLOW_FILE_MEMO, BY[r], 1);

		for (size_t i = 0; i < d->files.count && memo != NULL; i++)
			if (can_be_withdrawn(&d->files.items[i].is) && lists_proposal(memo, &d->files.items[i]))
				d->files.items[i].is_gone = true;
	}
}

/* Is the file one of the current user's proposals, or an approval of one? */
static bool is_mine(const struct workspace *d, const struct held_file *s)
{
	struct approval_file a;
	struct proposal p;

	if (s->is.kind == WORKFLOW_FILE_PROPOSAL)
		return s->is.role == d->me.role;
	if (approval_file_read(&a, &s->is) != ST_OK)
		return false;
	for (size_t i = 0; i < d->files.count; i++)
		if (d->files.items[i].is.kind == WORKFLOW_FILE_PROPOSAL &&
		    d->files.items[i].is.role == d->me.role &&
		    proposal_decode(&p, d->files.items[i].is.bytes, d->files.items[i].is.len) == ST_OK &&
		    p.tx_len == a.proposal.tx_len && memcmp(p.tx, a.proposal.tx, p.tx_len) == 0)
			return true;
	return false;
}

static enum status write_memo(struct workspace *d, bool has_cards, bool withdraws,
                              struct fault *fault)
{
	const struct workflow_file *old = file_set_find(&d->files, WORKFLOW_FILE_MEMO, d->me.role, 1);
	size_t len = old == NULL ? 1 : old->len;
	uint8_t *bytes = malloc(len + d->files.count * CHECKSUM);
	enum status st;

	if (bytes == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if (old != NULL)
		memcpy(bytes, old->bytes, len);
	bytes[0] = has_cards;
	for (size_t i = 0; i < d->files.count && withdraws; i++)
		if (!d->files.items[i].is_gone && is_mine(d, &d->files.items[i])) {
			memcpy(bytes + len, checksum_of(&d->files.items[i]), CHECKSUM);
			len += CHECKSUM;
		}
	st = workspace_add(d, WORKFLOW_FILE_MEMO, bytes, len, fault);
	free(bytes);
	memo_apply(d);
	return st;
}

enum status memo_withdraw(struct workspace *d, struct fault *fault)
{
	return write_memo(d, false, true, fault);
}

bool memo_has_cards(const struct workspace *d)
{
	const struct workflow_file *memo = file_set_find(&d->files, WORKFLOW_FILE_MEMO,
	                                                 PERSON_REGISTRAR, 1);

	return memo != NULL && memo->len > 0 && memo->bytes[0] == 1;
}

enum status memo_set_cards(struct workspace *d, bool has_cards, struct fault *fault)
{
	return memo_has_cards(d) == has_cards ? ST_OK : write_memo(d, has_cards, false, fault);
}
