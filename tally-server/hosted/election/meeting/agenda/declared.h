/*
 * declared.h: presents a meeting's counts and seats as contests of a result, so that they get the
 * declaration's words (docs/spec/declaration.md 3.5).
 *
 * Attendance, shows of hands and further votes are in no archive. These contests therefore have no
 * election: they serve result_headline, result_label and declared_votes, but not `declare`. Each is
 * valid until the next call.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_DECLARED_H
#define KALPIS_HOST_MEETING_AGENDA_DECLARED_H

#include "common/explain/result_words.h"
#include "tally-server/hosted/election/meeting/logic/counting.h"

/* Selects the manifest's first and only language, which is also the chair's. */
struct result_locale meeting_locale(void);
/* A count without ranks or further rules, after any lots. */
const struct result_contest *meeting_declare_count(const struct meeting_question *q,
                                                   const struct counted *counted);
/* Those who now hold a seat of q's office, and those who declined one in q. It has no votes. */
const struct result_contest *meeting_declare_office(const struct meeting *h,
                                                    const struct meeting_question *q);

#endif
