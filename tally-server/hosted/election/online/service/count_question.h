/*
 * count_question.h: after a restore without a record of counts, asks the people who hold the key
 * whether they have counted (docs/spec/server-backup.md, "One count only").
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_COUNT_QUESTION_H
#define KALPIS_HOST_ONLINE_SERVICE_COUNT_QUESTION_H

#include "tally-server/hosted/election/online/online.h"

/* Queues the mails that are due, and stores or withdraws the operator's question. It can be
 * repeated. Only for an election whose key people hold. */
MUST_USE enum status count_question_ask(const struct online *o, struct fault *fault);

#endif
