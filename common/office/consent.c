/*
 * consent.c: describes an election's rules, ballot and tally groups in lines of text, which a
 * trustee reads before signing the manifest or decrypting.
 */
#include "common/office/consent.h"

#include "common/define/consequence.h"
#include "common/define/rule_words.h"
#include "common/define/terms.h"
#include "common/text/bidi.h"
#include "common/text/hex.h"
#include "common/words/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

__attribute__((format(printf, 4, 5)))
static void put(const struct consent *c, enum consent_kind kind, const char *label,
                const char *format, ...)
{
	char text[RULE_SENTENCE_TEXT];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	if (text[0] != '\0')
		c->put(kind, label, text);
}

static struct bidi_text unit_name(const struct consent *c, uint16_t unit)
{
	return bidi_isolate(c->m->units[unit].name.in[c->names]);
}

/* --- the whole election ---------------------------------------------------------------------- */

static void put_officials(const struct consent *c)
{
	const struct manifest_day *day = &c->m->day;
	const char *l = c->language;

	if (day->officer_deputy != NULL)
		put(c, CONSENT_TERM, words_in(l, "Deputy election officer"), "%s",
		    day->officer_deputy->name);
	if (day->registrar_deputy != NULL)
		put(c, CONSENT_TERM, words_in(l, "Deputy registrar"), "%s", day->registrar_deputy->name);
	if (day->card_changes[CARD_PROXY_WITHDRAWN - 1] > 0)
		put(c, CONSENT_TERM, words_in(l, "Withdrawn proxies"), words_in(l, "at most %u"),
		    day->card_changes[CARD_PROXY_WITHDRAWN - 1]);
}

/* Lists the districts and ballot styles, unless the election has only one of each. */
static void put_districts(const struct consent *c)
{
	const struct manifest *m = c->m;
	const char *l = c->language, *label = words_in(l, "District");

	for (uint16_t u = 0; m->units_len > 1 && u < m->units_len; u++)
		if (m->units[u].parent == MANIFEST_NONE)
			put(c, CONSENT_TERM, label, "%s", unit_name(c, u).text);
		else
			put(c, CONSENT_TERM, label, words_in(l, "%s, counted separately, or with %s if it has "
			    "too few ballots"), unit_name(c, u).text, unit_name(c, m->units[u].parent).text);
	for (uint16_t s = 0; m->units_len + m->styles_len > 2 && s < m->styles_len; s++)
		put(c, CONSENT_TERM, words_in(l, "Ballot style"), words_in(l, "\"%s\", for voters in %s"),
		    m->styles[s].id, unit_name(c, m->styles[s].unit).text);
}

/* hall.md 1.5, 1.6 */
static void put_previous(const struct consent *c)
{
	const struct manifest_previous *p = &c->m->previous;
	const char *l = c->language;
	char digits[2 * ELECTION_ID_BYTES + 1];

	put(c, CONSENT_TERM, words_in(l, "This vote"), words_in(l, "number %u, draft %u"), p->number,
	    p->draft);
	hex_encode(digits, p->first, sizeof(p->first));
	c->put(CONSENT_TERM, words_in(l, "First vote"), digits);
	hex_encode(digits, p->before, sizeof(p->before));
	if (p->number > 2)
		c->put(CONSENT_TERM, words_in(l, "Vote before"), digits);
	for (uint16_t i = 0; i < c->m->posts_len; i++)
		if ((p->run_off_posts >> i & 1) != 0)
			put(c, CONSENT_TERM, words_in(l, "Run-off"), words_in(l, "“%s” continues vote %u"),
			    c->m->contests[i].title.in[c->names], p->run_off_vote);
}

