/*
 * members.c: loads and edits the member list, and counts the cards in use.
 */
#include "tally-server/hosted/election/meeting/logic/members.h"

#include "common/text/clean.h"
#include "common/text/search.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/voters_line.h"
#include "tally-server/officer/screening/proxies.h"

#include <stdio.h>
#include <string.h>

bool meeting_add_member(struct meeting *h, const char *label, unsigned int weight)
{
	struct meeting_member *m = &h->member[h->members];
	const size_t len = strlen(label), take = text_fit(label, len, MEETING_LABEL - 4);

	if (h->members == MEETING_MEMBERS || label[0] == '\0')
		return false;
	*m = (struct meeting_member){ .weight = weight };
	(void)snprintf(m->label, MEETING_LABEL, "%.*s%s", (int)take, label, take < len ? "…" : "");
	(void)clean_line(m->label);   /* the chair sees the result */
	h->members++;
	return true;
}

/* --- reading --------------------------------------------------------------------------------- */

/* A membership number follows the name, so that it is not taken for the number of the card. */
bool meeting_enter_member(struct meeting *h, const char *name, const char *number,
                          unsigned int weight)
{
	char label[VOTERS_NAME_BYTES + VOTERS_NOTE_MAX + 4];

	(void)snprintf(label, sizeof(label), number[0] == '\0' || name[0] == '\0' ? "%s%s" : "%s [%s]",
	               name, number);
	if (label[0] == '\0')
		(void)snprintf(label, sizeof(label), "%s %u", talk_word("Member"), h->members + 1);
	return meeting_add_member(h, label, weight);
}

void meeting_enter_proxy(void *meeting, size_t member, size_t holder, const char *name)
{
	struct meeting *h = meeting;
	struct meeting_member *m;

	if (member == 0 || member > h->members || holder > h->members || holder == member)
		return;
	m = &h->member[member - 1];
	name = holder != 0 ? h->member[holder - 1].label : name;
	(void)snprintf(m->holder, MEETING_LABEL, "%.*s",
	               (int)text_fit(name, strlen(name), MEETING_LABEL - 1), name);
	(void)clean_line(m->holder);   /* the chair sees the result */
	m->holder_card = (unsigned int)holder;
}

static enum status take_voters(struct meeting *h, const struct voters *v)
{
	for (size_t i = 0; i < v->count; i++) {
		const char *note = v->list[i].note;
		char name[VOTERS_NAME_BYTES];

		voters_name(name, v, &v->list[i]);
		if (name[0] == '\0' && note[0] == '\0' && v->table != NULL)
			(void)emails_get(name, v, v->list[i].row);   /* "" if the row has no address */
		if (!meeting_enter_member(h, name, note, v->list[i].weight))
			return ST_LIMIT;
		h->decimals = v->list[i].decimals;
	}
	return ST_OK;
}

enum status meeting_read_members(struct meeting *h, struct findings *found, const char *path,
                                 struct fault *fault)
{
	struct voters v;
	enum status st = voters_read_members(&v, path, fault);

	h->members = 0;
	if (st == ST_OK && (st = take_voters(h, &v)) != ST_OK)
		(void)fault_set(fault, st, "A meeting can have at most %d members.", MEETING_MEMBERS);
	else if (st == ST_OK && h->members < meeting_fewest_voters(h))
		st = fault_set(fault, ST_RANGE, "This list has fewer than %d members.",
		               (int)meeting_fewest_voters(h));
	if (st == ST_OK)
		proxies_find(&v, &v.found, meeting_enter_proxy, h);
	*found = v.found;
	voters_free(&v);
	return st;
}

/* --- editing, searching and counting ---------------------------------------------------------- */

void meeting_number_members(struct meeting *h, unsigned int count)
{
	for (unsigned int i = 1; i <= count; i++)
		(void)meeting_add_member(h, FORMAT("%s %u", talk_word("Member"), i), 1);
}

void meeting_remove_member(struct meeting *h, unsigned int card)
{
	chair_say(TALK_OK, "%s gets no card.", h->member[card].label);
	for (struct meeting_member *m = h->member; m < h->member + h->members; m++)
		if (m->holder_card > card)   /* a holder who is removed becomes a guest */
			m->holder_card = m->holder_card == card + 1 ? 0 : m->holder_card - 1;
	h->members--;
	memmove(&h->member[card], &h->member[card + 1], (h->members - card) * sizeof(h->member[0]));
}

