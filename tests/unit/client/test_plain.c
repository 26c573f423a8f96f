/*
 * test_plain.c: the kiosk as lines: what each means, and whole votes by a script (kiosk
 * requirements K4, K5).
 */
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tests/unit/lib/booths.h"
#include "tests/unit/lib/precinct.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/plain/plain.h"
#include "voter-client/kiosk/run.h"
#include "voter-client/kiosk/session/votes.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* --- what a line means ---------------------------------------------------------------------- */

static struct manifest *m;
static struct session *s;

static void at(enum session_at where, uint16_t place)
{
	const struct session_config c = { .manifest = m, .idle_ms = 1000, .warn_ms = 1000 };

	session_init(s, &c);
	s->at = where;
	s->place = place;
}

static bool is_whole;    /* numbers are the whole answer, as programs type it */
static enum plain_wish wish;

static struct session_event means(const char *line)
{
	static uint32_t values[LIMIT_CHOICES + 1];
	struct session_event ev;

	wish = plain_parse(&ev, values, s, is_whole ? PLAIN_WHOLE : PLAIN_PERSON, line, strlen(line));
	return ev;
}

static void assert_wish(const char *line, enum plain_wish want)
{
	(void)means(line);
	assert_int_equal(wish, want);
}

static void assert_command(const char *line, enum session_command c)
{
	struct session_event ev = means(line);

	assert_int_equal(ev.kind, EV_COMMAND);
	assert_int_equal(ev.number, c);
}

static void words_are_commands_in_any_case_and_alone(void **state)
{
	at(AT_REVIEW, 0);
	assert_command("lock", CMD_LOCK);
	assert_command("  LOCK \r", CMD_LOCK);
	assert_command("Next", CMD_NEXT);
	assert_command("stop", CMD_STOP);
	assert_int_equal(means("lock now").kind, EV_BAD_INPUT);
	assert_int_equal(means("locked").kind, EV_BAD_INPUT);
	assert_wish("", PLAIN_AGAIN);
	assert_wish("   ", PLAIN_AGAIN);
	assert_wish("again", PLAIN_AGAIN);
	assert_wish("help", PLAIN_AGAIN);
	assert_wish("spell", PLAIN_SPELL);
	m->languages[0] = "de";
	assert_wish("Hilfe", PLAIN_AGAIN);     /* it calls somebody only where that is offered */
	m->languages[0] = "en";
	at(AT_DECIDE, 0);
	assert_command("cast", CMD_CAST);
	assert_command("test", CMD_TEST);
	/* An empty line never casts. */
	assert_wish("", PLAIN_AGAIN);
	at(AT_END, 0);
	assert_command("", CMD_DONE);
}

/* "How many members?"  The answers are 3, 5 and 1. */
static void a_number_that_is_a_name_is_not_guessed(void **state)
{
	static const char *const names[] = { "3", "5", "1" };
	const struct manifest_contest *before = m->contests;
	struct manifest_contest contest = before[PRECINCT_MAYOR];
	struct manifest_option options[3];
	struct session_event ev;

	at(AT_CONTEST, PRECINCT_MAYOR);
	memcpy(options, contest.options, sizeof(options));
	for (size_t i = 0; i < 3; i++)
		options[i].name.in[0] = names[i];
	contest.options = options;
	m->contests = &contest;          /* it is the first */
	ev = means("3");
	assert_int_equal(wish, PLAIN_DOUBT);
	assert_int_equal(ev.value, 0);
	assert_int_equal(ev.number, 2);
	assert_int_equal(means("name 3").number, 0);
	assert_int_equal(wish, PLAIN_EVENT);
	assert_int_equal(means("number 3").number, 2);
	assert_int_equal(means("5").number, 1);      /* there is no fifth */
	assert_int_equal(wish, PLAIN_EVENT);
	assert_int_equal(means("2").number, 1);      /* nothing is called so */
	/* Programs have always meant numbers. */
	is_whole = true;
	assert_int_equal(means("3").kind, EV_ANSWER);
	is_whole = false;
	m->contests = before;
}

