/*
 * merging.c: chooses between two histories of an election, and saves the other one's ballots.
 */
#include "tally-server/hosted/supervisor/copies/merging.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/backup/draft_restore.h"
#include "tally-server/hosted/election/backup/election_files.h"
#include "tally-server/hosted/election/backup/histories.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/election/lost_time.h"
#include "tally-server/hosted/election/mail/bounce_inbox.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/copies/presence_keeper.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/packing.h"
#include "tally-server/hosted/supervisor/operator/staging.h"

#include <string.h>
#include <unistd.h>

#define OTHER_FOLDER  "election"   /* in the scratch folder */

struct history {
	struct election_dir dir;
	const struct dir *home;   /* the server's folder, with the record of counts */
	const struct record *r;
	struct part_name part;
	enum generations_stage stage;
	enum decision_stage progress;
	bool is_there, is_sound;
	bool is_held;             /* any `end` has provably not been counted */
	uint64_t ballots;         /* all that it has */
	uint64_t at_risk;         /* see struct decision_copy */
	struct chains_copy chain;
	struct histories_lead lead;
};

struct job {
	struct merging *m;
	struct history own, other, *kept, *left;
	struct decision decision;
	struct election_dir result;
	bool is_meeting;
	bool has_choice; /* each state has something that the other would not get */
	struct histories_ballots ballots;
	uint64_t saved;
	bool has_abandoned_loss; /* a restore in the abandoned history may have lost ballots */
	bool loses_key;
};

/* --- reading both ----------------------------------------------------------------------------- */

static enum status unpack(const struct job *j, const struct history *h, const struct dir *to,
                          struct fault *fault)
{
	folders_discard(&j->m->s->home, to);
	return parts_unpack(h == &j->own ? &j->m->own : &j->m->other, h->part.text, to,
	                    j->m->recovery_key, fault);
}

/* Uses the other copy's newest part that can be read. */
static enum status unpack_other(struct job *j, struct fault *fault)
{
	const char *subject = FORMAT("%llu", (unsigned long long)j->other.r->id);
	struct file_names names = j->m->names;
	char when[CLOCK_TEXT_BYTES];
	enum status st;

	while ((j->other.part = parts_find(&names, subject)).text[0] != '\0') {
		j->other.stage = generations_parse(j->other.part.text).stage;
		if ((st = unpack(j, &j->other, &j->other.dir.home, fault)) != ST_SEAL) {
			j->other.is_there = true;
			return st;
		}
		clock_format_here(when, parts_minutes(j->other.part.text));
		if (j->m->is_preview)
			talk_say(TALK_WAIT, "Election %llu: the backup of %s is damaged.",
			         (unsigned long long)j->own.r->id, when);
		j->m->is_complete = false;
		j->m->lacks_earlier_time = true;
		while (names.count > 0 && strcmp(names.name[names.count - 1], j->other.part.text) >= 0)
			names.count--;
	}
	j->m->is_complete = j->m->is_complete && !j->other.r->is_started;
	return ST_OK;
}

/* Reads the chains in this subfolder of both histories, and what each has beyond the other. */
static enum status read_chains(struct job *j, const char *folder, struct fault *fault)
{
	struct history *const both[] = { &j->own, &j->other };
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < 2; i++) {
		const struct dir work = dir_child(&both[i]->dir.home, folder);

		chains_free(&both[i]->chain);
		st = chains_gather(&both[i]->chain, &work, &j->m->scratch, fault);
	}
	for (size_t i = 0; st == ST_OK && i < 2; i++) {
		const uint64_t earlier = both[i]->lead.ballots;

		st = histories_lead(&both[i]->lead, &both[i]->chain, &both[1 - i]->chain, fault);
		both[i]->lead.ballots += earlier;
		both[i]->ballots += both[i]->chain.ballots;
	}
	return st;
}

/* Of a meeting's rounds, only the numbers of ballots are kept. */
static enum status read_rounds(struct job *j, struct fault *fault)
{
	enum status st = ST_OK;
	bool has_round = true;

	for (unsigned int i = 1; st == ST_OK && has_round; i++) {
		const char *round = FORMAT(MEETING_ROUND, i);

		has_round = dir_has(&j->own.dir.home, round) || dir_has(&j->other.dir.home, round);
		st = read_chains(j, round, fault);
	}
	return st;
}

