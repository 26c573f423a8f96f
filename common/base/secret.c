/*
 * secret.c: generates and displays five-word passphrases, parses them as people type them, and lets
 * a misspelt word be corrected.
 */
#include "common/base/secret.h"

#include "common/text/wordlist.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

/*
 * The word lists, in order of precedence.  English comes first, because keys made before the other
 * lists existed have English words.  secret_make_in draws again if an earlier list also knows all
 * five words, so the order does not affect new passphrases.
 */
static const struct {
	const char *language;
	const char *const *words;
} LISTS[] = {
	{ "en", WORDLIST_ENGLISH }, { "de", WORDLIST_GERMAN }, { "es", WORDLIST_SPANISH },
	{ "fr", WORDLIST_FRENCH },
};
enum { LISTS_LEN = sizeof(LISTS) / sizeof(LISTS[0]) };

static void add_word(struct passphrase *out, const char *const *list, unsigned int word)
{
	char plain[WORDLIST_WORD_MAX + 1];
	size_t len = wordlist_plain(plain, list[word], strlen(list[word]));

	if (out->len > 0)
		out->text[out->len++] = ' ';
	memcpy(out->text + out->len, plain, len);
	out->len += len;
	mem_wipe(plain, sizeof(plain));
}

static void draw(struct passphrase *out, const char *const *list)
{
	uint16_t word[SECRET_WORDS];

	rng_bytes(word, sizeof(word));
	out->len = 0;
	for (size_t i = 0; i < SECRET_WORDS; i++)
		add_word(out, list, word[i] % WORDLIST_WORDS);   /* 2^11 words, so no modulo bias */
	mem_wipe(word, sizeof(word));
}

static bool is_separator(char c)
{
	return c == ' ' || c == '\t' || c == ',' || c == '-';
}

/* Advances *at to the start of the next word and returns its length, or 0 at the end. */
static size_t next_word(const struct passphrase *p, size_t *at)
{
	size_t end;

	while (*at < p->len && is_separator(p->text[*at]))
		(*at)++;
	end = *at;
	while (end < p->len && !is_separator(p->text[end]))
		end++;
	return end - *at;
}

/* Counts the typed words that are in this list, judging by their first four letters. */
static unsigned int count_known(const struct passphrase *typed, const char *const *list)
{
	char plain[WORDLIST_WORD_MAX + 1];
	unsigned int count = 0;
	size_t at = 0, len;

	for (; (len = next_word(typed, &at)) > 0; at += len) {
		size_t letters = 0;

		/* An accented letter takes several bytes. */
		for (size_t bytes = 1; bytes <= len && letters < 4; bytes++)
			letters = wordlist_plain(plain, typed->text + at, bytes);
		count += wordlist_find(list, plain, letters) != WORDLIST_NONE;
	}
	mem_wipe(plain, sizeof(plain));
	return count;
}

/* Returns the index of the list that contains the most of the typed words. */
static size_t list_of(const struct passphrase *typed)
{
	unsigned int most = 0;
	size_t best = 0;

	for (size_t i = 0; i < LISTS_LEN; i++) {
		unsigned int known = count_known(typed, LISTS[i].words);

		if (known > most) {
			most = known;
			best = i;
		}
	}
	return best;
}

void secret_make_in(struct passphrase *out, const char *language)
{
	size_t own = 0;

	for (size_t i = 0; i < LISTS_LEN; i++)
		if (strncasecmp(language, LISTS[i].language, 2) == 0)
			own = i;
	do
		draw(out, LISTS[own].words);
	while (list_of(out) != own);
}

void secret_show(char out[static SECRET_SHOWN], const struct passphrase *p)
{
	const char *const *list = LISTS[list_of(p)].words;
	size_t at = 0, used = 0, len;

	out[0] = '\0';
	for (; (len = next_word(p, &at)) > 0; at += len) {
		unsigned int word = wordlist_find(list, p->text + at, len);

		if (word != WORDLIST_NONE && used < SECRET_SHOWN)
			used += (size_t)snprintf(out + used, SECRET_SHOWN - used, "%s%s", used > 0 ? " " : "",
			                         list[word]);
	}
}

