/*
 * bounces.c: marks members as not reached, tells the organiser, and mails members again.
 *
 * A mark lasts until the member gets a new card, or the mail server accepts another invitation.
 */
#include "tally-server/hosted/election/online/members/bounces.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/mail/bounce_inbox.h"
#include "tally-server/hosted/election/online/mail/mail_id.h"
#include "tally-server/hosted/election/online/members/lost_links.h"
#include "tally-server/hosted/election/online/members/reissue.h"
#include "tally-server/hosted/election/online/members/sign_in.h"

#include <stdlib.h>
#include <string.h>

#define DUE_FILE     BOUNCE_RECORDS "/due"           /* time: when a mark next needs attention */
#define TOLD_FILE    BOUNCE_RECORDS "/told"          /* time: the organiser was last told */
#define RETRIES_FILE BOUNCE_RECORDS "/retries-%zu"   /* how often a member was mailed again */

enum { TELL_EVERY_MIN = 30, LIST_BYTES = QUEUE_TEXT_BYTES / 4 };

struct mark {
	uint64_t retry_at;   /* 0: the member is not mailed again */
	bool is_told;
	struct bounce bounce;
};

/* The members are read only if they are needed. */
struct job {
	struct online *o;
	struct reissue r;
};

static bool read_mark(struct mark *out, const struct election_dir *dir, size_t member)
{
	char text[2 * BOUNCE_TEXT], *at = text;

	(void)dir_get(&dir->work, text, sizeof(text), FORMAT(DELIVERY_BOUNCED, member));
	out->retry_at = strtoull(at, &at, 10);
	out->is_told = strtoul(at, &at, 10) != 0;
	return bounce_parse(&out->bounce, at + (*at == '\n'));
}

static enum status save_mark(const struct election_dir *dir, size_t member, const struct mark *m,
                             struct fault *fault)
{
	char text[BOUNCE_TEXT];

	return dir_put(&dir->work, fault, FORMAT(DELIVERY_BOUNCED, member), "%llu %d\n%s",
	               (unsigned long long)m->retry_at, m->is_told, bounce_format(text, &m->bounce));
}

bool bounces_explain(char out[static FAULT_TEXT_BYTES], const struct election_dir *dir,
                     size_t member, const char *language)
{
	struct mark m;
	size_t len;

	if (!read_mark(&m, dir, member))
		return false;
	len = strlen(bounce_reason(out, &m.bounce, language));
	if (m.retry_at != 0 && !facts_is(&dir->work, FACT_CODES_ACCOUNTED))
		(void)snprintf(out + len, FAULT_TEXT_BYTES - len, " %s",
		               words_in(language, "Another one will be sent automatically."));
	return true;
}

/* --- new reports ------------------------------------------------------------------------------ */

static enum status read_members(struct job *job, struct fault *fault)
{
	return job->r.o != NULL ? ST_OK : reissue_borrow(&job->r, job->o, fault);
}

static enum status report_trustee(const struct online *o, const struct bounce *b,
                                  const struct bounce_id *id, struct fault *fault)
{
	char name[TALK_LINE], to[MAIL_ADDRESS_BYTES], text[ONLINE_TEXT], reason[FAULT_TEXT_BYTES];

	for (unsigned int i = 0; i < online_trustees(o); i++)
		if (answer_trustee(o, i, name, to) &&
		    bounce_digest(&o->hosted->bounce_key, to) == id->recipient) {
			(void)snprintf(text, sizeof(text), words_in(o->language, "The trustee %s (%s) did not "
			               "get the invitation. Please get in touch with them.\n\n%s"), name, to,
			               bounce_reason(reason, b, o->language));
			return outbox_tell_organiser(o, FORMAT("bounces-trustee-%u", i + 1), text, fault);
		}
	return ST_OK;
}

