/*
 * words_remote.c: the screens of `kalpis vote` that a polling station does not have. Where the
 * voting page has the same screen, they use its sentences.
 *
 * Invariant: no screen promises secrecy; the voter is told who holds the key instead.
 */
#include "voter-client/kiosk/screen/screen_impl.h"

#include "common/base/clock.h"
#include "common/define/terms.h"
#include "common/http/url.h"
#include "common/office/key_holders.h"
#include "common/office/office.h"
#include "common/office/sign_in_name.h"
#include "common/text/wordlist.h"
#include "common/words/date.h"

enum { CHECK_CODE_GROUP = 6 };

static void say(struct screen *out, const char *text)
{
	screen_say(out, LINE_PLAIN, words_in(out->language, text));
}

/* --- before the contests ---------------------------------------------------------------------- */

static void say_fingerprint(const struct session *s, struct screen *out)
{
	static const char *const SOURCE[] = {
		[TRUST_SERVER] = WORDS("This fingerprint comes only from the server. Check it against "
		                       "your organisation’s noticeboard or website:"),
		[TRUST_LINK] = WORDS("This fingerprint matches the link. Check it against your "
		                     "organisation’s noticeboard or website:"),
		[TRUST_WORDS] = WORDS("This program was given only the six words, which match. Check the "
		                      "digits too, against the announced fingerprint:"),
		[TRUST_TYPED] = WORDS("This fingerprint matches the one that was given to this program:"),
	};
	char digits[OFFICE_FINGERPRINT_TEXT], words[WORDLIST_TEXT];

	office_fingerprint_format(digits, s->c.manifest->election_id);
	digits[OFFICE_FINGERPRINT_TEXT / 2 - 1] = '\n';
	wordlist_text(words, s->c.manifest->election_id);
	screen_say(out, LINE_PLAIN, screen_print(out, "%s\n%s\n%s",
	           words_in(out->language, SOURCE[s->c.remote->trust]), words, digits));
}

/* One sentence for each risk that this election has and others lack. */
static void say_risks(const struct manifest *m, struct screen *out)
{
	const char *l = out->language;
	char host[SIGN_IN_NAME_TEXT], disclosure[TERM_TEXT];

	if (sign_in_name_host(host, m))
		screen_say(out, LINE_PLAIN, screen_print(out, words_in(l, "Whoever runs the sign-in at %s "
		                                                       "could vote in your place."), host));
	if (m->weights_reveal)
		say(out, WORDS("Votes have different weights, so the totals can reveal how somebody "
		               "voted."));
	if (terms_disclosure(disclosure, m, l)[0] != '\0')
		screen_say(out, LINE_PLAIN, screen_print(out, "%s", disclosure));
}

static void say_trust(const struct session *s, struct screen *out)
{
	const struct manifest *m = s->c.manifest;
	const char *l = out->language;
	const uint32_t voters = s->c.remote->voters;
	char text[KEY_HOLDERS_TEXT];

	screen_say(out, LINE_PLAIN, screen_print(out, "%s", key_holders_sentence(text, m, l)));
	if (s->c.remote->is_station)
		screen_append(out, " ", words_in(l, "Whoever controls this computer could see your vote."));
	say_risks(m, out);
	say_fingerprint(s, out);
	screen_say(out, LINE_PLAIN, screen_print(out, words_count(l,
	           "The list of voters had %u name when voting opened.",
	           "The list of voters had %u names when voting opened.", voters), voters));
	screen_append(out, " ", words_in(l, "With invented voters, the organisers could work out your "
	                                    "vote."));
	screen_append(out, " ", words_in(l, "Whoever made your voting code could use it before you do, "
	                                    "and can look up whether you have voted."));
}

static void election_screen(const struct session *s, struct screen *out)
{
	const struct manifest *m = s->c.manifest;
	const char *l = out->language, *description = screen_text(s, &m->details.description);
	char time[CLOCK_TEXT_BYTES], day[WORDS_DATE];

	out->title = words_in(l, "Is this your election?");
	screen_say(out, LINE_STRONG, screen_print(out, "%s", out->election));
	if (out->banner != NULL)   /* line mode has it only on the code screen, which a link skips */
		screen_append(out, "\n", out->banner);
	if (m->claims.organisation != NULL)
		screen_say(out, LINE_PLAIN, screen_print(out, words_in(l, "%s invites you to vote."),
		                                         m->claims.organisation));
	screen_say(out, LINE_PLAIN, screen_print(out, "%s %s", words_in(l, "This code has not been "
	           "used yet."), words_in(l, "Already voted? Tell the organiser.")));
	say_trust(s, out);
	screen_say(out, LINE_PLAIN, screen_print(out, "%s%s%s", words_in(l, "Fingerprint of your code"),
	                                         words_in(l, ": "), s->fingerprint));
	if (description != NULL)
		screen_say(out, LINE_PLAIN, description);
	words_uncontested(s, out);
	if (s->closes == 0)
		return;
	clock_format_here(time, s->closes);
	out->status = screen_print(out, words_in(l, "Voting closes on %s at %s."),
	                           words_local_date(day, l, s->closes), time + 11);
	out->status_brief = words_not_yet(s);
}

