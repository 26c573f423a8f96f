/*
 * print_minutes.c: the minutes of an election, read from its archive: which trustees approved each
 * step, and when.
 */
#include "tally-server/officer/papers/papers.h"

#include "common/base/clock.h"
#include "common/ledger/amend.h"
#include "common/ledger/archive.h"
#include "common/office/office.h"
#include "common/print/piece.h"   /* elements shared by printed documents */
#include "common/text/bounded.h"
#include "common/words/words.h"

#include <stdio.h>

static const char TITLE[] = WORDS("Who agreed to what, and when");

enum { NAMES = 1024 };

struct minutes {
	const struct manifest *m;
	const char *language;
	FILE *archive;
	struct pdf_column columns[3];
	enum status st;
};

/* Describe a transaction that trustees cosign, and get its signers. NULL for other transactions. */
static const char *read_step(struct tx_cosigned *by, const struct manifest *m, const struct tx *tx)
{
	struct tx_open open;
	struct tx_step step;
	struct tx_end end;
	struct amend_cancel cancel;
	struct amend_extend extend;
	struct amend_notice notice;

	if (tx->type == TX_OPEN && tx_open_decode(&open, tx) == ST_OK) {
		*by = open.by;
		return WORDS("to open the polls");
	}
	if (tx->type == TX_CLOSE && tx_step_decode(&step, tx) == ST_OK) {
		*by = step.by;
		return WORDS("to close the polls");
	}
	if (tx->type == TX_END && tx_end_decode(&end, tx, m->format) == ST_OK) {
		*by = end.by;
		return WORDS("to end the voting");
	}
	if (tx->type == TX_EXTEND && amend_extend_decode(&extend, tx) == ST_OK) {
		*by = extend.by;
		return WORDS("to keep the polls open longer");
	}
	if (tx->type == TX_CANCEL && amend_cancel_decode(&cancel, tx, m->languages_len) == ST_OK) {
		*by = cancel.by;
		return WORDS("to cancel the election");
	}
	if ((tx->type == TX_NOTICE || tx->type == TX_DECISION) &&
	    amend_notice_decode(&notice, tx, m->languages_len) == ST_OK) {
		*by = notice.by;
		return tx->type == TX_NOTICE ? WORDS("to a notice to all voters") :
		                               WORDS("to a decision about the result");
	}
	return NULL;
}

static void say_item(struct pdf *p, const struct minutes *s, const char *when, const struct tx *tx)
{
	struct tx_trustee_message share;
	struct tx_cosigned by = { .count = 0 };
	const char *what = read_step(&by, s->m, tx);
	char names[NAMES] = "";

	if (tx->type == TX_SHARE && tx_trustee_message_decode(&share, tx) == ST_OK) {
		by.count = 1;
		by.trustee[0] = share.trustee;
		what = WORDS("to decrypt the totals");
	}
	for (unsigned int i = 0; i < by.count; i++)
		bounded_append(names, sizeof(names), "; ", "%s", s->m->trustees[by.trustee[i] - 1].name);
	if (what != NULL)
		pdf_row(p, &PDF_TEXT, (const char *[]){ when, words_in(s->language, what), names });
}

static void say_block(struct pdf *p, const struct minutes *s, const struct archive_record *r)
{
	char when[CLOCK_TEXT_BYTES];
	struct reader body;
	const uint8_t *item;
	struct tx tx;
	size_t len;

	clock_format_here(when, r->header.time_min);
	reader_init(&body, r->body, r->body_len);
	while (block_item_next(&body, &item, &len) == ST_OK)
		if (tx_decode(&tx, item, len) == ST_OK)
			say_item(p, s, when, &tx);
}

static void draw(struct pdf *p, void *ctx)
{
	struct minutes *s = ctx;
	struct archive_reader in = { .buf = NULL };
	struct archive_record r;
	const char *names[4];
	enum status st;

	rewind(s->archive);
	pdf_paragraph(p, &PDF_SOFT, words_in(s->language, TITLE));
	pdf_paragraph(p, &PDF_TITLE, s->m->title.in[0]);
	piece_rehearsal(p, s->m, s->language);
	piece_fingerprint(p, s->m, s->language);
	pdf_table(p, s->columns, 3);
	st = archive_read_begin(&in, s->archive);
	while (st == ST_OK && (st = archive_read_next(&in, &r)) == ST_OK && r.kind == ARCHIVE_BLOCK)
		if (r.header.height > 0)
			say_block(p, s, &r);
	archive_read_end(&in);
	s->st = st == ST_NOT_FOUND ? ST_OK : st;
	pdf_heading(p, words_in(s->language, "Uncollected cards"));
	pdf_paragraph(p, &PDF_TEXT,
	              words_in(s->language, "Fill in and sign this part only if you "
	                                    "have checked the leftover cards with “voter-observer "
	                                    "unused” in front of a witness. None should have been used "
	                                    "to vote. If this part is empty, no check is recorded."));
	names[0] = words_in(s->language, "Cards checked");
	names[1] = words_in(s->language, "Used to vote");
	names[2] = s->m->officer->name;
	names[3] = words_in(s->language, "Witness");
	pdf_signatures(p, names, 4);
}

enum status print_minutes(uint8_t **out, size_t *len, const struct manifest *m, const char *archive,
                          enum pdf_size size, struct fault *fault)
{
	const char *l = piece_language(m);
	struct minutes s = {
		.m = m, .language = l,
		.columns = { { 48, PDF_BEGIN, words_in(l, "When") },
		             { 52, PDF_BEGIN, words_in(l, "Agreed") },
		             { 0, PDF_BEGIN, words_in(l, "Who") } },
	};
	char foot[OFFICE_FINGERPRINT_TEXT];
	enum status st = office_open(&s.archive, archive, "Export the archive from a node: "
	                             "tally-server export", fault);

	*out = NULL;
	if (st != ST_OK)
		return st;
	office_fingerprint_format(foot, m->election_id);
	st = pdf_make(out, len, &(struct pdf_about){
		.size = size, .title = words_in(l, TITLE), .language = l, .foot = foot,
		.minutes = m->day.opens }, draw, &s, fault);
	(void)fclose(s.archive);
	return st != ST_OK || s.st == ST_OK ? st : fault_set(fault, s.st, "%s cannot be read", archive);
}
