/*
 * tell.c: what is seen, in plain lines for people and screen readers, or as one JSON object a line.
 *
 * Invariant: a line is written whole; what came from outside is fit for a terminal.
 */
#include "voter-client/observer/follow/follow.h"

#include "common/base/clock.h"
#include "common/office/key_holders.h"
#include "common/office/office.h"
#include "common/text/hex.h"
#include "common/text/text.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const char *now_text(void)
{
	static char text[CLOCK_TEXT_BYTES];

	clock_format(text, clock_unix_s(), 0);
	return text;
}

/* A string of JSON.  Bytes that are no UTF-8 (in a path) become '?'. */
static void put_json(const char *text)
{
	bool is_utf8 = text_is_utf8(text, strlen(text));

	(void)putchar('"');
	for (const char *p = text; *p != '\0'; p++) {
		unsigned char c = (unsigned char)*p;

		if (c == '"' || c == '\\')
			printf("\\%c", c);
		else if (c < 0x20 || c == 0x7f)
			printf("\\u%04x", c);
		else
			(void)putchar(c >= 0x80 && !is_utf8 ? '?' : c);
	}
	(void)putchar('"');
}

static void begin_json(const char *event)
{
	printf("{\"event\":\"%s\",\"time\":\"%s\"", event, now_text());
}

static void key_json(const char *key, const char *text)
{
	printf(",\"%s\":", key);
	put_json(text);
}

/* --- beginning ------------------------------------------------------------------------------- */

void tell_begin(const struct copy *c)
{
	char print[OFFICE_FINGERPRINT_TEXT], hex[65];

	if (follow_opt.json) {
		hex_encode(hex, c->m->election_id, 32);
		begin_json("begin");
		key_json("title", c->m->title.in[0]);
		printf(",\"fingerprint\":\"%s\",\"nodes\":%u,\"faults\":%u", hex, c->m->trustees_len,
		       c->m->faults);
		key_json("folder", c->folder);
		printf("}\n");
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
	if (follow_opt.json) {
		begin_json("reading");
		printf(",\"height\":%" PRIu64 "}\n", height);
	} else {
		printf(fault_word("Reading the copy in %s: block %llu.\n"), c->folder,
		       (unsigned long long)height);
	}
}

/* --- status ---------------------------------------------------------------------------------- */

static void status_json(const struct manifest *m, const struct lookout_view *v)
{
	char head[65];

	hex_encode(head, v->head, sizeof(v->head));
	begin_json("status");
	printf(",\"height\":%" PRIu64 ",\"head\":\"%s\",\"phase\":\"%s\",\"ballots\":%u,"
	       "\"nodes\":%u,\"answered\":%u,\"agree\":%u,\"vouch\":%u,\"level\":%s,"
	       "\"evidence\":%zu,\"stands\":[",
	       v->height, head, election_phase_name(v->phase), v->ballots, v->nodes, v->answered,
	       v->agree, v->vouch, v->is_level ? "true" : "false", v->evidence);
	for (uint32_t i = 0; i < v->nodes; i++) {
		printf("%s{\"node\":%u", i == 0 ? "" : ",", i + 1);
		key_json("name", m->trustees[i].name);
		printf(",\"stand\":\"%s\",\"height\":%" PRIu64 "}", lookout_stand_name(v->stand[i]),
		       v->shown[i]);
	}
	printf("]}\n");
}

#define OPERATOR(m, node) key_holders_node_operator((char[KEY_HOLDERS_NAME]){ 0 }, (m), (node))

/* What is to be said of a node that does not simply agree. */
static void say_stand(const struct manifest *m, const struct lookout_view *v, uint32_t node)
{
	const char *name = OPERATOR(m, node);
	unsigned long long shown = v->shown[node];

	switch (v->stand[node]) {
	case STAND_AGREES:
		break;
	case STAND_UNHEARD:
		printf(fault_word(" Node %u (%s) does not answer."), node + 1, name);
		break;
	case STAND_BEHIND:
		printf(fault_word(" Node %u (%s) is behind, at block %llu."), node + 1, name, shown);
		break;
	case STAND_AHEAD:
		printf(fault_word(" Node %u (%s) has block %llu, which has not been downloaded yet."),
		                  node + 1, name,
		       shown);
		break;
	case STAND_BACK:
		printf(fault_word(" Node %u (%s) HAS GONE BACK to block %llu."), node + 1, name, shown);
		break;
	case STAND_FORKED:
		printf(fault_word(" Node %u (%s) SHOWED A CONFLICTING RECORD."), node + 1, name);
		break;
	case STAND_FALSE:
		printf(fault_word(" Node %u (%s) SENT AN INVALID ANSWER."), node + 1, name);
		break;
	}
}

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
		if (v->stand[i] != STAND_AHEAD || ahead <= m->faults)
			say_stand(m, v, i);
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
	begin_json("evidence");
	printf(",\"kind\":\"%s\",\"weight\":\"%s\",\"node\":%u,\"height\":%" PRIu64
	       ",\"reason\":\"%s\"",
	       evidence_kind_name(e->kind), sighting_weight_name(seen->weight), node + 1, seen->height,
	       status_name(seen->reason));
	key_json("what", words->what);
	key_json("why", words->why);
	key_json("next", words->next);
	if (path != NULL)
		key_json("file", path);
	printf("}\n");
}

