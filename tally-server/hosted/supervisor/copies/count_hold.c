/*
 * count_hold.c: sets and lifts the hold on a count, and asks the operator about it.
 */
#include "tally-server/hosted/supervisor/copies/count_hold.h"

#include "common/base/clock.h"
#include "common/office/auto_record.h"
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/supervisor/copies/gap_question.h"
#include "tally-server/hosted/supervisor/copies/lineage.h"
#include "tally-server/hosted/supervisor/copies/presence_keeper.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/notice.h"
#include "tally-server/hosted/supervisor/services.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

/* For each question: when the mail server last accepted it, or 0. The operator is mailed again when
 * the count begins to wait. */
#define TOLD "told-%s%s"
/* Release 0.8.0 wrote these in the folder of settings, instead of DOUBTS_GAP and DOUBTS_MISSING. */
#define OLD_GAP_FROM "gap-from"
#define OLD_GAP_TO "gap-to"
#define OLD_MISSING "missing-ballots"

#define UNBROKEN "1"   /* COUNT_GUARD_HELD is empty if the count may once have been released */

enum { REMIND_MIN = 8 * 60, EXPIRED_MIN = 24 * 60 };

static bool is_held(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id), work = folders_work(home, id);

	return count_guard_is_held(&hosted, &work);
}

static enum status withdraw_question(const struct dir *hosted)
{
	struct fault ignored;

	(void)dir_remove(hosted, COUNT_GUARD_WAITING);
	return auto_record_ask(hosted->path, NULL, &ignored);
}

void count_hold_forget(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id), work = folders_work(home, id);
	struct gaps g;

	(void)!withdraw_question(&hosted);
	gaps_read(&g, &work);
	for (const struct gap *gap = g.at; gap < g.at + g.count; gap++)
		if (gap->is_open && gap->is_announced)   /* an undo discards that announcement */
			(void)!gaps_give_order(&work, gap, GAP_ALLOW_COUNT, NULL);
		else if (gap->order == GAP_HOLD_COUNT)
			(void)!gaps_give_order(&work, gap, GAP_NO_ORDER, NULL);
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
	(void)!withdraw_question(&hosted);
}

static enum decision_answer read_answer(const struct dir *hosted)
{
	struct auto_question q;

	if (!auto_record_question(&q, hosted->path) || auto_record_pending(&q, hosted->path))
		return DECISION_NO_ANSWER;
	return auto_record_reply(hosted->path, q.id) == AUTO_APPROVED ? DECISION_APPROVED :
	                                                                DECISION_REFUSED;
}

/* The operator's mail names that id. An answer under the gap's own id would be lost by renaming. */
static enum status keep_question_id(struct gaps *g, const struct dir *hosted,
                                    const struct dir *work)
{
	struct auto_question q;
	enum status st;

	if (!auto_record_question(&q, hosted->path) || g->at->answer != GAP_UNKNOWN ||
	    g->at->order != GAP_NO_ORDER)
		return ST_OK;
	st = dir_put(work, NULL, DOUBTS_GAP, "%llu %llu %s", (unsigned long long)g->at->from,
	             (unsigned long long)g->at->to, q.id);
	gaps_read(g, work);
	return st;
}

/* With a gap and no missing ballot, the stored question was about that gap. */
enum status count_hold_upgrade(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id), work = folders_work(home, id);
	const unsigned long long from = dir_number(&hosted, OLD_GAP_FROM);
	const unsigned long long to = dir_number(&hosted, OLD_GAP_TO);
	const enum decision_answer answer = read_answer(&hosted);
	enum status st = ST_OK;
	struct gaps g;

	if (from != 0 && !dir_has(&work, DOUBTS_GAP))
		st = dir_put(&work, NULL, DOUBTS_GAP, "%llu %llu", from, to);
	if (st == ST_OK && dir_has(&hosted, OLD_MISSING))
		st = dir_mark(&work, NULL, DOUBTS_MISSING);
	gaps_read(&g, &work);
	if (st != ST_OK || g.count == 0 || dir_has(&work, DOUBTS_MISSING) ||
	    (st = keep_question_id(&g, &hosted, &work)) != ST_OK)
		return st;
	if (count_hold_may_have_been_released(home, id))
		st = gaps_give_order(&work, g.at, GAP_ALLOW_COUNT, NULL);
	else if (answer == DECISION_REFUSED)
		st = gaps_give_order(&work, g.at, GAP_HOLD_COUNT, NULL);
	else if (answer == DECISION_APPROVED)
		st = gaps_clear(&work, g.at, NULL);
	return st == ST_OK && dir_has(&hosted, ".") ? withdraw_question(&hosted) : st;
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
bool count_hold_may_have_been_released(const struct dir *home, uint64_t id)
{
	return counts_ends(home, id) > 0 && !count_hold_is_unbroken(home, id);
}

