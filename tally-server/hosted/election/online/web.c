/*
 * web.c: writes the gateway's configuration for an online election, and sets up and tests its HTTPS
 * site with Caddy and systemd.
 */
#include "tally-server/hosted/election/online/online.h"

#include "tally-server/hosted/election/system/caddy.h"

#include <stdlib.h>
#include <string.h>

static bool is_admitted(const struct online *o)
{
	struct params_device device;

	return o->conductor.chain.election != NULL &&
	       election_device(o->conductor.chain.election, ONLINE_GATEWAY + o->own, &device) == ST_OK;
}

/* The gateway reloads when gateway.ini changes, so that file is written last. */
enum status web_configure(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work, *gateway = &o->dir.gateway;
	const bool has_election = is_admitted(o);
	struct draft d;
	enum status st = ST_OK;

	if (o->hosted == NULL && o->answer[ANSWER_PORT][0] == '\0')
		return step_answers(o, fault);
	if (!has_election &&
	    (o->own == 0 ? facts_is(work, FACT_ENROLLED) : dir_has(work, LAYOUT_GENESIS)) &&
	    !facts_is(work, FACT_DELETING) && dir_has(gateway, LAYOUT_GATEWAY_SETTINGS))
		return ST_OK;   /* keep the settings until the chain has been read after a restart */
	if (o->hosted != NULL && (st = dir_make(&o->dir.result, fault, ".", FILE_PUBLIC)) != ST_OK)
		return st;   /* a confined gateway can only read folders that existed at its start */
	if (!has_election)
		(void)dir_remove(gateway, LAYOUT_MANIFEST);
	else if ((st = dir_publish(gateway, fault, LAYOUT_GATEWAY_KEY, work,
	                           LAYOUT_GATEWAY "/" LAYOUT_GATEWAY_KEY)) == ST_OK &&
	         (st = dir_publish(gateway, fault, LAYOUT_GATEWAY_PASSPHRASE, work,
	                           LAYOUT_GATEWAY_SECRET)) == ST_OK)
		st = dir_publish(gateway, fault, LAYOUT_MANIFEST, work, LAYOUT_MANIFEST);
	if (st != ST_OK || (st = draft_open(&d, fault)) != ST_OK)
		return st;
	(void)fprintf(d.f, "[gateway]\nnumber = %u\nmanifest = manifest.json\nfingerprint = ",
	              ONLINE_GATEWAY + o->own);
	if (has_election)
		(void)fputs(o->conductor.fingerprint, d.f);
	else
		(void)fprintf(d.f, "%064d", 0);
	if (o->are_keys_lost || facts_is(work, FACT_ABANDONED))
		(void)fputs("\ncancelled = 1", d.f);
	if (o->is_test)
		(void)fputs("\ndiscard_waiting = 1", d.f);
	(void)fprintf(d.f, "\ndata = %s\n[http]\n%s = %s\nstatus = ../status\n"
	              "result = ../result\n[trustees]\npublic = ../public\ninbox = ../inbox\n",
	              o->is_system ? "/var/lib/kalpis-online-gateway/data" : "../" LAYOUT_GATEWAY_DATA,
	              o->hosted == NULL ? "port" : "socket",
	              o->hosted == NULL ? o->answer[ANSWER_PORT] : o->hosted->socket);
	return draft_save(&d, gateway, LAYOUT_GATEWAY_SETTINGS, FILE_PUBLIC, fault);
}

static enum status start_services(const struct online *o, struct fault *fault)
{
	const char *origin = o->answer[ANSWER_ADDRESS], *colon = strrchr(origin, ':');
	const unsigned int port = colon == NULL ? 0 : (unsigned int)strtoul(colon + 1, NULL, 10);
	const struct listener rival = caddy_find_rival(port != 0 ? port : LISTENERS_HTTPS);
	struct rollback r = { 0 };
	enum status st;

	listeners_warn_if_stopped(&rival);
	/* A plain HTTP address is for a rehearsal, and may be the gateway's own. */
	if (rival.port != 0 && !rival.is_stopped && strncmp(origin, "https:", strlen("https:")) == 0) {
		st = listeners_refuse(&rival, fault);
		fault_next(fault, "Use another machine, or kalpis server, which can run behind that "
		           "program.");
	} else if ((st = caddy_configure(&r, origin, o->answer[ANSWER_PORT], fault)) == ST_OK) {
		st = caddy_start_with(&r, "caddy", ARGV("kalpis-online", "kalpis-online-gateway"), fault);
	}
	(void)rollback_end(&r, st != ST_OK);   /* it prints its own errors */
	return st;
}

/* Checks that the election's address leads to this server, by fetching a file with a random name
 * that no other server can have. */
static enum status probe(const struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	char name[17], url[ONLINE_TEXT], got[sizeof(name)];
	enum status st;

	format_random_hex(name, sizeof(name) / 2);
	(void)snprintf(url, sizeof(url), "%s/status/%s", o->answer[ANSWER_ADDRESS], name);
	if ((st = dir_write(&o->dir.status, fault, name, name, strlen(name), FILE_PUBLIC)) != ST_OK)
		return st;
	talk_say(TALK_WAIT, "Testing HTTPS. This can take a minute.");
	st = tool_run(work, fault, ARGV("curl", "-fsS", "--max-time", "10", "--retry", "12",
	                                "--retry-delay", "4", "--retry-max-time", "60",
	                                "--retry-all-errors", "-o", SETUP_PROBE, url));
	(void)dir_remove(&o->dir.status, name);
	if (st == ST_OK && (!dir_get(work, got, sizeof(got), SETUP_PROBE) || strcmp(got, name) != 0))
		st = fault_set(fault, ST_CONFIG, "another server answers at this address");
	(void)dir_remove(work, SETUP_PROBE);
	if (st == ST_OK)
		talk_say(TALK_OK, "HTTPS works.");
	else
		fault_next(fault, "Point the name at this server in the DNS, and open ports 80 and 443.");
	return st;
}

enum status web_install(struct online *o, struct fault *fault)
{
	enum status st;

	home_as_root(true);
	st = start_services(o, fault);
	home_as_root(false);
	return st == ST_OK ? probe(o, fault) : st;
}
