/*
 * describe.c: the live view's sentences.
 */
#include "common/view/describe.h"

#include "common/audit/listing.h"
#include "common/base/clock.h"
#include "common/define/vote_number.h"
#include "common/desk/talk.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_papers.h"
#include "common/explain/result_register.h"
#include "common/explain/result_words.h"
#include "common/http/url.h"
#include "common/office/key_holders.h"
#include "common/office/office.h"
#include "common/text/hex.h"
#include "common/text/wordlist.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <string.h>

uint16_t describe_language(const struct manifest *m)
{
	const uint16_t index = manifest_find_language(m, words_user_language());

	return index == MANIFEST_NONE ? 0 : index;
}

/* --- nodes and gateways ----------------------------------------------------------------------- */

struct phrase describe_operator(const struct manifest *m, unsigned int node)
{
	char name[KEY_HOLDERS_NAME];

	return phrase("%s", key_holders_node_operator(name, m, node));
}

struct phrase describe_source(const struct watcher *w, unsigned int index)
{
	return w->has_gateways ? phrase("%s", url_host(w->source[index].origin)) :
	                             describe_operator(w->m, index);
}

const char *describe_state(const struct watcher *w, enum style *style, unsigned int index)
{
	static const struct { enum style style; const char *text; } STATES[] = {
		[STAND_UNHEARD] = { STYLE_BAD, WORDS("no answer") },
		[STAND_AGREES] = { STYLE_GOOD, WORDS("agrees") },
		[STAND_BEHIND] = { STYLE_WARNING, WORDS("is behind") },
		[STAND_AHEAD] = { STYLE_PLAIN, WORDS("has new blocks") },
		[STAND_BACK] = { STYLE_BAD, WORDS("LOST BLOCKS") },
		[STAND_FORKED] = { STYLE_BAD, WORDS("OTHER CHAIN") },
		[STAND_FALSE] = { STYLE_BAD, WORDS("INVALID ANSWER") },
	};
	const struct watched_source *s = &w->source[index];

	*style = STYLE_BAD;
	if (!w->has_gateways && trustee_in(w->cheaters, index + 1))
		return talk_word("CHEATED");
	if (s->is_killed)
		return talk_word("killed");
	*style = STYLE_FAINT;
	if (s->state == STAND_UNHEARD && !w->has_asked_all)
		return talk_word("connecting");
	*style = STATES[s->state].style;
	return talk_word(STATES[s->state].text);
}

static struct phrase gateway_health(const struct watcher *w, enum style *style)
{
	const struct manifest *m = w->m;
	const char *limits = talk_word("Gateways publish the chain with a delay. From here you cannot "
	                               "see which nodes are running, or whether they have stalled.");

	*style = watcher_count(w, STAND_UNHEARD) == w->sources ? STYLE_BAD : STYLE_FAINT;
	if (*style == STYLE_BAD)
		return phrase("%s", talk_word("No gateway answers. Members may be unable to vote."));
	if (!key_holders_have_one_operator(m))
		return phrase("%s", limits);
	return phrase("%s %s", phrase(talk_word("All nodes are run by %s."),
	                              describe_operator(m, 0).text).text, limits);
}

struct phrase describe_health(const struct watcher *w, enum style *style)
{
	const struct manifest *m = w->m;
	const unsigned int answering = w->sources - watcher_count(w, STAND_UNHEARD);
	const unsigned int agreeing = watcher_count(w, STAND_AGREES) + watcher_count(w, STAND_AHEAD);
	const bool is_over = w->progress.summary.phase >= PHASE_FINAL;
	unsigned int stalled = 0;

	if (w->has_gateways && w->has_asked_all)
		return gateway_health(w, style);
	*style = STYLE_FAINT;
	if (!w->has_asked_all || watcher_count(w, STAND_AHEAD) > m->faults ||
	    (answering > 0 && !w->has_sigs))
		return phrase("%s", talk_word("Fetching and verifying blocks."));
	for (unsigned int i = 0; i < w->sources; i++)
		stalled += w->source[i].is_stalled;
	*style = is_over ? STYLE_WARNING : STYLE_BAD;
	if (answering == 0)
		return phrase("%s %s", talk_word("No node answers: they are down, or out of reach."),
		              manifest_is_remote(m) ?
		              phrase(talk_word("Try: kalpis watch %s"), m->remote.gateways[0]).text : "");
	if (answering < m->quorum && !is_over)
		return phrase(talk_word("STALLED: a block needs %u signatures, but only %u of %u nodes can "
		                        "be reached. While the others are down, no ballot is confirmed."),
		              m->quorum, answering, w->sources);
	if (stalled > m->faults && !is_over)
		return phrase("%s", talk_word("STALLED: the nodes answer, but report that they cannot add "
		                              "blocks. They may be unable to reach each other."));
	*style = agreeing == w->sources ? STYLE_GOOD : STYLE_WARNING;
	return phrase(agreeing < w->sources && agreeing >= m->quorum && !is_over ?
	              talk_word("%u of %u nodes agree. A block needs %u signatures, so the election "
	                        "continues.") :
	              talk_word("%u of %u nodes agree. A block needs %u signatures."),
	              agreeing, w->sources, m->quorum);
}

