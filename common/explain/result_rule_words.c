/*
 * result_rule_words.c: headlines and labels for contests with categories, budgets, party lists or a
 * minimum number of votes.
 */
#include "common/explain/result_rule_words.h"

#include "common/audit/ties.h"
#include "common/define/rule_words.h"
#include "common/text/bounded.h"
#include "common/words/words.h"

#include <string.h>

#define append(out, ...) bounded_append(out, RESULT_TEXT, __VA_ARGS__)

static struct bidi_text list_name(const struct result_contest *c, uint16_t list,
                                  struct result_locale l)
{
	return bidi_isolate(result_list(c, list).name.in[l.names]);
}

/* --- headlines ------------------------------------------------------------------------------- */

static void say_funded(char out[static RESULT_TEXT], const struct result_contest *c,
                       struct result_locale l)
{
	uint16_t funded[LIMIT_OPTIONS];
	const unsigned int len = result_with_status(c, RESULT_ELECTED, funded);
	char spent[RULE_WORDS_TEXT], budget[RULE_WORDS_TEXT];

	if (len > 0)
		append(out, "", words_count(l.tag, "%u project is funded: %s of %s",
		                            "%u projects are funded: %s of %s", len), len,
		       rule_amount(spent, c->contest, result_spent(c), l.names, l.tag),
		       rule_amount(budget, c->contest, c->contest->outcome.budget.amount, l.names, l.tag));
}

static void say_seats(char out[static RESULT_TEXT], const struct result_contest *c,
                      struct result_locale l)
{
	uint16_t order[LIMIT_OPTIONS], len = result_lists(c, order);
	char first[RESULT_TEXT] = "", all[RESULT_TEXT] = "";
	unsigned int named = 0, more = 0;
	size_t bytes = 0;

	for (uint16_t i = 0; i < len; i++) {
		const uint32_t seats = c->settled.list[order[i]].seats;

		if (seats == 0)
			continue;
		bytes += strlen(list_name(c, order[i], l).text);
		if (named++ < RESULT_NAMES_MAX || bytes <= RESULT_LIST_BYTES)
			append(first, ", ", "%s %u", list_name(c, order[i], l).text, seats);
		else
			more++;
	}
	if (more > 0)
		append(all, "", words_in(l.tag, "%s and %u more"), first, more);
	if (named > 0)
		append(out, "", words_in(l.tag, "Seats: %s"), more > 0 ? all : first);
}

const char *result_rules_headline(char out[static RESULT_TEXT], const struct result_contest *c,
                                  struct result_locale l)
{
	out[0] = '\0';
	if (c->contest->outcome.budget.amount > 0)
		say_funded(out, c, l);
	else
		say_seats(out, c, l);
	return out;
}

/* --- labels ---------------------------------------------------------------------------------- */

/* Returns the untranslated label for why an option lost, or NULL if no special label applies. */
static const char *why_lost(const struct result_contest *c, enum result_reason reason)
{
	static const char *const WHY[RESULT_BY_REOPEN + 1] = {
		[RESULT_BY_TOO_FEW_VOTES] = WORDS("too few votes"), [RESULT_BY_CAP] = WORDS("passed over"),
		[RESULT_BY_RESERVED_SEAT] = WORDS("passed over"),
		[RESULT_BY_BUDGET] = WORDS("does not fit"),
		[RESULT_BY_STOP] = WORDS("count had stopped"),
		[RESULT_BY_THRESHOLD] = WORDS("below the threshold"),
	};

	return WHY[reason] == NULL && c->contest->outcome.budget.amount > 0 ? WORDS("not funded") :
	       WHY[reason];
}

const char *result_rules_label(const struct result_contest *c, uint16_t option,
                               struct result_locale l)
{
	const struct result_option *o = &c->option[option];

	if (!result_has_rules(c) || !c->has_outcome || c->outcome.kind != OUTCOME_DECIDED)
		return NULL;
	if (o->status == RESULT_ELECTED && manifest_has_closed_lists(c->contest))
		return "";   /* result_facts shows the list's seats instead */
	if (o->status == RESULT_ELECTED && c->contest->outcome.budget.amount > 0)
		return words_in(l.tag, "funded");
	if (o->status == RESULT_TIED && manifest_has_closed_lists(c->contest))
		return words_in(l.tag, "tied for a seat");
	if (ties_prospect(c, option) == TIE_WINS_ANYWAY)
		return result_has_things(c) ? words_in(l.tag, "chosen however the tie is settled") :
		       words_in(l.tag, "elected however the tie is settled");
	if (ties_prospect(c, option) == TIE_LOSES_ANYWAY)
		return "";
	if (o->status == RESULT_UNDECIDED && c->outcome.tied > 0)
		return words_in(l.tag, "depends on the tie");
	if (o->status == RESULT_NOT_ELECTED && why_lost(c, o->reason) != NULL)
		return words_in(l.tag, why_lost(c, o->reason));
	return NULL;
}

const char *result_facts(char out[static RESULT_TEXT], const struct result_contest *c,
                         uint16_t option, struct result_locale l)
{
	const struct outcome_rule *rule = &c->contest->outcome;
	const uint32_t seats = c->settled.list[option].seats;
	char amount[RULE_WORDS_TEXT];

	out[0] = '\0';
	if (manifest_has_closed_lists(c->contest) && seats > 0)
		append(out, "", words_count(l.tag, "%u seat", "%u seats", seats), seats);
	if (c->contest->lists != NULL)
		append(out, "", "%s", list_name(c, rule->apportion.list_of[option], l).text);
	if (rule->budget.amount > 0)
		append(out, "", "%s", rule_amount(amount, c->contest, rule->budget.costs[option], l.names,
		                                  l.tag));
	for (uint16_t i = 0, named = 0; i < rule->categories_len; i++)
		if (rule->categories[i].has[option] && named++ < RESULT_NAMES_MAX)
			append(out, ", ", "%s", bidi_isolate(c->contest->categories[i].name.in[l.names]).text);
	return out;
}

const char *result_list_label(char out[static RESULT_TEXT], const struct result_contest *c,
                              uint16_t list, struct result_locale l)
{
	const struct outcome_list *x = &c->settled.list[list];

	out[0] = '\0';
	if (c->is_annulled)
		return out;
	if (x->seats > 0)
		append(out, "", words_count(l.tag, "%u seat", "%u seats", x->seats), x->seats);
	if (x->vacant > 0)
		append(out, ", ", words_count(l.tag, "%u vacant", "%u vacant", x->vacant), x->vacant);
	if (x->reason == REASON_TIED)
		append(out, ", ", "%s", words_in(l.tag, "tied for a seat"));
	if (x->reason == REASON_BELOW_THRESHOLD)
		append(out, "", "%s", words_in(l.tag, "below the threshold"));
	return out;
}

const char *result_labelled_list(char out[static RESULT_TEXT], const struct result_contest *c,
                                 uint16_t list, struct result_locale l)
{
	char label[RESULT_TEXT];

	out[0] = '\0';
	append(out, "", "%s", list_name(c, list, l).text);
	if (result_list_label(label, c, list, l)[0] != '\0')
		append(out, " ", "(%s)", label);
	return out;
}
