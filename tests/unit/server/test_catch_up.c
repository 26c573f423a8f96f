/*
 * test_catch_up.c: a node that joins late never idles while it has blocks to verify (loop.c). The
 * node is production code; its peers and its clock are simulated. The clock advances only when a
 * poll times out, so it measures idle time.
 */
#include "tally-server/node/node.h"

#include "common/base/alloc.h"
#include "common/base/log.h"
#include "crypto/mem.h"
#include "tally-server/consensus/wire.h"
#include "tests/unit/lib/signer_thread.h"
#include "tests/unit/lib/chainlet.h"   /* block stores and certificates for tests */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { NODES = 4, SELF = 3, BALLOTS = 48, FRAMES = 16, POLLS_MAX = 100000 };

#define NAMED(id) "{\"id\": \"" id "\", \"name\": {\"en\": \"" id "\"}}"
static const char DEFINITION[] =
	"{ \"format\": 1, "
	"\"title\": {\"en\": \"A quiet day\"}, \"languages\": [\"en\"], \"threshold\": 3, "
	"\"suite\": \"ristretto255\", "
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\", \"t4.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"units\": [" NAMED("all") "], "
	"\"styles\": [{\"id\": \"a\", \"unit\": \"all\", \"contests\": [\"mayor\"]}], "
	"\"contests\": [{\"id\": \"mayor\", \"type\": \"choose\", \"min\": 1, \"max\": 1, "
	"\"title\": {\"en\": \"Mayor\"}, \"options\": [" NAMED("ada") ", " NAMED("alan") "]}]}";

struct frame {
	uint8_t from;
	uint8_t *bytes;
	size_t len;
};

static struct town town;   /* town: an election in memory */
static struct node *node;
static volatile bool stop;
static struct frame queue[FRAMES];
static size_t queued;
static uint8_t *lent;                 /* the frame that link_poll last returned */
static uint64_t now_ms = 1000;
static unsigned int polls;
static unsigned int jobs;             /* number of jobs given to the worker */

uint64_t __wrap_clock_mono_ms(void);
uint64_t __wrap_clock_mono_ms(void)
{
	return now_ms;
}

void __real_work_start(struct work *w);
void __wrap_work_start(struct work *w);
void __wrap_work_start(struct work *w)
{
	jobs++;
	__real_work_start(w);
}

/* --- the peers -------------------------------------------------------------------------------- */

static uint64_t top(void)
{
	return town.blocks - 1;
}

static void enqueue(uint8_t from, const struct writer *w)
{
	assert_true(!w->failed && queued < FRAMES);
	queue[queued] = (struct frame){ .from = from, .bytes = malloc(w->pos), .len = w->pos };
	assert_non_null(queue[queued].bytes);
	memcpy(queue[queued++].bytes, w->buf, w->pos);
}

static void send_status(uint8_t from)
{
	static uint8_t buf[4096];
	struct certificate c;
	struct writer w;
	size_t at;

	town_certify(&town, &c, top(), 3);
	writer_init(&w, buf, sizeof(buf));
	wire_status_write(&w, town.block[top()].header.view + 1, top());
	at = wire_count_begin(&w, 1);
	certificate_write(&w, &c);
	wire_count_set(&w, at, 1, 1);
	enqueue(from, &w);
}

/* Everything above a height. */
static void send_blocks(uint8_t from, uint64_t height)
{
	static uint8_t buf[LIMIT_FRAME_BULK];
	struct certificate c;
	struct writer w;
	size_t at;

	town_certify(&town, &c, top(), 3);
	writer_init(&w, buf, sizeof(buf));
	wire_sync_write(&w, &c);
	at = wire_count_begin(&w, 2);
	for (uint64_t h = height + 1; h <= top(); h++)
		wire_sync_block_write(&w, &town.block[h].header, town.block[h].body,
		                      town.block[h].header.body_len, true);
	wire_count_set(&w, at, 2, (unsigned int)(top() - height));
	enqueue(from, &w);
}

/* --- in place of common/net ------------------------------------------------------------------- */

enum status link_public(uint8_t public_key[static LINK_KEY_BYTES],
                        const uint8_t secret[static LINK_KEY_BYTES])
{
	memcpy(public_key, secret, LINK_KEY_BYTES);   /* signer_thread.h's secret is the public key */
	return ST_OK;
}

enum status link_open(struct link **out, struct fault *fault, const struct link_config *config)
{
	(void)fault;
	(void)config;
	*out = (struct link *)&queue;
	return ST_OK;
}

void link_close(struct link *l)
{
	(void)l;
	free(lent);
	lent = NULL;
	while (queued > 0)
		free(queue[--queued].bytes);
}

enum status link_watch(struct link *l, int fd)
{
	(void)l;
	(void)fd;
	return ST_OK;
}

void link_stats(struct link *l, struct link_stats *out)
{
	(void)l;
	*out = (struct link_stats){ 0 };
}

enum status link_kiosk_keys(struct link *l, const uint8_t *keys, size_t count)
{
	(void)l;
	(void)keys;
	(void)count;
	return ST_OK;
}

