/*
 * letters.c: makes a PDF of letters for members who get their voting code by post. Each member gets
 * one letter per language, with a QR code and the code to type. In a "pack", the paper ballot
 * follows it; nothing on that ballot, not even a page number, shows whose it is.
 */
#include "tally-server/hosted/election/online/members/letters.h"

#include "common/base/alloc.h"
#include "common/define/terms.h"
#include "common/print/piece.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/online/members/interventions.h"
#include "tally-server/hosted/election/pictures/election_pictures.h"
#include "tally-server/officer/cards/card_files.h"
#include "tally-server/officer/cards/link.h"

#include <stdlib.h>
#include <string.h>

enum { QR_MM = 38, GAP_MM = 3, INSTRUCTIONS_MM = 144, PAPER_NOTE_MM = 8, PACKS_MAX = 100 };
enum { WINDOW_X_MM = 25, WINDOW_WIDE_MM = 78, NUMBER_X_MM = 125, BODY_Y_MM = 94, TITLE_MM = 13 };

/* The address shows in the left window of a DL or a No. 10 envelope, with the sheet folded so. */
static const struct window {
	double y_mm, high_mm, fold_mm;
} WINDOWS[] = { [PDF_A4] = { 55, 32, 105 }, [PDF_LETTER] = { 53, 26, 93 } };

struct job {
	const struct reissue *r;
	const struct letters *letters;
	struct queue_code *codes;
	struct print_paper paper;
	bool has_packs, is_early;
};

static const struct pdf_type BODY = { .points = 12 }, BOLD = { .points = 12, .is_bold = true };
static const struct pdf_type SMALL = { .points = 11 };
static const struct pdf_type CODE = { .points = 17, .is_bold = true, .is_code = true };

