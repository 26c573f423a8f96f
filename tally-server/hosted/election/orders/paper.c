/*
 * paper.c: the orders that check envelopes in and confirm the papers (docs/spec/paper.md).
 */
#include "tally-server/hosted/election/orders/order.h"

#include "common/define/names.h"
#include "common/text/nearest.h"
#include "common/text/search.h"
#include "tally-server/hosted/election/api/api_paper.h"
#include "tally-server/hosted/election/online/paper/paper.h"
#include "tally-server/hosted/election/online/paper/pile.h"
#include "tally-server/hosted/election/state/members.h"

#include <stdlib.h>
#include <string.h>

/* A search for a name reads the whole list, so one order stops after this time. */
enum { FIND_MS = 3000 };

/* --- finding the member who sent an envelope -------------------------------------------------- */

enum { SENDERS_NEAR_MAX = 5 };

/* What each word of a line adds to a member's likeness. */
enum { INITIAL = 1, SIMILAR_WORD = 3, SAME_WORD = 4, SAME_NUMBER = 6 };

static bool has_number(const struct member *who, const char *line)
{
	line += strspn(line, "# 0");
	return line[0] != '\0' && strcmp(who->label + strspn(who->label, "# 0"), line) == 0;
}

/* Is each of `words` a word of `text`?  Both come from search_words. */
static bool has_words(const char *text, const char *words)
{
	char padded[FOLD_BYTES + 2], word[FOLD_BYTES + 2];

	(void)snprintf(padded, sizeof(padded), " %s ", text);
	for (size_t len; *words != '\0'; words += len + (words[len] == ' ')) {
		len = strcspn(words, " ");
		(void)snprintf(word, sizeof(word), " %.*s ", (int)len, words);
		if (strstr(padded, word) == NULL)
			return false;
	}
	return true;
}

static bool has_name(const struct member *who, const char *words)
{
	char known[FOLD_BYTES];

	search_words(known, who->name, SEARCH_SHORT);
	if (known[0] == '\0' || !has_words(words, known))
		return false;
	search_words(known, FORMAT("%s %s", who->name, who->label), SEARCH_SHORT);
	return has_words(known, words);
}

static enum status refuse_several(const char *line, struct fault *fault)
{
	(void)fault_set(fault, ST_DUPLICATE, "\"%s\" matches more than one member", line);
	fault_next(fault, "Type only the member number or the email address.");
	return ST_DUPLICATE;
}

/* Like members_identify, but also accepts a whole name in any word order, with or without the
 * member number, and a number with '#' or leading zeros.  "#7" is line 7 only in a list without
 * member numbers.  A teller must confirm the match. */
static enum status senders_find(size_t *index, const struct members *m, const char *line,
                                struct fault *fault)
{
	char words[FOLD_BYTES], first[FOLD_BYTES];
	enum status st = ST_NOT_FOUND;
	bool has_numbers = false;

	for (size_t i = 0; i < m->count; i++)
		has_numbers = has_numbers || m->at[i].label[0] != '\0';
	if (!names_is_blank(line) &&
	    (line[0] != '#' || !has_numbers || members_find(m, line) < m->count) &&
	    (st = members_identify(index, m, line, fault)) != ST_NOT_FOUND)
		return st == ST_DUPLICATE && has_numbers ? refuse_several(line, fault) : st;
	search_words(words, line, SEARCH_SHORT);
	memcpy(first, words, strlen(words) + 1);
	first[strcspn(first, " ")] = '\0';
	for (size_t i = 0; i < m->count; i++) {
		const struct member *who = &m->at[i];
		/* This skips the slower has_name for most members. */
		const bool may_match = search_contains(who->name, first) ||
		                       search_contains(who->label, first);

		if (!has_number(who, line) && !(may_match && has_name(who, words)))
			continue;
		if (st == ST_OK)
			return refuse_several(line, fault);
		*index = i;
		st = ST_OK;
	}
	if (st == ST_NOT_FOUND) {
		(void)fault_set(fault, st, "no member has this name, number or address");
		fault_next(fault, "Check the spelling, or search the members.");
	}
	return st;
}

