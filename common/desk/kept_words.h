/*
 * kept_words.h: under `kalpis join`, keeps the secret words that the person has just typed, so that
 * the next dialogue in the same window need not ask for them (docs/spec/join.md, "Consent").
 *
 * They are in one page of locked memory, which has no name.  The window owns it, and lends it to
 * the program of each dialogue.  In any other program, nothing is ever kept.
 *
 * Invariant: the window only wipes the words, and never reads them.  They end with the window.
 */
#ifndef KALPIS_DESK_KEPT_WORDS_H
#define KALPIS_DESK_KEPT_WORDS_H

#include "common/base/passphrase.h"
#include "common/office/act.h"

enum kept_purpose {
	KEPT_NOTHING,
	KEPT_FOR_SET_UP, /* before the polls open, until ten minutes pass without an answer */
	KEPT_FOR_DRAFT,  /* for ten minutes, to set up the further vote that the organiser has sent */
	KEPT_FOR_KIOSK,  /* until the voting program starts */
	KEPT_FOR_NEXT_VOTE, /* a kiosk's in a hall, only to start it when a further vote begins */
	KEPT_FOR_REQUEST /* for two minutes, to approve as a trustee what the organiser has asked for */
};

/* --- the window ------------------------------------------------------------------------------ */

/* Sends the page over a Unix socket.  If that fails, the program asks for the words. */
void kept_words_lend(int socket);
/* Tells the programs whether the organiser is also a trustee in this window. */
void kept_words_set_two_roles(bool has_two);
/* Wipes the words if their time is up.  Call it every few seconds. */
void kept_words_expire(void);

/* --- a dialogue's program -------------------------------------------------------------------- */

/* Takes the page from the socket.  Returns false if there is none. */
bool kept_words_borrow(int socket);
/* Gives up the page, so that a program that goes on to read untrusted input cannot reach it. */
void kept_words_return(void);
bool kept_words_has_two_roles(void);
/* `request` is NULL unless the purpose is KEPT_FOR_REQUEST or KEPT_FOR_DRAFT, here and below. */
void kept_words_put(const struct passphrase *words, enum kept_purpose purpose,
                    const struct proposal *request);
/* Copies them, if kept_words_are_for.  Only opening a key shows that they are right. */
bool kept_words_get(struct passphrase *out, enum kept_purpose purpose,
                    const struct proposal *request);
/* The person has answered a question, so the ten minutes begin again unless they have passed. */
void kept_words_renew(void);

/* --- both ------------------------------------------------------------------------------------ */

bool kept_words_are_for(enum kept_purpose purpose, const struct proposal *request);
void kept_words_forget(void);
/* The `request` that binds KEPT_FOR_DRAFT to the vote with this manifest. */
struct proposal kept_words_draft(const struct manifest *m);
/* Wipes the words if they are kept to set up this vote, whose polls have opened. */
void kept_words_end_set_up(const struct manifest *m);

#endif
