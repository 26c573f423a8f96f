/*
 * frames obstacles FILE | dialogue
 *
 * Shows the officials' full screen without an election, for test_join_frame.  The first form shows
 * each obstacle and step with seven trustees, writes what must be readable to the file, and goes on
 * after Escape.  The second puts each kind of question, and ends by saying what was answered.
 */
#include "common/prompt/answer.h"
#include "common/prompt/prompt.h"
#include "crypto/mem.h"
#include "tally-server/join/screen/screen.h"
#include "tally-server/join/screen/window.h"
#include "tests/unit/lib/must.h"

#include <stdio.h>
#include <string.h>

static const char *const NAMES[] = {
	"Anna Weiss-Rothenburg", "Benedict Achebe-Lindqvist", "Cleopatra van der Marsh",
	"Devendra Patel",        "Élisabeth de la Fontaine",  "Friedrich Müller-Lüdenscheidt",
	"Guadalupe Núñez",       "Town hall, west door",      "Library",
};
enum { TRUSTEES = 7, PEOPLE = sizeof(NAMES) / sizeof(NAMES[0]), PAGE_LINES = 40 };

static struct person people[PEOPLE];
static struct computer computers[PEOPLE];
static struct participant all[PEOPLE];

static void add_rows(struct officials_view *v, size_t troubled, enum computer_state state)
{
	for (size_t i = 0; i < PEOPLE; i++) {
		struct view_row *row = &v->row[v->rows++];

		people[i].role = i < TRUSTEES ? PERSON_TRUSTEE : PERSON_MACHINE;
		people[i].name = NAMES[i];
		all[i] = (struct participant){ &people[i], &computers[i],
			                           .state = i == troubled ? state : COMPUTER_RUNNING };
		row->of = &all[i];
		row->role = i < TRUSTEES ? talk_word("trustee") : talk_word("voting machine");
		(void)snprintf(row->name, sizeof(row->name), "%s", NAMES[i]);
		situation_state_text(row->state, &all[i]);
	}
}

static void write_notices(FILE *f, const struct notices *n)
{
	for (size_t i = 0; i < n->count; i++)
		must(fprintf(f, "%s\t", n->list[i].text) > 0);
}

static void show_obstacle(struct screen *s, FILE *expected, enum obstacle_kind kind)
{
	static struct workspace d = { .transport.is_network = true, .people.trustees = TRUSTEES };
	struct officials_view *v = calloc(1, sizeof(*v));
	const size_t who = kind == OBSTACLE_MACHINE_OPEN ? TRUSTEES : kind % TRUSTEES;
	struct notices none = { .count = 0 };
	struct notices *place;
	char line[TALK_LINE];

	must(v != NULL);
	place = kind < OBSTACLE_OTHER_BALLOT || kind == OBSTACLE_TIME ? &v->body :
	                                                                &v->row[who].obstacles;
	add_rows(v, who, (enum computer_state)(kind % (COMPUTER_CLOSED + 1)));
	v->step = 1 + kind % TURN_STEPS;
	v->user = NAMES[0];
	(void)snprintf(v->title, sizeof(v->title), "Alder Court Housing Co-operative: AGM %d", kind);
	(void)snprintf(v->stage, sizeof(v->stage), talk_word("Step %u of %u: %s."), v->step,
	               (unsigned int)TURN_STEPS, talk_word(turn_step_name(v->step)));
	situation_say_obstacle(
		place, &(struct obstacle){ kind, &people[who], &people[0], 30000000, 2, kind % 2 }, &d);
	notices_add(&v->next, TALK_NEXT, "To end the voting, so that the count can begin, type: count");
	v->command[v->commands++] = (struct view_command){ "quit", "" };
	must(fprintf(expected, "%s\t", v->stage) > 0);
	write_notices(expected, place);
	write_notices(expected, &v->next);
	must(fputc('\n', expected) != EOF && fflush(expected) == 0);
	screen_show(s, v, &none);
	view_free(v);
	must(screen_read(s, line) == SCREEN_COMMAND);
}

