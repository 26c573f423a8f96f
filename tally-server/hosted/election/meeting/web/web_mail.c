/*
 * web_mail.c: writes and sends a meeting's messages, within the server's shared rate limit.
 */
#include "tally-server/hosted/election/meeting/web/web_mail.h"

#include "common/base/clock.h"
#include "common/office/auto_record.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/hosted.h"
#include "tally-server/hosted/election/mail/bounce_inbox.h"
#include "tally-server/hosted/election/meeting/round/cards.h"
#include "tally-server/hosted/election/meeting/round/trustees.h"
#include "tally-server/hosted/election/meeting/web/web_folder.h"
#include "tally-server/hosted/election/problems.h"

#include <string.h>

enum { NONE = '-', WAITING = 'w', SENDING = 'b', SENT = 's', REFUSED = 'r' };
enum { RETRY_S = 60, DOUBLINGS_MAX = 6, ATTEMPTS_MAX = 6, LIMIT_PAUSE_S = 5, TEXT_BYTES = 8192 };

const char *web_mail_state(char letter)
{
	return letter == WAITING || letter == SENDING ? "waiting" : letter == SENT ? "sent" :
	       letter == REFUSED ? "refused" : "none";
}

static enum status save(const struct web_chair *c, struct fault *fault)
{
	return dir_put(&c->h->dir.home, fault, WEB_MAILED, "%s", c->mailed);
}

static const char *address_of(const struct web_mail *m, unsigned int card)
{
	const char *address = json_string_value(json_array_get(m->addresses, card));

	return address == NULL ? "" : address;
}

void web_mail_start(struct web_mail *m, struct web_chair *c)
{
	*m = (struct web_mail){ .addresses = json_read(&c->h->dir.home, WEB_ADDRESSES),
	                        .card = MEETING_MEMBERS };
	(void)dir_get(&c->h->dir.home, c->mailed, sizeof(c->mailed), WEB_MAILED);
	for (unsigned int i = 0; i < json_array_size(m->addresses) && i < MEETING_MEMBERS; i++)
		if (c->mailed[i] == '\0' || c->mailed[i] == SENDING)
			c->mailed[i] = address_of(m, i)[0] == '\0' ? NONE : WAITING;
}

void web_mail_stop(struct web_mail *m)
{
	sender_stop(&m->sender);
	json_decref(m->addresses);
}

enum status web_mail_again(struct web_chair *c, unsigned int card, struct fault *fault)
{
	if (c->mailed[card] == NONE || c->mailed[card] == '\0')
		return ST_NOT_FOUND;
	c->mailed[card] = WAITING;
	return save(c, fault);
}

/* The facts by which a bounce is matched to a member's present card. */
static struct bounce_id identify(const struct web_mail *m, const struct meeting *h,
                                 unsigned int card)
{
	const struct bounce_key *key = &h->hosted->bounce_key;
	struct bounce_id id = { .topic = BOUNCE_OF_INVITATION, .member = card + 1,
	                        .recipient = bounce_digest(key, address_of(m, card)),
	                        .sent_s = (uint32_t)clock_unix_s() };
	char code[CREDENTIAL_CODE_TEXT];
	struct fault ignored;   /* without its card, no bounce matches */

	if (meeting_read_card_code(code, h, card, &ignored) == ST_OK)
		id.card = bounce_digest(key, code);
	mem_wipe(code, sizeof(code));
	return id;
}

static enum status submit(struct web_mail *m, const struct meeting *h, const char *to,
                          const char *subject, const char *text, struct fault *fault)
{
	struct sender_settings settings = { .account = h->hosted->mail, .sendmail = "",
	                                    .dir = &h->dir.home };
	struct mail_message message = { .kind = MAIL_NOTICE, .from = h->hosted->from, .to = to,
	                                .subject = subject, .text = text, .unix_s = clock_unix_s() };
	struct mail_envelope *e = NULL;
	const struct dir work = dir_child(&h->dir.home, LAYOUT_WORK);
	struct bounce_id facts = { .member = 0 };
	char id[BOUNCE_ID_TEXT];
	struct dir shared;
	enum status st;

	if (m->card < MEETING_MEMBERS && h->hosted->bounce_key.election != 0) {
		facts = identify(m, h, m->card);
		bounce_id_make(id, &h->hosted->bounce_key, &facts);
		message.id = id;
	}
	if (m->card < MEETING_MEMBERS) {
		message.sender_name = message.organisation = h->title;
		message.heading = talk_word("Your voting card");
		message.origin = h->origin;
		message.language = words_user_language();
		message.button = talk_word("Open my voting card");
	}
	settings.account.origin = h->origin;
	if ((st = dir_open(&shared, h->hosted->throttle_folder, fault)) == ST_OK &&
	    (st = mail_envelope_new(&e, &message, fault)) == ST_OK &&
	    (st = throttle_take(&shared, &h->hosted->limits, m->card < MEETING_MEMBERS, fault)) ==
	        ST_OK)
		st = sender_give(&m->sender, &settings, e, fault);
	if (st == ST_OK && facts.member != 0)
		sent_log_add(&work, &facts, to);
	mail_envelope_free(e);
	return st;
}

