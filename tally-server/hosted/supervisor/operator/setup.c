/*
 * setup.c: saves the settings, starts the services, tests the public address, and undoes all of
 * that after a failure.
 */
#include "tally-server/hosted/supervisor/operator/setup.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/desk/talk.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/system/home.h"
#include "tally-server/hosted/election/system/listeners.h"
#include "tally-server/hosted/election/system/rollback.h"
#include "tally-server/hosted/election/system/tools.h"
#include "tally-server/hosted/supervisor/bounces/trial.h"
#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/operator/parts.h"
#include "tally-server/hosted/supervisor/operator/proxy_config.h"
#include "tally-server/hosted/supervisor/operator/site.h"
#include "tally-server/hosted/supervisor/operator/site_check.h"
#include "tally-server/hosted/supervisor/settings.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

/* Caddy may have to obtain a certificate first, whereas a proxy only has to finish its reload. */
enum { CADDY_WAIT_MS = 90000, PROXY_WAIT_MS = 6000, RETRY_S = 2 };

struct job {
	const struct dir *home;
	bool is_installed, is_asking, is_restore, has_new_key;
	bool must_keep;            /* the changes stay, although the public address did not answer */
	struct settings s;
	struct rollback machine;   /* what root has changed */
};

static volatile sig_atomic_t is_interrupted;

static void note_signal(int number)
{
	(void)number;
	is_interrupted = 1;
}

/* Without SA_RESTART, a signal also ends a question. */
static void catch_signals(void)
{
	static const int SIGNALS[] = { SIGINT, SIGTERM, SIGHUP, SIGPIPE };

	for (size_t i = 0; i < sizeof(SIGNALS) / sizeof(SIGNALS[0]); i++)
		(void)sigaction(SIGNALS[i], &(struct sigaction){ .sa_handler = note_signal }, NULL);
}

/* --- adding the site to Debian's nginx or Apache ---------------------------------------------- */

#define MODULE(name) \
	"/etc/apache2/mods-enabled/" name ".load", "/etc/apache2/mods-enabled/" name ".conf"

static const struct dir ROOT = { "/" };
static const struct package {
	const char *unit, *checker, *file;
} PACKAGES[PROXY_KINDS] = {
	[PROXY_NGINX] = { "nginx", "nginx", PROXY_CONFIG_NGINX },
	[PROXY_APACHE] = { "apache2", "apache2ctl", PROXY_CONFIG_APACHE },
};

static void show_proxy_site(const struct settings *s)
{
	talk_gap();
	proxy_config_put(stdout, s);
	talk_gap();
}

static void leave_to_operator(void)
{
	talk_say(TALK_NEXT, "Add the configuration above to your proxy, and reload it.");
}

/* Prints the proxy's configuration, and asks the operator to add it. */
static void explain_proxy(const struct settings *s)
{
	show_proxy_site(s);
	leave_to_operator();
}

static enum status enable_apache_modules(struct rollback *r, struct fault *fault)
{
	static const char *const LINKS[] = { MODULE("ssl"),      MODULE("socache_shmcb"),
		                                 MODULE("setenvif"), MODULE("mime"),
		                                 MODULE("proxy"),    MODULE("proxy_http"),
		                                 MODULE("alias") };
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < sizeof(LINKS) / sizeof(LINKS[0]); i++)
		if (!file_is_there(LINKS[i]))
			st = rollback_keep(r, LINKS[i], fault);
	return st != ST_OK ? st : tool_run(&ROOT, fault, ARGV("a2enmod", "ssl", "proxy_http", "alias"));
}

static enum status install_site(struct rollback *r, const struct settings *s,
                                const struct package *p, struct fault *fault)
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

/* Like explain_proxy, but offers to add it if the proxy runs on this machine. The proxy is reloaded
 * only after it has accepted the site. Needs root. */
static enum status offer_proxy_site(struct rollback *r, const struct settings *s,
                                    struct fault *fault)
{
	const struct package *p = &PACKAGES[s->proxy.kind];
	unsigned int choice = 0;

