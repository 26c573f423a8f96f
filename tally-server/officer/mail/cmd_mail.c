/*
 * cmd_mail.c: the command `tally-officer mail`, which emails voting codes or reminders to voters. A
 * journal file records each attempt, so a repeated run sends only the missing messages.
 */
#include "tally-server/officer/mail/mail.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/base/progress.h"
#include "common/define/credential.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "tally-server/officer/cards/addresses.h"
#include "tally-server/officer/mail/journal.h"
#include "tally-server/officer/mail/sendmail.h"
#include "tally-server/officer/officer.h"
#include "tally-server/officer/papers/papers.h"
#include "tally-server/officer/register/voters.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

enum { FAILURES_IN_A_ROW_MAX = 10, PAUSE_US = 10000 };

static const char KIND_CARD[] = "card", KIND_SAMPLE[] = "sample";

struct mail_options mail_opt = { .sendmail = "/usr/sbin/sendmail", .per_minute = 60 };

enum obstacle { OBSTACLE_NONE, OBSTACLE_NO_ADDRESS, OBSTACLE_BAD_ADDRESS, OBSTACLE_SHARED };

struct recipient {
	const struct print_card *card;      /* for a reminder, only note (the register number) is set */
	char address[MAIL_ADDRESS_BYTES];
	char key[MAIL_KEY_TEXT];
	enum obstacle obstacle;
	enum mail_outcome earlier;
	enum mail_outcome now;
};

struct mailing {
	struct manifest *m;
	char from[MAIL_ADDRESS_BYTES];
	char kind[32];                      /* the message kind, as the journal spells it */
	struct mail_journal journal;
	struct card_files cards;
	struct recipient *to;               /* one for each card */
	uint64_t next_ms;                   /* when the next message may be sent */
};

/* --- who gets a message ---------------------------------------------------------------------- */

static int compare_notes(const void *a, const void *b)
{
	return strcmp(((const struct print_card *)a)->note, ((const struct print_card *)b)->note);
}

/* Lists the recipients of a reminder: each voter who was sent a code, once. They are taken from the
 * journal, because the card files may have been deleted. */
static enum status list_reminded(struct mailing *x, struct fault *fault)
{
	struct card_files *cards = &x->cards;
	size_t len = 0;

	if ((cards->list = alloc_zero(x->journal.len, sizeof(*cards->list))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (size_t i = 0; i < x->journal.len; i++) {
		const struct mail_entry *e = &x->journal.entries[i];

		if (e->outcome == MAIL_SENT && strcmp(e->kind, KIND_CARD) == 0)
			(void)snprintf(cards->list[len++].note, PRINT_NOTE_BYTES, "%s", e->number);
	}
	qsort(cards->list, len, sizeof(*cards->list), compare_notes);
	for (size_t i = 0; i < len; i++)
		if (i == 0 || compare_notes(&cards->list[cards->count - 1], &cards->list[i]) != 0)
			cards->list[cards->count++] = cards->list[i];
	if (cards->count > 0)
		return ST_OK;
	(void)fault_set(fault, ST_NOT_FOUND, "according to %s, no voting code has been sent",
	                mail_opt.journal);
	fault_next(fault, "Give the journal that was used to send the codes.");
	return ST_NOT_FOUND;
}

static uint64_t print_of(const struct manifest *m, const uint8_t *key)
{
	return credential_fingerprint(m->election_id, key, group_element_len(m->suite));
}

/* Finds the roll entry that now holds the card with this fingerprint, and returns the entry as it
 * was when the polls opened.  Returns false if the card is not on the roll. */
static bool find_first_entry(struct roll_entry *out, const struct roll *roll, const char *card)
{
	uint64_t print;

	if (roll == NULL || credential_fingerprint_parse(&print, card) != ST_OK)
		return false;
	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, out);
		if (print_of(roll->manifest, out->key) == print) {
			roll_entry_read(out, roll->manifest->suite, roll->entries + i * roll->entry_len);
			return true;
		}
	}
	return false;
}

static bool is_holder(const struct manifest *m, const struct voters *issued, const uint8_t *first,
                      const char *voter)
{
	const uint64_t print = print_of(m, first);
	bool was_enrolled = false;

	for (size_t i = 0; i < issued->count; i++) {
		if (strcmp(issued->list[i].note, voter) != 0)
			continue;
		if (issued->list[i].print == print)
			return true;
		was_enrolled = true;
	}
	return !was_enrolled && manifest_is_vacant_key(m, first);
}

static bool was_sent_to_another(const struct manifest *m, const struct print_card *card,
                                const struct mail_journal *journal)
{
	char key[MAIL_KEY_TEXT];

	for (size_t i = 0; i < journal->len; i++) {
		const struct mail_entry *e = &journal->entries[i];

		mail_journal_key(key, m, e->kind, e->number, card->code);
		if (e->outcome != MAIL_FAILED && strcmp(key, e->key) == 0 &&
		    strcmp(e->number, card->note) != 0)
			return true;
	}
	return false;
}