static enum status send_link(struct web_mail *m, const struct meeting *h, struct fault *fault)
{
	char code[CREDENTIAL_CODE_TEXT], link[CARD_LINK_BYTES], subject[MEETING_TEXT], text[TEXT_BYTES];
	enum status st = meeting_read_card_code(code, h, m->card, fault);
	size_t len = 0;

	if (st != ST_OK)
		return st;
	meeting_card_link(link, h, code);
	card_link_add_owner(link, h->member[m->card].label);
	(void)snprintf(subject, sizeof(subject), talk_word("Your voting card: %s"), h->title);
	if (meeting_is_practice(h))
		len = (size_t)snprintf(text, sizeof(text), "%s\n\n",
		                       talk_word("REHEARSAL: this is not an election."));
	(void)snprintf(text + len, sizeof(text) - len,
	               talk_word("You are invited to vote at this meeting: %s\nThis is the voting "
	                         "card of %s.\n\nOpen this link during the meeting, in the hall or at "
	                         "home. Each ballot appears when the chair opens the vote:\n%s\n\nTo "
	                         "vote on another device, type this code: %s\n\nAnyone who has your "
	                         "link or code can vote in your place, so do not forward this message "
	                         "or reply to it. If you need help, ask the chair.\n\n%s\n"),
	               h->title, h->member[m->card].label, link, code, meeting_trust_sentence(h, 0));
	len = strlen(text);
	/* Unlike in MAIL_CHECK_STEPS, there is no Start button, and the next vote replaces the page. */
	(void)snprintf(text + len, sizeof(text) - len, "\n%s\n",
	               talk_word("After voting, write down your ballot number. Later, find it in the "
	                         "result.\nOptional check: while the vote is open, open your link on "
	                         "another device. It must show that number. Only then request the "
	                         "first device's check code. Report any problem."));
	st = submit(m, h, address_of(m, m->card), subject, text, fault);
	mem_wipe(code, sizeof(code));
	mem_wipe(link, sizeof(link));
	mem_wipe(text, sizeof(text));
	return st;
}

/* Emails the server's operator if the automatic trustee awaits their approval, as it does for a
 * vote whose weights could reveal somebody's choice. ST_NOT_FOUND: there is no new question. */
static enum status ask_operator(struct web_mail *m, const struct meeting *h, struct fault *fault)
{
	struct auto_question q;
	char text[TEXT_BYTES];
	enum status st;

	if (!auto_record_pending(&q, dir_path(&h->dir.home, LAYOUT_AUTOMATIC).text) ||
	    strcmp(q.id, m->asked) == 0 || clock_unix_s() < m->retry[MEETING_MEMBERS].due_s)
		return ST_NOT_FOUND;
	m->card = MEETING_MEMBERS;
	(void)snprintf(text, sizeof(text), "%s\n%s\n\n%s\n\n    sudo kalpis server approve %s\n",
	               h->title, h->origin, q.text, q.id);
	container_adapt(text, sizeof(text));
	st = submit(m, h, h->hosted->operator_address, talk_word("A meeting waits for your approval"),
	            text, fault);
	if (st == ST_OK)
		(void)snprintf(m->asked, sizeof(m->asked), "%s", q.id);
	return st;
}

/* Starts the next email. Cards are tried in rotation, so that one deferred email does not hold up
 * the others. */
static enum status send_next(struct web_mail *m, struct web_chair *c, struct fault *fault)
{
	const uint64_t now_s = clock_unix_s();
	const struct dir work = dir_child(&c->h->dir.home, LAYOUT_WORK);
	enum status st = ask_operator(m, c->h, fault);
	struct bounce_pauses pauses;

	if (dir_has(&c->h->hosted->folder, HOSTED_UNREACHED))
		return st;
	bounce_pauses_read(&pauses, &work);
	for (unsigned int i = 1; i <= MEETING_MEMBERS && st == ST_NOT_FOUND; i++) {
		const unsigned int card = m->card == MEETING_MEMBERS ? i - 1 :
		                                                       (m->card + i) % MEETING_MEMBERS;

		if (c->mailed[card] != WAITING || now_s < m->retry[card].due_s ||
		    bounce_pauses_hold(&pauses, address_of(m, card)))
			continue;
		m->card = card;
		if ((st = send_link(m, c->h, fault)) == ST_OK || st == ST_FORMAT)
			c->mailed[card] = st == ST_OK ? SENDING : REFUSED;
	}
	return st;
}

