/*
 * exchange.c: follows the plan, and answers other members' requests (exchange.h).
 */
#include "tally-server/join/exchange/exchange.h"

#include "common/base/clock.h"
#include "common/base/derived.h"
#include "common/base/sandbox.h"
#include "common/base/subprocess.h"
#include "common/net/gate.h"
#include "common/net/lookup.h"
#include "common/transport/network/bundle_store.h"
#include "common/transport/network/votes.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tally-server/join/exchange/admit.h"

#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { SPARE_CONNECTIONS = 16, JOINING_CONNECTIONS = 16, JOIN_RATE = 2, JOIN_RATE_ALL = 20 };

/* A request for the index that waits for a change. */
struct held {
	struct link_token token;
	uint64_t seen;
	uint64_t until_ms;                   /* 0: none */
	bool wants_changes;
};

enum status exchange_confine(const struct member *m)
{
	static const struct member_path NONE = { "/dev/null" };
	const struct member_path in = m != NULL ? member_path(m, MEMBER_IN) : NONE;
	const struct member_path out = m != NULL ? member_path(m, MEMBER_OUT) : NONE;
	enum status st = lookup_start();

	gate_use_loopback();
	if (st == ST_OK)
		st = sandbox_protect_account();
	return st != ST_OK ? st : sandbox_child(ARGV("/dev/null", in.text),
	                                        ARGV("/usr", "/lib", "/lib64", "/dev/urandom",
	                                             out.text), true);
}

/* --- what is stored -------------------------------------------------------------------------- */

static struct member_path path_of(const struct member *m, unsigned int object)
{
	if (object == OBJECT_ARCHIVE)
		return member_path(m, MEMBER_ARCHIVE);
	return object == m->slot ? member_path(m, MEMBER_OWN_BUNDLE) :
	                           member_path(m, MEMBER_BUNDLE, object);
}

static void set_object(struct exchange *x, unsigned int object, struct object_version v)
{
	if (memcmp(&x->index.object[object], &v, sizeof(v)) == 0)
		return;
	x->index.object[object] = v;
	x->changed_in[object] = ++x->index.generation - x->first_generation;
	if (x->link != NULL)
		link_wake(x->link);
}

static void note_bundle(struct exchange *x, const struct bundle *b, size_t len)
{
	set_object(x, b->slot, (struct object_version){ b->version, len });
	if (b->slot < SLOT_HOSTS)
		announce_hint(x, b->slot, HINT_STATED, &b->address);
	(void)pthread_cond_broadcast(&x->changed);
}

bool exchange_accept(struct exchange *x, const uint8_t *bytes, size_t len)
{
	struct bundle b;
	bool is_valid;

	(void)pthread_mutex_lock(&x->mutex);
	is_valid = bundle_read(&b, bytes, len, x->member.workflow_id, &x->plan.roster) == ST_OK;
	if (is_valid && b.slot != x->member.slot && b.version > x->index.object[b.slot].version &&
	    bundle_store_save(&x->member, &x->plan.roster, &b, bytes, len) == ST_OK)
		note_bundle(x, &b, len);
	(void)pthread_mutex_unlock(&x->mutex);
	return is_valid;
}

static void load_bundle(struct exchange *x, unsigned int slot)
{
	struct file_bytes encoded;
	struct bundle b;

	bundle_store_load(&b, &encoded, &x->member, &x->plan.roster, slot, true);
	if (b.version != 0)
		note_bundle(x, &b, encoded.len);
	else
		set_object(x, slot, (struct object_version){ 0, 0 });
	free(encoded.bytes);
}

static enum status follow_plan(struct exchange *x)
{
	uint8_t keys[SLOTS][LINK_KEY_BYTES];
	struct exchange_plan plan;
	struct roster before;
	size_t count = 0;

