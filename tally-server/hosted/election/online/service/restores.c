/*
 * restores.c: after a restore from a backup, mails the organiser, and if votes may be lost, mails
 * the members and files an incident report on the chain.
 *
 * The file `restores` has one line per restore: the time of the backup, and its effect on the votes
 * (enum effect). Only the first is listed even if it had no effect.
 */
#include "tally-server/hosted/election/online/service/restores.h"

#include "common/base/clock.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/election/backup/restore_log.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/election/online/paper/paper.h"
#include "tally-server/hosted/election/online/service/history_notices.h"
#include "tally-server/hosted/election/online/service/notices.h"

#include <stdlib.h>
#include <string.h>

enum { REPORTS_MAX = 16 };

enum effect {
	EFFECT_NONE,        /* nobody can have voted since the backup */
	EFFECT_SOME_VOTES,  /* the backup is from after the opening */
	EFFECT_ALL_VOTES    /* the backup is older, and the lost server may have opened the polls */
};

struct restore {
	unsigned long long made;
	enum effect effect;
	struct restore_log_entry logged;   /* only for the restore that is being announced */
};

static bool read_next(struct restore *out, char **at)
{
	out->made = strtoull(*at, at, 10);
	out->effect = (enum effect)strtoul(*at, at, 10);
	return out->made != 0;
}

static void describe(char out[static ONLINE_TEXT], const struct online *o, const struct restore *r)
{
	char when[WORDS_MOMENT];

	online_time_in_words(when, o, r->made);
	(void)snprintf(out, ONLINE_TEXT, r->effect == EFFECT_NONE ?
	               words_in(o->language, "The election server was restored from a backup made on "
	                        "%s. No vote was lost.") :
	               words_in(o->language, "The election server was restored from a backup made on "
	                        "%s. Votes cast between then and the restore may have been lost."),
	               when);
}

void restores_describe(FILE *f, const struct online *o)
{
	char list[ONLINE_TEXT], *at = list, text[ONLINE_TEXT];
	struct restore r;

	(void)dir_get(&o->dir.work, list, sizeof(list), STATE_RESTORES);
	while (read_next(&r, &at))
		if (r.effect != EFFECT_NONE) {
			describe(text, o, &r);
			(void)fprintf(f, "%s\n", text);
		}
}

const char *restores_describe_gaps(char out[static ONLINE_TEXT], const struct online *o)
{
	char from[WORDS_MOMENT], to[WORDS_MOMENT];
	struct gaps g;
	struct gap gap;

	out[0] = '\0';
	gaps_read(&g, &o->dir.work);
	if ((gap = gaps_extent(&g, PRESENCE_VOTING)).is_open) {
		online_time_in_words(from, o, gap.from);
		online_time_in_words(to, o, gap.to);
		(void)snprintf(out, ONLINE_TEXT,
		               words_in(o->language,
		                        "The server lacks records from "
		                        "between %s and %s, so votes from that time may have been lost."),
		               from, to);
	}
	if (gaps_extent(&g, PRESENCE_DRAFT).is_open)
		bounded_append(
			out, ONLINE_TEXT, " ", "%s",
			words_in(o->language,
		             "This election may have "
		             "been started once before. Any votes from that earlier start are void."));
	return out;
}

static bool is_counted(const struct dir *work, const struct gaps *g, const struct restore *r)
{
	struct restore_log_entry entry;
	bool is_logged = false;

	for (size_t i = 0; (entry = restore_log_get(work, i)).unix_s != 0; i++) {
		if (entry.backup_min == r->made && gaps_leave_unknown(g, &entry))
			return false;
		is_logged = is_logged || entry.backup_min == r->made;
	}
	return is_logged;
}

struct restores_loss restores_loss(const struct online *o)
{
	struct restores_loss loss = { .restores = 0 };
	char list[ONLINE_TEXT], *at = list;
	struct restore_log_entry entry;
	struct restore r;
	struct gaps g;

