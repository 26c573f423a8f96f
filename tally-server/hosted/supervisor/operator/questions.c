/*
 * questions.c: the setup dialogue that writes server.ini. Each answer is validated by parsing the
 * whole file as it would be saved.
 */
#include "tally-server/hosted/supervisor/operator/questions.h"

#include "common/text/hex.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/mail/mail_provider.h"
#include "tally-server/hosted/election/system/home.h"
#include "tally-server/hosted/election/system/prompts.h"
#include "tally-server/hosted/supervisor/bounces/trial.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/copies/destination.h"
#include "tally-server/hosted/supervisor/names.h"
#include "tally-server/hosted/supervisor/operator/backups.h"
#include "tally-server/hosted/supervisor/operator/notice.h"
#include "tally-server/hosted/supervisor/operator/parts.h"
#include "tally-server/hosted/supervisor/operator/site.h"
#include "tally-server/hosted/supervisor/operator/site_check.h"
#include "tally-server/hosted/supervisor/signed_address.h"

#include <string.h>

enum step {
	DOMAIN, PROXY, UPSTREAM, TRUSTED, PROXY_CERTIFICATE, PROXY_KEY, CERTIFICATE, OPERATOR,
	ORGANISERS, FROM, SERVER,
	/* Few servers need these three, so they are asked only on request. */
	OAUTH_TENANT, OAUTH_CLIENT, OAUTH_SECRET,
	USER, PASSWORD, PER_HOUR, PER_DAY, CONTACT,
	/* So are these five. */
	BOUNCE_SERVER, BOUNCE_USER, BOUNCE_PASSWORD, BOUNCE_ADDRESS, BOUNCE_TEST,
	BACKUP_PORT, BACKUP, STEPS
};
enum { KEY_TEXT = 2 * SEALED_FILE_KEY_BYTES + 1 };

static const struct {
	const char *section, *key, *text;
	const char *empty;   /* what an empty answer stands for; NULL: one is required */
} ASKED[STEPS] = {
	[DOMAIN] = { "server", "domain", WORDS("Domain for the elections, like vote.example.org"),
	             NULL },
	[PROXY] = { "proxy", "kind", WORDS("Behind which proxy should Kalpis run? Type nginx, apache, "
	                                   "traefik, caddy or none"), NULL },
	[UPSTREAM] = { "proxy", "upstream", WORDS("Address at which the proxy will reach Kalpis"),
	               NULL },
	[TRUSTED] = { "proxy", "trusted", WORDS("Address or network from which the proxy connects"),
	              NULL },
	[PROXY_CERTIFICATE] = { "proxy", "certificate", WORDS("File with the wildcard certificate"),
	                        "" },
	[PROXY_KEY] = { "proxy", "key", WORDS("File with its private key, if that is separate"), "" },
	[CERTIFICATE] = { "tls", "certificate", WORDS("File with the wildcard certificate"), "" },
	[OPERATOR] = { "server", "operator", WORDS("Who runs this server? Organisers will see this"),
	               NULL },
	[ORGANISERS] = { "server", "organisers", WORDS("Who may create elections? Give addresses or "
	                                               "@domains"), NULL },
	[FROM] = { "mail", "from", WORDS("From which address is mail sent?"), NULL },
	[SERVER] = { "mail", "server", WORDS("Mail server, with :PORT unless that is 587"), NULL },
	[OAUTH_TENANT] = { "oauth", "tenant", WORDS("Directory (tenant) ID"), "" },
	[OAUTH_CLIENT] = { "oauth", "client_id", WORDS("Application (client) ID"), "" },
	[OAUTH_SECRET] = { "oauth", "client_secret", WORDS("Value of the client secret"), "" },
	[USER] = { "mail", "user", WORDS("User name at the mail server"), "" },
	[PASSWORD] = { "mail", "password", WORDS("Password at the mail server"), "" },
	[PER_HOUR] = { "mail", "per_hour", WORDS("Most mails in an hour"), "0" },
	[PER_DAY] = { "mail", "per_day", WORDS("Most mails in a day"), "0" },
	[CONTACT] = { "server", "contact", WORDS("Your own email address"), NULL },
	[BACKUP_PORT] = { "backup", "port", WORDS("SSH port of the backup server"), NULL },
	[BACKUP] = { "backup", "target", WORDS("Where do backups go?"), NULL },
	[BOUNCE_SERVER] = { "bounces", "server", WORDS("IMAP server, with :PORT unless that is 993"),
	                    "" },
	[BOUNCE_USER] = { "bounces", "user", WORDS("User name, if it is not the one for sending"), "" },
	[BOUNCE_PASSWORD] = { "bounces", "password", WORDS("Password at the IMAP server"), "" },
	[BOUNCE_ADDRESS] = { "bounces", "address", WORDS("Address for bounces, if it is not the "
	                                                 "sender's"), "" },
	[BOUNCE_TEST] = { "bounces", "test_address", WORDS("An address that does not exist, for a "
	                                                   "test"), "" },
};

