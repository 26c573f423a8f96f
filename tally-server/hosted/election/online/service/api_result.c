/*
 * api_result.c: renders the result model as JSON.
 */
#include "tally-server/hosted/election/online/service/api_result.h"

#include "common/audit/run_off.h"
#include "common/audit/succession/result_run_off.h"
#include "common/audit/ties.h"
#include "common/define/format_number.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_blt.h"
#include "common/explain/result_chart.h"
#include "common/explain/result_events.h"
#include "common/explain/result_summary.h"
#include "common/words/digits.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/api_json.h"
#include "tally-server/hosted/election/conductor/embargo.h"
#include "tally-server/hosted/election/online/service/amendments.h"

#include <stdlib.h>

static void add_line(void *lines, const char *text)
{
	if (text[0] != '\0')
		json_append(lines, json_string(text));
}

/* The option's votes in each STV round in which it took part. NULL without transfers. */
static json_t *rounds_of(const struct result_contest *c, uint16_t option, const char *language)
{
	char text[DIGITS_TEXT];
	json_t *all;

	if (!c->table.has_transfers || c->is_passed_over[option])
		return NULL;
	all = json_array();
	for (uint16_t k = 0; k < c->table.columns; k++) {
		const struct result_cell cell = result_cell(c, option, c->table.column[k]);

		if (cell.is_shown)
			add_line(all, digits_text(text, language, cell.figure, c->table.decimals));
	}
	return all;
}

static json_t *chart_of(const struct result_contest *c, const char *language)
{
	json_t *bars = json_array(), *rounds = json_array();
	struct result_bar bar = { 0 };
	char text[RESULT_TEXT];

	for (uint16_t i = 0; i < c->table.options; i++) {
		json_t *ends = json_array();

		result_chart_bar(&bar, c, i, language);
		for (unsigned int k = 0; k < bar.ends; k++)
			json_append(ends, api_integer(bar.end[k]));
		json_append(bars, json_pack("{si ss ss so}", "option", bar.option, "votes", bar.votes,
		                            "note", bar.note, "ends", ends));
	}
	for (uint16_t i = 0; i < c->table.columns; i++)
		json_append(rounds, api_integer(c->table.column[i] + 1U));
	return json_pack("{so so so ss}", "bars", bars, "rounds", rounds, "quota",
	                 api_integer(bar.quota), "caption", result_chart_caption(text, c, language));
}

/* The sentences that the result page shows beside the figures. */
static json_t *summary_of(const struct result_contest *c, struct result_locale l)
{
	const struct result_lines lines = { add_line, json_array() };
	struct result_paragraph paragraph;
	const struct result_sentences sentences = result_paragraphs(&paragraph, &lines);
	char text[RESULT_TEXT];

	result_explain_unsettled(&sentences, c, l);
	result_explain_seats(&sentences, c, l);
	result_explain_lots(&sentences, c, l);
	result_explain_next(&sentences, c, l);
	result_notices(&lines, c, l);
	add_line(lines.ctx, result_events_effect(text, c, l.tag));
	return lines.ctx;
}

struct event_rows {
	struct result_paragraph paragraph;   /* first, because the callbacks get its address */
	const char *source, *topic;
	json_t *all;
};

static void set_source(void *rows, const char *heading, bool is_stated)
{
	(void)is_stated;   /* the heading says so */
	((struct event_rows *)rows)->source = heading;
}

static void set_topic(void *rows, const char *name)
{
	((struct event_rows *)rows)->topic = name;
}

static void add_event(void *ctx, const char *text)
{
	const struct event_rows *rows = ctx;

	json_append(rows->all, json_pack("{ss ss ss}", "source", rows->source, "topic", rows->topic,
	                                 "text", text));
}

static json_t *events_of(const struct result *r, struct result_locale l)
{
	struct event_rows rows = { .source = words_in(l.tag, "From the public record"),
	                           .topic = words_in(l.tag, "Decision"), .all = json_array() };
	const struct result_lines lines = { add_event, &rows };

	result_decisions(&lines, r, l);
	result_events_list(&(struct result_events){ result_paragraphs(&rows.paragraph, &lines),
	                                            set_source, set_topic }, r, l);
	return rows.all;
}

