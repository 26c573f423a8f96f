/*
 * report.c: words what a hand count found, for the terminal and for the sheet to sign.
 *
 * Invariant: beside an electronic result, the papers' outcome is given only if they differ, and
 * their totals only where that cannot show what a few missing papers said (hall.md 7.6).
 */
#include "voter-client/observer/hand_count/hand_count.h"

#include "common/audit/result_count.h"
#include "common/audit/result_doubt.h"
#include "common/audit/run_off.h"
#include "common/define/vote_number.h"
#include "common/explain/result_papers.h"
#include "common/print/piece.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "voter-client/observer/observer.h"

struct report {
	const struct hand_count *h;
	struct result_locale l;
	struct pdf *pdf; /* NULL: the terminal */
};

__attribute__((format(printf, 3, 4))) static void say(const struct report *r,
                                                      const struct pdf_type *type,
                                                      const char *format, ...)
{
	char text[RESULT_TEXT];
	va_list args;

	va_start(args, format);
	(void)bounded_vprintf(text, sizeof(text), format, args); /* a long headline may be cut */
	va_end(args);
	if (r->pdf == NULL && type == &PDF_HEADING)
		(void)putchar('\n');
	if (r->pdf == NULL)
		cli_words(type == &PDF_HEADING ? "" : "    ", "%s", text);
	else if (type == &PDF_HEADING)
		pdf_heading(r->pdf, text);
	else
		pdf_paragraph(r->pdf, type, text);
}

/* For a text without names, whose lines need no mark on the terminal. */
static void remark(const struct report *r, const struct pdf_type *type, const char *text)
{
	if (r->pdf == NULL)
		tell_more("%s", text);
	else
		pdf_paragraph(r->pdf, type, text);
}

const char *hand_obstacle(const struct hand_question *q, const char *tag)
{
	switch (q->obstacle) {
	case HAND_CALLED_OFF:
		return words_in(tag, "This question must not be counted: it was called off.");
	case HAND_WITHHELD:
		return words_in(tag, "This question must not be counted: it has too few ballots to keep "
		                     "them secret.");
	case HAND_COUNTABLE:
		break;
	}
	return NULL;
}

bool hand_is_in_doubt(const struct hand_count *h, const struct result_contest *c)
{
	for (uint16_t i = 0; i < h->m->contests_len; i++) {
		const struct hand_contest *x = &h->contest[i];

		if (count_has(result_depends_on(c), i) && x->totals.papers > 0 &&
		    !result_withstands(&h->result->contests[i],
		                       hand_missing(&x->question, x->totals.papers),
		                       hand_extra(&x->question, x->totals.papers)))
			return true;
	}
	return false;
}

static void say_papers(const struct report *r, const struct hand_contest *c)
{
	const struct hand_question *q = &c->question;
	const uint32_t papers = c->totals.papers;
	const uint32_t missing = hand_missing(q, papers), extra = hand_extra(q, papers);
	const bool is_complete = c->finding == FINDING_DIFFER && hand_is_complete(q, papers);
	const char *tag = r->l.tag;
	char text[RESULT_TEXT] = "";

	bounded_append(text, sizeof(text), " ",
	               words_count(tag, "%u paper was counted.", "%u papers were counted.", papers),
	               papers);
	bounded_append(text, sizeof(text), " ",
	               words_count(tag, "The record has %u ballot.", "The record has %u ballots.",
	                           q->ballots),
	               q->ballots);
	if (is_complete)
		bounded_append(text, sizeof(text), " ", "%s",
		               words_in(tag, "An independent trustee counted as many signatures as there "
		                             "are papers."));
	if (missing > 0 && !is_complete && c->finding != FINDING_IDENTICAL)
		bounded_append(text, sizeof(text), " ",
		               words_count(tag, "%u paper may be missing.",
		                           "Up to %u papers may be missing.", missing),
		               missing);
	if (extra > 0 && !is_complete)
		bounded_append(text, sizeof(text), " ",
		               words_count(tag, "%u paper may be extra.", "Up to %u papers may be extra.",
		                           extra),
		               extra);
	remark(r, &PDF_TEXT, text);
}

static bool hides_totals(const struct hand_count *h, const struct hand_contest *x)
{
	return x->finding != FINDING_IDENTICAL &&
	       hand_hides_totals(&x->question, x->totals.papers, h->is_alone);
}

