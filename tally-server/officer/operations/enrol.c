/*
 * enrol.c: issues the cards, and splits the roll into signed transactions.
 */
#include "tally-server/officer/operations/enrol.h"

#include "common/base/alloc.h"
#include "common/base/crash.h"
#include "common/base/file.h"
#include "common/base/progress.h"
#include "common/define/paper_record.h"
#include "common/office/act.h"
#include "crypto/mem.h"
#include "tally-server/officer/cards/cards.h"
#include "tally-server/officer/cards/folder.h"

#include <stdlib.h>
#include <string.h>

enum { CODES_BYTES_MAX = LIMIT_VOTERS * (CREDENTIAL_CODE_TYPED_MAX + 2) };
enum { SLOW_ROLL = 100000 };   /* checking this many entries takes about a second */

struct enrolment {
	struct folder folder;
	const struct manifest *m;
	const struct election_params *params;
	const struct enrol_request *request;
	struct sign_secret secret;
	struct cards cards;
	struct roll *roll;               /* every chunk includes this roll's Merkle root */
};

static enum status read_codes(struct cards *c, const char *path, size_t wanted, struct fault *fault)
{
	unsigned int line = 0;
	uint8_t *text;
	size_t len;
	enum status st;

	if (path == NULL)
		return ST_OK;
	if ((st = office_read(&text, &len, path, CODES_BYTES_MAX, fault)) != ST_OK)
		return st;
	st = cards_have_codes(c, (const char *)text, &line);
	mem_wipe(text, len);
	free(text);
	if (st == ST_USAGE)
		return fault_set(fault, st, "existing codes cannot be reused in a Belenios election");
	if (st != ST_OK)
		return fault_set(fault, st, "%s: line %u is not a voting code", path, line);
	if (c->given_len == wanted)
		return ST_OK;
	(void)fault_set(fault, ST_INCOMPLETE, "the number of codes in %s (%zu) does not match the "
	                "number of cards (%zu)", path, c->given_len, wanted);
	fault_next(fault, "Write one code per line, in the same order as the list of voters.");
	return ST_INCOMPLETE;
}

static enum status begin_cards(struct enrolment *en, const struct voters *voters,
                               struct fault *fault)
{
	char all[LIMIT_PATH_BYTES];
	enum status st = file_join(all, sizeof(all), en->folder.cards, FOLDER_ALL);

	if (st == ST_OK)
		st = cards_begin(&en->cards, en->m, en->folder.cards,
		                 en->request->is_one_file ? all : NULL);
	if (st != ST_OK)
		return fault_set(fault, st, "a card cannot be written in %s", en->folder.cards);
	if (en->request->earlier != NULL)
		cards_keep_reserves(&en->cards, en->request->earlier);
	cards_expect(&en->cards, voters->count + en->request->reserves);
	if (en->request->code_lines != NULL &&
	    (st = cards_have_codes(&en->cards, en->request->code_lines, &(unsigned int){ 0 })) != ST_OK)
		return fault_set(fault, st, "a card cannot be written in %s", en->folder.cards);
	return read_codes(&en->cards, en->request->codes, voters->count + en->request->reserves, fault);
}

static enum status make_cards(struct enrolment *en, const struct voters *voters)
{
	struct progress meter = { .is_seen = false };
	enum status st = ST_OK;

	if (en->request->shows_progress)
		progress_begin(&meter, "voting cards", voters->count);
	for (size_t i = 0; st == ST_OK && i < voters->count; i++) {
		st = cards_issue(&en->cards, &voters->list[i]);
		progress_step(&meter, i);
		crash_point("enrol-card");
	}
	progress_end(&meter);
	for (uint64_t i = 0; st == ST_OK && i < en->request->reserves; i++)
		st = cards_reserve(&en->cards);
	return st != ST_OK ? st : cards_close(&en->cards);
}

static enum status enrol_all(struct enrolment *en, const struct voters *voters,
                             struct fault *fault)
{
	const struct card_list *issued = &en->cards.issued, *reserve = &en->cards.reserve;
	enum status st = begin_cards(en, voters, fault);

	if (st != ST_OK)
		return st;
	if ((st = make_cards(en, voters)) != ST_OK)
		return fault_set(fault, st, "a card cannot be written in %s", en->folder.cards);
	if (voters->count > 0)
		st = folder_write_private(&en->folder, FOLDER_ISSUED, issued->text, issued->len, fault);
	if (st == ST_OK && en->request->reserves > 0)
		st = folder_write_private(&en->folder, FOLDER_RESERVE, reserve->text, reserve->len, fault);
	return st;
}

