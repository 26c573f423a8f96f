/*
 * next_vote.c: fetches the archives of this vote and the next, and checks their link (next_vote.h).
 */
#include "voter-client/watch/next_vote.h"

#include "common/audit/succession/succession.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/desk/talk.h"
#include "common/http/fetch.h"
#include "voter-client/watch/archive_merge.h"

#include <stdlib.h>
#include <string.h>

enum { LOOK_MS = 3000, PROBE_MS = 3000, PROBE_BYTES = 4096, TURN_MS = 100 };

/* A small request with a short limit, so that a silent page does not hold up the view. */
static bool page_has_vote(const char *page, unsigned int number)
{
	const struct phrase url = phrase("%s/vote-%u/state.json", page, number);
	struct https_request r = {
		.url = url.text, .max_bytes = PROBE_BYTES, .timeout_ms = PROBE_MS, .is_public = true
	};
	struct https *client = https_new(&(struct https_policy){
		.hosts = url_host(page), .exceptions = "", .is_users_choice = true });
	bool is_there;

	if (client == NULL)
		return false;
	https_start(client, &r);
	while (!https_wait(client, TURN_MS))
		continue;
	is_there = r.st == ST_OK && r.status == 200;
	https_cancel(client, &r);
	https_free(client);
	return is_there;
}

static bool get_archive(char out[static LIMIT_PATH_BYTES], const struct location *l,
                        unsigned int number)
{
	char name[SUCCESSION_NAME_BYTES];
	struct fault unused;

	if (number == l->named_number) {
		memcpy(out, l->named, LIMIT_PATH_BYTES);
		return true;
	}
	if (!succession_beside(out, l->named, number))
		return false;
	return l->page[0] == '\0' ?
	           file_is_there(out) :
	           fetch_public(out, l->page, phrase("/%s", succession_name(name, number)).text,
	                        FETCH_CHAIN_BYTES, &unused) == ST_OK;
}

/* The nodes stop soon after they have recorded the successor, so the copy may lack that block. */
static enum status complete_copy(struct monitor *w, const char *archive)
{
	FILE *file = fopen(archive, "rbe");
	uint64_t height;
	enum status st;

	if (file == NULL)
		return ST_IO;
	st = archive_merge(&w->copy, &height, file);
	(void)fclose(file);
	return st;
}

static bool copy_file(const char *to, const char *from)
{
	uint8_t *bytes = NULL;
	size_t len;
	const bool is_copied = file_read(from, &bytes, &len, FETCH_CHAIN_BYTES) == ST_OK &&
	                       file_write(to, bytes, len, FILE_REPLACE, FILE_PUBLIC) == ST_OK;

	free(bytes);
	return is_copied;
}

/* The file is the other half of the evidence, beside the watcher's own copy. */
static void refuse(struct next_vote *n, struct monitor *w, const char *file, bool is_fork)
{
	const unsigned int number = n->count + (is_fork ? 1 : 2);
	const struct phrase kept = phrase("%s/vote-%u-%llu.kalpis", w->vault.folder, number,
	                                  (unsigned long long)clock_unix_s());
	struct fault finding;

	(void)fault_set(&finding, ST_FORK,
	                is_fork ?
	                    WORDS("FORK: the archive of vote %u conflicts with the verified chain.") :
	                    WORDS("What is offered as vote %u does not follow from this vote."),
	                number);
	fault_why(&finding, "This view keeps the blocks that it has verified.");
	fault_next(&finding, "Tell the trustees.");
	n->is_refused = true;
	monitor_alert(w, &finding, copy_file(kept.text, file) ? kept.text : file, is_fork);
}

static bool follows(struct next_vote *n, const struct monitor *w, const struct manifest *next,
                    const uint8_t *successor)
{
	struct manifest **own = &n->earlier[n->count];
	struct refusal why;

	return memcmp(next->election_id, successor, ELECTION_ID_BYTES) == 0 &&
	       (*own != NULL || manifest_load(own, NULL, w->copy.m->bytes, w->copy.m->len) == ST_OK) &&
	       manifest_follows(next, &why, (const struct manifest *const *)n->earlier, n->count + 1) ==
	           ST_OK;
}

static bool link_to(struct next_vote *n, struct monitor *w, const struct location *l,
                    const char *archive, const struct manifest *next)
{
	char own[LIMIT_PATH_BYTES];
	const uint8_t *successor;

	if (get_archive(own, l, n->count + 1) && complete_copy(w, own) == ST_FORK) {
		refuse(n, w, own, true);
		return false;
	}
	successor = election_successor(replay_election(w->copy.replay));
	if (successor == NULL || !w->copy.has_sigs || next == NULL) {
		if (!n->is_blocked)
			pane_add(&w->view.alerts, STYLE_WARNING,
			         phrase(talk_word("CANNOT TELL whether vote %u follows this one. An archive is "
			                          "damaged, or ends too early."),
			                n->count + 2)
			             .text);
		n->is_blocked = true;
		return false;
	}
	if (!follows(n, w, next, successor))
		refuse(n, w, archive, false);
	return !n->is_refused;
}

/* While enough nodes show a vote that is not over, no other can have begun. */
static bool is_due(const struct next_vote *n, const struct monitor *w, const struct location *l)
{
	return l->named[0] != '\0' && w->copy.m->hall.is_set && !n->is_refused && !w->copy.is_batch &&
	       manifest_vote_number(w->copy.m) == n->count + 1 && n->count + 1 < MANIFEST_VOTES_MAX &&
	       clock_mono_ms() >= n->look_ms &&
	       (!watcher_is_current(&w->view) || w->view.progress.summary.phase >= PHASE_FINAL);
}

bool next_vote_find(struct next_vote *n, struct monitor *w, struct location *l)
{
	char archive[LIMIT_PATH_BYTES];
	struct manifest *next = NULL;
	bool is_found = false;

	if (!is_due(n, w, l))
		return false;
	if ((l->page[0] == '\0' || page_has_vote(l->page, n->count + 2)) &&
	    get_archive(archive, l, n->count + 2)) {
		next = succession_peek(archive);
		is_found = link_to(n, w, l, archive, next);
	}
	n->look_ms = is_found ? 0 : clock_mono_ms() + LOOK_MS;
	if (is_found) {
		memcpy(l->file, archive, sizeof(l->file));
		memcpy(l->fingerprint, next->election_id, sizeof(l->fingerprint));
		l->source = (struct copy_source){ .archive = l->file, .fingerprint = l->fingerprint };
		n->count++;
		n->is_blocked = false;
	}
	manifest_free(next);
	return is_found;
}

void next_vote_free(struct next_vote *n)
{
	for (size_t i = 0; i < MANIFEST_VOTES_MAX; i++)
		manifest_free(n->earlier[i]);
}
