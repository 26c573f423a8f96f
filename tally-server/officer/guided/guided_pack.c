/*
 * guided_pack.c: makes the pack of cards for a further vote, when it begins or ahead of it
 * (guided_next.h).
 *
 * A pack that was printed ahead has two files in the first vote's home folder.  pack-N.cards has
 * "STYLE<TAB>NOTE" for each card, with no style for a reserve.  pack-N.codes has their codes, each
 * in CREDENTIAL_CODE_TEXT bytes, sealed with the registrar's secret words.
 *
 * Invariant: a pack's codes are deleted before they are enrolled, so no code serves two votes.
 */
#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/member/role_program.h"
#include "common/text/bounded.h"
#include "common/transport/network/votes.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "crypto/seal.h"
#include "tally-server/officer/cards/bag.h"
#include "tally-server/officer/cards/folder.h"
#include "tally-server/officer/guided/guided_next.h"
#include "tally-server/officer/operations/enrol.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define CARDS "cards"
#define CODES "codes"
#define TAKEN "pack-taken" /* in a vote's home folder: the number of the pack that it enrols */

static const char PURPOSE[] = "pack of cards";

enum { FIRST_PACK = 2, PACKS_MAX = 999, LINE_BYTES = LIMIT_ID_BYTES + VOTERS_NOTE_MAX + 3 };

static struct member_path pack_file(unsigned int number, const char *end)
{
	const struct member first = votes_member(role_program_files()->member, 1);
	char name[32];

	(void)snprintf(name, sizeof(name), "pack-%u.%s", number, end);
	return member_home_file(&first, PROGRAM_PERSON, name);
}

static enum status delete_codes(unsigned int number)
{
	struct member_path path = pack_file(number, CODES);

	if (unlink(path.text) != 0)
		return ST_IO;
	*strrchr(path.text, '/') = '\0';
	return file_sync_folder(path.text);
}

/* Returns 0 if this vote has taken no pack. */
static uint32_t taken_pack(const struct workspace *d)
{
	char path[LIMIT_PATH_BYTES];
	uint32_t number;

	return file_join(path, sizeof(path), d->home, TAKEN) == ST_OK &&
	               member_read(&number, sizeof(number), path) ?
	           number :
	           0;
}

static enum status note_taken_pack(const struct workspace *d, uint32_t number, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_join(path, sizeof(path), d->home, TAKEN);

	if (st == ST_OK)
		st = member_update(path, &number, sizeof(number));
	return member_written(role_program_files()->member, st, fault);
}

static void format_line(char out[static LINE_BYTES], const struct same_members *all, size_t index)
{
	const struct voter *v = &all->holders.list[index];

	(void)snprintf(out, LINE_BYTES, "%s\t%s", all->first->styles[v->style].id, v->note);
}

/* --- printing ahead -------------------------------------------------------------------------- */

static enum status make_cards(struct card_files *out, const struct same_members *all)
{
	const size_t members = all->holders.count;
	const size_t count = members + guided_reserves_wanted(all->first, members, 0);
	struct credential_code code;

	if ((out->list = alloc_zero(count, sizeof(*out->list))) == NULL)
		return ST_NO_MEMORY;
	out->count = out->cap = count;
	for (size_t i = 0; i < count; i++) {
		struct print_card *c = &out->list[i];

		credential_code_generate(&code);
		credential_code_format(c->code, &code);
		c->number = (unsigned int)i + 1;
		c->style = i < members ? all->holders.list[i].style : MANIFEST_NONE;
		if (i < members)
			(void)snprintf(c->note, sizeof(c->note), "%s", all->holders.list[i].note);
		else
			(void)snprintf(c->note, sizeof(c->note),
			               words_in(all->first->languages[0], "Reserve card %u"),
			               (unsigned int)(i - members) + 1);
	}
	mem_wipe(&code, sizeof(code));
	return ST_OK;
}

static enum status write_cards(unsigned int number, const struct same_members *all, size_t count)
{
	char line[LINE_BYTES], *text = NULL;
	size_t len;
	FILE *f = open_memstream(&text, &len);
	enum status st;