/* --- progress --------------------------------------------------------------------------------- */

const char *describe_phase(const struct watcher *w)
{
	static const char *const NAMES[] = {
		[PHASE_CONFIRM] = WORDS("Key generation"), [PHASE_ENROL] = WORDS("Not open yet"),
		[PHASE_OPEN] = WORDS("Voting open"), [PHASE_CLOSED] = WORDS("Polls closed"),
		[PHASE_ENDED] = WORDS("Decryption"), [PHASE_FINAL] = WORDS("Result"),
		[PHASE_FAILED] = WORDS("Key ceremony failed"),
		[PHASE_CANCELLED] = WORDS("Election cancelled"),
	};
	const enum election_phase phase = w->progress.summary.phase;

	return talk_word(NAMES[phase < PHASE_CONFIRM ? PHASE_CONFIRM : phase]);
}

struct phrase describe_turnout(const struct watcher *w)
{
	const struct state_summary *s = &w->progress.summary;

	if (s->phase < PHASE_OPEN || s->voters == 0)
		return phrase("%s", talk_word("Voting has not begun."));
	return phrase(talk_word("%lu of %u have voted."), (unsigned long)s->live, s->voters);
}

/* A gateway's chain ends before a held count, but a node's does not. */
static bool is_held(const struct watcher *w)
{
	const enum election_phase phase = w->progress.summary.phase;

	return clock_unix_min() < w->m->claims.announce_by &&
	       (phase == PHASE_ENDED || (phase == PHASE_FINAL && !w->has_gateways));
}

struct phrase describe_key(const struct watcher *w, trustee_set *done)
{
	static const char *const STEPS[] = {
		[PHASE_COMMIT] = WORDS("Step 1, commitments: %u of %u trustees."),
		[PHASE_DEAL] = WORDS("Step 2, encrypted shares: %u of %u trustees."),
		[PHASE_COMPLAIN] = WORDS("Step 3, checking the shares: %u of %u trustees."),
		[PHASE_CONFIRM] = WORDS("Step 4, confirming the key: %u of %u trustees."),
	};
	const struct manifest *m = w->m;
	const struct state_summary *s = &w->progress.summary;
	const unsigned int left = m->trustees_len - trustee_count(s->excluded);

	*done = s->phase < PHASE_ENROL ? s->acted : w->progress.decrypted;
	if (s->phase < PHASE_ENROL)
		return phrase(talk_word(STEPS[s->phase]), trustee_count(*done), left);
	if (s->phase > PHASE_FINAL || (s->phase == PHASE_FINAL && *done == 0))
		return phrase("%s", talk_word("Nothing was decrypted."));
	if (s->phase < PHASE_ENDED && key_holders_on_one_server(m) >= m->threshold)
		return phrase("%s", talk_word("One server holds the key, and can decrypt alone."));
	if (s->phase < PHASE_ENDED)
		return phrase(talk_word("Any %u of the %u trustees can decrypt together."), m->threshold,
		              left);
	if (is_held(w))
		return phrase("%s", talk_word("The count is hidden until it is announced."));
	if (trustee_count(*done) < m->threshold)
		return phrase(talk_word("%u of %u decryption shares: nothing can be read yet."),
		              trustee_count(*done), m->threshold);
	return phrase(talk_word("%u of %u decryption shares: enough for the result."),
	              trustee_count(*done), m->threshold);
}

/* --- blocks ----------------------------------------------------------------------------------- */

/* A block's items are sorted by type, except that ballots and tests are mixed. */
static bool is_uniform(const struct watcher *w, const struct watched_block *b, enum tx_type type)
{
	const bool may_mix = tx_has_tracker(type) && w->progress.summary.tests > 0;
	struct store_place item;

	for (uint32_t i = may_mix ? 1 : b->header.n_items - 1; watcher_item(w, &item, b, i); i++)
		if (item.type != type)
			return false;
	return true;
}

struct phrase describe_contents(const struct watcher *w, const struct watched_block *b)
{
	struct store_place first;

	if (!watcher_item(w, &first, b, 0))
		return phrase("%s", talk_word("Empty block"));
	if (b->header.n_items == 1)
		return phrase("%s", talk_word(listing_label(first.type)));
	if (is_uniform(w, b, first.type))
		return phrase("%s ×%u", talk_word(listing_label(first.type)), b->header.n_items);
	return phrase("%s +%u", talk_word(listing_label(first.type)), b->header.n_items - 1);
}

