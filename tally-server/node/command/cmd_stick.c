/*
 * cmd_stick.c: `tally-server stick`, the guided USB workflow for a server's operator (guided.h).
 */
#include "tally-server/node/command/guided.h"

#include "common/base/file.h"
#include "common/define/terms.h"
#include "common/desk/absence.h"
#include "common/desk/review/pages.h"
#include "common/prompt/answer.h"
#include "common/words/words.h"

/* Print the current turnout. Trustees work offline, so they will see the turnout as it was when
 * this command last updated the USB drive. */
static void say_turnout(const struct workspace *d)
{
	const uint32_t minimum = terms_smallest_group(d->manifest);
	struct state_summary now;

	election_summary(d->audit.election, &now);
	talk_say(TALK_OK, "The polls are open.");
	talk_say(TALK_PLAIN, words_count(words_locale(), "%u vote has been cast so far.",
	                                 "%u votes have been cast so far.", now.live), now.live);
	if (now.live < minimum && minimum > 1)
		talk_say(TALK_PLAIN, "With fewer than %u votes, no result is published.", minimum);
	talk_say(TALK_PLAIN, "Run this command again shortly before the close, so that the trustees "
	         "see the latest turnout.");
}

/* Another server may be able to submit the files. If none has ever had peers, the officer helps. */
static void pass_on(struct workflow *m)
{
	if (turn_is_unconnected(&m->workspace))
		m->next = people_find(&m->workspace.people, PERSON_OFFICER, 1);
	else
		absence_set(&m->workspace, &m->workspace.me, true);
}

static enum status serve(struct workflow *m, const struct node_files *h, struct fault *fault)
{
	char address[ADDRESS_TEXT_MAX + 1];
	struct workspace *d = h->workspace;
	enum status st;

	/* Until the genesis is signed, only the key and the address can be set or corrected. */
	if (!d->has_chain) {
		if ((st = server_test_others(&m->next, d)) != ST_OK || m->next != NULL ||
		    (st = server_address(h, address, fault)) != ST_OK)
			return st;
		return server_make_key(h, address, fault);
	}
	if ((st = server_spawn(h, fault)) != ST_OK)
		return st;
	talk_say(TALK_OK, "The server is running.");
	if (d->chain.height == 0 &&
	    (st = workspace_add(d, WORKFLOW_FILE_STARTED, "", 0, fault)) != ST_OK)
		return st;
	if (d->chain.height == 0 && !turn_is_unconnected(d))
		return ST_OK;
	if (!server_is_in_sync(h)) {
		pass_on(m);
		return ST_OK;
	}
	if ((st = server_submit(h, fault)) != ST_OK)
		return st;
	talk_say(TALK_OK, "The USB drive is up to date.");
	if (d->due.act == DUE_CLOSE)
		say_turnout(d);
	if (workflow_is_abandoned(d)) {
		talk_say(TALK_PLAIN, "No votes were counted, and there is no result.");
	} else if (d->due.act == DUE_NOTHING) {
		talk_say(TALK_OK, "The result has been published:");
		pages_result(d->audit.election);
	}
	return ST_OK;
}

static bool stays_stopped(void)
{
	bool stays = false;

	if (answer_word(&stays, "This server is not running. To leave it stopped, type [stop]. "
	                "Otherwise it is started. To go on, press Enter") == ST_OK && !stays)
		return false;
	talk_say(TALK_OK, "The server stays stopped.");
	return true;
}

/* The visit that ends the election only says how to stop the server: the officer has yet to see
 * the result, and may have a tie to settle. */
static enum status visit(struct workflow *m, const struct node_files *h, struct fault *fault)
{
	const struct workspace *d = h->workspace;
	/* A server that was down does not know yet what the drive shows. */
	const bool is_over = d->has_chain && d->params->phase >= PHASE_FINAL;
	const bool was_running = server_is_responding();
	const bool was_finished = was_running && (is_over || server_is_finished());
	enum status st;

	if (is_over && !was_running && file_is_there(h->key) && !turn_awaits(d, &d->me) &&
	    stays_stopped())
		return ST_OK;
	if ((st = serve(m, h, fault)) != ST_OK || !(is_over || server_is_finished()))
		return st;
	talk_say(TALK_PLAIN, "This server is now needed only by observers, and to put later decisions "
	         "on record.");
	if (!was_finished)
		talk_say(TALK_PLAIN, "To stop it, run the same command again.");
	else if ((st = workflow_save(m, fault)) == ST_OK)
		server_offer_stop(h);
	return st;
}

int run_stick(void)
{
	static const enum person_role roles[] = { PERSON_SERVER, 0 };
	struct fault fault = { 0 };
	static struct node_files h; /* opt.config points into it */
	struct workflow m;
	enum status st;

	talk_begin();
	opt.flow.can_be_without = true;   /* start the server after a reboot, even without a drive */
	opt.flow.stay = opt.flow.stay || opt.flow.stick == NULL;
	for (st = workflow_begin(&m, &opt.flow, &fault);;
	     st = workflow_reload(&m, &opt.flow, UINT64_MAX, &fault)) {
		int code;

		if (st == ST_OK && (st = workflow_identify(&m, roles, &fault)) == ST_OK &&
		    (st = server_find_files(&h, &m.workspace, &fault)) == ST_OK)
			st = visit(&m, &h, &fault);
		code = workflow_end(&m, st, &fault);
		if (!m.stays)
			return code;
		fault = (struct fault){ .st = ST_OK };
	}
}