static void yes_and_no_answer_the_question_that_stands(void **state)
{
	at(AT_BALLOT, 0);
	assert_command("yes", CMD_YES);
	assert_command("no", CMD_NO);
	s->over = OVER_STOP;
	assert_command("yes", CMD_LEAVE);
	assert_command("no", CMD_STAY);
	s->over = OVER_STILL;
	assert_command("yes", CMD_STILL);
	assert_int_equal(means("no").kind, EV_BAD_INPUT);
	at(AT_DECIDE, 0);
	s->over = OVER_TEST;
	assert_command("yes", CMD_OPEN);
	assert_command("no", CMD_STAY);
	s->over = OVER_NONE;
	assert_int_equal(means("yes").kind, EV_BAD_INPUT);
}

static void who_called_somebody_goes_back_and_four_letters_are_a_code(void **state)
{
	at(AT_DECIDE, 0);
	s->over = OVER_CALLED;
	assert_command("back", CMD_CLOSE);
	s->over = OVER_CALL;
	assert_command("mine", CMD_MINE);
	s->over = OVER_PROOF;
	assert_int_equal(means("back").kind, EV_LINE);
	assert_int_equal(means("CAST").kind, EV_LINE);
}

static void assert_answer(const char *line, const uint32_t *want, size_t len)
{
	struct session_event ev = means(line);

	assert_int_equal(ev.kind, EV_ANSWER);
	assert_int_equal(ev.values_len, len);
	assert_memory_equal(ev.values, want, len * sizeof(*want));
}

static void a_programs_numbers_are_the_whole_answer_of_a_contest(void **state)
{
	const uint32_t two[] = { 0, 0, 1, 0 }, blank[] = { 1, 0, 0, 0 }, none[] = { 0, 0, 0, 0 };
	const uint32_t three[] = { 1, 0, 1, 0, 1 };

	is_whole = true;
	at(AT_CONTEST, PRECINCT_MAYOR);
	assert_answer("2", two, 4);
	assert_answer("blank", blank, 4);
	assert_answer("none", none, 4);
	assert_int_equal(means("0").kind, EV_BAD_INPUT);
	assert_int_equal(means("4").kind, EV_BAD_INPUT);
	assert_int_equal(means("02").kind, EV_BAD_INPUT);
	assert_int_equal(means("-1").kind, EV_BAD_INPUT);
	assert_int_equal(means("2 2").kind, EV_BAD_INPUT);
	assert_int_equal(means("2 x").kind, EV_BAD_INPUT);
	assert_int_equal(means("2=1").kind, EV_BAD_INPUT);
	assert_int_equal(means("99999999999999999999").kind, EV_BAD_INPUT);
	assert_wish("more", PLAIN_MORE);
	assert_wish("names", PLAIN_MORE);
	at(AT_CONTEST, PRECINCT_COUNCIL);
	assert_answer("1 3, 5", three, 5);
	assert_answer("5,3,1", three, 5);
	assert_int_equal(means("blank").kind, EV_BAD_INPUT);   /* not allowed here */
}

static void points_stand_behind_an_equals_sign(void **state)
{
	const uint32_t points[] = { 3, 0, 5 };

	is_whole = true;
	at(AT_CONTEST, PRECINCT_PARKS);
	assert_answer("1=3 3=5", points, 3);
	assert_answer("3=5 2=0 1=3", points, 3);
	assert_int_equal(means("1").kind, EV_BAD_INPUT);
	assert_int_equal(means("1=").kind, EV_BAD_INPUT);
	assert_int_equal(means("=3").kind, EV_BAD_INPUT);
	assert_int_equal(means("1=3=3").kind, EV_BAD_INPUT);
	assert_int_equal(means("1=99999999").kind, EV_BAD_INPUT);
	assert_int_equal(means("1=3 1=2").kind, EV_BAD_INPUT);
}

static void assert_act(const char *line, enum session_event_kind kind, uint32_t number,
                       uint32_t value)
{
	struct session_event ev = means(line);

	assert_int_equal(wish, PLAIN_EVENT);
	assert_int_equal(ev.kind, kind);
	assert_int_equal(ev.number, number);
	assert_int_equal(ev.value, value);
}

