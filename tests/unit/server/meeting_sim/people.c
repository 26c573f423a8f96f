/*
 * people.c: simulates the people who type at the meeting's laptop (meeting_sim.h).
 */
#include "tests/unit/server/meeting_sim/meeting_sim.h"

#include "common/base/file.h"
#include "common/base/passphrase.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { ANSWERS = 32, ASKED_MAX = 600, TEXT = 4096 };

struct meeting_sim sim;
static bool has_begun;
static char *screen;
static size_t screen_len, seen;      /* up to where the screen was read */
static unsigned int done_at;         /* how often the point cut_at was reached */

/* --- the window ------------------------------------------------------------------------------ */

void sim_begin(void)
{
	if ((stdout = open_memstream(&screen, &screen_len)) == NULL)
		_exit(SIM_LOST);
	has_begun = fflush(stdout) == 0;
}

void sim_end(int code)
{
	char path[LIMIT_PATH_BYTES];
	FILE *f;

	(void)fflush(stdout);
	if (file_join(path, sizeof(path), sim.folder, "screen") == ST_OK &&
	    (f = fopen(path, "ae")) != NULL) {
		(void)fwrite(screen, 1, screen_len, f);
		(void)fclose(f);
	}
	_exit(code);
}

void sim_wrong(const char *what, const char *more)
{
	char path[LIMIT_PATH_BYTES];
	FILE *f = file_join(path, sizeof(path), sim.folder, "wrong") == ST_OK ? fopen(path, "ae") :
	          NULL;

	if (f == NULL)
		sim_end(SIM_LOST);
	(void)fprintf(f, "%s: %s\n", what, more);
	(void)fclose(f);
}

void sim_crash_point(const char *where)
{
	if (!has_begun)          /* called by the test itself */
		return;
	if (sim.cut_at != NULL) {
		if (strcmp(where, sim.cut_at) == 0 && ++done_at == sim.cut_nth)
			sim_end(SIM_KILLED);
	} else if (!sim.is_calm && prng_below(&sim.r, 150) == 0) {
		sim_end(SIM_KILLED);
	}
}

/* --- what they answer ------------------------------------------------------------------------ */

