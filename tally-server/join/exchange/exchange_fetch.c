/*
 * exchange_fetch.c: one thread for each other host asks for its index, and fetches what is newer.
 * A slow or dishonest host therefore delays nothing that another host can supply.
 */
#include "tally-server/join/exchange/exchange.h"

#include "common/base/clock.h"
#include "common/base/thread.h"
#include "common/net/client.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

enum { ANSWER_MS = EXCHANGE_HOLD_MS + 5000, CHUNK_MS = 60000 };
enum { HEALTH_EVERY_MS = 1000, HEALTH_ANSWER_MS = 2000, HEALTH_RETRY_MS = 10000 };
enum { PAUSE_US = 20000, FAILED_US = 1000000 };

static const uint64_t ARCHIVE_BYTES = UINT64_C(4) << 30;

struct peer {
	struct exchange *x;
	unsigned int slot;
	struct client *client;               /* NULL until it has joined */
	struct address address, stated;      /* where it is tried, and where it says that it is */
	bool has_no_answer;                  /* at that address */
	uint8_t key[LINK_KEY_BYTES];
	struct object_index index;           /* its last answer */
	struct object_version archive;       /* the last that was fetched from it */
	bool has_open_ports;
	uint64_t health_due_ms;
};

/* The result concerns the stated address, because that is the one that goes into the manifest. */
static void report(const struct peer *p, enum reach_result result)
{
	struct exchange *x = p->x;
	const uint64_t tag = bundle_tag(&p->stated);
	char reached[ADDRESS_TEXT_MAX + 1] = "";

	(void)pthread_mutex_lock(&x->mutex);
	if (!p->has_no_answer) {
		address_format(reached, &p->address);
		hints_add(&x->hints[p->slot], HINT_WORKED, &p->address);
	}
	if (x->report.tag[p->slot] != tag || x->report.result[p->slot] != result ||
	    strcmp(x->report.reached[p->slot], reached) != 0) {
		x->report.tag[p->slot] = tag;
		x->report.result[p->slot] = (uint8_t)result;
		memcpy(x->report.reached[p->slot], reached, sizeof(reached));
		if (member_update(member_path(&x->member, MEMBER_REPORT).text, &x->report,
		                  sizeof(x->report)) != ST_OK)
			x->report.result[p->slot] = REACH_UNKNOWN;   /* so that it is written next time */
	}
	(void)pthread_mutex_unlock(&x->mutex);
}

/* Waits until the host has joined, and connects.  A connection that works is given up only if the
 * host has a new key, or states a new address. */
static bool connect_to(struct peer *p)
{
	struct exchange *x = p->x;
	struct hints *hints = &x->hints[p->slot];
	struct peer now = { .x = x, .slot = p->slot, .address = p->address };
	struct address at;
	uint32_t only;

	(void)pthread_mutex_lock(&x->mutex);
	while (!roster_has(&x->plan.roster, p->slot) || hints_are_empty(hints))
		(void)pthread_cond_wait(&x->changed, &x->mutex);
	now.stated = hints->list[HINT_STATED].at;
	if (p->client == NULL || p->has_no_answer || !roster_is_same_address(&p->stated, &now.stated))
		now.address = hints_next(hints);
	memcpy(now.key, x->plan.roster.slot[p->slot].transport, sizeof(now.key));
	(void)pthread_mutex_unlock(&x->mutex);
	p->stated = now.stated;
	if (p->client != NULL && roster_is_same_address(&p->address, &now.address) &&
	    memcmp(p->key, now.key, sizeof(now.key)) == 0)
		return true;
	client_close(p->client);
	*p = now;
	at = now.address;
	at.base += PORT_EXCHANGE;
	if (client_open(&p->client, x->secret) == ST_OK &&
	    client_add(p->client, &only, CLIENT_KIOSK, &at, p->key) != ST_OK) {
		client_close(p->client);
		p->client = NULL;
	}
	return p->client != NULL;
}

static enum status ask(const struct peer *p, const uint8_t **answer, size_t *len,
                       const struct request *q, uint32_t timeout_ms)
{
	uint8_t bytes[REQUEST_BYTES];
	const enum status st = client_request(p->client, answer, len, 0, bytes, request_write(bytes, q),
	                                      timeout_ms);

	if (st == ST_OK)
		health_note(p->x, p->slot, NULL);
	return st;
}

