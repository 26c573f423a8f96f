/*
 * bounce_pause.c: starts, stores and explains the pauses.
 *
 * The file's first line has the end and start of the pause of all mail, and the account's version.
 * A line with the end, start and name follows for each domain, and then the cause.
 */
#include "tally-server/hosted/election/mail/bounce_pause.h"

#include "common/base/clock.h"
#include "common/text/text.h"
#include "common/words/words.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#define PAUSE_FILE BOUNCE_RECORDS "/pause"

enum { SHORT_PAUSE_MIN = 15, LONG_PAUSE_MIN = 180, WAIT_LEAST_MIN = 10 };

/* --- the file --------------------------------------------------------------------------------- */

void bounce_pauses_read(struct bounce_pauses *out, const struct dir *work)
{
	char text[DIR_TEXT], *at = text;

	*out = (struct bounce_pauses){ .count = 0 };
	(void)dir_get(work, text, sizeof(text), PAUSE_FILE);
	do {
		struct bounce_pause *p = &out->at[out->count++];
		size_t len;

		p->until = strtoull(at, &at, 10);
		p->began_s = strtoull(at, &at, 10);
		at += *at == ' ';
		len = strcspn(at, "\n");
		if (p == out->at)
			out->account_version = strtoull(at, NULL, 10);
		else
			(void)snprintf(p->domain, sizeof(p->domain), "%.*s", (int)len, at);
		at += len + (at[len] == '\n');
		if (p->began_s > clock_unix_s())
			p->until = p->began_s = 0;   /* the clock has gone back */
	} while (isdigit((unsigned char)*at) && out->count < BOUNCE_PAUSES_MAX);
	(void)bounce_parse(&out->cause, at);   /* without one, the reason is a general one */
}

static enum status save(const struct bounce_pauses *p, const struct dir *work, struct fault *fault)
{
	char text[BOUNCE_TEXT];
	struct draft d;
	const enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	for (size_t i = 0; i < p->count; i++)
		(void)fprintf(d.f, "%llu %llu %s\n", p->at[i].until, p->at[i].began_s,
		              i == 0 ? FORMAT("%llu", p->account_version) : p->at[i].domain);
	(void)fputs(bounce_format(text, &p->cause), d.f);
	return draft_save(&d, work, PAUSE_FILE, FILE_PRIVATE, fault);
}

/* --- what is paused --------------------------------------------------------------------------- */

/* Returns the index of the domain's pause, or 0 if it has had none. */
static size_t find(const struct bounce_pauses *p, const char *domain)
{
	size_t i = p->count - 1;

	while (i > 0 && strcmp(p->at[i].domain, domain) != 0)
		i--;
	return i;
}

static uint64_t latest_end(const struct bounce_pauses *p)
{
	uint64_t until = 0;

	for (size_t i = 0; i < p->count; i++)
		until = p->at[i].until > until ? p->at[i].until : until;
	return until;
}

bool bounce_pauses_hold_any(const struct bounce_pauses *p)
{
	return clock_unix_min() < latest_end(p);
}

bool bounce_pauses_hold(const struct bounce_pauses *p, const char *address)
{
	char domain[SENT_DOMAIN_BYTES];

	sent_log_domain(domain, address);
	return clock_unix_min() < p->at[0].until || clock_unix_min() < p->at[find(p, domain)].until;
}

/* Held mail is not in the log, so only what was sent before the first report is a fair sample. */
bool bounce_pauses_stop_mailing(const struct bounce_pauses *p, const struct dir *work)
{
	const uint64_t now = clock_unix_min();
	uint32_t reported_s = UINT32_MAX;
	struct sent_log log;
	size_t held = 0, i;

	if (now < p->at[0].until || now >= latest_end(p))
		return now < p->at[0].until;
	log = sent_log_read(work);
	for (i = 0; i < log.count && log.at[i].sent_s < reported_s; i++)
		if (now < p->at[find(p, log.at[i].domain)].until) {
			held++;
			if (log.at[i].outcome >= SENT_RETURNED && log.at[i].returned_s < reported_s)
				reported_s = log.at[i].returned_s;
		}
	free(log.at);
	return 2 * held > i;
}

enum status bounce_pauses_explain(const struct bounce_pauses *p, struct fault *fault)
{
	char reason[FAULT_TEXT_BYTES];
	size_t latest = 0;

	for (size_t i = 1; i < p->count && !bounce_pauses_hold(p, ""); i++)
		if (clock_unix_min() < p->at[i].until && p->at[i].began_s >= p->at[latest].began_s)
			latest = i;
	(void)bounce_reason(reason, &p->cause, words_locale());
	if (latest == 0)
		return fault_set(fault, ST_AGAIN, "sending is paused, because many emails came back: %s",
		                 reason);
	return fault_set(fault, ST_AGAIN, "sending to %s is paused, because many emails came back: %s",
	                 p->at[latest].domain, reason);
}

/* --- starting and ending ---------------------------------------------------------------------- */

enum status bounce_pauses_follow_account(const struct dir *work, uint64_t version,
                                         struct fault *fault)
{
	struct bounce_pauses p;

	bounce_pauses_read(&p, work);
	if (p.account_version == version || !bounce_pauses_hold_any(&p))
		return ST_OK;
	for (size_t i = 0; i < p.count; i++)
		p.at[i].until = p.at[i].until < clock_unix_min() ? p.at[i].until : clock_unix_min();
	return save(&p, work, fault);
}

/* A wait takes at most a tenth of the time that is left for voting. */
static uint64_t end_of_wait(uint64_t minutes, uint64_t closes)
{
	const uint64_t now = clock_unix_min(), most = closes > now ? (closes - now) / 10 : 0;

	return now + (most < WAIT_LEAST_MIN ? WAIT_LEAST_MIN : minutes < most ? minutes : most);
}

