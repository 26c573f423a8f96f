/*
 * config.h: the organiser's settings for reading a list of voters, which come from
 * options or answers to prompts. A zeroed struct selects the defaults.
 */
#ifndef KALPIS_OFFICER_CONFIG_H
#define KALPIS_OFFICER_CONFIG_H

#include "common/base/cli.h"
#include "tally-server/officer/register/columns.h"

/* Where the organiser can give settings.  Advice names only settings that exist there. */
enum config_source { FROM_OPTIONS, FROM_DIALOGUE };

enum row_decision { ROW_UNDECIDED, ROW_KEEP, ROW_LEAVE_OUT, ROW_CORRECT };

struct voters_config {
	const char *sheet;
	const char *encoding;
	struct columns_config columns;
	struct cli_list keep, leave_out;   /* rows, ranges, "Status=resigned", "struck", "unlike" */
	const uint8_t *row;                /* a row_decision per row; overrides keep and leave_out */
	const char *const *address;        /* a corrected email address for each table row, or NULL */
	size_t rows;                       /* length of `row` and `address` */
	enum row_decision without_address; /* ROW_KEEP: such members get a printed letter */
	enum row_decision shared_address;  /* ROW_KEEP: each member gets a code at that address */
	enum config_source source;
	bool may_repeat;                   /* two voters may have one number */
	bool may_ask;                      /* doubts become questions instead of errors */
	bool may_correct;                  /* errors can be fixed in place, so ask questions despite
	                                    * them */
	bool is_screened;                  /* ask about what screening.h and namesakes.h find */
	bool has_names;                    /* a club's list: names can take the place of numbers */
	bool has_unnamed_cards;            /* no card shows a voter's number */
	bool needs_emails;                 /* codes will be mailed to the voters */
	bool may_lack_email;               /* without needs_emails: accept a full name with no
	                                    * address */
	/* Unless NULL: says which rows are of members who sign in, and so need no address. */
	bool (*signs_in)(const void *context, const struct table *t, size_t row);
	const void *context;   /* passed to signs_in */
	bool has_usernames;    /* which can be any word, such as "total" */
};

static inline bool config_signs_in(const struct voters_config *config, const struct table *t,
                                   size_t row)
{
	return config->signs_in != NULL && config->signs_in(config->context, t, row);
}

enum { CONFIG_TEXT_BYTES = 256 };

/* Formats an option as the organiser would type it: `--leave-out "A b"`. name has no leading
 * dashes. Returns out. */
const char *config_setting(char out[static CONFIG_TEXT_BYTES], const char *name, const char *value);
/* Appends "Or use SETTING" to the fault's advice, unless the settings come from a dialogue. */
void config_advise(struct fault *fault, const struct voters_config *config, const char *name,
                   const char *value);

#endif
