/*
 * print.c: what was found, for people.  For programs: json.c.
 */
#include "voter-client/observer/observer.h"
#include "voter-client/observer/site/site.h"

#include "common/base/clock.h"
#include "common/explain/declaration.h"
#include "common/text/hex.h"
#include "common/text/text.h"
#include "common/text/wordlist.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

enum { CHECK_COLUMNS = 31, LINE_COLUMNS = 109, USUAL_COLUMNS = 80, WORD_COLUMNS = 12 };

const char *outcome_word(enum audit_outcome outcome)
{
	static const char *const WORD[] = {
		[AUDIT_HELD] = WORDS("ok"),
		[AUDIT_FAILED] = WORDS("FAILED"),
		[AUDIT_MISSING] = WORDS("missing"),
		[AUDIT_NOT_RUN] = WORDS("not reached"),
	};

	return words_in(tongue, WORD[outcome]);
}

/* Who says what of whom.  Only evidence is proof; the rest is the word of whoever signed it. */
static void print_reports(const struct audit *a)
{
	char text[AUDIT_REPORT_TEXT], hex[2 * TX_ID_BYTES + 1];

	for (size_t i = 0; i < a->reports_len; i++) {
		const struct audit_report *r = &a->reports[i];

		audit_report_text(text, r);
		printf(words_in(tongue, "block %llu: %s\n"), (unsigned long long)r->height, text);
		if (r->text[0] != '\0')
			cli_words(CLI_MARK, "%s", r->text);
		hex_encode(hex, r->tx, sizeof(r->tx));
		if (r->has_tx)
			printf(words_in(tongue, "    of transaction %s\n"), hex);
	}
}

/* The terminal's width. Files and pipes get one full row for each check, which scripts read. */
static size_t columns(void)
{
	struct winsize size;

	if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0)
		return LINE_COLUMNS;
	return size.ws_col > CHECK_COLUMNS + WORD_COLUMNS ? size.ws_col : USUAL_COLUMNS;
}

/* Number, name and outcome of a check, in as many columns in every language. */
static void print_outcome(int number, const char *word)
{
	int gap = WORD_COLUMNS - (int)text_width(word, strlen(word));

	printf("%2d  %-13s %s%*s ", number, audit_check_name((enum audit_check)(number - 1)), word,
	       gap > 0 ? gap : 0, "");
}

/* On a narrow terminal: what was looked at, and what it shows, without figures. */
static void print_short(const char *text, size_t wide)
{
	size_t left = strlen(text), take, skip;

	for (int indent = 0; left > 0; indent = CHECK_COLUMNS) {
		text_wrap(text, left, wide - CHECK_COLUMNS, &take, &skip);
		printf("%*s%.*s\n", indent, "", (int)take, text);
		text += take + skip;
		left -= take + skip;
	}
}

static void print_problems(const struct audit *a)
{
	unsigned int more = (unsigned int)a->incidents_more;
	char incident[RESULT_TEXT];

	for (size_t i = 0; i < a->incidents_len; i++)
		printf(words_in(tongue, "incident: %s\n"),
		       site_incident(incident, a->manifest, &a->incidents[i], tongue));
	if (more > 0) {
		printf("    ");
		printf(words_count(tongue, "and %u more", "and %u more", more), more);
		printf("\n");
	}
	print_reports(a);
}

void print_checks(const struct audit *a)
{
	size_t wide = columns();

	for (int i = 0; i < AUDIT_CHECKS; i++) {
		const struct audit_line *l = &a->lines[i];
		const char *text = words_in(tongue, audit_check_text((enum audit_check)i));

		print_outcome(i + 1, outcome_word(l->outcome));
		if (wide < LINE_COLUMNS)
			print_short(text, wide);
		else
			printf("%8llu  %6llu ms  %s\n", (unsigned long long)l->count,
			       (unsigned long long)(l->ns / 1000000), text);
	}
	if (a->remembered > 0)
		tell(words_in(tongue, "The first %llu blocks were checked on this computer before and have "
		              "not changed."), (unsigned long long)a->remembered);
	print_problems(a);
}

/* --- verdict --------------------------------------------------------------------------------- */

