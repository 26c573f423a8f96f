/*
 * terminal.c: line editing and history (libedit), and the words that work at every prompt.
 * With --plain, lines are read as they come.
 */
#include "tally-server/hosted/election/meeting/terminal/terminal.h"

#include "common/base/library.h"
#include "common/desk/talk.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/round/voting.h"

#include <histedit.h>
#include <locale.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>
#include <wchar.h>

enum { HISTORY_LINES = 200, REFRESH_MS = 1000, SEQUENCE_MS = 100, ESC = 0x1b };
enum { OFFER_ABANDON_MS = 15000 };

#define EDIT_FUNCTIONS(F) \
	F(, el_gets) F(, el_init) F(, el_set) F(, el_wset) F(, history) F(, history_init)

static LIBRARY_TABLE(edit_functions, EDIT_FUNCTIONS) edit;
static EditLine *editor;
static History *line_history;
static locale_t utf8;
static struct talk_input input;
static struct meeting_prompt context;
static const char *yes_answer, *no_answer;
static enum meeting_back went_back;
static bool may_abandon, wants_to_abandon, has_offered_abandon;
static char status[MEETING_TEXT];
static const struct meeting *followed;      /* the meeting whose turnout is shown, or NULL */
static volatile sig_atomic_t was_resumed;   /* by the shell, after Ctrl-Z */

/* --- words ----------------------------------------------------------------------------------- */

void meeting_yes_means(const char *yes, const char *no)
{
	yes_answer = yes;
	no_answer = no;
}

struct meeting_prompt meeting_set_prompt(struct meeting_prompt now)
{
	const struct meeting_prompt before = context;

	context = now;
	input.keeps_typeahead = now.takes_lines;
	return before;
}

enum meeting_back meeting_went_back(void)
{
	const enum meeting_back how = went_back;

	went_back = BACK_NOT;
	return how;
}

static void show_help(void)
{
	if (context.commands != 0) {
		meeting_list_commands(context.commands);
		return;
	}
	talk_say(TALK_PLAIN, "Type your answer and press Enter. The arrow keys move within the line "
	         "and bring back earlier answers. Ctrl-C stops the program; start it again to continue "
	         "where you were.");
	if (context.may_go_back)
		talk_say(TALK_PLAIN, "To leave this question without an answer, type back.");
}

static enum status go_back(enum meeting_back how)
{
	if (!context.may_go_back) {
		talk_say(TALK_PLAIN, "You cannot go back from here.");
		return ST_AGAIN;
	}
	went_back = how;
	return ST_DENIED;
}

bool meeting_allow_abandon(bool is_allowed)
{
	const bool was_typed = wants_to_abandon;

	may_abandon = is_allowed;
	wants_to_abandon = has_offered_abandon = false;
	return was_typed;
}

static bool take_abandon(const char *line)
{
	/* Translators: typed by the chair to give up a vote that hangs: one word. */
	wants_to_abandon = wants_to_abandon || (may_abandon && meeting_is_word(line, WORDS("abandon")));
	return wants_to_abandon;
}

bool meeting_wants_to_abandon(uint64_t waited_ms)
{
	struct pollfd in = { .fd = chair_view()->descriptor, .events = POLLIN };
	char line[TALK_LINE] = "";

	if (!may_abandon || wants_to_abandon || waited_ms < OFFER_ABANDON_MS)
		return wants_to_abandon;
	if (!has_offered_abandon)
		chair_say(TALK_WAIT, "This is taking long. To give up this vote, type %s and press Enter.",
		          talk_word("abandon"));
	has_offered_abandon = true;
	if (poll(&in, 1, 0) != 1 || read(in.fd, line, sizeof(line) - 1) <= 0)
		return false;
	line[strcspn(line, "\r\n")] = '\0';
	return take_abandon(line);
}

static enum status interpret(char line[static TALK_LINE])
{
	const size_t escapes = strspn(line, "\033");

