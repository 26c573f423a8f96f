/*
 * abbreviation.c: the long options of every released command, in the order of their release.
 */
#include "common/base/abbreviation.h"

#include <stdio.h>
#include <string.h>

/* "|" separates the options that each release added.  Extend this table when making a release;
 * tests/compat/test_options compares it with what the releases offered. */
static const struct {
	const char *command, *options;
} RELEASED[] = {
	{ "kalpis start", "help home stick window" },
	{ "kalpis-host api", "help home hosted" },
	{ "kalpis-host chair", "help home hosted" },
	{ "kalpis-host mailer", "help home hosted" },
	{ "kalpis-host meeting",
	  "address agenda help home listen plain rehearse | phone-trustees trustee-page" },
	{ "kalpis-host online", "config help home json rehearse yes | hosted now" },
	{ "kalpis-join exchange", "help" },
	{ "kalpis-join join", "address help home plain spare valid | nearby" },
	{ "kalpis-join new", "address again definition help home rehearse spare valid | plain" },
	{ "kalpis-join pairing", "help" },
	{ "kalpis-join service", "help" },
	{ "kalpis-join status", "help home | json" },
	{ "kalpis-server approve", "help home no yes" },
	{ "kalpis-server backup", "help home watch | list | new-key" },
	{ "kalpis-server block", "help home lift" },
	{ "kalpis-server bounce", "help home" },
	{ "kalpis-server election", "help home reason yes" },
	{ "kalpis-server fetch", "help home" },
	{ "kalpis-server move", "help home" },
	{ "kalpis-server partner", "help home" },
	{ "kalpis-server provider",
	  "acr algorithm assigned auth ca claim client-id domains example help home issuer key "
	  "key-id label new-secret no-test organisers parameters pattern pkce profile remove require "
	  "scope | case" },
	{ "kalpis-server proxy", "help home" },
	{ "kalpis-server recover", "check help home overrule port yes | rolled-back | keep" },
	{ "kalpis-server restore", "help home port | at database election list yes | undo" },
	{ "kalpis-server serve", "help home no-web run" },
	{ "kalpis-server setup", "config help home | proxy | bounces | names" },
	{ "kalpis-server status", "help home" },
	{ "kalpis-server token", "days help home revoke" },
	{ "kalpis-server web", "help home run" },
	{ "tally-officer change-card",
	  "archive card envelope fingerprint help issued key old out passphrase-file reason reserve "
	  "| style" },
	{ "tally-officer check", "help" },
	{ "tally-officer check-in", "help manifest" },
	{ "tally-officer check-voters",
	  "district-column encoding help manifest number-column out same-notes sheet style-column "
	  "weight-column | keep leave-out | heading-row" },
	{ "tally-officer correct-roll",
	  "archive district-column encoding fingerprint help issued key number-column out "
	  "passphrase-file same-notes sheet style-column voters weight-column | keep leave-out | "
	  "heading-row" },
	{ "tally-officer decide",
	  "archive contest fingerprint help key kind option out passphrase-file | move-up" },
	{ "tally-officer define", "help out" },
	{ "tally-officer device", "archive fingerprint help key keys kiosk label out passphrase-file" },
	{ "tally-officer enrol",
	  "archive fingerprint help key out passphrase-file voters | district-column encoding "
	  "number-column one-file reserve same-notes sheet style-column weight-column | codes keep "
	  "leave-out | heading-row" },
	{ "tally-officer form", "help out" },
	{ "tally-officer genesis", "help manifest out" },
	{ "tally-officer here", "help home plain rehearse" },
	{ "tally-officer import",
	  "belenios help language officer out registrar suite threshold | administrator "
	  "ballot-definition credential-authority" },
	{ "tally-officer joined", "definition help member registrar rehearse spare" },
	{ "tally-officer keygen", "help key name out passphrase-file role" },
	{ "tally-officer mail",
	  "archive card cards code-apart encoding envelope from help issued journal manifest "
	  "number-column per-minute remind same-addresses sample sendmail sheet voters | heading-row" },
	{ "tally-officer new", "form help out | kinds" },
	{ "tally-officer notice",
	  "archive contest fingerprint help key kind option out passphrase-file" },
	{ "tally-officer print-ballots", "help letter out" },
	{ "tally-officer print-cards", "cards help letter out" },
	{ "tally-officer print-ceremony", "archive fingerprint help letter out" },
	{ "tally-officer print-poster", "help letter out" },
	{ "tally-officer print-ready", "archive fingerprint help letter out" },
	{ "tally-officer print-shop",
	  "addresses cards codes encoding help letter manifest number-column sheet voters | "
	  "heading-row" },
	{ "tally-officer propose",
	  "archive combine fingerprint help out | closes key minutes passphrase-file reason "
	  "successor | trustees | deadline" },
	{ "tally-officer report",
	  "about archive category evidence fingerprint help key kiosk out passphrase-file role text "
	  "transaction | attach" },
	{ "tally-officer stick", "belenios definition help home rehearse spare stick | person" },
	{ "tally-server backup", "config help out" },
	{ "tally-server doctor", "config help" },
	{ "tally-server export", "config help out replace tlog" },
	{ "tally-server joined", "help member stop" },
	{ "tally-server keygen", "help out passphrase-file" },
	{ "tally-server repair", "archive help import" },
	{ "tally-server restore", "config from help" },
	{ "tally-server run", "config help passphrase-file | first-start" },
	{ "tally-server status", "config help json" },
	{ "tally-server stick", "help home stay stick | person" },
	{ "tally-server submit", "config help passphrase-file wait | unless-stalled" },
	{ "tally-signer run", "help key log memory passphrase-file" },
	{ "tally-trustee approve", "archive fingerprint help key out passphrase-file yes" },
	{ "tally-trustee auto",
	  "archive fingerprint help key manifest meeting offer out passphrase-file proposal request "
	  "| strict-minimum" },
	{ "tally-trustee card", "address help key name node out passphrase-file" },
	{ "tally-trustee ceremony", "archive fingerprint help key out passphrase-file yes" },
	{ "tally-trustee check-key", "archive fingerprint help key passphrase-file" },
	{ "tally-trustee decrypt", "archive fingerprint help key out passphrase-file yes" },
	{ "tally-trustee inspect", "fingerprint help" },
	{ "tally-trustee joined", "first-key help member more spare" },
	{ "tally-trustee keygen", "help key passphrase-file suite" },
	{ "tally-trustee precheck", "help" },
	{ "tally-trustee report",
	  "about archive category evidence fingerprint help key kiosk out passphrase-file text "
	  "transaction yes | attach" },
	{ "tally-trustee sign-genesis", "fingerprint help key manifest out passphrase-file yes" },
	{ "tally-trustee stick", "help home spare stay stick | person" },
	{ "tally-trustee tasks", "folder help key" },
	{ "voter-client close", "config help wait" },
	{ "voter-client events", "config help" },
	{ "voter-client joined", "help member plain" },
	{ "voter-client keygen", "help out passphrase-file" },
	{ "voter-client pin", "card help out passphrase-file" },
	{ "voter-client printer", "config device devices help home" },
	{ "voter-client serve", "config help once plain | facts patience | day | next | practice" },
	{ "voter-client stick", "help home plain stick | person" },
	{ "voter-client tests", "config help out" },
	{ "voter-client unlock", "help" },
	{ "voter-client voice", "config help" },
	{ "voter-client vote", "audio fingerprint help plain receipt station" },
	{ "voter-follow export", "dir help out replace" },
	{ "voter-follow watch",
	  "archive dir fingerprint help interval json manifest node once timeout until-end | publish"
	  " | hall trial" },
	{ "voter-gateway keygen", "help out passphrase-file" },
	{ "voter-gateway page", "help out" },
	{ "voter-gateway serve", "config help" },
	{ "voter-observer attach", "help out" },
	{ "voter-observer card", "code help" },
	{ "voter-observer chain", "block fingerprint help json" },
	{ "voter-observer compare", "fingerprint help" },
	{ "voter-observer count",
	  "help json reopen rule seats | after-id alias best blank candidate columns duplicates equal "
	  "ignore no-further-places question repeated sheet weight | old-reopen-rule" },
	{ "voter-observer evidence", "archive fingerprint help json" },
	{ "voter-observer export", "belenios fingerprint help jobs replace" },
	{ "voter-observer find", "archive fingerprint help" },
	{ "voter-observer history", "fingerprint help" },
	{ "voter-observer publish",
	  "fingerprint help replace | link | one-operator trustee-page | meeting unreached | "
	  "no-documents stated | colour logo | embed" },
	{ "voter-observer receipt", "archive fingerprint help tlog-proof | counted-proof" },
	{ "voter-observer results", "fingerprint format help language out | contest" },
	{ "voter-observer serve", "fingerprint help port" },
	{ "voter-observer sheet", "fingerprint help language letter link out | meeting | stated" },
	{ "voter-observer tested", "archive fingerprint help | evidence | card" },
	{ "voter-observer unused", "codes fingerprint help" },
	{ "voter-observer verify", "fingerprint gamma help jobs json | fingerprints | compare-rules" },
};

static const char *options_of(const char *command)
{
	for (size_t i = 0; i < sizeof(RELEASED) / sizeof(RELEASED[0]); i++)
		if (strcmp(RELEASED[i].command, command) == 0)
			return RELEASED[i].options;
	return "";
}

bool abbreviation_expand(char *out, size_t size, const char *command, const char *typed, size_t len)
{
	const char *at = options_of(command);
	unsigned int matches = 0;

	/* Stop after the first release that has a matching option. */
	while (len > 0 && *at != '\0' && !(*at == '|' && matches > 0)) {
		size_t name_len = strcspn(at, " ");

		if (*at != '|' && len <= name_len && strncmp(at, typed, len) == 0) {
			(void)snprintf(out, size, "%.*s", (int)name_len, at);
			matches++;
		}
		at += name_len + (at[name_len] == ' ');
	}
	return matches == 1;
}
