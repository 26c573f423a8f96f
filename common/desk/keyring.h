/*
 * keyring.h: an official's private key on this laptop, unlocked by five secret words, and its spare
 * copy on a separate (red) USB drive.
 *
 * Invariant: a private key is never written to the (white) USB drive that officials pass around.
 */
#ifndef KALPIS_DESK_KEYRING_H
#define KALPIS_DESK_KEYRING_H

#include "common/desk/kept_words.h"
#include "common/desk/workflow.h"
#include "common/office/decrypt_policy.h"
#include "common/wire/keyfile.h"

struct keyring {
	struct workflow flow;
	struct workspace *workspace;     /* points into flow */
	const char *spare;               /* folder of the spare drive, if given on the command line */
	const char *node; /* under `kalpis join`: a trustee's node files, less the suffix */
	enum keyfile_kind kind;
	char path[LIMIT_PATH_BYTES];     /* path of the key file */
	struct keyfile *key;             /* in guarded memory; valid while is_open */
	struct passphrase *words;        /* in guarded memory; the words that unlocked the key */
	struct decrypt_conditions conditions; /* a trustee's; read them with guided_conditions */
	bool is_open;
	uint64_t opened_ms;              /* when it was unlocked, by clock_mono_ms */
};

/* Finds and reads the USB drive, like workflow_begin.  Call keyring_end even after a failure. */
MUST_USE enum status keyring_begin(struct keyring *s, const struct workflow_options *o,
                                   struct fault *fault);
/* Identifies the user among these roles, like workflow_identify, and sets the path of their key. */
MUST_USE enum status keyring_identify(struct keyring *s, const enum person_role *roles,
                                      struct fault *fault);
/* Sets the path of the key for s->workspace->me, who is already identified. */
MUST_USE enum status keyring_take(struct keyring *s, struct fault *fault);
/* Like workflow_end.  Also wipes the key and the secret words from memory, unless the program goes
 * on waiting for the drive to return (s->flow.stays). */
int keyring_end(struct keyring *s, enum status st, struct fault *fault);
/* Wipes them after all, if the program stops waiting. */
void keyring_free(struct keyring *s);
/* Like workflow_reload.  An unlocked key stays unlocked for four hours, for steps that need no
 * consent. */
MUST_USE enum status keyring_reload(struct keyring *s, const struct workflow_options *o,
                                    struct fault *fault);

bool keyring_has_key(const struct keyring *s);
/* Generates five secret words and a key encrypted with them, and offers to make the spare copy,
 * except for a voting machine's key.  suite is the group of a trustee's key, or NULL for other
 * roles. */
MUST_USE enum status keyring_new_key(struct keyring *s, const struct group *suite,
                                     struct fault *fault);
/* Like keyring_new_key, for a second role of the same person.  It keeps the words of the key that
 * was just open. */
MUST_USE enum status keyring_second_key(struct keyring *s, struct fault *fault);
/*
 * Prints what_for, asks for the five words and unlocks the key.  Typing the words is how the user
 * consents.  Returns ST_AGAIN if they only press Enter, which means that they decline.
 */
MUST_USE enum status keyring_open(struct keyring *s, const char *what_for, struct fault *fault);
/* The same, where Enter does not decline yet: the caller shows more, and calls keyring_open. */
MUST_USE enum status keyring_offer(struct keyring *s, const char *what_for, struct fault *fault);
#define KEYRING_CONTINUE \
	WORDS("To continue, type your five secret words. To stop, just press Enter.")
#define KEYRING_AGREE WORDS("To agree, type your five secret words. To stop, just press Enter.")

/* --- words that were typed a moment ago (kept_words.h) ---------------------------------------- */

/* Can keyring_consent do without the words now? */
bool keyring_is_unlocked(const struct keyring *s);
/* Like keyring_open with KEYRING_AGREE.  But during the first set-up under `kalpis join`, the word
 * "agree" is enough while the words are kept.  Never use it for `open`, for a request, or to sign a
 * changed ballot: somebody could do those at an empty chair. */
