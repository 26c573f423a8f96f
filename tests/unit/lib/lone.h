/*
 * lone.h: one node of a town without network, signer and engine: its pool, its log of promises, its
 * store and its rules.  The test says when a block is made, and when it is final.
 */
#ifndef KALPIS_TESTS_LONE_H
#define KALPIS_TESTS_LONE_H

#include "tally-server/node/node.h"
#include "tests/unit/lib/town.h"

extern const uint8_t LONE_OWNER[WAL_OWNER_BYTES];   /* of its log */

const char *lone_log_path(void);
/* A node with so many blocks of the town, of which e is the state; as far as is needed here. */
struct node *lone_with(struct town *t, struct election *e, size_t blocks);
struct node *lone_new(struct town *t);
void lone_free(struct node *n);
/* Into the pool, as the machine admits it when it is allowed by itself.  Frees t. */
struct pool_entry *lone_put(struct node *n, struct town_tx t);
/* This node leads: a block on the last final one; returns how many transactions it holds. */
uint32_t lone_propose(struct node *n, uint8_t id[static 32]);
void lone_finalize(struct node *n, const uint8_t id[static 32]);
/* Until nothing is to be checked any more. */
void lone_check_all(struct node *n);

#endif
