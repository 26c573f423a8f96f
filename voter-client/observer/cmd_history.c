/*
 * cmd_history.c: `voter-observer history`, which lists the chain's events with their times and
 * signers.
 *
 * Invariant: nothing is printed until the whole archive has been verified, and no period is shown
 * with fewer ballots than publish_min.
 */
#include "common/text/bounded.h"
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include "common/ledger/amend.h"
#include "common/ledger/statement.h"
#include "common/rules/mixing.h"
#include "common/text/hex.h"
#include "common/text/moment.h"
#include "common/words/words.h"
#include "voter-client/observer/site/site.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NAMES_BYTES = 5 * LIMIT_TRUSTEES };
/* Markers in `lines`: our text, quoted text, and a report's index. */
enum { OWN_TEXT = 'o', QUOTED = 't', REPORT = '\1' };

struct history {
	FILE *lines;                 /* buffers the output until verification ends */
	const struct audit *a;
	struct site_day day;
	bool has_key;
};

/* --- lines ----------------------------------------------------------------------------------- */

__attribute__((format(printf, 2, 3))) static void say(const struct history *h, const char *format,
                                                      ...)
{
	va_list args;

	va_start(args, format);
	(void)vfprintf(h->lines, format, args);
	va_end(args);
}

static void begin(const struct history *h, uint64_t height)
{
	char time[MOMENT_TEXT];

	moment_print(time, (uint32_t)election_time(h->a->election));
	say(h, "%c%s  ", OWN_TEXT, time);
	say(h, words_in(tongue, "block %llu"), (unsigned long long)height);
	say(h, ": ");
}

static void say_signed(const struct history *h, const struct tx_cosigned *by)
{
	char names[NAMES_BYTES] = "";

	for (unsigned int i = 0; i < by->count; i++)
		bounded_append(names, sizeof(names), ", ", "%u", by->trustee[i]);
	say(h, " ");
	if (by->count == 0)
		say(h, "%s", words_in(tongue, "This happened automatically."));
	else
		say(h, words_in(tongue, "Signed by trustees %s."), names);
}

/* The number of voters among the roll's entries, without the vacant places for late voters. */
static uint32_t voters_among(const struct history *h, uint32_t entries)
{
	const struct roll *roll = election_roll(h->a->election);

	return roll == NULL || roll->vacant > entries ? entries : entries - roll->vacant;
}

/* Quote the officials' text, in the reader's language if it exists. */
static void quote(const struct history *h, const struct amend_texts *t)
{
	uint16_t i = observer_names(h->a->manifest);

	say(h, "\n%c%.*s", QUOTED, (int)t->len[i], (const char *)t->text[i]);
}

/* --- events ---------------------------------------------------------------------------------- */

static void on_step(const struct history *h, const struct tx *tx)
{
	const char *text = tx->type == TX_CLOSE ? words_in(tongue, "The polls closed.") :
	                   words_in(tongue, "Voting ended. Ballots that arrive later do not count.");
	struct tx_open open;
	struct tx_step step;
	struct tx_end end;

	if (tx->type == TX_OPEN && tx_open_decode(&open, tx) == ST_OK) {
		say(h, words_in(tongue, "The polls opened, with %u voters on the roll."),
		    voters_among(h, open.roll_count));
		say_signed(h, &open.by);
		return;
	}
	say(h, "%s", text);
	if (tx->type == TX_CLOSE && tx_step_decode(&step, tx) == ST_OK)
		say_signed(h, &step.by);
	if (tx->type == TX_END &&
	    tx_end_decode(&end, tx, h->a->manifest->format) == ST_OK)
		say_signed(h, &end.by);
}

static void on_enrol(const struct history *h, const struct tx *tx)
{
	struct tx_roll roll;

	if (tx_roll_decode(&roll, tx) == ST_OK)
		say(h, words_in(tongue, "The registrar signed the roll, part %u of %u."), roll.index + 1u,
		    roll.total);
}

static void on_roll(const struct history *h, const struct tx *tx)
{
	const struct group *suite = h->a->manifest->suite;
	struct amend_roll c;

	if (amend_roll_decode(&c, tx) == ST_OK)
		say(h,
		    words_in(tongue, "The registrar and the officer corrected the "
		                     "roll: %zu removed, %zu added, %u voters in total."),
		    c.struck_len / group_element_len(suite), c.added_len / roll_entry_len(suite),
		    voters_among(h, c.count));
}