/* --- the roll -------------------------------------------------------------------------------- */

/* The places for late voters are shared by Adams's method (protocol.md 7.20). */
struct style_share {
	uint64_t voters;
	uint64_t places;
	uint32_t lowest_weight;
};

static void count_voters(struct style_share *shares, const struct cards *c)
{
	for (size_t i = 0; i < c->count; i++) {
		struct roll_entry e;

		roll_entry_read(&e, c->m->suite, c->entries + i * c->entry_len);
		if (shares[e.style].voters++ == 0 || e.weight < shares[e.style].lowest_weight)
			shares[e.style].lowest_weight = e.weight;
	}
}

/* The style with more voters per place wins. If neither has a place yet, the larger one wins. */
static bool has_better_claim(const struct style_share *a, const struct style_share *b)
{
	if (a->voters == 0 || b->voters == 0 || (a->places == 0 && b->places == 0))
		return a->voters > b->voters;
	return a->voters * b->places > b->voters * a->places;
}

/*
 * Appends an entry for each vacant place to c->entries, which must hold at least one voter.  Every
 * ballot style with voters gets a place if there are enough, and the rest are shared in proportion.
 * A place gets the lowest weight of any voter with its style, since officials could misuse the
 * place.  Fails only with ST_NO_MEMORY.
 */
static enum status add_vacant_places(struct cards *c)
{
	const uint32_t count = manifest_vacant_count(c->m);
	struct style_share shares[LIMIT_STYLES] = { { 0 } };
	uint8_t *entries;
	struct writer w;

	if (count == 0)
		return ST_OK;
	if ((entries = realloc(c->entries, (c->count + count) * c->entry_len)) == NULL)
		return ST_NO_MEMORY;
	c->entries = entries;
	count_voters(shares, c);
	writer_init(&w, entries + c->count * c->entry_len, count * c->entry_len);
	for (size_t i = 0; i < count; i++) {
		uint16_t best = 0;

		for (uint16_t s = 1; s < c->m->styles_len; s++)
			if (has_better_claim(&shares[s], &shares[best]))
				best = s;
		shares[best].places++;
		roll_entry_write(&w, c->m->suite,
		                 &(struct roll_entry){ .key = c->m->vacant_keys +
		                                              i * MANIFEST_VACANT_KEY_BYTES,
		                                       .weight = shares[best].lowest_weight,
		                                       .style = best });
	}
	c->cap = c->count += count;
	return ST_OK;
}

/* Splits the sorted entries into chunks of one transaction each.  The caller frees *out. */
static enum status cut(const struct enrolment *en, struct roll_chunk **out, size_t *len)
{
	size_t most = roll_chunk_entries_max(en->m->suite);
	const struct cards *c = &en->cards;

	*len = (c->count + most - 1) / most;
	*out = alloc_zero(*len + 1, sizeof(**out));
	for (size_t i = 0; *out != NULL && i < *len; i++) {
		size_t left = c->count - i * most;

		(*out)[i] = (struct roll_chunk){
			.entries = c->entries + i * most * c->entry_len,
			.len = (left < most ? left : most) * c->entry_len,
		};
	}
	return *out == NULL ? ST_NO_MEMORY : ST_OK;
}

static enum status check_roll(struct enrolment *en, const struct roll_chunk *chunks,
                              size_t total, struct fault *fault)
{
	struct refusal why = { "", "", 0 };
	enum status st = roll_assemble(&en->roll, &why, en->m, chunks, total);

	if (st != ST_OK) {
		(void)fault_set(fault, st, "the roll is invalid: %s %s", why.path, why.reason);
		fault_next(fault, "Correct %s, and enrol again.", en->request->list_name);
	}
	return st;
}

static enum status write_chunk(const struct enrolment *en, uint8_t *tx,
                               const struct roll_chunk *chunk, size_t index, size_t total,
                               struct fault *fault)
{
	char name[32];
	struct writer w;
	size_t len;
	enum status st;