	show_proxy_site(s);
	if (can_install(s, p)) {
		talk_say(TALK_PLAIN,
		         "The setup can save this as %s and reload %s. Your other sites keep "
		         "running.",
		         p->file, p->unit);
		if (talk_choose(&choice, 1,
		                "Type 1 to allow that. To configure the proxy yourself, or to "
		                "leave it as it is, press Enter") != ST_OK)
			return fault_set(fault, ST_DENIED, "you stopped the setup, so nothing was changed");
	}
	if (choice == 1)
		return install_site(r, s, p, fault);
	leave_to_operator();
	return ST_OK;
}

/* --- testing the public address --------------------------------------------------------------- */

static enum status await_console(struct job *j, struct fault *fault)
{
	const uint64_t deadline_ms = clock_mono_ms() +
	                             (j->s.proxy.kind == PROXY_NONE ? CADDY_WAIT_MS : PROXY_WAIT_MS);
	enum status st;

	talk_say(TALK_WAIT, "Testing HTTPS. This can take a minute.");
	while ((st = site_check_console(&j->s, false, fault)) != ST_OK && !is_interrupted &&
	       clock_mono_ms() < deadline_ms)
		(void)sleep(RETRY_S);
	if (st == ST_OK) {
		talk_say(TALK_OK, "HTTPS works.");
	} else if (st != ST_CONFIG && !is_interrupted &&
	           site_check_console(&j->s, true, NULL) == ST_OK) {
		fault_next(fault, "It answers on this machine, so check the DNS. If browsers elsewhere can "
		           "open it, set check_address = 0 in %s.", dir_path(j->home, SETTINGS_FILE).text);
		j->must_keep = true;
	}
	return st;
}

static enum status test_address(struct job *j, struct fault *fault)
{
	enum { AGAIN, KEEP, UNDO };
	unsigned int choice = j->s.proxy.kind != PROXY_NONE ? KEEP : AGAIN;
	enum status st;

	/* A script may open the firewall afterwards, and Caddy keeps trying to get a certificate. */
	j->must_keep = j->is_restore || (!j->is_asking && j->s.proxy.kind == PROXY_NONE);
	while ((st = await_console(j, fault)) != ST_OK && j->is_asking && !is_interrupted) {
		talk_fault(fault);
		if (talk_choose(&choice, UNDO, "Press Enter to test again. Type 1 to keep this setup and "
		                "test later, or 2 to undo it") != ST_OK)
			choice = UNDO;
		if (choice != AGAIN)
			break;
	}
	if (is_interrupted || choice == UNDO) {
		j->must_keep = false;
	} else if (st == ST_CONFIG) {
		j->must_keep |= j->is_asking;   /* the operator chose to keep it */
	} else if (st != ST_OK && choice == KEEP) {
		j->must_keep = true;
		st = fault->st = ST_INCOMPLETE;
	}
	return st;
}

/* --- starting --------------------------------------------------------------------------------- */

static enum status start_installed(struct job *j, struct fault *fault)
{
	const struct listener rival = site_check_rival(&j->s);
	enum status st;

	listeners_warn_if_stopped(&rival);
	home_as_root(true);
	if ((st = site_install(&j->machine, &j->s, fault)) == ST_OK && j->s.proxy.kind != PROXY_NONE) {
		if (j->is_asking && !is_interrupted)
			st = offer_proxy_site(&j->machine, &j->s, fault);
		else
			explain_proxy(&j->s);
	}
	home_as_root(false);
	if (st != ST_OK || j->s.checks_address)
		return st != ST_OK ? st : test_address(j, fault);
	talk_say(TALK_WAIT, "HTTPS was not tested. Open the console in a browser.");
	return ST_OK;
}

static void explain_start(const struct settings *s)
{
	if (s->proxy.kind != PROXY_NONE)
		explain_proxy(s);
	if (container_is_inside()) {
		talk_say(TALK_PLAIN, "Start the container, or restart it if it is running.");
		talk_say(TALK_PLAIN, "Then test it with: %s", CONTAINER_COMMAND " status");
	} else {
		const char *home = cli_typed((char[CLI_TYPED_BYTES]){ 0 }, s->home.path);

		talk_say(TALK_PLAIN, "Start these two programs:");
		printf("kalpis-server serve --home %s\ncaddy run --config %s/Caddyfile\n", home, home);
	}
}

static enum status start(struct job *j, struct fault *fault)
{
	enum status st = settings_read(&j->s, j->home->path, fault);

