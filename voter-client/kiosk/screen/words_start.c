/*
 * words_start.c: the screens before the first contest: out of service, language, code entry and "Is
 * this your ballot?".
 */
#include "voter-client/kiosk/screen/screen_impl.h"

#include "common/base/clock.h"
#include "common/define/rule_words.h"
#include "common/text/bidi.h"
#include "common/text/wordlist.h"
#include "common/words/date.h"
#include "voter-client/kiosk/screen/district.h"

/* --- out of service -------------------------------------------------------------------------- */

static void say_opening(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);
	uint32_t opens = s->c.manifest->day.opens;
	char text[CLOCK_TEXT_BYTES], day[WORDS_DATE];

	if (s->service != SERVICE_NOT_OPEN || opens == 0)
		return;
	clock_format_here(text, opens);
	screen_say(out, LINE_STRONG, screen_print(out, words_in(l, "The polls open on %s at %s."),
	                                          words_local_date(day, l, opens), text + 11));
}

void words_out(const struct session *s, struct screen *out)   /* out of service */
{
	static const struct {
		const char *title;
		const char *text;
	} words[SERVICE_COUNT] = {
		[SERVICE_READY] = { WORDS("Please wait"), "" },
		[SERVICE_STARTING] = { WORDS("Getting ready"),
		                       WORDS("This machine is loading the election. Please wait.") },
		[SERVICE_NOT_OPEN] = { WORDS("Not open yet"), WORDS("The election has not begun.") },
		[SERVICE_CLOSED] = { WORDS("Closed"),
		                     WORDS("The election is closed. No more votes can be cast.") },
		[SERVICE_NOT_REGISTERED] = { WORDS("Not in service"),
		                             WORDS("This machine is not registered for the election. Poll "
		                                   "worker: tell the election officer its number.") },
		[SERVICE_TESTS_USED] = { WORDS("Not in service"),
		                         WORDS("This machine has reached its limit of tests. Please use "
		                               "another one.") },
		[SERVICE_UNREACHABLE] = { WORDS("Not in service"),
		                          WORDS("This machine cannot reach the election's servers. Please "
		                                "use another one. Poll worker: check the network cable, "
		                                "and that this machine is registered.") },
		[SERVICE_BROKEN] = { WORDS("Not in service"),
		                     WORDS("This machine has a fault. Please use another one. Poll worker: "
		                           "restart it. If that does not help, call the technician.") },
		[SERVICE_CANCELLED] = { WORDS("Cancelled"),
		                        WORDS("This election was cancelled. No votes can be cast, and none "
		                              "will be counted.") },
		[SERVICE_PAUSED] = { WORDS("Paused"),
		                     WORDS("Nobody can vote at this machine now. Please wait, or use "
		                           "another one.") },
		[SERVICE_NO_PAPER] = { WORDS("The printer needs paper"),
		                       WORDS("Nobody can vote here until it is refilled. Please call a "
		                             "poll worker.") },
		[SERVICE_NO_PRINTER] = { WORDS("Not in service"),
		                         WORDS("This machine has no printer. In this election, voters need "
		                               "a printed slip to change their vote. Poll worker: call the "
		                               "technician.") },
	};
	const char *l = screen_language(s);

	out->title = words_in(l, words[s->service].title);
	if (s->service == SERVICE_NO_PRINTER && s->c.manifest->hall.has_paper_record)
		screen_say(out, LINE_PLAIN,
		           words_in(l, "This election has a paper record, so this machine needs a receipt "
		                       "printer whose cutter has been tested. Poll worker: set up the "
		                       "printer."));
	else
		screen_say(out, LINE_PLAIN, words_in(l, words[s->service].text));
	if (s->loaded_percent > 0)
		screen_say(out, LINE_STRONG, screen_print(out, "%u %%", s->loaded_percent));
	say_opening(s, out);
}

/* --- the first screen ------------------------------------------------------------------------ */

/* Repeats the prompt in each of the election's languages, so that every voter can read it. */
static const char *in_all_languages(const struct session *s, struct screen *out)
{
	const char *text = screen_print(out, "%s", "");

	for (uint16_t i = 0; i < s->c.manifest->languages_len; i++)
		if (words_has(s->c.manifest->languages[i]))
			screen_append(out, text[0] == '\0' ? "" : "  ",
			              words_in(s->c.manifest->languages[i], "Choose your language."));
	return text;
}

/* What the screen says on which the machine waits for voters. */
static void say_welcome(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);
	char words[WORDLIST_TEXT];

	if (s->c.manifest->previous.number != 0) {
		wordlist_text(words, s->c.manifest->previous.first);
		screen_say(out, LINE_PLAIN,
		           screen_print(out, words_in(l, "Words on the poster: %s"), words));
	}
	if (s->c.can.voice && !(s->c.starts_with_code && s->set.speaks))
		out->status = words_in(l, "For audio, plug in headphones.");
}

void words_start_screen(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->title = out->election;
	if (s->c.manifest->languages_len > 1) {
		out->ask = in_all_languages(s, out);
		out->ask_brief = words_in(l, "Choose your language.");
	} else {
		out->ask = words_in(l, "Have your voting card ready.");
	}
	say_welcome(s, out);
}

