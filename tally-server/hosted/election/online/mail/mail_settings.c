/*
 * mail_settings.c: checks a draft's mail, and changes the settings of `kalpis online`.
 *
 * New values are only in o->answer until the test has passed.
 */
#include "tally-server/hosted/election/online/mail/mail.h"

#include "common/base/alloc.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/system/prompts.h"
#include "tally-server/hosted/election/pictures/election_pictures.h"

#include <string.h>
#include <strings.h>

enum { LINES_MAX = 100 };

/* --- samples and checks ----------------------------------------------------------------------- */

enum status mail_sample(char **out, const struct online *o, const struct manifest *m, bool is_html,
                        struct fault *fault)
{
	static const struct print_card SAMPLE = { .code = "XXXX-XXXX-XXXX-XXXX-XXXX-XXXX",
	                                          .print = "XXXX-XXXX-XXXX" };
	char note[ONLINE_TEXT], name[TALK_LINE], address[MAIL_ADDRESS_BYTES];
	struct card trustees[ONLINE_TRUSTEES_MAX];
	struct manifest named = *m;
	struct brand brand;
	struct writer w;

	if ((*out = alloc_zero(MAIL_MESSAGE_BYTES + 1, 1)) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	/* Before the start the manifest has placeholders for the trustees. */
	named.trustees = trustees;
	named.trustees_len = (uint16_t)online_trustees(o);
	for (unsigned int i = 0; i < named.trustees_len; i++) {
		(void)answer_trustee(o, i, name, address);
		(void)snprintf(trustees[i].name, sizeof(trustees[i].name), "%.*s", LIMIT_TEXT_BYTES, name);
	}
	online_quote(note, o->message);
	writer_init(&w, (uint8_t *)*out, MAIL_MESSAGE_BYTES);
	zone_enter(o->answer[ANSWER_ZONE]);
	mail_message_preview(&w, &(struct mail_message){
		.kind = MAIL_CARD, .m = &named, .card = &SAMPLE, .is_online = true, .note = note,
		.origin = is_html ? o->answer[ANSWER_ADDRESS] : NULL,
		.brand = election_pictures_brand(&brand, &o->dir.work),
		.roll.voters = (uint32_t)dir_number(&o->dir.work, STATE_LISTED),
		.organisation = o->answer[ANSWER_ORGANISATION] });
	zone_leave();
	return ST_OK;
}

const char *mail_sender_name(const struct online *o)
{
	return o->hosted == NULL && strchr(o->answer[ANSWER_FROM], '<') != NULL ? "" :
	       o->answer[ANSWER_ORGANISATION];
}

struct mail_roll mail_roll_of(const struct election *e)
{
	const struct roll *roll = election_roll(e);
	struct mail_roll out = { .voters = roll_voters(roll) };

	wordlist_text(out.words, roll->manifest->election_id);
	return out;
}

/* Drops what providers commonly ignore: dots and a "+tag" before the @. */
static const char *mailbox_of(char out[static MAIL_ADDRESS_BYTES], const char *address)
{
	const char *domain = address + strcspn(address, "@");
	size_t len = 0;

	for (const char *p = address; p < domain && *p != '+' && len + 1 < MAIL_ADDRESS_BYTES; p++)
		if (*p != '.')
			out[len++] = *p;
	(void)snprintf(out + len, MAIL_ADDRESS_BYTES - len, "%s",
	               strcasecmp(domain, "@googlemail.com") == 0 ? "@gmail.com" : domain);
	return out;
}

bool mail_is_same_mailbox(const char *a, const char *b)
{
	char x[MAIL_ADDRESS_BYTES], y[MAIL_ADDRESS_BYTES];

	return strcasecmp(mailbox_of(x, a), mailbox_of(y, b)) == 0;
}

bool mail_trustee_is_alias(struct fault *warning, const struct online *o, unsigned int trustee,
                           const char *organiser)
{
	char name[TALK_LINE], own[MAIL_ADDRESS_BYTES], other[MAIL_ADDRESS_BYTES];
	unsigned int i = 0;

	if (!answer_trustee(o, trustee, name, own))
		return false;
	while (i < trustee && !(answer_trustee(o, i, name, other) && mail_is_same_mailbox(own, other)))
		i++;
	if (i < trustee)
		(void)fault_set(warning, ST_DUPLICATE, "the addresses %s and %s seem to be one mailbox",
		                other, own);
	else if (mail_is_same_mailbox(own, organiser) ||
	         mail_is_same_mailbox(own, o->answer[ANSWER_ORGANISER]))
		(void)fault_set(warning, ST_DUPLICATE, "the address %s seems to be the organiser's own",
		                own);
	else
		return false;
	fault_next(warning, "Anyone who gets most of the invitations can read every vote. Choose "
	           "people who are independent of you and of each other.");
	return true;
}

/* --- kalpis online ---------------------------------------------------------------------------- */

/* Looks up a mail setting by its key. The error message does not quote the key, because it could be
 * a password that was typed in the wrong place. */
static enum status find_key(enum answer *out, const char *key, struct fault *fault)
{
	for (*out = ANSWER_FROM; *out <= ANSWER_PER_DAY; ++*out)
		if (strcmp(QUESTIONS[*out].key, key) == 0)
			return ST_OK;
	(void)fault_set(fault, ST_USAGE, "that is not one of the mail settings");
	fault_next(fault, "Use one of these: %s", "from, mail_server, mail_user, mail_password, "
	           "sendmail, mails_per_minute, mails_per_hour, mails_per_day");
	return ST_USAGE;
}

static enum status read_lines(struct online *o, struct fault *fault)
{
	char line[2 * TALK_LINE];
	enum answer which;
	enum status st = ST_OK;