/* hall.md 1.2 to 1.4. Nobody else can tell that the list of officials is incomplete. */
static void put_hall(const struct consent *c)
{
	const char *l = c->language;

	c->put(CONSENT_TERM, words_in(l, "Members' register"),
	       words_in(l, "its signatures are compared with the ballots"));
	for (unsigned int i = 1; i <= c->m->trustees_len; i++)
		if (!manifest_is_witness(c->m, i))
			put(c, CONSENT_TERM, "",
			    words_in(l, "the trustee %s is also an official, and so "
			                "cannot confirm its count"),
			    c->m->trustees[i - 1].name);
	c->put(CONSENT_TERM, "",
	       c->m->hall.officials != 0 ?
	           words_in(l, "if another trustee is an official too, do not sign") :
	           words_in(l, "if a trustee is also an official, do not sign"));
	if (c->m->previous.number != 0)
		put_previous(c);
}

/* run-off.md 1.2 */
static void put_change(const struct consent *c, const struct manifest_change *change)
{
	const char *l = c->language, *label = words_in(l, "Changed for this run-off");
	const struct bidi_text post = bidi_isolate(
		change->kind == CHANGE_MEMBERS ? "" : c->m->contests[change->post].title.in[c->names]);

	if (change->kind == CHANGE_MEMBERS)
		put(c, CONSENT_TERM, label, words_in(l, "members added: %u; members removed: %u"),
		    change->added, change->removed);
	else if (change->kind == CHANGE_MAJORITY)
		put(c, CONSENT_TERM, label, words_in(l, "“%s” needs a different majority"), post.text);
	else
		put(c, CONSENT_TERM, label,
		    change->kind == CHANGE_ADDED ? words_in(l, "%s (%s) also stands for “%s”") :
		                                   words_in(l, "%s (%s) does not stand for “%s”"),
		    bidi_isolate(change->name.in[c->names]).text, change->option, post.text);
	c->put(CONSENT_TERM, words_in(l, "Changed by"), change->by);
	if (change->reason.in[0] != NULL)
		c->put(CONSENT_TERM, words_in(l, "Reason for the change"), change->reason.in[c->names]);
}

/* run-off.md §1.  Verifiers cannot check these claims, so the trustees who sign must read them. */
static void put_run_off(const struct consent *c)
{
	const struct manifest_run_off *r = &c->m->run_off;
	const char *l = c->language;
	char digits[2 * ELECTION_ID_BYTES + 1];

	if (r->election != NULL) {
		hex_encode(digits, r->election, ELECTION_ID_BYTES);
		c->put(CONSENT_TERM, words_in(l, "Vote before"), digits);
		for (uint16_t i = 0; i < c->m->posts_len; i++)
			if ((r->posts >> i & 1) != 0)
				c->put(CONSENT_TERM, words_in(l, "Run-off"), c->m->contests[i].title.in[c->names]);
	}
	for (uint16_t i = 0; i < r->changes_len; i++)
		put_change(c, &r->changes[i]);
}

void consent_terms(const struct consent *c)
{
	const char *l = c->language;
	struct term term[TERMS_MAX];
	const size_t terms = terms_make(term, c->m, l);

	for (size_t i = 0; i < terms; i++)
		c->put(CONSENT_TERM, term[i].what, term[i].text);
	put_officials(c);
	if (!manifest_is_remote(c->m))   /* gateways make no ballot audits */
		put(c, CONSENT_TERM, words_in(l, "Test ballots"),
		    words_in(l, "voters can check up to %u on each voting machine"), c->m->tests_per_kiosk);
	put_districts(c);
	if (c->m->hall.is_set)
		put_hall(c);
}

/* --- the ballot ------------------------------------------------------------------------------ */