/* Possible answers to each prompt. The first is the sensible one, which leads towards the end. */
static const struct {
	const char *part, *answer[ANSWERS];
} ANSWER[] = {
	{ "To go on with it", { "", "", "", "", "new" } },
	{ "What is this meeting called", { NULL, "Spring meeting", "Mai / 2026: \"wir\"" } },
	{ "list of members", { "12", "members.csv", "5", "no list", "2" } },
	{ "voting has ended. To count", { "", "", "stop" } },
	{ "What do you vote on", { "Shall the fee be 40 euros?", "Who chairs?", "", "Who is on it?" } },
	{ "put them in order", { "", "order", "order", "choose" } },
	{ "How many of them", { "", "2", "3", "0", "9" } },
	{ "To change a line", { "", "", "", "", "1", "2", "3", "4", "5", "6", "7" } },
	{ "must take part for the vote", { "", "4", "2000", "x" } },
	{ "What decides between people", { "", "1", "2" } },
	{ "How are the votes counted", { "1", "", "2", "3" } },
	{ "What should be done about", { "1", "1", "" } },
	{ "On how many further laptops", { "", "1", "2", "99" } },
	{ "What is the address of this laptop", { "127.0.0.1", "127.0.0.1", "here" } },
	{ "Who was drawn", { NULL, "1", "2", "3", "", "4" } },
	{ "How many voted", { "2", "2", "1", "1", "1", "0", "5", "55", "many" } },
	{ "How many abstained", { "0", "0", "1", "3" } },
	{ "How many took part", { "3", "3", "4", "5", "0" } },
	{ "Which majority is needed", { "", "1", "2", "3", "4", "5" } },
	{ "Which one? For example", { "3/5", "more than 60%", "2", "x" } },
	{ "majority calculated from", { "", "1", "2", "3", "4" } },
	{ "All others look away", { "" } },
	{ "come to it and press Enter", { "" } },
	{ "When you have written them down", { "" } },
	{ "lie on the table", { "", "1", "3", "99", "all" } },
	{ "If this person is absent", { "", "", "", "absent" } },
	{ "To wait for more members", { "anyway", "" } },
	{ "To use the shares", { "", "one" } },
	{ "How many shares does", { "12.5", "3", "0", "1.234", "many" } },
	{ "name of the new member", { "Kim Lee", "" } },
	{ "Who votes for them", { "Amy", "" } },
	{ "Which trustee is leaving", { "", "1", "2", "4" } },
	{ "from the next vote on?", { "Ben Novak", "Lea Winter", "Kim" } },
	{ "put it on the agenda", { "no", "", "", "", "lot" } },
	{ "Who declines", { "1", "1", "1", "", "2", "3" } },
	{ "Next by the votes", { "", "", "", "vote", "empty" } },
	{ "For another vote, press", { "", "empty" } },
	{ "If the list is right", { "yes", "y", "ja", "out 2", "add Kim Lee", "phones http://x" } },
	{ "First trustee", { "Lea Winter" } },
	{ "Second trustee", { "Paul Novak", "Lea Winter" } },
	{ "Third trustee", { "Amy Stone" } },
	{ "Type the question", { "Shall the fee be 40 euros?", "Who is on it?", "Who chairs?", "" } },
	{ "type the first name", { "", "A; B; C; D", "A; B; C", "Lee, Kim", "A; a", ";;",
	                           "Yes, No, Abstain" } },
	{ "if there are no more", { "", "", "", "E", "a" } },
	{ "To vote on this now", { "", "", "vote", "4", "5", "6" } },
	{ "What next?", { NULL, "vote", "vote", "new", "hand 1", "hand 1", "hand 2", "hand 2", "hand 3",
	                  "hand 1 without 2", "declined 1", "declined 2", "accepted 1", "undo",
	                  "proxy 2 Kim", "proxy 2", "absent 1", "present 1-2", "change 2", "drop 2",
	                  "lost 3", "finish", "three", "laptops", "vote 1 without 2", "vote 2, 3",
	                  "member", "member Kim Lee", "lost 99", "table 1", "table 99", "cards" } },
	{ "To let members vote on this", { NULL, "", "", "", "", "end", "end", "stop", "proxy 1 Amy",
	                                   "present 1", "absent 1", "table 0", "new" } },
	{ "Which shall be voted on now", { "", "", "1", "2 3", "all", "1 without Amy" } },
	{ "so no trustee is needed", { "", "no" } },
	{ "What are the names", { "" } },
	{ "Do they accept?", { "yes", "no", "no", "" } },
	{ "(yes or no)", { "yes", "y", "y", "no" } },
};

#define LONG_LINE "a very long line, a very long line, a very long line, a very long line, a very l"
/* Irrelevant input. */
static const char *const STRAY[] = {
	"", "7", "0", "-1", "vote", "end", "yes", "help", "back", "undo",
	"%s%n", "\xc3\xa9t\xc3\xa9", "\x1b[A",
	LONG_LINE,
};

/* The name of the trustee who was last called to the laptop. */
static void current_trustee(char out[static MEETING_NAME])
{
	const char *end = screen, *from;

	for (const char *at = strstr(screen, ", "); at != NULL; at = strstr(at + 1, ", "))
		if (strncmp(at, ", please", 8) == 0 || strncmp(at, ", these are your", 16) == 0)
			end = at;
	/* LONG_LINE, however it wraps. */
	if (end - screen > 2 && end[-1] == 'l' && strchr(" \n", end[-2]) != NULL) {
		(void)snprintf(out, MEETING_NAME, "long");
		return;
	}
	for (from = end; from > screen && strchr("\n.>", from[-1]) == NULL; from--)
		continue;
	from += strspn(from, " ");
	(void)snprintf(out, MEETING_NAME, "%.*s", (int)strcspn(from, " ,"), from);
}

/* The file in which that trustee notes their secret words. It outlives the program, and is kept
 * beside the folder of the newest unfinished meeting. */
static void words_path(char out[static LIMIT_PATH_BYTES])
{
	char home[LIMIT_PATH_BYTES], kept[LIMIT_PATH_BYTES], name[MEETING_NAME], *title = NULL;
	struct file_names names;
	size_t len;

	if (file_join(home, sizeof(home), sim.folder, "home") != ST_OK ||
	    file_list(&names, home, 1000) != ST_OK)
		sim_end(SIM_LOST);
	for (size_t i = names.count; i > 0 && title == NULL; i--) {
		(void)snprintf(kept, sizeof(kept), "%.200s/%.40s/evening", home, names.name[i - 1]);
		if (file_read(kept, (uint8_t **)&title, &len, 1 << 21) == ST_OK &&
		    strncmp(title, "title", 5) != 0) {
			free(title);
			title = NULL;
		}
	}
	free(title);
	current_trustee(name);
	(void)snprintf(out, LIMIT_PATH_BYTES, "%.300s.%.20s", kept, name);
	file_names_free(&names);
}

