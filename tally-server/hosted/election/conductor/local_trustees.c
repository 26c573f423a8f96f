/*
 * local_trustees.c: runs tally-trustee for the keys on this machine, and submits what it writes.
 */
#include "tally-server/hosted/election/conductor/local_trustees.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/office/auto_record.h"
#include "common/office/due.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/conductor/proposals.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

enum { EXPORT_AGAIN_MS = 5000 };

/* Runs `tally-trustee auto` for an election with partners, and keeps its answer.  Every answer but
 * yes gives ST_AGAIN. */
static enum status run_for_verdict(struct conductor *c, const char *const argv[],
                                   struct fault *fault)
{
	struct conductor_verdict *v = &c->verdict;
	const int code = program_capture(&c->dir.work, STATE_VERDICT, argv);
	char output[DIR_TEXT];
	const char *clause = dir_get(&c->dir.work, output, sizeof(output), STATE_VERDICT) ?
	                     strstr(output, "clause=") : NULL;

	v->answer = clause == NULL ? AUTO_YES : code == CLI_TEMPORARY ? AUTO_WAIT :
	            code == CLI_UNSURE ? AUTO_ASK : AUTO_NEVER;
	clause = clause == NULL ? "" : clause + strlen("clause=");
	(void)snprintf(v->clause, sizeof(v->clause), "%.*s", (int)strcspn(clause, "\n"), clause);
	if (code == CLI_YES)
		return ST_OK;
	(void)fault_set(fault, ST_IO, "%s %s did not work", argv[0], argv[1]);
	(void)program_explain(&c->dir.work, STATE_VERDICT, argv[0], 0, fault);
	memcpy(v->reason, fault->what, sizeof(v->reason));
	return v->answer == AUTO_YES ? ST_IO : ST_AGAIN;
}

/* Runs a command of tally-trustee with this trustee's key.  `more` has at most eight arguments.
 * ST_AGAIN: an automatic trustee waits, or has asked the operator. */
static enum status run_as(struct conductor *c, unsigned int trustee, const char *command,
                          const char *const more[], struct fault *fault)
{
	const struct conductor_trustee *t = &c->trustee[trustee];
	const bool is_automatic = strcmp(command, "auto") == 0;
	const struct layout_name request = layout_name(TRUSTEE_APPROVAL, 0);
	const char *argv[20] = { "tally-trustee", command, "--key", t->key };
	size_t count = 4;
	enum status st;
	int code;

	if (t->passphrase == NULL)
		argv[count++] = "--passphrase-file=" LAYOUT_PASSPHRASE;
	if (is_automatic && c->is_meeting)
		argv[count++] = "--meeting";
	if (is_automatic && dir_number(&c->dir.work, LOCAL_TRUSTEES_STRICT) != 0)
		argv[count++] = "--strict-minimum";
	if (is_automatic && c->has_partners)
		argv[count++] = "--offer=" LAYOUT_AUTOMATIC_OFFER;
	if (is_automatic && c->own != 0 && dir_has(&c->dir.work, request.text)) {
		argv[count++] = "--request";
		argv[count++] = request.text;
	}
	for (size_t i = 0; more[i] != NULL; i++)
		argv[count++] = more[i];
	if (is_automatic && c->has_partners)
		return run_for_verdict(c, argv, fault);
	st = program_run_for_code(&c->dir.work, &code, t->passphrase, argv, fault);
	return is_automatic && (code == CLI_TEMPORARY || code == CLI_UNSURE) ? ST_AGAIN : st;
}

