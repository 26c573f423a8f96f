/*
 * belenios.c: verify, when the archive is a Belenios one (belenios.md).  As JSON:
 * json_belenios.c.
 */
#include "voter-client/observer/belenios/belenios.h"

#include "voter-client/observer/observer.h"

#include "common/text/text.h"
#include "common/words/words.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { WORD_COLUMNS = 15 };

const char *belenios_outcome_word(enum bel_outcome outcome)
{
	static const char *const OUTCOMES[] = {
		[BEL_NOT_RUN] = WORDS("not reached"),    [BEL_HELD] = WORDS("ok"),
		[BEL_FAILED] = WORDS("FAILED"),          [BEL_MISSING] = WORDS("missing"),
		[BEL_CANNOT] = WORDS("could not check"), [BEL_NONE] = WORDS("none here"),
	};

	return words_in(tongue, OUTCOMES[outcome]);
}

/* A text of the election as it can be shown on a terminal, cut to fit, NUL-terminated. */
static size_t election_text(char out[static BELENIOS_TEXT], struct lex_text text)
{
	static char whole[LIMIT_BEL_TEXT];
	size_t len = lex_line(whole, text);
	enum text_flaw flaw = text_flaw(whole, len, NULL);

	if (len >= BELENIOS_TEXT) {
		for (len = BELENIOS_TEXT - 1; len > 0 && (whole[len] & 0xc0) == 0x80; len--)
			;
	}
	for (size_t i = 0; i < len; i++) {
		bool plain = whole[i] >= ' ' && whole[i] <= '~';

		/* What changes how the rest is shown is not shown. */
		out[i] = plain || flaw == TEXT_FINE || flaw == TEXT_NOT_NFC ? whole[i] : '?';
	}
	out[len] = '\0';
	return len;
}

/* --- for people ------------------------------------------------------------------------------ */

static void print_lines(const struct bel_audit *a)
{
	for (int i = 0; i < BEL_CHECKS; i++) {
		const struct bel_line *l = &a->lines[i];
		const char *word = belenios_outcome_word(l->outcome);
		int gap = WORD_COLUMNS - (int)text_width(word, strlen(word));

		printf("%2d  %-12s %s%*s %8llu  %6llu ms  %s\n", i + 1, bel_check_name((enum bel_check)i),
		       word, gap > 0 ? gap : 0, "", (unsigned long long)l->count,
		       (unsigned long long)(l->ns / 1000000),
		       words_in(tongue, bel_check_text((enum bel_check)i)));
	}
}

static void print_question(const struct bel_audit *a, size_t index)
{
	const struct bel_question *q = &a->election->questions[index];
	const uint64_t *counts = a->counts + q->first;
	char text[BELENIOS_TEXT], label[32];

	if (q->skipped) {
		printf("\n");
		tell(words_in(tongue, "question %zu: could not check; this type is not supported"),
		              index + 1);
		return;
	}
	(void)election_text(text, q->title);
	(void)snprintf(label, sizeof(label), words_in(tongue, "question %zu: "), index + 1);
	printf("\n");
	cli_words(label, "%s", text);
	if (q->rule.blank)
		print_weighted(words_in(tongue, "(blank)"), *counts++, 0);
	for (uint32_t i = 0; i < q->rule.answers; i++) {
		(void)election_text(text, q->answers[i]);
		print_weighted(text, counts[i], 0);
	}
}

static void print_counts(const struct bel_audit *a)
{
	unsigned long long replaced = a->ballots - a->counted;
	char text[BELENIOS_TEXT];

	if (a->verdict == BEL_PROBLEM || a->counts == NULL)
		return;
	(void)election_text(text, a->election->name);
	printf("\n");
	cli_words(words_in(tongue, "election: "), "%s (Belenios)", text);
	if (a->weight != a->counted)
		printf(words_in(tongue, "turnout: %llu of %zu, by weight %llu of %llu; %llu replaced\n"),
		       (unsigned long long)a->counted, a->roll->len, (unsigned long long)a->weight,
		       (unsigned long long)a->roll->weight, replaced);
	else
		printf(words_in(tongue, "turnout: %llu of %zu; %llu replaced\n"),
		       (unsigned long long)a->counted, a->roll->len, replaced);
	for (size_t i = 0; i < a->election->questions_len; i++)
		print_question(a, i);
}

static void print_no(const struct bel_audit *a)
{
	tell(words_in(tongue, "NO: the check \"%s\" failed: %s"), bel_check_name(a->failed),
	     fault_reason(a->failed_st));
	tell_more("%s", a->detail);
	printf(words_in(tongue, "    at event %llu (byte %llu of the file), reason: %s\n"),
	       (unsigned long long)a->failed_event, (unsigned long long)a->failed_offset,
	       status_name(a->failed_st));
	tell_more(words_in(tongue, "This copy may have been changed: compare it with the one on the "
	                   "election's page."));
}

