/*
 * online.h: an election that one server conducts by itself (docs/spec/online.md). `kalpis server`
 * starts it. One without `hosted` was stored by `kalpis online`, which can only finish it.
 *
 * The service keeps no essential state in memory: each step looks at the files, the chain and the
 * clock, does what is due, and may be repeated. The organiser's commands only write files for the
 * service to act on.
 *
 * Invariant: a process that changes the work folder holds the lock of home_lock.
 */
#ifndef KALPIS_HOST_ONLINE_H
#define KALPIS_HOST_ONLINE_H

#include "common/audit/audit.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/desk/talk.h"
#include "common/office/due.h"
#include "common/words/date.h"
#include "tally-server/hosted/election/conductor/conductor.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/conductor/officials.h"
#include "tally-server/hosted/election/conductor/proposals.h"
#include "tally-server/hosted/election/host.h"
#include "tally-server/hosted/election/hosted.h"
#include "tally-server/hosted/election/online/backup.h"
#include "tally-server/hosted/election/online/mail/outbox.h"
#include "tally-server/hosted/election/partners/offer.h"
#include "tally-server/hosted/election/problems.h"
#include "tally-server/hosted/election/state/files.h"
#include "tally-server/hosted/election/system/home.h"
#include "tally-server/hosted/election/system/tools.h"
#include "tally-server/hosted/election/system/zone.h"
#include "tally-server/officer/form/form.h"
#include "tally-server/officer/mail/message.h"

#include <stdio.h>

enum { ONLINE_TRUSTEES_MIN = 3, ONLINE_TRUSTEES_MAX = 7 };
enum { ONLINE_GATEWAY = 1 };   /* the device number; a partner adds its index */
enum { HOUR_MIN = 60, DAY_MIN = 24 * HOUR_MIN };   /* in minutes */
enum { ONLINE_KEEP_DAYS = 30, ONLINE_NOTICE_DAYS = 7 };   /* data retention; notice of deletion */
enum { ONLINE_HELD = INT32_MAX }; /* in STATE_RUN_OFF_HOLD: the end is not known yet */
enum { ONLINE_TEXT = DIR_TEXT, ONLINE_FILES_MAX = 1 << 20 };   /* bytes; entries in a listing */
enum { ONLINE_MESSAGE_BYTES = 2000, ONLINE_MESSAGE_LINES = 40 };

/* The election's settings. MINIMUM: votes for a result; PAGE: the trustees' page. */
enum answer {
	ANSWER_PORT, ANSWER_ADDRESS, ANSWER_FROM, ANSWER_SENDMAIL, ANSWER_MAIL_SERVER, ANSWER_MAIL_USER,
	ANSWER_MAIL_PASSWORD, ANSWER_PER_MINUTE, ANSWER_PER_HOUR, ANSWER_PER_DAY, ANSWER_ORGANISER,
	ANSWER_ORGANISATION, ANSWER_MINIMUM, ANSWER_ZONE, ANSWER_OPENS, ANSWER_CLOSES,
	ANSWER_KEY_HOLDERS, ANSWER_PARTNERS,
	ANSWER_TRUSTEE_1, ANSWER_TRUSTEE_2, ANSWER_TRUSTEE_3, ANSWER_TRUSTEE_4,
	ANSWER_TRUSTEE_5, ANSWER_TRUSTEE_6, ANSWER_TRUSTEE_7, ANSWER_PAGE,
	ANSWER_RECOVERY_KEY, ANSWER_BACKUP_PORT, ANSWER_BACKUP,
	ANSWERS
};

struct partners;

struct online {
	struct election_dir dir;
	struct dir from;                     /* the directory in which the command was run */
	bool is_system;                      /* the installed service, with Caddy and systemd */
	bool is_asking;                      /* somebody answers at the terminal */
	bool is_test;                        /* dir.work is that of a test ballot (test_ballot.h) */
	struct hosted *hosted;               /* NULL unless `kalpis server` runs the election */
	char answer[ANSWERS][TALK_LINE];
	bool is_saved[ANSWERS];              /* otherwise the answer is "" */
	const char *damaged;                 /* the name of an invalid saved answer, or NULL */
	char title[TALK_LINE];
	char language[16];
	char message[ONLINE_MESSAGE_BYTES + 1];

