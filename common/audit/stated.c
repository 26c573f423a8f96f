/*
 * stated.c: reads, writes and words the publisher's statements.
 */
#include "common/audit/stated.h"

#include "common/base/limits.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { GAPS = STATED_COUNTS, DOUBTED, THINGS, DIGITS_MAX = 9 };

static const char *const KEYS[] = {
	[STATED_UNREACHED] = "unreached=",
	[STATED_REMOVED] = "removed=",
	[STATED_PRINTED] = "printed=",
	[STATED_REDIRECTED] = "redirected=",
	[STATED_BLOCKED] = "blocked=",
	[THINGS] = "things=",
	[STATED_SPOILED] = "spoiled=",
	[STATED_UNTYPED] = "untyped=",
	[STATED_UNOPENED] = "unopened=",
	[STATED_CONFIRMERS] = "confirmers=",
	[GAPS] = "gaps=",
	[DOUBTED] = "doubted=",
	[STATED_MISTAKEN] = "mistaken=",
	[STATED_SURPLUS] = "surplus=",
	[STATED_INVALID] = "invalid=",
	[STATED_RESTORES] = "restores=",
	[STATED_LOST] = "lost=",
	[STATED_UNCONFIRMED] = "unconfirmed=",
	[STATED_STOPPED] = "stopped=",
	[STATED_INTERRUPTED] = "interrupted=",
	[STATED_LAST_HOUR] = "last-hour=",
};

static bool parse_item(struct stated *s, const char *item, size_t len)
{
	for (unsigned int key = 0; key <= THINGS; key++) {
		const size_t at = strlen(KEYS[key]);
		uint32_t n;

		if (len <= at || len > at + DIGITS_MAX || strncmp(item, KEYS[key], at) != 0 ||
		    strspn(item + at, "0123456789") != len - at)
			continue;
		n = (uint32_t)strtoul(item + at, NULL, 10);
		if (key <= GAPS)
			*(key == GAPS ? &s->gaps : &s->count[key]) = n;
		else if (n >= 1 && n <= LIMIT_CONTESTS)
			*(key == THINGS ? &s->things : &s->doubted) |= 1ULL << (n - 1);
		else
			return false;
		return true;
	}
	return false;
}

enum status stated_parse(struct stated *s, const char *list, struct fault *fault)
{
	struct stated read = *s;

	for (size_t len; *list != '\0'; list += len + (list[len] == ',')) {
		len = strcspn(list, ",");
		if (parse_item(&read, list, len))
			continue;
		(void)fault_set(fault, ST_USAGE, "--stated cannot be read from \"%s\" on", list);
		fault_next(fault, "Write a list like printed=3,blocked=1. The manual page has all keys.");
		return ST_USAGE;
	}
	*s = read;
	return ST_OK;
}

bool stated_has_losses(const struct stated *s)
{
	return s->count[STATED_RESTORES] > 0 || s->count[STATED_LOST] > 0;
}

const char *stated_format(char out[static STATED_TEXT], const struct stated *s)
{
	size_t at = (size_t)snprintf(out, STATED_TEXT, "%s%u", KEYS[GAPS], s->gaps);

	for (unsigned int key = 0; key < STATED_COUNTS; key++)
		at += (size_t)snprintf(out + at, STATED_TEXT - at, ",%s%u", KEYS[key], s->count[key]);
	for (unsigned int key = DOUBTED; key <= THINGS; key++)
		for (unsigned int i = 0; i < LIMIT_CONTESTS; i++)
			if ((key == THINGS ? s->things : s->doubted) >> i & 1)
				at += (size_t)snprintf(out + at, STATED_TEXT - at, ",%s%u", KEYS[key], i + 1);
	return out;
}

/* Returns a printf format that may take n. */
static const char *format_of(enum stated_count which, uint32_t n, const char *tag)
{
	switch (which) {
	case STATED_RESTORES:
		return words_in(tag, "The server was restored from a backup or cannot rule that out, and "
		                "votes may have been lost.");
	case STATED_LOST:
		return words_count(tag, "At least %u ballot was lost. Its voter may have cast another that "
		                   "counts.", "At least %u ballots were lost. Their voters may have cast "
		                   "others that count.", n);
	case STATED_STOPPED:
		return words_in(tag, "The server's operator stopped the election for a time, which may "
		                "have kept members from voting.");
	case STATED_INTERRUPTED:
		return words_count(tag, "Voting at this server was interrupted for about %u minute.",
		                   "Voting at this server was interrupted for about %u minutes.", n);
	case STATED_LAST_HOUR:
		return words_count(tag, "About %u minute of the last hour of voting was lost.",
		                   "About %u minutes of the last hour of voting were lost.", n);
	case STATED_UNREACHED:
		return words_count(tag,
			"At least %u member never got a voting code, or a new one that was requested.",
			"At least %u members never got a voting code, or a new one that was requested.", n);
	case STATED_REMOVED:
		return words_count(tag, "The organiser removed %u member from the list.",
		                   "The organiser removed %u members from the list.", n);
	case STATED_PRINTED:
		return words_count(tag, "The organiser printed %u voting code for a letter.",
		                   "The organiser printed %u voting codes for letters.", n);
	case STATED_REDIRECTED:
		return words_count(tag, "The organiser had %u voting code sent to another address.",
		                   "The organiser had %u voting codes sent to other addresses.", n);
	case STATED_BLOCKED:
		return words_count(
			tag, "The organiser blocked %u voting code. Replacing a code always blocks it.",
			"The organiser blocked %u voting codes. Replacing a code always blocks it.", n);
	case STATED_SPOILED:
		return words_count(tag, "%u paper ballot was spoiled.", "%u paper ballots were spoiled.",
		                   n);
	case STATED_UNTYPED:
		return words_count(tag, "%u paper ballot was not typed in time, and is NOT counted.",
		                   "%u paper ballots were not typed in time, and are NOT counted.", n);
	case STATED_UNOPENED:
		return words_count(tag,
			"%u further envelope was refused, for example after an online vote.",
			"%u further envelopes were refused, for example after an online vote.", n);
	case STATED_CONFIRMERS:
		return words_count(tag, "%u organiser confirmed the numbers of paper ballots.",
		                   "%u organisers confirmed the numbers of paper ballots.", n);
	case STATED_UNCONFIRMED:
		return words_count(tag,
			"%u member may not have received a voting code, because a server failed.",
			"%u members may not have received a voting code, because a server failed.", n);
	case STATED_MISTAKEN:
		return words_count(tag, "%u member was checked in by mistake, and sent no paper ballot.",
		                   "%u members were checked in by mistake, and sent no paper ballot.", n);
	case STATED_SURPLUS:
		return words_count(tag, "%u more paper ballot was recorded than envelopes were accepted.",
		                   "%u more paper ballots were recorded than envelopes were accepted.", n);
	case STATED_INVALID:
		return words_count(tag, "%u answer on paper was invalid, and counts as blank.",
		                   "%u answers on paper were invalid, and count as blank.", n);
	case STATED_COUNTS:
		break;
	}
	return "";
}

const char *stated_sentence(char out[static STATED_TEXT], const struct stated *s,
                            enum stated_count which, const char *tag)
{
	out[0] = '\0';
	if (s->count[which] > 0)
		(void)snprintf(out, STATED_TEXT, format_of(which, s->count[which], tag), s->count[which]);
	return out;
}
