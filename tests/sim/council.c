/*
 * council.c: simulates nodes with the CometBFT engine in one thread (council.h).
 *
 * Invariant: a stopped node's files, and the messages that it has sent, remain.
 */
#include "tests/sim/council.h"   /* council: a simulated group of nodes */

#include "common/base/log.h"
#include "common/text/hex.h"
#include "crypto/mem.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/scratch.h"

#include <ftw.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { REST_MS = 50, RESTART_MS = 500 };

static const uint8_t nothing[BLOCK_ID_BYTES];

static const char *path_of(const struct council_node *n, const char *name)
{
	static char path[4][COUNCIL_PATH + 64];
	static size_t next;
	char *out = path[next++ % 4];

	(void)snprintf(out, sizeof(path[0]), "%s/%s", n->folder, name);
	return out;
}

static bool file_exists(const struct council_node *n, const char *name)
{
	return access(path_of(n, name), F_OK) == 0;
}

static uint8_t index_of(const struct council_node *n)
{
	return (uint8_t)(n - n->council->node);
}

/* --- the engine's callbacks ------------------------------------------------------------------- */

static uint64_t now_ms(void *ctx)
{
	const struct council_node *n = ctx;

	return n->council->sim.now;
}

static uint64_t wall_s(void *ctx)
{
	const struct council_node *n = ctx;

	return (n->council->sim.now + n->council->sim.wall_ms) / 1000 + 600;   /* as in util.c */
}

static void send_to(void *ctx, uint8_t to, bool bulk, const uint8_t *bytes, size_t len)
{
	struct council_node *n = ctx;
	struct council *c = n->council;

	(void)bulk;
	for (uint8_t i = 0; i < c->n; i++) {
		struct council_message *m = &c->waiting[(c->first + c->count) % COUNCIL_WAITING];

		if (i == index_of(n) || (to != CONSENSUS_ALL && to != i))
			continue;
		must(c->count++ < COUNCIL_WAITING);
		*m = (struct council_message){ index_of(n), i, len, malloc(len) };
		must(m->bytes != NULL);
		memcpy(m->bytes, bytes, len);
	}
}

static enum status deliver(void *ctx, const struct consensus_delivery *blocks, size_t count)
{
	struct council_node *n = ctx;
	struct council *c = n->council;

	for (size_t i = 0; i < count; i++) {
		const struct consensus_delivery *d = &blocks[i];
		uint64_t height = d->header.height;

		must(height < SIM_FACTS);
		if (height != n->replica->chain_len)
			sim_fail(&c->sim, "%u: a block at the wrong height", index_of(n));
		if (memcmp(c->final[height], nothing, sizeof(nothing)) != 0 &&
		    memcmp(c->final[height], d->id, sizeof(nothing)) != 0)
			sim_fail(&c->sim, "%u: the chain has forked", index_of(n));
		if (d->has_cert && (certificate_check_with(&d->cert, &c->sim.committee,
		                                           fake_verify) != ST_OK ||
		                    memcmp(d->cert.block, d->id, sizeof(nothing)) != 0))
			sim_fail(&c->sim, "%u: an invalid certificate", index_of(n));
		memcpy(c->final[height], d->id, sizeof(nothing));
		app_commit(n->replica, d->id, d->has_cert ? &d->cert : NULL);
	}
	if (!blocks[count - 1].has_cert)
		sim_fail(&c->sim, "%u: final without a certificate", index_of(n));
	return ST_OK;
}

static const struct block_header *tip(void *ctx)
{
	const struct council_node *n = ctx;

	return &n->replica->chain[n->replica->chain_len - 1].header;
}

static enum status restore(void *ctx, const uint8_t id[static 32], const struct certificate *own,
                           struct fault *fault)
{
	(void)ctx;
	(void)id;
	(void)own;
	return fault_set(fault, ST_INTERNAL, "this engine has no log");
}

static void accuse(void *ctx, const struct consensus_evidence *e)
{
	const struct council_node *n = ctx;

	sim_fail(&n->council->sim, "%u accuses honest node %u", index_of(n), e->a.signer);
}

static void blame(void *ctx, uint8_t peer)
{
	const struct council_node *n = ctx;

	sim_fail(&n->council->sim, "%u blames honest node %u", index_of(n), peer);
}

/* --- the signer ------------------------------------------------------------------------------- */

