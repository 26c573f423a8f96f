/*
 * pages.c: prints the review screens of the guided workflow, and asks their questions.
 */
#include "common/desk/review/pages.h"

#include "common/base/alloc.h"
#include "common/define/vote_number.h"
#include "common/desk/private_address.h"
#include "common/desk/talk.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_papers.h"
#include "common/explain/result_register.h"
#include "common/explain/result_rule_words.h"
#include "common/office/consent.h"
#include "common/office/key_holders.h"
#include "common/office/ready.h"
#include "common/prompt/answer.h"
#include "common/prompt/pager.h"
#include "common/prompt/prompt.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "common/text/wordlist.h"
#include "common/words/digits.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NAME_COLUMNS = 36, TERM_COLUMNS = 17, VALUE_COLUMNS = 58, FRAME_COLUMNS = 3, TRIES = 2 };

/* The lines of consent.h have no context, so the list that receives them is named here. */
static struct notices *receiver;

/* --- the ballot ------------------------------------------------------------------------------ */

/* The text wraps within its own column. Without a label, it continues the term above. */
static void show_term(const char *label, const char *text)
{
	const size_t width = text_width(label, strlen(label)), len = strlen(text);
	const size_t gap = width < TERM_COLUMNS ? TERM_COLUMNS - width : 0;
	size_t take = 0, skip = 0;

	if (width > 0) {
		text_wrap(text, len, VALUE_COLUMNS - (prompt_is_full() ? FRAME_COLUMNS : 0), &take, &skip);
		if (skip == 0 || width > TERM_COLUMNS) { /* digits stay whole */
			take = len;
			skip = 0;
		}
		talk_say(TALK_LIST, "%s%*s  %.*s", label, (int)gap, "", (int)take, text);
	}
	if (take + skip < len)
		talk_indented(talk_indent(TALK_LIST) + TERM_COLUMNS + 2, "%s", text + take + skip);
}

static void show_consent(enum consent_kind kind, const char *label, const char *text)
{
	switch (kind) {
	case CONSENT_TERM:
		show_term(label, text);
		break;
	case CONSENT_CONTEST:
		talk_say(TALK_LIST, "%s  [%s]", label, text);
		break;
	case CONSENT_NOTE:
		talk_indented(4, "%s", text);
		break;
	case CONSENT_OPTION:
		talk_say(TALK_LIST, "    %s", text);
		break;
	case CONSENT_OPTION_NOTE:
		talk_indented(8, "[%s]", text);
		break;
	case CONSENT_GROUP:
		talk_say(TALK_LIST, "%s: %s", label, text);
		break;
	case CONSENT_WARNING:
		talk_say(TALK_WAIT, "%s", text);
		break;
	}
}

static struct consent consent_of(const struct manifest *m, uint16_t names)
{
	return (struct consent){ show_consent, m, words_user_language(), names, false };
}

static void show_trustees(const struct manifest *m)
{
	const struct address *private = NULL;
	char address[ADDRESS_TEXT_MAX + 1];

	talk_say(TALK_LIST, "%s", talk_word("The trustees and their servers"));
	for (unsigned int i = 0; i < m->trustees_len; i++) {
		address_format(address, &m->trustees[i].address);
		talk_say(TALK_LIST, "  %s: %s", m->trustees[i].name, address);
		if (private == NULL && private_address_is(&m->trustees[i].address))
			private = &m->trustees[i].address;
	}
	if (private != NULL && !m->hall.is_set) /* a hall's computers have tested their connections */
		private_address_warn(private);
}

/* The trustees of a hosted election run no servers. */
static void show_rules(const struct manifest *m, bool is_hosted)
{
	const struct consent consent = consent_of(m, 0);

	talk_say(TALK_PLAIN, "Page 1: the rules");
	talk_say(TALK_LIST, "%s", m->title.in[0]);
	consent_terms(&consent);
	for (unsigned int i = 0; is_hosted && i < m->trustees_len; i++)
		show_consent(CONSENT_TERM, i == 0 ? talk_word("Trustees") : "", m->trustees[i].name);
	if (!is_hosted)
		show_trustees(m);
	if (m->rehearsal)
		talk_say(TALK_WAIT, "This is a REHEARSAL. The votes do not count.");
}

/* Asks to go to page `next`, or to go on if that is 0. */
static enum status end_page(unsigned int next, bool *changes)
{
	char line[TALK_LINE];

