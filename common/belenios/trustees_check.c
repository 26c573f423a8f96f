/*
 * trustees_check.c: verifies the keys, proofs and signatures of a Belenios election's trustees. The
 * functions are declared in setup.h, under "trustees".
 */
#include "common/belenios/encode.h"
#include "crypto/belenios/spelling.h"

#include <stdlib.h>

enum status bel_trustee_check(const struct bel_trustees *t, const struct bel_election *e,
                              size_t index)
{
	return belenios_key_verify_var(e->g, &t->keys[index], &t->poks[index]);
}

static enum status check_signed(const struct bel_election *e, const struct element *key,
                                const struct bel_signed *s)
{
	return belenios_message_check_var(e->g, key, s->message, s->len, &s->signature);
}

/* Do the highest-degree coefficients sum to zero?  If so, the joint polynomial has a lower degree,
 * and fewer trustees than the threshold can decrypt. */
static bool has_lower_threshold(const struct bel_trustees *t, const struct bel_election *e,
                                const struct bel_item *item)
{
	const struct element *top = &t->coefexps[item->coefexps + item->threshold - 1];
	struct element sum;

	group_identity(e->g, &sum);
	for (size_t i = 0; i < item->count; i++)
		group_add(e->g, &sum, &sum, &top[i * item->threshold]);
	return group_is_identity(e->g, &sum);
}

/* Are trustees a and b in the same threshold group, with a threshold of 1? Then their public keys
 * are legitimately equal. */
static bool may_share_key(const struct bel_trustees *t, size_t a, size_t b)
{
	for (size_t i = 0; i < t->items_len; i++) {
		const struct bel_item *item = &t->items[i];

		if (item->pedersen && item->threshold == 1 && a >= item->first && b >= item->first &&
		    a < item->first + item->count && b < item->first + item->count)
			return true;
	}
	return false;
}

static bool has_equal_keys(const struct bel_trustees *t, const struct group *g, size_t *second)
{
	for (*second = 1; *second < t->count; ++*second)
		for (size_t i = 0; i < *second; i++)
			if (group_is_equal(g, &t->keys[i], &t->keys[*second]) &&
			    !may_share_key(t, i, *second))
				return true;
	return false;
}

/* Do two certificates in this group have the same verification key?  *second is the later one. */
static bool has_equal_certs(const struct bel_trustees *t, const struct group *g,
                            const struct bel_item *item, size_t *second)
{
	for (*second = item->first + 1; *second < item->first + item->count; ++*second)
		for (size_t i = item->first; i < *second; i++)
			if (group_is_equal(g, &t->verification[i], &t->verification[*second]))
				return true;
	return false;
}

/* Refuses two trustees with the same public key or certificate key. */
enum status bel_twins_check(const struct bel_trustees *t, const struct bel_election *e,
                            size_t *wrong)
{
	if (has_equal_keys(t, e->g, wrong))
		return ST_DUPLICATE;
	for (size_t i = 0; i < t->items_len; i++)
		if (t->items[i].pedersen && has_equal_certs(t, e->g, &t->items[i], wrong))
			return ST_DUPLICATE;
	return ST_OK;
}

/* Does the certificate's context state this trustee's index, and the group's size and threshold? */
static bool is_context(const struct bel_context *c, const struct bel_item *item, size_t index)
{
	return c->size == item->count && c->threshold == item->threshold && c->index == index + 1;
}

/* A buffer for the message that each trustee signs over all the certificates. */
struct certs_text {
	uint8_t *bytes;
	size_t room;
};

/* Checks the fields that newer Belenios versions add for a trustee, if they are present. */
static enum status check_newer(const struct bel_trustees *t, const struct group *g,
                               const struct bel_item *item, size_t index,
                               const struct certs_text *text)
{
	size_t at = item->first + index, len;
	const struct element *signer = &t->verification[at];
	char key[DECIMAL_TEXT];
	struct writer w;
	enum status st;

	if (item->has_contexts && !is_context(&t->contexts[at], item, index))
		return ST_ELECTION;
	if (item->has_signatures) {
		writer_init(&w, text->bytes, text->room);
		bel_certs_encode(&w, g, t, item, index);
		if ((st = writer_end(&w, &len)) != ST_OK ||
		    (st = belenios_message_check_var(g, signer, text->bytes, len,
		                                     &t->certs_signature[at])) != ST_OK)
			return st;
	}
	if (!t->has_key_signature[at])
		return ST_OK;
	len = spelling_write_var(g, key, &t->keys[at]);
	return belenios_message_check_var(g, signer, key, len, &t->key_signature[at]);
}

static enum status check_signatures(const struct bel_trustees *t, const struct bel_election *e,
                                    const struct bel_item *item, size_t *wrong)
{
	struct certs_text text = { .room = bel_trustees_room(t) };
	enum status st = ST_OK;

	if ((text.bytes = malloc(text.room)) == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < item->count && st == ST_OK; i++) {
		*wrong = item->first + i;
		if ((st = check_signed(e, &t->verification[*wrong], &t->certs[*wrong])) == ST_OK &&
		    (st = check_signed(e, &t->verification[*wrong], &t->commits[*wrong])) == ST_OK)
			st = check_newer(t, e->g, item, i, &text);
	}
	free(text.bytes);
	return st;
}

enum status bel_pedersen_check(const struct bel_trustees *t, const struct bel_election *e,
                               const struct bel_item *item, size_t *wrong)
{
	struct element subkey;
	enum status st;

	if ((st = check_signatures(t, e, item, wrong)) != ST_OK)
		return st;
	*wrong = 0;
	st = belenios_pedersen_check_var(e->g, &subkey, wrong, &t->coefexps[item->coefexps],
	                                 &t->keys[item->first], item->count, item->threshold);
	*wrong += item->first;
	if (st == ST_OK && has_lower_threshold(t, e, item))
		return ST_THRESHOLD;
	return st == ST_OK && item->has_contexts && !item->has_signatures ? ST_INCOMPLETE : st;
}

/* Computes one item's contribution to the election public key: a single trustee's key, or the sum
 * of a threshold group's constant-term commitments. */
static void subkey_of(struct element *out, const struct bel_trustees *t,
                      const struct bel_election *e, const struct bel_item *item)
{
	*out = t->keys[item->first];
	if (!item->pedersen)
		return;
	group_identity(e->g, out);
	for (size_t i = 0; i < item->count; i++)
		group_add(e->g, out, out, &t->coefexps[item->coefexps + i * item->threshold]);
}

enum status bel_key_check(const struct bel_trustees *t, const struct bel_election *e)
{
	struct element y, part;

	group_identity(e->g, &y);
	for (size_t i = 0; i < t->items_len; i++) {
		subkey_of(&part, t, e, &t->items[i]);
		group_add(e->g, &y, &y, &part);
	}
	return group_is_equal(e->g, &y, &e->y) ? ST_OK : ST_KEY;
}
