/*
 * guided_names.c: finds the card that is to be cancelled from what the registrar types, and says
 * whose it is, so that a typing error does not cancel somebody else's (guided.h).
 *
 * A voter is known by the number on the envelope, or else by the card's place in the list.
 */
#include "tally-server/officer/guided/guided.h"

#include "common/base/file.h"
#include "common/define/credential.h"
#include "common/office/current_card.h"
#include "common/text/bounded.h"
#include "common/text/fold.h"
#include "tally-server/officer/cards/bag.h"
#include "tally-server/officer/cards/cards.h"
#include "tally-server/officer/cards/folder.h"
#include "tally-server/officer/register/numbers.h"
#include "tally-server/officer/screening/namesakes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NAMES_BYTES = 1 << 29, PLACE_BYTES = 24 };

static const char *number_of(char place[static PLACE_BYTES], const struct voters *v, size_t index)
{
	const char *note = v->list[index].note;

	(void)snprintf(place, PLACE_BYTES, "%zu", index + 1);
	return bag_serial(note) != NULL ? bag_serial(note) : note[0] != '\0' ? note : place;
}

enum status guided_write_names(const struct workspace *d, unsigned int nth,
                               const struct members *all, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES], name[VOTERS_NAME_BYTES], place[PLACE_BYTES], *text = NULL;
	const struct voters *v = &all->list;
	size_t len = 0;
	enum status st;
	FILE *f;

	if (all->has_bag || v->table == NULL)
		return ST_OK;
	if ((f = open_memstream(&text, &len)) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (size_t i = 0; i < v->count; i++) {
		voters_name(name, v, &v->list[i]);
		(void)fprintf(f, "%s\t%s\n", number_of(place, v, i), name); /* fclose reports errors */
	}
	if ((st = fclose(f) == 0 ? guided_file(path, d, nth, FOLDER_NAMES) : ST_NO_MEMORY) == ST_OK)
		st = file_write(path, text, len, FILE_REPLACE, FILE_PRIVATE);
	free(text);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be written", FOLDER_NAMES);
}

/* Counts the lines with this number or, if that is NULL, this name, and copies the other field of
 * the last one.  Lists of earlier releases have no names. */
static unsigned int look_up(char out[static VOTERS_NAME_BYTES], const struct workspace *d,
                            unsigned int nth, const char *number, const char *name)
{
	const uint64_t wanted = number == NULL ? namesakes_hash(name, SEARCH_SHORT) : 0;
	char path[LIMIT_PATH_BYTES], *rest, *line;
	unsigned int found = 0;
	uint8_t *bytes;
	size_t len;

	if (guided_file(path, d, nth, FOLDER_NAMES) != ST_OK ||
	    file_read(path, &bytes, &len, NAMES_BYTES) != ST_OK)
		return 0;
	for (rest = (char *)bytes; (line = strsep(&rest, "\n")) != NULL;) {
		const char *first = strsep(&line, "\t");

		if (line == NULL || line[0] == '\0' ||
		    (number != NULL ? strcmp(first, number) != 0 :
		                      wanted == 0 || namesakes_hash(line, SEARCH_SHORT) != wanted))
			continue;
		(void)bounded_printf(out, VOTERS_NAME_BYTES, "%s", number != NULL ? line : first);
		found++;
	}
	free(bytes);
	return found;
}

static void keep_exactly(char out[static FOLD_BYTES], const char *text)
{
	(void)bounded_printf(out, FOLD_BYTES, "%s", text); /* longer than any note */
}

/* Counts the cards with this number, and sets *index to the last.  An exact match comes first, then
 * one without case and punctuation, and then one without leading zeros. */
static unsigned int match(size_t *index, const struct voters *issued, const char *typed)
{
	static void (*const FORMS[])(char out[static FOLD_BYTES],
	                             const char *text) = { keep_exactly, fold_words, numbers_fold };
	char wanted[FOLD_BYTES], number[FOLD_BYTES], place[PLACE_BYTES];
	unsigned int found = 0;

	for (size_t k = 0; k < sizeof(FORMS) / sizeof(FORMS[0]) && found == 0; k++) {
		FORMS[k](wanted, typed);
		for (size_t i = 0; i < issued->count && wanted[0] != '\0'; i++) {
			FORMS[k](number, number_of(place, issued, i));
			if (strcmp(number, wanted) == 0) {
				*index = i;
				found++;
			}
		}
	}
	return found;
}

