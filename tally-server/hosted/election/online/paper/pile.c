/*
 * pile.c: derives the papers' keys, and keeps track of which papers are entered or spoiled.
 */
#include "tally-server/hosted/election/online/paper/pile.h"

#include "common/base/alloc.h"
#include "common/define/credential.h"
#include "common/text/hex.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/conductor/uploads.h"
#include "tally-server/hosted/election/online/mail/mail.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { UNTYPED = '.', ENTERED = 'e', SPOILED = 's', SPARE = '-', REMOVED = 'x' };
enum { SECRET_BYTES = 16, TOKEN_BYTES = 16, ID_LEN = 2 * HASH256_BYTES, UPLOAD_BYTES = 4 };
enum { URGENT_MIN = 6 * HOUR_MIN };

/* --- the secret ------------------------------------------------------------------------------- */

enum status pile_secret(char out[static PILE_SECRET_TEXT], const struct election_dir *dir,
                        struct fault *fault)
{
	if (dir_get(&dir->work, out, PILE_SECRET_TEXT, PILE_SECRET) &&
	    strlen(out) == PILE_SECRET_TEXT - 1)
		return ST_OK;
	return fault_set(fault, ST_IO, "%s cannot be read: %s", PILE_SECRET, fault_reason(ST_FORMAT));
}

static enum status make_secret(char out[static PILE_SECRET_TEXT], const struct election_dir *dir,
                               struct fault *fault)
{
	format_random_hex(out, SECRET_BYTES);
	return dir_write(&dir->work, fault, PILE_SECRET, out, strlen(out), FILE_PRIVATE);
}

void pile_key(uint8_t out[static ROLL_CARD_BYTES], const struct manifest *m, const char *secret,
              uint16_t style, uint32_t number)
{
	uint8_t digest[HASH256_BYTES];
	struct credential_code code;
	struct credential card;
	struct hash h;
	enum status st;

	hash256_purpose(&h, "pile");
	hash_field_text(&h, secret);
	hash_field_u32(&h, style);
	hash_field_u32(&h, number);
	hash256_final(&h, digest);
	for (size_t i = 0; i < CREDENTIAL_CODE_DATA; i++)
		code.digit[i] = digest[i] & 31;
	credential_code_complete(&code);
	st = credential_derive(&card, m->suite, m->election_id, &code);
	assert(st == ST_OK);   /* it fails only if a hash is zero */
	memcpy(out, card.key_bytes, ROLL_CARD_BYTES);
	credential_wipe(&card);
	mem_wipe(&code, sizeof(code));
	mem_wipe(digest, sizeof(digest));
}

/* The gateway knows the tellers by the hash of a token, as it knows trustees. */
static void derive_id(char out[static ID_LEN + 1], const char *secret)
{
	uint8_t digest[HASH256_BYTES];
	char token[2 * TOKEN_BYTES + 1];
	struct hash h;

	hash256_purpose(&h, "tellers-token");
	hash_field_text(&h, secret);
	hash256_final(&h, digest);
	hex_encode(token, digest, TOKEN_BYTES);
	hash256(digest, token, strlen(token));
	hex_encode(out, digest, sizeof(digest));
	mem_wipe(token, sizeof(token));
}

/* --- the stored piles ------------------------------------------------------------------------- */

json_t *pile_read(const struct election_dir *dir)
{
	return json_read(&dir->work, PILE_FILE);
}

/* Returns one character for each paper of this style. */
static const char *marks_of(const json_t *pile, size_t style)
{
	const char *marks = json_string_value(json_array_get(json_object_get(pile, "piles"), style));

	return marks == NULL ? "" : marks;
}

struct pile_counts pile_count(const json_t *pile)
{
	const json_int_t surplus = json_integer_value(json_object_get(pile, "surplus"));
	struct pile_counts n = { .surplus = (uint32_t)surplus };

