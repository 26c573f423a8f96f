/*
 * cmd_together.c: `voter-observer verify` with several archives, for an election that was split
 * over many chains, such as one per constituency (docs/run/polling-places.md).
 *
 * Contests are summed if they have the same id, options, counting method and number of decimals.
 * Turnout is summed only if all archives with a result share a contest; otherwise the same people
 * may have voted several times. A rehearsal's contest is never added to a real election's contest.
 *
 * Invariant: the verdict is that of the worst archive. It is YES only if a list of fingerprints was
 * given, and every election in it is present exactly once.
 */
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_words.h"
#include "common/office/office.h"
#include "common/office/poster.h"
#include "common/text/hex.h"
#include "common/text/plain.h"
#include "common/words/words.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { CHAINS_MAX = 10000, LIST_BYTES_MAX = CHAINS_MAX * 100, ID_BYTES = 32 };

/* One contest's totals over all archives. The names come from the first archive that has it. */
struct sum {
	char *id;
	char *title;
	char **option;                 /* all ids, followed by all names */
	uint64_t *count;
	bool *is_shown, *is_withdrawn; /* per slot; true if so in any archive */
	uint16_t slots;
	enum contest_count by;
	unsigned int decimals;         /* decimal places of each count */
	bool is_rehearsal, is_mixed;
	uint64_t ballots;
	unsigned int chains, annulled;
	bool is_incomplete, has_counts;   /* some counts are withheld; some are published */
};

struct together {
	uint8_t (*print)[ID_BYTES];   /* the listed fingerprints, or else those seen */
	bool *is_here;
	size_t prints;
	struct sum *sum;
	size_t sums;
	uint64_t live, roll, tests;
	unsigned int yes, no, unsure, final, cancelled;
	bool is_in_doubt;
};

/* --- the list of fingerprints ----------------------------------------------------------------- */

/* The fingerprint's index in the list, or t->prints if it is not there. */
static size_t find(const struct together *t, const uint8_t id[static ID_BYTES])
{
	size_t i = 0;

	while (i < t->prints && memcmp(t->print[i], id, ID_BYTES) != 0)
		i++;
	return i;
}

/* Add a fingerprint to the list, ignoring duplicates. */
static enum status add_entry(struct together *t, const char *line, unsigned int number,
                             struct fault *fault)
{
	uint8_t print[ID_BYTES];
	struct fault why = { 0 };
	enum status st;

	if (t->prints == CHAINS_MAX)
		return fault_set(fault, ST_LIMIT, "%s has more than %d fingerprints", opt.list, CHAINS_MAX);
	if ((st = office_fingerprint(print, line, &why)) != ST_OK) {
		(void)fault_set(fault, st, "%s:%u: %s", opt.list, number, why.what);
		fault_next(fault, "%s", why.next);
		return st;
	}
	if (find(t, print) == t->prints)
		memcpy(t->print[t->prints++], print, ID_BYTES);
	return ST_OK;
}

/* Read one fingerprint per line, in any common text encoding. "#" starts a comment. */
static enum status read_list(struct together *t, struct fault *fault)
{
	uint8_t *bytes = NULL;
	char *text = NULL;
	size_t len;
	enum status st;

	t->print = alloc_zero(CHAINS_MAX, sizeof(*t->print));
	t->is_here = alloc_zero(CHAINS_MAX, sizeof(*t->is_here));
	if (t->print == NULL || t->is_here == NULL)
		return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	if (opt.list == NULL)
		return ST_OK;
	if ((st = file_read(opt.list, &bytes, &len, LIST_BYTES_MAX)) == ST_OK)
		st = plain_copy(&text, &len, bytes, len, PLAIN_AS_IT_IS);
	free(bytes);
	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", opt.list,
		                 fault_reason(st));
	for (unsigned int number = 1, at = 0; st == ST_OK && at < len; number++) {
		char *line = text + at, *end = line + strcspn(line, "\r\n");

		at += (unsigned int)(end - line) + (strncmp(end, "\r\n", 2) == 0 ? 2 : 1);
		*end = '\0';
		line[strcspn(line, "#")] = '\0';
		if (line[strspn(line, " \t")] != '\0')
			st = add_entry(t, line, number, fault);
	}
	free(text);
	if (st == ST_OK && t->prints == 0)
		st = fault_set(fault, ST_FORMAT, "there is no fingerprint in %s", opt.list);
	return st;
}

/* --- the sums --------------------------------------------------------------------------------- */

/* Only weighted counts have decimal places. */
static unsigned int decimals_of(const struct manifest_contest *c)
{
	return c->count == COUNT_WEIGHT ? c->weight_decimals : 0;
}

