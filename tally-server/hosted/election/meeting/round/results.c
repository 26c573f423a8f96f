/*
 * results.c: turns the count of each question into its outcome, shows it to the chair and the
 * room, and records it for the minutes.
 */
#include "tally-server/hosted/election/meeting/round/results.h"

#include "common/define/format_number.h"
#include "common/desk/review/pages.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_rule_words.h"
#include "common/office/office.h"
#include "common/text/bounded.h"
#include "common/words/digits.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/amendments.h"
#include "tally-server/hosted/election/meeting/agenda/declared.h"
#include "tally-server/hosted/election/meeting/agenda/outcomes.h"
#include "tally-server/hosted/election/meeting/agenda/restored.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/counting.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/logic/roll.h"
#include "tally-server/hosted/election/meeting/round/round.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- recording ------------------------------------------------------------------------------- */

/* Stores who is elected, and each name's rank in case a winner declines. */
static void note_seats(struct meeting_question *q, const struct counted *c)
{
	for (unsigned int i = 0; i < q->names; i++) {
		q->seat[i] = c->outcome.is_elected[i] ? MEETING_ELECTED : MEETING_NO_SEAT;
		q->ahead[i] = 0;
		for (unsigned int k = 0; k < q->names; k++)
			q->ahead[i] += c->way[0].votes[k] > c->way[0].votes[i];
		if (c->way[0].votes[i] == 0)   /* way[0]: the first way of counting (counting.h) */
			q->ahead[i] = MEETING_OPTIONS;
	}
}

/* The outcome names those who are still tied, but not those among whom lots were drawn. */
static void record_tie(struct meeting *h, const struct meeting_question *q, const struct counted *c)
{
	char names[MEETING_OUTCOME_BYTES], text[MEETING_OUTCOME_BYTES + MEETING_TEXT];

	if (memchr(c->is_drawn, true, sizeof(c->is_drawn)) == NULL)
		return;
	meeting_join_names(names, q, c->tied);
	(void)snprintf(text, sizeof(text), talk_word("Tied: %s."), names);
	meeting_record_detail(h, q, text);
}

/* Marks the question as decided, and records its result. q->outcome, the outcome's text, must be
 * final. */
static void record(struct meeting *h, struct meeting_question *q, const struct counted *c)
{
	const struct meeting_attendance a = meeting_attendance(h);
	struct meeting_event *result;
	char text[MEETING_TEXT];

	q->present = a.present > c->ballots ? a.present : (unsigned int)c->ballots;
	q->state = MEETING_DONE;
	note_seats(q, c);
	result = meeting_record(h, EVENT_RESULT, q, q->round, c->ballots, strlen(q->outcome));
	if (q->round > 0 && layout_fingerprint_hex(result->text, &h->dir.work, NULL) != ST_OK)
		result->text[0] = '\0';
	for (unsigned int i = 0; i < h->members; i++)
		if (h->member[i].is_excluded && i < a.members)
			meeting_record(h, EVENT_EXCLUDED, q, i, 0, 0);
	meeting_record(h, EVENT_ATTENDANCE, q, meeting_entitled_count(h), a.is_stated ? q->present : 0,
	               0);
	if (q->count_by != MEETING_HEADS || q->quorum_rule.is_shares)
		meeting_record(h, EVENT_SHARES, q, meeting_entitled_shares(h),
		               a.is_stated && a.uncollected == 0 ? meeting_present_shares(h) : 0, 0);
	if (meeting_has_quorum_rule(q) && c->ways > 0)
		meeting_record(h, EVENT_QUORUM, q, c->quorum, c->reached, 0);
	for (unsigned int w = 0; w < c->ways; w++) {
		for (unsigned int i = 0; i < q->names; i++)
			meeting_record(h, EVENT_VOTES, q, i, w, c->way[w].votes[i]);
		meeting_record(h, EVENT_TOTAL, q, c->way[w].blank, w, meeting_votes_needed(q, c, w));
	}
	for (unsigned int i = 0; i < q->names; i++)
		if (q->seat[i] == MEETING_ELECTED)
			meeting_give_seat(h, q, i, SEATED_BY_VOTE);
	record_tie(h, q, c);
	if (a.is_stated && meeting_has_attendance_changed(h)) {
		meeting_describe_attendance(text, q->present);
		meeting_record_detail(h, q, text);
	}
	if (!h->is_hosted && meeting_may_repeat(h, q))
		chair_say(TALK_PLAIN, "To put this question on the agenda again, type new %u.",
		          meeting_question_number(h, q));
	meeting_apply_amendment(h, q);
}

