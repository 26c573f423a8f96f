/*
 * codes.c: queues the members' voting codes for mailing when voting opens, replaces voting cards on
 * request, and reports unsent codes at the close.
 *
 * The replacement card for request N is made in the folder changes/reserve-N only when the request
 * is carried out, so a restored server never issues a code that somebody else got after the backup.
 */
#include "tally-server/hosted/election/online/members/codes.h"

#include "common/base/clock.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/online/members/interventions.h"
#include "tally-server/hosted/election/online/members/sign_in.h"
#include "tally-server/hosted/election/state/delivery.h"
#include "tally-server/officer/cards/card_files.h"

#include <stdlib.h>
#include <string.h>

#define CHANGE_TX "/change.tx"   /* in a change's reserve folder: its transaction */

/* CHANGES_MS limits the time spent on card changes in one round of the service, so that the
 * organiser's commands do not wait long for the lock. */
enum { CHANGES_MS = 3000, LIST_BYTES = QUEUE_TEXT_BYTES / 2 };

/* --- the opening ------------------------------------------------------------------------------ */

static bool gets_letter(const struct member *who)
{
	return who->address[0] == '\0' && !members_signs_in(who);
}

static enum status issue(const struct online *o, size_t member, const struct member *who,
                         const struct print_card *card, bool is_replacement, struct fault *fault)
{
	struct queue_code code = { .card = *card, .is_replacement = is_replacement };
	enum status st;

	memcpy(code.holder, who->name, text_fit(who->name, strlen(who->name), sizeof(code.holder) - 1));
	st = members_signs_in(who) ? sign_in_invite(o, member, who, is_replacement, fault) :
	                             queue_code_put(&o->dir, member, who->address, &code, fault);
	mem_wipe(&code, sizeof(code));
	return st;
}

static enum status ask_for_letters(const struct online *o, const char *key, struct fault *fault)
{
	return outbox_tell_organiser(o, key, online_advice(o, WORDS("Members without an email address "
	                             "are waiting for their voting codes. To print their letters, run: "
	                             "kalpis online letters letters.pdf"), WORDS("Members without an "
	                             "email address are waiting for their voting codes. Please "
	                             "download their letters, print them and post them.")), fault);
}

static enum status announce_opening(const struct online *o, struct fault *fault)
{
	char text[ONLINE_TEXT];

	if (o->is_test)
		return ST_OK;
	if (sign_in_is_used(&o->dir)) {
		(void)snprintf(text, sizeof(text), words_in(o->language, "Voting is open. Please announce "
		               "this address, at which members sign in to vote:\n\n%s"),
		               sign_in_url(o).text);
		return outbox_tell_organiser(o, "opened", text, fault);
	}
	if (o->hosted != NULL)
		return outbox_tell_organiser(o, "opened", words_in(o->language, "Voting is open. The list "
		                             "of members shows whose links have been sent."), fault);
	(void)snprintf(text, sizeof(text), words_in(o->language, "Voting is open, and the codes are "
	               "being sent. To see who has been sent one, run: kalpis online members\n\nMail "
	               "that cannot be delivered may come back to %s. To correct an address, run: "
	               "kalpis online resend OLD-ADDRESS NEW-ADDRESS\n\nGoogle, Microsoft and some "
	               "other providers keep a copy of every code in that account's Sent folder, and "
	               "returned mail may contain a code too. Whoever reads them can vote in a "
	               "member's place. Delete them, also from the bin, and let nobody else use the "
	               "account."), o->answer[ANSWER_FROM]);
	return outbox_tell_organiser(o, "opened", text, fault);
}

static enum status queue_codes(const struct online *o, struct fault *fault)
{
	struct card_files cards = { 0 };
	bool has_letters = false;
	struct members m;
	enum status st = members_read(&m, &o->dir, fault);

	if (st == ST_OK)
		st = card_files_read(&cards, o->conductor.chain.manifest,
		                     dir_path(&o->dir.work, LAYOUT_ROLL).text, fault);
	if (st == ST_OK)
		st = sign_in_store_all(o, &m, &cards, fault);
	queue_begin_opening(cards.count);
	for (size_t i = 0; st == ST_OK && i < cards.count; i++) {
		const size_t member = strtoul(cards.list[i].note, NULL, 10);

		if (member < 1 || member > m.count) {
			st = fault_set(fault, ST_FORMAT, "the list of members cannot be read");
		} else if (!delivery_is_removed(&o->dir, member) && !delivery_is_printed(&o->dir, member)) {
			st = issue(o, member, &m.at[member - 1], &cards.list[i], false, fault);
			has_letters = has_letters || gets_letter(&m.at[member - 1]);
		}
	}
	st = queue_end_mailing(&o->dir, st, fault);
	card_files_free(&cards);
	members_free(&m);
	if (st == ST_OK && (st = announce_opening(o, fault)) == ST_OK && has_letters)
		st = ask_for_letters(o, "letters", fault);
	return st == ST_OK ? dir_mark(&o->dir.work, fault, STATE_OPENED) : st;
}

