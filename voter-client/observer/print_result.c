/*
 * print_result.c: the result on a terminal: turnout, the counts of each contest, and the outcomes.
 */
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include "common/audit/result.h"
#include "common/define/roll.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_complaints.h"
#include "common/explain/result_events.h"
#include "common/explain/result_papers.h"
#include "common/explain/result_register.h"
#include "common/explain/result_rule_words.h"
#include "common/text/bidi.h"
#include "common/text/text.h"
#include "common/words/date.h"
#include "common/words/words.h"
#include "voter-client/observer/observer.h"

#include <stdio.h>
#include <string.h>

enum { NAME_COLUMNS = 40, WEIGHT_TEXT = 32 };

static struct result_locale locale_of(const struct manifest *m)
{
	return (struct result_locale){ observer_names(m), tongue };
}

/* Print one line of text after the label in ctx. Continuation lines are marked, so that a name
 * cannot imitate a line of the program's own output. */
static void print_line(void *ctx, const char *text)
{
	cli_words(ctx, "%s", text);
}

static struct result_lines labelled(const char *label)
{
	return (struct result_lines){ print_line, (void *)(uintptr_t)label };
}

/* --- figures --------------------------------------------------------------------------------- */

/* Print a name and a right-aligned figure. A long name wraps, and the figure stays in its
 * column. */
static void print_figure(const char *name, const char *figure)
{
	size_t left = strlen(name), take, skip;

	text_wrap(name, left, NAME_COLUMNS, &take, &skip);
	while (take + skip < left) {
		printf("    %.*s\n", (int)take, name);
		name += take + skip;
		left -= take + skip;
		text_wrap(name, left, NAME_COLUMNS, &take, &skip);
	}
	printf("    %.*s%*s %10s\n", (int)take, name, (int)(NAME_COLUMNS - text_width(name, take)),
	       "", figure);
}

/* Format a count like "12.5". The decimal separator is a point in every language, because scripts
 * read this output. */
static const char *weight_text(char out[static WEIGHT_TEXT], uint64_t count, unsigned int decimals)
{
	uint64_t unit = 1, millionths;

	for (unsigned int i = 0; i < decimals; i++)
		unit *= 10;
	millionths = count % unit * (1000000 / unit);
	(void)snprintf(out, WEIGHT_TEXT, "%llu.%06llu", (unsigned long long)(count / unit),
	               (unsigned long long)millionths);
	out[strlen(out) - 6 + decimals - (decimals == 0 ? 1 : 0)] = '\0';   /* 0: also cut the point */
	return out;
}

static void print_row(const char *name, uint64_t count, unsigned int decimals)
{
	char text[WEIGHT_TEXT];

	print_figure(name, weight_text(text, count, decimals));
}

void print_weighted(const char *name, uint64_t count, unsigned int decimals)
{
	print_row(bidi_isolate(name).text, count, decimals);
}

/* --- one contest ----------------------------------------------------------------------------- */

static const char *caption_of(char out[static RESULT_TEXT], const struct result_contest *c,
                              const struct view *v, struct result_locale l)
{
	if (manifest_is_compared(c->contest))   /* Schulze or Borda */
		return words_in(tongue, "Ballots that rank the first name above the second.");
	if (manifest_is_mixed(c->contest))
		return words_in(tongue, "First choices, as cast.");
	if (manifest_is_ranked(c->contest))
		return words_in(tongue, "Rankings, as cast.");
	return result_caption(out, c, v, l);
}

/* Print the counts of one view of a contest. In a ranked contest, entries with a count of 0 are
 * left out. */
static void print_counts(const struct result_contest *c, const struct view *v,
                         struct result_locale l)
{
	char text[RESULT_TEXT];
	const char *caption = caption_of(text, c, v, l);

	if (caption[0] != '\0')
		cli_words("  ", "%s", caption);
	for (uint16_t s = 0; s < c->contest->ciphertexts_len; s++)
		if (result_shows_slot(c, v->counts, s) &&
		    (v->counts[s] > 0 || !manifest_is_ranked(c->contest)))
			print_row(result_slot_name(text, c, s, l), v->counts[s], v->decimals);
}

static void print_rounds(const struct result_contest *c, struct result_locale l)
{
	if (c->count.earlier_len > 0)
		cli_words("  ", "%s", words_in(tongue, "The rounds of the last count."));
	for (const uint16_t *s = c->table.column; s < c->table.column + c->table.columns; s++) {
		cli_words("  ", words_in(tongue, "Round %u"), *s + 1u);
		for (uint16_t i = 0; i < RESULT_ROWS; i++)
			if (result_cell(c, i, *s).is_shown)
				print_weighted(result_row_name(c, i, l), result_cell(c, i, *s).figure,
				               c->table.decimals);
	}
}

