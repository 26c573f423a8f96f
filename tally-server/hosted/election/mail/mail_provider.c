/*
 * mail_provider.c: recognises a provider by the name of its SMTP server and the sender's domain.
 */
#include "tally-server/hosted/election/mail/mail_provider.h"

#include "common/desk/talk.h"
#include "tally-server/officer/mail/message.h"

#include <fnmatch.h>
#include <string.h>

static const struct mail_provider PROVIDERS[] = {
	{ "*", "*.onmicrosoft.com", { .per_minute = 30, .per_day = 100 }, 3,
	  WORDS("From addresses at onmicrosoft.com, your whole organisation can mail only 100 outside "
	        "recipients a day. The rest bounce. Send from a domain of your own instead.") },
	{ "smtp.gmail.com", "*", { .per_day = 2000 }, 0,
	  WORDS("Google Workspace allows 2000 mails a day. A new account is limited to 500 until as "
	        "late as 60 days after it has paid 100 US dollars. Free Gmail accounts also allow "
	        "fewer.") },
	{ "smtp-relay.gmail.com", "*", { .per_day = 10000 }, 0,
	  WORDS("Google's relay allows 10000 mails a day for each sender.") },
	{ "smtp.office365.com", "*", { .per_minute = 30, .per_hour = 500, .per_day = 10000 }, 3,
	  WORDS("Microsoft 365 allows 30 mails a minute and 10000 a day, on 3 connections. The spam "
	        "policy that Microsoft recommends blocks a sender after 500 in an hour. Ask your "
	        "administrator for your hourly and daily limits.") },
	{ "email-smtp.*.amazonaws.com", "*", { 0 }, 0,
	  WORDS("A new Amazon SES account is in a sandbox, which allows 1 mail a second and 200 a day, "
	        "to verified addresses only. Request production access, and give the daily quota that "
	        "you get.") },
	{ NULL, NULL, { 0 }, 0,
	  WORDS("Look up how many mails your provider allows. Some web hosts allow only a few hundred "
	        "in an hour, and discard the rest without telling anybody.") },
};

const struct mail_provider *mail_provider_of(const char *server, const char *from)
{
	const char *host = FORMAT("%.*s", (int)strcspn(server, ":"), server);
	const struct mail_provider *p = PROVIDERS;
	char sender[MAIL_ADDRESS_BYTES];

	(void)mail_any_address(sender, from);   /* the setup refuses an invalid one */
	while (p->hosts != NULL && (fnmatch(p->hosts, host, FNM_CASEFOLD) != 0 ||
	                            fnmatch(p->senders, sender, FNM_CASEFOLD) != 0))
		p++;
	return p;
}

static bool is_within(uint64_t setting, uint64_t limit)
{
	return limit == 0 || (setting != 0 && setting <= limit);
}

bool mail_provider_allows(const struct mail_provider *p, const struct throttle_limits *limits,
                          unsigned int connections)
{
	return is_within(limits->per_minute, p->limits.per_minute) &&
	       is_within(limits->per_hour, p->limits.per_hour) &&
	       is_within(limits->per_day, p->limits.per_day) && is_within(connections, p->connections);
}

void mail_provider_advise(const struct mail_provider *p)
{
	talk_say(TALK_PLAIN, "%s", talk_word(p->advice));
}

void mail_provider_check(const struct mail_provider *p, const struct throttle_limits *limits,
                         unsigned int connections, const char *remedy)
{
	if (!mail_provider_allows(p, limits, connections))
		talk_say(TALK_WAIT, "%s Your limits are higher, so mail may be refused or delayed. To "
		         "lower them, see: %s", talk_word(p->advice), remedy);
}