static void put_heading(const struct consent *c, const struct manifest_contest *contest)
{
	const char *l = c->language;
	char how[RULE_WORDS_TEXT] = "";

	switch (contest->type) {
	case CONTEST_CHOOSE:
		if (contest->min == contest->max)
			(void)snprintf(how, sizeof(how), words_in(l, "choose %u of %u"), contest->max,
			               contest->options_len);
		else
			(void)snprintf(how, sizeof(how), words_in(l, "choose %u to %u of %u"), contest->min,
			               contest->max, contest->options_len);
		break;
	case CONTEST_SCORE:
		(void)snprintf(how, sizeof(how), words_in(l, "up to %u points for each, %u to %u in total"),
		               contest->each_max, contest->min, contest->max);
		break;
	case CONTEST_RANKED:
		(void)snprintf(how, sizeof(how), words_in(l, "rank up to %u of %u; %u to be elected"),
		               contest->max, contest->options_len, contest->outcome.seats);
		break;
	}
	put(c, CONSENT_CONTEST, contest->title.in[c->names], "%s%s", how,
	    contest->blank ? words_in(l, ", or blank") : "");
}

static void put_weights(const struct consent *c, const struct manifest_contest *contest)
{
	static const char *const WAYS[] = {
		[COUNT_HEADS] = WORDS("each vote counts once"),
		[COUNT_WEIGHT] = WORDS("votes are weighted"),
		[COUNT_BOTH] = WORDS("counted twice: one vote per voter, and weighted"),
	};
	const char *l = c->language;

	put(c, CONSENT_NOTE, "", "%s", words_in(l, WAYS[contest->count]));
	if (contest->weight_name.in[0] != NULL)
		put(c, CONSENT_NOTE, "", words_in(l, "Weights are measured in: %s"),
		    contest->weight_name.in[c->names]);
	if (contest->weight_decimals > 0)
		put(c, CONSENT_NOTE, "", words_count(l, "Weights have %u decimal place.",
		                                     "Weights have %u decimal places.",
		                                     contest->weight_decimals), contest->weight_decimals);
}

/* Lists the ballot styles that include this contest, unless all of them do. */
static void put_voters(const struct consent *c, uint16_t contest)
{
	const struct manifest *m = c->m;
	unsigned int carrying = 0;

	for (uint16_t s = 0; s < m->styles_len; s++)
		carrying += manifest_style_contest(m, s, contest) != NULL;
	for (uint16_t s = 0; s < m->styles_len && carrying < m->styles_len; s++)
		if (manifest_style_contest(m, s, contest) != NULL)
			put(c, CONSENT_NOTE, "", words_in(c->language, "Only for voters in %s (%s)"),
			    unit_name(c, m->styles[s].unit).text, m->styles[s].id);
}

/* Copies the next line of a long text, or as many of its words as fit into a short one.  Returns
 * the rest, or NULL after the last line. */
static const char *take_line(char out[static LIMIT_TEXT_BYTES + 1], const char *text)
{
	size_t len = strcspn(text, "\n");

	if (len > LIMIT_TEXT_BYTES) {
		for (len = LIMIT_TEXT_BYTES; len > 0 && text[len - 1] != ' '; len--)
			;
		if (len == 0)   /* no space: cut between two UTF-8 sequences */
			for (len = LIMIT_TEXT_BYTES; ((uint8_t)text[len] & 0xc0) == 0x80; len--)
				;
	}
	memcpy(out, text, len);
	out[len] = '\0';
	return text[len] == '\0' ? NULL : text + len + (text[len] == '\n');
}

/* Shows a description and a link.  Each line gets a prefix, so that the organiser's text cannot
 * be mistaken for a rule. */
static void put_details(const struct consent *c, enum consent_kind kind,
                        const struct manifest_details *details)
{
	const char *rest = c->omits_descriptions ? NULL : details->description.in[c->names];
	char line[LIMIT_TEXT_BYTES + 1];

	for (bool is_first = true; rest != NULL; is_first = false) {
		rest = take_line(line, rest);
		put(c, kind, "", is_first ? words_in(c->language, "Description: %s") : "> %s", line);
	}
	if (details->link != NULL)
		put(c, kind, "", words_in(c->language, "Link: %s"), details->link);
}

static void put_picture(const struct consent *c, enum consent_kind kind, const uint8_t *hash)
{
	char digits[2 * HASH256_BYTES + 1];

	if (hash == NULL)
		return;
	hex_encode(digits, hash, HASH256_BYTES);
	put(c, kind, "", words_in(c->language, "Picture with the SHA-256 hash %s"), digits);
}

