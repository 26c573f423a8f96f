/*
 * main.c: voter-watch, the program behind `kalpis watch`.
 */
#include "common/base/clock.h"
#include "common/base/log.h"
#include "common/base/sandbox.h"
#include "common/base/scratch.h"
#include "common/define/vote_number.h"
#include "common/desk/talk.h"
#include "common/explain/declaration_words.h"
#include "common/view/dashboard.h"
#include "common/view/describe.h"
#include "common/view/line_view.h"
#include "common/view/relay.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "voter-client/watch/gateway_feed.h"
#include "voter-client/watch/locate.h"
#include "voter-client/watch/next_vote.h"
#include "voter-client/watch/node_feed.h"

#include <string.h>
#include <unistd.h>

enum { STEP_MS = 1000, ONCE_STEP_MS = 50, FRAME_MS = 200, NODE_S = 1, GATEWAY_S = 5 };

static const char *node_words[LIMIT_TRUSTEES];
static struct {
	const char *election, *fingerprint, *folder;
	struct cli_list nodes;
	uint64_t interval_s;
	bool is_plain, is_once, is_relay;
} options = { .nodes = { .word = node_words, .max = LIMIT_TRUSTEES } };

/* One run of the command, which may span several votes of a meeting. */
struct watch {
	struct monitor monitor;
	struct location location;
	struct next_vote next;
	bool moves_on;       /* the location is now that of the next vote */
	bool has_evidence;   /* of any vote */
	struct phrase alarm; /* of an earlier vote, or "" */
	struct pane warnings; /* those of the earlier votes' results, a line for each vote */
	struct phrase banner; /* the one of them that stays on the screen, or "" */
	bool is_in_doubt;     /* the vote of that one */
};

static bool moves_on(struct watch *all)
{
	return all->moves_on = next_vote_find(&all->next, &all->monitor, &all->location);
}

static const char *fingerprint_warning(void)
{
	return options.fingerprint != NULL ? "" : talk_word("CANNOT TELL whether this is your "
	       "election. Give the announced fingerprint with --fingerprint.");
}

static enum status show_screen(struct watch *all, struct fault *fault)
{
	struct monitor *w = &all->monitor;
	const char *space = options.fingerprint == NULL ? " " : "";
	struct dashboard d = {
		.watcher = &w->view,
		.advice = phrase("%s%s%s", fingerprint_warning(), space, all->banner.text),
		.advice_style = all->is_in_doubt ? STYLE_BAD : STYLE_WARNING,
	};
	enum status st = ST_OK;

	for (uint64_t frame_ms = 0; st == ST_OK && !canvas_must_stop && !moves_on(all);) {
		bool is_drawn;

		for (int key; (key = canvas_key()) != INPUT_NONE; frame_ms = 0)
			if (!dashboard_press(&d, key) && key == 'q')
				canvas_must_stop = 1;
		if ((is_drawn = clock_mono_ms() >= frame_ms)) {
			dashboard_draw(&d);
			frame_ms = clock_mono_ms() + FRAME_MS;
		}
		if (!canvas_must_stop)
			st = monitor_step(w, is_drawn && w->view.has_asked_all ? STEP_MS : FRAME_MS, fault);
	}
	dashboard_free(&d);
	canvas_close();
	pane_print(&w->view.alerts);
	return st;
}

/* A node may claim blocks that it never delivers, so the wait for them is limited. */
static bool has_seen_all(const struct monitor *w, uint64_t grown_ms)
{
	return w->view.has_asked_all &&
	       (watcher_is_current(&w->view) || clock_mono_ms() >= grown_ms + LOOKOUT_TIMEOUT_MS);
}

static enum status print_lines(struct watch *all, struct fault *fault)
{
	struct monitor *w = &all->monitor;
	struct line_view view = { .has_begun = false };
	uint64_t grown_ms = clock_mono_ms();
	enum status st = ST_OK;

	if (options.fingerprint == NULL)
		printf("%s\n", fingerprint_warning());
	while (st == ST_OK && fflush(stdout) == 0 && !canvas_must_stop &&
	       !(options.is_once && has_seen_all(w, grown_ms)) && !moves_on(all)) {
		const uint64_t height = w->view.progress.height;

		st = monitor_step(w, options.is_once ? ONCE_STEP_MS : STEP_MS, fault);
		if (w->view.progress.height > height)
			grown_ms = clock_mono_ms();
		line_view_update(&view, &w->view);
	}
	return st;
}

