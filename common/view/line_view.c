/*
 * line_view.c: prints each event as one unwrapped line. Lines have no times, which would show when
 * a ballot arrived.
 */
#include "common/view/line_view.h"

#include "common/desk/talk.h"
#include "common/text/hex.h"
#include "common/text/text.h"
#include "common/view/describe.h"

#include <string.h>

enum { FIRST_BLOCKS = 4 };

static void print_line(struct phrase line)
{
	text_mask(line.text);
	printf("%s\n", line.text);
}

static void print_change(struct phrase *last, struct phrase now)
{
	if (strcmp(last->text, now.text) != 0)
		print_line(now);
	*last = now;
}

static void print_pane(const struct watcher *w,
                       void (*describe)(const struct watcher *, struct pane *))
{
	struct pane pane = { .count = 0 };

	describe(w, &pane);
	pane_print(&pane);
	pane_clear(&pane);
}

static void print_block(const struct watcher *w, const struct watched_block *b)
{
	char hash[2 * BLOCK_ID_BYTES + 1];

	hex_encode(hash, b->id, sizeof(b->id));
	print_line(phrase("%s %llu  %.12s  %s  %s", talk_word("Block"),
	                  (unsigned long long)b->header.height, hash, describe_contents(w, b).text,
	                  describe_signers(w, b, PHRASE_BYTES).text));
}

static void print_sources(struct line_view *v, const struct watcher *w)
{
	enum style style;

	for (unsigned int i = 0; i < w->sources; i++) {
		const char *state = describe_state(w, &style, i);

		if (state == v->state[i] || w->source[i].state == STAND_AHEAD)
			continue;
		v->state[i] = state;
		print_line(phrase("%s %u (%s): %s", !w->has_gateways ? talk_word("Node") :
		                  talk_word("Gateway"), i + 1, describe_source(w, i).text, state));
	}
	if (!w->is_forked)
		print_change(&v->health, describe_health(w, &style));
}

void line_view_update(struct line_view *v, const struct watcher *w)
{
	const uint64_t height = w->progress.height;
	struct watched_block b;
	trustee_set done;

	if (!v->has_begun) {
		print_line(describe_title(w->m));
		if (w->m->rehearsal)
			printf("%s\n", talk_word("REHEARSAL - not an election"));
		print_pane(w, describe_trust);
		v->has_begun = true;
	}
	for (; v->alerts < w->alerts.count; v->alerts++)
		print_line(phrase("%s", w->alerts.line[v->alerts].text));
	if (!w->has_asked_all || watcher_count(w, STAND_AHEAD) > w->m->faults)
		return;
	if (v->next_height == 0 && height >= FIRST_BLOCKS)
		v->next_height = height - FIRST_BLOCKS + 1;
	for (; watcher_block(w, &b, v->next_height); v->next_height++)
		print_block(w, &b);
	print_sources(v, w);
	print_change(&v->progress, phrase("%s. %s %s", describe_phase(w), describe_turnout(w).text,
	                                  describe_key(w, &done).text));
	if (w->progress.summary.phase == PHASE_FINAL && v->result_height != height &&
	    w->election != NULL) {
		print_pane(w, describe_totals);
		v->result_height = height;
	}
}
