/*
 * watcher.c: runs a feed, and derives the progress and the alerts from the verified copy.
 */
#include "voter-client/watch/watcher.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/desk/talk.h"
#include "common/rules/judge.h"
#include "voter-client/watch/describe.h"
#include "voter-client/watch/gateway_feed.h"
#include "voter-client/watch/node_feed.h"

#include <stdlib.h>
#include <string.h>

enum { RESUME_BLOCKS = 16, EVIDENCE_SCAN_MS = 3000 };

const struct election *watcher_election(const struct watcher *w)
{
	return w->copy.replay == NULL || w->copy.is_batch ? NULL : replay_election(w->copy.replay);
}

static void update_progress(struct watcher *w)
{
	const struct election *e = watcher_election(w);
	const struct election_params *params = election_params(e);
	struct watched_progress *p = &w->progress;

	p->height = copy_height(&w->copy);
	election_summary(e, &p->summary);
	due_of(&p->due, e);
	if (p->due.act == DUE_MIX)
		p->decrypted = params->mixing.members & (trustee_set)~p->due.by;
	else
		p->decrypted = p->summary.shared != 0 ? p->summary.shared : params->mixing.members;
	params_unref(params);
}

enum status watcher_open(struct watcher *w, const char *folder, const struct copy_source *from,
                         struct fault *fault)
{
	enum status st = copy_open(&w->copy, folder, from, fault);

	if (st != ST_OK)
		return st;
	while ((st = copy_resume(&w->copy, RESUME_BLOCKS, fault)) == ST_OK)
		if (canvas_must_stop)
			return talk_interrupted(fault);
	if (st != ST_NOT_FOUND)
		return st;
	update_progress(w);
	return vault_open(&w->vault, folder, fault);
}

void watcher_close(struct watcher *w)
{
	node_feed_free(w->nodes);
	gateway_feed_free(w->gateways);
	reports_free(&w->reports);
	pane_clear(&w->alerts);
	if (w->copy.folder[0] != '\0')
		copy_close(&w->copy);
}

/* --- alerts ----------------------------------------------------------------------------------- */

void watcher_alert(struct watcher *w, const struct fault *finding, const char *file, bool is_fork)
{
	if (!w->is_forked && (is_fork || w->cheaters == 0))
		w->alarm = phrase("%s", finding->what);
	w->is_forked |= is_fork;
	w->has_evidence |= file != NULL && strncmp(file, w->vault.folder, strlen(w->vault.folder)) == 0;
	pane_add(&w->alerts, STYLE_BAD, finding->what);
	pane_add(&w->alerts, STYLE_PLAIN, phrase("%s %s", finding->why, finding->next).text);
	if (file != NULL)
		pane_add(&w->alerts, STYLE_PLAIN, phrase(talk_word("Evidence: %s"), file).text);
	pane_add(&w->alerts, STYLE_PLAIN, "");
}

static void accuse(struct watcher *w, unsigned int node, enum evidence_kind kind, const char *file)
{
	struct fault finding;

	if (trustee_in(w->cheaters, node + 1))
		return;
	(void)fault_set(&finding, ST_FORK, kind == EVIDENCE_DOUBLE_VOTE ?
	                WORDS("Node %u (%s) equivocated: it signed two conflicting messages.") :
	                WORDS("Node %u (%s) broke the rules."), node + 1,
	                describe_operator(w->copy.m, node).text);
	fault_why(&finding, "Its own signatures prove this.");
	fault_next(&finding, "Tell the trustees.");
	watcher_alert(w, &finding, file, false);
	w->cheaters |= (trustee_set)(1U << node);
}

static enum status read_reports(struct watcher *w)
{
	size_t known = w->reports.said.reports_len;
	enum status st = ST_OK;

	for (bool has_more = true; has_more && st == ST_OK;)
		st = reports_read(&w->reports, &w->copy, &has_more);
	for (; known < w->reports.said.reports_len; known++) {
		const struct audit_report *r = &w->reports.said.reports[known];
		char text[AUDIT_REPORT_TEXT];

		if (r->type == TX_EVIDENCE && r->about.role == PARTY_NODE)
			accuse(w, r->about.index, r->kind, NULL);
		audit_report_text(text, r);
		pane_add(&w->alerts, STYLE_PLAIN, phrase(talk_word("Report in block %llu: %s"),
		                                         (unsigned long long)r->height, text).text);
	}
	return st;
}

