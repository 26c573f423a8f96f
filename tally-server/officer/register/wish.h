/*
 * wish.h: the organiser's settings ("wish") for reading a list of voters, which come from options,
 * keys of online.ini or answers to prompts. A zeroed struct selects the defaults.
 */
#ifndef KALPIS_OFFICER_WISH_H
#define KALPIS_OFFICER_WISH_H

#include "common/base/cli.h"
#include "tally-server/officer/register/columns.h"

/* Where the organiser can give settings.  Advice names only settings that exist there. */
enum wish_source { WISH_OPTIONS, WISH_KEYS, WISH_DIALOGUE };

enum wish_row { WISH_UNSAID, WISH_KEEP, WISH_LEAVE_OUT, WISH_CORRECT };

struct voters_wish {
	const char *sheet;
	const char *encoding;
	struct columns_wish columns;
	struct cli_list keep, leave_out;   /* rows, ranges, "Status=resigned", "struck", "unlike" */
	const uint8_t *row;                /* an enum wish_row per row; overrides keep and leave_out */
	const char *const *address;        /* a corrected email address for each table row, or NULL */
	size_t rows;
	enum wish_row without_address;     /* WISH_KEEP: such members get a printed letter */
	enum wish_row shared_address;      /* WISH_KEEP: each member gets a code at that address */
	enum wish_source source;
	bool may_repeat;                   /* two voters may have one number */
	bool may_ask;                      /* doubts become questions instead of errors */
	bool may_correct;                  /* errors can be fixed in place, so ask questions despite
	                                    * them */
	bool has_names;                    /* a club's list: names can take the place of numbers */
	bool needs_emails;                 /* codes will be mailed to the voters */
	bool may_lack_email;               /* without needs_emails: accept a full name with no
	                                    * address */
	/* Unless NULL: says which rows are of members who sign in, and so need no address. */
	bool (*signs_in)(const void *context, const struct table *t, size_t row);
	const void *context;
};

static inline bool wish_signs_in(const struct voters_wish *wish, const struct table *t, size_t row)
{
	return wish->signs_in != NULL && wish->signs_in(wish->context, t, row);
}

enum { WISH_TEXT_BYTES = 256 };

/*
 * Formats a setting as the organiser would type it: `--leave-out "A b"`, or `leave_out = A b` and
 * its section. name is the option's name without the leading dashes. Returns out.
 */
const char *wish_setting(char out[static WISH_TEXT_BYTES], const struct voters_wish *wish,
                         const char *name, const char *value);
/* Appends "Or use SETTING" to the fault's advice, unless the wish comes from a dialogue. */
void wish_advise(struct fault *fault, const struct voters_wish *wish, const char *name,
                 const char *value);

#endif
