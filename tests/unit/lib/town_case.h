/*
 * town_case.h: a new election in memory (town.h) and a scratch folder, for a whole test program.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_TOWN_CASE_H
#define KALPIS_TESTS_UNIT_LIB_TOWN_CASE_H

#include "tests/unit/lib/attack.h"
#include "tests/unit/lib/scratch.h"

static struct town *t;

static inline int start(void **state)
{
	t = attack_town(ATTACK_NEVER, PHASE_COMMIT);   /* an election without revoting */
	return 0;
}

static inline int finish(void **state)
{
	attack_town_free(t);
	scratch_remove();
	return 0;
}

#endif
