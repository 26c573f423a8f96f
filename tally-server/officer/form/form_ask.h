/*
 * form_ask.h: completes and confirms an election form at the terminal, and validates it.
 */
#ifndef KALPIS_OFFICER_FORM_ASK_H
#define KALPIS_OFFICER_FORM_ASK_H

#include "tally-server/officer/form/form.h"

/*
 * Asks for the name of the election, unless it is known. If the user enters the file name of a form
 * instead, that form is read. Returns ST_DENIED if the user aborts.
 */
MUST_USE enum status form_ask_name(struct form *f, struct fault *fault);
/* Replaces *f, which may be NULL, with an empty form that keeps (*f)->file. Returns ST_NO_MEMORY if
 * allocation fails. */
MUST_USE enum status form_restart(struct form **f);
/* Asks for the contests and officials that are still missing. If with_machines is set, also asks
 * who runs the servers, where the voting machines are, and how long voters get to finish. */
MUST_USE enum status form_ask_rest(struct form *f, bool with_machines);
/* The settings that form_ask_again can ask for again. */
enum form_part {
	FORM_PART_NAME,
	FORM_PART_CONTEST,
	FORM_PART_BALLOT, /* the editor's list of questions */
	FORM_PART_OFFICER,
	FORM_PART_REGISTRAR,
	FORM_PART_TRUSTEES,
	FORM_PART_MACHINES,
	FORM_PART_FINISH,  /* the time to finish voting */
	FORM_PART_MINIMUM, /* publish_min */
	FORM_PART_WEBSITE, /* for the result */
	FORM_PART_LATE,    /* places for late members */
	FORM_PART_PAPER_RECORD,
	FORM_PART_ONE_POST,
	FORM_PART_UNOPPOSED /* form_confirm then asks for these */
};
/* Back leaves the setting as it was, and returns ST_AGAIN. */
MUST_USE enum status form_ask_again(struct form *f, enum form_part part, uint16_t contest);
/* Shows a summary of the election and asks the user to confirm or correct it. Call form_complete
 * first. An invalid election cannot be confirmed. If *is_right is false on return, the caller must
 * start over, by reloading f->file unless that is "". */
MUST_USE enum status form_confirm(struct form *f, bool *is_right);

/* Parses a number such as "5", "4.5" or "4,50 %" into tenths (50, 45, 45). Returns false if it is
 * malformed or the result is outside min..max. */
bool form_tenths(uint32_t *out, const char *text, uint32_t min, uint32_t max);

/* Validates the form as `tally-officer check` would, using temporary keys in place of the
 * officials' public-key files. */
MUST_USE enum status form_try(const struct form *f, struct fault *fault);
/* Like form_try, but on failure `why` names the JSON field of the definition that was rejected. */
MUST_USE enum status form_try_key(struct refusal *why, const struct form *f);
/* Like form_try, but on success *out is the manifest with the temporary keys. The caller frees
 * it. */
MUST_USE enum status form_compile(struct manifest **out, const struct form *f, struct fault *fault);
/* Like form_compile, for the JSON text of a definition. It must use the names that
 * form_complete gives to the public-key files. */
MUST_USE enum status form_compile_text(struct manifest **out, const char *definition, size_t len,
                                       struct fault *fault);

#endif