static bool is_same(const struct sum *s, const struct manifest *m, const struct manifest_contest *c)
{
	if (strcmp(s->id, c->id) != 0 || s->slots != c->ciphertexts_len || s->by != c->count ||
	    s->decimals != decimals_of(c) || s->is_rehearsal != m->rehearsal ||
	    s->is_mixed != manifest_is_mixed(c))
		return false;
	for (uint16_t i = 0; i < s->slots; i++) {
		const struct manifest_option *o = manifest_slot_option(c, i);

		if (strcmp(s->option[i], o == NULL ? "" : o->id) != 0)
			return false;
	}
	return true;
}

static struct sum *new_sum(struct together *t, const struct manifest *m,
                           const struct manifest_contest *c, uint16_t names)
{
	struct sum *more = realloc(t->sum, (t->sums + 1) * sizeof(*more)), *s;

	if (more == NULL)
		return NULL;
	t->sum = more;
	s = &t->sum[t->sums++];
	*s = (struct sum){ .slots = c->ciphertexts_len, .decimals = decimals_of(c), .by = c->count,
	                   .is_rehearsal = m->rehearsal, .is_mixed = manifest_is_mixed(c) };
	s->id = strdup(c->id);
	s->title = strdup(c->title.in[names]);
	s->option = alloc_zero(2 * (size_t)s->slots, sizeof(*s->option));
	s->count = alloc_zero(s->slots, sizeof(*s->count));
	s->is_shown = alloc_zero(2 * (size_t)s->slots, sizeof(*s->is_shown));
	if (s->id == NULL || s->title == NULL || s->option == NULL || s->count == NULL ||
	    s->is_shown == NULL)
		return NULL;
	s->is_withdrawn = s->is_shown + s->slots;
	for (uint16_t i = 0; i < s->slots; i++) {
		const struct manifest_option *o = manifest_slot_option(c, i);

		s->option[i] = strdup(o == NULL ? "" : o->id);
		s->option[s->slots + i] = strdup(o == NULL ? words_in(tongue, "(blank)") :
		                                  o->name.in[names]);
		if (s->option[i] == NULL || s->option[s->slots + i] == NULL)
			return NULL;
	}
	return s;
}

static struct sum *sum_of(struct together *t, const struct manifest *m,
                          const struct manifest_contest *c, uint16_t names)
{
	for (size_t i = 0; i < t->sums; i++)
		if (is_same(&t->sum[i], m, c))
			return &t->sum[i];
	return new_sum(t, m, c, names);
}

static void add_group(struct sum *s, const struct result_contest *c, const uint64_t *counts)
{
	const bool is_by_ranking = manifest_is_ranked(c->contest) && !s->is_mixed &&
	                           !manifest_is_compared(c->contest);   /* not Schulze or Borda */

	s->has_counts = true;
	for (uint16_t i = 0; i < s->slots; i++) {
		const uint16_t option = result_slot_option(c, i);

		s->count[i] += counts[i];
		s->is_shown[i] |= is_by_ranking ? counts[i] > 0 : result_shows_slot(c, counts, i);
		s->is_withdrawn[i] |= option != MANIFEST_NONE &&
		                      c->option[option].status == RESULT_WITHDRAWN;
	}
}

static bool add_contest(struct together *t, const struct result_contest *c)
{
	const struct manifest *m = c->result->manifest;
	struct sum *s = sum_of(t, m, c->contest, observer_names(m));
	uint32_t len;
	const uint64_t *counts = election_result(c->result->election, &len);

	if (s == NULL)
		return false;
	s->chains++;
	s->annulled += c->is_annulled;
	s->is_incomplete |= c->state != RESULT_COMPLETE;
	for (const struct result_group *g = c->groups; g < c->groups + c->groups_len; g++) {
		s->ballots += g->tally->ballots;
		if (g->ways > 0)   /* way: unweighted or weighted */
			add_group(s, c, counts + g->tally->first);
	}
	return true;
}

static bool add_up(struct together *t, const struct audit *a)
{
	struct declared_text alarm;
	struct result *r;
	bool is_added = true;

	if (result_new(&r, a->election, a->verdict != AUDIT_GOOD) != ST_OK)
		return false;
	t->live += r->sum.live;
	t->roll += r->sum.voters;
	t->tests += r->sum.tests;
	t->final++;
	if ((alarm = declared_alarm(r, tongue)).state == DECLARED_IN_DOUBT) {
		cli_words(words_in(tongue, "WARNING: "), "%s", alarm.text);
		t->is_in_doubt = true;
	}
	for (uint16_t c = 0; c < r->contests_len && is_added; c++)
		is_added = add_contest(t, &r->contests[c]);
	result_free(r);
	return is_added;
}