	if (f == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < count; i++) {
		if (i < all->holders.count)
			format_line(line, all, i);
		(void)fprintf(f, "%s\n", i < all->holders.count ? line : "\t");
	}
	st = fclose(f) == 0 ? member_update(pack_file(number, CARDS).text, text, len) : ST_NO_MEMORY;
	free(text);
	return st;
}

static enum status seal_codes(unsigned int number, const struct card_files *cards,
                              const struct passphrase *words)
{
	const size_t len = cards->count * CREDENTIAL_CODE_TEXT;
	char *plain = mem_secret_alloc(len);
	uint8_t *sealed = len > SEAL_PLAIN_MAX ? NULL : malloc(seal_len(len));
	enum status st = plain == NULL || sealed == NULL ? ST_NO_MEMORY : ST_OK;

	for (size_t i = 0; i < cards->count && st == ST_OK; i++)
		memcpy(plain + i * CREDENTIAL_CODE_TEXT, cards->list[i].code, CREDENTIAL_CODE_TEXT);
	if (st == ST_OK &&
	    (st = seal_close(sealed, plain, len, PURPOSE, words->text, words->len)) == ST_OK)
		st = file_write(pack_file(number, CODES).text, sealed, seal_len(len), FILE_NEW,
		                FILE_PRIVATE);
	mem_secret_free(plain);
	free(sealed);
	return st;
}

/* The number is used up first, so that two different printouts never have the same one. */
static enum status print_ahead(struct keyring *s, const struct same_members *all,
                               unsigned int number, struct fault *fault)
{
	const struct member *m = role_program_files()->member;
	struct manifest label = *all->first;
	struct card_files cards = { .count = 0 };
	char title[2 * LIMIT_TEXT_BYTES];
	bool is_printed = false;
	enum status st = make_cards(&cards, all);

	(void)snprintf(title, sizeof(title), words_in(label.languages[0], "Pack %u: %s"), number,
	               all->first->title.in[0]);
	label.title.in[0] = title;
	if (st == ST_OK)
		st = write_cards(number, all, cards.count);
	if (member_written(m, st, fault) == ST_OK)
		st = guided_print_pack(&is_printed, s->workspace, &label, &cards, all->has_bag, fault);
	if (st == ST_OK && is_printed)
		st = member_written(m, seal_codes(number, &cards, s->words), fault);
	card_files_free(&cards);
	if (st == ST_OK)
		talk_say(is_printed ? TALK_OK : TALK_WAIT,
		         is_printed ? WORDS("Pack %u is ready for a later vote. Seal it and lock it away, "
		                            "because its cards will become valid.") :
		                      WORDS("Pack %u will never be valid. Destroy any of its cards."),
		         number);
	return st;
}

enum status guided_pack_ahead(struct keyring *s, struct fault *fault)
{
	struct same_members all;
	unsigned int number = FIRST_PACK;
	enum status st = guided_same_members(&all, s->workspace, true, fault);

	while (number < PACKS_MAX && file_is_there(pack_file(number, CARDS).text))
		number++;
	if (st == ST_NOT_FOUND)
		(void)fault_set(fault, st, "this computer has no list of the cards that are in use");
	if (st == ST_OK) {
		talk_say(TALK_PLAIN,
		         words_count(words_locale(),
		                     "You are about to print pack %u for a later vote, with a card for "
		                     "%zu member.",
		                     "You are about to print pack %u for a later vote, with cards for %zu "
		                     "members.",
		                     all.holders.count),
		         number, all.holders.count);
		if ((st = keyring_open(s, KEYRING_AGREE, fault)) == ST_OK)
			st = print_ahead(s, &all, number, fault);
	}
	guided_free_same_members(&all);
	return st;
}

/* --- finding a pack that fits ---------------------------------------------------------------- */