/* Placeholder settings, which keep the file valid until the required answers have been given.
 * `running` stays: its default is for files from earlier releases. */
static const char BLANK[] = "[server]\ndomain = localhost\noperator = -\ncontact = a@example.org\n"
                            "[mail]\nfrom = a@example.org\nserver = localhost\n"
                            "[limits]\nrunning = 0\n";

struct setup {
	struct settings s;      /* always valid */
	struct dir home, work;
	bool is_installed, is_asking;
	bool asks_proxy;        /* there is one, or another program has the ports */
	bool asks_bounces;      /* the operator has just requested those questions */
	bool asks_oauth;        /* likewise */
	const char *proxy, *names;   /* as in the request */
	bool is_given[STEPS];
};

/* --- reading and writing server.ini ----------------------------------------------------------- */

static size_t index_of(const char *section, const char *key)
{
	size_t i = 0;

	while (strcmp(SETTINGS_KEYS[i].section, section) != 0 || strcmp(SETTINGS_KEYS[i].name,
	                                                                key) != 0)
		i++;
	return i;
}

static const char *value_of(const struct setup *u, enum step step)
{
	return u->s.conf.value[index_of(ASKED[step].section, ASKED[step].key)].text;
}

/* Writes server.ini. Unless `changed` is CONF_KEYS_MAX, the setting with that index gets
 * new_value. */
static void put_file(FILE *f, const struct settings *s, size_t changed, const char *new_value)
{
	(void)fputs("# The settings of kalpis server: see server.ini(5).\n", f);
	for (size_t i = 0; SETTINGS_KEYS[i].section != NULL; i++) {
		const struct conf_key *k = &SETTINGS_KEYS[i];
		const char *value = i == changed ? new_value : s->conf.value[i].text;
		const char *quote = k->kind == CONF_NUMBER ? "" : strchr(value, '"') == NULL ? "\"" :
		                    strchr(value, '\'') == NULL ? "'" : "";

		/* These sections are written only if they are used. */
		if (strcmp(k->section, "bounces") == 0 && s->bounces.server[0] == '\0' &&
		    changed != index_of("bounces", "server"))
			continue;
		if (strcmp(k->section, "oauth") == 0 && !oauth_is_used(&s->mail.oauth) &&
		    changed != index_of("oauth", "tenant"))
			continue;
		if (i == index_of("server", "names") && value[0] == '\0')
			continue;
		if (i == 0 || strcmp(k->section, k[-1].section) != 0)
			(void)fprintf(f, "\n[%s]\n", k->section);
		(void)fprintf(f, "# %s\n%s = %s%s%s\n", k->help, k->name, quote, value, quote);
	}
}

static enum status replace_settings(struct setup *u, const char *name, const char *text, size_t len,
                                    struct fault *fault)
{
	struct settings trial;
	const enum status st = settings_parse(&trial, &u->home, name, text, len, fault);

	settings_release(&trial);
	if (st != ST_OK)
		return st;
	settings_release(&u->s);
	return settings_parse(&u->s, &u->home, name, text, len, fault);
}