/* --- one archive ------------------------------------------------------------------------------ */

void tell_archive(const char *path, const struct audit *a, int code)
{
	static const char *const WORD[] = { [CLI_YES] = WORDS("YES"), [CLI_NO] = WORDS("NO "),
	                                    [CLI_UNSURE] = WORDS("?  ") };
	const char *title = a->manifest == NULL ? words_in(tongue, "no election") :
	                    a->manifest->title.in[observer_names(a->manifest)];

	printf("%s  %s: %s", words_in(tongue, WORD[code <= CLI_UNSURE ? code : CLI_NO]), path, title);
	if (a->manifest != NULL && a->manifest->rehearsal)
		printf("%s", words_in(tongue, "  (REHEARSAL: not an election)"));
	if (a->verdict == AUDIT_PROBLEM)
		printf(words_in(tongue, "; the check \"%s\" failed"), audit_check_name(a->failed));
	else if (a->is_cut)
		printf("%s", words_in(tongue, "; this copy is incomplete"));
	printf("\n");
}

/* Verify opt.archive and, if it has a result and no check failed, add it to the totals. On failure,
 * *fault says why the archive could not be processed. */
static enum status take(struct together *t, struct fault *fault)
{
	uint8_t id[ID_BYTES];
	char text[2 * ID_BYTES + 1];
	bool has_id = poster_read_id(opt.archive, id);
	size_t at = has_id ? find(t, id) : t->prints;
	struct audit a;
	enum status st;
	int code;

	if (at < t->prints && t->is_here[at]) {
		(void)fault_set(fault, ST_DUPLICATE, "%s belongs to an election that was already given",
		                opt.archive);
		fault_why(fault, "Its ballots would be counted twice.");
		fault_next(fault, "Give one archive for each election. To compare two archives of the same "
		           "election, use: voter-observer compare");
		return ST_DUPLICATE;
	}
	assert(t->print != NULL);
	if (opt.list == NULL && at == t->prints && at < CHAINS_MAX && has_id)   /* no list */
		memcpy(t->print[t->prints++], id, sizeof(id));
	if (opt.list != NULL)
		hex_encode(text, at < t->prints ? t->print[at] : t->print[0], ID_BYTES);
	opt.fingerprint = opt.list == NULL ? NULL : text;
	st = observe_each(&a, &(struct observe_hook){ .each = NULL }, fault);
	if (st == ST_OK && a.cause == CAUSE_NO_ARCHIVE)
		st = audit_explain(fault, &a, opt.archive);
	if (st == ST_OK) {
		code = observed(&a);
		tell_archive(opt.archive, &a, code);
		t->yes += code == CLI_YES;
		t->unsure += code == CLI_UNSURE;
		t->no += code != CLI_YES && code != CLI_UNSURE;
		if (at < t->prints)
			t->is_here[at] = true;
		t->cancelled += a.verdict != AUDIT_PROBLEM && a.election != NULL &&
		                election_phase(a.election) == PHASE_CANCELLED;
		if (a.verdict != AUDIT_PROBLEM && a.election != NULL &&
		    election_phase(a.election) == PHASE_FINAL && !add_up(t, &a))
			st = fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	}
	audit_free(&a);
	return st;
}

/* --- the summary ------------------------------------------------------------------------------ */

/* The note that follows a contest's heading if some or all of its counts are unpublished; otherwise
 * "". */
static const char *state_of(const struct sum *s)
{
	if (!s->has_counts)
		return words_in(tongue, "; none is published");
	return s->is_incomplete ? words_in(tongue, "; incomplete, since some are not published") : "";
}

/* Whether all archives that have a result share a contest. */
static bool share_a_contest(const struct together *t)
{
	for (size_t i = 0; i < t->sums; i++)
		if (t->sum[i].chains == t->final)
			return true;
	return false;
}

static void tell_counts(const struct sum *s)
{
	char name[RESULT_TEXT];

	if (s->annulled > 0)
		tell_more(words_count(tongue, "Annulled in %u archive, whose votes are included below.",
		                      "Annulled in %u archives, whose votes are included below.",
		                      s->annulled), s->annulled);
	if (s->is_mixed && s->has_counts)
		tell_more("%s", words_in(tongue, "First choices, as cast."));
	for (uint16_t o = 0; o < s->slots; o++) {
		(void)snprintf(name, sizeof(name), s->is_withdrawn[o] ? "%s (%s)" : "%s",
		               s->option[s->slots + o], words_in(tongue, "withdrawn"));
		if (s->is_shown[o])
			print_weighted(name, s->count[o], s->decimals);
	}
}

