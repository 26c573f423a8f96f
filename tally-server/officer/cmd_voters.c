/*
 * cmd_voters.c: the command `check-voters`, which validates and summarises the voter register
 * without making any cards.
 */
#include "tally-server/officer/officer.h"

#include "common/desk/talk.h"
#include "tally-server/officer/screening/list_doubts.h"

#include <stdio.h>
#include <stdlib.h>

static void print_row(const char *style, const char *district, size_t voters, uint64_t weight)
{
	printf("  %-24s %-24s %9zu %12llu\n", style, district, voters, (unsigned long long)weight);
}

static void print_summary(const struct voters *v, const struct manifest *m, const char *path)
{
	size_t count[LIMIT_STYLES] = { 0 };
	uint64_t weight[LIMIT_STYLES] = { 0 }, all = 0;

	for (size_t i = 0; i < v->count; i++) {
		count[v->list[i].style]++;
		weight[v->list[i].style] += v->list[i].weight;
		all += v->list[i].weight;
	}
	cli_say("Summary of %s:", path);
	cli_say("  ballot style             district                    voters       weight");
	for (uint16_t i = 0; i < m->styles_len; i++)
		print_row(m->styles[i].id, m->units[m->styles[i].unit].name.in[0], count[i], weight[i]);
	print_row("all", "", v->count, all);
	findings_print(&v->found, path);
}

enum status read_register(struct voters *v, const struct manifest *m, struct fault *fault)
{
	enum status st;

	opt.register_is.may_repeat = opt.same_notes;   /* register_is: how to read the voter list */
	opt.register_is.is_screened = true;
	opt.register_is.may_ask = talk_is_terminal();
	st = voters_read(v, m, opt.voters, &opt.register_is, fault);

	if (st == ST_OK && !opt.same_notes)
		st = voters_check_notes(v, opt.voters, &opt.register_is, fault);
	if (st != ST_OK) {
		findings_print(&v->found, opt.voters);
		return st;
	}
	if (v->heading > 0)
		cli_say("note: the start of %s, up to line %u, was treated as a heading", opt.voters,
		        v->heading);
	print_summary(v, m, opt.voters);
	return fflush(stdout) == 0 ? ST_OK : fault_set(fault, ST_IO, "the output cannot be written");
}

enum status check_whole_list(const struct voters *v, const struct manifest *m, struct fault *fault)
{
	struct fault doubt;
	const bool is_too_few = !opt.accepts_too_few && list_doubts_too_few(m, v->count, &doubt);

	if (!is_too_few && (opt.accepts_weights || !list_doubts_voters(v, &doubt)))
		return ST_OK;
	*fault = doubt;
	fault_next(fault, "%s To go on anyway, add %s.", doubt.next,
	           is_too_few ? "--too-few" : "--revealing-weights");
	return ST_FORMAT;
}

/* Writes the voters to opt.out as "STYLE WEIGHT NOTE" lines, a format that voters_read accepts. */
static enum status write_lines(const struct voters *v, const struct manifest *m,
                               struct fault *fault)
{
	char *text = NULL;
	size_t len = 0;
	FILE *f = open_memstream(&text, &len);
	enum status st;

	for (size_t i = 0; f != NULL && i < v->count; i++)
		(void)fprintf(f, "%s %u%s%s\n", m->styles[v->list[i].style].id, v->list[i].weight,
		              v->list[i].note[0] == '\0' ? "" : " ", v->list[i].note);
	if (f == NULL || fclose(f) != 0)
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	else
		st = office_write(opt.out, text, len, fault);
	free(text);
	return st;
}

int run_check_voters(void)
{
	struct voters voters = { 0 };
	struct manifest *m = NULL;
	struct fault fault = { 0 };
	uint64_t weight = 0;
	enum status st;

	if ((st = open_manifest(&m, &fault)) == ST_OK)
		st = read_register(&voters, m, &fault);
	if (st == ST_OK)
		st = check_whole_list(&voters, m, &fault);
	for (size_t i = 0; i < voters.count; i++)
		weight += voters.list[i].weight;
	if (st == ST_OK && opt.out != NULL)
		st = write_lines(&voters, m, &fault);
	if (st == ST_OK) {
		printf("voters=%zu\nweight_sum=%llu\n", voters.count, (unsigned long long)weight);
		cli_say("Next: check these numbers, then enrol the voters: tally-officer enrol");
	}
	voters_free(&voters);
	manifest_free(m);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}