/* A result that is longer than the screen, with a warning above it and three things to do. */
static void show_actions(struct screen *s, FILE *expected)
{
	struct officials_view *v = calloc(1, sizeof(*v));
	struct notices none = { .count = 0 };
	char line[TALK_LINE];

	must(v != NULL);
	add_rows(v, PEOPLE, COMPUTER_RUNNING);
	(void)snprintf(v->title, sizeof(v->title), "AGM %d", OBSTACLE_SLOW_DRIVE + 1);
	notices_add(&v->body, TALK_WAIT, "Awaited:");
	notices_add(&v->body, TALK_LIST, "    Una Varga");
	notices_add(&v->body, TALK_VERBATIM, "/home/anna/%060d/SECRET-voting-cards.pdf", 0);
	must(fprintf(expected, "Awaited: Una Varga /home/anna/\t") > 0);
	for (int i = 1; i <= PAGE_LINES; i++)
		notices_add(&v->body, TALK_PLAIN, "Outcome %d.", i);
	v->chart[v->charts++] = (struct view_chart){ .headline = 4, .before = 5 };
	notices_add(&v->next, TALK_NEXT,
	            "Before the sheet is printed, have the signatures in the "
	            "register counted. Then type: register");
	notices_add(&v->next, TALK_NEXT,
	            "To record who has won the tie, for example by lot, type: more");
	notices_add(&v->next, TALK_NEXT, "For a run-off on these computers, type: next");
	write_notices(expected, &v->next);
	must(fputc('\n', expected) != EOF && fflush(expected) == 0);
	screen_show(s, v, &none);
	view_free(v);
	must(screen_read(s, line) == SCREEN_COMMAND);
}

static void show_obstacles(const char *path)
{
	FILE *expected = fopen(path, "we");
	struct screen s;

	must(expected != NULL);
	screen_open(&s);
	for (int kind = 0; kind <= OBSTACLE_SLOW_DRIVE; kind++)
		show_obstacle(&s, expected, (enum obstacle_kind)kind);
	show_actions(&s, expected);
	must(fclose(expected) == 0);
}

static void ask_menu(struct notices *said)
{
	const struct prompt_item items[] = { { "Chair", "2 names", .is_movable = true },
		                                 { "Treasurer", .is_movable = true },
		                                 { "Finish", .word = "done" } };
	struct prompt_menu m = { "Which question?", items, 3, .current = 0 };
	enum status st;

	do {
		prompt_page(phrase("Ballot %zu", said->count).text);
		st = prompt_menu(&m);
		notices_add(said, TALK_PLAIN, "menu=%d,%d,%zu", st == ST_AGAIN, m.verb, m.current);
	} while (st != ST_DENIED && m.current != 2);
}

static void put_questions(void)
{
	struct prompt_cell cells[] = { { "Ada", .text = "0" }, { "Alan", .text = "0" } };
	struct passphrase *words = mem_secret_alloc(sizeof(*words));
	struct notices said = { .count = 0 };
	char name[TALK_LINE] = "Ada Brok";
	size_t cell = 0;
	bool agrees;

	ask_menu(&said);
	must_ok(prompt_field(name, "Whose name?", false));
	must_ok(prompt_form(cells, 2, &cell, "How many papers?"));
	for (int i = 1; i <= PAGE_LINES; i++)
		talk_say(TALK_PLAIN, "Rule %d.", i);
	must_ok(answer_word(&agrees, "To agree, type [agree]. To stop, just press Enter"));
	must_ok(talk_new_secret(words, "Ada"));
	mem_secret_free(words);
	notices_add(&said, TALK_PLAIN, "name=%s cells=%s,%s agrees=%d", name, cells[0].text,
	            cells[1].text, agrees);
	notices_flush(&said);
}

int main(int argc, char **argv)
{
	must_ok(crypto_init());
	talk_begin();
	window_open();
	if (argc == 3)
		show_obstacles(argv[2]);
	else
		put_questions();
	return 0;
}
