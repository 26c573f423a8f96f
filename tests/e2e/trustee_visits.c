/*
 * trustee_visits.c: writes what two trustees hold at each visit of one election into the current
 * folder, for tests/ct/trustee_trace.mjs.  Every run has other keys, and files of the same sizes.
 *
 *	trustee_visits PASSPHRASE
 */
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/must.h"

#include "common/base/file.h"
#include "common/wire/keyfile.h"
#include "crypto/rng.h"

#include <stdio.h>
#include <string.h>

#define NAMED(id) "{\"id\": \"" id "\", \"name\": {\"en\": \"" id "\"}}"
#define FEW NAMED("ada") ", " NAMED("ben")
/* Enough candidates to require the mixnet. */
#define MANY FEW ", " NAMED("cleo") ", " NAMED("dan") ", " NAMED("eva") ", " NAMED("fay")

static const char DEFINITION[] =
	"{ \"format\": 4, \"title\": {\"en\": \"Club\"}, \"languages\": [\"en\"], \"rehearsal\": true, "
	"\"finish_minutes\": 0, \"publish_min\": 3, "
	"\"threshold\": 2, \"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"units\": [" NAMED("all") "], "
	"\"styles\": [{\"id\": \"all\", \"unit\": \"all\", \"contests\": [\"chair\", \"board\"]}], "
	"\"contests\": [{\"id\": \"chair\", \"type\": \"choose\", \"min\": 0, \"max\": 1, "
	"\"title\": {\"en\": \"Chair\"}, \"options\": [" FEW "]}, "
	"{\"id\": \"board\", \"type\": \"ranked\", \"rule\": \"stv\", \"seats\": 1, "
	"\"ranks\": 5, \"title\": {\"en\": \"Board\"}, \"options\": [" MANY "]}]}";

enum { TRUSTEES = 3, VOTERS = 3 };

static struct town town;

static void write_key(unsigned int i, const char *name, const char *words)
{
	struct keyfile key = { .kind = KEYFILE_TRUSTEE, .suite = town.m->suite,
	                       .enc = town.self[i].key };
	struct passphrase p = { .len = strlen(words) };

	must(p.len < sizeof(p.text));
	memcpy(p.text, words, p.len);
	memcpy(key.sign_seed, town.trustee[i].bytes, sizeof(key.sign_seed));
	rng_bytes(key.ceremony_seed, sizeof(key.ceremony_seed));
	keyfile_ceremony_seed(town.self[i].seed, &key, town.m->election_id);
	must_ok(keyfile_save(name, &key, &p));
}

/* Writes an archive of the first `blocks` blocks. */
static void write_archive(const char *name, size_t blocks)
{
	const size_t all = town.blocks;
	FILE *f = fopen(name, "wb");

	must(f != NULL);
	town.blocks = blocks;
	town_archive(&town, f, TRUSTEES);
	town.blocks = all;
	must(fclose(f) == 0);
}

static void vote(void)
{
	static const uint16_t styles[VOTERS] = { 0 };
	static const uint32_t weights[VOTERS] = { 1, 1, 1 };

	town_enrol(&town, styles, weights, VOTERS);
	town_open(&town);
	for (uint32_t i = 0; i < VOTERS; i++) {
		const uint16_t first = town.m->contests[0].ciphertexts_len;
		uint32_t selections[LIMIT_OPTIONS] = { 0 };
		uint8_t random;

		rng_bytes(&random, 1);
		selections[random % first] = 1;
		selections[first] = random;
		town_block_one(&town, town_ballot(&town, i, 0, selections, first + 1U));
	}
	acts_step(&town, TX_CLOSE);
	town_block_one(&town, acts_closing(&town, NULL, 0));
	acts_step(&town, TX_END);   /* signed by trustees 1 and 3, who then mix */
}

int main(int argc, char **argv)
{
	if (argc != 2)
		return 2;
	town_new(&town, TRUSTEES, DEFINITION);
	write_key(0, "first.key", argv[1]);
	write_key(2, "second.key", argv[1]);
	must_ok(file_write("manifest", town.m->bytes, town.m->len, FILE_NEW, FILE_PUBLIC));
	town_ceremony(&town, town_everyone(&town));
	write_archive("committed", 2);
	write_archive("dealt", 3);
	vote();
	write_archive("ended", town.blocks);
	town_block_one(&town, town_layer(&town, 0));
	write_archive("mixed", town.blocks);
	town_free(&town);
	return 0;
}