/*
 * Checks that the card belongs to the recipient, whose register number is card->note.  Reads the
 * files given by --archive and --issued.  The chain does not name voters who were added late, so a
 * late voter's card may go to anybody who was not enrolled.  It is refused if the journal shows a
 * sent or deferred message with this card to somebody else.
 */
static enum status check_holder(const struct manifest *m, const struct print_card *card,
                                const struct mail_journal *journal, struct fault *fault)
{
	struct audit a = { .verdict = AUDIT_UNDECIDED };
	struct voters issued = { 0 };
	struct roll_entry first;
	enum status st;

	if ((st = office_archive(&a, opt.archive, m->election_id, fault)) != ST_OK ||
	    (st = voters_read_issued(&issued, m, opt.issued, fault)) != ST_OK)
		goto out;
	if (!find_first_entry(&first, election_roll(a.election), card->print)) {
		st = fault_set(fault, ST_ROLL, "reserve card %u is not on the roll",
		               (unsigned int)opt.card);
		fault_next(fault, "Complete change-card, then run this again with a newer archive.");
	} else if (!is_holder(m, &issued, first.key, card->note) ||
	           was_sent_to_another(m, card, journal)) {
		st = fault_set(fault, ST_ROLL, "reserve card %u belongs to another voter",
		               (unsigned int)opt.card);
		fault_next(fault, "Nothing was sent. Check --card and --envelope.");
	}
out:
	voters_free(&issued);
	audit_free(&a);
	return st;
}

/* Selects the reserve card that --card names, for the voter that --envelope names. */
static enum status choose_reserve(struct mailing *x, struct fault *fault)
{
	struct card_files *cards = &x->cards;
	char note[PRINT_NOTE_BYTES];

	(void)snprintf(note, sizeof(note), "Reserve card %u", (unsigned int)opt.card);
	for (size_t i = 0; i < cards->count; i++) {
		if (cards->list[i].style != MANIFEST_NONE || strcmp(cards->list[i].note, note) != 0)
			continue;
		cards->list[0] = cards->list[i];
		(void)snprintf(cards->list[0].note, PRINT_NOTE_BYTES, "%s", opt.envelope);
		mem_wipe(cards->list + 1, (cards->count - 1) * sizeof(*cards->list));
		cards->count = 1;
		return check_holder(x->m, &cards->list[0], &x->journal, fault);
	}
	return fault_set(fault, ST_NOT_FOUND, "%s has no reserve card %u", opt.cards,
	                 (unsigned int)opt.card);
}

static enum status list_cards(struct mailing *x, struct fault *fault)
{
	struct card_files *cards = &x->cards;
	enum status st;

	if (mail_opt.reminder > 0)
		return list_reminded(x, fault);
	if ((st = card_files_read(cards, x->m, opt.cards, fault)) != ST_OK)
		return st;
	if (opt.card > 0)
		return choose_reserve(x, fault);
	card_files_drop_reserves(cards);
	return ST_OK;
}

static int compare_addresses(const void *a, const void *b)
{
	return strcasecmp((*(struct recipient *const *)a)->address,
	                  (*(struct recipient *const *)b)->address);
}

/* Marks recipients who share an address, because whoever reads that mailbox gets several votes. */
static enum status mark_shared(struct mailing *x)
{
	struct recipient **sorted = alloc_zero(x->cards.count, sizeof(struct recipient *));
	size_t len = 0;

	if (sorted == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < x->cards.count; i++)
		if (x->to[i].obstacle == OBSTACLE_NONE)
			sorted[len++] = &x->to[i];
	qsort(sorted, len, sizeof(struct recipient *), compare_addresses);
	for (size_t i = 1; i < len; i++)
		if (compare_addresses(&sorted[i - 1], &sorted[i]) == 0)
			sorted[i - 1]->obstacle = sorted[i]->obstacle = OBSTACLE_SHARED;
	free(sorted);
	return ST_OK;
}

static enum status list_recipients(struct mailing *x, struct fault *fault)
{
	const struct cli_list column = { .word = &mail_opt.column, .count = 1, .max = 1 };
	struct addresses found;
	enum status st = addresses_read(&found, x->m, opt.voters, &opt.register_is, &column, &x->cards,
	                                mail_opt.reminder > 0, fault);

