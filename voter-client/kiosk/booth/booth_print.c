/*
 * booth_print.c: the print queue for slips, at a kiosk that has a printer (booth_impl.h).
 *
 * Every slip is also saved as a file.  A slip that fails to print completely is printed again,
 * marked as a copy.
 *
 * Invariant: with a printer, EV_LOCKED is sent only after the upper half of the slip has been
 * printed.  Any failure before that voids the ballot.  The ballot paper of a paper record comes
 * before that half, on a piece of its own, and is never printed again.
 */
#include "voter-client/kiosk/booth/booth_impl.h"

#include "crypto/mem.h"
#include "voter-client/kiosk/booth/ballot_paper.h"
#include "voter-client/kiosk/booth/slip_paper.h"

#include <string.h>

static bool has_printer(const struct booth *b)
{
	return b->c.printer != NULL;
}

static bool can_print(const struct booth *b)
{
	return printer_can_print(b->c.printer->paper(b->c.printer->ctx));
}

enum session_service booth_print_service(const struct booth *b)
{
	if (b->m->hall.has_paper_record && !has_printer(b))
		return SERVICE_NO_PRINTER;
	if (b->m->hall.has_paper_record && b->c.printer->paper(b->c.printer->ctx) == PRINTER_LOW)
		return SERVICE_NO_PAPER; /* whoever has begun can finish */
	if (!has_printer(b) || can_print(b))
		return SERVICE_READY;
	return b->c.printer->paper(b->c.printer->ctx) == PRINTER_STARTING ? SERVICE_STARTING :
	                                                                    SERVICE_NO_PAPER;
}

bool booth_is_printing(const struct booth *b)
{
	return has_printer(b) && b->prints.len > 0 && can_print(b);
}

/* --- the queue -------------------------------------------------------------------------------- */

/* The state of the present voter's slip. PRINT_END: a lower half. is_left: its voter has gone. */
static enum session_slip slip_now(const struct booth *b)
{
	for (size_t i = 0; i < b->prints.len; i++) {
		const struct print_job *job = &b->prints.job[i];

		if (job->kind == PRINT_END && !job->is_left)
			return can_print(b) && job->copy == 1 ? SLIP_COMING : SLIP_STUCK;
	}
	return b->prints.has_failed ? SLIP_STUCK : SLIP_OUT;
}

/* Updates the session immediately, so that no screen lets the voter leave before the slip is
 * printed. */
static void tell_slip(struct booth *b)
{
	enum session_slip slip = slip_now(b);

	if (slip == b->prints.slip)
		return;
	b->prints.slip = slip;
	(void)session_step(b->session, &(struct session_event){ .kind = EV_SLIP, .number = slip,
	                                                        .now_ms = b->now_ms });
	b->changes++;
}

static void add(struct booth *b, enum print_kind kind, const struct slip *slip)
{
	struct print_job *job = &b->prints.job[b->prints.len];

	if (!has_printer(b) || b->prints.len == BOOTH_PRINTS_MAX)
		return;   /* the slip is still saved as a file */
	*job = (struct print_job){ .kind = kind, .copy = 1, .language = b->session->set.language };
	if (slip != NULL)
		job->slip = *slip;
	b->prints.len++;
	tell_slip(b);
}

static void drop_first(struct booth *b)
{
	b->prints.len--;
	memmove(b->prints.job, b->prints.job + 1, b->prints.len * sizeof(b->prints.job[0]));
}

bool booth_print_lock(struct booth *b, const struct spool_record *r)
{
	struct slip slip;

	if (!has_printer(b))
		return false;
	if (b->m->revote == REVOTE_LAST)
		add(b, PRINT_SECRET, NULL);
	if (b->m->hall.has_paper_record)
		add(b, PRINT_BALLOT, NULL);
	booth_slip(b, &slip, r, SLIP_TOP_ONLY, SLIP_VOID, 0);
	add(b, PRINT_TOP, &slip);
	return true;
}

void booth_print_end(struct booth *b, const struct slip *slip)
{
	add(b, PRINT_END, slip);
}

