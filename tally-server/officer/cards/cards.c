/*
 * cards.c: generates voting codes in parallel batches, and writes each card as it is issued.
 */
#include "tally-server/officer/cards/cards.h"

#include "common/belenios/crew.h"   /* crew: worker threads */
#include "common/define/credential.h"
#include "common/text/hex.h"
#include "common/text/number.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "crypto/belenios/belenios_credential.h"
#include "crypto/mem.h"
#include "tally-server/officer/cards/link.h"

#include <stdlib.h>
#include <string.h>

/* A generated code, with its fingerprint and public key. */
struct new_code {
	char code[CREDENTIAL_CODE_TEXT];
	char print[CREDENTIAL_FINGERPRINT_TEXT];
	uint8_t key[GROUP_ELEMENT_BYTES_MAX];
};

enum { BATCH = 512 };

struct cards_stock {
	struct new_code card[BATCH];
	size_t wanted, count;       /* size of the batch, and how many are unused */
};

static enum status list_begin(struct card_list *l)
{
	l->file = open_memstream(&l->text, &l->len);
	return l->file == NULL ? ST_NO_MEMORY : ST_OK;
}

static enum status list_close(struct card_list *l)
{
	bool is_bad = l->file == NULL || ferror(l->file) != 0;

	if (l->file != NULL)
		is_bad |= fclose(l->file) != 0;
	l->file = NULL;
	return is_bad ? ST_NO_MEMORY : ST_OK;
}

static void list_free(struct card_list *l)
{
	if (l->file != NULL)
		(void)fclose(l->file);   /* the text is discarded, so errors do not matter */
	free(l->text);
}

/* --- the instructions on every card ----------------------------------------------------------- */

enum { ADVICE_MAX = 4096, ADVICE_COLUMNS = 72 };

static void write_lines(FILE *f, const char *text)
{
	size_t len = strlen(text), take, skip;

	for (; len > 0; text += take + skip, len -= take + skip) {
		text_wrap(text, len, ADVICE_COLUMNS, &take, &skip);
		(void)fprintf(f, "%.*s\n", (int)take, text);
	}
}

/* The instructions in each of the ballot's languages that has a translation. */
static char *make_advice(const struct manifest *m)
{
	static const char TEXT[] = WORDS("Anybody who has this card can vote with it, so do not show "
	                                 "it to others. Type the code at the voting machine. Then "
	                                 "check that the screen shows the same fingerprint as this "
	                                 "card.");
	static const char REMOTE[] = WORDS("Anybody who has this card can vote with it, so do not show "
	                                   "it to others. To vote, open the link in private.");
	static const char HALL[] = WORDS("Anybody who has this card can vote with it, so do not show "
	                                 "it to others. Type the code at the voting machine.");
	const char *text = manifest_is_remote(m) ? REMOTE : m->hall.is_set ? HALL : TEXT;
	char *out = NULL;
	size_t len = 0;
	FILE *f = open_memstream(&out, &len);

	if (f == NULL)
		return NULL;
	(void)words_start();   /* falls back to English */
	for (unsigned int i = 0; i < m->languages_len; i++)
		if (words_are_distinct(m->languages, i, text)) {
			(void)fputs(i > 0 ? "\n" : "", f);
			write_lines(f, words_in(m->languages[i], text));
		}
	if (fclose(f) == 0 && len < ADVICE_MAX)
		return out;
	free(out);
	return NULL;
}

enum status cards_begin(struct cards *c, const struct manifest *m, const char *folder,
                        const char *file)
{
	enum status st;

	*c = (struct cards){ .m = m, .folder = folder, .is_one_file = file != NULL,
	                     .entry_len = roll_entry_len(m->suite) };
	if ((c->stock = mem_secret_alloc(sizeof(*c->stock))) == NULL ||
	    (c->advice = make_advice(m)) == NULL)
		return ST_NO_MEMORY;
	if (file != NULL && (st = bulk_begin(&c->all, file)) != ST_OK)
		return st;
	return (st = list_begin(&c->issued)) != ST_OK ? st : list_begin(&c->reserve);
}

static enum status grow(struct cards *c)
{
	size_t cap = c->cap == 0 ? 256 : 2 * c->cap;
	uint8_t *bigger;

	if (c->count < c->cap)
		return ST_OK;
	bigger = realloc(c->entries, cap * c->entry_len);
	if (bigger == NULL)
		return ST_NO_MEMORY;
	c->entries = bigger;
	c->cap = cap;
	return ST_OK;
}

enum { LINKS_BYTES = MANIFEST_GATEWAYS_MAX * (CARD_LINK_BYTES + 16) };

/* One link per gateway, or "" without remote voting. */
static void write_links(char out[static LINKS_BYTES], const struct manifest *m, const char *code)
{
	char link[CARD_LINK_BYTES];
	size_t len = 0;

	out[0] = '\0';
	for (uint16_t i = 0; i < m->remote.gateways_len; i++) {
		card_link(link, m, i, code);
		len += (size_t)snprintf(out + len, LINKS_BYTES - len, "Link          %s\n", link);
	}
	mem_wipe(link, sizeof(link));
}