static enum status run_task(struct conductor *c, unsigned int trustee, enum task task,
                            const char *out, struct fault *fault)
{
	const char *name = conductor_task_name(task);
	const char *input = task == TASK_SIGN ? "--manifest=" LAYOUT_MANIFEST :
	                                        "--archive=" LAYOUT_ARCHIVE;

	/* At a meeting, one key serves all rounds, so the round's fingerprint is passed too. */
	if (c->automatic != NULL)
		return run_as(c, trustee, "auto",
		              ARGV(name, input, "--out", out,
		                   task != TASK_APPROVE ? NULL : "--proposal=" LAYOUT_PROPOSAL,
		                   c->is_meeting ? "--fingerprint" : NULL, c->fingerprint), fault);
	return run_as(c, trustee, task == TASK_SIGN ? "sign-genesis" : name,
	              ARGV("--yes", input, "--out", out, task != TASK_APPROVE ? NULL : LAYOUT_PROPOSAL),
	              fault);
}

static enum status make_card(struct conductor *c, unsigned int trustee, struct fault *fault)
{
	const struct dir *work = &c->dir.work;
	const unsigned int node = conductor_node_of(c, trustee);
	char address[NODES_ADDRESS], name[TRUSTEE_NAME_BYTES + 8];
	enum status st = ST_OK;

	if (!dir_has(work, LAYOUT_KEYS_MADE))
		return ST_OK;
	(void)dir_get(work, address, sizeof(address), layout_name(NODE_ADDRESS, node).text);
	(void)snprintf(name, sizeof(name), "--name=%s", c->trustee[trustee].name);
	if (!dir_has(work, c->trustee[trustee].key))
		st = run_as(c, trustee, "keygen", ARGV(NULL), fault);
	if (st != ST_OK)
		return st;
	return run_as(c, trustee, "card", ARGV(name, "--address", address, "--node",
	                                       layout_name(NODE_PUBLIC_KEYS, node).text, "--out",
	                                       layout_name(TRUSTEE_CARD, trustee).text), fault);
}

/* Returns the name of a trustee's nth transaction file. One run of tally-trustee can write several:
 * NAME, then NAME.2 and so on for the mix steps. */
static struct layout_name answer_name(unsigned int trustee, unsigned int number)
{
	struct layout_name name = layout_name(TRUSTEE_ANSWER, trustee);

	if (number > 1)
		(void)snprintf(name.text, sizeof(name.text), "%.32s.%u",
		               layout_name(TRUSTEE_ANSWER, trustee).text, number);
	return name;
}

static enum status act(struct conductor *c, unsigned int trustee, enum task task,
                       struct fault *fault)
{
	switch (task) {
	case TASK_CARD:
		return make_card(c, trustee, fault);
	case TASK_SIGN:
		return run_task(c, trustee, task, layout_name(TRUSTEE_SIGNATURE, trustee).text, fault);
	case TASK_APPROVE:
		return run_task(c, trustee, task, layout_name(TRUSTEE_APPROVAL, trustee).text, fault);
	case TASK_CEREMONY:
	case TASK_DECRYPT:
		for (unsigned int i = 1; dir_remove(&c->dir.work, answer_name(trustee, i).text); i++)
			continue;
		return run_task(c, trustee, task, answer_name(trustee, 1).text, fault);
	case TASK_WAIT:
	case TASK_DONE:
		break;
	}
	return ST_OK;
}

/* Submits the transactions that these trustees wrote. The first one of each trustee goes into a
 * single batch, because every submission waits until it is final. */
static enum status submit_answers(struct conductor *c, const unsigned int *trustees, size_t count,
                                  struct fault *fault)
{
	struct layout_name first[LIMIT_TRUSTEES];
	const char *names[LIMIT_TRUSTEES] = { NULL };
	enum status st;

	for (size_t i = 0; i < count; i++) {
		first[i] = answer_name(trustees[i], 1);
		names[i] = first[i].text;
	}
	st = nodes_submit_all(&c->dir.work, names, count, fault);
	for (size_t i = 0; i < count; i++)
		for (unsigned int k = 2;
		     st == ST_OK && dir_has(&c->dir.work, answer_name(trustees[i], k).text); k++)
			st = nodes_submit(&c->dir.work, answer_name(trustees[i], k).text, fault);
	return st == ST_OK ? conductor_refresh(c, fault) : st;
}