	if (!member_read(&plan, sizeof(plan), member_path(&x->member, MEMBER_PLAN).text))
		return ST_FORMAT;
	(void)pthread_mutex_lock(&x->mutex);
	before = x->plan.roster;
	if (x->queue[OBJECT_ARCHIVE].is_delivered &&
	    (memcmp(&x->plan.archive, &plan.archive, sizeof(plan.archive)) != 0 ||
	     memcmp(x->plan.refusals, plan.refusals, sizeof(plan.refusals)) != 0))
		x->queue[OBJECT_ARCHIVE].is_taken = false;
	x->plan = plan;
	for (unsigned int i = 0; i < SLOTS; i++) {
		if (i == x->member.slot ||
		    memcmp(&before.slot[i], &plan.roster.slot[i], sizeof(before.slot[i])) != 0)
			load_bundle(x, i);
		if (roster_has(&plan.roster, i))
			memcpy(keys[count++], plan.roster.slot[i].transport, LINK_KEY_BYTES);
	}
	x->index.place = plan.place;
	set_object(x, OBJECT_ARCHIVE, plan.archive);
	(void)pthread_cond_broadcast(&x->changed);
	(void)pthread_mutex_unlock(&x->mutex);
	return x->link == NULL ? ST_OK : link_kiosk_keys(x->link, keys[0], count);
}

/* --- answering ------------------------------------------------------------------------------- */

/* Writes the objects that have changed, or with NULL the whole index.  Returns the length. */
static size_t encode_index(uint8_t out[static CHANGES_BYTES_MAX], const struct object_index *index,
                           const bool *has_changed)
{
	if (has_changed != NULL)
		return index_changes_write(out, index, has_changed);
	index_write(out, index);
	return INDEX_BYTES;
}

/* A member that is behind gets what this host had when it left that vote (further/move.c), which
 * leads to the successor.  One that is ahead gets nothing. */
static void send_other_index(const struct exchange *x, const struct link_event *e,
                             const struct request *q)
{
	const unsigned int vote = q->earlier_votes + 1U;
	uint8_t bytes[CHANGES_BYTES_MAX];
	struct object_index index;
	bool all[OBJECTS];

	(void)member_read(&index, sizeof(index),
	                  member_path(&x->member, VOTES_EARLIER_INDEX, vote).text);
	index.generation = vote < votes_number(&x->member) ? GENERATION_AHEAD : GENERATION_BEHIND;
	memset(all, true, sizeof(all));
	(void)link_reply(x->link, &e->token, bytes,
	                 encode_index(bytes, &index, q->kind == REQUEST_CHANGES ? all : NULL));
}

static struct member_path earlier_path(const struct member *m, const struct request *q)
{
	const unsigned int vote = q->earlier_votes + 1U;

	return q->object == OBJECT_ARCHIVE ? member_path(m, VOTES_EARLIER_ARCHIVE, vote) :
	                                     member_path(m, VOTES_EARLIER_BUNDLE, vote, q->object);
}

static bool is_in_my_vote(const struct exchange *x, const struct request *q)
{
	return q->earlier_votes + 1U == votes_number(&x->member);
}

/* If the object has been replaced, the answer is one byte, which fails the asker's checks. */
static void send_chunk(const struct exchange *x, const struct link_event *e,
                       const struct request *q)
{
	static uint8_t chunk[OBJECT_CHUNK_BYTES];
	const struct member_path path = is_in_my_vote(x, q) ? path_of(&x->member, q->object) :
	                                                      earlier_path(&x->member, q);
	const int fd = open(path.text, O_RDONLY | O_CLOEXEC);
	struct stat info;
	ssize_t len = 0;

	if (fd >= 0 && fstat(fd, &info) == 0 && (uint64_t)info.st_size == q->size)
		len = pread(fd, chunk, sizeof(chunk), (off_t)q->offset);
	if (fd >= 0)
		(void)close(fd);
	(void)link_reply(x->link, &e->token, chunk, len > 0 ? (size_t)len : 1);
}

