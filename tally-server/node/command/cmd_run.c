/*
 * cmd_run.c: tally-server run: the node itself.
 */
#include "tally-server/node/command/commands.h"

#include "common/base/alloc.h"
#include "common/base/crash.h"
#include "tally-server/node/command/own.h"
#include "tally-server/node/repair.h"

#include <signal.h>
#include <stdlib.h>

static volatile bool stop;
static struct link *to_wake;

static void on_signal(int number)
{
	(void)number;
	stop = true;
	if (to_wake != NULL)
		link_wake(to_wake);
}

static void take_signals(void)
{
	struct sigaction a = { .sa_handler = on_signal };

	(void)sigemptyset(&a.sa_mask);
	(void)sigaction(SIGTERM, &a, NULL);
	(void)sigaction(SIGINT, &a, NULL);
	a.sa_handler = SIG_IGN;
	(void)sigaction(SIGPIPE, &a, NULL);
	(void)sigaction(SIGHUP, &a, NULL);
}

/* Of the chain, or of this node's memory: node.md 4.5. */
static bool is_contradiction(enum status st)
{
	return st == ST_FORK || st == ST_CERTIFICATE || st == ST_CONFLICT || st == ST_ORDER ||
	       st == ST_HASH || st == ST_PARENT;
}

static enum status open_and_run(struct node *n, const struct settings *set,
                                const char *passphrase_file, struct fault *fault)
{
	enum status st = node_open(n, set, passphrase_file, fault);

	if (st != ST_OK)
		return st;
	if ((st = own_mark_running(set, n->self)) != ST_OK)
		return fault_set(fault, st, "%s cannot be written to", set->data);
	to_wake = n->link;
	st = node_run(n);
	to_wake = NULL;
	repair_note_rollback(n);
	LOG_EVENT(LOG_LEVEL_INFO, "stopped", LOG_NUMBER("height", branch_tip(n->branch)->height),
	          LOG_STATUS(st));
	if (st != ST_OK && remote_is_gone(n->signer)) {
		st = remote_fault(n->signer, fault);
	} else if (st != ST_OK) {
		(void)fault_set(fault, st, "the node had to stop: %s", status_text(st));
		fault_next(fault, is_contradiction(st) ?
		           "Do not start it again: its key may be in use on another machine, or the "
		           "chain contradicts itself.  Keep its folder, and call the other operators "
		           "(node.md 4.5)." :
		           "The log says where.  Nothing that it promised or voted is lost; when the "
		           "cause is removed, start it again.");
	}
	return st;
}

int run_node(void)
{
	struct node *n = alloc_zero(1, sizeof(*n));
	struct settings set;
	struct fault fault = { 0 };
	enum status st = settings_load(&set, opt.config, &fault);

	log_setup("tally-server", st == ST_OK ? set.log_level : LOG_LEVEL_INFO, LOG_STAMP_MINUTE);
	if (st == ST_OK && n == NULL)
		st = fault_set(&fault, ST_NO_MEMORY, "no memory to start with");
	if (st == ST_OK) {
		if (crash_armed() != NULL)
			LOG_EVENT(LOG_LEVEL_WARN, "crash-armed", LOG_TEXT("at", crash_armed()));
		take_signals();
		n->stop = &stop;
		n->is_first = opt.first_start;
		st = open_and_run(n, &set, opt.passphrase_file != NULL ? opt.passphrase_file
		                                                       : set.passphrase_file, &fault);
		node_close(n);
	}
	settings_free(&set);
	free(n);
	/* Told to stop while it waited for the store: that is no failure. */
	return st == ST_OK || (st == ST_AGAIN && stop) ? CLI_YES : cli_fault(&fault);
}
