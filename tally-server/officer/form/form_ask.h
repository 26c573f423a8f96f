/*
 * form_ask.h: what a form does not say is asked for, one question at a time.
 */
#ifndef KALPIS_OFFICER_FORM_ASK_H
#define KALPIS_OFFICER_FORM_ASK_H

#include "tally-server/officer/form/form.h"

/*
 * Ask for the name of the election, unless it is known.  Who has a form can name its file instead:
 * it is read then.  ST_DENIED: somebody gave up.
 */
MUST_USE enum status form_ask_name(struct form *f, struct fault *fault);
/* Replaces *f, which may be NULL, by an empty form that remembers (*f)->file.  ST_NO_MEMORY. */
MUST_USE enum status form_restart(struct form **f);
/* Questions, and who takes part.  with_machines: also who looks after servers, and where voting
 * machines stand. */
MUST_USE enum status form_ask_rest(struct form *f, bool with_machines);
/* One line of what was answered, anew. */
enum form_part {
	FORM_PART_NAME, FORM_PART_CONTEST, FORM_PART_MORE, FORM_PART_OFFICER, FORM_PART_REGISTRAR,
	FORM_PART_TRUSTEES, FORM_PART_MACHINES, FORM_PART_FINISH, FORM_PART_MINIMUM
};
MUST_USE enum status form_ask_again(struct form *f, enum form_part part, uint16_t contest);
/* What the form says, and whether that is right, after form_complete.  Only Enter: it is, if the
 * rules allow it; else lines are corrected by their numbers.  *is_right false: all begins anew,
 * from the file f->file unless that is "". */
MUST_USE enum status form_confirm(struct form *f, bool *is_right);

/*
 * Sets one rule of a contest.  key is "majority", "majority_of" (after "majority"), "quorum",
 * "seats", "min_votes" or "tie".  An empty value changes nothing.  ST_FORMAT; form_try checks
 * whether the rules are valid together.
 */
MUST_USE enum status form_set_rule(struct form *f, uint16_t contest, const char *key,
                                   const char *value, struct fault *fault);
/* Asks for those rules of one contest, after form_complete.  ST_DENIED: interrupted. */
MUST_USE enum status form_ask_rules(struct form *f);
/* Prints all rules of a contest, after form_complete. */
void form_say_rules(const struct form *f, uint16_t contest);

/* "5", "4.5" or "4,50 %" in tenths.  False: it is something else, or out of bounds. */
bool form_tenths(uint32_t *out, const char *text, uint32_t min, uint32_t max);

/* Would tally-officer check take it, once there are cards?  (form_try.c) */
MUST_USE enum status form_try(const struct form *f, struct fault *fault);
/* The same; why names the key of the definition that is refused. */
MUST_USE enum status form_try_key(struct refusal *why, const struct form *f);
/* The same; on success *out is a manifest with stand-in cards, which the caller frees. */
MUST_USE enum status form_compile(struct manifest **out, const struct form *f, struct fault *fault);
/* The same for a definition whose cards are called as form_complete calls them. */
MUST_USE enum status form_try_text(const char *definition, size_t len, struct fault *fault);
MUST_USE enum status form_compile_text(struct manifest **out, const char *definition, size_t len,
                                       struct fault *fault);

#endif