static enum status read_both(struct job *j, struct fault *fault)
{
	char held[DIR_TEXT];
	enum status st = unpack_other(j, fault);

	j->own.is_held = count_hold_is_uncounted(j->own.home, j->own.r->id);
	j->other.is_held = j->m->is_complete &&
	                   dir_get(j->other.home, held, sizeof(held), STALE_FINAL) &&
	                   strstr(held, FORMAT(" %llu ", (unsigned long long)j->other.r->id)) != NULL;
	j->own.is_there = packing_stage(&j->own.stage, j->own.home, j->own.r);
	j->own.is_sound = election_files_find_damage(FORMAT_BUFFER, &j->own.dir.home) == NULL;
	j->other.is_sound = election_files_find_damage(FORMAT_BUFFER, &j->other.dir.home) == NULL;
	if (st != ST_OK || (st = counts_record(j->own.home, j->own.r->id, fault)) != ST_OK)
		return st;
	if (j->own.stage == GENERATIONS_NO_MEMBERS || j->other.stage == GENERATIONS_NO_MEMBERS)
		return ST_OK;
	return j->is_meeting ? read_rounds(j, fault) : read_chains(j, LAYOUT_WORK, fault);
}

/* --- choosing --------------------------------------------------------------------------------- */

static enum decision_stage stage_of(const struct job *j, const struct history *h)
{
	if (!h->is_there)
		return DECISION_MISSING;
	if (h->stage == GENERATIONS_NO_MEMBERS)
		return DECISION_DELETED;
	if ((j->is_meeting && h->stage == GENERATIONS_NO_KEY) || facts_is(&h->dir.work, FACT_OVER))
		return DECISION_OVER;
	if (h->lead.has_count)
		return DECISION_COUNTED;
	if (!h->chain.has_end)
		return h->chain.is_cancelled || facts_is(&h->dir.work, FACT_ABANDONED) ? DECISION_RELEASED :
		                                                                         DECISION_OPEN;
	if (h == &j->other && !j->m->is_complete)
		return DECISION_UNSEEN;
	return h->is_held && !h->chain.is_cancelled ? DECISION_HELD : DECISION_RELEASED;
}

/* Members' actions leave the database unchanged, so these are read from the draft's files. */
static uint64_t count_nominations(const struct history *h)
{
	json_t *record = json_read(&h->dir.work, STATE_NOMINATION_RECORD);
	const uint64_t count = json_array_size(json_object_get(record, "entries"));

	json_decref(record);
	return count;
}

static uint64_t nominations_changed_s(const struct history *h)
{
	return dir_changed_ns(&h->dir.work, STATE_NOMINATION_RECORD) / 1000000000;
}

enum { SOUNDNESS = 4, ORDERS = SOUNDNESS + 3, CRITERIA = ORDERS + 4 };

/* The criteria form three groups, which become `precedence`, `later_order` and `prefers_other`. */
struct rank {
	uint64_t of[CRITERIA];
};

/* Of two lots, the first counts. */
static struct rank rank_of(const struct history *h, const struct history *rival)
{
	return (struct rank){ { h->is_held ? 0 : counts_ends(h->home, h->r->id), h->is_sound,
		                    h->stage != GENERATIONS_DRAFT,
		                    election_files_is_too_early(&rival->dir.home, &h->dir.home),
		                    h->lead.decisions == 0 ? 0 : UINT64_MAX - h->lead.first_decision_min,
		                    h->lead.card_change_min, h->lead.order_min,
		                    h->lead.changes > rival->lead.changes && rival->lead.ballots == 0,
		                    h->chain.count > rival->chain.count && rival->lead.ballots == 0,
		                    h->stage == GENERATIONS_DRAFT ? count_nominations(h) : 0,
		                    h->stage == GENERATIONS_DRAFT ?
		                        nominations_changed_s(h) :
		                        election_files_last_order_s(&h->dir.home) } };
}

/* The first criterion that differs decides. Returns 1 for `other`, -1 for `own`, or 0. */
static int compare(const struct rank *own, const struct rank *other, size_t from, size_t to)
{
	for (size_t i = from; i < to; i++)
		if (own->of[i] != other->of[i])
			return other->of[i] > own->of[i] ? 1 : -1;
	return 0;
}