	if (was_resumed != 0) {
		was_resumed = 0;
		return ST_AGAIN;
	}
	memmove(line, line + escapes, strlen(line + escapes) + 1);
	if (take_abandon(line))
		return ST_DENIED;
	if (yes_answer != NULL && meeting_is_yes(line))
		(void)snprintf(line, TALK_LINE, "%s", yes_answer);
	else if (no_answer != NULL && meeting_is_no(line))
		(void)snprintf(line, TALK_LINE, "%s", no_answer);
	/* Translators: "back", "undo" and "help" are typed at any prompt: one word each. */
	if (meeting_is_word(line, WORDS("undo")))
		return go_back(BACK_UNDO);
	if (meeting_is_word(line, WORDS("help")) || strcmp(line, "?") == 0) {
		show_help();
		return ST_AGAIN;
	}
	return meeting_is_word(line, WORDS("back")) ? go_back(BACK_STEP) : ST_OK;
}

/* Compares in place, because the text may be part of a secret and must not be copied. */
static bool is_hidden_word(const struct passphrase *typed, const char *word)
{
	const char *own = talk_word(word);

	return (typed->len == strlen(word) && strncasecmp(typed->text, word, typed->len) == 0) ||
	       (typed->len == strlen(own) && strncasecmp(typed->text, own, typed->len) == 0);
}

enum status meeting_interpret_hidden(const struct passphrase *typed)
{
	if (is_hidden_word(typed, "back"))
		return go_back(BACK_STEP);
	if (!is_hidden_word(typed, "help") && !is_hidden_word(typed, "?"))
		return ST_OK;
	talk_say(TALK_PLAIN, "Your secret words are the five that you wrote on paper. The letters stay "
	         "hidden while you type.");
	if (context.may_go_back)
		talk_say(TALK_PLAIN, "To leave this question without an answer, type back.");
	return ST_AGAIN;
}

enum status meeting_ask_name(char *out, size_t size, bool is_optional, const char *question)
{
	char line[TALK_LINE];
	enum status st;

	for (;;) {
		if ((st = talk_ask(line, "%s", talk_word(question))) != ST_OK)
			return st;
		if ((line[0] != '\0' || is_optional) && text_check(line, strlen(line), size - 1) == ST_OK) {
			memcpy(out, line, strlen(line) + 1);
			meeting_check_font(line);
			return ST_OK;
		}
		talk_say(TALK_PLAIN, "Please type ordinary text of at most %zu characters.", size - 1);
	}
}

enum status meeting_confirm(bool *is_yes, const char *question)
{
	char line[TALK_LINE];
	enum status st;

	while ((st = talk_ask(line, "%s %s", question, talk_word("(yes or no)"))) == ST_OK &&
	       !meeting_is_yes(line) && !meeting_is_no(line))
		talk_say(TALK_PLAIN, "Please type yes or no.");
	*is_yes = st == ST_OK && meeting_is_yes(line);
	return st;
}

/* --- line editing ---------------------------------------------------------------------------- */

static char *prompt(EditLine *unused)
{
	static char text[MEETING_TEXT + 8];

	(void)unused;
	(void)snprintf(text, sizeof(text), "%s%s> ", status, status[0] == '\0' ? "" : " ");
	return text;
}

void meeting_show_turnout(const struct meeting *h)
{
	followed = h;
}

/* Updates the projector, and the turnout in front of the cursor. */
static void refresh(void)
{
	char now[MEETING_TEXT];

	if (followed == NULL)
		return;
	meeting_follow_turnout(now, followed);
	if (!context.shows_turnout || strcmp(now, status) == 0)
		return;
	memcpy(status, now, strlen(now) + 1);
	printf("\r\033[K");
	(void)edit.el_set(editor, EL_REFRESH);
	(void)fflush(stdout);
}

/* Reads a byte, and refreshes the turnout while it waits. Returns false at the end of input, or if
 * the program was resumed after Ctrl-Z. */
static bool wait_for_byte(char *out)
{
	struct pollfd in = { .fd = chair_view()->descriptor, .events = POLLIN };

	while (was_resumed == 0 && poll(&in, 1, REFRESH_MS) <= 0)
		refresh();
	return was_resumed == 0 && read(in.fd, out, 1) == 1;
}

