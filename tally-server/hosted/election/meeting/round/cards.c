/*
 * cards.c: each member has one code for all votes of the meeting.  Reserve codes serve for lost
 * cards and new members.
 *
 * The file `codes` has one line for each card, in the order of their numbers.  When a card is
 * lost, its line is replaced by a reserve code.
 */
#include "tally-server/hosted/election/meeting/round/cards.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/text/bidi.h"
#include "common/text/clean.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/documents.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/round/card_change.h"
#include "tally-server/officer/papers/papers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LINE = CREDENTIAL_CODE_TEXT, CODES_MAX = 2 * MEETING_MEMBERS * LINE };

/* --- codes ----------------------------------------------------------------------------------- */

static enum status read_codes(const struct meeting *h, const char *name, char **out, size_t *len)
{
	uint8_t *text;
	const enum status st = dir_read(&h->folder, name, &text, len, CODES_MAX);

	*out = (char *)text;
	return st;
}

static void free_codes(char *codes, size_t len)
{
	wipe_and_free(codes, len);
}

/* Writes a file of `count` codes: the first `staying` are copied from `stay`, and the rest are
 * new. */
static enum status write_codes(const struct meeting *h, const char *name, const char *stay,
                               unsigned int staying, unsigned int count)
{
	char *text = mem_secret_alloc((size_t)count * LINE + 1);
	enum status st;

	if (text == NULL)
		return ST_NO_MEMORY;
	if (staying > 0)
		memcpy(text, stay, (size_t)staying * LINE);
	for (unsigned int i = staying; i < count; i++) {
		struct credential_code code;

		credential_code_generate(&code);
		credential_code_format(text + (size_t)i * LINE, &code);
		mem_wipe(&code, sizeof(code));
		text[(size_t)(i + 1) * LINE - 1] = '\n';
	}
	st = file_write(dir_path(&h->folder, name).text, text, (size_t)count * LINE, FILE_REPLACE,
	                FILE_PRIVATE);
	mem_secret_free(text);
	return st;
}

/* Returns the number of reserve cards, including those that have been handed out. */
static unsigned int count_reserves(const struct meeting *h)
{
	char *codes = NULL;
	size_t len = 0;

	if (read_codes(h, MEETING_RESERVE_CODES, &codes, &len) == ST_OK)
		free_codes(codes, len);
	return (unsigned int)(len / LINE);
}

enum status meeting_read_card_code(char out[static CREDENTIAL_CODE_TEXT], const struct meeting *h,
                                   unsigned int card, struct fault *fault)
{
	char *codes = NULL;
	size_t len = 0;
	const bool is_read = read_codes(h, MEETING_CODES, &codes, &len) == ST_OK &&
	                     len >= (size_t)(card + 1) * LINE;

	if (is_read)
		(void)snprintf(out, LINE, "%.*s", LINE - 1, codes + (size_t)card * LINE);
	free_codes(codes, len);
	return is_read ? ST_OK : fault_set(fault, ST_IO, "the codes of the cards cannot be read");
}

void meeting_card_link(char out[static CARD_LINK_BYTES], const struct meeting *h, const char *code)
{
	card_link(out, &(struct manifest){ .remote.gateways = { h->origin } }, 0, code);
}

/* --- printing --------------------------------------------------------------------------------- */

/* Writes the cards' PDF. They show no election fingerprint, because they are valid in every
 * round. */
static enum status write_pdf(struct meeting *h, const struct print_card *cards, unsigned int count,
                             struct fault *fault)
{
	char title[MEETING_NAME];
	struct manifest m = { .title = { .in = { title } }, .languages = { words_user_language() },
	                      .languages_len = 1, .rehearsal = meeting_is_practice(h) };
	char path[LIMIT_PATH_BYTES];
	uint8_t *bytes;
	size_t len;
	enum status st;

	memcpy(title, h->title, sizeof(title));
	meeting_make_printable(title);
	if (h->origin[0] != '\0') {
		m.format = MANIFEST_FORMAT_4;
		m.remote.gateways[m.remote.gateways_len++] = h->origin;
		m.remote.help.in[0] = talk_word("Ask the chair of the meeting.");
	}
	if ((st = print_cards(&bytes, &len, &m, cards, count, PDF_A4, fault)) != ST_OK)
		return st;
	st = meeting_write_document(h, path, MEETING_CARDS, bytes, len, fault);
	wipe_and_free(bytes, len);
	if (st == ST_OK && !h->is_rehearsal)
		chair_view()->show_cards(path);
	return st;
}

enum status meeting_print_cards(struct meeting *h, struct fault *fault)
{
	static const char *const files[] = { MEETING_CODES, MEETING_RESERVE_CODES };
	const unsigned int reserves = count_reserves(h);
	struct print_card *cards = alloc_zero(h->members + reserves, sizeof(*cards));
	unsigned int count = 0;
	enum status st = cards == NULL ? ST_NO_MEMORY : ST_OK;

