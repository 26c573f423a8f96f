/*
 * packing.h: brings the local copy of the server's backup up to date.
 *
 * Invariant: an election's last part is deleted only if the database says that the election was
 * deleted or erased. A missing folder is an error.
 */
#ifndef KALPIS_OPERATOR_PACKING_H
#define KALPIS_OPERATOR_PACKING_H

#include "tally-server/hosted/supervisor/operator/parts.h"
#include "tally-server/hosted/supervisor/records.h"

struct packing_election {
	uint64_t id;
	struct part_name part;   /* the newest; "" if there is none */
	bool had_opened;         /* it was packed now, after voting had opened */
};

struct packing {
	struct packing_election *elections;   /* the caller frees them, also after a failure */
	size_t count;
	struct part_name server;              /* the part PARTS_SERVER */
	struct fault skipped;    /* the first election that could not be packed, or is damaged */
};

enum packing_mode { PACKING_ROUTINE, PACKING_PINS };   /* PINS: the parts are kept for a day */

/* Packs what has changed, and deletes the parts that are no longer kept. */
MUST_USE enum status packing_run(struct packing *out, const struct parts *p,
                                 const struct settings *s, enum packing_mode mode,
                                 struct fault *fault);
/* Returns the current part of this part's subject, or NULL if all its parts are to be deleted. */
const char *packing_current(const struct packing *k, const struct dir *home, const char *newest);
/* Replaces all parts PARTS_SERVER, if there are any, with a current one. Packs no election. */
MUST_USE enum status packing_replace_server(const struct parts *p, const struct settings *s,
                                            struct fault *fault);
/* Packs a stopped election's folder as a state that is set aside. With omits_codes, unsent codes
 * are left out, so that the part need not be deleted when they are sent. */
MUST_USE enum status packing_set_aside(struct part_name *out, const struct parts *p,
                                       const struct dir *home, const struct record *r,
                                       bool omits_codes, struct fault *fault);
/* Finds the election's stage. Returns false if its folder is missing or has been emptied. */
bool packing_stage(enum generations_stage *out, const struct dir *home, const struct record *r);

#endif
