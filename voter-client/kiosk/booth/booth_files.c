/*
 * booth_files.c: slips, receipts and openings as files: see booth_impl.h.
 *
 * Invariant: a file is whole and on the disk, or not there; its name is the ballot's number.
 */
#include "voter-client/kiosk/booth/booth_impl.h"

#include "common/base/file.h"
#include "common/ledger/evidence.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char *const SUFFIXES[] = {
	[PAPER_SLIP] = "txt",        [PAPER_SECRET] = "secret.txt", [PAPER_RECEIPT] = "receipt",
	[PAPER_OPENING] = "opening", [PAPER_PROMISE] = "evidence",
};

enum status booth_path(const struct booth *b, char out[static LIMIT_PATH_BYTES],
                       enum booth_paper paper, const uint8_t tracker[static 32])
{
	bool is_slip = paper == PAPER_SLIP || paper == PAPER_SECRET;
	char number[BALLOT_TRACKER_TEXT], name[64];

	ballot_tracker_format(number, tracker);
	(void)snprintf(name, sizeof(name), "%s.%s", number, SUFFIXES[paper]);
	return file_join(out, LIMIT_PATH_BYTES, is_slip ? b->c.slips : b->c.receipts, name);
}

enum status booth_write_paper(const struct booth *b, enum booth_paper paper,
                              const uint8_t tracker[static 32], const void *bytes, size_t len)
{
	enum file_access access = paper == PAPER_RECEIPT || paper == PAPER_OPENING ? FILE_PUBLIC :
	                          FILE_PRIVATE;
	char path[LIMIT_PATH_BYTES];
	enum status st = booth_path(b, path, paper, tracker);

	return st == ST_OK ? file_write(path, bytes, len, FILE_REPLACE, access) : st;
}

enum status booth_write_promise(const struct booth *b, const struct spool_record *r,
                                const struct promise *promise)
{
	const struct evidence e = { .kind = EVIDENCE_BREACH, .promise = *promise, .tx = r->bytes,
	                            .tx_len = r->bytes_len };
	size_t cap = r->bytes_len + sizeof(*promise) + 64, len;
	size_t file_cap = EVIDENCE_HEAD_BYTES + b->m->len + cap;
	uint8_t *bytes = malloc(cap), *file = malloc(file_cap);
	enum status st = bytes == NULL || file == NULL ? ST_NO_MEMORY :
	                 evidence_encode(&e, bytes, cap, &len);

	if (st == ST_OK)
		st = evidence_file_encode(file, file_cap, &len, b->m->bytes, b->m->len, bytes, len);
	if (st == ST_OK)
		st = booth_write_paper(b, PAPER_PROMISE, r->tracker, file, len);
	free(file);
	free(bytes);
	return st;
}

void booth_drop_promise(const struct booth *b, const uint8_t tracker[static 32])
{
	char path[LIMIT_PATH_BYTES];

	if (booth_path(b, path, PAPER_PROMISE, tracker) == ST_OK)
		(void)unlink(path);
}

/* A cast ballot's slip shows whose card it was: the voter compares it (N34).  And what Belenios
 * calls it. */
static void add_fingerprint(const struct booth *b, struct slip *slip, const struct spool_record *r)
{
	struct ballot ballot;
	struct tx tx;

	if (r->state != SPOOL_CAST_REQUESTED || tx_decode(&tx, r->bytes, r->bytes_len) != ST_OK ||
	    ballot_decode(&ballot, b->m, &tx) != ST_OK)
		return;
	if (manifest_is_belenios(b->m) && ballot_smart_tracker(slip->smart, b->m, &ballot) != ST_OK)
		return;
	slip->has_fingerprint = true;
	slip->fingerprint = credential_fingerprint(b->m->election_id, ballot.credential,
	                                           group_element_len(b->m->suite));
}

void booth_slip(const struct booth *b, struct slip *out, const struct spool_record *r,
                enum slip_half half, enum slip_fate fate, uint64_t height)
{
	*out = (struct slip){ .top = { .kiosk = b->c.session.kiosk, .sequence = r->sequence },
	                      .half = half, .fate = fate, .height = height,
	                      .is_lost = spool_is_lost(r) };
	memcpy(out->top.tracker, r->tracker, sizeof(out->top.tracker));
	memcpy(out->before, r->before, sizeof(out->before));
	memcpy(out->blinding, r->blinding, sizeof(out->blinding));
	if (half == SLIP_WAITING || (half == SLIP_DECIDED && fate == SLIP_CAST))
		add_fingerprint(b, out, r);
}

enum status booth_write_slip(const struct booth *b, const struct spool_record *r,
                             enum slip_half half, enum slip_fate fate, uint64_t height)
{
	struct slip slip;
	char text[SLIP_TEXT_MAX];
	size_t len;

	if (b->c.is_gateway)
		return ST_OK;
	booth_slip(b, &slip, r, half, fate, height);
	len = slip_text(text, b->m, &slip, b->sign, b->c.page);
	return booth_write_paper(b, PAPER_SLIP, r->tracker, text, len);
}

enum status booth_write_secret(const struct booth *b, const uint8_t tracker[static 32],
                               const struct credential_code *code)
{
	char text[SLIP_SECRET_TEXT_MAX];
	size_t len = slip_secret_text(text, tracker, code);
	enum status st = booth_write_paper(b, PAPER_SECRET, tracker, text, len);

	mem_wipe(text, sizeof(text));
	return st;
}

static bool slip_says(const struct booth *b, const uint8_t tracker[static 32], const char *what)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *text = NULL;
	size_t len;
	bool is_there;

	if (booth_path(b, path, PAPER_SLIP, tracker) != ST_OK ||
	    file_read(path, &text, &len, SLIP_TEXT_MAX) != ST_OK)
		return false;
	is_there = strstr((const char *)text, what) != NULL;
	free(text);
	return is_there;
}

bool booth_slip_is_decided(const struct booth *b, const uint8_t tracker[static 32])
{
	return slip_says(b, tracker, "\nfate=");
}

bool booth_slip_has_end(const struct booth *b, const uint8_t tracker[static 32])
{
	return slip_says(b, tracker, "\n- - - ");
}