struct ahead {
	unsigned int number;   /* 0: none is used */
	size_t count;          /* of its cards */
	size_t *card;          /* owned: the index of each holder's card, and then of each reserve's */
	size_t printed;        /* members' cards for this vote's districts */
	size_t reserves, lent; /* those that stay reserves, and those that go to late members */
};

static bool is_in_vote(const char *line, const struct manifest *m)
{
	char style[LIMIT_ID_BYTES + 1];

	return bounded_printf(style, sizeof(style), "%.*s", (int)strcspn(line, "\t"), line) &&
	       manifest_find_style(m, style) != MANIFEST_NONE;
}

/* The pack's cards for a style must begin the holders of that style.  Any further holders get the
 * last reserves, so that the others keep their numbers. */
static bool assign(struct ahead *a, char *const *lines, const struct same_members *all,
                   const struct manifest *m)
{
	const size_t members = all->holders.count;
	size_t next[LIMIT_STYLES] = { 0 }, used = 0;
	char line[LINE_BYTES];

	for (size_t i = 0; i < a->count; i++) {
		a->reserves += lines[i][0] == '\t';
		a->printed += is_in_vote(lines[i], m);
	}
	for (size_t i = 0; i < members; i++) {
		size_t *at = &next[all->holders.list[i].style];

		format_line(line, all, i);
		while (*at < a->count && strncmp(lines[*at], line, strcspn(line, "\t") + 1) != 0)
			++*at;
		if (*at < a->count && strcmp(lines[*at], line) != 0)
			return false;
		if (*at == a->count && a->lent == a->reserves)
			return false;
		used += *at < a->count;
		a->card[i] = *at < a->count ? (*at)++ : a->count - ++a->lent;
	}
	for (size_t i = 0; i < a->reserves - a->lent; i++)
		a->card[members + i] = a->count - a->reserves + i;
	a->reserves -= a->lent;
	return used == a->printed;
}

static bool fits(struct ahead *a, const struct same_members *all, const struct manifest *m)
{
	struct file_bytes text = { .bytes = NULL };
	char **lines, *rest;
	bool is_assigned;

	member_files_read(&text, pack_file(a->number, CARDS).text, BUNDLE_BYTES);
	for (size_t i = 0; i < text.len; i++)
		a->count += text.bytes[i] == '\n';
	lines = (char **)alloc_zero(a->count + 1, sizeof(*lines));
	a->card = alloc_zero(a->count + all->holders.count, sizeof(*a->card));
	rest = (char *)text.bytes;
	for (size_t i = 0; lines != NULL && i < a->count; i++)
		lines[i] = strsep(&rest, "\n");
	is_assigned = lines != NULL && a->card != NULL && assign(a, lines, all, m);
	free((void *)lines);
	free(text.bytes);
	return is_assigned;
}

static enum status ask_count(unsigned int *answer, const struct ahead *a)
{
	char rest[TALK_LINE];

	talk_say(TALK_PLAIN,
	         "Pack %u was printed ahead. Count it now, because any card that was taken "
	         "from it would become valid.",
	         a->number);
	talk_say(TALK_LIST, "    %-24s %8zu", talk_word("Members' cards"), a->printed);
	talk_say(TALK_LIST, "    %-24s %8zu", talk_word("Reserve cards"), a->reserves + a->lent);
	if (a->printed + a->reserves + a->lent < a->count)
		talk_say(TALK_PLAIN, "Destroy its cards for districts that have no part in this vote.");
	return answer_menu(answer, rest,
	                   "If no card is missing, type [complete]. To do without this pack, type "
	                   "[skip]. To answer later, press Enter");
}

