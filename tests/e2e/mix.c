/*
 * mix.c: makes and verifies mix steps ("layers"), to compare C with the other verifiers.
 *
 *   mix make    layers as JSON, one a line: for each position a valid one and each forgery of
 *               mixforge.h, and some with an altered byte or statement
 *   mix long    an honest layer of 1,000 ballots
 *   mix check   "ok" or the reason, for each line on standard input
 */
#include "common/text/hex.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tests/unit/lib/hex.h"
#include "tests/unit/lib/mixforge.h"
#include "tests/unit/lib/must.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

enum { LONG = 1000 };

static struct mixforge f;   /* makes the steps; f.s is the statement, f.y the election public key */
static size_t layer_len;
static void *workspace;

/* --- making ----------------------------------------------------------------------------------- */

static json_t *bytes(const uint8_t *p, size_t len)
{
	char *text = malloc(2 * len + 1);
	json_t *out;

	must(text != NULL);
	hex_encode(text, p, len);
	out = json_string(text);
	free(text);
	return out;
}

static json_t *element(const struct element *e)
{
	uint8_t encoded[MIX_PART_BYTES];

	group_encode(f.s.g, encoded, e);
	return bytes(encoded, sizeof(encoded));
}

static void print_case(const char *what, const uint8_t *layer)
{
	json_t *keys = json_array(), *out;

	for (size_t i = 0; i < MIXFORGE_TRUSTEES; i++)
		must(json_array_append_new(keys, element(&f.keys[i])) == 0);
	out = json_pack("{s:s, s:o, s:o, s:o, s:o, s:i, s:i, s:i, s:i, s:i, s:i, s:o, s:o}",
	                "what", what, "election_id", bytes(f.election_id, MIX_HASH_BYTES), "end",
	                bytes(f.end, MIX_HASH_BYTES), "y", element(&f.y), "keys", keys, "contest",
	                (int)f.s.contest, "list", (int)f.s.list, "turn", (int)f.s.turn, "members",
	                (int)f.s.members, "layer", (int)f.s.layer, "bound", (int)f.s.bound, "inputs",
	                bytes(f.s.inputs, f.s.len * MIX_CIPHERTEXT_BYTES), "made",
	                bytes(layer, mix_len(&f.s)));
	must(out != NULL && json_dumpf(out, stdout, JSON_COMPACT) == 0 && putchar('\n') != EOF);
	json_decref(out);
}

/* Prints corrupted variants of the current mix step. */
static void print_corrupted(void)
{
	size_t len = mix_len(&f.s), at = rng_below((uint32_t)len);
	struct mix_statement was = f.s;

	f.layer[at] ^= 1;
	print_case("another bit", f.layer);
	f.layer[at] ^= 1;
	f.inputs[(size_t)MIX_PART_BYTES * rng_below(2)] ^= 2;
	print_case("another input", f.layer);
	f.s.turn++;
	print_case("another turn", f.layer);
	f.s = was;
}

static void make(void)
{
	/* v0 and v1 are two input ballots; a ciphertext is (alpha, beta). */
	static const char *const lies[MIXFORGE_LIES] = {
		"honest", "no permutation", "one ballot twice", "v0 / 2 and 2 v1", "v0 - v1 and 2 v1",
		"another number and 0", "another alpha", "another number", "two betas exchanged",
		"another share of the key",
		"v0 - v1 and 2 v1, and no chain"
	};
	static const uint32_t numbers[] = { 6, 2, 9 };

	for (uint8_t layer = 0; layer < MIXFORGE_LAYERS; layer++) {
		for (int lie = MIXFORGE_LIES - 1; lie >= MIXFORGE_HONEST; lie--) {
			mixforge_inputs(&f, layer, numbers, 3);
			mixforge_make(&f, (enum mixforge_lie)lie);
			print_case(lies[lie], f.layer);
		}
		print_corrupted();
		mixforge_inputs(&f, layer, numbers, 1);
		mixforge_make(&f, MIXFORGE_HONEST);
		print_case("a list of one", f.layer);
	}
	f.s.bound = 6;
	print_case("no ranking", f.layer);
}

