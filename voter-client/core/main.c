/*
 * main.c: kalpis-verify ARCHIVE [FINGERPRINT], the minimal verifier. It checks an archive's
 * signatures and proofs, and links only the code needed for that (docs/check/audit.md).
 *
 * The exit codes are voter-observer's: 0 yes, 1 no, 3 could not check.
 */
#include "common/audit/hall.h"
#include "common/audit/result.h"
#include "common/base/cli.h"
#include "common/base/version.h"
#include "common/define/format_number.h"
#include "common/office/poster.h"
#include "common/text/base32.h"
#include "common/text/hex.h"
#include "crypto/mem.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const char *const OUTCOMES[] = { "nothing to check", "held", "FAILED", "missing" };

#define USAGE "usage: kalpis-verify ARCHIVE [[--fingerprint] FINGERPRINT]\n"
static const char HELP[] =
	USAGE "\n"
	"Checks every signature and proof in an election archive, then prints the counts\n"
	"and who is elected. This is the minimal verifier, for people who want to read\n"
	"all of the code they run. For everyday use, see voter-observer.\n\n"
	"  ARCHIVE      the file election.kalpis\n"
	"  FINGERPRINT  the 64 digits on the election's poster, or its six words in quotes\n"
	"  -h, --help   show this help\n"
	"  --version    show the version\n\n"
	"Exit code 0: all checks passed. 1: a check failed. 3: something could not be\n"
	"checked, for example because no fingerprint was given.\n";

#define GET_ARCHIVE "Next: download election.kalpis from the result page, and give its path.\n"
#define GET_COPY "Next: download the archive again, from another server if you can.\n"

static void print_counts(const struct result_contest *c, const struct result_group *g)
{
	for (unsigned int w = 0; w < g->ways; w++)   /* way: unweighted or weighted */
		for (uint16_t s = 0; s < c->contest->ciphertexts_len; s++) {
			const struct manifest_option *o = manifest_slot_option(c->contest, s);

			printf("%s contest=%s unit=%s option=%s %llu\n",
			       g->view[w].is_weighted ? "weight" : "votes", c->contest->id,
			       c->result->manifest->units[g->tally->unit].id, o == NULL ? "(blank)" : o->id,
			       (unsigned long long)g->view[w].counts[s]);
		}
}

static void print_votes(const struct result_contest *c, uint64_t votes)
{
	printf(" %llu.%0*llu\n", (unsigned long long)(votes / c->count.one),
	       (int)c->contest->rule->decimals, (unsigned long long)(votes % c->count.one));
}

static void print_row(const struct result_contest *c, unsigned int round, uint16_t row)
{
	printf("round contest=%s round=%u option=%s", c->contest->id, round + 1, result_row_id(c, row));
	print_votes(c, result_cell(c, row, round).figure * (c->table.decimals == 0 ? c->count.one : 1));
}

static void print_rounds(const struct result_contest *c)
{
	printf("quota contest=%s", c->contest->id);
	print_votes(c, count_quota(&c->count));
	for (unsigned int s = 0; s < c->count.rounds_len; s++) {
		for (unsigned int i = 0; i < c->table.options; i++)
			print_row(c, s, c->table.row[i]);
		for (uint16_t row = ROW_EXHAUSTED; row < RESULT_ROWS; row++)
			if (row == ROW_EXHAUSTED || result_cell(c, row, s).is_shown)
				print_row(c, s, row);
	}
}

static void print_contest(const struct result_contest *c)
{
	const bool has_format6 = format_number_includes_6(c->result->manifest->format);

	for (uint16_t g = 0; g < c->groups_len; g++)
		print_counts(c, &c->groups[g]);
	if (c->has_rounds)
		print_rounds(c);
	if (c->is_changed_by_removals)
		printf("changed-by-removals contest=%s\n", c->contest->id);
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		if ((c->has_pairs || (c->has_rounds && has_format6)) && c->count.place[i] > 0)
			printf("place contest=%s option=%s %u\n", c->contest->id, c->contest->options[i].id,
			       c->count.place[i]);
		if (c->option[i].status != RESULT_UNDECIDED)
			printf("outcome contest=%s option=%s %s\n", c->contest->id, c->contest->options[i].id,
			       result_status_name(c->option[i].status));
	}
	for (enum outcome_vacancy i = 0; has_format6 && i < VACANT_CAUSES; i++)
		if (c->settled.vacant[i] > 0)
			printf("vacant contest=%s cause=%s %u\n", c->contest->id, outcome_vacancy_name(i),
			       c->settled.vacant[i]);
}

