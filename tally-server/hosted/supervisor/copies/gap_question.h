/*
 * gap_question.h: the operator's one question about a gap: did any machine take ballots between
 * these times (docs/spec/server-copies.md §3)?
 */
#ifndef KALPIS_COPIES_GAP_QUESTION_H
#define KALPIS_COPIES_GAP_QUESTION_H

#include "common/office/auto_record.h"
#include "tally-server/hosted/election/backup/gaps.h"

/* Reads the gaps for which an answer can still change what election `id` says. */
void gap_question_read(struct gaps *out, const struct dir *home, uint64_t id);
/* Writes the question about one of them, for a mail or the terminal. */
void gap_question_describe(struct auto_question *out, const struct dir *home, uint64_t id,
                           const struct gap *gap);
/* Asks at the terminal about the time since from_min. ST_DENIED: there was no answer. */
MUST_USE enum status gap_question_ask_since(enum gap_answer *out, uint64_t from_min,
                                            struct fault *fault);
/* Stores the reply to `approve` in every record that has this gap, has the results published again,
 * and says what follows. With neither an answer nor an order, it asks at the terminal. */
MUST_USE enum status gap_question_reply(const struct dir *home, const struct gap *asked,
                                        enum gap_answer answer, enum gap_order order,
                                        struct fault *fault);
/* These say how to answer for the open gaps of one started election, or of all. */
void gap_question_advise_on(const struct dir *home, uint64_t id);
void gap_question_advise(const struct dir *home);

#endif
