/*
 * web_item.c: converts questions from and to JSON, and collects a result from the record of events.
 */
#include "tally-server/hosted/election/meeting/web/web_item.h"

#include "common/text/answer_names.h"
#include "common/text/bounded.h"
#include "common/text/number.h"
#include "tally-server/hosted/election/api/api.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/meeting/actions/hands.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/amendments.h"
#include "tally-server/hosted/election/meeting/agenda/body.h"
#include "tally-server/hosted/election/meeting/agenda/doubts.h"
#include "tally-server/hosted/election/meeting/agenda/outcomes.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/logic/roll.h"

#include <string.h>

enum { WORDS_MAX = 5 };

static const char *const NEEDED[WORDS_MAX] = {
	[NEEDED_MOST] = "most", [NEEDED_HALF] = "half", [NEEDED_TWO_THIRDS] = "two-thirds",
	[NEEDED_THREE_QUARTERS] = "three-quarters", [NEEDED_OTHER] = "other",
};
static const char *const BASES[WORDS_MAX] = {
	[BASE_VOTES] = "votes", [BASE_BALLOTS] = "ballots", [BASE_CARDS] = "present",
	[BASE_ROLL] = "members",
};
static const char *const COUNTS[WORDS_MAX] = {
	[MEETING_HEADS] = "heads", [MEETING_SHARES] = "shares", [MEETING_BOTH] = "both",
};
static const char *const TIES[WORDS_MAX] = { "run-off", "lot" };
static const char *const QUORUMS[WORDS_MAX] = {
	[QUORUM_VOTED] = "voted", [QUORUM_PRESENT] = "present",
	[QUORUM_VOTED_OF_PRESENT] = "voted-of-present",
};
static const char *const STATES[WORDS_MAX] = {
	[MEETING_READY] = "waiting", [MEETING_OPEN] = "open", [MEETING_DONE] = "done",
	[MEETING_DROPPED] = "dropped",
};

/* --- reading --------------------------------------------------------------------------------- */

static int find_word(const char *const words[static WORDS_MAX], const char *word)
{
	for (int i = 0; i < WORDS_MAX; i++)
		if (words[i] != NULL && strcmp(words[i], word) == 0)
			return i;
	return -1;
}

static enum status read_names(struct meeting_question *q, const json_t *names, struct fault *fault)
{
	q->names = 0;
	q->is_motion = false;
	q->candidate[0] = '\0';
	for (size_t i = 0; i < json_array_size(names); i++) {
		const char *name = json_string_value(json_array_get(names, i));

		if (name == NULL)
			return ST_FORMAT;
		if (meeting_add_name(q, name, fault) != ST_OK)
			return ST_AGAIN;
	}
	return ST_OK;
}

static enum status read_cap(struct meeting_question *q, json_t *cap, struct fault *fault)
{
	const char *name;
	json_t *names;
	json_int_t max;
	enum status st;

	if (json_unpack(cap, "{s:s, s:I, s:o !}", "name", &name, "max", &max, "names", &names) != 0)
		return ST_FORMAT;
	st = meeting_add_cap(q, name, (uint64_t)max, fault);
	for (size_t i = 0; st == ST_OK && i < json_array_size(names); i++) {
		name = json_string_value(json_array_get(names, i));
		st = name == NULL ? ST_FORMAT : meeting_join_cap(q, name, fault);
	}
	return st;
}

/* Reads the names, and the rules that depend on them. */
static enum status read_options(struct meeting_question *q, json_t *item, struct fault *fault)
{
	const char *method = NULL, *reopen = "";
	const json_t *confirmed = json_object_get(item, "as_written");
	const json_t *winners = json_object_get(item, "may_win_again");
	json_t *caps = NULL;
	int ends_count = 0;
	enum status st;