static void tell_sums(const struct together *t)
{
	printf("\n");
	if (share_a_contest(t))
		printf(words_count(tongue, "turnout: %llu of %llu, %llu ballot audited\n",
		                   "turnout: %llu of %llu, %llu ballots audited\n", t->tests),
		       (unsigned long long)t->live, (unsigned long long)t->roll,
		       (unsigned long long)t->tests);
	if (t->cancelled > 0)
		tell(words_count(tongue, "cancelled: %u election has no result",
		                 "cancelled: %u elections have no result", t->cancelled), t->cancelled);
	for (size_t i = 0; i < t->sums; i++) {
		const struct sum *s = &t->sum[i];

		printf("\n");
		cli_words(words_in(tongue, "contest: "),
		          words_count(tongue, "%s, in %u of %zu archives: %llu ballot%s",
		                      "%s, in %u of %zu archives: %llu ballots%s", s->ballots),
		          s->title, s->chains, opt.files.count, (unsigned long long)s->ballots,
		          state_of(s));
		tell_counts(s);
	}
}

static int tell_unsure(const struct together *t, size_t missing)
{
	tell(words_in(tongue, "CANNOT TELL: %u of %zu archives passed all "
	                      "checks."), t->yes, opt.files.count);
	if (opt.list == NULL)
		tell_more(words_in(tongue, "Without --fingerprints, there is no way to check that these "
		                   "elections belong together."));
	if (missing > 0)
		tell(words_in(tongue, "missing: %zu of the %zu elections in %s have no archive here"),
		     missing, t->prints, opt.list);
	return CLI_UNSURE;
}

static int tell_all(const struct together *t)
{
	size_t missing = t->prints;

	for (size_t i = 0; i < t->prints; i++)
		missing -= t->is_here[i];
	if (t->no == 0)
		tell_sums(t);
	printf("\n");
	if (t->no > 0) {
		tell(words_count(tongue, "NO: %u of %zu archives fails a check. For details: "
		                 "voter-observer verify FILE", "NO: %u of %zu archives fail a check. For "
		                 "details: voter-observer verify FILE", t->no), t->no, opt.files.count);
		return CLI_NO;
	}
	if (opt.list == NULL || missing > 0 || t->unsure > 0)
		return tell_unsure(t, missing);
	if (t->is_in_doubt)
		tell(words_in(tongue, "YES: all checks passed. However, the result is IN DOUBT."));
	else if (t->prints == 1)
		tell(words_in(tongue, "YES: all checks passed for the only election on the list."));
	else
		tell(words_in(tongue, "YES: all %zu elections on the list are here, and all checks "
		              "passed."), t->prints);
	return CLI_YES;
}

static void forget(struct together *t)
{
	for (size_t i = 0; i < t->sums; i++) {
		struct sum *s = &t->sum[i];

		for (size_t k = 0; s->option != NULL && k < 2 * (size_t)s->slots; k++)
			free(s->option[k]);
		free(s->option);
		free(s->count);
		free(s->is_shown);
		free(s->id);
		free(s->title);
	}
	free(t->sum);
	free(t->print);
	free(t->is_here);
}

int run_together(void)
{
	struct fault fault = { 0 };
	struct together t = { .sums = 0 };
	enum status st;
	int code;

	if (opt.fingerprint != NULL && poster_check_form(opt.fingerprint, &fault) != ST_OK) {
		fault_next(&fault, "Put the whole fingerprint in quotes: --fingerprint \"1a2b 3c4d ...\"");
		return cli_misuse(&fault);   /* unquoted groups of digits were taken for files */
	}
	if (opt.json || opt.fingerprint != NULL) {
		(void)fault_set(&fault, ST_USAGE, "--json and --fingerprint can only be used with a single "
		                "archive");
		fault_next(&fault, "List all fingerprints in a file: --fingerprints LIST. To compare two "
		           "archives of the same election, use: voter-observer compare");
		return cli_misuse(&fault);
	}
	st = read_list(&t, &fault);
	for (size_t i = 0; i < opt.files.count && st == ST_OK; i++) {
		opt.archive = opt.files.word[i];
		st = take(&t, &fault);
	}
	code = st == ST_OK ? cli_done(tell_all(&t)) : cli_fault(&fault);
	forget(&t);
	return code;
}
