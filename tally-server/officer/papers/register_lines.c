/*
 * register_lines.c: puts each member's family name first, sorts the lines, and tells namesakes
 * apart (register_lines.h).
 */
#include "tally-server/officer/papers/register_lines.h"

#include "common/base/alloc.h"
#include "common/text/bounded.h"
#include "common/text/clean.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "tally-server/officer/papers/collation.h"
#include "tally-server/officer/register/heading.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WORDS_MAX = VOTERS_NAME_BYTES / 2, TEXT_BYTES = 8 * VOTERS_NAME_BYTES };

static const char TITLES[] = "|mr|mrs|ms|miss|mx|dr|prof|rev|sir|dame|herr|frau|mme|mlle|sr|sra"
                             "|srta|dra|dhr|mevr|pan|pani|dott|";
static const char SUFFIXES[] = "|jr|sr|jun|sen|junior|senior|ii|iii|iv|esq|phd|md|";
static const char COMPANIES[] = "|ltd|limited|plc|llc|llp|inc|gmbh|ag|e v|b v|s a|s l|sarl|";
static const char INITIALS_HEADINGS[] = "|initial|initials|initialen|initiales|iniciales"
                                        "|voorletters|";
static const char SUFFIX_HEADINGS[] = "|suffix|name suffix|";

/* --- names ----------------------------------------------------------------------------------- */

struct name {
	char family[VOTERS_NAME_BYTES], titles[VOTERS_NAME_BYTES], given[VOTERS_NAME_BYTES];
};

static bool is_one_of(const char *list, const char *text)
{
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	return heading_is_in(list, folded);
}

static void append(char out[static VOTERS_NAME_BYTES], const char *part)
{
	const size_t len = strlen(out);

	if (part[0] != '\0' && len + 2 < VOTERS_NAME_BYTES)
		bounded_append(out, VOTERS_NAME_BYTES, " ", "%.*s",
		               (int)text_fit(part, strlen(part), VOTERS_NAME_BYTES - len - 2), part);
}

/* The words from `first` to `end` are a name.  Returns where its family name begins. */
static size_t find_family(char *const *word, size_t first, size_t end, const char *language)
{
	if (is_one_of(COMPANIES, word[end - 1]))
		return first;
	/* Spanish names have two family names, and are sorted by the first. */
	return end - first > 2 && strncmp(language, "es", 2) == 0 ? end - 2 : end - 1;
}

/* Splits "Dr Mary Clark Jr." or "Clark, Mary".  Returns whether that took a guess. */
static bool split(struct name *out, char *whole, bool is_family_first, const char *language)
{
	size_t count = 0, first = 0, end, family, comma = 0;
	char *word[WORDS_MAX];

	for (char *w; (w = strsep(&whole, " ")) != NULL;)
		if (w[0] != '\0')
			word[count++] = w;
	for (; first + 1 < count && is_one_of(TITLES, word[first]); first++)
		append(out->titles, word[first]);
	for (end = count; end > first + 1 && is_one_of(SUFFIXES, word[end - 1]);)
		end--;
	for (size_t i = end; i-- > first;)
		if (word[i][strlen(word[i]) - 1] == ',') {
			word[i][strlen(word[i]) - 1] = '\0';
			comma = i + 1 < end ? i + 1 : comma;
		}
	if (count == 0)
		return false;
	family = comma > 0 || is_family_first ? first : find_family(word, first, end, language);
	end = comma > 0 ? comma : end;
	for (size_t i = first; i < count; i++)
		append(i >= family && i < end ? out->family : out->given, word[i]);
	return family > first;
}

static const char *heading_of(const struct voters *v, uint32_t column)
{
	return v->columns.heading == SIZE_MAX ? "" : table_text(v->table, v->columns.heading, column);
}

/* The columns that make up a name. */
struct parts {
	bool is_family[COLUMNS_PARTS], has_family; /* for each of columns.name */
	uint32_t initials, suffix;                 /* or COLUMNS_NONE */
};

static uint32_t find_unused(const struct voters *v, const char *headings)
{
	const uint32_t width = columns_width(v->table);

	for (uint32_t i = 0; i < width; i++)
		if (is_one_of(headings, heading_of(v, i)) && !columns_is_used(&v->columns, i))
			return i;
	return COLUMNS_NONE;
}

static struct parts find_parts(const struct voters *v)
{
	const struct columns *c = &v->columns;
	struct parts p = { .initials = COLUMNS_NONE, .suffix = COLUMNS_NONE };

	if (v->table == NULL)
		return p;
	for (unsigned int i = 0; i < c->names; i++) {
		p.is_family[i] = heading_name(heading_of(v, c->name[i])) == HEADING_NAME_FAMILY;
		p.has_family |= p.is_family[i];
	}
	if (!p.has_family && c->names > 1) /* "Nom" beside "Prénom" */
		p.has_family = p.is_family[c->names - 1] = true;
	p.initials = find_unused(v, INITIALS_HEADINGS);
	p.suffix = find_unused(v, SUFFIX_HEADINGS);
	return p;
}

/* --- lines ----------------------------------------------------------------------------------- */

struct making {
	const struct voters *members;
	const struct register_layout *layout;
	const char *language;
	struct parts parts;
	struct collation *collation;
};

