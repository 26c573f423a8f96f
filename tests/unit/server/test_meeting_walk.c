/*
 * test_meeting_walk.c: meetings on one laptop, with random input and random crashes. No vote is
 * lost, every meeting can be finished, and no technical jargon is shown. meeting_sim/ simulates the
 * people and the child programs.
 */
#include "common/base/alloc.h"
#include "common/base/file.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/round/cards.h"
#include "tally-server/hosted/election/meeting/terminal/terminal.h"
#include "tally-server/officer/officer.h"
#include "tests/unit/lib/cheap_seal.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"
#include "tests/unit/server/meeting_sim/meeting_sim.h"

#include <ftw.h>
#include <glob.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { MEETINGS = 4, STARTS_MAX = 10, CALM_RUNS = 12, TEXT_MAX = 1 << 24, TAIL_BYTES = 2500 };
enum { LONG_WALK = 500 };

#define SHORT_START(members) "Spring|" members "|yes|Lea Winter|Paul Novak|Amy Stone|"
#define BOARD "Board|P; Q; R; S||2||"

struct host_options host_opt;

/* Jargon that must not appear on the screen. */
static const char *const JARGON[] = {
	"STYLE", "manifest", "genesis", "ceremony", "enrolment", "phase", "proposal", "submit", ".tx",
	".json", ".ini", "(null)", "decrypt", "archive", "did not work", "status", "round-",
};

static char *read_all(const char *name)
{
	uint8_t *text = NULL;
	size_t len;

	return file_read(scratch_path(name), &text, &len, TEXT_MAX) == ST_OK ? (char *)text : NULL;
}

/* Runs the program once, and returns its exit code. */
static int run_once(uint64_t seed)
{
	pid_t pid;
	int how = 0;

	(void)fflush(NULL);
	if ((pid = fork()) == 0) {
		(void)signal(SIGSEGV, SIG_DFL);
		sim.r.state = seed;
		if (chdir(sim.folder) != 0)
			_exit(SIM_LOST);
		sim_begin();
		meeting_opt.minimum = MINIMUM_SMALL;
		sim_end(run_meeting());
	}
	assert_int_equal(waitpid(pid, &how, 0), pid);
	if (WIFSIGNALED(how))
		fail_msg("the program died of signal %d", WTERMSIG(how));
	return WEXITSTATUS(how);
}

/* --- invariants ------------------------------------------------------------------------------- */

static void assert_no_jargon(void)
{
	char *text = read_all("screen"), *wrong = read_all("wrong"), *at = text;

	assert_non_null(text);
	if (wrong != NULL)
		fail_msg("%s\n… %s", wrong,
		         text + (strlen(text) > TAIL_BYTES ? strlen(text) - TAIL_BYTES : 0));
	for (char *line = strsep(&at, "\n"); line != NULL;
	     line = strsep(&at, "\n")) {
		if (strncmp(line, "voter-", 6) == 0 || line[0] == '/')
			continue;                 /* a command to copy, the name of a file */
		for (size_t i = 0; i < sizeof(JARGON) / sizeof(JARGON[0]); i++)
			if (strstr(line, JARGON[i]) != NULL)
				fail_msg("\"%s\" is on the screen: %s", JARGON[i], line);
	}
	free(text);
}

static unsigned int counted, copies;     /* counted votes, and complete copies for members */

static int inspect_file(const char *path, const struct stat *info, int kind, struct FTW *where)
{
	struct sim_chain c;
	const char *name = path + where->base;

	(void)info;
	if (kind == FTW_DP && strncmp(name, "round-", 6) == 0 && sim_chain_read(&c, path)) {
		if (c.ballots > 0 && c.phase != SIM_FINAL && c.phase != SIM_CANCELLED)
			fail_msg("%u votes were never counted: %s", c.ballots, path);
		counted += c.phase == SIM_FINAL;
	}
	if (kind == FTW_F && (strstr(path, "/cards/") != NULL || strstr(name, "codes") != NULL ||
	                      strstr(name, "issued") != NULL || strcmp(name, MEETING_CARDS) == 0))
		fail_msg("the meeting is over, and a code is left: %s", path);
	copies += kind == FTW_F && strncmp(name, "vote-", 5) == 0 && strstr(name, ".kalpis") != NULL;
	return 0;
}

/* Finishes every meeting that was begun, and asserts that members get each counted vote's files. */
static void assert_finishes(uint64_t seed)
{
	int code = 0;

	sim.is_calm = true;
	for (int i = 0; i < CALM_RUNS && code == 0; i++)
		code = run_once(seed + (uint64_t)i);
	assert_no_jargon();
	assert_int_equal(code, 77);       /* CLI_DENIED: the user declines a new meeting */
	counted = copies = 0;
	assert_int_equal(nftw(sim.folder, inspect_file, 16, FTW_DEPTH | FTW_PHYS), 0);
	assert_true(copies >= counted);
}

