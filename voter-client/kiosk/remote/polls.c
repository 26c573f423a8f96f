/*
 * polls.c: fetches /manifest, /phase and /open (docs/spec/remote.md 3.1 to 3.3).
 */
#include "voter-client/kiosk/remote/polls.h"

#include "common/base/clock.h"
#include "common/office/poster.h"

#include <stdlib.h>
#include <string.h>

enum { STATUS_PAUSE_MS = 15000, MEETING_BYTES = 1 << 17 };

static enum query_verdict judge_manifest(void *ctx, const struct https_request *r,
                                         unsigned int gateway)
{
	struct polls *p = ctx;

	(void)gateway;
	if (r->status == 200)
		p->verified = manifest_load(&p->m, NULL, r->response, r->len);
	p->is_redirected = r->status / 100 == 3;
	return r->status == 200 ? QUERY_ACCEPTED : QUERY_REJECTED;
}

enum status polls_load(struct polls *p, const char *origin, const char *fingerprint,
                       struct fault *fault)
{
	struct query q = { .path = "manifest", .max_bytes = LIMIT_MANIFEST_BYTES,
	                   .judge = judge_manifest, .ctx = p };

	*p = (struct polls){ .service = SERVICE_STARTING };
	if (query_pool_open(&p->pool, origin) != ST_OK)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if (!query_run(&q, &p->pool, POLLS_WAIT_MS)) {
		(void)fault_set(fault, ST_TIMEOUT, "no election could be loaded from %s", origin);
		fault_why(fault, "%s", q.fault.st != ST_OK ? q.fault.what : p->is_redirected ?
		          fault_word("This address redirects to another one. Open it in a browser, and "
		                     "use the address that appears there.") :
		          fault_word("The election may not have started yet, or may have been deleted."));
		fault_next(fault, "Check the address and your internet connection, then try again.");
		return ST_TIMEOUT;
	}
	if (p->verified != ST_OK || !manifest_is_remote(p->m) || p->m->revote != REVOTE_NEVER) {
		(void)fault_set(fault, ST_FORMAT, "%s has no election that this program can read", origin);
		fault_next(fault, "Check the address. If it is right, you may need a newer Kalpis.");
		return ST_FORMAT;
	}
	for (uint16_t i = 0; i < p->m->remote.gateways_len; i++)
		query_pool_add(&p->pool, p->m->remote.gateways[i]);
	return fingerprint == NULL ? ST_OK : polls_match(p, fingerprint, fault);
}

enum status polls_match(const struct polls *p, const char *fingerprint, struct fault *fault)
{
	uint8_t wanted[HASH256_BYTES];

	if (poster_match(wanted, fingerprint, p->m->election_id, fault) != ST_OK)
		return ST_FORMAT;
	if (memcmp(wanted, p->m->election_id, sizeof(wanted)) == 0)
		return ST_OK;
	(void)fault_set(fault, ST_ELECTION, "%s is not the election with that fingerprint",
	                p->pool.origin[0]);
	fault_why(fault, "Whoever set up that other election could read your vote.");
	fault_next(fault, "If the fingerprint differs, do not vote. Tell whoever announced it.");
	return ST_ELECTION;
}

void polls_close(struct polls *p)
{
	query_stop(&p->status, &p->pool);
	query_pool_close(&p->pool);
	ballot_setup_free(p->setup);
	free(p->opened);
	manifest_free(p->m);
	*p = (struct polls){ .m = NULL };
}

/* Many websites answer every path with their front page. */
static enum query_verdict judge_meeting(void *ctx, const struct https_request *r,
                                        unsigned int gateway)
{
	(void)gateway;
	*(bool *)ctx = r->status == 200 && r->response[0] == '{';
	return QUERY_ACCEPTED;
}

bool polls_is_meeting(struct polls *p)
{
	bool is_meeting = false;
	struct query q = { .path = "meeting", .max_bytes = MEETING_BYTES, .judge = judge_meeting,
	                   .ctx = &is_meeting };

	return query_run(&q, &p->pool, QUERY_PATIENCE_MS) && is_meeting;
}