static void print_places(const struct result_contest *c, struct result_locale l)
{
	uint16_t order[LIMIT_OPTIONS], len = result_order(c, 0, order);

	printf("  %s\n", words_in(tongue, "Final places."));
	for (uint16_t i = 0; i < len; i++)
		print_row(result_name(c, order[i], l).text, c->count.place[order[i]], 0);
}

/* Print each list's votes, and each option's outcome under the contest's rules. */
static void print_by_rules(const struct result_contest *c, struct result_locale l)
{
	uint16_t order[LIMIT_OPTIONS], len = c->contest->lists == NULL ? 0 : result_lists(c, order);
	char text[RESULT_TEXT];

	if (len > 0)
		printf("  %s\n", words_in(tongue, "Lists, with the votes of all their candidates."));
	for (uint16_t i = 0; i < len; i++)
		print_row(result_labelled_list(text, c, order[i], l), c->settled.list[order[i]].votes,
		          c->view[0].decimals);
	printf("  %s\n", words_in(tongue, "Outcome."));
	len = result_rows(c, 0, order);
	for (uint16_t i = 0; i < len; i++)
		cli_words("    ", "%s", result_labelled_name(text, c, order[i], l));
}

static void print_heading(const struct result_contest *c, const char *unit, uint32_t ballots,
                          uint64_t weight, struct result_locale l)
{
	const char *label = words_in(tongue, "contest: ");
	char text[WEIGHT_TEXT];

	printf("\n");
	if (weight == ballots || c->contest->count == COUNT_HEADS)
		cli_words(label, words_count(tongue, "%s, %s: %u ballot", "%s, %s: %u ballots", ballots),
		          result_title(c, l).text, bidi_isolate(unit).text, ballots);
	else
		cli_words(label, words_count(tongue, "%s, %s: %u ballot, %s weighted votes",
		                             "%s, %s: %u ballots, %s weighted votes", ballots),
		          result_title(c, l).text, bidi_isolate(unit).text, ballots,
		          weight_text(text, weight, c->contest->weight_decimals));
}

static void print_group(const struct result_contest *c, const struct result_group *g,
                        struct result_locale l)
{
	const struct manifest *m = c->result->manifest;
	const struct tally *t = election_tally(c->result->election);

	print_heading(c, m->units[g->tally->unit].name.in[l.names], g->tally->ballots, g->tally->weight,
	              l);
	for (size_t i = 0; !manifest_is_first(m) && i < t->members_len; i++)   /* format 1 */
		if (t->members[i].group == g->index && t->members[i].unit != g->tally->unit)
			cli_words("  ", words_in(tongue, "Counted together with %s."),
			          bidi_isolate(m->units[t->members[i].unit].name.in[l.names]).text);
	if (g->state == RESULT_CALLED_OFF)
		cli_words("  ", "%s", words_in(tongue, "Called off: these ballots were not decrypted."));
	else if (g->state == RESULT_WITHHELD)
		cli_words("  ", words_in(tongue, "Not published: fewer than %u ballots."), m->publish_min);
	for (unsigned int w = 0; w < g->ways; w++)   /* way: unweighted or weighted */
		print_counts(c, &g->view[w], l);
}

static void print_steps(const struct result_contest *c, struct result_locale l)
{
	if (c->has_rounds)
		print_rounds(c, l);
	if (c->has_pairs)
		print_places(c, l);
	if (c->has_outcome && result_has_rules(c))
		print_by_rules(c, l);
}

static void print_contest(const struct result_contest *c, struct result_locale l)
{
	const struct result_lines indented = labelled("  ");

	if (c->contest->is_uncontested) {
		printf("\n");
		cli_words(words_in(tongue, "contest: "), "%s", result_title(c, l).text);
	}
	if (c->ways > 0 && c->groups_len > 1)
		print_heading(c, words_in(tongue, "total"), c->total[0].ballots, c->total[0].weight, l);
	for (unsigned int w = 0; c->groups_len > 1 && w < c->ways; w++)
		print_counts(c, &c->total[w], l);
	for (uint16_t g = 0; g < c->groups_len; g++)
		print_group(c, &c->groups[g], l);
	print_steps(c, l);
	result_notices(&indented, c, l);
	result_explain(&indented, c, l);
	while ((c->has_rounds || c->has_pairs) && (c = c->previous) != NULL) {
		cli_words("  ", "%s:", words_in(tongue, "The earlier count, which no longer applies"));
		print_steps(c, l);
	}
}

