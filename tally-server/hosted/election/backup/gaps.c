/*
 * gaps.c: judges the absences between the spans of a record of presence. Each answer and each
 * order is a file of its own, named after the absence.
 */
#include "tally-server/hosted/election/backup/gaps.h"

#include "common/words/words.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define ADMITTED "yes"

enum { SHORT_MIN = 10 }; /* a longer absence is a gap even without is_gap */

static const char *name_of(char out[static FORMAT_BYTES], const struct gap *gap, const char *kind)
{
	return format_into(out, GAPS_PREFIX "%s-%s", gap->absence.id, kind);
}

static const char *times_of(char out[static FORMAT_BYTES], const struct gap *gap)
{
	return format_into(out, "%" PRIu64 " %" PRIu64, gap->from, gap->to);
}

static bool says(const struct dir *work, const struct gap *gap, const char *kind, const char *text)
{
	char stored[FORMAT_BYTES];

	return dir_get(work, stored, sizeof(stored), name_of(FORMAT_BUFFER, gap, kind)) &&
	       strcmp(stored, text) == 0;
}

enum status gaps_clear(const struct dir *work, const struct gap *gap, struct fault *fault)
{
	return dir_put(work, fault, name_of(FORMAT_BUFFER, gap, GAPS_ANSWER), "%s",
	               times_of(FORMAT_BUFFER, gap));
}

enum status gaps_admit(const struct dir *work, const struct gap *gap, struct fault *fault)
{
	return dir_put(work, fault, name_of(FORMAT_BUFFER, gap, GAPS_ANSWER), ADMITTED);
}

enum status gaps_give_order(const struct dir *work, const struct gap *gap, enum gap_order order,
                            struct fault *fault)
{
	return dir_put(work, fault, name_of(FORMAT_BUFFER, gap, GAPS_ORDER), "%d", (int)order);
}

/* --- deriving --------------------------------------------------------------------------------- */

/* What a backup host confirmed under an earlier release is no gap. */
static void judge(struct gap *gap, const struct dir *work, bool is_gap)
{
	const uint64_t order = dir_number(work, name_of(FORMAT_BUFFER, gap, GAPS_ORDER));
	const char *times = times_of(FORMAT_BUFFER, gap);

	gap->order = order <= GAP_ALLOW_COUNT ? (enum gap_order)order : GAP_HOLD_COUNT;
	if (gap->answer == GAP_UNKNOWN)
		gap->answer = says(work, gap, GAPS_ANSWER, ADMITTED) ? GAP_YES :
		              says(work, gap, GAPS_ANSWER, times)    ? GAP_NO :
		                                                       GAP_UNKNOWN;
	gap->is_open = gap->absence.stage != PRESENCE_IDLE &&
	               (gap->answer == GAP_YES || gap->order == GAP_HOLD_COUNT ||
	                (is_gap && gap->answer != GAP_NO && !says(work, gap, GAPS_CONFIRMED, times)));
}

/* A span counts only if the chain has its last ballot. */
static void add_absence(struct gaps *g, const struct dir *work, const struct presence_span *earlier,
                        const struct presence_span *later)
{
	struct gap *gap = &g->at[g->count++];

	*gap = (struct gap){ .absence = later->before, .from = earlier->to, .to = later->from };
	if (earlier->ballot[0] != '\0' && !earlier->has_ballot) {
		gap->from = earlier->from;
		gap->absence.stage = PRESENCE_VOTING;
		gap->answer = GAP_YES;
	}
	judge(gap, work, gap->absence.is_gap || gap->to > gap->from + SHORT_MIN);
}

/* The id of that release's question may follow the times. */
static void add_gap_of_earlier_release(struct gaps *g, const struct dir *work)
{
	char text[FORMAT_BYTES], *at = text;
	struct gap *gap = &g->at[g->count];

	if (!dir_get(work, text, sizeof(text), DOUBTS_GAP))
		return;
	*gap = (struct gap){ .from = (uint32_t)strtoull(at, &at, 10) };
	gap->to = (uint32_t)strtoull(at, &at, 10);
	if (*at == ' ' && strspn(at + 1, "0123456789abcdef") == sizeof(gap->absence.id) - 1)
		memcpy(gap->absence.id, at + 1, sizeof(gap->absence.id) - 1);
	else
		(void)snprintf(gap->absence.id, sizeof(gap->absence.id), "%012" PRIx32, (uint32_t)gap->to);
	judge(gap, work, true);
	g->count++;
}

