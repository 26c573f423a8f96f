/*
 * cmd_verify.c: verify.
 */
#include "voter-client/observer/belenios/belenios.h"
#include "voter-client/observer/observer.h"

#include "common/audit/cache.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/words/words.h"
#include "voter-client/observer/earlier.h"
#include "voter-client/observer/result_page.h"
#include "voter-client/observer/votes.h"

#include <stdio.h>

uint64_t observer_clock_ns(void)
{
	return clock_mono_us() * 1000;
}

/* Replaces a pipe by a temporary file with its contents.  Of anything but an archive, only the
 * beginning is kept. */
static enum status make_seekable(FILE **f)
{
	static char piece[1 << 16];
	FILE *copy;
	bool goes_on = true, has_failed;

	if (fseek(*f, 0, SEEK_CUR) == 0)
		return ST_OK;
	if ((copy = tmpfile()) == NULL)
		return ST_IO;
	for (size_t i = 0, len; goes_on && (len = fread(piece, 1, sizeof(piece), *f)) > 0; i++)
		goes_on = fwrite(piece, 1, len, copy) == len && (i > 0 || archive_is(piece, len));
	has_failed = ferror(*f) != 0 || ferror(copy) != 0;
	(void)fclose(*f);
	*f = copy;
	return has_failed || fseek(copy, 0, SEEK_SET) != 0 ? ST_IO : ST_OK;
}

/* Closes the file. */
static enum status check(struct audit *a, FILE *f, const uint8_t *fingerprint,
                         const struct observe_hook *hook)
{
	struct audit_options o = { .clock_ns = observer_clock_ns,
		                       .gamma = (unsigned int)opt.gamma,
		                       .jobs = (unsigned int)opt.jobs,
		                       .fingerprint = fingerprint,
		                       .each = hook->each,
		                       .ctx = hook->ctx,
		                       .hears_belenios = hook->hears_belenios,
		                       .hears_again = hook->hears_again,
		                       .may_be_first = true,
		                       .memory_least = AUDIT_MEMORY_LEAST };
	char memory[LIMIT_PATH_BYTES];
	enum status st;

	if (cache_folder(memory) == ST_OK)
		o.memory = memory;
	st = audit_run(a, f, &o);
	if (st == ST_OK && hook->reread != NULL && a->cause == CAUSE_NONE && a->blocks > 0)
		st = fseek(f, 0, SEEK_SET) == 0 ? hook->reread(hook->ctx, a, f) : ST_IO;
	(void)fclose(f);
	return st;
}

static enum status explain(enum status st, const char *path, struct fault *fault)
{
	return st == ST_OK ? ST_OK :
	                     fault_set(fault, st, "%s could not be read: %s", path, fault_reason(st));
}

static enum status open_input(FILE **out, const char *path, const struct observe_hook *hook,
                              struct fault *fault)
{
	return hook->takes_page && result_page_is(path) ? result_page_open(out, path, fault) :
	                                                  office_open(out, path, FETCH, fault);
}

static enum status observe_alone(struct audit *a, const struct observe_hook *hook,
                                 struct fault *fault)
{
	const bool has_words = opt.fingerprint != NULL && poster_is_words(opt.fingerprint);
	const uint8_t none[32] = { 0 };
	uint8_t print[32];
	FILE *f;
	enum status st;

	*a = (struct audit){ .verdict = AUDIT_UNDECIDED };
	if (opt.fingerprint != NULL &&
	    (st = poster_match(print, opt.fingerprint, none, fault)) != ST_OK)
		return st;
	if ((st = open_input(&f, opt.archive, hook, fault)) != ST_OK)
		return st;
	if (has_words || hook->reread != NULL)
		st = make_seekable(&f);
	if (st == ST_OK && has_words)
		(void)poster_match_file(print, opt.fingerprint, f);
	if (st == ST_OK)
		st = check(a, f, opt.fingerprint != NULL ? print : NULL, hook);
	else
		(void)fclose(f);
	return explain(st, opt.archive, fault);
}