/* What was given stays, whatever is typed behind it. */
static void a_persons_line_adds_one_thing_or_takes_it_away(void **state)
{
	const uint32_t both[] = { 0, 1, 1, 0, 0 };

	is_whole = false;
	at(AT_CONTEST, PRECINCT_COUNCIL);
	assert_act("3", EV_OPTION, 2, 0);
	s->value[votes_blank_slot(s, PRECINCT_COUNCIL) + 2] = 1;
	assert_wish("3", PLAIN_HAS);
	assert_answer("2 3", both, 5);
	assert_act("minus 3", EV_OPTION, 2, 0);
	assert_act("-3", EV_OPTION, 2, 0);
	assert_int_equal(means("-2").kind, EV_BAD_INPUT);
	assert_int_equal(means("minus").kind, EV_BAD_INPUT);
	at(AT_CONTEST, PRECINCT_PARKS);
	assert_act("2", EV_OPTION, 1, 0);
	assert_act("2 4", EV_POINTS, 1, 4);
	assert_act("2=4", EV_POINTS, 1, 4);
	assert_act("2 0", EV_POINTS, 1, 0);
	s->value[votes_blank_slot(s, PRECINCT_PARKS) + 1] = 3;
	assert_act("minus 2", EV_POINTS, 1, 0);
	assert_int_equal(means("2 4 1").kind, EV_BAD_INPUT);
}

static void a_name_or_a_part_of_it_is_as_good_as_its_number(void **state)
{
	is_whole = false;
	at(AT_CONTEST, PRECINCT_MEASURE);
	assert_act("no", EV_OPTION, 1, 0);
	assert_act("YES", EV_OPTION, 0, 0);
	at(AT_CONTEST, PRECINCT_COUNCIL);
	assert_act("emmy", EV_OPTION, 0, 0);
	assert_act("Galois", EV_OPTION, 3, 0);
	assert_act("evariste gal", EV_OPTION, 3, 0);
	assert_int_equal(means("Nobody").kind, EV_BAD_INPUT);
	assert_wish("S", PLAIN_NAMES);
}

static void at_the_review_a_number_edits_and_at_the_start_a_line_is_a_code(void **state)
{
	struct session_event ev;

	at(AT_REVIEW, 0);
	ev = means("3");
	assert_int_equal(ev.kind, EV_EDIT);
	assert_int_equal(ev.number, 2);
	assert_int_equal(means("0").kind, EV_BAD_INPUT);
	at(AT_CREDENTIAL, 0);
	ev = means("0123-4567-89ab cdef GHJK-MN0J");
	assert_int_equal(ev.kind, EV_LINE);
	assert_int_equal(ev.text_len, 29);
	assert_int_equal(means("yes DFj SEu i6V W82").kind, EV_LINE);   /* a code of Belenios */
	assert_command("stop", CMD_STOP);
}

/* A word that means two things would do one of them. */
static void no_two_words_of_a_language_are_the_same(void **state)
{
	static const char *const others[] = { "names", "blank", "none", "minus", "again" };
	const char *word[CMD_COUNT + 5], *language;

	for (size_t l = 0; (language = words_language(l)) != NULL; l++) {
		size_t len = 0;

		for (int c = 0; c < CMD_COUNT; c++)
			if (plain_word(language, (enum session_command)c) != NULL && c != CMD_STAY &&
			    c != CMD_OPEN && c != CMD_LEAVE && c != CMD_STILL && c != CMD_VOTE_NOW &&
			    c != CMD_CLOSE)
				word[len++] = plain_word(language, (enum session_command)c);
		for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++)
			word[len++] = words_in(language, others[i]);
		for (size_t i = 0; i < len; i++)
			for (size_t k = 0; k < i; k++)
				if (strcmp(word[i], word[k]) == 0)
					fail_msg("%s: %s has two meanings", language, word[i]);
	}
	assert_true(words_has("fr"));
}

/* --- whole votes ---------------------------------------------------------------------------- */

static struct booths b;

/* Where facts went that are not printed; -1: they are. */
static int facts = -1;
/* The option --next. */
static bool reports_visits;

