/*
 * form_try.c: validates an election definition before the officials have made their keys, by
 * compiling it with temporary public-key files ("cards").
 */
#include "tally-server/officer/form/form_ask.h"

#include "common/define/definition.h"
#include "common/define/names.h"
#include "common/text/text.h"
#include "common/wire/keyfile.h"
#include "common/wire/pubfile.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct dummy_keys {
	struct definition_glance needs;  /* the key types that the definition requires */
	struct keyfile *key;             /* scratch space for temporary secret keys */
};

/* Adds temporary node keys and a dummy address, which a trustee's public-key file must contain. */
static enum status add_server(struct card *draft, const struct dummy_keys *s, unsigned int number)
{
	char address[64];
	struct pubfile pub;
	enum status st;

	keyfile_generate(s->key, KEYFILE_NODE, NULL);
	if ((st = pubfile_of(&pub, s->key)) != ST_OK)
		return st;
	(void)snprintf(address, sizeof(address), "server-%u.example.org:4000", number);
	memcpy(draft->node_key, pub.signing, sizeof(draft->node_key));
	memcpy(draft->checkpoint_key, pub.checkpoint, sizeof(draft->checkpoint_key));
	memcpy(draft->curve_key, pub.transport, sizeof(draft->curve_key));
	draft->has_engine_keys = s->needs.needs_engine_keys;
	if (draft->has_engine_keys) {
		memcpy(draft->vote_key, pub.engine_vote, sizeof(draft->vote_key));
		memcpy(draft->peer_key, pub.engine_peer, sizeof(draft->peer_key));
	}
	draft->suite = s->needs.suite;
	return address_parse(&draft->address, address, strlen(address));
}

static enum status make_card(const struct dummy_keys *s, const char *name, uint8_t *out, size_t cap,
                             size_t *len)
{
	struct card draft = { .role = CARD_TRUSTEE };
	struct sign_secret secret;
	struct refusal why;
	unsigned int number = 0;
	char called[32];
	enum status st = ST_OK;

	if (strcmp(name, "officer.card") == 0)
		draft.role = CARD_OFFICER;
	else if (strcmp(name, "registrar.card") == 0)
		draft.role = CARD_REGISTRAR;
	while (draft.role == CARD_TRUSTEE) {
		if (++number > LIMIT_TRUSTEES)
			return ST_NOT_FOUND;
		(void)snprintf(called, sizeof(called), "trustee-%u.card", number);
		if (strcmp(called, name) == 0)
			break;
	}
	(void)snprintf(draft.name, sizeof(draft.name), "%s", name);
	if (draft.role == CARD_TRUSTEE && (st = add_server(&draft, s, number)) != ST_OK)
		return st;
	keyfile_generate(s->key, draft.role == CARD_TRUSTEE ? KEYFILE_TRUSTEE : KEYFILE_OFFICER,
	                 draft.role == CARD_TRUSTEE ? s->needs.suite : NULL);
	sign_from_seed(&secret, draft.sign_key, s->key->sign_seed);
	st = card_make(out, cap, len, &why, &draft, &secret,
	               draft.role == CARD_TRUSTEE ? &s->key->enc : NULL);
	sign_secret_wipe(&secret);
	return st;
}

/* One command compiles a definition several times, so the cards are kept. Not thread-safe. */
static enum status get_card(void *ctx, const char *name, uint8_t *out, size_t cap, size_t *len)
{
	static struct kept_card {
		char name[32];
		struct definition_glance needs;
		size_t len;
		uint8_t bytes[CARD_BYTES_MAX];
	} kept[LIMIT_TRUSTEES + 2];
	static size_t count;
	const struct dummy_keys *s = ctx;
	struct kept_card *k;
	enum status st;

	for (k = kept; k < kept + count; k++)
		if (strcmp(k->name, name) == 0 && k->needs.suite == s->needs.suite &&
		    k->needs.needs_engine_keys == s->needs.needs_engine_keys && k->len <= cap) {
			*len = k->len;
			memcpy(out, k->bytes, k->len);
			return ST_OK;
		}
	st = make_card(s, name, out, cap, len);
	if (st == ST_OK && count < sizeof(kept) / sizeof(kept[0]) && *len <= sizeof(k->bytes)) {
		(void)snprintf(k->name, sizeof(k->name), "%s", name);
		k->needs = s->needs;
		k->len = *len;
		memcpy(k->bytes, out, *len);
		count++;
	}
	return st;
}