/* The polls are open if any gateway says so, since a single one may be behind or dishonest. */
static enum query_verdict judge_status(void *ctx, const struct https_request *r,
                                       unsigned int gateway)
{
	static const enum session_service SERVICE[] = { SERVICE_READY, SERVICE_NOT_OPEN,
	                                                SERVICE_CLOSED, SERVICE_CANCELLED };
	struct polls *p = ctx;
	struct reader in;
	uint8_t polls;

	(void)gateway;
	reader_init(&in, r->response, r->len);
	if (r->status != 200 || reader_magic(&in, p->m->election_id, HASH256_BYTES) != ST_OK ||
	    reader_u8(&in, &polls) != ST_OK || polls >= sizeof(SERVICE) / sizeof(SERVICE[0]) ||
	    reader_u32(&in, &p->now) != ST_OK || reader_u32(&in, &p->closes) != ST_OK)
		return QUERY_REJECTED;
	p->heard = SERVICE[polls];
	return p->heard == SERVICE_READY ? QUERY_ACCEPTED : QUERY_REJECTED;
}

bool polls_step(struct polls *p)
{
	if (clock_mono_ms() < p->status_due_ms)
		return false;
	if (!p->status.is_running) {
		p->status = (struct query){ .path = "phase", .judge = judge_status, .ctx = p };
		p->heard = SERVICE_UNREACHABLE;
		query_start(&p->status, &p->pool);
	}
	if (query_step(&p->status, &p->pool))
		return false;
	p->service = p->heard;
	p->status_due_ms = clock_mono_ms() + STATUS_PAUSE_MS;
	return true;
}

/* A restored server may have lost notices, or opened voting again in another block. A new voter
 * follows it, unless the notices before `open` differ: their names are already in the manifest. */
static enum status adopt(struct polls *p, struct open_state **fresh)
{
	struct open_state *old = p->opened, *o = *fresh;
	struct ballot_setup *setup = NULL;
	enum status st;

	if (old == NULL || memcmp(old->block, o->block, sizeof(o->block)) != 0) {
		if (old != NULL && (p->has_voter || memcmp(old->early, o->early, sizeof(o->early)) != 0))
			return ST_CONFLICT;
		if ((st = ballot_setup_new(&setup, p->m, &o->y, 1)) != ST_OK)
			return st;
		ballot_setup_free(p->setup);
		p->setup = setup;
	} else if (p->has_voter && o->notices_count <= old->notices_count) {
		return ST_OK;
	}
	p->opened = o;
	*fresh = NULL;
	free(old);
	return ST_OK;
}

static enum query_verdict judge_proof(void *ctx, const struct https_request *r,
                                      unsigned int gateway)
{
	struct polls *p = ctx;
	struct open_state *fresh = NULL;

	(void)gateway;
	if (r->status != 200 ||
	    (p->verified = open_state_verify(&fresh, p->m, r->response, r->len)) != ST_OK)
		return QUERY_REJECTED;
	p->verified = adopt(p, &fresh);
	free(fresh);
	return p->verified == ST_OK ? QUERY_ACCEPTED : QUERY_REJECTED;
}

static enum status fetch_proof(struct polls *p, unsigned int limit_ms)
{
	struct query q = { .path = "open", .max_bytes = OPEN_STATE_PROOF_BYTES, .judge = judge_proof,
	                   .ctx = p };

	p->verified = ST_TIMEOUT;
	return query_run(&q, &p->pool, limit_ms) ? ST_OK : p->verified;
}

enum status polls_verify(struct polls *p)
{
	p->has_voter = false;
	return fetch_proof(p, POLLS_WAIT_MS);
}

enum status polls_update(struct polls *p)
{
	p->has_voter = true;
	return fetch_proof(p, QUERY_PATIENCE_MS);
}
