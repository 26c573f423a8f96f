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

/* Indexes of a note's numbers: the restore's time, and the round that may lack ballots or 0. */
enum { RESTORED_S = 1, ROUND = 2 };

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

/* A meeting cannot wait for the operator to explain a gap. */
static void note_gap(struct meeting *h, const struct gap *gap)
{
	char from[CLOCK_TEXT_BYTES], to[CLOCK_TEXT_BYTES];

	if (!gap->holds_count || !is_voting(h) || has_note(h, RESTORED_S, 60 * gap->to))
		return;
	clock_format_here(from, gap->from);
	clock_format_here(to, gap->to);
	meeting_note(h,
	             "The server lacks records from between %s and %s, so votes from that time may "
	             "have been lost.",
	             from, to);
	mark_last_note(h, 60 * gap->to);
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
	size_t index = 0;
	struct gaps g;

	gaps_read(&g, &work);
	for (size_t i = 0; i < g.count; i++)
		note_gap(h, &g.at[i]);
	while (restore_log_get(&work, index).unix_s != 0)
		index++;
	while (index-- > 0) {
		const struct restore_log_entry entry = restore_log_get(&work, index);

		if (entry.loss != RESTORE_LOG_NOTHING && !has_note(h, RESTORED_S, entry.unix_s))
			note(h, &entry);
	}
	return h->events == events ? ST_OK : meeting_save(h, fault);
}

bool meeting_note_new_gap(struct meeting *h)
{
	const struct dir work = dir_child(&h->folder, LAYOUT_WORK);
	const unsigned int events = h->events;
	uint64_t opened_min = 0;
	struct gaps g;

	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		opened_min = e->kind == EVENT_OPENED ? e->minute : opened_min;
	gaps_read(&g, &work);
	for (size_t i = 0; i < g.count; i++)
		if (g.at[i].to > opened_min)
			note_gap(h, &g.at[i]);
	return h->events != events;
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

bool meeting_may_lack_ballots(const struct meeting *h, unsigned int round)
{
	return round != 0 && has_note(h, ROUND, round);
}

bool meeting_offers_repeat(const struct meeting *h)
{
	return is_voting(h) && meeting_may_lack_ballots(h, h->round);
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
