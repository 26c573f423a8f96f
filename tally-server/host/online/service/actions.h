/*
 * actions.h: the organiser's commands that concern a whole online election. reissue.h has those
 * that concern one member.
 *
 * Each command function takes the election's lock, checks the command, and writes files that tell
 * the service to carry it out; the action_check functions only check. None prints or prompts, so
 * the command line and the web console can both use them.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_ACTIONS_H
#define KALPIS_HOST_ONLINE_SERVICE_ACTIONS_H

#include "tally-server/host/online/online.h"

/* Queues a trustee's invitation again, to the same address. trustee counts from 0. */
MUST_USE enum status action_invite(const struct online *o, unsigned int trustee,
                                   struct fault *fault);
/* Requests a reminder to all members, or only to those who have not voted. message may be
 * "", and must pass answer_check_message. A hosted election allows one in six hours. */
MUST_USE enum status action_remind(const struct online *o, const char *message,
                                   bool only_non_voters, struct fault *fault);
/* Requests early deletion of the personal data, once the election is over. */
MUST_USE enum status action_delete(const struct online *o, struct fault *fault);
/* Lifts the embargo on the result, so that the service publishes it now (embargo.h). */
MUST_USE enum status action_announce(const struct online *o, struct fault *fault);

/*
 * The trustees must approve the following commands. If the server holds the keys (see
 * online_has_people), approval is automatic. A cancellation needs no approval before the voting
 * codes are sent, or once ONLINE_KEEP_DAYS have passed since voting closed.
 */

/* closes is in minutes since 1970. */
MUST_USE enum status action_extend(const struct online *o, uint32_t closes, struct fault *fault);
MUST_USE enum status action_cancel(const struct online *o, bool *needs_approval, const char *reason,
                                   struct fault *fault);
/* Requests a public correction to an option, or with AMEND_WHOLE to the contest. */
MUST_USE enum status action_correct(const struct online *o, uint16_t contest, uint16_t option,
                                    const char *text, struct fault *fault);
/* Requests the withdrawal of a candidate. contest and option are indices into the manifest. text is
 * the public statement; "" selects a standard statement. */
MUST_USE enum status action_withdraw(const struct online *o, uint16_t contest, uint16_t option,
                                     const char *text, struct fault *fault);
/* Requests that a tie be settled in favour of the winners. They must be tied, must leave at least
 * one tied option out, and must not outnumber the free seats. */
MUST_USE enum status action_lot(const struct online *o, uint16_t contest, const uint16_t *winners,
                                size_t count, const char *text, struct fault *fault);

/* Before voting opens: replaces the partner `old` by `with`, which may be the same host.  All
 * servers then make new keys (partners.md 5.1). */
MUST_USE enum status action_replace_partner(struct online *o, const char *old, const char *with,
                                            struct fault *fault);

/* Takes the election's lock, and tells the service that something may change. */
MUST_USE enum status action_lock(const struct online *o, int *lock, struct fault *fault);
MUST_USE enum status action_check_not_closed(const struct online *o, struct fault *fault);
MUST_USE enum status action_check_open(const struct online *o, struct fault *fault);
/* Returns online_closes as the service last wrote it, or 0. */
uint64_t action_read_closes(const struct online *o);

#define ACTION_EXTEND_TYPING "extend-typing"   /* more time to type paper ballots */
/* Writes a checked request of the kind "extend" or ACTION_EXTEND_TYPING.  Hold the lock. */
MUST_USE enum status action_request_extension(const struct online *o, const char *kind,
                                              uint32_t minutes, struct fault *fault);

#endif