/* Linking two different people would leave one of them out of a count, so signers must see it. */
static void put_other_names(const struct consent *c, const struct manifest_option *option)
{
	for (uint16_t i = 0; i < c->m->posts_len; i++) {
		const struct manifest_contest *other = &c->m->contests[i];
		const uint16_t same = manifest_find_person(other, option->person);
		const char *name = same == MANIFEST_NONE ? NULL : other->options[same].name.in[c->names];

		if (name != NULL && strcmp(name, option->name.in[c->names]) != 0)
			put(c, CONSENT_OPTION_NOTE, "", words_in(c->language, "In “%s”, this person is called "
			    "%s."), bidi_isolate(other->title.in[c->names]).text, bidi_isolate(name).text);
	}
}

static void put_option(const struct consent *c, const struct manifest_contest *contest, uint16_t i)
{
	const struct manifest_option *option = &contest->options[i];
	char rules[RULE_SENTENCE_TEXT];

	c->put(CONSENT_OPTION, "", option->name.in[c->names]);
	/* Show the translations side by side, so that names swapped in one language are noticed. */
	for (uint16_t l = 1; c->names == 0 && l < c->m->languages_len; l++)
		if (strcmp(option->name.in[l], option->name.in[0]) != 0)
			put(c, CONSENT_OPTION_NOTE, "", "%s  %s", c->m->languages[l],
			    bidi_isolate(option->name.in[l]).text);
	if (option->is_spare)
		put(c, CONSENT_OPTION_NOTE, "", "%s", words_in(c->language, "A placeholder: officials can "
		    "enter a name here before voting begins."));
	put(c, CONSENT_OPTION_NOTE, "", "%s",
	    rule_option(rules, c->m, contest, i, c->names, c->language));
	put_other_names(c, option);
	/* rule_option leaves out the categories that do not fit into its text. */
	for (uint16_t k = 0; k < contest->outcome.categories_len; k++) {
		const struct bidi_text name = bidi_isolate(contest->categories[k].name.in[c->names]);

		if (contest->outcome.categories[k].has[i] &&
		    strlen(rules) + strlen(name.text) + sizeof(", ") > sizeof(rules))
			put(c, CONSENT_OPTION_NOTE, "", "%s", name.text);
	}
	put_details(c, CONSENT_OPTION_NOTE, &option->details);
	put_picture(c, CONSENT_OPTION_NOTE, option->picture);
}

static void put_contest(const struct consent *c, uint16_t index)
{
	const struct manifest_contest *contest = &c->m->contests[index];
	char rule[CONSEQUENCE_TEXT];

	put_heading(c, contest);
	if (c->m->weights_reveal)
		put_weights(c, contest);
	for (unsigned int i = 0; consequence_paragraph(rule, contest, i, c->names, c->language); i++)
		put(c, CONSENT_NOTE, "", "%s", rule);
	if (contest->publish_small)
		put(c, CONSENT_NOTE, "", "%s", words_in(c->language, "This result is published even if "
		    "only one person votes."));
	put_details(c, CONSENT_NOTE, &contest->details);
	put_voters(c, index);
	for (uint16_t i = 0; i < contest->options_len; i++)
		put_option(c, contest, i);
}

static void put_uncontested(const struct consent *c, const struct manifest_contest *post)
{
	char text[RULE_WORDS_TEXT];

	put(c, CONSENT_CONTEST, post->title.in[c->names], "%s",
	    rule_uncontested(text, post, c->language));
	put_details(c, CONSENT_NOTE, &post->details);
	for (uint16_t i = 0; i < post->options_len; i++)
		put_option(c, post, i);
}

