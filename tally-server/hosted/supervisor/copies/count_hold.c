/*
 * count_hold.c: sets and lifts the hold on a count, and asks the operator about it.
 */
#include "tally-server/hosted/supervisor/copies/count_hold.h"

#include "common/base/clock.h"
#include "common/office/auto_record.h"
#include "tally-server/hosted/election/backup/doubts.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/supervisor/copies/destination.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/notice.h"
#include "tally-server/hosted/supervisor/services.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* In the folder of settings. Each holds a time. */
#define ASKED "count-held-since"  /* the question was written */
#define TOLD "operator-told"      /* the mail server last accepted it */
#define WAITING "count-waiting"   /* the count began to wait for the answer */
#define UNWITNESSED "unconfirmed" /* there was a gap while no other host had the backups */
/* Release 0.8.0 wrote these instead of DOUBTS_GAP and DOUBTS_MISSING. */
#define OLD_GAP_FROM "gap-from"
#define OLD_GAP_TO "gap-to"
#define OLD_MISSING "missing-ballots"

#define UNBROKEN "1"   /* COUNT_GUARD_HELD is empty if the count may once have been released */

enum { LONG_GAP_MIN = 10, OVERDUE_MIN = 60, REMIND_MIN = 8 * 60, EXPIRED_MIN = 24 * 60 };

static bool is_held(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id), work = folders_work(home, id);

	return count_guard_is_held(&hosted, &work);
}

static enum status withdraw_question(const struct dir *hosted)
{
	struct fault ignored;

	(void)dir_remove(hosted, TOLD);
	(void)dir_remove(hosted, WAITING);
	return auto_record_ask(hosted->path, NULL, &ignored);
}

void count_hold_forget(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id), work = folders_work(home, id);

	(void)!withdraw_question(&hosted);
	(void)dir_remove(&hosted, UNWITNESSED);
	if (is_held(home, id))
		(void)dir_remove(&work, DOUBTS_MISSING);
}

void count_hold_break(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);

	(void)!truncate(dir_path(&hosted, COUNT_GUARD_HELD).text, 0);   /* it may be missing */
}

/* The hold comes first, so that the end still counts as uncounted after a crash. */
enum status count_hold_drop_end(const struct dir *home, uint64_t id, struct fault *fault)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);
	const struct dir tallies = counts_tallies(home, id);
	const enum status st = dir_put(&hosted, fault, COUNT_GUARD_HELD, UNBROKEN);

	if (st == ST_OK)
		dir_empty(&tallies, ".");
	return st;
}

static void release(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);

	(void)dir_remove(&hosted, COUNT_GUARD_HELD);
	count_hold_forget(home, id);
}

static void upgrade_doubts(const struct dir *hosted, const struct dir *work)
{
	const struct lost_time_span gap = { dir_number(hosted, OLD_GAP_FROM),
		                                dir_number(hosted, OLD_GAP_TO) };

	if (gap.from != 0 && doubts_add_gap(work, gap) == ST_OK)
		(void)dir_remove(hosted, OLD_GAP_FROM);
	if (dir_has(hosted, OLD_MISSING) && dir_mark(work, NULL, DOUBTS_MISSING) == ST_OK)
		(void)dir_remove(hosted, OLD_MISSING);
}

enum status count_hold_set(const struct dir *home, const struct record *r)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, r->id);
	const struct dir work = folders_work(home, r->id);
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, r->id);

	if (r->kind == records_kind("meeting") || facts_is(&work, FACT_OVER) ||
	    dir_has(&folder, API_RESULT)) {
		release(home, r->id);
		return ST_OK;
	}
	upgrade_doubts(&hosted, &work);
	return dir_put(&hosted, NULL, COUNT_GUARD_HELD, "%s",
	               counts_ends(home, r->id) == 0 || count_hold_is_unbroken(home, r->id) ? UNBROKEN :
	                                                                                      "");
}

bool count_hold_is_unbroken(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);

	return is_held(home, id) && dir_number(&hosted, COUNT_GUARD_HELD) != 0;
}

/* COUNT_GUARD_CHAIN exists only if this disk has made the `end`, and no merge has brought one. */
bool count_hold_is_uncounted(const struct dir *home, uint64_t id)
{
	const struct election_dir dir = folders_of_election(home, id);
	const struct dir tallies = counts_tallies(home, id), keys = folders_keys(&dir.home);
	struct auto_question q;

	return count_hold_is_unbroken(home, id) ||
	       (dir_has(&tallies, COUNT_GUARD_CHAIN) && !dir_has(&dir.work, OFFER_FILE) &&
	        (count_guard_awaited(FORMAT_BUFFER, &dir.work) != NULL ||
	         auto_record_pending(&q, keys.path)));
}