/* Newer, or larger than we read.  Nothing behind that place was looked at. */
static void print_newer(const struct bel_audit *a)
{
	tell(words_in(tongue, "CANNOT TELL: this record contains something that this program does not "
	              "support:"));
	tell_more("%s: %s", bel_check_name(a->failed), a->detail);
	printf(words_in(tongue, "    at event %llu (byte %llu of the file)\n"),
	       (unsigned long long)a->failed_event, (unsigned long long)a->failed_offset);
	tell_more(words_in(tongue, "That does not mean it is wrong. Verify it with the version of "
	                   "belenios-tool that made it."));
}

static void print_unsure(const struct bel_audit *a)
{
	tell(words_in(tongue, "CANNOT TELL: no error was found, but some checks could not be made:"));
	for (int i = 0; i < BEL_CHECKS; i++)
		if (a->lines[i].outcome != BEL_HELD && a->lines[i].outcome != BEL_NONE)
			printf("    %s: %s\n", bel_check_name((enum bel_check)i),
			       belenios_outcome_word(a->lines[i].outcome));
	if (a->lines[BEL_FINGERPRINT].outcome == BEL_MISSING) {
		tell_more(words_in(tongue, "Compare this fingerprint with the published one, and give it "
		                   "with\n--fingerprint:"));
		printf("    %s\n", a->election->fingerprint);
	}
}

static void print_all(const struct bel_audit *a)
{
	print_lines(a);
	print_counts(a);
	printf("\n");
	if (a->failed_st != ST_OK) {
		if (a->verdict == BEL_PROBLEM)
			print_no(a);
		else
			print_newer(a);
		return;
	}
	if (a->verdict == BEL_GOOD)
		tell(words_in(tongue, "YES: everything was checked, and no error was found."));
	else
		print_unsure(a);
	/* The fingerprint covers the election and its key, not who may vote. */
	printf(words_in(tongue, "The list of %zu voters has the fingerprint %s:\n"), a->roll->len,
	       a->roll->fingerprint);
	tell_more(words_in(tongue, "compare it with the one that the credential authority published."));
	if (a->counts != NULL)
		tell(words_in(tongue, "No check of a Belenios file can rule out that a trustee and a late "
		              "voter, working together, changed a count while keeping the proofs valid "
		              "(belenios.md, \"A vote moved\")."));
}

/* --- the command ----------------------------------------------------------------------------- */

static enum status check_options(struct fault *fault)
{
	if (opt.fingerprint != NULL && strlen(opt.fingerprint) != BELENIOS_HASH_TEXT - 1) {
		(void)fault_set(fault, ST_USAGE, "\"%s\" is not a Belenios election fingerprint",
		                opt.fingerprint);
		fault_why(fault, "%s contains a Belenios election, whose fingerprint has 43 characters, in "
		          "upper and lower case.", opt.archive);
		fault_next(fault, "Copy the whole fingerprint from the election's page.");
		return ST_USAGE;
	}
	if (opt.gamma > 0) {
		(void)fault_set(fault, ST_USAGE, "--gamma has no meaning for a Belenios archive");
		fault_why(fault, "Belenios has no nodes that could cosign it.");
		fault_next(fault, "Leave the option out, and compare the last hash with other people's "
		           "copies.");
		return ST_USAGE;
	}
	return ST_OK;
}

bool belenios_is_archive(const char *path)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	struct tar_source src;
	bool yes;

	if (fd < 0)
		return false;
	yes = tar_source_file(&src, fd) == ST_OK && bel_is_archive(&src);
	(void)close(fd);
	return yes;
}

static enum status audit(struct bel_audit *a, struct fault *fault)
{
	const struct bel_audit_options o = { .fingerprint = opt.fingerprint,
		                                 .clock_ns = observer_clock_ns,
		                                 .threads = crew_threads(opt.jobs) };
	struct tar_source src;
	enum status st;
	int fd;

	*a = (struct bel_audit){ .verdict = BEL_UNDECIDED };
	if ((st = check_options(fault)) != ST_OK)
		return st;
	fd = open(opt.archive, O_RDONLY | O_CLOEXEC);
	st = fd < 0 ? ST_IO : tar_source_file(&src, fd);
	if (st == ST_OK)
		st = bel_audit_run(a, &src, &o);
	if (fd >= 0)
		(void)close(fd);
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "%s could not be read: %s", opt.archive, fault_reason(st));
}

int run_verify_belenios(void)
{
	struct fault fault = { 0 };
	struct bel_audit a;
	int code;

	if (audit(&a, &fault) != ST_OK) {
		bel_audit_free(&a);
		return fault.st == ST_USAGE ? cli_misuse(&fault) : cli_fault(&fault);
	}
	code = a.verdict == BEL_GOOD ? CLI_YES : a.verdict == BEL_PROBLEM ? CLI_NO : CLI_UNSURE;
	if (!opt.json)
		print_all(&a);
	else if (print_belenios_json(&a) != ST_OK)
		code = CLI_SOFTWARE;
	bel_audit_free(&a);
	return cli_done(code);
}