/* False if the member has voted, or has got another address, card or letter since. */
static bool is_unreached(const struct reissue *r, const struct bounce_id *id)
{
	const size_t i = (size_t)id->member - 1;

	return i < r->delivery.members.count && !r->has_voted[i] &&
	       r->delivery.state[i] != DELIVERY_PRINTED && id->card == mail_id_card(r->o, id->member) &&
	       id->recipient == bounce_digest(&r->o->hosted->bounce_key,
	                                      r->delivery.members.at[i].address);
}

static enum status take_report(void *context, const struct bounce *b, const struct bounce_id *id,
                               struct fault *fault)
{
	struct job *job = context;
	struct online *o = job->o;
	const uint64_t retries = dir_number(&o->dir.work, FORMAT(RETRIES_FILE, (size_t)id->member));
	struct mark m = { .bounce = *b };
	enum status st;

	if (id->topic == BOUNCE_OF_TRUSTEE)
		return report_trustee(o, b, id, fault);
	if (id->topic != BOUNCE_OF_INVITATION || !facts_is(&o->dir.work, FACT_OPENED) ||
	    facts_is(&o->dir.work, FACT_CODES_ACCOUNTED))
		return ST_OK;
	/* The mail server's acceptance must be recorded first, because that removes the mark. */
	if (o->conductor.chain.election == NULL ||
	    (o->outbox.sender.is_busy && o->outbox.entry.member == id->member))
		return ST_AGAIN;
	if ((st = read_members(job, fault)) != ST_OK || !is_unreached(&job->r, id))
		return st;
	if (b->deserves_retry && retries < BOUNCE_RETRIES_MAX) {
		m.retry_at = bounce_retry_time(retries, online_closes(o));
		m.is_told = retries > 0;
	}
	o->needs_backup = true;
	st = dir_mark(&o->dir.work, fault, DUE_FILE);
	return st == ST_OK ? save_mark(&o->dir, id->member, &m, fault) : st;
}

/* --- marked members --------------------------------------------------------------------------- */

/* If the election keeps its codes, compose.c sends the invitation itself instead. Otherwise only
 * the member's own request replaces it. */
static enum status queue_link(const struct online *o, size_t index, const struct member *who,
                              struct fault *fault)
{
	char closes[WORDS_MOMENT];
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	online_time_in_words(closes, o, online_closes(o));
	(void)fprintf(d.f, words_in(o->language, "You are invited to vote, but our first email did not "
	              "reach you. To get the voting link for %s, open this page and press its "
	              "button:\n\n"), members_name(who));
	st = lost_links_put_personal(d.f, o, index, who, fault);
	(void)fputs("\n\n", d.f);
	(void)fprintf(d.f, words_in(o->language, "Voting closes: %s"), closes);
	(void)fputs("\n\n", d.f);
	(void)fprintf(d.f, words_in(o->language, "Help: %s"), o->answer[ANSWER_ORGANISER]);
	return queue_draft(&o->dir, "returned", index + 1, who->address, &d, st, fault);
}

static enum status mail_again(const struct reissue *r, size_t index, struct fault *fault)
{
	const struct member *who = &r->delivery.members.at[index];
	const struct dir *work = &r->o->dir.work;
	const char *counter = FORMAT(RETRIES_FILE, index + 1);
	const enum status st = members_signs_in(who) ?
	                       sign_in_invite(r->o, index + 1, who, false, fault) :
	                       queue_link(r->o, index, who, fault);

	return st != ST_OK ? st : dir_put(work, fault, counter, "%llu",
	                                  (unsigned long long)dir_number(work, counter) + 1);
}

static bool is_marked(struct mark *out, const struct reissue *r, size_t index)
{
	return r->delivery.state[index] == DELIVERY_REFUSED && !reissue_is_removed(r, index) &&
	       read_mark(out, &r->o->dir, index + 1);
}

/* The mail names as many members as fit, and the console has them all. */
static enum status tell_organiser(const struct reissue *r, struct fault *fault)
{
	char list[LIST_BYTES] = "", text[2 * LIST_BYTES];
	char who[MEMBERS_DESCRIPTION_BYTES], reason[FAULT_TEXT_BYTES];
	const struct online *o = r->o;
	size_t count = 0, len = 0;
	struct mark m;
	enum status st;