static uint32_t tied_in_contest(const struct meeting_question *q, const struct result_contest *c)
{
	uint32_t tied = 0;

	for (unsigned int i = 0; i < q->names; i++)
		tied |= (uint32_t)(c->option[i].status == RESULT_TIED) << i;
	return tied;
}

/* Records the counting rounds of a ranked vote. The first round's figures are skipped, because they
 * are already recorded as the options' votes, unless this is a recount. */
static void record_rounds(struct meeting *h, const struct meeting_question *q,
                          const struct result_contest *c)
{
	char text[RESULT_TEXT], transfer[RESULT_TEXT];

	for (uint16_t k = 0; k < c->table.columns; k++) {
		const unsigned int s = c->table.column[k];
		const char *winners = result_round(text, c, s, meeting_locale());
		char *votes = NULL;
		size_t len = 0;

		meeting_record_detail(h, q, result_transfer(transfer, c, s, meeting_locale()));
		winners += strlen(transfer);
		if (s > 0 || c->count.earlier_len > 0)
			votes = meeting_record(h, EVENT_ROUND, q, s + 1, c->table.decimals,
			                       result_cell(c, ROW_EXHAUSTED, s).figure)->text;
		for (uint16_t i = 0; votes != NULL && i < q->names && len < MEETING_TEXT; i++)
			len += (size_t)snprintf(votes + len, MEETING_TEXT - len, "%s ",
			                        !result_cell(c, i, s).is_shown ? "-" : FORMAT("%llu",
			                        (unsigned long long)result_cell(c, i, s).figure));
		meeting_record_detail(h, q, winners + strspn(winners, " "));
	}
}

/* In format 6, the rounds alone do not show who gets the seats. */
static bool needs_explanation(const struct result_contest *c)
{
	return format_number_includes_6(c->result->manifest->format);
}

struct recorder {
	struct meeting *h;
	const struct meeting_question *q;
};

static void record_line(void *ctx, const char *text)
{
	const struct recorder *to = ctx;

	meeting_record_detail(to->h, to->q, text);
}

/* Records the result of a ranked vote or of one with further rules, taking the winners from
 * `contest`. */
static enum status record_contest(struct meeting *h, struct meeting_question *q,
                                  const struct result_contest *contest, struct fault *fault)
{
	const struct result_lines lines = { record_line, &(struct recorder){ h, q } };
	struct counted c;

	meeting_count_contest(&c, h, q, contest);
	for (unsigned int i = 0; i < q->names; i++)
		c.outcome.is_elected[i] = contest->option[i].status == RESULT_ELECTED;
	record(h, q, &c);
	if (q->ranked != NULL)
		record_rounds(h, q, contest);
	else
		result_explain(&lines, contest, meeting_locale());
	if (q->ranked != NULL && needs_explanation(contest))
		result_explain_rules(&lines, contest, meeting_locale());
	return meeting_save(h, fault);
}

/* --- announcing ------------------------------------------------------------------------------- */

static const char *figure(char out[static FORMAT_BYTES], const struct meeting_figures *w,
                          uint64_t n)
{
	return digits_text(out, words_user_language(), n, w->decimals);
}

static const char *weighting_name(const struct meeting_figures *w)
{
	return w->is_shares ? talk_word("By shares") : talk_word("By heads");
}

static uint32_t tied_in_outcome(const struct meeting_question *q, const struct outcome *o)
{
	uint32_t tied = 0;

	for (unsigned int i = 0; i < q->names && !q->is_motion; i++)
		tied |= (uint32_t)o->is_tied[i] << i;
	return tied;
}

/* Adds the headline to q->outcome, and how many of several seats it leaves open. */
static void add_headline(struct meeting_question *q, const struct result_contest *c)
{
	uint16_t those[LIMIT_OPTIONS];
	const unsigned int elected = result_with_status(c, RESULT_ELECTED, those);
	char text[RESULT_TEXT];

	bounded_sentence(q->outcome, sizeof(q->outcome), "%s.",
	                 result_headline(text, c, meeting_locale()));
	if (elected < q->seats && q->seats > 1 && !meeting_counts_choices(q))
		bounded_sentence(q->outcome, sizeof(q->outcome),
		                 words_count(words_locale(), "%u seat is still open.",
		                             "%u seats are still open.", q->seats - elected),
		                 q->seats - elected);
}