/* --- the close -------------------------------------------------------------------------------- */

/* Queues one mail to the organiser that lists members whose code was never sent. It lists as many
 * as fit, beginning at index *next, and advances *next. */
static enum status name_unsent(const struct online *o, const struct delivery *d, size_t *next,
                               struct fault *fault)
{
	const size_t total = d->total[DELIVERY_WAITING] + d->total[DELIVERY_REFUSED], first = *next;
	char text[LIST_BYTES], who[MEMBERS_DESCRIPTION_BYTES];
	size_t len, head_len;

	len = head_len = (size_t)snprintf(text, sizeof(text), words_count(o->language,
		"Voting has closed. %zu member never got a voting code, or a new one that was requested. "
		"Check whether your bylaws require you to act on this.\n\n",
		"Voting has closed. %zu members never got a voting code, or a new one that was requested. "
		"Check whether your bylaws require you to act on this.\n\n", total), total);
	for (; *next < d->members.count && len + sizeof(who) < sizeof(text); ++*next)
		if (delivery_is_unsent(d->state[*next]))
			len += (size_t)snprintf(text + len, sizeof(text) - len, "%s\n",
			                        members_describe(who, &d->members.at[*next]));
	return len == head_len ? ST_OK :
	       outbox_tell_organiser(o, FORMAT("unsent-%zu", first), text, fault);
}

/* After the close, destroys the unsent codes and tells the organiser whose they were. After a
 * cancellation a missing code does not matter, so no mail is sent. */
static enum status account_for_codes(struct online *o, struct fault *fault)
{
	struct delivery d;
	enum status st = delivery_read(&d, &o->dir, fault);

	for (size_t i = 0; st == ST_OK && i < d.members.count; i++) {
		if (delivery_is_unsent(d.state[i]))
			st = delivery_mark(&o->dir, i + 1, d.state[i], fault);
		if (st == ST_OK)
			queue_code_drop(&o->dir, i + 1);
	}
	for (size_t i = 0; st == ST_OK && i < d.changes.count; i++)
		if ((st = sign_in_withhold(&o->dir, d.changes.at[i].member, false, fault)) == ST_OK)
			st = changes_finish(&o->dir, d.changes.at[i].number, fault);
	if (st == ST_OK)
		(void)delivery_unreached(&d, &o->dir);   /* leaves out those who voted on paper */
	for (size_t next = 0; st == ST_OK && next < d.members.count && online_phase(o) <= ONLINE_FINAL;)
		st = name_unsent(o, &d, &next, fault);
	delivery_free(&d);
	o->needs_backup = true;
	return st == ST_OK ? dir_mark(&o->dir.work, fault, STATE_CODES_ACCOUNTED) : st;
}

/* From the opening on, a code is stored only in the mail queue, until the mail server has accepted
 * it or its letter has been printed. The codes of members who sign in are kept (sign_in.h). */
enum status step_codes(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	enum status st = ST_OK;

	if (online_has_lapsed(o)) {
		(void)fault_set(fault, ST_PHASE, "the closing time passed before voting could open");
		if (o->hosted == NULL)
			fault_next(fault, "Run kalpis online cancel, and hold a new election.");
		else
			fault_next(fault, "Cancel this election, and start a copy of it with later dates.");
		return ST_PHASE;
	}
	if (online_phase(o) > ONLINE_OPEN && facts_is(work, FACT_OPENED) &&
	    !facts_is(work, FACT_CODES_ACCOUNTED))
		return account_for_codes(o, fault);
	if (online_phase(o) != ONLINE_OPEN)
		return ST_OK;
	if (!facts_is(work, FACT_OPENED)) {
		st = queue_codes(o, fault);
		o->needs_backup = true;
		o->next_backup_ms = 0;
	}
	if (st == ST_OK)
		dir_empty(work, LAYOUT_CARDS);
	return st;
}

/* --- changes ---------------------------------------------------------------------------------- */

uint64_t codes_print_at(const struct roll *roll, uint32_t place)
{
	const struct manifest *m = roll->manifest;
	struct roll_entry entry;

	roll_at(roll, place, &entry);
	return credential_fingerprint(m->election_id, entry.key, group_element_len(m->suite));
}