static void say_totals(const struct report *r, const struct hand_contest *x,
                       const struct result_contest *c)
{
	uint16_t order[LIMIT_OPTIONS];
	char text[RESULT_TEXT];
	const uint16_t count = result_rows(c, 0, order);

	if (hides_totals(r->h, x)) {
		remark(r, &PDF_SOFT,
		       words_in(r->l.tag, "The totals are left out, because they could "
		                          "show what the few missing or extra papers say."));
		return;
	}
	remark(r, &PDF_SOFT, words_in(r->l.tag, "On the papers:"));
	if (manifest_is_ranked(c->contest))
		remark(r, &PDF_SOFT, result_caption(text, c, &c->view[0], r->l));
	for (const uint16_t *i = order; i < order + count; i++)
		say(r, &PDF_TEXT, "%s: %llu", result_name(c, *i, r->l).text,
		    (unsigned long long)(manifest_is_ranked(c->contest) ? result_votes(c, 0, *i) :
		                                                          x->totals.votes[*i]));
	if (x->totals.blank > 0)
		say(r, &PDF_TEXT, "%s: %u", words_in(r->l.tag, "Left blank"), x->totals.blank);
}

/* The usual headline of a poll or a motion can give away its totals. */
static const char *outcome_of(char out[static RESULT_TEXT], const struct report *r,
                              const struct result_contest *c)
{
	const struct hand_contest *x = &r->h->contest[c->index];
	uint16_t order[LIMIT_OPTIONS], count = 0;
	char names[RESULT_TEXT];

	if (!hides_totals(r->h, x))
		return result_headline(out, c, r->l);
	if (result_is_motion(c) && c->has_outcome && c->outcome.kind == OUTCOME_DECIDED)
		return result_is_carried(c, r->l) ? words_in(r->l.tag, "Carried") :
		                                    words_in(r->l.tag, "Not carried");
	for (uint16_t i = 0; !c->has_outcome && i < c->contest->options_len; i++)
		if (result_is_leading(c, 0, i))
			order[count++] = i;
	if (count == 0)
		return result_headline(out, c, r->l);
	(void)bounded_printf(out, RESULT_TEXT, words_in(r->l.tag, "In first place: %s"),
	                     result_names(names, c, order, count, r->l)); /* may be cut */
	return out;
}

static void say_run_off(const struct report *r, const struct result_contest *c)
{
	char names[RESULT_TEXT];
	struct run_off next;

	run_off_find(&next, c);
	if (next.len > 0 && !next.is_for_tie && !result_is_motion(c))
		say(r, &PDF_TEXT, words_in(r->l.tag, "A run-off would be between %s."),
		    result_names(names, c, next.options, next.len, r->l));
}

static void say_comparison(const struct report *r, const struct result_contest *c)
{
	const struct hand_contest *x = &r->h->contest[c->index];
	char text[RESULT_TEXT];

	say(r, &PDF_STRONG, words_in(r->l.tag, "Finding: %s."),
	    x->finding == FINDING_IDENTICAL ?
	        words_in(r->l.tag, "identical; the papers have exactly the same totals") :
	        result_papers_finding(x->finding, r->l.tag));
	if (x->finding == FINDING_DIFFER) {
		say(r, &PDF_TEXT, words_in(r->l.tag, "Electronic count: %s"),
		    result_headline(text, c, r->l));
		say_run_off(r, c);
		say(r, &PDF_TEXT, words_in(r->l.tag, "Papers: %s"), outcome_of(text, r, x->by_papers));
		say_run_off(r, x->by_papers);
		if (!hand_is_complete(&x->question, x->totals.papers) &&
		    !result_withstands(x->by_papers, hand_missing(&x->question, x->totals.papers),
		                       hand_extra(&x->question, x->totals.papers)))
			remark(r, &PDF_TEXT,
			       words_in(r->l.tag,
			                "Missing or extra papers might change the papers' outcome, "
			                "but they cannot explain the difference between the counts."));
	} else if (x->has_other_totals) {
		remark(r, &PDF_STRONG,
		       words_in(r->l.tag, "However, the totals are further from the electronic ones than a "
		                          "slight miscount would explain. Count again. If that stays so, "
		                          "a machine may have changed votes."));
	}
	say_papers(r, x);
	if (x->finding != FINDING_TOO_CLOSE)
		say_totals(r, x, x->by_papers);
	else
		remark(r, &PDF_TEXT,
		       words_in(r->l.tag, "Check that every stamped paper was counted once, and that every "
		                          "bundle was entered."));
}