static bool is_needed(const struct conductor *c, enum task task, size_t answers)
{
	struct due due;

	if (task == TASK_APPROVE)
		return !proposal_is_approved(c);
	if (task != TASK_DECRYPT)
		return task != TASK_WAIT;
	due_of(&due, c->chain.election);
	/* A pending proposal may cancel the count, or name other mixers. */
	return answers < due.need && (c->has_partners || !dir_has(&c->dir.work, LAYOUT_PROPOSAL));
}

/* True if the task must wait because the automatic trustee has asked the server's operator a
 * question. Making the public-key file and approving proposals other than `open` never wait. */
static bool awaits_operator(const struct conductor *c, enum task task)
{
	const char *step = task == TASK_APPROVE ? proposal_pending(c) : NULL;
	struct auto_question q;

	return c->automatic != NULL && task != TASK_CARD &&
	       (step == NULL || strcmp(step, tx_type_name(TX_OPEN)) == 0) &&
	       auto_record_pending(&q, dir_path(&c->dir.work, c->automatic).text);
}

static void hash_file(struct hash *h, const struct conductor *c, const char *name)
{
	uint8_t *bytes = NULL;
	size_t len;

	if (dir_read(&c->dir.work, name, &bytes, &len, PROPOSAL_BYTES_MAX) == ST_OK)
		hash_field(h, bytes, len);
	free(bytes);
}

/*
 * With partners, a trustee may wait for days, and its question may become moot.  So it is asked
 * again once a minute, or when anything changes that its answer depends on.  The answer and the
 * question are withdrawn when the task changes.  *is_unchanged: asking again is pointless.
 */
static enum status follow_verdict(struct conductor *c, bool *is_unchanged, enum task task,
                                  struct fault *fault)
{
	const struct path folder = dir_path(&c->dir.work, c->automatic);
	struct conductor_verdict *v = &c->verdict, next = { .answer = AUTO_YES };
	const bool is_first = mem_is_zero(v->subject, sizeof(v->subject));
	struct auto_question q;
	char state[2 * HEIGHT_TEXT];
	struct hash h;

	hash256_purpose(&h, "task");
	hash_field_text(&h, conductor_task_name(task));
	if (task == TASK_APPROVE)
		hash_file(&h, c, LAYOUT_PROPOSAL);
	hash256_final(&h, next.subject);
	(void)snprintf(state, sizeof(state), "%llu %llu %x %d", (unsigned long long)clock_unix_min(),
	               (unsigned long long)c->chain.blocks, c->chain.cosigned[COSIGNED_END - 1],
	               auto_record_pending(&q, folder.text));
	hash256_purpose(&h, "inputs");
	hash_field_text(&h, state);
	hash_file(&h, c, LAYOUT_AUTOMATIC_OFFER);
	hash_file(&h, c, layout_name(TRUSTEE_APPROVAL, 0).text);
	hash256_final(&h, next.inputs);
	*is_unchanged = false;
	if (memcmp(next.subject, v->subject, sizeof(v->subject)) != 0) {
		*v = next;
		return is_first && task != TASK_WAIT ? ST_OK : auto_record_ask(folder.text, NULL, fault);
	}
	*is_unchanged = v->answer != AUTO_YES && memcmp(next.inputs, v->inputs, sizeof(v->inputs)) == 0;
	memcpy(v->inputs, next.inputs, sizeof(v->inputs));
	return ST_OK;
}

/* Sets *task to what this machine has the trustee do now. */
static enum status choose_task(struct conductor *c, enum task *task, unsigned int trustee,
                               size_t answers, struct fault *fault)
{
	bool must_wait = false;
	enum status st = ST_OK;

	*task = TASK_WAIT;
	if (c->trustee[trustee].key[0] == '\0')
		return ST_OK;
	if (!c->trustee[trustee].is_paused && is_needed(c, conductor_task(c, trustee), answers))
		*task = conductor_task(c, trustee);
	if (c->has_partners)
		st = follow_verdict(c, &must_wait, *task, fault);
	else
		must_wait = awaits_operator(c, *task);
	/* During a stall, the node still holds the trustee's last answer. */
	if (must_wait ||
	    ((*task == TASK_CEREMONY || *task == TASK_DECRYPT) && nodes_are_stalled(&c->dir.work)))
		*task = TASK_WAIT;
	return st;
}

