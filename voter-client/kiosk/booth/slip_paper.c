/*
 * slip_paper.c: lays out a slip as styled lines (sheet.h), with QR codes for the machine-readable
 * data.
 */
#include "voter-client/kiosk/booth/slip_paper.h"

#include "common/ballot/ballot.h"
#include "common/ballot/slip_code.h"
#include "common/desk/website.h"
#include "common/text/wordlist.h"
#include "common/words/words.h"
#include "crypto/mem.h"

#include <string.h>

static const char *language_of(const struct slip_print *p)
{
	return p->m->languages[p->language];
}

static const char *say(const struct slip_print *p, const char *text)
{
	return words_in(language_of(p), text);
}

static void begin(struct sheet *out, const struct slip_print *p)
{
	out->len = 0;
	out->is_full = false;
	sheet_add(out, "language", "%s", language_of(p));
}

static void add_copy(struct sheet *out, const struct slip_print *p)
{
	if (p->copy > 1)
		sheet_add(out, "head", say(p, WORDS("COPY %u")), p->copy);
}

static void add_number(struct sheet *out, const uint8_t tracker[static 32])
{
	char number[BALLOT_TRACKER_TEXT];

	ballot_tracker_format(number, tracker);
	sheet_add(out, "number", "%s", number);
}

/* --- the upper half --------------------------------------------------------------------------- */

static void add_machine(struct sheet *out, const struct slip *slip, const struct slip_print *p)
{
	if (p->place != NULL)
		sheet_add(out, "small", say(p, WORDS("%s (machine %u), ballot %u")), p->place,
		          slip->top.kiosk, slip->top.sequence);
	else
		sheet_add(out, "small", say(p, WORDS("Machine %u, ballot %u")), slip->top.kiosk,
		          slip->top.sequence);
}

static void add_top_code(struct sheet *out, const struct slip *s, const struct slip_print *p)
{
	struct slip_code code = { .top = s->top };
	char text[SLIP_CODE_TEXT];

	memcpy(code.election_id, p->m->election_id, sizeof(code.election_id));
	memcpy(code.before, s->before, sizeof(code.before));
	memcpy(code.blinding, s->blinding, sizeof(code.blinding));
	slip_sign_top(code.signature, p->m, &s->top, p->kiosk);
	slip_code_write(text, &code, p->page);
	sheet_add(out, "code", "%s", text);
}

/* A later vote of a meeting has no poster of its own. */
static void add_vote(struct sheet *out, const struct slip_print *p)
{
	char words[WORDLIST_TEXT];

	if (p->m->previous.number == 0)
		return;
	wordlist_text(words, p->m->previous.first);
	sheet_add(out, "text", say(p, WORDS("Vote %u")), p->m->previous.number);
	sheet_add(out, "small", say(p, WORDS("Words on the poster: %s")), words);
}

void slip_paper_top(struct sheet *out, const struct slip *slip, const struct slip_print *p)
{
	begin(out, p);
	if (p->m->rehearsal)
		sheet_add(out, "head", "%s", say(p, WORDS("REHEARSAL")));
	sheet_add(out, "title", "%s", p->m->title.in[p->language]);
	add_vote(out, p);
	add_copy(out, p);
	sheet_add(out, "text", "%s", say(p, SLIP_LOCKED));
	add_number(out, slip->top.tracker);
	/* No heading: this half stays on a slip that is cast, whose largest words must say so. */
	sheet_add(out, "text", "%s",
	          say(p, WORDS("Continue on the screen. The end of this slip will "
	                       "say whether you have voted.")));
	add_top_code(out, slip, p);
	add_machine(out, slip, p);
}

/* --- the lower half --------------------------------------------------------------------------- */

static bool has_hall_page(const struct slip_print *p)
{
	return p->hall_page != NULL && p->hall_page[0] != '\0';
}

static void add_end_code(struct sheet *out, const struct slip *s, const struct slip_print *p)
{
	struct slip_code code = { .is_fate = true, .fate = s->fate, .top = s->top };
	char text[SLIP_CODE_TEXT];

	memcpy(code.election_id, p->m->election_id, sizeof(code.election_id));
	slip_sign_fate(code.signature, p->m, s->top.tracker, s->fate, p->kiosk);
	slip_code_write(text, &code, p->page[0] == '\0' && has_hall_page(p) ? p->hall_page : p->page);
	sheet_add(out, "code", "%s", text);
}

static void add_card(struct sheet *out, const struct slip *s, const struct slip_print *p)
{
	char text[CREDENTIAL_FINGERPRINT_TEXT];

	if (!s->has_fingerprint)
		return;
	credential_fingerprint_format(text, s->fingerprint);
	sheet_add(out, "small", say(p, WORDS("Card fingerprint: %s")), text);
}

void slip_paper_end(struct sheet *out, const struct slip *slip, const struct slip_print *p)
{
	const struct slip_ending e = slip_ending_of(slip);
	char advice[WEBSITE_SENTENCE_BYTES];

	begin(out, p);
	sheet_add(out, "line", "%s", "");
	add_copy(out, p);
	sheet_add(out, "head", "%s", say(p, e.head));
	add_number(out, slip->top.tracker);
	sheet_add(out, "text", "%s", say(p, e.text));
	sheet_add(out, "text", "%s", say(p, e.next));
	if (has_hall_page(p) && slip->half == SLIP_DECIDED && slip->fate == SLIP_CAST) {
		sheet_add(out, "text", say(p, WORDS("Check it now, on this hall’s network: %s")),
		          p->hall_page);
		sheet_add(out, "small", "%s",
		          say(p, WORDS("If the page does not open, switch off mobile data.")));
	}
	if (e.has_look_up)
		sheet_add(out, "text", "%s", website_advice(advice, language_of(p), p->page));
	add_card(out, slip, p);
	if (slip->smart[0] != '\0')   /* Belenios's "smart ballot tracker" */
		sheet_add(out, "small", say(p, WORDS("Belenios tracking number: %s")), slip->smart);
	if (slip->half == SLIP_DECIDED)
		add_end_code(out, slip, p);
	add_machine(out, slip, p);
}

/* --- the secret ------------------------------------------------------------------------------- */

void slip_paper_secret(struct sheet *out, const uint8_t tracker[static 32],
                       const struct credential_code *code, const struct slip_print *p)
{
	char text[CREDENTIAL_CODE_TEXT], number[BALLOT_TRACKER_TEXT];

	credential_code_format(text, code);
	begin(out, p);
	sheet_add(out, "head", "%s", say(p, WORDS("FOLD THIS PAPER")));
	sheet_add(out, "text", "%s", say(p, SLIP_SECRET));
	ballot_tracker_format(number, tracker);
	sheet_add(out, "small", "%s", number);
	sheet_add(out, "number", "%s", text);
	sheet_add(out, "code", "%s", text);
	mem_wipe(text, sizeof(text));
}