/* The kiosk with a script as its input; what it printed, the caller frees. */
static char *run_script(const char *script, enum run_end *end, bool once)
{
	static const volatile sig_atomic_t never;
	const struct run_options o = { .once = once, .next = reports_visits, .stop = &never };
	char path[2][600];
	struct fault fault = { 0 };
	struct face face;
	struct booth_config c;
	struct booth *booth;
	int in, to;
	char *text;
	ssize_t len;

	(void)snprintf(path[0], sizeof(path[0]), "%s", scratch_path("script"));
	(void)snprintf(path[1], sizeof(path[1]), "%s", scratch_path("printed"));
	in = open(path[0], O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	to = open(path[1], O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	assert_true(in >= 0 && to >= 0);
	assert_int_equal(write(in, script, strlen(script)), strlen(script));
	assert_int_equal(lseek(in, 0, SEEK_SET), 0);
	assert_int_equal(plain_open(&face, in, to, facts), ST_OK);
	c = (struct booth_config){
		.session = { .manifest = b.town.m, .kiosk = BOOTHS_KIOSK, .idle_ms = SESSION_IDLE_MS,
		             .warn_ms = SESSION_WARN_MS, .patience_ms = SESSION_PATIENCE_MS,
		             .end_ms = SESSION_END_MS },
		.key = b.key, .spool = b.folder[0], .receipts = b.folder[1], .slips = b.folder[2],
		.port = &b.port.port, .face = &face,
	};
	if (booth_new(&booth, &c, &fault) != ST_OK)
		fail_msg("%s", fault.what);
	*end = run_kiosk(booth, &face, &b.port.port, &o);
	booth_free(booth);
	face.end(face.ctx);
	text = calloc(1, 1 << 16);
	assert_non_null(text);
	assert_int_equal(lseek(to, 0, SEEK_SET), 0);
	len = read(to, text, (1 << 16) - 1);
	assert_true(len >= 0);
	(void)close(in);
	(void)close(to);
	return text;
}

static char *script_of(uint32_t voter, const char *rest)
{
	static char script[4096];
	char code[CREDENTIAL_CODE_TEXT];

	credential_code_format(code, &b.code[voter]);
	(void)snprintf(script, sizeof(script), "%s\n%s", code, rest);
	return script;
}

static void assert_says(const char *text, const char *what)
{
	if (strstr(text, what) == NULL)
		fail_msg("does not say \"%s\" but:\n%s", what, text);
}

/* What stands behind "key=" in the text. */
static const char *value_of(const char *text, const char *key)
{
	static char value[512];
	char wanted[64];
	const char *found;

	(void)snprintf(wanted, sizeof(wanted), "\n%s=", key);
	found = strstr(text, wanted);
	assert_non_null(found);
	(void)snprintf(value, sizeof(value), "%.*s", (int)strcspn(found + strlen(wanted), "\n"),
	               found + strlen(wanted));
	return value;
}

/* What a voter of the small ballot hears, to the letter; NUMBER and PRINT stand for what is drawn
 * anew. */
static const char SOUTH[] =
	"Getting ready.\n"
	"This machine is loading the election. Please wait.\n"
	"Town council 2026.\n"
	"Type the code from your voting card. It has 24 letters and numbers. To hear a question again, "
	"press Enter.\n"
	"Is this your ballot? District South, 1 question. Card fingerprint PRINT. "
	"If yes, type yes. If no, "
	"type no.\n"
	"Question 1 of 1. Mayor. Choose 1.\n"
	"1 Ada Lovelace.\n"
	"2 Alan Turing.\n"
	"3 Grace Hopper.\n"
	"Type the number of a name. To leave it blank, type blank. To check your ballot, type next.\n"
	"Added Ada Lovelace. None left. To check your ballot, type next.\n"
	"You chose 1. Remove one first. To remove Ada Lovelace, type minus 1.\n"
	"Removed: Ada Lovelace. 1 left.\n"
	"Added Grace Hopper. None left. To check your ballot, type next.\n"
	"Check your ballot.\n"
	"1 Mayor: Grace Hopper.\n"
	"To lock your ballot, type lock. To change a line, type its number.\n"
	"Your ballot is locked. You have not voted yet. To cast your ballot, type cast. To test this "
	"machine, type test. To change your ballot, type change. A test makes the choices on this "
	"ballot public. Leave your slip in the printer for now. Its number is NUMBER. To hear it "
	"letter by letter, type spell.\n"
	"Your ballot is being cast. Please wait.\n"
	"You have voted. Your ballot is in the public record, in sealed form.\n"
	"NUMBER.\n"
	"Keep your paper slip. After the count, look up this number on the election officer's result "
	"page.\n"
	"Take your slip. Then you can go. No slip? Call a poll worker. When you are done, type done.\n";

/* Write `with` in the place of every `what` of text. */
static void put_in(char *text, size_t cap, const char *what, const char *with)
{
	char *rest = text, *found;
	size_t a = strlen(what), w = strlen(with);

	while ((found = strstr(rest, what)) != NULL) {
		assert_true(strlen(text) + w < cap);
		memmove(found + w, found + a, strlen(found + a) + 1);
		memcpy(found, with, w);
		rest = found + w;
	}
}

/* Lines for people say nothing that only programs need: that has a file of its own. */
static void a_person_votes_and_every_word_is_as_documented(void **state)
{
	char want[16384], print[CREDENTIAL_FINGERPRINT_TEXT], told[4096];
	enum run_end end;
	char *text;
	ssize_t len;

	booths_make(&b, "person", "never", 3);
	facts = open(scratch_path("facts"), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	assert_true(facts >= 0);
	text = run_script(script_of(1, "yes\n1\n3\nminus 1\n3\nnext\nlock\ncast\ndone\n"), &end,
	                  true);
	assert_int_equal(lseek(facts, 0, SEEK_SET), 0);
	len = read(facts, told + 1, sizeof(told) - 2);
	assert_true(len > 0);
	told[0] = '\n';
	told[len + 1] = '\0';
	(void)close(facts);
	facts = -1;
	assert_says(told, "\nreceipt=");
	assert_says(told, "\nslip=");
	assert_says(told, "\nfate=CAST\n");
	(void)snprintf(want, sizeof(want), "%s", SOUTH);
	credential_fingerprint_format(print, credential_fingerprint(b.town.m->election_id,
	                                                            b.town.voter[1].key_bytes, 32));
	put_in(want, sizeof(want), "PRINT", print);
	put_in(want, sizeof(want), "NUMBER", value_of(told, "tracker"));
	/* The next voter's first question follows. */
	text[strlen(want) < strlen(text) ? strlen(want) : strlen(text)] = '\0';
	assert_string_equal(text, want);
	assert_int_equal(end, RUN_STOPPED);
	free(text);
	booths_free(&b);
}

static void a_script_reads_facts_and_refusals_among_the_screens(void **state)
{
	static const char *const lines[] = {
		"\n! You can choose only 1 here.", "\ntracker=", "\nslip=/", "\nreceipt=/", "\nfate=CAST\n",
		"\nYou have voted.\n",
	};
	enum run_end end;
	char *text;

	booths_make(&b, "program", "never", 3);
	text = run_script(script_of(1, "yes\n1 2\n3\nnext\nlock\nspell\ncast\n"), &end, true);
	assert_says(text, ", as in ");   /* the ballot's number */
	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++)
		assert_says(text, lines[i]);
	assert_int_equal(end, RUN_STOPPED);
	free(text);
	booths_free(&b);
}

/* Who comes back to a contest answers it anew, and nothing that was typed there is lost. */
static void a_programs_first_line_is_whole_and_the_next_ones_add(void **state)
{
	enum run_end end;
	char *text;

	booths_make(&b, "whole", "never", 3);
	text = run_script(script_of(0, "yes\n1\nnext\nnext\nnext\nnext\nnext\nlock\n2\n1\n3\nreview\n"
	                               "2\n2 4\nreview\n"
	                               "stop\ncast\nyes\n"), &end, true);
	assert_says(strstr(text, "Stop without voting?"), "\n! That is not possible here.\n");
	assert_says(text, "\n! 2 Council. This question is not complete: 2 are needed.");
	assert_says(text, "\n2 Council: Emmy Noether, Sofia Kovalevskaya (1 more possible).\n");
	assert_says(text, "\n2 Council: Kurt G\xc3\xb6" "del, \xc3\x89variste Galois (1 more ");
	assert_int_equal(end, RUN_STOPPED);
	free(text);
	booths_free(&b);
}

/* No word answers two questions. */
static void who_has_voted_may_keep_that_vote(void **state)
{
	enum run_end end;
	char *text;

	booths_make(&b, "earlier", "last", 3);
	free(run_script(script_of(1, "yes\n1\nnext\nlock\ncast\n"), &end, true));
	text = run_script(script_of(1, "stop\nyes\n"), &end, true);
	assert_says(text, "You have already voted, ");
	assert_says(text, "If yes, type yes. To keep your earlier vote, type stop. If no, type no.\n");
	assert_says(text, "\nYour earlier vote counts. ");
	free(text);
	booths_free(&b);
}

/* A meeting reopens the kiosk after a visit, but not after the chair has left it. */
static void a_visit_with_a_used_card_is_reported_as_a_visit(void **state)
{
	enum run_end end;
	char *text;

	booths_make(&b, "visits", "never", 3);
	reports_visits = true;
	free(run_script(script_of(1, "yes\n1\nnext\nlock\ncast\n"), &end, true));
	assert_int_equal(end, RUN_SERVED);
	text = run_script(script_of(1, ""), &end, true);
	assert_says(text, "This card has already been used.");
	assert_int_equal(end, RUN_SERVED);
	free(text);
	free(run_script("", &end, true));
	assert_int_equal(end, RUN_STOPPED);
	reports_visits = false;
	booths_free(&b);
}

static void several_voters_come_one_after_the_other(void **state)
{
	char script[10000];
	enum run_end end;
	size_t len;
	char *text;

	booths_make(&b, "several", "never", 3);
	(void)snprintf(script, sizeof(script), "%s",
	               script_of(0, "yes\n2\nnext\n1 4\nnext\n1=5 2=2\nnext\nblank\nnext\n21 22\n"
	                         "more\nnext\n5\n30\nreview\nlock\ntest\nvote\n"
	                         "blank\nnext\n1 2 3\nnext\nnext\n"
	                         "next\nnext\nlock\ncast\n"));
	len = strlen(script);
	(void)snprintf(script + len, sizeof(script) - len, "%s",
	               script_of(3, "yes\nnext\nlock\ncast\n"));
	text = run_script(script, &end, false);
	assert_int_equal(end, RUN_STOPPED);
	assert_says(text, "\nThose were names 1 to 20 of 30. ");
	assert_says(text, "\nThose were names 21 to 30 of 30. ");
	assert_says(text, "\n21 Candidate number 21 of the board, chosen.\n");
	assert_says(text, "\nAdded Oak park, 5 points. Added Elm park, 2 points. 3 left.\n");
	assert_says(text, "Is this what you chose? ");
	assert_says(text, "\nMayor: Alan Turing.\n");
	assert_says(text, "\nopening=");
	assert_says(text, "\nfate=TESTED\n");
	assert_says(strstr(text, "\nfate=TESTED\n"), "\nfate=CAST\n");
	assert_says(strstr(strstr(text, "\nfate=CAST\n") + 1, "\ntracker="), "\nfate=CAST\n");
	free(text);
	booths_free(&b);
}

static void input_that_ends_in_the_middle_casts_nothing(void **state)
{
	struct ballot_record found;
	enum run_end end;
	char *text;

	booths_make(&b, "ends", "never", 3);
	text = run_script(script_of(1, "yes\n1\nnext\nlock\n"), &end, false);
	assert_int_equal(end, RUN_LEFT);
	assert_says(text, "You have not voted yet.");
	assert_null(strstr(text, "You have voted."));
	free(text);
	text = run_script("0123\n", &end, false);
	assert_int_equal(end, RUN_STOPPED);
	assert_says(text, "! 20 letters are missing. You typed 4 of 24.\n");
	assert_int_equal(election_find_voter(b.town.e, 0, &found), ST_NOT_FOUND);
	/* The locked ballot ended as void. */
	booths_up(&b);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_VOID), 1);
	free(text);
	booths_free(&b);
}

