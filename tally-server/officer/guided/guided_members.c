/*
 * guided_members.c: asks the registrar who may vote: for a list, or only for the number of members
 * if the cards have no names (guided.h).
 */
#include "tally-server/officer/guided/guided.h"

#include "common/base/file.h"
#include "common/define/paper_record.h"
#include "common/prompt/answer.h"
#include "common/prompt/platform.h"
#include "common/prompt/prompt.h"
#include "common/text/fold.h"
#include "common/words/words.h"
#include "tally-server/officer/cards/bag.h"
#include "tally-server/officer/screening/list_doubts.h"

#include <stdio.h>
#include <stdlib.h>

enum { LEFT_OUT_SHOWN = 5 };

/* --- a list ---------------------------------------------------------------------------------- */

/* Shows the notes on the list. If rows were left out, for example as totals or comments, asks
 * whether any of them is a voter. Returns ST_AGAIN if so, because the list must then be
 * corrected. */
static enum status ask_left_out(const struct voters *v)
{
	const struct findings *f = &v->found;
	bool is_voter = false;
	enum status st = ST_OK;

	for (size_t i = 0; i < f->notes; i++)
		talk_say(TALK_LIST, "%s", f->note[i]);
	if (f->left_out > 0) {
		talk_say(TALK_WAIT,
		         words_count(words_locale(), "%zu row does not look like a voter and was left out.",
		                     "%zu rows do not look like voters and were left out.", f->left_out),
		         f->left_out);
		for (size_t row = 0, shown = 0; v->table != NULL && row < v->rows; row++)
			if (v->fate[row] >= FATE_COMMENT && v->fate[row] <= FATE_NO_PERSON &&
			    shown++ < LEFT_OUT_SHOWN)
				voters_say_row(v, row);
		st = answer_word(&is_voter, "If one of them is a voter, type [voter]. Otherwise press "
		                            "Enter");
	}
	if (st == ST_OK && is_voter)
		talk_say(TALK_PLAIN, "Give this voter a number that contains at least one digit, save the "
		                     "file, and choose it again.");
	return is_voter ? ST_AGAIN : st;
}

/* Leaves the path empty if the user goes back. */
static enum status ask_path(char path[static TALK_LINE])
{
	return platform_ask_spreadsheet(
		path,
		WORDS("Which file is the list of voters? Use a spreadsheet (.xlsx, .ods or .csv) with a "
	          "heading row and a column of voter numbers."),
		WORDS("Which file is the list of voters? Use a spreadsheet (.xlsx, .ods or .csv) with a "
	          "heading row and a column of voter numbers. Drag it into this window"));
}

/* Asks until a list can be read, beginning with out->path unless that is "".  ST_AGAIN: the user
 * just pressed Enter. */
static enum status ask_list(struct members *out, const struct manifest *m, struct fault *fault)
{
	const struct voters_config config = { .source = FROM_DIALOGUE,
		                                  .may_ask = true,
		                                  .is_screened = true,
		                                  .has_unnamed_cards = out->has_bag };
	struct voters *v = &out->list;
	char *path = out->path;
	enum status st;

	for (;; path[0] = '\0') {
		if (path[0] == '\0' && (st = ask_path(path)) != ST_OK)
			return fault_set(fault, st, "no cards were made");
		if (path[0] == '\0')
			return ST_AGAIN;
		answer_file(path, NULL);
		if (!file_is_there(path)) {
			talk_say(TALK_PLAIN, "That file was not found.");
			continue;
		}
		if ((st = voters_read(v, m, path, &config, fault)) == ST_DENIED) {
			voters_free(v);
			return fault_set(fault, st, "no cards were made");
		}
		/* Duplicates are listed with the other mistakes, so that one correction is enough. */
		if ((st == ST_OK || (st == ST_FORMAT && v->found.mistakes > 0)) &&
		    voters_check_notes(v, path, &config, fault) != ST_OK)
			st = ST_DUPLICATE;
		if (st != ST_OK)
			findings_say(&v->found, fault);
		else if ((st = ask_left_out(v)) != ST_AGAIN)
			return st == ST_OK ? ST_OK : fault_set(fault, st, "no cards were made");
		voters_free(v);
	}
}

/* --- numbers --------------------------------------------------------------------------------- */

static bool is_word(const char *line, const char *word)
{
	return fold_is_same(line, word) || fold_is_same(line, talk_word(word));
}

/* `line` receives what was typed, or the word of the chosen item.  ST_AGAIN: Back. */
static enum status ask_number(char line[static TALK_LINE], const struct manifest *m, uint16_t style,
                              bool offers_names)
{
	const struct prompt_item others[] = {
		{ .word = talk_word("list"),
		  .label = talk_word("Use a list of members, and get a register to sign") },
		{ .word = talk_word("named"),
		  .label = talk_word("Use named cards in envelopes, which can be replaced if lost") },
	};
	const size_t count = style > 0 ? 0 : 1 + (size_t)offers_names;
	char question[2 * TALK_LINE];
	struct prompt_menu menu = { question, others, count, .current = count, .takes_text = true };
	enum status st;

	if (m->styles_len == 1)
		(void)snprintf(question, sizeof(question), "%s",
		               talk_word("How many members may vote? Type the number"));
	else
		(void)snprintf(question, sizeof(question),
		               talk_word("How many members may vote in \"%s\"? Type the number"),
		               bag_label(m, style).text);
	line[0] = '\0';
	if (count == 0)
		return prompt_field(line, question, false);
	if ((st = prompt_menu(&menu)) == ST_OK)
		(void)snprintf(line, TALK_LINE, "%s",
		               menu.verb == PROMPT_CHOOSE ? others[menu.current].word : menu.typed);
	return st;
}