enum status observe_file(struct audit *a, const char *path, const uint8_t fingerprint[static 32],
                         const struct observe_hook *hook, struct fault *fault)
{
	FILE *f;
	const enum status st = open_input(&f, path, hook, fault);

	*a = (struct audit){ .verdict = AUDIT_UNDECIDED };
	return st == ST_OK ? explain(check(a, f, fingerprint, hook), path, fault) : st;
}

enum status earlier_observe(struct earlier *e, struct audit *a, const struct observe_hook *hook,
                            struct fault *fault)
{
	enum status st = earlier_read(e, opt.archive, fault);

	*a = (struct audit){ .verdict = AUDIT_UNDECIDED };
	if (st == ST_OK && e->count == 0)
		return observe_alone(a, hook, fault);
	if (st == ST_OK && (st = observe_file(a, opt.archive, e->votes.expected, hook, fault)) == ST_OK)
		st = succession_accept(&e->votes, a, fault);
	return st;
}

enum status observe_each(struct audit *a, const struct observe_hook *hook, struct fault *fault)
{
	struct earlier earlier = { .count = 0 };
	const enum status st = earlier_observe(&earlier, a, hook, fault);

	earlier_free(&earlier);
	return st;
}

enum status observe_result(struct result **out, const struct audit *a, struct fault *fault)
{
	*out = NULL;
	if (a->verdict == AUDIT_PROBLEM || a->election == NULL ||
	    result_new(out, a->election, a->verdict != AUDIT_GOOD) == ST_OK)
		return ST_OK;
	return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
}

int observed(const struct audit *a)
{
	if (a->cause == CAUSE_NO_ARCHIVE || a->cause == CAUSE_FOREIGN || a->cause == CAUSE_OLD)
		return CLI_DATA;
	switch (a->verdict) {
	case AUDIT_GOOD:
		return CLI_YES;
	case AUDIT_PROBLEM:
		return CLI_NO;
	case AUDIT_UNDECIDED:
		break;
	}
	return CLI_UNSURE;
}

/* The stand-alone verifiers take the fingerprint after the archive, so that works here too. */
static void take_fingerprint_operand(void)
{
	struct fault unused = { 0 };

	if (opt.files.count != 2 || opt.fingerprint != NULL || opt.list != NULL ||
	    file_is_there(opt.files.word[1]) || poster_check_form(opt.files.word[1], &unused) != ST_OK)
		return;
	opt.fingerprint = opt.files.word[1];
	opt.files.count = 1;
}

int run_verify(void)
{
	struct fault fault = { 0 };
	struct succession votes;
	struct result *r;
	struct audit a;
	int code;

	observer_speak();
	take_fingerprint_operand();
	if (opt.files.count > 1 || opt.list != NULL)
		return run_together();
	opt.archive = opt.files.word[0];
	if (belenios_is_archive(opt.archive))
		return run_verify_belenios();
	if (votes_begin(&votes, opt.archive))
		return votes_verify(&votes);
	if (observe_each(&a, &(struct observe_hook){ .takes_page = true }, &fault) != ST_OK ||
	    observe_result(&r, &a, &fault) != ST_OK) {
		audit_free(&a);
		return cli_fault(&fault);
	}
	code = observed(&a);
	if (opt.json) {
		if (print_json(&a, r) != ST_OK)
			code = CLI_SOFTWARE;
	} else if (a.cause == CAUSE_NO_ARCHIVE) {
		(void)audit_explain(&fault, &a, opt.archive);
		code = cli_fault(&fault);
	} else {
		if (print_election(&a, r))
			tell("%s", words_in(tongue, "To see each check and all counts, add --details."));
		if (a.verdict == AUDIT_GOOD && election_successor(a.election) != NULL)
			votes_tell_unseen(a.manifest);
		print_conclusion(&a, r);
	}
	result_free(r);
	audit_free(&a);
	return cli_done(code);
}
