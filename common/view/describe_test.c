/*
 * describe_test.c: lists the choices on a test ballot.
 */
#include "common/view/describe.h"

#include "common/audit/ballot_audit/opened.h"
#include "common/desk/talk.h"
#include "common/text/bidi.h"

#include <stdlib.h>

static struct phrase choice_text(const struct manifest_contest *c, struct opened_choice choice,
                                 uint16_t language)
{
	const struct bidi_text isolated = bidi_isolate(c->options[choice.option].name.in[language]);
	const char *name = isolated.text;

	if (choice.value == OPENED_LAST)
		return phrase(talk_word("Last or not ranked: %s"), name);
	if (manifest_is_ranked(c))
		return phrase("%u %s", choice.value, name);
	return manifest_has_points(c) ? phrase("%s: %u", name, choice.value) : phrase("%s", name);
}

static void add_choice(struct pane *out, const char *text)
{
	pane_add(out, STYLE_STRONG, phrase("    %s", text).text);
}

void describe_test(const struct manifest *m, struct pane *out, const uint8_t *wire, size_t len)
{
	const uint16_t language = describe_language(m);
	struct opened_contest vote;
	struct ballot_test test;
	struct opened *ballot;
	struct tx tx;

	if (tx_decode(&tx, wire, len) != ST_OK || tx.type != TX_TEST ||
	    ballot_test_decode(&test, m, &tx) != ST_OK || (ballot = opened_new(m, &test)) == NULL)
		return;
	for (uint16_t i = 0; i < m->styles[ballot->style].contests_len; i++) {
		const struct manifest_contest *c;

		opened_contest(&vote, m, ballot, i);
		c = &m->contests[vote.contest];
		pane_add(out, STYLE_PLAIN, phrase("  %s", c->title.in[language]).text);
		if (vote.is_invalid)
			add_choice(out, talk_word("Not a valid ranking: it would count as blank."));
		else if (vote.count == 0)
			add_choice(out, vote.is_blank ? talk_word("(blank)") : talk_word("(nothing chosen)"));
		for (uint16_t k = 0; k < vote.count; k++)
			add_choice(out, choice_text(c, vote.choice[k], language).text);
	}
	free(ballot);
}

void describe_test_item(const struct watcher *w, struct pane *out, const struct store_place *item)
{
	uint8_t *wire;

	if (item->type != TX_TEST || store_item_wire(w->store, &wire, item) != ST_OK)
		return;
	describe_test(w->m, out, wire, item->wire_len);
	free(wire);
}
