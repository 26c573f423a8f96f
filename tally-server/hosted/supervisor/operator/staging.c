/*
 * staging.c: unpacks a part of the backup, compares it with the election's later states, and
 * carries their chain and orders over.
 */
#include "tally-server/hosted/supervisor/operator/staging.h"

#include "common/base/clock.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/backup/draft_restore.h"
#include "tally-server/hosted/election/backup/election_files.h"
#include "tally-server/hosted/election/backup/histories.h"
#include "tally-server/hosted/election/backup/meeting_voters.h"
#include "tally-server/hosted/election/backup/replay.h"
#include "tally-server/hosted/election/base/confinement.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/election/conductor/embargo.h"
#include "tally-server/hosted/election/system/home.h"
#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/folders.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct staging {
	const struct staging_request *r;
	struct staging_outcome *out;
	const char *part;                  /* the chosen one */
	struct election_dir dir, own;      /* the new folder, and the election's present one */
	struct election_dir orders;        /* the newest state with readable orders */
	bool has_orders;                   /* false: there is none after the chosen part */
	struct chains_copy kept, newest;
	struct histories_lead missing;
	bool has_stores;                   /* `newest` has every ballot that got a receipt */
	bool drops_orders;                 /* the later orders are only listed for the organiser */
};

static bool goes_back(const struct staging *s)
{
	return s->r->time != NULL || s->r->is_undo;
}

static bool has_partners(const struct staging *s)
{
	return dir_has(&s->dir.work, OFFER_FILE);
}

static enum status unpack(const struct staging *s, const char *name, const struct dir *to,
                          struct fault *fault)
{
	folders_remove(to);
	return parts_unpack(s->r->parts, name, to, s->r->recovery_key, fault);
}

/* --- the part --------------------------------------------------------------------------------- */

static bool is_current_history(const struct staging *s, struct generations_part part)
{
	return part.election == s->r->id && part.mark != GENERATIONS_SET_ASIDE &&
	       part.unix_s >= counts_history_begins(s->r->home, s->r->id);
}

/* False if the chosen part is from before an earlier --at, --undo or merge, or from that second. */
static bool stays_in_history(const struct staging *s)
{
	const struct generations_part part = generations_parse(s->part);

	return !s->r->is_undo && part.unix_s > counts_history_begins(s->r->home, s->r->id);
}

static bool is_candidate(const struct staging *s, char *const *name)
{
	const struct staging_request *r = s->r;
	const struct generations_part part = generations_parse(*name);

	if (part.election != r->id || (part.is_labelled && part.stage < r->stage) ||
	    (part.mark == GENERATIONS_SET_ASIDE) != r->is_undo)
		return false;
	if (goes_back(s))
		return r->time == NULL || generations_find(name, 1, r->time) == 0;
	if (r->newest != NULL && part.unix_s >= generations_parse(r->newest).unix_s)
		return strcmp(*name, r->newest) == 0;
	return is_current_history(s, part);
}

/* ST_SEAL: the part is damaged, or holds a damaged folder. */
static enum status try_part(struct staging *s, const char *name, bool accepts_damage,
                            struct fault *fault)
{
	const char *damaged;
	enum status st;

	chains_free(&s->kept);
	s->part = name;
	if ((st = unpack(s, name, &s->dir.home, fault)) != ST_OK ||
	    (s->r->is_undo &&
	     (st = election_files_complete(&s->dir.home, &s->own.home, fault)) != ST_OK) ||
	    (st = chains_gather(&s->kept, &s->dir.work, &s->r->scratch, fault)) != ST_OK)
		return st;
	damaged = s->kept.count == 0 && dir_has(&s->dir.work, LAYOUT_ARCHIVE) ? LAYOUT_ARCHIVE :
	          election_files_find_damage(FORMAT_BUFFER, &s->dir.home);
	if (s->r->is_undo && s->r->stage == GENERATIONS_STARTED &&
	    !facts_is(&s->dir.work, FACT_STARTED) && !facts_is(&s->dir.home, FACT_MEETING_VIEW))
		damaged = LAYOUT_WORK;
	return damaged == NULL || accepts_damage ? ST_OK : parts_refuse(damaged, fault);
}

