/*
 * unfinished.c: reads the files of a setup that was never started (unfinished.h).
 *
 * A typed ballot begins with its title. Each question has a line with the numbers of FIELDS, a line
 * with its text, and a line for each name.
 */
#include "tally-server/hosted/election/online/terminal/unfinished.h"

#include "common/define/rule_words.h"
#include "common/text/csv_cell.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/state/members.h"

#include <stdlib.h>
#include <string.h>

enum { BALLOT_BYTES_MAX = 8 << 20 };
enum { NAMES, SPARES, MAX, IS_RANKED, IS_COMPARED, HAS_NO_BLANK, SEATS, MIN_VOTES, HAS_NEEDED,
       NEEDED, NEEDED_OF, QUORUM, IS_TIE_BY_LOT, FIELDS };

static void show_rules(const unsigned long n[static FIELDS])
{
	static const char *const BASES[] = {
		WORDS("of the votes cast"), WORDS("of all ballots, blank ones too"),
		WORDS("of those present"), WORDS("of all members") };
	static const char *const NUMBERS[FIELDS] = {
		[SPARES] = WORDS("Places for further names"), [MAX] = WORDS("Choices for each member"),
		[SEATS] = WORDS("Seats"), [MIN_VOTES] = WORDS("Votes needed to win"),
		[QUORUM] = WORDS("Quorum") };

	for (size_t i = 0; i < FIELDS; i++)
		if (NUMBERS[i] != NULL && n[i] != 0)
			talk_say(TALK_LIST, "%s: %lu", talk_word(NUMBERS[i]), n[i]);
	if (n[IS_RANKED] != 0)
		talk_say(TALK_LIST, "%s", talk_word(plan_default_rule(true, n[IS_COMPARED] != 0)->title));
	if (n[HAS_NEEDED] != 0 && n[NEEDED] < NEEDED_OTHER && n[NEEDED_OF] <= BASE_ROLL)
		talk_say(TALK_LIST, "%s: %s %s", talk_word("Majority needed"),
		         talk_word(RULE_NEEDED_WORDS[n[NEEDED]]),
		         n[NEEDED] == NEEDED_MOST ? "" : talk_word(BASES[n[NEEDED_OF]]));
	if (n[HAS_NO_BLANK] != 0)
		talk_say(TALK_LIST, "%s: %s", talk_word("Blank vote"), talk_word("no"));
	if (n[IS_TIE_BY_LOT] != 0)
		talk_say(TALK_LIST, "%s: %s", talk_word("A tie is settled by"), talk_word("drawing lots"));
}

/* The service's user could have written the files, so control characters are masked. */
static void show_line(const char *before, char **rest)
{
	char *line = strsep(rest, "\n");

	if (line == NULL)
		return;
	text_mask(line);
	printf("%s%s\n", before, line);
}

static void show_ballot(char *rest)
{
	show_line("\n", &rest);
	for (char *line; (line = strsep(&rest, "\n")) != NULL && line[0] != '\0';) {
		unsigned long n[FIELDS];

		for (size_t i = 0; i < FIELDS; i++)
			n[i] = strtoul(line, &line, 10);
		show_line("\n", &rest);
		for (unsigned long i = 0; i < n[NAMES] && rest != NULL; i++)
			show_line("  - ", &rest);
		show_rules(n);
	}
}

void unfinished_show(const struct online *o)
{
	uint8_t *ballot;
	size_t len;

	talk_say(TALK_WAIT, "This setup was never started, and kalpis online no longer sets up "
	         "elections. To hold it, install kalpis-server, run sudo kalpis server setup, and "
	         "create an election in its console.");
	talk_say(TALK_PLAIN, "For the step Members, save the list with: kalpis online members > "
	         "members.csv");
	talk_say(TALK_PLAIN, "The dates, trustees and other answers are in %s/answers, one in each "
	         "file.", o->dir.work.path);
	if (dir_has(&o->dir.work, SETUP_FORM)) {
		talk_say(TALK_PLAIN, "In the step Ballot, upload your form again. Its copy is %s.",
		         dir_path(&o->dir.work, SETUP_FORM).text);
	} else if (dir_read(&o->dir.work, SETUP_BALLOT, &ballot, &len, BALLOT_BYTES_MAX) == ST_OK) {
		talk_say(TALK_PLAIN, "In the step Ballot, enter this:");
		show_ballot((char *)ballot);
		free(ballot);
	}
	talk_gap();
	talk_say(TALK_PLAIN, "The setup stays here for up to 30 days, or until you run kalpis online "
	         "delete.");
}

/* A column of styles or weights would raise questions, so it appears only if it is in use. */
enum status unfinished_print_members(const struct online *o, struct fault *fault)
{
	bool has_styles = false, has_weights = false;
	struct members list;
	const enum status st = members_read(&list, &o->dir, fault);

	for (size_t i = 0; st == ST_OK && i < list.count; i++) {
		has_styles |= strcmp(list.at[i].style, list.at[0].style) != 0;
		has_weights |= strcmp(list.at[i].weight, "1") != 0;
	}
	for (size_t i = 0; st == ST_OK && i <= list.count; i++) {
		const struct member *m = i > 0 ? &list.at[i - 1] : &(struct member){
			.label = "Number", .name = "Name", .style = "Style", .weight = "Weight",
			.address = "Email" };

		csv_cell_put(stdout, m->label, ",");
		csv_cell_put(stdout, m->name, ",");
		if (has_styles)
			csv_cell_put(stdout, m->style, ",");
		if (has_weights)
			csv_cell_put(stdout, m->weight, ",");
		csv_cell_put(stdout, m->address, "\n");
	}
	members_free(&list);
	return st;
}