	if (changes == NULL && pager_is_whole())
		return ST_OK;
	if (changes == NULL)
		return next > 0 ? talk_ask(line, "For page %u, press Enter", next) :
		                  talk_ask(line, "To go on, press Enter");
	if (next > 0)
		return answer_word(changes, "To correct something, type [change]. For page %u, press "
		                   "Enter", next);
	return answer_word(changes, "To correct something, type [change]. To go on, press Enter");
}

static void show_ballot(const struct manifest *m, uint16_t language, bool is_folded)
{
	struct consent consent = consent_of(m, language);

	consent.omits_descriptions = is_folded;
	talk_say(TALK_PLAIN, "Page %u: what voters read in %s: %s", language + 2U,
	         words_name(m->languages[language]), m->title.in[language]);
	consent_ballot(&consent);
}

enum status pages_ballot(const struct manifest *m, bool *changes)
{
	for (uint16_t page = 0;;) {
		const bool is_last = page == m->languages_len;
		enum status st;

		pager_begin();
		if (page == 0) {
			show_rules(m, false);
		} else {
			show_ballot(m, page - 1, false);
			prompt_allow_back();
		}
		st = end_page(is_last ? 0 : page + 2U, changes);
		if (prompt_went_back(st)) {
			page--;
			continue;
		}
		if (st != ST_OK || is_last || (changes != NULL && *changes))
			return st;
		talk_gap();
		page++;
	}
}

static bool has_descriptions(const struct manifest *m)
{
	bool has_one = m->details.description.in[0] != NULL;

	for (const struct manifest_contest *c = m->contests; c < m->contests + m->contests_len; c++) {
		has_one |= c->details.description.in[0] != NULL;
		for (uint16_t i = 0; i < c->options_len; i++)
			has_one |= c->options[i].details.description.in[0] != NULL;
	}
	return has_one;
}

void pages_print_rules(const struct manifest *m)
{
	show_rules(m, key_holders_have_one_operator(m));
}

bool pages_print_ballot(const struct manifest *m, bool is_folded)
{
	for (uint16_t l = 0; l < m->languages_len; l++) {
		talk_gap();
		show_ballot(m, l, is_folded);
	}
	return is_folded && has_descriptions(m);
}

/* --- a further vote -------------------------------------------------------------------------- */

static void add_term(enum consent_kind kind, const char *label, const char *text)
{
	(void)kind;
	notices_add(receiver, TALK_LIST, "%s", label);
	notices_add(receiver, TALK_LIST, "%s", text);
}

/* Lists each rule's label and then its text, without the lines about the earlier votes. */
static void list_terms(struct notices *to, const struct manifest *m)
{
	struct manifest alone = *m;
	struct consent consent = consent_of(&alone, 0);

	alone.previous.number = 0;
	consent.put = add_term;
	receiver = to;
	consent_terms(&consent);
	receiver = NULL;
}

static bool has_term(const struct notices *all, const struct notice term[static 2])
{
	for (size_t i = 0; i < all->count; i += 2)
		if (strcmp(all->list[i].text, term[0].text) == 0 &&
		    strcmp(all->list[i + 1].text, term[1].text) == 0)
			return true;
	return false;
}

/* Shows the terms that `others` lacks, and returns whether there are any. */
static bool show_own_terms(const char *heading, const struct notices *own,
                           const struct notices *others)
{
	bool has_any = false;

	for (size_t i = 0; i < own->count; i += 2) {
		if (has_term(others, &own->list[i]))
			continue;
		if (!has_any)
			talk_say(TALK_WAIT, "%s", talk_word(heading));
		has_any = true;
		show_term(own->list[i].text, own->list[i + 1].text);
	}
	return has_any;
}

void pages_further_vote(const struct manifest *m, const struct manifest *last)
{
	struct notices now = { .count = 0 }, then = { .count = 0 };

	list_terms(&now, m);
	list_terms(&then, last);
	if (now.is_incomplete || then.is_incomplete) {
		show_rules(m, false);
	} else {
		const bool has_new = show_own_terms(WORDS("These rules are new since the last vote:"), &now,
		                                    &then);

		if (!show_own_terms(WORDS("These rules of the last vote no longer apply:"), &then, &now) &&
		    !has_new)
			talk_say(TALK_OK, "The people, keys and rules are those of the last vote.");
	}
	notices_free(&now);
	notices_free(&then);
	for (uint16_t l = 0; l < m->languages_len; l++) {
		const struct consent consent = consent_of(m, l);

		talk_gap();
		talk_say(TALK_PLAIN, "What voters read in %s: %s", words_name(m->languages[l]),
		         m->title.in[l]);
		consent_ballot(&consent);
	}
}

/* --- the poster ------------------------------------------------------------------------------ */

