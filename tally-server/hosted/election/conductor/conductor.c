/*
 * conductor.c: advances an election on this machine. Each step does whatever is due: it makes the
 * keys, the manifest and the genesis block, starts the nodes, reads the chain and enrols voters.
 */
#include "tally-server/hosted/election/conductor/conductor.h"

#include "common/base/address_filter.h"
#include "common/base/clock.h"
#include "common/office/due.h"
#include "common/office/office.h"
#include "common/text/hex.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/election/conductor/embargo.h"
#include "tally-server/hosted/election/conductor/invitations.h"
#include "tally-server/hosted/election/conductor/local_trustees.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/conductor/officials.h"
#include "tally-server/hosted/election/conductor/proposals.h"
#include "tally-server/hosted/election/conductor/uploads.h"

#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

/* Nodes cosign a block shortly after it is final, so the chain is exported again for a while. */
enum { IDLE_AFTER_MS = 30000, IDLE_POLL_MINUTES = 3, FRESH_MS = 5000 };
enum { COSIGN_WAIT_MS = 20000, COSIGN_EXPORT_MS = 2000 };
/* At a meeting, an export this recent counts as current, which saves starting a process. */
enum { MEETING_FRESH_MS = 20 };

void conductor_note_change(struct conductor *c, enum conductor_change what)
{
	c->has_advanced = true;
	if (c->hooks != NULL && c->hooks->changed != NULL)
		c->hooks->changed(c->ctx, what);
}

static unsigned int count_nodes(const struct conductor *c)
{
	return c->has_partners ? 1 : c->trustees;
}

unsigned int conductor_node_of(const struct conductor *c, unsigned int trustee)
{
	return c->has_partners ? 0 : trustee;
}

/* Are the officer and the registrar on this machine? */
static bool has_officials(const struct conductor *c)
{
	return c->own == 0;
}

/* --- keys, manifest and genesis block --------------------------------------------------------- */

static enum status make_keys(struct conductor *c, struct fault *fault)
{
	const struct dir *work = &c->dir.work;
	unsigned int first_port;
	enum status st = ST_OK;

	if (dir_has(work, LAYOUT_KEYS_MADE) || dir_has(work, LAYOUT_MANIFEST))
		return ST_OK;
	first_port = c->first_port != 0 ? c->first_port :
	             nodes_choose_ports(c->trustees, c->avoided_port);
	for (unsigned int i = 0; st == ST_OK && i < count_nodes(c); i++) {
		st = nodes_create(work, i, c->node_host, first_port + i * NODE_PORTS,
		                  c->has_partners && strcmp(c->node_host, NODES_LOOPBACK) != 0, fault);
		if (st == ST_OK && c->manifest_name != NULL && c->automatic == NULL)
			st = invitation_make_token(work, i, fault);
	}
	if (st != ST_OK || (has_officials(c) && (st = officials_make_keys(c, fault)) != ST_OK))
		return st;
	c->has_advanced = true;
	return dir_mark(work, fault, LAYOUT_KEYS_MADE);
}

static bool have_all(const struct conductor *c, enum layout_file file)
{
	for (unsigned int i = 0; i < c->trustees; i++)
		if (!dir_has(&c->dir.work, layout_name(file, i).text))
			return false;
	return true;
}

static enum status define(struct conductor *c, struct fault *fault)
{
	const struct dir *work = &c->dir.work;
	enum status st = ST_OK;

	if (c->fingerprint[0] != '\0')
		return ST_OK;
	if (!dir_has(work, LAYOUT_MANIFEST)) {
		if (!has_officials(c) || !have_all(c, TRUSTEE_CARD))
			return ST_OK;
		st = officials_define(c, fault);
	}
	/* A backup has no public folder.  A meeting reuses the file for proposals after the genesis. */
	if (st == ST_OK && c->manifest_name != NULL &&
	    (!dir_has(work, LAYOUT_GENESIS) || strcmp(c->manifest_name, LAYOUT_PROPOSAL) != 0))
		st = dir_publish(&c->dir.public, fault, c->manifest_name, work, LAYOUT_MANIFEST);
	if (st == ST_OK && (st = layout_fingerprint_hex(c->fingerprint, work, fault)) == ST_OK)
		c->has_advanced = true;
	return st;
}