static void reset_folder(void)
{
	static const char MEMBERS[] = "Name\nJörg Lee\nZoë d'Arcy\nAmy Stone\nBen\nPaul Novak\n";

	scratch_remove();
	sim.folder = scratch_folder();
	sim.is_calm = false;
	host_opt.home = scratch_path("home");
	assert_int_equal(file_write(scratch_path("members.csv"), MEMBERS, strlen(MEMBERS), FILE_NEW,
	                            FILE_PUBLIC), ST_OK);
}

/* The result appears even if the power fails during the count. */
static void at_any_step_of_the_count_the_power_may_fail(void **state)
{
	static const char *const STEPS[] = { "open.tx", "close.tx", "close", "end.tx", "decrypt",
	                                     "share.0", "share.1", "export" };

	for (size_t i = 0; i < sizeof(STEPS) / sizeof(STEPS[0]); i++) {
		char *text;

		reset_folder();
		sim.is_calm = sim.begins = true;
		sim.cut_at = STEPS[i];
		sim.cut_nth = 1;
		assert_int_equal(run_once(i + 1), SIM_KILLED);
		sim.cut_at = NULL;
		sim.begins = false;
		assert_finishes(i + 1);
		text = read_all("screen");
		if (strstr(text, "carried: ") == NULL && strstr(text, "Carried: ") == NULL)
			fail_msg("after %s there is no result: %s", STEPS[i], text);
		free(text);
	}
}

/* Messages that a long random walk must have produced, as a check of its coverage. */
static struct {
	const char *part;
	unsigned int meetings;
} covered[] = {
	{ .part = "is elected" }, { .part = "This run-off would decide" }, { .part = "are tied" },
	{ .part = "Declined:" }, { .part = "seat goes to" }, { .part = "Another vote:" },
	{ .part = "has accepted" }, { .part = "Show of hands." }, { .part = "You are correcting" },
	{ .part = "also gets card" }, { .part = "does not vote this time" }, { .part = "taken back" },
	{ .part = "is not over" },
};

static void note_coverage(void)
{
	char *text = read_all("screen");

	for (size_t i = 0; text != NULL && i < sizeof(covered) / sizeof(covered[0]); i++)
		covered[i].meetings += strstr(text, covered[i].part) != NULL;
	free(text);
}

/* Chance alone seldom gets as far as a filled seat and a waiting run-off. */
static void begin_with_a_tie(void)
{
	sim.is_calm = true;
	sim.script = SHORT_START("12") BOARD "hand 1|5|3|3|1|0|6|yes|||";
	(void)run_once(1);
	sim.script = NULL;
	sim.is_calm = false;
	assert_int_equal(unlink(scratch_path("screen")), 0);
}

/* The number selects whether the meeting begins with a tie. */
static void hold_random_meeting(struct prng *r, unsigned long number)
{
	const uint64_t seed = r->state;

	reset_folder();
	if (number % 4 >= 2)
		begin_with_a_tie();
	for (size_t starts = 1 + prng_below(r, STARTS_MAX); starts > 0; starts--)
		(void)run_once(prng_u64(r));
	printf("meeting %lu: SEED=%llu\n", number, (unsigned long long)seed);
	assert_finishes(prng_u64(r));
}

static void random_input_and_crashes_lose_no_vote(void **state)
{
	const char *evenings = getenv("EVENINGS");
	unsigned long most = evenings == NULL ? effort(1, MEETINGS) : strtoul(evenings, NULL, 10);
	unsigned int votes = 0;
	struct prng r;

	prng_seed(&r, "test_meeting_walk");
	/* It holds more meetings if no vote has been counted yet. */
	for (unsigned long i = 0; i < (votes == 0 ? 3 * (most + MEETINGS) : most); i++) {
		hold_random_meeting(&r, i);
		votes += counted;
		note_coverage();
	}
	for (size_t i = 0; i < sizeof(covered) / sizeof(covered[0]); i++)
		printf("meetings with \"%s\": %u\n", covered[i].part, covered[i].meetings);
	for (size_t i = 0; i < sizeof(covered) / sizeof(covered[0]) && most >= LONG_WALK; i++)
		assert_true(covered[i].meetings > 0);
	printf("votes that were counted: %u\n", votes);
	assert_true(votes > 0);
}

