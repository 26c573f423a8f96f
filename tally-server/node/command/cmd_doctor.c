/*
 * cmd_doctor.c: `tally-server doctor`, which checks the machine, the configuration and the running
 * node.
 */
#include "tally-server/node/command/commands.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/net/gate.h"
#include "common/rules/params.h"
#include "common/text/number.h"
#include "common/wire/message.h"
#include "tally-server/node/command/own.h"
#include "tally-server/node/node.h"

#include <inttypes.h>
#include <libgen.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/timex.h>
#include <unistd.h>

enum finding { GOOD, NOTE, RED };   /* the same levels as in ready.h */
enum { MIB_MIN = 400, MIB_RECOMMENDED = 2000 };   /* node.md 2.1 */
enum { CLOCKS_TIMEOUT_MS = 3000 };

static unsigned int failures;

__attribute__((format(printf, 2, 3)))
static void say(enum finding f, const char *format, ...)
{
	static const char *const word[] = { [GOOD] = "ok", [NOTE] = "note", [RED] = "RED" };
	va_list args;

	failures += f == RED;
	printf("%-5s ", word[f]);
	va_start(args, format);
	(void)vprintf(format, args);
	va_end(args);
	putchar('\n');
}

/* --- the machine ----------------------------------------------------------------------------- */

static void check_secret(const char *what, const char *path)
{
	char typed[CLI_TYPED_BYTES];
	struct stat s;

	if (stat(path, &s) != 0)
		say(RED, "%s %s is not there.  Next: put it back from the backup", what, path);
	else if ((s.st_mode & (S_IRWXG | S_IRWXO)) != 0)
		say(RED, "others on this machine may read %s.  Next: chmod 600 %s", path,
		    cli_typed(typed, path));
	else
		say(GOOD, "%s is there, for its owner alone", what);
}

/* The memory file lists the elections in which the node's key has signed (log/memory.h). */
static void check_memory(const struct settings *s)
{
	if (!settings_has(s, "votes.log"))
		return;
	if (file_is_there(s->memory))
		say(GOOD, "the node remembers in which elections its key was used");
	else
		say(RED, "%s is gone: after a lost disk the node could sign twice.  Next: put it back, as "
		    "node.md 2.6 says", s->memory);
}

static void check_disk(const char *data)
{
	char parent[LIMIT_PATH_BYTES];
	struct statvfs v;
	uint64_t mib;

	if (statvfs(data, &v) != 0) {
		(void)snprintf(parent, sizeof(parent), "%s", data);
		if (file_is_folder(dirname(parent)))
			say(NOTE, "%s is made at the first start", data);
		else
			say(RED, "%s cannot be created, because its parent folder is missing.  Next: create "
			    "that folder, or correct data in [node] of node.ini", data);
		return;
	}
	mib = (uint64_t)v.f_bavail * v.f_frsize >> 20;
	if (mib < MIB_MIN)
		say(RED, "the disk has room for %" PRIu64 " MiB more.  Next: make room before it is full",
		    mib);
	else
		say(mib < MIB_RECOMMENDED ? NOTE : GOOD, "the disk has room for %" PRIu64 " MiB more", mib);
}

static void check_bind(const char *host)
{
	const char *reason = gate_listen_problem(host);

	if (reason != NULL)
		say(RED, "the node cannot listen on %s: %s.  Next: correct bind in [net] of node.ini", host,
		    reason);
}

static void check_clock(void)
{
	struct timex t = { .modes = 0 };

	if (adjtimex(&t) < 0 || (t.status & STA_UNSYNC) != 0)
		say(NOTE, "nothing sets this machine's clock.  Next: timedatectl set-ntp true");
	else
		say(GOOD, "the clock is set by others");
}

/* Compare the connection limit with the number of registered kiosks, which the node has saved. */
static void check_kiosk_slots(const struct settings *s)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *text = NULL;
	uint64_t kiosks;
	size_t len;

	if (settings_data(s, path, "kiosks") != ST_OK || file_read(path, &text, &len, 32) != ST_OK)
		return;
	if (len < 2 || number_decode(&kiosks, (char *)text, len - 1, LIMIT_KIOSKS) != ST_OK)
		say(NOTE, "%s cannot be read.  Next: restart the node, which writes it anew", path);
	else if (kiosks > s->kiosk_connections)
		say(RED, "%" PRIu64 " kiosks are registered, and %" PRIu32 " find a place here.  Next: "
		    "kiosk_connections = %" PRIu64 " in [net] of node.ini, and restart the node", kiosks,
		    s->kiosk_connections, kiosks);
	else
		say(GOOD, "each of %" PRIu64 " kiosks finds a place", kiosks);
	free(text);
}

