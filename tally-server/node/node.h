/*
 * node.h: a running node: what its files share (node.md).
 *
 *   open.c, found.c, logs.c   start: folder, key, election, logs, network
 *   integrity.c     meanwhile: is the whole store in order?
 *   loop.c      events of the network, the worker and the clock
 *   order.c     what the order of transactions (engine.h) is told, and asks for
 *   finals.c    what is final: store, kiosks, receipts, phases
 *   worker.c    what the worker thread gets next, and its answers
 *   admit.c     transactions: from the intake into the pool, and promises
 *   gossip.c    what nodes say to each other besides consensus
 *   cosign.c    each node's word on the end and the result
 *   clocks.c    how far the clocks of the nodes are apart
 *   accusations.c   what shows that another node cheats, as files; of format 1 accusations_first.c
 *   door.c      requests of kiosks and readers
 *   kiosk_slots.c    whether kiosks find a place
 *   hosts.c     where the others are, for an engine outside
 *   metrics.c   figures for whoever watches the machine
 *
 * One thread owns all of it; the worker sees only its job (work.h).
 *
 * Invariant: what is promised, voted or delivered was on the disk before.
 */
#ifndef KALPIS_NODE_NODE_H
#define KALPIS_NODE_NODE_H

#include "common/ledger/store.h"
#include "common/net/link.h"
#include "common/rules/election.h"
#include "tally-server/engine/engine.h"
#include "tally-server/log/wal.h"
#include "tally-server/node/asks.h"
#include "tally-server/node/chain/branch.h"
#include "tally-server/node/chain/intake.h"
#include "tally-server/node/chain/pool.h"
#include "tally-server/node/chain/work.h"
#include "tally-server/node/settings.h"
#include "tally-server/signer/remote.h"

enum {
	NODE_JOB_MAX = 256,           /* transactions checked in one go */
	NODE_SILENCE_MS = 15000,      /* a peer that says nothing for so long is away */
	NODE_STALL_MS = 60000         /* something waits, and nothing becomes final: a stall */
};

struct node_peer {
	bool up;
	uint64_t heard_ms;
	uint64_t cosign_ms;           /* not before: cosignatures to it */
	uint64_t ignored_until_ms;    /* it sent a transaction that no honest node passes on */
	bool has_clock;
	int32_t clock_s;              /* by which its clock is ahead of this one's */
	bool is_off;                  /* its clock is, and the log says so */
};

struct node_host {
	struct resolve *name;         /* NULL: nobody has asked yet */
	uint64_t again_ms;            /* when to look it up again */
};

struct node_kiosk {
	uint8_t key[LINK_KEY_BYTES];  /* CURVE */
	uint32_t number;              /* LIMIT_KIOSKS: this node's own tools */
};

/* An `open` that was signed before its hour (early_open.c). */
struct node_open {
	uint8_t *tx;                  /* owned; NULL: none */
	size_t len;
	bool is_loaded;               /* from the disk, if it was there */
	bool had_key;                 /* since the start: what made it void is a new round */
	uint64_t look_ms;
};

struct node {
	const struct settings *set;
	bool is_first;                /* the operator says that the key was never used here */
	int lock;
	uint8_t self;
	uint8_t curve_key[LINK_KEY_BYTES];
	uint8_t sign_key[32];         /* the node's; its secret is the signer's alone */
	struct remote_keys *keys;     /* guarded memory; until the network is open */
	struct committee committee;

	struct store *store;
	struct manifest *manifest;
	struct election *election;
	struct branch *branch;
	struct pool *pool;
	struct intake *intake;
	struct work *work;
	struct wal *pool_log;
	uint64_t pool_log_ms;         /* when to look what it holds in vain */
	struct remote *signer;
	struct link *link;
	struct asks *asks;

	struct engine *engine;
	bool tick;                    /* it is to look again at once: there is news */

	struct node_peer peer[LIMIT_TRUSTEES];
	struct node_host host[LIMIT_TRUSTEES];
	struct node_kiosk kiosk[LIMIT_KIOSKS + 1];   /* sorted by key */
	size_t kiosks;
	uint64_t places_ms;           /* when to look whether kiosks were turned away */
	uint64_t turned_away;         /* connections of theirs, as last logged */
	bool is_stalled;              /* said in the log: the chain waits for other nodes */
	uint64_t stall_ms;            /* not before: at the start others need time to come */
	uint64_t gossip_ms;           /* when to say again what waits */
	uint64_t clocks_ms;           /* when to tell the others the time */
	uint64_t cosign_ms;           /* when to look what words are missing */
	uint64_t cosign_wait_ms;
	uint16_t false_words[COSIGNED_HEADS];   /* bit i: node i's, for another log, was told */
	uint64_t evidence_ms;         /* when to look what evidence the chain lacks */
	uint64_t result_ms;               /* when to look whether the result is due */
	struct node_open open;
	bool evidence_open;           /* some may be lacking; set at the start */
	uint64_t housekeeping_ms;
	uint64_t metrics_ms;          /* when to write figures */
	enum status metrics_was;      /* how that went the last time */
	uint8_t fresh[NODE_JOB_MAX][TX_ID_BYTES];    /* logged; to be synced, said and promised */
	size_t fresh_len;
	uint8_t job_params[32];       /* hash of the snapshot that the worker checks against */
	uint64_t gather_ms;           /* until then transactions wait for company (worker.c) */
	enum election_phase phase;    /* as last logged */
	enum election_phase tidy_phase;   /* in which the logs were last written anew */

