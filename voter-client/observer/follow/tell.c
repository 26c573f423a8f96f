/*
 * tell.c: what is seen, in plain lines for people and screen readers, or as one JSON object a line.
 *
 * Invariant: a line is written whole; what came from outside is fit for a terminal.
 */
#include "voter-client/observer/follow/follow.h"

#include "common/base/clock.h"
#include "common/define/jnode.h"
#include "common/office/key_holders.h"
#include "common/office/office.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *now_text(void)
{
	static char text[CLOCK_TEXT_BYTES];

	clock_format(text, clock_unix_s(), 0);
	return text;
}

/* A string of JSON.  Bytes that are no UTF-8 (in a path) become '?'. */
static json_t *text_json(const char *text)
{
	json_t *out = json_string(text);
	char *copy = out == NULL ? strdup(text) : NULL;

	for (char *p = copy; p != NULL && *p != '\0'; p++)
		*p = (uint8_t)*p >= 0x80 ? '?' : *p;
	out = out == NULL ? json_string(copy) : out;
	free(copy);
	return out;
}

/* One line: the event, the time, and these members, which it frees. */
static void put_json(const char *event, json_t *members)
{
	json_t *line = json_pack("{s:s, s:s}", "event", event, "time", now_text());

	(void)json_object_update_new(line, members);
	(void)json_dumpf(line, stdout, JSON_COMPACT);
	(void)putchar('\n');
	json_decref(line);
}

/* --- beginning ------------------------------------------------------------------------------- */

void tell_begin(const struct copy *c)
{
	char print[OFFICE_FINGERPRINT_TEXT];

	if (follow_opt.json) {
		put_json("begin",
		         json_pack("{s:s, s:o, s:i, s:i, s:o}", "title", c->m->title.in[0], "fingerprint",
		                   jnode_make_hex(c->m->election_id, 32), "nodes", c->m->trustees_len,
		                   "faults", c->m->faults, "folder", text_json(c->folder)));
		return;
	}
	office_fingerprint_format(print, c->m->election_id);
	cli_words(fault_word("Following: "), "%s%s", c->m->title.in[0],
	          c->m->rehearsal ? fault_word("  (REHEARSAL: not an election)") : "");
	printf(fault_word("Fingerprint: %s\nNodes: %u, of which %u may fail. Folder: %s\n"), print,
	       c->m->trustees_len, c->m->faults, c->folder);
}

void tell_reading(const struct copy *c, uint64_t height)
{
	if (follow_opt.json)
		put_json("reading", json_pack("{s:I}", "height", (json_int_t)height));
	else
		printf(fault_word("Reading the copy in %s: block %llu.\n"), c->folder,
		       (unsigned long long)height);
}

/* --- status ---------------------------------------------------------------------------------- */

static void status_json(const struct manifest *m, const struct lookout_view *v)
{
	json_t *stands = json_array();

	for (uint32_t i = 0; i < v->nodes; i++)
		(void)json_array_append_new(stands, json_pack("{s:i, s:s, s:s, s:I}", "node", i + 1, "name",
		                                              m->trustees[i].name, "stand",
		                                              lookout_stand_name(v->stand[i]), "height",
		                                              (json_int_t)v->shown[i]));
	put_json("status",
	         json_pack("{s:I, s:o, s:s, s:i, s:i, s:i, s:i, s:i, s:b, s:I, s:o}", "height",
	                   (json_int_t)v->height, "head", jnode_make_hex(v->head, sizeof(v->head)),
	                   "phase", election_phase_name(v->phase), "ballots", v->ballots, "nodes",
	                   v->nodes, "answered", v->answered, "agree", v->agree, "vouch", v->vouch,
	                   "level", v->is_level, "evidence", (json_int_t)v->evidence, "stands",
	                   stands));
}

#define OPERATOR(m, node) key_holders_node_operator((char[KEY_HOLDERS_NAME]){ 0 }, (m), (node))

/* What is to be said of a node that does not simply agree. */
/* Each gets the node's number, its operator and its height. */
static const char *const STANDS[] = {
	[STAND_UNHEARD] = FAULT_TEXT(" Node %u (%s) does not answer."),
	[STAND_BEHIND] = FAULT_TEXT(" Node %u (%s) is behind, at block %llu."),
	[STAND_AHEAD] = FAULT_TEXT(" Node %u (%s) has block %llu, which has not been downloaded yet."),
	[STAND_BACK] = FAULT_TEXT(" Node %u (%s) HAS GONE BACK to block %llu."),
	[STAND_FORKED] = FAULT_TEXT(" Node %u (%s) SHOWED A CONFLICTING RECORD."),
	[STAND_FALSE] = FAULT_TEXT(" Node %u (%s) SENT AN INVALID ANSWER."),
};

