/*
 * answers.c: validates, saves and loads the settings of an online election.
 */
#include "tally-server/hosted/election/online/online.h"

#include "common/base/clock.h"
#include "common/office/key_holders.h"
#include "common/text/fold.h"
#include "common/text/moment.h"
#include "common/text/number.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/accounts/identifier.h"
#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/partners/partner_list.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { ORIGIN_BYTES_MAX = 64, NUMBER_MAX = 65535, NAME_BYTES_MAX = 100 };
enum { MAILS_MAX = 1000000, SERVER_MINIMUM = 5 };

#define HOST_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789.-"
static const char LOOPBACK[] = "http://127.0.0.1:";

/* A limit for an hour or a day may be "", which means that there is none. */
static enum status check_number(struct online *o, enum answer which, struct fault *fault)
{
	const bool is_limit = which == ANSWER_PER_HOUR || which == ANSWER_PER_DAY;
	const unsigned int most = is_limit ? MAILS_MAX : NUMBER_MAX;
	const char *text = o->answer[which];
	uint64_t number;

	if ((is_limit && text[0] == '\0') ||
	    (number_decode(&number, text, strlen(text), most) == ST_OK && number > 0))
		return ST_OK;
	return fault_set(fault, ST_FORMAT, "\"%s\" is not a number from 1 to %u", text, most);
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

static enum status check_email(struct online *o, enum answer which, struct fault *fault)
{
	char address[MAIL_ADDRESS_BYTES];

	if (!mail_any_address(address, o->answer[which]))
		return fault_set(fault, ST_FORMAT, "\"%s\" is not an email address", o->answer[which]);
	if (which != ANSWER_FROM)   /* the sender keeps its display name */
		memcpy(o->answer[which], address, sizeof(address));
	return ST_OK;
}

static enum status check_mail_server(struct online *o, enum answer which, struct fault *fault)
{
	identifier_fold(o->answer[which]);
	if (o->answer[which][0] == '\0' || is_host(o->answer[which]))
		return ST_OK;
	return fault_set(fault, ST_FORMAT, "\"%s\" is not a valid server address", o->answer[which]);
}

static enum status check_minimum(struct online *o, enum answer which, struct fault *fault)
{
	const bool is_automatic = !online_has_people(o);
	const uint64_t listed = dir_number(&o->dir.work, STATE_LISTED);
	enum status st = check_number(o, which, fault);

	if (st == ST_OK && is_automatic && listed < SERVER_MINIMUM) {
		(void)fault_set(fault, ST_FORMAT, "with fewer than %d members, the result could reveal "
		                "single votes", SERVER_MINIMUM);
		fault_next(fault, "Add members, or let people hold the key.");
		return ST_FORMAT;
	}
	if (st == ST_OK && strtoull(o->answer[which], NULL, 10) > listed)
		return fault_set(fault, ST_FORMAT, "the minimum is larger than the number of members");
	if (st == ST_OK && is_automatic && strtoull(o->answer[which], NULL, 10) < SERVER_MINIMUM)
		return fault_set(fault, ST_FORMAT, "if this server holds the key, the minimum must be at "
		                 "least %d, so that the result does not reveal single votes",
		                 SERVER_MINIMUM);
	return st;
}

/* For a zone without daylight saving time that people often name by mistake, returns the zone that
 * they probably mean. Returns NULL for any other zone. */
static const char *zone_meant(const char *zone)
{
	return strcmp(zone, "EST") == 0 ? "America/New_York" :
	       strcmp(zone, "MST") == 0 ? "America/Denver" :
	       strcmp(zone, "GMT") == 0 || strcmp(zone, "Greenwich") == 0 ? "Europe/London" : NULL;
}

/* A zone such as EST is accepted only if its UTC offset at the given time equals that of the zone
 * which is probably meant (zone_meant). */
static enum status check_daylight_saving(const struct online *o, uint32_t minutes,
                                         struct fault *fault)
{
	const char *zone = o->answer[ANSWER_ZONE], *meant = zone_meant(zone);

	if (meant == NULL || zone_ahead(meant, minutes) == zone_ahead(zone, minutes))
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT, "%s has no daylight saving time, so voting could close an "
	                "hour late", zone);
	fault_next(fault, "Give the zone of your city, such as %s.", meant);
	return ST_FORMAT;
}