/* Many members arrive late at a large meeting. */
static void there_is_a_reserve_card_for_everybody_who_needs_one(void **state)
{
	enum { LATE = 2 * MEETING_RESERVES + 1 };
	struct meeting *h = alloc_zero(1, sizeof(*h));
	char cards[LIMIT_PATH_BYTES];
	struct fault fault = { 0 };

	reset_folder();
	assert_non_null(h);
	(void)snprintf(h->start_folder.path, sizeof(h->start_folder.path), "%s", sim.folder);
	(void)snprintf(h->folder.path, sizeof(h->folder.path), "%s", sim.folder);
	(void)snprintf(h->title, sizeof(h->title), "Spring meeting");
	assert_true(meeting_add_member(h, "Amy Stone", 1));
	assert_int_equal(meeting_make_cards(h, &fault), ST_OK);
	for (unsigned int i = 1; i <= LATE; i++) {
		assert_int_equal(meeting_card_command(h, COMMAND_MEMBER, FORMAT("Kim %u", i), &fault),
		                 ST_OK);
		assert_int_equal(h->members, 1 + i);
		assert_int_equal(h->reserves, i);
	}
	/* No card is issued unless it has been printed. */
	h->reserves = 3 * MEETING_RESERVES;
	assert_int_equal(file_join(cards, sizeof(cards), h->documents.path, MEETING_CARDS), ST_OK);
	assert_int_equal(unlink(cards), 0);
	assert_int_equal(file_make_folder(cards, FILE_PRIVATE), ST_OK);
	assert_int_not_equal(meeting_card_command(h, COMMAND_MEMBER, "Kim Lee", &fault), ST_OK);
	assert_int_equal(rmdir(cards), 0);
	assert_int_equal(meeting_card_command(h, COMMAND_MEMBER, "Kim Lee", &fault), ST_OK);
	assert_true(file_is_there(cards));
	free(h);
}

/* The member list has shares with decimals, such as "1.00" and "2.50". */
static void a_new_member_gets_the_typed_shares(void **state)
{
	struct meeting *h = alloc_zero(1, sizeof(*h));
	uint32_t shares;

	assert_non_null(h);
	assert_true(meeting_add_member(h, "Ann", 100) && meeting_add_member(h, "Bob", 250));
	h->decimals = 2;
	sim.types = "12.5";
	assert_int_equal(meeting_ask_shares(h, "Kim", &shares), ST_OK);
	assert_int_equal(shares, 1250);
	sim.types = NULL;
	free(h);
}

/* --- scripted meetings ----------------------------------------------------------------------- */

static char shown[1 << 17];      /* the screen, then the minutes, with single spaces */

static void append(char *text)
{
	size_t len = strlen(shown);

	for (const char *c = text; c != NULL && *c != '\0' && len + 1 < sizeof(shown); c++)
		if (strchr(" \n", *c) == NULL || (len > 0 && shown[len - 1] != ' '))
			shown[len++] = *c == '\n' ? ' ' : *c;
	shown[len] = '\0';
	free(text);
}

/* Restarts the program and types the script, in which "|" is Enter. `voters` members vote. */
static void play_again(const char *script, unsigned int voters)
{
	glob_t found;

	sim.is_calm = true;
	host_opt.home = scratch_path("home");
	sim.script = script;
	sim.voters = voters;
	(void)run_once(1);
	sim.script = NULL;
	assert_no_jargon();
	shown[0] = '\0';
	append(read_all("screen"));
	if (glob(scratch_path("Spring*/minutes.txt"), 0, NULL, &found) == 0)
		append(read_all(found.gl_pathv[0] + strlen(sim.folder) + 1));
	globfree(&found);
}

static void play(const char *script, unsigned int voters)
{
	reset_folder();
	play_again(script, voters);
}

/* The parts, separated by "|", appear in this order. */
static void shows(const char *parts)
{
	const char *at = shown;

	for (size_t len; *parts != '\0'; parts += len + (parts[len] == '|')) {
		len = strcspn(parts, "|");
		if ((at = memmem(at, strlen(at), parts, len)) == NULL) {
			printf("%s\n", shown);   /* too long for fail_msg */
			fail_msg("\"%.*s\" is missing", (int)len, parts);
			return;
		}
		at += len;
	}
}

static void never_shows(const char *part)
{
	if (strstr(shown, part) != NULL)
		fail_msg("\"%s\" is in: %s", part, shown);
}

static void members_who_arrive_during_a_vote_do_not_stop_it(void **state)
{
	play(SHORT_START("20") "Fee?|||absent 5-20|vote|present 5-20|", 0);
	shows("0 of 4 have voted|20 Member 20: present|0 of 20 have voted");
	never_shows("Give up this vote");
}

static void a_refusal_during_a_runoff_leaves_one_question(void **state)
{
	play(SHORT_START("12") BOARD "hand 1|5|3|3|1|0|6|yes|||declined 1|1|vote|hand 2|"
	     "hand 3|4|3|1|0|4|yes|||finish|yes|", 0);
	shows("Question 2 was taken off|Another vote: Board 2 Names: Q R S 3 Seats: 2|"
	      "No question with the number \"2\"|"
	      "Elected at the end of the meeting Board Q acceptance not recorded R acceptance");
	play(SHORT_START("12") BOARD "hand 1|5|3|3|1|0|6|yes|||declined 1|1||||finish|yes|", 0);
	shows("Next by the votes: Q, R.|Question 2 was taken off|P declined|Q took a seat|R took a");
}