static void show_words(const char *const word[static WORDLIST_POSTER], unsigned int missing)
{
	printf("\n      ");
	for (unsigned int i = 0; i < WORDLIST_POSTER; i++) {
		printf("  ");
		for (const char *c = word[i]; i != missing && *c != '\0'; c++)
			(void)putchar(*c - 'a' + 'A');
		if (i == missing)
			printf("______");
	}
	printf("\n\n");
}

/* Returns the word list index of the typed word.  If all six words were typed, it takes the one at
 * position `missing`.  Returns WORDLIST_NONE for any other input. */
static unsigned int find_typed(const char *line, unsigned int missing)
{
	char folded[FOLD_BYTES];
	const char *at = folded;
	unsigned int words = 1;

	fold_words(folded, line);
	for (const char *c = folded; *c != '\0'; c++)
		words += *c == ' ';
	for (unsigned int i = 0; words == WORDLIST_POSTER && i < missing; i++)
		at += strcspn(at, " ") + 1;
	return words == 1 || words == WORDLIST_POSTER ?
	       wordlist_find(WORDLIST_ENGLISH, at, strcspn(at, " ")) : WORDLIST_NONE;
}

static unsigned int number_of(const char *word)
{
	return wordlist_find(WORDLIST_ENGLISH, word, strlen(word));
}

/* True if the typed word is one of the five on the screen.  The user has then misunderstood the
 * question, so the answer does not count as a sign of a wrong poster. */
static bool is_shown(const char *word[static WORDLIST_POSTER], unsigned int missing,
                     unsigned int typed)
{
	for (unsigned int i = 0; i < WORDLIST_POSTER; i++)
		if (i != missing && number_of(word[i]) == typed)
			return true;
	return false;
}

enum status pages_poster(const struct manifest *m)
{
	const char *word[WORDLIST_POSTER];
	char line[TALK_LINE];
	uint8_t random;
	unsigned int missing, typed, wrong = 0;
	enum status st;

	rng_bytes(&random, sizeof(random));
	missing = random % WORDLIST_POSTER;
	wordlist_poster(word, manifest_poster_id(m));
	talk_gap();
	talk_say(TALK_PLAIN, "Now look at the poster. It shows six words, and five of them are:");
	show_words(word, missing);
	while (wrong < TRIES) {
		if ((st = talk_ask(line, "Type the missing word from the poster")) != ST_OK)
			return st;
		if (line[0] == '\0')
			return ST_AGAIN;
		if ((typed = find_typed(line, missing)) == number_of(word[missing])) {
			talk_say(TALK_OK, "The poster belongs to this election.");
			return ST_OK;
		}
		if (typed == WORDLIST_NONE)
			talk_say(TALK_WAIT, "That word is not used on any poster. Please check the spelling.");
		else if (is_shown(word, missing, typed))
			talk_say(TALK_WAIT, "That word is already shown above. Type the word from the poster "
			         "that is missing here.");
		else if (++wrong < TRIES)
			talk_say(TALK_WAIT, "That is not the expected word. Please check the poster again.");
	}
	return ST_ELECTION;
}

void pages_digits(const uint8_t hash[static 32])
{
	struct notices lines = { .count = 0 };

	notices_digits(&lines, hash);
	notices_flush(&lines);
}

void pages_add_digest(struct notices *to, const struct workspace *d)
{
	if (mem_is_zero(d->params->opened, sizeof(d->params->opened)))   /* the tally's digest */
		return;
	notices_add(to, TALK_PLAIN,
	            "Another trustee may ask you for the check digits of the votes. "
	            "Read out every digit. If that trustee's digits differ, tell every trustee to "
	            "stop.");
	notices_digits(to, d->params->opened);
}

/* --- before a step --------------------------------------------------------------------------- */

enum status pages_add_checklist(struct notices *to, const struct election *e, enum tx_type step,
                                const struct workspace *d)
{
	struct ready r;
	enum status st = ready_make(&r, e, step);

	for (size_t i = 0; i < r.count && st == ST_OK; i++) {
		const struct ready_line *line = &r.lines[i];
		const struct person *place = d == NULL || line->kiosk == LIMIT_KIOSKS ?
		                                 NULL :
		                                 people_machine(&d->people, line->kiosk + 1);
		const char *name = place == NULL ? "" : place->name, *colon = place == NULL ? "" : ": ";
		const bool is_network = d != NULL && d->transport.is_network;
		const char *plain = is_network && line->without_drive != NULL ? line->without_drive :
		                                                                line->plain;

		if (line->is_for_drive && is_network)
			continue;
		if (line->colour == READY_RED)
			notices_warn(to, TALK_STOP, "%s%s%s", name, colon, plain != NULL ? plain : line->text);
		else if (line->is_about_privacy && plain != NULL)
			notices_warn(to, TALK_WAIT, "%s", plain);
		else if (plain != NULL)
			notices_add(to, line->colour == READY_NOTE ? TALK_WAIT : TALK_OK, "%s%s%s", name, colon,
			            plain);
	}
	ready_free(&r);
	return st == ST_OK && to->is_incomplete ? ST_NO_MEMORY : st;
}