	gaps_read(&g, &o->dir.work);
	for (size_t i = 0; (entry = restore_log_get(&o->dir.work, i)).unix_s != 0; i++)
		loss.restores += entry.dropped > 0 && entry.loss == RESTORE_LOG_COUNTED;
	loss.ballots = (uint32_t)restore_log_dropped(&o->dir.work);
	(void)dir_get(&o->dir.work, list, sizeof(list), STATE_RESTORES);
	while (read_next(&r, &at))
		loss.restores += r.effect != EFFECT_NONE && !is_counted(&o->dir.work, &g, &r);
	/* A restore's own gap is not a second loss. */
	loss.restores += gaps_warn(&g) && (loss.restores == 0 || gaps_warn_of_more(&g));
	return loss;
}

/* Determines which votes the restore may have lost, and saves that. A loss is determined only once,
 * because it depends on the state directly after the restore. EFFECT_NONE is never taken from the
 * file, where it may be that of an earlier restore from a backup of the same minute. */
static enum status record(struct restore *r, const struct online *o, struct fault *fault)
{
	char list[ONLINE_TEXT], *at = list;
	struct restore known;

	if (r->logged.loss == RESTORE_LOG_NOTHING)
		return ST_OK;
	(void)dir_get(&o->dir.work, list, sizeof(list), STATE_RESTORES);
	while (read_next(&known, &at))
		if (known.made == r->made && known.effect != EFFECT_NONE) {
			r->effect = known.effect;
			return ST_OK;
		}
	if (online_phase(o) >= ONLINE_FINAL && r->logged.dropped == 0)
		r->effect = EFFECT_NONE;
	else if (facts_is(&o->dir.work, FACT_OPENED))
		r->effect = EFFECT_SOME_VOTES;
	else
		r->effect = clock_unix_min() < answer_time(o, ANSWER_OPENS) ? EFFECT_NONE :
		                                                              EFFECT_ALL_VOTES;
	if (r->effect == EFFECT_NONE && list[0] != '\0')
		return ST_OK;
	return dir_put(&o->dir.work, fault, STATE_RESTORES, "%s%llu %d\n", list, r->made,
	               (int)r->effect);
}

static bool can_vote(const struct online *o)
{
	return online_phase(o) == ONLINE_OPEN && clock_unix_min() < online_closes(o);
}

static const char *advice_to_members(const struct online *o, const struct restore *r)
{
	if (!can_vote(o))
		return words_in(o->language, "Voting has closed.");
	if (r->effect == EFFECT_ALL_VOTES)
		return words_in(o->language, "If you had already voted, your vote is lost. Please vote "
		                "again, with the code in the newest mail.");
	return words_in(o->language, "Open your voting link again: it shows whether your vote is "
	                "recorded. If it is not, please vote again.");
}

static enum status tell_organiser(const struct online *o, const struct restore *r, const char *key,
                                  const char *fact, struct fault *fault)
{
	const uint64_t missing_from = r->logged.unix_s != 0 ? r->logged.orders_min : r->made;
	const unsigned long long dropped = r->logged.dropped;
	const unsigned long long earlier = restore_log_dropped(&o->dir.work) - dropped;
	char when[WORDS_MOMENT], lost[TALK_LINE] = "", orders[TALK_LINE], text[2 * ONLINE_TEXT];
	char before[TALK_LINE] = "";
	const char *offer = r->effect == EFFECT_NONE || !can_vote(o) ? "" :
	                    words_in(o->language, "Until voting closes, you can extend it, so that "
	                             "members have time to vote again. You can also cancel the "
	                             "election.");

	if (dropped > 0)
		(void)snprintf(lost, sizeof(lost), words_count(o->language, "%llu recorded ballot was "
		               "dropped.", "%llu recorded ballots were dropped.", dropped), dropped);
	if (earlier > 0 && r->effect != EFFECT_NONE)
		(void)snprintf(before, sizeof(before), words_in(o->language, "Recorded ballots that "
		               "earlier restores dropped: at least %llu."), earlier);
	online_time_in_words(when, o, missing_from);
	(void)snprintf(orders, sizeof(orders),
	               online_phase(o) == ONLINE_FINAL ?
	                   words_in(o->language,
	                            "Repeat the declines and lots that you recorded from %s "
	                            "on, because they may be missing from the result.") :
	                   words_in(o->language,
	                            "Repeat the commands that you gave from %s on, because "
	                            "they may be missing. Begin with the list of members."),
	               when);
	(void)snprintf(text, sizeof(text), "%s %s%s%s\n\n%s%s%s", fact, lost,
	               before[0] != '\0' ? "\n\n" : "", before, missing_from != 0 ? orders :
	               words_in(o->language, "Your changes to the list of members still apply, and "
	                        "cancelled codes stay cancelled."),
	               offer[0] != '\0' ? "\n\n" : "", offer);
	return outbox_tell_organiser(o, FORMAT("own-%s", key), text, fault);
}