	if (json_unpack(item, "{s?s, s?s, s?o, s?b}", "method", &method, "reopen", &reopen, "caps",
	                &caps, "no_further_places", &ends_count) != 0 ||
	    (caps != NULL && !json_is_array(caps)) ||
	    (method != NULL && (q->ranked = meeting_find_method(method)) == NULL))
		return ST_FORMAT;
	q->rules.groups = q->rules.reopen = q->rules.as_written = q->rules.may_win_again = 0;
	q->rules.no_further_places = ends_count != 0;
	if ((st = read_names(q, json_object_get(item, "names"), fault)) == ST_OK && reopen[0] != '\0')
		st = meeting_set_reopen(q, reopen, fault);
	for (size_t i = 0; st == ST_OK && i < json_array_size(caps); i++)
		st = read_cap(q, json_array_get(caps, i), fault);
	if (st == ST_OK)
		meeting_detect_motion(q);
	for (size_t i = 0; i < json_array_size(confirmed); i++)
		if (json_is_string(json_array_get(confirmed, i))) /* it may be of an earlier wording */
			(void)meeting_confirm_text(q, json_string_value(json_array_get(confirmed, i)));
	for (size_t i = 0; i < json_array_size(winners); i++)
		if (json_is_string(json_array_get(winners, i)))
			meeting_allow_winner(q, json_string_value(json_array_get(winners, i)));
	return st;
}

static bool read_quorum_rule(struct meeting_quorum *rule, json_t *given)
{
	const char *amount, *of = QUORUMS[QUORUM_VOTED];
	int is_strict = 0, is_shares = 0;

	*rule = (struct meeting_quorum){ .amount = "" };
	if (given == NULL)
		return true;
	if (json_unpack(given, "{s:s, s?b, s?b, s?s !}", "amount", &amount, "is_strict", &is_strict,
	                "is_shares", &is_shares, "of", &of) != 0 || find_word(QUORUMS, of) < 0 ||
	    amount[0] == '\0')
		return false;
	*rule = (struct meeting_quorum){ "", is_strict != 0, is_shares != 0,
	                                 (enum meeting_quorum_of)find_word(QUORUMS, of) };
	return bounded_printf(rule->amount, MEETING_AMOUNT, "%s", amount);
}

enum status web_item_read(struct meeting_question *q, json_t *item, struct fault *fault)
{
	const char *text, *description = "", *needed = NULL, *base = "votes", *tie = "run-off";
	const char *by = "heads", *majority = "";
	json_int_t seats = 1, quorum = 0, min_votes = 0;
	int is_ranked = 0, has_things = -1;
	json_t *names = NULL;
	enum status st;

	if (json_unpack(item, "{s:s, s?s, s?o, s?I, s?s, s?s, s?I, s?s, s?s, s?b, s?b}", "text", &text,
	                "description", &description, "names", &names, "seats", &seats, "needed",
	                &needed, "of", &base, "quorum", &quorum, "tie", &tie, "count", &by, "is_ranked",
	                &is_ranked, "has_things", &has_things) != 0 ||
	    json_unpack(item, "{s?I, s?s}", "min_votes", &min_votes, "majority", &majority) != 0 ||
	    min_votes < 0 || min_votes > LIMIT_VOTERS ||
	    (min_votes > 0 && json_array_size(names) > 0) ||
	    !read_quorum_rule(&q->quorum_rule, json_object_get(item, "quorum_rule")) ||
	    (quorum != 0 && meeting_has_quorum_rule(q)))
		return ST_FORMAT;
	if (needed == NULL)
		needed = NEEDED[majority[0] != '\0' ? NEEDED_OTHER :
		                                      meeting_usual_majority((unsigned int)seats)];
	if ((names != NULL && !json_is_array(names)) || seats < 1 || seats > MEETING_OPTIONS ||
	    quorum < 0 || quorum > MEETING_MEMBERS || find_word(NEEDED, needed) < 0 ||
	    find_word(BASES, base) < 0 || find_word(TIES, tie) < 0 || find_word(COUNTS, by) < 0)
		return ST_FORMAT;
	if ((text[0] != '\0' && chair_check_text(text, MEETING_TEXT - 1, fault) != ST_OK) ||
	    (q->amends == 0 && meeting_set_body(q->rules.body, description, fault) != ST_OK))
		return ST_AGAIN;
	memcpy(q->text, text, strlen(text) + 1);
	q->seats = (unsigned int)seats;
	q->quorum = (unsigned int)quorum;
	q->rules.min_votes = (uint32_t)min_votes;
	q->needed = (enum outcome_needed)find_word(NEEDED, needed);
	q->base = (enum outcome_base)find_word(BASES, base);
	q->count_by = (enum meeting_count_by)find_word(COUNTS, by);
	q->draws_lots = find_word(TIES, tie) == 1;
	q->ranked = plan_default_rule(is_ranked != 0, false);
	q->has_things = has_things < 0 ? answer_title_asks_for_things(text) : has_things != 0;
	if ((st = read_options(q, item, fault)) != ST_OK || q->needed != NEEDED_OTHER)
		return st;
	if (meeting_parse_majority(q, majority, fault) != ST_OK)
		return ST_AGAIN;
	if (json_object_get(item, "of") != NULL && (int)q->base != find_word(BASES, base))
		return chair_refuse(fault, "The majority \"%s\" conflicts with \"%s\".", majority,
		                    talk_word(MEETING_BASE_WORDS[find_word(BASES, base)]));
	return ST_OK;
}