enum { VOTES_BYTES = 2 * MEETING_OUTCOME_BYTES };

static void add_to_list(void *list, const char *text)
{
	bounded_append(list, VOTES_BYTES, " · ", "%s", text);
}

/* Lists of outcomes have no chart. If the votes do not fit, the minutes still have them. */
static void add_votes(struct meeting_question *q, const struct counted *c, unsigned int way)
{
	const struct meeting_figures *w = &c->way[way];
	const uint64_t needed = meeting_votes_needed(q, c, way);
	char list[VOTES_BYTES] = "";

	declared_votes(&(struct result_lines){ add_to_list, list }, meeting_declare_count(q, c), way,
	               meeting_locale());
	if (needed > 0)
		add_to_list(list,
		            FORMAT("%s:\u00a0%s",
		                   w->is_shares ? talk_word("Shares needed") : talk_word("Votes needed"),
		                   figure(FORMAT_BUFFER, w, needed)));
	if (strlen(q->outcome) + strlen(list) + FORMAT_BYTES > sizeof(q->outcome))
		return;
	if (c->ways > 1 || w->is_shares)
		bounded_sentence(q->outcome, sizeof(q->outcome), "%s –", weighting_name(w));
	bounded_sentence(q->outcome, sizeof(q->outcome), "%s.", list);
}

static void format_outcome(const struct meeting *h, struct meeting_question *q,
                           const struct counted *c)
{
	char *out = q->outcome;

	(void)snprintf(out, MEETING_OUTCOME_BYTES, "%s",
	               q->round == 0 ? talk_word("Show of hands.") : "");
	if (c->outcome.kind == OUTCOME_NO_QUORUM && meeting_has_quorum_rule(q)) {
		bounded_sentence(out, MEETING_OUTCOME_BYTES,
		                 talk_word(
							 "No quorum: %s were needed, and there were %s. The vote is valid "
							 "only if %s."),
		                 meeting_quorum_figure(FORMAT_BUFFER, h, q, c->quorum),
		                 meeting_quorum_figure(FORMAT_BUFFER, h, q, c->reached),
		                 meeting_quorum_text(FORMAT_BUFFER, q));
	} else if (c->outcome.kind == OUTCOME_NO_QUORUM) {
		bounded_sentence(out, MEETING_OUTCOME_BYTES,
		                 talk_word("No quorum: %llu took part, and the quorum is %u."),
		                 (unsigned long long)c->ballots, q->quorum);
	} else {
		add_headline(q, meeting_declare_count(q, c));
		if (meeting_declare_count(q, c)->lots > 0)
			bounded_sentence(out, MEETING_OUTCOME_BYTES, "%s", talk_word("Lots were drawn."));
		for (unsigned int way = 0; way < c->ways; way++)
			add_votes(q, c, way);
	}
}

/* Here and below, output goes to `projector`, the projector's stream, or to the chair if projector
 * is NULL. */
static void put_caption(FILE *projector, const char *text)
{
	if (projector != NULL)
		(void)fprintf(projector, "  %s\n", text);
	else
		chair_say(TALK_LIST, "%s", text);
}

/* The largest count gets the full width. */
static void put_bar(FILE *projector, const char *name, const struct meeting_figures *w,
                    uint64_t votes, const char *mark)
{
	const unsigned int permille = w->largest == 0 ? 0 : (unsigned int)(votes * 1000 / w->largest);
	char text[MEETING_NAME];

	(void)snprintf(text, sizeof(text), "%s%s%s", figure(FORMAT_BUFFER, w, votes),
	               mark[0] != '\0' ? "  " : "", mark);
	if (projector != NULL)
		(void)fprintf(projector, "\t%s\t%u %s\n", name, permille, text);
	else
		chair_view()->show_bar(name, permille, text);
}

