/*
 * voter_text.c: words an online election's invitation, and the registrar's mail with a voting card.
 */
#include "tally-server/officer/mail/voter_text.h"

#include "common/define/terms.h"
#include "common/words/date.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/officer/cards/link.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

static const char DO_NOT_FORWARD[] = WORDS("Do not forward this message: it is your vote. Anyone "
                                           "who has it can vote in your place.");
static const char REMINDER[] = WORDS("This reminder goes to all voters. If you have already voted, "
                                     "there is nothing more to do.");

__attribute__((format(printf, 2, 3)))
static void line(struct writer *w, const char *format, ...)
{
	char text[8 * LIMIT_TEXT_BYTES + MAIL_TRUST_TEXT];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	writer_bytes(w, text, strlen(text));
	writer_u8(w, '\n');
	mem_wipe(text, strlen(text));
}

static bool is_set(const char *text)
{
	return text != NULL && text[0] != '\0';
}

static void put_heading(struct writer *w, const char *heading)
{
	line(w, "\n%s\n" MAIL_HEADING, heading);
}

static void put_hours(struct writer *w, const struct mail_message *message, const char *tag)
{
	const struct manifest *m = message->m;
	char when[WORDS_MOMENT];

	if (m->day.opens != 0 && !message->is_online) {
		(void)words_moment_here(when, tag, m->day.opens);
		line(w, words_in(tag, "Voting opens: %s"), when);
	}
	if (m->day.closes != 0) {
		(void)words_moment_here(when, tag,
		                        message->closes != 0 ? (uint32_t)message->closes :
		                        manifest_has_paper(m) ? m->day.members_close : m->day.closes);
		line(w, words_in(tag, "Voting closes: %s"), when);
	}
}

static void put_link(struct writer *w, const struct manifest *m, uint16_t gateway,
                     const char *code)
{
	char link[CARD_LINK_BYTES];

	card_link(link, m, gateway, code);
	line(w, "%s", link);
	mem_wipe(link, sizeof(link));
}

static void put_other_links(struct writer *w, const struct manifest *m, const char *code,
                            const char *tag)
{
	line(w, "%s", words_in(tag, "If that page does not load, or to check your vote on another "
	                       "device, use another address:"));
	for (uint16_t i = 1; i < m->remote.gateways_len; i++)
		put_link(w, m, i, code);
}

static void put_help(struct writer *w, const struct manifest *m, uint16_t language)
{
	const char *tag = m->languages[language];

	line(w, manifest_has_paper(m) ? words_in(tag, "For help or a paper ballot: %s") :
	     words_in(tag, "Help: %s"), m->remote.help.in[language]);
}

static const char *trust_text(char out[static MAIL_TRUST_TEXT], const char *readers,
                              const struct mail_roll *roll, const char *tag)
{
	char list[LIMIT_TEXT_BYTES], words[LIMIT_TEXT_BYTES];

	(void)snprintf(list, sizeof(list), words_count(tag, "%u person can vote.",
	               "%u people can vote.", roll->voters), roll->voters);
	(void)snprintf(words, sizeof(words), words_in(tag, "This election’s six words: %s"),
	               roll->words[0] != '\0' ? roll->words : "XXXX XXXX XXXX XXXX XXXX XXXX");
	(void)snprintf(out, MAIL_TRUST_TEXT, "%s\n%s %s", readers, list, words);
	return out;
}

const char *mail_trust_text(char out[static MAIL_TRUST_TEXT], const struct manifest *m,
                            const struct mail_roll *roll, const char *tag)
{
	char readers[KEY_HOLDERS_TEXT];

	return trust_text(out, key_holders_reader_sentence(readers, m, tag), roll, tag);
}

/* The page's first screen names the trustees, so a mail only counts them. */
static const char *brief_readers(char out[static KEY_HOLDERS_TEXT], const struct manifest *m,
                                 const char *tag)
{
	if (key_holders_on_one_server(m) >= m->threshold || key_holders_are_partners(m) ||
	    m->threshold < 2)
		return key_holders_reader_sentence(out, m, tag);
	(void)snprintf(out, KEY_HOLDERS_TEXT,
	               words_in(tag, "The website's operator, or %u trustees together, could read "
	                             "your vote."),
	               m->threshold);
	return out;
}

void voter_text_safeguards(struct writer *w, const struct manifest *m, const struct mail_roll *roll,
                           const char *tag)
{
	char trust[MAIL_TRUST_TEXT], readers[KEY_HOLDERS_TEXT], disclosure[TERM_TEXT];
	struct manifest undated = *m;

	put_heading(w, words_in(tag, "Check your vote"));
	line(w, "%s", words_in(tag, MAIL_CHECK_STEPS));
	put_heading(w, words_in(tag, "Privacy"));
	line(w, "%s", trust_text(trust, brief_readers(readers, m, tag), roll, tag));
	undated.claims.announce_by = 0;   /* the voting page gives the date */
	if (is_set(terms_disclosure(disclosure, &undated, tag)))
		line(w, "%s", disclosure);
	if (m->claims.announce_by != 0)
		line(w, "%s", words_in(tag, "The organisers see the result first."));
}