/* Leaves a->number 0 if new cards must be printed.  ST_AGAIN: the user will answer later. */
static enum status choose_pack(struct ahead *a, const struct same_members *all,
                               const struct manifest *m, struct fault *fault)
{
	enum { LATER, COMPLETE, SKIP };

	for (unsigned int n = FIRST_PACK; file_is_there(pack_file(n, CARDS).text); n++) {
		unsigned int answer = SKIP;

		free(a->card);
		*a = (struct ahead){ .number = n };
		if (!file_is_there(pack_file(n, CODES).text))
			continue;
		if (!fits(a, all, m))
			talk_say(TALK_WAIT, "Pack %u was printed for another list of members.", n);
		else if (ask_count(&answer, a) != ST_OK)
			return talk_interrupted(fault);
		if (answer != SKIP)
			return answer == COMPLETE ? ST_OK : ST_AGAIN;
		if (delete_codes(n) != ST_OK)
			return fault_set(fault, ST_IO, "%s cannot be removed", pack_file(n, CODES).text);
		talk_say(TALK_WAIT, "Pack %u will never be valid. Destroy any of its cards.", n);
	}
	a->number = 0;
	return ST_OK;
}

/* Deletes the pack's codes, and returns those that are used, one to a line.  The caller frees *out
 * with mem_secret_free. */
static enum status take_codes(char **out, const struct ahead *a, size_t used,
                              const struct passphrase *words, struct fault *fault)
{
	const struct member_path path = pack_file(a->number, CODES);
	size_t len = a->count * CREDENTIAL_CODE_TEXT, at = 0;
	struct file_bytes sealed = { .bytes = NULL };
	char *plain = mem_secret_alloc(len);
	enum status st = ST_NO_MEMORY;

	member_files_read(&sealed, path.text, seal_len(len));
	if ((*out = mem_secret_alloc(len + 1)) != NULL && plain != NULL)
		st = sealed.len != seal_len(len) ?
		         ST_FORMAT :
		         seal_open(plain, &len, sealed.bytes, sealed.len, PURPOSE, words->text, words->len);
	for (size_t i = 0; i < used && st == ST_OK; i++)
		at += (size_t)snprintf(*out + at, CREDENTIAL_CODE_TEXT + 1, "%.*s\n",
		                       CREDENTIAL_CODE_TEXT - 1, plain + a->card[i] * CREDENTIAL_CODE_TEXT);
	if (st == ST_OK)
		st = delete_codes(a->number);
	mem_secret_free(plain);
	free(sealed.bytes);
	return st == ST_OK ?
	           ST_OK :
	           fault_set(fault, st, "pack %u cannot be used: %s", a->number, fault_reason(st));
}

/* --- the roll -------------------------------------------------------------------------------- */

/* The desk can find the card only by its holder's number, which is not printed on it. */
static void say_lent_reserve(const struct same_members *all, size_t holder, size_t reserve)
{
	const struct voter *v = &all->holders.list[holder];

	talk_say(TALK_WAIT,
	         all->has_bag ?
	             WORDS("Reserve card %zu is now an ordinary card, because of a late member. Write "
	                   "the serial number %s on it, and mix it into the bag for \"%s\".") :
	             WORDS("Reserve card %zu is now an ordinary card, for voter no. \"%s\". Give it to "
	                   "a late member of \"%s\", and write that number into the register."),
	         reserve, all->has_bag ? bag_serial(v->note) : v->note,
	         bag_label(all->first, v->style).text);
}

static void say_members(const struct same_members *all, const struct ahead *a)
{
	const size_t count = all->holders.count;

	talk_say(TALK_OK,
	         words_count(words_locale(), "%zu member may vote, as before.",
	                     "%zu members may vote, as before.", count),
	         count);
	if (all->late > 0)
		talk_say(TALK_PLAIN,
		         words_count(words_locale(), "That includes %u late member.",
		                     "That includes %u late members.", all->late),
		         all->late);
	for (size_t i = 0; i < count && a->number != 0; i++)
		if (a->card[i] >= a->count - a->lent)
			say_lent_reserve(all, i, a->reserves + a->lent - (a->count - 1 - a->card[i]));
	talk_say(TALK_PLAIN, "The members sign again, so the desk needs an empty register.");
}

enum status guided_finish_pack(const struct workspace *d, struct fault *fault)
{
	return taken_pack(d) != 0 ? guided_delete_cards(d, fault) : ST_OK;
}

/* An interruption can lose a pack's codes before its roll is stored. */
static enum status give_up_taken_pack(const struct workspace *d, struct fault *fault)
{
	const uint32_t number = taken_pack(d);

