/*
 * gap_question.c: words the question about a gap, and stores the operator's reply.
 */
#include "tally-server/hosted/supervisor/copies/gap_question.h"

#include "common/base/clock.h"
#include "common/desk/talk.h"
#include "common/text/bounded.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/copies/lineage.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/store.h"

#include <stdlib.h>
#include <string.h>

/* A cancelled election has no result, and a meeting that has ended cannot change its documents. */
void gap_question_read(struct gaps *out, const struct dir *home, uint64_t id)
{
	const struct election_dir dir = folders_of_election(home, id);
	json_t *view = json_read(&dir.home, STATE_MEETING_VIEW);
	const bool is_over = facts_is(&dir.work, FACT_OVER);

	out->count = 0;
	if (strcmp(json_text(view, "phase"), "final") != 0 &&
	    (!is_over || dir_has(&dir.home, API_RESULT)))
		gaps_read(out, &dir.work);
	for (size_t i = 0; is_over && i < out->count; i++)
		out->at[i].holds_count = false;
	json_decref(view);
}

/* The period ends at an event rather than at a time, because a snapshot can set the clock back. */
static const char *question(char out[static FORMAT_BYTES], uint64_t from_min, uint64_t to_min)
{
	char from[CLOCK_TEXT_BYTES], to[CLOCK_TEXT_BYTES];

	clock_format_here(from, from_min);
	clock_format_here(to, to_min);
	return format_into(out,
	                   talk_word("Did any machine take ballots between %s and this server's "
	                             "return to service (%s by its clock)?"),
	                   from, to);
}

static struct container_advice recover_command(const struct gap *gap)
{
	char time[CLOCK_TEXT_BYTES];

	clock_format(time, 60 * gap->from, true);
	return container_advice(FORMAT("sudo kalpis server recover --rolled-back %s", time));
}

static struct container_advice deny_command(const struct gap *gap)
{
	return container_advice(
		FORMAT("sudo kalpis server approve %s --ballots-taken=no", gap->absence.id));
}

static const char *consequence(const struct dir *home, uint64_t id, const struct gap *gap)
{
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, id);

	if (facts_is(&folder, FACT_MEETING_VIEW))
		return talk_word("Without a no before the meeting ends, its results say that votes may "
		                 "have been lost.");
	if (gap->order == GAP_HOLD_COUNT)
		return talk_word("You have refused the count. To allow it without an answer, add --yes.");
	if (gap->is_announced)
		return talk_word("While that is unknown, its result says that ballots may be missing.");
	return talk_word("Without a no, the result says that ballots may be missing. The count "
	                 "first waits for a day, and until any backups can be reached. To "
	                 "skip that wait, add --yes.");
}

void gap_question_describe(struct auto_question *out, const struct dir *home, uint64_t id,
                           const struct gap *gap)
{
	char machine[LINEAGE_MACHINE_BYTES], fact[TALK_LINE], denial[2 * TALK_LINE],
		loss[2 * TALK_LINE];

	(void)snprintf(fact, sizeof(fact),
	               talk_word("The server on %s has no records for that time. One answer covers "
	                         "every election that this concerns."),
	               lineage_machine(machine));
	(void)snprintf(denial, sizeof(denial),
	               talk_word("If it was only restarted, switched off or moved, and no other "
	                         "machine ran in its place, run: %s"),
	               deny_command(gap).text);
	(void)snprintf(
		loss, sizeof(loss),
		talk_word("If it was restored from a snapshot, or another "
	              "machine ran, ballots may be missing. To look for them and tell the members, "
	              "run: %s"),
		recover_command(gap).text);
	bounded_append(loss, sizeof(loss), "", "\n\n");
	(void)snprintf(out->id, sizeof(out->id), "%s", gap->absence.id);
	(void)snprintf(out->text, sizeof(out->text), "%s %s\n\n%s\n\n%s%s",
	               question(FORMAT_BUFFER, gap->from, gap->to), fact,
	               gap->answer == GAP_YES ?
	                   talk_word("Ballots are known to have been taken in that time.") :
	                   denial,
	               gap->is_announced ? "" : loss, consequence(home, id, gap));
}

static enum status choose(enum gap_answer *out)
{
	unsigned int choice = 0;
	const enum status st = talk_choose(&choice, 3,
	                                   "Type 1 if none did, 2 if one did, or 3 if you "
	                                   "do not know");

	*out = choice == 1 ? GAP_NO : choice == 2 ? GAP_YES : GAP_UNKNOWN;
	return st == ST_OK && choice != 0 ? ST_OK : ST_DENIED;
}

enum status gap_question_ask_since(enum gap_answer *out, uint64_t from_min, struct fault *fault)
{
	talk_say(TALK_WAIT, "%s", question(FORMAT_BUFFER, from_min, clock_unix_min()));
	talk_say(TALK_PLAIN, "Think of the old machine, the new one and any other, even if it was "
	                     "later rolled back or lost.");
	return choose(out) == ST_OK ?
	           ST_OK :
	           fault_set(fault, ST_DENIED, "nothing was changed, because an answer is missing");
}

static void advise_denying(const struct gap *gap)
{
	talk_say(TALK_NEXT, "If you know that none did, run: %s", deny_command(gap).text);
}

/* A no withdraws an earlier refusal. A draft has no count to which an order could apply. */
static enum status store(const struct dir *work, const struct gap *gap, enum gap_answer answer,
                         enum gap_order order, struct fault *fault)
{
	enum status st = ST_OK;

