/*
 * words_cast.c: the screens for the locked ballot, the ballot audit and the end of a visit.
 *
 * Invariant: "You have voted" is shown only if a ballot of this voter is on the chain, whether it
 * was cast in this visit or an earlier one.
 */
#include "voter-client/kiosk/screen/screen_impl.h"

#include "common/base/clock.h"
#include "common/desk/website.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/session/votes.h"

#include <stddef.h>

/* --- the locked ballot ----------------------------------------------------------------------- */

/* A voter with an earlier ballot must not be told that they have not voted. */
const char *words_not_yet(const struct session *s)
{
	return s->has_live ? words_in(screen_language(s), "Your new ballot is not cast yet.") :
	                     words_in(screen_language(s), "You have not voted yet.");
}

void words_uncast(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	if (s->service == SERVICE_CLOSED && s->minutes_left > 0 && s->minutes_left < SESSION_NO_END) {
		out->status = screen_print(out, words_count(l,
		              "The polls have closed. You have %u minute left to vote.",
		              "The polls have closed. You have %u minutes left to vote.",
		              s->minutes_left), s->minutes_left);
		out->status_brief = screen_print(out, words_count(l, "You have %u minute left to vote.",
		                                                  "You have %u minutes left to vote.",
		                                                  s->minutes_left), s->minutes_left);
	} else if (s->service == SERVICE_CLOSED) {
		out->status = words_in(l, s->has_live ?
		                       WORDS("The polls have closed. Cast your new ballot now.") :
		                       WORDS("The polls have closed. You have not voted yet: vote now."));
		out->status_brief = words_in(l, "The polls have closed: vote now.");
	} else {
		out->status = words_not_yet(s);
	}
}

/* A hall's page shows a cast ballot at once, and others only with the result. */
static bool is_on_hall_page(const struct session *s)
{
	return s->c.hall_page != NULL && s->c.hall_page[0] != '\0' && s->at == AT_END &&
	       s->end == END_VOTED;
}

/* Shows the ballot number.  Without a printed slip it adds a QR code to photograph, which links to
 * the ballot on the election's page if one is configured. */
static void say_number(const struct session *s, struct screen *out, const char *number)
{
	screen_say(out, LINE_NUMBER, number);
	if (!s->c.prints_nothing && s->slip != SLIP_STUCK)
		return;
	out->code = out->code_brief = number;
	if (s->c.page != NULL && s->c.page[0] != '\0')
		out->code = screen_print(out, "%s#%s", s->c.page, number);
	else if (is_on_hall_page(s))
		out->code = screen_print(out, "%s#%s", s->c.hall_page, number);
}

/* Adds to `text` where the number can be looked up. */
static const char *with_advice(const struct session *s, struct screen *out, const char *text)
{
	const char *l = screen_language(s);
	char advice[WEBSITE_SENTENCE_BYTES];

	if (is_on_hall_page(s) && s->c.prints_nothing) {
		const char *now = screen_print(out, words_in(l, "Check it now, on this hall’s network: %s"),
		                               s->c.hall_page);

		return screen_print(out, "%s\n%s\n%s", text, now, website_advice(advice, l, s->c.page));
	}
	if (s->c.is_meeting && (s->c.page == NULL || s->c.page[0] == '\0'))
		return screen_print(out, "%s %s", text,
		                    words_in(l, "After the count, look up this number on the chair's "
		                                "result page."));
	return screen_print(out, "%s %s", text, website_advice(advice, l, s->c.page));
}

void words_decide(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	if (session_asks_paper(s)) {
		words_ask_paper(s, out);
		return;
	}
	out->title = words_in(l, "Your ballot is locked");
	if (s->c.prints_nothing) {
		out->ask = words_in(l, "Write this number down, or photograph it:");
	} else {
		out->ask = words_in(l, "The slip in the printer must show this number:");
		out->ask_brief = words_in(l, "Your paper slip shows this number:");
	}
	say_number(s, out, s->tracker);
	words_uncast(s, out);
}

static const char *const WAIT[AT_COUNT] = {
	[AT_LOOKUP] = WORDS("Your code is being looked up"),
	[AT_OLD_CHECK] = WORDS("Your code is being looked up"),
	[AT_LOCKING] = WORDS("Your ballot is being locked"),
	[AT_CASTING] = WORDS("Your ballot is being cast"),
	[AT_TESTING] = WORDS("Your ballot is being opened"),
};

void words_wait(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->title = words_in(l, WAIT[s->at]);
	if (s->at == AT_CASTING)
		screen_say(out, LINE_NUMBER, s->tracker);
	out->ask = words_in(l, "Please wait.");
}