/* --- near matches ----------------------------------------------------------------------------- */

static unsigned long number_in(const char *text)
{
	return strtoul(text + strcspn(text, "0123456789"), NULL, 10);
}

static bool is_misspelt(const char *typed, const char *word)
{
	struct nearest n;

	nearest_init(&n, typed);
	nearest_offer(&n, word);
	return nearest_best(&n) != NULL;
}

static unsigned int rate_word(const char *typed, const char *name)
{
	char copy[FOLD_BYTES], *rest = memcpy(copy, name, strlen(name) + 1);
	const size_t len = strlen(typed);
	unsigned int best = 0;

	for (const char *word; len > 0 && (word = strsep(&rest, " ")) != NULL;) {
		const bool begins = strncmp(word, typed, len) == 0;

		if (len > 1 && strcmp(word, typed) == 0)
			return SAME_WORD;
		if (len > 2 && (begins || is_misspelt(typed, word)))
			best = SIMILAR_WORD;
		else if (begins && best == 0)
			best = INITIAL;
	}
	return best;
}

static unsigned int rate_member(const struct member *who, const char *line, const char *words)
{
	char name[FOLD_BYTES], copy[FOLD_BYTES], *rest = memcpy(copy, words, strlen(words) + 1);
	unsigned int sum = strchr(line, '@') != NULL && is_misspelt(line, who->address) ? SAME_WORD : 0;

	search_words(name, members_name(who), SEARCH_SHORT);
	for (const char *word; (word = strsep(&rest, " ")) != NULL;)
		sum += number_in(word) != 0 && number_in(word) == number_in(who->label) ?
		           SAME_NUMBER :
		           rate_word(word, name);
	return sum;
}

/* Lists the members whom the line may mean, the most likely first. Returns how many. */
static size_t senders_near(size_t index[static SENDERS_NEAR_MAX], const struct members *m,
                           const char *line)
{
	unsigned int likeness[SENDERS_NEAR_MAX] = { 0 };
	char words[FOLD_BYTES];
	size_t count = 0;

	memset(index, 0, SENDERS_NEAR_MAX * sizeof(*index));
	search_words(words, line, SEARCH_SHORT);
	for (size_t i = 0; i < m->count; i++) {
		const unsigned int own = rate_member(&m->at[i], line, words);

		for (size_t at = SENDERS_NEAR_MAX; at-- > 0 && likeness[at] < own;) {
			const bool moves = at > 0 && likeness[at - 1] < own;

			likeness[at] = moves ? likeness[at - 1] : own;
			index[at] = moves ? index[at - 1] : i;
		}
	}
	while (count < SENDERS_NEAR_MAX && likeness[count] >= SIMILAR_WORD &&
	       2 * likeness[count] > likeness[0])
		count++;
	return count;
}

/* --- the orders ------------------------------------------------------------------------------- */

static json_t *find_line(const struct api *a, const struct members *m, const char *line)
{
	struct fault fault = { 0 };
	size_t index[SENDERS_NEAR_MAX];
	json_t *answer, *near;

	if (senders_find(index, m, line, &fault) == ST_OK)
		return api_paper_member(a, m, index[0] + 1);
	near = json_array();
	for (size_t i = 0, count = senders_near(index, m, line); i < count; i++)
		json_append(near, api_paper_member(a, m, index[i] + 1));
	json_put(answer = api_explain(&fault), "near", near);
	return answer;
}

/* A member who got a new code after a mistaken check-in has a later line. */
static void hide_released(struct members *m, const struct election_dir *dir)
{
	struct envelopes list;

	if (envelopes_read(&list, dir, 0, NULL) == ST_OK)
		for (const struct paper_envelope *e = list.at; e < list.at + list.count; e++)
			if (e->state == ENVELOPE_RELEASED && e->member <= m->count)
				m->at[e->member - 1] = (struct member){ .address = "", .label = "", .name = "" };
	envelopes_free(&list);
}

