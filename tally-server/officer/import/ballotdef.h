/*
 * ballotdef.h: converts a JSON ballot definition (NIST SP 1500-20, version 1.0.0) to an election
 * plan.
 *
 * Contests, candidates and districts are used. Paper layout, party colours and the like are
 * ignored.
 *
 * Invariant: the plan has the file's contests with the same choices, except write-ins. An
 * unsupported contest is rejected with its position in the file.
 */
#ifndef KALPIS_OFFICER_BALLOTDEF_H
#define KALPIS_OFFICER_BALLOTDEF_H

#include "common/define/plan.h"   /* struct plan: an election definition in memory */
#include "common/define/refusal.h"

struct ballotdef_facts {
	unsigned int write_ins;     /* contests that had a write-in option */
	unsigned int long_texts;    /* measures whose full text did not fit the ballot */
};

/*
 * Reads the JSON text into the plan *p, which must be empty except for the names of officials' key
 * files. Errors: ST_FORMAT, ST_LIMIT, ST_NO_MEMORY; ST_VERSION for another version of the standard;
 * ST_DEFINITION for content that Kalpis cannot represent, such as an unsupported counting method or
 * several elections in one file.
 */
MUST_USE enum status ballotdef_read(struct plan *p, struct ballotdef_facts *facts,
                                    struct refusal *why, const void *text, size_t len);

#endif