/* The name comes last, so that its width or direction cannot disturb the columns. */
static void print_option(const struct result_contest *c, uint16_t i)
{
	const enum result_status status = c->option[i].status;

	for (unsigned int w = 0; !manifest_is_ranked(c->contest) && w < c->ways; w++) {
		const int decimals = (int)c->view[w].decimals;
		char digits[32];
		const int whole = snprintf(digits, sizeof(digits), "%0*llu", decimals + 1,
		                           (unsigned long long)result_votes(c, w, i)) - decimals;

		(void)fprintf(stderr, "%10.*s%s%s", whole, digits, decimals > 0 ? "." : "", digits + whole);
	}
	(void)fprintf(stderr, "  %-11s  %s\n",
	              status == RESULT_UNDECIDED ? "" : result_status_name(status),
	              c->contest->options[i].name.in[0]);
}

/* Names go to standard error, because scripts parse standard output. */
static void print_names(const struct result *r)
{
	(void)fflush(stdout);
	for (const struct result_contest *c = r->contests; c < r->contests + r->posts_len; c++) {
		uint16_t rows[LIMIT_OPTIONS];
		const uint16_t count = result_rows(c, 0, rows);

		(void)fprintf(stderr, "\nResult: %s\n", c->contest->title.in[0]);
		if (c->state != RESULT_COMPLETE)
			(void)fprintf(stderr, "  %s\n", result_state_name(c->state));
		if (c->ways == 2)
			(void)fprintf(stderr, "%10s%10s\n", "votes", "weight");
		for (uint16_t i = 0; i < count; i++)
			print_option(c, rows[i]);
	}
	(void)fputs(r->contests_len > 0 ? "\n" : "", stderr);
}

/* Like the names, advice goes to standard error. */
static void advise(const char *text)
{
	(void)fflush(stdout);
	(void)fputs(text, stderr);
}

static int print_result(const struct election *e)
{
	struct result *r;

	if (result_new(&r, e, false) != ST_OK) {
		(void)fputs("There is not enough memory to compute the result.\n", stderr);
		return CLI_OS;
	}
	for (uint16_t c = 0; c < r->posts_len; c++)
		print_contest(&r->contests[c]);
	if (manifest_has_paper(r->manifest))
		printf("papers received=%u entered=%u\n", r->papers_received, r->papers_entered);
	if (r->removed > 0)
		printf("removed %u\n", r->removed);
	hall_print_lines(stdout, e);
	print_names(r);
	result_free(r);
	if (election_phase(e) == PHASE_CANCELLED)
		puts("The election was cancelled, so it has no result.");
	if (election_successor(e) == NULL) {
		puts("YES: every check held.");
		return CLI_YES;
	}
	advise("This program checks one vote at a time. A later run-off can fill seats that\n"
	       "are open here. Next: check the next vote's archive, with the fingerprint\n"
	       "from the line \"next-vote\" above.\n");
	puts("YES: every check held. Another vote followed, and was not checked.");
	return CLI_YES;
}

static const char *why_undecided(const struct audit *a)
{
	if (a->cause == CAUSE_UNKNOWN)
		return "the election has rules that this program does not know";
	if (a->cause == CAUSE_LATER_VOTE)
		return "this claims to be a later vote, which only the earlier archives can show";
	if (a->is_cut)
		return "the file stops before its end";
	for (int i = 0; i < AUDIT_CHECKS; i++)
		if (i != AUDIT_FINGERPRINT && a->lines[i].outcome != AUDIT_HELD)
			return "not everything is in this file";
	return "no fingerprint was given. Add the one from the election's poster";
}

static int answer(const struct audit *a)
{
	if (a->cause == CAUSE_NO_ARCHIVE) {
		puts("This file is not an election archive.");
		advise("Nothing was checked.\n" GET_ARCHIVE);
		return CLI_DATA;
	}
	for (int i = 0; i < AUDIT_CHECKS; i++)
		printf("%-13s %-16s %llu\n", audit_check_name((enum audit_check)i),
		       OUTCOMES[a->lines[i].outcome], (unsigned long long)a->lines[i].count);
	switch (a->verdict) {
	case AUDIT_GOOD:
		return print_result(a->election);
	case AUDIT_PROBLEM:
		if (a->cause == CAUSE_STRANGER)
			advise("This archive does not have the fingerprint that you gave. Check your typing.\n"
			       "If that is right, the archive belongs to another election.\n");
		else if (a->cause == CAUSE_CHANGED || a->cause == CAUSE_FOREIGN)
			advise("This copy has been altered or damaged.\n" GET_COPY);
		else if (a->cause == CAUSE_OLD)
			advise("This is an older copy, or its end is missing.\n" GET_COPY);
		printf("NO: the check %s failed (%s), block %llu.\n", audit_check_name(a->failed),
		       status_name(a->failed_st), (unsigned long long)a->failed_height);
		return CLI_NO;
	case AUDIT_UNDECIDED:
		break;
	}
	if (a->cause == CAUSE_LATER_VOTE)
		advise("This program checks one vote at a time, each with its own fingerprint.\n"
		       "Next: check vote-1.kalpis with the poster's fingerprint. The line \"next-vote\"\n"
		       "then gives the fingerprint of vote 2, and so on.\n");
	else if (a->is_cut)
		advise(GET_COPY);
	printf("COULD NOT CHECK: %s.\n", why_undecided(a));
	return CLI_UNSURE;
}

