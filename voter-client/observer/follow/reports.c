/*
 * reports.c: scans the new transactions in the monitor's copy of the chain for reports.
 */
#include "voter-client/observer/follow/reports.h"

#include "common/audit/audit_report.h"

#include <stdlib.h>

static enum status keep(struct reports *r, const struct copy *c, const struct store_place *p)
{
	uint8_t *wire = NULL;
	struct tx tx;
	enum status st;

	if (!tx_is_report(p->type))
		return ST_OK;
	if ((st = store_item_wire(c->store, &wire, p)) == ST_OK &&
	    (st = tx_decode(&tx, wire, p->wire_len)) == ST_OK)
		st = audit_keep_report(&r->said, &tx, p->height);
	free(wire);
	return st;
}

enum status reports_read(struct reports *r, const struct copy *c, bool *more)
{
	struct store_place place;
	enum status st = ST_OK;

	*more = false;
	if (c->is_batch)   /* a batch of blocks is only partly stored */
		return ST_OK;
	r->said.manifest = c->m;
	for (int i = 0; i < REPORTS_STEP; i++) {
		if ((st = store_item_by_leaf(c->store, &place, r->leaf)) == ST_NOT_FOUND)
			return ST_OK;
		if (st != ST_OK || (st = keep(r, c, &place)) != ST_OK)
			return st;
		r->leaf++;
	}
	*more = true;
	return ST_OK;
}

void reports_free(struct reports *r)
{
	free(r->said.reports);
	*r = (struct reports){ .leaf = 0 };
}
