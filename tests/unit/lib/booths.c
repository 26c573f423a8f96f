/*
 * booths.c: a town whose chain answers at once, and a booth whose shell writes down what it is
 * told.
 */
#include "tests/unit/lib/booths.h"

#include "common/rules/state.h"
#include "crypto/mem.h"
#include "tests/unit/lib/precinct.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- the town --------------------------------------------------------------------------------- */

static void issue(struct booths *b, uint32_t i)
{
	const struct manifest *m = b->town.m;
	struct credential *c = &b->town.voter[i];

	if (manifest_is_belenios(m)) {
		belenios_code_generate(b->card[i]);
		assert_int_equal(credential_derive_belenios(c, m->suite, m->belenios.uuid, b->card[i]),
		                 ST_OK);
		return;
	}
	credential_code_generate(&b->code[i]);
	credential_code_format(b->card[i], &b->code[i]);
	assert_int_equal(credential_derive(c, m->suite, m->election_id, &b->code[i]), ST_OK);
}

/* town_enrol keeps its voters' codes to itself; here they are needed. */
static void enrol(struct booths *b)
{
	const struct group *g = b->town.m->suite;
	/* Belenios credentials are slow to derive. */
	const uint32_t voters = manifest_is_belenios(b->town.m) ? 4 : BOOTHS_VOTERS;
	size_t entry_len = roll_entry_len(g);
	static uint8_t entries[BOOTHS_VOTERS * (GROUP_ELEMENT_BYTES_MAX + 16)];
	static uint8_t body[sizeof(entries) + 128];
	uint8_t sig[64], root[32];
	struct writer w;
	struct signable m;
	const struct election_params *p = election_params(b->town.e);
	struct town_tx roll = { .wire = NULL };

	writer_init(&w, entries, sizeof(entries));
	for (uint32_t i = 0; i < voters; i++) {
		struct credential *c = &b->town.voter[i];
		struct roll_entry e = { .weight = 1, .style = (uint16_t)(i % b->town.m->styles_len),
		                        .key = c->key_bytes };

		issue(b, i);
		roll_entry_write(&w, g, &e);
	}
	assert_int_equal(w.pos, voters * entry_len);
	roll_sort(g, entries, voters);
	b->town.voters = voters;
	writer_init(&w, body, sizeof(body));
	tx_begin(&w, TX_ROLL);
	town_roll_root(root, g, entries, voters);
	tx_roll_body(&w, 0, 1, entries, voters * entry_len, root);
	m = check_message(p, TX_ROLL, body + 1, w.pos - 1);
	sign_message(&b->town.registrar, sig, &m);
	writer_bytes(&w, sig, sizeof(sig));
	assert_int_equal(writer_end(&w, &roll.len), ST_OK);
	roll.wire = malloc(roll.len);
	assert_non_null(roll.wire);
	memcpy(roll.wire, body, roll.len);
	params_unref(p);
	town_block_one(&b->town, roll);
}

static void tell(void *ctx, const char *key, const char *value)
{
	struct booths *b = ctx;

	assert_true(b->told_len < BOOTHS_TOLD);
	(void)snprintf(b->told[b->told_len++], sizeof(b->told[0]), "%s=%s", key, value);
}

static void show(void *ctx, const struct session *s)
{
	struct booths *b = ctx;

	if (s->at == AT_LOCKING)
		b->shown_locking++;
}

static void forget(void *ctx)
{
	struct booths *b = ctx;

	b->forgotten++;
}

static char definition[PRECINCT_DEFINITION_BYTES];

uint64_t booths_minutes;
const char *booths_revote = "never";

static uint64_t read_minutes(void)
{
	return booths_minutes;
}

static void make(struct booths *b, const char *name, enum election_phase phase)
{
	static const char *const folder[] = { "spool", "receipts", "slips" };

	memset(b, 0, sizeof(*b));
	town_new(&b->town, 4, definition);
	town_ceremony(&b->town, town_everyone(&b->town));
	enrol(b);
	town_block_one(&b->town, town_device(&b->town, BOOTHS_KIOSK));
	if (phase == PHASE_OPEN)
		town_open(&b->town);
	townport_init(&b->port, &b->town);
	b->line = &b->port.port;
	b->number = BOOTHS_KIOSK;
	b->key = mem_secret_alloc(sizeof(*b->key));
	assert_non_null(b->key);
	keyfile_generate(b->key, KEYFILE_KIOSK, NULL);
	memcpy(b->key->sign_seed, b->town.kiosk.bytes, SIGN_SEED_BYTES);
	for (size_t i = 0; i < 3; i++)
		(void)snprintf(b->folder[i], sizeof(b->folder[i]), "%s/%s-%s", scratch_folder(), name,
		               folder[i]);
	b->face = (struct face){ .ctx = b, .show = show, .tell = tell, .forget = forget };
	b->now = 1000;
	booths_minutes = b->town.minutes;
}

void booths_make(struct booths *b, const char *name, const char *revote, unsigned int tests)
{
	precinct_definition(definition, revote, tests);
	make(b, name, PHASE_OPEN);
}

