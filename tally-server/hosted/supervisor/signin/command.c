/*
 * command.c: the operator's command for identity providers. Its test sign-in goes through the
 * running server's front and worker, exactly as a member's does.
 */
#include "tally-server/hosted/supervisor/signin/command.h"

#include "common/base/clock.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/accounts/code_store.h"
#include "tally-server/hosted/election/system/home.h"
#include "tally-server/hosted/election/system/prompts.h"
#include "tally-server/hosted/signin/worker.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/names.h"
#include "tally-server/hosted/supervisor/operator/commands.h"
#include "tally-server/hosted/supervisor/signin/profiles.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { PEM_BYTES = 64 << 10, TEST_NAME_BYTES = 16, POLL_US = 100000 };

/* The options up to STORED are kept under their own names; those from FILES on name a file, whose
 * contents are kept. */
enum { FILES = 18, STORED = 20 };
static const char *given[STORED], *profile;
static bool has_new_secret, has_no_test, is_removal;

#define SETTING(index, name, value, help) \
	[index] = { name, 0, CLI_TEXT, &given[index], value, help, 0, 0, false }

const struct cli_option COMMAND_PROVIDER_OPTIONS[] = {
	SETTING(0, "issuer", "URL", "the provider's issuer identifier"),
	SETTING(1, "label", "TEXT", "the name by which members know the provider"),
	SETTING(2, "client-id", "ID", "this server's client ID at the provider"),
	SETTING(3, "auth", "METHOD", "client_secret_basic, client_secret_post or private_key_jwt"),
	SETTING(4, "claim", "NAME", "the claim that identifies a member"),
	SETTING(5, "domains", "LIST", "for the claim email: the provider's own domains, or *"),
	SETTING(6, "pattern", "REGEX", "the form of an identifier, which checks member lists"),
	SETTING(7, "example", "TEXT", "an identifier to show to organisers"),
	SETTING(8, "acr", "LIST", "the accepted assurance levels; the first is requested"),
	SETTING(9, "require", "LIST", "values that the ID token must have, like groups=staff"),
	SETTING(10, "organisers", "LIST", "who may use the provider (default: all organisers)"),
	SETTING(11, "scope", "LIST", "the scope to request"),
	SETTING(12, "parameters", "LIST", "more parameters of the request, like prompt=login"),
	SETTING(13, "algorithm", "NAME", "of the ID token's signature: RS256 or ES256"),
	SETTING(14, "pkce", "yes|no", "whether to use PKCE"),
	SETTING(15, "key-id", "ID", "for private_key_jwt: the key's kid, if the provider needs it"),
	SETTING(16, "assigned", "CLAIM", "confirms that only administrators can set this claim"),
	SETTING(17, "case", "exact|ignore", "whether capital letters make another identifier"),
	SETTING(18, "key", "FILE", "for private_key_jwt: the RSA private key, in PEM"),
	SETTING(19, "ca", "FILE", "the only root certificates to trust for this provider, in PEM"),
	{ "profile", 0, CLI_TEXT, &profile, "NAME", "start from the defaults for: " PROFILES_NAMES, 0,
	  0, false },
	{ "new-secret", 0, CLI_FLAG, &has_new_secret, NULL, "replace the client secret", 0, 0, false },
	{ "no-test", 0, CLI_FLAG, &has_no_test, NULL, "save without a test sign-in", 0, 0, false },
	{ "remove", 0, CLI_FLAG, &is_removal, NULL, "remove the provider", 0, 0, false },
	{ "home", 'H', CLI_TEXT, &commands_options.home, "FOLDER",
	  "the server's folder (default: " SETTINGS_HOME ")", 0, 0, false },
	{ 0 }
};

const struct cli_operand COMMAND_PROVIDER_OPERANDS[] = {
	{ "NAME", CLI_TEXT, &commands_options.operand, 0, 0, true }, { 0 }
};

static enum status put(json_t *object, const char *key, const char *text, struct fault *fault)
{
	return json_object_set_new(object, key, json_string(text)) == 0 ? ST_OK :
	       fault_set(fault, ST_USAGE, "the option --%s is missing or invalid", key);
}

static enum status save(const struct dir *folder, const char *name, const json_t *value,
                        struct fault *fault)
{
	struct draft d;
	enum status st;