	for (size_t style = 0; style < json_array_size(json_object_get(pile, "piles")); style++)
		for (const char *mark = marks_of(pile, style); *mark != '\0'; mark++) {
			n.received += *mark != SPARE && *mark != REMOVED;
			n.entered += *mark == ENTERED;
			n.spoiled += *mark == SPOILED;
			n.untyped += *mark == UNTYPED;
		}
	return n;
}

uint64_t pile_end(const json_t *pile)
{
	return json_uint(pile, "until") / 60;
}

bool pile_is_open(const json_t *pile)
{
	return json_is_true(json_object_get(pile, "is_open")) && clock_unix_min() < pile_end(pile);
}

bool pile_is_urgent(const json_t *pile)
{
	const uint64_t now = clock_unix_min();

	return now < pile_end(pile) && now + URGENT_MIN >= pile_end(pile) &&
	       pile_count(pile).untyped > 0;
}

json_t *pile_confirmers(const struct election_dir *dir, struct pile_counts n)
{
	json_t *stored = json_read(&dir->work, PILE_CONFIRMED);
	const bool is_current = strcmp(json_text(stored, "counts"),
	                               FORMAT("%u %u %u", n.received, n.entered, n.spoiled)) == 0;
	json_t *by = is_current ? json_incref(json_object_get(stored, "by")) : json_array();

	json_decref(stored);
	return by;
}

uint32_t pile_invalid_answers(const struct election_dir *dir)
{
	json_t *stored = json_read(&dir->work, PILE_CONFIRMED);
	const uint32_t invalid = (uint32_t)json_integer_value(json_object_get(stored, "invalid"));

	json_decref(stored);
	return invalid;
}

enum status pile_confirm(const struct election_dir *dir, struct pile_counts n, uint32_t invalid,
                         const char *organiser, struct fault *fault)
{
	json_t *by = pile_confirmers(dir, n), *own = json_string(organiser), *stored;
	enum status st;

	if (invalid != pile_invalid_answers(dir))
		(void)json_array_clear(by);
	for (size_t i = json_array_size(by); i-- > 0;)
		if (mail_is_same_mailbox(json_string_value(json_array_get(by, i)), organiser))
			(void)json_array_remove(by, i);
	json_append(by, own);
	stored = json_pack("{ss si so}", "counts", FORMAT("%u %u %u", n.received, n.entered, n.spoiled),
	                   "invalid", (int)invalid, "by", by);
	st = json_save(&dir->work, PILE_CONFIRMED, stored, fault);
	json_decref(stored);
	return st;
}

enum status pile_note_restore(const struct election_dir *dir, struct fault *fault)
{
	return dir_put(&dir->work, fault, PILE_CONFIRMED, "%s", "{\"restored\": true}");
}

bool pile_is_restored(const struct election_dir *dir)
{
	json_t *stored = json_read(&dir->work, PILE_CONFIRMED);
	const bool is_restored = json_is_true(json_object_get(stored, "restored"));

	json_decref(stored);
	return is_restored;
}

/* --- following the chain ---------------------------------------------------------------------- */

struct update {
	const struct online *o;
	char secret[PILE_SECRET_TEXT], id[ID_LEN + 1];
	struct file_names inbox;
	json_t *old;
	uint32_t unmarked;   /* entered papers that are not marked as such yet */
	struct envelopes envelopes;
};

/* Counts the mistaken check-ins of this style whose place is in the given state. */
static uint32_t count_mistakes(const struct roll *roll, const struct envelopes *list,
                               uint16_t style, bool (*is_in_state)(const struct roll *, uint32_t))
{
	struct roll_entry entry;
	uint32_t count = 0;

	for (const struct paper_envelope *e = list->at; e < list->at + list->count; e++)
		if (e->state >= ENVELOPE_MISTAKEN && e->place < roll->count) {
			roll_at(roll, e->place, &entry);
			count += entry.style == style && is_in_state(roll, e->place);
		}
	return count;
}