void print_digits(const char *label, const uint8_t hash[static 32])
{
	char digits[OFFICE_FINGERPRINT_TEXT];
	size_t half = sizeof(digits) / 2;

	office_fingerprint_format(digits, hash);
	printf("%s%.*s\n%*s%s\n", label, (int)half - 1, digits,
	       (int)text_width(label, strlen(label)), "", digits + half);
}

static void print_six_words(const uint8_t fingerprint[static 32])
{
	const char *w[WORDLIST_POSTER];

	wordlist_poster(w, fingerprint);
	printf("    %s %s %s %s %s %s\n", w[0], w[1], w[2], w[3], w[4], w[5]);
}

/* A digit that was mistyped, or another election's file, is no fraud. */
static void print_stranger(const struct audit *a)
{
	tell(words_in(tongue, "NO: this is not the election whose fingerprint you gave. The file's "
	              "fingerprint is:"));
	if (opt.fingerprint != NULL && poster_is_words(opt.fingerprint)) {
		print_six_words(a->manifest->election_id);
		if (manifest_vote_number(a->manifest) > 1) {
			tell_more(words_in(tongue, "It names this fingerprint for the meeting's first vote:"));
			print_six_words(manifest_poster_id(a->manifest));
		}
		tell_more(words_in(tongue, "Compare the words with the announced ones. If you mistyped "
		                   "one, run this again. Otherwise this file belongs to a different "
		                   "election."));
	} else {
		print_digits("    ", a->manifest->election_id);
		tell_more(words_in(tongue, "Compare it with the announced one, digit by digit. If you "
		                   "mistyped it, run this again. Otherwise this file belongs to a "
		                   "different election."));
	}
	if (a->manifest->hall.is_set)
		tell_more(words_in(tongue, "If the meeting held several votes, give the fingerprint of the "
		                   "first, which is on the poster."));
}

static void print_failure(const struct audit *a)
{
	unsigned long long height = a->failed_height, offset = a->failed_offset;
	const char *reason = status_name(a->failed_st);
	struct fault words;

	tell(words_in(tongue, "NO: the check \"%s\" failed: %s"), audit_check_name(a->failed),
	     fault_reason(a->failed_st));
	if (a->failed_item == CHAIN_NO_ITEM)
		printf(words_in(tongue, "    at block %llu (byte %llu of the file), reason: %s\n"), height,
		       offset, reason);
	else
		printf(words_in(tongue, "    at block %llu, transaction %u (byte %llu of the file), "
		                "reason: %s\n"), height, a->failed_item, offset, reason);
	(void)audit_explain(&words, a, opt.archive);
	tell_more("%s", words.why);
	tell_more("%s", words.next);
}

/* A ceremony that failed reaches no result, ever: who reads this waits for nothing. */
static void print_dead(const struct audit *a)
{
	struct fault why = { 0 };

	if (a->election == NULL || election_phase(a->election) != PHASE_FAILED)
		return;
	(void)election_failure(a->election, &why);
	tell_more("%s.", why.what);
	tell_more("%s", why.why);
	tell_more("%s", why.next);
}

/* A copy of yesterday is sound, and has not what came since. */
static void print_age(const struct audit *a)
{
	enum election_phase phase = a->election == NULL ? PHASE_FINAL : election_phase(a->election);
	char due[CLOCK_TEXT_BYTES];

	if (a->is_cut || phase >= PHASE_FINAL)
		return;
	if (phase == PHASE_ENDED && a->manifest->claims.announce_by != 0) {
		clock_format_here(due, a->manifest->claims.announce_by);
		tell_more(words_in(tongue, "Voting has ended. The count joins the public record when the "
		                   "organisers announce the result, which is due by %s. Check a newer "
		                   "copy then."), due);
		return;
	}
	tell_more(words_in(tongue, "In this copy the election is not over: its phase is \"%s\". If "
	                   "the result has been announced, download a newer copy."),
	          words_in(tongue, election_phase_name(phase)));
}

static void print_unknown(const struct audit *a)
{
	struct fault words;

	(void)audit_explain(&words, a, opt.archive);
	tell(words_in(tongue, "CANNOT TELL: this program could not check the election."));
	tell_more("%s", words.why);
	tell_more("%s", words.next);
}