static void read_words(struct passphrase *out)
{
	char path[LIMIT_PATH_BYTES];

	words_path(path);
	if (file_read_into(path, out->text, &out->len, sizeof(out->text)) != ST_OK)
		out->len = 0;
}

/* Answers a prompt such as "the third of your five secret words". */
static void one_word(char out[static TEXT])
{
	static const char *const PLACES[] = { "first", "second", "third", "fourth", "fifth" };
	const char *asked = strstr(screen + seen, "type the ");
	struct passphrase words;
	char *at;
	size_t place = 0;

	read_words(&words);
	words.text[words.len < sizeof(words.text) ? words.len : 0] = '\0';
	while (asked != NULL && place < 4 && strncmp(asked + 9, PLACES[place], 3) != 0)
		place++;
	at = words.text;
	for (size_t i = 0; i < place && strchr(at, ' ') != NULL; i++)
		at = strchr(at, ' ') + 1;
	(void)snprintf(out, TEXT, "%.*s", (int)strcspn(at, " "), at);
}

/* A calm user's answer: votes until there are three ballots, and then has them counted. */
static const char *calm_answer(char number[static FORMAT_BYTES], const char *part)
{
	const char *last = NULL;

	if (strcmp(part, "What is this meeting called") == 0)
		return "Spring meeting";
	if (strcmp(part, "Who was drawn") == 0)
		return format_into(number, "%u", sim.asked % MEETING_OPTIONS + 1);
	if (strcmp(part, "To let members vote on this") == 0) {
		if (strstr(screen + seen, "more votes than") != NULL)
			return strstr(screen + seen, "cards are in use") == NULL ? "table 0" : "stop";
		for (const char *at = strstr(screen, " have voted."); at != NULL;
		     at = strstr(at + 1, " have voted."))
			last = at;
		while (last != NULL && last > screen && last[-1] != '\n')
			last--;
		return last != NULL && strtoul(last, NULL, 10) >= MINIMUM_SMALL ? "end" : "";
	}
	return strstr(screen + seen, "Type vote, new") != NULL ? "vote" : "finish";
}

/* The last occurrence of `part` in the new output, ignoring line breaks, or NULL. */
static const char *asks(const char *part)
{
	const char *last = NULL;

	for (const char *at = screen + seen; *at != '\0'; at++) {
		const char *a = at, *b = part;

		while (*b != '\0' && (*a == *b || (*b == ' ' && *a == '\n'))) {
			b++;
			a++;
			while (b[-1] == ' ' && (*a == ' ' || *a == '\n'))
				a++;
		}
		if (*b == '\0')
			last = at;
	}
	return last;
}

/* Returns false if a calm user closes the window instead of starting a new meeting. */
static bool choose(char out[static TEXT])
{
	const size_t all = sizeof(ANSWER) / sizeof(ANSWER[0]);
	size_t i = all, answers;
	const char *text, *last = NULL;

	for (size_t k = 0; k < all; k++) {
		const char *at = asks(ANSWER[k].part);

		if (at != NULL && (last == NULL || at > last)) {
			last = at;
			i = k;
		}
	}
	if (i == all) {
		sim_wrong("no answer matches this prompt", screen + seen);
		sim_end(SIM_LOST);
	}
	if (sim.is_calm && !sim.begins && strstr(screen, "You can type back or help") != NULL)
		return false;
	for (answers = 1; answers < ANSWERS && ANSWER[i].answer[answers] != NULL;)
		answers++;
	text = ANSWER[i].answer[sim.is_calm ? 0 : prng_below(&sim.r, answers)];
	if (!sim.is_calm && prng_below(&sim.r, 15) == 0)
		text = STRAY[prng_below(&sim.r, sizeof(STRAY) / sizeof(STRAY[0]))];
	if (text != NULL)
		(void)snprintf(out, TEXT, "%s", text);
	else
		(void)snprintf(out, TEXT, "%s", calm_answer(FORMAT_BUFFER, ANSWER[i].part));
	return true;
}

