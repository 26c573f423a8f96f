/*
 * partner_formats.c: reads `format` from the partners' /health (docs/spec/server.md 6.1).
 */
#include "tally-server/hosted/supervisor/partners/partner_formats.h"

#include "common/define/format_number.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/partners/offer.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/partners/fetcher.h"
#include "tally-server/hosted/supervisor/partners/partners.h"

#include <string.h>

enum { ASK_MS = 4000, ANSWER_BYTES = 4096 };

/* Stores the partner's answer in `formats`. Without an answer, its earlier value stays. */
static void ask(json_t *formats, const struct settings *s, const char *host)
{
	const char *url = FORMAT("%s/health", partner_list_origin(host, "console").text);
	struct https_request r = { .url = url, .max_bytes = ANSWER_BYTES, .timeout_ms = ASK_MS };
	json_int_t format = MANIFEST_FORMAT_4;   /* release 0.4.0 names none */
	json_t *answer = NULL, *health;
	struct partner_list list;

	partners_load(&list, s);
	if (!partner_list_has(&list, host))
		return;
	if (fetcher_ask(s, &r, NULL) == ST_OK)
		answer = json_loadb(r.response, r.len, 0, NULL);
	if (json_unpack(answer, "{so s?I}", "health", &health, "format", &format) == 0)
		(void)json_object_set_new(formats, host, json_integer(format));
	json_decref(answer);
	https_release(&r);
}

static json_t *load(const struct call *c)
{
	const struct dir folder = folders_of(&c->settings.home, FOLDERS_HOSTED, c->election.id);
	json_t *formats = json_read(&folder, PARTNER_LIST_FORMATS);

	return formats != NULL ? formats : json_object();
}

/* Releases `formats`. After a failure, the organiser is told that the versions are unknown. */
static void save(const struct call *c, json_t *formats)
{
	const struct dir folder = folders_of(&c->settings.home, FOLDERS_HOSTED, c->election.id);
	struct fault ignored;

	if (json_object_size(formats) > 0)
		(void)!json_save(&folder, PARTNER_LIST_FORMATS, formats, &ignored);
	json_decref(formats);
}

void partner_formats_follow_draft(const struct call *c)
{
	json_t *draft = json_loadb((const char *)c->request.body, c->request.len, 0, NULL);
	const json_t *key = json_object_get(draft, "key"), *hosts = json_object_get(key, "partners");
	const bool has_partners = strcmp(json_text(key, "holder"), "partners") == 0;
	json_t *formats = load(c);
	struct partner_list list;

	partners_load(&list, &c->settings);
	for (size_t i = 0; has_partners && i < OFFER_SERVERS_MAX - 1; i++) {
		const char *host = json_string_value(json_array_get(hosts, i));
		const json_t *known = json_object_get(formats, host);
		const json_int_t format = json_integer_value(known);

		if (host == NULL || !partner_list_has(&list, host))
			continue;
		if (known == NULL)
			(void)json_object_set_new(formats, host, json_integer(0));
		else if (format == 0 || format >= MANIFEST_FORMAT_NEWEST)
			continue;
		ask(formats, &c->settings, host);
	}
	save(c, formats);
	json_decref(draft);
}

void partner_formats_refresh(const struct call *c)
{
	json_t *formats = load(c), *format;
	const char *host;

	json_object_foreach(formats, host, format)
		if (json_integer_value(format) < MANIFEST_FORMAT_NEWEST)
			ask(formats, &c->settings, host);
	save(c, formats);
}

void partner_formats_ask(const struct call *c, const char *host)
{
	json_t *formats = load(c);

	ask(formats, &c->settings, host);
	save(c, formats);
}
