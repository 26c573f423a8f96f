/*
 * pairing.c: the digits, and the organiser's side of pairing (pairing.h).
 */
#include "tally-server/join/nearby/pairing.h"

#include "crypto/hash.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <string.h>

enum { FIRST_RANGE = 1000000, LAST_RANGE = 10000 };

static void begin(struct hash *h, const char *purpose, const struct pairing_run *run)
{
	hash256_purpose(h, purpose);
	hash_field(h, run->organiser, sizeof(run->organiser));
	hash_field(h, run->newcomer, sizeof(run->newcomer));
	hash_field(h, run->newcomer_nonce, sizeof(run->newcomer_nonce));
}

void pairing_commitment(uint8_t out[static 32], const struct pairing_run *run)
{
	struct hash h;

	begin(&h, "join-pairing-commitment", run);
	hash256_final(&h, out);
}

struct pairing_digits pairing_digits(const struct pairing_run *run)
{
	uint8_t digest[HASH256_BYTES];
	uint64_t number = 0;
	struct hash h;

	begin(&h, "join-pairing-digits", run);
	hash_field(&h, run->organiser_nonce, sizeof(run->organiser_nonce));
	hash256_final(&h, digest);
	for (size_t i = 0; i < sizeof(number); i++)
		number = number << 8 | digest[i];
	return (struct pairing_digits){ (uint32_t)(number / LAST_RANGE % FIRST_RANGE),
		                            (uint32_t)(number % LAST_RANGE) };
}

static struct pairing_attempt *find(struct pairing *p, const uint8_t key[static 32],
                                    const uint8_t commitment[static 32])
{
	for (struct pairing_attempt *a = p->attempt; a < p->attempt + p->attempts; a++)
		if (mem_is_equal(a->run.newcomer, key, 32) && mem_is_equal(a->commitment, commitment, 32))
			return a;
	return NULL;
}

/* Whoever commits learns the digits first, and could try until they suit.  So each nonce counts,
 * whether or not the commitment is opened.  A repeated request gets the same nonce. */
static enum pairing_kind answer_commit(struct pairing *p, uint8_t out[static 32],
                                       const struct pairing_run *run,
                                       const uint8_t commitment[static 32])
{
	struct pairing_attempt *a = find(p, run->newcomer, commitment);

	if (a == NULL && (p->attempts == PAIRING_NONCES || p->has_ended))
		return PAIRING_REFUSED;
	if (a == NULL) {
		a = &p->attempt[p->attempts++];
		a->run = *run;
		memcpy(a->commitment, commitment, sizeof(a->commitment));
		rng_bytes(a->run.organiser_nonce, sizeof(a->run.organiser_nonce));
	}
	memcpy(out, a->run.organiser_nonce, sizeof(a->run.organiser_nonce));
	return PAIRING_NONCE;
}

static enum pairing_kind answer_open(struct pairing *p, uint8_t out[static 32],
                                     struct pairing_run *run, const uint8_t nonce[static 32])
{
	struct pairing_attempt *a;
	uint8_t commitment[32];

	memcpy(run->newcomer_nonce, nonce, sizeof(run->newcomer_nonce));
	pairing_commitment(commitment, run);
	if ((a = find(p, run->newcomer, commitment)) == NULL)
		return PAIRING_REFUSED;
	memcpy(a->run.newcomer_nonce, nonce, sizeof(a->run.newcomer_nonce));
	a->is_opened = true;
	a->is_answered = a->is_chosen || p->has_ended;
	if (!a->is_chosen)
		return p->has_ended ? PAIRING_REFUSED : PAIRING_WAIT;
	memcpy(out, a->secret, sizeof(a->secret));
	return PAIRING_SECRET;
}

bool pairing_answer(struct pairing *p, uint8_t out[static PAIRING_MESSAGE_BYTES],
                    const uint8_t key[static 32], const uint8_t *request, size_t len)
{
	struct pairing_run run = { .newcomer_nonce = { 0 } };

	if (len != PAIRING_MESSAGE_BYTES ||
	    (request[0] != PAIRING_COMMIT && request[0] != PAIRING_OPEN))
		return false;
	memcpy(run.organiser, p->key, sizeof(run.organiser));
	memcpy(run.newcomer, key, sizeof(run.newcomer));
	memset(out, 0, PAIRING_MESSAGE_BYTES);
	out[0] = (uint8_t)(request[0] == PAIRING_COMMIT ? answer_commit(p, out + 1, &run, request + 1) :
	                                                  answer_open(p, out + 1, &run, request + 1));
	return true;
}

enum status pairing_choose(struct pairing *p, const struct pairing_attempt **chosen, uint32_t first,
                           const uint8_t secret[static INVITATION_SECRET_BYTES])
{
	struct pairing_attempt *found = NULL;
	unsigned int matches = 0;

	if (p->has_ended)
		return ST_LIMIT;
	for (struct pairing_attempt *a = p->attempt; a < p->attempt + p->attempts; a++)
		if (a->is_opened && pairing_digits(&a->run).first == first) {
			found = a;
			matches++;
		}
	if (matches == 1 && found->is_chosen)
		return ST_EXISTS;
	if (matches != 1) {
		p->has_ended = matches > 1 || ++p->tries == PAIRING_TRIES;
		return p->has_ended ? ST_LIMIT : ST_NOT_FOUND;
	}
	p->tries = 0;
	found->is_chosen = true;
	memcpy(found->secret, secret, sizeof(found->secret));
	*chosen = found;
	return ST_OK;
}

bool pairing_is_awaited(const struct pairing *p)
{
	for (const struct pairing_attempt *a = p->attempt; a < p->attempt + p->attempts; a++)
		if (a->is_opened && !a->is_answered)
			return true;
	return false;
}