static enum status count_at_risk(const struct job *j, struct history *h,
                                 const struct history *rival, struct fault *fault)
{
	struct histories_ballots b = { .lost = 0 };
	const enum status st = histories_compare(&b, &j->m->scratch, &rival->chain, &h->chain,
	                                         rival->progress == DECISION_OPEN, fault);

	h->at_risk = b.lost - b.savable;
	return st;
}

static bool has_own_orders(const struct history *h)
{
	return h->lead.card_change_min + h->lead.order_min + h->lead.decisions != 0;
}

static const char *choice_key(char out[static FORMAT_BYTES], const struct job *j)
{
	return format_into(out, "%llu", (unsigned long long)j->own.r->id);
}

/* No backup has this server's part of a shared key, and one partner cannot count alone. */
static bool loses_needed_key(const struct job *j)
{
	return j->kept == &j->other && j->own.chain.nodes == 2 && j->kept->progress < DECISION_OVER &&
	       dir_has(&j->own.dir.work, OFFER_FILE) &&
	       dir_has(&j->own.dir.work, LAYOUT_AUTOMATIC_OFFER);
}

/* A meeting keeps one state whole, and partners have every ballot, so neither has a choice. */
static enum status choose(struct job *j, const struct merging_election *election,
                          struct fault *fault)
{
	const struct rank own = rank_of(&j->own, &j->other), other = rank_of(&j->other, &j->own);
	const int preference = compare(&own, &other, ORDERS, CRITERIA);
	const bool has_partners = dir_has(&j->own.dir.work, OFFER_FILE);
	const json_t *choice = json_object_get(j->m->choices, choice_key(FORMAT_BUFFER, j));
	struct decision_evidence e = {
		.own = { j->own.progress, j->own.lead.ballots, 0 },
		.other = { j->other.progress, j->other.lead.ballots, 0 },
		.is_same_end = j->own.chain.has_end &&
		               memcmp(j->own.chain.end_block, j->other.chain.end_block, BLOCK_ID_BYTES) ==
		                   0,
		.precedence = compare(&own, &other, 0, SOUNDNESS),
		.later_order = compare(&own, &other, SOUNDNESS, ORDERS),
		/* With partners, only this disk has the key. */
		.prefers_other = preference != 0                   ? preference > 0 :
		                 j->own.stage == GENERATIONS_DRAFT ? election->is_other_changed_last :
		                                                     j->m->is_newer && !has_partners
	};
	enum status st;

	if (decision_take(&e).may_choose && !j->is_meeting && !has_partners) {
		if ((st = count_at_risk(j, &j->own, &j->other, fault)) != ST_OK ||
		    (st = count_at_risk(j, &j->other, &j->own, fault)) != ST_OK)
			return st;
		e.own.at_risk = j->own.at_risk;
		e.other.at_risk = j->other.at_risk;
		j->has_choice = (j->own.at_risk > 0 || has_own_orders(&j->own)) &&
		                (j->other.at_risk > 0 || has_own_orders(&j->other));
	}
	if (j->has_choice)
		e.precedence = j->m->keep != 0 ? j->m->keep : (int)json_integer_value(choice);
	j->decision = decision_take(&e);
	j->kept = j->decision.takes_other ? &j->other : &j->own;
	j->left = j->decision.takes_other ? &j->own : &j->other;
	j->loses_key = loses_needed_key(j);
	return ST_OK;
}

/* --- losses ----------------------------------------------------------------------------------- */

/* The other copy may have changed since the preview, and voting may have ended. */
static enum status admit_losses(const struct job *j, uint64_t count, struct fault *fault)
{
	j->m->losses += count;
	if (j->m->is_preview || j->m->losses <= j->m->accepted)
		return ST_OK;
	(void)fault_set(fault, ST_DENIED, "the recovery would now lose more than it has shown");
	fault_next(fault, "Repeat the command to see what has changed.");
	return ST_DENIED;
}

/* --- preparing the result --------------------------------------------------------------------- */

static enum status save_ballots(struct job *j, struct fault *fault)
{
	const struct dir *work = &j->result.work;
	const struct chains_copy *kept = &j->kept->chain, *left = &j->left->chain;
	struct chains_copy merged = { .digests = NULL };
	enum status st = histories_compare(&j->ballots, work, kept, left,
	                                   j->kept->progress == DECISION_OPEN, fault);
	const uint64_t missing = j->ballots.lost;

