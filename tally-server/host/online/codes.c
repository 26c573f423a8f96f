/*
 * codes.c: mails the voting codes, and issues new ones to late voters and for lost codes.
 *
 * Request N is the file changes/N, with a time and a member's number.  Its card is made in the
 * folder changes/reserve-N only when it is served, so a restored server never issues a code that
 * somebody else got after the backup.
 */
#include "tally-server/host/online/codes.h"

#include "common/base/clock.h"
#include "common/words/words.h"
#include "tally-server/host/online/members.h"
#include "tally-server/officer/cards/card_files.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static enum status queue_codes(const struct online *o, struct fault *fault)
{
	struct card_files cards = { 0 };
	char text[ONLINE_TEXT];
	struct members m;
	enum status st = members_load(&m, fault);

	if (st == ST_OK)
		st = card_files_read(&cards, o->chain.manifest, "roll", fault);
	for (size_t i = 0; st == ST_OK && i < cards.count; i++) {
		size_t member = strtoul(cards.list[i].note, NULL, 10);

		st = member < 1 || member > m.count ?
		     fault_set(fault, ST_FORMAT, "the list of members cannot be read") :
		     outbox_code(member, m.at[member - 1].address, &cards.list[i], fault);
	}
	card_files_free(&cards);
	members_free(&m);
	(void)snprintf(text, sizeof(text), words_in(o->language, "Voting is open, and the codes are "
	               "being sent. Mail that cannot be delivered may come back to %s, so please watch "
	               "that mailbox. To correct an address, run: kalpis online resend OLD-ADDRESS "
	               "NEW-ADDRESS"), o->answer[ANSWER_FROM]);
	if (st == ST_OK)
		st = outbox_notice("opened", o->answer[ANSWER_ORGANISER], text, fault);
	return st == ST_OK ? store_mark(fault, "opened") : st;
}

/* From then on a code is only in the outbox, until the mail server has accepted it. */
enum status step_codes(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	if (online_has_lapsed(o)) {
		(void)fault_set(fault, ST_PHASE, "the closing time passed before voting could open");
		fault_next(fault, "Run kalpis online cancel, then kalpis online delete, and set the "
		           "election up again with later dates.");
		return ST_PHASE;
	}
	if (online_phase(o) != ONLINE_OPEN)
		return ST_OK;
	if (!file_is_there("opened"))
		st = queue_codes(o, fault);
	if (st == ST_OK)
		store_empty("roll/cards");
	return st;
}

uint64_t change_due(uint64_t asked, uint64_t closes)
{
	uint64_t period;

	if (closes < asked + HOUR_MIN)
		return asked;
	period = closes - asked < DAY_MIN ? HOUR_MIN : DAY_MIN;
	return asked + (closes - asked) % period;
}

unsigned int change_next(void)
{
	unsigned int number = 1;

	while (file_is_there(host_name("changes/%u", number)))
		number++;
	return number;
}

static bool is_on_roll(const struct online *o, const struct print_card *card)
{
	const struct manifest *m = o->chain.manifest;
	const struct roll *roll = election_roll(o->chain.election);
	struct roll_entry entry;
	uint64_t print;

	if (credential_fingerprint_parse(&print, card->print) != ST_OK)
		return false;
	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &entry);
		if (credential_fingerprint(m->election_id, entry.key, group_element_len(m->suite)) == print)
			return true;
	}
	return false;
}

#define RESERVE(number, name) host_name("changes/reserve-%u" name, number)

/* ST_DENIED: the member's card cannot be changed. */
static enum status change_card(const struct online *o, unsigned int number, size_t member,
                               const char *style, struct fault *fault)
{
	char old[64], option[2][TALK_LINE];

	if (file_is_there(RESERVE(number, "/change.tx")))
		return host_offer(fault, RESERVE(number, "/change.tx"));
	if (store_get(old, sizeof(old), host_name("changes/card-of-%zu", member))) {
		(void)snprintf(option[0], TALK_LINE, "--reason=lost");
		(void)snprintf(option[1], TALK_LINE, "--old=%s", old);
	} else if (member <= store_number("enrolled")) {
		(void)snprintf(option[0], TALK_LINE, "--issued=roll/issued.txt");
		(void)snprintf(option[1], TALK_LINE, "--envelope=%zu", member);
	} else {
		(void)snprintf(option[0], TALK_LINE, "--reason=added");
		(void)snprintf(option[1], TALK_LINE, "--style=%s", style);
	}
	(void)unlink("change.proposal");
	if (host_run(fault, NULL, "tally-officer", "change-card", "--key", "registrar.key",
	             "--passphrase-file", "pass", "--archive", "election.kalpis", "--fingerprint",
	             o->fingerprint, "--reserve", RESERVE(number, "/reserve.txt"), "--card", "1",
	             "--out", "change.proposal", option[0], option[1], NULL) != ST_OK ||
	    host_run(fault, NULL, "tally-officer", "propose", "--combine", "change.proposal", "--key",
	             "officer.key", "--passphrase-file", "pass", "--archive", "election.kalpis",
	             "--fingerprint", o->fingerprint, "--out", RESERVE(number, "/change.tx"),
	             NULL) != ST_OK)
		return ST_DENIED;
	return host_offer(fault, RESERVE(number, "/change.tx"));
}

