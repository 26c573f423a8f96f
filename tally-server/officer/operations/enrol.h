/*
 * enrol.h: the registrar makes voting codes, printable cards and the roll.
 *
 * The roll holds only public keys, sorted.  OUT/issued.txt records which card belongs to which line
 * of the voter list; the registrar needs it to correct the roll or replace a card.
 *
 * Invariant: the folder OUT either does not exist, or holds every card and the whole roll.
 */
#ifndef KALPIS_OFFICER_OPERATIONS_ENROL_H
#define KALPIS_OFFICER_OPERATIONS_ENROL_H

#include "common/office/office.h"
#include "tally-server/officer/register/voters.h"

struct enrol_request {
	const char *out;         /* the folder to create */
	const char *list_name;   /* the voter list's name in messages; NULL: only reserve cards */
	const char *codes;       /* a file of existing codes, one per card; NULL: generate them */
	const char *code_lines;  /* the same as a text, instead of the file; or NULL */
	uint64_t reserves;       /* the number of reserve cards */
	const char *earlier;     /* the text of a list of reserve cards to continue, or NULL */
	bool is_one_file;        /* write all cards into one file */
	bool shows_progress;     /* on standard error, if that is a terminal */
};

/* Checks that the election allows this request: its phase must fit, reserve cards must be usable,
 * and a voter list needs an election without a roll.  enrol_make checks this too. */
MUST_USE enum status enrol_check(const struct election *e, const struct enrol_request *r,
                                 struct fault *fault);
/* Creates the folder r->out with the cards and the roll, signed with the registrar's key k. Unless
 * roll is NULL, *roll receives the new roll, or NULL if there are no voters. The caller frees it
 * with roll_free, even on failure. */
MUST_USE enum status enrol_make(struct roll **roll, const struct election *e,
                                const struct enrol_request *r, const struct voters *voters,
                                const struct keyfile *k, struct fault *fault);

#endif
