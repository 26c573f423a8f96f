/*
 * kiosk.h: what the commands of voter-client share.
 */
#ifndef KALPIS_KIOSK_KIOSK_H
#define KALPIS_KIOSK_KIOSK_H

#include "common/base/cli.h"
#include "common/base/passphrase.h"
#include "common/desk/workflow.h"

#include <signal.h>

struct kiosk_options {
	const char *config;
	const char *out;
	const char *passphrase_file;
	const char *card;        /* a printer */
	const char *devices;     /* the folder of device files; NULL: the usual one */
	const char *facts;
	const char *practice;
	const char *link;
	const char *fingerprint;
	bool is_station;
	bool has_audio;
	bool plain;
	bool once;
	bool next;
	uint64_t patience_s;
	bool speaks;             /* to a poll worker, and to no program */
	bool day;                /* serve until the polls close, then close */
	uint64_t wait_s;
	struct workflow_options flow;
	const char *member;
	const char *place; /* the machine's name in the guided workflow, or NULL */
};
extern struct kiosk_options kiosk_opt;

/* Set by SIGTERM, SIGINT and SIGHUP once kiosk_signals was called. */
extern volatile sig_atomic_t kiosk_stop;
void kiosk_signals(void);
/* Opens the full screen, or line mode with --plain. */
struct face;
MUST_USE enum status kiosk_open_face(struct face *face, struct fault *fault);

int run_serve(void);
int run_vote(void);
int run_stick(void);
int run_joined(void);
/* Under `kalpis join`, sends this kiosk's late report to the trustees. */
bool joined_send_report(const uint8_t *report, size_t len, unsigned int kiosk);
int run_keygen(void);
int run_voice(void);
int run_tests(void);
int run_close(void);
int run_pin(void);
/* Asks twice for a new staff PIN, and refuses a weak one. */
MUST_USE enum status kiosk_ask_pin(struct passphrase *pin, struct fault *fault);
int run_unlock(void);
int run_printer(void);
int run_events(void);

#endif
