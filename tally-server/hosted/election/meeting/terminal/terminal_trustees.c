/*
 * terminal_trustees.c: registers the trustees, gives them their secret words, and asks for the
 * words when they have to agree.
 */
#include "tally-server/hosted/election/meeting/terminal/terminal.h"

#include "common/base/secret.h"
#include "common/prompt/answer.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"
#include "tally-server/hosted/election/meeting/round/trustees.h"

#include <string.h>

enum { TRIES = 3 };

static enum status ask_trustee(struct meeting *h, unsigned int i, const char *question)
{
	char name[MEETING_NAME];
	const char *const names[] = { h->trustee[0], h->trustee[1], h->trustee[2], name };
	enum status st;
	struct fault fault;

	do
		st = meeting_ask_name(name, sizeof(name), false, question);
	while (st == ST_OK && chair_explain(meeting_check_trustee_name(names, MEETING_TRUSTEES, &fault),
	                                    &fault) != ST_OK);
	if (st == ST_OK)
		memcpy(h->trustee[i], name, sizeof(name));
	return st;
}

static enum status ask_trustees(struct meeting *h, struct fault *fault)
{
	static const char *const number[] = {
		WORDS("First of the three trustees"), WORDS("Second"), WORDS("Third")
	};
	enum status st = ST_OK;

	if (h->trustee[MEETING_TRUSTEES - 1][0] != '\0')
		return ST_OK;
	talk_say(TALK_PLAIN, "Three members act as trustees. Any two of them can count the votes. "
	         "They should not be candidates.");
	for (unsigned int i = 0; i < MEETING_TRUSTEES && st == ST_OK; i++) {
		if (h->trustee[i][0] != '\0')
			continue;
		if ((st = ask_trustee(h, i, number[i])) == ST_OK && meeting_save(h, fault) != ST_OK)
			return fault->st;
	}
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the meeting was not started");
}

static enum status give_words(struct meeting *h, unsigned int i, struct fault *fault)
{
	char line[TALK_LINE];
	enum status st;

	talk_gap();
	st = talk_ask(line, "%s, please come to the laptop. All others look away. Then press Enter",
	              h->trustee[i]);
	if (st == ST_OK)
		st = talk_new_secret(&h->words[i], h->trustee[i]);
	return st == ST_OK ? meeting_seal_key(h, i, fault) :
	       fault_set(fault, st, "the meeting was not started");
}

enum status meeting_give_words(struct meeting *h, struct fault *fault)
{
	enum status st = ST_OK;

	for (unsigned int i = 0; i < MEETING_TRUSTEES && st == ST_OK; i++) {
		if (h->is_rehearsal)
			passphrase_make_key(&h->key[i]);
		else if (h->sealed[i][0] == '\0' && (st = give_words(h, i, fault)) == ST_OK)
			st = meeting_save(h, fault);
	}
	return st;
}

/* The words stay on the screen until they have been typed correctly once. */
static enum status show_and_check(struct meeting *h, unsigned int i)
{
	struct passphrase *typed = mem_secret_alloc(sizeof(*typed));
	char *shown = mem_secret_alloc(2 * SECRET_SHOWN + 16);
	enum status st = typed == NULL || shown == NULL ? ST_NO_MEMORY : ST_AGAIN;

	if (st == ST_AGAIN) {
		secret_make_in(&h->words[i], words_user_language());
		secret_show(shown, &h->words[i]);
		talk_say(TALK_PLAIN, "%s, these are your five secret words:", h->trustee[i]);
		(void)fflush(stdout);
		(void)snprintf(shown + SECRET_SHOWN, SECRET_SHOWN + 16, "\n        %.*s\n\n",
		               SECRET_SHOWN - 1, shown);
		passphrase_show(shown + SECRET_SHOWN);
		talk_say(TALK_PLAIN, "Write them on paper, and show them to nobody. Then type them from "
		         "your paper, separated by spaces. The letters stay hidden.");
	}
	while (st == ST_AGAIN || st == ST_SEAL)
		if ((st = talk_secret(typed)) == ST_OK && (typed->len != h->words[i].len ||
		    !mem_is_equal(typed->text, h->words[i].text, typed->len))) {
			talk_say(TALK_PLAIN, "      These are not the words that were shown.");
			st = ST_AGAIN;
		}
	talk_clear();
	mem_secret_free(typed);
	mem_secret_free(shown);
	return st;
}

