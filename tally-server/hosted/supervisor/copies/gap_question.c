/*
 * gap_question.c: words the question about a gap, and stores the operator's reply.
 */
#include "tally-server/hosted/supervisor/copies/gap_question.h"

#include "common/base/clock.h"
#include "common/desk/talk.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/supervisor/copies/lineage.h"
#include "tally-server/hosted/supervisor/folders.h"

#include <stdlib.h>

static const char *question(char out[static FORMAT_BYTES], uint64_t from_min, uint64_t to_min)
{
	char from[CLOCK_TEXT_BYTES], to[CLOCK_TEXT_BYTES];

	clock_format_here(from, from_min);
	clock_format_here(to, to_min);
	return format_into(out, talk_word("Did any machine take ballots between %s and %s?"), from, to);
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

void gap_question_describe(struct auto_question *out, uint64_t id, const struct gap *gap)
{
	char machine[LINEAGE_MACHINE_BYTES], fact[TALK_LINE], loss[2 * TALK_LINE];

	(void)snprintf(fact, sizeof(fact),
	               talk_word("The server on %s has no records of election %llu "
	                         "for that time."),
	               lineage_machine(machine), (unsigned long long)id);
	(void)snprintf(
		loss, sizeof(loss),
		talk_word("If it was restored from a snapshot, or another "
	              "machine ran, ballots may be missing. To look for them and tell the members, "
	              "run: %s"),
		recover_command(gap).text);
	(void)snprintf(out->id, sizeof(out->id), "%s", gap->absence.id);
	(void)snprintf(
		out->text, sizeof(out->text), "%s %s\n\n%s\n\n%s\n\n%s",
		question(FORMAT_BUFFER, gap->from, gap->to), fact,
		gap->answer == GAP_YES ?
			talk_word("Ballots are known to have been taken in that time.") :
			talk_word("Answer no only if the server was switched off or being moved, and no "
	                  "other machine ran in its place. In a script, add --ballots-taken=no."),
		loss,
		gap->order == GAP_HOLD_COUNT ?
			talk_word("You have refused the count. To allow it without an answer, add --yes.") :
			talk_word("Without a no, the result says that ballots may be missing. The count "
	                  "first waits for a day, and until any backups can be reached. To "
	                  "skip that wait, add --yes."));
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

/* A no withdraws an earlier refusal. */
static enum status store(const struct dir *work, const struct gap *gap, enum gap_answer answer,
                         enum gap_order order, struct fault *fault)
{
	enum status st = ST_OK;

	if (answer == GAP_NO)
		st = gaps_clear(work, gap, GAP_PERSON_SAID_NO, fault);
	else if (answer == GAP_YES)
		st = gaps_admit(work, gap, fault);
	return st != ST_OK || (order == GAP_NO_ORDER && answer != GAP_NO) ?
	           st :
	           gaps_give_order(work, gap, order, fault);
}

/* Reports the gap as it is now, because a no cannot clear a ballot that the chain lacks. */
static void report(const struct dir *work, const struct gap *asked)
{
	const struct gap *gap;
	struct gaps g;

	gaps_read(&g, work);
	if ((gap = gaps_find(&g, asked->absence.id)) == NULL || !gap->is_open) {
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

enum status gap_question_reply(const struct dir *work, const struct gap *gap,
                               enum gap_answer answer, enum gap_order order, struct fault *fault)
{
	enum status st;

	if (answer == GAP_UNKNOWN && order == GAP_NO_ORDER && choose(&answer) != ST_OK)
		return ST_OK; /* the operator decides later */
	if ((st = store(work, gap, answer, order, fault)) == ST_OK)
		report(work, gap);
	return st;
}

void gap_question_advise_on(const struct dir *home, uint64_t id, bool skips_asked)
{
	const struct dir work = folders_work(home, id);
	struct gaps g;

	if (!facts_is(&work, FACT_STARTED) || facts_is(&work, FACT_OVER))
		return;
	gaps_read(&g, &work);
	for (const struct gap *gap = g.at; gap < g.at + g.count; gap++) {
		if (!gap->is_open || gap->answer == GAP_YES || (skips_asked && gap->holds_count))
			continue;
		talk_say(TALK_WAIT, "Election %llu: %s", (unsigned long long)id,
		         question(FORMAT_BUFFER, gap->from, gap->to));
		talk_say(TALK_PLAIN, "While that is unknown, its result will say that ballots may be "
		                     "missing.");
		advise_denying(gap);
	}
}

void gap_question_advise(const struct dir *home)
{
	struct file_names names;

	if (dir_list(home, FOLDERS_ELECTIONS, &names, PARTS_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < names.count; i++)
		gap_question_advise_on(home, strtoull(names.name[i], NULL, 10), false);
	file_names_free(&names);
}
