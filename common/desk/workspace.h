/*
 * workspace.h: this computer's verified copy of an election.  It loads the list of people, the
 * workflow files (workflow_file.h) and the chain from a transport, verifies them, and says whose
 * turn it is.
 *
 * Invariant: if people act whenever turn_awaits says so, in any order, the election completes.
 */
#ifndef KALPIS_DESK_WORKSPACE_H
#define KALPIS_DESK_WORKSPACE_H

#include "common/audit/audit.h"
#include "common/audit/chronicle.h"
#include "common/desk/file_set.h"
#include "common/desk/transport.h"
#include "common/office/act.h"
#include "common/office/due.h"

#define USB_FOLDER "kalpis" /* on the USB drive */
#define USB_STORE "papers"  /* the laptop's copy of it, in the election's home folder */

enum { TURN_STEPS = 9 };

struct workspace {
	char home[LIMIT_PATH_BYTES];     /* this laptop's folder for this election, with its keys */
	struct transport transport;
	struct people people;
	struct file_set files;           /* the files that the transport has brought */
	struct manifest *manifest;       /* owned; NULL until there is one */
	bool has_chain;
	struct chain_copy chain;
	struct audit audit;              /* the result of verifying the chain */
	struct chronicle chronicle;
	const struct election_params *params;
	struct due due;                  /* the next step, and who must take it */
	struct person me;                /* the current user; role is 0 until known */
	trustee_set absent_trustees, absent_servers;   /* see route.h */
};

/* Lists the elections on the drive mounted at root, or those that this laptop has copies of if root
 * is "".  Returns how many. */
size_t workspace_list(uint8_t workflows[static WORKFLOWS_MAX][WORKFLOW_ID_BYTES],
                      const char *root, const char *home);
/*
 * Loads and verifies the election `which`.  root is the drive or network share that contains the
 * folder `kalpis`, or "" to use only the laptop's copy.  home is the laptop's data folder.  Returns
 * ST_FORK if two copies contradict each other.  Call workspace_close even after a failure.
 */
MUST_USE enum status workspace_open(struct workspace *d, const char *root, const char *home,
                                    const uint8_t which[static WORKFLOW_ID_BYTES],
                                    struct fault *fault);
/* The same with any transport. */
MUST_USE enum status workspace_open_on(struct workspace *d, struct transport transport,
                                       const char *home,
                                       const uint8_t which[static WORKFLOW_ID_BYTES],
                                       struct fault *fault);
/* Like workspace_open, but loads only the list of people, not the manifest or the chain. */
MUST_USE enum status workspace_peek(struct workspace *d, const char *root, const char *home,
                                    const uint8_t which[static WORKFLOW_ID_BYTES],
                                    struct fault *fault);
/* Switches to the drive at root, after the previous one was lost or unplugged.  "" means no
 * drive. */
MUST_USE enum status workspace_move(struct workspace *d, const char *root, struct fault *fault);
/* Starts a new election.  people is a text in the format described in people.h. */
MUST_USE enum status workspace_begin(struct workspace *d, struct transport transport,
                                     const char *home, const char *people, size_t len,
                                     struct fault *fault);
/* Replaces the list of people and the definition.  Only for the officer, and only until the chain
 * exists.  The manifest and its signatures are discarded, so the trustees must sign again. */
MUST_USE enum status workspace_change(struct workspace *d, const char *people, size_t len,
                                      struct fault *fault);
/* Adds a workflow file with the current user as its author. */
MUST_USE enum status workspace_add(struct workspace *d, enum workflow_file_kind kind,
                                   const void *bytes, size_t len, struct fault *fault);
/* Verifies the archive at path and makes it the current chain.  Ignores an archive that is shorter
 * than the current chain, as one from a lagging server is. */
MUST_USE enum status workspace_take_chain(struct workspace *d, const char *path,
                                          struct fault *fault);
/* Creates block 0 if all trustees have signed the manifest.  Otherwise does nothing. */
MUST_USE enum status workspace_make_genesis(struct workspace *d, struct fault *fault);
/* Hands the current files and chain to the transport. */
MUST_USE enum status workspace_save(struct workspace *d, struct fault *fault);
void workspace_close(struct workspace *d);
/* Sets the fault for a manifest whose `previous` nobody has checked, and returns ST_ELECTION. */
MUST_USE enum status workspace_refuse_later_vote(struct fault *fault);

