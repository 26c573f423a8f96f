/*
 * fuzz_agenda.c: any bytes as a meeting's agenda file.  The first byte says whether members have
 * shares.
 *
 * Every question that is added can be shown and voted on, and the saved meeting can be read again.
 */
#include "crypto/mem.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/agenda_file.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/terminal/terminal.h"
#include "tests/fuzz/printable.h"
#include "tests/unit/lib/scratch.h"

#include <stdlib.h>
#include <string.h>

struct host_options host_opt;
const uint32_t fuzz_runs = 1000;

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

static void check_question(const struct meeting_question *q)
{
	must(q->seats >= 1 && q->seats <= (meeting_counts_choices(q) ? q->names : MEETING_OPTIONS));
	must(meeting_majority_text(q)[0] != '\0');
	must_be_printable(q->text);
	for (unsigned int i = 0; i < q->names; i++)
		must_be_printable(q->name[i]);
}

static void read_agenda(struct meeting *h, const uint8_t *data, size_t len)
{
	FILE *const terminal = stdout, *f = fopen(scratch_path("agenda"), "w");
	struct fault fault;
	enum status st;

	must(f != NULL && fwrite(data, 1, len, f) == len && fclose(f) == 0);
	must((stdout = fopen("/dev/null", "w")) != NULL);
	st = meeting_read_agenda(h, scratch_path("agenda"), &fault);
	must(st == ST_OK || (st == ST_AGAIN && h->questions == 0));
	must(fclose(stdout) == 0);
	stdout = terminal;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	static struct meeting h, again;
	static bool has_started;
	char meeting[256], *saved;

	if (len < 1)
		return 0;
	if (!has_started)
		must(crypto_init() == ST_OK && atexit(scratch_remove) == 0);
	has_started = true;
	chair_use(&MEETING_TERMINAL);
	(void)snprintf(meeting, sizeof(meeting), "title Club\ntrustee Lea\ntrustee Paul\ntrustee Amy\n"
	               "member %d 0 Ada\nmember 1 0 Ben\n", 1 + data[0] % 2);
	must(meeting_parse_state(&h, meeting));
	(void)snprintf(h.folder.path, sizeof(h.folder.path), "%s", scratch_folder());
	read_agenda(&h, data + 1, len - 1);
	for (unsigned int i = 0; i < h.questions; i++)
		check_question(&h.question[i]);
	must((saved = meeting_state_text(&h)) != NULL);
	must(meeting_parse_state(&again, saved) && again.questions == h.questions);
	free(saved);
	return 0;
}
