/*
 * meeting_voters.c: reads the lines about each card from a meeting's codes, and from the state file
 * that meeting/agenda/state.c writes.
 */
#include "tally-server/hosted/election/backup/meeting_voters.h"

#include "crypto/hash.h"
#include "crypto/mem.h"

#include <string.h>

enum { FILE_BYTES_MAX = 1 << 24 };
enum { MEMBER, PROXY_NAME, PROXY_CARD, REVOKED, ATTENDANCE, CODE, FACTS };

/* In the order of the state file. */
static const char *const KEYWORDS[CODE] = { "member ", "by ", "holder ", "revoked", "absent " };
static const char *const CHANGES[FACTS] = {
	[MEMBER] = FAULT_TEXT("The member was added, or their name or voting right was changed."),
	[PROXY_NAME] = FAULT_TEXT("A proxy was given or ended."),
	[PROXY_CARD] = FAULT_TEXT("A proxy was given or ended."),
	[REVOKED] = FAULT_TEXT("A proxy was given or ended."),
	[ATTENDANCE] = FAULT_TEXT("The member arrived or left."),
	[CODE] = FAULT_TEXT("The card was replaced."),
};

struct lines {
	uint8_t *text;
	size_t len;
	char *rest;
};

struct voter_reader {
	struct lines state, codes;
	const char *fact[FACTS];   /* the current card's lines; "": it has no such line */
};

static void open_lines(struct lines *out, const struct dir *home, const char *name)
{
	if (dir_read(home, name, &out->text, &out->len, FILE_BYTES_MAX) != ST_OK)
		out->text = NULL;
	out->rest = (char *)out->text;
}

static void close_lines(struct lines *lines)
{
	wipe_and_free(lines->text, lines->len);
}

static bool begins_with(const struct lines *lines, const char *keyword)
{
	return lines->rest != NULL && strncmp(lines->rest, keyword, strlen(keyword)) == 0;
}

/* Returns false, with empty facts, after the last card. */
static bool read_card(struct voter_reader *r)
{
	while (r->state.rest != NULL && !begins_with(&r->state, KEYWORDS[MEMBER]))
		(void)strsep(&r->state.rest, "\n");
	for (size_t i = 0; i < CODE; i++)
		r->fact[i] = begins_with(&r->state, KEYWORDS[i]) ? strsep(&r->state.rest, "\n") : "";
	r->fact[CODE] = r->codes.rest != NULL ? strsep(&r->codes.rest, "\n") : "";
	return r->fact[MEMBER][0] != '\0';
}

/* The name follows the keyword and two numbers. */
static const char *name_in(const char *line)
{
	for (int i = 0; i < 3 && strchr(line, ' ') != NULL; i++)
		line = strchr(line, ' ') + 1;
	return line;
}

static enum status compare_card(const struct voter_reader *earlier,
                                const struct voter_reader *later, unsigned int card,
                                struct fault *fault)
{
	for (size_t i = 0; i < FACTS; i++) {
		const size_t len = strlen(later->fact[i]);

		if (len == strlen(earlier->fact[i]) && mem_is_equal(earlier->fact[i], later->fact[i], len))
			continue;
		(void)fault_set(fault, ST_DENIED, "a later change to card %u (%s) cannot be applied to "
		                "that state of the meeting", card, name_in(later->fact[MEMBER]));
		fault_why(fault, "%s", fault_word(CHANGES[i]));
		return ST_DENIED;
	}
	return ST_OK;
}

enum status meeting_voters_compare(const struct dir *earlier, const struct dir *later,
                                   struct fault *fault)
{
	struct voter_reader r[2];
	enum status st = ST_OK;
	bool has_more = true;

	for (size_t i = 0; i < 2; i++) {
		open_lines(&r[i].state, i == 0 ? earlier : later, MEETING_STATE);
		open_lines(&r[i].codes, i == 0 ? earlier : later, LAYOUT_CODES);
	}
	for (unsigned int card = 1; st == ST_OK && has_more; card++) {
		has_more = read_card(&r[0]);
		(void)read_card(&r[1]);   /* if only one list has ended, the facts differ */
		st = compare_card(&r[0], &r[1], card, fault);
	}
	for (size_t i = 0; i < 2; i++) {
		close_lines(&r[i].state);
		close_lines(&r[i].codes);
	}
	return st;
}

uint64_t meeting_voters_stamp(const struct dir *home)
{
	struct voter_reader r = { .codes.rest = NULL };
	uint8_t digest[HASH256_BYTES];
	uint64_t stamp;
	struct hash h;

	open_lines(&r.state, home, MEETING_STATE);
	if (r.state.text == NULL)
		return 0;
	hash256_purpose(&h, "snapshot");
	while (read_card(&r))
		for (size_t i = 0; i < ATTENDANCE; i++)
			hash_field_text(&h, r.fact[i]);
	close_lines(&r.state);
	hash256_final(&h, digest);
	memcpy(&stamp, digest, sizeof(stamp));
	return stamp;
}
