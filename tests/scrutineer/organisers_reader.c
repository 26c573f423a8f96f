/*
 * organisers_reader.c: prints the people that the web console's reader finds in member lists.
 *
 *     organisers_reader FILE...
 *
 * Each file gives a line for each person, with a name, a number, an address and "sure" or "asked",
 * separated by tabs. A line "end" follows, or "refused" if the reader finds no table of people.
 */
#include "common/office/office.h"
#include "common/table/book.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/voters.h"

#include <stdio.h>
#include <stdlib.h>

static void print_cell(const char *text)
{
	for (; *text != '\0'; text++)
		(void)putchar((unsigned char)*text < ' ' ? ' ' : *text);
	(void)putchar('\t');
}

static void print_people(const struct voters *v)
{
	const uint32_t *at = v->columns.at;
	/* In a Belenios list, any login follows the address. */
	const uint32_t number = at[COLUMN_NUMBER] == 0 && at[COLUMN_EMAIL] == 0 ? 1 : at[COLUMN_NUMBER];

	for (uint32_t row = 0; row < v->rows; row++) {
		char name[VOTERS_NAME_BYTES], address[MAIL_ADDRESS_BYTES];

		if (v->fate[row] != FATE_VOTER && v->fate[row] < FATE_EXCLUDED)
			continue;
		voters_name(name, v, &(struct voter){ .row = row });
		(void)emails_get(address, v, row);
		print_cell(name);
		print_cell(table_text(v->table, row, number));
		print_cell(address);
		printf("%s\n", v->fate[row] == FATE_VOTER ? "sure" : "asked");
	}
}

/* Returns false if the list should be tried as a meeting's, which needs no addresses. */
static bool read_list(const uint8_t *bytes, size_t len, bool is_meeting)
{
	static const struct manifest_unit unit = { .id = "=",
		                                       .name = { { "=" } },
		                                       .parent = MANIFEST_NONE };
	static const struct manifest_style style = { .id = "=" };
	static const struct manifest m = { .format = MANIFEST_FORMAT_2,
		                               .languages = { "en" },
		                               .languages_len = 1,
		                               .units = &unit,
		                               .units_len = 1,
		                               .styles = &style,
		                               .styles_len = 1 };
	const struct voters_config config = { .source = FROM_DIALOGUE,
		                                  .may_ask = true,
		                                  .has_names = true,
		                                  .needs_emails = !is_meeting,
		                                  .may_lack_email = is_meeting,
		                                  .may_correct = true,
		                                  .without_address = ROW_KEEP,
		                                  .shared_address = ROW_KEEP,
		                                  .columns.is_selective = true };
	struct voters v = { 0 };
	struct fault fault;
	/* A list with mistakes still has its rows. */
	const enum status st = voters_parse(&v, &m, "list", bytes, len, &config, &fault);
	const bool has_rows = v.table != NULL && v.rows > 0;
	const bool is_done = has_rows || is_meeting ||
	                     (st == ST_AGAIN && v.columns.heading == SIZE_MAX);

	if (has_rows)
		print_people(&v);
	if (is_done)
		printf("%s\n", has_rows ? "end" : "refused");
	voters_free(&v);
	return is_done;
}

int main(int argc, char **argv)
{
	for (int i = 1; i < argc; i++) {
		struct fault fault;
		uint8_t *bytes;
		size_t len;

		if (office_read(&bytes, &len, argv[i], BOOK_FILE_BYTES, &fault) != ST_OK)
			return EXIT_FAILURE;
		if (!read_list(bytes, len, false))
			(void)read_list(bytes, len, true);
		free(bytes);
	}
	return EXIT_SUCCESS;
}
