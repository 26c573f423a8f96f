/*
 * status.c: says where each election on this computer stands (status.h).
 */
#include "tally-server/join/screen/status.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "common/desk/review/pages.h"
#include "tally-server/join/roles_list.h"
#include "tally-server/join/screen/view.h"

#include <stdio.h>
#include <unistd.h>

static enum status print_roles(const struct roles *all, bool is_json)
{
	const struct role *main = roles_main(all);
	struct officials_view *v = view_compose(all);
	bool has_step = false;
	enum status st = v == NULL ? ST_NO_MEMORY : ST_OK;

	if (st == ST_OK && is_json)
		st = status_json_print(main->now->has_workspace ? &main->now->workspace : NULL,
		                       &main->situation, &v->problems,
		                       main->is_connected && !member_is_voting(&main->member));
	else if (st == ST_OK)
		view_print(v);
	has_step = st == ST_OK && v->next.count > 0 && !workflow_is_abandoned(&main->now->workspace);
	if (has_step && !is_json)
		talk_say(TALK_NEXT, "For your next step, type: kalpis join");
	view_free(v);
	return st == ST_OK ? main->trouble.st : st;
}

/* Returns the status of the fault that it has shown, if any. */
static enum status print_member(struct roles_list *list, size_t index, bool is_json)
{
	struct fault fault = { .st = ST_OK };
	const enum status st = roles_list_load(list, index, &fault);

	if (st == ST_OK)
		return print_roles(&list->loaded, is_json);
	if (is_json)
		(void)cli_fault(&fault);
	else
		talk_fault(&fault);
	return st;
}

/* --- elections with a USB drive -------------------------------------------------------------- */

static int ask_server(const char *const *argv)
{
	return subprocess_run(&(struct subprocess){
		.argv = argv, .is_sibling = true, .output = SUBPROCESS_NULL, .error = SUBPROCESS_NULL });
}

/* The drive's copy is as old as its last visit, but a server on this computer has the chain. */
static bool take_servers_chain(struct workspace *d, const char *config)
{
	char archive[2 * LIMIT_PATH_BYTES];
	struct fault fault = { .st = ST_OK };
	bool is_current;

	(void)snprintf(archive, sizeof(archive), "%s/status-%ld.kalpis", d->home, (long)getpid());
	is_current = ask_server(ARGV("tally-server", "export", "--config", config, "--out", archive)) ==
	                 0 &&
	             workspace_take_chain(d, archive, &fault) == ST_OK;
	(void)unlink(archive);
	return is_current;
}

/* `config` is that of this computer's server, or "". */
static void print_desk_text(const struct workspace *d, const char *config, bool is_current)
{
	char turnout[VIEW_TEXT];

	view_print_heading(d);
	view_turnout(turnout, d);
	if (turnout[0] != '\0')
		talk_say(TALK_PLAIN, "%s", turnout);
	if (workflow_is_abandoned(d)) {
		talk_say(TALK_PLAIN, "No votes were counted, and there is no result.");
	} else if (d->has_chain && d->due.act == DUE_NOTHING) {
		talk_say(TALK_OK, "This computer has checked the election and counted this result:");
		pages_result(d->audit.election);
	}
	if (!is_current)
		talk_say(TALK_WAIT, "This is how things stood when the USB drive was last here.");
	if (config[0] != '\0') {
		if (ask_server(ARGV("tally-server", "status", "--config", config)) == 0)
			talk_say(TALK_OK, "The server is running.");
		else
			talk_say(TALK_WAIT, "The server is not running properly. To start it, type: kalpis");
		talk_say(TALK_PLAIN, "To check it in detail, type:");
		talk_say(TALK_VERBATIM, "kalpis node doctor --config %s",
		         cli_typed((char[CLI_TYPED_BYTES]){ 0 }, config));
	}
	if (!d->has_chain || (d->due.act != DUE_CLOSE && d->due.act < DUE_NOTHING))
		workflow_awaited(d);
}

static enum status print_desk(const char *home, const uint8_t which[static WORKFLOW_ID_BYTES],
                              bool is_json)
{
	static const enum person_role SERVER[] = { PERSON_SERVER, 0 };
	static struct situation now;
	char config[2 * LIMIT_PATH_BYTES] = "";
	struct notices problems = { .count = 0 };
	struct fault fault = { .st = ST_OK };
	const struct person *server;
	struct workspace d;
	const bool is_open = workspace_open(&d, "", home, which, &fault) == ST_OK;
	bool is_current = false;
	enum status st = ST_OK;

	if (!is_open) {
		notices_fault(&problems, &fault);
	} else if (d.has_chain && (server = workflow_known(&d, SERVER)) != NULL) {
		(void)snprintf(config, sizeof(config), "%s/server-%u.ini", d.home, server->number);
		is_current = take_servers_chain(&d, config);
	}
	if (is_open && is_json)
		situation_of(&now, &d, NULL, clock_unix_min());
	if (is_json)
		st = status_json_print(is_open ? &d : NULL, &now, &problems, is_current);
	else if (is_open)
		print_desk_text(&d, config, is_current);
	else
		notices_print(&problems);
	notices_free(&problems);
	workspace_close(&d);
	return st;
}

enum status status_print(const char *home, bool is_json, struct fault *fault)
{
	uint8_t workflows[WORKFLOWS_MAX][WORKFLOW_ID_BYTES];
	const size_t with_drive = workspace_list(workflows, "", home);
	static struct roles_list list;
	size_t printed = 0;
	enum status st = ST_OK, shown;

	roles_list_open(&list, home);
	for (size_t i = 0; i < with_drive + list.count; i++) {
		if (i >= with_drive && !roles_list_begins(&list, i - with_drive))
			continue;
		if (printed++ > 0 && !is_json)
			talk_gap();
		shown = i < with_drive ? print_desk(home, workflows[i], is_json) :
		                         print_member(&list, i - with_drive, is_json);
		if (shown != ST_OK)
			st = shown;
	}
	roles_list_close(&list);
	if (printed > 0)
		return st;
	(void)fault_set(fault, ST_NOT_FOUND, "this computer takes part in no election");
	fault_next(fault, "To organise one, type \"kalpis new\". With an invitation, type \"kalpis "
	           "join\".");
	return ST_NOT_FOUND;
}
