/*
 * mailbox.c: a confined child speaks IMAP and has each likely bounce classified. It has no key and
 * no election's files, so it asks its parent whether to delete a message.
 */
#include "tally-server/hosted/supervisor/bounces/mailbox.h"

#include "common/base/clock.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/base/confinement.h"
#include "tally-server/hosted/supervisor/bounces/reports.h"
#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/copies/destination.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define CURSOR_FILE  FOLDERS_HOSTED "/bounce-cursor"    /* struct cursor, then the mailbox's name */
#define PROBLEM_FILE FOLDERS_HOSTED "/bounce-problem"   /* why the last reading failed */
#define EXPECT_FILE  FOLDERS_HOSTED "/bounce-expect"    /* when a draft's mailer last started */
#define HEADERS "HEADER.FIELDS (From Return-Path Content-Type Auto-Submitted X-Failed-Recipients)"

/* A reading without failures downloads at most BATCH messages, and leaves the rest for the next. */
enum { BATCH = 2000, FAILED_LISTS_MAX = 100, READING_S = 1800, IDLE_EVERY_MIN = 60 };

struct cursor {
	uint32_t validity, last;   /* all messages up to this UID have been handled */
};

/* From the child: a verdict, or at the end "" with the outcome. */
struct packet {
	char verdict[BOUNCE_TEXT], failure[FAULT_TEXT_BYTES];
	struct cursor cursor;
};

/* --- the child -------------------------------------------------------------------------------- */

struct reading {
	int parent;
	uint32_t after, last;
	uint32_t uid[BATCH];
	size_t count;
	bool may_delete;
	enum status outcome;   /* the last failure, or ST_OK */
};

static enum status note_candidate(void *context, uint32_t uid, const char *headers, size_t len,
                                  struct fault *fault)
{
	static const char *const SIGNS[] = { "<>", "daemon", "postmaster", "mail delivery",
	                                     "multipart/report", "auto-replied", "failed-recipients" };
	struct reading *r = context;

	(void)len, (void)fault;
	if (uid <= r->after || r->count == BATCH)   /* N:* always includes the newest message */
		return ST_OK;
	r->last = uid > r->last ? uid : r->last;
	for (size_t i = 0; i < sizeof(SIGNS) / sizeof(SIGNS[0]); i++)
		if (strcasestr(headers, SIGNS[i]) != NULL) {
			r->uid[r->count++] = uid;
			break;
		}
	return ST_OK;
}

static enum status offer_message(void *context, uint32_t uid, const char *message, size_t len,
                                 struct fault *fault)
{
	struct reading *r = context;
	struct packet p = { .verdict = "" };
	struct bounce b;
	const enum status st = reports_classify(&b, message, len, fault);

	(void)uid;
	(void)bounce_format(p.verdict, &b);
	if (st == ST_OK && b.id[0] != '\0' &&
	    (send(r->parent, &p, sizeof(p), MSG_NOSIGNAL) < 0 ||
	     recv(r->parent, &r->may_delete, sizeof(bool), 0) <= 0))
		_exit(EXIT_FAILURE);
	return st;
}

/* Some servers hang up when they cannot read a message. */
static bool reconnect(struct imap **m, uint32_t validity, const struct imap_account *account)
{
	struct fault ignored;   /* the first failure is reported */
	uint32_t now = 0;

	imap_close(*m);
	return imap_open(m, &now, account, &ignored) == ST_OK && now == validity;
}

/* Handles the listed messages. Returns ST_AGAIN if the connection is lost for good. */
static enum status read_batch(struct imap **m, struct reading *r, uint32_t validity,
                              const struct imap_account *account, struct fault *fault)
{
	for (size_t i = r->count; i-- > 0;) {
		enum status st;

		r->may_delete = false;
		st = imap_fetch(*m, FORMAT("%u", r->uid[i]), "", offer_message, r, fault);
		if (st == ST_OK && r->may_delete)
			st = imap_delete(*m, r->uid[i], fault);
		r->outcome = st != ST_OK ? st : r->outcome;
		if (st == ST_IO || (st == ST_AGAIN && !reconnect(m, validity, account)))
			return st;
	}
	return ST_OK;
}

/*
 * A message that cannot be listed, fetched or deleted holds up no other. The reading still fails,
 * so the operator is told, and the next reading begins at the same place. It then goes on past the
 * first batch, or it would never reach new mail.
 */
static enum status collect(struct cursor *cursor, int parent, const struct imap_account *account,
                           struct fault *fault)
{
	const struct cursor before = *cursor;
	struct reading r = { .parent = parent };
	struct fault ignored;   /* the failure of the listing is reported */
	struct imap *m;
	enum status st = r.outcome = imap_open(&m, &cursor->validity, account, fault);

	r.last = cursor->validity == before.validity ? before.last : 0;
	for (unsigned int failures = 0; st == ST_OK && failures < FAILED_LISTS_MAX;) {
		uint32_t unreadable = 0;
		enum status listed;

		r.after = r.last;
		r.count = 0;
		listed = imap_fetch(m, FORMAT("%u:*", r.after + 1), HEADERS, note_candidate, &r, fault);
		r.outcome = listed != ST_OK ? listed : r.outcome;
		if ((listed == ST_AGAIN && !reconnect(&m, cursor->validity, account)) ||
		    (st = read_batch(&m, &r, cursor->validity, account, fault)) != ST_OK ||
		    r.outcome == ST_OK)
			break;
		if (r.count == BATCH)
			continue;
		if (listed == ST_OK || imap_next_uid(m, &unreadable, r.last, &ignored) != ST_OK ||
		    unreadable == 0)
			break;
		r.last = unreadable;
		failures++;
	}
	imap_close(m);
	cursor->last = r.last;
	return r.outcome;
}

