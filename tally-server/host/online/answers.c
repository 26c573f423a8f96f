/*
 * answers.c: the organiser's settings, and the check of each: see online.h.
 */
#include "tally-server/host/online/online.h"

#include "common/base/clock.h"
#include "common/text/fold.h"
#include "common/text/hex.h"
#include "common/text/moment.h"
#include "common/text/number.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "crypto/rng.h"
#include "tally-server/host/online/members.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

enum { ORIGIN_BYTES_MAX = 64, NUMBER_MAX = 65535, NAME_BYTES_MAX = 100, CODE_TRIES = 3 };
enum { MAILS_MAX = 1000000 };

#define HOST_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789.-"
static const char LOOPBACK[] = "http://127.0.0.1:";

bool online_is_rehearsal(const struct online *o)
{
	return strncmp(o->answer[ANSWER_ADDRESS], LOOPBACK, strlen(LOOPBACK)) == 0;
}

static enum status check_number(struct online *o, enum answer which, struct fault *fault)
{
	const char *text = o->answer[which];
	uint64_t number;

	if (number_decode(&number, text, strlen(text), NUMBER_MAX) == ST_OK && number > 0)
		return ST_OK;
	return fault_set(fault, ST_FORMAT, "\"%s\" is not a number from 1 to %u", text, NUMBER_MAX);
}

/* "" means no limit. */
static enum status check_limit(struct online *o, enum answer which, struct fault *fault)
{
	const char *text = o->answer[which];
	uint64_t number;

	if (text[0] == '\0' ||
	    (number_decode(&number, text, strlen(text), MAILS_MAX) == ST_OK && number > 0))
		return ST_OK;
	return fault_set(fault, ST_FORMAT, "\"%s\" is not a number from 1 to %u", text, MAILS_MAX);
}

/* "smtp.example.org" or "smtp.example.org:465". */
static bool is_host(const char *text)
{
	const char *rest = text + strspn(text, HOST_CHARACTERS);
	uint64_t port;

	return rest != text && strchr(".-", text[0]) == NULL &&
	       (rest[0] == '\0' ||
	        (rest[0] == ':' &&
	         number_decode(&port, rest + 1, strlen(rest + 1), NUMBER_MAX) == ST_OK && port > 0));
}

static void make_lower_case(char *text)
{
	for (; *text != '\0'; text++)
		if (*text >= 'A' && *text <= 'Z')
			*text = (char)(*text - 'A' + 'a');
}

static enum status check_address(struct online *o, enum answer which, struct fault *fault)
{
	char *origin = o->answer[which], host[TALK_LINE];
	const char *scheme = online_is_rehearsal(o) ? "http://" : "https://";
	size_t len;
	enum status st;

	make_lower_case(origin);
	(void)snprintf(host, sizeof(host), "%s",
	               origin + (strncmp(origin, scheme, strlen(scheme)) == 0 ? strlen(scheme) : 0));
	if ((len = strlen(host)) > 0 && host[len - 1] == '/')
		host[--len] = '\0';
	if (!is_host(host) || strlen(scheme) + len > ORIGIN_BYTES_MAX) {
		(void)fault_set(fault, ST_FORMAT, "\"%s\" is not a valid server address", origin);
		fault_next(fault, "Give this server's name, such as vote.example.org.");
		return ST_FORMAT;
	}
	(void)snprintf(origin, TALK_LINE, "%s%.*s", scheme, (int)len, host);
	if ((st = web_configure(o, fault)) == ST_OK && o->is_system)
		st = web_install(o, fault);
	return st;
}

static enum status check_email(struct online *o, enum answer which, struct fault *fault)
{
	char address[MAIL_ADDRESS_BYTES];

	if (!mail_address(address, o->answer[which]))
		return fault_set(fault, ST_FORMAT, "\"%s\" is not an email address", o->answer[which]);
	memcpy(o->answer[which], address, sizeof(address));
	return ST_OK;
}

static enum status check_mail_server(struct online *o, enum answer which, struct fault *fault)
{
	make_lower_case(o->answer[which]);
	if (o->answer[which][0] == '\0' || is_host(o->answer[which]))
		return ST_OK;
	return fault_set(fault, ST_FORMAT, "\"%s\" is not a valid server address", o->answer[which]);
}

