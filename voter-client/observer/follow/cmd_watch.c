/*
 * cmd_watch.c: voter-follow watch and export.
 */
#include "voter-client/observer/follow/follow.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/base/sandbox.h"
#include "common/base/sibling.h"
#include "common/base/subprocess.h"
#include "common/net/gate.h"
#include "common/net/lookup.h"
#include "common/office/office.h"
#include "common/office/poster.h"
#include "common/words/words.h"
#include "voter-client/observer/follow/node_addresses.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

enum { READ_BLOCKS = 16, READ_SAY_MS = 5000, ONCE_INTERVAL_MS = 2000, LAST_LINES_MS = 5000 };

static volatile sig_atomic_t stop;

static void on_signal(int number)
{
	(void)number;
	stop = 1;
}

static void take_signals(void)
{
	static const int stopping[] = { SIGTERM, SIGINT, SIGHUP };
	struct sigaction sa = { .sa_handler = on_signal };

	for (size_t i = 0; i < sizeof(stopping) / sizeof(stopping[0]); i++)
		(void)sigaction(stopping[i], &sa, NULL);
	sa.sa_handler = SIG_IGN;
	(void)sigaction(SIGPIPE, &sa, NULL);
}

/* --- watching -------------------------------------------------------------------------------- */

static void hear(void *ctx, const struct evidence *e, const struct sighting *seen, uint32_t node,
                 const char *path, const struct fault *words)
{
	tell_evidence(((const struct copy *)ctx)->m, e, seen, node, path, words);
}

static enum status resume(struct copy *c, struct fault *fault)
{
	uint64_t said = clock_mono_ms();
	enum status st;

	while ((st = copy_resume(c, READ_BLOCKS, fault)) == ST_OK && !stop) {
		if (clock_mono_ms() < said + READ_SAY_MS)
			continue;
		said = clock_mono_ms();
		tell_reading(c, copy_height(c));
	}
	return st == ST_NOT_FOUND ? ST_OK : st == ST_OK ? ST_AGAIN : st;
}

static int exit_of(const struct follow_run *r, size_t kept)
{
	if (kept > 0 || r->view.evidence > 0)
		return CLI_NO;
	switch (r->end) {
	case FOLLOW_REACHED:
		return CLI_YES;
	case FOLLOW_STOPPED:
		return r->was_good && !follow_opt.once && !follow_opt.until_end ? CLI_YES : CLI_UNSURE;
	case FOLLOW_TIMED_OUT:
		return r->has_heard ? CLI_UNSURE : CLI_UNAVAILABLE;
	case FOLLOW_DEAD:
		break;
	}
	return CLI_UNSURE;
}

/* The archive, what was seen in the end, and the exit code. */
static int conclude(struct follow_run *r, struct fault *fault)
{
	char archive[LIMIT_PATH_BYTES];
	size_t kept = 0;
	enum status st = r->failed;
	int code;

	if (st != ST_OK) {
		(void)fault_set(fault, st, "following cannot go on: %s", status_text(st));
		fault_why(fault, "What was final stays in %s; nothing is lost.", r->copy->folder);
		fault_next(fault, st == ST_IO ? "Check the room on the disk, then start it again." :
		           "Start it again.");
		return cli_fault(fault);
	}
	if ((st = vault_count(r->vault, &kept)) != ST_OK ||
	    (st = copy_export(r->copy, archive)) != ST_OK) {
		(void)fault_set(fault, st, "%s cannot be written: %s", r->copy->folder, status_text(st));
		fault_next(fault, "Check the room on the disk; then: voter-follow export");
		return cli_fault(fault);
	}
	code = exit_of(r, kept);
	tell_end(r, code, archive, kept);
	return cli_done(code);
}

/* A vote in a hall may be one of several, whose archives are then beside the manifest. */
static enum status begin_series(struct notice *n, struct series *s, const struct manifest *m,
                                struct fault *fault)
{
	const char *given = follow_opt.archive != NULL ? follow_opt.archive : follow_opt.manifest;
	enum status st;

	if (n->address == NULL || !m->hall.is_set || given == NULL)
		return ST_OK;
	s->folder = n->folder;
	s->address = n->address;
	n->series = s;
	if ((st = series_begin(s, m, given)) == ST_OK)
		return ST_OK;
	return fault_set(fault, st, "the page of vote %u cannot be made: %s", s->earlier.count + 1,
	                 status_text(st));
}

