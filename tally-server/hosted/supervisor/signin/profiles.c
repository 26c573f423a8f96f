/*
 * profiles.c: the providers' profiles, and OpenID Connect Discovery. kalpis-server(1) names the
 * documentation from which each profile is written.
 */
#include "tally-server/hosted/supervisor/signin/profiles.h"

#include "common/text/text.h"
#include "tally-server/hosted/election/accounts/github_account.h"
#include "tally-server/hosted/election/api_json.h"
#include "tally-server/hosted/supervisor/clients/confined_https.h"

#include <string.h>

enum { DOCUMENT_BYTES = 256 << 10, DISCOVERY_MS = 30000, LABEL_BYTES = 100, DEFAULTS_MAX = 12 };

#define GITHUB_ISSUER "https://github.com/login/oauth"
#define GITHUB_API    "https://api.github.com"

static const struct profile {
	const char *name;
	const char *setting[DEFAULTS_MAX][2];
} PROFILES[] = {
	{ "generic", {
		{ "claim", "email" }, { "auth", "client_secret_basic" }, { "algorithm", "RS256" },
		{ "pkce", "yes" }, { "parameters", "prompt=login max_age=60" } } },
	{ GITHUB_ACCOUNT_PROFILE, {
		{ "label", "GitHub" }, { "issuer", GITHUB_ISSUER }, { "claim", "sub" },
		{ "auth", "client_secret_post" }, { "example", "octocat" },
		{ "parameters", "prompt=select_account allow_signup=false" } } },
	{ "google", {
		{ "label", "Google" }, { "issuer", "https://accounts.google.com" },
		{ "auth", "client_secret_post" }, { "parameters", "prompt=select_account hd=*" } } },
	{ "entra", {
		{ "label", "Microsoft" }, { "claim", "oid" }, { "auth", "client_secret_post" },
		{ "parameters", "prompt=login max_age=300" },   /* max_age may also shorten `exp` */
		{ "pattern", "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}" },
		{ "example", "6f1c2d3e-4a5b-4c6d-8e7f-90a1b2c3d4e5" } } },
	{ "login.gov", {
		{ "label", "Login.gov" }, { "issuer", "https://secure.login.gov/" }, { "domains", "*" },
		{ "auth", "private_key_jwt" }, { "pkce", "no" }, { "parameters", "prompt=select_account" },
		{ "acr", "urn:acr.login.gov:auth-only" } } },
	{ "tara", {
		{ "label", "TARA" }, { "issuer", "https://tara.ria.ee" }, { "claim", "sub" },
		{ "pkce", "no" }, { "parameters", "" }, { "acr", "substantial high" },
		{ "pattern", "EE[0-9]{11}|([A-DF-Z][A-Z]|E[A-DF-Z]).+" },
		{ "example", "EE60001019906" } } },
};

static json_t *apply(json_t *provider, const struct profile *p)
{
	for (size_t i = 0; i < DEFAULTS_MAX && p->setting[i][0] != NULL; i++)
		json_put_text(provider, p->setting[i][0], p->setting[i][1]);
	json_put_text(provider, "profile", p->name);
	return provider;
}

json_t *profiles_new(const char *profile)
{
	for (size_t i = 0; i < sizeof(PROFILES) / sizeof(PROFILES[0]); i++)
		if (strcmp(profile, PROFILES[i].name) == 0)
			return apply(apply(json_object(), &PROFILES[0]), &PROFILES[i]);
	return NULL;
}

/* --- settings --------------------------------------------------------------------------------- */

static enum status refuse(const char *option, const char *advice, struct fault *fault)
{
	(void)fault_set(fault, ST_USAGE, "the option --%s is missing or invalid", option);
	fault_next(fault, "%s", fault_word(advice));
	return ST_USAGE;
}

/* Plain HTTP is for rehearsals on one machine. */
static bool is_secure(const char *url, const struct settings *s)
{
	const struct path host = providers_host(url, false);

	for (const char *c = url; *c != '\0'; c++)
		if (*c <= ' ' || *c > '~' || *c == '#')
			return false;
	return host.text[0] != '\0' && (strncmp(url, "https://", strlen("https://")) == 0 ||
	       (s->is_local && strncmp(url, "http://", strlen("http://")) == 0 &&
	        strcmp(host.text, "localhost") == 0));
}

