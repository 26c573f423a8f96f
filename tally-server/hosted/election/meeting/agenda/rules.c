/*
 * rules.c: validates a question's further rules, and saves and restores them with the meeting.
 */
#include "tally-server/hosted/election/meeting/agenda/rules.h"

#include "common/define/rule_words.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/meeting/agenda/ballot.h"
#include "tally-server/hosted/election/meeting/agenda/body.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/officer/form/form_ask.h"

#include <stdlib.h>
#include <string.h>

bool meeting_rules_decide(const struct meeting_rules *r)
{
	return r->min_votes > 0 || r->budget > 0 || r->method != METHOD_NONE || r->groups > 0 ||
	       r->reopen > 0 || r->no_further_places;
}

bool meeting_rules_are_set(const struct meeting_rules *r)
{
	for (unsigned int i = 0; i <= MEETING_OPTIONS; i++)
		if (r->details[i].description[0] != '\0' || r->details[i].link[0] != '\0')
			return true;
	return r->body[0] != '\0' || meeting_rules_decide(r);
}

unsigned int meeting_rules_seats(const struct meeting_rules *r, unsigned int seats,
                                 unsigned int names)
{
	return r->method != METHOD_NONE ? r->list_seats : r->budget > 0 ? names : seats;
}

/* --- the saved state ------------------------------------------------------------------------- */

void meeting_rules_write(FILE *f, const struct meeting_rules *r)
{
	if (meeting_rules_decide(r))
		(void)fprintf(f, "rules %u %u %u %u %u %u %u %s\n", r->min_votes, r->budget,
		              r->stops_at_overrun, r->method, r->list_seats, r->threshold, r->first_divisor,
		              r->unit);
	if (r->reopen > 0)
		(void)fprintf(f, "reopen %u\n", r->reopen);
	if (r->as_written != 0)
		(void)fprintf(f, "as-written %u\n", r->as_written);
	if (r->may_win_again != 0)
		(void)fprintf(f, "may-win-again %u\n", r->may_win_again);
	if (r->no_further_places)
		(void)fputs("no-further-places 1\n", f);
	for (unsigned int i = 0; i < r->groups; i++)
		(void)fprintf(f, "group %u %u %u %s\n", r->group[i].members, r->group[i].min,
		              r->group[i].max, r->group[i].name);
	for (unsigned int i = 0; i <= MEETING_OPTIONS; i++) {
		if (i < MEETING_OPTIONS && r->cost[i] > 0)
			(void)fprintf(f, "cost %u %u\n", i, r->cost[i]);
		if (r->details[i].description[0] != '\0')
			(void)fprintf(f, "description %u %s\n", i, r->details[i].description);
		if (r->details[i].link[0] != '\0')
			(void)fprintf(f, "link %u %s\n", i, r->details[i].link);
	}
}

static bool read_rules(struct meeting_rules *r, const char *text)
{
	r->min_votes = meeting_take(&text, LIMIT_VOTERS);
	r->budget = meeting_take(&text, OUTCOME_AMOUNT_MAX);
	r->stops_at_overrun = meeting_take(&text, 1);
	r->method = meeting_take(&text, METHOD_HARE);
	r->list_seats = meeting_take(&text, OUTCOME_SEATS_MAX);
	r->threshold = meeting_take(&text, OUTCOME_THRESHOLD_MAX);
	r->first_divisor = meeting_take(&text, OUTCOME_DIVISOR_MAX);
	return meeting_copy(r->unit, sizeof(r->unit), text);
}

