/*
 * questions.h: writes server.ini, from a dialogue or from a file, once the ports, domain, mail and
 * backups have been tested. The backups' encryption key from an earlier setup is kept, unless the
 * given file has a key of its own.
 */
#ifndef KALPIS_OPERATOR_QUESTIONS_H
#define KALPIS_OPERATOR_QUESTIONS_H

#include "tally-server/hosted/election/base/dir.h"

struct questions_request {
	const struct dir *home;
	bool is_installed;   /* as a system service */
	const char *path;    /* a file like server.ini; NULL: ask, and offer the current settings */
	const char *proxy;   /* unless NULL, it replaces `kind` under [proxy] */
	const char *names;   /* likewise for `names` under [server] */
};

/* With a file, it prints any new recovery key. */
MUST_USE enum status questions_answer(const struct questions_request *request, bool *has_new_key,
                                      struct fault *fault);
bool questions_has_elections(const struct dir *home);
/* Asks only for the settings under [bounces], and tests them. */
MUST_USE enum status questions_ask_bounces(const struct dir *home, struct fault *fault);
/* Changes only the recovery key. At a terminal, the operator must type the new one back. */
MUST_USE enum status questions_replace_key(const struct dir *home, struct fault *fault);

#endif