	if (st != ST_OK || j->ballots.savable == 0)
		return st;
	if ((st = dir_publish(work, fault, LAYOUT_ARCHIVE, work, kept->archive.text)) == ST_OK &&
	    (st = staging_replay(work, kept, kept, fault)) == ST_OK &&
	    (st = chains_gather(&merged, work, &j->m->scratch, fault)) == ST_OK &&
	    (st = histories_compare(&j->ballots, work, &merged, left, false, fault)) == ST_OK)
		j->saved = missing - j->ballots.lost;
	chains_free(&merged);
	return st;
}

/* An older disk that has run took all the time since its snapshot for an outage. */
static enum status take_lost_time(const struct job *j, struct fault *fault)
{
	const struct history *newer = j->m->is_newer ? &j->other : &j->own;
	const struct lost_time lost = lost_time_read(&newer->dir.work);
	const enum status st = newer == j->kept || !facts_is(&newer->dir.work, FACT_OPENED) ||
	                       j->kept->progress >= DECISION_OVER ? ST_OK :
	                       lost_time_save(&lost, &j->result.work);

	return st == ST_OK ? ST_OK : dir_refuse(&j->result.work, fault, st, LOST_TIME_FILE);
}

/* A state without further ballots cannot be the copy that was seen to have some. */
static bool still_lacks_ballots(const struct history *h, const struct history *rival)
{
	return dir_has(&h->dir.work, DOUBTS_MISSING) && rival->lead.ballots == 0;
}

/* The kept record has no trace of the newer copy's own gaps, so their doubt is taken over. */
static enum status take_doubts(const struct job *j, struct fault *fault)
{
	const struct history *newer = j->m->is_newer ? &j->other : &j->own;
	struct gaps g;

	if (still_lacks_ballots(j->kept, j->left) || still_lacks_ballots(j->left, j->kept))
		return dir_mark(&j->result.work, fault, DOUBTS_MISSING);
	if (j->kept->progress > DECISION_HELD)
		return ST_OK;
	(void)dir_remove(&j->result.work, DOUBTS_MISSING);
	gaps_read(&g, &newer->dir.work);
	return newer != j->kept && gaps_warn_of_more(&g) ?
	           dir_mark(&j->result.work, fault, DOUBTS_UNCONFIRMED) :
	           ST_OK;
}

static enum status merge_chains(struct job *j, struct fault *fault)
{
	const struct histories_lead *left = &j->left->lead;
	const struct dir *work = &j->result.work;
	enum status st;

	if ((st = save_ballots(j, fault)) != ST_OK || (st = take_lost_time(j, fault)) != ST_OK ||
	    (st = take_doubts(j, fault)) != ST_OK ||
	    (st = restore_log_discount(work, &j->left->dir.work, left->ballots, fault)) != ST_OK ||
	    (st = histories_list_orders(work, &j->kept->chain, &j->left->dir.work, &j->left->chain,
	                                fault)) != ST_OK ||
	    (left->ballots == 0 && !has_own_orders(j->left)))
		return st;
	return dir_put(work, fault, HISTORIES_MERGED, "%llu %llu", (unsigned long long)j->saved,
	               (unsigned long long)j->ballots.invalid);
}

enum status merging_note_loss(const struct dir *folder, struct restore_log_entry entry,
                              struct fault *fault)
{
	const struct dir work = dir_child(folder, LAYOUT_WORK);
	enum status st;

	entry.unix_s = clock_unix_s();
	entry.orders_min = entry.loss == RESTORE_LOG_UNKNOWN ? entry.backup_min : 0;
	if (facts_is(folder, FACT_MEETING_VIEW))
		return restore_log_add(&work, &entry, fault);
	if (entry.loss == RESTORE_LOG_UNKNOWN && (st = count_guard_note_restore(&work, fault)) != ST_OK)
		return st;
	(void)dir_remove(&work, STATE_RESULT_CURRENT);
	return restore_log_announce(&work, &work, &entry, fault);
}

static bool may_lack_ballots(const struct job *j)
{
	return !j->m->is_complete && j->other.r->is_started && j->other.progress <= DECISION_OPEN &&
	       j->kept->progress < DECISION_OVER;
}

/* If the abandoned draft has changes of its own, the loss begins where the copies diverged. */
static enum status prepare_draft(const struct job *j, uint64_t backup_min, struct fault *fault)
{
	const uint64_t fork_min = stale_read(j->m->is_newer ? j->own.home : j->other.home).own.unix_min;
	const bool has_diverged = fork_min != 0 && nominations_changed_s(j->left) / 60 >= fork_min;
	enum status st = admit_losses(j, draft_restore_compare(&j->result.work, &j->left->dir.work,
	                                                       false), fault);

