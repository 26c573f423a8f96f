/*
 * senders.c: matches what members write on envelopes with the member list.
 */
#include "tally-server/hosted/election/online/paper/senders.h"

#include "common/define/names.h"
#include "common/text/nearest.h"
#include "common/text/search.h"

#include <stdlib.h>
#include <string.h>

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

enum status senders_find(size_t *index, const struct members *m, const char *line,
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
		sum += number_in(word) != 0 && number_in(word) == number_in(who->label) ? SAME_NUMBER :
		       rate_word(word, name);
	return sum;
}

size_t senders_near(size_t index[static SENDERS_NEAR_MAX], const struct members *m,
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
