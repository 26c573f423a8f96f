/*
 * early_open.c: holds an `open` transaction that trustees signed before the opening time
 * (protocol.md 7.6).
 *
 * Every node stores it in data/open.tx and submits it at the opening time. It becomes invalid if
 * the roll is corrected, the election key is replaced or the election is cancelled. It is then
 * renamed to data/open.void, which `status` reports.
 */
#include "tally-server/node/node.h"

#include "common/base/file.h"
#include "common/base/log.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { POLL_EVERY_MS = 2000 };

static void log_opens(const char *what, const struct node *n)
{
	LOG_EVENT(LOG_LEVEL_INFO, what, LOG_NUMBER("opens", n->manifest->day.opens));
}

static void forget(struct node *n)
{
	free(n->open.tx);
	n->open.tx = NULL;
	n->open.len = 0;
}

/* Load the transaction that an earlier run stored, once. */
static void load(struct node *n)
{
	char path[LIMIT_PATH_BYTES];

	if (n->open.is_loaded)
		return;
	n->open.is_loaded = true;
	if (settings_data(n->set, path, HOURS_WAITS) != ST_OK ||
	    file_read(path, &n->open.tx, &n->open.len, LIMIT_TX_BYTES) != ST_OK)
		forget(n);
}

/* Writes f, a decoded transaction, to open.tx (HOURS_WAITS), and deletes open.void. */
static enum status store_tx(const struct node *n, const struct facts *f)
{
	char path[LIMIT_PATH_BYTES], old[LIMIT_PATH_BYTES];
	enum status st = settings_data(n->set, path, HOURS_WAITS);

	if (st == ST_OK && (st = settings_data(n->set, old, HOURS_VOID)) == ST_OK)
		st = file_write(path, f->tx.wire, f->tx.wire_len, FILE_REPLACE, FILE_PUBLIC);
	if (st == ST_OK)
		(void)unlink(old);
	return st;
}

bool hours_keep(struct node *n, const struct facts *f, bool is_asked)   /* holds an early `open` */
{
	struct pool_entry e = { .wire = f->tx.wire, .wire_len = f->tx.wire_len }, *entry = &e;
	enum status st;

	if (f->tx.type != TX_OPEN || !manifest_keeps_hours(n->manifest))
		return false;
	load(n);
	if (n->open.tx == NULL || n->open.len != f->tx.wire_len ||
	    memcmp(n->open.tx, f->tx.wire, n->open.len) != 0) {
		uint8_t *copy = malloc(f->tx.wire_len);

		if ((st = copy == NULL ? ST_NO_MEMORY : store_tx(n, f)) != ST_OK) {
			free(copy);
			node_fail(n, HOURS_WAITS, st);
			return true;
		}
		forget(n);
		memcpy(copy, f->tx.wire, f->tx.wire_len);
		n->open.tx = copy;
		n->open.len = f->tx.wire_len;
		log_opens("open-waits", n);
	}
	if (is_asked)   /* a client submitted it here, so relay it to the peers */
		gossip_say(n, &entry, 1);
	door_submitted(n, f->id, NULL, ST_OK);   /* answers the waiting clients */
	return true;
}

/* Whether the transaction names another election key or roll than the chain has now. */
static bool is_void(const struct node *n, const struct tx *tx)
{
	const struct election_params *p = election_params(n->election);
	const struct roll *roll = election_roll(n->election);
	struct tx_open msg;
	bool fits = tx_open_decode(&msg, tx) == ST_OK && roll != NULL &&
	            mem_is_equal(msg.roll_root, roll->root, sizeof(roll->root)) &&
	            msg.y_len == p->y_len && mem_is_equal(msg.y, p->y_bytes, p->y_len);

	params_unref(p);
	return !fits;
}

static void end(struct node *n, bool is_opened)
{
	char path[LIMIT_PATH_BYTES], old[LIMIT_PATH_BYTES];

	log_opens(is_opened ? "open-done" : "open-void", n);
	forget(n);
	if (settings_data(n->set, path, HOURS_WAITS) != ST_OK ||
	    settings_data(n->set, old, HOURS_VOID) != ST_OK)
		return;
	/* If this fails, the file is checked again after the next restart. */
	if (is_opened)
		(void)unlink(path);
	else
		(void)rename(path, old);
}

void hours_look(struct node *n, uint64_t now_ms)   /* periodic check */
{
	const enum election_phase phase = election_phase(n->election);
	struct facts f;

	load(n);
	if (now_ms < n->open.look_ms || n->open.len == 0)
		return;
	n->open.look_ms = now_ms + POLL_EVERY_MS;
	if (phase == PHASE_ENROL)
		n->open.had_key = true;
	if (phase >= PHASE_OPEN && phase <= PHASE_FINAL) {
		end(n, true);
	} else if (phase < PHASE_ENROL) {
		/* The key ceremony has restarted, or the node is fetching a lost chain from the
		 * beginning. */
		if (n->open.had_key)
			end(n, false);
	} else if (phase != PHASE_ENROL ||
	           facts_of(&f, n->manifest, n->open.tx, n->open.len) != ST_OK || is_void(n, &f.tx)) {
		end(n, false);
	} else if (branch_minutes(n->branch) >= n->manifest->day.opens &&
	           pool_find(n->pool, f.id) == NULL) {
		(void)intake_put(n->intake, INTAKE_PEER + n->self, &f);   /* retried at the next check */
	}
}

void hours_free(struct node *n)
{
	forget(n);
}