/* An answer to an earlier question does not cover this. */
void count_hold_note_missing(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id), work = folders_work(home, id);

	if (is_held(home, id) && !dir_has(&work, DOUBTS_MISSING) && withdraw_question(&hosted) == ST_OK)
		(void)!dir_mark(&work, NULL, DOUBTS_MISSING);
}

bool count_hold_has_doubt(const struct dir *home, uint64_t lacked_min)
{
	uint64_t ids[SERVICES_MAX];
	struct gaps g;

	for (size_t i = list_held(ids, home); i-- > 0;) {
		const struct dir work = folders_work(home, ids[i]);

		gaps_read(&g, &work);
		if (g.has_timeless || gaps_extent(&g, PRESENCE_VOTING).is_open ||
		    facts_since(&work, FACT_STARTED) <= lacked_min)
			return true;
	}
	return false;
}

/* --- the questions ---------------------------------------------------------------------------- */

static void ask_about_copy(const struct dir *hosted, unsigned long long id, bool lacks_ballots)
{
	char machine[LINEAGE_MACHINE_BYTES];
	struct auto_question q;
	struct fault ignored;

	if (auto_record_question(&q, hosted->path))
		return;
	format_random_hex(q.id, AUTO_ID_BYTES);
	(void)snprintf(
		q.text, sizeof(q.text),
		lacks_ballots ?
			talk_word(
				"Another copy of the server may have ballots for election %llu that "
				"are missing on %s. To add them while voting is open, point the public address "
				"at this machine, and run \"kalpis server recover\" on the other one. Approve "
				"only to count without them.") :
			talk_word("Election %llu is ready to be counted on %s, but an older copy of "
	                  "the server answers at its public address. Switch that copy off, so that "
	                  "it cannot count too."),
		id, lineage_machine(machine));
	(void)!auto_record_ask(hosted->path, &q, &ignored);
}

/* Until their counts wait, elections share the mail about a gap that they have in common. */
static struct path told_path(const struct dir *home, uint64_t id, const char *question,
                             bool is_waiting)
{
	const struct dir folder = is_waiting || !is_held(home, id) ?
	                              folders_of(home, FOLDERS_HOSTED, id) :
	                              dir_child(home, FOLDERS_HOSTED);
	const char *name = FORMAT(TOLD, question, is_waiting ? "-waiting" : "");

	return dir_path(&folder, name);
}

/* Mails a question at each check until the mail server accepts it, and then reminds the
 * operator. */
static void mail_question(const struct settings *s, uint64_t id, const struct auto_question *q,
                          bool is_waiting)
{
	const struct path told = told_path(&s->home, id, q->id, is_waiting);
	char text[AUTO_QUESTION_TEXT + DIR_TEXT];
	unsigned long long told_min = dir_number(&s->home, told.text);

	if (clock_unix_min() < told_min + REMIND_MIN)
		return;
	(void)snprintf(text, sizeof(text), "%s\n\n%s", q->text,
	               container_advice(
					   FORMAT(talk_word("To answer, run: sudo kalpis server approve %s"), q->id))
	                   .text);
	if (notice_send_to(s, s->contact, talk_word("Your approval is needed"), text, NULL) == ST_OK)
		told_min = clock_unix_min();
	(void)!dir_put(&s->home, NULL, told.text, "%llu", told_min);
}

/* A restore's gap holds no count, but a no still takes the warning off a result that is to come. */
static bool is_mailed(const struct dir *home, uint64_t id, const struct gap *gap)
{
	return gap->order == GAP_NO_ORDER &&
	       (gap->holds_count ||
	        (gap->is_open && gap->is_announced && gap->answer == GAP_UNKNOWN && is_held(home, id)));
}

