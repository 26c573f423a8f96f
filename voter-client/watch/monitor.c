/*
 * monitor.c: runs a feed, and derives the progress and the alerts from the verified copy.
 */
#include "voter-client/watch/monitor.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/desk/talk.h"
#include "common/rules/judge.h"
#include "common/view/describe.h"
#include "voter-client/watch/gateway_feed.h"
#include "voter-client/watch/node_feed.h"

#include <stdlib.h>
#include <string.h>

enum { RESUME_BLOCKS = 16, EVIDENCE_SCAN_MS = 3000 };

/* Lets the view see the copy as it is now. */
static void share_copy(struct monitor *w)
{
	w->view.m = w->copy.m;
	w->view.store = w->copy.store;
	w->view.has_sigs = w->copy.has_sigs;
	w->view.election = w->copy.is_batch ? NULL : replay_election(w->copy.replay);
}

enum status monitor_open(struct monitor *w, const char *folder, const struct copy_source *from,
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
	share_copy(w);
	if ((st = watcher_advance(&w->view, copy_height(&w->copy))) != ST_OK)
		return fault_set(fault, st, "not enough memory");
	return vault_open(&w->vault, folder, fault);
}

void monitor_close(struct monitor *w)
{
	node_feed_free(w->nodes);
	gateway_feed_free(w->gateways);
	reports_free(&w->reports);
	pane_clear(&w->view.alerts);
	if (w->copy.folder[0] != '\0')
		copy_close(&w->copy);
}

/* --- alerts ----------------------------------------------------------------------------------- */

void monitor_alert(struct monitor *w, const struct fault *finding, const char *file, bool is_fork)
{
	if (!w->view.is_forked && (is_fork || w->view.cheaters == 0))
		w->view.alarm = phrase("%s", finding->what);
	w->view.is_forked |= is_fork;
	w->has_evidence |= file != NULL && strncmp(file, w->vault.folder, strlen(w->vault.folder)) == 0;
	pane_add(&w->view.alerts, STYLE_BAD, finding->what);
	pane_add(&w->view.alerts, STYLE_PLAIN, phrase("%s %s", finding->why, finding->next).text);
	if (file != NULL)
		pane_add(&w->view.alerts, STYLE_PLAIN, phrase(talk_word("Evidence: %s"), file).text);
	pane_add(&w->view.alerts, STYLE_PLAIN, "");
}

static void accuse(struct monitor *w, unsigned int node, enum evidence_kind kind, const char *file)
{
	struct fault finding;

	if (trustee_in(w->view.cheaters, node + 1))
		return;
	(void)fault_set(&finding, ST_FORK, kind == EVIDENCE_DOUBLE_VOTE ?
	                WORDS("Node %u (%s) equivocated: it signed two conflicting messages.") :
	                WORDS("Node %u (%s) broke the rules."), node + 1,
	                describe_operator(w->copy.m, node).text);
	fault_why(&finding, "Its own signatures prove this.");
	fault_next(&finding, "Tell the trustees.");
	monitor_alert(w, &finding, file, false);
	w->view.cheaters |= (trustee_set)(1U << node);
}

static enum status read_reports(struct monitor *w)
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
		pane_add(&w->view.alerts, STYLE_PLAIN, phrase(talk_word("Report in block %llu: %s"),
		                                         (unsigned long long)r->height, text).text);
	}
	return st;
}

/* The file's own manifest is ignored: only this election's keys can convict a node. */
static void judge_file(struct monitor *w, const char *path)
{
	const uint8_t *manifest;
	struct judgement verdict;
	struct evidence e;
	uint8_t *bytes;
	size_t len, manifest_len;

	if (file_read(path, &bytes, &len, EVIDENCE_FILE_MAX) == ST_OK &&
	    evidence_file_decode(&e, &manifest, &manifest_len, bytes, len) == ST_OK &&
	    judge_name(&verdict, &e, w->copy.m) == ST_OK && verdict.role == CULPRIT_NODE &&
	    !trustee_in(w->view.cheaters, verdict.index + 1U) &&
	    judge_all(&verdict, &e, w->view.election) == ST_OK)
		accuse(w, verdict.index, e.kind, path);
	free(bytes);
}

static void scan_evidence(struct monitor *w)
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

/* st is the outcome of the feed's step. */
static enum status update_view(struct monitor *w, enum status st, struct fault *fault)
{
	share_copy(w);
	if (st == ST_OK && w->view.election != NULL) {
		const uint64_t height = copy_height(&w->copy);

		if ((height != w->view.progress.height || w->reports.leaf == 0) &&
		    (st = watcher_advance(&w->view, height)) == ST_OK)
			st = read_reports(w);
		scan_evidence(w);
	}
	if (st != ST_OK)
		(void)fault_set(fault, st, "the copy of the chain in %s cannot be updated", w->copy.folder);
	return st;
}

enum status monitor_refresh(struct monitor *w, struct fault *fault)
{
	return update_view(w, ST_OK, fault);
}

enum status monitor_step(struct monitor *w, int wait_ms, struct fault *fault)
{
	return update_view(w,
	                   w->nodes != NULL ? node_feed_step(w, wait_ms) :
	                                      gateway_feed_step(w, wait_ms),
	                   fault);
}
