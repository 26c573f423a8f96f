/*
 * namesakes.h: finds rows of a voter register that may be the same person.
 */
#ifndef KALPIS_OFFICER_NAMESAKES_H
#define KALPIS_OFFICER_NAMESAKES_H

#include "common/text/search.h"
#include "tally-server/officer/register/voters.h"

/* What two rows have in common. Names match in any word order. */
enum namesakes_match {
	NAMESAKES_BOTH,     /* number and name */
	NAMESAKES_NAME,     /* name and date of birth; in a long list, numbers can replace the date */
	NAMESAKES_NUMBER,   /* the console tries the matches up to this one, in order */
	NAMESAKES_EMAIL     /* name and email address, whatever the numbers */
};

/* Of matching rows, the first with the lowest standing is the original, and the rest repeat it. */
enum namesakes_standing {
	NAMESAKES_ORDINARY,
	NAMESAKES_DOUBTFUL,
	NAMESAKES_LEFT_OUT,
	NAMESAKES_IGNORED
};

/* "Ann Lee" and "LEE, Ann" have the same hash. It is 0 for a name without any word. */
uint64_t namesakes_hash(const char *name, enum search_form form);

typedef void namesakes_report(void *context, size_t row, size_t original);

/* Reports each repetition in the order of the rows, and sets its standing to NAMESAKES_IGNORED.
 * standing has an entry for each row. Fails only with ST_NO_MEMORY. */
MUST_USE enum status namesakes_find(const struct voters *v, uint8_t *standing,
                                    enum namesakes_match match, namesakes_report *report,
                                    void *context);
/* Returns the translated doubt about a row that repeats another. */
const char *namesakes_text(enum namesakes_match match);

#endif
