/*
 * sighting_text.c: sightings in words: see sighting.h.
 *
 * Invariant: words claim no more than the weight of the sighting.
 */
#include "voter-client/observer/sighting/sighting.h"

#include "common/base/clock.h"
#include "common/text/bounded.h"

#include <stdio.h>

enum { NODE_TEXT = 128, NODES_TEXT = 256 };

static void name_node(char out[static NODE_TEXT], const struct manifest *m, unsigned int node)
{
	if (node < m->trustees_len)
		(void)snprintf(out, NODE_TEXT, fault_word("node %u (%.80s)"), node + 1,
		               m->trustees[node].name);
	else
		(void)snprintf(out, NODE_TEXT, "%s", fault_word("somebody"));
}

/* "1, 3" of a set; empty for none. */
static void name_nodes(char out[static NODES_TEXT], uint16_t nodes)
{
	out[0] = '\0';
	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++)
		if ((nodes >> i & 1) != 0)
			bounded_append(out, NODES_TEXT, ", ", "%u", i + 1);
}

static void tell_fork(struct fault *out, const struct sighting *f, const struct manifest *m)
{
	char nodes[NODES_TEXT];

	name_nodes(nodes, f->culprits);
	(void)fault_set(out, ST_FORK, "FORK: at height %llu there are two different blocks, and a "
	                "quorum of nodes has made both final",
	                (unsigned long long)f->height);
	if (nodes[0] != '\0')
		fault_why(out, "Honest nodes never sign both: at least %u of the %u broke the rules; these "
		          "signed both: nodes %s. The two records may show different votes or results.",
		          f->culprits_min, m->trustees_len, nodes);
	else
		fault_why(out, "Honest nodes never sign both: at least %u of the %u broke the rules. The "
		          "two records may show different votes or results.",
		          f->culprits_min, m->trustees_len);
	fault_next(out, "Keep this file and a copy of both chains, tell the trustees and the public, "
	           "and accept no result until it is explained. Anybody can check the file: "
	           "voter-observer evidence FILE --fingerprint F");
}

static void tell_rollback(struct fault *out, const struct evidence *e, const struct manifest *m)
{
	char who[NODE_TEXT], when[CLOCK_TEXT_BYTES], head[64];
	const struct evidence_branch *given = &e->branch[1];
	struct block_header seen, now;

	name_node(who, m, e->node);
	clock_format(when, e->time_min * 60, 1);
	evidence_header(&seen, &e->branch[0], (uint16_t)(e->branch[0].count - 1));
	(void)snprintf(head, sizeof(head), "%s", fault_word("no block at all"));
	if (given->count > 0) {
		evidence_header(&now, given, (uint16_t)(given->count - 1));
		(void)snprintf(head, sizeof(head), fault_word("block %llu"),
		               (unsigned long long)now.height);
	}
	(void)fault_set(out, ST_AMNESIA, "UNPROVEN CLAIM: ROLLBACK: %s had shown block %llu as "
	                "final, and at %s it showed only %s", who, (unsigned long long)seen.height,
	                when, head);
	fault_why(out, "No vote is lost while other nodes have the record, but this node has lost "
	          "blocks: it was restored from an older backup, or is hiding them. You have only the "
	          "word of the file's author for which node it was, and when.");
	fault_next(out, "Ask the node's trustee what happened to that machine. Keep monitoring: a node "
	           "that was honestly restored will catch up without contradicting the others.");
}

static void tell_answer(struct fault *out, const struct evidence *e,
                        const struct sighting *f, const struct manifest *m)
{
	const char *reason = fault_reason(f->reason);
	char who[NODE_TEXT], nodes[NODES_TEXT];

	name_node(who, m, e->node);
	name_nodes(nodes, f->culprits);
	switch (f->weight) {
	case SIGHTING_PROVES:
		(void)fault_set(out, f->reason, "INVALID BLOCK: block %llu breaks the rules of the "
		                "election, and a quorum of nodes made it final: %s",
		                (unsigned long long)f->height, reason);
		if (nodes[0] != '\0')
			fault_why(out, "Honest nodes never sign such a block: %u did: nodes %s. What follows "
			          "it cannot be trusted.", f->culprits_min, nodes);
		else
			fault_why(out, "Honest nodes never sign such a block: %u did. What follows it cannot "
			          "be trusted.", f->culprits_min);
		fault_next(out, "Keep this file and the chain before the block, tell the trustees and the "
		           "public, and accept no result until it is explained.");
		return;
	case SIGHTING_WITNESSES:
		(void)fault_set(out, f->reason, "UNPROVEN CLAIM: FALSE ANSWER: %s sent an invalid answer: "
		                "%s", who, reason);
		fault_why(out, "A working, honest node never sends this. The answer was ignored. You have "
		          "only the word of the file's author for which node it was, and when.");
		fault_next(out, "Tell the node's trustee. The other nodes continue, and the record is not "
		           "affected.");
		return;
	case SIGHTING_OPEN:
		break;
	}
	(void)fault_set(out, ST_INCOMPLETE, "UNDECIDED: the file claims that %s sent these blocks, "
	                "from height %llu on; whether they are valid depends on the earlier blocks",
	                who,
	                (unsigned long long)f->height);
	fault_why(out, "A block can only be checked together with the blocks before it.");
	fault_next(out, "voter-observer evidence FILE --fingerprint F --archive election.kalpis");
}

void sighting_tell(struct fault *out, const struct evidence *e, const struct sighting *s,
                   const struct manifest *m)
{
	if (e->kind == EVIDENCE_FORK)
		tell_fork(out, s, m);
	else if (e->kind == EVIDENCE_ROLLBACK)
		tell_rollback(out, e, m);
	else if (e->kind == EVIDENCE_FALSE_ANSWER)
		tell_answer(out, e, s, m);
	else
		(void)fault_set(out, ST_NOT_FOUND, "this is evidence of another kind: %s",
		                evidence_kind_name(e->kind));
}
