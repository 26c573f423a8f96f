/*
 * auto_record.h: the files that automatic trustees keep beside their keys: when this server was
 * running, what they asked the operator, and the replies (docs/spec/auto-trustee.md §3 and §4).
 *
 * `folder` is the folder of the key files.
 */
#ifndef KALPIS_OFFICE_AUTO_RECORD_H
#define KALPIS_OFFICE_AUTO_RECORD_H

#include "common/office/auto_policy.h"

/* --- interruptions ---------------------------------------------------------------------------- */

/* The record of when this server was last running. All times are minutes since 1970. */
struct auto_clock {
	uint64_t now;                   /* stays at the minute in which `end` was first seen */
	uint64_t finish;                /* the election's finish time; 0 if not known yet */
	uint8_t end_block[32];          /* the id of the `end` block; zeros before `end` */
	uint64_t gap_from, gap_to;      /* from the first interruption to the last; gap_to 0: none */
	uint64_t signed_at;             /* when the manifest was signed; 0 if that is not recorded */
	uint64_t mix_step, mix_since;   /* the mixing's turn and step, and when they were first seen */
	uint64_t gaps;                  /* the number of interruptions */
};

/* Computes the new clock record from the previous one, `last`, and notes any interruption.  `seen`
 * holds the current time, the finish time, the `end` block and the mix step.  With is_strict, a gap
 * before the finish time is an interruption too. */
struct auto_clock auto_record_next(const struct auto_clock *last, const struct auto_clock *seen,
                                   bool is_strict);
/* Writes the first record, from the manifest that is signed at `now`, unless there is one. */
MUST_USE enum status auto_record_begin(const char *folder, const struct manifest *m, uint64_t now,
                                       struct fault *fault);
/* Records that the server is running at `now`. Call it at least once a minute. The clock file is
 * written only if the record has changed. */
MUST_USE enum status auto_record_tick(const char *folder, const struct election *e, uint64_t now,
                                      struct fault *fault);
/* Reads the clock record.  Returns false if it is missing or damaged. */
bool auto_record_clock(struct auto_clock *out, const char *folder);

/* --- questions for the operator --------------------------------------------------------------- */

enum { AUTO_ID_BYTES = 6, AUTO_ID_TEXT = 2 * AUTO_ID_BYTES + 1 };
/* Holds the longest notice in every language, two titles, and the sentences around them. */
enum { AUTO_QUESTION_TEXT = (LIMIT_LANGUAGES + 7) * LIMIT_TEXT_BYTES };

struct auto_question {
	char id[AUTO_ID_TEXT];
	char text[AUTO_QUESTION_TEXT];   /* paragraphs: the facts, and what an approval means */
};

/* Stores a question for the operator, replacing any earlier one.  A NULL q withdraws it. */
MUST_USE enum status auto_record_ask(const char *folder, const struct auto_question *q,
                                     struct fault *fault);
/* Reads the stored question, whether or not it has been answered. Returns false if there is
 * none. */
bool auto_record_question(struct auto_question *out, const char *folder);
/* Like auto_record_question, but also returns false if the question has been answered. */
bool auto_record_pending(struct auto_question *out, const char *folder);
/* Stores the operator's reply, replacing any earlier one.  ST_NOT_FOUND: id is not that of the last
 * question. */
MUST_USE enum status auto_record_answer(const char *folder, const char *id, bool is_approved,
                                        struct fault *fault);
enum auto_reply auto_record_reply(const char *folder, const char id[static AUTO_ID_TEXT]);

#endif