struct job {
	struct conductor *c;
	unsigned int trustee;
	enum task task;
	enum status st;
	struct fault fault;
	pthread_t thread;
	bool has_thread;
};

/* Without partners, `act` only reads the conductor, and writes only its own trustee's files. */
static void *run_job(void *arg)
{
	struct job *j = arg;

	j->st = act(j->c, j->trustee, j->task, &j->fault);
	return NULL;
}

static enum status act_together(struct conductor *c, struct fault *fault)
{
	struct job job[LIMIT_TRUSTEES];
	unsigned int answered[LIMIT_TRUSTEES];
	size_t jobs = 0, count = 0;
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < c->trustees; i++) {
		job[jobs] = (struct job){ .c = c, .trustee = i };
		st = choose_task(c, &job[jobs].task, i, jobs, fault);
		if (job[jobs].task != TASK_WAIT && (job[jobs].task != TASK_APPROVE || jobs < c->threshold))
			jobs++;
	}
	for (struct job *j = job; j < job + jobs; j++)
		if (!(j->has_thread = pthread_create(&j->thread, NULL, run_job, j) == 0))
			(void)run_job(j);
	for (struct job *j = job; j < job + jobs; j++) {
		if (j->has_thread)
			(void)pthread_join(j->thread, NULL);
		if (j->st == ST_OK && (j->task == TASK_CEREMONY || j->task == TASK_DECRYPT))
			answered[count++] = j->trustee;
		if (j->st == ST_OK) {
			conductor_note_change(c, CHANGED_UPLOADS);
		} else if (j->st == ST_AGAIN) {
			if (clock_mono_ms() < c->grown_ms + EXPORT_AGAIN_MS)
				c->exported_ms = 0;   /* a cosignature may be missing from the last export */
		} else {
			st = j->st;
			*fault = j->fault;
		}
	}
	return st != ST_OK || count == 0 ? st : submit_answers(c, answered, count, fault);
}

enum status local_trustees_act(struct conductor *c, struct fault *fault)
{
	unsigned int answered[LIMIT_TRUSTEES];
	size_t count = 0;
	enum status st = ST_OK;

	if (!c->is_meeting && c->automatic != NULL && c->chain.election != NULL)
		st = auto_record_tick(dir_path(&c->dir.work, c->automatic).text, c->chain.election,
		                      clock_unix_min(), fault);
	if (st == ST_OK && conductor_is_hurried(c))
		return act_together(c, fault);
	for (unsigned int i = 0; st == ST_OK && i < c->trustees; i++) {
		enum task task;

		if ((st = choose_task(c, &task, i, count, fault)) != ST_OK || task == TASK_WAIT)
			continue;
		if ((st = act(c, i, task, fault)) == ST_OK) {
			if (task == TASK_CEREMONY || task == TASK_DECRYPT)
				answered[count++] = i;
			conductor_note_change(c, CHANGED_UPLOADS);
		} else if (st == ST_AGAIN && task == TASK_DECRYPT &&
		           (c->has_partners || clock_mono_ms() >= c->exported_ms + EXPORT_AGAIN_MS)) {
			c->height[0] = '\0';   /* a cosignature may be missing from the last export */
		}
	}
	if (st != ST_OK && st != ST_AGAIN)
		return st;
	return count == 0 ? ST_OK : submit_answers(c, answered, count, fault);
}

enum status local_trustees_erase(struct conductor *c, struct fault *fault)
{
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < c->trustees; i++)
		if (c->trustee[i].key[0] != '\0')
			st = run_as(c, i, "auto", ARGV("erase", "--archive=" LAYOUT_ARCHIVE), fault);
	return st;
}
