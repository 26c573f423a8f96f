/*
 * tally.c: cells for each contest and unit, joined until each group is large enough.
 *
 * Invariant: every ciphertext of a cell is the sum of the weighted ciphertexts of its live
 * ballots, and every cell ends in exactly one group.
 */
#include "common/rules/tally.h"

#include "common/base/alloc.h"
#include "common/define/derived_keys.h"
#include "crypto/hash.h"
#include "crypto/mix/mix.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* protocol.md B9 is kept where manifest_is_first() is asked. */

/* --- cells ----------------------------------------------------------------------------------- */

static bool unit_carries(const struct manifest *m, uint16_t contest, uint16_t unit)
{
	for (uint16_t s = 0; s < m->styles_len; s++)
		if (m->styles[s].unit == unit && manifest_style_contest(m, s, contest) != NULL)
			return true;
	return false;
}

/* Fill cells (when not NULL) and count them and their sums. protocol.md 8.1. */
static void list_cells(const struct manifest *m, struct tally_cell *cells, size_t *cells_len,
                       size_t *sums_len)
{
	*cells_len = 0;
	*sums_len = 0;
	for (uint16_t contest = 0; contest < m->contests_len; contest++) {
		for (uint16_t unit = 0; unit < m->units_len; unit++) {
			if (!unit_carries(m, contest, unit))
				continue;
			if (cells != NULL)
				cells[*cells_len] = (struct tally_cell){
					.contest = contest, .unit = unit, .first = (uint32_t)*sums_len,
				};
			*cells_len += 1;
			*sums_len += manifest_slots(&m->contests[contest]);
		}
	}
}

enum status tally_cells_init(struct tally_cells *c, const struct manifest *m)
{
	*c = (struct tally_cells){ .manifest = m };
	list_cells(m, NULL, &c->cells_len, &c->sums_len);
	c->cells = alloc_zero(c->cells_len + 1, sizeof(*c->cells));
	c->sums = alloc_zero(c->sums_len + 1, sizeof(*c->sums));
	if (c->cells == NULL || c->sums == NULL) {
		tally_cells_free(c);
		return ST_NO_MEMORY;
	}
	list_cells(m, c->cells, &c->cells_len, &c->sums_len);
	for (size_t i = 0; i < c->sums_len; i++)
		ciphertext_zero(m->suite, &c->sums[i]);
	return ST_OK;
}

void tally_cells_free(struct tally_cells *c)
{
	if (c == NULL)
		return;
	free(c->cells);
	free(c->sums);
	*c = (struct tally_cells){ 0 };
}

struct tally_cell *tally_cell_at(const struct tally_cells *c, uint16_t contest, uint16_t unit)
{
	size_t low = 0, high = c->cells_len;

	while (low < high) {
		size_t mid = low + (high - low) / 2;
		const struct tally_cell *cell = &c->cells[mid];

		if (cell->contest < contest || (cell->contest == contest && cell->unit < unit))
			low = mid + 1;
		else
			high = mid;
	}
	if (low < c->cells_len && c->cells[low].contest == contest && c->cells[low].unit == unit)
		return &c->cells[low];
	return NULL;
}

/* --- groups of one contest ------------------------------------------------------------------- */

/* One contest while its groups form; arrays are indexed by unit. */
struct merging {
	const struct manifest *m;
	uint16_t contest;
	uint16_t slots;
	bool called_off;
	uint16_t depth[LIMIT_UNITS];     /* of each unit in the forest; the same for all contests */
	bool present[LIMIT_UNITS];
	uint32_t ballots[LIMIT_UNITS];
	uint32_t papers[LIMIT_UNITS];
	uint64_t weight[LIMIT_UNITS];
	uint16_t joined[LIMIT_UNITS];    /* the parent it joined; MANIFEST_NONE when it stands */
	struct ciphertext *sums;         /* units_len x slots */
};

static void merging_load(struct merging *g, const struct tally_cells *c, uint16_t contest)
{
	g->contest = contest;
	g->slots = manifest_slots(&g->m->contests[contest]);
	for (uint16_t u = 0; u < g->m->units_len; u++) {
		g->present[u] = false;
		g->ballots[u] = 0;
		g->papers[u] = 0;
		g->weight[u] = 0;
		g->joined[u] = MANIFEST_NONE;
		for (uint16_t s = 0; s < g->slots; s++)
			ciphertext_zero(g->m->suite, &g->sums[(size_t)u * g->slots + s]);
	}
	for (size_t i = 0; i < c->cells_len; i++) {
		const struct tally_cell *cell = &c->cells[i];

		if (cell->contest != contest)
			continue;
		g->present[cell->unit] = true;
		g->ballots[cell->unit] = cell->ballots;
		g->papers[cell->unit] = cell->papers;
		g->weight[cell->unit] = cell->weight;
		for (uint16_t s = 0; s < g->slots; s++)
			g->sums[(size_t)cell->unit * g->slots + s] = c->sums[cell->first + s];
	}
}