static void a_line_without_an_end_and_one_without_measure(void **state)
{
	char script[8192];
	enum run_end end;
	char *text;

	booths_make(&b, "lines", "never", 3);
	memset(script, (int)0x41, sizeof(script));
	(void)snprintf(script + 3000, sizeof(script) - 3000, "\n%s", script_of(1, "yes"));
	text = run_script(script, &end, false);
	assert_says(text, "! That is not possible here.\n");
	/* The last line counts, though its newline is missing. */
	assert_says(text, "\nQuestion 1 of 1. Mayor. Choose 1.\n");
	assert_int_equal(end, RUN_LEFT);
	free(text);
	booths_free(&b);
}

/* Reads all that was written so far. A terminal delivers it in parts, so a marker ends it. */
static void read_terminal(char *out, size_t cap, int master, int terminal)
{
	size_t len = 0;

	assert_int_equal(write(terminal, "\1", 1), 1);
	do
		assert_true(len < cap && read(master, &out[len], 1) == 1);
	while (out[len++] != '\1');
	out[len - 1] = '\0';
}

/* What the face writes to a terminal when the last screen of a voter gives way to `next`. */
static void show_after_the_end(char *out, size_t cap, enum session_at next)
{
	int master = posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC), terminal;
	struct face face;

	assert_true(master >= 0 && grantpt(master) == 0 && unlockpt(master) == 0);
	terminal = open(ptsname(master), O_RDWR | O_NOCTTY | O_CLOEXEC);
	assert_true(terminal >= 0);
	assert_int_equal(plain_open(&face, terminal, terminal, -1), ST_OK);
	at(AT_END, 0);
	s->end = END_VOTED;
	face.show(face.ctx, s);
	read_terminal(out, cap, master, terminal);
	assert_true(out[0] != '\0');
	at(next, 0);
	face.show(face.ctx, s);
	read_terminal(out, cap, master, terminal);
	face.end(face.ctx);
	(void)close(terminal);
	(void)close(master);
}

