/*
 * units.c: runs an election with many districts and questions, writes its archive and prints its
 * fingerprint.
 *
 * Usage: units FILE
 */
#include "tests/unit/lib/town.h"   /* town: an election in memory */

#include "common/text/hex.h"

#include <setjmp.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { UNITS = 250, CONTESTS = 12, VOTERS = 900, BLOCK = 90 };

static struct town town;

static char *definition(void)
{
	char *text = NULL;
	size_t len;
	FILE *f = open_memstream(&text, &len);

	assert_non_null(f);
	(void)fprintf(f, "{\"format\": 1, \"title\": {\"en\": \"Many\"}, \"languages\": [\"en\"], "
	              "\"suite\": \"ristretto255\", \"threshold\": 2, \"publish_min\": 2, "
	              "\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\"], "
	              "\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", \"units\": [");
	for (int u = 0; u < UNITS; u++)
		(void)fprintf(f, "%s{\"id\": \"u%d\", \"name\": {\"en\": \"U%d\"}%s}", u == 0 ? "" : ", ",
		              u, u, u == 0 ? "" : ", \"merge_into\": \"u0\"");
	(void)fprintf(f, "], \"styles\": [");
	for (int u = 0; u < UNITS; u++) {
		(void)fprintf(f, "%s{\"id\": \"s%d\", \"unit\": \"u%d\", \"contests\": [",
		              u == 0 ? "" : ", ", u, u);
		for (int c = 0; c < CONTESTS; c++)
			(void)fprintf(f, "%s\"c%d\"", c == 0 ? "" : ", ", c);
		(void)fprintf(f, "]}");
	}
	(void)fprintf(f, "], \"contests\": [");
	for (int c = 0; c < CONTESTS; c++)
		(void)fprintf(f, "%s{\"id\": \"c%d\", \"type\": \"choose\", \"min\": 1, \"max\": 1, "
		              "\"title\": {\"en\": \"C%d\"}, \"options\": "
		              "[{\"id\": \"a\", \"name\": {\"en\": \"A\"}}, "
		              "{\"id\": \"b\", \"name\": {\"en\": \"B\"}}]}",
		              c == 0 ? "" : ", ", c, c);
	(void)fprintf(f, "]}");
	assert_int_equal(fclose(f), 0);
	return text;
}

static void write_archive(void **state)
{
	static uint16_t style[VOTERS];
	static uint32_t weight[VOTERS];
	uint32_t choice[2 * CONTESTS];
	char print[2 * 32 + 1], *text = definition();
	struct town_tx txs[BLOCK];
	FILE *file = fopen(*state, "wb");

	assert_non_null(file);
	town_new(&town, 3, text);
	free(text);
	town_ceremony(&town, town_everyone(&town));
	for (uint32_t v = 0; v < VOTERS; v++) {      /* two to five in each district */
		style[v] = (uint16_t)(v < 2 * UNITS ? v % UNITS : v * 7 % UNITS);
		weight[v] = 1;
	}
	town_enrol(&town, style, weight, VOTERS);
	town_open(&town);
	for (uint32_t v = 0; v < VOTERS; v++) {
		for (size_t c = 0; c < CONTESTS; c++) {
			choice[2 * c] = (v + c) % 3 != 0;
			choice[2 * c + 1] = (v + c) % 3 == 0;
		}
		txs[v % BLOCK] = town_ballot(&town, v, style[v], choice, 2 * (size_t)CONTESTS);
		if (v % BLOCK == BLOCK - 1)
			town_block(&town, txs, BLOCK);
	}
	town_close_and_end(&town);
	town_finish(&town);
	town_archive(&town, file, town.m->quorum);
	assert_int_equal(fclose(file), 0);
	hex_encode(print, town.m->election_id, sizeof(town.m->election_id));
	printf("fingerprint %s\n", print);
	town_free(&town);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test_prestate(write_archive, argv[argc - 1]) };

	if (argc != 2) {
		(void)fprintf(stderr, "usage: units FILE\n");
		return 64;
	}
	return cmocka_run_group_tests_name("units", tests, NULL, NULL);
}
