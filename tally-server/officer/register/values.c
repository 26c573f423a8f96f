/*
 * values.c: finds the columns that may hold a membership status, and counts their values.
 */
#include "tally-server/officer/register/values.h"

#include "common/text/fold.h"
#include "common/text/text.h"
#include "tally-server/officer/register/heading.h"

#include <stdio.h>
#include <string.h>

enum { GROUPS_MAX = 8, OTHER_COLUMNS_MAX = 3, VALUE_BYTES = 40 };

static unsigned int find_value(const struct values *all, const char *text)
{
	unsigned int i = 0;

	/* Try exact matches first: they are the common case, and fold_is_same is slow. */
	for (; i < all->count; i++)
		if (strcmp(all->of[i].text, text) == 0)
			return i;
	for (i = 0; all->count < VALUES_MAX && i < all->count; i++)
		if (fold_is_same(all->of[i].text, text))
			return i;
	return all->count;
}

void values_count(struct values *out, const struct voters *v, uint32_t column)
{
	*out = (struct values){ .count = 0 };
	for (size_t row = 0; row < v->rows; row++) {
		const char *text = table_text(v->table, row, column);
		unsigned int i;

		if (fates_is_skipped(v->fate[row]))
			continue;
		if ((i = find_value(out, text)) == VALUES_MAX) {
			out->rest++;
			continue;
		}
		if (i == out->count)
			out->of[out->count++].text = text;
		(*(v->fate[row] == FATE_VOTER ? &out->of[i].voters : &out->of[i].others))++;
		out->of[i].excluded += v->fate[row] == FATE_EXCLUDED;
	}
}

const char *values_text(char out[static FINDING_BYTES], const struct values *all,
                        unsigned int index)
{
	const char *text = all->of[index].text;
	const size_t rows = all->of[index].voters + all->of[index].others;
	const size_t excluded = all->of[index].excluded;
	const int len = (int)text_fit(text, strlen(text), VALUE_BYTES);

	if (excluded == 0)
		(void)snprintf(out, FINDING_BYTES, "\"%.*s\" (%zu)", len, text, rows);
	else
		(void)snprintf(out, FINDING_BYTES, fault_word("\"%.*s\" (%zu, left out: %zu)"), len, text,
		               rows, excluded);
	return out;
}

/* True if the column already has a purpose. The name column does not count, because it may have
 * been guessed. */
static bool is_used(const struct columns *c, uint32_t column)
{
	for (unsigned int i = 0; i < COLUMN_COUNT; i++)
		if (i != COLUMN_NAME && c->at[i] == column)
			return true;
	return false;
}

/* True if the column looks like categories: a few distinct values without digits, used at least
 * twice on average. */
static bool holds_groups(const struct voters *v, uint32_t column)
{
	struct columns_values sample;

	columns_sample(&sample, v->table, v->columns.first, column);
	return sample.digits == 0 && sample.distinct > 1 && sample.distinct <= GROUPS_MAX &&
	       2 * sample.distinct <= sample.filled;
}

/* Adds notes that list the column's values. Returns true if the voters have more than one value. */
static bool note_column(struct voters *v, uint32_t column)
{
	char list[FINDING_BYTES / 2 + FINDING_BYTES], one[FINDING_BYTES], title[TABLE_PLACE_BYTES];
	unsigned int kinds = 0;
	struct values all;
	size_t len = 0;

	values_count(&all, v, column);
	if (all.count == 0 || (all.count == 1 && all.of[0].text[0] == '\0'))
		return false;
	columns_title(title, v->table, &v->columns, column);
	for (unsigned int i = 0; i < all.count; i++) {
		const bool is_last = i + 1 == all.count;

		len += (size_t)snprintf(list + len, sizeof(list) - len, "%s%s%s", len > 0 ? ", " : "",
		                        values_text(one, &all, i), is_last && all.rest > 0 ? ", ..." : "");
		if (is_last || len >= FINDING_BYTES / 2) {
			findings_note(&v->found, "the column \"%s\" contains %s", title, list);
			len = 0;
		}
		kinds += all.of[i].voters > 0;
	}
	return kinds > 1;
}

void values_note(struct voters *v, const struct voters_config *config)
{
	const size_t heading = v->columns.heading;
	const unsigned int width = heading == SIZE_MAX ? 0 : v->table->row[heading].count;
	char example[CONFIG_TEXT_BYTES] = "", setting[CONFIG_TEXT_BYTES], title[TABLE_PLACE_BYTES];
	unsigned int others = 0, rank;

	for (uint32_t i = 0; i < width; i++) {
		const char *words = table_text(v->table, heading, i);

		if (is_used(&v->columns, i) ||
		    (!heading_is_status(words) &&
		     (heading_read(&rank, words) != HEADING_UNKNOWN || !holds_groups(v, i) ||
		      others++ >= OTHER_COLUMNS_MAX)))
			continue;
		columns_title(title, v->table, &v->columns, i);
		if (note_column(v, i) && (example[0] == '\0' || heading_is_status(words)))
			(void)snprintf(example, sizeof(example), "%s=VALUE", title);
	}
	if (example[0] != '\0' && config->source != FROM_DIALOGUE)
		findings_note(&v->found, "to leave out everybody with one of these values, use %s",
		              config_setting(setting, "leave-out", example));
}
