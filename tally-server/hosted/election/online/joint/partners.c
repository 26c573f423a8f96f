/*
 * partners.c: begins and ends one server's part in an election with partners: the offer, a new
 * offer, a restore, giving up, and a result that this node has missed (docs/spec/partners.md §1,
 * 4.4, 4.5, §5).
 */
#include "tally-server/hosted/election/online/joint/partners.h"

#include "common/base/alloc.h"
#include "common/explain/declaration.h"
#include "common/office/office.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/online/joint/awaited.h"
#include "tally-server/hosted/election/online/members/codes.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { SILENT_MIN = 5, GIVE_UP_MIN = 3 * DAY_MIN, KEEP_MIN = ONLINE_KEEP_DAYS * DAY_MIN };
enum { HELD_DAYS_MAX = 180 };
enum { BUDGET_BYTES = 256 << 20, BUDGET_MEMBER_BYTES = 256 << 10 };

/* --- the offer -------------------------------------------------------------------------------- */

/* Puts the servers' origins into the definition.  Gateways audit no ballots, and the lowest limit
 * on audits keeps a device that home admits from filling the partners' disks. */
static enum status complete_definition(const struct dir *work, const struct offer *offer,
                                       struct fault *fault)
{
	json_t *root = json_read(work, LAYOUT_DEFINITION);
	json_t *origins = json_array();
	char *text = NULL;
	enum status st;

	for (unsigned int i = 0; i < offer->count; i++)
		json_append(origins, json_string(offer->servers[i].origin));
	if (json_object_set_new(json_object_get(root, "remote"), "gateways", origins) == 0 &&
	    json_object_set_new(root, "tests_per_kiosk", json_integer(1)) == 0)
		text = json_dumps(root, JSON_INDENT(1));
	st = text == NULL ? fault_set(fault, ST_FORMAT, "the ballot cannot be read") :
	     dir_write(work, fault, LAYOUT_DEFINITION, text, strlen(text), FILE_PRIVATE);
	free(text);
	json_decref(root);
	return st;
}

/* The list of voters is fixed first, so that the roll cannot outgrow the offer.  Members who are
 * added later get the places for late voters. */
static enum status make_offer(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	struct offer offer = { .opens = answer_time(o, ANSWER_OPENS),
	                       .closes = answer_time(o, ANSWER_CLOSES) };
	enum status st = codes_list_voters(o, fault);

	offer.members = (uint32_t)dir_number(work, STATE_ENROLLED);
	(void)snprintf(offer.title, sizeof(offer.title), "%.*s", LIMIT_TEXT_BYTES, o->title);
	(void)snprintf(offer.language, sizeof(offer.language), "%s", o->language);
	(void)snprintf(offer.zone, sizeof(offer.zone), "%.*s", (int)sizeof(offer.zone) - 1,
	               o->answer[ANSWER_ZONE]);
	if (st != ST_OK ||
	    (st = offer_name_servers(&offer, o->answer[ANSWER_ADDRESS], o->answer[ANSWER_PARTNERS],
	                             fault)) != ST_OK ||
	    (st = complete_definition(work, &offer, fault)) != ST_OK)
		return st;
	return offer_write(&offer, work, fault);
}

/* Removes the offer, and everything that was made for it.  OFFER_RENEW is removed last, so that an
 * interrupted call is repeated. */
static enum status discard_offer(struct online *o, struct fault *fault)
{
	enum status st;

	online_stop_nodes(o);
	dir_empty(&o->dir.public, ".");
	dir_empty(&o->partners->fetched, ".");
	st = files_remove(&o->dir.home, LAYOUT_WORK, RESET_OFFER, true, fault);
	if (st != ST_OK || (st = web_configure(o, fault)) != ST_OK)
		return st;
	(void)dir_remove(&o->dir.work, OFFER_RENEW);
	o->offer.count = 0;
	return ST_OK;
}

/* --- restoring -------------------------------------------------------------------------------- */

/* A node that lost its data must not contradict its earlier votes. PARTNERS_SIGNED makes it wait
 * until its peers show that signing is safe, which needs four nodes (consensus.md R15). After the
 * finish time it stays out, because it may already have cosigned an `end`. */
