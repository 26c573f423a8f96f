/*
 * print_job.h: prints one document, and waits until it is printed. Command-line tools use this. The
 * running kiosk does not, because it must not block.
 */
#ifndef KALPIS_PRINTER_PRINT_JOB_H
#define KALPIS_PRINTER_PRINT_JOB_H

#include "voter-client/kiosk/printer/printer.h"

/* The printer's status.  PRINTER_OFFLINE if it does not answer. */
enum printer_paper print_job_status(const struct printer_config *c);
/* ST_IO if printing failed; fault is then not set.  Any other error means that voter-printer could
 * not be started. */
MUST_USE enum status print_job_print(const struct printer_config *c, const struct sheet *s,
                                     struct fault *fault);

#endif