	if ((st = dir_make(folder, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = draft_open(&d, fault)) != ST_OK)
		return st;
	(void)json_dumpf(value, d.f, JSON_INDENT(1));   /* draft_save reports a failure */
	return draft_save(&d, folder, name, FILE_PRIVATE, fault);
}

/* --- settings --------------------------------------------------------------------------------- */

static enum status read_options(json_t *out, struct fault *fault)
{
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < STORED; i++) {
		uint8_t *pem = NULL;
		size_t len = 0;

		if (given[i] == NULL || (i >= FILES && given[i][0] != '\0' &&
		    (st = home_read_input(&pem, &len, given[i], PEM_BYTES, fault)) != ST_OK))
			continue;
		st = put(out, COMMAND_PROVIDER_OPTIONS[i].name,
		         pem != NULL ? (char *)pem : given[i] + strspn(given[i], " "), fault);
		wipe_and_free(pem, len);
	}
	return st;
}

static enum status ask_secret(json_t *p, struct fault *fault)
{
	char line[TALK_LINE] = "";
	bool is_given = talk_is_terminal() ?
	                prompts_ask_hidden(line, talk_word("The client secret")) == ST_OK :
	                fgets(line, sizeof(line), stdin) != NULL;

	line[strcspn(line, "\r\n")] = '\0';
	is_given = is_given && line[0] != '\0' && put(p, "secret", line, NULL) == ST_OK;
	mem_wipe(line, sizeof(line));
	if (is_given)
		return ST_OK;
	(void)fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
	fault_next(fault, "Type the client secret, or give it as the first line of standard input.");
	return ST_USAGE;
}

static enum status ask_credentials(json_t *p, struct fault *fault)
{
	char line[TALK_LINE] = "";
	enum status st = ST_OK;

	if (json_text(p, "client-id")[0] == '\0') {
		if (!talk_is_terminal() || talk_ask(line, "The client ID that the provider gave you") !=
		    ST_OK || line[0] == '\0') {
			(void)fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
			fault_next(fault, "Repeat the command with --client-id.");
			return ST_USAGE;
		}
		st = put(p, "client-id", line, fault);
	}
	if (st == ST_OK && strcmp(json_text(p, "auth"), "private_key_jwt") == 0) {
		if (strstr(json_text(p, "key"), "PRIVATE KEY") != NULL)
			return ST_OK;
		(void)fault_set(fault, ST_USAGE, "the option --%s is missing or invalid", "key");
		fault_next(fault, "Give a file with an RSA private key in PEM, without a passphrase.");
		return ST_USAGE;
	}
	return st == ST_OK && (has_new_secret || json_text(p, "secret")[0] == '\0') ?
	       ask_secret(p, fault) : st;
}

/* Refuses a change that would lock members out, or give their codes to another issuer. */
static enum status check_unused(const struct settings *s, const char *name, struct fault *fault)
{
	char used[PROVIDERS_NAME_MAX + 2];
	struct store store;
	enum status st = store_connect(&store, &s->home, fault);
	json_t *rows = store_rows(&store, "SELECT id, name FROM elections WHERE is_started", ""), *row;
	size_t i;

	if (st == ST_OK && rows == NULL)
		st = fault_set(fault, ST_IO, "the store cannot be read");
	json_array_foreach(rows, i, row) {
		const struct dir home = folders_of(&s->home, FOLDERS_ELECTIONS, json_uint(row, "id"));

		if (!dir_get(&home, used, sizeof(used), LAYOUT_WORK "/" CODE_STORE_FOLDER "/"
		             CODE_STORE_PROVIDER) || strcmp(used, name) != 0)
			continue;
		st = fault_set(fault, ST_PHASE, "the members of the election %s sign in with this provider",
		               json_text(row, "name"));
		fault_next(fault, "Wait until its members' data is deleted, or add the new settings under "
		           "another name.");
	}
	json_decref(rows);
	store_disconnect(&store);
	return st;
}

static bool identifies_alike(const json_t *a, const json_t *b)
{
	static const char *const FIXED[] = { "issuer", "client-id", "claim", "domains", "pattern" };

	for (size_t i = 0; i < sizeof(FIXED) / sizeof(FIXED[0]); i++)
		if (strcmp(json_text(a, FIXED[i]), json_text(b, FIXED[i])) != 0)
			return false;
	return (strcmp(json_text(a, "case"), "ignore") == 0) ==
	       (strcmp(json_text(b, "case"), "ignore") == 0);
}