static void put_bars(FILE *projector, const struct meeting_question *q, const struct counted *c)
{
	const struct result_contest *declared = meeting_declare_count(q, c);

	for (unsigned int i = 0; i < c->ways; i++) {
		struct meeting_figures w = c->way[i];

		w.largest = w.blank;
		for (unsigned int k = 0; k < q->names; k++)
			w.largest = w.votes[k] > w.largest ? w.votes[k] : w.largest;
		if (c->ways > 1 || w.is_shares)
			put_caption(projector, weighting_name(&w));
		for (uint16_t k = 0; k < q->names; k++)
			put_bar(projector, q->name[k], &w, w.votes[k],
			        c->outcome.is_elected[k] ? result_label(declared, k, meeting_locale()) : "");
		put_bar(projector, talk_word("Blank"), &w, w.blank, "");
	}
}

static void say_outcome(const struct meeting *h, const struct meeting_question *q)
{
	chair_say(meeting_doubt(h, q)[0] == '\0' ? TALK_OK : TALK_WAIT, "%s", meeting_outcome(h, q));
}

static void show(const struct meeting *h, const struct meeting_question *q, const struct counted *c)
{
	chair_gap();
	chair_say(TALK_PLAIN, "%s (%s)", meeting_title(q).text, meeting_majority_text(q));
	put_bars(NULL, q, c);
	say_outcome(h, q);
}

static void put_page(FILE *projector, const struct meeting *h, const struct meeting_question *q,
                     const struct counted *c)
{
	(void)fprintf(projector, "%s\n(%s)\n\n", meeting_title(q).text, meeting_majority_text(q));
	put_bars(projector, q, c);
	(void)fprintf(projector, "\n%s" MEETING_NEW_PAGE, meeting_outcome(h, q));
}

/* Shows one result on the projector, so that it is visible while the chair is asked about a
 * run-off. */
static void post_page(const struct meeting *h, const struct meeting_question *q,
                      const struct counted *c)
{
	struct draft page;

	if (draft_open(&page, NULL) != ST_OK)
		return;
	put_page(page.f, h, q, c);
	if (fclose(page.f) == 0)
		meeting_project(h, page.text);
	free(page.text);
}

/* --- ranked votes ----------------------------------------------------------------------------- */

/* ctx is the stream with the projector's text. */
static void show_line(void *ctx, const char *text)
{
	chair_say(TALK_LIST, "%s", text);
	(void)fprintf(ctx, "%s\n", text);
}

/* The chart of one counting round, without the names that have been eliminated. */
static void put_round(FILE *projector, const struct meeting_question *q,
                      const struct result_contest *c, unsigned int stage)
{
	struct meeting_figures w = { .decimals = c->table.decimals };

	for (uint16_t i = 0; i < RESULT_ROWS; i++)
		if (result_cell(c, i, stage).is_shown && result_cell(c, i, stage).figure > w.largest)
			w.largest = result_cell(c, i, stage).figure;
	put_caption(projector, FORMAT(talk_word("Round %u"), stage + 1));
	for (uint16_t i = 0; i < q->names; i++)
		if (result_cell(c, i, stage).is_shown)
			put_bar(projector, q->name[i], &w, result_cell(c, i, stage).figure,
			        c->count.outcome.is_elected[i] && c->count.elected_in[i] > 0 &&
			                c->count.elected_in[i] <= stage + 1 ?
			            result_label(c, i, meeting_locale()) :
			            "");
	for (uint16_t row = ROW_EXHAUSTED; row < RESULT_ROWS; row++) {
		const struct result_cell cell = result_cell(c, row, stage);

		if (cell.is_shown && cell.figure > 0)
			put_bar(projector, result_row_name(c, row, meeting_locale()), &w, cell.figure, "");
	}
}

/* Each counting round gets its own page on the projector. */
static void show_rounds(const struct meeting *h, const struct meeting_question *q,
                        const struct result_contest *c, FILE *projector)
{
	char text[RESULT_TEXT];

	chair_gap();
	chair_say(TALK_PLAIN, "%s (%s)", meeting_title(q).text, meeting_majority_text(q));
	for (uint16_t k = 0; k < c->table.columns; k++) {
		const unsigned int s = c->table.column[k];

		put_round(NULL, q, c, s);
		if (result_round(text, c, s, meeting_locale())[0] != '\0')
			chair_say(TALK_LIST, "%s", text);
		(void)fprintf(projector, "%s\n(%s)\n\n", meeting_title(q).text, meeting_majority_text(q));
		put_round(projector, q, c, s);
		(void)fprintf(projector, "\n%s" MEETING_NEW_PAGE, text);
	}
	if (needs_explanation(c)) {
		(void)fprintf(projector, "%s\n(%s)\n\n", meeting_title(q).text, meeting_majority_text(q));
		result_explain_rules(&(struct result_lines){ show_line, projector }, c, meeting_locale());
		(void)fprintf(projector, "\n%s" MEETING_NEW_PAGE, meeting_outcome(h, q));
	}
	say_outcome(h, q);
}