enum status link_send(struct link *l, uint32_t peer, enum link_lane lane, const void *bytes,
                      size_t len)
{
	struct wire_sync_req req;
	enum wire_kind kind;
	struct reader r;

	(void)l;
	(void)lane;
	reader_init(&r, bytes, len);
	if (wire_kind_read(&r, &kind) == ST_OK && kind == WIRE_SYNC_REQ) {
		assert_int_equal(wire_sync_req_read(&r, &req), ST_OK);
		if (req.height < top())
			send_blocks((uint8_t)peer, req.height);
	}
	return ST_OK;
}

uint32_t link_broadcast(struct link *l, enum link_lane lane, const void *bytes, size_t len)
{
	(void)l;
	(void)lane;
	(void)bytes;
	(void)len;
	return NODES - 1;
}

enum status link_reply(struct link *l, const struct link_token *token, const void *bytes,
                       size_t len)
{
	(void)l;
	(void)token;
	(void)bytes;
	(void)len;
	return ST_OK;
}

enum status link_poll(struct link *l, struct link_event *ev, int timeout_ms)
{
	(void)l;
	assert_true(++polls < POLLS_MAX);
	stop = branch_tip(node->branch)->height == top();
	free(lent);
	lent = NULL;
	if (queued > 0) {
		struct frame f = queue[0];

		memmove(queue, queue + 1, --queued * sizeof(queue[0]));
		lent = f.bytes;
		*ev = (struct link_event){ .kind = f.bytes[0] == WIRE_SYNC_RESP ? LINK_PEER_BULK
		                                                                : LINK_PEER_FAST,
		                           .peer = f.from, .bytes = f.bytes, .len = f.len };
		return ST_OK;
	}
	if (work_is_busy(node->work)) {
		work_wait(node->work);
		*ev = (struct link_event){ .kind = LINK_READABLE, .fd = work_fd(node->work) };
		return ST_OK;
	}
	if (!stop && timeout_ms > 0)
		now_ms += (uint64_t)timeout_ms;
	return ST_TIMEOUT;
}

/* --- the election ----------------------------------------------------------------------------- */

/* Builds a chain with one ballot per block. */
static void vote(void)
{
	static const uint32_t ADA[2] = { 1, 0 };

	town_ceremony(&town, town_everyone(&town));
	town_enrol(&town, NULL, NULL, BALLOTS);
	town_open(&town);
	for (uint32_t i = 0; i < BALLOTS; i++)
		town_block_one(&town, town_ballot(&town, i, 0, ADA, 2));
}

static void write_genesis(const char *path)
{
	FILE *f = fopen(path, "wb");

	assert_non_null(f);
	town_archive(&town, f, 0);
	assert_int_equal(fclose(f), 0);
}

static void open_node(const struct settings *set, int signer)
{
	struct fault fault = { 0 };

	node = alloc_zero(1, sizeof(*node));
	assert_non_null(node);
	node->stop = &stop;
	assert_int_equal(node_begin(node, set, &fault), ST_OK);
	assert_int_equal(remote_over(&node->signer, node->keys, signer, 0, &fault), ST_OK);
	assert_int_equal(node_take_keys(node, &fault), ST_OK);
	assert_int_equal(found_folder(node, &fault), ST_OK);   /* locks the data folder */
	assert_int_equal(node_found(node, &fault), ST_OK);   /* loads the chain */
}

static void a_late_node_catches_up_without_idling(void **state)
{
	struct settings set = {
		.key = "none", .genesis = scratch_path("genesis"), .data = scratch_path("data"),
		.bind = "*", .delta_ms = 500, .read_rate = 50, .read_rate_all = 500,
		.kiosk_connections = 4, .read_connections = 4,
	};
	struct signer_thread signer = {
		.town = &town, .node = SELF, .log = scratch_path("data/votes.log"),
		.memory = set.memory,
	};
	uint64_t begun;

	(void)snprintf(set.memory, sizeof(set.memory), "%s", scratch_path("memory"));
	town_new(&town, NODES, DEFINITION);
	signer.checkpoint = &town.checkpoint[SELF];
	write_genesis(set.genesis);
	vote();
	open_node(&set, signer_thread_start(&signer));
	for (uint8_t i = 0; i < NODES; i++)
		if (i != SELF)
			send_status(i);
	begun = now_ms;
	assert_int_equal(node_run(node), ST_OK);
	assert_int_equal(branch_tip(node->branch)->height, top());
	/* The node idles only before it requests the blocks (consensus.md, R11). */
	assert_in_range(now_ms - begun, 0, set.delta_ms);
	/* Small blocks are verified in one job, unless the snapshot changes between them. */
	assert_in_range(jobs, 1, top() - BALLOTS + 1);
	node_close(node);
	signer_thread_join(&signer);
	free(node);
	town_free(&town);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_late_node_catches_up_without_idling),
	};
	int failed;

	if (crypto_init() != ST_OK)
		return 1;
	if (getenv("CATCH_UP_LOG") == NULL)
		log_to(open("/dev/null", O_WRONLY | O_CLOEXEC));
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	scratch_remove();
	return failed;
}