static enum status choose_part(struct staging *s, bool accepts_damage, struct fault *fault)
{
	const struct file_names *names = s->r->names;
	char when[CLOCK_TEXT_BYTES];
	enum status st = ST_NOT_FOUND;

	for (size_t i = names->count; i-- > 0;) {
		if (!is_candidate(s, &names->name[i]))
			continue;
		if ((st = try_part(s, names->name[i], accepts_damage, fault)) != ST_SEAL || goes_back(s))
			return st;
		clock_format_here(when, parts_minutes(names->name[i]));
		if (!s->r->is_trial && !accepts_damage)
			talk_say(TALK_WAIT, "Election %llu: the backup of %s is damaged.",
			         (unsigned long long)s->r->id, when);
	}
	if (st == ST_NOT_FOUND) {
		(void)fault_set(fault, st, "no such backup of the election %s is kept",
		                FORMAT("%llu", (unsigned long long)s->r->id));
		fault_next(fault, "Run: %s", "sudo kalpis server backup --list");
	}
	return st;
}

/* --- later states ----------------------------------------------------------------------------- */

/* Reads the parts after the chosen one, from the newest back to the first with readable orders. */
static enum status read_later_parts(struct staging *s, struct fault *fault)
{
	const struct file_names *names = s->r->names;
	const struct generations_part chosen = generations_parse(s->part);
	enum status st = ST_OK;

	for (size_t i = names->count; st == ST_OK && !s->has_orders && i-- > 0;) {
		const struct generations_part part = generations_parse(names->name[i]);
		const struct dir folder = dir_child(&s->r->scratch, names->name[i]);

		if (names->name[i] == s->part || part.unix_s < chosen.unix_s ||
		    !is_current_history(s, part))
			continue;
		layout_online(&s->orders, &folder);
		if ((st = unpack(s, names->name[i], &folder, fault)) != ST_OK) {
			st = st == ST_SEAL ? ST_OK : st;
			continue;
		}
		st = chains_gather(&s->newest, &s->orders.work, &s->r->scratch, fault);
		s->has_orders = election_files_has_orders(&folder, &s->dir.home);
		if (s->has_orders)
			s->out->entry.orders_min = part.unix_s / 60;
	}
	return st;
}

/* The election's own folder is the newest state, unless its nodes are behind a backup, as after a
 * rollback of the disk. If it has been in use since the rollback, it has the newest orders, but may
 * lack others from the fork on. With --at, the operator has already chosen between forks. */
static enum status read_own_folder(struct staging *s, struct fault *fault)
{
	struct chains_copy own = { .digests = NULL };
	enum status st = chains_gather(&own, &s->own.work, &s->r->scratch, fault);
	const bool has_stores = 2 * own.stores > own.nodes || (has_partners(s) && own.stores > 0);
	struct histories_lead part = { .first_min = 0 }; /* what the folder should have, but lacks */

	if (st == ST_OK && has_stores && (!goes_back(s) || stays_in_history(s)))
		st = histories_lead(&part, &s->kept, &own, fault);
	const bool is_behind = (has_stores && own.count < s->newest.count) ||
	                       (part.first_min != 0 && own.count < s->kept.count &&
	                        (!goes_back(s) || !s->has_orders));

	if (st == ST_OK && !facts_is(&s->dir.home, FACT_MEETING_VIEW))
		st = chains_consider(&own, dir_path(&s->own.public, LAYOUT_PUBLIC_CHAIN).text, fault);
	s->has_stores = has_stores && !is_behind && part.first_min == 0;
	s->out->has_own_orders = !is_behind && (own.count > 0 || s->kept.count == 0) &&
	                         election_files_has_orders(&s->own.home,
	                                                   s->has_orders ? &s->orders.home :
	                                                                   &s->dir.home);
	if (s->out->has_own_orders) {
		s->orders = s->own;
		s->has_orders = true;
		s->out->entry.orders_min = part.first_min;
	}
	if (st == ST_OK && (st = chains_consider(&own, s->newest.archive.text, fault)) == ST_FORK &&
	    goes_back(s))
		st = ST_OK;
	chains_free(&s->newest);
	s->newest = own;
	return st;
}

/* --- what is kept ----------------------------------------------------------------------------- */

static enum status advise_later(enum status st, struct fault *fault)
{
	fault_next(fault, "Restore a later state, or leave out --at and --undo.");
	return st;
}