/* STV breaks its own ties, so the meeting needs no run-off or lot. */
static enum status conclude_ranked(struct meeting *h, struct meeting_question *q,
                                   const struct result_contest *c, FILE *projector,
                                   struct fault *fault)
{
	add_headline(q, c);
	show_rounds(h, q, c, projector);
	return record_contest(h, q, c, fault);
}

/* --- further rules --------------------------------------------------------------------------- */

static void show_votes(FILE *projector, const struct result_contest *c, const char *name,
                       uint64_t votes)
{
	char text[RESULT_TEXT + DIGITS_TEXT + 8], number[DIGITS_TEXT];

	(void)snprintf(text, sizeof(text), "  %s: %s", name,
	               digits_text(number, words_user_language(), votes, c->view[0].decimals));
	show_line(projector, text);
}

static void show_by_rules(const struct meeting *h, const struct meeting_question *q,
                          const struct result_contest *c, FILE *projector)
{
	const struct result_locale l = meeting_locale();
	uint16_t order[LIMIT_OPTIONS], len = c->contest->lists == NULL ? 0 : result_lists(c, order);
	char text[RESULT_TEXT];

	chair_gap();
	chair_say(TALK_PLAIN, "%s (%s)", meeting_title(q).text, meeting_majority_text(q));
	(void)fprintf(projector, "%s\n(%s)\n\n", meeting_title(q).text, meeting_majority_text(q));
	for (uint16_t i = 0; i < len; i++)
		show_votes(projector, c, result_labelled_list(text, c, order[i], l),
		           c->settled.list[order[i]].votes);
	for (unsigned int way = 0; way < c->ways; way++) {
		len = result_rows(c, way, order);
		for (uint16_t i = 0; i < len; i++)
			show_votes(projector, c, result_labelled_name(text, c, order[i], l),
			           result_votes(c, way, order[i]));
	}
	result_explain(&(struct result_lines){ show_line, projector }, c, l);
	say_outcome(h, q);
	(void)fprintf(projector, "\n%s" MEETING_NEW_PAGE, meeting_outcome(h, q));
}

static enum status ask_drawn(unsigned int *drawn, const struct meeting_question *q, uint32_t tied,
                             struct fault *fault)
{
	const struct chair_choices choices = meeting_offer_names(q, tied);
	enum status st;

	chair_gap();
	chair_say(TALK_PLAIN, "%s These candidates are tied. Draw lots in front of the members.",
	          meeting_title(q).text);
	if ((st = chair_ask(drawn, ASK_DRAWN, &choices, fault)) == ST_OK)
		*drawn -= CHAIR_NAME;
	return st;
}

/* Asks which tied option was drawn by lot, and records it on the chain. One lot can lead to another
 * tie, so success returns ST_AGAIN and the caller reads the result again. */
static enum status draw_one(struct meeting *h, const struct meeting_question *q, uint32_t tied,
                            struct fault *fault)
{
	unsigned int drawn;
	enum status st = meeting_unlock_for_decision(h, h->round, fault);

	if (st == ST_AGAIN)
		return fault_set(fault, ST_DENIED, "the trustees did not agree");
	if (st == ST_OK && (st = ask_drawn(&drawn, q, tied, fault)) == ST_OK)
		st = meeting_publish_decision(h, "lot", q, drawn, talk_word("Won by lot."), fault);
	return st == ST_OK ? ST_AGAIN : st;
}

/* Concludes a question with further rules. ST_AGAIN: a drawing of lots was added to the chain, so
 * the result must be read again. */
static enum status conclude_by_rules(struct meeting *h, struct meeting_question *q,
                                     const struct result_contest *c, FILE *projector,
                                     struct fault *fault)
{
	const uint32_t tied = tied_in_contest(q, c);

