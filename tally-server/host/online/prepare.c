/*
 * prepare.c: the service's steps from its own keys to the roll: see online.h.
 */
#include "tally-server/host/online/online.h"

#include "common/base/clock.h"
#include "common/base/sibling.h"
#include "common/office/office.h"
#include "common/words/words.h"
#include "tally-server/host/online/members.h"

#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* While people vote, the chain is verified at most this often.  Nodes cosign a block shortly
 * after it is final, so the archive is exported again for a while. */
enum { VOTING_EXPORT_MS = 30000, COSIGN_WAIT_MS = 20000, COSIGN_EXPORT_MS = 2000 };

/* --- keys and invitations --------------------------------------------------------------------- */

static enum status make_official(const char *role, const struct online *o, struct fault *fault)
{
	if (file_is_there(host_name("%s.card", role)))
		return ST_OK;
	return host_run(fault, NULL, "tally-officer", "keygen", "--role", role, "--name",
	                strcmp(role, "officer") == 0 ? words_in(o->language, "Organiser") :
	                words_in(o->language, "Election server"), "--key", host_name("%s.key", role),
	                "--out", host_name("%s.card", role), "--passphrase-file", "pass", NULL);
}

enum status step_keys(struct online *o, struct fault *fault)
{
	const unsigned long gateway = strtoul(o->answer[ANSWER_PORT], NULL, 10);
	unsigned int port[HOST_NODES];
	enum status st = ST_OK;

	if (file_is_there("keys-made"))
		return ST_OK;
	do   /* the gateway's port may still look free */
		host_choose_ports(port);
	while (gateway >= port[0] && gateway < port[HOST_NODES - 1] + (port[1] - port[0]));
	for (unsigned int i = 0; st == ST_OK && i < HOST_NODES; i++)
		if ((st = conduct_make_node(i, "127.0.0.1", port[i], fault)) == ST_OK)
			st = conduct_make_token(host_name("token-%u", i), fault);
	if (st == ST_OK && !file_is_there("gateway/gateway.pub"))
		st = host_run(fault, NULL, "voter-gateway", "keygen", "--out", "gateway",
		              "--passphrase-file", "gateway-pass", NULL);
	if (st != ST_OK || (st = make_official("officer", o, fault)) != ST_OK ||
	    (st = make_official("registrar", o, fault)) != ST_OK)
		return st;
	return store_mark(fault, "keys-made");
}

bool invitation_link(char out[static ONLINE_TEXT], const struct online *o, unsigned int trustee)
{
	return conduct_link(out, o->answer[ANSWER_PAGE], o->answer[ANSWER_ADDRESS], trustee);
}

enum status step_invite(struct online *o, struct fault *fault)
{
	char name[TALK_LINE], email[MAIL_ADDRESS_BYTES];
	const struct invitation to = { name, o->title, o->answer[ANSWER_ORGANISER], o->language,
	                               "online" };
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < ONLINE_TRUSTEES; i++)
		if (answer_trustee(o, i, name, email))
			st = conduct_invite(i, &to, fault);
	return st;
}

/* Once after each start, because an upgrade may have brought a new page. */
enum status step_page(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	if (!o->has_page || !file_is_there("../public/trustee.html"))
		st = conduct_publish_page(fault);
	o->has_page = st == ST_OK;
	return st;
}

/* --- manifest and chain ----------------------------------------------------------------------- */

enum status step_define(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	if (o->fingerprint[0] != '\0' || !conduct_all_sent("card"))
		return ST_OK;
	if (!file_is_there("manifest.json"))
		st = host_run(fault, NULL, "tally-officer", "define", "--out", "manifest.json",
		              "definition.json", NULL);
	if (st == ST_OK && (st = store_publish(fault, "../public/manifest", "manifest.json")) == ST_OK)
		st = host_fingerprint_text(o->fingerprint, fault);
	return st;
}

enum status step_genesis(struct online *o, struct fault *fault)
{
	(void)o;
	return conduct_genesis(fault);
}

enum status step_nodes(struct online *o, struct fault *fault)
{
	char program[LIMIT_PATH_BYTES];
	enum status st = ST_OK;

	for (unsigned int i = 0; i < HOST_NODES && file_is_there("genesis.kalpis"); i++) {
		const char *log = host_name("server-%u.log", i);

		if (o->node[i] > 0 && waitpid(o->node[i], NULL, WNOHANG) == 0)
			continue;
		if (o->node[i] > 0) {
			(void)fault_set(fault, ST_IO, "node %u stopped, and is being started again", i + 1);
			st = host_explain(fault, log, "tally-server", 0);
		}
		o->node[i] = sibling_path(program, "tally-server") != ST_OK ? 0 :
		             tool_start(log, (const char *[]){ program, "run", "--config",
		                                               host_name("server-%u.ini", i), NULL });
	}
	return st;
}