uint64_t bounce_retry_time(uint64_t retries, uint64_t closes)
{
	return end_of_wait((uint64_t)SHORT_PAUSE_MIN << retries % BOUNCE_RETRIES_MAX, closes);
}

/* A pause that soon follows another is twice as long. None may last until the close. */
static bool begin(struct bounce_pause *p, const struct bounce *cause, uint64_t closes)
{
	const uint64_t now = clock_unix_min();
	const uint64_t twice = now < p->until + LONG_PAUSE_MIN ? 2 * (p->until - p->began_s / 60) : 0;
	const uint64_t until = end_of_wait(
		cause->verdict == BOUNCE_QUOTA || twice > LONG_PAUSE_MIN ? LONG_PAUSE_MIN :
		twice > SHORT_PAUSE_MIN ? twice : SHORT_PAUSE_MIN, closes);

	if (now < p->until || (now < closes && until + WAIT_LEAST_MIN > closes))
		return false;
	p->until = until;
	p->began_s = clock_unix_s();
	return true;
}

/* If the table is full, the pause that ends first makes room. */
static size_t make_room(struct bounce_pauses *p)
{
	size_t first = 1;

	if (p->count < BOUNCE_PAUSES_MAX)
		return p->count++;
	for (size_t i = 2; i < p->count; i++)
		first = p->at[i].until < p->at[first].until ? i : first;
	return first;
}

/* Mail from before a pause does not count towards the next, so nobody can save up ids to prolong
 * it. A domain that has been paused lately is no evidence against the others. */
static bool begin_if_blocked(struct bounce_pauses *p, const struct sent_log *log,
                             const struct sent_mail *m, const struct bounce *b, uint64_t closes)
{
	const size_t own = find(p, m->domain);
	struct bounce_pause next = own != 0 ? p->at[own] : (struct bounce_pause){ .until = 0 };
	const char *known[BOUNCE_PAUSES_MAX] = { NULL };

	memcpy(next.domain, m->domain, sizeof(next.domain));
	text_mask(next.domain);
	if (sent_log_blocks_domain(log, m, next.began_s) && begin(&next, b, closes)) {
		p->at[own != 0 ? own : make_room(p)] = next;
		return true;
	}
	for (size_t i = 1, count = 0; i < p->count; i++)
		if (clock_unix_min() < p->at[i].until + LONG_PAUSE_MIN)
			known[count++] = p->at[i].domain;
	return sent_log_blocks_all(log, m, p->at[0].began_s, known) && begin(&p->at[0], b, closes);
}

/* Retries go out together, so mailboxes that always fail would look like a block. A second failure
 * in a row therefore counts only if a pause explains the first. */
static enum sent_outcome outcome_of(const struct bounce_pauses *p, const struct bounce *b,
                                    const struct sent_mail *earlier)
{
	if (!bounce_may_be_block(b) ||
	    (earlier != NULL && earlier->sent_s > p->at[0].began_s &&
	     earlier->sent_s > p->at[find(p, earlier->domain)].began_s))
		return SENT_IGNORED;
	return bounce_blames_sender(b) ? SENT_BLAMED : SENT_RETURNED;
}

enum status bounce_pauses_count(const struct dir *work, struct bounce *b,
                                const struct bounce_id *id, uint64_t account_version,
                                uint64_t closes, struct fault *fault)
{
	const struct sent_log log = sent_log_read(work);
	struct sent_mail *m = sent_log_find(&log, id);
	const struct sent_mail *earlier = m != NULL ? sent_log_earlier_failure(&log, m) : NULL;
	struct bounce_pauses p;
	enum status st = ST_OK;

	bounce_pauses_read(&p, work);
	b->deserves_retry = bounce_may_be_block(b) && (bounce_blames_sender(b) || earlier == NULL ||
	                                               earlier->sent_s / 60 <= latest_end(&p));
	if (m != NULL)
		sent_log_set(work, &log, m, outcome_of(&p, b, earlier));
	if (m != NULL && m->outcome != SENT_IGNORED && begin_if_blocked(&p, &log, m, b, closes)) {
		p.cause = *b;
		p.account_version = account_version;
		st = save(&p, work, fault);
	}
	free(log.at);
	return st;
}

const char *bounce_reason(char out[static FAULT_TEXT_BYTES], const struct bounce *b,
                          const char *language)
{
	static const char *const REASONS[BOUNCE_VERDICTS] = {
		[BOUNCE_ADDRESS] = WORDS("The email came back, because the address does not exist."),
		[BOUNCE_FULL] = WORDS("The email came back, because the mailbox is full."),
		[BOUNCE_FAILED] = WORDS("The email came back undelivered."),
		[BOUNCE_SENDER] = WORDS("The email came back, because mail from this server was blocked."),
		[BOUNCE_QUOTA] = WORDS(
			"The email came back, because this server sent more than its mail provider allows."),
	};
	const char *text = b->is_forwarded ?
		words_in(language, "This address forwards its mail, and the forwarded email came back.") :
		words_in(language, REASONS[bounce_is_failure(b) ? b->verdict : BOUNCE_FAILED]);
	const bool has_code = b->status[0] != '\0' && strstr(b->reply, b->status) == NULL;

	(void)snprintf(out, FAULT_TEXT_BYTES, "%s%s%s", text,
	               has_code ? FORMAT(" (%s)", b->status) : "", b->reply[0] != '\0' ? " " : "");
	if (b->reply[0] != '\0')
		(void)snprintf(out + strlen(out), FAULT_TEXT_BYTES - strlen(out),
		               words_in(language, "The report says: \"%s\""), b->reply);
	return out;
}
