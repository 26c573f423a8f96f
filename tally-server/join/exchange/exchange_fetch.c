/*
 * exchange_fetch.c: one thread for each other host asks for its index, and fetches what is newer.
 * Of the archive, it fetches what follows this member's blocks.  The threads take turns at anything
 * large (fetch_queue.h).
 */
#include "tally-server/join/exchange/exchange.h"

#include "common/base/clock.h"
#include "common/base/derived.h"
#include "common/base/thread.h"
#include "common/desk/situation.h"
#include "common/net/client.h"
#include "common/transport/network/votes.h"
#include "tally-server/join/exchange/archive_part.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

enum { ANSWER_MS = EXCHANGE_HOLD_MS + 5000, ANSWER_SLOW_MS = 40000, CHUNK_MS = 60000 };
enum { HEALTH_EVERY_MS = 1000, HEALTH_ANSWER_MS = 2000, HEALTH_RETRY_MS = 10000 };
enum { DRIVE_EVERY_MS = 3000, DRIVE_ANSWER_MS = 1000, DRIVE_RETRY_MS = 60000 };
enum { PAUSE_US = 20000, OTHER_VOTE_US = 300000, FAILED_US = 1000000 };
enum { QUEUED_BYTES = 32 << 10, QUEUE_MS = 1000, QUEUE_POLL_MS = 20 };
enum { STRIKE_MS = 500, STRIKES_MAX = 9 };
enum { ONCE_TRIES = 4096 };

#define BUNDLE_PART "in/bundle-part-%u"

static const uint64_t ARCHIVE_BYTES = UINT64_C(4) << 30;

struct peer {
	struct exchange *x;
	unsigned int slot;
	struct client *client;          /* NULL until it has joined */
	struct address address, stated; /* where it is tried, and where it says that it is */
	bool has_no_answer;             /* at that address */
	uint8_t key[LINK_KEY_BYTES];
	struct object_index index; /* its last answer */
	bool is_urgent;            /* something waits for its turn, so no request is held */
	bool has_open_ports;
	uint64_t health_due_ms, drive_due_ms;
};

/* What has been fetched from a host.  Only its thread uses this, but unlike struct peer it outlasts
 * a connection. */
static struct source {
	struct object_version part;      /* the offer that its archive_part was last written for */
	struct object_version delivered; /* the last archive that was fetched completely */
	bool is_under_way;               /* the transfer has had its turn, and goes on */
	bool is_borrowed, is_whole;      /* the part, or the last delivery */
	bool needs_whole;                /* its chain seems to differ from ours */
	uint8_t tip[BLOCK_ID_BYTES];     /* the last that was compared with our chain */
	uint8_t refusals;                /* as in the plan */
	unsigned int strikes;
	uint64_t rests_until_ms;
	unsigned int bundle_slot; /* what BUNDLE_PART has the start of */
	struct object_version bundle;
} sources[SLOT_HOSTS];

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
	    strcmp(x->report.reached[p->slot], reached) != 0 ||
	    !file_is_there(member_path(&x->member, MEMBER_REPORT).text)) {
		x->report.tag[p->slot] = tag;
		x->report.result[p->slot] = (uint8_t)result;
		memcpy(x->report.reached[p->slot], reached, sizeof(reached));
		if (derived_write(member_path(&x->member, MEMBER_REPORT).text, &x->report,
		                  sizeof(x->report), FILE_PRIVATE) != ST_OK)
			x->report.result[p->slot] = REACH_UNKNOWN; /* so that it is written next time */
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
	struct request own = *q;
	enum status st;

	own.earlier_votes = (uint8_t)(votes_number(&p->x->member) - 1);
	st = client_request(p->client, answer, len, 0, bytes, request_write(bytes, &own), timeout_ms);
	if (st == ST_OK)
		health_note(p->x, p->slot, NULL);
	return st;
}

/* Waiting for an answer delays the fetching, so a host that gave none is asked less often. */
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

static void ask_for_drive(struct peer *p)
{
	const struct request q = { .kind = REQUEST_DRIVE, .is_drive_slow = health_is_drive_slow(p->x) };
	const uint8_t *answer;
	size_t len;
	bool has_answer;

	if (clock_mono_ms() < p->drive_due_ms)
		return;
	has_answer = ask(p, &answer, &len, &q, DRIVE_ANSWER_MS) == ST_OK && len == 1 && answer[0] <= 1;
	if (has_answer)
		health_note_drive(p->x, p->slot, answer[0] == 1);
	p->drive_due_ms = clock_mono_ms() + (has_answer ? DRIVE_EVERY_MS : DRIVE_RETRY_MS);
}

