/*
 * turnout.c: writes files for the web console of a hosted election: the turnout over time, and,
 * if the ballot announces it, the list of who voted.
 */
#include "tally-server/hosted/election/online/members/turnout.h"

#include "common/text/csv_cell.h"
#include "tally-server/hosted/election/online/members/reissue.h"
#include "tally-server/hosted/election/state/envelopes.h"

#include <stdlib.h>

enum { SHORT_INTERVAL_MIN = 10, RECORD_BYTES_MAX = 1 << 20 };

/* Updates the file `turnout`, which has one line "TIME BALLOTS" per interval. The line of the
 * current interval is replaced. Lines with more ballots than there are now, which can exist after a
 * restore, are dropped. */
static enum status record(const struct online *o, uint64_t ballots, struct fault *fault)
{
	const uint64_t opened = facts_since(&o->dir.work, FACT_OPENED), closes = online_closes(o);
	const uint64_t step = closes < opened + DAY_MIN ? SHORT_INTERVAL_MIN : HOUR_MIN;
	const uint64_t now = clock_unix_min(), interval = (now < closes ? now : closes) / step * step;
	unsigned long long last = 0;
	uint8_t *old;
	size_t len;
	struct draft d;
	const enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	if (dir_read(&o->dir.home, STATE_TURNOUT, &old, &len, RECORD_BYTES_MAX) == ST_OK)
		for (char *at = (char *)old;;) {
			const unsigned long long time = strtoull(at, &at, 10), count = strtoull(at, &at, 10);

			if (time == 0 || time >= interval || count > ballots)
				break;
			(void)fprintf(d.f, "%llu %llu\n", time, last = count);
		}
	free(old);
	if (ballots >= last + TURNOUT_STEP)
		(void)fprintf(d.f, "%llu %llu\n", (unsigned long long)interval,
		              (unsigned long long)ballots);
	return draft_save(&d, &o->dir.home, STATE_TURNOUT, FILE_PRIVATE, fault);
}

static void put_member_row(FILE *f, const struct reissue *r, const struct envelopes *papers,
                           size_t i)
{
	const struct paper_envelope *paper = envelopes_find(papers, i + 1);
	const struct member *who = &r->delivery.members.at[i];

	if (paper != NULL && paper->state == ENVELOPE_RELEASED)
		return;   /* the member has a later row */
	csv_cell_put(f, who->name[0] != '\0' ? who->name : who->identifier, ",");
	csv_cell_put(f, who->label, ",");
	csv_cell_put(f, who->address, ",");
	csv_cell_put(f, paper != NULL && paper->state == ENVELOPE_ACCEPTED ? "paper" :
	                r->has_voted[i] ? "online" :
	                r->delivery.state[i] == DELIVERY_REMOVED ? "removed" : "no", "\r\n");
}

static enum status write_list(const struct online *o, const struct reissue *r, struct fault *fault)
{
	struct envelopes papers;
	struct draft d;
	enum status st;

	if ((st = envelopes_read(&papers, &o->dir, 0, fault)) == ST_OK &&
	    (st = draft_open(&d, fault)) == ST_OK) {
		(void)fputs("\xef\xbb\xbf" "name,number,email,voted\r\n", d.f);   /* Excel needs the BOM */
		for (size_t i = 0; i < r->delivery.members.count; i++)
			put_member_row(d.f, r, &papers, i);
		st = draft_save(&d, &o->dir.work, TURNOUT_LIST, FILE_PRIVATE, fault);
	}
	envelopes_free(&papers);
	return st;
}

static enum status list_voters(const struct online *o, struct fault *fault)
{
	struct reissue r;
	enum status st;

	if (!o->conductor.chain.manifest->claims.has_voted_list ||
	    (online_phase(o) != ONLINE_COUNTING && online_phase(o) != ONLINE_FINAL))
		return ST_OK;
	if ((st = reissue_borrow(&r, o, fault)) == ST_OK)
		st = write_list(o, &r, fault);
	reissue_close(&r);
	return st;
}

enum status step_turnout(struct online *o, struct fault *fault)
{
	const struct election *e = o->conductor.chain.election;
	enum status st;

	if (o->hosted == NULL || e == NULL || !facts_is(&o->dir.work, FACT_OPENED) ||
	    election_height(e) == o->turnout_height)
		return ST_OK;
	if ((st = record(o, online_facts(o).ballots, fault)) == ST_OK &&
	    (st = list_voters(o, fault)) == ST_OK)
		o->turnout_height = election_height(e);
	return st;
}