static bool is_too_early(const struct staging *s)
{
	return (s->has_orders && election_files_is_too_early(&s->dir.home, &s->orders.home)) ||
	       (!s->r->is_server_lost && election_files_is_too_early(&s->dir.home, &s->own.home));
}

/* --at goes back only as far as the oldest part that keeps the fingerprint and the codes. Without
 * --at, a part that does not keep them is the last resort. */
static enum status keep_codes(struct staging *s, struct fault *fault)
{
	const struct file_names *names = s->r->names;
	const char *wanted = s->part;
	enum status st = ST_OK;

	s->out->is_too_early = is_too_early(s);
	if (!s->out->is_too_early || !goes_back(s))
		return ST_OK;
	for (size_t i = 0; !s->r->is_undo && s->out->is_too_early && i < names->count; i++) {
		const struct generations_part part = generations_parse(names->name[i]);

		if (part.election != s->r->id || part.mark == GENERATIONS_SET_ASIDE ||
		    strcmp(names->name[i], wanted) <= 0)
			continue;
		if ((st = try_part(s, names->name[i], false, fault)) != ST_OK && st != ST_SEAL)
			return st;
		s->out->is_too_early = st != ST_OK || is_too_early(s);
	}
	if (s->out->is_too_early)
		return advise_later(fault_set(fault, ST_PHASE, "that state is from before the election's "
		                              "fingerprint or codes were given out"), fault);
	if (s->r->is_trial || s->r->is_server_lost)
		talk_say(TALK_WAIT, "Election %llu: its fingerprint or codes were given out after that "
		         "time, so the oldest backup that has them is used.", (unsigned long long)s->r->id);
	s->out->entry.backup_min = parts_minutes(s->part);
	return counts_apply(&s->dir.home, s->r->home, s->r->id, fault);
}

/* A meeting's state is one file, so nothing can be carried over from a later one. */
static enum status compare_meeting(struct staging *s, struct fault *fault)
{
	const struct dir *later = s->has_orders ? &s->orders.home : &s->dir.home;
	enum status st = meeting_voters_compare(&s->dir.home, later, fault);

	if (st != ST_OK)
		return advise_later(st, fault);
	s->has_stores = s->out->has_own_orders;
	for (unsigned int i = 1; st == ST_OK && s->has_orders; i++) {
		const struct dir round = dir_child(later, FORMAT(MEETING_ROUND, i));
		const struct dir restored = dir_child(&s->dir.home, FORMAT(MEETING_ROUND, i));
		struct histories_lead lead = { .ballots = 0 };

		if (!dir_has(&round, "."))
			break;
		if ((st = chains_gather(&s->newest, &round, &s->r->scratch, fault)) == ST_OK &&
		    (st = chains_gather(&s->kept, &restored, &s->r->scratch, fault)) == ST_OK)
			st = histories_lead(&lead, &s->newest, &s->kept, fault);
		s->missing.ballots += lead.ballots;
		chains_free(&s->newest);
		chains_free(&s->kept);
	}
	s->out->keeps_chain = s->has_stores && !goes_back(s) && s->missing.ballots == 0;
	return st;
}

/* A part from before the enrolment lacks the files that go with a later chain. Once voting has
 * ended, only an undo takes anything off the chain, and only until the count. */
static enum status compare_election(struct staging *s, struct fault *fault)
{
	const struct dir record = counts_tallies(s->r->home, s->r->id);
	const struct chains_copy *newest = &s->newest;
	enum status st = chains_consider(&s->newest, dir_path(&record, COUNT_GUARD_CHAIN).text, fault);
	const bool has_files = dir_has(&s->dir.work, LAYOUT_GENESIS) &&
	                       (!newest->has_roll || s->kept.has_roll);
	const bool is_same_end = memcmp(s->kept.end_block, newest->end_block, BLOCK_ID_BYTES) == 0;
	const bool continues_end = s->kept.has_end && (!s->r->is_undo || is_same_end);
	const bool takes_newest = has_files && (!goes_back(s) || continues_end || has_partners(s));

