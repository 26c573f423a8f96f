/*
 * senders.c: matches what members write on envelopes with the member list.
 */
#include "tally-server/host/online/paper/senders.h"

#include "common/define/names.h"
#include "common/text/search.h"

#include <string.h>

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

enum status senders_find(size_t *index, const struct members *m, const char *line,
                         struct fault *fault)
{
	enum status st = names_is_blank(line) ? ST_NOT_FOUND : members_identify(index, m, line, fault);
	char words[FOLD_BYTES], first[FOLD_BYTES];

	/* members_identify reads "#7" as line 7, but another member may have the number 7. */
	if (st != ST_NOT_FOUND && (line[0] != '#' || members_find(m, line) < m->count))
		return st;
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
		if (st == ST_OK && *index != i) {
			(void)fault_set(fault, ST_DUPLICATE, "\"%s\" matches more than one member", line);
			fault_next(fault, "Type only the member number or the email address.");
			return ST_DUPLICATE;
		}
		*index = i;
		st = ST_OK;
	}
	if (st == ST_NOT_FOUND) {
		(void)fault_set(fault, st, "no member has this name, number or address");
		fault_next(fault, "Check the spelling, or search the members.");
	}
	return st;
}
