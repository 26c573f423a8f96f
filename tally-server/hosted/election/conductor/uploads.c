/*
 * uploads.c: verifies the files that trustees have uploaded to the inbox folder, and stores,
 * submits or discards each.
 */
#include "tally-server/hosted/election/conductor/uploads.h"

#include "common/rules/check.h"
#include "common/rules/genesis.h"
#include "common/wire/pubfile.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/election/conductor/invitations.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/conductor/objection.h"
#include "tally-server/hosted/election/conductor/proposals.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { UPLOAD_BYTES_MAX = 1 << 20, INBOX_FILES_MAX = 4096, NUMBER_DIGITS = 8 };

/* The gateway can write to the inbox, so symbolic links and pipes in it are refused. */
uint8_t *uploads_read(size_t *len, const struct election_dir *dir, const char *name)
{
	int fd = open(dir_path(&dir->inbox, name).text, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	uint8_t *bytes = NULL;
	struct stat file;

	if (fd < 0)
		return NULL;
	if (fstat(fd, &file) == 0 && S_ISREG(file.st_mode) && file.st_size > 0 &&
	    file.st_size <= UPLOAD_BYTES_MAX && (bytes = malloc(*len = (size_t)file.st_size)) != NULL &&
	    read(fd, bytes, *len) != file.st_size) {
		free(bytes);
		bytes = NULL;
	}
	(void)close(fd);
	return bytes;
}

/* --- public-key files (cards) ----------------------------------------------------------------- */

/* Parses a public-key file. This may modify `bytes`. */
static bool read_card(struct card *out, uint8_t *bytes, size_t len)
{
	enum status st = card_select(bytes, &len, false);

	return (st == ST_OK || st == ST_NOT_FOUND) && card_read(out, NULL, bytes, len) == ST_OK;
}

static bool read_trustee(struct card *out, const uint8_t *upload, size_t len)
{
	uint8_t bytes[CARD_BYTES_MAX];

	return len <= sizeof(bytes) && read_card(out, memcpy(bytes, upload, len), len) &&
	       out->role == CARD_TRUSTEE && out->suite == group_ristretto255();
}

bool uploads_is_card(const uint8_t *bytes, size_t len)
{
	struct card card;

	return read_trustee(&card, bytes, len);
}

static bool has_key_of(const struct card *card, const struct dir *dir, unsigned int trustee)
{
	uint8_t bytes[CARD_BYTES_MAX];
	struct card other;
	size_t len;

	return file_read_into(dir_path(dir, layout_name(TRUSTEE_CARD, trustee).text).text, bytes, &len,
	                      sizeof(bytes)) == ST_OK &&
	       read_card(&other, bytes, len) &&
	       memcmp(other.sign_key, card->sign_key, sizeof(other.sign_key)) == 0;
}

static bool is_key_taken(const struct conductor *c, const struct card *card)
{
	for (unsigned int i = 0; i < c->trustees; i++)
		if (has_key_of(card, &c->dir.work, i))
			return true;
	return false;
}

static bool has_other_key(const struct conductor *c, unsigned int trustee, const struct card *card)
{
	return dir_has(&c->dir.home, layout_name(TRUSTEE_CARD, trustee).text) &&
	       !has_key_of(card, &c->dir.home, trustee);
}

/* Is the upload a valid public-key file for trustee i? Its name, node keys and address must match
 * the invitation, and no other trustee may have the same signing key. */
static bool is_invited(const struct conductor *c, unsigned int i, const uint8_t *upload, size_t len)
{
	char text[DIR_TEXT];
	struct address address;
	struct pubfile node;
	struct card card;

	return read_trustee(&card, upload, len) && strcmp(card.name, c->trustee[i].name) == 0 &&
	       dir_get(&c->dir.work, text, sizeof(text), layout_name(NODE_PUBLIC_KEYS, i).text) &&
	       pubfile_parse(&node, text, strlen(text)) == ST_OK &&
	       memcmp(card.node_key, node.signing, CARD_KEY_BYTES) == 0 &&
	       memcmp(card.checkpoint_key, node.checkpoint, CARD_KEY_BYTES) == 0 &&
	       memcmp(card.curve_key, node.transport, CARD_KEY_BYTES) == 0 &&
	       dir_get(&c->dir.work, text, sizeof(text), layout_name(NODE_ADDRESS, i).text) &&
	       address_parse(&address, text, strlen(text)) == ST_OK &&
	       address.base == card.address.base && strcmp(address.host, card.address.host) == 0 &&
	       !is_key_taken(c, &card) && !has_other_key(c, i, &card);
}

static enum status take_card(struct conductor *c, unsigned int trustee, struct fault *fault)
{
	const struct layout_name card = layout_name(TRUSTEE_CARD, trustee);
	char id[INVITATION_ID];
	enum status st = ST_OK;
	uint8_t *bytes;
	size_t len;

	if (dir_has(&c->dir.work, card.text) || !invitation_id(id, &c->dir.work, trustee))
		return ST_OK;
	if ((bytes = uploads_read(&len, &c->dir, FORMAT(INVITATION_CARD, id))) == NULL)
		return ST_OK;
	if (is_invited(c, trustee, bytes, len))
		st = dir_write(&c->dir.work, fault, card.text, bytes, len, FILE_PRIVATE);
	else
		(void)dir_remove(&c->dir.inbox, FORMAT(INVITATION_CARD, id));
	conductor_note_change(c, CHANGED_UPLOADS);
	free(bytes);
	return st;
}

enum status uploads_take_cards(struct conductor *c, struct fault *fault)
{
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && c->manifest_name != NULL && i < c->trustees; i++)
		st = take_card(c, i, fault);
	return st;
}