/* Adds the words of "KEY=VALUE KEY=VALUE" to an object. The values of a repeated key are joined by
 * spaces. Returns false if a word has another form, or if its key is among `reserved`. */
static bool add_pairs(json_t *out, const char *text, const char *reserved)
{
	char key[IDENTIFIER_BYTES];

	for (size_t len; *(text += strspn(text, " ")) != '\0'; text += len) {
		const size_t key_len = strcspn(text, "= ");
		const char *old;

		len = strcspn(text, " ");
		(void)snprintf(key, sizeof(key), "%.*s", (int)key_len, text);
		if (key_len == 0 || key_len + 1 >= len || identifier_is_among(reserved, key))
			return false;
		old = json_text(out, key);
		(void)json_object_set_new(out, key, json_sprintf("%s%s%.*s", old, old[0] == '\0' ? "" : " ",
		                          (int)(len - key_len - 1), text + key_len + 1));
	}
	return true;
}

/* Google's consumer accounts can have verified addresses in any domain. Only the claim `hd` shows
 * that the domain's administrator manages the account. */
static enum status derive(json_t *p, struct fault *fault)
{
	const char *scope = json_text(p, "scope");
	json_t *query = json_object(), *required = json_object();

	(void)json_object_set_new(p, "query", query);
	(void)json_object_set_new(p, "required", required);
	if (!add_pairs(query, json_text(p, "parameters"), "response_type response_mode "
	               "client_id redirect_uri scope state nonce code_challenge code_challenge_method "
	               "request request_uri"))
		return refuse("parameters", FAULT_TEXT("Give words like prompt=login, except for the "
		              "parameters that Kalpis sets itself."), fault);
	if (!add_pairs(required, json_text(p, "require"), "acr"))
		return refuse("require", FAULT_TEXT("Give words like groups=staff."), fault);
	if (api_is(p, "profile", "google"))
		json_put_text(required, "hd", json_text(p, "domains"));
	if (scope[0] != '\0' && !identifier_is_among(scope, "openid"))
		return refuse("scope", FAULT_TEXT("The scope must include openid."), fault);
	if (api_is(p, "profile", "tara") && strchr(scope, ' ') != NULL && api_is(required, "amr", ""))
		return refuse("require", FAULT_TEXT("A scope can be changed by the member, so require the "
		              "methods too, like amr=idcard."), fault);
	if (providers_is_github(p))
		return ST_OK;
	json_put_text(query, "scope", scope[0] != '\0' ? scope :
	              api_is(p, "claim", "email") ? "openid email" :
	              api_is(p, "claim", "sub") ? "openid" : "openid profile");
	return ST_OK;
}

static enum status check_choices(const json_t *p, struct fault *fault)
{
	static const char *const CHOICES[][2] = {
		{ "auth", "client_secret_basic client_secret_post private_key_jwt" },
		{ "algorithm", "RS256 ES256" }, { "pkce", "yes no" }, { "case", "exact ignore" }
	};

	for (size_t i = 0; i < sizeof(CHOICES) / sizeof(CHOICES[0]); i++)
		if (json_object_get(p, CHOICES[i][0]) != NULL &&
		    !identifier_is_among(CHOICES[i][1], json_text(p, CHOICES[i][0]))) {
			(void)refuse(CHOICES[i][0], "", fault);
			fault_next(fault, "Use one of these: %s", CHOICES[i][1]);
			return ST_USAGE;
		}
	return ST_OK;
}

static bool are_domains(const json_t *p)
{
	const char *domains = json_text(p, "domains");

	if (strcmp(domains, "*") == 0)
		return !api_is(p, "profile", "google");
	return strchr(domains, '.') != NULL &&
	       domains[strspn(domains, "abcdefghijklmnopqrstuvwxyz0123456789.- ")] == '\0';
}

/* Whoever can edit the matching claim can take an absent member's ballot. Microsoft says that its
 * user names and addresses must not be used for authorisation. */
static enum status check_claim(const json_t *p, struct fault *fault)
{
	const char *claim = json_text(p, "claim");