static enum status set(struct setup *u, size_t index, const char *value, struct fault *fault)
{
	struct draft d;
	const char *reason;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	put_file(d.f, &u->s, index, value);
	if (fclose(d.f) != 0)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	st = replace_settings(u, SETTINGS_FILE, d.text, d.len, fault);
	wipe_and_free(d.text, d.len);
	if (st == ST_OK && strcmp(u->s.conf.value[index].text, value) != 0)
		return fault_set(fault, ST_FORMAT, "this cannot be stored, because it has both kinds of "
		                 "quotation marks");
	if (st != ST_OK && (reason = strstr(fault->what, ": ")) != NULL) {
		memmove(fault->what, reason + 2, strlen(reason + 2) + 1);   /* drop the file name */
		fault->why[0] = '\0';
	}
	return st;
}

static enum status set_backup_key(struct setup *u, const uint8_t key[static SEALED_FILE_KEY_BYTES],
                                  struct fault *fault)
{
	char text[KEY_TEXT];

	hex_encode(text, key, SEALED_FILE_KEY_BYTES);
	return set(u, index_of("backup", "key"), text, fault);
}

static enum status read_file(struct setup *u, const char *path, bool is_input, struct fault *fault)
{
	uint8_t *text = NULL;
	size_t len = 0;
	enum status st = is_input ? home_read_input(&text, &len, path, CONF_FILE_BYTES, fault) :
	                            file_read(path, &text, &len, CONF_FILE_BYTES);

	if (st != ST_OK && !is_input)
		(void)fault_set(fault, st, "%s cannot be read: %s", path, fault_reason(st));
	if (st != ST_OK)
		return st;
	if ((st = replace_settings(u, path, (const char *)text, len, fault)) == ST_OK)
		conf_warn(&u->s.conf);
	else
		fault_next(fault, "Correct %s.", path);
	wipe_and_free(text, len);
	return st;
}

/* --- testing the domain, mail and backup settings --------------------------------------------- */

bool questions_has_elections(const struct dir *home)
{
	struct file_names elections = { 0 };
	const bool is_used = dir_list(home, FOLDERS_ELECTIONS, &elections, PARTS_MAX) == ST_OK &&
	                     elections.count > 0;

	file_names_free(&elections);
	return is_used;
}

static enum status test_ports(const struct setup *u, struct fault *fault)
{
	return u->is_installed || container_is_inside() ? site_check_ports(&u->s, fault) : ST_OK;
}

/* `earlier` may itself be a mistaken edit, so the running elections' addresses come first. */
static enum status test_domain(const struct setup *u, const char *earlier, struct fault *fault)
{
	const enum status st = questions_has_elections(&u->home) ?
	                       signed_address_check_all(&u->s, &u->home, fault) : ST_OK;

	if (st == ST_EXISTS)
		return st;
	if (names_list_check(&u->s, fault) != ST_OK)
		return ST_CONFIG;
	if (st == ST_NOT_FOUND && earlier[0] != '\0' && strcmp(earlier, u->s.domain) != 0)
		return fault_set(fault, ST_EXISTS, "the domain cannot change, because there are elections "
		                 "under %s", earlier);
	if (u->is_installed && u->s.is_local)
		return fault_set(fault, ST_CONFIG, "%s", fault_word("this is not a domain name like "
		                                                    "vote.example.org"));
	return u->is_installed ? site_check_dns(&u->s, fault) : ST_OK;
}

static const struct mail_provider *provider_of(const struct setup *u)
{
	return mail_provider_of(u->s.mail.server, u->s.from);
}

static enum status test_mail(const struct setup *u, struct fault *fault)
{
	const struct test_mail mail = test_mail_make();
	const char *subject = talk_word("Test of the election server");
	const enum status st = notice_send_to(&u->s, u->s.contact, subject, mail.text, fault);

	mail_provider_check(provider_of(u), &u->s.mail_limits, u->s.mail.connections, "man server.ini");
	return st == ST_OK && u->is_asking ? test_mail_confirm(&mail, fault) : st;
}

/* The advice stays, and rsync's own words become the detail. */
static enum status refuse_destination(const char *place, enum status st, struct fault *fault)
{
	const struct fault cause = *fault;

	(void)fault_set(fault, cause.st, "a test file could not be stored at %s", place);
	fault_why(fault, "%s", cause.what);
	fault_next(fault, "%s", cause.next);
	return st;
}

/* A server for real elections needs a backup on another host, or the operator's word. */
static enum status require_backup_host(struct setup *u, struct fault *fault)
{
	unsigned int choice = 0;