enum status meeting_register_trustees(struct meeting *h, struct fault *fault)
{
	static const char *const ASK[MEETING_TRUSTEES] = {
		WORDS("First trustee: come to the computer alone, and type your name"),
		WORDS("Second trustee: come to the computer alone, and type your name"),
		WORDS("Third trustee: come to the computer alone, and type your name"),
	};
	unsigned int i = 0;
	enum status st = ST_OK;

	while (i < MEETING_TRUSTEES && h->sealed[i][0] != '\0')
		i++;
	if (i < MEETING_TRUSTEES)
		talk_say(TALK_PLAIN, "Three members act as trustees. Any two of them can count the votes. "
		         "They should not be candidates.");
	while (i < MEETING_TRUSTEES && st == ST_OK) {
		h->trustee[i][0] = h->sealed[i][0] = '\0';
		if ((st = meeting_save(h, fault)) != ST_OK)   /* revokes the old words after `back` */
			return st;
		if ((st = ask_trustee(h, i, ASK[i])) != ST_OK && i > 0 &&
		    meeting_went_back() != BACK_NOT) {
			i--;
			st = ST_OK;
		} else if (st != ST_OK) {
			st = talk_interrupted(fault);
		} else if (show_and_check(h, i) != ST_OK) {
			st = meeting_went_back() == BACK_NOT ? talk_interrupted(fault) : ST_OK;
		} else if ((st = meeting_seal_key(h, i, fault)) == ST_OK &&
		           (st = meeting_save(h, fault)) == ST_OK) {
			talk_say(TALK_OK, "%s is a trustee.", h->trustee[i++]);
		}
	}
	return st;
}

static enum status start_over(struct meeting *h, struct fault *fault)
{
	bool uses_computer;

	if (answer_word(&uses_computer, "To name three trustees, who all make new keys on their "
	                "phones, press Enter. To keep the keys on this computer instead, type "
	                "[computer]") != ST_OK)
		return talk_interrupted(fault);
	return meeting_forget_trustees(h, uses_computer, fault);
}

enum status meeting_register_phones(struct meeting *h, bool is_redo, struct fault *fault)
{
	const struct meeting_prompt before = meeting_set_prompt(
		(struct meeting_prompt){ .may_go_back = true });
	enum status st = is_redo ? start_over(h, fault) : ST_OK;

	(void)meeting_set_prompt((struct meeting_prompt){ .may_go_back = false });
	while (st == ST_OK && h->has_phone_trustees && !meeting_has_phone_keys(h))
		if ((st = ask_trustees(h, fault)) == ST_OK &&
		    (st = meeting_enrol_phones(h, fault)) == ST_AGAIN)
			st = start_over(h, fault);
	if (st == ST_OK && !h->has_phone_trustees && (st = ask_trustees(h, fault)) == ST_OK)
		st = meeting_give_words(h, fault);
	(void)meeting_set_prompt(before);
	return st;
}

enum status meeting_replace_trustee(struct meeting *h, struct fault *fault)
{
	char before[MEETING_NAME];
	unsigned int which = 0;
	enum status st;