static enum status check_zone(struct online *o, enum answer which, struct fault *fault)
{
	const char *zone = o->answer[which];

	if (!zone_is_known(zone)) {
		(void)fault_set(fault, ST_FORMAT, "\"%s\" is not a time zone", zone);
		fault_next(fault, "Give a name such as Europe/Berlin or America/New_York.");
		return ST_FORMAT;
	}
	return ST_OK;
}

enum status answer_moment(const struct online *o, uint32_t *minutes, const char *text,
                          struct fault *fault)
{
	char as_utc[TALK_LINE + 1];
	unsigned int readings = 0;
	uint32_t local;

	if (moment_read(minutes, text) == ST_OK)
		return ST_OK;
	(void)snprintf(as_utc, sizeof(as_utc), "%sZ", text);
	if (moment_read(&local, as_utc) != ST_OK || local < 2 * DAY_MIN)
		return fault_set(fault, ST_FORMAT, "\"%s\" is not a time like 2027-03-01 12:00", text);
	zone_enter(o->answer[ANSWER_ZONE]);
	for (int side = -1; side <= 1; side += 2) {
		int ahead = clock_ahead_here((uint64_t)((int64_t)local + (int64_t)side * DAY_MIN));
		uint32_t utc = (uint32_t)((int64_t)local - ahead);

		if (clock_ahead_here(utc) == ahead && (readings == 0 || utc != *minutes)) {
			*minutes = utc;
			readings++;
		}
	}
	zone_leave();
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

	return answer_moment(o, &minutes, o->answer[which], NULL) == ST_OK ? minutes : 0;
}

static enum status check_time(struct online *o, enum answer which, struct fault *fault)
{
	uint32_t minutes, explicit;
	enum status st;

	if (which == ANSWER_OPENS && o->answer[which][0] == '\0')
		return ST_OK;
	if ((st = answer_moment(o, &minutes, o->answer[which], fault)) != ST_OK)
		return st;
	if (moment_read(&explicit, o->answer[which]) != ST_OK &&
	    (st = check_daylight_saving(o, minutes, fault)) != ST_OK)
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

	if (!online_has_people(o)) {
		const char *origin = o->answer[ANSWER_ADDRESS], *slash = strrchr(origin, '/');
		char host[ORIGIN_BYTES_MAX + 1];

		origin = slash == NULL ? origin : slash + 1;
		(void)snprintf(host, sizeof(host), "%.*s", (int)strcspn(origin, ":"), origin);
		if (online_has_partners(o))
			online_server_host(host, o, trustee);
		key_holders_name(name, host, trustee + 1);
		address[0] = '\0';
		return false;
	}
	while (len > 0 && text[len - 1] == ' ')
		len--;
	(void)snprintf(name, TALK_LINE, "%.*s", (int)len, text);
	return mail_any_address(address, text) && strchr(text, '<') != NULL && len > 0 &&
	       len <= NAME_BYTES_MAX;
}

static enum status check_key_holders(struct online *o, enum answer which, struct fault *fault)
{
	identifier_fold(o->answer[which]);
	if (strcmp(o->answer[which], "people") == 0 || strcmp(o->answer[which], "server") == 0 ||
	    online_has_partners(o))
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT, "\"%s\" does not say who holds the key", o->answer[which]);
	fault_next(fault, "Use one of these: %s", "people, server");
	return ST_FORMAT;
}

/* The answer has the partners' hosts, separated by spaces. */
static enum status check_partners(struct online *o, enum answer which, struct fault *fault)
{
	struct partner_list list;
	struct offer offer;
	enum status st;

	if (!online_has_partners(o))
		return ST_OK;
	partner_list_read(&list, &o->hosted->folder);
	st = offer_name_servers(&offer, o->answer[ANSWER_ADDRESS], o->answer[which], fault);
	for (unsigned int i = 1; st == ST_OK && i < offer.count; i++)
		if (!partner_list_has(&list, offer.servers[i].host))
			st = fault_set(fault, ST_NOT_FOUND, "%s is not one of this server's partners",
			               offer.servers[i].host);
	return st;
}

