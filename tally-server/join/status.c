/*
 * status.c: says where each election on this computer stands (status.h).
 */
#include "tally-server/join/status.h"

#include "common/base/cli.h"
#include "common/base/subprocess.h"
#include "common/desk/talk.h"
#include "common/desk/workflow.h"
#include "tally-server/join/view.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* Returns the status of the fault that it has shown, if any. */
static enum status print_member(const struct member *m)
{
	struct fault fault = { .st = ST_OK };
	struct snapshot *s = snapshot_load(m);
	int lock = -1;

	/* Two of these commands at once would share the scratch folder. */
	if (member_wait_for_lock(&lock, member_path(m, MEMBER_WORK "/status.lock").text) != ST_OK)
		(void)member_written(m, ST_IO, &fault);
	else if (s == NULL)
		(void)fault_set(&fault, ST_NO_MEMORY, "not enough memory");
	else if (snapshot_open(s, "status", false, &fault) == ST_OK)
		view_state(s);
	if (fault.st != ST_OK)
		talk_fault(&fault);
	else if (next_of(s).kind != NEXT_NOTHING || next_of(s).has_request)
		talk_say(TALK_NEXT, "For your next step, type: kalpis join");
	snapshot_free(s);
	if (lock >= 0)
		file_unlock(lock);
	return fault.st;
}

static int ask_server(const char *const *argv, bool is_quiet)
{
	const struct subprocess_stream output = { .file = is_quiet ? "/dev/null" : NULL };

	(void)fflush(stdout);
	return subprocess_run(&(struct subprocess){ .argv = argv, .is_sibling = true, .output = output,
	                                            .error = SUBPROCESS_NULL });
}

/* The drive's copy is as old as its last visit, but a server on this computer has the chain. */
static void print_server(struct desk *d, unsigned int number)
{
	char config[2 * LIMIT_PATH_BYTES], archive[2 * LIMIT_PATH_BYTES];
	struct fault fault = { .st = ST_OK };
	bool is_current;

	(void)snprintf(config, sizeof(config), "%s/server-%u.ini", d->home, number);
	(void)snprintf(archive, sizeof(archive), "%s/status-%ld.kalpis", d->home, (long)getpid());
	is_current = ask_server(ARGV("tally-server", "export", "--config", config, "--out", archive),
	                        true) == 0 && desk_take_chain(d, archive, &fault) == ST_OK;
	(void)unlink(archive);
	view_heading(d);
	view_progress(d);
	if (!is_current)
		talk_say(TALK_WAIT, "This is how things stood when the USB drive was last here.");
	if (ask_server(ARGV("tally-server", "status", "--config", config), true) == 0)
		talk_say(TALK_OK, "The server is running.");
	else
		talk_say(TALK_WAIT, "The server is not running properly. To start it, type: kalpis");
	talk_say(TALK_PLAIN, "To check it in detail, type:");
	printf("kalpis node doctor --config %s\n", cli_typed((char[CLI_TYPED_BYTES]){ 0 }, config));
}

static void print_desk(const char *home, const uint8_t which[static USB_FILE_DESK_BYTES])
{
	static const enum desk_role SERVER[] = { DESK_SERVER, 0 };
	struct fault fault = { .st = ST_OK };
	const struct person *server;
	struct desk d;

	if (desk_open(&d, "", home, which, &fault) != ST_OK) {
		talk_fault(&fault);
	} else if (d.has_chain && (server = workflow_known(&d, SERVER)) != NULL) {
		print_server(&d, server->number);
	} else {
		view_heading(&d);
		view_progress(&d);
		talk_say(TALK_WAIT, "This is how things stood when the USB drive was last here.");
	}
	if (fault.st == ST_OK && (!d.has_chain || (d.due.act != DUE_CLOSE && d.due.act < DUE_NOTHING)))
		workflow_awaited(&d);
	desk_close(&d);
}

enum status status_print(const char *home, struct fault *fault)
{
	uint8_t desks[STICK_DESKS_MAX][USB_FILE_DESK_BYTES];
	const size_t with_drive = desk_list(desks, "", home);
	struct member *members;
	const size_t count = member_list(&members, home);
	size_t printed = 0;
	enum status st = ST_OK, shown;

	for (size_t i = 0; i < with_drive + count; i++) {
		if (i >= with_drive && !member_has_election(&members[i - with_drive]))
			continue;
		if (printed++ > 0)
			talk_gap();
		if (i < with_drive)
			print_desk(home, desks[i]);
		else if ((shown = print_member(&members[i - with_drive])) != ST_OK)
			st = shown;
	}
	free(members);
	if (printed > 0)
		return st;
	(void)fault_set(fault, ST_NOT_FOUND, "this computer takes part in no election");
	fault_next(fault, "To organise one, type \"kalpis new\". With an invitation, type \"kalpis "
	           "join\".");
	return ST_NOT_FOUND;
}
