/*
 * words_notice.c: the messages that explain why an action was refused.
 *
 * Invariant: each message names the obstacle, and its short form for small screens keeps the most
 * useful part.
 */
#include "voter-client/kiosk/screen/screen_impl.h"

#include "common/define/consequence.h"
#include "common/text/bidi.h"
#include "voter-client/kiosk/session/votes.h"

#include <stddef.h>
#include <string.h>

struct message {
	const char *text;
	const char *brief;     /* NULL if text is short enough */
};

/* --- codes ----------------------------------------------------------------------------------- */

/* Explains a character that never occurs in codes.  A U is probably a misread V. */
static struct message code_bad_character(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);
	unsigned int at = s->notice_number;
	char c = s->typed[at - 1];

	if (c == 'U')
		return (struct message){
			screen_print(out, words_in(l, "Check letter %u. Codes never contain a U. Is it a V?"),
			             at),
			screen_print(out, words_in(l, "Letter %u: not U. Is it a V?"), at) };
	return (struct message){
		screen_print(out, words_in(l, "Check letter %u. Codes never contain %c."), at, c),
		screen_print(out, words_in(l, "Letter %u cannot be %c."), at, c) };
}

static struct message code_short(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);
	unsigned int typed = s->notice_number, all = (unsigned int)session_code_len(s);
	unsigned int missing = typed < all ? all - typed : 0, more = typed - all;

	if (typed == 0)
		return (struct message){ words_in(l, "Type the code first."), NULL };
	if (missing > 0)
		return (struct message){
			screen_print(out, words_count(l, "%u letter is missing. You typed %u of %u.",
			                              "%u letters are missing. You typed %u of %u.", missing),
			             missing, typed, all),
			screen_print(out, words_count(l, "%u letter is missing.", "%u letters are missing.",
			                              missing), missing) };
	return (struct message){
		screen_print(out, words_count(l, "%u letter too many. The code has %u.",
		                              "%u letters too many. The code has %u.", more), more, all),
		NULL };
}

static struct message code_wrong(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);
	unsigned int at = s->notice_number;

	if (at != 0)
		return (struct message){
			screen_print(out, words_in(l, "Compare the code with your card. If letter %u is "
			                              "wrong, type it again."), at),
			screen_print(out, words_in(l, "Check the code. Is letter %u right?"), at) };
	if (session_is_belenios(s) && s->at == AT_CREDENTIAL)
		return (struct message){
			words_in(l, "A letter is wrong. Upper and lower case matter."),
			words_in(l, "A letter is wrong: look again.") };
	return (struct message){ words_in(l, "Some letters are wrong. Compare the whole code with your "
	                                     "card."),
	                         words_in(l, "Some letters are wrong. Check them.") };
}

static struct message for_another_vote(const struct session *s, struct screen *out)
{
	enum { SHORT_TITLE_BYTES = 24 }; /* a longer one leaves no room for the advice */
	const char *l = screen_language(s), *title = screen_text(s, &s->c.manifest->title);
	const unsigned int vote = s->c.manifest->previous.number;

	return (struct message){
		strlen(title) > SHORT_TITLE_BYTES ?
			screen_print(out, words_in(l, "This card is not for vote %u. Ask a poll worker."),
		                 vote) :
			screen_print(out, words_in(l, "This card is not for vote %u, “%s”. Ask a poll worker."),
		                 vote, bidi_isolate(title).text),
		screen_print(out, words_in(l, "This card is not for vote %u."), vote)
	};
}

static struct message unknown(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	if (s->c.manifest->previous.number != 0)
		return for_another_vote(s, out);
	if (session_is_belenios(s))   /* typos that its checksum misses (belenios.md) */
		return (struct message){
			words_in(l, "Unknown code. Did you mix up 1 and v, 2 and w, 3 and x, 4 and y, 5 and "
			            "z?"),
			words_in(l, "This code is not for this election.") };
	return (struct message){
		words_in(l, "This code is not for this election. Ask a poll worker."),
		words_in(l, "This code is not for this election.") };
}