	if (number == 0)
		return ST_OK;
	if (!file_is_there(pack_file(number, CODES).text))
		talk_say(TALK_WAIT, "Pack %u will never be valid. Destroy any of its cards.", number);
	return note_taken_pack(d, 0, fault);
}

static enum status enrol(struct keyring *s, struct same_members *all, const struct ahead *a,
                         struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct voters *v = &all->holders;
	char out[LIMIT_PATH_BYTES], names[LIMIT_PATH_BYTES], *codes = NULL;
	struct enrol_request request = {
		.out = out,
		.list_name = FOLDER_ISSUED,
		.reserves = a->number != 0 ? a->reserves : guided_reserves_wanted(d->manifest, v->count, 0),
		.is_one_file = true,
	};
	enum status st = guided_folder(out, d, 1);

	for (size_t i = 0; i < v->count; i++)
		v->list[i].style = manifest_find_style(d->manifest,
		                                       all->first->styles[v->list[i].style].id);
	if (st == ST_OK && file_is_there(out))
		st = guided_drop_cards(d, 1, fault);
	if (st == ST_OK && a->number != 0 && (st = note_taken_pack(d, a->number, fault)) == ST_OK)
		st = take_codes(&codes, a, v->count + a->reserves, s->words, fault);
	request.code_lines = codes;
	if (st == ST_OK)
		st = enrol_make(NULL, d->audit.election, &request, v, s->key, fault);
	mem_secret_free(codes);
	if (st == ST_OK)
		st = guided_finish_pack(d, fault);
	if (st == ST_OK && all->names[0] != '\0' &&
	    (st = guided_file(names, d, 1, FOLDER_NAMES)) == ST_OK)
		st = member_written(role_program_files()->member, member_link(all->names, names), fault);
	return st;
}

/* A registrar who is also the officer has one set of words for both keys. */
static enum status approve_machines(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	const struct person registrar = d->me;
	enum status st;

	d->me = *people_find(&d->people, PERSON_OFFICER, 1);
	if ((st = keyring_take(s, fault)) == ST_OK && keyring_open_second(s))
		st = guided_approve_machines(s, fault);
	d->me = registrar;
	if (st == ST_OK && (st = keyring_take(s, fault)) == ST_OK && !keyring_open_second(s))
		st = keyring_open(s, KEYRING_CONTINUE, fault);
	return st;
}

/* Sending this vote covers its cards, and the machines that need no comparison. */
static enum status take_consent(struct keyring *s, const struct ahead *a, bool has_machines,
                                struct fault *fault)
{
	const struct workspace *d = s->workspace;

	if ((!has_machines || guided_knows_machines(d)) && keyring_open_for_draft(s, d->manifest))
		return ST_OK;
	talk_say(TALK_PLAIN, a->number != 0 ?
	                         WORDS("You are about to make this pack valid for them.") :
	                         WORDS("You are about to make a new voting card for each of them. The "
	                               "cards of earlier votes no longer work."));
	if (has_machines)
		guided_list_machines(d);
	return keyring_open(s, KEYRING_AGREE, fault);
}

enum status guided_enrol_again(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct ahead a = { .number = 0 };
	struct same_members all = { .first = NULL };
	bool has_machines = false;
	enum status st = give_up_taken_pack(d, fault);

	if (st == ST_OK && (st = guided_same_members(&all, d, false, fault)) == ST_OK &&
	    (st = choose_pack(&a, &all, d->manifest, fault)) == ST_OK) {
		say_members(&all, &a);
		has_machines = people_has_one_official(&d->people) &&
		               turn_awaits_step(d, people_find(&d->people, PERSON_OFFICER, 1));
		st = take_consent(s, &a, has_machines, fault);
	}
	if (st == ST_OK && (st = enrol(s, &all, &a, fault)) == ST_OK && has_machines)
		st = approve_machines(s, fault);
	free(a.card);
	guided_free_same_members(&all);
	return st;
}
