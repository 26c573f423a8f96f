/*
 * own.c: reads node.ini and the store as the node does, and speaks to it as a reader would.
 */
#include "tally-server/node/command/own.h"

#include "common/audit/audit.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/base/filetype.h"
#include "common/ledger/archive.h"
#include "common/ledger/receipt.h"
#include "common/ledger/transaction.h"
#include "common/text/number.h"
#include "crypto/mem.h"
#include "crypto/sign.h"
#include "tally-server/consensus/app.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- the election ---------------------------------------------------------------------------- */

static enum status read_manifest(struct manifest **out, FILE *f, struct refusal *why)
{
	struct archive_reader a = { 0 };
	struct archive_record rec;
	struct tx tx;
	enum status st;

	if ((st = archive_read_begin(&a, f)) == ST_OK &&
	    (st = archive_read_next(&a, &rec)) == ST_OK && (st = archive_genesis(&tx, &rec)) == ST_OK)
		st = manifest_load(out, why, tx.payload, tx.payload_len);
	archive_read_end(&a);
	return st;
}

/* Block 0's manifest in an archive, loaded and so checked; signatures are not. */
static enum status own_manifest(struct manifest **out, const char *path, struct fault *fault)
{
	struct refusal why = { "", "", 0 };
	const struct filetype *looks;
	FILE *f = fopen(path, "rb");
	enum status st = ST_NOT_FOUND;

	*out = NULL;
	if (f != NULL) {
		st = read_manifest(out, f, &why);
		(void)fclose(f);
	}
	if (st == ST_OK)
		return st;
	looks = st == ST_FORMAT || st == ST_INCOMPLETE ? filetype_of_file(path) : NULL;
	(void)fault_set(fault, st, "%s does not contain an election: %s %s", path,
	                looks != NULL ? fault_word(looks->is) : fault_reason(st), why.reason);
	fault_next(fault, "Set genesis= in [node] to the file that tally-officer genesis created.");
	return st;
}

/* Which node of the manifest has this key.  ST_KEY. */
static enum status own_index(uint32_t *out, const struct manifest *m, const struct keyfile *key,
                             struct fault *fault)
{
	struct sign_secret secret;
	uint8_t public_key[SIGN_KEY_BYTES];
	uint16_t at;

	sign_from_seed(&secret, public_key, key->sign_seed);
	sign_secret_wipe(&secret);
	at = manifest_find_node(m, public_key);
	*out = at;
	if (at != MANIFEST_NONE)
		return ST_OK;
	(void)fault_set(fault, ST_KEY, "this key does not belong to any node of this election");
	fault_next(fault, "Check key= and genesis= in [node].");
	return ST_KEY;
}

/* --- data/running ---------------------------------------------------------------------------- */

/* Block times never go back, and a node votes for none that is too far ahead (consensus.md, R3). */
struct own_ahead own_ask_ahead(struct own *o)
{
	enum { TIMEOUT_MS = 3000 };
	const struct message_request req = { .kind = MESSAGE_HEAD };
	const uint64_t now = clock_unix_min();
	struct certified_head head;
	struct message_response r;
	struct reader in;

	if (own_ask(o, &r, &req, TIMEOUT_MS, NULL) != ST_OK || r.answer != ANSWER_OK)
		return (struct own_ahead){ 0 };
	reader_init(&in, r.bytes, r.bytes_len);
	if (certified_head_read(&in, &head) != ST_OK ||
	    head.header.time_min <= now + CONSENSUS_EARLY_MIN)
		return (struct own_ahead){ 0 };
	return (struct own_ahead){ .minutes = head.header.time_min - now,
	                           .until_min = head.header.time_min - CONSENSUS_EARLY_MIN };
}

enum status own_mark_running(const struct settings *set, uint32_t index)
{
	char text[64];

	(void)snprintf(text, sizeof(text), "%u\n", index);
	return settings_write(set, "running", text);
}

