/*
 * election_view.c: looking at the state: see election.h.
 */
#include "common/rules/state.h"

#include "common/base/alloc.h"
#include "common/ledger/amend.h"
#include "crypto/hash.h"

#include <stdlib.h>
#include <string.h>

enum election_phase election_phase(const struct election *e)
{
	return e->now.phase;
}

uint64_t election_height(const struct election *e)
{
	return e->now.height;
}

uint64_t election_time(const struct election *e)
{
	return e->now.time;
}

const uint8_t *election_tip(const struct election *e)
{
	return e->now.tip;
}

const struct manifest *election_manifest(const struct election *e)
{
	return e->m;
}

void election_digest(const struct election *e, struct election_digest *out)
{
	*out = e->digest;
}

void election_summary(const struct election *e, struct state_summary *out)
{
	state_summarise(e, out);
}

static enum ballot_fate fate_of(const struct election *e, const struct tracker_record *r)
{
	if (r->is_test)
		return FATE_TESTED;
	return memcmp(e->votes[r->voter].tracker, r->tracker, sizeof(r->tracker)) == 0 ?
	       FATE_LIVE : FATE_REPLACED;
}

enum status election_find(const struct election *e, const uint8_t prefix[static 10],
                          struct ballot_record *out)
{
	const struct tracker_record *r = index_find(&e->trackers, prefix);

	if (r == NULL)
		return ST_NOT_FOUND;
	*out = (struct ballot_record){
		.fate = fate_of(e, r), .leaf = r->leaf, .height = r->height,
		.voter = r->is_test ? 0 : r->voter, .kiosk = r->is_test ? r->voter : 0,
	};
	memcpy(out->tracker, r->tracker, sizeof(out->tracker));
	return ST_OK;
}

enum status election_find_voter(const struct election *e, uint32_t voter,
                                struct ballot_record *out)
{
	if (e->votes == NULL || voter >= e->now.roll->count || !e->votes[voter].is_live)
		return ST_NOT_FOUND;
	return election_find(e, e->votes[voter].tracker, out);
}

enum status election_device(const struct election *e, unsigned int kiosk,
                            struct params_device *out)
{
	if (kiosk >= LIMIT_KIOSKS || !e->devices[kiosk].id.known)
		return ST_NOT_FOUND;
	*out = e->devices[kiosk].id;
	return ST_OK;
}

bool election_has_closed(const struct election *e, unsigned int kiosk)
{
	return kiosk < LIMIT_KIOSKS && e->devices[kiosk].closed;
}

bool election_is_approved(const struct election *e, unsigned int kiosk)
{
	return kiosk < LIMIT_KIOSKS && e->devices[kiosk].approved;
}

unsigned int election_kiosk_tests(const struct election *e, unsigned int kiosk)
{
	return kiosk < LIMIT_KIOSKS ? e->devices[kiosk].tests : 0;
}

enum status election_counted_path(const struct election *e, uint32_t voter,
                                  uint8_t path[static MERKLE_PATH_MAX][32], size_t *path_len)
{
	if (e->votes == NULL || voter >= e->now.roll->count)
		return ST_NOT_FOUND;
	merkle_tree_path(&e->tree, path, path_len, voter);
	return ST_OK;
}

void election_day(const struct election *e, struct election_day *out)
{
	*out = (struct election_day){
		.closes = e->now.closes, .close_time = e->now.close_time, .late = e->now.late,
		.struck = e->now.struck, .added = e->now.added,
		.notices = e->now.notices, .decisions = e->now.decisions,
		.called_off = e->now.called_off,
		/* protocol.md 10.3 */
		.members_close = e->now.members_close, .papers_entered = e->now.papers_entered,
		.papers_received = e->now.roll == NULL ? 0 : e->now.roll->papers,
	};
	memcpy(out->card_changes, e->now.cards, sizeof(out->card_changes));
}

static void read_notice(struct election_notice *out, const struct state_notice *n,
                        uint16_t language)
{
	const char *text = (const char *)n->texts.bytes;

	for (uint16_t k = 0; k < language; k++)
		text += strlen(text) + 1;
	*out = (struct election_notice){ .kind = n->kind,
		                             .contest = n->contest,
		                             .option = n->option,
		                             .text = text,
		                             .run_off = n->has_run_off ? n->run_off : NULL };
}

bool election_notice_at(const struct election *e, size_t index, uint16_t language,
                        struct election_notice *out)
{
	if (index < e->now.notices)
		read_notice(out, &e->now.notice[index], language);
	return index < e->now.notices;
}

bool election_decision_at(const struct election *e, size_t index, uint16_t language,
                          struct election_notice *out)
{
	if (index < e->now.decisions)
		read_notice(out, &e->now.decision[index], language);
	return index < e->now.decisions;
}

size_t election_notices(const struct election *e, uint16_t language,
                        struct election_notice out[static LIMIT_NOTICES])
{
	size_t len = 0;

	for (size_t i = 0; i < e->now.notices && i < LIMIT_NOTICES; i++)
		if (e->now.notice[i].kind != NOTICE_NAMED)
			read_notice(&out[len++], &e->now.notice[i], language);
	return len;
}

