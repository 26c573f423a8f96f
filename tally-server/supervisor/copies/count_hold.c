/*
 * count_hold.c: sets and lifts the hold on a count, and asks the operator about it.
 */
#include "tally-server/supervisor/copies/count_hold.h"

#include "common/base/clock.h"
#include "common/office/auto_record.h"
#include "tally-server/host/base/container.h"
#include "tally-server/host/conductor/count_guard.h"
#include "tally-server/supervisor/copies/destination.h"
#include "tally-server/supervisor/counts.h"
#include "tally-server/supervisor/folders.h"
#include "tally-server/supervisor/operator/notice.h"
#include "tally-server/supervisor/services.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* In the folder of settings. Each holds a time. */
#define ASKED       "count-held-since"   /* the operator was asked */
#define GAP_FROM    "gap-from"           /* the first long gap that is not settled began */
#define GAP_TO      "gap-to"             /* the last one ended */
#define UNCONFIRMED "unconfirmed"        /* no later evidence can cover an earlier gap */
#define MISSING     "missing-ballots"    /* another copy had a ballot that this one lacks */

#define UNBROKEN "1"   /* COUNT_GUARD_HELD is empty if the count may once have been released */

enum { WAIT_MIN = 60, LONG_GAP_MIN = 10 };

static void withdraw_question(const struct dir *hosted)
{
	struct fault ignored;

	(void)!auto_record_ask(hosted->path, NULL, &ignored);
	(void)dir_remove(hosted, GAP_FROM);
}

void count_hold_forget(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);

	withdraw_question(&hosted);
	(void)dir_remove(&hosted, UNCONFIRMED);
	(void)dir_remove(&hosted, MISSING);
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

enum status count_hold_set(const struct dir *home, const struct record *r)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, r->id);
	const struct dir work = folders_work(home, r->id);
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, r->id);

	if (r->kind != records_kind("meeting") && !facts_is(&work, FACT_OVER) &&
	    !dir_has(&folder, API_RESULT))
		return dir_put(&hosted, NULL, COUNT_GUARD_HELD, "%s", counts_ends(home, r->id) == 0 ||
		               count_hold_is_unbroken(home, r->id) ? UNBROKEN : "");
	release(home, r->id);
	return ST_OK;
}

static bool is_held(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id), work = folders_work(home, id);

	return count_guard_is_held(&hosted, &work);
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
	else if (clock_unix_min() >= dir_number(hosted, ASKED) + WAIT_MIN)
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

/* A released count cannot be taken back. An earlier answer does not cover a new gap, but after a
 * refusal the new question must not lapse. */
void count_hold_note_gap(const struct settings *s, uint64_t from_min)
{
	uint64_t ids[SERVICES_MAX];

	if (from_min == 0 || clock_unix_min() <= from_min + LONG_GAP_MIN)
		return;
	for (size_t i = list_held(ids, &s->home); i-- > 0;) {
		const struct dir hosted = folders_of(&s->home, FOLDERS_HOSTED, ids[i]);
		const unsigned long long earlier = dir_number(&hosted, GAP_FROM);
		enum decision_answer answer;

		if (counts_ends(&s->home, ids[i]) > 0 && !count_hold_is_unbroken(&s->home, ids[i]))
			continue;
		if (!destination_is_separate(s) ||
		    (read_answer(&answer, &hosted) && answer == DECISION_REFUSED))
			(void)!dir_mark(&hosted, NULL, UNCONFIRMED);
		withdraw_question(&hosted);
		(void)!dir_mark(&hosted, NULL, GAP_TO);
		(void)!dir_put(&hosted, NULL, GAP_FROM, "%llu", earlier != 0 ? earlier : from_min);
	}
}

/* An answer to an earlier question does not cover this. */
void count_hold_note_missing(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);
	struct fault ignored;

	if (is_held(home, id) && !dir_has(&hosted, MISSING) &&
	    auto_record_ask(hosted.path, NULL, &ignored) == ST_OK)
		(void)!dir_mark(&hosted, NULL, MISSING);
}

enum status count_hold_note_unconfirmed(const struct dir *home, struct fault *fault)
{
	uint64_t ids[SERVICES_MAX];
	enum status st = ST_OK;

	for (size_t i = list_held(ids, home); st == ST_OK && i-- > 0;) {
		const struct dir hosted = folders_of(home, FOLDERS_HOSTED, ids[i]);

		st = dir_mark(&hosted, fault, UNCONFIRMED);
	}
	return st;
}