static void on_card(const struct history *h, const struct tx *tx)
{
	static const char *const WHY[] = {
		[CARD_LOST] = WORDS("A voter's lost card was replaced."),
		[CARD_PROXY_GIVEN] = WORDS("A voter's card was replaced so that a proxy could vote."),
		[CARD_PROXY_WITHDRAWN] =
			WORDS("A voter's card was replaced because a proxy was withdrawn."),
		[CARD_ADDED] = WORDS("A late voter was added.")
	};
	struct amend_card c;

	if (amend_card_decode(&c, tx) != ST_OK)
		return;
	if (c.reason == CARD_PAPER)
		say(h,
		    words_count(tongue, "%zu paper ballot was checked in.",
		                "%zu paper ballots were checked in.", c.count),
		    c.count);
	else if (c.reason == CARD_REMOVED)
		say(h, words_count(tongue, "%zu member was removed.", "%zu members were removed.", c.count),
		    c.count);
	else if (c.count > 1)
		say(h, "%zu × %s", c.count, words_in(tongue, WHY[c.reason]));
	else
		say(h, "%s", words_in(tongue, WHY[c.reason]));
}

static void on_notice_or_decision(const struct history *h, const struct tx *tx)
{
	static const char *const NOTICE[] = {
		[NOTICE_CORRECTION] = WORDS("A notice corrects the ballot."),
		[NOTICE_WITHDRAWAL] = WORDS("An option was withdrawn."),
		[NOTICE_CALLED_OFF] = WORDS("A contest was called off."),
		[NOTICE_NAMED] = WORDS("A candidate was added in a free place on the ballot.")
	};
	static const char *const DECISION[] = {
		[DECISION_LOT] = WORDS("A lot was drawn."),
		[DECISION_DECLINED] = WORDS("Somebody declined a seat."),
		[DECISION_ANNULLED] = WORDS("The result was annulled."),
		[DECISION_OTHER] = WORDS("A decision about the result was put on record."),
		[DECISION_RUN_OFF] = WORDS("The winner of a run-off was put on record.")
	};
	struct amend_notice n;

	if (amend_notice_decode(&n, tx, h->a->manifest->languages_len) != ST_OK)
		return;
	say(h, "%s", words_in(tongue, tx->type == TX_NOTICE ? NOTICE[n.kind] : DECISION[n.kind]));
	say_signed(h, &n.by);
	quote(h, &n.texts);
}

static void on_cancel(const struct history *h, const struct tx *tx)
{
	struct amend_cancel c;

	if (amend_cancel_decode(&c, tx, h->a->manifest->languages_len) != ST_OK)
		return;
	say(h, "%s", words_in(tongue, "The election was cancelled."));
	say_signed(h, &c.by);
	quote(h, &c.texts);
}

static void on_statement(const struct history *h, const struct tx *tx)
{
	char by[PARTY_TEXT];
	unsigned long long sum = 0;
	struct statement s;

	if (statement_decode(&s, tx, h->a->manifest->format) != ST_OK)
		return;
	party_text(by, &s.by);
	for (size_t i = 0; i < s.count; i++)
		sum += statement_entry_at(&s, i).count;
	if (s.subject == STATEMENT_HAND_COUNT)
		say(h, words_in(tongue, "A hand count’s findings were stated by %s."), by);
	else
		say(h,
		    words_count(tongue, "A count of %llu signature was stated by %s.",
		                "A count of %llu signatures was stated by %s.", sum),
		    sum, by);
}

static void on_next_vote(const struct history *h, const struct tx *tx)
{
	char fingerprint[80];
	struct amend_next_vote n;

	if (amend_next_vote_decode(&n, tx, h->a->manifest->format) != ST_OK)
		return;
	hex_groups(fingerprint, n.successor, ELECTION_ID_BYTES);
	say(h, words_in(tongue, "The next vote has the fingerprint %s."), fingerprint);
	say_signed(h, &n.by);
}

