/*
 * visit.c: runs the kiosk for one voter. Its facts file says what became of each ballot.
 */
#include "tally-server/try/visit.h"

#include "common/base/cli.h"
#include "common/define/roll.h"
#include "common/desk/talk.h"
#include "common/text/hex.h"
#include "common/view/describe.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/officer/cards/card_files.h"

#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define CODE_FILE  "code"
#define FACTS_FILE "facts"

enum { OUTPUT_BYTES = 64 << 10 };

enum status visit_read_codes(struct trial *t, const struct election *e, struct fault *fault)
{
	const struct manifest *m = election_manifest(e);
	struct card_files cards = { .count = 0 };
	const enum status st = card_files_read(&cards, m, dir_path(&t->work, LAYOUT_ROLL).text, fault);

	for (uint32_t place = 0; st == ST_OK && place < election_roll(e)->count; place++) {
		char print[CREDENTIAL_FINGERPRINT_TEXT];
		struct roll_entry entry;

		roll_at(election_roll(e), place, &entry);
		credential_fingerprint_format(print, credential_fingerprint(m->election_id, entry.key,
		                                                            group_element_len(m->suite)));
		for (size_t i = 0; i < cards.count && i < t->voters; i++)
			if (strcmp(cards.list[i].print, print) == 0) {
				memcpy(t->voter[i].code, cards.list[i].code, CREDENTIAL_CODE_TEXT);
				t->voter[i].place = place;
			}
	}
	card_files_free(&cards);
	t->has_codes = st == ST_OK;
	return st;
}

bool visit_offer_card(struct trial *t)
{
	struct trial_voter *v = t->voter;
	struct pane *page;

	while (v < t->voter + t->voters && v->is_used)
		v++;
	if (v == t->voter + t->voters)
		return false;
	t->offered = v;
	page = dashboard_new_page(&t->view);
	pane_add(page, STYLE_STRONG,
	         phrase(talk_word("You vote as %s, with this code:"), v->name).text);
	pane_add(page, STYLE_PLAIN, "");
	pane_add(page, STYLE_ACCENT, "  ┌───────────────────────────────────┐");
	pane_add(page, STYLE_ACCENT, phrase("  │   %s   │", v->code).text);
	pane_add(page, STYLE_ACCENT, "  └───────────────────────────────────┘");
	pane_add(page, STYLE_PLAIN, "");
	pane_add(page, STYLE_PLAIN, talk_word("The kiosk opens next, with the code filled in. It "
	         "encrypts your ballot before anything is sent to the nodes."));
	pane_add(page, STYLE_PLAIN, "");
	pane_add(page, STYLE_PLAIN, phrase(talk_word("Could the kiosk cheat? Once your ballot is "
	         "locked, choose \"%s\" to audit it. The kiosk must then reveal what it encrypted, and "
	         "you vote again."), talk_word("Test this machine")).text);
	pane_add(page, STYLE_PLAIN, "");
	pane_add(page, STYLE_PLAIN, talk_word("The kiosk is made for a polling place. In this "
	         "rehearsal, the code above is your voting card, and there are no paper slips or poll "
	         "workers."));
	t->view.page_keys = talk_word("[Enter] go to the kiosk  [Esc] back");
	return true;
}