	if (st != ST_OK ||
	    (takes_newest && (st = chains_consider(&s->kept, newest->archive.text, fault)) != ST_OK))
		return st;
	s->out->drops_end = s->r->is_undo && !is_same_end &&
	                    count_hold_is_uncounted(s->r->home, s->r->id);
	if (!s->out->drops_end && ((newest->has_end && !is_same_end && !takes_newest) ||
	    (!has_partners(s) && count_guard_has_other(&record, &s->dir.work, s->kept.end_block))))
		return advise_later(count_guard_refuse(fault), fault);
	if (newest->is_cancelled && !s->kept.is_cancelled)
		return advise_later(fault_set(fault, ST_PHASE, "the election was cancelled after that "
		                              "backup"), fault);
	if (has_partners(s) && s->has_stores && !takes_newest)
		return advise_later(fault_set(fault, ST_PHASE, "that backup is from before the list of "
		                              "voters that the partners have"), fault);
	s->out->keeps_chain = takes_newest && s->has_stores;
	return histories_lead(&s->missing, newest, &s->kept, fault);
}

/* --- carrying it over ------------------------------------------------------------------------- */

/* The nodes' settings come from the election's folder, so they run confined, like its service. */
enum status staging_replay(const struct dir *work, const struct chains_copy *newest,
                           const struct chains_copy *kept, struct fault *fault)
{
	const char *archive = newest->count > 0 ? newest->archive.text : NULL;
	const struct confinement limits = { ARGV(work->path), ARGV(archive), .has_tcp = true };
	struct fault result, *shared;
	int code;

	(void)fault_set(&result, ST_IO, "a server cannot be started");
	if ((shared = subprocess_fork(&code, &result, sizeof(result))) != NULL) {
		home_drop_root();
		(void)child_detach(-1);
		program_end_with_parent(SIGKILL);
		_exit(confinement_enter(&limits) != ST_OK ||
		      replay_run(work, newest, kept, shared) != ST_OK);
	}
	if (code != 0)
		*fault = result;
	return code == 0 ? ST_OK : fault->st;
}

static enum status install_chain(const struct staging *s, struct fault *fault)
{
	const struct dir *work = &s->dir.work;
	const bool is_longer = s->kept.height > s->kept.stores_height;
	const enum status st = s->kept.count == 0 ? ST_OK :
	                       dir_publish(work, fault, LAYOUT_ARCHIVE, work, s->kept.archive.text);

	if (st != ST_OK || has_partners(s) || facts_is(work, FACT_ABANDONED) ||
	    (!is_longer && s->missing.ballots + s->missing.replayed == 0))
		return st;
	(void)dir_remove(work, HOSTED_NODES_OFF);
	return staging_replay(work, s->drops_orders ? &s->kept : &s->newest, &s->kept, fault);
}

static bool keeps_partner_key(const struct staging *s)
{
	return has_partners(s) && s->out->keeps_chain && s->out->has_own_orders &&
	       dir_has(&s->own.work, LAYOUT_AUTOMATIC_OFFER);
}

static enum status carry_files(const struct staging *s, struct fault *fault)
{
	const bool has_opened = facts_is(&s->dir.work, FACT_OPENED);
	const unsigned int flags = CARRIED | CARRIED_ANSWER | CARRIED_PRESENCE |
	                           (has_opened ? CARRIED_VOTING : 0U) |
	                           (has_opened && s->missing.ballots == 0 ? CARRIED_PAPERS : 0U) |
	                           (s->r->is_undo ? 0U : CARRIED_LOSSES) |
	                           (keeps_partner_key(s) ? CARRIED_PARTNER : 0U);
	enum status st = facts_is(&s->orders.work, FACT_OVER) ? embargo_set(&s->dir, 0, fault) : ST_OK;

	return st == ST_OK ? files_carry(&s->dir.home, &s->orders.home, flags, fault) : st;
}

static enum status list_orders(const struct staging *s, struct fault *fault)
{
	s->out->entry.orders_min = s->out->entry.backup_min;
	return histories_list_orders(&s->dir.work, &s->kept, &s->own.work, &s->newest, fault);
}

static bool has_counted(const struct dir *work)
{
	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++)
		if (count_guard_answer(work, i) == COUNT_GUARD_COUNTED)
			return true;
	return false;
}