uint16_t election_named(const struct election *e, uint16_t contest)
{
	uint16_t named = e->m->contests[contest].sure_len;

	for (size_t i = 0; i < e->now.notices; i++)
		named = (uint16_t)(named + (e->now.notice[i].kind == NOTICE_NAMED &&
		                            e->now.notice[i].contest == contest));
	return named;
}

void election_passed_over(const struct election *e, uint16_t contest,
                          bool out[static LIMIT_OPTIONS])
{
	uint16_t named = election_named(e, contest);

	for (uint16_t i = 0; i < LIMIT_OPTIONS; i++)
		out[i] = i >= named;
	for (size_t i = 0; i < e->now.notices; i++) {
		const struct state_notice *n = &e->now.notice[i];

		if (n->kind == NOTICE_WITHDRAWAL && n->contest == contest)
			out[n->option] = true;
	}
}

enum status election_give_names(const struct election *e)
{
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < e->now.notices; i++) {
		const struct state_notice *n = &e->now.notice[i];
		const char *text = (const char *)n->texts.bytes;
		struct manifest_text name = { .in = { NULL } };

		if (n->kind != NOTICE_NAMED ||
		    n->option < manifest_named(&e->m->contests[n->contest]))
			continue;
		for (uint16_t k = 0; k < e->m->languages_len; k++, text += strlen(text) + 1)
			name.in[k] = text;
		st = manifest_give_name(e->m, n->contest, &name);
	}
	return st;
}

void election_corrections(const struct election *e, uint16_t unit,
                          struct election_corrections *out)
{
	const struct roll *roll = e->now.roll;
	struct roll_entry entry;

	*out = (struct election_corrections){ .struck = e->units[unit].struck,
	                                      .added = e->units[unit].added };
	for (const struct roll *x = roll; x != NULL; x = x->older) {
		for (uint32_t i = 0; i < x->cards_len; i++) {
			uint32_t place = x->cards[i].place;

			roll_at(roll, place, &entry);
			if (e->m->styles[entry.style].unit != unit ||
			    !roll_has_card(roll, &x->cards[i]))
				continue;
			out->changed++;
			out->changed_voted += e->votes[place].is_live;
		}
	}
}

void election_late_voters(const struct election *e, struct election_late_voters *out)
{
	const struct roll *roll = e->now.roll;
	struct roll_entry first;

	*out = (struct election_late_voters){
		.places = manifest_vacant_count(e->m), .given = e->now.cards[CARD_ADDED - 1],
	};
	/* `entries` still holds the keys that the places had at `open`. */
	for (uint32_t i = 0; out->given > 0 && i < roll->count; i++) {
		roll_entry_read(&first, e->m->suite, roll->entries + i * roll->entry_len);
		if (!e->votes[i].is_live || !manifest_is_vacant_key(e->m, first.key))
			continue;
		out->voted++;
		out->voted_weight += first.weight;
	}
}

const struct tally *election_tally(const struct election *e)
{
	return e->now.tally;
}

uint64_t election_end_height(const struct election *e)
{
	return e->now.end_height;
}

uint64_t election_step_time(const struct election *e)
{
	return e->now.step_time;
}

trustee_set election_left(const struct election *e)
{
	return (trustee_set)(((1u << e->m->trustees_len) - 1u) & ~(unsigned int)e->now.excluded);
}

trustee_set election_confirmed(const struct election *e)
{
	const trustee_set left = election_left(e);
	trustee_set out = 0;

	if (!e->dkg.rounds)
		return left;
	for (unsigned int i = 0; i < e->m->trustees_len; i++)
		if (trustee_in(left, i + 1) && e->now.complaint[i].bytes != NULL &&
		    e->now.complaint[i].bytes[0] == 0)
			out |= (trustee_set)(1u << i);
	return out;
}

bool election_awaits_lists(const struct election *e)
{
	return e->now.phase == PHASE_ENROL && manifest_has_late_lists(e->m) &&
	       election_confirmed(e) != election_left(e);
}

uint64_t election_end_time(const struct election *e)
{
	return e->now.end_time;
}

enum status election_copied(const struct election *e, const struct ballot_body *b)
{
	uint8_t (*keys)[HASH256_BYTES] = alloc_zero(b->ciphertexts_len, sizeof(*keys));
	struct ciphertext *choices = NULL;
	enum status st = keys == NULL ? ST_NO_MEMORY : ST_OK;

	if (st == ST_OK && b->ciphertexts == NULL)
		st = ballot_choices(&choices, e->now.ballots, b);
	for (size_t i = 0; i < b->ciphertexts_len && st == ST_OK; i++) {
		ballot_alpha(keys[i], e->now.ballots, b, choices, i);
		if (index_find(&e->alphas, keys[i]) != NULL)
			st = ST_COPIED;
		for (size_t k = 0; k < i; k++)
			if (memcmp(keys[i], keys[k], sizeof(keys[i])) == 0)
				st = ST_COPIED;
	}
	free(choices);
	free(keys);
	return st;
}

const struct roll *election_roll(const struct election *e)
{
	return e->now.roll;
}

const uint64_t *election_result(const struct election *e, uint32_t *len)
{
	*len = e->now.result == NULL ? 0 : (uint32_t)e->now.tally->aggregates_len;
	return e->now.result;
}