	if (tied != 0 && q->draws_lots && !h->is_rehearsal)
		return draw_one(h, q, tied, fault);
	add_headline(q, c);
	show_by_rules(h, q, c, projector);
	if (tied != 0 && h->is_hosted)
		chair_say(TALK_WAIT, "For another vote, add the same question with those who are tied.");
	else if (tied != 0)
		chair_say(TALK_WAIT, "For another vote among those who are tied, type new.");
	return record_contest(h, q, c, fault);
}

/* --- a lot ----------------------------------------------------------------------------------- */

/* Fills the open seats by lot among those who are tied. */
static enum status draw_lot(const struct meeting *h, const struct meeting_question *q,
                            struct counted *c, struct fault *fault)
{
	struct outcome *o = &c->outcome;

	while (o->elected < q->seats && tied_in_outcome(q, o) != 0 && !h->is_rehearsal) {
		unsigned int drawn;
		const enum status st = ask_drawn(&drawn, q, tied_in_outcome(q, o), fault);

		if (st != ST_OK)
			return st;
		o->is_tied[drawn] = false;
		o->is_elected[drawn] = c->is_drawn[drawn] = true;
		o->elected++;
		o->tied--;
	}
	return ST_OK;
}

/* Records each lot on the chain, so that it is in the archive that members check. */
static void publish_lot(struct meeting *h, const struct meeting_question *q,
                        const struct counted *c)
{
	struct fault fault;

	for (unsigned int i = 0; i < q->names; i++) {
		if (!c->is_drawn[i])
			continue;
		if (meeting_unlock_for_decision(h, h->round, &fault) != ST_OK) {
			meeting_say_decision_unpublished();
			return;
		}
		if (meeting_publish_decision(h, "lot", q, i, talk_word("Won by lot."), &fault) != ST_OK)
			chair_report(&fault);   /* the minutes still record it */
	}
}

/* Verifiers do not know who was present, so the vote's own page would show a winner although such
 * a quorum was missed. An annulment on the chain prevents that, and gives the reason. */
static void publish_missed_quorum(struct meeting *h, const struct meeting_question *q,
                                  const struct counted *c)
{
	struct fault fault = { 0 };

	if (c->reached >= c->quorum || q->quorum_rule.of == QUORUM_VOTED)
		return;
	if (meeting_unlock_for_decision(h, h->round, &fault) != ST_OK ||
	    meeting_publish_decision(h, "annulled", q, MEETING_OPTIONS, q->outcome, &fault) != ST_OK)
		meeting_say_decision_unpublished();
}

/* --- secret ballots --------------------------------------------------------------------------- */

/* Announces and saves one question's outcome, after any lot or offer of a run-off. */
static enum status conclude(struct meeting *h, struct meeting_question *q, struct counted *c,
                            FILE *projector, struct fault *fault)
{
	bool wants_lot;
	enum status st;

	c->tied = tied_in_outcome(q, &c->outcome);
	if (q->draws_lots && c->tied != 0) {   /* the room sees the tie before lots are drawn */
		format_outcome(h, q, c);
		post_page(h, q, c);
	}
	if (q->draws_lots && (st = draw_lot(h, q, c, fault)) != ST_OK)
		return st;
	format_outcome(h, q, c);
	show(h, q, c);
	post_page(h, q, c);
	note_seats(q, c);
	if ((st = meeting_offer_runoff(h, q, &c->outcome, &wants_lot, fault)) != ST_OK)
		return st;
	if (wants_lot) {
		if ((st = draw_lot(h, q, c, fault)) != ST_OK)
			return st;
		format_outcome(h, q, c);
		show(h, q, c);
		post_page(h, q, c);
	}
	if (q->round > 0) {
		put_page(projector, h, q, c);
		publish_lot(h, q, c);
		publish_missed_quorum(h, q, c);
	}
	record(h, q, c);
	return meeting_save(h, fault);
}

/* The manifest has the round's questions in the order of the agenda. */
static enum status announce_contests(struct meeting *h, struct result *r, FILE *projector,
                                     struct fault *fault)
{
	unsigned int questions = h->questions;
	char text[RESULT_TEXT];
	uint16_t contest = 0;
	enum status st = ST_OK;