	if (u->s.is_local || u->s.waives_backup_host || destination_is_remote(&u->s))
		return ST_OK;
	if (u->is_asking && u->s.backup[0] != '\0') {
		talk_say(TALK_WAIT, "That place is on this machine, so the backups could be lost with it. "
		                    "Each organiser will have to accept that.");
		if (talk_choose(&choice, 1,
		                "Type 1 to use it anyway. To give another place, press "
		                "Enter") != ST_OK)
			return ST_DENIED;
	}
	if (choice == 1)
		return set(u, index_of("backup", "same_host"), "yes", fault);
	(void)fault_set(fault, ST_CONFIG, "there is no backup on another host");
	fault_why(fault, "If this machine is lost, so is every ballot.");
	if (!u->is_asking)
		fault_next(fault, "Under [backup], set target = USER@HOST:FOLDER. To do without, write "
		                  "target = none, or add same_host = yes to a target on this machine.");
	return ST_CONFIG;
}

static enum status test_backup(struct setup *u, struct fault *fault)
{
	enum status st = require_backup_host(u, fault);
	const struct offsite to = backups_destination(&u->s, &u->work);

	if (st != ST_OK)
		return st;
	if (u->s.backup[0] == '\0') {
		talk_say(TALK_WAIT, "Without backups, every election is lost if this server's disk is.");
		backups_warn_if_off(&u->s);
		return ST_OK;
	}
	if (u->is_installed && (st = offsite_check_visible(to.place, fault)) != ST_OK)
		return st;
	if ((st = offsite_test(&to, fault)) != ST_OK)
		return refuse_destination(to.place, st, fault);
	talk_say(TALK_OK, "A test file was written there and read back.");
	if (destination_is_on_own_disk(&u->s))
		talk_say(TALK_WAIT, "That folder is on this server's own disk, so it would be lost or "
		                    "rolled back with it.");
	return st;
}

/* --- the dialogue ----------------------------------------------------------------------------- */

static void introduce_names(const struct settings *s, enum step step)
{
	char name[SETTINGS_NAME_BYTES];

	talk_say(TALK_PLAIN, "The certificate must have these names:");
	for (size_t i = 0; names_list_get(name, s, i); i++)
		printf("%s%s.%s", i == 0 ? "" : ",", name, s->domain);
	printf("\n");
	if (step == CERTIFICATE || s->proxy.kind == PROXY_CADDY)
		talk_say(TALK_PLAIN, "If you give no file, Caddy obtains a certificate for each name.");
}

static void introduce(const struct setup *u, enum step step)
{
	char key[DIR_TEXT];

	if (step == PROXY)
		talk_say(TALK_PLAIN, "The proxy is the web server that you already run. If you type none, "
		         "Kalpis needs ports 80 and 443 for itself.");
	if ((step == CERTIFICATE || step == PROXY_CERTIFICATE) && u->s.has_names) {
		introduce_names(&u->s, step);
		return;
	}
	if (step == CERTIFICATE)
		talk_say(TALK_PLAIN, "We recommend one certificate for *.%s, renewed by certbot or lego: "
		         "see the server guide. If you give none, each election gets its own, and "
		         "certificate authorities publish its name.", u->s.domain);
	if (step == PROXY_CERTIFICATE)
		talk_say(TALK_PLAIN, "Each election has its own host name, so the proxy needs a "
		         "certificate for *.%s. Certbot calls it fullchain.pem, and its key privkey.pem.",
		         u->s.domain);
	if (step == PROXY_CERTIFICATE)
		talk_say(TALK_PLAIN, "To do without a wildcard, press Ctrl-C and run: %s",
		         "sudo kalpis server setup --names vote1..30");
	if (step == PROXY_CERTIFICATE &&
	    (u->s.proxy.kind == PROXY_TRAEFIK || u->s.proxy.kind == PROXY_CADDY))
		talk_say(TALK_PLAIN, "If the proxy obtains that certificate itself, give no file.");
	if (step == FROM)
		prompts_advise_sender();
	if (step == USER && oauth_is_used(&u->s.mail.oauth)) {
		talk_say(TALK_PLAIN, "With OAuth, the user name is the address of the mailbox.");
	} else if (step == USER) {
		prompts_advise_user();
		talk_say(TALK_PLAIN, "Microsoft 365 needs OAuth in place of a password. To set that up, "
		         "type: %s", "oauth");
	}
	if (step == BOUNCE_PASSWORD && oauth_is_used(&u->s.mail.oauth))
		talk_say(TALK_PLAIN, "To log in to this mailbox with OAuth too, type - in place of a "
		         "password.");
	if (step == PASSWORD)
		prompts_advise_password();
	if (step == PER_HOUR)
		mail_provider_advise(provider_of(u));
	if (step == BACKUP && offsite_ssh_key(&u->work, key, NULL) == ST_OK)
		prompts_advise_backup(key);
	if (step == BACKUP && u->s.bounces.server[0] == '\0')
		talk_say(TALK_PLAIN, "Kalpis can also tell organisers whose invitation bounced. To set "
		         "that up before the backups, type: %s", "bounces");
	if (step == BOUNCE_SERVER)
		talk_say(TALK_PLAIN, "Kalpis looks in a mailbox for bounces of its own messages, and "
		         "deletes them. Other mail stays as it is. Type local if a mail server on this "
		         "machine passes them to `kalpis server bounce` instead.");
}