bool count_hold_is_waiting(const struct dir *home, uint64_t id)
{
	return is_held(home, id) && counts_ends(home, id) > 0;
}

/* --- the evidence ----------------------------------------------------------------------------- */

/* Returns false if there is no question. */
static bool read_answer(enum decision_answer *out, const struct dir *hosted)
{
	struct auto_question q;

	*out = DECISION_NO_ANSWER;
	if (!auto_record_question(&q, hosted->path))
		return false;
	if (!auto_record_pending(&q, hosted->path))
		*out = auto_record_reply(hosted->path, q.id) == AUTO_APPROVED ? DECISION_APPROVED :
		                                                                DECISION_REFUSED;
	else if (dir_has(hosted, WAITING) &&
	         clock_unix_min() >= dir_number(hosted, WAITING) + EXPIRED_MIN)
		*out = DECISION_EXPIRED;
	else if (clock_unix_min() >= dir_number(hosted, ASKED) + OVERDUE_MIN)
		*out = DECISION_OVERDUE;
	return true;
}

/* Lists the held elections in which members may have voted, and returns their number. One that has
 * not opened on this disk may have opened before a rollback.
 * A draft is held too once it has had a test ballot. */
static size_t list_held(uint64_t ids[static SERVICES_MAX], const struct dir *home)
{
	struct file_names names;
	size_t count = 0;

	if (dir_list(home, FOLDERS_HOSTED, &names, PARTS_MAX) != ST_OK)
		return 0;
	for (size_t i = 0; i < names.count && count < SERVICES_MAX; i++) {
		const uint64_t id = strtoull(names.name[i], NULL, 10);
		const struct election_dir dir = folders_of_election(home, id);

		if (is_held(home, id) && facts_is(&dir.work, FACT_STARTED) &&
		    !facts_is(&dir.work, FACT_OVER) &&
		    (facts_is(&dir.work, FACT_OPENED) || facts_load_public(&dir).opens <= clock_unix_min()))
			ids[count++] = id;
	}
	file_names_free(&names);
	return count;
}

const char *count_hold_list_unbroken(char out[static DIR_TEXT], const struct dir *home)
{
	uint64_t ids[SERVICES_MAX];

	(void)snprintf(out, DIR_TEXT, " ");
	for (size_t i = list_held(ids, home); i-- > 0;)
		if (count_hold_is_unbroken(home, ids[i]))
			(void)snprintf(out + strlen(out), DIR_TEXT - strlen(out), "%llu ",
			               (unsigned long long)ids[i]);
	return out;
}

/* The count is held again whenever its service starts, but it cannot be taken back. */
static bool may_have_been_released(const struct dir *home, uint64_t id)
{
	return counts_ends(home, id) > 0 && !count_hold_is_unbroken(home, id);
}

/* A meeting is never held, so its service only states the gap. */
static enum status note_gap_in_meetings(const struct dir *home, struct lost_time_span gap)
{
	struct file_names names;
	enum status st = ST_OK;

	if (dir_list(home, FOLDERS_ELECTIONS, &names, PARTS_MAX) != ST_OK)
		return ST_OK;
	for (size_t i = 0; st == ST_OK && i < names.count; i++) {
		const struct election_dir dir = folders_of_election(home,
		                                                    strtoull(names.name[i], NULL, 10));
		json_t *view = json_read(&dir.home, STATE_MEETING_VIEW);

		if (json_is_object(json_object_get(json_object_get(view, "meeting"), "vote")) &&
		    (st = dir_make(&dir.work, NULL, ".", FILE_PRIVATE)) == ST_OK)
			st = doubts_add_gap(&dir.work, gap);
		json_decref(view);
	}
	file_names_free(&names);
	return st;
}

/* An approval does not cover a new gap, but a refusal is never overruled. */
enum status count_hold_note_gap(const struct settings *s, uint64_t from_min)
{
	const struct lost_time_span gap = { from_min, clock_unix_min() };
	uint64_t ids[SERVICES_MAX];
	enum status st;