	/* Only with partners, once home has made the offer; otherwise offer.count is 0. */
	struct offer offer;
	unsigned int own;                    /* this server's index in the offer; 0: it is home */
	struct partners *partners;           /* the service's state (partners.h), or NULL */
	bool are_keys_lost;                  /* awaited_are_keys_lost, as of step_awaited */

	/* Only for a draft. */
	struct form *form;
	struct {
		uint32_t until;                  /* the end of typing; 0: there are no paper ballots */
		uint32_t limit;                  /* 0: as many as there can be members */
	} paper;
	uint32_t late_members;               /* how many may be added; 0: the usual number */

	pid_t gateway;                       /* 0: not running */
	struct conductor conductor;
	enum status (*order_steps)(struct online *o, struct fault *fault);   /* see orders/order.h */

	bool has_page;                       /* this process has published trustee.html */
	uint64_t turnout_height;             /* chain height when the turnout was last written */
	bool needs_backup;
	uint64_t next_backup_ms;
	struct fault backup_fault;           /* the error of the last backup attempt */
	struct outbox outbox;
	struct problems problems;            /* see watch.c */
	uint64_t node_asked;                 /* Unix minute of the node's last health check */
	struct fault problem;                /* of the first step that failed in the last round */
	uint64_t problem_since;              /* in minutes since 1970; 0: there is no problem */
};

typedef enum status online_step(struct online *o, struct fault *fault);

/* --- online.c --------------------------------------------------------------------------------- */

/* Opens a hosted election without the mail password, and loads its answers.  Call online_free
 * afterwards, also after a failure. */
MUST_USE enum status online_open(struct online **out, const char *home, const char *hosted_folder,
                                 struct fault *fault);
/* Reads the operator's settings from `folder` into o->hosted. They replace the corresponding
 * answers at the next answers_load. */
MUST_USE enum status online_use_hosted(struct online *o, const char *folder, bool needs_password,
                                       struct fault *fault);
void online_free(struct online *o);
/* Stops the nodes, and frees the verified chain that is in memory. */
void online_stop_nodes(struct online *o);

/* Is the election's address plain HTTP? Such an election is always marked as a rehearsal. */
bool online_is_rehearsal(const struct online *o);
/* Returns true if the trustees are people, and false if servers hold the keys. */
bool online_has_people(const struct online *o);
/* Returns true if several servers hold the keys (docs/spec/partners.md). */
bool online_has_partners(const struct online *o);
/* With partners: writes the host of this server, counted from 0, or "" if there is none. */
void online_server_host(char out[static OFFER_ORIGIN], const struct online *o, unsigned int server);
unsigned int online_trustees(const struct online *o);   /* returns their number */
/* Returns how many trustees are needed to approve a step or to count: a majority of them, or
 * all three servers of an election with two partners. */
unsigned int online_threshold(const struct online *o);
uint64_t online_things(const struct online *o);   /* as in struct stated */
uint64_t online_doubted(const struct online *o);  /* the same */
/* Formats a time, given in minutes since 1970, in the election's time zone. */
void online_format_time(char out[static CLOCK_TEXT_BYTES], const struct online *o,
                        uint64_t minutes);
/* The same in words, in the election's language, for whatever members read. */
void online_time_in_words(char out[static WORDS_MOMENT], const struct online *o, uint64_t minutes);
/* Returns true, with a warning, if the closing date is so far away that it may be mistyped. */
bool online_closes_far_ahead(const struct online *o, struct fault *warning);
/* Returns the translation of `console` for a hosted election, and of `terminal` otherwise. */
__attribute__((format_arg(2)))
const char *online_advice(const struct online *o, const char *terminal, const char *console);
/* Quotes the organiser's personal message with "> " before each line, so that it cannot pass for
 * the server's own text. An empty message gives "". */