static int watch_nodes(struct copy *c, const struct vault *vault, const struct port *port,
                       struct sink *out, struct fault *fault)
{
	const struct lookout_listener listener = { .ctx = c, .evidence = hear };
	static struct series series;
	struct follow_run r = { .port = port, .copy = c, .vault = vault, .out = out };
	uint64_t interval = 1000 * follow_opt.interval_s;
	char heads[LIMIT_PATH_BYTES], there[LIMIT_PATH_BYTES];
	int code;

	if (follow_opt.once && interval > ONCE_INTERVAL_MS)
		interval = ONCE_INTERVAL_MS;
	r.presence_path = there;
	r.begun = copy_height(c);
	r.notice.folder = follow_opt.publish;
	r.notice.address = follow_opt.hall;
	r.notice.omits_result = follow_opt.omits_result;
	if (file_join(there, sizeof(there), c->folder, "presence") != ST_OK ||
	    presence_load(&r.presence, there, c->m->trustees_len) == ST_FORMAT) {
		(void)fault_set(fault, ST_FORMAT, "%s is not what was saved there", there);
		fault_next(fault, "Move it away: how long nodes were heard begins anew.");
		return cli_fault(fault);
	}
	r.presence.is_exact = follow_opt.trial || follow_opt.hall != NULL;
	if (begin_series(&r.notice, &series, c->m, fault) != ST_OK ||
	    file_join(heads, sizeof(heads), c->folder, "heads") != ST_OK ||
	    lookout_new(&r.w, port, c, vault, heads, interval, &listener, fault) != ST_OK)
		return cli_fault(fault);
	follow_loop(&r, &stop);
	/* It may end in the very moment in which a node shows more than is here. */
	if (r.failed == ST_OK && r.end == FOLLOW_REACHED && r.view.phase == PHASE_FINAL)
		notice_end(&r.notice, c, UINT64_MAX);
	if (r.failed == ST_OK)
		r.failed = presence_save(&r.presence, there);
	code = conclude(&r, fault);
	free(r.notice.numbers.number);
	series_free(&series);
	reports_free(&r.reports);
	lookout_free(r.w);
	return code;
}

static int follow(const struct copy_source *from, struct sink *out)
{
	struct fault fault = { 0 };
	struct port port = { .ctx = NULL };
	struct vault vault;
	struct copy c;
	int code;
	enum status st;

	if ((st = copy_open(&c, follow_opt.folder, from, &fault)) == ST_OK) {
		tell_begin(&c);
		if ((st = resume(&c, &fault)) == ST_AGAIN && stop) {
			copy_close(&c);
			return cli_done(CLI_UNSURE);
		}
	}
	if (st == ST_OK && follow_opt.hall != NULL && (st = store_defer_syncs(c.store)) != ST_OK)
		(void)fault_set(&fault, st, "%s cannot be written: %s", c.folder, status_text(st));
	if (st == ST_OK && (st = vault_open(&vault, c.folder, &fault)) == ST_OK)
		st = node_addresses_connect(&port, c.m, &follow_opt.nodes, &fault);
	if (st == ST_USAGE)
		code = cli_misuse(&fault);
	else if (st != ST_OK)
		code = cli_fault(&fault);
	else
		code = watch_nodes(&c, &vault, &port, out, &fault);
	if (port.ctx != NULL)
		port.close(port.ctx);
	copy_close(&c);
	return code;
}

/* Who pauses the terminal, or a program that reads slowly, does not keep it from watching. */
static int follow_calmly(const struct copy_source *from)
{
	static struct sink out = { .fd = STDOUT_FILENO };
	FILE *usual = stdout, *calm = sink_stream(&out);
	int code;

	if (calm == NULL)
		return CLI_OS;
	stdout = calm;
	code = follow(from, &out);
	(void)fflush(calm);
	sink_end(&out, LAST_LINES_MS);
	stdout = usual;
	(void)fclose(calm);
	return code;
}

static const char *in_tongue(const char *text)
{
	return words_in(words_user_language(), text);
}

enum { NICENESS = 5 };

/* Keeps a monitor on an official's computer away from that person's files. From now on, this
 * process and its children can write only to the copy and the page, which must exist. They can read
 * only those, the source of the copy and the installed programs. Without Landlock, only Unix
 * sockets are refused. Call it before any thread starts. */
static enum status confine_monitor(const struct follow_options *o)
{
	char observer[LIMIT_PATH_BYTES], installed[LIMIT_PATH_BYTES], built[LIMIT_PATH_BYTES];
	char given[LIMIT_PATH_BYTES], *slash;
	enum status st;