enum status pages_checklist(const struct election *e, bool *is_red, enum tx_type step)
{
	struct notices lines = { .count = 0 };
	const enum status st = pages_add_checklist(&lines, e, step, NULL);

	*is_red = notices_have_stop(&lines);
	notices_flush(&lines);
	return st;
}

static const char *consent_text(enum tx_type type)
{
	if (type == TX_OPEN)
		return talk_word("You are about to open the polls for these voters. Check the numbers "
		                 "against what you know about who may vote.");
	if (type == TX_CLOSE)
		return talk_word("You are about to close the polls. After that, nobody can start voting.");
	if (type == TX_END)
		return talk_word("You are about to end the voting. Votes that arrive later will not be "
		                 "counted.");
	return talk_word("You are about to sign this result.");
}

void pages_step(enum tx_type type, bool is_red)
{
	talk_gap();
	if (is_red)
		talk_say(TALK_PLAIN, "One of the lines above says STOP. Ask the election officer before "
		         "you agree.");
	talk_say(TALK_PLAIN, "%s", consent_text(type));
}

static void add_group(enum consent_kind kind, const char *label, const char *text)
{
	if (kind == CONSENT_WARNING)
		notices_warn(receiver, TALK_WAIT, "%s", text);
	else
		notices_add(receiver, TALK_LIST, "%s: %s", label, text);
}

void pages_add_groups(struct notices *to, const struct manifest *m, const struct tally *t)
{
	struct consent consent = consent_of(m, 0);

	consent.put = add_group;
	receiver = to;
	(void)consent_groups(&consent, t); /* a small group gets a warning */
	receiver = NULL;
}

enum status pages_groups(const struct manifest *m, const struct tally *t)
{
	struct notices groups = { .count = 0 };
	enum status st;

	pages_add_groups(&groups, m, t);
	st = groups.is_incomplete ? ST_NO_MEMORY : pages_accept_groups(&groups);
	notices_free(&groups);
	return st;
}

enum status pages_accept_groups(const struct notices *groups)
{
	bool accepts = true;
	enum status st = ST_OK;

	notices_print(groups);
	if (groups->warnings > 0 && talk_is_terminal())
		st = answer_word(&accepts, "Do you accept that votes may be revealed? If so, type "
		                           "[agree]. Otherwise press Enter");
	if (st != ST_OK || accepts)
		return st;
	talk_say(TALK_OK, "You have not agreed. Nothing was signed.");
	return ST_AGAIN;
}

void pages_weights(const struct manifest *m, uint64_t now, uint64_t then)
{
	if (m->weights_reveal)
		talk_say(TALK_LIST, "The total weight of all votes changes from %llu to %llu.",
		         (unsigned long long)now, (unsigned long long)then);
}

/* --- the result ------------------------------------------------------------------------------ */

static void show_count(const char *name, uint64_t count, unsigned int decimals)
{
	size_t width = text_width(name, strlen(name));
	char text[DIGITS_TEXT];

	talk_say(TALK_LIST, "    %s%*s %8s", name,
	         width < NAME_COLUMNS ? (int)(NAME_COLUMNS - width) : 0, "",
	         digits_text(text, words_locale(), count, decimals));
}

/* The heading's suffix in a contest that has both an unweighted and a weighted count. */
static const char *weighting_name(const struct manifest_contest *c, bool is_weighted)
{
	if (c->count != COUNT_BOTH)
		return "";
	return is_weighted ? talk_word(", weighted") : talk_word(", one vote per voter");
}