/* --- signatures, approvals, objections and transactions --------------------------------------- */

enum status uploads_take_signature(struct conductor *c, unsigned int trustee,
                                   const uint8_t sig[static SIGN_BYTES], struct fault *fault)
{
	struct manifest *m = NULL;
	uint8_t *bytes;
	size_t len;
	enum status st = ST_OK;

	if (dir_read(&c->dir.work, LAYOUT_MANIFEST, &bytes, &len, LIMIT_MANIFEST_BYTES) == ST_OK &&
	    manifest_load(&m, NULL, bytes, len) == ST_OK && trustee < m->trustees_len) {
		const struct signable message = genesis_message(m);

		if (sign_verify(m->trustees[trustee].sign_key, sig, &message) == ST_OK) {
			st = dir_write(&c->dir.work, fault, layout_name(TRUSTEE_SIGNATURE, trustee).text, sig,
			               SIGN_BYTES, FILE_PRIVATE);
			conductor_note_change(c, CHANGED_UPLOADS);
		}
	}
	manifest_free(m);
	free(bytes);
	return st;
}

/* Is this a type of transaction that trustees send? The node trusts local submissions, so other
 * types, such as ballots, must not reach it through the inbox. */
static bool is_from_trustee(uint8_t type)
{
	return type == TX_DKG_COMMIT || type == TX_DKG_DEAL || type == TX_DKG_COMPLAIN ||
	       type == TX_SHARE || type == TX_MIX;
}

/* Handles one upload. ST_OK: it was used or rejected, and can be deleted. After any other status it
 * stays in the inbox for the next step. */
static enum status take_document(struct conductor *c, bool *has_grown, unsigned int trustee,
                                 const uint8_t *bytes, size_t len, struct fault *fault)
{
	static const char COUNT_REQUEST[] = "kalpis-count-now";
	const struct election *e = c->chain.election;
	struct approval approval;
	enum status st;

	if (objection_has_prefix(bytes, len))
		return objection_take(&c->dir, trustee, bytes, len, fault);
	if (count_guard_is_answer(&c->dir.work, bytes, len))
		return count_guard_take_answer(&c->dir.work, trustee, bytes, len, fault);
	if (len == strlen(COUNT_REQUEST) && memcmp(bytes, COUNT_REQUEST, len) == 0)
		return dir_mark(&c->dir.work, fault, FORMAT(STATE_COUNT_REQUEST, trustee + 1));
	if (len == SIGN_BYTES)
		return uploads_take_signature(c, trustee, bytes, fault);
	if (e == NULL)
		return ST_PHASE;
	if (approval_decode(&approval, bytes, len) == ST_OK)
		return proposal_take_approval(c, &approval, bytes, fault);
	/* Resubmitting a transaction takes seconds, so those of other phases are discarded here. */
	if (!is_from_trustee(bytes[0]) ||
	    !check_is_of_phase(election_manifest(e), (enum tx_type)bytes[0], election_phase(e)))
		return ST_OK;
	if ((st = dir_write(&c->dir.work, fault, STATE_UPLOAD, bytes, len, FILE_PRIVATE)) != ST_OK)
		return st;
	st = nodes_offer(&c->dir.work, STATE_UPLOAD, fault);
	*has_grown = *has_grown || st == ST_OK;
	return st == ST_DENIED ? ST_OK : st;
}

enum status uploads_take_documents(struct conductor *c, struct fault *fault)
{
	char id[INVITATION_ID];
	struct file_names names;
	bool has_grown = false;
	enum status st = ST_OK;

	if (c->manifest_name == NULL)
		return ST_OK;
	if (dir_list(&c->dir.inbox, ".", &names, INBOX_FILES_MAX) != ST_OK)
		return fault_set(fault, ST_IO, "the trustees' uploads cannot be read");
	for (unsigned int i = 0; i < c->trustees && invitation_id(id, &c->dir.work, i); i++)
		for (size_t k = 0; st == ST_OK && k < names.count; k++) {
			uint8_t *bytes;
			size_t len;

			if (strlen(names.name[k]) != strlen(id) + 1 + NUMBER_DIGITS ||
			    strncmp(names.name[k], id, strlen(id)) != 0)
				continue;
			if ((bytes = uploads_read(&len, &c->dir, names.name[k])) != NULL)
				st = take_document(c, &has_grown, i, bytes, len, fault);
			if (st == ST_OK)
				(void)dir_remove(&c->dir.inbox, names.name[k]);
			st = st == ST_PHASE ? ST_OK : st;
			free(bytes);
		}
	file_names_free(&names);
	return st == ST_OK && has_grown ? conductor_refresh(c, fault) : st;
}