/* --- writing --------------------------------------------------------------------------------- */

json_t *web_item_doubts(const struct meeting *h, const struct meeting_question *q)
{
	struct ballot_doubt d = { .passed = 0 };
	json_t *all = json_array();

	while (meeting_next_doubt(&d, h, q)) {
		const char *key = d.kind == BALLOT_DOUBT_ELECTED ? "may_win_again" : "as_written";
		json_t *problem = api_explain(&d.fault);

		(void)json_object_update_new(problem, json_pack("{ss ss sb ss}", "code", d.code, "field",
		                                                "/agenda", "blocks", 1, key, d.text));
		json_append(all, problem);
	}
	return all;
}

/* Bit 0 stands for the text, and the others for the names.  NULL if none is set. */
static json_t *describe_texts(const struct meeting_question *q, uint32_t bits)
{
	json_t *texts = bits == 0 ? NULL : json_array();

	for (unsigned int i = 0; i <= q->names; i++)
		if ((bits >> i & 1) != 0)
			json_append(texts, json_string(i == 0 ? q->text : meeting_person(q, i - 1)));
	return texts;
}

/* NULL if there are none. */
static json_t *describe_caps(const struct meeting_question *q)
{
	json_t *caps = q->rules.groups == 0 ? NULL : json_array();

	for (unsigned int k = 0; k < q->rules.groups; k++) {
		const struct meeting_group *g = &q->rules.group[k];
		json_t *names = json_array();

		for (unsigned int i = 0; i < q->names; i++)
			if ((g->members >> i & 1) != 0)
				json_append(names, json_string(q->name[i]));
		json_append(caps, json_pack("{s:s, s:i, s:o}", "name", g->name, "max", (int)g->max, "names",
		                            names));
	}
	return caps;
}