/* The categories that restrict who can win the tie together. */
static json_t *limits_of(const struct tie *tie, const struct result_contest *c)
{
	json_t *all = json_array();

	for (uint16_t k = 0; k < c->contest->outcome.categories_len; k++) {
		json_t *members = json_array();
		size_t len;

		for (uint16_t i = 0; i < tie->len; i++)
			if (c->contest->outcome.categories[k].has[tie->options[i]])
				json_append(members, api_integer(tie->options[i]));
		len = json_array_size(members);
		if ((tie->max[k] < len && tie->max[k] < tie->seats) || (tie->min[k] > 0 && len < tie->len))
			json_append(all,
			            json_pack("{ss sO so so}", "name", c->contest->categories[k].name.in[0],
			                      "options", members, "min", api_integer(tie->min[k]), "max",
			                      api_integer(tie->max[k])));
		json_decref(members);
	}
	return all;
}

static void put_tie(json_t *question, const struct result_contest *c)
{
	json_t *options;
	struct tie tie;

	ties_next(&tie, c);
	if (tie.len == 0)
		return;
	options = json_array();
	for (uint16_t i = 0; i < tie.len; i++)
		json_append(options, api_integer(tie.options[i]));
	json_put(question, "tie", json_pack("{so so so}", "seats", api_integer(tie.seats), "options",
	                                    options, "groups", limits_of(&tie, c)));
}

/* Names a post that the person has won. It can only be a later one (slate.md 2.2). */
static json_t *held_post(const struct result_contest *c, uint16_t option)
{
	const struct result *r = c->result;
	const char *person = c->contest->options[option].person;

	for (const struct result_contest *p = r->contests; p < r->contests + r->posts_len; p++) {
		const uint16_t same = manifest_find_person(p->contest, person);

		if (p != c && same != MANIFEST_NONE &&
		    (p->option[same].status == RESULT_ELECTED || amendments_is_winner(p, same)))
			return json_pack("{si ss}", "option", option, "post", p->contest->title.in[0]);
	}
	return NULL;
}

static void put_run_off(json_t *question, const struct result_contest *c)
{
	const uint32_t seats = amendments_open_seats(c);
	json_t *options, *holders;
	struct run_off next;

	run_off_find(&next, c);
	if (seats == 0 || next.len == 0 || !result_is_current(c))
		return;
	options = json_array();
	holders = json_array();
	for (uint16_t i = 0; i < next.len; i++) {
		if (amendments_is_winner(c, next.options[i]))
			continue;
		json_append(options, api_integer(next.options[i]));
		json_append(holders, held_post(c, next.options[i]));
	}
	json_put(question, "run_off",
	         json_pack("{so so so sb so*}", "seats", api_integer(seats), "options", options,
	                   "holders", holders, "keeps_majority", next.keeps_majority, "min_votes",
	                   next.keeps_min_votes ? api_integer(c->rule.min_votes) : NULL));
}

/* What a run-off needs to name this post and its candidates (run-off.md 1.1). */
static void put_ids(json_t *question, const struct result_contest *c)
{
	if (!c->rule.is_format10 || result_open_seats(c) == 0 || !result_is_current(c))
		return;
	json_put(question, "id", json_string(c->contest->id));
	for (uint16_t i = 0; i < c->contest->sure_len; i++)
		if (result_may_win_run_off(c, i))
			json_put(json_array_get(json_object_get(question, "options"), i), "id",
			         json_string(c->contest->options[i].id));
	if (run_off_waits_for(c) != MANIFEST_NONE)
		json_put(question, "waits_for",
		         json_string(c->result->contests[run_off_waits_for(c)].contest->title.in[0]));
}

static json_t *decisions_of(const struct result_contest *c, struct result_locale l)
{
	const struct result_lines lines = { add_line, json_array() };

	result_contest_decisions(&lines, c, l);
	return lines.ctx;
}

static void put_vacancies(json_t *question, const struct result_contest *c)
{
	uint32_t seats = 0;

	if (c->contest->outcome.seats == 1 && !c->contest->outcome.has_reopen)
		return;   /* it may be a motion */
	for (unsigned int cause = 0; cause < VACANT_CAUSES; cause++)
		seats += c->settled.vacant[cause];
	if (seats > 0 && c->outcome.kind == OUTCOME_DECIDED && !c->is_annulled &&
	    format_number_includes_6(c->result->manifest->format))
		json_put(question, "vacant_seats", api_integer(seats));
}