static void run_child(int parent, const struct imap_account *account, struct cursor cursor)
{
	struct packet p = { .cursor = cursor };
	struct fault fault = { 0 };

	(void)alarm(READING_S);
	if (confinement_enter(&(struct confinement){ .has_tcp = true }) != ST_OK)
		_exit(EXIT_FAILURE);
	if (collect(&p.cursor, parent, account, &fault) != ST_OK)
		memcpy(p.failure, fault.what, sizeof(p.failure));
	_exit(send(parent, &p, sizeof(p), MSG_NOSIGNAL) < 0);
}

/* --- the parent ------------------------------------------------------------------------------- */

/* All copies of a server read the same mailbox, and a stale one may not have noticed yet. The
 * setup does not ask, because the destination in its settings may be new. */
static bool is_newest_copy(const struct settings *s, bool is_setup)
{
	struct lineage_mark other;
	struct fault ignored; /* the backups report it */

	return s->backup[0] == '\0' || !s->has_backup_key ||
	       (!is_setup && destination_check(&other, s, &ignored) == ST_OK);
}

/* If a report must stay in the mailbox, so does the cursor, and the next reading finds it again. */
static enum status serve_child(struct cursor *cursor, int child, const struct settings *s,
                               bool is_setup, struct fault *fault)
{
	struct packet p;
	struct bounce b;
	bool is_ours, has_checked = false, must_keep = false;
	enum status st;

	while (recv(child, &p, sizeof(p), 0) == sizeof(p)) {
		p.verdict[sizeof(p.verdict) - 1] = p.failure[sizeof(p.failure) - 1] = '\0';
		if (!bounce_parse(&b, p.verdict)) {
			*cursor = must_keep ? *cursor : p.cursor;
			text_mask(p.failure);
			return p.failure[0] == '\0' ? ST_OK : fault_set(fault, ST_AGAIN, "%s", p.failure);
		}
		if ((st = reports_file(&is_ours, &s->home, &b, fault)) != ST_OK)
			return st;

		const bool is_test = bounce_id_election(b.id) == 0;

		if (is_ours && !is_test && !has_checked) {
			must_keep = !is_newest_copy(s, is_setup);
			has_checked = true;
		}

		const bool may_delete = is_ours && (is_test || !must_keep);

		(void)send(child, &may_delete, sizeof(bool), MSG_NOSIGNAL); /* recv notices a failure */
	}
	return fault_set(fault, ST_AGAIN, "the mailbox stopped answering");
}

static struct cursor read_cursor(const struct dir *home, const char *name)
{
	char text[2 * FORMAT_BYTES], *at = text;
	struct cursor cursor;

	(void)dir_get(home, text, sizeof(text), CURSOR_FILE);
	cursor.validity = (uint32_t)strtoul(at, &at, 10);
	cursor.last = (uint32_t)strtoul(at, &at, 10);
	return strcmp(at + (*at == ' '), name) == 0 ? cursor : (struct cursor){ 0 };
}

enum status mailbox_read(const struct settings *s, bool is_setup, struct fault *fault)
{
	const char *name = FORMAT("%s %s %s", s->bounces.server, s->bounces.user, s->bounces.folder);
	struct cursor cursor = read_cursor(&s->home, name);
	int ends[2];
	pid_t pid;
	enum status st;

	if (!s->has_mailbox)
		return ST_OK;
	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if ((pid = fork()) == 0) {
		const uid_t user = geteuid();   /* the setup can still become root */

		if (setresuid(user, user, user) == 0)
			run_child(child_detach(ends[1]), &s->bounces, cursor);
		_exit(EXIT_FAILURE);
	}
	(void)close(ends[1]);
	st = serve_child(&cursor, ends[0], s, is_setup, fault);
	(void)close(ends[0]);
	if (pid > 0 && kill(pid, SIGKILL) == 0)
		(void)waitpid(pid, NULL, 0);
	return st != ST_OK ? st :
	       dir_put(&s->home, fault, CURSOR_FILE, "%u %u %s", cursor.validity, cursor.last, name);
}

void mailbox_expect(const struct dir *home)
{
	(void)!dir_mark(home, NULL, EXPECT_FILE);   /* or the hourly reading finds them */
}

void mailbox_watch(struct mailbox_watch *w, struct problems *found, const struct settings *s,
                   bool is_urgent)
{
	struct fault fault = { 0 };
	const bool has_failed = s->has_mailbox &&
	                        dir_get(&s->home, fault.what, sizeof(fault.what), PROBLEM_FILE);

	is_urgent = is_urgent || clock_unix_min() < dir_number(&s->home, EXPECT_FILE) + IDLE_EVERY_MIN;
	reports_pass_on_held(&s->home);
	if (has_failed)
		problems_add(found, PROBLEM_BOUNCES, &fault);
	if (w->reader > 0 && waitpid(w->reader, NULL, WNOHANG) != 0)
		w->reader = 0;
	if (!s->has_mailbox || w->reader > 0 ||
	    clock_unix_min() - w->started < (is_urgent || has_failed ? 1 : IDLE_EVERY_MIN))
		return;
	w->started = clock_unix_min();
	if ((w->reader = fork()) != 0)
		return;
	(void)child_detach(-1);
	if (mailbox_read(s, false, &fault) == ST_OK)
		(void)dir_remove(&s->home, PROBLEM_FILE);
	else   /* a full disk is reported anyway */
		(void)!dir_put(&s->home, NULL, PROBLEM_FILE, "%.*s", FAULT_TEXT_BYTES - 2, fault.what);
	_exit(EXIT_SUCCESS);
}
