/*
 * health.c: asks this computer's node, battery and disk for their state, and keeps the record of
 * health.h.
 */
#include "tally-server/join/exchange/health.h"

#include "common/base/clock.h"
#include "common/base/derived.h"
#include "common/base/drive_speed.h"
#include "common/base/thread.h"
#include "common/desk/situation.h"
#include "common/net/client.h"
#include "common/wire/message.h"
#include "tally-server/join/exchange/exchange.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum {
	TICK_US = 1000000,
	NODE_ANSWER_MS = 3000,
	NODE_ANSWER_SLOW_MS = 8000,
	NODE_BUSY_MS = 60000, /* for how long a slow drive can keep a node from answering */
	FIRST_START_MS = 15000,
	FIRST_START_SLOW_MS = 120000,
	DRIVE_EVERY_S = 120,
	STATUS_REQUEST_BYTES = 64,
	SILENT_MS = 4 * EXCHANGE_HOLD_MS, /* members ask each other at least once in each hold */
	SILENT_SLOW_MS = 60000,           /* a member answers nothing while it saves a bundle */
	STARTING_MS = 60000,
	CLOCK_NOISE_S = 5,
	SUPPLIES_MAX = 64,
	DISK_LOW_BYTES = 200 << 20,
	VALUE_BYTES = 32
};

/* --- this computer --------------------------------------------------------------------------- */

static int open_value(const char *folder, const char *supply, const char *name)
{
	char path[LIMIT_PATH_BYTES];

	(void)snprintf(path, sizeof(path), "%s/%s/%s", folder, supply, name);
	return open(path, O_RDONLY | O_CLOEXEC);
}

static const char *read_value(char out[static VALUE_BYTES], int fd)
{
	const ssize_t len = pread(fd, out, VALUE_BYTES - 1, 0);

	out[len > 0 ? len : 0] = '\0';
	return out;
}

