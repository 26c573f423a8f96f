/*
 * meeting_views.c: holds a meeting of six members by shows of hands, and writes its views.
 *
 *	meeting_views FOLDER AGENDA STEP...
 *
 * A step is "hands QUESTION VOTES...", "draw NAME" for the next lot, "decline QUESTION NAME", or
 * "restore QUESTION", after which that vote counts as a secret ballot that a restore interrupted.
 * Names count from 0. The chair accepts each run-off, and leaves a declined seat open. It writes
 * minutes.txt and minutes.pdf to FOLDER, and prints the agenda as the console gets it.
 */
#include "crypto/mem.h"
#include "tally-server/hosted/election/meeting/actions/acceptance.h"
#include "tally-server/hosted/election/meeting/actions/attendance.h"
#include "tally-server/hosted/election/meeting/actions/hands.h"
#include "tally-server/hosted/election/meeting/agenda/agenda_file.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/minutes.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/web/web_item.h"
#include "tests/unit/lib/must.h"

#include <stdlib.h>
#include <string.h>

enum { MEMBERS = 6, NOW_MIN = 30000000 };

struct host_options host_opt;
static struct meeting meeting, *const h = &meeting;
static struct fault fault;
static unsigned int drawn;

static void say(enum talk_sign sign, const char *text)
{
	(void)sign, (void)text;
}

static void show_bar(const char *label, unsigned int permille, const char *figure)
{
	(void)label, (void)permille, (void)figure;
}

static enum status ask(unsigned int *answer, enum chair_question id, const struct chair_choices *c,
                       struct fault *f)
{
	(void)c, (void)f;
	*answer = id == ASK_DRAWN ? CHAIR_NAME + drawn : id == ASK_SUCCESSOR ? CHAIR_NO : CHAIR_YES;
	return ST_OK;
}

static void raise_hands(struct meeting_question *q, char *votes)
{
	struct meeting_figures f = { .all = MEMBERS, .blank = MEMBERS };

	for (unsigned int i = 0; i < q->names; i++)
		f.blank -= f.votes[i] = strtoul(votes, &votes, 10);
	must_ok(meeting_enter_hands(h, q, &f, &(struct meeting_figures){ .all = 0 }, &fault));
}

/* The note's numbers are those of restored.c: the time of the restore, and the open round. */
static void restore(struct meeting_question *q)
{
	meeting_note(h, "%s", "The meeting was restored.");
	h->event[h->events - 1].n[1] = 60ULL * NOW_MIN;
	h->event[h->events - 1].n[2] = q->round = ++h->round;
}

static void take_step(char *step)
{
	const char *verb = strsep(&step, " ");
	const unsigned int number = (unsigned int)strtoul(step, &step, 10);

	if (strcmp(verb, "draw") == 0) {
		drawn = number;
		return;
	}
	must(number >= 1 && number <= h->questions);
	if (strcmp(verb, "hands") == 0)
		raise_hands(&h->question[number - 1], step);
	else if (strcmp(verb, "restore") == 0)
		restore(&h->question[number - 1]);
	else
		must_ok(meeting_decline(h, &h->question[number - 1], (unsigned int)strtoul(step, NULL, 10),
		                        &fault));
}

static void write_views(void)
{
	FILE *f = fopen(dir_path(&h->folder, "minutes.txt").text, "w");
	json_t *agenda = json_array();
	uint8_t *pdf;
	size_t len;

	must(f != NULL && meeting_minutes_text(f, h, NOW_MIN) && fclose(f) == 0);
	must_ok(meeting_minutes_pdf(&pdf, &len, h, NOW_MIN, &fault));
	must_ok(dir_write(&h->folder, &fault, "minutes.pdf", pdf, len, FILE_PUBLIC));
	free(pdf);
	for (unsigned int i = 0; i < h->questions; i++)
		must(json_array_append_new(agenda, web_item_report(h, &h->question[i])) == 0);
	must(json_dumpf(agenda, stdout, 0) == 0);
	json_decref(agenda);
}

int main(int argc, char **argv)
{
	static const struct chair_view VIEW = { .say = say, .show_bar = show_bar, .ask = ask };

	must(argc >= 3);
	must_ok(crypto_init());
	chair_use(&VIEW);
	meeting_reset_state(h);
	(void)snprintf(h->folder.path, sizeof(h->folder.path), "%s", argv[1]);
	(void)snprintf(h->title, sizeof(h->title), "Choir meeting");
	for (unsigned int i = 0; i < MEMBERS; i++)
		must(meeting_add_member(h, FORMAT("Member %u", i + 1), 1));
	must_ok(meeting_set_uncollected(h, 0, &fault));
	must_ok(meeting_paste_agenda(h, argv[2], &fault));
	for (int i = 3; i < argc; i++)
		take_step(argv[i]);
	write_views();
	return 0;
}