static enum status check_organisation(struct online *o, enum answer which, struct fault *fault)
{
	return strlen(o->answer[which]) <= 2 * (size_t)NAME_BYTES_MAX ? ST_OK :
	       fault_set(fault, ST_LIMIT, "the answer is too long");
}

static enum status check_trustee(struct online *o, enum answer which, struct fault *fault)
{
	char name[2][TALK_LINE], address[2][MAIL_ADDRESS_BYTES];
	const unsigned int trustee = which - ANSWER_TRUSTEE_1;

	if (!online_has_people(o) || (trustee >= ONLINE_TRUSTEES_MIN && o->answer[which][0] == '\0'))
		return ST_OK;
	if (trustee >= online_trustees(o))
		return fault_set(fault, ST_FORMAT, "the trustee before this one is missing");
	if (!answer_trustee(o, trustee, name[0], address[0]) ||
	    strncmp(name[0], KEY_HOLDERS_PREFIX, strlen(KEY_HOLDERS_PREFIX)) == 0)
		return fault_set(fault, ST_FORMAT, "give a name and an address, like Ruth Okafor "
		                 "<ruth@example.org>");
	for (unsigned int i = 0; i < online_trustees(o); i++)
		if ((i < trustee || (i > trustee && o->is_saved[ANSWER_TRUSTEE_1 + i])) &&
		    answer_trustee(o, i, name[1], address[1]) &&
		    (fold_is_same(name[0], name[1]) || strcasecmp(address[0], address[1]) == 0))
			return fault_set(fault, ST_DUPLICATE, "each trustee needs a name and an address of "
			                 "their own");
	return ST_OK;
}

const struct question QUESTIONS[ANSWERS] = {
	[ANSWER_PORT] = { "port", .check = check_number },
	[ANSWER_ADDRESS] = { .key = "address" },
	[ANSWER_FROM] = { "from", NULL, WORDS("From which address is mail sent?"), check_email },
	[ANSWER_SENDMAIL] = { "sendmail", .usual = "/usr/sbin/sendmail" },
	[ANSWER_MAIL_SERVER] = { "mail_server", "", WORDS("Mail server"), check_mail_server },
	[ANSWER_MAIL_USER] = { "mail_user", "", .text = WORDS("User name at the mail server") },
	[ANSWER_MAIL_PASSWORD] = { "mail_password", "", .text = WORDS("Password at the mail server") },
	[ANSWER_PER_MINUTE] = { "mails_per_minute", "60", .check = check_number },
	[ANSWER_PER_HOUR] = { "mails_per_hour", "", WORDS("Most mails in an hour"), check_number },
	[ANSWER_PER_DAY] = { "mails_per_day", "", WORDS("Most mails in a day"), check_number },
	[ANSWER_ORGANISER] = { "organiser", .check = check_email },
	[ANSWER_ORGANISATION] = { "organisation", "", .check = check_organisation },
	[ANSWER_MINIMUM] = { "minimum", "10", .check = check_minimum },
	[ANSWER_ZONE] = { "zone", "UTC", .check = check_zone },
	[ANSWER_OPENS] = { "opens", "", .check = check_time },
	[ANSWER_CLOSES] = { "closes", .check = check_time },
	[ANSWER_KEY_HOLDERS] = { "key_holders", "people", .check = check_key_holders },
	[ANSWER_PARTNERS] = { "partners", "", .check = check_partners },
	[ANSWER_TRUSTEE_1] = { "trustee1", .check = check_trustee },
	[ANSWER_TRUSTEE_2] = { "trustee2", .check = check_trustee },
	[ANSWER_TRUSTEE_3] = { "trustee3", .check = check_trustee },
	[ANSWER_TRUSTEE_4] = { "trustee4", "", .check = check_trustee },
	[ANSWER_TRUSTEE_5] = { "trustee5", "", .check = check_trustee },
	[ANSWER_TRUSTEE_6] = { "trustee6", "", .check = check_trustee },
	[ANSWER_TRUSTEE_7] = { "trustee7", "", .check = check_trustee },
	[ANSWER_PAGE] = { .key = "trustee_page" },
	[ANSWER_RECOVERY_KEY] = { .key = "recovery_key" },
	[ANSWER_BACKUP_PORT] = { "backup_port", .check = check_number },
	[ANSWER_BACKUP] = { .key = "backup" },
};

