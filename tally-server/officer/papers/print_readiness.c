/*
 * print_readiness.c: prints the checklist that officials review and sign before a step
 * (common/office/ready.h).
 */
#include "tally-server/officer/papers/papers.h"

#include "common/base/clock.h"
#include "common/office/office.h"
#include "common/office/ready.h"
#include "common/print/piece.h"   /* elements shared by printed documents */

struct readiness {
	const struct election *e;
	enum tx_type step;
	struct ready list;
};

static const char *question(enum tx_type step)
{
	return step == TX_OPEN ? "Are the polls ready to open?" :
	       step == TX_CLOSE ? "Are the polls ready to close?" : "Can the voting be ended?";
}

static void draw(struct pdf *p, void *ctx)
{
	static const struct pdf_column COLUMNS[] = {
		{ 14, PDF_BEGIN, NULL }, { 0, PDF_BEGIN, NULL }, { 6, PDF_BEGIN, NULL }
	};
	static const char *const WORD[] = { [READY_GOOD] = "ok", [READY_NOTE] = "note",
	                                    [READY_RED] = "RED" };
	const struct readiness *r = ctx;
	const struct manifest *m = election_manifest(r->e);
	const char *names[LIMIT_TRUSTEES + 2];
	char when[CLOCK_TEXT_BYTES];
	size_t len = 0;

	clock_format_here(when, election_time(r->e));
	pdf_paragraph(p, &PDF_SOFT, question(r->step));
	pdf_paragraph(p, &PDF_TITLE, m->title.in[0]);
	piece_rehearsal(p, m, "en");
	pdf_format(p, &PDF_TEXT, "Based on the public record as of %s, block %llu.", when,
	           (unsigned long long)election_height(r->e));
	pdf_format(p, &PDF_STRONG, r->list.red == 0 ? "Nothing is red." : r->list.red == 1 ?
	           "One line is red: votes or a count would be lost." :
	           "%zu lines are red: votes or a count would be lost.", r->list.red);
	pdf_space(p, 2);
	pdf_table(p, COLUMNS, 3);
	for (size_t i = 0; i < r->list.count; i++)
		pdf_row(p, r->list.lines[i].colour == READY_RED ? &PDF_STRONG : &PDF_TEXT,
		        (const char *[]){ WORD[r->list.lines[i].colour], r->list.lines[i].text, "☐" });
	names[len++] = "Place and date";
	names[len++] = m->officer->name;
	for (uint16_t i = 0; i < m->trustees_len; i++)
		names[len++] = m->trustees[i].name;
	pdf_heading(p, "Seen by");
	pdf_signatures(p, names, len);
}

enum status print_readiness(uint8_t **out, size_t *len, const struct election *e, enum tx_type step,
                            enum pdf_size size, struct fault *fault)
{
	struct readiness r = { .e = e, .step = step };
	char foot[OFFICE_FINGERPRINT_TEXT];
	enum status st;

	*out = NULL;
	if ((st = ready_make(&r.list, e, step)) != ST_OK) {
		(void)fault_set(fault, st, "the checklist for this step is not available now: %s",
		                fault_reason(st));
		fault_next(fault, "The election's current phase is \"%s\".",
		           election_phase_name(election_phase(e)));
	} else {
		office_fingerprint_format(foot, election_manifest(e)->election_id);
		st = pdf_make(out, len, &(struct pdf_about){
			.size = size, .title = question(step), .language = "en", .foot = foot,
			.minutes = (uint32_t)election_time(e) }, draw, &r, fault);
	}
	ready_free(&r.list);
	return st;
}