bool count_hold_has_doubt(const struct dir *home)
{
	uint64_t ids[SERVICES_MAX];

	for (size_t i = list_held(ids, home); i-- > 0;) {
		const struct dir hosted = folders_of(home, FOLDERS_HOSTED, ids[i]);

		if (dir_has(&hosted, UNCONFIRMED) || dir_has(&hosted, MISSING))
			return true;
	}
	return false;
}

/* --- the question ----------------------------------------------------------------------------- */

static void describe_gap(char *out, size_t size, const struct dir *hosted, unsigned long long id,
                         const char *machine)
{
	const uint64_t from_min = dir_number(hosted, GAP_FROM);
	char from[CLOCK_TEXT_BYTES], to[CLOCK_TEXT_BYTES], option[CLOCK_TEXT_BYTES];

	clock_format_here(from, from_min);
	clock_format_here(to, dir_number(hosted, GAP_TO));
	clock_format(option, 60 * from_min, true);
	(void)snprintf(out, size, talk_word("Was this machine restored from a snapshot? The server on "
	               "%s has no records from %s to %s, while election %llu was running. Approve if "
	               "it was only switched off, and no other machine has replaced it. The count "
	               "waits for your answer, but only for an hour if backups on another disk confirm "
	               "that this is the newest copy.\n\nIf it was restored, ballots may be lost. Then "
	               "run this instead: %s"), machine, from, to, id,
	               container_advice(FORMAT("sudo kalpis server recover --rolled-back %s",
	                                       option)).text);
}

static void ask(const struct settings *s, const struct dir *hosted, unsigned long long id,
                const struct decision_evidence *e)
{
	char machine[LINEAGE_MACHINE_BYTES], text[AUTO_QUESTION_TEXT + DIR_TEXT];
	struct auto_question q;
	struct fault ignored;

	format_random_hex(q.id, AUTO_ID_BYTES);
	(void)lineage_machine(machine);
	if (dir_has(hosted, MISSING))
		(void)snprintf(q.text, sizeof(q.text), talk_word("Another copy of the server may have "
		               "ballots for election %llu that are missing on %s. To add them while voting "
		               "is open, point the public address at this machine, and run \"kalpis server "
		               "recover\" on the other one. Approve only to count without them."), id,
		               machine);
	else if (e->has_long_gap)
		describe_gap(q.text, sizeof(q.text), hosted, id, machine);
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
	if (dir_mark(hosted, NULL, ASKED) != ST_OK ||
	    auto_record_ask(hosted->path, &q, &ignored) != ST_OK)
		return;
	(void)snprintf(text, sizeof(text), "%s\n\n%s", q.text, container_advice(
	               FORMAT(talk_word("To answer, run: sudo kalpis server approve %s"), q.id)).text);
	/* `status` shows the question too. */
	(void)!notice_send_to(s, s->contact, talk_word("Your approval is needed"), text, NULL);
}

bool count_hold_is_due(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);
	enum decision_answer answer;

	if (!read_answer(&answer, &hosted))
		return count_hold_is_waiting(home, id) || dir_has(&hosted, GAP_FROM);
	return answer == DECISION_APPROVED && count_hold_is_waiting(home, id);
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
	const bool lacks_ballots = dir_has(&hosted, MISSING);
	struct decision d;

	e.has_long_gap = dir_has(&hosted, GAP_FROM);
	if (lacks_ballots && e.rival == DECISION_NO_RIVAL)   /* that copy is still a reason to ask */
		e.rival = DECISION_RIVAL_BEHIND;
	if (is_final && dir_has(&hosted, UNCONFIRMED))
		e.destination = DECISION_UNCONFIRMED;
	d = decision_take(&e);
	if (facts_is(&work, FACT_OVER)) {   /* it was cancelled */
		release(&s->home, id);
	} else if (!d.may_count) {
		if (!is_asked && (is_waiting || e.has_long_gap || lacks_ballots))
			ask(s, &hosted, id, &e);
	} else if (!is_waiting) {
		if (is_final && !lacks_ballots)
			withdraw_question(&hosted);
	} else if (!d.is_unchecked || dir_mark(&work, NULL, HISTORIES_UNCHECKED) == ST_OK) {
		release(&s->home, id);
		(void)!dir_mark(&work, NULL, STATE_ORDERED);   /* this only wakes the service sooner */
	}
}
