/*
 * cmd_check_in.c: `tally-officer check-in`, which looks up voters at the door to hand them their
 * envelopes.
 *
 * Invariant: it has no voting codes, uses no network, and records neither who came nor in which
 * order. Each sealed envelope can be handed out only once, so several desks need no coordination.
 */
#include "common/text/bounded.h"
#include "tally-server/officer/officer.h"
#include "tally-server/officer/register/find.h"

#include "common/desk/talk.h"
#include "common/words/words.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { SHOWN_MAX = 8, ROW_BYTES = 512, SCANNER_MS = 2000, SCANNER_LINES = 6 };

/* Show the whole row, because a date of birth or an address distinguishes voters with one name. */
static void say_voter(enum talk_sign sign, const struct voters *v, const struct voter *who)
{
	char row[ROW_BYTES] = "", place[24];

	for (unsigned int k = 0; v->table != NULL && k < v->table->row[who->row].count; k++) {
		const char *cell = table_shown(v->table, who->row, k);

		if (cell[0] != '\0')
			bounded_append(row, sizeof(row), ", ", "%s", cell);
	}
	/* Without voters' numbers, a card shows only its place in the list. */
	(void)snprintf(place, sizeof(place), "%zu", (size_t)(who - v->list) + 1);
	talk_say(sign, "Envelope %s: %s", who->note[0] != '\0' ? who->note : place, row);
}

static void say_found(const struct voters *v, const size_t *found, size_t count)
{
	if (count == 0)
		talk_say(TALK_WAIT, "Nobody on the list matches. Try a shorter part of the name, or call "
		         "the registrar.");
	else if (count > SHOWN_MAX)
		talk_say(TALK_WAIT,
		         words_count(words_locale(),
		                     "%zu voter matches. Type more of the name, or the voter's number.",
		                     "%zu voters match. Type more of the name, or the voter's number.",
		                     count), count);
	for (size_t i = 0; i < count && count <= SHOWN_MAX; i++)
		say_voter(count == 1 ? TALK_OK : TALK_LIST, v, &v->list[found[i]]);
}

static void look_up(const struct voters *v, const char *typed)
{
	size_t found[SHOWN_MAX];
	const size_t count = find_voters(found, SHOWN_MAX, v, typed);

	if (count != 1 || find_is_named(v, &v->list[found[0]], typed)) {
		say_found(v, found, count);
		return;
	}
	talk_say(TALK_WAIT, "That is not the name or the number of anybody on the list. This row "
	                    "matches only through its other columns, so it may be somebody else:");
	say_voter(TALK_LIST, v, &v->list[found[0]]);
}

/* Reads the next line from an identity-document scanner, or returns false after SCANNER_MS. It
 * shows no prompt, because a prompt would discard a line that has already arrived. */
static bool read_next_line(char line[static TALK_LINE])
{
	struct pollfd keys = { .fd = STDIN_FILENO, .events = POLLIN };

	if (poll(&keys, 1, SCANNER_MS) <= 0 || fgets(line, TALK_LINE, stdin) == NULL)
		return false;
	line[strcspn(line, "\r\n")] = '\0';
	return true;
}

static void answer(const struct voters *v, char line[static TALK_LINE])
{
	struct mrz document = { .lines = 0 };
	size_t found[SHOWN_MAX], count, namesakes;

	if (!mrz_read(&document, line)) {
		look_up(v, line);
		return;
	}
	/* A scanner that ends its lines with CR LF produces empty lines in between. */
	for (int i = 0; i < SCANNER_LINES && !document.is_complete && read_next_line(line); i++)
		(void)mrz_read(&document, line);
	count = find_by_document(found, SHOWN_MAX, &namesakes, v, &document);
	if (document.family[0] == '\0')
		talk_say(TALK_WAIT, "The scan has no name. Scan again, or type the name.");
	else if (count == 0 && namesakes > 0)
		talk_say(TALK_WAIT, "This name is on the list, but with another date of birth. Call the "
		         "registrar.");
	else
		say_found(v, found, count);
}

int run_check_in(void)
{
	struct voters voters = { 0 };
	struct manifest *m = NULL;
	struct fault fault = { 0 };
	char line[TALK_LINE];
	enum status st;

	(void)setvbuf(stdin, NULL, _IONBF, 0);   /* unbuffered, so that poll sees all waiting input */
	talk_begin();
	opt.same_notes = true;   /* duplicates were already checked at enrolment */
	if ((st = open_manifest(&m, &fault)) == ST_OK)
		st = read_register(&voters, m, &fault);
	while (st == ST_OK &&
	       talk_ask(line, "Type the voter's name or number. To quit, press Enter") == ST_OK &&
	       line[0] != '\0')
		answer(&voters, line);
	voters_free(&voters);
	manifest_free(m);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}