	if (st != ST_OK ||
	    (st = draft_restore_carry_withdrawals(&j->result.work, &j->left->dir.work, fault)) != ST_OK)
		return st;
	return draft_restore_announce(&j->result.work, j->m->is_complete ? &j->left->dir.work : NULL,
	                              has_diverged ? fork_min : backup_min, fault);
}

/* A draft's bounces do not concern the voting. Damage in the abandoned copy stops no recovery. */
static void merge_bounces(const struct job *j)
{
	struct fault fault;

	if (j->left->stage == j->kept->stage &&
	    bounce_inbox_merge(&j->result.work, &j->left->dir.work, &fault) != ST_OK)
		talk_say(TALK_WAIT, "Election %llu may show some bounced emails as sent (%s).",
		         (unsigned long long)j->own.r->id, fault.what);
}

/* With partners, the other servers have every ballot. STATE_RESTORED makes the service fetch them,
 * and give up its key. */
static enum status prepare(struct job *j, struct fault *fault)
{
	const struct dir *work = &j->result.work;
	const bool has_partners = dir_has(work, OFFER_FILE);
	const uint64_t loss_min = restore_log_first_own_loss(&j->left->dir.work, work);
	struct restore_log_entry entry = {
		.backup_min = parts_minutes(j->m->server.text),
		.loss = may_lack_ballots(j) ? RESTORE_LOG_UNKNOWN : RESTORE_LOG_COUNTED
	};
	enum status st;

	merge_bounces(j);
	if (j->kept == &j->other && (st = presence_keeper_seed(work, entry.backup_min, fault)) != ST_OK)
		return st;
	if (j->kept->stage == GENERATIONS_DRAFT)
		return prepare_draft(j, entry.backup_min, fault);
	if (j->kept->stage == GENERATIONS_NO_MEMBERS ||
	    (has_partners && (j->kept == &j->own || dir_has(work, HOSTED_NODES_OFF))))
		return ST_OK;
	if (j->is_meeting)
		j->ballots.lost = j->left->lead.ballots;
	else if (!has_partners && (st = merge_chains(j, fault)) != ST_OK)
		return st;
	if ((st = admit_losses(j, j->ballots.lost + j->left->lead.decisions + j->loses_key, fault)) !=
	    ST_OK)
		return st;
	if (j->kept == &j->own && j->own.is_held && may_lack_ballots(j) &&
	    (st = count_guard_note_held_end(work, 0, fault)) != ST_OK)
		return st;
	entry.dropped = j->ballots.lost;
	if (entry.dropped > 0 && !j->is_meeting && j->left->lead.first_min < entry.backup_min)
		entry.backup_min = j->left->lead.first_min;   /* the period that members are told */
	j->has_abandoned_loss = loss_min != 0 && !has_partners && j->kept->progress < DECISION_OVER;
	if (j->has_abandoned_loss) {
		entry.loss = RESTORE_LOG_UNKNOWN;
		entry.backup_min = loss_min < entry.backup_min ? loss_min : entry.backup_min;
	}
	if (has_partners || entry.loss == RESTORE_LOG_UNKNOWN ||
	    j->ballots.lost + j->ballots.invalid > 0)
		return merging_note_loss(&j->result.home, entry, fault);
	return dir_has(work, HISTORIES_MERGED) ? dir_mark(work, fault, STATE_NOTES_DUE) : ST_OK;
}

/* If both copies may have begun to count, the abandoned one's record stops the other count. The
 * record of an `end` that was never counted would do that too, so it is dropped. */
static enum status merge_counts(const struct job *j, struct fault *fault)
{
	const struct history *first = j->decision.blocks_count ? j->left : j->kept;
	const bool takes_record = !j->decision.forgets_end || j->left == &j->own;
	enum status st = ST_OK;

	if (j->decision.forgets_end && j->left == &j->own)
		st = count_hold_drop_end(j->own.home, j->own.r->id, fault);
	if (takes_record && counts_ends(j->other.home, j->other.r->id) > 0)
		count_hold_break(j->own.home, j->own.r->id);
	if (st == ST_OK && takes_record)
		st = counts_merge(j->own.home, j->own.r->id, j->other.home, j->other.r->id,
		                  first == &j->other, fault);
	return st == ST_OK ? counts_apply(&j->result.home, j->own.home, j->own.r->id, fault) : st;
}

