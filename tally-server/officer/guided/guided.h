/*
 * guided.h: shared declarations of `tally-officer stick`, the guided USB workflow.
 *
 * Each step reuses the code of the scriptable commands, saves its output on the drive, and tells
 * the user what happened.
 */
#ifndef KALPIS_OFFICER_GUIDED_H
#define KALPIS_OFFICER_GUIDED_H

#include "common/desk/keyring.h"
#include "common/desk/review/pages.h"
#include "common/desk/talk.h"
#include "common/prompt/answer.h"
#include "tally-server/officer/officer.h"
#include "tally-server/officer/papers/register_lines.h"

/*
 * Ask for the ballot, and for the people involved. *people is a text in the
 * format of people.h, which the caller frees. kept is the file of saved answers (saved_answers.h).
 * ST_DENIED: the user quit.
 */
MUST_USE enum status guided_ask_election(char **people, size_t *len, const char *kept,
                                         struct fault *fault);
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

/* Asks how many voters complained about each machine, and signs a report for each number. */
MUST_USE enum status guided_complaints(struct keyring *s, struct fault *fault);

/* --- guided_members.c ------------------------------------------------------------------------- */

struct members {
	struct voters list; /* empty if only numbers were typed */
	struct register_lines lines; /* of that list, if there is a register */
	char path[TALK_LINE];
	uint32_t count[LIMIT_STYLES];
	bool has_bag;      /* the cards have no names */
	struct voters bag; /* then they go to these stand-ins (bag.h) */
};

enum card_choice { CARDS_UNDECIDED, CARDS_NAMED, CARDS_IN_BAG };

/* Ask who may vote.  ST_AGAIN: the user just pressed Enter.  Free *out even after a failure. */
MUST_USE enum status guided_ask_members(struct members *out, const struct manifest *m,
                                        enum card_choice cards, struct fault *fault);
/* Those to whom the cards are issued. */
const struct voters *guided_holders(const struct members *all);
void guided_free_members(struct members *all);
/* The total weight of the list's voters. */
uint64_t guided_weights(const struct voters *v);

/* --- guided_cards.c --------------------------------------------------------------------------- */

/* Offer to print the voting cards that are still on the registrar's computer, and delete them once
 * the user confirms the printout. A correction's cards wait until it is on the chain. */
MUST_USE enum status guided_cards(struct keyring *s, struct fault *fault);
/* Does the registrar's nth folder still have cards? */
bool guided_has_cards(const struct workspace *d, unsigned int nth);
/* Delete the cards of the nth folder, which are on no roll, and retire the folder. */
MUST_USE enum status guided_drop_cards(const struct workspace *d, unsigned int nth,
                                       struct fault *fault);

/* --- guided_papers.c -------------------------------------------------------------------------- */

#define GUIDED_CHECKLIST "checklist.pdf"
#define GUIDED_REGISTER "register.pdf"

/* Write a document into PRINT_FOLDER, or else into d->home.  Under `kalpis join`, the visible
 * folder gets a copy.  `path` names the file to show to the user. */
MUST_USE enum status guided_write_public(const struct workspace *d, const char *name,
                                         const void *bytes, size_t len, struct fault *fault);
MUST_USE enum status guided_write_private(char path[static LIMIT_PATH_BYTES],
                                          const struct workspace *d, const char *name,
                                          const char *visible_name, const void *bytes, size_t len,
                                          struct fault *fault);
/* Is this document in d->home? */
bool guided_find_paper(char path[static LIMIT_PATH_BYTES], const struct workspace *d,
                       const char *name);
/* Is the election held in a hall, under `kalpis join`?  Otherwise the next three do nothing. */
bool guided_has_desk(const struct workspace *d);
/* guided_register.c: sets all->lines, and shows a sample of them. */
MUST_USE enum status guided_ask_register(struct members *all, const struct workspace *d,
                                         struct fault *fault);
MUST_USE enum status guided_write_register(const struct workspace *d, const struct members *all,
                                           struct fault *fault);
MUST_USE enum status guided_write_checklist(const struct workspace *d, struct fault *fault);
/* Were the cards made without names? */
bool guided_has_bag(const struct workspace *d);

/* --- guided_reserves.c ------------------------------------------------------------------------ */

