/*
 * guided.h: shared declarations of `tally-officer stick`, the guided USB workflow.
 *
 * Each step reuses the code of the scriptable commands, saves its output on the drive, and tells
 * the user what happened.
 */
#ifndef KALPIS_OFFICER_GUIDED_H
#define KALPIS_OFFICER_GUIDED_H

#include "common/desk/keyring.h"
#include "common/desk/pages.h"
#include "common/desk/talk.h"
#include "common/prompt/answer.h"
#include "tally-server/officer/officer.h"

/*
 * Ask for the ballot, and for the people involved unless they are known. *people is a text in the
 * format of people.h, which the caller frees. kept is the file of saved answers (saved_answers.h).
 * ST_DENIED: the user quit.
 */
MUST_USE enum status guided_ask_election(char **people, size_t *len, const struct people *known,
                                         const char *kept, struct fault *fault);
#define GUIDED_ANSWERS "answers" /* the file of saved answers, in the election's home folder */
/* If the last election on this laptop was abandoned, offers to copy its answers to kept. */
MUST_USE enum status guided_offer_answers(const char *home, const char *kept);
/* Offer to change the ballot, which is possible until all trustees have signed. It needs the
 * officer's passphrase. */
MUST_USE enum status guided_change(struct keyring *s, bool *changes, struct fault *fault);
/* The same, for an officer who has already asked for it. */
MUST_USE enum status guided_change_now(struct keyring *s, struct fault *fault);

/* Once all public keys are on the drive: compile the manifest, and write the documents to print. */
MUST_USE enum status guided_define(struct keyring *s, struct fault *fault);
/* Write the poster, the schedule and the sample ballots again if this drive lacks the poster, as a
 * replacement drive does. */
MUST_USE enum status guided_reprint(const struct workspace *d, struct fault *fault);
/* Make the roll and the voting cards from the registrar's list. */
MUST_USE enum status guided_enrol(struct keyring *s, struct fault *fault);
/* Offer to print the voting cards that are still on the registrar's computer, and delete them once
 * the user confirms the printout. A correction's cards wait until it is on the chain. */
MUST_USE enum status guided_cards(struct keyring *s, struct fault *fault);
/* Ask for the voter list until one can be read. ST_AGAIN: the user just pressed Enter. */
MUST_USE enum status guided_ask_list(struct voters *v, const struct manifest *m,
                                     char path[static TALK_LINE], struct fault *fault);

/* The total weight of the list's voters. */
uint64_t guided_weights(const struct voters *v);

/* --- guided_roll.c ---------------------------------------------------------------------------- */

/* guided_folder gives the path of the registrar's nth folder of cards and lists (1 for the first
 * roll, then one per correction). guided_folders returns the number of such folders. */
MUST_USE enum status guided_folder(char out[static LIMIT_PATH_BYTES], const struct workspace *d,
                                   unsigned int nth);
unsigned int guided_folders(const struct workspace *d);
MUST_USE enum status guided_file(char out[static LIMIT_PATH_BYTES], const struct workspace *d,
                                  unsigned int nth, const char *name); /* a file in that folder */
/* Whether the nth folder's list of cards matches the roll on the chain. */
bool guided_is_issued(const struct workspace *d, unsigned int nth);
/* Delete the cards of the nth folder, whose correction was withdrawn, and retire the folder. */
MUST_USE enum status guided_drop_cards(const struct workspace *d, unsigned int nth,
                                       struct fault *fault);
/* Offer the backup of the lists again if it was interrupted. */
MUST_USE enum status guided_resume_lists(struct keyring *s, struct fault *fault);
/* Back up the registrar's lists beside the spare key, and restore them (guided_lists.c). */
MUST_USE enum status guided_keep_lists(struct keyring *s, struct fault *fault);
MUST_USE enum status guided_take_lists(struct keyring *s, struct fault *fault);
/* Copy the nth folder's roll (WORKFLOW_FILE_TX) or corrections (WORKFLOW_FILE_PROPOSAL) to the
 * drive. */
MUST_USE enum status guided_take_files(struct workspace *d, unsigned int nth,
                                       enum workflow_file_kind kind, struct fault *fault);
/* Offer to correct the roll or replace a lost card. The officer must sign either change too. */
MUST_USE enum status guided_correct_roll(struct keyring *s, struct fault *fault);

/* --- guided_propose.c ------------------------------------------------------------------------- */

/* Offer to propose a notice, an extension, a cancellation or a decision to the trustees. */
MUST_USE enum status guided_propose(struct keyring *s, struct fault *fault);
/* Show the registrar's proposals, and ask the officer to sign them. Sets *was_due if any wait. */
MUST_USE enum status guided_countersign(struct keyring *s, bool *was_due, struct fault *fault);

/* Register the voting machines whose keys are on the drive, and then the gateways. */
MUST_USE enum status guided_admit(struct keyring *s, struct fault *fault);
/* Asks for the public-key file of each gateway that is not admitted yet, if devices can be admitted
 * now. The officer can postpone each one. */
MUST_USE enum status guided_admit_gateways(struct keyring *s, bool *has_admitted,
                                           struct fault *fault);
/* Whether the result's PDF is already on the drive. */
bool guided_has_result(const struct workspace *d);
/* The counts as CSV, and as an Excel workbook (guided_tables.c). The caller frees *out. The only
 * error is ST_NO_MEMORY. */
MUST_USE enum status guided_table(char **out, size_t *len, const struct election *e);
MUST_USE enum status guided_workbook(uint8_t **out, size_t *len, const struct election *e);
/* Writes the archive and the result page into RESULT_FOLDER_NAME on the drive (guided_page.c). */
void guided_page(const struct workspace *d);
/* After the election: report the verification, and write the result documents to the drive. */
MUST_USE enum status guided_result(struct keyring *s, struct fault *fault);

#endif
