/*
 * here_agenda_file.c: reads questions from a text file (docs/run/club.md).
 *
 * Invariant: a file is added completely or not at all.
 */
#include "tally-server/host/meeting/here.h"

#include "common/base/file.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "common/text/unicode.h"

#include <stdlib.h>
#include <string.h>

enum { FILE_BYTES = 1 << 18 };

static char *trim(char *text)
{
	size_t len;

	text += strspn(text, " \t");
	for (len = strlen(text); len > 0 && strchr(" \t\r", text[len - 1]) != NULL; len--)
		text[len - 1] = '\0';
	return text;
}

static int find(const char *value, const char *const *words)
{
	for (int i = 0; words[i] != NULL; i++)
		if (fold_is_same(value, words[i]))
			return i;
	return -1;
}

/* ST_NOT_FOUND: the line is not a setting. */
static enum status read_setting(struct here_question *q, bool *has_rule, const char *line)
{
	enum { SEATS, QUORUM, NEEDED, OF, TIE, COUNT, BALLOT };
	static const char *const KEYS[] = { "seats", "quorum", "needed", "of", "tie", "count",
	                                    "ballot", NULL };
	static const char *const VALUES[][5] = {
		[NEEDED] = { "most", "half", "two thirds", "three quarters" },
		[OF] = { "votes", "ballots", "present", "members" }, [TIE] = { "run-off", "lot" },
		[COUNT] = { "heads", "shares", "both" }, [BALLOT] = { "choose", "rank" },
	};
	static const enum outcome_base BASES[] = { BASE_VOTES, BASE_BALLOTS, BASE_CARDS, BASE_ROLL };
	char copy[HERE_TEXT], *value = copy;
	unsigned long number = 0;
	int key, choice;

	(void)snprintf(copy, sizeof(copy), "%s", line);
	if ((key = find(trim(here_piece(&value, ':')), KEYS)) < 0 || value == NULL)
		return ST_NOT_FOUND;
	choice = find(value = trim(value), VALUES[key]);
	if (key <= QUORUM ? !talk_number(&number, value, "") || number > HERE_MEMBERS : choice < 0)
		return ST_FORMAT;
	*has_rule = *has_rule || key == NEEDED;
	if (key == SEATS)
		q->seats = (unsigned int)number;
	else if (key == QUORUM)
		q->quorum = (unsigned int)number;
	else if (key == NEEDED)
		q->needed = (enum outcome_needed)choice;
	else if (key == OF)
		q->base = BASES[choice];
	else if (key == TIE)
		q->is_lot = choice == 1;
	else if (key == COUNT)
		q->by = (enum here_count_by)choice;
	else
		q->is_ranked = choice == 1;
	return ST_OK;
}

/* False: the question contradicts itself, and the chair has been told how. */
static bool complete(const struct here *h, struct here_question *q, bool has_rule)
{
	here_detect_motion(q);
	if (q->is_ranked && has_rule) {
		chair_say(TALK_WAIT, "The settings of \"%s\" cannot be used together or with this list of "
		          "members.", q->text);
		return false;
	}
	if (!has_rule)
		q->needed = q->seats > 1 ? NEEDED_MOST : NEEDED_HALF;
	return here_check_question(h, q);
}

static bool add_question(struct here *h, const char *line)
{
	if (!here_has_room(h))
		return false;
	if (text_check(line, strlen(line), HERE_TEXT - 1) != ST_OK) {
		chair_say(TALK_WAIT, "Save the agenda as plain text (UTF-8), with at most %d characters in "
		          "a line.", HERE_TEXT - 1);
		return false;
	}
	h->question[h->questions] = (struct here_question){ .seats = 1 };
	memcpy(h->question[h->questions++].text, line, strlen(line) + 1);
	here_check_font(line);
	return true;
}

/* The number of the line that was refused; 0: none. */
static unsigned int read_lines(struct here *h, char *text)
{
	struct here_question *q = NULL;
	unsigned int number = 0;
	bool has_rule = false;

	for (char *line = here_piece(&text, '\n'); line != NULL; line = here_piece(&text, '\n')) {
		enum status st;

		number++;
		if (*(line = trim(line)) == '\0' || line[0] == '#')
			continue;
		if (q != NULL && (line[0] == '-' || line[0] == '*')) {
			if (!here_add_name(q, trim(line + 1)))
				return number;
		} else if (q != NULL && (st = read_setting(q, &has_rule, line)) != ST_NOT_FOUND) {
			if (st != ST_OK) {
				chair_say(TALK_WAIT, "This value is not known. \"man kalpis-host\" lists them all.");
				return number;
			}
		} else {
			if (q != NULL && !complete(h, q, has_rule))
				return number - 1;
			if (!add_question(h, line))
				return number;
			q = &h->question[h->questions - 1];
			has_rule = false;
		}
	}
	return q == NULL || complete(h, q, has_rule) ? 0 : number;
}

enum status here_read_agenda(struct here *h, const char *path, struct fault *fault)
{
	const unsigned int before = h->questions;
	char *text = NULL;
	uint8_t *bytes = NULL;
	unsigned int refused;
	size_t len;

	if (file_read(path, &bytes, &len, FILE_BYTES) != ST_OK || memchr(bytes, 0, len) != NULL ||
	    !text_is_utf8((char *)bytes, len) || (text = malloc(3 * len + 1)) == NULL) {
		free(bytes);
		chair_say(TALK_WAIT, "The agenda \"%s\" cannot be read. It must be a plain text file "
		          "(UTF-8).", path);
		return ST_OK;
	}
	text[unicode_compose(text, (char *)bytes, len)] = '\0';
	refused = read_lines(h, text + (strncmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0));
	free(bytes);
	free(text);
	if (refused > 0) {
		h->questions = before;
		chair_say(TALK_PLAIN, "No question was added. Correct the agenda near line %u.", refused);
		return ST_OK;
	}
	for (unsigned int i = before; i < h->questions; i++) {
		here_join_office(h, &h->question[i]);
		here_show_question(h, &h->question[i]);
	}
	return here_save(h, fault);
}
