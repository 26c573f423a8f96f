/*
 * server.c: tends a trustee's node (service_impl.h).  It has tally-server start the node and submit
 * the others' transactions, brings in the node's new blocks, and has the trustee's own program
 * verify them during the vote.
 */
#include "tally-server/join/service/service_impl.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "common/desk/kept_chain.h"
#include "common/desk/submission.h"
#include "common/net/ports.h"
#include "crypto/hash.h"
#include "tally-server/join/replace.h"
#include "tally-server/join/service/export.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/param.h>
#include <sys/wait.h>
#include <unistd.h>

#define SERVER_LOG "work/server.log"
#define BATCH_FOLDER "work/batch"

enum { BATCH_MAX = 1024, BATCH_WORDS = 4 };
enum { LOOK_FIRST_MS = 4, LOOK_LAST_MS = 4000, HELD_MS = 128, VOTING_MAX_MS = 10000 };

enum job { JOB_START, JOB_SUBMIT, JOB_CHECK };

/* A service has one node. */
static struct {
	enum job job;                 /* of v->server */
	bool is_doubted;              /* it did not take a batch, and may not be answering */
	uint64_t start_ms;            /* no start before this */
	uint8_t batch[HASH256_BYTES]; /* the last that was submitted */
	struct node_export export;
	uint64_t look_ms, look_gap_ms, exported_ms, rests_ms;
	struct fault export_trouble;
	pid_t precheck;
	uint64_t prechecked; /* the archive's size then */
} node;

static enum status run_server(pid_t *pid, const struct member *m, const char *const *argv,
                              struct fault *fault)
{
	const struct member_path log = member_path(m, SERVER_LOG);
	enum status st;

	(void)unlink(log.text);
	st = subprocess_start(pid, &(struct subprocess){
								   .argv = argv,
								   .is_sibling = true,
								   .input = SUBPROCESS_NULL,
								   .output.file = log.text,
								   .error = SUBPROCESS_FD(STDOUT_FILENO),
								   .group = SUBPROCESS_OWN_GROUP,
								   .orphan_signal = SIGKILL,
							   });
	return st == ST_OK ? ST_OK : member_not_started("tally-server", st, fault);
}

static void run_job(struct service *v, enum job job, const char *const *argv)
{
	node.job = job;
	if (run_server(&v->server, v->member, argv, &v->server_trouble) != ST_OK)
		v->server_rests_ms = clock_mono_ms() + RESTART_MS;
}

static struct member_path node_file(const struct member *m, const char *end)
{
	char name[64];

	(void)snprintf(name, sizeof(name), "server-%u.%s", m->slot, end);
	return member_home_file(m, PROGRAM_SERVER, name);
}

/* --- starting the node ----------------------------------------------------------------------- */

static bool has_published_address(const struct snapshot *s)
{
	const struct workflow_file *f = file_set_find(&s->workspace.files, WORKFLOW_FILE_SERVER,
	                                              PERSON_SERVER, s->member->slot);
	char address[ADDRESS_TEXT_MAX + 1];

	address_format(address, &s->member->address);
	return f != NULL && f->len > strlen(address) + 1 && f->bytes[strlen(address)] == '\n' &&
	       memcmp(f->bytes, address, strlen(address)) == 0;
}

/* The file is opened for reading, because closing it would otherwise look like the node's end. */
static bool is_node_running(const struct member *m)
{
	const int fd = open(node_file(m, "data/lock").text, O_RDONLY | O_CLOEXEC);
	const bool is_locked = fd >= 0 && flock(fd, LOCK_SH | LOCK_NB) != 0;

	(void)close(fd);
	return is_locked;
}

static bool needs_start(const struct snapshot *s)
{
	const struct workspace *d = &s->workspace;

	if (!d->has_chain)
		return !has_published_address(s);
	return !is_node_running(s->member) ||
	       (d->chain.height == 0 && file_set_find(&d->files, WORKFLOW_FILE_STARTED, PERSON_SERVER,
	                                              s->member->slot) == NULL);
}

/* Publishes that the node has lost its logs.  If they are missing, it starts only once the others
 * have had time to hear of that.  Other damage shows when it opens them.  A replacement's node
 * always begins without logs, and has its notice instead. */
static void report_lost_log(struct service *v)
{
	const struct member *m = v->member;
	const bool is_missing = file_is_there(node_file(m, "key.elections").text) &&
	                        !file_is_there(node_file(m, "data/votes.log").text);

	if ((!is_missing && !file_is_there(node_file(m, "data/amnesia").text)) ||
	    (replacement_own_flags(m) & KEY_HAS_LOST_LOG) != 0 ||
	    file_is_there(member_path(m, MEMBER_NOTICE).text))
		return;
	(void)member_written(m, replacement_set_flag(m, KEY_HAS_LOST_LOG, true), &v->server_trouble);
	node.start_ms = clock_mono_ms() + RESTART_MS;
}

