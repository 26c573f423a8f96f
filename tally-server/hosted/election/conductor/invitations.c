/*
 * invitations.c: the trustees' tokens, their links, and the page that the links open.
 */
#include "tally-server/hosted/election/conductor/invitations.h"

#include "common/text/hex.h"
#include "crypto/hash.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/conductor/nodes.h"

#include <string.h>

enum { TOKEN_BYTES = 16, TOKEN_TEXT = 2 * TOKEN_BYTES + 1 };

extern const char trustee_page[];
__asm__(".pushsection .rodata\n"
        ".global trustee_page\n"
        "trustee_page:\n"
        ".incbin \"tally-server/trustee/web/built/trustee.html\"\n"
        ".byte 0\n"
        ".popsection\n");

enum status invitations_publish_page(const struct election_dir *dir, struct fault *fault)
{
	return dir_write(&dir->public, fault, LAYOUT_TRUSTEE_PAGE, trustee_page, strlen(trustee_page),
	                 FILE_PUBLIC);
}

static bool read_token(char out[static TOKEN_TEXT], const struct dir *dir, unsigned int trustee)
{
	return dir_get(dir, out, TOKEN_TEXT, layout_name(TRUSTEE_TOKEN, trustee).text);
}

enum status invitation_make_token(const struct dir *dir, unsigned int trustee, struct fault *fault)
{
	char token[TOKEN_TEXT];

	if (read_token(token, dir, trustee))
		return ST_OK;
	format_random_hex(token, TOKEN_BYTES);
	return dir_put(dir, fault, layout_name(TRUSTEE_TOKEN, trustee).text, "%s", token);
}

bool invitation_id(char out[static INVITATION_ID], const struct dir *dir, unsigned int trustee)
{
	char token[TOKEN_TEXT];
	uint8_t digest[HASH256_BYTES];

	if (!read_token(token, dir, trustee))
		return false;
	hash256(digest, token, strlen(token));
	hex_encode(out, digest, sizeof(digest));
	return true;
}

bool invitation_url(char out[static DIR_TEXT], const struct dir *dir, const char *page,
                    const char *origin, unsigned int trustee)
{
	char token[TOKEN_TEXT];

	if (!read_token(token, dir, trustee))
		return false;
	if (page[0] == '\0')
		(void)snprintf(out, DIR_TEXT, "%s/trustee.html#token=%s", origin, token);
	else
		(void)snprintf(out, DIR_TEXT, "%s#token=%s&server=%s", page, token, origin);
	return true;
}

static enum status publish(const struct conductor *c, unsigned int trustee, struct fault *fault)
{
	const struct dir *work = &c->dir.work;
	char id[INVITATION_ID], address[NODES_ADDRESS], node[DIR_TEXT];
	json_t *value;
	enum status st;

	if (!invitation_id(id, work, trustee))
		return ST_OK;
	(void)dir_get(work, address, sizeof(address), layout_name(NODE_ADDRESS, trustee).text);
	(void)dir_get(work, node, sizeof(node), layout_name(NODE_PUBLIC_KEYS, trustee).text);
	value = json_pack("{si so so so so so so so}", "trustee", (int)trustee + 1,
		"name", json_of_text(c->trustee[trustee].name), "title", json_of_text(c->invitation.title),
		"organiser", json_of_text(c->invitation.organiser),
		"language", json_of_text(c->invitation.language), "kind", json_of_text(c->invitation.kind),
		"address", json_of_text(address), "node", json_of_text(node));
	st = json_publish(&c->dir.public, FORMAT(INVITATION_FILE, id), value, fault);
	json_decref(value);
	return st;
}

enum status invitations_publish(struct conductor *c, struct fault *fault)
{
	enum status st = ST_OK;

	/* The nodes' addresses may still change until all keys have been made. */
	if (c->manifest_name == NULL || !dir_has(&c->dir.work, LAYOUT_KEYS_MADE))
		return ST_OK;
	for (unsigned int i = 0; st == ST_OK && i < c->trustees; i++)
		st = publish(c, i, fault);
	return st;
}