/* Sets the limits of the mail provider, and the defaults where it has none. */
static enum status follow_provider(struct setup *u, struct fault *fault)
{
	static const char *const KEYS[] = { "per_minute", "per_day", "connections" };
	const struct mail_provider *p = provider_of(u);
	const unsigned long long values[] = { p->limits.per_minute, p->limits.per_day, p->connections };
	enum status st = ST_OK;

	if (p->limits.per_hour != 0)
		st = set(u, index_of("mail", "per_hour"),
		         FORMAT("%llu", (unsigned long long)p->limits.per_hour), fault);
	for (size_t i = 0; st == ST_OK && i < sizeof(KEYS) / sizeof(KEYS[0]); i++) {
		const size_t key = index_of("mail", KEYS[i]);

		st = set(u, key, values[i] == 0 ? SETTINGS_KEYS[key].otherwise : FORMAT("%llu", values[i]),
		         fault);
	}
	return st;
}

/* Returns certbot's file if this question has no answer yet, and otherwise "". */
static const char *suggest_file(char out[static TALK_LINE], const struct setup *u, enum step step)
{
	const char *certificate = u->s.proxy.certificate, *name = strrchr(certificate, '/');

	out[0] = '\0';
	if (value_of(u, step)[0] != '\0')
		return out;
	if (step == PROXY_KEY && name != NULL && strcmp(name, "/fullchain.pem") == 0)
		(void)snprintf(out, TALK_LINE, "%.*s/privkey.pem", (int)(name - certificate), certificate);
	if (step == PROXY_CERTIFICATE &&
	    (u->s.proxy.kind == PROXY_NGINX || u->s.proxy.kind == PROXY_APACHE)) {
		(void)snprintf(out, TALK_LINE, "/etc/letsencrypt/live/%s/fullchain.pem", u->s.domain);
		home_as_root(true);
		if (!file_is_there(out))
			out[0] = '\0';
		home_as_root(false);
	}
	return out;
}

/* Enter keeps the earlier answer, and "-" removes one that is optional.  ST_DENIED: interrupted. */
static enum status ask(struct setup *u, enum step step, struct fault *fault)
{
	const char *question = (step == CERTIFICATE || step == PROXY_CERTIFICATE) && u->s.has_names ?
	                       talk_word("File with the certificate") : talk_word(ASKED[step].text);
	const char *empty = ASKED[step].empty;
	const char *earlier = u->is_given[step] || empty != NULL ? value_of(u, step) : "";
	char prompt[2 * TALK_LINE], line[TALK_LINE], suggested[TALK_LINE];
	const bool is_secret = step == PASSWORD || step == BOUNCE_PASSWORD || step == OAUTH_SECRET;
	const char *shown = suggest_file(suggested, u, step)[0] != '\0' ? suggested :
	                    earlier[0] == '\0' ? NULL : is_secret ? talk_word("the same") :
	                    strcmp(earlier, "0") == 0 ? talk_word("no limit") : earlier;
	const struct mail_provider *provider = provider_of(u);
	enum status st = ST_OK;