static void add_audit(struct trial *t, const char *opening)
{
	static char output[OUTPUT_BYTES];
	struct pane *page = &t->view.page;
	char fingerprint[2 * ELECTION_ID_BYTES + 1], *rest = output;
	uint8_t *wire;
	size_t len;
	int code;

	hex_encode(fingerprint, t->relay.watcher.m->election_id, ELECTION_ID_BYTES);
	code = program_read(&t->work, output, sizeof(output),
	                    ARGV("voter-observer", "tested", "--archive", LAYOUT_ARCHIVE,
	                         "--fingerprint", fingerprint, opening));
	pane_add(page, STYLE_STRONG, talk_word("Your earlier test ballot, which does not count"));
	if (code == CLI_YES)
		pane_add(page, STYLE_GOOD, talk_word("A separate program has checked that the test "
		         "ballot holds the choices below. A ballot that you cast afterwards has another "
		         "number, and stays secret."));
	pane_add(page, STYLE_PLAIN, "");
	for (const char *line; (line = strsep(&rest, "\n")) != NULL;)
		if (strncmp(line, "tracker=", strlen("tracker=")) == 0) {
			(void)snprintf(t->audited, sizeof(t->audited), "%s", line + strlen("tracker="));
			pane_add(page, STYLE_ACCENT, t->audited);
		} else if (code != CLI_YES) {
			pane_add(page, STYLE_BAD, line);
		}
	if (code == CLI_YES && dir_read(&t->work, opening, &wire, &len, LIMIT_TX_BYTES) == ST_OK) {
		describe_test(t->relay.watcher.m, page, wire, len);
		free(wire);
	}
	pane_add(page, STYLE_PLAIN, "");
}

static void read_facts(struct trial *t, struct trial_voter *v)
{
	static char facts[OUTPUT_BYTES];
	char *rest = facts;

	(void)dir_get(&t->work, facts, sizeof(facts), FACTS_FILE);
	(void)dir_remove(&t->work, FACTS_FILE);
	for (const char *line; (line = strsep(&rest, "\n")) != NULL;) {
		if (strncmp(line, "opening=", strlen("opening=")) == 0)
			add_audit(t, line + strlen("opening="));
		if (strcmp(line, "fate=CAST") == 0 || strcmp(line, "fate=RECORDED") == 0) {
			t->user_votes += !v->is_used;
			v->is_used = v->is_awaited = true;
		}
	}
}

/* Meanwhile the kiosk is the terminal's foreground, so that Ctrl-C ends it and nothing else. */
static void await_end(pid_t kiosk)
{
	siginfo_t ended;

	(void)signal(SIGTTOU, SIG_IGN);
	(void)tcsetpgrp(STDIN_FILENO, kiosk);
	(void)kill(-kiosk, SIGCONT);   /* it was stopped if it used the terminal first */
	while (!canvas_must_stop && waitid(P_PID, (id_t)kiosk, &ended, WEXITED | WNOWAIT) != 0)
		continue;
	if (canvas_must_stop)
		(void)kill(kiosk, SIGTERM);
	(void)tcsetpgrp(STDIN_FILENO, getpgrp());
	(void)signal(SIGTTOU, SIG_DFL);
}

enum status visit_kiosk(struct trial *t, struct fault *fault)
{
	const struct subprocess kiosk = {
		.argv = ARGV("voter-client", "serve", "--config", FORMAT(TRIAL_KIOSK_SETTINGS, KIOSK_USER),
		             "--once", "--patience=3600", "--practice", CODE_FILE, "--facts", FACTS_FILE),
		.is_sibling = true, .folder = t->work.path, .error.file = LAYOUT_LOG,
		.group = SUBPROCESS_OWN_GROUP, .orphan_signal = SIGTERM,
	};
	enum status st = dir_put(&t->work, fault, CODE_FILE, "%s", t->offered->code);
	pid_t pid;
	int code;

	if (st != ST_OK)
		return st;
	canvas_suspend();
	if ((st = subprocess_start(&pid, &kiosk)) != ST_OK)
		return fault_set(fault, st, "%s cannot be started", kiosk.argv[0]);
	await_end(pid);
	if ((code = subprocess_wait(pid)) != CLI_YES && code != CLI_DATA)   /* CLI_DATA: Ctrl-C */
		t->notice = talk_word("The kiosk could not take your vote. Are enough nodes running?");
	(void)dashboard_new_page(&t->view);
	t->view.is_browsing = false;
	read_facts(t, t->offered);
	t->offered = NULL;
	return ST_OK;
}
