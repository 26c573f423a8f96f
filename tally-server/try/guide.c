/*
 * guide.c: suggests one next step at a time: vote, simulate, kill nodes, close and decrypt.
 */
#include "tally-server/try/guide.h"

#include "common/base/cli.h"
#include "common/base/sibling.h"
#include "common/desk/talk.h"
#include "common/text/base32.h"
#include "common/text/hex.h"
#include "common/text/wordlist.h"
#include "common/view/describe.h"
#include "tally-server/try/conducting.h"

#include <string.h>

#define INSTALLED_GUIDES "/usr/share/doc/kalpis-common/docs/run/"

static const char *caveat(void)
{
	return talk_word("This is a rehearsal: one computer holds all keys, and could read every vote. "
	                 "In a real election, each trustee keeps their own share of the key.");
}

/* The conductor's process succeeds only after this verdict. */
static const char *verdict(void)
{
	return talk_word("YES: all checks passed. The result matches the ballots.");
}

static struct phrase real_guides(void)
{
	return phrase(talk_word("For a real election, read console.md (online) or join.md "
	                        "in %s"), file_is_folder(INSTALLED_GUIDES) ? INSTALLED_GUIDES :
	                                                                     "docs/run/");
}

void guide_welcome(void)
{
	talk_say(TALK_PLAIN, "Hold an election of your own, with four trustees and four real nodes.");
	talk_gap();
	talk_indented(0, "%s", caveat());
	talk_gap();
}

/* In a checkout, `kalpis` is not on the PATH. */
static struct phrase entry_point(void)
{
	char path[LIMIT_PATH_BYTES], typed[CLI_TYPED_BYTES];

	if (sibling_path(path, "kalpis") != ST_OK || strstr(path, "/bin/kalpis") != NULL)
		return phrase("kalpis");
	return phrase("%s", cli_typed(typed, path));
}

static struct phrase page_line(const struct trial *t)
{
	return phrase(talk_word("For voters and observers: %s"), t->page_url);
}

void guide_help(const void *trial, struct pane *out)
{
	const struct trial *t = trial;
	char typed[CLI_TYPED_BYTES];

	pane_add(out, STYLE_PLAIN, phrase("%s %s\n\n", caveat(), real_guides().text).text);
	pane_add(out, STYLE_PLAIN, talk_word("Nodes hold no share of the key. A trustee whose node is "
	                                     "down can still decrypt."));
	pane_add(out, STYLE_PLAIN, "");
	if (t->page_url[0] != '\0')
		pane_add(out, STYLE_PLAIN, phrase("%s\n\n", page_line(t).text).text);
	pane_add(out, STYLE_PLAIN, talk_word("Press v to vote. s starts the simulated voters, f speeds "
	         "them up, and p pauses them. 1 to 4 kill or restart a node. c closes the polls, and d "
	         "lets a trustee decrypt. To observe from another terminal, type:"));
	pane_add(out, STYLE_ACCENT,
	         phrase("  %s watch %s\n\n", entry_point().text,
	                cli_typed(typed, t->out.path)).text);
}

static const char *voting_advice(const struct trial *t, bool is_one_down)
{
	const unsigned int left = t->voters - t->relay.watcher.progress.summary.live;

	if (left == 0)
		return talk_word("Everybody has voted. Press c to close the polls.");
	if (t->user_votes == 0 && !t->simulation.is_on && !is_one_down)
		return talk_word("Press v to vote at the kiosk.");
	if (is_one_down)
		return t->simulation.is_on ?
		       talk_word("That node falls behind, but voting continues. Now kill a second one.") :
		       talk_word("Three nodes are enough. Press v or s to send them ballots.");
	if (!t->simulation.is_on)
		return talk_word("Press s to let simulated voters cast the remaining ballots.");
	if (!t->has_killed)
		return talk_word("Every node stores every ballot. Press 1, 2, 3 or 4 to kill a node.");
	return talk_word("Simulated voters are voting. Press f to speed them up, or p to pause.");
}

static struct phrase decryption_advice(const struct trial *t)
{
	static const char *const STEPS[TRIAL_THRESHOLD] = {
		WORDS("No trustee can decrypt alone. Press d to let %s add a decryption share."),
		WORDS("One share reveals nothing. Press d to let %s add the second."),
		WORDS("Two shares still reveal nothing. Press d to let %s add the third."),
	};
	const struct watched_progress *p = &t->relay.watcher.progress;
	const unsigned int done = trustee_count(p->decrypted);
	const int next = ffs(p->due.by) - 1;
	struct phrase step;

	if (done >= TRIAL_THRESHOLD || next < 0 || (p->due.by & t->control->may_decrypt) != 0)
		return phrase("%s", talk_word("The trustee checks the whole chain, and then decrypts."));
	step = phrase(talk_word(STEPS[done]), t->relay.watcher.m->trustees[next].name);
	return t->node[next] != 0 ? step :
	       phrase("%s %s", step.text, talk_word("Trustees do not need their own node."));
}

/* The advice has two lines, of which the page gets one that is free. */
static struct phrase with_page(const struct trial *t, const char *advice)
{
	if (t->page_url[0] == '\0' || canvas_width(advice) > canvas_columns() - 2)
		return phrase("%s", advice);
	return phrase("%s\n%s", advice, page_line(t).text);
}

