/*
 * acts.h: a ready-made in-memory election of format 2 (struct town), and helpers that sign and
 * combine its officials' proposals ("acts") as the offline tools do.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_ACTS_H
#define KALPIS_TESTS_UNIT_LIB_ACTS_H

#include "common/office/draft.h"
#include "tests/unit/lib/town.h"   /* town: an election in memory */

/* The definition: two of three trustees, English and French, deputies, closing at ACTS_CLOSES, and
 * publish_min 3. Its units are north (style n) and south (style s), which merge if small. Both vote
 * on "mayor" (ada, alan or blank). South also votes on "parks" (20 points for oak and elm). */
extern const char ACTS_TOWN[];
enum { ACTS_CLOSES = 29001000 };   /* a town's clock begins at 29000000 */

/* Creates an election in a phase from PHASE_COMMIT to PHASE_CLOSED, with these numbers of
 * voters. */
struct town *acts_town(const char *definition, enum election_phase phase, uint32_t north,
                       uint32_t south);
void acts_town_free(struct town *t);

/* The approval of a signer: 1..n or enum act_signer. */
struct approval acts_approve(struct town *t, const struct proposal *p, unsigned int signer);
/* Combines the approvals of `signers`, a list that ends with 0. Fails the test on a refusal. */
struct town_tx acts_sign(struct town *t, const struct proposal *p, const unsigned int *signers);
/* Kiosk 0's close-of-poll report, which lists these trackers in ascending order. */
struct town_tx acts_closing(struct town *t, const uint8_t (*trackers)[32], size_t count);
/* The same after the grace period, so trustees 1 and 3 sign it too. */
struct town_tx acts_late_closing(struct town *t, const uint8_t (*trackers)[32], size_t count);
/* Proposes and signs the next phase change. */
struct town_tx acts_next(struct town *t, enum tx_type type);
/* Like acts_next, and adds it to the chain. */
void acts_step(struct town *t, enum tx_type type);
/* Like town_try, but frees the transaction. */
enum status acts_try(struct town *t, struct town_tx tx);
/* Which of two transactions, submitted in this order, does the next block take? */
enum tx_type acts_first(struct town *t, const struct town_tx *one, const struct town_tx *other);

#endif
