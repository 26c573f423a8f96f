/*
 * trial.c: the rehearsal's main loop, its keys, and its node processes.
 */
#include "tally-server/try/trial.h"

#include "common/base/clock.h"
#include "common/desk/talk.h"
#include "common/text/hex.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/try/conducting.h"
#include "tally-server/try/guide.h"
#include "tally-server/try/simulation.h"
#include "tally-server/try/visit.h"

#include <netinet/in.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define COPY_FOLDER "watch"
#define PAGE_FOLDER "public"

enum { STEP_MS = 100, INTERVAL_MS = 150, TIMEOUT_MS = 3000, POLL_US = 5000, REAP_MS = 5000 };

/* --- processes -------------------------------------------------------------------------------- */

static void kill_child(pid_t *pid)
{
	if (*pid > 0 && kill(*pid, SIGKILL) == 0)
		(void)subprocess_wait(*pid);
	*pid = 0;
}

/* The conductor uses the node that has been running longest, which is the least likely to lag. */
static void note_nodes(struct trial *t)
{
	unsigned int running = 0, oldest = 0;

	for (unsigned int i = 0; i < TRIAL_TRUSTEES; i++) {
		t->relay.watcher.source[i].is_killed = t->node[i] == 0;
		if (t->node[i] != 0 && (running++ == 0 || t->started_ms[i] < t->started_ms[oldest]))
			oldest = i;
	}
	t->control->contact = oldest;
	t->control->has_quorum = running >= t->relay.watcher.m->quorum;
}

static enum status toggle_node(struct trial *t, unsigned int index, struct fault *fault)
{
	enum status st = ST_OK;

	if (t->node[index] != 0) {
		kill_child(&t->node[index]);
		t->has_killed = true;
	} else {
		st = nodes_start(&t->work, &t->node[index], index, fault);
		t->started_ms[index] = clock_mono_ms();
		t->has_restarted = true;
	}
	note_nodes(t);
	return st;
}

static enum status check_children(struct trial *t, struct fault *fault)
{
	int how;

	for (unsigned int i = 0; i < TRIAL_TRUSTEES; i++) {
		if (t->node[i] == 0 || waitpid(t->node[i], NULL, WNOHANG) == 0)
			continue;
		t->node[i] = 0;
		if (!t->has_codes) {
			(void)fault_set(fault, ST_IO, "a server cannot be started");
			return nodes_explain(&t->work, i, fault);
		}
		note_nodes(t);
	}
	if (!public_page_is_running(&t->page))
		t->page_url[0] = '\0';
	if (t->conductor == 0 || waitpid(t->conductor, &how, WNOHANG) <= 0)
		return ST_OK;
	t->conductor = 0;
	t->is_done = how == 0;
	*fault = t->control->fault;
	return t->is_done ? ST_OK : ST_IO;
}

/* The children's own children, such as the signers, end with them and are reaped here. */
static void end_children(struct trial *t)
{
	const uint64_t until_ms = clock_mono_ms() + REAP_MS;

	relay_stop(&t->relay);
	public_page_stop(&t->page);
	kill_child(&t->conductor);
	kill_child(&t->simulation.kiosk);
	for (unsigned int i = 0; i < TRIAL_TRUSTEES; i++)
		kill_child(&t->node[i]);
	while (waitpid(-1, NULL, WNOHANG) >= 0 && clock_mono_ms() < until_ms)
		(void)usleep(POLL_US);
}

/* Returns 0 if there is none. */
static uint16_t find_free_port(void)
{
	struct sockaddr_in here = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	socklen_t len = sizeof(here);
	const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	if (fd < 0)
		return 0;
	if (bind(fd, (const struct sockaddr *)&here, len) != 0 ||
	    getsockname(fd, (struct sockaddr *)&here, &len) != 0)
		here.sin_port = 0;
	(void)close(fd);
	return ntohs(here.sin_port);
}

/* A hall's public page, but only for this computer. If it fails, the rehearsal goes on. */
static void start_page(struct trial *t)
{
	static const char *const UNMOVED[LIMIT_TRUSTEES];
	const struct path folder = dir_path(&t->work, PAGE_FOLDER);
	const struct path log = dir_path(&t->work, LAYOUT_LOG);
	const struct public_page_settings settings = {
		.folder = folder.text, .log = log.text, .is_trial = true,
		.address = { .host = "127.0.0.1", .base = find_free_port() },
	};
	const struct manifest *m = t->relay.watcher.m;

	if (settings.address.base != 0 && public_page_record(folder.text, m, UNMOVED) == ST_OK &&
	    public_page_start(&t->page, m, &settings) == ST_OK)
		public_page_url(t->page_url, &settings.address);
}

static enum status start(struct trial *t, struct fault *fault)
{
	const struct path genesis = dir_path(&t->work, LAYOUT_GENESIS);
	const struct path copy = dir_path(&t->work, COPY_FOLDER);
	uint8_t id[ELECTION_ID_BYTES];
	char fingerprint[2 * ELECTION_ID_BYTES + 1];
	const struct relay_settings settings = {
		.election = genesis.text, .fingerprint = fingerprint, .folder = copy.text,
		.interval_ms = INTERVAL_MS, .timeout_ms = TIMEOUT_MS, .wake_fd = STDIN_FILENO,
	};
	enum status st = conducting_start(t, fault);