/* The sender's bundle has its address too, but may be too large to come with a request. */
static void note_request(struct exchange *x, unsigned int slot, const struct address *stated)
{
	(void)pthread_mutex_lock(&x->mutex);
	x->asked_ms[slot] = clock_mono_ms();
	if (slot < SLOT_HOSTS && stated->host[0] != '\0')
		announce_hint(x, slot, HINT_STATED, stated);
	(void)pthread_mutex_unlock(&x->mutex);
}

/* Only this thread changes x->plan, so it can read it without the mutex. */
static void answer(struct exchange *x, struct held held[static SLOTS], const struct link_event *e)
{
	uint8_t admission[ADMISSION_BYTES], health[HEALTH_BYTES];
	struct request q;
	unsigned int slot = 0;

	if (request_read(&q, e->bytes, e->len) != ST_OK)
		return;
	if (e->kind == LINK_READ_REQUEST && q.kind == REQUEST_JOIN &&
	    admit_answer(admission, &x->plan, &q, e->key) == ST_OK)
		(void)link_reply(x->link, &e->token, admission, sizeof(admission));
	if (e->kind != LINK_KIOSK_REQUEST)
		return;
	while (slot < SLOTS && memcmp(x->plan.roster.slot[slot].transport, e->key, 32) != 0)
		slot++;
	if (slot == SLOTS || slot == x->member.slot)
		return;
	note_request(x, slot, &q.address);
	health_note(x, slot, q.kind == REQUEST_HEALTH ? &q.health : NULL);
	if (q.kind == REQUEST_HEALTH) {
		const struct health own = health_own(x);

		health_write(health, &own);
		(void)link_reply(x->link, &e->token, health, sizeof(health));
	}
	if (q.kind == REQUEST_DRIVE) {
		const uint8_t is_slow = health_is_drive_slow(x);

		health_note_drive(x, slot, q.is_drive_slow);
		(void)link_reply(x->link, &e->token, &is_slow, sizeof(is_slow));
	}
	if (q.kind == REQUEST_CHUNK)
		send_chunk(x, e, &q);
	if (q.kind != REQUEST_INDEX && q.kind != REQUEST_CHANGES)
		return;
	if (!is_in_my_vote(x, &q)) {
		send_other_index(x, e, &q);
		return;
	}
	if (q.bundle_len > 0)
		(void)exchange_accept(x, q.bundle, q.bundle_len);   /* the index shows the outcome */
	held[slot] = (struct held){ e->token, q.seen,
		                        clock_mono_ms() + (q.is_urgent ? 0 : EXCHANGE_HOLD_MS),
		                        q.kind == REQUEST_CHANGES };
}

/* A generation that this process has not had gets all objects.  The caller holds the mutex. */
static size_t write_index(uint8_t out[static CHANGES_BYTES_MAX], const struct exchange *x,
                          const struct held *h)
{
	const uint64_t seen = h->seen - x->first_generation;
	bool has_changed[OBJECTS];

	for (size_t i = 0; i < OBJECTS; i++)
		has_changed[i] = x->changed_in[i] > seen ||
		                 seen > x->index.generation - x->first_generation;
	return encode_index(out, &x->index, h->wants_changes ? has_changed : NULL);
}

/* Answers the held requests that are due.  Returns the time until the next one is, or -1. */
static int release(struct exchange *x, struct held held[static SLOTS])
{
	const uint64_t now_ms = clock_mono_ms();
	uint8_t bytes[CHANGES_BYTES_MAX];
	int wait_ms = -1;

	for (struct held *h = held; h < held + SLOTS; h++) {
		size_t len = 0;

		if (h->until_ms == 0)
			continue;
		(void)pthread_mutex_lock(&x->mutex);
		if (h->seen != x->index.generation || h->until_ms <= now_ms)
			len = write_index(bytes, x, h);
		(void)pthread_mutex_unlock(&x->mutex);
		if (len > 0) {
			(void)link_reply(x->link, &h->token, bytes, len); /* it asks again */
			h->until_ms = 0;
		} else if (wait_ms < 0 || h->until_ms - now_ms < (uint64_t)wait_ms) {
			wait_ms = (int)(h->until_ms - now_ms);
		}
	}
	return wait_ms;
}