	for (unsigned int f = 0; f < 2 && st == ST_OK; f++) {
		unsigned int most = f == 0 ? h->members : reserves;
		char *codes = NULL;
		size_t len = 0;

		st = read_codes(h, files[f], &codes, &len);
		for (unsigned int i = 0; codes != NULL && i < most && (size_t)(i + 1) * LINE <= len; i++) {
			struct print_card *c = &cards[count++];

			c->number = count;
			c->style = MANIFEST_NONE;
			c->is_for_phone_only = h->is_hosted;
			c->owner = f == 0 ? h->member[i].label : NULL;
			memcpy(c->code, codes + (size_t)i * LINE, LINE - 1);
			(void)snprintf(c->note, sizeof(c->note), "%s %u", f == 0 ? talk_word("Card") :
			               talk_word("Reserve"), i + 1);
			if (f == 0 && h->is_hosted)
				(void)snprintf(c->note, sizeof(c->note), "%s %u: %s", talk_word("Card"), i + 1,
				               h->member[i].label);
			meeting_make_printable(c->note);
		}
		free_codes(codes, len);
	}
	st = st == ST_OK ? write_pdf(h, cards, count, fault) :
	     fault_set(fault, st, "the codes of the cards cannot be read");
	wipe_and_free(cards, (h->members + reserves) * sizeof(*cards));
	return st;
}

enum status meeting_make_cards(struct meeting *h, struct fault *fault)
{
	enum status st;

	if (h->has_cards)
		return ST_OK;
	if ((st = write_codes(h, MEETING_CODES, NULL, 0, h->members)) != ST_OK ||
	    (st = write_codes(h, MEETING_RESERVE_CODES, NULL, 0, MEETING_RESERVES)) != ST_OK)
		return dir_refuse(&h->dir.home, fault, st, MEETING_CODES);
	if ((st = meeting_print_cards(h, fault)) != ST_OK ||
	    (st = meeting_print_sign_in(h, fault)) != ST_OK)
		return st;
	h->has_cards = true;
	for (unsigned int i = 0; i < h->members; i++)
		if (h->member[i].holder[0] != '\0')   /* from the member list */
			meeting_record_proxy(h, i);
	if (!h->is_rehearsal && !h->is_hosted)
		chair_say(TALK_PLAIN, "Print the cards and cut them apart. Card 1 is for the first member "
		          "on your list. Members keep their card for all votes, and you keep the %d "
		          "reserve cards. The same folder has a sign-in sheet, and projector.html for the "
		          "projector.", MEETING_RESERVES);
	meeting_project_outcomes(h, NULL);
	return meeting_save(h, fault);
}

/* Release 0.1.0 deleted cards.pdf once the cards were handed out, so if the file still exists,
 * that step is unfinished. */
enum status meeting_resume_cards(const struct meeting *h, struct fault *fault)
{
	const struct chair_choices only_yes = { .allowed = 1 << CHAIR_YES };
	unsigned int answer;
	enum status st;

	if (!h->is_single || !dir_has(&h->folder, MEETING_CARDS))
		return ST_OK;
	chair_view()->show_cards(dir_path(&h->folder, MEETING_CARDS).text);
	chair_say(TALK_PLAIN, "Cut the cards apart. Give one to each member, and tick off the name on "
	                      "your list.");
	if ((st = chair_ask(&answer, ASK_CARDS_OUT, &only_yes, fault)) != ST_OK)
		return st;
	meeting_forget_codes(&h->dir.work);
	(void)dir_remove(&h->folder, MEETING_CARDS);   /* meeting_delete_state tries again */
	return ST_OK;
}

/* --- the roll --------------------------------------------------------------------------------- */

/* An absent member stays on the roll, which is the base for a majority of all members, but with
 * a random code that is on no card. */
enum status meeting_copy_codes(const struct meeting *h, struct fault *fault)
{
	char *codes = NULL, *blocked = NULL;
	size_t len = 0, blocked_len = 0, used = 0;
	enum status st = read_codes(h, MEETING_CODES, &codes, &len);

	if (st == ST_OK && (st = write_codes(h, MEETING_BLOCKED_CODES, NULL, 0, h->members)) == ST_OK)
		st = read_codes(h, MEETING_BLOCKED_CODES, &blocked, &blocked_len);
	for (unsigned int i = 0; i < h->members && st == ST_OK; i++) {
		const char *from = h->member[i].is_blocked ? blocked : codes;

		if ((size_t)(i + 1) * LINE > len || (size_t)(i + 1) * LINE > blocked_len)
			st = ST_INCOMPLETE;
		else if (!h->member[i].is_excluded) {
			memmove(codes + used, from + (size_t)i * LINE, LINE);
			used += LINE;
		}
	}
	if (st == ST_OK)
		st = file_write(dir_path(&h->dir.work, LAYOUT_CODES).text, codes, used, FILE_REPLACE,
		                FILE_PRIVATE);
	free_codes(codes, len);
	free_codes(blocked, blocked_len);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the codes of the cards cannot be read");
}

