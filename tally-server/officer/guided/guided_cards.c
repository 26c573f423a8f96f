/*
 * guided_cards.c: has the registrar print the voting cards that are still on the computer, and
 * deletes them once they are on paper (guided.h).
 */
#include "tally-server/officer/guided/guided.h"

#include "common/base/file.h"
#include "common/desk/memo.h"
#include "common/desk/motion.h"
#include "common/desk/print_folder.h"
#include "common/print/roll_width.h"
#include "common/prompt/platform.h"
#include "common/text/bounded.h"
#include "common/text/fold.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/officer/cards/folder.h"
#include "tally-server/officer/cards/receipt_cards.h"
#include "tally-server/officer/guided/guided_next.h"
#include "tally-server/officer/papers/papers.h"
#include "tally-server/officer/viewer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char CARDS_PDF[] = "cards.pdf";

/* The cards of one folder. */
struct pack {
	const struct workspace *d;
	const struct manifest *m; /* whose title and styles the cards show */
	struct card_files cards;
	size_t reserves; /* of those */
	bool has_bag;
	bool is_copied;             /* to a USB drive, from the bootable one */
	char pdf[LIMIT_PATH_BYTES]; /* the copy that the user is shown */
};

/* --- files ----------------------------------------------------------------------------------- */

/* The PDF is private, because anybody who has it can vote with the cards.  It is replaced in one
 * step, because this dialogue can start again by itself while the user is opening the file. */
static enum status write_pdf(struct pack *k, struct fault *fault)
{
	const struct workspace *d = k->d;
	uint8_t *bytes = NULL;
	size_t len = 0;
	enum status st = (k->has_bag ? print_bag : print_cards)(&bytes, &len, k->m, k->cards.list,
	                                                        k->cards.count, pdf_local_size(),
	                                                        fault);

	if (st == ST_OK)
		st = guided_write_private(k->pdf, d, CARDS_PDF, PRINT_FOLDER_CARDS, bytes, len, fault);
	if (bytes != NULL)
		mem_wipe(bytes, len);
	free(bytes);
	/* If the visible copy could not be replaced, it may hold other cards. */
	if (st == ST_OK && strstr(k->pdf, PRINT_FOLDER_CARDS) == NULL &&
	    !print_folder_delete_cards(d->files.workflow_id))
		return fault_set(fault, ST_IO, "%s cannot be written", CARDS_PDF);
	return st;
}

static bool delete_pdf(const struct workspace *d)
{
	return print_folder_delete_cards(d->files.workflow_id) &&
	       print_folder_delete_in(d->home, CARDS_PDF);
}

/* Deletes the PDF and the card files, and returns true on success. The PDF goes first, because a
 * later run cleans it up only while card files remain. */
