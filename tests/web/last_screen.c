/*
 * last_screen.c: prints an archive's result as the last screen of `kalpis join` shows it.
 *
 *	last_screen ARCHIVE
 */
#include "common/audit/audit.h"
#include "crypto/mem.h"
#include "tally-server/join/screen/view.h"
#include "tests/unit/lib/must.h"

#include <stdio.h>

int main(int argc, char **argv)
{
	static struct workspace finished = { .has_chain = true, .due.act = DUE_NOTHING };
	FILE *f = argc == 2 ? fopen(argv[1], "rb") : NULL;
	struct notices body = { 0 };

	must(f != NULL);
	must_ok(crypto_init());
	must_ok(audit_run(&finished.audit, f, &(struct audit_options){ .jobs = 1 }));
	finished.manifest = finished.audit.manifest;
	view_add_result(&body, &finished);
	notices_flush(&body);
	audit_free(&finished.audit);
	return fclose(f) != 0;
}