static enum status restore_node(const struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	struct audit known;
	const bool may_rejoin = online_verify(&known, o, fault) == ST_OK &&
	                        online_trustees(o) > online_threshold(o) &&
	                        dir_has(work, PARTNERS_SIGNED) &&
	                        clock_unix_min() < election_finish_time(known.election);
	const enum status st = !may_rejoin ? dir_mark(work, fault, LAYOUT_NO_NODE) :
	                       dir_put(work, fault, LAYOUT_HEIGHT_MIN, "%llu",
	                               (unsigned long long)election_height(known.election));

	audit_free(&known);
	dir_empty(work, PARTNERS_CHAIN);
	return st;
}

/* The key is removed even if a copy of the folder brought it back, because the records that limit
 * it to one tally may be out of date. */
static enum status restore(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	const unsigned long long made = dir_number(work, STATE_RESTORED);
	char when[CLOCK_TEXT_BYTES], text[ONLINE_TEXT];
	enum status st;

	online_stop_nodes(o);
	dir_empty(work, LAYOUT_AUTOMATIC);
	online_format_time(when, o, made);
	(void)snprintf(text, sizeof(text), words_in(o->language, "The election server was restored "
	               "from a backup made on %s. The other servers have every vote for which a "
	               "receipt was given. This server no longer has its part of the key.\n\n%s"), when,
	               o->own != 0 ? o->answer[ANSWER_ADDRESS] :
	               words_in(o->language, "Repeat the commands that you gave after that time."));
	if ((st = restore_node(o, fault)) == ST_OK &&
	    (st = queue_notice(&o->dir, FORMAT("own-restored-%llu", made),
	                       o->answer[ANSWER_ORGANISER], text, fault)) == ST_OK)
		(void)dir_remove(work, STATE_RESTORED);
	return st;
}

/* --- the beginning of a round ----------------------------------------------------------------- */

static void refresh_peers(struct online *o)
{
	struct partners *p = o->partners;
	const uint64_t now = clock_unix_min();
	struct partner_list list;

	partner_list_read(&list, &o->hosted->folder);
	p->node_host = partner_list_node_host(o->offer.servers[o->own].host);
	(void)snprintf(p->address_filter, sizeof(p->address_filter), "%s %s", list.exceptions,
	               p->node_host.text);
	if (now > p->last_round + SILENT_MIN) {
		p->up_since = now;
		p->advanced_ms = clock_mono_ms();
	}
	p->last_round = now;
	for (unsigned int i = 0; i < o->offer.count; i++)
		if (i != o->own)
			peer_read(&p->peer[i], &p->fetched, &o->offer, i);
}

