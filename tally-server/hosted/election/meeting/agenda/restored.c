/*
 * restored.c: turns restores and gaps into notes in a meeting's record, and finds them again.
 *
 * They are ordinary notes, so the minutes list them and earlier releases can read the record.
 */
#include "tally-server/hosted/election/meeting/agenda/restored.h"

#include "common/base/clock.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/election/backup/restore_log.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/record.h"

/* Indexes of a note's numbers: 1 for a gap, the time of the restore or of the gap's end, and the
 * round that was open or 0. */
enum { IS_GAP = 0, RESTORED_S = 1, ROUND = 2 };

bool meeting_is_restore(const struct meeting_event *e)
{
	return e->kind == EVENT_NOTE && e->n[RESTORED_S] != 0;
}

static bool has_note(const struct meeting *h, unsigned int index, uint64_t value)
{
	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		if (meeting_is_restore(e) && e->n[index] == value)
			return true;
	return false;
}

static bool is_voting(const struct meeting *h)
{
	return h->is_open && h->progress == PROGRESS_VOTING;
}

static void mark_last_note(struct meeting *h, uint64_t unix_s)
{
	h->event[h->events - 1].n[RESTORED_S] = unix_s;
	h->event[h->events - 1].n[ROUND] = is_voting(h) ? h->round : 0;
}

static bool is_gap(const struct meeting_event *e)
{
	return meeting_is_restore(e) && e->n[IS_GAP] != 0;
}

/* A restore's own note covers the gap that it announces. */
static bool note_gap(struct meeting *h, const struct gap *gap)
{
	char from[CLOCK_TEXT_BYTES], to[CLOCK_TEXT_BYTES];

	if (!gap->is_open || gap->is_announced || has_note(h, RESTORED_S, 60 * gap->to))
		return false;
	clock_format_here(from, gap->from);
	clock_format_here(to, gap->to);
	meeting_note(h,
	             "The server lacks records from between %s and %s, so votes from that time may "
	             "have been lost.",
	             from, to);
	mark_last_note(h, 60 * gap->to);
	h->event[h->events - 1].n[IS_GAP] = 1;
	return true;
}

/* Turns a gap's note into an ordinary one, once every gap that ends then has been cleared. */
static bool withdraw_note(struct meeting_event *e, const struct gaps *g)
{
	bool is_cleared = false;

	for (const struct gap *gap = g->at; gap < g->at + g->count; gap++) {
		if (60 * gap->to == e->n[RESTORED_S] && gap->is_open)
			return false;
		is_cleared |= 60 * gap->to == e->n[RESTORED_S] && gap->answer == GAP_NO;
	}
	if (!is_cleared)
		return false;
	(void)snprintf(e->text, sizeof(e->text), "%s",
	               talk_word("The server was interrupted. Its operator has confirmed that no votes "
	                         "were cast in that time."));
	e->n[RESTORED_S] = e->n[ROUND] = 0;
	return true;
}

bool meeting_follow_gaps(struct meeting *h)
{
	const struct dir work = dir_child(&h->folder, LAYOUT_WORK);
	bool has_changed = false;
	struct gaps g;

	gaps_read(&g, &work);
	for (struct meeting_event *e = h->event; e < h->event + h->events; e++)
		has_changed |= is_gap(e) && withdraw_note(e, &g);
	for (size_t i = 0; i < g.count; i++)
		has_changed |= note_gap(h, &g.at[i]);
	return has_changed;
}

static void note(struct meeting *h, const struct restore_log_entry *entry)
{
	const unsigned long long dropped = entry->dropped;
	const char *count = FORMAT(words_count(words_locale(), "%llu recorded ballot was dropped.",
	                                       "%llu recorded ballots were dropped.", dropped),
	                           dropped);
	char when[CLOCK_TEXT_BYTES];

	clock_format_here(when, entry->backup_min);
	meeting_note(h, "The meeting was restored from a backup of %s. Later ballots, results and "
	             "changes may have been lost.%s", when, dropped > 0 ? FORMAT(" %s", count) : "");
	mark_last_note(h, entry->unix_s);
}

enum status meeting_record_restores(struct meeting *h, struct fault *fault)
{
	const struct dir work = dir_child(&h->folder, LAYOUT_WORK);
	const unsigned int events = h->events;
	const bool has_changed = meeting_follow_gaps(h);
	size_t index = 0;

	while (restore_log_get(&work, index).unix_s != 0)
		index++;
	while (index-- > 0) {
		const struct restore_log_entry entry = restore_log_get(&work, index);

		if (entry.loss != RESTORE_LOG_NOTHING && !has_note(h, RESTORED_S, entry.unix_s))
			note(h, &entry);
	}
	return !has_changed && h->events == events ? ST_OK : meeting_save(h, fault);
}

const struct meeting_event *meeting_recent_restore(const struct meeting *h)
{
	for (unsigned int i = h->events; i-- > 0;) {
		const struct meeting_event *e = &h->event[i];

		if (meeting_is_restore(e))
			return e;
		if (e->kind == EVENT_OPENED || (e->kind == EVENT_RESULT && e->n[0] == 0))
			break;
	}
	return NULL;
}

/* A vote that is opened after a gap may already have been held in it. */
bool meeting_may_lack_ballots(const struct meeting *h, unsigned int round)
{
	bool follows_gap = false;

	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++) {
		follows_gap |= is_gap(e);
		if (follows_gap && e->kind == EVENT_OPENED && e->n[0] == round)
			return true;
	}
	return round != 0 && has_note(h, ROUND, round);
}

bool meeting_offers_repeat(const struct meeting *h)
{
	return is_voting(h) && has_note(h, ROUND, h->round);
}

const char *meeting_loss_remark(void)
{
	return talk_word("The server was restored from a backup or cannot rule that out, and votes may "
	                 "have been lost.");
}

const char *meeting_restore_advice(const struct meeting *h, bool is_for_chair)
{
	if (!is_for_chair)
		return meeting_offers_repeat(h) ?
		       talk_word("Please scan your card again, and vote if the question appears.") : "";
	return meeting_offers_repeat(h) ?
	       talk_word("Check attendance and cards. Then repeat this vote, or let members vote "
	                 "again before you count. If its result was already shown, do not count it "
	                 "again.") :
	       talk_word("Check attendance, cards and the agenda, and repeat what is missing.");
}
