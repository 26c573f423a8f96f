/*
 * reports.c: the server's key for message ids, and the way from a returned mail to its election.
 */
#include "tally-server/hosted/supervisor/bounces/reports.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tally-server/hosted/election/mail/bounce_inbox.h"
#include "tally-server/hosted/supervisor/copies/stale.h"

#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define HELD_FOLDER FOLDERS_HOSTED "/bounces"   /* each file has a time and a verdict */

/* Ids name an election by its tag, because a recovery can change its number, and a restored server
 * can use a number again. An election from release 0.6.0 has no tag, or minus its first number. */
#define LABELS \
	"(SELECT id, coalesce(abs(tag % 4294967296), id) AS label FROM elections " \
	"LEFT JOIN origins ON election = id)"

enum { HELD_MIN = 14 * 24 * 60, HELD_MAX = 1 << 22 };

enum status reports_key(struct bounce_key *out, const struct dir *home, uint32_t label,
                        struct fault *fault)
{
	const struct path file = dir_path(home, REPORTS_KEY_FILE);
	struct hash h;
	size_t len;
	enum status st = ST_OK;

	out->election = label;
	if (!file_is_there(file.text)) {
		rng_bytes(out->bytes, sizeof(out->bytes));
		st = file_write(file.text, out->bytes, sizeof(out->bytes), FILE_NEW, FILE_PRIVATE);
	}
	if (st != ST_OK && st != ST_EXISTS)
		return dir_refuse(home, fault, st, REPORTS_KEY_FILE);
	st = file_read_into(file.text, out->bytes, &len, sizeof(out->bytes));
	if (st != ST_OK || len != sizeof(out->bytes))
		return fault_set(fault, ST_IO, "%s cannot be read: %s", file.text,
		                 fault_reason(st == ST_OK ? ST_FORMAT : st));
	hash256_purpose(&h, "bounce-key");
	hash_field(&h, out->bytes, sizeof(out->bytes));
	hash_field_u32(&h, label);
	hash256_final(&h, out->bytes);
	return ST_OK;
}

void reports_share_key(const struct dir *home, uint64_t election)
{
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, election);
	struct bounce_key key;
	struct fault ignored;
	struct store store;
	uint64_t label = 0;

	if (store_connect(&store, home, &ignored) == ST_OK)
		label = store_number(&store, "SELECT label FROM " LABELS " WHERE id = ?", "n", election);
	store_disconnect(&store);
	if (label != 0 && reports_key(&key, home, (uint32_t)label, NULL) == ST_OK)
		(void)!dir_write(&hosted, NULL, BOUNCE_KEY_FILE, &key, sizeof(key), FILE_PRIVATE);
	mem_wipe(&key, sizeof(key));
}

/* If the database does not have the report's election, *work is a folder that does not exist. */
static enum status find_work(struct dir *work, const struct dir *home, const struct bounce *b,
                             struct fault *fault)
{
	struct store store;
	enum status st = store_connect(&store, home, fault);

	*work = folders_work(home,
	                     store_number(&store, "SELECT max(id) FROM " LABELS " WHERE label = ?", "n",
	                                  (uint64_t)bounce_id_election(b->id)));
	if (st == ST_OK && store.st != ST_OK)
		st = dir_refuse(home, fault, store.st, STORE_FILE);
	store_disconnect(&store);
	return st;
}

enum status reports_classify(struct bounce *out, const char *message, size_t len,
                             struct fault *fault)
{
	char text[BOUNCE_TEXT] = "";
	pid_t pid = 0;
	int ends[2];
	enum status st = ST_IO;

	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) == 0) {
		st = subprocess_start(&pid, &(struct subprocess){
			.argv = ARGV("kalpis-bounce", "classify", "--details"), .is_sibling = true,
			.input = SUBPROCESS_FD(ends[1]), .output = SUBPROCESS_FD(ends[1]) });
		(void)close(ends[1]);
		if (send(ends[0], message, len, MSG_NOSIGNAL) >= 0 && shutdown(ends[0], SHUT_WR) == 0)
			(void)recv(ends[0], text, sizeof(text) - 1, MSG_WAITALL);
		(void)close(ends[0]);
	}
	if (!bounce_parse(out, text))
		*out = (struct bounce){ .verdict = BOUNCE_NONE };
	if (st == ST_OK && subprocess_wait(pid) <= 0)
		return ST_OK;
	(void)fault_set(fault, ST_IO, "%s cannot be started: %s", "kalpis-bounce",
	                fault_reason(st == ST_OK ? ST_DENIED : st));
	fault_next(fault, "Install the package kalpis-server, or build Kalpis with GMime.");
	return ST_IO;
}

