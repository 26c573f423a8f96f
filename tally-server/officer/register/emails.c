/*
 * emails.c: chooses the column of email addresses, and checks each voter's address.
 */
#include "tally-server/officer/register/emails.h"

#include "common/base/alloc.h"
#include "common/words/words.h"
#include "tally-server/officer/register/heading.h"
#include "tally-server/officer/register/numbers.h"
#include "tally-server/officer/register/remarks.h"
#include "tally-server/officer/register/voters.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { NOTES_MAX = 5 };   /* individual notes per kind of problem */

bool emails_is_address(const char *text)
{
	char address[MAIL_ADDRESS_BYTES];

	return strchr(text, '@') != NULL && mail_address(address, text);
}

bool emails_get(char out[static MAIL_ADDRESS_BYTES], const struct voters *v, size_t row)
{
	if (mail_address(out, table_text(v->table, row, v->columns.at[COLUMN_EMAIL])))
		return true;
	out[0] = '\0';
	return false;
}

/* --- the column ------------------------------------------------------------------------------ */

bool emails_are_in(const struct table *t, size_t first, uint32_t column)
{
	for (size_t row = first; row < t->rows; row++)
		if (emails_is_address(table_text(t, row, column)))
			return true;
	return false;
}

static bool is_copy(const struct table *t, size_t first, uint32_t column, uint32_t of)
{
	for (size_t row = first; row < t->rows; row++)
		if (strcasecmp(table_text(t, row, column), table_text(t, row, of)) != 0)
			return false;
	return true;
}

/* True if at least half of the non-empty cells contain '@'. This excludes a column of comments with
 * an occasional address. */
static bool is_mostly_addresses(const struct table *t, size_t first, uint32_t column)
{
	size_t filled = 0, addresses = 0;

	for (size_t row = first; row < t->rows; row++) {
		filled += table_text(t, row, column)[0] != '\0';
		addresses += strchr(table_text(t, row, column), '@') != NULL;
	}
	return 2 * addresses >= filled;
}

/*
 * Chooses the column of the voters' own addresses. If a column is headed plainly "Email", no other
 * is considered: the result is COLUMNS_NONE if that column has no address, or if two such columns
 * differ. Without such a heading, there must be exactly one column of addresses, not counting
 * copies, that is not marked as somebody else's.
 */
uint32_t emails_column(const struct table *t, const struct columns *c)
{
	uint32_t plain = COLUMNS_NONE, other = COLUMNS_NONE;
	unsigned int plains = 0, others = 0;
	const unsigned int width = columns_width(t);

	for (uint32_t i = 0; i < width; i++) {
		const enum heading_email is = c->heading == SIZE_MAX ? HEADING_EMAIL_NONE :
		                              heading_email(table_text(t, c->heading, i));

		if (is == HEADING_EMAIL_PLAIN) {
			plains += plain == COLUMNS_NONE || !is_copy(t, c->first, i, plain);
			plain = plain == COLUMNS_NONE ? i : plain;
		} else if (is != HEADING_EMAIL_FOREIGN && emails_are_in(t, c->first, i) &&
		           (is == HEADING_EMAIL_SOME || is_mostly_addresses(t, c->first, i))) {
			others += other == COLUMNS_NONE || !is_copy(t, c->first, i, other);
			other = other == COLUMNS_NONE ? i : other;
		}
	}
	if (plains > 0)
		return plains == 1 && emails_are_in(t, c->first, plain) ? plain : COLUMNS_NONE;
	return others == 1 ? other : COLUMNS_NONE;
}

/* True for an empty cell, dashes or "n/a", but not for a wish such as "no" or "by post". */
static bool is_unfilled(const char *text)
{
	return text[strspn(text, "-\u2013\u2014")] == '\0' || strcasecmp(text, "n/a") == 0;
}

