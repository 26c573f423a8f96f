/*
 * challenge.c: sends and answers the nonce by which two copies of a server recognise each other.
 *
 * The answer has the copy's last mark, and for each election its last ballot and the number of
 * counts that may have begun. A copy that has that ballot has the earlier ones too.
 */
#include "tally-server/hosted/supervisor/copies/challenge.h"

#include "common/base/subprocess.h"
#include "tally-server/hosted/election/backup/chains.h"
#include "tally-server/hosted/election/base/confinement.h"
#include "tally-server/hosted/election/state/facts.h"
#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/clients/confined_https.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/site_check.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ASKING   "challenge %s"   /* contexts of the MACs: with the console's address, */
#define RUNNING  "running %s"     /* and with the nonce */
#define STARTING "starting %s"
#define BALLOTS  "ballots %s"

#define DAMAGED "unknown"   /* in place of the last ballot */

enum { ANSWER_BYTES = 1 << 17, ANSWER_MS = 10000 };
enum { ALL_COUNTS = INT32_MAX };   /* a meeting has one for each vote */

/* --- the ballots ------------------------------------------------------------------------------ */

/* With partners, the other servers have every ballot, and prevent a second count. */
static uint64_t read_counts(const struct dir *home, uint64_t id)
{
	const struct election_dir dir = folders_of_election(home, id);
	json_t *view = json_read(&dir.home, STATE_MEETING_VIEW);
	const bool is_meeting = view != NULL;
	const bool is_over = facts_is(&dir.home, FACT_FINAL) ||
	                     strcmp(json_text(view, "phase"), "final") == 0;
	const uint64_t ends = dir_has(&dir.work, OFFER_FILE) || count_hold_is_unbroken(home, id) ? 0 :
	                      counts_ends(home, id);

	json_decref(view);
	return is_over || (ends > 0 && !is_meeting) ? ALL_COUNTS : ends;
}

/* An election's service writes the nodes' stores, so their reader can open no other folder. SQLite
 * needs to write there even to read. */
bool challenge_find_ballots(struct chains_ballots *out, const struct dir *work, const char *wanted)
{
	const char *folders[LIMIT_TRUSTEES + 1] = { NULL };
	struct path data[LIMIT_TRUSTEES];
	struct chains_ballots *shared;
	int code;

	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++) {
		data[i] = dir_path(work, FORMAT(NODE_DATA, layout_name(NODE_FOLDER, i).text));
		folders[i] = data[i].text;
	}
	if ((shared = subprocess_fork(&code, out, sizeof(*out))) != NULL) {
		(void)child_detach(-1);
		_exit(confinement_enter(&(struct confinement){ .write = folders }) != ST_OK ||
		      !chains_find_ballots(shared, work, wanted));
	}
	out->last[sizeof(out->last) - 1] = '\0';
	return code == 0;
}

static struct chains_ballots read_ballots(const struct dir *home, uint64_t id, const char *wanted)
{
	const struct election_dir dir = folders_of_election(home, id);
	struct chains_ballots b = { .has_wanted = wanted[0] == '\0' };

	if (!dir_has(&dir.work, OFFER_FILE) && dir_has(&dir.work, LAYOUT_ARCHIVE) &&
	    !challenge_find_ballots(&b, &dir.work, wanted))
		(void)snprintf(b.last, sizeof(b.last), DAMAGED);
	for (unsigned int i = 1; dir_has(&dir.home, FORMAT(MEETING_ROUND, i)); i++) {
		const struct dir round = dir_child(&dir.home, FORMAT(MEETING_ROUND, i));

		(void)challenge_find_ballots(&b, &round,
		                             wanted); /* its opening may have been interrupted */
	}
	return b;
}

/* Returns an object with each election's counts and last ballot, by its number; or NULL. */
static json_t *list_ballots(const struct dir *home)
{
	struct file_names names;
	json_t *list;

	if (dir_list(home, FOLDERS_ELECTIONS, &names, PARTS_MAX) != ST_OK)
		return NULL;
	list = json_object();
	for (size_t i = 0; i < names.count; i++) {
		const uint64_t id = strtoull(names.name[i], NULL, 10), counts = read_counts(home, id);
		json_t *entry = json_put(list, names.name[i], json_object());

		json_put_number(entry, "n", counts);
		if (counts != ALL_COUNTS)
			json_put_text(entry, "last", read_ballots(home, id, "").last);
	}
	file_names_free(&names);
	return list;
}

/* The evidence sums up all elections, except counted ones that a copy may have erased. This copy
 * may run on although it lacks ballots, if it has counted another election, so that lack is
 * recorded. */
