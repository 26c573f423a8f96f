/*
 * cmd_enrol.c: the registrar makes credentials, printable cards and the roll.
 */
#include "tally-server/officer/cards/folder.h"
#include "tally-server/officer/officer.h"

#include "common/audit/dialect_record.h"
#include "common/office/ready.h"

#include <stdio.h>

enum status tell_roll(const struct roll *roll, struct fault *fault)
{
	struct ready r;
	enum status st = ready_make_roll(&r, roll);

	if (st == ST_OK)
		ready_print(&r);
	else
		(void)fault_set(fault, st, "not enough memory");
	ready_free(&r);
	return st;
}

static enum status say_roll(const struct manifest *m, const struct roll *roll, struct fault *fault)
{
	enum status st = tell_roll(roll, fault);

	printf("voters=%u\nweight_sum=%llu\n", roll_voters(roll),
	       (unsigned long long)roll_voters_weight(roll));
	if (roll->vacant > 0)
		printf("vacant=%u\n", roll->vacant);
	if (manifest_is_belenios(m) && roll->count > dialect_voters_max())
		printf("note: with more than %u voters this election cannot be exported for "
		       "belenios-tool\n", dialect_voters_max());
	return st;
}

static void say_next(void)
{
	if (opt.reserves > 0) {
		printf("reserve=%s/" FOLDER_RESERVE "\n", opt.out);
		cli_say("Next: seal each reserve card in an envelope and write its number on the outside;\n"
		        "      to replace a lost card with one, use tally-officer change-card");
	}
	if (opt.voters != NULL) {
		printf("cards=%s/cards%s\n", opt.out, opt.is_one_file ? "/" FOLDER_ALL : "");
		cli_say("Next: print and hand out the cards, and submit the roll on a node:\n"
		        "      tally-server submit --config node.ini %s/roll-*.tx",
		        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out));
	}
}

static enum status enrol(const struct audit *a, struct fault *fault)
{
	const struct election *e = a->election;
	const struct enrol_request request = {
		.out = opt.out, .list_name = opt.voters, .codes = opt.codes, .reserves = opt.reserves,
		.is_one_file = opt.is_one_file, .shows_progress = true,
	};
	struct voters voters = { 0 };
	struct keyfile *k = NULL;
	struct roll *roll = NULL;
	enum status st = enrol_check(e, &request, fault);

	if (st == ST_OK && opt.voters != NULL)
		st = read_register(&voters, election_manifest(e), fault);
	if (st == ST_OK && opt.voters != NULL)
		st = check_whole_list(&voters, election_manifest(e), fault);
	if (st == ST_OK &&
	    (st = office_key(&k, opt.key, KEYFILE_REGISTRAR, opt.passphrase_file, fault)) == ST_OK)
		st = enrol_make(&roll, e, &request, &voters, k, fault);
	if (st == ST_OK && roll != NULL)
		st = say_roll(election_manifest(e), roll, fault);
	if (st == ST_OK)
		say_next();
	roll_free(roll);
	voters_free(&voters);
	office_forget(k);
	return st;
}

int run_enrol(void)
{
	struct fault fault = { 0 };

	if (opt.voters != NULL || opt.reserves > 0)
		return with_election(enrol);
	(void)fault_set(&fault, ST_USAGE, "no voters were given");
	fault_next(&fault, "Give the list of voters with --voters, or a number of reserve cards "
	                   "with --reserve.");
	return cli_misuse(&fault);
}
