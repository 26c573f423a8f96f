/*
 * pages.h: the screens that an official reviews before signing: the rules, the ballot in each
 * language, the checklist, and the result.
 */
#ifndef KALPIS_DESK_PAGES_H
#define KALPIS_DESK_PAGES_H

#include "common/desk/workspace.h"
#include "common/prompt/notices.h"

/* Shows the rules, and then the ballot in each language, one page at a time.  ST_DENIED: the user
 * gave up.  Unless `changes` is NULL, the user can stop to make a correction, which sets it. */
MUST_USE enum status pages_ballot(const struct manifest *m, bool *changes);
/* Prints the rules in which a further vote differs from the last, and its ballot in each language.
 * The caller has checked it with manifest_follows, which covers the trustees and the fingerprints
 * of the earlier votes. */
void pages_further_vote(const struct manifest *m, const struct manifest *last);
/* These print the same pages without prompts. is_folded leaves out descriptions and statements,
 * and the result says whether there were any. */
void pages_print_rules(const struct manifest *m);
bool pages_print_ballot(const struct manifest *m, bool is_folded);
/*
 * Shows five of the six words on the election's poster, and asks for the sixth.  ST_ELECTION: a
 * wrong word was typed twice.  ST_AGAIN: the answer was empty.
 */
MUST_USE enum status pages_poster(const struct manifest *m);
/* Prints all 64 hexadecimal digits of a fingerprint or digest, in two lines. */
void pages_digits(const uint8_t hash[static 32]);
/* Adds all 64 digits of the tally's digest, if there is a tally. */
void pages_add_digest(struct notices *to, const struct workspace *d);
/* Adds the step's checklist (ready.h) in everyday words, with a warning for whatever may lose votes
 * or the result.  d gives the transport and the voting machines' names, and may be NULL. */
MUST_USE enum status pages_add_checklist(struct notices *to, const struct election *e,
                                         enum tx_type step, const struct workspace *d);
/* Prints that checklist, and sets *is_red if it has a warning. */
MUST_USE enum status pages_checklist(const struct election *e, bool *is_red, enum tx_type step);
/* After the checklist, says what a trustee agrees to. */
void pages_step(enum tx_type type, bool is_red);
/* Shows an official's proposal (motion.h).  ST_FORMAT: it cannot be shown, and must not be
 * signed. */
MUST_USE enum status pages_motion(const struct election *e, const struct proposal *p);
/* Shows the total weight of all voters before and after a change of the roll.  Prints nothing
 * unless the manifest allows unequal weights. */
void pages_weights(const struct manifest *m, uint64_t now, uint64_t then);
/* Adds the groups of ballots that will be decrypted or, if t is NULL, those that may be
 * (consent.h), with a warning if a group is so small that votes may be revealed. */
void pages_add_groups(struct notices *to, const struct manifest *m, const struct tally *t);
/* Prints them, and asks a user at a terminal to accept any warning.  Returns ST_AGAIN if they
 * refuse, and ST_DENIED if they quit. */
MUST_USE enum status pages_accept_groups(const struct notices *groups);
/* Both in one. */
MUST_USE enum status pages_groups(const struct manifest *m, const struct tally *t);
/* Shows the counts in a proposed result.  Trustees sign the result only in format 1. */
MUST_USE enum status pages_counts(const struct election *e, const struct proposal *p);
/* Shows the result on the verified chain, if there is one. */
void pages_result(const struct election *e);

#endif
