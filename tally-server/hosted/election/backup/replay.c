/*
 * replay.c: runs the nodes of an unpacked backup, and submits the orders that its chain lacks.
 *
 * The nodes are repaired first, and run without a gateway or waiting ballots.
 * KALPIS_KEEP_POLLS_OPEN keeps them from closing the polls. After the restore, private/restored has
 * the backup's time, and makes the service announce what private/restore-log records.
 */
#include "tally-server/hosted/election/backup/replay.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/define/manifest.h"
#include "common/ledger/amend.h"
#include "tally-server/hosted/election/backup/card_holder.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/election/conductor/nodes.h"

#include <stdlib.h>
#include <unistd.h>

enum { START_MS = 120000, PAUSE_US = 100000, BATCH = 256 };

const char *replay_describe(const struct tx *tx)
{
	struct amend_card card;

	if (tx->type == TX_EXTEND)
		return FAULT_TEXT("an extension of voting");
	if (tx->type == TX_DECISION)
		return FAULT_TEXT("a decline or a lot");
	if (tx->type == TX_NOTICE || tx->type == TX_REPORT)
		return FAULT_TEXT("a withdrawal, correction or note");
	if (tx->type != TX_CARD_CHANGE || amend_card_decode(&card, tx) != ST_OK)
		return NULL;
	return card.reason == CARD_ADDED ? FAULT_TEXT("the addition of a member") :
	       card.reason == CARD_REMOVED ? FAULT_TEXT("the removal of a member") :
	       card.reason == CARD_PAPER ? FAULT_TEXT("a check-in of paper ballots") :
	                                   FAULT_TEXT("the cancellation of a member's code");
}

struct replay {
	const struct dir *work;
	const struct chains_copy *newest;
	unsigned int nodes;
	pid_t pid[LIMIT_TRUSTEES];
	struct fault *fault;
};

static enum status start_nodes(struct replay *r)
{
	const uint64_t deadline = clock_mono_ms() + START_MS;
	char height[NODES_VALUE] = "";
	enum status st = setenv("KALPIS_KEEP_POLLS_OPEN", "1", 1) == 0 ? ST_OK :
	                 fault_set(r->fault, ST_NO_MEMORY, "not enough memory");

	for (unsigned int i = 0; st == ST_OK && i < r->nodes; i++)
		st = nodes_start(r->work, &r->pid[i], i, r->fault);
	while (st == ST_OK && height[0] == '\0' && clock_mono_ms() < deadline) {
		(void)usleep(PAUSE_US);
		nodes_status(r->work, "height", height);
	}
	if (st != ST_OK || height[0] != '\0')
		return st;
	(void)fault_set(r->fault, ST_AGAIN, "the nodes do not answer");
	return nodes_explain(r->work, 0, r->fault);
}

static enum status submit(void *ctx, const struct block_header *h, const struct tx *tx)
{
	struct replay *r = ctx;
	const char *order = replay_describe(tx);
	char when[CLOCK_TEXT_BYTES], member[DIR_TEXT];
	enum status st = ST_OK;

	if (order == NULL || (r->nodes > 0 && r->pid[0] == 0 && (st = start_nodes(r)) != ST_OK) ||
	    (st = dir_write(r->work, r->fault, REPLAY_TX, tx->wire, tx->wire_len, FILE_PRIVATE)) !=
	        ST_OK ||
	    (r->nodes > 0 && (st = nodes_offer(r->work, REPLAY_TX, r->fault)) != ST_DENIED))
		return st;
	if (tx->type == TX_REPORT)   /* this history has used its number; a note is signed again */
		return dir_mark(r->work, r->fault, STATE_NOTES_DUE);
	clock_format_here(when, h->time_min);
	(void)fault_set(r->fault, ST_DENIED, "an order of %s cannot be applied to that state: %s", when,
	                fault_word(order));
	if (card_holder_describe(member, r->work, r->newest, tx))
		fault_why(r->fault, "In that state, this member has already voted: %s", member);
	else
		fault_why(r->fault, "In that state, the member has already voted, or voting is not open.");
	fault_next(r->fault, "Restore a later state, or leave out --at and --undo.");
	return ST_DENIED;
}

/* The node checks each ballot again, and the caller finds out which ones it has refused. */
static enum status submit_ballots(struct replay *r)
{
	enum { FIXED_ARGS = 6 };
	const struct layout_name settings = layout_name(NODE_SETTINGS, 0);
	char file[BATCH][FORMAT_BYTES];
	enum status st = ST_OK;
	int code;

	for (size_t next = 0; st == ST_OK;) {
		const char *argv[FIXED_ARGS + BATCH + 1] = { "tally-server", "submit", "--config",
		                                             settings.text, "--wait", "120" };

		for (size_t i = 0; i < BATCH &&
		     dir_has(r->work, format_into(file[i], REPLAY_BALLOTS "/%zu", next)); i++, next++)
			argv[FIXED_ARGS + i] = file[i];
		if (argv[FIXED_ARGS] == NULL || (r->pid[0] == 0 && (st = start_nodes(r)) != ST_OK))
			break;
		st = program_run_for_code(r->work, &code, NULL, argv, r->fault);
		st = code == CLI_NO ? ST_OK : st;
	}
	dir_empty(r->work, REPLAY_BALLOTS);
	return st;
}

enum status replay_run(const struct dir *work, const struct chains_copy *newest,
                       const struct chains_copy *kept, struct fault *fault)
{
	struct replay r = { .work = work, .newest = newest, .nodes = kept->nodes, .fault = fault };
	enum status st = ST_OK;

	for (unsigned int i = 0; i < r.nodes; i++)
		dir_empty(work, FORMAT(NODE_DATA, layout_name(NODE_FOLDER, i).text));
	if (r.nodes > 0)
		st = nodes_repair(work, r.nodes, LAYOUT_ARCHIVE, fault);
	if (st == ST_OK && (st = chains_visit_missing(newest, kept, submit, &r)) == ST_OK &&
	    (st = submit_ballots(&r)) == ST_OK && r.pid[0] != 0)
		st = nodes_export(work, fault);
	nodes_stop(r.pid, r.nodes);
	(void)dir_remove(work, REPLAY_TX);
	return st;
}