static enum status make_genesis(struct conductor *c, struct fault *fault)
{
	enum status st;

	if (dir_has(&c->dir.work, LAYOUT_GENESIS) || !have_all(c, TRUSTEE_SIGNATURE))
		return ST_OK;
	proposal_drop(c);   /* a meeting publishes its manifest under the proposal's file name */
	if ((st = officials_genesis(c, fault)) == ST_OK)
		c->has_advanced = true;
	return st;
}

/* --- nodes and chain -------------------------------------------------------------------------- */

static bool needs_nodes(const struct conductor *c)
{
	return !c->is_placeholder && dir_has(&c->dir.work, LAYOUT_GENESIS) &&
	       !dir_has(&c->dir.work, LAYOUT_NO_NODE);
}

/* Only the node gets the filter, because the other programs reach it at a loopback address. */
static enum status start_node(struct conductor *c, unsigned int index, struct fault *fault)
{
	enum status st;

	if (c->address_filter != NULL && setenv(ADDRESS_FILTER_VARIABLE, c->address_filter, 1) != 0)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	st = nodes_start(&c->dir.work, &c->node[index], index, fault);
	if (c->address_filter != NULL)
		(void)unsetenv(ADDRESS_FILTER_VARIABLE);
	return st;
}

/* With partners, a node recovers from its peers instead (consensus.md R15). */
static bool needs_repair(const struct conductor *c, unsigned int node)
{
	return !c->has_partners && nodes_is_damaged(&c->dir.work, node);
}

/* The nodes are started after a failure too, because the sound ones may be a quorum. */
static enum status repair_nodes(struct conductor *c, struct fault *fault)
{
	unsigned int node = 0;
	enum status st;

	while (node < c->trustees && !needs_repair(c, node))
		node++;
	if (node == c->trustees)
		return ST_OK;
	if (nodes_has_repair_failed(&c->dir.work, fault))
		return ST_IO;
	nodes_stop(c->node, c->trustees);
	if ((st = nodes_repair(&c->dir.work, c->trustees, NULL, fault)) != ST_OK)
		return st;
	c->height[0] = '\0';
	return fault_set(fault, ST_AGAIN, "files of node %u were missing or damaged, and have been "
	                 "repaired", node + 1);
}

enum status conductor_start_nodes(struct conductor *c, struct fault *fault)
{
	const bool runs_nodes = needs_nodes(c) && !c->leaves_nodes;
	enum status st = runs_nodes ? repair_nodes(c, fault) : ST_OK;

	for (unsigned int i = 0; i < count_nodes(c) && runs_nodes; i++) {
		enum status started;

		if (c->node[i] > 0 && waitpid(c->node[i], NULL, WNOHANG) == 0)
			continue;
		if (c->node[i] > 0 && st == ST_OK) {
			(void)fault_set(fault, ST_AGAIN, "node %u stopped, and is being started again", i + 1);
			st = nodes_explain(&c->dir.work, i, fault);
		}
		if ((started = start_node(c, i, fault)) != ST_OK)
			return started;
		if (i + 1 == count_nodes(c) && st == ST_OK)
			nodes_await_first_start(&c->dir.work);
	}
	return st;
}

/* A node reports damage only once it has started. Without a repair in the same step, a submission
 * would hold up the service until the chain counts as stalled. */
static enum status repair_started_nodes(struct conductor *c, struct fault *fault)
{
	for (unsigned int i = 0; i < c->trustees; i++)
		if (needs_repair(c, i) && !nodes_has_repair_failed(&c->dir.work, fault))
			return conductor_start_nodes(c, fault);
	return ST_OK;
}

bool conductor_is_in(const struct conductor *c, enum election_phase phase)
{
	return c->chain.election != NULL && election_phase(c->chain.election) == phase;
}