bool meeting_rules_read(struct meeting_rules *r, const char *word, const char *text)
{
	const unsigned int all_names = (1U << MEETING_OPTIONS) - 1;
	unsigned int index;

	if (strcmp(word, "rules") == 0)
		return read_rules(r, text);
	if (strcmp(word, "reopen") == 0)
		return meeting_take_only(&r->reopen, MEETING_OPTIONS, text);
	if (strcmp(word, "as-written") == 0)
		return meeting_take_only(&r->as_written, all_names << 1 | 1, text);
	if (strcmp(word, "may-win-again") == 0)
		return meeting_take_only(&r->may_win_again, all_names, text);
	if (strcmp(word, "no-further-places") == 0)
		return meeting_take_only(&r->no_further_places, 1, text);
	if (strcmp(word, "group") == 0 && r->groups < MEETING_OPTIONS) {
		struct meeting_group *g = &r->group[r->groups++];

		g->members = meeting_take(&text, all_names);
		g->min = meeting_take(&text, MEETING_OPTIONS);
		g->max = meeting_take(&text, OUTCOME_UNBOUNDED);
		return meeting_copy(g->name, MEETING_NAME, text);
	}
	index = meeting_take(&text, MEETING_OPTIONS);
	if (strcmp(word, "cost") == 0 && index < MEETING_OPTIONS)
		return meeting_take_only(&r->cost[index], OUTCOME_AMOUNT_MAX, text);
	if (strcmp(word, "description") == 0)
		return meeting_copy(r->details[index].description, MEETING_TEXT, text);
	return strcmp(word, "link") == 0 &&
	       meeting_copy(r->details[index].link, MANIFEST_LINK_BYTES + 1, text);
}

/* --- validation ------------------------------------------------------------------------------ */

/* Compiles a manifest with this question alone, which need not be on the agenda.  NULL: the rules
 * are refused. */
static struct manifest *compile(const struct meeting *h, const struct meeting_question *q,
                                struct fault *fault)
{
	char *text = meeting_definition(h, q);
	struct manifest *m = NULL;
	const enum status st = text == NULL ? fault_set(fault, ST_NO_MEMORY, "not enough memory") :
	                       form_compile_text(&m, text, strlen(text), fault);

	free(text);
	return st == ST_OK ? m : NULL;
}

enum status meeting_check_rules(const struct meeting *h, const struct meeting_question *q,
                                struct fault *fault)
{
	struct manifest *m = NULL;
	const bool is_valid = !meeting_rules_are_set(&q->rules) || (m = compile(h, q, fault)) != NULL;

	manifest_free(m);
	return is_valid ? ST_OK : ST_AGAIN;
}

const char *meeting_consequence(char out[static CONSEQUENCE_TEXT], const struct meeting *h,
                                const struct meeting_question *q)
{
	struct fault ignored;
	struct manifest *m = compile(h, q, &ignored);
	const char *text = m == NULL ? NULL :
	                               consequence_text(out, &m->contests[0], 0, words_user_language());

	manifest_free(m);
	return text;
}

static void show_details(const char *name, const char *facts, const struct meeting_details *d)
{
	if (facts[0] != '\0' || d->description[0] != '\0' || d->link[0] != '\0')
		chair_say(TALK_LIST, "    %s: %s%s%s%s%s", name, facts,
		          facts[0] != '\0' && d->description[0] != '\0' ? ". " : "", d->description,
		          d->link[0] != '\0' ? " " : "", d->link);
}

bool meeting_show_rules(const struct meeting *h, const struct meeting_question *q)
{
	const char *tag = words_user_language();
	char text[RULE_SENTENCE_TEXT];
	struct manifest *m;
	struct fault fault;

	if (!meeting_rules_are_set(&q->rules))
		return true;
	if ((m = compile(h, q, &fault)) == NULL) {
		chair_report(&fault);
		return false;
	}
	if (manifest_has_closed_lists(&m->contests[0]) || m->contests[0].lists != NULL)
		chair_say(TALK_LIST, "    %s", rule_words(text, &m->contests[0], tag));
	for (unsigned int i = 0; rule_sentence(text, &m->contests[0], i, 0, tag); i++)
		chair_say(TALK_LIST, "    %s", text);
	show_details(talk_word("Question"), meeting_has_long_text(q) ? "" : q->rules.body,
	             &q->rules.details[0]);
	if (meeting_has_long_text(q))
		meeting_show_body(q->rules.body);
	for (uint16_t i = 0; i < q->names; i++)
		show_details(q->name[i], rule_option(text, m, &m->contests[0], i, 0, tag),
		             &q->rules.details[1 + i]);
	manifest_free(m);
	return true;
}