static void compare(struct decision_evidence *e, const struct dir *home, json_t *theirs)
{
	json_t *own = list_ballots(home), *all = json_copy(own), *either;
	const char *id;

	if (json_object_update(all, theirs) != 0)
		e->other.ballots++;   /* nothing is known */
	json_object_foreach(all, id, either) {
		const json_t *mine = json_object_get(own, id), *other = json_object_get(theirs, id);
		const char *last = json_text(other, "last");

		if ((mine == NULL || other == NULL) && json_uint(either, "n") == ALL_COUNTS)
			continue;
		if (json_uint(mine, "n") != json_uint(other, "n")) {
			(json_uint(mine, "n") > json_uint(other, "n") ? &e->own : &e->other)->stage =
				DECISION_RELEASED;
		} else if (strcmp(json_text(mine, "last"), last) == 0) {
			continue;
		} else if (read_ballots(home, strtoull(id, NULL, 10), last).has_wanted) {
			e->own.ballots++;
		} else {
			e->other.ballots++;
			count_hold_note_missing(home, strtoull(id, NULL, 10));
		}
	}
	json_decref(all);
	json_decref(own);
}

/* --- the challenge ---------------------------------------------------------------------------- */

/* A copy that is starting has not asked the destination yet, and may be about to stop. Release
 * 0.7.0 lists no ballots, so it may have any, unless a recovery has settled its epoch. */
static struct decision_evidence read_answer(struct lineage_mark *other, const struct settings *s,
                                            const struct lineage *l, const char *nonce,
                                            const json_t *answer)
{
	const char *text = json_text(answer, "ballots");
	struct decision_evidence e = { .rival = DECISION_NO_RIVAL };
	json_t *theirs;

	if (!lineage_verify(other, l, FORMAT(RUNNING, nonce), answer) &&
	    (!lineage_verify(other, l, FORMAT(STARTING, nonce), answer) ||
	     lineage_is_before(other, &l->last)))
		return e;
	e.rival = lineage_is_before(other, &l->last) ? DECISION_RIVAL_BEHIND :
	                                               DECISION_RIVAL_NOT_BEHIND;
	theirs = lineage_is_mac(json_text(answer, "ballots_mac"), l, FORMAT(BALLOTS, nonce), text) ?
	         json_loads(text, 0, NULL) : NULL;
	if (theirs != NULL)
		compare(&e, &s->home, theirs);
	else
		e.other.ballots = other->epoch >= l->last.epoch;
	json_decref(theirs);
	return e;
}

/* The address filter is off, because the operator's own domain may lead to a private address. */
struct decision_evidence challenge_ask(struct lineage_mark *other,
                                       char nonce[static CHALLENGE_NONCE_TEXT],
                                       const struct settings *s)
{
	const struct https_policy policy = { .hosts = FORMAT("*.%s", s->host),
	                                     .exceptions = "0.0.0.0/0 ::/0" };
	struct https_request request = { .max_bytes = ANSWER_BYTES, .timeout_ms = ANSWER_MS };
	json_t *answer = NULL;
	struct lineage l;
	struct decision_evidence e = { .rival = DECISION_NO_RIVAL };

	if (!s->checks_address)
		return e;
	format_random_hex(nonce, CHALLENGE_NONCE_TEXT / 2);
	lineage_read(&l, s);
	request.url = FORMAT("%s/api/v1/instance?nonce=%s&mac=%s", s->console, nonce,
	                     lineage_mac(FORMAT_BUFFER, &l, FORMAT(ASKING, s->console), nonce));
	if (confined_https_fetch(&policy, &request) == ST_OK)
		answer = json_loadb(request.response, request.len, 0, NULL);
	e = read_answer(other, s, &l, nonce, json_object_get(answer, "copy"));
	https_release(&request);
	json_decref(answer);
	lineage_wipe(&l);
	return e;
}

/* A copy that runs would answer this challenge itself, and its supervisor asks anyway. */
enum status challenge_check(const struct settings *s, struct fault *fault)
{
	const bool has_stopped = stale_is_set(&s->home);
	char nonce[CHALLENGE_NONCE_TEXT];
	struct lineage_mark other;
	struct decision_evidence e;

	if (!has_stopped && site_check_is_running(&s->home))
		return ST_OK;
	e = challenge_ask(&other, nonce, s);
	if (has_stopped ? e.rival == DECISION_NO_RIVAL : !decision_take(&e).must_stop)
		return ST_OK;
	(void)fault_set(fault, ST_EXISTS, "another copy of this server is running at %s", s->console);
	fault_why(fault, "To continue here instead, switch it off and repeat this command.");
	return ST_EXISTS;
}

json_t *challenge_answer(const struct settings *s, const json_t *query,
                         bool (*is_new)(const char *nonce), bool is_starting)
{
	const char *nonce = json_text(query, "nonce");
	json_t *answer = NULL, *list = NULL;
	struct lineage l;
	char *text;

	lineage_read(&l, s);
	if (strlen(nonce) == CHALLENGE_NONCE_TEXT - 1 &&
	    lineage_is_mac(json_text(query, "mac"), &l, FORMAT(ASKING, s->console), nonce) &&
	    is_new(nonce)) {
		answer = lineage_sign(&l, FORMAT(is_starting ? STARTING : RUNNING, nonce));
		list = list_ballots(&s->home);
	}
	if ((text = json_dumps(list, JSON_COMPACT)) != NULL) {
		json_put_text(answer, "ballots", text);
		json_put_text(answer, "ballots_mac",
		              lineage_mac(FORMAT_BUFFER, &l, FORMAT(BALLOTS, nonce), text));
	}
	free(text);
	json_decref(list);
	lineage_wipe(&l);
	return answer;
}
