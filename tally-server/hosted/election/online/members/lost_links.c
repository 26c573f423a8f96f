/*
 * lost_links.c: lets a member replace a lost voting link. It publishes the web pages for that,
 * mails a confirmation link, and requests a new code when the member confirms.
 *
 * Each confirmation link is recorded in the file `links/HASH`, where HASH is the hash of its token.
 * The file holds the time of mailing, the member's index and the hash of the email address. The
 * empty file `renew-HASH` in the public folder tells the gateway that the link is valid.
 *
 * Reminders have a link for every member, so their tokens are derived from one secret instead.
 */
#include "tally-server/hosted/election/online/members/lost_links.h"

#include "common/text/hex.h"
#include "common/words/words.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/html.h"
#include "tally-server/hosted/election/online/members/reissue.h"
#include "tally-server/hosted/election/online/members/sign_in.h"
#include "tally-server/hosted/election/pictures/election_pictures.h"
#include "tally-server/officer/cards/bulk.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { TOKEN_BYTES = 16, INBOX_FILES_MAX = 4096, SHARING_MAX = 10 };
enum { RENEWALS_MAX = 3 };   /* per member, as the manifest limits the total of replacements */

#define ASKED     "lost-"

struct digest {
	char text[2 * HASH256_BYTES + 1];
};

/* Returns the hex hash of an email address or a token, which is converted to lower case first. */
static struct digest digest_of(const char *text)
{
	char lower[MAIL_ADDRESS_BYTES];
	uint8_t hash[HASH256_BYTES];
	struct digest d;
	size_t len = 0;

	for (; text[len] != '\0' && len < sizeof(lower); len++)
		lower[len] = (char)tolower((unsigned char)text[len]);
	hash256(hash, lower, len);
	hex_encode(d.text, hash, sizeof(hash));
	mem_wipe(lower, sizeof(lower));
	return d;
}

bool lost_links_are_offered(const struct online *o)
{
	return !o->is_test && online_phase(o) == ONLINE_OPEN && facts_is(&o->dir.work, FACT_OPENED) &&
	       clock_unix_min() < online_closes(o);
}

/* --- pages ------------------------------------------------------------------------------------ */

static const struct page {
	const char *name, *heading, *text, *button;
} PAGES[] = {
	{ "lost-asked.html", WORDS("Please check your mail"),
	  WORDS("If this address is on the list of voters, it will get a mail in a few minutes, but "
	        "only one in a day. Open the link in that mail. Look in your spam folder too."), NULL },
	{ "lost-confirm.html", WORDS("Do you want a new voting link?"),
	  WORDS("Your old link and code will stop working when the new link is sent. If you have "
	        "already voted, your vote stays as it is."), WORDS("Email me a new link") },
	{ "lost-confirmed.html", WORDS("Your request has arrived"),
	  WORDS("In a few minutes you will get a mail with your new link, or one that says what "
	        "happens next."), NULL },
	{ "lost-expired.html", WORDS("This link no longer works"),
	  WORDS("It has already been used, or it is more than a day old."), NULL },
	{ "lost-busy.html", WORDS("Your request could not be saved"),
	  WORDS("Please try again in a few minutes."), NULL },
	/* The gateway offers the pages while this one exists, so it is written last. */
	{ "lost.html", WORDS("Have you lost your voting link?"),
	  WORDS("Type the email address that the organiser has for you."), WORDS("Send me a mail") },
};
enum { PAGES_LEN = sizeof(PAGES) / sizeof(PAGES[0]) };

static void put_page(FILE *f, const struct online *o, const struct page *p)
{
	const char *l = o->language;
	struct brand brand;

	html_put_branded_head(f, l, o->title, o->answer[ANSWER_ORGANISATION],
	                      election_pictures_brand(&brand, &o->dir.work));
	(void)fputs("<main>", f);
	if (p == &PAGES[PAGES_LEN - 1])
		sign_in_put_link(f, o);
	(void)fprintf(f, "<h2>%s</h2>\n<p>%s</p>", words_in(l, p->heading), words_in(l, p->text));
	if (p->button != NULL) {
		(void)fputs("<form method=\"post\">", f);
		if (p == &PAGES[PAGES_LEN - 1])
			(void)fprintf(f, "<p><label>%s<input name=\"address\" inputmode=\"email\" "
			              "autocomplete=\"email\" autocapitalize=\"none\" spellcheck=\"false\" "
			              "maxlength=\"254\" pattern=\".+@.+\" required></label></p>",
			              words_in(l, "Email address"));
		(void)fprintf(f, "<button class=\"go\">%s</button></form>\n", words_in(l, p->button));
	}
	if (strcmp(p->name, "lost-expired.html") == 0)
		(void)fprintf(f, "<p><a href=\"/lost\">%s</a></p>", words_in(l, "Get a new voting link"));
	(void)fprintf(f, "</main><footer><p>%s ", words_in(l, "If you need help, write to:"));
	html_put_text(f, o->answer[ANSWER_ORGANISER]);
	(void)fputs("</footer></html>\n", f);
}