/* Makes the most recently taken reserve code the code of card `at`, which may be a new card at the
 * end. If a vote is open, its roll is changed first. With keeps_ballot, a card that has voted is
 * replaced for later votes; otherwise the result is ST_DUPLICATE. */
static enum status give_reserve(struct meeting *h, unsigned int at, bool keeps_ballot,
                                struct fault *fault)
{
	char *codes = NULL, *reserve = NULL, *grown = NULL;
	size_t len = 0, reserve_len = 0, whole = (size_t)(at + 1) * LINE;
	enum status st = read_codes(h, MEETING_CODES, &codes, &len);

	if (st == ST_OK)
		st = read_codes(h, MEETING_RESERVE_CODES, &reserve, &reserve_len);
	if (st == ST_OK && reserve_len < (size_t)h->reserves * LINE)
		st = ST_INCOMPLETE;
	if (st == ST_OK && (grown = realloc(codes, (len > whole ? len : whole) + 1)) == NULL)
		st = ST_NO_MEMORY;
	if (st != ST_OK)
		(void)fault_set(fault, st, "the codes of the cards cannot be read");
	if (st == ST_OK) {
		const char *code = reserve + (size_t)(h->reserves - 1) * LINE;

		codes = grown;
		if (h->is_open && at < h->members && !h->member[at].is_excluded &&
		    !h->member[at].is_blocked)
			st = meeting_swap_card(h, codes + (size_t)at * LINE, code, fault);
		if (st == ST_DUPLICATE && keeps_ballot)
			chair_say(TALK_WAIT, "The former holder has already voted for %s, and that ballot "
			          "counts. The new card works from the next vote on.", h->member[at].label);
		/* ST_ROLL: the card was replaced in this way before. */
		if ((st == ST_DUPLICATE && keeps_ballot) || st == ST_ROLL || st == ST_PHASE)
			st = ST_OK;
		memcpy(codes + (size_t)at * LINE, code, LINE);
		len = len > whole ? len : whole;
		if (st == ST_OK && (st = file_write(dir_path(&h->folder, MEETING_CODES).text, codes, len,
		                                    FILE_REPLACE, FILE_PRIVATE)) != ST_OK)
			(void)fault_set(fault, st, "the folder %s cannot be written", h->folder.path);
	}
	free_codes(codes, len);
	free_codes(reserve, reserve_len);
	return st;
}

/* --- lost cards and new members --------------------------------------------------------------- */

/* Appends more reserve cards to the existing `count`, and writes the cards' file again. */
static enum status make_reserves(struct meeting *h, unsigned int count, struct fault *fault)
{
	char *codes = NULL;
	size_t len = 0;
	enum status st = read_codes(h, MEETING_RESERVE_CODES, &codes, &len);

	if (st == ST_OK)
		st = write_codes(h, MEETING_RESERVE_CODES, codes, count, count + MEETING_RESERVES);
	if (st != ST_OK) {
		(void)fault_set(fault, st, "the folder %s cannot be written", h->folder.path);
	} else {
		chair_say(TALK_PLAIN,
		          "The reserve cards ran out, so %d more were added at the end of the "
		          "file. Print only those: all other cards stay valid.",
		          MEETING_RESERVES);
		if ((st = meeting_print_cards(h, fault)) != ST_OK)   /* unprinted codes must not be used */
			(void)write_codes(h, MEETING_RESERVE_CODES, codes, count, count);
	}
	free_codes(codes, len);
	return st;
}

/* Takes the next reserve card. It is marked as taken before it is used, so that a crash cannot give
 * one code to two people. ST_AGAIN: no reserve card is left. */
static enum status take_reserve(struct meeting *h, struct fault *fault)
{
	const unsigned int count = count_reserves(h);
	enum status st = ST_OK;

	if (h->reserves + MEETING_RESERVES > MEETING_MEMBERS)
		return chair_refuse(fault, "There is no reserve card left.");
	if (h->reserves >= count && (st = make_reserves(h, count, fault)) != ST_OK)
		return st;
	h->is_committed = true;
	h->reserves++;
	return meeting_save(h, fault);
}

static enum status record_replacement(struct meeting *h, unsigned int card, struct fault *fault)
{
	h->member[card].is_revoked = false;
	meeting_note(h, "Reserve card %u took the place of card %u, of %s.", h->reserves, card + 1,
	             bidi_isolate(h->member[card].label).text);
	chair_say(TALK_OK,
	          "Reserve card %u takes the place of card %u, of %s. The old card no "
	          "longer works.",
	          h->reserves, card + 1, h->member[card].label);
	return meeting_save(h, fault);
}

