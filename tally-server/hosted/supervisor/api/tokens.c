/*
 * tokens.c: issues, finds and revokes tokens by their hashes.
 */
#include "tally-server/hosted/supervisor/api/tokens.h"

#include "common/base/clock.h"
#include "common/text/hex.h"
#include "crypto/hash.h"

#include <string.h>

struct digest {
	char text[2 * HASH256_BYTES + 1];
};

static struct digest digest_of(const char *kind, const char *text)
{
	uint8_t hash[HASH256_BYTES];
	struct digest digest;
	struct hash h;

	hash256_purpose(&h, "server-token");
	hash_field_text(&h, kind);
	hash_field_text(&h, text);
	hash256_final(&h, hash);
	hex_encode(digest.text, hash, sizeof(hash));
	return digest;
}

bool tokens_address(char out[static MAIL_ADDRESS_BYTES], const char *text)
{
	/* Some mail servers deliver eve%b.org@a.org and b.org!eve@a.org to the domain b.org. */
	if (!mail_address(out, text) || strpbrk(out, "%!") != NULL)
		return false;
	for (char *at = out; *at != '\0'; at++)
		if (*at >= 'A' && *at <= 'Z')
			*at = (char)(*at - 'A' + 'a');
	return true;
}

const char *tokens_mailbox(char out[static MAIL_ADDRESS_BYTES], const char *address)
{
	(void)snprintf(out, MAIL_ADDRESS_BYTES, "%.*s%s", (int)strcspn(address, "+@"), address,
	               address + strcspn(address, "@"));
	return out;
}

bool tokens_is_blocked(struct store *store, const char *address)
{
	char mailbox[MAIL_ADDRESS_BYTES];

	return store_number(store, "SELECT count(*) = 0 FROM blocked WHERE address = ?", "t",
	                    tokens_mailbox(mailbox, address)) == 0;
}

uint64_t tokens_issue(struct store *store, char out[static TOKENS_TEXT_BYTES],
                      enum tokens_kind kind, const char *address, uint64_t lifetime_s)
{
	const uint64_t now = clock_unix_s();

	format_random_hex(out, TOKENS_TEXT_BYTES / 2);
	return store_number(store, "INSERT INTO tokens (hash, kind, address, created, expires) "
	                    "VALUES (?, ?, ?, ?, ?) RETURNING id", "tntnn", digest_of("", out).text,
	                    (uint64_t)kind, address, now, now + lifetime_s);
}

static bool find(struct store *store, char address[static MAIL_ADDRESS_BYTES], const char *sql,
                 const char *token)
{
	json_t *rows = store_rows(store, sql, "tnn", digest_of("", token).text, clock_unix_s(),
	                          (uint64_t)TOKENS_LINK);

	(void)snprintf(address, MAIL_ADDRESS_BYTES, "%s",
	               json_text(json_array_get(rows, 0), "address"));
	json_decref(rows);
	return address[0] != '\0' && !tokens_is_blocked(store, address);
}

bool tokens_find(struct store *store, char address[static MAIL_ADDRESS_BYTES], const char *token)
{
	return find(store, address, "SELECT address FROM tokens WHERE hash = ? AND expires > ? AND "
	            "kind != ?", token);
}

bool tokens_redeem(struct store *store, char address[static MAIL_ADDRESS_BYTES], const char *link)
{
	return find(store, address, "DELETE FROM tokens WHERE hash = ? AND expires > ? AND kind = ? "
	            "RETURNING address", link);
}

void tokens_forget(struct store *store, const char *token)
{
	store_run(store, "DELETE FROM tokens WHERE hash = ?", "t", digest_of("", token).text);
}

json_t *tokens_list(struct store *store)
{
	return store_rows(store, "SELECT id, address, created, expires FROM tokens WHERE kind = ? AND "
	                  "expires > ? ORDER BY id", "nn", (uint64_t)TOKENS_SCRIPT, clock_unix_s());
}

uint64_t tokens_revoke(struct store *store, uint64_t number, const char *address)
{
	store_run(store, "DELETE FROM tokens WHERE id = ? OR address = ?", "nt", number, address);
	return store_number(store, "SELECT changes()", "");
}

bool tokens_allow(struct store *store, const char *kind, const char *subject, uint64_t max)
{
	return store_number(store, "INSERT INTO attempts SELECT ?1, ?2 WHERE (SELECT count(*) FROM "
	                    "attempts WHERE hash = ?1 AND time > ?2 - ?3) < ?4 RETURNING 1", "tnnn",
	                    digest_of(kind, subject).text, clock_unix_s(), (uint64_t)TOKENS_LINK_S,
	                    max) != 0;
}

void tokens_sweep(struct store *store)
{
	store_run(store, "DELETE FROM tokens WHERE expires <= ?", "n", clock_unix_s());
	store_run(store, "DELETE FROM attempts WHERE time <= ?", "n", clock_unix_s() - TOKENS_LINK_S);
}