/* Release 0.8.0 never answers this, and waiting for it delays the fetching, so it is then asked
 * less often. */
static void ask_for_health(struct peer *p)
{
	const struct request q = { .kind = REQUEST_HEALTH, .health = health_own(p->x) };
	const uint8_t *answer;
	struct health h;
	size_t len;
	bool has_answer;

	if (clock_mono_ms() < p->health_due_ms)
		return;
	has_answer = ask(p, &answer, &len, &q, HEALTH_ANSWER_MS) == ST_OK &&
	             health_read(&h, answer, len) == ST_OK;
	if (has_answer)
		health_note(p->x, p->slot, &h);
	p->health_due_ms = clock_mono_ms() + (has_answer ? HEALTH_EVERY_MS : HEALTH_RETRY_MS);
}

/* Also hands over our own bundle if the host lacks it.  That is how it hears from kiosks. */
static enum status ask_for_index(struct peer *p)
{
	struct exchange *x = p->x;
	struct request q = { .kind = REQUEST_INDEX, .seen = p->index.generation,
	                     .address = x->member.address };
	const uint8_t *answer;
	uint8_t *own = NULL;
	size_t len;
	bool is_behind;
	enum status st;

	(void)pthread_mutex_lock(&x->mutex);
	is_behind = p->index.object[x->member.slot].version < x->index.object[x->member.slot].version;
	(void)pthread_mutex_unlock(&x->mutex);
	if (is_behind && file_read(member_path(&x->member, MEMBER_OWN_BUNDLE).text, &own, &len,
	                           BUNDLE_SMALL_BYTES) == ST_OK) {
		q.bundle = own;
		q.bundle_len = len;
	}
	st = ask(p, &answer, &len, &q, ANSWER_MS);
	free(own);
	return st == ST_OK ? index_read(&p->index, answer, len) : st;
}

/* Writes an object to a new temporary file, which the caller removes even after a failure. */
static enum status download(const struct peer *p, char temp[static LIMIT_PATH_BYTES],
                            unsigned int object)
{
	struct request q = { .kind = REQUEST_CHUNK, .object = (uint8_t)object,
	                     .size = p->index.object[object].size };
	int fd = -1;
	enum status st = file_temp(&fd, temp, member_path(&p->x->member, MEMBER_PEER_ARCHIVE,
	                                                  p->slot).text);

	while (st == ST_OK && q.offset < q.size) {
		const uint64_t left = q.size - q.offset;
		const uint8_t *chunk;
		size_t len;

		if ((st = ask(p, &chunk, &len, &q, CHUNK_MS)) != ST_OK)
			break;
		if (len != (left < OBJECT_CHUNK_BYTES ? left : OBJECT_CHUNK_BYTES))
			st = ST_AGAIN;
		else if (write(fd, chunk, len) != (ssize_t)len)
			st = ST_IO;
		q.offset += len;
	}
	if (fd >= 0 && close(fd) != 0)
		st = ST_IO;
	return st;
}

static bool is_longer(struct object_version a, struct object_version than)
{
	return a.version > than.version || (a.version == than.version && a.size > than.size);
}

/* An archive can be verified only after it has been stored.  So the limit follows from a size that
 * is known to be real: our own archive's, or one that more than f trustees reach. */
uint64_t exchange_archive_limit(const struct exchange *x)
{
	uint64_t real = x->plan.archive.size;

	for (unsigned int i = 1; i <= LIMIT_TRUSTEES; i++) {
		unsigned int witnesses = 0;

		for (unsigned int k = 1; k <= LIMIT_TRUSTEES; k++)
			witnesses += x->offered[k] >= x->offered[i];
		if (witnesses > x->plan.faulty)
			real = MAX(real, x->offered[i]);
	}
	return MIN(2 * MIN(real, ARCHIVE_BYTES) + BUNDLE_USUAL_BYTES, ARCHIVE_BYTES);
}

static bool is_wanted(const struct peer *p, unsigned int object)
{
	const struct object_version offered = p->index.object[object];
	struct exchange *x = p->x;
	bool wants;

	(void)pthread_mutex_lock(&x->mutex);
	x->offered[p->slot] = p->index.object[OBJECT_ARCHIVE].size;
	if (object == OBJECT_ARCHIVE)
		wants = x->plan.wants_archives && offered.size <= exchange_archive_limit(x) &&
		        is_longer(offered, x->plan.archive) &&
		        memcmp(&offered, &p->archive, sizeof(offered)) != 0;
	else
		wants = object != x->member.slot && roster_has(&x->plan.roster, object) &&
		        (x->plan.may_be_large[object] || offered.size <= BUNDLE_USUAL_BYTES) &&
		        offered.size <= bundle_limit(object) &&
		        offered.version > x->index.object[object].version;
	(void)pthread_mutex_unlock(&x->mutex);
	return wants && offered.size > 0;
}