/* The battery of a mouse or a pen has the scope "Device". */
void health_open_batteries(struct batteries *out, const char *folder)
{
	struct file_names names = { .count = 0 };
	char value[VALUE_BYTES];

	out->count = 0;
	if (file_list(&names, folder, SUPPLIES_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < names.count && out->count < HEALTH_BATTERIES; i++) {
		const int scope = open_value(folder, names.name[i], "scope");
		const int status = open_value(folder, names.name[i], "status");
		const int capacity = open_value(folder, names.name[i], "capacity");

		if (status >= 0 && capacity >= 0 && strcmp(read_value(value, scope), "Device\n") != 0) {
			out->status[out->count] = status;
			out->capacity[out->count++] = capacity;
		} else {
			(void)close(status);
			(void)close(capacity);
		}
		(void)close(scope);
	}
	file_names_free(&names);
}

/* A laptop with two batteries uses one after the other, so the fuller one counts. */
uint8_t health_read_batteries(const struct batteries *b)
{
	char value[VALUE_BYTES];
	unsigned long most = 0;
	bool is_discharging = false;

	for (size_t i = 0; i < b->count; i++) {
		const unsigned long percent = strtoul(read_value(value, b->capacity[i]), NULL, 10);

		most = percent > most ? percent : most;
		is_discharging |= strcmp(read_value(value, b->status[i]), "Discharging\n") == 0;
	}
	return is_discharging ? (uint8_t)(1 + (most < 100 ? most : 100)) : 0;
}

static bool has_window(const struct member *m)
{
	const int fd = open(member_path(m, MEMBER_WINDOW_LOCK).text, O_RDONLY | O_CLOEXEC);
	const bool is_held = fd >= 0 && flock(fd, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;

	if (fd >= 0)
		(void)close(fd);
	return is_held;
}

static bool is_disk_low(const struct member *m)
{
	struct statvfs disk;

	return statvfs(member_path(m, MEMBER_IN).text, &disk) == 0 &&
	       (uint64_t)disk.f_bavail * disk.f_frsize < DISK_LOW_BYTES;
}

/* A node says that it is stalled only after a delay, so its connections are counted too. */
static enum node_health ask_node(struct client **client, const struct exchange_plan *plan,
                                 uint32_t timeout_ms)
{
	const struct message_request request = { .kind = MESSAGE_STATUS };
	uint8_t bytes[STATUS_REQUEST_BYTES];
	struct message_response r;
	const uint8_t *answer;
	size_t len;
	uint32_t only;
	enum status st;

	if (!plan->node.is_expected ||
	    message_request_encode(&request, bytes, sizeof(bytes), &len) != ST_OK ||
	    (*client == NULL &&
	     (client_open(client, NULL) != ST_OK ||
	      client_add(*client, &only, CLIENT_READ, &plan->node.address, plan->node.key) != ST_OK)))
		return NODE_HEALTH_UNKNOWN;
	if ((st = client_request(*client, &answer, &len, 0, bytes, len, timeout_ms)) != ST_OK)
		return st == ST_TIMEOUT ? NODE_HEALTH_OFF : NODE_HEALTH_UNKNOWN;
	if (message_response_decode(&r, answer, len) != ST_OK || r.kind != MESSAGE_STATUS ||
	    r.answer != ANSWER_OK)
		return NODE_HEALTH_UNKNOWN;
	return r.node.is_stalled || r.node.peers + 1 < plan->node.quorum ? NODE_HEALTH_WAITING :
	                                                                   NODE_HEALTH_VOTING;
}

struct node_watch {
	struct client *client;
	uint64_t expected_ms; /* since when there should be a node; 0: not yet */
	bool is_first_start;
	enum node_health said; /* in its last answer */
	uint64_t said_ms;
};

/* A node answers nothing while it waits for its drive.  If its port is open, it is still there. */
static enum node_health watch_node(struct node_watch *w, const struct exchange_plan *plan,
                                   bool is_drive_slow)
{
	enum node_health now = ask_node(&w->client, plan,
	                                is_drive_slow ? NODE_ANSWER_SLOW_MS : NODE_ANSWER_MS);

	if (now != NODE_HEALTH_OFF) {
		w->said = now;
		w->said_ms = clock_mono_ms();
	} else if (is_drive_slow && clock_mono_ms() - w->said_ms < NODE_BUSY_MS &&
	           probe_is_listening(&plan->node.address)) {
		now = w->said;
	}
	if (w->expected_ms == 0 && plan->node.is_expected) {
		w->expected_ms = clock_mono_ms();
		w->is_first_start = plan->archive.version == 0;
	}
	/* News that a new node waits would arrive after the first blocks, as a false alarm. */
	if (now != NODE_HEALTH_VOTING && w->is_first_start &&
	    clock_mono_ms() - w->expected_ms < (is_drive_slow ? FIRST_START_SLOW_MS : FIRST_START_MS))
		return NODE_HEALTH_UNKNOWN;
	return now;
}

struct health health_own(struct exchange *x)
{
	struct health h = { .unix_s = clock_unix_s() };

	(void)pthread_mutex_lock(&x->mutex);
	h.flags = x->contacts.slot[x->member.slot].health;
	(void)pthread_mutex_unlock(&x->mutex);
	return h;
}

bool health_is_drive_slow(struct exchange *x)
{
	bool is_slow;

	(void)pthread_mutex_lock(&x->mutex);
	is_slow = x->contacts.slot[x->member.slot].is_drive_slow != 0;
	(void)pthread_mutex_unlock(&x->mutex);
	return is_slow;
}

static void measure_drive(struct exchange *x)
{
	uint32_t sync_ms;

	if (drive_sync_ms(&sync_ms, member_path(&x->member, MEMBER_IN).text) == ST_OK)
		health_note_drive(x, x->member.slot, sync_ms >= DRIVE_SLOW_MS);
}

/* It has a thread of its own, because a sync can take seconds. */
static void *watch_drive(void *argument)
{
	for (;;) {
		(void)sleep(DRIVE_EVERY_S);
		measure_drive(argument);
	}
	return NULL;
}

/* --- the others ------------------------------------------------------------------------------ */

void health_note(struct exchange *x, unsigned int slot, const struct health *h)
{
	struct member_contact *c = &x->contacts.slot[slot];

	(void)pthread_mutex_lock(&x->mutex);
	x->heard[slot].at_ms = clock_mono_ms();
	x->heard[slot].at_min = clock_unix_min();
	if (h != NULL) {
		const int64_t ahead_s = (int64_t)h->unix_s - (int64_t)clock_unix_s();

		x->heard[slot].health_ms = x->heard[slot].at_ms;
		c->health = h->flags;
		if (llabs(ahead_s - c->clock_ahead_s) > CLOCK_NOISE_S)
			c->clock_ahead_s = ahead_s;
	}
	(void)pthread_mutex_unlock(&x->mutex);
}

void health_note_drive(struct exchange *x, unsigned int slot, bool is_slow)
{
	(void)pthread_mutex_lock(&x->mutex);
	x->contacts.slot[slot].is_drive_slow = is_slow;
	x->heard[slot].starts_until_ms = 0;
	(void)pthread_mutex_unlock(&x->mutex);
}

bool health_is_starting(struct exchange *x, unsigned int slot)
{
	bool is_starting;

	(void)pthread_mutex_lock(&x->mutex);
	is_starting = clock_mono_ms() < x->heard[slot].starts_until_ms;
	(void)pthread_mutex_unlock(&x->mutex);
	return is_starting;
}

/* The caller holds the mutex. */
static bool has_slow_drive_with(const struct exchange *x, unsigned int slot)
{
	return x->contacts.slot[slot].is_drive_slow || x->contacts.slot[x->member.slot].is_drive_slow;
}

bool health_has_slow_drive_with(struct exchange *x, unsigned int slot)
{
	bool has;

	(void)pthread_mutex_lock(&x->mutex);
	has = has_slow_drive_with(x, slot);
	(void)pthread_mutex_unlock(&x->mutex);
	return has;
}

/* Kiosks do not talk to each other.  The caller holds the mutex. */
static void judge_contacts(struct exchange *x)
{
	const uint64_t now_ms = clock_mono_ms();

	for (unsigned int i = 0; i < SLOTS; i++) {
		struct member_contact *c = &x->contacts.slot[i];
		struct last_heard *heard = &x->heard[i];
		const uint64_t silent_ms = has_slow_drive_with(x, i) || now_ms < heard->starts_until_ms ?
		                               SILENT_SLOW_MS :
		                               SILENT_MS;

		if (!roster_has(&x->plan.roster, i) ||
		    (i >= SLOT_HOSTS && x->member.slot >= SLOT_HOSTS && i != x->member.slot))
			*heard = (struct last_heard){ .starts_until_ms = now_ms + STARTING_MS };
		if (heard->at_ms == 0)
			heard->at_ms = now_ms;
		c->contact = now_ms - heard->at_ms > silent_ms ? CONTACT_SILENT :
		             heard->at_min != 0                ? CONTACT_ANSWERS :
		                                                 CONTACT_UNKNOWN;
		c->silent_since_min = c->contact == CONTACT_SILENT ? heard->at_min : 0;
		c->has_health = heard->health_ms != 0 && now_ms - heard->health_ms <= silent_ms;
	}
}

static void *watch(void *argument)
{
	static struct exchange_plan plan;
	static struct exchange_contacts contacts, written;
	struct exchange *x = argument;
	const struct member *m = &x->member;
	struct node_watch node = { .client = NULL };
	bool is_written = false;

	for (;; (void)usleep(TICK_US)) {
		struct health own;

		(void)pthread_mutex_lock(&x->mutex);
		plan = x->plan;
		(void)pthread_mutex_unlock(&x->mutex);
		own.flags = (struct health_flags){
			.node = (uint8_t)watch_node(&node, &plan, health_is_drive_slow(x)),
			.battery = health_read_batteries(&x->batteries),
			.is_attended = has_window(m) && (m->slot < SLOT_HOSTS || plan.is_voting),
			.is_disk_low = is_disk_low(m),
		};
		own.unix_s = clock_unix_s();
		health_note(x, m->slot, &own);
		(void)pthread_mutex_lock(&x->mutex);
		judge_contacts(x);
		memcpy(&contacts, &x->contacts, sizeof(contacts));
		(void)pthread_mutex_unlock(&x->mutex);
		/* NOLINTNEXTLINE(*-memory-comparison,cert-exp42-c,cert-flp37-c): static */
		if (is_written && memcmp(&contacts, &written, sizeof(contacts)) == 0)
			continue;
		memcpy(&written, &contacts, sizeof(written));
		is_written = derived_write(member_path(m, MEMBER_CONTACTS).text, &contacts,
		                           sizeof(contacts), FILE_PRIVATE) == ST_OK;
		if (!is_written) /* the disk may be full, and an old record must not pass for the present */
			(void)unlink(member_path(m, MEMBER_CONTACTS).text);
	}
	return NULL;
}

enum status health_start(struct exchange *x)
{
	pthread_t thread;
	enum status st;

	measure_drive(x);
	st = thread_start(&thread, watch, x);
	return st == ST_OK ? thread_start(&thread, watch_drive, x) : st;
}