/* --- the test sign-in ------------------------------------------------------------------------- */

static enum status judge_test(const json_t *result, const json_t *p, struct fault *fault)
{
	json_t *claims = json_object_get(result, "claims"), *value;
	char line[TALK_LINE];
	const char *key;

	if (json_object_size(claims) > 0)
		talk_say(TALK_PLAIN, "These claims arrived:");
	json_object_foreach(claims, key, value) {
		char *text = json_dumps(value, JSON_ENCODE_ANY | JSON_COMPACT);

		(void)snprintf(line, sizeof(line), "%s = %s", key, text == NULL ? "" : text);
		text_mask(line);
		printf("  %s\n", line);
		free(text);
	}
	if (strcmp(json_text(result, "outcome"), "tested") == 0) {
		talk_say(TALK_OK, "The sign-in works. In a list of members, this account is %s",
		         json_text(result, "identifier"));
		return ST_OK;
	}
	(void)fault_set(fault, ST_CONFIG, "the test sign-in with %s failed: %s",
	                json_text(p, "label"), json_text(result, "outcome"));
	fault_why(fault, "%s", json_text(result, "detail"));
	fault_next(fault, "Nothing was saved. The manual page kalpis-signin(1) explains each reason.");
	return ST_CONFIG;
}

static enum status open_test(const struct dir *folder, const json_t *p, const struct settings *s,
                             struct fault *fault)
{
	json_t *election = json_pack("{ss ss ss ss ss}", "title", talk_word("Test of the sign-in"),
	                             "organisation", s->operator_name, "contact", s->contact,
	                             "language", words_user_language(), "phase", "test");
	enum status st;

	if ((st = save(folder, PROVIDERS_CANDIDATE, p, fault)) == ST_OK &&
	    (st = save(folder, CODE_STORE_ELECTION, election, fault)) == ST_OK &&
	    (st = dir_make(folder, fault, CODE_STORE_WORKER, FILE_PRIVATE)) == ST_OK)
		st = dir_put(folder, fault, PROVIDERS_TEST_EXPIRES, "%llu",
		             (unsigned long long)clock_unix_s() + PROVIDERS_TEST_S);
	json_decref(election);
	return st;
}

static volatile sig_atomic_t is_interrupted;

static void on_signal(int number)
{
	is_interrupted = number;
}

/* The test's folder has the client secret, so a signal must not skip its removal. */
static json_t *await_result(const struct dir *folder)
{
	const struct sigaction action = { .sa_handler = on_signal };
	json_t *result = NULL;

	(void)sigaction(SIGINT, &action, NULL);
	(void)sigaction(SIGTERM, &action, NULL);
	(void)sigaction(SIGHUP, &action, NULL);
	while (is_interrupted == 0 && clock_unix_s() < dir_number(folder, PROVIDERS_TEST_EXPIRES) &&
	       (result = json_read(folder, WORKER_TEST_RESULT)) == NULL)
		(void)usleep(POLL_US);
	folders_remove(folder);
	return result;
}

/* Only one test runs at a time, so it can delete what an interrupted one has left. */
static enum status test(const json_t *p, const struct settings *s, struct fault *fault)
{
	const struct dir tests = dir_child(&s->home, PROVIDERS_TESTS);
	char name[sizeof(PROVIDERS_TEST_PREFIX) + (size_t)2 * TEST_NAME_BYTES] = PROVIDERS_TEST_PREFIX;
	char origin[SETTINGS_ORIGIN_BYTES];
	json_t *result;
	struct dir folder;
	enum status st;

	format_random_hex(name + strlen(name), TEST_NAME_BYTES);
	folder = dir_child(&tests, name);
	settings_origin(origin, s, "signin");
	dir_empty(&tests, ".");
	if ((st = dir_make(&tests, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = open_test(&folder, p, s, fault)) != ST_OK)
		return st;
	talk_say(TALK_WAIT, "To test it, open this address in a browser and sign in. The server must "
	         "be running.");
	printf("%s/%s\n", origin, name);
	(void)fflush(stdout);
	result = await_result(&folder);
	if (result == NULL) {
		(void)fault_set(fault, ST_TIMEOUT, "nobody signed in, so nothing was saved");
		fault_next(fault, "If the page said no-cookie, first run: %s", "sudo kalpis server setup");
		return ST_TIMEOUT;
	}
	st = judge_test(result, p, fault);
	json_decref(result);
	return st;
}

/* --- the command ------------------------------------------------------------------------------ */

static enum status configure(json_t *p, const json_t *old, const struct settings *s,
                             struct fault *fault)
{
	const struct dir folder = dir_child(&s->home, PROVIDERS_FOLDER);
	const char *name = commands_options.operand;
	enum status st;