	writer_init(&w, tx, LIMIT_TX_BYTES);
	tx_begin(&w, TX_ROLL);
	tx_roll_body(&w, (uint16_t)index, (uint16_t)total, chunk->entries, chunk->len,
	             en->roll->root);
	if ((st = writer_end(&w, &len)) != ST_OK ||
	    (st = act_sign(en->params, tx, &len, LIMIT_TX_BYTES, &en->secret)) != ST_OK)
		return fault_set(fault, st, "a chunk of the roll cannot be made");
	(void)snprintf(name, sizeof(name), "roll-%04zu.tx", index);
	st = folder_write(&en->folder, name, tx, len, fault);
	crash_point("enrol-roll");
	return st;
}

static enum status write_roll(struct enrolment *en, struct fault *fault)
{
	uint8_t *tx = malloc(LIMIT_TX_BYTES);
	struct roll_chunk *chunks = NULL;
	struct progress line;
	size_t total = 0;
	enum status st = tx == NULL ? ST_NO_MEMORY : add_vacant_places(&en->cards);

	progress_announce(&line, fault_word("Making the roll"),
	                  en->request->shows_progress && en->cards.count > SLOW_ROLL);
	roll_sort(en->m->suite, en->cards.entries, en->cards.count);
	if (st == ST_OK && (st = cut(en, &chunks, &total)) == ST_OK)
		st = check_roll(en, chunks, total, fault);
	else
		(void)fault_set(fault, st, "not enough memory");
	for (size_t i = 0; st == ST_OK && i < total; i++)
		st = write_chunk(en, tx, &chunks[i], i, total, fault);
	progress_end(&line);
	free(chunks);
	free(tx);
	return st;
}

/* Writes the cards and the roll. No roll is written if only reserve cards are requested. */
static enum status make_all(struct enrolment *en, const struct voters *voters, struct fault *fault)
{
	size_t per_style[LIMIT_STYLES] = { 0 };
	enum status st;

	for (size_t i = 0; i < voters->count; i++)
		per_style[voters->list[i].style]++;
	if ((st = paper_record_check_members(en->m, per_style, fault)) != ST_OK ||
	    (st = folder_begin(&en->folder, en->request->out, fault)) != ST_OK ||
	    (st = enrol_all(en, voters, fault)) != ST_OK ||
	    (voters->count > 0 && (st = write_roll(en, fault)) != ST_OK))
		return st;
	return folder_name(&en->folder, fault);
}

enum status enrol_check(const struct election *e, const struct enrol_request *r,
                        struct fault *fault)
{
	const enum election_phase phase = election_phase(e);
	const bool can_change = check_is_of_phase(election_manifest(e), TX_CARD_CHANGE, PHASE_OPEN);

	if (r->reserves > 0 && !can_change) {
		(void)fault_set(fault, ST_USAGE, "this election does not allow cards to be replaced");
		fault_why(fault, "Reserve cards could never be used.");
		return ST_USAGE;
	}
	if (r->list_name != NULL && election_roll(e) != NULL) {
		(void)fault_set(fault, ST_EXISTS, "a roll has already been published");
		fault_why(fault, "New cards would not be valid.");
		fault_next(fault, can_change ? "Correct the roll: tally-officer correct-roll" :
		           FAULT_TEXT("Hand out the cards that were made with that roll."));
		return ST_EXISTS;
	}
	if (phase == PHASE_ENROL || (r->list_name == NULL && phase == PHASE_OPEN))
		return ST_OK;
	(void)fault_set(fault, ST_PHASE, "voters can only be enrolled after the key ceremony and "
	                "before the polls open");
	fault_why(fault, "The election's current phase is \"%s\".", election_phase_name(phase));
	return ST_PHASE;
}

enum status enrol_make(struct roll **roll, const struct election *e, const struct enrol_request *r,
                       const struct voters *voters, const struct keyfile *k, struct fault *fault)
{
	struct enrolment en = {
		.folder = { .lock = -1 }, .m = election_manifest(e), .params = election_params(e),
		.request = r,
	};
	uint8_t key[SIGN_KEY_BYTES];
	enum status st = enrol_check(e, r, fault);

	sign_from_seed(&en.secret, key, k->sign_seed);
	if (st == ST_OK && memcmp(key, en.m->registrar->sign_key, sizeof(key)) != 0)
		st = fault_set(fault, ST_ROLE, "this is not the registrar's key for this election");
	if (st == ST_OK)
		st = make_all(&en, voters, fault);
	folder_end(&en.folder);
	sign_secret_wipe(&en.secret);
	cards_free(&en.cards);
	params_unref(en.params);
	if (roll != NULL)
		*roll = en.roll;
	else
		roll_free(en.roll);
	return st;
}