enum status meeting_renew_card(struct meeting *h, unsigned int card, struct fault *fault)
{
	enum status st;

	if ((st = take_reserve(h, fault)) != ST_OK ||
	    (st = give_reserve(h, card, true, fault)) != ST_OK)
		return st;
	if (h->member[card].holder[0] != '\0')
		meeting_note(h, "%s ceased to hold the proxy of %s, so that card was replaced.",
		             bidi_isolate(h->member[card].holder).text,
		             bidi_isolate(h->member[card].label).text);
	else
		meeting_note(h, "The proxy of %s had ended, so that card was replaced.",
		             bidi_isolate(h->member[card].label).text);
	return record_replacement(h, card, fault);
}

enum status meeting_replace_card(struct meeting *h, unsigned int card, struct fault *fault)
{
	const unsigned int at = card + 1;
	const struct chair_choices choices = { .allowed = CHAIR_YES_OR_NO, .number = at,
	                                       .subject = h->member[card].label };
	enum status st = chair_confirm_with(ASK_REPLACE_CARD, &choices, fault);

	if (st != ST_OK || (st = take_reserve(h, fault)) != ST_OK)
		return st;
	st = give_reserve(h, card, false, fault);
	if (st == ST_DUPLICATE) {
		h->reserves--;
		if ((st = meeting_save(h, fault)) != ST_OK)
			return st;
		if (h->is_hosted)
			return chair_refuse(fault, "Card %u has voted in this vote already. If its owner "
			                    "voted, replace it after the count. If not, somebody else knows "
			                    "the code: stop the vote without counting, and then replace the "
			                    "card.", at);
		return chair_refuse(fault, "Card %u has voted in this vote already. If its owner has not, "
		                    "somebody else knows the code: cancel the vote with stop, then type "
		                    "lost %u again.", at, at);
	}
	return st == ST_OK ? record_replacement(h, card, fault) : st;
}

/* ST_AGAIN: the chair has found that the person is already a member. */
static enum status check_namesakes(const struct meeting *h, const char *name, struct fault *fault)
{
	for (unsigned int i = 0; i < h->members; i++)
		if (meeting_match_name(h->member[i].label, name) != MATCH_NONE ||
		    meeting_match_name(name, h->member[i].label) != MATCH_NONE) {
			chair_say(TALK_WAIT,
			          "%s is already a member, with card %u. Adding the same person "
			          "again gives them a second vote.",
			          h->member[i].label, i + 1);
			return chair_confirm(ASK_NAMESAKE, fault);
		}
	return ST_OK;
}

enum status meeting_admit_member(struct meeting *h, const char *typed, uint32_t shares,
                                 struct fault *fault)
{
	char name[MEETING_NAME] = "";
	enum status st;

	memcpy(name, typed, text_fit(typed, strlen(typed), sizeof(name) - 1));
	(void)clean_line(name);   /* the chair sees the result */
	meeting_check_font(name);
	if (h->members == MEETING_MEMBERS)
		return chair_refuse(fault, "A meeting can have at most %d members.", MEETING_MEMBERS);
	if (name[0] == '\0')
		return ST_AGAIN;
	if ((st = check_namesakes(h, name, fault)) != ST_OK || (st = take_reserve(h, fault)) != ST_OK)
		return st;
	if ((st = give_reserve(h, h->members, false, fault)) != ST_OK ||
	    !meeting_add_member(h, name, shares))
		return st;
	h->member[h->members - 1].is_excluded = h->is_open;
	meeting_note(h, "%s became a member, and got reserve card %u.", bidi_isolate(name).text,
	             h->reserves);
	chair_say(TALK_OK, "Reserve card %u is for %s, number %u, from the next vote on.", h->reserves,
	          name, h->members);
	return meeting_save(h, fault);
}

enum status meeting_unblock_card(const struct meeting *h, unsigned int card, struct fault *fault)
{
	const size_t at = (size_t)card * LINE;
	char *own = NULL, *blocked = NULL;
	size_t len = 0, blocked_len = 0;
	enum status st;

	if (read_codes(h, MEETING_CODES, &own, &len) != ST_OK || len < at + LINE ||
	    read_codes(h, MEETING_BLOCKED_CODES, &blocked, &blocked_len) != ST_OK ||
	    blocked_len < at + LINE)
		st = fault_set(fault, ST_IO, "the codes of the cards cannot be read");
	else
		st = meeting_swap_card(h, blocked + at, own + at, fault);
	free_codes(own, len);
	free_codes(blocked, blocked_len);
	return st;
}