	if (st == ST_OK && (x->to = alloc_zero(found.count, sizeof(*x->to))) == NULL)
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (size_t i = 0; x->to != NULL && i < found.count; i++) {
		struct recipient *r = &x->to[i];

		r->card = &x->cards.list[i];
		r->obstacle = found.list[i].lines[0] == '\0' ? OBSTACLE_NO_ADDRESS :
		              mail_address(r->address, found.list[i].lines) ? OBSTACLE_NONE :
		              OBSTACLE_BAD_ADDRESS;
		mail_journal_key(r->key, x->m, x->kind, r->card->note, r->card->code);
		r->earlier = mail_journal_find(&x->journal, r->key);
	}
	addresses_free(&found);
	if (x->to != NULL && mail_opt.reminder == 0 && !mail_opt.same_addresses &&
	    mark_shared(x) != ST_OK)
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	return st;
}

/* --- sending --------------------------------------------------------------------------------- */

static enum status deliver(struct mailing *x, struct recipient *r, enum mail_kind kind,
                           struct fault *fault)
{
	struct mail_message message = { .m = x->m, .kind = kind, .from = mail_opt.from,
	                                .to = r->address, .card = r->card,
	                                .is_code_apart = mail_opt.is_code_apart };
	struct mail_entry entry = { .kind = r->card == NULL ? KIND_SAMPLE : x->kind, .key = r->key,
	                            .number = r->card == NULL ? "" : r->card->note };
	enum status st;

	while (clock_mono_ms() < x->next_ms)
		(void)usleep(PAUSE_US);
	x->next_ms = mail_opt.per_minute == 0 ? 0 : clock_mono_ms() + 60000 / mail_opt.per_minute;
	message.unix_s = clock_unix_s();
	if ((st = sendmail_send(&r->now, mail_opt.sendmail, &message, fault)) != ST_OK)
		return st;
	crash_point("mail-handed-over");
	entry.outcome = r->now;
	return mail_journal_add(&x->journal, &entry, fault);
}

/* Sends a sample message to the sender's own address, so that a wrong mail setup is noticed
 * before any voter is written to. Without --sample, it is skipped if the journal shows that it
 * was sent. */
static enum status send_sample(struct mailing *x, struct fault *fault)
{
	struct recipient sender = { .card = NULL };
	enum status st;

	memcpy(sender.address, x->from, sizeof(sender.address));
	mail_journal_key(sender.key, x->m, KIND_SAMPLE, x->kind, "");
	if (!mail_opt.is_sample && mail_journal_find(&x->journal, sender.key) == MAIL_SENT)
		return ST_OK;
	st = deliver(x, &sender, mail_opt.reminder > 0 ? MAIL_REMINDER : MAIL_SAMPLE, fault);
	if (st != ST_OK || sender.now == MAIL_SENT)
		return st;
	(void)fault_set(fault, ST_AGAIN, "%s did not accept the sample message to %s",
	                mail_opt.sendmail, x->from);
	fault_why(fault, "Nothing was sent to any voter.");
	fault_next(fault, "Check the mail program's settings and your connection, then run this "
	           "again.");
	return ST_AGAIN;
}

/* New messages go first, so that addresses that keep failing do not delay the others. */
static enum status send_all(struct mailing *x, struct fault *fault)
{
	static const enum mail_outcome ORDER[] = { MAIL_UNTRIED, MAIL_DEFERRED, MAIL_FAILED };
	enum mail_kind kind = mail_opt.reminder > 0 ? MAIL_REMINDER : MAIL_CARD;
	unsigned int failures = 0;
	struct progress progress;
	size_t done = 0;
	enum status st = ST_OK;

	progress_begin(&progress, "messages", x->cards.count);
	for (size_t pass = 0; pass < sizeof(ORDER) / sizeof(ORDER[0]); pass++)
		for (size_t i = 0; st == ST_OK && i < x->cards.count && failures < FAILURES_IN_A_ROW_MAX;
		     i++) {
			struct recipient *r = &x->to[i];

			if (r->obstacle != OBSTACLE_NONE || r->earlier != ORDER[pass])
				continue;
			st = deliver(x, r, kind, fault);
			failures = r->now == MAIL_SENT ? 0 : failures + (r->earlier == MAIL_UNTRIED);
			progress_step(&progress, ++done);
		}
	progress_end(&progress);
	return st;
}

/* --- the report ------------------------------------------------------------------------------ */

struct totals {
	size_t earlier;
	size_t outcome[MAIL_SENT + 1];
	size_t obstacle[OBSTACLE_SHARED + 1];
};