static enum status serve_parent(struct monitor *w, struct fault *fault)
{
	struct node_feed_settings settings = { .addresses = options.nodes };
	struct relay_request request;
	enum status st;

	if (!relay_receive(&request))
		return talk_interrupted(fault);
	settings.interval_ms = request.interval_ms;
	settings.timeout_ms = request.timeout_ms;
	w->wake_fd = RELAY_FD;
	st = node_feed_start(w, &settings, fault);
	while (st == ST_OK && (st = monitor_step(w, request.wait_ms, fault)) == ST_OK) {
		relay_report(&w->view, &request, NULL);
		if (canvas_must_stop || !relay_receive(&request))
			break;
		w->view.shown_from = request.shown_from;
		w->view.shown_to = request.shown_to;
	}
	return st;
}

/* The user's --node comes last, and so overrides the addresses from a public page. */
static struct cli_list list_addresses(const struct location *l)
{
	static char text[LOCATE_NODES_BYTES];
	char *lines = memcpy(text, l->nodes, sizeof(text));
	static const char *words[2 * LIMIT_TRUSTEES];
	struct cli_list all = { .word = words };

	for (const char *line; all.count < LIMIT_TRUSTEES && (line = strsep(&lines, "\n")) != NULL;)
		if (line[0] != '\0')
			words[all.count++] = line;
	for (size_t i = 0; i < options.nodes.count; i++)
		words[all.count++] = options.nodes.word[i];
	return all;
}

static enum status follow(struct watch *all, struct fault *fault)
{
	struct monitor *w = &all->monitor;
	const struct location *l = &all->location;
	const bool has_screen = !options.is_plain && !options.is_once && canvas_open();
	const bool has_gateways = l->origin[0] != '\0';
	const uint32_t usual_s = has_gateways ? GATEWAY_S : NODE_S;
	const struct node_feed_settings settings = {
		.addresses = list_addresses(l),
		.timeout_ms = LOOKOUT_TIMEOUT_MS,
		.interval_ms = 1000 * (options.interval_s != 0 ? (uint32_t)options.interval_s : usual_s),
	};
	enum status st;

	for (size_t i = 0; i < all->warnings.count; i++)
		pane_add(&w->view.alerts, all->warnings.line[i].style, all->warnings.line[i].text);
	w->wake_fd = has_screen ? STDIN_FILENO : -1;
	st = has_gateways ? gateway_feed_start(w, l->origin, settings.interval_ms, fault) :
	                    node_feed_start(w, &settings, fault);
	if (st == ST_OK)
		return has_screen ? show_screen(all, fault) : print_lines(all, fault);
	canvas_close();
	return st;
}

/* A vote that was over before the command began gets only its result. */
static enum status print_past_vote(struct monitor *w, struct fault *fault)
{
	struct pane pane = { .count = 0 };
	const enum status st = monitor_refresh(w, fault);

	if (st != ST_OK)
		return st;
	pane_add(&pane, STYLE_STRONG, describe_title(w->view.m).text);
	if (w->view.progress.summary.phase == PHASE_FINAL)
		describe_totals(&w->view, &pane);
	else
		pane_add(&pane, STYLE_PLAIN, describe_phase(&w->view));
	pane_print(&pane);
	pane_clear(&pane);
	pane_print(&w->view.alerts);
	printf("\n");
	return ST_OK;
}

/* The next vote's view covers this result, whose last statements may only just have been merged. */
static enum status keep_warnings(struct watch *all, struct fault *fault)
{
	const struct copy *c = &all->monitor.copy;
	struct declared_text warnings;
	struct result *r;

	if (result_new(&r, replay_election(c->replay), false) != ST_OK)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	warnings = declared_warnings(r, words_user_language());
	if (warnings.text[0] != '\0') {
		const struct phrase line = phrase(talk_word("Vote %u: %s"), manifest_vote_number(c->m),
		                                  warnings.text);
		const bool is_in_doubt = warnings.state == DECLARED_IN_DOUBT;

		pane_add(&all->warnings, is_in_doubt ? STYLE_BAD : STYLE_WARNING, line.text);
		if (is_in_doubt || !all->is_in_doubt)
			all->banner = line;
		all->is_in_doubt |= is_in_doubt;
	}
	result_free(r);
	return ST_OK;
}

/* The first vote's copy is in the folder itself, and a later one's in vote-NUMBER below it. */
static enum status watch_vote(struct watch *all, const char *folder, struct fault *fault)
{
	const struct phrase below = phrase("%s/vote-%u", folder, all->next.count + 1);
	struct monitor *w = &all->monitor;
	char archive[LIMIT_PATH_BYTES];
	enum status st = monitor_open(w, all->next.count == 0 ? folder : below.text,
	                              &all->location.source, fault);