/* Write one card as a page of plain text. lines is printed below the fingerprint. */
static enum status write_card(struct cards *c, const char *name, const char *code,
                              const char *print, const char *lines)
{
	char path[LIMIT_PATH_BYTES], links[LINKS_BYTES], card[1024 + LINKS_BYTES + ADVICE_MAX];
	bool is_next = c->is_one_file && c->count + c->reserved > 0;
	int n = snprintf(path, sizeof(path), "%s/%s.card", c->folder, name), len;
	enum status st = ST_LIMIT;

	write_links(links, c->m, code);
	len = snprintf(card, sizeof(card),
	               "%s%s\n\nYour voting code\n\n    %s\n\nFingerprint   %s\n%s%s\n%s",
	               is_next ? "\f" : "", c->m->title.in[0], code, print, lines, links, c->advice);
	mem_wipe(links, sizeof(links));
	if (n > 0 && (size_t)n < sizeof(path) && len > 0 && (size_t)len < sizeof(card))
		st = c->is_one_file ? bulk_add(&c->all, card, (size_t)len) :
		     bulk_write(path, card, (size_t)len, FILE_PRIVATE);
	mem_wipe(card, sizeof(card));
	return st;
}

/* --- codes ----------------------------------------------------------------------------------- */

enum status cards_have_codes(struct cards *c, const char *lines, unsigned int *line)
{
	size_t count = 0;
	enum status st = ST_OK;

	if (manifest_is_belenios(c->m))
		return ST_USAGE;
	for (const char *at = lines; *at != '\0'; at++)
		count += *at == '\n';
	if ((c->given = mem_secret_alloc((count + 1) * sizeof(*c->given))) == NULL)
		return ST_NO_MEMORY;
	for (*line = 1; st == ST_OK && *lines != '\0'; *line += st == ST_OK) {
		size_t len = strcspn(lines, "\n");

		st = credential_code_parse(&c->given[c->given_len], NULL, lines, len);
		c->given_len += st == ST_OK;
		lines += len + (lines[len] == '\n');
	}
	return st;
}

/* The code for one slot of the batch: a supplied one, or else a random one. Slots are used from the
 * end, so supplied codes are assigned in reverse. */
static enum status choose_code(const struct cards *c, size_t index, struct credential_code *out)
{
	size_t at = c->given_at + c->stock->wanted - 1 - index;

	if (c->given == NULL)
		credential_code_generate(out);
	else if (at >= c->given_len)
		return ST_INCOMPLETE;
	else
		*out = c->given[at];
	return ST_OK;
}

/* Choose a code in the election's format, and derive its credential. */
static enum status make_code(const struct cards *c, size_t index, struct credential *out,
                             char text[static CREDENTIAL_CODE_TEXT])
{
	const struct manifest *m = c->m;
	struct credential_code code;
	enum status st;

	_Static_assert((int)BELENIOS_CODE_TEXT <= (int)CREDENTIAL_CODE_TEXT, "room for either");
	if (manifest_is_belenios(m)) {
		belenios_code_generate(text);
		return credential_derive_belenios(out, m->suite, m->belenios.uuid, text);
	}
	if ((st = choose_code(c, index, &code)) != ST_OK)
		return st;
	credential_code_format(text, &code);
	st = credential_derive(out, m->suite, m->election_id, &code);
	mem_wipe(&code, sizeof(code));
	return st;
}

/* Runs on a worker thread, and fills one slot of the batch. */
static enum status fill_slot(void *ctx, size_t worker, size_t index, struct crew_note *note)
{
	const struct cards *c = ctx;
	struct new_code *d = &c->stock->card[index];
	size_t len = group_element_len(c->m->suite);
	struct credential cred;
	enum status st = make_code(c, index, &cred, d->code);

	(void)worker, (void)note;
	if (st == ST_OK) {
		memcpy(d->key, cred.key_bytes, len);
		credential_fingerprint_format(d->print,
		                              credential_fingerprint(c->m->election_id, d->key, len));
	}
	credential_wipe(&cred);
	return st;
}

/* Take the next code, generating a new batch if needed. The caller wipes *out. */
static enum status take(struct cards *c, struct new_code *out)
{
	size_t wanted = c->expected < 1 ? 1 : c->expected < BATCH ? c->expected : BATCH;
	struct crew_note note;
	enum status st;

	if (c->stock->count == 0) {
		c->stock->wanted = wanted;
		if ((st = crew_run(crew_threads(0), wanted, fill_slot, c, &note)) != ST_OK)
			return st;
		c->stock->count = wanted;
		c->given_at += wanted;
		c->expected -= c->expected < wanted ? c->expected : wanted;
	}
	memcpy(out, &c->stock->card[--c->stock->count], sizeof(*out));
	mem_wipe(&c->stock->card[c->stock->count], sizeof(*out));
	return ST_OK;
}