static void successors_are_next_by_votes_and_hold_no_seat(void **state)
{
	play(SHORT_START("12") BOARD "hand 1|5|3|3|1|0|6|yes|||hand 2|4|2|0|yes||declined 1|1|||"
	     "declined 2|1||finish|yes|", 0);
	shows("The seat goes to R.|Q. There is another vote.|Another vote: Board S");
	/* Nobody moves up without votes, or where a majority is needed. */
	play(SHORT_START("12") BOARD "hand 1|5|3|0|0|0|5|yes|||declined 1|1|empty|finish|yes|", 0);
	shows("For another vote, press Enter|1 seat remains open.");
	play(SHORT_START("12") "Chair|P; Q; R||||hand 1|7|3|1|0|yes||declined 1|1||", 0);
	shows("For another vote, press Enter|Names: Q R 3 Seats: 1 4 Needed: more than half");
	play(SHORT_START("12") BOARD "hand 1|5|3|3|1|0|6|yes|||change 2|2|P; Q||||", 0);
	shows("P already holds one of these seats.|The agenda was not changed.");
}

static void a_runoff_is_among_the_tied_and_keeps_the_terms(void **state)
{
	play(SHORT_START("12") "Board|A; B; C; D; E||2|5|7||hand 1|9|6|6|1|0|0|12|yes|||"
	     "hand 2|4|4|0|yes|lot|2||finish|yes|", 0);
	shows("B and C were tied in the count. 1 seat is still open.|Run-off: Board 2 Names: B C 3 "
	      "Seats: 1|Quorum: 7|B and C were tied in the count.|draw lots instead|"
	      "C is elected. Lots were drawn.|C (elected after a tie):\u00a04");
	play(SHORT_START("12") "Chair|A; B; C|||4|3|1||hand 1|5|4|1|0|yes||", 0);
	shows("Run-off: Chair 2 Names: A B 3 Seats: 1 4 Needed:|two thirds");
}

static void impossible_hands_are_refused_and_wrong_ones_corrected(void **state)
{
	play(SHORT_START("12") "Sell?|||hand 1|55|3|0|hand 1|3|5|0|yes|hand 1|5|3|0|yes|finish|yes|",
	     0);
	shows("need 58 voters, but only 12|Not carried|You are correcting|Carried: Yes has 2|"
	      "Yes 3 No 5|These figures were wrong|Yes 5 No 3|Carried: Yes has 2 votes more");
	never_shows("55 yes");
	play(SHORT_START("12") BOARD "hand 1|7|1|1|1|0|6|hand 1|6|6|6|6|0|6|", 0);
	shows("do not add up|do not add up");
}

static void yes_no_abstain_is_a_motion_and_a_sole_candidate_can_decline(void **state)
{
	play(SHORT_START("12") "Sell?|Yes, No, Abstain|||hand 1|4|2|4|yes|", 0);
	shows("Carried: |Yes:\u00a04 · No:\u00a02 · Blank votes:\u00a04 · Votes needed:\u00a04.");
	play(SHORT_START("12") "Chair?|Nora Bell|||hand 1|9|1|0|yes||declined 1|1|empty|finish|yes|",
	     0);
	shows("Nora Bell declined the election|1 seat remains open.");
}

static void the_minutes_tell_each_vote_as_it_was(void **state)
{
	play(SHORT_START("members.csv") "Fee?||5|3||proxy 4 Amy Stone|vote 1 without 5|||end|yes|||"
	     "proxy 4||proxy 1 Ben|finish|yes|", 3);
	shows("Minutes of the votes|Amy Stone held the card of Ben as a proxy.|Paul Novak was not "
	      "allowed|entitled to vote 4 Present or represented 4 Took part in the vote 3 Quorum "
	      "(reached) 3 Votes Yes 1 No 1 Blank (abstentions) 1 Votes needed 2 Not carried");
	shows("After the last result|The proxy for Ben ended.|From now on, Ben held|1. Fee?");
	shows("stored in vote-1.kalpis.|Fingerprint: ");
	play(SHORT_START("12") "Fee?|||finish|yes|", 0);
	shows("1 question has not been voted on.|On the agenda, but not voted on 1. Fee?");
}

static void a_proxys_card_counts_as_handed_out(void **state)
{
	play(SHORT_START("9") "Fee?|||table 1|vote|proxy 9 Kim||end|||", 9);
	shows("0 of 8 have voted|9 of 9 have voted|The count was verified");
	never_shows("more votes than");
	play(SHORT_START("9") "Fee?|||table 1|vote||end|", 9);
	shows("9 of 8 have voted|> end|more votes than");
	never_shows("please come to the laptop, and");
}

static void the_dialogue_tolerates_mistakes(void **state)
{
	play("Wrong|back|Spring|7|back|12|ja|Lea Winter|Paul Novak|Amy Stone|"
	     "Chair|Müller, Jürgen|Oops|back|Lee, Kim|help|||y|drop 1|undo|lost 6|no|hand 1|7|back|"
	     "hand 1|7|4|0|y|yes|new|Fee?||vote||end|no|end|y|||finish|yes|", 4);
	shows("Oops was removed.|arrow keys|Names: Müller, Jürgen Lee, Kim 3|taken back|"
	      "Card 6 belongs to Member 6.|Nothing was changed.|Müller, Jürgen has accepted.|"
	      "Close the vote now?|Close the vote now?|Chair Müller, Jürgen accepted");
	never_shows("Reserve card 1");
}