	if (h->has_phone_trustees)
		return meeting_register_phones(h, true, fault);
	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		talk_say(TALK_LIST, "%u %s", i + 1, h->trustee[i]);
	st = talk_choose(&which, MEETING_TRUSTEES,
	                 WORDS("Which trustee is leaving? Type the number, or "
	                       "just press Enter"));
	if (st != ST_OK || which == 0)
		return st == ST_OK ? ST_OK : fault_set(fault, st, "the meeting is not finished");
	memcpy(before, h->trustee[which - 1], sizeof(before));
	st = ask_trustee(h, which - 1, WORDS("Who is the new trustee from the next vote on?"));
	if (st != ST_OK || (st = give_words(h, which - 1, fault)) != ST_OK) {
		memcpy(h->trustee[which - 1], before, sizeof(before));
		return fault_set(fault, st, "the meeting is not finished");
	}
	h->is_committed = true;
	h->joined_after[which - 1] = h->round;
	meeting_note(h, "%s replaced %s as a trustee.", h->trustee[which - 1], before);
	return meeting_save(h, fault);
}

/* Asks for all five words, and unlocks the key with them.  ST_AGAIN: the trustee stopped, or
 * failed. */
static enum status ask_all(struct meeting *h, unsigned int i)
{
	struct passphrase *words = mem_secret_alloc(sizeof(*words));
	enum status st = words == NULL ? ST_NO_MEMORY : ST_SEAL;

	talk_say(TALK_PLAIN, "To agree, type your five secret words. To stop, press only Enter.");
	for (int t = 0; t < TRIES && st == ST_SEAL; t++)
		if ((st = talk_secret(words)) == ST_OK && (st = meeting_open_key(h, i, words)) == ST_SEAL)
			talk_say(TALK_PLAIN, "      These are not your words. Are you holding the right "
			         "paper?");
	mem_secret_free(words);
	return st == ST_SEAL ? ST_AGAIN : st;
}

/* The words are still in memory, so one of them, chosen at random, is enough to confirm. */
static enum status ask_one(const struct meeting *h, unsigned int i)
{
	static const char *const which[SECRET_WORDS] = {
		WORDS("first"), WORDS("second"), WORDS("third"), WORDS("fourth"), WORDS("fifth")
	};
	struct passphrase *typed = mem_secret_alloc(sizeof(*typed));
	char question[MEETING_TEXT];
	uint8_t place;
	enum status st = typed == NULL ? ST_NO_MEMORY : ST_SEAL;

	rng_bytes(&place, sizeof(place));
	place %= SECRET_WORDS;
	(void)snprintf(question, sizeof(question), talk_word("To agree, type the %s of your five "
	               "secret words. To stop, press only Enter"), talk_word(which[place]));
	for (int t = 0; t < TRIES && st == ST_SEAL;) {
		/* "help" may itself be the right word. */
		if ((st = talk_ask_hidden(typed, question)) != ST_OK ||
		    secret_is_word(&h->words[i], place, typed->text))
			break;
		if ((st = meeting_interpret_hidden(typed)) == ST_OK) {
			talk_say(TALK_PLAIN, "      That is not the right word. Please check your paper.");
			t++;
		}
		st = st == ST_DENIED ? st : ST_SEAL;
	}
	mem_secret_free(typed);
	return st == ST_SEAL ? ST_AGAIN : st;
}

/* Asks a trustee for one secret word, or for all five if they are not in memory. ST_AGAIN: the
 * trustee stopped, by typing `back` or an empty line. */
static enum status ask_secret(struct meeting *h, unsigned int i)
{
	const struct meeting_prompt before = meeting_set_prompt(
		(struct meeting_prompt){ .may_go_back = true });
	const enum status st = h->words[i].len > 0 ? ask_one(h, i) : ask_all(h, i);

	(void)meeting_set_prompt(before);
	return st == ST_DENIED && meeting_went_back() != BACK_NOT ? ST_AGAIN : st;
}

/* ST_AGAIN: the trustee is absent, or did not agree. */
static enum status ask(struct meeting *h, unsigned int i, const char *what)
{
	bool is_absent;
	enum status st;