bool secret_is_word(const struct passphrase *p, unsigned int place, const char *typed)
{
	const char *const *list = LISTS[list_of(p)].words;
	size_t at = 0, len = next_word(p, &at);
	unsigned int word = wordlist_find(list, typed, strlen(typed));

	for (unsigned int i = 0; i < place && len > 0; i++) {
		at += len;
		len = next_word(p, &at);
	}
	return len > 0 && word != WORDLIST_NONE && word == wordlist_find(list, p->text + at, len);
}

bool secret_read(struct passphrase *out, struct secret_line *line, const struct passphrase *typed)
{
	const char *const *list = LISTS[list_of(typed)].words;
	size_t at = 0, len;

	*line = (struct secret_line){ 0 };
	out->len = 0;
	while ((len = next_word(typed, &at)) > 0) {
		unsigned int word = wordlist_find(list, typed->text + at, len);

		line->words++;
		if (word == WORDLIST_NONE && line->unknown == 0)
			line->unknown = line->words;
		if (word != WORDLIST_NONE && line->words <= SECRET_WORDS)
			add_word(out, list, word);
		at += len;
	}
	return line->words == SECRET_WORDS && line->unknown == 0;
}

static unsigned int count_words(const struct passphrase *p)
{
	unsigned int count = 0;
	size_t at = 0, len;

	for (; (len = next_word(p, &at)) > 0; at += len)
		count++;
	return count;
}

bool secret_correct(struct passphrase *typed, unsigned int unknown, const struct passphrase *word)
{
	size_t at = 0, len = 0, rest;

	if (count_words(word) == SECRET_WORDS) {
		*typed = *word;
		return true;
	}
	for (unsigned int i = 0; i < unknown; i++) {
		at += len;
		len = next_word(typed, &at);
	}
	if (len == 0 || word->len == 0 || typed->len - len + word->len > sizeof(typed->text))
		return false;
	rest = typed->len - at - len;
	memmove(typed->text + at + word->len, typed->text + at + len, rest);
	memcpy(typed->text + at, word->text, word->len);
	typed->len = at + word->len + rest;
	return true;
}

/* Is the word in the list?  A word still being typed (!is_whole) also counts if it is a prefix, at
 * least four letters long, of a listed word. */
static bool is_known(const char *const *list, const char *typed, size_t len, bool is_whole)
{
	char plain[WORDLIST_WORD_MAX + 1], known[WORDLIST_WORD_MAX + 1];
	unsigned int word = wordlist_find(list, typed, len);

	len = wordlist_plain(plain, typed, len);
	if (is_whole || len <= 4 || word != WORDLIST_NONE)
		return word != WORDLIST_NONE;
	word = wordlist_find(list, plain, 4);
	return word != WORDLIST_NONE &&
	       len < wordlist_plain(known, list[word], strlen(list[word])) &&
	       strncmp(known, plain, len) == 0;
}

void secret_echo(char out[static PASSPHRASE_ECHO], const struct passphrase *typed)
{
	const char *const *list = LISTS[list_of(typed)].words;
	size_t at = 0, len, used = 0;

	out[0] = '\0';
	for (unsigned int i = 1; i <= SECRET_ECHO_WORDS_MAX && (len = next_word(typed, &at)) > 0; i++) {
		bool is_whole = at + len < typed->len;

		if (is_known(list, typed->text + at, len, is_whole))
			used += (size_t)snprintf(out + used, PASSPHRASE_ECHO - used, "%u ", i);
		else if (is_whole)
			used += (size_t)snprintf(out + used, PASSPHRASE_ECHO - used, "? ");
		at += len;
	}
}
