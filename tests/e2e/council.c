/*
 * council.c: runs a ranked election with nine candidates in memory, writes its archive and prints
 * its fingerprint. Trustees 1, 3 and 4 start the mix; it stalls after one step, and 1, 2 and 5
 * restart it. Each ORDER is one ballot's ranking number (docs/spec/ranked.md 1). One further voter
 * has a ballot style without this contest.
 *
 * Usage: council FILE ORDER...
 */
#include "tests/unit/lib/acts.h"   /* town: an election in memory */

#include "common/text/hex.h"
#include "tests/unit/lib/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NAMED(id) "{\"id\": \"" id "\", \"name\": {\"en\": \"" id "\"}}"

static const char DEFINITION[] =
	"{ \"format\": 3, \"title\": {\"en\": \"City\"}, \"languages\": [\"en\"], \"rehearsal\": true, "
	"\"finish_minutes\": 0, \"publish_min\": 3, \"threshold\": 3, "
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\", \"t4.card\", \"t5.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"units\": [" NAMED("all") "], "
	"\"styles\": [{\"id\": \"a\", \"unit\": \"all\", \"contests\": [\"mayor\", \"council\"]}, "
	"{\"id\": \"b\", \"unit\": \"all\", \"contests\": [\"mayor\"]}], "
	"\"contests\": [{\"id\": \"mayor\", \"type\": \"choose\", \"min\": 0, \"max\": 1, "
	"\"title\": {\"en\": \"Mayor\"}, \"options\": [" NAMED("x") ", " NAMED("y") "]}, "
	"{\"id\": \"council\", \"type\": \"ranked\", \"rule\": \"stv\", \"seats\": 3, \"ranks\": 5, "
	"\"title\": {\"en\": \"Council\"}, \"options\": [" NAMED("a") ", " NAMED("b") ", " NAMED("c")
	", " NAMED("d") ", " NAMED("e") ", " NAMED("f") ", " NAMED("g") ", " NAMED("h") ", "
	NAMED("i") "]}]}";

enum { VOTERS_MAX = 200, TRUSTEES = 5, NEW_MIXERS = 1 | 2 | 16 };   /* trustees 1, 2 and 5 */

static struct town town;

/* Submits a phase change, signed by the trustees who start the mix. */
static void step(enum tx_type type)
{
	const unsigned int by[LIMIT_TRUSTEES + 1] = { 1, 3, 4 };
	struct proposal p = { .by_len = 0 };
	uint8_t tx[128];

	memcpy(p.election_id, town.m->election_id, sizeof(p.election_id));
	must_ok(act_propose(town.e, type, tx, sizeof(tx), &p.tx_len));
	p.tx = tx;
	town_block_one(&town, acts_sign(&town, &p, by));
}

int main(int argc, char **argv)
{
	uint32_t voters = (uint32_t)argc - 2, weights[VOTERS_MAX];
	uint16_t styles[VOTERS_MAX] = { 0 };
	char print[65];
	FILE *f;

	if (argc < 3 || voters >= VOTERS_MAX || (f = fopen(argv[1], "wb")) == NULL)
		return 2;
	town_new(&town, TRUSTEES, DEFINITION);
	town_ceremony(&town, town_everyone(&town));
	for (uint32_t i = 0; i <= voters; i++)
		weights[i] = 1;
	styles[voters] = 1;
	town_enrol(&town, styles, weights, voters + 1);
	town_open(&town);
	for (uint32_t i = 0; i < voters; i++) {
		const uint32_t number = (uint32_t)strtoul(argv[2 + i], NULL, 10);
		const uint32_t chosen[] = { i % 3 == 0, i % 3 == 1, number };

		town_block_one(&town, town_ballot(&town, i, 0, chosen, 3));
	}
	town_block_one(&town, town_ballot(&town, voters, 1, (const uint32_t[]){ 1, 0 }, 2));
	step(TX_CLOSE);
	town_block_one(&town, acts_closing(&town, NULL, 0));
	step(TX_END);
	town_block_one(&town, town_layer(&town, 0));
	town_block_one(&town, town_mixers(&town, 1, NEW_MIXERS));
	town_finish(&town);
	town_archive(&town, f, 4);
	hex_encode(print, town.m->election_id, sizeof(town.m->election_id));
	(void)printf("%s\n", print);
	town_free(&town);
	return fclose(f) == 0 ? 0 : 1;
}