static bool is_on_roll(const struct online *o, const struct print_card *card)
{
	const struct roll *roll = election_roll(o->conductor.chain.election);
	uint64_t print;

	if (credential_fingerprint_parse(&print, card->print) != ST_OK)
		return false;
	for (uint32_t place = 0; place < roll->count; place++)
		if (codes_print_at(roll, place) == print)
			return true;
	return false;
}

#define RESERVE(number, name) FORMAT(STATE_CHANGE_RESERVE name, number)

/* ST_DENIED: the election's rules do not allow this change. */
static enum status change_card(const struct online *o, const struct change *request,
                               const char *style, struct fault *fault)
{
	const struct roll *roll = election_roll(o->conductor.chain.election);
	const unsigned int number = request->number;
	const size_t member = request->member;
	const struct dir *work = &o->dir.work;
	struct card_change change = { .reason = CARD_LOST, .card = 1,
	                              .reserve = RESERVE(number, "/reserve.txt") };
	const char *envelope = FORMAT("%zu", member);   /* the note on the member's first card */
	char old[64];
	enum status st;

	if (dir_has(work, RESERVE(number, CHANGE_TX)))
		return nodes_offer(work, RESERVE(number, CHANGE_TX), fault);
	if (request->is_removal && roll->removed < roll->manifest->day.card_changes[CARD_REMOVED - 1])
		change.reason = CARD_REMOVED;
	if (dir_get(work, old, sizeof(old), FORMAT(STATE_MEMBER_CARD, member))) {
		change.old_card = old;
	} else if (member <= dir_number(work, STATE_ENROLLED)) {
		change.issued = LAYOUT_ISSUED;
		change.envelope = envelope;
	} else {
		change.reason = CARD_ADDED;
		change.style = style;
	}
	st = officials_change_card(&o->conductor, change, RESERVE(number, CHANGE_TX), fault);
	if (st == ST_OK)
		return nodes_offer(work, RESERVE(number, CHANGE_TX), fault);
	return st == ST_IO || st == ST_NO_MEMORY ? ST_AGAIN : ST_DENIED;
}

static enum status read_reserve(struct card_files *cards, const struct online *o,
                                unsigned int number, struct fault *fault)
{
	const struct path folder = dir_path(&o->dir.work, RESERVE(number, ""));
	enum status st = ST_OK;

	if (!dir_has(&o->dir.work, RESERVE(number, "")))
		st = officials_reserve(&o->conductor, 1, NULL, RESERVE(number, ""), fault);
	return st != ST_OK ? st :
	       card_files_read(cards, o->conductor.chain.manifest, folder.text, fault);
}

static enum status tell_refusal(const struct online *o, const struct change *change,
                                const struct member *who, struct fault *fault)
{
	char text[ONLINE_TEXT], name[MEMBERS_DESCRIPTION_BYTES];

	(void)snprintf(text, sizeof(text), change->is_removal ?
	               words_in(o->language, "%s could not be removed, because the code has been used "
	                        "to vote in the meantime.") :
	               words_in(o->language, "No new code could be issued for %s. This happens if the "
	                        "member has already voted, if no place for late voters is left, or if "
	                        "voting has closed. Please tell the member."),
	               members_describe(name, who));
	return outbox_tell_organiser(o, FORMAT("refused-%u", change->number), text, fault);
}

static enum status complete_removal(const struct online *o, size_t member, const struct member *who,
                                    struct fault *fault)
{
	const enum status st = delivery_mark(&o->dir, member, DELIVERY_REMOVED, fault);

	return st == ST_OK ? interventions_remove(o, member, who, fault) : st;
}

/* Finishes a card change once the new card is on the roll: queues its code, or records the removal.
 * Each action can be repeated after a crash. */
static enum status complete(const struct online *o, const struct change *change,
                            const struct member *who, const struct print_card *card,
                            struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	const size_t member = change->member;
	char current[64];
	struct member to = *who;
	const bool had_code = member <= dir_number(work, STATE_ENROLLED) ||
	                      (dir_get(work, current, sizeof(current),
	                               FORMAT(STATE_MEMBER_CARD, member)) &&
	                       strcmp(current, card->print) != 0);
	enum status st = change->is_removal ? complete_removal(o, member, who, fault) :
	                 delivery_mark(&o->dir, member, had_code ? DELIVERY_REPLACED : DELIVERY_SENT,
	                               fault);

	if (st == ST_OK && !change->is_removal)
		st = interventions_block(o, member, who, fault);
	if (st == ST_OK)
		st = sign_in_store(o, member, who, change->is_removal ? NULL : card, fault);
	to.address = change->is_letter ? "" : who->address;
	if (st == ST_OK && !change->is_removal &&
	    (st = issue(o, member, &to, card, had_code, fault)) == ST_OK && gets_letter(&to))
		st = ask_for_letters(o,
		                     FORMAT("letters-%llu",
		                            (unsigned long long)changes_due(change, online_closes(o))),
		                     fault);
	return st != ST_OK ? st :
	       dir_put(work, fault, FORMAT(STATE_MEMBER_CARD, member), "%s", card->print);
}

