/*
 * prepare.c: configures the conductor, the component that takes an election from key generation to
 * its result, for an online election. It supplies the list of voters and admits the gateway.
 */
#include "tally-server/hosted/election/online/service/service.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/conductor/invitations.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/conductor/objection.h"
#include "tally-server/hosted/election/conductor/officials.h"
#include "tally-server/hosted/election/online/joint/partners.h"
#include "tally-server/hosted/election/online/members/codes.h"
#include "tally-server/hosted/election/online/members/sign_in.h"
#include "tally-server/hosted/election/online/service/notices.h"
#include "tally-server/hosted/election/online/setup/setup.h"

#include <stdlib.h>

enum { VOTING_EXPORT_MS = 30000 };

_Static_assert(2 + 2 * ONLINE_TRUSTEES_MAX <= HOSTED_HALF_PORTS, "a node uses half of its ports");
_Static_assert(2 + 2 * OFFER_SERVERS_MAX < HOSTED_HALF_PORTS, "the last port is left for pairing");

bool invitation_link(char out[static ONLINE_TEXT], const struct online *o, unsigned int trustee)
{
	return dir_has(&o->dir.work, LAYOUT_KEYS_MADE) &&
	       invitation_url(out, &o->dir.work, o->answer[ANSWER_PAGE], o->answer[ANSWER_ADDRESS],
	                      trustee);
}

/* Publishes trustee.html again whenever the service starts, because an upgrade may have changed
 * it. */
enum status step_page(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	if (!o->has_page || !dir_has(&o->dir.public, LAYOUT_TRUSTEE_PAGE))
		st = invitations_publish_page(&o->dir, fault);
	o->has_page = st == ST_OK;
	return st;
}

/* --- the conductor's hooks -------------------------------------------------------------------- */

static enum status list_voters(void *ctx, struct fault *fault)
{
	return codes_list_voters(ctx, fault);
}

/* The gateways are submitted together, because each submission waits until it is final. */
static enum status admit_devices(void *ctx, struct fault *fault)
{
	struct online *o = ctx;
	struct layout_name tx[OFFER_SERVERS_MAX] = { { STATE_GATEWAY_TX } };
	const char *needed[OFFER_SERVERS_MAX];
	enum status st = ST_OK;
	size_t count = 0;

	for (unsigned int i = 0; st == ST_OK && (i == 0 || i < o->offer.count); i++) {
		const char *origin = i == 0 ? o->answer[ANSWER_ADDRESS] : o->offer.servers[i].origin;
		bool is_needed;

		if (i != 0)
			(void)snprintf(tx[i].text, sizeof(tx[i].text), "gateway-%u.tx", i + 1);
		st = officials_draft_admission(&o->conductor, &is_needed, (uint16_t)(ONLINE_GATEWAY + i),
		                               exchange_gateway_keys(o, i).text, origin, tx[i].text, fault);
		if (is_needed)
			needed[count++] = tx[i].text;
	}
	if (st == ST_OK && count > 0)
		st = nodes_submit_all(&o->dir.work, needed, count, fault);
	return st;
}

static void note_change(void *ctx, enum conductor_change what)
{
	struct online *o = ctx;

	o->needs_backup = true;
	if (what == CHANGED_PHASE)
		o->next_backup_ms = 0;
	if (what != CHANGED_UPLOADS)
		(void)dir_remove(&o->dir.work, STATE_RESULT_CURRENT);
}

/* --- the step --------------------------------------------------------------------------------- */

static void configure_partners(struct online *o)
{
	struct conductor *c = &o->conductor;

	for (unsigned int i = 0; i < c->trustees; i++)
		(void)snprintf(c->trustee[i].key, sizeof(c->trustee[i].key), "%s",
		               i == o->own && partners_has_key(o) ? PARTNERS_KEY : "");
	c->node_host = o->partners->node_host.text;
	c->first_port += HOSTED_HALF_PORTS;
	c->address_filter = o->partners->address_filter;
	c->minutes_reason = "An online election with partner servers";
	if (partners_has_withdrawal(o) && online_phase(o) < ONLINE_OPEN)
		c->is_held = c->trustee[o->own].is_paused = true;
}