static bool delete_cards(const struct workspace *d, const char *folder)
{
	char cards[LIMIT_PATH_BYTES];

	return delete_pdf(d) && file_join(cards, sizeof(cards), folder, "cards") == ST_OK &&
	       (!file_is_there(cards) || print_folder_delete_in(cards, ""));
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

bool guided_has_cards(const struct workspace *d, unsigned int nth)
{
	char folder[LIMIT_PATH_BYTES];

	return guided_folder(folder, d, nth) == ST_OK && has_cards(folder);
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

/* --- printing -------------------------------------------------------------------------------- */

/* Returns false if the user has no way to print the file yet. */
static bool hand_over(struct pack *k)
{
	char saved[TALK_LINE], checklist[LIMIT_PATH_BYTES], list[LIMIT_PATH_BYTES];
	const bool has_checklist = k->m == k->d->manifest && k->cards.count > k->reserves &&
	                           guided_find_paper(checklist, k->d, GUIDED_CHECKLIST);
	const bool has_register = has_checklist && guided_find_paper(list, k->d, GUIDED_REGISTER);

	if (platform()->chooser == NULL) {
		viewer_show("The voting cards are ready.", k->pdf);
	} else {
		talk_say(TALK_OK, "The voting cards are ready. Copy them to a USB drive, and print them on "
		                  "another computer. Keep that drive with you, because the cards are "
		                  "secret.");
		if (platform()->chooser->save(saved, talk_word("SECRET voting cards"),
		                              ARGV(k->pdf, has_checklist ? checklist : NULL,
		                                   has_register ? list : NULL)) != ST_OK)
			return false;
		talk_say(TALK_OK, "%s", saved);
		k->is_copied = true;
	}
	if (has_register)
		talk_say(TALK_PLAIN, "From the same folder, also print %s and %s.", GUIDED_CHECKLIST,
		         GUIDED_REGISTER);
	else if (has_checklist)
		talk_say(TALK_PLAIN,
		         "From the same folder, also print %s. You need a list of the members too, as the "
		         "register that they sign.",
		         GUIDED_CHECKLIST);
	return true;
}

static void say_handling(const struct pack *k)
{
	const size_t others = k->cards.count - k->reserves;

	if (platform()->chooser == NULL || k->is_copied)
		talk_say(TALK_PLAIN, "Print single-sided. Otherwise one card would carry the codes of two "
		                     "voters.");
	if (k->m != k->d->manifest)
		talk_say(TALK_WAIT, "These cards are for a later vote. Keep them apart from the cards and "
		                    "bags that are in use.");
	if (others > 1 && k->has_bag && k->m->styles_len == 1)
		talk_say(TALK_PLAIN,
		         "Cut out the cards, fold them with the print inside, and mix them in a bag. There "
		         "must be exactly %zu, so destroy any copies.",
		         others);
	else if (others > 0 && k->has_bag)
		talk_say(TALK_PLAIN,
		         words_count(words_locale(),
		                     "Cut out the card, fold it with the print inside, and put it into "
		                     "its district's bag. There must be exactly %zu, so destroy any "
		                     "copies.",
		                     "Cut out the cards, fold them with the print inside, and mix them in "
		                     "a bag for each district. There must be exactly %zu, so destroy any "
		                     "copies.",
		                     others),
		         others);
	else if (others > 0)
		talk_say(TALK_PLAIN, "Seal each card in an envelope, for the voter whose number it shows.");
	if (k->reserves > 0 && k->has_bag)
		talk_say(TALK_PLAIN,
		         words_count(words_locale(),
		                     "Keep the %zu reserve card out of the bag. Fold it, and write its "
		                     "number on the outside.",
		                     "Keep the %zu reserve cards out of the bag. Fold each one, and write "
		                     "its number on the outside.",
		                     k->reserves),
		         k->reserves);
	else if (k->reserves > 0 && others == 0)
		talk_say(TALK_PLAIN, "Seal each reserve card in an envelope, and write its number on the "
		                     "outside.");
	else if (k->reserves > 0)
		talk_say(TALK_PLAIN, "The last cards are reserves for voters who lose theirs. Seal each "
		                     "one in an envelope, and write its number on the outside.");
	talk_say(TALK_PLAIN, "Stay with the printer. Anybody who has a card can vote with it.");
}

/* ST_RANGE: the code is cut off.  ST_AGAIN: the user goes back. */
static enum status ask_test_code(const struct credential_code *code)
{
	struct credential_code typed;
	char line[TALK_LINE];
	size_t wrong_at;

	while (talk_ask(line,
	                "Type the code on the test card. If it has fewer than six groups of four "
	                "characters, type %s. To go back, press Enter",
	                talk_word("cut")) == ST_OK &&
	       line[0] != '\0') {
		if (fold_is_same(line, "cut") || fold_is_same(line, talk_word("cut")))
			return ST_RANGE;
		if (credential_code_parse(&typed, &wrong_at, line, strlen(line)) == ST_OK &&
		    mem_is_equal(&typed, code, sizeof(typed)))
			return ST_OK;
		if (!answer_is_secret(line))
			talk_say(TALK_WAIT, "That is not the whole code on the last test card.");
	}
	return ST_AGAIN;
}

/* Narrows the print until a test card's code has been typed back.  Says why if it returns false. */
static bool test_printer(struct receipt_job *job)
{
	char text[CREDENTIAL_CODE_TEXT];
	struct credential_code code;
	enum status st;

	do {
		credential_code_generate(&code);
		credential_code_format(text, &code);
		if ((st = receipt_cards_test(job, text)) == ST_OK)
			st = ask_test_code(&code);
	} while (st == ST_RANGE && (job->width = roll_width_narrower(job->width)) != 0);
	if (st == ST_RANGE)
		talk_say(TALK_STOP, "This printer's paper is too narrow. It must be 58 mm wide or more.");
	else if (st != ST_OK && st != ST_AGAIN)
		talk_say(TALK_WAIT, "No receipt printer is ready. Plug one into this computer, and check "
		                    "its power, paper and cover. A model that cannot report its status "
		                    "will not work.");
	return st == ST_OK;
}

/* `options` may have the paper's width, and then the printer's device. */
static void print_receipts(struct receipt_job *job, const struct pack *k, const char *options)
{
	job->width = strncmp(options, "58", 2) == 0 ? ROLL_WIDTH_NARROW : ROLL_WIDTH_USUAL;
	(void)bounded_printf(job->device, sizeof(job->device), "%s", /* a cut name is not found */
	                     options + strspn(options, "0123456789 m"));
	if (!test_printer(job))
		return;
	if (job->printed == k->cards.count) {
		talk_say(TALK_WAIT, "These cards have already been printed. Destroy them, because a second "
		                    "set is being printed.");
		job->printed = 0;
	}
	if (receipt_cards_print(job, k->m, &k->cards) == ST_OK)
		talk_say(TALK_OK, "All cards have been printed on the receipt printer.");
	else
		talk_say(TALK_WAIT,
		         "The printer has stopped after %zu of %zu cards. Check its paper. Destroy the "
		         "card on which it stopped, even if it finishes that one now. Then choose the "
		         "receipt printer again for the rest.",
		         job->printed, k->cards.count);
}

/* The bootable drive cannot print the file, so it offers the receipt printer first.  Returns once
 * that has printed every card, or the file has been copied; false if the user gives up. */
static bool print_or_copy(struct receipt_job *job, struct pack *k)
{
	enum { RECEIPT = 1, COPY };
	char rest[TALK_LINE];
	unsigned int which;

	while (job->printed < k->cards.count) {
		if (answer_menu(&which, rest,
		                "To print the voting cards on a receipt printer, plug it in and type "
		                "[receipt]. To print them on another computer, type [copy]") != ST_OK ||
		    (which != RECEIPT && which != COPY))
			return false;
		if (which == RECEIPT)
			print_receipts(job, k, rest);
		else if (hand_over(k))
			return true;
	}
	if (k->cards.count > k->reserves)
		talk_say(TALK_PLAIN, "You also need a list of the members, as the register that they "
		                     "sign. A handwritten one will do.");
	return true;
}

static bool is_printed(struct receipt_job *job, const struct pack *k)
{
	enum { PRINTED = 1, RECEIPT };
	char rest[TALK_LINE];
	unsigned int which;
	bool is_typed, has_warned = false;

	if (!k->has_bag)
		return answer_word(&is_typed, "To confirm that all cards have printed correctly and "
		                              "delete them from this computer, type [printed]") == ST_OK &&
		       is_typed;
	while (answer_menu(&which, rest,
	                   job->printed == k->cards.count ?
	                       WORDS("To confirm that all cards have printed correctly and delete "
	                             "them from this computer, type [printed]. To print them again, "
	                             "type [receipt]") :
	                       WORDS("To confirm that all cards have printed correctly and delete "
	                             "them from this computer, type [printed]. To use a receipt "
	                             "printer instead of the file, type [receipt]")) == ST_OK) {
		if (which == RECEIPT) {
			print_receipts(job, k, rest);
		} else if (which == PRINTED && job->printed > 0 && job->printed < k->cards.count &&
		           !has_warned) {
			talk_say(TALK_WAIT, "The receipt printer has printed only some of the cards. Go on "
			                    "only if you have printed the file instead, and have destroyed "
			                    "the cards from the receipt printer.");
			has_warned = true;
		} else {
			return which == PRINTED;
		}
	}
	return false;
}

static void say_deleted(const struct pack *k)
{
	if (k->is_copied) {
		talk_say(TALK_NEXT, "The cards have been deleted from this computer. Now delete them from "
		                    "the USB drive too, and from the computer that printed them.");
		return;
	}
	talk_say(TALK_OK, "The cards have been deleted from this computer. They now exist only on "
	                  "paper.");
	if (platform()->has_desktop)
		talk_say(TALK_PLAIN, "The print queue may keep a copy for a day. To delete it, run this in "
		                     "another window: cancel -a -x");
}

static enum status finish(struct keyring *s, const struct pack *k, const char *folder,
                          bool confirms, struct fault *fault)
{
	struct workspace *d = s->workspace;
	enum status st;

	if (confirms && turn_lacks_roll(d) &&
	    ((st = guided_take_files(d, 1, WORKFLOW_FILE_TX, fault)) != ST_OK ||
	     (st = workflow_save(&s->flow, fault)) != ST_OK))
		return st;
	if (confirms && delete_cards(d, folder))
		say_deleted(k);
	else if (turn_lacks_roll(d))
		talk_say(TALK_WAIT, "The polls cannot open until you confirm that the cards have been "
		                    "printed.");
	else
		talk_say(TALK_WAIT, "The cards are still on this computer. Delete them once they have been "
		                    "printed.");
	return ST_OK;
}

/* Returns false if the user has no way to print the cards yet. */
static bool offer_to_print(struct receipt_job *job, struct pack *k)
{
	if (!(k->has_bag && platform()->chooser != NULL ? print_or_copy(job, k) : hand_over(k)))
		return false;
	say_handling(k);
	return true;
}

static enum status print_and_delete(struct keyring *s, const char *folder, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct pack k = { .d = d, .m = d->manifest };
	struct receipt_job job = { .printed = 0 };
	enum status st = workflow_save(&s->flow, fault);

	if (st != ST_OK)
		return st;
	k.has_bag = guided_has_bag(d);
	st = card_files_read(&k.cards, d->manifest, folder, fault);
	for (size_t i = 0; i < k.cards.count; i++)
		k.reserves += k.cards.list[i].style == MANIFEST_NONE;
	if (st == ST_OK && (st = guided_write_checklist(d, fault)) == ST_OK)
		st = write_pdf(&k, fault);
	if (st != ST_OK) {
		(void)delete_pdf(d); /* it may hold other cards, and the first fault is reported */
	} else if (offer_to_print(&job, &k)) {
		st = finish(s, &k, folder, is_printed(&job, &k), fault);
	}
	card_files_free(&k.cards);
	return st;
}

enum status guided_print_pack(bool *is_done, const struct workspace *d,
                              const struct manifest *label, const struct card_files *cards,
                              bool has_bag, struct fault *fault)
{
	struct pack k = { .d = d, .m = label, .cards = *cards, .has_bag = has_bag };
	struct receipt_job job = { .printed = 0 };
	enum status st;

	for (size_t i = 0; i < k.cards.count; i++)
		k.reserves += k.cards.list[i].style == MANIFEST_NONE;
	if ((st = write_pdf(&k, fault)) == ST_OK && offer_to_print(&job, &k))
		*is_done = is_printed(&job, &k);
	if (!delete_pdf(d) && st == ST_OK)
		st = fault_set(fault, ST_IO, "%s cannot be removed", CARDS_PDF);
	if (st == ST_OK && *is_done)
		say_deleted(&k);
	return st;
}

enum status guided_delete_cards(const struct workspace *d, struct fault *fault)
{
	char folder[LIMIT_PATH_BYTES];

	return guided_folder(folder, d, 1) == ST_OK && delete_cards(d, folder) ?
	           ST_OK :
	           fault_set(fault, ST_IO, "%s cannot be removed", folder);
}

/* --- all folders ----------------------------------------------------------------------------- */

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

/* The cards of a corrected list, which other officials may reject, are held back until the
 * correction is part of the election. */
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
		} else {
			st = print_and_delete(s, folder, fault);
		}
	}
	for (unsigned int i = 1; st == ST_OK && guided_reserve_folder(folder, d, i); i++)
		if (has_cards(folder))
			st = print_and_delete(s, folder, fault);
	return st == ST_OK && d->has_chain ? memo_set_cards(d, waits, fault) : st;
}