void booths_make_belenios(struct booths *b, const char *name, const char *revote,
                          unsigned int tests)
{
	precinct_belenios_definition(definition, revote, tests);
	make(b, name, PHASE_OPEN);
}

void booths_make_with(struct booths *b, const char *name, const char *members,
                      enum election_phase phase)
{
	static const char first[] = "{ \"format\": 1, ";
	static char plain[PRECINCT_DEFINITION_BYTES];
	int len;

	precinct_definition(plain, booths_revote, 3);
	assert_memory_equal(plain, first, strlen(first));
	len = snprintf(definition, sizeof(definition), "{%s%s", members, plain + strlen(first));
	assert_true(len > 0 && (size_t)len < sizeof(definition));
	make(b, name, phase);
}

void booths_free(struct booths *b)
{
	booths_down(b);
	mem_secret_free(b->key);
	townport_free(&b->port);
	town_free(&b->town);
}

/* --- the kiosk -------------------------------------------------------------------------------- */

enum status booths_start(struct booths *b, struct fault *fault)
{
	const struct booth_config c = {
		.session = { .manifest = b->town.m, .kiosk = b->number, .idle_ms = SESSION_IDLE_MS,
		             .warn_ms = SESSION_WARN_MS, .patience_ms = SESSION_PATIENCE_MS,
		             .end_ms = SESSION_END_MS, .staff = b->staff },
		.key = b->key, .spool = b->folder[0], .receipts = b->folder[1], .slips = b->folder[2],
		.port = b->line, .minute = read_minutes, .face = &b->face, .printer = b->printer,
		.events = b->events, .memory = b->memory, .page = "https://vote.example.org/",
	};

	return booth_new(&b->booth, &c, fault);
}

void booths_up(struct booths *b)
{
	struct fault fault = { 0 };

	if (booths_start(b, &fault) != ST_OK)
		fail_msg("the kiosk does not start: %s", fault.what);
	booths_run(b, 10000);
}

void booths_down(struct booths *b)
{
	booth_free(b->booth);
	b->booth = NULL;
}

void booths_run(struct booths *b, uint32_t ms)
{
	uint64_t until = b->now + ms;
	struct client_event ev;

	while (b->now < until) {
		b->now += 50;
		booth_tick(b->booth, b->now);
		while (b->line->poll(b->line->ctx, &ev, 0) == ST_OK)
			booth_answer(b->booth, &ev, b->now);
	}
}

const struct session *booths_session(const struct booths *b)
{
	return booth_session(b->booth);
}

void booths_command(struct booths *b, enum session_command c)
{
	booth_event(b->booth, &(struct session_event){ .kind = EV_COMMAND, .number = c,
	                                               .now_ms = b->now });
}

void booths_line(struct booths *b, const char *text)
{
	booth_event(b->booth, &(struct session_event){ .kind = EV_LINE, .text = text,
	                                               .text_len = strlen(text), .now_ms = b->now });
}

const char *booths_told(const struct booths *b, const char *key)
{
	size_t len = strlen(key);

	for (size_t i = b->told_len; i-- > 0;)
		if (strncmp(b->told[i], key, len) == 0 && b->told[i][len] == '=')
			return b->told[i] + len + 1;
	return NULL;
}

/* --- voters ----------------------------------------------------------------------------------- */

void booths_enter(struct booths *b, uint32_t v)
{
	assert_int_equal(booths_session(b)->at, AT_CREDENTIAL);
	booths_line(b, b->card[v]);
	assert_int_equal(booths_session(b)->at, AT_BALLOT);
	booths_command(b, CMD_YES);
}

void booths_choose_and_lock(struct booths *b, uint16_t option)
{
	uint32_t mayor[4] = { 0 };
	const uint32_t council[5] = { 1, 0, 0, 1, 0 };
	const struct session *s = booths_session(b);

	mayor[1 + option] = 1;
	booth_event(b->booth, &(struct session_event){ .kind = EV_ANSWER, .values = mayor,
	                                               .values_len = 4, .now_ms = b->now });
	booths_command(b, CMD_NEXT);
	if (s->at == AT_CONTEST) {
		booth_event(b->booth, &(struct session_event){ .kind = EV_ANSWER, .values = council,
		                                               .values_len = 5, .now_ms = b->now });
		while (s->at == AT_CONTEST)
			booths_command(b, CMD_NEXT);
	}
	assert_int_equal(s->at, AT_REVIEW);
	booths_command(b, CMD_LOCK);
}

void booths_vote(struct booths *b, uint32_t v, uint16_t option)
{
	booths_enter(b, v);
	booths_choose_and_lock(b, option);
	assert_int_equal(booths_session(b)->at, AT_DECIDE);
	booths_command(b, CMD_CAST);
	booths_run(b, 2000);
	assert_int_equal(booths_session(b)->at, AT_END);
	assert_int_equal(booths_session(b)->end, END_VOTED);
	booths_command(b, CMD_DONE);
	booths_run(b, 5000);   /* it reads the new block */
}

/* --- a program of tests ----------------------------------------------------------------------- */

int booths_begin(void **state)
{
	return crypto_init() == ST_OK ? 0 : -1;
}

int booths_end(void **state)
{
	scratch_remove();
	return 0;
}
