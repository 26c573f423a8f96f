/*
 * texts.h: asks for titles, names and lists of names, which may be typed or pasted.  The results
 * are those of menu.h.
 */
#ifndef KALPIS_OFFICER_EDITOR_TEXTS_H
#define KALPIS_OFFICER_EDITOR_TEXTS_H

#include "common/words/words.h"
#include "tally-server/officer/editor/menu.h"
#include "tally-server/officer/form/form.h"

#define TEXTS_KEEP_LIST WORDS(". To keep the list, or to correct single names, press Enter")

struct texts_list {
	const char **text;
	size_t size; /* stride between entries, in bytes */
	unsigned int max;
	unsigned int least;
	unsigned int fixed; /* Back leaves the list before it reaches these first entries */
	unsigned int known; /* entries that are offered again, and that Enter keeps */
	const char *title;  /* of the page; translated */
	const char *advice; /* or NULL */
	const char *first;  /* prompts for the first entry and for later ones */
	const char *next;
	const char *me;    /* unless NULL, the name for which the answer "me" stands */
	bool may_be_short; /* an empty answer is accepted, but not offered, before `least` */
	bool may_keep;     /* an empty first answer keeps the existing list */
};

/* Cleans an answer in place, as a pasted text needs.  Returns false, and says why, if it cannot be
 * on a ballot. */
bool texts_clean(char line[static TALK_LINE]);
/* Cleans a line, and copies it to the plan's arena.  Returns NULL, and says why, if it is no text
 * for a ballot. */
const char *texts_keep(struct form *f, char line[static TALK_LINE]);
/* Edits *text, which may be NULL, until it is valid.  It changes only with ST_OK.  `flags` are of
 * enum menu_field_flag. */
MUST_USE enum status texts_edit(const char **text, struct form *f, unsigned int flags,
                                const char *question);
/* True if the name is the keyword "free place", which stands for a placeholder candidate. */
bool texts_is_placeholder(const char *name);
/* Returns true, and warns the user, if name duplicates one of the first count entries, apart from
 * the one at `own`.  Placeholder candidates may repeat. */
bool texts_is_named(const struct texts_list *l, unsigned int count, unsigned int own,
                    const char *name);
/* Shows the texts of a list, and lets the user correct single ones. */
MUST_USE enum status texts_correct(struct form *f, unsigned int count, const struct texts_list *l);
/* Adds to *count entries until an empty answer or until the list is full.  Back edits the previous
 * entry.  *count stays 0 if the user keeps the existing list. */
MUST_USE enum status texts_ask_list(struct form *f, unsigned int *count,
                                    const struct texts_list *l);

#endif