	if (claim[0] == '\0' || strcmp(claim, "phone_number") == 0 || (api_is(p, "profile", "entra") &&
	    identifier_is_among("email preferred_username upn unique_name name", claim)))
		return refuse("claim", FAULT_TEXT("Name a claim that identifies a member and never "
		              "changes."), fault);
	if (identifier_is_among("email sub oid", claim) || api_is(p, "assigned", claim))
		return ST_OK;
	(void)fault_set(fault, ST_USAGE, "whoever can edit their own %s could vote as another member",
	                claim);
	fault_next(fault, "If only administrators can set it, confirm that with --assigned %s.", claim);
	return ST_USAGE;
}

/* Without an ID token, these options would check nothing. */
static enum status check_github_options(const json_t *p, struct fault *fault)
{
	static const char *const FIXED[] = { "acr", "algorithm", "assigned", "auth", "case", "claim",
	                                     "domains", "key", "key-id", "pattern", "pkce", "require",
	                                     "scope", "parameters" };
	json_t *defaults = profiles_new(GITHUB_ACCOUNT_PROFILE);
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < sizeof(FIXED) / sizeof(FIXED[0]); i++)
		if (!api_is(p, FIXED[i], json_text(defaults, FIXED[i])))
			st = refuse(FIXED[i], FAULT_TEXT("Leave this option out for GitHub."), fault);
	json_decref(defaults);
	return st;
}

/* Only a server on localhost may name another issuer: a mock on the same machine. */
static enum status take_github_endpoints(json_t *p, const struct settings *s, struct fault *fault)
{
	const char *issuer = json_text(p, "issuer");
	const bool is_mock = s->is_local &&
	                     strcmp(providers_host(issuer, false).text, "localhost") == 0;
	const char *api = is_mock ? issuer : GITHUB_API;

	if (!is_mock && strcmp(issuer, GITHUB_ISSUER) != 0)
		return refuse("issuer", FAULT_TEXT("Leave this option out for GitHub."), fault);
	(void)json_object_update_new(p, json_pack(
		"{ss+ ss+ ss+ ss+ ss++ ss}", "authorization_endpoint", issuer, "/authorize",
		"token_endpoint", issuer, "/access_token", "userinfo_endpoint", api, "/user",
		"users_endpoint", api, "/users", "hosts", providers_host(issuer, true).text, " ",
		providers_host(api, true).text, "exceptions", is_mock ? "localhost" : ""));
	return ST_OK;
}

enum status profiles_check(json_t *p, const struct settings *s, struct fault *fault)
{
	const char *label = json_text(p, "label"), *issuer = json_text(p, "issuer");
	const char *organisers = json_text(p, "organisers");
	struct identifier_rule rule;
	enum status st;

	if (providers_is_github(p) && ((st = check_github_options(p, fault)) != ST_OK ||
	                               (st = take_github_endpoints(p, s, fault)) != ST_OK))
		return st;
	if (!is_secure(issuer, s) || strchr(issuer, '?') != NULL)
		return refuse("issuer", api_is(p, "profile", "entra") ?
		              FAULT_TEXT("Give https://login.microsoftonline.com/TENANT-ID/v2.0.") :
		              FAULT_TEXT("Give the provider's address, like https://login.example.org."),
		              fault);
	if (label[0] == '\0' || text_check(label, strlen(label), LABEL_BYTES) != ST_OK)
		return refuse("label", FAULT_TEXT("Give the name by which members know this login."),
		              fault);
	if ((st = check_claim(p, fault)) != ST_OK)
		return st;
	if ((api_is(p, "claim", "email") || api_is(p, "profile", "google")) && !are_domains(p))
		return refuse("domains", FAULT_TEXT("Give the domains whose addresses this provider "
		              "manages, in lower case and separated by spaces."), fault);
	if (api_is(p, "profile", "tara") && api_is(p, "ca", ""))
		return refuse("ca", FAULT_TEXT("Give a file with the root certificates that TARA's "
		              "specification names."), fault);
	if (organisers[0] != '\0' && strchr(organisers, '@') == NULL)
		return refuse("organisers", FAULT_TEXT("Give addresses or domains like @example.org, "
		              "separated by spaces."), fault);
	st = identifier_rule_init(&rule, p, fault);
	identifier_rule_free(&rule);
	return st != ST_OK || (st = check_choices(p, fault)) != ST_OK ? st : derive(p, fault);
}

/* --- discovery -------------------------------------------------------------------------------- */

