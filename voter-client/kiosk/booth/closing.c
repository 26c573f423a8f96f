/*
 * closing.c: brings the tests, then signs the account, and waits until both are on the chain.
 */
#include "voter-client/kiosk/booth/closing.h"

#include "common/ballot/ballot.h"
#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/base/crash.h"
#include "common/base/writer.h"
#include "common/office/act.h"
#include "crypto/rng.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
	CLOSING_WIRE_MAX = 256 + 32 * LIMIT_WAITING, LINE_BYTES = BALLOT_TRACKER_TEXT + 8,
	REFUSED_MS = 10000      /* what keeps a ballot out may be on its way to the chain */
};

struct closing {
	struct booth *b;
	const struct keyfile *key;
	uint32_t *order;
	uint32_t len;
	uint8_t *wire;              /* CLOSING_WIRE_MAX */
	size_t wire_len;
	uint8_t tag[32];            /* names the job of the closing */
	uint64_t refused_ms;        /* since when nothing but refused ballots waits; 0: other things */
	bool is_listed;             /* the closing was seen on the chain */
};

/* --- the account ----------------------------------------------------------------------------- */

/* is_waiting_cast: what is cast and has no receipt yet counts as cast (format 2). */
static enum status fate_of(enum slip_fate *out, const struct spool_record *r, bool is_waiting_cast)
{
	switch (r->state) {
	case SPOOL_CAST:
		*out = SLIP_CAST;
		return ST_OK;
	case SPOOL_TESTED:
		*out = SLIP_TESTED;
		return ST_OK;
	case SPOOL_VOID:
		*out = SLIP_VOID;
		return ST_OK;
	case SPOOL_CAST_REQUESTED:
		*out = SLIP_CAST;
		return is_waiting_cast ? ST_OK : ST_INCOMPLETE;
	case SPOOL_SEALED:
		break;
	}
	return ST_INCOMPLETE;
}

/* The sorted list; the caller frees. */
static enum status make_list(struct slip_closing **out, const struct spool *spool,
                             bool is_waiting_cast)
{
	size_t len = spool_count(spool);
	struct slip_closing *list = alloc_zero(len + 1, sizeof(*list));
	enum status st = list == NULL ? ST_NO_MEMORY : ST_OK;

	for (size_t i = 0; st == ST_OK && i < len; i++) {
		memcpy(list[i].tracker, spool_at(spool, i)->tracker, sizeof(list[i].tracker));
		st = fate_of(&list[i].fate, spool_at(spool, i), is_waiting_cast);
	}
	if (st != ST_OK) {
		free(list);
		return st;
	}
	slip_closing_sort(list, len);
	*out = list;
	return ST_OK;
}

static enum status account(struct closing_account *out, const struct spool *spool,
                           bool is_waiting_cast)
{
	struct slip_closing *list = NULL;
	enum status st = make_list(&list, spool, is_waiting_cast);

	*out = (struct closing_account){
		.cast = spool_count_in(spool, SPOOL_CAST) +
		        (is_waiting_cast ? spool_count_in(spool, SPOOL_CAST_REQUESTED) : 0),
		.tested = spool_count_in(spool, SPOOL_TESTED),
		.voided = spool_count_in(spool, SPOOL_VOID),
	};
	if (st == ST_OK)
		st = slip_closing_root(out->root, list, spool_count(spool));
	free(list);
	return st;
}

enum status closing_account(struct closing_account *out, const struct spool *spool)
{
	return account(out, spool, false);
}

enum status closing_list(char **text, size_t *len, const struct spool *spool)
{
	struct slip_closing *list = NULL;
	char number[BALLOT_TRACKER_TEXT];
	enum status st = make_list(&list, spool, false);

	*len = 0;
	*text = NULL;
	if (st != ST_OK)
		return st;
	*text = alloc_zero(spool_count(spool) + 1, LINE_BYTES);
	for (size_t i = 0; *text != NULL && i < spool_count(spool); i++) {
		int n;

		ballot_tracker_format(number, list[i].tracker);
		n = snprintf(*text + *len, LINE_BYTES, "%s %s\n", number, slip_fate_name(list[i].fate));
		*len += n > 0 ? (size_t)n : 0;
	}
	free(list);
	return *text == NULL ? ST_NO_MEMORY : ST_OK;
}

enum status closing_write_list(char path[static LIMIT_PATH_BYTES], const struct spool *spool,
                               const char *receipts, unsigned int kiosk)
{
	char name[32], *text = NULL;
	size_t len;
	enum status st = closing_list(&text, &len, spool);

	(void)snprintf(name, sizeof(name), "closing-%u.txt", kiosk);
	if (st == ST_OK && (st = file_join(path, LIMIT_PATH_BYTES, receipts, name)) == ST_OK)
		st = file_write(path, text, len, FILE_REPLACE, FILE_PUBLIC);
	free(text);
	return st;
}