static void a_result_stays_on_the_screen_with_its_names_in_full(void **state)
{
	play(SHORT_START("12") "Chair|Wilhelmina van den Berg-Hohenzollern-Sigmaringen|Ann Bo||||"
	     "hand 1|3|5|0|yes|no|empty|", 0);
	shows("Wilhelmina van den Berg-Hohenzollern-Sigmaringen ▄|Do they accept?|"
	      "> no For another vote|"
	      "The seat stays empty. What next? Type new, finish or help. Enter shows the agenda >");
}

/* The last thing that the projector was given. */
static void read_projector(void)
{
	glob_t found;

	assert_int_equal(glob(scratch_path("Spring*/" MEETING_PROJECTOR), 0, NULL, &found), 0);
	shown[0] = '\0';
	append(read_all(found.gl_pathv[0] + strlen(sim.folder) + 1));
	globfree(&found);
}

static void the_projector_follows_undo_and_refusals(void **state)
{
#define TIE SHORT_START("12") "Board|P; Q; R||2||hand 1|5|3|3|0|6|yes|"
	static const char *const TAKEN_BACK[] = { TIE "back|", TIE "|undo|", TIE "||undo|" };

	for (size_t i = 0; i < sizeof(TAKEN_BACK) / sizeof(TAKEN_BACK[0]); i++) {
		play(TAKEN_BACK[i], 0);
		shows(i == 0 ? "is elected|Nothing was changed." : "is elected|was taken back.");
		read_projector();
		never_shows("elected");
	}
	play(TIE "|no||", 0);
	read_projector();
	shows("Q and R are elected. Declined: P. Moved up after the count: Q, R.");
	never_shows("still open");
}

#define TWO_QUESTIONS SHORT_START("12") "Board|P; Q; R||2||new|Fee?|||"

static void a_bare_vote_asks_which_questions_and_lists_the_runoff_first(void **state)
{
	play(TWO_QUESTIONS "hand 1|5|3|3|0|6|yes|||vote|9|3|", 0);
	shows("These questions are waiting: 3 Run-off: Board 2 Fee?|usually comes first|"
	      "No question with the number \"9\"|Preparing the vote");
	read_projector();
	shows("Run-off: Board");
	never_shows("Fee?");
	play(TWO_QUESTIONS "vote all|", 0);
	never_shows("These questions are waiting");
	read_projector();
	shows("Board|Fee?");
}

static void a_vote_without_ballots_is_cancelled_without_trustees(void **state)
{
	play(SHORT_START("12") "Fee?||vote|stop|no|stop||", 0);
	shows("Nobody has voted yet|To count, type end|Nobody has voted yet|The vote was cancelled.");
	never_shows("If this person is absent");
	play(SHORT_START("12") "Fee?||vote||stop|", 1);
	shows("If this person is absent");
	never_shows("Nobody has voted yet");
}

static void winners_are_asked_after_a_restart(void **state)
{
	play(SHORT_START("5") "Chair|P; Q|||vote||", 5);
	play_again("|end|||", 5);
	shows("The count was verified|Elected in question 1|Do they accept?");
	play(SHORT_START("12") "Chair|P; Q||||hand 1|5|3|0|yes|", 0);
	play_again("|yes|new|Fee?||vote|", 0);
	shows("is not over|Do they accept?|P has accepted.|The program was restarted");
	never_shows("laptop was off");
}

/* P declines after a restart, and the first `absent` trustees give no words. */
static void decline_after_a_restart(unsigned int absent)
{
	play(SHORT_START("5") "Chair|P; Q||||vote||end|||", 5);
	sim.refusals = absent;
	play_again("|no|empty||||", 5);
	sim.refusals = 0;
}

static void two_trustees_can_publish_a_decision_after_a_restart(void **state)
{
	decline_after_a_restart(1);
	shows("Lea Winter, please come|Paul Novak, please come|Amy Stone, please come|"
	      "Please wait a moment|Declined: P.");
	decline_after_a_restart(2);
	shows("Amy Stone, please come|type three");
	never_shows("Declined: P.");
}

static void a_lot_after_a_restart_is_published(void **state)
{
	play(SHORT_START("6") "Chair|P; Q|||4|1|6|2||vote||end|||", 6);
	shows("Who was drawn?|You stopped the program");
	play_again("|2||||||||", 6);
	shows("is not over|Who was drawn?|Lots were drawn|Lea Winter, please come|"
	      "Amy Stone, please come|The count was verified");
}

