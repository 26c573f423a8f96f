/*
 * audit_setup.c: election, trustees and credentials are what they should be; see audit.h.
 */
#include "voter-client/observer/belenios/audit_impl.h"

#include "common/base/alloc.h"
#include "common/belenios/newer.h"

#include <stdio.h>
#include <string.h>

/* The setup names the other three. */
static enum status check_links(struct bel_scan *s, const struct bel_step *step)
{
	uint8_t said[3 * 32];
	enum status st;

	if ((st = bel_load(s, &step->data[3])) != ST_OK)
		return st;
	st = newer_reason(bel_setup_decode(said, s->datum, step->data[3].len), s->datum,
	                  step->data[3].len);
	for (int i = 0; i < 3 && st == ST_OK; i++)
		if (memcmp(said + 32 * i, step->data[i].hash, 32) != 0)
			st = ST_HASH;
	return st == ST_OK ? ST_OK :
	       bel_refuse(s, BEL_HASHES, st, 0, step->offset,
	                  st == ST_VERSION ? "a setup of a newer kind" :
	                  "the setup does not name the data that stand before it");
}

static enum status decode_election(struct bel_scan *s, const struct bel_step *step)
{
	uint64_t since = bel_clock(s);
	enum status st;

	if ((st = bel_load(s, &step->data[0])) != ST_OK)
		return st;
	st = newer_reason(bel_election_decode(&s->a->election, s->datum, step->data[0].len), s->datum,
	                  step->data[0].len);
	if (st != ST_OK)
		return bel_refuse(s, BEL_ELECTION, st, 0, step->offset,
		                  st == ST_VERSION ? "an election of newer rules, or in another group" :
		                  st == ST_LIMIT ? "an election that is larger than this program reads" :
		                  "the election is not as Belenios writes one");
	bel_held(s, BEL_ELECTION, s->a->election->questions_len, since);
	if (s->options->fingerprint == NULL) {
		s->a->lines[BEL_FINGERPRINT].outcome = BEL_MISSING;
		return ST_OK;
	}
	if (strcmp(s->options->fingerprint, s->a->election->fingerprint) != 0)
		return bel_refuse(s, BEL_FINGERPRINT, ST_ELECTION, 0, step->offset,
		                  "this election's fingerprint is %s", s->a->election->fingerprint);
	bel_held(s, BEL_FINGERPRINT, 1, bel_clock(s));
	return ST_OK;
}

static enum status decode_trustees(struct bel_scan *s, const struct bel_step *step)
{
	enum status st;

	if ((st = bel_load(s, &step->data[1])) != ST_OK)
		return st;
	st = newer_reason(bel_trustees_decode(&s->a->trustees, s->a->election, s->datum,
	                                      step->data[1].len),
	                  s->datum, step->data[1].len);
	return st == ST_OK ? ST_OK :
	       bel_refuse(s, BEL_TRUSTEES, st, 0, step->offset,
	                  st == ST_VERSION ? "trustees say what only newer versions write" :
	                  st == ST_LIMIT ? "more trustees than this program reads" :
	                  "the trustees are not as Belenios writes them");
}

static enum status decode_roll(struct bel_scan *s, const struct bel_step *step)
{
	enum status st;

	if ((st = bel_load(s, &step->data[2])) != ST_OK)
		return st;
	st = bel_roll_decode(&s->a->roll, s->datum, step->data[2].len);
	if (st != ST_OK)
		return bel_refuse(s, BEL_CREDENTIALS, st, 0, step->offset,
		                  st == ST_DUPLICATE ? "a credential stands twice on the list" :
		                  st == ST_LIMIT ? "more credentials than this program reads" :
		                  "the list of credentials is not as Belenios writes it");
	s->last = alloc_zero(s->a->roll->len, sizeof(*s->last));
	return s->last == NULL ? ST_NO_MEMORY : ST_OK;
}

enum status bel_audit_setup(struct bel_scan *s, const struct bel_step *step)
{
	enum status st;

