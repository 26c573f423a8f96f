/*
 * histories.c: finds the ballots and orders of an abandoned chain that the kept one lacks.
 */
#include "tally-server/hosted/election/backup/histories.h"

#include "common/ballot/ballot.h"
#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/define/credential.h"
#include "common/ledger/amend.h"
#include "common/office/office.h"
#include "tally-server/hosted/election/backup/card_holder.h"
#include "tally-server/hosted/election/backup/replay.h"

#include <stdlib.h>
#include <string.h>

enum { NAMED_MAX = 200 };   /* naming a member reads the whole chain */

static enum status explain(enum status st, const struct chains_copy *chain, struct fault *fault)
{
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "%s cannot be read: %s", chain->archive.text, fault_reason(st));
}

static enum status add_to_lead(void *ctx, const struct block_header *h, const struct tx *tx)
{
	struct histories_lead *lead = ctx;

	if (lead->first_min == 0)
		lead->first_min = h->time_min;
	if (tx->type == TX_CARD_CHANGE)
		lead->card_change_min = h->time_min;
	if (tx->type == TX_EXTEND || tx->type == TX_NOTICE)
		lead->order_min = h->time_min;
	lead->changes += tx->type == TX_ROLL_CHANGE || tx->type == TX_CARD_CHANGE ||
	                 tx->type == TX_EXTEND || tx->type == TX_NOTICE;
	if (tx->type == TX_DECISION && lead->decisions++ == 0)
		lead->first_decision_min = h->time_min;
	lead->ballots += tx->type == TX_BALLOT;
	lead->replayed += replay_describe(tx) != NULL;
	lead->has_count = lead->has_count || tx->type == TX_SHARE || tx->type == TX_MIX;
	return ST_OK;
}

enum status histories_lead(struct histories_lead *out, const struct chains_copy *chain,
                           const struct chains_copy *other, struct fault *fault)
{
	*out = (struct histories_lead){ 0 };
	return explain(chains_visit_missing(chain, other, add_to_lead, out), chain, fault);
}

/* Saves the list if the work succeeded and found something. Frees it in any case. */
static enum status save_list(enum status st, struct draft *list, const struct dir *work,
                             const char *name, struct fault *fault)
{
	if (st == ST_OK && ftell(list->f) > 0)
		return draft_save(list, work, name, FILE_PRIVATE, fault);
	(void)fclose(list->f);
	free(list->text);
	return st;
}

/* --- ballots ---------------------------------------------------------------------------------- */

struct comparison {
	struct histories_ballots *out;
	const struct dir *work;
	struct audit kept, other;
	uint64_t *changed_min; /* for each place: its first change that only `kept` has, or 0 */
	struct draft doubles;
	bool saves;
	struct fault *fault;
};

static enum status note_changes(void *ctx, const struct block_header *h, const struct tx *tx)
{
	struct comparison *c = ctx;
	const struct roll *roll = election_roll(c->kept.election);
	struct amend_card all;

	if (tx->type != TX_CARD_CHANGE || amend_card_decode(&all, tx) != ST_OK)
		return ST_OK;
	for (size_t i = 0; i < all.count; i++) {
		const uint32_t place = amend_card_at(&all, i).place;

		if (place < roll->count && c->changed_min[place] == 0)
			c->changed_min[place] = h->time_min;
	}
	return ST_OK;
}

static enum status find_changes(struct comparison *c, const struct chains_copy *kept,
                                const struct chains_copy *other)
{
	const struct roll *roll = election_roll(c->kept.election);

	if (roll == NULL)
		return ST_OK;
	c->changed_min = alloc_zero((size_t)roll->count + 1, sizeof(*c->changed_min));
	return c->changed_min == NULL ? ST_NO_MEMORY :
	                                chains_visit_missing(kept, other, note_changes, c);
}

/* A minute is allowed for starting the nodes. */
static bool accepts_ballots(const struct election *e)
{
	struct election_day day;
	uint64_t finish = election_finish_time(e);

	election_day(e, &day);
	if (day.members_close != 0)
		finish = (uint64_t)day.members_close + election_manifest(e)->day.finish_minutes;
	return (election_phase(e) == PHASE_OPEN || election_phase(e) == PHASE_CLOSED) &&
	       (finish == 0 || clock_unix_min() + 1 < finish);
}

static void note_double(struct comparison *c, uint32_t place, const struct ballot_record *counted)
{
	const struct manifest *m = c->kept.manifest;
	char card[CREDENTIAL_FINGERPRINT_TEXT], number[BALLOT_TRACKER_TEXT];
	struct roll_entry entry;

	roll_at(election_roll(c->kept.election), place, &entry);
	credential_fingerprint_format(card, credential_fingerprint(m->election_id, entry.key,
	                                                           group_element_len(m->suite)));
	ballot_tracker_format(number, counted->tracker);
	(void)fprintf(c->doubles.f, "%s\t%s\n", card, number);
	c->out->doubles++;
}

/* A vacant place may have gone to different people in the two histories. */
static bool is_same_member(const struct comparison *c, uint32_t place, const uint8_t *key)
{
	const struct roll *kept = election_roll(c->kept.election);
	struct roll_entry entry;

	if (kept == NULL || place >= kept->count)
		return false;
	roll_at(kept, place, &entry);
	return roll_find(kept, key) == place || election_was_card(c->kept.election, key) ||
	       election_was_card(c->other.election, entry.key);
}

/* Paper ballots are not saved, because the two copies may have numbered the papers differently. The
 * tellers are asked to type them again. A ballot from before the change of its card was valid
 * when it was cast, so it is a loss. */
