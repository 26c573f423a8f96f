/*
 * phone_trustees.h: trustees who keep their keys on their own phones (docs/spec/online.md §7).
 */
#ifndef KALPIS_HOST_MEETING_ROUND_PHONE_TRUSTEES_H
#define KALPIS_HOST_MEETING_ROUND_PHONE_TRUSTEES_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

struct phone_wait {
	uint64_t begun_ms;
	trustee_set awaited, named, objectors;   /* named: the awaited set last shown to the chair */
	bool has_advised;   /* the time to advise the chair about a long wait has passed */
};

/* Have all three trustees registered their phones, and compared their keys? */
bool meeting_has_phone_keys(const struct meeting *h);
/* Publishes the files that trustees' phones load: their page, the manifest, and a /state in which
 * no trustee has a task. Does nothing unless the trustees use phones. */
MUST_USE enum status meeting_publish_for_phones(const struct meeting *h, struct fault *fault);
/* Exports the round's chain again unless it already has `ballots` ballots, and publishes /state, so
 * that trustees' phones can check ballots as they arrive. Does nothing unless they use phones. */
void meeting_show_phones_the_ballots(const struct meeting *h, unsigned long ballots);
/* Tells the trustees' phones that the meeting is over. */
void meeting_dismiss_phones(const struct meeting *h);
/* Publishes the trustees' tasks, and waits a moment if any trustee has one. Call it after each call
 * of conductor_step. Does nothing unless the trustees use phones. ST_AGAIN: the chair stopped
 * waiting. */
MUST_USE enum status meeting_await_phones(const struct meeting *h, struct phone_wait *w,
                                          struct fault *fault);
/* Publishes a state in which no trustee has a task. */
void meeting_release_phones(const struct meeting *h);
/* Copies the trustees' tokens into a new round, and shows their QR codes unless the phones are
 * registered.  Does nothing if the keys are on this computer. */
MUST_USE enum status meeting_invite_phones(const struct meeting *h, struct fault *fault);
/* Is the trustees' page served from the meeting's own address? Whoever controls this computer could
 * then change the page. */
bool meeting_has_own_page(const struct meeting *h);
/* Sets the fault for a meeting that has no address for phones.  Returns ST_USAGE. */
enum status meeting_refuse_phone_trustees(struct fault *fault);
/* Records that the trustees keep their keys on phones. `page` is the URL of the trustees' page, or
 * "" if the gateway serves it. */
MUST_USE enum status meeting_use_phone_trustees(struct meeting *h, const char *page,
                                                struct fault *fault);
/* Invites the three named trustees, and waits for their phones.  ST_AGAIN: the chair gave up. */
MUST_USE enum status meeting_enrol_phones(struct meeting *h, struct fault *fault);
/* Removes all three trustees. With uses_computer, the next trustees keep their keys on this
 * computer. */
MUST_USE enum status meeting_forget_trustees(struct meeting *h, bool uses_computer,
                                             struct fault *fault);

#endif
