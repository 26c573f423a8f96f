/*
 * worker.c: schedules jobs for the proof-verification thread and handles their results. Blocks that
 * consensus is waiting for take priority over newly received transactions.
 *
 * Batch verification costs a third as much per ballot. So under load, new ballots wait briefly to
 * form a batch. They do not wait if the mempool and the newest block each have fewer than
 * GATHER_FROM transactions. Nor does a busy gateway wait for long: it sends further ballots only
 * when it has promises for these, so waiting would limit its rate without enlarging the batch.
 */
#include "tally-server/node/node.h"

#include "common/base/clock.h"
#include "common/net/rules.h"

#include <stdlib.h>
#include <string.h>

enum {
	JOB_BYTES_MAX = 4 << 20,
	GATHER_FROM = 4,              /* ballots in the mempool, or in the newest block */
	GATHER_MS = 25,
	BUSY_FROM = 32,               /* ballots in the mempool */
	BUSY_GATHER_MS = 60,          /* a ballot then takes about 200 ms in all */
	PEAK_FROM = 192,
	PEAK_GATHER_MS = 100,
	GATEWAY_GATHER_MS = 3,        /* for the rest of a gateway's burst */
	GATHER_ENOUGH = 256           /* larger batches save little more */
};

/* Handles a finished job, which verified either a block or newly received transactions. */
static void take_job(struct node *n, struct work_job *job, const uint8_t *params)
{
	static const uint8_t none[32];

	if (memcmp(job->block, none, sizeof(none)) != 0) {
		branch_judged(n->branch, job);
		n->tick = true;
		return;
	}
	for (size_t i = 0; i < job->len; i++) {
		struct intake_item *item = job->owner[i];

		if (job->results[i] == ST_OK) {
			branch_learn(n->branch, &job->verdicts[i], job->read[i]);   /* caches the verdict */
			job->read[i] = NULL;
		}
		admit_outcome(n, item, job->results[i], &job->verdicts[i], params);
		free(item);
	}
}

/* Admit a transaction without verifying it again, if a block with it was verified meanwhile. */
static bool is_known(struct node *n, struct intake_item *item)
{
	struct verdict v;

	memcpy(v.id, item->facts.id, sizeof(v.id));
	memcpy(v.params, branch_params_hash(n->branch), sizeof(v.params));
	if (!branch_knows(n->branch, &v))
		return false;
	admit_outcome(n, item, ST_OK, &v, v.params);
	free(item);
	return true;
}

/* How long new transactions wait to form a batch, at the current load. */
static uint64_t gathering_ms(const struct node *n)
{
	size_t pending = pool_count(n->pool);

	if (pending >= PEAK_FROM)
		return PEAK_GATHER_MS;
	if (pending >= BUSY_FROM)
		return BUSY_GATHER_MS;
	return pending >= GATHER_FROM || branch_tip(n->branch)->n_items >= GATHER_FROM ?
	       GATHER_MS : 0;
}

/* The first waiting transaction sets the batch's deadline. */
static void begin_gathering(struct node *n)
{
	if (n->gather_ms == 0 && intake_count(n->intake) > 0)
		n->gather_ms = clock_mono_ms() + gathering_ms(n);
}

void worker_note_submission(struct node *n, uint32_t kiosk)
{
	const uint64_t due_ms = clock_mono_ms() + GATEWAY_GATHER_MS;

	/* Only a gateway has several connections, and so more submissions than this under way. */
	if (asks_count(n->asks, MESSAGE_SUBMIT, kiosk) <= RULE_FLIGHT)
		return;
	begin_gathering(n);
	if (due_ms < n->gather_ms)
		n->gather_ms = due_ms;
}

bool worker_gathers(const struct node *n, uint64_t now_ms)
{
	size_t waiting = intake_count(n->intake);

	return waiting > 0 && waiting < GATHER_ENOUGH && now_ms < n->gather_ms;
}

static bool fill_from_intake(struct node *n, struct work_job *job)
{
	struct intake_item *item;
	size_t bytes = 0;

	while (job->len < NODE_JOB_MAX && bytes < JOB_BYTES_MAX &&
	       work_takes_more(n->manifest, job, bytes) && (item = intake_take(n->intake)) != NULL) {
		if (is_known(n, item))
			continue;
		bytes += item->facts.tx.wire_len;
		job->owner[job->len] = item;
		job->decoded[job->len] = &item->facts.ballot;
		job->txs[job->len++] = item->facts.tx;
	}
	n->gather_ms = 0;
	if (job->len > 0)
		job->params = branch_params(n->branch);
	return job->len > 0;
}

void worker_pump(struct node *n)
{
	struct work_job *job;

	begin_gathering(n);
	while (n->failed == ST_OK) {
		if (work_is_busy(n->work)) {
			if ((job = work_take(n->work)) == NULL)
				return;
			take_job(n, job, n->job_params);
		}
		job = work_job(n->work);
		if (!branch_fill(n->branch, job) &&
		    (worker_gathers(n, clock_mono_ms()) || !fill_from_intake(n, job)))
			return;
		memcpy(n->job_params, job->params->hash, sizeof(n->job_params));
		work_start(n->work);
	}
}
