/*
 * letters.c: makes a PDF of letters for members who get their voting code by post. Each member gets
 * one letter per language, with a QR code and the code to type.
 */
#include "tally-server/host/online/members/letters.h"

#include "common/base/alloc.h"
#include "common/define/terms.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/host/online/mail/mail.h"
#include "tally-server/host/online/members/interventions.h"
#include "tally-server/officer/cards/link.h"

#include <stdlib.h>
#include <string.h>

enum { QR_MM = 38, GAP_MM = 3, INSTRUCTIONS_MM = 130 };
/* The address shows in the left window of a DL envelope, if the sheet is folded at FOLD_MM. */
enum { WINDOW_X_MM = 25, WINDOW_Y_MM = 55, WINDOW_WIDE_MM = 78, WINDOW_HIGH_MM = 32 };
enum { HEAD_MM = 22, FOLD_MM = 105, BODY_Y_MM = 94 };

struct job {
	const struct reissue *r;
	const struct letters *letters;
	struct queue_code *codes;
};

static const struct pdf_type BODY = { .points = 12 }, BOLD = { .points = 12, .is_bold = true };
static const struct pdf_type CODE = { .points = 17, .is_bold = true, .is_code = true };

static void draw_code(struct pdf *p, const struct manifest *m, const char *tag,
                      const struct print_card *card)
{
	const double x = pdf_left(p) + QR_MM + GAP_MM, wide = pdf_wide(p) - QR_MM - GAP_MM;
	char link[CARD_LINK_BYTES], print[TALK_LINE];
	double y;

	pdf_paragraph(p, &BODY, words_in(tag, "To vote, scan this QR code with a phone's camera:"));
	card_link(link, m, 0, card->code);
	pdf_qr(p, pdf_left(p), pdf_y(p), QR_MM, link);
	mem_wipe(link, sizeof(link));
	(void)snprintf(print, sizeof(print), words_in(tag, "Fingerprint of your code: %s"),
	               card->print);
	y = pdf_y(p) + GAP_MM;
	y += pdf_write(p, x, y, wide, &BODY,
	               words_in(tag, "Or open this address in a browser, and type your code:"));
	y += pdf_write(p, x, y, wide, &BOLD, m->remote.gateways[0]) + GAP_MM;
	y += pdf_write(p, x, y, wide, &CODE, card->code);
	y += pdf_write(p, x, y, wide, &PDF_SOFT, print);
	y += pdf_write(p, x, y, wide, &PDF_SOFT, words_in(tag, MAIL_FINGERPRINT_USE));
	pdf_set_y(p, y > pdf_y(p) + QR_MM ? y : pdf_y(p) + QR_MM);
	if (m->remote.gateways_len > 1)
		pdf_format(p, &PDF_SOFT, "%s %s\n%s", words_in(tag, "If that page does not load, or to "
		           "check your vote on another device, use another address:"),
		           m->remote.gateways[1], words_in(tag, MAIL_OTHER_SERVER));
}

static void put_disclosure(struct pdf *p, const struct online *o, const struct manifest *m,
                           const char *tag)
{
	char text[TERM_TEXT];

	zone_enter(o->answer[ANSWER_ZONE]);
	if (terms_disclosure(text, m, tag)[0] != '\0')
		pdf_paragraph(p, &PDF_SOFT, text);
	zone_leave();
}

/* Each line is laid out alone, so that lines in both writing directions share one edge. */
static void draw_address(struct pdf *p, char *address)
{
	const double whole = pdf_measure(p, WINDOW_WIDE_MM, &BODY, address);
	double y = WINDOW_Y_MM;

	for (char *line = address, *next; line != NULL; line = next) {
		double share;

		if ((next = strchr(line, '\n')) != NULL)
			*next++ = '\0';
		share = pdf_measure(p, WINDOW_WIDE_MM, &BODY, line) / whole;
		y += pdf_fit(p, WINDOW_X_MM, y, WINDOW_WIDE_MM, share * WINDOW_HIGH_MM, &BODY, line);
	}
}

static void draw_head(struct pdf *p, const struct online *o, const struct member *who)
{
	char address[ONLINE_TEXT];

	(void)pdf_fit(p, pdf_left(p), pdf_y(p), pdf_wide(p), HEAD_MM, &PDF_TITLE,
	              o->answer[ANSWER_ORGANISATION]);
	if (who->postal[0] == '\0')
		(void)members_describe(address, who);
	else
		(void)snprintf(address, sizeof(address), "%s\n%s", who->name, who->postal);
	for (char *at = strchr(address, '\n'); at != NULL; at = strchr(at, '|'))
		*at = '\n';
	draw_address(p, address);
	pdf_line(p, 5, FOLD_MM, 10, FOLD_MM, 0.2);
	pdf_set_y(p, BODY_Y_MM);
}

/* The code is below the fold. After a long message it gets a sheet of its own, with the address, so
 * that it cannot end up in another member's envelope. */