/* Makes a long mix step from copies of one ballot. */
static void make_long(void)
{
	static const uint32_t numbers[] = { 1 };
	static uint8_t inputs[LONG * MIX_CIPHERTEXT_BYTES];
	static uint8_t layer[LONG * MIX_ROW_BYTES + MIX_HEAD_BYTES];
	static struct element bases[LONG + 1];
	void *secrets = mem_secret_alloc(mix_secret_bytes());

	mixforge_inputs(&f, 0, numbers, 1);
	for (size_t i = 0; i < LONG; i++)
		memcpy(inputs + i * MIX_CIPHERTEXT_BYTES, f.inputs, MIX_CIPHERTEXT_BYTES);
	f.s.inputs = inputs;
	f.s.len = LONG;
	f.s.bases = bases;
	must_ok(mix_bases(bases, f.s.g, LONG));
	must_ok(mix_prove(layer, &f.s, &f.x[0], secrets, workspace));
	print_case("long", layer);
	mem_secret_free(secrets);
}

/* --- checking --------------------------------------------------------------------------------- */

static const char *text(const json_t *of, const char *key)
{
	const char *value = json_string_value(json_object_get(of, key));

	must(value != NULL);
	return value;
}

static uint32_t number(const json_t *of, const char *key)
{
	return (uint32_t)json_integer_value(json_object_get(of, key));
}

static void read_element(struct element *out, const char *value)
{
	uint8_t encoded[MIX_PART_BYTES];

	hex_exact(encoded, sizeof(encoded), value);
	must_ok(group_decode_var(f.s.g, out, encoded));
}

static void read_case(const json_t *of)
{
	const json_t *keys = json_object_get(of, "keys");

	hex_exact(f.election_id, MIX_HASH_BYTES, text(of, "election_id"));
	hex_exact(f.end, MIX_HASH_BYTES, text(of, "end"));
	read_element(&f.y, text(of, "y"));
	must(json_array_size(keys) == MIXFORGE_TRUSTEES);
	for (size_t i = 0; i < MIXFORGE_TRUSTEES; i++)
		read_element(&f.keys[i], json_string_value(json_array_get(keys, i)));
	f.s.contest = number(of, "contest");
	f.s.list = number(of, "list");
	f.s.turn = (uint8_t)number(of, "turn");
	f.s.members = number(of, "members");
	f.s.layer = (uint8_t)number(of, "layer");
	f.s.bound = number(of, "bound");
	f.s.width = json_object_get(of, "width") == NULL ? 1 : (uint8_t)number(of, "width");
	f.s.len = hex_bytes(f.inputs, sizeof(f.inputs), text(of, "inputs")) / mix_ballot_bytes(&f.s);
	layer_len = hex_bytes(f.layer, sizeof(f.layer), text(of, "made"));
}

static void check(void)
{
	char *line = NULL;
	size_t len = 0;

	while (getline(&line, &len, stdin) > 0) {
		json_t *of = json_loads(line, 0, NULL);
		enum status st;

		must(of != NULL);
		read_case(of);
		st = mix_verify_var(&f.s, f.layer, layer_len, workspace);
		must(puts(st == ST_OK ? "ok" : status_name(st)) >= 0);
		json_decref(of);
	}
	free(line);
}

int main(int argc, char **argv)
{
	must_ok(crypto_init());
	must(argc == 2);
	mixforge_init(&f);
	workspace = aligned_alloc(64, mix_room_bytes(f.s.g) / 64 * 64 + 64);
	must(workspace != NULL);
	if (strcmp(argv[1], "make") == 0)
		make();
	else if (strcmp(argv[1], "long") == 0)
		make_long();
	else
		check();
	free(workspace);
	return 0;
}