/* Counts a failure, and returns when to try again: after one minute, two, four, and so on. */
static uint64_t back_off(unsigned int *count)
{
	const uint64_t wait_s = (uint64_t)RETRY_S << (*count < DOUBLINGS_MAX ? *count : DOUBLINGS_MAX);

	++*count;
	return clock_unix_s() + wait_s;
}

/* Every attempt uses up the server's shared limit, so an email that is deferred too often counts as
 * refused. */
static void take_result(struct web_mail *m, struct web_chair *c, enum smtp_verdict verdict)
{
	struct web_mail_retry *retry = &m->retry[m->card];
	const bool is_refused = verdict == SMTP_BAD_ADDRESS || verdict == SMTP_REJECTED ||
	                        (verdict == SMTP_DEFERRED && retry->deferrals + 1 == ATTEMPTS_MAX);
	struct fault ignored;   /* at worst, the email is repeated after a restart */

	if (verdict == SMTP_ACCEPTED || is_refused) {
		*retry = (struct web_mail_retry){ .deferrals = 0 };
		m->failures = 0;
	} else if (verdict == SMTP_DEFERRED) {
		retry->due_s = back_off(&retry->deferrals);
		m->paused_until_s = clock_unix_s() + LIMIT_PAUSE_S;
	} else {
		m->paused_until_s = back_off(&m->failures);
	}
	if (m->card == MEETING_MEMBERS) {
		if (verdict != SMTP_ACCEPTED && !is_refused)
			m->asked[0] = '\0';
	} else if (c->mailed[m->card] == SENDING) {   /* otherwise it was queued again meanwhile */
		c->mailed[m->card] = verdict == SMTP_ACCEPTED ? SENT : is_refused ? REFUSED : WAITING;
		(void)save(c, &ignored);
	}
}

struct mailing {
	struct web_mail *m;
	struct web_chair *c;
};

/* A meeting keeps its codes, so a retry has the same link. */
static enum status take_bounce(void *context, const struct bounce *b, const struct bounce_id *id,
                               struct fault *fault)
{
	const struct mailing *to = context;
	const unsigned int card = id->member - 1;

	if (card >= MEETING_MEMBERS || to->c->mailed[card] != SENT ||
	    id->card != identify(to->m, to->c->h, card).card)
		return ST_OK;
	to->c->mailed[card] = REFUSED;
	if (b->deserves_retry && to->m->bounces[card] < BOUNCE_RETRIES_MAX) {
		to->c->mailed[card] = WAITING;
		to->m->retry[card].due_s = 60 * bounce_retry_time(to->m->bounces[card]++, 0);
	}
	return save(to->c, fault);
}

/* The console shows the saved problem, and the monitor mails it. */
static void read_bounces(struct web_mail *m, struct web_chair *c)
{
	const struct dir work = dir_child(&c->h->dir.home, LAYOUT_WORK);
	const struct hosted *hosted = c->h->hosted;
	struct problems found = { 0 }, saved = { 0 };
	enum problem_kind kind;
	struct fault cause;

	if (hosted->bounce_key.election == 0 || bounce_inbox_read(&(struct bounce_inbox){
			&work, &hosted->bounce_key, hosted->account_version, 0, take_bounce,
			&(struct mailing){ m, c } }, &cause) != ST_OK)
		return;   /* the reports stay for the next step */
	problems_load(&saved, &work);
	if ((kind = bounce_inbox_add_problem(&found, &work)) == PROBLEM_KINDS)
		(void)dir_remove(&work, PROBLEMS_FILE);
	else if (saved.of[kind].since == 0)
		problems_save(&found, &work);
}

bool web_mail_step(struct web_mail *m, struct web_chair *c)
{
	struct smtp_result result;
	struct fault ignored;   /* the chair sees that the links are still waiting */
	enum status st;

	if (m->sender.is_busy) {
		if (!sender_take(&m->sender, &result, 0))
			return true;
		take_result(m, c, result.verdict);
	}
	if (hosted_follow_account(c->h->hosted)) {
		m->failures = 0;
		m->paused_until_s = 0;
	}
	if (c->h->has_cards)
		read_bounces(m, c);
	if (!c->h->has_cards || clock_unix_s() < m->paused_until_s)
		return false;
	if ((st = send_next(m, c, &ignored)) != ST_OK && st != ST_NOT_FOUND && st != ST_FORMAT)
		m->paused_until_s = clock_unix_s() + LIMIT_PAUSE_S;
	return st == ST_OK;
}