static enum status past(void *ctx, struct engine_past *out, struct fault *fault)
{
	const struct council_node *n = ctx;

	(void)fault;
	*out = (struct engine_past){ .known = n->is_known, .log_instance = n->log_opened };
	return ST_OK;
}

static enum status open_votes(void *ctx, bool create, uint64_t log_instance, struct fault *fault)
{
	struct council_node *n = ctx;
	const struct committee *com = &n->council->sim.committee;
	const char *path = path_of(n, "votes.log");
	const struct wal_reach opened = { .instance = n->votes_opened };
	struct wal_report report;
	enum status st;

	(void)fault;
	if (create && (st = signer_create(path, com, index_of(n))) != ST_OK && st != ST_EXISTS)
		return st;
	if ((st = signer_open(&n->signer, &report, path, signature_secret(index_of(n)), com,
	                      index_of(n), &opened)) != ST_OK)
		return st;
	n->is_known = true;
	n->log_opened = log_instance;
	n->votes_opened = signer_instance(n->signer);
	return ST_OK;
}

static bool has_amnesia(void *ctx)   /* amnesia: the vote log was lost */
{
	const struct council_node *n = ctx;

	return signer_has_amnesia(n->signer);
}

static enum status set_amnesia(void *ctx)
{
	const struct council_node *n = ctx;

	return signer_set_amnesia(n->signer);
}

static enum status guard(void *ctx, uint64_t above)
{
	const struct council_node *n = ctx;

	return signer_guard(n->signer, above);
}

static enum status sign(void *ctx, struct vote *votes, enum status *each, size_t count)
{
	struct council_node *n = ctx;
	enum status st = signer_sign(n->signer, votes, each, count);

	for (size_t i = 0; st == ST_OK && i < count; i++) {
		uint8_t *was = n->signed_block[votes[i].view % SIM_FACTS];

		if (each[i] != ST_OK || votes[i].type != VOTE_FINALIZE)
			continue;
		if (memcmp(was, nothing, sizeof(nothing)) != 0 &&
		    memcmp(was, votes[i].block, sizeof(nothing)) != 0)
			sim_fail(&n->council->sim, "%u signs two blocks of view %llu", index_of(n),
			         (unsigned long long)votes[i].view);
		memcpy(was, votes[i].block, sizeof(nothing));
	}
	return st;
}

static enum status has_vote(void *ctx, bool *has, const struct vote *v)
{
	const struct council_node *n = ctx;

	*has = signer_has(n->signer, v->type, v->view, v->block);
	return ST_OK;
}

static enum status replay(void *ctx, engine_vote_fn *each, void *to)
{
	const struct council_node *n = ctx;

	return signer_replay(n->signer, each, to);
}

static enum status tidy(void *ctx, uint64_t final_view)
{
	const struct council_node *n = ctx;

	return signer_wants_compaction(n->signer) ? signer_compact(n->signer, final_view) : ST_OK;
}

/* --- processes -------------------------------------------------------------------------------- */

static void check(struct council_node *n, enum status st)
{
	if (st != ST_OK)
		sim_fail(&n->council->sim, "%u halts: %s", index_of(n), status_name(st));
}

void council_start(struct council *c, size_t node)
{
	struct council_node *n = &c->node[node];
	struct engine_config cfg = {
		.kind = "cometbft", .folder = n->folder, .committee = c->sim.committee,
		.self = (uint8_t)node, .seed = node, .delta_ms = SIM_DELTA_MS, .batch_min = 1,
		.views = SIM_VIEWS, .verify = fake_verify, .app = app_template,
		.signer = { n, past, open_votes, has_amnesia, set_amnesia, guard, sign, has_vote, replay,
		            tidy },
		.node = { .ctx = n, .now_ms = now_ms, .wall_s = wall_s, .send = send_to,
		          .deliver = deliver, .tip = tip, .restore = restore, .accuse = accuse,
		          .blame = blame },
		.outside = { .manifest = &c->manifest, .bind = "127.0.0.1", .secret = c->secret[node] },
	};
	struct fault fault;

	must(n->engine == NULL);
	app_restore(n->replica);
	cfg.app.ctx = n->replica;
	if (engine_open(&n->engine, &cfg, &fault) != ST_OK) {
		sim_fail(&c->sim, "%zu does not start: %s", node, fault.what);
		return;
	}
	n->start_ms = c->sim.now;
	check(n, engine_start(n->engine));
	for (uint8_t i = 0; i < c->n; i++) {
		if (i == node || c->node[i].engine == NULL)
			continue;
		check(n, engine_peer_up(n->engine, i));
		check(&c->node[i], engine_peer_up(c->node[i].engine, (uint8_t)node));
	}
}

