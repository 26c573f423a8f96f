/*
 * alerts.h: mails lasting problems to the operator and to organisers.
 *
 * The mail goes straight to the mail server, so it needs neither the disk nor the election's
 * service.
 */
#ifndef KALPIS_SUPERVISOR_ALERTS_H
#define KALPIS_SUPERVISOR_ALERTS_H

#include "tally-server/hosted/election/problems.h"
#include "tally-server/hosted/supervisor/settings.h"

/* What one audience has been told. Times are minutes since 1970. All zeros at first. */
struct alerts {
	uint64_t told[PROBLEM_KINDS];   /* when each problem was last mailed */
	uint64_t failed;                /* when sending last failed */
};

struct alerts_audience {
	const char *addresses;   /* separated by spaces */
	const char *language;
	const char *election;    /* its name; NULL: the problems are the server's own */
	uint64_t id;             /* the election's */
	bool is_operator;
};

/* Sends one mail with the problems that are due, if any. A problem is due after five minutes, and
 * then daily. One that comes and goes is mailed at most once an hour. Problems that are almost due
 * join the same mail. */
void alerts_send(struct alerts *a, const struct settings *s, const struct alerts_audience *to,
                 const struct problems *list, uint64_t now);

#endif
