/*
 * mailers.h: runs the mailers of drafts that have nominations (election/mail/mailer_state.h).
 *
 * A mailer ends within about a minute, and the drafts take turns, so few processes serve them all.
 */
#ifndef KALPIS_SUPERVISOR_MAILERS_H
#define KALPIS_SUPERVISOR_MAILERS_H

#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/records.h"

enum { MAILERS_MAX = 8 };

/* All zeros: none is running. */
struct mailers {
	struct mailer {
		uint64_t id;
		struct child_slot child;
	} at[MAILERS_MAX];
	uint64_t last_id;   /* of the draft whose mailer was started last */
};

/* Returns the rows of the drafts that may send mail, in the order of their turns. */
json_t *mailers_drafts(const struct mailers *m, struct store *store);
/* Starts the mailers that are due among these drafts, and stops those of any others. */
void mailers_update(struct mailers *m, const struct settings *s, const struct dir *run,
                    const json_t *drafts);
/* Records the exit of a reaped child. Returns false if it was not a mailer. */
bool mailers_take_exit(struct mailers *m, const struct dir *home, pid_t pid, int how);
/* Asks all mailers to end. Returns true if none is left. */
bool mailers_halt(const struct mailers *m);
void mailers_await(const struct mailers *m, uint64_t deadline_ms);

#endif
