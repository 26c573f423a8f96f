/*
 * terminal_members.c: the dialogue that loads the member list, shows every name, and lets the chair
 * correct it before the cards are made.
 */
#include "tally-server/hosted/election/meeting/terminal/terminal.h"

#include "common/base/file.h"
#include "common/prompt/answer.h"
#include "common/text/number.h"
#include "common/text/text.h"
#include "common/words/digits.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"
#include "tally-server/hosted/election/meeting/round/phones.h"
#include "tally-server/hosted/election/meeting/round/trustees.h"
#include "tally-server/officer/screening/list_doubts.h"

#include <stdlib.h>
#include <string.h>

enum { MEMBERS_MIN = MINIMUM_SMALL, LABEL_MIN = 12 };

enum status meeting_ask_shares(const struct meeting *h, const char *name, uint32_t *shares)
{
	char line[TALK_LINE];
	enum status st;
	struct fault fault;

	*shares = 1;
	if (!meeting_has_shares(h))
		return ST_OK;
	do
		st = talk_ask(line, "How many shares does %s have?", name);
	while (st == ST_OK &&
	       chair_explain(meeting_parse_shares(shares, h, line, &fault), &fault) != ST_OK);
	return st;
}

static enum status ask_shares(struct meeting *h)
{
	uint32_t weights[MEETING_MEMBERS];
	bool is_one = false, uses_shares = true;
	struct fault doubt;
	enum status st;

	if (!meeting_has_shares(h))
		return ST_OK;
	talk_say(TALK_PLAIN, "By this list some members have more votes than others. Each question can "
	                     "be counted by heads, by shares, or both. Where shares count, the result "
	                     "can show how somebody with many of them voted.");
	meeting_yes_means("", NULL);
	st = answer_word(&is_one, "To use the shares, press Enter. If everybody has one vote, type "
	                          "[one]");
	meeting_yes_means(NULL, NULL);
	for (unsigned int i = 0; i < h->members; i++)
		weights[i] = h->member[i].weight;
	if (st == ST_OK && !is_one && list_doubts_weights(weights, h->members, &doubt)) {
		talk_fault(&doubt);
		st = meeting_confirm(&uses_shares, talk_word("Use these shares anyway?"));
	}
	if (is_one || !uses_shares)
		meeting_ignore_shares(h);
	return st;
}

/* Parses a number of members, typed in place of a file name. Returns 0 if it is invalid. */
static unsigned int members_in(const char *line)
{
	uint64_t count;

	return number_decode(&count, line, strlen(line), MEETING_MEMBERS) == ST_OK &&
	       count >= MEMBERS_MIN ? (unsigned int)count : 0;
}

static enum status ask_list(struct meeting *h, struct findings *notes)
{
	char line[TALK_LINE], path[LIMIT_PATH_BYTES];
	enum status st;

	for (;;) {
		struct fault fault = { 0 };
		unsigned int count;

		if ((st = talk_ask(line, "Which file is the list of members? Drag it into this window. If "
		                   "you have no list, type the number of members")) != ST_OK)
			return st;
		notes->notes = 0;
		count = members_in(line);
		meeting_number_members(h, count);
		if (count > 0)
			return ST_OK;
		answer_file(line, h->start_folder.path);
		if (line[0] != '\0' && file_is_folder(line))
			talk_say(TALK_PLAIN, "This is a folder: name the file in it.");
		else if (line[0] == '\0' || realpath(line, path) == NULL)
			talk_say(TALK_PLAIN, "This file was not found.");
		else if (meeting_read_members(h, notes, path, &fault) == ST_OK)
			return ask_shares(h);
		else
			findings_say(notes, &fault);
		h->members = 0;
	}
}

enum { LABEL_BYTES = MEETING_LABEL + DIGITS_TEXT + MEETING_LABEL + 64 };

/* Formats a member's name, any shares, and whether they are absent or represented. */
static const char *describe(char out[static LABEL_BYTES], const struct meeting *h, bool has_shares,
                            const struct meeting_member *m)
{
	char shares[DIGITS_TEXT + 4] = "", figure[DIGITS_TEXT];

	if (has_shares)
		(void)snprintf(shares, sizeof(shares), " (%s)",
		               digits_text(figure, words_user_language(), m->weight, h->decimals));
	(void)snprintf(out, LABEL_BYTES, "%s%s%s%s", m->label, shares,
	               m->is_absent ? ": " : m->holder[0] != '\0' ? " → " : "",
	               m->is_absent ? talk_word("absent") : m->holder);
	return out;
}

/* Lists members in as many columns as the longest name allows, filling each column downwards. */
void meeting_list_members(const struct meeting *h)
{
	const unsigned int count = h->members;
	const size_t screen = meeting_screen_columns() - 1;
	const bool has_shares = meeting_has_shares(h);
	char label[LABEL_BYTES];
	size_t wide = LABEL_MIN, columns, rows;

	for (unsigned int i = 0; i < count; i++) {
		const char *text = describe(label, h, has_shares, &h->member[i]);
		const size_t width = text_width(text, strlen(text));

		wide = width > wide ? width : wide;
	}
	wide = wide + 6 > screen ? screen - 6 : wide;
	columns = screen / (wide + 6);
	rows = (count + columns - 1) / columns;
	for (size_t row = 0; row < rows; row++) {
		for (size_t at = row; at < count; at += rows) {
			printf("%5zu ", at + 1);
			meeting_put_label(stdout, describe(label, h, has_shares, &h->member[at]), wide);
		}
		putchar('\n');
	}
}

