/*
 * acts.c: drafts and signs the officials' transactions of a test election (acts.h).
 */
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

#define IN(en, fr) "{\"en\": \"" en "\", \"fr\": \"" fr "\"}"
#define NAMED(id, en, fr) "{\"id\": \"" id "\", \"name\": " IN(en, fr) "}"

const char ACTS_TOWN[] =
	"{\"format\": 2, \"title\": " IN("Council", "Conseil") ", \"languages\": [\"en\", \"fr\"], "
	"\"suite\": \"ristretto255\", \"threshold\": 2, "
	"\"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"registrar_deputy\": \"registrar-deputy.card\", "
	"\"officer_deputy\": \"officer-deputy.card\", "
	"\"publish_min\": 3, \"closes\": 29001000, \"finish_minutes\": 10, "
	"\"units\": [{\"id\": \"north\", \"name\": " IN("North", "Nord") ", "
	"\"merge_into\": \"south\"}, " NAMED("south", "South", "Sud") "], "
	"\"styles\": [{\"id\": \"n\", \"unit\": \"north\", \"contests\": [\"mayor\"]}, "
	"{\"id\": \"s\", \"unit\": \"south\", \"contests\": [\"mayor\", \"parks\"]}], "
	"\"contests\": [{\"id\": \"mayor\", \"type\": \"choose\", \"min\": 1, \"max\": 1, "
	"\"blank\": true, \"title\": " IN("Mayor", "Maire") ", \"options\": ["
	NAMED("ada", "Ada", "Ada L.") ", " NAMED("alan", "Alan", "Alan T.") "]}, "
	"{\"id\": \"parks\", \"type\": \"score\", \"each_max\": 20, \"max\": 20, "
	"\"title\": " IN("Parks", "Parcs") ", \"options\": ["
	NAMED("oak", "Oak", "Chêne") ", " NAMED("elm", "Elm", "Orme") "]}]}";

struct town *acts_town(const char *definition, enum election_phase phase, uint32_t north,
                       uint32_t south)
{
	uint16_t styles[TOWN_VOTERS] = { 0 };
	struct town *t = aligned_alloc(64, (sizeof(*t) + 63) / 64 * 64);

	assert_non_null(t);
	for (uint32_t i = north; i < north + south; i++)
		styles[i] = 1;
	town_new(t, 3, definition);
	if (phase >= PHASE_ENROL) {
		town_ceremony(t, town_everyone(t));
		town_enrol(t, styles, NULL, north + south);
	}
	if (phase >= PHASE_OPEN)
		town_open(t);
	if (phase >= PHASE_CLOSED) {
		t->minutes = ACTS_CLOSES;
		acts_step(t, TX_CLOSE);
	}
	assert_int_equal(election_phase(t->e), phase);
	return t;
}

void acts_town_free(struct town *t)
{
	town_free(t);
	free(t);
}

static const struct sign_secret *secret_of(const struct town *t, unsigned int signer)
{
	switch (signer) {
	case ACT_REGISTRAR:
		return &t->registrar;
	case ACT_REGISTRAR_DEPUTY:
		return &t->registrar_deputy;
	case ACT_OFFICER:
		return &t->officer;
	case ACT_OFFICER_DEPUTY:
		return &t->officer_deputy;
	default:
		return &t->trustee[signer - 1];
	}
}

struct approval acts_approve(struct town *t, const struct proposal *p, unsigned int signer)
{
	const struct election_params *params = election_params(t->e);
	struct approval a;

	act_approve(params, p, signer, secret_of(t, signer), &a);
	params_unref(params);
	return a;
}

struct town_tx acts_sign(struct town *t, const struct proposal *p, const unsigned int *signers)
{
	const struct election_params *params = election_params(t->e);
	struct town_tx tx = { .wire = malloc(LIMIT_TX_BYTES) };
	struct approval a[ACT_SIGNERS];
	size_t count = 0, bad;

