/*
 * mail.h: what the organiser sees of an online election's mail, and the commands that change its
 * settings.
 */
#ifndef KALPIS_HOST_ONLINE_MAIL_MAIL_H
#define KALPIS_HOST_ONLINE_MAIL_MAIL_H

#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/online/online.h"
#include "tally-server/hosted/election/state/delivery.h"

/* --- mail_status.c ---------------------------------------------------------------------------- */

/* Lines for the organiser's status: the members by state, the queue, and the replacements left. */
void mail_status_text(FILE *f, const struct online *o);
/* Adds that status as the keys "members", "replacements_left" and "mail_paused". */
void mail_status_json(json_t *to, const struct online *o);
/* One line with the number of members in each state. */
void mail_status_totals(FILE *f, const struct delivery *d, const char *language);
/* Returns the number of members in each state as a JSON object. */
json_t *mail_status_totals_json(const struct delivery *d);

/* --- mail_settings.c -------------------------------------------------------------------------- */

/* The subject, an empty line and the body of the mail that members will get, with a code that
 * cannot vote; or only the body of its HTML part.  The caller frees *out. */
MUST_USE enum status mail_sample(char **out, const struct online *o, const struct manifest *m,
                                 bool is_html, struct fault *fault);
/* Do the addresses differ only in what providers commonly ignore? */
bool mail_is_same_mailbox(const char *a, const char *b);
/* The name that members see as the sender; "": the one in the setting `from`. */
const char *mail_sender_name(const struct online *o);
struct mail_roll mail_roll_of(const struct election *e);
/* Returns true, with a warning, if this trustee seems to share a mailbox with an earlier one, with
 * the address for questions, or with `organiser`, which may be "". */
bool mail_trustee_is_alias(struct fault *warning, const struct online *o, unsigned int trustee,
                           const char *organiser);

/*
 * Changes one setting or, if key is "", those that are typed at the terminal or given as lines of
 * KEY = VALUE on standard input. Nothing is saved unless a test mail is accepted, except that a
 * sending limit named by `key` needs no test. The caller must not hold the election's lock, because
 * the test may take minutes.
 */
MUST_USE enum status mail_settings_change(struct online *o, const char *key, const char *value,
                                          struct fault *fault);
/* Changes the mail password, if a test mail is accepted. The password is typed at the terminal, or
 * is the first line of standard input. */
MUST_USE enum status mail_settings_password(struct online *o, struct fault *fault);

#endif
