/*
 * guided_register.c: shows the registrar how the register will read, and asks what the list of
 * members leaves open (guided.h).
 *
 * Invariant: everybody who signs can read the register, so it gets a column other than the names
 * and numbers only if the registrar has chosen it.
 */
#include "tally-server/officer/guided/guided.h"

#include "common/print/piece.h"
#include "common/prompt/answer.h"

#include <string.h>

enum { COLUMNS_OFFERED = 30, SAMPLES = 3 };

static void say_line(const struct voters *v, const struct register_line *line)
{
	char place[REGISTER_NUMBER_BYTES];

	talk_say(TALK_LIST, "    %-8s %s", register_line_number(place, v, line), line->text);
}

/* Lists the unused columns in which two members differ, with their cells.  Returns how many. */
static unsigned int list_columns(uint32_t column[static COLUMNS_OFFERED], const struct voters *v,
                                 const struct voter *one, const struct voter *other)
{
	const uint32_t width = v->table == NULL ? 0 : columns_width(v->table);
	char title[TABLE_PLACE_BYTES];
	unsigned int count = 0;

	for (uint32_t i = 0; i < width; i++) {
		const char *first = table_text(v->table, one->row, i);
		const char *second = table_text(v->table, other->row, i);

		if (count == COLUMNS_OFFERED || strcmp(first, second) == 0 ||
		    (columns_is_used(&v->columns, i) && i != v->columns.at[COLUMN_EMAIL]))
			continue;
		columns_title(title, v->table, &v->columns, i);
		column[count++] = i;
		talk_say(TALK_LIST, "%u  %s: %s / %s", count, title, first, second);
	}
	return count;
}

/* *chosen is COLUMNS_NONE if the user wants none, or there is none. */
static enum status choose_column(uint32_t *chosen, const struct voters *v, const struct voter *one,
                                 const struct voter *other, const char *question)
{
	uint32_t column[COLUMNS_OFFERED + 1];
	const unsigned long count = list_columns(column, v, one, other);
	unsigned long number = count == 0;
	char line[TALK_LINE];
	enum status st = ST_OK;

	column[count] = COLUMNS_NONE;
	if (count > 0)
		talk_say(TALK_LIST, "%lu  %s", count + 1, talk_word("None of these"));
	while (st == ST_OK && (number < 1 || number > count + 1))
		if ((st = talk_ask(line, "%s", question)) == ST_OK && !talk_number(&number, line, ""))
			number = 0;
	*chosen = st == ST_OK ? column[number - 1] : COLUMNS_NONE;
	return st;
}

static enum status remake(struct members *all, const struct register_layout *layout,
                          const struct manifest *m)
{
	register_lines_free(&all->lines);
	return register_lines_make(&all->lines, &all->list, layout, piece_language(m));
}

static enum status ask_names(struct members *all, struct register_layout *layout,
                             const struct manifest *m)
{
	const struct voters *v = &all->list;
	enum status st;

	talk_say(TALK_WAIT, "No names were found for the register, so it would have only numbers.");
	st = choose_column(&layout->names, v, &v->list[0], &v->list[v->count - 1],
	                   talk_word("Which column has the members' names? Type its number"));
	return st == ST_OK ? remake(all, layout, m) : st;
}

static void say_samples(const struct members *all)
{
	const size_t count = all->lines.count, shown = count < SAMPLES ? count : SAMPLES;

	talk_say(TALK_PLAIN, "The register will have lines like these, in this order:");
	for (size_t i = 0; i < shown; i++)
		say_line(&all->list, &all->lines.line[i * count / shown]);
}

static enum status show_order(struct members *all, struct register_layout *layout,
                              const struct manifest *m)
{
	enum status st;

	say_samples(all);
	if (!all->lines.is_guessed)
		return ST_OK;
	st = answer_word(&layout->is_family_first,
	                 "To go on, press Enter. If these lines begin with given names, type [swap]");
	if (st == ST_OK && layout->is_family_first && (st = remake(all, layout, m)) == ST_OK)
		say_samples(all);
	return st;
}

static enum status ask_details(struct members *all, struct register_layout *layout,
                               const struct manifest *m)
{
	enum status st = ST_OK;

	for (size_t i = 0; i < all->lines.count && st == ST_OK; i++) {
		const struct register_line *line = &all->lines.line[i];
		uint32_t column = COLUMNS_NONE;

		if (!line->has_namesake)
			continue;
		talk_say(TALK_WAIT, "These members have the same name:");
		say_line(&all->list, line);
		say_line(&all->list, line + 1);
		if (layout->details < REGISTER_DETAILS_MAX)
			st = choose_column(&column, &all->list, line->member, line[1].member,
			                   talk_word("Which column should tell such names apart? Everybody who "
			                             "signs can read it. Type its number"));
		if (st != ST_OK || column == COLUMNS_NONE) {
			talk_say(TALK_PLAIN, "Only their numbers will tell them apart.");
			while (all->lines.line[i + 1].has_namesake)
				i++;
			continue;
		}
		layout->detail[layout->details++] = column;
		st = remake(all, layout, m);
		i--; /* this line may have another namesake */
	}
	return st;
}

enum status guided_ask_register(struct members *all, const struct workspace *d, struct fault *fault)
{
	struct register_layout layout = { .names = COLUMNS_NONE };
	enum status st;

	if (!guided_has_desk(d) || all->list.count == 0)
		return ST_OK;
	if ((st = remake(all, &layout, d->manifest)) == ST_OK && !all->lines.has_names)
		st = ask_names(all, &layout, d->manifest);
	if (st == ST_OK && (st = show_order(all, &layout, d->manifest)) == ST_OK)
		st = ask_details(all, &layout, d->manifest);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "no cards were made");
}