/* Says why, if so few members cannot have a paper record. */
static bool refuses_number(const struct manifest *m, uint16_t style, size_t number)
{
	size_t members[LIMIT_STYLES] = { 0 };
	struct fault fault = { 0 };

	members[style] = number;
	if (paper_record_check_members(m, members, &fault) == ST_OK)
		return false;
	talk_fault(&fault);
	return true;
}

/* Asks for each district's number, unless the user turns to a list.  *total is then 0, and
 * out->path has the list's name if that was given.  ST_AGAIN: the user just pressed Enter. */
static enum status ask_numbers(struct members *out, uint64_t *total, const struct manifest *m,
                               bool offers_names)
{
	char *line = out->path;
	unsigned long number;
	enum status st;

	for (uint16_t style = 0; style < m->styles_len;) {
		if ((st = ask_number(line, m, style, offers_names)) == ST_AGAIN && style > 0) {
			*total -= out->count[--style];
			out->count[style] = 0;
			continue;
		}
		if (st != ST_OK || line[0] == '\0')
			return st == ST_OK ? ST_AGAIN : st;
		if (talk_number(&number, line, "") && refuses_number(m, style, number))
			continue;
		if (talk_number(&number, line, "") &&
		    (number > 0 || *total > 0 || style + 1 < m->styles_len) &&
		    *total + number + manifest_vacant_count(m) <= LIMIT_VOTERS) {
			*total += out->count[style++] = (uint32_t)number;
			continue;
		}
		if (style == 0 &&
		    (is_word(line, WORDS("list")) || (offers_names && is_word(line, WORDS("named"))))) {
			out->has_bag = is_word(line, "list");
			line[0] = '\0';
			return ST_OK;
		}
		answer_file(line, NULL);
		if (style == 0 && file_is_there(line))
			return ST_OK;
		talk_say(TALK_PLAIN, "Please type a number from 1 to %u, or just press Enter.",
		         (unsigned int)(LIMIT_VOTERS - manifest_vacant_count(m) - *total));
	}
	return ST_OK;
}

/* --- either ---------------------------------------------------------------------------------- */

/* ST_AGAIN: the registrar does not accept the risk. */
static enum status ask_risk(const struct fault *doubt)
{
	bool is_accepted;
	enum status st;

	talk_fault(doubt);
	st = answer_word(&is_accepted, "To make no cards yet, press Enter. To accept this risk, type "
	                               "[anyway]");
	return st == ST_OK && !is_accepted ? ST_AGAIN : st;
}

static enum status ask_about_list(const struct voters *v, uint64_t members,
                                  const struct manifest *m)
{
	struct fault doubt;
	const enum status st = list_doubts_too_few(m, members, &doubt) ? ask_risk(&doubt) : ST_OK;

	return st == ST_OK && list_doubts_voters(v, &doubt) ? ask_risk(&doubt) : st;
}

static enum status ask_members(struct members *out, const struct manifest *m,
                               enum card_choice cards, struct fault *fault)
{
	uint64_t total = 0;
	enum status st = ST_OK;

	*out = (struct members){ .has_bag = cards != CARDS_NAMED };
	if (cards == CARDS_UNDECIDED)
		talk_say(TALK_PLAIN, "Each member signs the register, and draws a card without a name from "
		                     "a bag.");
	if (out->has_bag && (st = ask_numbers(out, &total, m, cards == CARDS_UNDECIDED)) != ST_OK)
		return st == ST_AGAIN ? st : fault_set(fault, st, "no cards were made");
	if (cards != CARDS_NAMED)
		prompt_allow_back();
	if (total == 0 && (st = ask_list(out, m, fault)) != ST_OK)
		return st;
	if (!m->rehearsal && (st = ask_about_list(&out->list, total + out->list.count, m)) != ST_OK)
		return st == ST_AGAIN ? st : fault_set(fault, st, "no cards were made");
	for (size_t i = 0; i < out->list.count; i++)
		out->count[out->list.list[i].style]++;
	return out->has_bag ? bag_fill(&out->bag, m, out->count, fault) : ST_OK;
}

enum status guided_ask_members(struct members *out, const struct manifest *m,
                               enum card_choice cards, struct fault *fault)
{
	enum status st;

	while (prompt_went_back(st = ask_members(out, m, cards, fault))) {
		guided_free_members(out);
		*fault = (struct fault){ .st = ST_OK };
	}
	return st;
}

const struct voters *guided_holders(const struct members *all)
{
	return all->has_bag ? &all->bag : &all->list;
}

void guided_free_members(struct members *all)
{
	register_lines_free(&all->lines);
	voters_free(&all->list);
	voters_free(&all->bag);
}

uint64_t guided_weights(const struct voters *v)
{
	uint64_t sum = 0;

	for (size_t i = 0; i < v->count; i++)
		sum += v->list[i].weight;
	return sum;
}