bool conductor_awaits_cosignatures(const struct conductor *c)
{
	return (conductor_is_in(c, PHASE_ENDED) || conductor_is_in(c, PHASE_FINAL) ||
	        conductor_is_in(c, PHASE_CANCELLED)) && c->exported_ms < c->grown_ms + COSIGN_WAIT_MS;
}

/* Once every node has cosigned, only the export that ends the wait remains. */
static bool polls_for_cosignatures(const struct conductor *c)
{
	return conductor_awaits_cosignatures(c) &&
	       (clock_mono_ms() >= c->grown_ms + COSIGN_WAIT_MS ||
	        audit_cosigners(&c->chain, COSIGNED_END) < c->trustees ||
	        (!conductor_is_in(c, PHASE_ENDED) &&
	         audit_cosigners(&c->chain, COSIGNED_RESULT) < c->trustees));
}

/* The monotonic clock stands still while a machine is suspended, so the time of day counts too. */
static bool is_export_due(struct conductor *c, const char *height, uint64_t asked_before_min)
{
	const uint64_t now = clock_mono_ms();
	char phase[NODES_VALUE];

	if (strcmp(height, c->height) == 0)
		return polls_for_cosignatures(c) && now >= c->exported_ms + COSIGN_EXPORT_MS;
	c->grown_ms = now;
	if (c->height[0] == '\0' || !conductor_is_in(c, PHASE_OPEN) ||
	    now >= c->exported_ms + c->voting_export_ms || c->asked_min > asked_before_min + 1)
		return true;
	nodes_status(&c->dir.work, "phase", phase);
	return strcmp(phase, "open") != 0;
}

static enum status verify_archive(struct conductor *c, struct fault *fault)
{
	const struct dir *work = &c->dir.work;
	uint8_t fingerprint[32];
	struct audit read;
	bool is_same_phase;
	enum status st;

	if ((st = layout_fingerprint(fingerprint, work, fault)) != ST_OK)
		return st;
	st = office_archive(&read, dir_path(work, LAYOUT_ARCHIVE).text, fingerprint, fault);
	if (st == ST_OK)
		st = count_guard_record(&c->is_other_count, c->hosted, work, read.election, fault);
	if (st == ST_OK && c->manifest_name != NULL && !c->is_other_count)
		st = embargo_publish_chain(&c->dir, read.election, fault);
	if (st != ST_OK) {
		audit_free(&read);
		return st;
	}
	is_same_phase = conductor_is_in(c, election_phase(read.election));
	audit_free(&c->chain);
	c->chain = read;
	hex_encode(c->fingerprint, fingerprint, sizeof(fingerprint));
	conductor_note_change(c, is_same_phase ? CHANGED_CHAIN : CHANGED_PHASE);
	return ST_OK;
}

/* A restored server knows the chain of its backup, even if its node never recovers. */
static enum status read_last_export(struct conductor *c, struct fault *fault)
{
	const struct dir *work = &c->dir.work;

	return c->chain.election == NULL && dir_has(work, LAYOUT_ARCHIVE) &&
	       (dir_has(work, LAYOUT_NO_NODE) || dir_has(work, LAYOUT_HEIGHT_MIN)) ?
	       verify_archive(c, fault) : ST_OK;
}

static enum status export_chain(struct conductor *c, struct fault *fault)
{
	enum status st;

	if (needs_repair(c, 0))   /* its chain may be shorter than the last export */
		return fault_set(fault, ST_AGAIN, "the nodes do not answer");
	if ((st = nodes_export(&c->dir.work, fault)) == ST_OK &&
	    (st = verify_archive(c, fault)) == ST_OK)
		c->exported_ms = clock_mono_ms();
	return st;
}

bool conductor_awaits_close(const struct conductor *c)
{
	struct election_day day = { .closes = 0 };

	if (conductor_is_in(c, PHASE_OPEN) && c->chain.manifest->day.closes_automatically)
		election_day(c->chain.election, &day);
	return day.closes != 0 && clock_unix_min() >= day.closes;
}

static uint64_t store_time_ns(const struct conductor *c)
{
	return dir_changed_ns(&c->dir.work, layout_name(NODE_WAL, 0).text);
}