enum status emails_fall_back(struct voters *v, struct table *t, const struct voters_config *config)
{
	const struct columns *c = &v->columns;
	const uint32_t chosen = c->at[COLUMN_EMAIL];
	const unsigned int width = columns_width(t);
	char address[MAIL_ADDRESS_BYTES], title[TABLE_PLACE_BYTES];
	enum status st = ST_OK;

	if (!config->may_correct || chosen == COLUMNS_NONE || c->heading == SIZE_MAX)
		return ST_OK;
	for (uint32_t i = 0; i < width; i++) {
		size_t taken = 0;

		if (!heading_is_own_email(table_text(t, c->heading, i)))
			continue;
		for (size_t row = c->first; st == ST_OK && row < t->rows; row++)
			if (is_unfilled(table_text(t, row, chosen)) && !table_is_struck(t, row, i) &&
			    !table_is_partly_struck(t, row, i) &&
			    mail_address(address, table_text(t, row, i))) {
				st = table_replace(t, row, chosen, address);
				taken++;
			}
		columns_title(title, t, c, i);
		if (taken > 0)
			findings_note(&v->found, words_count(words_locale(),
			              "%zu missing address was taken from the column \"%s\"",
			              "%zu missing addresses were taken from the column \"%s\"", taken),
			              taken, title);
	}
	return st;
}

/* --- each voter's address -------------------------------------------------------------------- */

/* True if the text seems intended as an address. "b.example.org" is a mistyped address, whereas
 * "none", "-" and "by post" mean that there is none. */
static bool is_meant_as_address(const char *text)
{
	const char *dot = strrchr(text, '.');

	return strchr(text, '@') != NULL ||
	       (strchr(text, ' ') == NULL && dot != NULL && dot > text && strlen(dot) > 2);
}

static void check_damaged(struct voters *v, const struct voters_config *config)
{
	const uint32_t column = v->columns.at[COLUMN_EMAIL];
	char address[MAIL_ADDRESS_BYTES], place[TABLE_PLACE_BYTES];
	size_t damaged = 0, cleaned = 0;

	for (size_t row = 0; row < v->rows; row++) {
		const char *text = table_text(v->table, row, column);

		if (v->fate[row] != FATE_VOTER || !is_meant_as_address(text))
			continue;
		if (emails_get(address, v, row) && !table_is_struck(v->table, row, column) &&
		    !table_is_partly_struck(v->table, row, column)) {
			cleaned += strcmp(address, text) != 0 && strchr(text, '<') == NULL;
			continue;
		}
		table_place(place, v->table, row, column);
		if (config->needs_emails) {
			findings_mistake(&v->found, v->table->row[row].number, place, address[0] == '\0' ?
			                 "\"%s\" is not an email address" :
			                 FAULT_TEXT("\"%s\" is crossed out.  Delete it, or remove the line "
			                            "through it"), text);
			v->fate[row] = FATE_ERROR;
		} else if (address[0] == '\0' && damaged++ < NOTES_MAX) {
			findings_note(&v->found, "%s: no mail can be sent to \"%s\"", place, text);
		}
	}
	if (damaged > NOTES_MAX)
		findings_note(&v->found, "in all, %zu email addresses are not valid", damaged);
	if (config->needs_emails && cleaned > 0)
		findings_note(&v->found, words_count(words_locale(),
		              "stray characters, such as quotation marks, were removed from %zu address",
		              "stray characters, such as quotation marks, were removed from %zu addresses",
		              cleaned), cleaned);
}

/* Marks a row as undecided and, if may_ask is set, adds it to a question on this topic. Returns
 * may_ask. */
static bool ask(struct voters *v, size_t row, enum voters_topic topic, bool may_ask)
{
	v->fate[row] = FATE_UNDECIDED;
	if (may_ask)
		voters_ask_about(v, row, v->questions > 0 && v->question[v->questions - 1].topic == topic ?
		                 &v->question[v->questions - 1] : voters_new_question(v, topic));
	return may_ask;
}