static struct phrase advice_of(const struct trial *t)
{
	const enum election_phase phase = t->relay.watcher.progress.summary.phase;
	unsigned int down = 0;   /* the number of a killed node */

	for (unsigned int i = 0; i < TRIAL_TRUSTEES; i++)
		if (t->node[i] == 0)
			down = i + 1;
	if (t->notice != NULL)
		return phrase("%s", t->notice);
	if (t->is_done)
		return phrase("%s\n%s", verdict(),
		              talk_word("Press q to finish. The archive and the result page are saved."));
	if (!t->control->has_quorum && t->view.own_ballots < t->user_votes)
		return phrase(talk_word("Your ballot is waiting for a block. Press %u to restart a node."),
		              down);
	if (!t->control->has_quorum)
		return phrase("%s", talk_word("New ballots must wait, but no confirmed ballot is lost. "
		                              "Press the number of a killed node to restart it."));
	if (phase < PHASE_OPEN)
		return phrase("%s", talk_word("The trustees make the key together. Each gets only a share "
		                              "of it."));
	if (!t->wants_close && down > 0 && t->has_restarted &&
	    t->relay.watcher.progress.summary.live < t->voters)
		return phrase(talk_word("Three nodes are enough. Press %u to restart the other, and watch "
		                        "it catch up."), down);
	if (phase == PHASE_OPEN && !t->wants_close)
		return with_page(t, voting_advice(t, down > 0));
	if (phase == PHASE_ENDED)
		return decryption_advice(t);
	return phrase("%s", phase < PHASE_ENDED ? talk_word("The trustees are closing the polls.") :
	              talk_word("The votes are being counted and checked."));
}

void guide_advise(struct trial *t)
{
	const enum election_phase phase = t->relay.watcher.progress.summary.phase;
	struct dashboard *d = &t->view;

	d->advice = advice_of(t);
	d->advice_style = t->notice != NULL ? STYLE_ALARM : t->is_done ? STYLE_SUCCESS : STYLE_BANNER;
	if (phase == PHASE_OPEN && !t->wants_close && d->watcher->progress.summary.live == t->voters)
		d->keys = talk_word("[c] close  [1-4] kill/restart  [←] blocks  [?] help  [q] quit");
	else if (phase == PHASE_OPEN && !t->wants_close)
		d->keys = talk_word("[v] vote  [s] simulate  [1-4] kill/restart  [c] close  [←] blocks  "
		                    "[?] help  [q] quit");
	else if (phase == PHASE_ENDED)
		d->keys = talk_word("[d] decrypt  [1-4] kill/restart  [←] blocks  [?] help  [q] quit");
	else if (phase == PHASE_FINAL && d->own_ballots > 0)
		d->keys = talk_word("[b] your ballot  [←] blocks  [/] find ballot  [?] help  [q] quit");
	else
		d->keys = NULL;
}

static void add_ballot(const struct watcher *w, struct pane *out,
                       const uint8_t number[static BALLOT_PREFIX_BYTES])
{
	char text[BALLOT_TRACKER_TEXT];
	struct store_place item;

	if (!watcher_find(w, &item, number))
		return;
	ballot_tracker_format(text, item.tracker);
	pane_add(out, STYLE_PLAIN, phrase(item.type == TX_TEST ?
	         talk_word("Your test ballot %s is in block %llu, and does not count:") :
	         talk_word("Your ballot %s is in block %llu."),
	         text, (unsigned long long)item.height).text);
	describe_test_item(w, out, &item);
}

void guide_conclude(const struct trial *t)
{
	char fingerprint[2 * ELECTION_ID_BYTES + 1], typed[CLI_TYPED_BYTES], words[WORDLIST_TEXT];
	const struct watcher *w = &t->relay.watcher;
	struct pane summary = { .count = 0 };
	uint8_t audited[BALLOT_PREFIX_BYTES];

	hex_encode(fingerprint, w->m->election_id, ELECTION_ID_BYTES);
	wordlist_text(words, w->m->election_id);
	talk_gap();
	if (w->election != NULL && w->progress.summary.phase == PHASE_FINAL)
		describe_totals(w, &summary);
	pane_add(&summary, STYLE_PLAIN, "");
	if (base32_decode(audited, sizeof(audited), t->audited, strlen(t->audited)) == ST_OK)
		add_ballot(w, &summary, audited);
	for (unsigned int i = 0; i < t->view.own_ballots; i++)
		add_ballot(w, &summary, t->own_ballot[i]);
	pane_print(&summary);
	pane_clear(&summary);
	printf("%s\n\n%s\n  %s\n", verdict(), talk_word("Open the result page in a browser:"),
	       dir_path(&t->out, LAYOUT_INDEX).text);
	printf("%s\n  %s\n", talk_word("It should show the six words that identify this election:"),
	       words);
	printf("%s\n  %s verify %s \\\n    -f %s\n\n",
	       talk_word("Check the archive yourself (this runs voter-observer verify):"),
	       entry_point().text,
	       cli_typed(typed, dir_path(&t->out, LAYOUT_ARCHIVE).text), fingerprint);
	talk_indented(0, "%s", real_guides().text);
	printf("%s\n  %s new\n", talk_word("To start one with your trustees, type:"),
	       entry_point().text);
}