	all->moves_on = false;
	if (st != ST_OK)
		return st;
	w->evidence_folder = all->location.evidence[0] != '\0' ? all->location.evidence : NULL;
	w->view.alarm = all->alarm;
	st = options.is_relay ? serve_parent(w, fault) :
	     moves_on(all)    ? print_past_vote(w, fault) :
	                        follow(all, fault);
	if (w->has_evidence && copy_export(&w->copy, archive) == ST_OK)
		talk_say(TALK_PLAIN, "The evidence and the verified chain are kept in %s", w->copy.folder);
	all->has_evidence |= w->has_evidence;
	all->alarm = w->view.alarm;
	return st == ST_OK && all->moves_on ? keep_warnings(all, fault) : st;
}

static int run(void)
{
	static struct watch all;
	struct monitor *w = &all.monitor;
	char scratch[LIMIT_PATH_BYTES];
	struct fault fault = { 0 };
	enum status st = scratch_make(scratch, &fault);
	int code;

	if (st == ST_OK)
		st = locate_election(&all.location, options.election, options.fingerprint, scratch, &fault);
	canvas_catch_signals();
	if (st == ST_OK && talk_is_terminal())
		talk_say(TALK_PLAIN, "Fetching and verifying blocks.");
	while (st == ST_OK &&
	       (st = watch_vote(&all, options.folder != NULL ? options.folder : scratch, &fault)) ==
	           ST_OK &&
	       all.moves_on) {
		monitor_close(w);
		memset(w, 0, sizeof(*w));
	}
	if (st != ST_OK && options.is_relay)
		relay_report(&w->view, NULL, &fault);
	if (st != ST_OK)
		code = st == ST_USAGE ? cli_misuse(&fault) : cli_fault(&fault);
	else if (all.alarm.text[0] != '\0')
		code = CLI_NO;
	else if (options.fingerprint != NULL && watcher_is_current(&w->view) && !all.next.is_blocked)
		code = CLI_YES;
	else
		code = CLI_UNSURE;
	monitor_close(w);
	next_vote_free(&all.next);
	pane_clear(&all.warnings);
	if (!all.has_evidence || options.folder != NULL)
		scratch_remove(scratch);
	return cli_done(code);
}

static const struct cli_option OPTIONS[] = {
	{ "fingerprint", 'f', CLI_TEXT, &options.fingerprint, "HEX",
	  "the announced fingerprint, or its six words", 0, 0, false },
	{ "dir", 'd', CLI_TEXT, &options.folder, "DIR",
	  "keep the copy of the chain and any evidence here", 0, 0, false },
	{ "node", 'n', CLI_LIST, &options.nodes, "N=HOST:PORT",
	  "another address for node N; may be repeated", 0, 0, false },
	{ "interval", 'i', CLI_NUMBER, &options.interval_s, "SECONDS",
	  "between requests (default: 1 for nodes, 5 for gateways)", 1, 3600, false },
	{ "plain", 'P', CLI_FLAG, &options.is_plain, NULL, "print lines, even at a terminal", 0, 0,
	  false },
	{ "once", '1', CLI_FLAG, &options.is_once, NULL, "print the present state, and stop", 0, 0,
	  false },
	{ "relay", 0, CLI_FLAG, &options.is_relay, NULL,
	  "internal: report to the program that started this one", 0, 0, false },
	{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
};

static const struct cli_operand OPERANDS[] = {
	{ "ELECTION", CLI_TEXT, &options.election, 0, 0, true },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_command COMMANDS[] = {
	{ "watch", "see the nodes and the chain of an election, live",
	  "ELECTION is the address of a voting page or of a hall's public page, an archive, a "
	  "manifest, the election's USB drive or a node's data folder.  Every block is verified "
	  "before it is shown.\n\n"
	  "Exit code 0: the view was up to date.  1: it found misbehaviour.  3: too few nodes "
	  "answered, or no fingerprint was given.", OPTIONS, OPERANDS, run },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	static const struct cli_program program = {
		.name = "voter-watch", .commands = COMMANDS,
		.summary = "A live view of an election's nodes and chain.",
	};

	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	log_setup("voter-watch", LOG_LEVEL_ERROR, LOG_STAMP_SECOND);
	talk_begin();
	return cli_main(&program, argc, argv);
}