/* --- the election ---------------------------------------------------------------------------- */

static void print_turnout(const struct result *r)
{
	const struct state_summary *s = &r->sum;
	unsigned int share = view_permille(s->live, s->voters);

	printf(words_count(tongue, "turnout: %u of %u (%u.%u %%), %u ballot audited\n",
	                   "turnout: %u of %u (%u.%u %%), %u ballots audited\n", s->tests),
	       s->live, s->voters, share / 10, share % 10, s->tests);
	if (s->ballots > s->live)
		printf(words_count(tongue, "replaced: %u ballot, because the voter voted again\n",
		                   "replaced: %u ballots, because the voters voted again\n",
		                   s->ballots - s->live), s->ballots - s->live);
	if (!r->is_weighted || !r->may_tell_weight)
		return;
	share = view_permille(r->voted_weight, s->voters_weight);
	printf(words_in(tongue, "turnout by weight: %llu of %llu (%llu.%llu %%)\n"),
	       (unsigned long long)r->voted_weight, (unsigned long long)s->voters_weight,
	       (unsigned long long)(share / 10), (unsigned long long)(share % 10));
}

void print_title(const struct audit *a)
{
	printf("\n");
	cli_words(words_in(tongue, "election: "), "%s%s",
	          bidi_isolate(a->manifest->title.in[observer_names(a->manifest)]).text,
	          a->manifest->rehearsal ? words_in(tongue, "  (REHEARSAL: not an election)") : "");
	print_digits(words_in(tongue, "fingerprint: "), a->manifest->election_id);
	print_digits(words_in(tongue, "last block:  "), a->head_id);
}

/* The chain records a removal, a late voter and a paper ballot as a change of the voting code. This
 * counts the first two as removed and added, and leaves only replaced codes in c->changed. */
static void separate_changes(struct election_corrections *c, const struct audit *a, uint16_t unit)
{
	const struct roll *roll = election_roll(a->election);
	struct ballot_record ballot;
	struct roll_entry entry;

	for (uint32_t i = 0; c->changed > 0 && i < roll->count; i++) {
		bool is_late;

		roll_at(roll, i, &entry);
		if (a->manifest->styles[entry.style].unit != unit || roll_is_vacant(roll, i))
			continue;
		is_late = result_is_late(roll, i);
		if (!is_late && !roll_is_removed(roll, i) && !roll_is_paper(roll, i))
			continue;
		c->added += is_late;
		c->struck += roll_is_removed(roll, i);
		c->changed--;
		c->changed_voted -= election_find_voter(a->election, i, &ballot) == ST_OK;
	}
}

static void print_corrections(const struct audit *a)
{
	const uint16_t names = observer_names(a->manifest);
	struct election_corrections c;

	for (uint16_t unit = 0; unit < a->manifest->units_len; unit++) {
		election_corrections(a->election, unit, &c);
		separate_changes(&c, a, unit);
		if (c.struck + c.added + c.changed > 0)
			cli_words(words_in(tongue, "roll: "),
			          words_in(tongue, "%s: %u removed, %u added, %u voting codes replaced (%u of "
			                           "those were used)"),
			          bidi_isolate(a->manifest->units[unit].name.in[names]).text, c.struck, c.added,
			          c.changed, c.changed_voted);
	}
}

/* What stands beside a result of format 2 (protocol.md 10.3, 7.13). */
static void print_beside(const struct audit *a)
{
	struct election_day day;

	if (manifest_is_first(a->manifest)) /* format 1 */
		return;
	election_day(a->election, &day);
	print_corrections(a);
	tell(words_in(tongue, "late ballots: %u recorded after the polls closed"), day.late);
	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++) {
		uint32_t waiting = election_kiosk_waiting(a->election, k);

		if (waiting > 0)
			tell(words_in(tongue, "device %u: the public record lacks %u of the ballots in its "
			                      "closing report"),
			     k, waiting);
		if (election_is_approved(a->election, k))
			tell(words_in(tongue, "device %u: the trustees approved its closing report"), k);
	}
}

static void print_unless_empty(const char *label, const char *text)
{
	if (text[0] != '\0')
		cli_words(label, "%s", text);
}

