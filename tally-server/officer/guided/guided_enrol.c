/*
 * guided_enrol.c: the registrar's step of the guided workflow, which turns the list of voters into
 * the roll and printed voting cards.
 */
#include "tally-server/officer/cards/card_files.h"
#include "tally-server/officer/cards/folder.h"
#include "tally-server/officer/register/voters.h"
#include "tally-server/officer/guided/guided.h"

#include "common/base/file.h"
#include "common/desk/memo.h"
#include "common/desk/motion.h"
#include "common/prompt/platform.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/officer/papers/papers.h"
#include "tally-server/officer/viewer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { RESERVE_MIN = 2, LEFT_OUT_SHOWN = 5 };

static const char CARDS_PDF[] = "cards.pdf";

uint64_t guided_weights(const struct voters *v)
{
	uint64_t sum = 0;

	for (size_t i = 0; i < v->count; i++)
		sum += v->list[i].weight;
	return sum;
}

static void say_voters(const struct voters *v, const struct manifest *m)
{
	talk_say(TALK_OK,
	         words_count(words_locale(),
	                     "The list has %zu voter.",
	                     "The list has %zu voters.", v->count), v->count);
	for (uint16_t i = 0; i < m->styles_len; i++) {
		size_t count = 0;

		for (size_t k = 0; k < v->count; k++)
			count += v->list[k].style == i;
		talk_say(TALK_LIST, "    %-24s %8zu", m->units[m->styles[i].unit].name.in[0], count);
	}
	if (m->weights_reveal)   /* the election has weighted votes */
		talk_say(TALK_LIST, "The total weight of all votes is %llu.",
		         (unsigned long long)guided_weights(v));
}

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
		         words_count(words_locale(),
		                     "%zu row does not look like a voter and was left out.",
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

enum status guided_ask_list(struct voters *v, const struct manifest *m, char path[static TALK_LINE],
                            struct fault *fault)
{
	static const struct voters_config CONFIG = { .source = FROM_DIALOGUE,
		                                         .may_ask = true,
		                                         .asks_eligibility = true };
	enum status st;

	for (;;) {
		if ((st = ask_path(path)) != ST_OK)
			return fault_set(fault, st, "no cards were made");
		if (path[0] == '\0')
			return ST_AGAIN;
		answer_file(path, NULL);
		if (!file_is_there(path)) {
			talk_say(TALK_PLAIN, "That file was not found.");
			continue;
		}
		if ((st = voters_read(v, m, path, &CONFIG, fault)) == ST_DENIED) {
			voters_free(v);
			return fault_set(fault, st, "no cards were made");
		}
		if (st != ST_OK || voters_check_notes(v, path, &CONFIG, fault) != ST_OK)
			findings_say(&v->found, fault);
		else if ((st = ask_left_out(v)) != ST_AGAIN)
			return st == ST_OK ? ST_OK : fault_set(fault, st, "no cards were made");
		voters_free(v);
	}
}

/* Writes all cards to one PDF, in the order of the list. The file is private, because anybody who
 * has it can vote with the cards. */
static enum status print_all_cards(const struct workspace *d, const char *folder, const char *pdf,
                                   struct fault *fault)
{
	struct card_files cards = { .count = 0 };
	uint8_t *bytes = NULL;
	size_t len = 0;
	enum status st = card_files_read(&cards, d->manifest, folder, fault);

	if (st == ST_OK && (st = print_cards(&bytes, &len, d->manifest, cards.list, cards.count, PDF_A4,
	                                     fault)) == ST_OK &&
	    (st = file_write(pdf, bytes, len, FILE_REPLACE, FILE_PRIVATE)) != ST_OK)
		(void)fault_set(fault, st, "%s cannot be written", pdf);
	if (bytes != NULL)
		mem_wipe(bytes, len);
	free(bytes);
	card_files_free(&cards);
	return st;
}

/* Deletes all files in the folder whose names start with begin. Returns false if any may remain. */
static bool delete_all(const char *folder, const char *begin)
{
	char path[LIMIT_PATH_BYTES];
	struct file_names names;
	bool is_gone = true;

	if (file_list(&names, folder, FOLDER_CARDS_MAX) != ST_OK)
		return false;
	for (size_t i = 0; i < names.count; i++)
		if (strncmp(names.name[i], begin, strlen(begin)) == 0 &&
		    (file_join(path, sizeof(path), folder, names.name[i]) != ST_OK || unlink(path) != 0))
			is_gone = false;
	file_names_free(&names);
	return file_sync_folder(folder) == ST_OK && is_gone;
}

/* Deletes the PDF of the cards, and any temporary file left by an interrupted write. */
static bool delete_pdf(const struct workspace *d)
{
	return delete_all(d->home, CARDS_PDF);
}

/* Deletes the PDF and the card files, and returns true on success. The PDF goes first, because a
 * later run cleans it up only while card files remain. */
static bool delete_cards(const struct workspace *d, const char *folder)
{
	char cards[LIMIT_PATH_BYTES];

	return delete_pdf(d) && file_join(cards, sizeof(cards), folder, "cards") == ST_OK &&
	       delete_all(cards, "");
}

static bool has_reserve(const char *folder)
{
	char path[LIMIT_PATH_BYTES];

	return file_join(path, sizeof(path), folder, FOLDER_RESERVE) == ST_OK && file_is_there(path);
}

/* Returns false if the user has no way to print the cards yet. */
static bool hand_over(const char *pdf)
{
	char saved[TALK_LINE];

	if (platform()->chooser == NULL) {
		viewer_show("The voting cards are ready.", pdf);
		return true;
	}
	talk_say(TALK_OK, "The voting cards are ready. Copy them to a USB drive, and print them on "
	                  "another computer. Keep that drive with you, because the cards are secret.");
	if (platform()->chooser->save(saved, talk_word("SECRET voting cards"), ARGV(pdf)) != ST_OK)
		return false;
	talk_say(TALK_OK, "%s", saved);
	return true;
}

static enum status print_and_delete(const struct workspace *d, const char *folder,
                                    struct fault *fault)
{
	char pdf[LIMIT_PATH_BYTES];
	bool is_printed;
	enum status st = file_join(pdf, sizeof(pdf), d->home, CARDS_PDF);

	if (!delete_pdf(d))
		return fault_set(fault, ST_IO, "%s cannot be written", pdf);
	if (st != ST_OK || (st = print_all_cards(d, folder, pdf, fault)) != ST_OK)
		return st;
	if (!hand_over(pdf))
		return ST_OK;
	talk_say(TALK_PLAIN, "Seal each card in an envelope, for the voter whose number it shows.");
	if (has_reserve(folder))
		talk_say(TALK_PLAIN, "The last cards are reserves for voters who lose theirs. Seal each "
		         "one in an envelope, and write its number on the outside.");
	talk_say(TALK_PLAIN, "Print single-sided. Otherwise one card would carry the codes of two "
	         "voters.");
	talk_say(TALK_PLAIN, "Stay with the printer. Anybody who has a card can vote with it.");
	st = answer_word(&is_printed, "When all sheets have printed correctly, type [printed]. The "
	                 "cards will then be deleted from this computer");
	if (st != ST_OK || !is_printed || !delete_cards(d, folder)) {
		talk_say(TALK_WAIT, "The cards are still on this computer. Delete them once they have been "
		         "printed.");
		return ST_OK;
	}
	if (platform()->chooser != NULL) {
		talk_say(TALK_NEXT, "The cards have been deleted from this computer. Now delete them from "
		                    "the USB drive too, and from the computer that printed them.");
		return ST_OK;
	}
	talk_say(TALK_OK, "The cards have been deleted from this computer. They now exist only on "
	         "paper.");
	talk_say(TALK_PLAIN, "The print queue may keep a copy for a day. To delete it, run this in "
	         "another window: cancel -a -x");
	return ST_OK;
}

static bool has_cards(const char *folder)
{
	char cards[LIMIT_PATH_BYTES];
	struct file_names names;
	bool has_some;

	if (file_join(cards, sizeof(cards), folder, "cards") != ST_OK ||
	    file_list(&names, cards, FOLDER_CARDS_MAX) != ST_OK)
		return false;
	has_some = names.count > 0;
	file_names_free(&names);
	return has_some;
}

/* Submits the changes of the latest corrected list again, if no change to the roll is pending and
 * the phase allows one. This also covers a shutdown before the proposals were saved to the USB
 * drive. */
static enum status offer_again(struct workspace *d, unsigned int nth, struct fault *fault)
{
	return nth == guided_folders(d) && !motion_waits(d, TX_ROLL_CHANGE) &&
	               check_is_of_phase(d->manifest, TX_ROLL_CHANGE, d->params->phase) ?
	           guided_take_files(d, nth, WORKFLOW_FILE_PROPOSAL, fault) :
	           ST_OK;
}

/* Offers unprinted cards for printing. A card is useless unless it is on the roll, so the first
 * roll is saved to the USB drive beforehand. The cards of a corrected list, which other officials
 * may reject, are held back until the correction is part of the election. */
enum status guided_cards(struct keyring *s, struct fault *fault)
{
	char folder[LIMIT_PATH_BYTES];
	struct workspace *d = s->workspace;
	unsigned int count = guided_folders(d);
	bool waits = false;
	enum status st = ST_OK;

	for (unsigned int i = 1; i <= count && st == ST_OK; i++) {
		if ((st = guided_folder(folder, d, i)) != ST_OK || !has_cards(folder))
			continue;
		if (i > 1 && !guided_is_issued(d, i)) {
			waits = true;
			st = offer_again(d, i, fault);
		} else if ((st = workflow_save(&s->flow, fault)) == ST_OK) {
			st = print_and_delete(d, folder, fault);
		}
	}
	return st == ST_OK && d->has_chain ? memo_set_cards(d, waits, fault) : st;
}

enum status guided_drop_cards(const struct workspace *d, unsigned int nth, struct fault *fault)
{
	char folder[LIMIT_PATH_BYTES], back[LIMIT_PATH_BYTES];
	unsigned int i = 0;
	enum status st = guided_folder(folder, d, nth);

	if (st == ST_OK && !delete_cards(d, folder))
		st = ST_IO;
	do
		if (snprintf(back, sizeof(back), "%s/taken-back-%u", d->home, ++i) >= (int)sizeof(back))
			st = ST_LIMIT;
	while (st == ST_OK && file_is_folder(back));
	if (st == ST_OK)
		st = file_rename_folder(folder, back);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be removed", folder);
}

/* Returns the number of reserve cards to make: RESERVE_MIN plus one per 100 voters, up to the
 * election's limit on replacing lost cards. */
static uint64_t reserve_of(const struct manifest *m, size_t voters)
{
	uint64_t most = m->day.card_changes[CARD_LOST - 1], wanted = RESERVE_MIN + voters / 100;

	return wanted < most ? wanted : most;
}

enum status guided_enrol(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	char path[TALK_LINE], out[LIMIT_PATH_BYTES];
	struct voters v = { .count = 0 };
	enum status st = file_join(out, sizeof(out), d->home, "voters");

	if (st == ST_OK && file_is_there(out)) {   /* an earlier run has made the cards */
		st = guided_take_files(d, 1, WORKFLOW_FILE_TX, fault);
		return st == ST_OK ? guided_cards(s, fault) : st;
	}
	if (st != ST_OK || (st = guided_ask_list(&v, d->manifest, path, fault)) != ST_OK)
		return st;
	say_voters(&v, d->manifest);
	talk_say(TALK_PLAIN, "If something is wrong, correct the list and start again.");
	talk_gap();
	talk_say(TALK_PLAIN, "You are about to make one voting card for each of these people.");
	if ((st = keyring_open(s, KEYRING_AGREE, fault)) == ST_OK) {
		const struct enrol_request request = {
			.out = out, .list_name = path, .reserves = reserve_of(d->manifest, v.count),
			.is_one_file = true, .shows_progress = true,
		};

		st = enrol_make(NULL, d->audit.election, &request, &v, s->key, fault);
	}
	voters_free(&v);
	if (st != ST_OK || (st = guided_take_files(d, 1, WORKFLOW_FILE_TX, fault)) != ST_OK ||
	    (st = guided_keep_lists(s, fault)) != ST_OK)
		return st;
	return guided_cards(s, fault);
}