static uint16_t unit_depth(const struct manifest *m, uint16_t unit)
{
	uint16_t depth = 0;

	while (m->units[unit].parent != MANIFEST_NONE) {
		unit = m->units[unit].parent;
		depth++;
		assert(depth <= LIMIT_UNITS);   /* the manifest's units form a forest */
	}
	return depth;
}

static void join(struct merging *g, uint16_t unit, uint16_t into)
{
	g->joined[unit] = into;
	g->present[into] = true;
	g->ballots[into] += g->ballots[unit];
	g->papers[into] += g->papers[unit];
	g->weight[into] += g->weight[unit];
	for (uint16_t s = 0; s < g->slots; s++)
		ciphertext_add(g->m->suite, &g->sums[(size_t)into * g->slots + s],
		               &g->sums[(size_t)into * g->slots + s],
		               &g->sums[(size_t)unit * g->slots + s]);
}

/* protocol.md §8: deepest units first, so that a parent is judged with all that joined it. */
static void merge_small(struct merging *g)
{
	/* A ranking can be unusual enough to name its voter: all units together
	 * (docs/spec/ranked.md 5.3). */
	uint32_t enough = manifest_is_ranked(&g->m->contests[g->contest]) ? UINT32_MAX :
	                  g->m->publish_min;

	for (unsigned int depth = LIMIT_UNITS; depth > 0; depth--)
		for (uint16_t u = 0; u < g->m->units_len; u++)
			if (g->present[u] && g->depth[u] == depth && g->ballots[u] < enough)
				join(g, u, g->m->units[u].parent);
}

/* protocol.md 8.2: what remains at the root joins the largest group, if one stands. */
static void merge_remainder(struct merging *g)
{
	uint16_t root = MANIFEST_NONE, largest = MANIFEST_NONE;

	for (uint16_t u = 0; u < g->m->units_len; u++) {
		if (!g->present[u] || g->joined[u] != MANIFEST_NONE)
			continue;
		if (g->ballots[u] < g->m->publish_min)
			root = u;   /* all units lead to one root, and below it nothing is small */
		else if (largest == MANIFEST_NONE || g->ballots[u] > g->ballots[largest])
			largest = u;
	}
	if (root != MANIFEST_NONE && largest != MANIFEST_NONE)
		join(g, root, largest);
}

static uint16_t standing_unit(const struct merging *g, uint16_t unit)
{
	while (g->joined[unit] != MANIFEST_NONE)
		unit = g->joined[unit];
	return unit;
}

/* --- the tally ------------------------------------------------------------------------------- */

/* The largest count of a slot: heads come first where both are counted. */
static uint64_t slot_bound(const struct manifest_contest *c, uint16_t slot,
                           const struct tally_group *group)
{
	bool is_heads = c->count == COUNT_HEADS ||
	                (c->count == COUNT_BOTH && slot < c->ciphertexts_len);
	uint64_t voices = is_heads ? group->ballots : group->weight;

	return c->blank && slot % c->ciphertexts_len == 0 ? voices : voices * c->each_max;
}

/* Too few to be published, with nobody to join. */
static bool is_withheld(const struct merging *g, uint16_t unit)
{
	return g->ballots[unit] > 0 && g->ballots[unit] < g->m->publish_min &&
	       !g->m->contests[g->contest].publish_small;
}

/* protocol.md 8.3 */
static void add_group(struct tally *t, const struct merging *g, uint16_t unit)
{
	const struct manifest_contest *c = &g->m->contests[g->contest];
	struct tally_group *group = &t->groups[t->groups_len];

	*group = (struct tally_group){
		.contest = g->contest, .unit = unit,
		.ballots = g->ballots[unit], .papers = g->papers[unit], .weight = g->weight[unit],
		.withheld = g->called_off || is_withheld(g, unit), .called_off = g->called_off,
		.first = (uint32_t)t->aggregates_len,
	};
	for (uint16_t s = 0; !group->withheld && s < g->slots; s++) {
		t->aggregates[t->aggregates_len++] = (struct tally_aggregate){
			.contest = g->contest, .group = (uint16_t)t->groups_len, .slot = s,
			.opened = group->ballots > 0 || manifest_is_belenios(g->m),
			.bound = slot_bound(c, s, group),
			.sum = g->sums[(size_t)unit * g->slots + s],
		};
		if (!t->aggregates[t->aggregates_len - 1].opened)
			continue;
		t->opened[t->opened_len++] = g->sums[(size_t)unit * g->slots + s];
	}
	t->groups_len++;
}

