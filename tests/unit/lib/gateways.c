/*
 * gateways.c: sets up the election and the gateway, and passes requests and time to it.
 */
#include "tests/unit/lib/gateways.h"

#include "common/base/file.h"
#include "crypto/mem.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

#define NAMED(id) "{\"id\": \"" id "\", \"name\": {\"en\": \"" id "\"}}"

static const char DEFINITION[] =
	"{\"format\": 4, \"title\": {\"en\": \"Club\"}, \"languages\": [\"en\"], \"threshold\": 3, "
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\", \"t4.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"closes\": 29000100, \"finish_minutes\": %u, "
	"\"remote\": {\"gateways\": [\"" GATEWAYS_ORIGIN "\"], \"help\": {\"en\": \"Ask.\"}}, "
	"\"units\": [" NAMED("all") "], "
	"\"styles\": [{\"id\": \"a\", \"unit\": \"all\", \"contests\": [\"chair\"]}], "
	"\"contests\": [{\"id\": \"chair\", \"type\": \"choose\", \"min\": 1, \"max\": 1, "
	"\"title\": {\"en\": \"Chair\"}, \"options\": [" NAMED("ada") ", " NAMED("ben") "]}]}";

static const struct town *clock_of;   /* town: an election in memory */

static uint64_t read_minute(void)
{
	return clock_of->minutes;
}

void gateways_make(struct gateways *g, const char *name, const char *label)
{
	gateways_make_finishing(g, name, label, 0);
}

void gateways_make_finishing(struct gateways *g, const char *name, const char *label,
                             unsigned int finish_minutes)
{
	char definition[sizeof(DEFINITION) + 8];
	static const uint16_t styles[GATEWAYS_VOTERS];
	uint32_t weights[GATEWAYS_VOTERS];

	memset(g, 0, sizeof(*g));
	for (size_t i = 0; i < GATEWAYS_VOTERS; i++)
		weights[i] = 1;
	(void)snprintf(definition, sizeof(definition), DEFINITION, finish_minutes);
	town_new(&g->town, 4, definition);
	town_ceremony(&g->town, town_everyone(&g->town));
	town_block_one(&g->town, town_roll(&g->town, styles, weights, GATEWAYS_VOTERS));
	town_block_one(&g->town, town_labelled_device(&g->town, GATEWAYS_NUMBER, label));
	townport_init(&g->port, &g->town);
	assert_non_null(g->key = mem_secret_alloc(sizeof(*g->key)));
	keyfile_generate(g->key, KEYFILE_KIOSK, NULL);
	memcpy(g->key->sign_seed, g->town.kiosk.bytes, SIGN_SEED_BYTES);
	(void)snprintf(g->folder, sizeof(g->folder), "%s", scratch_path(name));
	assert_int_equal(file_make_folder(g->folder, FILE_PRIVATE), ST_OK);
	g->now_ms = 1000;
	clock_of = &g->town;
}

void gateways_free(struct gateways *g)
{
	gateways_down(g);
	mem_secret_free(g->key);
	townport_free(&g->port);
	town_free(&g->town);
}

void gateways_up(struct gateways *g)
{
	const struct gateway_config config = {
		.manifest = g->town.m, .key = g->key, .number = GATEWAYS_NUMBER, .folder = g->folder,
		.port = &g->port.port, .minute = read_minute,
	};
	struct fault fault = { 0 };

	if (gateway_new(&g->gateway, &config, &fault) != ST_OK)
		fail_msg("the gateway does not start: %s", fault.what);
	gateways_run(g, 5000);
}

void gateways_down(struct gateways *g)
{
	gateway_free(g->gateway);
	g->gateway = NULL;
}

void gateways_run(struct gateways *g, uint32_t ms)
{
	const struct port *port = &g->port.port;
	struct client_event event;

	for (uint64_t until = g->now_ms + ms; g->now_ms < until;) {
		g->now_ms += 100;
		gateway_tick(g->gateway, g->now_ms);
		while (port->poll(port->ctx, &event, 0) == ST_OK)
			booth_answer(g->gateway->booth, &event, g->now_ms);
	}
}

unsigned int gateways_ask(struct gateways *g, enum api_endpoint endpoint, const void *body,
                          size_t len)
{
	struct api_reply reply = api_answer(g->gateway, endpoint, body, len);

	g->answer_len = reply.body == NULL ? 0 : reply.body->len;
	assert_true(g->answer_len < sizeof(g->answer));
	if (reply.body != NULL)
		memcpy(g->answer, reply.body->bytes, g->answer_len);
	g->answer[g->answer_len] = 0;
	blob_unref(reply.body);
	return reply.code;
}

struct town_tx gateways_ballot(struct gateways *g, uint32_t voter)
{
	const uint32_t selections[] = { voter % 2, 1 - voter % 2 };

	return town_ballot(&g->town, voter, 0, selections, 2);
}

struct ballot gateways_decode(const struct gateways *g, const struct town_tx *ballot)
{
	struct ballot decoded;
	struct tx tx;

	assert_int_equal(tx_decode(&tx, ballot->wire, ballot->len), ST_OK);
	assert_int_equal(ballot_decode(&decoded, g->town.m, &tx), ST_OK);
	return decoded;
}

struct town_tx gateways_opening(struct gateways *g, const struct town_tx *ballot, uint8_t name,
                                uint32_t signer)
{
	const struct ballot decoded = gateways_decode(g, ballot);
	struct signable message = ballot_message(g->town.setup, "check", &decoded.body);
	struct town_tx out = { .len = 32 + 4 + ballot->len + 36UL * 2 + 64 };
	struct writer w;

	assert_non_null(out.wire = malloc(out.len));
	memset(out.wire, name, out.len);
	writer_init(&w, out.wire + 32, out.len - 32);
	writer_vec32(&w, ballot->wire, ballot->len);
	message.body = out.wire;
	message.body_len = out.len - 64;
	assert_int_equal(schnorr_sign(g->town.m->suite, out.wire + message.body_len,
	                              &g->town.voter[signer].secret, &message), ST_OK);
	return out;
}