static void show_counts(const struct election *e, const uint64_t *counts, uint32_t len)
{
	const struct manifest *m = election_manifest(e);
	const struct tally *t = election_tally(e);

	for (uint32_t i = 0; counts != NULL && i < len && i < t->aggregates_len; i++) {
		const struct tally_aggregate *a = &t->aggregates[i];
		const struct manifest_contest *c = &m->contests[a->contest];
		const struct manifest_option *o = manifest_slot_option(c, a->slot % c->ciphertexts_len);
		bool is_weighted = c->count == COUNT_WEIGHT || a->slot >= c->ciphertexts_len;

		if (a->slot % c->ciphertexts_len == 0)
			talk_say(TALK_LIST, "%s%s%s%s", c->title.in[0], m->units_len > 1 ? ", " : "",
			         m->units_len > 1 ? m->units[t->groups[a->group].unit].name.in[0] : "",
			         weighting_name(c, is_weighted));
		show_count(o == NULL ? talk_word("Blank") : o->name.in[0], counts[i],
		           is_weighted ? c->weight_decimals : 0);
	}
	for (size_t i = 0; i < t->groups_len && counts != NULL; i++)
		if (t->groups[i].withheld)
			talk_say(TALK_LIST, "%s, %s: %s", m->contests[t->groups[i].contest].title.in[0],
			         m->units[t->groups[i].unit].name.in[0], t->groups[i].called_off ?
			         talk_word("was called off") : talk_word("too few votes to be shown"));
}

static void show_line(void *ctx, const char *text)
{
	(void)ctx;
	talk_say(TALK_LIST, "%s", text);
}

static void show_view(const struct result_contest *c, const struct view *v, struct result_locale l)
{
	const struct manifest *m = c->result->manifest;
	const uint16_t unit = election_tally(c->result->election)->groups[v->group].unit;
	/* view_first: the first option's index in counts */
	const uint16_t first = view_first(c->contest);
	char text[RESULT_TEXT];

	talk_say(TALK_LIST, "%s%s%s", result_title(c, l).text, c->groups_len > 1 ? ", " : "",
	         c->groups_len > 1 ? bidi_isolate(m->units[unit].name.in[0]).text : "");
	if (result_caption(text, c, v, l)[0] != '\0')
		talk_say(TALK_LIST, "%s", text);
	if (first > 0)
		show_count(talk_word("Blank"), v->counts[0], v->decimals);
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (c->option[i].status != RESULT_UNUSED || v->counts[first + i] > 0)
			show_count(result_name(c, i, l).text, v->counts[first + i], v->decimals);
}

static void show_declared(enum talk_sign sign, const char *text)
{
	if (text[0] != '\0')
		talk_say(sign, "%s", text);
}

void pages_result(const struct election *e)
{
	const struct result_locale l = { 0, words_user_language() };
	const struct result_lines lines = { show_line, NULL };
	char text[RESULT_TEXT];
	struct result *r;

	if (result_new(&r, e, false) != ST_OK) {
		talk_say(TALK_STOP, "There is not enough memory to show the result.");
		return;
	}
	show_declared(TALK_STOP, declared_alarm(r, l.tag).text);
	show_declared(TALK_WAIT, declared_aside(r, l.tag).text);
	result_papers_lines(&lines, r, l, false);
	result_register_lines(&lines, r, l, false);
	for (uint16_t i = 0; i < r->posts_len; i++) {
		const struct result_contest *c = result_post(r, i);
		const struct declared_text note = declared_note(c, l.tag);

		for (uint16_t g = 0; g < c->groups_len; g++)
			for (unsigned int w = 0; w < c->groups[g].ways; w++)   /* way: unweighted or weighted */
				show_view(c, c->groups_len == 1 ? &c->view[w] : &c->groups[g].view[w], l);
		result_notices(&lines, c, l);
		result_explain_rules(&lines, c, l);
		talk_say(TALK_LIST, "%s: %s", result_title(c, l).text, result_headline(text, c, l));
		show_declared(note.state == DECLARED_IN_DOUBT ? TALK_STOP : TALK_LIST, note.text);
		result_contest_decisions(&lines, c, l);
	}
	result_election_decisions(&lines, r, l);
	result_free(r);
}

enum status pages_counts(const struct election *e, const struct proposal *p)
{
	const struct manifest *m = election_manifest(e);
	uint64_t *counts = NULL;
	struct tx_result r;
	uint8_t *wire;
	struct tx tx;
	enum status st = act_unsigned(&tx, &wire, m, p);

	if (st == ST_OK && (st = tx_result_decode(&r, &tx, m->format)) == ST_OK &&
	    (counts = alloc_zero((size_t)r.counts_len + 1, sizeof(*counts))) == NULL)
		st = ST_NO_MEMORY;
	for (uint32_t i = 0; st == ST_OK && i < r.counts_len; i++)
		counts[i] = tx_result_count(&r, i);
	if (st == ST_OK)
		show_counts(e, counts, r.counts_len);
	free(counts);
	free(wire);
	return st;
}