MUST_USE enum status keyring_consent(struct keyring *s, struct fault *fault);
/* Asks only for the word "agree".  Returns ST_AGAIN if the user declines. */
MUST_USE enum status keyring_ask_word(struct fault *fault);
/* Like keyring_consent, if the person has just typed another word of consent. */
MUST_USE enum status keyring_take_consent(struct keyring *s, struct fault *fault);
/* Unlocks the key with the words that are kept for this purpose.  Asks and says nothing. */
bool keyring_open_kept(struct keyring *s, enum kept_purpose purpose,
                       const struct proposal *request);
/* The same, if the organiser has just typed them to send this further vote to the trustees. */
bool keyring_open_for_draft(struct keyring *s, const struct manifest *m);
/* Unlocks the key of s->workspace->me with the words of this person's last open key. */
bool keyring_open_second(struct keyring *s);

/* --- the spare key (spare.c) ----------------------------------------------------------------- */

/* Under `kalpis join`, a file in the home folder with the keys of this computer.  It is saved with
 * the spare key, and the election's workflow id replaces its first bytes. */
#define SPARE_COMPUTER "computer"

MUST_USE enum status spare_make(const struct keyring *s, struct fault *fault);
/* Compares the spare copy with the key on this laptop, and rewrites the copy if it is missing or
 * damaged.  If there is no spare drive, it warns the user and still returns ST_OK.  Under `kalpis
 * join`, it does nothing for twelve hours after the copy was read back from the drive. */
MUST_USE enum status spare_test(const struct keyring *s, struct fault *fault);
/* Restores the key from the spare drive to this laptop, after the original laptop was lost. Returns
 * ST_NOT_FOUND if the spare drive is lost too. */
MUST_USE enum status spare_take(const struct keyring *s, struct fault *fault);
/*
 * Backs up data that exists only on this laptop to the spare drive, encrypted with the secret
 * words.  If there is no spare drive, it warns the user and still returns ST_OK.
 */
MUST_USE enum status spare_put(const struct keyring *s, const void *bytes, size_t len,
                               struct fault *fault);
/* Reads and decrypts the backup that spare_put wrote.  The caller frees *out.  Returns ST_NOT_FOUND
 * if there is no backup. */
MUST_USE enum status spare_get(struct keyring *s, uint8_t **out, size_t *len, struct fault *fault);
/* Has the node's key of the trustee with this key file been saved on the spare drive?  Release
 * 0.8.0 did not save it. */
bool spare_has_node(const char *key);
/* Asks for the secret words, and saves the spare key again, with the node's key. */
MUST_USE enum status spare_renew(struct keyring *s, struct fault *fault);

/* The red drive, on a computer that takes the place of a lost one. */
struct spare_drive {
	char root[LIMIT_PATH_BYTES];
	struct passphrase *words; /* the caller's, in guarded memory */
};

/* Asks for the red drive, unless `folder` names it, and for the secret words.  Then decrypts each
 * different SPARE_COMPUTER of len bytes that was saved with them, into `out`.  *count is the room
 * there, and becomes the number found.  The caller wipes them. */
MUST_USE enum status spare_get_computers(struct spare_drive *drive, void *out, size_t *count,
                                         size_t len, const char *folder, struct fault *fault);
/* Opens the key of d->me, without copying it. */
MUST_USE enum status spare_open_key(struct keyfile *out, const struct spare_drive *drive,
                                    const struct workspace *d);
/* Writes the key and the passphrase of the node of d->me, to `node` with their suffixes.
 * ST_NOT_FOUND: the drive does not have them. */
MUST_USE enum status spare_restore_node(const char *node, const struct spare_drive *drive,
                                        const struct workspace *d);
/* The kind of key that a role has. */
enum keyfile_kind keyring_kind(enum person_role role);
/* Was the key file at this path restored from a spare drive? */
bool spare_is_used(const char *key);

#endif