static void describe(struct holder *out, const struct workspace *d, unsigned int nth,
                     const struct voters *issued, size_t index)
{
	char name[VOTERS_NAME_BYTES], place[PLACE_BYTES];
	const char *number = number_of(place, issued, index);

	out->print = issued->list[index].print;
	if (bag_serial(issued->list[index].note) != NULL)
		(void)snprintf(out->text, sizeof(out->text), talk_word("Serial number %s"), number);
	else if (look_up(name, d, nth, number, NULL) == 1)
		(void)snprintf(out->text, sizeof(out->text), talk_word("%s, voter no. %s"), name, number);
	else
		(void)snprintf(out->text, sizeof(out->text), talk_word("Voter no. %s"), number);
}

static enum status find_in(struct holder *out, const struct workspace *d, unsigned int nth,
                           const char *typed, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES], number[VOTERS_NAME_BYTES];
	struct voters issued = { .count = 0 };
	unsigned int found = 0;
	size_t index = 0;
	enum status st = guided_file(path, d, nth, FOLDER_ISSUED);

	if (st == ST_OK && (st = voters_read_issued(&issued, d->manifest, path, fault)) == ST_OK &&
	    (found = match(&index, &issued, typed)) == 0 &&
	    (found = look_up(number, d, nth, NULL, typed)) == 1)
		found = match(&index, &issued, number);
	if (found == 1)
		describe(out, d, nth, &issued, index);
	voters_free(&issued);
	return st != ST_OK || found == 1 ? st : found == 0 ? ST_NOT_FOUND : ST_DUPLICATE;
}

/* Reads "reserve 3" or "Reserve card 3". */
static enum status find_reserve(struct holder *out, const struct manifest *m,
                                const struct reserves *r, const char *typed)
{
	char word[FOLD_BYTES];
	uint8_t key[GROUP_ELEMENT_BYTES_MAX];
	const size_t len = group_element_len(m->suite);
	unsigned long number;

	(void)bounded_printf(word, sizeof(word), "%.*s", (int)strcspn(typed, " 0123456789"), typed);
	if ((!fold_is_same(word, "reserve") && !fold_is_same(word, talk_word("reserve"))) ||
	    !talk_number(&number, typed + strcspn(typed, "0123456789"), "") || r->list == NULL ||
	    cards_find_reserve(key, len, r->list, (unsigned int)number) != ST_OK)
		return ST_NOT_FOUND;
	out->print = credential_fingerprint(m->election_id, key, len);
	(void)snprintf(out->text, sizeof(out->text), talk_word("Reserve card %u"),
	               (unsigned int)number);
	return ST_OK;
}

static enum status find_place(struct holder *h, const struct workspace *d, bool follows,
                              struct fault *fault)
{
	const struct manifest *m = d->manifest;
	const struct roll *roll = election_roll(d->audit.election);
	const enum status st = follows ? office_current_card(&h->print, m, d->chain.path, fault) :
	                                 ST_OK;
	struct roll_entry entry;

	for (h->place = 0; st == ST_OK && h->place < roll->count; h->place++) {
		roll_at(roll, h->place, &entry);
		if (credential_fingerprint(m->election_id, entry.key, group_element_len(m->suite)) ==
		    h->print)
			return ST_OK;
	}
	return st == ST_OK ? ST_ROLL : st;
}

enum status guided_find_holder(struct holder *out, const struct workspace *d,
                               const struct reserves *r, const char *typed, struct fault *fault)
{
	const bool follows = !guided_has_bag(d);
	enum status st = ST_NOT_FOUND;

	/* The newest correction may never have reached the chain, so try older lists too. */
	for (unsigned int i = guided_folders(d); i > 0 && (st == ST_NOT_FOUND || st == ST_ROLL); i--) {
		const enum status found = find_in(out, d, i, typed, fault);

		if (found != ST_NOT_FOUND)
			st = found == ST_OK ? find_place(out, d, follows, fault) : found;
	}
	if (st == ST_NOT_FOUND && (st = find_reserve(out, d->manifest, r, typed)) == ST_OK)
		st = find_place(out, d, false, fault);
	return st;
}