json_t *web_item_describe(const struct meeting_question *q)
{
	const struct meeting_quorum *rule = &q->quorum_rule;
	json_t *names = json_array(), *quorum_rule = NULL;
	const char *amount = q->majority.amount;
	const bool needs_limit = strcmp(amount, "50%") == 0 || strcmp(amount, "51%") == 0;
	const char *majority =
		FORMAT(q->majority.is_strict ? "more than %s" : needs_limit ? "at least %s" : "%s", amount);

	for (unsigned int i = 0; i < q->names; i++)
		if (meeting_person(q, i)[0] != '\0')
			json_append(names, json_string(meeting_person(q, i)));
	if (meeting_has_quorum_rule(q))
		quorum_rule = json_pack("{s:s, s:b, s:b, s:s}", "amount", rule->amount, "is_strict",
		                        rule->is_strict, "is_shares", rule->is_shares, "of",
		                        QUORUMS[rule->of]);
	return json_pack(
		"{s:s, s:s, s:o, s:i, s:s, s:s, s:i, s:i, s:o*, s:s, s:s, s:s, s:b, s:b, s:b, s:s, s:s*, "
		"s:s*, s:s*, s:o*, s:o*, s:o*, s:o*}",
		"text", q->text, "description",
		q->amends != 0 ? q->rules.details[0].description : q->rules.body, "names", names, "seats",
		(int)q->seats, "needed", NEEDED[q->needed], "of", BASES[q->base], "min_votes",
		(int)q->rules.min_votes, "quorum", (int)q->quorum, "quorum_rule", quorum_rule,
		"quorum_text", meeting_quorum_text(FORMAT_BUFFER, q), "tie", TIES[q->draws_lots], "count",
		COUNTS[q->count_by], "is_ranked", q->ranked != NULL, "has_things", q->has_things,
		"is_motion", q->is_motion, "rule", meeting_majority_text(q), "majority",
		q->needed == NEEDED_OTHER ? majority : NULL, "method", meeting_named_method(q), "reopen",
		q->rules.reopen > 0 ? q->name[q->rules.reopen - 1] : NULL, "caps", describe_caps(q),
		"no_further_places", q->rules.no_further_places ? json_true() : NULL, "as_written",
		describe_texts(q, q->rules.as_written), "may_win_again",
		describe_texts(q, q->rules.may_win_again << 1));
}

json_t *web_item_figure(uint64_t n, uint64_t decimals)
{
	double value = (double)n;

	for (uint64_t i = 0; i < decimals; i++)
		value /= 10;
	return decimals == 0 ? json_integer((json_int_t)n) : json_real(value);
}

/* e->n[1] is the number of decimals, and e->n[2] the exhausted votes. */
static json_t *report_round(const struct meeting_question *q, const struct meeting_event *e,
                            size_t index)
{
	const bool needs_number = meeting_named_method(q) != NULL || e->n[0] != index + 1;
	json_t *votes = json_array();
	const char *at = e->text;

	for (unsigned int i = 0; i < q->names; i++) {
		const size_t len = strcspn(at, " ");
		uint64_t n;

		json_append(votes, number_decode(&n, at, len, UINT64_MAX) == ST_OK ?
		                       web_item_figure(n, e->n[1]) :
		                       json_null());
		at += len + (at[len] == ' ');
	}
	return json_pack("{s:o, s:o, s:o*}", "votes", votes, "exhausted",
	                 web_item_figure(e->n[2], e->n[1]), "round",
	                 needs_number ? web_item_figure(e->n[0], 0) : NULL);
}

static json_t *report_seats(const struct meeting *h, const struct meeting_question *q)
{
	json_t *seats = json_array();

	for (unsigned int i = 0; i < q->names; i++)
		json_append(seats, json_string(q->seat[i] == MEETING_NO_SEAT           ? "none" :
		                               q->seat[i] == MEETING_DECLINED          ? "declined" :
		                               (meeting_seat_holders(q) >> i & 1) == 0 ? "won" :
		                               meeting_has_accepted(h, q, i)           ? "accepted" :
		                                                                         "elected"));
	return seats;
}

static json_t *report_result(const struct meeting *h, const struct meeting_event *result)
{
	const struct meeting_question *q = &h->question[result->question - 1];
	json_t *counts = json_array(), *details = json_array(), *votes = json_array();

	for (const struct meeting_event *e = result + 1;
	     e < h->event + h->events && e->question == result->question; e++) {
		const unsigned int decimals = q->count_by == MEETING_SHARES || e->n[1] == 1 ? h->decimals :
		                                                                              0;

		if (e->kind == EVENT_VOTES) {
			json_append(votes, web_item_figure(e->n[2], decimals));
		} else if (e->kind == EVENT_TOTAL) {
			json_append(counts, json_pack("{s:o, s:o, s:o}", "votes", votes, "blank",
			                              web_item_figure(e->n[0], decimals), "needed",
			                              web_item_figure(e->n[2], decimals)));
			votes = json_array();
		} else if (e->kind == EVENT_ROUND) {
			json_append(counts, report_round(q, e, json_array_size(counts)));
		} else if (e->kind == EVENT_DETAIL) {
			json_append(details, json_string(e->text));
		}
	}
	json_decref(votes);
	return json_pack("{s:I, s:I, s:o, s:o, s:o}", "ballots", (json_int_t)result->n[1], "minute",
	                 (json_int_t)result->minute, "counts", counts, "details", details, "seats",
	                 report_seats(h, q));
}