static const char *cell_of(const struct making *k, const struct voter *member, uint32_t column)
{
	return column == COLUMNS_NONE ? "" : table_text(k->members->table, member->row, column);
}

/* Returns whether the family name was guessed. */
static bool read_name(struct name *out, const struct making *k, const struct voter *member)
{
	const struct columns *c = &k->members->columns;
	char whole[VOTERS_NAME_BYTES] = "";
	bool is_guessed = false;

	*out = (struct name){ .family = "" };
	for (unsigned int i = 0; k->parts.has_family && i < c->names; i++)
		append(k->parts.is_family[i] ? out->family : out->given, cell_of(k, member, c->name[i]));
	if (out->family[0] == '\0') {
		out->given[0] = '\0';
		if (k->layout->names == COLUMNS_NONE)
			voters_name(whole, k->members, member);
		append(whole, cell_of(k, member, k->layout->names));
		is_guessed = split(out, whole, k->layout->is_family_first, k->language);
	}
	if (out->given[0] == '\0')
		append(out->given, cell_of(k, member, k->parts.initials));
	append(out->given, cell_of(k, member, k->parts.suffix));
	return is_guessed;
}

static enum status set_text(struct register_line *line, char text[static TEXT_BYTES])
{
	(void)clean_line(text); /* the list's reader has pointed out what this drops */
	free(line->text);
	return (line->text = strdup(text)) == NULL ? ST_NO_MEMORY : ST_OK;
}

static enum status fill(struct register_line *line, struct name *name)
{
	char text[TEXT_BYTES];

	append(name->titles, name->given);
	(void)snprintf(text, sizeof(text), "%s%s%s", name->family,
	               name->family[0] != '\0' && name->titles[0] != '\0' ? ", " : "", name->titles);
	line->family = strdup(name->family);
	line->given = strdup(name->given);
	return line->family == NULL || line->given == NULL ? ST_NO_MEMORY : set_text(line, text);
}

static int compare_lines(const void *one, const void *other, void *collation)
{
	const struct register_line *x = one, *y = other;
	int order = x->member->style - y->member->style;

	if (order == 0)
		order = collation_compare(collation, x->family, y->family);
	if (order == 0)
		order = collation_compare(collation, x->given, y->given);
	if (order == 0)
		order = collation_compare(collation, x->text, y->text);
	return order != 0 ? order : (x->member > y->member) - (x->member < y->member);
}

static void sort(struct register_lines *all, struct collation *collation)
{
	qsort_r(all->line, all->count, sizeof(*all->line), compare_lines, collation);
	for (struct register_line *line = all->line; line < all->line + all->count; line++)
		line->has_namesake = line + 1 < all->line + all->count && line->text[0] != '\0' &&
		                     line->member->style == line[1].member->style &&
		                     collation_compare(collation, line->text, line[1].text) == 0;
}

static enum status add_detail(struct register_lines *all, const struct making *k, uint32_t column)
{
	char text[TEXT_BYTES];
	enum status st = ST_OK;

	for (size_t i = 0; i < all->count && st == ST_OK; i++) {
		struct register_line *line = &all->line[i];
		const char *cell = cell_of(k, line->member, column);

		if (cell[0] == '\0' || (!line->has_namesake && (i == 0 || !line[-1].has_namesake)))
			continue;
		(void)snprintf(text, sizeof(text), "%s (%.*s)", line->text,
		               (int)text_fit(cell, strlen(cell), VOTERS_NAME_BYTES), cell);
		st = set_text(line, text);
	}
	if (st == ST_OK)
		sort(all, k->collation);
	return st;
}

enum status register_lines_make(struct register_lines *out, const struct voters *members,
                                const struct register_layout *layout, const char *language)
{
	const struct making k = { members, layout, language, find_parts(members),
		                      collation_open(language) };
	enum status st = ST_OK;

	*out = (struct register_lines){ .line = alloc_zero(members->count + 1, sizeof(*out->line)) };
	if (out->line == NULL || k.collation == NULL)
		st = ST_NO_MEMORY;
	while (out->count < members->count && st == ST_OK) {
		struct register_line *line = &out->line[out->count];
		struct name name;

		line->member = &members->list[out->count++];
		out->is_guessed |= read_name(&name, &k, line->member);
		out->has_names |= name.family[0] != '\0';
		st = fill(line, &name);
	}
	if (st == ST_OK)
		sort(out, k.collation);
	for (unsigned int i = 0; i < layout->details && st == ST_OK; i++)
		st = add_detail(out, &k, layout->detail[i]);
	collation_close(k.collation);
	return st;
}

const char *register_line_number(char place[static REGISTER_NUMBER_BYTES],
                                 const struct voters *members, const struct register_line *line)
{
	(void)snprintf(place, REGISTER_NUMBER_BYTES, "%td", line->member - members->list + 1);
	return line->member->note[0] != '\0' ? line->member->note : place;
}

void register_lines_free(struct register_lines *lines)
{
	for (size_t i = 0; i < lines->count; i++) {
		free(lines->line[i].text);
		free(lines->line[i].family);
		free(lines->line[i].given);
	}
	free(lines->line);
	*lines = (struct register_lines){ .line = NULL };
}