static enum status publish_pages(const struct online *o, struct fault *fault)
{
	enum status st = ST_OK;
	struct draft d;

	for (size_t i = 0; st == ST_OK && i < PAGES_LEN; i++)
		if ((st = draft_open(&d, fault)) == ST_OK) {
			put_page(d.f, o, &PAGES[i]);
			st = draft_save(&d, &o->dir.public, PAGES[i].name, FILE_PUBLIC, fault);
		}
	return st;
}

/* --- links ------------------------------------------------------------------------------------ */

static enum status make_link(FILE *mail, const struct online *o, size_t index,
                             const struct member *who, struct fault *fault)
{
	char token[2 * TOKEN_BYTES + 1];
	struct digest d;
	enum status st;

	format_random_hex(token, TOKEN_BYTES);
	d = digest_of(token);
	if (who->name[0] != '\0')
		(void)fprintf(mail, "%s:\n", who->name);
	(void)fprintf(mail, "%s/lost/%s\n\n", o->answer[ANSWER_ADDRESS], token);
	mem_wipe(token, sizeof(token));
	st = dir_put(&o->dir.work, fault, FORMAT(STATE_LINKS "/%s", d.text), "%llu %zu %s",
	             (unsigned long long)clock_unix_min(), index, digest_of(who->address).text);
	return st != ST_OK ? st :
	       dir_write(&o->dir.public, fault, FORMAT(STATE_RENEW "%s", d.text), "", 0, FILE_PUBLIC);
}

/* The token changes with the member's address, and with each use.  "": there was no reminder. */
static struct digest reminder_token(const struct online *o, size_t index, const struct member *who)
{
	struct digest secret, token = { "" };
	uint8_t hash[HASH256_BYTES];
	char renewals[24];
	struct hash h;

	if (!dir_get(&o->dir.work, secret.text, sizeof(secret.text), STATE_LINK_SECRET))
		return token;
	(void)dir_get(&o->dir.work, renewals, sizeof(renewals), FORMAT(STATE_RENEWALS, index + 1));
	hash256_purpose(&h, "reminder-link");
	hash_field_text(&h, secret.text);
	hash_field_text(&h, FORMAT("%zu %s", index, renewals));
	hash_field_text(&h, who->address);
	hash256_final(&h, hash);
	hex_encode(token.text, hash, TOKEN_BYTES);
	mem_wipe(&secret, sizeof(secret));
	return token;
}

enum status lost_links_put_personal(FILE *mail, const struct online *o, size_t index,
                                    const struct member *who, struct fault *fault)
{
	struct digest token;
	const char *mark;
	enum status st = ST_OK;

	if (!facts_is(&o->dir.work, FACT_LINK_SECRET)) {
		format_random_hex(token.text, TOKEN_BYTES);
		st = dir_put(&o->dir.work, fault, STATE_LINK_SECRET, "%s", token.text);
	}
	token = reminder_token(o, index, who);
	mark = FORMAT(STATE_RENEW "%s", digest_of(token.text).text);
	(void)fprintf(mail, "%s/lost/%s", o->answer[ANSWER_ADDRESS], token.text);
	mem_wipe(&token, sizeof(token));
	if (st != ST_OK || dir_has(&o->dir.public, mark))
		return st;
	st = bulk_write(dir_path(&o->dir.public, mark).text, "", 0, FILE_PUBLIC);
	return st == ST_OK ? st : dir_refuse(&o->dir.public, fault, st, mark);
}

static void drop_link(const struct online *o, const char *digest)
{
	(void)dir_remove(&o->dir.public, FORMAT(STATE_RENEW "%s", digest));
	(void)dir_remove(&o->dir.work, FORMAT(STATE_LINKS "/%s", digest));
}