static void draw_code(struct pdf *p, const struct manifest *m, const char *tag,
                      const struct print_card *card)
{
	const double x = pdf_left(p) + QR_MM + GAP_MM, wide = pdf_wide(p) - QR_MM - GAP_MM;
	char link[CARD_LINK_BYTES], print[TALK_LINE];
	double y;

	pdf_space(p, GAP_MM);
	pdf_paragraph(p, &PDF_HEADING,
	              words_in(tag, "To vote, scan this QR code with a phone's camera:"));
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
static void draw_address(struct pdf *p, const struct window *window, char *address)
{
	const double whole = pdf_measure(p, WINDOW_WIDE_MM, &BODY, address);
	double y = window->y_mm;

	for (char *line = address, *next; line != NULL; line = next) {
		double share;

		if ((next = strchr(line, '\n')) != NULL)
			*next++ = '\0';
		share = pdf_measure(p, WINDOW_WIDE_MM, &BODY, line) / whole;
		y += pdf_fit(p, WINDOW_X_MM, y, WINDOW_WIDE_MM, share * window->high_mm, &BODY, line);
	}
}

void letters_draw_head(struct pdf *p, const struct print_paper *paper, const struct member *who,
                       const char *tag)
{
	const struct window *window = &WINDOWS[paper->size];
	char address[ONLINE_TEXT], number[ONLINE_TEXT];

	pdf_masthead(p, paper->organisation);
	if (who->postal[0] == '\0')
		(void)members_describe(address, who);
	else
		(void)snprintf(address, sizeof(address), "%s\n%s", who->name, who->postal);
	for (char *at = strchr(address, '\n'); at != NULL; at = strchr(at, '|'))
		*at = '\n';
	draw_address(p, window, address);
	(void)snprintf(number, sizeof(number), words_in(tag, "Your member number: %s"), who->label);
	if (who->label[0] != '\0')
		(void)pdf_fit(p, NUMBER_X_MM, BODY_Y_MM - 12, pdf_left(p) + pdf_wide(p) - NUMBER_X_MM, 11,
		              &(struct pdf_type){ .points = 11, .side = PDF_END }, number);
	pdf_line(p, 5, window->fold_mm, 10, window->fold_mm, 0.2);
	pdf_set_y(p, BODY_Y_MM);
}

static bool has_ballot(const struct job *job, size_t letter)
{
	return job->has_packs || !job->letters->has_code[letter];
}

static void draw_ways_to_vote(struct pdf *p, const struct job *job, size_t letter, const char *tag)
{
	if (!job->letters->has_code[letter]) {
		pdf_paragraph(p, &BODY, words_in(tag, "Your paper ballot is enclosed, with instructions."));
		return;
	}
	if (job->codes[letter].is_replacement)
		pdf_paragraph(p, &BODY,
		              words_in(tag, "This is a new code. Your earlier code no longer works."));
	draw_code(p, job->paper.m, tag, &job->codes[letter].card);
	if (manifest_has_paper(job->paper.m))
		pdf_paragraph(p, &BOLD, has_ballot(job, letter) ?
		              words_in(tag, "Or vote with the enclosed paper ballot.") :
		              words_in(tag, "Or ask the organiser for a paper ballot."));
	pdf_divider(p);
	pdf_space(p, GAP_MM);
	pdf_format(p, &SMALL, "%s %s", words_in(tag, "Show this letter to nobody. Anyone who has the "
	           "code can vote in your place."), words_in(tag, "Vote in private. You can vote only "
	           "once, and you cannot change your vote afterwards."));
	pdf_paragraph(p, &SMALL, words_in(tag, MAIL_CHECK_STEPS));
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
	const char *advice = language == 0 ? gaps_advise_invited(&o->dir.work, tag) : "";
	char when[WORDS_MOMENT], trust[MAIL_TRUST_TEXT];
	const double needed = INSTRUCTIONS_MM + (manifest_has_paper(m) ? PAPER_NOTE_MM : 0);

	pdf_set_language(p, tag);
	letters_draw_head(p, &job->paper, who, tag);
	if (language == 0 && o->message[0] != '\0') {
		pdf_paragraph(p, &BODY, o->message);
		pdf_space(p, GAP_MM);
	}
	if (advice[0] != '\0') {
		pdf_paragraph(p, &BODY, advice);
		pdf_space(p, GAP_MM);
	}
	if (pdf_y(p) < BODY_Y_MM || pdf_y(p) + needed > pdf_bottom(p)) {
		pdf_new_page(p);
		letters_draw_head(p, &job->paper, who, tag);
	}
	if (m->rehearsal)
		pdf_paragraph(p, &BOLD, words_in(tag, "REHEARSAL: this is not an election."));
	pdf_space(p, pdf_fit(p, pdf_left(p), pdf_y(p), pdf_wide(p), TITLE_MM, &PDF_TITLE,
	                     m->title.in[language]) + 1);
	online_time_in_words(when, o, m->day.opens);
	if (job->is_early)
		pdf_format(p, &BODY, words_in(tag, "Voting opens: %s"), when);
	online_time_in_words(when, o, job->r->closes);
	if (job->r->closes != 0)
		pdf_format(p, &BODY, words_in(tag, "Voting closes: %s"), when);
	draw_ways_to_vote(p, job, letter, tag);
	pdf_format(p, &SMALL, words_in(tag, "Help: %s"), m->remote.help.in[language]);
	if (job->paper.help[0] != '\0')
		pdf_format(p, &SMALL, words_in(tag, "Help without email: %s"), job->paper.help);
	pdf_paragraph(p, &PDF_SOFT, mail_trust_text(trust, m, &roll, tag));
	put_disclosure(p, o, m, tag);
	if (!has_ballot(job, letter))
		return;
	pdf_new_page(p);
	zone_enter(o->answer[ANSWER_ZONE]);
	print_paper_sheets(p, &job->paper, manifest_find_style(m, who->style), language);
	zone_leave();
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

struct print_paper letters_paper(char help[static ONLINE_TEXT], const struct online *o,
                                 const json_t *draft, const struct manifest *m, uint64_t deadline)
{
	json_t *paper = json_object_get(draft, "paper");
	struct print_paper out = {
		.m = m, .organisation = o->answer[ANSWER_ORGANISATION], .deadline = (uint32_t)deadline,
		.help = dir_get(&o->dir.work, help, ONLINE_TEXT, LETTERS_HELP) ? help : "",
		.size = strcmp(json_text(draft, "page_size"), "letter") == 0 ? PDF_LETTER : PDF_A4,
		.is_invalid_blank = strcmp(json_text(paper, "invalid_answers"), "blank") == 0
	};

	json_clean(paper);
	out.address = json_text(paper, "address");
	(void)election_pictures_brand(&out.brand, &o->dir.work);   /* without one, it stays empty */
	return out;
}

/* --- whose letters ---------------------------------------------------------------------------- */

static bool awaits_first_letter(const struct online *o, const struct members *m, size_t index)
{
	return index < m->count && m->at[index].address[0] == '\0' &&
	       !members_signs_in(&m->at[index]) && !delivery_is_removed(&o->dir, index + 1) &&
	       !delivery_is_printed(&o->dir, index + 1);
}

/* Replacing a partner makes new codes, so with partners the letters wait for the opening. */
size_t letters_count_early(const struct online *o)
{
	const struct dir *work = &o->dir.work;
	struct members m = { .count = 0 };
	size_t count = 0;

	if (answer_time(o, ANSWER_OPENS) != 0 && !online_has_partners(o) &&
	    !facts_is(work, FACT_OPENED) && !facts_is(work, FACT_ABANDONED) &&
	    dir_has(work, LAYOUT_ISSUED) && members_read(&m, &o->dir, NULL) == ST_OK)
		for (size_t i = dir_number(work, STATE_ENROLLED); i-- > 0;)
			count += awaits_first_letter(o, &m, i);
	members_free(&m);
	return count;
}

/* Before the opening, the codes are still in the registrar's cards. Puts each that may be printed
 * at its member's index. */
static enum status read_early_codes(const struct job *job, struct fault *fault)
{
	const struct reissue *r = job->r;
	const struct roll *roll = election_roll(r->chain.election);
	struct card_files cards = { 0 };
	const enum status st = roll == NULL || roll->count == 0 ?
		fault_set(fault, ST_AGAIN, "the service is busy; try again in a minute") :
		card_files_read(&cards, roll->manifest, dir_path(&r->o->dir.work, LAYOUT_ROLL).text, fault);

	for (size_t i = 0; st == ST_OK && i < cards.count; i++) {
		const size_t index = strtoul(cards.list[i].note, NULL, 10) - 1;

		if (awaits_first_letter(r->o, &r->delivery.members, index))
			job->codes[index].card = cards.list[i];
	}
	card_files_free(&cards);
	return st;
}

static bool take_code(struct queue_code *out, const struct job *job, size_t index)
{
	if (!job->is_early)
		return queue_code_get(out, &job->r->o->dir, index + 1);
	memmove(out, &job->codes[index], sizeof(*out));
	return out->card.code[0] != '\0';
}

static bool awaits_letter(const struct reissue *r, size_t index)
{
	return r->delivery.members.at[index].address[0] == '\0' ||
	       dir_has(&r->o->dir.work, FORMAT(STATE_MEMBER_LETTER, index + 1));
}

static void choose_members(struct letters *out, const struct job *job, size_t only)
{
	json_t *paper_only = json_read(&job->r->o->dir.work, LETTERS_PAPER_ONLY);
	const struct members *m = &job->r->delivery.members;

	for (size_t i = 0, next = 0; i < m->count && (!job->has_packs || out->count < PACKS_MAX); i++) {
		const bool is_paper_only = json_integer_value(json_array_get(paper_only, next)) ==
		                           (json_int_t)i + 1;

		next += is_paper_only;
		if ((only == SIZE_MAX ? awaits_letter(job->r, i) : i == only) &&
		    delivery_is_unsent(job->r->delivery.state[i]) &&
		    take_code(&job->codes[out->count], job, i)) {
			out->has_code[out->count] = !is_paper_only || job->codes[out->count].is_replacement;
			out->index[out->count++] = i;
		}
	}
	json_decref(paper_only);
}

static enum status make_pdf(struct letters *out, struct job *job, size_t only, struct fault *fault)
{
	const enum status st = job->is_early ? read_early_codes(job, fault) : ST_OK;

	if (st != ST_OK)
		return st;
	choose_members(out, job, only);
	if (out->count > 0)
		return pdf_make(&out->pdf, &out->len, piece_brand(&job->paper.brand, &(struct pdf_about){
			.size = job->paper.size, .title = job->r->chain.manifest->title.in[0],
			.language = job->r->chain.manifest->languages[0] }), draw, job, fault);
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
                         bool wants_packs, struct fault *fault)
{
	const size_t room = r->delivery.members.count + 1;
	const struct manifest *m = r->chain.manifest;
	json_t *record = json_read(&r->o->dir.home, API_RECORD);
	char help[ONLINE_TEXT];
	struct job job = {
		.r = r, .letters = out, .codes = alloc_zero(room, sizeof(*job.codes)),
		.paper = letters_paper(help, r->o, json_object_get(record, "draft"), m, r->closes),
		.has_packs = wants_packs && manifest_has_paper(m),
		.is_early = wants_packs && !facts_is(&r->o->dir.work, FACT_OPENED)
	};
	enum status st;

	*out = (struct letters){ .index = alloc_zero(room, sizeof(*out->index)),
	                         .has_code = alloc_zero(room, sizeof(bool)) };
	st = job.codes == NULL || out->index == NULL || out->has_code == NULL ?
	     fault_set(fault, ST_NO_MEMORY, "not enough memory") : make_pdf(out, &job, only, fault);
	if (job.codes != NULL)
		mem_wipe(job.codes, room * sizeof(*job.codes));
	json_decref(record);
	free(job.codes);
	return st;
}

enum status letters_confirm(const struct letters *l, const struct reissue *r, struct fault *fault)
{
	const struct election_dir *dir = &r->o->dir;
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < l->count; i++)
		if ((!l->has_code[i] ||
		     (st = interventions_print(r->o, l->index[i] + 1, &r->delivery.members.at[l->index[i]],
		                               fault)) == ST_OK) &&
		    (st = delivery_mark(dir, l->index[i] + 1, DELIVERY_PRINTED, fault)) == ST_OK)
			queue_code_drop(dir, l->index[i] + 1);
	return st;
}

void letters_free(struct letters *l)
{
	wipe_and_free(l->pdf, l->len);
	free(l->index);
	free(l->has_code);
	*l = (struct letters){ .pdf = NULL };
}
