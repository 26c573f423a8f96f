/*
 * export.c: reads the node's block store from the archive's last block on (export.h).
 */
#include "tally-server/join/service/export.h"

#include "common/base/clock.h"
#include "common/base/part.h"
#include "common/desk/kept_chain.h"
#include "common/desk/situation.h"
#include "common/ledger/store_tail.h"
#include "tally-server/join/archive_tail.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { COSIGNATURES_MS = 20000 };

/* Sets *head if one of these blocks ends the voting or has the result. */
static enum status find_head(unsigned int *head, struct store *store, uint64_t first, uint64_t last)
{
	enum status st = ST_OK;

	for (uint64_t height = first; height <= last && st == ST_OK; height++) {
		struct block_header h;
		struct reader r;
		const uint8_t *item;
		uint8_t *body = NULL;
		size_t len = 0;

		st = store_block_unchecked(store, height, &h, &body, &len);
		reader_init(&r, body, len);
		if (st == ST_OK && block_item_next(&r, &item, &len) == ST_OK && len > 0)
			*head = item[0] == TX_END    ? COSIGNED_END :
			        item[0] == TX_RESULT ? COSIGNED_RESULT :
			                               *head;
		free(body);
	}
	return st;
}

static unsigned int count_cosigners(struct store *store, enum cosigned_head head)
{
	struct cosignature c;
	unsigned int count = 0;

	for (uint8_t node = 0; node < LIMIT_TRUSTEES; node++)
		count += store_cosignature(store, &c, head, node) == ST_OK;
	return count;
}

/* The exchange process is not trusted, but can only change a wait by this. */
static unsigned int count_running_nodes(const struct snapshot *s)
{
	struct exchange_contacts all;
	unsigned int count = 0;

	(void)member_read(&all, sizeof(all), member_path(s->member, MEMBER_CONTACTS).text);
	for (unsigned int i = 1; i <= s->workspace.manifest->trustees_len; i++) {
		const struct member_contact *c = &all.slot[i];

		count += i == s->member->slot ||
		         (c->contact != CONTACT_SILENT && !snapshot_has_lost_node(s, i) &&
		          !(c->has_health && c->health.node == NODE_HEALTH_OFF));
	}
	return count;
}

/* Nodes cosign the end of voting and the result only after the block is final (protocol.md 9.4).
 * Without those of all running nodes, trustees must compare digests, a spare key cannot decrypt,
 * and the published archive lacks them. */
static bool awaits_cosignatures(struct node_export *e, const struct snapshot *s,
                                enum cosigned_head head)
{
	if (e->held_since_ms == 0)
		e->held_since_ms = clock_mono_ms();
	return clock_mono_ms() - e->held_since_ms < COSIGNATURES_MS &&
	       count_cosigners(e->store, head) < count_running_nodes(s);
}

static bool has_new_cosignatures(struct store *store, const struct workspace *d)
{
	return d->params->phase >= PHASE_ENDED &&
	       (count_cosigners(store, COSIGNED_END) > audit_cosigners(&d->audit, COSIGNED_END) ||
	        count_cosigners(store, COSIGNED_RESULT) > audit_cosigners(&d->audit, COSIGNED_RESULT));
}

static enum status write_tail(struct store *store, const struct snapshot *s, uint64_t first,
                              const struct block_header *tip, enum store_export what)
{
	struct part part;
	enum status st = part_open(&part,
	                           member_path(s->member, MEMBER_OWN_ARCHIVE, PROGRAM_SERVER).text);

	if (st != ST_OK)
		return st;
	if (first > 0)
		archive_tail_begin(part.file, kept_chain_of(&s->workspace.audit)->place.end);
	/* Its bytes become the redo log, but this name is needed only until the next refresh. */
	if ((st = store_export_tail(store, part.file, first, tip, what)) == ST_OK)
		st = fflush(part.file) == 0 && fsync(fileno(part.file)) == 0 ? part_name_unsynced(&part) :
		                                                               ST_IO;
	part_drop(&part);
	return st;
}

static enum status export_from_store(struct node_export *e, const struct snapshot *s)
{
	const struct workspace *d = &s->workspace;
	const uint64_t height = d->chain.height;
	struct certified_head newest;
	uint8_t id[BLOCK_ID_BYTES];
	unsigned int head = 0;
	bool is_over;
	enum status st;

	if ((st = store_tip(e->store, &newest.header, id)) != ST_OK ||
	    (st = store_certified(e->store, &newest, height, newest.header.height)) != ST_OK ||
	    (st = store_id_of(e->store, id, height)) != ST_OK ||
	    (st = find_head(&head, e->store, height + 1, newest.header.height)) != ST_OK)
		return st;
	if (memcmp(id, d->chain.tip, sizeof(id)) != 0) /* the workspace judges the fork */
		return write_tail(e->store, s, 0, &newest.header, STORE_ALL);
	if (head != 0 && awaits_cosignatures(e, s, (enum cosigned_head)head))
		return ST_AGAIN;
	e->held_since_ms = 0;
	is_over = head == COSIGNED_RESULT || d->params->phase >= PHASE_FINAL;
	if (newest.header.height == height && (!is_over || e->has_all_certificates) &&
	    !has_new_cosignatures(e->store, d))
		return ST_NOT_FOUND;
	/* At equal height, only a larger archive is newer. */
	st = write_tail(e->store, s, height + 1, &newest.header,
	                is_over || newest.header.height == height ? STORE_ALL : STORE_ENOUGH);
	e->has_all_certificates = st == ST_OK && is_over;
	return st;
}

enum status export_news(struct node_export *e, const struct snapshot *s, const char *store)
{
	enum status st = e->store != NULL ? ST_OK : store_open(&e->store, store, STORE_READ, NULL);

	if (st == ST_OK)
		st = export_from_store(e, s);
	if (st != ST_OK && st != ST_NOT_FOUND && st != ST_AGAIN)
		export_close(e);
	return st;
}

void export_close(struct node_export *e)
{
	store_close(e->store);
	e->store = NULL;
}