static void put_invitation(struct writer *w, const struct mail_message *message, uint16_t language,
                           bool is_for_html)
{
	const struct manifest *m = message->m;
	const char *tag = m->languages[language];

	if (m->rehearsal)
		line(w, "%s", words_in(tag, "REHEARSAL: this is not an election."));
	if (message->reminder != NULL)
		line(w, "%s", words_in(tag, "Reminder to vote"));
	else if (is_set(message->organisation) && !is_for_html)
		line(w, words_in(tag, "%s invites you to vote."), message->organisation);
	else if (!is_for_html)
		line(w, "%s", words_in(tag, "You are invited to vote."));
	line(w, "\n%s\n" MAIL_TITLE, m->title.in[language]);
	put_hours(w, message, tag);
	writer_u8(w, '\n');
	if (language == 0 && is_set(message->note))
		line(w, "%s", message->note);
	if (message->is_replacement)
		line(w, "%s\n", words_in(tag, "This is a new code. Your earlier code no longer works."));
	if (is_set(message->holder))
		line(w, words_in(tag, "This code is for %s."), message->holder);
	if (!is_for_html)
		line(w, "%s", words_in(tag, "To vote, open this link:"));
	put_link(w, m, 0, message->card->code);
	writer_u8(w, '\n');
	line(w, "%s", words_in(tag, "Do not forward this message: anyone who has it can vote in your "
	                       "place."));
	if (message->reminder != NULL)
		line(w, "%s", words_in(tag, message->reminder));
	put_heading(w, words_in(tag, "Your details"));
	line(w, words_in(tag, "Website: %s"), m->remote.gateways[0]);
	line(w, words_in(tag, "Your voting code: %s"), message->card->code);
	line(w, words_in(tag, "Fingerprint of your code: %s"), message->card->print);
	if (m->remote.gateways_len > 1) {
		put_other_links(w, m, message->card->code, tag);
		line(w, "%s", words_in(tag, MAIL_OTHER_SERVER));
	}
	line(w, words_in(tag, "Lost link: %s/lost"), m->remote.gateways[0]);
	put_help(w, m, language);
	voter_text_safeguards(w, m, &message->roll, tag);
}

static void put_card(struct writer *w, const struct mail_message *message, uint16_t language)
{
	static const struct print_card SAMPLE = { .code = "XXXX-XXXX-XXXX-XXXX-XXXX-XXXX",
	                                          .print = "XXXX-XXXX-XXXX" };
	const struct manifest *m = message->m;
	const struct print_card *card = message->kind == MAIL_CARD ? message->card : &SAMPLE;
	const bool is_reminder = message->kind == MAIL_REMINDER;
	const char *code = is_reminder || message->is_code_apart ? "" : card->code;
	const char *tag = m->languages[language];
	char disclosure[TERM_TEXT];

	line(w, "%s\n", words_in(tag, is_reminder ? REMINDER : DO_NOT_FORWARD));
	if (m->rehearsal)
		line(w, "%s", words_in(tag, "REHEARSAL: this is not an election."));
	line(w, "%s\n" MAIL_TITLE, m->title.in[language]);
	put_hours(w, message, tag);
	line(w, "\n%s", is_reminder ?
	     words_in(tag, "To vote, open this link and type the code from your earlier message:") :
	     message->is_code_apart ? words_in(tag, "To vote, open this link and type your code:") :
	     words_in(tag, "To vote, open this link:"));
	put_link(w, m, 0, code);
	writer_u8(w, '\n');
	if (!is_reminder) {
		line(w, words_in(tag, "Your voting code: %s"), card->code);
		line(w, words_in(tag, "Your card's fingerprint: %s"), card->print);
	}
	if (m->remote.gateways_len > 1)
		put_other_links(w, m, code, tag);
	put_help(w, m, language);
	put_heading(w, words_in(tag, "Check your vote"));
	line(w, "%s", words_in(tag, MAIL_CHECK_STEPS));
	put_heading(w, words_in(tag, "Privacy"));
	line(w, "%s", words_in(tag, "Vote in private. You can vote only once, and you cannot change "
	                       "your vote afterwards."));
	if (is_set(terms_disclosure(disclosure, m, tag)))
		line(w, "%s", disclosure);
}

void voter_text_write(struct writer *w, const struct mail_message *message, uint16_t language,
                      bool is_for_html)
{
	if (message->is_online)
		put_invitation(w, message, language, is_for_html);
	else
		put_card(w, message, language);
}