static void a_venue_is_not_asked_to_accept(void **state)
{
	play(SHORT_START("12") "Where do we dine?|Boathouse; Mill||||hand 1|5|3|0|yes|finish|yes|", 0);
	shows("9 The names are: places|Boathouse is chosen|Minutes of the votes");
	never_shows("accept");
	play(SHORT_START("12") "Dinner|Boathouse; Mill|||9|2||hand 1|5|3|0|yes|", 0);
	shows("9 The names are: people|Boathouse is chosen");
	never_shows("Do they accept?");
	play(SHORT_START("12") "Dinner|Boathouse; Mill||||hand 1|5|3|0|yes|things|finish|yes|", 0);
	shows("Do they accept?|Minutes of the votes");
	never_shows("Elected at the end");
}

static void commands_take_names(void **state)
{
	play("Spring|members.csv|add Amy Lee|add Lee, Kim|out ben|yes|Lea Winter|Max Roe|Ida Frey|"
	     "Chair|Nora Bell; Ivan Costa||||absent amy|absent Nobody|absent jorg, Zoe|"
	     "present Lee, Kim|proxy Jörg Lee: Amy Stone|lost Novak|no|hand 1 without Amy Lee|3|1|0|"
	     "yes||accepted Nora|", 0);
	shows("Ben gets no card.|Several members are called \"amy\"|3 Amy Stone 5 Amy Lee|"
	      "No member is called \"Nobody\"|1 Jörg Lee: absent 2 Zoë d'Arcy: absent|"
	      "6 Lee, Kim: present|Amy Stone also gets card 1|Card 4 belongs to Paul Novak|"
	      "Card 5 does not vote this time|Nora Bell has accepted.");
}

static void a_tied_candidate_who_is_left_alone_needs_a_vote(void **state)
{
	play(SHORT_START("12") "Chair|P; Q||||hand 1|4|4|0|yes||declined Q|hand 2|7|1|0|yes|yes|"
	     "finish|yes|", 0);
	shows("Only P is left, and is not elected yet|Carried: |Yes:\u00a07|Q withdrew from the "
	      "run-off.|Elected at the end of the meeting Chair P accepted");
}

static void the_minutes_keep_a_result_that_was_undone(void **state)
{
	play(TWO_QUESTIONS "hand 2|7|4|0|yes|undo|undo|hand 1|5|4|3|0|6|yes|yes|yes|finish|yes|", 0);
	shows("taken back.|taken back.|Minutes of the votes|"
	      "The chair took back the result of this question: Fee?|"
	      "This result no longer applies: Show of hands.");
}

static void the_minutes_are_complete_and_in_order(void **state)
{
	play(TWO_QUESTIONS "absent 11-12|hand 1|5|3|3|0|6|yes||yes|present 11|hand 3|4|2|0|yes|yes|"
	     "change 2|1|Fee of 40?||hand 2|6|1|0|yes|new|Sell?|||drop 4|finish|yes|", 0);
	shows("The first vote was at |Attendance Members 12 Present or represented 11 Member 1;|"
	      "Member 11 (part of the time) Changes during the meeting Before the vote on item 3|"
	      " – Member 11 was marked present. 1. Board|Counted at |Seats 2|Q and R were tied|"
	      " – P accepted the election (item 1).|"
	      "3. Run-off: Board|Seats 1|Q accepted the election (item 3).|"
	      "2. Fee of 40? Earlier wording: Fee?|Taken off the agenda 4. Sell?");
	play(SHORT_START("12") "Fee?||vote||end|yes|||absent 9|finish|yes|", 4);
	shows("The names of those present were not entered|1. Fee?|Opened at |, counted at ");
}

static void the_minutes_give_every_round_of_a_ranking(void **state)
{
	play(SHORT_START("12") "Chair|P; Q; R|||8|5|order||vote||end|yes||||finish|yes|", 10);
	shows("Minutes of the votes|First choices|is eliminated|Round 2 Q 2 R 3 Exhausted 2|"
	      "is eliminated. Round 3 R 3|is the last candidate left");
	play(SHORT_START("12") "Where?|P; Q; R|||8|5|order||vote||end|yes|||finish|yes|", 10);
	shows("Minutes of the votes|is eliminated. Round 3 R 3|is chosen");
	never_shows("is the last candidate left");
}

static void more_rules_offer_meek_reopening_and_more_seats(void **state)
{
	play(SHORT_START("12") "Chair|P; Q; RON|||8|8|2|8|9|3|8|10|4|8|8|1||", 0);
	shows("can win like any other name|Needed: Fair shares (Meek STV)|wins stays vacant|"
	      "only for a single seat|Seats: 4|fewer candidates than seats");
}

static void a_successor_is_told_apart_from_the_count(void **state)
{
	play(SHORT_START("12") "Board|P; Q; R||2||vote||end|yes|||||declined 1|3||||finish|yes|", 10);
	shows("The open seats go to P, Q. With this decision, the meeting has elected P, Q.|does not "
	      "list those who moved up|Minutes of the votes|Before the refusal|P and Q are elected. "
	      "Declined: R.|does not list those who moved up|took a seat as the next");
	never_shows("Taken off the agenda");
}