	if (answer == GAP_NO)
		st = gaps_clear(work, gap, fault);
	else if (answer == GAP_YES)
		st = gaps_admit(work, gap, fault);
	if (gap->absence.stage != PRESENCE_VOTING)
		order = GAP_NO_ORDER;
	return st != ST_OK || (order == GAP_NO_ORDER && answer != GAP_NO) ?
	           st :
	           gaps_give_order(work, gap, order, fault);
}

/* Wakes the election's service. If the warning has come or gone, it also tells the members. */
static enum status publish_again(const struct dir *home, uint64_t id, bool has_changed,
                                 struct fault *fault)
{
	const struct dir work = folders_work(home, id);
	struct store db;
	enum status st = has_changed ? dir_mark(&work, fault, HISTORIES_ANSWERED) : ST_OK;

	if (st != ST_OK || (st = dir_mark(&work, fault, STATE_NOTES_DUE)) != ST_OK)
		return st;
	(void)dir_remove(&work, STATE_RESULT_CURRENT);
	if ((st = store_connect(&db, home, fault)) == ST_OK) {
		store_run(&db,
		          "UPDATE elections SET is_stale = 1, ran = 0, revision = revision + 1 "
		          "WHERE id = ?",
		          "n", id);
		st = db.st;
	}
	store_disconnect(&db);
	return st;
}

/* A no cannot clear a ballot that the chain lacks, so *open is set if the gap stays open. */
static enum status reply_in(struct gap *open, const struct dir *home, uint64_t id,
                            const struct gap *reply, struct fault *fault)
{
	const struct election_dir dir = folders_of_election(home, id);
	const struct gap *gap;
	struct gaps g;
	enum status st;

	gap_question_read(&g, home, id);
	if ((gap = gaps_find(&g, reply->absence.id)) == NULL)
		return ST_OK;
	const bool has_warned = gaps_warn(&g);

	if ((st = store(&dir.work, gap, reply->answer, reply->order, fault)) != ST_OK)
		return st;
	gaps_read(&g, &dir.work);
	if ((gap = gaps_find(&g, reply->absence.id)) != NULL && gap->is_open)
		*open = *gap;
	if (reply->answer == GAP_UNKNOWN || !facts_is(&dir.work, FACT_STARTED) ||
	    !(count_hold_may_have_been_released(home, id) || dir_has(&dir.home, API_RESULT)))
		return ST_OK;
	return publish_again(home, id, gaps_warn(&g) != has_warned, fault);
}

static void report(const struct gap *gap)
{
	if (!gap->is_open) {
		talk_say(TALK_OK, "That time no longer puts the result in doubt.");
		return;
	}
	if (gap->order == GAP_HOLD_COUNT)
		talk_say(TALK_OK, "Refused. The election waits until you approve, or it is cancelled.");
	else if (gap->order == GAP_ALLOW_COUNT)
		talk_say(TALK_OK, "The count will not wait for an answer.");
	talk_say(TALK_WAIT, "The result will say that ballots may be missing.");
	if (gap->answer == GAP_YES)
		talk_say(TALK_NEXT, "To look for the ballots and tell the members, run: %s",
		         recover_command(gap).text);
	else
		advise_denying(gap);
}

/* The server's own record gets the reply too, so that new drafts do not inherit a cleared gap. */
enum status gap_question_reply(const struct dir *home, const struct gap *asked,
                               enum gap_answer answer, enum gap_order order, struct fault *fault)
{
	const struct dir server = dir_child(home, FOLDERS_PRIVATE);
	struct gap reply = { .absence = asked->absence, .answer = answer, .order = order };
	struct gap open = { .is_open = false };
	struct file_names names;
	const struct gap *own;
	struct gaps g;
	enum status st;

	if (answer == GAP_UNKNOWN && order == GAP_NO_ORDER && choose(&reply.answer) != ST_OK)
		return ST_OK; /* the operator decides later */
	if ((st = dir_list(home, FOLDERS_ELECTIONS, &names, PARTS_MAX)) != ST_OK)
		return dir_refuse(home, fault, st, FOLDERS_ELECTIONS);
	for (size_t i = 0; st == ST_OK && i < names.count; i++)
		st = reply_in(&open, home, strtoull(names.name[i], NULL, 10), &reply, fault);
	file_names_free(&names);
	gaps_read(&g, &server);
	if (st == ST_OK && (own = gaps_find(&g, reply.absence.id)) != NULL)
		st = store(&server, own, reply.answer, order, fault);
	if (st == ST_OK)
		report(&open);
	return st;
}

void gap_question_advise_on(const struct dir *home, uint64_t id)
{
	const struct election_dir dir = folders_of_election(home, id);
	struct gaps g;

	if (!facts_is(&dir.work, FACT_STARTED) && !facts_is(&dir.home, FACT_MEETING_VIEW))
		return;
	gap_question_read(&g, home, id);
	for (const struct gap *gap = g.at; gap < g.at + g.count; gap++) {
		if (!gap->is_open || gap->answer == GAP_YES)
			continue;
		talk_say(TALK_WAIT, "Election %llu: %s", (unsigned long long)id,
		         question(FORMAT_BUFFER, gap->from, gap->to));
		talk_say(TALK_PLAIN, "While that is unknown, its result says that ballots may be missing.");
		advise_denying(gap);
	}
}

void gap_question_advise(const struct dir *home)
{
	struct file_names names;

	if (dir_list(home, FOLDERS_ELECTIONS, &names, PARTS_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < names.count; i++)
		gap_question_advise_on(home, strtoull(names.name[i], NULL, 10));
	file_names_free(&names);
}