static void say_alone(const struct report *r, const struct result_contest *c)
{
	const char *tag = r->l.tag;
	char text[RESULT_TEXT];

	say(r, &PDF_STRONG, "%s", outcome_of(text, r, c));
	if (c->outcome.tied > 0)
		remark(r, &PDF_TEXT,
		       c->contest->is_tie_by_lot ?
		           words_in(tag,
		                    "Draw the lot by hand, and write its outcome on the sheet to sign.") :
		           words_in(tag, "Settle the tie as your rules say."));
	if (hand_is_in_doubt(r->h, c))
		remark(r, &PDF_STRONG,
		       words_in(tag, "Missing or extra papers may have changed this "
		                     "outcome."));
	if (c->contest->is_uncontested)
		return;
	say_papers(r, &r->h->contest[c->index]);
	say_totals(r, &r->h->contest[c->index], c);
}

static void say_basis(const struct report *r)
{
	const char *tag = r->l.tag;

	say(r, &PDF_HEADING, "%s", words_in(tag, "What this count rests on"));
	remark(
		r, &PDF_TEXT,
		words_in(
			tag,
			"There is no electronic result in this copy of the record. These outcomes come from "
			"the papers alone, and no program can verify them. Rely on them only if the papers "
			"were counted at once, in public, and are as many as the signatures in the register."));
	if (r->h->result->sum.phase < PHASE_ENDED)
		remark(r, &PDF_TEXT,
		       words_in(tag, "This copy ends before the end of voting, so it may "
		                     "lack ballots."));
	if (r->h->lot != NULL)
		say(r, &PDF_TEXT,
		    words_in(tag, "Ties within a ranked count were broken by these throws of "
		                  "a die: %s"),
		    r->h->lot);
}

static void say_all(const struct report *r)
{
	const struct hand_count *h = r->h;
	bool lacks_register = false;

	for (uint16_t i = 0; i < h->result->posts_len; i++) {
		const struct result_contest *c = result_post(h->result, i);
		const struct hand_contest *x = &h->contest[c->index];
		const char *obstacle = hand_obstacle(&x->question, r->l.tag);

		if (c->contest->is_uncontested && !h->is_alone)
			continue;
		say(r, &PDF_HEADING, "%s", result_title(c, r->l).text);
		if (x->totals.papers == 0 && !c->contest->is_uncontested)
			remark(r, &PDF_TEXT,
			       obstacle != NULL ? obstacle :
			                          words_in(r->l.tag, "This question was not counted."));
		else if (h->is_alone)
			say_alone(r, c);
		else
			say_comparison(r, c);
		lacks_register |= x->totals.papers > 0 && !x->question.has_register;
	}
	if (h->is_alone) {
		say_basis(r);
	} else if (lacks_register) {
		say(r, &PDF_HEADING, "%s", words_in(r->l.tag, "What this count rests on"));
		remark(r, &PDF_TEXT,
		       words_in(r->l.tag, "The register's count is not on record, so the "
		                          "papers were compared with the ballots alone."));
	}
}

void hand_print_report(const struct hand_count *h)
{
	const struct report r = { h, { h->locale.names, tongue }, NULL };

	say_all(&r);
	(void)putchar('\n');
}

void hand_draw_report(struct pdf *p, void *hand_count)
{
	const struct hand_count *h = hand_count;
	const struct report r = { h, h->locale, p };
	const char *tag = h->locale.tag;
	const char *const signers[] = { words_in(tag, "Teller"), words_in(tag, "Teller"),
		                            h->m->officer->name, words_in(tag, "Witness") };

	piece_rehearsal(p, h->m, tag);
	pdf_paragraph(p, &PDF_TITLE, h->m->title.in[h->locale.names]);
	pdf_format(p, &PDF_SOFT, words_in(tag, "Vote %u"), manifest_vote_number(h->m));
	pdf_paragraph(p, &PDF_SOFT,
	              h->is_alone ?
	                  words_in(tag, "Result of the papers, counted by hand") :
	                  words_in(tag,
	                           "The papers, counted by hand, compared with the electronic result"));
	say_all(&r);
	pdf_need(p, 35 + pdf_signatures_height(p, signers, 4));
	pdf_space(p, 8);
	pdf_format(p, &PDF_TEXT, "%s  __________", words_in(tag, "Signatures in the register:"));
	pdf_space(p, 5);
	pdf_format(p, &PDF_TEXT, "%s  ______________________________________",
	           words_in(tag, "Place, date and time of the count:"));
	pdf_signatures(p, signers, 4);
}