static void the_projector_says_that_the_meeting_is_over(void **state)
{
	play(SHORT_START("12") "Fee?|||hand 1|5|3|0|yes|finish|yes|", 0);
	read_projector();
	shows("The meeting is over.|Carried: |Yes:\u00a05");
}

static void a_holder_who_leaves_is_asked_about_each_proxy(void **state)
{
	play(SHORT_START("12") "Fee?|||limit 2|proxy 2 1|proxy 3 1|proxy 4 1|absent 1||Willi Horn|"
	     "hand 1|5|3|0|yes|absent Willi Horn|5|present 2|finish|yes|", 0);
	shows(
		"Member 1 already holds 2 proxies|holds the proxy of Member 2|holds the proxy of Member 3|"
		"Reserve card 1 takes the place of card 3|2 Member 2: absent|Member 5 also gets card 3|"
		"Reserve card 3 takes the place of card 2|1. Fee?|Present or represented 10");
}

static void an_abandoned_vote_has_its_own_item(void **state)
{
	play(SHORT_START("12") "Fee?||vote||abandon|no|end|yes|abandon|yes|hand 1|5|3|0|yes|"
	     "finish|yes|", 4);
	shows("The vote was abandoned.|1. Fee?|before decryption began. 4 ballots had been cast. "
	      "1. Fee? Show of hands.");
}

static void load_agenda(const char *text)
{
	reset_folder();
	assert_int_equal(file_write(scratch_path("a.list"), text, strlen(text), FILE_NEW, FILE_PUBLIC),
	                 ST_OK);
	/* A file in Windows-1252 raises the question about its spelling. */
	play_again(strchr(text, '\xe9') ? SHORT_START("12") "a.list|1|" : SHORT_START("12") "a.list|",
	           0);
}

static void two_amendments_edit_one_text(void **state)
{
	load_agenda("Renew the roof?\n> The roof is renewed for at most 84,000 euros.\n>\n"
	            "> - The manager obtains three offers.\nquorum: more than 50% present\n");
	play_again("|absent 12|amend 1 text||84,000|70,000||amend 1 text||three offers|two offers||"
	           "hand 2|6|1|0|yes|show 3|", 0);
	shows("at most [84,000] euros.|at most [70,000] euros.");
	read_projector();
	shows("1.2. Amendment to the text of|obtains <mark>[three]</mark> offers.|"
	      "obtains <mark>[two]</mark> offers.|more than 50% of all members are present");
	never_shows("84,000");
	play_again("|hand 3|6|1|0|yes|hand 3|1|6|0|yes|hand 3|6|1|0|yes|hand 1|5|1|0|yes|finish|yes|",
	           0);
	shows("1. Renew the roof? The text that was adopted: > The roof is renewed for at most 70,000 "
	      "euros. > > - The manager obtains two offers.|Quorum (reached) 7");
}

static void agendas_may_have_bullets_and_numbers(void **state)
{
	static const char *const AGENDAS[] = {
		"Who chairs?\n• Ida Moss\n•\tJon Nagy\n\nChange the bylaws?\nmajority: two thirds\n",
		"Who chairs?\r1. Ida Moss\r2. Jon Nagy\rChange the bylaws?\rNeeded = 2/3\r",
		"1. Who chairs?\n  a) Ida Moss\n  b) Jon Nagy\n2. Change the bylaws\nneeded: two-thirds",
		"Who chairs?\n\x96 Ida Moss\n\x96 Jon Nagy\nMotion: caf\xe9 bylaws\nneeded: two thirds",
	};

	for (size_t i = 0; i < sizeof(AGENDAS) / sizeof(AGENDAS[0]); i++) {
		load_agenda(AGENDAS[i]);
		shows("2 Names: Ida Moss Jon Nagy 3 Seats: 1|bylaws|two thirds of the votes cast|"
		      "2 questions were added.");
	}
	shows("Which spelling is right?|Question: Motion: café bylaws");
	load_agenda("Sell the boat?\nneeded: unanimous");
	shows("100\u00a0% of the votes cast");
	load_agenda("1. Approve the accounts\n2. Discharge the board\n3. Fee: 40 euros\n");
	shows("were left out|Question: Approve the|Question: Fee: 40|3 questions were added.");
}

static void unclear_agenda_lines_are_refused(void **state)
{
	static const char *const CASES[][2] = {
		{ "Who chairs?\nIda Moss\nJon Nagy\n", "not clear whether \"Ida Moss\"|near line 2" },
		{ "Agenda\n1. Accounts\n2. Fee\n", "not clear whether \"1. Accounts\"|near line 2" },
		{ "Board\n- P\n- Q\n- R\nwinners: 2\n", "\"winners\" is not a setting|near line 5" },
		{ "Fee?\nmajority: large\n", "Use one of these: most, half, two thirds|near line 2" },
		{ "Who?\n- P\n- Q\n- R\nmajority: simple\n", "can mean two things|near line 1" },
		{ "- Accounts\n- Fee\n", "does not follow a question|near line 1" },
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		load_agenda(CASES[i][0]);
		shows(CASES[i][1]);
		never_shows("1 Question:");
	}
}