	talk_gap();
	meeting_yes_means("", "absent");
	st = answer_word(&is_absent, "%s, please come to the laptop, and press Enter. If this person "
	                 "is absent, type [absent]", h->trustee[i]);
	meeting_yes_means(NULL, NULL);
	if (st != ST_OK || is_absent)
		return st == ST_OK ? ST_AGAIN : st;
	talk_say(TALK_PLAIN, "%s", talk_word(what));
	st = ask_secret(h, i);
	if (st == ST_OK)
		talk_say(TALK_OK, "You have agreed.");
	return st;
}

/* To cancel a vote, one trustee's agreement is enough if another key is already unlocked.  This
 * lets the meeting go on after two trustees have left. */
static bool add_unlocked(const struct meeting *h, bool by[static MEETING_TRUSTEES],
                         unsigned int count)
{
	for (unsigned int i = 0; i < MEETING_TRUSTEES && count > 0 && count < MEETING_THRESHOLD; i++)
		if (!by[i] && h->key[i].len > 0) {
			by[i] = true;
			count++;
		}
	return count >= MEETING_THRESHOLD;
}

enum status meeting_ask_approval(struct meeting *h, bool by[static MEETING_TRUSTEES],
                                 enum meeting_vote_end ending, struct fault *fault)
{
	const char *what = ending == MEETING_CANCEL ?
	                   WORDS("You are about to cancel this vote. It will not be counted.") :
	                   WORDS("You are about to close this vote and have it counted.");
	unsigned int count = 0;
	enum status st = ST_AGAIN;

	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		by[i] = h->is_rehearsal && i < MEETING_THRESHOLD;
	if (h->has_phone_trustees && ending == MEETING_CANCEL)
		talk_say(TALK_PLAIN, "Two trustees must agree to this on their phones.");
	if (h->is_rehearsal || h->has_phone_trustees)
		return ST_OK;
	for (unsigned int i = 0; i < MEETING_TRUSTEES && count < MEETING_THRESHOLD; i++) {
		if ((st = ask(h, i, what)) != ST_OK && st != ST_AGAIN) {
			(void)fault_set(fault, st, "nothing was done yet");
			fault_next(fault, "Run the same command again to continue. No vote is lost.");
			return st;
		}
		by[i] = st == ST_OK;
		count += by[i];
	}
	if (count == MEETING_THRESHOLD || (ending == MEETING_CANCEL && add_unlocked(h, by, count)))
		return ST_OK;
	talk_say(TALK_WAIT, "Two of the three must agree. Nothing has changed, and no vote is lost.");
	return ST_AGAIN;
}

static enum status unlock_keys(struct meeting *h, bool asks_everybody, struct fault *fault)
{
	bool is_any_missing = false;
	enum status st = ST_OK;

	for (unsigned int i = 0; i < MEETING_TRUSTEES && st == ST_OK; i++) {
		char line[TALK_LINE];

		if (h->key[i].len > 0 || h->has_phone_trustees)
			continue;
		talk_gap();
		talk_say(TALK_PLAIN, "The program was restarted, so the laptop needs the secret words "
		         "again.");
		st = talk_ask(line, "%s, please come to it and press Enter", h->trustee[i]);
		if (st == ST_OK)
			st = ask_secret(h, i);
		if (st == ST_AGAIN && asks_everybody) {
			is_any_missing = true;
			st = ST_OK;
		}
	}
	if (st == ST_OK && is_any_missing)
		st = ST_AGAIN;
	if (st == ST_AGAIN)
		talk_say(TALK_WAIT, "For another vote the laptop needs the words of all three. If one of "
		                    "them has left, type three.");
	return st == ST_OK || st == ST_AGAIN ? st : fault_set(fault, st, "nothing was done yet");
}

enum status meeting_unlock_all(struct meeting *h, struct fault *fault)
{
	return unlock_keys(h, false, fault);
}

enum status meeting_unlock_available(struct meeting *h, struct fault *fault)
{
	return unlock_keys(h, true, fault);
}