void tell_dropped(uint64_t lines)
{
	if (follow_opt.json) {
		begin_json("dropped");
		printf(",\"lines\":%" PRIu64 "}\n", lines);
	} else {
		printf(fault_word("%s %llu lines were not read, and are missing above.\n"), now_text(),
		       (unsigned long long)lines);
	}
}

void tell_report(const struct audit_report *r)
{
	char text[AUDIT_REPORT_TEXT];

	audit_report_text(text, r);
	if (follow_opt.json) {
		begin_json("report");
		printf(",\"height\":%" PRIu64, r->height);
		key_json("what", text);
		key_json("text", r->text);
		printf("}\n");
		return;
	}
	printf(fault_word("%s REPORT in block %llu: %s\n"), now_text(), (unsigned long long)r->height,
	       text);
	if (r->text[0] != '\0')
		cli_words(CLI_MARK, "%s", r->text);
}

/* --- were the nodes always there? ------------------------------------------------------------ */

static void presence_json(const struct presence *p)
{
	printf(",\"presence\":[");
	for (uint32_t i = 0; i < p->nodes; i++) {
		const struct presence_node *n = &p->node[i];

		printf("%s{\"node\":%u,\"heard_s\":%" PRIu64 ",\"silent_s\":%" PRIu64 ",\"silences\":%"
		       PRIu64 ",\"longest_s\":%" PRIu64 "}", i == 0 ? "" : ",", i + 1, n->heard_ms / 1000,
		       n->silent_ms / 1000, n->silences, n->longest_ms / 1000);
	}
	printf("]");
}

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

static const char *end_name(enum follow_end end)
{
	switch (end) {
	case FOLLOW_REACHED:
		return "reached";
	case FOLLOW_STOPPED:
		return "stopped";
	case FOLLOW_TIMED_OUT:
		return "timed-out";
	case FOLLOW_DEAD:
		break;
	}
	return "election-failed";
}

static void end_json(const struct follow_run *r, int code, const char *archive, size_t kept)
{
	begin_json("end");
	printf(",\"how\":\"%s\",\"exit\":%d,\"height\":%" PRIu64 ",\"evidence_files\":%zu",
	       end_name(r->end), code, copy_height(r->copy), kept);
	if (archive != NULL)
		key_json("archive", archive);
	presence_json(&r->presence);
	printf("}\n");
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
	if (archive == NULL)
		return;
	office_fingerprint_format(print, r->copy->m->election_id);
	printf(fault_word("The copy, up to block %llu: %s\nCheck it: voter-observer verify %s "
	                  "--fingerprint \"%s\"\n"), (unsigned long long)copy_height(r->copy), archive,
	       cli_typed(typed, archive), print);
}