void booth_print_remember(struct booth *b, const struct spool_record *r)
{
	enum slip_fate fate = r->state == SPOOL_TESTED ? SLIP_TESTED :
	                      r->state == SPOOL_VOID ? SLIP_VOID : SLIP_CAST;
	struct print_job *last = &b->prints.last;

	if (b->m->hall.has_paper_record && r->state == SPOOL_VOID)
		b->prints.uncut = UNCUT_CHOICES;
	else
		b->prints.uncut = UNCUT_SLIP;
	*last = (struct print_job){ .kind = PRINT_END, .copy = 1,
	                            .language = b->session->set.language };
	booth_slip(b, &last->slip, r, r->state == SPOOL_CAST_REQUESTED ? SLIP_WAITING : SLIP_DECIDED,
	           fate, 0);
}

static void renew(struct print_job *job, const struct slip *slip)
{
	if (job->kind == PRINT_END && job->slip.top.sequence == slip->top.sequence)
		job->slip = *slip;
}

void booth_print_renew(struct booth *b, const struct slip *slip)
{
	renew(&b->prints.last, slip);
	for (size_t i = 0; i < b->prints.len; i++)
		renew(&b->prints.job[i], slip);
}

/* True if the lower half of a slip is queued or being printed. */
static bool has_end(const struct booth *b)
{
	for (size_t i = 0; i < b->prints.len; i++)
		if (b->prints.job[i].kind == PRINT_END)
			return true;
	return false;
}

bool booth_reprint(struct booth *b)
{
	struct print_job *job = &b->prints.job[b->prints.len];

	if (has_end(b))
		return true;   /* queue only one, since a voter may be waiting for a slip */
	if (!has_printer(b) || b->prints.last.copy == 0 || b->prints.len == BOOTH_PRINTS_MAX)
		return false;
	b->prints.last.copy++;
	*job = b->prints.last;
	job->tries = 0;
	job->is_left = b->session->at != AT_END && b->session->at != AT_OPENED;
	b->prints.has_failed = false;
	b->prints.len++;
	events_add(b->c.events, EVENT_REPRINT, ROLE_POLL_WORKER, true, NULL);
	return true;
}

bool booth_has_report(const struct booth *b)
{
	for (size_t i = 0; i < b->prints.len; i++)
		if (b->prints.job[i].kind == PRINT_REPORT)
			return true;
	return false;
}

void booth_print_report(struct booth *b, const struct sheet *s)
{
	bool waits = booth_has_report(b);

	b->prints.report = *s;
	if (!waits)
		add(b, PRINT_REPORT, NULL);
}

/* --- printing --------------------------------------------------------------------------------- */

static bool needs_cut(const struct booth *b, enum print_kind kind)
{
	return kind == PRINT_BALLOT ? b->prints.uncut != UNCUT_NOTHING :
	                              b->prints.uncut == UNCUT_CHOICES && kind != PRINT_CUT;
}

static void begin(struct booth *b)
{
	const struct print_job *job = &b->prints.job[0];
	const struct slip_print how = { .m = b->m,
		                            .kiosk = b->sign,
		                            .page = b->c.page,
		                            .hall_page = b->hall_page,
		                            .language = job->language,
		                            .copy = job->copy,
		                            .place = b->c.place };
	struct sheet *sheet = &b->voter->sheet;
	const enum print_kind kind = needs_cut(b, job->kind) ? PRINT_CUT : job->kind;

	b->prints.is_cutting = kind != job->kind;
	if (kind != PRINT_CUT)
		b->prints.uncut = kind == PRINT_BALLOT ? UNCUT_CHOICES : UNCUT_SLIP;
	switch (kind) {
	case PRINT_BALLOT:
		ballot_paper_write(sheet, b->session);
		break;
	case PRINT_SECRET:
		slip_paper_secret(sheet, b->locked->tracker, &b->voter->slip_code, &how);
		break;
	case PRINT_TOP:
		slip_paper_top(sheet, &job->slip, &how);
		break;
	case PRINT_END:
		slip_paper_end(sheet, &job->slip, &how);
		break;
	case PRINT_REPORT:
		*sheet = b->prints.report;
		break;
	case PRINT_CUT:
		sheet->len = 0;
		sheet->is_full = false;
		break;
	}
	b->c.printer->print(b->c.printer->ctx, sheet, kind != PRINT_TOP);
	mem_wipe(sheet, sizeof(*sheet));
}