static void print_unsure(const struct audit *a)
{
	tell(words_in(tongue, "CANNOT TELL: no error was found, but some checks could not be made:"));
	for (int i = 0; i < AUDIT_CHECKS; i++)
		if (a->lines[i].outcome != AUDIT_HELD)
			printf("    %s: %s\n", audit_check_name((enum audit_check)i),
			       outcome_word(a->lines[i].outcome));
	if (opt.gamma > 0 && a->lines[AUDIT_COSIGNATURES].outcome == AUDIT_MISSING)
		tell_more(words_in(tongue, "You asked for cosignatures from %u servers. There are %u for "
		                   "the end of voting and %u for the result."), (unsigned int)opt.gamma,
		          audit_cosigners(a, COSIGNED_END), audit_cosigners(a, COSIGNED_RESULT));
	if (a->is_cut)
		tell_more(words_in(tongue, "The file is incomplete. Download it again."));
	print_age(a);
	print_dead(a);
	if (a->manifest != NULL && a->lines[AUDIT_FINGERPRINT].outcome == AUDIT_MISSING) {
		tell_more(words_in(tongue, "Compare this fingerprint with the announced one, and give "
		                   "it with\n--fingerprint:"));
		print_digits("    ", a->manifest->election_id);
	}
}

/* Cosignatures are optional, so having few or none is no fault (protocol.md 10.2). */
static void print_notes(const struct audit *a, const struct result *r)
{
	const unsigned int nodes = a->manifest->trustees_len;
	const unsigned int end = audit_cosigners(a, COSIGNED_END);
	const unsigned int result = audit_cosigners(a, COSIGNED_RESULT);
	const char *label = words_in(tongue, "note: ");

	if (r->contests_len > 0 && result > 0 && site_hosts(a->manifest) == 1)
		cli_words(label, "%s", site_one_host(tongue));
	else if (r->contests_len > 0 && result > 0)
		cli_words(label, words_count(tongue, "%u of %u servers has also cosigned the result.",
		                             "%u of %u servers have also cosigned the result.", result),
		          result, nodes);
	else if (r->contests_len > 0)
		cli_words(label, "%s", words_in(tongue, "This copy has no cosignatures of the result. They "
		                                "are optional."));
	if (r->contests_len > 0 && end > result && site_hosts(a->manifest) > 1)
		cli_words(label, words_count(tongue, "%u of %u servers has cosigned the end of the vote.",
		                             "%u of %u servers have cosigned the end of the vote.", end),
		          end, nodes);
	if (a->incidents_len + a->reports_len > 0)
		cli_words(label, "%s", words_in(tongue, "Please read the incidents and reports listed "
		                                "below the checks."));
}

static const char *yes_text(const struct result *r)
{
	const enum declared_state state = declare_all(r).state;

	if (r->contests_len == 0)
		return words_in(tongue, "YES: all checks passed. The election was cancelled and has no "
		                "result.");
	if (r->is_annulled)
		return words_in(tongue, "YES: all checks passed. The count is correct, but the election "
		                "was annulled.");
	if (state == DECLARED_IN_DOUBT)
		return words_in(tongue, "YES: all checks passed. However, the result is IN DOUBT.");
	if (state == DECLARED_PROVISIONAL)
		return words_in(tongue, "YES: all checks passed. The result is provisional.");
	return words_in(tongue, "YES: all checks passed. The result matches the ballots.");
}

void print_findings(const struct audit *a, const struct result *r)
{
	printf("\n");
	if (r != NULL && a->verdict == AUDIT_GOOD)
		print_notes(a, r);
	if (r != NULL)
		print_outcomes(r, a);
	if (r != NULL && r->contests_len > 0)
		printf("\n");
}

bool print_election(const struct audit *a, const struct result *r)
{
	if (!opt.has_details && r != NULL && a->verdict == AUDIT_GOOD) {
		print_declaration(a, r);
		print_problems(a);
		printf("\n");
		return true;
	}
	print_checks(a);
	print_result(a, r);
	print_findings(a, r);
	return false;
}

void print_conclusion(const struct audit *a, const struct result *r)
{
	if (a->cause == CAUSE_STRANGER && a->manifest != NULL)
		print_stranger(a);
	else if (a->cause == CAUSE_UNKNOWN || a->cause == CAUSE_LATER_VOTE)
		print_unknown(a);
	else if (a->verdict == AUDIT_PROBLEM)
		print_failure(a);
	else if (r != NULL && a->verdict == AUDIT_GOOD)
		tell("%s", yes_text(r));
	else
		print_unsure(a);
}