	if ((st = put(p, "name", name, fault)) != ST_OK ||
	    (st = profiles_check(p, s, fault)) != ST_OK ||
	    (!providers_is_github(p) && (st = profiles_discover(p, s, fault)) != ST_OK))
		return st;
	if (old != NULL && check_unused(s, name, NULL) == ST_PHASE)
		talk_say(TALK_WAIT, "An election uses this provider. Changed settings apply to its members "
		         "at once.");
	if (providers_is_github(p))
		talk_say(TALK_PLAIN, "In GitHub's developer settings, register an OAuth app with this "
		         "callback URL:");
	else
		talk_say(TALK_OK, "The provider was found. Register this redirect address with it:");
	printf("%s\n", providers_redirect(s, name).text);
	if ((st = ask_credentials(p, fault)) != ST_OK ||
	    (!has_no_test && (st = test(p, s, fault)) != ST_OK) ||
	    (old != NULL && !identifies_alike(p, old) &&
	     (st = check_unused(s, name, fault)) != ST_OK) ||
	    (st = save(&folder, name, p, fault)) != ST_OK)
		return st;
	talk_say(TALK_OK, "Organisers can now choose sign-in with %s.", json_text(p, "label"));
	return ST_OK;
}

static enum status remove_provider(const struct settings *s, const char *name, struct fault *fault)
{
	const struct dir folder = dir_child(&s->home, PROVIDERS_FOLDER);
	const enum status st = check_unused(s, name, fault);

	if (st != ST_OK)
		return st;
	dir_empty(&s->home, PROVIDERS_TESTS);
	if (!dir_remove(&folder, name))
		return fault_set(fault, ST_NOT_FOUND, "there is no such provider");
	talk_say(TALK_OK, "The provider was removed.");
	return ST_OK;
}

static enum status change(const struct settings *s, const char *name, json_t *options,
                          struct fault *fault)
{
	json_t *old = providers_load(s, name);
	json_t *p = old != NULL ? json_deep_copy(old) :
	            profiles_new(profile == NULL ? "generic" : profile);
	enum status st;

	if (!names_is_valid(name, PROVIDERS_NAME_MAX)) {
		st = fault_set(fault, ST_USAGE, "give the provider a short name of lower-case letters, "
		               "digits and hyphens");
	} else if (is_removal) {
		st = remove_provider(s, name, fault);
	} else if (old != NULL && profile != NULL &&
	           strcmp(profile, json_text(old, "profile")) != 0) {
		st = fault_set(fault, ST_USAGE, "a provider's profile cannot be changed");
		fault_next(fault, "Remove the provider first, or choose another name.");
	} else if (p == NULL || json_object_update(p, options) != 0) {
		st = fault_set(fault, ST_USAGE, "the option --%s is missing or invalid", "profile");
		fault_next(fault, "Use one of these: %s", PROFILES_NAMES);
	} else {
		st = configure(p, old, s, fault);
	}
	json_decref(p);
	json_decref(old);
	return st;
}

static void list(const struct settings *s)
{
	json_t *all = providers_offered(s, NULL), *p;
	size_t i;

	json_array_foreach(all, i, p)
		printf("name=%s host=%s redirect=%s label=%s\n", json_text(p, "name"),
		       json_text(p, "host"), providers_redirect(s, json_text(p, "name")).text,
		       json_text(p, "label"));
	json_decref(all);
}

enum status command_provider(const struct dir *home, struct fault *fault)
{
	static struct settings s;
	json_t *options = json_object();
	enum status st = read_options(options, fault);

	home_drop_root();
	if (st == ST_OK && (st = settings_read(&s, home->path, fault)) == ST_OK) {
		if (commands_options.operand != NULL || json_object_size(options) > 0 || profile != NULL ||
		    is_removal || has_new_secret)
			st = change(&s, commands_options.operand == NULL ? "" : commands_options.operand,
			            options, fault);
		else
			list(&s);
	}
	settings_release(&s);
	json_decref(options);
	return st;
}
