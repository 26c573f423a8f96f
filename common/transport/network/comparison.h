/*
 * comparison.h: the one code that people compare to rule out a dishonest organiser.  It is a hash
 * of the election's fingerprint and of the keys of the trustees' computers, shown as 24 words.
 *
 * Invariant: the words encode all 256 bits.  The organiser can search for two ballots whose codes
 * agree in part, so a shorter code would be much weaker than it looks.
 */
#ifndef KALPIS_NETWORK_COMPARISON_H
#define KALPIS_NETWORK_COMPARISON_H

#include "common/define/manifest.h"
#include "common/prompt/notices.h"
#include "common/transport/network/member.h"

enum { COMPARISON_WORDS = 24 };

/* The words are English in every language, because people with different settings compare them. */
void comparison_words(const char *out[static COMPARISON_WORDS], const uint8_t code[static 32]);
/* Adds the words, in four numbered lines. */
void comparison_add_words(struct notices *to, const uint8_t election_id[static 32],
                          const struct roster *r);
/* Adds the fingerprint and the code in hexadecimal. */
void comparison_add_digits(struct notices *to, const uint8_t election_id[static 32],
                           const struct roster *r);
/* Shows the words, and asks whether the others have the same.  ST_AGAIN: the user will do it later.
 * ST_CONFLICT: they differ.  ST_DENIED: the user quit. */
MUST_USE enum status comparison_ask(const uint8_t election_id[static 32], const struct roster *r);
/* The same, where ST_OK is also the trustee's consent to sign. */
MUST_USE enum status comparison_ask_to_sign(const uint8_t election_id[static 32],
                                            const struct roster *r);

/* Refuses a ballot that names a deputy.  `kalpis new` appoints none, and with a key that she calls
 * the registrar's deputy, the organiser could change the roll by herself. */
MUST_USE enum status comparison_refuse_deputies(const struct manifest *m, struct fault *fault);

/* Eight digits that tell the organiser which machine has sent these public keys.  They suffice,
 * because an invitation admits one computer: if a stranger has used it, the real machine has no
 * number to imitate. */
struct check_number {
	char text[sizeof("1234 5678")];
};
struct check_number comparison_check_number(const struct workflow_file *keys);

/* The file that keeps the trustees' part of the roster as a trustee compared it. */
struct member_path comparison_record(const struct member *m, const uint8_t election_id[static 32]);

#endif
