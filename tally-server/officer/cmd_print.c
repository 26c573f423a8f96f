/*
 * cmd_print.c: the print-* commands, which write an election's PDF documents. The layouts are in
 * papers/.
 */
#include "tally-server/officer/cards/addresses.h"
#include "tally-server/officer/cards/card_files.h"
#include "tally-server/officer/officer.h"

#include "common/base/file.h"
#include "common/office/ready.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/officer/papers/papers.h"

#include <stdio.h>
#include <stdlib.h>

static enum pdf_size size_of_paper(void)
{
	return opt.is_letter ? PDF_LETTER : PDF_A4;
}

/* --- before the election --------------------------------------------------------------------- */

static enum status write_ballot(const struct manifest *m, uint16_t style, struct fault *fault)
{
	char name[LIMIT_ID_BYTES + 16], path[LIMIT_PATH_BYTES];
	uint8_t *bytes;
	size_t len;
	enum status st;

	(void)snprintf(name, sizeof(name), "ballot-%s.pdf", m->styles[style].id);
	if (file_join(path, sizeof(path), opt.out, name) != ST_OK)
		return fault_set(fault, ST_LIMIT, "%s: the name is too long", opt.out);
	if ((st = print_ballot(&bytes, &len, m, style, size_of_paper(), fault)) != ST_OK)
		return st;
	st = office_write(path, bytes, len, fault);
	free(bytes);
	if (st == ST_OK)
		printf("ballot=%s\n", path);
	return st;
}

int run_print_ballots(void)
{
	struct fault fault = { 0 };
	struct manifest *m;
	enum status st;

	(void)words_start();   /* falls back to English */
	if ((st = open_manifest(&m, &fault)) != ST_OK)
		return cli_fault(&fault);
	if (!file_is_folder(opt.out) && (st = file_make_folder(opt.out, FILE_PUBLIC)) != ST_OK) {
		(void)fault_set(&fault, st, "the folder %s cannot be made", opt.out);
		fault_next(&fault, "%s", file_advice(opt.out, st));
	}
	for (uint16_t i = 0; st == ST_OK && i < m->styles_len; i++)
		st = write_ballot(m, i, &fault);
	manifest_free(m);
	if (st != ST_OK)
		return cli_fault(&fault);
	cli_say("Next: print them. Each trustee compares them with what tally-trustee sign-genesis "
	        "shows, and signs both.");
	return cli_done(CLI_YES);
}

/* --- cards ----------------------------------------------------------------------------------- */

/* Write a file that contains codes or addresses, readable only by its owner. */
static enum status write_private(const char *path, const uint8_t *bytes, size_t len,
                                 struct fault *fault)
{
	enum status st = file_write(path, bytes, len, FILE_NEW, FILE_PRIVATE);

	if (st != ST_OK) {
		(void)fault_set(fault, st, "%s cannot be written: %s", path, fault_reason(st));
		fault_next(fault, st == ST_EXISTS ? "Choose another name, or securely delete the old "
		           "file." :
		           "Check that the folder exists and that the disk is not full.");
	}
	return st;
}

int run_print_cards(void)
{
	struct card_files cards = { .count = 0 };
	struct fault fault = { 0 };
	struct manifest *m;
	uint8_t *bytes = NULL;
	size_t len = 0;
	enum status st;

	(void)words_start();
	if ((st = open_manifest(&m, &fault)) == ST_OK &&
	    (st = card_files_read(&cards, m, opt.cards, &fault)) == ST_OK &&
	    (st = print_cards(&bytes, &len, m, cards.list, cards.count, size_of_paper(), &fault)) ==
	    ST_OK)
		st = write_private(opt.out, bytes, len, &fault);
	if (bytes != NULL)
		mem_wipe(bytes, len);
	free(bytes);
	if (st == ST_OK) {
		printf("cards=%zu\nfile=%s\n", cards.count, opt.out);
		cli_say("Next: print it, cut the stack into quarters, and securely delete the file: shred "
		        "-u %s", opt.out);
	}
	card_files_free(&cards);
	manifest_free(m);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}