/* Before the node's first start, the exchange process has to give up the ports that it tested. */
static void await_ports(const struct member *m)
{
	for (int waited = 0; waited < RESTART_MS && !file_is_there(node_file(m, "data").text) &&
	                     !ports_are_free(m->address.base, ADDRESS_PORTS);
	     waited += POLL_MS)
		(void)usleep(POLL_MS * 1000);
}

static void start_node(struct service *v)
{
	export_close(&node.export);
	if (v->now->workspace.has_chain) {
		await_ports(v->member);
		node.start_ms = clock_mono_ms() + RESTART_MS;
	}
	run_job(v, JOB_START, ARGV("tally-server", "joined", "--member", v->member->dir));
}

/* --- submitting ------------------------------------------------------------------------------ */

struct tx_batch {
	const struct member *member;
	struct hash hash;
	size_t count;
	const char **paths; /* NULL if it is only hashed */
};

/* The files are not synced, because they are written again after a restart. */
static enum status add_to_batch(void *ctx, const void *tx, size_t len,
                                const struct workflow_file *from)
{
	struct tx_batch *b = ctx;
	FILE *file;
	bool is_written;

	(void)from;
	if (b->count == BATCH_MAX)
		return ST_OK; /* it goes with the next batch */
	if (b->paths == NULL) {
		hash_field(&b->hash, tx, len);
		b->count++;
		return ST_OK;
	}
	if ((b->paths[b->count] = strdup(member_path(b->member, BATCH_FOLDER "/%zu", b->count).text)) ==
	    NULL)
		return ST_NO_MEMORY;
	if ((file = fopen(b->paths[b->count++], "wbe")) == NULL)
		return ST_IO;
	is_written = fwrite(tx, 1, len, file) == len;
	return fclose(file) == 0 && is_written ? ST_OK : ST_IO;
}

static enum status list_batch(struct tx_batch *b, const struct workspace *d)
{
	const enum tx_type step = submission_step(d);
	const enum status st = submission_list_files(d, add_to_batch, b);

	return st == ST_OK && b->count == 0 && step != TX_GENESIS &&
	               (d->due.not_before <= clock_unix_min() || submission_is_held(d, step)) ?
	           submission_list_step(d, add_to_batch, b) :
	           st;
}

static void submit(struct service *v)
{
	const struct member_path config = node_file(v->member, "ini");
	const char *argv[BATCH_WORDS + BATCH_MAX + 1] = { "tally-server", "submit", "--config",
		                                              config.text };
	struct tx_batch b = { .member = v->member, .paths = argv + BATCH_WORDS };
	enum status st = member_make_folder(member_path(v->member, BATCH_FOLDER).text);

	if (st == ST_OK && (st = list_batch(&b, &v->now->workspace)) == ST_OK)
		run_job(v, JOB_SUBMIT, argv);
	(void)member_written(v->member, st, &v->server_trouble);
	for (size_t i = 0; i < b.count; i++)
		free((void *)(uintptr_t)b.paths[i]);
}

static void remove_batch(const struct member *m)
{
	for (size_t i = 0; unlink(member_path(m, BATCH_FOLDER "/%zu", i).text) == 0; i++)
		continue;
}

/* A number that grows whenever a bundle or the chain does. */
static uint64_t inputs_of(const struct snapshot *s)
{
	uint64_t sum = s->workspace.chain.height;

	for (size_t i = 0; i < SLOTS; i++)
		sum += s->held.bundle[i].version;
	return sum;
}

/* Submits a batch at once, and again every PENDING_MS for as long as it stays the same. */
static void submit_if_due(struct service *v)
{
	const struct workspace *d = &v->now->workspace;
	const bool is_late = clock_mono_ms() >= v->server_at_ms;
	struct tx_batch b = { .member = v->member };
	uint8_t hash[HASH256_BYTES];

	if (!is_late && inputs_of(v->now) == v->server_saw)
		return;
	v->server_saw = inputs_of(v->now);
	hash256_init(&b.hash);
	if (list_batch(&b, d) != ST_OK)
		b.count = 0;
	hash256_final(&b.hash, hash);
	if (!is_late && (b.count == 0 || memcmp(hash, node.batch, sizeof(hash)) == 0))
		return;
	v->server_at_ms = clock_mono_ms() + PENDING_MS;
	if (b.count > 0) {
		memcpy(node.batch, hash, sizeof(hash));
		submit(v);
	}
}