static void add_contest(struct tally *t, const struct merging *g, const struct tally_cells *c)
{
	uint16_t group_at[LIMIT_UNITS];

	for (uint16_t u = 0; u < g->m->units_len; u++) {
		if (!g->present[u] || g->joined[u] != MANIFEST_NONE)
			continue;
		group_at[u] = (uint16_t)t->groups_len;
		add_group(t, g, u);
	}
	for (size_t i = 0; i < c->cells_len; i++) {
		if (c->cells[i].contest != g->contest)
			continue;
		t->members[t->members_len++] = (struct tally_member){
			.contest = g->contest, .unit = c->cells[i].unit,
			.group = group_at[standing_unit(g, c->cells[i].unit)],
		};
	}
}

/* protocol.md 8.5: a group and all its units. */
static void hash_units(struct hash *h, const struct tally *t, uint16_t group)
{
	uint32_t count = 0;

	for (size_t i = 0; i < t->members_len; i++)
		count += t->members[i].group == group ? 1 : 0;
	hash_field_u32(h, count);
	for (size_t i = 0; i < t->members_len; i++)
		if (t->members[i].group == group)
			hash_field_u32(h, t->members[i].unit);
}

static uint8_t fate_of(const struct tally_group *g)
{
	if (g->called_off)
		return 2;
	return g->withheld ? 1 : 0;
}

const char *tally_fate_name(const struct tally_group *g)
{
	static const char *const NAMES[] = { "published", "withheld", "called off" };

	return NAMES[fate_of(g)];
}

/* --- what is mixed --------------------------------------------------------------------------- */

/* ranked.md 6.1: the lists of a group, each as long as the others, or one longer. */
static enum status add_lists(struct tally *t, const struct tally_group *g, uint8_t width)
{
	const uint32_t most = (uint32_t)mix_list_max(width);
	const uint32_t all = g->ballots, count = (all + most - 1) / most;
	struct thdec_list *lists = realloc(t->lists, (t->lists_len + count) * sizeof(*lists));

	if (lists == NULL)
		return ST_NO_MEMORY;
	t->lists = lists;
	for (uint32_t i = 0; i < count; i++) {
		uint32_t from = (uint32_t)((uint64_t)i * all / count);
		uint32_t to = (uint32_t)((uint64_t)(i + 1) * all / count);

		lists[t->lists_len++] = (struct thdec_list){
			.contest = g->contest, .list = i, .len = to - from, .width = width,
		};
	}
	return ST_OK;
}

/* The ballots by their place on the roll, and what orders them. */
struct live_ballots {
	const struct tally_ballot *at;
	size_t len;
	const uint8_t *votes_root;          /* NULL: they keep the order of the roll */
};

/* One ballot's input to the mix of a contest. */
struct mix_input {
	uint8_t key[HASH256_BYTES];
	const uint8_t *ciphertexts;
};

/* ranked.md 6.2. */
static void hash_order(uint8_t key[static HASH256_BYTES], const struct manifest *m,
                       const uint8_t *votes_root, uint16_t contest, uint32_t place)
{
	struct hash h;

	hash256_purpose(&h, "mix-order");
	hash_field(&h, m->election_id, sizeof(m->election_id));
	hash_field(&h, votes_root, HASH256_BYTES);
	hash_field_u32(&h, contest);
	hash_field_u32(&h, place);
	hash256_final(&h, key);
}

static int compare_inputs(const void *a, const void *b)
{
	return memcmp(((const struct mix_input *)a)->key, ((const struct mix_input *)b)->key,
	              HASH256_BYTES);
}