	assert_non_null(tx.wire);
	for (; signers[count] != 0; count++)
		a[count] = acts_approve(t, p, signers[count]);
	assert_int_equal(act_combine(params, p, a, count, tx.wire, LIMIT_TX_BYTES, &tx.len, &bad),
	                 ST_OK);
	params_unref(params);
	return tx;
}

static struct town_tx closing(struct town *t, const uint8_t (*trackers)[32], size_t count,
                              bool is_late)
{
	static const uint8_t WHO[2] = { 1, 3 };
	uint8_t sig[2][TX_SIG_BYTES];
	static const uint8_t ROOT[32];
	const struct election_params *p = election_params(t->e);
	struct town_tx tx = { .wire = malloc(4096) };
	struct signable m;
	struct writer w;

	assert_non_null(tx.wire);
	writer_init(&w, tx.wire, 4096);
	tx_begin(&w, TX_KIOSK_CLOSING);
	tx_closing_body(&w, 0, t->kiosk_key, (uint32_t)count, 0, 0, ROOT);
	tx_closing_waiting(&w, trackers, count);
	m = check_message(p, TX_KIOSK_CLOSING, tx.wire + 1, w.pos - 1);
	sign_message(&t->kiosk, tx.wire + w.pos, &m);
	w.pos += TX_SIG_BYTES;
	for (size_t i = 0; i < 2 && is_late; i++)
		sign_message(&t->trustee[WHO[i] - 1], sig[i], &m);
	tx_cosign_list(&w, WHO, (const uint8_t (*)[TX_SIG_BYTES])sig, is_late ? 2 : 0);
	tx.len = w.pos;
	params_unref(p);
	return tx;
}

struct town_tx acts_closing(struct town *t, const uint8_t (*trackers)[32], size_t count)
{
	return closing(t, trackers, count, false);
}

struct town_tx acts_late_closing(struct town *t, const uint8_t (*trackers)[32], size_t count)
{
	return closing(t, trackers, count, true);
}

struct town_tx acts_next(struct town *t, enum tx_type type)
{
	static const unsigned int two[] = { 1, 3, 0 };
	uint8_t tx[4096];
	struct proposal p = { .tx = tx };

	memcpy(p.election_id, t->m->election_id, sizeof(p.election_id));
	assert_int_equal(act_propose(t->e, type, tx, sizeof(tx), &p.tx_len), ST_OK);
	assert_int_equal(act_judge(t->e, &p), ST_OK);
	return acts_sign(t, &p, two);
}

void acts_step(struct town *t, enum tx_type type)
{
	town_block_one(t, acts_next(t, type));
}

enum status acts_try(struct town *t, struct town_tx tx)
{
	const enum status st = town_try(t, &tx);

	town_tx_free(&tx);
	return st;
}

enum tx_type acts_first(struct town *t, const struct town_tx *one, const struct town_tx *other)
{
	const struct town_tx *both[2] = { one, other };
	const struct election_params *p = election_params(t->e);
	struct block_header h = { .version = BLOCK_VERSION, .height = election_height(t->e) + 1,
		                      .time_min = (uint32_t)t->minutes };
	uint8_t *body = malloc(BLOCK_BODY_BYTES_MAX);
	struct chain_candidate c[2];
	struct tx tx;

	assert_non_null(body);
	for (size_t i = 0; i < 2; i++) {
		struct verdict v;

		assert_int_equal(tx_decode(&tx, both[i]->wire, both[i]->len), ST_OK);
		assert_int_equal(election_check(p, &tx, &v), ST_OK);
		assert_int_equal(chain_candidate_init(&c[i], t->m, &tx, &v), ST_OK);
	}
	params_unref(p);
	assert_int_equal(chain_build(t->e, c, 2, &h, body), ST_OK);
	assert_int_equal(h.n_items, 1);   /* a card change needs its own block */
	assert_int_equal(election_pop(t->e), ST_OK);
	free(body);
	return c[0].taken == ST_OK ? c[0].tx.type : c[1].tx.type;
}