static int compare_trackers(const void *a, const void *b, void *spool)
{
	return memcmp(spool_at(spool, *(const uint32_t *)a)->tracker,
	              spool_at(spool, *(const uint32_t *)b)->tracker, 32);
}

enum status closing_tests(uint32_t **order, uint32_t *len, struct spool *spool)
{
	uint32_t count = 0;

	*order = alloc_zero(spool_count(spool) + 1, sizeof(**order));
	if (*order == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < spool_count(spool); i++)
		if (spool_at(spool, i)->state == SPOOL_TESTED)
			(*order)[count++] = (uint32_t)i;
	qsort_r(*order, count, sizeof(**order), compare_trackers, spool);
	*len = count;
	return ST_OK;
}

/* --- sending --------------------------------------------------------------------------------- */

enum status closing_new(struct closing **out, struct booth *b, const struct keyfile *key)
{
	struct closing *c = alloc_zero(1, sizeof(*c));
	enum status st;

	*out = NULL;
	if (c == NULL)
		return ST_NO_MEMORY;
	c->b = b;
	c->key = key;
	rng_bytes(c->tag, sizeof(c->tag));
	if ((c->wire = malloc(CLOSING_WIRE_MAX)) == NULL) {
		free(c);
		return ST_NO_MEMORY;
	}
	if ((st = closing_tests(&c->order, &c->len, booth_spool(b))) != ST_OK) {
		closing_free(c);
		return st;
	}
	*out = c;
	return ST_OK;
}

void closing_free(struct closing *c)
{
	if (c == NULL)
		return;
	free(c->order);
	free(c->wire);
	free(c);
}

static bool is_published(const struct closing *c, uint32_t i, const struct election *e)
{
	const struct spool_record *r = spool_at(booth_spool(c->b), c->order[i]);
	struct ballot_record found;

	return election_find(e, r->tracker, &found) == ST_OK && found.fate == FATE_TESTED;
}

static const struct election *proven(const struct closing *c)
{
	const struct chainview *v = chainlink_view(booth_link(c->b));

	return chainlink_is_ready(booth_link(c->b)) && chainview_is_proven(v) ?
	       chainview_election(v) : NULL;
}

uint32_t closing_published(const struct closing *c)
{
	const struct election *e = proven(c);
	uint32_t n = 0;

	for (uint32_t i = 0; e != NULL && i < c->len; i++)
		n += is_published(c, i, e);
	return n;
}

/* True when every test is on the chain. */
static bool send_tests(struct closing *c, const struct election *e, uint64_t now_ms)
{
	struct chainlink *l = booth_link(c->b);
	bool all = true;
	enum status st;

	for (uint32_t i = 0; i < c->len; i++) {
		const struct spool_record *r = spool_at(booth_spool(c->b), c->order[i]);

		if (is_published(c, i, e)) {
			chainlink_drop(l, r->tracker);
			continue;
		}
		all = false;
		if (chainlink_is_sending(l, r->tracker))
			continue;
		while ((st = chainlink_send(l, now_ms, r->tracker, r->bytes, r->bytes_len)) == ST_AGAIN &&
		       booth_make_room(c->b))
			continue;
		if (st != ST_OK)
			break;   /* the others follow when these are through */
	}
	return all;
}

/* Nothing waits but what the nodes refuse, and has for a while. */
static bool is_stuck(struct closing *c, uint32_t refused, uint64_t now_ms)
{
	if (refused < booth_pending(c->b))
		c->refused_ms = 0;
	else if (c->refused_ms == 0)
		c->refused_ms = now_ms;
	return c->refused_ms != 0 && now_ms >= c->refused_ms + REFUSED_MS;
}

/* Has every ballot a fate?  A refused one must not keep the kiosk open until the end. */
static bool is_settled(struct closing *c, uint64_t now_ms)
{
	if (booth_pending(c->b) == 0)
		return true;
	if (is_stuck(c, booth_refused(c->b), now_ms))
		booth_give_up_refused(c->b);
	return booth_pending(c->b) == 0;
}

static int compare_bytes(const void *a, const void *b)
{
	return memcmp(a, b, 32);
}

/* protocol.md 7.10: every ballot that was cast here and has no receipt. */
static enum status write_waiting(struct writer *w, const struct spool *spool)
{
	uint8_t (*list)[32] = alloc_zero(spool_count(spool) + 1, sizeof(*list));
	size_t len = 0;

	if (list == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < spool_count(spool) && len < LIMIT_WAITING; i++)
		if (spool_at(spool, i)->state == SPOOL_CAST_REQUESTED)
			memcpy(list[len++], spool_at(spool, i)->tracker, sizeof(list[0]));
	qsort(list, len, sizeof(*list), compare_bytes);
	tx_closing_waiting(w, (const uint8_t (*)[32])list, len);
	free(list);
	return ST_OK;
}

static enum status sign_closing(struct closing *c, const struct election *e)
{
	const struct election_params *p = election_params(e);
	uint16_t kiosk = booth_session(c->b)->c.kiosk;
	bool may_wait = manifest_has_finish(election_manifest(e));
	struct closing_account a;
	struct sign_secret secret;
	uint8_t key[SIGN_KEY_BYTES], sig[SIGN_BYTES];
	struct signable m;
	struct writer w;
	enum status st;

