/*
 * records.h: the supervisor's record of each election, a row of the database table `elections`.
 * "Facts" are the JSON object in which kalpis-host reports an election's state.
 *
 * Invariant: the row of an election that has started is never deleted, so its name is never used
 * again. Database errors are reported in store->st.
 */
#ifndef KALPIS_SUPERVISOR_RECORDS_H
#define KALPIS_SUPERVISOR_RECORDS_H

#include "tally-server/hosted/supervisor/settings.h"
#include "tally-server/hosted/supervisor/store.h"

/* When an election's background service must run. The database stores these numbers. */
enum records_service { RECORDS_NEVER = 0, RECORDS_DAILY = 1, RECORDS_ALWAYS = 2 };

/* A draft may hold a member list, so it is deleted if nobody changes it for this long. */
enum { RECORDS_DRAFT_S = 180 * 24 * 3600 };

struct records_kind {
	const char *name;      /* in the API */
	const char *command;   /* runs: kalpis-host COMMAND --home DIR --hosted DIR ACTION */
	const char *action;    /* may be NULL */
};

struct record {
	uint64_t id, revision;
	const struct records_kind *kind;
	char creator[MAIL_ADDRESS_BYTES];   /* the organiser whose quotas apply */
	char name[SETTINGS_NAME_BYTES];
	bool is_named;        /* an organiser chose the name; otherwise it follows the title */
	bool is_changing;     /* a change has begun; if nobody holds the lock, it was interrupted */
	bool is_stale;        /* the record must be refreshed from kalpis-host */
	bool is_started;
	bool has_expired;     /* see RECORDS_DRAFT_S */
	enum records_service service;
	uint64_t ran;         /* when its service last began; 0: a daily run is due */
	unsigned int port;    /* the first port of the range last reserved for its nodes */
	bool has_lease;       /* those ports are still reserved */
};

/* Another server's election, in which this one is a partner. It has no organisers here, and its
 * creator is the host of its home. */
extern const struct records_kind RECORDS_PARTNER;

/* Looks up a kind of election by its name in the API. Returns NULL if there is no such kind. */
const struct records_kind *records_kind(const char *name);
/* Parses a row of `SELECT * FROM elections`. False: row is NULL, or its kind is unknown. */
bool records_parse(struct record *out, const json_t *row);
bool records_load(struct store *store, struct record *out, uint64_t id);
bool records_is_organiser(struct store *store, uint64_t id, const char *address);

/* Returns the election's Summary object of the API, as it was last stored. The caller releases
 * it. */
json_t *records_summary(struct store *store, const struct settings *settings, uint64_t id);
/* Adds the fields of the API's Summary that the supervisor owns, such as id, name and
 * organisers. */
void records_describe(struct store *store, json_t *object, const struct settings *settings,
                      uint64_t id);
/* Stores facts.summary, unless it exceeds 16 KiB or the election has changed since r was loaded. */
void records_keep_summary(struct store *store, const struct record *r, const json_t *facts,
                          const char *language);   /* that of the summary */
enum records_service records_service(const json_t *facts);
bool records_is_draft(const json_t *facts);

/* How many elections may run while the machine has this much memory available. */
uint64_t records_running_max(const struct settings *settings, uint64_t available_mb);
/* Reserves ports for the election's nodes, unless it has some. ST_QUOTA: its creator runs too many
 * elections. ST_AGAIN: the server is at its limit of running elections, or has no free ports. */
MUST_USE enum status records_lease(struct store *store, struct record *r,
                                   const struct settings *settings);

/*
 * These take a lock and return its descriptor, or -1 if it is not available. Closing the descriptor
 * releases the lock. records_lock locks an election, as every change to it must. records_lock_slot
 * takes one of `slots` locks named by `subject`, to limit concurrency.
 */
int records_lock(const struct dir *home, uint64_t id, uint64_t wait_ms);
int records_lock_slot(const struct dir *home, const char *subject, unsigned int slots);
/* Any number of requests share the first of these locks. The second waits until none has it. */
int records_lock_request(const struct dir *home);
int records_lock_all_requests(const struct dir *home, uint64_t wait_ms);

#endif
