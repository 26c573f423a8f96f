/*
 * test_guided_tables.c: the result tables that the USB workflow exports for the press.
 */
#include "tally-server/officer/guided/guided.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

struct officer_options opt;

#define NAMED(id, name) "{\"id\": \"" id "\", \"name\": {\"en\": \"" name "\"}}"

static const char SHARES[] =
	"{\"format\": 2, \"title\": {\"en\": \"Owners\"}, \"languages\": [\"en\"], "
	"\"suite\": \"ristretto255\", \"threshold\": 2, \"publish_min\": 1, "
	"\"weights_reveal\": \"accepted\", "
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"units\": [" NAMED("all", "All") "], "
	"\"styles\": [{\"id\": \"a\", \"unit\": \"all\", \"contests\": [\"roof\"]}], "
	"\"contests\": [{\"id\": \"roof\", \"type\": \"choose\", \"min\": 1, \"max\": 1, "
	"\"count\": \"both\", \"weight_decimals\": 2, \"title\": {\"en\": \"A \\\"new\\\" roof\"}, "
	"\"options\": [" NAMED("yes", "Yes") ", " NAMED("no", "No") "]}]}";

#define OUTCOME ",\"Yes comes first in both the unweighted and the weighted count\"\r\n"

/* Two owners with 12.50 and 0.05 shares vote in favour. */
static void shares_have_their_decimals(void **state)
{
	static const uint16_t STYLES[3] = { 0 };
	static const uint32_t WEIGHTS[3] = { 1250, 5, 700 }, YES[] = { 1, 0 }, NO[] = { 0, 1 };
	struct town *t = aligned_alloc(64, (sizeof(*t) + 63) / 64 * 64);
	char *text;
	size_t len;

	assert_non_null(t);
	town_new(t, 3, SHARES);
	town_ceremony(t, town_everyone(t));
	town_enrol(t, STYLES, WEIGHTS, 3);
	town_open(t);
	for (uint32_t i = 0; i < 3; i++)
		town_block_one(t, town_ballot(t, i, 0, i < 2 ? YES : NO, 2));
	acts_step(t, TX_CLOSE);
	town_block_one(t, acts_closing(t, NULL, 0));
	t->minutes += t->m->day.finish_minutes;
	acts_step(t, TX_END);
	town_finish(t);
	assert_int_equal(guided_table(&text, &len, t->e), ST_OK);
	assert_string_equal(text, "\xef\xbb\xbf"
	                    "Contest,District,Choice,Counted,Number,Notice,Outcome\r\n"
	                    "\"A \"\"new\"\" roof\",\"All\",\"Yes\",\"votes\",2,\"\"" OUTCOME
	                    "\"A \"\"new\"\" roof\",\"All\",\"No\",\"votes\",1,\"\"" OUTCOME
	                    "\"A \"\"new\"\" roof\",\"All\",\"Yes\",\"by weight\",12.55,\"\"" OUTCOME
	                    "\"A \"\"new\"\" roof\",\"All\",\"No\",\"by weight\",7.00,\"\"" OUTCOME);
	free(text);
	acts_town_free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(shares_have_their_decimals),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