static void whoever_comes_next_sees_nothing_of_the_voter_before(void **state)
{
	char text[1 << 14];

	show_after_the_end(text, sizeof(text), AT_CREDENTIAL);
	assert_ptr_equal(strstr(text, "\033[H\033[2J\033[3J"), text);
	/* The last vote's block is still to be read: */
	show_after_the_end(text, sizeof(text), AT_OUT);
	assert_ptr_equal(strstr(text, "\033[H\033[2J\033[3J"), text);
	show_after_the_end(text, sizeof(text), AT_END);
	assert_null(strstr(text, "\033[2J"));
}

static int setup(void **state)
{
	if (crypto_init() != ST_OK || words_start() != ST_OK)
		return -1;
	m = precinct_manifest("never");
	s = mem_secret_alloc(sizeof(*s));
	return s == NULL ? -1 : 0;
}

static int teardown(void **state)
{
	mem_secret_free(s);
	manifest_free(m);
	scratch_remove();
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(words_are_commands_in_any_case_and_alone),
		cmocka_unit_test(a_number_that_is_a_name_is_not_guessed),
		cmocka_unit_test(yes_and_no_answer_the_question_that_stands),
		cmocka_unit_test(who_called_somebody_goes_back_and_four_letters_are_a_code),
		cmocka_unit_test(a_programs_numbers_are_the_whole_answer_of_a_contest),
		cmocka_unit_test(points_stand_behind_an_equals_sign),
		cmocka_unit_test(a_persons_line_adds_one_thing_or_takes_it_away),
		cmocka_unit_test(a_name_or_a_part_of_it_is_as_good_as_its_number),
		cmocka_unit_test(at_the_review_a_number_edits_and_at_the_start_a_line_is_a_code),
		cmocka_unit_test(no_two_words_of_a_language_are_the_same),
		cmocka_unit_test(a_person_votes_and_every_word_is_as_documented),
		cmocka_unit_test(a_script_reads_facts_and_refusals_among_the_screens),
		cmocka_unit_test(a_programs_first_line_is_whole_and_the_next_ones_add),
		cmocka_unit_test(who_has_voted_may_keep_that_vote),
		cmocka_unit_test(a_visit_with_a_used_card_is_reported_as_a_visit),
		cmocka_unit_test(several_voters_come_one_after_the_other),
		cmocka_unit_test(input_that_ends_in_the_middle_casts_nothing),
		cmocka_unit_test(a_line_without_an_end_and_one_without_measure),
		cmocka_unit_test(whoever_comes_next_sees_nothing_of_the_voter_before),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