static bool is_export_due(struct online *o, const char *height)
{
	const uint64_t now = clock_mono_ms();
	char phase[64];

	if (strcmp(height, o->height) == 0)
		return online_phase(o) > ONLINE_CLOSED && now >= o->exported_ms + COSIGN_EXPORT_MS &&
		       o->exported_ms < o->grown_ms + COSIGN_WAIT_MS;
	o->grown_ms = now;
	if (o->height[0] == '\0' || online_phase(o) != ONLINE_OPEN || online_is_rehearsal(o) ||
	    now >= o->exported_ms + VOTING_EXPORT_MS)
		return true;
	host_status("phase", phase);
	return strcmp(phase, "open") != 0;
}

enum status step_read_chain(struct online *o, struct fault *fault)
{
	const enum online_phase before = online_phase(o);
	uint8_t fingerprint[32];
	char height[64];
	struct audit read;
	enum status st;

	if (!file_is_there("genesis.kalpis"))
		return ST_OK;
	host_status("height", height);
	if (height[0] == '\0')
		return fault_set(fault, ST_AGAIN, "the nodes do not answer");
	if (!is_export_due(o, height))
		return ST_OK;
	if ((st = host_export(fault)) != ST_OK || (st = host_fingerprint(fingerprint, fault)) != ST_OK)
		return st;
	if ((st = office_archive(&read, "election.kalpis", fingerprint, fault)) != ST_OK ||
	    (st = store_publish(fault, "../public/chain", "election.kalpis")) != ST_OK) {
		audit_free(&read);
		return st;
	}
	audit_free(&o->chain);
	o->chain = read;
	memcpy(o->height, height, sizeof(height));
	o->exported_ms = clock_mono_ms();
	o->needs_backup = true;
	if (online_phase(o) != before)
		o->next_backup_ms = 0;
	(void)unlink("result-current");
	return ST_OK;
}

/* --- the roll --------------------------------------------------------------------------------- */

static enum status list_voters(struct fault *fault)
{
	struct members m;
	struct draft d;
	enum status st = members_load(&m, fault);

	if (st == ST_OK && (st = store_put(fault, "enrolled", "%zu", m.count)) == ST_OK &&
	    (st = draft_open(&d, fault)) == ST_OK) {
		for (size_t i = 0; i < m.count; i++)
			(void)fprintf(d.f, "%s %s %zu\n", m.at[i].style, m.at[i].weight, i + 1);
		st = draft_close(&d, "voters.txt", FILE_PRIVATE, fault);
	}
	members_free(&m);
	return st;
}

static enum status make_cards(const struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	if (!file_is_there("voters.txt"))
		st = list_voters(fault);
	if (st == ST_OK && !file_is_there("roll"))
		st = host_run(fault, NULL, "tally-officer", "enrol", "--key", "registrar.key",
		              "--passphrase-file", "pass", "--archive", "election.kalpis", "--fingerprint",
		              o->fingerprint, "--voters", "voters.txt", "--out", "roll", NULL);
	return st;
}

static enum status admit_gateway(const struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	if (!file_is_there("gateway.tx"))
		st = host_run(fault, NULL, "tally-officer", "device", "--key", "officer.key",
		              "--passphrase-file", "pass", "--archive", "election.kalpis", "--fingerprint",
		              o->fingerprint, "--kiosk", host_name("%u", ONLINE_GATEWAY), "--keys",
		              "gateway/gateway.pub", "--label", o->answer[ANSWER_ADDRESS], "--out",
		              "gateway.tx", NULL);
	return st == ST_OK ? host_submit(fault, "gateway.tx") : st;
}

enum status step_enrol(struct online *o, struct fault *fault)
{
	const struct election *e = o->chain.election;
	struct params_device device;
	enum status st = ST_OK;

	if (online_phase(o) != ONLINE_ENROLMENT ||
	    trustee_count(election_confirmed(e)) < ONLINE_TRUSTEES)
		return ST_OK;
	if (election_roll(e) == NULL && (st = make_cards(o, fault)) == ST_OK)
		for (unsigned int i = 0; st == ST_OK && file_is_there(host_name("roll/roll-%04u.tx", i));
		     i++)
			st = host_submit(fault, host_name("roll/roll-%04u.tx", i));
	if (st == ST_OK && election_device(e, ONLINE_GATEWAY, &device) != ST_OK)
		st = admit_gateway(o, fault);
	return st == ST_OK ? step_read_chain(o, fault) : st;
}