bool conductor_is_idle(const struct conductor *c)
{
	return conductor_is_in(c, PHASE_OPEN) && c->height[0] != '\0' &&
	       clock_mono_ms() >= c->grown_ms + IDLE_AFTER_MS && store_time_ns(c) == c->asked_wal_ns;
}

/* Asking the node starts a process. While its store is unchanged, that only shows that it runs.
 * At the closing time, it also wakes the node. */
static bool may_skip_asking(const struct conductor *c)
{
	if (conductor_awaits_close(c))
		return false;
	if (conductor_is_idle(c))
		return (!c->has_partners && !c->is_meeting) ||
		       clock_unix_min() - c->asked_min < IDLE_POLL_MINUTES;
	return !c->is_meeting && c->height[0] != '\0' && c->grown_ms < c->exported_ms &&
	       clock_mono_ms() < c->asked_ms + FRESH_MS && !polls_for_cosignatures(c);
}

enum status conductor_read_chain(struct conductor *c, struct fault *fault)
{
	const uint64_t wal_ns = store_time_ns(c);
	const uint64_t asked_before_min = c->asked_min;
	char height[NODES_VALUE];
	enum status st;

	_Static_assert(sizeof(height) == sizeof(c->height), "copied below");
	if ((st = read_last_export(c, fault)) != ST_OK || !needs_nodes(c))
		return st;
	if (c->is_meeting && c->height[0] != '\0' &&
	    clock_mono_ms() < c->exported_ms + MEETING_FRESH_MS)
		return ST_OK;
	if (wal_ns == c->asked_wal_ns && may_skip_asking(c))
		return ST_OK;
	nodes_status(&c->dir.work, "height", height);
	if (height[0] == '\0' ||
	    strtoull(height, NULL, 10) < dir_number(&c->dir.work, LAYOUT_HEIGHT_MIN))
		return fault_set(fault, ST_AGAIN, "the nodes do not answer");
	c->asked_min = clock_unix_min();
	c->asked_ms = clock_mono_ms();
	c->asked_wal_ns = wal_ns;
	if (!is_export_due(c, height, asked_before_min))
		return ST_OK;
	if ((st = export_chain(c, fault)) == ST_OK)
		memcpy(c->height, height, sizeof(height));
	return st;
}

bool conductor_is_hurried(const struct conductor *c)
{
	return c->is_meeting ||
	       (c->automatic != NULL && !c->has_partners &&
	        (c->chain.election == NULL || election_phase(c->chain.election) < PHASE_OPEN));
}

enum status conductor_refresh(struct conductor *c, struct fault *fault)
{
	const uint64_t wal_ns = store_time_ns(c), begun_ms = clock_mono_ms();

	c->height[0] = '\0';
	if (c->chain.election == NULL || !conductor_is_hurried(c) || export_chain(c, fault) != ST_OK)
		return conductor_read_chain(c, fault);
	c->grown_ms = c->asked_ms = begun_ms;
	c->asked_wal_ns = wal_ns;
	(void)snprintf(c->height, sizeof(c->height), "%llu",
	               (unsigned long long)election_height(c->chain.election));
	return ST_OK;
}

void conductor_stop(struct conductor *c)
{
	nodes_stop(c->node, LIMIT_TRUSTEES);
	audit_free(&c->chain);
	memset(&c->chain, 0, sizeof(c->chain));
	c->fingerprint[0] = c->height[0] = '\0';
	c->verdict = (struct conductor_verdict){ .answer = AUTO_YES };
	c->has_devices = c->is_other_count = false;
}

/* --- enrolment and opening -------------------------------------------------------------------- */

/* Is the election's public key ready for use? This requires that the key ceremony has excluded no
 * trustee, so that every trustee holds a secret share. election_awaits_lists is true while a
 * trustee can still confirm that share or complain, and election_left gives those not excluded. */
static bool is_key_ready(const struct conductor *c)
{
	const struct election *e = c->chain.election;

	return conductor_is_in(c, PHASE_ENROL) && !election_awaits_lists(e) &&
	       trustee_count(election_left(e)) == c->trustees;
}

