/*
 * cmd_export.c: export --belenios, the record of a Belenios election for belenios-tool.
 *
 * The archive is checked as by verify, and the record, once it is written, as any record of
 * Belenios is; only then does it get its name.
 *
 * Invariant: FILE is the old one, or a whole record of an archive that holds.
 */
#include "voter-client/observer/belenios/belenios.h"
#include "voter-client/observer/observer.h"

#include "common/audit/dialect_record.h"
#include "common/base/file.h"
#include "common/base/part.h"

#include <stdio.h>

struct export {
	struct part part;
	struct dialect_record record;
	struct audit chain;
	struct bel_audit check;
};

static enum status write_piece(void *ctx, const void *bytes, size_t len)
{
	return fwrite(bytes, 1, len, ctx) == len ? ST_OK : ST_IO;
}

static void take(void *ctx, const struct audit *a, const struct tx *tx, uint64_t height)
{
	(void)height;
	dialect_record_take(ctx, a->election, tx);
}

/* --- is there something to export? ----------------------------------------------------------- */

static enum status refuse_native(const struct manifest *m, struct fault *fault)
{
	char typed[CLI_TYPED_BYTES];

	(void)fault_set(fault, ST_STYLE, "%s is not a Belenios election: its suite is \"%s\"",
	                opt.archive,
	                group_name(m->suite));
	fault_why(fault, "Its ballots have proofs of another kind, which belenios-tool cannot read.");
	fault_next(fault, "Check it with: voter-observer verify %s", cli_typed(typed, opt.archive));
	return ST_STYLE;
}

static enum status refuse_early(const struct election *e, struct fault *fault)
{
	(void)fault_set(fault, ST_PHASE, "%s has no ballots to export yet; its phase is \"%s\"",
	                opt.archive, election_phase_name(election_phase(e)));
	fault_why(fault, "A Belenios record begins with the list of voters, which is not complete "
	          "until the polls open.");
	fault_next(fault, election_phase(e) == PHASE_FAILED ?
	           "Export the election that replaces it." :
	           FAULT_TEXT("Export it when the election is open."));
	return ST_PHASE;
}

static enum status judge_record(const struct export *x, struct fault *fault)
{
	char typed[CLI_TYPED_BYTES];
	enum status st = x->record.st;

	if (!manifest_is_belenios(x->chain.manifest))
		return refuse_native(x->chain.manifest, fault);
	if (st == ST_OK && !x->record.begun)
		return refuse_early(x->chain.election, fault);
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "the record cannot be written to %s: %s", opt.belenios,
	                fault_reason(st));
	if (st == ST_LIMIT) {
		fault_why(fault, "The list of voters (%u) is too long for programs that read Belenios "
		          "records.", dialect_voters_max());
		fault_next(fault, "Check the original archive instead: voter-observer verify %s",
		           cli_typed(typed, opt.archive));
	} else {
		fault_next(fault, "Check that the folder exists and that the disk is not full.");
	}
	return st;
}

/* --- the record, as anybody will see it ------------------------------------------------------ */

static enum status refuse_false(const struct bel_audit *a, struct fault *fault)
{
	(void)fault_set(fault, ST_INTERNAL, "the record fails the check \"%s\": %s",
	                bel_check_name(a->failed), a->detail);
	fault_why(fault, "The original archive is valid, so this is a bug in Kalpis.");
	fault_next(fault, "Keep %s and report the bug to the developers.", opt.archive);
	return ST_INTERNAL;
}

static enum status check_record(struct export *x, struct fault *fault)
{
	const struct election_params *p = election_params(x->chain.election);
	const struct bel_audit_options o = {
		.fingerprint = p->belenios->fingerprint,
		.clock_ns = observer_clock_ns,
		.threads = crew_threads(opt.jobs),
	};
	bool is_final = election_phase(x->chain.election) == PHASE_FINAL;
	FILE *f = fopen(x->part.temp, "rbe");
	struct tar_source src;
	enum status st = ST_IO;