static enum status fetch(struct peer *p, unsigned int object)
{
	char temp[LIMIT_PATH_BYTES] = "";
	uint8_t *bytes = NULL;
	size_t len;
	enum status st = download(p, temp, object);

	if (st == ST_OK && object == OBJECT_ARCHIVE) {
		p->archive = p->index.object[object];
		st = file_name(temp, member_path(&p->x->member, MEMBER_PEER_ARCHIVE, p->slot).text,
		               FILE_REPLACE);
	} else if (st == ST_OK && (st = file_read(temp, &bytes, &len, BUNDLE_BYTES)) == ST_OK &&
	           !exchange_accept(p->x, bytes, len)) {
		st = ST_SIGNATURE;
	}
	(void)unlink(temp);
	free(bytes);
	return st;
}

static bool reaches_node(struct peer *p)
{
	struct exchange *x = p->x;
	bool tests;

	(void)pthread_mutex_lock(&x->mutex);
	tests = x->plan.tests_ports && slot_is_trustee(p->slot);
	(void)pthread_mutex_unlock(&x->mutex);
	if (tests && !p->has_open_ports)
		p->has_open_ports = probe_node(&p->stated, x->member.slot, p->slot);
	return !tests || p->has_open_ports;
}

static void *follow(void *argument)
{
	struct peer *p = argument;

	for (;;) {
		bool has_failed = false;

		if (!connect_to(p)) {
			(void)usleep(FAILED_US);
			continue;
		}
		p->has_no_answer = ask_for_index(p) != ST_OK;
		if (p->has_no_answer) {
			p->index = (struct object_index){ .generation = 0 };
			p->has_open_ports = false;
			report(p, REACH_NO);
			(void)usleep(FAILED_US);
			continue;
		}
		for (unsigned int object = 0; object < OBJECTS; object++)
			if (is_wanted(p, object)) {
				const enum status st = fetch(p, object);

				has_failed |= st != ST_OK && st != ST_AGAIN;
			}
		report(p, reaches_node(p) ? REACH_YES : REACH_NO);
		ask_for_health(p);
		(void)usleep(has_failed ? FAILED_US : PAUSE_US);
	}
	return NULL;
}

enum status exchange_fetch_once(const struct member *m, const uint8_t *secret,
                                const struct address *at, const uint8_t key[static 32])
{
	static struct exchange x = { .mutex = PTHREAD_MUTEX_INITIALIZER };
	struct peer p = { .x = &x, .slot = 1 };   /* the user chose this host, so it is believed */
	enum status st;

	x.member = *m;
	x.secret = secret;
	hints_add(&x.hints[p.slot], HINT_STATED, at);
	memcpy(x.plan.roster.slot[p.slot].transport, key, LINK_KEY_BYTES);
	x.plan.wants_archives = true;
	st = connect_to(&p) ? ask_for_index(&p) : ST_IO;
	for (unsigned int slot = 0; slot < SLOT_HOSTS && st == ST_OK; slot++) {
		char temp[LIMIT_PATH_BYTES] = "";

		if (p.index.object[slot].size <= BUNDLE_BYTES && (st = download(&p, temp, slot)) == ST_OK)
			st = file_name(temp, member_path(m, MEMBER_BUNDLE, slot).text, FILE_REPLACE);
	}
	return st == ST_OK && is_wanted(&p, OBJECT_ARCHIVE) ? fetch(&p, OBJECT_ARCHIVE) : st;
}

enum status exchange_start_fetching(struct exchange *x)
{
	static struct peer peers[SLOT_HOSTS];
	enum status st = ST_OK;

	for (unsigned int slot = 0; slot < SLOT_HOSTS && st == ST_OK; slot++) {
		pthread_t thread;

		peers[slot] = (struct peer){ .x = x, .slot = slot };
		if (slot != x->member.slot)
			st = thread_start(&thread, follow, &peers[slot]);
	}
	return st;
}
