/*
 * abci_response.c: encodes our responses to CometBFT (abci.h).
 *
 * Snapshots are refused, so a new node replays all blocks. Vote extensions are empty.
 *
 * Invariant: the encoding is the same as that of CometBFT's own encoder.
 */
#include "tally-server/engine/comet/abci.h"

#include "tally-server/engine/comet/abci_field.h"

#include <string.h>

/* Status values of ProcessProposal, VerifyVoteExtension and the two snapshot responses. */
enum { ACCEPT = 1, REJECT = 2, ABORT = 2 };

static void put(struct writer *w, uint32_t number, const struct abci_bytes *b)
{
	abci_put_bytes(w, number, b->at, b->len);
}

static void put_results(struct writer *w, uint32_t count)
{
	for (uint32_t i = 0; i < count && !w->failed; i++)
		abci_put_item(w, 2, NULL, 0);
}

static void write_body(struct writer *w, const struct abci_response *r)
{
	switch (r->kind) {
	case ABCI_ECHO:
		put(w, 1, &r->text);
		break;
	case ABCI_INFO:
		abci_put_u64(w, 4, (uint64_t)r->height);
		put(w, 5, &r->app_hash);
		break;
	case ABCI_INIT_CHAIN:
		put(w, 3, &r->app_hash);
		break;
	case ABCI_QUERY:
	case ABCI_CHECK_TX:
		abci_put_u64(w, 1, r->code);
		break;
	case ABCI_OFFER_SNAPSHOT:
	case ABCI_APPLY_SNAPSHOT_CHUNK:
		abci_put_u64(w, 1, ABORT);
		break;
	case ABCI_PREPARE_PROPOSAL:
		put(w, 1, &r->tx);
		break;
	case ABCI_PROCESS_PROPOSAL:
	case ABCI_VERIFY_VOTE_EXTENSION:
		abci_put_u64(w, 1, r->accept ? ACCEPT : REJECT);
		break;
	case ABCI_FINALIZE_BLOCK:
		put_results(w, r->txs);
		put(w, 5, &r->app_hash);
		break;
	case ABCI_FLUSH:
	case ABCI_COMMIT:
	case ABCI_LIST_SNAPSHOTS:
	case ABCI_LOAD_SNAPSHOT_CHUNK:
	case ABCI_EXTEND_VOTE:
		break;
	}
}

enum status abci_response_write(uint8_t *buf, size_t cap, size_t *len,
                                const struct abci_response *response)
{
	const char *error = response->error;
	struct writer w;
	size_t body;

	writer_init(&w, buf, cap);
	body = abci_begin(&w, error != NULL ? 1 : (uint32_t)response->kind + 1);
	if (error != NULL)
		abci_put_bytes(&w, 1, error, strlen(error));
	else
		write_body(&w, response);
	abci_end(&w, body);
	abci_end(&w, 0); /* the whole message has a length prefix too, but no field number */
	return writer_end(&w, len);
}