static void at_most_twelve_prompts_come_before_the_first_vote(void **state)
{
	unsigned int prompts = 0;
	const char *end;

	play(SHORT_START("150") "Fee?||vote|", 0);
	assert_non_null(end = strstr(shown, "Preparing the vote"));
	for (const char *at = shown; (at = strstr(at + 1, " > ")) != NULL && at < end;)
		prompts++;
	assert_int_equal(prompts, 12);
}

/* Release 0.1.0 stored one open question, and had no folders. */
static void a_meeting_of_an_earlier_release_resumes(void **state)
{
	static const char NOTE[] = "Who shall chair?\nLea Winter\nPaul Novak\nAmy Stone\n";
	struct meeting *h = alloc_zero(1, sizeof(*h));
	char folder[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES];

	reset_folder();
	assert_non_null(h);
	assert_int_equal(file_make_folder(host_opt.home, FILE_PRIVATE), ST_OK);
	assert_int_equal(file_join(folder, sizeof(folder), host_opt.home, "evening-1"), ST_OK);
	assert_int_equal(file_make_folder(folder, FILE_PRIVATE), ST_OK);
	assert_false(meeting_find(h, host_opt.home));
	assert_int_equal(file_join(path, sizeof(path), folder, "not-over"), ST_OK);
	assert_int_equal(file_write(path, NOTE, strlen(NOTE), FILE_NEW, FILE_PRIVATE), ST_OK);
	assert_true(meeting_find(h, host_opt.home));
	assert_true(h->is_single && h->is_open);   /* is_single: it has only one round */
	assert_string_equal(h->question[0].text, "Who shall chair?");
	assert_string_equal(h->trustee[2], "Amy Stone");
	free(h);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(at_any_step_of_the_count_the_power_may_fail),
		cmocka_unit_test(a_lot_after_a_restart_is_published),
		cmocka_unit_test(a_new_member_gets_the_typed_shares),
		cmocka_unit_test(a_refusal_during_a_runoff_leaves_one_question),
		cmocka_unit_test(members_who_arrive_during_a_vote_do_not_stop_it),
		cmocka_unit_test(successors_are_next_by_votes_and_hold_no_seat),
		cmocka_unit_test(a_runoff_is_among_the_tied_and_keeps_the_terms),
		cmocka_unit_test(impossible_hands_are_refused_and_wrong_ones_corrected),
		cmocka_unit_test(yes_no_abstain_is_a_motion_and_a_sole_candidate_can_decline),
		cmocka_unit_test(the_minutes_tell_each_vote_as_it_was),
		cmocka_unit_test(a_proxys_card_counts_as_handed_out),
		cmocka_unit_test(the_dialogue_tolerates_mistakes),
		cmocka_unit_test(a_result_stays_on_the_screen_with_its_names_in_full),
		cmocka_unit_test(the_projector_follows_undo_and_refusals),
		cmocka_unit_test(a_bare_vote_asks_which_questions_and_lists_the_runoff_first),
		cmocka_unit_test(a_vote_without_ballots_is_cancelled_without_trustees),
		cmocka_unit_test(winners_are_asked_after_a_restart),
		cmocka_unit_test(two_trustees_can_publish_a_decision_after_a_restart),
		cmocka_unit_test(a_venue_is_not_asked_to_accept),
		cmocka_unit_test(commands_take_names),
		cmocka_unit_test(a_tied_candidate_who_is_left_alone_needs_a_vote),
		cmocka_unit_test(the_minutes_keep_a_result_that_was_undone),
		cmocka_unit_test(the_minutes_are_complete_and_in_order),
		cmocka_unit_test(the_minutes_give_every_round_of_a_ranking),
		cmocka_unit_test(more_rules_offer_meek_reopening_and_more_seats),
		cmocka_unit_test(a_successor_is_told_apart_from_the_count),
		cmocka_unit_test(the_projector_says_that_the_meeting_is_over),
		cmocka_unit_test(a_holder_who_leaves_is_asked_about_each_proxy),
		cmocka_unit_test(an_abandoned_vote_has_its_own_item),
		cmocka_unit_test(two_amendments_edit_one_text),
		cmocka_unit_test(agendas_may_have_bullets_and_numbers),
		cmocka_unit_test(unclear_agenda_lines_are_refused),
		cmocka_unit_test(at_most_twelve_prompts_come_before_the_first_vote),
		cmocka_unit_test(a_meeting_of_an_earlier_release_resumes),
		cmocka_unit_test(there_is_a_reserve_card_for_everybody_who_needs_one),
		cmocka_unit_test(random_input_and_crashes_lose_no_vote),
	};
	int failed;

	cheap_seal();   /* low Argon2id cost, to unlock keys quickly */
	chair_use(&MEETING_TERMINAL);
	host_opt.plain = true;   /* without the line editor */
	failed = crypto_init() != ST_OK ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
	scratch_remove();
	return failed;
}