/* --- the exchange ----------------------------------------------------------------------------- */

/* If ballots of the other copy are dropped, `restore --undo` must find its state, and not this
 * disk's, which the result includes. A part with codes would be deleted when they are erased. */
static enum status set_other_aside(const struct job *j, struct fault *fault)
{
	const struct snapshot other = { j->other.dir.home, FILES_TABLE, .omits_secrets = true };
	struct part_name name;
	enum status st = ST_OK;

	if (j->left == &j->other && j->ballots.lost > 0 &&
	    (st = parts_pack(&j->m->own, &name, FORMAT("%llu", (unsigned long long)j->own.r->id),
	                     &other, j->other.stage, GENERATIONS_SET_ASIDE, fault)) == ST_OK &&
	    j->own.part.text[0] != '\0')
		(void)dir_remove(&j->m->own.folder, j->own.part.text);
	return st;
}

/* The gateway's spool is given up with the old folder: none of its ballots has a receipt. */
static enum status install(struct job *j, struct fault *fault)
{
	const struct dir stage = dir_child(&j->m->own.work, PARTS_STAGE);
	const bool is_in_place = j->kept == &j->own && (j->left->lead.ballots == 0 || j->is_meeting ||
	                                                dir_has(&j->own.dir.work, OFFER_FILE));
	enum status st = ST_OK;

	layout_online(&j->result, is_in_place ? &j->own.dir.home : &stage);
	if (!is_in_place && j->own.is_there)
		st = packing_set_aside(&j->own.part, &j->m->own, j->own.home, j->own.r,
		                       j->left == &j->own && facts_is(&j->other.dir.work, FACT_OPENED),
		                       fault);
	if (st != ST_OK || (!is_in_place && (st = unpack(j, j->kept, &stage, fault)) != ST_OK) ||
	    (st = prepare(j, fault)) != ST_OK || (st = set_other_aside(j, fault)) != ST_OK ||
	    (st = merge_counts(j, fault)) != ST_OK ||
	    (st = dir_put(&j->result.home, fault, MERGED_WITH, "%d %s %s", j->kept == &j->other,
	                  j->m->server.text, j->other.part.text)) != ST_OK || is_in_place)
		return st;
	sync();
	crash_point("recover-prepared");
	st = folders_swap(&stage, &j->own.dir.home, fault);
	crash_point("recover-swapped");
	return st;
}

/* --- what the operator is told ---------------------------------------------------------------- */

static void say_count(enum talk_sign sign, const char *format, uint64_t count)
{
	if (count > 0)
		talk_say(sign, format, (unsigned long long)count);
}

static void say_invalid(enum talk_sign sign, uint64_t count)
{
	say_count(sign, words_count(words_locale(), "%llu ballot does not count, because its code was "
	                            "cancelled.", "%llu ballots do not count, because their codes were "
	                            "cancelled.", count), count);
}

static void describe(const struct history *h, const char *where)
{
	static const char *const STAGES[] = {
		[DECISION_MISSING] = WORDS("The election is missing."),
		[DECISION_OPEN] = WORDS("Voting has not ended."),
		[DECISION_HELD] = WORDS("Voting has ended, but nothing has been counted."),
		[DECISION_RELEASED] = WORDS("Voting has ended, and the count may have begun."),
		[DECISION_UNSEEN] = WORDS("Voting has ended, and the count may have begun."),
		[DECISION_COUNTED] = WORDS("The count has begun."),
		[DECISION_OVER] = WORDS("The election is over."),
		[DECISION_DELETED] = WORDS("The election is over.")
	};
	const unsigned long long ballots = h->ballots;
	const bool is_draft = h->is_there && h->stage == GENERATIONS_DRAFT;
	const char *stage = is_draft ? talk_word("It is a draft.") :
	                    h->chain.is_cancelled ? talk_word("The election was cancelled.") :
	                                            talk_word(STAGES[h->progress]);

	talk_indented(2, "%s %s %s", where, stage, ballots == 0 ? "" :
	              FORMAT(words_count(words_locale(), "It has %llu ballot.", "It has %llu ballots.",
	                                 ballots), ballots));
}