static enum status serve(struct exchange *x, int changes)
{
	static struct held held[SLOTS];
	enum status st = x->link == NULL ? ST_OK : link_watch(x->link, changes);

	while (st == ST_OK || st == ST_TIMEOUT) {
		struct link_event e = { .kind = LINK_READABLE };

		if (x->link == NULL)
			(void)poll(&(struct pollfd){ .fd = changes, .events = POLLIN }, 1, -1);
		else if ((st = link_poll(x->link, &e, release(x, held))) != ST_OK)
			continue;
		if (e.kind == LINK_READABLE && folder_drain(changes))
			st = follow_plan(x);
		else if (e.kind == LINK_KIOSK_REQUEST || e.kind == LINK_READ_REQUEST)
			answer(x, held, &e);
	}
	return st;
}

static enum status listen_for_members(struct exchange *x, struct fault *fault)
{
	const struct member *m = &x->member;
	struct link_node self = { .address = m->address };
	const struct link_config config = {
		.nodes = &self, .count = 1, .secret = x->secret, .bind_host = probe_interface(&m->address),
		.has_kiosk = true, .kiosk_connections = SLOTS + SPARE_CONNECTIONS,
		.has_read = m->slot == SLOT_ORGANISER, .read_connections = JOINING_CONNECTIONS,
		.read_rate = JOIN_RATE, .read_rate_all = JOIN_RATE_ALL,
	};
	enum status st;

	self.address.base += PORT_EXCHANGE;
	memcpy(self.key, m->own.transport, sizeof(self.key));
	st = link_open(&x->link, fault, &config);
	return st == ST_OK ? admit_start_key_port(m, fault) : st;
}

enum status exchange_run(const struct member *m, struct fault *fault)
{
	static struct exchange x = { .mutex = PTHREAD_MUTEX_INITIALIZER,
	                             .changed = PTHREAD_COND_INITIALIZER };
	uint8_t *secret;
	int changes = -1;
	enum status st;

	health_open_batteries(&x.batteries, "/sys/class/power_supply");
	st = exchange_confine(m);
	x.member = *m;
	hints_add(&x.hints[SLOT_ORGANISER], HINT_STATED, &m->organiser_address);
	x.report.is_unconfined = st == ST_NOT_FOUND;
	rng_bytes(&x.first_generation, sizeof(x.first_generation));
	x.index.generation = x.first_generation;
	if ((st != ST_OK && st != ST_NOT_FOUND) ||
	    (x.secret = secret = mem_secret_alloc(LINK_KEY_BYTES)) == NULL ||
	    !member_read(secret, LINK_KEY_BYTES, member_path(m, MEMBER_TRANSPORT_KEY).text) ||
	    file_sweep(member_path(m, MEMBER_IN).text) != ST_OK ||
	    derived_write(member_path(m, MEMBER_REPORT).text, &x.report, sizeof(x.report),
	                  FILE_PRIVATE) != ST_OK ||
	    folder_watch(&changes, member_path(m, MEMBER_OUT).text) != ST_OK)
		return fault_set(fault, ST_IO, "the connection to the other computers cannot be set up");
	if (m->slot < SLOT_HOSTS && (st = listen_for_members(&x, fault)) != ST_OK)
		return st;
	if ((st = follow_plan(&x)) == ST_OK && (st = probe_start_listening(&x)) == ST_OK &&
	    (st = health_start(&x)) == ST_OK && (st = announce_start(&x)) == ST_OK &&
	    (st = exchange_start_fetching(&x)) == ST_OK)
		st = serve(&x, changes);
	return fault_set(fault, st, "the connection to the other computers cannot be set up");
}
