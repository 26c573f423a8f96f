/*
 * members.c: reads, writes and searches the stored list of members.
 */
#include "tally-server/hosted/election/state/members.h"

#include "common/base/alloc.h"
#include "common/text/fold.h"
#include "common/text/number.h"
#include "common/text/search.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { LIST_BYTES_MAX = 256 << 20, VACANT_MIN = 5, VACANT_MAX = 5000 };

uint32_t members_vacant(size_t count)
{
	return count / 10 < VACANT_MIN ? VACANT_MIN :
	       count / 10 > VACANT_MAX ? VACANT_MAX : (uint32_t)(count / 10);
}

enum status members_read(struct members *out, const struct election_dir *dir, struct fault *fault)
{
	uint8_t *bytes;
	size_t len, lines = 0;
	enum status st = dir_read(&dir->work, STATE_MEMBERS, &bytes, &len, LIST_BYTES_MAX);

	*out = (struct members){ .text = (char *)bytes };
	for (size_t i = 0; st == ST_OK && i < len; i++)
		lines += bytes[i] == '\n';
	if (st == ST_OK && (out->at = alloc_zero(lines + 1, sizeof(*out->at))) == NULL)
		st = ST_NO_MEMORY;
	for (char *rest = out->text; st == ST_OK && out->count < lines; out->count++) {
		char *line = strsep(&rest, "\n");
		struct member *m = &out->at[out->count];

		m->address = strsep(&line, "\t");
		m->style = strsep(&line, "\t");
		m->weight = strsep(&line, "\t");
		m->label = strsep(&line, "\t");
		m->name = line == NULL ? "" : strsep(&line, "\t");
		m->identifier = line == NULL ? "" : strsep(&line, "\t");
		m->postal = line == NULL ? "" : line;
		if (m->label == NULL)
			st = ST_FORMAT;
	}
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the list of members cannot be read");
}

bool members_signs_in(const struct member *who)
{
	return who->identifier != NULL && who->identifier[0] != '\0';
}

const char *members_name(const struct member *who)
{
	return who->name[0] != '\0' ? who->name : who->address;
}

void members_put(FILE *f, const struct member *who)
{
	(void)fprintf(f, "%s\t%s\t%s\t%s\t%s", who->address, who->style, who->weight, who->label,
	              who->name == NULL ? "" : who->name);
	if (who->postal != NULL && who->postal[0] != '\0')
		(void)fprintf(f, "\t%s\t%s", members_signs_in(who) ? who->identifier : "", who->postal);
	else if (members_signs_in(who))
		(void)fprintf(f, "\t%s", who->identifier);
	(void)fputc('\n', f);
}

enum status members_write(const struct members *m, const struct election_dir *dir,
                          struct fault *fault)
{
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	for (const struct member *at = m->at; at < m->at + m->count; at++)
		members_put(d.f, at);
	return draft_save(&d, &dir->work, STATE_MEMBERS, FILE_PRIVATE, fault);
}

static bool has_key(const struct member *m, const char *who)
{
	return who[0] != '\0' && (strcasecmp(m->address, who) == 0 || strcmp(m->label, who) == 0);
}

static bool has_name(const struct member *m, const char *folded)
{
	char name[FOLD_BYTES];

	fold(name, m->name != NULL ? m->name : "");
	return folded[0] != '\0' && strcmp(name, folded) == 0;
}

static bool has_similar_name(const struct member *m, const char *who)
{
	return who[0] != '\0' && m->name != NULL && search_is_same(m->name, who);
}

static bool is_name(const struct members *m, const char *folded)
{
	for (size_t i = 0; i < m->count; i++)
		if (has_name(&m->at[i], folded))
			return true;
	return false;
}

size_t members_find(const struct members *m, const char *who)
{
	size_t i = 0;

	while (i < m->count && !has_key(&m->at[i], who))
		i++;
	return i;
}

const char *members_describe(char out[static MEMBERS_DESCRIPTION_BYTES], const struct member *who)
{
	const char *const parts[][3] = {
		{ "", who->name, "" }, { "[", who->label, "]" }, { "<", who->address, ">" }
	};
	size_t len = 0;

	out[0] = '\0';
	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
		if (parts[i][1] != NULL && parts[i][1][0] != '\0' && len < MEMBERS_DESCRIPTION_BYTES)
			len += (size_t)snprintf(out + len, MEMBERS_DESCRIPTION_BYTES - len, "%s%s%s%s",
			                        len > 0 ? " " : "", parts[i][0], parts[i][1], parts[i][2]);
	if (len == 0 && members_signs_in(who))
		(void)snprintf(out, MEMBERS_DESCRIPTION_BYTES, "%s", who->identifier);
	return out;
}

/* Addresses and member numbers take precedence over line numbers and names. */
enum status members_identify(size_t *index, const struct members *m, const char *who,
                             struct fault *fault)
{
	const bool is_key = members_find(m, who) < m->count;
	char choices[FAULT_TEXT_BYTES] = "", text[MEMBERS_DESCRIPTION_BYTES], folded[FOLD_BYTES];
	size_t matches = 0, len = 0;
	uint64_t line;
	bool is_exact;

	if (!is_key && who[0] == '#' &&
	    number_decode(&line, who + 1, strlen(who + 1), m->count) == ST_OK && line > 0) {
		*index = (size_t)line - 1;
		return ST_OK;
	}
	fold(folded, who);
	is_exact = !is_key && is_name(m, folded);
	for (size_t i = 0; i < m->count; i++) {
		if (!(is_key ? has_key(&m->at[i], who) :
		      is_exact ? has_name(&m->at[i], folded) : has_similar_name(&m->at[i], who)))
			continue;
		*index = i;
		if (len < sizeof(choices))
			len += (size_t)snprintf(choices + len, sizeof(choices) - len, "%s\"#%zu\" = %s",
			                        matches > 0 ? "; " : "", i + 1,
			                        members_describe(text, &m->at[i]));
		matches++;
	}
	if (matches == 0)
		return fault_set(fault, ST_NOT_FOUND, "no member has the number or address %s", who);
	if (matches == 1)
		return ST_OK;
	(void)fault_set(fault, ST_DUPLICATE, "\"%s\" matches more than one member", who);
	fault_next(fault, "Name one of them like this: %s", choices);
	return ST_DUPLICATE;
}

void members_free(struct members *m)
{
	free(m->text);
	free(m->at);
}
