/*
 * facts.c: reads the marker files and the saved status, and decides an election's stage.
 */
#include "tally-server/hosted/election/state/facts.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/conductor/embargo.h"

#include <string.h>

#define ROW(name) [FACT_##name] = STATE_##name
static const char *const MARKERS[] = {
	ROW(STARTED), ROW(OPENED), ROW(ABANDONED), ROW(OVER), ROW(DELETING), ROW(EMBARGO),
	ROW(HELD_RESULT), ROW(ENDED), ROW(STALLED), ROW(PORT_ANSWER),
	ROW(MEMBERS), ROW(LISTED), ROW(PICTURES), ROW(BRAND), ROW(ORDERED),
	ROW(DELETE_NOW), ROW(AMENDMENTS), ROW(NOTES_DUE), ROW(REMOVALS), ROW(ENROLLED),
	ROW(CODES_ACCOUNTED), ROW(RESULT_CURRENT), ROW(TIED), ROW(KEYS_ERASED), ROW(OUTBOX),
	ROW(QUEUED), ROW(REFUSALS), ROW(LINK_SECRET), ROW(OPENING_BACKED_UP), ROW(RESTORED),
	ROW(CHECKSUMS), ROW(WAS_STOPPED), ROW(NOMINATION_RECORD), ROW(NOMINATION_SECRET),
	ROW(NOMINATION_RESTORED), ROW(PHOTOGRAPHS), ROW(FINAL), ROW(MEETING_VIEW), ROW(TEST_CURRENT),
};

bool facts_is(const struct dir *folder, enum facts_milestone milestone)
{
	return dir_has(folder, MARKERS[milestone]);
}

bool facts_is_in(const struct dir *home, const char *work, enum facts_milestone milestone)
{
	return dir_has(home, FORMAT("%s/%s", work, MARKERS[milestone]));
}

uint64_t facts_since(const struct dir *work, enum facts_milestone milestone)
{
	return dir_number(work, MARKERS[milestone]);
}

const char *facts_phase_name(enum online_phase phase)
{
	static const char *const NAMES[] = {
		[ONLINE_KEYS] = "keys", [ONLINE_SIGNING] = "signing", [ONLINE_CEREMONY] = "ceremony",
		[ONLINE_ENROLMENT] = "enrolment", [ONLINE_READY] = "ready", [ONLINE_OPEN] = "open",
		[ONLINE_CLOSED] = "closed", [ONLINE_COUNTING] = "counting", [ONLINE_FINAL] = "final",
		[ONLINE_CANCELLED] = "cancelled", [ONLINE_FAILED] = "failed",
	};

	return NAMES[phase];
}

uint64_t facts_count_time(const struct facts *f)
{
	return f->typing_ends != 0 ? f->typing_ends : f->closes;
}

void facts_derive(struct facts *f, const struct election_dir *dir)
{
	const uint64_t promised = embargo_until(dir), now = clock_unix_min();
	const struct dir *work = &dir->work;

	f->stage = !facts_is(work, FACT_STARTED) ? STAGE_DRAFT :
	           f->phase > ONLINE_FINAL || facts_is(work, FACT_ABANDONED) ? STAGE_CANCELLED :
	           facts_is(work, FACT_OVER) ? STAGE_PUBLISHED :
	           embargo_holds_result(dir) ? STAGE_HELD :
	           !facts_is(work, FACT_OPENED) ? STAGE_PREPARING :
	           f->phase > ONLINE_OPEN || dir_has(work, STATE_CODES_ACCOUNTED) ? STAGE_COUNTING :
	           f->closes == 0 || now < f->closes ? STAGE_VOTING :
	           now < f->typing_ends ? STAGE_TYPING : STAGE_COUNTING;
	f->is_postponed = promised != 0 && promised <= facts_count_time(f);
	f->announce_by = f->stage <= STAGE_HELD && promised > now &&
	                 (f->stage >= STAGE_COUNTING || !f->is_postponed) ? promised : 0;
}

/* Releases `status`. */
static struct facts parse(json_t *status, const struct election_dir *dir)
{
	const json_t *schedule = json_object_get(status, "schedule");
	struct facts f = {
		.opens = json_uint(status, "opens") / 60, .closes = json_uint(status, "closes") / 60,
		.typing_ends = json_uint(schedule, "typing_ends") / 60,
		.members = json_uint(status, "voters"), .vacant = json_uint(status, "vacant"),
		.ballots = json_uint(status, "ballots"), .quorum = json_uint(schedule, "quorum"),
	};

	for (enum online_phase phase = ONLINE_KEYS; phase <= ONLINE_FAILED; phase++)
		if (strcmp(json_text(status, "phase"), facts_phase_name(phase)) == 0)
			f.phase = phase;
	json_decref(status);
	facts_derive(&f, dir);
	return f;
}

json_t *facts_load_status(const struct election_dir *dir)
{
	json_t *status = json_read(&dir->work, STATE_STATUS_JSON);

	return status != NULL ? status : json_read(&dir->home, STATE_FINAL);
}

struct facts facts_load(const struct election_dir *dir)
{
	return parse(facts_load_status(dir), dir);
}

struct facts facts_load_public(const struct election_dir *dir)
{
	return parse(json_read(&dir->public, LAYOUT_PUBLIC_STATE), dir);
}