static json_t *option_of(const struct result_contest *c, uint16_t i, struct result_locale l)
{
	const enum result_status status = c->option[i].status;
	const bool is_left_out = c->has_rounds && c->is_passed_over[i] && status == RESULT_DECLINED;
	const bool has_votes = c->ways > 0 && !c->has_pairs && !is_left_out;   /* ways: its tallies */

	return json_pack("{ss so so* ss ss so* so*}", "name", c->contest->options[i].name.in[0],
	                 "votes", has_votes ? api_integer(result_votes(c, 0, i)) : json_null(), "place",
	                 c->has_pairs && c->count.place[i] > 0 ? api_integer(c->count.place[i]) : NULL,
	                 "outcome", status == RESULT_ELECTED ? "elected" :
	                 status == RESULT_TIED ? "tied" :
	                 status == RESULT_WITHDRAWN ? "withdrawn" : "not-elected", "label",
	                 result_label(c, i, l), "rounds", rounds_of(c, i, l.tag), "wins_anyway",
	                 ties_prospect(c, i) == TIE_WINS_ANYWAY ? json_true() : NULL);
}

/* Adds `state` and, to a doubt, its sentence. Returns `to`. */
static json_t *put_state(json_t *to, struct declared_text said)
{
	json_put(to, "state", json_string(declared_state_name(said.state)));
	if (said.state == DECLARED_IN_DOUBT)
		json_put(to, "doubt", json_string(said.text));
	return to;
}

static json_t *question_of(const struct result_contest *c, struct result_locale l)
{
	json_t *lines = json_array(), *options = json_array();
	json_t *out = json_pack("{ss so so}", "text", c->contest->title.in[0], "lines", lines,
	                        "options", options);
	const struct outcome_rule *rule = &c->contest->outcome;
	uint16_t which[LIMIT_OPTIONS];
	char text[RESULT_TEXT];
	uint32_t elected;

	if (out == NULL)
		return NULL;
	add_line(lines, result_headline(text, c, l));
	result_explain_outcome_only(&(struct result_lines){ add_line, lines }, c, l);
	result_notices(&(struct result_lines){ add_line, lines }, c, l);
	/* sure_len counts the named options, without the spare ones. */
	for (uint16_t i = 0; i < c->contest->sure_len; i++)
		json_append(options, option_of(c, i, l));
	if (c->ways > 0 && c->view[0].decimals > 0)
		json_put(out, "decimals", api_integer(c->view[0].decimals));
	json_put(out, "summary", summary_of(c, l));
	json_put(out, "decisions", decisions_of(c, l));
	if (c->table.has_transfers)
		json_put(out, "chart", chart_of(c, l.tag));
	if (!c->has_outcome)
		return out;
	elected = result_with_status(c, RESULT_ELECTED, which);
	json_put(out, "has_quorum", json_boolean(c->outcome.kind != OUTCOME_NO_QUORUM));
	json_put(out, "tied_seats", api_integer(result_with_status(c, RESULT_TIED, which) > 0 &&
	                                        rule->seats > elected ? rule->seats - elected : 0));
	put_tie(out, c);
	put_run_off(out, c);
	put_ids(out, c);
	put_vacancies(out, c);
	if (result_adopted_text(c, l) != NULL)
		json_put(out, "adopted", json_string(result_adopted_text(c, l)));
	if (c->contest->blank && !manifest_is_ranked(c->contest))
		json_put(out, "blank", api_integer(c->total[0].counts[0]));
	/* is_told: the number of ballots may be published. */
	if (rule->needed != NEEDED_MOST && c->outcome.kind == OUTCOME_DECIDED && c->view[0].is_told)
		json_put(out, "needed", api_integer(c->outcome.least[0]));
	return out;
}

/* The counts before a winner declined, oldest first; NULL if there are none. */
static json_t *previous_of(const struct result_contest *c, struct result_locale l)
{
	json_t *all = c->previous == NULL ? NULL : json_array();

	for (c = c->previous; c != NULL; c = c->previous)
		(void)json_array_insert_new(all, 0, question_of(c, l));
	return all;
}