/* The mail is about to be deleted, and the election may yet be restored. */
static enum status hold(const struct dir *home, const struct bounce *b, struct fault *fault)
{
	const enum status st = dir_make(home, fault, HELD_FOLDER, FILE_PRIVATE);
	char text[BOUNCE_TEXT];

	return st != ST_OK ? st :
	       dir_put(home, fault, FORMAT(HELD_FOLDER "/%s", b->id + strlen(BOUNCE_ID_PREFIX)),
	               "%llu\n%s", (unsigned long long)clock_unix_min(), bounce_format(text, b));
}

/* Returns whether the held report can be removed. */
static bool pass_on(const struct dir *home, const char *file)
{
	char text[2 * BOUNCE_TEXT];
	struct fault ignored;
	struct bounce b;
	struct dir work;

	if (!dir_get(home, text, sizeof(text), file) ||
	    !bounce_parse(&b, text + strspn(text, "0123456789\n")))
		return true;
	if (find_work(&work, home, &b, &ignored) != ST_OK)
		return false;
	return dir_has(&work, BOUNCE_INBOX) ? bounce_inbox_put(&work, &b, NULL) == ST_OK :
	                                      clock_unix_min() > strtoull(text, NULL, 10) + HELD_MIN;
}

void reports_pass_on_held(const struct dir *home)
{
	struct file_names held;

	if (!dir_has(home, HELD_FOLDER) || dir_list(home, HELD_FOLDER, &held, HELD_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < held.count; i++) {
		const char *file = FORMAT(HELD_FOLDER "/%s", held.name[i]);

		if (pass_on(home, file))
			(void)dir_remove(home, file);
	}
	file_names_free(&held);
}

enum status reports_file(bool *is_ours, const struct dir *home, const struct bounce *b,
                         struct fault *fault)
{
	const uint32_t label = bounce_id_election(b->id);
	struct dir work;
	struct bounce_key key;
	struct bounce_id id;
	enum status st = stale_check(home, fault);   /* the report must wait for the newest copy */

	if (st == ST_OK)
		st = reports_key(&key, home, label, fault);
	*is_ours = st == ST_OK && b->verdict != BOUNCE_NONE && bounce_id_open(&id, &key, b->id);
	mem_wipe(&key, sizeof(key));
	if (!*is_ours || !bounce_is_failure(b))
		return st;
	if (label == 0)
		return dir_put(home, fault, REPORTS_TEST_FILE, "%s", b->id);
	if ((st = find_work(&work, home, b, fault)) != ST_OK)
		return st;
	if (id.topic != BOUNCE_OF_NOTICE && !dir_has(&work, BOUNCE_INBOX))
		return hold(home, b, fault);
	return id.topic == BOUNCE_OF_NOTICE && !bounce_may_be_block(b) ? ST_OK :
	       bounce_inbox_put(&work, b, fault);
}

enum status reports_take_input(const struct dir *home, struct fault *fault)
{
	static char message[BOUNCE_MESSAGE_BYTES];
	const size_t len = fread(message, 1, sizeof(message), stdin);
	struct bounce b;
	bool is_ours;
	const enum status st = reports_classify(&b, message, len, fault);

	while (fread(message, 1, sizeof(message), stdin) > 0)
		continue;   /* some mail servers take a broken pipe for a failure */
	mem_wipe(message, sizeof(message));
	return st == ST_OK ? reports_file(&is_ours, home, &b, fault) : st;
}
