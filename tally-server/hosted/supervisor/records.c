/*
 * records.c: reads elections' rows in the database, builds their summaries for the API, reserves
 * ports for their nodes, and provides locks between processes.
 *
 * Port leases survive restarts, and overlap (docs/spec/server.md 4.5). Nodes listen on the lower 16
 * of each 32 ports, at a loopback address of the election's own; a node with partners takes the
 * first upper 16, on all addresses. Nothing overlaps a lease from release 0.5.0 or earlier. On a
 * machine whose only loopback address is 127.0.0.1, nodes use that, and no leases overlap.
 */
#include "tally-server/hosted/supervisor/records.h"

#include "common/base/clock.h"
#include "crypto/hash.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/hosted.h"
#include "tally-server/hosted/supervisor/folders.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LOCKS_FILE FOLDERS_PRIVATE "/locks"   /* requests lock byte ranges of this file */
#define MEMINFO    "meminfo"                  /* in /proc */

enum { LOCK_PAUSE_US = 20000, SUMMARY_BYTES = 16 << 10, MEMINFO_BYTES = 8192 };
enum { RUNNING_ALWAYS = 30, RUNNING_WITH_MEMORY = 250, SPARE_MEMORY_MB = 1024 };
/* Values of the column has_lease. An exclusive lease may have all its ports at 127.0.0.1, as in
 * releases up to 0.5.0, so nothing may overlap it. */
enum { LEASE_EXCLUSIVE = 1, LEASE_SHARED = 2 };

static const struct records_kind KINDS[] = {
	{ "election", "online", "serve" },
	{ "meeting", "chair", NULL },
};

const struct records_kind RECORDS_PARTNER = { "partner", "online", "serve" };

const struct records_kind *records_kind(const char *name)
{
	for (size_t i = 0; i < sizeof(KINDS) / sizeof(KINDS[0]); i++)
		if (strcmp(KINDS[i].name, name) == 0)
			return &KINDS[i];
	return NULL;
}

bool records_parse(struct record *out, const json_t *row)
{
	const char *kind = json_text(row, "kind");

	*out = (struct record){
		.id = json_uint(row, "id"), .revision = json_uint(row, "revision"),
		.kind = strcmp(kind, RECORDS_PARTNER.name) == 0 ? &RECORDS_PARTNER : records_kind(kind),
		.is_named = json_uint(row, "is_named") != 0,
		.is_changing = json_uint(row, "is_changing") != 0,
		.is_stale = json_uint(row, "is_stale") != 0,
		.is_started = json_uint(row, "is_started") != 0,
		.service = (enum records_service)json_uint(row, "service"),
		.ran = json_uint(row, "ran"), .port = (unsigned int)json_uint(row, "port"),
		.has_lease = json_uint(row, "has_lease") != 0,
	};
	out->has_expired = !out->is_started &&
	                   json_uint(row, "changed") + RECORDS_DRAFT_S <= clock_unix_s();
	(void)snprintf(out->creator, sizeof(out->creator), "%s", json_text(row, "creator"));
	(void)snprintf(out->name, sizeof(out->name), "%s", json_text(row, "name"));
	return out->kind != NULL;
}

bool records_load(struct store *store, struct record *out, uint64_t id)
{
	json_t *rows = store_rows(store, "SELECT * FROM elections WHERE id = ?", "n", id);
	const bool is_found = records_parse(out, json_array_get(rows, 0));

	json_decref(rows);
	return is_found;
}

bool records_is_organiser(struct store *store, uint64_t id, const char *address)
{
	return store_number(store, "SELECT 1 FROM organisers WHERE election = ? AND address = ?", "nt",
	                    id, address) != 0;
}

/* --- summaries ------------------------------------------------------------------------------- */

static void put_people(struct store *store, json_t *object, const char *table, uint64_t id)
{
	json_t *rows = store_rows(store, FORMAT("SELECT address FROM %s WHERE election = ? ORDER BY "
	                                        "rowid", table), "n", id), *list = json_array();

	for (size_t i = 0; i < json_array_size(rows); i++)
		(void)json_array_append(list, json_object_get(json_array_get(rows, i), "address"));
	(void)json_object_set_new(object, table, list);
	json_decref(rows);
}