static void on_extend(const struct history *h, const struct tx *tx)
{
	char until[MOMENT_TEXT];
	struct amend_extend x;

	if (amend_extend_decode(&x, tx) != ST_OK)
		return;
	moment_print(until, x.closes);
	say(h, words_in(tongue, "The polls stay open until %s."), until);
	if (x.members_close != 0) {
		moment_print(until, x.members_close);
		(void)fputc(' ', h->lines);
		say(h, words_in(tongue, "The members’ deadline is %s."), until);
	}
	say_signed(h, &x.by);
}

static void on_kiosk(const struct history *h, const struct tx *tx)
{
	struct tx_closing c;
	struct tx_device d;

	if (tx->type == TX_DEVICE && tx_device_decode(&d, tx) == ST_OK)
		say(h,
		    manifest_device_kind(h->a->manifest, d.label, d.label_len) == DEVICE_GATEWAY ?
		        words_in(tongue, "The officer admitted gateway %u: \"%.*s\".") :
		        words_in(tongue, "The officer admitted kiosk %u: \"%.*s\"."),
		    d.kiosk, (int)d.label_len, (const char *)d.label);
	else if (tx->type == TX_KIOSK_CLOSING &&
	         tx_closing_decode(&c, tx, h->a->manifest->format) == ST_OK)
		say(h, words_in(tongue, "The closing report of kiosk %u arrived."), c.kiosk);
}

/* Describe a trustee's decryption share or mix step, the trustees' decision to continue the key
 * ceremony without those who did not respond, or a restart of the mixing. */
static void on_trustee(const struct history *h, const struct tx *tx)
{
	struct tx_trustee_message share;
	struct tx_advance advance;
	struct tx_mixers mixers;
	struct tx_mix mix;

	if (tx->type == TX_SHARE && tx_trustee_message_decode(&share, tx) == ST_OK) {
		say(h, words_in(tongue, "Trustee %u helped to decrypt the totals."), share.trustee);
	} else if (tx->type == TX_ADVANCE && tx_advance_decode(&advance, tx) == ST_OK) {
		say(h, "%s",
		    words_in(tongue, "The key ceremony continued without the "
		                     "trustees who had not responded."));
		say_signed(h, &advance.by);
	} else if (tx->type == TX_MIX && tx_mix_decode(&mix, tx) == ST_OK) {
		const struct election_params *p = election_params(h->a->election);

		say(h, words_in(tongue, "Trustee %u mixed the ballots."),
		    mix_trustee(p->mixing.members, mix.layer));
		params_unref(p);
	} else if (tx->type == TX_MIXERS && mixing_decode(&mixers, h->a->manifest, tx) == ST_OK) {
		say(h, "%s", words_in(tongue, "The mixing of the ballots was restarted."));
		say_signed(h, &mixers.by);
	}
}

/* Its line is printed later, when its verdict is known. */
static void on_report(const struct history *h, const struct tx *tx)
{
	(void)tx;
	say(h, "%c%zu", REPORT, h->a->reports_len - 1);
}

static void on_result(const struct history *h, const struct tx *tx)
{
	(void)tx;
	say(h, "%s", words_in(tongue, "The result was put on record."));
}

/* The transactions that get their own line. The genesis and ballot audits get none. Cast ballots
 * are summed by hour instead, and the key ceremony's messages are covered by one line when the
 * election key is complete. */
static void (*const ON_EVENT[UINT8_MAX + 1])(const struct history *h, const struct tx *tx) = {
	[TX_OPEN] = on_step,
	[TX_CLOSE] = on_step,
	[TX_END] = on_step,
	[TX_ROLL] = on_enrol,
	[TX_ROLL_CHANGE] = on_roll,
	[TX_CARD_CHANGE] = on_card,
	[TX_DEVICE] = on_kiosk,
	[TX_KIOSK_CLOSING] = on_kiosk,
	[TX_EXTEND] = on_extend,
	[TX_NOTICE] = on_notice_or_decision,
	[TX_DECISION] = on_notice_or_decision,
	[TX_CANCEL] = on_cancel,
	[TX_ADVANCE] = on_trustee,
	[TX_SHARE] = on_trustee,
	[TX_MIX] = on_trustee,
	[TX_MIXERS] = on_trustee,
	[TX_STATEMENT] = on_statement,
	[TX_NEXT_VOTE] = on_next_vote,
	[TX_RESULT] = on_result,
	[TX_EVIDENCE] = on_report,
	[TX_COMPLAINT] = on_report,
	[TX_INCIDENT] = on_report,
	[TX_REPORT] = on_report,
};