/* Copies one contest's encrypted numbers to *to, in the order of its lists, and advances *to. */
static enum status copy_numbers(uint8_t **to, const struct manifest *m, uint16_t contest,
                                const struct live_ballots *live)
{
	struct mix_input *inputs = alloc_zero(live->len, sizeof(*inputs));
	const size_t bytes = m->contests[contest].width * (size_t)MIX_CIPHERTEXT_BYTES;
	size_t count = 0;

	if (inputs == NULL)
		return ST_NO_MEMORY;
	for (uint32_t i = 0; i < live->len; i++) {
		const struct tally_ballot *b = &live->at[i];
		const struct manifest_style_contest *at;

		if (b->ciphertexts == NULL || (at = manifest_style_contest(m, b->style, contest)) == NULL)
			continue;
		if (live->votes_root != NULL)
			hash_order(inputs[count].key, m, live->votes_root, contest, i);
		inputs[count++].ciphertexts = b->ciphertexts + at->first * (size_t)MIX_CIPHERTEXT_BYTES;
	}
	if (live->votes_root != NULL)
		qsort(inputs, count, sizeof(*inputs), compare_inputs);
	for (size_t i = 0; i < count; i++, *to += bytes)
		memcpy(*to, inputs[i].ciphertexts, bytes);
	free(inputs);
	return ST_OK;
}

static enum status make_lists(struct tally *t, const struct manifest *m,
                              const struct live_ballots *live)
{
	size_t all = 0, longest = 0;
	uint8_t *at;
	enum status st;

	for (size_t i = 0; i < t->groups_len; i++) {
		const struct tally_group *g = &t->groups[i];

		if (!manifest_is_mixed(&m->contests[g->contest]) || g->withheld)
			continue;
		t->groups[i].first = (uint32_t)t->told_len;
		t->told_len += m->contests[g->contest].ciphertexts_len;
		if (g->ballots == 0)
			continue;
		if ((st = add_lists(t, g, m->contests[g->contest].width)) != ST_OK)
			return st;
		all += (size_t)g->ballots * m->contests[g->contest].width;
	}
	if (all == 0)
		return ST_OK;
	if ((t->pairs = malloc(all * MIX_CIPHERTEXT_BYTES)) == NULL)
		return ST_NO_MEMORY;
	at = t->pairs;
	for (size_t i = 0; i < t->lists_len; i++)
		if (t->lists[i].list == 0 &&
		    (st = copy_numbers(&at, m, (uint16_t)t->lists[i].contest, live)) != ST_OK)
			return st;
	assert(at == t->pairs + all * MIX_CIPHERTEXT_BYTES);
	at = t->pairs;
	for (size_t i = 0; i < t->lists_len; i++) {
		t->lists[i].pairs = at;
		at += t->lists[i].len * (size_t)MIX_CIPHERTEXT_BYTES * t->lists[i].width;
		longest = t->lists[i].len > longest ? t->lists[i].len : longest;
	}
	if ((t->bases = alloc_zero(longest + 1, sizeof(*t->bases))) == NULL)
		return ST_NO_MEMORY;
	return mix_bases(t->bases, m->suite, longest);
}

/* --- all of it ------------------------------------------------------------------------------- */

/* ranked.md 2.8: (A, identity) is decrypted after the sums if an STV contest is counted. */
static enum status add_lot(struct tally *t, const struct manifest *m)
{
	struct ciphertext *pair = &t->opened[t->opened_len];

	for (size_t i = 0; i < t->groups_len; i++)
		if (manifest_decrypts_lot(m, &m->contests[t->groups[i].contest]) &&
		    !t->groups[i].withheld && t->groups[i].ballots > 0)
			t->has_lot = true;
	if (!t->has_lot)
		return ST_OK;
	t->opened_len++;
	group_identity(m->suite, &pair->b);
	return derived_lot_base(&pair->a, m);
}

static void hash_list(struct hash *h, const struct thdec_list *l)
{
	hash_field_u32(h, l->contest);
	hash_field_u32(h, l->list);
	hash_field_u32(h, l->len);
	for (size_t i = 0; i < 2 * (size_t)l->len * l->width; i++)
		hash_field(h, l->pairs + i * MIX_CIPHERTEXT_BYTES / 2, MIX_CIPHERTEXT_BYTES / 2);
}

