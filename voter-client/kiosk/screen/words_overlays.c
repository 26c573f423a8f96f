/*
 * words_overlays.c: the overlays that cover the voter's current screen, such as help and
 * confirmations.
 */
#include "voter-client/kiosk/screen/screen_impl.h"

#include <assert.h>

#include "common/text/unicode.h"
#include "voter-client/kiosk/session/votes.h"

/* --- time-outs and calls for help ------------------------------------------------------------- */

static void still_there_screen(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->title = words_in(l, "Are you still there?");
	out->ask = words_in(l, "If you do not answer, your choices will be deleted to keep them "
	                       "secret.");
	out->ask_brief = words_in(l, "If not, we will delete your choices.");
	if (s->at == AT_DECIDE && s->c.remote == NULL) {
		out->ask = words_in(l, "Press any key to see your ballot's number again. If you do not "
		                       "answer, we will call a poll worker.");
		out->ask_brief = words_in(l, "If not, we will call a poll worker.");
	}
	out->status = words_not_yet(s);
	out->seconds_left = session_seconds_left(s);
	out->seconds = s->c.warn_ms / 1000;
	out->is_calm = true;   /* calm: shows no choices */
}

static void call_staff_screen(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);
	unsigned int minutes = session_seconds_left(s) < 120 ? 1 : session_seconds_left(s) / 60;

	out->title = words_in(l, "Please call a poll worker");
	out->ask = words_in(l, "This ballot is locked, but it is not cast.");
	out->ask_brief = words_in(l, "This ballot is not cast.");
	screen_say(out, LINE_PLAIN, words_in(l, "Are you the next voter? Please wait. Do not press a "
	                                        "key."));
	out->status = screen_print(out, words_count(l, "This ballot will be cancelled in %u minute.",
	                                            "This ballot will be cancelled in %u minutes.",
	                                            minutes), minutes);
	out->status_brief = screen_print(out, words_count(l, "It will be cancelled in %u minute.",
	                                                  "It will be cancelled in %u "
	                                                  "minutes.", minutes),
	                                 minutes);
	out->sign = SIGN_LOOK;   /* the warning symbol */
	out->is_calm = true;
}

static void card_check_screen(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->title = words_in(l, "Type the last 4 letters of your code");
	out->ask = words_in(l, "They are on your voting card.");
	out->status = words_in(l, "Your ballot is not cast yet.");
	out->is_calm = true;
}

static void staff_called_screen(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->title = words_in(l, "Please raise your hand");
	out->ask = words_in(l, "A poll worker will come to you. Your choices stay hidden.");
	out->ask_brief = words_in(l, "A poll worker will come to you.");
	if (session_asks_paper(s) && s->paper == BALLOT_PAPER_WRONG)
		words_wrong_paper(s, out);
	else if (s->has_no_paper)
		screen_say(out, LINE_PLAIN,
		           words_in(l, "The printer needs paper for your slip. Your choices are kept."));
	out->is_calm = true;
}

/* --- confirmations ---------------------------------------------------------------------------- */

static void stop_screen(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->title = words_in(l, "Stop without voting?");
	out->ask = s->has_live ? words_in(l, "Your earlier vote will still count.") :
	           s->service == SERVICE_CLOSED ?
	                         words_in(l, "The polls have closed. You cannot come back.") :
	                         words_in(l, "You can come back with the same card.");
	out->status = s->has_live ? words_in(l, "Your earlier vote counts.") :
	                            words_in(l, "You have not voted yet.");
	out->is_calm = true;
}

static void audit_intro_screen(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	/* Body lines are never truncated: on a small screen they are paged before the buttons
	 * appear. */
	out->title = words_in(l, "Make this ballot public?");
	screen_say(out, LINE_STRONG, session_is_belenios(s) ?
	           words_in(l, "Everyone will be able to see the choices on this ballot, and that it "
	                       "came from your card.") :
	           words_in(l, "Everyone will be able to see the choices on this ballot."));
	screen_say(out, LINE_PLAIN,
	           words_in(l, "Test only with invented choices. This ballot will not "
	                       "count. You then vote again."));
	out->status = words_not_yet(s);
}

static void help(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->title = words_in(l, "Help and settings");
	out->ask = words_in(l, "Your choices will not change.");
	out->is_calm = true;
}

/* --- search by letter ------------------------------------------------------------------------- */

/* "K: Eva Kowalska, Jun Kim." */
static const char *names_with(const struct session *s, struct screen *out)
{
	const struct manifest_contest *c = votes_contest(s, s->place);
	char letter[8];
	const char *text;
	bool is_first = true;

	letter[unicode_put(letter, s->letter)] = '\0';
	text = screen_print(out, "%s", letter);
	/* manifest_named counts the options, without placeholder candidates. */
	for (uint16_t i = 0; i < manifest_named(c); i++) {
		if (!session_has_letter(s, i, s->letter))
			continue;
		screen_append_name(out,
		                   is_first ? words_in(screen_language(s), ": ") : screen_separator(s, c),
		                   screen_text(s, &c->options[i].name));
		is_first = false;
	}
	return text;
}

static void find(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->title = words_in(l, "Find a name");
	out->ask = words_in(l, "Choose the first letter of the first name or the surname.");
	out->ask_brief = words_in(l, "Choose the first letter.");
	if (s->over == OVER_FIND && s->letter != 0)
		screen_say(out, LINE_PLAIN, names_with(s, out));
	if (s->over == OVER_FOUND)
		out->ask = out->ask_brief = words_in(l, "Go to which name?");
}

static void which_statement(const struct session *s, struct screen *out)
{
	out->title = words_in(screen_language(s), "Which statement do you want to read?");
}

void words_over(const struct session *s, struct screen *out)
{
	static void (*const WRITE[OVER_STAFF])(const struct session *s, struct screen *out) = {
		[OVER_STOP] = stop_screen,
		[OVER_STILL] = still_there_screen,
		[OVER_TEST] = audit_intro_screen,
		[OVER_HELP] = help,
		[OVER_FIND] = find,
		[OVER_FOUND] = find,
		[OVER_CALL] = call_staff_screen,
		[OVER_PROOF] = card_check_screen,
		[OVER_CALLED] = staff_called_screen,
		[OVER_READ] = which_statement,
		[OVER_STATEMENT] = words_statement,
	};

	assert(s->over != OVER_NONE && s->over != OVER_STAFF);
	WRITE[s->over](s, out);
}