void cards_expect(struct cards *c, size_t count)
{
	c->expected = count;
}

/* --- cards ----------------------------------------------------------------------------------- */

static void list_voter(struct cards *c, const struct voter *v, const char *print)
{
	(void)fprintf(c->issued.file, "%s %s %u%s%s\n", print, c->m->styles[v->style].id, v->weight,
	              v->note[0] == '\0' ? "" : " ", v->note);   /* cards_close checks for errors */
}

enum status cards_issue(struct cards *c, const struct voter *v)
{
	char name[32], lines[LIMIT_ID_BYTES + VOTERS_NOTE_MAX + 64];
	struct new_code d;
	enum status st;

	if ((st = grow(c)) != ST_OK)
		return st;
	(void)snprintf(name, sizeof(name), "%04zu", c->count + 1);
	(void)snprintf(lines, sizeof(lines), "Ballot style  %s\n%s%s%s", c->m->styles[v->style].id,
	               v->note[0] == '\0' ? "" : "Envelope      ", v->note,
	               v->note[0] == '\0' ? "" : "\n");
	if ((st = take(c, &d)) == ST_OK &&
	    (st = write_card(c, name, d.code, d.print, lines)) == ST_OK) {
		struct writer w;

		writer_init(&w, c->entries + c->count++ * c->entry_len, c->entry_len);
		roll_entry_write(&w, c->m->suite, &(struct roll_entry){
			.key = d.key, .weight = v->weight, .style = v->style });
		list_voter(c, v, d.print);
	}
	mem_wipe(&d, sizeof(d));
	return st;
}

void cards_keep(struct cards *c, const struct voter *v)
{
	char print[CREDENTIAL_FINGERPRINT_TEXT];

	credential_fingerprint_format(print, v->print);
	list_voter(c, v, print);
}

unsigned int cards_count_reserves(const char *list)
{
	unsigned int count = 0;

	for (; *list != '\0'; list++)
		count += *list == '\n';
	return count;
}

void cards_keep_reserves(struct cards *c, const char *list)
{
	(void)fputs(list, c->reserve.file); /* cards_close checks for errors */
	c->earlier = cards_count_reserves(list);
}

enum status cards_reserve(struct cards *c)
{
	const unsigned int number = c->earlier + c->reserved + 1;
	char name[32], lines[32], key[2 * GROUP_ELEMENT_BYTES_MAX + 1];
	struct new_code d;
	enum status st;

	(void)snprintf(name, sizeof(name), "reserve-%04u", number);
	(void)snprintf(lines, sizeof(lines), "Reserve card  %u\n", number);
	if ((st = take(c, &d)) == ST_OK &&
	    (st = write_card(c, name, d.code, d.print, lines)) == ST_OK) {
		hex_encode(key, d.key, group_element_len(c->m->suite));
		(void)fprintf(c->reserve.file, "%u %s %s\n", number, d.print, key);
		c->reserved++;
	}
	mem_wipe(&d, sizeof(d));
	return st;
}

enum status cards_close(struct cards *c)
{
	enum status st = c->is_one_file ? bulk_end(&c->all) : ST_OK;

	if (st != ST_OK)
		return st;
	st = list_close(&c->issued);
	return list_close(&c->reserve) != ST_OK ? ST_NO_MEMORY : st;
}

void cards_free(struct cards *c)
{
	bulk_drop(&c->all);
	mem_secret_free(c->stock);
	mem_secret_free(c->given);
	list_free(&c->issued);
	list_free(&c->reserve);
	free(c->entries);
	free(c->advice);
	*c = (struct cards){ 0 };
}

/* Parse a line "NUMBER FINGERPRINT KEY" of the list of reserve cards. Returns ST_NOT_FOUND if the
 * line is for another card number. */
static enum status read_reserve(uint8_t *key, size_t key_len, const char *line, size_t len,
                                unsigned int number)
{
	const char *first = memchr(line, ' ', len), *last = memrchr(line, ' ', len);
	uint64_t found;

	if (first == NULL || first == last ||
	    number_decode(&found, line, (size_t)(first - line), UINT32_MAX) != ST_OK)
		return ST_FORMAT;
	return found != number ? ST_NOT_FOUND :
	       hex_decode(key, key_len, last + 1, (size_t)(line + len - last) - 1);
}

enum status cards_find_reserve(uint8_t *key, size_t key_len, const char *list, unsigned int number)
{
	enum status st = ST_NOT_FOUND;

	while (*list != '\0' && st == ST_NOT_FOUND) {
		size_t len = strcspn(list, "\n");

		st = read_reserve(key, key_len, list, len, number);
		list += list[len] == '\n' ? len + 1 : len;
	}
	return st;
}
