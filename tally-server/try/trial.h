/*
 * trial.h: the rehearsal of `kalpis try`. This process shows the live view, and runs the nodes and
 * kiosks. A child process runs the conductor (conducting.h).
 *
 * Invariant: what the view says of the election comes from the nodes, as for any observer.
 */
#ifndef KALPIS_TRY_TRIAL_H
#define KALPIS_TRY_TRIAL_H

#include "common/define/credential.h"
#include "common/view/dashboard.h"
#include "common/view/public_page.h"
#include "common/view/relay.h"
#include "tally-server/hosted/election/base/layout.h"
#include "tally-server/officer/register/voters.h"

#include <sys/types.h>

enum { TRIAL_TRUSTEES = 4, TRIAL_THRESHOLD = 3, TRIAL_VOTERS_MAX = 10000 };
enum trial_kiosk { KIOSK_USER, KIOSK_SIMULATED, TRIAL_KIOSKS };

/* In the working folder. */
#define TRIAL_KIOSK_SETTINGS "kiosk-%d.ini"
#define TRIAL_RECEIPTS       "receipts-%d"
#define TRIAL_VERDICT        "verification.txt"
#define TRIAL_VOTES          "simulated-votes.tsv"

struct trial_voter {
	char name[VOTERS_NAME_BYTES];
	char code[CREDENTIAL_CODE_TEXT];
	uint16_t style;
	uint32_t weight;
	uint32_t place;               /* on the roll */
	bool is_used;                 /* a ballot was cast, though it may not be in a block yet */
	bool is_awaited;              /* the user cast it, and it is not in a block yet */
};

struct trial {
	struct dir work;              /* temporary */
	struct dir out;               /* keeps the archive and the result page */
	struct trial_voter *voter;
	unsigned int voters;
	unsigned int weight_decimals;
	bool has_codes;

	struct trial_control *control;
	pid_t conductor, node[TRIAL_TRUSTEES];
	uint64_t started_ms[TRIAL_TRUSTEES];
	struct relay relay;
	struct dashboard view;
	struct public_page page;
	char page_url[PUBLIC_PAGE_URL_BYTES];   /* "" unless the page runs */

	struct {
		bool is_on, is_fast;
		pid_t kiosk;
		int input;
		struct trial_voter *waiting;   /* the last voter, until their ballot is in a block */
		uint64_t next_ms;
	} simulation;

	struct trial_voter *offered;  /* whose card is on the screen */
	unsigned int user_votes;      /* view.own_ballots of them are in a block */
	unsigned int lookups;         /* how often `b` was pressed */
	uint8_t own_ballot[TRIAL_VOTERS_MAX][BALLOT_PREFIX_BYTES];
	char audited[BALLOT_TRACKER_TEXT];   /* the number of the user's last test ballot, or "" */
	bool has_killed, has_restarted, wants_close, is_done;
	int last_key;
	const char *notice;           /* replaces the advice until the next key */
};

/* Holds the election that trial_set_up has defined, until the user quits. Every process that it
 * started has ended when it returns. */
MUST_USE enum status trial_run(struct trial *t, struct fault *fault);

#endif