/* Tellers can look members up only while they need to. */
enum status order_find_members(struct order_call *c, struct fault *fault)
{
	const json_t *lines = json_object_get(c->keys, "lines");
	struct members m = { .count = 0 };
	enum status st = c->role == BY_TELLER ? order_check_stage(c, WHILE_TYPING, fault) : ST_OK;

	if (st == ST_OK && c->role == BY_TELLER && c->facts.typing_ends == 0)
		st = fault_set(fault, ST_PHASE, "this election has no paper ballots");
	if (st == ST_OK && (st = members_read(&m, &c->o->dir, fault)) == ST_OK) {
		const uint64_t end_ms = clock_mono_ms() + FIND_MS;
		json_t *found = json_array();

		hide_released(&m, &c->o->dir);
		for (size_t i = 0; i < json_array_size(lines) && (i == 0 || clock_mono_ms() < end_ms); i++)
			json_append(found, find_line(c->api, &m, json_string_value(json_array_get(lines, i))));
		json_put(c->receipt, "found", found);
	}
	members_free(&m);
	return order_confirm(c, st, WORDS("Compare these members with the envelopes."));
}

/* An envelope that was refused may be tried again, and a mistaken one keeps its place. Returns
 * false if the member's line is being replaced. */
static bool add_envelope(struct envelopes *list, json_t *already, size_t member)
{
	struct paper_envelope *e = envelopes_find(list, member);
	const uint32_t place = e != NULL && e->state == ENVELOPE_MISTAKEN ? e->place : ROLL_NONE;

	if (e != NULL && e->state > ENVELOPE_MISTAKEN)
		return false;
	if (e != NULL && e->state <= ENVELOPE_ACCEPTED) {
		json_append(already, json_pack("{so so}", "member", api_integer(member), "time",
		                               api_time(60 * e->time)));
		return true;
	}
	if (e == NULL)
		e = &list->at[list->count++];
	*e = (struct paper_envelope){ member, ENVELOPE_WAITING, clock_unix_min(), place };
	return true;
}

enum status order_check_in(struct order_call *c, struct fault *fault)
{
	const json_t *numbers = json_object_get(c->keys, "members");
	json_t *already = json_array();
	struct members m = { .count = 0 };
	struct envelopes list;
	enum status st = envelopes_read(&list, &c->o->dir, json_array_size(numbers), fault);

	if (st == ST_OK)
		st = members_read(&m, &c->o->dir, fault);
	for (size_t i = 0; st == ST_OK && i < json_array_size(numbers); i++) {
		const size_t member = (size_t)json_integer_value(json_array_get(numbers, i));

		if (member < 1 || member > m.count || !add_envelope(&list, already, member))
			st = api_blame(c->api, FORMAT("/members/%zu", i),
			               fault_set(fault, ST_NOT_FOUND, "there is no such member"));
	}
	if (st == ST_OK)
		st = envelopes_save(&list, &c->o->dir, fault);
	json_put(c->receipt, "already", already);
	envelopes_free(&list);
	members_free(&m);
	return order_confirm(c, st, WORDS("Keep each envelope closed until it is shown as accepted."));
}

enum status order_mistaken_check_in(struct order_call *c, struct fault *fault)
{
	const bool wants_code = order_flag(c, "new_code");

	return order_confirm(c, mistakes_record(c->o, api_number(c->keys, "member"), wants_code, fault),
		wants_code ? WORDS("A new code was requested.") : WORDS("The check-in was corrected."));
}

enum status order_confirm_papers(struct order_call *c, struct fault *fault)
{
	const struct pile_counts n = pile_count(c->pile);

	if (n.untyped > 0 || api_number(c->keys, "entered") != n.entered ||
	    api_number(c->keys, "spoiled") != n.spoiled) {
		(void)fault_set(fault, ST_PHASE, "these numbers do not match the papers that were received "
		                "and typed");
		fault_next(fault, "Finish typing, wait a minute, and compare the numbers again.");
		return ST_PHASE;
	}
	return order_confirm(c, pile_confirm(&c->o->dir, n, api_number(c->keys, "invalid"),
	                                     envelope_text(&c->api->request, "organiser"), fault),
	                     WORDS("You have confirmed the numbers of papers."));
}