/* --- contests -------------------------------------------------------------------------------- */

/* The name of the focused option, which is the one that was refused; or NULL. */
static const char *name_at_focus(const struct session *s)
{
	const struct manifest_contest *c = votes_contest(s, s->place);

	/* manifest_named counts the options, without placeholder candidates. */
	return s->focus >= manifest_named(c) || s->in_order ? NULL :
	       screen_text(s, &c->options[votes_option_at(s, s->place, s->focus)].name);
}

/* The name of the first option that is chosen, or else of the abstention. */
static const char *name_chosen(const struct session *s)
{
	const struct manifest_contest *c = votes_contest(s, s->place);

	for (uint16_t option = 0; option < manifest_named(c); option++)
		if (votes_of(s, s->place, option) != 0)
			return screen_text(s, &c->options[option].name);
	return words_left_blank(s, c);
}

static const char *remove_first(const struct session *s, struct screen *out)
{
	return screen_print(out, words_in(screen_language(s), "You chose “%s”. Remove that first."),
	                    bidi_isolate(name_chosen(s)).text);
}

static struct message full(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s), *name = name_at_focus(s);
	unsigned int n = s->notice_number;
	const char *brief = screen_print(out, words_in(l, "You chose %u. Remove one first."), n);
	const char *last = words_in(l, "The one that is left over comes last.");

	/* A ballot has one rank fewer than options, because the last place is implied. */
	if (votes_in_order(votes_contest(s, s->place)) &&
	    n + 1 == manifest_named(votes_contest(s, s->place)))
		return (struct message){
			screen_print(out, "%s %s", words_in(l, "Your ranking is complete."), last), last };
	if (name == NULL)
		return (struct message){ brief, NULL };
	if (n == 1)
		return (struct message){ screen_print(out, words_in(l, "To choose %s, first remove %s."),
		                                      bidi_isolate(name).text,
		                                      bidi_isolate(name_chosen(s)).text),
		                         brief };
	return (struct message){
		screen_print(out, words_in(l, "You already chose %u. To choose %s, remove one first."),
		             n, name), brief };
}

static struct message too_few(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);
	unsigned int n = s->notice_number;

	return (struct message){
		screen_print(out, words_count(l, "This question is not complete: %u is needed.",
		                              "This question is not complete: %u are needed.", n), n),
		screen_print(out, words_count(l, "%u is needed here.", "%u are needed here.", n), n) };
}

static struct message too_many(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	return (struct message){
		screen_print(out, votes_in_points(votes_contest(s, s->place)) ?
		             words_in(l, "You can give only %u points here. Nothing has changed.") :
		             words_in(l, "You can choose only %u here. Nothing has changed."),
		             s->notice_number), NULL };
}

static struct message points_gone(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s);

	return (struct message){
		screen_print(out, words_in(l, "You have given all %u points. Take one back first."),
		             s->notice_number),
		words_in(l, "None left. Take one back first.") };
}

static struct message each_full(const struct session *s, struct screen *out)
{
	const char *l = screen_language(s), *name = name_at_focus(s);
	unsigned int n = s->notice_number;
	const char *brief = screen_print(out, words_count(l, "No more than %u point here.",
	                                                  "No more than %u points here.", n), n);

	if (name == NULL)
		return (struct message){ brief, NULL };
	return (struct message){
		screen_print(out, words_count(l, "%s can have only %u point.",
		                              "%s can have only %u points.", n), name, n), brief };
}

/* --- choosing the message --------------------------------------------------------------------- */