void council_stop(struct council *c, size_t node)
{
	struct council_node *n = &c->node[node];

	orderer_stop(&c->orderer, node);
	n->was_started = false;
	engine_close(n->engine);
	signer_close(n->signer);
	n->engine = NULL;
	n->signer = NULL;
}

static int remove_one(const char *path, const struct stat *info, int kind, struct FTW *where)
{
	(void)info;
	(void)kind;
	(void)where;
	return remove(path);
}

void council_lose(struct council *c, size_t node, unsigned int memories)
{
	struct council_node *n = &c->node[node];

	must(n->engine == NULL);
	if ((memories & COUNCIL_ENGINE) != 0) {
		(void)nftw(path_of(n, "cometbft"), remove_one, 16, FTW_DEPTH | FTW_PHYS);
		orderer_forget(&c->orderer, node);
	}
	while ((memories & COUNCIL_STORE) != 0 && n->replica->chain_len > 0)
		free(n->replica->chain[--n->replica->chain_len].body);
	if ((memories & COUNCIL_VOTES) != 0)
		(void)unlink(path_of(n, "votes.log"));
}

/* --- simulation steps ------------------------------------------------------------------------- */

void council_submit(struct council *c)
{
	must(c->items < SIM_ITEMS);
	for (size_t i = 0; i < c->n; i++) {
		struct replica *r = c->node[i].replica;

		bit_set(r->held, c->items);
		bit_set(r->mempool, c->items);
		r->arrived[c->items] = c->sim.now;
		if (c->node[i].engine != NULL)
			check(&c->node[i], engine_tick(c->node[i].engine));
	}
	c->items++;
}

static bool deliver_messages(struct council *c)
{
	size_t now = c->count;

	for (size_t i = 0; i < now; i++) {
		struct council_message m = c->waiting[c->first];
		struct council_node *to = &c->node[m.to];
		enum status use = ST_OK;

		c->first = (c->first + 1) % COUNCIL_WAITING;
		c->count--;
		if (to->engine != NULL)
			check(to, engine_message(to->engine, &use, m.from, m.bytes, m.len));
		if (use == ST_FORMAT || use == ST_SIGNATURE || use == ST_CERTIFICATE || use == ST_ROLE)
			sim_fail(&c->sim, "%u refuses what %u says: %s", m.to, m.from, status_name(use));
		free(m.bytes);
	}
	return now > 0;
}

/* Keeps a node's CometBFT running, and restarts it after an exit or a change of key. */
static bool supervise(struct council *c, struct council_node *n)
{
	struct orderer_node *o = &c->orderer.node[index_of(n)];
	bool has_random_key = file_exists(n, "cometbft/stranger");   /* a marker file */

	if (o->stage != ORDERER_AWAY && o->has_random_key == has_random_key)
		return false;
	if (n->was_started) {
		orderer_stop(&c->orderer, index_of(n));
		n->was_started = false;
		n->start_ms = c->sim.now + RESTART_MS;
	}
	if (c->sim.now < n->start_ms)
		return false;
	o->has_random_key = has_random_key;
	n->was_started = orderer_start(&c->orderer, index_of(n), path_of(n, "cometbft"));
	return n->was_started;
}

static bool step_node(struct council *c, struct council_node *n)
{
	struct pollfd p = { .fd = -1, .events = POLLIN };
	bool any;

	if (n->engine == NULL)
		return false;
	any = supervise(c, n);
	p.fd = engine_fd(n->engine);
	if (poll(&p, 1, 0) == 1)
		any = true;
	else if (engine_deadline(n->engine) > c->sim.now)
		return any;
	check(n, engine_tick(n->engine));
	return any;
}

void council_turn(struct council *c)
{
	bool any = deliver_messages(c);

	for (size_t i = 0; i < c->n; i++)
		any = step_node(c, &c->node[i]) || any;
	any = orderer_turn(&c->orderer, c->sim.now, (int64_t)wall_s(&c->node[0])) || any;
	if (c->orderer.wrong != NULL)
		sim_fail(&c->sim, "%s", c->orderer.wrong);
	c->sim.now += any ? 1 : REST_MS;
}

