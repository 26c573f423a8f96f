/*
 * print_ceremony.c: the record of the key ceremony, for those present to sign. It says who holds a
 * key share, and how many shares are needed.
 */
#include "tally-server/officer/papers/papers.h"

#include "common/base/clock.h"
#include "common/office/due.h"
#include "common/office/office.h"
#include "common/print/piece.h"   /* elements shared by printed documents */
#include "common/words/words.h"
#include "crypto/hash.h"

#include <stdio.h>

static const char TITLE[] = WORDS("Record of the key ceremony");

struct ceremony {
	const struct audit *a;
	const struct election_params *params;
	const char *language;
	struct pdf_column columns[3];    /* the table of trustees */
};

/* A trustee is listed as holding a share only after confirming it on the chain. */
static const char *has_share(const struct ceremony *c, unsigned int trustee)
{
	if (trustee_in(election_confirmed(c->a->election), trustee))
		return words_in(c->language, "Yes");
	return trustee_in(c->params->excluded, trustee) ? words_in(c->language, "NO: was excluded")
	                                                : words_in(c->language, "Not confirmed");
}

static void say_key(struct pdf *p, const struct ceremony *c)
{
	static const struct pdf_column COLUMNS[] = { { 32, PDF_BEGIN, NULL }, { 0, PDF_BEGIN, NULL } };
	static const struct pdf_type DIGITS = { .points = 8.5 };
	char key[OFFICE_FINGERPRINT_TEXT], head[OFFICE_FINGERPRINT_TEXT];
	const unsigned int shares = trustee_count(election_confirmed(c->a->election));
	char when[CLOCK_TEXT_BYTES], text[128];
	const struct manifest *m = c->a->manifest;
	const char *l = c->language;
	uint8_t hash[HASH256_BYTES];

	hash256(hash, c->params->y_bytes, c->params->y_len);   /* y: the election public key */
	office_fingerprint_format(key, hash);
	office_fingerprint_format(head, c->a->head_id);
	clock_format_here(when, election_time(c->a->election));
	pdf_heading(p, words_in(l, "The key"));
	pdf_table(p, COLUMNS, 2);
	(void)snprintf(text, sizeof(text),
	               words_in(l, "any %u of the %u trustees together; no trustee alone"),
	                        m->threshold,
	               shares);
	if (m->threshold == 1)
		(void)snprintf(text, sizeof(text), words_in(l, "any one of the %u trustees alone"), shares);
	pdf_row(p, &PDF_TEXT, (const char *[]){ words_in(l, "Who can count the votes"), text });
	pdf_row(p, &DIGITS, (const char *[]){ words_in(l, "SHA-256 of the key"), key });
	pdf_row(p, &DIGITS, (const char *[]){ words_in(l, "Last block"), head });
	pdf_row(p, &PDF_TEXT, (const char *[]){ words_in(l, "Time of that block"), when });
}

static void say_trustees(struct pdf *p, const struct ceremony *c)
{
	const char *l = c->language;
	const struct manifest *m = c->a->manifest;

	pdf_heading(p, words_in(l, "The trustees"));
	pdf_table(p, c->columns, 3);
	for (unsigned int i = 0; i < m->trustees_len; i++) {
		char key[OFFICE_FINGERPRINT_TEXT];

		office_fingerprint_format(key, m->trustees[i].sign_key);
		key[39] = '\0';                       /* keep the first eight groups of digits */
		pdf_row(p, &PDF_TEXT, (const char *[]){
			m->trustees[i].name, has_share(c, i + 1), key });
	}
}

static void draw(struct pdf *p, void *ctx)
{
	const struct ceremony *c = ctx;
	const struct manifest *m = c->a->manifest;
	const char *l = c->language;
	const char *names[LIMIT_TRUSTEES + 4];
	size_t len = 0;

	pdf_paragraph(p, &PDF_SOFT, words_in(l, TITLE));
	pdf_paragraph(p, &PDF_TITLE, m->title.in[0]);
	piece_rehearsal(p, m, l);
	piece_fingerprint(p, m, l);
	say_key(p, c);
	say_trustees(p, c);
	names[len++] = words_in(l, "Place and date");
	names[len++] = m->officer->name;
	for (uint16_t i = 0; i < m->trustees_len; i++)
		if (!trustee_in(c->params->excluded, i + 1u))
			names[len++] = m->trustees[i].name;
	names[len++] = words_in(l, "Witness");
	names[len++] = words_in(l, "Witness");
	pdf_heading(p, words_in(l, "Signed"));
	pdf_paragraph(p, &PDF_TEXT, words_in(l, "By signing, each trustee confirms: my passphrase is "
	                                     "written on paper that only I have, and a copy of my key "
	                                     "is kept in a different place. If you have not tested "
	                                     "that copy yet, write so next to your name."));
	pdf_signatures(p, names, len);
}

enum status print_ceremony(uint8_t **out, size_t *len, const struct audit *a, enum pdf_size size,
                           struct fault *fault)
{
	const char *l = piece_language(a->manifest);
	struct ceremony c = {
		.a = a, .params = election_params(a->election), .language = l,
		.columns = { { 0, PDF_BEGIN, words_in(l, "Trustee") },
		             { 34, PDF_BEGIN, words_in(l, "Holds a key share") },
		             { 78, PDF_BEGIN, words_in(l, "Signing key begins with") } },
	};
	char foot[OFFICE_FINGERPRINT_TEXT];
	enum status st;

	*out = NULL;
	office_fingerprint_format(foot, a->manifest->election_id);
	if (!c.params->has_key) {
		st = fault_set(fault, ST_PHASE, "the election key has not been made yet");
		fault_next(fault, "Print the record after the key ceremony.");
	} else {
		st = pdf_make(out, len, &(struct pdf_about){
			.size = size, .title = words_in(l, TITLE), .language = l, .foot = foot,
			.minutes = (uint32_t)election_time(a->election) }, draw, &c, fault);
	}
	params_unref(c.params);
	return st;
}