	if ((st = check_links(s, step)) != ST_OK || (st = decode_election(s, step)) != ST_OK ||
	    (st = decode_trustees(s, step)) != ST_OK)
		return st;
	return decode_roll(s, step);
}

/* --- what is proved -------------------------------------------------------------------------- */

static enum status check_pedersen(struct bel_scan *s, const struct bel_trustees *t)
{
	uint64_t since = bel_clock(s), count = 0;
	bool is_whole = true;
	size_t wrong = 0;
	enum status st;

	for (size_t i = 0; i < t->items_len; i++) {
		if (!t->items[i].pedersen)
			continue;
		count += t->items[i].count;
		st = bel_pedersen_check(t, s->a->election, &t->items[i], &wrong);
		is_whole = is_whole && st != ST_INCOMPLETE;
		if (st != ST_OK && st != ST_INCOMPLETE)
			return bel_refuse(s, BEL_PEDERSEN, st, 0, 0, "trustee %zu: %s", wrong + 1,
			                  st == ST_SIGNATURE ? "a signed message is false" :
			                  st == ST_ELECTION ? "the certificate is one for other trustees" :
			                  st == ST_THRESHOLD ? "fewer than it takes can decrypt" :
			                  "the key is not the one that the coefficients give");
	}
	bel_held(s, BEL_PEDERSEN, count, since);
	if (count == 0)
		s->a->lines[BEL_PEDERSEN].outcome = BEL_NONE;
	if (!is_whole)
		s->a->lines[BEL_PEDERSEN].outcome = BEL_MISSING;
	return ST_OK;
}

/* So many from here on. */
static enum status work_credentials(void *ctx, size_t worker, size_t index, struct crew_note *note)
{
	const struct bel_scan *s = ctx;
	size_t first = index * BEL_CREDENTIALS_TOGETHER;
	size_t rest = s->a->roll->len - first;

	(void)worker;
	(void)snprintf(note->text, sizeof(note->text), "a credential is no key of the group");
	return bel_credentials_check(&s->a->roll->list[first], rest < BEL_CREDENTIALS_TOGETHER ?
	                             rest : BEL_CREDENTIALS_TOGETHER, s->a->election);
}

static enum status check_credentials(struct bel_scan *s)
{
	size_t parts = (s->a->roll->len + BEL_CREDENTIALS_TOGETHER - 1) / BEL_CREDENTIALS_TOGETHER;
	uint64_t since = bel_clock(s);
	struct crew_note note;
	enum status st;

	st = crew_run(s->threads, parts, work_credentials, s, &note);
	if (st != ST_OK)
		return bel_refuse(s, BEL_CREDENTIALS, st, 0, 0, "%s", note.text);
	bel_held(s, BEL_CREDENTIALS, s->a->roll->len, since);
	return ST_OK;
}

enum status bel_audit_trustees(struct bel_scan *s)
{
	const struct bel_trustees *t = s->a->trustees;
	uint64_t since = bel_clock(s);
	size_t twin = 0;
	enum status st;

	for (size_t i = 0; i < t->count; i++)
		if ((st = bel_trustee_check(t, s->a->election, i)) != ST_OK)
			return bel_refuse(s, BEL_TRUSTEES, st, 0, 0,
			                  "trustee %zu: the proof of knowing the key", i + 1);
	if ((st = bel_twins_check(t, s->a->election, &twin)) != ST_OK)
		return bel_refuse(s, BEL_TRUSTEES, st, 0, 0,
		                  "trustee %zu has the key of another before them", twin + 1);
	bel_held(s, BEL_TRUSTEES, t->count, since);
	if ((st = check_pedersen(s, t)) != ST_OK)
		return st;
	since = bel_clock(s);
	if ((st = bel_key_check(t, s->a->election)) != ST_OK)
		return bel_refuse(s, BEL_KEY, st, 0, 0,
		                  "the election's key is not that of its trustees together");
	bel_held(s, BEL_KEY, 1, since);
	return check_credentials(s);
}
