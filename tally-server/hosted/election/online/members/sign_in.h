/*
 * sign_in.h: the service's and the API's part of sign-in (docs/spec/sign-in.md).
 * The code of a member with an identifier is stored, and never mailed.
 *
 * All files are in the work folder, so they are backed up and deleted with the personal data.
 */
#ifndef KALPIS_HOST_ONLINE_MEMBERS_SIGN_IN_H
#define KALPIS_HOST_ONLINE_MEMBERS_SIGN_IN_H

#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/online/online.h"
#include "tally-server/hosted/election/state/members.h"

struct card_files;
struct identifier_rule;
struct json_t;

/* --- the choice ------------------------------------------------------------------------------- */

/* Stores a draft's provider: one of the API's Provider objects, or NULL for no sign-in. */
MUST_USE enum status sign_in_choose(const struct election_dir *dir, const struct json_t *provider,
                                    struct fault *fault);
bool sign_in_is_used(const struct election_dir *dir);
/* Writes the provider's display name. Returns false if the election has no sign-in. */
bool sign_in_label(char out[static TALK_LINE], const struct election_dir *dir);
/* Returns the address to announce, https://signin.DOMAIN/NAME. Only for a hosted election. */
struct path sign_in_url(const struct online *o);
/* Returns how many members have signed in. */
size_t sign_in_count(const struct election_dir *dir);

/* Loads the rule of the stored provider; out->provider is NULL if there is none. Call
 * identifier_rule_free afterwards, also after a failure. */
MUST_USE enum status sign_in_load_rule(struct identifier_rule *out, const struct election_dir *dir,
                                       struct fault *fault);
/* Like identifier_check, for what an organiser typed: it removes surrounding spaces and the stray
 * characters around an address, and accepts an empty cell. out has IDENTIFIER_BYTES. */
MUST_USE enum status sign_in_read_identifier(char *out, const struct identifier_rule *rule,
                                             const char *cell, struct fault *fault);

/* --- the service ------------------------------------------------------------------------------ */

/* At the opening, stores the codes of all members who have an identifier and were not removed. Like
 * the next function, it does nothing in an election without sign-in. */
MUST_USE enum status sign_in_store_all(const struct online *o, const struct members *m,
                                       const struct card_files *cards, struct fault *fault);
/* After a card change, deletes the member's stored code, and stores the new card's if `who` has an
 * identifier. card is NULL for a removal. */
MUST_USE enum status sign_in_store(const struct online *o, size_t member, const struct member *who,
                                   const struct print_card *card, struct fault *fault);
/* Stops or resumes the release of a member's stored code. sign_in_store resumes it too. */
MUST_USE enum status sign_in_withhold(const struct election_dir *dir, size_t member,
                                      bool is_withheld, struct fault *fault);
/* Mails the address of the sign-in page to a member who has an email address. */
MUST_USE enum status sign_in_invite(const struct online *o, size_t member, const struct member *who,
                                    bool is_replacement, struct fault *fault);
/* Returns the registrar's name, with the provider's host if the election has sign-in. The text is
 * valid until the next call. */
const char *sign_in_registrar(const struct online *o, const char *name);
/* Writes a paragraph of HTML with a link to the sign-in page, if the election has one. */
void sign_in_put_link(FILE *f, const struct online *o);
/* Adds the key "sign_in" to the public state, if the election has one. */
void sign_in_put_json(json_t *to, const struct online *o);

/* Publishes the election's state for the sign-in pages, and reports each first sign-in to its
 * member. */
online_step step_sign_in;

#endif