/* Waits if the next `lines` would push the lines shown so far off the screen. */
static enum status paginate(size_t *shown, size_t lines)
{
	char line[TALK_LINE];
	const bool is_full = *shown > 0 && *shown + lines > meeting_screen_rows();

	*shown = is_full ? lines : *shown + lines;
	return is_full ? talk_ask(line, "When you have read this, press Enter") : ST_OK;
}

/* Shows the notes about the member list. They come after the names, which may fill many screens,
 * and before the warning that the chair reads aloud. */
static enum status show_notes(const struct meeting *h, const struct findings *notes)
{
	enum { WIDTH = 68, FONT_LINES = 4, PAUSE_LINES = 2, CONSENT_LINES = 15, PHONES_LINES = 4 };
	size_t shown = notes->notes > 0 ? 1 + PAUSE_LINES : 0;
	enum status st = ST_OK;

	if (notes->notes > 0)
		talk_say(TALK_PLAIN, "Please check these notes on the list:");
	for (size_t i = 0; i < notes->notes && st == ST_OK; i++)
		if ((st = paginate(&shown, strlen(notes->note[i]) / WIDTH + 1)) == ST_OK)
			talk_say(TALK_LIST, "%s", notes->note[i]);
	for (unsigned int i = 0; i < h->members && st == ST_OK; i++)
		if (!meeting_has_font(h->member[i].label) && (st = paginate(&shown, FONT_LINES)) == ST_OK)
			meeting_check_font(h->member[i].label);
	if (st != ST_OK)
		return st;
	return paginate(&shown, CONSENT_LINES + (size_t)PHONES_LINES * (h->origin[0] != '\0') +
	                        (size_t)PHONES_LINES * h->has_phone_trustees);
}

static void remove_member(struct meeting *h, const char *typed)
{
	unsigned int card = 0;

	if (meeting_read_card(&card, h, typed))
		meeting_remove_member(h, card);
}

static enum status add(struct meeting *h, const char *name)
{
	uint32_t shares = 1;
	enum status st = name[0] == '\0' ? ST_OK : meeting_ask_shares(h, name, &shares);

	if (st == ST_OK && !meeting_add_member(h, name, shares))
		talk_say(TALK_PLAIN, "Add the name, for example: add Kim Lee");
	return st;
}

typedef enum status setting(struct meeting *h, const char *address, struct fault *fault);

static bool try_setting(struct meeting *h, setting *set, const char *address)
{
	struct fault fault = { 0 };

	if (set(h, address, &fault) == ST_OK)
		return true;
	talk_fault(&fault);
	return false;
}

/* One prompt lets the chair edit the members, set up phones and record consent. */
static enum status review(struct meeting *h, const struct findings *notes, struct fault *fault)
{
	enum { NOTHING, AGREED, OUT, ADD, PHONES, TRUSTEES };
	unsigned int which = OUT;
	char rest[TALK_LINE];
	enum status st = ST_OK;

	while (which != AGREED && st == ST_OK && (st = meeting_save(h, fault)) == ST_OK) {
		if (which == OUT || which == ADD) {
			talk_gap();
			talk_say(TALK_PLAIN, "Each of these %u gets a voting card:", h->members);
			meeting_list_members(h);
			if ((st = show_notes(h, notes)) != ST_OK)
				break;
			talk_gap();
		}
		if (which != NOTHING)
			meeting_show_warning(h);
		meeting_yes_means("yes", NULL);
		st = answer_menu(&which, rest, "If the list is right and all agree, type [yes]. To remove "
		                 "a member: [out] 7. To add one: [add] NAME. To vote on phones too: "
		                 "[phones] ADDRESS. After that, to keep the trustees' keys on their "
		                 "phones: [trustees]. If somebody objects, stop with Ctrl-C");
		meeting_yes_means(NULL, NULL);
		if (which == OUT)
			remove_member(h, rest);
		else if (which == ADD)
			st = add(h, rest);
		else if ((which == PHONES && !try_setting(h, meeting_use_phones, rest)) ||
		         (which == TRUSTEES && !try_setting(h, meeting_use_phone_trustees, rest)))
			which = NOTHING;
	}
	return st;
}

enum status meeting_ask_members(struct meeting *h, struct fault *fault)
{
	struct findings notes = { .notes = 0 };
	enum status st = ST_OK;

	if (h->is_rehearsal)
		return ST_OK;
	do {
		if (h->members < MEMBERS_MIN) {
			h->members = h->decimals = 0;
			if ((st = ask_list(h, &notes)) != ST_OK)
				break;
		}
		st = review(h, &notes, fault);
		if (st == ST_OK && h->members < MEMBERS_MIN)
			talk_say(TALK_WAIT, "This list has fewer than %d members.", MEMBERS_MIN);
		if (st != ST_OK && meeting_went_back() != BACK_NOT) {
			h->members = 0;
			st = ST_OK;
		}
	} while (st == ST_OK && h->members < MEMBERS_MIN);
	return st == ST_OK || fault->what[0] != '\0' ? st :
	       fault_set(fault, st, "the meeting was not started");
}
