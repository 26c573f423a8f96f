/*
 * comparison.c: computes, shows and asks about the code of comparison.h.
 */
#include "common/transport/network/comparison.h"

#include "common/prompt/answer.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "common/text/wordlist.h"
#include "crypto/hash.h"

#include <stdio.h>

enum { WORD_BITS = 11, LINE_WORDS = 6 };

static void comparison_code(uint8_t out[static 32], const uint8_t election_id[static 32],
                            const struct roster *r)
{
	struct hash h;

	hash256_purpose(&h, "join-code");
	hash_field(&h, election_id, 32);
	hash_field(&h, &r->slot[1], ROSTER_TRUSTEE_BYTES);
	hash256_final(&h, out);
}

/* The last word has three bits of the code, followed by its first eight again. */
void comparison_words(const char *out[static COMPARISON_WORDS], const uint8_t code[static 32])
{
	for (unsigned int word = 0; word < COMPARISON_WORDS; word++) {
		unsigned int index = 0;

		for (unsigned int bit = word * WORD_BITS; bit < (word + 1) * WORD_BITS; bit++)
			index = index << 1 | ((unsigned int)code[bit / 8 % 32] >> (7 - bit % 8) & 1);
		out[word] = WORDLIST_ENGLISH[index];
	}
}

void comparison_add_words(struct notices *to, const uint8_t election_id[static 32],
                          const struct roster *r)
{
	const char *word[COMPARISON_WORDS];
	uint8_t code[32];

	comparison_code(code, election_id, r);
	comparison_words(word, code);
	for (unsigned int line = 0; line < COMPARISON_WORDS / LINE_WORDS; line++) {
		char text[LINE_WORDS * (WORDLIST_WORD_MAX + 2) + 1] = "";

		for (unsigned int i = 0; i < LINE_WORDS; i++)
			bounded_append(text, sizeof(text), "  ", "%-*s",
			               i + 1 < LINE_WORDS ? WORDLIST_WORD_MAX : 0, word[line * LINE_WORDS + i]);
		notices_add(to, TALK_LIST, "    %u.  %s", line + 1, text);
	}
}

void comparison_add_digits(struct notices *to, const uint8_t election_id[static 32],
                           const struct roster *r)
{
	uint8_t code[32];

	comparison_code(code, election_id, r);
	notices_add(to, TALK_PLAIN, "The election's fingerprint:");
	notices_digits(to, election_id);
	notices_add(to, TALK_PLAIN, "The code to compare, in 64 characters:");
	notices_digits(to, code);
}

static enum status ask(const uint8_t election_id[static 32], const struct roster *r, bool signs)
{
	enum { SAME = 1, DIFFERENT = 2, DIGITS = 3 };
	struct notices lines = { .count = 0 };
	char rest[TALK_LINE];
	unsigned int which = DIGITS;
	enum status st = ST_OK;

	comparison_add_words(&lines, election_id, r);
	while (st == ST_OK && which == DIGITS) {
		st = lines.is_incomplete ? ST_NO_MEMORY : ST_OK;
		notices_flush(&lines);
		if (st == ST_OK)
			st = answer_menu(
				&which, rest,
				signs ?
					WORDS("To confirm that all 24 words agree, and sign this ballot and these "
			              "rules, type [same]. To report that they differ, type [different]. To "
			              "compare digits instead, type [digits]. To do this later, press Enter") :
					WORDS("To confirm that all 24 words agree, type [same]. To report that they "
			              "differ, type [different]. To compare digits instead, type [digits]. To "
			              "do this later, press Enter"));
		comparison_add_digits(&lines, election_id, r);
	}
	notices_free(&lines);
	return st != ST_OK || which == SAME ? st : which == DIFFERENT ? ST_CONFLICT : ST_AGAIN;
}

enum status comparison_ask(const uint8_t election_id[static 32], const struct roster *r)
{
	return ask(election_id, r, false);
}

enum status comparison_ask_to_sign(const uint8_t election_id[static 32], const struct roster *r)
{
	return ask(election_id, r, true);
}

enum status comparison_refuse_deputies(const struct manifest *m, struct fault *fault)
{
	const struct card *deputy = m->day.registrar_deputy != NULL ? m->day.registrar_deputy :
	                                                              m->day.officer_deputy;

	if (deputy == NULL)
		return ST_OK;
	(void)fault_set(fault, ST_ROLE, "the ballot that the organiser sent names a deputy: %s",
	                deputy->name);
	fault_why(fault, "Kalpis appoints no deputies in this kind of election. Whoever has that key "
	                 "could help to replace voters' cards.");
	fault_next(fault, "Call the trustees now, and tell them not to sign.");
	return ST_ROLE;
}

struct check_number comparison_check_number(const struct workflow_file *keys)
{
	enum { GROUP = 10000 };
	uint8_t d[HASH256_BYTES];
	struct check_number number;
	struct hash h;

	hash256_purpose(&h, "join-machine");
	hash_field(&h, keys->bytes, keys->len);
	hash256_final(&h, d);
	(void)snprintf(number.text, sizeof(number.text), "%04u %04u", (d[0] * 256U + d[1]) % GROUP,
	               (d[2] * 256U + d[3]) % GROUP);
	return number;
}

struct member_path comparison_record(const struct member *m, const uint8_t election_id[static 32])
{
	char name[sizeof("compared-") + 64];

	hex_encode(name + snprintf(name, sizeof(name), "compared-"), election_id, 32);
	return member_home_file(m, PROGRAM_PERSON, name);
}