void records_describe(struct store *store, json_t *object, const struct settings *settings,
                      uint64_t id)
{
	json_t *rows = store_rows(store, "SELECT id, kind, revision, name, changed, changed_by FROM "
	                          "elections WHERE id = ?", "n", id);
	char origin[SETTINGS_ORIGIN_BYTES];

	settings_origin(origin, settings, json_text(json_array_get(rows, 0), "name"));
	/* These fail only without memory, or if the election has just been deleted. */
	(void)json_object_update(object, json_array_get(rows, 0));
	if (strcmp(json_text(object, "phase"), "draft") == 0)
		json_put_number(object, "deletes", json_uint(object, "changed") + RECORDS_DRAFT_S);
	(void)json_object_set_new(object, "origin", json_string(origin));
	put_people(store, object, "organisers", id);
	put_people(store, object, "tellers", id);
	json_decref(rows);
}

json_t *records_summary(struct store *store, const struct settings *settings, uint64_t id)
{
	json_t *rows = store_rows(store, "SELECT summary FROM elections WHERE id = ?", "n", id);
	json_t *stored = json_loads(json_text(json_array_get(rows, 0), "summary"), 0, NULL);
	json_t *summary = json_pack("{ss ss}", "title", "", "phase", "draft");

	(void)json_object_update(summary, stored);   /* a new election has none yet */
	records_describe(store, summary, settings, id);
	json_decref(rows);
	json_decref(stored);
	return summary;
}

void records_keep_summary(struct store *store, const struct record *r, const json_t *facts,
                          const char *language)
{
	char *text = json_dumps(json_object_get(facts, "summary"), JSON_COMPACT);

	/* The last condition avoids a write if the summary is unchanged, as it usually is. */
	if (text != NULL && strlen(text) <= SUMMARY_BYTES)
		store_run(store, "UPDATE elections SET summary = ?1, language = ?2 WHERE id = ?3 AND "
		          "revision = ?4 AND (summary != ?1 OR language != ?2)", "ttnn", text, language,
		          r->id, r->revision);
	free(text);
}

enum records_service records_service(const json_t *facts)
{
	const char *service = json_text(facts, "service");

	return strcmp(service, "always") == 0 ? RECORDS_ALWAYS :
	       strcmp(service, "daily") == 0 ? RECORDS_DAILY : RECORDS_NEVER;
}

bool records_is_draft(const json_t *facts)
{
	return strcmp(json_text(json_object_get(facts, "summary"), "phase"), "draft") == 0;
}

/* --- ports ----------------------------------------------------------------------------------- */

/* hosted.h says which ports nodes use. The last of an upper half is left to pairing.c. */
static bool are_free(unsigned int first)
{
	for (unsigned int port = first; port < first + SETTINGS_LEASE_PORTS; port += NODE_PORTS)
		if (!nodes_can_bind(hosted_node_address(first), port, HOSTED_HALF_PORTS, true))
			return false;
	return nodes_can_bind(INADDR_LOOPBACK, first + HOSTED_HALF_PORTS, HOSTED_HALF_PORTS - 1, true);
}

static uint64_t lease_kind(unsigned int first)
{
	return hosted_node_address(first) == INADDR_LOOPBACK ? LEASE_EXCLUSIVE : LEASE_SHARED;
}

/* Returns the first port of a new lease, or 0. It may overlap only shared leases whose halves line
 * up with its own, which those from a different port setting may not. */
static unsigned int find_ports(struct store *store, const struct settings *settings)
{
	json_t *leases = store_rows(store, "SELECT port, has_lease FROM elections WHERE has_lease", "");
	unsigned int found = 0;

	for (unsigned int port = settings->first_port;
	     found == 0 && port + SETTINGS_LEASE_PORTS - 1 <= settings->last_port; port += NODE_PORTS) {
		const bool is_exclusive = lease_kind(port) == LEASE_EXCLUSIVE;
		bool is_taken = false;

		for (size_t i = 0; !is_taken && i < json_array_size(leases); i++) {
			const json_t *lease = json_array_get(leases, i);
			const int distance = abs((int)json_uint(lease, "port") - (int)port);

			is_taken = distance < SETTINGS_LEASE_PORTS &&
			           (is_exclusive || distance == 0 || distance % NODE_PORTS != 0 ||
			            json_uint(lease, "has_lease") != LEASE_SHARED);
		}
		found = !is_taken && are_free(port) ? port : 0;
	}
	json_decref(leases);
	return found;
}

