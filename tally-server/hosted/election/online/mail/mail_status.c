/*
 * mail_status.c: reports, as text and as JSON, how many voting codes have been delivered and how
 * much mail is still queued.
 */
#include "tally-server/hosted/election/online/mail/mail.h"

#include "common/base/clock.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/mail/bounce_inbox.h"

#include <string.h>

void mail_status_totals(FILE *f, const struct delivery *d, const char *language)
{
	(void)fprintf(f, words_in(language, "Voting codes: %zu waiting, %zu sent, %zu "
	              "refused, %zu printed, %zu replaced, %zu removed.\n"),
	              d->total[DELIVERY_WAITING], d->total[DELIVERY_SENT], d->total[DELIVERY_REFUSED],
	              d->total[DELIVERY_PRINTED], d->total[DELIVERY_REPLACED],
	              d->total[DELIVERY_REMOVED]);
	if (d->total[DELIVERY_SIGN_IN] > 0)
		(void)fprintf(f, words_count(language, "%zu member gets the code by signing in.\n",
		              "%zu members get their codes by signing in.\n", d->total[DELIVERY_SIGN_IN]),
		              d->total[DELIVERY_SIGN_IN]);
}

json_t *mail_status_totals_json(const struct delivery *d)
{
	json_t *totals = json_pack("{sI}", "total", (json_int_t)d->members.count);

	for (enum delivery_state state = 0; state < DELIVERY_STATES; state++)
		json_put_number(totals, delivery_state_name(state), d->total[state]);
	return totals;
}

/* Says how long sending `count` mails takes, with a warning if that exceeds minutes_left. */
static void mail_status_estimate(char out[static ONLINE_TEXT], const struct online *o,
                                 const char *language, size_t count, uint64_t minutes_left)
{
	const unsigned long minutes = outbox_estimate(o, count);
	const unsigned long hours = (minutes + HOUR_MIN / 2) / HOUR_MIN;
	size_t len;

	if (minutes < 2 * (unsigned long)HOUR_MIN)
		(void)snprintf(out, ONLINE_TEXT, words_count(language, "Sending takes about %lu minute.",
		               "Sending takes about %lu minutes.", minutes), minutes);
	else
		(void)snprintf(out, ONLINE_TEXT, words_count(language, "Sending takes about %lu hour.",
		               "Sending takes about %lu hours.", hours), hours);
	len = strlen(out);
	if (minutes > minutes_left)
		(void)snprintf(out + len, ONLINE_TEXT - len, " %s", words_in(language, "Voting closes "
		               "before that, so some members would get no code. Use an account with higher "
		               "limits, or a later closing time."));
}

static bool can_replace(const struct online *o)
{
	return online_phase(o) == ONLINE_OPEN && facts_is(&o->dir.work, FACT_OPENED);
}

static bool is_paused(const struct online *o)
{
	struct throttle t;

	throttle_load(&t, &o->dir.work, clock_unix_min());
	return throttle_is_paused(&t) || bounce_inbox_is_paused(&o->dir.work);
}

static void put_members(FILE *f, const struct online *o, const struct delivery *d)
{
	const char *l = o->language;

	mail_status_totals(f, d, l);
	if (d->total[DELIVERY_WAITING] + d->total[DELIVERY_REFUSED] > 0)
		(void)fprintf(f, "%s\n", words_in(l, "To list those without a code, run: kalpis online "
		                                  "members unsent"));
	if (d->letters > 0)
		(void)fprintf(f, words_count(l, "%zu letter is waiting. To print it, run: kalpis online "
		              "letters letters.pdf\n", "%zu letters are waiting. To print them, run: "
		              "kalpis online letters letters.pdf\n", d->letters), d->letters);
	if (can_replace(o)) {
		const uint32_t left = changes_left(&d->changes, &o->dir, o->conductor.chain.election);

		(void)fprintf(f, words_count(l, "%u more code can be replaced.",
		                             "%u more codes can be replaced.", left), left);
		(void)fputc('\n', f);
	}
}

static void put_queue(FILE *f, const struct online *o, bool has_unsent_codes)
{
	const struct outbox_count mails = outbox_count_in(&o->dir);
	const uint64_t now = clock_unix_min(), closes = online_closes(o);
	char text[ONLINE_TEXT];

	if (mails.fresh > 0) {
		mail_status_estimate(text, o, o->language, mails.fresh,
		                     has_unsent_codes && closes > now ? closes - now : UINT64_MAX);
		(void)fprintf(f, "%s %zu. %s\n", words_in(o->language, "Mails waiting:"), mails.fresh,
		              text);
	}
	if (mails.refused > 0 && dir_get(&o->dir.work, text, sizeof(text), STATE_LAST_REFUSAL))
		(void)fprintf(f, words_in(o->language, "Mails refused: %zu. The last reason was: %s\nTo "
		              "change the mail settings, or to try again now, run: kalpis online mail\n"),
		              mails.refused, text);
}

void mail_status_text(FILE *f, const struct online *o)
{
	struct delivery d = { .state = NULL };

	if (facts_is(&o->dir.work, FACT_OPENED) && delivery_read(&d, &o->dir, NULL) == ST_OK)
		put_members(f, o, &d);
	put_queue(f, o, d.total[DELIVERY_WAITING] > d.letters);
	delivery_free(&d);
}

void mail_status_json(json_t *to, const struct online *o)
{
	struct delivery d;
	const bool is_read = delivery_read(&d, &o->dir, NULL) == ST_OK;

	json_put(to, "members", is_read ? mail_status_totals_json(&d) : json_null());
	json_put(to, "replacements_left", !is_read || !can_replace(o) ? json_null() :
	         json_integer(changes_left(&d.changes, &o->dir, o->conductor.chain.election)));
	json_put(to, "mail_paused", json_boolean(is_paused(o)));
	if (o->hosted != NULL && outbox_is_limited(o))
		json_put(to, "mail_limited", json_true());
	delivery_free(&d);
}