/* --- the last screen -------------------------------------------------------------------------- */

static const struct outcome_text {
	enum screen_sign sign;
	const char *title, *text;
} OUTCOMES[OUTCOME_COUNT] = {
	[OUTCOME_UNCONFIRMED] = { SIGN_LOOK, WORDS("Not confirmed yet"),
		WORDS("This computer keeps trying while this screen is open. Your vote cannot count "
		      "twice. If you leave, enter your code again later to see whether it arrived.") },
	[OUTCOME_REFUSED] = { SIGN_LOOK, WORDS("Your vote is not confirmed"),
		WORDS("The server refused your ballot, but it may still count. Enter your code again "
		      "later to find out.") },
	[OUTCOME_PENDING] = { SIGN_LOOK, WORDS("Not confirmed yet"),
		WORDS("The server says that a ballot was sent with this code, but there is no receipt "
		      "yet. Enter your code again later: if that ballot was lost, you can vote.") },
	[OUTCOME_USED] = { SIGN_NONE, WORDS("This code has been used"),
		WORDS("Its ballot is recorded. Compare its number with the one that you noted when "
		      "you voted. If they differ, or you did not vote, tell the organiser.") },
	[OUTCOME_OVERTAKEN] = { SIGN_LOOK, WORDS("An earlier ballot with this code counts"),
		WORDS("The choices that you just made were not counted. If you did not send the earlier "
		      "ballot, tell the organiser.") },
	[OUTCOME_ON_PAPER] = { SIGN_LOOK, WORDS("The tellers have your paper ballot"),
		WORDS("It counts instead of an online vote. If you sent no paper, tell the organiser at "
		      "once.") },
	[OUTCOME_CLOSED] = { SIGN_LOOK, WORDS("Voting has closed"),
		WORDS("The server has no ballot for this code.") },
	[OUTCOME_NO_ANSWER] = { SIGN_LOOK, WORDS("The voting server does not answer"),
		WORDS("Check that you are connected to the internet, then try again.") },
	[OUTCOME_FALSE_DATA] = { SIGN_LOOK, WORDS("The server's answer could not be verified"),
		WORDS("Your choices were not sent. Try again, or tell the organiser.") },
	[OUTCOME_CHECK_CODE] = { SIGN_NONE, WORDS("Check on another device"),
		WORDS("If the other device shows the same ballot number, type this check code there within "
		      "ten minutes.\n\nDo not share it: with your voting code, it shows how you voted.") },
	[OUTCOME_NO_CHECK_CODE] = { SIGN_NONE, WORDS("Check on another device"),
		WORDS("The check could not be prepared, because no server answered. Try again, then tell "
		      "the organiser.") },
	[OUTCOME_CHECK_FAILED] = { SIGN_LOOK, WORDS("Your ballot may not say what you chose"),
		WORDS("Try a new check code, then tell the organiser. A check code works for only ten "
		      "minutes.") },
	[OUTCOME_CHECK_DIFFERS] = { SIGN_LOOK, WORDS("Your ballot may not say what you chose"),
		WORDS("Tell the organiser now, and give this ballot number. Leave the other device as it "
		      "is.") },
};

/* Whom to contact, and the election's addresses if it has several. */
static void say_help(const struct session *s, struct screen *out)
{
	const struct manifest_remote *remote = &s->c.manifest->remote;

	if (remote->gateways_len > 0)
		screen_fact(out, words_in(out->language, "Need help?"), screen_text(s, &remote->help));
	if (remote->gateways_len < 2)
		return;
	screen_fact(out, words_in(out->language, "Addresses"), screen_print(out, "%s", ""));
	for (uint16_t i = 0; i < remote->gateways_len; i++)
		screen_append(out, i == 0 ? "" : "\n", url_host(remote->gateways[i]));
}

static void outcome_screen(const struct session *s, struct screen *out)
{
	const struct outcome_text *o = &OUTCOMES[s->outcome];
	const char *code = s->check_code;

	out->title = words_in(out->language, o->title);
	out->sign = o->sign;
	if (s->outcome == OUTCOME_CHECK_CODE)
		screen_say(out, LINE_NUMBER, screen_print(out, "%.6s-%.6s-%.6s", code, code + 6,
		                                          code + 12));
	say(out, o->text);
	if (s->tracker[0] != '\0')
		screen_fact(out, words_in(out->language, "Ballot number"), s->tracker);
	if (s->outcome != OUTCOME_CHECK_CODE)
		say_help(s, out);
}

