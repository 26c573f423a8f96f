/*
 * guided_submit.c: submits the USB drive's transactions to the chain, and copies the chain back to
 * the drive (guided.h).
 */
#include "tally-server/node/command/guided.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/desk/submission.h"
#include "common/prompt/answer.h"
#include "common/wire/message.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { ROUNDS = 3 + LIMIT_TRUSTEES };   /* each mix step needs its own round */
enum { CLOSE_GRACE_MIN = 1, WAIT_S = 60, RESULT_MS = 60000, POLL_EVERY_MS = 50, NAME = 32 };
enum { COSIGNATURES_MS = 20000, EXPORT_EVERY_MS = 250 };

/* A batch of transaction files to submit. */
struct submission {
	const struct node_files *node;
	char (*path)[LIMIT_PATH_BYTES];
	const struct person **by;    /* each file's author; NULL for several trustees */
	size_t count;
	size_t cap;
	bool has_opened;             /* this run has already dealt with `open` */
	uint64_t opens;              /* the nodes hold `open` until this time; 0: now */
};

/* Add a transaction to the batch. s is its file on the drive, or NULL if it combines several. */
static enum status pack(void *ctx, const void *tx, size_t len, const struct workflow_file *s)
{
	struct submission *c = ctx;
	char name[NAME];
	enum status st;

	if (c->count == c->cap)
		return ST_LIMIT;
	(void)snprintf(name, sizeof(name), "server-%u-%zu.tx", c->node->workspace->me.number, c->count);
	st = file_join(c->path[c->count], LIMIT_PATH_BYTES, c->node->workspace->home, name);
	if (st == ST_OK)
		st = file_write(c->path[c->count], tx, len, FILE_REPLACE, FILE_PUBLIC);
	if (st == ST_OK) {
		opt.files.word[c->count] = c->path[c->count];
		c->by[c->count] = s == NULL ? NULL :
		                              people_find(&c->node->workspace->people, s->role, s->number);
	}
	c->count += st == ST_OK;
	return st;
}

/* --- approvals ------------------------------------------------------------------------------- */

/*
 * Whether to submit `open` now. Trustees may sign it days before the vote. Running the command
 * counts as the operator's consent. But if the command has stayed running and the election has no
 * opening time, the operator is asked first.
 */
static bool may_open(struct submission *c)
{
	const struct workspace *d = c->node->workspace;
	bool is_now = !c->has_opened;

	if (is_now && d->due.not_before == 0 && opt.flow.stay) {
		talk_say(TALK_OK, "The trustees have agreed to open the polls.");
		if (answer_word(&is_now, "If they are to open now, type [open]. Otherwise press Enter") !=
		    ST_OK || !is_now) {
			talk_say(TALK_WAIT, "The polls have not been opened. When it is time to open them, run "
			         "the same command again.");
			is_now = false;
		}
	}
	if (d->due.not_before > clock_unix_min() && submission_is_held(d, TX_OPEN))
		c->opens = d->due.not_before;
	c->has_opened = true;
	return is_now;
}

static enum status pack_step(struct submission *c)
{
	const struct workspace *d = c->node->workspace;
	const enum tx_type type = submission_step(d);
	char when[CLOCK_TEXT_BYTES];

	if (type == TX_GENESIS || (type == TX_OPEN && !may_open(c)))
		return ST_OK;
	if (d->due.not_before > clock_unix_min() && c->opens == 0) {
		clock_format_here(when, d->due.not_before);
		talk_say(TALK_WAIT, "The trustees have agreed, but the servers will not accept this step "
		         "before %s. Run the same command again then.", when);
		return ST_OK;
	}
	return submission_list_step(d, pack, c);
}

static enum status pack_all(struct submission *c)
{
	const enum status st = submission_list_files(c->node->workspace, pack, c);

	return st == ST_OK && c->count == 0 ? pack_step(c) : st;
}

/* --- submitting ------------------------------------------------------------------------------ */

