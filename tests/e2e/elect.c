/*
 * elect.c: elections of any definition, in memory.  Standard input has one JSON value a line.
 *
 *	elect define    for each definition, prints its manifest
 *	elect load      for each manifest, prints "ok", or the path and reason of its refusal
 *	elect run FILE  reads a definition with one style, then the selections of each ballot; writes
 *	                the archive to FILE and prints the fingerprint.  Further arguments are options
 *	                of the first contest that are drawn by lot after the count, or any decisions,
 *	                written KIND:CONTEST:OPTION. A ballot that is null removes its member instead.
 *
 * The definition has four trustees with a threshold of 3, named as town.h says.
 */
#include "tests/unit/lib/acts.h"   /* town: an election in memory */

#include "common/text/hex.h"
#include "crypto/mem.h"
#include "tests/unit/lib/must.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TRUSTEES = 4, BALLOTS_MAX = 200 };

static struct town town;
static char *line;

/* Reads a line. Returns its length without the newline, or 0 at the end of the input. */
static size_t next_line(void)
{
	static size_t room;

	return getline(&line, &room, stdin) > 0 ? strcspn(line, "\n") : 0;
}

static void define(void)
{
	while (next_line() > 0) {
		town_new(&town, TRUSTEES, line);
		(void)printf("%.*s\n", (int)town.m->len, (const char *)town.m->bytes);
		town_free(&town);
	}
}

static void load(void)
{
	must_ok(crypto_init());
	for (size_t len; (len = next_line()) > 0;) {
		struct refusal why = { .line = 0 };
		struct manifest *m;

		if (manifest_load(&m, &why, line, len) == ST_OK)
			(void)puts("ok");
		else
			(void)printf("%s: %s\n", why.path, why.reason);
		manifest_free(m);
	}
}

static void cast(uint32_t voter, const json_t *ballot)
{
	uint32_t selections[LIMIT_BALLOT_CIPHERTEXTS];
	const size_t len = json_array_size(ballot);

	must(len == town.m->styles[0].ciphertexts_len);
	for (size_t i = 0; i < len; i++)
		selections[i] = (uint32_t)json_integer_value(json_array_get(ballot, i));
	town_block_one(&town, town_ballot(&town, voter, 0, selections, len));
}

static void remove_member(uint32_t voter)
{
	const unsigned int by[] = { ACT_REGISTRAR, ACT_OFFICER, 0 };
	struct draft_place change = {
		.place = roll_find(election_roll(town.e), town.voter[voter].key_bytes) };
	struct fault fault = { 0 };
	struct proposal p;
	uint8_t tx[1 + DRAFT_PLACE_BYTES];

	town_credential(&town, &town.voter[voter]);
	memcpy(change.new_key, town.voter[voter].key_bytes, sizeof(change.new_key));
	must_ok(draft_cards(&p, tx, sizeof(tx), town.e, &change, 1, CARD_REMOVED, &fault));
	town_block_one(&town, acts_sign(&town, &p, by));
}

static void change_phase(enum tx_type type)
{
	const unsigned int by[LIMIT_TRUSTEES + 1] = { 1, 2, 3 };
	struct proposal p = { .by_len = 0 };
	uint8_t tx[128];

	memcpy(p.election_id, town.m->election_id, sizeof(p.election_id));
	must_ok(act_propose(town.e, type, tx, sizeof(tx), &p.tx_len));
	p.tx = tx;
	town_block_one(&town, acts_sign(&town, &p, by));
}

static void decide(char *word)
{
	const unsigned int by[] = { 1, 2, 3, ACT_OFFICER, 0 };
	const char *text = "en=Drawn in public.";
	struct draft_request request = {
		.kind = "lot", .contest = town.m->contests[0].id, .option = word,
		.texts = &text, .texts_len = 1 };
	struct fault fault = { 0 };
	struct proposal p;
	uint8_t tx[4096];

	if (strchr(word, ':') != NULL) {
		request.kind = strsep(&word, ":");
		request.contest = strsep(&word, ":");
		request.option = word;
		text = "en=As announced.";
	}
	must_ok(draft_make(&p, tx, sizeof(tx), TX_DECISION, &request, town.e, &fault));
	town_block_one(&town, acts_sign(&town, &p, by));
}

static void run(FILE *archive, char **drawn)
{
	static const uint16_t styles[BALLOTS_MAX];
	uint32_t weights[BALLOTS_MAX], voters = 0;
	json_t *ballots = json_array();
	char fingerprint[65];

	must(archive != NULL && next_line() > 0);
	town_new(&town, TRUSTEES, line);
	for (; next_line() > 0; weights[voters++] = 1) {
		must(voters < BALLOTS_MAX);
		must(json_array_append_new(ballots, json_loads(line, JSON_DECODE_ANY, NULL)) == 0);
	}
	town_ceremony(&town, town_everyone(&town));
	town_enrol(&town, styles, weights, voters);
	town_open(&town);
	for (uint32_t i = 0; i < voters; i++)
		if (json_is_null(json_array_get(ballots, i)))
			remove_member(i);
		else
			cast(i, json_array_get(ballots, i));
	change_phase(TX_CLOSE);
	town_block_one(&town, acts_closing(&town, NULL, 0));
	change_phase(TX_END);
	town_finish(&town);
	while (*drawn != NULL)
		decide(*drawn++);
	town_archive(&town, archive, TRUSTEES - 1);
	hex_encode(fingerprint, town.m->election_id, sizeof(town.m->election_id));
	(void)puts(fingerprint);
	town_free(&town);
	json_decref(ballots);
	must(fclose(archive) == 0);
}

int main(int argc, char **argv)
{
	if (argc == 2 && strcmp(argv[1], "define") == 0)
		define();
	else if (argc == 2 && strcmp(argv[1], "load") == 0)
		load();
	else if (argc >= 3 && strcmp(argv[1], "run") == 0)
		run(fopen(argv[2], "wb"), argv + 3);
	else
		return 2;
	free(line);
	return 0;
}