/* How many nodes show what is not here yet: where one of them is honest, the copy lags. */
static uint32_t count_ahead(const struct lookout_view *v)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < v->nodes; i++)
		count += v->stand[i] == STAND_AHEAD;
	return count;
}

void tell_status(const struct manifest *m, const struct lookout_view *v)
{
	const char *phase = fault_word(election_phase_name(v->phase));
	unsigned long long height = v->height, highest = v->highest;
	uint32_t ahead = count_ahead(v);

	if (follow_opt.json) {
		status_json(m, v);
		return;
	}
	if (ahead > m->faults)
		printf(fault_word("%s block %llu, %u ballots, %s: catching up with block %llu, since %u of "
		                  "%u nodes have more."), now_text(), height, v->ballots, phase, highest,
		       ahead, v->nodes);
	else
		printf(fault_word("%s block %llu, %u ballots, %s: %u of %u nodes agree."),
		       now_text(), height, v->ballots, phase, v->fresh, v->nodes);
	if (v->phase == PHASE_ENDED)
		printf(fault_word(" %u of %u nodes have cosigned the end of voting."), v->vouch, v->nodes);
	if (v->phase == PHASE_FINAL)
		printf(fault_word(" %u of %u nodes have cosigned the result."), v->vouch, v->nodes);
	for (uint32_t i = 0; i < v->nodes; i++)
		if (v->stand[i] != STAND_AGREES && (v->stand[i] != STAND_AHEAD || ahead <= m->faults))
			printf(fault_word(STANDS[v->stand[i]]), i + 1, OPERATOR(m, i),
			       (unsigned long long)v->shown[i]);
	printf("\n");
}

/* --- evidence -------------------------------------------------------------------------------- */

void tell_evidence(const struct manifest *m, const struct evidence *e, const struct sighting *seen,
                   uint32_t node, const char *path, const struct fault *words)
{
	if (!follow_opt.json) {
		printf(fault_word("%s EVIDENCE, from what node %u (%s) showed. %s.\n"), now_text(),
		       node + 1, OPERATOR(m, node), words->what);
		printf("%s%s\n%s%s\n%s%s\n", fault_word("  why:  "), words->why, fault_word("  next: "),
		       words->next, fault_word("  file: "), path != NULL ? path :
		       fault_word("(not saved: it is too large, or there are already enough of this "
		                  "kind)"));
		return;
	}
	put_json("evidence",
	         json_pack("{s:s, s:s, s:i, s:I, s:s, s:o, s:o, s:o, s:o*}", "kind",
	                   evidence_kind_name(e->kind), "weight", sighting_weight_name(seen->weight),
	                   "node", node + 1, "height", (json_int_t)seen->height, "reason",
	                   status_name(seen->reason), "what", text_json(words->what), "why",
	                   text_json(words->why), "next", text_json(words->next), "file",
	                   path == NULL ? NULL : text_json(path)));
}

void tell_dropped(uint64_t lines)
{
	if (follow_opt.json)
		put_json("dropped", json_pack("{s:I}", "lines", (json_int_t)lines));
	else
		printf(fault_word("%s %llu lines were not read, and are missing above.\n"), now_text(),
		       (unsigned long long)lines);
}

void tell_report(const struct audit_report *r)
{
	char text[AUDIT_REPORT_TEXT];

	audit_report_text(text, r);
	if (follow_opt.json) {
		put_json("report", json_pack("{s:I, s:o, s:o}", "height", (json_int_t)r->height, "what",
		                             text_json(text), "text", text_json(r->text)));
		return;
	}
	printf(fault_word("%s REPORT in block %llu: %s\n"), now_text(), (unsigned long long)r->height,
	       text);
	if (r->text[0] != '\0')
		cli_words(CLI_MARK, "%s", r->text);
}

/* --- were the nodes always there? ------------------------------------------------------------ */