static void mail_gaps(const struct settings *s, uint64_t id, bool is_waiting)
{
	struct auto_question q;
	struct gaps g;

	gap_question_read(&g, &s->home, id);
	for (const struct gap *gap = g.at; gap < g.at + g.count; gap++)
		if (is_mailed(&s->home, id, gap)) {
			gap_question_describe(&q, &s->home, id, gap);
			mail_question(s, id, &q, is_waiting);
		}
}

/* --- the decision ----------------------------------------------------------------------------- */

/* A new gap starts the day's wait again. */
static void add_evidence(struct decision_evidence *e, const struct dir *hosted,
                         const struct gaps *g)
{
	uint64_t since_min = dir_number(hosted, COUNT_GUARD_WAITING);

	e->answer = read_answer(hosted);
	for (const struct gap *gap = g->at; gap < g->at + g->count; gap++) {
		if (!gap->holds_count)
			continue;
		e->has_gap = true;
		e->answer = gap->order == GAP_HOLD_COUNT ? DECISION_REFUSED : e->answer;
		since_min = since_min == 0 ? 0 : MAX(since_min, gap->to);
	}
	e->has_waited = since_min != 0 && clock_unix_min() >= since_min + EXPIRED_MIN;
}

bool count_hold_is_due(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);
	const bool is_waiting = count_hold_is_waiting(home, id);
	struct decision_evidence e = { .destination = DECISION_SILENT };
	struct auto_question q;
	struct gaps g;

	gap_question_read(&g, home, id);
	for (const struct gap *gap = g.at; gap < g.at + g.count; gap++)
		if (is_mailed(home, id, gap) &&
		    !file_is_there(told_path(home, id, gap->absence.id, is_waiting).text))
			return true;
	add_evidence(&e, &hosted, &g);
	return is_waiting && (!dir_has(&hosted, COUNT_GUARD_WAITING) ||
	                      (decision_take(&e).may_count && !auto_record_pending(&q, hosted.path)));
}

/* The service reports the doubts on the chain. A later start holds the count again, but must not
 * ask about the same gaps. */
static enum status prepare_count(const struct dir *home, uint64_t id, const struct gaps *g)
{
	const struct dir work = folders_work(home, id);
	enum status st = gaps_warn_of_more(g) && count_hold_is_unbroken(home, id) ?
	                     dir_mark(&work, NULL, HISTORIES_UNCHECKED) :
	                     ST_OK;

	for (const struct gap *gap = g->at; st == ST_OK && gap < g->at + g->count; gap++)
		if (gap->holds_count)
			st = gaps_give_order(&work, gap, GAP_ALLOW_COUNT, NULL);
	return st;
}

/* A gap or a missing ballot is asked about at once, while members can still vote again. */
void count_hold_update(const struct settings *s, uint64_t id, bool is_waiting,
                       struct decision_evidence e)
{
	const struct dir hosted = folders_of(&s->home, FOLDERS_HOSTED, id);
	const struct dir work = folders_work(&s->home, id);
	const bool lacks_ballots = dir_has(&work, DOUBTS_MISSING) &&
	                           !count_hold_may_have_been_released(&s->home, id);
	struct auto_question q;
	struct gaps g;

	if (is_held(&s->home, id) && facts_is(&work, FACT_OVER)) /* it was cancelled */
		release(&s->home, id);
	if (!is_held(&s->home, id)) { /* a meeting does not wait */
		mail_gaps(s, id, false);
		return;
	}
	if (is_waiting && presence_keeper_update(&s->home, id) != ST_OK)
		return;
	gaps_read(&g, &work);
	add_evidence(&e, &hosted, &g);
	if (lacks_ballots && e.rival == DECISION_NO_RIVAL)   /* that copy is still a reason to ask */
		e.rival = DECISION_RIVAL_BEHIND;
	if (is_waiting && decision_take(&e).may_count) {
		if (prepare_count(&s->home, id, &g) != ST_OK)
			return;
		release(&s->home, id);
		(void)!dir_mark(&work, NULL, STATE_ORDERED);   /* this only wakes the service sooner */
		return;
	}
	if (lacks_ballots || (is_waiting && e.rival != DECISION_NO_RIVAL))
		ask_about_copy(&hosted, id, lacks_ballots);
	if (is_waiting && !dir_has(&hosted, COUNT_GUARD_WAITING))
		(void)!dir_mark(&hosted, NULL, COUNT_GUARD_WAITING);
	if (auto_record_pending(&q, hosted.path))
		mail_question(s, id, &q, is_waiting);
	mail_gaps(s, id, is_waiting);
}