static enum status confirm_mail(const struct online *o, struct fault *fault)
{
	char text[ONLINE_TEXT], number[16], typed[TALK_LINE];
	uint32_t random;
	enum status st;

	rng_bytes(&random, sizeof(random));
	(void)snprintf(number, sizeof(number), "%06u", random % 1000000);
	(void)snprintf(text, sizeof(text), talk_word("Kalpis can send mail. Your test number is %s."),
	               number);
	if ((st = outbox_configure(o, fault)) != ST_OK || (st = outbox_test(o, text, fault)) != ST_OK ||
	    !o->is_asking)
		return st;
	for (int i = 0; i < CODE_TRIES; i++) {
		if (talk_ask(typed, "Type the number that was just mailed to you") != ST_OK)
			return talk_interrupted(fault);
		if (strcmp(typed, number) == 0)
			return ST_OK;
	}
	return fault_set(fault, ST_AGAIN, "that is not the number in the mail");
}

static enum status check_organiser(struct online *o, enum answer which, struct fault *fault)
{
	enum status st = check_email(o, which, fault);

	if (st == ST_OK && (st = confirm_mail(o, fault)) != ST_OK && st != ST_DENIED)
		for (enum answer a = ANSWER_FROM; a < ANSWER_ORGANISER; a++)
			answer_forget(a);
	return st;
}

static enum status check_members(struct online *o, enum answer which, struct fault *fault)
{
	return members_import(o, o->answer[which], fault);
}

static enum status check_minimum(struct online *o, enum answer which, struct fault *fault)
{
	enum status st = check_number(o, which, fault);

	if (st == ST_OK && strtoull(o->answer[which], NULL, 10) > store_number("listed"))
		return fault_set(fault, ST_FORMAT, "the minimum is larger than the number of members");
	return st;
}

static void use_zone(const char *zone)
{
	(void)setenv("TZ", zone[0] == '\0' ? "UTC" : zone, 1);
	clock_find_zone();
}

static enum status check_zone(struct online *o, enum answer which, struct fault *fault)
{
	const char *zone = o->answer[which];
	char path[LIMIT_PATH_BYTES];

	if (strcmp(zone, "UTC") != 0 &&
	    (strchr(zone, '.') != NULL ||
	     file_join(path, sizeof(path), "/usr/share/zoneinfo", zone) != ST_OK ||
	     !file_is_there(path) || file_is_folder(path))) {
		(void)fault_set(fault, ST_FORMAT, "\"%s\" is not a time zone", zone);
		fault_next(fault, "Give a name such as Europe/Berlin or America/New_York.");
		return ST_FORMAT;
	}
	use_zone(zone);
	return ST_OK;
}

enum status answer_moment(uint32_t *minutes, const char *text, struct fault *fault)
{
	char as_utc[TALK_LINE + 1];
	unsigned int readings = 0;
	uint32_t local;

	if (moment_read(minutes, text) == ST_OK)
		return ST_OK;
	(void)snprintf(as_utc, sizeof(as_utc), "%sZ", text);
	if (moment_read(&local, as_utc) != ST_OK || local < 2 * DAY_MIN)
		return fault_set(fault, ST_FORMAT, "\"%s\" is not a time like 2027-03-01 12:00", text);
	for (int side = -1; side <= 1; side += 2) {
		int ahead = clock_ahead_here((uint64_t)((int64_t)local + (int64_t)side * DAY_MIN));
		uint32_t utc = (uint32_t)((int64_t)local - ahead);

		if (clock_ahead_here(utc) == ahead && (readings == 0 || utc != *minutes)) {
			*minutes = utc;
			readings++;
		}
	}
	if (readings == 1)
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT, "the clocks change at %s, so that time is skipped or "
	                "repeated", text);
	fault_next(fault, "Choose another hour.");
	return ST_FORMAT;
}

uint32_t answer_time(const struct online *o, enum answer which)
{
	uint32_t minutes;

	return answer_moment(&minutes, o->answer[which], NULL) == ST_OK ? minutes : 0;
}

