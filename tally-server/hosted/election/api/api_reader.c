/*
 * api_reader.c: runs the parser of an uploaded file in a sandboxed child process, and reads its
 * JSON output from a pipe.
 */
#include "tally-server/hosted/election/api/api_reader.h"

#include "common/table/encoding.h"
#include "common/table/zip.h"
#include "tally-server/hosted/election/base/confined.h"

#include <stdlib.h>

enum { CPU_SECONDS = 40, MEMORY_BYTES = 1 << 30 };

struct reading {
	struct api *a;
	api_reader_job *job;
	const void *argument;
	const char *encoding;
};

static int compare_nothing(const void *a, const void *b)
{
	return (a > b) - (a < b);
}

/* Triggers lazy initialisation before the sandbox would forbid it: libzip and iconv's converters
 * are loaded from files, and qsort queries the size of physical memory. */
static void prepare_library(const void *argument)
{
	static char items[4096];
	const struct reading *r = argument;

	encoding_prepare(r->encoding);
	zip_prepare();
	qsort(items, 2, sizeof(items) / 2, compare_nothing);
}

static void work(struct envelope *answer, const void *argument)
{
	const struct reading *r = argument;

	(void)envelope_reply(answer, API_OK, r->job(r->a, r->argument));
}

enum status api_reader_run(json_t **out, struct api *a, api_reader_job *job, const void *argument,
                           const char *encoding, struct fault *fault)
{
	const struct reading r = { a, job, argument, encoding };
	const struct confined child = { prepare_library, work, &r, CPU_SECONDS, API_FILE_BYTES,
	                                MEMORY_BYTES };
	struct envelope answer;
	const enum status st = confined_run(&answer, &child);

	*out = st == ST_OK ? json_loadb((const char *)answer.body, answer.len, 0, NULL) : NULL;
	envelope_free(&answer);
	if (*out != NULL)
		return ST_OK;
	if (st == ST_IO)
		return fault_set(fault, ST_IO, "the process that reads the file ended unexpectedly");
	(void)fault_set(fault, ST_LIMIT, "this file is too large or too complicated to be read");
	fault_next(fault, "Copy the cells that you need into a new spreadsheet, and try that.");
	return ST_LIMIT;
}
