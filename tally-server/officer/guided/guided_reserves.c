/*
 * guided_reserves.c: the registrar's reserve cards (guided.h).
 *
 * The first ones are made with the roll.  Each further batch has a folder reserves-N, which appears
 * whole or not at all, and whose list has all reserve cards so far.
 */
#include "tally-server/officer/guided/guided.h"

#include "common/base/file.h"
#include "common/desk/motion.h"
#include "tally-server/officer/cards/cards.h"
#include "tally-server/officer/cards/folder.h"

#include <stdio.h>
#include <stdlib.h>

enum { RESERVES_MIN = 5, LIST_BYTES = 64 << 20 };

unsigned int guided_reserves_wanted(const struct manifest *m, size_t voters, unsigned int made)
{
	const uint64_t most = (uint64_t)m->day.card_changes[CARD_LOST - 1] + manifest_vacant_count(m);
	const uint64_t tenth = (voters + 9) / 10, wanted = tenth > RESERVES_MIN ? tenth : RESERVES_MIN;
	const uint64_t left = most > made ? most - made : 0;

	return (unsigned int)(wanted < left ? wanted : left);
}

bool guided_reserve_folder(char out[static LIMIT_PATH_BYTES], const struct workspace *d,
                           unsigned int nth)
{
	char name[24];

	(void)snprintf(name, sizeof(name), "reserves-%u", nth);
	return file_join(out, LIMIT_PATH_BYTES, d->home, name) == ST_OK && file_is_folder(out);
}

enum status guided_reserve_list(char out[static LIMIT_PATH_BYTES], const struct workspace *d)
{
	char folder[LIMIT_PATH_BYTES];
	enum status st = guided_file(out, d, 1, FOLDER_RESERVE);

	for (unsigned int i = 1; st == ST_OK && guided_reserve_folder(folder, d, i); i++)
		st = file_join(out, LIMIT_PATH_BYTES, folder, FOLDER_RESERVE);
	return st;
}

static bool is_unused(const struct workspace *d, const uint8_t *key)
{
	const struct election *e = d->audit.election;

	return election_roll(e) == NULL || (roll_find(election_roll(e), key) == ROLL_NONE &&
	                                    !election_was_card(e, key) && !motion_issues_card(d, key));
}

enum status guided_read_reserves(struct reserves *out, const struct workspace *d,
                                 struct fault *fault)
{
	uint8_t key[GROUP_ELEMENT_BYTES_MAX], *bytes = NULL;
	size_t len;
	enum status st;

	*out = (struct reserves){ .list = NULL };
	if ((st = guided_reserve_list(out->path, d)) != ST_OK || !file_is_there(out->path) ||
	    (st = office_read(&bytes, &len, out->path, LIST_BYTES, fault)) != ST_OK)
		return st;
	out->list = (char *)bytes;
	out->count = cards_count_reserves(out->list);
	for (unsigned int n = 1; n <= out->count && out->next == 0; n++) {
		if ((st = cards_find_reserve(key, group_element_len(d->manifest->suite), out->list, n)) !=
		    ST_OK)
			return fault_set(fault, st, "%s has no reserve card %u", out->path, n);
		out->next = is_unused(d, key) ? n : 0;
	}
	return ST_OK;
}

unsigned int guided_next_batch(const struct reserves *r, const struct workspace *d)
{
	return guided_reserves_wanted(d->manifest, roll_voters(election_roll(d->audit.election)),
	                              r->count);
}

enum status guided_make_reserves(struct keyring *s, struct reserves *r, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	char out[LIMIT_PATH_BYTES];
	const struct enrol_request request = {
		.out = out, .reserves = guided_next_batch(r, d), .earlier = r->list, .is_one_file = true
	};
	enum status st;

	for (unsigned int nth = 1; guided_reserve_folder(out, d, nth); nth++)
		continue;
	st = enrol_make(NULL, d->audit.election, &request, &(struct voters){ .count = 0 }, s->key,
	                fault);
	if (st != ST_OK)
		return st;
	free(r->list);
	return guided_read_reserves(r, d, fault);
}

enum status guided_more_reserves(struct keyring *s, struct fault *fault)
{
	struct reserves r;
	enum status st = guided_read_reserves(&r, s->workspace, fault);

	if (st == ST_OK && guided_next_batch(&r, s->workspace) == 0) {
		talk_say(TALK_WAIT, "You already have as many reserve cards as the signed rules let you "
		                    "use.");
	} else if (st == ST_OK) {
		talk_say(TALK_PLAIN, "You are about to make the reserve cards %u to %u.", r.count + 1,
		         r.count + guided_next_batch(&r, s->workspace));
		if ((st = keyring_open(s, KEYRING_AGREE, fault)) == ST_OK &&
		    (st = guided_make_reserves(s, &r, fault)) == ST_OK &&
		    (st = guided_keep_lists(s, fault)) == ST_OK)
			st = guided_cards(s, fault);
	}
	free(r.list);
	return st;
}
