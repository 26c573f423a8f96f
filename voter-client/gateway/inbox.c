/*
 * inbox.c: accepts trustees' uploads for an online election. It checks the token from the trustee's
 * invitation, numbers the uploads, and stores each one atomically.
 *
 * With ID for the hexadecimal SHA-256 of a token's 32 characters, the files are:
 *
 *     public/invitation-ID      makes the token valid, and is the answer to /invitation
 *     inbox/ID.card             the service deletes it only if it is invalid
 *     inbox/ID.NUMBER           a paper; eight digits, one more than the last waiting paper's
 *     inbox/closing-1.proposal  our close-of-poll report, if it needs the trustees' signatures
 *
 * The service deletes a paper once it is used or refused, but not while the node is busy or silent.
 */
#include "voter-client/gateway/inbox.h"

#include "common/base/file.h"
#include "common/text/hex.h"
#include "common/text/number.h"
#include "crypto/hash.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ID_LEN = 2 * HASH256_BYTES, NUMBER_MAX = 99999999, FILES_MAX = 4096 };
enum { UPLOAD_BYTES_MAX = 1 << 20, INVITATION_BYTES_MAX = 16 << 10 };

static const char TRUSTEE_CHAIN[] = "/trustee-chain";
/* A token is valid if a public file is named after one of these and the token's hash. Tellers must
 * not get the chain while the result is unannounced. */
static const char TRUSTEE[] = "invitation", TELLERS[] = "tellers";

enum inbox_endpoint inbox_find(const struct inbox *in, const char *path)
{
	if (in->public_folder[0] == '\0')
		return INBOX_NONE;
	return strcmp(path, "/invitation") == 0 ? INBOX_INVITATION :
	       strcmp(path, TRUSTEE_CHAIN) == 0 ? INBOX_CHAIN :
	       strcmp(path, "/card") == 0 ? INBOX_CARD :
	       strcmp(path, "/paper") == 0 ? INBOX_PAPER : INBOX_NONE;
}

bool inbox_is_public(const struct inbox *in, const char *path)
{
	static const char *const PATHS[] = {
		"/state", "/manifest", "/chain", "/proposal", "/trustee.html", "/offer", "/peer", "/brand",
		"/photographs"
	};

	for (size_t i = 0; in->public_folder[0] != '\0' && i < sizeof(PATHS) / sizeof(PATHS[0]); i++)
		if (strcmp(path, PATHS[i]) == 0)
			return true;
	return false;
}

size_t inbox_body_max(enum inbox_endpoint endpoint)
{
	return INBOX_TOKEN_BYTES + (endpoint == INBOX_PAPER ? (size_t)UPLOAD_BYTES_MAX :
	                            endpoint == INBOX_CARD ? (size_t)CARD_BYTES_MAX : 0);
}

static bool has_contents(const char *folder, const char *name, const uint8_t *bytes, size_t len)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *stored = NULL;
	size_t stored_len;
	bool is_same = file_join(path, sizeof(path), folder, name) == ST_OK &&
	               file_read(path, &stored, &stored_len, len) == ST_OK && stored_len == len &&
	               memcmp(stored, bytes, len) == 0;

	free(stored);
	return is_same;
}

static enum status store(const char *folder, const char *name, const uint8_t *bytes, size_t len)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_join(path, sizeof(path), folder, name);

	return st == ST_OK ? file_write(path, bytes, len, FILE_SAME, FILE_PUBLIC) : st;
}

static enum status store_upload(const char *folder, const char *id, const uint8_t *bytes,
                                size_t len)
{
	char name[ID_LEN + 16];
	struct file_names names;
	uint64_t number = 0, last = 0;
	unsigned int waiting = 0;
	bool is_repeated = false;

	if (file_list(&names, folder, FILES_MAX) != ST_OK)
		return ST_AGAIN;
	for (size_t i = 0; i < names.count; i++) {
		const char *other = names.name[i];

		if (strlen(other) != ID_LEN + 9 || strncmp(other, id, ID_LEN) != 0)
			continue;
		other += ID_LEN + 1;
		other += strspn(other, "0");
		if (number_decode(&number, other, strlen(other), NUMBER_MAX) == ST_OK && number > last)
			last = number;
		waiting++;
		is_repeated = is_repeated || has_contents(folder, names.name[i], bytes, len);
	}
	file_names_free(&names);
	if (is_repeated)
		return ST_OK;
	if (waiting >= INBOX_WAITING_MAX || last == NUMBER_MAX)
		return ST_AGAIN;
	(void)snprintf(name, sizeof(name), "%s.%08u", id, (unsigned int)last + 1);
	return store(folder, name, bytes, len);
}

static struct api_reply reply_to(enum status st)
{
	if (st == ST_OK)
		return (struct api_reply){ 200, NULL };
	return api_refusal(st == ST_EXISTS ? st : ST_AGAIN);
}

static bool find_invitation(const struct inbox *in, char id[static ID_LEN + 1],
                            char path[static LIMIT_PATH_BYTES], const char *kind,
                            const uint8_t *token)
{
	uint8_t digest[HASH256_BYTES];
	char name[ID_LEN + 16];

	hash256(digest, token, INBOX_TOKEN_BYTES);
	hex_encode(id, digest, sizeof(digest));
	(void)snprintf(name, sizeof(name), "%.10s-%s", kind, id);
	return file_join(path, LIMIT_PATH_BYTES, in->public_folder, name) == ST_OK &&
	       file_is_there(path);
}

const char *inbox_whole_chain(const struct inbox *in, const uint8_t *body, size_t len)
{
	char id[ID_LEN + 1], path[LIMIT_PATH_BYTES];

	if (len != INBOX_TOKEN_BYTES || !find_invitation(in, id, path, TRUSTEE, body))
		return NULL;
	return file_join(path, sizeof(path), in->public_folder, TRUSTEE_CHAIN + 1) == ST_OK &&
	       file_is_there(path) ? TRUSTEE_CHAIN : "/chain";
}

struct api_reply inbox_answer(const struct inbox *in, enum inbox_endpoint endpoint,
                              const uint8_t *body, size_t len)
{
	char id[ID_LEN + 1], name[ID_LEN + 16], path[LIMIT_PATH_BYTES];
	uint8_t *invitation;
	size_t invitation_len;
	struct blob *answer;

	if (len > inbox_body_max(endpoint))
		return api_refusal(ST_LIMIT);
	if (len < (size_t)INBOX_TOKEN_BYTES + (endpoint != INBOX_INVITATION))
		return api_refusal(ST_FORMAT);
	if (!find_invitation(in, id, path, TRUSTEE, body) &&
	    (endpoint == INBOX_CARD || !find_invitation(in, id, path, TELLERS, body)))
		return api_refusal(ST_NOT_FOUND);
	body += INBOX_TOKEN_BYTES;
	len -= INBOX_TOKEN_BYTES;
	if (endpoint == INBOX_PAPER)
		return reply_to(store_upload(in->folder, id, body, len));
	if (endpoint == INBOX_CARD) {
		(void)snprintf(name, sizeof(name), "%s.card", id);
		return reply_to(store(in->folder, name, body, len));
	}
	if (file_read(path, &invitation, &invitation_len, INVITATION_BYTES_MAX) != ST_OK)
		return api_refusal(ST_AGAIN);
	answer = blob_new(invitation, invitation_len);
	free(invitation);
	return answer == NULL ? api_refusal(ST_AGAIN) : (struct api_reply){ 200, answer };
}