static void drop_done(struct booth *b)
{
	if (b->prints.job[0].kind == PRINT_END)
		b->prints.last = b->prints.job[0];
	drop_first(b);
}

/* Abandons the slip of a voter who has left, and cuts the paper so that the next voter's slip does
 * not contain part of it. */
static void give_up_end(struct booth *b)
{
	drop_done(b);
	if (b->prints.len == 0 || b->prints.job[b->prints.len - 1].kind != PRINT_CUT)
		add(b, PRINT_CUT, NULL);
}

void booth_print_leave(struct booth *b)
{
	b->prints.has_failed = false;
	for (size_t i = 0; i < b->prints.len; i++)
		b->prints.job[i].is_left = true;
	tell_slip(b);
}

static void finish(struct booth *b)
{
	bool is_locked = b->prints.job[0].kind == PRINT_TOP;

	if (!is_locked || b->prints.is_cutting)
		b->prints.uncut = UNCUT_NOTHING;
	if (b->prints.is_cutting)
		return;
	drop_done(b);
	if (is_locked)
		booth_locked(b);
}

/* Called when the slip's upper half could not be printed. Removes the ballot's print jobs, and
 * voids the ballot. */
static void give_up_lock(struct booth *b)
{
	size_t len = 0;

	for (size_t i = 0; i < b->prints.len; i++)
		if (b->prints.job[i].kind >= PRINT_END)
			b->prints.job[len++] = b->prints.job[i];
	b->prints.len = len;
	booth_void(b);
	booth_step(b, &(struct session_event){ .kind = EV_UNPRINTED });
}

/* Handles a failed print job. If it was the slip's upper half or came before it, the ballot is
 * voided. The lower half of a voter who has left is abandoned. Other jobs are retried, but only a
 * few times, because later jobs wait behind them. */
static void fail(struct booth *b)
{
	struct print_job *job = &b->prints.job[0];

	if (job->kind < PRINT_END) {
		give_up_lock(b);
		return;
	}
	job->copy++;
	job->tries += can_print(b);
	if (job->kind == PRINT_END && job->is_left) {
		give_up_end(b);
	} else if (job->tries == BOOTH_TRIES_MAX) {
		b->prints.has_failed = job->kind == PRINT_END;
		drop_done(b);
	}
}

static void tell_paper(struct booth *b)
{
	static const char *const names[PRINTER_PAPERS] = {
		[PRINTER_GOOD] = "good", [PRINTER_LOW] = "low", [PRINTER_EMPTY] = "empty",
		[PRINTER_OPEN] = "cover open", [PRINTER_JAM] = "jam", [PRINTER_OFFLINE] = "offline",
		[PRINTER_STARTING] = "starting",
	};
	enum printer_paper paper = b->c.printer->paper(b->c.printer->ctx);

	if (paper == b->prints.told)
		return;
	b->prints.told = paper;
	if (paper != PRINTER_STARTING)
		events_add(b->c.events, EVENT_PAPER, ROLE_MACHINE, printer_can_print(paper), names[paper]);
	booth_step(b, &(struct session_event){ .kind = EV_PAPER, .value = printer_can_print(paper) });
}

void booth_print_tick(struct booth *b)
{
	const struct printer *p = b->c.printer;
	enum printer_job now;

	if (p == NULL)
		return;
	p->tick(p->ctx, b->now_ms);
	tell_paper(b);
	now = p->job(p->ctx);
	if (now == PRINTER_IDLE && b->prints.len > 0 && b->prints.job[0].kind == PRINT_END &&
	    b->prints.job[0].is_left && b->prints.told > PRINTER_LOW &&
	    b->prints.told != PRINTER_STARTING)
		give_up_end(b);
	if (now == PRINTER_DONE)
		finish(b);
	else if (now == PRINTER_FAILED)
		fail(b);
	else if (now == PRINTER_IDLE && b->prints.len > 0 && can_print(b))
		begin(b);
	else if (now == PRINTER_IDLE && b->session->at == AT_LOCKING)
		give_up_lock(b);   /* the printer never started the job */
	tell_slip(b);
}