/* A list that the document leaves out says nothing; the test sign-in then decides. */
static enum status check_support(const json_t *document, const char *list, const char *wanted,
                                 const char *option, struct fault *fault)
{
	const json_t *values = json_object_get(document, list), *value;
	size_t i;

	json_array_foreach(values, i, value)
		if (json_is_string(value) && strcmp(json_string_value(value), wanted) == 0)
			return ST_OK;
	if (values == NULL)
		return ST_OK;
	(void)fault_set(fault, ST_CONFIG, "the provider does not list %s under %s", wanted, list);
	fault_next(fault, "Change the option --%s.", option);
	return ST_CONFIG;
}

static enum status take_endpoints(json_t *p, const json_t *document, const struct settings *s,
                                  struct fault *fault)
{
	static const char *const ENDPOINTS[] = { "authorization_endpoint", "token_endpoint", "jwks_uri",
	                                         "userinfo_endpoint" };
	enum { OPTIONAL_INDEX = 3, COUNT };

	json_put_text(p, "hosts", "");
	for (size_t i = 0; i < COUNT; i++) {
		const char *url = json_text(document, ENDPOINTS[i]);

		if (!is_secure(url, s) && (i != OPTIONAL_INDEX || url[0] != '\0'))
			return fault_set(fault, ST_CONFIG, "the provider gives no HTTPS address as %s",
			                 ENDPOINTS[i]);
		json_put_text(p, ENDPOINTS[i], url);
		(void)json_object_set_new(p, "hosts", json_sprintf("%s %s", json_text(p, "hosts"),
		                                                   providers_host(url, true).text));
	}
	json_put_text(p, "sends-issuer", json_is_true(json_object_get(document,
	                       "authorization_response_iss_parameter_supported")) ? "yes" : "no");
	return ST_OK;
}

static enum status take_document(json_t *p, const json_t *document, const struct settings *s,
                                 struct fault *fault)
{
	enum status st;

	if (!api_is(document, "issuer", json_text(p, "issuer"))) {
		(void)fault_set(fault, ST_CONFIG, "the provider calls itself \"%s\"",
		                json_text(document, "issuer"));
		fault_next(fault, "If that is the provider that you mean, give exactly this as --issuer.");
		return ST_CONFIG;
	}
	if ((st = check_support(document, "response_types_supported", "code", "issuer",
	                        fault)) != ST_OK ||
	    (st = check_support(document, "id_token_signing_alg_values_supported",
	                        json_text(p, "algorithm"), "algorithm", fault)) != ST_OK ||
	    (st = check_support(document, "token_endpoint_auth_methods_supported",
	                        json_text(p, "auth"), "auth", fault)) != ST_OK ||
	    (api_is(p, "pkce", "yes") &&
	     (st = check_support(document, "code_challenge_methods_supported", "S256", "pkce",
	                         fault)) != ST_OK))
		return st;
	return take_endpoints(p, document, s, fault);
}

/* The operator has named the issuer, so it may be on a private network. Other hosts in its document
 * may not. */
enum status profiles_discover(json_t *p, const struct settings *s, struct fault *fault)
{
	const char *issuer = json_text(p, "issuer");
	const struct path host = providers_host(issuer, true), name = providers_host(issuer, false);
	const struct https_policy policy = { host.text, name.text, api_is(p, "ca", "") ? NULL :
	                                     json_text(p, "ca"), false };
	struct path url;
	struct https_request r = { .url = url.text, .max_bytes = DOCUMENT_BYTES,
	                           .timeout_ms = DISCOVERY_MS };
	json_t *document = NULL;
	enum status st;

	(void)snprintf(url.text, sizeof(url.text), "%s%s.well-known/openid-configuration", issuer,
	               issuer[strlen(issuer) - 1] == '/' ? "" : "/");
	json_put_text(p, "exceptions", name.text);
	if ((st = confined_https_fetch(&policy, &r)) != ST_OK)
		*fault = r.fault;
	else if (r.status != 200 || (document = json_loadb(r.response, r.len, 0, NULL)) == NULL)
		st = fault_set(fault, ST_CONFIG, "there is no discovery document at %s", url.text);
	if (st != ST_OK)
		fault_next(fault, "Check the option --issuer, and that this server can reach it.");
	else
		st = take_document(p, document, s, fault);
	json_decref(document);
	https_release(&r);
	return st;
}