/* Drops an Esc that does not begin a key's sequence.  libedit would take it for a Meta prefix, and
 * swallow the next key. */
static bool read_byte(char *out)
{
	static char ahead;
	struct pollfd in = { .fd = chair_view()->descriptor, .events = POLLIN };

	*out = ahead;
	ahead = '\0';
	if (*out != '\0')
		return true;
	if (!wait_for_byte(out))
		return false;
	while (*out == ESC) {
		const bool is_sequence = poll(&in, 1, SEQUENCE_MS) > 0;

		if (!wait_for_byte(out))
			return false;
		if (is_sequence && (*out == '[' || *out == 'O')) {
			ahead = *out;
			*out = ESC;
			break;
		}
	}
	return true;
}

static int read_character(EditLine *unused, wchar_t *out)
{
	mbstate_t state = { 0 };
	size_t len;
	char byte;

	(void)unused;
	do {
		if (!read_byte(&byte))
			return 0;
		if ((len = mbrtowc(out, &byte, 1, &state)) == (size_t)-1)
			state = (mbstate_t){ 0 };
	} while (len > 1);
	return 1;
}

static void note_resumed(int signal_number)
{
	(void)signal_number;
	was_resumed = 1;
}

/* Reads a line with libedit. After Ctrl-Z and `fg` the line is empty, and `interpret` then makes
 * the prompt appear again. */
static bool read_line(char out[static TALK_LINE])
{
	const locale_t before = uselocale(utf8);
	const char *line;
	HistEvent event;
	int count;

	status[0] = out[0] = '\0';
	was_resumed = 0;
	if (context.shows_turnout && followed != NULL)
		meeting_follow_turnout(status, followed);
	if ((line = edit.el_gets(editor, &count)) != NULL) {
		(void)snprintf(out, TALK_LINE, "%.*s",
		               (int)text_fit(line, strcspn(line, "\n"), TALK_LINE - 1), line);
		if (out[0] != '\0' && !talk_is_secret(out))
			(void)edit.history(line_history, &event, H_ENTER, out);
	}
	(void)uselocale(before);
	return line != NULL || was_resumed != 0;
}

/* Without a UTF-8 locale libedit would drop letters, so the terminal's own editing remains. */
static bool start_editor(void)
{
	const struct sigaction on_resume = { .sa_handler = note_resumed, .sa_flags = SA_RESTART };
	HistEvent event;
	locale_t before;

	if (isatty(fileno(stdout)) != 1 ||
	    (utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0)) == (locale_t)0)
		return false;
	LIBRARY_LOAD(edit, EDIT_FUNCTIONS, "libedit.so.2", "libedit.so.0");
	before = uselocale(utf8);
	if ((line_history = edit.history_init()) != NULL &&
	    (editor = edit.el_init("kalpis", stdin, stdout, stderr)) != NULL) {
		(void)edit.history(line_history, &event, H_SETSIZE, HISTORY_LINES);
		(void)edit.el_set(editor, EL_EDITOR, "emacs");
		(void)edit.el_set(editor, EL_SIGNAL, 1);
		(void)edit.el_set(editor, EL_PROMPT, prompt);
		(void)edit.el_set(editor, EL_HIST, edit.history, line_history);
		(void)edit.el_set(editor, EL_BIND, "\033[3~", "ed-delete-next-char", NULL);
		(void)edit.el_wset(editor, EL_GETCFN, read_character);
		(void)sigaction(SIGCONT, &on_resume, NULL);
	}
	(void)uselocale(before);
	return editor != NULL;
}

bool meeting_edits_lines(void)
{
	return input.read != NULL;
}

void meeting_start_input(void)
{
	input.interpret = interpret;
	input.interpret_hidden = meeting_interpret_hidden;
	input.read = !host_opt.plain && !host_opt.rehearse && start_editor() ? read_line : NULL;
	talk_set_input(&input);
}