static enum status check_time(struct online *o, enum answer which, struct fault *fault)
{
	uint32_t minutes;
	enum status st;

	if (which == ANSWER_OPENS && o->answer[which][0] == '\0')
		return ST_OK;
	if ((st = answer_moment(&minutes, o->answer[which], fault)) != ST_OK)
		return st;
	if (minutes <= clock_unix_min())
		return fault_set(fault, ST_FORMAT, "%s is in the past", o->answer[which]);
	if (which == ANSWER_CLOSES && minutes <= answer_time(o, ANSWER_OPENS))
		return fault_set(fault, ST_FORMAT, "voting must close after it opens");
	return ST_OK;
}

bool answer_trustee(const struct online *o, unsigned int trustee, char name[static TALK_LINE],
                    char address[static MAIL_ADDRESS_BYTES])
{
	const char *text = o->answer[ANSWER_TRUSTEE_1 + trustee];
	size_t len = strcspn(text, "<");

	while (len > 0 && text[len - 1] == ' ')
		len--;
	(void)snprintf(name, TALK_LINE, "%.*s", (int)len, text);
	return mail_address(address, text) && strchr(text, '<') != NULL && len > 0 &&
	       len <= NAME_BYTES_MAX;
}

static enum status check_trustee(struct online *o, enum answer which, struct fault *fault)
{
	char name[2][TALK_LINE], address[2][MAIL_ADDRESS_BYTES];
	const unsigned int trustee = which - ANSWER_TRUSTEE_1;

	if (!answer_trustee(o, trustee, name[0], address[0]))
		return fault_set(fault, ST_FORMAT, "give a name and an address, like Ruth Okafor "
		                 "<ruth@example.org>");
	for (unsigned int i = 0; i < ONLINE_TRUSTEES; i++)
		if (i != trustee && answer_is_saved(ANSWER_TRUSTEE_1 + i) &&
		    answer_trustee(o, i, name[1], address[1]) &&
		    (fold_is_same(name[0], name[1]) || strcasecmp(address[0], address[1]) == 0))
			return fault_set(fault, ST_DUPLICATE, "each trustee needs a name and an address of "
			                 "their own");
	for (uint16_t i = 0; i < o->form->plan.contests; i++)
		for (uint16_t k = 0; k < o->form->plan.contest[i].options; k++) {
			const char *candidate = o->form->plan.contest[i].option[k].name.in[0];

			if (candidate != NULL && fold_is_same(candidate, name[0]))
				talk_say(TALK_WAIT, "%s is a candidate and should not also be a trustee.", name[0]);
		}
	return ST_OK;
}

static enum status check_page(struct online *o, enum answer which, struct fault *fault)
{
	const char *page = o->answer[which];

	if (page[0] == '\0' || (strncmp(page, "https://", 8) == 0 && strpbrk(page, " #") == NULL))
		return ST_OK;
	return fault_set(fault, ST_FORMAT, "the page's address must begin with https://");
}

static enum status check_recovery_key(struct online *o, enum answer which, struct fault *fault)
{
	uint8_t key[32];

	if (hex_decode_typed(key, sizeof(key), o->answer[which], strlen(o->answer[which])) != ST_OK)
		return fault_set(fault, ST_FORMAT, "a recovery key has 64 hexadecimal digits");
	hex_encode(o->answer[which], key, sizeof(key));
	return ST_OK;
}

static enum status check_backup(struct online *o, enum answer which, struct fault *fault)
{
	const char *place = o->answer[which];

	if (strcmp(place, "none") == 0)
		return ST_OK;
	/* rsync takes a name for a local path if a slash comes before the first colon. */
	if (place[0] == '-' || (place[0] != '/' && place[strcspn(place, ":/")] != ':'))
		return fault_set(fault, ST_FORMAT, "give a folder like backup@other.example.org:kalpis, "
		                 "or the word none");
	return backup_test(o, fault);
}

