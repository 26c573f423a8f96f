/*
 * tokens.h: login links, sessions and scripts' tokens, and the rate limits of logging in.
 *
 * Each is 256 random bits in hexadecimal.  The store has only its SHA-256, so neither a stolen
 * store nor the time of a look-up reveals one.  Failures are in store->st.
 */
#ifndef KALPIS_SUPERVISOR_TOKENS_H
#define KALPIS_SUPERVISOR_TOKENS_H

#include "tally-server/officer/mail/message.h"
#include "tally-server/supervisor/store.h"

enum { TOKENS_TEXT_BYTES = 64 + 1, TOKENS_LINK_S = 15 * 60, TOKENS_SESSION_S = 24 * 3600 };

/* The store holds these numbers. */
enum tokens_kind { TOKENS_LINK = 1, TOKENS_SESSION = 2, TOKENS_SCRIPT = 3 };

/* The form in which an organiser's address is stored and compared.  False: it is no address. */
bool tokens_address(char out[static MAIL_ADDRESS_BYTES], const char *text);

/* address comes from tokens_address.  Returns the token's number.  The caller wipes out. */
uint64_t tokens_issue(struct store *store, char out[static TOKENS_TEXT_BYTES],
                      enum tokens_kind kind, const char *address, uint64_t lifetime_s);
/* Whose valid session or script token is this? */
bool tokens_find(struct store *store, char address[static MAIL_ADDRESS_BYTES], const char *token);
/* Whose valid link is this?  It works only once. */
bool tokens_redeem(struct store *store, char address[static MAIL_ADDRESS_BYTES], const char *link);
void tokens_forget(struct store *store, const char *token);

/* The valid script tokens, as store_rows with id, address, created and expires. */
json_t *tokens_list(struct store *store);
/* Revokes the token with this number, and every token and link of this address; 0 and "" are none.
 * Returns how many there were. */
uint64_t tokens_revoke(struct store *store, uint64_t number, const char *address);

/* Counts an attempt, unless `subject` has made max of this kind within TOKENS_LINK_S. */
bool tokens_allow(struct store *store, const char *kind, const char *subject, uint64_t max);
/* Deletes expired tokens and attempts. */
void tokens_sweep(struct store *store);

#endif