static void make_digest(struct tally *t, const struct manifest *m)
{
	struct hash h;
	uint8_t bytes[GROUP_ELEMENT_BYTES_MAX];

	hash256_purpose(&h, "tally");
	hash_field(&h, m->election_id, sizeof(m->election_id));
	for (size_t i = 0; i < t->groups_len; i++) {
		hash_field_u32(&h, t->groups[i].contest);
		hash_field_u32(&h, t->groups[i].unit);
		if (!manifest_is_first(m))
			hash_units(&h, t, (uint16_t)i);
		hash_field_u32(&h, t->groups[i].ballots);
		hash_field_u64(&h, t->groups[i].weight);
		hash_field_u8(&h, fate_of(&t->groups[i]));
	}
	for (size_t i = 0; i < t->aggregates_len; i++) {
		hash_field_u32(&h, t->aggregates[i].group);
		hash_field_u32(&h, t->aggregates[i].slot);
		group_encode(m->suite, bytes, &t->aggregates[i].sum.a);
		hash_field(&h, bytes, group_element_len(m->suite));
		group_encode(m->suite, bytes, &t->aggregates[i].sum.b);
		hash_field(&h, bytes, group_element_len(m->suite));
	}
	for (size_t i = 0; i < t->lists_len; i++)
		hash_list(&h, &t->lists[i]);
	hash256_final(&h, t->digest);
}

/* Room for every cell to stand as a group of its own, and for parents that only receive. */
static enum status tally_alloc(struct tally **out, const struct manifest *m, size_t cells)
{
	struct tally *t = alloc_zero(1, sizeof(*t));
	size_t groups = (size_t)m->contests_len * m->units_len;
	size_t aggregates = 0;

	*out = t;
	if (t == NULL)
		return ST_NO_MEMORY;
	for (uint16_t i = 0; i < m->contests_len; i++)
		aggregates += (size_t)m->units_len * manifest_slots(&m->contests[i]);
	t->groups = alloc_zero(groups + 1, sizeof(*t->groups));
	t->aggregates = alloc_zero(aggregates + 1, sizeof(*t->aggregates));
	t->members = alloc_zero(cells + 1, sizeof(*t->members));
	t->alpha = alloc_zero(aggregates + 1, sizeof(*t->alpha));
	t->opened = alloc_zero(aggregates + 1, sizeof(*t->opened));
	return t->groups == NULL || t->aggregates == NULL || t->members == NULL ||
	       t->alpha == NULL || t->opened == NULL ? ST_NO_MEMORY : ST_OK;
}

enum status tally_make(struct tally **out, const struct tally_cells *c, uint64_t called_off,
                       const struct tally_ballot *ballots, size_t ballots_len)
{
	return tally_make_sorted(out, c, called_off, ballots, ballots_len, NULL);
}

enum status tally_make_sorted(struct tally **out, const struct tally_cells *c, uint64_t called_off,
                              const struct tally_ballot *ballots, size_t ballots_len,
                              const uint8_t *votes_root)
{
	const struct live_ballots live = { ballots, ballots_len, votes_root };
	const struct manifest *m = c->manifest;
	struct merging g = { .m = m };
	struct tally *t = NULL;
	enum status st;

	if ((st = tally_alloc(&t, m, c->cells_len)) != ST_OK)
		goto out;
	st = ST_NO_MEMORY;
	g.sums = alloc_zero((size_t)m->units_len * 2 * (LIMIT_OPTIONS + 1), sizeof(*g.sums));
	if (g.sums == NULL)
		goto out;
	for (uint16_t u = 0; u < m->units_len; u++)
		g.depth[u] = unit_depth(m, u);
	for (uint16_t contest = 0; contest < m->contests_len; contest++) {
		merging_load(&g, c, contest);
		merge_small(&g);
		if (!manifest_is_first(m))
			merge_remainder(&g);
		g.called_off = (called_off >> contest & 1) != 0;
		add_contest(t, &g, c);
	}
	t->told_len = t->aggregates_len;
	st = ST_LIMIT;
	if (t->aggregates_len > LIMIT_AGGREGATES || (st = add_lot(t, m)) != ST_OK ||
	    (ballots != NULL && (st = make_lists(t, m, &live)) != ST_OK))
		goto out;
	make_digest(t, m);
	*out = t;
	t = NULL;
	st = ST_OK;
out:
	free(g.sums);
	tally_free(t);
	return st;
}

void tally_free(struct tally *t)
{
	if (t == NULL)
		return;
	free(t->groups);
	free(t->aggregates);
	free(t->members);
	free(t->alpha);
	free(t->opened);
	free(t->lists);
	free(t->pairs);
	free(t->bases);
	free(t);
}

uint32_t tally_fewest_beside_papers(const struct tally *t)
{
	uint32_t fewest = 0;

	for (const struct tally_group *g = t->groups; g < t->groups + t->groups_len; g++) {
		const uint32_t own = g->ballots - g->papers;

		if (!g->withheld && g->papers > 0 && own > 0 && (fewest == 0 || own < fewest))
			fewest = own;
	}
	return fewest;
}
