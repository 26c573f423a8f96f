/*
 * votes.c: verifies the votes of a meeting in order, and gives one verdict for all (votes.h).
 */
#include "voter-client/observer/votes.h" /* tongue: the user's language */

#include "common/explain/declaration_words.h"
#include "common/text/bidi.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "voter-client/observer/result_page.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool votes_begin(struct succession *s, const char *archive)
{
	struct fault unused;
	uint8_t typed[ELECTION_ID_BYTES];

	return opt.fingerprint != NULL &&
	       succession_begin_with(s, archive,
	                             result_page_is(archive) ? result_page_peek(archive) :
	                                                       succession_peek(archive)) &&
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

/* Does election.kalpis in the archive's folder claim to be a later vote of m's meeting? */
static bool has_later(const struct manifest *m)
{
	const char *slash = strrchr(opt.archive, '/');
	char path[LIMIT_PATH_BYTES];
	struct manifest *other;
	bool is_later;

	if (!bounded_printf(path, sizeof(path), "%.*selection.kalpis",
	                    slash == NULL ? 0 : (int)(slash + 1 - opt.archive), opt.archive))
		return false;
	other = succession_peek(path);
	is_later = other != NULL && manifest_vote_number(other) > manifest_vote_number(m) &&
	           memcmp(manifest_poster_id(other), manifest_poster_id(m), ELECTION_ID_BYTES) == 0;
	manifest_free(other);
	return is_later;
}

void votes_tell_unseen(const struct manifest *m)
{
	char name[SUCCESSION_NAME_BYTES];

	if (has_later(m))
		tell(words_in(tongue, "Another vote followed, and was not checked. To include it, run this "
		                      "again with %s, and give the fingerprint from the poster."),
		     "election.kalpis");
	else
		tell(words_in(tongue, "Another vote followed, and was not checked. To include it, put its "
		                      "archive in the same folder, rename it to %s, and give the "
		                      "fingerprint from the poster."),
		     succession_name(name, manifest_vote_number(m) + 1));
}

/* --- verify ---------------------------------------------------------------------------------- */

/* The votes are kept to the end, because a run-off changes an earlier one's result. */
static struct audit audits[MANIFEST_VOTES_MAX + 1];
static struct result *results[MANIFEST_VOTES_MAX + 1];
static char *paths[MANIFEST_VOTES_MAX + 1];

/* Audits the next vote into element i. */
static enum status read_vote(struct succession *s, size_t i, struct fault *fault)
{
	enum status st = votes_next(s, &audits[i], &(struct observe_hook){ .takes_page = true }, fault);

	if (st != ST_OK || (st = observe_result(&results[i], &audits[i], fault)) != ST_OK)
		return st;
	return (paths[i] = strdup(s->path)) != NULL ?
	           ST_OK :
	           fault_set(fault, ST_NO_MEMORY, "not enough memory");
}

/* A vote that passes gets no verdict of its own, so that the only one is that of the whole. */
static enum status print_vote(size_t i)
{
	if (opt.json) {
		printf("%s", i == 0 ? "" : ",");
		return print_json(&audits[i], results[i]);
	}
	printf("=== %s ===\n", paths[i]);
	(void)print_election(&audits[i], results[i]); /* either form will do */
	return ST_OK;
}

static void print_warnings(const struct result *r)
{
	const struct result_locale l = { observer_names(r->manifest), tongue };
	const struct declared_text warnings = declared_warnings(r, tongue);

	if (warnings.text[0] != '\0')
		cli_words(words_in(tongue, "WARNING: "), "%s", warnings.text);
	for (uint16_t i = 0; i < r->posts_len; i++)
		if (count_has(r->refused_posts, i))
			cli_words(words_in(tongue, "WARNING: "),
			          words_in(tongue, "This run-off does not count for “%s”, because the earlier "
			                           "vote had no such open seat."),
			          result_title(&r->contests[i], l).text);
}

static void print_list(const struct succession *s)
{
	if (s->passed > 0)
		tell("%s", words_in(tongue, "These votes follow from the fingerprint that you gave, and "
		                            "passed all checks:"));
	for (unsigned int i = 0; i < s->passed; i++) {
		votes_print_heading(s->manifest[i]);
		if (results[i] != NULL)
			print_warnings(results[i]);
	}
	printf("\n");
}

static void print_yes(unsigned int count)
{
	enum declared_state worst = DECLARED_FINAL;

	for (unsigned int i = 0; i < count; i++) {
		const enum declared_state state = declare_all(results[i]).state;

		worst = state > worst ? state : worst;
	}
	tell(worst == DECLARED_IN_DOUBT ?
	         words_in(tongue, "YES: all checks passed for votes 1 to %u. However, a result is IN "
	                          "DOUBT.") :
	     worst == DECLARED_PROVISIONAL ?
	         words_in(tongue, "YES: all checks passed for votes 1 to %u. A result is "
	                          "provisional.") :
	         words_in(tongue, "YES: all checks passed for votes 1 to %u."),
	     count);
}

static void print_end(const struct succession *s, const struct audit *a, const struct fault *broken)
{
	if (broken == NULL && !s->is_unfinished && s->has_successor && a->manifest != NULL)
		votes_tell_unseen(a->manifest);
	else if (broken == NULL && !s->is_unfinished)
		tell("%s", words_in(tongue, "The last archive names no further vote. An older copy would "
		                            "not show one."));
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
		print_yes(s->count);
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
	const struct audit *last;
	struct fault fault = { 0 };
	size_t count = 0;
	enum status st;
	int code;

	while ((st = read_vote(s, count, &fault)) == ST_OK)
		count++;
	if (st != ST_NO_MEMORY && declare_evening(results, NULL, s->passed) != ST_OK)
		st = fault_set(&fault, ST_NO_MEMORY, "not enough memory");
	last = &audits[count > 0 ? count - 1 : 0];
	if (opt.json)
		printf("{\"votes\": [\n");
	for (size_t i = 0; st != ST_NO_MEMORY && i < count; i++)
		if (print_vote(i) != ST_OK)
			st = fault_set(&fault, ST_IO, "%s", fault_reason(ST_IO));
	code = st == ST_NOT_FOUND ? observed(last) : st == ST_ELECTION ? CLI_NO : CLI_UNSURE;
	if (st != ST_NOT_FOUND && st != ST_ELECTION && st != ST_INCOMPLETE)
		code = cli_fault(&fault);
	else if (opt.json)
		print_json_end(s, code, st == ST_NOT_FOUND ? NULL : &fault);
	else
		print_end(s, last, st == ST_NOT_FOUND ? NULL : &fault);
	for (size_t i = 0; i <= count; i++) {
		result_free(results[i]);
		audit_free(&audits[i]);
		free(paths[i]);
	}
	succession_free(s);
	return cli_done(code);
}