/* Report a rejected file. Its author must be told: they may have promised a voter a new voting
 * card, for example. */
static void say_refused(const struct person *by, enum status why)
{
	if (by == NULL)
		talk_say(TALK_WAIT, "A file on the USB drive was rejected: %s.", fault_reason(why));
	else
		talk_say(TALK_WAIT, "A file from %s was rejected: %s. Call them now and tell them that it "
		         "had no effect.",
		         by->name, fault_reason(why));
}

static void say_outcome(const struct submission *c, const enum status *said)
{
	const size_t count = c->count;
	const uint64_t opens = c->opens;
	char when[CLOCK_TEXT_BYTES];
	size_t final = 0, waiting = 0;

	for (size_t i = 0; i < count; i++) {
		final += said[i] == ST_OK;
		waiting += said[i] == ST_TIMEOUT;
		if (said[i] != ST_OK && said[i] != ST_TIMEOUT)
			say_refused(c->by[i], said[i]);
	}
	if (final > 0)
		talk_say(TALK_OK,
		         words_count(words_locale(),
		                     "%zu file from the USB drive was accepted.",
		                     "%zu files from the USB drive were accepted.", final), final);
	if (waiting > 0 && opens > 0) {
		clock_format_here(when, opens);
		talk_say(TALK_OK, "The trustees have agreed. The servers will open the polls automatically "
		         "at %s.",
		         when);
		talk_say(TALK_WAIT, "Once the polls are open, run the same command again.");
	} else if (waiting > 0)
		talk_say(TALK_WAIT,
		         words_count(words_locale(),
		                     "%zu file is waiting for other servers, which have not responded "
		                     "yet.",
		                     "%zu files are waiting for other servers, which have not responded "
		                     "yet.", waiting),
		         waiting);
}

static enum status deliver(struct submission *c, struct fault *fault)
{
	enum status *said = alloc_zero(c->count + 1, sizeof(*said));
	enum status st = ST_OK;

	if (said == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	opt.files.count = c->count;
	opt.wait_s = c->opens > 0 ? 0 : WAIT_S;
	if (c->count > 0 && (st = submit_files(said, fault)) == ST_OK)
		say_outcome(c, said);
	for (size_t i = 0; i < c->count; i++)
		(void)unlink(c->path[i]);
	opt.files.count = 0; /* its words point into c */
	free(said);
	return st;
}

static enum status take_chain(const struct node_files *h, struct fault *fault)
{
	const enum status st = export_file(h->chain, fault);

	return st == ST_OK ? workspace_take_chain(h->workspace, h->chain, fault) : st;
}

/* Wait for the result, which the nodes publish automatically after the last decryption share. */
static void await_result(void)
{
	uint64_t begun = clock_mono_ms();
	struct node_status now;

	while (clock_mono_ms() - begun < RESULT_MS && status_ask(&now, NULL) == ST_OK &&
	       now.phase == PHASE_ENDED)
		(void)usleep(POLL_EVERY_MS * 1000);
}

/* Count the voting machines that have not closed. With `says`, also list their names. */
static unsigned int not_closed(const struct workspace *d, bool says)
{
	struct params_device known;
	unsigned int count = 0;

	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++) {
		if (election_device(d->audit.election, k, &known) != ST_OK || !known.known ||
		    election_has_closed(d->audit.election, k))
			continue;
		count++;
		if (says && people_machine(&d->people, k + 1) != NULL)
			talk_say(TALK_LIST, "    %s", people_machine(&d->people, k + 1)->name);
	}
	return count;
}

/* Wait for the voting machines to close. Each first lets its current voter finish. */
static enum status await_machines(const struct node_files *h, struct fault *fault)
{
	struct workspace *d = h->workspace;
	struct node_status now;
	unsigned int left = not_closed(d, false);
	enum status st = ST_OK;