/* Only elections with an external consensus engine need its program. */
static void check_engine(const struct settings *s, const struct manifest *m)
{
	if (manifest_is_usual_engine(m))
		return;
	if (access(s->engine, X_OK) == 0)
		say(GOOD, "the nodes agree by %s, and %s is there", m->engine, s->engine);
	else
		say(RED, "the nodes agree by %s, and %s is not there.  Next: install it (node.md 2.7)",
		    m->engine, s->engine);
}

/* --- the node -------------------------------------------------------------------------------- */

static void check_node(const struct node_status *s, const struct committee *c)
{
	unsigned int heard = s->peers + 1u;

	say(GOOD, "the node runs: %s, height %" PRIu64,
	    election_phase_name((enum election_phase)s->phase), s->height);
	if (heard < c->q)
		say(RED, "%u of %u nodes are heard, and it takes %u: the chain waits.  Next: call the "
		    "other operators (node.md 4.2)", heard, c->n, c->q);
	else
		say(heard < c->n ? NOTE : GOOD, "%u of %u nodes are heard", heard, c->n);
	if (heard >= c->q && s->is_stalled && s->pending == 0)
		say(RED, "this node may have forgotten votes, and counts as down until it votes again.  "
		    "Next: stop no other node meanwhile (node.md 4.3)");
	else if (heard >= c->q && s->is_stalled)
		say(RED, "%u transactions wait, and nothing becomes final.  Next: node.md 4.2",
		    s->pending);
}

/* Ask the node for the clock differences. */
static void check_clocks(struct own *o)
{
	const struct message_request req = { .kind = MESSAGE_CLOCKS };
	struct message_response r;
	unsigned int off = 0;
	int32_t ahead_s;

	if (own_ask(o, &r, &req, CLOCKS_TIMEOUT_MS, NULL) != ST_OK || r.answer != ANSWER_OK)
		return;
	for (uint32_t i = 0; i < o->manifest->trustees_len; i++) {
		const char *name = o->manifest->trustees[i].name;
		const char *where;

		if (!message_clock(&r, i, &ahead_s) || !clocks_is_off(ahead_s))
			continue;
		off++;
		where = ahead_s > 0 ? "ahead of" : "behind";
		if (i == o->index)
			say(RED, "this machine's clock is %d minutes %s those of the other nodes, which "
			    "cannot count on this one.  Next: timedatectl set-ntp true", abs(ahead_s) / 60,
			    where);
		else
			say(RED, "the clock of %s is %d minutes %s those of the other nodes, which cannot "
			    "count on that one.  Next: tell its operator", name, abs(ahead_s) / 60, where);
	}
	if (off == 0)
		say(GOOD, "the clocks of all nodes that are heard agree");
}

/* Even if all clocks agree now, they may have been ahead when the last block was made. */
static void check_last_block(struct own *o)
{
	const struct own_ahead ahead = own_ask_ahead(o);
	char until[CLOCK_TEXT_BYTES];

	if (ahead.minutes == 0)
		return;
	clock_format(until, 60 * ahead.until_min, 1);
	say(RED, "the last block is %" PRIu64 " minutes ahead of this machine's clock.  If this clock "
	    "is right, nothing can become final until %s.  Next: node.md 2.5", ahead.minutes, until);
}

static void check_evidence(const struct settings *s)
{
	size_t files = accusations_each(s, NULL, NULL);

	if (files > 0)
		say(RED, "%s/evidence shows that another node cheats, or runs twice (files: %zu).  Next: "
		    "node.md 4.6", s->data, files);
}

int run_doctor(void)
{
	char typed[CLI_TYPED_BYTES];
	struct fault fault = { 0 };
	struct node_status node;
	struct own o;
	enum status st = own_settings(&o, opt.config, &fault);

	if (st == ST_OK) {
		say(GOOD, "the configuration is sound, and names an election");
		check_secret("the node's key", o.set.key);
		if (o.set.passphrase_file != NULL)
			check_secret("its passphrase", o.set.passphrase_file);
		else
			say(NOTE, "somebody must type the passphrase at every start");
		check_memory(&o.set);
		check_disk(o.set.data);
		check_bind(o.set.bind);
		check_clock();
		check_kiosk_slots(&o.set);
		check_engine(&o.set, o.manifest);
		check_evidence(&o.set);
		if (status_ask(&node, NULL) == ST_OK) {
			check_node(&node, &o.committee);
			if (own_connect(&o, NULL, &fault) == ST_OK) {
				check_clocks(&o);
				check_last_block(&o);
			}
		} else {
			say(NOTE, "the node does not run.  Next: tally-server --config %s",
			    cli_typed(typed, opt.config));
		}
	}
	own_close(&o);
	return st != ST_OK ? cli_fault(&fault) : cli_done(failures == 0 ? CLI_YES : CLI_NO);
}