static void drop_old_links(const struct online *o)
{
	struct file_names links;

	if (dir_list_all(&o->dir.work, STATE_LINKS, &links, ONLINE_FILES_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < links.count; i++) {
		char record[128];

		(void)dir_get(&o->dir.work, record, sizeof(record),
		              FORMAT(STATE_LINKS "/%s", links.name[i]));
		if (clock_unix_min() >= strtoull(record, NULL, 10) + DAY_MIN)
			drop_link(o, links.name[i]);
	}
	file_names_free(&links);
}

/* Members who share the address get one mail, with a link for each.  first is the first of them. */
static enum status mail_links(const struct reissue *r, size_t first, const char *key,
                              struct fault *fault)
{
	const struct members *m = &r->delivery.members;
	const struct online *o = r->o;
	const char *to = m->at[first].address;
	struct draft d;
	enum status st;

	if ((st = dir_make(&o->dir.work, fault, STATE_LINKS, FILE_PRIVATE)) != ST_OK ||
	    (st = draft_open(&d, fault)) != ST_OK)
		return st;
	(void)fprintf(d.f, "%s\n\n", words_in(o->language, "Somebody asked for a new voting link for "
	              "this address. If that was you, open this page within a day and press its "
	              "button:"));
	for (size_t i = first, count = 0; st == ST_OK && i < m->count && count < SHARING_MAX; i++)
		if (strcasecmp(m->at[i].address, to) == 0 && !reissue_is_removed(r, i) &&
		    !members_signs_in(&m->at[i])) {
			st = make_link(d.f, o, i, &m->at[i], fault);
			count++;
		}
	(void)fputs(words_in(o->language, "If it was not you, do nothing. Your voting link stays "
	                     "valid."), d.f);
	st = queue_draft(&o->dir, "link", first + 1, to, &d, st, fault);
	return st == ST_OK ? queue_key_mark(&o->dir, key, fault) : st;
}

/* A member who signs in needs no new code, and gets the invitation again. */
static enum status serve_request(const struct reissue *r, size_t index, const char *name,
                                 struct fault *fault)
{
	const struct member *who = &r->delivery.members.at[index];
	const char *key = FORMAT("lost-signin-%zu", index + 1);
	enum status st;

	if (clock_unix_min() < queue_key_time(&r->o->dir, members_signs_in(who) ? key : name) + DAY_MIN)
		return ST_OK;
	if (!members_signs_in(who))
		return mail_links(r, index, name, fault);
	st = sign_in_invite(r->o, index + 1, who, false, fault);
	return st == ST_OK ? queue_key_mark(&r->o->dir, key, fault) : st;
}

static int compare_names(const void *name, const void *entry)
{
	return strcmp(name, *(char *const *)entry);
}

static enum status serve_requests(const struct reissue *r, const struct file_names *inbox,
                                  struct fault *fault)
{
	const struct members *m = &r->delivery.members;
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < m->count; i++) {
		const char *name = FORMAT(ASKED "%s", digest_of(m->at[i].address).text);

		if (m->at[i].address[0] != '\0' &&
		    bsearch(name, (const void *)inbox->name, inbox->count, sizeof(inbox->name[0]),
		            compare_names) != NULL && !reissue_is_removed(r, i))
			st = serve_request(r, i, name, fault);
	}
	return st;
}

/* --- confirmations ---------------------------------------------------------------------------- */

/* Mails the member the outcome of the request. st is the status that reissue_change returned. */
static enum status tell_member(const struct reissue *r, size_t index, enum status st, uint64_t due,
                               struct fault *fault)
{
	const struct online *o = r->o;
	char text[ONLINE_TEXT], when[WORDS_MOMENT];

	online_time_in_words(when, o, due);
	if (st == ST_VOTED)
		(void)snprintf(text, sizeof(text), words_in(o->language, "Your voting code has already "
		               "been used to vote, so you get no new one. If you have not voted, write to "
		               "%s at once."), o->answer[ANSWER_ORGANISER]);
	else if (st != ST_OK)
		(void)snprintf(text, sizeof(text), words_in(o->language, "Your voting link cannot be "
		               "replaced automatically. Please write to %s."), o->answer[ANSWER_ORGANISER]);
	else if (due <= clock_unix_min())
		(void)snprintf(text, sizeof(text), "%s",
		               words_in(o->language, "Your voting link is being sent in a separate mail."));
	else
		(void)snprintf(text, sizeof(text), words_in(o->language, "Your new voting link will be "
		               "sent on %s. Until then your old link still works."), when);
	return queue_for_member(&o->dir, "renewal", index + 1, r->delivery.members.at[index].address,
	                        text, fault);
}

/* Returns the index of the member whose token has this digest, or SIZE_MAX. A link is void if the
 * member has got another address since it was mailed. */
