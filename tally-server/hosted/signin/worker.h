/*
 * worker.h: `kalpis-signin worker`, which completes one sign-in (docs/spec/sign-in.md §2 and §4).
 *
 * It reads one envelope from standard input, and writes one to standard output. The request's head
 * comes from the supervisor: provider, rule (identifier.h), folder (code_store.h) and is_test. Its
 * body is JSON from the front: the callback's code, iss (if it had one), error and description, and
 * the attempt's nonce, verifier and began.
 *
 * The answer's body is JSON: outcome, and if known the account's name for the member to read. After
 * a success it also has the links and the code's fingerprint, `print`.
 *
 * Invariant: a worker logs nothing, and stores neither a token nor a claim, except in a test.
 */
#ifndef KALPIS_SIGNIN_WORKER_H
#define KALPIS_SIGNIN_WORKER_H

#include "crypto/status.h"

/* A sign-in takes up to four requests: the token, the keys twice, and UserInfo. */
enum { WORKER_REQUEST_MS = 15000, WORKER_TOTAL_MS = 4 * WORKER_REQUEST_MS + 5000 };
/* A lookup (github.h) starts requests for WORKER_BATCH_MS, and each may take as long again. */
enum { WORKER_BATCH_MS = 8000, WORKER_WAIT_MAX_S = 3660 };

/* In the folder of a test sign-in: the answer, with identifier, claims and detail. */
#define WORKER_TEST_RESULT "worker/result"

MUST_USE enum status worker_run(void);

#endif
