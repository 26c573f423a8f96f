/*
 * events.h: the kiosk's event log, for technicians and auditors (formats-kiosk.md §4).
 *
 * Each line is an Event of NIST SP 1500-101, so the export only has to wrap the lines. Voters'
 * actions are logged only as totals, each of which covers whole hours and at least EVENTS_CROWD
 * visits.
 *
 * Invariant: no line contains a choice, a code, a ballot number or a time finer than a minute, and
 * none shows when an individual voted. A line is on disk when the call returns, unless the write
 * failed; such a line is dropped without an error.
 */
#ifndef KALPIS_BOOTH_EVENTS_H
#define KALPIS_BOOTH_EVENTS_H

#include "common/base/fault.h"

#include <stdint.h>
#include <stdio.h>

enum { EVENTS_CROWD = 5, EVENTS_BYTES_MAX = 16 << 20 };

enum event_id {
	EVENT_STARTED,        /* events of the machine */
	EVENT_STOPPED,
	EVENT_SERVICE,        /* detail: in service, or the reason why not */
	EVENT_FAULT,
	EVENT_PAPER,          /* detail: the printer's status */
	EVENT_REPRINT,
	EVENT_READY,          /* the readiness report */
	EVENT_STAFF_IN,       /* actions of poll workers */
	EVENT_STAFF_REFUSED,  /* a wrong PIN */
	EVENT_STAFF_OUT,
	EVENT_PAUSED,
	EVENT_RESUMED,
	EVENT_CLOSED,
	EVENT_VOTERS,         /* written only by events_tick */
	EVENT_COUNT
};

enum event_role { ROLE_MACHINE, ROLE_POLL_WORKER, ROLE_UNKNOWN };

/* The outcome of a voter's visit. */
enum event_visit {
	VISIT_CAST,
	VISIT_RECORDED,       /* cast, and not published yet */
	VISIT_TESTED,         /* the ballot was audited */
	VISIT_VOID,
	VISIT_LEFT,           /* without a ballot */
	VISIT_CALLED,         /* a locked ballot was abandoned */
	VISIT_KINDS
};

struct events;

/*
 * Opens or creates the file, and removes a partial last line.  `minute` returns the minutes since
 * 1970, as clock_unix_min does.  ST_FORMAT if the file is not an event log; it is then left
 * unchanged.
 */
MUST_USE enum status events_open(struct events **out, const char *path,
                                 uint64_t (*minute)(void), struct fault *fault);
/* Visits that have not been logged yet are discarded. */
void events_close(struct events *e);

/* detail is NULL or a text of the characters [a-z0-9 =.-]. If e is NULL, nothing is logged. */
void events_add(struct events *e, enum event_id id, enum event_role role, bool is_success,
                const char *detail);
void events_visit(struct events *e, enum event_visit visit);   /* counts it for events_tick */
/* Call it regularly. When a new hour begins, it logs the totals of visits if at least EVENTS_CROWD
 * visits have not been logged yet. */
void events_tick(struct events *e);

struct events_device {
	const uint8_t *election_id;   /* 32 bytes */
	unsigned int kiosk;
	uint64_t now_s;               /* since 1970 */
};
/* Writes the whole log file to `out` as an ElectionEventLog of NIST SP 1500-101, version 1, in
 * JSON. */
MUST_USE enum status events_export(FILE *out, const char *path, const struct events_device *d,
                                   struct fault *fault);

#endif