static void describe_option(unsigned int number, const char *option, const struct history *left)
{
	const unsigned long long lost = left->at_risk;

	talk_indented(2, "%u  %s %s%s%s", number, option,
	              lost == 0 ? "" :
	                          FORMAT(words_count(words_locale(), "That gives up %llu ballot.",
	                                             "That gives up %llu ballots.", lost),
	                                 lost),
	              lost == 0 ? "" : " ",
	              !has_own_orders(left) ?
	                  "" :
	                  talk_word("Some of the organiser's changes will no longer apply."));
}

static enum status offer_choice(struct job *j, const struct merging_election *e,
                                struct fault *fault)
{
	unsigned int choice = 0;

	talk_say(TALK_WAIT, "Each state has something that the other lacks:");
	describe_option(1, talk_word("Keep this disk's state."), &j->other);
	describe_option(2, talk_word("Keep the backup's state."), &j->own);
	if (j->m->keep != 0)
		return ST_OK;
	talk_say(TALK_PLAIN, "Number %u is recommended. The option %s chooses the other one.",
	         j->kept == &j->own ? 1U : 2U, j->kept == &j->own ? "--keep=backup" : "--keep=disk");
	if (!j->m->may_ask)
		return ST_OK;
	if (talk_choose(&choice, 2, "Type 1 or 2, or press Enter for the recommended state") != ST_OK)
		return fault_set(fault, ST_DENIED, "nothing was changed, because an answer is missing");
	if (choice == 0)
		choice = j->kept == &j->own ? 1 : 2;
	json_put(j->m->choices, choice_key(FORMAT_BUFFER, j), json_integer(choice == 2 ? 1 : -1));
	return choose(j, e, fault);
}

static enum status preview_losses(struct job *j, struct fault *fault)
{
	const struct histories_lead *left = &j->left->lead;
	const char *tag = words_locale();
	struct histories_ballots b = { .lost = j->is_meeting ? left->ballots : 0 };
	uint64_t dropped, losses;
	const enum status st = j->is_meeting || dir_has(&j->kept->dir.work, OFFER_FILE) ?
	                           ST_OK :
	                           histories_compare(&b, &j->m->scratch, &j->kept->chain,
	                                             &j->left->chain,
	                                             j->kept->progress == DECISION_OPEN, fault);

	if (st != ST_OK)
		return st;
	losses = dropped = b.lost - b.savable;
	talk_say(TALK_LIST, "%s", j->kept == &j->own ? talk_word("This disk's state will be kept.") :
	                                               talk_word("The backup's state will be kept."));
	say_count(TALK_LIST, words_count(tag, "%llu ballot will be added from the other state.",
	                                 "%llu ballots will be added from the other state.", b.savable),
	          b.savable);
	if (b.is_too_late && dropped > 0)
		talk_say(TALK_LIST, "The time for voting is over, so the other state's ballots can no "
		         "longer be added.");
	say_invalid(TALK_LIST, b.invalid);
	say_count(TALK_WAIT, words_count(tag, "%llu member voted in both states. Only the ballot in "
	          "the kept state counts, even if it is the earlier one.", "%llu members voted in both "
	          "states. Only their ballots in the kept state count, even if those are the earlier "
	          "ones.", b.doubles), b.doubles);
	j->m->asks_person = j->m->asks_person || b.doubles > 0;
	if (has_own_orders(j->left))
		talk_say(TALK_LIST, "The organiser will get a list of changes that no longer apply.");
	if (may_lack_ballots(j))
		talk_say(TALK_LIST, "Ballots that were cast after the last backup may be missing from both "
		         "states. This command does not drop them, but it cannot bring them back.");
	if (may_lack_ballots(j) || dropped + b.invalid > 0)
		talk_say(TALK_LIST, "The organiser and the members will be told, and so will everybody "
		         "who reads the result.");
	say_count(TALK_STOP, words_count(tag, "%llu recorded ballot would be dropped.", "%llu recorded "
	                                 "ballots would be dropped.", dropped), dropped);
	if (left->decisions > 0)
		talk_say(TALK_STOP, "A decline or a lot would be dropped. Members would be told the result "
		                    "again.");
	if (j->kept->stage == GENERATIONS_DRAFT)
		losses += draft_restore_compare(&j->kept->dir.work, &j->left->dir.work, true);
	if (j->loses_key)
		talk_say(TALK_STOP, "This server would lose its part of the key. With only one partner, "
		         "the election could then never be counted.");
	talk_gap();
	return admit_losses(j, losses + left->decisions + j->loses_key, fault);
}

