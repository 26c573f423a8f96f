/*
 * fuzz_here.c: what an evening on one laptop keeps of itself, from hostile bytes.
 *
 * Shown: what is read can be shown and voted on, and is the same when it is written and read again.
 */
#include "tally-server/host/meeting/logic/agenda.h"
#include "tally-server/host/meeting/logic/members.h"
#include "tally-server/host/meeting/logic/state.h"
#include "tests/unit/lib/must.h"

#include <string.h>

struct host_options host_opt;

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

/* The caller frees it. */
static char *written(const struct here *h)
{
	char *text = NULL;
	size_t len = 0;
	FILE *f = open_memstream(&text, &len);

	must(f != NULL);
	here_write(h, f);
	must(fclose(f) == 0);
	return text;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	static struct here h;
	char *text = malloc(len + 1), *again, *third;
	bool is_read;

	must(text != NULL);
	memcpy(text, data, len);
	text[len] = '\0';
	is_read = here_read(&h, text);
	free(text);
	if (!is_read)
		return 0;
	must(here_out(&h) <= h.members && here_ready(&h) <= h.questions);
	for (unsigned int i = 0; i < h.questions; i++)
		must(here_rule(&h.question[i])[0] != '\0' && h.question[i].seats <= h.question[i].names);
	again = written(&h);
	text = strdup(again);
	must(text != NULL && here_read(&h, text));
	third = written(&h);
	must(strcmp(again, third) == 0);
	free(text);
	free(again);
	free(third);
	return 0;
}
