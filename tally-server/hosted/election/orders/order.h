/*
 * order.h: gives the orders of table.h, whether they come from the API or from the terminal.
 *
 * A handler runs once the role, the stage, the required keys and the waiting orders permit it. It
 * checks the values, and writes files for the service to act on. It neither prints nor prompts.
 */
#ifndef KALPIS_HOST_ORDERS_ORDER_H
#define KALPIS_HOST_ORDERS_ORDER_H

#include "common/words/words.h"
#include "tally-server/hosted/election/api/api.h"
#include "tally-server/hosted/election/online/members/reissue.h"
#include "tally-server/hosted/election/orders/table.h"
#include "tally-server/hosted/election/state/pending.h"

/* What a handler gets. All but the last include the election's lock. */
enum order_access { ORDER_LOCKED, ORDER_MEMBERS, ORDER_CHAIN, ORDER_PILE, ORDER_UNLOCKED };

struct order_call {
	const struct order *order;
	enum order_role role;
	struct api *api;                  /* at the terminal, it has only o, language and body */
	struct online *o;
	json_t *keys;                     /* the API's Order */
	struct facts facts;
	int lock;                         /* -1: not held */
	struct reissue members;           /* with ORDER_MEMBERS */
	size_t member;                    /* the same: the index of a required key `member` */
	struct audit chain;               /* with ORDER_CHAIN: verified */
	uint32_t until;                   /* the new deadline of an extension */
	json_t *pile;                     /* with ORDER_PILE: papers can still be typed */

	json_t *receipt;                  /* the API's Receipt */
	const struct pending_rule *conflict;   /* with a waiting order, or NULL */
	struct reissue_outcome outcome;   /* of an order about a member's code */
	bool needs_approval;              /* set by order_confirm_request */
};

typedef enum status order_handler(struct order_call *c, struct fault *fault);

struct order {
	const char *name;
	order_handler *handle;
	unsigned int roles, stages;
	enum order_access access;
	const char *needs[3];             /* required keys */
	order_handler *check;             /* refuses values that are wrong at any stage */
	enum pending_kind waits;          /* 0: it conflicts with no other order */
	online_step *step;                /* runs in each round of the service, while nodes run */
};

#define ORDER_DECLARE(name, handler, ...) \
	order_handler handler, handler##_check; online_step handler##_step;
ORDER_TABLE(ORDER_DECLARE)
extern const struct order ORDERS[];   /* ends with a row without a name */

/* Checks the role (ST_ROLE) and the stage (ST_PHASE). After the start, the API's scripts expect
 * `needs` and `check` to come before the stage. Call order_end afterwards in any case. */
MUST_USE enum status order_begin(struct order_call *c, const struct order *order,
                                 enum order_role role, struct api *a, struct fault *fault);
/* order_lock takes the lock, checks the stage again, and reads what the row's `access` asks for.
 * order_give includes that, and runs the handler. */
order_handler order_lock, order_give;
void order_end(struct order_call *c);
api_handler order_post;     /* POST /orders */
online_step order_steps;    /* runs every row's step */

/* --- for handlers ----------------------------------------------------------------------------- */

/* Adds a sentence, marked with WORDS, to the receipt. Returns st. */
enum status order_confirm(struct order_call *c, enum status st, const char *what);
/* The same for an order that trustees approve. `alone` is used if this server holds the key. */
enum status order_confirm_request(struct order_call *c, enum status st, const char *alone);
bool order_flag(const struct order_call *c, const char *key);
MUST_USE enum status order_check_stage(const struct order_call *c, unsigned int stages,
                                       struct fault *fault);
/* Checks a reason that goes on the chain. */
MUST_USE enum status order_check_reason(struct order_call *c, const char *text,
                                        struct fault *fault);
/* Turns the member number under `key` into an index of c->members. */
MUST_USE enum status order_find_member(struct order_call *c, size_t *index, const char *key,
                                       struct fault *fault);

/* Stores a value in the order's own STATE_ORDER file, which a restore carries over. */
static inline enum status order_save(struct order_call *c, const json_t *value, struct fault *fault)
{
	const struct dir *work = &c->o->dir.work;
	const enum status st = dir_make(work, fault, STATE_ORDERS, FILE_PRIVATE);

	return st != ST_OK ? st : json_save(work, FORMAT(STATE_ORDER, c->order->name), value, fault);
}

#endif