static enum status tell_refusal(const struct online *o, unsigned int number,
                                const struct member *who, struct fault *fault)
{
	char text[ONLINE_TEXT];

	(void)snprintf(text, sizeof(text), words_in(o->language, "No new code could be issued for %s. "
	               "This happens if the member has already voted, if no place for late voters is "
	               "left, or if voting has closed. Please tell the member."), who->address);
	return outbox_notice(host_name("refused-%u", number), o->answer[ANSWER_ORGANISER], text,
	                     fault);
}

static enum status serve_request(struct online *o, unsigned int number, size_t member,
                                 const struct member *who, const struct print_card *card,
                                 struct fault *fault)
{
	char text[ONLINE_TEXT], current[64];
	enum status st;

	if (!is_on_roll(o, card)) {
		if ((st = change_card(o, number, member, who->style, fault)) == ST_AGAIN)
			return st;
		o->height[0] = '\0';
		if (step_read_chain(o, fault) != ST_OK)
			return fault->st;
		if (!is_on_roll(o, card))
			return st == ST_DENIED ? tell_refusal(o, number, who, fault) :
			       fault_set(fault, ST_AGAIN, "the nodes do not answer");
	}
	(void)snprintf(text, sizeof(text), words_in(o->language, "You will get a new voting code in a "
	               "separate mail. Your earlier code no longer works. If you did not ask for this, "
	               "write to %s."), o->answer[ANSWER_ORGANISER]);
	if ((member <= store_number("enrolled") ||
	     (store_get(current, sizeof(current), host_name("changes/card-of-%zu", member)) &&
	      strcmp(current, card->print) != 0)) &&
	    (st = outbox_notice(host_name("replaced-%u", number), who->address, text, fault)) != ST_OK)
		return st;
	st = store_put(fault, host_name("changes/card-of-%zu", member), "%s", card->print);
	return st == ST_OK ? outbox_code(member, who->address, card, fault) : st;
}

static enum status read_reserve(struct card_files *cards, const struct online *o,
                                unsigned int number, struct fault *fault)
{
	enum status st = ST_OK;

	if (!file_is_there(RESERVE(number, "")))
		st = host_run(fault, NULL, "tally-officer", "enrol", "--key", "registrar.key",
		              "--passphrase-file", "pass", "--archive", "election.kalpis", "--fingerprint",
		              o->fingerprint, "--reserve", "1", "--out", RESERVE(number, ""), NULL);
	return st != ST_OK ? st : card_files_read(cards, o->chain.manifest, RESERVE(number, ""), fault);
}

/* An interrupted `add` leaves a request without a member. */
static enum status take_request(struct online *o, unsigned int number, size_t member,
                                struct fault *fault)
{
	struct card_files cards = { 0 };
	struct members m;
	enum status st = members_load(&m, fault);

	if (st == ST_OK && member >= 1 && member <= m.count) {
		if (online_phase(o) != ONLINE_OPEN)
			st = tell_refusal(o, number, &m.at[member - 1], fault);
		else if ((st = read_reserve(&cards, o, number, fault)) == ST_OK)
			st = serve_request(o, number, member, &m.at[member - 1], cards.list, fault);
	}
	card_files_free(&cards);
	members_free(&m);
	o->next_backup_ms = 0;
	return st == ST_OK ? store_put(fault, "changes-done", "%u", number) : st;
}

enum status step_changes(struct online *o, struct fault *fault)
{
	unsigned int done = (unsigned int)store_number("changes-done");
	char request[64], *member;
	enum status st = ST_OK;

	while (st == ST_OK && online_phase(o) >= ONLINE_OPEN && online_phase(o) <= ONLINE_FINAL &&
	       file_is_there("opened")) {
		store_empty(RESERVE(done, ""));
		if (!store_get(request, sizeof(request), host_name("changes/%u", ++done)) ||
		    clock_unix_min() < change_due(strtoull(request, &member, 10), online_closes(o)))
			break;
		st = take_request(o, done, strtoul(member, NULL, 10), fault);
	}
	return st;
}
