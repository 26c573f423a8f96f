/*
 * test_ballot.c: runs a short test election in which the organiser can try the ballot before the
 * real election starts. The test is prepared in `test/next`, and the service renames that to
 * `test/current`, so no command touches the files of running nodes.
 */
#include "tally-server/hosted/election/online/service/test_ballot.h"

#include "tally-server/hosted/election/pictures/election_pictures.h"

#include <unistd.h>

/* The test is deleted well before it would close. */
enum { CLOSES_AFTER_MIN = 2 * TEST_BALLOT_MINUTES, PLACES = 100 };

enum status test_ballot_complete(struct online *o, struct fault *fault)
{
	const uint32_t closes = (uint32_t)clock_unix_min() + CLOSES_AFTER_MIN;

	o->is_test = true;
	(void)snprintf(o->answer[ANSWER_KEY_HOLDERS], TALK_LINE, "server");
	o->answer[ANSWER_OPENS][0] = o->answer[ANSWER_MINIMUM][0] = '\0';
	clock_format(o->answer[ANSWER_CLOSES], 60 * (uint64_t)closes, 1);
	if (o->paper.until != 0 && o->paper.until < closes) /* typing cannot end before the close */
		o->paper.until = closes;
	return setup_complete(o, PLACES, fault);
}

static enum status prepare(const struct online *o, const struct election_dir *dir,
                           const struct setup_definition *d, const char *tester,
                           struct fault *fault)
{
	const char *const answers[ANSWERS] = {
		[ANSWER_ORGANISER] = tester, [ANSWER_KEY_HOLDERS] = "server",
		[ANSWER_ZONE] = o->answer[ANSWER_ZONE],
		[ANSWER_ORGANISATION] = o->answer[ANSWER_ORGANISATION]
	};
	enum status st = dir_make(&dir->home, fault, STATE_TEST, FILE_PRIVATE);

	dir_empty(&dir->work, ".");
	if (st == ST_OK)
		st = home_make_folders(dir, fault);
	for (enum answer a = 0; st == ST_OK && a < ANSWERS; a++)
		if (answers[a] != NULL)
			st = dir_put(&dir->work, fault, FORMAT(STATE_ANSWERS "/%s", QUESTIONS[a].key), "%s",
			             answers[a]);
	if (st != ST_OK ||
	    (st = dir_put(&dir->work, fault, ONLINE_MESSAGE, "%s", o->message)) != ST_OK ||
	    (st = election_pictures_copy(&dir->work, &o->dir.work, fault)) != ST_OK)
		return st;
	return setup_start(&dir->work, d, fault);
}

enum status test_ballot_start(const struct online *o, const struct setup_definition *d,
                              const char *tester, struct fault *fault)
{
	struct election_dir dir = o->dir;
	int lock;
	enum status st = home_lock(&o->dir, &lock, fault);

	if (st != ST_OK)
		return st;
	dir.work = dir_child(&dir.home, STATE_TEST_NEXT);
	st = facts_is(&o->dir.work, FACT_STARTED) ?
	     fault_set(fault, ST_PHASE, "a test ballot can only be sent before the start") :
	     prepare(o, &dir, d, tester, fault);
	file_unlock(lock);
	return st;
}

/* --- the service ------------------------------------------------------------------------------ */

bool test_ballot_is_replaced(const struct dir *home)
{
	return facts_is_in(home, STATE_TEST_NEXT, FACT_STARTED) ||
	       (facts_is(home, FACT_TEST_CURRENT) && facts_is_in(home, LAYOUT_WORK, FACT_STARTED));
}

/* Deletes the current test. Its folder is removed last, so that the service repeats an interrupted
 * deletion. */
static enum status discard(struct online *o, struct fault *fault)
{
	enum status st;

	online_stop_nodes(o);
	outbox_stop(o);
	dir_empty(&o->dir.public, ".");
	dir_empty(&o->dir.status, ".");
	dir_empty(&o->dir.home, STATE_TEST_CURRENT);
	o->dir.work = dir_child(&o->dir.home, STATE_TEST_CURRENT);
	if ((st = web_configure(o, fault)) == ST_OK)
		(void)rmdir(o->dir.work.path);
	return st;
}

enum status test_ballot_follow(struct online *o, struct fault *fault)
{
	const struct dir home = o->dir.home, test = dir_child(&home, STATE_TEST_CURRENT);
	const uint64_t ends = facts_since(&test, FACT_STARTED) + TEST_BALLOT_MINUTES;
	enum status st = ST_OK;

	if (facts_is(&home, FACT_TEST_CURRENT) &&
	    (test_ballot_is_replaced(&home) || clock_unix_min() >= ends))
		st = discard(o, fault);
	if (facts_is_in(&home, LAYOUT_WORK, FACT_STARTED))
		dir_empty(&home, STATE_TEST);
	else if (st == ST_OK && facts_is_in(&home, STATE_TEST_NEXT, FACT_STARTED))
		st = dir_rename(&home, fault, STATE_TEST_NEXT, STATE_TEST_CURRENT);
	layout_online(&o->dir, &home);
	if ((o->is_test = facts_is(&home, FACT_TEST_CURRENT)))
		o->dir.work = test;
	return st;
}