static void check_missing(struct voters *v, const struct voters_config *config, bool may_ask)
{
	char address[MAIL_ADDRESS_BYTES], text[REMARKS_BYTES];

	for (size_t row = 0; row < v->rows; row++) {
		if (v->fate[row] != FATE_VOTER || emails_get(address, v, row) ||
		    config_signs_in(config, v->table, row))
			continue;
		remarks_text(text, v->table, row);
		if (config->without_address == ROW_LEAVE_OUT) {
			v->fate[row] = FATE_EXCLUDED;
		} else if (config->without_address == ROW_KEEP) {
			if (v->letters++ < NOTES_MAX)
				voters_note_row(v, FAULT_TEXT("row %s has no email address and gets a printed "
				                              "letter: %s"), row);
		} else if (!ask(v, row, VOTERS_NO_ADDRESS, may_ask)) {
			findings_mistake(&v->found, v->table->row[row].number, NULL, "%s: no email address",
			                 text);
		}
	}
	if (v->letters > NOTES_MAX)
		findings_note(&v->found, "in all, %zu members get a printed letter", v->letters);
}

static void report_shared(struct voters *v, const struct voters_config *config, size_t first,
                          size_t row, bool may_ask)
{
	char address[MAIL_ADDRESS_BYTES], one[TABLE_PLACE_BYTES], other[TABLE_PLACE_BYTES];
	const uint32_t number = v->table->row[row].number;

	(void)emails_get(address, v, first);
	table_row_place(one, v->table, first);
	table_row_place(other, v->table, row);
	if (!config->needs_emails || config->shared_address == ROW_KEEP) {
		if (v->shared++ < NOTES_MAX)
			findings_note(&v->found, "rows %s and %s have the same email address, %s; if they are "
			              "one person, that person can vote twice", one, other, address);
	} else if (ask(v, row, VOTERS_SHARED_ADDRESS,
	               may_ask && config->shared_address == ROW_UNDECIDED)) {
		(void)ask(v, first, VOTERS_SHARED_ADDRESS, true);
	} else {
		findings_mistake(&v->found, number, NULL, "%s is also the address in row %s", address, one);
	}
}

static enum status check_shared(struct voters *v, const struct voters_config *config, bool may_ask)
{
	struct numbers_key *keys = alloc_zero(v->rows + 1, sizeof(*keys));
	char address[MAIL_ADDRESS_BYTES];
	size_t len = 0;

	if (keys == NULL)
		return ST_NO_MEMORY;
	for (size_t row = 0; row < v->rows; row++) {
		if (v->fate[row] != FATE_VOTER || !emails_get(address, v, row) ||
		    config_signs_in(config, v->table, row))
			continue;
		for (char *at = address; *at != '\0'; at++)
			*at = (char)tolower((unsigned char)*at);
		keys[len++] = (struct numbers_key){ numbers_hash(0, address), row };
	}
	qsort(keys, len, sizeof(*keys), numbers_compare_keys);
	for (size_t i = 1, first = 0; i < len; i++)
		if (keys[i].hash == keys[first].hash)
			report_shared(v, config, keys[first].at, keys[i].at, may_ask);
		else
			first = i;
	free(keys);
	if (v->shared > NOTES_MAX)
		findings_note(&v->found, "in all, %zu rows repeat an email address", v->shared);
	return ST_OK;
}

/* Asks no questions if the list has errors that require a corrected file anyway, unless
 * config->may_correct says that errors can be fixed in place. */
enum status emails_check(struct voters *v, const struct voters_config *config)
{
	bool may_ask;

	if (v->columns.at[COLUMN_EMAIL] == COLUMNS_NONE && !config->needs_emails &&
	    config->signs_in == NULL)
		return ST_OK;
	check_damaged(v, config);
	may_ask = config->may_ask && (v->found.mistakes == 0 || config->may_correct);
	if (config->needs_emails)
		check_missing(v, config, may_ask && config->without_address == ROW_UNDECIDED);
	return check_shared(v, config, may_ask);
}
