/*
 * names.c: the names of the files that exist once for each trustee or node.
 */
#include "tally-server/hosted/election/base/layout.h"

struct layout_name layout_name(enum layout_file file, unsigned int index)
{
	/* Some of these files are numbered from 0 and others from 1. The numbering must stay, so that
	 * election folders written by earlier releases can still be opened. */
	static const struct {
		const char *prefix, *suffix;
		unsigned int first;
	} NAMES[] = {
		[TRUSTEE_TOKEN] = { "token-", "", 0 },
		[TRUSTEE_CARD] = { "trustee-", ".card", 1 },
		[TRUSTEE_SIGNATURE] = { "trustee-", ".sig", 1 },
		[TRUSTEE_APPROVAL] = { "approval-", "", 1 },
		[TRUSTEE_KEY] = { "trustee-", ".key", 0 },
		[TRUSTEE_ANSWER] = { "answer-", "", 1 },
		[NODE_FOLDER] = { "server-", "", 0 },
		[NODE_PUBLIC_KEYS] = { "server-", "/node.pub", 0 },
		[NODE_SETTINGS] = { "server-", ".ini", 0 },
		[NODE_ADDRESS] = { "address-", "", 0 },
		[NODE_LOG] = { "server-", ".log", 0 },
		[NODE_WAL] = { "server-", "/data/chain.db-wal", 0 },   /* changes with each block */
		[NODE_PID] = { "server-", ".pid", 0 },
	};
	struct layout_name name;

	(void)snprintf(name.text, sizeof(name.text), "%s%u%s", NAMES[file].prefix,
	               NAMES[file].first + index, NAMES[file].suffix);
	return name;
}