static void on_tx(void *ctx, const struct audit *a, const struct tx *tx, uint64_t height)
{
	struct history *h = ctx;

	h->a = a;
	site_add_tx(&h->day, a, tx);
	if (!h->has_key && election_phase(a->election) == PHASE_ENROL) {
		h->has_key = true;
		begin(h, height);
		say(h, "%s\n",
		    words_in(tongue, "The trustees finished making the "
		                     "election key."));
	}
	if (ON_EVENT[tx->type] == NULL)
		return;
	begin(h, height);
	ON_EVENT[tx->type](h, tx);
	say(h, "\n");
}

/* --- printing -------------------------------------------------------------------------------- */

static void print_report(const char *when, const struct audit_report *r)
{
	char text[AUDIT_REPORT_TEXT];

	audit_report_text(text, r);
	tell("%s%s", when, text);
	if (r->text[0] != '\0')
		cli_words(CLI_MARK, "%s", r->text);
}

static void print_lines(const struct audit *a, char *lines)
{
	for (char *at = lines, *end; (end = strchr(at, '\n')) != NULL; at = end + 1) {
		char *number;

		*end = '\0';
		number = strchr(at, REPORT);
		if (number != NULL)
			*number++ = '\0';
		if (number != NULL)
			print_report(at + 1, &a->reports[strtoul(number, NULL, 10)]);
		else if (at[0] == QUOTED)
			cli_words(CLI_MARK, "%s", at + 1);
		else
			tell("%s", at + 1);
	}
}

/* The events refer to trustees by these numbers. */
static void print_trustees(const struct manifest *m)
{
	tell("%s", words_in(tongue, "Trustees"));
	for (unsigned int i = 0; i < m->trustees_len; i++)
		tell_more("%u  %s", i + 1, bidi_isolate(m->trustees[i].name).text);
	printf("\n");
}

static void print_hours(const struct history *h)
{
	static struct site_hours row[SITE_HOURS];
	size_t len = site_hours(row, &h->day, h->a->manifest->publish_min);
	char from[MOMENT_TEXT], to[MOMENT_TEXT], label[4 * MOMENT_TEXT];

	if (len == 0)
		return;
	printf("\n");
	tell("%s", words_in(tongue, "Ballots by the hour in which they entered the public record "
	                    "(UTC)"));
	for (size_t i = 0; i < len; i++) {
		moment_print(from, (uint32_t)(row[i].first * 60));
		moment_print(to, (uint32_t)(row[i].next * 60));
		if (row[i].is_open)
			(void)snprintf(label, sizeof(label), words_in(tongue, "%.16s and later"), from);
		else if (row[i].first / 24 == row[i].next / 24)
			(void)snprintf(label, sizeof(label), "%.16s – %.5s", from, to + 11);
		else
			(void)snprintf(label, sizeof(label), "%.16s – %.16s", from, to);
		print_weighted(label, row[i].ballots, 0);
	}
}

static enum status tell_history(struct history *h, struct audit *a, struct fault *fault)
{
	const struct observe_hook hook = { .each = on_tx, .ctx = h };
	char *lines = NULL;
	size_t len;
	enum status st;

	h->lines = open_memstream(&lines, &len);
	if (h->lines == NULL)
		return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	st = open_archive(a, &hook, fault);
	if (fclose(h->lines) != 0 && st == ST_OK)
		st = fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	if (st == ST_OK) {
		print_title(a);
		printf("\n");
		print_trustees(a->manifest);
		print_lines(a, lines);
		if (h->a != NULL)
			print_hours(h);
	}
	free(lines);
	return st;
}

int run_history(void)
{
	static struct history h;
	struct fault fault = { 0 };
	struct audit a;
	enum status st;

	observer_speak();
	st = tell_history(&h, &a, &fault);
	audit_free(&a);
	site_day_free(&h.day);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}