struct reserves {
	char path[LIMIT_PATH_BYTES];
	char *list; /* the caller frees it; NULL if there are none */
	unsigned int count;
	unsigned int next; /* the first that has not been given out; 0 if there is none */
};

/* The size of a batch: a tenth of the voters, and at least five, as far as the signed rules let
 * more than `made` be used.  guided_next_batch needs a roll. */
unsigned int guided_reserves_wanted(const struct manifest *m, size_t voters, unsigned int made);
unsigned int guided_next_batch(const struct reserves *r, const struct workspace *d);
/* Writes the path of the nth further batch, and says whether it exists. */
bool guided_reserve_folder(char out[static LIMIT_PATH_BYTES], const struct workspace *d,
                           unsigned int nth);
/* The path of the list that has all reserve cards. */
MUST_USE enum status guided_reserve_list(char out[static LIMIT_PATH_BYTES],
                                         const struct workspace *d);
MUST_USE enum status guided_read_reserves(struct reserves *out, const struct workspace *d,
                                          struct fault *fault);
/* Make another batch with the open key, and read *r again. */
MUST_USE enum status guided_make_reserves(struct keyring *s, struct reserves *r,
                                          struct fault *fault);
/* The dialogue that makes and prints another batch. */
MUST_USE enum status guided_more_reserves(struct keyring *s, struct fault *fault);

/* --- guided_names.c and guided_desk.c --------------------------------------------------------- */

struct holder {
	uint64_t print; /* the card's fingerprint */
	uint32_t place; /* on the roll */
	char text[VOTERS_NAME_BYTES + VOTERS_NOTE_MAX + 128];
};

/* Keep the names of voters with named cards in the nth folder. */
MUST_USE enum status guided_write_names(const struct workspace *d, unsigned int nth,
                                        const struct members *all, struct fault *fault);
/* Finds a named voter's current card, or the very card that has a serial or reserve number.
 * Without a fault, returns ST_NOT_FOUND, ST_DUPLICATE for several matches, or ST_ROLL if out->text
 * names a card that is not on the roll. */
MUST_USE enum status guided_find_holder(struct holder *out, const struct workspace *d,
                                        const struct reserves *r, const char *typed,
                                        struct fault *fault);
/* The officer must sign each of these changes too. */
MUST_USE enum status guided_replace_cards(struct keyring *s, bool has_bag, struct fault *fault);
MUST_USE enum status guided_add_member(struct keyring *s, struct fault *fault);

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
/* Offer the backup of the lists again if it was interrupted. */
MUST_USE enum status guided_resume_lists(struct keyring *s, struct fault *fault);
/* Back up the registrar's lists beside the spare key, and restore them (guided_lists.c). */
MUST_USE enum status guided_keep_lists(struct keyring *s, struct fault *fault);
MUST_USE enum status guided_take_lists(struct keyring *s, struct fault *fault);
/* Copy the nth folder's roll (WORKFLOW_FILE_TX) or corrections (WORKFLOW_FILE_PROPOSAL) to the
 * drive. */
MUST_USE enum status guided_take_files(struct workspace *d, unsigned int nth,
                                       enum workflow_file_kind kind, struct fault *fault);
/* Offer the changes to the roll and the cards that the election's phase allows. */
MUST_USE enum status guided_correct_roll(struct keyring *s, struct fault *fault);

/* --- guided_propose.c ------------------------------------------------------------------------- */

/* Signs with the open key, as the officer or the registrar, whichever the user is. */
MUST_USE enum status guided_sign(struct proposal *p, const struct keyring *s, struct fault *fault);
/* Offer to propose a notice, an extension, a cancellation or a decision to the trustees. */
MUST_USE enum status guided_propose(struct keyring *s, struct fault *fault);
/* Show the registrar's proposals, and ask the officer to sign them. Sets *was_due if any wait. */
MUST_USE enum status guided_countersign(struct keyring *s, bool *was_due, struct fault *fault);
/* Adds the officer's signature to the proposals that the user has just made as the registrar: those
 * from d->files.items[first_file] on.  It asks nothing, because both keys have the same words. */
MUST_USE enum status guided_countersign_own(struct keyring *s, size_t first_file,
                                            struct fault *fault);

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