struct phrase describe_signers(const struct watcher *w, const struct watched_block *b, int width)
{
	const struct manifest *m = w->m;
	struct phrase out = phrase("%s", talk_word("signed"));

	if (b->header.height == 0)
		return phrase("%s", "");
	if (w->is_forked)
		return phrase("%s", talk_word("DISPUTED"));
	if (b->certified_by != b->header.height)
		return phrase(talk_word("signed in %llu"), (unsigned long long)b->certified_by);
	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (trustee_in(b->signers, i))
			out = phrase("%s %u", out.text, i);
	if (canvas_width(out.text) <= width)
		return out;
	return phrase("%s %u/%u", talk_word("signed"), trustee_count(b->signers), m->trustees_len);
}

static void add_hash(struct pane *out, const char *heading, const uint8_t id[static BLOCK_ID_BYTES])
{
	char hash[2 * BLOCK_ID_BYTES + 1];

	hex_encode(hash, id, BLOCK_ID_BYTES);
	pane_add(out, STYLE_FAINT, heading);
	pane_add(out, STYLE_PLAIN, phrase("  %s", hash).text);
}

static bool has_shared_label(enum tx_type type)
{
	for (unsigned int other = 0; other <= UINT8_MAX; other++)
		if (other != type && strcmp(listing_label((enum tx_type)other), listing_label(type)) == 0)
			return true;
	return false;
}

static void add_item(struct pane *out, const struct store_place *item, const char *mark)
{
	const char *label = talk_word(listing_label(item->type));
	char number[BALLOT_TRACKER_TEXT];

	if (!item->has_tracker) {
		pane_add(out, STYLE_PLAIN, has_shared_label(item->type) ?
		         phrase("  %s (%s)", label, tx_type_name(item->type)).text :
		         phrase("  %s", label).text);
		if (item->type == TX_CLOSE || item->type == TX_END)
			pane_add(out, STYLE_FAINT, talk_word("After the polls close, kiosks send their "
			         "remaining ballots, test ballots and reports. Then voting ends, and no ballot "
			         "can be added."));
		return;
	}
	ballot_tracker_format(number, item->tracker);
	if (mark == NULL)
		pane_add(out, STYLE_PLAIN, phrase("  %s %s", label, number).text);
	else
		pane_add(out, STYLE_ACCENT, phrase("  %s %s  <- %s", label, number, mark).text);
}

void describe_block(const struct watcher *w, struct pane *out, uint64_t height,
                    const uint8_t *marked, const char *mark)
{
	struct store_place item, found;
	struct watched_block b;
	const bool has_mark = marked != NULL && watcher_find(w, &found, marked) &&
	                      found.height == height;

	if (!watcher_block(w, &b, height))
		return;
	pane_add(out, STYLE_STRONG,
	         phrase("%s %llu", talk_word("Block"), (unsigned long long)height).text);
	add_hash(out, talk_word("Hash"), b.id);
	if (height > 0) {
		add_hash(out, talk_word("Hash of the previous block"), b.header.parent);
		pane_add(out, STYLE_FAINT, b.certified_by == height ? talk_word("Signed by these nodes") :
		         phrase(talk_word("Covered by block %llu, which these nodes signed"),
		                (unsigned long long)b.certified_by).text);
	}
	for (unsigned int i = 0; i < w->m->trustees_len; i++)
		if (trustee_in(b.signers, i + 1))
			pane_add(out, STYLE_PLAIN,
			         phrase("  %u  %s", i + 1, describe_operator(w->m, i).text).text);
	pane_add(out, STYLE_FAINT,
	         b.header.n_items > 0 ? talk_word("Contents") : talk_word("Empty block"));
	if (has_mark) {   /* first, so that it is on the screen */
		add_item(out, &found, mark);
		if (w->shows_test_choices)
			describe_test_item(w, out, &found);
	}
	for (uint32_t i = 0; watcher_item(w, &item, &b, i); i++)
		if (!has_mark || item.leaf != found.leaf)
			add_item(out, &item, NULL);
}

/* --- totals ----------------------------------------------------------------------------------- */

void describe_counts(struct pane *out, const struct result_contest *c, unsigned int way,
                     struct result_locale l)
{
	char text[RESULT_TEXT], digits[DIGITS_TEXT];
	uint16_t rows[LIMIT_OPTIONS];
	const uint16_t count = result_rows(c, way, rows);
	uint64_t most = 0;