void print_result(const struct audit *a, const struct result *r)
{
	enum election_phase phase;
	char day[WORDS_DATE];

	if (r == NULL || (phase = election_phase(r->election)) > PHASE_FINAL)
		return;
	print_unless_empty(words_in(tongue, "WARNING: "), declared_alarm(r, tongue).text);
	print_title(a);
	if (phase == PHASE_FINAL)
		printf(words_in(tongue, "date: %s\n"), words_local_date(day, tongue, r->end_time));
	else
		printf(words_in(tongue, "phase: %s\n"), words_in(tongue, election_phase_name(phase)));
	if (phase >= PHASE_OPEN)
		print_turnout(r);
	if (phase == PHASE_FINAL)
		print_beside(a);   /* roll corrections and late ballots */
	for (uint16_t c = 0; c < r->posts_len; c++)
		print_contest(result_post(r, c), locale_of(r->manifest));
}

static void print_outcome(const struct result_contest *c, struct result_locale l, bool has_counts)
{
	const struct result_lines indented = labelled("  ");
	struct result_paragraph paragraph;
	const struct result_sentences sentences = result_paragraphs(&paragraph, &indented);
	uint16_t elected[LIMIT_OPTIONS];
	const uint16_t len = result_with_status(c, RESULT_ELECTED, elected);
	char text[RESULT_TEXT];

	cli_words(words_in(tongue, "outcome: "), words_in(tongue, "%s: %s"), result_title(c, l).text,
	          result_headline(text, c, l));
	print_unless_empty("  ", declared_note(c, l.tag).text);
	for (uint16_t k = 0; len > RESULT_NAMES_MAX && k < len; k++)
		cli_words(words_in(tongue, "  elected: "), "%s", result_name(c, elected[k], l).text);
	for (unsigned int way = 0; has_counts && way < c->ways; way++) {
		print_unless_empty("  ", result_summary_caption(text, c, &c->view[way], l));
		declared_votes(&indented, c, way, l);
	}
	if (has_counts)
		result_notices(&indented, c, l); /* one may correct a name in the headline */
	if (has_counts && c->has_outcome && !c->is_annulled)
		result_explain_slate(&sentences, c, l);
	result_outcome_notes(&indented, c, l);
}

void print_outcomes(const struct result *r, const struct audit *a)
{
	const struct result_locale l = locale_of(r->manifest);
	const struct result_lines notes = labelled(words_in(tongue, "note: "));
	const struct result_lines decisions = labelled(words_in(tongue, "decision: "));
	const struct result_lines signatures = labelled(words_in(tongue, "register: "));
	const struct result_lines papers = labelled(words_in(tongue, "papers: "));

	print_unless_empty(words_in(tongue, "WARNING: "), declared_alarm(r, l.tag).text);
	print_unless_empty(words_in(tongue, "note: "), declared_aside(r, l.tag).text);
	result_papers_lines(&papers, r, l, false);
	result_register_lines(&signatures, r, l, false);
	result_complaints_lines(&notes, a, l.tag);
	result_remarks(&notes, r, l);
	result_election_decisions(&decisions, r, l);
	for (uint16_t i = 0; i < r->posts_len; i++)
		print_outcome(result_post(r, i), l, false);
}

/* One paragraph says what could not have mattered, and what was merely not checked. */
static void print_aside(const struct result *r, struct result_locale l)
{
	const struct result_lines notes = labelled(words_in(tongue, "note: "));
	struct result_paragraph paragraph;
	const struct result_sentences to = result_paragraphs(&paragraph, &notes);
	const struct declared_text aside = declared_aside(r, l.tag);
	const char *const all[] = {
		aside.text,
		result_register_gap(r, l.tag),
		manifest_is_remote(r->manifest) ?
			words_in(l.tag, "The archive cannot show whether an outage lost any ballots.") : "",
	};

	for (size_t i = 0; i < sizeof(all) / sizeof(*all); i++)
		if (all[i][0] != '\0')
			to.sentence(to.ctx, NULL, all[i]);
	result_events_conclusion(&to, r, l);
	to.end_paragraph(to.ctx);
}

void print_declaration(const struct audit *a, const struct result *r)
{
	const struct result_locale l = locale_of(r->manifest);
	const struct result_lines notes = labelled(words_in(tongue, "note: "));
	const struct result_lines decisions = labelled(words_in(tongue, "decision: "));
	char day[WORDS_DATE];

	print_title(a);
	if (r->contests_len > 0) {
		printf(words_in(tongue, "date: %s\n"), words_local_date(day, tongue, r->end_time));
		print_turnout(r);
	}
	print_unless_empty(words_in(tongue, "WARNING: "), declared_alarm(r, l.tag).text);
	result_election_decisions(&decisions, r, l);
	for (uint16_t i = 0; i < r->posts_len; i++)
		print_outcome(result_post(r, i), l, true);
	if (r->contests_len > 0)
		print_aside(r, l);
	result_complaints_lines(&notes, a, l.tag);
}