	if (gap.from == 0 || gap.to <= gap.from + LONG_GAP_MIN)
		return ST_OK;
	st = note_gap_in_meetings(&s->home, gap);
	for (size_t i = list_held(ids, &s->home); st == ST_OK && i-- > 0;) {
		const struct dir hosted = folders_of(&s->home, FOLDERS_HOSTED, ids[i]);
		const struct dir work = folders_work(&s->home, ids[i]);
		enum decision_answer answer;

		if (may_have_been_released(&s->home, ids[i]))
			continue;
		if (read_answer(&answer, &hosted) && answer == DECISION_REFUSED)
			st = dir_mark(&work, NULL, DOUBTS_UNCONFIRMED);
		if (st == ST_OK && !destination_is_witness(s))
			st = dir_mark(&hosted, NULL, UNWITNESSED);
		if (st == ST_OK && (st = withdraw_question(&hosted)) == ST_OK)
			st = doubts_add_gap(&work, gap);
	}
	return st;
}

/* An answer to an earlier question does not cover this. */
void count_hold_note_missing(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id), work = folders_work(home, id);

	if (is_held(home, id) && !dir_has(&work, DOUBTS_MISSING) && withdraw_question(&hosted) == ST_OK)
		(void)!dir_mark(&work, NULL, DOUBTS_MISSING);
}

enum status count_hold_note_unconfirmed(const struct dir *home, struct fault *fault)
{
	uint64_t ids[SERVICES_MAX];
	enum status st = ST_OK;

	for (size_t i = list_held(ids, home); st == ST_OK && i-- > 0;) {
		const struct dir work = folders_work(home, ids[i]);

		if (!dir_has(&work, DOUBTS_UNCONFIRMED))
			st = dir_mark(&work, fault, DOUBTS_UNCONFIRMED);
	}
	return st;
}

bool count_hold_has_doubt(const struct dir *home)
{
	uint64_t ids[SERVICES_MAX];

	for (size_t i = list_held(ids, home); i-- > 0;) {
		const struct dir hosted = folders_of(home, FOLDERS_HOSTED, ids[i]);
		const struct dir work = folders_work(home, ids[i]);

		if (dir_has(&hosted, UNWITNESSED) || dir_has(&work, DOUBTS_UNCONFIRMED) ||
		    dir_has(&work, DOUBTS_MISSING))
			return true;
	}
	return false;
}

/* --- the question ----------------------------------------------------------------------------- */

static void describe_gap(char *out, size_t size, struct lost_time_span gap, unsigned long long id,
                         const char *machine)
{
	char from[CLOCK_TEXT_BYTES], to[CLOCK_TEXT_BYTES], option[CLOCK_TEXT_BYTES];

	clock_format_here(from, gap.from);
	clock_format_here(to, gap.to);
	clock_format(option, 60 * gap.from, true);
	(void)snprintf(
		out, size,
		talk_word("Was this machine restored from a snapshot? The server on "
	              "%s has no records from %s to %s, while election %llu was running. Approve if "
	              "it was only switched off or being moved, and no other machine has run in its "
	              "place. Unless backups on another server confirm that this is the newest copy, "
	              "the count waits at least a day for your answer. Without one, the result says "
	              "that ballots may be missing.\n\nIf it was restored, or another machine has "
	              "run, ballots may be lost. Then run this instead: %s"),
		machine, from, to, id,
		container_advice(FORMAT("sudo kalpis server recover --rolled-back %s", option)).text);
}

static void ask(const struct dir *hosted, const struct dir *work, unsigned long long id,
                const struct decision_evidence *e)
{
	char machine[LINEAGE_MACHINE_BYTES];
	struct auto_question q;
	struct fault ignored;

	format_random_hex(q.id, AUTO_ID_BYTES);
	(void)lineage_machine(machine);
	if (dir_has(work, DOUBTS_MISSING))
		(void)snprintf(q.text, sizeof(q.text), talk_word("Another copy of the server may have "
		               "ballots for election %llu that are missing on %s. To add them while voting "
		               "is open, point the public address at this machine, and run \"kalpis server "
		               "recover\" on the other one. Approve only to count without them."), id,
		               machine);
	else if (e->has_long_gap)
		describe_gap(q.text, sizeof(q.text), doubts_gap(work), id, machine);
	else
		(void)snprintf(q.text, sizeof(q.text), e->rival != DECISION_NO_RIVAL ?
		               talk_word("Election %llu is ready to be counted on %s, but an older copy of "
		               "the server answers at its public address. Switch that copy off, so that "
		               "it cannot count too.") :
		               talk_word("Election %llu is ready to be counted. The "
		               "server on %s has not reached its backups since it started, so it cannot "
		               "tell whether it is the newest copy. Refuse if its disk was rolled back, or "
		               "if another machine has replaced it. Without an answer, it counts in an "
		               "hour. After a rollback, also get the backups working, and run \"kalpis "
		               "server recover\"."), id, machine);
	if (dir_mark(hosted, NULL, ASKED) == ST_OK)
		(void)!auto_record_ask(hosted->path, &q, &ignored);
}

