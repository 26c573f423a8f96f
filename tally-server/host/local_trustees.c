/*
 * local_trustees.c: runs tally-trustee for the keys on this machine, and submits what it writes.
 */
#include "tally-server/host/local_trustees.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/office/auto_record.h"
#include "common/office/due.h"
#include "tally-server/host/nodes.h"
#include "tally-server/host/program.h"
#include "tally-server/host/proposals.h"

#include <string.h>

enum { EXPORT_AGAIN_MS = 5000 };

/* Runs a command of tally-trustee with this trustee's key.  `more` has at most eight arguments.
 * ST_AGAIN: an automatic trustee waits, or has asked the operator. */
static enum status run_as(const struct conductor *c, unsigned int trustee, const char *command,
                          const char *const more[], struct fault *fault)
{
	const struct conductor_trustee *t = &c->trustee[trustee];
	const bool is_automatic = strcmp(command, "auto") == 0;
	const char *argv[16] = { "tally-trustee", command, "--key", t->key };
	size_t count = 4;
	enum status st;
	int code;

	if (t->passphrase == NULL)
		argv[count++] = "--passphrase-file=" LAYOUT_PASSPHRASE;
	if (is_automatic && c->is_meeting)
		argv[count++] = "--meeting";
	for (size_t i = 0; more[i] != NULL; i++)
		argv[count++] = more[i];
	st = program_run_for_code(&c->dir.work, &code, t->passphrase, argv, fault);
	return is_automatic && (code == CLI_TEMPORARY || code == CLI_UNSURE) ? ST_AGAIN : st;
}

static enum status run_task(const struct conductor *c, unsigned int trustee, enum task task,
                            const char *out, struct fault *fault)
{
	const char *name = conductor_task_name(task);
	const char *input = task == TASK_SIGN ? "--manifest=" LAYOUT_MANIFEST :
	                                        "--archive=" LAYOUT_ARCHIVE;

	/* At a meeting, a decision may concern an earlier round than the key's last. */
	if (c->automatic != NULL)
		return run_as(c, trustee, "auto",
		              ARGV(name, input, "--out", out,
		                   task != TASK_APPROVE ? NULL : "--proposal=" LAYOUT_PROPOSAL,
		                   c->is_meeting ? "--fingerprint" : NULL, c->fingerprint), fault);
	return run_as(c, trustee, task == TASK_SIGN ? "sign-genesis" : name,
	              ARGV("--yes", input, "--out", out, task != TASK_APPROVE ? NULL : LAYOUT_PROPOSAL),
	              fault);
}

static enum status make_card(const struct conductor *c, unsigned int trustee, struct fault *fault)
{
	const struct dir *work = &c->dir.work;
	char address[NODES_ADDRESS], name[TRUSTEE_NAME_BYTES + 8];
	enum status st = ST_OK;

	if (!dir_has(work, LAYOUT_KEYS_MADE))
		return ST_OK;
	(void)dir_get(work, address, sizeof(address), layout_name(NODE_ADDRESS, trustee).text);
	(void)snprintf(name, sizeof(name), "--name=%s", c->trustee[trustee].name);
	if (!dir_has(work, c->trustee[trustee].key))
		st = run_as(c, trustee, "keygen", ARGV(NULL), fault);
	if (st != ST_OK)
		return st;
	return run_as(c, trustee, "card", ARGV(name, "--address", address, "--node",
	                                       layout_name(NODE_PUBLIC_KEYS, trustee).text, "--out",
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

static enum status act(const struct conductor *c, unsigned int trustee, enum task task,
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
	const char *names[LIMIT_TRUSTEES];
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
	return answers < due.need && !dir_has(&c->dir.work, LAYOUT_PROPOSAL);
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

enum status local_trustees_act(struct conductor *c, struct fault *fault)
{
	unsigned int answered[LIMIT_TRUSTEES];
	size_t count = 0;
	enum status st = ST_OK;

	if (c->automatic != NULL && !c->is_meeting && c->chain.election != NULL)
		st = auto_record_tick(dir_path(&c->dir.work, c->automatic).text, c->chain.election,
		                      clock_unix_min(), fault);
	for (unsigned int i = 0; st == ST_OK && i < c->trustees; i++) {
		const bool may_act = c->trustee[i].key[0] != '\0' && !c->trustee[i].is_paused;
		const enum task task = may_act ? conductor_task(c, i) : TASK_WAIT;

		if (!is_needed(c, task, count) || awaits_operator(c, task))
			continue;
		if ((st = act(c, i, task, fault)) == ST_OK) {
			if (task == TASK_CEREMONY || task == TASK_DECRYPT)
				answered[count++] = i;
			conductor_note_change(c, CHANGED_UPLOADS);
		} else if (st == ST_AGAIN && task == TASK_DECRYPT &&
		           clock_mono_ms() >= c->exported_ms + EXPORT_AGAIN_MS) {
			c->height[0] = '\0';   /* a cosignature may be missing from the last export */
		}
	}
	if (st != ST_OK && st != ST_AGAIN)
		return st;
	return count == 0 ? ST_OK : submit_answers(c, answered, count, fault);
}

enum status local_trustees_erase(const struct conductor *c, struct fault *fault)
{
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < c->trustees; i++)
		if (c->trustee[i].key[0] != '\0')
			st = run_as(c, i, "auto", ARGV("erase", "--archive=" LAYOUT_ARCHIVE), fault);
	return st;
}
