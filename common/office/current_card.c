/*
 * current_card.c: applies the card changes on the chain, in their order (current_card.h).
 */
#include "common/office/current_card.h"

#include "common/define/credential.h"
#include "common/ledger/amend.h"
#include "common/ledger/archive.h"
#include "common/office/office.h"

static void follow_change(uint64_t *print, const struct manifest *m, const uint8_t *item,
                          size_t len)
{
	size_t key_len = group_element_len(m->suite);
	struct amend_card c;
	struct tx tx;

	if (item[0] != TX_CARD_CHANGE || tx_decode(&tx, item, len) != ST_OK ||
	    amend_card_decode(&c, &tx) != ST_OK)
		return;
	for (size_t i = 0; i < c.count; i++) {
		c = amend_card_at(&c, i);
		if (credential_fingerprint(m->election_id, c.old_key, key_len) == *print)
			*print = credential_fingerprint(m->election_id, c.new_key, key_len);
	}
}

enum status office_current_card(uint64_t *print, const struct manifest *m, const char *archive,
                                struct fault *fault)
{
	struct archive_reader in = { .buf = NULL };
	struct archive_record r;
	FILE *file;
	enum status st = office_open(&file, archive,
	                             "Export the archive from a node: tally-server export", fault);

	if (st != ST_OK)
		return st;
	st = archive_read_begin(&in, file);
	while (st == ST_OK && (st = archive_read_next(&in, &r)) == ST_OK && r.kind == ARCHIVE_BLOCK) {
		struct reader body;
		const uint8_t *item;
		size_t len;

		reader_init(&body, r.body, r.body_len);
		while (r.header.height > 0 && block_item_next(&body, &item, &len) == ST_OK)
			follow_change(print, m, item, len);
	}
	archive_read_end(&in);
	(void)fclose(file);
	return st == ST_NOT_FOUND || st == ST_INCOMPLETE ? ST_OK : st;
}
