/*
 * cmd_report.c: officer and registrar report: evidence, a complaint, an incident.
 *
 * Invariant: nothing is written that the chain in the archive would not take.
 */
#include "tally-server/officer/officer.h"

#include "common/office/report_make.h"

#include <stdio.h>
#include <string.h>

/* Whose key it is, by the manifest. */
static enum status find_self(struct report_party *by, const struct audit *a,
                             const uint8_t key[static SIGN_KEY_BYTES], struct fault *fault)
{
	*by = (struct report_party){ .role = PARTY_OFFICER };
	if (memcmp(key, a->manifest->officer->sign_key, SIGN_KEY_BYTES) == 0)
		return ST_OK;
	by->role = PARTY_REGISTRAR;
	if (memcmp(key, a->manifest->registrar->sign_key, SIGN_KEY_BYTES) == 0)
		return ST_OK;
	return fault_set(fault, ST_KEY, "%s belongs to neither the officer nor the registrar of this "
	                 "election",
	                 opt.key);
}

static enum status open_key(struct keyfile **out, struct fault *fault)
{
	bool is_registrar = opt.role != NULL && strcmp(opt.role, "registrar") == 0;

	if (!is_registrar && opt.role != NULL && strcmp(opt.role, "officer") != 0)
		return fault_set(fault, ST_USAGE, "--role must be officer or registrar");
	return office_key(out, opt.key, is_registrar ? KEYFILE_REGISTRAR : KEYFILE_OFFICER,
	                  opt.passphrase_file, fault);
}

static enum status report(const struct audit *a, struct fault *fault)
{
	struct sign_secret secret;
	struct report_party by;
	struct keyfile *k;
	struct report_made made = { .wire = NULL };
	uint8_t key[SIGN_KEY_BYTES];
	enum status st = open_key(&k, fault);

	if (st != ST_OK)
		return st;
	sign_from_seed(&secret, key, k->sign_seed);
	office_forget(k);
	if ((st = find_self(&by, a, key, fault)) == ST_OK &&
	    (st = report_draft(&made, &by, &opt.report, a, fault)) == ST_OK) {
		report_show(&made, a);
		st = report_finish(&made, &secret, a, opt.out, fault);
	}
	if (st == ST_OK && made.has_words)
		printf("words=%s.words\n", opt.out);
	if (st == ST_OK) {
		printf("transaction=%s\n", opt.out);
		cli_say(
			"Next: if it is correct, submit it on a node: tally-server submit --config node.ini %s",
			opt.out);
	}
	sign_secret_wipe(&secret);
	report_free(&made);
	return st;
}

int run_report(void)
{
	return with_election(report);
}
