/*
 * live.h: the public page during voting, made from a monitor's view of the nodes. It shows the
 * phase, turnout, nodes and reports, but no result. In a hall it also looks up ballot numbers.
 *
 * Outside a hall, the caller supplies the turnout in coarse steps.
 */
#ifndef KALPIS_OBSERVER_SITE_LIVE_H
#define KALPIS_OBSERVER_SITE_LIVE_H

#include "common/audit/audit.h"
#include "common/view/source_state.h"

struct site_step {
	uint64_t at;                 /* seconds since 1970 */
	uint64_t turnout;
};
enum { SITE_STEPS = 96 };        /* one day, at a step per quarter of an hour */

/* The results of a meeting's votes before this one, in order. */
struct result;
struct site_earlier {
	const struct result *const *result;
	unsigned int count;
};

struct site_live {
	enum election_phase phase;
	uint32_t closes;             /* minutes since 1970, or 0 if not set */
	struct site_step step[SITE_STEPS];   /* the turnout over time */
	size_t steps;
	uint64_t height;             /* of the newest final block */
	uint64_t turnout;            /* the publishable figure, or 0 if none yet */
	uint64_t turnout_at, now;    /* seconds since 1970 */
	uint32_t roll;               /* the number of voters */
	uint32_t nodes;
	struct {
		enum lookout_stand state;
		uint64_t height;             /* the height that it reports, or 0 */
		unsigned int heard;          /* availability in thousandths */
		uint64_t longest_s;          /* longest outage, or 0 */
	} node[LIMIT_TRUSTEES];

	const char *address;         /* of a hall's page; NULL: the rest is unused */
	const struct election *election;
	const uint8_t *number;       /* sorted, with BALLOT_PREFIX_BYTES each */
	size_t numbers;
	bool has_too_many;           /* `number` is incomplete, and is not shown */
	struct site_earlier earlier;
};

struct site;

unsigned int site_live_agreeing(const struct site_live *live);
/* The sentence that says how many nodes agree. */
void site_live_agreement(const struct site *s);
/* A hall's section for looking up a ballot (slip.c). */
void site_live_slip(const struct site *s);

/* Render the live page in one of the manifest's languages. Only the manifest and reports of *a are
 * used. The caller frees *out. Error: ST_NO_MEMORY. */
MUST_USE enum status site_live_make(char **out, size_t *len, const struct audit *a,
                                    const struct site_live *live, uint16_t language);

#endif