/* Ballots that an earlier restore dropped, and this one brings back, no longer count as lost. */
static enum status discount_recovered(const struct staging *s, struct fault *fault)
{
	const uint64_t lost = restore_log_dropped(&s->orders.work);
	struct histories_lead back = { .ballots = 0 };
	const enum status st = lost == 0 ? ST_OK : histories_lead(&back, &s->kept, &s->newest, fault);
	const uint64_t still_lost = lost > back.ballots ? lost - back.ballots : 0;
	const uint64_t logged = restore_log_dropped(&s->dir.work); /* an undo has an older log */

	return st != ST_OK || logged <= still_lost ?
	           st :
	           restore_log_discount(&s->dir.work, NULL, logged - still_lost, fault);
}

static enum status finish_election(struct staging *s, struct fault *fault)
{
	const struct dir *work = &s->dir.work;
	const bool is_awaited = count_guard_awaited(FORMAT_BUFFER, &s->own.work) != NULL;
	const bool lacks_record = s->r->is_server_lost || is_awaited || s->out->drops_end ||
	                          (!s->has_stores && counts_changed_ns(s->r->home, s->r->id) == 0);
	struct histories_ballots ballots;
	enum status st = s->drops_orders ? list_orders(s, fault) :
	                 s->has_orders   ? carry_files(s, fault) :
	                                   ST_OK;

	if (st == ST_OK && goes_back(s))   /* members who voted in both states are told */
		st = histories_compare(&ballots, work, &s->kept, &s->newest, false, fault);
	if (st == ST_OK && goes_back(s) && s->has_orders && !stays_in_history(s))
		st = discount_recovered(s, fault);
	/* A damaged folder may have newer answers, but must not lift a stop that the backup has. */
	if (st == ST_OK && is_awaited && (has_counted(&s->own.work) || !has_counted(work)))
		st = files_carry(&s->dir.home, &s->own.home, CARRIED_ANSWER, fault);
	if (st != ST_OK || (st = install_chain(s, fault)) != ST_OK || dir_has(work, HOSTED_NODES_OFF))
		return st;
	(void)dir_remove(work, STATE_RESULT_CURRENT);
	if (s->out->drops_end) {
		(void)dir_remove(work, STATE_ENDED);
		st = count_guard_note_held_end(work, 0, fault);
	}
	if (st != ST_OK || keeps_partner_key(s) ||
	    (lacks_record && (st = count_guard_note_restore(work, fault)) != ST_OK))
		return st;
	return restore_log_announce(work, s->has_orders && !s->r->is_undo ? &s->orders.work : work,
	                            &s->out->entry, fault);
}

/* A draft that this server has kept all along gains no gap by going back. */
static enum status finish_draft(struct staging *s, struct fault *fault)
{
	const struct election_dir *own = s->r->is_server_lost ? NULL : &s->own;
	const enum status st = own == NULL || !dir_has(&own->work, PRESENCE_FILE) ?
	                           ST_OK :
	                           files_carry(&s->dir.home, &own->home, CARRIED_PRESENCE, fault);

	return st == ST_OK ? draft_restore_finish(&s->dir, own, s->out->entry.backup_min, fault) : st;
}

/* A meeting announces the new entries of its log. */
static enum status finish_meeting(struct staging *s, struct fault *fault)
{
	enum status st = dir_make(&s->dir.work, fault, ".", FILE_PRIVATE);

	if (st == ST_OK && s->has_orders && !s->r->is_undo)
		st = files_carry(&s->dir.home, &s->orders.home, CARRIED_LOSSES | CARRIED_PRESENCE, fault);
	return st == ST_OK ? restore_log_add(&s->dir.work, &s->out->entry, fault) : st;
}

/* An undo discards the log entries since its state was set aside, but it brings back only the
 * ballots that the oldest of them dropped. Returns true if they record any other loss. */
static bool undo_leaves_loss(const struct staging *s)
{
	const struct dir *replaced = &s->orders.work;
	const uint64_t kept_s = restore_log_get(&s->dir.work, 0).unix_s;
	struct restore_log_entry entry;

	for (size_t i = 0; (entry = restore_log_get(replaced, i)).unix_s > kept_s; i++)
		if (entry.loss == RESTORE_LOG_UNKNOWN ||
		    (entry.dropped > 0 && restore_log_get(replaced, i + 1).unix_s > kept_s))
			return true;
	return false;
}

static enum status prepare(struct staging *s, struct fault *fault)
{
	struct restore_log_entry *entry = &s->out->entry;
	enum status st = choose_part(s, false, fault);
	bool is_meeting;