/* Sets the status line from the state of the slip, so that the voter does not leave without it. */
static void say_slip(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	if (s->slip == SLIP_COMING) {
		out->status = words_in(l, "Your paper slip is being printed. Please wait for it.");
		out->status_brief = words_in(l, "Please wait for your slip.");
	} else if (s->slip == SLIP_STUCK) {
		out->status = s->at == AT_END && s->end == END_VOTED ?
		              words_in(l, "Your vote counts, but your slip has not printed. Call a poll "
		                          "worker.") :
		              words_in(l, "Your slip has not been printed yet. Call a poll worker.");
		out->status_brief = words_in(l, "No slip yet: call a poll worker.");
	} else if (s->at == AT_END && s->end == END_VOTED && !s->c.prints_nothing) {
		/* Some printers report success as soon as they have received the data. */
		out->status = words_in(l, "Take your slip. Then you can go. No slip? Call a poll worker.");
		out->status_brief = words_in(l, "Take your slip. Then you can go.");
	}
}

/* --- the ballot audit ------------------------------------------------------------------------- */

/* A contest's values as words, also if nothing is chosen. */
static const char *choices_of(const struct session *s, struct screen *out, uint16_t place,
                              const uint32_t *value)
{
	const char *choices = screen_choices(out, s, place, value);

	return choices == NULL ? words_in(screen_language(s), "Nothing chosen") : choices;
}

/* Lists the contests that differ, and on request the others. */
static void say_differences(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	for (uint16_t p = 0; p < votes_places(s); p++) {
		uint32_t chosen[LIMIT_CHOICES + 1];

		if (!session_differs(s, p) && !s->sees_all)
			continue;
		(void)votes_encrypted(s, p, chosen);
		screen_say(out, LINE_CONTEST, screen_text(s, &votes_contest(s, p)->title));
		if (session_differs(s, p))
			screen_fact(out, words_in(l, "You chose"), choices_of(s, out, p, chosen));
		screen_fact(out, words_in(l, "Recorded"), choices_of(s, out, p, votes_opened(s, p)));
		mem_wipe(chosen, sizeof(chosen));
	}
}

void words_recorded(const struct session *s, struct screen *out)
{
	for (uint16_t p = 0; p < votes_places(s); p++)
		screen_fact(out, screen_text(s, &votes_contest(s, p)->title),
		            choices_of(s, out, p, votes_opened(s, p)));
}

static void ask_choices(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	/* This heads every page, so the voter reads it while the choices are on the screen. */
	out->title = words_in(l, "Is this what you chose?");
	out->ask = words_in(l, "The machine says that your test ballot has these choices.");
	out->ask_brief = words_in(l, "This test ballot does not count.");
	words_recorded(s, out);
	out->status = words_not_yet(s);
}

/* The screen may have lied, so a Yes does not pass the test. */
static void say_look_up(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s), *note;

	out->title = words_in(l, "Finish this test after the count");
	out->ask = words_in(l, "A faulty machine can show one choice and record another.");
	out->ask_brief = words_in(l, "This screen could be wrong.");
	if (s->c.prints_nothing)
		say_number(s, out, s->tracker);
	note = with_advice(s, out, s->c.prints_nothing ?
	                   words_in(l, "Note your choices and the number.") :
	                   words_in(l, "Note your choices on your slip."));
	screen_say(out, LINE_PLAIN, screen_print(out, "%s %s", note,
	           words_in(l, "If it shows other choices, tell the election officer.")));
	out->status = s->no_tests_left ?
	              words_in(l, "This machine has reached its limit of tests. Vote at another one.") :
	              words_not_yet(s);
	out->status_brief = s->no_tests_left ? words_in(l, "Vote at another machine.") : NULL;
}

static void say_failure(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);
	uint16_t differences = session_differences(s), all = votes_places(s);

	out->title = words_in(l, "Test failed: the choices differ");
	out->sign = SIGN_LOOK;   /* the warning symbol */
	if (differences == 0) {  /* the voter says so */
		out->ask = words_in(l, "Raise your hand, and show this screen to a poll worker.");
		out->ask_brief = words_in(l, "Please raise your hand.");
		words_recorded(s, out);
	} else {
		out->ask = screen_print(out,
		                        words_count(l,
		                                    "%u of %u questions is different from what you "
		                                    "chose.",
		                                    "%u of %u questions are different from "
		                                    "what you chose.",
		                                    differences),
		                        differences, all);
		out->ask_brief = screen_print(out,
		                              words_count(l, "%u of %u questions is different.",
		                                          "%u of %u questions are different.", differences),
		                              differences, all);
		say_differences(s, out);
	}
	if (s->c.prints_nothing)
		say_number(s, out, s->tracker);
	screen_say(out, LINE_STRONG, s->c.prints_nothing ?
	           words_in(l, "Keep the number as evidence. Your card still works.") :
	           words_in(l, "Keep your slip as evidence. Your card still works."));
	out->status = words_not_yet(s);
}