/* Counts a prompt, and gives up if there have been too many. */
static void count_prompt(void)
{
	(void)fflush(stdout);
	if (++sim.asked > ASKED_MAX) {
		if (sim.is_calm)
			sim_wrong("the questions never end", screen + seen);
		sim_end(sim.is_calm ? SIM_LOST : SIM_KILLED);
	}
	sim_crash_point("question");
}

/* --- the terminal ---------------------------------------------------------------------------- */

char *__real_fgets(char *line, int size, FILE *f);
char *__wrap_fgets(char *line, int size, FILE *f);
char *__wrap_fgets(char *line, int size, FILE *f)
{
	char typed[TEXT];

	if (f != stdin)
		return __real_fgets(line, size, f);
	count_prompt();
	if (!sim.is_calm && prng_below(&sim.r, 200) == 0)
		return NULL;                                    /* Ctrl-D */
	if (sim.script != NULL && sim.script[0] == '\0')
		return NULL;
	if (sim.script != NULL) {
		(void)snprintf(typed, sizeof(typed), "%.*s", (int)strcspn(sim.script, "|"), sim.script);
		sim.script += strlen(typed) + 1;
	} else if (sim.types == NULL) {
		if (!choose(typed))
			return NULL;
	} else {
		(void)snprintf(typed, sizeof(typed), "%s", sim.types);
	}
	seen = screen_len;
	printf("%s\n", typed);
	(void)snprintf(line, (size_t)size, "%s\n", typed);
	return line;
}

enum status __wrap_passphrase_ask_echo(struct passphrase *out, int tty, const char *prompt,
                                       passphrase_echo *echo);
enum status __wrap_passphrase_ask_echo(struct passphrase *out, int tty, const char *prompt,
                                       passphrase_echo *echo)
{
	(void)tty, (void)echo;
	(void)fputs(prompt, stdout);
	count_prompt();
	read_words(out);
	if (strcmp(prompt, " > ") == 0) {
		char word[TEXT];

		one_word(word);
		out->len = (size_t)snprintf(out->text, sizeof(out->text), "%.40s", word);
	}
	seen = screen_len;
	(void)fputc('\n', stdout);
	if (sim.refusals > 0) {
		sim.refusals--;
		return ST_FORMAT;
	}
	if (!sim.is_calm && prng_below(&sim.r, 8) == 0)
		out->len -= out->len > 3 ? 3 : 0;
	else if (!sim.is_calm && prng_below(&sim.r, 8) == 0)
		return ST_FORMAT;                               /* only Enter */
	return out->len == 0 ? ST_FORMAT : ST_OK;
}

/* The trustee writes down the secret words. */
void __wrap_passphrase_show(const char *text);
void __wrap_passphrase_show(const char *text)
{
	char path[LIMIT_PATH_BYTES];
	size_t from = strspn(text, " \n");
	FILE *f;

	words_path(path);
	if ((f = fopen(path, "we")) == NULL)
		sim_end(SIM_LOST);
	(void)fprintf(f, "%.*s", (int)strcspn(text + from, "\n"), text + from);
	(void)fclose(f);
}

bool __wrap_talk_is_terminal(void);
bool __wrap_talk_is_terminal(void)
{
	return true;
}

int __wrap_usleep(useconds_t us);
int __wrap_usleep(useconds_t us)
{
	(void)us;
	return 0;
}

/* The same seed gives the same meeting. */
void __wrap_rng_bytes(void *out, size_t len);
void __wrap_rng_bytes(void *out, size_t len)
{
	static struct prng r;

	if (r.state == 0)
		r.state = sim.r.state;
	prng_bytes(&r, out, len);
}

int __wrap_fsync(int fd);
int __wrap_fsync(int fd)
{
	(void)fd;
	return 0;
}

/* Files are written atomically, but the program may be killed between any two. */
enum status __real_file_write(const char *path, const void *p, size_t len, enum file_mode mode,
                              enum file_access access);
enum status __wrap_file_write(const char *path, const void *p, size_t len, enum file_mode mode,
                              enum file_access access);
enum status __wrap_file_write(const char *path, const void *p, size_t len, enum file_mode mode,
                              enum file_access access)
{
	enum status st;

	if (has_begun && strrchr(path, '/') != NULL && strcmp(strrchr(path, '/'), "/evening") == 0)
		sim_replay(p);
	sim_crash_point("write");
	st = __real_file_write(path, p, len, mode, access);
	sim_crash_point("write");
	return st;
}
