/*
 * print_job.c: polls the printer until the document is printed or has failed.
 */
#include "voter-client/kiosk/printer/print_job.h"

#include "common/base/clock.h"

#include <time.h>

/* How long to wait for the printer's status. */
enum { PAPER_MS = 10000 };

static void pause_and_tick(const struct printer *p)
{
	(void)nanosleep(&(struct timespec){ .tv_nsec = 20000000 }, NULL);
	p->tick(p->ctx, clock_mono_ms());
}

/* Waits up to PAPER_MS for the printer's first status or, if is_patient, until it can print. */
static enum printer_paper await(const struct printer *p, bool is_patient)
{
	uint64_t until = clock_mono_ms() + PAPER_MS;
	enum printer_paper paper = p->paper(p->ctx);

	while (clock_mono_ms() < until && !printer_can_print(paper) &&
	       (is_patient || paper == PRINTER_STARTING)) {
		pause_and_tick(p);
		paper = p->paper(p->ctx);
	}
	return paper == PRINTER_STARTING ? PRINTER_OFFLINE : paper;
}

enum printer_paper print_job_status(const struct printer_config *c)
{
	struct fault ignored = { 0 };
	enum printer_paper paper;
	struct printer p;

	if (printer_start(&p, c, &ignored) != ST_OK)
		return PRINTER_OFFLINE;
	paper = await(&p, false);
	p.free(p.ctx);
	return paper;
}

enum status print_job_print(const struct printer_config *c, const struct sheet *s,
                            struct fault *fault)
{
	enum printer_job job;
	struct printer p;
	enum status st = printer_start(&p, c, fault);

	if (st != ST_OK)
		return st;
	(void)await(&p, true);
	p.print(p.ctx, s, true);
	while ((job = p.job(p.ctx)) == PRINTER_BUSY)
		pause_and_tick(&p);
	p.free(p.ctx);
	return job == PRINTER_DONE ? ST_OK : ST_IO;
}
