/*
 * guided_next.h: the officials' part in a further vote under `kalpis join`: the organiser's draft,
 * and the registrar's pack of cards (docs/spec/join.md, "Further votes").
 */
#ifndef KALPIS_OFFICER_GUIDED_NEXT_H
#define KALPIS_OFFICER_GUIDED_NEXT_H

#include "tally-server/officer/cards/card_files.h"
#include "tally-server/officer/guided/guided.h"

/* --- guided_next.c ---------------------------------------------------------------------------- */

/* Asks for the next vote's ballot, and sends it to the trustees as a draft. */
MUST_USE enum status guided_next_vote(struct keyring *s, struct fault *fault);

/* --- guided_same_members.c -------------------------------------------------------------------- */

/* Those who get a card in a further vote.  All zeros can be freed. */
struct same_members {
	struct manifest *first;       /* owned; of the first vote, whose styles the holders have */
	struct voters holders;        /* by style, with late members last in each */
	char **notes;                 /* owned; of the holders */
	uint32_t late;                /* how many were added since the last list of cards */
	char names[LIMIT_PATH_BYTES]; /* the file FOLDER_NAMES that goes with them, or "" */
	bool has_bag;
};

/* Takes each style's members from the last vote that had it.  With `for_pack`, that can be d's own
 * vote, and every style is included; otherwise only d's styles are.  ST_NOT_FOUND, without a fault:
 * this computer lacks the lists. */
MUST_USE enum status guided_same_members(struct same_members *out, const struct workspace *d,
                                         bool for_pack, struct fault *fault);
void guided_free_same_members(struct same_members *all);

/* --- guided_pack.c ---------------------------------------------------------------------------- */

/* Makes a further vote's roll and cards for the same members, from a pack that was printed ahead if
 * there is one.  ST_NOT_FOUND, without a fault: the members must be asked for. */
MUST_USE enum status guided_enrol_again(struct keyring *s, struct fault *fault);
/* Once the roll is made: deletes the cards to print if they are those of such a pack. */
MUST_USE enum status guided_finish_pack(const struct workspace *d, struct fault *fault);
/* The dialogue that prints a pack for a later vote. */
MUST_USE enum status guided_pack_ahead(struct keyring *s, struct fault *fault);

/* --- in other files --------------------------------------------------------------------------- */

/* Asks for a further vote's title and questions.  *out has stand-ins for all keys. */
MUST_USE enum status guided_ask_ballot(struct manifest **out, const struct workspace *d,
                                       struct fault *fault);
/* Lists the voting machines that wait for approval. */
void guided_list_machines(const struct workspace *d);
/* Does the organiser know each of them, by pairing or from an earlier vote? */
bool guided_knows_machines(const struct workspace *d);
/* Approves them with the open key, which is the officer's. */
MUST_USE enum status guided_approve_machines(struct keyring *s, struct fault *fault);
/* Has the user print these cards, with the title of `label`, and deletes their file. */
MUST_USE enum status guided_print_pack(bool *is_done, const struct workspace *d,
                                       const struct manifest *label, const struct card_files *cards,
                                       bool has_bag, struct fault *fault);
/* Deletes the cards of the first folder, which are on paper already. */
MUST_USE enum status guided_delete_cards(const struct workspace *d, struct fault *fault);

#endif