	introduce(u, step);
	if (empty != NULL && !is_secret && strcmp(earlier, empty) != 0)
		talk_say(TALK_PLAIN, "To remove your earlier answer, type -");
	if (shown == NULL)
		(void)snprintf(prompt, sizeof(prompt), "%s", question);
	else
		(void)snprintf(prompt, sizeof(prompt), talk_word("%s (Enter: %s)"), question, shown);
	do
		if ((is_secret ? prompts_ask_hidden(line, prompt) : talk_ask(line, "%s", prompt)) != ST_OK)
			return ST_DENIED;
	while (line[0] == '\0' && shown == NULL && empty == NULL);
	if (step == BACKUP)
		u->asks_bounces = strcmp(line, "bounces") == 0;
	u->asks_oauth = step == USER && strcmp(line, "oauth") == 0;
	if ((step == BACKUP && u->asks_bounces) || u->asks_oauth)
		return ST_OK;
	if (line[0] == '\0')
		(void)snprintf(line, sizeof(line), "%s", suggested);
	/* The earlier key belongs to the earlier certificate. */
	if (step == PROXY_CERTIFICATE && line[0] != '\0' && strcmp(line, earlier) != 0)
		st = set(u, index_of("proxy", "key"), "", fault);
	if (st == ST_OK && line[0] != '\0')
		st = set(u, index_of(ASKED[step].section, ASKED[step].key),
		         empty != NULL && strcmp(line, "-") == 0 ? empty : line, fault);
	if (st == ST_OK && provider_of(u) != provider)
		st = follow_provider(u, fault);
	u->is_given[step] |= st == ST_OK;
	mem_wipe(line, sizeof(line));
	return st;
}

static enum status take_proxy_option(struct setup *u, struct fault *fault)
{
	return u->proxy == NULL ? ST_OK : set(u, index_of("proxy", "kind"), u->proxy, fault);
}

static enum status take_names_option(struct setup *u, struct fault *fault)
{
	return u->names == NULL ? ST_OK : set(u, index_of("server", "names"), u->names, fault);
}

/* Names any program that has the ports, and suggests it as the proxy. */
static enum status look_for_proxy(struct setup *u, struct fault *fault)
{
	const enum status st = take_proxy_option(u, fault);
	struct listener rival;
	struct fault notice;
	const char *kind;

	u->asks_proxy = u->proxy == NULL && u->s.proxy.kind != PROXY_NONE;
	if (st != ST_OK || u->s.proxy.kind != PROXY_NONE || !(u->is_installed || container_is_inside()))
		return st;
	rival = site_check_rival(&u->s);
	if (rival.port == 0)
		return ST_OK;
	listeners_warn_if_stopped(&rival);
	if (test_ports(u, &notice) != ST_OK)
		talk_say(TALK_PLAIN, "Kalpis needs a proxy here: %s.", notice.what);
	kind = strcmp(rival.program, "apache2") == 0 ? "apache" : rival.program;
	u->asks_proxy = true;
	u->is_given[PROXY] = settings_proxy_kind(kind) != PROXY_KINDS;
	return u->is_given[PROXY] ? set(u, index_of("proxy", "kind"), kind, fault) : ST_OK;
}

static enum status test_answer(struct setup *u, enum step step, const char *domain,
                               struct fault *fault)
{
	enum status st;

	if (step == DOMAIN)
		return (st = test_domain(u, domain, fault)) == ST_OK ? look_for_proxy(u, fault) : st;
	if (step == UPSTREAM || (step == PROXY && u->s.proxy.kind == PROXY_NONE))
		return test_ports(u, fault);
	if (step == PROXY_KEY)
		return site_check_proxy_tls(&u->s, u->is_installed, fault);
	if (step == CERTIFICATE && u->is_installed)
		return site_check_certificate(&u->s, fault);
	if (step == BOUNCE_TEST)
		return trial_run(&u->s, fault);
	return step == CONTACT ? test_mail(u, fault) : step == BACKUP ? test_backup(u, fault) : ST_OK;
}

