/*
 * notice.c: writes the public page of `voter-follow --publish`. During the election, the page is
 * rewritten after a change and otherwise periodically. At the end, voter-observer is run to replace
 * it with the result page.
 */
#include "voter-client/observer/follow/notice.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/derived.h"
#include "common/base/file.h"
#include "voter-client/observer/site/day.h"
#include "voter-client/observer/site/site.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int compare(const void *a, const void *b)
{
	return memcmp(a, b, BALLOT_PREFIX_BYTES);
}

/* Adds the copy's further ballots. The copy must not be in the middle of a batch. */
static enum status ballot_numbers_read(struct ballot_numbers *n, const struct copy *c)
{
	struct store_place item;
	const size_t before = n->count;
	enum status st = ST_OK;

	if (n->number == NULL && (n->number = alloc_sparse(SITE_SLIPS_MAX, sizeof(*n->number))) == NULL)
		return ST_NO_MEMORY;
	while (!n->is_full && (st = store_item_by_leaf(c->store, &item, n->leaf)) == ST_OK) {
		n->leaf++;
		if (item.type == TX_BALLOT && !(n->is_full = n->count == SITE_SLIPS_MAX))
			memcpy(n->number[n->count++], item.tracker, BALLOT_PREFIX_BYTES);
	}
	if (n->count > before)
		qsort(n->number, n->count, sizeof(*n->number), compare);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

/* Report a write error once, until a write succeeds again. */
static void note(struct notice *n, enum status st)
{
	if (st != ST_OK && !n->is_failing)
		(void)fprintf(stderr, "voter-follow: the page in %s cannot be written: %s\n", n->folder,
		              status_text(st));
	n->is_failing = st != ST_OK;
}

static const char *own_folder(const struct notice *n)
{
	return n->series != NULL ? n->series->own_folder : n->folder;
}

/* --- while people vote ----------------------------------------------------------------------- */

/* When the chart is full, every other step is dropped. */
static void record_turnout(struct notice *n, const struct site_live *live)
{
	if (live->turnout == 0 || (n->steps > 0 && n->step[n->steps - 1].turnout == live->turnout))
		return;
	if (n->steps == SITE_STEPS) {
		n->steps = SITE_STEPS / 2;
		for (size_t i = 1; i < n->steps; i++)
			n->step[i] = n->step[2 * i];
	}
	n->step[n->steps++] = (struct site_step){ live->turnout_at, live->turnout };
}

static void describe_state(struct site_live *out, struct notice *n, const struct copy *c,
                           const struct lookout_view *v, struct presence *p)
{
	struct state_summary s;
	struct election_day day;

	election_summary(replay_election(c->replay), &s);
	election_day(replay_election(c->replay), &day);
	*out = (struct site_live){ .phase = v->phase, .height = v->height, .nodes = v->nodes,
	                           .roll = s.voters, .now = clock_unix_s() };
	if (v->phase >= PHASE_OPEN)
		out->turnout = presence_turnout(p, v->phase, v->ballots, c->m->publish_min, out->now);
	out->turnout_at = p->turnout_at;
	out->closes = day.closes;
	record_turnout(n, out);
	memcpy(out->step, n->step, sizeof(out->step));
	out->steps = n->steps;
	for (uint32_t i = 0; i < v->nodes; i++) {
		out->node[i].state = v->stand[i];
		out->node[i].height = v->shown[i];
		out->node[i].heard = presence_share(&p->node[i]);
		out->node[i].longest_s = p->node[i].longest_ms / 1000;
	}
}

static enum status put(const struct notice *n, const struct copy *c, const struct site_live *live,
                       const struct audit *said, uint16_t language, bool is_wall)
{
	char path[LIMIT_PATH_BYTES], name[SITE_NAME], *page = NULL;
	size_t len;
	enum status st = is_wall ? site_wall_make(&page, &len, said, live, language) :
	                 site_live_make(&page, &len, said, live, language);

	if (st == ST_OK)
		st = file_join(path, sizeof(path), is_wall ? n->folder : own_folder(n),
		               site_name(name, c->m, language, is_wall ? "wall" : "index", "html"));
	if (st == ST_OK)
		st = n->address != NULL ? derived_write(path, page, len, FILE_PUBLIC) :
		                          file_write(path, page, len, FILE_REPLACE, FILE_PUBLIC);
	free(page);
	return st;
}

bool notice_is_due(struct notice *n, const struct lookout_view *v, size_t reports, uint64_t now_ms)
{
	bool is_new = n->reports != reports || n->shown.phase != v->phase ||
	              n->shown.height != v->height ||
	              memcmp(n->shown.stand, v->stand, sizeof(v->stand)) != 0;

	if (v->rounds == 0)
		return false;
	if (n->begun_ms == 0)
		n->begun_ms = now_ms;
	if (n->written_ms == 0)
		return v->is_level || now_ms >= n->begun_ms + NOTICE_STILL_MS;   /* level: caught up */
	return now_ms >= n->written_ms + (is_new ? NOTICE_MS : NOTICE_STILL_MS) +
	                 (v->is_level ? 0 : NOTICE_MS);
}

static enum status add_hall(struct site_live *live, const struct notice *n, const struct copy *c)
{
	live->address = n->address;
	live->election = replay_election(c->replay);
	live->number = n->numbers.number == NULL ? NULL : n->numbers.number[0];
	live->numbers = n->numbers.count;
	live->has_too_many = n->numbers.is_full;
	if (n->series != NULL)
		live->earlier = n->series->earlier;
	return series_put_state(own_folder(n), c->m, live);
}

/* Has anything changed that a hall's page shows at once? */
static bool is_urgent(const struct notice *n, const struct lookout_view *v)
{
	return n->address != NULL && n->written_ms != 0 && !n->is_failing &&
	       (v->phase != n->shown.phase || v->ballots != n->shown.ballots ||
	        n->numbers.count != n->numbers_shown ||
	        memcmp(n->shown.stand, v->stand, sizeof(v->stand)) != 0);
}

/* Nodes are ahead for a moment after every ballot, which is no reason for alarm. Once they have
 * stayed ahead for NOTICE_MS, the page says so, until this copy has caught up. */
static bool is_catching_up(struct notice *n, const struct lookout_view *v, uint64_t now_ms)
{
	if (v->is_level)
		n->level_ms = now_ms;
	return !v->is_level && n->written_ms != 0 && now_ms < n->level_ms + NOTICE_MS;
}

static bool is_index_due(const struct notice *n, const struct lookout_view *v, size_t reports,
                         uint64_t now_ms)
{
	return n->address == NULL || n->index_ms == 0 || n->is_failing || is_urgent(n, v) ||
	       now_ms >= n->index_ms + NOTICE_STILL_MS || n->reports != reports;
}

void notice_tick(struct notice *n, struct copy *c, const struct lookout_view *v,
                 struct presence *p, const struct reports *r, uint64_t now_ms)
{
	struct audit said = r->said;
	struct site_live live;
	bool has_index;
	enum status st = ST_OK;

