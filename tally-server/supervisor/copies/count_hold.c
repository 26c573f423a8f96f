/*
 * count_hold.c: sets and lifts the hold on a count, and asks the operator about it.
 */
#include "tally-server/supervisor/copies/count_hold.h"

#include "common/base/clock.h"
#include "common/office/auto_record.h"
#include "tally-server/host/base/container.h"
#include "tally-server/host/conductor/count_guard.h"
#include "tally-server/supervisor/copies/lineage.h"
#include "tally-server/supervisor/counts.h"
#include "tally-server/supervisor/folders.h"
#include "tally-server/supervisor/operator/notice.h"

#define ASKED "count-held-since"   /* in the folder of settings: when the operator was asked */

enum { WAIT_MIN = 60 };

enum status count_hold_set(const struct dir *home, const struct record *r)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, r->id);
	const struct dir work = folders_work(home, r->id);
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, r->id);

	if (r->kind != records_kind("meeting") && !facts_is(&work, FACT_OVER) &&
	    !dir_has(&folder, API_RESULT))
		return dir_put(&hosted, NULL, COUNT_GUARD_HELD, "%s", "");
	(void)dir_remove(&hosted, COUNT_GUARD_HELD);
	return ST_OK;
}

bool count_hold_is_waiting(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id), work = folders_work(home, id);

	return count_guard_is_held(&hosted, &work) && counts_ends(home, id) > 0;
}

bool count_hold_awaits_operator(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);
	struct auto_question q;

	return auto_record_question(&q, hosted.path) &&
	       auto_record_reply(hosted.path, q.id) != AUTO_APPROVED;
}

void count_hold_release(const struct dir *home, uint64_t id)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id), work = folders_work(home, id);
	struct fault ignored;

	(void)!auto_record_ask(hosted.path, NULL, &ignored);
	(void)dir_remove(&hosted, COUNT_GUARD_HELD);
	(void)!dir_mark(&work, NULL, STATE_ORDERED);   /* this only wakes the service sooner */
}

static void ask(const struct settings *s, const struct dir *hosted, uint64_t id)
{
	char machine[LINEAGE_MACHINE_BYTES], text[AUTO_QUESTION_TEXT + DIR_TEXT];
	struct auto_question q;
	struct fault ignored;

	format_random_hex(q.id, AUTO_ID_BYTES);
	(void)snprintf(q.text, sizeof(q.text), talk_word("Election %llu is ready to be counted. The "
	               "server on %s has not reached its backups since it started, so it cannot tell "
	               "whether it is the newest copy. Refuse if its disk was rolled back, or if "
	               "another machine has replaced it. Without an answer, it counts in an hour."),
	               (unsigned long long)id, lineage_machine(machine));
	if (dir_mark(hosted, NULL, ASKED) != ST_OK ||
	    auto_record_ask(hosted->path, &q, &ignored) != ST_OK)
		return;
	(void)snprintf(text, sizeof(text), "%s\n\n%s", q.text,
	               FORMAT(talk_word("To answer, run: sudo kalpis server approve %s"), q.id));
	container_adapt(text, sizeof(text));
	/* `status` shows the question too. */
	(void)!notice_send_to(s, s->contact, talk_word("Your approval is needed"), text, NULL);
}

void count_hold_ask(const struct settings *s, uint64_t id)
{
	const struct dir hosted = folders_of(&s->home, FOLDERS_HOSTED, id);
	const struct dir work = folders_work(&s->home, id);
	const bool is_late = clock_unix_min() >= dir_number(&hosted, ASKED) + WAIT_MIN;
	struct auto_question q;

	if (!auto_record_question(&q, hosted.path))
		ask(s, &hosted, id);
	else if ((!count_hold_awaits_operator(&s->home, id) ||
	          (is_late && auto_record_pending(&q, hosted.path))) &&
	         dir_mark(&work, NULL, HISTORIES_UNCHECKED) == ST_OK)
		count_hold_release(&s->home, id);
}