uint32_t *pile_sizes(const struct roll *roll, const struct envelopes *list)
{
	uint32_t *sizes = alloc_zero(roll->manifest->styles_len, sizeof(*sizes));
	struct roll_entry entry;

	for (uint32_t place = 0; sizes != NULL && roll->papers > 0 && place < roll->count; place++)
		if (roll_is_paper(roll, place)) {
			roll_at(roll, place, &entry);
			sizes[entry.style]++;
		}
	for (uint16_t style = 0; sizes != NULL && style < roll->manifest->styles_len; style++)
		sizes[style] += count_mistakes(roll, list, style, roll_is_removed);
	return sizes;
}

/* A removed place cannot vote, so it gets the key of a number that no paper can have. */
bool pile_find_spare(struct draft_place *out, const struct online *o, uint32_t like)
{
	const struct roll *roll = election_roll(o->conductor.chain.election);
	json_t *pile = pile_read(&o->dir);
	struct roll_entry entry = { .style = 0 };
	char secret[PILE_SECRET_TEXT];
	const char *marks, *spare;

	*out = (struct draft_place){ .place = ROLL_NONE };
	if (like < roll->count)
		roll_at(roll, like, &entry);
	marks = marks_of(pile, entry.style);
	if ((spare = strrchr(marks, SPARE)) != NULL && pile_secret(secret, &o->dir, NULL) == ST_OK) {
		const uint32_t number = (uint32_t)(spare - marks) + 1;

		pile_key(out->new_key, roll->manifest, secret, entry.style, number);
		out->place = roll_find(roll, out->new_key);
		pile_key(out->new_key, roll->manifest, secret, entry.style, UINT32_MAX - number);
	}
	mem_wipe(secret, sizeof(secret));
	json_decref(pile);
	return out->place != ROLL_NONE;
}

static bool is_from_tellers(const struct update *u, size_t file)
{
	return strncmp(u->inbox.name[file], u->id, ID_LEN) == 0;
}

static void mark_spoiled(char *marks, uint32_t size, const struct update *u, uint16_t style)
{
	for (size_t i = 0; i < u->inbox.count; i++) {
		size_t len = 0;
		uint8_t *b = is_from_tellers(u, i) ? uploads_read(&len, &u->o->dir, u->inbox.name[i]) :
		                                     NULL;
		const bool is_this = b != NULL && len == UPLOAD_BYTES && 256u * b[0] + b[1] == style;
		const uint32_t number = is_this ? 256u * b[2] + b[3] : 0;

		if (number >= 1 && number <= size && marks[number - 1] == UNTYPED)
			marks[number - 1] = SPOILED;
		free(b);
	}
}

static void mark_entered(char *marks, uint32_t size, struct update *u, uint16_t style)
{
	const struct election *e = u->o->conductor.chain.election;
	uint8_t key[ROLL_CARD_BYTES];
	struct ballot_record ballot;

	for (uint32_t i = 0, place; i < size && u->unmarked > 0; i++) {
		if (marks[i] == ENTERED)
			continue;
		pile_key(key, election_manifest(e), u->secret, style, i + 1);
		place = roll_find(election_roll(e), key);
		if (place != ROLL_NONE && election_find_voter(e, place, &ballot) == ST_OK) {
			marks[i] = ENTERED;
			u->unmarked--;
		}
	}
}

/* Marks the removed numbers, and sets the highest untyped number aside for each other mistaken
 * check-in. Returns for how many there is none. */
static uint32_t mark_unused(char *marks, uint32_t size, const struct update *u, uint16_t style)
{
	const struct roll *roll = election_roll(u->o->conductor.chain.election);
	uint32_t removed = count_mistakes(roll, &u->envelopes, style, roll_is_removed);
	uint32_t spare = count_mistakes(roll, &u->envelopes, style, roll_is_paper);
	uint8_t key[ROLL_CARD_BYTES];

	for (uint32_t i = 0; i < size && removed > 0; i++)
		removed -= marks[i] == REMOVED;
	for (uint32_t i = size; i-- > 0;) {
		if (marks[i] != UNTYPED && marks[i] != SPARE)
			continue;
		marks[i] = spare > 0 ? SPARE : UNTYPED;
		if (removed > 0) {
			pile_key(key, roll->manifest, u->secret, style, i + 1);
			if (roll_find(roll, key) == ROLL_NONE)
				marks[i] = REMOVED;
		}
		removed -= marks[i] == REMOVED;
		spare -= marks[i] == SPARE;
	}
	return spare;
}