void words_opened(const struct session *s, struct screen *out)
{
	if (s->test == TEST_ASKED)
		ask_choices(s, out);
	else if (s->test == TEST_CONFIRMED)
		say_look_up(s, out);
	else
		say_failure(s, out);
	words_paper_advice(s, out);
	say_slip(s, out);
}

/* --- the last screen ------------------------------------------------------------------------- */

struct ending {
	enum screen_sign sign;
	const char *title;
	const char *ask;
	const char *text;
	const char *status;
};

static const struct ending ENDING[END_COUNT] = {
	[END_VOTED] = {
		SIGN_VOTED, WORDS("You have voted"),
		WORDS("Your ballot is in the public record, in sealed form."),
		WORDS("Keep your paper slip."),
		WORDS("Thank you. You can go now.") },
	[END_RECORDED] = {
		SIGN_VOTED, WORDS("Your ballot is waiting to be sent"),
		WORDS("Do not vote again. You have done all you need to do."),
		WORDS("The election's servers have not confirmed your ballot yet. This machine has stored "
		      "it, and keeps sending it.\n\n"
		      "Keep your paper slip."),
		WORDS("Waiting to be sent. Do not vote again.") },
	[END_KEPT] = {
		SIGN_VOTED, WORDS("Your ballot is waiting to be sent"),
		WORDS("You already voted with this card. Do not vote again."),
		WORDS("This machine has stored your ballot, and will send it as soon as it can. Keep "
		      "your paper slip.\n\n"
		      "If you have not voted here, tell a poll worker now."),
		WORDS("Waiting to be sent. Do not vote again.") },
	[END_REJECTED] = {
		SIGN_LOOK, WORDS("Your vote could not be recorded"),
		WORDS("Keep your paper slip and tell a poll worker now."), NULL,
		WORDS("Please call a poll worker.") },
	[END_LATE] = {
		SIGN_LOOK, WORDS("Your ballot is kept here"),
		WORDS("The polls closed before it was sent. Do not vote again."),
		WORDS("Keep your paper slip and tell a poll worker now. You locked your ballot in time, so "
		      "it can still count."),
		WORDS("Please call a poll worker.") },
	[END_VOIDED] = {
		SIGN_NOT_VOTED, WORDS("You have not voted"),
		WORDS("Your locked ballot was cancelled because no key was pressed."),
		WORDS("Your card still works."), WORDS("Do you want to vote now?") },
	[END_CLEARED] = {
		SIGN_NOT_VOTED, WORDS("You have not voted"),
		WORDS("Your choices were deleted because no key was pressed for a long time."),
		WORDS("Your card still works."), WORDS("Do you want to vote now?") },
	[END_MISSED] = {
		SIGN_NOT_VOTED, WORDS("You have not voted"),
		WORDS("The polls closed before you locked your ballot."),
		WORDS("Your choices were deleted. If you arrived in time, tell a poll worker now."),
		WORDS("The polls have closed.") },
	[END_STOPPED] = {
		SIGN_NOT_VOTED, WORDS("You have not voted"),
		WORDS("Your choices were deleted."), NULL,
		WORDS("Do you want to vote now?") },
	[END_ELSEWHERE] = {
		SIGN_NOT_VOTED, WORDS("You have not voted"),
		WORDS("Take your card to another machine, and vote there."), NULL,
		WORDS("Your card still works.") },
	[END_NOT_MINE] = {
		SIGN_LOOK, WORDS("Please wait for a poll worker"),
		WORDS("Tell them that this machine showed you the wrong ballot."), NULL,
		WORDS("Nothing was cast here.") },
	[END_USED] = {
		SIGN_VOTED, WORDS("Your earlier vote counts"),
		WORDS("This card has already been used. It can be used only once."),
		WORDS("If that was not you, tell a poll worker now."), WORDS("You can go now.") },
	[END_TEST_LEFT] = {
		SIGN_NOT_VOTED, WORDS("You have not voted"),
		WORDS("The ballot that you tested does not count."), WORDS("Your card still works."),
		WORDS("Do you want to vote now?") },
	[END_TEST_FAILED] = {
		SIGN_LOOK, WORDS("This machine failed a test"),
		WORDS("Take your card to another machine, and vote there."),
		WORDS("Keep your slip as evidence. Do not vote on this machine."),
		WORDS("Please call a poll worker.") },
	[END_BROKEN] = {
		SIGN_LOOK, WORDS("This machine has "
		                 "failed"), WORDS("You have not voted. Tell a poll worker."),
		WORDS("Your card still works at another machine."), WORDS("You have not voted.") },
	[END_UNSURE] = {
		SIGN_LOOK, WORDS("This machine has failed"),
		WORDS("It is not known yet whether your vote is recorded. Tell a poll worker now."),
		WORDS("Keep your paper slip. When this machine works again, it will print what happened to "
		      "your ballot."),
		WORDS("Please call a poll worker.") },
};

