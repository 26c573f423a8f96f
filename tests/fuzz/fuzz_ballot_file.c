/*
 * fuzz_ballot_file.c: fuzzes the readers of `kalpis count`. An input is either refused with a
 * message, or meets the contract of ballot_file.h and is counted without losing a vote. Its length
 * selects the rule and the options.
 */
#include "common/text/text.h"
#include "tests/unit/lib/must.h"
#include "voter-client/observer/count/recount.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);
const uint32_t fuzz_runs = 3000;

static void check_count(const struct recount *r)
{
	const struct ballot_file *f = &r->file;

	must(f->ballots > 0 && f->ballots <= LIMIT_VOTERS);
	must(r->count.outcome.elected <= r->limits.seats);
	for (unsigned int i = 0; i < f->candidates; i++) {
		must(text_is_utf8(f->name[i], strlen(f->name[i])) && strchr(f->name[i], '\033') == NULL);
		must(!f->withdrawn[i] || !count_has(r->winners, i));
	}
	for (unsigned int i = 0; i < f->notes; i++)
		must(text_is_utf8(f->note[i], strlen(f->note[i])));
	for (unsigned int k = 0; k < r->count.rounds_len; k++) {
		uint64_t sum = r->count.round[k].exhausted;

		for (unsigned int i = 0; i < f->candidates; i++)
			sum += r->count.round[k].votes[i];
		must(sum == (uint64_t)(r->ballots - r->blank) * r->count.one);
		must(sum >= r->count.round[k].exhausted);
	}
}

static const char *columns[] = { "B-C" }, *aliases[] = { "Ada=Ben" }, *blanks[] = { "0" };
static const struct ballot_options OPTIONS[] = {
	{ 0 },
	{ .equal = POLICY_SKIP, .repeated = POLICY_STOP, .duplicates = DUPLICATES_LAST },
	{ .equal = POLICY_STOP, .repeated = POLICY_DISCARD, .after_id = AFTER_ID_CHOICE },
	{ .equal = POLICY_DISCARD, .repeated = POLICY_SKIP, .after_id = AFTER_ID_COUNT },
	{ .question = "1", .alias = { aliases, 1, 1 }, .blank = { blanks, 1, 1 } },
	{ .columns = { columns, 1, 1 }, .weight = "A" },
	{ .best = BEST_HIGHEST }
};

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	static struct recount r;
	struct fault fault = { 0 };
	size_t rules = 1;
	enum status st;

	while (COUNT_RULES[rules] != NULL)
		rules++;
	r = (struct recount){ .rule = COUNT_RULES[len % rules], .limits.is_format7 = true };
	st = ballot_file_read(&r.file, "file", data, len,
	                      &OPTIONS[len % (sizeof(OPTIONS) / sizeof(OPTIONS[0]))], &fault);
	r.limits.seats = r.file.seats > 0 ? r.file.seats : 2;
	if (st == ST_OK && recount_run(&r, &fault) == ST_OK)
		check_count(&r);
	else
		must(fault.what[0] != '\0' && fault.next[0] != '\0');
	recount_free(&r);
	return 0;
}