bool words_remote_screen(const struct session *s, struct screen *out)
{
	const char *l = out->language;

	if (s->at == AT_END && s->end == END_REMOTE) {
		outcome_screen(s, out);
	} else if (s->c.remote == NULL) {
		return false;
	} else if (s->at == AT_BALLOT) {
		election_screen(s, out);
		return true;
	} else if (s->at == AT_END && s->end == END_NOT_MINE) {
		out->title = words_in(l, "You have not voted");
		say(out, WORDS("If the fingerprint differs, do not vote. Tell whoever announced it."));
	} else if (s->at == AT_OLD_SLIP) {
		out->title = words_in(l, "Type the check code");
		out->ask_brief = words_in(l, "Now get it from the device on which you voted.");
		out->ask = screen_print(out, "%s %s", out->ask_brief, words_in(l, "If you cannot finish "
		                        "this check, tell the organiser."));
	} else if (s->at == AT_OPENED) {
		out->title = words_in(l, "This is what your ballot says");
		say(out, WORDS("This is the ballot that was recorded. Is this how you voted?"));
		words_recorded(s, out);
		say(out, WORDS("Last step: find this number in the result, once that is published."));
		screen_fact(out, words_in(l, "Ballot number"), s->tracker);
	} else if (s->at == AT_TESTING) {
		out->title = words_in(l, "Please wait");
	}
	if (out->title[0] == '\0')
		return false;
	out->steps = 0;
	return true;
}

/* --- the screens that a polling station has too ----------------------------------------------- */

static const struct rewording SENTENCES[] = {
	{ "Your ballot is in the public record, in sealed form.",
	  WORDS("Your ballot is recorded, and this device has checked its receipt.") },
	{ "Write the number down, or photograph it.",
	  WORDS("Write the number down, to find it in the result. To check your vote, first use your "
	        "link or code on another device: it must show the same number.") },
	{ "Have your voting card ready.", WORDS("Have your voting code ready.") },
	{ "Type the code from your voting card", WORDS("Type your voting code") },
	{ "This code is not for this election. Ask a poll worker.",
	  WORDS("The server does not know this code. Did you get a newer one?") },
	{ "You can come back with the same card.", WORDS("Your code still works.") },
	{ "Your card still works.", WORDS("Your code still works.") },
	{ "Your card still works at another machine.", WORDS("Your code still works.") },
	{ "There may be more notices: ask a poll worker.",
	  WORDS("There may be more notices: ask the organiser.") },
	{ "Your choices were deleted. If you arrived in time, tell a poll worker now.",
	  WORDS("Your choices were not sent.") },
	{ "You have not voted. Tell a poll worker.", WORDS("Your choices were not sent.") },
	{ "This machine cannot reach the election's servers. Please use another one. Poll worker: "
	  "check the network cable, and that this machine is registered.",
	  WORDS("The voting server does not answer. This computer keeps trying.") },
};

/* A button's label where it differs from the kiosk's, or NULL. */
static const char *label(const struct session *s, enum session_command command)
{
	if (command == CMD_NO)
		return s->at == AT_OPENED ? WORDS("No, it is different") : WORDS("No, stop");
	if (command == CMD_YES && s->at == AT_OPENED)
		return WORDS("Yes, that is my vote");
	if (command == CMD_STOP && (s->at == AT_OPENED || s->at == AT_OLD_SLIP))
		return WORDS("Stop");
	if (command != CMD_CHECK || s->end == END_VOTED)
		return NULL;
	if (s->outcome == OUTCOME_USED)
		return WORDS("Same number: type a check code");
	return s->outcome == OUTCOME_CHECK_CODE || s->outcome == OUTCOME_NO_CHECK_CODE ?
	       WORDS("Get a new check code") : WORDS("Type a new check code");
}

void words_remote(const struct session *s, struct screen *out)
{
	screen_reword(out, SENTENCES, sizeof(SENTENCES) / sizeof(SENTENCES[0]));
	if (s->notice == NOTICE_CODE_WRONG)   /* the short form does not mention a card */
		out->status = out->status_brief;
	if (s->over == OVER_STILL && (s->at == AT_OLD_SLIP || s->at == AT_OPENED))
		out->ask = out->ask_brief = out->status = NULL;   /* this member has voted */
	if (s->at == AT_OLD_SLIP)
		out->field_group = CHECK_CODE_GROUP;
	for (uint16_t i = 0; i < out->items_len; i++) {
		struct screen_item *item = &out->item[i];
		const char *text = label(s, item->command);

		if (text != NULL) {
			item->text = words_in(out->language, text);
			item->brief = item->detail = item->detail_brief = NULL;
		}
	}
}