const struct question QUESTIONS[ANSWERS] = {
	[ANSWER_PORT] = { "port", "8440", NULL, check_number },
	[ANSWER_ADDRESS] = { "address", NULL, WORDS("At which address will people vote?"),
	                     check_address },
	[ANSWER_FROM] = { "from", NULL, WORDS("From which address is mail sent?"), check_email },
	[ANSWER_SENDMAIL] = { "sendmail", "/usr/sbin/sendmail", NULL, NULL },
	[ANSWER_MAIL_SERVER] = { "mail_server", "", WORDS("Mail server (Enter: this computer's own)"),
	                         check_mail_server },
	[ANSWER_MAIL_USER] = { "mail_user", "", WORDS("User name at the mail server"), NULL },
	[ANSWER_MAIL_PASSWORD] = { "mail_password", "", WORDS("Password at the mail server"), NULL },
	[ANSWER_PER_MINUTE] = { "mails_per_minute", "60", NULL, check_number },
	[ANSWER_PER_HOUR] = { "mails_per_hour", "", WORDS("Most mails in an hour (Enter: no limit)"),
	                      check_limit },
	[ANSWER_PER_DAY] = { "mails_per_day", "", WORDS("Most mails in a day (Enter: no limit)"),
	                     check_limit },
	[ANSWER_ORGANISER] = { "organiser", NULL, WORDS("Your own email address"), check_organiser },
	[ANSWER_MEMBERS] = { "members", NULL, WORDS("Which file lists the members?"), check_members },
	[ANSWER_MINIMUM] = { "minimum", "10", WORDS("Fewest votes for a result (Enter: 10)"),
	                     check_minimum },
	[ANSWER_ZONE] = { "zone", "UTC", WORDS("Time zone (Enter: UTC)"), check_zone },
	[ANSWER_OPENS] = { "opens", "", WORDS("Voting opens (Enter: when the trustees are ready)"),
	                   check_time },
	[ANSWER_CLOSES] = { "closes", NULL, WORDS("Voting closes"), check_time },
	[ANSWER_TRUSTEE_1] = { "trustee1", NULL, WORDS("First trustee"), check_trustee },
	[ANSWER_TRUSTEE_2] = { "trustee2", NULL, WORDS("Second trustee"), check_trustee },
	[ANSWER_TRUSTEE_3] = { "trustee3", NULL, WORDS("Third trustee"), check_trustee },
	[ANSWER_PAGE] = { "trustee_page", "", WORDS("Address of the trustees' page (Enter: this "
	                                            "server)"), check_page },
	[ANSWER_RECOVERY_KEY] = { "recovery_key", NULL, WORDS("Paste the recovery key from where you "
	                                                      "keep it"), check_recovery_key },
	[ANSWER_BACKUP_PORT] = { "backup_port", "22", NULL, check_number },
	[ANSWER_BACKUP] = { "backup", NULL, WORDS("Where do backups go?"), check_backup },
};

static const char *file_of(enum answer which)
{
	return host_name("answers/%s", QUESTIONS[which].key);
}

void answers_load(struct online *o)
{
	for (enum answer a = 0; a < ANSWERS; a++)
		(void)store_get(o->answer[a], TALK_LINE, file_of(a));
	(void)store_get(o->title, sizeof(o->title), "title");
	if (!store_get(o->language, sizeof(o->language), "language"))
		(void)snprintf(o->language, sizeof(o->language), "%s", words_spoken_here());
	use_zone(o->answer[ANSWER_ZONE]);
}

bool answer_is_saved(enum answer which)
{
	return file_is_there(file_of(which));
}

void answer_forget(enum answer which)
{
	(void)unlink(file_of(which));
}

enum status answer_give(struct online *o, enum answer which, const char *value, struct fault *fault)
{
	const struct question *q = &QUESTIONS[which];
	enum text_flaw flaw = text_flaw(value, strlen(value), NULL);
	enum status st;

	if (flaw != TEXT_FINE && flaw != TEXT_NOT_NFC)
		return fault_set(fault, ST_FORMAT, "the answer contains a control character");
	(void)snprintf(o->answer[which], TALK_LINE, "%s",
	               value[0] == '\0' && q->usual != NULL ? q->usual : value);
	if (q->check != NULL && (st = q->check(o, which, fault)) != ST_OK)
		return st;
	return store_put(fault, file_of(which), "%s", o->answer[which]);
}