static enum status preview(struct job *j, const struct merging_election *e, struct fault *fault)
{
	enum status st;

	if (j->left->progress >= DECISION_OVER && j->left->lead.ballots + j->left->lead.decisions == 0)
		return ST_OK;
	talk_say(TALK_PLAIN, "Election %llu (%s)", (unsigned long long)j->own.r->id, j->kept->r->name);
	describe(&j->own, talk_word("On this disk:"));
	describe(&j->other, talk_word("In the backup:"));
	if (j->has_choice && (st = offer_choice(j, e, fault)) != ST_OK)
		return st;
	return preview_losses(j, fault);
}

static void report(const struct job *j)
{
	const unsigned long long id = j->own.r->id;
	const enum talk_sign sign = j->ballots.lost > 0 || j->loses_key ? TALK_WAIT : TALK_OK;
	const char *tag = words_locale();

	if (j->kept == &j->own)
		talk_say(sign, "Election %llu keeps this disk's state.", id);
	else
		talk_say(sign, "Election %llu takes the state from the backup.", id);
	say_count(TALK_PLAIN, words_count(tag, "%llu ballot was saved from the other copy.", "%llu "
	                                  "ballots were saved from the other copy.", j->saved),
	          j->saved);
	say_invalid(TALK_PLAIN, j->ballots.invalid);
	say_count(TALK_PLAIN, words_count(tag, "%llu recorded ballot was dropped.", "%llu recorded "
	                                  "ballots were dropped.", j->ballots.lost), j->ballots.lost);
	if (j->ballots.lost > 0 &&
	    j->kept->progress <= (j->kept == &j->own ? DECISION_HELD : DECISION_OPEN))
		talk_say(TALK_PLAIN, "Until the count begins, you can take the other state instead: %s",
		         container_advice(FORMAT("sudo kalpis server restore --election %llu --undo",
		                                 id)).text);
	if (j->has_abandoned_loss)
		talk_say(TALK_PLAIN, "An earlier restore may have lost ballots that neither copy has.");
	if (j->loses_key)
		talk_say(TALK_STOP, "This election can no longer be counted. Tell its organiser.");
	if (j->left->lead.has_count && memcmp(j->own.chain.end_block, j->other.chain.end_block,
	                                      sizeof(j->own.chain.end_block)) != 0)
		talk_say(TALK_STOP, "Both copies have counted this election, which could reveal votes. "
		         "Tell its organiser.");
}

enum status merging_election(struct merging *m, struct merging_election *e, struct fault *fault)
{
	const struct dir own = folders_of(&m->s->home, FOLDERS_ELECTIONS, e->own->id);
	const struct dir other = dir_child(&m->scratch, OTHER_FOLDER);
	struct job j = { .m = m, .own = { .home = &m->s->home, .r = e->own },
	                 .other = { .home = &m->home, .r = e->other },
	                 .is_meeting = e->own->kind == records_kind("meeting") };
	char done[DIR_TEXT];
	enum status st;

	layout_online(&j.own.dir, &own);
	layout_online(&j.other.dir, &other);
	dir_empty(&m->scratch, ".");
	if ((st = read_both(&j, fault)) == ST_OK && dir_get(&own, done, sizeof(done), MERGED_WITH) &&
	    strstr(done, FORMAT("%s %s", m->server.text, j.other.part.text)) != NULL) {
		e->takes_other = done[0] == '1';
	} else if (st == ST_OK && (j.own.is_there || j.other.is_there)) {
		j.own.progress = stage_of(&j, &j.own);
		j.other.progress = stage_of(&j, &j.other);
		st = choose(&j, e, fault);
		e->takes_other = j.decision.takes_other;
		if (st == ST_OK && m->is_preview)
			st = preview(&j, e, fault);
		else if (st == ST_OK && (st = install(&j, fault)) == ST_OK)
			report(&j);
	} else if (st == ST_OK && !m->is_preview) {
		talk_say(TALK_STOP, "Election %llu is not restored: %s", (unsigned long long)e->own->id,
		         fault_reason(ST_NOT_FOUND));
	}
	chains_free(&j.own.chain);
	chains_free(&j.other.chain);
	return st;
}
