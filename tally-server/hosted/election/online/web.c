/*
 * web.c: writes the gateway's configuration for an online election.
 */
#include "tally-server/hosted/election/online/online.h"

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
