/*
 * slip_text.c: the sentences of every slip, and the slip as a file.
 *
 * It is in English, with the words of the printed one; machines read the lines "key=value".
 */
#include "voter-client/kiosk/booth/slip_text.h"

#include "common/ballot/ballot.h"
#include "common/desk/website.h"
#include "common/text/base32.h"
#include "common/text/hex.h"
#include "common/text/text.h"
#include "common/text/wordlist.h"
#include "crypto/mem.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

const char *const SLIP_LOCKED = WORDS("Your ballot is locked. The screen must show the same "
                                      "number:");
const char *const SLIP_SECRET =
	WORDS("This is your ballot's secret code. You need it, with your card, only if you want to "
	      "vote again. Do not show it to anyone.");

enum { COLUMNS = 42 };   /* as a receipt printer has them */

struct paper {
	char *out;
	size_t cap;
	size_t len;
};

__attribute__((format(printf, 2, 3)))
static void print(struct paper *p, const char *format, ...)
{
	va_list ap;
	int n;

	va_start(ap, format);
	n = vsnprintf(p->out + p->len, p->cap - p->len, format, ap);
	va_end(ap);
	assert(n >= 0);
	assert((size_t)n < p->cap - p->len);
	p->len += (size_t)n;
}

static void print_wrapped(struct paper *p, const char *text)
{
	size_t len = strlen(text), take, skip;

	for (; len > 0; text += take + skip, len -= take + skip) {
		text_wrap(text, len, COLUMNS, &take, &skip);
		print(p, "%.*s\n", (int)take, text);
	}
}

static void print_hex(struct paper *p, const char *key, const uint8_t *bytes, size_t len)
{
	char hex[2 * SIGN_BYTES + 1];

	assert(len <= SIGN_BYTES);
	hex_encode(hex, bytes, len);
	print(p, "%s=%s\n", key, hex);
}

static void print_top(struct paper *p, const struct manifest *m, const struct slip *s,
                      const struct sign_secret *kiosk)
{
	char number[BALLOT_TRACKER_TEXT], whole[64], words[WORDLIST_TEXT];
	uint8_t sig[SIGN_BYTES];

	slip_sign_top(sig, m, &s->top, kiosk);
	ballot_tracker_format(number, s->top.tracker);
	base32_encode(whole, 0, s->top.tracker, sizeof(s->top.tracker));
	print(p, "%s%s\n\n", m->rehearsal ? "REHEARSAL - not an election\n" : "",
	      m->title.in[0]);
	if (m->previous.number != 0) {
		wordlist_text(words, m->previous.first);
		print(p, "Vote %u\nWords on the poster:\n", m->previous.number);
		print_wrapped(p, words);
		print(p, "\n");
	}
	print_wrapped(p, SLIP_LOCKED);
	print(p, "\n    %s\n\n", number);
	print(p, "tracker=%s\nkiosk=%u\nsequence=%u\n", whole, s->top.kiosk, s->top.sequence);
	print_hex(p, "election", m->election_id, sizeof(m->election_id));
	print_hex(p, "device-before", s->before, sizeof(s->before));
	print_hex(p, "device-blinding", s->blinding, sizeof(s->blinding));
	print_hex(p, "signature", sig, sizeof(sig));
}

struct slip_ending slip_ending_of(const struct slip *s)
{
	if (s->half == SLIP_WAITING)
		return (struct slip_ending){
			WORDS("RECORDED"),
			WORDS("This machine has stored your ballot and will send it as soon as it can. Do not "
			      "vote again."),
			WORDS("Keep this slip to check that your ballot is counted."), true };
	switch (s->fate) {
	case SLIP_CAST:
		return (struct slip_ending){
			WORDS("CAST"),
			WORDS("You have voted. Your ballot is in the public record."),
			WORDS("Keep this slip to check that your ballot is counted."), true };
	case SLIP_TESTED:
		return (struct slip_ending){
			WORDS("TEST - NOT COUNTED"),
			WORDS("This ballot was opened to test the machine. You have not voted with it."),
			WORDS("The result page must show the choices that you made."), true };
	case SLIP_VOID:
		break;
	}
	return (struct slip_ending){
		WORDS("VOID - NOT COUNTED"),
		s->is_lost ? WORDS("It did not reach the election in time.") :
		             WORDS("You have not voted with this ballot."),
		s->is_lost ? WORDS("Take this slip to the election officer.") :
		             WORDS("Your card still works."), false };
}

static void print_ending(struct paper *p, const struct slip *s, const char *page)
{
	const struct slip_ending e = slip_ending_of(s);
	char advice[WEBSITE_SENTENCE_BYTES];

	print_wrapped(p, e.head);
	print_wrapped(p, e.text);
	print_wrapped(p, e.next);
	if (e.has_look_up)
		print_wrapped(p, website_advice(advice, "en", page));
	if (s->half == SLIP_DECIDED && s->fate == SLIP_CAST)
		print(p, "At or before block %llu.\n", (unsigned long long)s->height);
}

static void print_fingerprint(struct paper *p, const struct slip *s)
{
	char text[CREDENTIAL_FINGERPRINT_TEXT];

	if (!s->has_fingerprint)
		return;
	credential_fingerprint_format(text, s->fingerprint);
	print(p, "fingerprint=%s\nCompare it with your card.\n", text);
}

/* The record that belenios-tool verifies calls the ballot by another number. */
static void print_smart(struct paper *p, const struct slip *s)
{
	if (s->smart[0] != '\0')
		print(p, "In the record of Belenios its number is\nsmart-tracker=%s\n", s->smart);
}

static void print_second(struct paper *p, const struct manifest *m, const struct slip *s,
                         const struct sign_secret *kiosk, const char *page)
{
	uint8_t sig[SIGN_BYTES];

	if (s->half == SLIP_TOP_ONLY)
		return;
	print(p, "\n- - - - - - - - - - - - - - - - - - - - -\n\n");
	print_ending(p, s, page);
	print_fingerprint(p, s);
	print_smart(p, s);
	if (s->half == SLIP_WAITING)
		return;
	slip_sign_fate(sig, m, s->top.tracker, s->fate, kiosk);
	print(p, "fate=%s\n", slip_fate_name(s->fate));
	print_hex(p, "fate-signature", sig, sizeof(sig));
}

size_t slip_text(char out[static SLIP_TEXT_MAX], const struct manifest *m, const struct slip *slip,
                 const struct sign_secret *kiosk, const char *page)
{
	struct paper p = { .out = out, .cap = SLIP_TEXT_MAX };

	print_top(&p, m, slip, kiosk);
	print_second(&p, m, slip, kiosk, page);
	return p.len;
}

size_t slip_secret_text(char out[static SLIP_SECRET_TEXT_MAX],
                        const uint8_t tracker[static 32], const struct credential_code *code)
{
	struct paper p = { .out = out, .cap = SLIP_SECRET_TEXT_MAX };
	char number[BALLOT_TRACKER_TEXT], text[CREDENTIAL_CODE_TEXT];

	ballot_tracker_format(number, tracker);
	credential_code_format(text, code);
	print(&p, "FOLD THIS PAPER\n");
	print_wrapped(&p, SLIP_SECRET);
	print(&p, "\n%s:\n\n    %s\n", number, text);
	mem_wipe(text, sizeof(text));
	return p.len;
}
