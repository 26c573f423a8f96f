/*
 * results.c: turns the count of each question into its outcome, shows it to the chair and the
 * room, and records it for the minutes.
 */
#include "tally-server/hosted/election/meeting/round/results.h"

#include "common/define/format_number.h"
#include "common/define/names.h"
#include "common/desk/review/pages.h"
#include "common/explain/result_rule_words.h"
#include "common/office/office.h"
#include "common/text/bounded.h"
#include "common/text/text.h"
#include "common/words/digits.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/amendments.h"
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

/* Selects the manifest's first and only language, which is also the chair's. */
static struct result_locale locale(void)
{
	return (struct result_locale){ 0, words_user_language() };
}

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

static void record_tie(struct meeting *h, const struct meeting_question *q, uint32_t tied)
{
	char names[MEETING_OUTCOME_BYTES], text[MEETING_OUTCOME_BYTES + MEETING_TEXT];

	if (tied == 0)
		return;
	meeting_join_names(names, q, tied);
	(void)snprintf(text, sizeof(text), talk_word("Tied: %s."), names);
	if (strstr(q->outcome, text) == NULL) /* a lot has settled it */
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
	record_tie(h, q, c->tied);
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

/* Explains a counting round. Places, dates and the like are not said to be elected. */
static const char *explain_round(char out[static RESULT_TEXT], const struct meeting_question *q,
                                 const struct result_contest *c, unsigned int stage)
{
	const struct result_locale l = locale();

	return q->has_things ? result_transfer(out, c, stage, l) : result_round(out, c, stage, l);
}

/* Records the counting rounds of a ranked vote. The first round's figures are skipped, because they
 * are already recorded as the options' votes, unless this is a recount. */
static void record_rounds(struct meeting *h, const struct meeting_question *q,
                          const struct result_contest *c)
{
	char text[RESULT_TEXT], transfer[RESULT_TEXT];

	for (uint16_t k = 0; k < c->table.columns; k++) {
		const unsigned int s = c->table.column[k];
		const char *winners = explain_round(text, q, c, s);
		char *votes = NULL;
		size_t len = 0;

		meeting_record_detail(h, q, result_transfer(transfer, c, s, locale()));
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
	c.tied = tied_in_contest(q, contest);
	record(h, q, &c);
	if (q->ranked != NULL)
		record_rounds(h, q, contest);
	else
		result_explain(&lines, contest, locale());
	if (q->ranked != NULL && needs_explanation(contest))
		result_explain_rules(&lines, contest, locale());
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

/* Returns the first name that is a word for this answer, or q->names. */
static unsigned int find_answer(const struct meeting_question *q, const char *answer)
{
	unsigned int i = 0;

	while (i < q->names && strcmp(names_answer(q->name[i]), answer) != 0)
		i++;
	return i;
}

/* The result page also reports a choice such as "For" or "Against" as carried or not. */
static bool is_carried_or_not(const struct meeting_question *q)
{
	return q->is_motion || (q->seats == 1 && q->ranked == NULL &&
	                        q->names == 2U + (find_answer(q, "abstain") < q->names) &&
	                        find_answer(q, "yes") < q->names && find_answer(q, "no") < q->names);
}

/* "Carried: 18 yes, 9 no, 1 blank. 14 votes were needed." */
static void format_motion(char *out, const struct meeting_question *q, const struct counted *c)
{
	const unsigned int yes = q->is_motion ? 0 : find_answer(q, "yes");
	const unsigned int no = q->is_motion ? 1 : find_answer(q, "no");
	const char *verdict = c->outcome.is_elected[yes] ? talk_word("Carried") :
	                                                   talk_word("Not carried");

	(void)snprintf(out, MEETING_OUTCOME_BYTES, "%s", c->ways == 1 ? "" : FORMAT("%s.", verdict));
	for (unsigned int i = 0; i < c->ways; i++) {
		const struct meeting_figures *w = &c->way[i];
		const uint64_t needed = meeting_votes_needed(q, c, i);

		bounded_append(out, MEETING_OUTCOME_BYTES, " ", talk_word("%s: %s yes, %s no, %s blank."),
		               c->ways == 1 ? verdict : weighting_name(w),
		               figure(FORMAT_BUFFER, w, w->votes[yes]),
		               figure(FORMAT_BUFFER, w, w->votes[no]), figure(FORMAT_BUFFER, w, w->blank));
		if (needed > 0)
			bounded_append(out, MEETING_OUTCOME_BYTES, "",
			               w->is_shares ? talk_word(" %s shares were needed.") :
			               words_count(words_locale(), " %s vote was needed.",
			                           " %s votes were needed.", needed),
			               figure(FORMAT_BUFFER, w, needed));
	}
}

/* Returns the words that follow the winners' names, or the whole sentence if there are no
 * winners. */
static const char *verdict_words(const struct meeting_question *q, unsigned int winners)
{
	if (q->has_things)
		return winners == 0 ? talk_word("Nothing is chosen") :
		       winners == 1 ? talk_word("is chosen") : talk_word("are chosen");
	return winners == 0 ? talk_word("Nobody is elected") :
	       winners == 1 ? talk_word("is elected") : talk_word("are elected");
}

static const char *winner_mark(const struct meeting_question *q, bool has_won)
{
	return !has_won || is_carried_or_not(q) ? "" : q->has_things ? talk_word("chosen") :
	       talk_word("elected");
}

static void append_open_seats(char *out, const struct meeting_question *q, unsigned int elected)
{
	const size_t len = strlen(out);

	if (elected < q->seats && q->seats > 1)
		(void)snprintf(out + len, MEETING_OUTCOME_BYTES - len,
		               words_count(words_locale(), ". %u seat is still open.",
		                           ". %u seats are still open.", q->seats - elected),
		               q->seats - elected);
}

static uint32_t tied_in_outcome(const struct meeting_question *q, const struct outcome *o)
{
	uint32_t tied = 0;

	for (unsigned int i = 0; i < q->names && !q->is_motion; i++)
		tied |= (uint32_t)o->is_tied[i] << i;
	return tied;
}

static void format_elected(char *out, const struct meeting_question *q, const struct counted *c)
{
	const struct meeting_figures *w = &c->way[0];
	const uint32_t tied = c->outcome.elected < q->seats ? tied_in_outcome(q, &c->outcome) : 0;
	char names[MEETING_OUTCOME_BYTES];
	size_t len = 0;

	for (unsigned int i = 0; i < q->names; i++)
		if (c->outcome.is_elected[i])
			len += (size_t)snprintf(out + len, MEETING_OUTCOME_BYTES - len, "%s%s (%s%s)",
			                        len > 0 ? ", " : "", bidi_isolate(q->name[i]).text,
			                        figure(FORMAT_BUFFER, w, w->votes[i]),
			                        c->is_drawn[i] ? talk_word(", by lot") : "");
	(void)snprintf(out + len, MEETING_OUTCOME_BYTES - len, "%s%s", len > 0 ? " " : "",
	               verdict_words(q, len == 0 ? 0 : c->outcome.elected));
	append_open_seats(out, q, c->outcome.elected);
	if (tied == 0)
		return;
	meeting_join_names(names, q, tied);
	bounded_append(out, MEETING_OUTCOME_BYTES, out[strlen(out) - 1] == '.' ? " " : ". ",
	               talk_word("Tied: %s."), names);
}

static void format_outcome(const struct meeting *h, struct meeting_question *q,
                           const struct counted *c)
{
	char text[MEETING_OUTCOME_BYTES];

	if (c->outcome.kind == OUTCOME_NO_QUORUM && meeting_has_quorum_rule(q))
		(void)snprintf(text, MEETING_OUTCOME_BYTES,
		               talk_word("No quorum: %s were needed, and there were %s. The vote is valid "
		                         "only if %s."),
		               meeting_quorum_figure(FORMAT_BUFFER, h, q, c->quorum),
		               meeting_quorum_figure(FORMAT_BUFFER, h, q, c->reached),
		               meeting_quorum_text(FORMAT_BUFFER, q));
	else if (c->outcome.kind == OUTCOME_NO_QUORUM)
		(void)snprintf(text, MEETING_OUTCOME_BYTES,
		               talk_word("No quorum: %llu took part, and the quorum is %u."),
		               (unsigned long long)c->ballots, q->quorum);
	else if (is_carried_or_not(q))
		format_motion(text, q, c);
	else
		format_elected(text, q, c);
	(void)snprintf(q->outcome, MEETING_OUTCOME_BYTES, "%s%.*s",
	               q->round == 0 ? talk_word("Show of hands. ") : "", MEETING_OUTCOME_BYTES - 40,
	               text);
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
	for (unsigned int i = 0; i < c->ways; i++) {
		struct meeting_figures w = c->way[i];

		w.largest = w.blank;
		for (unsigned int k = 0; k < q->names; k++)
			w.largest = w.votes[k] > w.largest ? w.votes[k] : w.largest;
		if (c->ways > 1 || w.is_shares)
			put_caption(projector, weighting_name(&w));
		for (unsigned int k = 0; k < q->names; k++)
			put_bar(projector, q->name[k], &w, w.votes[k],
			        winner_mark(q, c->outcome.is_elected[k]));
		put_bar(projector, talk_word("Blank"), &w, w.blank, "");
	}
}

static void show(const struct meeting_question *q, const struct counted *c)
{
	chair_gap();
	chair_say(TALK_PLAIN, "%s (%s)", meeting_title(q).text, meeting_majority_text(q));
	put_bars(NULL, q, c);
	chair_say(TALK_OK, "%s", q->outcome);
}

static void put_page(FILE *projector, const struct meeting_question *q, const struct counted *c)
{
	(void)fprintf(projector, "%s\n(%s)\n\n", meeting_title(q).text, meeting_majority_text(q));
	put_bars(projector, q, c);
	(void)fprintf(projector, "\n%s" MEETING_NEW_PAGE, q->outcome);
}

/* Shows one result on the projector, so that it is visible while the chair is asked about a
 * run-off. */
static void post_page(const struct meeting *h, const struct meeting_question *q,
                      const struct counted *c)
{
	struct draft page;

	if (draft_open(&page, NULL) != ST_OK)
		return;
	put_page(page.f, q, c);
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
			        winner_mark(q, c->count.outcome.is_elected[i] && c->count.elected_in[i] > 0 &&
			                       c->count.elected_in[i] <= stage + 1));
	for (uint16_t row = ROW_EXHAUSTED; row < RESULT_ROWS; row++) {
		const struct result_cell cell = result_cell(c, row, stage);

		if (cell.is_shown && cell.figure > 0)
			put_bar(projector, result_row_name(c, row, locale()), &w, cell.figure, "");
	}
}

/* Each counting round gets its own page on the projector. */
static void show_rounds(const struct meeting_question *q, const struct result_contest *c,
                        FILE *projector)
{
	char text[RESULT_TEXT];

	chair_gap();
	chair_say(TALK_PLAIN, "%s (%s)", meeting_title(q).text, meeting_majority_text(q));
	for (uint16_t k = 0; k < c->table.columns; k++) {
		const unsigned int s = c->table.column[k];

		put_round(NULL, q, c, s);
		if (explain_round(text, q, c, s)[0] != '\0')
			chair_say(TALK_LIST, "%s", text);
		(void)fprintf(projector, "%s\n(%s)\n\n", meeting_title(q).text, meeting_majority_text(q));
		put_round(projector, q, c, s);
		(void)fprintf(projector, "\n%s" MEETING_NEW_PAGE, text);
	}
	if (needs_explanation(c)) {
		(void)fprintf(projector, "%s\n(%s)\n\n", meeting_title(q).text, meeting_majority_text(q));
		result_explain_rules(&(struct result_lines){ show_line, projector }, c, locale());
		(void)fprintf(projector, "\n%s" MEETING_NEW_PAGE, q->outcome);
	}
	chair_say(TALK_OK, "%s", q->outcome);
}

/* STV breaks its own ties, so the meeting needs no run-off or lot. */
static enum status conclude_ranked(struct meeting *h, struct meeting_question *q,
                                   const struct result_contest *c, FILE *projector,
                                   struct fault *fault)
{
	const struct result_locale l = locale();
	char names[MEETING_OPTIONS * (MEETING_NAME + 16)] = "";
	size_t len = 0;

	for (unsigned int i = 0; i < c->table.options; i++)
		if (c->option[c->table.row[i]].status == RESULT_ELECTED)
			len += (size_t)snprintf(names + len, sizeof(names) - len, "%s%s", len > 0 ? ", " : "",
			                        result_name(c, c->table.row[i], l).text);
	(void)snprintf(q->outcome, MEETING_OUTCOME_BYTES, "%s%s%s", names, len > 0 ? " " : "",
	               verdict_words(q, len == 0 ? 0 : c->count.outcome.elected));
	if (len > 0)
		append_open_seats(q->outcome, q, c->count.outcome.elected);
	show_rounds(q, c, projector);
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

static void show_by_rules(const struct meeting_question *q, const struct result_contest *c,
                          FILE *projector)
{
	const struct result_locale l = locale();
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
	chair_say(TALK_OK, "%s", q->outcome);
	(void)fprintf(projector, "\n%s" MEETING_NEW_PAGE, q->outcome);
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
		st = meeting_publish_decision(h, "lot", q, drawn, q->name[drawn], fault);
	return st == ST_OK ? ST_AGAIN : st;
}

/* Concludes a question with further rules. ST_AGAIN: a drawing of lots was added to the chain, so
 * the result must be read again. */
static enum status conclude_by_rules(struct meeting *h, struct meeting_question *q,
                                     const struct result_contest *c, FILE *projector,
                                     struct fault *fault)
{
	char text[RESULT_TEXT];
	const uint32_t tied = tied_in_contest(q, c);

	if (tied != 0 && q->draws_lots && !h->is_rehearsal)
		return draw_one(h, q, tied, fault);
	(void)result_headline(text, c, locale());
	(void)snprintf(q->outcome, MEETING_OUTCOME_BYTES, "%.*s",
	               (int)text_fit(text, strlen(text), MEETING_OUTCOME_BYTES / 2), text);
	show_by_rules(q, c, projector);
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
		if (meeting_publish_decision(h, "lot", q, i, q->name[i], &fault) != ST_OK)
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
	show(q, c);
	post_page(h, q, c);
	note_seats(q, c);
	if ((st = meeting_offer_runoff(h, q, &c->outcome, &wants_lot, fault)) != ST_OK)
		return st;
	if (wants_lot) {
		if ((st = draw_lot(h, q, c, fault)) != ST_OK)
			return st;
		format_outcome(h, q, c);
		show(q, c);
		post_page(h, q, c);
	}
	if (q->round > 0) {
		put_page(projector, q, c);
		publish_lot(h, q, c);
		publish_missed_quorum(h, q, c);
	}
	record(h, q, c);
	return meeting_save(h, fault);
}

/* The manifest has the round's questions in the order of the agenda. */
static enum status announce_contests(struct meeting *h, const struct result *r, FILE *projector,
                                     struct fault *fault)
{
	unsigned int questions = h->questions;
	uint16_t contest = 0;
	enum status st = ST_OK;

	for (unsigned int i = 0; i < questions && st == ST_OK && contest < r->contests_len; i++) {
		struct meeting_question *q = &h->question[i];
		struct counted c;

		if (q->round != h->round || (q->state != MEETING_OPEN && q->state != MEETING_DONE))
			continue;
		if (q->state == MEETING_OPEN && r->contests[contest].ways == 0) {
			(void)snprintf(q->outcome, sizeof(q->outcome), "%s",
			               talk_word("too few votes to be shown"));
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
		if (st != ST_AGAIN && a.verdict == AUDIT_GOOD)
			chair_say(TALK_OK, "The count was verified: everything is right.");
		else if (st != ST_AGAIN)
			chair_say(TALK_STOP, "The count could not be fully verified. Tell the members.");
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
