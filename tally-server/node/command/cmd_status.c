/*
 * cmd_status.c: tally-server status: what the running node says of itself.
 */
#include "tally-server/node/command/commands.h"

#include "common/base/clock.h"
#include "common/rules/params.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "tally-server/node/command/own.h"

#include <inttypes.h>
#include <stdio.h>

enum { STATUS_TIMEOUT_MS = 3000 };

/* protocol.md 7.6: what became of an `open` signed before its hour.  NULL: none is there. */
static const char *open_of(const struct node_status *s, const struct own *o)
{
	if (s->phase > PHASE_ENROL)
		return NULL;
	return settings_has(&o->set, HOURS_WAITS) ? "waits" :
	       settings_has(&o->set, HOURS_VOID)  ? "void" :
	                                            NULL;
}

static void print_json(const struct node_status *s, const struct own *o, const char *head,
                       const struct own_ahead *ahead)
{
	const char *open = open_of(s, o);
	char until[CLOCK_TEXT_BYTES];

	printf("{\"node\":%u,\"nodes\":%u,\"phase\":\"%s\",\"height\":%" PRIu64 ",\"head\":\"%s\","
	       "\"view\":%" PRIu64 ",\"peers\":%u,\"pending\":%u,\"ballots\":%u,\"stalled\":%s,"
	       "\"engine\":\"%s\"%s%s%s",
	       s->node, o->committee.n, election_phase_name((enum election_phase)s->phase), s->height,
	       head, s->view, s->peers, s->pending, s->live, s->is_stalled ? "true" : "false",
	       o->manifest->engine, open == NULL ? "" : ",\"open\":\"", open == NULL ? "" : open,
	       open == NULL ? "" : "\"");
	clock_format(until, 60 * ahead->until_min, 1);
	if (ahead->minutes > 0)
		printf(",\"ahead_minutes\":%" PRIu64 ",\"blocked_until\":\"%s\"", ahead->minutes, until);
	printf("}\n");
}

static void print_lines(const struct node_status *s, const struct own *o, const char *head,
                        const struct own_ahead *ahead)
{
	char until[CLOCK_TEXT_BYTES];

	printf("node=%u\nname=%s\nphase=%s\nheight=%" PRIu64 "\nhead=%s\nview=%" PRIu64 "\n", s->node,
	       o->manifest->trustees[o->index].name,
	       election_phase_name((enum election_phase)s->phase), s->height, head, s->view);
	printf("peers=%u\nnodes=%u\npending=%u\nballots=%u\nstalled=%s\nengine=%s\n", s->peers,
	       o->committee.n, s->pending, s->live, s->is_stalled ? "yes" : "no", o->manifest->engine);
	if (open_of(s, o) != NULL)
		printf("open=%s\n", open_of(s, o));
	clock_format(until, 60 * ahead->until_min, 1);
	if (ahead->minutes > 0)
		printf("ahead_minutes=%" PRIu64 "\nblocked_until=%s\n", ahead->minutes, until);
}

static enum status ask(struct own *o, struct node_status *out, struct fault *fault)
{
	const struct message_request req = { .kind = MESSAGE_STATUS };
	struct message_response r;
	enum status st;

	if ((st = own_settings(o, opt.config, fault)) != ST_OK ||
	    (st = own_connect(o, NULL, fault)) != ST_OK ||
	    (st = own_ask(o, &r, &req, STATUS_TIMEOUT_MS, fault)) != ST_OK)
		return st;
	if (r.answer != ANSWER_OK || r.node.phase < PHASE_COMMIT || r.node.phase > PHASE_CANCELLED)
		return fault_set(fault, ST_FORMAT, "the node's answer is malformed");
	*out = r.node;
	return ST_OK;
}

enum status status_ask(struct node_status *out, struct fault *fault)
{
	struct own o;
	enum status st = ask(&o, out, fault);

	own_close(&o);
	return st;
}

int run_status(void)
{
	struct node_status node;
	struct fault fault = { 0 };
	struct own o;
	char head[65];
	enum status st = ask(&o, &node, &fault);

	words_use_locale();
	if (st == ST_OK) {
		const struct own_ahead ahead = own_ask_ahead(&o);

		hex_encode(head, node.head, sizeof(node.head));
		if (opt.json)
			print_json(&node, &o, head, &ahead);
		else
			print_lines(&node, &o, head, &ahead);
	}
	own_close(&o);
	if (st == ST_TIMEOUT || st == ST_AGAIN) {
		(void)cli_fault(&fault);
		return CLI_UNAVAILABLE;
	}
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}