static size_t find_owner(bool *is_reminder, const struct reissue *r, const char *digest)
{
	const struct members *m = &r->delivery.members;
	char record[128], *at = record;
	uint64_t mailed;
	size_t index;

	*is_reminder = !dir_get(&r->o->dir.work, record, sizeof(record),
	                        FORMAT(STATE_LINKS "/%s", digest));
	if (*is_reminder && dir_has(&r->o->dir.public, FORMAT(STATE_RENEW "%s", digest)))
		for (size_t i = 0; i < m->count; i++)
			if (strcmp(digest_of(reminder_token(r->o, i, &m->at[i]).text).text, digest) == 0)
				return i;
	mailed = strtoull(at, &at, 10);
	index = strtoul(at, &at, 10);
	return clock_unix_min() < mailed + DAY_MIN && index < m->count &&
	       strcmp(at + (*at == ' '), digest_of(m->at[index].address).text) == 0 ? index : SIZE_MAX;
}

/* A request from a reminder's link gets no acknowledgement, so it skips the daily batch. */
static enum status confirm(struct reissue *r, const char *token, struct fault *fault)
{
	const struct dir *work = &r->o->dir.work;
	const struct digest d = digest_of(token);
	struct reissue_outcome outcome = { .due = 0 };
	bool is_reminder;
	const size_t index = find_owner(&is_reminder, r, d.text);
	const char *counter = FORMAT(STATE_RENEWALS, index + 1);
	uint64_t renewals;
	enum status st;

	if (index == SIZE_MAX || members_signs_in(&r->delivery.members.at[index])) {
		drop_link(r->o, d.text);
		return ST_OK;
	}
	renewals = dir_number(work, counter);
	st = renewals >= RENEWALS_MAX && !r->has_voted[index] ?
	         ST_QUOTA :
	         reissue_change(r, &outcome, index, "", NULL, is_reminder && r->o->hosted == NULL,
	                        fault);
	if (st != ST_OK && st != ST_VOTED && st != ST_QUOTA && st != ST_NOT_FOUND)
		return st;
	if ((st != ST_OK || !is_reminder) &&
	    (st = tell_member(r, index, st, outcome.due, fault)) != ST_OK)
		return st;
	drop_link(r->o, d.text);
	drop_link(r->o,
	          digest_of(reminder_token(r->o, index, &r->delivery.members.at[index]).text).text);
	st = dir_put(work, fault, counter, "%llu", (unsigned long long)renewals + 1);
	return st == ST_OK ? reissue_refresh(r, fault) : st;
}

/* --- the step --------------------------------------------------------------------------------- */

static bool has_prefix(const char *name, const char *prefix)
{
	return strncmp(name, prefix, strlen(prefix)) == 0;
}

static bool is_request(const char *name)
{
	return has_prefix(name, ASKED) || has_prefix(name, STATE_RENEW);
}

static enum status serve(struct online *o, const struct file_names *inbox, struct fault *fault)
{
	struct reissue r;
	enum status st = reissue_borrow(&r, o, fault);

	for (size_t i = 0; st == ST_OK && i < inbox->count; i++)
		if (has_prefix(inbox->name[i], STATE_RENEW)) {
			st = confirm(&r, inbox->name[i] + strlen(STATE_RENEW), fault);
			o->needs_backup = true;
		}
	if (st == ST_OK)
		st = serve_requests(&r, inbox, fault);
	reissue_close(&r);
	return st;
}

enum status step_lost_links(struct online *o, struct fault *fault)
{
	const bool is_offered = lost_links_are_offered(o);
	bool has_requests = false;
	struct file_names inbox;
	enum status st = is_offered ? publish_pages(o, fault) : ST_OK;

	if (st != ST_OK || o->conductor.chain.election == NULL)
		return st;
	if (!is_offered)
		(void)dir_remove(&o->dir.public, PAGES[PAGES_LEN - 1].name);
	drop_old_links(o);
	if (dir_list(&o->dir.inbox, ".", &inbox, INBOX_FILES_MAX) != ST_OK)
		return fault_set(fault, ST_IO, "the trustees' uploads cannot be read");
	for (size_t i = 0; i < inbox.count; i++)
		has_requests = has_requests || is_request(inbox.name[i]);
	if (has_requests && is_offered)
		st = serve(o, &inbox, fault);
	for (size_t i = 0; st == ST_OK && i < inbox.count; i++)
		if (is_request(inbox.name[i]))
			(void)dir_remove(&o->dir.inbox, inbox.name[i]);
	file_names_free(&inbox);
	return st;
}
