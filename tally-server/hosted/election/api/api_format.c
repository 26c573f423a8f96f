/*
 * api_format.c: the format that a draft asks for or needs, partners whose release lacks it, and the
 * organisation's and operator's names in the manifest ("signed names").
 */
#include "tally-server/hosted/election/api/api_format.h"

#include "common/define/format_number.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/api/api_pictures.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/partners/partner_list.h"

#include <string.h>

static bool asks_for_5(const struct api *a)
{
	return format_number_includes_5(api_number(a->draft, "format"));
}

static bool is_format6_asked(const struct api *a)
{
	return format_number_includes_6(api_number(a->draft, "format"));
}

/* Returns the English explanation of the draft's format, or NULL if it needs none. */
static const char *format_note(const struct api *a, const struct manifest *m)
{
	const bool is_asked = api_number(a->draft, "format") == m->format;

	if (m->format >= MANIFEST_FORMAT_10)
		return NULL;
	if (format_number_includes_8(m->format) && !is_asked)
		return WORDS("The counting rules of this draft need format 8. Kalpis 0.7.0 cannot verify "
		             "it.");
	if (api_pictures_are_used(a) && !is_asked)
		return WORDS("Pictures and colours need format 7, with its counting rules. Kalpis 0.6.0 "
		             "cannot verify it.");
	if (format_number_includes_7(m->format) && !is_asked)
		return WORDS("The counting rules of this draft need format 7. Kalpis 0.6.0 cannot verify "
		             "it.");
	if (format_number_includes_6(m->format) && !is_format6_asked(a))
		return WORDS("The counting rules of this draft need format 6. Kalpis 0.5.0 cannot verify "
		             "it.");
	if (format_number_includes_5(m->format) && !asks_for_5(a))
		return WORDS("This draft needs format 5, for example because a text has a line break. "
		             "Kalpis 0.4.0 cannot verify it.");
	return NULL;
}

void api_format_describe(json_t *plan, const struct api *a, const struct manifest *m)
{
	const char *note = format_note(a, m);

	json_put(plan, "format", api_integer(m->format));
	json_put(plan, "counts_removed", json_boolean(m->day.card_changes[CARD_REMOVED - 1] == 0));
	if (note != NULL)
		json_put(plan, "format_note", json_string(words_in(a->language, note)));
}

/* --- partners --------------------------------------------------------------------------------- */

static const json_t *partners_of(const struct api *a)
{
	const json_t *key = json_object_get(a->draft, "key");

	return api_is(key, "holder", "partners") ? json_object_get(key, "partners") : NULL;
}

/* Returns the newest format that a partner knows, or 0 if it has not answered. */
static uint32_t format_of(const struct api *a, const char *host)
{
	json_t *formats = json_read(&a->o->hosted->folder, PARTNER_LIST_FORMATS);
	const uint32_t format = api_number(formats, host);

	json_decref(formats);
	return format;
}

static bool lacks(const struct api *a, const char *host, uint32_t needed)
{
	const uint32_t newest = format_of(a, host);

	return newest != 0 && newest < needed;
}

static enum status refuse_partner(const char *host, struct fault *fault)
{
	(void)fault_set(fault, ST_FORMAT, "the version of Kalpis at %s is too old for this "
	                "election", host);
	fault_next(fault, "Ask its operator to upgrade, and then choose it again.");
	return ST_FORMAT;
}

static void check_partner(struct api *a, const char *host, uint32_t needed)
{
	const bool needs_format5 = format_number_includes_5(needed);
	struct fault fault;

	if (lacks(a, host, needed)) {
		(void)refuse_partner(host, &fault);
		if (needed >= MANIFEST_FORMAT_10)
			fault_next(&fault, "Ask its operator to upgrade, or choose another partner.");
		else if (format_number_includes_8(needed))
			fault_next(&fault, "Ask its operator to upgrade, or do without one post each, posts "
			           "without a vote, and re-opened nominations with transferable votes.");
		else if (api_pictures_are_used(a))
			fault_next(&fault, "Ask its operator to upgrade, or do without a logo, a colour and "
			           "photographs.");
		else if (!lacks(a, host, MANIFEST_FORMAT_6) && api_number(a->draft, "format") != needed)
			fault_next(&fault, "Ask its operator to upgrade, or do without limits for categories "
			           "and re-opened nominations.");
		else if (format_number_includes_6(needed) && !is_format6_asked(a))
			fault_next(&fault, "Ask its operator to upgrade, or do without Meek, caps with "
			           "transferable votes, re-opened nominations and more seats than names.");
		api_add_problem(a, "old-partner", "/key/partners", true, &fault);
	} else if (needs_format5 && format_of(a, host) == 0) {
		(void)fault_set(&fault, ST_FORMAT, "%s has not said which version of Kalpis it runs", host);
		fault_next(&fault, "If that version is too old, you will have to replace this partner.");
		api_add_problem(a, "old-partner", "/key/partners", false, &fault);
	}
	if (!lacks(a, host, MANIFEST_FORMAT_5) || (!needs_format5 && !asks_for_5(a)))
		return;
	(void)fault_set(&fault, ST_FORMAT, "with the older version at %s, the ballot does not name "
	                "your organisation, and removed members still count towards the quorum",
	                host);
	fault_next(&fault, "Also not possible: an introduction, texts with line breaks or over about "
	           "80 words, a shuffled order, a list of who voted, and quorums as fractions or for "
	           "ranked questions.");
	api_add_problem(a, "old-partner", "/key/partners", false, &fault);
}

void api_format_check_partners(struct api *a, const struct manifest *m)
{
	const json_t *partner;
	size_t i;

	json_array_foreach(partners_of(a), i, partner)
		check_partner(a, json_string_value(partner), m->format);
}

enum status api_format_check_replacement(const struct api *a, const char *host,
                                         struct fault *fault)
{
	const uint32_t format = api_number(json_object_get(a->record, "plan"), "format");

	return lacks(a, host, format) ? refuse_partner(host, fault) : ST_OK;
}

static bool uses_format5(const struct api *a)
{
	const json_t *partner;
	size_t i;

	json_array_foreach(partners_of(a), i, partner)
		if (lacks(a, json_string_value(partner), MANIFEST_FORMAT_5))
			return false;
	return asks_for_5(a);
}

/* --- signed names ----------------------------------------------------------------------------- */

/* An invalid name is left out here, and reported where it was entered. */
static const char *keep_name(struct plan *p, const json_t *object, const char *key)
{
	const char *name = api_text_line(p, object, key);

	return name != NULL && text_check(name, strlen(name), LIMIT_TEXT_BYTES) == ST_OK ? name : NULL;
}

void api_format_request(const struct api *a)
{
	struct plan *p = &a->o->form->plan;

	if (is_format6_asked(a))
		p->format_min = (enum manifest_format)api_number(a->draft, "format");
	p->logo = api_pictures_hash(a->draft, "logo");
	if ((p->logo != NULL || !api_is(a->draft, "colour", "")) &&
	    !format_number_includes_7(p->format_min))
		p->format_min = MANIFEST_FORMAT_7;
}

void api_format_complete(const struct api *a)
{
	struct plan *p = &a->o->form->plan;

	api_format_request(a);
	if (!uses_format5(a))
		return;
	p->claims.organisation = keep_name(p, a->draft, "organisation");
	p->claims.operator = keep_name(p, a->request.head, "operator");
	p->removals = p->lost_codes;   /* the same limit as for replaced codes */
}