void meeting_ignore_shares(struct meeting *h)
{
	h->decimals = 0;
	for (unsigned int i = 0; i < h->members; i++)
		h->member[i].weight = 1;
}

enum status meeting_parse_shares(uint32_t *shares, const struct meeting *h, const char *text,
                                 struct fault *fault)
{
	unsigned int decimals;

	if (voters_line_number(shares, &decimals, text) == ST_OK && decimals <= h->decimals) {
		for (; decimals < h->decimals && *shares <= LIMIT_WEIGHT; decimals++)
			*shares *= 10;
		if (*shares <= LIMIT_WEIGHT)
			return ST_OK;
	}
	return chair_refuse(fault, "Type the number in the same form as in the list of members.");
}

static enum meeting_match match_form(const char *name, const char *typed, enum search_form form)
{
	char folded[FOLD_BYTES], words[FOLD_BYTES], padded[FOLD_BYTES + 2], *at = words;

	search_words(folded, name, form);
	search_words(words, typed, form);
	if (words[0] == '\0')
		return MATCH_NONE;
	if (strcmp(folded, words) == 0)
		return fold_is_same(name, typed) ? MATCH_EXACT : MATCH_WORDS;
	(void)snprintf(padded, sizeof(padded), " %s ", folded);
	for (const char *word; (word = strsep(&at, " ")) != NULL;) {
		(void)snprintf(folded, sizeof(folded), " %.*s ", FOLD_BYTES - 3, word);
		if (strstr(padded, folded) == NULL)
			return MATCH_NONE;
	}
	return MATCH_PART;
}

enum meeting_match meeting_match_name(const char *name, const char *typed)
{
	const enum meeting_match one = match_form(name, typed, SEARCH_SHORT);
	const enum meeting_match other = match_form(name, typed, SEARCH_LONG);

	return one > other ? one : other;
}

unsigned int meeting_match_members(bool is_match[static MEETING_MEMBERS], const struct meeting *h,
                                   const char *typed)
{
	enum meeting_match best = MATCH_PART;
	unsigned int count = 0;

	for (unsigned int i = 0; i < h->members; i++) {
		const enum meeting_match match = meeting_match_name(h->member[i].label, typed);

		best = match > best ? match : best;
	}
	for (unsigned int i = 0; i < h->members; i++)
		count += is_match[i] = meeting_match_name(h->member[i].label, typed) == best;
	return count;
}

bool meeting_has_shares(const struct meeting *h)
{
	for (unsigned int i = 0; i < h->members; i++)
		if (h->member[i].weight != 1)
			return true;
	return false;
}

unsigned int meeting_entitled_count(const struct meeting *h)
{
	unsigned int excluded = 0;

	for (unsigned int i = 0; i < h->members; i++)
		excluded += h->member[i].is_excluded;
	return h->members - excluded;
}

unsigned int meeting_count_unblocked(const struct meeting *h)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < h->members; i++)
		count += !h->member[i].is_excluded && !h->member[i].is_blocked;
	return count;
}

struct meeting_attendance meeting_attendance(const struct meeting *h)
{
	const unsigned int all = meeting_count_unblocked(h);

	if (h->corrected.members > 0)
		return h->corrected;
	return (struct meeting_attendance){ .members = h->members,
		                                .present = h->uncollected > all ? 0 : all - h->uncollected,
		                                .uncollected = h->uncollected,
		                                .is_stated = h->has_attendance };
}

unsigned int meeting_present_count(const struct meeting *h)
{
	return meeting_attendance(h).present;
}

unsigned int meeting_fewest_voters(const struct meeting *h)
{
	return h->stated_minimum > 0 ? h->stated_minimum : MINIMUM_SMALL;
}

uint64_t meeting_entitled_shares(const struct meeting *h)
{
	uint64_t sum = 0;

	for (const struct meeting_member *m = h->member; m < h->member + h->members; m++)
		sum += m->is_excluded ? 0 : m->weight;
	return sum;
}

uint64_t meeting_present_shares(const struct meeting *h)
{
	uint64_t sum = 0;

	for (const struct meeting_member *m = h->member; m < h->member + h->members; m++)
		sum += m->is_excluded || m->is_blocked ? 0 : m->weight;
	return sum;
}