void consent_ballot(const struct consent *c)
{
	const struct manifest *m = c->m;

	put_details(c, CONSENT_NOTE, &m->details);
	put_picture(c, CONSENT_NOTE, m->logo);
	put_run_off(c);
	for (const uint8_t *i = m->counting_order; i < m->counting_order + m->posts_len; i++)
		if (m->contests[*i].is_uncontested)
			put_uncontested(c, &m->contests[*i]);
		else
			put_contest(c, *i);
	if (m->languages_len == 1)
		return;   /* consent_terms has already shown the texts below */
	for (uint16_t u = 0; m->units_len > 1 && u < m->units_len; u++)
		put(c, CONSENT_TERM, words_in(c->language, "District"), "%s", unit_name(c, u).text);
	if (manifest_is_remote(m))
		put(c, CONSENT_TERM, words_in(c->language, "Help for voters"), "%s",
		    m->remote.help.in[c->names]);
}

/* --- groups of ballots ----------------------------------------------------------------------- */

static uint32_t allowed_groups(const struct consent *c)
{
	const uint32_t fewest = terms_smallest_group(c->m);

	if (fewest == 1)
		put(c, CONSENT_WARNING, "", "%s", words_in(c->language, "These rules allow a single ballot "
		    "to be decrypted by itself. Everybody could then see how that person voted."));
	else if (consent_is_small(fewest))
		put(c, CONSENT_WARNING, "", words_in(c->language, "These rules allow a result for as few "
		    "as %u ballots. In so small a group, the result can reveal how each person voted."),
		    fewest);
	return fewest;
}

static void put_group(const struct consent *c, const struct tally_group *g)
{
	const char *l = c->language;
	char label[2 * sizeof(struct bidi_text) + 2], ballots[RULE_WORDS_TEXT];

	(void)snprintf(label, sizeof(label), "%s, %s",
	               bidi_isolate(c->m->contests[g->contest].title.in[c->names]).text,
	               unit_name(c, g->unit).text);
	(void)snprintf(ballots, sizeof(ballots), words_count(l, "%u ballot", "%u ballots", g->ballots),
	               g->ballots);
	put(c, CONSENT_GROUP, label, "%s%s", ballots,
	    g->called_off ? words_in(l, " (called off: never decrypted)") :
	    g->withheld ? words_in(l, " (too few: never decrypted)") : "");
	if (g->papers > 0)
		put(c, CONSENT_GROUP, label, words_count(l, "%u of them was entered from paper by tellers",
		    "%u of them were entered from paper by tellers", g->papers), g->papers);
}

static uint32_t actual_groups(const struct consent *c, const struct tally *t)
{
	/* tally_fewest_beside_papers: fewest online ballots in a group with papers. */
	const uint32_t own = tally_fewest_beside_papers(t);
	uint32_t fewest = 0, single = 0;

	for (const struct tally_group *g = t->groups; g < t->groups + t->groups_len; g++) {
		put_group(c, g);
		if (g->withheld || g->ballots == 0)
			continue;
		fewest = fewest == 0 || g->ballots < fewest ? g->ballots : fewest;
		single += g->ballots == 1;
	}
	if (single > 0)
		put(c, CONSENT_WARNING, "", words_count(c->language,
		    "%u result comes from a single ballot. Everybody will see how that person voted.",
		    "%u results each come from a single ballot. Everybody will see how those people voted.",
		    single), single);
	else if (consent_is_small(fewest))
		put(c, CONSENT_WARNING, "", words_in(c->language, "One result comes from only %u ballots. "
		    "In so small a group, the result can reveal how each person voted."), fewest);
	if (!consent_is_few_online(c->m, own))
		return fewest;
	put(c, CONSENT_WARNING, "", words_count(c->language,
	    "In one result, only %u ballot is not from paper. The tellers know the papers, so they can "
	    "work out how that person voted.",
	    "In one result, only %u ballots are not from paper. The tellers know the papers, so they "
	    "may be able to work out how those people voted.", own), own);
	return own < fewest ? own : fewest;
}

uint32_t consent_groups(const struct consent *c, const struct tally *t)
{
	return t == NULL ? allowed_groups(c) : actual_groups(c, t);
}