	sign_from_seed(&secret, key, c->key->sign_seed);
	if ((st = account(&a, booth_spool(c->b), may_wait)) != ST_OK)
		goto out;
	writer_init(&w, c->wire, CLOSING_WIRE_MAX);
	tx_begin(&w, TX_KIOSK_CLOSING);
	tx_closing_body(&w, kiosk, key, a.cast, a.tested, a.voided, a.root);
	if (may_wait && (st = write_waiting(&w, booth_spool(c->b))) != ST_OK)
		goto out;
	m = check_message(p, TX_KIOSK_CLOSING, c->wire + 1, w.pos - 1);
	sign_message(&secret, sig, &m);
	writer_bytes(&w, sig, sizeof(sig));
	if (may_wait)
		tx_cosign_list(&w, NULL, NULL, 0);
	st = writer_end(&w, &c->wire_len);
out:
	sign_secret_wipe(&secret);
	params_unref(p);
	return st;
}

enum status closing_paper(const struct closing *c, uint8_t **bytes, size_t *len)
{
	struct proposal p = { .tx = c->wire, .tx_len = c->wire_len - 1 };   /* without the empty list */
	enum status st;

	memcpy(p.election_id, booth_session(c->b)->c.manifest->election_id, sizeof(p.election_id));
	if ((*bytes = malloc(CLOSING_WIRE_MAX + 64)) == NULL)
		return ST_NO_MEMORY;
	if ((st = proposal_encode(&p, *bytes, CLOSING_WIRE_MAX + 64, len)) != ST_OK) {
		free(*bytes);
		*bytes = NULL;
	}
	return st;
}

enum status closing_write_paper(char path[static LIMIT_PATH_BYTES], const struct closing *c,
                                const char *folder)
{
	char name[32];
	uint8_t *bytes = NULL;
	size_t len;
	enum status st = closing_paper(c, &bytes, &len);

	(void)snprintf(name, sizeof(name), "closing-%u.proposal", booth_session(c->b)->c.kiosk);
	if (st == ST_OK && (st = file_join(path, LIMIT_PATH_BYTES, folder, name)) == ST_OK)
		st = file_write(path, bytes, len, FILE_REPLACE, FILE_PUBLIC);
	free(bytes);
	return st;
}

/* The closing is on the chain.  Ballots that it lists are taken until the end, and tests. */
static enum closing_state after_closing(struct closing *c, const struct election *e,
                                        bool all_tests, uint64_t now_ms)
{
	chainlink_drop(booth_link(c->b), c->tag);
	if (!c->is_listed)
		c->refused_ms = 0;   /* what was refused until now is taken from here on */
	while (!c->is_listed && booth_refused(c->b) > 0 && booth_make_room(c->b))
		continue;   /* they are sent afresh, so that no old refusal can void them */
	c->is_listed = true;
	if (manifest_has_finish(election_manifest(e)) && election_phase(e) == PHASE_CLOSED &&
	    (!is_settled(c, now_ms) || !all_tests))
		return CLOSING_TESTS;
	return closing_published(c) == c->len ? CLOSING_DONE : CLOSING_LATE;
}

enum closing_state closing_step(struct closing *c, uint64_t now_ms)
{
	const struct election *e = proven(c);
	struct chainlink *l = booth_link(c->b);
	uint16_t kiosk = booth_session(c->b)->c.kiosk;
	bool all_tests;

	if (e == NULL || election_phase(e) < PHASE_CLOSED)
		return CLOSING_WAITS;
	if (election_phase(e) == PHASE_CANCELLED)
		return booth_pending(c->b) == 0 ? CLOSING_CANCELLED : CLOSING_TESTS;
	all_tests = election_phase(e) > PHASE_CLOSED || send_tests(c, e, now_ms);
	if (chainview_has_closing(chainlink_view(l), kiosk))
		return after_closing(c, e, all_tests, now_ms);
	if (manifest_has_finish(election_manifest(e)) && booth_pending(c->b) > 0)
		return !is_stuck(c, booth_late(c->b), now_ms) ? CLOSING_TESTS :
		       sign_closing(c, e) == ST_OK ? CLOSING_PAPER : CLOSING_WAITS;
	if (!is_settled(c, now_ms) || !all_tests)
		return CLOSING_TESTS;
	if (election_phase(e) > PHASE_ENDED)
		return CLOSING_LATE;
	if (!chainlink_is_sending(l, c->tag) && sign_closing(c, e) != ST_OK)
		return CLOSING_WAITS;
	crash_point("closing-signed");
	if (!chainlink_is_sending(l, c->tag) &&
	    chainlink_send(l, now_ms, c->tag, c->wire, c->wire_len) != ST_OK)
		return CLOSING_SIGNS;
	return CLOSING_SIGNS;
}