	r->stated.is_meeting = true;
	for (unsigned int i = 0; i < questions && st == ST_OK && contest < r->contests_len; i++) {
		struct meeting_question *q = &h->question[i];
		struct counted c;

		if (q->round != h->round || (q->state != MEETING_OPEN && q->state != MEETING_DONE))
			continue;
		r->stated.things |= (uint64_t)q->has_things << contest;
		if (q->state == MEETING_OPEN)
			q->outcome[0] = '\0';
		if (q->state == MEETING_OPEN && r->contests[contest].ways == 0) {
			bounded_sentence(q->outcome, sizeof(q->outcome), "%s.",
			                 result_headline(text, &r->contests[contest], meeting_locale()));
			record(h, q, &(struct counted){ .ballots = r->sum.ballots });
		} else if (q->state == MEETING_OPEN) {
			meeting_count_contest(&c, h, q, &r->contests[contest]);
			if (q->ranked != NULL && c.reached >= c.quorum)
				st = conclude_ranked(h, q, &r->contests[contest], projector, fault);
			else if (meeting_has_further_rules(q) && c.reached >= c.quorum)
				st = conclude_by_rules(h, q, &r->contests[contest], projector, fault);
			else
				st = conclude(h, q, &c, projector, fault);
		}
		contest++;
	}
	return st;
}

/* --- a show of hands ------------------------------------------------------------------------- */

enum status meeting_announce_hands(struct meeting *h, struct meeting_question *q,
                                   const struct meeting_figures *heads,
                                   const struct meeting_figures *shares, struct fault *fault)
{
	struct counted c;

	meeting_count_figures(&c, h, q, heads, shares);
	return conclude(h, q, &c, NULL, fault);
}

/* --- reading the archive ---------------------------------------------------------------------- */

static enum status announce_election(struct meeting *h, const struct election *e,
                                     struct fault *fault)
{
	char *text = NULL;
	size_t len = 0;
	FILE *projector = open_memstream(&text, &len);
	struct result *r = NULL;
	enum status st = projector == NULL || result_new(&r, e, false) != ST_OK ?
	                 fault_set(fault, ST_NO_MEMORY, "there is not enough memory") :
	                 announce_contests(h, r, projector, fault);

	result_free(r);
	if (projector != NULL && fclose(projector) == 0)
		meeting_project(h, text);
	free(text);
	return st;
}

/* This is the last moment at which the vote can be abandoned. */
static enum status commit_to_result(struct meeting *h, struct fault *fault)
{
	if (h->progress == PROGRESS_SHOWN || h->is_single)
		return ST_OK;
	if (chair_view()->wants_to_abandon(0))
		return talk_interrupted(fault);
	h->progress = PROGRESS_SHOWN;
	return meeting_save(h, fault);
}

/* Verifies the round's archive and announces its results. ST_AGAIN: a drawing of lots was added to
 * the chain, so the archive must be read again. */
static enum status announce_archive(struct meeting *h, struct fault *fault)
{
	uint8_t print[32];
	struct audit a;
	enum status st = layout_fingerprint(print, &h->dir.work, fault);

	if (st != ST_OK)
		return st;
	st = office_archive(&a, dir_path(&h->dir.work, LAYOUT_ARCHIVE).text, print, fault);
	if (st == ST_OK)
		st = commit_to_result(h, fault);
	if (st == ST_OK) {
		if (h->is_single) {   /* these meetings did not store a rule */
			pages_result(a.election);
			(void)snprintf(h->question[0].outcome, MEETING_OUTCOME_BYTES, "%s",
			               talk_word("is counted"));
			h->question[0].state = MEETING_DONE;
		} else {
			st = announce_election(h, a.election, fault);
		}
		chair_gap();
		if (st != ST_AGAIN && a.verdict != AUDIT_GOOD)
			chair_say(TALK_STOP, "The count could not be fully verified. Tell the members.");
		else if (st != ST_AGAIN && !meeting_may_lack_ballots(h, h->round))
			chair_say(TALK_OK, "The count was verified: everything is right.");
	}
	audit_free(&a);
	return st;
}

enum status meeting_announce_round(struct meeting *h, struct fault *fault)
{
	enum status st = ST_AGAIN;

	for (unsigned int lots = 0; st == ST_AGAIN && lots <= MEETING_QUESTIONS * MEETING_OPTIONS;
	     lots++)
		st = announce_archive(h, fault);
	if (st != ST_OK)
		return st;
	h->is_open = false;
	return meeting_save(h, fault);
}