void online_quote(char out[static ONLINE_TEXT], const char *message);
/* Verifies the last export of the chain, which may be slow.  Call audit_free in any case. */
MUST_USE enum status online_verify(struct audit *out, const struct online *o, struct fault *fault);

/* --- answers.c: the organiser's settings ------------------------------------------------------ */

typedef enum status answer_check(struct online *o, enum answer which, struct fault *fault);

struct question {
	const char *key;                     /* the setting's name */
	const char *usual;                   /* the default; NULL: an answer is required */
	const char *text;                    /* the prompt of `kalpis online mail`, or NULL */
	answer_check *check;                 /* may normalise o->answer, and has no other effect */
};
extern const struct question QUESTIONS[ANSWERS];

/* Loads the saved answers. The service's user can write them, so any that reaches a configuration
 * file, a command line or the terminal is checked again. An invalid answer is not loaded, and sets
 * o->damaged. */
void answers_load(struct online *o);
online_step step_answers;   /* fails if a saved setting is invalid */
/* On a server, does this setting come from the operator, and not from the draft? */
bool answer_is_operators(enum answer which);
/* Checks an answer, and sets o->answer[which] if it is valid.  In a hosted election it refuses
 * whatever the operator decides. */
MUST_USE enum status answer_try(struct online *o, enum answer which, const char *value,
                                struct fault *fault);
/* Saves o->answer[which] as it is. */
MUST_USE enum status answer_save(struct online *o, enum answer which, struct fault *fault);
/* Checks the organiser's personal message, which may be empty and may have several lines. */
MUST_USE enum status answer_check_message(const char *text, struct fault *fault);
/* Parses a time in the election's zone.  Refuses one that daylight saving skips or repeats. */
MUST_USE enum status answer_moment(const struct online *o, uint32_t *minutes, const char *text,
                                   struct fault *fault);
/* The opening or closing time in minutes since 1970; 0: it is empty or invalid. */
uint32_t answer_time(const struct online *o, enum answer which);
/* Splits a trustee's setting, such as "Ruth Okafor <ruth@example.org>", into name and address.
 * trustee counts from 0. Returns false if the setting is malformed, or if servers hold the
 * keys; in the latter case `name` still receives a generated name. */
bool answer_trustee(const struct online *o, unsigned int trustee, char name[static TALK_LINE],
                    char address[static MAIL_ADDRESS_BYTES]);

/* --- web.c: the gateway ----------------------------------------------------------------------- */

MUST_USE enum status web_configure(struct online *o, struct fault *fault);

/* --- schedule.c ------------------------------------------------------------------------------- */

struct facts online_facts(const struct online *o);
enum online_phase online_phase(const struct online *o);
enum task online_task(const struct online *o, unsigned int trustee);
bool online_awaits(const struct online *o, unsigned int trustee);   /* is there a task to do? */
/* Returns true if the closing time passed before voting could open. */
bool online_has_lapsed(const struct online *o);
/* Returns true once the current problem has lasted a few minutes. Most problems, such as nodes that
 * are still starting, go away sooner. */
bool online_problem_lasts(const struct online *o);
/* When voting closes for members, with any extension, in minutes since 1970; 0: never.  Tellers may
 * type paper ballots for longer, and the phase stays ONLINE_OPEN until then. */
uint64_t online_closes(const struct online *o);
/* The times of the automatic reminders, none of which is at night in `zone`. Returns how many. */
size_t schedule_reminders(uint64_t out[static 2], const char *zone, uint64_t opens,
                          uint64_t closes);

/* How long the trustees have to approve a request of the organiser. */
enum { PROPOSE_REQUEST_MIN = 3 * DAY_MIN };   /* minutes */
enum { PROPOSE_LATE_LIST_TURN_MIN = 7 * DAY_MIN };   /* minutes; see schedule_is_late_lists_turn */
/* Is a gateway's list of late ballots proposed this week, or `end`?  Weeks count from `since`. */
bool schedule_is_late_lists_turn(uint64_t since);

#endif
