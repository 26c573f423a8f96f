/*
 * card_holder.c: maps a place on the roll to a member. The election's files have the fingerprints
 * of only a member's first and newest cards, so every key that the place has had is tried.
 */
#include "tally-server/hosted/election/backup/card_holder.h"

#include "common/ledger/amend.h"
#include "common/office/office.h"
#include "tally-server/officer/voters_text.h"

#include <stdlib.h>
#include <string.h>

enum { LIST_BYTES_MAX = 1 << 28, NAME_FIELD = 4 };

struct search {
	const struct dir *work;
	const uint8_t *election_id;
	struct voters issued;   /* each card's note is its member's number */
	uint32_t place;
	size_t member;   /* from 1; 0: not found yet */
};

static void try_key(struct search *s, const uint8_t *key, size_t len)
{
	const uint64_t wanted = credential_fingerprint(s->election_id, key, len);
	const size_t enrolled = dir_number(s->work, STATE_ENROLLED);
	const size_t last = enrolled + dir_number(s->work, STATE_VACANT);
	char text[FORMAT_BYTES];
	uint64_t print;

	for (size_t i = 0; s->member == 0 && i < s->issued.count; i++)
		if (s->issued.list[i].print == wanted)
			s->member = strtoul(s->issued.list[i].note, NULL, 10);
	for (size_t late = enrolled + 1; s->member == 0 && late <= last; late++)
		if (dir_get(s->work, text, sizeof(text), FORMAT(STATE_MEMBER_CARD, late)) &&
		    credential_fingerprint_parse(&print, text) == ST_OK && print == wanted)
			s->member = late;
}

static enum status try_change(void *ctx, const struct block_header *h, const struct tx *tx)
{
	struct search *s = ctx;
	struct amend_card all;

	(void)h;
	if (tx->type != TX_CARD_CHANGE || amend_card_decode(&all, tx) != ST_OK)
		return ST_OK;
	for (size_t i = 0; i < all.count; i++) {
		const struct amend_card change = amend_card_at(&all, i);

		if (change.place != s->place)
			continue;
		if (change.reason != CARD_ADDED)
			try_key(s, change.old_key, change.old_len);
		try_key(s, change.new_key, change.new_len);
	}
	return ST_OK;
}

static bool find_used_place(uint32_t *place, const struct election *e, const struct tx *tx)
{
	struct ballot_record ballot;
	struct amend_card all;

	if (tx->type != TX_CARD_CHANGE || amend_card_decode(&all, tx) != ST_OK)
		return false;
	for (size_t i = 0; i < all.count; i++) {
		*place = amend_card_at(&all, i).place;
		if (election_find_voter(e, *place, &ballot) == ST_OK)
			return true;
	}
	return false;
}

/* state/members.h describes the file. */
static void describe_member(char out[static DIR_TEXT], const struct dir *work, size_t member)
{
	uint8_t *list = NULL;
	size_t len;
	char *rest = dir_read(work, STATE_MEMBERS, &list, &len, LIST_BYTES_MAX) == ST_OK ?
	             (char *)list : NULL;
	const char *field[NAME_FIELD + 1];
	char *line = NULL;

	for (size_t i = 0; i < member; i++)
		line = strsep(&rest, "\n");
	for (size_t i = 0; i <= NAME_FIELD; i++)
		field[i] = line != NULL ? strsep(&line, "\t") : "";
	(void)snprintf(out, DIR_TEXT, field[0][0] != '\0' ? "#%zu %s <%s>" : "#%zu %s%s", member,
	               field[NAME_FIELD], field[0]);
	free(list);
}

bool card_holder_at(char out[static DIR_TEXT], const struct dir *work,
                    const struct chains_copy *chain, const struct manifest *m, uint32_t place)
{
	const struct chains_copy none = { .digests = NULL };
	struct search s = { .work = work, .election_id = m->election_id, .place = place };
	struct fault ignored;
	const bool is_found =
		voters_read_issued(&s.issued, m, dir_path(work, LAYOUT_ISSUED).text, &ignored) == ST_OK &&
		chains_visit_missing(chain, &none, try_change, &s) == ST_OK && s.member != 0;

	if (is_found)
		describe_member(out, work, s.member);
	voters_text_free(&s.issued);
	return is_found;
}

bool card_holder_describe(char out[static DIR_TEXT], const struct dir *work,
                          const struct chains_copy *newest, const struct tx *tx)
{
	struct fault ignored;
	struct audit kept;
	uint32_t place;
	const bool is_found =
		office_archive(&kept, dir_path(work, LAYOUT_ARCHIVE).text, NULL, &ignored) == ST_OK &&
		election_roll(kept.election) != NULL && find_used_place(&place, kept.election, tx) &&
		card_holder_at(out, work, newest, kept.manifest, place);

	audit_free(&kept);
	return is_found;
}
