/*
 * providers.c: loads the identity providers, and describes them for organisers.
 */
#include "tally-server/hosted/supervisor/signin/providers.h"

#include "tally-server/hosted/election/accounts/github_account.h"
#include "tally-server/hosted/supervisor/names.h"

#include <string.h>

json_t *providers_load(const struct settings *s, const char *name)
{
	const struct dir folder = dir_child(&s->home, PROVIDERS_FOLDER);

	return names_is_valid(name, PROVIDERS_NAME_MAX) ? json_read(&folder, name) : NULL;
}

bool providers_is_github(const json_t *provider)
{
	return strcmp(json_text(provider, "profile"), GITHUB_ACCOUNT_PROFILE) == 0;
}

json_t *providers_describe(const json_t *provider)
{
	static const char *const COPIED[] = { "name", "label", "domains", "pattern", "example" };
	const bool is_email = strcmp(json_text(provider, "claim"), "email") == 0;
	json_t *out = json_pack("{ss ss}", "matches", is_email ? "email" : "other", "host",
	                        providers_host(json_text(provider, "issuer"), true).text);

	for (size_t i = 0; i < sizeof(COPIED) / sizeof(COPIED[0]); i++)
		(void)json_object_set_new(out, COPIED[i],
		                          json_string(json_text(provider, COPIED[i])));
	if (providers_is_github(provider))
		(void)json_object_set_new(out, "profile", json_string(GITHUB_ACCOUNT_PROFILE));
	if (strcmp(json_text(provider, "case"), "ignore") == 0)
		(void)json_object_set_new(out, "ignores_case", json_true());
	return out;
}

json_t *providers_offered(const struct settings *s, const char *organiser)
{
	json_t *list = json_array();
	struct file_names names;

	if (dir_list(&s->home, PROVIDERS_FOLDER, &names, PROVIDERS_MAX) != ST_OK)
		return list;
	for (size_t i = 0; i < names.count; i++) {
		json_t *provider = providers_load(s, names.name[i]);
		const char *permitted = json_text(provider, "organisers");

		if (provider != NULL &&
		    (organiser == NULL || permitted[0] == '\0' ||
		     settings_lists(&(struct settings){ .organisers = permitted }, organiser)))
			(void)json_array_append_new(list, providers_describe(provider));
		json_decref(provider);
	}
	file_names_free(&names);
	return list;
}

struct path providers_redirect(const struct settings *s, const char *name)
{
	char origin[SETTINGS_ORIGIN_BYTES];
	struct path url;

	settings_origin(origin, s, "signin");
	(void)snprintf(url.text, sizeof(url.text), "%s/callback/%s", origin, name);
	return url;
}

struct path providers_host(const char *url, bool has_port)
{
	const char *scheme = strstr(url, "://"), *host = scheme == NULL ? "" : scheme + strlen("://");
	struct path out;

	(void)snprintf(out.text, sizeof(out.text), "%.*s",
	               (int)strcspn(host, has_port ? "/?#" : "/?#:"), host);
	return out;
}