/* --- saved answers ---------------------------------------------------------------------------- */

static struct path file_of(const struct online *o, enum answer which)
{
	return dir_path(&o->dir.work, FORMAT(STATE_ANSWERS "/%s", QUESTIONS[which].key));
}

static bool is_origin(const char *text)
{
	const char *scheme = strncmp(text, LOOPBACK, strlen(LOOPBACK)) == 0 ? "http://" : "https://";

	return strncmp(text, scheme, strlen(scheme)) == 0 && is_host(text + strlen(scheme)) &&
	       strlen(text) <= ORIGIN_BYTES_MAX;
}

static bool is_printable(const char *text)
{
	const enum text_flaw flaw = text_flaw(text, strlen(text), NULL);

	return flaw == TEXT_FINE || flaw == TEXT_NOT_NFC;
}

/* Checks whether a saved answer is safe to use in a file, a command line or the terminal. The
 * remaining checks are not repeated, because they depend on the time or are stricter than when
 * older elections were stored. */
static bool is_safe(struct online *o, enum answer which)
{
	const char *text = o->answer[which];

	if (!is_printable(text))
		return false;
	if (which == ANSWER_ADDRESS)
		return is_origin(text);
	if (which == ANSWER_ZONE)
		return text[0] != '/' && strpbrk(text, ".:") == NULL;
	if (which == ANSWER_PAGE)
		return text[0] == '\0' || (strncmp(text, "https://", 8) == 0 && !strpbrk(text, " #"));
	if (which == ANSWER_BACKUP)
		return strcmp(text, "none") == 0 || offsite_is_place(text);
	return (which != ANSWER_PORT && which != ANSWER_MAIL_SERVER && which != ANSWER_BACKUP_PORT) ||
	       QUESTIONS[which].check(o, which, NULL) == ST_OK;
}

static void load_answer(struct online *o, enum answer which)
{
	char *text = o->answer[which];
	size_t len;

	if (!(o->is_saved[which] = dir_get(&o->dir.work, text, TALK_LINE, file_of(o, which).text)))
		return;
	if ((len = strlen(text)) > 0 && text[len - 1] == '\n')   /* added by an editor */
		text[len - 1] = '\0';
	if (is_safe(o, which))
		return;
	o->damaged = QUESTIONS[which].key;
	o->is_saved[which] = false;
	text[0] = '\0';
}

bool answer_is_operators(enum answer which)
{
	return which < ANSWER_ORGANISER || which >= ANSWER_PAGE;
}

static void load_operators_answer(struct online *o, enum answer which)
{
	const struct hosted *h = o->hosted;
	const char *const texts[ANSWERS] = {
		[ANSWER_ADDRESS] = h->origin, [ANSWER_FROM] = h->from,
		[ANSWER_MAIL_SERVER] = h->mail.server, [ANSWER_MAIL_USER] = h->mail.user,
		[ANSWER_MAIL_PASSWORD] = h->mail.password
	};
	const unsigned long long numbers[ANSWERS] = {
		[ANSWER_PER_MINUTE] = h->limits.per_minute, [ANSWER_PER_HOUR] = h->limits.per_hour,
		[ANSWER_PER_DAY] = h->limits.per_day
	};

	if (numbers[which] != 0)
		(void)snprintf(o->answer[which], TALK_LINE, "%llu", numbers[which]);
	else
		(void)snprintf(o->answer[which], TALK_LINE, "%s", texts[which] == NULL ? "" : texts[which]);
	o->is_saved[which] = true;
}