/* Sets the error message. Users of a form or of the prompts never see key paths such as
 * "contests[0]", so the message names the cell or the contest's title where possible. f is NULL if
 * the definition did not come from a form. */
static void say_why(struct fault *fault, enum status st, const struct refusal *why,
                    const struct form *f)
{
	const struct plan *p = f == NULL ? NULL : &f->plan;
	const struct form_origin *origin = f == NULL ? NULL : form_origin_of(f, why->path);
	enum { TITLE_BYTES = 80 };   /* truncate the title to leave space for the reason */
	char place[TITLE_BYTES + REFUSAL_PATH_BYTES + 8], contest[32];

	(void)snprintf(place, sizeof(place), "%s", why->path);
	for (unsigned int i = 0; p != NULL && i < p->contests; i++) {
		size_t len = (size_t)snprintf(contest, sizeof(contest), "contests[%u].", i);
		const char *title = p->contest[i].title.in[0];

		if (strncmp(why->path, contest, len) == 0)
			(void)snprintf(place, sizeof(place), "\"%.*s\", %s",
			               (int)text_fit(title, strlen(title), TITLE_BYTES), title,
			               why->path + len);
	}
	if (origin != NULL)
		(void)snprintf(place, sizeof(place), "%s, %s", origin->sheet, origin->cell);
	(void)fault_set(fault, st, "these settings are not valid: %s%s%s", place,
	                place[0] == '\0' ? "" : ": ", why->reason);
}

/* A definition lists uncontested posts apart, so its indices are translated to the plan's. */
static void locate_in_plan(struct refusal *why, const struct plan *p)
{
	const bool is_uncontested = strncmp(why->path, "uncontested[", strlen("uncontested[")) == 0;
	char given[REFUSAL_PATH_BYTES], *rest;
	unsigned long index;

	if (!is_uncontested && strncmp(why->path, "contests[", strlen("contests[")) != 0)
		return;
	memcpy(given, why->path, sizeof(given));
	index = strtoul(given + strcspn(given, "[") + 1, &rest, 10);
	for (uint16_t i = 0; i < p->contests; i++)
		if (p->contest[i].is_uncontested == is_uncontested && index-- == 0)
			(void)snprintf(why->path, sizeof(why->path), "contests[%u%s", i, rest);
}

static enum status compile(struct manifest **out, struct refusal *why, const char *definition,
                           size_t len)
{
	struct dummy_keys s = { .key = mem_secret_alloc(sizeof(*s.key)) };
	const struct card_source cards = { .read = get_card, .ctx = &s };
	struct manifest *m = NULL;
	enum status st = ST_NO_MEMORY;

	definition_glance(&s.needs, definition, len);
	if (s.key != NULL && (st = definition_compile(&m, why, definition, len, &cards)) == ST_OK)
		st = names_check(why, definition, len);
	if (out != NULL && st == ST_OK)
		*out = m;
	else
		manifest_free(m);
	mem_secret_free(s.key);
	return st;
}

static enum status compile_form(struct manifest **out, struct refusal *why, const struct form *f)
{
	char *text;
	size_t len;
	enum status st = plan_write(&text, &len, &f->plan);

	*why = (struct refusal){ "", "", 0 };
	if (st == ST_OK)
		st = compile(out, why, text, len);
	locate_in_plan(why, &f->plan);
	free(text);
	return st;
}

enum status form_try_key(struct refusal *why, const struct form *f)
{
	return compile_form(NULL, why, f);
}

enum status form_compile_text(struct manifest **out, const char *definition, size_t len,
                              struct fault *fault)
{
	struct refusal why = { "", "", 0 };
	const enum status st = compile(out, &why, definition, len);

	if (st != ST_OK)
		say_why(fault, st, &why, NULL);
	return st;
}

enum status form_try(const struct form *f, struct fault *fault)
{
	return form_compile(NULL, f, fault);
}

enum status form_compile(struct manifest **out, const struct form *f, struct fault *fault)
{
	struct refusal why;
	const enum status st = compile_form(out, &why, f);

	if (st == ST_NO_MEMORY)
		return fault_set(fault, st, "not enough memory");
	if (st != ST_OK)
		say_why(fault, st, &why, f);
	return st;
}