static void draw_page(struct pdf *p, const struct job *job, size_t letter, uint16_t language)
{
	const struct member *who = &job->r->delivery.members.at[job->letters->index[letter]];
	const struct online *o = job->r->o;
	const struct manifest *m = job->r->chain.manifest;
	const struct mail_roll roll = mail_roll_of(job->r->chain.election);
	const char *tag = m->languages[language];
	char when[WORDS_MOMENT], trust[MAIL_TRUST_TEXT], help[ONLINE_TEXT];

	pdf_set_language(p, tag);
	draw_head(p, o, who);
	if (language == 0 && o->message[0] != '\0') {
		pdf_paragraph(p, &BODY, o->message);
		pdf_space(p, GAP_MM);
	}
	if (pdf_y(p) < BODY_Y_MM || pdf_y(p) + INSTRUCTIONS_MM > pdf_bottom(p)) {
		pdf_new_page(p);
		draw_head(p, o, who);
	}
	if (m->rehearsal)
		pdf_paragraph(p, &BOLD, words_in(tag, "REHEARSAL: this is not an election."));
	pdf_paragraph(p, &BOLD, m->title.in[language]);
	online_time_in_words(when, o, job->r->closes);
	if (job->r->closes != 0)
		pdf_format(p, &BODY, words_in(tag, "Voting closes: %s"), when);
	if (job->codes[letter].is_replacement)
		pdf_paragraph(p, &BODY,
		              words_in(tag, "This is a new code. Your earlier code no longer works."));
	draw_code(p, m, tag, &job->codes[letter].card);
	pdf_format(p, &BODY, "%s %s", words_in(tag, "Show this letter to nobody. Anyone who has the "
	           "code can vote in your place."), words_in(tag, "Vote in private. You can vote only "
	           "once, and you cannot change your vote afterwards."));
	pdf_format(p, &BODY, words_in(tag, "Help: %s"), m->remote.help.in[language]);
	if (dir_get(&o->dir.work, help, sizeof(help), LETTERS_HELP) && help[0] != '\0')
		pdf_format(p, &BODY, words_in(tag, "Help without email: %s"), help);
	pdf_paragraph(p, &PDF_SOFT, mail_trust_text(trust, m, &roll, tag));
	put_disclosure(p, o, m, tag);
}

static void draw(struct pdf *p, void *context)
{
	const struct job *job = context;

	for (size_t i = 0; i < job->letters->count; i++)
		for (uint16_t language = 0; language < job->r->chain.manifest->languages_len; language++) {
			if (i > 0 || language > 0)
				pdf_new_page(p);
			draw_page(p, job, i, language);
		}
}

static enum status make_pdf(struct letters *out, struct job *job, size_t only, struct fault *fault)
{
	const struct members *m = &job->r->delivery.members;

	for (size_t i = 0; i < m->count; i++)
		if ((only == SIZE_MAX ? m->at[i].address[0] == '\0' : i == only) &&
		    delivery_is_unsent(job->r->delivery.state[i]) &&
		    queue_code_get(&job->codes[out->count], &job->r->o->dir, i + 1))
			out->index[out->count++] = i;
	if (out->count > 0)
		return pdf_make(&out->pdf, &out->len, &(struct pdf_about){
			.size = PDF_A4, .title = job->r->chain.manifest->title.in[0],
			.language = job->r->chain.manifest->languages[0] }, draw, job, fault);
	(void)fault_set(fault, ST_NOT_FOUND, "no code is waiting to be printed");
	if (job->r->o->hosted == NULL)
		fault_next(fault, "A code can be printed only once, and only if it was not mailed. To make "
		           "a new one, run: kalpis online resend MEMBER");
	else
		fault_next(fault, "A code can be printed only once, and only if it was not mailed. You can "
		           "request a new one in the list of members.");
	return ST_NOT_FOUND;
}

enum status letters_make(struct letters *out, const struct reissue *r, size_t only,
                         struct fault *fault)
{
	const size_t room = r->delivery.members.count + 1;
	struct job job = { .r = r, .letters = out, .codes = alloc_zero(room, sizeof(*job.codes)) };
	enum status st;

	*out = (struct letters){ .index = alloc_zero(room, sizeof(*out->index)) };
	st = job.codes == NULL || out->index == NULL ?
	     fault_set(fault, ST_NO_MEMORY, "not enough memory") : make_pdf(out, &job, only, fault);
	if (job.codes != NULL)
		mem_wipe(job.codes, out->count * sizeof(*job.codes));
	free(job.codes);
	return st;
}

enum status letters_confirm(const struct letters *l, const struct reissue *r, struct fault *fault)
{
	const struct election_dir *dir = &r->o->dir;
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < l->count; i++)
		if ((st = interventions_print(r->o, l->index[i] + 1, &r->delivery.members.at[l->index[i]],
		                              fault)) == ST_OK &&
		    (st = delivery_mark(dir, l->index[i] + 1, DELIVERY_PRINTED, fault)) == ST_OK)
			queue_code_drop(dir, l->index[i] + 1);
	return st;
}

void letters_free(struct letters *l)
{
	if (l->pdf != NULL)
		mem_wipe(l->pdf, l->len);
	free(l->pdf);
	free(l->index);
	*l = (struct letters){ .pdf = NULL };
}
