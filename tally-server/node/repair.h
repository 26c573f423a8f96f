/*
 * repair.h: restarts a chain after nodes have lost data, when all of them are on this machine
 * (consensus.md §6).
 */
#ifndef KALPIS_NODE_REPAIR_H
#define KALPIS_NODE_REPAIR_H

#include "tally-server/node/node.h"

struct repair {
	struct node *node[LIMIT_TRUSTEES];   /* from node_open_offline, in any order */
	unsigned int count;
	const char *archive;                 /* unless NULL: a chain that the result must contain */
	bool may_import;                     /* blocks that no node has may be taken from it */
};

/*
 * Gives every node the longest chain, followed by an empty block in a view that no node can have
 * reached, and lets them sign again from there. Removes no block, and can be repeated after a
 * failure or a crash. ST_FORK: two chains differ. ST_INCOMPLETE: final blocks are lost. The nodes
 * can only be closed afterwards.
 */
MUST_USE enum status repair_run(const struct repair *r, struct fault *fault);

/* Creates the file `damaged` in the node's data folder if it has lost data, and `halted` if the
 * chain cannot continue because of that. repair_run removes them. */
void repair_note_damage(const struct node *n);
/* Writes the file `rolled-back` afresh, unless the store still has the node's last block. Call it
 * when the node stops, because only its memory shows that the disk went back. */
void repair_note_rollback(const struct node *n);

#endif
