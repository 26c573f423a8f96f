/*
 * question.h: what the chain says about a contest whose papers are to be counted: whether they may
 * be, and how many there should be (docs/spec/hall.md 7.1, 7.2).
 */
#ifndef KALPIS_AUDIT_HAND_COUNT_QUESTION_H
#define KALPIS_AUDIT_HAND_COUNT_QUESTION_H

#include "common/rules/election.h"

enum hand_obstacle { HAND_COUNTABLE, HAND_CALLED_OFF, HAND_WITHHELD };

struct hand_question {
	enum hand_obstacle obstacle;
	uint16_t named;       /* the options that papers show */
	uint32_t minimum;     /* fewer papers must not be counted */
	uint32_t voters;      /* on the roll */
	uint32_t ballots;     /* in this copy, which may end before the close */
	uint32_t least, most; /* the box should have had from `least` to `most` papers */
	uint32_t witnessed;   /* the signatures by the witnesses' first counts, or 0 (7.2) */
	uint32_t few;         /* totals could show what fewer papers than this say */
	bool has_register;    /* its count is recorded for every district with a ballot */
};

/* The polls must have opened. */
void hand_question_read(struct hand_question *out, const struct election *e, uint16_t contest);

static inline uint32_t hand_missing(const struct hand_question *q, uint32_t papers)
{
	return q->most > papers ? q->most - papers : 0;
}

static inline uint32_t hand_extra(const struct hand_question *q, uint32_t papers)
{
	return papers > q->least ? papers - q->least : 0;
}

/* Does a witness's count of the register show that these are all the papers, and no others? */
bool hand_is_complete(const struct hand_question *q, uint32_t papers);
/* 7.6: could the papers' totals, subtracted from the ballots', show how a few members voted?
 * Without an electronic result, only a known difference between their numbers counts. */
bool hand_hides_totals(const struct hand_question *q, uint32_t papers, bool is_alone);

#endif
