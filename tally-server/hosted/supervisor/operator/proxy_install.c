/*
 * proxy_install.c: writes the site's file for nginx or Apache, has it checked, and reloads.
 */
#include "tally-server/hosted/supervisor/operator/proxy_install.h"

#include "common/desk/talk.h"
#include "tally-server/hosted/election/system/listeners.h"
#include "tally-server/hosted/election/system/tools.h"
#include "tally-server/hosted/supervisor/operator/proxy_config.h"
#include "tally-server/hosted/supervisor/operator/site.h"

#include <string.h>

#define MODULE(name) "/etc/apache2/mods-enabled/" name ".load", \
                     "/etc/apache2/mods-enabled/" name ".conf"

static const struct dir ROOT = { "/" };
static const struct package {
	const char *unit, *checker, *file;
} PACKAGES[PROXY_KINDS] = {
	[PROXY_NGINX] = { "nginx", "nginx", PROXY_CONFIG_NGINX },
	[PROXY_APACHE] = { "apache2", "apache2ctl", PROXY_CONFIG_APACHE },
};

static void show(const struct settings *s)
{
	talk_gap();
	proxy_config_put(stdout, s);
	talk_gap();
}

static void leave_to_operator(void)
{
	talk_say(TALK_NEXT, "Add the configuration above to your proxy, and reload it.");
}

void proxy_install_explain(const struct settings *s)
{
	show(s);
	leave_to_operator();
}

static enum status enable_apache_modules(struct rollback *r, struct fault *fault)
{
	static const char *const LINKS[] = {
		MODULE("ssl"), MODULE("socache_shmcb"), MODULE("setenvif"), MODULE("mime"),
		MODULE("proxy"), MODULE("proxy_http"), MODULE("alias")
	};
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < sizeof(LINKS) / sizeof(LINKS[0]); i++)
		if (!file_is_there(LINKS[i]))
			st = rollback_keep(r, LINKS[i], fault);
	return st != ST_OK ? st : tool_run(&ROOT, fault, ARGV("a2enmod", "ssl", "proxy_http", "alias"));
}

static enum status install(struct rollback *r, const struct settings *s, const struct package *p,
                           struct fault *fault)
{
	struct draft d;
	enum status st;

	if ((s->proxy.kind == PROXY_APACHE && (st = enable_apache_modules(r, fault)) != ST_OK) ||
	    (st = rollback_keep(r, p->file, fault)) != ST_OK || (st = draft_open(&d, fault)) != ST_OK)
		return st;
	proxy_config_put(d.f, s);
	if ((st = draft_save(&d, &ROOT, p->file, FILE_PUBLIC, fault)) != ST_OK)
		return st;
	if ((st = tool_run(&ROOT, fault, ARGV(p->checker, "-t"))) == ST_OK)
		return rollback_systemctl(r, "reload", p->unit, fault);
	fault_why(fault, "The proxy does not accept its configuration, so it was not reloaded.");
	fault_next(fault, "Correct this, and run the setup again.");
	return st;
}

/* Apache would exit at the reload if another program had the port. */
static bool can_install(const struct settings *s, const struct package *p)
{
	const struct listener l = listeners_find(site_port(s));

	return p->unit != NULL && (l.port == 0 || strcmp(l.program, p->unit) == 0) &&
	       tool_is_unit(p->unit, "active") &&
	       file_is_folder(FORMAT("/etc/%s/sites-enabled", p->unit));
}

enum status proxy_install_offer(struct rollback *r, const struct settings *s, struct fault *fault)
{
	const struct package *p = &PACKAGES[s->proxy.kind];
	unsigned int choice = 0;

	show(s);
	if (can_install(s, p)) {
		talk_say(TALK_PLAIN, "The setup can save this as %s and reload %s. Your other sites keep "
		         "running.", p->file, p->unit);
		if (talk_choose(&choice, 1, "Type 1 to allow that. To configure the proxy yourself, or to "
		                "leave it as it is, press Enter") != ST_OK)
			return fault_set(fault, ST_DENIED, "you stopped the setup, so nothing was changed");
	}
	if (choice == 1)
		return install(r, s, p, fault);
	leave_to_operator();
	return ST_OK;
}