	if (f != NULL && (st = tar_source_file(&src, fileno(f))) == ST_OK)
		st = bel_audit_run(&x->check, &src, &o);
	if (f != NULL)
		(void)fclose(f);
	params_unref(p);
	if (st != ST_OK)
		return fault_set(fault, st, "the record cannot be read again: %s", fault_reason(st));
	if (x->check.verdict == BEL_PROBLEM || is_final != (x->check.verdict == BEL_GOOD))
		return refuse_false(&x->check, fault);
	return ST_OK;
}

static enum status refuse_there(struct fault *fault, enum status st)
{
	(void)fault_set(fault, st, "%s cannot be written: %s", opt.belenios, fault_reason(st));
	fault_next(fault, st == ST_EXISTS ? "Choose another name, or use --replace." :
	           "Check that the folder exists and that the disk is not full.");
	return st;
}

static enum status export(struct export *x, struct fault *fault)
{
	uint8_t print[32];
	const struct audit_options o = {
		.fingerprint = print, .clock_ns = observer_clock_ns, .each = take, .ctx = &x->record,
	};
	enum status st;

	if ((st = poster_read(print, opt.fingerprint, opt.archive, fault)) != ST_OK)
		return st;
	if (!opt.replace && file_is_there(opt.belenios))
		return refuse_there(fault, ST_EXISTS);   /* before hours of work; part_name asks again */
	if ((st = part_open(&x->part, opt.belenios)) != ST_OK)
		return refuse_there(fault, st);
	dialect_record_init(&x->record, write_piece, x->part.file);
	if ((st = office_archive_with(&x->chain, opt.archive, &o, fault)) != ST_OK ||
	    (st = judge_record(x, fault)) != ST_OK)
		return st;
	if ((st = part_sync(&x->part)) != ST_OK)
		return refuse_there(fault, st);
	if ((st = check_record(x, fault)) != ST_OK)
		return st;
	return (st = part_name(&x->part, opt.replace)) == ST_OK ? ST_OK : refuse_there(fault, st);
}

/* --- the command ----------------------------------------------------------------------------- */

static void print_export(const struct export *x)
{
	const struct bel_audit *a = &x->check;

	printf("record=%s\nuuid=%s\n", opt.belenios, x->chain.manifest->belenios.uuid);
	printf("election_fingerprint=%s\ncredentials_fingerprint=%s\n", a->election->fingerprint,
	       a->roll->fingerprint);
	printf("phase=%s\nevents=%llu\nvoters=%zu\nballots=%llu\ncounted=%llu\n",
	       election_phase_name(election_phase(x->chain.election)),
	       (unsigned long long)a->events, a->roll->len, (unsigned long long)a->ballots,
	       (unsigned long long)a->counted);
	cli_say("Next: put this record in a folder of its own, and run: belenios-tool election verify "
	        "--dir FOLDER");
}

int run_export(void)
{
	char typed[CLI_TYPED_BYTES];
	struct fault fault = { 0 };
	static struct export x;
	int no;

	observer_speak();
	if (belenios_is_archive(opt.archive)) {
		(void)fault_set(&fault, ST_FORMAT, "%s is already a Belenios record", opt.archive);
		fault_next(&fault, "Check it with: voter-observer verify %s",
		           cli_typed(typed, opt.archive));
		return cli_fault(&fault);
	}
	x.chain.verdict = AUDIT_UNDECIDED;
	if (export(&x, &fault) == ST_OK)
		print_export(&x);
	part_drop(&x.part);
	no = observed(&x.chain);
	audit_free(&x.chain);
	bel_audit_free(&x.check);
	if (fault.st == ST_OK)
		return cli_done(CLI_YES);
	(void)cli_fault(&fault);
	return no == CLI_NO ? CLI_NO : cli_exit_code(fault.st);
}