/* The members who could vote in a show of hands, and so in its correction. */
static json_t *report_voters(const struct meeting *h, const struct meeting_question *q)
{
	json_t *voters = json_array();
	struct meeting_roll roll;

	meeting_recall_roll(&roll, h, q);
	for (unsigned int i = 0; i < h->members; i++)
		if (!roll.is_excluded[i] && !roll.is_absent[i])
			json_append(voters, json_integer(i + 1));
	return voters;
}

/* Adds what the chair must know before a vote on q, or can do after it. */
static void report_next_step(json_t *item, const struct meeting *h,
                             const struct meeting_question *q)
{
	const bool is_next = q->state == MEETING_READY && !h->is_open;
	char warning[MEETING_TEXT];

	if (is_next && meeting_depends_on_attendance(q) && !h->has_attendance)
		json_put(item, "needs_attendance", json_true());
	else if (is_next && h->has_cards && meeting_quorum_warning(warning, h, q))
		json_put_text(item, "quorum_warning", warning);
	if (q->state == MEETING_READY)
		json_put(item, "doubts", web_item_doubts(h, q));
	if (q->state == MEETING_DONE && meeting_doubt(h, q)[0] != '\0')
		json_put(item, "is_in_doubt", json_true());
	if (meeting_is_outdated(h, q))
		json_put(item, "is_outdated", json_true());
	if (meeting_may_repeat(h, q))
		json_put(item, "may_repeat", json_true());
	if (q->state == MEETING_DONE && meeting_may_correct(h, q))
		json_put(item, "voters", report_voters(h, q));
}

json_t *web_item_report(const struct meeting *h, const struct meeting_question *q)
{
	const bool is_done = q->state == MEETING_DONE;
	const struct meeting_event *result = NULL;
	json_t *item = web_item_describe(q), *earlier = json_array(), *without = json_array();
	const bool allows_hands = is_done ? meeting_may_correct(h, q) : !meeting_needs_ballot(q);

	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		if (e->question == meeting_question_number(h, q) && e->kind == EVENT_RESULT)
			result = e;
		else if (e->question == meeting_question_number(h, q) && e->kind == EVENT_REWORDED)
			json_append(earlier, json_string(e->text));
	for (unsigned int i = 0; i < h->members; i++)
		if (q->excluded[i])
			json_append(without, json_integer(i + 1));
	(void)json_object_update_new(
		item, json_pack("{s:i, s:s, s:i, s:b, s:i, s:s, s:o, s:o, s:b, s:b, s:i, s:i, s:s*, s:o*}",
	                    "number", (int)meeting_question_number(h, q), "state", STATES[q->state],
	                    "follows", (int)q->office, "is_run_off", q->is_runoff, "amends",
	                    (int)q->amends, "changes", q->amends != 0 ? q->rules.body : "", "earlier",
	                    earlier, "without", without, "allows_hands",
	                    allows_hands && q->count_by == MEETING_HEADS, "allows_hands_by_shares",
	                    allows_hands && q->count_by != MEETING_HEADS, "quorum_ballots",
	                    q->state == MEETING_OPEN ? (int)meeting_quorum_ballots(h, q) : 0, "round",
	                    (int)q->round, "outcome", is_done ? meeting_outcome(h, q) : NULL, "result",
	                    is_done && result != NULL ? report_result(h, result) : NULL));
	json_put_text(item, "title", meeting_title(q).text);
	json_put_text(item, "label", meeting_item_number(FORMAT_BUFFER, h, q));
	report_next_step(item, h, q);
	return item;
}
