/*
 * gap_question.h: the operator's one question about a gap: did any machine take ballots between
 * these times (docs/spec/server-copies.md §3)?
 */
#ifndef KALPIS_COPIES_GAP_QUESTION_H
#define KALPIS_COPIES_GAP_QUESTION_H

#include "common/office/auto_record.h"
#include "tally-server/hosted/election/backup/gaps.h"

/* Writes the question about a gap of election `id`, for a mail or the terminal. */
void gap_question_describe(struct auto_question *out, uint64_t id, const struct gap *gap);
/* Asks at the terminal about the time since from_min. ST_DENIED: there was no answer. */
MUST_USE enum status gap_question_ask_since(enum gap_answer *out, uint64_t from_min,
                                            struct fault *fault);
/* Stores the reply to `approve`, and says what follows from it. With neither an answer nor an
 * order, it reads the answer at the terminal. */
MUST_USE enum status gap_question_reply(const struct dir *work, const struct gap *gap,
                                        enum gap_answer answer, enum gap_order order,
                                        struct fault *fault);
/* These say how to answer for the open gaps of one running election, or of all. With skips_asked,
 * those that hold the count are left out. */
void gap_question_advise_on(const struct dir *home, uint64_t id, bool skips_asked);
void gap_question_advise(const struct dir *home);

#endif
