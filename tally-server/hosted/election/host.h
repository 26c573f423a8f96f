/*
 * host.h: the commands of kalpis-host, which runs a whole election on one machine.
 *
 * Unlike the offline tools, it starts nodes and uses the network, and its operator holds the keys
 * of several roles (threat-model.md).
 */
#ifndef KALPIS_HOST_HOST_H
#define KALPIS_HOST_HOST_H

#include <stdbool.h>

struct host_options {
	const char *home;    /* NULL: the user's data folder */
	bool rehearse;       /* a practice run with made-up people */
	bool plain;      /* a meeting's simpler line-by-line dialogue, for scripts and screen readers */
	bool yes, json, now; /* ask nothing; print JSON; change a member's code at once */
	const char *config;  /* unless NULL, somebody wants `online` to set up an election */
	const char *hosted;  /* the folder of the operator's settings (hosted.h), or NULL */
	const char *words[4];   /* the action of `online` and its arguments, then NULL */
};
extern struct host_options host_opt;

/* Each of these runs a command, and returns the exit code. */
int run_meeting(void);
int run_online(void);
/* `api` answers the one request on standard input (api_request.h). */
int run_api(void);
/* `mailer` sends the mails about a draft's nominations. */
int run_mailer(void);

#endif