/* --- the node's blocks ----------------------------------------------------------------------- */

static bool is_only_voting(const struct workspace *d)
{
	return d->due.act == DUE_CLOSE && !turn_has_pending_tx(d) && submission_step(d) == TX_GENESIS;
}

static void watch_node(struct service *v)
{
	(void)inotify_add_watch(v->node_files, node_file(v->member, "data/chain.db-wal").text,
	                        IN_MODIFY);
	/* The node closes this file when it ends. */
	(void)inotify_add_watch(v->node_files, node_file(v->member, "data/lock").text, IN_CLOSE_WRITE);
}

static void refuse_export(const struct member *m)
{
	node.export_trouble = (struct fault){ .st = ST_OK };
	(void)fault_set(&node.export_trouble, ST_IO, "your server has a problem");
	fault_why(&node.export_trouble, "%s cannot be read", node_file(m, "data/chain.db").text);
	fault_next(&node.export_trouble, "The reason is at the end of the log file %s",
	           node_file(m, "log").text);
	node.rests_ms = clock_mono_ms() + PENDING_MS;
}

/* The last export has been verified and stored meanwhile.  Votes are collected for a while, and for
 * longer if that was slow. */
static void note_export(const struct snapshot *s)
{
	const uint64_t took_ms = clock_mono_ms() - node.exported_ms;

	node.exported_ms = 0;
	node.export_trouble.st = ST_OK;
	node.rests_ms = clock_mono_ms() + MIN(VOTING_MS + 4 * took_ms, VOTING_MAX_MS);
	if (s->arrivals.is_refused[ARRIVAL_OF_NODE])
		refuse_export(s->member);
}

/* The node's write is seen before it is committed, so the store is looked at again, at doubling
 * intervals.  Returns the time of the next look. */
static uint64_t follow_node(struct service *v)
{
	const uint64_t now_ms = clock_mono_ms();
	enum status st;

	if (node.exported_ms != 0)
		note_export(v->now);
	if (now_ms < node.rests_ms &&
	    (is_only_voting(&v->now->workspace) || node.export_trouble.st != ST_OK))
		return node.rests_ms;
	if (v->has_node_changed && node.look_gap_ms > LOOK_FIRST_MS) {
		node.look_gap_ms = LOOK_FIRST_MS;
		node.look_ms = MIN(node.look_ms, now_ms + LOOK_FIRST_MS);
	}
	if (now_ms < node.look_ms)
		return node.look_ms;
	v->has_node_changed = false;
	watch_node(v);
	(void)folder_drain(v->node_files);
	st = export_news(&node.export, v->now, node_file(v->member, "data/chain.db").text);
	node.exported_ms = st == ST_OK ? now_ms : 0;
	node.look_gap_ms = MIN(2 * MAX(node.look_gap_ms, LOOK_FIRST_MS),
	                       st == ST_NOT_FOUND ? PENDING_MS : HELD_MS);
	if (st != ST_OK && st != ST_NOT_FOUND && st != ST_AGAIN && v->server == 0)
		refuse_export(v->member);
	else if (st == ST_NOT_FOUND)
		node.export_trouble.st = ST_OK;
	if (node.look_gap_ms > LOOK_LAST_MS)
		export_close(&node.export);
	return node.look_ms = now_ms + node.look_gap_ms;
}

/* The trustee's program has a verification cache of its own.  Each run reads the whole archive, so
 * it runs only when the archive has grown by a share, a little more than the cache needs. */
static void precheck(const struct snapshot *s)
{
	const struct workspace *d = &s->workspace;

	if (d->params->phase != PHASE_OPEN ||
	    d->chain.size < node.prechecked + node.prechecked / (AUDIT_CACHE_SHARE - 2) +
	                        2 * (uint64_t)KEPT_CACHE_BYTES ||
	    (node.precheck != 0 && waitpid(node.precheck, NULL, WNOHANG) == 0))
		return;
	node.prechecked = d->chain.size;
	/* After a failure, the trustee's program verifies more at the close. */
	(void)!subprocess_start(&node.precheck,
	                        &(struct subprocess){
								.argv = ARGV("tally-trustee", "precheck",
	                                         member_path(s->member, MEMBER_ARCHIVE).text),
								.is_sibling = true,
								.input = SUBPROCESS_NULL,
								.orphan_signal = SIGKILL,
								.group = SUBPROCESS_OWN_GROUP,
							});
}