/* The tellers' page needs the draft's rules, which are read only for the first pile. */
static void copy_rules(json_t *pile, const struct update *u)
{
	static const char *const KEYS[] = { "invalid_answers", "single_entry" };
	json_t *record = u->old == NULL ? json_read(&u->o->dir.home, API_RECORD) : NULL;
	const json_t *from = u->old != NULL ? u->old :
	                     json_object_get(json_object_get(record, "draft"), "paper");

	for (size_t i = 0; i < sizeof(KEYS) / sizeof(KEYS[0]); i++)
		(void)json_object_set(pile, KEYS[i], json_object_get(from, KEYS[i]));   /* if it is set */
	json_decref(record);
}

/* Returns NULL if there is not enough memory. */
static json_t *updated_pile(struct update *u)
{
	const struct election *e = u->o->conductor.chain.election;
	uint32_t *sizes = pile_sizes(election_roll(e), &u->envelopes), surplus = 0;
	char *marks = alloc_zero(election_roll(e)->papers + u->envelopes.count + 1, 1);
	json_t *piles = json_array(), *pile;
	bool is_whole = sizes != NULL && marks != NULL;
	struct election_day day;

	election_day(e, &day);
	u->unmarked = day.papers_entered - pile_count(u->old).entered;
	for (uint16_t style = 0; is_whole && style < election_manifest(e)->styles_len; style++) {
		const char *old = marks_of(u->old, style);

		memset(marks, UNTYPED, sizes[style]);
		memcpy(marks, old, strnlen(old, sizes[style]));
		mark_spoiled(marks, sizes[style], u, style);
		mark_entered(marks, sizes[style], u, style);
		surplus += mark_unused(marks, sizes[style], u, style);
		is_whole = json_array_append_new(piles, json_stringn(marks, sizes[style])) == 0;
	}
	pile = json_pack("{sI sb sO}", "until", 60 * (json_int_t)day.closes, "is_open",
	                 online_phase(u->o) == ONLINE_OPEN, "piles", is_whole ? piles : NULL);
	if (surplus > 0)
		json_put(pile, "surplus", json_integer(surplus));
	copy_rules(pile, u);
	json_decref(piles);
	free(marks);
	free(sizes);
	return pile;
}

enum status pile_follow(struct online *o, struct fault *fault)
{
	const struct election_dir *dir = &o->dir;
	struct update u = { .o = o, .old = pile_read(dir) };
	json_t *pile = NULL;
	enum status st = dir_has(&dir->work, PILE_SECRET) || u.old != NULL ?
	                 pile_secret(u.secret, dir, fault) : make_secret(u.secret, dir, fault);

	derive_id(u.id, u.secret);
	if (dir_list(&dir->inbox, ".", &u.inbox, ONLINE_FILES_MAX) != ST_OK)
		u.inbox = (struct file_names){ .count = 0 };
	if (st == ST_OK && (st = envelopes_read(&u.envelopes, dir, 0, fault)) == ST_OK)
		st = json_save(&dir->work, PILE_FILE, pile = updated_pile(&u), fault);
	if (!json_equal(pile, u.old))
		o->turnout_height = 0;
	if (st == ST_OK)
		st = dir_publish(&dir->public, fault, FORMAT(PILE_PUBLIC, u.id), &dir->work, PILE_FILE);
	for (size_t i = 0; st == ST_OK && i < u.inbox.count; i++)
		if (is_from_tellers(&u, i) && dir_remove(&dir->inbox, u.inbox.name[i]))
			o->needs_backup = true;
	file_names_free(&u.inbox);
	envelopes_free(&u.envelopes);
	json_decref(u.old);
	json_decref(pile);
	mem_wipe(u.secret, sizeof(u.secret));
	return st;
}