/* --- for a print shop ------------------------------------------------------------------------ */

static enum status write_both(const struct manifest *m, const struct card_files *cards,
                              const struct addresses *a, struct fault *fault)
{
	uint8_t *codes = NULL, *letters = NULL;
	size_t codes_len = 0, letters_len = 0;
	enum status st = print_codes(&codes, &codes_len, m, cards->list, cards->count, size_of_paper(),
	                             fault);

	if (st == ST_OK &&
	    (st = print_addresses(&letters, &letters_len, m, a->list, a->count, size_of_paper(),
	                          fault)) == ST_OK &&
	    (st = write_private(opt.codes, codes, codes_len, fault)) == ST_OK)
		st = write_private(opt.addresses, letters, letters_len, fault);
	if (codes != NULL)
		mem_wipe(codes, codes_len);
	free(codes);
	free(letters);
	return st;
}

int run_print_shop(void)
{
	struct card_files cards = { .count = 0 };
	struct addresses addresses = { .count = 0 };
	struct fault fault = { 0 };
	struct manifest *m;
	enum status st;

	(void)words_start();
	if ((st = open_manifest(&m, &fault)) == ST_OK &&
	    (st = card_files_read(&cards, m, opt.cards, &fault)) == ST_OK) {
		card_files_drop_reserves(&cards);
		if ((st = addresses_read(&addresses, m, opt.voters, &opt.register_is, &opt.files, &cards,
		                         false, &fault)) == ST_OK)
			st = write_both(m, &cards, &addresses, &fault);
	}
	if (st == ST_OK) {
		printf("cards=%zu\ncodes=%s\naddresses=%s\n", cards.count, opt.codes, opt.addresses);
		cli_say("Next: give the two files to different people.  Anybody with both could vote with "
		        "the cards and see who voted.");
	}
	addresses_free(&addresses);
	card_files_free(&cards);
	manifest_free(m);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}

/* --- the poster ------------------------------------------------------------------------------ */

/* If st is ST_OK, writes the public PDF.  Frees bytes. */
static enum status save_paper(enum status st, uint8_t *bytes, size_t len, struct fault *fault)
{
	if (st == ST_OK && (st = office_write(opt.out, bytes, len, fault)) == ST_OK)
		printf("paper=%s\n", opt.out);
	free(bytes);
	return st;
}

int run_print_poster(void)
{
	struct fault fault = { 0 };
	struct manifest *m;
	uint8_t *bytes = NULL;
	size_t len = 0;
	enum status st;

	(void)words_start();
	if ((st = open_manifest(&m, &fault)) == ST_OK)
		st = print_poster(&bytes, &len, m, size_of_paper(), &fault);
	manifest_free(m);
	return save_paper(st, bytes, len, &fault) == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}

/* --- documents made from the chain ----------------------------------------------------------- */

static enum status write_ceremony(const struct audit *a, struct fault *fault)
{
	uint8_t *bytes;
	size_t len = 0;
	const enum status st = print_ceremony(&bytes, &len, a, size_of_paper(), fault);

	return save_paper(st, bytes, len, fault);
}

int run_print_ceremony(void)
{
	(void)words_start();
	return with_election(write_ceremony);
}

static enum status write_readiness(const struct audit *a, struct fault *fault)
{
	uint8_t *bytes;
	size_t len = 0;
	const enum status st = print_readiness(&bytes, &len, a->election, step_of(opt.files.word[0]),
	                                       size_of_paper(), fault);

	return save_paper(st, bytes, len, fault);
}

int run_print_ready(void)
{
	struct fault fault = { 0 };

	if (ready_has(step_of(opt.files.word[0])))
		return with_election(write_readiness);
	(void)fault_set(&fault, ST_USAGE, "there is no checklist for \"%.40s\"", opt.files.word[0]);
	fault_next(&fault, "Choose open, close or end.");
	return cli_misuse(&fault);
}