	if (n->folder == NULL || n->is_over || c->is_batch || is_catching_up(n, v, now_ms))
		return;
	if (n->address != NULL && n->numbers_height != v->height &&
	    (st = ballot_numbers_read(&n->numbers, c)) == ST_OK)
		n->numbers_height = v->height;
	if (!is_urgent(n, v) && !notice_is_due(n, v, r->said.reports_len, now_ms))
		return;
	said.manifest = c->m;
	describe_state(&live, n, c, v, p);
	has_index = is_index_due(n, v, r->said.reports_len, now_ms);
	if (st == ST_OK && n->address != NULL)
		st = add_hall(&live, n, c);
	for (uint16_t i = 0; st == ST_OK && i < 2 * c->m->languages_len; i++)
		if (has_index || i % 2 == 1)
			st = put(n, c, &live, &said, i / 2, i % 2 == 1);
	n->shown = *v;
	n->numbers_shown = n->numbers.count;
	n->reports = r->said.reports_len;
	n->written_ms = now_ms;
	n->index_ms = has_index ? now_ms : n->index_ms;
	note(n, st);
}

/* --- the result ------------------------------------------------------------------------------ */

void notice_end(struct notice *n, const struct copy *c, uint64_t now_ms)
{
	char archive[LIMIT_PATH_BYTES];
	enum status st;

	if (n->folder == NULL || n->omits_result || now_ms < n->again_ms ||
	    (n->is_over && n->result_height == copy_height(c)))
		return;
	if ((st = copy_export(c, archive)) == ST_OK)
		st = series_publish(own_folder(n), archive, c->m->election_id, n->address);
	if (st == ST_OK && n->series != NULL && n->series->earlier.count > 0)
		st = series_end(n->series, archive);
	if (st == ST_OK) {
		n->is_over = true;
		n->result_height = copy_height(c);
	} else {
		n->again_ms = now_ms + NOTICE_STILL_MS;
	}
	note(n, st);
}