enum status partners_prepare(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	enum status st = ST_OK;

	if (o->partners == NULL && (o->partners = alloc_zero(1, sizeof(*o->partners))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	o->partners->fetched = dir_child(&o->dir.home, WANTED_FOLDER);
	if (dir_has(work, OFFER_RENEW))
		st = discard_offer(o, fault);
	if (st == ST_OK && !dir_has(work, OFFER_FILE) && (st = make_offer(o, fault)) == ST_OK)
		answers_load(o);
	if (st == ST_OK && (o->offer.count == 0 || o->hosted == NULL ||
	                    strcmp(o->offer.servers[o->own].origin, o->hosted->origin) != 0))
		st = fault_set(fault, ST_CONFIG, "the offer does not name this server's address");
	if (st == ST_OK && facts_is(work, FACT_RESTORED))
		st = restore(o, fault);
	if (st != ST_OK) {
		partners_free(o);
		return st;
	}
	refresh_peers(o);
	return dir_publish(&o->dir.public, fault, OFFER_FILE, work, OFFER_FILE);
}

void partners_free(struct online *o)
{
	for (unsigned int i = 0; o->partners != NULL && i < OFFER_SERVERS_MAX; i++)
		peer_free(&o->partners->peer[i]);
	free(o->partners);
	o->partners = NULL;
}

/* --- the other servers ------------------------------------------------------------------------ */

bool partners_has_key(const struct online *o)
{
	return dir_has(&o->dir.work, PARTNERS_KEY) ||
	       (!dir_has(&o->dir.work, layout_name(TRUSTEE_CARD, o->own).text) &&
	        !dir_has(&o->dir.work, LAYOUT_NO_NODE));
}

/* After a gap in this service, the fetched documents are old even if their servers are running. */
bool partners_is_silent(const struct online *o, unsigned int server)
{
	const uint64_t now = clock_unix_min(), time = o->partners->peer[server].time;

	return server != o->own && (now >= time + SILENT_MIN || time > now + SILENT_MIN) &&
	       now >= o->partners->up_since + SILENT_MIN;
}

bool partners_is_home_outdated(const struct online *o)
{
	return o->own != 0 && o->partners->peer[0].time + SILENT_MIN < o->partners->up_since;
}

static bool is_in(const struct peer_state *peer, enum online_phase first, enum online_phase last)
{
	for (enum online_phase phase = first; phase <= last; phase++)
		if (strcmp(peer->phase, facts_phase_name(phase)) == 0)
			return true;
	return false;
}

bool partners_has_withdrawal(const struct online *o)
{
	for (unsigned int i = 0; i < o->offer.count; i++)
		if (strcmp(o->partners->peer[i].phase, PEER_WITHDRAWN) == 0)
			return true;
	return false;
}

bool partners_await_decision(const struct election *e)
{
	struct result *r;
	bool is_awaited = election_manifest(e)->counts_again;

	if (election_phase(e) != PHASE_FINAL)
		return false;
	if (is_awaited || result_new(&r, e, false) != ST_OK)
		return true;
	for (uint16_t i = 0; i < r->contests_len; i++)
		is_awaited |= declare_next(&r->contests[i]) == STEP_RUN_OFF;
	result_free(r);
	return is_awaited;
}

/* Home's word is not enough to keep a node running for ever. */
uint64_t partners_held_until(const struct online *o)
{
	const uint64_t limit = facts_since(&o->dir.work, FACT_OVER) + (uint64_t)HELD_DAYS_MAX * DAY_MIN;
	const uint64_t held = o->partners == NULL ? 0 :
	                                            json_uint(o->partners->peer[0].doc, "held") / 60;

	return held < limit ? held : limit;
}

bool partners_need_node(const struct online *o)
{
	const struct dir *work = &o->dir.work;
	const struct election *e = o->conductor.chain.election;

	if (o->partners == NULL || e == NULL || facts_is(work, FACT_ABANDONED))
		return false;
	for (unsigned int i = 0; i < o->offer.count; i++)
		if (o->partners->peer[i].has_node && o->partners->peer[i].height < election_height(e) &&
		    clock_unix_min() < election_time(e) + DAY_MIN)
			return true;
	return facts_is(work, FACT_TIED) || partners_await_decision(e);
}

/* --- giving up -------------------------------------------------------------------------------- */

/* This node may be behind, so the phases that the other partners report count too. */
static bool may_have_opened(const struct online *o)
{
	for (unsigned int i = 1; i < o->offer.count; i++)
		if (is_in(&o->partners->peer[i], ONLINE_OPEN, ONLINE_FINAL))
			return true;
	return facts_is(&o->dir.work, FACT_OPENED);
}

static bool must_give_up(const struct online *o)
{
	const struct peer_state *home = &o->partners->peer[0];
	const bool is_withdrawn = dir_has(&o->dir.work, OFFER_WITHDRAWN);
	const bool has_home_left = home->has_other_offer || strcmp(home->phase, PEER_WITHDRAWN) == 0;
	const uint64_t now = clock_unix_min(), closes = online_closes(o);

	if ((now >= closes + KEEP_MIN || awaited_are_keys_lost(o)) && (is_withdrawn || has_home_left))
		return true;
	if (is_withdrawn && !facts_is(&o->dir.work, FACT_OPENED))
		return true;
	return !may_have_opened(o) &&
	       (has_home_left || (now >= closes + GIVE_UP_MIN &&
	                          now >= o->partners->up_since + HOUR_MIN));
}

static enum status follow_home(const struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	const enum online_phase phase = online_phase(o);
	char text[ONLINE_TEXT];
	enum status st = ST_OK;

	if (phase >= ONLINE_OPEN && phase <= ONLINE_FINAL && !facts_is(work, FACT_OPENED))
		st = dir_mark(work, fault, STATE_OPENED);
	if (st != ST_OK || phase >= ONLINE_FINAL ||
	    (o->conductor.chain.election == NULL && dir_has(work, LAYOUT_ARCHIVE)))
		return st;
	if (must_give_up(o))
		return dir_mark(work, fault, STATE_ABANDONED);
	if (!dir_remove(work, OFFER_WITHDRAWN))
		return ST_OK;
	(void)snprintf(text, sizeof(text), words_in(o->language, "This server could not withdraw from "
	               "the election at %s, because voting has opened."), o->offer.servers[0].origin);
	return outbox_tell_operator(o, FORMAT("refused-%llu", (unsigned long long)clock_unix_min()),
	                            text, fault);
}

/* --- a result that this node has missed ------------------------------------------------------- */

static uint64_t own_height(const struct online *o)
{
	return o->conductor.chain.election == NULL ? 0 : election_height(o->conductor.chain.election);
}

bool partners_want_archive(const struct online *o, unsigned int server)
{
	const struct peer_state *peer = &o->partners->peer[server];

	return is_in(peer, ONLINE_FINAL, ONLINE_CANCELLED) && peer->height > own_height(o) &&
	       (!peer->has_node || dir_has(&o->dir.work, LAYOUT_NO_NODE)) &&
	       o->conductor.fingerprint[0] != '\0' &&
	       clock_unix_min() >= o->partners->archive[server].next;
}

/* The archive gets a name that the fetcher does not use, so that it cannot change after it was
 * verified.  One that does not verify is ignored. */
static enum status take_archive(struct online *o, unsigned int server, struct fault *fault)
{
	struct partners *p = o->partners;
	const struct dir *work = &o->dir.work;
	struct audit read = { .election = NULL };
	uint8_t fingerprint[32];
	enum status st;

	if ((st = dir_rename(&p->fetched, fault, wanted_name(server, WANTED_ARCHIVE).text,
	                     LAYOUT_ARCHIVE)) != ST_OK ||
	    (st = layout_fingerprint(fingerprint, work, fault)) != ST_OK)
		return st;
	if (office_archive(&read, dir_path(&p->fetched, LAYOUT_ARCHIVE).text, fingerprint,
	                   fault) != ST_OK ||
	    read.verdict != AUDIT_GOOD || election_height(read.election) <= own_height(o)) {
		p->archive[server].pause = 2 * p->archive[server].pause + 1;
		p->archive[server].next = clock_unix_min() + p->archive[server].pause;
	} else if ((st = dir_mark(work, fault, LAYOUT_NO_NODE)) == ST_OK &&
	           (st = dir_publish(work, fault, LAYOUT_ARCHIVE, &p->fetched,
	                             LAYOUT_ARCHIVE)) == ST_OK) {
		online_stop_nodes(o);
		st = conductor_refresh(&o->conductor, fault);
	}
	audit_free(&read);
	(void)dir_remove(&p->fetched, LAYOUT_ARCHIVE);
	return st;
}

enum status partners_finish(const struct online *o, const char *link, struct fault *fault)
{
	char text[ONLINE_TEXT];
	enum status st = ST_OK;

	if (o->partners != NULL && online_phase(o) == ONLINE_FINAL &&
	    (partners_is_silent(o, 0) || o->partners->peer[0].time < online_closes(o))) {
		(void)snprintf(text, sizeof(text), words_in(o->language, "The votes have been counted, but "
		               "%s does not answer, so it cannot tell the members. Please pass this "
		               "address on to the organiser:\n\n%s"), o->offer.servers[0].host, link);
		st = outbox_tell_operator(o, "over", text, fault);
	}
	return st == ST_OK ? dir_mark(&o->dir.work, fault, STATE_OVER) : st;
}

/* --- the step --------------------------------------------------------------------------------- */

/* Warns of an oversized chain. Stopping instead would let home end the election by flooding it. */
static enum status watch_size(const struct online *o, struct fault *fault)
{
	const uint64_t budget = BUDGET_BYTES + (uint64_t)o->offer.members * BUDGET_MEMBER_BYTES;
	char text[ONLINE_TEXT];
	struct stat archive;

	if (stat(dir_path(&o->dir.work, LAYOUT_ARCHIVE).text, &archive) != 0 ||
	    (uint64_t)archive.st_size <= budget)
		return ST_OK;
	(void)snprintf(text, sizeof(text), words_in(o->language, "The record of the election at %s has "
	               "grown to %llu MB, which is more than its size explains. Please watch this "
	               "server's free disk space, and ask that server's operator."),
	               o->offer.servers[0].origin, (unsigned long long)archive.st_size >> 20);
	return outbox_tell_operator(o,
	                            FORMAT("problem-size-%llu",
	                                   (unsigned long long)((uint64_t)archive.st_size / budget)),
	                            text, fault);
}

enum status step_partners(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	if (o->partners == NULL)
		return ST_OK;
	for (unsigned int i = 0; st == ST_OK && i < o->offer.count; i++)
		if (partners_want_archive(o, i) &&
		    dir_has(&o->partners->fetched, wanted_name(i, WANTED_ARCHIVE).text))
			st = take_archive(o, i, fault);
	if (st != ST_OK || o->own == 0 || (st = follow_home(o, fault)) != ST_OK)
		return st;
	return watch_size(o, fault);
}