static void tell_presence(const struct manifest *m, const struct presence *p)
{
	char from[CLOCK_TEXT_BYTES];

	if (p->node[0].heard_ms + p->node[0].silent_ms == 0)
		return;
	printf(fault_word("How much of the time each node could be reached, over %llu minutes:\n"),
	       (unsigned long long)(p->node[0].heard_ms + p->node[0].silent_ms + 59999) / 60000);
	for (uint32_t i = 0; i < p->nodes; i++) {
		const struct presence_node *n = &p->node[i];
		unsigned int share = presence_share(n);

		printf(fault_word("  %3u.%u %%  node %u (%s)"), share / 10, share % 10, i + 1,
		       OPERATOR(m, i));
		if (n->longest_ms > 0) {
			clock_format(from, n->longest_from, 0);
			printf(n->silences == 1 ? fault_word(": silent %llu time, at most %llu s, from %s") :
			       fault_word(": silent %llu times, at most %llu s, from %s"),
			       (unsigned long long)n->silences, (unsigned long long)n->longest_ms / 1000, from);
		}
		printf("\n");
	}
}

/* --- the end --------------------------------------------------------------------------------- */

static void end_json(const struct follow_run *r, int code, const char *archive, size_t kept)
{
	static const char *const HOW[] = {
		[FOLLOW_REACHED] = "reached",
		[FOLLOW_STOPPED] = "stopped",
		[FOLLOW_TIMED_OUT] = "timed-out",
		[FOLLOW_DEAD] = "election-failed",
	};
	json_t *presence = json_array();

	for (uint32_t i = 0; i < r->presence.nodes; i++) {
		const struct presence_node *n = &r->presence.node[i];

		(void)json_array_append_new(presence,
		                            json_pack("{s:i, s:I, s:I, s:I, s:I}", "node", i + 1, "heard_s",
		                                      (json_int_t)n->heard_ms / 1000, "silent_s",
		                                      (json_int_t)n->silent_ms / 1000, "silences",
		                                      (json_int_t)n->silences, "longest_s",
		                                      (json_int_t)n->longest_ms / 1000));
	}
	put_json("end",
	         json_pack("{s:s, s:i, s:I, s:I, s:o, s:o}", "how", HOW[r->end], "exit", code, "height",
	                   (json_int_t)copy_height(r->copy), "evidence_files", (json_int_t)kept,
	                   "archive", text_json(archive), "presence", presence));
}

static void say_verdict(const struct follow_run *r, int code, size_t kept)
{
	uint32_t enough = r->copy->m->faults + 1u;

	if (kept > 0 || r->view.evidence > 0)
		printf(fault_word("NO: there is evidence of a problem: %zu files in %s. Read the messages "
		                  "about them, and move them elsewhere once they are dealt with.\n"), kept,
		       r->vault->folder);
	else if (code == CLI_YES)
		printf(fault_word("YES: this copy is up to date with %u of %u servers, and no problem "
		                  "was found.\n"), r->view.fresh, r->view.nodes);
	else if (r->end == FOLLOW_DEAD && r->view.phase == PHASE_CANCELLED)
		printf("%s\n", fault_word("This election was cancelled: it has no result."));
	else if (r->end == FOLLOW_DEAD)
		printf("%s", fault_word("CANNOT TELL: the key ceremony failed, and this election will have "
		                        "no result.\n"));
	else if (!r->copy->has_sigs)
		printf("%s", fault_word("CANNOT TELL: no node has provided the trustees' signatures on the "
		                        "manifest.\n"));
	else if (count_ahead(&r->view) >= enough)
		printf(fault_word("CANNOT TELL: %u of %u nodes answered, and have blocks that are not "
		                  "downloaded yet. Run this again to continue where it stopped.\n"),
		       r->view.answered, r->view.nodes);
	else
		printf(r->view.is_level ?
		       fault_word("CANNOT TELL: %u of %u nodes answered and are up to date; at least %u "
		                  "are needed, since %u may fail or lie.\n") :
		       fault_word("CANNOT TELL: %u of %u nodes answered and are up to date; at least %u "
		                  "are needed, since %u may fail or lie, and some of their blocks are not "
		                  "downloaded yet.\n"),
		       r->view.fresh, r->view.nodes, enough, r->copy->m->faults);
}

void tell_end(const struct follow_run *r, int code, const char *archive, size_t kept)
{
	char typed[CLI_TYPED_BYTES];
	char print[OFFICE_FINGERPRINT_TEXT];

	if (follow_opt.json) {
		end_json(r, code, archive, kept);
		return;
	}
	tell_presence(r->copy->m, &r->presence);
	say_verdict(r, code, kept);
	office_fingerprint_format(print, r->copy->m->election_id);
	printf(fault_word("The copy, up to block %llu: %s\nCheck it: voter-observer verify %s "
	                  "--fingerprint \"%s\"\n"), (unsigned long long)copy_height(r->copy), archive,
	       cli_typed(typed, archive), print);
}