/* Also hands over our own bundle if the host lacks it.  That is how it hears from kiosks. */
static enum status ask_for_index(struct peer *p)
{
	struct exchange *x = p->x;
	struct request q = { .kind = REQUEST_CHANGES,
		                 .seen = p->index.generation,
		                 .address = x->member.address,
		                 .is_urgent = p->is_urgent };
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
	st = ask(p, &answer, &len, &q,
	         health_has_slow_drive_with(x, p->slot) ? ANSWER_SLOW_MS : ANSWER_MS);
	free(own);
	p->is_urgent = false;
	return st == ST_OK ? index_changes_read(&p->index, answer, len) : st;
}

/* Appends an object from `offset` on, and closes the file.  ST_AGAIN: the object has changed. */
static enum status download(const struct peer *p, FILE *file, unsigned int object, uint64_t offset)
{
	struct request q = { .kind = REQUEST_CHUNK,
		                 .object = (uint8_t)object,
		                 .size = p->index.object[object].size,
		                 .offset = offset };
	enum status st = ST_OK;

	while (st == ST_OK && q.offset < q.size) {
		const uint8_t *chunk;
		size_t len;

		if ((st = ask(p, &chunk, &len, &q, CHUNK_MS)) != ST_OK)
			break;
		if (len != MIN(q.size - q.offset, OBJECT_CHUNK_BYTES))
			st = ST_AGAIN;
		else if (fwrite(chunk, 1, len, file) != len || fflush(file) != 0)
			st = ST_IO;
		q.offset += len;
	}
	return fclose(file) == 0 ? st : ST_IO;
}

/* --- what is wanted, and whose turn it is ---------------------------------------------------- */