static enum status read_running(struct own *o, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *text = NULL;
	uint64_t index = 0;
	size_t len;
	enum status st;

	if ((st = settings_data(&o->set, path, "running")) == ST_OK &&
	    (st = file_read(path, &text, &len, 64)) == ST_OK)
		st = len < 2 ? ST_FORMAT : number_decode(&index, (char *)text, len - 1,
		                                         o->committee.n - 1);
	free(text);
	o->index = (uint32_t)index;
	if (st != ST_OK) {
		st = fault_set(fault, ST_TIMEOUT, "no node has run with %s yet", o->set.data);
		fault_why(fault, "When a node starts, it writes its number to the file \"running\" in that "
		          "folder.");
		fault_next(fault, "Start it: tally-server --config FILE");
	}
	return st;
}

/* --- the connection -------------------------------------------------------------------------- */

enum status own_settings(struct own *o, const char *config, struct fault *fault)
{
	enum status st;

	memset(o, 0, sizeof(*o));
	if ((st = settings_load(&o->set, config, fault)) != ST_OK ||
	    (st = own_manifest(&o->manifest, o->set.genesis, fault)) != ST_OK)
		return st;
	if ((st = manifest_committee(&o->committee, o->manifest)) != ST_OK)
		return fault_set(fault, st, "the manifest has no committee");
	return ST_OK;
}

/* Where the node listens for us: its interface, or this machine. */
static enum status local_address(struct address *out, const struct own *o)
{
	const char *host = strcmp(o->set.bind, "*") == 0 ? "127.0.0.1" : o->set.bind;
	char text[ADDRESS_TEXT_MAX + 1];
	int len = snprintf(text, sizeof(text), "%s:%u", host,
	                   (unsigned int)o->manifest->trustees[o->index].address.base);

	return len < 0 || (size_t)len >= sizeof(text) ? ST_LIMIT
	                                              : address_parse(out, text, (size_t)len);
}

/* Whoever speaks over the network needs the secret of the transport, and nothing that signs. */
static void forget_signing(struct keyfile *key)
{
	mem_wipe(key->sign_seed, sizeof(key->sign_seed));
	mem_wipe(key->checkpoint_seed, sizeof(key->checkpoint_seed));
}

enum status own_connect(struct own *o, struct keyfile *key, struct fault *fault)
{
	struct address address;
	enum status st = key != NULL ? own_index(&o->index, o->manifest, key, fault)
	                             : read_running(o, fault);

	if (st != ST_OK)
		return st;
	if (key != NULL)
		forget_signing(key);
	o->request = malloc(LIMIT_REQUEST);
	if (o->request == NULL || (st = local_address(&address, o)) != ST_OK ||
	    (st = client_open(&o->client, key == NULL ? NULL : key->curve_secret)) != ST_OK ||
	    (st = client_add(o->client, &o->slot, key == NULL ? CLIENT_READ : CLIENT_KIOSK, &address,
	                     o->manifest->trustees[o->index].curve_key)) != ST_OK)
		return fault_set(fault, st == ST_OK ? ST_NO_MEMORY : st, "cannot connect: %s",
		                 fault_reason(st));
	return ST_OK;
}

void own_close(struct own *o)
{
	client_close(o->client);
	manifest_free(o->manifest);
	free(o->request);
	settings_free(&o->set);
}

enum status own_ask(struct own *o, struct message_response *out, const struct message_request *req,
                    uint32_t timeout_ms, struct fault *fault)
{
	const uint8_t *answer;
	size_t len;
	enum status st;

	if ((st = message_request_encode(req, o->request, LIMIT_REQUEST, &len)) != ST_OK)
		return fault_set(fault, st, "the request cannot be made: %s", fault_reason(st));
	st = client_request(o->client, &answer, &len, o->slot, o->request, len, timeout_ms);
	if (st == ST_OK)
		st = message_response_decode(out, answer, len);
	if (st == ST_OK && out->kind != req->kind)
		st = ST_FORMAT;
	if (st != ST_OK) {
		(void)fault_set(fault, st, "the node does not answer");
		fault_why(fault, "%s", fault_reason(st));
		fault_next(fault, "Is it running?  Its log says why it stopped.");
	}
	return st;
}