/* Builds the path of a key file: d->home/ROLE-NUMBER.key. */
MUST_USE enum status workspace_key_path(const struct workspace *d, enum person_role role,
                                        unsigned int number, char out[static LIMIT_PATH_BYTES]);

/* --- mixing (mix_steps.c) -------------------------------------------------------------------- */

/* Does the file hold a trustee's mix transaction?  If so, decodes it into *tx. */
bool workspace_is_mix_step(const struct workflow_file *s, struct tx *tx);
/*
 * Each trustee mixes the previous trustee's output. So that the drive need not visit a server in
 * between, workspace_apply_mixes verifies the mix steps that are waiting on the drive and applies
 * them to the election's state in tentative blocks, whose number it stores in *blocks. Unusable
 * steps are marked for deletion. workspace_undo_mixes undoes that many blocks.
 */
MUST_USE enum status workspace_apply_mixes(struct workspace *d, unsigned int *blocks);
void workspace_undo_mixes(struct workspace *d, unsigned int blocks);

/* --- who must do what (turn.c) --------------------------------------------------------------- */

/* Has this person something to do now? */
bool turn_awaits(const struct workspace *d, const struct person *p);
/* Like turn_awaits, but ignores officials' ad hoc proposals (motion.h). */
bool turn_awaits_step(const struct workspace *d, const struct person *p);
/* Returns how many trustees other than the current user, who must be a trustee, can still take part
 * in decryption. */
unsigned int turn_other_trustees(const struct workspace *d);
/* Returns how many more trustees must take the current step, if a threshold of them is enough for
 * it (such as opening the polls or decrypting).  Otherwise returns 0. */
unsigned int turn_trustees_needed(const struct workspace *d);
/* Can the other trustees complete the current step without the current user?  False if the user is
 * not a trustee, or if the step is not one for which a threshold of trustees is enough. */
bool turn_goes_on_without_me(const struct workspace *d);
/* Must this trustee still confirm their secret share, or complain, before the polls open? */
bool turn_awaits_list(const struct workspace *d, const struct person *p);
/* Returns the trustee whose mix step comes next, after those already on the drive; 0 if none. */
unsigned int turn_mixer(const struct workspace *d);
/* Has a trustee approved restarting the mix without the trustee whose turn it is? */
bool turn_has_remix(const struct workspace *d);
/* Returns the person who should get the drive next.  Returns NULL if nobody has anything to do, or
 * if the election is over and the drive stays with the officer. */
const struct person *turn_next(const struct workspace *d);
/* Returns the current step, from 1 to TURN_STEPS, or TURN_STEPS + 1 if the election is over. */
unsigned int turn_step(const struct workspace *d);
/* Returns a step's name, such as "signing".  Static and untranslated. */
const char *turn_step_name(unsigned int step);

/* Have all servers been started, without agreeing on a first block? */
bool turn_is_unconnected(const struct workspace *d);
/* Does the registrar still have to create the roll? */
bool turn_lacks_roll(const struct workspace *d);
/* Has the address or key of this trustee's server changed since the trustee's public-key file or
 * the manifest was made? */
bool turn_has_moved(const struct workspace *d, unsigned int trustee);
/* Is there a transaction on the USB drive that the chain does not have yet? */
bool turn_has_pending_tx(const struct workspace *d);
/* Can a voting machine still be admitted to the election? */
bool turn_takes_machines(const struct workspace *d);
/* Does this file hold the public keys of a voting machine that is not admitted yet? */
bool turn_is_new_machine(const struct workspace *d, const struct held_file *s);
/* Has a trustee approved continuing the key ceremony without the trustees who have not
 * responded? */
bool turn_has_advance(const struct workspace *d);
/* Counts the trustees who have a transaction of this type, or an approval of one, on the drive. */
unsigned int turn_count(const struct workspace *d, enum tx_type type);

/* The contents of an approval file: a proposal, and one trustee's approval of it. */
struct approval_file {
	struct proposal proposal;        /* points into the file's bytes */
	struct approval approval;
};
MUST_USE enum status approval_file_read(struct approval_file *out, const struct workflow_file *s);
MUST_USE enum status approval_file_write(const struct proposal *p, const struct approval *a,
                                         uint8_t *out, size_t cap, size_t *len);

#endif