/* Members are told of the restore once they can vote again, or once it is clear that they
 * cannot. */
enum status step_restored(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	struct restore r = { .made = dir_number(work, STATE_RESTORED),
	                     .logged = restore_log_get(work, 0) };
	const bool has_opened = facts_is(work, FACT_OPENED), is_over = online_phase(o) >= ONLINE_FINAL;
	char fact[ONLINE_TEXT], text[2 * ONLINE_TEXT];
	const char *key = FORMAT("restored-%llu", r.logged.unix_s != 0 ? r.logged.unix_s : r.made);
	const char *papers = "";
	enum status st = history_notices_announce(o, fault);

	if (st != ST_OK)
		return st;
	if (r.made == 0 || online_has_partners(o) ||   /* partners.c handles that restore */
	    (o->conductor.chain.election == NULL && dir_has(work, LAYOUT_GENESIS) && !is_over))
		return ST_OK;
	if ((st = record(&r, o, fault)) != ST_OK)
		return st;
	describe(fact, o, &r);
	if ((st = tell_organiser(o, &r, key, fact, fault)) != ST_OK ||
	    (r.effect != EFFECT_NONE && !has_opened && !is_over && !online_has_lapsed(o)))
		return st;
	if (r.effect != EFFECT_NONE && (st = paper_restored(&papers, o, key, fault)) != ST_OK)
		return st;
	(void)snprintf(text, sizeof(text), "%s %s%s%s", fact, advice_to_members(o, &r),
	               papers[0] != '\0' ? "\n\n" : "", papers);
	if (r.effect != EFFECT_NONE && (st = notices_tell_members(o, key, text, fault)) == ST_OK &&
	    has_opened && !is_over)
		st = history_notices_file_report(o, key, fact, fault);
	if (st == ST_OK)
		(void)dir_remove(work, STATE_RESTORED);
	return st;
}

static bool attach(const struct dir *work, const char *const texts[], size_t count)
{
	const char *argv[REPORTS_MAX + 6] = { "voter-observer", "attach", "--out", STATE_ATTACHED,
	                                      LAYOUT_ARCHIVE };
	struct fault ignored = { 0 };

	memcpy(&argv[5], texts, count * sizeof(*texts));
	(void)dir_remove(work, STATE_ATTACHED);
	return count > 0 && program_run(work, argv, &ignored) == ST_OK;
}

static bool attach_listed(const struct dir *work, const struct file_names *files, bool tries_each)
{
	const char *texts[REPORTS_MAX] = { NULL };
	size_t count = 0;

	for (size_t i = 0; i < files->count && count < REPORTS_MAX; i++) {
		const char *name = files->name[i];

		if (strlen(name) > 6 && strcmp(name + strlen(name) - 6, ".words") == 0 &&
		    (!tries_each || attach(work, &name, 1)))
			texts[count++] = name;
	}
	return attach(work, texts, count);
}

/* A backup can have a report's text although its chain does not have the report yet. Such a text
 * makes attaching fail, and the second attempt leaves it out. */
const char *restores_attach(const struct online *o)
{
	const struct dir *work = &o->dir.work;
	struct file_names files;
	bool is_attached;

	if (dir_list(work, ".", &files, ONLINE_FILES_MAX) != ST_OK)
		return LAYOUT_ARCHIVE;
	is_attached = attach_listed(work, &files, false) || attach_listed(work, &files, true);
	file_names_free(&files);
	return is_attached ? STATE_ATTACHED : LAYOUT_ARCHIVE;
}
