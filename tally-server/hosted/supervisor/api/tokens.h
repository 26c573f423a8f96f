/*
 * tokens.h: the tokens of login links, sessions and scripts, and the rate limits of logging in.
 *
 * Each token is 256 random bits in hexadecimal. The database has only its SHA-256 hash, so neither
 * a stolen database nor the duration of a look-up reveals a token. Errors are reported in
 * store->st.
 */
#ifndef KALPIS_SUPERVISOR_TOKENS_H
#define KALPIS_SUPERVISOR_TOKENS_H

#include "tally-server/officer/mail/message.h"
#include "tally-server/hosted/supervisor/store.h"

enum { TOKENS_TEXT_BYTES = 64 + 1, TOKENS_LINK_S = 15 * 60, TOKENS_SESSION_S = 24 * 3600 };

/* The database stores these numbers, so they must not change. */
enum tokens_kind { TOKENS_LINK = 1, TOKENS_SESSION = 2, TOKENS_SCRIPT = 3 };

/* Normalises an email address for storage and comparison. Returns false if it is invalid. */
bool tokens_address(char out[static MAIL_ADDRESS_BYTES], const char *text);
/* Removes a "+suffix" from a normalised address, so that such aliases count as one. Returns out. */
const char *tokens_mailbox(char out[static MAIL_ADDRESS_BYTES], const char *address);
/* Has the operator blocked this mailbox? Its tokens and links are then not accepted. */
bool tokens_is_blocked(struct store *store, const char *address);

/* Creates a token for an address that tokens_address normalised, and returns its id. The caller
 * wipes `out`, which receives the secret. */
uint64_t tokens_issue(struct store *store, char out[static TOKENS_TEXT_BYTES],
                      enum tokens_kind kind, const char *address, uint64_t lifetime_s);
/* Looks up the owner of a session or script token. Returns false if it is unknown or has
 * expired. */
bool tokens_find(struct store *store, char address[static MAIL_ADDRESS_BYTES], const char *token);
/* Looks up the owner of a valid login link and deletes the link, so that it works only once. */
bool tokens_redeem(struct store *store, char address[static MAIL_ADDRESS_BYTES], const char *link);
void tokens_forget(struct store *store, const char *token);   /* deletes it */

/* The valid script tokens, as store_rows with id, address, created and expires. */
json_t *tokens_list(struct store *store);
/* Revokes the token with this number, and every token and link of this address. Pass 0 or "" for
 * the unused argument. Returns how many were revoked. */
uint64_t tokens_revoke(struct store *store, uint64_t number, const char *address);

/* A rate limit: records an attempt and returns true, unless `subject` has already made `max`
 * attempts of this kind within TOKENS_LINK_S seconds. */
bool tokens_allow(struct store *store, const char *kind, const char *subject, uint64_t max);
/* Deletes expired tokens and attempts. */
void tokens_sweep(struct store *store);

#endif