/* Under an earlier release, two restores in a row left adjoining gaps for one entry. An earlier
 * gap of the same minute must not stand in for the restore's own. */
bool gaps_leave_unknown(const struct gaps *g, const struct restore_log_entry *entry)
{
	const uint64_t restored_min = entry->unix_s / 60;
	uint64_t from = 0, to = 0;
	bool is_cleared = false;

	for (const struct gap *gap = g->at; gap < g->at + g->count; gap++) {
		if (!gap->absence.is_gap || gap->absence.stage != PRESENCE_VOTING)
			continue;
		if (gap->is_open && gap->from <= entry->backup_min && gap->to >= restored_min)
			return entry->loss == RESTORE_LOG_UNKNOWN;
		if (gap->answer != GAP_NO)
			continue;
		from = gap->from == to ? from : gap->from;
		to = gap->to;
		is_cleared |= entry->dropped == 0 && from <= entry->backup_min && to >= restored_min;
	}
	return !is_cleared && entry->loss == RESTORE_LOG_UNKNOWN;
}

/* The next span begins a little later than the restore. */
static void mark_announced(struct gaps *g, const struct restore_log_entry *entry)
{
	if (entry->dropped == 0 && !gaps_leave_unknown(g, entry))
		return;
	for (struct gap *gap = g->at; gap < g->at + g->count; gap++)
		if (gap->absence.stage == PRESENCE_VOTING && entry->backup_min <= gap->to &&
		    gap->to <= entry->unix_s / 60 + SHORT_MIN)
			gap->is_announced = true;
}

/* With partners, the other servers have every ballot of this election, but not of an earlier start.
 * An election without a record is of `kalpis online`, or was finished by an earlier release. */
void gaps_read(struct gaps *out, const struct dir *work)
{
	const bool has_partners = dir_has(work, OFFER_FILE);
	struct restore_log_entry entry;
	struct presence p;

	out->count = 0;
	out->has_timeless = presence_read(&p, work) == ST_FORMAT || dir_has(work, DOUBTS_MISSING) ||
	                    dir_has(work, DOUBTS_UNCONFIRMED);
	add_gap_of_earlier_release(out, work);
	for (size_t i = 1; i < p.count; i++)
		if (!has_partners || p.span[i].before.stage == PRESENCE_DRAFT)
			add_absence(out, work, &p.span[i - 1], &p.span[i]);
	for (size_t i = 0; out->count > 0 && (entry = restore_log_get(work, i)).unix_s != 0; i++)
		mark_announced(out, &entry);
	for (struct gap *gap = out->at; gap < out->at + out->count; gap++)
		gap->holds_count = gap->is_open && gap->absence.stage == PRESENCE_VOTING &&
		                   (gap->order == GAP_HOLD_COUNT ||
		                    (gap->order == GAP_NO_ORDER && !gap->is_announced));
}

const struct gap *gaps_find(const struct gaps *g, const char *id)
{
	for (const struct gap *gap = g->at; gap < g->at + g->count; gap++)
		if (strcmp(gap->absence.id, id) == 0)
			return gap;
	return NULL;
}

bool gaps_warn(const struct gaps *g)
{
	for (const struct gap *gap = g->at; gap < g->at + g->count; gap++)
		if (gap->is_open)
			return true;
	return g->has_timeless;
}

bool gaps_warn_of_more(const struct gaps *g)
{
	return g->has_timeless || gaps_extent(g, PRESENCE_VOTING).is_open ||
	       gaps_extent(g, PRESENCE_DRAFT).is_open;
}

struct gap gaps_extent(const struct gaps *g, enum presence_stage stage)
{
	struct gap all = { .is_open = false };

	for (const struct gap *gap = g->at; gap < g->at + g->count; gap++) {
		if (!gap->is_open || gap->is_announced || gap->absence.stage != stage)
			continue;
		all.from = all.is_open && all.from < gap->from ? all.from : gap->from;
		all.to = all.to > gap->to ? all.to : gap->to;
		all.is_open = true;
	}
	return all;
}

const char *gaps_advise_invited(const struct dir *work, const char *language)
{
	struct gaps g;

	gaps_read(&g, work);
	if (!gaps_extent(&g, PRESENCE_DRAFT).is_open)
		return "";
	return words_in(language, "If you have already voted in this election with an earlier "
	                          "invitation, that vote is void. Please vote again.");
}
