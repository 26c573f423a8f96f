/*
 * dkg_sim.c: applies and undoes the blocks of a key ceremony (dkg_sim.h).
 */
#include "tests/unit/lib/dkg_sim.h"

#include "common/rules/state.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

void dkg_sim_new(struct dkg_sim *w, struct town *town)   /* town: an election in memory */
{
	memset(w, 0, sizeof(*w));
	w->town = town;
	w->body = malloc(BLOCK_BODY_BYTES_MAX);
	assert_non_null(w->body);
}

void dkg_sim_free(struct dkg_sim *w)
{
	free(w->body);
	w->body = NULL;
}

struct dkg_sim_mark dkg_sim_save(const struct dkg_sim *w)
{
	return (struct dkg_sim_mark){ .height = election_height(w->town->e),
	                              .minutes = w->town->minutes, .trace_len = w->trace_len };
}

void dkg_sim_undo(struct dkg_sim *w, const struct dkg_sim_mark *to)
{
	while (election_height(w->town->e) > to->height)
		assert_int_equal(election_pop(w->town->e), ST_OK);
	w->town->minutes = to->minutes;
	w->trace_len = to->trace_len;
	w->trace[w->trace_len] = '\0';
}

void dkg_sim_trace(struct dkg_sim *w, const char *format, ...)
{
	size_t room = sizeof(w->trace) - w->trace_len;
	va_list args;
	int len;

	va_start(args, format);
	len = vsnprintf(w->trace + w->trace_len, room, format, args);
	va_end(args);
	assert_true(len >= 0 && (size_t)len < room);
	w->trace_len += (size_t)len;
}

struct dkg_sim_move dkg_sim_move(struct town_tx tx)
{
	return (struct dkg_sim_move){ .tx = tx };
}

void dkg_sim_move_free(struct dkg_sim_move *m)
{
	town_tx_free(&m->tx);
}

/* Caches the verdict for each snapshot, because a transaction is tried in many combinations. */
static enum status check(const struct election *e, struct dkg_sim_move *m, struct tx *out)
{
	enum status st = tx_decode(out, m->tx.wire, m->tx.len);

	if (st != ST_OK)
		return st;
	if (m->checked != ST_OK || memcmp(m->verdict.params, e->now.params->hash, 32) != 0)
		m->checked = election_check(e->now.params, out, &m->verdict);
	return m->checked;
}

enum status dkg_sim_play(struct dkg_sim *w, struct dkg_sim_move *const *moves, size_t len)
{
	struct chain_candidate c[LIMIT_TRUSTEES];
	struct election *e = w->town->e;
	struct block_header h = {
		.version = BLOCK_VERSION, .height = election_height(e) + 1, .view = election_height(e) + 1,
		.parent_view = election_height(e), .time_min = (uint32_t)w->town->minutes,
	};
	struct tx tx;
	enum status st;

	assert_true(len <= LIMIT_TRUSTEES);
	memcpy(h.election_id, w->town->m->election_id, sizeof(h.election_id));
	memcpy(h.parent, election_tip(e), sizeof(h.parent));
	for (size_t i = 0; i < len; i++) {
		if ((st = check(e, moves[i], &tx)) != ST_OK)
			return st;
		assert_int_equal(chain_candidate_init(&c[i], w->town->m, &tx, &moves[i]->verdict), ST_OK);
	}
	assert_int_equal(chain_build(e, c, len, &h, w->body), ST_OK);
	w->blocks++;
	for (size_t i = 0; i < len; i++) {
		if (c[i].taken == ST_OK)
			continue;
		assert_int_equal(election_pop(e), ST_OK);
		return c[i].taken;
	}
	return ST_OK;
}

enum status dkg_sim_play_one(struct dkg_sim *w, struct town_tx tx)
{
	struct dkg_sim_move m = dkg_sim_move(tx), *moves[] = { &m };
	enum status st = dkg_sim_play(w, moves, 1);

	dkg_sim_move_free(&m);
	return st;
}