	uint8_t *frame;               /* LIMIT_FRAME_BULK: what is encoded */
	uint8_t *answer;              /* LIMIT_RESPONSE */
	volatile bool *stop;          /* a signal came */
	enum status failed;           /* why the node cannot go on */
};

/* --- start and end ---------------------------------------------------------------------------- */

/*
 * Open everything.  passphrase_file may be NULL: the signer asks.  Anything but ST_OK: fault says
 * why; node_close frees what was opened.
 */
MUST_USE enum status node_open(struct node *n, const struct settings *set,
                               const char *passphrase_file, struct fault *fault);
/*
 * The same in parts, for tests: node_begin; then n->signer is the caller's to set, with n->keys;
 * node_take_keys; found_folder; node_found.
 */
MUST_USE enum status node_begin(struct node *n, const struct settings *set, struct fault *fault);
MUST_USE enum status node_take_keys(struct node *n, struct fault *fault);
MUST_USE enum status node_found(struct node *n, struct fault *fault);
/* Opens the signer, the store and the logs, but no network (repair.h). */
MUST_USE enum status node_open_offline(struct node *n, const struct settings *set,
                                       struct fault *fault);
/* Until *n->stop, or a failure: ST_OK for the first. */
MUST_USE enum status node_run(struct node *n);
void node_close(struct node *n);

/* found.c: the data folder, for this process alone. */
MUST_USE enum status found_folder(struct node *n, struct fault *fault);
/* Store, manifest, committee, replay. */
MUST_USE enum status found_open(struct node *n, struct fault *fault);
/* logs.c: logs, recovery, the engine ready to start. */
MUST_USE enum status logs_open(struct node *n, struct fault *fault);
/* Compaction of whatever has grown. */
MUST_USE enum status logs_tidy(struct node *n);

/* --- order.c ---------------------------------------------------------------------------------- */

struct engine_node order_calls(struct node *n);
void order_start(struct node *n);
/* The engine's deadline has come, or there is news. */
void order_tick(struct node *n);
void order_peer_up(struct node *n, uint32_t peer);
void order_hear(struct node *n, uint32_t peer, const uint8_t *bytes, size_t len);

/* --- finals.c --------------------------------------------------------------------------------- */

MUST_USE enum status finals_all(struct node *n, const struct consensus_delivery *blocks,
                                size_t count);
/* Kiosk keys of the chain to the link and the intake. */
void finals_kiosks(struct node *n);

/* --- worker.c --------------------------------------------------------------------------------- */

/* Take a finished job, hand out the next. */
void worker_pump(struct node *n);
/* A kiosk or gateway has submitted a transaction that the worker must verify. */
void worker_note_submission(struct node *n, uint32_t kiosk);
/* Does what waits wait for more, until n->gather_ms? */
bool worker_gathers(const struct node *n, uint64_t now_ms);

/* --- admit.c ---------------------------------------------------------------------------------- */

/* What a check came to, against the snapshot of params. */
void admit_outcome(struct node *n, struct intake_item *item, enum status result,
                   const struct verdict *v, const uint8_t *params);
/* Everything in the pool whose verdict is for an older snapshot goes to the worker again. */
void admit_recheck(struct node *n);
/* A promise for a pool entry: into the log; said after admit_flush. */
void admit_promise(struct node *n, struct pool_entry *e);
/* The log is synced; what it holds is sent to the others and promised. */
void admit_flush(struct node *n);
/*
 * Who asks for what cannot enter hears why, and true is the answer.  What can never enter is
 * dropped.  A ballot behind the time to finish waits for the list of its kiosk, which lists what is
 * refused, and nothing else (protocol.md 7.13).
 */
bool admit_refuses(struct node *n, struct pool_entry *e);
/* What a promise that is given now is dated by: the later of this machine's clock and the chain. */
uint64_t admit_minutes(const struct node *n);
/* After the chain grew: nothing is parked for what was refused before, and entries of these voters
 * or types may have become hopeless. */
void admit_review(struct node *n, uint32_t *voters, size_t voters_len, uint32_t types);

/* --- pool log --------------------------------------------------------------------------------- */

MUST_USE enum status pool_log_append(struct node *n, const struct pool_entry *e);
/* Entries of the log come back into pool and intake. */
MUST_USE enum status pool_log_load(struct node *n);
/* now: else within a minute */
MUST_USE enum status pool_log_tidy(struct node *n, bool now);

