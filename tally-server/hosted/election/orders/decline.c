/*
 * decline.c: the order that records that a winner declines, and shows beforehand what follows
 * (docs/spec/slate.md §3). A successor who keeps a later post declines the earlier one first.
 */
#include "tally-server/hosted/election/orders/order.h"

#include "common/explain/result_explain.h"

static struct amendment amendment_of(uint32_t post, uint32_t option, enum amendment_kind kind)
{
	return (struct amendment){ .type = TX_DECISION, .kind = kind, .contest = (uint16_t)post,
	                           .option = (uint16_t)option, .asked = clock_unix_min() };
}

/* The result after the successors in `keeps`, and then the winner, have declined. */
static enum status suppose(struct result **out, const struct order_call *c,
                           const struct amendments *keeps, const struct amendment *winner)
{
	enum status st = result_new(out, c->chain.election, false);

	for (const struct amendment *a = keeps->at; st == ST_OK && a < keeps->at + keeps->count; a++)
		st = result_decide(*out, DECISION_DECLINED, a->contest, a->option);
	return st != ST_OK ? st :
	       result_decide(*out, DECISION_DECLINED, winner->contest, winner->option);
}

/* Only somebody whom the decline would move up can be recorded as keeping their post. */
static enum status add_keeper(struct amendments *list, const struct result *r, const json_t *keeper,
                              const char *language, struct fault *fault)
{
	uint16_t post = MANIFEST_NONE, option = 0;

	while (result_next_mover(r, &post, &option))
		if (post == api_number(keeper, "question") && option == api_number(keeper, "option")) {
			struct amendment *a = &list->at[list->count++];

			*a = amendment_of(post, option, AMENDMENT_KEEP);
			(void)snprintf(a->text, sizeof(a->text), "%s", words_in(language, "This candidate "
			               "keeps the other post that they won."));
			return ST_OK;
		}
	return fault_set(fault, ST_FORMAT, "this candidate would not move up from another post");
}

static void add_line(void *lines, const char *text)
{
	json_append(lines, json_string(text));
}

/* The decline is not on the chain yet, so the notes have no decisions. */
static json_t *outcome_of(const struct result_contest *c, struct result_locale l)
{
	const struct result_lines notes = { add_line, json_array() };
	struct result_paragraph paragraph;
	const struct result_sentences sentences = result_paragraphs(&paragraph, &notes);
	char text[RESULT_TEXT];

	result_explain_outcome(&sentences, c, l);
	return json_pack("{ss ss so}", "text", c->contest->title.in[0], "outcome",
	                 result_headline(text, c, l), "notes", notes.ctx);
}

static void describe(json_t *receipt, const struct result *before, const struct result *after,
                     const struct amendment *winner, const char *language)
{
	const char *person = before->contests[winner->contest].contest->options[winner->option].person;
	json_t *changes = json_put(receipt, "changes", json_array());
	json_t *later = json_put(receipt, "later", json_array());
	json_t *movers = json_put(receipt, "movers", json_array());
	const struct manifest_contest *posts = after->manifest->contests;
	const struct result_locale l = { 0, language };
	uint16_t post = MANIFEST_NONE, option = 0;
	bool is_later = false;

	for (uint16_t k = 0; k < after->posts_len; k++) {
		const uint16_t i = after->manifest->counting_order[k];
		json_t *was = outcome_of(&before->contests[i], l), *is = outcome_of(&after->contests[i], l);

		if (!json_equal(json_object_get(was, "outcome"), json_object_get(is, "outcome")))
			json_append(changes, json_incref(is));
		json_decref(was);
		json_decref(is);
		if (is_later && manifest_find_person(&posts[i], person) != MANIFEST_NONE)
			json_append(later, json_string(posts[i].title.in[0]));
		is_later = is_later || i == winner->contest;
	}
	while (result_next_mover(after, &post, &option))
		json_append(movers, json_pack("{si si ss ss ss}", "question", post, "option", option,
			"name", posts[post].options[option].name.in[0], "to", posts[post].title.in[0], "from",
			posts[after->contests[post].moved_from[option]].title.in[0]));
}

/* Moving up cannot be undone, so it needs each successor's answer (slate.md 3.4). */
static enum status check_movers(const struct order_call *c, struct fault *fault)
{
	const json_t *mover, *answer;
	size_t i, k;

	json_array_foreach(json_object_get(c->receipt, "movers"), i, mover) {
		bool has_agreed = false;

		json_array_foreach(json_object_get(c->keys, "moves"), k, answer)
			has_agreed |= api_number(answer, "question") == api_number(mover, "question") &&
			              api_number(answer, "option") == api_number(mover, "option");
		if (!has_agreed)
			return api_blame(c->api, "/moves", fault_set(fault, ST_FORMAT, "%s is next, but holds "
			                 "another post. Ask which one they want.", json_text(mover, "name")));
	}
	return ST_OK;
}

static enum status check_winner(const struct order_call *c, struct result *r,
                                const struct amendment *a, struct fault *fault)
{
	const struct result_contest *post = a->contest < r->posts_len ? &r->contests[a->contest] : NULL;

	r->stated.things = online_things(c->o);
	if (post != NULL && a->option < post->contest->options_len && result_elects_people(post) &&
	    post->option[a->option].status == RESULT_ELECTED)
		return ST_OK;
	return api_blame(c->api, "/option",
	                 fault_set(fault, ST_FORMAT, "choose a candidate who is elected"));
}

static enum status decline(struct order_call *c, const struct result *before,
                           const struct amendment *winner, struct fault *fault)
{
	const json_t *keeps = json_object_get(c->keys, "keeps");
	struct amendments list = { .count = 0 };
	struct result *after = NULL;
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i <= json_array_size(keeps); i++) {
		result_free(after);
		if (suppose(&after, c, &list, winner) != ST_OK)
			st = api_no_memory(fault);
		else if (i < json_array_size(keeps))
			st = api_blame(c->api, "/keeps", add_keeper(&list, after, json_array_get(keeps, i),
			                                            c->o->language, fault));
	}
	if (st == ST_OK) {
		after->stated = before->stated;
		describe(c->receipt, before, after, winner, c->api->language);
	}
	result_free(after);
	if (st != ST_OK || order_flag(c, "preview") || (st = check_movers(c, fault)) != ST_OK)
		return st;
	list.at[list.count++] = *winner;
	return order_confirm_request(c, amendments_write(&list, &c->o->dir, fault),
	                             WORDS("The result is being updated, and members are told."));
}

enum status order_decline(struct order_call *c, struct fault *fault)
{
	struct amendment a = amendment_of(api_number(c->keys, "question"),
	                                  api_number(c->keys, "option"), AMENDMENT_DECLINE);
	struct result *before;
	enum status st;

	if (online_has_partners(c->o) && !c->chain.manifest->counts_again)
		return fault_set(fault, ST_PHASE, "the partners' servers stop after the result, so this "
		                 "cannot be added to it");
	if ((pending_read(&c->o->dir, 0) & (PENDING_LOT | PENDING_NOTICE | PENDING_DELETION)) != 0)
		return fault_set(fault, ST_PHASE, "an earlier request must be decided first");
	(void)snprintf(a.text, sizeof(a.text), "%s", api_is(c->keys, "reason", "") ?
	               words_in(c->o->language, "This candidate does not take up the seat.") :
	               json_text(c->keys, "reason"));
	if (result_new(&before, c->chain.election, false) != ST_OK)
		return api_no_memory(fault);
	if ((st = check_winner(c, before, &a, fault)) == ST_OK)
		st = decline(c, before, &a, fault);
	result_free(before);
	return st;
}
