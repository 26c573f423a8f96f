/*
 * letters.c: makes a PDF of letters for members who get their voting code by post. Each member gets
 * one page per language, with a QR code and the code to type.
 */
#include "tally-server/host/online/members/letters.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/define/terms.h"
#include "common/office/key_holders.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/officer/cards/link.h"

#include <stdlib.h>

enum { QR_MM = 50, SMALL_QR_MM = 35, TOP_MM = 25, GAP_MM = 5 };

struct job {
	const struct reissue *r;
	const struct letters *letters;
	struct queue_code *codes;
};

static const struct pdf_type BODY = { .points = 13 }, BOLD = { .points = 13, .is_bold = true };
static const struct pdf_type CODE = { .points = 20, .is_bold = true, .is_code = true };

static void draw_code(struct pdf *p, const struct manifest *m, const char *tag,
                      const struct print_card *card)
{
	const bool has_partner = m->remote.gateways_len > 1;
	const int qr_mm = has_partner ? SMALL_QR_MM : QR_MM;   /* leaves room for a second address */
	char link[CARD_LINK_BYTES];

	pdf_paragraph(p, &BODY, words_in(tag, "To vote, scan this QR code with a phone's camera:"));
	card_link(link, m, 0, card->code);
	pdf_qr(p, pdf_left(p), pdf_y(p), qr_mm, link);
	mem_wipe(link, sizeof(link));
	pdf_space(p, qr_mm + 2);
	pdf_paragraph(p, &BODY,
	              words_in(tag, "Or open this address in a browser, and type your code:"));
	pdf_paragraph(p, &BOLD, m->remote.gateways[0]);
	pdf_paragraph(p, &CODE, card->code);
	pdf_format(p, &PDF_SOFT, words_in(tag, "Fingerprint of your code: %s"), card->print);
	if (!has_partner)
		return;
	pdf_paragraph(p, &PDF_SOFT, words_in(tag, "If that page does not load, or to check your vote "
	                                     "on another device, use another address:"));
	pdf_paragraph(p, &BODY, m->remote.gateways[1]);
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

/* The code is below the upper third, so a folded letter shows only the name. */
static void draw_page(struct pdf *p, const struct job *job, size_t letter, uint16_t language)
{
	const struct manifest *m = job->r->chain.manifest;
	const char *tag = m->languages[language];
	char who[MEMBERS_DESCRIPTION_BYTES], when[WORDS_MOMENT], holders[KEY_HOLDERS_TEXT];

	pdf_speak(p, tag);
	pdf_space(p, TOP_MM);
	pdf_paragraph(p, &BOLD,
	              members_describe(who, &job->r->delivery.members.at[job->letters->index[letter]]));
	pdf_space(p, TOP_MM);
	if (m->rehearsal)
		pdf_paragraph(p, &BOLD, words_in(tag, "REHEARSAL: this is not an election."));
	pdf_format(p, &PDF_TITLE, words_in(tag, "Your voting code: %s"), m->title.in[language]);
	if (job->r->o->answer[ANSWER_ORGANISATION][0] != '\0')
		pdf_format(p, &BODY, words_in(tag, "Organised by: %s"),
		           job->r->o->answer[ANSWER_ORGANISATION]);
	online_time_in_words(when, job->r->o, job->r->closes);
	if (job->r->closes != 0)
		pdf_format(p, &BODY, words_in(tag, "Voting closes: %s"), when);
	if (job->codes[letter].is_replacement)
		pdf_paragraph(p, &BODY,
		              words_in(tag, "This is a new code. Your earlier code no longer works."));
	pdf_space(p, GAP_MM);
	draw_code(p, m, tag, &job->codes[letter].card);
	pdf_space(p, GAP_MM);
	pdf_paragraph(p, &BODY, words_in(tag, "Show this letter to nobody. Anyone who has the code can "
	                                 "vote in your place."));
	pdf_paragraph(p, &BODY, words_in(tag, "Vote in private. You can vote only once, and you cannot "
	                                 "change your vote afterwards."));
	pdf_paragraph(p, &BODY, key_holders_sentence(holders, m, tag));
	put_disclosure(p, job->r->o, m, tag);
	pdf_format(p, &BODY, words_in(tag, "Help: %s"), m->remote.help.in[language]);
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

enum status letters_confirm(const struct letters *l, const struct election_dir *dir,
                            struct fault *fault)
{
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < l->count; i++)
		if ((st = delivery_mark(dir, l->index[i] + 1, DELIVERY_PRINTED, fault)) == ST_OK)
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