/* Returns 0 if the kernel does not say. */
static uint64_t available_memory_mb(void)
{
	static const char KEY[] = "MemAvailable:";
	char text[MEMINFO_BYTES];
	const char *line = dir_get(&(struct dir){ "/proc" }, text, sizeof(text), MEMINFO) ?
	                   strstr(text, KEY) : NULL;

	return line == NULL ? 0 : strtoull(line + strlen(KEY), NULL, 10) / 1024;
}

uint64_t records_running_max(const struct settings *settings, uint64_t available_mb)
{
	if (settings->running_max != 0)
		return settings->running_max;
	return available_mb < SPARE_MEMORY_MB ? RUNNING_ALWAYS : RUNNING_WITH_MEMORY;
}

enum status records_lease(struct store *store, struct record *r, const struct settings *settings)
{
	/* An election that waits for a tie to be settled has ports, but no processes. */
	static const char OWN[] = "SELECT count(*) FROM elections WHERE has_lease AND creator = ?";
	static const char RUNNING[] = "SELECT count(*) FROM elections WHERE has_lease AND service != 1";
	enum status st = ST_OK;
	unsigned int port = 0;

	if (r->has_lease)
		return ST_OK;
	store_run(store, "BEGIN IMMEDIATE", "");
	if (store_number(store, OWN, "t", r->creator) >=
	    (r->kind == &RECORDS_PARTNER ? settings->running_partner_max : settings->running_each_max))
		st = ST_QUOTA;
	else if (store_number(store, RUNNING, "") >=
	             records_running_max(settings, available_memory_mb()) ||
	         (port = find_ports(store, settings)) == 0)
		st = ST_AGAIN;
	else
		store_run(store, "UPDATE elections SET port = ?, has_lease = ? WHERE id = ?", "nnn",
		          (uint64_t)port, lease_kind(port), r->id);
	store_run(store, "COMMIT", "");
	if (st != ST_OK || store->st != ST_OK)
		return store->st != ST_OK ? store->st : st;
	r->port = port;
	r->has_lease = true;
	return ST_OK;
}

/* --- locks ----------------------------------------------------------------------------------- */

enum { REQUESTS_BYTE = 0 };   /* elections are numbered from 1 */

/* Each lock is one byte of an empty file. */
static int lock_byte(const struct dir *home, uint64_t offset, short type)
{
	const struct flock byte = { .l_type = type, .l_start = (off_t)offset, .l_len = 1 };
	const int fd = open(dir_path(home, LOCKS_FILE).text,
	                    O_RDWR | O_CREAT | O_CLOEXEC, 0600);

	if (fd < 0 || fcntl(fd, F_OFD_SETLK, &byte) == 0)
		return fd;
	(void)close(fd);
	return -1;
}

int records_lock(const struct dir *home, uint64_t id, uint64_t wait_ms)
{
	const uint64_t deadline = clock_mono_ms() + wait_ms;
	int lock;

	while ((lock = lock_byte(home, id, F_WRLCK)) < 0 && clock_mono_ms() < deadline)
		(void)usleep(LOCK_PAUSE_US);
	return lock;
}

int records_lock_slot(const struct dir *home, const char *subject, unsigned int slots)
{
	uint8_t hash[HASH256_BYTES];
	uint64_t offset = 1;   /* becomes greater than any election's number */
	int lock = -1;

	hash256(hash, subject, strlen(subject));
	for (size_t i = 0; i < 7; i++)
		offset = offset << 8 | hash[i];
	for (unsigned int i = 0; lock < 0 && i < slots; i++)
		lock = lock_byte(home, offset + i, F_WRLCK);
	return lock;
}

int records_lock_request(const struct dir *home)
{
	return lock_byte(home, REQUESTS_BYTE, F_RDLCK);
}

int records_lock_all_requests(const struct dir *home, uint64_t wait_ms)
{
	return records_lock(home, REQUESTS_BYTE, wait_ms);
}