/* Mails an unanswered question at each check until the mail server accepts it, and then reminds the
 * operator. They also get a reminder when the count begins to wait. */
static void mail_question(const struct settings *s, const struct dir *hosted, bool is_waiting)
{
	char text[AUTO_QUESTION_TEXT + DIR_TEXT];
	struct auto_question q;

	if (!auto_record_pending(&q, hosted->path))
		return;
	if (is_waiting && !dir_has(hosted, WAITING) && dir_mark(hosted, NULL, WAITING) == ST_OK)
		(void)dir_remove(hosted, TOLD);
	if (clock_unix_min() < dir_number(hosted, TOLD) + REMIND_MIN)
		return;
	(void)snprintf(text, sizeof(text), "%s\n\n%s", q.text, container_advice(
	               FORMAT(talk_word("To answer, run: sudo kalpis server approve %s"), q.id)).text);
	if (notice_send_to(s, s->contact, talk_word("Your approval is needed"), text, NULL) == ST_OK)
		(void)!dir_mark(hosted, NULL, TOLD);
}

bool count_hold_is_due(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id), work = folders_work(home, id);
	enum decision_answer answer;

	if (!read_answer(&answer, &hosted))
		return count_hold_is_waiting(home, id) || (is_held(home, id) && dir_has(&work, DOUBTS_GAP));
	return answer == DECISION_APPROVED && count_hold_is_waiting(home, id);
}

/* Leaves what the result has to say. */
static enum status record_verdict(const struct dir *hosted, const struct dir *work,
                                  const struct decision_evidence *e, struct decision d)
{
	enum status st = ST_OK;

	if (e->has_long_gap && !d.must_warn)
		(void)dir_remove(work, DOUBTS_GAP);
	if (d.must_warn && !doubts_exist(work))
		st = dir_mark(work, NULL, DOUBTS_UNCONFIRMED);
	return st == ST_OK && (d.is_unchecked || dir_has(hosted, UNWITNESSED)) ?
	           dir_mark(work, NULL, HISTORIES_UNCHECKED) :
	           st;
}

/* A gap is asked about at once, while members can still vote again. It is settled before the count
 * only once the destination has had its say. */
void count_hold_update(const struct settings *s, uint64_t id, bool is_waiting,
                       struct decision_evidence e)
{
	const struct dir hosted = folders_of(&s->home, FOLDERS_HOSTED, id);
	const struct dir work = folders_work(&s->home, id);
	const bool is_asked = read_answer(&e.answer, &hosted);
	const bool is_final = e.destination != DECISION_SILENT && e.destination != DECISION_UNCONFIRMED;
	const bool asks_doubts = !may_have_been_released(&s->home, id);   /* or they just stay */
	const bool lacks_ballots = asks_doubts && dir_has(&work, DOUBTS_MISSING);
	struct decision d;

	if (!is_held(&s->home, id))
		return;
	e.has_long_gap = asks_doubts && dir_has(&work, DOUBTS_GAP);
	if (lacks_ballots && e.rival == DECISION_NO_RIVAL)   /* that copy is still a reason to ask */
		e.rival = DECISION_RIVAL_BEHIND;
	if (is_final && dir_has(&hosted, UNWITNESSED))
		e.destination = DECISION_NO_WITNESS;
	if (is_final && asks_doubts && dir_has(&work, DOUBTS_UNCONFIRMED))
		e.destination = DECISION_UNCONFIRMED;
	d = decision_take(&e);
	if (facts_is(&work, FACT_OVER)) {   /* it was cancelled */
		release(&s->home, id);
	} else if (!d.may_count) {
		if (!is_asked && (is_waiting || e.has_long_gap || lacks_ballots))
			ask(&hosted, &work, id, &e);
		mail_question(s, &hosted, is_waiting);
	} else if (!is_waiting) {
		if (is_final && !lacks_ballots && e.answer != DECISION_EXPIRED) {
			(void)dir_remove(&work, DOUBTS_GAP);
			(void)!withdraw_question(&hosted);
		}
	} else if (record_verdict(&hosted, &work, &e, d) == ST_OK) {
		release(&s->home, id);
		(void)!dir_mark(&work, NULL, STATE_ORDERED);   /* this only wakes the service sooner */
	}
}
