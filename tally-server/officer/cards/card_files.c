/*
 * card_files.c: reads the code, fingerprint and note of each voting card in a folder.
 */
#include "tally-server/officer/cards/card_files.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/officer/cards/cards.h"
#include "tally-server/officer/cards/folder.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { CARD_FILES_BYTES = 1 << 30 };

static const char SUFFIX[] = ".card";

/* A card belongs to this election if its code and the election's id give its printed
 * fingerprint. */
static bool is_ours(const struct print_card *c, const struct manifest *m)
{
	char print[CREDENTIAL_FINGERPRINT_TEXT] = "";
	struct credential_code code;
	struct credential cred;
	enum status st;

	if (manifest_is_belenios(m)) {
		st = credential_derive_belenios(&cred, m->suite, m->belenios.uuid, c->code);
	} else {
		if ((st = credential_code_parse(&code, NULL, c->code, strlen(c->code))) == ST_OK)
			st = credential_derive(&cred, m->suite, m->election_id, &code);
		mem_wipe(&code, sizeof(code));
	}
	if (st == ST_OK)
		credential_fingerprint_format(print, credential_fingerprint(
			m->election_id, cred.key_bytes, group_element_len(m->suite)));
	credential_wipe(&cred);
	return strcmp(print, c->print) == 0;
}

/* --- the folder ------------------------------------------------------------------------------ */

/* Sort by length first, so that 9999.card precedes 10000.card, and both precede
 * reserve-0001.card. */
static int compare_names(const void *a, const void *b)
{
	const char *const *x = a, *const *y = b;
	size_t x_len = strlen(*x), y_len = strlen(*y);

	return x_len != y_len ? (x_len < y_len ? -1 : 1) : strcmp(*x, *y);
}

static bool is_card(const char *name)
{
	size_t len = strlen(name), end = sizeof(SUFFIX) - 1;

	return len > end && strcmp(name + len - end, SUFFIX) == 0;
}

/* Append a card to the list, and check that it belongs to this election. */
static enum status take(struct card_files *out, const struct manifest *m,
                        const struct card_face *face)
{
	struct print_card *c;

	if (out->count == out->cap) {   /* no realloc: the old array must be wiped */
		size_t cap = out->cap == 0 ? 256 : 2 * out->cap;
		struct print_card *bigger = alloc_zero(cap, sizeof(*bigger));

		if (bigger == NULL)
			return ST_NO_MEMORY;
		if (out->count > 0) {
			memcpy(bigger, out->list, out->count * sizeof(*bigger));
			mem_wipe(out->list, out->count * sizeof(*bigger));
		}
		free(out->list);
		out->list = bigger;
		out->cap = cap;
	}
	c = &out->list[out->count];
	c->number = (unsigned int)++out->count;
	memcpy(c->code, face->code, sizeof(c->code));
	memcpy(c->print, face->print, sizeof(c->print));
	c->style = face->reserve > 0 ? MANIFEST_NONE : manifest_find_style(m, face->style);
	if (face->reserve > 0)
		(void)snprintf(c->note, sizeof(c->note), words_in(m->languages[0], "Reserve card %u"),
		               face->reserve);
	else
		(void)snprintf(c->note, sizeof(c->note), "%s", face->note);
	return (face->reserve > 0 || c->style != MANIFEST_NONE) && is_ours(c, m) ? ST_OK : ST_ELECTION;
}

static enum status read_text(struct card_files *out, const struct manifest *m, const char *text)
{
	struct card_face face;
	size_t before = out->count;
	enum status st;

	while ((st = cards_next(&face, &text)) == ST_OK && (st = take(out, m, &face)) == ST_OK)
		;
	mem_wipe(&face, sizeof(face));
	return st == ST_NOT_FOUND && out->count > before ? ST_OK : st == ST_NOT_FOUND ? ST_FORMAT : st;
}

/* Read a file that holds one card or several. */
static enum status read_file(struct card_files *out, const struct manifest *m, const char *path)
{
	struct stat info;
	char *text;
	size_t len = 0;
	enum status st;

	if (stat(path, &info) != 0)
		return file_status(errno);
	if (!S_ISREG(info.st_mode) || info.st_size > CARD_FILES_BYTES)
		return ST_FORMAT;
	if ((text = malloc((size_t)info.st_size + 1)) == NULL)
		return ST_NO_MEMORY;
	if ((st = file_read_into(path, text, &len, (size_t)info.st_size)) == ST_OK) {
		text[len] = '\0';
		st = strlen(text) == len ? read_text(out, m, text) : ST_FORMAT;
	}
	mem_wipe(text, (size_t)info.st_size + 1);
	free(text);
	return st;
}

static enum status read_all(struct card_files *out, const struct manifest *m, const char *folder,
                            const struct file_names *names, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < names->count; i++) {
		if (!is_card(names->name[i]))
			continue;
		if ((st = file_join(path, sizeof(path), folder, names->name[i])) == ST_OK &&
		    (st = read_file(out, m, path)) == ST_OK)
			continue;
		(void)fault_set(fault, st, "%s/%s is not a card for this election: %s",
		                folder, names->name[i],
		                fault_reason(st));
		fault_next(fault, "Give the folder that tally-officer enrol created, and the manifest of "
		           "the same election.");
	}
	if (st == ST_OK && out->count == 0) {
		st = fault_set(fault, ST_NOT_FOUND, "%s contains no cards", folder);
		fault_next(fault, "Give the folder that tally-officer enrol created.");
	}
	return st;
}

enum status card_files_read(struct card_files *out, const struct manifest *m, const char *folder,
                            struct fault *fault)
{
	char below[LIMIT_PATH_BYTES];
	struct file_names names;
	enum status st;

	*out = (struct card_files){ .count = 0 };
	if (file_join(below, sizeof(below), folder, "cards") == ST_OK && file_is_folder(below))
		folder = below;
	if ((st = file_list(&names, folder, FOLDER_CARDS_MAX)) != ST_OK) {
		(void)fault_set(fault, st, "the folder %s cannot be read", folder);
		fault_next(fault, "%s", file_advice(folder, st));
		return st;
	}
	if (names.count > 0)
		qsort(names.name, names.count, sizeof(*names.name), compare_names);
	st = read_all(out, m, folder, &names, fault);
	file_names_free(&names);
	return st;
}

void card_files_drop_reserves(struct card_files *cards)
{
	while (cards->count > 0 && cards->list[cards->count - 1].style == MANIFEST_NONE)
		mem_wipe(&cards->list[--cards->count], sizeof(*cards->list));
}

void card_files_free(struct card_files *c)
{
	if (c->list != NULL)
		mem_wipe(c->list, c->count * sizeof(*c->list));
	free(c->list);
	*c = (struct card_files){ .count = 0 };
}