/* --- the service's part ---------------------------------------------------------------------- */

/* Starts tally-server if it has something to do.  Returns when it may next have. */
static uint64_t tend_job(struct service *v)
{
	const struct snapshot *s = v->now;

	if (v->server == 0 && clock_mono_ms() >= v->server_rests_ms) {
		const bool starts = needs_start(s);

		if (starts && !replace_is_ruled_out(s))
			return UINT64_MAX;
		report_lost_log(v);
		if (starts && clock_mono_ms() < node.start_ms)
			return node.start_ms;
		if (starts)
			start_node(v);
		else if (!s->workspace.has_chain)
			return UINT64_MAX;
		else if (node.is_doubted)
			run_job(v, JOB_CHECK,
			        ARGV("tally-server", "status", "--config", node_file(v->member, "ini").text));
		else
			submit_if_due(v);
	}
	return v->server != 0                       ? UINT64_MAX :
	       clock_mono_ms() < v->server_rests_ms ? v->server_rests_ms :
	                                              v->server_at_ms;
}

uint64_t service_tend_server(struct service *v)
{
	const struct snapshot *s = v->now;
	uint64_t job_ms, look_ms;

	if (s->has_workspace && people_is_gateway(&s->workspace.me))
		return service_tend_gateway(v);
	if (!slot_is_trustee(v->member->slot) || v->trouble.st != ST_OK || !s->has_workspace ||
	    (s->lacks_my_key && s->workspace.has_chain) || v->member->is_replacement)
		return UINT64_MAX;
	job_ms = tend_job(v);
	if (!s->workspace.has_chain)
		return job_ms;
	if (node.export_trouble.st != ST_OK &&
	    memcmp(&v->server_trouble, &node.export_trouble, sizeof(struct fault)) == 0)
		v->server_trouble.st = ST_OK;
	look_ms = v->server != 0 && node.job == JOB_START ? UINT64_MAX : follow_node(v);
	if (v->server_trouble.st == ST_OK && node.export_trouble.st != ST_OK)
		memcpy(&v->server_trouble, &node.export_trouble, sizeof(struct fault));
	precheck(s);
	return MIN(job_ms, look_ms);
}

/* A node on a slow drive can be too busy to answer.  The exchange process keeps watching it. */
static bool is_waiting_for_drive(const struct member *m)
{
	struct exchange_contacts contacts;

	return is_node_running(m) &&
	       member_read(&contacts, sizeof(contacts), member_path(m, MEMBER_CONTACTS).text) &&
	       contacts.slot[m->slot].is_drive_slow != 0;
}

void service_end_server(struct service *v, bool has_succeeded)
{
	const bool is_trustee = slot_is_trustee(v->member->slot);
	const uint64_t now_ms = clock_mono_ms();

	v->server = 0;
	v->server_trouble.st = ST_OK;
	v->server_rests_ms = node.job == JOB_START ? now_ms + POLL_MS : 0;
	v->has_node_changed |= is_trustee;
	node.is_doubted = !has_succeeded;
	if (node.job == JOB_SUBMIT)
		remove_batch(v->member);
	if (node.job == JOB_START || !has_succeeded)
		v->server_at_ms = has_succeeded ? 0 : now_ms + RESTART_MS;
	/* A node also refuses a transaction that has just become obsolete. */
	if (has_succeeded || (is_trustee && node.job == JOB_SUBMIT))
		return;
	v->server_rests_ms = now_ms + RESTART_MS;
	if (is_trustee && is_waiting_for_drive(v->member))
		return;
	(void)fault_set(&v->server_trouble, ST_IO, "your server has a problem");
	fault_next(&v->server_trouble, "The reason is at the end of the log file %s",
	           member_path(v->member, is_trustee ? SERVER_LOG : MEMBER_LOG).text);
}

enum status service_stop_node(const struct member *m, struct fault *fault)
{
	pid_t pid = 0;
	enum status st;

	if (!file_is_there(node_file(m, "ini").text))
		return ST_OK;
	st = run_server(&pid, m, ARGV("tally-server", "joined", "--member", m->dir, "--stop"), fault);
	if (st != ST_OK)
		return st;
	(void)subprocess_wait(pid);
	for (int waited = 0; waited < WAIT_MS; waited += POLL_MS) {
		if (!is_node_running(m))
			return ST_OK;
		(void)usleep(POLL_MS * 1000);
	}
	(void)fault_set(fault, ST_TIMEOUT, "your server has a problem");
	fault_next(fault, "The reason is at the end of the log file %s",
	           member_path(m, SERVER_LOG).text);
	return ST_TIMEOUT;
}