static bool is_relevant(const struct setup *u, enum step step)
{
	const struct proxy_settings *proxy = &u->s.proxy;

	if (step == PROXY)
		return u->asks_proxy;
	if (step == TRUSTED && !container_is_inside() && strcmp(proxy->trusted, "127.0.0.1") == 0 &&
	    strncmp(proxy->upstream, "127.", strlen("127.")) == 0)
		return false;
	if (step >= UPSTREAM && step <= PROXY_KEY)
		return proxy->kind != PROXY_NONE;
	if (step == CERTIFICATE)
		return proxy->kind == PROXY_NONE && !site_is_under_localhost(&u->s);
	if (step >= OAUTH_TENANT && step <= OAUTH_SECRET)
		return oauth_is_used(&u->s.mail.oauth);
	if (step >= BOUNCE_SERVER && step <= BOUNCE_TEST && !u->asks_bounces)
		return false;
	if (step == BOUNCE_USER || step == BOUNCE_PASSWORD)
		return u->s.has_mailbox && (step == BOUNCE_USER || value_of(u, BOUNCE_USER)[0] != '\0');
	if (step == BOUNCE_ADDRESS || step == BOUNCE_TEST)
		return u->s.bounces.server[0] != '\0';
	return step != BACKUP_PORT;
}

/* Asks the setup's questions, and repeats those whose answer fails its test. The backup server's
 * SSH port is asked for only after the backup test has timed out. */
static enum status ask_all(struct setup *u, enum step first, enum step last, const char *domain,
                           struct fault *fault)
{
	for (enum step step = first; step <= last;) {
		const bool is_skipped = step == PASSWORD &&
		                        (u->s.mail.user[0] == '\0' || oauth_is_used(&u->s.mail.oauth));
		enum status st = is_skipped ? set(u, index_of("mail", "password"), "", fault) :
		                              ask(u, step, fault);
		const bool is_tested = st == ST_OK;

		if (is_tested && ((step == BACKUP && u->asks_bounces) || (step == USER && u->asks_oauth))) {
			step = step == USER ? OAUTH_TENANT : BOUNCE_SERVER;
			continue;
		}
		if (is_tested)
			st = test_answer(u, step, domain, fault);
		if (st == ST_DENIED && fault->st == ST_OK)
			return st;
		if (st == ST_OK) {
			do
				step++;
			while (!is_relevant(u, step));
			continue;
		}
		talk_fault(fault);
		*fault = (struct fault){ 0 };
		if (is_tested && step == CONTACT)
			step = FROM;
		else if (is_tested && step == PROXY_KEY)
			step = PROXY_CERTIFICATE;
		else if (is_tested && step == BOUNCE_TEST)
			step = BOUNCE_SERVER;
		else if (step == BACKUP && st == ST_TIMEOUT)
			step = BACKUP_PORT;
	}
	return ST_OK;
}

/* --- the whole setup -------------------------------------------------------------------------- */

static enum status make_recovery_key(struct setup *u, struct fault *fault)
{
	uint8_t key[SEALED_FILE_KEY_BYTES], typed[sizeof(key)];
	char line[TALK_LINE];
	enum status st = ST_OK;

	rng_bytes(key, sizeof(key));
	hex_encode(line, key, sizeof(key));
	talk_say(TALK_PLAIN, "Keep this recovery key away from the server. Backups cannot be opened "
	                     "without it.");
	if (u->is_asking) {
		talk_say(TALK_LIST, "%s", line);
		do
			st = talk_ask(line, "Paste the recovery key from where you keep it");
		while (st == ST_OK &&
		       (hex_decode_typed(typed, sizeof(typed), line, strlen(line)) != ST_OK ||
		        !mem_is_equal(typed, key, sizeof(key))));
	} else if (printf("recovery_key=%s\n", line) < 0 || fflush(stdout) != 0) {
		st = fault_set(fault, ST_IO, "%s cannot be written: %s", "stdout", fault_reason(ST_IO));
	}
	if (st == ST_OK && (st = sealed_file_public_key(key, line, fault)) == ST_OK)
		st = set_backup_key(u, key, fault);
	mem_wipe(key, sizeof(key));
	mem_wipe(typed, sizeof(typed));
	mem_wipe(line, sizeof(line));
	return st;
}

static enum status take_file(struct setup *u, const char *path, const char *domain,
                             struct fault *fault)
{
	const bool had_key = u->s.has_backup_key;
	uint8_t key[SEALED_FILE_KEY_BYTES];
	enum status st;