	for (int i = 0; st == ST_OK && i < LINES_MAX && fgets(line, sizeof(line), stdin) != NULL; i++) {
		char *value = line, *key = format_trim(strsep(&value, "="), " \t\r\n");

		if (value == NULL && key[0] == '\0')
			continue;
		if ((st = find_key(&which, value == NULL ? "" : key, fault)) == ST_OK && value != NULL)
			st = answer_try(o, which, format_trim(value, " \t\r\n"), fault);
	}
	mem_wipe(line, sizeof(line));
	return st;
}

static enum status ask_one(struct online *o, enum answer which, struct fault *fault)
{
	const char *question = talk_word(QUESTIONS[which].text);
	char line[TALK_LINE], old[TALK_LINE];
	enum status st;

	memcpy(old, o->answer[which], sizeof(old));
	for (;;) {
		st = which == ANSWER_MAIL_PASSWORD ? prompts_ask_hidden(line, question) :
		                                     talk_ask(line, "%s [%s]", question, old);
		const char *value = line[0] == '\0' ? old : strcmp(line, "-") == 0 ? "" : line;

		if (st != ST_OK || answer_try(o, which, value, fault) == ST_OK)
			break;
		talk_fault(fault);
	}
	mem_wipe(line, sizeof(line));
	mem_wipe(old, sizeof(old));
	return st == ST_OK ? ST_OK : talk_interrupted(fault);
}

static enum status ask_all(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	talk_say(TALK_PLAIN, "Press Enter to keep a setting, or type - to clear it.");
	for (enum answer a = ANSWER_FROM; st == ST_OK && a <= ANSWER_PER_DAY; a++)
		if (QUESTIONS[a].text != NULL &&
		    (a != ANSWER_MAIL_USER || o->answer[ANSWER_MAIL_SERVER][0] != '\0') &&
		    (a != ANSWER_MAIL_PASSWORD || o->answer[ANSWER_MAIL_USER][0] != '\0'))
			st = ask_one(o, a, fault);
	return st;
}

/* Earlier releases kept a second copy of the password in the file `msmtprc`. */
static enum status save(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	int lock;
	enum status st = home_lock(&o->dir, &lock, fault);

	if (st != ST_OK)
		return st;
	if (!facts_is(work, FACT_STARTED))
		st = fault_set(fault, ST_USAGE, "no election has been set up");
	for (enum answer a = ANSWER_FROM; st == ST_OK && a <= ANSWER_PER_DAY; a++)
		if (o->is_saved[a] || o->answer[a][0] != '\0')
			st = answer_save(o, a, fault);
	(void)dir_remove(work, STATE_MSMTPRC);
	if (st == ST_OK && (st = outbox_resume(o, fault)) == ST_OK)
		st = dir_mark(work, fault, STATE_ORDERED);
	file_unlock(lock);
	return st;
}

static enum status test_and_save(struct online *o, const char *success, struct fault *fault)
{
	enum status st = outbox_test(o, success, fault);

	if (st != ST_OK)
		talk_say(TALK_PLAIN, "The old mail settings stay.");
	else if ((st = save(o, fault)) == ST_OK)
		talk_say(TALK_OK, "%s", success);
	return st;
}

/* A change to a sending limit is saved without a test mail, so that a limit can be lowered while
 * the provider refuses all mail. */
enum status mail_settings_change(struct online *o, const char *key, const char *value,
                                 struct fault *fault)
{
	enum answer which = ANSWER_FROM;
	enum status st = key[0] != '\0' ? find_key(&which, key, fault) :
	                 o->is_asking ? ask_all(o, fault) : read_lines(o, fault);

	if (st == ST_OK && which == ANSWER_MAIL_PASSWORD) {
		(void)fault_set(fault, ST_USAGE, "other users could read a password on the command line");
		fault_next(fault, "Run kalpis online password instead.");
		return ST_USAGE;
	}
	if (st != ST_OK || (key[0] != '\0' && (st = answer_try(o, which, value, fault)) != ST_OK))
		return st;
	if (which < ANSWER_PER_MINUTE)
		return test_and_save(o, talk_word("The mail settings work. Mail that was refused is sent "
		                                  "again."), fault);
	if ((st = save(o, fault)) == ST_OK)
		talk_say(TALK_OK, "%s = %s", key, o->answer[which]);
	return st;
}

enum status mail_settings_password(struct online *o, struct fault *fault)
{
	const char *question = talk_word(QUESTIONS[ANSWER_MAIL_PASSWORD].text);
	char line[TALK_LINE] = "";
	enum status st;

	if (o->answer[ANSWER_MAIL_USER][0] == '\0')
		return fault_set(fault, ST_USAGE, "this election sends mail without a password");
	if (o->is_asking ? prompts_ask_hidden(line, question) != ST_OK :
	                   fgets(line, sizeof(line), stdin) == NULL)
		return talk_interrupted(fault);
	line[strcspn(line, "\r\n")] = '\0';
	st = answer_try(o, ANSWER_MAIL_PASSWORD, line, fault);
	mem_wipe(line, sizeof(line));
	return st == ST_OK ? test_and_save(o, talk_word("The new password works."), fault) : st;
}