static void list_problems(struct totals *t, const struct mailing *x)
{
	static const char *const NAMES[] = {
		[OBSTACLE_NO_ADDRESS] = "no-address", [OBSTACLE_BAD_ADDRESS] = "bad-address",
		[OBSTACLE_SHARED] = "shared-address",
	};
	char number[PRINT_NOTE_BYTES];

	for (size_t i = 0; i < x->cards.count; i++) {
		const struct recipient *r = &x->to[i];

		memcpy(number, r->card->note, sizeof(number));
		text_mask(number);
		if (r->earlier == MAIL_SENT) {
			t->earlier++;
		} else if (r->obstacle != OBSTACLE_NONE) {
			t->obstacle[r->obstacle]++;
			printf("problem=%s voter=%s\n", NAMES[r->obstacle], number);
		} else {
			t->outcome[r->now]++;
			if (r->now == MAIL_FAILED || r->now == MAIL_DEFERRED)
				printf("problem=%s voter=%s\n", mail_outcome_name(r->now), number);
		}
	}
}

static int report(const struct mailing *x)
{
	struct totals t = { .earlier = 0 };
	size_t held, to_retry;

	list_problems(&t, x);
	held = t.obstacle[OBSTACLE_BAD_ADDRESS] + t.obstacle[OBSTACLE_SHARED];
	to_retry = t.outcome[MAIL_UNTRIED] + t.outcome[MAIL_DEFERRED];
	printf("sent=%zu\nsent_before=%zu\ndeferred=%zu\nfailed=%zu\nuntried=%zu\nheld_back=%zu\n"
	       "no_address=%zu\n", t.outcome[MAIL_SENT], t.earlier, t.outcome[MAIL_DEFERRED],
	       t.outcome[MAIL_FAILED], t.outcome[MAIL_UNTRIED], held, t.obstacle[OBSTACLE_NO_ADDRESS]);
	if (t.obstacle[OBSTACLE_NO_ADDRESS] > 0 && mail_opt.reminder == 0)
		cli_say("Voters without an email address need a printed card.");
	if (t.obstacle[OBSTACLE_SHARED] > 0)
		cli_say("Some voters share an email address, so one reader could vote for all of them. "
		        "Correct the register, or allow it with --same-addresses.");
	if (mail_opt.is_sample) {
		cli_say("Next: read the sample in your mailbox, then run this again without --sample.");
		return cli_done(CLI_YES);
	}
	if (to_retry + held + t.outcome[MAIL_FAILED] > 0) {
		cli_say("Next: fix the problems listed above and run this again. Only the missing messages "
		        "will be sent.");
		return cli_done(to_retry > 0 ? CLI_TEMPORARY : CLI_NO);
	}
	if (mail_opt.reminder == 0)
		cli_say("Next: when every voter has a code, destroy the card files except the reserve "
		        "cards, and the copies in your folder of sent mail. Keep the journal.");
	return cli_done(CLI_YES);
}

/* --- the command ----------------------------------------------------------------------------- */

static enum status check_options(struct mailing *x, struct fault *fault)
{
	if (!mail_any_address(x->from, mail_opt.from))
		return fault_set(fault, ST_USAGE, "--from must be one email address");
	if ((mail_opt.reminder > 0) == (opt.cards != NULL))
		return fault_set(fault, ST_USAGE, "give either --cards, to send codes, or --remind");
	if ((opt.card > 0) != (opt.envelope != NULL) ||
	    (opt.card > 0 && (opt.cards == NULL || opt.archive == NULL || opt.issued == NULL)))
		return fault_set(fault, ST_USAGE, "to send a reserve card, give --cards, --card, "
		                 "--envelope, --archive and --issued");
	if (mail_opt.reminder > 0)
		(void)snprintf(x->kind, sizeof(x->kind), "reminder-%u", (unsigned int)mail_opt.reminder);
	else
		(void)snprintf(x->kind, sizeof(x->kind), "%s", KIND_CARD);
	return ST_OK;
}

static enum status prepare(struct mailing *x, struct fault *fault)
{
	enum status st = open_manifest(&x->m, fault);

	if (st != ST_OK)
		return st;
	if (!manifest_is_remote(x->m)) {
		(void)fault_set(fault, ST_ELECTION, "this election does not allow remote voting");
		fault_next(fault, "Print the cards instead: tally-officer print-cards");
		return ST_ELECTION;
	}
	if ((st = mail_journal_open(&x->journal, mail_opt.journal, x->m, fault)) != ST_OK ||
	    (st = list_cards(x, fault)) != ST_OK)
		return st;
	return list_recipients(x, fault);
}

int run_mail(void)
{
	struct mailing x = { .journal.fd = -1 };
	struct fault fault = { 0 };
	enum status st;
	int code;

	if (check_options(&x, &fault) != ST_OK)
		return cli_misuse(&fault);
	if ((st = prepare(&x, &fault)) == ST_OK && (st = send_sample(&x, &fault)) == ST_OK &&
	    !mail_opt.is_sample)
		st = send_all(&x, &fault);
	code = st == ST_OK ? report(&x) : cli_fault(&fault);
	free(x.to);
	card_files_free(&x.cards);
	mail_journal_close(&x.journal);
	manifest_free(x.m);
	return code;
}