	if (st == ST_OK && (j->is_installed || container_is_inside()) &&
	    (st = site_check_ports(&j->s, fault)) == ST_OK)
		st = site_check_certificate(&j->s, fault);
	if (st == ST_OK && j->is_installed)
		st = start_installed(j, fault);
	else if (st == ST_OK && (st = site_write(&j->s, fault)) == ST_OK)
		explain_start(&j->s);
	if (st == ST_OK && !j->is_restore)
		trial_offer(&j->s);
	if (st == ST_OK)
		talk_say(TALK_NEXT, "Organisers log in at %s", j->s.console);
	else if (j->must_keep && st != ST_CONFIG)
		talk_say(TALK_WAIT, "The server is running, but its address has not answered yet. To test "
		         "it again, run: sudo kalpis server status");
	j->must_keep |= st == ST_OK;
	settings_release(&j->s);
	return st;
}

/* False if something could not be undone. */
static bool keep_or_undo(struct job *j)
{
	bool is_complete;

	home_as_root(true);
	is_complete = rollback_end(&j->machine, !j->must_keep);
	home_as_root(false);
	return is_complete;
}

enum status setup_start(const struct dir *home, bool is_installed, struct fault *fault)
{
	struct job j = { .home = home, .is_installed = is_installed, .is_restore = true };
	const enum status st = start(&j, fault);

	(void)keep_or_undo(&j);   /* it prints its own errors */
	return st;
}

/* --- the whole setup -------------------------------------------------------------------------- */

/* A folder's entries before the server first ran. */
struct inventory {
	struct dir folder;
	struct file_names names;
	bool is_taken;
};

static struct inventory take_inventory(struct dir folder)
{
	struct inventory before = { .folder = folder };

	before.is_taken = dir_list_all(&folder, ".", &before.names, PARTS_MAX) == ST_OK;
	return before;
}

static void remove_additions(const struct inventory *before)
{
	struct inventory now = take_inventory(before->folder);

	for (size_t i = 0; before->is_taken && i < now.names.count; i++) {
		const char *name = now.names.name[i];
		size_t k = 0;

		while (k < before->names.count && strcmp(before->names.name[k], name) != 0)
			k++;
		if (k == before->names.count && !dir_remove(&now.folder, name)) {
			dir_empty(&now.folder, name);
			(void)rmdir(dir_path(&now.folder, name).text);
		}
	}
	file_names_free(&now.names);
}

/* The SSH key is in the inventory, so it stays: the backup server may already allow it. */
static enum status apply(struct job *j, struct rollback *settings, bool is_new, struct fault *fault)
{
	struct inventory home = take_inventory(*j->home);
	struct inventory backups = take_inventory(dir_child(j->home, PARTS_WORK));
	const enum status st = start(j, fault);
	const bool is_complete = keep_or_undo(j);

	if (rollback_end(settings, !j->must_keep) && is_complete && !j->must_keep) {
		if (is_new && !questions_has_elections(j->home)) {
			remove_additions(&home);
			/* With the same key, the next setup must recognise the remote copy as its own. */
			if (j->has_new_key)
				remove_additions(&backups);
		}
		talk_say(TALK_PLAIN, "The setup has undone its changes. If it showed you a new recovery "
		         "key, discard that key.");
	}
	file_names_free(&home.names);
	file_names_free(&backups.names);
	return st;
}

enum status setup_run(const struct questions_request *request, struct fault *fault)
{
	struct job j = { .home = request->home, .is_installed = request->is_installed,
	                 .is_asking = request->path == NULL };
	const struct path file = dir_path(j.home, SETTINGS_FILE);
	const bool is_new = !file_is_there(file.text);
	struct rollback settings = { 0 };   /* root must not write in the server's folder */
	enum status st;

	if ((st = child_check(j.home, fault)) != ST_OK ||
	    (st = rollback_keep(&settings, file.text, fault)) != ST_OK ||
	    (st = questions_answer(request, &j.has_new_key, fault)) != ST_OK) {
		(void)rollback_end(&settings, false);   /* nothing has changed */
		return st;
	}
	catch_signals();
	talk_say(TALK_OK, "The settings are saved.");
	return apply(&j, &settings, is_new, fault);
}
