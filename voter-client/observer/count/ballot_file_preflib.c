/*
 * ballot_file_preflib.c: reads PrefLib's rankings (SOC, SOI, TOC and TOI), with either the header
 * of "# KEY: value" lines or the older one of numbered names.
 */
#include "voter-client/observer/count/ballot_file.h"

#include "voter-client/observer/count/ballot_text.h"

#include <string.h>

struct preflib {
	struct ballot_file *file;
	struct fault *fault;
	char *rest;
	uint32_t line;
	uint32_t number[RANKING_OPTIONS_MAX];   /* by which ballots refer to each candidate */
	uint32_t voters;                        /* as the header says, or 0 */
};

static const char NAME_KEY[] = "# ALTERNATIVE NAME ";

/* Moves past the token and any spaces around it, if it comes next. */
static bool take(const char **at, const char *token)
{
	*at += strspn(*at, " \t");
	if (strncmp(*at, token, strlen(token)) != 0)
		return false;
	*at += strlen(token);
	*at += strspn(*at, " \t");
	return true;
}

bool ballot_file_is_preflib(const char *text)
{
	uint32_t count;

	text += strspn(text, " \t\r\n");
	if (*text == '#')
		return strstr(text, NAME_KEY) != NULL;
	if (!ballot_text_digits(&count, &text) || strspn(text, " \r\n") == 0)
		return false;
	text += strspn(text, " \r\n");
	return take(&text, "1,");
}

static enum status refuse_line(const struct preflib *p)
{
	return ballot_file_refuse(p->file, p->fault, p->line,
	                          "this line does not follow PrefLib's format for rankings");
}

static unsigned int find_candidate(const struct preflib *p, uint32_t number)
{
	unsigned int i = 0;

	while (i < p->file->candidates && p->number[i] != number)
		i++;
	return i;
}

static enum status read_name(struct preflib *p, const char *at, const char *separator)
{
	uint32_t number;

	if (at == NULL || !ballot_text_digits(&number, &at) || !take(&at, separator) ||
	    find_candidate(p, number) < p->file->candidates)
		return refuse_line(p);
	if (ballot_file_add_name(p->file, at, p->line, p->fault) != ST_OK)
		return ST_FORMAT;
	p->number[p->file->candidates - 1] = number;
	return ST_OK;
}

static enum status read_key(struct preflib *p, const char *at)
{
	if (take(&at, NAME_KEY))
		return read_name(p, at, ":");
	if (take(&at, "# NUMBER VOTERS:"))
		return ballot_text_whole(&p->voters, at) ? ST_OK : refuse_line(p);
	if (take(&at, "# TITLE:"))
		ballot_file_copy(p->file->title, at);
	else if (take(&at, "# DATA TYPE:") && !ballot_text_is_listed("|soc|soi|toc|toi|", at))
		return ballot_file_refuse(p->file, p->fault, p->line,
		                          "PrefLib files of type \"%.60s\" do not hold rankings", at);
	return ST_OK;
}

/* After the names come the numbers of voters, of ballots, and of different rankings. */
static enum status read_old_header(struct preflib *p, uint32_t candidates)
{
	const char *at;

	for (uint32_t i = 0; i < candidates; i++)
		if (read_name(p, ballot_text_line(&p->rest, &p->line), ",") != ST_OK)
			return ST_FORMAT;
	at = ballot_text_line(&p->rest, &p->line);
	return at != NULL && ballot_text_digits(&p->voters, &at) && take(&at, ",") &&
	       ballot_text_digits(&p->voters, &at) ? ST_OK : refuse_line(p);
}

/* "3", or "{1,2}" for equal ranks. */
static bool read_rank(const struct preflib *p, struct ballot_marks *m, const char **at,
                      uint32_t rank)
{
	const bool is_group = take(at, "{");
	uint32_t number;

	if (is_group && take(at, "}"))
		return true;
	do {
		if (!ballot_text_digits(&number, at) || find_candidate(p, number) == p->file->candidates)
			return false;
		ballot_marks_add(m, find_candidate(p, number), rank);
	} while (is_group && take(at, ","));
	return !is_group || take(at, "}");
}

/* "5: 3,{1,2}" */
static enum status read_ballot(const struct preflib *p, const char *at)
{
	struct ballot_marks m = { .line = p->line };

	if (!ballot_text_digits(&m.ballots, &at) || !(take(&at, ":") || take(&at, ",")))
		return refuse_line(p);
	for (uint32_t rank = 1; *at != '\0'; rank++)
		if ((rank > 1 && !take(&at, ",")) || !read_rank(p, &m, &at, rank))
			return refuse_line(p);
	return ballot_marks_store(p->file, &m, p->fault);
}

enum status ballot_file_preflib(struct ballot_file *f, char *text, struct fault *fault)
{
	struct preflib p = { .file = f, .fault = fault };
	enum status st = ST_OK;
	const char *line;
	uint32_t candidates;

	p.rest = text;
	while (st == ST_OK && (line = ballot_text_line(&p.rest, &p.line)) != NULL) {
		if (*line == '#')
			st = read_key(&p, line);
		else if (f->candidates == 0 && ballot_text_whole(&candidates, line))
			st = read_old_header(&p, candidates);
		else
			st = read_ballot(&p, line);
	}
	if (st == ST_OK && p.voters != 0 && p.voters != f->ballots)
		return ballot_file_refuse(f, fault, p.line, "the ballots add up to %u, but the header "
		                          "says %u", f->ballots, p.voters);
	return st;
}