	for (uint16_t i = 0; i < count; i++)
		if (result_votes(c, way, rows[i]) > most)
			most = result_votes(c, way, rows[i]);
	if (result_caption(text, c, &c->view[way], l)[0] != '\0')
		pane_add(out, STYLE_FAINT, result_caption(text, c, &c->view[way], l));
	for (uint16_t i = 0; i < count; i++) {
		const uint64_t votes = result_votes(c, way, rows[i]);

		pane_add_bar(out, result_is_leading(c, way, rows[i]) ? STYLE_GOOD : STYLE_PLAIN,
		             c->contest->options[rows[i]].name.in[l.names], (int)view_permille(votes, most),
		             phrase("%4s  %s", digits_text(digits, l.tag, votes, c->view[way].decimals),
		                    result_label(c, rows[i], l)).text);
	}
	if (c->contest->blank && c->total[way].counts[0] > 0)
		pane_add_bar(out, STYLE_FAINT, talk_word("(blank)"), 0,
		             phrase("%4s", digits_text(digits, l.tag, c->total[way].counts[0],
		                                       c->total[way].decimals)).text);
}

static void add_sentence(void *pane, const char *text)
{
	pane_add(pane, STYLE_FAINT, text);
}

static void add_declared(struct pane *out, enum style style, const char *text)
{
	if (text[0] != '\0')
		pane_add(out, style, text);
}

static void add_result(struct pane *out, const struct result *r, struct result_locale l)
{
	const struct result_lines sentences = { add_sentence, out };
	char text[RESULT_TEXT], line[sizeof(struct bidi_text) + 2 + RESULT_TEXT];

	add_declared(out, STYLE_BAD, declared_alarm(r, l.tag).text);
	for (uint16_t i = 0; i < r->posts_len; i++) {
		const struct result_contest *c = result_post(r, i);
		const struct bidi_text title = result_title(c, l);
		const struct declared_text note = declared_note(c, l.tag);

		if (i > 0)
			pane_add(out, STYLE_PLAIN, "");
		(void)snprintf(line, sizeof(line), "%s%s %s", title.text,
		               strchr(title.text, '?') != NULL ? "" : ":", result_headline(text, c, l));
		pane_add(out, STYLE_ACCENT, line);
		add_declared(out, note.state == DECLARED_IN_DOUBT ? STYLE_BAD : STYLE_WARNING, note.text);
		for (unsigned int way = 0; way < c->ways; way++)
			describe_counts(out, c, way, l);
		if (c->has_rounds)
			result_explain(&sentences, c, l);
		else
			result_outcome_notes(&sentences, c, l);
	}
	if (r->manifest->hall.is_set)
		pane_add(out, STYLE_PLAIN, "");
	add_declared(out, STYLE_WARNING, declared_aside(r, l.tag).text);
	result_papers_lines(&sentences, r, l, false);
	result_register_lines(&sentences, r, l, false);
}

void describe_totals(const struct watcher *w, struct pane *out)
{
	const struct manifest *m = w->m;
	const struct result_locale l = { .names = describe_language(m), .tag = words_user_language() };
	const bool is_final = w->progress.summary.phase == PHASE_FINAL;
	struct result *r;

	if (w->is_forked) {
		pane_add(out, STYLE_BAD, talk_word("Accept no result until this is explained."));
		return;
	}
	if (is_final && !is_held(w) && result_new(&r, w->election, false) == ST_OK) {
		add_result(out, r, l);
		result_free(r);
	}
	for (uint16_t i = 0; !is_final && i < m->contests_len; i++) {
		const struct manifest_contest *c = &m->contests[i];

		pane_add(out, STYLE_STRONG, c->title.in[l.names]);
		for (uint16_t k = 0; k < manifest_named(c); k++)
			pane_add_bar(out, STYLE_PLAIN, c->options[k].name.in[l.names], PANE_ENCRYPTED,
			             phrase("   ?  %s", talk_word("encrypted")).text);
	}
}

void describe_trust(const struct watcher *w, struct pane *out)
{
	char fingerprint[OFFICE_FINGERPRINT_TEXT], holders[KEY_HOLDERS_TEXT], words[WORDLIST_TEXT];

	office_fingerprint_format(fingerprint, w->m->election_id);
	pane_add(out, STYLE_PLAIN, key_holders_sentence(holders, w->m, words_user_language()));
	pane_add(out, STYLE_FAINT, talk_word("Fingerprint of this election"));
	pane_add(out, STYLE_PLAIN, phrase("  %.39s", fingerprint).text);
	pane_add(out, STYLE_PLAIN, phrase("  %s", fingerprint + 40).text);
	wordlist_text(words, manifest_poster_id(w->m));
	if (w->m->previous.number != 0)
		pane_add(out, STYLE_FAINT, talk_word("It names the meeting with this poster"));
	pane_add(out, STYLE_PLAIN, phrase("  %s", words).text);
}

struct phrase describe_title(const struct manifest *m)
{
	const char *title = m->title.in[describe_language(m)];

	return m->previous.number == 0 ? phrase("%s", title) :
	                                 phrase(talk_word("Vote %u: %s"), m->previous.number, title);
}