static bool is_same(struct object_version a, struct object_version b)
{
	return a.version == b.version && a.size == b.size;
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

/* A trustee's own node is the better source, but only while it has a quorum.  Even a kiosk that is
 * in use needs the archive of a vote that others have left.  The caller holds the mutex. */
static bool wants_archives(const struct peer *p)
{
	const struct exchange *x = p->x;
	const uint8_t node = x->contacts.slot[x->member.slot].health.node;

	return x->plan.wants_archives || p->index.generation == GENERATION_AHEAD ||
	       node == NODE_HEALTH_OFF || node == NODE_HEALTH_WAITING;
}

/* The caller holds the mutex. */
static bool is_wanted(const struct peer *p, unsigned int object)
{
	const struct object_version offered = p->index.object[object];
	const struct source *s = &sources[p->slot];
	const struct exchange *x = p->x;

	if (offered.size == 0)
		return false;
	if (object == OBJECT_ARCHIVE)
		return wants_archives(p) && offered.size > ARCHIVE_MAGIC_BYTES &&
		       offered.size <= exchange_archive_limit(x) && clock_mono_ms() >= s->rests_until_ms &&
		       (s->needs_whole ||
		        (is_longer(offered, x->plan.archive) && !is_same(offered, s->delivered)));
	return object != x->member.slot && roster_has(&x->plan.roster, object) &&
	       (x->plan.may_be_large[object] || offered.size <= BUNDLE_USUAL_BYTES) &&
	       offered.size <= bundle_limit(object) &&
	       offered.version > x->index.object[object].version;
}

/* Returns whether the object is to be fetched now.  Waits for up to QUEUE_MS, so that the thread
 * does not neglect the rest.  A transfer without `queued_bytes` needs no turn. */
static bool await_turn(struct peer *p, unsigned int object, uint64_t queued_bytes)
{
	struct exchange *x = p->x;
	struct fetch_queue *q = &x->queue[object];
	const uint64_t until_ms = clock_mono_ms() + QUEUE_MS;
	bool wants, has_turn = false;

	(void)pthread_mutex_lock(&x->mutex);
	while ((wants = is_wanted(p, object)) &&
	       !(has_turn = queued_bytes == 0 ||
	                    fetch_queue_ask(q, p->slot, queued_bytes, clock_mono_ms())) &&
	       clock_mono_ms() < until_ms) {
		(void)pthread_mutex_unlock(&x->mutex);
		(void)usleep(QUEUE_POLL_MS * 1000);
		(void)pthread_mutex_lock(&x->mutex);
	}
	if (!wants)
		fetch_queue_leave(q, p->slot);
	q->host[p->slot].is_away = true;
	(void)pthread_mutex_unlock(&x->mutex);
	p->is_urgent |= wants && !has_turn;
	return wants && has_turn;
}

static void end_turn(const struct peer *p, unsigned int object)
{
	(void)pthread_mutex_lock(&p->x->mutex);
	fetch_queue_leave(&p->x->queue[object], p->slot);
	(void)pthread_mutex_unlock(&p->x->mutex);
}

/* --- bundles --------------------------------------------------------------------------------- */

/* Completes BUNDLE_PART, which may have the start of this bundle already. */
static enum status download_bundle(const struct peer *p, const char *path, unsigned int slot)
{
	struct source *s = &sources[p->slot];
	const bool resumes = s->bundle_slot == slot && is_same(s->bundle, p->index.object[slot]);
	FILE *file = fopen(path, resumes ? "abe" : "wbe");

	s->bundle_slot = slot;
	s->bundle = p->index.object[slot];
	return file == NULL ? ST_IO : download(p, file, slot, (uint64_t)ftello(file));
}

static enum status fetch_bundle(struct peer *p, unsigned int slot)
{
	const uint64_t size = p->index.object[slot].size;
	struct member_path path;
	uint8_t *bytes = NULL;
	size_t len;
	enum status st;

	if (!await_turn(p, slot, size > QUEUED_BYTES ? size : 0))
		return ST_OK;
	path = member_path(&p->x->member, BUNDLE_PART, p->slot);
	if ((st = download_bundle(p, path.text, slot)) == ST_OK) {
		if ((st = file_read(path.text, &bytes, &len, BUNDLE_BYTES)) == ST_OK &&
		    !exchange_accept(p->x, bytes, len))
			st = ST_SIGNATURE;
		(void)unlink(path.text);
	}
	free(bytes);
	end_turn(p, slot);
	return st;
}

/* --- the archive ----------------------------------------------------------------------------- */

/* A host that wastes this computer's work is asked ever less often. */
static void strike(struct source *s)
{
	s->rests_until_ms = clock_mono_ms() + ((uint64_t)STRIKE_MS << s->strikes);
	s->strikes += s->strikes < STRIKES_MAX;
}

static bool lacks_tip(const struct peer *p)
{
	const int fd = open(member_path(&p->x->member, MEMBER_ARCHIVE).text, O_RDONLY | O_CLOEXEC);
	const bool lacks = fd >= 0 && !archive_has_tip(fd, &p->index.place);

	(void)close(fd);
	return lacks;
}

/* Decides whether the host's whole archive is needed, so that the service can see if there is a
 * fork.  It is if our chain lacks its last block, or if its tail did not fit. */
static void compare_chains(const struct peer *p, struct archive_place *own)
{
	const struct object_version offered = p->index.object[OBJECT_ARCHIVE];
	struct source *s = &sources[p->slot];
	struct exchange *x = p->x;
	struct object_version have;
	uint8_t refusals;
	bool wants;

	(void)pthread_mutex_lock(&x->mutex);
	x->offered[p->slot] = offered.size;
	have = x->plan.archive;
	*own = x->plan.place;
	refusals = x->plan.refusals[p->slot];
	wants = wants_archives(p);
	(void)pthread_mutex_unlock(&x->mutex);
	if (refusals != s->refusals) {
		s->refusals = refusals;
		s->needs_whole = !s->is_borrowed && !s->is_whole;
		s->delivered = (struct object_version){ 0, 0 };
		strike(s);
	}
	if (!wants || have.size == 0 || offered.size == 0)
		return;
	if (offered.version > have.version) {
		s->needs_whole |= offered.size <= own->end && !is_same(offered, s->delivered);
	} else if (p->index.place.tip_offset != 0 &&
	           memcmp(s->tip, p->index.place.tip, sizeof(s->tip)) != 0) {
		memcpy(s->tip, p->index.place.tip, sizeof(s->tip));
		s->needs_whole |= lacks_tip(p);
	}
	if (!s->needs_whole && !is_longer(offered, have)) {
		archive_part_remove(&x->member, p->slot);
		s->is_under_way = false;
	}
}

static enum status download_archive(const struct peer *p)
{
	const struct object_version offered = p->index.object[OBJECT_ARCHIVE];
	struct source *s = &sources[p->slot];
	struct part_wish wish = {
		.own_end = ARCHIVE_MAGIC_BYTES,
		.size = offered.size,
		.is_same_offer = is_same(offered, s->part),
	};
	struct archive_part part;
	enum status st;

	(void)pthread_mutex_lock(&p->x->mutex);
	if (!s->needs_whole)
		wish.own_end = MAX(wish.own_end, p->x->plan.place.end);
	(void)pthread_mutex_unlock(&p->x->mutex);
	if (offered.size <= wish.own_end)
		return ST_AGAIN;
	/* Another host's bytes may be false, so a host that was refused once starts without them. */
	if (!s->needs_whole && !s->is_under_way && s->strikes == 0)
		wish.borrow_end = MIN(p->index.place.tip_offset, offered.size);
	if ((st = archive_part_open(&part, &p->x->member, p->slot, &wish)) != ST_OK)
		return st;
	s->part = offered;
	s->is_whole = wish.own_end == ARCHIVE_MAGIC_BYTES;
	s->is_borrowed = part.is_new ? part.is_borrowed : s->is_borrowed;
	return download(p, part.file, OBJECT_ARCHIVE, part.offset);
}

static enum status fetch_archive(struct peer *p)
{
	const struct object_version offered = p->index.object[OBJECT_ARCHIVE];
	struct source *s = &sources[p->slot];
	struct fetch_queue *q = &p->x->queue[OBJECT_ARCHIVE];
	struct archive_place own;
	bool is_queued;
	enum status st;

	compare_chains(p, &own);
	is_queued = !s->is_under_way && !s->needs_whole;
	if (!await_turn(p, OBJECT_ARCHIVE, is_queued ? MAX(offered.size, own.end + 1) - own.end : 0))
		return ST_OK;
	st = download_archive(p);
	if ((s->is_under_way = st == ST_AGAIN))
		return st;
	(void)pthread_mutex_lock(&p->x->mutex);
	if (st == ST_OK && (st = archive_part_deliver(&p->x->member, p->slot)) == ST_OK)
		q->is_delivered |= q->holder == p->slot;
	(void)pthread_mutex_unlock(&p->x->mutex);
	end_turn(p, OBJECT_ARCHIVE);
	if (st != ST_OK)
		return st;
	s->delivered = offered;
	if (s->needs_whole)
		strike(s);
	s->needs_whole = false;
	return ST_OK;
}

/* --- the threads ----------------------------------------------------------------------------- */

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

static bool is_failure(enum status st)
{
	return st != ST_OK && st != ST_AGAIN;
}

static void *follow(void *argument)
{
	struct peer *p = argument;

	for (;;) {
		bool has_failed = false, is_elsewhere, is_starting;

		if (!connect_to(p)) {
			(void)usleep(FAILED_US);
			continue;
		}
		is_starting = health_is_starting(p->x, p->slot);
		p->has_no_answer = ask_for_index(p) != ST_OK;
		if (p->has_no_answer) {
			p->index = (struct object_index){ .generation = 0 };
			p->has_open_ports = sources[p->slot].is_under_way = false;
			p->health_due_ms = p->drive_due_ms = 0;
			end_turn(p, OBJECT_ARCHIVE);
			report(p, is_starting ? REACH_UNKNOWN : REACH_NO);
			(void)usleep(FAILED_US);
			continue;
		}
		for (unsigned int slot = 0; slot < SLOTS; slot++)
			has_failed |= is_failure(fetch_bundle(p, slot));
		is_elsewhere = p->index.generation >= GENERATION_BEHIND;
		report(p, is_elsewhere ? REACH_UNKNOWN : reaches_node(p) ? REACH_YES : REACH_NO);
		ask_for_health(p);
		ask_for_drive(p);
		if (p->index.generation != 0)
			has_failed |= is_failure(fetch_archive(p));
		(void)usleep(has_failed ? FAILED_US : is_elsewhere ? OTHER_VOTE_US : PAUSE_US);
	}
	return NULL;
}

enum status exchange_fetch_once(const struct member *m, const uint8_t *secret,
                                const struct address *at, const uint8_t key[static 32])
{
	static struct exchange x = { .mutex = PTHREAD_MUTEX_INITIALIZER,
		                         .changed = PTHREAD_COND_INITIALIZER };
	struct peer p = { .x = &x, .slot = 1 }; /* the user chose this host, so it is believed */
	enum status st;

	x.member = *m;
	x.secret = secret;
	hints_add(&x.hints[p.slot], HINT_STATED, at);
	memcpy(x.plan.roster.slot[p.slot].transport, key, LINK_KEY_BYTES);
	x.plan.wants_archives = true;
	st = connect_to(&p) ? ask_for_index(&p) : ST_IO;
	for (unsigned int slot = 0; slot < SLOT_HOSTS && st == ST_OK; slot++) {
		const struct member_path part = member_path(m, BUNDLE_PART, p.slot);

		if (p.index.object[slot].size <= BUNDLE_BYTES &&
		    (st = download_bundle(&p, part.text, slot)) == ST_OK)
			st = file_name(part.text, member_path(m, MEMBER_BUNDLE, slot).text, FILE_REPLACE);
	}
	/* The archive may grow meanwhile. */
	for (int i = 0; i < ONCE_TRIES && st == ST_OK && (st = fetch_archive(&p)) == ST_AGAIN; i++)
		st = i + 1 < ONCE_TRIES ? ask_for_index(&p) : ST_AGAIN;
	return st;
}

enum status exchange_start_fetching(struct exchange *x)
{
	static struct peer peers[SLOT_HOSTS];
	enum status st = ST_OK;

	for (unsigned int slot = 0; slot < SLOT_HOSTS && st == ST_OK; slot++) {
		pthread_t thread;

		peers[slot] = (struct peer){ .x = x, .slot = slot };
		sources[slot].refusals = x->plan.refusals[slot];
		if (slot != x->member.slot)
			st = thread_start(&thread, follow, &peers[slot]);
	}
	return st;
}