static enum status classify(void *ctx, const struct block_header *h, const struct tx *tx)
{
	struct comparison *c = ctx;
	const struct election *e = c->kept.election;
	struct ballot_record counted;
	struct ballot ballot;
	uint32_t place;

	if (tx->type != TX_BALLOT || ballot_decode(&ballot, c->other.manifest, tx) != ST_OK)
		return ST_OK;
	place = roll_find(election_roll(c->other.election), ballot.credential);
	if (!is_same_member(c, place, ballot.credential) ||
	    roll_is_paper(election_roll(c->other.election), place)) {
		c->out->lost++;
	} else if (!roll_is_paper(election_roll(e), place) &&
	           election_find_voter(e, place, &counted) == ST_OK) {
		note_double(c, place, &counted);
	} else if (election_was_card(e, ballot.credential)) {
		*(h->time_min < c->changed_min[place] ? &c->out->lost : &c->out->invalid) += 1;
	} else {
		c->out->lost++;
		if (c->saves && roll_find(election_roll(e), ballot.credential) == place)
			return dir_write(c->work, c->fault, FORMAT(REPLAY_BALLOTS "/%llu",
			                                           (unsigned long long)c->out->savable++),
			                 tx->wire, tx->wire_len, FILE_PRIVATE);
	}
	return ST_OK;
}

enum status histories_compare(struct histories_ballots *out, const struct dir *work,
                              const struct chains_copy *kept, const struct chains_copy *other,
                              bool saves, struct fault *fault)
{
	struct comparison c = { .out = out, .work = work, .fault = fault };
	struct histories_lead lead;
	enum status st = histories_lead(&lead, other, kept, fault);

	*out = (struct histories_ballots){ .lost = kept->has_roll ? 0 : lead.ballots };
	if (st != ST_OK || lead.ballots == 0 || !kept->has_roll ||
	    (st = draft_open(&c.doubles, fault)) != ST_OK)
		return st;
	if ((st = office_archive(&c.kept, kept->archive.text, NULL, fault)) == ST_OK &&
	    (st = office_archive(&c.other, other->archive.text, NULL, fault)) == ST_OK &&
	    (st = explain(find_changes(&c, kept, other), kept, fault)) == ST_OK &&
	    (!saves || (st = dir_make(work, fault, REPLAY_BALLOTS, FILE_PRIVATE)) == ST_OK)) {
		c.saves = saves && accepts_ballots(c.kept.election);
		out->is_too_late = !c.saves && election_phase(c.kept.election) >= PHASE_OPEN;
		(void)explain(ST_IO, other, fault);   /* unless a visit gives another reason */
		st = chains_visit_missing(other, kept, classify, &c);
	}
	free(c.changed_min);
	audit_free(&c.kept);
	audit_free(&c.other);
	return save_list(st, &c.doubles, work, HISTORIES_DOUBLES, fault);
}

/* --- orders ----------------------------------------------------------------------------------- */

struct listing {
	const struct dir *work;
	const struct chains_copy *chain;
	struct audit audit;   /* read at the first card change */
	struct draft lines;
	size_t named;
};

static enum status list_order(void *ctx, const struct block_header *h, const struct tx *tx)
{
	struct listing *l = ctx;
	struct amend_card all = { .count = 1 };
	const bool has_members = tx->type == TX_CARD_CHANGE && amend_card_decode(&all, tx) == ST_OK;
	struct fault ignored;
	enum status st = ST_OK;

	if (replay_describe(tx) == NULL || tx->type == TX_REPORT)
		return ST_OK;
	if (has_members && l->audit.manifest == NULL)
		st = office_archive(&l->audit, l->chain->archive.text, NULL, &ignored);
	for (size_t i = 0; st == ST_OK && i < all.count; i++) {
		char member[DIR_TEXT] = "";

		if (has_members && l->named++ < NAMED_MAX)   /* otherwise the kind of order must do */
			(void)card_holder_at(member, l->work, l->chain, l->audit.manifest,
			                     amend_card_at(&all, i).place);
		(void)fprintf(l->lines.f, "%llu\t%s\t%s\n", (unsigned long long)h->time_min,
		              replay_describe(tx), member);
	}
	return st;
}

/* The chain does not tell the organiser's notes from the server's own reports, but the files do. */
enum status histories_list_orders(const struct dir *work, const struct chains_copy *kept,
                                  const struct dir *other_work, const struct chains_copy *other,
                                  struct fault *fault)
{
	struct listing l = { .work = other_work, .chain = other };
	char note[LIMIT_REPORT_TEXT], same[LIMIT_REPORT_TEXT];
	enum status st = draft_open(&l.lines, fault);

	if (st != ST_OK)
		return st;
	st = explain(chains_visit_missing(other, kept, list_order, &l), other, fault);
	for (unsigned int n = 1; dir_get(other_work, note, sizeof(note), FORMAT(NOTE_FILE, n)); n++)
		if (!dir_get(work, same, sizeof(same), FORMAT(NOTE_FILE, n)) || strcmp(note, same) != 0)
			(void)fprintf(l.lines.f, "%llu\t%s\t%s\n",
			              dir_changed_ns(other_work, FORMAT(NOTE_FILE, n)) / 60000000000ULL,
			              replay_describe(&(struct tx){ .type = TX_REPORT }), note);
	audit_free(&l.audit);
	return save_list(st, &l.lines, work, HISTORIES_ORDERS, fault);
}