/* A partner has no organiser and no answers of its own, and takes them from the offer. */
static void load_offer(struct online *o)
{
	const struct offer *offer = &o->offer;

	o->own = 0;
	if (!offer_read(&o->offer, &o->dir.work) || o->hosted == NULL)
		return;
	for (unsigned int i = 1; i < offer->count; i++)
		if (strcmp(offer->servers[i].origin, o->hosted->origin) == 0)
			o->own = i;
	if (o->own == 0)
		return;
	(void)snprintf(o->answer[ANSWER_KEY_HOLDERS], TALK_LINE, "partners");
	(void)snprintf(o->answer[ANSWER_ORGANISER], TALK_LINE, "%s", o->hosted->operator_address);
	(void)snprintf(o->answer[ANSWER_ZONE], TALK_LINE, "%s", offer->zone);
	clock_format(o->answer[ANSWER_CLOSES], 60ULL * offer->closes, 1);
	if (offer->opens != 0)
		clock_format(o->answer[ANSWER_OPENS], 60ULL * offer->opens, 1);
}

void answers_load(struct online *o)
{
	static const char TAG_CHARACTERS[] = HOST_CHARACTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
	char *language = o->language;

	o->damaged = NULL;
	for (enum answer a = 0; a < ANSWERS; a++)
		if (o->hosted != NULL && answer_is_operators(a))
			load_operators_answer(o, a);
		else
			load_answer(o, a);
	load_offer(o);
	if (!dir_get(&o->dir.work, o->message, sizeof(o->message), ONLINE_MESSAGE) ||
	    answer_check_message(o->message, NULL) != ST_OK)
		o->message[0] = '\0';
	(void)dir_get(&o->dir.work, o->title, sizeof(o->title), STATE_TITLE);
	text_mask(o->title);
	if (!dir_get(&o->dir.work, language, sizeof(o->language), STATE_LANGUAGE) ||
	    language[strspn(language, TAG_CHARACTERS)] != '\0')
		(void)snprintf(language, sizeof(o->language), "%s", words_user_language());
}

enum status step_answers(struct online *o, struct fault *fault)
{
	if (o->damaged == NULL)
		return ST_OK;
	(void)fault_set(fault, ST_CONFIG, "the saved setting \"%s\" is not valid", o->damaged);
	fault_next(fault, "Correct the file %s/answers/%s.", o->dir.work.path, o->damaged);
	return ST_CONFIG;
}

enum status answer_save(struct online *o, enum answer which, struct fault *fault)
{
	const enum status st =
		dir_put(&o->dir.work, fault, file_of(o, which).text, "%s", o->answer[which]);

	o->is_saved[which] = o->is_saved[which] || st == ST_OK;
	return st;
}

enum status answer_try(struct online *o, enum answer which, const char *value, struct fault *fault)
{
	const struct question *q = &QUESTIONS[which];
	char earlier[TALK_LINE];
	enum status st = ST_OK;

	if (o->hosted != NULL && answer_is_operators(which))
		return fault_set(fault, ST_DENIED, "only the server's operator can set \"%s\"", q->key);
	if (!is_printable(value))
		return fault_set(fault, ST_FORMAT, "the answer contains a control character");
	if (strlen(value) >= TALK_LINE)
		return fault_set(fault, ST_LIMIT, "the answer is too long");
	memcpy(earlier, o->answer[which], TALK_LINE);
	value = value[0] == '\0' && q->usual != NULL ? q->usual : value;
	memmove(o->answer[which], value, strlen(value) + 1);
	if (q->check != NULL && (st = q->check(o, which, fault)) != ST_OK)
		memcpy(o->answer[which], earlier, TALK_LINE);
	mem_wipe(earlier, sizeof(earlier));
	return st;
}

/* --- the personal message --------------------------------------------------------------------- */

enum status answer_check_message(const char *text, struct fault *fault)
{
	unsigned int lines = 0;

	for (const char *p = text; *p != '\0'; p += *p == '\n', lines++) {
		const size_t len = strcspn(p, "\n");
		const enum text_flaw flaw = text_flaw(p, len, NULL);

		if (flaw != TEXT_FINE && flaw != TEXT_NOT_NFC)
			return fault_set(fault, ST_FORMAT, "line %u contains a control character", lines + 1);
		p += len;
	}
	if (strlen(text) <= ONLINE_MESSAGE_BYTES && lines <= ONLINE_MESSAGE_LINES)
		return ST_OK;
	return fault_set(fault, ST_LIMIT, "a message can have at most %d bytes and %d lines",
	                 ONLINE_MESSAGE_BYTES, ONLINE_MESSAGE_LINES);
}