static enum status serve(struct online *o, const struct change *change, const struct member *who,
                         const struct print_card *card, struct fault *fault)
{
	enum status st;

	if (is_on_roll(o, card))
		return complete(o, change, who, card, fault);
	if ((st = change_card(o, change, who->style, fault)) == ST_AGAIN)
		return st;
	if (conductor_refresh(&o->conductor, fault) != ST_OK)
		return fault->st;
	if (is_on_roll(o, card))
		return complete(o, change, who, card, fault);
	if (st != ST_DENIED || online_phase(o) != ONLINE_OPEN)
		return fault_set(fault, ST_AGAIN, "the nodes do not answer");
	st = sign_in_withhold(&o->dir, change->member, false, fault);
	return st == ST_OK ? tell_refusal(o, change, who, fault) : st;
}

/* Carries out one request. It is dropped if its member is not on the list, which happens after an
 * interrupted `add` command. */
static enum status take_request(struct online *o, const struct change *change, struct fault *fault)
{
	struct card_files cards = { 0 };
	struct members m;
	enum status st = members_read(&m, &o->dir, fault);

	if (st == ST_OK && change->member >= 1 && change->member <= m.count &&
	    !delivery_is_removed(&o->dir, change->member) &&
	    (st = read_reserve(&cards, o, change->number, fault)) == ST_OK)
		st = serve(o, change, &m.at[change->member - 1], cards.list, fault);
	card_files_free(&cards);
	members_free(&m);
	o->needs_backup = true;
	o->next_backup_ms = 0;
	return st == ST_OK ? changes_finish(&o->dir, change->number, fault) : st;
}

enum status step_changes(struct online *o, struct fault *fault)
{
	const uint64_t until_ms = clock_mono_ms() + CHANGES_MS;
	struct changes list;
	enum status st;

	if (online_phase(o) != ONLINE_OPEN || !facts_is(&o->dir.work, FACT_OPENED))
		return ST_OK;
	/* A crash may have left the last finished request's code on disk. */
	dir_empty(&o->dir.work,
	          RESERVE((unsigned int)dir_number(&o->dir.work, STATE_CHANGES_DONE), ""));
	st = changes_read(&list, &o->dir, fault);
	for (size_t i = 0; st == ST_OK && i < list.count && online_phase(o) == ONLINE_OPEN; i++) {
		if (clock_unix_min() < changes_due(&list.at[i], online_closes(o)))
			continue;
		st = take_request(o, &list.at[i], fault);
		if (clock_mono_ms() >= until_ms)
			break;
	}
	changes_free(&list);
	return st;
}

/* --- the list of voters ----------------------------------------------------------------------- */

enum { TEST_BALLOT_STYLES = 5 };

static enum status write_test_members(const struct online *o, struct fault *fault)
{
	const struct manifest *m = o->conductor.chain.manifest;
	struct draft d;
	const enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	for (uint16_t i = 0; i < m->styles_len && i < TEST_BALLOT_STYLES; i++)
		members_put(d.f, &(struct member){ .address = o->answer[ANSWER_ORGANISER],
		                                   .style = m->styles[i].id, .weight = "1", .label = "",
		                                   .name = m->styles_len > 1 ? m->styles[i].id : "" });
	return draft_save(&d, &o->dir.work, STATE_MEMBERS, FILE_PRIVATE, fault);
}

/* The note on each voting card is the member's position in the member list. */
enum status codes_list_voters(struct online *o, struct fault *fault)
{
	struct members m;
	struct draft d;
	enum status st;

	if (dir_has(&o->dir.work, LAYOUT_VOTERS))
		return ST_OK;
	if (o->is_test && (st = write_test_members(o, fault)) != ST_OK)
		return st;
	if ((st = members_read(&m, &o->dir, fault)) == ST_OK &&
	    (st = dir_put(&o->dir.work, fault, STATE_ENROLLED, "%zu", m.count)) == ST_OK &&
	    (st = draft_open(&d, fault)) == ST_OK) {
		for (size_t i = 0; i < m.count; i++)
			if (!delivery_is_removed(&o->dir, i + 1))
				(void)fprintf(d.f, "%s %s %zu\n", m.at[i].style, m.at[i].weight, i + 1);
		st = draft_save(&d, &o->dir.work, LAYOUT_VOTERS, FILE_PRIVATE, fault);
	}
	members_free(&m);
	return st;
}