	if (left > 0) {
		talk_say(TALK_WAIT,
		         words_count(words_locale(),
		                     "Waiting for %u voting machine to close:",
		                     "Waiting for %u voting machines to close:", left), left);
		(void)not_closed(d, true);   /* lists their names */
	}
	while (left > 0 && st == ST_OK && clock_unix_min() <= d->due.not_before + CLOSE_GRACE_MIN) {
		(void)fflush(stdout);
		(void)usleep(POLL_EVERY_MS * 1000);
		if (status_ask(&now, NULL) != ST_OK || now.height <= d->chain.height)
			continue;
		st = take_chain(h, fault);
		left = st == ST_OK ? not_closed(d, false) : left;
	}
	if (st == ST_OK && left > 0) {
		talk_say(TALK_WAIT,
		         words_count(words_locale(),
		                     "%u voting machine has not closed. Votes that it has not sent would "
		                     "be lost. Call the poll workers there, then run the same command "
		                     "again.",
		                     "%u voting machines have not closed. Votes that they have not sent "
		                     "would be lost. Call the poll workers there, then run the same "
		                     "command again.", left), left);
		(void)not_closed(d, true);
	} else if (st == ST_OK)
		talk_say(TALK_OK, "All voting machines have closed.");
	return st;
}

static enum status fetch(const struct node_files *h, struct fault *fault)
{
	enum status st = take_chain(h, fault);

	if (st == ST_OK && h->workspace->due.act == DUE_RESULT && h->workspace->due.need == 0) {
		await_result();
		st = take_chain(h, fault);
	}
	return st == ST_OK && h->workspace->due.act == DUE_END ? await_machines(h, fault) : st;
}

/* Nodes cosign the end of voting and the result only after the block is final (protocol.md 9.4), so
 * the first export lacks cosignatures. Wait for those of all connected nodes: without them,
 * trustees must compare digests, and a spare key cannot decrypt. */
static enum status await_cosignatures(const struct node_files *h, struct fault *fault)
{
	const struct audit *a = &h->workspace->audit;
	const enum election_phase phase = election_phase(a->election);
	const enum cosigned_head head = phase == PHASE_FINAL ? COSIGNED_RESULT : COSIGNED_END;
	const uint64_t begun = clock_mono_ms();
	struct node_status now;
	enum status st = ST_OK;

	if (phase != PHASE_ENDED && phase != PHASE_FINAL)
		return ST_OK;
	while (st == ST_OK && clock_mono_ms() - begun < COSIGNATURES_MS &&
	       status_ask(&now, NULL) == ST_OK && audit_cosigners(a, head) < now.peers + 1) {
		(void)usleep(EXPORT_EVERY_MS * 1000);
		st = take_chain(h, fault);
	}
	return st;
}

enum status server_submit(const struct node_files *h, struct fault *fault)
{
	const enum election_phase before = election_phase(h->workspace->audit.election);
	struct submission c = { .node = h, .cap = h->workspace->files.count + 1 };
	enum status st = ST_OK;

	if (c.cap > SUBMIT_FILES_MAX)
		c.cap = SUBMIT_FILES_MAX;
	c.path = alloc_zero(c.cap, sizeof(*c.path));
	c.by = alloc_zero(c.cap, sizeof(void *));
	if (c.path == NULL || c.by == NULL) {
		free(c.path);
		free(c.by);
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	}
	for (unsigned int i = 0; i < ROUNDS && st == ST_OK && (i == 0 || c.count > 0); i++) {
		c.count = 0;
		if ((st = pack_all(&c)) != ST_OK)
			(void)fault_set(fault, st, "the files on the USB drive cannot be prepared for the "
			                "server: %s", fault_reason(st));
		else if ((i == 0 || c.count > 0) && (st = deliver(&c, fault)) == ST_OK)
			st = fetch(h, fault);
	}
	free(c.path);
	free(c.by);
	if (st == ST_OK && election_phase(h->workspace->audit.election) != before)
		st = await_cosignatures(h, fault);
	return st;
}
