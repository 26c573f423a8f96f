/*
 * heading.h: recognises the column headings and status values of a voter register, in English,
 * Dutch, French, German, Italian, Polish, Portuguese, Spanish and Swedish.
 *
 * A heading is only a hint; columns.h also checks the column's contents.
 */
#ifndef KALPIS_OFFICER_HEADING_H
#define KALPIS_OFFICER_HEADING_H

#include "common/table/table.h"

enum heading {
	HEADING_DISTRICT,
	HEADING_STYLE,
	HEADING_WEIGHT,
	HEADING_NUMBER,
	HEADING_NAME,
	HEADING_PART,        /* part of a voter number: "Prefix", "Suffix" */
	HEADING_LEFT,        /* date of resignation or death */
	HEADING_ENTITLED,    /* entitled to vote: yes or no */
	HEADING_STREET,      /* a "No." column after it may hold house numbers */
	HEADING_OTHER,       /* a known heading of none of these kinds */
	HEADING_UNKNOWN
};

/* How strongly a heading indicates its kind of column. */
enum {
	RANK_HINT = 1,       /* "Note", "Serial no.", "Rights" */
	RANK_WORD = 2,       /* "No.", "Votes" */
	RANK_OWN = 3         /* "Member no.": explicitly the voter's own number */
};

enum heading heading_read(unsigned int *rank, const char *text);   /* *rank: a RANK_ value */
/* True for a number that several members may share, such as "Family ID". */
bool heading_is_of_group(const char *text);
/* True for a user name, such as "Login ID". */
bool heading_is_of_login(const char *text);
/* Returns the column whose heading in this row means date of birth, or UINT32_MAX if there is none.
 * row may be SIZE_MAX, for a table without a heading. */
uint32_t heading_birth_date(const struct table *t, size_t row);
/* What a heading says about the email addresses below it. */
enum heading_email {
	HEADING_EMAIL_NONE,
	HEADING_EMAIL_FOREIGN,   /* "Emergency contact", "Parent's email": not the voter's own */
	HEADING_EMAIL_SOME,      /* "Work email", "E-mail 2" */
	HEADING_EMAIL_PLAIN      /* "Email", "E-Mail-Adresse" */
};
enum heading_email heading_email(const char *text);
/* True if the addresses are surely the voters' own: "Home email", but not "Coach's email". */
bool heading_is_own_email(const char *text);
/* True for the heading of a status column: "Status", "Membership status", "Mitgliedschaft". */
bool heading_is_status(const char *text);
/* True for a heading such as "No." that does not say what is numbered. */
bool heading_is_bare(const char *text);
/*
 * True if this row continues the heading, with cells such as "(surname)", "First name" or "(as on
 * the passport)". At least one cell must be a heading that cannot be a person's name, so that no
 * voter is mistaken for a heading.
 */
bool heading_is_continuation(const struct table *t, size_t row);

/* True if text that was normalised by fold_words is in a list such as "|one|two words|". */
bool heading_is_in(const char *list, const char *folded);

enum { HEADING_WORDS_BYTES = 260 };
/* Writes all words of a text, folded and between spaces: "MailingAddr2 (US)" becomes
 * " mailing addr 2 us ". */
void heading_words(char out[static HEADING_WORDS_BYTES], const char *text);
/* Looks in such words for the phrases of a list like " whole word | prefix|anywhere". Returns the
 * length of the longest that occurs, or 0, and sets *at to its offset unless that is NULL. */
size_t heading_find(const char *words, const char *phrases, size_t *at);

enum heading_name {
	HEADING_NAME_NONE,
	HEADING_NAME_GIVEN,
	HEADING_NAME_MIDDLE,
	HEADING_NAME_FAMILY,
	HEADING_NAME_ANY       /* "Name", "Nom", "Nombre": the full name, or either part */
};
enum heading_name heading_name(const char *text);
/* True for "First" and "Last", which may also head dates. */
bool heading_is_short_name(const char *text);
/* True if it has no word outside brackets, like "[Id]". */
bool heading_is_bracketed(const char *text);
/* True for a column about whoever paid for a membership: "Email payeur", "Buyer name". */
bool heading_is_of_payer(const char *text);
/* True for a column with that person's name, or a part of it. */
bool heading_is_payer_name(const char *text);

enum heading_answer {
	HEADING_ANSWER_NO,     /* also an empty cell, or a placeholder: "-", "n/a", "0000-00-00" */
	HEADING_ANSWER_YES,
	HEADING_ANSWER_OTHER
};
/* Reads a cell of a yes/no column. */
enum heading_answer heading_answer(const char *text);
/* True for a heading under which "yes" marks a non-voter: "Suspended?", "is_deleted". */
bool heading_asks_if_gone(const char *text);

/* True if a cell says that the person has no vote: "resigned", "verstorben 2026". */
bool heading_is_former_member(const char *text);
/* Like heading_is_former_member, for a status column, where "Expired" and "Cancelled" also
 * count. */
bool heading_is_ended(const char *text);
/* True for a subheading that introduces non-voters: "Former members", "Guests:". */
bool heading_is_of_non_voters(const char *text);

#endif