	if (st == ST_SEAL && !goes_back(s) && !facts_is(&s->own.work, FACT_STARTED))
		st = choose_part(s, true, fault);   /* a damaged folder is better than none */
	if (st != ST_OK || (st = counts_apply(&s->dir.home, s->r->home, s->r->id, fault)) != ST_OK)
		return st;
	entry->backup_min = parts_minutes(s->part);
	s->out->has_newest = s->r->newest != NULL && strcmp(s->part, s->r->newest) == 0;
	if (s->r->is_move && s->out->has_newest) {
		entry->loss = RESTORE_LOG_NOTHING;
		return ST_OK;
	}
	is_meeting = facts_is(&s->dir.home, FACT_MEETING_VIEW);
	if (!is_meeting && !facts_is(&s->dir.work, FACT_STARTED))
		return finish_draft(s, fault);
	entry->orders_min = entry->backup_min;
	if ((st = read_later_parts(s, fault)) != ST_OK ||
	    (!s->r->is_server_lost && (st = read_own_folder(s, fault)) != ST_OK) ||
	    (st = keep_codes(s, fault)) != ST_OK ||
	    (st = is_meeting ? compare_meeting(s, fault) : compare_election(s, fault)) != ST_OK)
		return st;
	entry->dropped = s->missing.ballots;
	if ((!s->has_stores && !s->kept.has_end && !s->kept.is_cancelled && !has_partners(s)) ||
	    (s->r->is_undo && s->has_orders && undo_leaves_loss(s)))
		entry->loss = RESTORE_LOG_UNKNOWN;
	if (s->r->is_trial)
		return ST_OK;
	return is_meeting ? finish_meeting(s, fault) : finish_election(s, fault);
}

static enum status attempt(struct staging_outcome *out, const struct staging_request *request,
                           bool drops_orders, struct fault *fault)
{
	const struct dir own = folders_of(request->home, FOLDERS_ELECTIONS, request->id);
	struct staging s = { .r = request, .out = out, .drops_orders = drops_orders };
	enum status st;

	*out = (struct staging_outcome){
		.entry = { .unix_s = clock_unix_s(), .loss = RESTORE_LOG_COUNTED }
	};
	layout_online(&s.dir, &request->folder);
	if (!request->is_server_lost)
		layout_online(&s.own, &own);
	folders_remove(&request->scratch);
	(void)setenv("XDG_STATE_HOME", request->scratch.path, 1);   /* for the verifier's cache */
	if ((st = dir_make(&request->scratch, fault, ".", FILE_PRIVATE)) == ST_OK)
		st = prepare(&s, fault);
	chains_free(&s.kept);
	chains_free(&s.newest);
	return st;
}

/* Only the nodes can tell whether the orders of a merged election fit the state that the merge gave
 * up. If they do not, an undo takes that state whole, as the merge could have. */
enum status staging_prepare(struct staging_outcome *out, const struct staging_request *request,
                            struct fault *fault)
{
	const struct dir own = folders_of(request->home, FOLDERS_ELECTIONS, request->id);
	const enum status st = attempt(out, request, false, fault);

	return st == ST_DENIED && request->is_undo && dir_has(&own, MERGED_WITH) ?
	           attempt(out, request, true, fault) :
	           st;
}

void staging_report(uint64_t id, const struct restore_log_entry *entry)
{
	const unsigned long long dropped = entry->dropped;
	char when[CLOCK_TEXT_BYTES];

	clock_format_here(when, entry->backup_min);
	talk_say(TALK_OK, "Election %llu is restored from the backup of %s.", (unsigned long long)id,
	         when);
	if (dropped > 0 || entry->loss != RESTORE_LOG_UNKNOWN)
		talk_say(TALK_PLAIN, words_count(words_locale(), "%llu recorded ballot was dropped.",
		                                 "%llu recorded ballots were dropped.", dropped), dropped);
	if (entry->loss == RESTORE_LOG_UNKNOWN)
		talk_say(TALK_PLAIN, "Any ballots cast after the newest readable copy are lost.");
	clock_format_here(when, entry->orders_min);
	if (entry->orders_min != 0)
		talk_say(TALK_PLAIN, "Orders that the organiser gave from %s on may be missing.", when);
}