/* Replaces the texts that mention a slip, at a kiosk without a printer. */
static const char *const WITHOUT_SLIP[END_COUNT] = {
	[END_VOTED] = WORDS("Write the number down, or photograph it."),
	/* NOLINTNEXTLINE(bugprone-suspicious-missing-comma): the pieces form one text */
	[END_RECORDED] = WORDS("The election's servers have not confirmed your ballot yet. This "
	                       "machine has stored it, and keeps sending it.\n\n"
	                       "Keep the number."),
	[END_KEPT] = WORDS("This machine has stored your ballot, and will send it as soon as it can. "
	                   "Keep the number.\n\n"
	                   "If you have not voted here, tell a poll worker now."),
	[END_LATE] = WORDS("Keep the number and tell a poll worker now. You locked your ballot in "
	                   "time, so it can still count."),
	[END_REJECTED] = WORDS("Write the number down and tell a poll worker now."),
	[END_TEST_FAILED] = WORDS("Keep the number as evidence. Do not vote on this machine."),
	[END_UNSURE] = WORDS("Write the number down and tell a poll worker now."),
};

/* The last screen for a voting card whose earlier ballot is on the chain and was not replaced. */
static const struct ending EARLIER = {
	SIGN_VOTED, WORDS("Your earlier vote counts"),
	WORDS("You did not cast a new ballot today. Nothing has changed."),
	WORDS("You already voted with this card. That vote is still counted.\n\n"
	      "Keep the slip from that vote."),
	WORDS("You have voted. You can go now.")
};

static bool is_earlier(const struct session *s)
{
	return s->has_voted_before &&
	       (s->end == END_VOIDED || s->end == END_CLEARED || s->end == END_MISSED ||
	        s->end == END_STOPPED || s->end == END_TEST_LEFT || s->end == END_BROKEN);
}

static void say_numbers(const struct session *s, struct screen *out)
{
	const char *number = s->end == END_USED ? s->live_tracker : s->tracker;

	if (number[0] != '\0' && out->sign != SIGN_NOT_VOTED)
		say_number(s, out, number);
	/* Belenios identifies the ballot by its own tracker. */
	if (s->smart[0] != '\0' && (s->end == END_VOTED || s->end == END_RECORDED)) {
		screen_say(out, LINE_PLAIN, words_in(screen_language(s),
		                                     "Its Belenios tracking number"));
		screen_say(out, LINE_NUMBER, s->smart);
	}
}

/* Tells someone who has not voted when the polls close, if a time is set. */
static void say_closing(const struct session *s, struct screen *out)
{
	char text[CLOCK_TEXT_BYTES];

	if (out->sign != SIGN_NOT_VOTED || s->closes == 0 || s->service == SERVICE_CLOSED)
		return;
	clock_format_here(text, s->closes);
	screen_say(out, LINE_PLAIN, screen_print(out, words_in(screen_language(s),
	           "The polls close on %.10s at %s."), text, text + 11));
}

/* words_remote.c and words_meeting.c have advice of their own. */
static bool needs_advice(const struct session *s)
{
	return s->c.remote == NULL &&
	       (s->end == END_VOTED || (s->end == END_RECORDED && !s->c.is_meeting));
}

void words_end(const struct session *s, struct screen *out)
{
	const struct ending *e = is_earlier(s) ? &EARLIER : &ENDING[s->end];
	const char *l = screen_language(s), *ask = e->ask, *text = e->text;

	if (s->c.prints_nothing && e != &EARLIER && WITHOUT_SLIP[s->end] != NULL)
		*(text == NULL ? &ask : &text) = WITHOUT_SLIP[s->end];
	out->title = words_in(l, e->title);
	out->ask = words_in(l, ask);
	out->sign = e->sign;
	out->status = words_in(l, e->status);
	if (s->service == SERVICE_CLOSED && e->sign == SIGN_NOT_VOTED && s->end != END_MISSED) {
		text = NULL;   /* the card does not work any more */
		out->status = words_in(l, "The polls have closed.");
	}
	if (s->end == END_VOTED && s->paper != BALLOT_PAPER_NONE && s->slip != SLIP_STUCK)
		out->ask = text = NULL; /* the ballot box comes next, and the slip says the rest */
	words_paper_advice(s, out);
	say_numbers(s, out);
	if (text != NULL)
		screen_say(out, LINE_PLAIN, needs_advice(s) ? with_advice(s, out, words_in(l, text)) :
		                                              words_in(l, text));
	say_closing(s, out);
	if (e->sign == SIGN_VOTED)
		say_slip(s, out);
	words_to_the_box(s, out);
}