static void configure(struct online *o)
{
	static const struct conductor_hooks HOOKS = { list_voters, admit_devices, note_change };
	const enum online_phase phase = online_phase(o);
	struct conductor *c = &o->conductor;
	char email[MAIL_ADDRESS_BYTES];

	c->dir = o->dir;
	c->trustees = online_trustees(o);
	c->threshold = online_threshold(o);
	for (unsigned int i = 0; i < c->trustees; i++) {
		struct conductor_trustee *t = &c->trustee[i];

		(void)answer_trustee(o, i, t->name, email);
		if (!online_has_people(o))
			(void)snprintf(t->key, sizeof(t->key), LAYOUT_AUTOMATIC "/%u.key", i + 1);
		else
			t->key[0] = '\0';
		t->is_paused = phase == ONLINE_CANCELLED || phase == ONLINE_FAILED;
	}
	c->automatic = online_has_people(o) || o->is_test ? NULL : LAYOUT_AUTOMATIC;
	c->first_port = o->hosted == NULL ? 0 : o->hosted->first_port;
	c->hosted = o->hosted == NULL ? NULL : &o->hosted->folder;
	c->hooks = &HOOKS;
	c->ctx = o;
	c->has_partners = o->partners != NULL;
	c->own = o->own;
	c->node_host = o->hosted == NULL ? NODES_LOOPBACK : o->hosted->node_host;
	c->avoided_port = (unsigned int)strtoul(o->answer[ANSWER_PORT], NULL, 10);
	c->officer = officials_officer_name(o->answer[ANSWER_ORGANISATION],
	                                    words_in(o->language, "Organiser"));
	c->registrar = sign_in_registrar(o, words_in(o->language, "Election server"));
	c->minutes_reason = "An online election on one server";
	c->manifest_name = LAYOUT_PUBLIC_MANIFEST;
	c->invitation.kind = "online";
	c->invitation.title = o->title;
	c->invitation.organiser = o->answer[ANSWER_ORGANISER];
	c->invitation.language = o->language;
	c->voting_export_ms = online_is_rehearsal(o) ? 0 : VOTING_EXPORT_MS;
	c->is_held = phase == ONLINE_CANCELLED || phase == ONLINE_FAILED || online_has_lapsed(o);
	if (c->has_partners)
		configure_partners(o);
}

static enum status invite_replacements(const struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	char id[INVITATION_ID];
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && online_has_people(o) && i < online_trustees(o); i++) {
		if (!dir_has(work, FORMAT(SETUP_INVITED, i + 1)))
			continue;
		objection_drop(&o->dir, i);
		(void)dir_remove(work, FORMAT(STATE_AWAITED, i + 1));
		if ((st = setup_replace_trustee(o, i, fault)) == ST_OK && invitation_id(id, work, i))
			st = notices_invite(o, i, FORMAT("invitation-%u-%.16s", i + 1, id), fault);
	}
	return st;
}

enum status step_conduct(struct online *o, struct fault *fault)
{
	struct fault own = { 0 };
	enum status st = online_has_partners(o) ? partners_prepare(o, fault) : ST_OK, taken = ST_OK;

	if (st != ST_OK || (st = invite_replacements(o, fault)) != ST_OK)
		return st;
	configure(o);
	agreement_drop_outdated(o);
	if (!online_has_people(o))
		st = dir_make(&o->dir.work, fault, LAYOUT_AUTOMATIC, FILE_PRIVATE);
	if (st == ST_OK && !dir_has(&o->dir.work, LAYOUT_KEYS_MADE) &&
	    !dir_has(&o->dir.work, ONLINE_GATEWAY_KEYS))
		st = program_run(&o->dir.work,
		                 ARGV("voter-gateway", "keygen", "--out", LAYOUT_GATEWAY,
		                      "--passphrase-file", LAYOUT_GATEWAY_SECRET),
		                 fault);
	if (st != ST_OK)
		return st;
	if (o->partners != NULL)
		taken = exchange_take(o, &own);
	if (taken == ST_OK)
		taken = step_pictures(o, &own);
	if ((st = conductor_step(&o->conductor, fault)) == ST_OK && (st = taken) != ST_OK)
		*fault = own;
	return st;
}
