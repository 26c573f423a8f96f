/*
 * saved_answers.c: saves a dialogue's answers in a file, with one line for each question and one
 * for its answer.
 */
#include "common/prompt/saved_answers.h"

#include "common/base/file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KEPT_MAX = 4096, FILE_MAX = 1 << 22 };

struct pair {
	char *question, *answer;     /* owned */
};

static struct {
	char path[LIMIT_PATH_BYTES];
	bool is_open, is_paused;
	struct pair *list;           /* owned */
	size_t count;
	size_t at;                   /* index after the last question asked */
} kept;

static void drop(size_t at)
{
	free(kept.list[at].question);
	free(kept.list[at].answer);
	kept.count--;
	memmove(kept.list + at, kept.list + at + 1, (kept.count - at) * sizeof(*kept.list));
}

/* Inserts a question and its answer at the current position. */
static void insert(const char *question, const char *answer)
{
	struct pair *more = kept.count == KEPT_MAX ? NULL :
	                    realloc(kept.list, (kept.count + 1) * sizeof(*more));
	struct pair new = { strdup(question), strdup(answer) };

	if (more != NULL)
		kept.list = more;
	if (more == NULL || new.question == NULL || new.answer == NULL) {
		free(new.question);
		free(new.answer);
		return;
	}
	memmove(more + kept.at + 1, more + kept.at, (kept.count - kept.at) * sizeof(*more));
	more[kept.at++] = new;
	kept.count++;
}

/* Writes the file.  Errors are ignored: at worst, the user types the answers again. */
static void save(void)
{
	char *text = NULL;
	size_t len = 0;
	FILE *f = open_memstream(&text, &len);
	enum status st = ST_OK;

	if (f == NULL)
		return;
	for (size_t i = 0; i < kept.count; i++)
		(void)fprintf(f, "%s\n%s\n", kept.list[i].question, kept.list[i].answer);
	if (fclose(f) == 0)
		st = file_write(kept.path, text, len, FILE_REPLACE, FILE_PRIVATE);
	(void)st;
	free(text);
}

/* Answers are looked up by the text of their question, so every reworded question needs an entry
 * here: the end of its old text, and the replacement for that end. */
static const char *const REWORDED[][2] = {
	{ "Voters can choose names, or put them in order. To let them choose, press Enter. For an "
	  "order, type order",
	  "Voters can either choose names or put them in order. To let them choose, press Enter. To "
	  "let them rank, type order" },
	{ "To count by next choices, which is usual, press Enter. To compare names, type compare",
	  "To count by next choices (the usual method), press Enter. To compare candidates in pairs, "
	  "type compare" },
	{ "There are too few candidates. Type a name for one of the free places",
	  "There are too few candidates. Type a name for one of the free places" },
	{ ". If they do it themselves, press Enter",
	  ": type a name, or press Enter if they run it themselves" },
	{ "First name on the ballot", "First name on the ballot (or answer, such as Yes)" },
	{ "Where will the first voting machine be?", "Where will the first voting machine be?" },
	{ "When the polls close, how many minutes may those who are voting still take? If 15 are "
	  "right, press Enter",
	  "After the polls close, how many minutes do voters get to finish voting? For 15 minutes, "
	  "press Enter" },
	{ "its number; for one more question, more; to begin anew, again",
	  "its number. To add a question, type more. To start over, type again" },
};

static void insert_saved(const char *question, const char *answer)
{
	const size_t len = strlen(question);
	char reworded[2 * TALK_LINE];

	for (size_t i = 0; i < sizeof(REWORDED) / sizeof(REWORDED[0]); i++) {
		const size_t old_len = strlen(REWORDED[i][0]);

		if (len >= old_len && len < TALK_LINE &&
		    strcmp(question + len - old_len, REWORDED[i][0]) == 0) {
			(void)snprintf(reworded, sizeof(reworded), "%.*s%s", (int)(len - old_len), question,
			               REWORDED[i][1]);
			insert(reworded, answer);
			return;
		}
	}
	insert(question, answer);
}

bool saved_answers_begin(const char *path)
{
	char *text = NULL, *line, *rest;
	size_t len;

	saved_answers_end();
	kept.is_open = true;
	(void)snprintf(kept.path, sizeof(kept.path), "%s", path);
	if (file_read(path, (uint8_t **)&text, &len, FILE_MAX) != ST_OK)
		return false;
	for (rest = text; (line = strsep(&rest, "\n")) != NULL && rest != NULL;) {
		const char *answer = strsep(&rest, "\n");

		if (strlen(answer) < TALK_LINE)
			insert_saved(line, answer);
	}
	kept.at = 0;
	free(text);
	return kept.count > 0;
}

void saved_answers_end(void)
{
	while (kept.count > 0)
		drop(kept.count - 1);
	free(kept.list);
	kept.list = NULL;
	kept.at = 0;
	kept.is_open = false;
}

void saved_answers_pause(bool is_paused)
{
	kept.is_paused = is_paused;
}

void saved_answers_forget(void)
{
	while (kept.count > 0)
		drop(kept.count - 1);
	kept.at = 0;
	if (kept.is_open)
		save();
}

/* A question may have gained a sentence at its start since the answer was saved. */
static bool is_same_question(const char *saved, const char *asked)
{
	const size_t len = strlen(saved), asked_len = strlen(asked);

	return strcmp(saved, asked) == 0 ||
	       (asked_len > len + 2 && strncmp(asked + asked_len - len - 2, ". ", 2) == 0 &&
	        strcmp(asked + asked_len - len, saved) == 0);
}

static size_t find(const char *question)
{
	size_t i = kept.is_paused ? kept.count : kept.at;

	while (i < kept.count && !is_same_question(kept.list[i].question, question))
		i++;
	return i;
}

static bool is_confirmation(size_t i)
{
	return i + 1 == kept.count && kept.list[i].answer[0] == '\0';
}

const char *saved_answers_peek(const char *question)
{
	const size_t i = find(question);

	return i == kept.count || is_confirmation(i) ? NULL : kept.list[i].answer;
}

bool saved_answers_find(char answer[static TALK_LINE], const char *question)
{
	const size_t i = find(question);

	if (i == kept.count)
		return false;
	if (is_confirmation(i)) {
		drop(i);
		kept.at = i;
		return false;
	}
	memcpy(answer, kept.list[i].answer, strlen(kept.list[i].answer) + 1);
	kept.at = i + 1;
	return true;
}

void saved_answers_add(const char *question, const char *answer)
{
	if (!kept.is_open || kept.is_paused || talk_is_secret(answer))
		return;
	insert(question, answer);
	save();
}
