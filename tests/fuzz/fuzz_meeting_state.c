/*
 * fuzz_meeting_state.c: fuzzes a meeting's saved state.
 *
 * An accepted state can be shown and voted on, and survives being written and read again.
 */
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tests/unit/lib/must.h"

#include <string.h>

struct host_options host_opt;

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

/* Serialises the meeting. The caller frees the result. */
static char *written(const struct meeting *h)
{
	char *text = NULL;
	size_t len = 0;
	FILE *f = open_memstream(&text, &len);

	must(f != NULL);
	meeting_write_state(h, f);
	must(fclose(f) == 0);
	return text;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	static struct meeting h;
	char *text = malloc(len + 1), *again, *third;
	bool is_read;

	must(text != NULL);
	memcpy(text, data, len);
	text[len] = '\0';
	is_read = meeting_parse_state(&h, text);
	free(text);
	if (!is_read)
		return 0;
	must(meeting_present_count(&h) <= h.members && meeting_ready_count(&h) <= h.questions);
	for (unsigned int i = 0; i < h.questions; i++) {
		const struct meeting_question *q = &h.question[i];

		must(meeting_majority_text(q)[0] != '\0' && q->seats > 0 && q->rules.reopen <= q->names);
		must(q->seats <= (q->is_motion || meeting_counts_choices(q) ? q->names : MEETING_OPTIONS));
	}
	again = written(&h);
	text = strdup(again);
	must(text != NULL && meeting_parse_state(&h, text));
	third = written(&h);
	must(strcmp(again, third) == 0);
	free(text);
	free(again);
	free(third);
	return 0;
}