static void put_posts(json_t *result, const struct result *r, struct result_locale l)
{
	const struct result_lines effect = { add_line, json_put(result, "effect", json_array()) };
	json_t *posts = json_put(result, "posts", json_array());
	struct result_paragraph paragraph;
	const struct result_sentences sentences = result_paragraphs(&paragraph, &effect);

	json_put(result, "counts_again", json_boolean(r->manifest->counts_again));
	result_events_conclusion(&sentences, r, l);
	for (uint16_t k = 0; k < r->posts_len; k++) {
		const struct result_contest *c = &r->contests[r->manifest->counting_order[k]];
		const struct result_lines notes = { add_line, json_array() };
		json_t *winners = json_array();
		char text[RESULT_TEXT];

		result_outcome_notes(&notes, c, l);
		for (uint16_t i = 0; result_elects_people(c) && i < c->contest->options_len; i++)
			if (c->option[i].status == RESULT_ELECTED)
				json_append(winners, json_pack("{si ss}", "option", i, "name",
				                               c->contest->options[i].name.in[0]));
		json_append(posts, put_state(json_pack("{si ss ss so so}", "question", c->index, "text",
		                                       c->contest->title.in[0], "outcome",
		                                       result_headline(text, c, l), "winners", winners,
		                                       "notes", notes.ctx),
		                             declared_note(c, l.tag)));
	}
	(void)put_state(result, declared_alarm(r, l.tag)); /* it returns its argument */
}

static json_t *result_of(const struct result *r, const char *language)
{
	json_t *questions = json_array(), *notes = json_array();
	const struct result_locale l = { 0, language };
	const struct result_lines lines = { add_line, notes };
	struct result_paragraph paragraph;
	const struct result_sentences sentences = result_paragraphs(&paragraph, &lines);
	char loss[STATED_TEXT];
	bool is_withheld = false;

	for (const struct result_contest *c = r->contests; c < r->contests + r->contests_len; c++) {
		json_t *question = json_append(questions,
		                               put_state(question_of(c, l), declared_note(c, l.tag)));

		json_put(question, "previous", previous_of(c, l));
		if (c->has_rounds)
			json_put(question, "rankings", json_sprintf(API_RANKINGS, (size_t)c->index + 1));
		is_withheld = is_withheld || c->state == RESULT_WITHHELD;
	}
	result_decisions(&lines, r, l);
	result_events_explain(&sentences, r, l);
	result_explain_claims(&sentences, r, l);
	return json_pack("{sb so so so so so*}", "is_withheld", is_withheld, "questions", questions,
	                 "events", events_of(r, l),
	                 "unreached", api_integer(r->stated.count[STATED_UNREACHED]),
	                 "notes", notes, "loss", stated_has_losses(&r->stated) ?
	                 json_string(stated_sentence(loss, &r->stated, STATED_RESTORES, language)) :
	                 NULL);
}

static enum status save_rankings(const struct election_dir *dir, const struct result_contest *c,
                                 struct fault *fault)
{
	const struct dir site = embargo_until(dir) != 0 ? embargo_folder(dir) : dir->result;
	uint8_t *text;
	size_t len;
	const enum status st = result_blt(&text, &len, c, 0) != ST_OK ? api_no_memory(fault) :
		dir_write(&site, fault, FORMAT(API_RANKINGS, (size_t)c->index + 1), text, len, FILE_PUBLIC);

	free(text);
	return st;
}

enum status api_result_save(const struct election_dir *dir, const struct election *e,
                            const struct stated *stated, struct fault *fault)
{
	const char *language;
	struct result *r;
	json_t *all;
	enum status st = ST_OK;

	if (election_phase(e) != PHASE_FINAL)
		return ST_OK;
	if (result_new(&r, e, false) != ST_OK)
		return api_no_memory(fault);
	r->stated = *stated;
	all = json_object();
	for (size_t i = 0; (language = words_language(i)) != NULL; i++)
		put_posts(json_put(all, language, result_of(r, language)), r,
		          (struct result_locale){ 0, language });
	for (uint16_t i = 0; st == ST_OK && i < r->contests_len; i++)
		if (r->contests[i].has_rounds)
			st = save_rankings(dir, &r->contests[i], fault);
	if (st == ST_OK)
		st = json_save(&dir->home, API_RESULT, all, fault);
	json_decref(all);
	result_free(r);
	return st;
}
