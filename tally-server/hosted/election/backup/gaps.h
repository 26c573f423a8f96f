/*
 * gaps.h: derives an election's open gaps from its record of presence and its clearances
 * (docs/spec/server-copies.md §3).
 *
 * Invariant: only a person's answer closes a gap, and only the one with that id and those times.
 * Results, mails and the wait before the count render gaps_read, and keep no doubts of their own.
 */
#ifndef KALPIS_HOST_BACKUP_GAPS_H
#define KALPIS_HOST_BACKUP_GAPS_H

#include "tally-server/hosted/election/backup/presence.h"
#include "tally-server/hosted/election/backup/restore_log.h"

/* Did any machine take ballots between these times? */
enum gap_answer { GAP_UNKNOWN, GAP_NO, GAP_YES };
/* What the operator has said about the count. Neither order answers the question. */
enum gap_order { GAP_NO_ORDER, GAP_HOLD_COUNT, GAP_ALLOW_COUNT };

/* Any absence, even one that is no gap or has been cleared. */
struct gap {
	struct presence_absence absence;
	uint64_t from, to;
	enum gap_answer answer; /* GAP_YES also if the chain lacks a ballot that the record names */
	enum gap_order order;
	bool is_open;
	bool is_announced; /* members are told of a restore that may have lost its ballots */
	bool holds_count;  /* the operator is asked, and the count waits */
};

struct gaps {
	size_t count;
	struct gap at[PRESENCE_SPANS_MAX];
	bool has_timeless; /* there is a doubt without times, which nothing clears */
};

/* Changes nothing, and does not read the clock. */
void gaps_read(struct gaps *out, const struct dir *work);
const struct gap *gaps_find(const struct gaps *g, const char *id); /* or NULL */
/* Must the result say that ballots may be missing, apart from the losses in restore_log.h? */
bool gaps_warn(const struct gaps *g);
bool gaps_warn_of_more(const struct gaps *g); /* than those that are announced */
/* Returns one gap from the beginning of the first to the end of the last that is open, unannounced
 * and of this stage. If there is none, it is all zeros. */
struct gap gaps_extent(const struct gaps *g, enum presence_stage stage);
/* May this restore have lost ballots that it could not count? Not if a person has said that no
 * machine took any between its backup and itself. */
bool gaps_leave_unknown(const struct gaps *g, const struct restore_log_entry *entry);
/* Returns what an invitation must say after an open gap of the draft, or "". */
const char *gaps_advise_invited(const struct dir *work, const char *language);

/* These store a person's answer, GAP_NO and GAP_YES, in place of any earlier one. */
MUST_USE enum status gaps_clear(const struct dir *work, const struct gap *gap, struct fault *fault);
MUST_USE enum status gaps_admit(const struct dir *work, const struct gap *gap, struct fault *fault);
MUST_USE enum status gaps_give_order(const struct dir *work, const struct gap *gap,
                                     enum gap_order order, struct fault *fault);

#endif