/* Finds the archive and the fingerprint, which is the value of the option or a second operand. */
static bool read_arguments(const char **archive, const char **typed, int argc, char **argv)
{
	static const char OPTION[] = "--fingerprint=";

	for (int i = 1; i < argc; i++) {
		const char *word = argv[i], **into = typed;

		if (strcmp(word, "--fingerprint") == 0 || strcmp(word, "-f") == 0)
			word = argv[++i];
		else if (strncmp(word, OPTION, strlen(OPTION)) == 0)
			word += strlen(OPTION);
		else if (*archive == NULL)
			into = archive;
		if (word == NULL || *into != NULL)
			return false;
		*into = word;
	}
	return *archive != NULL;
}

/* A voting link ends with the fingerprint in base 32. Hexadecimal that lacks digits is not that. */
static bool read_digits(uint8_t out[static 32], const char *typed)
{
	return hex_decode_typed(out, 32, typed, strlen(typed)) == ST_OK ||
	       (typed[strspn(typed, "0123456789abcdefABCDEF -")] != '\0' &&
	        base32_decode(out, 32, typed, strlen(typed)) == ST_OK);
}

/* Six words are compared with the archive's first block, so the file is read twice. */
static bool read_words(uint8_t out[static 32], const char *typed, FILE *f)
{
	return fseek(f, 0, SEEK_CUR) == 0 && poster_match_file(out, typed, f);
}

static int misuse(const char *text)
{
	(void)fprintf(stderr, "%s" USAGE, text);
	return CLI_MISUSE;
}

static int unreadable(const char *path, const char *reason, int code)
{
	(void)fprintf(stderr, "Cannot read %s, so nothing was checked: %s\n" GET_ARCHIVE, path, reason);
	return code;
}

/* A megabyte takes about two seconds. The first line of the answer overwrites this one. */
static void show_progress(void *ctx, size_t bytes)
{
	size_t *shown_mb = ctx;

	if (bytes / 1000000 > *shown_mb && isatty(STDERR_FILENO) == 1)
		(void)fprintf(stderr, "Checked %zu MB\r", bytes / 1000000);
	*shown_mb = bytes / 1000000;
}

static int verify(FILE *f, const char *path, const uint8_t *fingerprint)
{
	size_t shown_mb = 0;
	const struct audit_options o = { .jobs = 1,
		                             .fingerprint = fingerprint,
		                             .may_be_first = true,
		                             .progress = show_progress,
		                             .progress_ctx = &shown_mb };
	struct audit a;
	const enum status st = audit_run(&a, f, &o);
	const int code = st == ST_OK ? answer(&a) : unreadable(path, status_text(st), CLI_IO);

	audit_free(&a);
	if (fflush(stdout) == 0 && !ferror(stdout))
		return code;
	advise("Cannot write the answer, so it is incomplete.\n"
	       "Next: check that the disk is not full, and run the command again.\n");
	return CLI_IO;
}

int main(int argc, char **argv)
{
	const char *path = NULL, *typed = NULL;
	uint8_t fingerprint[32];
	int code;
	FILE *f;

	if (argc == 2 && (strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "-h") == 0))
		return fputs(HELP, stdout) < 0 ? CLI_IO : CLI_YES;
	if (argc == 2 && strcmp(argv[1], "--version") == 0)
		return puts("kalpis-verify " KALPIS_VERSION) < 0 ? CLI_IO : CLI_YES;
	if (!read_arguments(&path, &typed, argc, argv))
		return misuse("");
	if (typed != NULL && !poster_is_words(typed) && !read_digits(fingerprint, typed))
		return misuse("A fingerprint is 64 letters and digits, or six words. Check that it is "
		              "complete and spelled as on the poster.\n");
	if (crypto_init() != ST_OK) {
		(void)fputs("The cryptographic library could not be started.\n", stderr);
		return CLI_IO;
	}
	if ((f = fopen(path, "rb")) == NULL)
		return unreadable(path, strerror(errno), CLI_NO_INPUT);
	if (typed != NULL && poster_is_words(typed) && !read_words(fingerprint, typed, f))
		code = misuse("Six words do not work with a pipe. Save the archive as a file first.\n");
	else
		code = verify(f, path, typed != NULL ? fingerprint : NULL);
	(void)fclose(f);
	return code;
}
