/*
 * api_pictures.c: uploads, checks and copies the pictures of a draft (docs/spec/api.md 2.5).
 */
#include "tally-server/hosted/election/api/api_pictures.h"

#include "common/define/format_number.h"
#include "common/text/hex.h"
#include "crypto/hash.h"
#include "tally-server/hosted/election/pictures/election_pictures.h"
#include "tally-server/hosted/election/pictures/picture_store.h"

#include <stdlib.h>
#include <string.h>

enum { DECODER_SECONDS = 10 };

/* The time allowed between an upload and the draft that names it. */
static const uint64_t GRACE_NS = 3600 * UINT64_C(1000000000);

const char *api_pictures_hash(const json_t *object, const char *key)
{
	const char *text = json_text(object, key);
	uint8_t hash[HASH256_BYTES];

	return hex_decode(hash, sizeof(hash), text, strlen(text)) == ST_OK ? text : NULL;
}

/* Also finds the logo after the store was deleted. */
static bool find(struct picture *out, const struct api *a, const char *hash)
{
	if (picture_store_get(out, &a->o->dir.work, hash))
		return true;
	if (hash[0] == '\0' || file_read_into(dir_path(&a->o->dir.home, STATE_LOGO).text, out->bytes,
	                                      &out->len, sizeof(out->bytes)) != ST_OK)
		return false;
	picture_hash(out->hash, out->bytes, out->len);
	return strcmp(out->hash, hash) == 0;
}

static bool find_as(struct picture *out, const struct api *a, const char *hash,
                    enum picture_kind kind)
{
	return find(out, a, hash) && picture_kind_of(out) == kind;
}

static void prune(const struct api *a, uint64_t before_ns)
{
	json_t *kept = json_pack("{sn}", json_text(a->draft, "logo"));
	const json_t *q, *option;
	bool is_complete = kept != NULL;
	size_t i, k;

	json_array_foreach(json_object_get(a->draft, "questions"), i, q)
		json_array_foreach(json_object_get(q, "options"), k, option)
			is_complete = is_complete &&
			              json_object_set(kept, json_text(option, "picture"), json_null()) == 0;
	if (is_complete)
		picture_store_prune(&a->o->dir.work, kept, before_ns);
	json_decref(kept);
}

/* --- requests --------------------------------------------------------------------------------- */

static enum status upload(struct api *a, enum picture_kind kind, struct fault *fault)
{
	struct picture p;
	enum status st = picture_encode(&p, kind, a->request.body, a->request.len, DECODER_SECONDS,
	                                fault);

	if (st == ST_OK)
		st = picture_store_put(&a->o->dir.work, p.bytes, p.len, fault);
	return st != ST_OK ? st : api_reply(a, API_OK, json_pack("{ss}", "sha256", p.hash), fault);
}

enum status api_pictures_put_logo(struct api *a, struct fault *fault)
{
	return upload(a, PICTURE_LOGO, fault);
}

enum status api_pictures_put_photograph(struct api *a, struct fault *fault)
{
	return upload(a, PICTURE_PHOTOGRAPH, fault);
}

enum status api_pictures_reply(struct api *a, const struct picture *p, struct fault *fault)
{
	struct envelope *out = &a->response;

	if ((out->body = malloc(p->len)) == NULL)
		return api_no_memory(fault);
	out->len = p->len;
	memcpy(out->body, p->bytes, p->len);
	json_put(out->head, "status", json_integer(API_OK));
	json_put(out->head, "type",
	         json_string(picture_kind_of(p) == PICTURE_LOGO ? "image/png" : "image/jpeg"));
	return ST_OK;
}

enum status api_pictures_get(struct api *a, struct fault *fault)
{
	struct picture p;

	if (!find(&p, a, envelope_text(&a->request, "path") + strlen("/pictures/")))
		return fault_set(fault, ST_NOT_FOUND, "this election has no such file");
	return api_pictures_reply(a, &p, fault);
}

/* --- the draft -------------------------------------------------------------------------------- */

/* A question keeps its options when it becomes a motion, or when a form replaces it. */
static const json_t *options_on_ballot(const struct api *a, const json_t *q)
{
	return api_is(q, "kind", "motion") || dir_has(&a->o->dir.work, API_FORM) ? NULL :
	       json_object_get(q, "options");
}

static size_t count_photographs(const struct api *a)
{
	const json_t *q, *option;
	size_t i, k, count = 0;

	json_array_foreach(json_object_get(a->draft, "questions"), i, q) {
		const json_t *options = options_on_ballot(a, q);

		json_array_foreach(options, k, option)
			count += !api_is(option, "picture", "");
	}
	return count;
}

static bool has_brand(const struct api *a)
{
	return !api_is(a->draft, "logo", "") || !api_is(a->draft, "colour", "");
}

static bool check_picture(struct api *a, const char *field, const char *hash,
                          enum picture_kind kind)
{
	struct picture p;
	struct fault fault;

	if (hash[0] == '\0' || find_as(&p, a, hash, kind))
		return true;
	(void)fault_set(&fault, ST_FORMAT, "the server does not have this picture");
	fault_next(&fault, "Upload it again, or remove it.");
	api_add_problem(a, "invalid", field, true, &fault);
	return false;
}