	memcpy(key, u->s.backup_key, sizeof(key));
	if ((st = read_file(u, path, true, fault)) != ST_OK ||
	    (had_key && !u->s.has_backup_key && (st = set_backup_key(u, key, fault)) != ST_OK) ||
	    (st = take_proxy_option(u, fault)) != ST_OK ||
	    (st = take_names_option(u, fault)) != ST_OK ||
	    (st = test_domain(u, domain, fault)) != ST_OK || (st = test_ports(u, fault)) != ST_OK ||
	    (st = site_check_proxy_tls(&u->s, u->is_installed, fault)) != ST_OK ||
	    (st = test_mail(u, fault)) != ST_OK || (st = trial_run(&u->s, fault)) != ST_OK)
		return st;
	return test_backup(u, fault);
}

/* Saves the settings if `st`, the outcome of the questions, is ST_OK. */
static enum status save(const struct setup *u, enum status st, struct fault *fault)
{
	struct draft d;

	if (st == ST_DENIED && fault->st == ST_OK)
		return fault_set(fault, st, "you stopped the setup, so nothing was changed");
	if (st != ST_OK || (st = draft_open(&d, fault)) != ST_OK)
		return st;
	put_file(d.f, &u->s, CONF_KEYS_MAX, NULL);
	return draft_save(&d, &u->home, SETTINGS_FILE, FILE_PRIVATE, fault);
}

static enum status set_up(struct setup *u, const char *path, bool *has_new_key, struct fault *fault)
{
	const bool is_new = !dir_has(&u->home, SETTINGS_FILE);
	char domain[SETTINGS_ORIGIN_BYTES];
	enum status st;

	u->work = dir_child(&u->home, PARTS_WORK);
	if ((st = dir_make(&u->work, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = is_new ? replace_settings(u, SETTINGS_FILE, BLANK, strlen(BLANK), fault) :
	          read_file(u, dir_path(&u->home, SETTINGS_FILE).text, false, fault)) != ST_OK)
		return st;
	if (u->is_asking && ((st = take_names_option(u, fault)) != ST_OK ||
	                     (st = names_list_check(&u->s, fault)) != ST_OK))
		return st;
	for (enum step step = DOMAIN; step < STEPS; step++)
		u->is_given[step] = !is_new || step == BACKUP_PORT || step == UPSTREAM;
	(void)snprintf(domain, sizeof(domain), "%s", is_new ? "" : u->s.domain);
	st = u->is_asking ? ask_all(u, DOMAIN, BACKUP, domain, fault) :
	                    take_file(u, path, domain, fault);
	*has_new_key = st == ST_OK && u->s.backup[0] != '\0' && !u->s.has_backup_key;
	if (*has_new_key)
		st = make_recovery_key(u, fault);
	return save(u, st, fault);
}

enum status questions_answer(const struct questions_request *request, bool *has_new_key,
                             struct fault *fault)
{
	struct setup u = { .home = *request->home, .is_installed = request->is_installed,
	                   .is_asking = request->path == NULL, .proxy = request->proxy,
	                   .names = request->names };
	const enum status st = set_up(&u, request->path, has_new_key, fault);

	settings_release(&u.s);
	return st;
}

enum status questions_ask_bounces(const struct dir *home, struct fault *fault)
{
	struct setup u = { .home = *home, .is_asking = true, .asks_bounces = true };
	enum status st = read_file(&u, dir_path(home, SETTINGS_FILE).text, false, fault);

	if (st == ST_OK &&
	    (st = save(&u, ask_all(&u, BOUNCE_SERVER, BOUNCE_TEST, "", fault), fault)) == ST_OK) {
		talk_say(TALK_OK, "The settings are saved.");
		trial_offer(&u.s);
	}
	settings_release(&u.s);
	return st;
}

enum status questions_replace_key(const struct dir *home, struct fault *fault)
{
	struct setup u = { .home = *home, .is_asking = talk_is_terminal() };
	enum status st;

	*fault = (struct fault){ 0 };
	if ((st = read_file(&u, dir_path(home, SETTINGS_FILE).text, false, fault)) == ST_OK)
		st = save(&u, make_recovery_key(&u, fault), fault);
	settings_release(&u.s);
	return st;
}