	(void)setpriority(PRIO_PROCESS, 0, NICENESS); /* it fails if that is a higher priority */
	gate_use_loopback();
	/* A later vote's manifest is vote-NUMBER.json, and has the earlier archives beside it. */
	(void)snprintf(given, sizeof(given), "%s",
	               o->archive != NULL  ? o->archive :
	               o->manifest != NULL ? o->manifest :
	                                     o->folder);
	if ((slash = strrchr(given, '/')) != NULL && strncmp(slash, "/vote-", strlen("/vote-")) == 0)
		*slash = '\0';
	/* voter-observer writes the result page, and looks for its translations near itself. */
	if ((st = sibling_path(observer, "voter-observer")) == ST_OK &&
	    (st = sibling_path(installed, "../share/kalpis")) == ST_OK &&
	    (st = sibling_path(built, "share/kalpis")) == ST_OK && (st = lookup_start()) == ST_OK &&
	    (st = sandbox_protect_account()) == ST_OK)
		st = sandbox_child(ARGV("/dev/null", o->folder, o->publish),
		                   ARGV("/usr", "/lib", "/lib64", "/dev/urandom", "/etc/ld.so.cache",
		                        "/etc/localtime", observer, installed, built, given),
		                   true);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

static enum status enter_hall(struct fault *fault)
{
	enum status st;

	if (follow_opt.publish == NULL)
		return fault_set(fault, ST_USAGE, "--hall needs --publish");
	if (!file_is_folder(follow_opt.folder) &&
	    (st = file_make_folder(follow_opt.folder, FILE_PUBLIC)) != ST_OK)
		return fault_set(fault, st, "%s cannot be made", follow_opt.folder);
	st = confine_monitor(&follow_opt);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s", fault_reason(st));
}

int run_watch(void)
{
	struct copy_source from = { .archive = follow_opt.archive, .manifest = follow_opt.manifest };
	struct fault fault = { 0 };
	uint8_t print[32] = { 0 };
	enum status st;

	/* Without it everything is in English, and programs read that. */
	if (words_start() == ST_OK && !follow_opt.json)
		fault_speak(in_tongue);
	if (follow_opt.once && follow_opt.until_end) {
		(void)fault_set(&fault, ST_USAGE, "--once and --until-end exclude each other");
		return cli_misuse(&fault);
	}
	if (poster_is_words(follow_opt.fingerprint))
		from.words = follow_opt.fingerprint;
	else if (office_fingerprint(print, follow_opt.fingerprint, &fault) != ST_OK)
		return cli_misuse(&fault);
	if (follow_opt.publish != NULL && !file_is_folder(follow_opt.publish) &&
	    (st = file_make_folder(follow_opt.publish, FILE_PUBLIC)) != ST_OK) {
		(void)fault_set(&fault, st, "%s cannot be made", follow_opt.publish);
		return cli_fault(&fault);
	}
	if (follow_opt.hall != NULL && (st = enter_hall(&fault)) != ST_OK)
		return st == ST_USAGE ? cli_misuse(&fault) : cli_fault(&fault);
	if (follow_opt.trial)
		follow_opt.interval_s = 1;
	from.fingerprint = print;
	take_signals();
	return follow_calmly(&from);
}

/* --- export ---------------------------------------------------------------------------------- */

int run_export(void)
{
	char path[LIMIT_PATH_BYTES];
	struct fault fault = { 0 };
	struct store *s = NULL;
	uint8_t id[BLOCK_ID_BYTES];
	struct block_header tip;
	enum status st;

	if (file_join(path, sizeof(path), follow_opt.folder, "chain.db") != ST_OK)
		return cli_fault((fault_set(&fault, ST_LIMIT, "the folder's name is too long"), &fault));
	if (!file_is_there(path)) {
		(void)fault_set(&fault, ST_NOT_FOUND, "there is no copy of a chain in %s",
		                follow_opt.folder);
		fault_next(&fault, "Name the folder in which voter-follow runs, or ran.");
		return cli_fault(&fault);
	}
	if ((st = store_open(&s, path, STORE_READ, &fault)) != ST_OK)
		return cli_fault(&fault);
	if ((st = store_tip(s, &tip, id)) == ST_OK)
		st = store_export_file(s, follow_opt.out, STORE_ALL, follow_opt.replace);
	store_close(s);
	if (st == ST_OK) {
		printf("archive=%s\nheight=%" PRIu64 "\n", follow_opt.out, tip.height);
		return cli_done(CLI_YES);
	}
	(void)fault_set(&fault, st, "%s cannot be written: %s", follow_opt.out, status_text(st));
	if (st == ST_EXISTS)
		fault_next(&fault, "Choose another name, or use --replace.");
	return cli_fault(&fault);
}