static enum status enrol(struct conductor *c, struct fault *fault)
{
	enum status st = ST_OK;

	if (!has_officials(c) || !is_key_ready(c) || c->has_devices || c->is_held)
		return ST_OK;
	if (election_roll(c->chain.election) == NULL) {
		if (!dir_has(&c->dir.work, LAYOUT_ROLL))
			st = c->hooks->list_voters(c->ctx, fault);
		if (st == ST_OK)
			st = officials_enrol(c, fault);
	}
	if (st != ST_OK || (st = c->hooks->admit_devices(c->ctx, fault)) != ST_OK ||
	    (st = conductor_refresh(c, fault)) != ST_OK)
		return st;
	c->has_devices = true;
	return ST_OK;
}

static enum status propose_open(struct conductor *c, struct fault *fault)
{
	if (!is_key_ready(c) || !c->has_devices || dir_has(&c->dir.work, LAYOUT_PROPOSAL))
		return ST_OK;
	return proposal_request(c, &(struct proposal_request){ .type = TX_OPEN }, fault);
}

/* --- the step --------------------------------------------------------------------------------- */

enum status conductor_step(struct conductor *c, struct fault *fault)
{
	static enum status (*const PARTS[])(struct conductor *, struct fault *) = {
		make_keys, invitations_publish, uploads_take_cards, define, make_genesis,
		conductor_start_nodes, conductor_read_chain, repair_started_nodes, uploads_take_documents,
		enrol, propose_open, local_trustees_act, proposal_advance,
	};
	enum status first = ST_OK;

	c->has_advanced = false;
	for (size_t i = 0; i < sizeof(PARTS) / sizeof(PARTS[0]); i++) {
		struct fault own = { 0 };
		const enum status st = PARTS[i](c, &own);

		if (st != ST_OK && first == ST_OK) {
			*fault = own;
			fault->st = first = st;
		}
	}
	return c->is_other_count ? count_guard_refuse(fault) : first;
}

/* --- tasks ------------------------------------------------------------------------------------ */

const char *conductor_task_name(enum task task)
{
	static const char *const NAMES[] = {
		[TASK_WAIT] = "wait", [TASK_CARD] = "card", [TASK_SIGN] = "sign",
		[TASK_CEREMONY] = "ceremony", [TASK_APPROVE] = "approve", [TASK_DECRYPT] = "decrypt",
		[TASK_DONE] = "done",
	};

	return NAMES[task];
}

enum task conductor_task(const struct conductor *c, unsigned int trustee)
{
	const struct dir *work = &c->dir.work;
	const unsigned int number = trustee + 1;
	struct due due;
	bool may_decrypt;

	if (!dir_has(work, LAYOUT_MANIFEST))
		return dir_has(work, layout_name(TRUSTEE_CARD, trustee).text) ? TASK_WAIT : TASK_CARD;
	if (c->chain.election == NULL)
		return dir_has(work, LAYOUT_GENESIS) ||
		       dir_has(work, layout_name(TRUSTEE_SIGNATURE, trustee).text) ? TASK_WAIT : TASK_SIGN;
	due_of(&due, c->chain.election);
	/* due.lists: the trustees who can still confirm their secret share before the opening. */
	if (trustee_in(due.act <= DUE_CONFIRM ? due.by : due.lists, number))
		return TASK_CEREMONY;
	if (due.act == DUE_MIX)
		due.by &= (trustee_set)-due.by;   /* keep the lowest bit: mixers act in numerical order */
	may_decrypt = (due.act == DUE_SHARE || due.act == DUE_MIX) && trustee_in(due.by, number) &&
	              !count_guard_is_held(c->hosted, work) &&
	              !c->is_other_count && count_guard_awaited(FORMAT_BUFFER, work) == NULL;
	/* A server may never approve the proposal, so that must not keep it from its own step. */
	if (proposal_awaits(c, trustee) && !(may_decrypt && c->has_partners))
		return TASK_APPROVE;
	return may_decrypt ? TASK_DECRYPT : TASK_WAIT;
}
