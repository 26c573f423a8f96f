/*
 * votes.c: verifies the votes of a meeting in order, and gives one verdict for all (votes.h).
 */
#include "voter-client/observer/votes.h" /* tongue: the user's language */

#include "common/explain/result_warnings.h"
#include "common/text/bidi.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

bool votes_begin(struct succession *s, const char *archive)
{
	struct fault unused;
	uint8_t typed[ELECTION_ID_BYTES];

	return opt.fingerprint != NULL && succession_begin(s, archive) &&
	       poster_match(typed, opt.fingerprint, s->first, &unused) == ST_OK &&
	       memcmp(typed, s->first, sizeof(typed)) == 0;
}

enum status votes_next(struct succession *s, struct audit *a, const struct observe_hook *hook,
                       struct fault *fault)
{
	enum status st = succession_next(s, fault);

	if (st != ST_OK)
		return st;
	audit_free(a);
	st = observe_file(a, s->path, s->expected, hook, fault);
	if (st == ST_NOT_FOUND) /* the file has just vanished, which is not the end of the votes */
		return fault->st = ST_IO;
	return st == ST_OK ? succession_accept(s, a, fault) : st;
}

void votes_print_heading(const struct manifest *m)
{
	tell(words_in(tongue, "Vote %u: %s"), manifest_vote_number(m),
	     bidi_isolate(m->title.in[observer_names(m)]).text);
}

void votes_tell_unseen(const struct manifest *m)
{
	char name[SUCCESSION_NAME_BYTES];

	tell_more(words_in(tongue, "Another vote followed, and was not checked. To include it, put its "
	                           "archive %s in the same folder, and give the fingerprint from the "
	                           "poster."),
	          succession_name(name, manifest_vote_number(m) + 1));
}

/* --- verify ---------------------------------------------------------------------------------- */

/* For each vote, by its number, what the final list must repeat. */
static char warnings[MANIFEST_VOTES_MAX + 1][RESULT_WARNINGS_TEXT];

/* A vote that passes gets no verdict of its own, so that the only one is that of the whole. */
static enum status print_vote(const struct succession *s, const struct audit *a, bool is_first,
                              struct fault *fault)
{
	struct result *r;
	enum status st = observe_result(&r, a, fault);

	if (st == ST_OK && opt.json) {
		printf("%s", is_first ? "" : ",");
		if (print_json(a, r) != ST_OK)
			st = fault_set(fault, ST_IO, "%s", fault_reason(ST_IO));
	} else if (st == ST_OK) {
		printf("=== %s ===\n\n", s->path);
		print_checks(a);
		print_result(a, r);
		print_findings(a, r);
		if (r != NULL && a->verdict == AUDIT_GOOD)
			(void)result_warnings(warnings[manifest_vote_number(r->manifest)], r, tongue);
	}
	result_free(r);
	return st;
}

static void print_list(const struct succession *s)
{
	if (s->passed > 0)
		tell("%s", words_in(tongue, "These votes follow from the fingerprint that you gave, and "
		                            "passed all checks:"));
	for (unsigned int i = 0; i < s->passed; i++) {
		const char *warning = warnings[manifest_vote_number(s->manifest[i])];

		votes_print_heading(s->manifest[i]);
		if (warning[0] != '\0')
			cli_words(words_in(tongue, "WARNING: "), "%s", warning);
	}
	printf("\n");
}

static void print_end(const struct succession *s, const struct audit *a, const struct fault *broken)
{
	print_list(s);
	if (broken != NULL) {
		tell(broken->st == ST_ELECTION ? words_in(tongue, "NO: %s.") :
		                                 words_in(tongue, "CANNOT TELL: %s."),
		     broken->what);
		tell_more("%s", broken->why);
		tell_more("%s", broken->next);
	} else if (s->is_unfinished) {
		tell(words_in(tongue, "The verdict below is about %s."), s->path);
		print_conclusion(a, NULL);
	} else {
		tell(words_in(tongue, "YES: all checks passed for votes 1 to %u."), s->count);
		if (s->has_successor && a->manifest != NULL)
			votes_tell_unseen(a->manifest);
		else
			tell_more("%s", words_in(tongue, "The last archive names no further vote. An older "
			                                 "copy would not show one."));
	}
}

static void print_json_end(const struct succession *s, int code, const struct fault *broken)
{
	printf("],\n\"verdict\": \"%s\"", code == CLI_YES    ? "yes" :
	                                  code == CLI_UNSURE ? "cannot-tell" :
	                                                       "no");
	if (broken != NULL)
		printf(",\n\"cause\": \"%s\",\n\"vote\": %u",
		       broken->st == ST_ELECTION ? "does-not-follow" : "missing-link", s->count + 1);
	printf("}\n");
}

int votes_verify(struct succession *s)
{
	struct audit a = { .verdict = AUDIT_UNDECIDED };
	struct fault fault = { 0 };
	enum status st;
	int code;

	if (opt.json)
		printf("{\"votes\": [\n");
	for (bool is_first = true;
	     (st = votes_next(s, &a, &(struct observe_hook){ 0 }, &fault)) == ST_OK &&
	     (st = print_vote(s, &a, is_first, &fault)) == ST_OK;)
		is_first = false;
	code = st == ST_NOT_FOUND ? observed(&a) : st == ST_ELECTION ? CLI_NO : CLI_UNSURE;
	if (st != ST_NOT_FOUND && st != ST_ELECTION && st != ST_INCOMPLETE)
		code = cli_fault(&fault);
	else if (opt.json)
		print_json_end(s, code, st == ST_NOT_FOUND ? NULL : &fault);
	else
		print_end(s, &a, st == ST_NOT_FOUND ? NULL : &fault);
	audit_free(&a);
	succession_free(s);
	return cli_done(code);
}