/* The file's own manifest is ignored: only this election's keys can convict a node. */
static void judge_file(struct watcher *w, const char *path)
{
	const uint8_t *manifest;
	struct judgement verdict;
	struct evidence e;
	uint8_t *bytes;
	size_t len, manifest_len;

	if (file_read(path, &bytes, &len, EVIDENCE_FILE_MAX) == ST_OK &&
	    evidence_file_decode(&e, &manifest, &manifest_len, bytes, len) == ST_OK &&
	    judge_name(&verdict, &e, w->copy.m) == ST_OK && verdict.role == CULPRIT_NODE &&
	    !trustee_in(w->cheaters, verdict.index + 1U) &&
	    judge_all(&verdict, &e, watcher_election(w)) == ST_OK)
		accuse(w, verdict.index, e.kind, path);
	free(bytes);
}

static void scan_evidence(struct watcher *w)
{
	char path[LIMIT_PATH_BYTES];
	struct file_names names;

	if (w->evidence_folder == NULL || clock_mono_ms() < w->evidence_ms)
		return;
	w->evidence_ms = clock_mono_ms() + EVIDENCE_SCAN_MS;
	if (file_list(&names, w->evidence_folder, VAULT_FILES_MAX) != ST_OK)
		return;   /* a node creates the folder with its first evidence */
	for (size_t i = 0; i < names.count; i++)
		if (file_join(path, sizeof(path), w->evidence_folder, names.name[i]) == ST_OK)
			judge_file(w, path);
	file_names_free(&names);
}

enum status watcher_step(struct watcher *w, int wait_ms, struct fault *fault)
{
	enum status st = w->nodes != NULL ? node_feed_step(w, wait_ms) : gateway_feed_step(w, wait_ms);

	if (st == ST_OK && watcher_election(w) != NULL) {
		if (copy_height(&w->copy) != w->progress.height || w->reports.leaf == 0) {
			update_progress(w);
			if ((st = election_give_names(watcher_election(w))) == ST_OK)
				st = read_reports(w);
		}
		scan_evidence(w);
	}
	if (st != ST_OK)
		(void)fault_set(fault, st, "the copy of the chain in %s cannot be updated", w->copy.folder);
	return st;
}

/* --- queries ---------------------------------------------------------------------------------- */

unsigned int watcher_count(const struct watcher *w, enum lookout_stand state)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < w->sources; i++)
		count += w->source[i].state == state;
	return count;
}

bool watcher_is_current(const struct watcher *w)
{
	return w->copy.has_sigs && watcher_count(w, STAND_AHEAD) == 0 &&
	       watcher_count(w, STAND_AGREES) > (w->nodes != NULL ? w->copy.m->faults : 0U);
}

bool watcher_block(const struct watcher *w, struct watched_block *out, uint64_t height)
{
	struct certified_head head;

	*out = (struct watched_block){ .signers = 0 };
	if (height > w->progress.height ||
	    store_block(w->copy.store, height, &out->header, NULL, NULL) != ST_OK)
		return false;
	block_id(out->id, &out->header);
	if (height == 0)
		return true;
	if (store_certificate_for(w->copy.store, &head, height) != ST_OK)
		return false;
	out->certified_by = head.header.height;
	out->signers = head.certificate.signers;
	return true;
}

bool watcher_item(const struct watcher *w, struct store_place *out, const struct watched_block *b,
                  uint32_t index)
{
	const uint64_t first = b->header.log_size - b->header.n_items;

	return index < b->header.n_items &&
	       store_item_by_leaf(w->copy.store, out, first + index) == ST_OK;
}

bool watcher_find(const struct watcher *w, struct store_place *out,
                  const uint8_t number[static BALLOT_PREFIX_BYTES])
{
	return store_item_by_prefix(w->copy.store, out, number) == ST_OK &&
	       out->height <= w->progress.height;
}