/* --- codes ----------------------------------------------------------------------------------- */

static void old_slip(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	out->title = words_in(l, "Type the secret code from your earlier slip");
	out->ask = screen_print(out, words_in(l, "Your earlier ballot has the number %s."),
	                        s->live_tracker);
	out->ask_brief = s->live_tracker;
	out->status = words_in(l, "If your slip shows a different number, call a poll worker.");
	out->status_brief = words_in(l, "Your slip must show this number.");
}

void words_code(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	if (s->at == AT_OLD_SLIP) {
		old_slip(s, out);
		return;
	}
	out->title = words_in(l, "Type the code from your voting card");
	if (s->c.starts_with_code) {
		say_welcome(s, out);
		if (session_shortcut_presses(s, SESSION_SWITCH_KEYS) > 0)
			out->status = words_in(l, "Using switches? Keep pressing.");
		return;
	}
	if (!session_is_belenios(s)) {
		out->ask = words_in(l, "It has 24 letters and numbers.");
		return;
	}
	out->ask = words_in(l, "It has 15 letters and numbers. Upper and lower case matter.");
	out->ask_brief = words_in(l, "15 letters. Case matters.");
}

/* --- is this your ballot? -------------------------------------------------------------------- */

void words_uncontested(const struct session *s, struct screen *out)
{
	const struct manifest *m = s->c.manifest;
	const char *l = screen_language(s);
	char text[RULE_WORDS_TEXT];

	for (uint16_t i = m->contests_len; i < m->posts_len; i++) {
		const struct manifest_contest *c = &m->contests[i];

		screen_say(out, LINE_PLAIN, screen_print(out, "%s%s",
		           bidi_isolate(screen_text(s, &c->title)).text, words_in(l, ": ")));
		for (uint16_t k = 0; k < c->options_len; k++)
			screen_append_name(out, k == 0 ? "" : ", ", screen_text(s, &c->options[k].name));
		screen_append(out, c->options_len == 0 ? "" : ". ", rule_uncontested(text, c, l));
	}
}

/* The election's description and signed claims (outcomes.md 9.1; formats-files.md 2.16). */
static void words_introduction(const struct session *s, struct screen *out)
{
	const struct manifest *m = s->c.manifest;
	const char *l = screen_language(s), *description = screen_text(s, &m->details.description);
	char time[CLOCK_TEXT_BYTES], day[WORDS_DATE];

	if (m->claims.organisation != NULL)
		screen_say(out, LINE_PLAIN, screen_print(out, words_in(l, "%s invites you to vote."),
		                                         m->claims.organisation));
	if (m->claims.operator != NULL)
		screen_say(out, LINE_PLAIN, screen_print(out, words_in(l, "The server is run by %s."),
		                                         m->claims.operator));
	if (m->claims.has_voted_list)
		screen_say(out, LINE_PLAIN,
		           words_in(l, "Organisers and any scrutineer will see who voted. Totals can "
		                       "sometimes reveal how."));
	if (m->claims.announce_by > s->closes) {
		clock_format_here(time, m->claims.announce_by);
		screen_say(out, LINE_PLAIN,
		           screen_print(out, words_in(l, "The organisers see the result first. It is "
		                                         "due by %s at %s, or at the count if that is "
		                                         "later."),
		                        words_local_date(day, l, m->claims.announce_by), time + 11));
	}
	if (description != NULL)
		screen_say(out, LINE_PLAIN, description);
	words_uncontested(s, out);
}

void words_ballot(const struct session *s, struct screen *out)
{
	const struct manifest *m = s->c.manifest;
	const struct manifest_style *style = &m->styles[s->style];
	const char *l = screen_language(s);

	out->title = words_in(l, "Is this your ballot?");
	out->ask = words_in(l, "Check that these details match your voting card.");
	out->ask_brief = words_in(l, "Check this against your card.");
	/* A card that was printed ahead has neither this vote's title nor a fingerprint. */
	if (m->previous.number != 0 && !s->c.has_no_print) {
		out->ask = words_in(l, "If your card has a fingerprint, check that it matches.");
		out->ask_brief = words_in(l, "Compare any fingerprint on your card.");
	}
	screen_fact(out, words_in(l, "Election"), out->election);
	if (district_is_shown(m))
		screen_fact(out, words_in(l, "District"), screen_text(s, &m->units[style->unit].name));
	if (!s->c.has_no_print)
		screen_fact(out, words_in(l, "Card fingerprint"), s->fingerprint);
	if (!s->has_live) {   /* has_live: an earlier ballot counts */
		out->status = words_in(l, "You have not voted yet.");
		words_introduction(s, out);
		return;
	}
	screen_say(out, LINE_WARN, screen_print(out, words_in(l, "You have already voted, with ballot "
	                                                         "%s. A new ballot will replace it. "
	                                                         "You need your earlier "
	                                                         "slip."), s->live_tracker));
	out->status = words_in(l, "Your earlier vote counts.");
	words_introduction(s, out);
}