bool council_is_done(const struct council *c)
{
	struct engine_info info;
	size_t len = 0;

	for (size_t i = 0; i < c->n; i++) {
		const struct council_node *n = &c->node[i];

		if (n->engine == NULL)
			continue;
		engine_info(n->engine, &info);
		if (info.guarded || (len > 0 && n->replica->chain_len != len))
			return false;
		len = n->replica->chain_len;
		for (unsigned int k = 0; k < c->items; k++)
			if (!bit_has(n->replica->final_items, k))
				return false;
	}
	return true;
}

/* --- setup and teardown ----------------------------------------------------------------------- */

static void make_committee(struct council *c)
{
	uint8_t election[32], keys[LIMIT_TRUSTEES][32] = { { 0 } };
	struct merkle_frontier log;

	prng_bytes(&c->sim.rng, election, sizeof(election));
	must_ok(committee_init(&c->sim.committee, (unsigned int)c->n, election, NULL,
	                       (const uint8_t (*)[32])keys));
	signature_use(&c->sim.committee, false);
	app_genesis(&c->sim.genesis, &log, election);
	block_id(c->sim.genesis_id, &c->sim.genesis);
}

static void make_cards(struct council *c, struct abci_request *genesis)
{
	for (size_t i = 0; i < c->n; i++) {
		struct card *card = &c->card[i];
		struct sign_secret skip;

		prng_bytes(&c->sim.rng, c->secret[i], COUNCIL_SEED_BYTES);
		sign_from_seed(&skip, card->vote_key, c->secret[i]);
		sign_from_seed(&skip, card->peer_key, c->secret[i] + COUNCIL_SEED_BYTES / 2);
		card->has_engine_keys = true;
		must_ok(address_parse(&card->address, "127.0.0.1:2000", 14));
		memcpy(genesis->validator[i].key, card->vote_key, ABCI_KEY_BYTES);
		genesis->validator[i].power = 1;
	}
	genesis->validators = (uint32_t)c->n;
	c->manifest.trustees = c->card;
	c->manifest.trustees_len = (uint16_t)c->n;
}

static void make_node(struct council *c, size_t i)
{
	struct council_node *n = &c->node[i];
	char name[24];

	n->council = c;
	n->replica = &c->sim.replica[i];
	n->replica->sim = &c->sim;
	n->replica->node = n->replica->inst = (uint8_t)i;
	n->replica->honest = true;
	(void)snprintf(name, sizeof(name), "%zu", i);
	(void)snprintf(n->folder, sizeof(n->folder), "%s", scratch_path(name));
	must(mkdir(n->folder, 0700) == 0);
}

struct council *council_new(const char *what, size_t n, unsigned int run)
{
	struct council *c = calloc(1, sizeof(*c));
	struct abci_request genesis = { .time_s = 60 };
	char id[33];

	must(c != NULL && n <= COUNCIL_NODES);
	must_ok(crypto_init());
	prng_seed(&c->sim.rng, what);
	c->sim.rng.state += run;
	log_to(getenv("V") != NULL ? STDERR_FILENO : -1);
	c->n = n;
	c->sim.result = &c->result;
	c->sim.o.n = (unsigned int)n;
	c->sim.now = 1000;
	make_committee(c);
	make_cards(c, &genesis);
	for (size_t i = 0; i < n; i++)
		make_node(c, i);
	hex_encode(id, c->sim.committee.election_id, 16);
	(void)snprintf(c->chain, sizeof(c->chain), "kalpis-%s", id);
	genesis.text = (struct abci_bytes){ (const uint8_t *)c->chain, strlen(c->chain) };
	orderer_open(&c->orderer, c->sim.rng, &genesis);
	return c;
}

void council_free(struct council *c)
{
	for (size_t i = 0; i < c->n; i++) {
		council_stop(c, i);
		app_free(c->node[i].replica);
	}
	orderer_close(&c->orderer);
	for (; c->count > 0; c->count--) {
		free(c->waiting[c->first].bytes);
		c->first = (c->first + 1) % COUNCIL_WAITING;
	}
	free(c);
	scratch_remove();
}