/* --- kiosk_slots.c
 * --------------------------------------------------------------------------------- */

/* So many kiosks are registered now. */
void places_note(struct node *n, size_t kiosks);
void places_look(struct node *n, uint64_t now_ms);

/* --- gossip.c --------------------------------------------------------------------------------- */

/* Kinds of the node's own among the messages of peers. */
enum {
	GOSSIP_TXS = ENGINE_KINDS,
	GOSSIP_COSIGNATURES = ENGINE_KINDS + 1,
	GOSSIP_CLOCK = ENGINE_KINDS + 2
};

void gossip_hear(struct node *n, uint32_t peer, const uint8_t *bytes, size_t len);
/* Say these entries to all. */
void gossip_say(struct node *n, struct pool_entry *const *entries, size_t len);
/* From time to time: what waits for long. */
void gossip_again(struct node *n, uint64_t now_ms);
void gossip_heard(struct node *n, uint32_t peer, uint64_t now_ms);
void gossip_look(struct node *n, uint64_t now_ms);
unsigned int gossip_up(const struct node *n);

/* --- cosign.c --------------------------------------------------------------------------------- */

/* Sign what has become final; ask for what others signed. */
void cosign_look(struct node *n, uint64_t now_ms);
/* The chain grew, or a peer came: look at once. */
void cosign_soon(struct node *n);
/* Every word that the store has. */
void cosign_list(struct node *n, struct writer *w);
void cosign_hear(struct node *n, uint32_t peer, const uint8_t *bytes, size_t len);

/* --- clocks.c --------------------------------------------------------------------------------- */

enum { CLOCKS_UNKNOWN = INT32_MIN };
/* By how many seconds each node's clock is ahead of the middle of all that are heard. */
void clocks_compare(const struct node *n, int32_t ahead_s[static LIMIT_TRUSTEES]);
/* So far that the others do not vote for what it proposes, or it not for theirs? */
bool clocks_is_off(int32_t ahead_s);
/* From time to time: tell the others what time it is, and the log whose clock is off. */
void clocks_look(struct node *n, uint64_t now_ms);
void clocks_hear(struct node *n, uint32_t peer, const uint8_t *bytes, size_t len);

/* --- accusations.c ---------------------------------------------------------------------------- */

/* Consensus has found somebody out: into a file. */
void accusations_take(struct node *n, const struct consensus_evidence *found);
/* Of how many files that nobody has moved away yet this is true; NULL: of each. */
typedef bool accusations_is(void *ctx, const char *name);
size_t accusations_each(const struct settings *set, accusations_is *is, void *ctx);
MUST_USE enum status accusations_path(const struct node *n, char path[static LIMIT_PATH_BYTES],
                                      const char *name);
/* From time to time, in format 1: what the chain does not hold yet goes there. */
void accusations_first_look(struct node *n, uint64_t now_ms);

/* --- result.c --------------------------------------------------------------------------------- */

/* From time to time: submits the result, or an automatic `close` or `end`, once it is due. */
void result_look(struct node *n, uint64_t now_ms);

/* --- early_open.c
 * ---------------------------------------------------------------------------------- */

/* The rules say that it is early.  Is it an `open`?  Then it is kept, and whoever asked is promised
 * it.  False: nothing was done. */
bool hours_keep(struct node *n, const struct facts *f, bool is_asked);
/* From time to time: it goes to the chain when its hour has come. */
void hours_look(struct node *n, uint64_t now_ms);
void hours_free(struct node *n);

/* --- door.c ----------------------------------------------------------------------------------- */

void door_request(struct node *n, const struct link_event *ev);
/* All who asked for this transaction hear the outcome: e, promised, or NULL and why not. */
void door_submitted(struct node *n, const uint8_t id[static 32], const struct pool_entry *e,
                    enum status st);
/* The same of many that are promised. */
void door_promised(struct node *n, struct pool_entry *const *entries, size_t len);
/* Receipts that became possible, and asks whose time has come. */
void door_final(struct node *n, const uint8_t tracker[static 32]);
void door_look(struct node *n, uint64_t now_ms);

/* --- hosts.c ---------------------------------------------------------------------------------- */

/* Where a node is (engine.h, host).  out: what was said last; it stays while it is right. */
bool hosts_find(struct node *n, char out[static ADDRESS_HOST_MAX + 1], uint8_t peer);
void hosts_close(struct node *n);

/* --- metrics.c -------------------------------------------------------------------------------- */

/* From time to time, if somebody wants them. */
void metrics_look(struct node *n, uint64_t now_ms);

/* --- small things ----------------------------------------------------------------------------- */

/* The node stops: said in the log, once. */
void node_fail(struct node *n, const char *where, enum status st);
/* The signer did not answer, or ended: the node stops, and says what became of the signer. */
void node_fail_signer(struct node *n);

#endif