	for (size_t i = 0; i < r->delivery.members.count; i++) {
		if (!is_marked(&m, r, i) || m.is_told)
			continue;
		count++;
		if (len + sizeof(who) + sizeof(reason) + 8 < sizeof(list) &&
		    bounces_explain(reason, &o->dir, i + 1, o->language))
			len += (size_t)snprintf(list + len, sizeof(list) - len, "\n\n%s\n    %s",
			                        members_describe(who, &r->delivery.members.at[i]), reason);
	}
	if (count == 0)
		return ST_OK;
	(void)snprintf(text, sizeof(text), words_count(o->language,
	               "%zu member did not get the invitation. In the list of members, you can correct "
	               "the address or send a letter instead.%s",
	               "%zu members did not get the invitation. The list of members shows them all. "
	               "There you can correct an address or send a letter instead.%s", count), count,
	               list);
	st = outbox_tell_organiser(o, FORMAT("bounces-%llu", (unsigned long long)clock_unix_min()),
	                           text, fault);
	return st == ST_OK ? dir_mark(&o->dir.work, fault, TOLD_FILE) : st;
}

static enum status attend_to_marks(const struct reissue *r, struct fault *fault)
{
	const struct election_dir *dir = &r->o->dir;
	const uint64_t now = clock_unix_min();
	const uint64_t tell_at = dir_number(&dir->work, TOLD_FILE) + TELL_EVERY_MIN;
	uint64_t due = UINT32_MAX;
	struct mark m;
	enum status st = now >= tell_at ? tell_organiser(r, fault) : ST_OK;

	for (size_t i = 0; st == ST_OK && i < r->delivery.members.count; i++) {
		if (!is_marked(&m, r, i))
			continue;
		if (m.retry_at != 0 && now >= m.retry_at && (st = mail_again(r, i, fault)) == ST_OK)
			m.retry_at = 0;
		m.is_told = m.is_told || now >= tell_at;
		due = !m.is_told && tell_at < due ? tell_at : due;
		due = m.retry_at != 0 && m.retry_at < due ? m.retry_at : due;
		if (st == ST_OK)
			st = save_mark(dir, i + 1, &m, fault);
	}
	return st != ST_OK ? st : dir_put(&dir->work, fault, DUE_FILE, "%llu", (unsigned long long)due);
}

/* A mailbox that forwards to two others can both deliver and bounce. The result must not call such
 * a voter unreached. */
static void unmark_voters(const struct reissue *r)
{
	for (size_t i = 0; i < r->delivery.members.count; i++)
		if (r->has_voted[i] && r->delivery.state[i] == DELIVERY_REFUSED)
			(void)dir_remove(&r->o->dir.work, FORMAT(DELIVERY_BOUNCED, i + 1));
	(void)dir_remove(&r->o->dir.work, DUE_FILE);
}

static enum status review(struct online *o, struct fault *fault)
{
	const uint64_t due = dir_number(&o->dir.work, DUE_FILE);
	const bool is_over = online_phase(o) > ONLINE_OPEN;
	struct reissue r;
	enum status st;

	if (due == 0 || o->conductor.chain.election == NULL ||
	    (!is_over && (clock_unix_min() < due || !lost_links_are_offered(o))))
		return ST_OK;
	if ((st = reissue_borrow(&r, o, fault)) == ST_OK && is_over)
		unmark_voters(&r);
	else if (st == ST_OK)
		st = attend_to_marks(&r, fault);
	reissue_close(&r);
	return st;
}

enum status step_bounces(struct online *o, struct fault *fault)
{
	struct job job = { .o = o };
	enum status st;

	if (!mail_id_has_key(o))
		return ST_OK;
	st = bounce_inbox_read(&(struct bounce_inbox){
		&o->dir.work, &o->hosted->bounce_key, o->hosted->account_version, online_closes(o),
		take_report, &job }, fault);
	if (job.r.o != NULL)
		reissue_close(&job.r);
	return st == ST_OK ? review(o, fault) : st;
}
