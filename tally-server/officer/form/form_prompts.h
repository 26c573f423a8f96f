/*
 * form_prompts.h: prompts for the texts and lists of a ballot, which may be typed or pasted.
 */
#ifndef KALPIS_OFFICER_FORM_PROMPTS_H
#define KALPIS_OFFICER_FORM_PROMPTS_H

#include "common/desk/talk.h"
#include "common/words/words.h"
#include "tally-server/officer/form/form.h"

#define FORM_KEEP_LIST WORDS(". To keep the list, or to correct single names, press Enter")

enum form_asking {
	ASK_REQUIRED = 0,
	ASK_MAY_END = 1,   /* an empty answer is accepted */
	ASK_CONTINUES = 2, /* it may have been pasted with the previous entry */
	ASK_SKIPPED = 4    /* the user is not asked: take the saved answer, or else an empty one */
};

struct form_list {
	const char **text;
	size_t size; /* stride between entries, in bytes */
	unsigned int max;
	unsigned int least;
	const char *first; /* prompts for the first entry and for later ones */
	const char *next;
	const char *me;    /* unless NULL, the name for which the answer "me" stands */
	bool may_be_short; /* an empty answer is accepted, but not offered, before `least` */
	bool may_keep;     /* an empty first answer keeps the existing list */
};

/* Cleans an answer in place, as a pasted text needs.  Returns false, and says why, if it cannot be
 * on a ballot. */
bool form_clean_answer(char line[static TALK_LINE]);
MUST_USE enum status form_ask_line(char line[static TALK_LINE], unsigned int how,
                                   const char *question);
/* Prompts until the answer is valid text for a ballot.  `how` has flags of enum form_asking.
 * Returns NULL if the user aborts. */
const char *form_ask_text(struct form *f, unsigned int how, const char *question);
/* True if the name is the keyword "free place", which stands for a placeholder candidate. */
bool form_is_placeholder(const char *name);
/* Returns true, and warns the user, if name duplicates one of the first count entries. Placeholder
 * candidates may repeat. */
bool form_is_named(const struct form_list *l, unsigned int count, const char *name);
/* Shows the texts of a list, and lets the user retype single ones. */
MUST_USE enum status form_correct_list(struct form *f, unsigned int count,
                                       const struct form_list *l);
/* Adds to *count entries until an empty answer or until the list is full. *count stays 0 if the
 * user keeps the existing list. */
MUST_USE enum status form_ask_list(struct form *f, unsigned int *count, const struct form_list *l);

#endif