/* Messages without parameters. */
static const struct message FIXED[NOTICE_COUNT] = {
	[NOTICE_OVER] = {
		WORDS("This card is no longer valid. Please ask a poll worker."),
		WORDS("This card is no longer valid.") },
	[NOTICE_OLD_BAD] = {
		WORDS("That is not the secret code from your earlier slip."),
		WORDS("Not the code from that slip.") },
	[NOTICE_PROOF_BAD] = {
		WORDS("Those are not the last letters of this voter's code."),
		WORDS("Not this voter's code.") },
	[NOTICE_NO_SLIP] = {
		WORDS("The printer did not finish. Nothing is locked. Your choices are kept."),
		WORDS("Not locked: no slip was printed.") },
	[NOTICE_QUESTION] = {
		WORDS("Press ↓ to move to what you want, then press Enter."),
		WORDS("First press ↓, then Enter.") },
	[NOTICE_NO_POINTS] = {
		WORDS("There is no point to take back."), NULL },
	[NOTICE_BLANK_FIRST] = {
		WORDS("You chose to leave this question blank. To vote in it, undo that first."),
		WORDS("Undo your blank vote first.") },
	[NOTICE_CHOICES_FIRST] = {
		WORDS("To leave this question blank, remove your choices first."),
		WORDS("Remove your choices first.") },
	[NOTICE_SEE_ALL] = {
		WORDS("First go through every question once."), NULL },
	[NOTICE_NEWS] = {
		WORDS("There is a new notice here. Read it, and check your choices."),
		WORDS("Read the new notice first.") },
	[NOTICE_CHOSEN] = {
		WORDS("This is chosen. To remove it, move away, and then choose it again."),
		WORDS("This is already chosen.") },
	[NOTICE_ERASE] = {
		WORDS("To erase the whole code, choose this button again."),
		WORDS("Choose again to erase all.") },
	[NOTICE_FIRST] = {
		WORDS("This is already your first choice."), NULL },
	[NOTICE_LAST] = {
		WORDS("This is already your last choice. To remove a name, go back."),
		WORDS("Already last. To remove: go back.") },
	[NOTICE_NOT_UNDERSTOOD] = {
		WORDS("That is not possible here."), NULL },
};

static struct message closed(const struct session *s, struct screen *out)
{
	words_uncast(s, out);
	return (struct message){ out->status, out->status_brief };
}

static struct message hurry(const struct session *s, struct screen *out)
{
	const unsigned int n = s->notice_number;

	return (struct message){ screen_print(out,
		                                  words_count(screen_language(s),
		                                              "You have %u minute left to vote.",
		                                              "You have %u minutes left to vote.", n),
		                                  n),
		                     NULL };
}

/* The messages that are not in FIXED. */
static struct message (*const WRITTEN[NOTICE_COUNT])(const struct session *, struct screen *) = {
	[NOTICE_CODE_SHORT] = code_short,
	[NOTICE_CODE_STRANGE] = code_bad_character,
	[NOTICE_CODE_WRONG] = code_wrong,
	[NOTICE_UNKNOWN] = unknown,
	[NOTICE_CLOSED] = closed,
	[NOTICE_HURRY] = hurry,
	[NOTICE_FULL] = full,
	[NOTICE_POINTS_GONE] = points_gone,
	[NOTICE_TOO_MANY] = too_many,
	[NOTICE_EACH_FULL] = each_full,
	[NOTICE_TOO_FEW] = too_few,
};

static struct message message_of(const struct session *s, struct screen *out)
{
	const struct message *fixed = &FIXED[s->notice];
	const char *l = screen_language(s);

	if ((s->notice == NOTICE_BLANK_FIRST || s->notice == NOTICE_CHOICES_FIRST) &&
	    consequence_blank_abstains(votes_contest(s, s->place)))
		return (struct message){ remove_first(s, out), words_in(l, "Remove your choices first.") };
	if (WRITTEN[s->notice] != NULL)
		return WRITTEN[s->notice](s, out);
	return (struct message){ words_in(l, fixed->text),
		                     fixed->brief == NULL ? NULL : words_in(l, fixed->brief) };
}

void words_notice(const struct session *s, struct screen *out)
{
	struct message m;

	if (s->notice == NOTICE_NONE)
		return;
	m = message_of(s, out);
	out->status = m.text;
	out->status_brief = m.brief;
	out->is_message = true;
}
