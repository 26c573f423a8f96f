/*
 * fuzz_elekto.c: any bytes as Elekto's voters.yaml. A valid file becomes CSV with one quoted cell
 * in each row, and a cell that is accepted as an account has a stored form that reads as itself.
 */
#include "tally-server/hosted/election/accounts/elekto.h"
#include "tally-server/hosted/election/accounts/github_account.h"
#include "tests/unit/lib/must.h"

#include <stdlib.h>
#include <string.h>

static void try_row(char *row)
{
	json_t *accounts = json_pack("{si si}", "ann", 7, "gone", 0);
	const struct identifier_rule rule = { .is_github = true, .accounts = accounts };
	char stored[IDENTIFIER_BYTES], again[IDENTIFIER_BYTES], *end = row + strlen(row) - 1;

	must(row[0] == '"' && strchr(row + 1, '"') == end);
	*end = '\0';
	if (identifier_check(stored, &rule, row + 1, NULL) == ST_OK) {
		must(github_account_is_number(identifier_key(&rule, stored) + strlen(GITHUB_ACCOUNT_ID)));
		must(identifier_check(again, &rule, stored, NULL) == ST_OK && strcmp(stored, again) == 0);
	}
	json_decref(accounts);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	struct fault fault;
	char *csv, *rest;
	size_t csv_len;
	FILE *f = open_memstream(&csv, &csv_len);
	enum status st;

	must(f != NULL);
	st = elekto_to_csv(f, len == 0 ? "" : (const char *)data, len, &fault);
	must(fclose(f) == 0 && (st == ST_OK || st == ST_FORMAT) && csv_len <= 4 * len + 8);
	rest = csv + strlen("GitHub\n");
	for (char *row; st == ST_OK && (row = strsep(&rest, "\n")) != NULL;)
		if (row[0] != '\0')
			try_row(row);
	free(csv);
	return 0;
}
