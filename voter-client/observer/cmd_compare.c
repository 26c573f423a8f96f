/*
 * cmd_compare.c: `voter-observer compare`, which checks whether one archive of an election is a
 * prefix of another.
 *
 * Invariant: a fork is reported only if a quorum of nodes signed both branches. Anybody who passes
 * on a copy could forge an unsigned branch. Two votes of a meeting share a poster, but are no fork.
 */
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include "common/define/vote_number.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

/* One of the two archives. */
struct side {
	const char *path;
	uint64_t certified;          /* number of blocks covered by a certificate */
	int code;                    /* the exit code of its verification */
	unsigned int vote;           /* its number in a meeting; 0 without a valid manifest */
	struct fault unchecked;      /* why its blocks were not verified; ST_OK if they were */
	FILE *file;
	struct archive_reader in;
	struct archive_record rec;
};

struct comparison {
	uint64_t same;               /* length of the common prefix, in blocks */
	bool is_forked;
	int longer;                  /* index of the longer archive, or -1 */
	uint64_t blocks;             /* length of the longer archive */
};

/* Verify one archive. On failure, *fault says why the archive cannot be compared. */
static enum status check(struct side *s, const char *path, struct fault *fault)
{
	struct audit a;
	enum status st;

	s->path = opt.archive = path;
	st = observe_each(&a, &(struct observe_hook){ .each = NULL }, fault);
	/* CAUSE_STRANGER: another election's archive. */
	if (st == ST_OK && (a.cause == CAUSE_NO_ARCHIVE || a.cause == CAUSE_STRANGER))
		st = audit_explain(fault, &a, path);
	if (st == ST_OK) {
		s->code = observed(&a);
		s->certified = a.lines[AUDIT_CERTIFICATES].count > 0 ? a.certified_height + 1 : 0;
		s->vote = a.manifest != NULL ? manifest_vote_number(a.manifest) : 0;
		if (a.cause == CAUSE_LATER_VOTE || a.cause == CAUSE_UNKNOWN)
			(void)audit_explain(&s->unchecked, &a, path);
		tell_archive(path, &a, s->code);
	}
	audit_free(&a);
	return st;
}

/* Read the next block, if any. Comparing block headers is enough, because a header commits to its
 * block and to all earlier blocks. */
static bool next_block(struct side *s)
{
	return archive_read_next(&s->in, &s->rec) == ST_OK && s->rec.kind == ARCHIVE_BLOCK;
}

static enum status begin(struct side *s, struct fault *fault)
{
	enum status st = office_open(&s->file, s->path, FETCH, fault);

	if (st == ST_OK && (st = archive_read_begin(&s->in, s->file)) != ST_OK)
		(void)fault_set(fault, st, "%s could not be read: %s", s->path, fault_reason(st));
	return st;
}

static void walk(struct comparison *w, struct side side[static 2])
{
	bool is_there[2];

	*w = (struct comparison){ .longer = -1 };
	for (;;) {
		for (int i = 0; i < 2; i++)
			is_there[i] = next_block(&side[i]);
		if (!is_there[0] || !is_there[1])
			break;
		if (memcmp(side[0].rec.bytes, side[1].rec.bytes, BLOCK_HEADER_BYTES) != 0) {
			w->is_forked = true;
			return;
		}
		w->same++;
	}
	w->blocks = w->same;
	for (int i = 0; i < 2; i++)
		if (is_there[i])
			for (w->longer = i, w->blocks++; next_block(&side[i]);)
				w->blocks++;
}

static int tell_fork(const struct comparison *w, const struct side side[static 2])
{
	if (side[0].vote != side[1].vote && side[0].vote > 0 && side[1].vote > 0) {
		tell(words_in(tongue, "CANNOT TELL: %s is vote %u, and %s is vote %u. Each vote of a "
		              "meeting has its own archive. Compare two copies of the same vote."),
		     side[0].path, side[0].vote, side[1].path, side[1].vote);
		return CLI_UNSURE;
	}
	for (int i = 0; i < 2; i++)
		if (side[i].unchecked.st != ST_OK) {
			tell(words_in(tongue, "CANNOT TELL: %s."), side[i].unchecked.what);
			tell_more("%s", side[i].unchecked.why);
			tell_more("%s", side[i].unchecked.next);
			return CLI_UNSURE;
		}
	for (int i = 0; i < 2; i++)
		if (side[i].certified <= w->same) {
			tell(words_in(tongue, "CANNOT TELL: the archives differ from block %llu on, but in %s "
			              "too few nodes signed that block, so anybody could have written it. "
			              "Download it again."),
			     (unsigned long long)w->same, side[i].path);
			return CLI_UNSURE;
		}
	tell(words_in(tongue, "NO: the archives differ from block %llu on, and a quorum of nodes "
	              "signed both. Keep both files."), (unsigned long long)w->same);
	tell_more(words_in(tongue, "Two records of one election cannot both be true, and honest nodes "
	                   "never sign two. The files prove it to anybody who repeats this command. "
	                   "Show them to the election officer, to a court and to a newspaper."));
	return CLI_NO;
}

static int tell_comparison(const struct comparison *w, const struct side side[static 2])
{
	unsigned long long last = w->same - 1;

	if (w->is_forked)
		return tell_fork(w, side);
	if (w->longer < 0)
		tell(words_in(tongue, "YES: both have the same blocks, 0 to %llu."), last);
	else
		tell(words_in(tongue, "YES: both have the same blocks, 0 to %llu. After that, only %s "
		              "continues, to block %llu."), last, side[w->longer].path,
		     (unsigned long long)w->blocks - 1);
	return CLI_YES;
}

static enum status compare(int *code, struct side side[static 2], struct fault *fault)
{
	struct comparison outcome;
	enum status st = ST_OK;

	for (int i = 0; i < 2 && st == ST_OK; i++)
		st = check(&side[i], opt.both[i], fault);
	if (st != ST_OK)
		return st;
	printf("\n");
	for (int i = 0; i < 2; i++)
		if (side[i].code != CLI_YES && side[i].code != CLI_UNSURE) {
			tell(words_in(tongue, "NO: %s is invalid, so it says nothing about the other archive. "
			              "For details: voter-observer verify"), side[i].path);
			*code = side[i].code;
			return ST_OK;
		}
	for (int i = 0; i < 2 && st == ST_OK; i++)
		st = begin(&side[i], fault);
	if (st == ST_OK) {
		walk(&outcome, side);
		if (outcome.same == 0 && !outcome.is_forked)   /* one archive ends inside its first block */
			return fault_set(fault, ST_INCOMPLETE, "%s could not be read: %s",
			                 side[outcome.longer == 0].path, fault_reason(ST_INCOMPLETE));
		*code = tell_comparison(&outcome, side);
	}
	return st;
}

int run_compare(void)
{
	struct side side[2] = { { .path = NULL } };
	struct fault fault = { 0 };
	int code = CLI_UNSURE;
	enum status st;

	observer_speak();
	st = compare(&code, side, &fault);
	for (int i = 0; i < 2; i++) {
		archive_read_end(&side[i].in);
		if (side[i].file != NULL)
			(void)fclose(side[i].file);
	}
	return st == ST_OK ? cli_done(code) : cli_fault(&fault);
}