static bool check_options(struct api *a, size_t question, const json_t *options)
{
	bool is_sound = true, has_some = false, lacks_some = false;
	const json_t *option;
	struct fault fault;
	size_t i;

	json_array_foreach(options, i, option) {
		const char *hash = json_text(option, "picture");

		has_some |= hash[0] != '\0';
		lacks_some |= hash[0] == '\0' && !json_is_true(json_object_get(option, "is_reopen"));
		is_sound &= check_picture(a, FORMAT("/questions/%zu/options/%zu/picture", question, i),
		                          hash, PICTURE_PHOTOGRAPH);
	}
	if (has_some && lacks_some) {
		(void)fault_set(&fault, ST_FORMAT, "only some of the names in question %zu have a "
		                "photograph", question + 1);
		fault_next(&fault, "Make sure that every candidate had the chance to send one.");
		api_add_problem(a, "photographs", FORMAT("/questions/%zu/options", question), false,
		                &fault);
	}
	return is_sound;
}

bool api_pictures_check(struct api *a)
{
	const char *colour = json_text(a->draft, "colour");
	bool is_sound = check_picture(a, "/logo", json_text(a->draft, "logo"), PICTURE_LOGO);
	struct brand brand;
	struct fault fault;
	const json_t *q;
	size_t i;

	if (colour[0] != '\0' && !brand_set_colour(&brand, colour)) {
		api_add_blocker(a, "invalid", "/colour", FAULT_TEXT("write the colour like #1a6b4f"));
		is_sound = false;
	}
	if (count_photographs(a) > ELECTION_PHOTOGRAPHS_MAX) {
		(void)fault_set(&fault, ST_FORMAT, "an election can have at most %d photographs",
		                ELECTION_PHOTOGRAPHS_MAX);
		fault_next(&fault, "Remove the photographs of a whole question.");
		api_add_problem(a, "invalid", "/questions", true, &fault);
		return false;
	}
	json_array_foreach(json_object_get(a->draft, "questions"), i, q)
		is_sound &= check_options(a, i, options_on_ballot(a, q));
	return is_sound;
}

/* Leaves out what api_pictures_check refuses. */
static enum status save_brand(struct brand *b, const struct api *a, struct fault *fault)
{
	struct picture logo;

	b->has_colour = brand_set_colour(b, json_text(a->draft, "colour"));
	b->logo_len = find_as(&logo, a, json_text(a->draft, "logo"), PICTURE_LOGO) ? logo.len : 0;
	memcpy(b->logo, logo.bytes, b->logo_len);
	return election_pictures_save_brand(&a->o->dir.work, b, fault);
}

enum status api_pictures_follow(struct api *a, struct fault *fault)
{
	const uint64_t saved_ns = dir_changed_ns(&a->o->dir.work, API_DRAFT);
	struct brand b;

	if (saved_ns > GRACE_NS)
		prune(a, saved_ns - GRACE_NS);
	return has_brand(a) || facts_is(&a->o->dir.work, FACT_BRAND) ? save_brand(&b, a, fault) : ST_OK;
}

/* Pages ask every election of format 7 for its brand, so an empty one is saved too. */
enum status api_pictures_prepare(struct api *a, const struct manifest *m, bool is_test,
                                 struct fault *fault)
{
	struct brand b = { .logo_len = 0 };
	enum status st = election_pictures_save_photographs(&a->o->dir.work, m, fault);

	if (st == ST_OK && format_number_includes_7(m->format))
		st = save_brand(&b, a, fault);
	if (st != ST_OK || is_test)
		return st;
	prune(a, UINT64_MAX);
	if (b.logo_len > 0)
		return dir_write(&a->o->dir.home, fault, STATE_LOGO, b.logo, b.logo_len, FILE_PRIVATE);
	(void)dir_remove(&a->o->dir.home, STATE_LOGO);   /* an interrupted start may have left one */
	return ST_OK;
}

/* --- copies ----------------------------------------------------------------------------------- */

static void export_picture(json_t *all, json_t *object, const char *key, const struct api *a)
{
	struct picture p;
	char hex[2 * sizeof(p.bytes) + 1];

	if (!find(&p, a, json_text(object, key))) {
		(void)json_object_del(object, key);
	} else if (json_array_size(all) <= ELECTION_PHOTOGRAPHS_MAX) {
		hex_encode(hex, p.bytes, p.len);
		json_append(all, json_string(hex));
	}
}

json_t *api_pictures_export(json_t *draft, const struct api *a)
{
	json_t *all = json_array(), *q, *option;
	size_t i, k;

	export_picture(all, draft, "logo", a);
	json_array_foreach(json_object_get(draft, "questions"), i, q)
		json_array_foreach(json_object_get(q, "options"), k, option)
			export_picture(all, option, "picture", a);
	return all;
}

enum status api_pictures_import(struct api *a, const json_t *pictures, struct fault *fault)
{
	enum status st = ST_OK;
	struct picture p;

	for (size_t i = 0; st == ST_OK && i < json_array_size(pictures); i++) {
		const json_t *hex = json_array_get(pictures, i);

		p.len = json_string_length(hex) / 2;
		if (p.len == 0 || p.len > sizeof(p.bytes) ||
		    hex_decode(p.bytes, p.len, json_string_value(hex), 2 * p.len) != ST_OK)
			return fault_set(fault, ST_INTERNAL, "the photographs cannot be read");
		st = picture_store_put(&a->o->dir.work, p.bytes, p.len, fault);
	}
	return st;
}
