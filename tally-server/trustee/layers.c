/*
 * layers.c: makes a trustee's mix steps, one for each list of ballots (docs/spec/ranked.md 6.4).
 *
 * The input lists and all earlier mix steps come from the verified chain.  A mix step is
 * randomised, so each run gives a different one, and any of them may be submitted.
 *
 * Invariant: only the ballots of the tally recorded in KEY.opening are mixed.
 */
#include "tally-server/trustee/trustee.h"

#include "common/base/alloc.h"
#include "common/base/progress.h"
#include "common/rules/mixing.h"
#include "crypto/mem.h"

#include <stdlib.h>

struct maker {
	const struct visit *v;
	struct scalar *x;            /* the trustee's secret share */
	struct dlog dlog;            /* the last mixer decodes the plaintexts with this table */
	struct dlog_slot *slots;     /* NULL unless this is the last mixer */
};

/* If this trustee is the last mixer, builds the discrete-logarithm table that decodes the
 * plaintexts.  One table serves all lists of ballots. */
static enum status make_table(struct maker *m)
{
	const struct election_params *p = m->v->params;
	uint32_t bound = 0;
	size_t numbers = 0, len;

	if (p->mixing.layers + 1 < p->manifest->threshold)
		return ST_OK;
	for (size_t i = 0; i < p->tally->lists_len; i++) {
		const uint32_t rankings = p->manifest->contests[p->tally->lists[i].contest].rankings;

		bound = rankings > bound ? rankings : bound;
		numbers += (size_t)p->tally->lists[i].len * p->tally->lists[i].width;
	}
	len = dlog_slots(bound, numbers);
	if ((m->slots = alloc_zero(len, sizeof(*m->slots))) == NULL)
		return ST_NO_MEMORY;
	return dlog_init(&m->dlog, p->manifest->suite, m->slots, len);
}

struct steps {
	struct progress line;
	size_t done;
};

static void count_step(void *ctx)
{
	struct steps *steps = ctx;

	progress_step(&steps->line, ++steps->done);
}

/* Writes the mix step for one list into `layer`, and verifies it. */
static enum status make_layer(const struct maker *m, size_t list, uint8_t *layer)
{
	struct mix_statement s;
	struct steps steps = { .done = 0 };
	void *secrets, *room;
	enum status st = ST_NO_MEMORY;

	mixing_statement(&s, m->v->params, list);
	s.on_step = count_step;
	s.step_ctx = &steps;
	progress_begin(&steps.line, fault_word("steps of mixing"),
	               s.len * s.width * (m->slots != NULL ? 3 : 2));
	secrets = mem_secret_alloc(mix_secret_bytes());
	room = alloc_zero(1, mix_room_bytes(s.g));
	if (secrets != NULL && room != NULL &&
	    (st = mix_prove(layer, &s, m->x, secrets, room)) == ST_OK && m->slots != NULL)
		st = mix_find_numbers_var(layer, &s, &m->dlog);
	progress_end(&steps.line);
	mem_secret_free(secrets);
	free(room);
	return st == ST_OK ? mixing_check(m->v->params, list, layer, mix_len(&s)) : st;
}

static enum status make_tx(const struct maker *m, size_t list, uint8_t *tx, size_t *len)
{
	struct mix_statement s;
	struct writer w;
	uint8_t *layer;
	enum status st;

	mixing_statement(&s, m->v->params, list);
	writer_init(&w, tx, LIMIT_TX_BYTES);
	tx_begin(&w, TX_MIX);
	tx_mix_place(&w, s.turn, s.layer, (uint16_t)s.contest, (uint16_t)s.list);
	if ((layer = writer_room(&w, mix_len(&s))) == NULL)
		return ST_LIMIT;
	if ((st = make_layer(m, list, layer)) != ST_OK || (st = writer_end(&w, len)) != ST_OK)
		return st;
	return act_sign(m->v->params, tx, len, LIMIT_TX_BYTES, &m->v->secret);
}

enum status layers_make(const struct visit *v, layers_take take, void *ctx, struct fault *fault)
{
	struct maker m = { .v = v, .x = mem_secret_alloc(sizeof(*m.x)) };
	uint8_t *tx = malloc(LIMIT_TX_BYTES);
	const size_t lists = v->params->tally->lists_len;
	size_t len;
	enum status st = share_intend(v, fault);   /* ties the key to this tally */

	if (st != ST_OK)
		goto out;
	st = m.x == NULL || tx == NULL ? ST_NO_MEMORY : visit_share(v, m.x);
	if (st == ST_OK)
		st = make_table(&m);
	for (size_t i = 0; st == ST_OK && i < lists; i++)
		if ((st = make_tx(&m, i, tx, &len)) == ST_OK &&
		    (st = take(ctx, tx, len, i + 1, lists, fault)) != ST_OK)
			goto out;
	if (st != ST_OK)
		(void)fault_set(fault, st, "the votes cannot be mixed: %s", fault_reason(st));
out:
	mem_secret_free(m.x);
	free(m.slots);
	free(tx);
	return st;
}