	while (st == ST_OK && !file_is_there(genesis.text)) {
		(void)usleep(POLL_US);
		st = canvas_must_stop ? talk_interrupted(fault) : check_children(t, fault);
	}
	for (unsigned int i = 0; st == ST_OK && i < TRIAL_TRUSTEES; i++)
		st = nodes_start(&t->work, &t->node[i], i, fault);
	if (st == ST_OK)   /* for `kalpis watch` in another terminal */
		st = dir_publish(&t->out, fault, LAYOUT_GENESIS, &t->work, LAYOUT_GENESIS);
	if (st != ST_OK || (st = layout_fingerprint(id, &t->work, fault)) != ST_OK)
		return st;
	hex_encode(fingerprint, id, sizeof(id));
	t->relay.watcher.shows_test_choices = true;
	t->view = (struct dashboard){ .watcher = &t->relay.watcher, .add_help = guide_help, .ctx = t,
	                              .own_ballot = t->own_ballot,
	                              .badge = talk_word("REHEARSAL: this computer holds all keys") };
	if ((st = relay_start(&t->relay, &settings, fault)) == ST_OK)
		start_page(t);
	return st;
}

/* --- keys ------------------------------------------------------------------------------------- */

static void press_while_open(struct trial *t, int key, bool is_repeated)
{
	const uint32_t ballots = t->relay.watcher.progress.summary.live;

	if (key == 'v') {
		if (!visit_offer_card(t))
			t->notice = talk_word("Everybody has voted. Press c to close the polls.");
	} else if (key == 's' || key == 'f' || key == 'p') {
		t->simulation.is_on = key != 'p';
		t->simulation.is_fast = key == 'f';
	} else if (key == 'c' && ballots == 0) {
		t->notice = talk_word("There is nothing to count yet. Press v or s first.");
	} else if (key == 'c' && ballots < t->voters && !is_repeated) {
		t->notice = talk_word("Not everybody has voted. Press c again to close the polls anyway.");
	} else if (key == 'c') {
		t->simulation.is_on = false;
		t->wants_close = true;
	}
}

static enum status press(struct trial *t, int key, struct fault *fault)
{
	const struct watched_progress *p = &t->relay.watcher.progress;
	const bool is_repeated = t->notice != NULL && key == t->last_key;
	bool is_handled;

	t->notice = NULL;
	t->last_key = key;
	if (t->offered != NULL && key == INPUT_ENTER && !t->view.is_searching)
		return visit_kiosk(t, fault);
	is_handled = dashboard_press(&t->view, key) || key == INPUT_OTHER;
	if (!is_handled) {
		(void)dashboard_new_page(&t->view);
		t->view.is_browsing = false;
	}
	if (t->view.page_keys == NULL)
		t->offered = NULL;
	if (is_handled)
		return ST_OK;
	if (key >= '1' && key < '1' + TRIAL_TRUSTEES && t->has_codes)
		return toggle_node(t, (unsigned int)(key - '1'), fault);
	if (key == 'q' && (t->is_done || is_repeated))
		canvas_must_stop = 1;
	else if (key == 'q')
		t->notice = talk_word("Press q again to discard this rehearsal without a result.");
	else if (key == 'b' && t->view.own_ballots > 0)
		(void)dashboard_show_ballot(&t->view, t->own_ballot[t->lookups++ % t->view.own_ballots],
		                            talk_word("your ballot"));
	else if (key == 'd' && p->summary.phase == PHASE_ENDED)
		t->control->may_decrypt |= p->due.by & (0U - p->due.by);   /* the lowest number */
	else if (t->has_codes && !t->wants_close)
		press_while_open(t, key, is_repeated);
	return ST_OK;
}

/* --- the loop --------------------------------------------------------------------------------- */

static enum status follow_voting(struct trial *t, struct fault *fault)
{
	const struct election *e = t->relay.watcher.election;
	struct ballot_record ballot;

	if (e == NULL || election_phase(e) < PHASE_OPEN)
		return ST_OK;
	if (!t->has_codes)
		return visit_read_codes(t, e, fault);
	for (struct trial_voter *v = t->voter; v < t->voter + t->voters; v++)
		if (v->is_awaited && election_find_voter(e, v->place, &ballot) == ST_OK) {
			memcpy(t->own_ballot[t->view.own_ballots++], ballot.tracker, BALLOT_PREFIX_BYTES);
			v->is_awaited = false;
		}
	if (!t->wants_close || t->simulation.waiting != NULL)
		return simulation_step(t, e, fault);
	simulation_stop(t);
	t->control->must_close = true;
	return ST_OK;
}

enum status trial_run(struct trial *t, struct fault *fault)
{
	enum status st;

	(void)prctl(PR_SET_CHILD_SUBREAPER, 1);
	program_end_with_parent(SIGKILL);
	st = start(t, fault);
	while (st == ST_OK && !canvas_must_stop) {
		guide_advise(t);
		dashboard_draw(&t->view);
		if ((st = relay_step(&t->relay, STEP_MS, fault)) == ST_OK &&
		    (st = check_children(t, fault)) == ST_OK)
			st = follow_voting(t, fault);
		for (int key; st == ST_OK && !canvas_must_stop && (key = canvas_key()) != INPUT_NONE;)
			st = press(t, key, fault);
	}
	end_children(t);
	(void)dir_remove(&t->out, LAYOUT_GENESIS);
	return st;
}
