/*
 * replacement.h: the notices that a host's computer was replaced from a spare key, and what each
 * host says about its owner's key (docs/spec/join.md, "Replacing a computer").
 *
 *     notice:     slot (u8) | number (u16) | time in ms (u64) | Ed25519 signature (64)
 *     key report: magic (16) | flags (u8) | the newest notice of each slot that has one
 *
 * A notice is signed with the key that the manifest names for the slot, so it needs the secret
 * words.  A computer never fetches the bundle of its own slot, so every host repeats all notices in
 * its key report.  The report has the kind of a public-key file, which release 0.8.0 accepts from
 * every host, and ignores once there is a chain.
 *
 * Invariant: of all computers that know the same notices, at most one for each slot is not retired.
 */
#ifndef KALPIS_NETWORK_REPLACEMENT_H
#define KALPIS_NETWORK_REPLACEMENT_H

#include "common/transport/network/member_files.h"

#define MEMBER_NOTICE "replacement"         /* the notice that this computer made */
#define MEMBER_KEY_FLAGS "work/key-flags"   /* one byte */
#define MEMBER_KEY_REPORT "work/key-report" /* a list of one workflow file */

enum { REPLACEMENT_NOTICE_BYTES = 1 + 2 + 8 + SIGN_BYTES };

/* A host's own claims.  They change what the screens say, or make trustees more careful. */
enum key_flag {
	KEY_IS_LOCKED = 1,        /* the last attempts at the secret words failed */
	KEY_MAY_HAVE_COUNTED = 2, /* its owner cannot make the declaration of protocol.md 9.4 */
	KEY_IS_LEAVING = 4,       /* somebody has asked to destroy the keys without the secret words */
	KEY_HAS_LOST_LOG = 8,     /* the node has forgotten what it signed, and may cosign again */
	KEY_TAKES_MACHINES = 16,  /* always sent; an organiser with 0.10.0 asks for it */
	KEY_HAS_STOPPED = 32      /* its owner has typed stop */
};

struct replacements {
	uint8_t notice[SLOT_HOSTS][REPLACEMENT_NOTICE_BYTES]; /* the newest, or zeros */
	uint8_t key_flags[SLOT_HOSTS];
	trustee_set trustees; /* those with a notice, or whose bundle says that their node is lost */
	trustee_set lost_logs; /* the other trustees with KEY_HAS_LOST_LOG */
	bool is_replacement;  /* this computer has made a notice */
	bool is_retired;      /* another computer has made a newer one for this slot */
};

/* Collects the notices that verify, from the bundles and from this computer's own files. */
void replacements_read(struct replacements *out, const struct member_files *f,
                       const struct manifest *manifest);
/* slot is a host's. */
bool replacements_have(const struct replacements *r, unsigned int slot);
/* Writes the key report for the next bundle. */
MUST_USE enum status replacements_report(const struct replacements *r, const struct member *m);
bool replacement_is_report(const struct workflow_file *file);
/* Only the last report of a list of files counts, which bounds the signatures that a member can
 * make the others verify.  It borrows from the list, and is empty if there is none. */
struct workflow_file replacement_last_report(const uint8_t *list, size_t len);
/* Sets *fault to why a retired computer does nothing, and returns its status. */
enum status replacement_refuse(struct fault *fault);

/* Signs and stores the member's next notice.  ST_KEY if the manifest names another key.  *version
 * is above that of every bundle that an earlier computer of this slot makes. */
MUST_USE enum status replacement_sign(uint64_t *version, const struct member_files *f,
                                      const struct manifest *manifest,
                                      const struct sign_secret *secret);

/* The path of a trustee's node files, less their suffix. */
struct member_path replacement_node_files(const struct member *m);
/* Should this trustee renew the spare key now, because it would not restore the node? */
bool replacement_has_old_spare(const struct member *m, const struct workspace *d);

uint8_t replacement_own_flags(const struct member *m);
MUST_USE enum status replacement_set_flag(const struct member *m, enum key_flag flag, bool is_set);

#endif
